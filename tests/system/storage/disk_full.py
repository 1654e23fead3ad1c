#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A download onto a disk that is too small parks and says why; once
there is room it goes on by itself and ends right. Needs a file system of its own,
so it runs as root or in a user namespace; else it is skipped."""
import os
import shutil
import subprocess
import sys
import time

from clientlib import Lab, Staging, check, make_file, run, sha256, wait_for

SIZE = 40 * 1024 * 1024
MOUNT = '/bin/mount' if os.path.exists('/bin/mount') else 'mount'


def mount(*words):
    return subprocess.run([MOUNT] + list(words), stdout=subprocess.DEVNULL,
                          stderr=subprocess.DEVNULL).returncode == 0


def parked(client, name):
    """The row when the transfer waits for room."""
    row = client.transfer(name)
    why = row and row['reason'] or ''
    return row if 'space' in why or 'full' in why else None


def room(place):
    status = os.statvfs(place)
    return status.f_bavail * status.f_frsize


def take_room(small):
    """All but 2 MiB; False when what was on its way was faster."""
    with open(small + '/other', 'wb') as f:
        try:
            os.posix_fallocate(f.fileno(), 0, room(small) - 2 * 1024 * 1024)
            return True
        except OSError:
            return False


def has_data(path):
    try:
        with open(path, 'rb') as f:
            return os.lseek(f.fileno(), 0, os.SEEK_DATA) >= 0
    except OSError:
        return False


def grow(lab, small, size):
    check(mount('-o', 'remount,size=' + size, small), 'room: ' + size)


def main():
    with Lab() as lab:
        small = lab.path('small')
        os.mkdir(small)
        if not mount('-t', 'tmpfs', '-o', 'size=8m', 'tmpfs', small):
            print('only root can mount a tmpfs')
            sys.exit(77)
        try:
            with_small_disk(lab, small)
        finally:
            subprocess.run(['umount', '-l', small])


def part_of_a_folder(lab, giver, taker, small):
    os.mkdir(lab.path('album'))
    for name, size in ('a', 100000), ('b', 100000), ('film', 9 << 20):
        make_file(lab.path('album', name), size)
    giver.do('upload_file %s club 8M' % lab.path('album'))
    for name in 'ab':
        taker.do('download_file club album %s --only %s' % (small, name))
    check('disk full' not in taker.log(), 'chosen files need only their room')
    taker.do('forget club album')
    shutil.rmtree(small + '/album')


def sparse_file(lab, giver, taker, small):
    image = make_file(lab.path('image'), 100000)
    os.truncate(image, 32 << 20)
    giver.do('upload_file %s club' % image)
    taker.do('download_file club image %s/' % small)
    check(sha256(small + '/image') == sha256(image), 'holes need no room')
    taker.do('forget club image')
    os.unlink(small + '/image')


def asked_again(lab, giver, taker, small):
    """Neither resume nor another place starts what cannot fit."""
    os.mkdir(lab.path('films'))
    make_file(lab.path('films', 'a.mp4'), 12 << 20)
    giver.do('upload_file %s club' % lab.path('films'))
    for place, text in ((small, 'films: disk full'),
                        (lab.path('roomy'), 'films must first finish in ' + small)):
        taker.send('download_file club films %s/' % place)
        wait_for(lambda: text in taker.log(), text)
        taker.kill()
        taker.start()
        wait_for(lambda: parked(taker, 'films'), 'it to park')
    wait_for(lambda: taker.transfer('films')['peers'] > 0, 'the giver to be connected')
    for _ in range(3):
        taker.do('resume club films')
        row = wait_for(lambda: parked(taker, 'films'), 'it to park again')
    check('is needed' in row['reason'] and room(small) > 7 << 20 and row['pieces_have'] == 0,
          'resume does not fill the disk: ' + row['reason'])
    taker.do('remove club films')


def with_small_disk(lab, small):
    source = make_file(lab.path('data.bin'), SIZE)
    giver = lab.member('giver', 'club')
    taker = lab.member('taker', 'club', giver)
    giver.do('upload_file %s club 64K' % source)
    part_of_a_folder(lab, giver, taker, small)
    sparse_file(lab, giver, taker, small)
    asked_again(lab, giver, taker, small)

    # Larger than the disk: nothing is loaded, and the sizes are named.
    taker.send('download_file club data.bin %s/' % small)
    wait_for(lambda: 'data.bin: ' in taker.log(), 'the disk to be too small')
    line = [row for row in taker.log().splitlines() if 'data.bin: ' in row][-1]
    check('40 MiB is needed' in line and '8.0 MiB is free' in line,
          'it says why, before it starts: ' + line)
    check(room(small) > 7 * 1024 * 1024, 'and leaves the disk alone')
    check(taker.process.poll() is None, 'nobody ends')
    check(not os.path.exists(small + '/data.bin'), 'no finished name is there')

    grow(lab, small, '64m')
    began = time.monotonic()
    reply = taker.answer()
    check(reply['ok'], 'it goes on by itself and ends: %s'
          % reply.get('error'))
    print('%.1f s after there was room' % (time.monotonic() - began))
    check(sha256(small + '/data.bin') == sha256(source), 'and is right')
    check(os.listdir(small) == ['data.bin'], 'nothing else is left')

    # Another program takes the room meanwhile; parked, killed, started, and
    # then there is room: it goes on as well.
    taker.do('remove club data.bin')
    giver.do('limit up 256K')
    taker.send('download_file club data.bin %s/' % small)
    wait_for(lambda: has_data(Staging(small + '/data.bin')) or taker.has_answer(),
             'the download to begin')
    wait_for(lambda: room(small) > SIZE, 'what was kept for undo to give way')
    taker.kill()
    taker.start()  # the download goes on, and he can be asked
    # Only pieces that outlast a kill are counted.
    had = wait_for(lambda: taker.transfer('data.bin')['pieces_have'], 'a piece')
    wait_for(lambda: take_room(small), 'another program to take the room')
    giver.do('limit up none')
    wait_for(lambda: parked(taker, 'data.bin'), 'the disk to be full')
    taker.kill()
    taker.start()
    row = wait_for(lambda: parked(taker, 'data.bin'), 'it to park again')
    check(row['pieces_have'] >= had, 'parked over a restart with %d pieces: %s'
          % (row['pieces_have'], row['reason']))
    os.unlink(small + '/other')
    wait_for(lambda: taker.transfer('data.bin')['state'] == 'sharing',
             'the end of the download')
    check(sha256(small + '/data.bin') == sha256(source),
          'right after a restart, too')
    taker.stop()


run(main)
