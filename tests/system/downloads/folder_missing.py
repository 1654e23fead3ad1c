#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Files that nobody can give hold no folder back: the others get their names,
the missing ones are named, and the download goes on when they can be had."""
import json
import os
import subprocess

from clientlib import BUILD, DEADLINE, Lab, Staging, check, make_file, run, sha256, wait_for

SIZES = {'a.jpg': 100000, 'b.jpg': 100000, 'edited.jpg': 100000, 'empty': 0,
         'sub/c.jpg': 300000, 'sub/deleted.jpg': 5000}
LATE = ['edited.jpg', 'sub/deleted.jpg']
EARLY = sorted(set(SIZES) - set(LATE))


def tree(top):
    paths = [os.path.join(folder, name) for folder, _, names in os.walk(top) for name in names]
    return {os.path.relpath(path, top): sha256(path) for path in paths}


def fill(top, names):
    for name in names:
        make_file(os.path.join(top, name), SIZES[name], name)


def give_up_waiting(lab, member, seconds=1):
    """A second process asks the member's engine, as a script would."""
    done = subprocess.run(
        [os.path.join(BUILD, 'p2ptui'), '--json', '--config', lab.config, '--state-dir',
         member.state, '--timeout', str(seconds), '-c', 'download_file club photos'],
        stdin=subprocess.DEVNULL, capture_output=True, timeout=DEADLINE)
    check(done.returncode == 7, 'the status says that it is not complete')
    error = json.loads(done.stdout.splitlines()[-1])['error']
    if 'missing' not in error and seconds < 30:  # it ended before it reached the download
        return give_up_waiting(lab, member, 2 * seconds)
    return error


def missing(member):
    return (member.transfer('photos') or {}).get('missing')


def named_everywhere(lab, alice, bob):
    error = give_up_waiting(lab, bob)
    check(error['missing'] == LATE and 'edited.jpg' in error['message'], 'in the answer')
    for command in 'why', 'info':
        answer = bob.do(command + ' club photos')
        check(answer['missing'] == ', '.join(LATE) and 'edited.jpg' in answer['reason'],
              'in ' + command)
    row, = alice.do('list')
    check(row['changed'] == LATE and 'edited.jpg' in row['reason'], "in the sharer's row")
    check(alice.do('info club photos')['changed'] == ', '.join(LATE), 'and her info')


def holder_goes_off(lab, alice, bob):
    top, here = lab.path('slow'), bob.home + '/slow'
    os.mkdir(top)
    for i in range(40):
        make_file('%s/%d' % (top, i), 16000, i)
    alice.do('upload_file %s club' % top)
    bob.do('limit down 32K')
    bob.send('download_file club slow')
    wait_for(lambda: len(tree(Staging(here))) >= 16, 'longer than a stall lasts')
    check(not os.path.exists(here), 'a slow download gets its name only at the end')
    alice.kill()
    wait_for(lambda: 'files are in ' + here in bob.log(), 'the notice')
    before = tree(here)
    check(len(before) >= 16 and before.items() < tree(top).items(), 'its holder went off')
    bob.kill()
    bob.start()
    bob.do('limit down off')
    bob.do('forget club slow')
    alice.start()
    bob.do('download_file club slow')
    check(tree(here) == tree(top), 'forgotten and asked for again, it is completed')


def only_file_comes_back(lab, alice, bob):
    path = lab.path('song')
    make_file(path, 100000, 'song')
    alice.do('upload_file %s club' % path)
    os.rename(path, path + '.away')
    bob.send('download_file club song')
    wait_for(lambda: alice.transfer('song')['state'] == 'failed', 'the loss to be noticed')
    os.rename(path + '.away', path)
    check(bob.answer()['ok'] and sha256(bob.home + '/song') == sha256(path),
          'a single file that is put back is offered again without a command')


def is_named(member, name):
    item = ' club album'
    check(name in member.refused('verify' + item, 'verify'), 'verify names the edit')
    why = member.do('why' + item)
    check(why['cause'] == 'damaged' and why['changed'] == name, 'so does why')
    check(member.do('info' + item)['changed'] == name, 'and info')
    check(member.transfer('album')['changed'] == [name], 'and the row')


