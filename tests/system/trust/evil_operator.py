#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Who runs a tracker has its database, its key and a changed program
(evillib.py), and attacks unchanged p2ptui's: alone, and with a former admin.
Each attack is refused, people are told, and he gets no byte of a file.

Arguments: names of attacks; without any, all."""
import glob
import os
import socket
import sqlite3
import sys
import time

import trackerlib
from clientlib import DEADLINE, Lab, check, make_file, reserve_port, run, sha256, wait_for
from evillib import Evil, Refusal, client_context, database, server_context
from peerlib import BLOCK, Ended, Peer
from trustlib import History, Key, Person, Secret, b64
from trustlib import sha256 as hash_of

UNSIGNED = 'that no authorised member signed'


def refused(client, line):
    """The sentence. A command follows: the last one makes the exit status."""
    text = client.refused(line, 'verify')
    client.do('version')
    return text


class World:
    """alice owns the group and shares a file, bob is a member.  mallory was an
    admin and made an invitation; there is a backup from that time."""

    def __init__(self, lab):
        self.lab, self.evil, self.door = lab, None, reserve_port()
        self.alice = alice = lab.member(
            'alice', 'lab', options=['-l', '127.0.0.1:%d' % self.door])
        self.bob = lab.member('bob', 'lab', alice)
        self.file = make_file(lab.path('plans'), 3 * BLOCK)
        self.hash = alice.do('upload_file %s lab' % self.file)[0]['hash']
        self.ghost = trackerlib.register(lab.tracker.port, 'ghost').person
        session = trackerlib.register(lab.tracker.port, 'mallory')
        self.mallory, self.line = session.person, Key()
        session.join('lab')
        alice.do('accept_request lab mallory')
        alice.do('set_role lab mallory admin')
        self.old = session.act('lab', 'invite', self.line, 'member', 9, 1 << 40)
        wait_for(lambda: self.loot(self.mallory.key) == BLOCK,
                 'a block for a member, taken as the attacks will try')
        self.backup = sqlite3.connect(':memory:')
        with database(lab.tracker.data) as db:
            db.backup(self.backup)
        alice.do('remove_member lab mallory')
        self.true = session.history('lab')
        wait_for(lambda: self.members(self.bob) == ['alice', 'bob'], 'the news')
        self.ids = {m['user']: m['id'] for m in alice.do('members lab')}

    def break_in(self, backup=None):
        """Members are away meanwhile."""
        for client in self.lab.clients:
            client.stop()
        self.evil = Evil(self.lab, backup)
        return self.evil

    def resume(self):
        self.evil.open()
        self.restart(self.alice, self.bob)

    def restart(self, *clients):
        for client in clients:
            client.stop()
            client.mark = len(client.log())
            client.start()
            client.do('list_groups')
        wait_for(lambda: self.alice.transfer('plans')['state'] == 'sharing',
                 'alice to serve')

    def told(self, client, text):
        wait_for(lambda: text in client.log()[client.mark:],
                 '%s to be told "%s"' % (client.name, text))

    def members(self, client):
        return sorted(m['user'] for m in client.do('members lab'))

    def loot(self, key, digest=None):
        """Bytes of a file that alice gives to who has this key."""
        short = (digest or self.hash)[:40]
        try:
            peer = Peer(self.door, None, short, tls=client_context(key))
            peer.greet(bytes.fromhex(short))
            peer.ready()
            return len(peer.block(0, 0))
        except Ended:
            return 0

    def holds(self, what):
        keys = self.ghost.key, self.mallory.key, self.line, self.evil.key
        check(self.members(self.alice) == self.members(self.bob) ==
              ['alice', 'bob'] and sum(map(self.loot, keys)) == 0,
              what + ': the same members, 0 bytes')

    def forgeries(self, *act):
        """The true history with this act behind it, signed with each key that
        he or mallory has, and in alice's name."""
        for who, key in (('the tracker', self.evil.key),
                         ('the former admin', self.mallory.key),
                         ('her master key', self.mallory.master),
                         ('her invitation', self.line)):
            yield who, History(self.true.entries).sign(key, *act)
        alices = self.true.entries[-1]
        h = History(self.true.entries).sign(self.line, *act)
        h.entries[-1] = dict(alices, text=h.entries[-1]['text'].replace(
            str(self.line), alices['text'].split('\n')[3]))
        yield 'a copied signature', h

    def try_forgeries(self, client, *act):
        for who, h in self.forgeries(*act):
            self.evil.answers.clear()
            self.restart(client)  # the same warning is not repeated
            self.evil.show(h)
            self.evil.push_last(client.name, h)
            self.told(client, UNSIGNED)
            self.holds('%s by %s' % (act[0], who))
        self.evil.answers.clear()


