#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""`register` and `create_group` tell a name's owner that he has it, and advise others."""
from clientlib import Lab, check, run
from statuslib import shell


def main() -> None:
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        bob = lab.member('bob', 'club', anna)
        for line in 'register anna', 'create_group club':
            done = shell(anna, 'p2ptui ' + line)
            check(done.returncode == 1 and 'already yours' in done.stderr
                  and 'another' not in done.stderr, done.stderr)
            check('another' in bob.refused(line, 'exists'), 'bob is advised another name')
        check(anna.do('whoami')['user'] == 'anna' and len(anna.do('groups')) == 1,
              'nothing has changed')
        laptop = lab.client('laptop')
        check("'login'" in laptop.refused('register anna', 'exists'), 'a new computer is advised')
        laptop.do('login anna "password of anna"')
        check('already yours' in laptop.refused('create_group club', 'exists'), 'and owns it too')
        for client in anna, bob, laptop:
            client.do('whoami')


run(main)
