#!/usr/bin/python3
# SPDX-License-Identifier: MIT
"""A libtorrent member of a group, over plain TCP, or over uTP if LTSWARM_UTP is set.

    ltswarm.py make TORRENT SOURCE
    ltswarm.py ADDRESS TORRENT DIRECTORY

A member prints "ready", connects to the addresses in its first line of input, prints "done"
when it has everything, and seeds until its input ends.
"""
import os
import sys
import time

import libtorrent as lt

PORT = int(os.environ.get('LTSWARM_PORT', 6881))
IS_UTP = 'LTSWARM_UTP' in os.environ


def make(torrent: str, source: str) -> None:
    files = lt.file_storage()
    lt.add_files(files, source)
    creator = lt.create_torrent(files)
    lt.set_piece_hashes(creator, os.path.dirname(source))
    with open(torrent, 'wb') as f:
        f.write(lt.bencode(creator.generate()))


def take_part(address: str, torrent: str, directory: str) -> None:
    session = lt.session({
        'listen_interfaces': '%s:%d' % (address, PORT),
        'enable_dht': False, 'enable_lsd': False, 'enable_upnp': False, 'enable_natpmp': False,
        'enable_outgoing_utp': IS_UTP, 'enable_incoming_utp': IS_UTP,
        'enable_outgoing_tcp': not IS_UTP, 'enable_incoming_tcp': not IS_UTP})
    params = lt.add_torrent_params()
    params.ti = lt.torrent_info(torrent)
    params.save_path = directory
    params.flags &= ~(lt.torrent_flags.paused | lt.torrent_flags.auto_managed)
    handle = session.add_torrent(params)
    while handle.status().state not in (lt.torrent_status.downloading, lt.torrent_status.seeding):
        time.sleep(0.05)
    print('ready', flush=True)
    for other in sys.stdin.readline().split():
        handle.connect_peer((other, PORT))
    while not handle.status().is_seeding:
        time.sleep(0.05)
    print('done', flush=True)
    sys.stdin.read()


if sys.argv[1] == 'make':
    make(*sys.argv[2:])
else:
    take_part(*sys.argv[1:])
