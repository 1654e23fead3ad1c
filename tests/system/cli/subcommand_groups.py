#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Subcommands of a member of two groups, and what a terminal shows while no engine runs."""
import os

from clientlib import Lab, check, make_file, run
from placelib import fill
from shelllib import Shell, converse


def on_terminal(shell, *words):
    text = converse(shell.program + list(words), shell.home, shell.environment, {})[1]
    print(text)
    return text


def unique_items(shell):
    for line in ('versions photos', 'versions ./photos/', 'versions alice/photos', 'changes photos',
                 'contents photos day', 'ls photos day', 'ls photos', 'copies photos',
                 'link photos --local', 'link photos/day/a.jpg --local', 'locate photos 0',
                 'export photos photos.torrent', 'follow theirs', 'unfollow theirs',
                 'share photos --watch', 'unwatch photos'):
        shell.expect(0, *line.split())
    for path in 'photos', 'photos/', 'photos/day/..', shell.home + '/photos':
        check(shell.do('share', path)[0]['group'] == 'lab', path + ' is shared where it was')
    check(len(shell.answers('share', 'photos', '2026.txt')) == 2, 'several paths')


def refusals(shell):
    fill(shell.home + '/other/photos', {'private': 1})
    for line in ('share other/photos', 'share both', 'share photos other/photos', 'versions both',
                 'versions nothing', 'versions trip', 'unpublish photos', 'revert photos 1'):
        check('name one of your groups' in shell.expect(2, *line.split()).stderr, line)
    check('more than one' in shell.expect(shell.run('link', 'nothing').returncode,
                                          'link', 'both').stderr, 'an ambiguous item')
    check({row['group'] for row in shell.do('ls', 'trip')} == {'trip'}, "a group's name wins")
    shell.do('unpublish', 'lab', 'trip')
    shell.expect(2, 'share', './trip')


def numbers(shell):
    check('2026.txt' in on_terminal(shell, 'search', '2026'), 'a terminal searches for a number')


def after_reboot(shell):
    for line in 'ls', 'ls photos', 'list', 'show_downloads':
        text = on_terminal(shell, *line.split())
        check('sharing' not in text and text.count('p2ptui --background') == 1, line)
    check('sharing' in shell.expect(0, 'ls', 'lab').stdout, 'a pipe keeps its column')
    shell.expect(0, shell.expect(2, 'start').stderr.split()[-1])
    check('sharing' in on_terminal(shell, 'ls'), "the advice for 'start' works")
    shell.expect(0, 'quit')


def main():
    with Lab() as lab:
        alice = lab.member('alice', 'lab')
        bob = lab.member('bob', 'lab', alice)
        shell = Shell(lab, 'alice')
        shell.program += ['--set', 'share.run-on=off']
        alice.do('create_group trip')
        bob.do('share %s lab' % make_file(lab.path('theirs'), 5))
        shell.do('share', fill(shell.home + '/photos', {'day/a.jpg': 10}), 'lab')
        for name in '2026.txt', 'trip', 'both':
            shell.do('share', make_file(os.path.join(shell.home, name), 7), 'lab')
        shell.do('share', 'both', 'trip')
        unique_items(shell)
        refusals(shell)
        numbers(shell)
        check('sharing' in on_terminal(shell, 'ls'), 'an engine in another terminal shares')
        alice.stop()
        after_reboot(shell)


run(main)
