#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Two admins whose clocks are wrong by years act at once, 1,000 times: there is
one history, with each act that was accepted in it once."""
import collections
import os
import subprocess
import time

import trackerlib
from clientlib import Failure, Lab, check, run

HERE = os.path.dirname(os.path.abspath(__file__))
ROUNDS = 1000
YEAR = 365 * 86400


def admin(lab, owner, name, years):
    library = lab.path(name + '.so')
    subprocess.run(['cc', '-shared', '-fPIC', '-o', library,
                    os.path.join(HERE, '../../lib/clockshift.c'), '-ldl'], check=True)
    os.environ.update(LD_PRELOAD=library, CLOCKSHIFT=str(years * YEAR))
    client = lab.client(name)
    os.environ.pop('LD_PRELOAD', None)
    client.do('create_user ' + name)
    client.do('join_group lab')
    owner.accept('lab', name)
    me, = [m for m in owner.call('group.members', group='lab')['members']
           if m['user'] == name]
    owner.act('lab', 'role', me['user_id'], 'admin')
    return client


def main():
    with Lab() as lab:
        owner = trackerlib.register(lab.tracker.port, 'owner')
        owner.create('lab')
        admins = [admin(lab, owner, 'ann', 7), admin(lab, owner, 'ben', -9)]
        for name in 'x', 'y':
            owner.add('lab', trackerlib.Person(name))
        before = len(owner.history('lab').entries)
        owner.close()
        done = collections.Counter()
        for n in range(ROUNDS):
            role = ('reader', 'member')[n % 2]
            for client, whom in zip(admins, 'xy'):
                client.send('set_role lab %s %s' % (whom, role))
                done['%s made %s a %s' % (client.name, whom, role)] += 1
            for client in admins:
                reply = client.answer()
                if not reply['ok']:
                    raise Failure('round %d: %s' % (n, reply))
        first, second = (client.do('history lab') for client in admins)
        check(first == second and
              len(first) == len(owner.again().history('lab').entries), 'one history')
        check(collections.Counter(h['text'] for h in first[before:]) == done,
              'with each of %d acts once' % sum(done.values()))
        check(all(abs(h['time'] - time.time()) < 3600 for h in first),
              "at the tracker's time")


run(main)
