#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A command that changes a folder waits for the scan of a share, says so, and ends at Ctrl-C.
It does not wait for a share that waits for a silent tracker. A watch may end, and its folder may
move, while it publishes. A version on its way does not undo an `unpublish`."""
import os
import signal
import subprocess
from unittest import mock

from clientlib import BUILD, DEADLINE, Client, Lab, check, make_file, run, wait_for
from placelib import fill, listed
from publishlib import PublicationGate, check_download, contents, wait_listed


def start(client: Client, *words: str) -> subprocess.Popen:
    return subprocess.Popen([BUILD + '/p2ptui', '--config', client.lab.config, '--state-dir',
                             client.state, *words], cwd=client.home, text=True,
                            stdin=subprocess.DEVNULL, stderr=subprocess.PIPE)


def begin(lab: Lab, options: str = '') -> tuple[Client, str]:
    """The author of a folder, whose trash has the file `gone`."""
    anna = lab.member('anna', 'club')
    top = fill(lab.path('top'), {'stays': 1})
    first = anna.do('share %s club' % top)[0]['hash']
    anna.do('share %s club' % fill(top, {'gone': 2}))
    anna.do('revert club top %s --exact %s' % (first, options))
    return anna, top


def add_long_names(lab: Lab, top: str) -> None:
    os.rename(fill(lab.path('new'), {'%0200d' % i: 1 for i in range(20)}), top + '/new')


def add_huge_file(top: str) -> None:
    """It is sparse, and its hashing outlasts the test."""
    os.truncate(make_file(top + '/huge', 1), 500 << 30)


def wait_for_hashing(anna: Client) -> None:
    wait_for(lambda: 'hashing' in [row['state'] for row in anna.do('downloads')], 'the scan')


def check_wait(command: subprocess.Popen) -> None:
    check(any('Waiting for the sharing of top' in line for line in command.stderr or []),
          'the command says what it waits for')


def scan_of_command(lab: Lab) -> None:
    anna, top = begin(lab)
    add_huge_file(top)
    with start(anna, 'share', top, 'club') as sharing:
        try:
            wait_for_hashing(anna)
            with start(anna, 'restore', top + '/gone') as restoring:
                check_wait(restoring)
                restoring.send_signal(signal.SIGINT)
                check(restoring.wait(DEADLINE) != 0 and not os.path.exists(top + '/gone'),
                      'Ctrl-C ends it, and nothing is restored')
            restoring = start(anna, 'restore', top + '/gone')
            check_wait(restoring)
        finally:
            sharing.send_signal(signal.SIGINT)
    check(restoring.wait(DEADLINE) == 0 and os.path.exists(top + '/gone'),
          'it goes on when the share has ended')


def scan_of_watch(lab: Lab) -> None:
    anna, top = begin(lab, '--watch')
    add_huge_file(top)
    wait_for_hashing(anna)
    with start(anna, 'restore', top + '/gone') as restoring:
        check_wait(restoring)
        check(restoring.wait(DEADLINE) == 0 and os.path.exists(top + '/gone'), 'a watch gives way')
    os.remove(top + '/huge')
    wait_for(lambda: listed(anna)['top']['size'] == 3, 'the watch to publish later')


def publication_of_watch(lab: Lab) -> None:
    gate = PublicationGate(lab)
    anna, top = begin(lab, '--watch')
    gate.is_armed.set()
    add_long_names(lab, top)
    wait_for(gate.is_held.is_set, 'the publication')
    anna.do('restore %s/gone' % top)
    check('Waiting for' not in anna.log(), 'restore does not wait for the tracker')
    gate.may_pass.set()
    wait_for(lambda: listed(anna)['top']['size'] == 23, 'the watch to publish all')


def publication_of_command(lab: Lab) -> None:
    gate = PublicationGate(lab)
    anna, top = begin(lab)
    gate.is_armed.set()
    add_long_names(lab, top)
    with start(anna, 'share', top, 'club') as sharing:
        wait_for(gate.is_held.is_set, 'the publication')
        for line in 'restore %s/gone' % top, 'remove club top --delete', 'undo':
            anna.do(line)
        check(sharing.poll() is None and {'gone', 'stays'} <= set(os.listdir(top)),
              'restore, remove and undo do not wait for the tracker')
        gate.may_pass.set()
        check(sharing.wait(DEADLINE) == 0, 'the share succeeds when the tracker answers')


def hold_watch(lab: Lab) -> tuple[PublicationGate, Client, Client, str]:
    """Anna's watch has sent a version, which has not reached the tracker."""
    bob = lab.member('bob', 'club')
    gate = PublicationGate(lab)
    with mock.patch.dict(os.environ, P2P_TRACE='decide'):
        anna = lab.member('anna', 'club', bob)
    top = fill(lab.path('top'), {'a': 1, 'b': 2})
    anna.do('share %s club --watch' % top)
    gate.is_armed.set()
    add_long_names(lab, top)
    wait_for(gate.is_held.is_set, 'the publication')
    return gate, anna, bob, top


