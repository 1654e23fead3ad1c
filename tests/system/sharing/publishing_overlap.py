#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A version is shared while the one before is still being stored: the newer one stays."""
import contextlib
import os
import subprocess
from typing import Iterator

from clientlib import Client, Lab, check, make_file, run, wait_for
from placelib import fill
from publishlib import check_download, contents, version, wait_listed

HERE = os.path.dirname(os.path.abspath(__file__))


@contextlib.contextmanager
def holding(lab: Lab) -> Iterator[None]:
    with contextlib.suppress(FileNotFoundError):
        os.remove(lab.path('end'))
    yield
    make_file(lab.path('end'), 0)


def wait_held(lab: Lab) -> None:
    wait_for(lambda: not os.path.exists(lab.path('hold')), 'the version to be held')


def overtake(client: Client, bob: Client, top: str) -> None:
    """It is published at once, and stored and answered after the held version."""
    fill(top, {'newest': 3})
    client.send('upload_file %s club' % top)
    wait_listed(bob, os.path.basename(top), 'newest')


def check_newest_stays(anna: Client, bob: Client, top: str) -> None:
    name = os.path.basename(top)

    def rows() -> list:
        return [row for row in anna.do('show_downloads')
                if row['name'].endswith(name) and row['hash']]  # a watch's scan has none
    wait_for(lambda: len(rows()) < 2, 'the older version to go')
    check([(row['hash'], row['state']) for row in rows()] == [(version(bob, name), 'sharing')],
          'the listed version is shared')
    check('newest' in contents(bob, name), 'and it is the newest')
    check_download(bob, top)


def after_a_watch(lab: Lab, anna: Client, bob: Client) -> None:
    top = fill(lab.path('watched'), {'a': 70000})
    anna.do('upload_file %s club 16K --watch' % top)
    with holding(lab):
        make_file(lab.path('hold'), 0)
        fill(top, {'b': 2})
        wait_held(lab)
        overtake(anna, bob, top)
    check_answers(anna)
    check_newest_stays(anna, bob, top)


def send_held(lab: Lab, client: Client, top: str, new_file: str) -> None:
    make_file(lab.path('hold'), 0)
    fill(top, {new_file: 2})
    client.send('upload_file %s club' % top)
    wait_held(lab)


def send_unchanged(client: Client, top: str) -> None:
    client.send('upload_file %s club' % top)
    wait_for(lambda: os.path.basename(top) + ' is up to date' in client.log(), 'the comparison')


def check_answers(*clients: Client) -> None:
    for client in clients:
        answer = client.answer()
        check(answer['ok'], 'an overlapping command succeeds: %s' % answer.get('error', 'yes'))


def after_commands(lab: Lab, anna: Client, bob: Client, others: list, name: str) -> None:
    """One publishes the held version, and another finds its content unchanged."""
    top = fill(lab.path(name), {'a': 70000})
    anna.do('upload_file %s club 16K' % top)
    with holding(lab):
        send_held(lab, others[0], top, 'b')
        if name == 'touched':
            os.utime(top + '/a', (1, 1))
        send_unchanged(others[1], top)
        overtake(anna, bob, top)
    check_answers(anna, *others)
    check_newest_stays(anna, bob, top)


def both_held(lab: Lab, anna: Client, bob: Client, others: list) -> None:
    """Nothing is retired for a version that is not stored yet."""
    top = fill(lab.path('both'), {'a': 70000})
    anna.do('upload_file %s club 16K' % top)
    with holding(lab):
        send_held(lab, others[0], top, 'b')
        overtake(others[1], bob, top)
        anna.send('upload_file %s club' % top)
    check_answers(anna, *others)
    check_newest_stays(anna, bob, top)


def main() -> None:
    with Lab() as lab:
        subprocess.run([os.environ.get('CC', 'cc'), '-shared', '-fPIC', '-o', lab.path('held.so'),
                        HERE + '/../../lib/heldrename.c'], check=True)
        anna = lab.member('anna', 'club', options=['--set', 'disk.threads=4'])
        bob = lab.member('bob', 'club', anna)
        anna.stop()
        anna.prefix = ['env', 'LD_PRELOAD=' + lab.path('held.so'), 'HELDRENAME=' + lab.path('hold'),
                       'HELDRENAME_END=' + lab.path('end'), 'HELDRENAME_TO=*.leaves',
                       'ASAN_OPTIONS=verify_asan_link_order=0:'
                       + os.environ.get('ASAN_OPTIONS', '')]
        anna.start()
        after_a_watch(lab, anna, bob)
        others = [Client(lab, 'anna') for _ in range(2)]
        lab.clients[:0] = others  # attached to the running engine, so they end before it
        for name in 'unchanged', 'touched':
            after_commands(lab, anna, bob, others, name)
        both_held(lab, anna, bob, others)


run(main)
