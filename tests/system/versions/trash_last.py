#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""`remove` takes copies through the trash, where they stay unless another computer confirms one.
On a full disk the advice frees space."""
import contextlib
import os
import re
import shutil
import signal
import time
from typing import Iterator

from backloglib import run_parts
from clientlib import Client, Lab, check, freeze, make_file, run, sha256, wait_for
from folderlib import works
from keeplib import Album, get, trashed
from placelib import mounts, tree, try_namespace
from statuslib import entries, pass_days, restart, shell, wait_problem

MIB = 1 << 20


def later(lab: Lab, bob: Client, days: int) -> None:
    """The trash believes a date after a second start."""
    pass_days(lab, bob, days)
    bob.do('trash')
    restart(bob)


def remove(member: Client, words: str = 'album') -> str:
    done = shell(member, 'p2ptui remove club ' + words)
    check(done.returncode == 0, done.stderr)
    return done.stdout + done.stderr


def follow_advice(member: Client, text: str) -> None:
    commands = re.findall(r"'(trash --empty [^']*)'", text)
    check(commands, 'it names a command: ' + text)
    for command in commands:
        done = shell(member, 'p2ptui ' + command)
        check(done.returncode == 0, command + ': ' + done.stderr)


def leave_alone(anna: Client, bob: Client, name: str = 'album') -> None:
    anna.do('forget club ' + name)
    wait_for(lambda: all(row['own'] for row in bob.do('copies club ' + name)), 'the last copy')


def wait_other_copy(member: Client) -> None:
    """Until the tracker has heard of the other copy, it asks nobody."""
    wait_for(lambda: not all(row['own'] for row in member.do('copies club album')), 'another copy')


def retentions(member: Client) -> set[str]:
    return {row['retention'] for row in member.do('trash')}


def last_version(lab: Lab, anna: Client, bob: Client) -> None:
    album = Album(lab, anna, 'sub/a.jpg')
    os.symlink('0.jpg', album.path + '/best')
    album.change()
    copy = get(bob)
    whole = tree(copy)
    wait_other_copy(bob)
    check('undo' in remove(bob) and retentions(bob) == {'expires'}, 'another copy is confirmed')
    bob.do('undo')
    check(tree(copy) == whole and not trashed(bob), 'undo takes it from the trash')
    leave_alone(anna, bob)
    check('30 days' in remove(bob) and not os.path.exists(copy), 'the last copy is removed')
    check(retentions(bob) == {'last_copy'}, 'to the trash')
    bob.do('undo')
    check(tree(copy) == whole and not trashed(bob), 'undo takes it from there')
    remove(bob)
    bob.do('set download.trash-days 0')
    bob.do('set download.trash-yields on')
    later(lab, bob, 29)
    bob.do('restore %s/sub' % copy)
    check(tree(copy) == {'sub/a.jpg': whole['sub/a.jpg']} and 'best' in trashed(bob),
          'it outlasts both settings')
    later(lab, bob, 31)
    check(not trashed(bob), 'and then expires')


def freed_now(lab: Lab, anna: Client, bob: Client) -> None:
    Album(lab, anna)
    get(bob)
    leave_alone(anna, bob)
    said = remove(bob)
    check(re.search(r'30 days \(\d.* KiB\)', said), 'the answer gives the size: ' + said)
    spared = bob.do('trash --empty')
    check(len(spared) == 20 == len(trashed(bob)), 'without --all, --empty spares a last copy')
    bob.do('undo')
    remove(bob)
    follow_advice(bob, said)
    check(not trashed(bob), 'the command in the answer frees the space')
    bob.refused('undo', 'not_found')
    bob.do('list')  # its last command gives the exit status


def confirmed(lab: Lab, anna: Client, bob: Client) -> None:
    Album(lab, anna)
    get(bob)
    wait_other_copy(bob)
    bob.do('set download.trash-days 0')
    remove(bob)
    rows = bob.do('trash')
    check(len(rows) == 20 and all(0 < row['until'] - time.time() <= 600 for row in rows),
          'no setting shortens the ten minutes of undo')
    total = re.search(r'The trash holds ([\d.]+) KiB', shell(bob, 'p2ptui trash 2>&1').stdout)
    check(total and abs(float(total[1]) - sum(row['size'] for row in rows) / 1024) < 1,
          'the total counts the files that are listed')
    bob.do('set download.trash-days 30')
    pass_days(lab, bob, 11 / 1440)
    wait_for(lambda: not any(os.path.exists(row['place']) for row in rows), 'the expiry')
    bob.refused('undo', 'not_found')
    bob.do('list')  # its last command gives the exit status


def listed_only(lab: Lab, anna: Client, bob: Client) -> None:
    """The tracker lists a copy that nobody can confirm."""
    album = Album(lab, anna)
    get(bob)
    wait_other_copy(bob)
    anna.stop()
    check('30 days' in remove(bob), 'a computer that was just seen does not count')
    bob.do('undo')
    anna.start()
    wait_for(lambda: any(row['online'] and not row['own'] for row in bob.do('copies club album')),
             'the seeder')
    shutil.rmtree(album.path)
    check('30 days' in remove(bob), 'nor does a seeder whose files are gone')
    bob.do('undo')
    lab.tracker.stop()
    check('30 days' in remove(bob) and retentions(bob) == {'last_copy'}, 'nor a silent group')


def interrupted_question(lab: Lab, anna: Client, bob: Client) -> None:
    def begin_removal() -> None:
        bob.send('remove club album')
        wait_for(lambda: not os.path.exists(copy), 'the move to the trash')

    Album(lab, anna)
    copy = get(bob)
    whole = tree(copy)
    wait_other_copy(bob)
    freeze(anna.process)
    begin_removal()
    check(shell(bob, 'p2ptui undo').returncode == 0, 'undo need not wait for the answer')
    anna.process.send_signal(signal.SIGCONT)
    check(bob.answer()['ok'] and tree(copy) == whole, 'and a late confirmation changes nothing')
    freeze(anna.process)
    begin_removal()
    bob.kill()
    anna.process.send_signal(signal.SIGCONT)
    pass_days(lab, bob, 1)
    check(retentions(bob) == {'last_copy'}, 'after a kill the files stay')
    bob.do('restore ' + copy)
    check(tree(copy) == whole, 'and can be restored')


def without_engine(lab: Lab, anna: Client, bob: Client) -> None:
    """The command's own engine asks, and reports the removal before it ends."""
    Album(lab, anna)
    for command, words in ('remove', 'undo'), ('forget', ''):
        get(bob)
        wait_other_copy(anna)
        bob.stop()
        done = shell(bob, 'p2ptui %s club album' % command)
        check(done.returncode == 0 and words in done.stdout + done.stderr, done.stderr)
        wait_for(lambda: all(row['own'] for row in anna.do('copies club album')), 'the report')
        bob.start()


