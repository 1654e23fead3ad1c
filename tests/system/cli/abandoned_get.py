#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""An interrupted download gives way to the next interactive selection or destination."""
import os
import signal
import subprocess

from clientlib import Client, Lab, check, make_file, run, wait_for
from placelib import mounts, tree, try_namespace
from shelllib import Shell, converse


class Folder:
    """A small file and three large ones, which anna shares and bob wants."""

    def __init__(self, anna: Client, bob: Shell, name: str) -> None:
        self.anna, self.bob, self.name = anna, bob, name
        self.original, self.copy = anna.home + '/' + name, bob.home + '/' + name
        os.mkdir(self.original)
        self.publish(a=100, b=1 << 20, c=1 << 20, d=1 << 20)

    def publish(self, **sizes: int) -> None:
        for file, size in sizes.items():
            with open(self.original + '/' + file, 'wb') as f:
                f.write(os.urandom(size))
        self.anna.do('upload_file %s club' % self.original)

    def rows(self) -> list[dict]:
        return [row for row in self.bob.do('show_downloads', '--all') if row['name'] == self.name]

    def interrupt(self, how: int = signal.SIGINT) -> None:
        """When the small file is finished, and a large one is begun."""
        self.anna.do('limit up 32K')
        with subprocess.Popen(self.bob.program + ['get', 'club', self.name, '--sequential'],
                              cwd=self.bob.home, env=self.bob.environment) as getting:
            wait_for(lambda: any(row['files_here'] and row['have'] > 100 for row in self.rows()),
                     'the first pieces')
            getting.send_signal(how)
        self.bob.do('pause', 'club', self.name)
        self.anna.do('limit up none')

    def get(self, *words: str, succeeds: bool = True) -> str:
        status, said = converse(self.bob.program + ['get', 'club', self.name, *words],
                                self.bob.home, self.bob.environment, {})
        print(said)
        check((status == 0) == succeeds, 'get ends with %d' % status)
        return said

    def holds(self, files: str, place: str = '') -> bool:
        return tree(place or self.copy) == {file: tree(self.original)[file] for file in files}


def selection(f: Folder) -> None:
    f.interrupt(signal.SIGKILL)
    f.get('--only', 'typo', succeeds=False)
    check('replaces' in f.get('--only', 'c') and f.holds('ac'), 'the finished and the chosen file')
    check(f.bob.do('trash') == [], 'unfinished files are not taken for the user\'s own')
    f.get()
    check(f.holds('abcd'), 'the rest can still be had')


def selection_in_new_version(f: Folder) -> None:
    f.interrupt()
    f.publish(e=200)
    check('replaces' in f.get('--only', 'e') and f.holds('ae'), 'the old selection is dropped')


def destination(f: Folder) -> None:
    f.interrupt()
    f.get(make_file(f.bob.home + '/file', 1) + '/below/', succeeds=False)
    check([row['state'] for row in f.rows()] == ['paused'], 'a refused get discards nothing')
    place = f.bob.home + '/usb/' + f.name
    check('replaces' in f.get('usb/', '--only', 'c') and f.holds('c', place), 'the new place')
    wait_for(lambda: [row['path'] for row in f.rows()] == [place], 'the old copy to go')
    f.publish(c=300)
    f.get()
    check(f.holds('c', place) and f.holds('a'), 'updates go there, and the finished file stays')


def destination_in_new_version(f: Folder) -> None:
    f.interrupt()
    f.publish(e=200)
    check('replaces' in f.get('usb/') and f.holds('abcde', f.bob.home + '/usb/' + f.name), 'moved')
    wait_for(lambda: len(f.rows()) == 1, 'the old copy to go')


def script(f: Folder) -> None:
    f.interrupt()
    f.get('--only', 'c', '-q')
    check(f.holds('abcd'), 'in a script, selections add up')


def followed(f: Folder) -> None:
    f.interrupt()
    f.bob.do('follow', 'club', f.name)
    check('replaces' not in f.get('--only', 'c') and f.holds('abcd'), 'a rule keeps all files')


def once_complete(f: Folder) -> None:
    f.get('--only', 'a')
    f.interrupt()
    check('replaces' not in f.get('--only', 'c') and f.holds('abcd'), 'so does a former copy')


@mounts
def full_disk(lab: Lab, anna: Client, bob: Shell) -> None:
    disk = lab.path('small')
    os.mkdir(disk)
    subprocess.run(['mount', '-t', 'tmpfs', '-o', 'size=2M', 'none', disk], check=True)
    try:
        for name, words, files, place in (('moved', ['usb/'], 'abcd', bob.home + '/usb/moved'),
                                          ('fewer', ['--only', 'c'], 'c', disk + '/fewer')):
            f = Folder(anna, bob, name)
            wait_for(lambda f=f: bob.run('--timeout', '1', 'get', 'club', f.name, disk + '/')
                     and 'disk_full' in str(f.rows()), 'the full disk')
            check('replaces' in f.get(*words) and f.holds(files, place), 'out of space: ' + name)
    finally:
        subprocess.run(['umount', '-l', disk], check=True)


def main() -> None:
    try_namespace()
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        engine, bob = lab.member('bob', 'club', anna), Shell(lab, 'bob')
        for part in (selection, selection_in_new_version, destination, destination_in_new_version,
                     script, followed, once_complete):
            part(Folder(anna, bob, part.__name__))
        check(not [name for name in os.listdir(bob.home) if name.endswith('.part')], 'no leftovers')
        full_disk(lab, anna, bob)
        f = Folder(anna, bob, 'alone')
        f.interrupt()
        engine.stop()
        check('replaces' in f.get('--only', 'c') and f.holds('ac'), 'also after a restart')


run(main)
