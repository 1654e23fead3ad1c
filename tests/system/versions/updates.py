#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Downloading again updates the copy where it lies, whatever comes between."""
import os
import shutil
import time

from clientlib import Lab, Staging, check, make_file, run, sha256, wait_for
from placelib import tree, wait_tracker


class Folder:
    """Shared by anna, and downloaded by bob."""

    def __init__(self, lab, anna, bob, name, words='', place='got'):
        self.anna, self.bob, self.name = anna, bob, name
        self.source, self.copy = lab.path(name), lab.path(place, name)
        self.seed = 0
        self.write('a', 'b', 'sub/c', 'sub/d')
        self.share()
        bob.do('download_file club %s %s/ %s' % (name, lab.path(place), words))
        self.first = tree(self.copy)

    def write(self, *paths, size=50000):
        for path in paths:
            self.seed += 1
            os.makedirs(os.path.dirname(self.source + '/' + path), exist_ok=True)
            make_file(self.source + '/' + path, size, self.name + str(self.seed))

    def share(self):
        self.anna.do('upload_file %s club' % self.source)

    def update(self, words=''):
        return self.bob.do('download_file club %s %s' % (self.name, words))

    def rows(self):
        return [row for row in self.bob.do('show_downloads') if row['name'] == self.name]

    def is_current(self):
        return tree(self.copy) == tree(self.source) and not os.path.exists(Staging(self.copy))

    def begin_slowly(self):
        """An update that has some of its files, and no command that waits."""
        self.write('a', *['new/%d' % i for i in range(30)], size=16000)
        self.share()
        self.bob.do('limit down 32K')
        self.bob.send('download_file club ' + self.name)
        wait_for(lambda: len(tree(Staging(self.copy))) >= 3, 'the first files')
        self.bob.kill()
        self.bob.start()
        check(tree(self.copy) == self.first, 'the old copy is whole meanwhile')
        check(len(self.rows()) == 1, 'an update is one row')


def without_a_trash(lab, anna, bob, place='got'):
    """It comes first, so that a file can be in the place of the trash."""
    f = Folder(lab, anna, bob, 'resumed', place=place)
    os.remove(f.source + '/a')
    f.share()
    trash = bob.state + '/trash' if place == 'got' else lab.path(place, '.p2ptui-trash')
    make_file(trash, 1)
    check(not bob.ask('download_file club resumed')['ok'], 'no update without a trash')
    bob.do('remove club resumed')
    check(tree(f.copy) == f.first, 'removing it leaves the copy')
    check(not bob.ask('download_file club resumed')['ok'], 'which is still known')
    bob.do('list')
    bob.stop()
    os.remove(trash)
    os.remove(f.copy + '/b')
    bob.start()
    f.update()
    check(f.is_current(), 'the update goes on, and needs a staging only now')


def begun_elsewhere(lab, anna, bob, place='got'):
    """A plain NAME.part has pieces of the new version."""
    f = Folder(lab, anna, bob, 'begun', '--only sub', place)
    f.write('a', 'sub/c', 'sub/d')
    f.share()
    os.makedirs(f.copy + '.part/sub')
    for path in 'a', 'sub/c':
        shutil.copyfile(f.source + '/' + path, f.copy + '.part/' + path)
    before = tree(f.copy + '.part')
    row, = f.update()
    check(tree(f.copy + '/sub') == tree(f.source + '/sub') and row['total_down'] == 50000 and
          not os.path.exists(Staging(f.copy)), 'the update downloads only the rest')
    check(tree(f.copy + '.part') == before, 'and leaves NAME.part as it is')

    source, copy = make_file(lab.path('speech'), 200000), lab.path(place, 'speech')
    anna.do('upload_file %s club' % source)
    bob.do('download_file club speech ' + copy)
    anna.do('upload_file %s club' % make_file(source, 1 << 18, 'second'))
    shutil.copyfile(source, copy + '.part')
    os.truncate(copy + '.part', 1 << 17)
    row, = bob.do('download_file club speech')
    check(sha256(copy) == sha256(source) and row['total_down'] == 1 << 17, 'also of one file')


