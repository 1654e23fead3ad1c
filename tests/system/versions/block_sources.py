#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Content that is on this computer does not travel again, unless that would give it away."""
import filecmp
import os
import shutil
import sqlite3

from clientlib import Lab, Staging, check, make_file, run, wait_for

SIZE = 300000


def write(path, seed):
    os.makedirs(os.path.dirname(path), exist_ok=True)
    return make_file(path, SIZE, seed)


def share(client, name, seed, group='lab'):
    path = write(os.path.join(client.home, 'own', name), seed)
    client.do('upload_file %s %s' % (path, group))
    return path


def is_same(a, b):
    if os.path.isdir(a) and os.path.isdir(b):
        return sorted(os.listdir(a)) == sorted(os.listdir(b)) and all(
            is_same(os.path.join(a, name), os.path.join(b, name)) for name in os.listdir(a))
    return os.path.isfile(a) and os.path.isfile(b) and filecmp.cmp(a, b, shallow=False)


def reused(client, original):
    """Download what lies at `original`; the bytes that did not travel."""
    name = os.path.basename(original)
    path = client.do('download_file lab ' + name)[0]['path']
    check(is_same(original, path), name + ' is whole')
    return client.transfer(name)['reused']


def listed(client):
    return {row['name']: row['publisher'] for row in client.do('list_files lab')}


def restart(*clients):
    for client in clients:
        client.stop()
        client.start()
        wait_for(lambda: client.fresh('list_files lab')['ok'], 'the tracker')


def roots_in_trash(client):
    client.stop()
    db = sqlite3.connect(os.path.join(client.state, 'profile.db'))
    keys = [bytes(row[0]) for row in db.execute('SELECT * FROM copies')]
    db.close()
    restart(client)
    return sum(key.startswith(b'u') for key in keys)


def one_item(anna, bob):
    top = os.path.join(anna.home, 'own', 'album')

    def publish():
        anna.do('upload_file %s lab' % top)
        return reused(bob, top)

    write(top + '/a', 1)
    write(top + '/b', 2)
    check(publish() == 0, 'new content travels')
    shutil.copy(top + '/a', top + '/a2')
    shutil.copy(top + '/a', top + '/a3')
    check(publish() == 4 * SIZE, 'a file copied inside a folder does not')
    write(top + '/b', 3)
    check(publish() == 3 * SIZE, 'a changed one does')
    os.remove(top + '/b')
    publish()
    write(top + '/b', 2)
    write(top + '/c', 3)
    check(publish() == 5 * SIZE, 'the trash gives earlier content, and a removed file')
    for seed, expected in (4, 0), (5, 0), (6, 0), (5, SIZE):
        check(reused(bob, share(anna, 'note', seed)) == expected, 'a single file, %d' % seed)
    check(roots_in_trash(bob) > 0, 'the roots of the trash are stored')
    bob.do('set download.trash-days 0')
    check(bob.do('trash') == [] and roots_in_trash(bob) == 0, 'the roots go with the trash')
    bob.do('set download.trash-days 30')
    reused(bob, share(anna, 'note', 7))
    shutil.rmtree(os.path.join(bob.state, 'trash'))
    check(reused(bob, share(anna, 'note', 5)) == 0, 'what was deleted from the trash travels')
    return top


def friends_copy(anna, carl, album):
    copy = shutil.copytree(album, os.path.join(carl.home, 'own', 'best'))
    carl.do('upload_file %s lab' % copy)
    single = share(carl, 'one-photo', 3)
    carl.stop()
    restart(anna)
    check(reused(anna, copy) == 5 * SIZE, "my original gives a friend's copy, with no peer online")
    check(reused(anna, single) == SIZE, 'and one file of it')
    restart(carl)


def renamed_subfolder(lab, anna, bob):
    served, into = lab.path('served'), lab.path('followed')
    for i in range(6):
        write('%s/trip/%d.jpg' % (served, i), 10 + i)
    anna.do('serve %s lab' % served)
    wait_for(lambda: sum('trip' in name for name in listed(bob)) == 6, 'the files')
    for name in listed(bob):
        if 'trip' in name:
            bob.do('download_file lab %s %s/' % (name, into))
    os.rename(served + '/trip', served + '/tour')
    wait_for(lambda: [sum(word in name for name in listed(bob)) for word in ('trip', 'tour')]
             == [0, 6], 'the new names')
    for name in listed(bob):
        if 'tour' in name:
            bob.do('download_file lab %s %s/' % (name, into))
            check(bob.transfer(name)['reused'] == SIZE, 'a withdrawn item gives its author ' + name)


def bounds(anna, bob, carl):
    reused(bob, share(anna, 'listed', 20))
    check(reused(bob, share(carl, 'listed-too', 20)) == SIZE, 'a listed item is a source')

    bob.do('create_group private')
    share(bob, 'secret', 21, 'private')
    check(reused(bob, share(carl, 'guess', 21)) == 0, 'one of another group is none')

    reused(bob, share(anna, 'stopped', 22))
    bob.do('stop_share lab stopped')
    check(reused(bob, share(anna, 'stopped-too', 22)) == 0, 'nor one that the user has stopped')

    reused(bob, share(anna, 'withdrawn', 23))
    anna.do('unpublish lab withdrawn')
    wait_for(lambda: 'withdrawn' not in listed(bob), 'the withdrawal')
    check(reused(bob, share(carl, 'withdrawn-too', 23)) == 0, 'nor a withdrawn one of another')

    reused(bob, share(anna, 'edited', 24))
    with open(os.path.join(bob.home, 'edited'), 'r+b') as f:
        f.write(b'my own words')
    check(reused(bob, share(carl, 'edited-too', 24)) == SIZE - 16384, 'an edited block travels')
    with open(os.path.join(bob.home, 'edited'), 'rb') as f:
        check(f.read(12) == b'my own words', 'and the edit stays')

    for name in 'first', 'second':
        reused(bob, share(anna, name, 25))
    os.remove(os.path.join(bob.home, 'second'))
    os.remove(os.path.join(bob.home, 'listed'))
    check(reused(bob, share(carl, 'third', 25)) == SIZE, 'a missing source yields to the next')


