#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""An archive moves to a new disk by the steps in docs/folders.md, at any pace."""
import os
import re
import shutil
import subprocess
import tempfile
from pathlib import Path
from typing import Callable

from backloglib import run_parts
from clientlib import Client, Lab, check, make_file, run, wait_for
from keeplib import Album, arrives, get
from placelib import fill, listed, mounts, tree, try_namespace, wait_away
from shelllib import Shell, converse
from statuslib import entries, problems, shell

MANUAL = Path(os.environ.get('srcdir', '.'), 'docs/folders.md').read_text(encoding='utf-8')
STEPS = re.search(r'### Moving an archive\n.*?```\n(.*?)```', MANUAL, re.S)[1].splitlines()


class Archive:
    """Bob's copy of an album at `old`, with a kept photo and a replaced one."""

    def __init__(self, lab: Lab, anna: Client, bob: Client, old: str, new: str,
                 item: str = '') -> None:
        self.lab, self.bob, self.old, self.new, self.item = lab, bob, old, new, item
        self.album = Album(lab, anna, 'raw/1.raw')
        self.first = tree(self.album.path)
        # The rule has neither of these options, so only the copy can pass them on.
        get(bob, old + '/ --keep --exclude raw')
        bob.do('follow club %s --into %s' % (item, old))
        arrives(bob, self.album.change(delete=['0.jpg'], add=['1.jpg']))

    def step(self, number: int) -> str:
        line = STEPS[number].replace('/srv/family', self.old).replace('/mnt/new/family', self.new)
        done = shell(self.bob, line.replace('follow family', 'follow club ' + self.item))
        check(done.returncode == 0, line + ': ' + done.stderr)
        return done.stderr

    def check_moved(self) -> None:
        copy, bob = self.new + '/album', self.bob
        arrives(bob, self.album.change(delete=['2.jpg'], add=['new.jpg', 'raw/2.raw']))
        wanted = {name: root for name, root in {**self.first, **tree(self.album.path)}.items()
                  if not name.startswith('raw/')}
        check(tree(copy) == wanted, 'the new place is updated, with --keep and the selection')
        check([row['path'] for row in bob.do('downloads --all')] == [copy]
              and not os.path.exists(self.old), 'nothing returns to the old place')
        check(bob.do('info club album')['kept_files'] == '2' and not problems(bob), 'all is well')
        bob.do('restore %s/1.jpg %s' % (copy, self.lab.path('back/1.jpg')))
        check(tree(self.lab.path('back')) == {'1.jpg': self.first['1.jpg']}, 'the trash came too')


def at_once(a: Archive) -> None:
    a.step(0)
    check(all('files are selected' in line for line in a.step(1).splitlines() if 'warning' in line),
          'follow warns only of the selection')


def long_after(a: Archive) -> None:
    a.step(0)
    a.album.change(add=['meanwhile.jpg'])
    wait_away(a.bob, 'album')
    note, = wait_for(lambda: entries(a.bob, 'behind', 'moved'), 'a note about the copy')
    check("repeat 'follow'" in note['message'], 'status names the next step: ' + note['message'])
    a.step(1)


def while_stopped(a: Archive) -> None:
    a.bob.stop()
    a.step(0)
    a.step(1)
    shell(a.bob, 'p2ptui quit')
    a.bob.start()


def follow_first(a: Archive) -> None:
    check('Updates still go to %s/album' % a.old in a.step(1), 'follow says where updates go')
    a.step(0)


def copied(a: Archive) -> None:
    """The old copy is intact, and the new one has no extended attributes and lacks a file."""
    subprocess.check_call(['cp', '-r', a.old, a.new])
    os.remove(a.new + '/album/5.jpg')
    before = tree(a.old)
    check('Updates still go to' not in a.step(1), 'the new copy takes over')
    arrives(a.bob, a.album.change(add=['meanwhile.jpg']))
    check(tree(a.old) == before, 'the old files stay as they are')
    shutil.rmtree(a.old)


def own_rule(a: Archive) -> None:
    """The album has left under a rule of its own, and the group's rule is repeated."""
    subprocess.check_call(['cp', '-a', a.old, a.new])
    a.bob.do('follow club album --into ' + a.new)
    arrives(a.bob, a.album.change(add=['meanwhile.jpg']))
    before = tree(a.old)
    a.bob.do('follow club --max 1G --into ' + a.old)
    arrives(a.bob, a.album.change(add=['later.jpg']))
    check('later.jpg' in tree(a.new + '/album') and tree(a.old) == before,
          "the group's rule does not take the album back")
    shutil.rmtree(a.old)


