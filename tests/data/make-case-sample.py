#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Let an old release write a situation that its own sample lacks, as case-NAME.tar.xz.

    builddir=build tests/data/make-case-sample.py NAME

It needs root. Each function in CASES names the test that opens its sample. Unless it says
otherwise, the tracker and alice, who owns the group "club", run 0.9. Never replace a sample to
make a test pass.
"""
import importlib
import os
import shutil
import signal
import struct
import subprocess
import sys
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import TYPE_CHECKING
from unicodedata import normalize

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), '..', 'system/lib'))
(clientlib, clocklib, crashlib, exposedlib, linklib, namelib, parentlib, placelib, releaselib,
 sample, statuslib, unfinished) = map(importlib.import_module, (
     'clientlib', 'clocklib', 'crashlib', 'exposedlib', 'linklib', 'namelib', 'parentlib',
     'placelib', 'releaselib', 'samplelib', 'statuslib', 'unfinishedlib'))
check, fill, make_file, wait_for = (clientlib.check, placelib.fill, clientlib.make_file,
                                    clientlib.wait_for)
if TYPE_CHECKING:
    from clientlib import Client
    from samplelib import DiskLab

COMMITS = {'0.1': 'ad7620d4', '0.2': 'e2584490', '0.3': 'ac5f2b87', '0.4': '9e8d9d51',
           '0.6': '18a5daf1', '0.7': '74cfd8b4', '0.8': 'a0a0af36', '0.9': '0ab2971c',
           '0.10': '36773d708'}


def use(lab: 'DiskLab', release: str) -> None:
    """The programs that start from now on are of this release."""
    lab.build = releaselib.release_build(COMMITS[release])


def start(lab: 'DiskLab', name: str, release: str) -> 'Client':
    use(lab, release)
    # Release 0.1 lacks the settings that DiskLab gives.
    person = sample.SampleLab.person if release == '0.1' else sample.DiskLab.person
    return person(lab, name, '-t', sample.address('tracker'))


def founder(lab: 'DiskLab', release: str = '0.9') -> 'Client':
    use(lab, '0.9')
    lab.server('tracker').start()
    alice = start(lab, 'alice', release)
    alice.do('create_user alice')
    alice.do('create_group club')
    return alice


def member(lab: 'DiskLab', alice: 'Client', name: str, release: str) -> 'Client':
    client = start(lab, name, release)
    client.do('create_user ' + name)
    client.do('join_group club')
    alice.do('accept_request club ' + name)
    return client


def publish(author: 'Client', top: str, reader: 'Client', options: str = '') -> None:
    newest = author.do('upload_file %s club %s' % (top, options))[0]['hash']
    wait_for(lambda: newest in [row['hash'] for row in reader.do('list_files club')], 'the version')


# ---- Unfinished downloads ----

class Giver:
    """The second half of her big files is wrong meanwhile, so each download stops in the middle."""

    def __init__(self, lab: 'DiskLab') -> None:
        self.client = founder(lab)
        self.hashes: dict[str, str] = {}
        self.tails = Path(lab.path('tails'))
        self.tails.mkdir()

    def path(self, *names: str) -> str:
        return os.path.join(self.client.home, *names)

    def publish(self, version: int, *items: str) -> None:
        for item in items:
            if item not in unfinished.FILES:
                os.makedirs(self.path(item), exist_ok=True)
                for name in unfinished.SMALL if version == 1 else ('changes', 'clash'):
                    make_file(self.path(item, name), 1000 + version, (item, name, version))
            Path(self.path(unfinished.big(item))).write_bytes(b''.join(
                os.urandom(16) * (unfinished.PIECE // 16)
                for _ in range(2 * unfinished.HALF // unfinished.PIECE)))
            row, = self.client.do('upload_file %s club 16K' % self.path(item))
            self.hashes[item] = row['hash']

    def withhold(self, *items: str) -> None:
        for item in items:
            (self.tails / item).write_bytes(
                unfinished.swap_tail(self.client, item, bytes(unfinished.HALF)))


class Taker:
    def __init__(self, lab: 'DiskLab', giver: Giver, name: str) -> None:
        self.lab, self.giver = lab, giver
        self.release, self.items = unfinished.TAKERS[name]
        self.client = member(lab, giver.client, name, self.release)
        self.fronts: list[Client] = []
        self.edits: dict[str, str] = {}

    def path(self, name: str) -> str:
        return os.path.join(self.client.home, name)

    def staging(self, item: str) -> str:
        if self.release == '0.3':
            return clientlib.Staging(self.path(item))
        return self.path(item + '.part')

    def edit(self, *names: str) -> None:
        for name in names:
            self.edits[name] = clientlib.sha256(make_file(self.path(name), 500, self.path(name)))

    def wait_listed(self) -> None:
        wait_for(lambda: {row['hash'] for row in self.client.do('list_files club')}
                 == set(self.giver.hashes.values()), 'the newest versions')

    def begin(self, *items: str, command: str = 'download_file club %s') -> None:
        """The command does not return, so each gets a front end of its own."""
        self.wait_listed()
        for item in items:
            self.fronts.append(clientlib.Client(self.lab, self.client.name, self.client.options,
                                                sample.Place(), self.client.build))
            self.fronts[-1].send(command % item)

    def has_half(self, item: str) -> bool:
        """In its staging and in its journal (store/journal.c)."""
        read, big, half = crashlib.read, unfinished.big(item), unfinished.HALF
        staged = read(self.staging(item) + big[len(item):]) or b''
        if staged[:half] != read(self.giver.path(big))[:half]:
            return False
        places = self.client.state, self.giver.hashes[item]
        journal = read('%s/pieces/%s.journal' % places) or read('%s/items/%s/journal' % places)
        return all(struct.pack('<IQ', 1, piece) in (journal or b'')[64:]
                   for piece in range(half // unfinished.PIECE))

    def wait_half(self, *items: str) -> None:
        for item in items:
            wait_for(lambda: self.has_half(item), 'half of %s at %s' % (item, self.client.name))

    def end(self, how: Callable[['Client'], None]) -> None:
        self.client.do('limit up 99M')  # its answer waits for a commit
        how(self.client)
        while self.fronts:
            self.fronts.pop().kill()


def first_versions(taker: Taker) -> None:
    taker.wait_listed()
    for words in ('album', 'paused', 'single', 'midway', 'skipping', 'repaired',
                  'chosen --only=big --only=changes --only=same'):
        taker.client.do('download_file club ' + words)
    for words in 'followed --once', 'followed', 'moving --once', 'moving':
        taker.client.do('follow club %s --into %s' % (words, taker.client.home))
    taker.edit(*unfinished.CLASHES, 'album/edited', 'paused/edited', 'followed/edited')
    os.remove(taker.path('followed/deleted'))
    if 'blocked' in taker.items:
        taker.client.do('download_file club blocked --only=same')
        taker.edit('blocked/edited')
        check(not taker.client.ask('download_file club blocked')['ok'], 'an edit is in the way')


def second_versions(giver: Giver, takers: Sequence[Taker]) -> None:
    """Without a holder for the rest, the complete files get their names after some seconds."""
    giver.publish(2, 'midway', 'skipping')
    giver.withhold('midway', 'skipping')
    for taker in takers:
        taker.begin('midway', 'skipping', 'placed', 'overtaken')
    for taker in takers:
        taker.wait_half('midway', 'skipping', 'placed', 'overtaken')
        for name in 'midway/changes', 'midway/clash', 'placed/edited':
            wait_for(lambda: crashlib.read(taker.path(name)) == crashlib.read(giver.path(name)),
                     name)
        taker.end(clientlib.Client.stop)
        taker.edit('midway/changes', 'placed/edited')


def last_versions(giver: Giver, takers: Sequence[Taker]) -> None:
    newer = [item for item in (*unfinished.UPDATES, 'overtaken') if item != 'midway']
    giver.publish(3, *newer)
    giver.withhold(*newer, 'repaired')
    for taker in takers:  # before one can give that file to the other
        make_file(taker.path('repaired/big'), 2 * unfinished.HALF)
    for taker in takers:
        taker.client.start()
        taker.begin('album', 'paused', 'single', 'chosen', 'skipping', 'overtaken')
        taker.begin('repaired', command='verify club %s --repair')
        taker.wait_half(*unfinished.UPDATES, 'overtaken', 'repaired')
        taker.client.do('pause club paused')


def unfinished_downloads(lab: 'DiskLab', facts: dict) -> None:
    """compat/upgrade_unfinished.py. The true halves of alice's files are in tails/."""
    giver = Giver(lab)
    everybody = [Taker(lab, giver, name) for name in unfinished.TAKERS]
    updaters = everybody[1:]
    giver.publish(1, *unfinished.ITEMS)
    giver.withhold('file', 'folder', 'extended', 'placed', 'overtaken')
    for taker in updaters:
        first_versions(taker)
    for taker in everybody:
        taker.wait_listed()
        taker.client.do('download_file club extended --only=same --only=edited')
    second_versions(giver, updaters)
    last_versions(giver, updaters)
    for taker in everybody:
        taker.begin(*unfinished.FIRST)
    for taker in everybody:
        taker.wait_half(*unfinished.FIRST)
        taker.edit('extended/edited')
    giver.client.kill()
    lab.servers[0].stop()
    for taker in updaters:
        taker.client.ask('download_file club ordered')
        check(not os.path.exists(taker.staging('ordered')) and taker.client.transfer('ordered'),
              'an order has not begun')
    for taker in everybody:
        taker.end(clientlib.Client.kill)
        facts[taker.client.name] = taker.edits
    facts['hashes'] = giver.hashes


