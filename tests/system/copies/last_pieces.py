#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""When a download stalls, the tracker still learns every piece that it has."""
from clientlib import Client, Lab, check, make_file, run, wait_for


def pieces(client: Client) -> list[int]:
    return [row['piece'] for row in client.ask('pieces club film').get('result', []) if row['here']]


def main() -> None:
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        bob, carl = (lab.member(name, 'club', anna) for name in ('bob', 'carl'))
        anna.do('share %s club' % make_file(lab.path('film'), 8 << 20))
        anna.do('limit up 400K')
        bob.do('follow club --into ' + bob.home)
        wait_for(lambda: len(pieces(bob)) >= 3, 'the first pieces')
        anna.stop()
        wait_for(lambda: all('bob' in [row['user'] for row in carl.do('locate club film %d' % n)]
                             for n in pieces(bob)), 'the tracker to know all pieces')
        check(bob.transfer('film')['have'] < 8 << 20, 'the download is unfinished')


run(main)