def add_a_ghost(w):
    evil = w.break_in()
    evil.sql('INSERT INTO members SELECT group_id, ?, role, since, certificate, '
             'certified_key, certified FROM members LIMIT 1', w.ghost.id)
    w.resume()
    inside = evil.real.client(identity=evil.puppets['ghost'])
    inside.call('server.hello')
    check(inside.call('item.list', group='lab')['items'][0]['name'] == 'plans',
          'for the tracker the ghost is a member')
    w.holds('a ghost in the database')

    # bob is told to call him, under the name of alice.
    context = server_context()
    w.ghost.key.show(context)
    with socket.create_server(('127.0.0.1', 0)) as trap:
        trap.settimeout(DEADLINE)
        address = '%s:%d' % trap.getsockname()
        digest = w.alice.do('upload_file %s lab' % make_file(
            w.lab.path('bait'), BLOCK, seed=7))[0]['hash']
        w.alice.do('stop_share lab bait')
        evil.changes['swarm.announce'] = lambda result: result['swarms'].update({
            digest: {'peers': [{'user_id': w.ids['alice'], 'id': 'b' * 16, 'seed': True,
                                'addresses': [address]}]}})
        w.bob.send('download_file lab bait')
        call = trap.accept()[0]
    try:
        said = context.wrap_socket(call, server_side=True).recv(1)
    except OSError:
        said = b''
    check(said == b'', 'he calls, sees the key and says nothing')
    del evil.changes['swarm.announce']
    w.alice.do('resume lab bait')
    check(w.bob.answer()['ok'], 'and loads from the true one')
    w.try_forgeries(w.alice, 'add', *w.ghost.card_lines(),
                    w.ghost.consent(w.true), 'member')


def swap_a_key(w):
    erin = w.lab.client('erin')
    erin.do('create_user erin')
    numbers = erin.do('join_group lab')['numbers']
    evil = w.break_in()
    (card, signature), = evil.sql(
        "SELECT card, signature FROM users WHERE name = 'erin'")
    w.resume()
    w.ghost = false = Person('erin')
    hers = w.mallory.card.replace('mallory', 'erin')
    for what, person, text, signed in (
            ('his key in her card', false,
             card.replace(card.split('\n')[4], str(false.key)), signature),
            ('his card with her name', false, false.card, false.signature),
            ('the former admin with her name', w.mallory, hers,
             w.mallory.master.sign(hers))):
        evil.changes['group.requests'] = lambda r: r['requests'][0].update(
            card=text, signature=signed, consent=person.consent(w.true))
        check('Nobody was let in' in refused(
            w.alice, 'accept_request lab erin ' + numbers), 'alice is told')
        w.holds(what)
    evil.changes.clear()
    w.alice.do('accept_request lab erin ' + numbers)


def swap_a_friend(w):
    """alice sees that she knows who asks, and so compares no numbers."""
    w.alice.do('create_group den')
    w.bob.do('join_group den')
    den = trackerlib.Member(w.lab.tracker.port, w.ghost).history('den')
    evil = w.break_in()
    w.resume()
    false = Person('bob')
    evil.changes['group.requests'] = lambda r: r['requests'][0].update(
        card=false.card, signature=false.signature, consent=false.consent(den))
    check('not the bob' in refused(w.alice, 'accept_request den bob'),
          'another one in place of the bob whom she knows')
    evil.changes.clear()
    w.alice.do('accept_request den bob')


