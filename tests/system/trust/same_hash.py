#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Carol shares the very version that was withdrawn, and then changes it. Neither a copy of Alice's
item nor her original gets that change, unless its owner asks for it."""
import os

from clientlib import Client, Lab, check, make_file, run, wait_for
from placelib import fill, listed, tree, wait_tracker


def follow(client: Client, directory: str) -> None:
    wait_tracker(client)
    client.do('follow club --once --into ' + directory)


def story(name: str, file: str, is_off: bool) -> None:
    with Lab() as lab:
        carol = lab.member('carol', 'club')
        alice, bob, dave = (lab.member(user, 'club', carol) for user in ('alice', 'bob', 'dave'))
        before = tree(fill(alice.home, {file: 100}))
        os.symlink(alice.home, lab.path('link'))
        rules = {alice: lab.path('link'), bob: bob.home, dave: lab.path('backup')}
        version = alice.do('upload_file %s/%s club' % (alice.home, name))[0]['hash']
        for one in bob, carol, dave:
            one.do('download_file club ' + name)
        dave.do('download_file club %s %s/' % (name, rules[dave]))
        dave.do('remove club ' + name)
        if is_off:
            bob.stop()
        (alice if is_off else carol).do('unpublish club ' + name)
        wait_for(lambda: not alice.do('show_downloads'), 'the withdrawal')
        share = 'upload_file %s/%s club' % (carol.home, name)
        carol.do(share)
        check(listed(carol)[name]['hash'] == version, 'carol lists the same hash')
        for one, directory in rules.items():
            if one.process.poll() is None:
                one.stop()
            one.start()
            follow(one, directory)
        make_file(os.path.join(carol.home, file), 200)
        carol.do(share)
        hers = tree(carol.home)[file]
        for one, directory in rules.items():
            follow(one, directory)
            check(tree(directory) == {**before, file.replace(name, name + ' (carol)'): hers},
                  "%s keeps alice's %s, and gets carol's beside it" % (one.name, name))


def main() -> None:
    story('photos', 'photos/1.jpg', is_off=True)
    story('photos', 'photos/1.jpg', is_off=False)
    story('note', 'note', is_off=True)


run(main)
