#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The command lines of docs/tracker.md do what the page says."""
import re
import shutil
import subprocess
from pathlib import Path

import netlab
from clientlib import HomeLab, check, run, wait_for
from manuallib import commands
from pagelib import Computer
from placelib import enter_namespace

DATA = '.local/state/p2p-tracker'


def follow(server, heading, values):
    return ''.join(server.run(line) for line in commands('tracker.md', heading, values))


def address_in(said):
    return re.search(r'p2p:\S+', said)[0]


def one_tracker(server, anna, mallory):
    for name in 'loginctl', 'systemctl':  # no test may touch the real ones
        server.add_program(name, 'exit 1')
    address = address_in(follow(server, 'One tracker', {}))
    anna.begin('tracker add ' + address, 'create_user anna', 'create_group lab')
    mallory.begin('tracker add ' + address, 'create_user mallory', 'create_group spam')
    # debian/tests/share-a-file runs this command as the package's user.
    said = follow(server, 'As a system service',
                  {'sudo -u p2p-tracker ': '', '/var/lib/p2p-tracker': DATA})
    check(address_in(said) == address, '--data-dir finds the same tracker')

    check('mallory' in follow(server, 'Who may sign up', {}), 'the accounts are listed')
    check(mallory.attempt('p2ptui create_group more').returncode != 0, 'one is locked')
    check([row['group'] for row in anna.result('p2ptui list_groups')] == ['lab'], 'spam is gone')

    server.run('mkdir backup')
    backup, restore = commands('tracker.md', 'Backup', {'/backup/': '~/backup/'})
    server.run(backup)
    server.run('p2p-tracker stop && rm -r ' + DATA)
    server.run(restore)
    server.run('p2p-tracker start')
    check(address_in(server.run('p2p-tracker line')) == address
          and 'anna' in server.run('p2p-tracker list-accounts'), 'key and accounts are restored')


def start(node, line, typed=''):
    """A node runs in the foreground, until its network ends."""
    process = subprocess.Popen(node.prefix + ['sh', '-c', 'exec ' + line], cwd=node.home,
                               env=node.environment, stdin=subprocess.PIPE, text=True)
    with process.stdin:
        process.stdin.write(typed)
    return process


def typed_at(nodes, heading):
    """The node and the command of each line that has a prompt."""
    prompts = [line.split('$ ', 1) for line in commands('tracker.md', heading, {}) if '$ ' in line]
    return [(nodes[who], line) for who, line in prompts]


def wait_ready(node):
    wait_for(lambda: node.attempt("curl -fsS --noproxy '*' 127.0.0.1:16667/readyz").returncode == 0,
             node.host.name + ' to be ready')


def cluster(nodes, bob):
    (first, found), *starts = typed_at(nodes, 'Clusters')
    first.run(found)
    for name in 'b', 'c':
        shutil.copy(first.home / 'trackers', nodes[name].home)
    running = {node: start(node, line) for node, line in starts}
    for node in running:
        wait_ready(node)
    bob.begin('tracker add ' + address_in(first.run('p2p-tracker line')), 'create_user bob')

    running[nodes['c']].terminate()
    running[nodes['c']].wait()
    wait_for(lambda: bob.attempt('p2ptui create_group club').returncode == 0, 'two to go on')
    *changes, (new, join) = typed_at(nodes, 'Replace a machine')
    said = ''.join(node.run(line) for node, line in changes)
    start(new, join, re.search(r'p2p-member:\S+', said)[0] + '\n')
    wait_ready(new)
    check('bob' in new.run('p2p-tracker list-accounts'), 'the new machine has the accounts')


def main():
    enter_namespace()
    with HomeLab() as lab, netlab.Net() as net:
        def computer(name):
            return Computer(lab, net.host(name).without_ipv6())
        nodes = {name: computer(name) for name in 'abcd'}
        Path(lab.path('hosts')).write_text('127.0.0.1 localhost\n' + ''.join(
            '%s %s.example\n' % (node.host.address, name) for name, node in nodes.items()))
        netlab.run('mount', '--bind', lab.path('hosts'), '/etc/hosts')
        one_tracker(computer('server'), computer('anna'), computer('mallory'))
        cluster(nodes, computer('bob'))


run(main)
