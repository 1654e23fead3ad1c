#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Versions and abilities are told, and whoever meets a side that cannot do
something names the side to upgrade. The other sides are mocks."""
import json
import os
import socket
import subprocess
import threading

import trackerlib
from clientlib import BUILD, DEADLINE, Lab, check, run, wait_for
from evillib import Evil, Refusal
from trustlib import Key

CLIENT, TRACKER = 'upgrade p2ptui', 'upgrade p2p-tracker'
NO_METHOD = Refusal(-32601, 'unsupported', 'no such method')
NO_PARAMETER = Refusal(-32602, 'invalid', 'parameter shape is missing')


def program(name, *words):
    return subprocess.run([os.path.join(BUILD, name), *words], capture_output=True,
                          text=True, timeout=DEADLINE, env=dict(os.environ, LC_ALL='C'))


def version_of(name):
    lines = program(name, '--version').stdout.splitlines()
    check(lines[0].startswith(name + ' (p2ptui) ') and lines[-1].startswith('Abilities: '),
          name + ' tells its version and abilities')
    return lines[0].split()[-1], lines[-1].split()[1:]


def refusal(call):
    try:
        call()
    except trackerlib.Refused as e:
        return '%s %s' % (e.code, e)
    return 'accepted'


def names_side(text, side, what):
    check(side in text and 'no such method' not in text and 'network' not in text,
          '%s: %s' % (what, text))


def tracker_side(lab):
    alice = trackerlib.register(lab.tracker.port, 'ada')
    hello = alice.call('server.hello', protocol=2, min_protocol=1, unknown=1)
    check((hello['version'], hello['abilities']) == version_of('p2p-tracker'),
          'server.hello tells the same, also to a later client')
    for version in '0.1.0', '0.9.12':
        names_side(refusal(lambda: alice.call('server.hello', version=version)), CLIENT, version)
    for version in '0.10.0', '0.11.0', '1.0', 'unknown':
        check(refusal(lambda: alice.call('server.hello', version=version)) == 'accepted', version)
    for what, call in {
            'a later method': lambda: alice.call('item.teleport'),
            'a later protocol': lambda: alice.call('server.hello', protocol=2),
            'a later entry': lambda: alice.create('own') and alice.act('own', 'rename', 'x'),
    }.items():
        text = refusal(call)
        names_side(text, TRACKER, what)
        check(text.startswith('unsupported'), 'with the code for it')


def client_side(lab):
    alice = lab.member('alice', 'lab')
    history = trackerlib.log_in(lab.tracker.port, 'alice', 'password of alice').history('lab')
    alice.stop()
    mock = Evil(lab)

    def meet(line, answers, **hello):
        mock.answers = answers
        mock.changes['server.hello'] = lambda result: result.update(hello)
        alice.start()
        reply = alice.ask(line)
        alice.do('version')
        alice.stop()
        return reply.get('error', {}).get('message', 'accepted')

    try:
        mock.open()
        for version, side in ('0.10.0', TRACKER), ('9.0.0', CLIENT):
            for answer in NO_METHOD, NO_PARAMETER:
                names_side(meet('sessions', {'account.sessions': lambda _: answer},
                                version=version), side, version)
        names_side(meet('sessions', {}, version='9.0.0', protocol=2), CLIENT, 'a later protocol')
        check(meet('sessions', {}, version='9.0.0', protocol=2, min_protocol=1) == 'accepted',
              'a later tracker that still speaks ours is used')
        names_side(meet('sessions', {}, version='0.9.0'), TRACKER, 'a tracker before 0.10')
        check(meet('sessions', {}, version=None) == 'accepted', 'one without a version is used')
        mock.answers, mock.changes = {}, {}
        mock.show(history.sign(Key(), 'rename', 'other'))
        alice.start()
        wait_for(lambda: alice.do('version') and CLIENT in alice.log(), 'the warning')
        check('does not know' in alice.log() and 'member signed' not in alice.log(),
              'an entry of an unknown kind is no forgery')
        alice.stop()
    finally:
        mock.close()


def serve_operator(listener, version):
    with listener.accept()[0] as line:
        for request in line.makefile():
            is_hello = json.loads(request)['method'] == 'server.hello'
            answer = {'result': {'version': version}} if is_hello else {'error': NO_METHOD}
            line.sendall(json.dumps(answer).encode() + b'\n')


def operator(lab):
    os.mkdir(lab.path('other'))
    with socket.socket(socket.AF_UNIX) as listener:
        listener.bind(lab.path('other', 'control'))
        listener.listen()
        for version, side in (('0.10.0', 'to upgrade it, restart'),
                              ('9.0.0', 'upgrade this program')):
            for command in 'state-hash', 'status':
                threading.Thread(target=serve_operator, args=(listener, version),
                                 daemon=True).start()
                done = program('p2p-tracker', '--config', lab.config, '--http', 'off',
                               '--data-dir', lab.path('other'), command)
                check(done.returncode == 1, command + ' fails')
                names_side(done.stderr, side, 'at a tracker of ' + version)


def serve_banner(listener, version):
    with listener.accept()[0] as line:
        line.sendall(b'p2ptui %s 00000000\nstays\n\0' % version.encode())
        line.recv(1)


def front_end(lab):
    os.mkdir(lab.path('profile'), 0o700)
    with socket.socket(socket.AF_UNIX) as listener:
        listener.bind(lab.path('profile', 'socket'))
        listener.listen()
        for version, side in ('0.10.0', 'to upgrade it'), ('9.0.0', 'upgrade the p2ptui that you'):
            threading.Thread(target=serve_banner, args=(listener, version), daemon=True).start()
            done = program('p2ptui', '--no-config', '--state-dir', lab.path('profile'),
                           '-c', 'list')
            names_side(done.stderr, side, 'an engine of ' + version)


def main():
    check('stand-in-names' in version_of('p2ptui')[1], 'the client has its own abilities')
    with Lab() as lab:
        operator(lab)
        front_end(lab)
        tracker_side(lab)
        client_side(lab)


run(main)
