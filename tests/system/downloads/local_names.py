#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Names on the receiver's disk: what differs from the sharer's is exactly what is
reported, and every command still finds the files. On the usual disk, and as root
on exFAT, NTFS and a file system without sizes."""
import os
import re
import resource

from clientlib import Client, Lab, Staging, check, engine_of, make_file, run, sha256, wait_for
from folderlib import compare, disk, entries
from namelib import JOINED, LINK, TARGET, make_tree

READABLE = {'line%0Abreak': 'line break', 'Gr%FC%DFe.txt': 'Gr\xfc\xdfe.txt'}


def use(taker: Client, source: str, place: str) -> dict:
    """Download in two steps, and try the commands that find files by name."""
    item = 'club a:b%2E'
    part = taker.do('download_file %s %s/ --only=Vol.' % (item, place))[0]
    check(len(entries(part['path'])) == 3, 'a choice by its true name')
    row = taker.do('download_file %s %s/' % (item, place))[0]
    compare(source, row, place)
    check(os.listdir(place) == [os.path.basename(row['path'])], 'nothing lies beside it')
    taker.kill()
    taker.start()
    names = {one['name'] for one in taker.do('contents ' + item)}
    check({JOINED, 'Vol.', 'PLAIN.txt', 'Gr%FC%DFe.txt'} <= names, 'contents has true names')
    look = taker.do('look %s Vol./a?.txt' % item)[0]
    check(look['name'] == TARGET and look['lines'][0].endswith(' 3'), 'look reads the file')
    taker.do('verify ' + item)
    listed = [v for k, v in taker.do('info ' + item).items() if re.fullmatch(r'renamed_\d+', k)]
    check([line.split(' -> ')[1] for line in listed] == [one['saved_as'] for one in row['renamed']],
          'info has the same after a restart')
    for line, one in zip(listed, row['renamed']):
        true = READABLE[one['path']] if one['path'] == one['saved_as'] else one['path']
        check(line.startswith(true + ' -> '), 'the true name differs from the local one: ' + line)
    taker.do('remove ' + item)
    check(not os.path.exists(row['path']), 'remove finds all of it')
    taker.do('undo')
    compare(source, row, 'after undo')
    taker.do('forget ' + item)
    compare(source, taker.do('download_file %s %s/' % (item, place))[0], 'found again')
    return row


def usual_disk(lab: Lab, giver: Client, taker: Client, source: str) -> None:
    os.mkdir(lab.path('usual'))
    row = use(taker, source, lab.path('usual'))
    check(row['renamed'] == [{'path': 'line%0Abreak', 'saved_as': 'line%0Abreak'}]
          and row['renamed_from'] is None and os.path.exists(row['path'] + '/line%0Abreak'),
          'only the control character keeps its stand-in')
    taker.do('remove club a:b%2E')
    row = taker.do('download_file club a:b%%2E %s/' % os.path.dirname(source))[0]
    check(not row['total_down'] and not row['renamed'], 'a folder with all true names is taken')
    taker.do('forget club a:b%2E')
    longest = make_file(lab.path('x' * 255), 1000)
    name = giver.do('upload_file %s club' % longest)[0]['name']
    row = taker.do('download_file club ' + name)[0]
    check(row['path'] == taker.home + '/' + 'x' * 255 and sha256(row['path']) == sha256(longest),
          'a name that leaves no room for ".part"')


def later_choice(lab: Lab, giver: Client) -> None:
    os.mkdir(lab.path('mixed'))
    for name, size in ('first', 1000), ('huge', 3000000), ('last', 2000):
        make_file(lab.path('mixed', name), size, size)
    giver.do('upload_file %s club' % lab.path('mixed'))
    taker = lab.member('limited', 'club', giver)
    resource.prlimit(engine_of(taker.state), resource.RLIMIT_FSIZE, (2000000, 2000000))
    path = taker.do('download_file club mixed --only=first')[0]['path']
    state = taker.transfer('mixed')['state']
    for rest in ' --only=huge', '':
        check('huge' in taker.refused('download_file club mixed' + rest, 'too_big'), 'it is named')
        wait_for(lambda: taker.transfer('mixed')['state'] == state, 'the earlier state')
    taker.do('download_file club mixed --only=last')
    check(sorted(os.listdir(path)) == ['first', 'last'] and not os.path.exists(Staging(path)),
          'a refused choice leaves the download as it was')
    taker.stop()


def stick(giver: Client, taker: Client, source: str, place: str, has_links: bool) -> None:
    row = use(taker, source, place)
    check(row['renamed_from'] == 'a:b.' and row['skipped_links'] == ([] if has_links else [LINK]),
          'the own name and the link are reported')
    taker.do('forget club a:b%2E')
    for to in 'a:b%2E {}/10:15/in/', 'a:b%2E {}/10:15/ --only=con', 'large.bin {}/10:15.bin':
        error = taker.ask('download_file club ' + to.format(place))['error']
        check('does not allow ":"' in error['message'], 'a refused destination: %s' % error)
    os.mkdir(place + '/copy')
    compare(source, giver.do('download_file club a:b%%2E %s/copy/' % place)[0], 'a copy')


def respelled(lab: Lab, giver: Client, taker: Client, place: str) -> None:
    source = lab.path('trip')
    os.makedirs(source + '/rome')
    make_file(source + '/rome/1.jpg', 1000)
    giver.do('upload_file %s club' % source)
    follow = 'follow club trip --once --into ' + place
    taker.do(follow)
    os.renames(source + '/rome/1.jpg', source + '/Rome/forum.jpg')
    giver.do('upload_file %s club' % source)
    taker.do(follow)
    check(os.listdir(place + '/trip') == ['Rome'], 'a directory takes its new spelling')
    check(os.listdir(place + '/trip/Rome') == ['forum.jpg'], 'and its file the new name')
    make_file(source + '/Rome/Forum.jpg', 2000)
    giver.do('upload_file %s club' % source)
    with open(place + '/trip/Rome/forum.jpg', 'ab'):
        taker.do(follow)
    names = os.listdir(place + '/trip/Rome')
    check(len(names) == 2 and 'Forum.jpg' in names, 'an open file gives way to a twin: %s' % names)
    taker.do('forget club trip')


def main() -> None:
    with Lab() as lab:
        giver = lab.member('alice', 'club')
        taker = lab.member('bob', 'club', giver)
        source = lab.path('source', 'a:b.')
        make_tree(source)
        large = make_file(lab.path('large.bin'), 30000000)
        giver.do('upload_file "%s" club' % source)
        giver.do('upload_file %s club' % large)
        usual_disk(lab, giver, taker, source)
        later_choice(lab, giver)
        for kind in 'exfat', 'ntfs', 'ramfs':
            with disk(lab, kind) as place:
                if kind != 'ramfs':
                    stick(giver, taker, source, place, kind == 'ntfs')
                if kind == 'exfat':
                    respelled(lab, giver, taker, place)
                row = taker.do('download_file club large.bin %s/' % place)[0]
                check(sha256(row['path']) == sha256(large), '30 MB fit on ' + kind)
                taker.do('forget club large.bin')


run(main)
