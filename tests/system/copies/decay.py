#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Decay in an original never replaces the members' good copies, and is repaired from them."""
import os
import re
import shutil
import subprocess

from clientlib import Client, Lab, check, make_file, run, sha256, wait_for
from placelib import enter_namespace, fill, listed, plugged, tree
from publishlib import check_download, contents, version, wait_listed

MIB = 1 << 20


class Decayer:
    """Changes files behind the back of their file system, in its image."""

    def __init__(self, image: str) -> None:
        self.image = image

    def __call__(self, path: str, *offsets: int) -> str:
        """The checksum of the bad content."""
        before = os.stat(path)
        subprocess.run(['sync', '-f', path], check=True)
        with open(path, 'rb') as f, open(self.image, 'r+b') as image:
            disk = image.read()
            for offset in offsets or (0,):
                block = os.pread(f.fileno(), 64, offset)
                at = disk.find(block)
                while at >= 0:
                    os.pwrite(image.fileno(), b'ROT', at)
                    at = disk.find(block, at + 1)
            os.posix_fadvise(f.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)
        check(os.stat(path).st_ctime_ns == before.st_ctime_ns, 'nobody wrote to ' + path)
        return sha256(path)


def edit_unseen(path: str) -> None:
    """As a tag editor does: size and date stay."""
    status = os.stat(path)
    with open(path, 'r+b') as f:
        f.write(b'TAG')
    os.utime(path, ns=(status.st_atime_ns, status.st_mtime_ns))


def share(anna: Client, top: str, options: str = '') -> list:
    """What is left out."""
    reply = anna.ask('upload_file %s club %s' % (top, options))
    if not reply['ok']:  # the version lists the good content, which is not here
        found = re.search(r'is shared, except for (.*) \(it has bit rot', reply['error']['message'])
        check(found, 'only bit rot makes it fail: %s' % reply)
        anna.do('list')  # its last command gives the exit status
        return [(path, 'decayed') for path in found[1].split(', ')]
    row, = reply['result']
    return [(entry['path'], entry['cause']) for entry in row['left_out'] or []]


def repair(anna: Client, name: str) -> dict:
    """As soon as the tracker knows the holder."""
    reply = {}

    def has_holder() -> bool:
        reply.update(anna.ask('verify club %s --repair' % name))
        return reply['ok'] or reply['error']['code'] != 'again'
    wait_for(has_holder, 'a holder of ' + name)
    return reply


def shared_again(top: str, anna: Client, bob: Client, decay: Decayer) -> None:
    fill(top, {'rots': 2 * MIB, 'edited': 5000, 'same': 5000})
    os.chmod(top + '/rots', 0o640)
    share(anna, top, '64K')
    bob.do('download_file club album')
    good, date = sha256(top + '/rots'), os.stat(top + '/rots').st_mtime_ns
    first = version(bob, 'album')
    bad = decay(top + '/rots', 0, MIB)
    advice = anna.refused('verify club album', 'verify')
    check('rots' in advice and '--repair' in advice and 'share it again' not in advice, advice)
    check('--repair' in anna.refused('upload_file %s club' % top, 'io'), 'share fails')
    check(share(anna, top) == [('rots', 'decayed')], 'sharing again names the file')
    check(version(bob, 'album') == first, 'and makes no version')

    os.chmod(top + '/rots', 0o660)
    os.rename(top + '/rots', top + '/renamed')
    edit_unseen(top + '/edited')
    anna.stop()
    anna.start()
    check(share(anna, top) == [('renamed', 'decayed')], 'also with another ctime and name')
    row = anna.transfer('album')
    check(row['decayed'] and 'bit rot' in row['reason'] and row['have'] < row['size'],
          'the row knows it')
    bob.do('download_file club album')
    check(tree(bob.home + '/album') == dict(tree(top), renamed=good),
          'the edit and the new name arrive, and the good content stays')

    mine = sha256(make_file(top + '/same', 5000, 'unpublished'))
    bob.do('stop_share club album')
    check('renamed is not repaired' in anna.ask('verify club album --repair')['error']['message'],
          'without a holder the repair fails')
    check(sha256(top + '/renamed') == bad, 'and changes nothing')
    bob.do('resume club album')
    check(repair(anna, 'album')['error']['code'] == 'verify', 'an edit still differs')
    status = os.stat(top + '/renamed')
    check(sha256(top + '/renamed') == good, 'the good content is back')
    check((status.st_mode & 0o777, status.st_mtime_ns) == (0o660, date), 'with mode and date')
    check(sha256(top + '/same') == mine, 'an edit is not undone')
    check(sorted(os.listdir(top)) == ['edited', 'renamed', 'same'], 'nothing else is left')
    check([sha256(row['place']) for row in anna.do('trash')] == [bad], 'the bad one is kept')
    check(share(anna, top) == [], 'all can be shared again')
    anna.do('verify club album --repair')