def lacks_kept_file(a: Archive) -> None:
    subprocess.check_call(['cp', '-a', a.old, a.new])
    os.remove(a.new + '/album/0.jpg')
    message = a.bob.refused('follow club --into ' + a.new, 'exists')
    check('0.jpg' in message and a.bob.do('follows')[0]['into'] == a.old, 'nothing has changed')
    a.bob.do(re.search("'(get .*)'", message)[1])
    a.step(1)
    wait_for(lambda: len(a.bob.do('downloads --all')) == 1, 'the old copy to be forgotten')
    shutil.rmtree(a.old)


def leaves(what: str) -> Callable[[Archive], None]:
    """A move that leaves something at the old place."""
    def pace(a: Archive) -> None:
        subprocess.check_call('cp -a "$O" "$N"; ' + what, shell=True,
                              env=dict(os.environ, O=a.old, N=a.new))
        a.step(1)
        arrives(a.bob, a.album.change(add=['meanwhile.jpg']))
        check('meanwhile.jpg' in tree(a.new + '/album'), what)
        subprocess.check_call(['rm', '-r', a.old])
    return pace


def arrives_late(a: Archive) -> None:
    """The archive is at neither place when the rule looks."""
    a.step(1)
    shutil.move(a.old, a.lab.path('between'))
    # --all checks the paths at once. The monitor alone may take ten minutes.
    wait_for(lambda: a.bob.do('downloads --all')[0]['cause'] == 'away', 'the copy to be missed')
    shutil.move(a.lab.path('between'), a.lab.path('whole'))
    subprocess.check_call(['cp', '-a', a.lab.path('whole'), a.new + '.tmp'])
    os.rename(a.new + '.tmp', a.new)


def amid_downloads(a: Archive) -> None:
    """An update and a first download are unfinished."""
    film = make_file(a.lab.path('film'), 500000)
    a.bob.do('limit down 1K')
    make_file(a.album.path + '/large.jpg', 500000, 2)
    a.album.change()
    a.album.anna.do('upload_file %s club' % film)
    wait_for(lambda: sum(name.endswith('.part') for name in os.listdir(a.old)) == 2, 'both')
    a.step(0)
    a.step(1)
    a.bob.do('limit down none')
    wait_for(lambda: (a.bob.transfer('film') or {}).get('state') == 'sharing', 'the film')
    check(os.path.isfile(a.new + '/film'), 'the download ends at the new place')
    a.bob.do('remove club film')


def once_beside_the_rule(a: Archive) -> None:
    a.step(0)
    a.bob.do('follow club --once --exclude raw --into ' + a.new)
    a.step(1)


def moves(pace: Callable[[Archive], None], disks: str,
          item: str = '') -> Callable[[Lab, Client, Client], None]:
    """`disks` has the old and the new disk: the profile's (P) or another (A)."""
    def part(lab: Lab, anna: Client, bob: Client) -> None:
        with tempfile.TemporaryDirectory(dir='/dev/shm') as other:
            old, new = ((lab.dir if disk == 'P' else other) + name
                        for disk, name in zip(disks, ('/old', '/new')))
            archive = Archive(lab, anna, bob, old, new, item)
            pace(archive)
            archive.check_moved()
            bob.stop()
    return part


def other_kinds(lab: Lab, anna: Client, bob: Client) -> None:
    """A single file, a served one, and some files of a folder under a name of Bob's."""
    old, new, album = lab.path('old'), lab.path('new'), Album(lab, anna)
    song, served = make_file(lab.path('song'), 3000), fill(lab.path('served'), {'trip/a': 10})
    anna.do('upload_file %s club' % song)
    anna.do('serve %s club' % served)
    os.mkdir(old)
    get(bob, old + "/best --only '3.*'")
    bob.do('follow club --into ' + old)
    wait_for(lambda: set(tree(old)) == {'best/3.jpg', 'song', 'trip/a'}, 'the copies')
    wait_for(lambda: bob.do('follows')[0]['pending'] == 0, 'the rule to rest')
    os.rename(old, new)
    bob.do('follow club --copies 1 --into ' + new)
    wait_for(lambda: {(row['path'], row['state']) for row in bob.do('downloads')} == {
        (new + name, 'sharing') for name in ('/best', '/song', '/trip/a')}, 'the new places')
    arrives(bob, album.change(add=['3.jpg', '4.jpg']))
    check(tree(new + '/best') == {'3.jpg': tree(album.path)['3.jpg']} and not os.path.exists(old),
          'the folder has its name and its selection')


