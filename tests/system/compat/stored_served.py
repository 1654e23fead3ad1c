#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The served files that release 0.9 has unpublished stay so after the upgrade. The sample is
case-served.tar.xz."""
from pathlib import Path

from clientlib import check, run, wait_for
from linklib import write
from placelib import enter_namespace, listed
from samplelib import CaseLab


def main() -> None:
    with CaseLab('served') as lab:
        top, alice = Path(lab.path('top')), lab.online('alice')
        alice.do('serve %s club' % top)
        check(listed(alice).keys() == {'menu', 'office--rota'},
              'the upgrade publishes nothing, and withdraws nothing')
        for name in 'menu', 'memo', 'office/pay':
            write(top / name, 'x')
        wait_for(lambda: listed(alice)['menu']['size'] == 1, 'an edit of the file that returned')
        alice.do('serve %s club' % top)
        write(top / 'gone', 'a new file')
        wait_for(lambda: 'gone' in listed(alice), 'a new file in place of one that had left')
        check(listed(alice).keys() == {'menu', 'gone', 'office--rota'}, 'the others stay private')


enter_namespace()
run(main)
