#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The upgrade from 81ff322, killed before one of its writes: afterwards all is there. A seeded
choice of the writes is tried, with "full" three times as many."""
import contextlib
import ctypes
import mmap
import shutil
import signal
import subprocess

import crashlib
from clientlib import Failure, check, make_file, run, wait_for
from firstlib import PATIENCE, FirstLab, come_back, dump, unpack_first
from samplelib import killat, tree

MEMBERS = 'alice', 'bob'


def steps(random, most):
    number = 0
    while True:
        number += random.randint(1, max(most // 3, 1) if crashlib.IS_FULL else most)
        yield number


def first_start(lab, prefix, random):
    """Of the tracker, compared with one that was left alone."""
    lab.renew()
    server = lab.server('tracker')
    old = dump(server, 'tracker.db')
    server.start().kill()
    accounts = dump(server, 'old-accounts.db')
    for number in steps(random, 12):
        shutil.rmtree(lab.path('tracker'))
        unpack_first(lab.dir, ['tracker'])
        with subprocess.Popen(
                prefix + ['KILLAT=%d' % number] + server.command('--http', 'off', *server.options),
                stdin=subprocess.DEVNULL, stderr=subprocess.PIPE) as process:
            has_started = any(b'listening on' in line for line in process.stderr)
            process.kill()
        server.start().kill()
        check((dump(server, 'before-0.1.db'), dump(server, 'old-accounts.db')) == (old, accounts),
              'tracker, write %d: the old database is kept, and the accounts are copied' % number)
        if has_started:
            break
    check(number > 10, 'a start of about %d writes' % number)


class Countdown:
    """Of the writes that a program has left."""

    def __init__(self, lab, prefix):
        with open(make_file(lab.path('countdown'), 0), 'r+b') as f:
            f.truncate(16)
            self.left = ctypes.c_int64.from_buffer(mmap.mmap(f.fileno(), 16))
        self.prefix = prefix + ['KILLAT_FILE=' + lab.path('countdown')]


def client_dies(lab, name, countdown, number):
    """False when it was through before that write."""
    lab.renew()
    old = {path: data for path, data in tree(lab.path(name)).items()
           if path.startswith(('items/', 'keys/', 'groups/'))}
    lab.server('tracker').start()
    people = {other: lab.log_in(other) for other in MEMBERS if other != name}
    countdown.left.value = number
    people[name] = client = lab.person(name, prefix=countdown.prefix)
    try:
        client.do('login ' + name, PATIENCE)
        lab.transfers_are_whole(client)
    except (Failure, BrokenPipeError):
        if wait_for(client.process.poll, 'its end', 10) != -signal.SIGKILL:
            raise
    client.kill()
    was_killed = countdown.left.value <= 0
    client.prefix = []
    client.start()
    come_back(client)
    lab.is_whole(people)
    kept = tree(lab.path(name, 'before-0.1'))
    check(all(kept.get(path) == data for path, data in old.items()),
          '%s, write %d: all is back, and the old files are kept' % (name, number))
    return was_killed


def start_dies(lab, prefix, number):
    """A client's first start, which needs no tracker. False when it was through before."""
    shutil.rmtree(lab.path('bob'))
    unpack_first(lab.dir, ['bob'])
    old = tree(lab.path('bob'))
    bob = lab.person('bob', prefix=prefix + ['KILLAT=%d' % number])
    with contextlib.suppress(BrokenPipeError):
        bob.send('version')
    wait_for(bob.has_answer, 'its start or end', PATIENCE)
    was_killed = not bob.pending
    bob.kill()
    bob.prefix = []
    bob.start()
    bob.do('version')
    bob.kill()
    kept = tree(lab.path('bob', 'before-0.1'))
    check(old.keys() - {path for path in old if kept.get(path) == old[path]} == {'lock', 'port'},
          'a first start, write %d: the old files are set aside whole' % number)
    return was_killed


def tracker_dies(lab, countdown, number):
    """While the members return. False when they were through before that write."""
    lab.renew()
    server = lab.server('tracker')
    server.prefix = countdown.prefix
    countdown.left.value = 1 << 60
    server.start()
    countdown.left.value = number
    people = {name: lab.person(name, '--timeout=%d' % PATIENCE) for name in MEMBERS}
    for name, client in people.items():
        client.send('login ' + name)
        wait_for(lambda: client.has_answer() or not server.runs(), 'a login', PATIENCE)
    server.kill()
    was_killed = countdown.left.value <= 0
    server.prefix = []
    server.start()
    for client in people.values():
        client.kill()
        client.start()
        come_back(client)
    lab.is_whole(people)
    print('ok: tracker, write %d' % number)
    return was_killed


def until_through(what, numbers, dies):
    kills = next(n for n, number in enumerate(numbers) if not dies(number))
    check(kills > 0, '%s: %d kills' % (what, kills))


def main():
    with FirstLab() as lab:
        prefix, random = killat(lab), crashlib.seeded()
        countdown = Countdown(lab, prefix)
        first_start(lab, prefix, random)
        until_through('start', steps(random, 12), lambda n: start_dies(lab, prefix, n))
        until_through('tracker', steps(random, 150), lambda n: tracker_dies(lab, countdown, n))
        for name in 'alice', 'bob':
            until_through(name, steps(random, 120), lambda n: client_dies(lab, name, countdown, n))
        lab.renew()


run(main)
