#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The links that release 0.9 has stored obey today's rule after the upgrade. The sample is
case-links.tar.xz."""
from pathlib import Path

from clientlib import check, run, wait_for
from linklib import ended, gives, write
from placelib import enter_namespace
from samplelib import CaseLab


def main() -> None:
    with CaseLab('links') as lab:
        top, hers, his = Path(lab.path('studio')), lab.facts['alice'], lab.facts['bob']
        alice = lab.online('alice')
        check(ended(alice, hers['reused']) and hers['reused']['id'] in alice.log(),
              'the upgrade ends the link to a reused directory')
        (top / 'later').rename(top / 'sent')
        bob = lab.online('bob')
        wait_for(lambda: ended(bob, his['missed']) and ended(bob, his['scan'])
                 and gives(his['edited'], '2', 'two'),
                 'the rule to hold for a member who was off until his upgrade')
        for path, text in ('later/1', 'secret'), ('edited/1', 'new'), ('edited/2', 'new too'):
            write(top / path, text)
        alice.do('upload_file %s club' % top)
        check(ended(alice, hers['later']) and gives(hers['edited'], '1', 'new')
              and gives(hers[''], 'edited/1', 'new'),
              'the other links obey the rule in the next version')


enter_namespace()
run(main)
