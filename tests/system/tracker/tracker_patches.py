#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A version takes the place of its base in one write, also as a patch; within the quota of one."""
import base64
import random
import struct
import time

from clientlib import wait_for
from patchlib import make_patch
from trackerlib import PART, Tracker, check, manifest, publish_long, put_parts, read_long
from trustlib import b64, sha256


def version(member, name, info, serial, base, /, **more):
    return dict(member.signed('g', name, info, serial=serial), replaces=sha256(base), **more)


def patched(member, name, info, serial, base):
    return version(member, name, info, serial, base, patch=b64(make_patch(base, info)))


def listed(member):
    return {item['name']: item['hash'] for item in member.call('item.list', group='g')['items']}


def only_the_newest(anna, bob, root):
    one, two, rival = (manifest('a', text, root) for text in (b'1', b'2', b'3'))
    anna.write('item.publish', **anna.item('g', 'a', one, serial=5))
    check(anna.refused_write('item.publish', **version(anna, 'a', two, 5, one, info=b64(two)))
          == 'exists', 'the serial must rise')
    check(bob.refused_write('item.publish', **version(anna, 'a', two, 6, one, info=b64(two)))
          == 'invalid', "nobody replaces another's item")
    check(bob.refused_write('item.publish', **patched(bob, 'a', two, 6, one)) == 'not_found',
          'nor has it for a base')
    bob.notices.clear()
    anna.write('item.publish', **patched(anna, 'a', two, 6, one))
    gone = bob.notice('item.unpublished', hash=sha256(one), replaced_by=sha256(two))
    bob.notice('item.published', hash=sha256(two), since=gone['revision'])
    for late in (version(anna, 'a', rival, 7, one, info=b64(rival)),
                 patched(anna, 'a', rival, 7, one)):
        check(anna.refused_write('item.publish', **late) == 'exists', 'the other was faster')
    check(listed(bob) == {'a': sha256(two)}, 'one version is listed')
    check(bob.call('item.get', hash=sha256(two))['info'] == b64(two), 'whole for who has no base')
    check(bob.refused_write('item.publish', **anna.item('g', 'a', one, serial=5), restore=True)
          == 'verify', 'a holder does not bring the old one back')
    return two


def bad_patches(anna, root, base):
    info = manifest('a', b'4', root)
    good = make_patch(base, info)
    huge = b'\x28\xb5\x2f\xfd\xa0' + struct.pack('<I', 1 << 30) + b'\x01\0\0'
    for patch, error in ((good[:-3], 'invalid'), (good + good, 'invalid'), (huge, 'invalid'),
                         (make_patch(base[1:] + b'x', info), 'verify'),
                         (make_patch(base, manifest('a', b'5', root)), 'invalid'),
                         (make_patch(base, manifest('a', b'4', 'another root')), 'invalid')):
        got = anna.refused_write('item.publish', **version(anna, 'a', info, 9, base,
                                                           patch=b64(patch)))
        check(got == error, '%s, not %s' % (error, got))
    check(listed(anna) == {'a': sha256(base)}, 'the base stays')


def newcomer(tracker, anna, bob, root, base):
    """A patch holds the new names of its version, which a later one may have dropped."""
    secret, tidy, last = (manifest('a', text, root) for text in (b'6', b'7', b'8'))
    anna.write('item.publish', **patched(anna, 'a', secret, 10, base))
    anna.write('item.publish', **patched(anna, 'a', tidy, 11, secret))
    published = time.time()
    wait_for(lambda: time.time() > published + 1, "the next second of the tracker's clock")
    carl = tracker.member('carl')
    anna.add('g', carl.person)
    anna.write('item.publish', **patched(anna, 'a', last, 12, tidy))

    def get(member, base):
        return member.call('item.get', hash=sha256(last), base=sha256(base))
    check(len(get(bob, base)['patches']) == 3, 'an earlier member gets all patches')
    check('patches' not in get(carl, base) and get(carl, base)['info'] == b64(last),
          'a new member gets none from before')
    check(len(get(carl, tidy)['patches']) == 1, 'but those since')


def long_ones(tracker, anna, bob, root):
    """Each shifts all parts; the quota has room for two of them, and for no further item."""
    filler = random.Random(1).randbytes(5 * PART // 2)
    infos = [manifest('b', b'b', root, a=b'x' * n, filler=filler) for n in range(7)]
    publish_long(anna, 'g', 'b', infos[0])
    for n in range(1, 6):
        anna.write('item.publish', **patched(anna, 'b', infos[n], n + 1, infos[n - 1]))
    newest = sha256(infos[5])
    check(read_long(bob, newest, 3) == infos[5], 'the tracker has rebuilt it')
    chain = bob.call('item.get', hash=newest, base=sha256(infos[3]))['patches']
    check([base64.b64decode(p) for p in chain] ==
          [make_patch(infos[n], infos[n + 1]) for n in (3, 4)], 'patches over a skipped version')
    check(bob.call('item.get', hash=newest, base='0' * 64)['parts'] == 3, 'an unknown base')
    anna.write('item.publish', **version(anna, 'b', infos[6], 7, infos[5],
                                         parts=put_parts(anna, 'g', infos[6])))
    tracker.stop()
    bob = bob.again(tracker.start().port)
    check(read_long(bob, sha256(infos[6]), 3) == infos[6], 'it outlasts a restart')


def main():
    tracker = Tracker(config='quota-per-account = 6M\nitems-per-account = 2\n').start()
    try:
        anna, bob = tracker.member('anna'), tracker.member('bob')
        root = anna.create('g').root
        anna.add('g', bob.person)
        base = only_the_newest(anna, bob, root)
        bad_patches(anna, root, base)
        newcomer(tracker, anna, bob, root, base)
        long_ones(tracker, anna, bob, root)
    finally:
        tracker.kill()
        tracker.remove()


main()