# ---- Release 0.1 ----

def begin_download(alice: 'Client', bob: 'Client', name: str) -> None:
    alice.do('limit up 200K')
    bob.send('download_file club ' + name)
    wait_for(lambda: alice.transfer(name)['total_up'] > 100000, 'some pieces')
    clientlib.freeze(alice.process)
    bob.process.terminate()
    bob.process.wait()
    bob.start()
    bob.do('pause club ' + name)
    alice.process.send_signal(signal.SIGCONT)
    alice.do('limit up none')


def states(lab: 'DiskLab', facts: dict) -> None:
    """compat/upgrade_profile.py. Bob has items in every state, and a second user."""
    alice = founder(lab)
    bob = member(lab, alice, 'bob', '0.1')
    fill(lab.dir, {'large': 4 << 20, 'half': 1 << 20, 'stopped': 70000, 'withdrawn': 9,
                   'removed': 70000, 'again': 70000, 'album/a': 70000, 'album/b': 9, 'plan': 9,
                   'public/p': 9, 'mine': 70000, 'unseen': 9, 'hers': 9})
    for name in 'large', 'half', 'stopped', 'withdrawn', 'removed', 'again', 'album', 'plan':
        alice.do('upload_file %s club 16K' % lab.path(name))
    begin_download(alice, bob, 'half')
    for line in ('large', 'stopped', 'withdrawn', 'removed', 'again', 'album --only=a',
                 'plan %s' % lab.path('old-plan')):
        bob.do('download_file club ' + line)
    alice.do('unpublish club withdrawn')
    alice.do('unpublish club plan')
    publish(alice, make_file(lab.path('plan'), 10), bob)
    for line in ('download_file club plan', 'stop_share club stopped', 'remove club again',
                 'download_file club again ' + lab.path('again-2'), 'remove club removed',
                 'upload_file %s club 16K' % lab.path('mine'), 'serve %s club' % lab.path('public'),
                 'limit up 900K club large', 'seen',
                 'compare club alice ' + alice.do('numbers club')['numbers']):
        bob.do(line)
    alice.do('upload_file %s club' % lab.path('unseen'))
    for line in ('logout', 'create_user berta', 'create_group den',
                 'upload_file %s den' % lab.path('hers'), 'logout', 'login bob'):
        bob.do(line)
    statuslib.restart(bob)
    wait_for(lambda: all(row['state'] != 'checking' for row in bob.do('show_downloads')), 'items')
    facts['bob'] = {line: sample.stored(bob, line)
                    for line in ('show_downloads', 'limit', 'members club', 'history club')}
    facts['news'] = sorted(row['name'] for row in bob.do('news'))
    facts['states'] = {row['hash']: row['state'] for row in bob.do('show_downloads')}


