#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A link is made, scanned, used, listed and ended with keys only; and one key
hands a film that is not here yet to a player. No file keeps the link.

Real programs, a real tracker, a terminal (tmux); see screenlib.
"""
import os
import re
import shutil
import ssl
import urllib.error
import urllib.request

from screenlib import Screen, Stage, clientlib, read_code, require_tmux
from clientlib import DEADLINE, check, wait_for
from steps import quit_all

FILM = 'Summer Film.mkv'
URL = r'https?://\S+'
# In place of mpv: it keeps the address that it is given.
PLAYER = '#!/bin/sh\ncat >"$HOME/part" && mv "$HOME/part" "$HOME/played"\n'


def fetch(url: str, first: int = 0) -> bytes:
    """From byte `first` on; nothing when it is refused. Always from this
    computer, whichever address the link names."""
    trusting = ssl.create_default_context()
    trusting.check_hostname = False
    trusting.verify_mode = ssl.CERT_NONE
    opener = urllib.request.build_opener(
        urllib.request.ProxyHandler({}),
        urllib.request.HTTPSHandler(context=trusting))
    request = urllib.request.Request(
        re.sub(r'//[^/]+(:\d+/)', r'//127.0.0.1\1', url, count=1),
        headers={'Range': 'bytes=%d-' % first})
    try:
        with opener.open(request, timeout=DEADLINE) as answer:
            return bytes(answer.read())
    except (urllib.error.URLError, ConnectionError):
        return b''


def play(bob: Screen, film: bytes) -> None:
    bob.wait('Summer Film', 'E Play')
    bob.keys('E')
    bob.wait('It is opened with mpv')
    played = bob.home + '/played'
    wait_for(lambda: os.path.exists(played), 'the player')
    with open(played) as f:
        url = f.read()
    check(url.startswith('http://127.0.0.1:'), 'a player gets a local link')
    check(fetch(url, 3000000) == film[3000000:], 'it can seek')
    check(fetch(url) == film, 'and read all of the film')
    bob.type(':links\n')
    bob.wait('No link exists')
    bob.leave_dialog('No link exists')


def make_link(bob: Screen, film: bytes) -> str:
    bob.keys('B')
    bob.wait('A link to ' + FILM, 'whoever has the link')
    bob.keys('Enter')
    bob.wait('will warn once', URL)
    if shutil.which('zbarimg'):
        scanned = read_code(bob)
    else:
        scanned = None
        clientlib.skip_part('zbarimg is not installed')
    bob.keys('l')
    url = ''.join(bob.wait('Enter Back').split('\n')[1:-2]).strip()
    if scanned is not None:
        check(scanned == url[:url.rindex('/') + 1], 'the QR code is the link')
        check(fetch(scanned) == film, 'which needs no name at its end')
    bob.keys('Enter')
    bob.wait('will warn once')
    bob.leave_dialog('will warn once')
    return url


def end_link(bob: Screen) -> None:
    bob.keys('B', 'a')
    bob.wait('Summer Film.mkv .* MiB', r'127\.0\.0\.1 +[\d.]+ MiB')

    def is_ended() -> bool:  # a fresh dialog ignores keys
        if bob.line('End link'):
            bob.keys('x')
        return bob.line('ended') is not None
    wait_for(is_ended, 'the end of the link')


def main() -> None:
    require_tmux()
    with clientlib.Lab() as lab, Stage(lab) as stage:
        clientlib.make_file(lab.path(FILM), 5000000, 1)
        with open(lab.path(FILM), 'rb') as f:
            film = f.read()
        os.mkdir(lab.path('bin'))
        with open(lab.path('bin', 'mpv'), 'w') as script:
            script.write(PLAYER)
        os.chmod(lab.path('bin', 'mpv'), 0o755)
        stage.environment.update(
            WAYLAND_DISPLAY='none',
            PATH=lab.path('bin') + ':' + os.environ['PATH'])
        carol = lab.member('carol', 'club')
        carol.do('share "%s" club' % lab.path(FILM))
        member = lab.member('bob', 'club', carol)
        member.stop()
        bob = stage.screen('bob', size=(120, 36), options=(
            '--config', lab.config, '--state-dir', member.state,
            '--download-dir', member.home, '-l', '127.0.0.1:0', '--record',
            lab.path('tape'), '--set', 'link.address=films.example',
            *lab.tracker_options()))
        play(bob, film)
        url = make_link(bob, film)
        check(fetch(url) == film, 'the link is the file')
        end_link(bob)
        check(fetch(url) == b'', 'an ended link gives nothing')
        bob.type(':write_log %s\n' % lab.path('log.txt'))
        wait_for(lambda: os.path.exists(lab.path('log.txt')), 'the log')
        quit_all(bob)
        for name in 'log.txt', 'tape':
            with open(lab.path(name), 'rb') as f:
                check(url.split('/')[3].encode() not in f.read(),
                      name + ' does not hold the link')


clientlib.run(main)