def edited_or_accepted(top: str, anna: Client, bob: Client, decay: Decayer) -> None:
    fill(top, {'edited': 5000, 'accepted': 5000})
    share(anna, top)
    good = sha256(top + '/accepted')
    bob.do('download_file club letters')
    decay(top + '/edited')
    decay(top + '/accepted')
    anna.refused('verify club letters', 'verify')
    edit_unseen(top + '/edited')
    check(share(anna, top) == [('accepted', 'decayed')], 'other content is an edit')
    bob.do('download_file club letters')
    check(tree(bob.home + '/letters') == dict(tree(top), accepted=good), 'which arrives')
    check(share(anna, top, '--replace') == [], '--replace accepts the decay')
    check_download(bob, top)


def watched(top: str, anna: Client, bob: Client, decay: Decayer) -> None:
    fill(top, {'rots': 5000, 'same': 10})
    share(anna, top, '--watch')
    bob.do('download_file club watched')
    good = sha256(top + '/rots')
    decay(top + '/rots')
    anna.refused('verify club watched', 'verify')
    subprocess.run(['chmod', '-R', 'g+w', top], check=True)
    fill(top, {'new': 10})
    wait_listed(bob, 'watched', 'new')
    wait_for(lambda: 'rots (it has bit rot' in anna.log(), 'the watch to name it')
    bob.do('download_file club watched')
    check(sha256(bob.home + '/watched/rots') == good, 'a watch keeps the good entry')
    check(repair(anna, 'watched')['ok'], 'the repair')
    fill(top, {'later': 10})
    wait_listed(bob, 'watched', 'later')
    check(sha256(top + '/rots') == good, 'it is repaired, and the watch goes on')


def served(top: str, anna: Client, bob: Client, decay: Decayer) -> None:
    fill(top, {'repaired': 5000, 'tagged': 5000, 'taken': 5000})
    anna.do('serve %s club' % top)
    bob.do('download_file club repaired')
    before = {name: version(bob, name) for name in os.listdir(top)}
    good = sha256(top + '/repaired')
    for name in before:
        decay(top + '/' + name)
        anna.refused('verify club ' + name, 'verify')
    subprocess.run(['chmod', '-R', 'g+w', top], check=True)
    anna.do('list')  # its last command gives the exit status
    anna.stop()
    anna.start()
    row = anna.do('serve %s club' % top)
    check({(entry['path'], entry['cause']) for entry in row['left_out']}
          == {(name, 'decayed') for name in before}, 'serve names them')
    check(before == {name: version(bob, name) for name in before}, 'a restart publishes none')
    check(repair(anna, 'repaired')['ok'], 'the repair')
    check(sha256(top + '/repaired') == good, 'a served file is repaired')
    edit_unseen(top + '/tagged')
    wait_for(lambda: version(bob, 'tagged') != before['tagged'], 'an edit of a decayed file')
    share(anna, top + '/taken', '--replace')
    check_download(bob, top + '/taken')


