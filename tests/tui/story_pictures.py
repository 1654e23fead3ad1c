#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Enter draws a photo, in 256 colours and in direct ones; other files say what they are."""
import os
import re

from screenlib import Screen, Stage, clientlib, require_tmux
from clientlib import Client, Lab, check, wait_for
from photolib import (Image, ImageChops, ImageOps, ImageStat, claiming, decode, encode, exif,
                      landscape)
import picture

SIDEWAYS = encode(landscape((1600, 1200)), exif=exif(6), quality=100)
WIDE = encode(landscape((640, 360), 1))
FILES = {'Day 1.jpg': SIDEWAYS, 'Day 2.heic': b'\0\0\0\x18ftypheic' + bytes(488),
         'Day 3.jpg': WIDE, 'Day 10.jpg': claiming(WIDE, 60000, 60000), 'Day 11.jpg': WIDE[:100]}
# Quarters of ink in the upper and the lower half of a cell.
INK = {'▀': (4, 0), '▄': (0, 4), '░': (1, 1), '▒': (2, 2), '▓': (3, 3)}


def pixels(screen: Screen) -> dict[tuple[int, int], tuple[int, ...]]:
    found, ink, paper = {}, (0, 0, 0), (0, 0, 0)
    shown = screen.stage.tmux('capture-pane', '-epN', '-t', screen.pane)
    for y, line in enumerate(shown.split('\n')):
        x = 0
        for style, sign in re.findall(r'\x1b\[([\d;]*)m|(.)', line):
            for layer, index, rgb in re.findall(r'([34])8;(?:5;(\d+)|2;(\d+;\d+;\d+))', style):
                colour = picture.rgb(int(index)) if index else tuple(map(int, rgb.split(';')))
                ink, paper = (colour, paper) if layer == '3' else (ink, colour)
            for half, part in enumerate(INK.get(sign, ())):
                found[x, 2 * y + half] = tuple((a * part + b * (4 - part)) // 4
                                               for a, b in zip(ink, paper))
            x += len(sign)
    return found


def shows(screen: Screen, jpeg: bytes, size: tuple[int, int], tolerance: int) -> None:
    """Wait until it is what Pillow makes of the photo, upright."""
    wanted = ImageOps.exif_transpose(decode(jpeg)).resize(size, Image.BOX)

    def resembles() -> bool:
        found = pixels(screen)
        if len(found) != size[0] * size[1]:
            return False
        got = Image.new('RGB', size)
        got.putdata([found[at] for at in sorted(found, key=lambda at: at[::-1])])
        return bool(max(ImageStat.Stat(ImageChops.difference(got, wanted)).mean) < tolerance)
    wait_for(resembles, 'the photo in %dx%d pixels' % size)


def open_album(stage: Stage, member: Client, *options: str) -> Screen:
    member.stop()
    screen = stage.screen(member.name, options=(
        '--config', stage.lab.config, '--state-dir', member.state, '--download-dir', member.home,
        '-l', '127.0.0.1:0', *stage.lab.tracker_options(), *options))
    screen.wait('album/')
    screen.keys('Enter')
    screen.wait(r'Day 2.heic.*\n.*Day 3.jpg.*\n.*Day 10.jpg')
    screen.keys('Enter')
    return screen


def not_here(bob: Screen, home: str) -> None:
    bob.wait('JPEG picture', 'shown once it is downloaded')
    check(not os.path.exists(home + '/album'), 'a look downloads nothing')
    bob.keys('d')
    shows(bob, SIDEWAYS, (29, 38), 10)
    check(';2;' not in bob.stage.tmux('capture-pane', '-ep', '-t', bob.pane),
          'a downloaded photo appears, in the 256 colours that were asked for')
    bob.keys('Right')
    bob.wait('Preview Day 3.jpg', 'shown once it is downloaded')


def here(ann: Screen) -> None:
    shows(ann, SIDEWAYS, (29, 38), 3)
    ann.keys('Down')
    ann.wait('HEIC picture, 500 B')
    ann.keys('b')
    ann.wait('ftypheic')
    ann.keys('b', 'Right')
    shows(ann, WIDE, (50, 28), 3)
    ann.keys('z')
    shows(ann, WIDE, (68, 38), 3)
    for name in 'Day 10', 'Day 11':
        ann.keys('Right')
        ann.wait('Preview ' + name, 'damaged, or too large')
    ann.keys('Left', 'Left', 'C-l')
    shows(ann, WIDE, (68, 38), 3)
    ann.keys('BSpace')
    check('Preview' not in ann.wait('Groups ─', 'Day 11'), 'the list is back')


def main() -> None:
    require_tmux()
    with Lab() as lab, Stage(lab) as stage:
        stage.environment['COLORTERM'] = 'truecolor'
        os.mkdir(lab.path('album'))
        for n, (name, body) in enumerate(FILES.items()):
            with open(lab.path('album', name), 'wb') as f:
                f.write(body)
            os.utime(lab.path('album', name), (1700000000 + n, 1700000000 + n))
        ann = lab.member('ann', 'family')
        ann.do('upload_file %s family 16K' % lab.path('album'))
        look = ann.do('look family album "Day 3.jpg"')[0]
        check(sorted(look) == ['bytes', 'kind', 'lines', 'name', 'size'] and look['kind'] == 'hex',
              'the command prints the bytes of a photo')
        bob = lab.member('bob', 'family', ann)
        not_here(open_album(stage, bob, '--color', '256'), bob.home)
        here(open_album(stage, ann))


clientlib.run(main)