def in_place(lab, anna, bob):
    f = Folder(lab, anna, bob, 'plain')
    before = os.stat(f.copy + '/b')
    f.write('a', 'e')
    f.share()
    os.rename(f.source + '/sub/c', f.source + '/moved')
    os.remove(f.source + '/sub/d')
    f.share()
    f.update()
    check(f.is_current(), 'a version is skipped')
    after = os.stat(f.copy + '/b')
    check((before.st_ino, before.st_ctime_ns) == (after.st_ino, after.st_ctime_ns),
          'an unchanged file is not touched')
    row, = f.rows()
    check(row['total_down'] < 110000 and row['have'] == row['size'], 'only two files came')
    os.remove(f.copy + '/b')
    f.write('e')
    f.share()
    f.update(f.copy)
    check(f.is_current(), 'by its own path; and what was deleted is back')
    second = tree(f.copy)
    f.write('a')
    f.share()
    f.update(lab.path('other') + '/')
    check(tree(f.copy) == second and tree(lab.path('other', 'plain')) == tree(f.source),
          'another place makes a new copy')
    f.update()
    check(f.is_current(), 'and the first is still the main one')


def backups(lab, anna, bob):
    f = Folder(lab, anna, bob, 'saved')
    stick, backup = lab.path('stick') + '/', lab.path('stick', 'saved')
    f.update(stick)
    f.update(stick + ' --only a')
    os.rename(backup, lab.path('first stick'))
    f.write('a', 'b')
    f.share()
    f.update(stick)
    os.rename(backup, lab.path('second stick'))
    os.rename(lab.path('first stick'), backup)
    f.write('b')
    f.share()
    f.update(stick)
    check(tree(backup) == tree(f.source), 'two disks take turns at one path')
    saved = tree(backup)
    f.write('a')
    f.share()
    f.update()
    check(f.is_current() and tree(backup) == saved, 'a backup is not updated unnamed')
    shutil.rmtree(f.copy)
    f.update(stick)
    bob.ask('remove club saved')
    check(tree(backup) == tree(f.source), 'nor removed, also when the main copy is gone')
    shutil.rmtree(backup)
    os.mkdir(backup)
    make_file(backup + '/a', 10)
    bob.refused('download_file club saved ' + stick, 'exists')


def spared(lab, anna, bob):
    f = Folder(lab, anna, bob, 'spared')
    bob.refused('download_file club spared %s/ --adopt --only none' % lab.path('got'), 'not_found')
    check(len(f.rows()) == 1, 'a refused adoption forgets nothing')
    bob.do('forget club spared')
    shutil.rmtree(f.copy)
    shutil.copytree(f.source, f.copy)
    f.update(lab.path('got') + '/')
    bob.do('remove club spared')
    check(tree(f.copy) == f.first, 'what lay there before is not deleted')


def namesakes(lab, anna, bob):
    carl = lab.member('carl', 'club', anna)
    for who in anna, carl:
        who.do('upload_file %s club' % make_file(who.home + '/twin', 300000, who.name))
    anna.do('stop_share club anna/twin')
    place = lab.path('got', 'twins')
    bob.send('download_file club anna/twin ' + place)
    wait_for(lambda: os.path.exists(Staging(place)), 'the first staging')
    first = str(Staging(place))
    bob.kill()
    bob.start()
    bob.do('download_file club carl/twin ' + place)
    check(sha256(place) == sha256(carl.home + '/twin') and os.path.exists(first),
          'each has a staging of its own')
    bob.do('remove club anna/twin')
    check(os.path.exists(place), 'and removes only that')
    carl.stop()


def single_file(lab, anna, bob):
    for size in 900000, 1500000, 10, 0, 70000:
        anna.do('upload_file %s club' % make_file(lab.path('film'), size, size))
        bob.do('download_file club film %s' % lab.path('got', 'mine'))
        check(sha256(lab.path('got', 'mine')) == sha256(lab.path('film')), '%d bytes' % size)
        check(not os.path.exists(Staging(lab.path('got', 'mine'))), 'nothing is left')


def choice(lab, anna, bob):
    f = Folder(lab, anna, bob, 'part', '--only sub')
    f.write('a', 'e', 'sub/c', 'sub/deep/f')
    f.share()
    f.update()
    check(tree(f.copy) == {k: v for k, v in tree(f.source).items() if k.startswith('sub/')},
          'the choice carries over, with what is new in its directory')


