#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Folders as they lie on disks are shared and served: any name, litter, parts
that cannot be read, keys, and copies whose dates differ."""
import os
import shutil
import signal
import subprocess

from clientlib import Lab, check, freeze, make_file, run, sha256, wait_for

# Root reads everything, unless it gives that up.
UNPRIVILEGED = (['setpriv', '--bounding-set=-all', '--inh-caps=-all']
                if os.geteuid() == 0 else [])


def make_tree(top, *paths):
    for path in paths:
        full = os.path.join(top, path)
        os.makedirs(os.path.dirname(full), exist_ok=True)
        make_file(full, 20000, ascii(path))
    return top


def contents(top):
    return sorted(sha256(os.path.join(folder, name))
                  for folder, _, names in os.walk(top) for name in names)


def redate(top):
    for folder, _, names in os.walk(top):
        for name in names:
            os.utime(os.path.join(folder, name), (1e9, 1e9))
    return top


def causes(answer):
    return {entry['path']: entry['cause'] for entry in answer['left_out']}


def listed(client):
    return {row['name']: row['hash'] for row in client.do('list_files club')}


def share(client, path, options=''):
    return client.do("upload_file '%s' club %s" % (path, options))[0]


def names(lab, ann, ben):
    top = make_tree(lab.path('Vol. 2.'), 'a b', 'a b.', 'a%20', 'A B', 'x' * 255,
                    'Gr\udcfc\udcdfe/new\nline', 'Sub/f', 'sub/f', 'sub/back\\slash')
    os.symlink('sub/back\\slash', top + '/link')
    own = make_tree(lab.path('own'), 'own')
    for number, folder in enumerate((top, own)):
        row = share(ann, folder)
        check(row['left_out'] == [], 'no name is left out')
        copy = lab.path('copy-%d' % number)
        ben.do("download_file club '%s/%s' %s" % (row['hash'][:8], row['name'], copy))
        check(contents(copy) == contents(folder), 'and every file arrives')


def paths(lab, ann):
    top = make_tree(lab.path('trip'), 'sub/a')
    os.symlink(top, lab.path('shortcut'))
    for path in (top + '/.', top + '/./', top + '/sub/..', top + '/sub/../../trip/',
                 lab.path('shortcut'), lab.path('shortcut') + '/'):
        row = share(ann, path)
        check((row['name'], os.path.realpath(top)) == ('trip', row['path']), path)


def rules(lab, ann):
    top = make_tree(lab.path('untidy'), 'a.jpg', 'Thumbs.db', 'sub/.DS_Store', '.git/HEAD',
                    'build/x', 'sub/build', 'b.log', 'keep.log', 'd/' * 65 + 'f',
                    'pc/account', 'pc/known-trackers')
    freeze(lab.tracker.process)  # its temporary files come and go
    shutil.copytree(lab.tracker.data, top + '/backup', ignore=shutil.ignore_patterns(
        'control', 'bulletin'))
    lab.tracker.process.send_signal(signal.SIGCONT)
    os.mkfifo(top + '/pipe')
    os.symlink('..', top + '/up')
    with open(top + '/.p2pignore', 'w', encoding='utf-8-sig', newline='\r\n') as f:
        f.write('build/\n*.log\n!keep.log\n')
    wanted = {'Thumbs.db': 'litter', 'sub/.DS_Store': 'litter', 'build': 'ignored',
              'b.log': 'ignored', 'd/' * 64 + 'd': 'too_deep', 'pc': 'keys', 'backup': 'keys',
              'pipe': 'special', 'up': 'outward_link'}
    row = share(ann, top)
    check(causes(row) == wanted, 'the answer names what is left out: %s' % causes(row))
    check((row['files'], row['left_out_count'], row['litter'], row['hidden_names']) ==
          (5, 9, 2, 2), 'and counts it')
    ann.stop()
    ann.start()
    check(causes(ann.do('info club untidy')) == wanted, 'so does info after a restart')
    for path in (top + '/pc', top + '/backup/tracker.key', ann.state, ann.state + '/account'):
        check('keys' in ann.refused('upload_file %s club' % path, 'invalid'), path)
    check('keys' in ann.refused('serve %s/backup club' % top, 'invalid'), 'nor is it served')
    make_file(top + '/.p2pignore', 70000)
    check('65536' in ann.refused('upload_file %s club' % top, 'too_big'),
          'patterns that cannot be used stop the share')


def unreadable(lab, ann, ben):
    top = make_tree(lab.path('locked'), 'a', 'b', 'c', 'dir/d')
    os.chmod(top + '/b', 0)
    os.chmod(top + '/dir', 0)
    check('except for b, dir' in ann.refused('upload_file %s club' % top, 'io') and
          causes(ann.do('info club locked')) == {'b': 'no_permission', 'dir': 'no_permission'},
          'what cannot be read is named')
    ben.do('download_file club locked')
    check(contents(ben.home + '/locked') == sorted(sha256(top + '/' + n) for n in 'ac'),
          'and the rest arrives')
    os.chmod(top + '/dir', 0o700)
    os.chmod(top + '/dir/d', 0)
    check('d (' in ann.refused('upload_file %s/dir club' % top, 'not_authorised'),
          'a folder without a readable file is an error')


def dates(lab, ann, ben):
    top = make_tree(lab.path('photos'), 'a.jpg', 'sub/b.jpg', 'sub/Thumbs.db')
    first = share(ann, top, '16K --all')
    check(first['files'] == 3, '--all keeps litter')
    check(share(ann, redate(top))['hash'] == first['hash'],
          'touched, and without --all, it is the same item')
    copy = make_tree(lab.path('other', 'photos'), 'a.jpg', 'sub/b.jpg', 'sub/Thumbs.db',
                     '.DS_Store')
    row = share(ben, copy)
    check(row['hash'] == first['hash'] and causes(row) == {'.DS_Store': 'litter'},
          'a member with other dates becomes its holder')
    ben.do('verify club photos')
    ben.do('forget club photos')
    make_file(copy + '/sub/Thumbs.db', 20000)
    row = share(ben, copy)
    check(row['hash'] != first['hash'] and row['files'] == 2,
          'with other litter it is an item of its own, without that')
    ben.do('verify club photos')


def served(lab, ann, ben):
    long = ('Ж' * 100 + '/') * 17 + 'Я' * 100 + '.flac'
    top = make_tree(lab.path('served'), 'x/y', 'x--y', long, 'dir/kept', 'gone', 'Thumbs.db',
                    'secret', 'same')
    theirs = share(ben, redate(make_tree(lab.path('theirs'), 'same')) + '/same')
    before = listed(ben)
    answer = ann.do('serve %s club' % top)
    check((answer['files'], answer['refused']) == ('7', '0'), 'every name is served')
    now = listed(ben)
    check(len(now) == len(before) + 6 and ann.transfer('same')['hash'] == theirs['hash'],
          'and a file that the group has is not published again')
    redate(top)
    ann.stop()
    ann.start()
    ann.do('serve %s club' % top)
    check(listed(ben) == now, 'touching and a restart change no item')
    name = next(n for n in now if n.endswith('.flac'))
    ben.do('download_file club %s %s' % (name, lab.path('long.flac')))
    check(sha256(lab.path('long.flac')) == sha256(top + '/' + long), 'a deep file arrives')
    os.chmod(top + '/dir', 0)
    os.remove(top + '/gone')
    os.remove(top + '/x--y')
    wait_for(lambda: len(listed(ben)) == len(now) - 2, 'the withdrawal of removed files')
    with open(top + '/.p2pignore', 'w') as f:
        f.write('/secret\n')
    wait_for(lambda: 'secret' not in listed(ben), 'the withdrawal of an ignored file')
    answer = ann.do('serve %s club --all' % top)
    check(answer['refused'] == '1' and causes(answer)['dir'] == 'no_permission',
          'an unreadable folder is named and counted')
    check({'dir--kept', 'Thumbs.db'} <= set(listed(ben)) and 'x--y' not in listed(ben),
          'its files stay, and so does a second name')
    os.chmod(top + '/dir', 0o700)


def main():
    if UNPRIVILEGED and subprocess.run(UNPRIVILEGED + ['true']).returncode:
        print('this root cannot give up its privileges')
        raise SystemExit(77)
    with Lab() as lab:
        ann = lab.member('ann', 'club')
        ben = lab.member('ben', 'club', ann)
        ann.prefix = UNPRIVILEGED
        rules(lab, ann)
        paths(lab, ann)
        unreadable(lab, ann, ben)
        dates(lab, ann, ben)
        served(lab, ann, ben)
        names(lab, ann, ben)


run(main)