class Move:
    """Anna moves a video between two of her folders, both of which bob has."""

    def __init__(self, anna, bob, seed, options=''):
        self.anna, self.bob, self.seed = anna, bob, seed
        self.names = self.old, self.new = 'inbox%d' % seed, 'archive%d' % seed
        for name in self.names:
            os.makedirs(self.path(name))
            for note in 'abc':
                make_file(self.path(name, note), 10, name + note)
        write(self.path(self.old, 'video'), seed)
        for name in self.names:
            self.publish(name)
            bob.do('download_file lab %s %s' % (name, options))
        os.rename(self.path(self.old, 'video'), self.path(self.new, 'video'))

    def path(self, *names):
        return os.path.join(self.anna.home, 'own', *names)

    def publish(self, name):
        self.anna.do('upload_file %s lab' % self.path(name))

    def update(self, name):
        self.publish(name)
        self.bob.do('download_file lab ' + name)

    def is_reused(self):
        self.publish(self.new)
        return reused(self.bob, self.path(self.new)) >= SIZE


def has_state(client, name, state):
    return any((row['name'], row['state']) == (name, state) for row in client.do('show_downloads'))


def moved_files(anna, bob, carl):
    move = Move(anna, bob, 40)
    check(move.is_reused(), 'a moved file does not travel if its new folder is updated first')

    move = Move(anna, bob, 41)
    move.update(move.old)
    check(move.is_reused(), 'nor if it lies in the trash of its old folder')

    move = Move(anna, bob, 42)
    move.update(move.old)
    restart(bob)
    check(move.is_reused(), 'also after a restart')

    move = Move(anna, bob, 43, '--keep')
    move.update(move.old)
    check(move.is_reused(), 'nor if its old folder keeps it')

    move = Move(anna, bob, 44)
    with open(move.path(move.old, 'slow'), 'wb') as f:
        f.write(os.urandom(10 * SIZE))
    anna.do('limit up 16K')
    move.publish(move.old)
    bob.do('follow lab %s --into %s' % (move.old, bob.home))
    wait_for(lambda: has_state(bob, move.old, 'loading'), 'the update to begin')
    check(move.is_reused(), 'nor while its old folder is being updated')
    anna.do('limit up none')

    move = Move(anna, bob, 45)
    move.update(move.old)
    check(reused(bob, share(carl, 'removed', 45)) == 0, 'the trash gives another author nothing')

    move = Move(anna, bob, 46)
    move.update(move.old)
    bob.do('stop_share lab ' + move.old)
    check(not move.is_reused(), 'and that of a stopped folder gives nothing')


def source_goes_to_trash(anna, bob):
    """The source has wrong blocks, so it is read again when anna returns with their hashes.
    By then it is gone, and the trash of its folder has the content."""
    move = Move(anna, bob, 47)
    move.update(move.old)
    shutil.copy(move.path(move.new, 'video'), move.path(move.old))
    move.update(move.old)
    source = write(os.path.join(bob.home, move.old, 'video'), 48)
    move.publish(move.new)
    anna.stop()
    bob.do('follow lab %s --into %s' % (move.new, bob.home))
    wait_for(lambda: os.path.exists(Staging(os.path.join(bob.home, move.new))), 'the update')
    os.remove(source)
    restart(anna)
    check(move.is_reused(), 'a source that vanishes during a download is found in the trash')


def signed_by_holders(lab, anna, bob, carl):
    dora = lab.member('dora', 'lab', anna)
    reused(bob, share(dora, 'source', 30))
    wanted = share(dora, 'wanted', 31)
    reused(carl, wanted)
    reused(bob, share(anna, 'plain', 31))
    dora.stop()
    dora = lab.client('dora-too')
    dora.do('login dora "password of dora"')
    dora.do('passwd "password of dora" a-new-and-long-password')
    dora.stop()
    wait_for(lambda: [listed(bob).get(name) for name in ('source', 'wanted')] == ['bob', 'carl'],
             'the signatures of the holders')
    check(reused(bob, share(carl, 'source-too', 30)) == 0, 'what a holder has signed gives nothing')
    check(reused(bob, wanted) == 0, 'and takes nothing')


def main():
    with Lab() as lab:
        anna = lab.member('anna', 'lab')
        bob = lab.member('bob', 'lab', anna)
        carl = lab.member('carl', 'lab', anna)
        friends_copy(anna, carl, one_item(anna, bob))
        renamed_subfolder(lab, anna, bob)
        bounds(anna, bob, carl)
        moved_files(anna, bob, carl)
        source_goes_to_trash(anna, bob)
        signed_by_holders(lab, anna, bob, carl)


run(main)
