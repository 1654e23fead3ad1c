#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Looking into items, loading a part of a folder, and files of one name."""
import glob
import os
import subprocess
import tarfile
import zipfile

from clientlib import BUILD, Lab, Staging, check, make_file, run, sha256, wait_for
from profilelib import SEQUENTIAL, has_flag

HOSTILE = 'a\tb\r\n\x1b]52;c;x\x07\x9b2J\u202e' + 'and many harmless words' * 3


def write(path, text):
    with open(path, 'w', encoding='utf-8', newline='') as f:
        f.write(text)


def read(path):
    with open(path, encoding='utf-8') as f:
        return f.read()


def tree(top):
    return sorted(os.path.relpath(os.path.join(d, name), top)
                  for d, _, names in os.walk(top) for name in names)


def make_trip(top):
    os.makedirs(top + '/raw/deep')
    os.makedirs(top + '/hollow')
    for n, name in enumerate(('1.jpg', '2.jpg', '3.jpg', '4.jpg', '5.jpg',
                              'raw/a', 'raw/deep/b', 'raw 2', 'raw.txt')):
        make_file(top + '/' + name, 150000 + n, n)
    write(top + '/-$(x).txt', HOSTILE)
    write(top + '/empty', '')
    write(top + '/run.desktop', 'harmless')
    write(top + '/run.jpg', '#!/bin/sh\n')
    with zipfile.ZipFile(top + '/z.zip', 'w') as z:
        z.writestr('../\x1b[2J', 'x')
        z.write(top + '/1.jpg', 'big')
        z.writestr('last', 'x')
    with tarfile.open(top + '/t.tar', 'w', format=tarfile.GNU_FORMAT) as t:
        t.add(top + '/empty', 'n' * 120)
        t.add(top + '/run.jpg', 'second')


def look(who, name):
    return who.do('look g trip ' + name)[0]


def members(who, name):
    return [line.split()[-1] for line in look(who, name)['lines']]


def look_before_loading(bob, top):
    check(bob.do('list_files g')[0]['files'] == 15, 'the list counts its files')
    rows = {r['name']: r for r in bob.do('contents g trip')}
    check(len(rows) == 14 and rows['raw']['files'] == 2
          and rows['raw']['size'] == 300011, 'a folder in it is one row')
    check([r['name'] for r in bob.do('contents g trip raw/')] == ['a', 'deep'],
          'and can be entered')
    for path in 'ra', '../trip', '/', 'raw//':
        bob.refused('contents g trip ' + path, 'not_found')
    lines = look(bob, '-$(x).txt')['lines']
    check(lines[0] == 'a       b' and lines[1].isprintable(), 'text is safe')
    seen = look(bob, '1.jpg')
    with open(top + '/1.jpg', 'rb') as f:
        check(bytes.fromhex(''.join(line[5:54] for line in seen['lines']))
              == f.read(65536), 'the first 64 KiB in hex')
    check(members(bob, 'z.zip') == ['../\ufffd[2J', 'big', '...'], 'a zip')
    check(members(bob, 't.tar') == ['n' * 120, 'second'], 'a tar')
    printed = subprocess.check_output(
        [BUILD + '/p2ptui', '--config', bob.lab.config, '--state-dir', bob.state,
         '-c', 'contents g trip raw', '-c', 'look g trip run.jpg'], text=True)
    check('\ndeep ' in printed and printed.endswith('\n#!/bin/sh\n'), 'with -c')
    check(look(bob, 'empty')['lines'] == [], 'an empty file')
    wait_for(lambda: not glob.glob(bob.state + '/look/*'), 'the scratch to go')
    check(bob.do('downloads') == [] and not glob.glob(bob.home + '/trip*'),
          'no download is left')


