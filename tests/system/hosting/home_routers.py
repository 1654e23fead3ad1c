#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Asking routers for a port: a real one in each of its protocols, one that says
no, and those that talk nonsense. Each story has a home of its own."""
import contextlib
import os
import pathlib
import re
import shutil
import signal
import subprocess
import sys
import threading
from concurrent.futures import ThreadPoolExecutor

import clientlib
import netlab
from clientlib import HomeLab, check, wait_for
from samplelib import preload

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), '../../tui'))
import screenlib  # noqa: E402

ON = ['--set', 'net.router=on']
WIRING = threading.Lock()


class Home:
    def __init__(self, net, lab, name):
        self.net, self.lab, self.name = net, lab, name
        self.clients = []
        with WIRING:
            self.router = net.router(name)

    def computer(self, options=ON):
        name = '%s%d' % (self.name, len(self.clients))
        with WIRING:
            host = self.net.host(name, behind=self.router)
        self.clients.append(self.lab.client(name, options, host))
        self.clients[-1].host = host
        return self.clients[-1]

    def odd(self, mode):
        """Returns a function that gives the words which it has printed."""
        path = self.lab.path(self.name + '.odd')
        with open(path, 'w') as out:
            subprocess.Popen(self.router.prefix + [
                sys.executable, os.path.join(os.path.dirname(__file__), '../lib/oddrouter.py'),
                mode, '192.168.%d.1' % self.router.number, self.router.address],
                stdout=out)

        def said():
            with open(path) as f:
                return f.read().split()
        wait_for(said, 'the router')
        return said

    def leave(self):
        for client in self.clients:
            client.do('host stop')
            client.stop()
        with WIRING:  # wiring another home runs "ip" in this router too
            for pid in self.router.pids():
                with contextlib.suppress(ProcessLookupError):
                    os.kill(pid, 9)


def process_named(host, name):
    for pid in host.pids():
        with contextlib.suppress(OSError), open('/proc/%d/comm' % pid) as f:
            if f.read().strip() == name:
                return pid
    return None


def real(home):
    router, way = home.router, home.name
    router.open_ports(home.lab.dir, **{'pmp' if way == 'upnp' else 'upnp': 'no'})
    if way == 'pcp':  # miniupnpd speaks both, so NAT-PMP is led past it
        home.odd('pcp')
        router.run('nft', 'add rule ip nat pre udp dport 5351 udp length < 30 '
                   'redirect to 5352')
    one, two = home.computer(), home.computer()
    first = one.start_tracker()
    check((first['router'], first['reach']) == ('open', 'everywhere')
          and first['addresses'] == '%s:16666 %s:16666 [%s]:16666' % (
              router.address, one.host.address, one.host.address6),
          way + ': the port is opened')
    port = int(two.start_tracker()['addresses'].split()[0].split(':')[1])
    check(router.passed_on() == {16666: one.host.address + ':16666',
                                 port: two.host.address + ':16666'},
          way + ': a second computer gets another one')
    two.do('host stop')
    wait_for(lambda: list(router.passed_on()) == [16666], way + ': the port to be closed')
    os.kill(process_named(one.host, 'p2p-tracker'), 9)
    wait_for(lambda: not router.passed_on(), 'the port to be closed after kill -9')


def changes(home):
    daemon = home.router.open_ports(home.lab.dir)
    one = home.computer()
    one.do('host start')
    daemon.kill()
    daemon.wait()
    home.router.open_ports(home.lab.dir)
    wait_for(home.router.passed_on, 'the port after a restart of the router')
    one.host.move(77)
    wait_for(lambda: one.host.address + ':16666' in home.router.passed_on().values(),
             'a port for the new address of the computer')


def gives_up(home):
    daemon = home.router.open_ports(home.lab.dir)
    one = home.computer()
    for line in 'host start', 'create_user alice', 'create_group lab':
        one.do(line)
    wait_for(lambda: len(one.do('history lab')) == 2, 'the address in the history')
    daemon.kill()
    one.host.move(77)
    wait_for(lambda: one.do('host')['router'] == 'silent', 'its silence to be noticed')
    one.do('invite lab')  # changes are made in their order
    check({row['text'].split()[-1] for row in one.do('history lab') if row['act'] == 'meet'}
          == {home.router.address + ':16666'},
          'a group keeps the address of a router that is away')


def refuses(home):
    home.router.open_ports(home.lab.dir, pmp='no', rule='deny')
    one = home.computer()
    said = one.start_tracker('refused')
    check((said['router'], said['reach']) == ('refused', 'home')
          and 'port 16666. Open it by hand (TCP, to %s)' % one.host.address in said['advice'],
          'a router says no: the answer says what to do')
    check(home.router.address in said['line'], 'and the line is good once that is done')
    home.computer(['-t', said['line']]).do('create_user sister')


def off(home):
    home.router.open_ports(home.lab.dir)
    for options in ['--set', 'net.router=off'], ON + ['-l', '127.0.0.1:0']:
        one = home.computer(options)
        said = one.do('host start')
        one.do('create_user alice')
        one.do('create_group lab')
        one.do('upload_file %s lab' % clientlib.make_file(one.home + '/a', 1))
        check(said['router'] == 'off' and not home.router.passed_on()
              and process_named(one.host, 'p2p-router') is None,
              'no router is asked with ' + options[-1])
        check('did not open' not in said['advice'], 'and none is blamed')


def switch(home):
    one = home.computer(['--set', 'net.router=off'])
    netlab.run(*one.host.prefix, 'sh', '-ec', """
        ip route del default
        ip link add docker0 type veth peer name cable
        ip addr add 172.17.0.1/16 dev docker0
        ip addr add 169.254.7.7/16 dev cable
        ip link set docker0 up
        ip link set cable up""")
    want = [host + ':16666' for host in (one.host.address, '169.254.7.7', '172.17.0.1')]
    one.do('host start')
    wait_for(lambda: [at for at in one.do('host')['addresses'].split() if at[0] != '['] == want,
             "all addresses without a router, and the containers' last")


def trial(home):
    home.router.open_ports(home.lab.dir)
    one = home.computer(['-l', '127.0.0.1:0'])
    two = home.lab.client('guest', ON + ['-t', one.do('host start')['line']], one.host)
    home.clients.append(two)
    two.do('create_user alice')
    two.do('create_group lab')
    two.do('upload_file %s lab' % clientlib.make_file(two.home + '/a', 1))
    wait_for(lambda: two.do('list_files lab')[0]['seeders'], 'the announce')
    check(not home.router.passed_on() and process_named(one.host, 'p2p-router') is None,
          'no router is asked while all trackers are on the loopback')
    two.do('move_group lab ' + two.do('host start')['line'])
    wait_for(lambda: len(home.router.passed_on()) == 2, 'both ports of who hosts')
    if two.do('host')['confined'] == 'yes':
        states = [pathlib.Path('/proc/%d/status' % pid).read_text() for pid in one.host.pids()]
        check(['Seccomp:\t2' in text for text in states if 'p2p-router' in text] == [True] * 2,
              'both router helpers are confined')


def encrypted(home):
    home.router.open_ports(home.lab.dir)
    one = home.computer()
    is_possible = one.do('host start')['confined'] == 'yes'
    one.do('host stop')
    one.stop()
    one.prefix = [*one.prefix, 'env', 'LD_PRELOAD=%s %s' % (
        preload(home.lab, 'ecryptfs'), os.environ.get('LD_PRELOAD', ''))]
    one.start()
    said = one.do('host start')
    check(said['confined'] == 'no' and 'eCryptfs' in said['risk'], 'on eCryptfs host says why')
    if is_possible:
        helper = pathlib.Path('/proc/%d/status' % process_named(one.host, 'p2p-router'))
        check('NoNewPrivs:\t1' in helper.read_text(), 'and the helper is confined')


def update(home):
    """The loader gets a new inode, in the tracker's own view of the mounts."""
    home.router.open_ports(home.lab.dir)
    one = home.computer()
    one.do('host start')
    tracker = process_named(one.host, 'p2p-tracker')
    loader = re.search(r'/\S+/ld-\S+', pathlib.Path('/proc/%d/maps' % tracker).read_text())[0]
    netlab.run('nsenter', '-m', '-t', str(tracker), 'mount', '--bind',
               shutil.copy(loader, home.lab.dir), loader)
    os.kill(process_named(one.host, 'p2p-router'), signal.SIGKILL)
    wait_for(lambda: one.do('host')['router'] != 'open', "the helper's end")
    one.host.move(77)
    wait_for(lambda: one.do('host')['router'] == 'open', 'a new helper after a system update')