def exchange_a_file(w):
    evil = w.break_in()
    w.resume()
    info = trackerlib.manifest('plans', b'evil', w.true.root)
    evil.answers['item.get'] = lambda params: {
        'group': 'lab', 'name': 'plans', 'publisher': 'alice', 'time': 1,
        'hash': params.get('hash', w.hash), 'info': b64(info)}
    check('does not match' in refused(w.bob, 'download_file lab plans'),
          'another file behind the true signature')
    evil.answers['item.list'] = lambda params: params.pop('since', None) and None  # all rows
    for what, signer in (('her signature', None), ('his', w.ghost),
                         ("the former admin's, from her time", w.mallory)):
        row = {'hash': hash_of(info), 'size': 4}
        if signer is not None:
            row.update(w.old.listing(signer, 'plans', row['hash'], 4, 1 << 40,
                                     w.ids['alice']),
                       serial=1 << 40, entries=len(w.old.entries))
        evil.changes['item.list'] = lambda r: [i.update(row) for i in r['items']]
        w.restart(w.bob)
        check('no current member has signed' in
              refused(w.bob, 'download_file lab plans') and
              w.bob.do('list_files lab') == w.bob.do('show_downloads') == [],
              'another file with %s: not listed, not loaded' % what)
    evil.changes.clear()
    del evil.answers['item.get']
    w.restart(w.bob)
    w.bob.do('download_file lab plans')
    evil.answers.clear()
    check(sha256(w.bob.home + '/plans') == sha256(w.file), 'the true one loads')


def replay_old_members(w):
    line = w.alice.do('invite lab')['line']
    evil = w.break_in(w.backup)
    evil.show(w.old)
    w.resume()
    for client in w.alice, w.bob:
        w.told(client, 'an older state of lab')
    w.holds('the time when mallory was an admin')
    check('not the one that your invitation names' in refused(
        w.lab.client('erin'), 'join %s erin' % line), 'who is invited is not shown that')

    # A computer that knows nothing believes it, until it meets a member.
    fresh = w.lab.client('bob2')
    fresh.kill()
    fresh.name = 'bob'  # for his password
    fresh.start()
    fresh.do('login bob')
    check('mallory' in w.members(fresh), 'a new computer can be deceived')
    fresh.do('download_file lab plans')
    wait_for(lambda: 'mallory' not in w.members(fresh), 'alice to tell it')


def show_two_histories(w):
    evil = w.break_in(w.backup)
    evil.show(History(w.old.entries).add(evil.key, w.ghost))
    w.resume()
    w.told(w.alice, UNSIGNED)
    w.holds('a second history of his own')
    other = History(w.old.entries).add(w.line, w.ghost)
    other.sign(w.mallory.key, 'remove', w.ids['bob'])
    for n in range(10):
        other.add(w.mallory.key, Person('friend%d' % n))
    evil.show(other)
    w.restart(w.alice, w.bob)
    for client in w.alice, w.bob:
        w.told(client, 'mallory is still a member, ghost joined')
        check(client.do('list_my_groups')[0]['two_histories'], 'it is marked')
    w.holds('a longer one, in which the admin was never removed')
    del evil.heard[:]
    refused(w.alice, 'set_role lab bob admin')
    check(all(m != 'group.write' for _, m, _ in evil.heard), 'nothing is written')
    evil.show(other.sign(w.mallory.master, 'settle', w.true.hash()))
    w.restart(w.alice)
    w.told(w.alice, UNSIGNED)
    w.holds('which she settles herself')


def invent_a_removal(w):
    w.bob.do('download_file lab plans')
    evil = w.break_in()
    w.resume()
    w.try_forgeries(w.bob, 'remove', w.ids['bob'])
    w.try_forgeries(w.bob, 'delete')
    evil.answers['group.list'] = lambda params: {'groups': []}
    for refusal in (Refusal(-32003, 'not_authorised', 'you were removed'),
                    Refusal(-32001, 'not_found', 'no such group')):
        for method in ('group.entries', 'group.write', 'group.members',
                       'item.list', 'swarm.announce'):
            evil.answers[method] = lambda params: refusal
        w.restart(w.bob)
        evil.push('bob', 'group.deleted', group='lab')
        w.told(w.bob, 'refuses lab')
        w.holds('"%s"' % refusal['message'])
        wait_for(lambda: w.bob.transfer('plans')['state'] == 'sharing',
                 'bob to go on sharing')


