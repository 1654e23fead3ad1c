#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Several trackers in a client's list: addresses with one pin are all told
what the client holds, and one takes over when another dies; a tracker
that stands alone neither ends the login nor learns of it."""
import os
import select
import shutil
import signal
import socket

from clientlib import (Lab, Tracker, check, freeze, make_file, run, sha256,
                       wait_for)


class Second(Tracker):
    """Another tracker of the lab, in a directory of its own."""

    def __init__(self, lab, name, like=None):
        self.lab = lab
        self.data = lab.path(name)
        self.log_path = lab.path(name + '.log')
        self.host, self.prefix, self.ip = None, [], '127.0.0.1'
        self.port = 0
        self.process = None
        if like is not None:  # the same state and certificate
            shutil.copytree(like.data, self.data)
        self.start()

    def address(self):
        return '127.0.0.1:%d' % self.port


def row(client, tracker):
    for one in client.do('trackers'):
        if one['address'] == '127.0.0.1:%d' % tracker.port:
            return one
    return None


def is_in(client, tracker):
    one = row(client, tracker)
    return one is not None and one['logged_in']


def replicated(lab):
    source = make_file(lab.path('data.bin'), 3 * 1024 * 1024)
    giver = lab.member('giver', 'club')
    giver.do('upload_file %s club' % source)
    taker = lab.member('taker', 'club', giver)
    for client in (giver, taker):
        client.stop()
    lab.tracker.stop()
    twin = Second(lab, 'twin', lab.tracker)
    lab.others.append(twin)
    lab.tracker.start()
    for client in (giver, taker):
        client.start()
        client.do('tracker add ' + twin.address())
        wait_for(lambda: is_in(client, lab.tracker) and is_in(client, twin),
                 'both logins')
        check(row(client, lab.tracker)['primary'] !=
              row(client, twin)['primary'], 'one of them is in use')
    wait_for(lambda: row(giver, twin)['swarms'] == 1 and
             row(giver, lab.tracker)['swarms'] == 1, 'both to know the swarm')
    return giver, taker, twin, source


def takes_over(lab, giver, taker, twin, source):
    first = lab.tracker if row(taker, lab.tracker)['primary'] else twin
    second = twin if first is lab.tracker else lab.tracker
    first.kill()
    reply = taker.ask('list_my_groups')
    check(reply['ok'] and reply['result'][0]['group'] == 'club',
          'the other one answers, still logged in: %s' % reply)
    check(row(taker, second)['primary'], 'and is in use')
    taker.do('download_file club data.bin')
    check(sha256(taker.home + '/data.bin') == sha256(source),
          'a download finds its source there')
    wait_for(lambda: row(taker, second)['peers'] == 2, 'both to be known')
    first.start()
    wait_for(lambda: is_in(taker, first) and is_in(giver, first) and
             row(taker, first)['peers'] == 2,
             'the one that came back to be told everything')
    second.kill()
    reply = taker.ask('list_files club')
    check(reply['ok'], 'and can take over in turn: %s' % reply)
    wait_for(lambda: [f['seeders'] for f in taker.fresh('list_files club')['result']] == [2],
             'it to count both seeders')
    second.start()


def slow_to_greet(lab, taker, twin):
    """After a start, the address in use refuses and the other has not greeted yet."""
    wait_for(lambda: is_in(taker, lab.tracker) and is_in(taker, twin), 'both logins')
    taker.do('tracker use ' + twin.address())
    taker.stop()
    twin.kill()
    freeze(lab.tracker.process)
    try:
        taker.start()
        wait_for(lambda: row(taker, twin)['problem'], 'the refusal')
        taker.send('list_my_groups')
        select.select([taker.process.stdout], [], [], 0.2)  # room for a hasty answer
    finally:
        lab.tracker.process.send_signal(signal.SIGCONT)
    reply = taker.answer()
    check(reply['ok'] and not reply.get('warnings') and not reply['result'][0]['away'],
          'the tracker is not called away: %s' % reply)
    twin.start()


def never_met(lab, taker, twin):
    """After a start, the known addresses refuse and a new one is silent."""
    with socket.create_server(('127.0.0.1', 0)) as silent:
        address = '127.0.0.1:%d' % silent.getsockname()[1]
        taker.do('tracker add ' + address)
        taker.stop()
        for tracker in lab.tracker, twin:
            tracker.kill()
        taker.start()
        check(taker.do('list_my_groups')[0]['away'], 'the stored groups are listed')
        taker.do('tracker forget ' + address)
    for tracker in lab.tracker, twin:
        tracker.start()
    taker.do('tracker retry')
    wait_for(lambda: is_in(taker, lab.tracker) and is_in(taker, twin), 'both logins')


def lone(lab, taker):
    """It knows nothing of the account."""
    alone = Second(lab, 'alone')
    lab.others.append(alone)
    taker.do('tracker add ' + alone.address())
    taker.refused('tracker add ' + alone.address(), 'exists')
    wait_for(lambda: row(taker, alone)['connected'], 'the third')
    taker.do('login taker')
    check(taker.do('list_my_groups')[0]['group'] == 'club',
          'the login goes on at the others')
    taker.stop()
    taker.start()
    wait_for(lambda: row(taker, alone) is not None and
             row(taker, alone)['connected'], 'it to be known after a restart')
    check(not is_in(taker, alone), 'it is not shown the key')
    check(taker.do('whoami')['user'] == 'taker', 'still logged in')
    taker.do('tracker use ' + alone.address())
    taker.refused('create_group more', 'not_logged_in')
    check(taker.do('tracker cert')['tracker'] == alone.address(),
          'the one in use is shown')
    taker.do('tracker forget ' + alone.address())
    check(taker.do('list_my_groups')[0]['group'] == 'club',
          'forgotten: another one answers')
    check(row(taker, alone) is None, 'and it is not in the list')
    taker.refused('tracker use ' + alone.address(), 'not_found')
    taker.do('tracker retry')


def main():
    with Lab() as lab:
        lab.others = []
        try:
            giver, taker, twin, source = replicated(lab)
            takes_over(lab, giver, taker, twin, source)
            slow_to_greet(lab, taker, twin)
            never_met(lab, taker, twin)
            lone(lab, taker)
        finally:
            for one in lab.others:
                if one.process.poll() is None:
                    one.process.kill()
                    one.process.wait()


run(main)