def silent(home):
    one = home.computer()
    said = one.do('host start')
    check(said['router'] == 'silent' and 'host start ADDRESS' in said['advice'],
          'a router that says nothing: the user is asked for its address')
    check(one.do('host start home.example')['line'].startswith('p2p:home.example,192.168.'),
          'which is in the line then')


def mute(home):
    said = home.odd('mute')
    check(home.computer().do('host start')['router'] == 'silent', 'a router only listens')
    wait_for(lambda: len(said()) >= 5, 'it to have heard all')
    heard = sorted((word.split('@') for word in said()[1:5]), key=lambda pair: float(pair[1]))
    check([way for way, _ in heard] == ['upnp', 'upnp', 'pmp', 'pmp'],
          'no question by UPnP waits for another one to stay unanswered')


def stalls(home):
    """A router that is busy for six seconds still gets into the first invitation."""
    daemon = home.router.open_ports(home.lab.dir).process
    one = home.computer()
    one.do('host')
    daemon.send_signal(signal.SIGSTOP)
    threading.Timer(6, daemon.send_signal, [signal.SIGCONT]).start()
    check(home.router.address in one.do('host start')['line'], 'a slow router is waited for')


def first(home):
    """The first share is made while the router is asked, however long that takes."""
    home.router.open_ports(home.lab.dir, pmp='no')
    one = home.computer()
    one.do('host')
    one.stop()
    with screenlib.Stage(home.lab) as stage:
        path = clientlib.make_file(home.lab.path('film'), 1)
        shell = stage.screen('alice', size=(200, 50), host=one.host,
                             options=('--state-dir', one.state, *ON, 'share', path))
        shell.wait('Enter: yes')
        shell.type('\r')
        helper = wait_for(lambda: process_named(one.host, 'p2p-router'), 'the helper')
        os.kill(helper, signal.SIGSTOP)
        wait_for(lambda: 'items: 1' in home.lab.operate(one, 'status').stdout, 'the share')
        os.kill(helper, signal.SIGCONT)
        print(shell.wait('p2p:' + home.router.address, 'Tracker +' + home.router.address))
    one.start()


