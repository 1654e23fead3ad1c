#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The line of a home is dead, so its tracker is silent. A screen that is opened
then shows what the others in the house have, and loads it."""
import os

from screenlib import Stage, clientlib, require_tmux
import netlab
from clientlib import check, make_file, sha256, wait_for

OPTIONS = ['--set', 'lan.discovery=on', '--set', 'timeout.connect=4']
MANY = 200


def main():
    require_tmux()
    with netlab.Net() as net, clientlib.Lab(net.host('t')) as lab, Stage(lab) as stage:
        home = net.router('home')
        laptop = net.host('laptop', behind=home)
        alice = lab.member('alice', 'lab', None, OPTIONS, net.host('desk', behind=home))
        bob = lab.member('bob', 'lab', alice, OPTIONS, laptop)
        for one in alice, bob:
            one.do('list_files lab')
            one.stop()
        home.cable(cable=0)
        alice.start()
        screen = stage.screen('bob', (120, 36), host=laptop, options=OPTIONS + [
            '--config', lab.config, '--state-dir', bob.state, '--download-dir', bob.home])
        path = make_file(lab.path('song.ogg'), 300000)
        alice.do('upload_file %s lab' % path)
        screen.wait(r'song\.ogg .*293 KiB')
        screen.keys(':', 'download_file lab song.ogg', 'Enter')
        copy = os.path.join(bob.home, 'song.ogg')
        wait_for(lambda: os.path.exists(copy), 'the file')
        check(sha256(copy) == sha256(path), 'it is shown unasked, and loaded')
        os.mkdir(lab.path('many'))
        for n in range(MANY):
            make_file(lab.path('many', 'f%d' % n), 10, n)
        alice.do('serve %s lab' % lab.path('many'))
        screen.wait('%d files' % (MANY + 1))
        print('ok: so is a directory that is served')


clientlib.run(main)
