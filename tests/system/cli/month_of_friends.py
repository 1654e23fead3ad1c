#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A month of five friends on terminals, who know only README and do what p2ptui tells them.

ana founds, then joins. ben founds the same names, then joins. cleo joins, then founds. dan joins
both groups, and is often off. eva joins, and gets a new computer. Then ana hands over and leaves.
advicelib.py fails the test at an error, an unexpected question, or a command that nobody ran.
"""
import re

from advicelib import Answer, Computer, Friends
from clientlib import HomeLab, check, run

ENTER = ''
# `invite` names these, without operands, as ways to a tracker that other homes can reach. Here all
# live on one computer.
NOT_RUN = {'tracker add', 'tracker use', 'host ask', 'move_group'}
NOT_RUN.add('autostart on')  # it would change this computer; attach.py runs it with a mock systemd
NOT_RUN.add('restore')  # named without its operand; keep.py runs it after such an update
NOT_RUN.add('note FOURTH_WORD')  # write_note_down() runs it with the word
# For a recovery note with several trackers; several_trackers.py runs them.
NOT_RUN |= {'tracker add ADDRESS', 'tracker use ADDRESS', 'login NAME'}


def write_note_down(person: Computer, first_answer: Answer) -> str:
    words = first_answer.field('Password')
    person.type('p2ptui status').says('Write down your recovery note: p2ptui note')
    person.type('p2ptui note').says('p2ptui note FOURTH_WORD')
    person.type('p2ptui note ' + words.split()[3])
    return words


class Month:
    def __init__(self, friends: Friends) -> None:
        self.ana, self.ben, self.cleo, self.dan, self.eva = map(
            friends.computer, ('ana', 'ben', 'cleo', 'dan', 'eva'))
        self.laptop = friends.computer('eva', 'eva-laptop')
        self.first = {}  # each person's first answer, which has the recovery note
        self.words = {}  # the passwords that were written down
        self.stopped = None  # the answer when ana stops her tracker

    def two_try_the_readme(self):
        """Each of them then has a group "friends" and an album "photos"."""
        ana, ben, dan = self.ana, self.ben, self.dan
        for person in ana, ben:
            person.save('photos/%s.jpg' % person.name)
            self.first[person] = person.type(
                'p2ptui share ~/photos', {'in a new group "friends"?': ENTER})

        got = ben.type(self.first[ana].take('join'), {'Join ana in "friends" as ben, at': ENTER})
        ben.type(got.take('follow'))
        ben.gets('photos (ana)/ana.jpg', ana)

        self.first[dan] = dan.type(self.first[ben].take('join'), {'Join ben in "friends"': ENTER})
        dan.type(self.first[dan].take('follow'))
        dan.gets('photos/ben.jpg', ben)
        self.words[dan] = write_note_down(dan, self.first[dan])
        dan.quit()

    def more_are_invited(self):
        ana, ben, cleo, dan, eva = self.ana, self.ben, self.cleo, self.dan, self.eva
        invitation = ana.type('p2ptui invite --uses 3').take('join')
        for person in cleo, eva:
            self.first[person] = person.type(invitation, {'Join ana in "friends"': ENTER})
        self.words[eva] = write_note_down(eva, self.first[eva])

        dan.type('p2ptui --background')
        wrapped = '> %s\r\n> %s\r' % (invitation[:70], invitation[70:])
        dan.type('p2ptui join', {'press Enter': wrapped, 'Password': self.words[dan]}).says(
            r'five words on your recovery note.*\nPassword')
        dan.type('p2ptui ls').says('^friends@ana has').says('^friends@ben has')
        dan.type(dan.type('p2ptui get ana/photos').take('follow'))
        dan.gets('photos (ana)/ana.jpg', ana)
        dan.quit()

        ana.type(ben.type('p2ptui invite friends@ben').take('join'), {'Join ben in': ENTER})
        cleo.type('p2ptui create_group choir')
        eva.type(cleo.type('p2ptui invite choir').take('join'))
        cleo.until('p2ptui members choir', 'eva')  # with that news comes a warning

    def two_albums_of_one_trip(self):
        ana, ben, cleo, eva = self.ana, self.ben, self.cleo, self.eva
        cleo.save('Lisbon 2026/tram.jpg')
        eva.save('Lisbon 2026/day 1/tower.jpg')
        of_cleo = cleo.type('p2ptui share "Lisbon 2026" friends --watch').take('get')
        of_eva = eva.type('p2ptui share "Lisbon 2026" friends --watch').take('get')
        for person, line in (ana, of_cleo), (ben, of_cleo), (ben, of_eva), (cleo, of_eva):
            person.until('p2ptui ls friends@ana', r'(?s)Lisbon.*Lisbon')
            person.type(person.type(line).take('follow'))
        ben.gets('Lisbon 2026/tram.jpg', cleo)
        for person in ben, cleo:
            person.gets('Lisbon 2026 (eva)/day 1/tower.jpg', eva)
        for line in 'p2ptui news', 'p2ptui downloads':
            ben.type(line).says('^friends@ana +eva/Lisbon 2026')

    def an_album_is_emptied_by_mistake(self):
        """Its name, too, is that of another one."""
        cleo, eva = self.cleo, self.eva
        songs = ['songs/%d.txt' % number for number in range(6)]
        cleo.save(*songs)
        eva.save('mine/songs/solo.txt')
        of_cleo = cleo.type('p2ptui share songs choir').take('get')
        of_eva = eva.type('p2ptui share mine/songs choir').take('get')
        for person in cleo, eva:
            person.until('p2ptui ls choir', '(?s)songs.*songs')
        cleo.type(cleo.type(of_eva).take('follow'))
        first = eva.type(of_cleo)

        for song in songs[1:]:
            (cleo.home / song).unlink()
        mistake = cleo.type('p2ptui share songs choir', warning='most of its files')
        eva.until('p2ptui --json ls choir', '"update": ?true')
        update = eva.type(mistake.take('get'), warning='most of its files|removed 5 files')
        eva.type(update.take('get'))
        cleo.type(mistake.take('revert'))
        eva.type(first.take('follow'))
        for person in cleo, eva:
            person.gets(songs[-1], cleo)

    def dan_catches_up(self):
        """The author of a new photo is off by the time he is back. He also looks for one."""
        ana, ben, dan = self.ana, self.ben, self.dan
        ana.save('photos/new.jpg')
        ben.gets('photos (ana)/new.jpg', ana)
        ana.quit()
        dan.type(dan.type('p2ptui status || test $? = 8').take('--background'))
        dan.gets('photos (ana)/new.jpg', ana)

        dan.until('p2ptui search --inside tower', 'tower.jpg')
        found = dan.type('p2ptui search tower')
        name = re.search(r"^  ('.*')  ", found.text, re.M)[1]
        dan.type(found.take('get NAME').replace('NAME', name))
        dan.gets('Lisbon 2026/day 1/tower.jpg', self.eva)
        dan.quit()
        ana.type('p2ptui --background')

    def something_is_taken_back(self):
        ben, cleo = self.ben, self.cleo
        cleo.save('tickets.pdf')
        line = cleo.type('p2ptui share tickets.pdf friends').take('get')
        ben.until('p2ptui ls friends@ana', 'tickets')
        ben.type(line)
        cleo.type('p2ptui wait friends tickets.pdf --copies 2')
        cleo.type('p2ptui unpublish friends tickets.pdf').says('ben keeps it')
        ben.gets('tickets.pdf', cleo)

    def eva_gets_a_new_computer(self):
        eva, laptop = self.eva, self.laptop
        eva.quit()
        laptop.type('p2ptui login eva --tracker ' + self.first[eva].field('Tracker'),
                    {'Password': self.words[eva]}).says('2 groups')
        laptop.type(laptop.type('p2ptui status || test $? = 8').take('--background'))
        laptop.type(laptop.type('p2ptui get "eva/Lisbon 2026"').take('follow'))
        laptop.gets('Lisbon 2026/day 1/tower.jpg', eva)
        get = laptop.type('p2ptui share "Lisbon 2026" friends --watch').take('get')
        self.ana.type(self.ana.type(get).take('follow'))
        laptop.save('Lisbon 2026/home.jpg')
        for person in self.ana, self.cleo:
            person.gets('Lisbon 2026 (eva)/home.jpg', laptop)

    def the_founder_leaves(self):
        """The new owner hosts a group of that name already, so cleo gives the tracker."""
        ana, ben, cleo, dan = self.ana, self.ben, self.cleo, self.dan
        handed = ana.type('p2ptui transfer_group friends@ana ben', {'Make ben the owner': 'y'})
        left = ana.type('p2ptui leave friends@ana').says('who hosts no other "friends"')
        check(handed.commands == left.commands, 'both answers give the same advice')
        line = cleo.type(left.take('host start')).field('Address')
        ben.type(left.take('move_group').replace('TRACKER', line), {'Move "friends@ana"': ENTER})
        cleo.type('p2ptui move_group choir ' + line, {'Move "choir"': ENTER})

        dan.type('p2ptui --background')
        address = line.removeprefix('p2p:').partition('/')[0]
        for person, groups in (dan, 1), (cleo, 2), (self.laptop, 2):
            person.until('p2ptui --json mygroups', '("tracker": ?"%s".*){%d}' % (address, groups))
        self.stopped = ana.type('p2ptui host stop')

    def the_group_goes_on(self):
        ana, ben, cleo, dan = self.ana, self.ben, self.cleo, self.dan
        cleo.save('next year.txt')
        get = cleo.type('p2ptui share "next year.txt" friends').take('get')
        for person in ben, dan, self.laptop:
            person.until('p2ptui ls', 'next year')
            person.type(get)
            person.gets('next year.txt', cleo)
        ana.type(ana.type('p2ptui get ben/photos').take('follow'))
        ana.gets('photos (ben)/ben.jpg', ben)

    def all_switch_off(self):
        """But first the hosts try what else they were told."""
        self.ana.type(self.stopped.take('host start'))
        for person in self.ana, self.ben, self.cleo:
            person.type(person.type('p2ptui host relay off').take('host relay on'))
        for person in self.ana, self.ben, self.cleo, self.dan, self.laptop:
            person.quit()


def main():
    with HomeLab() as lab:
        friends = Friends(lab)
        month = Month(friends)
        try:
            month.two_try_the_readme()
            month.more_are_invited()
            month.two_albums_of_one_trip()
            month.an_album_is_emptied_by_mistake()
            month.dan_catches_up()
            month.something_is_taken_back()
            month.eva_gets_a_new_computer()
            month.the_founder_leaves()
            month.the_group_goes_on()
            month.all_switch_off()
            friends.check_all_run(NOT_RUN)
        finally:
            friends.stop_trackers()


run(main)
