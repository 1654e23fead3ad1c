#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Let a release from 0.2 on write its sample, release-RELEASE.tar.xz.

    builddir=build tests/data/make-disk-sample.py RELEASE

It needs root and strace. The keys are new with each run. Never replace the image to make a test
pass.

tracker    a single tracker, ended by kill -9; from 0.5 on with its options, for stored_options.py
facts.json what the release answered about all this

The group "lab", for tests/system/compat/stored_versions.py:

alice      owner of "lab": a watched folder in its third version, a watched file, a served
           directory, links to a folder, a file and the group, and one that she has ended
bob        follows the group, and has removed one item; a trash of two updates
carol      an update that has a part of its data, ended by kill -9
dave       an update with half of its files in place, ended by kill -9

From 0.3 on also the group "home", for stored_copies.py. Its originals are in desk/.

erin       its owner, ended by kill -9: "photos" in its third version; "notes", which is behind and
           has an edit; "party", with a guest's file and a half-sent upload; "index", whose manifest
           is stored in chunks
laptop     her second computer, which has published the newest "notes"
frank      the newest "photos", and three backups: the first version in backup/, the second on the
           stick, and a selection of the third in part/; additions to "trip" that erin has not taken
gina       ended by kill -9: half of "film", an order for "tune.bin", one file of "index", a stopped
           "party", a forgotten "photos"; additions to "trip" that erin has taken and then deleted

From 0.4 on also the group "family", for stored_status.py. Ivan has been removed from it.

hana       its owner, ended by kill -9: continues ivan's "recipes" and "songs"; a mass change of
           "scans", half reverted; one of "slides", which she has dismissed; a dismissed note
cora       has agreed to the continuation of "recipes", and not yet to that of "songs"; has both
           mass changes, and has undone that of "slides" with revert --local; has had her alerts

From 0.6 on also the group "club" of two homes behind NAT, for stored_dht.py.

olga       hosts its tracker under a DHT name, and has stopped it; "letters" has a .p2pignore
paul       knows the DHT names of that tracker and of her computer, and has downloaded nothing

From 0.7 on also the group "studio", for stored_keep.py.

ruth       its owner: has deleted a file from "shoot" and from "proofs"; "rolls" has a nested
           .p2pignore
sven       has kept both files, by "get --keep" and "follow --keep"; has only '*.jpg' of "rolls"

From 0.8 on also the group "attic", for stored_choices.py.

vera       its owner: has links to a directory and to a file in "albums"; has replaced a photo of
           "camera"; has paused her uploads to yuri
walt       has "albums" with --exclude, follows "papers" with --only and --exclude, and archives
           "camera", with the replaced photo in the trash; three download limits, one of them paused
yuri       has run "pause --all"

In 0.9 also the group "cellar", for stored_reasons.py.

xena       its owner: has published "drawer" with a .env, a file that its .p2pignore matches in
           another case, and a nested .p2pignore; has replaced the directory of one of her two
           links; has renamed the directory that zeno follows
zeno       has a trash with an expiring revision, an edit of his own and an archived photo; has one
           file of "studio"; follows "late", whose only seeder has stopped sharing it

From 0.10 on also the group "loft", for stored_private.py and stored_selections.py.

nora       its owner. "album" holds back a secret, a download, and taxes whose directory was
           renamed; its subfolder "inner" and the moved "trip" are items too. The watched "journal"
           has lost both its .p2pignore files, and a copy of it is shared through a symbolic link.
           "talk" has reused the folder of "paper". "essay" has had its .p2pignore reverted. The
           served "archive" has two unpublished files and a renamed directory. One of her three
           links has ended with its file.
otto       follows "trip" in "travel", which was renamed, with one file edited; has "mixed" with a
           pattern, an exception and two words whose files are gone; has "data" from two jobs, and
           in a secondary copy with --keep; has a served directory; has excluded a file of "scores"
           that he had, and follows another
pia        has a trash with an expiring revision, an edit, an archived photo and a last copy; has
           waited 48 hours for "overdue"; has two queued downloads, one with a selection
