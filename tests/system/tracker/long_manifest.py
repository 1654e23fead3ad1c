#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Manifests longer than a line travel in parts: an item of more than a million
pieces is published and read, and a directory of many names is shared."""
import hashlib
import os

import trackerlib
from clientlib import Lab, check, make_file, run, wait_for

PIECE = 16384
PIECES = 1 << 20


def zeros(name, root):
    """Info bytes and layers of a file of PIECES pieces that are all zero."""
    piece = hashlib.sha256(bytes(PIECE)).digest()
    top = piece
    for _ in range(PIECES.bit_length() - 1):
        top = hashlib.sha256(top + top).digest()
    tree = {name: {'': {'length': PIECES * PIECE, 'pieces root': top}}}
    info = trackerlib.manifest(name, b'x', root, **{'file tree': tree})
    return info, trackerlib.bencode({top: piece * PIECES})


def main():
    os.environ['P2P_TRACE'] = 'transfer'
    with Lab() as lab:
        owner = trackerlib.register(lab.tracker.port, 'owner')
        root = owner.create('club').root
        taker = lab.client('taker')
        taker.do('create_user taker')
        taker.do('join_group club')
        owner.accept('club', 'taker')

        info, layers = zeros('vast', root)
        names = trackerlib.put_parts(owner, 'club', info + layers)
        check(names[0] == hashlib.sha256((info + layers)[:trackerlib.PART])
              .hexdigest(), '%d parts are stored' % len(names))

        signed = owner.signed('club', 'vast', info)

        def refused(parts):
            return owner.refused_write('item.publish', **signed, parts=parts)
        check(refused(names[:-1]) == 'invalid', 'one is missing at the end')
        check(refused(names[:3] + names[4:]) == 'invalid', 'or in the middle')
        check(refused(names[:-1] + ['00' * 32]) == 'not_found', 'or nowhere')
        check(refused([]) == 'invalid', 'no parts')
        check(refused(names * 3) in ('invalid', 'too_big'), 'too many')
        published = owner.write('item.publish', **signed, parts=names)['hash']
        check(published == hashlib.sha256(info).hexdigest(), 'published')

        item = owner.call('item.get', group='club', name='vast')
        check(item['parts'] == len(names) and 'info' not in item, 'named')
        check(trackerlib.read_long(owner, published, len(names)) ==
              info + layers, 'and given')
        check(owner.refused('item.get_part', hash=published, part=len(names))
              == 'not_found', 'no part behind the last')

        torrent = lab.path('vast.torrent')
        wait_for(lambda: taker.ask('list_files club')['ok'], 'the membership')
        taker.do("export club vast '%s'" % torrent)
        with open(torrent, 'rb') as f:
            data = f.read()
        check(info in data and layers in data,
              'a client reads an item of %d pieces' % PIECES)

        # The same way with the client at both ends.
        top = lab.path('names')
        os.mkdir(top)
        for n in range(5000):
            open('%s/%05d%s' % (top, n, 'x' * 215), 'w').close()
        with open(top + '/one', 'w') as f:
            f.write('here')
        giver = lab.client('giver')
        giver.do('create_user giver')
        giver.do('join_group club')
        owner.accept('club', 'giver')
        wait_for(lambda: giver.ask('list_files club')['ok'], 'the membership')
        giver.do("upload_file '%s' club" % top)
        check(owner.call('item.get', group='club', name='names')['parts'] == 2,
              'a directory of many names is published in parts')
        taker.do('download_file club names')
        check(sorted(os.listdir(taker.home + '/names')) ==
              sorted(os.listdir(top)), 'and loaded')

        # No look at the start opens a single file.
        many = make_file(lab.path('many'), 2100 * PIECE)
        line = "upload_file '%s' club %d" % (many, PIECE)
        giver.do(line)
        check(giver.transfer('many')['pieces'] == 2100, 'a file of many pieces')
        for again in line, 'download_file club many':
            giver.stop()
            giver.start()
            wait_for(lambda: giver.fresh('list_files club')['ok'], 'the tracker')
            giver.do(again)
        os.rename(many, many + '2')
        os.makedirs(lab.path('moved'))
        os.rename(top, lab.path('moved', 'names'))
        for path in many + '2', lab.path('moved', 'names'):
            giver.stop()
            giver.start()
            wait_for(lambda: giver.fresh('list_files club')['ok'], 'the tracker')
            giver.do("upload_file '%s' club" % path)
        check(giver.transfer('many')['path'] == many + '2' and
              giver.transfer('names')['path'] == path, 'closed items follow their files')
        giver.stop()
        with open(many + '2', 'r+b') as f:
            f.write(b'other')
        giver.start()
        wait_for(lambda: giver.transfer('many2')['state'] != 'sharing', 'a change to be found')
        check('read by the loop' not in giver.log(), 'a worker reads its manifest')
        owner.close()


run(main)
