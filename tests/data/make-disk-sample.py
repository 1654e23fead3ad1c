#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Let release 0.2 write release-0.2.tar.xz, the sample of tests/system/compat/stored_versions.py.

    builddir=build tests/data/make-disk-sample.py

It needs root and strace. The keys are new with each run. Never replace the image to make a test
pass.

tracker    a single tracker, ended by kill -9
alice      owner of "lab": a watched folder in its third version, a watched file, a served
           directory, links to a folder, a file and the group, and one that she has ended
bob        follows the group, and has removed one item; a trash of two updates
carol      an update that has a part of its data, ended by kill -9
dave       an update with half of its files in place, ended by kill -9
facts.json what 0.2 answered about all this
"""
import importlib
import json
import lzma
import os
import socket
import subprocess
import sys
from typing import TYPE_CHECKING

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), '..', 'system/lib'))
clientlib, linklib, placelib, releaselib, sample = map(
    importlib.import_module, ('clientlib', 'linklib', 'placelib', 'releaselib', 'samplelib'))
if TYPE_CHECKING:
    from clientlib import Client
    from samplelib import DiskLab

PAPERS = {'papers/%d.bin' % number: 20000 for number in range(6)}
FILES = {
    'album/one.bin': 70000, 'album/two.bin': 50000, 'album/deep/three.bin': 40000,
    'album/empty': 0, 'diary.bin': 3000, 'unwanted.bin': 100, 'public/a.bin': 3000,
    'public/sub/b.bin': 20000, 'season/first.bin': 1 << 18, 'season/second.bin': 1 << 18, **PAPERS}
OWN = ['whoami', 'show_downloads', 'limit', 'follows', 'trash', 'links']


def answers(client: 'Client', *lines: str) -> dict:
    return {line: sample.stored(client, line) for line in lines}


def write(lab: 'DiskLab', sizes: dict, version: int) -> None:
    for name, size in sizes.items():
        os.makedirs(os.path.dirname(lab.path('files', name)), exist_ok=True)
        clientlib.make_file(lab.path('files', name), size, name + str(version))


def share(lab: 'DiskLab', alice: 'Client', name: str, options: str = '') -> None:
    alice.do('upload_file %s lab 16K %s' % (lab.path('files', name), options))


def make_group(lab: 'DiskLab') -> list:
    people = [lab.person(name, '-t', sample.address('tracker'))
              for name in ('alice', 'bob', 'carol', 'dave')]
    for client in people:
        client.do('create_user ' + client.name)
    people[0].do('create_group lab')
    for client in people[1:]:
        client.do('join_group lab')
        people[0].do('accept_request lab ' + client.name)
    return people


def follow(lab: 'DiskLab', alice: 'Client', bob: 'Client', facts: dict) -> None:
    share(lab, alice, 'album', '--watch')
    share(lab, alice, 'diary.bin', '--watch')
    share(lab, alice, 'unwanted.bin')
    alice.do('serve %s lab' % lab.path('files', 'public'))
    bob.do('follow lab --into %s --max 10M' % lab.path('into'))
    bob.do('follow lab --once')
    bob.do('remove lab unwanted.bin')
    facts['first album'] = placelib.tree(lab.path('into', 'album'))
    write(lab, {'album/one.bin': 80000}, 2)
    share(lab, alice, 'album')
    bob.do('follow lab --once')
    os.remove(lab.path('files', 'album', 'two.bin'))
    share(lab, alice, 'album')
    bob.do('follow lab --once')
    clientlib.check(len(bob.do('trash')) == 2, 'each update has left a file in the trash')


def make_links(alice: 'Client', facts: dict) -> None:
    links = {name: alice.do('link lab %s --for 3650d' % words) for name, words in (
        ('folder', 'album'), ('file', 'diary.bin'), ('group', ''), ('ended', 'album/deep'))}
    alice.do('unlink lab ' + links['ended']['id'])
    facts['links'] = {name: {key: link[key] for key in ('url', 'curl')}
                      for name, link in links.items()}
    size = len(linklib.get(links['file']['url']).body)
    clientlib.wait_for(lambda: any(row['sent'] == size for row in alice.do('links')), 'the count')


def half_in_place(lab: 'DiskLab', alice: 'Client', dave: 'Client') -> None:
    share(lab, alice, 'papers')
    dave.do('download_file lab papers')
    dave.stop()
    write(lab, PAPERS, 2)
    share(lab, alice, 'papers')
    dave.prefix = ['strace', '-f', '-o', os.devnull, '-e', 'trace=renameat2',
                   '-e', 'inject=renameat2:signal=KILL:when=4']
    dave.start()
    dave.send('download_file lab papers')
    dave.process.wait(clientlib.DEADLINE)
    done = (placelib.tree(dave.home + '/papers').items()
            & placelib.tree(lab.path('files', 'papers')).items())
    clientlib.check(0 < len(done) < len(PAPERS), '%d of the papers are new' % len(done))


def half_downloaded(lab: 'DiskLab', alice: 'Client', carol: 'Client') -> None:
    share(lab, alice, 'season')
    carol.do('download_file lab season')
    write(lab, {'season/second.bin': 1 << 20}, 2)
    share(lab, alice, 'season')
    carol.do('limit down 40K')
    carol.options += ['--timeout=8']
    carol.stop()
    carol.start()
    carol.ask('download_file lab season')
    row = carol.transfer('season')
    clientlib.check(FILES['season/first.bin'] < row['have'] < row['size'], 'it is half done')


def story(lab: 'DiskLab', facts: dict) -> None:
    write(lab, FILES, 1)
    tracker = lab.server('tracker').start()
    alice, bob, carol, dave = make_group(lab)
    follow(lab, alice, bob, facts)
    make_links(alice, facts)
    facts['bob'] = answers(bob, *OWN)
    bob.stop()  # what follows is news to his rule
    half_in_place(lab, alice, dave)
    half_downloaded(lab, alice, carol)
    facts['alice'] = answers(alice, *OWN, 'members lab', 'history lab', 'list_files lab')
    alice.stop()
    clientlib.wait_for(lambda: carol.transfer('season')['peers'] == 0, 'the end of the transfer')
    facts['carol'] = answers(carol, *OWN)
    carol.kill()
    facts['state'] = tracker.order('state-hash')
    tracker.kill()


def pack(lab: 'DiskLab', facts: dict) -> None:
    with open(lab.path('facts.json'), 'w') as f:
        json.dump(facts, f, indent=1)
    for path in [client.log_path for client in lab.clients] + [lab.servers[0].log]:
        os.remove(path)
    os.sync()
    subprocess.run(['fstrim', lab.dir], check=True)  # free blocks become zeros
    lab.disk.unplug()
    subprocess.run(['fallocate', '--dig-holes', lab.disk.source], check=True)
    archive = subprocess.check_output(
        ['tar', '-cS', '--numeric-owner', '-C', *os.path.split(lab.disk.source)])
    assert os.path.dirname(sample.TESTS).encode() not in archive
    assert socket.gethostname().encode() not in archive.split()
    with lzma.open(sample.DISK_SAMPLE, 'wb') as f:
        f.write(archive)
    lab.disk.plug(lab.dir)


def main() -> None:
    with sample.DiskLab(build=releaselib.release_build(releaselib.RELEASE_0_2)) as lab:
        facts: dict = {}
        story(lab, facts)
        pack(lab, facts)


placelib.enter_namespace()
clientlib.run(main)