def own_changes(lab, anna, bob):
    f = Folder(lab, anna, bob, 'edited')
    mine = sha256(make_file(f.copy + '/b', 100, 'mine'))
    f.write('a')
    f.share()
    f.update()
    check(tree(f.copy) == dict(tree(f.source), b=mine), 'a changed file stays')
    f.write('sub/c')
    f.share()
    f.update()
    check(tree(f.copy) == dict(tree(f.source), b=mine), 'also the next time')


def own_part(lab, anna, bob):
    anna.do('upload_file %s club' % make_file(lab.path('talk'), 50000))
    copy = lab.path('got', 'talk')
    bob.do('download_file club talk %s' % copy)
    make_file(copy, 50000, 'damage')
    mine = sha256(make_file(copy + '.part', 70000, 'mine'))
    bob.do('verify club talk --repair')
    check(sha256(copy) == sha256(lab.path('talk')), 'the copy is repaired')
    check(sha256(copy + '.part') == mine, "the user's own NAME.part stays")


def original(lab, anna, bob):
    os.mkdir(lab.path('bobs'))
    anna.do('upload_file %s club' % make_file(lab.path('same'), 5000))
    bob.do('upload_file %s club' % shutil.copy2(lab.path('same'), lab.path('bobs')))
    before = sha256(lab.path('same'))
    anna.do('upload_file %s club' % make_file(lab.path('same'), 6000, 2))
    answer = bob.ask('download_file club same %s/' % lab.path('bobs'))
    check(not answer['ok'] and 'is an original' in answer['error']['message'], str(answer))
    check(sha256(lab.path('bobs', 'same')) == before, 'an original stays')


def is_withdrawn(f):
    return [(row['state'], row['reason']) for row in f.rows()] == [
        ('stopped', 'it was withdrawn from its group')]


def rule_2_a_withdrawal_removes_nothing(lab, anna, bob):
    f = Folder(lab, anna, bob, 'withdrawn')
    anna.do('unpublish club withdrawn')
    wait_for(lambda: is_withdrawn(f), 'the withdrawal')
    bob.stop()
    bob.start()
    check(is_withdrawn(f) and not bob.ask('download_file club withdrawn')['ok'], 'it stays so')
    bob.do('leave_group club')
    bob.do('join_group club')
    anna.do('accept_request club bob')
    anna.do('remove_member club bob')
    wait_for(lambda: bob.ask('join_group club')['ok'], 'the removal')
    anna.do('accept_request club bob')
    check(tree(f.copy) == f.first, 'neither that, nor leaving, nor a removal takes a file')
    f.write('a')
    f.share()
    wait_for(lambda: bob.ask('download_file club withdrawn ' + f.copy)['ok'], 'the membership')
    check(f.is_current() and len(f.rows()) == 1, 'and a later version updates the copy')


def interrupted(lab, anna, bob):
    f = Folder(lab, anna, bob, 'ended')
    f.begin_slowly()
    bob.do('pause ended')
    bob.do('remove club ended')
    check(tree(f.copy) == f.first and not os.path.exists(Staging(f.copy)) and len(f.rows()) == 1,
          'removing an update leaves the old copy, and its row')
    bob.do('undo')
    bob.do('forget club ended')
    check(tree(f.copy) == f.first and tree(Staging(f.copy)), 'undo and forget keep what came')
    bob.do('limit down off')
    f.update()
    check(f.is_current(), 'and it can be taken up')


def newer_meanwhile(lab, anna, bob):
    f = Folder(lab, anna, bob, 'overtaken')
    f.begin_slowly()
    bob.send('download_file club overtaken')
    wait_for(lambda: len(tree(Staging(f.copy))) >= 8, 'more files')
    came = {path: os.stat(Staging(f.copy, '/' + path)).st_ino for path in tree(Staging(f.copy))}
    swapped = max(came)
    os.remove(f.source + '/' + swapped)
    f.write(swapped + '/inside', size=100)
    del came[swapped]
    f.share()
    check(bob.answer()['ok'] and f.is_current(), 'the command ends with the newest version')
    check(all(os.stat(f.copy + '/' + path).st_ino == came[path] for path in came),
          'what was verified is kept')
    bob.do('limit down off')


def overtaken_unattended(lab, anna, bob):
    f = Folder(lab, anna, bob, 'unattended')
    f.begin_slowly()
    f.write('b')
    f.share()
    wait_for(lambda: any("'get'" in (row['reason'] or '') for row in f.rows()), 'the advice')
    bob.do('limit down off')
    f.update()
    check(f.is_current(), 'a download that a newer version has paused advises get, which works')


