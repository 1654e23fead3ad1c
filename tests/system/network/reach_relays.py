#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Two whose routers keep them apart: what they are told, relays that behave and
one that does not, and a cluster of trackers."""
import concurrent.futures
import contextlib
import multiprocessing
import os
import random
import select
import socket
import threading
import time

import clientlib
import netlab
from clientlib import NO_TIMEOUTS, Lab, Staging, check, sha256, wait_for
from clusterlib import Cluster
from reachlib import Player

SECRET = b'nobody else reads this. '
BLOCK = 16384


def at_home(net, lab, name, kind, owner=None, options=()):
    router = net.router(name + '-home', kind)
    client = lab.member(name, 'lab', owner, options,
                        net.host(name, behind=router).without_ipv6())
    client.router = router
    return client


def share(giver, name, size=1 << 20):
    """The data does not compress, so that all of it crosses the relay."""
    rng = random.Random(name)
    with open(os.path.join(giver.home, name), 'wb') as f:
        for _ in range(size // BLOCK):
            f.write(SECRET + rng.randbytes(BLOCK - len(SECRET)))
    giver.do('upload_file %s lab' % f.name)


def give(giver, taker, name):
    share(giver, name)
    taker.do('download_file lab ' + name)
    return sha256(os.path.join(taker.home, name)) == sha256(os.path.join(giver.home, name))


def two_apart(net, lab):
    alice = at_home(net, lab, 'alice', 'symmetric')
    return alice, at_home(net, lab, 'bob', 'symmetric', alice, ['-l', '26666'])


def ways(client, name):
    return [(p['user'], p['way'], p['via']) for p in client.do('peers lab ' + name)]


def explained(net, lab):
    alice, bob = two_apart(net, lab)
    share(alice, 'big', 16 << 20)
    bob.send('download_file lab big')
    wait_for(lambda: os.path.exists(Staging(bob.home + '/big')), 'its start')
    bob.kill()
    bob.start()  # the download goes on, and he can be asked
    text = 'member alice is not reachable: you are behind symmetric NAT'
    wait_for(lambda: text in str(bob.transfer('big')), 'the obstacle')
    wait_for(lambda: ways(bob, 'big') == [('alice', 'none', None)] and
             text in str(bob.do('peers lab big')) and text in str(bob.do('why lab big')),
             'peers and why to name the person, the obstacle and a remedy')
    carol = lab.member('carol', 'lab', alice, ['--set', 'net.relay=100'], net.host('carol'))
    wait_for(lambda: ways(bob, 'big') == [('alice', 'relay', 'carol')] and
             ways(alice, 'big') == [('bob', 'relay', 'carol')], 'the relay of a member')
    wait_for(lambda: 'through carol' in str(bob.do('why lab big')), 'why to name her')
    print('ok: both see who relays')
    carol.stop()
    bob.router.run('nft', 'add rule ip nat pre iifname wan0 tcp dport 26666 dnat to '
                   '192.168.%d.2' % bob.router.number)
    bob.do('download_file lab big')
    print('ok: the port that he was told to open does help')


def mischief(listener, deeds, seen):
    """Each link gets the next deed, after 100 kB; the last ones are left alone."""
    waiting = {}

    def carry(a, b):
        count, deed = 0, None
        with a, b, contextlib.suppress(OSError):
            while data := (s := select.select([a, b], [], [])[0][0]).recv(1 << 16):
                seen.append(data)
                count += len(data)
                if count > 100000 and deed is None and deeds:
                    deed = deeds.pop(0)
                    data = deed(data)
                    if not data:
                        return
                (b if s is a else a).sendall(data)
    while True:
        s = listener.accept()[0]
        ticket = s.recv(76, socket.MSG_WAITALL)[:42]
        if waiting.setdefault(ticket, s) is not s:
            threading.Thread(target=carry, args=(waiting.pop(ticket), s), daemon=True).start()


def evil_relay(net, lab):
    alice, bob = two_apart(net, lab)
    net.host('mallory').enter()
    deeds = [lambda data: None, lambda data: data * 2, lambda data: data[::-1],
             lambda data: time.sleep(1) or data]
    seen, listener = [], socket.create_server(('', 2000))
    threading.Thread(target=mischief, args=(listener, deeds, seen), daemon=True).start()
    mallory = Player(lab, 'mallory', alice, reach='open', relay=1 << 30)
    share(alice, 'plans')
    bob.send('download_file lab plans')
    while not select.select([bob.process.stdout], [], [], 5)[0]:
        mallory.session.call('server.ping')
        assert mallory.session.last_id < 40, 'the download does not end'
    check(bob.answer()['ok'] and not deeds and
          sha256(bob.home + '/plans') == sha256(alice.home + '/plans'),
          'a relay cuts, repeats, changes and delays: the file arrives as it was')
    check(not any(word in b''.join(seen) for word in (SECRET, b'plans', b'alice')),
          'and it has read nothing')


def crawling(net, lab):
    alice, bob = two_apart(net, lab)
    carol = net.host('carol')
    lab.member('carol', 'lab', alice, ['--set', 'net.relay=300'], carol)
    share(alice, 'big', 16 << 20)

    def flows(via):
        return any(p['via'] == via and p['total_down'] for p in bob.do('peers lab big'))
    with clientlib.connect(bob.state) as line:
        line.sendall(b'1 DOWNLOAD_FILE group="lab" name="big"\0')
        wait_for(lambda: bob.transfer('big') and flows('carol'), 'data through carol')
        lab.member('dave', 'lab', alice, ['--set', 'net.relay=300'], net.host('dave'))
        carol.cable(up=64)
        wait_for(lambda: flows('dave'), 'data through dave')
    print('ok: a relay that crawls is replaced')


def forgotten(net, lab):
    """The time-outs are too long to be of help."""
    alice = lab.member('alice', 'lab', options=NO_TIMEOUTS, host=net.host('alice', up=3000))
    bob = at_home(net, lab, 'bob', 'symmetric', alice, NO_TIMEOUTS)
    share(alice, 'big', 2 << 20)
    bob.send('download_file lab big')
    row, = wait_for(lambda: [p for p in alice.do('peers lab big') if p['total_up']], 'data')
    port = row['address'].rsplit(':', 1)[1]
    bob.router.run('nft', 'insert rule inet filter forward meta l4proto tcp '
                   'ct reply proto-dst %s drop' % port)
    check(bob.answer()['ok'], 'a connection that a router has forgotten is replaced')


def with_cluster(net, lab):
    lab.host.enter()
    with Cluster() as cluster:
        for n in cluster.nodes:
            n.address = '%s:%d' % (lab.host.address, n.port)
        cluster.nodes[2].write_config('relay = 10M\n')
        nodes = cluster.found()
        lab.tracker_options = lambda: ['--trackers', cluster.file]
        dave = at_home(net, lab, 'dave', 'port')
        erin = at_home(net, lab, 'erin', 'port', dave)
        fred = at_home(net, lab, 'fred', 'symmetric', dave)
        for client, node in (dave, nodes[1]), (erin, nodes[0]), (fred, nodes[0]):
            client.do('tracker use ' + node.address)
        nodes[0].kill()
        check(give(dave, fred, 'a') and nodes[2].metric('p2p_tracker_relay_bytes_total') > 1e6,
              'with one tracker of three lost, the one that relays is found')
        share(dave, 'b')
        erin.do('list_files lab')
        nodes[0].start()
        cluster.whole()
        nodes[2].kill()
        erin.do('download_file lab b')
        print('ok: and two meet while that one is lost')


def tell(story):
    with netlab.Net() as net, Lab(net.host('t')) as lab:
        story(net, lab)


def main():
    with concurrent.futures.ProcessPoolExecutor(5, multiprocessing.get_context('fork')) as pool:
        list(pool.map(tell, (explained, evil_relay, crawling, forgotten, with_cluster)))


clientlib.run(main)
