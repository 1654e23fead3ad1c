#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A backup is a copy with a row of its own: it is listed, resumed, checked and offered, and it
leaves the main copy alone."""
import os
import re
import shutil
import subprocess

from backloglib import run_parts
from clientlib import BUILD, Client, Lab, Staging, check, make_file, run, sha256, wait_for
from placelib import fill, listed, mounts, plugged, tree, try_namespace, wait_sharing
from profilelib import journal_size, rows
from samplelib import restart_decaying


def copies(client: Client) -> dict:
    return {row['path']: row for row in client.do('show_downloads --all')}


def roles(client: Client) -> dict:
    return {path: row['main'] for path, row in copies(client).items()}


def publish(anna: Client, source: str, sizes: dict) -> str:
    return anna.do('upload_file %s club' % fill(source, sizes))[0]['hash']


def from_shell(client: Client, line: str, *options: str) -> subprocess.CompletedProcess:
    return subprocess.run([BUILD + '/p2ptui', '--config', client.lab.config, '--state-dir',
                           client.state, *options, '-c', line], capture_output=True, text=True)


@mounts
def edited_main_copy(lab: Lab, anna: Client, bob: Client) -> None:
    source, home, stick = lab.path('album'), bob.home + '/album', lab.path('stick', 'album')
    publish(anna, source, {'large': 1 << 20, 'rotated': 5000})
    bob.do('follow club --into ' + bob.home)
    wait_for(lambda: tree(home) == tree(source), 'the album')
    mine = sha256(make_file(home + '/rotated', 4000))
    sent = anna.transfer('album')['total_up']
    with plugged(lab, 'ext4', lab.path('stick')):
        bob.do('download_file club album %s/' % lab.path('stick'))
        check(tree(stick) == tree(source) and sha256(home + '/rotated') == mine,
              'the backup is what was published, and the edit stays')
        check(anna.transfer('album')['total_up'] - sent <= 5000, 'only the edited file was sent')
        check(roles(bob) == {home: True, stick: False}, 'the main copy stays so')
        check([row['path'] for row in bob.do('show_downloads')] == [home]
              and len(bob.do('list')) == 1, 'the old listings have no further copy')
        saved = tree(stick)
        publish(anna, source, {'new': 10})
        wait_for(lambda: os.path.exists(home + '/new'), 'the rule to go on at home')
        bob.do('remove club album')
        check(tree(stick) == saved and roles(bob) == {stick: False},
              'neither the rule nor remove changes the backup, and it is not promoted')
        check('--at ' + stick in bob.refused('info club album', 'not_found'), 'but it is named')
        bob.do('list')  # its last command gives the exit status
        check(subprocess.run(['umount', lab.path('stick')]).returncode == 0, 'no file is open')


def same_disk(lab: Lab, anna: Client, bob: Client) -> None:
    source, first, second = lab.path('album'), bob.home + '/album', lab.path('second', 'album')
    publish(anna, source, {'a': 10, 'b': 20})
    bob.do('download_file club album')
    make_file(first + '/a', 11)
    part = lab.path('part', 'album')
    from_shell(bob, 'download_file club album %s/ --only b' % lab.path('part'))
    check(os.listdir(part) == ['b'] and roles(bob) == {first: True, part: False},
          '--only fetches nothing else, and leaves the main role where it is')
    bob.do('forget club album --at ' + part)
    said = from_shell(bob, 'download_file club album %s/' % lab.path('second')).stderr
    check(said.count('the main copy is now ' + second) == 1,
          'on its own disk a changed copy is replaced, and the answer says so: ' + said)
    check(first in from_shell(bob, 'show_downloads --all').stdout, 'the table has the places')
    check(roles(bob) == {first: False, second: True}, 'the earlier place keeps its row')
    os.symlink(lab.path('second'), lab.path('link'))
    bob.do('download_file club album %s/' % lab.path('link'))
    check(len(roles(bob)) == 2, 'a place is the same through a link')


def selections(lab: Lab, anna: Client, bob: Client) -> None:
    source, home, stick = lab.path('album'), bob.home + '/album', lab.path('stick', 'album')
    publish(anna, source, {'2025/a': 10, '2026/b': 20})
    bob.do('download_file club album --only 2026')
    bob.do('download_file club album %s/' % lab.path('stick'))
    check(tree(stick) == tree(source) and list(tree(home)) == ['2026/b']
          and bob.transfer('album')['partial'], 'a whole backup leaves the selection at home')


@mounts
def at_a_place(lab: Lab, anna: Client, bob: Client) -> None:
    source, home, stick = lab.path('album'), bob.home + '/album', lab.path('stick', 'album')
    publish(anna, source, {'a': 70000, 'b': 20})
    bob.do('download_file club album')
    with plugged(lab, 'ext4', lab.path('stick')) as disk:
        bob.do('download_file club album %s/' % lab.path('stick'))
        check(bob.do('info club album --at ' + stick)['path'] == stick, 'info')
        bob.do('verify club album --at %s/' % stick)
        check(stick in bob.refused('verify club album --at ' + lab.path('stick'), 'not_found'),
              'a wrong place is answered with a right one')
        make_file(stick + '/a', 70000, 'damage')
        bob.do('verify club album')
        advice = bob.refused('verify club album --at ' + stick, 'verify')
        anna.stop()
        bob.do('verify club album --repair ' + re.search('--at .*(?= to that)', advice)[0])
        check(tree(stick) == tree(source), 'it is repaired from the main copy')
        bob.do('remove club album --at ' + stick)
        check(not os.path.exists(stick) and tree(home) == tree(source), 'remove --at')
        disk.unplug()
        check('plug' in bob.refused('undo', 'not_found'), 'undo needs the disk')
        disk.plug(lab.path('stick'))
        bob.do('undo')
        disk.unplug()
        bob.stop()
        told = len(bob.log())
        bob.start()
        wait_for(lambda: copies(bob)[stick]['cause'] == 'away', 'the row to be away')
        check(copies(bob)[stick]['state'] == 'stopped', 'it has not failed')
        for command in 'pause', 'resume', 'clear', 'verify club album':
            bob.do(command)
        check('unavailable' not in bob.log()[told:], 'an absent backup is no error')
        check('no disk' in bob.ask('download_file club album %s/' % lab.path('stick'))
              ['error']['message'] and os.listdir(lab.path('stick')) == [],
              'nothing is written into the mount point')
        bob.do('forget club album --at ' + stick)
        check(roles(bob) == {home: True}, 'forget --at ends it')
        disk.plug(lab.path('stick'))
        check(tree(stick) == tree(source), 'and its files stay')


def interrupted(lab: Lab, anna: Client, bob: Client) -> None:
    source = lab.path('album')
    publish(anna, source, {'small': 10, 'large': 4 << 20})
    bob.do('download_file club album --only small')
    killed, ended = lab.path('killed', 'album'), lab.path('ended', 'album')
    bob.do('limit down 200K')
    bob.send('download_file club album %s/' % lab.path('killed'))
    wait_for(lambda: journal_size(bob) > 200, 'some pieces')
    bob.kill()
    bob.start()
    bob.do('limit down off')
    wait_for(lambda: tree(killed) == tree(source), 'the download to go on after a kill')

    publish(anna, source, {'later': 4 << 20})
    bob.do('limit down 10K')
    done = from_shell(bob, 'download_file club album %s/' % lab.path('ended'), '--timeout', '2')
    check(done.returncode == 7 and 'the same command' in done.stderr, 'a timeout: ' + done.stderr)
    wait_for(lambda: copies(bob)[ended]['state'] == 'paused', 'it to end with its command')
    bob.do('limit down off')
    bob.do('resume')
    check(copies(bob)[ended]['state'] == 'paused', 'resume does not mean it')
    bob.do('download_file club album %s/' % lab.path('ended'))
    check(tree(ended) == tree(source) and not os.path.exists(Staging(ended)),
          'the same command goes on with it')


def offered(lab: Lab, anna: Client, bob: Client) -> None:
    carl = lab.member('carl', 'club', anna)
    for size, day in enumerate(('mon', 'tue', 'copy-of-tue'), 1):
        if size < 3:
            anna.do('upload_file %s club' % make_file(lab.path('dump'), 1000 * size, day))
        bob.do('download_file club dump ' + lab.path(day))
    anna.do('wait club dump --copies 2')
    check([row['user'] for row in anna.do('copies club dump')].count('bob') == 1,
          'two further copies count once')
    anna.do('stop_share club dump')
    bob.stop()
    bob.start()
    carl.do('download_file club dump')
    check(sha256(carl.home + '/dump') == sha256(lab.path('dump')), 'a further copy gives it')
    carl.do('remove club dump')
    bob.do('stop_share club dump')
    wait_for(lambda: listed(anna)['dump']['seeders'] == 0, 'it to end with the main copy')
    check({row['state'] for row in copies(bob).values()} == {'stopped'}, 'its row says so')
    bob.do('resume club dump')
    wait_for(lambda: listed(anna)['dump']['seeders'] == 1, 'it to begin with the main copy')
    os.remove(lab.path('mon'))
    bob.ask('verify club dump')
    bob.do('stop_share club dump')
    wait_for(lambda: listed(anna)['dump']['seeders'] == 0, 'a missing main copy to end it too')
    bob.stop()
    bob.start()
    check(from_shell(carl, 'download_file club dump', '--timeout', '2').returncode == 7,
          'also after a restart')


def background_check(lab: Lab, anna: Client, bob: Client) -> None:
    stick = lab.path('stick', 'album')
    publish(anna, lab.path('album'), {'rots': 300000})
    bob.do('download_file club album')
    bob.do('download_file club album %s/' % lab.path('stick'))
    wait_for(lambda: b'scrub' in rows(bob, 'meta'), 'the first look')
    inode = os.stat(stick + '/rots').st_ino
    os.symlink(stick + '/rots', lab.path('bob.rot'))
    restart_decaying(lab, bob, 31)
    wait_for(lambda: '--at ' + stick in bob.log(), 'the background check to name the place')
    check(os.stat(stick + '/rots').st_ino == inode and os.listdir(lab.path('stick')) == ['album'],
          'it only reports')
    wait_sharing(bob, 'album')


@mounts
def two_sticks(lab: Lab, anna: Client, bob: Client) -> None:
    source, point = lab.path('docs'), lab.path('usb')
    publish(anna, source, {str(n): 5000 for n in range(6)})
    with plugged(lab, 'exfat', point, 'even') as even:
        even.unplug()
        with plugged(lab, 'exfat', point, 'odd') as odd:
            odd.unplug()
            for week, stick in enumerate((even, odd) * 2):
                bob.do('download_file club docs')
                stick.plug(point)
                bob.do('download_file club docs %s/' % point)
                check(tree(point + '/docs') == tree(source), 'the backup of week %d' % week)
                stick.unplug()
                os.remove('%s/%d' % (source, week))
                publish(anna, source, {'5': 6000 + week})


@mounts
def kept_download(lab: Lab, anna: Client, bob: Client) -> None:
    source, home, stick = lab.path('album'), bob.home + '/album', lab.path('stick', 'album')
    publish(anna, source, {'a': 10})
    bob.do('download_file club album')
    with plugged(lab, 'bind', lab.path('stick')) as disk:
        bob.do('download_file club album %s/' % lab.path('stick'))
        disk.unplug()
        publish(anna, source, {'b': 10})
        advice = bob.ask('download_file club album %s/' % lab.path('stick'))['error']['message']
        bob.do('follow club album --once')
        bob.do('verify club album')
        check(tree(home) == tree(source) and len(bob.do('show_downloads --all')) == 2,
              'a backup that waits for its disk hinders nothing at home')
        bob.do('forget club album ' + re.search('--at .*(?= ends)', advice)[0])
        disk.plug(lab.path('stick'))
        check(bob.do('verify club album --at ' + stick)[0]['reason'] == 'older version',
              'the advice ends it, and the backup says that it is old')


def main_copy_is_missing(lab: Lab, anna: Client, bob: Client) -> None:
    source, home, stick = lab.path('album'), bob.home + '/album', lab.path('stick', 'album')
    publish(anna, source, {'a': 10})
    bob.do('download_file club album')
    os.rename(home, home + '-aside')
    publish(anna, source, {'b': 10})
    said = from_shell(bob, 'download_file club album %s/' % lab.path('stick')).stderr
    os.rename(home + '-aside', home)
    check(roles(bob) == {home: False, stick: True} and 'the main copy is now' in said,
          'the new place takes over, and the answer says so')


@mounts
def killed_on_other_stick(lab: Lab, anna: Client, bob: Client) -> None:
    source, point = lab.path('album'), lab.path('usb')
    publish(anna, source, {'a': 10})
    bob.do('download_file club album')
    with plugged(lab, 'bind', point, 'old') as old:
        bob.do('download_file club album %s/' % point)
        saved = tree(point)
        old.unplug()
        with plugged(lab, 'bind', point, 'new') as new:
            bob.do('download_file club album %s/' % point)
            publish(anna, source, {'a': 4 << 20})
            bob.do('limit down 100K')
            bob.send('download_file club album %s/' % point)
            wait_for(lambda: journal_size(bob) > 200, 'some pieces')
            bob.kill()
            new.unplug()
        old.plug(point)
        bob.start()
        wait_for(lambda: copies(bob).get(point + '/album', {}).get('size') == 10, 'its old row')
        check(tree(point) == saved, 'a download goes on only on its own disk')


def no_holder(lab: Lab, anna: Client, bob: Client) -> None:
    source, carl = lab.path('album'), lab.member('carl', 'club', anna)
    publish(anna, source, {'x': 10, 'y': 20})
    bob.do('download_file club album --only x')
    make_file(source + '/y', 21, 'unshared')
    check("'share'" in anna.refused('download_file club album %s/' % lab.path('own'), 'verify'),
          'a backup of an original does not wait for its unshared changes')
    anna.do('stop_share club album')
    bob.send('download_file club album %s/ --only y' % lab.path('stick'))
    wait_for(lambda: os.path.exists(Staging(lab.path('stick', 'album'))), 'the download')
    carl.do('download_file club album --only x')
    print('ok: a stalled backup leaves the main copy on offer')
    bob.kill()
    anna.do('list')  # its last command gives the exit status


def newer_than_main_copy(lab: Lab, anna: Client, bob: Client) -> None:
    source, stick = lab.path('album'), lab.path('stick', 'album')
    publish(anna, source, {'a': 10})
    bob.do('download_file club album')
    publish(anna, source, {'b': 11})
    row, = bob.do('download_file club album %s/' % lab.path('stick'))
    check(row['reused'] == 10, 'what has not changed comes from the older main copy')
    saved = tree(stick)
    publish(anna, source, {'a': 12})
    bob.do('list_files club --fresh')
    anna.stop()
    lab.tracker.stop()
    bob.ask('download_file club album %s/ --adopt' % lab.path('stick'))
    check(tree(stick) == saved and stick in copies(bob),
          'without a tracker a backup gets no older version')


def stale_order(lab: Lab, anna: Client, bob: Client) -> None:
    bob.do('follow club --into ' + bob.home)
    lab.tracker.stop()
    bob.ask('download_file club album %s/' % bob.home)
    lab.tracker.start()
    for client in anna, bob:
        client.do('tracker retry')
    wait_for(lambda: bob.transfer('album')['state'] == 'failed', 'the order to be refused')
    wait_for(lambda: anna.ask('list_files club --fresh')['ok'], 'the tracker')
    publish(anna, lab.path('album'), {'a': 10})
    wait_for(lambda: [row['state'] for row in copies(bob).values()] == ['sharing'], 'one row')
    make_file(bob.home + '/album/a', 10, 'damage')
    bob.do('verify club album --repair')
    check(tree(bob.home + '/album') == tree(lab.path('album')), 'a refused order hides no copy')


def folder_became_file(lab: Lab, anna: Client, bob: Client) -> None:
    top = fill(lab.path('top'), {'notes/a': 10, 'stays': 20})
    anna.do('serve %s club' % top)
    bob.do('follow club --into ' + bob.home)
    wait_for(lambda: tree(bob.home) == tree(top), 'the directory')
    bob.stop()
    shutil.rmtree(top + '/notes')
    make_file(top + '/notes', 30)
    wait_for(lambda: set(listed(anna)) == {'notes', 'stays'}, 'the file to be published')
    bob.start()
    wait_for(lambda: tree(bob.home).get('notes') == sha256(top + '/notes'), 'the file')


def main() -> None:
    run_parts(edited_main_copy, same_disk, selections, at_a_place, interrupted, offered)
    run_parts(background_check, two_sticks, stale_order, folder_became_file, no_holder)
    run_parts(kept_download, main_copy_is_missing, killed_on_other_stick, newer_than_main_copy)


try_namespace()
run(main)
