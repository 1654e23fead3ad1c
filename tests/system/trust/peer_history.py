#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A removal reaches every member: through the tracker, through other members
while there is none, and it lasts.  What members tell each other of the history
is checked, and none of them can keep news away from another."""
import os
import subprocess
import threading
import time

from clientlib import Lab, Staging, check, check_time, make_file, run, wait_for, wait_rounds
from profilelib import met
from peerlib import BLOCK, EXTENDED, Ended, Peer, bdecode, context
from trackerlib import log_in
from trustlib import History, Person

HERE = os.path.dirname(os.path.abspath(__file__))
WEEK = 7 * 86400
OUR_ID = 9  # of p2p_history


def knock(client, item, person):
    tls = context(None)
    person.key.show(tls)
    peer = Peer(client.port, None, item['hash'][:40], tls=tls)
    peer.greet(bytes.fromhex(item['hash'][:40]))
    return peer


def lets_in(client, item, person):
    try:
        knock(client, item, person).close()
        return True
    except Ended:
        return False


class Taker(threading.Thread):
    """Takes blocks, or only listens, until it is cut off."""

    def __init__(self, client, item, person, takes=True):
        super().__init__(daemon=True)
        wait_for(lambda: lets_in(client, item, person), person.name + ' to get in')
        self.peer, self.takes = knock(client, item, person), takes
        self.peer.sock.settimeout(120)
        self.client, self.ended = client, None
        self.start()
        wait_for(lambda: not takes or self.peer.payload > 8 * BLOCK, 'blocks')

    def run(self):
        try:
            if self.takes:
                self.peer.ready()
            while self.peer.block(0, 0) if self.takes else self.peer.next():
                pass
        except Ended:
            self.ended = time.monotonic()

    def is_cut(self, since, what):
        took = wait_rounds(self.client, lambda: self.ended, what) - since
        check_time(max(took, 0), 2, what + ', the last byte')


class Talker:
    """A member who speaks p2p_history and claims `history`."""

    def __init__(self, client, item, person, history):
        self.peer, self.history = knock(client, item, person), history
        self.id = self.hear(0)[b'm'][b'p2p_history']
        self.peer.put(EXTENDED, b'\0d1:md11:p2p_historyi%deee' % OUR_ID)
        self.first = self.hear()
        self.say()

    def hear(self, wanted=OUR_ID):
        while True:
            kind, payload = self.peer.next()
            if kind == EXTENDED and payload[0] == wanted:
                return bdecode(payload[1:])[0]

    def hear_with(self, key):
        return next(m for m in iter(self.hear, None) if key in m)

    def say(self, start=None, page=None):
        text = b'd' if start is None else b'd4:fromi%de' % start
        text += b'4:head32:%s6:lengthi%de' % (bytes.fromhex(self.history.hash()),
                                              len(self.history.entries))
        if page is not None:
            words = [e[k].encode() for e in page for k in ('text', 'signature')]
            text += b'4:pagel%se' % b''.join(b'%d:%s' % (len(w), w) for w in words)
        self.peer.put(EXTENDED, bytes([self.id]) + text + b'e')

    def give_page(self):
        start = self.hear_with(b'from')[b'from']
        self.say(start, self.history.entries[start:start + 10])

    def give(self):
        """Whatever is wanted, from now on."""
        def answer():
            try:
                while True:
                    self.give_page()
            except (Ended, OSError):
                pass
        threading.Thread(target=answer, daemon=True).start()

    def take(self):
        texts = []
        while len(texts) < self.first[b'length']:
            self.say(len(texts))
            texts += self.hear_with(b'page')[b'page'][::2]
        return [text.decode() for text in texts]


class Club:
    """bob and carl serve `held` and load `wanted`, which nobody gives: so both
    of their threads have connections."""

    def __init__(self, lab):
        self.lab = lab
        anna = lab.member('anna', 'club')
        self.bob, self.carl = (lab.member(n, 'club', anna) for n in ('bob', 'carl'))
        self.held, self.wanted = (
            anna.do('upload_file %s club' % make_file(lab.path(n), 1 << 20, n))[0]
            for n in ('held', 'wanted'))
        anna.do('stop_share club wanted')
        for client in self.bob, self.carl:
            client.do('download_file club held')
            client.send('download_file club wanted')
            wait_for(lambda: os.path.exists(Staging(client.home + '/wanted')), 'a start')
        wait_for(lambda: met(self.carl), 'carl to meet bob')
        for client in self.bob, self.carl:
            client.kill()
            self.start(client)
        anna.stop()
        self.owner = log_in(lab.tracker.port, 'anna', 'password of anna')
        self.key = self.owner.person.key
        self.friend = self.let_in('friend')

    def start(self, client):
        client.start()
        client.port = int(client.do('whoami')['listen_port'])
        wait_for(lambda: (client.transfer('held') or {}).get('state') == 'sharing',
                 client.name + ' to share')

    def let_in(self, name):
        person = Person(name)
        self.history = self.owner.add('club', person)
        wait_for(lambda: lets_in(self.bob, self.held, person), 'bob to know ' + name)
        return person

    def knows(self, client):
        """The last entry that it tells of."""
        talker = Talker(client, self.held, self.friend, History(self.history.entries[:1]))
        talker.peer.close()
        return talker.first[b'head'].hex()

    def wait_until_known(self, client):
        wait_for(lambda: self.knows(client) == self.history.hash(),
                 client.name + ' to know all')

    def lengthen(self, history, count):
        for role in ('reader', 'member') * (count // 2):
            history.sign(self.key, 'role', self.friend.id, role)
        return history


def through_the_tracker(club):
    eve = club.let_in('eve')
    takers = Taker(club.bob, club.held, eve), Taker(club.bob, club.wanted, eve, False)
    club.owner.act('club', 'remove', eve.id)
    since = time.monotonic()
    for taker, what in zip(takers, ('served', 'being loaded')):
        taker.is_cut(since, 'removed, and the item is ' + what)


def through_a_member(club, fred):
    club.bob.stop()
    club.owner.bring(club.lengthen(club.history, 40))
    club.history = club.owner.act('club', 'remove', fred.id)
    club.wait_until_known(club.carl)
    club.carl.stop()
    club.lab.tracker.kill()
    club.start(club.bob)
    taker = Taker(club.bob, club.held, fred)
    # He promises news, too, and never gives them.
    staller = Talker(club.bob, club.held, fred,
                     club.lengthen(History(club.history.entries), 2))
    staller.hear_with(b'from')
    check(taker.ended is None, 'who has not heard of a removal serves on')
    club.start(club.carl)
    wait_for(lambda: 'carl' in str(club.bob.do('peers club wanted')), 'carl to call')
    taker.is_cut(time.monotonic(), 'no tracker, and carl brings 41 entries')


def passed_on(club, gina):
    taker = Taker(club.carl, club.held, gina)
    club.history.sign(club.key, 'remove', gina.id)
    Talker(club.bob, club.held, club.friend, club.history).give()
    taker.is_cut(time.monotonic(), 'told to bob, who tells carl')
    talker = Talker(club.carl, club.held, club.friend, club.history)
    check(talker.take() == [e['text'] for e in club.history.entries],
          'a member gets the whole history, page by page')


def lies(club):
    ghost = Person('ghost')
    unallowed = History(club.history.entries).add(club.friend.key, ghost)
    forged = History(club.history.entries).add(club.key, ghost)
    forged.entries[-1]['signature'] = unallowed.entries[-1]['signature']
    for lie in unallowed, forged:
        Talker(club.bob, club.held, club.friend, lie).give_page()
    # This would not fit behind either of them.
    Talker(club.bob, club.held, club.friend, club.lengthen(club.history, 2)).give()
    club.wait_until_known(club.bob)
    check(not lets_in(club.bob, club.held, ghost), 'forged entries let nobody in')


def alone_for_a_week(club, gone):
    library = club.lab.path('clockshift.so')
    club.carl.stop()
    club.bob.kill()
    subprocess.run(['cc', '-shared', '-fPIC', '-o', library,
                    HERE + '/../../lib/clockshift.c', '-ldl'], check=True)
    club.bob.prefix = ['env', 'LD_PRELOAD=' + library, 'CLOCKSHIFT=%d' % WEEK]
    club.start(club.bob)
    check(club.knows(club.bob) == club.history.hash(),
          'alone, a week later: bob has what he knew, and lets members in')
    check(not any(lets_in(club.bob, club.held, person) for person in gone),
          'and nobody who was removed')


def two_histories(club):
    ghost, parted = Person('ghost'), len(club.history.entries) - 24
    other = club.lengthen(History(club.history.entries[:parted]).add(club.key, ghost), 40)
    club.start(club.carl)
    Talker(club.bob, club.held, club.friend, other).give()
    wait_for(lambda: "with 'settle'" in club.bob.log(), 'bob to warn')
    check(club.knows(club.bob) == club.history.hash() and
          not lets_in(club.bob, club.held, ghost),
          'a longer history that parts from his is told, and not followed')
    club.history = History(other.entries).sign(club.owner.person.master, 'settle',
                                               club.history.hash(parted))
    Talker(club.bob, club.held, club.friend, club.history).give()
    club.wait_until_known(club.carl)
    check(lets_in(club.carl, club.held, ghost), "an owner's settle goes round")


def main():
    with Lab() as lab:
        club = Club(lab)
        through_the_tracker(club)
        fred, gina = club.let_in('fred'), club.let_in('gina')
        through_a_member(club, fred)
        passed_on(club, gina)
        lies(club)
        alone_for_a_week(club, (fred, gina))
        two_histories(club)


if __name__ == '__main__':
    run(main)
