# SPDX-License-Identifier: MIT
"""An actor that visits links. It reads slowly, gives up halfway, and uploads."""
import contextlib
import random
import re
import socket
import struct
import time
from urllib.parse import urljoin, urlsplit

from verdict import count, log
from world import World

EVERYTHING = 10 ** 7  # bytes
GUESSED_REFERENCES = ['?zip', '?q=jpg', 'big.csv', 'x/', 'x/a.jpg', 'a.jpg?thumb',
                      'b.jpg?thumb', 'x/a.jpg?thumb', 'photos/a.jpg?thumb']


def request(dice: random.Random, method: str, url: str, fields: str = '', body: bytes = b'',
            wanted: int = EVERYTHING) -> bytes:
    """Hangs up after `wanted` bytes. The link may have ended, or its engine be down or frozen."""
    parts = urlsplit(url)
    head = '%s %s HTTP/1.1\r\nHost: %s\r\nConnection: close\r\n%s\r\n' % (
        method, url.partition(parts.netloc)[2], parts.netloc, fields)
    delay = dice.choice([0, 0, 0, 0, 0.2, 0.2, 2]) if wanted < EVERYTHING else 0
    answer = bytearray()
    with socket.socket() as guest, contextlib.suppress(ConnectionError, TimeoutError):
        guest.settimeout(3)
        if dice.random() < 0.4:  # it ends with a reset
            guest.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack('ii', 1, 0))
        guest.connect(('127.0.0.1', parts.port))
        guest.sendall(head.encode() + body)
        time.sleep(delay)
        while len(answer) < wanted and (data := guest.recv(65536)):
            answer += data
    status = answer[9:12].decode('latin1')
    log('guest: %s %s %s: %s' % (method, url, fields.strip(), status or 'no answer'))
    if status.startswith('2'):
        count('successful guest requests')
    return bytes(answer)


def upload(dice: random.Random, link: str) -> None:
    size = dice.choice([10, 200000])
    url = urljoin(link, '%s/u%d.jpg' % (dice.choice(['Gia', 'x/Gia']), dice.randrange(9)))
    request(dice, 'PUT', url, 'Content-Length: %d\r\n' % size,
            dice.randbytes(dice.choice([size, size, size // 2])), dice.choice([0, 99]))


def visit_link(world: World, dice: random.Random) -> None:
    world.pause(dice, 0.05, 0.3, 1)
    links = [(computer, link) for computer in world.computers for link in list(computer.links)]
    if not links:
        maker = dice.choice(world.targets)
        maker.run('link lab %s --local' % dice.choice(['', 'photos', 'photos --upload']), 4)
        return
    maker, link = dice.choice(links)
    page = request(dice, 'GET', link, 'Accept: text/html\r\n', wanted=200000).decode('latin1')
    if not page.startswith('HTTP/1.1 200'):
        with contextlib.suppress(ValueError):  # a newer link has replaced it
            maker.links.remove(link)
        return
    references = re.findall(r'(?:href|src)="([^"#:]+)"', page) + GUESSED_REFERENCES
    for _ in range(4):
        if dice.random() < 0.15:
            upload(dice, link)
            continue
        url = urljoin(link, dice.choice(references).replace('&amp;', '&'))
        fields = dice.choice(['', '', 'Range: bytes=%d-\r\n' % dice.randrange(4000000)])
        request(dice, 'GET', url, fields, wanted=dice.choice([0, 1, 70000, EVERYTHING]))
