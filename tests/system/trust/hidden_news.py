#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A tracker that keeps changes of a group to itself, or wants a stranger's key
signed, against members who meet."""
import contextlib
import time

from clientlib import Lab, check, make_file, run, wait_for
from evillib import Evil
from peer_history import lets_in
from trackerlib import log_in
from trustlib import History, Person


def questions(evil, user):
    return sum((u, m) == (user, 'group.entries') for u, m, _ in evil.heard)


def main():
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        bob = lab.member('bob', 'club', anna)
        item = anna.do('upload_file %s club' % make_file(lab.path('tiny'), 10))[0]
        anna.port = int(anna.do('whoami')['listen_port'])
        owner = log_in(lab.tracker.port, 'anna', 'password of anna')
        key, shown = owner.person.key, owner.history('club')
        ghost, newcomer = Person('ghost'), Person('newcomer')
        bob.do('history club')
        bob.stop()  # without a tracker the two would talk, and pass the news on
        with contextlib.closing(Evil(lab)) as evil:
            evil.show(shown)
            evil.answers['group.certificate'] = lambda params: {
                'due': [str(ghost.key), 7, str(key)]}
            evil.open()
            check(list(evil.hear('anna', 'group.certify')['certificates']) == [str(key)],
                  "the creator signs members' keys only")
            anna.do('export_member club ' + lab.path('pems'))  # and comes to an end
            del evil.answers['group.certificate']
            bob.start()

            before, began = questions(evil, 'anna'), time.monotonic()
            check(not any(lets_in(anna, item, ghost) for _ in range(100)) and
                  questions(evil, 'anna') - before <= 2 + (time.monotonic() - began) / 5,
                  'a stranger makes her ask the tracker every 5 s at most')
            shown.add(key, newcomer)
            wait_for(lambda: lets_in(anna, item, newcomer), 'anna to ask', 30)
            print('ok: a member of whom she was not told gets in')

            evil.hear('bob', 'group.entries')
            evil.push_last('bob', shown)
            whole = History(shown.entries)
            for role in ('reader', 'member') * 100:
                evil.push_last('bob', whole.sign(key, 'role', newcomer.id, role))
            evil.push_last('bob', whole.sign(key, 'remove', newcomer.id))
            wait_for(lambda: len(bob.do('history club')) == len(whole.entries),
                     'bob to know all')
            check(lets_in(anna, item, newcomer), 'a removal is kept from anna')
            bob.do('download_file club tiny')
            wait_for(lambda: not lets_in(anna, item, newcomer), 'anna to hear it')
            print('ok: a connection for ten bytes lasts for 201 entries')


run(main)
