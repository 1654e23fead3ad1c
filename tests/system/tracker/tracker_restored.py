#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A tracker that was restored from a backup, or has nothing but its key, is
whole again when members come back; after one settle, if somebody wrote to the
old state meanwhile."""
import os
import shutil
import subprocess

import trackerlib
from clientlib import Lab, check, make_file, run, wait_for


def story(client):
    return [row['text'] for row in client.do('history lab')]


def back_up(lab):
    lab.tracker.stop()
    shutil.rmtree(lab.path('backup'), ignore_errors=True)
    shutil.copytree(lab.tracker.data, lab.path('backup'))
    lab.tracker.start()


def restore(lab, without=()):
    lab.tracker.stop()
    shutil.rmtree(lab.tracker.data)
    shutil.copytree(lab.path('backup'), lab.tracker.data,
                    ignore=shutil.ignore_patterns(*without))
    lab.tracker.start()


def connected(*clients):
    for client in clients:
        wait_for(lambda: client.ask('list_groups')['ok'], client.name + ' to be back')


def wait_whole(lab, witness, count, files):
    """As somebody sees it who keeps nothing himself."""
    session = trackerlib.Member(lab.tracker.port, witness).put_account()

    def is_whole():
        try:
            return (len(session.history('lab').entries) == count and sorted(
                i['name'] for i in session.call('item.list', group='lab')['items']) == files)
        except trackerlib.Refused:
            return False
    wait_for(is_whole, 'the tracker to be whole')
    session.close()


def older(lab, alice, bob, witness):
    back_up(lab)
    connected(alice, bob)
    alice.do('remove_member lab dora')
    bob.do('share %s lab' % make_file(lab.path('new.bin'), 70000, 2))
    known = story(bob)
    alice.stop()
    restore(lab)
    wait_whole(lab, witness, len(known), ['new.bin', 'old.bin'])
    check(story(bob) == known, 'a member who is no admin brings a removal back')
    wait_for(lambda: 'older state of lab' in bob.log(), 'him to be told')
    alice.start()


def empty(lab, alice, bob, witness):
    alice.do('create_group den --hidden')
    known = story(alice)
    restore(lab, ['*.db*'])
    wait_whole(lab, witness, len(known), ['new.bin', 'old.bin'])
    connected(alice, bob)
    alice.do('invite den')
    check([g['group'] for g in bob.do('list_groups')] == ['lab'],
          'all is back, and what was hidden is hidden')
    bob.do('download_file lab old.bin')


def let_in(lab, name, admin):
    session = trackerlib.register(lab.tracker.port, name)
    session.join('lab')
    admin.do('accept_request lab ' + name)
    return session.person


def in_words(client, command):
    """What a command tells people; JSON leaves that out."""
    line = [word for word in client.process.args if word not in ('--plain', '--json')]
    client.do('whoami')  # it ends with the status of its last command
    client.stop()
    said = subprocess.check_output(
        line + ['-c', command], stderr=subprocess.STDOUT, text=True,
        env=dict(os.environ, P2PTUI_PASSWORD='password of ' + client.name,
                 HOME=client.home, LC_ALL='C.UTF-8'))
    print(said)
    client.start()
    return said


def two_histories(lab, alice, bob):
    alice.do('set_role lab bob admin')
    mallory = lab.member('mallory', 'lab', bob)
    mallory.stop()
    bob.stop()
    back_up(lab)
    connected(alice)
    alice.do('remove_member lab mallory')
    known = story(alice)
    alice.stop()
    restore(lab)
    bob.start()
    let_in(lab, 'erin', bob)
    mallory.start()
    for size in 1, 2:
        mallory.do('upload_file %s lab' % make_file(lab.path('bait%d' % size), size))
    mallory.stop()
    alice.start()
    reply = alice.ask('history lab')
    check('two_histories' in reply.get('warnings', []), 'alice is warned')
    wait_for(lambda: 'mallory is still a member, erin joined' in alice.log(), 'what is different')
    check(story(alice) == known, 'and stays with what she knows')
    alice.refused('invite lab', 'verify')
    bob.refused('settle lab', 'not_authorised')
    wait_for(lambda: 'nothing new is sent to 127.0.0.1:' in alice.log(), 'the tracker to be named')
    check('mallory was removed, with 2 files that mallory shared. erin was removed. Your'
          in in_words(alice, 'settle lab'), 'a settle says who and what is out')
    known += ['alice decided that this history is the valid one', 'bob let erin in']
    wait_for(lambda: story(alice) == story(bob) == known,
             'one history, with what bob did made again')
    alice.refused('settle lab', 'invalid')
    bob.stop()
    bob.start()
    check(story(bob) == known, 'it is kept')
    alice.do('invite lab')


def main():
    with Lab() as lab:
        alice = lab.member('alice', 'lab')
        bob = lab.member('bob', 'lab', alice)
        witness = let_in(lab, 'witness', alice)
        let_in(lab, 'dora', alice)
        alice.do('share %s lab' % make_file(lab.path('old.bin'), 70000))
        check(any(n.endswith('.db') for n in os.listdir(lab.tracker.data)),
              'there is a database to lose')
        older(lab, alice, bob, witness)
        two_histories(lab, alice, bob)
        empty(lab, alice, bob, witness)


run(main)
