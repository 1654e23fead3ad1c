#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A file that an update sets aside as "my changes" has a note, until it is gone or dismissed."""
from pathlib import Path

from backloglib import run_parts
from clientlib import Client, Lab, check, run, wait_for
from statuslib import entries, problems, restart, write


def noted(member: Client) -> dict[str, str]:
    """The id of each note, by the path at its end."""
    return {row['message'].split(' kept as ')[1]: row['id']
            for row in entries(member, 'changed', 'conflict')}


def aside(top: str) -> list[str]:
    return sorted(str(path) for path in Path(top).glob('*my changes*'))


def follower(lab: Lab, anna: Client, bob: Client) -> None:
    album, copy = write(lab.path('album'), range(9), 1), bob.home + '/album'
    anna.do('share %s club' % album)
    bob.do('get club album')
    write(copy, range(3), 2)
    anna.do('share %s club' % write(album, range(3), 3))
    bob.do('follow club')
    wait_for(lambda: len(noted(bob)) == 3, 'a note for each file')
    deleted, dismissed, renamed = aside(copy)
    restart(bob)
    check(sorted(noted(bob)) == aside(copy) and not problems(bob), 'they outlast a restart')
    Path(deleted).unlink()
    wait_for(lambda: deleted not in noted(bob), 'the note of a deleted file to end')
    bob.do('dismiss ' + noted(bob)[dismissed])
    restart(bob)
    check(list(noted(bob)) == [renamed], 'a dismissal lasts, and hides no other note')
    bob.stop()
    Path(renamed).rename(copy + '/mine.jpg')
    bob.start()
    wait_for(lambda: not noted(bob), 'the note of a renamed file to end')


def single_file(lab: Lab, anna: Client, bob: Client) -> None:
    original = Path(lab.path('lab.c'))
    original.write_text('to do')
    anna.do('share %s club' % original)
    bob.do('get club lab.c')
    Path(bob.home, 'lab.c').write_text('three evenings of work')
    original.write_text('to do, without a typo')
    anna.do('share %s club' % original)
    bob.do('get club lab.c')
    check(list(noted(bob)) == aside(bob.home) != [], 'the note is there when `get` ends')


def two_computers(lab: Lab, anna: Client, bob: Client) -> None:
    album = write(lab.path('album'), range(3), 1)
    anna.do('share %s club' % album)
    laptop = lab.client('laptop')
    laptop.do('login anna "password of anna"')
    laptop.do('get club album %s/' % laptop.home)
    laptop.do('share %s club' % write(laptop.home + '/album', range(1), 2))
    write(album, range(1), 3)
    anna.do('get club album')
    check(list(noted(anna)) == aside(album) != [], 'an original gets one note too')
    Path(aside(album)[0]).unlink()
    wait_for(lambda: not noted(anna), 'that note to end')


run(lambda: run_parts(follower, single_file, two_computers))
