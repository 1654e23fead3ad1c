#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Each kind of problem fails `status`, alerts once, and ends by the command that is printed."""
import contextlib
import functools
import os
import shlex
import shutil
import subprocess
from typing import Callable

from backloglib import run_parts
from clientlib import BUILD, Client, Lab, Tracker, check, make_file, reserve_port, run, wait_for
from placelib import may_mount, tree, try_namespace, wait_tracker
from revertlib import operate, restore_tracker
from samplelib import restart_decaying
from statuslib import (ODD, alerts, jump, problems, record_alerts, restart, shell,
                       use_jumping_clock, wait_problem, write)


def share(lab: Lab, anna: Client, bob: Client, options: str = '') -> str:
    """An old album, which bob follows."""
    album = write(lab.path(ODD), range(30), 1, dated=True)
    bob.do('follow club --into ' + bob.home)
    publish(anna, bob, album, options)
    return album


def publish(anna: Client, bob: Client, album: str, options: str = '') -> None:
    anna.do('upload_file %s club %s' % (shlex.quote(album), options))
    wait_for(lambda: tree(copy(bob)) == tree(album) and not bob.do('follows')[0]['pending'],
             "bob's copy")


def copy(member: Client) -> str:
    return os.path.join(member.home, ODD)


def encrypt(anna: Client, bob: Client, album: str) -> None:
    for first in range(0, 30, 6):
        publish(anna, bob, write(album, range(first, first + 6), 2))


# Each plants its problem. After the yield it checks the result, or ends a problem that has no
# command.

def logged_out(lab, anna, bob):
    bob.do('logout')
    yield bob, 'logged_out'


def removed(lab, anna, bob):
    share(lab, anna, bob)
    anna.do('remove_member club bob')
    yield bob, 'logged_out'


def vanished(lab, anna, bob):
    album = share(lab, anna, bob, '--watch')
    for n in range(25):
        os.unlink('%s/%d.jpg' % (album, n))
    yield anna, 'stalled'
    check(tree(album) == tree(copy(bob)), 'the files are back')


def over_max(lab, anna, bob):
    album = write(lab.path(ODD), range(30), 1)
    anna.do('upload_file %s club' % shlex.quote(album))
    bob.do('follow club --max 1K --into ' + bob.home)
    yield bob, 'stalled'
    wait_for(lambda: tree(copy(bob)) == tree(album), 'the album')


def occupied(lab, anna, bob):
    album = write(lab.path(ODD), range(30), 1)
    write(copy(bob), range(28, 33), 2)
    anna.do('upload_file %s club' % shlex.quote(album))
    bob.do('follow club --into ' + bob.home)
    yield bob, 'stalled'


def served_and_away(lab, anna, bob):
    use_jumping_clock(lab, anna)
    top = write(lab.path(ODD), range(2), 1)
    anna.do('serve %s club' % shlex.quote(top))
    os.rename(top, top + '.away')
    wait_for(lambda: 'stalled' in str(anna.do('status')), 'a note')
    jump(anna, 71)
    check(not problems(anna), 'it is a note for three days')
    jump(anna, 2)
    yield anna, 'stalled'
    os.rename(top + '.away', top)


def decayed(lab, anna, bob):
    restart_decaying(lab, anna, 0)
    album = write(lab.path(ODD), range(30), 1, dated=True)
    os.link(album + '/3.jpg', lab.path('bad sector'))  # which a repair leaves behind
    bob.do('follow club --into ' + bob.home)
    publish(anna, bob, album)
    os.symlink(lab.path('bad sector'), lab.path('anna.rot'))
    anna.ask('verify club ' + shlex.quote('anna/' + ODD))
    yield anna, 'damaged'
    check(anna.ask('verify club ' + shlex.quote('anna/' + ODD))['ok'], 'it is repaired')


def renamed_by_ransomware(lab, anna, bob):
    album = share(lab, anna, bob)
    for name in os.listdir(copy(bob)):
        os.unlink(copy(bob) + '/' + name)
        make_file(copy(bob) + '/' + name + '.locked', 2020)
    check('unknown ones' in bob.refused('follow club --once --into ' + bob.home, 'io'),
          'follow --once fails')
    yield bob, 'damaged'
    check(tree(album).items() <= tree(copy(bob)).items(), 'the files are back')


