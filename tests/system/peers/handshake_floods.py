#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Hundreds of strangers knock at a member's port and never say what they want.

Members get in all the same: who knocked before the flood, who comes in the
middle of it, and a download.
"""
import socket

from clientlib import Lab, check, make_file, run, sha256
from data_plane_access import Door, exported, port_of
from peerlib import Ended, LIMIT

STRANGERS = 400


def stranger(port, number):
    s = socket.create_connection(
        ('127.0.0.1', port), LIMIT,
        ('127.1.%d.%d' % (number // 200, number % 200 + 1), 0))
    s.sendall(b'\x16')
    return s


def gets_in(door, peer):
    try:
        peer.greet(door.info_hash)
        return True
    except Ended:
        return False
    finally:
        peer.close()


def main():
    with Lab() as lab:
        seeder = lab.member('seeder', 'club')
        path = make_file(lab.path('data.bin'), 1 << 20)
        item = seeder.do("upload_file '%s' club" % path)[0]
        other = lab.member('other', 'club', seeder)
        pems = exported(other, 'club', lab.path('other-pems'))
        door = Door(port_of(other, 'club', 'data.bin'), pems, item)
        early = door.open()
        strangers = [stranger(door.port, n) for n in range(STRANGERS)]
        check(gets_in(door, door.open()), 'who comes in a flood gets in')
        check(gets_in(door, early), 'who came before the flood gets in')
        other.do("download_file club data.bin '%s'" % lab.path('got.bin'))
        check(sha256(lab.path('got.bin')) == sha256(path),
              'a download from there works')
        for s in strangers:
            s.close()


if __name__ == '__main__':
    run(main)
