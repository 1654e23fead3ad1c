#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Only a version that its author has signed changes a held copy."""
import os
import shutil
import sqlite3

from clientlib import Lab, check, make_file, run, sha256, wait_for
from trackerlib import register


def share(lab, anna, seed):
    path = make_file(lab.path('notes'), 3000, seed)
    anna.do('upload_file %s lab' % path)
    return sha256(path)


def listed(member):
    item, = member.call('item.list', group='lab')['items']
    return item


def start_tracker(lab, *clients):
    lab.tracker.start()
    for client in clients:
        client.do('tracker retry')
        wait_for(lambda: client.fresh('list_files lab')['ok'], 'the tracker')


def back_up(lab, *clients):
    lab.tracker.stop()
    shutil.copytree(lab.tracker.data, lab.path('backup'),
                    ignore=shutil.ignore_patterns('bulletin'))  # a socket
    start_tracker(lab, *clients)


def go_back(lab, *clients):
    for one in *clients, lab.tracker:
        one.stop()
    shutil.rmtree(lab.tracker.data)
    os.rename(lab.path('backup'), lab.tracker.data)


def rule_1_serial_in_anothers_name(lab, anna, bob, carl, eve):
    """eve signs an old version, which carl still gives, as anna's newest; the tracker helps."""
    share(lab, anna, 1)
    carl.do('download_file lab notes')
    carl.stop()
    old = listed(eve)
    forged = eve.history('lab').listing(eve.person, 'notes', old['hash'], old['size'], 1 << 50,
                                        old['by_id'])
    back_up(lab, anna, bob)
    second = share(lab, anna, 2)
    copy = bob.do('download_file lab notes')[0]['path']
    go_back(lab, anna, bob)
    db = sqlite3.connect(os.path.join(lab.tracker.data, 'tracker.db'))
    with db:
        db.execute('UPDATE listings SET serial = ?, signer = ?, signature = ?, checksum = NULL',
                   (1 << 50, forged['signer'], forged['signature']))
    db.close()
    lab.tracker.start()
    for client in carl, bob:
        client.start()
        wait_for(lambda: client.fresh('list_files lab')['ok'], 'the tracker')
    check([row['publisher'] for row in bob.do('list_files lab')] == ['eve'], 'it is listed')
    check(not bob.ask('download_file lab notes')['ok'], 'but refused')
    bob.ask('follow lab --once --into ' + os.path.dirname(copy))
    check(sha256(copy) == second, 'the copy is unchanged')
    eve.again().write('item.unpublish', group='lab', name='notes')
    anna.start()
    wait_for(lambda: anna.fresh('list_files lab')['ok'], 'the tracker')
    third = share(lab, anna, 3)
    for client in bob, carl:
        check(sha256(client.do('download_file lab notes')[0]['path']) == third,
              "anna's next version does not look old to " + client.name)
    carl.stop()
    return copy


def rule_1_author_signs_again(lab, anna, bob, eve, copy):
    newest = share(lab, anna, 4)
    anna.stop()
    anna_too = lab.client('anna-too')
    anna_too.do('login anna "password of anna"')
    anna_too.do('passwd "password of anna" a-new-and-long-password')
    anna_too.stop()
    item = listed(eve)
    eve.write('item.sign', hash=item['hash'], **eve.history('lab').listing(
        eve.person, 'notes', item['hash'], item['size'], item['serial'], item['by_id']))
    check(not bob.ask('download_file lab notes')['ok'], "a holder's signature is not enough")
    anna.start()
    anna.do('login anna a-new-and-long-password')
    wait_for(lambda: listed(eve)['signer'] != str(eve.person.key), "anna's signature")
    check(listed(eve)['serial'] == item['serial'], 'under the same serial')
    bob.do('download_file lab notes')
    check(sha256(copy) == newest, 'the holder goes on')


def rule_1_tracker_offers_older(lab, anna, bob, copy):
    anna.do('set_role lab bob reader')  # or he would restore the newest
    back_up(lab, anna, bob)
    newest = share(lab, anna, 5)
    bob.do('download_file lab notes')
    go_back(lab, anna, bob)
    lab.tracker.start()
    bob.start()
    wait_for(lambda: bob.fresh('list_files lab')['ok'], 'the tracker')
    wait_for(lambda: 'older than a version you saw' in bob.log(), 'the warning')
    bob.ask('download_file lab notes')
    check(sha256(copy) == newest, 'the copy does not go back')
    bob.do('list')  # a run ends with the status of its last command


def main():
    with Lab() as lab:
        anna = lab.member('anna', 'lab')
        bob = lab.member('bob', 'lab', anna)
        carl = lab.member('carl', 'lab', anna)
        eve = register(lab.tracker.port, 'eve')
        eve.join('lab')
        anna.do('accept_request lab eve')
        copy = rule_1_serial_in_anothers_name(lab, anna, bob, carl, eve)
        rule_1_author_signs_again(lab, anna, bob, eve.again(), copy)
        rule_1_tracker_offers_older(lab, anna, bob, copy)


run(main)