def brief(home):
    home.odd('brief')
    one = home.computer()
    for line in 'host start', 'create_user alice', 'create_group lab':
        one.do(line)

    def recorded(group):
        one.do('invite ' + group)  # changes are made in their order
        return [row['text'] for row in one.do('history ' + group) if row['act'] == 'meet']
    seen = set()
    wait_for(lambda: seen.add(one.do('host')['addresses']) or len(seen) > 8,
             'each renewal of a short lease to bring the newest address')
    check(len(recorded('lab')) in range(1, 7),
          'a router has a new address each time: the history takes at most six')
    one.do('create_group late')
    wait_for(lambda: recorded('late'), 'a new group to get an address even so')
    one.do('host start home.example')
    wait_for(lambda: 'home.example' in ' '.join(recorded('lab')), 'the address that the user names')


def drops(home):
    router = home.router
    router.open_ports(home.lab.dir)
    one = home.computer()
    for line in 'host start', 'create_user alice', 'create_group lab':
        one.do(line)
    for _ in range(4):
        router.hang_up()
        said = wait_for(lambda: (now := one.do('host'))['router'] != 'open' and now, 'the gap')
        check(said['router'] != 'hidden', 'a line that is down is not carrier-grade NAT')
        router.dial()
        wait_for(lambda: one.do('host')['addresses'].startswith(router.address + ':16666 '),
                 'the public address after the gap')
    one.do('invite lab')
    check([row['act'] for row in one.do('history lab')].count('meet') == 1,
          'gaps in the line add nothing to the history')


