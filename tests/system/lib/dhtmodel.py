# SPDX-License-Identifier: MIT
"""dhtmodel.py [NAME=VALUE...]: one process that answers for a DHT of eight million nodes.

meetlib.py runs it in a namespace where 15.0.0.0/8 is local. A node is computed from its index,
which is the first bits of its id. Only items are stored, and no signature is checked.
The names are the fields of Shape. It prints "ready", and ends with its input."""
import dataclasses
import heapq
import random
import select
import socket
import sys
import time
from typing import Any

import libtorrent as lt

Message = dict[bytes, Any]

PORT = 6881
NETWORK = 15 << 24
BOOTSTRAP = [socket.inet_aton('15.0.%d.1' % n) for n in (1, 2)]
INDEX_BITS = 23
ID_SHIFT = 160 - INDEX_BITS
BUCKET = 8
HASHED_HOST_BITS = 0x0F3FFF  # by BEP 42, which also hashes a number in the top three bits
IP_PKTINFO = 8


@dataclasses.dataclass
class Shape:
    rtt: float = 175  # the median round trip in ms; it is log-normal
    sigma: float = 0.9
    silent: float = 40  # percent of the nodes
    legacy: float = 15  # percent of the others: without BEP 44
    no_ip: float = 0  # percent of the rest: "ip" only in replies to find_node, as in uTorrent
    loss: float = 2  # percent of the queries


@dataclasses.dataclass
class Node:
    index: int
    ip: bytes
    id: bytes
    kind: str
    rtt: float


def id_prefix(word: int) -> int:
    """The 21 bits that BEP 42 takes from the CRC-32C of a masked address."""
    crc = 0xFFFFFFFF ^ int.from_bytes(word.to_bytes(4, 'big'), 'little')
    for _ in range(32):
        crc = crc >> 1 ^ (0x82F63B78 if crc & 1 else 0)
    return (crc ^ 0xFFFFFFFF) >> 11


class Model:
    def __init__(self, shape: Shape) -> None:
        self.shape = shape
        self.by_index: dict[int, Node] = {}
        self.by_ip = {ip: Node(0, ip, random.randbytes(20), 'bootstrap', shape.rtt)
                      for ip in BOOTSTRAP}
        self.items: dict[tuple[bytes, bytes], Message] = {}
        self.origin = id_prefix(NETWORK & 0x03000000)
        self.basis: list[tuple[int, int]] = []
        for bit in (1 << n for n in range(32)):
            if bit & (0xE0000000 | HASHED_HOST_BITS):
                self.basis.append(self.eliminate(id_prefix(bit) ^ id_prefix(0), bit))

    def eliminate(self, prefix: int, word: int) -> tuple[int, int]:
        """A CRC is linear, so elimination finds an address for an id. Half of the ids have one."""
        for other_prefix, other_word in self.basis:
            if prefix ^ other_prefix < prefix:
                prefix, word = prefix ^ other_prefix, word ^ other_word
        return prefix, word

    def node(self, index: int) -> Node:
        if index in self.by_index:
            return self.by_index[index]
        chance = random.Random(index)
        _, word = self.eliminate(index >> 2 ^ self.origin, 0)
        ip = BOOTSTRAP[0]
        while ip in self.by_ip:
            host = word & HASHED_HOST_BITS | chance.getrandbits(24) & ~HASHED_HOST_BITS
            ip = (NETWORK | host).to_bytes(4, 'big')
        kind = next((kind for kind in ('silent', 'legacy', 'no_ip')
                     if chance.random() * 100 < getattr(self.shape, kind)), 'plain')
        number = index << ID_SHIFT | chance.getrandbits(ID_SHIFT - 3) << 3 | word >> 29
        self.by_index[index] = self.by_ip[ip] = Node(
            index, ip, number.to_bytes(20, 'big'), kind,
            self.shape.rtt * chance.lognormvariate(0, self.shape.sigma))
        return self.by_ip[ip]

    def put(self, node: Node, arguments: Message) -> int:
        """The error code of BEP 44, or 0."""
        key = node.ip, arguments[b'target']
        old = self.items.get(key)
        if old and arguments.get(b'cas', old[b'seq']) != old[b'seq']:
            return 301
        if old and arguments[b'seq'] < old[b'seq']:
            return 302
        self.items[key] = {name: arguments[name] for name in (b'k', b'seq', b'sig', b'v')}
        return 0

    def get(self, node: Node, arguments: Message) -> Message:
        item = self.items.get((node.ip, arguments[b'target']), {})
        if item and item[b'seq'] <= arguments.get(b'seq', -1):
            item = {b'seq': item[b'seq']}
        return {b'token': b'token', **item}

    def answer(self, node: Node, query: Message, source: tuple[str, int]) -> Message:
        method, arguments = query[b'q'], query[b'a']
        result, error = {b'id': node.id}, 0
        if node.kind == 'legacy' and method != b'find_node':
            error = 204
        elif method == b'put':
            error = self.put(node, arguments)
        else:
            result[b'nodes'] = b''.join(
                other.id + other.ip + PORT.to_bytes(2, 'big')
                for other in map(self.node, bucket(node, arguments[b'target'])))
            if method == b'get' and node.kind != 'bootstrap':
                result.update(self.get(node, arguments))
        if error:
            return {b't': query[b't'], b'y': b'e', b'e': [error, b'refused']}
        reply = {b't': query[b't'], b'y': b'r', b'r': result}
        if node.kind != 'legacy' and (node.kind != 'no_ip' or method == b'find_node'):
            reply[b'ip'] = socket.inet_aton(source[0]) + source[1].to_bytes(2, 'big')
        return reply


def bucket(node: Node, target: bytes) -> list[int]:
    """The indexes that this node's routing table has for the target."""
    if node.kind == 'bootstrap':
        return random.sample(range(1 << INDEX_BITS), 2 * BUCKET)
    goal = int.from_bytes(target, 'big') >> ID_SHIFT
    free = (node.index ^ goal).bit_length() - 1
    if free <= 3:
        return [goal ^ n for n in range(BUCKET + 1) if goal ^ n != node.index][:BUCKET]
    chance = random.Random(node.index * 32 + free)
    return [goal >> free << free | n for n in chance.sample(range(1 << free), BUCKET)]


def serve(model: Model) -> None:
    due: list[tuple[float, bytes, bytes, tuple[str, int]]] = []
    udp = socket.socket(type=socket.SOCK_DGRAM)
    udp.setsockopt(socket.IPPROTO_IP, IP_PKTINFO, 1)
    udp.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 4 << 20)
    udp.bind(('', PORT))
    print('ready', flush=True)
    while True:
        wait = max(due[0][0] - time.monotonic(), 0) if due else None
        readable = select.select([0, udp.fileno()], [], [], wait)[0]
        if 0 in readable:
            return
        if readable:
            data, control, _, source = udp.recvmsg(2048, 64)
            node = model.by_ip.get(control[0][2][8:12])
            if node and node.kind != 'silent' and random.random() * 100 >= model.shape.loss:
                reply = lt.bencode(model.answer(node, lt.bdecode(data), source))
                heapq.heappush(due, (time.monotonic() + node.rtt / 1000, reply, node.ip, source))
        while due and due[0][0] <= time.monotonic():
            _, reply, ip, to = heapq.heappop(due)
            udp.sendmsg([reply], [(socket.IPPROTO_IP, IP_PKTINFO, bytes(4) + ip + bytes(4))], 0, to)


serve(Model(Shape(**{name: float(value)
                     for name, value in (word.split('=') for word in sys.argv[1:])})))
