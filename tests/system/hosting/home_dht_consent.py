#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A hosted tracker uses the DHT only when it needs it, and only with its user's consent."""
import os
import signal
from pathlib import Path

import meetlib
from clientlib import BUILD, HomeLab, check, run, wait_for
from pagelib import Computer
from shelllib import converse

ROUTER = ['--set', 'net.router=on']


def is_quiet(home):
    return home.traffic().packets == 0


def tracker_pid(client):
    """The first process of its tracker; the helpers have other names."""
    for path in Path('/proc').glob('[0-9]*/cmdline'):
        try:
            words = path.read_bytes().split(b'\0')
        except OSError:
            continue
        if words[0].endswith(b'p2p-tracker') and (client.state + '/tracker').encode() in words:
            return int(path.parent.name)
    return None


def type_host_start(client, home):
    status, said = converse(
        home.prefix + [os.path.abspath(BUILD) + '/p2ptui', '--config', client.lab.config,
                       '--state-dir', client.state, *ROUTER, 'host', 'start'],
        client.home, dict(os.environ, HOME=client.home, LC_ALL='C.UTF-8'), {})
    print(said)
    check(status == 0, 'it ends well')
    return ' '.join(said.split())


def restart(client, options):
    client.stop()
    client.options = options
    client.start()
    return client.do('host')


def needless(net, lab, dht):
    """Each has set net.dht. They are judged at the end, after they have had time to send."""
    server = net.host('server')
    homes = [net.home('opened', 'open'), net.home('named'), net.home('refuser')]
    opened = lab.client('opened', ROUTER + dht.options, homes[0])
    named = lab.client('named', dht.options, homes[1])
    refuser = lab.client('refuser', ['--set', 'net.dht=off'], homes[2])
    named.do('host start home.example')
    for one, word in ((opened, 'unused'), (named, 'unused'), (refuser, 'off'),
                      (lab.client('server', dht.options, server), 'unused')):
        check('.dht.invalid' not in meetlib.found(one) and one.do('host')['dht'] == word,
              'the DHT is %s for %s' % (word, one.name))
    check('net.dht' in refuser.do('host')['advice'], 'host names the way to turn it on')
    return homes


def upgraded(lab, home):
    """Without the DHT, the configuration says nothing of it, like one of release 0.5."""
    alice = lab.client('alice', ROUTER + ['--set', 'net.dht=off'], home)
    meetlib.found(alice)
    config = Path(alice.state, 'tracker/p2p-tracker.conf')
    alice.stop()
    alice.start()  # which names the owner there
    alice.do('host')
    before = config.read_text()
    check('dht' not in before.lower(), 'neither a setting nor a consent')
    check(restart(alice, ROUTER)['dht'] == 'unasked' and config.read_text() == before,
          'an upgrade turns nothing on, and leaves the configuration alone')
    alice.do('host stop')
    check(alice.do('host start')['dht'] == 'unasked', 'nor does a script')
    pid = tracker_pid(alice)
    os.kill(pid, signal.SIGKILL)
    wait_for(lambda: tracker_pid(alice) not in (None, pid) and 'line' in alice.do('host'),
             'the tracker to be started again')
    made = alice.ask('invite lab')
    check('local_invitation' in made['warnings'] and
          "'host start' on a terminal" in made['result']['advice'],
          'nor an automatic restart; the warning names the way')
    return alice


def joins_at_home(lab, host, alice):
    sister = Computer(lab, host)
    sister.run('p2ptui set net.dht on')
    sister.begin('join %s sister' % meetlib.invite(alice))
    return sister


def is_told_in_advance(sister):
    """The name reaches her engine while she is away from the computer."""
    wait_for(lambda: 'public DHT' in (sister.state / 'log').read_text(), 'the notice')
    said = [sister.attempt('p2ptui ls lab').stderr for _ in range(2)]
    check(['public DHT' in text for text in said] == [True, False],
          "a member's next command tells of the new name, once")


def main():
    with meetlib.Internet() as net, HomeLab() as lab:
        dht = net.dht()
        dht.replace_first_nodes()
        homes = needless(net, lab, dht)
        home = net.home('alice')
        alice = upgraded(lab, home)
        sister = joins_at_home(lab, net.host('sister', behind=home.router), alice)
        check(dht.traffic().packets == 0, 'so far nobody has sent a packet to the DHT')

        check("BitTorrent's public DHT" in type_host_start(alice, home), 'the answer says so')
        line = wait_for(lambda: alice.do('host').get('line'), 'the tracker')
        check('.dht.invalid/' in line and not is_quiet(home), 'host start on a terminal does')
        is_told_in_advance(sister)
        check('sees your address' not in alice.log(), 'the founder is not told of her own tracker')
        said = restart(alice, ROUTER + ['--set', 'net.dht=off'])
        check(said['dht'] == 'off' and '.dht.invalid' not in said['line'], 'off overrides it')
        check(restart(alice, ROUTER)['line'] == line, 'consent and name are remembered')
        check(all(map(is_quiet, homes)), 'the others still send nothing')

        dora = lab.client('dora', host=net.home('dora'))
        check("'set net.dht on'" in dora.do('host start')['advice'], 'net.router = off is off')
        dora.do('set net.dht on')
        check(restart(dora, [])['dht'] == 'published', 'until the advice is followed')


run(main)
