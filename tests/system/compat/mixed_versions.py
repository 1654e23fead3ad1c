#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The main story with clients of 0.10 and of this tree in one group: an old owner at a new tracker,
and a new owner at an old one. Each follows what the other watches and serves, reverts with the
other's files, takes the other's additions, and takes turns with a computer of the other version.
Each undoes a mass change as `status` advises, and follows the other's continuation of a folder. At
the end the old programs are upgraded.
"""
import contextlib
import os
from pathlib import Path

from clientlib import BUILD, Lab, check, make_file, run, sha256, wait_for
from releaselib import release_build
from statuslib import problems, wait_problem, write

FOLDER = {'a.bin': 200000, 'Grüße.txt': 10, 'sub/b c.bin': 70000, 'sub/empty': 0}


def contents(path):
    return Path(path).read_bytes() if os.path.isfile(path) else {
        name: contents(os.path.join(path, name)) for name in os.listdir(path)}


def share(lab, client):
    names = [client.name + '.bin', client.name + '-folder']
    make_file(lab.path(names[0]), 300000, names[0])
    os.makedirs(lab.path(names[1], 'sub'))
    for name, size in FOLDER.items():
        make_file(lab.path(names[1], name), size, client.name + name)
    for name in names:
        client.do('upload_file %s lab' % lab.path(name))
    return names


def download(lab, client, name):
    row, = client.do('download_file lab ' + name)
    check(contents(row['path']) == contents(lab.path(name)), '%s has %s' % (client.name, name))
    return row


def gather(lab, own, other):
    """By invitation and by request, each across the versions."""
    owner = lab.member('owner', 'lab', build=own)
    guest = lab.client('guest', build=other)
    guest.do('join %s guest' % owner.do('invite lab')['line'])
    owner.do('set_role lab guest admin')
    asker = lab.member('asker', 'lab', guest, build=own)
    late = lab.member('late', 'lab', owner, build=other)
    for client in lab.clients:
        wait_for(lambda: {r['user']: r['role'] for r in client.do('members lab')} == {
            'owner': 'owner', 'guest': 'admin', 'asker': 'member', 'late': 'member'}, 'the roles')
    return owner, guest, asker, late


def from_both(lab, owner, guest, takers):
    make_file(lab.path('both.bin'), 1 << 20)
    owner.do('upload_file %s lab 16K' % lab.path('both.bin'))
    download(lab, guest, 'both.bin')
    for client in owner, guest:
        client.do('limit up 300K')
    for client in takers:
        wait_for(lambda: any(row['name'] == 'both.bin' and row['seeders'] == 2
                             for row in client.do('list_files lab')), 'both holders')
        givers = download(lab, client, 'both.bin')['givers']
        check('owner' in givers and 'guest' in givers, 'from both versions: ' + givers)
        client.do('stop_share lab both.bin')
    for client in owner, guest:
        client.do('limit up none')


def new_password(lab, client, build, name):
    """The other version logs in with it, and holders accept the new key."""
    client.do('passwd "password of %s" a-new-and-long-password' % client.name)
    second = lab.client(client.name + '-again', build=build)
    second.refused('login %s "password of %s"' % (client.name, client.name), 'bad_password')
    second.do('login %s a-new-and-long-password' % client.name)
    download(lab, second, name)
    second.stop()


def removal(lab, admin, holder, victim):
    name = 'secret-%s.bin' % victim.name
    holder.do('upload_file %s lab 16K' % make_file(lab.path(name), 2 << 20, name))
    holder.do('limit up 16K')
    victim.send('download_file lab ' + name)
    wait_for(lambda: holder.transfer(name)['total_up'] > 0, 'the transfer to run')
    admin.do('remove_member lab ' + victim.name)
    check(victim.answer().get('error', {}).get('code') == 'not_authorised', 'the transfer ends')
    wait_for(lambda: holder.do('peers lab ' + name) == [], 'the holder to drop the connection')
    holder.do('limit up none')
    victim.refused('download_file lab ' + name, 'not_authorised')
    victim.refused('list_files lab', 'not_authorised')
    check(victim.transfer(name)['have'] < 2 << 20, victim.name + ' is cut off')


def upgrade(lab, old, new):
    def items():
        return sorted((r['name'], r['state'], r['have']) for r in old.do('show_downloads'))
    had = items()
    old.stop()
    lab.tracker.stop()
    lab.tracker.build = old.build = BUILD
    lab.tracker.start()
    old.start()
    wait_for(lambda: items() == had, 'all items')
    new.do('tracker retry')
    wait_for(lambda: new.do('whoami')['connected'] == 'yes', 'the tracker')
    new.do('remove lab %s-folder' % old.name)
    download(lab, new, old.name + '-folder')


class Followed:
    """A watched folder and a served directory of `giver`, and the copies of `taker`."""

    def __init__(self, lab, giver, taker):
        self.giver, self.taker = giver, taker
        self.name, self.file = giver.name + '-album', giver.name + '-served.bin'
        self.top, self.served = lab.path(self.name), lab.path(giver.name + '-public')
        self.into = lab.path(taker.name + '-into')
        self.round = 0
        for folder in self.top, self.served:
            os.mkdir(folder)
        make_file(self.top + '/moved-0', 300000, self.name)
        self.write()
        giver.do('upload_file %s lab --watch' % self.top)
        giver.do('serve %s lab' % self.served)
        for name in self.name, self.file:
            taker.do('follow lab %s --into %s' % (name, self.into))

    def write(self):
        for path in self.top + '/edited', os.path.join(self.served, self.file):
            make_file(path, 20000, path + str(self.round))
        make_file('%s/new-%d' % (self.top, self.round), 100, self.round)

    def change(self):
        self.replaced = {sha256('%s/%s' % (self.top, name))
                         for name in ('edited', 'new-%d' % self.round)}
        os.remove('%s/new-%d' % (self.top, self.round))
        self.round += 1
        os.rename('%s/moved-%d' % (self.top, self.round - 1),
                  '%s/moved-%d' % (self.top, self.round))
        self.write()

    def has_arrived(self):
        with contextlib.suppress(FileNotFoundError):  # an update is under way
            return contents(self.into) == {self.name: contents(self.top), **contents(self.served)}
        return False

    def arrives(self):
        wait_for(self.has_arrived, '%s to follow %s' % (self.taker.name, self.giver.name))
        users = {row['user'] for row in self.giver.do('wait lab ' + self.name)}
        check(users == {self.giver.name, self.taker.name}, 'both confirm ' + self.name)


def next_versions(followed):
    for one in followed:
        one.change()
    for one in followed:
        one.arrives()
        check(one.replaced <= {sha256(row['place']) for row in one.taker.do('trash')},
              'what was replaced or removed is in the trash')


def newest(client, name):
    return {row['name']: row['hash'] for row in client.do('list_files lab')}.get(name)


def take(client, name, version):
    wait_for(lambda: newest(client, name) == version, 'the next version of ' + name)
    return client.do('download_file lab ' + name)[0]['path']


def publish(client, top, name, seed):
    os.makedirs(top, exist_ok=True)
    make_file(os.path.join(top, name), 20000, top + seed)
    return client.do('upload_file %s lab' % top)[0]['hash']


def revert(author, member, top):
    name = os.path.basename(top)
    first = publish(author, top, 'a', 'first')
    wanted = contents(take(member, name, first))
    take(member, name, publish(author, top, 'a', 'second'))
    author.do('revert lab %s %s' % (name, first))
    check(contents(top) == wanted == contents(take(member, name, newest(author, name))),
          '%s reverts with the trash of %s' % (author.name, member.name))


def additions(author, member, top):
    name = os.path.basename(top)
    added = make_file(os.path.join(member.home, name, 'added'), 20000, name)
    member.do('share_additions lab ' + name)
    wait_for(lambda: any(row['can_take'] and row['seeders'] for row in author.do('list_files lab')),
             'the additions')
    author.do('take_additions lab ' + name)
    check(sha256(top + '/added') == sha256(added), author.name + ' takes the additions')
    take(member, name, newest(author, name))
    wait_for(lambda: newest(member, '%s (+%s)' % (name, member.name)) is None, 'their item to go')


def turns(lab, author, build, top):
    name = os.path.basename(top)
    laptop = lab.client(author.name + '-laptop', build=build)
    laptop.do('login %s "password of %s"' % (author.name, author.name))
    there = take(laptop, name, newest(author, name))
    take(author, name, publish(laptop, there, 'a', 'third'))
    take(laptop, name, publish(author, top, 'b', 'fourth'))
    check(contents(top) == contents(there), 'the computers of %s take turns' % author.name)
    laptop.stop()


def mass_change(author, member, top):
    name = os.path.basename(top)
    good = contents(write(top, range(6), 1, dated=True))
    take(member, name, author.do('upload_file %s lab' % top)[0]['hash'])
    take(member, name, author.do('upload_file %s lab' % write(top, range(6), 2))[0]['hash'])
    wait_problem(member, 'mass_change')
    author.do(wait_problem(author, 'mass_change')['command'])
    check(contents(top) == good == contents(take(member, name, newest(author, name))),
          '%s undoes a mass change' % author.name)
    wait_for(lambda: not problems(author) + problems(member), 'the problem to end for both')


def continuation(lab, heir, follower):
    gone = lab.member('before-' + heir.name, 'lab', heir, build=follower.build)
    name = gone.name + '-album'
    version = publish(gone, lab.path(name), 'a', 'first')
    top, copy = take(heir, name, version), take(follower, name, version)
    follower.do('follow lab %s --into %s' % (name, follower.home))
    gone.stop()
    heir.do('remove_member lab ' + gone.name)
    make_file(top + '/b', 100)
    heir.do('upload_file %s lab --watch' % top)
    follower.do(wait_problem(follower, 'continued')['command'])
    wait_for(lambda: sorted(os.listdir(copy)) == ['a', 'b'], 'the version of ' + heir.name)
    check(contents(copy) == contents(top), '%s continues in the same copy' % follower.name)


def story(own, other):
    with Lab(build=other) as lab:
        owner, guest, asker, late = gather(lab, own, other)
        for giver, taker in (owner, guest), (guest, owner):
            for name in share(lab, giver):
                download(lab, taker, name)
        from_both(lab, owner, guest, (asker, late))
        new_password(lab, asker, other, 'guest.bin')
        new_password(lab, late, own, 'owner.bin')
        removal(lab, owner, guest, asker)
        removal(lab, guest, owner, late)
        wait_for(lambda: len({str([(r['act'], r['by']) for r in c.do('history lab')])
                              for c in (owner, guest)}) == 1, 'one history')
        pairs = (owner, guest), (guest, owner)
        followed = [Followed(lab, giver, taker) for giver, taker in pairs]
        for one in followed:
            one.arrives()
        next_versions(followed)
        for author, member in pairs:
            top = lab.path(author.name + '-trip')
            revert(author, member, top)
            additions(author, member, top)
            turns(lab, author, member.build, top)
        upgrade(lab, *((guest, owner) if own == BUILD else (owner, guest)))
        next_versions(followed)


def status_story(own, other):
    """In a lab of its own: members go on signing a former member's item, which renames rows."""
    with Lab(build=other) as lab:
        owner = lab.member('owner', 'lab', build=own)
        guest = lab.member('guest', 'lab', owner, build=other)
        mass_change(owner, guest, lab.path('scans'))
        continuation(lab, owner, guest)


def main():
    old = release_build()
    for builds in (old, BUILD), (BUILD, old):
        print('the owner runs %s, the tracker %s' % builds)
        story(*builds)
        status_story(*builds)


run(main)
