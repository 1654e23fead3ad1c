#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The command lines of docs/backups.md and docs/links.md work, in the order of the page."""
import netlab
from clientlib import HomeLab, check, run, wait_for
from manuallib import commands
from pagelib import Computer

FILES = ('photos/2019/a.jpg', 'photos/2019/beach.jpg', 'photos/2024/b.jpg', 'photos/blurred.jpg',
         'notes.txt', 'holiday.mp4')


def follow(one, heading, values):
    for line in commands('backups.md', heading, values):
        one.run(line)


def backups(alice, bob, carol):
    for one in bob, carol:
        one.run('p2ptui follow family --into ~')
    follow(alice, 'May I switch this computer off?', {'poweroff': 'touch confirmed'})
    check((alice.home / 'confirmed').exists(), 'three computers confirm their copies')
    follow(bob, 'A backup on another disk', {'/mnt/stick': '~/stick'})
    check((bob.home / 'stick' / FILES[0]).read_text() == FILES[0], 'a forgotten backup stays')

    first = alice.result('p2ptui versions family photos')[0]['hash'][:8]
    wait_for(lambda: (bob.home / 'notes.txt').exists(), 'the notes')
    alice.run('rm photos/2019/a.jpg photos/blurred.jpg && echo new >notes.txt')
    alice.run('p2ptui share photos notes.txt family')
    for one in bob, carol:
        wait_for(lambda one=one: len(one.result('p2ptui trash')) == 3, 'both updates')
    follow(carol, 'The trash', {})
    check([(carol.home / name).read_text() for name in (FILES[0], 'old-notes.txt')]
          == [FILES[0], 'notes.txt'], 'files return from the trash')
    check(not carol.result('p2ptui trash'), 'the rest is deleted')
    follow(bob, 'Earlier versions', {'3fa9c1d2': first, '2026-12-24': first, '3d': first})
    check(len(list(bob.home.glob('photos (*)/2019/a.jpg'))) == 1, 'a version is rebuilt')
    check([one.name for one in (bob.home / 'old').rglob('*.jpg')] == ['beach.jpg'], 'or one file')
    follow(alice, 'Bit rot', {})


def links(alice):
    for line in commands('links.md', 'A link for the friend with only a browser', {}):
        if '3fa9c1d2' in line:
            made = alice.result('p2ptui links')
            check(len(made) == 5, 'each kind of link is made')
            line = line.replace('3fa9c1d2', made[0]['id'])
        alice.run(line)
    check(not alice.result('p2ptui links'), 'all are revoked')
    [play] = commands('links.md', 'Streaming a video while it downloads', {})
    check(alice.run(play.replace('mpv', "curl -fsS --noproxy '*'")) == 'holiday.mp4',
          'a player gets the video')
    url = alice.result('p2ptui link family photos --upload --local')['url']
    alice.run("echo 1 >IMG_1.jpg && curl -fsS --noproxy '*' -T IMG_1.jpg %sAnna/" % url)
    check((alice.home / 'photos/Anna/IMG_1.jpg').exists(), 'curl adds a file')


def main():
    with HomeLab() as lab, netlab.Net() as net:
        router = net.router('home')
        alice, bob, carol = (Computer(lab, net.host(name, behind=router))
                             for name in ('alice', 'bob', 'carol'))
        for name in FILES:
            path = alice.home / name
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text(name)
        alice.begin('host start', 'create_user alice', 'create_group family',
                    'share photos notes.txt holiday.mp4 family')
        for one in bob, carol:
            one.begin('join %s %s' % (alice.result('p2ptui invite family')['line'], one.host.name))
        backups(alice, bob, carol)
        links(alice)


run(main)
