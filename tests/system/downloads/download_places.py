#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Where downloads land, and what one-shot commands say: a file that is complete
here is copied to where it is wanted; OUT is a new name or a directory, as with
cp; and nobody waits for members who are away without a word. What a one-shot
command lists and verifies is all that is here."""
import json
import os
import pathlib
import shutil
import subprocess

from clientlib import BUILD, Lab, Staging, check, make_file, run, sha256

SIZE = 3 * 1024 * 1024


def shoot(lab, member, *words):
    """One-shot command in a directory of its own."""
    here = lab.path('here')
    os.makedirs(here, exist_ok=True)
    done = subprocess.run(
        [os.path.abspath(os.path.join(BUILD, 'p2ptui')), '--config', lab.config,
         '--state-dir', member.state, '--download-dir', member.home, '-t',
         '127.0.0.1:%d' % lab.tracker.port, '-l', '127.0.0.1:0'] + list(words),
        stdout=subprocess.PIPE, stderr=subprocess.PIPE, timeout=240, cwd=here,
        env=dict(os.environ, LC_ALL='C.UTF-8', HOME=member.home))
    return done.returncode, done.stdout.decode(), done.stderr.decode()


def copies(lab, giver, taker, expected):
    taker.do('download_file club data.bin')
    place = lab.path('other')
    os.mkdir(place)
    row = taker.do('download_file club data.bin %s/' % place)[0]
    copy = os.path.join(place, 'data.bin')
    check(sha256(copy) == expected and row['path'] == copy,
          'complete elsewhere: it is copied to where it is wanted')
    check(taker.transfer('data.bin')['path'] == taker.home + '/data.bin',
          'and shared from the first place')
    taker.do('download_file club data.bin %s/' % place)
    check(os.listdir(place) == ['data.bin'], 'once is enough')
    taker.do('download_file club data.bin %s/second' % place)
    check(sha256(place + '/second') == expected, 'under another name, too')
    with open(place + '/mine', 'w') as f:
        f.write('precious')
    taker.refused('download_file club data.bin %s/mine' % place, 'exists')
    check(os.path.getsize(place + '/mine') == 8, 'nothing is overwritten')
    # The publisher's own original as well.
    giver.do('download_file club data.bin %s/third' % place)
    check(sha256(place + '/third') == expected, 'a copy of an original')


def there_already(lab, giver, taker):
    """Nobody gives meanwhile, so nothing can have been loaded."""
    path = make_file(lab.path('kept.bin'), SIZE, 7)
    here = taker.home + '/kept.bin'
    giver.do('upload_file %s club' % path)
    taker.do('download_file club kept.bin')
    giver.do('forget club kept.bin')
    for name in here, here + '.part':
        taker.do('forget club kept.bin')
        os.rename(here, name)
        taker.do('download_file club kept.bin')
        check(sha256(here) == sha256(path), name + ' is taken again')
    os.remove(here + '.part')
    taker.do('remove club kept.bin')
    for offset in SIZE - 1, SIZE:
        shutil.copyfile(path, here)
        with open(here, 'r+b') as f:
            f.seek(offset)
            f.write(b'!')
        before = sha256(here)
        taker.refused('download_file club kept.bin', 'exists')
        check(sha256(here) == before, 'one byte differs: refused, and left')
    shutil.copyfile(path, here)
    taker.do('download_file club kept.bin')
    giver.do('download_file club kept.bin')
    check(sha256(giver.home + '/kept.bin') == sha256(path),
          'a copy made by hand is taken, and given to others')
    taker.do('remove club kept.bin')
    check(os.path.exists(here), 'it was there before, and stays')


def parts_there(lab, giver, taker):
    """A plain NAME.part gives what blocks it has, and stays as it is."""
    path = make_file(lab.path('half.bin'), SIZE, 8)
    data = pathlib.Path(path).read_bytes()
    here = taker.home + '/half.bin'
    part = pathlib.Path(here + '.part')
    giver.do('upload_file %s club' % path)
    half = data[:SIZE // 2]
    for own, most in ((b'mine', SIZE), (data[::-1], SIZE), (bytes(SIZE), SIZE),
                      (data + b'more', 0), (half + b'cut', SIZE // 2),
                      (half + bytes(SIZE // 2), SIZE // 2), (data[:-1] + b'!', 16384)):
        part.write_bytes(own)
        row, = taker.do('download_file club half.bin')
        check(sha256(here) == sha256(path) and row['total_down'] <= most, 'only the rest comes')
        taker.do('remove club half.bin')
        check(part.read_bytes() == own, 'a file of my own is left as it is')

    os.makedirs(lab.path('box', 'in'))
    first = make_file(lab.path('box', 'in', 'first'), SIZE, 9)
    second = make_file(lab.path('box', 'second'), 100, 10)
    os.symlink('in/first', lab.path('box', 'link'))
    giver.do('upload_file %s club' % lab.path('box'))
    box, expected = taker.home + '/box', sha256(first)
    os.makedirs(box + '.part/in')
    shutil.move(first, box + '.part/in/first')  # so that it cannot be downloaded
    own = pathlib.Path(box + '.part/second')
    own.write_text('mine')
    taker.do('download_file club box --only in')
    check(sha256(box + '/in/first') == expected, '--only uses what is there')
    taker.do('download_file club box')
    check(sha256(box + '/second') == sha256(second) and os.readlink(box + '/link') == 'in/first'
          and not os.path.exists(Staging(box)), 'the rest comes')
    check(own.read_text() == 'mine' and sha256(box + '.part/in/first') == expected, 'all stays')
    for who in giver, taker:
        who.do('forget club box')


def one_shots(lab, taker, expected):
    taker.do('list')  # its last command gives the exit status
    taker.stop()
    status, _, said = shoot(lab, taker, '-c', 'download data.bin out.bin')
    check(status == 0 and sha256(lab.path('here', 'out.bin')) == expected,
          'OUT is a new name: %d %s' % (status, said))
    check('copied to' in said, 'and it is said what was done')
    os.mkdir(lab.path('here', 'folder'))
    status, _, said = shoot(lab, taker, '-c', 'download data.bin folder')
    check(status == 0 and
          sha256(lab.path('here', 'folder', 'data.bin')) == expected,
          'or a directory: %d %s' % (status, said))
    status, _, said = shoot(lab, taker, '-c', 'download club data.bin')
    check(status == 0, 'GROUP FILE is as before: %s' % said)


def checks_at_start(lab, taker):
    """A one-shot command begins while files are still opened and checked."""
    for _ in range(3):
        _, out, said = shoot(lab, taker, '-c', 'list')
        check('data.bin' in out, 'what is shared is listed at once: ' + said)
    status, out, said = shoot(lab, taker, '-c', 'verify data.bin')
    check(status == 0 and 'sharing' in out,
          'the answer comes when it is verified: ' + out + said)
    with open(taker.home + '/data.bin', 'r+b') as f:
        f.seek(SIZE // 2)
        f.write(b'damage')
    _, out, said = shoot(lab, taker, '-c', 'whoami')
    check('sha256:' in out, 'the pin is written as --tracker takes it: ' + said)
    _, out, said = shoot(lab, taker, '-c', 'list')
    check('data.bin' in out, 'one that changed stays in the list: ' + said)
    status, _, said = shoot(lab, taker, '-c', 'verify data.bin')
    check(status == 6 and 'no longer match' in said,
          'all is verified, also after a check of its own: ' + said)


def holders_away(lab, giver, taker):
    path = make_file(lab.path('late.bin'), SIZE, 5)
    giver.do('upload_file %s club' % path)
    giver.stop()
    status, out, said = shoot(lab, taker, '--json', '--timeout', '12', '-c',
                              'download_file club late.bin')
    check(status == 7, 'it ends with 7: %d, %s' % (status, said))
    check(json.loads(out)['error']['code'] == 'timed_out', out)
    check('late.bin waits' in said and 'giver' in said,
          'and said whom it waits for: ' + said)
    giver.start()
    status, _, said = shoot(lab, taker, '-c', 'download_file club late.bin')
    check(status == 0 and sha256(taker.home + '/late.bin') == sha256(path),
          'it goes on when they are back: ' + said)
    taker.start()
    taker.do('list')  # it has begun, and can be ended


def main():
    with Lab() as lab:
        path = make_file(lab.path('data.bin'), SIZE)
        giver = lab.member('giver', 'club')
        taker = lab.member('taker', 'club', giver)
        giver.do('upload_file %s club' % path)
        copies(lab, giver, taker, sha256(path))
        there_already(lab, giver, taker)
        parts_there(lab, giver, taker)
        one_shots(lab, taker, sha256(path))
        checks_at_start(lab, taker)
        holders_away(lab, giver, taker)


run(main)
