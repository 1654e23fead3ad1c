#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The examples for ssh -R and WireGuard, between closed homes."""
import os
import re
import shutil
import subprocess
import time
from typing import Dict, List

import clientlib
import netlab
from awaylib import within
from boxlib import example
from clientlib import Client, HomeLab, check, make_file, sha256, wait_for


def filled(name: str, values: Dict[str, str]) -> str:
    text = example(name)
    for placeholder, value in values.items():
        text = text.replace(placeholder, value)
    return text


def write(path: str, text: str) -> str:
    with open(path, 'w') as f:
        f.write(text)
    return path


def with_own_run(host: netlab.Host, command: str) -> List[str]:
    """sshd and wireguard-go keep files in /run."""
    return host.prefix + ['sh', '-c', 'mount -t tmpfs none /run && mkdir /run/sshd && ' + command]


def ssh(lab: HomeLab, server: netlab.Host, homes: List[netlab.Host]) -> str:
    setting = example('ssh-tunnel-sshd.conf')
    script = filled('ssh-tunnel.sh', {'server.example.org': server.address, '\\\n': ''})
    tunnel, start = script.split('set -e\n')[1].splitlines()
    key = lab.path('key')
    netlab.run('ssh-keygen', '-q', '-t', 'ed25519', '-N', '', '-f', key)
    config = write(lab.path('sshd_config'), setting + 'HostKey %s\nAuthorizedKeysFile %s.pub\n'
                   'StrictModes no\nPasswordAuthentication no\n' % (key, key))
    users = write(lab.path('passwd'), 'root:x:0:0::/:/bin/sh\nsshd:x:990:65534::/:/bin/false\n'
                  'you:*:4242:65534::/:/bin/sh\n')
    os.chmod(lab.dir, 0o711)
    subprocess.run(with_own_run(server, 'mount --bind %s /etc/passwd && %s -f %s' % (
        users, shutil.which('sshd'), config)), check=True)
    wait_for(lambda: ':22 ' in server.run('ss', '-tln'), 'sshd')
    own = write(lab.path('ssh_config'), 'IdentityFile %s\nIdentityAgent none\nBatchMode yes\n'
                'UserKnownHostsFile %s.known\nStrictHostKeyChecking accept-new\n' % (key, key))
    subprocess.run(homes[0].prefix + ['ssh', '-F', own] + tunnel.split()[1:], check=True)
    return start


def wireguard(lab: HomeLab, server: netlab.Host, homes: List[netlab.Host]) -> str:
    values = {'server.example.org': server.address}
    make_keys, start = re.findall(r'^# {4}((?:umask|p2ptui) .*)',
                                  example('wireguard-server.conf'), re.M)
    for name in 'SERVER', 'ALICE', 'BOB':
        folder = lab.path(name)
        os.mkdir(folder)
        values[name + '_PUBLIC'] = netlab.run('sh', '-c', make_keys, cwd=folder, umask=0o22).strip()
        with open(folder + '/private') as f:
            values[name + '_PRIVATE'] = f.read().strip()
        check(os.stat(f.name).st_mode & 0o77 == 0, 'nobody else can read the private key')
    hub, alice = filled('wireguard-server.conf', values), filled('wireguard-member.conf', values)
    bob = alice.replace('10.8.0.2', '10.8.0.3').replace(values['ALICE_PRIVATE'],
                                                        values['BOB_PRIVATE'])
    for host, text in zip([server] + homes, (hub, alice, bob)):
        subprocess.run(with_own_run(host, 'wg-quick up ' + write(lab.path('wg0.conf'), text)),
                       check=True)
    return start


def passes_file(giver: Client, taker: Client) -> bool:
    name = giver.name + '.bin'
    source = make_file(os.path.join(giver.home, name), 500000)
    giver.do('upload_file %s lab' % source)
    taker.do('download_file lab ' + name)
    return sha256(os.path.join(taker.home, name)) == sha256(source)


def main() -> None:
    os.environ['PATH'] += ':/usr/sbin'
    for tool in 'ssh', 'sshd', 'wg-quick', 'wireguard-go':
        if shutil.which(tool) is None:
            netlab.skip(tool + ' is not installed')
    for recipe, reach, count in (ssh, 'everywhere', 3), (wireguard, 'vpn', 2):
        with netlab.Net() as net, HomeLab() as lab:
            server = net.host('server')
            homes = [net.host(name, behind=net.router(name + '-home', delay=20)).without_ipv6()
                     for name in ('alice', 'bob', 'carol')[:count]]
            start = recipe(lab, server, homes).split('p2ptui ')[1].strip()
            alice, *friends = [lab.client(host.name, host=host) for host in homes]
            check(alice.do(start)['reach'] == reach, '%s reaches: %s' % (recipe.__name__, reach))
            alice.do('create_user alice')
            alice.do('create_group lab')
            for friend in friends:
                friend.do('join %s %s' % (alice.do('invite lab')['line'], friend.name))
            for giver, taker in zip([alice] + friends, friends + [alice]):
                check(passes_file(giver, taker), 'from %s to %s' % (giver.name, taker.name))
            homes[0].run('ip', 'route', 'add', 'blackhole', server.address)
            with within(3.5, 'a silent tracker behind the tunnel'):
                friends[0].refused('create_group other', 'no_tracker')
            friends[0].kill()
            wait_for(lambda: time.sleep(1) or ':16666 ' not in server.run('ss', '-tln'),
                     'the server to free the port of a lost connection', 300)


clientlib.run(main)