def unpublished_edits(lab: Lab, anna: Client, bob: Client) -> None:
    album = Album(lab, anna)
    get(bob)
    wait_other_copy(anna)
    edit = sha256(make_file(album.path + '/3.jpg', 700, 'edit'))
    said = remove(anna, 'album --delete')
    check(not os.path.exists(album.path), 'the original is gone')
    later(lab, anna, 400)
    check([sha256(row['place']) for row in anna.do('trash --empty')] == [edit],
          'only its edit is in the trash, and stays')
    follow_advice(anna, said)
    check(not trashed(anna), 'until the command in the answer deletes it')
    check('for good' in said and 'No other computer' not in said, said)


def edited_last_copy(lab: Lab, anna: Client, _: Client) -> None:
    make_file(Album(lab, anna).path + '/3.jpg', 700, 'edit')
    said = remove(anna, 'album --delete')
    check(all(words in said for words in ('No other computer', 'edits', 'for good')),
          'the answer says all that its command deletes: ' + said)
    follow_advice(anna, said)
    check(not trashed(anna), 'and the command frees the space')


@contextlib.contextmanager
def small_disk(path: str, size: str) -> Iterator[str]:
    os.makedirs(path, exist_ok=True)
    check(works('mount', '-t', 'tmpfs', '-o', 'size=' + size, 'tmpfs', path), 'a small disk')
    try:
        yield path
    finally:
        works('umount', '-l', path)


def fill(disk: str) -> None:
    with contextlib.suppress(OSError), open(disk + '/fill', 'ab', 0) as f:
        while True:
            f.write(bytes(4096))


def publish(anna: Client, name: str, seed: int) -> str:
    path = make_file(anna.home + '/' + name, 3 * MIB, '%s %d' % (name, seed))
    anna.do('upload_file %s club' % path)
    return sha256(path)


def arrives(path: str, digest: str) -> None:
    wait_for(lambda: os.path.exists(path) and sha256(path) == digest, 'the update')


def fill_with_profile(member: Client, disk: str) -> None:
    """While it is stopped, since a WAL that has had a commit keeps its room."""
    member.do('list')
    member.stop()
    fill(disk)
    member.start()
    member.do('show_downloads')


