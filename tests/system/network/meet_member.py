#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Friends in other homes call a tracker behind a closed router through the DHT:
what they see, what they are told when it fails, and how they come back."""
import filecmp
import json
import os
import re
import signal
import sys
from concurrent.futures import ThreadPoolExecutor

import meetlib
from clientlib import HomeLab, before_timeout, check, make_file, run, wait_for
from pagelib import Computer
from shelllib import converse, count_words, visible

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), '../../tui'))
import screenlib  # noqa: E402
import steps  # noqa: E402

DISCLOSURE = "BitTorrent's public DHT"


def computer(lab, host):
    one = Computer(lab, host)
    one.environment.update(LOGNAME=host.name, USER=host.name)
    one.run('p2ptui set net.dht on')
    return one


def on_terminal(person, line):
    status, said = converse(person.prefix + ['sh', '-c', line], str(person.home),
                            person.environment, {}, 80)
    print('$ %s\n%s' % (line, said))
    check(status == 0, 'it ends well')
    return said


def invite(founder):
    return founder.result('p2ptui invite friends')['line']


def refusal(person, line):
    done = person.attempt('p2ptui --json -c "join %s %s"' % (line, person.host.name))
    print(done.stdout, done.stderr)
    error = json.loads(done.stdout)['error']
    check(done.returncode == 3 and error['code'] == 'no_tracker', 'it fails as ever')
    return error['message']


def gets(friend, founder, name):
    make_file(str(founder.home / name), 300000, len(name))
    founder.run('p2ptui share %s friends' % name)
    wait_for(lambda: friend.attempt('p2ptui get %s' % name).returncode == 0, name)
    check(filecmp.cmp(founder.home / name, friend.home / name, shallow=False), 'it has ' + name)


def join_and_download(ann, bob):
    (ann.home / 'photos').mkdir()
    make_file(str(ann.home / 'photos/1.jpg'), 200000)
    said = on_terminal(ann, 'p2ptui share photos')
    check(re.search(r'Tracker\s+p2p:\S+\.dht\.invalid/', said), 'her recovery note has the name')
    sent = re.search(r'p2ptui join .*', said)[0]
    check('.dht.invalid' in sent, 'the line has a name')
    said = on_terminal(bob, sent)
    check(said.count(']: ') == 1, 'there is one question')
    check(0 <= said.find(DISCLOSURE) < said.find(']: '), 'he is told of the DHT before it')
    check(count_words(said) <= 60, '%d words are at most 60' % count_words(said))
    check(filecmp.cmp(ann.home / 'photos/1.jpg', bob.home / 'photos/1.jpg', shallow=False),
          'he has the photo')
    check(len(bob.result('p2ptui trackers')) == 1, 'the name is no second tracker')

    note = re.search(r'Tracker\s+(\S+).*Password +([a-z ]+)', said, re.S)

    bob.run('p2ptui quit')
    said = on_terminal(bob, 'p2ptui ls friends')
    check('warning' not in said, 'without an engine a command waits for the path')
    check(DISCLOSURE not in said, 'he was told once')
    bob.run('p2ptui --background')
    return note.groups()


def log_in_elsewhere(laptop, tracker, password):
    laptop.environment['P2PTUI_PASSWORD'] = password
    laptop.run('p2ptui --tracker %s login bob' % tracker)
    check('photos' in laptop.run('p2ptui ls friends'), 'the recovery note is enough elsewhere')


def wait_login(person):
    wait_for(lambda: person.result('p2ptui trackers')[0]['logged_in'], 'the session')


def hang(ann, bob):
    wait_login(bob)
    tracker = meetlib.process_in(ann.host, 'p2p-tracker')
    os.kill(tracker, signal.SIGSTOP)
    try:
        with before_timeout(15, 'a hung tracker is away'):
            check(bob.attempt('p2ptui create_group other').returncode == 3, 'the command fails')
    finally:
        os.kill(tracker, signal.SIGCONT)
    wait_login(bob)


def join_on_the_screen(lab, ann, person, line):
    """A quick call would end between two frames, so nothing passes between the homes at first."""
    core = ann.host.net.core
    os.symlink(person.home, '%s-home' % person.home)
    for one, other in (ann, person), (person, ann):
        meetlib.nft(core, 'add rule inet core silent ip saddr %s ip daddr %s drop'
                    % (one.host.public, other.host.public))
    with screenlib.Stage(lab) as stage:
        screen = stage.screen(person.host.name, options=[line], host=person.host)
        screen.wait(DISCLOSURE, 'Connecting to the tracker')
        meetlib.nft(core, 'flush chain inet core silent')
        print(screen.wait('invites you', DISCLOSURE))
        steps.press_until_gone(screen, 'Enter', 'invites you')
        wait_for((person.home / 'Downloads/photos/1.jpg').exists, 'the photo')


def failures(lab, net, ann):
    line = invite(ann)
    off, office, misled = (computer(lab, net.home(name)) for name in ('off', 'office', 'misled'))
    off.run('p2ptui set net.dht off')
    office.host.block_udp()
    other = re.sub(r'\w+\.dht', 'a' * 16 + '.dht', line)
    with ThreadPoolExecutor() as pool:
        said = list(pool.map(refusal, (off, office, misled), (line, line, other)))
    check('net.dht is off' in said[0] and off.host.traffic().packets == 0, 'off sends nothing')
    check('does not answer here' in said[1], 'a network without UDP is named')
    check('No record' in said[2], 'an unknown name is named')

    for advised in re.findall(r"'(p2ptui .*?)'", said[0]):
        off.attempt(advised)
    join_on_the_screen(lab, ann, off, line)


def absence(ann, bob):
    def status():
        return ' '.join(bob.attempt('sleep 0.5; p2ptui status').stdout.split())

    make_file(str(ann.home / 'late'), 1000)
    ann.run('p2ptui share late friends')
    wait_for(lambda: 'late' in bob.run('p2ptui ls friends'), 'the file')
    ann.host.cable(cable=0)
    check('photos' in bob.run('p2ptui ls friends'), 'the stored list stands in')
    wait_for(lambda: re.search('has not answered.*did not answer the connection', status()),
             'status to name the step')
    bob.attempt('p2ptui get late --timeout 1')
    wait_for(lambda: 'did not answer the connection' in bob.run('sleep 0.5; p2ptui why late'),
             'why to name it too')
    ann.host.cable(cable=1)
    wait_for(lambda: 'has not answered' not in status(), 'the session to come back by itself')

    ann.run('p2ptui host stop && p2ptui host start')
    gets(bob, ann, 'restart')
    bob.host.renumber()
    gets(bob, ann, 'moved')


def first_command(ann, bob):
    """His engine starts while she is off."""
    bob.run('p2ptui quit')
    ann.host.cable(cable=0)
    _, raw = converse(bob.prefix + ['p2ptui', 'ls'], str(bob.home), bob.environment, {},
                      render=bytes.decode)
    said = visible(raw.encode())
    print(said)
    check('Connecting to the tracker' in raw and 'Connecting' not in said, 'the wait is shown')
    check(re.search(r'photos .* [23] copies, \d offline', said), 'ls counts copies like the TUI')


def main():
    screenlib.require_tmux()
    with meetlib.Internet() as net, HomeLab() as lab:
        net.dht().replace_first_nodes()
        ann, bob = computer(lab, net.home('ann')), computer(lab, net.home('bob', 'double'))
        note = join_and_download(ann, bob)
        log_in_elsewhere(computer(lab, net.home('laptop')), *note)
        hang(ann, bob)
        failures(lab, net, ann)
        absence(ann, bob)
        first_command(ann, bob)


run(main)
