#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The command lines of docs/folders.md, and the example of private files, do what the pages say."""
import contextlib
import subprocess

import netlab
from clientlib import HomeLab, check, run, wait_for
from manuallib import commands
from pagelib import Computer

PLACES = {'/mnt/': '~/mnt/', '/srv/': '~/srv/'}
PHOTOS = {'beach.jpg', 'raw/1.dng', 'raw/rejects/2.jpg', 'drafts/3.jpg', 'notes.txt'}


def lines(heading):
    return commands('folders.md', heading, PLACES)


def follow(one, heading):
    for line in lines(heading):
        one.run(line)


def write(one, folder, names):
    for name in names:
        path = one.home / folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(name)


def files(one, folder):
    top = one.home / folder
    return {str(path.relative_to(top)) for path in top.rglob('*') if path.is_file()}


def published(one, item):
    """The files of the newest version, as a member gets them."""
    one.run('rm -rf seen && p2ptui get family %s seen && p2ptui forget family %s --at seen'
            % (item, item))
    return files(one, 'seen')


@contextlib.contextmanager
def headless(one, line):
    one.run('p2ptui quit')
    with subprocess.Popen(one.prefix + ['sh', '-c', 'exec ' + line], cwd=one.home,
                          env=one.environment, stdin=subprocess.DEVNULL) as process:
        try:
            yield
        finally:
            process.terminate()
    one.run('p2ptui --background')


def publishing(alice, bob):
    write(alice, 'photos', ['first.jpg'])
    alice.run('p2ptui share photos family')
    write(alice, 'photos', ['second.jpg'])
    write(alice, '2026/photos', ['new-year.jpg'])
    write(alice, 'mnt/photos', PHOTOS)
    follow(alice, 'Publishing a new version')
    check(published(bob, 'photos-2026') == {'new-year.jpg'}, 'a namesake gets its own name')
    check(published(bob, 'photos') == PHOTOS, 'another path becomes the next version')

    alice.run('p2ptui unwatch family photos; mkdir mnt/archive; mv mnt/photos mnt/archive/pictures')
    follow(alice, 'Renaming and moving')
    check(published(bob, 'photos') == PHOTOS, 'a moved folder is seeded under its old name')


def leaving_out(alice, bob):
    write(alice, 'edits', ['a.jpg', 'a.xmp', 'cache/a', 'Thumbs.db'])
    (alice.home / 'edits/.p2pignore').write_text('\n'.join(lines('Leaving files out')) + '\n')
    alice.run('p2ptui share edits family')
    check(published(bob, 'edits') == {'a.jpg', 'Thumbs.db', '.p2pignore'}, 'the patterns apply')


def private_files(alice, bob):
    write(alice, 'papers', ['2024/rome.jpg', '2024/taxes/return.pdf'])
    versions = []
    for line in commands('security.md', 'Private files', {}):
        alice.run(line)
        if line.startswith('p2ptui share'):
            versions.append(published(bob, 'papers') - {'.p2pignore'})
    check(versions == [{'2024/rome.jpg'}, {'italy/rome.jpg'}, {'italy/rome.jpg', 'return.pdf'}],
          'the taxes stay private when their parent moves, but a copy does not: %s' % versions)
    alice.run('p2ptui unpublish family papers && p2ptui unpublish family edits')


def downloading(bob, carol):
    write(bob, 'Pictures/photos', ['beach.jpg'])
    adopted = (bob.home / 'Pictures/photos/beach.jpg').stat().st_ino
    follow(bob, 'Downloading and updating')
    check(files(bob, 'photos') == files(bob, 'Pictures/photos') == PHOTOS, 'both copies arrive')
    check((bob.home / 'Pictures/photos/beach.jpg').stat().st_ino == adopted, 'a file is reused')
    follow(carol, 'Selections')
    check(files(carol, 'photos') == {'beach.jpg', 'raw/1.dng', 'drafts/3.jpg'}, 'a selection')


