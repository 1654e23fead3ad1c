#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Five closed homes over three days. The group goes on while its founder is off.

Arguments replace the kinds of router, the founder's first."""
import contextlib
import os
import signal
import sys
from pathlib import Path

import meetlib
from clientlib import HomeLab, check, make_file, run, sha256, wait_for
from samplelib import preload

NAMES = 'ann', 'bob', 'carol', 'dave', 'erin'
KINDS = sys.argv[1:] or ('plain', 'reset', 'shift', 'double', 'leaky')
NOTICE = "its members find you through BitTorrent's public DHT"


class Story:
    def __init__(self, net, lab):
        self.dht = net.dht()
        self.slept = make_file(lab.path('slept'), 0)
        clock = ['env', 'LD_PRELOAD=' + preload(lab, 'clockshift'), 'CLOCKSLEEP=' + self.slept]
        self.homes = {}
        for name, kind in zip(NAMES, KINDS):
            home = net.home(name, kind)
            home.prefix = home.prefix + clock
            self.homes[lab.client(name, self.dht.options + ['-v'], home)] = home
        self.ann, self.bob, self.carol, self.dave, self.erin = self.homes
        self.friends = list(self.homes)[1:]

    def signal(self, one, number):
        for pid in self.homes[one].pids():
            with contextlib.suppress(ProcessLookupError):  # an idle helper ends
                os.kill(pid, number)

    def sleep(self, *people):
        for one in people:
            self.homes[one].cable(cable=0)
            self.signal(one, signal.SIGSTOP)

    def wake(self, *people):
        for one in people:
            self.homes[one].forget()
            self.homes[one].cable(cable=1)
            self.signal(one, signal.SIGCONT)

    def night(self):
        self.dht.restart()
        os.truncate(self.slept, os.path.getsize(self.slept) + 24 * 3600)


def share(client, name):
    client.do('upload_file %s lab' % make_file(os.path.join(client.home, name), 300000, name))


def has_copy(taker, giver, name):
    path = os.path.join(taker.home, name)
    return os.path.exists(path) and sha256(path) == sha256(os.path.join(giver.home, name))


def download(taker, giver, name):
    wait_for(lambda: name in [row['name'] for row in taker.ask('list_files lab').get('result', [])],
             '%s to list %s' % (taker.name, name))
    reply = taker.ask('download_file lab ' + name)
    check(reply['ok'] or 'is kept' in reply['error']['message'],
          '%s asks for %s' % (taker.name, name))
    wait_for(lambda: has_copy(taker, giver, name), '%s to have %s' % (taker.name, name))


def add_photo(author, follower, name):
    Path(author.home, 'album').mkdir(exist_ok=True)
    make_file(os.path.join(author.home, 'album', name), 50000, name)
    author.do('upload_file %s/album lab' % author.home)
    if follower:
        wait_for(lambda: has_copy(follower, author, 'album/' + name), 'the new version')
        print('ok: %s arrives by itself' % name)


def is_published(client):
    lines = [line for line in client.log().splitlines() if 'for members in the DHT' in line]
    return bool(lines) and 'no longer' not in lines[-1]


def knows(client, name):
    return name in [row['user'] for row in client.do('members lab')]


def stop(client):
    client.do('list')  # the exit status is that of the last command
    client.stop()


def found(s):
    meetlib.found(s.ann)
    for friend in s.friends:
        friend.send('join %s %s' % (meetlib.invite(s.ann), friend.name))
    for friend in s.friends:
        check(friend.answer()['ok'], friend.name + ' joins')
    share(s.ann, 'film')
    download(s.bob, s.ann, 'film')
    add_photo(s.bob, None, 'first')
    s.carol.do('follow lab album --into ' + s.carol.home)
    wait_for(lambda: has_copy(s.carol, s.bob, 'album/first'), 'the album')
    s.dave.do('list_files lab')
    stop(s.dave)


def first_evening(s):
    s.sleep(s.ann)
    download(s.carol, s.ann, 'film')
    add_photo(s.bob, s.carol, 'evening')
    share(s.erin, 'song')
    s.dave.start()
    download(s.dave, s.erin, 'song')


def second_day(s):
    s.sleep(*s.friends)
    s.night()
    s.homes[s.bob].renumber()
    s.wake(*s.friends)
    add_photo(s.bob, s.carol, 'morning')
    wait_for(lambda: all(map(is_published, s.friends)), 'all to wait in the DHT')
    s.homes[s.ann].renumber()
    s.wake(s.ann)
    wait_for(lambda: not any(map(is_published, s.friends)), 'all to be back at the tracker')
    download(s.ann, s.erin, 'song')


def through_hubs(s):
    """Only her tracker is off. The first three by id are the hubs, who introduce the other two."""
    ids = {row['user']: row['id'] for row in s.ann.do('members lab')}
    giver, taker = sorted(s.homes, key=lambda one: ids[one.name])[3:]
    s.ann.do('host stop')
    stop(taker)
    share(giver, 'letter')
    taker.start()
    download(taker, giver, 'letter')
    s.ann.do('host start')
    wait_for(lambda: not any(map(is_published, s.homes)), 'all to be back again')


def removal(s):
    share(s.dave, 'diary')
    s.erin.do('list_files lab')
    for one in s.dave, s.erin:
        stop(one)
    s.ann.do('remove_member lab erin')
    wait_for(lambda: not knows(s.bob, 'erin') and not knows(s.carol, 'erin'), 'the removal')
    s.sleep(s.ann, s.bob, s.carol)
    s.night()
    s.wake(s.bob, s.carol)
    add_photo(s.bob, s.carol, 'last')
    s.erin.start()
    s.erin.send('download_file lab diary')
    wait_for(lambda: is_published(s.erin), 'erin to wait')
    for one in s.bob, s.carol:  # so she reaches dave before the news does
        s.signal(one, signal.SIGSTOP)
    s.dave.prefix = s.dave.prefix + ['P2P_TRACE=reach']
    s.dave.start()
    wait_for(lambda: 'UDP is declined' in s.dave.log(), 'dave to put her off')
    s.signal(s.erin, signal.SIGSTOP)  # so the others may take their time
    for one in s.bob, s.carol:
        s.signal(one, signal.SIGCONT)
    wait_for(lambda: not knows(s.dave, 'erin'), 'dave to hear of the removal')
    s.signal(s.erin, signal.SIGCONT)
    download(s.bob, s.dave, 'diary')
    wait_for(lambda: s.dave.transfer('diary')['total_up'] >= 300000, 'his count')
    check(s.dave.transfer('diary')['total_up'] == 300000 and not has_copy(s.erin, s.dave, 'diary'),
          'the removed member got no byte')
    s.erin.kill()


def main():
    with meetlib.Internet() as net, HomeLab() as lab:
        s = Story(net, lab)
        try:
            for part in found, first_evening, second_day, through_hubs, removal:
                part(s)
            check(all(one.log().count(NOTICE) == 1 for one in s.friends), 'each was told, once')
        finally:
            s.wake(*s.homes)
        for one in s.ann, s.bob, s.carol, s.dave:
            stop(one)


run(main)
