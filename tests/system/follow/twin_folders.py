#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""On a disk without stable inodes, folders that differ only in their bytes are told apart. Where
one was published with the hashes of another, as release 0.4 did, neither way out loses a file."""
import os

from clientlib import Client, Lab, check, make_file, run, sha256
from folder_model import play_twins
from placelib import enter_namespace, fill, plugged, tree
from publishlib import wait_listed


def write_twin(top: str, size: int, content: str) -> str:
    os.makedirs(top, exist_ok=True)
    for name in '1.raw', '2.raw':
        os.utime(make_file(os.path.join(top, name), size, content + name), (1600000000,) * 2)
    return top


def share_twin(lab: Lab, alice: Client, name: str, size: int = 40000, content: str = '') -> str:
    top = write_twin(lab.path('card', name), size, content or name)
    alice.do('upload_file %s club' % top)
    return top


def wrong_hashes(lab: Lab, alice: Client, bob: Client) -> None:
    left, right, third = (share_twin(lab, alice, name, content='left')
                          for name in ('left', 'right', 'third'))
    for name in 'left', 'right':
        bob.do('download_file club ' + name)
    alice.stop()
    for top in right, third:  # sizes and dates stay
        write_twin(top, 40000, top)
    own = tree(right)
    alice.options += ['--set', 'download.trash-days=0']
    alice.start()
    check('share --replace' in alice.refused('verify club third', 'verify'), 'verify finds it')
    alice.do('upload_file %s club --replace' % third)
    bob.do('download_file club third')
    check(tree(bob.home + '/third') == tree(third), '--replace publishes the true bytes')
    alice.do('verify club right --repair')
    check(tree(right) == tree(left), 'a repair brings what was published')
    check({os.path.basename(row['path']): sha256(row['place']) for row in alice.do('trash')} == own,
          'and what it has replaced does not expire')


def renamed(lab: Lab, alice: Client, bob: Client) -> None:
    top = share_twin(lab, alice, 'old', 50000)
    os.rename(top, top + 'er')
    alice.do('upload_file %ser club' % top)
    bob.do('download_file club old')
    check(tree(bob.home + '/old') == tree(top + 'er'), 'a renamed folder still serves its old name')


def hidden_move(lab: Lab, alice: Client, bob: Client) -> None:
    top = share_twin(lab, alice, 'watched', 60000)
    alice.do('upload_file %s club --watch' % top)
    before = tree(top)
    os.renames(top + '/1.raw', top + '/.old/1.raw')
    before['new'] = tree(fill(top, {'new': 1}))['new']
    wait_listed(bob, 'watched', 'new')
    bob.do('download_file club watched')
    check(tree(bob.home + '/watched') == before, 'a file is sent from its hidden name')


def main() -> None:
    play_twins(range(1, 4))
    with Lab() as lab, plugged(lab, 'exfat', lab.path('card')):
        alice = lab.member('alice', 'club')
        bob = lab.member('bob', 'club', alice)
        wrong_hashes(lab, alice, bob)
        renamed(lab, alice, bob)
        hidden_move(lab, alice, bob)


enter_namespace()
run(main)