def overwritten_by_ransomware(lab, anna, bob):
    album = share(lab, anna, bob)
    good = tree(album)
    for n in range(30):
        make_file('%s/%d.jpg' % (copy(bob), n), 2001)
    bob.ask('verify club ' + shlex.quote('anna/' + ODD))
    yield bob, 'damaged'
    publish(anna, bob, write(album, range(30), 2))
    anna.do(wait_problem(anna, 'mass_change')['command'])
    check(tree(album) == good, 'what the repair has put into the trash is given to nobody')


def mass_change_of_author(lab, anna, bob):
    album = share(lab, anna, bob)
    good = tree(album)
    encrypt(anna, bob, album)
    wait_problem(bob, 'mass_change')
    warnings = bob.log().count('To undo it')
    yield anna, 'mass_change'
    wait_for(lambda: tree(copy(bob)) == tree(album) == good and not problems(bob), 'the repair')
    publish(anna, bob, write(album, range(1), 3))
    check(not problems(anna) + problems(bob) and bob.log().count('To undo it') == warnings,
          'neither the repair nor the next edit raises an alarm')


def mass_change_of_follower(lab, anna, bob):
    album = share(lab, anna, bob)
    good = tree(album)
    encrypt(anna, bob, album)
    anna.stop()
    yield bob, 'mass_change'
    check(tree(copy(bob)) == good, 'his folder is as it was')


def continued(lab, anna, bob):
    cat = lab.member('cat', 'club', anna)
    album = write(lab.path(ODD), range(3), 1)
    dan = lab.member('dan', 'club', anna)
    dan.do('upload_file %s club' % shlex.quote(album))
    for member in bob, cat:
        member.do('follow club %s --into %s' % (shlex.quote('dan/' + ODD), member.home))
        wait_for(lambda: tree(copy(member)) == tree(album), 'the album')
    anna.do('remove_member club dan')
    wait_for(lambda: 'removed dan' in cat.log(), 'the news')
    cat.do('upload_file %s club --watch' % shlex.quote(write(copy(cat), range(3, 4), 1)))
    yield bob, 'continued'
    wait_for(lambda: tree(copy(bob)) == tree(copy(cat)), 'her version in his folder')


def unlisted(lab, anna, bob):
    dan = lab.member('dan', 'club', anna)
    album = write(lab.path(ODD), range(3), 1)
    dan.do('upload_file %s club' % shlex.quote(album))
    bob.do('download_file club ' + shlex.quote('dan/' + ODD))
    dan.do('upload_file %s club' % shlex.quote(write(album, range(3, 4), 1)))
    wait_for(lambda: bob.do('list_files club')[0]['update'], 'the news')
    anna.do('remove_member club dan')
    yield bob, 'unlisted'
    check([f['publisher'] for f in anna.do('list_files club')] == ['bob'], 'it is listed again')


def disk_full(lab, anna, bob):
    anna.do('upload_file %s club' % shlex.quote(make_file(lab.path(ODD), 3 << 20)))
    subprocess.run(['mount', '-t', 'tmpfs', '-o', 'size=1m', 'tmpfs', bob.home], check=True)
    try:
        bob.do('follow club --into ' + bob.home)
        yield bob, 'disk_full'
        subprocess.run(['mount', '-o', 'remount,size=64m', bob.home], check=True)
        wait_for(lambda: os.path.exists(copy(bob)), 'the download')
    finally:
        subprocess.run(['umount', '-l', bob.home], check=True)


def other_tracker(lab, anna, bob):
    bob.do('list_files club')
    lab.tracker.stop()
    os.rename(lab.tracker.data, lab.path('kept'))
    lab.tracker = Tracker(lab, lab.tracker.port)
    yield bob, 'other_tracker'
    # The restarted engine warns once, at its first contact. This command waits for that.
    check('old_list' in bob.ask('list_files club')['warnings'], 'the first list is a stored one')
    check(bob.ask('list_files club').get('warnings') == ['old_list'], 'the stored list stands in')
    lab.tracker.stop()
    shutil.rmtree(lab.tracker.data)
    os.rename(lab.path('kept'), lab.tracker.data)
    lab.tracker.start()
    bob.ask('tracker retry')
    wait_tracker(bob)


