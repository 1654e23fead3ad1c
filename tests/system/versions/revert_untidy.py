#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The way back when holders have skipped versions, a file is nowhere, or the damage goes on."""
import functools
import os
import re
import shutil
from pathlib import Path

from backloglib import run_parts
from clientlib import Client, Lab, check, make_file, run, wait_for
from databaselib import add_row, rows_in
from placelib import listed, tree
from revertlib import dated
from statuslib import problems, restart, shell, wait_problem, write


def publish(anna: Client, album: str, *members: Client, words: str = '') -> str:
    version = anna.do('upload_file %s club %s' % (album, words))[0]['hash']
    for member in members:
        wait_for(lambda: listed(member).get('album', {}).get('hash') == version, 'the version')
        member.do('download_file club album')
    return version


def second_computer(lab: Lab) -> Client:
    laptop = lab.client('laptop')
    laptop.do('login anna "password of anna"')
    return laptop


def skipped(lab: Lab, anna: Client, bob: Client) -> None:
    """Bob has the version before the good one, and carl the one after it."""
    carl = lab.member('carl', 'club', anna)
    album = write(lab.path('album'), range(6), 1, dated=True)
    make_file(album + '/film', 1 << 20)
    publish(anna, album, bob)
    os.renames(album + '/film', album + '/films/rome')
    os.utime(album + '/1.jpg', (1e9, 1e9))
    shutil.copy(album + '/2.jpg', album + '/twin.jpg')
    write(album, range(6, 8), 1)
    wanted, good = publish(anna, album), dated(album)
    shutil.rmtree(album + '/films')
    publish(anna, write(album, range(6), 2), carl)
    os.unlink(album + '/twin.jpg')
    publish(anna, write(album, range(8), 3))
    beside = anna.do('download_file club album --version ' + wanted)[0]['path']
    check(dated(beside) == good, '--version takes files from two other versions')
    anna.do('revert club album ' + wanted)
    check(dated(album) == good, 'so does revert, also renamed, redated and doubled ones')
    check(not [name for name in os.listdir(lab.path()) if name.endswith('.part')], 'no staging')


def nowhere(options: str, lab: Lab, anna: Client, bob: Client) -> None:
    album = write(lab.path('album'), range(8), 1, dated=True)
    publish(anna, album, bob)
    wanted, good = publish(anna, write(album, range(8, 10), 1)), tree(album)
    os.unlink(album + '/9.jpg')
    publish(anna, write(album, range(9), 2))
    bad = tree(album)
    said = shell(anna, 'p2ptui revert club album %s %s' % (wanted, options))
    check(said.returncode != 0 and '8.jpg' in said.stderr and tree(album) == bad, said.stderr)
    said = shell(anna, 'p2ptui ' + re.search("'(revert [^']*)'", said.stderr)[1])
    check(said.returncode == 0 and 'Left out: 8.jpg' in said.stderr, said.stderr)
    back = ['1.jpg'] if '--only' in options else ['%d.jpg' % n for n in range(8)]
    check(tree(album) == dict(bad, **{name: good[name] for name in back}),
          'the advised command restores the rest, and leaves the others alone')
    check('revert' not in anna.refused('revert club album %s --only 9.jpg' % wanted, 'not_found'),
          'without a rest there is no advice')
    publish(anna, album, bob)


def databases(lab: Lab, anna: Client, bob: Client) -> None:
    """Nobody has the wanted state of one database, nor the journal of another."""
    album = write(lab.path('album'), range(2), 1, dated=True)
    top = Path(album)
    add_row(top / 'journal.db', 'first')
    publish(anna, album, bob)
    add_row(top / 'journal.db', 'second', closes=False)
    add_row(top / 'main.db', 'second')
    wanted, good = publish(anna, album), tree(album)
    for name in 'journal.db', 'main.db':
        add_row(top / name, 'third')
        add_row(top / name, 'fourth', closes=False)
    publish(anna, write(album, range(2), 2))
    rows = rows_in(top)
    anna.do('revert club album %s --partial --exact' % wanted)
    check(tree(album)['0.jpg'] == good['0.jpg'] and rows_in(top) == rows,
          '--partial does not part a database from its journal')


def undo_elsewhere(lab: Lab, anna: Client, bob: Client, unpublished: range) -> tuple:
    album, laptop = write(lab.path('album'), range(20), 1, dated=True), second_computer(lab)
    wanted, good = publish(anna, album, bob, laptop, words='--watch'), tree(album)
    laptop.do('upload_file %s/album club --watch' % laptop.home)
    anna.do('follow club album')
    publish(anna, write(album, range(11), 2), laptop)
    anna.kill()
    write(album, unpublished, 2)
    repair = laptop.do('revert club album %s --exact' % wanted)[0]['hash']
    anna.start()
    wait_for(lambda: tree(album).get('0.jpg') == good['0.jpg'], 'the repair')
    return album, good, repair


def watch_goes_on(anna: Client, album: str) -> None:
    before = listed(anna)['album']['hash']
    write(album, range(30, 31), 1)
    wait_for(lambda: listed(anna)['album']['hash'] != before, 'the watch to go on')


def damage_remains(is_meant: bool, lab: Lab, anna: Client, bob: Client) -> None:
    album, good, repair = undo_elsewhere(lab, anna, bob, range(11, 18))
    wait_problem(anna, 'stalled')
    restart(anna)
    stall = wait_problem(anna, 'stalled')
    check(stall['cause'] == 'undone' and listed(bob)['album']['hash'] == repair,
          'the computer that was hit publishes nothing')
    if is_meant:
        check(publish(anna, album) != repair, 'share publishes its changes')
    else:
        anna.do(stall['command'])
        check(tree(album) == good, 'the advised command restores the rest')
    watch_goes_on(anna, album)


def nothing_remains(lab: Lab, anna: Client, bob: Client) -> None:
    album = undo_elsewhere(lab, anna, bob, range(0))[0]
    anna.do('wait club album --copies 1')
    check(not problems(anna), 'without further changes nothing stalls')
    watch_goes_on(anna, album)


def backup(are_old: bool, lab: Lab, anna: Client, bob: Client) -> None:
    def warns(stick: str) -> bool:
        answer = bob.ask('download_file club album %s/' % lab.path(stick))
        return answer['ok'] and 'most_changed' in answer.get('warnings', [])

    album = write(lab.path('album'), range(10), 1, dated=are_old)
    wanted = publish(anna, album, bob)
    check(not warns('stick'), 'a good version brings no warning')
    publish(anna, write(album, range(10), 2), bob)
    publish(anna, write(album, range(10, 11), 2), bob)
    check(warns('stick') and warns('stick') and warns('other')
          and tree(lab.path('stick', 'album')) == tree(album), 'each backup of the damage warns')
    anna.do('revert club album %s --exact' % wanted)
    publish(anna, album, bob)
    check(not warns('stick'), 'until it is repaired')


def main() -> None:
    run_parts(skipped, functools.partial(nowhere, '--exact'),
              functools.partial(nowhere, '--only 1.jpg --only 8.jpg'),
              functools.partial(backup, True), functools.partial(backup, False))
    run_parts(functools.partial(damage_remains, False), functools.partial(damage_remains, True),
              nothing_remains, databases)


run(main)
