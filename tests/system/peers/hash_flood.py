#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A member who asks only for hashes or sums leaves a download at least half of the seeder's
`limit up`. bench_hash_flood.py measures the same without a limit."""
import time

from clientlib import Client, Lab, check, run, wait_for
from data_plane_access import Door, exported, port_of
from floodlib import Flood
from limitlib import K, M, begin, share, totals
from peerlib import Torrent

LIMIT = 400 * K
CONNECTIONS = 4


def is_fair(bob: Client, floods: list[Flood]) -> bool:
    """Over the next two seconds. A loaded machine may need several attempts."""
    def count() -> tuple[float, int, int]:
        return time.monotonic(), totals([bob])['bob:film'], sum(one.received for one in floods)
    before = count()
    time.sleep(2)
    seconds, downloaded, flooded = (now - then for now, then in zip(count(), before))
    print('of the limit: the download %.2f, the flood %.2f'
          % (downloaded / seconds / LIMIT, flooded / seconds / LIMIT))
    return 0 < flooded <= LIMIT * seconds / 2 <= downloaded


def main() -> None:
    with Lab() as lab:
        alice = lab.member('alice', 'lab')
        bob, eve = (lab.member(name, 'lab', alice) for name in ('bob', 'eve'))
        share(alice, 'film', 64 * M)
        alice.do('export lab film ' + lab.path('film.torrent'))
        root = Torrent(lab.path('film.torrent')).root
        door = Door(port_of(bob, 'lab', 'film'), exported(eve, 'lab', lab.path('pems')),
                    alice.transfer('film'))
        alice.do('limit up %d' % LIMIT)
        begin(bob, 'film')
        wait_for(lambda: bob.transfer('film')['total_down'] > 0, 'a first block')
        for what in 'hashes', 'sums':
            floods = [Flood(door.open(), door.info_hash, root, what) for _ in range(CONNECTIONS)]
            for flood in floods:
                flood.start()
            wait_for(lambda: is_fair(bob, floods), 'half of the limit beside ' + what)
            for flood in floods:
                flood.is_over = True
            for flood in floods:
                flood.join()
            check(all(flood.has_ended_well for flood in floods),
                  'requests for %s are answered, and leave the download its half' % what)


run(main)