def load_some(alice, bob, carol, top):
    here = bob.home + '/trip'
    bob.refused('get g trip --only 9.jpg', 'not_found')
    row = bob.do('get g trip --only 1.jpg --only=raw --only empty')[0]
    first = ['1.jpg', 'empty', 'raw/a', 'raw/deep/b']
    check(tree(here) == first and not os.path.exists(Staging(here)),
          'only the chosen files, under their names')
    check(row['size'] == row['have'] == row['total_down'] == 450011
          and row['files_here'] == 4 and row['partial'], 'and no byte more')
    check(look(bob, '5.jpg')['kind'] == 'hex', 'the rest can be looked at')

    alice.stop()
    bob.send('get g trip --only 2.jpg --only 3.jpg --sequential')
    wait_for(lambda: has_flag(bob, 'trip', SEQUENTIAL) and 'trip waits' in bob.log(), 'bob')
    bob.kill()
    # As if the kill had come between two renames.
    make_file(here + '/2.jpg', 150001, 1)
    bob.start()
    row = bob.transfer('trip')
    check(row['files_here'] >= 4 and row['size'] - row['have'] == 150002
          and row['sequential'], 'choice and order survive kill -9')
    check(not bob.do('sequential g trip --off')[0]['sequential'], 'any order')
    carol.do('get g trip --only 1.jpg')
    alice.start()
    wait_for(lambda: bob.transfer('trip')['state'] == 'sharing', 'the rest')
    alice.stop()
    bob.stop()
    bob.start()
    carol.do('get g trip --only 3.jpg')
    check(all(sha256(carol.home + '/trip/' + n) == sha256(top + '/' + n)
              for n in ('1.jpg', '3.jpg')), 'a part is served, loading or not')
    check(bob.do('verify g trip')[0]['reason'] is None, 'it is not damaged')
    check('nobody online' in carol.ask('look g trip 4.jpg')['error']['message'],
          'a look at what nobody has says so')
    alice.start()


def keep_what_is_the_users(bob, top):
    here = bob.home + '/trip'
    write(here + '/1.jpg', 'edited')
    write(here + '/5.jpg', 'my own')
    os.remove(here + '/2.jpg')
    bob.do('get g trip --only 4.jpg')
    check('2.jpg' not in tree(here), 'what was deleted does not come back')
    theirs = bob.do('get g trip --only 5.jpg')[0]
    check(theirs['changed'] == ['1.jpg'], 'an own file gives up its name, and an edit stays')
    before = tree(here)
    bob.do('remove g trip')
    check([read(here + '/' + n) for n in tree(here)] == ['edited', 'my own'],
          'own files are neither overwritten nor removed')
    bob.do('undo')
    check(tree(here) == before, 'undo')
    os.remove(here + '/1.jpg')
    check(not bob.do('get g trip')[0]['partial']
          and os.path.isdir(here + '/hollow')
          and all(sha256(here + '/' + n) == sha256(top + '/' + n)
                  for n in tree(top)), 'the rest makes it whole')
    check(members(bob, 'z.zip')[1:] == ['big', 'last'], 'all of a zip')


def open_outside(lab, bob, carol):
    carol.refused('open g trip 4.jpg', 'not_found')
    for name in 'run.desktop', 'run.jpg', 'raw/a':
        check('program' in bob.ask('open g trip ' + name)['error']['message'],
              name + ' is not opened')
    bob.do('open g trip -$(x).txt')
    wait_for(lambda: read(lab.path('opened'))
             == bob.home + '/trip/-$(x).txt\n', 'the program to get the path')


def add_while_it_loads(lab, alice, bob):
    def here():
        return [row['here'] for row in bob.do('pieces g films')]

    os.mkdir(lab.path('films'))
    for name, size in ('a', 16 << 20), ('b', 1000), ('c', 1000), ('d', 1000):
        make_file(lab.path('films', name), size, name)
    alice.do('share %s g 16384' % lab.path('films'))
    bob.do('limit down 256K')
    bob.send('get g films --only a --sequential')
    wait_for(lambda: os.path.exists(Staging(bob.home + '/films', '/a')), 'a byte')
    bob.kill()
    bob.start()
    wait_for(lambda: sum(here()) >= 8, 'some pieces')
    now = here()
    check(not all(now[:1024]) and not any(now[sum(now) + 64:]),
          'pieces come in order, also after kill -9')
    check(bob.do('look g films d')[0]['bytes'] == 1000, 'a look meanwhile')
    bob.do('pause g films')
    bob.do('limit down 0')
    bob.do('get g films --only b')
    check(tree(bob.home + '/films') == ['a', 'b'] and
          sha256(bob.home + '/films/a') == sha256(lab.path('films', 'a')),
          'more is chosen before the first is here')