"""
import base64
import importlib
import os
import shutil
import sys
from pathlib import Path
from typing import TYPE_CHECKING
from urllib.parse import urljoin

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), '..', 'system/lib'))
clientlib, clocklib, linklib, meetlib, placelib, releaselib, revertlib, sample, statuslib = map(
    importlib.import_module, ('clientlib', 'clocklib', 'linklib', 'meetlib', 'placelib',
                              'releaselib', 'revertlib', 'samplelib', 'statuslib'))
if TYPE_CHECKING:
    from clientlib import Client
    from samplelib import DiskLab

PAPERS = {'papers/%d.bin' % number: 20000 for number in range(6)}
FILES = {
    'album/one.bin': 70000, 'album/two.bin': 50000, 'album/deep/three.bin': 40000,
    'album/empty': 0, 'diary.bin': 3000, 'unwanted.bin': 100, 'public/a.bin': 3000,
    'public/sub/b.bin': 20000, 'season/first.bin': 1 << 18, 'season/second.bin': 1 << 18, **PAPERS}
OWN = ['whoami', 'show_downloads', 'limit', 'follows', 'trash', 'links']
DESK = {
    'photos/a.jpg': 40000, 'photos/b.jpg': 30000, 'photos/same.jpg': 50000,
    'photos/raw/c.raw': 20000, 'notes/a': 100, 'notes/b': 200, 'notes/c': 300, 'notes/same': 400,
    'trip/hers.jpg': 3000, 'party/hers.jpg': 3000, 'film/film.bin': 1 << 20, 'tune.bin': 3000,
    'index/one': 100,
    **{'index/%03d%s' % (number, 'x' * 230): 0 for number in range(600)}}
UPLOAD_SIZE = 200000
RELEASES = {'0.2': 'e2584490', '0.3': 'ac5f2b87', '0.4': '9e8d9d51', '0.5': '0635148b',
            '0.6': '18a5daf1', '0.7': '74cfd8b4', '0.8': 'a0a0af36', '0.9': '0ab2971c',
            '0.10': '36773d708'}


def answers(client: 'Client', *lines: str) -> dict:
    return {line: sample.stored(client, line) for line in lines}


def write(lab: 'DiskLab', sizes: dict, version: int, top: str = 'files') -> None:
    for name, size in sizes.items():
        os.makedirs(os.path.dirname(lab.path(top, name)), exist_ok=True)
        clientlib.make_file(lab.path(top, name), size, name + str(version))


def share(lab: 'DiskLab', alice: 'Client', name: str, options: str = '') -> None:
    alice.do('upload_file %s lab 16K %s' % (lab.path('files', name), options))


def make_group(lab: 'DiskLab', group: str, *names: str) -> list:
    people = [lab.person(name, '-t', sample.address('tracker')) for name in names]
    for client in people:
        client.do('create_user ' + client.name)
    people[0].do('create_group ' + group)
    for client in people[1:]:
        client.do('join_group ' + group)
        people[0].do('accept_request %s %s' % (group, client.name))
    return people


def follow(lab: 'DiskLab', alice: 'Client', bob: 'Client', facts: dict) -> None:
    share(lab, alice, 'album', '--watch')
    share(lab, alice, 'diary.bin', '--watch')
    share(lab, alice, 'unwanted.bin')
    alice.do('serve %s lab' % lab.path('files', 'public'))
    bob.do('follow lab --into %s --max 10M' % lab.path('into'))
    bob.do('follow lab --once')
    bob.do('remove lab unwanted.bin')
    facts['first album'] = placelib.tree(lab.path('into', 'album'))
    write(lab, {'album/one.bin': 80000}, 2)
    share(lab, alice, 'album')
    bob.do('follow lab --once')
    os.remove(lab.path('files', 'album', 'two.bin'))
    share(lab, alice, 'album')
    bob.do('follow lab --once')
    clientlib.check(len(bob.do('trash')) == 2, 'each update has left a file in the trash')


def make_links(alice: 'Client', facts: dict) -> None:
    links = {name: alice.do('link lab %s --for 3650d' % words) for name, words in (
        ('folder', 'album'), ('file', 'diary.bin'), ('group', ''), ('ended', 'album/deep'))}
    alice.do('unlink lab ' + links['ended']['id'])
    facts['links'] = {name: {key: link[key] for key in ('url', 'curl')}
                      for name, link in links.items()}
    size = len(linklib.get(links['file']['url']).body)
    clientlib.wait_for(lambda: any(row['sent'] == size for row in alice.do('links')), 'the count')


def half_in_place(lab: 'DiskLab', alice: 'Client', dave: 'Client') -> None:
    share(lab, alice, 'papers')
    dave.do('download_file lab papers')
    dave.stop()
    write(lab, PAPERS, 2)
    share(lab, alice, 'papers')
    dave.prefix = ['strace', '-f', '-o', os.devnull, '-e', 'trace=renameat2',
                   '-e', 'inject=renameat2:signal=KILL:when=4']
    dave.start()
    dave.send('download_file lab papers')
    dave.process.wait(clientlib.DEADLINE)
    done = (placelib.tree(dave.home + '/papers').items()
            & placelib.tree(lab.path('files', 'papers')).items())
    clientlib.check(0 < len(done) < len(PAPERS), '%d of the papers are new' % len(done))


def half_downloaded(lab: 'DiskLab', alice: 'Client', carol: 'Client') -> None:
    share(lab, alice, 'season')
    carol.do('download_file lab season')
    write(lab, {'season/second.bin': 1 << 20}, 2)
    share(lab, alice, 'season')
    carol.do('limit down 40K')
    carol.options += ['--timeout=8']
    carol.stop()
    carol.start()
    carol.ask('download_file lab season')
    row = carol.transfer('season')
    clientlib.check(FILES['season/first.bin'] < row['have'] < row['size'], 'it is half done')


def lab_group(lab: 'DiskLab', facts: dict) -> None:
    write(lab, FILES, 1)
    alice, bob, carol, dave = make_group(lab, 'lab', 'alice', 'bob', 'carol', 'dave')
    follow(lab, alice, bob, facts)
    make_links(alice, facts)
    facts['bob'] = answers(bob, *OWN)
    bob.stop()  # what follows is news to his rule
    half_in_place(lab, alice, dave)
    half_downloaded(lab, alice, carol)
    facts['alice'] = answers(alice, *OWN, 'members lab', 'history lab', 'list_files lab')
    alice.stop()
    clientlib.wait_for(lambda: carol.transfer('season')['peers'] == 0, 'the end of the transfer')
    facts['carol'] = answers(carol, *OWN)
    clientlib.check(carol.transfer('season')['state'] != 'sharing', 'it is still half done')
    carol.kill()


def publish(client: 'Client', path: str, *members: 'Client') -> str:
    """The version's hash, once the members have it in their lists."""
    version = client.do('upload_file %s home 16K' % path)[0]['hash']
    for member in members:
        clientlib.wait_for(lambda: version in [row['hash'] for row in member.do('list_files home')],
                           'the version')
    return version


