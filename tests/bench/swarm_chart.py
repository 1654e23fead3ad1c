# SPDX-License-Identifier: MIT
"""The chart of docs/performance.md: for each group, a bar for p2ptui and one for libtorrent."""
import html
import math
from typing import NamedTuple, Optional

WIDTH, LABELS, TOP, ROW, BAR = 820, 330, 76, 28, 10
PROGRAMS = [('p2ptui', '#1f6fb2'), ('libtorrent 2.0', '#e0a030')]


class Row(NamedTuple):
    """Times are multiples of the ideal."""
    title: str
    p2ptui: float
    libtorrent: Optional[float]


def text(x: float, y: float, words: str, style: str = '') -> str:
    return '<text x="%.0f" y="%.0f" %s>%s</text>' % (x, y, style, html.escape(words))


def box(x: float, y: float, width: float, height: float, colour: str) -> str:
    return '<rect x="%.0f" y="%.0f" width="%.0f" height="%.0f" fill="%s"/>' % (
        x, y, width, height, colour)


def draw(rows: list[Row]) -> str:
    """Returns an SVG document."""
    longest = max(time or 0 for row in rows for time in row[1:])
    scale = (WIDTH - LABELS - 50) / longest
    bottom = TOP + ROW * len(rows)
    parts = [box(0, 0, WIDTH, bottom + 12, 'white'),
             text(16, 28, 'Time until the last member has everything',
                  'font-size="16" font-weight="bold"'),
             text(16, 48, 'against the ideal; shorter is better. Uplinks in Mbit/s.')]
    for i, (program, colour) in enumerate(PROGRAMS):
        x = WIDTH - 220 + 90 * i
        parts += [box(x, 18, 14, BAR, colour), text(x + 20, 28, program)]
    for mark in range(1, math.floor(longest) + 1):
        x = LABELS + mark * scale
        parts += [box(x, TOP - 4, 1, bottom - TOP, '#555' if mark == 1 else '#ddd'),
                  text(x, TOP - 10, 'ideal' if mark == 1 else '%d×' % mark,
                       'text-anchor="middle"')]
    for number, row in enumerate(rows):
        top = TOP + ROW * number
        parts.append(text(LABELS - 10, top + BAR + 5, row.title, 'text-anchor="end"'))
        for i, time in enumerate(row[1:]):
            y = top + i * (BAR + 1)
            if time is not None:
                parts += [box(LABELS, y, time * scale, BAR, PROGRAMS[i][1]),
                          text(LABELS + time * scale + 5, y + BAR - 1, '%.2f' % time,
                               'font-size="11"')]
    return ('<svg xmlns="http://www.w3.org/2000/svg" width="%d" height="%d" '
            'font-family="sans-serif" font-size="13" fill="#222">\n%s\n</svg>\n'
            % (WIDTH, bottom + 12, '\n'.join(parts)))
