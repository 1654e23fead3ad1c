#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The profile's format rises with the first row that an older release would misread. A refused
command writes no such row."""
from pathlib import Path

from backloglib import run_parts
from clientlib import Client, Lab, check, run, wait_for
from placelib import fill, listed

REFUSED = ('download_file club typo %s', 'download_file typo %s', 'follow club typo %s',
           'follow nowhere %s', 'download_file club top --only typo %s',
           'download_file club own %s')


def format_of(client: Client) -> int:
    return int(Path(client.state, 'format').read_text())


def reset(client: Client) -> None:
    client.stop()
    Path(client.state, 'format').write_text('4\n')
    client.start()


def share(lab: Lab, anna: Client, bob: Client, *names: str) -> None:
    for name in names:
        anna.do('upload_file %s club' % fill(lab.path(name), {'a.jpg': 1, 'b': 2}))
    wait_for(lambda: set(names) <= set(listed(bob)), 'the listing')


def refused(lab: Lab, anna: Client, bob: Client) -> None:
    share(lab, anna, bob, 'top')
    bob.do('upload_file %s club' % fill(lab.path('own'), {'b': 3, 'c': 4}))
    fill(bob.home + '/taken/top', {'unrelated': 5})
    lines = [line % option for line in REFUSED for option in ('--exclude b', '--keep')]
    for line in (*lines, 'download_file club top %s/taken/ --exclude b' % bob.home,
                 'follow club typo --only b', 'follow club --exclude b --keep --no-keep'):
        check(not bob.ask(line)['ok'], 'it refuses ' + line)
        bob.do('limit up 1M')  # answered after a commit
        check(format_of(bob) == 4, 'the format stays after ' + line)


def stored(lab: Lab, anna: Client, bob: Client) -> None:
    """Copies, rules and waiting downloads each raise it. None is written again by a later step."""
    share(lab, anna, bob, 'one', 'two', 'three', 'four')
    for line, wanted in (('download_file club one --keep', 5),
                         ("download_file club two --only '*.jpg'", 5),
                         ('download_file club three --exclude b', 6),
                         ('follow club four --once --only b', 6)):
        bob.do(line)
        check(format_of(bob) == wanted, 'format %d after %s' % (wanted, line))
        bob.do('forget club ' + line.split()[2])
        reset(bob)
    bob.do('create_group empty')
    for option, wanted in ('--keep', 5), ('--exclude b', 6):
        check(format_of(bob) == 4, 'nothing has raised it again')
        bob.do('follow empty ' + option)
        check(format_of(bob) == wanted, 'format %d for a rule with %s' % (wanted, option))
        bob.do('unfollow empty')
        reset(bob)
    wait_for(lambda: 'two' in listed(bob), 'the listing')
    lab.tracker.stop()
    anna.stop()
    for line, wanted in ('one %s/ --keep', 5), ('two %s/ --exclude b', 6):
        bob.ask('download_file club ' + line % lab.path('later'))
        wait_for(lambda: format_of(bob) == wanted, 'the format for the waiting ' + line)
    bob.do('downloads')  # the last command gives the exit status


run(lambda: run_parts(refused, stored))