def places(lab: 'DiskLab', facts: dict) -> None:
    """compat/places_upgrade.py. Both run 0.1, and then four disks are unplugged."""
    alice = founder(lab, '0.1')
    bob = member(lab, alice, 'bob', '0.1')
    top = fill(lab.path('top'), {'own': 10, 'sub/gone': 10, 'sub/stays': 10})
    littered = fill(lab.path('littered'), {'.hidden': 1})
    os.makedirs(lab.path('media', 'other'))
    lab.plug(lab.stick, lab.path('media', 'card'))
    with placelib.plugged(lab, 'bind', top + '/usb'), placelib.plugged(lab, 'bind', littered), \
            placelib.plugged(lab, 'ext4', lab.path('stick'), 'lost'):
        fill(top, {'usb/deep/y': 10})
        fill(littered, {'z': 10})
        for directory in top, littered:
            alice.do('serve %s club' % directory)
        for name, to in ('song', 'stick'), ('photo', 'media/card'), ('deleted', 'emptied'):
            alice.do('upload_file %s club' % make_file(lab.path(name), 1000, name))
            bob.do('download_file club %s %s/' % (name, lab.path(to)))
        facts['listed'] = sorted(placelib.listed(bob))
        alice.stop()
        bob.stop()
    os.remove(lab.path('lost.disk'))