def edit_stays_named(lab, alice, bob):
    top, here = lab.path('album'), bob.home + '/album'
    os.makedirs(top + '/hollow')
    fill(top, ['a.jpg', 'b.jpg', 'edited.jpg'])
    alice.do('upload_file %s club' % top)
    bob.do('download_file club album')
    own = sha256(make_file(here + '/edited.jpg', 100000, 'my own'))
    os.remove(here + '/b.jpg')
    bob.refused('download_file club album', 'verify')
    bob.do('forget club album')
    check('edited.jpg' in bob.refused('download_file club album', 'exists'), 'the edit is named')
    is_named(bob, 'edited.jpg')
    bob.do('download_file club album --only a.jpg')
    bob.kill()
    bob.start()
    is_named(bob, 'edited.jpg')
    bob.do('stop_share club album')
    check(bob.do('why club album')['cause'] == 'damaged', 'also when it is not shared')
    bob.do('remove club album --delete')  # its files were there before this download
    check(tree(here) == {'edited.jpg': own}, 'the edit is neither overwritten nor removed')
    bob.do('undo')
    bob.do('resume club album')
    os.remove(here + '/edited.jpg')
    is_named(bob, 'edited.jpg')
    fill(here, ['edited.jpg'])
    row, = bob.do('verify club album')
    check(not row['partial'] and row['changed'] == [], 'put back, it counts again')

    make_file(here + '/a.jpg', 5, 'my own')
    bob.refused('download_file club album', 'verify')
    is_named(bob, 'a.jpg')
    os.remove(here + '/a.jpg')
    bob.do('download_file club album')
    check(tree(here) == tree(top) and bob.do('verify club album')[0]['changed'] == [],
          'moved away, it is downloaded again')


def main():
    with Lab() as lab:
        top = lab.path('photos')
        os.makedirs(top + '/sub')
        fill(top, SIZES)
        os.symlink('a.jpg', top + '/link')
        os.utime(top + '/a.jpg', (10 ** 9, 10 ** 9))
        whole = tree(top)
        alice = lab.member('alice', 'club')
        bob, carol, dave = takers = [
            lab.member(name, 'club', alice) for name in ('bob', 'carol', 'dave')]
        alice.do('upload_file %s club' % top)
        make_file(top + '/edited.jpg', 90000, 2)
        os.remove(top + '/sub/deleted.jpg')
        for member in takers:
            member.send('download_file club photos')
        for member in takers:
            wait_for(lambda: sorted(tree(member.home + '/photos')) == EARLY, 'the names')
        check(not bob.has_answer(), 'complete files have their names; the command waits')
        check(os.stat(bob.home + '/photos/a.jpg').st_mtime == 10 ** 9, 'and their dates')
        bob.kill()
        bob.start()
        wait_for(lambda: missing(bob) == LATE, 'the missing files')
        bob.do('remove club photos')
        check(os.listdir(bob.home) == [], 'remove takes the named files too')
        bob.do('undo')

        for member in takers:
            make_file(member.home + '/photos/a.jpg', 100000, 'my own')
        own = sha256(carol.home + '/photos/a.jpg')
        os.remove(carol.home + '/photos/b.jpg')
        for member in bob, carol:
            member.kill()
            member.start()
        wait_for(lambda: missing(bob) == LATE, 'the missing files after a restart')
        check(bob.transfer('photos')['total_down'] == 0, 'nothing comes twice')
        named_everywhere(lab, alice, bob)

        os.remove(bob.home + '/photos/a.jpg')
        for member in bob, carol:
            member.send('download_file club photos')
        fill(top, LATE)
        check(bob.answer()['ok'], 'a file that was moved out of the way is no obstacle')
        check(tree(bob.home + '/photos') == whole and os.listdir(bob.home) == ['photos'],
              'it goes on by itself, and ends like any download')
        check(missing(bob) == [] and not bob.transfer('photos')['partial'], 'nothing is missing')
        for member in carol, dave:
            check('a.jpg' in member.answer()['error']['message'], 'an edit is reported')
        check(carol.do('why club photos')['changed'] == 'a.jpg', 'and stays named')
        for member in carol, dave:
            here = tree(member.home + '/photos')
            check(here['a.jpg'] == own and all(here[name] == whole[name] for name in LATE),
                  'the edit stays, and the rest arrives')
        edit_stays_named(lab, alice, bob)
        holder_goes_off(lab, alice, bob)
        only_file_comes_back(lab, alice, bob)
        for member in carol, dave:
            member.kill()  # or it ends with the status of that refusal


run(main)
