#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A served file whose own name the disk refuses is saved under an escaped form of it."""
from clientlib import Lab, check, run, wait_for
from placelib import enter_namespace, fill, listed, plugged, tree


def saved(top: str) -> dict[str, str]:
    return {path: digest for path, digest in tree(top).items() if '.p2ptui-trash' not in path}


def main() -> None:
    with Lab() as lab, plugged(lab, 'exfat', lab.path('stick')) as disk:
        anna = lab.member('anna', 'club')
        bob = lab.member('bob', 'club', anna)
        top = lab.path('served')
        for size in 20, 30:
            anna.do('serve %s club' % fill(top, {'raw/10:30.txt': size}))
            wait_for(lambda: [row['size'] for row in listed(bob).values()] == [size], 'the file')
            digest, = tree(top).values()
            bob.do('get club raw/10:30.txt %s/one/' % disk.point)
            check(saved(disk.point + '/one') == {'10%3A30.txt': digest}, 'by its path')
            bob.do('get club raw %s/all/' % disk.point)
            check(saved(disk.point + '/all') == {'raw/10%3A30.txt': digest}, 'with its directory')


enter_namespace()
run(main)
