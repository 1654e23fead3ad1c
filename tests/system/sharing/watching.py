#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""upload_file --watch publishes every change, and no accident. The parts run side by side, since
each version waits for two quiet seconds."""
import os
import shutil
import threading
from concurrent.futures import ThreadPoolExecutor
from typing import Callable

from clientlib import Client, Lab, check, make_file, run, wait_for
from placelib import fill, listed, mounts, plugged, try_namespace
from publishlib import PublicationGate, check_download, contents, version, wait_listed


def watch(lab: Lab, anna: Client, sizes: dict) -> str:
    top = fill(lab.path('top'), sizes)
    anna.do('upload_file %s club --watch' % top)
    return top


def wait_told(client: Client, words: str) -> None:
    def is_told() -> bool:
        client.do('show_downloads')
        return words in client.log()
    wait_for(is_told, 'the notice: ' + words)


def busy_and_hidden(lab: Lab, anna: Client, bob: Client) -> None:
    top = watch(lab, anna, {'log': 1, '.known/a': 1})
    is_seen = threading.Event()
    with open(top + '/log', 'ab', buffering=0) as log, ThreadPoolExecutor(1) as pool:
        def write() -> None:
            while not is_seen.wait(0.05):
                log.write(b'x')
        writer = pool.submit(write)
        try:
            fill(top, {'.secret': 1, '.known/b': 1, 'new/dir/file': 5})
            wait_listed(bob, 'top', '.known/b')
            seen = wait_listed(bob, 'top', 'new/dir/file')
        finally:
            is_seen.set()
        writer.result()
        check(seen == {'log': 1, '.known/a': 1, '.known/b': 1, 'new/dir/file': 5},
              'the busy file is as it was, and the new hidden name is left out')
        wait_for(lambda: contents(bob, 'top')['log'] == log.tell(), 'the file, quiet and open')
    wait_told(anna, '.secret')
    anna.do('upload_file %s club' % top)
    check('.secret' in contents(bob, 'top') and listed(anna)['top']['watched'], 'shared again')


def hidden_in_renamed_folder(lab: Lab, anna: Client, bob: Client) -> None:
    top = watch(lab, anna, {'old/a': 1, 'old/.conf': 2, 'old/.git/refs/x': 3, 'old/b~': 4,
                            'open/c': 5})
    os.rename(top + '/open', top + '/.closed')
    os.rename(top + '/old', top + '/new')
    fill(top, {'new/.secret': 6})
    check(wait_listed(bob, 'top', 'new/a')
          == {'new/a': 1, 'new/.conf': 2, 'new/.git/refs/x': 3, 'new/b~': 4, 'open/c': 5},
          'hidden names move with their folder; what moves to a new one stays as it was')
    wait_for(lambda: listed(anna)['top']['held_back'] == ['open/c'], 'the row to hold it back')
    wait_for(lambda: anna.transfer('top')['state'] == 'sharing', 'its absence to be known')
    for name in 'd', 'e':
        fill(top, {name: 7})
        check('open/c' in wait_listed(bob, 'top', name), 'it stays in a later version')
    anna.do('upload_file %s club' % top)
    check({'.closed/c', 'open/c'} & set(wait_listed(bob, 'top', '.closed/c')) == {'.closed/c'},
          'sharing by hand publishes the move')


def restart_and_unwatch(lab: Lab, anna: Client, bob: Client) -> None:
    top, song = watch(lab, anna, {'a': 1, 'b': 70000}), lab.path('song')
    make_file(song, 10)
    anna.do('upload_file %s club --watch' % song)
    anna.kill()
    fill(top, {'while-off': 1})
    os.rename(top + '/b', top + '/c')
    anna.start()
    wait_listed(bob, 'top', 'while-off')
    check_download(bob, top)
    anna.do('unwatch club top')
    anna.refused('unwatch club top', 'not_found')
    anna.kill()
    anna.start()
    fill(top, {'unasked': 1})
    for size in 20, 30:
        make_file(song, size)
        wait_for(lambda: listed(bob)['song']['size'] == size, 'the watched file')
    # A watch would publish now, however slow it is.
    anna.refused('wait club top --copies 1', 'invalid')
    wait_for(lambda: listed(anna)['top']['files_new'] == 1, 'the row to count the file')
    check('unasked' not in contents(bob, 'top') and not listed(anna)['top']['watched'],
          'no longer watched')


@mounts
def rule_6_away_is_not_deleted(lab: Lab, anna: Client, bob: Client) -> None:
    top = lab.path('top')
    with plugged(lab, 'bind', top, 'outer') as outer:
        with plugged(lab, 'bind', top + '/disk', 'inner') as inner:
            watch(lab, anna, {'a': 1, 'disk/b': 2})
            bob.do('download_file club top')
            inner.unplug()
        fill(top, {'c': 3})
        check(wait_listed(bob, 'top', 'c') == {'a': 1, 'disk/b': 2, 'c': 3}, 'a vanished mount')
        wait_told(anna, 'disk')
        before = bob.do('download_file club top')[0]['hash']
        outer.unplug()
        fill(top, {'beneath': 1})
        wait_told(anna, 'its disk is not mounted')
        check(not anna.ask('wait club top --copies 1')['ok'],
              'wait fails, and publishes what is due')
        shutil.rmtree(top)
        wait_told(anna, 'cannot read')
        check(version(bob, 'top') == before, 'nothing was published')
        outer.plug(top)
        fill(top, {'d': 4})
        check(set(wait_listed(bob, 'top', 'd')) == {'a', 'disk/b', 'c', 'd'}, 'it goes on')


def rule_7_mass_deletion_waits(lab: Lab, anna: Client, bob: Client) -> None:
    top = watch(lab, anna, dict({'many/%d' % i: 1 for i in range(21)}, a=1))
    os.rename(top + '/many', top + '/moved')
    wait_listed(bob, 'top', 'moved/0')
    before = version(bob, 'top')
    shutil.rmtree(top + '/moved')
    fill(top, {'b': 1})
    wait_told(anna, '21 of its 22 files had vanished')
    check(version(bob, 'top') == before, 'nothing is published')
    wait_for(lambda: listed(anna)['top']['files_removed'] == 21, 'the row to tell')
    anna.do('upload_file %s club' % top)
    fill(top, {'c': 1})
    check(set(wait_listed(bob, 'top', 'c')) == {'a', 'b', 'c'}, 'until it is shared again')


def unwatch_while_publishing(lab: Lab, anna: Client, bob: Client) -> None:
    gate = PublicationGate(lab)
    carl = lab.member('carl', 'club', anna)
    top = watch(lab, carl, {'a': 1})
    names = fill(lab.path('new'), {'%0200d' % i: 1 for i in range(20)})
    gate.is_armed.set()
    os.rename(names, top + '/new')
    wait_for(gate.is_held.is_set, 'the publication')
    carl.do('unwatch club top')
    gate.may_pass.set()
    wait_for(lambda: listed(bob)['top']['size'] == 21, 'the version')
    wait_for(lambda: listed(bob)['top']['seeders'] == 1, 'its publisher to offer it')
    check_download(bob, top)


def in_lab(part: Callable[[Lab, Client, Client], None]) -> None:
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        part(lab, anna, lab.member('bob', 'club', anna))


def main() -> None:
    with ThreadPoolExecutor(6) as pool:
        list(pool.map(in_lab, [busy_and_hidden, restart_and_unwatch, rule_6_away_is_not_deleted,
                               rule_7_mass_deletion_waits,
                               unwatch_while_publishing, hidden_in_renamed_folder]))


try_namespace()
run(main)
