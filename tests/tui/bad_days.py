#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The manual's way back, for each loss, tracker and holder. "full": each pair; or name rows."""
import os
import re
import shutil
import sys
import time

from screenlib import Stage, clientlib, require_tmux
from clientlib import Client, Failure, Lab, check, wait_for
from manuallib import commands
from placelib import tree
from rescuelib import wait_holders
from revertlib import operate, restore_tracker, write
import netlab

LOSSES = 'disk', 'profile', 'overwritten', 'renamed', 'theft', 'removed'
TRACKERS = 'lives', 'restored', 'gone'
HOLDERS = 'newest', 'before', 'paused'
# Any two of loss, tracker and holder meet in a row.
PAIRS = [(loss, tracker, HOLDERS[(i + j) % len(HOLDERS)])
         for i, loss in enumerate(LOSSES) for j, tracker in enumerate(TRACKERS)]
GATE = [('renamed', 'lives', 'paused'), ('theft', 'restored', 'newest'),
        ('disk', 'gone', 'before'), ('removed', 'lives', 'before')]
PASSWORD = 'a-new-long-password'


def page(name: str) -> str:
    with open(os.path.join(os.path.dirname(__file__), '..', '..', 'docs', name),
              encoding='utf-8') as f:
        return f.read()


def printed(title: str) -> list:
    return commands('lost-files.md', title, {'p2ptui ': ''})


