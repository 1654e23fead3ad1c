#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Typed names match whatever the case and the composition of accents."""
import os
import subprocess
from unicodedata import normalize

from clientlib import BUILD, Lab, check, make_file, run, sha256, wait_for


def nfd(text):
    return normalize('NFD', text)


def share(lab, alice, name, seed):
    path = make_file(lab.path(name), 100, seed)
    alice.do("upload_file '%s' Büro" % path)
    return path


def text_of(lab, member, command):
    return subprocess.run(
        [os.path.join(BUILD, 'p2ptui'), '--no-config', '--state-dir', member.state, '-c', command],
        capture_output=True, check=True, encoding='utf-8',
        env=dict(os.environ, LC_ALL='C.UTF-8')).stdout


def single_files(lab, alice, bob):
    path = make_file(lab.path(nfd('Café.jpg')), 100)
    alice.do('upload_file %s %s' % (lab.path('Café.jpg'), nfd('Büro')))
    check([row['name'] for row in bob.do('search CAFÉ')] == [nfd('Café.jpg')], 'search folds')
    bob.do('download_file Büro ALICE/café.JPG')
    check(sha256(os.path.join(bob.home, nfd('Café.jpg'))) == sha256(path), 'so does a download')
    check(bob.do('info Büro Café.jpg')['name'] == nfd('Café.jpg'), 'and what is here')
    share(lab, alice, 'My Notes', 2)
    bob.do('download_file\u00a0Büro “my notes” ‘$HOME/Own Notes’')
    check(os.path.isfile(os.path.join(bob.home, 'Own Notes')), 'typographic quotes, $HOME')


def case_twins(lab, alice, bob):
    share(lab, alice, 'readme', 3)
    upper = share(lab, alice, 'README', 4)
    bob.do('download_file Büro readme')
    bob.stop()
    bob.start()  # without a catalog
    bob.refused('remove Büro README', 'not_found')
    for command in 'remove Büro Readme', 'download_file Büro Readme':
        message = bob.refused(command, 'invalid')
        check('README' in message and 'readme' in message, 'ambiguous: ' + message)
    alice.refused('unpublish Büro Readme', 'invalid')
    check(os.path.exists(os.path.join(bob.home, 'readme')), 'the twin is untouched')
    bob.do('download_file README')
    check(sha256(os.path.join(bob.home, 'README')) == sha256(upper), 'an exact name wins')


def standins(lab, alice, bob):
    long_name = '字' * 82
    share(lab, alice, 'Back\\slash', 5)
    share(lab, alice, long_name, 6)
    for typed in 'Back\\slash', 'back\\SLASH', 'Back%5Cslash', long_name:
        bob.do("download_file Büro '%s'" % typed)
    check([row['name'] for row in bob.do("search 'k\\s'")] == ['Back%5Cslash'],
          'JSON has the stand-in')
    check(len(bob.do('search ' + long_name)) == 1, 'search finds a name that was cut')
    for command in 'list_files Büro', 'show_downloads', 'lately', 'info Büro Back%5Cslash':
        shown = text_of(lab, bob, command)
        check('Back%5C' not in shown and ('Back\\slash' in shown or command == 'lately'),
              command + ' shows the true name')


def inside_folders(lab, alice, bob):
    os.makedirs(lab.path('trip', nfd('Zürich')))
    for name in 'Tag 1.txt', 'a.txt', 'A.txt':
        with open(lab.path('trip', nfd('Zürich'), name), 'w') as f:
            f.write(name)
    alice.do('upload_file %s Büro' % lab.path('trip'))
    check(len(bob.do('contents Büro TRIP zürich/')) == 3, 'a folder inside')
    wait_for(lambda: bob.ask("look Büro trip 'Zürich/Tag 1.txt'")['ok'], 'a holder')
    for name in 'a.txt', 'A.txt':
        looked, = bob.do('look Büro trip Zürich/' + name)
        check(looked['lines'] == [name], name + ' is itself')
    bob.refused('look Büro trip Zürich/A.TXT', 'invalid')
    bob.do("download_file Büro trip --only 'ZÜRICH/tag 1.TXT'")
    check(os.listdir(os.path.join(bob.home, 'trip', nfd('Zürich'))) == ['Tag 1.txt'], '--only')


def people(lab, alice):
    for user, group in ('José', 'Café'), ('민수', '사진'):
        alice.do('create_group ' + group)
        first = lab.client(user)
        first.do('create_user ' + user)
        first.do('join_group ' + nfd(group))
        alice.do('accept_request %s %s' % (nfd(group), nfd(user)))
        alice.do('set_role %s %s reader' % (nfd(group), nfd(user)))
        second = lab.client('other ' + user)
        second.do("login %s 'password of %s'" % (nfd(user), user))
        check(len(second.do('members ' + nfd(group))) == 2, '%s and %s in NFD' % (user, group))


def sentences(lab, alice, bob):
    """Answers have the true name, which must not read like its replacement."""
    share(lab, alice, 'tab\there', 20)
    for command, text in (
            ("download_file Büro 'tab here' %s/" % bob.home, 'the name tab here is unsafe'),
            ("download_file Büro 'tab here' %s/copy" % bob.home, 'tab here was on this computer'),
            ("remove Büro 'tab here'", 'tab here is removed')):
        ended = subprocess.run(
            [os.path.join(BUILD, 'p2ptui'), '--no-config', '--state-dir', bob.state, '-c', command],
            capture_output=True, check=True, encoding='utf-8')
        check(text in ended.stdout + ended.stderr, '%s: %s' % (command, ended.stderr))


def main():
    with Lab() as lab:
        alice = lab.member('alice', 'Büro')
        bob = lab.member('bob', 'Büro', alice)
        for part in single_files, case_twins, standins, inside_folders, sentences:
            part(lab, alice, bob)
        people(lab, alice)


run(main)
