#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The host's computer goes offline, and later a copy of its profile runs beside it."""
import os
import re
import shutil
import sys

import meetlib
from clientlib import HomeLab, before_timeout, check, make_file, run, wait_for
from pagelib import Computer
from shelllib import converse

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), '../../tui'))
import screenlib  # noqa: E402


def computer(lab, host):
    one = Computer(lab, host)
    one.environment['P2P_TRACE'] = 'lan'
    one.run('p2ptui set net.dht on')
    return one


def on_terminal(one, line):
    _, said = converse(one.prefix + ['sh', '-c', line], str(one.home), one.environment, {}, 80)
    print('$ %s\n%s' % (line, said))
    return ' '.join(said.split())


def status(one):
    return ' '.join(one.attempt('sleep 0.5; p2ptui status').stdout.split())


def download_waits_for_members(ann, bob, carol):
    """Bob has just heard from the tracker, so he notices its loss late."""
    carol.run('p2ptui ls lab && p2ptui quit')
    bob.run('p2ptui ls lab')
    ann.host.cable(cable=0)
    carol.run('p2ptui --background && p2ptui get film')
    check((carol.home / 'film').read_bytes() == (ann.home / 'film').read_bytes(),
          'one get is enough')


def calm_screen(lab, bob):
    wait_for(lambda: 'did not answer the connection' in status(bob), 'the failed rendezvous')
    os.symlink(bob.home, '%s-home' % bob.home)
    with screenlib.Stage(lab) as stage:
        screen = stage.screen('bob', host=bob.host)
        text = screen.wait(r"ann's computer is offline\. Files still come", 'film')
        print(text)
        check(not re.search('(?i)no tracker|UDP|DHT|not answer', text), 'nothing alarms him')
        screen.keys('!')
        print(screen.wait('has not answered'))
        screen.keys('Escape')


def list_at_once(bob):
    log = bob.state / 'log'
    bob.run('p2ptui quit && rm %s && p2ptui --background' % log)
    wait_for(lambda: 'waiting for members in the DHT' in log.read_text(), 'the engine to know')
    with before_timeout(2.5, 'ls waits for nobody'):
        said = on_terminal(bob, 'p2ptui ls')
    check(re.search('This list is from.*film', said), 'it shows the cached list')


def duplicate(ann, laptop):
    ann.host.cable(cable=1)
    wait_for(lambda: ann.result('sleep 0.5; p2ptui host')['dht'] == 'published', 'her return')
    ann.run('p2ptui quit')
    shutil.rmtree(laptop.state)
    ann.run('cp -a %s %s && p2ptui --background' % (ann.state, laptop.state))
    laptop.run('p2ptui --background')
    for one in ann, laptop:
        wait_for(lambda one=one: 'Another computer' in status(one), 'the note')
    ann.run('p2ptui ' + re.search("run '(.*?)' on the old", status(ann))[1])
    wait_for(lambda: not meetlib.process_in(ann.host, 'p2p-tracker'), 'the old tracker to end')


def leave_the_dht(host):
    check(meetlib.process_in(host.host, 'p2p-meet'), 'the tracker uses the DHT')
    for advice in re.findall(r'p2ptui (?:quit|--background)',
                             on_terminal(host, 'p2ptui set net.dht off')):
        host.run(advice)
    wait_for(lambda: not meetlib.process_in(host.host, 'p2p-meet'), 'the advice to end that')
    check(host.result('p2ptui host')['dht'] == 'off', 'the tracker runs without the DHT')


def main():
    screenlib.require_tmux()
    with meetlib.Internet() as net, HomeLab() as lab:
        net.dht().replace_first_nodes()
        ann, bob, carol, laptop = (computer(lab, net.home(name))
                                   for name in ('ann', 'bob', 'carol', 'laptop'))
        make_file(str(ann.home / 'film'), 100000)
        ann.begin('host start', 'create_user ann', 'create_group lab', 'share film lab')
        for one in bob, carol:
            one.begin('-c "join %s %s"' % (ann.result('p2ptui invite lab')['line'], one.host.name))
        bob.run('p2ptui get film')
        download_waits_for_members(ann, bob, carol)
        calm_screen(lab, bob)
        carol.run('p2ptui quit')
        list_at_once(bob)
        duplicate(ann, laptop)
        leave_the_dht(laptop)


run(main)