def two_histories(lab, anna, bob):
    anna.do('set_role club bob admin')
    for name in 'cat', 'dan':
        lab.member(name, 'club', anna).stop()
    bob.stop()
    operate(lab, 'backup')
    anna.do('remove_member club cat')
    anna.stop()
    restore_tracker(lab, [])
    bob.start()
    bob.do('remove_member club dan')
    bob.stop()
    anna.start()
    yield anna, 'two_histories'


def not_stored(lab, anna, bob):
    anna.do('upload_file %s club' % shlex.quote(make_file(lab.path(ODD), 10)))
    anna.stop()
    os.rename(anna.state, lab.path('profile'))
    os.mkdir(anna.state)
    subprocess.run(['mount', '-t', 'tmpfs', '-o', 'size=2m', 'tmpfs', anna.state], check=True)
    try:
        shutil.copytree(lab.path('profile'), anna.state, dirs_exist_ok=True)
        with contextlib.suppress(OSError):
            make_file(anna.state + '/fill', 2 << 20)
        anna.start()
        anna.do('stop_share club ' + shlex.quote('anna/' + ODD))
        yield anna, 'not_stored'
        os.unlink(anna.state + '/fill')
    finally:
        subprocess.run(['umount', '-l', anna.state], check=True)


def hosting(lab, anna, bob):
    os.mkdir(anna.state + '/tracker', 0o700)
    conf = anna.state + '/tracker/p2p-tracker.conf'
    with open(conf, 'w') as f:
        f.write('listen = 127.0.0.1:%d\nhttp = off\n' % reserve_port())
    anna.do('host start')
    try:
        subprocess.run([os.path.join(BUILD, 'p2p-tracker'), 'stop', '--config', conf, '--data-dir',
                        anna.state + '/tracker'], check=True)
        wait_problem(anna, 'no_tracker')
        check(shell(anna, 'p2ptui status --alive').returncode == 8, '--alive fails too')
        yield anna, 'no_tracker'
    finally:
        anna.do('host stop')


def play(plant: Callable, lab: Lab, anna: Client, bob: Client) -> None:
    if plant in (disk_full, not_stored) and not may_mount(plant.__name__):
        return
    for member in anna, bob:
        record_alerts(member)
    story = plant(lab, anna, bob)
    member, kind = next(story)
    entry = wait_problem(member, kind)
    wait_for(lambda: alerts(member, entry), 'the alert')
    if plant not in (hosting, not_stored):  # a start ends those
        restart(member)
    again = wait_problem(member, kind)
    printed = shell(member, 'p2ptui status')
    check(printed.returncode == 8 and all(again[key] == entry[key] for key in ('id', 'since')),
          '%s: status fails, also after a restart' % plant.__name__)
    if entry['command'] is not None:
        line = next(line for line in printed.stdout.splitlines() if line.startswith('    p2ptui'))
        check(shlex.split(line)[1:] == again['argv'], 'argv has the same words: ' + line)
        done = shell(member, line)
        check(done.returncode == 0, 'the advice works: %s %s' % (line, done.stderr))
    next(story, None)
    wait_for(lambda: not problems(member) and len(alerts(member, entry)) > 1,
             plant.__name__ + ' to end')
    check(alerts(member, entry) == [True, False] and not os.path.exists(member.home + '/hit'),
          'one alert when it comes, and one when it goes')


def main() -> None:
    try_namespace()
    for plants in ((logged_out, removed, vanished, over_max, occupied, overwritten_by_ransomware),
                   (served_and_away, decayed, renamed_by_ransomware, mass_change_of_author,
                    mass_change_of_follower, two_histories),
                   (continued, unlisted, disk_full, other_tracker, not_stored, hosting)):
        run_parts(*(functools.partial(play, plant) for plant in plants))


run(main)
