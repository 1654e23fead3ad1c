#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""While a member pauses, no file data passes its interface: over TCP, QUIC or a relay, as a
sender, a receiver or the relay itself, or for a guest at a link."""
import copy
import os
import subprocess
import time
from collections.abc import Callable

import meetlib
import netlab
from clientlib import DEADLINE, Client, HomeLab, Lab, check, make_file, run, sha256, wait_for

UDP, RELAY, LAN = ('met', True), ('relay', False), ('lan', False)
RATE = 256 << 10  # bytes a second before and after a pause
QUIET = RATE // 4  # in two seconds: lists, keep-alives and the DHT


def count(host: netlab.Host) -> int:
    lines = subprocess.check_output([*host.prefix, 'cat', '/proc/net/dev'], text=True).splitlines()
    fields = next(line for line in lines if 'eth0:' in line).split(':')[1].split()
    return int(fields[0]) + int(fields[8])


def moved(host: netlab.Host) -> int:
    """Only time can show that nothing happens."""
    before = count(host)
    time.sleep(2)
    return count(host) - before


def check_pause(client: Client, host: netlab.Host, what: str,
                is_unfinished: Callable[[], bool]) -> None:
    wait_for(lambda: moved(host) > RATE, what + ' to move')
    client.do('pause --all')
    moved(host)  # what was on its way
    passed = moved(host)
    check(passed < QUIET and is_unfinished(), '%s: %d bytes while paused' % (what, passed))
    client.do('resume --all')


def download(giver: Client, taker: Client, route: tuple[str, bool],
             pausing: dict[Client, netlab.Host]) -> None:
    name = '%s-%s' % (giver.name, taker.name)
    path = make_file(os.path.join(giver.home, name), 32 << 20, name)
    giver.do('upload_file %s lab' % path)
    giver.do('limit up %d' % RATE)
    shell = copy.copy(taker)
    shell.start()
    shell.send('download_file lab ' + name)
    wait_for(lambda: taker.transfer(name) and [route] == [
        (p['way'], p['udp']) for p in taker.do('peers lab ' + name) if p['total_down']], str(route))
    for client, host in pausing.items():
        check_pause(client, host, '%s, %s' % (route, client.name), lambda: not shell.has_answer())
    before = taker.transfer(name)['have']
    wait_for(lambda: taker.transfer(name)['have'] > before, 'it to go on')
    if route == RELAY:  # the rest would take long
        taker.do('remove lab %s --delete' % name)
        shell.kill()
        return
    giver.do('limit up none')
    check(shell.answer()['ok'] and sha256(os.path.join(taker.home, name)) == sha256(path), name)
    shell.stop()


def guest(client: Client, host: netlab.Host, other: netlab.Host, name: str) -> None:
    client.do('limit up %d' % RATE)
    url = client.do('link lab %s --home' % name)['url']
    reader = subprocess.Popen([*other.prefix, 'curl', '-so', os.devnull, url])
    check_pause(client, host, 'a link', lambda: reader.poll() is None)
    client.do('limit up none')
    check(reader.wait(DEADLINE) == 0, 'the guest gets it in the end')


def direct_routes() -> None:
    with meetlib.Internet() as net, HomeLab() as lab:
        dht = net.dht()
        homes = {'ann': net.home('ann'), 'bob': net.home('bob')}
        homes['cid'] = net.host('cid', homes['ann'].router).without_ipv6()
        ann, bob, cid = (lab.client(name, dht.options, home) for name, home in homes.items())
        meetlib.found(ann)
        for friend in bob, cid:
            friend.do('join %s %s' % (meetlib.invite(ann), friend.name))
        download(ann, bob, UDP, {ann: homes['ann'], bob: homes['bob']})
        download(cid, ann, LAN, {ann: homes['ann'], cid: homes['cid']})
        guest(cid, homes['cid'], homes['ann'], 'cid-ann')


def relayed() -> None:
    with netlab.Net() as net, Lab(net.host('t')) as lab:
        hosts = [net.host(name, behind=net.router('r' + name, 'symmetric')).without_ipv6()
                 for name in 'ab'] + [net.host('c')]
        ann = lab.member('ann', 'lab', host=hosts[0])
        bob = lab.member('bob', 'lab', ann, host=hosts[1])
        cid = lab.member('cid', 'lab', ann, ['--set', 'net.relay=2000'], hosts[2])
        download(ann, bob, RELAY, dict(zip((ann, bob, cid), hosts)))


def main() -> None:
    direct_routes()
    relayed()


run(main)