def revives(home):
    home.router.open_ports(home.lab.dir)
    one = home.computer()
    one.do('host start')
    os.kill(process_named(one.host, 'p2p-router'), signal.SIGALRM)
    wait_for(lambda: one.do('host')['router'] != 'open', "the helper's end")
    wait_for(lambda: one.do('host')['router'] == 'open', 'a new helper after a timeout')


def conflict(home):
    home.odd(home.name[1:])
    said = home.computer().do('host start')
    check(said['addresses'].startswith('11.78.0.99:16667 '),
          'the next port after the UPnP error ' + home.name[1:])


def nonce(home):
    """This router never forgets a mapping, as if the computer had lost power."""
    said = home.odd('nonce')
    one = home.computer(ON + ['-l', '0.0.0.0:7001'])
    one.do('host start')
    one.do('create_user alice')
    one.do('create_group lab')
    one.do('upload_file %s lab' % clientlib.make_file(one.home + '/a', 1))
    wait_for(lambda: len(set(said()[1:])) == 2, 'a nonce of the tracker and one of the client')
    one.do('host stop')
    one.stop()
    before = said()
    one.start()
    check(one.do('host start')['router'] == 'open', 'PCP: the port after a restart')
    wait_for(lambda: len(set(said()[len(before):])) == 2, 'both to ask again')
    check(set(said()) == set(before), 'PCP: both nonces outlast a restart')


ODD = {'drip': 'nonsense', 'flood': 'nonsense', 'noise': 'nonsense',
       'loopback': 'nonsense', 'escape': 'nonsense', 'detour': 'nonsense',
       'elsewhere': 'silent', 'hidden': 'hidden', 'no': 'refused',
       'permanent': 'open', 'late': 'open', 'fault': 'refused', 'half': 'open', 'busy': 'open'}


def odd(home):
    words = home.odd(home.name)
    one = home.computer()
    said = one.do('host start')
    check(said['router'] == ODD[home.name], '%s: %s' % (home.name, said['router']))
    if said['router'] not in ('open', 'refused'):
        check(said['addresses'].startswith(one.host.address) and 'stranger' not in words(),
              home.name + ': nothing of it is repeated or called')
    if home.name == 'flood' and os.environ.get('INSTRUMENTED') != '':
        check('swallowed' not in words(), 'flood: memory is limited')


def main():
    if netlab.MINIUPNPD is None:
        netlab.skip('miniupnpd is not installed')
    screenlib.require_tmux()
    # The long ones first.
    stories = dict(brief=brief, drops=drops, revives=revives, **dict.fromkeys(ODD, odd))
    stories.update(pmp=real, pcp=real, upnp=real, changes=changes, refuses=refuses,
                   gives_up=gives_up, off=off, switch=switch, trial=trial, silent=silent, mute=mute,
                   e729=conflict, e501=conflict, nonce=nonce, first=first,
                   encrypted=encrypted, update=update, stalls=stalls)
    with netlab.Net() as net, HomeLab() as lab, ThreadPoolExecutor(4) as pool:
        def play(name):
            home = Home(net, lab, name)
            stories[name](home)
            home.leave()
        list(pool.map(play, sys.argv[1:] or stories))


clientlib.run(main)