def stranger(lab: Lab, anna: Client, bob: Client) -> None:
    Album(lab, anna)
    old = get(bob)
    before = tree(fill(lab.path('new/album'), {'0.jpg': os.path.getsize(old + '/0.jpg')}))
    check('other_place' in bob.ask('follow club --into ' + lab.path('new'))['warnings']
          and bob.transfer('album')['path'] == old, 'the copy stays where it is')
    check(tree(lab.path('new/album')) == before, 'another folder of that name is left alone')


def paused(lab: Lab, anna: Client, bob: Client) -> None:
    Album(lab, anna)
    bob.do('limit down 1K')
    bob.do('follow club album')
    wait_for(lambda: (bob.transfer('album') or {}).get('pieces'), 'the download')
    bob.do('pause club album')
    sh = Shell(lab, 'bob')
    said = converse(sh.program + ['follow', 'club', 'album'], sh.home, sh.environment, {})[1]
    check('gets nothing' in said and 'you paused it' in said, 'follow promises nothing: ' + said)


@mounts
def unplugged(lab: Lab, anna: Client, bob: Client) -> None:
    point, new = lab.path('point'), lab.path('new')
    os.mkdir(point)
    subprocess.check_call(['mount', '-t', 'tmpfs', 'tmpfs', point])
    try:
        archive = Archive(lab, anna, bob, point + '/old', new)
        subprocess.check_call(['cp', '-a', archive.old, new])
    finally:
        subprocess.check_call(['umount', '-l', point])
    archive.step(1)
    arrives(bob, archive.album.change(delete=['2.jpg'], add=['new.jpg']))
    check({'0.jpg', '2.jpg', 'new.jpg'} <= set(tree(new + '/album'))
          and listed(bob)['album']['keep'], 'the new disk takes over')


@mounts
def outgrown(lab: Lab, anna: Client, bob: Client) -> None:
    """The usual reason for a move: an update waits for room on the old disk."""
    point = lab.path('point')
    os.mkdir(point)
    subprocess.check_call(['mount', '-t', 'tmpfs', '-o', 'size=2m', 'tmpfs', point])
    try:
        archive = Archive(lab, anna, bob, point + '/old', lab.path('new'))
        make_file(archive.album.path + '/film.mp4', 3000000)
        archive.album.change()
        wait_for(lambda: (bob.transfer('album') or {}).get('cause') == 'disk_full', 'a full disk')
        archive.step(0)
        # With --hidden, the answer does not wait for the album's file list.
        said = bob.ask('follow club --hidden --into ' + archive.new)
        check('other_place' not in said.get('warnings', ()),
              'no warning that updates go to the old disk')
        wait_for(lambda: 'film.mp4' in tree(archive.new + '/album'), 'the update')
        check(not os.path.exists(archive.old), 'nothing returns to the old disk')
    finally:
        subprocess.check_call(['umount', '-l', point])


def main() -> None:
    try_namespace()
    check(len(STEPS) == 2, 'the manual has two steps')
    run_parts(moves(at_once, 'PA'), moves(at_once, 'AA', 'album'), moves(long_after, 'AP'),
              moves(while_stopped, 'PP', 'album'), moves(follow_first, 'PA', 'album'),
              moves(copied, 'AP'), moves(lacks_kept_file, 'PP'), paused)
    run_parts(moves(leaves('find "$O" -type f -delete'), 'AA'),
              moves(leaves('rm -r "$O"; ln -s "$N" "$O"'), 'AA'),
              moves(leaves('rm -r "$O/album"; ln -s "$N/album" "$O"'), 'AA', 'album'),
              moves(own_rule, 'AA'))
    run_parts(moves(arrives_late, 'PP'), moves(arrives_late, 'AA', 'album'),
              moves(amid_downloads, 'PP'), moves(amid_downloads, 'PA'),
              moves(once_beside_the_rule, 'PP'), other_kinds, stranger, unplugged, outgrown)


run(main)