def backups(lab: 'DiskLab', erin: 'Client', frank: 'Client', facts: dict) -> None:
    photos = lab.path('desk', 'photos')
    lab.plug(lab.stick, lab.path('stick'))
    facts['photos'] = []

    def next_version(place: str, options: str = '') -> None:
        facts['photos'].append({'hash': publish(erin, photos, frank),
                                'files': placelib.tree(photos)})
        frank.do('download_file home photos')
        frank.do('download_file home photos %s/ %s' % (lab.path(place), options))

    next_version('backup')
    write(lab, {'photos/a.jpg': 45000}, 2, 'desk')
    next_version('stick')
    os.remove(photos + '/b.jpg')
    write(lab, {'photos/new.jpg': 10000}, 3, 'desk')
    next_version('part', '--only raw')


def two_computers(lab: 'DiskLab', erin: 'Client') -> 'Client':
    laptop = lab.person('laptop', '-t', sample.address('tracker'), '--set', 'computer.name=laptop')
    laptop.do('login erin "password of erin"')
    notes = laptop.do('download_file home notes')[0]['path']
    write(lab, {'notes/a': 150}, 2, laptop.home)
    os.remove(notes + '/b')
    publish(laptop, notes, erin)
    write(lab, {'notes/c': 350}, 2, 'desk')
    return laptop


def add(lab: 'DiskLab', member: 'Client', erin: 'Client') -> None:
    member.do('download_file home trip')
    write(lab, {'trip/%s.jpg' % member.name: 20000}, 1, member.home)
    member.do('share_additions home trip')
    clientlib.wait_for(lambda: any(row['can_take'] and row['seeders']
                                   for row in erin.do('list_files home')), 'the additions')


def additions(lab: 'DiskLab', erin: 'Client', frank: 'Client', gina: 'Client') -> None:
    add(lab, gina, erin)
    erin.do('take_additions home trip')
    os.remove(lab.path('desk', 'trip', 'gina.jpg'))
    publish(erin, lab.path('desk', 'trip'), frank)
    add(lab, frank, erin)