def single_file_and_moved_folder(top: str, anna: Client, bob: Client, decay: Decayer) -> None:
    fill(top, {'film': 5000, 'old/trip/rots': 5001, 'old/trip/same': 10})
    for name in 'film', 'old/trip':
        share(anna, top + '/' + name)
    before = version(bob, 'film'), version(bob, 'trip')
    for item, name in ('film', 'film'), ('trip', 'old/trip/rots'):
        decay(top + '/' + name)
        anna.refused('verify club ' + item, 'verify')
    check('has bit rot' in anna.refused('upload_file %s/film club' % top, 'io'), 'a single file')
    shutil.copytree(top + '/old', top + '/new')
    shutil.rmtree(top + '/old')
    check(share(anna, top + '/new/trip') == [('rots', 'decayed')], 'a folder in a new place')
    check(before == (version(bob, 'film'), version(bob, 'trip')), 'neither makes a version')
    check(len(contents(bob, 'trip')) == 2, 'and the entry stays')


def anywhere(top: str, anna: Client, bob: Client, decay: Decayer) -> None:
    fill(top, {'one/sub/rots': 5000, 'one/same': 10, 'two/same': 11, 'dir/2019/p': 5000,
               'dir/kept/q': 5000})
    share(anna, top + '/one')
    anna.do('serve %s/dir club' % top)
    bob.do('download_file club one')
    good = sha256(top + '/one/sub/rots')
    for item, name in ('one', 'one/sub/rots'), ('2019--p', 'dir/2019/p'), ('kept--q', 'dir/kept/q'):
        decay(top + '/' + name)
        anna.refused('verify club ' + item, 'verify')
    shutil.copy(top + '/one/sub/rots', top + '/one/copy')
    check(share(anna, top + '/one') == [('copy', 'decayed'), ('sub/rots', 'decayed')], 'a copy')
    os.remove(top + '/one/copy')
    os.rename(top + '/one/sub', top + '/two/sub')
    check(share(anna, top + '/two') == [('sub/rots', 'decayed')], 'in another folder')
    share(anna, top + '/one')
    os.rename(top + '/two/sub', top + '/one/sub')
    check(share(anna, top + '/one') == [('sub/rots', 'decayed')], 'and back, a version later')
    check(contents(bob, 'one') == {'same': 10}, 'it is in no version')
    check(sha256(bob.home + '/one/sub/rots') == good, 'and the good copy stays')

    os.rename(top + '/dir/2019', top + '/dir/2020')
    wait_for(lambda: '2020/p is not shared: it has bit rot' in anna.log(), 'a served file')
    for path in '2020/p', 'kept/q':
        shared, = anna.do('upload_file %s/dir/%s club --replace' % (top, path))
        row, = bob.do('download_file club ' + path.replace('/', '--'))
        check(shared['hash'] == row['hash'], 'the answer is the row of the new item')
    check(sha256(row['path']) == sha256(top + '/dir/kept/q') and not {'p', 'q'} & set(listed(bob)),
          '--replace accepts it under its served name')


def without_ctimes(top: str, anna: Client, bob: Client) -> None:
    """There an edit that keeps size and date is all that decay looks like."""
    fill(top, {'rots': 5000, 'same': 10})
    os.utime(top + '/rots', (1600000000, 1600000000))
    share(anna, top)
    bob.do('download_file club stick')
    good = sha256(top + '/rots')
    edit_unseen(top + '/rots')
    check('bit rot' in anna.refused('verify club stick', 'verify'), 'exFAT: it counts as decay')
    check(share(anna, top) == [('rots', 'decayed')], 'is held back')
    check(repair(anna, 'stick')['ok'], 'the repair')
    check(sha256(top + '/rots') == good and len(os.listdir(top)) == 2, 'and is repaired')


def main() -> None:
    enter_namespace()
    with Lab() as lab, plugged(lab, 'ext4', lab.path('disk')) as disk:
        anna = lab.member('anna', 'club')
        bob = lab.member('bob', 'club', anna)
        for name, part in (('album', shared_again), ('letters', edited_or_accepted),
                           ('watched', watched), ('other', single_file_and_moved_folder),
                           ('archive', served), ('moved', anywhere)):
            part(lab.path('disk', name), anna, bob, Decayer(disk.source))
        with plugged(lab, 'exfat', lab.path('usb')):
            without_ctimes(lab.path('usb', 'stick'), anna, bob)


run(main)
