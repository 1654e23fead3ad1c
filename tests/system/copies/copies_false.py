#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""What a client does not believe: more computers than an account can have, and another member's
word that a download is the user's own item."""
import contextlib
import os
import sqlite3

from clientlib import Lab, check, make_file, run, wait_for
from evillib import Evil
from trackerlib import log_in, register

COMPUTERS = 8


def confirmations_are_capped() -> None:
    with Lab() as lab:
        alice = lab.member('alice', 'lab')
        others = [register(lab.tracker.port, name) for name in ('eve', 'bob')]
        for other in others:
            other.join('lab')
            alice.do('accept_request lab ' + other.person.name)
        alice.do('upload_file %s lab' % make_file(lab.path('a.bin'), 1000))
        alice.do('stop_share lab a.bin')
        alice.stop()
        with contextlib.closing(Evil(lab)) as mock:
            mock.open()
            alice.start()
            wait_for(lambda: alice.fresh('list_files lab')['ok'], 'the tracker')
            alice.send('wait lab a.bin --copies %d' % (COMPUTERS + 1))
            asked = mock.hear('alice', 'copy.ask')
            for other in others:
                for number in range(1, 21):
                    mock.push('alice', 'copy.confirmed', hash=asked['hash'],
                              ticket=asked['ticket'], user_id=other.person.id,
                              computer='%016x' % number)
            users = sorted(row['user'] for row in alice.answer()['result'])
            check(users == ['bob'] + ['eve'] * COMPUTERS, 'eight of an account count: %s' % users)
            alice.stop()


def forge(lab: Lab, eve) -> None:
    """eve signs the only item as a later version of its author; the tracker helps."""
    item, = eve.call('item.list', group='lab')['items']
    forged = eve.history('lab').listing(eve.person, item['name'], item['hash'], item['size'],
                                        1 << 50, item['by_id'])
    lab.tracker.stop()
    with contextlib.closing(sqlite3.connect(os.path.join(lab.tracker.data, 'tracker.db'))) as db:
        db.execute('UPDATE listings SET serial = ?, signer = ?, signature = ?, checksum = NULL',
                   (1 << 50, forged['signer'], forged['signature']))
        db.commit()
    lab.tracker.start()


def forged_download_is_not_signed() -> None:
    with Lab() as lab:
        anna = lab.member('anna', 'lab')
        bob, carl = (lab.member(name, 'lab', anna) for name in ('bob', 'carl'))
        eve = register(lab.tracker.port, 'eve')
        eve.join('lab')
        anna.do('accept_request lab eve')
        anna.do('set_role lab carl reader')  # who gives, but never signs
        anna.do('upload_file %s lab' % make_file(lab.path('notes'), 3000))
        carl.do('download_file lab notes')
        for client in anna, bob, carl:
            client.stop()
        forge(lab, eve)
        bob.start()
        carl.start()
        laptop = lab.client('laptop')
        laptop.do('login anna "password of anna"')
        wait_for(lambda: bob.fresh('list_files lab')['ok'], 'the tracker')
        bob.do('upload_file %s lab' % make_file(lab.path('song'), 3000, 2))
        for name in 'notes', 'song':
            laptop.do('download_file lab ' + name)
        for user in 'eve', 'bob':
            laptop.do('remove_member lab ' + user)
        watcher = log_in(lab.tracker.port, 'anna', 'password of anna')

        def signed() -> list:
            return [item['name'] for item in watcher.call('item.list', group='lab')['items']
                    if item['signer'] == str(watcher.person.key)]
        # Items in her own name would go first, those of others after a pause.
        wait_for(lambda: 'song' in signed(), "anna's signature under what bob has left")
        check(signed() == ['song'], 'she does not sign what eve has put in her name')


def main() -> None:
    confirmations_are_capped()
    forged_download_is_not_signed()


run(main)
