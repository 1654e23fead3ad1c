#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Over any ten seconds, what travels under `limit up` or `limit down` exceeds the limit by at most
a tenth: text and random data, with this tree, release 0.10 or libtorrent on the other side.
All cases run at once, and the kernel counts their bytes."""
import os
import random
import re
import subprocess
import sys
import time
from pathlib import Path
from typing import Optional

from clientlib import DEADLINE, Client, Lab, check, run, wait_for
from releaselib import TESTS, release_build

sys.path.insert(0, os.path.join(TESTS, 'interop'))
from ltlib import Libtorrent  # noqa: E402

LIMIT = 100 * 1024
SPAN_S = 10
ENOUGH = (SPAN_S + 2) * LIMIT  # bytes of a case, so that it spans more than that time


def write_samples() -> dict[str, bytes]:
    dice = random.Random(1)
    rows = b''.join(b'%d,2026-03-01,station %d,no remarks\n' % (i, dice.randrange(1 << 20))
                    for i in range(30000))
    return {'text': b''.join(b'%d\n' % turn + rows for turn in range(8)),
            'random': dice.randbytes(2 * ENOUGH)}


def listen_port(client: Client) -> int:
    return int(client.do('whoami')['listen_port'])


class Case:
    def __init__(self, lab: Lab, kind: str, data: bytes, direction: str, other: str) -> None:
        self.title = '%s under limit %s, with %s' % (kind, direction, other)
        name = 'case%d' % len(lab.clients)
        build = release_build() if other == '0.10' else None
        self.limited = lab.member(name, name)
        partner = lab.member(name + 'b', name, self.limited, build=build)
        is_up = direction == 'up'
        seeder, self.loader = (self.limited, partner) if is_up else (partner, self.limited)
        self.ports = listen_port(seeder), listen_port(self.loader)
        self.command = 'download %s data' % name
        Path(seeder.home, 'data').write_bytes(data)
        seeder.do('share %s/data %s' % (seeder.home, name))
        self.limited.do('limit %s %d' % (direction, LIMIT))
        self.libtorrent: Optional[Libtorrent] = None
        if other == 'libtorrent':
            seeder.do('export %s data %s' % (name, lab.path(name + '.torrent')))
            partner.do('export_member %s %s' % (name, lab.path(name + '.pems')))
            partner.stop()
            self.libtorrent = Libtorrent(lab.path(name + '.pems'))
            self.handle = self.libtorrent.add(lab.path(name + '.torrent'), partner.home)
            self.ports = (self.ports[0], 0) if is_up else (0, self.ports[1])  # it always dials
        self.port = listen_port(self.limited)
        self.acknowledged: dict[tuple[int, int], int] = {}
        self.counts: list[tuple[float, int, float]] = []

    def begin(self) -> None:
        if self.libtorrent is None or self.loader is self.limited:
            self.loader.send(self.command)

    def count(self, before: float, sockets: dict[tuple[int, int], int], after: float) -> bool:
        """Either side may have dialled. Returns whether enough has travelled."""
        if self.libtorrent is not None and self.handle.status().num_peers == 0:
            self.handle.connect_peer(('127.0.0.1', self.port))
        self.acknowledged.update({ends: size for ends, size in sockets.items()
                                  if ends[0] == self.ports[0] or ends[1] == self.ports[1]})
        self.counts.append((before, sum(self.acknowledged.values()), after))
        return self.counts[-1][1] >= ENOUGH

    def peak(self) -> float:
        """Each count has the time before and after it, so a delay cannot raise a rate."""
        return max((last[1] - first[1]) / max(last[2] - first[0], SPAN_S)
                   for first in self.counts for last in self.counts) / LIMIT


def count_all(cases: list[Case]) -> bool:
    time.sleep(0.1)  # the interval of the samples
    before = time.monotonic()
    listed = subprocess.check_output(['ss', '-tinHO'], text=True)
    after = time.monotonic()
    sockets = {(int(own), int(other)): int(size) for own, other, size in
               re.findall(r':(\d+) +\S+:(\d+) .*bytes_acked:(\d+)', listed)}
    return all([case.count(before, sockets, after) for case in cases])


def main() -> None:
    with Lab() as lab:
        cases = [Case(lab, kind, data, direction, other)
                 for kind, data in write_samples().items() for direction in ('up', 'down')
                 for other in ('this tree', '0.10', 'libtorrent')
                 if (kind, other) != ('random', 'libtorrent')]  # it compresses nothing
        count_all(cases)
        for case in cases:
            case.begin()
        wait_for(lambda: count_all(cases), 'each case to send enough', 3 * DEADLINE)
        for case in cases:
            print('%s: %.3f of the limit' % (case.title, case.peak()))
            case.loader.kill()
        for case in cases:
            check(case.peak() <= 1.1, case.title)
        lab.clients = [client for client in lab.clients
                       if client not in [case.loader for case in cases]]


run(main)
