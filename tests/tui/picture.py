# SPDX-License-Identifier: MIT
"""The moving picture of README.md: a recording, played in tmux.
Needs Pillow and DejaVu Sans Mono.

usage: picture.py PROGRAM TAPE GIF
"""
import os
import re
import subprocess
import sys
import tempfile
import time
import unicodedata

from PIL import Image, ImageDraw, ImageFont

WIDTH, HEIGHT, MARGIN = 10, 19, 10  # pixels of a cell, and around them all
TEXT, BACK = 252, 233
FIRST_S, STEP_S = 2, 2  # of the tape
LAST_S, DONE = 90, 'Norway.mkv.*✓'  # the picture ends with the first download
FRAME_MS, PAUSE_MS, COLOURS = 1000, 4000, 40
FEW = ((0, 0, 0), (205, 49, 49), (13, 188, 121), (229, 229, 16),
       (36, 114, 200), (188, 63, 188), (17, 168, 205), (229, 229, 229))
# What terminals draw themselves, so that cells join: left, top, right, bottom.
ACROSS, HEAVY, UPRIGHT = (0, 9, 10, 10), (0, 8, 10, 10), (4, 0, 5, 19)
BOXES = {'─': [ACROSS], '━': [HEAVY], '│': [UPRIGHT], '┃': [(3, 0, 5, 19)],
         '▌': [(0, 0, 5, 19)], '▐': [(5, 0, 10, 19)], '▀': [(0, 0, 10, 9)],
         '┏': [(3, 8, 10, 10), (3, 8, 5, 19)], '┓': [(0, 8, 5, 10), (3, 8, 5, 19)],
         '┗': [(3, 8, 10, 10), (3, 0, 5, 10)], '┛': [(0, 8, 5, 10), (3, 0, 5, 10)],
         '╭': [(7, 9, 10, 10), (5, 10, 7, 11), (5, 11, 6, 12), (4, 12, 5, 19)],
         '╮': [(0, 9, 2, 10), (2, 10, 4, 11), (3, 11, 4, 12), (4, 12, 5, 19)],
         '╰': [(7, 9, 10, 10), (5, 8, 7, 9), (5, 7, 6, 8), (4, 0, 5, 7)],
         '╯': [(0, 9, 2, 10), (2, 8, 4, 9), (3, 7, 4, 8), (4, 0, 5, 7)]}
BOXES.update((sign, [(0, HEIGHT - round(HEIGHT * (n + 1) / 8), WIDTH, HEIGHT)])
             for n, sign in enumerate('▁▂▃▄▅▆▇█'))
BRAILLE = (1, 1), (1, 6), (1, 11), (6, 1), (6, 6), (6, 11), (1, 15), (6, 15)
BOXES.update((chr(0x2800 + bits), [(x, y, x + 2, y + 2) for n, (x, y) in enumerate(BRAILLE)
                                   if bits >> n & 1]) for bits in range(256))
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
            for left, top, right, bottom in BOXES[sign]:
                image.paste(ink, (x + left, y + top, x + right, y + bottom))
        elif sign != ' ':
            pen.text((x, y), sign, ink, fonts[BOLD in style])
    return image


def screens(program: str, tape: str) -> list[str]:
    """What the terminal shows, every STEP_S seconds."""
    with tempfile.TemporaryDirectory() as scratch:
        def tmux(*words: str) -> str:
            return subprocess.check_output(
                ['tmux', '-S', scratch + '/socket', '-f', '/dev/null', '-u', *words],
                env=dict(os.environ, LC_ALL='C.UTF-8', LANGUAGE='')).decode()
        tmux('new-session', '-d', '-x', '100', '-y', '30', program, '--no-config', '--state-dir',
             scratch, '--demo', tape, '--color', '256', '--set', 'look.theme=dark')
        try:
            found, start = [], time.monotonic()
            for second in range(FIRST_S, LAST_S, STEP_S):
                time.sleep(max(0, start + second - time.monotonic()))
                found.append(tmux('capture-pane', '-epN'))
                if len(found) > 1 and re.search(DONE, found[-2]):
                    return found
            raise SystemExit('the recorded download does not end')
        finally:
            tmux('kill-server')


def main(program: str, tape: str, path: str) -> None:
    texts = screens(program, tape)
    frames = [picture(text) for text in texts]
    inks = {rgb(style.get(INK, TEXT)) for text in texts for *_, style in cells(text)}
    # With one palette for all, a frame holds only what has changed.
    common = sorted(frames[len(frames) // 2].getcolors(1 << 24), reverse=True)[:COLOURS]
    palette = Image.new('P', (1, 1))
    palette.putpalette([part for colour in sorted(inks | {one for _, one in common})
                        for part in colour])
    frames = [frame.quantize(palette=palette, dither=Image.Dither.NONE) for frame in frames]
    middle = len(frames) * 3 // 5  # the first frame is what a still picture shows
    durations = [PAUSE_MS if n in (0, middle, len(frames) - 1) else FRAME_MS
                 for n in range(len(frames))]
    frames = frames[middle:] + frames[:middle]
    frames[0].save(path, save_all=True, append_images=frames[1:], loop=0,
                   duration=durations[middle:] + durations[:middle])


if __name__ == '__main__':
    main(*sys.argv[1:])