def names(lab: 'DiskLab', facts: dict) -> None:
    """compat/stored_names.py. Bob and carol have downloaded part of a folder under its escaped
    names, and carol has forgotten it."""
    alice = founder(lab)
    namelib.make_tree(lab.path('source', 'a:b.'))
    alice.do('upload_file "%s" club' % lab.path('source', 'a:b.'))
    bob, carol = (member(lab, alice, name, '0.1') for name in ('bob', 'carol'))
    for client in bob, carol:
        facts[client.name] = client.do('download_file club a:b%2E --only=Vol%2E')[0]['path']
    carol.do('forget club a:b%2E')


def passwords(lab: 'DiskLab', facts: dict) -> None:
    """compat/stored_passwords.py. Tracker and clients run 0.1, which took a password's bytes."""
    words = 'Grüne Äpfel am Bach'
    use(lab, '0.1')
    lab.server('tracker').start()
    for user, saved in {'nfd': normalize('NFD', words).encode(), 'nfc': words.encode(),
                        'mark': b'\xef\xbb\xbfgreen apples by the brook\r\n',
                        'latin': words.encode('latin-1'),
                        'wide': 'зелёныеяблоки\r\n'.encode('utf-16')}.items():
        file = Path(lab.path('password'))
        file.touch(0o600)
        file.write_bytes(saved)
        subprocess.run([lab.build + '/p2ptui', '--no-config', '--state-dir', lab.path(user), '-l',
                        '127.0.0.1:0', '-t', sample.address('tracker'), '--password-file', file,
                        '-c', 'create_user ' + user], check=True)
        facts[user] = saved.hex()


# ---- Later releases ----

def decay(lab: 'DiskLab', facts: dict) -> None:
    """compat/stored_decay.py. Alice's 0.2 has found two mismatches on the stick: bit rot in a file
    that nobody has written to for years, and an edit that kept size and date."""
    fill(lab.path('seed', 'year'), {'rots': 5000, 'tagged': 5000})
    image = lab.stick.source
    subprocess.run(['mkfs.ext4', '-qF', '-d', lab.path('seed'), image], check=True)
    subprocess.run(['debugfs', '-w', '-R', 'sif /year/rots ctime 20200101', image], check=True)
    lab.plug(lab.stick, lab.path('stick'))
    top = fill(lab.path('stick', 'year'), {'new': 10})
    os.utime(lab.path('stick'))  # with nanoseconds, as on a disk in use
    alice = founder(lab, '0.2')
    alice.do('upload_file %s club' % top)
    os.sync()
    with open(top + '/rots', 'rb') as rots, open(image, 'r+b') as disk:
        os.pwrite(disk.fileno(), b'ROT', disk.read().index(rots.read(64)))
        os.posix_fadvise(rots.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)
    status = os.stat(top + '/tagged')
    with open(top + '/tagged', 'r+b') as tagged:
        tagged.write(b'TAG')
    os.utime(top + '/tagged', ns=(status.st_atime_ns, status.st_mtime_ns))
    alice.refused('verify club year', 'verify')


def rule(lab: 'DiskLab', facts: dict) -> None:
    """compat/stored_rule.py. Alice's 0.2 follows her own folder, and her laptop has changed it."""
    alice = founder(lab, '0.2')
    alice.do('upload_file %s club' % fill(lab.path('desk', 'docs'), {'a': 10, 'b': 20}))
    laptop = start(lab, 'laptop', '0.9')
    laptop.do('login alice "password of alice"')
    laptop.do('download_file club docs')
    alice.do('follow club docs --into ' + lab.path('desk'))
    alice.stop()
    facts['hash'] = laptop.do(
        'upload_file %s club' % fill(laptop.home + '/docs', {'new': 30}))[0]['hash']