def keeping(alice, bob):
    follow(bob, 'Keeping deleted files')
    alice.run('cd mnt/archive/pictures && rm notes.txt && echo 4 >4.jpg && p2ptui share . family')
    wait_for((bob.home / 'photos/4.jpg').exists, 'the next version')
    bob.run('p2ptui get family photos')
    check(files(bob, 'photos') == PHOTOS | {'4.jpg'}, 'a deleted file is kept')


def destinations(alice, carol):
    write(alice, 'scans', ['a.csv', 'a.json'])
    alice.run('p2ptui share scans lab')
    # destinations.py runs the Makefile that follows.
    section = lines('Destinations')
    for line in section[:section.index('.PHONY: dataset clean')]:
        carol.run(line)
    check(files(carol, 'job') == {'scans/a.csv'}, 'the job gets its tables')
    wait_for(lambda: files(carol, 'srv/lab') == {'scans/a.csv', 'scans/a.json'}, 'the archive')


def following(alice, dave):
    write(alice, 'lab/photos', ['cell.png'])
    alice.run('p2ptui share lab/photos lab')
    archive, *others = lines('Following')
    with headless(dave, archive):
        wait_for(lambda: len(files(dave, 'srv/lab')) == 3, "the group's archive")
        for line in others:
            dave.run(line)
        wait_for(lambda: files(dave, 'family/photos')
                 == {'beach.jpg', 'raw/rejects/2.jpg', '4.jpg'}, 'the JPEGs outside drafts')


def serving(bob, carol, dave):
    write(dave, 'srv/archive', ['raw/2026/a.h5', 'raw/notes.txt'])
    serve, *by_path = lines('Serving a directory')
    with headless(dave, serve):
        wait_for(lambda: files(carol, 'srv/lab/raw') == {'2026/a.h5', 'notes.txt'},
                 'a follower to get the same tree')
        for line in by_path:
            bob.run(line)
    check(files(bob, 'raw') == {'2026/a.h5'} and (bob.home / 'notes.txt').exists(),
          'a directory and a file arrive by their paths')


def two_computers(alice, laptop, bob):
    laptop.environment['P2PTUI_PASSWORD'] = alice.environment['P2PTUI_PASSWORD']
    laptop.run('p2ptui --background && p2ptui tracker add %s && p2ptui login alice'
               % alice.result('p2ptui host')['line'])
    laptop.run('p2ptui get family photos && p2ptui share photos family')
    for number, line in enumerate(lines('One folder on two computers')):
        name = 'desk%d.jpg' % number
        write(alice, 'mnt/archive/pictures', [name])
        alice.run('p2ptui share mnt/archive/pictures family')
        wait_for(lambda: laptop.attempt('p2ptui share photos family').returncode != 0,
                 'the laptop to be behind')
        laptop.run(line)
        if '--replace' in line:
            check(name not in published(bob, 'photos'), "the other's version is overridden")
        else:
            wait_for((laptop.home / 'photos' / name).exists, "the other's version")
        if ' follow ' in line:
            laptop.run('p2ptui unfollow family photos && p2ptui get family photos')


def main():
    with HomeLab() as lab, netlab.Net() as net:
        router = net.router('home')
        alice, laptop, bob, carol, dave = (Computer(lab, net.host(name, behind=router))
                                           for name in ('alice', 'laptop', 'bob', 'carol', 'dave'))
        alice.begin('host start', 'create_user alice', 'create_group family', 'create_group lab')
        for one in bob, carol, dave:
            family, work = (alice.result('p2ptui invite ' + group)['line']
                            for group in ('family', 'lab'))
            one.begin('join %s %s' % (family, one.host.name), 'join ' + work)
        publishing(alice, bob)
        leaving_out(alice, bob)
        private_files(alice, bob)
        downloading(bob, carol)
        keeping(alice, bob)
        destinations(alice, carol)
        following(alice, dave)
        serving(bob, carol, dave)
        two_computers(alice, laptop, bob)


run(main)
