#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Folders and profiles that p2ptui shares with an administrator, colleagues, other computers,
snapshots and other sync programs."""
import os
import shutil
import socket
import subprocess
import tempfile
from pathlib import Path

from abilities import NOBODY, can_switch_user
from clientlib import (BUILD, DEADLINE, Client, Lab, check, restart_without_privileges, run,
                       skip_part, wait_for)

PATH_MAX = 3839  # bytes, in an item
OLD, NEW = 1500000000, 1700000000  # dates


def write(top: Path, files: dict[str, str]) -> None:
    for name, text in files.items():
        (top / name).parent.mkdir(parents=True, exist_ok=True)
        (top / name).write_text(text)


def publish(anna: Client, name: str, files: dict[str, str]) -> dict:
    write(Path(anna.home, name), files)
    return anna.do('upload_file %s/%s club' % (anna.home, name))[0]


def texts(top: Path) -> dict[str, str]:
    return {path.name: path.read_text() for path in top.iterdir() if path.is_file()}


def locked_parent(anna: Client, bob: Client, data: Path, name: str, mode: int) -> None:
    copy = data / name
    copy.mkdir(parents=True)
    data.chmod(mode)
    try:
        first = publish(anna, name, {'a': 'one', 'b': 'same'})['hash']
        bob.do('get club %s %s/ --adopt' % (name, data))
        check(sorted(os.listdir(copy)) == ['a', 'b'], 'get works below a parent of mode %o' % mode)
        publish(anna, name, {'a': 'second'})
        bob.do('get club ' + name)
        check(texts(copy) == {'a': 'second', 'b': 'same'}, 'so does an update')
        check(str(copy / 'a') in [row['path'] for row in bob.do('trash')], 'with a trash')
        bob.do('remove club ' + name)
        check(texts(copy) == {}, 'remove takes the files')
        bob.do('undo')
        check(texts(copy) == {'a': 'second', 'b': 'same'}, 'and undo brings them back')
        bob.do('revert club %s %s --local' % (name, first))
        check(texts(copy) == {'a': 'one', 'b': 'same'}, 'revert works')
        bob.do('get club ' + name)
        reason = bob.do('follow club %s --into %s' % (name, data))[0]['reason']
        check('cannot write' not in (reason or ''), 'follow accepts the place')
        publish(anna, name, {'c': 'third'})
        wait_for((copy / 'c').exists, 'the update by the rule')
    finally:
        data.chmod(0o755)


def give_away(path: Path) -> None:
    path.mkdir(mode=0o700)
    os.chown(path, NOBODY, NOBODY)


def colleague(anna: Client, bob: Client, common: Path) -> None:
    """Another user has left a staging and a trash, beside the copy and inside it."""
    copy = common / 'reads'
    publish(anna, 'reads', {'a': 'one'})
    bob.do('get club reads %s/' % common)
    publish(anna, 'reads', {'a': 'second'})
    os.chown(copy, NOBODY, NOBODY)
    message = bob.ask('get club reads')['error']['message']
    check(os.listdir(common) == ['reads'], 'a failed update leaves nothing beside the folder')
    tail = message[message.index('/.p2ptui.') + len('/.p2ptui'):].split(':')[0]
    bob.do('forget club reads')

    copy.chmod(0o777)
    give_away(copy / ('.p2ptui' + tail))
    give_away(copy / '.p2ptui-trash')
    bob.do('get club reads %s/' % common)
    check(texts(copy) == {'a': 'second'}, 'leftovers inside the folder block no update')

    os.chown(copy, os.geteuid(), os.getegid())
    give_away(common / ('reads' + tail))
    give_away(common / '.p2ptui-trash')
    publish(anna, 'reads', {'a': 'the third'})
    bob.do('get club reads')
    check(texts(copy) == {'a': 'the third'}, 'nor do those beside it')
    check([row['path'] for row in bob.do('trash')].count(str(copy / 'a')) == 2,
          'both old files are in the trash')


def attributes(top: Path) -> dict[str, tuple[int, int]]:
    return {path.name: (path.stat().st_mode, path.stat().st_mtime_ns) for path in top.iterdir()}


def snapshot(lab: Lab, anna: Client, bob: Client) -> None:
    top, copy, old = Path(anna.home, 'tools'), Path(bob.home, 'tools'), Path(lab.path('snapshot'))
    write(top, {name: name for name in ('mode', 'date', 'moved', 'edited', 'same')})
    for path in top.iterdir():
        os.utime(path, (OLD, OLD))
    first = publish(anna, 'tools', {})['hash']
    bob.do('get club tools')
    shutil.copytree(copy, old, copy_function=os.link)
    before = attributes(old)
    (top / 'moved').rename(top / 'renamed')
    for name in 'mode', 'renamed':
        (top / name).chmod(0o755)
    os.utime(top / 'date', (NEW, NEW))
    publish(anna, 'tools', {'edited': 'anew'})
    bob.do('get club tools')
    check(os.access(copy / 'mode', os.X_OK) and os.access(copy / 'renamed', os.X_OK)
          and (copy / 'date').stat().st_mtime == NEW and texts(copy) == texts(top),
          'the copy has the new modes and dates')
    check(attributes(old) == before, 'the snapshot has the old ones')
    check((copy / 'same').samefile(old / 'same'), 'an unchanged file keeps its link')
    (copy / 'edited').chmod(0o600)
    bob.do('revert club tools %s --local' % first)
    check(texts(copy) == texts(old) and attributes(old) == before,
          'a file that returns from the trash does not change the snapshot')


def sync_programs(anna: Client) -> None:
    junk = {'.stversions/a.jpg': 'a', 'sub/.sync/Archive/b.jpg': 'b', '.stfolder/marker': 'c'}
    row = publish(anna, 'album', {'Archive/d.jpg': 'd', **junk})
    check((row['files'], row['litter']) == (1, 3), "sync programs' trash is left out")
    anna.do('upload_file %s/album club --all' % anna.home)
    check(publish(anna, 'album', {'e.jpg': 'e'})['files'] == 5, 'unless it is published already')


def long_paths(anna: Client) -> None:
    deep = ('x' * 199 + '/') * 19
    fits, exceeds = (deep + 'f' * (length - len(deep)) for length in (PATH_MAX, PATH_MAX + 1))
    top = Path(anna.home, 'deep')
    write(top, {fits: 'fits', exceeds: 'exceeds'})
    (top / 'link').symlink_to(exceeds)
    check(publish(anna, 'deep', {})['files'] == 1, 'only the path beyond the limit is left out')


def other_host(lab: Lab, bob: Client) -> None:
    """Like a second computer, `remote` has the profile's lock but not its socket."""
    lock, remote = Path(bob.state, 'lock'), Path(lab.path('remote'))
    check(lock.read_text() == socket.gethostname(), 'the lock names its host')
    remote.mkdir(mode=0o700)
    os.link(lock, remote / 'lock')
    lock.write_text('login1.invalid')

    def command(state: str | Path, *words: str) -> subprocess.CompletedProcess:
        return subprocess.run(
            [os.path.join(BUILD, 'p2ptui'), '--no-config', '--state-dir', state, *words],
            stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=DEADLINE)

    for words in ['ls', 'club'], ['status']:
        done = command(remote, *words)
        check(done.returncode != 0 and 'login1.invalid' in done.stderr
              and "'p2ptui quit'" in done.stderr, '%s names the other computer' % words[0])
    check(command(bob.state, 'ls', 'club').returncode == 0, 'a socket that answers is used')
    command(bob.state, 'quit')
    bob.process.wait(DEADLINE)
    check(lock.read_text() == '', 'after quit the lock names nobody')


def main() -> None:
    with Lab() as lab, tempfile.TemporaryDirectory(dir='/dev/shm', prefix='p2p-test.') as far:
        anna = lab.member('anna', 'club')
        bob = lab.member('bob', 'club', anna)
        sync_programs(anna)
        long_paths(anna)
        snapshot(lab, anna, bob)
        if restart_without_privileges(bob):
            locked_parent(anna, bob, Path(lab.path('data')), 'near', 0o555)
            locked_parent(anna, bob, Path(far, 'data'), 'far', 0o111)
            if can_switch_user():
                colleague(anna, bob, Path(far, 'common'))
            else:
                skip_part('a colleague needs a second user id')
        other_host(lab, bob)


run(main)
