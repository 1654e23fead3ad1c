#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Large groups and many groups: quotas hold as they were given, memory stays in
proportion, and every refusal names its number. An argument is the number of
items; the usual one is just more than item.list gives without pages."""
import os
import secrets
import subprocess
import sys

import clientlib
import trackerlib
from clientlib import Lab, check
from trackerlib import Refused, manifest

ITEMS = int(sys.argv[1]) if len(sys.argv) > 1 else 29001
MEMORY_PER_ITEM = 3072  # bytes, with its announce: QUOTA_ITEM_MEMORY
FIXED_MEMORY = 2 << 20  # bytes of growth that do not depend on the number of items
BATCH = 25


def operate(lab, *words):
    return subprocess.run([trackerlib.PROGRAM, *words, '--data-dir', lab.tracker.data],
                          capture_output=True, text=True, timeout=trackerlib.LIMIT)


def resident(lab):
    with open('/proc/%d/statm' % lab.tracker.process.pid) as f:
        return int(f.read().split()[1]) * os.sysconf('SC_PAGE_SIZE')


def refusal(call, *words, **params):
    try:
        call(*words, **params)
    except Refused as e:
        return str(e)
    return ''


def publish(member, group, start, end):
    """The results of publishing these items."""
    root = member.groups[group].root
    results = []
    for first in range(start, end, BATCH):
        names = ['IMG_%06d.JPG' % n for n in range(first, min(first + BATCH, end))]
        writes = [dict(member.item(group, name, manifest(name, name.encode(), root)),
                       method='item.publish', op=secrets.token_hex(16)) for name in names]
        results += member.call('item.batch', group=group, writes=writes)['results']
        member.notices.clear()
    return results


def hashes_of(member, group):
    found, cursor = [], {}
    while True:
        page = member.call('item.list', group=group, limit=1 << 30, **cursor)
        assert len(page['items']) <= 2000
        found += [row['hash'] for row in page['items']]
        if 'next' not in page:
            return found
        cursor = {'cursor': page['next']}


def announce(member, items):
    return member.call('swarm.announce', id='a' * 16, port=7001, items=items)


def large_group(lab, alice):
    owner = lab.member('owner', 'lab')
    alice.join('lab')
    owner.do('accept_request lab alice')
    owner.stop()
    alice.history('lab')
    said = operate(lab, 'set-group-quota', 'lab', 'default', '1000001')
    check(said.returncode == 0 and 'at most 1000000 items' in said.stdout,
          'a quota past the limit is accepted, and the limit is named')
    said = operate(lab, 'set-group-quota', 'lab', 'default', str(ITEMS))
    check(said.returncode == 0 and said.stdout == '', 'quota')
    before = resident(lab)
    *taken, last = publish(alice, 'lab', 0, ITEMS + 1)
    check(not any(taken) and '(%d items)' % ITEMS in last['message'], 'the quota holds exactly')
    hashes = hashes_of(alice, 'lab')
    check(len(hashes) == len(set(hashes)) == ITEMS, 'the pages have every item once')
    check(not any('not_taken' in announce(alice, hashes[n:n + 1000])
                  for n in range(0, ITEMS, 1000)), 'one session announces all')
    each = (resident(lab) - before - FIXED_MEMORY) // ITEMS
    check(each < MEMORY_PER_ITEM or os.environ.get('ASAN_OPTIONS'),
          '%d bytes of memory for an item' % each)
    check(str(ITEMS) in refusal(lambda: alice.call('item.list', group='lab')),
          'a list without pages is refused with the number')


def slow_reader(alice):
    slow = alice.again()
    asked = [slow.send('item.list', {'group': 'lab', 'limit': 2000}) for _ in range(30)]
    # The sessions take turns until the socket is full.
    for _ in asked:
        alice.call('item.list', group='lab', limit=1)
    alice.write('item.unpublish', group='lab', name='IMG_000000.JPG')
    revision = alice.notice('item.unpublished')['revision']
    for number in asked:
        slow.answer(number)
    check(slow.notice('item.counts', counts={})['since'] >= revision
          and 'item.unpublished' not in dict(slow.notices),
          'a session that does not read gets a gap instead of the changes')
    slow.close()


def many_groups(alice):
    for n in range(1000):
        alice.create('group %d' % n)
    check('1000 groups' in refusal(alice.create, 'one more'), 'a thousand groups, and no more')
    check(len(alice.call('group.list', mine=True)['groups']) == 1001, 'all are listed')


def one_name(alice):
    """A restored item may name any first sharer, and clients compare all of a name."""
    alice.create('twins')
    root = alice.groups['twins'].root

    def twin(n, **more):
        return alice.item('twins', 'a', manifest('a', b'%d' % n, root), **more)
    for first in range(0, 1024, 32):
        writes = [dict(twin(n, by='%032x' % n), method='item.publish', restore=True,
                       op=secrets.token_hex(16)) for n in range(first, first + 32)]
        assert not any(alice.call('item.batch', group='twins', writes=writes)['results'])
    check('1024 items of this name' in refusal(alice.write, 'item.publish', restore=True,
                                               **twin(1024, by='f' * 32)),
          'a name is restored only so often')
    check(not refusal(alice.write, 'item.publish', **twin(1025)), 'a member can still use it')


def small_tracker():
    tracker = trackerlib.Tracker(config='items-total = 100\nitems-per-account = 50\n'
                                        'max-swarm-memory = 4 KiB\n').start()
    try:
        alice = tracker.member('alice')
        alice.create('lab')
        check(publish(alice, 'lab', 0, 30).count({}) == 20, 'one account gets a fifth')
        subprocess.run([trackerlib.PROGRAM, 'set-account-quota', 'alice', 'default', '70',
                        '--data-dir', tracker.data], check=True)
        check(publish(alice, 'lab', 30, 90).count({}) == 50, 'unless the operator gives more')
        hashes = hashes_of(alice, 'lab')[:15]
        answer = announce(alice, hashes + ['0' * 64])
        check(answer['not_taken'] == {**dict.fromkeys(hashes[10:], 'full'), '0' * 64: 'not_found'}
              and answer['refused']['count'] == 5 and '4 KiB' in answer['refused']['message'],
              'an announce says what it did not take, and why')
        check('max-swarm-memory' in refusal(announce, alice, hashes[10:] + ['0' * 64]),
              'also when it took nothing')
    finally:
        tracker.kill()
        tracker.remove()


def main():
    small_tracker()
    with Lab() as lab:
        alice = trackerlib.register(lab.tracker.port, 'alice')
        large_group(lab, alice)
        slow_reader(alice)
        many_groups(alice)
        one_name(trackerlib.register(lab.tracker.port, 'bob'))


clientlib.run(main)
