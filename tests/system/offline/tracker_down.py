#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A tracker that is not there: running swarms do without, clients come back to
it by themselves, and may be started before it."""
import os
import signal
import time

from clientlib import (Lab, Staging, check, check_time, make_file, run, sha256, wait_for,
                       wait_rounds)
from profilelib import journal_size

SIZE = 32 * 1024 * 1024
RESTARTS = int(os.environ.get('P2P_TEST_RESTARTS', 20))


def killed_in_the_middle(lab, giver, taker, source):
    """The swarm is among the members."""
    giver.do('limit up 256K')
    taker.send('download_file club data.bin')
    wait_for(lambda: journal_size(taker), 'first data')
    lab.tracker.kill()
    giver.do('limit up none')
    reply = taker.answer()
    check(reply['ok'], 'it completes without the tracker: %s'
          % reply.get('error'))
    check(sha256(taker.home + '/data.bin') == sha256(source),
          'and is right')
    check(taker.ask('list_files club')['warnings'] == ['old_list'], 'the list is the stored one')
    text = taker.refused('unpublish club data.bin', 'no_tracker')
    check(text != '', 'what needs the tracker says so: ' + text)


def is_listed(client, seeders):
    reply = client.fresh('list_files club')
    return reply['ok'] and reply['result'] and \
        reply['result'][0]['seeders'] == seeders


def back_again(lab, giver, taker):
    """Within two seconds after it is back, and with all it knew."""
    time.sleep(3)  # long enough for the clients to have backed off
    lab.tracker.start()
    began = time.monotonic()
    wait_for(lambda: giver.fresh('list_my_groups')['ok'] and
             taker.fresh('list_my_groups')['ok'], 'the clients to be back', 5)
    took = time.monotonic() - began
    check_time(took, 2, 'the clients are back')
    wait_rounds(taker, lambda: is_listed(giver, 2), 'the swarm to be known again')
    took = time.monotonic() - began
    check_time(took, 4, 'and have told what they hold')


def slow_to_greet(lab, taker):
    """The first command after a start may come before the tracker's greeting."""
    taker.stop()
    lab.tracker.process.send_signal(signal.SIGSTOP)
    try:
        taker.start()
        taker.do('show_downloads')
        taker.send('list_my_groups')
    finally:
        lab.tracker.process.send_signal(signal.SIGCONT)
    reply = taker.answer()
    check(reply['ok'] and not reply.get('warnings') and not reply['result'][0]['away'],
          'a tracker that is still being called is not called away: %s' % reply)


def started_before(lab, giver):
    """Any order will do."""
    lab.tracker.stop()
    early = lab.client('early')
    check(not early.ask('list_groups')['ok'], 'without a tracker: an error')
    lab.tracker.start()
    began = time.monotonic()
    wait_for(lambda: early.ask('create_user early')['ok'],
             'the early client to find it')
    print('found after %.2f s' % (time.monotonic() - began))
    wait_for(lambda: giver.fresh('list_my_groups')['ok'], 'the owner to be back')
    early.do('join_group club')
    giver.do('accept_request club early')
    return early


def flapping(lab, giver, early, source):
    """The tracker comes and goes while a file is loaded. The sharer is
    stopped and then slow, so that the load cannot end before all restarts."""
    giver.do('limit up 256K')
    giver.do('stop_share club data.bin')
    lab.clients[1].do('stop_share club data.bin')
    early.send('download_file club data.bin')
    wait_for(lambda: os.path.exists(Staging(early.home + '/data.bin')),
             'the download to start')
    for count in range(RESTARTS):
        lab.tracker.kill()
        if count == RESTARTS // 2:
            giver.ask('resume club data.bin')
        lab.tracker.start()
    giver.do('limit up none')
    reply = early.answer()
    check(reply['ok'], '%d restarts of the tracker later it is loaded: %s'
          % (RESTARTS, reply.get('error')))
    check(sha256(early.home + '/data.bin') == sha256(source),
          'and is right')
    for client in lab.clients:
        wait_for(lambda: client.fresh('list_my_groups')['ok'],
                 client.name + ' to be back')
        check(client.process.poll() is None, client.name + ' is alive')


def main():
    with Lab() as lab:
        source = make_file(lab.path('data.bin'), SIZE)
        giver = lab.member('giver', 'club')
        taker = lab.member('taker', 'club', giver)
        giver.do('upload_file %s club' % source)
        killed_in_the_middle(lab, giver, taker, source)
        back_again(lab, giver, taker)
        slow_to_greet(lab, taker)
        early = started_before(lab, giver)
        flapping(lab, giver, early, source)


run(main)
