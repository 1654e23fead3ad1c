#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Every command that changes an account, a group or its files: with a majority of the
trackers, with one survivor, and with none. The survivor is never the worst."""
import pathlib
from concurrent.futures import ThreadPoolExecutor

from clientlib import Lab, check, make_file, run, wait_for
from clusterlib import Cluster

COLUMNS = {'majority': 0, 'survivor': 2, 'none': 3}  # how many trackers die


class World:
    def __init__(self, lab, cluster):
        self.lab = lab
        lab.tracker_options = lambda: ['--trackers', cluster.file]
        self.alice = lab.member('alice', 'lab')
        self.bob, self.carol, self.dave = (
            lab.member(name, 'lab', self.alice) for name in ('bob', 'carol', 'dave'))
        laptop = lab.client('laptop', ['--set', 'computer.name=laptop'])
        laptop.do('login carol "password of carol"')
        wait_for(lambda: 'laptop' in str(self.carol.do('sessions')), 'her laptop')
        laptop.stop()
        self.frank = lab.client('frank')
        self.frank.do('register frank')
        self.erin = lab.client('erin')
        self.alice.do('share %s lab' % self.write('old', 'old'))
        self.alice.do('share %s lab' % make_file(lab.path('film'), 8 << 20))
        self.carol.do('limit down 16K')
        self.dave.do('limit down 16K')
        self.write('album/a', 'first')
        self.alice.do('share %s lab' % lab.path('album'))
        self.version = self.alice.transfer('album')['hash']
        self.bob.do('get lab album')
        self.bob.do('get lab old')
        self.alice.do('share %s lab' % self.write('imported', 'imported'))
        self.alice.do('export lab imported ' + lab.path('torrent'))
        self.alice.do('unpublish lab imported')
        for group in 'moved', 'deleted', 'wanted':
            self.alice.do('create_group ' + group)
        for client in self.bob, self.carol, self.dave:
            client.do('join_group wanted')
            client.do('ls lab')
        self.alice.do('invite deleted')
        self.line = self.alice.do('invite wanted')['line']
        for name in 'new', 'next/new', 'album/a', 'served/b', 'watched/c', 'bob-home/album/added':
            self.write(name, 'second ' + name)

    def write(self, name, text):
        path = pathlib.Path(self.lab.path(name))
        path.parent.mkdir(exist_ok=True)
        path.write_text(text)
        return path

    def arrives(self, item, file, text):
        path = pathlib.Path(self.bob.home, file)
        return self.bob.ask('get lab ' + item)['ok'] and path.read_text() == text

    def names(self):
        return {row['name'] for row in self.bob.do('ls lab')}

    def members(self):
        return {row['user'] for row in self.alice.do('members lab')}

    def has_additions(self):
        return any('bob' in row['name'] and row['seeders'] for row in self.alice.do('ls lab'))

    def feeds(self, user):
        return user in [row['user'] for row in self.alice.do('peers lab film')]


# Who types what; and its effect, which all three columns must show at once.
TABLE = [
    ('alice', 'share {dir}/new lab', lambda w: w.arrives('new', 'new', 'second new')),
    ('alice', 'wait lab new --copies 2',
     lambda w: 'bob' in str(w.alice.ask('copies lab new').get('result'))),
    ('alice', 'share {dir}/album lab', lambda w: w.arrives('album', 'album/a', 'second album/a')),
    ('bob', 'share_additions lab album', World.has_additions),
    ('alice', 'take_additions lab album', None),
    ('alice', 'revert lab album {version}', None),
    ('alice', 'serve {dir}/served lab', lambda w: w.arrives('b', 'b', 'second served/b')),
    ('alice', 'unserve {dir}/served lab', None),
    ('alice', 'share {dir}/watched lab --watch', lambda w: 'watched' in w.names()),
    ('bob', 'follow lab watched', lambda w: any(pathlib.Path(w.bob.home).rglob('watched/c'))),
    ('alice', 'unwatch lab watched', None),
    ('alice', 'import {dir}/torrent lab {dir}/imported', None),
    ('alice', 'unpublish lab old', lambda w: 'old' not in w.names()),
    ('alice', 'share {dir}/next/new lab --replace',
     lambda w: w.arrives('new', 'new', 'second next/new') and 'new' in w.names()),
    ('bob', 'unshare lab new', None),
    ('bob', 'remove lab b', None),
    ('carol', 'follow lab film', lambda w: w.feeds('carol')),
    ('alice', 'remove_member lab carol', lambda w: not w.feeds('carol')),
    ('dave', 'follow lab film', lambda w: w.feeds('dave')),
    ('dave', 'leave lab', lambda w: not w.feeds('dave')),
    ('erin', 'register erin', None),
    ('erin', 'join {line} erin', None),
    ('bob', 'create_group other', None),
    ('bob', 'join_group deleted', None),
    ('alice', 'accept wanted bob', None),
    ('alice', 'reject wanted carol', None),
    ('alice', 'accept_all wanted', None),
    ('alice', 'invite lab', None),
    ('alice', 'uninvite deleted', None),
    ('alice', 'set_role lab bob admin', None),
    ('alice', 'transfer_group lab bob', None),
    ('alice', 'delete_group deleted', None),
    ('alice', 'move_group moved {elsewhere}', None),
    ('carol', 'sessions revoke laptop', None),
    ('carol', 'passwd "password of carol" a-new-long-password', None),
    ('frank', 'logout', None),
    ('frank', 'login frank', None),
]


def tracker_entries(client):
    return [row for row in client.ask('status')['result'] if row['kind'] == 'no_tracker']


def play(column):
    """The error word of each row, or "ok"."""
    words = []
    with Cluster() as cluster, Lab() as lab:
        dead = cluster.found()[:COLUMNS[column]]
        w = World(lab, cluster)
        for node in dead:
            node.kill()
        if dead:
            entry = wait_for(lambda: tracker_entries(w.alice), 'status to tell')[0]
            check(not entry['problem'] and 'move_group' not in str(entry), entry['message'])
        for who, line, effect in TABLE:
            reply = getattr(w, who).ask(line.format(
                dir=lab.dir, line=w.line, version=w.version,
                elsewhere='127.0.0.1:%d' % lab.tracker.port))
            print('%s: %s: %s\n' % (column, line, reply.get('error', 'ok')), end='')
            words.append('ok' if reply['ok'] else reply['error']['code'])
            if effect:
                wait_for(lambda: effect(w), '%s: the effect of %s' % (column, line))
        w.bob.do('downloads')  # its exit status is that of the last command
        w.bob.stop()
        w.bob.start()
        wait_for(lambda: w.names() & {'new', 'old'} == {'new'}, column + ': after a restart')
        for node in dead:
            node.start()
        wait_for(lambda: w.members() == {'alice', 'bob'}, column + ': the removal and the leave')
        wait_for(lambda: not tracker_entries(w.alice), column + ': the end of the entry')
        late = lab.member('late', 'lab', w.alice)
        wait_for(lambda: {row['name'] for row in late.fresh('ls lab')['result']}
                 & {'new', 'b', 'watched', 'old'} == {'new', 'b', 'watched'},
                 column + ": the tracker's list")
        for client in lab.clients:
            client.kill()
    return words


def sudden():
    """Nobody knows yet that the majority is lost, not even the surviving leader."""
    with Cluster() as cluster, Lab() as lab:
        cluster.found()
        w = World(lab, cluster)
        for node in cluster.by_role()[1:]:
            node.kill()
        w.bob.send('share %s lab' % lab.path('new'))
        w.alice.send('remove_member lab carol')
        w.dave.send('leave lab')
        check(w.bob.answer()['ok'] and 'gets nothing more' in str(w.alice.answer())
              and 'You left' in str(w.dave.answer()), 'changes under way are kept too')
        for client in lab.clients:
            client.kill()


def main():
    with ThreadPoolExecutor(len(COLUMNS)) as pool:
        columns, last = pool.map(play, COLUMNS), pool.submit(sudden)
    last.result()
    for (_, line, _), majority, survivor, none in zip(TABLE, *columns):
        check(majority == 'ok' and survivor in ('ok', none.replace('no_tracker', 'no_majority')),
              '%-42s %-4s %-14s %s' % (line, majority, survivor, none))


run(main)
