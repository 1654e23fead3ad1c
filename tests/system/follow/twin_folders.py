#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""On a disk without stable inodes, folders that differ only in their bytes are told apart. Where
release 0.4 has published one with the hashes of another, neither way out loses a file."""
import os

from clientlib import Client, Lab, check, run, sha256
from folder_model import play_twins
from placelib import enter_namespace, fill, plugged, tree
from publishlib import wait_listed
from releaselib import RELEASE_0_4, release_build


def share_twin(lab: Lab, alice: Client, name: str, size: int = 40000) -> str:
    top = fill(lab.path('card', name), {'1.raw': size, '2.raw': size})
    for file in os.listdir(top):
        os.utime(os.path.join(top, file), (1600000000,) * 2)
    alice.do('upload_file %s club' % top)
    return top


def wrong_hashes(lab: Lab, alice: Client, bob: Client) -> None:
    left, right, third = (share_twin(lab, alice, name) for name in ('left', 'right', 'third'))
    own = tree(right)
    for name in 'left', 'right':
        bob.do('download_file club ' + name)
    alice.stop()
    alice.build = None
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
        alice = lab.member('alice', 'club', build=release_build(RELEASE_0_4))
        bob = lab.member('bob', 'club', alice)
        wrong_hashes(lab, alice, bob)
        renamed(lab, alice, bob)
        hidden_move(lab, alice, bob)


enter_namespace()
run(main)
