#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A publisher who is killed while sharing comes to hold what is listed, without a command."""
import contextlib
import itertools
import sys
from typing import Iterator

from clientlib import Client, Failure, Lab, check, run, wait_for
from samplelib import killat
from placelib import fill, listed
from publishlib import check_download, contents, version


def kill_before(lab: Lab, write: int) -> None:
    with open(lab.path('killat'), 'r+b', 0) as f:
        f.write(write.to_bytes(8, sys.byteorder))


def kills(lab: Lab, anna: Client, line: str, change) -> Iterator[int]:
    """Before each write of the command, and last after its answer."""
    for write in itertools.count(1):
        anna.do('list_files club')
        kill_before(lab, write)
        change(write)
        has_answered = False
        with contextlib.suppress(Failure, BrokenPipeError):
            has_answered = anna.ask(line)
        anna.kill()
        kill_before(lab, 0)
        yield write
        if has_answered:
            check(has_answered['ok'], 'killed at %d moments of %s' % (write, line))
            return


def holds_only_listed(anna: Client, bob: Client, name: str) -> bool:
    return [(row['hash'], row['state']) for row in anna.do('show_downloads')
            if row['name'] == name] == \
        [(row['hash'], 'sharing') for row in listed(bob).values() if row['name'] == name]


def restart(anna: Client, bob: Client, name: str) -> None:
    anna.start()
    wait_for(lambda: holds_only_listed(anna, bob, name), 'the listed version of ' + name)


def from_another_path(lab: Lab, anna: Client, bob: Client) -> None:
    for turn in range(6):
        top = fill(lab.path('moved%d' % (turn // 2), 'photos'), {'a': 70000, str(turn): 1})
        anna.do('upload_file %s club --replace' % top)
        anna.kill()
        restart(anna, bob, 'photos')
    check_download(bob, top)


def at_each_write(lab: Lab, anna: Client, bob: Client) -> None:
    top = lab.path('drafts')
    for _ in kills(lab, anna, 'upload_file %s club --as book' % top,
                   lambda write: fill(top, {'a': write})):
        restart(anna, bob, 'book')
    bob.do('download_file club book')


def repeated_at_once(lab: Lab, anna: Client, bob: Client) -> None:
    """The start and the repeated command both finish the same version."""
    top = fill(lab.path('notes'), {'a': 0})
    line = 'upload_file %s club' % top
    anna.do(line)
    for _ in kills(lab, anna, line, lambda write: fill(top, {'a': write})):
        anna.start()
        anna.do(line)
        wait_for(lambda: holds_only_listed(anna, bob, 'notes'), 'the repeated version')


def changed_meanwhile(lab: Lab, anna: Client, bob: Client) -> None:
    top, warnings = fill(lab.path('diary'), {'a': 0}), 0
    line = 'upload_file %s club' % top
    anna.do(line)
    for write in kills(lab, anna, line, lambda write: fill(top, {'a': write})):
        fill(top, {'private%d' % write: 5})
        anna.start()
        wait_for(lambda: holds_only_listed(anna, bob, 'diary')
                 or anna.log().count('diary was interrupted') > warnings, 'a row or a warning')
        warnings = anna.log().count('diary was interrupted')
        if 'private%d' % write in contents(bob, 'diary'):
            raise Failure('a file is published unasked')
        anna.do(line)
        wait_for(lambda: holds_only_listed(anna, bob, 'diary'), 'the next version')
    check(warnings > 0, 'a version that nobody holds is told')


def served(lab: Lab, anna: Client, bob: Client) -> None:
    top = fill(lab.path('served'), {'log': 0})
    line = 'serve %s club' % top
    anna.do(line)
    for write in kills(lab, anna, line, lambda write: fill(top, {'log': write})):
        # The tracker takes writes in order, so anna's last one is done after this.
        bob.do('upload_file %s/turn club' % fill(lab.path('other'), {'turn': write}))
        base = version(bob, 'log')
        fill(top, {'log': 1000 + write})
        anna.start()
        wait_for(lambda: listed(bob).get('log', {}).get('size') == 1000 + write
                 and holds_only_listed(anna, bob, 'log'), 'the next version')
        torrent = lab.path('%d.torrent' % write)
        anna.do('export club log ' + torrent)
        with open(torrent, 'rb') as f:
            check(bytes.fromhex(base) in f.read(), 'its base is the one that was listed')


def main() -> None:
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        bob = lab.member('bob', 'club', anna)
        anna.stop()
        with open(lab.path('killat'), 'wb') as f:
            f.write(bytes(8))
        anna.prefix = killat(lab) + ['KILLAT_FILE=' + lab.path('killat')]
        anna.start()
        for part in from_another_path, at_each_write, repeated_at_once, changed_meanwhile, served:
            part(lab, anna, bob)


run(main)