def litter(lab: 'DiskLab', facts: dict) -> None:
    """box/box_litter.py. Alice's 0.3 has published a NAS's thumbnails and recycle bins."""
    alice = founder(lab, '0.3')
    files = dict.fromkeys(('a.jpg', '@eaDir/a.jpg/thumb.jpg', '2025/@Recycle/b.jpg',
                           '2025/@Recycle/c.jpg'), 1000)
    check(alice.do('upload_file %s club' % fill(lab.path('album'), files))[0]['files'] == 4
          and alice.do('serve %s club' % fill(lab.path('archive'), files))['files'] == '4',
          '0.3 publishes them')


def spellings(lab: 'DiskLab', facts: dict) -> None:
    """compat/duplicate_rows.py. Two members with 0.3 have updated copies under other spellings of
    their paths. Only bob has a backup."""
    alice = founder(lab)
    bob, carol = (member(lab, alice, name, '0.3') for name in ('bob', 'carol'))
    os.mkdir(lab.path('b'))
    os.symlink('b', lab.path('link'))
    for client, name, paths in ((bob, 'dot', ['b', 'b/.']), (carol, 'link', ['b', 'link']),
                                (bob, 'three', ['link', 'b/../b', 'b/.'])):
        for size, place in enumerate(paths, 1):
            publish(alice, fill(lab.path('a', name), {'same': 1, 'growing': size}), client)
            client.do('download_file club %s %s/' % (name, lab.path(place)))
    bob.do('download_file club dot %s/' % lab.path('backup'))


def parents(lab: 'DiskLab', facts: dict) -> None:
    """compat/parent_paths.py. Bob's 0.4 has stored places with "..", also of a pending download."""
    alice = founder(lab)
    bob = member(lab, alice, 'bob', '0.4')
    parentlib.use_parents(lab, alice, bob)
    publish(alice, make_file(lab.path('a', 'tune'), 10), bob)
    alice.stop()
    lab.servers[0].stop()
    bob.ask('get club tune %s/' % lab.path('scratch', '..'))
    check(bob.transfer('tune'), 'a pending download')


def patterns(lab: 'DiskLab', facts: dict) -> None:
    """sharing/reused_folder.py. Alice's 0.6 has remembered patterns, and published recycle bins."""
    alice = founder(lab, '0.6')
    member(lab, alice, 'bob', '0.9')
    top = fill(lab.path('out'), {'a.tex': 9, 'draft.pdf': 9})
    Path(top, '.p2pignore').write_text('*.pdf\n')
    alice.do('upload_file %s club --as paper' % top)
    stick = fill(lab.path('stick'), dict.fromkeys(('a', '$RECYCLE.BIN/b', '.Trashes/c'), 9))
    alice.do('upload_file %s club --as old' % stick)
    alice.do('serve %s club' % stick)
    start(lab, 'laptop', '0.9').do('login alice "password of alice"')


def mains(lab: 'DiskLab', facts: dict) -> None:
    """compat/two_main_copies.py. After `undo`, 0.7 has left two originals at alice's, and two main
    downloads at bob's."""
    alice = founder(lab, '0.7')
    bob = member(lab, alice, 'bob', '0.7')
    alice.do('share %s club' % fill(lab.path('old', 'album'), {'a': 10, 'b': 20}))
    bob.do('get club album %s/' % lab.path('first'))
    bob.do('remove club album')
    alice.do('remove club album --delete')
    publish(alice, fill(lab.path('new', 'album'), {'c': 30}), bob, '--replace')
    bob.do('get club album %s/' % lab.path('second'))
    for client in alice, bob:
        client.do('undo')
        check([row['main'] for row in client.do('downloads --all')] == [True, True], 'two of them')


