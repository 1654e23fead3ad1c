#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Served files beside the last release: what it has unpublished stays so after the upgrade, and
its tracker and members take a version that replaces unrelated files."""
from pathlib import Path

from clientlib import Client, Lab, check, run, wait_for
from linklib import write
from placelib import listed
from releaselib import release_build
from statuslib import restart


def unpublished(lab: Lab, anna: Client) -> None:
    top = Path(lab.path('top'))
    for name in 'menu', 'memo', 'gone', 'office/pay', 'office/rota':
        write(top / name, name)
    anna.do('serve %s club' % top)
    for name in 'menu', 'memo', 'gone', 'office--pay':
        anna.do('unpublish club ' + name)
    write(top / 'menu', 'the release publishes an edit')
    wait_for(lambda: 'menu' in listed(anna), 'its return')
    (top / 'gone').unlink()
    anna.build = None
    restart(anna)
    anna.do('serve %s club' % top)
    check(listed(anna).keys() == {'menu', 'office--rota'},
          'the upgrade publishes nothing, and withdraws nothing')
    for name in 'menu', 'memo', 'office/pay':
        write(top / name, 'x')
    wait_for(lambda: listed(anna)['menu']['size'] == 1, 'an edit of the file that had returned')
    anna.do('serve %s club' % top)
    write(top / 'gone', 'a new file')
    wait_for(lambda: 'gone' in listed(anna), 'a new file in place of one that had left')
    check(listed(anna).keys() == {'menu', 'gone', 'office--rota'}, 'the others stay private')


def replaced(lab: Lab, anna: Client, bob: Client) -> None:
    for place in 'one', 'two':
        anna.do('upload_file %s club --replace' % write(Path(lab.path(place, 'scan')), place))
    path = Path(bob.do('download_file club scan')[0]['path'])
    check(path.read_text(encoding='ascii') == 'two', 'the release reads "p2p related"')


def main() -> None:
    release = release_build()
    with Lab(build=release) as lab:
        anna = lab.member('anna', 'club', build=release)
        unpublished(lab, anna)
        replaced(lab, anna, lab.member('bob', 'club', anna, build=release))


run(main)