class Day:
    """Alice's album, which Bob follows. Her last version is a new photo, or the damage."""

    def __init__(self, lab: Lab, hosts: dict, row: tuple) -> None:
        self.lab, self.hosts = lab, hosts
        self.loss, self.tracker, self.holder = row
        self.alice, self.bob = self.computer('alice'), self.computer('bob')
        self.words = self.alice.do('create_user alice')['spare']
        self.password = '"password of alice"'
        self.bob.do('create_user bob')
        self.followers = [self.bob]
        owner, others = self.alice, [self.bob]
        if self.loss == 'removed':
            self.followers.append(self.computer('carl'))
            self.followers[1].do('create_user carl')
            owner, others = self.bob, [self.alice, self.followers[1]]
        owner.do('create_group family')
        for one in others:
            one.do('join_group family')
            owner.do('accept_request family ' + one.name)
        if self.loss != 'removed':
            wait_holders(self.alice, 'bob')
        self.top = lab.path('photos')
        self.fill_album()

    def computer(self, name: str) -> Client:
        return self.lab.client(name, host=self.hosts[name])

    def publish(self) -> str:
        return self.alice.do('upload_file %s family --watch' % self.top)[0]['hash']

    def wait_for_copies(self, top: str) -> None:
        for one in self.followers:
            wait_for(lambda: tree(one.home + '/photos') == tree(top)
                     and not any(rule['pending'] for rule in one.do('follows')),
                     one.name + ' to have the album')

    def fill_album(self) -> None:
        write(self.top, 'first.jpg', 1)
        self.publish()
        operate(self.lab, 'backup')
        for name in '2019/beach.jpg', 'party.jpg':
            write(self.top, name, 1, 100000)
        self.good, self.photos = self.publish(), tree(self.top)
        for one in self.followers:
            one.do('follow family photos --into ' + one.home)
        self.wait_for_copies(self.top)

    def change_album(self) -> None:
        if self.loss not in ('overwritten', 'renamed'):
            write(self.top, 'last.jpg', 2)
            return
        for name in self.photos:
            os.remove(self.top + '/' + name)
            write(self.top, name + '.locked' * (self.loss == 'renamed'), 2)

    def strike(self) -> None:
        for one in self.followers if self.holder != 'newest' else ():
            one.stop()
        self.change_album()
        last = self.publish()
        date = self.alice.do('versions family photos')[0]['date']
        if self.holder == 'newest':
            self.wait_for_copies(self.top)
        self.alice.kill()
        for one in self.followers if self.holder != 'newest' else ():
            one.start()
            wait_for(lambda: [row for row in one.do('show_downloads')
                              if row['hash'] == last and row['size']], 'the update to begin')
        if self.holder == 'paused':
            self.bob.do('pause family photos')
        if self.loss in ('overwritten', 'renamed'):
            write(self.top, 'RANSOM.txt', 3)
        elif self.holder == 'newest' or self.loss == 'profile':
            self.photos = tree(self.top)
        if self.loss in ('disk', 'theft', 'removed'):
            shutil.rmtree(self.top)
        if self.tracker == 'gone':
            self.lab.tracker.stop()
        elif self.tracker == 'restored':
            restore_tracker(self.lab, self.followers)
        wait_for(lambda: time.time() > date + 1, 'a later second than that of her last version')

    def type(self, client: Client, line: str, **words: str) -> dict:
        """Runs a line of the manual, with this day's words in place of its examples."""
        for shown, typed in {'passwd': 'passwd %s %s' % (self.password, PASSWORD),
                             'login alice': 'login alice ' + self.password, **words}.items():
            line = line.replace(shown, typed)
        answer = client.ask(line)
        if line.startswith('passwd') and answer['ok']:
            self.password = PASSWORD
        return answer

    def must(self, client: Client, line: str, **words: str) -> object:
        answer = self.type(client, line, **words)
        if not answer['ok']:
            raise Failure('%s: %s: %s' % (client.name, line, answer['error']))
        return answer['result']

    def recover(self, client: Client, line: str, **words: str) -> object:
        assert '`%s`' % line in page('lost-files.md'), line
        return self.must(client, line, GROUP='family', **words)

    def move_group(self, admin: Client) -> None:
        line = self.recover(self.bob, 'host start')['line']
        if admin != self.bob:
            wait_for(lambda: 'old_list' in self.bob.ask('list_files family').get('warnings', []),
                     'bob to miss the tracker')
            self.password = '"%s"' % self.words
            self.recover(admin, 'tracker add TRACKER', TRACKER=line)
            self.recover(admin, 'login NAME --note', NAME='alice ' + self.password)
        self.recover(admin, 'move_group GROUP TRACKER', TRACKER=line)
        if admin != self.bob:
            self.recover(admin, 'passwd --stolen')
        for one in self.followers:
            wait_for(lambda: one.fresh('list_files family')['ok'], one.name + ' to follow the move')

    def revert(self, author: Client, line: str, versions: list) -> None:
        """To the newest good version, or else to the one before."""
        if self.loss in ('overwritten', 'renamed'):
            versions = versions[versions.index(self.good):]
        for version in versions[:2]:
            answer = self.type(author, line, **{'3fa9c1d2': version[:8]})
            advised = re.search('in full: (\\w+)', str(answer.get('error')))
            if advised:
                answer = self.type(author, line, **{'3fa9c1d2': advised[1]})
            if answer['ok'] or answer['error']['code'] != 'not_found':
                break
        check(answer['ok'], '%s: %s' % (line, answer.get('error', 'done')))

    def author_returns(self) -> str:
        is_same_computer = self.loss in ('overwritten', 'renamed') and self.tracker != 'gone'
        title = {'profile': 'A lost profile', 'theft': 'A stolen computer'}.get(
            self.loss, 'Ransomware' if is_same_computer else 'A dead disk')
        lines, versions = printed(title), []
        if is_same_computer:
            author = self.alice
            author.start()
        else:
            author = self.computer('new')
        if self.tracker == 'gone':
            self.move_group(author)
            lines = [line for line in lines if not line.startswith(('login', 'passwd'))]
        for line in lines:
            if line.startswith('revert'):
                self.revert(author, line, versions)
            elif line.startswith('versions'):
                versions = wait_for(lambda: self.versions(author, line), 'her good version')
            else:
                self.must(author, line, **{'~/photos': self.top})
        return self.top if is_same_computer or self.loss == 'profile' else author.home + '/photos'

    def versions(self, author: Client, line: str) -> list:
        """Bob may still be on his way to the tracker."""
        hashes = [row['hash'] for row in self.type(author, line).get('result') or []]
        return hashes if self.good in hashes else []

    def advice(self, one: Client, command: str) -> str:
        return wait_for(lambda: re.search("'(%s [^']*)'" % command,
                                          one.do('follows')[0]['reason'] or ''),
                        '%s to be advised to %s' % (one.name, command))[1]

    def member_continues(self) -> str:
        top, carl = self.bob.home + '/photos', self.followers[1]
        if self.tracker == 'gone':
            self.move_group(self.bob)
        self.bob.do('remove_member family alice')
        share, follow = printed('The author is gone')
        check(self.advice(self.bob, 'share') == share.replace('~/photos', top), 'bob is told how')
        self.must(self.bob, share, **{'~/photos': top})
        check(self.advice(carl, 'follow') == follow, 'carl is told how')
        self.must(carl, follow)
        self.followers = [carl]
        return top

    def check_screen(self) -> None:
        one = self.followers[0]
        with Stage(self.lab) as stage:
            screen = stage.screen(one.name, host=self.hosts[one.name],
                                  options=['--state-dir', one.state])
            screen.wait('Groups')
            screen.type(':list_files family\n')
            screen.wait('Files family', ' photos/ ')
            wait_for(lambda: screen.text().count('photos/') == 1, 'one album on the screen')
            if self.tracker == 'gone':
                self.bob.do('host stop')


def live_through(hosts: dict, row: tuple) -> None:
    print('---', *row)
    with Lab(host=hosts['tracker']) as lab:
        day = Day(lab, hosts, row)
        day.strike()
        top = day.member_continues() if day.loss == 'removed' else day.author_returns()
        check(tree(top) == day.photos, 'every photo that a member held is back, and nothing else')
        write(top, 'next.jpg', 4)
        day.wait_for_copies(top)
        check(os.listdir(day.followers[0].home).count('photos') == 1
              and not any('(' in name for name in os.listdir(day.followers[0].home)),
              'the follower gets the next photo, in his folder')
        day.check_screen()


def main() -> None:
    require_tmux()
    rows = (PAIRS if sys.argv[1:] == ['full']
            else [tuple(word.split(',')) for word in sys.argv[1:]] or GATE)
    with netlab.Net() as net:
        hosts = {name: net.host(name).without_ipv6()
                 for name in ('tracker', 'alice', 'new', 'bob', 'carl')}
        for row in rows:
            live_through(hosts, row)


clientlib.run(main)
