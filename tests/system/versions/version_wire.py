#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""What travels between client and tracker for a version: patches, and the whole when they fail."""
import base64
import json
import os

from clientlib import Lab, check, make_file, run, sha256, wait_for
from evillib import Evil, Refusal

FILES = 6000  # with these names, a manifest of two parts


def name_of(number):
    return 'photo-%d-%s.jpg' % (number, 'x' * 100)


def add_photo(lab, anna, evil, name):
    evil.heard.clear()
    make_file(lab.path('photos', name), 100, name)
    anna.do('upload_file %s lab' % lab.path('photos'))


def calls(evil, user, method):
    return [params for who, called, params in evil.heard if (who, called) == (user, method)]


def has(lab, bob, name):
    row, = bob.do('download_file lab photos --only ' + name)
    return sha256(os.path.join(row['path'], name)) == sha256(lab.path('photos', name))


def patches_both_ways(lab, anna, bob, evil):
    for name in 'a-first', 'a-second':
        add_photo(lab, anna, evil, name)
        sent, = calls(evil, 'anna', 'item.publish')
        check(len(json.dumps(sent)) < 4000 and not calls(evil, 'anna', 'item.put_part') and
              not calls(evil, 'anna', 'item.unpublish'), 'one short write')
        check(has(lab, bob, name), 'the holder has the new file')
        check(not calls(evil, 'bob', 'item.get_part'), 'its manifest from patches')


def whole_after_failure(lab, anna, bob, evil):
    def spoil(result):
        if 'patches' in result:
            result['patches'] *= 2
    parts = []
    evil.changes['item.get'] = spoil
    evil.changes['item.get_part'] = parts.append
    add_photo(lab, anna, evil, 'a-third')
    check(has(lab, bob, 'a-third') and calls(evil, 'bob', 'item.get_part'),
          'patches that do not fit cost the whole')
    # Bob may also have fetched the manifest to estimate the update.
    sizes = [len(base64.b64decode(data)) for data in {part['zstd'] for part in parts}]
    check(0 < sum(sizes) < 64 * FILES and all(size % 1024 == 0 for size in sizes),
          'which is compressed, to whole KiB: %s' % sizes)
    evil.answers['item.publish'] = lambda params: (
        Refusal(-32013, 'verify', 'no') if 'patch' in params else None)
    add_photo(lab, anna, evil, 'a-fourth')
    check(len(calls(evil, 'anna', 'item.put_part')) == 2 and
          'replaces' in calls(evil, 'anna', 'item.publish')[-1], 'also for the publisher')


def old_version_stays(lab, anna, bob, evil):
    """A refused version is not tried again as a withdrawal and a new item."""
    evil.answers['item.publish'] = lambda params: (
        Refusal(-32601, 'unsupported', 'no') if 'replaces' in params else None)
    before, = bob.do('list_files lab')
    make_file(lab.path('photos', 'a-fifth'), 100)
    evil.heard.clear()
    anna.refused('upload_file %s lab' % lab.path('photos'), 'unsupported')
    check(not calls(evil, 'anna', 'item.unpublish'), 'nothing is withdrawn')
    check([r['hash'] for r in bob.do('list_files lab')] == [before['hash']], 'the base is listed')
    check(has(lab, bob, 'a-fourth'), 'and is served')
    evil.answers.clear()
    add_photo(lab, anna, evil, 'a-sixth')
    check(has(lab, bob, 'a-sixth'), 'the next version follows it')


def served_tree(lab, anna, bob, evil):
    evil.answers.clear()
    os.makedirs(lab.path('served', 'a', 'b'))
    path = make_file(lab.path('served', 'a', 'b', 'c.txt'), 100)
    anna.do('serve %s lab' % lab.path('served'))

    def row():
        return {r['name']: r for r in bob.do('list_files lab')}['a--b--c.txt']
    before = row()['hash']
    evil.heard.clear()
    os.rename(make_file(lab.path('next'), 200), path)
    wait_for(lambda: row()['size'] == 200, 'the next version')
    bob.do('export lab a--b--c.txt ' + lab.path('c.torrent'))
    with open(lab.path('c.torrent'), 'rb') as f:
        check(b'8:p2p base32:%s8:p2p path9:a/b/c.txt' % bytes.fromhex(before) in f.read(),
              'it names its base and its path')
    check(not calls(evil, 'anna', 'item.unpublish'), 'and was not withdrawn')


def main():
    with Lab() as lab:
        anna = lab.member('anna', 'lab')
        bob = lab.member('bob', 'lab', anna)
        os.mkdir(lab.path('photos'))
        for number in range(FILES):
            with open(lab.path('photos', name_of(number)), 'w') as f:
                f.write(str(number))
        anna.do('upload_file %s lab' % lab.path('photos'))
        bob.do('download_file lab photos --only ' + name_of(1))
        evil = Evil(lab)
        try:
            evil.open()
            for client in anna, bob:
                client.do('tracker retry')
                wait_for(lambda: client.fresh('list_files lab')['ok'], 'the tracker')
            for step in patches_both_ways, whole_after_failure, old_version_stays, served_tree:
                step(lab, anna, bob, evil)
        finally:
            evil.close()


run(main)