def over_max(lab: Lab, anna: Client, bob: Client) -> None:
    into = lab.path('limited')
    bob.do('follow club --max 7M --into ' + into)
    for seed in range(2):
        arrives(into + '/log', publish(anna, 'log', seed))
    digest = publish(anna, 'log', 2)
    wait_for(lambda: 'the trash takes' in (bob.do('follows')[0]['reason'] or ''), 'the advice')
    follow_advice(bob, bob.do('follows')[0]['reason'])
    arrives(into + '/log', digest)
    bob.do('unfollow club')


@mounts
def full_disk(lab: Lab, anna: Client, bob: Client) -> None:
    with small_disk(lab.path('small'), '24m') as disk:
        for name, option in ('photo', '--keep'), ('log', ''):
            for seed in range(3):
                publish(anna, name, seed)
                bob.do('download_file club %s %s/ %s' % (name, disk, option))
        bob.do('follow club log --into ' + disk)
        fill(disk)
        digest = publish(anna, 'log', 3)
        entry = wait_problem(bob, 'disk_full')
        check(' of log' in entry['message'] and '--all' not in entry['message'], entry['message'])
        check(shell(bob, 'p2ptui ' + entry['command']).returncode == 0, 'its command works')
        arrives(disk + '/log', digest)
        bob.do('set download.trash-yields on')
        wait_for(lambda: not entries(bob, 'disk_full'), 'the problem to end')
        bob.do('trash --empty')
        fill(disk)
        digest = publish(anna, 'log', 4)
        entry = wait_problem(bob, 'disk_full')
        check(len(bob.do('trash')) == 2 and not entry['command']
              and ' of photo' in entry['message'],
              'archived files do not yield, and the status names their item: %s' % entry)
        follow_advice(bob, entry['message'])
        arrives(disk + '/log', digest)


@mounts
def last_copy_on_full_disk(lab: Lab, anna: Client, bob: Client) -> None:
    with small_disk(lab.path('small'), '24m') as disk:
        for name in 'last', 'log':
            publish(anna, name, 0)
            bob.do('download_file club %s %s/' % (name, disk))
        leave_alone(anna, bob, 'last')
        remove(bob, 'last')
        bob.do('follow club log --into ' + disk)
        fill(disk)
        publish(anna, 'log', 1)
        entry = wait_problem(bob, 'disk_full')
        check('nowhere else' in entry['message'] and 'old files' not in entry['message']
              and not entry['command'], 'a last copy is not called old files: %s' % entry)
        follow_advice(bob, entry['message'])
        check(not bob.do('trash'), 'its command frees the space')


@mounts
def unplugged(lab: Lab, anna: Client, bob: Client) -> None:
    stick = lab.path('stick')
    os.mkdir(stick)
    Album(lab, anna)
    with small_disk(lab.path('medium'), '24m') as disk:
        check(works('mount', '--bind', disk, stick), 'the disk is plugged in')
        copy = get(bob, stick + '/')
        whole = tree(copy)
        remove(bob)
        check(works('umount', '-l', stick), 'the disk is unplugged')
        check('plug' in bob.refused('undo', 'not_found'), 'undo needs the disk of its bin')
        check(works('mount', '--bind', disk, stick), 'the disk is back')
        bob.do('undo')
        check(tree(copy) == whole, 'then undo restores the files')
        works('umount', '-l', stick)


@mounts
def full_profile(lab: Lab, anna: Client, _: Client) -> None:
    with small_disk(lab.path('cora'), '32m') as disk:
        cora = lab.member('cora', 'club', anna)
        check(cora.state.startswith(disk), 'the profile is on the small disk')
        into = disk + '/into'
        for name, seed in ('last', 0), ('log', 0), ('log', 1), ('log', 2):
            publish(anna, name, seed)
            cora.do('download_file club %s %s/' % (name, into))
        cora.do('follow club log --into ' + into)
        fill_with_profile(cora, disk)
        done = shell(cora, 'p2ptui remove club last')
        check(done.returncode != 0 and 'space' in done.stderr and '--delete' in done.stderr
              and os.path.exists(into + '/last'), 'remove refuses: ' + done.stderr)
        digest = publish(anna, 'log', 3)
        follow_advice(cora, wait_for(lambda: [entry['message'] for entry in cora.do('status')
                                              if 'trash' in entry['message']], 'the advice')[0])
        arrives(into + '/log', digest)
        fill_with_profile(cora, disk)
        check('for good' in remove(cora, 'last --delete') and not os.path.exists(into + '/last'),
              'with --delete it deletes at once')
        cora.stop()


def main() -> None:
    try_namespace()
    run_parts(last_version, freed_now, confirmed, listed_only, interrupted_question, without_engine)
    run_parts(unpublished_edits, edited_last_copy, over_max, full_disk, last_copy_on_full_disk,
              unplugged, full_profile)


run(main)
