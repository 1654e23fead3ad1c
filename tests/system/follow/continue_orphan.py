#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A watch continues a former member's folder, however it came here; the old item harms nothing."""
import os
import shutil

from clientlib import Lab, check, run, wait_for
from placelib import fill, tree


def continue_from(lab: Lab, source: str) -> None:
    ann = lab.member('ann', 'family')
    ben, cat = (lab.member(name, 'family', ann) for name in ('ben', 'cat'))
    album = fill(lab.path('album'), {'edited': 10, 'deleted': 20, 'kept': 30})
    old = tree(album)
    item = ann.do('upload_file %s family --watch' % album)[0]['hash']
    for member in (ben, cat) if source == 'download' else (ben,):
        member.do('follow family --into ' + member.home)
        wait_for(lambda: tree(member.home + '/album') == old, 'the album')
    if source == 'disk':
        shutil.copytree(album, cat.home + '/album')
    ann.do('replace_account ann2')
    heir, name, album = ((ann, 'ann2', album) if source == 'original'
                         else (cat, 'cat', cat.home + '/album'))
    wait_for(lambda: [f for f in heir.do('list_files family') if f['publisher'] != 'ann'],
             'a holder to sign it')

    heir.do('upload_file %s family --watch' % album)
    copy = '%s/album (%s)' % (ben.home, name)
    wait_for(lambda: tree(copy) == old, 'the unchanged album')
    os.unlink(album + '/deleted')
    new = tree(fill(album, {'edited': 11, 'added': 40}))
    wait_for(lambda: tree(copy) == new, 'the changes')
    check(not any(f['files_own'] for f in heir.do('list_files family')), 'nothing seems unshared')
    if source == 'download':
        heir.do('follow family --once --into ' + heir.home)
    if source != 'disk':
        advice = heir.ask('verify family %s/album' % item[:8])
        check(not advice['ok'] and '--repair' not in str(advice), 'no repair is advised')
        answer = heir.ask('verify family %s/album --repair' % item[:8])
        check('your original' in str(answer) and tree(album) == new, 'a repair undoes nothing')
        heir.do('remove family %s/album' % item[:8])
    check(tree(album) == new and tree(ben.home + '/album') == old, source + ': both are whole')


def main() -> None:
    os.environ['P2PTUI_NEW_PASSWORD'] = 'a new password of ann'
    for source in 'original', 'download', 'disk':
        with Lab() as lab:
            continue_from(lab, source)


run(main)
