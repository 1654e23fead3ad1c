#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The speed of a download while another member asks its seeder only for leaf hashes or for sums,
on several connections and without a pause.

    bench_hash_flood.py [loopback] [limit] [link]     (about half a minute each)
"""
import os
import sys

HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [os.path.join(HERE, '..', 'system', name) for name in ('lib', 'peers')]
import goals  # noqa: E402
import rivals  # noqa: E402
from bench_transfer import Ours  # noqa: E402
from clientlib import BUILD, Failure, run  # noqa: E402
from costlib import enter_own_network  # noqa: E402
from data_plane_access import Door, exported, port_of  # noqa: E402
from floodlib import Flood  # noqa: E402
from peerlib import Torrent  # noqa: E402
from samples import MIB, write_random  # noqa: E402

MIBS = {'loopback': 512, 'limit': 16, 'link': 16}
MBIT = 20
CONNECTIONS = 4


def download(ours: Ours, path: str) -> float:
    seconds, _, _, copy = ours.load(path)
    ours.clear(path)
    os.remove(copy)
    return seconds


def measure(ours: Ours, kind: str) -> None:
    lab = ours.lab
    path = write_random(lab.path(kind), MIBS[kind] * MIB)
    item, = ours.seeder.do('upload_file %s bench' % path)
    ours.seeder.do('export bench %s %s.torrent' % (kind, path))
    root = Torrent(path + '.torrent').root
    pems = exported(lab.member('flooder', 'bench', ours.seeder), 'bench', lab.path('pems'))
    door = Door(port_of(ours.loader, 'bench', kind), pems, item)
    ours.peaks = []
    if kind == 'limit':
        ours.seeder.do('limit up %d' % (MBIT * 125000))
    elif kind == 'link':
        rivals.shape_loopback(MBIT)
    alone_s = download(ours, path)
    for what in 'hashes', 'sums':
        floods = [Flood(door.open(), door.info_hash, root, what) for _ in range(CONNECTIONS)]
        for flood in floods:
            flood.start()
        seconds = download(ours, path)
        for flood in floods:
            flood.is_over = True
        for flood in floods:
            flood.join()
        if not all(flood.has_ended_well for flood in floods):
            raise Failure('a flood was cut off')
        print('%-9s alone %.1f s, beside %d answers with %s %.1f s'
              % (kind, alone_s, sum(flood.answers for flood in floods), what, seconds))
        goals.at_least('%s, speed beside %s' % (kind, what), alone_s / seconds, 0.5)


def main() -> None:
    if not enter_own_network():
        return
    for kind in sorted(sys.argv[1:] or MIBS, key=list(MIBS).index):  # the link stays slow
        with Ours('p2ptui', BUILD) as ours:
            measure(ours, kind)
    goals.finish()


run(main)
