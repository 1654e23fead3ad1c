# SPDX-License-Identifier: MIT
"""One end of a plain TCP or uTP transfer, for bench_varying.py.

    varying_peer.py plain|utp TORRENT DIRECTORY [SENDER]

With a sender's address it receives, and otherwise it sends. It prints a line when it is ready,
and answers each line of input with the number of payload bytes received.
"""
import socket
import sys
import threading
import time
from typing import Callable

PORT = 7000


def start_plain(sender: str) -> Callable[[], int]:
    received = 0
    buffer = bytearray(1 << 20)

    def send(listener: socket.socket) -> None:
        connection = listener.accept()[0]
        while True:
            connection.sendall(buffer)

    def receive(connection: socket.socket) -> None:
        nonlocal received
        while size := connection.recv_into(buffer):
            received += size

    end = socket.create_connection((sender, PORT)) if sender else socket.create_server(('', PORT))
    threading.Thread(target=receive if sender else send, args=[end], daemon=True).start()
    return lambda: received


def start_utp(torrent: str, directory: str, sender: str) -> Callable[[], int]:
    import libtorrent as lt  # slow to load, and plain TCP does not need it

    session = lt.session({
        'listen_interfaces': '0.0.0.0:%d' % PORT, 'dht_bootstrap_nodes': '',
        'enable_dht': False, 'enable_lsd': False, 'enable_upnp': False, 'enable_natpmp': False,
        'enable_outgoing_tcp': False, 'enable_incoming_tcp': False})
    params = lt.add_torrent_params()
    params.ti = lt.torrent_info(torrent)
    params.save_path = directory
    params.flags &= ~(lt.torrent_flags.paused | lt.torrent_flags.auto_managed)
    if not sender:
        params.have_pieces = [True] * params.ti.num_pieces()  # saves the check
    handle = session.add_torrent(params)
    while handle.status().state not in (lt.torrent_status.downloading, lt.torrent_status.seeding):
        time.sleep(0.05)
    if sender:
        handle.connect_peer((sender, PORT))
    return lambda: session.get_torrents()[0].status().total_done


def main(protocol: str, torrent: str, directory: str, sender: str = '') -> None:
    received = start_utp(torrent, directory, sender) if protocol == 'utp' else start_plain(sender)
    print('ready', flush=True)
    for _ in sys.stdin:
        print(received(), flush=True)


main(*sys.argv[1:])