def refusal_of_ended_watch(lab: Lab) -> None:
    """Another attempt could scan again, with the memory of the freed watch."""
    gate, anna, bob, _ = hold_watch(lab)
    attempts = anna.log().count('sharing top: ')
    anna.do('unwatch club top')
    laptop = lab.client('laptop')
    laptop.kill()
    laptop.name = 'anna'  # for her password
    laptop.start()
    laptop.do('login anna')
    laptop.do('share %s club --replace' % fill(lab.path('second', 'top'), {'c': 4}))
    gate.may_pass.set()
    # The tracker answers these after the refusal, and after any question that it has led to.
    anna.do('share %s club' % make_file(lab.path('other'), 1))
    anna.do('list_files club --fresh')
    check(attempts > 0 and anna.log().count('sharing top: ') == attempts,
          'an ended watch does not try again')
    check(wait_listed(bob, 'top', 'c') == {'c': 4}, "the laptop's version stays")


def move(lab: Lab, top: str) -> str:
    os.renames(top, lab.path('disk', 'top'))
    return fill(lab.path('disk', 'top'), {'later': 3})


def check_moved(anna: Client, bob: Client, top: str) -> None:
    check(len(contents(anna, 'top')) == 23, 'the command has published the moved folder')
    wait_listed(bob, 'top', 'later')
    check_download(bob, top)
    check(listed(anna)['top']['watched'], 'its watch goes on')


def move_during_publication(lab: Lab) -> None:
    gate, anna, bob, top = hold_watch(lab)
    moved = move(lab, top)
    with start(anna, 'share', moved, 'club', '--replace') as sharing:
        try:
            check_wait(sharing)
        finally:
            gate.may_pass.set()
        check(sharing.wait(DEADLINE) == 0, 'it goes on after the watch: ' + sharing.stderr.read())
    check_moved(anna, bob, moved)


def move_with_link(lab: Lab) -> None:
    gate, anna, bob, top = hold_watch(lab)
    moved = move(lab, top)
    os.symlink(moved, top)
    gate.may_pass.set()
    wait_for(lambda: listed(bob)['top']['size'] == 23, "the watch's version")
    anna.do('share %s club --replace' % moved)
    check_moved(anna, bob, moved)


def check_withdrawn(lab: Lab, anna: Client, bob: Client, name: str) -> None:
    """The tracker answers another share after the version, and after a second attempt."""
    for other in 'one', 'two':
        anna.do('share %s club' % make_file(lab.path(other), 1))
    bob.do('list_files club --fresh')
    check(name not in listed(bob), 'it stays withdrawn')


def unpublish_of_watch(lab: Lab, is_killed: bool = False) -> None:
    gate, anna, bob, top = hold_watch(lab)
    wait_for(lambda: 'top' in listed(bob), 'the first version')
    if is_killed:
        anna.kill()
    bob.do('unpublish club top')
    gate.may_pass.set()
    if is_killed:
        anna.start()
    wait_for(lambda: 'Auto-share is off' in anna.log() or 'top' in listed(bob), 'the outcome')
    check_withdrawn(lab, anna, bob, 'top')
    anna.do('share %s club' % top)
    wait_for(lambda: 'top' in listed(bob), 'a share to list it again')


def unpublish_of_killed_watch(lab: Lab) -> None:
    unpublish_of_watch(lab, is_killed=True)


def unpublish_of_served_file(lab: Lab) -> None:
    bob = lab.member('bob', 'club')
    gate = PublicationGate(lab)
    anna = lab.member('anna', 'club', bob)
    top = fill(lab.path('top'), {'film': 1})
    anna.do('serve %s club' % top)
    wait_for(lambda: 'film' in listed(bob), 'the first version')
    gate.is_armed.set()
    os.rename(make_file(lab.path('longer'), 40 << 20), top + '/film')
    wait_for(gate.is_held.is_set, 'the publication')
    bob.do('unpublish club film')
    gate.may_pass.set()
    check_withdrawn(lab, anna, bob, 'film')
    anna.do('share %s/film club' % top)
    wait_for(lambda: 'film' in listed(bob), 'a share to list it again')


def main() -> None:
    for part in (scan_of_command, scan_of_watch, publication_of_watch, publication_of_command,
                 refusal_of_ended_watch, move_during_publication, move_with_link,
                 unpublish_of_watch, unpublish_of_killed_watch, unpublish_of_served_file):
        with Lab() as lab:
            part(lab)


run(main)