def clocks(lab: 'DiskLab', facts: dict, release: str = '0.8') -> None:
    """compat/stored_clocks.py. Under 0.8, bob's rule has been stuck for 48 hours, and carol's for
    80, which has caused an alert."""
    alice = founder(lab)
    followers = {member(lab, alice, 'bob', release): 48, member(lab, alice, 'carol', release): 80}
    for n in range(2):
        alice.do('upload_file %s club' % make_file(lab.path('photo%d' % n), 1000, n))
    alice.stop()
    for client, hours in followers.items():
        statuslib.record_alerts(client)
        statuslib.use_jumping_clock(lab, client)
        client.do('follow club --into ' + client.home)
        wait_for(lambda: '2 files' in str(statuslib.entries(client, 'stalled', 'no_holder')),
                 'the note')
        clocklib.pass_hours(client, hours)
        entry, = wait_for(lambda: statuslib.entries(client, 'stalled', 'no_holder'), 'the entry')
        if hours > 72:
            wait_for(lambda: statuslib.alerts(client, entry), 'the alert')
        facts[client.name] = entry
        client.stop()
    os.remove(lab.path('clockshift.so'))


def waits(lab: 'DiskLab', facts: dict) -> None:
    """compat/stored_clocks.py. The same under 0.9, which stored the time in another form."""
    clocks(lab, facts, '0.9')


def latin(lab: 'DiskLab', facts: dict) -> None:
    """compat/old_text.py, upgrade_faults.py. Alice's 0.9 has remembered patterns in Latin-1."""
    alice = founder(lab)
    top = fill(lab.path('top'), {'public': 9, 'sub/public': 9})
    for directory in top, top + '/sub':
        Path(directory, '.p2pignore').write_bytes(b'B\xfcro\n!n\xe9u\n')
    alice.do('set share.nested-ignore on')
    alice.do('upload_file %s club' % top)


def served(lab: 'DiskLab', facts: dict) -> None:
    """compat/stored_served.py. Alice's 0.9 has unpublished four served files. An edit has brought
    one of them back, and one is deleted."""
    alice = founder(lab)
    top = fill(lab.path('top'), dict.fromkeys(('menu', 'memo', 'gone', 'office/pay', 'office/rota'),
                                              9))
    alice.do('serve %s club' % top)
    for name in 'menu', 'memo', 'gone', 'office--pay':
        alice.do('unpublish club ' + name)
    fill(top, {'menu': 20})
    wait_for(lambda: 'menu' in placelib.listed(alice), 'its return')
    os.remove(top + '/gone')


def links(lab: 'DiskLab', facts: dict) -> None:
    """compat/stored_links.py. One of alice's links gives a reused directory. Bob has missed the
    version that reuses two of his paths."""
    def share(texts: dict[str, str]) -> None:
        for path, text in texts.items():
            linklib.write(top / path, text)
        publish(alice, str(top), alice)

    def link(client: 'Client', *paths: str) -> None:
        facts[client.name] = {path: client.do('link club studio/%s --for 3650d' % path)
                              for path in paths}

    alice = founder(lab)
    bob = member(lab, alice, 'bob', '0.9')
    top = Path(lab.path('studio'))
    share({path: path for path in ('reused/1', 'edited/1', 'later/1', 'missed/1', 'scan')})
    link(alice, '', 'reused', 'edited', 'later')
    (top / 'reused').rename(top / 'done')
    share({'reused/1': 'secret'})
    check(linklib.gives(facts['alice']['reused'], '1', 'secret'), '0.9 gives a reused directory')
    publish(alice, str(top), bob)
    link(bob, 'missed', 'scan', 'edited')
    bob.stop()
    (top / 'missed').rename(top / 'archive')
    (top / 'scan').rename(top / 'old scan')
    share({'missed/1': 'secret', 'scan': 'passport', 'edited/2': 'two'})


def exposed(lab: 'DiskLab', facts: dict) -> None:
    """compat/stored_exposed.py. Alice's 0.9 has published files that later releases leave out: from
    her desk, and in "films" also from her laptop."""
    alice = founder(lab)
    top = Path(fill(lab.path('top'),
                    dict.fromkeys(['a', '.env', '.ssh/key', 'IMG.MOV', 'album/private/x'], 9)))
    (top / '.p2pignore').write_text('*.mov\n')
    (top / 'album/.p2pignore').write_text('private/\n')
    untidy = Path(fill(lab.path('untidy'), dict.fromkeys(['a', 'b', 'c', '\u0416'], 9)))
    (untidy / '.p2pignore').write_text(' a\nb # mine\n%s/c\n\u0436\n' % untidy, 'utf-8')
    accents = Path(fill(lab.path('latin'), {'a': 9, 'sub/\u00e9t\u00e9': 9}))
    films = Path(fill(lab.path('films'), {'a': 9}))
    (films / '.p2pignore').write_text('*.mov\n')
    for folder in top, untidy, accents, films:
        facts[folder.name] = alice.do('upload_file %s club' % folder)[0]['hash']
    (accents / 'sub/.p2pignore').write_text('\u00e9t\u00e9\n', 'latin-1')
    laptop = start(lab, 'laptop', '0.9')
    laptop.do('login alice "password of alice"')
    laptop.do('download_file club films')
    publish(laptop, fill(laptop.home + '/films', {'NEW.MOV': 9}), alice)


