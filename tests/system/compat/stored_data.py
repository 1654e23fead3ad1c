#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""What release 0.1 stored opens whole (tests/data/make-sample.py tells what that is).

Profiles and trackers restore each other, so each is first checked alone. The clock is the real
one, so the sample ages; the invitation, which expires, is in stored_invitation.py."""
import os

from clientlib import check, run, sha256, wait_for
from samplelib import MEMBERS, SampleLab, address, expect, tree, unpack, whole_cluster

# Default quotas are not stored. Those that the operator has set stay.
RAISED = {'list-accounts': (('of 100000', 'of 250000'), ('of 256 MiB', 'of 1.0 GiB')),
          'list-groups': (('of 10000 ', 'of 200000'), ('of 1.0 GiB', 'of 4.0 GiB'))}


def same_listings(server, facts, what):
    for order, said in facts.items():
        for old, new in RAISED.get(order, ()):
            said = said.replace(old, new)
        check(server.order(order) == said, '%s: %s' % (what, order))


def same_file(lab, client, name):
    check(sha256(os.path.join(client.home, name)) == sha256(lab.path('files', name)),
          '%s has %s' % (client.name, name))


def profiles_alone(lab, facts):
    for name in 'alice', 'bob', 'carol', 'dave', 'erin', 'cora':
        client = lab.person(name)
        expect(client, facts[name], is_alone=True)
        client.stop()


def tracker_alone(lab, facts):
    tracker = lab.server('tracker').start()
    check(tracker.pin == facts['pin'], 'the pin')
    same_listings(tracker, facts['tracker'], 'tracker')
    guest = lab.person('guest', '-t', address('tracker'))
    guest.do('login alice "password of alice"')
    for line in 'whoami', 'history lab', 'list_files lab', 'list_files den', 'list_requests':
        expect(guest, {line: facts['alice'][line]})
    guest.do('logout')
    check('locked' in guest.ask('login erin "password of erin"')['error']['message'], 'the lock')
    guest.do('version')  # the exit status is that of the last command
    guest.stop()
    return tracker


def downloads(lab, facts, bob, carol):
    """`bob` and `carol` have met no holder yet."""
    rest = {c: c.transfer(name) for c, name in ((bob, 'film.bin'), (carol, 'season'))}
    check(rest[carol]['state'] == 'paused' != rest[bob]['state'], 'paused or not, as before')
    alice = lab.person('alice')
    expect(alice, facts['alice'])
    bob.do('limit down none')
    carol.do('limit down none')
    carol.do('resume lab season')
    for client, before in rest.items():
        wait_for(lambda: client.transfer(before['name'])['state'] == 'sharing', 'the rest')
        came = client.transfer(before['name'])['total_down'] - before['total_down']
        check(0 < came == before['size'] - before['have'] < before['size'],
              'only the missing %d bytes of %s came' % (came, before['name']))
    for name in 'film.bin', 'report.bin', 'album/deep/three.bin':
        same_file(lab, bob, name)
    for name in 'season/first.bin', 'season/second.bin':
        same_file(lab, carol, name)
    check(not os.path.exists(bob.home + '/album/one.bin'), 'the choice of --only holds')
    check([bob.transfer(name)['total_down'] for name in ('report.bin', 'album')] == [0, 0],
          'nothing finished came again')
    bob.do('download_file lab album')
    same_file(lab, bob, 'album/one.bin')
    check(bob.transfer('album')['total_down'] == 120000, 'the rest of the folder, and no more')
    return alice


def served(lab, alice, carol):
    for name in 'a.bin', 'sub/b.bin', 'Thumbs.db':
        row, = carol.do('download_file lab ' + name.replace('/', '--'))
        check(sha256(row['path']) == sha256(lab.path('files/public', name)), name + ' is served')
    before = {row['name'] for row in alice.do('list_files lab')}
    os.link(lab.path('files/old.bin'), lab.path('files/public/new.bin'))
    os.utime(lab.path('files/public/new.bin'), (1, 1))
    wait_for(lambda: {r['name'] for r in carol.do('list_files lab')} == before | {'new.bin'},
             'the directory to be followed')


def access(lab, facts, bob, carol):
    carol.refused('upload_file %s lab' % lab.path('files/plan.bin'), 'not_authorised')
    carol.do('version')
    dave = lab.person('dave')
    expect(dave, facts['dave'])
    bob.do('accept_request lab dave')
    dave.do('download_file lab report.bin')
    same_file(lab, dave, 'report.bin')


def single(lab, facts):
    files = tree(lab.path('files'))
    tracker_alone(lab, facts)
    bob, carol = lab.person('bob'), lab.person('carol')
    for client in bob, carol:
        expect(client, facts[client.name])
    alice = downloads(lab, facts, bob, carol)
    check(tree(lab.path('files')) == files, 'shared files are untouched')
    served(lab, alice, carol)
    access(lab, facts, bob, carol)
    for client in lab.clients:
        client.stop()


def joins_and_downloads(lab, owner, tracker):
    friend = lab.client(owner.name + 's-friend', ['-t', tracker])
    friend.do('create_user friend')
    friend.do('join_group lab')
    owner.do('accept_request lab friend')
    friend.do('download_file lab report.bin')
    same_file(lab, friend, 'report.bin')


def hosted(lab, facts):
    """The state is compared before hana is back: she renews her certificate at once."""
    tracker = lab.server('hana')
    tracker.data, tracker.log = lab.path('hana', 'tracker'), lab.path('hosted.log')
    check(tracker.start().order('state-hash') == facts['hosted'], 'the state of the hosted tracker')
    tracker.stop()
    hana = lab.person('hana')
    host = hana.do('host')
    check((host['state'], host['line']) == ('running', facts['host']), 'the hosted tracker is back')
    expect(hana, facts['hana'])
    joins_and_downloads(lab, hana, facts['host'])


def cluster(lab, facts):
    members = [lab.server(name).start() for name in MEMBERS]
    whole_cluster(members)
    for member in members:
        same_listings(member, facts['cluster'], member.address)
        check(member.metric('p2p_tracker_cluster_images_total') == 0, 'from its own database')
    cora = lab.person('cora')
    expect(cora, facts['cora'])
    joins_and_downloads(lab, cora, members[2].address)
    check(whole_cluster(members) != facts['cluster']['state-hash'], 'the cluster writes on')


def main():
    with SampleLab() as lab:
        facts = unpack(lab.dir)
        for part in profiles_alone, single, hosted, cluster:
            part(lab, facts)
        for client in lab.clients:
            check('damaged' not in client.log() and 'left out' not in client.log(),
                  client.name + ' found no damage')
        for server in lab.servers:
            with open(server.log) as log:
                check('damaged' not in log.read(), server.address + ' found no damage')


run(main)
