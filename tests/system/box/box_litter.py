#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A NAS's thumbnails and recycle bins are left out, unless release 0.3 has published them
(case-litter.tar.xz)."""
import os

from clientlib import Client, check, make_file, run, wait_for
from placelib import enter_namespace
from samplelib import CaseLab

OLD = 'a.jpg', '@eaDir/a.jpg/thumb.jpg', '2025/@Recycle/b.jpg', '2025/@Recycle/c.jpg'
NEW = '2026/d.jpg', '2026/@eaDir/d.jpg/thumb.jpg', '#recycle/e.jpg', '@Recycle/f.jpg'


def fill(top: str, *paths: str) -> None:
    for path in paths:
        os.makedirs(os.path.dirname(os.path.join(top, path)), exist_ok=True)
        make_file(os.path.join(top, path), 1000, top + path)


def served(member: Client) -> set[str]:
    return {row['name'].replace('--', '/') for row in member.do('list_files club')} - {'album'}


def main() -> None:
    with CaseLab('litter') as lab:
        album, archive = lab.path('album'), lab.path('archive')
        fill(album, *NEW, '.@__thumb/g.jpg')
        fill(archive, *NEW)
        nas = lab.online('alice')

        [row] = nas.do('upload_file %s club' % album)
        check((row['files'], row['litter']) == (5, 4), 'the next version lacks only the new ones')
        answer = nas.do('serve %s club' % archive)
        check(served(nas) == {*OLD, NEW[0]} and answer['litter'] == '3',
              'serve withdraws nothing, and publishes no new litter')
        os.remove(os.path.join(archive, OLD[2]))
        wait_for(lambda: OLD[2] not in served(nas), 'the withdrawal of a deleted one')
        check(OLD[3] in served(nas), 'what was published still follows the disk')
        nas.do('serve %s club --all' % archive)
        check(set(NEW) <= served(nas), '--all publishes the rest')
        nas.do('serve %s club' % archive)
        check(set(NEW) <= served(nas), 'which then stays without --all, as in 0.3')


enter_namespace()
run(main)
