#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""An author gets old versions back from a copy with --keep, long after the trash has expired."""
import filecmp
import os
import shutil

from backloglib import run_parts
from clientlib import Client, Lab, check, make_file, run, wait_for
from keeplib import Album, get
from placelib import tree
from statuslib import pass_days, restart, shell


def later(lab: Lab, days: int, *members: Client) -> None:
    """So long after the start of the test. A date is believed after a second start."""
    for member in members:
        member.stop()
    for member in members:
        pass_days(lab, member, days)
        member.do('trash')
    for member in members:
        restart(member)
        wait_for(lambda: member.fresh('list_files club')['ok'], 'the tracker')


def versions(member: Client, name: str = 'album') -> dict:
    return {row['hash']: row for row in member.do('versions club ' + name)}


def forgets(member: Client, version: str, name: str = 'album') -> None:
    wait_for(lambda: version not in versions(member, name), 'the expiry')


def fetch(lab: Lab, anna: Client, version: str, to: str, options: str = '') -> dict:
    anna.do('download_file club album %s --version %s %s' % (lab.path(to), version, options))
    return tree(lab.path(to))


def refusal(anna: Client, line: str) -> str:
    result = shell(anna, 'p2ptui ' + line)
    assert result.returncode != 0, result
    return result.stderr


def after_a_year(lab: Lab, anna: Client, bob: Client) -> None:
    album = Album(lab, anna, 'DSC_0001')
    first = tree(album.path)
    get(bob, '--keep')
    for n in range(12):
        album.change(delete=['0.jpg'] * (n == 3),
                     add=['new%d.jpg' % n] + ['DSC_0001'] * (n % 5 == 4))
        get(bob)
    later(lab, 45, bob)
    bob.stop()
    later(lab, 400, anna)
    forgets(anna, album.first)
    for line in 'get club album --version ', 'revert club album ':
        said = refusal(anna, line + album.first)
        check('no member who is online has offered it' in said, said)
    later(lab, 400, bob, anna)
    wait_for(lambda: len(versions(anna)) == 13, "Bob's versions")
    check(fetch(lab, anna, album.first, 'whole') == first, 'she gets the whole first version')
    anna.do('revert club album %s --only 0.jpg' % album.first)
    check(tree(album.path)['0.jpg'] == first['0.jpg'], 'revert --only gets the deleted photo')
    anna.do('revert club album %s --exact' % album.first)
    check(tree(album.path) == first, 'revert gets the photo whose name was used again')


def single_files(lab: Lab, anna: Client, bob: Client) -> None:
    """Bob can rebuild no whole version: he has an edited file only in its last state."""
    album = Album(lab, anna, 'DSC_0001')
    make_file(album.path + '/notes', 50000, 1)
    version, first = album.change(), tree(album.path)
    copy = get(bob, '--keep')
    for delete, add in ([], []), (['0.jpg', '1.jpg'], []), ([], ['DSC_0001']):
        with open(album.path + '/notes', 'a') as notes:
            notes.write('more')
        album.change(delete, add)
        get(bob)
    os.unlink(copy + '/1.jpg')
    later(lab, 45, bob, anna)
    wait_for(lambda: not anna.do('trash') and len(bob.do('trash')) == 1, 'the expiry')
    for name in '0.jpg', 'DSC_0001':
        check(fetch(lab, anna, version, 'only' + name, '--only ' + name) == {name: first[name]},
              '--only gets ' + name)
    said = refusal(anna, 'get club album --version %s --only 1.jpg' % version)
    check('no member who is online has supplied them (1): 1.jpg' in said, said)
    said = refusal(anna, 'get club album %s --version %s' % (lab.path('rest'), version))
    check('no member who is online has supplied (2): 1.jpg, notes' in said, said)
    check(first.keys() - tree(lab.path('rest')).keys() == {'1.jpg', 'notes'}, 'the rest is built')
    said = refusal(anna, 'revert club album ' + version)
    check('no member who is online has all files' in said, said)


def only_the_author(lab: Lab, anna: Client, bob: Client) -> None:
    carol = lab.member('carol', 'club', anna)
    album = Album(lab, anna)
    first = tree(album.path)
    get(bob, '--keep')
    get(carol)
    album.change(delete=['0.jpg'])
    get(bob)
    get(carol)
    anna.stop()
    shutil.rmtree(album.path)
    later(lab, 45, bob, carol)
    forgets(carol, album.first)
    said = refusal(carol, 'get club album --version ' + album.first)
    check('has expired' in said, 'another member gets no old version: ' + said)
    laptop = lab.client('laptop')
    later(lab, 45, bob)
    laptop.stop()
    laptop.prefix = bob.prefix
    laptop.start()
    laptop.do('login anna "password of anna"')
    wait_for(lambda: album.first in versions(laptop), 'the version')
    check(fetch(lab, laptop, album.first, 'back') == first, 'her new computer does')


def skipped_version(lab: Lab, anna: Client, bob: Client) -> None:
    """Carol remembers the version but lacks a file, and Bob has that only in other versions."""
    carol = lab.member('carol', 'club', anna)
    album = Album(lab, anna)
    get(bob, '--keep')
    for n in range(3):
        album.change(add=['early%d' % n])
        get(bob)
    version = album.change(add=['lost', 'late'])
    wanted = tree(album.path)
    copy = get(carol, '--keep')
    album.change(delete=['0.jpg', 'lost'])
    get(bob)
    album.change(delete=['late'])
    get(bob)
    get(carol)
    for name in '0.jpg', 'lost', 'late':
        os.unlink(copy + '/' + name)
    later(lab, 45, bob, carol, anna)
    wait_for(lambda: not anna.do('trash'), 'the expiry')
    said = refusal(anna, 'get club album %s --version %s' % (lab.path('back'), version))
    check('has supplied (1): lost' in said, said)
    del wanted['lost']
    check(tree(lab.path('back')) == wanted, "the others come from Bob's nearest versions")


def after_no_keep(lab: Lab, anna: Client, bob: Client) -> None:
    """The history lasts as long as the files: in the trash for 30 days, in the copy for good."""
    scan = lab.path('scan.pdf')
    hashes = []
    for seed in range(2):
        make_file(scan, 40000, seed)
        hashes.append(anna.do('upload_file %s club' % scan)[0]['hash'])
        bob.do('download_file club scan.pdf --keep')
    album = Album(lab, anna)
    first = tree(album.path)
    get(bob, '--keep')
    album.change(delete=['0.jpg'])
    get(bob)
    later(lab, 45, bob, anna)
    get(bob, '--no-keep')
    bob.do('download_file club scan.pdf --no-keep')
    later(lab, 70, bob, anna)
    anna.do('download_file club scan.pdf %s --version %s' % (lab.path('back.pdf'), hashes[0]))
    check(filecmp.cmp(lab.path('back.pdf'), make_file(lab.path('first.pdf'), 40000, 0), False),
          'a replaced file is there for 30 more days')
    later(lab, 80, bob, anna)
    forgets(bob, hashes[0], 'scan.pdf')
    check(fetch(lab, anna, album.first, 'back') == first, 'a kept file stays within reach')


run(lambda: run_parts(after_a_year, single_files, only_the_author, skipped_version,
                      after_no_keep))
