#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Many files from somebody who cannot be called: one meeting, one handshake."""
import filecmp
import os
import threading

import clientlib
import netlab
from clientlib import check, make_file, wait_for


def offer(giver, count):
    """Files of 16 KiB, each an item; their directory and names."""
    source = os.path.join(giver.home, 'many')
    os.mkdir(source)
    names = ['f%04d' % i for i in range(count)]
    for i, name in enumerate(names):
        make_file(os.path.join(source, name), 16384, seed=i)
    giver.do('serve %s lab' % source)
    wait_for(lambda: sum(row['seeders'] > 0 for row in giver.do('list_files lab'))
             == count, 'all files in the list')
    return source, names


def load_at_once(taker, names):
    """As a screen does with marked files; a script would wait for each."""
    def ask():
        for i, name in enumerate(names):
            line.sendall(b'%d DOWNLOAD_FILE group="lab" name="%s"\0'
                         % (i + 1, name.encode()))
    with clientlib.connect(taker.state) as line:
        threading.Thread(target=ask, daemon=True).start()
        left, rest = len(names), b''
        while left > 0:
            data = line.recv(1 << 20)
            if not data:
                raise clientlib.Failure('the engine hung up')
            *texts, rest = (rest + data).split(b'\0')
            for text in texts:
                if text.split()[1] == b'reply':
                    left -= 1
                    if b' code=' in text.split(b'\n')[0]:
                        raise clientlib.Failure(text.decode())


def counts(taker):
    me = taker.do('whoami')
    return int(me['meetings']), int(me['handshakes'])


def main():
    with netlab.Net() as net, clientlib.Lab(net.host('t')) as lab:
        alice = lab.member('alice', 'lab', host=net.host('a', behind=net.router('home')))
        bob = lab.member('bob', 'lab', alice, host=net.host('b', behind=net.router('flat')))
        source, names = offer(alice, 200)
        load_at_once(bob, names[3:])
        for name in names[:3]:
            bob.do('download_file lab ' + name)
        check(filecmp.cmpfiles(source, bob.home, names, False)[0] == names, 'all have come')
        check(counts(bob) == (1, 1), '%d meeting, %d handshake' % counts(bob))


if __name__ == '__main__':
    clientlib.run(main)
