#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""An item goes into a .torrent file and comes back from it."""
import os
import shutil
import sys

from clientlib import Lab, check, make_file, run, sha256
from placelib import wait_tracker

try:
    import libtorrent as lt
except ImportError:
    print('python3-libtorrent is not installed')
    sys.exit(77)

FILES = {'a.bin': 300000, 'sub/b\u200c.jpg': 70000, 'notes.txt': 5}


def make_folder(top):
    os.makedirs(top + '/sub')
    for name, size in FILES.items():
        make_file(os.path.join(top, name), size, top + name)
    return top


def make_torrent(top, flags=0, piece=0):
    files = lt.file_storage()
    lt.add_files(files, top)
    made = lt.create_torrent(files, piece, flags)
    lt.set_piece_hashes(made, os.path.dirname(top))
    with open(top + '.torrent', 'wb') as f:
        f.write(lt.bencode(made.generate()))
    return 'import %s.torrent club ' % top


def arrives(taker, top):
    name = os.path.basename(top)
    taker.do('download_file club ' + name)
    return all(sha256(os.path.join(top, file)) == sha256(os.path.join(taker.home, name, file))
               for file in FILES)


def under_standins(lab, anna, bob):
    """Data that a program saved which knows no true names."""
    top = make_folder(lab.path('own'))
    anna.do('upload_file %s club' % top)
    anna.do('export club own %s.torrent' % top)
    anna.do('forget club own')
    shutil.copytree(top, lab.path('saved'))
    os.rename(lab.path('saved/sub/b\u200c.jpg'), lab.path('saved/sub/b%E2%80%8C.jpg'))
    anna.do('import %s.torrent club %s' % (top, lab.path('saved')))
    check(arrives(bob, top), 'data under stand-ins is served')


def foreign(lab, anna, bob):
    for name, flags, piece in ('hybrid', 0, 0), ('huge', lt.create_torrent.v2_only, 32 << 20):
        top = make_folder(lab.path(name))
        command = make_torrent(top, flags, piece)
        make_file(top + '/Thumbs.db', 10)
        anna.do(command + top)
        check(arrives(bob, top), 'the torrent "%s" is imported, and arrives' % name)

    top = make_folder(lab.path('other'))
    command = make_torrent(top)
    check('mistyped' in anna.refused(command + lab.path('mistyped'), 'verify'),
          'a wrong path is named')
    make_file(top + '/more.txt', 10)
    check('more.txt is not in' in anna.refused(command + top, 'verify'), 'one more file is named')
    make_file(top + '/notes.txt', 5, 'changed')
    check('notes.txt differs' in anna.refused(command + top, 'verify'), 'a changed one is named')
    os.unlink(top + '/a.bin')
    check('a.bin is in the' in anna.refused(command + top, 'verify'), 'a missing one is named')
    check('v2 or hybrid' in anna.refused(make_torrent(top, lt.create_torrent.v1_only) + top,
                                         'invalid'), 'version 1 is refused as such')
    check(anna.transfer('other') is None, 'nothing of it is shared')


def gone_items(lab, anna, bob):
    """Nobody gives a withdrawn or replaced version, so import does not wait for a holder."""
    for name in 'gone', 'held', 'copied', 'old':
        anna.do('upload_file %s club' % make_file(lab.path(name), 1000, name))
        anna.do('export club %s %s.torrent' % (name, lab.path(name)))
    bob.do('download_file club held')
    for name in 'gone', 'held', 'copied':
        anna.do('unpublish club ' + name)
    anna.do('upload_file %s club' % make_file(lab.path('old'), 2000, 'new'))

    late = lab.member('late', 'club', anna)
    for member, name in (bob, 'gone'), (late, 'gone'), (bob, 'old'), (late, 'old'):
        why = member.refused('import %s.torrent' % lab.path(name), 'not_found')
        check(member.transfer(name) is None, 'nothing is left waiting after: ' + why)

    shutil.copy(lab.path('copied'), bob.home)
    for name in 'held', 'copied':
        bob.do('import %s.torrent' % lab.path(name))
        check(os.path.getsize(os.path.join(bob.home, name)) == 1000,
              'content that is here needs no holder: ' + name)


def replaced_folder(lab, anna, bob):
    """An old .torrent meets a part of its folder in the download directory."""
    for name in 'zeros', 'half':
        top = lab.path(name)
        os.mkdir(top)
        make_file(os.path.join(top, 'a'), 1000, name)
        shutil.copytree(top, os.path.join(bob.home, name))
        with open(os.path.join(top, 'b'), 'wb') as file:
            file.write(bytes(1 << 20) if name == 'zeros' else name.encode())
        anna.do('upload_file %s club' % top)
        anna.do('export club %s %s.torrent' % (name, top))
        make_file(lab.path(name, 'b'), 2000, name)
        anna.do('upload_file %s club' % lab.path(name))

    bob.do('import %s.torrent' % lab.path('zeros'))
    check(os.path.getsize(os.path.join(bob.home, 'zeros', 'b')) == 1 << 20, 'zeros need no seeder')
    why = bob.refused('import %s.torrent' % lab.path('half'), 'canceled')
    check("'get' brings the newest" in why, 'other missing data is not waited for: ' + why)
    bob.do('get club half')
    check(os.path.getsize(os.path.join(bob.home, 'half', 'b')) == 2000, 'the advice works')


def main():
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        bob = lab.member('bob', 'club', anna)
        film = make_file(lab.path('film'), 1 << 20)
        torrent = lab.path('film.torrent')
        digest = anna.do('upload_file %s club' % film)[0]['hash']
        bob.do('export club film ' + torrent)
        bob.do('import ' + torrent)
        check(sha256(bob.home + '/film') == sha256(film), 'import loads it')
        bob.do('export club film ' + lab.path('again'))
        check(sha256(lab.path('again')) == sha256(torrent), 'the same both ways')

        with open(torrent, 'rb') as f, open(lab.path('false'), 'wb') as out:
            out.write(f.read().replace(b'4:film', b'4:fake'))
        check('changed' in bob.refused('import ' + lab.path('false'), 'verify'),
              'a changed one is refused')
        bob.refused('import ' + film, 'invalid')
        bob.refused('import ' + lab.path('none'), 'not_found')

        eve = lab.member('eve', 'other')
        eve.refused('import ' + torrent, 'not_found')
        eve.refused('import %s other' % torrent, 'verify')
        check(eve.do('show_downloads') == [], 'it gives a stranger nothing')

        anna.stop()
        lab.tracker.stop()
        bob.do('forget club film')
        stick = make_file(lab.path('stick'), 1 << 20, 2)
        bob.refused('import %s club %s' % (torrent, stick), 'verify')
        shutil.copy(film, stick)
        bob.do('import %s club %s' % (torrent, stick))
        row = bob.transfer('film')
        check((row['hash'], row['path'], row['state']) ==
              (digest, stick, 'sharing'),
              'data that is here is checked and offered, without a tracker')
        lab.tracker.start()
        anna.start()
        wait_tracker(anna, bob)
        under_standins(lab, anna, bob)
        foreign(lab, anna, bob)
        gone_items(lab, anna, bob)
        replaced_folder(lab, anna, bob)


run(main)