def private(lab: 'DiskLab', facts: dict) -> None:
    """compat/upgrade_private.py. Alice's 0.9 shares, watches and serves the folders of
    exposedlib.py, and bob follows them all."""
    def has_all() -> bool:
        return {row['hash'] for row in bob.do('list_files club --fresh')} <= {
            row['hash'] for row in bob.do('show_downloads') if row['state'] == 'sharing'}

    alice = founder(lab)
    bob = member(lab, alice, 'bob', '0.9')
    desk, ignore = Path(lab.path('desk')), exposedlib.IGNORE
    for name in *exposedlib.FOLDERS, 'served':
        fill(str(desk / name),
             dict.fromkeys(exposedlib.PUBLIC + exposedlib.EXPOSED + exposedlib.IGNORED, 9))
        (desk / name / ignore).write_text(exposedlib.PATTERNS)
        (desk / name / 'party' / ignore).write_text('late/\n')
    for name in exposedlib.FOLDERS:
        alice.do('share %s club %s' % (desk / name, '--watch' * (name in exposedlib.WATCHED)))
    (desk / 'lost').rename(desk / 'old')
    shutil.copytree(desk / 'old', desk / 'lost')
    shutil.rmtree(desk / 'old')
    for name in 'cleared', 'lost':
        (desk / name / ignore).unlink()
        alice.do('share %s club' % (desk / name))
    alice.do('serve %s club' % fill(str(desk / 'served'), {'salaries.pdf': 9}))
    alice.do('unpublish club salaries.pdf')
    bob.do('follow club --hidden --into ' + bob.home)
    wait_for(has_all, 'bob to have every item')


def keys(lab: 'DiskLab', facts: dict) -> None:
    """compat/stored_keys.py. Alice's 0.10 has published a private key in each possible way."""
    key = '-----BEGIN PRIVATE KEY-----\nAAAA\n-----END PRIVATE KEY-----\n'
    use(lab, '0.10')
    lab.server('tracker').start()
    alice = start(lab, 'alice', '0.10')
    alice.do('create_user alice')
    alice.do('create_group club')
    for name, line in (('shared', 'share %s club'), ('watched', 'share %s club --watch'),
                       ('served', 'serve %s club')):
        top = fill(lab.path(name), {'a': 9})
        Path(top, 'deploy').mkdir()
        Path(top, 'deploy/id').write_text(key)
        alice.do(line % top)
    Path(lab.path('single')).write_text(key)
    alice.do('share %s club' % lab.path('single'))
    facts['versions'] = {row['name']: row['hash'] for row in alice.do('list_files club')}


CASES = {'unfinished': unfinished_downloads,
         **{case.__name__: case for case in (states, places, names, passwords, decay, rule, litter,
                                             spellings, parents, patterns, mains, clocks, waits,
                                             latin, served, links, exposed, private, keys)}}


def main() -> None:
    if len(sys.argv) != 2 or sys.argv[1] not in CASES:
        sys.exit(__doc__)
    clientlib.use_compressible_files()
    os.environ['P2PTUI_COMPUTER_NAME'] = 'desk'  # instead of the host name
    with sample.DiskLab() as lab:
        facts: dict = {'device': os.stat(lab.dir).st_dev}
        CASES[sys.argv[1]](lab, facts)
        for client in lab.clients:
            if client.process.poll() is None:
                client.do('version')  # the last command gives the exit status
                client.stop()
        if lab.servers[0].runs():
            lab.servers[0].stop()
        lab.pack(sample.case_sample(sys.argv[1]), facts)


placelib.enter_namespace()
clientlib.run(main)
