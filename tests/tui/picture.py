# SPDX-License-Identifier: MIT
"""A picture of what a pane of tmux shows. Needs Pillow and DejaVu Sans Mono.

    tmux capture-pane -epN | python3 tests/tui/picture.py screen.png
"""
import re
import sys
import unicodedata

from PIL import Image, ImageDraw, ImageFont

WIDTH, HEIGHT, MARGIN = 10, 19, 10  # pixels of a cell, and around them all
TEXT, BACK = 252, 233
FEW = ((0, 0, 0), (205, 49, 49), (13, 188, 121), (229, 229, 16),
       (36, 114, 200), (188, 63, 188), (17, 168, 205), (229, 229, 229))
# What terminals draw themselves, so that cells join: left, top, right, bottom.
BOXES = {'─': (0, 9, 10, 10), '━': (0, 9, 10, 11), '│': (4, 0, 5, 19),
         '┃': (3, 0, 6, 19), '▌': (0, 0, 5, 19)}
BOXES.update((sign, (0, HEIGHT - round(HEIGHT * (n + 1) / 8), WIDTH, HEIGHT))
             for n, sign in enumerate('▁▂▃▄▅▆▇█'))
BOLD, DIM, REVERSE, INK, GROUND = 1, 2, 7, 38, 48


def rgb(number):
    if number < 16:
        return FEW[number % 8]
    if number >= 232:
        return (8 + 10 * (number - 232),) * 3
    return tuple((0, 95, 135, 175, 215, 255)[(number - 16) // step % 6]
                 for step in (36, 6, 1))


def restyle(style, sequence):
    codes = (int(code or 0) for code in sequence.split(';'))
    for code in codes:
        if code == 0:
            style.clear()
        elif code in (INK, GROUND):
            _, style[code] = next(codes), next(codes)
        elif code - 1 in (INK, GROUND):
            style.pop(code - 1, None)
        elif 30 <= code < 48:
            style[INK if code < 40 else GROUND] = code % 10
        else:
            style[code] = True


def cells(text):
    """Column, row, character and style of each."""
    style = {}
    for y, line in enumerate(text.splitlines()):
        x = 0
        for sequence, sign in re.findall(r'\x1b\[([0-9;]*)m|(.)', line):
            if sign:
                yield x, y, sign, dict(style)
                x += 2 if unicodedata.east_asian_width(sign) in 'WF' else 1
            else:
                restyle(style, sequence)


def picture(text):
    fonts = [ImageFont.truetype('DejaVuSansMono%s.ttf' % kind, 16)
             for kind in ('', '-Bold')]
    found = list(cells(text))
    image = Image.new('RGB', (
        (max(cell[0] for cell in found) + 1) * WIDTH + 2 * MARGIN,
        (found[-1][1] + 1) * HEIGHT + 2 * MARGIN),
        rgb(found[0][3].get(GROUND, BACK)))
    pen = ImageDraw.Draw(image)
    for x, y, sign, style in found:
        x, y = MARGIN + x * WIDTH, MARGIN + y * HEIGHT
        ink, back = rgb(style.get(INK, TEXT)), rgb(style.get(GROUND, BACK))
        if DIM in style:
            ink = tuple((a + b) // 2 for a, b in zip(ink, back))
        if REVERSE in style:
            ink, back = back, ink
        image.paste(back, (x, y, x + WIDTH, y + HEIGHT))
        if sign in BOXES:
            left, top, right, bottom = BOXES[sign]
            image.paste(ink, (x + left, y + top, x + right, y + bottom))
        elif sign != ' ':
            pen.text((x, y), sign, ink, fonts[BOLD in style])
    return image


if __name__ == '__main__':
    picture(sys.stdin.buffer.read().decode()).save(sys.argv[1], optimize=True)