def half_sent(lab: 'DiskLab', erin: 'Client', facts: dict) -> None:
    url = erin.do('link home party --upload --for 3650d')['url']
    uploads = {}
    for name, part in ('whole.jpg', UPLOAD_SIZE), ('half.jpg', UPLOAD_SIZE // 2):
        write(lab, {name: UPLOAD_SIZE}, 1, 'phone')
        metadata = 'filename %s,guest %s' % tuple(
            base64.b64encode(text.encode()).decode() for text in (name, 'Mia'))
        uploads[name] = urljoin(url, linklib.get(url, {
            **sample.TUS, 'Upload-Length': str(UPLOAD_SIZE), 'Upload-Metadata': metadata},
            'POST').fields['location'])
        with open(lab.path('phone', name), 'rb') as f:
            line = sample.send_upload(uploads[name], 0, UPLOAD_SIZE, f.read(part))
        clientlib.wait_for(lambda: sample.upload_offset(uploads[name]) == part, 'the offset')
        line.close()
    facts['upload'] = {'link': url, 'url': uploads['half.jpg'], 'offset': UPLOAD_SIZE // 2}


def unusual_copies(lab: 'DiskLab', erin: 'Client', gina: 'Client') -> None:
    write(lab, {'index/one': 200}, 2, 'desk')
    publish(erin, lab.path('desk', 'index'), gina)
    for line in ('download_file home index --only one', 'download_file home party',
                 'stop_share home party', 'download_file home photos', 'forget home photos',
                 'limit down 100K'):
        gina.do(line)
    gina.send('download_file home film')
    clientlib.wait_for(lambda: erin.transfer('film')['total_up'] > 300000, 'a part of the film')
    gina.kill()


def home_group(lab: 'DiskLab', facts: dict) -> 'Client':
    write(lab, DESK, 1, 'desk')
    erin, frank, gina = make_group(lab, 'home', 'erin', 'frank', 'gina')
    for name in 'notes', 'trip', 'party', 'film', 'tune.bin', 'index':
        publish(erin, lab.path('desk', name), frank, gina)
    backups(lab, erin, frank, facts)
    laptop = two_computers(lab, erin)
    additions(lab, erin, frank, gina)
    unusual_copies(lab, erin, gina)
    half_sent(lab, erin, facts)
    facts['laptop'] = answers(laptop, *OWN, 'versions home notes')
    facts['frank'] = answers(frank, *OWN, 'versions home photos')
    laptop.stop()
    frank.stop()
    facts['erin'] = answers(erin, *OWN, 'versions home photos', 'list_files home')
    erin.do('limit up none')  # its answer waits for a commit
    erin.kill()
    return gina


def leave_order(gina: 'Client', facts: dict) -> None:
    """Neither the tracker nor a member is online."""
    gina.start()
    clientlib.check('is kept' in gina.refused('download_file home tune.bin', 'no_tracker'),
                    'an order')
    clientlib.wait_for(lambda: 0 < gina.transfer('film')['have'] < DESK['film/film.bin'],
                       'a half-done download')
    facts['gina'] = answers(gina, *OWN)
    gina.kill()


def continuations(lab: 'DiskLab', hana: 'Client', cora: 'Client', ivan: 'Client',
                  facts: dict) -> None:
    for name in 'recipes', 'songs':
        write(lab, {name + '/first': 3000}, 1, ivan.home)
        top = os.path.join(ivan.home, name)
        facts[name] = {'hash': revertlib.publish(ivan, top, [hana, cora]),
                       'files': placelib.tree(top)}
        cora.do('follow family %s --into %s' % (name, cora.home))
    ivan.stop()
    hana.do('remove_member family ivan')
    for name in 'recipes', 'songs':
        write(lab, {name + '/second': 2000}, 1, hana.home)
        hana.do('upload_file %s/%s family --watch' % (hana.home, name))
    clientlib.wait_for(lambda: len(statuslib.problems(cora)) == 2, 'both continuations')
    cora.do('follow family hana/recipes --continue')
    clientlib.wait_for(lambda: os.path.exists(cora.home + '/recipes/second'), 'her version')


def mass_changes(lab: 'DiskLab', hana: 'Client', cora: 'Client', facts: dict) -> None:
    def change(name: str, count: int, size: int) -> None:
        top = os.path.join(hana.home, name)
        for number in range(count):
            revertlib.write(top, str(number), number, size)
        facts[name] = {'hash': revertlib.publish(hana, top, [cora]), 'files': placelib.tree(top)}
        write(lab, {str(number): 100 for number in range(count)}, 2, top)
        revertlib.publish(hana, top, [cora])

    change('slides', 6, 3000)
    hana.do('dismiss ' + statuslib.wait_problem(hana, 'mass_change')['id'])
    cora.do(statuslib.wait_problem(cora, 'mass_change')['command'])
    change('scans', 40, 60000)


def half_reverted(hana: 'Client', cora: 'Client', facts: dict) -> None:
    def fetched() -> dict:
        staging = os.fspath(clientlib.Staging(hana.home + '/scans'))
        return dict(placelib.tree(staging).items() & facts['scans']['files'].items())

    cora.do('limit up 100K')
    hana.send(statuslib.wait_problem(hana, 'mass_change')['command'])
    clientlib.wait_for(lambda: len(fetched()) >= 5, 'the first scans')
    hana.kill()
    facts['fetched'] = fetched()
    clientlib.check(len(fetched()) < len(facts['scans']['files']), 'the revert is half done')


def family_group(lab: 'DiskLab', facts: dict) -> None:
    hana, cora, ivan = make_group(lab, 'family', 'hana', 'cora', 'ivan')
    statuslib.record_alerts(cora)
    continuations(lab, hana, cora, ivan, facts)
    mass_changes(lab, hana, cora, facts)
    statuslib.wait_problem(hana, 'mass_change')
    facts['dismissed'] = next(row['id'] for row in hana.do('status') if not row['problem'])
    hana.do('dismiss ' + facts['dismissed'])
    facts['hana'] = answers(hana, *OWN, 'status')
    half_reverted(hana, cora, facts)
    clientlib.wait_for(lambda: all(statuslib.alerts(cora, row) for row in statuslib.problems(cora)),
                       'the alerts')
    facts['cora'] = answers(cora, *OWN, 'status')
    cora.stop()


def club_group(lab: 'DiskLab', facts: dict) -> None:
    with meetlib.Internet() as net:
        olga, paul = sample.two_homes(lab, net)
        paul.do('join %s paul' % meetlib.found(olga, 'club'))
        write(lab, {'letters/public': 3000, 'letters/private': 100}, 1, olga.home)
        with open(olga.home + '/letters/.p2pignore', 'w') as f:
            f.write('private\n')
        olga.do('upload_file %s/letters club' % olga.home)
        clientlib.wait_for(lambda: paul.do('list_files club'), 'the list')
        facts['dht line'] = olga.do('host')['line']
        clientlib.check('.dht.invalid' in facts['dht line'], 'the tracker has a DHT name')
        olga.do('host stop')
        paul.stop()
        olga.stop()


def studio_group(lab: 'DiskLab', facts: dict) -> None:
    ruth, sven = make_group(lab, 'studio', 'ruth', 'sven')
    ruth.do('set share.nested-ignore on')
    write(lab, {'%s/%d.jpg' % (name, number): 2000
                for name in ('shoot', 'proofs') for number in range(20)}, 1, ruth.home)
    write(lab, {'rolls/' + name: 2000
                for name in ('a.jpg', 'a.raw', 'drafts/b.jpg', 'drafts/private.jpg')}, 1, ruth.home)
    with open(ruth.home + '/rolls/drafts/.p2pignore', 'w') as f:
        f.write('private*\n')
    for name in 'shoot', 'proofs', 'rolls':
        ruth.do('upload_file %s/%s studio' % (ruth.home, name))
    sven.do('download_file studio shoot --keep')
    sven.do('download_file studio rolls --only *.jpg')
    sven.do('follow studio proofs --keep --into ' + sven.home)
    sven.do('follow studio proofs --once')
    for name in 'shoot', 'proofs':
        os.remove('%s/%s/0.jpg' % (ruth.home, name))
        version = ruth.do('upload_file %s/%s studio' % (ruth.home, name))[0]['hash']
        clientlib.wait_for(lambda: version in [row['hash'] for row in sven.do('list_files studio')],
                           'the version')
        sven.do('download_file studio ' + name)
        clientlib.check(os.path.exists('%s/%s/0.jpg' % (sven.home, name)), 'the file is kept')
    for client in sven, ruth:
        facts[client.name] = answers(client, *OWN)
        client.stop()


def attic_group(lab: 'DiskLab', facts: dict) -> None:
    vera, walt, yuri = make_group(lab, 'attic', 'vera', 'walt', 'yuri')
    write(lab, {name: 20000 for name in (
        'albums/june/a.jpg', 'albums/june/b.jpg', 'albums/films/c.mp4', 'albums/cover.jpg',
        'papers/tax/d.pdf', 'papers/tax/e.tmp', 'papers/letters/f.pdf',
        *('camera/%d.jpg' % number for number in range(6)))}, 1, vera.home)
    for name in 'albums', 'papers', 'camera':
        vera.do('upload_file %s/%s attic' % (vera.home, name))
    facts['path links'] = {path: vera.do('link attic albums/%s --for 3650d' % path)['url']
                           for path in ('june', 'cover.jpg')}
    walt.do('download_file attic albums --exclude films')
    walt.do('follow attic papers --only tax --exclude *.tmp --into ' + walt.home)
    walt.do('follow attic camera --keep --into ' + walt.home)
    walt.do('follow attic --once')
    facts['archived'] = clientlib.sha256(walt.home + '/camera/0.jpg')
    write(lab, {'camera/0.jpg': 20000}, 2, vera.home)
    vera.do('upload_file %s/camera attic' % vera.home)
    clientlib.wait_for(lambda: walt.do('trash'), 'the replaced photo')
    walt.do('follow attic --once')
    for line in ('limit down 9M', 'limit down 8M --hours 8-18',
                 'limit down paused --user yuri --hours 22-6'):
        walt.do(line)
    vera.do('limit up paused --user yuri')
    yuri.do('pause --all')
    for client in yuri, walt, vera:
        facts[client.name] = answers(client, *OWN)
        client.stop()


def publish_from_home(author: 'Client', group: str, name: str, *members: 'Client') -> str:
    """Like publish(), for the item `name` in the author's home."""
    version = author.do('upload_file %s/%s %s' % (author.home, name, group))[0]['hash']
    for member in members:
        clientlib.wait_for(
            lambda: version in [row['hash'] for row in member.do('list_files ' + group)],
            'the version')
    return version


def trash_reasons(lab: 'DiskLab', group: str, author: 'Client', member: 'Client') -> None:
    for name, options in ('minutes', ''), ('prints', '--keep'):
        write(lab, {str(number): 20000 for number in range(12)}, 1, os.path.join(author.home, name))
        publish_from_home(author, group, name, member)
        member.do('download_file %s %s %s' % (group, name, options))
    write(lab, {'minutes/0': 20000, 'minutes/1': 20000, 'prints/0': 20000}, 2, author.home)
    for name in 'minutes', 'prints':
        publish_from_home(author, group, name, member)
        member.do('download_file %s %s' % (group, name))
    place, = (row['place'] for row in member.do('trash') if row['path'].endswith('/1'))
    clientlib.make_file(place, 300)
    os.utime(place, (4e9, 4e9))


def cellar_group(lab: 'DiskLab', facts: dict) -> None:
    xena, zeno = make_group(lab, 'cellar', 'xena', 'zeno')
    write(lab, {name: 2000 for name in (
        'drawer/list', 'drawer/.env', 'drawer/CLIP.MOV', 'drawer/inner/private',
        'studio/delivery/1', 'studio/delivery/2', 'studio/rota', 'book/drafts/1', 'book/cover',
        'late')}, 1, xena.home)
    for path, patterns in ('drawer', '*.mov\n'), ('drawer/inner', 'private\n'):
        with open('%s/%s/.p2pignore' % (xena.home, path), 'w') as f:
            f.write(patterns)
    for name in 'drawer', 'studio', 'book', 'late':
        xena.do('upload_file %s/%s cellar' % (xena.home, name))
    xena.do('stop_share cellar late')
    facts['studio links'] = {path: xena.do('link cellar studio/%s --for 3650d' % path)['url']
                             for path in ('delivery', 'rota')}
    zeno.do('download_file cellar drawer %s/' % zeno.home)
    zeno.do('download_file cellar studio --only rota')
    zeno.do('follow cellar book --only drafts --into ' + zeno.home)
    zeno.do('follow cellar book --once')
    os.rename(xena.home + '/book/drafts', xena.home + '/book/chapters')
    os.rename(xena.home + '/studio/delivery', xena.home + '/studio/done')
    write(lab, {'studio/delivery/1': 2000}, 2, xena.home)
    for name in 'book', 'studio':
        xena.do('upload_file %s/%s cellar' % (xena.home, name))
    clientlib.wait_for(lambda: os.path.exists(zeno.home + '/book/chapters/1'), 'the rename')
    clientlib.check(statuslib.entries(xena, 'link_changed'), 'a note about the link')
    trash_reasons(lab, 'cellar', xena, zeno)
    facts['retentions'] = {row['path']: row['retention'] for row in zeno.do('trash')}
    clientlib.check(len(set(facts['retentions'].values())) == 3, 'three reasons in the trash')
    zeno.do('follow cellar late --into ' + zeno.home)
    clientlib.wait_for(lambda: statuslib.entries(zeno, 'stalled', 'no_holder'), 'the note')
    for client in zeno, xena:
        facts[client.name] = answers(client, *OWN)
        client.stop()


def make_folder(client: 'Client', name: str, paths: str, patterns: dict[str, str]) -> Path:
    """`patterns` maps directories to the text of their .p2pignore."""
    top = Path(client.home, name)
    placelib.fill(str(top), dict.fromkeys(paths.split(), 2000))
    for directory, text in patterns.items():
        (top / directory / '.p2pignore').write_text(text)
    return top


def moved_directories(lab: 'DiskLab', nora: 'Client', otto: 'Client') -> None:
    album = make_folder(
        nora, 'album', 'a b c .env IMG.RAW 2024/d 2024/taxes/x trip/e trip/f.raw inner/g '
        'inner/notes inner/h.raw inner/old.xmp', {'': '2024/taxes/\n*.raw\n', 'inner': 'notes\n'})
    for name in 'album', 'album/inner':
        publish_from_home(nora, 'loft', name)
    write(lab, {'gift': 2000}, 1, otto.home)
    publish_from_home(otto, 'loft', 'gift', nora)
    nora.do('download_file loft gift %s/' % album)
    (album / '2024').rename(album / 'italy')
    (album / 'trip').rename(album.with_name('trip'))
    (album / '.p2pignore').write_text('2024/taxes/\n*.raw\n*.xmp\n')
    for name in 'album', 'album/inner', 'trip':
        publish_from_home(nora, 'loft', name)


def lost_patterns(nora: 'Client', otto: 'Client') -> None:
    journal = make_folder(nora, 'journal', 'a b c private/x may/d may/e.tmp',
                          {'': 'private/\n', 'may': '*.tmp\n'})
    nora.do('upload_file %s loft --watch' % journal)
    for directory in journal, journal / 'may':
        (directory / '.p2pignore').unlink()
    nora.do('upload_file %s loft --watch' % journal)
    shutil.copytree(journal, journal.with_name('copied'))
    journal.with_name('notebook').symlink_to('copied')
    publish_from_home(nora, 'loft', 'notebook')

    reused = make_folder(nora, 'out', 'a.tex draft.pdf', {'': '*.pdf\n'})
    nora.do('upload_file %s loft --as paper' % reused)
    for path in list(reused.iterdir()):
        path.unlink()
    make_folder(nora, 'out', 'slides.pdf', {})
    nora.do('upload_file %s loft --as talk' % reused)

    make_folder(nora, 'essay', 'a b c', {'': '*.tmp\n'})
    first = publish_from_home(nora, 'loft', 'essay', otto)
    otto.do('download_file loft essay')
    make_folder(nora, 'essay', 'private/x', {'': 'private/\n'})
    publish_from_home(nora, 'loft', 'essay')
    reply = nora.ask('revert loft essay %s --only .p2pignore' % first)
    clientlib.check('kept_private' in reply.get('warnings', []), 'the revert keeps a file private')


def served_files(nora: 'Client', facts: dict) -> None:
    archive = make_folder(
        nora, 'archive', 'menu memo scan office/pay office/rota raw/1 raw/2 2023/d '
        '2023/taxes/x', {'': '2023/taxes/\n'})
    nora.do('serve %s loft' % archive)
    for name in 'memo', 'office--pay':
        nora.do('unpublish loft ' + name)
    facts['loft links'] = {name: nora.do('link loft %s --for 3650d' % name)['url']
                           for name in ('menu', 'scan', 'album/italy')}
    (archive / '2023').rename(archive / 'spain')
    (archive / 'scan').rename(archive / 'letter')
    clientlib.wait_for(lambda: {'spain--d', 'letter'} == {'spain--d', 'letter', '2023--d', 'scan'}
                       & {row['name'] for row in nora.do('list_files loft')}, 'the new names')
    clientlib.wait_for(lambda: len(nora.do('links')) == 2, 'the end of a link')


def selections(lab: 'DiskLab', nora: 'Client', otto: 'Client') -> None:
    travel = make_folder(nora, 'travel', 'trip/1 trip/2 trip/3 misc/4 top', {})
    mixed = make_folder(nora, 'mixed', 'a.jpg b.JPG c.raw old/d.jpg gone/e rejects/f.jpg '
                        'rejects/g.jpg tmp/h.jpg', {})
    for name in 'travel', 'mixed':
        publish_from_home(nora, 'loft', name, otto)
    otto.do('follow loft travel --only trip --only top --into ' + otto.home)
    otto.do('follow loft mixed --only *.jpg --only gone --exclude rejects --exclude tmp --into '
            + otto.home)
    for name in 'travel', 'mixed':
        otto.do('follow loft %s --once' % name)
    otto.do('download_file loft mixed --only rejects/f.jpg')
    (travel / 'trip').rename(travel / 'italy')
    write(lab, {'italy/1': 2100, 'italy/5': 2000}, 2, str(travel))
    for name in 'gone', 'tmp':
        shutil.rmtree(mixed / name)
    for name in 'travel', 'mixed':
        publish_from_home(nora, 'loft', name, otto)
    clientlib.wait_for(
        lambda: set(placelib.tree(otto.home + '/travel')) == {'trip/1', 'italy/2', 'italy/3', 'top'}
        and not os.path.exists(otto.home + '/mixed/gone/e'), 'both updates')
    clientlib.wait_for(lambda: statuslib.entries(otto, 'stalled', 'no_match'), 'the problem')

    make_folder(nora, 'scores', 'a b c d', {})
    publish_from_home(nora, 'loft', 'scores', otto)
    otto.do('download_file loft scores --only a --only b')
    otto.do('download_file loft scores --exclude b')
    otto.do('follow loft scores --only c --into ' + otto.home)
    otto.do('follow loft scores --once')


def jobs(nora: 'Client', otto: 'Client') -> None:
    data = make_folder(nora, 'data', 'a.csv b.csv c.log d.log e.log f.log', {})
    publish_from_home(nora, 'loft', 'data', otto)
    otto.do('follow loft data --once --only *.csv --into %s/tables' % otto.home)
    otto.do('follow loft data --once --only *.log --into %s/logs' % otto.home)
    otto.do('download_file loft data %s/backup/ --keep' % otto.home)
    (data / 'f.log').unlink()
    publish_from_home(nora, 'loft', 'data', otto)
    otto.do('download_file loft data %s/backup/' % otto.home)
    os.remove(otto.home + '/tables/data/a.csv')  # the job has processed it
    statuslib.restart(otto)
    clientlib.wait_for(lambda: otto.transfer('data')['files_here'] == 1, 'the deletion to be seen')
    otto.do('download_file loft raw %s/' % otto.home)


def last_copy_and_clock(lab: 'DiskLab', nora: 'Client', pia: 'Client', facts: dict) -> None:
    make_folder(nora, 'letters', 'a sub/b', {})
    make_folder(nora, 'queued', 'a b c', {})
    write(lab, {'overdue': 2000, 'single': 2000}, 1, nora.home)
    for name in 'letters', 'queued', 'single', 'overdue':
        publish_from_home(nora, 'loft', name, pia)
    pia.do('download_file loft letters')
    facts['letters'] = placelib.tree(pia.home + '/letters')
    nora.do('forget loft letters')
    clientlib.wait_for(lambda: all(row['own'] for row in pia.do('copies loft letters')),
                       'the last copy')
    pia.do('remove loft letters')
    facts['retentions'] = {row['path']: row['retention'] for row in pia.do('trash')}
    clientlib.check(len(set(facts['retentions'].values())) == 4, 'four reasons in the trash')

    nora.do('stop_share loft overdue')
    statuslib.use_jumping_clock(lab, pia)
    pia.do('follow loft overdue --into ' + pia.home)
    clientlib.wait_for(lambda: statuslib.entries(pia, 'stalled', 'no_holder'), 'the note')
    clocklib.pass_hours(pia, 48)
    facts['overdue'], = clientlib.wait_for(
        lambda: statuslib.entries(pia, 'stalled', 'no_holder'), 'the note')


def record_loft(client: 'Client', facts: dict) -> None:
    """Also the unreduced answers, against which later migrations can be checked."""
    facts[client.name] = answers(client, *OWN)
    facts[client.name + ' in full'] = {
        line: client.do(line)
        for line in ('downloads --all', 'follows', 'status', 'trash', 'links')}


def loft_group(lab: 'DiskLab', facts: dict) -> 'Client':
    nora, otto, pia = make_group(lab, 'loft', 'nora', 'otto', 'pia')
    moved_directories(lab, nora, otto)
    lost_patterns(nora, otto)
    served_files(nora, facts)
    selections(lab, nora, otto)
    jobs(nora, otto)
    trash_reasons(lab, 'loft', nora, pia)
    last_copy_and_clock(lab, nora, pia, facts)
    facts['loft list'] = sample.stored(nora, 'list_files loft')
    pia.stop()
    pia.prefix = []
    os.remove(lab.path('clockshift.so'))
    for client in otto, nora:
        record_loft(client, facts)
        client.stop()
    return pia


def queue_downloads(pia: 'Client', facts: dict) -> None:
    """Neither the tracker nor a member is online."""
    pia.start()
    for words in 'queued --only a', 'queued --only b', 'single %s/elsewhere/' % pia.home:
        clientlib.check('is kept' in pia.refused('download_file loft ' + words, 'no_tracker'),
                        'a queued download')
    record_loft(pia, facts)
    pia.stop()


def story(lab: 'DiskLab', release: str, facts: dict) -> None:
    if release not in ('0.2', '0.3', '0.4', '0.5'):
        club_group(lab, facts)
    tracker = lab.server('tracker')
    if release not in ('0.2', '0.3', '0.4'):
        tracker.options += ['--relay', '3M']
    tracker.start()
    gina = home_group(lab, facts) if release != '0.2' else None
    if release not in ('0.2', '0.3'):
        family_group(lab, facts)
    if release not in ('0.2', '0.3', '0.4', '0.5', '0.6'):
        studio_group(lab, facts)
    if release not in ('0.2', '0.3', '0.4', '0.5', '0.6', '0.7'):
        attic_group(lab, facts)
    if release == '0.9':  # later releases follow no renames
        cellar_group(lab, facts)
    pia = loft_group(lab, facts) if int(release.split('.')[1]) >= 10 else None
    lab_group(lab, facts)
    facts['state'] = tracker.order('state-hash')
    tracker.kill()
    if gina:
        leave_order(gina, facts)
    if pia:
        queue_downloads(pia, facts)


def main() -> None:
    if len(sys.argv) != 2 or sys.argv[1] not in RELEASES:
        sys.exit(__doc__)
    clientlib.use_compressible_files()
    release = sys.argv[1]
    os.environ['P2PTUI_COMPUTER_NAME'] = 'desk'  # instead of the host name
    with sample.DiskLab(build=releaselib.release_build(RELEASES[release])) as lab:
        facts: dict = {}
        story(lab, release, facts)
        lab.pack(sample.DISK_SAMPLES[release], facts)


placelib.enter_namespace()
clientlib.run(main)
