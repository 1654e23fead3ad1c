#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Dot files that run nothing arrive unasked, and are no consent to others. For those, `get` asks a
person at a terminal, and refuses a script."""
import os
import subprocess
from pathlib import Path

from clientlib import DEADLINE, Client, Lab, check, run, wait_for
from placelib import fill, tree
from shelllib import Shell, converse
from statuslib import entries

HARMLESS = ['.directory', '.picasa.ini', '.nomedia', '.thumbnails/1.png', 'sub/.hidden',
            '.localized', '.gitignore', 'sub/.gitkeep', '.DS_Store', '._1.jpg']


def share(alice: Client, name: str, *files: str) -> str:
    top = fill(alice.home + '/' + name, dict.fromkeys(['1.jpg', *files], 10))
    alice.do('share %s club --all' % top)
    return top


def refused(bob: Shell, name: str) -> bool:
    return 'begin with a dot' in bob.expect(1, 'get', name).stderr


def unasked(alice: Client, bob: Shell) -> None:
    top = share(alice, 'album', *HARMLESS)
    bob.do('get', 'album')
    check(tree(bob.home + '/album') == tree(top), 'an ordinary folder arrives')
    share(alice, 'album', '2.jpg')
    bob.do('get', 'album')
    share(alice, 'album', '.git/config')
    check('(.git)' in bob.expect(1, 'get', 'album').stderr, 'the refusal names what is hidden')
    check(refused(bob, 'album') and not os.path.exists(bob.home + '/album/.git'),
          'its dot files are no consent, also after an update and a restart')
    share(alice, 'beneath', '.thumbnails/.git/config')
    os.mkdir(alice.home + '/linked')
    os.symlink('1.jpg', alice.home + '/linked/.directory')
    share(alice, 'linked')
    share(alice, '.thumbnails')
    for name in 'beneath', 'linked', '.thumbnails':
        check(refused(bob, name), name + ' is refused')


def with_destination(alice: Client, bob: Shell) -> None:
    share(alice, 'named', '.nomedia')
    bob.do('get', 'named', './')
    share(alice, 'named', '2.jpg')
    bob.do('get', 'named')
    top = share(alice, 'named', '.git/config')
    bob.do('get', 'named')
    check(tree(bob.home + '/named') == tree(top), 'a destination stays a consent')


def from_elsewhere(alice: Client, bob: Shell) -> None:
    """`get` updates a copy where it lies, in whatever directory it is typed."""
    def get(name: str) -> int:
        return subprocess.run(bob.program + ['get', name], cwd=bob.home + '/album',
                              env=bob.environment, stdin=subprocess.DEVNULL,
                              timeout=DEADLINE).returncode
    share(alice, 'far', '.nomedia')
    bob.do('get', 'far')
    share(alice, 'far', '2.jpg')
    check(get('far') == 0 and os.path.exists(bob.home + '/far/2.jpg'), 'an update from elsewhere')
    share(alice, 'far', '.git/config')
    check(get('far') == 1 and not os.path.exists(bob.home + '/far/.git'), 'it gives no consent')
    share(alice, 'placed')
    bob.do('get', 'placed', './')
    share(alice, 'placed', '.nomedia')
    check(get('placed') == 0, 'a copy with a destination takes hidden names from elsewhere')
    top = share(alice, 'placed', '.git/config')
    bob.do('get', 'placed')
    check(tree(bob.home + '/placed') == tree(top), 'and then more of them, as in release 0.4')


def on_terminal(alice: Client, bob: Shell) -> None:
    def get(answer: str, *options: str) -> tuple:
        return converse(bob.program + ['get', 'code', *options], bob.home,
                        dict(bob.environment, NO_COLOR='1'), {'all the same': answer})
    top = share(alice, 'code', '.git/config', '.git/HEAD', 'sub/.envrc', '.nomedia')
    status, said = get('')
    check(status == 1 and '.git, sub/.envrc\n' in said and '.nomedia' not in said
          and 'nothing was downloaded' in said and not os.path.exists(bob.home + '/code'),
          'the names are shown, and Enter says no')
    check(get('y', '--json')[0] == 1, '--json is not asked')
    check(get('y')[0] == 0 and tree(bob.home + '/code') == tree(top), 'y downloads it')
    status, said = get('')
    check(status == 0 and '[y/N]' not in said, 'it is asked once')


def followed(alice: Client, client: Client, bob: Shell) -> None:
    client.start()
    share(alice, 'trip')
    client.do('follow club trip --into ' + bob.home)
    share(alice, 'trip', '.picasa.ini')
    wait_for(lambda: os.path.exists(bob.home + '/trip/.picasa.ini'), 'the followed album')
    client.do('unfollow club trip')
    share(alice, 'trip', '.bashrc')
    check(refused(bob, 'trip'), 'a rule without --hidden gives no consent')


def rule_with_consent(alice: Client, client: Client, bob: Shell) -> None:
    for name, rule in ('thesis', 'club thesis'), ('study', 'club'):
        share(alice, name, '.git/config')
        bob.do('get', name, './')
        client.do('follow ' + rule)
        for added in '2.jpg', '.envrc':
            top = share(alice, name, added)
            wait_for(Path(bob.home, name, added).exists, 'an update of the copy that has consent')
        wait_for(lambda name=name, top=top: tree(bob.home + '/' + name) == tree(top), 'all of it')
        client.do('unfollow ' + rule)


def harmless_is_no_consent(alice: Client, client: Client, bob: Shell) -> None:
    share(alice, 'plain', '.gitignore')
    bob.do('get', 'plain', './')
    client.do('follow club plain')
    share(alice, 'plain', '.git/hooks/post-checkout')
    wait_for(lambda: [row for row in entries(client, 'behind', 'hidden')
                      if 'plain' in row['message']],
             'status to name the item')
    check(not os.path.exists(bob.home + '/plain/.git'),
          'a destination was no consent to later names')
    client.do('unfollow club plain')


def rule_without_consent(alice: Client, client: Client, bob: Shell) -> None:
    """`trip` is here with harmless names only, and `beneath` is not here."""
    for name in 'trip', 'beneath':
        said = converse(bob.program + ['follow', 'club', name], bob.home,
                        dict(bob.environment, NO_COLOR='1'), {})[1]
        check('--hidden' in said and name + ' (.' in said, 'it says what it leaves out: ' + said)
        client.do('unfollow club ' + name)
    check('no_consent' in client.ask('follow club')['warnings'], 'a script is told too')
    note, = wait_for(lambda: [row for row in entries(client, 'behind', 'hidden')
                              if all(name in row['message'] for name in ('trip', 'beneath'))],
                     'status to name the items')
    check(not os.path.exists(bob.home + '/trip/.bashrc'), 'they wait')
    top = share(alice, 'trip', '2.jpg')
    client.do(note['command'])
    wait_for(lambda: tree(bob.home + '/trip') == tree(top), 'its advice to work')


def main() -> None:
    with Lab() as lab:
        alice = lab.member('alice', 'club')
        client, bob = lab.member('bob', 'club', alice), Shell(lab, 'bob')
        client.stop()  # each command reads the profile anew
        unasked(alice, bob)
        with_destination(alice, bob)
        from_elsewhere(alice, bob)
        on_terminal(alice, bob)
        followed(alice, client, bob)
        rule_with_consent(alice, client, bob)
        harmless_is_no_consent(alice, client, bob)
        rule_without_consent(alice, client, bob)


run(main)
