#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Rolling sums are given only of data that the asker may download. Wrong or missing ones spoil
no download."""
import random
import signal
import struct
import threading
from pathlib import Path
from typing import Callable, Optional

from clientlib import Client, Lab, check, freeze, reserve_port, run, wait_for
from data_plane_access import Door, exported, port_of
from peerlib import (BITFIELD, BLOCK, EXTENDED, HASH_REQUEST, HAVE_ALL, HAVE_NONE, UNCHOKE, Ended,
                     Pems, bdecode)

SIZE, OUR_ID = 64 * BLOCK + 5, 9
REQUEST, ANSWER, REJECT = range(3)
dice = random.Random(1)


def rolling_sum(block: bytes) -> bytes:
    """As p2p-protocol(7) defines it."""
    state = 0
    for byte in block:
        state = (state + byte) * 0x9e3779b97f4a7c15 % 2**64
    return state.to_bytes(8, 'big')[:6]


class Mock:
    """A member who speaks p2p_sums."""

    def __init__(self, door: Door, pieces: int = HAVE_NONE, bits: bytes = b'') -> None:
        self.peer = door.open()
        self.peer.greet(door.info_hash)
        self.id = bdecode(self.hear(0))[0][b'm'][b'p2p_sums']
        self.peer.put(EXTENDED, b'\0d1:md8:p2p_sumsi%deee' % OUR_ID)
        self.peer.put(pieces, bits)

    def hear(self, extension: int = OUR_ID) -> bytes:
        while True:
            kind, payload = self.peer.next()
            if kind == EXTENDED and payload[0] == extension:
                return payload[1:]

    def say(self, kind: int, blocks: tuple[int, ...], sums: bytes = b'') -> None:
        self.peer.put(EXTENDED, struct.pack('>BB4I', self.id, kind, *blocks) + sums)

    def ask(self, *blocks: int) -> Optional[bytes]:
        self.say(REQUEST, blocks)
        answer = self.hear()
        return answer[17:] if answer[0] == ANSWER else None


def connect(door: Door, pieces: int, bits: bytes = b'') -> Mock:
    def attempt() -> Optional[Mock]:
        try:
            return Mock(door, pieces, bits)
        except Ended:
            return None
    return wait_for(attempt, 'the download to open')


def is_cut_off(door: Door, blocks: tuple[int, ...], times: int) -> bool:
    mock = Mock(door)
    try:
        for _ in range(times):
            mock.say(REQUEST, blocks)
    except Ended:
        return True
    return mock.peer.is_ended()


def asking(lab: Lab, anna: Client, bob: Client, pems: Pems) -> None:
    path, data = Path(lab.path('asked')), dice.randbytes(SIZE)
    path.write_bytes(data)
    item, = anna.do('upload_file %s lab 64K' % path)
    door = Door(port_of(bob, 'lab', 'asked'), pems, item)
    sums = [rolling_sum(data[i * BLOCK:][:BLOCK]) for i in (5, 34, 63)]
    for what, blocks, times in (('floods', (0, 0, 1, 64), 5000),
                                ('asks for 513', (0, 0, 1, 513), 1),
                                ('asks for no piece', (17, 0, 1, 1), 9),
                                ('asks for the short block', (0, 0, 1, 65), 9),
                                ('asks past the file', (0, 2**32 - 1, 2**32 - 1, 2), 9)):
        check(is_cut_off(door, blocks, times), 'a peer that %s is cut off' % what)
    mock = Mock(door)
    mock.say(ANSWER, (0, 0, 1, 1), bytes(6))
    check(mock.ask(1, 1, 29, 3) == b''.join(sums), 'others get sums')
    with path.open('r+b') as f:
        f.seek(34 * BLOCK)
        f.write(b'a secret')
    try:
        answer = mock.ask(1, 1, 29, 3)
    except Ended:  # the change was noticed first
        answer = None
    check(answer is None, 'but none of what was written since')


def partial_holder(lab: Lab, anna: Client, bob: Client, port: int, pems: Pems) -> None:
    """bob has the first blocks, and holes where the others will be."""
    path, data = Path(lab.path('begun')), dice.randbytes(SIZE)
    path.write_bytes(data)
    item, = anna.do('upload_file %s lab 16K' % path)
    bob.do('limit down 16K')
    bob.send('download_file lab begun --sequential')
    mock = connect(Door(port, pems, item), HAVE_NONE)
    first = wait_for(lambda: mock.ask(0, 0, 1, 1), 'the first piece')
    freeze(anna.process)
    check(first == rolling_sum(data[:BLOCK]), 'a downloader gives sums')
    check(mock.ask(40, 0, 1, 1) is None, 'but not of a piece that it lacks')
    check(mock.ask(0, 0, 40, 2) is None, 'nor of a range with such a piece')
    mock.peer.close()
    anna.process.send_signal(signal.SIGCONT)
    bob.kill()  # it still waits for the download
    bob.start()


def gets_sums(door: Door) -> bool:
    try:
        return Mock(door).ask(0, 0, 1, 1) is not None
    except (Ended, ConnectionError):
        return False


def outsiders(lab: Lab, anna: Client, bob: Client) -> None:
    path = Path(lab.path('private'))
    path.write_bytes(dice.randbytes(SIZE))
    item, = anna.do('upload_file %s lab' % path)
    port = port_of(bob, 'lab', 'private')
    anna.do('create_group den')
    otto = lab.member('otto', 'den', anna)
    anna.do('upload_file %s den' % path)
    check(not gets_sums(Door(port, exported(otto, 'den', lab.path('den')), item)),
          "a member of the holder's other group gets no sums")
    door = Door(port, exported(lab.member('gone', 'lab', anna), 'lab', lab.path('gone-pems')), item)
    check(gets_sums(door), 'a member does')
    mock = Mock(door)
    anna.do('remove_member lab gone')
    check(mock.peer.is_ended() and not gets_sums(door), 'until he is removed')


def lie(mock: Mock, blocks: tuple[int, ...], old: bytes) -> None:
    """Each sum is found in the old file, at a wrong place."""
    mock.say(ANSWER, blocks, b''.join(rolling_sum(old[i * 9001:][:BLOCK])
                                      for i in range(blocks[3], 0, -1)))


def answering(lab: Lab, anna: Client, bob: Client, port: int, pems: Pems) -> None:
    """The mock is asked first, because the seeder is frozen."""
    path, copy = Path(lab.path('table')), Path(bob.home, 'table')
    path.write_bytes(dice.randbytes(SIZE))
    anna.do('upload_file %s lab 64K' % path)
    bob.do('download_file lab table %s' % copy)
    answers: dict[str, Callable[[Mock, tuple[int, ...], bytes], None]] = {
        'lies': lie, 'is silent': lambda *_: None,
        'rejects': lambda mock, blocks, _: mock.say(REJECT, blocks)}
    for what, answer in answers.items():
        old = path.read_bytes()
        new = b'tag' + old[:SIZE // 2] + b'row' + old[SIZE // 2:]
        path.write_bytes(new)
        item, = anna.do('upload_file %s lab' % path)
        wait_for(lambda: item['hash'] in [row['hash'] for row in bob.do('list_files lab')], 'it')
        freeze(anna.process)
        bob.send('download_file lab table %s' % copy)
        mock = connect(Door(port, pems, item), HAVE_ALL)
        answer(mock, struct.unpack('>4I', mock.hear()[1:]), old)
        anna.process.send_signal(signal.SIGCONT)
        check(bob.answer()['ok'] and copy.read_bytes() == new, 'whole, though a peer ' + what)
        if what == 'is silent':
            wait_for(lambda: bob.transfer('table')['reused'] >= SIZE - 4 * BLOCK, "anna's sums")
        mock.peer.close()


def dripping(lab: Lab, anna: Client, bob: Client, port: int, pems: Pems) -> None:
    """The only peer with sums answers each request before its timeout. Another has the data."""
    path, copy = Path(lab.path('log')), Path(bob.home, 'log')
    path.write_bytes(dice.randbytes(SIZE))
    anna.do('upload_file %s lab 64K' % path)
    bob.do('download_file lab log %s' % copy)
    path.write_bytes(dice.randbytes(SIZE))
    item, = anna.do('upload_file %s lab' % path)
    wait_for(lambda: item['hash'] in [row['hash'] for row in bob.do('list_files lab')], 'it')
    freeze(anna.process)
    bob.send('download_file lab log %s' % copy)
    door = Door(port, pems, item)
    slow = connect(door, BITFIELD, b'\xaa\xaa\0')  # every second piece: a request for each
    requests = [struct.unpack('>4I', slow.hear()[1:]) for _ in range(8)]
    is_over = threading.Event()

    def drip() -> None:
        while requests and not is_over.wait(5):
            blocks = requests.pop(0)
            slow.say(ANSWER, blocks, bytes(6 * blocks[3]))
    dripper = threading.Thread(target=drip, daemon=True)
    dripper.start()
    plain = door.open()
    plain.greet(door.info_hash)
    plain.put(EXTENDED, b'\0d1:mdee')
    plain.put(BITFIELD, b'\0\x0f\0')  # the first pieces do not wait for the search
    plain.put(UNCHOKE)
    while plain.next()[0] != HASH_REQUEST:
        pass
    is_over.set()
    dripper.join()
    check(len(requests) > 0, 'a peer that drips sums does not hold back the others')
    plain.close()
    slow.peer.close()
    anna.process.send_signal(signal.SIGCONT)
    check(bob.answer()['ok'] and copy.read_bytes() == path.read_bytes(), 'and the copy is whole')


def main() -> None:
    with Lab() as lab:
        port = reserve_port()
        anna = lab.member('anna', 'lab')
        bob = lab.member('bob', 'lab', anna, ['-l', '127.0.0.1:%d' % port])
        pems = exported(lab.member('eve', 'lab', anna), 'lab', lab.path('pems'))
        asking(lab, anna, bob, pems)
        answering(lab, anna, bob, port, pems)
        dripping(lab, anna, bob, port, pems)
        outsiders(lab, anna, bob)
        partial_holder(lab, anna, bob, port, pems)


run(main)