def begin_box(lab, alice, bob, name):
    """Bob has the file a of it, and would never get to the end of "slow"."""
    os.makedirs(lab.path(name, 'hollow'))
    write(lab.path(name, 'a'), 'theirs')
    write(lab.path(name, 'b'), 'theirs')
    make_file(lab.path(name, 'slow'), 4 << 20)
    alice.do('share %s g' % lab.path(name))
    bob.do('limit down 16K')
    bob.do('get g %s --only a' % name)
    return bob.home + '/' + name


def choose_slow(bob, name):
    with subprocess.Popen([BUILD + '/p2ptui', '--config', bob.lab.config, '--state-dir',
                           bob.state, '-c', 'get g %s --only slow' % name],
                          stderr=subprocess.DEVNULL) as asker:
        try:
            wait_for(lambda: bob.transfer(name)['state'] == 'loading', 'the next choice')
        finally:
            asker.kill()


def keep_what_came_between(lab, alice, bob):
    here = begin_box(lab, alice, bob, 'between')
    choose_slow(bob, 'between')
    write(here + '/slow', 'my own')
    bob.do('remove g between')
    check(tree(here) == ['slow'], 'an own file in the place of one that loads stays')


def keep_what_was_edited(lab, alice, bob):
    here = begin_box(lab, alice, bob, 'edited')
    write(here + '/a', 'edited')
    bob.ask('verify g edited')
    choose_slow(bob, 'edited')
    bob.refused('get g edited --only a', 'exists')
    bob.do('remove g edited')
    check(tree(here) == ['a'], 'an edit of the same size never passes for the file')


def keep_own_directories(lab, alice, bob):
    here = begin_box(lab, alice, bob, 'own')
    os.mkdir(here + '/hollow')
    bob.do('remove g own')
    check(os.path.isdir(here + '/hollow'), 'what a part did not make stays')
    bob.do('undo')
    os.mkdir(here + '.part')
    write(here + '.part/b', 'my own')
    bob.do('get g own --only b')
    check(read(here + '.part/b') == 'my own', 'a foreign .part is not written to')
    bob.do('forget g own')


def share_one_name(alice, bob, carol):
    for who in alice, bob:
        write(who.home + '/IMG_0001.JPG', who.name)
        who.do('share %s/IMG_0001.JPG g' % who.home)
    check('bob/IMG_0001.JPG' in carol.ask('get g IMG_0001.JPG')
          ['error']['message'], 'the name alone asks which')
    for who in carol, alice:
        who.do('get g alice/IMG_0001.JPG')
        who.do('get g bob/IMG_0001.JPG')
        who.do('get g bob/IMG_0001.JPG %s/' % who.home)
        check(read(who.home + '/IMG_0001.JPG') == 'alice'
              and read(who.home + '/IMG_0001 (bob).JPG') == 'bob',
              'both lie side by side at ' + who.name)


def main():
    with Lab() as lab:
        top = lab.path('trip')
        make_trip(top)
        write(lab.path('opened'), '')
        write(lab.path('xdg-open'),
              '#!/bin/sh\necho "$1" >> %s\n' % lab.path('opened'))
        os.chmod(lab.path('xdg-open'), 0o755)
        os.environ.update(DISPLAY=':77', PATH=lab.dir + ':' + os.environ['PATH'])
        alice = lab.member('alice', 'g')
        bob = lab.member('bob', 'g', alice)
        carol = lab.member('carol', 'g', alice)
        alice.do('share %s g 16384' % top)
        wait_for(lambda: bob.do('locate g trip 0'), 'alice to offer it')
        look_before_loading(bob, top)
        load_some(alice, bob, carol, top)
        keep_what_is_the_users(bob, top)
        open_outside(lab, bob, carol)
        share_one_name(alice, bob, carol)
        add_while_it_loads(lab, alice, bob)
        keep_what_came_between(lab, alice, bob)
        keep_what_was_edited(lab, alice, bob)
        keep_own_directories(lab, alice, bob)


run(main)
