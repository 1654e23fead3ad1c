#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Members find each other from homes, offices and computers with two addresses.

Each story is a network of its own; see netlab.py."""
import os

import clientlib
import netlab
from clientlib import Lab, Staging, check, make_file, sha256, wait_for

SIZE = 3 << 20


def give(giver, taker, group, name, seed):
    """`giver` shares a file that `taker` then has, byte for byte."""
    path = make_file(os.path.join(giver.home, name), SIZE, seed=seed)
    giver.do('upload_file %s %s' % (path, group))
    taker.do('download_file %s %s' % (group, name))
    return sha256(os.path.join(taker.home, name)) == sha256(path)


def two_addresses():
    """Who listens at the second address of a computer is seen there."""
    with netlab.Net() as net:
        tracker = net.host('t')
        two = net.host('two')
        one = net.host('one')
        two.ip('addr', 'add', '11.78.0.200/24', 'dev', 'eth0')
        with Lab(tracker) as lab:
            alice = lab.member('alice', 'lab', host=two,
                               options=['-l', '11.78.0.200:26666'])
            bob = lab.member('bob', 'lab', alice, host=one)
            check(give(alice, bob, 'lab', 'a.bin', 1),
                  'who listens at a second address is called there')


def one_home():
    """Two in one home, the tracker outside: the file stays in the house."""
    with netlab.Net() as net:
        tracker = net.host('t')
        home = net.router('home')
        first = net.host('first', behind=home)
        second = net.host('second', behind=home)
        with Lab(tracker) as lab:
            alice = lab.member('alice', 'lab', host=first)
            bob = lab.member('bob', 'lab', alice, host=second)
            check(give(alice, bob, 'lab', 'a.bin', 1),
                  'two behind one router find each other')
            check(sent(home) < SIZE // 10, 'over the LAN')

            path = make_file(os.path.join(alice.home, 'b.bin'), SIZE, seed=2)
            alice.do('upload_file %s lab' % path)
            lab.tracker.kill()
            first.move(99)
            lab.tracker.start()
            wait_for(lambda: bob.fresh('list_files lab')['ok'], 'the tracker')
            bob.do('download_file lab b.bin')
            check(sha256(os.path.join(bob.home, 'b.bin')) == sha256(path),
                  'also when one has a new address since it shared the file')


def sent(router):
    """Bytes to the internet."""
    return int(router.run('cat', '/sys/class/net/wan0/statistics/tx_bytes'))


def giver_at_home():
    """A complete holder that nobody can call comes when it is asked to; so does
    one that has just loaded the file itself."""
    with netlab.Net() as net:
        tracker = net.host('t')
        home = net.router('home')
        office = net.router('office')
        with Lab(tracker) as lab:
            alice = lab.member('alice', 'lab', host=net.host('alice', behind=home))
            bob = lab.member('bob', 'lab', alice, host=net.host('bob').without_ipv6())
            check(give(alice, bob, 'lab', 'a.bin', 1),
                  'who is complete and cannot be called gives to who can be')
            carol = lab.member('carol', 'lab', alice,
                               host=net.host('carol', behind=office))
            dave = lab.member('dave', 'lab', alice, host=net.host('dave'))
            carol.do('download_file lab a.bin')
            for gone in (alice, bob):
                gone.stop()
                lab.clients.remove(gone)
            dave.do('download_file lab a.bin')
            check(sha256(os.path.join(dave.home, 'a.bin')) ==
                  sha256(os.path.join(carol.home, 'a.bin')),
                  'and one that was a loader before')


def pass_on(router, host, *ports):
    """The router sends calls to these ports on to a host."""
    router.run('nft', 'add rule ip nat pre iifname wan0 tcp dport { %s } dnat to %s'
               % (', '.join(str(port) for port in ports), host.address))


def tracker_at_home():
    """The tracker is in a home, and a member on its computer. It is 127.0.0.1 to
    the tracker, and has to be something else to everybody else."""
    with netlab.Net() as net:
        home = net.router('home')
        server = net.host('server', behind=home)
        laptop = net.host('laptop', behind=home)
        with Lab(server) as lab:
            pass_on(home, server, lab.tracker.port, 26666)
            lab.tracker.ip = '127.0.0.1'
            alice = lab.member('alice', 'lab', host=server,
                               options=['-l', '26666'])
            lab.tracker.ip = server.address
            bob = lab.member('bob', 'lab', alice, host=laptop)
            check(give(alice, bob, 'lab', 'a.bin', 1),
                  "who is on the tracker's computer gives to its network")
            lab.tracker.ip = home.address
            carol = lab.member('carol', 'lab', alice, host=net.host('carol').without_ipv6())
            check(give(alice, carol, 'lab', 'b.bin', 2), 'and to the internet')
            check(give(bob, carol, 'lab', 'c.bin', 3),
                  'a neighbour that the router does not serve calls by itself')
            dave = lab.member('dave', 'lab', alice,
                              host=net.host('dave', behind=net.router('office')).without_ipv6())
            check(give(bob, dave, 'lab', 'd.bin', 4) and give(dave, bob, 'lab', 'e.bin', 5),
                  'and meets somebody in another home')


def behind_carrier():
    """No port is to be opened where that cannot help."""
    with netlab.Net() as net:
        tracker = net.host('t')
        carrier = net.router('isp', 'symmetric', block='100.64')
        with Lab(tracker) as lab:
            alice = lab.member('alice', 'lab', host=net.host('alice', behind=net.router('home')))
            bob = lab.member('bob', 'lab', alice, ['--set', 'net.router=on'],
                             net.host('bob', behind=carrier).without_ipv6())
            alice.do('upload_file %s lab' % make_file(os.path.join(alice.home, 'a.bin'), SIZE))
            bob.send('download_file lab a.bin')
            wait_for(lambda: 'not reachable' in bob.log(), 'a reason')
            bob.kill()
            bob.start()
            wait_for(lambda: 'no public address' in str(bob.transfer('a.bin')), 'the reason')
            print('ok: behind carrier-grade NAT nobody is told to open a port')


def both_closed():
    """Nobody can call the other: that is what is said, not that nobody has it."""
    with netlab.Net() as net:
        tracker = net.host('t')
        home = net.router('home')
        office = net.router('office', 'symmetric')
        with Lab(tracker) as lab:
            alice = lab.member('alice', 'lab', host=net.host('alice', behind=home))
            bob = lab.member('bob', 'lab', alice,
                             host=net.host('bob', behind=office).without_ipv6())
            path = make_file(os.path.join(alice.home, 'a.bin'), SIZE)
            alice.do('upload_file %s lab' % path)
            bob.send('download_file lab a.bin')
            wait_for(lambda: 'open TCP port' in bob.log(), 'the reason, unasked')
            bob.kill()
            bob.start()
            wait_for(lambda: 'open TCP port' in str(bob.transfer('a.bin')),
                     'the reason')
            print('ok: two who cannot call each other are told what to do')
            office.cable(cable=0)
            bob.kill()
            bob.start()
            wait_for(lambda: 'neither a tracker' in str(bob.transfer('a.bin')),
                     'the other reason')
            print('ok: nothing is said of others while it is our own line')


def apart():
    """One has only IPv4, one only IPv6: no open port helps."""
    with netlab.Net() as net:
        tracker = net.host('t')
        four = net.host('four')
        six = net.host('six')
        four.without_ipv6()
        six.ip('-4', 'addr', 'flush', 'dev', 'eth0')
        with Lab(tracker) as lab:
            alice = lab.member('alice', 'lab', host=four)
            lab.tracker.ip = '[%s]' % tracker.address6
            bob = lab.member('bob', 'lab', alice, host=six)
            for giver, taker, way in ((alice, bob, '[%s]' % tracker.address6),
                                      (bob, alice, tracker.address)):
                name = giver.name + '.bin'
                path = make_file(os.path.join(giver.home, name), SIZE, name)
                giver.do('upload_file %s lab' % path)
                taker.send('download_file lab ' + name)
                wait_for(lambda: os.path.exists(
                    Staging(os.path.join(taker.home, name))),
                         'the download to begin')
                taker.kill()
                lab.tracker.ip = way
                taker.start()
                wait_for(lambda: 'only IPv6' in str(taker.transfer(name)),
                         'the reason')
                print('ok: %s is told why %s cannot be reached'
                      % (taker.name, giver.name))


def main():
    apart()
    two_addresses()
    one_home()
    giver_at_home()
    tracker_at_home()
    both_closed()
    behind_carrier()


clientlib.run(main)
