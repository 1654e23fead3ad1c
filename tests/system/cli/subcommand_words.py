#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The words of a subcommand: odd names, several paths, options, a group that is left out, secrets,
and the classic operands."""
import os
import subprocess
from pathlib import Path

from clientlib import DEADLINE, Lab, check, reserve_port, run, wait_for
from shelllib import Shell

ODD = ["Anna's notes.txt", '"quoted"', 'a "b" $(touch ran).txt', 'back\\slash *', '-n.txt',
       '--json', 'two\nlines', '~', '$HOME', '#1']


def names(rows: list) -> list:
    return sorted(row['name'] for row in rows)


def odd_names(alice: Shell, bob: Shell) -> None:
    os.mkdir(alice.home + '/odd')
    for name in ODD:
        Path(alice.home, name).write_text(name)
        Path(alice.home, 'odd', name).write_text(name)
    shared = [answer['result'][0]['path'] for answer in alice.answers('share', '--', *ODD, 'lab')]
    check(shared == [os.path.join(alice.home, name) for name in ODD], 'each word is one path')
    alice.do('share', 'odd')
    bob.do('ls', 'lab', '--fresh')
    for name in ODD:
        path = bob.do('get', '--', 'lab', name)[0]['path']
        # A name with a control character is saved under its stand-in.
        check(os.path.basename(path) == name.replace('\n', '%0A')
              and Path(path).read_text() == name, '%r arrives' % name)
    bob.do('get', 'odd', '--only', 'two\nlines', '--only', '--json')
    check(sorted(os.listdir(bob.home + '/odd')) == ['--json', 'two%0Alines'], 'so with --only')
    bob.do('get', 'lab', '#1', '$HOME.copy')
    check(os.path.exists(bob.home + '/$HOME.copy'), 'a destination is not expanded')
    check('PATH is empty' in alice.expect(2, 'share', '', 'lab').stderr, 'nor is "" a directory')


def several_paths(alice: Shell) -> None:
    many = ['%d.jpg' % n for n in range(70)]  # more words than a line has
    for name in many + ['a', 'b']:
        Path(alice.home, name).write_text(name)
    answers = alice.answers('share', many[0], 'missing', *many[1:], 'lab', status=5)
    check([answer['ok'] for answer in answers] == [True, False] + [True] * 69,
          'a line for each path, and a failure stops nothing')
    check(alice.do('share', 'a', 'lab', '64K')[0]['piece_length'] == 65536, 'a piece size')
    alice.expect(2, 'share', 'a', 'b', 'lab', '--as', 'c')
    check(len(alice.answers('share', *many, 'odd')) == len(many) + 1, 'the only group is meant')


def options(alice: Shell, bob: Shell) -> None:
    check('"ok":true' in bob.expect(0, 'ls', 'lab', '--json', '--timeout', '99', '-q').stdout,
          "the program's options may follow")
    check('"ok":true' in bob.expect(0, '--js', 'tracker', '-q', 'cert').stdout, 'or come between')
    first = alice.do('versions', 'lab', 'odd')[0]['hash']
    check(len(bob.do('contents', 'lab', 'odd', '--version', first)) == len(ODD),
          "the command's --version wins")
    for word in '--adpot', '--js', '-x', '-':
        check(word in bob.expect(2, 'get', 'lab', 'a', word).stderr, word + ' is refused')
    check('secret' not in bob.expect(2, 'login', 'bob', '-secret').stderr, 'no password is shown')
    for typed, meant in (('shar a lab', 'share'), ('invte', 'invite'), ('gte a', 'get'),
                         ('shar 01.jpg', 'share'), ('host strat', 'host start'),
                         ('help shar', 'share')):
        check("did you mean '%s'" % meant in bob.expect(2, *typed.split()).stderr, typed)
    check(len(bob.answers('-c', 'version', 'ls', 'lab')) == 2, '-c runs first')


def group_left_out(alice: Shell, bob: Shell) -> None:
    check(names(bob.do('ls')) == names(bob.do('ls', 'lab')), 'ls takes the only group')
    check(set(names(bob.do('copies', 'odd'))) == {'odd'}, 'a word that is no group is an item')
    Path(alice.home, 'lab').write_text('an item')
    alice.do('share', 'lab')
    check(alice.do('share', 'a', 'lab')[0]['group'] == 'lab', 'a group may be a path too')
    check(len(set(names(alice.do('copies', 'lab')))) > 1, "a group's name wins")
    os.mkdir(alice.home + '/served')
    check(alice.do('serve', 'served')['group'] == 'lab', 'serve takes it too')
    for command in 'leave', 'delete_group':
        alice.expect(2, command)
    bob.expect(2, '-c', 'ls')
    bob.do('create_group', 'second')
    for words in ['invite'], ['share', '#1'], ['serve', 'odd']:
        check('(lab, second)' in bob.expect(2, *words).stderr, 'of two groups none is chosen')
    check('ends with this run' in bob.expect(0, 'use', 'lab').stderr, 'use is not kept')


def secrets(bob: Shell) -> None:
    def shown() -> bytes:
        return Path('/proc/%d/cmdline' % process.pid).read_bytes()
    process = subprocess.Popen(bob.program + ['--plain', '--json', 'login', 'bob', 'hidden words'],
                               env=bob.environment, stdin=subprocess.PIPE, stdout=subprocess.PIPE)
    process.stdout.readline()
    check(b'login' in shown() and b'hidden' not in shown(), 'the process list has no password')
    process.communicate(timeout=DEADLINE)


def classic_operands(lab: Lab) -> None:
    trackers = lab.path('trackers')
    Path(trackers).write_text(lab.tracker_options()[1])
    shell = Shell(lab, 'new')
    # Nothing is called: these lines only print their settings.
    for words, meant in ((['tracker', '16666'], 'tracker:16666'),
                         (['tracker', '-q', '16666', '7000'], 'tracker:16666'),
                         (['example', '16666'], 'example:16666'), (['::1', '16666'], '[::1]:16666'),
                         (['-t', 'host:16666'], 'host:16666'), (['7000', trackers], '7000'),
                         (['127.0.0.1:7000', trackers], '127.0.0.1:7000')):
        said = shell.expect(0, '--print-config', *words).stdout
        check(meant in said, '%s mean %s' % (words, meant))
    for words in ['127.0.0.1', str(lab.tracker.port)], ['127.0.0.1:%d' % reserve_port(), trackers]:
        check(shell.answers('-c', 'tracker cert', *words)[0]['ok'], '%s reach the tracker' % words)


def numbers(alice: Shell, bob: Shell) -> None:
    Path(alice.home, '2026').write_text('a year')
    alice.do('share', '2026', 'lab')
    wait_for(lambda: '2026' in names(bob.do('ls', 'lab')), 'the item')
    check(names(bob.do('search', '2026')) == ['2026'], 'a number is searched for')
    bob.do('get', '2026')
    check(Path(bob.home, '2026').read_text() == 'a year', 'and downloaded')
    bob.expect(5, 'get', '2027')


def main() -> None:
    with Lab() as lab:
        lab.member('bob', 'lab', lab.member('alice', 'lab'))
        alice, bob = Shell(lab, 'alice'), Shell(lab, 'bob')
        alice.program += ['--set', 'share.run-on=off']  # her client is the engine
        odd_names(alice, bob)
        several_paths(alice)
        options(alice, bob)
        numbers(alice, bob)
        group_left_out(alice, bob)
        secrets(bob)
        classic_operands(lab)


run(main)