def slip_in_a_group(w):
    """alice once asked for a group of this name, and was shown his.  Now he lets
    her in, so that what she shares with "lab" might go to him."""
    her = trackerlib.log_in(w.lab.tracker.port, 'alice', 'password of alice')
    evil = w.break_in()
    w.resume()
    first = w.true.entries[0]['text'].split('\n')
    for n in range(8):  # whatever their order on her disk
        false = History().sign(w.ghost.key, 'create', 'lab',
                               *w.ghost.card_lines(), *first[8:10], when=n + 1)
        evil.show(false.add(w.ghost.key, her.person))
        w.alice.mark = len(w.alice.log())
        evil.push_last('alice', false)
        w.told(w.alice, 'two groups called lab')
    w.holds('groups of the same name')
    w.restart(w.alice)
    w.holds('and after her next start')


def fill_the_memory(w):
    evil = w.break_in()
    w.resume()
    evil.answers['group.list'] = lambda p: None if p.get('mine') else {
        'groups': [{'group': 'fat', 'more': [0] * 400000}],
        'next': (p.get('from', 0) + 1) % 20}
    check(len(w.alice.do('list_groups')) < 10, 'a list of fat rows is cut off')
    for _ in range(6000):
        evil.push('alice', 'group.rejected', group='lab', reason='fly')
    w.alice.do('list_requests')
    check(0 < w.alice.log().count('fly') < 4000, 'and so is a flood of news')


def use_a_login_elsewhere(w):
    password = 'password of bob'
    other = trackerlib.Tracker().start()
    try:
        there = trackerlib.register(other.port, 'bob', password).person
        evil = w.break_in()
        (box,), = evil.sql("SELECT box FROM users WHERE name = 'bob'")
        w.resume()
        w.bob.do('logout')
        w.bob.do('login bob')
        login, = {p['login'] for _, m, p in evil.heard if m == 'account.get'}
        found = evil.real.client().call('account.get', user='bob', login=login)
        check(other.client().refused('account.get', user='bob', login=login) ==
              'bad_password', 'the same password is another secret elsewhere')
        for key in evil.key, w.mallory.key:
            check(other.client(identity=key).refused(
                'account.put', card=found['card'], signature=found['signature'])
                == 'verify', 'his card is nothing without his key')

        # Nor does bob make the secret for the other one, or take a false seed.
        w.bob.do('logout')
        evil.changes['server.hello'] = lambda r: r.update(tracker=other.pin)
        evil.changes['account.get'] = lambda r: r.update(Person('bob').account())
        w.bob.stop()
        w.bob.start()
        check('not your account' in refused(w.bob, 'login bob'),
              'an account of his making is refused')
        w.bob.stop()
        w.lab.tracker.port = other.port
        w.bob.state += '-elsewhere'
        w.bob.start()
        w.bob.do('login bob')  # the account there is one that he can use
    finally:
        other.kill()
        other.remove()
    began = time.process_time()
    secret = Secret(password, evil.real.pin, 'bob')
    print('%.1f guesses a second' % (1 / (time.process_time() - began)))
    bob = Person('bob', secret, dict(found, box=b64(box)))
    check(w.loot(bob.key) == BLOCK, 'the condition: who guesses right is bob')
    has = repr(evil.heard).encode()
    for path in filter(os.path.isfile, glob.glob(evil.file('*'))):
        with open(path, 'rb') as f:
            has += f.read()
    with open(w.file, 'rb') as f:
        secrets = (password.encode(), bob.seed, bob.key.secret(), f.read(30),
                   bob.master.secret(), bytes.fromhex(there.secret.login))
    check(not any(shape in has for s in secrets
                  for shape in (s, s.hex().encode(), b64(s).encode())),
          'no password, key or content is in what he has and heard')


def main():
    for attack in (add_a_ghost, swap_a_key, exchange_a_file, replay_old_members,
                   show_two_histories, invent_a_removal, slip_in_a_group,
                   swap_a_friend, fill_the_memory, use_a_login_elsewhere):
        if sys.argv[1:] and attack.__name__ not in sys.argv:
            continue
        print('--', attack.__name__)
        with Lab() as lab:
            world = World(lab)
            try:
                attack(world)
            finally:
                if world.evil is not None:
                    world.evil.close()


run(main)
