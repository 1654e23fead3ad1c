#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Speed limits, priorities and the queue with real programs. bench_limits.py
measures the same cases more exactly."""
import os
import shutil
import subprocess

from clientlib import Lab, allow_inspection, check, run, skip_part, wait_for
from limitlib import K, M, begin, cases, rates, share


def shares(lab):
    for what, takers, wanted in cases(lab, 128 * K):
        def fits():
            got, _ = rates(takers, 1.5)
            print(got)
            return all(abs(got[key] / wanted[key] - 1) < 0.15 for key in wanted)
        check(wait_for(fits, what, 30), what)


def restart(client, *settings):
    client.stop()
    client.options = [word for one in settings for word in ('--set', one)]
    client.start()


def commands(bob):
    def listed():
        return [(r['direction'], r['rate'], r['name'], r['hours'])
                for r in bob.do('limit')]
    for line in ('limit up 500', 'limit up fast', 'limit up 1M --hours 8',
                 'limit sideways 1M', 'priority lab a 10'):
        bob.refused(line, 'usage')
    for line in ('limit up 1M nowhere', 'limit up 1M lab nothing',
                 'limit up 1M --user nobody', 'why lab a'):
        bob.refused(line, 'not_found')
    bob.do('limit down 1.5M/s lab a --hours 22:30-6')
    restart(bob)
    check(listed() == [('down', 1536 * K, 'a', '22:30-06:00')],
          'a limit is kept, also of a file that is not here')
    bob.do('limit down none lab a')
    restart(bob, 'limit.up=2M')
    bob.do('limit up 3M')
    restart(bob, 'limit.up=2M')
    check(listed() == [('up', 3 * M, None, None)], 'a later command counts')
    restart(bob, 'limit.up=4M 8-18')
    check(listed() == [('up', 4 * M, None, '08:00-18:00')], 'a later setting too')


def queue(alice, bob):
    def expect(order, what):
        def fits():
            rows = {row['name']: row for row in bob.do('show_downloads')}
            return ([rows[name]['place'] for name in order] ==
                    list(range(len(order))) and rows[order[0]]['total_down'] > 0)
        check(wait_for(fits, what), what)
    restart(bob, 'limit.downloads=1', 'limit.down=64K')
    begin(bob, 'a', 'b', 'c')
    expect('abc', 'one loads, the others wait in their order')
    bob.do('queue lab c 1')
    restart(bob, 'limit.downloads=1', 'limit.down=64K')
    expect('acb', 'a new order is kept')
    row = bob.transfer('c')
    check((row['state'], row['cause'], row['total_down']) == ('queued', 'queue', 0),
          row['reason'])
    bob.do('download lab small')
    bob.do('queue lab b 0')
    expect('bac', 'place 0 loads now')
    alice.do('stop_share lab b')
    expect('abc', 'what nobody has keeps nothing waiting')
    restart(bob, 'limit.downloads=1', 'limit.down=1K', 'limit.lan=off')
    bob.do('download lab c')
    print('ok: the queue runs empty, and at home no limit holds if so wished')


def idle_holder(lab):
    alice = lab.member('alice', 'lab')
    bob, carol = (lab.member(name, 'lab', alice) for name in ('bob', 'carol'))
    for holder, names in (alice, 'abcde'), (carol, 'f'):
        for name in names:
            with open(lab.path(name), 'wb') as f:
                f.write(os.urandom(3 * M))
            holder.do('share %s lab' % lab.path(name))
    alice.do('limit up 16K')
    carol.do('limit up 8K')
    begin(bob, *'abcdef')
    wait_for(lambda: all(row['peers'] for row in bob.do('show_downloads')), 'connections')
    for name in 'edcba':
        bob.do('queue lab %s 0' % name)

    def expect(names, what):
        def fits():
            rows = bob.do('show_downloads')
            return {row['name'] for row in rows if row['state'] == 'queued'} == set(names)
        check(wait_for(fits, what), what)
    expect('e', "alice's downloads do not hold back carol's file")
    bob.do('set limit.downloads 4')
    expect('ef', 'a number that the user has set is kept to')
    bob.do('unset limit.downloads')
    expect('e', 'until it is unset')


def followers_differ(lab):
    alice = lab.member('alice', 'lab')
    bob, carol = (lab.member(name, 'lab', alice) for name in ('bob', 'carol'))
    os.mkdir(lab.path('served'))
    for i in range(300):
        with open(lab.path('served/%03d' % i), 'wb') as f:
            f.write(os.urandom(120 * K))
    alice.do('limit up 8K')
    alice.do('serve %s lab' % lab.path('served'))
    wait_for(lambda: len(bob.do('list_files lab')) == 300, 'the whole list')

    def begun(member):
        return {row['name'] for row in member.do('show_downloads') if row['peers']}
    for member in bob, carol:
        member.do('follow lab')
    first = [wait_for(lambda: begun(member), 'first items') for member in (bob, carol)]
    print('begun:', [len(names) for names in first])
    if max(map(len, first)) > 128 or first[0] == first[1]:
        return False
    share(carol, 'note', 1000)
    check(wait_for(lambda: any(row['name'] == 'note' and row['state'] == 'sharing'
                               for row in bob.do('show_downloads')), "carol's file"),
          "a fast member's item overtakes 300 of a slow one")
    return True


def small_items():
    """While a stalled machine leaves the line idle, the window rightly grows."""
    def attempt():
        with Lab() as lab:
            return followers_differ(lab)
    check(any(attempt() for _ in range(5)), 'followers begin with few items, and different ones')


def trickle(alice, bob):
    """A block takes four times as long as bob waits for one."""
    alice.do('limit up 2K')
    alice.do('resume lab b')
    restart(bob, 'timeout.request=2', 'limit.dscp=8')

    def has_second_block():
        peer, = bob.do('peers lab b')
        assert peer['reason'] != 'stopped sending', peer
        return peer['total_down'] > first
    first = wait_for(lambda: bob.transfer('b')['total_down'], 'a block')
    wait_for(has_second_block, 'another one on the same connection', 30)
    print('ok: who is limited is not taken for stalled')
    if shutil.which('ss'):
        lines = subprocess.check_output(['ss', '-tnpO', '--tos'], text=True)
        own = [line for line in lines.split('\n')
               if 'pid=%d,' % bob.process.pid in line and 'ESTAB' in line]
        check(len(own) > 1 and all('tos:0x20' in line for line in own),
              'packets are marked')
    else:
        skip_part('ss is not installed')


def main():
    allow_inspection()
    with Lab() as lab:
        shares(lab)
    small_items()
    with Lab() as lab:
        idle_holder(lab)
    with Lab() as lab:
        alice = lab.member('alice', 'lab')
        bob = lab.member('bob', 'lab', alice)
        for more, name in enumerate('abc'):  # equal files would come from the disk
            share(alice, name, 8 * M + more)
        share(alice, 'small', 1000)
        commands(bob)
        queue(alice, bob)
        trickle(alice, bob)


run(main)
