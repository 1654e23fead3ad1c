#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A watch continues a former member's folder, however it came here; the old item harms nothing."""
import os
import shutil

from clientlib import Client, Lab, check, run, wait_for
from pastlib import Holder, keys
from placelib import fill, tree
from revertlib import publish
from statuslib import problems, wait_problem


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


def agree(lab: Lab) -> None:
    """Ben follows the whole group, and cat continues the album."""
    ann = lab.member('ann', 'family')
    ben, cat = (lab.member(name, 'family', ann) for name in ('ben', 'cat'))
    album, his = fill(lab.path('album'), {'kept': 10, 'secret': 20}), ben.home + '/album'
    ben.do('follow family --into ' + ben.home)
    first, old = publish(ann, album), tree(album)
    wait_for(lambda: tree(his) == old, 'the album')
    os.unlink(album + '/secret')
    publish(ann, album, [cat])
    wait_for(lambda: tree(his) == tree(album), 'its second version')
    ben.refused('follow family album --continue', 'invalid')
    ann.do('replace_account ann2')
    wait_for(lambda: 'ann2 removed ann' in cat.log(), 'the news')
    hers = fill(cat.home + '/album', {'added': 30})
    cat.do('upload_file %s family --watch' % hers)
    wait_for(lambda: tree(his + ' (cat)') == tree(hers), 'the second folder')
    wait_for(lambda: "follow family cat/album --continue" in str(ben.do('status')), 'the advice')
    check(tree(his) == tree(album), 'no copy changes without consent')

    fill(his, {'mine': 40})
    check('second_folder' in ben.ask('follow family cat/album --continue')['warnings'],
          'the second folder is named')
    fill(hers, {'later': 50})
    wait_for(lambda: tree(his) == dict(tree(hers), mine=tree(his)['mine']), 'her versions')
    ben.kill()
    ben.start()
    path = ben.do('download_file family cat/album --version ' + first)[0]['path']
    check(tree(path) == old, 'he goes on in his folder, with his history')
    check(not any(rule['reason'] for rule in ben.do('follows')), 'and misses nothing')
    known = [row['hash'] for row in cat.do('versions family cat/album')]
    holder = Holder(lab, ben, 'cat/album')
    check(holder.ask(keys(lab, cat), 'manifest', known[-1])
          and not any(holder.gives(keys(lab, cat), first)[1:]) and first not in known,
          "the new author gets none of the old one's past")


def advice_for(member: Client) -> list[dict]:
    return [entry for entry in member.do('status') if entry['kind'] == 'continued']


def no_rule(lab: Lab) -> None:
    """Ben has only downloaded the album, eve follows it, and two others continue it."""
    ann = lab.member('ann', 'family')
    ben, cat, dan, eve = (lab.member(name, 'family', ann) for name in ('ben', 'cat', 'dan', 'eve'))
    album = fill(lab.path('album'), {'kept': 10})
    publish(ann, album, [ben, cat, dan, eve])
    eve.do('follow family ann/album')
    ann.do('replace_account ann2')
    for heir in cat, dan:
        wait_for(lambda: 'ann2 removed ann' in heir.log(), 'the news')
        if heir is dan:
            wait_for(lambda: advice_for(dan), "advice to take cat's album")
        heir.do('upload_file %s family' % fill(heir.home + '/album', {heir.name: 20}))
        for one in ben, heir:
            wait_for(lambda: heir.name in [f['publisher'] for f in one.do('list_files family')],
                     'the new item')
        check(not advice_for(heir), 'the advice ends with the share')
        note, = wait_for(lambda: advice_for(ben), 'advice')
        check(not note['problem'], 'a holder without a rule gets a note')
        wait_for(lambda: [e['problem'] for e in advice_for(eve)] == [heir is cat],
                 "a follower's problem, which a second heir makes a note")
    ben.do(note['command'])
    wait_for(lambda: tree(ben.home + '/album') in (tree(cat.home + '/album'),
                                                   tree(dan.home + '/album')), 'the continuation')
    check(not advice_for(cat) and not advice_for(dan),
          'who continues it himself gets no such advice')


def no_copy(lab: Lab, is_kept_listed: bool = False) -> None:
    """Ben's rule names the album, but has selected nothing of it so far."""
    ann = lab.member('ann', 'family')
    ben, cat = (lab.member(name, 'family', ann) for name in ('ben', 'cat'))
    album, hers = fill(lab.path('album'), {'kept': 10}), cat.home + '/album'
    publish(ann, album)
    ben.do('follow family ann/album --exclude kept --into ' + ben.home)
    cat.do('follow family ann/album --into ' + cat.home)
    wait_for(lambda: tree(hers) == tree(album), 'the album')
    ann.do('replace_account ann2')
    wait_for(lambda: 'ann2 removed ann' in cat.log(), 'the news')
    if is_kept_listed:
        wait_for(lambda: [f for f in cat.do('list_files family') if f['publisher'] != 'ann'],
                 'a holder to sign it')
    cat.do('upload_file %s family --watch' % fill(hers, {'added': 30}))
    check(wait_problem(ben, 'behind')['cause'] == 'unlisted', 'his rule has a problem')
    check(not problems(cat), 'hers has none')
    ben.do('follow family cat/album --into ' + ben.home)
    wait_for(lambda: tree(ben.home + '/album') == tree(hers), 'her version')
    wait_for(lambda: not problems(ben), 'the end of the problem')


def plain_name(lab: Lab) -> None:
    """Ben and cat have the album and the notes. Cat continues the album, and ben shares other
    notes."""
    dan = lab.member('dan', 'family')
    ann, ben, cat, eve = (lab.member(name, 'family', dan) for name in ('ann', 'ben', 'cat', 'eve'))
    publish(ann, fill(lab.path('album'), {'kept': 10}), [ben, cat])
    publish(ann, fill(lab.path('notes'), {'old': 10}), [cat])
    ann.do('leave_group family')
    wait_for(lambda: len([f for f in dan.do('list_files family') if f['publisher'] != 'ann']) == 2,
             'holders to sign both')
    wait_for(lambda: all('ann' not in str(one.do('members family')) for one in (ben, cat)),
             'the news')
    hers = fill(cat.home + '/album', {'added': 30})
    cat.do('upload_file %s family' % hers)
    ben.do('upload_file %s family' % fill(lab.path('other', 'notes'), {'new': 20}))

    dan.do('download_file family album %s/' % dan.home)
    check(tree(dan.home + '/album') == tree(hers), "the name means the successor's album")
    dan.refused('unpublish family album', 'invalid')
    dan.refused('download_file family notes', 'invalid')
    ben.refused('download_file family album %s/' % lab.path('other'), 'invalid')
    check(len(eve.do('contents family ALBUM')) == 2, 'also in another case, and for any command')
    ben.do('upload_file %s family' % fill(ben.home + '/album', {'his': 40}))
    eve.refused('download_file family album', 'invalid')
    for member in dan, eve:
        check(len(member.do('list_files family')) == 5, 'all five items stay listed')


def main() -> None:
    os.environ['P2PTUI_NEW_PASSWORD'] = 'a new password of ann'
    for source in 'original', 'download', 'disk':
        with Lab() as lab:
            continue_from(lab, source)
    for story in agree, no_rule, no_copy, lambda lab: no_copy(lab, True), plain_name:
        with Lab() as lab:
            story(lab)


run(main)
