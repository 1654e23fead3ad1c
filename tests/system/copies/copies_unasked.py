#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A copy that was changed or deleted stops counting although nobody asks for it, and its holder
is told once. What an item remembers of its last version."""
import os

from clientlib import Client, Lab, check, make_file, run, wait_for
from copies import expect
from placelib import fill
from samplelib import preload

ROUND = 601  # seconds; docs/reference.md


def pass_round(lab: Lab, bob: Client) -> None:
    with open(lab.path('jump'), 'ab') as f:
        f.write(bytes(ROUND))
    bob.do('show_downloads')  # wakes its loop, and looks at no file


def edit(path: str, text: bytes = b'edited') -> None:
    with open(path, 'r+b') as f:
        f.write(text)


def rounds(lab: Lab, alice: Client, bob: Client) -> None:
    names = ['edited', 'deleted', 'folder', 'thinned', 'intact']
    for name in names:
        source = (fill(lab.path(name), {'a': 100000, 'b': 100}) if name in ('folder', 'thinned')
                  else make_file(lab.path(name), 100000, name))
        alice.do('upload_file %s lab' % source)
        bob.do('download_file lab ' + name)
        expect(alice, ['alice', 'bob'], name + ' has two copies', name)
    edit(bob.home + '/edited')
    edit(bob.home + '/folder/a')
    os.remove(bob.home + '/deleted')
    os.remove(bob.home + '/thinned/a')
    pass_round(lab, bob)
    for name in names[:-1]:
        expect(alice, ['alice'], name + ' counts no longer', name)
    expect(alice, ['alice', 'bob'], 'the intact one still counts', 'intact')


def told_once(lab: Lab, bob: Client) -> None:
    def notices() -> int:
        return bob.log().count('edited: 1 piece on disk no longer matches')

    wait_for(lambda: notices() == 1, 'the notice')
    edit(bob.home + '/edited', b'once more')
    bob.do('info lab edited')  # which waits for the check
    wait_for(lambda: bob.transfer('edited')['state'] == 'sharing', 'the second check')
    with open(bob.home + '/edited', 'r+b') as f:
        f.seek(99999)
        f.write(bytes([f.peek(1)[0] ^ 1]))
    bob.do('info lab edited')
    wait_for(lambda: 'edited: 2 pieces on disk no longer match' in bob.log(), 'more damage')
    check(notices() == 1, 'the same damage is told once')


def counted_original(lab: Lab, alice: Client, bob: Client) -> None:
    edit(lab.path('intact'))
    wait_for(lambda: [r['files_changed'] for r in alice.do('list_files lab')
                      if r['name'] == 'intact'] == [1], 'the row to show the change')
    expect(bob, ['bob'], 'an original that is shown as changed is no copy', 'intact')


def remembered(lab: Lab, alice: Client, bob: Client) -> None:
    top = fill(lab.path('album'), {'film': 1000000, 'Thumbs.db': 100})
    os.symlink(top, lab.path('link'))
    alice.do('upload_file %s lab --all' % top)
    bob.do('download_file lab album')
    fill(top, {'new': 100, '.DS_Store': 100})
    alice.do('upload_file %s lab' % lab.path('link'))
    bob.do('download_file lab album')
    check(sorted(os.listdir(bob.home + '/album')) == ['Thumbs.db', 'film', 'new'],
          'shared litter stays, and new litter needs --all')
    check(bob.transfer('album')['reused'] == 1000100, 'unchanged files count as reused')
    bob.stop()
    bob.start()
    bob.do('copies lab')
    check(bob.transfer('album')['reused'] == 1000100, 'what was reused outlasts a restart')
    with open(top + '/.p2pignore', 'w') as f:
        f.write('Thumbs.db\n.p2pignore\n')
    check(alice.do('upload_file %s lab' % top)[0]['files'] == 2, '.p2pignore takes it out')


def main() -> None:
    with Lab() as lab:
        alice = lab.member('alice', 'lab')
        bob = lab.member('bob', 'lab', alice)
        remembered(lab, alice, bob)
        bob.stop()
        bob.prefix = [
            'env', 'CLOCKJUMP=' + lab.path('jump'),
            'LD_PRELOAD=%s %s' % (preload(lab, 'clockshift'), os.environ.get('LD_PRELOAD', '')),
            'ASAN_OPTIONS=%s:verify_asan_link_order=0' % os.environ.get('ASAN_OPTIONS', '')]
        bob.start()
        bob.do('copies lab')  # waits for the look after the start
        rounds(lab, alice, bob)
        told_once(lab, bob)
        counted_original(lab, alice, bob)


run(main)
