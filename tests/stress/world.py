# SPDX-License-Identifier: MIT
"""Three members with four computers, their files and their groups."""
import random
import struct
import threading
from pathlib import Path

from computers import NOT_AUTHORISED, NOT_FOUND, Computer, Host, Tracker
from sandbox import HOMES

# The names in a folder: at first only the ordinary ones.
ORDINARY_NAMES = ['a.jpg', 'b.jpg', 'c.csv', 'x/a.jpg', 'x/b.csv', 'x/y/c.jpg', 'y/a.csv',
                  'y/x/d.jpg', 'z/é "q".txt']
NAMES = ORDINARY_NAMES + ['.env', 'x/.hid', 'a--b.txt', 'a/b.txt', 'x--y/k']
OUTSIDE_FILE = HOMES + '/outside.csv'  # for symbolic links that leave their folder


def table_text(dice: random.Random, size: int) -> bytes:
    """About `size` bytes that compress well."""
    return b''.join(b'%d,row,%d,%s\n' % (row, dice.getrandbits(20), b'value' * 6)
                    for row in range(size // 48))


def photo(dice: random.Random, size: int) -> bytes:
    """A grey JPEG of 256 by 256 pixels for the decoder, followed by random bytes."""
    def segment(marker: int, data: bytes) -> bytes:
        return struct.pack('>HH', marker, len(data) + 2) + data

    one_code = bytes([1] + [0] * 16)  # the bit 0 stands for the symbol 0
    picture = (b'\xff\xd8'
               + segment(0xffdb, bytes([0] + [1] * 64))  # quantization
               + segment(0xffc0, struct.pack('>BHH4B', 8, 256, 256, 1, 1, 0x11, 0))  # frame
               + segment(0xffc4, b'\x00' + one_code + b'\x10' + one_code)  # Huffman tables
               + segment(0xffda, bytes([1, 1, 0, 0, 63, 0])) + bytes(256)  # scan
               + b'\xff\xd9')
    return picture + dice.randbytes(size - len(picture))


def write_file(path: Path, data: bytes) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(data)


class World:
    def __init__(self) -> None:
        self.tracker = Tracker('tracker')
        self.ann = Computer('ann', 'ann')  # she owns the groups, and publishes most items
        self.laptop = Computer('laptop', 'ann')
        self.bob = Computer('bob', 'bob')
        self.cat = Computer('cat', 'cat')
        self.computers = [self.ann, self.laptop, self.bob, self.cat]
        self.hosts: list[Host] = [self.tracker, *self.computers]
        self.targets = self.computers  # of the actors; a repeated one is chosen more often
        self.is_over = threading.Event()

    def pause(self, dice: random.Random, *seconds: float) -> None:
        """For one of these times, but not beyond the end of the run."""
        self.is_over.wait(dice.choice(seconds))

    def make_files(self, dice: random.Random) -> None:
        ann, bob = Path(self.ann.home), Path(self.bob.home)
        for folder in ann / 'photos', ann / 'srv', bob / 'docs':
            for name in ORDINARY_NAMES:
                size = dice.choice([900, 70000, 200000])
                is_photo = name.endswith('.jpg')
                write_file(folder / name, photo(dice, size) if is_photo else dice.randbytes(size))
            write_file(folder / 'big.csv', table_text(dice, 1500000))
        write_file(ann / 'film.bin', dice.randbytes(5 << 20))
        write_file(ann / 'log.csv', table_text(dice, 3 << 20))
        write_file(Path(OUTSIDE_FILE), table_text(dice, 5000))

    def set_up(self, dice: random.Random) -> None:
        self.make_files(dice)
        for host in self.hosts:
            host.keep_running()
        steps = [
            (self.ann, ['register ann', 'create_group lab', 'create_group club']),
            (self.bob, ['register bob', 'join_group lab', 'join_group club']),
            (self.cat, ['register cat', 'join_group lab']),
            (self.ann, ['accept_all lab', 'accept_all club', 'share photos lab --watch',
                        'share film.bin lab --watch', 'share log.csv lab --watch',
                        'serve srv lab', 'link lab --local', 'link lab photos --local --upload']),
            (self.bob, ['share docs lab --watch', 'follow lab --into dl --keep']),
            (self.cat, ['follow lab --into dl']),
            (self.laptop, ['login ann', 'get lab photos dl/']),
        ]
        for computer, commands in steps:
            computer.require(commands)

    def recover(self, computer: Computer) -> None:
        """Tries to undo what would leave a computer with nothing to do."""
        self.tracker.keep_running()
        computer.keep_running()
        if computer.user() not in (None, computer.account):
            computer.run('logout')
        status = computer.run('members lab').status
        if status == NOT_AUTHORISED and computer.run('mygroups').status == NOT_AUTHORISED:
            computer.run('host stop')  # a TUI's keys can start a tracker that lacks the account
            computer.run('login ' + computer.account)
            status = computer.run('members lab').status
        if status == NOT_FOUND and computer is self.ann:
            computer.run('create_group lab')
        elif status != 0 and computer.account != 'ann':
            computer.run('join_group lab')
            self.ann.run('accept lab ' + computer.account)
