#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Members and thieves who know that they will be put out try to stay, at an
honest tracker: above all by giving a member another history than it has.

Arguments: names of attempts; without any, all."""
import copy
import sys

from clientlib import Lab, check, make_file, run, wait_for
from peer_history import Talker, lets_in
from trackerlib import log_in, register
from trustlib import History, Key

PASSWD = 'passwd "password of anna" a-new-long-password --stolen'


class Club:
    """anna owns it and serves a file, adam is an admin, eve a reader."""

    def __init__(self, lab):
        self.lab, self.anna = lab, lab.member('anna', 'club')
        self.item, = self.anna.do('share %s club' % make_file(lab.path('f'), 9))
        owner = log_in(lab.tracker.port, 'anna', 'password of anna')
        self.owner = owner.person
        self.adam, self.eve, self.friend = (
            register(lab.tracker.port, name).person
            for name in ('adam', 'eve', 'friend'))
        self.courier = register(lab.tracker.port, 'courier')
        for person in self.adam, self.eve, self.friend:
            owner.add('club', person, 'reader')
        self.history = owner.act('club', 'role', self.adam.id, 'admin')
        self.wait_served(self.eve)

    def serves(self, person):
        self.anna.port = int(self.anna.do('whoami')['listen_port'])
        return lets_in(self.anna, self.item, person)

    def wait_served(self, person):
        wait_for(lambda: self.serves(person), person.name + ' to be served')

    def wait_out(self, person):
        self.wait_served(self.friend)
        wait_for(lambda: not self.serves(person), person.name + ' to be out', 30)

    def write(self, key, *act):
        self.courier.bring(self.history.sign(key, *act), -1)

    def with_card(self, when):
        return History(self.history.entries).sign(
            self.eve.key, 'card', *self.eve.card_lines(), when=when)

    def part(self, more=0):
        """eve signs her new card twice, for anna and for the tracker.  Stopping
        them stands for a race that she can try as often as she likes."""
        self.anna.do('history club')
        self.lab.tracker.stop()
        self.eve.new_password()
        for n in range(1 + more):
            talker = Talker(self.anna, self.item, self.friend, self.with_card(2 + n))
            talker.give_page()
            self.wait_served(self.eve)
            wait_for(lambda: self.anna.log().count('friend shows') == n, 'a warning')
            talker.peer.close()
        self.anna.stop()
        self.lab.tracker.start()
        self.courier = self.courier.again()
        self.history = self.courier.bring(self.with_card(1), -1)
        self.anna.start()
        self.anna.refused('invite club', 'verify')
        self.wait_served(self.eve)


def forbid_the_removal(club):
    club.part()
    club.anna.refused('remove_member club eve', 'verify')
    club.wait_out(club.eve)


def be_removed_with_a_new_key(club):
    club.part()
    club.adam.new_password()
    club.write(club.adam.key, 'card', *club.adam.card_lines())
    club.write(club.adam.key, 'remove', club.eve.id)
    club.wait_out(club.eve)


def come_back_with_the_settle(club):
    club.part()
    club.write(club.adam.key, 'remove', club.eve.id)
    club.anna.do('settle club')
    club.wait_out(club.eve)
    club.anna.do('remove_member club adam')  # his word counts no more
    club.wait_served(club.eve)


def have_the_removal_forgotten(club):
    club.part()
    club.write(club.owner.key, 'remove', club.eve.id)
    club.anna.do('settle club')
    wait_for(lambda: club.anna.do('history club')[-1]['text'] == 'anna removed eve',
             'anna to do it again', 30)


def drown_the_settle(club):
    club.part(16)
    club.anna.do('settle club')
    club.anna.do('remove_member club eve')


def keep_a_stolen_key(club):
    club.part()
    thief = copy.copy(club.adam)
    club.adam.new_password()
    club.write(club.adam.key, 'card', *club.adam.card_lines())
    club.wait_out(thief)


def forbid_the_new_password(club):
    club.part()
    club.anna.do(PASSWD)
    club.wait_out(club.owner)


def occupy_the_new_key(club):
    """The account shows it before all groups have it."""
    key = Key(club.owner.seed, 'p2p member 1 2')
    club.write(club.owner.key, 'invite', key, 'reader', 1, 1 << 40)
    club.anna.do(PASSWD)
    club.wait_out(club.owner)


def carry_the_group_off(club):
    club.write(club.owner.key, 'meet', 'e' * 64, '127.0.0.1:1')
    wait_for(lambda: 'uses the tracker' in club.anna.log(), 'anna to follow')
    club.anna.do(PASSWD)
    check('still have access to club' in club.anna.log(), 'anna is told')
    club.anna.do('move_group club 127.0.0.1:%d' % club.lab.tracker.port)
    club.wait_out(club.owner)


def main():
    for attempt in (forbid_the_removal, be_removed_with_a_new_key,
                    come_back_with_the_settle, have_the_removal_forgotten,
                    drown_the_settle, keep_a_stolen_key, forbid_the_new_password,
                    occupy_the_new_key, carry_the_group_off):
        if attempt.__name__ in sys.argv or not sys.argv[1:]:
            with Lab() as lab:
                attempt(Club(lab))
                lab.clients[0].do('version')  # for its exit status
            print('ok: in vain:', attempt.__name__)


run(main)
