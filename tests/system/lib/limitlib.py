# SPDX-License-Identifier: MIT
"""Downloads that run while a test goes on, and their rates."""
import hashlib
import time

from clientlib import wait_for
from profilelib import stored_items

K = 1024
M = 1024 * K
NOISE = hashlib.shake_128().digest(16384) * 64  # zeros would not travel, and text would shrink


def share(client, name, size, group='lab'):
    path = client.lab.path(name)
    with open(path, 'wb') as f:
        for done in range(0, size, M):
            f.write(NOISE[:size - done])
    client.do('share %s %s 64K' % (path, group))


def begin(client, *names, group='lab'):
    """The command would answer only at the end; a restart goes on without it."""
    for name in names:
        client.send('download %s %s' % (group, name))
        wait_for(lambda: stored_items(client).get(name, {}).get('rank'), name + ' to begin')
        client.kill()
        client.start()


def totals(clients):
    return {'%s:%s' % (client.name, row['name']): row['total_down']
            for client in clients for row in client.do('show_downloads')}


def rates(clients, seconds):
    """Bytes a second by "taker:file", and the most of all in one second.

    A late answer makes a rate seem lower, never higher."""
    samples = []
    while not samples or samples[-1][0] - samples[0][0] < seconds:
        time.sleep(0.25 if samples else 0)
        samples.append((time.monotonic(), totals(clients), time.monotonic()))
    first, last = samples[0], samples[-1]
    peak = max((sum(b[1].values()) - sum(a[1].values())) / (b[2] - a[0])
               for a in samples for b in samples if b[0] - a[0] >= 1)
    return {key: (last[1][key] - first[1][key]) / (last[2] - first[0])
            for key in first[1]}, peak


def cases(lab, unit):
    """Sets limits, and yields (what, takers, {"taker:file": rate}) for each."""
    def rate(units):
        return '%d' % (units * unit)

    def case(what, **units):
        return what, (bob, carol), {key.replace('_', ':'): n * unit
                                    for key, n in units.items()}
    alice = lab.member('alice', 'lab')
    bob = lab.member('bob', 'lab', alice)
    carol = lab.member('carol', 'lab', alice)
    alice.do('create_group other')
    bob.do('join_group other')
    alice.do('accept_request other bob')
    for name, group in ('a', 'lab'), ('b', 'other'), ('c', 'lab'):
        share(alice, name, 600 * unit, group)
    alice.do('limit up 64K')
    begin(carol, 'c')
    wait_for(lambda: carol.transfer('c')['total_down'] > 0, 'a first block')
    begin(bob, 'a')
    begin(bob, 'b', group='other')
    wait_for(lambda: all(totals([bob]).values()), 'first blocks')

    alice.do('limit up ' + rate(6))
    yield case('up, for all', bob_a=2, bob_b=2, carol_c=2)
    alice.do('limit up %s --user carol' % rate(1))
    alice.do('priority other b 4')
    yield case('up, for a person; 1 : 4', bob_a=1, bob_b=4, carol_c=1)
    alice.do('priority other b 1')
    alice.do('limit up %s lab a' % rate(1))
    alice.do('limit up %s other' % rate(2))
    yield case('up, for a file and a group', bob_a=1, bob_b=2, carol_c=1)
    carol.do('pause')
    alice.do('limit up none lab a')
    alice.do('limit up none other')
    alice.do('limit up ' + rate(4))
    bob.do('priority lab a 3')
    yield case('3 : 1 without a limit of ours', bob_a=3, bob_b=1)
    alice.do('limit up %s lab a' % rate(1))
    yield case('the rest of what 3 cannot get', bob_a=1, bob_b=3)
    alice.do('limit up none lab a')
    bob.do('limit down ' + rate(4))
    alice.do('limit up none')
    bob.do('priority lab a 1')
    bob.do('priority other b 3')
    yield case('down, for all; 1 : 3', bob_a=1, bob_b=3)
    bob.do('limit down %s --user alice' % rate(3))
    bob.do('limit down %s other' % rate(1))
    yield case('down, for a person and a group', bob_a=2, bob_b=1)

    # What bob has not all of he gives on one thread, his own file on the other.
    alice.stop()
    bob.do('limit up 64K')
    share(bob, 'd', 100 * unit)
    begin(carol, 'a', 'd')
    wait_for(lambda: carol.transfer('a')['total_down'] and
             carol.transfer('d')['total_down'], 'first blocks')
    bob.do('limit up ' + rate(2))
    yield case('up, on both threads', carol_a=1, carol_d=1)
