#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Alice removes Carol, the tracker goes away, and a bit flips in Alice's history. Carol, who
still has the history from before, gets nothing; Bob on the LAN, or the tracker, restores it."""
import glob
import os

import clientlib
import netlab
from clientlib import Lab, check, make_file, sha256, wait_for

ON = ['--set', 'lan.discovery=on']


def read(path):
    with open(path, 'rb') as f:
        return f.read()


def flip(path, at):
    data = bytearray(read(path))
    data[at] ^= 1
    with open(path, 'wb') as f:
        f.write(data)
    return bytes(data)


def is_withheld(alice):
    return alice.do('why lab x.bin')['cause'] == 'damaged_history'


def is_shared(alice):
    return alice.transfer('x.bin')['state'] == 'sharing'


def sees(client, name):
    """With a holder: a stored list has none."""
    return any(row['name'] == name and row['seeders'] > 0
               for row in client.ask('list_files lab').get('result') or [])


def restored_by_a_member(lab, alice, bob, carol, history):
    whole = read(history)
    damaged = flip(history, -20)
    carol.start()
    for _ in range(2):
        alice.stop()
        logged = len(alice.log())
        alice.start()
        check(is_withheld(alice) and 'is damaged' in alice.log()[logged:], 'each start says so')
    check('damaged' in alice.refused('export_member lab ' + lab.path('keys'), 'io'),
          'no certificate is exported')
    check(not sees(carol, 'x.bin') and not carol.ask('download_file lab x.bin')['ok'],
          'Carol gets nothing')
    check(is_withheld(alice) and read(history) == damaged, 'her shorter history repairs nothing')
    bob.start()
    wait_for(lambda: is_shared(alice), 'Bob to restore it')
    check(read(history) == whole, 'the file is as it was')
    wait_for(lambda: sees(bob, 'x.bin'), 'Bob to see the file')
    bob.do('download_file lab x.bin')
    check(sha256(bob.home + '/x.bin') == sha256(lab.path('x.bin')), 'Bob is served again')
    check(not sees(carol, 'x.bin'), 'and Carol is not')
    alice.stop()
    bob.stop()
    carol.kill()  # her status would be that of the refusals


def restored_by_the_tracker(lab, alice, history):
    whole = read(history)
    for what, damage in (('the first line', lambda: flip(history, 150)),
                         ('a missing file', lambda: os.unlink(history)),
                         ('a history of 0.1', lambda: (os.unlink(history[:-7] + 'end'),
                                                       flip(history, -1)))):
        damage()
        alice.start()
        check(is_withheld(alice), what + ': nothing is served')
        lab.tracker.start()
        alice.do('tracker retry')
        wait_for(lambda: is_shared(alice), 'the tracker to restore it')
        check(read(history) == whole and not alice.do('list_my_groups')[0]['damaged_history'],
              what + ': restored')
        alice.stop()
        lab.tracker.stop()


def main():
    with netlab.Net() as net, Lab(net.host('t')) as lab:
        home = net.router('home')
        a, b, c = (net.host(name, behind=home) for name in 'abc')
        alice = lab.member('alice', 'lab', options=ON, host=a)
        bob = lab.member('bob', 'lab', alice, ON, b)
        carol = lab.member('carol', 'lab', alice, ON, c)
        alice.do('upload_file %s lab' % make_file(lab.path('x.bin'), 300000))
        check(carol.do('list_files lab')[0]['name'] == 'x.bin', 'Carol knows the file')
        carol.stop()
        alice.do('remove_member lab carol')
        check(len(bob.do('members lab')) == 2, 'Bob knows of her removal')
        for one in alice, bob, lab.tracker:
            one.stop()
        history, = glob.glob(alice.state + '/groups/*/*/history')
        restored_by_a_member(lab, alice, bob, carol, history)
        restored_by_the_tracker(lab, alice, history)


clientlib.run(main)