def change_taken_back(lab, anna, bob):
    """The newer version has nothing to download."""
    f = Folder(lab, anna, bob, 'reverted')
    f.begin_slowly()
    shutil.rmtree(f.source + '/new')
    shutil.copy(f.copy + '/a', f.source + '/a')
    f.share()
    bob.do('limit down off')
    f.update()
    check(f.is_current(), "a skipped version's files do not stay in the staging")


def rest_is_missing(lab, anna, bob):
    f = Folder(lab, anna, bob, 'stalled')
    f.begin_slowly()
    # The kill may have come before bob's journal had any of the new files.
    wait_for(lambda: f.rows()[0]['files_here'] >= len(f.first), 'a file beside the unchanged ones')
    anna.kill()
    wait_for(lambda: 'files are in ' + f.copy in bob.log(), 'the notice')
    now, wanted = tree(f.copy), tree(f.source)
    check(len(now) > len(f.first) and f.rows()[0]['missing'], 'complete files have their names')
    check(all(now[path] in (wanted[path], f.first.get(path)) for path in now), 'and each is whole')
    bob.kill()
    bob.start()
    bob.do('limit down off')
    anna.start()
    wait_for(f.is_current, 'the rest, with no command')


def kept_order(lab, anna, bob):
    f = Folder(lab, anna, bob, 'kept')
    f.write('a')
    f.share()
    wait_for(lambda: any(row['name'] == 'kept' and row['update_bytes'] == 50000
                         for row in bob.do('list_files club')), 'the size of the update')
    anna.stop()  # or she would stand in for the tracker
    lab.tracker.stop()
    bob.refused('download_file club kept', 'no_tracker')
    check([(row['state'], row['path']) for row in f.rows()] == [('waiting', f.copy)],
          'it must wait, in the place of the copy')
    bob.kill()
    bob.start()
    lab.tracker.start()
    anna.start()
    wait_for(f.is_current, 'a kept order updates')
    wait_tracker(anna, bob)
    wait_for(lambda: [row['update'] for row in bob.do('list_files club')
                      if row['name'] == 'kept'] == [False], 'no update to be left')


def shared_again(lab, anna, bob):
    f = Folder(lab, anna, bob, 'again')
    anna.do('unpublish club again')
    wait_for(lambda: is_withdrawn(f), 'the withdrawal')
    bob.do('pause')
    bob.do('resume')
    check(is_withdrawn(f), 'resuming all does not offer what is withdrawn')
    bob.do('upload_file %s club' % f.copy)
    check([row['state'] for row in f.rows()] == ['sharing'], 'its holder may share it himself')
    anna.do('download_file club again %s/' % lab.path('back'))
    check(tree(lab.path('back', 'again')) == f.first, 'and gives it')


def two_versions_of_one_base(lab, anna, bob):
    def with_all_stopped(step):
        for program in bob, anna, lab.tracker:
            program.stop()
        for directory in anna.state, lab.tracker.data:
            step(directory)
        lab.tracker.start()
        anna.start()

    def restore(directory):
        shutil.rmtree(directory)
        os.rename(directory + '.backup', directory)

    f = Folder(lab, anna, bob, 'forked')
    with_all_stopped(lambda directory: shutil.copytree(directory, directory + '.backup'))
    bob.start()
    f.write('a')
    f.share()
    f.update()
    mine, shared = tree(f.copy), time.time()
    with_all_stopped(restore)
    wait_for(lambda: time.time() > shared + 2, 'a higher serial, which is the time')
    f.write('a')
    f.share()
    bob.start()
    f.update()
    check(f.is_current() and len(f.rows()) == 1, 'the higher serial counts, whatever its base')
    check(mine['a'] in [sha256(row['place']) for row in bob.do('trash')], 'the other is kept')


def main():
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        bob = lab.member('bob', 'club', anna)
        for part in (without_a_trash, in_place, backups, spared, namesakes,
                     single_file, choice, own_changes, own_part, begun_elsewhere,
                     original, interrupted, newer_meanwhile, overtaken_unattended,
                     change_taken_back,
                     rule_2_a_withdrawal_removes_nothing, rest_is_missing, kept_order,
                     shared_again, two_versions_of_one_base):
            part(lab, anna, bob)


if __name__ == '__main__':
    run(main)
