# SPDX-License-Identifier: MIT
"""A member's connection that asks only for leaf hashes or for sums, without a pause."""
import struct
import threading
from typing import Callable

from peerlib import EXTENDED, HASH_REQUEST, HASHES, HAVE_NONE, Peer, bdecode

UNDER_WAY, OUR_ID = 16, 9
COUNT = 512  # hashes or sums in a request


class Flood(threading.Thread):
    def __init__(self, peer: Peer, info_hash: bytes, root: bytes, what: str) -> None:
        super().__init__(daemon=True)
        self.is_over, self.has_ended_well, self.answers = False, False, 0
        self.received = 0  # bytes of those answers
        self.peer = peer
        self.peer.greet(info_hash)
        handshake = self.hear(lambda kind, payload: kind == EXTENDED and payload[0] == 0)
        self.peer.put(EXTENDED, b'\0d1:md8:p2p_sumsi%deee' % OUR_ID)
        self.peer.put(HAVE_NONE)
        if what == 'hashes':
            self.request = HASH_REQUEST, root + struct.pack('>4I', 0, 0, COUNT, 0)
        else:
            sums_id = bdecode(handshake[1:])[0][b'm'][b'p2p_sums']
            self.request = EXTENDED, struct.pack('>BB4I', sums_id, 0, 0, 0, 1, COUNT)

    def hear(self, is_wanted: Callable[[int, bytes], bool]) -> bytes:
        while True:
            kind, payload = self.peer.next()
            if is_wanted(kind, payload):
                return payload

    def run(self) -> None:
        for _ in range(UNDER_WAY):
            self.peer.put(*self.request)
        while not self.is_over:
            self.received += len(self.hear(
                lambda kind, payload: kind == HASHES or payload[:2] == bytes([OUR_ID, 1])))
            self.answers += 1
            self.peer.put(*self.request)
        self.peer.close()
        self.has_ended_well = True
