#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Many files from somebody who cannot be called: one meeting, one handshake."""
import filecmp
import os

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


def counts(taker):
    me = taker.do('whoami')
    return int(me['meetings']), int(me['handshakes'])


def main():
    with netlab.Net() as net, clientlib.Lab(net.host('t')) as lab:
        alice = lab.member('alice', 'lab', host=net.host('a', behind=net.router('home')))
        bob = lab.member('bob', 'lab', alice, host=net.host('b', behind=net.router('flat')))
        source, names = offer(alice, 50)
        for name in names:
            bob.do('download_file lab ' + name)
        check(filecmp.cmpfiles(source, bob.home, names, False)[0] == names, 'all have come')
        check(counts(bob) == (1, 1), '%d meeting, %d handshake' % counts(bob))


if __name__ == '__main__':
    clientlib.run(main)
