#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Between two strict routers a member who can be called is asked, once, to relay."""
import os
import subprocess

import clientlib
import netlab
from clientlib import BUILD, DEADLINE, Lab, Staging, check, make_file, sha256, wait_for
from evillib import Evil
from reachlib import Player, token

QUESTION = 'carol and bob cannot reach each other. Pass their encrypted data on'


def share(client, name):
    path = make_file(os.path.join(client.home, name), 100000)
    client.do('upload_file %s lab' % path)
    return path


def own_config(lab, name):
    return ['--config', make_file(lab.path(name + '.conf'), 0)]


def times_asked(client):
    client.do('list_groups')
    return client.log().count('cannot reach each other')


def restart(client):
    client.stop()
    client.start()


def script(client, line):
    """Standard error of p2ptui -c."""
    return subprocess.run(
        client.prefix + [os.path.join(BUILD, 'p2ptui'), '--state-dir', client.state,
                         *client.options, '-c', line],
        env=dict(os.environ, HOME=client.home, LC_ALL='C.UTF-8'), check=True,
        capture_output=True, text=True, timeout=DEADLINE).stderr


def asked_in_turn(net, lab):
    def member(name, owner, router=None):
        return lab.member(name, 'lab', owner, own_config(lab, name),
                          net.host(name, behind=router).without_ipv6())

    first = member('alice', None)
    second = member('dave', first)
    bob, carol = (member(name, first, net.router(name + '-home', 'symmetric'))
                  for name in ('bob', 'carol'))
    for client in first, second:
        share(client, client.name)
        wait_for(lambda: client.do('whoami')['reach'] == 'open', 'the test of its port')
    path = share(bob, 'ours')
    carol.send('download_file lab ours')
    wait_for(lambda: os.path.exists(Staging(carol.home + '/ours')), 'its start')
    wait_for(lambda: times_asked(first) + times_asked(second), 'a question')
    if times_asked(second):
        first, second = second, first
    check(QUESTION in first.log() and "'set net.relay 1024'" in first.log(),
          'the question names the two and the command')
    carol.kill()
    carol.start()
    wait_for(lambda: first.name + ' was asked' in str(carol.do('why lab ours')), 'why')
    check((times_asked(first), times_asked(second)) == (1, 0), 'one member is asked, once')

    check(QUESTION in script(first, 'whoami'), 'a script hears it from the running engine')
    script(first, 'set net.relay 0')
    wait_for(lambda: times_asked(second), 'the next member to be asked')
    restart(first)
    check(times_asked(first) == 1 and not script(first, 'whoami'), 'no is kept')

    second.stop()
    check(QUESTION in script(second, 'whoami'), 'an open question outlasts a restart')
    second.start()
    check(not os.path.exists(os.path.join(carol.home, 'ours')), 'nobody relays before a yes')
    second.do('set net.relay 1024')
    wait_for(lambda: os.path.exists(os.path.join(carol.home, 'ours')), 'the download')
    check(sha256(os.path.join(carol.home, 'ours')) == sha256(path), 'yes holds at once')
    before = times_asked(second)
    restart(second)
    check(times_asked(second) == before and
          second.do('set net.relay')['net.relay'] == '1024', 'and is kept')


def at_the_tracker(lab):
    alice = lab.member('alice', 'lab')
    bob, carol = (Player(lab, name, alice, reach='open', may_ask=True)
                  for name in ('bob', 'carol'))
    unfit = [bob, carol, Player(lab, 'closed', alice, reach='closed', may_ask=True),
             Player(lab, 'declined', alice, reach='open'),
             Player(lab, 'outsider', None, reach='open', may_ask=True)]

    def asked():
        bob.session.refused('reach.relay', **carol.wish(token()), failed=True)
        return bob.session.notice('reach.asked', key=carol.user_id + '/' + carol.id)['user_id']

    def questions(player):
        player.session.call('server.ping')
        return [method for method, _ in player.session.notices].count('reach.wanted')

    check(asked() == '' and not any(map(questions, unfit)),
          'only another member who can be called and has not answered is asked')
    dave = Player(lab, 'dave', alice, reach='open', may_ask=True)
    bob.session.refused('reach.relay', **carol.wish(token()))
    check(questions(dave) == 0, 'not before the meeting has failed')
    check({asked() for _ in range(20)} == {dave.user_id} and questions(dave) == 1,
          'twenty requests make one question')
    dave.session.call('swarm.announce', id=dave.id, port=2000, items=[], relay=1024)
    check(bob.session.notice('reach.retry'), 'who waits is told of the answer')


def nagging_tracker(lab):
    alice = lab.member('alice', 'lab', options=own_config(lab, 'alice'))
    bob, carol, eve = (Player(lab, 'bob', alice), Player(lab, 'carol', alice),
                       Player(lab, 'eve', None))
    wait_for(lambda: len(alice.do('members lab')) == 3, 'her to know them')
    share(alice, 'notes')
    group_id, evil = bob.session.history('lab').id, Evil(lab)

    def push(asker, giver, group=group_id):
        evil.push('alice', 'reach.wanted', group_id=group, user_id=asker, giver=giver)

    def settled():
        """How often she was asked, once all pushes are dealt with."""
        seen = alice.log().count('did not accept you')
        evil.push('alice', 'group.rejected', group='other')
        wait_for(lambda: times_asked(alice) >= 0 and
                 alice.log().count('did not accept you') > seen, 'the last push')
        return times_asked(alice)

    try:
        evil.open()
        evil.hear('alice', 'swarm.announce')
        push(eve.user_id, bob.user_id)
        push(bob.user_id, 7)
        push(bob.user_id, carol.user_id, '0' * 32)
        check(settled() == 0, 'strangers and unknown groups raise no question')
        for _ in range(20):
            push(carol.user_id, bob.user_id)
            push(bob.user_id, carol.user_id)
        check(settled() == 1 and alice.do('set net.relay')['net.relay'] == '0',
              'a tracker gets one question, and turns nothing on')
        alice.do('set net.relay 0')
        push(carol.user_id, bob.user_id)
        check(settled() == 1, 'and none after the answer')
    finally:
        evil.close()


def main():
    with netlab.Net() as net, Lab(host=net.host('tracker').without_ipv6()) as lab:
        asked_in_turn(net, lab)
    for story in at_the_tracker, nagging_tracker:
        with Lab() as lab:
            story(lab)


clientlib.run(main)
