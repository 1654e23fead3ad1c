#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Scripts and the one engine of their profile: they come, go, and outlive it."""
import contextlib
import glob
import json
import os
import shutil
import signal
import socket
import stat
import subprocess
import sys

from abilities import can_switch_user
from clientlib import (BUILD, DEADLINE, Lab, check, connect, engine_of,
                       is_running, make_file, run, sha256, skip_part, wait_for)

OTHER_VERSION = """
import socket
listener = socket.socket(socket.AF_UNIX)
listener.bind('socket')
listener.listen()
print(flush=True)
guests = []
while True:
    guests.append(listener.accept()[0])
    guests[-1].send(b'p2ptui 99.0 0\\nstays\\n\\0')
"""
started = []
ROWS_FILES = 4  # in enum rows_kind


class Profile:
    def __init__(self, lab, state):
        self.lab, self.state = lab, state

    def start(self, *words, **more):
        started.append(subprocess.Popen(
            [os.path.abspath(os.path.join(BUILD, 'p2ptui')), '--json',
             '--config', self.lab.config, '--state-dir', self.state,
             '-l', '127.0.0.1:0', *words], text=True, stdin=subprocess.PIPE,
            stdout=subprocess.PIPE, stderr=subprocess.PIPE, **more))
        return started[-1]

    def ready(self, *words):
        """One that has had its first answer."""
        process = self.start('-c', 'list', *words)
        process.stdout.readline()
        return process

    def run(self, *words, **more):
        return end(self.start(*words, **more))

    def engine(self):
        return engine_of(self.state)


def end(process):
    """Its status, and its last answer."""
    process.stdin.close()
    status = process.wait(DEADLINE)
    return status, json.loads((process.stdout.readlines() or ['{}'])[-1])


def texts(line):
    """What comes through a socket."""
    rest = b''
    while data := line.recv(65536):
        *whole, rest = (rest + data).split(b'\0')
        yield from whole


def acknowledged(line):
    """The same for a screen that watches: only two parts of a file list come unacknowledged."""
    for request, text in enumerate(texts(line), 100):
        if text.startswith(b'2 rows') and b'rows=files' in text:
            line.sendall(b'%d ACK number=%d\0' % (request, ROWS_FILES))
        yield text


def as_service():
    os.putenv('SYSTEMD_EXEC_PID', str(os.getpid()))


def headless_owner(lab, alice, bob):
    engine = alice.ready('--headless')
    mode = os.stat(os.path.join(alice.state, 'socket')).st_mode
    check(stat.S_ISSOCK(mode) and stat.S_IMODE(mode) == 0o600,
          'the socket is private, at a path of %d bytes' % len(alice.state))
    bob.do('join_group club')
    check(alice.run('-c', 'accept_request club bob', '-c', 'exit')[0] == 0 and
          len(bob.do('list_files club')) == 6 and alice.engine() == engine.pid,
          'who serves headless accepts by -c, and exit leaves it running')
    status, answer = alice.run('--headless')
    check(status == 1 and str(engine.pid) in answer['error']['message'],
          'a second --headless says so and ends')
    check(alice.run('--headless', preexec_fn=as_service)[0] == 0,
          'a unit of systemd has not failed for that')
    check(alice.run('--headless', '-c', 'list', preexec_fn=as_service)[0] == 1,
          'unless it had commands')
    check(alice.run('--headless', env=dict(os.environ, SYSTEMD_EXEC_PID='1'))[0] == 1,
          'what a service starts is no unit')
    check(alice.run('--background')[0] == 0 and alice.engine() == engine.pid,
          '--background has nothing to do')
    return engine


def other_options(lab, alice):
    ours = lab.tracker_options()[1]
    status, answer = alice.run('-t', ours, '-c', 'list')
    check(status == 0 and 'warnings' not in answer, 'the same options: no word')
    status, answer = alice.run('-l', '127.0.0.1:9', '-c', 'list')
    check(status == 0 and answer['warnings'] == ['other_options'],
          'another port: a warning')
    status, answer = alice.run('--set=look.language=en', '-c', 'list')
    check('warnings' not in answer, 'the language that it speaks anyway: no word')
    for tracker, code in (('127.0.0.1:9', 'busy'),
                          (ours + ',sha256:' + '1' * 64, 'wrong_pin')):
        answer = alice.run('-t', tracker, '-c', 'create_group wrong')[1]
        check(answer['error']['code'] == code, answer['error']['message'])
    check(len(alice.run('-c', 'list_groups')[1]['result']) == 1,
          'and nothing was done at the tracker that was not meant')


def edited_file(lab, alice):
    with open(lab.path('edited'), 'w') as f:
        f.write('limit.up = 9M\n')
    words = '--config', f.name, '-c'
    check(alice.run(*words, 'list')[1].get('warnings') == ['other_options'],
          'a limit that was only written into the file: a warning')
    check(alice.run(*words, 'set limit.up 8M')[0] == 0 and
          'warnings' not in alice.run(*words, 'list')[1], 'one that was set: no word')


def two_screens(alice):
    lines = {name: connect(alice.state) for name in (b'a', b'b')}
    for name, line in lines.items():
        line.sendall(b'1 ATTACH number=2\0'
                     b'2 WATCH group="club" name="%s"\0' % name)
    for name, line in lines.items():
        picture = next(text for text in texts(line) if b' pieces ' in text[:9])
        check(b'name="%s"' % name in picture, 'a screen gets its own pieces')
    for line in lines.values():
        line.close()


def two_groups(alice, bob):
    """The screen that came first is not forgotten by the tracker."""
    alice.run('-c', 'create_group other')
    with connect(alice.state) as first, connect(alice.state) as second:
        heard = {line: acknowledged(line) for line in (first, second)}
        for line, group in (first, b'club'), (second, b'other'):
            line.sendall(b'1 ATTACH number=2\0' b'2 WATCH group="%s"\0'
                         b'3 LIST_FILES group="%s"\0' % (group, group))
            next(text for text in heard[line] if text.startswith(b'3 reply'))
        bob.do('download_file club c')
        check(any(b'rows=files' in text and b'seeders=2' in text for text in heard[first]),
              'screens of two groups are both told who holds what')


def bad_guests(alice):
    for rubbish in (b'x\0', b'4294967297 QUIT\0', b'1 LIST a=1\0', b'1' * (17 << 20)):
        with connect(alice.state) as line:
            try:
                line.sendall(rubbish)
                list(texts(line))
            except ConnectionError:
                pass
    with connect(alice.state) as line:
        line.settimeout(1)
        sent = 0
        try:
            while sent < 200000:
                line.send(b'%d SETTING\0' % (sent + 1))
                sent += 1
        except socket.timeout:
            pass
        check(sent < 200000 and alice.run('-c', 'list')[0] == 0,
              'rubbish is shown the door; who does not read holds up only himself')
        line.settimeout(DEADLINE)
        answers = [text for _, text in zip(range(sent + 1), texts(line))][1:]
        check(answers == [b'%d reply\n' % (n + 1) for n in range(sent)],
              'and has lost none of %d answers' % sent)


def other_user(alice):
    if not can_switch_user():
        return skip_part('this user may not become another one')
    os.chmod(alice.state, 0o711)
    os.chmod(os.path.join(alice.state, 'socket'), 0o666)
    pid = os.fork()
    if pid == 0:
        try:
            os.chdir(alice.state)
            os.setuid(65534)
            os._exit(len(connect('.').recv(1)))
        finally:
            os._exit(2)
    check(os.waitpid(pid, 0)[1] == 0, 'another user gets no byte, whatever the mode')
    os.chmod(alice.state, 0o700)


def all_at_once(bob):
    scripts = [bob.start('-c', 'create_group g%d' % n, '-c', 'create_group h%d' % n)
               for n in range(4)]
    ends = [end(script) for script in scripts]
    check(all(status == 0 for status, _ in ends) and bob.engine() is None,
          'four scripts at once do each thing once, and leave nothing: %s' % ends)


def waiting_download(lab, bob, name):
    script = bob.start('-c', 'download_file club ' + name, cwd=lab.path('here'))
    wait_for(lambda: name in [row['name'] for row in
                              bob.run('-c', 'show_downloads')[1]['result']],
             'the download to begin')
    return script


def outliving(lab, alice, bob):
    """Nobody gives the files at first, so that downloads wait."""
    host = bob.ready('--plain')
    script = waiting_download(lab, bob, 'a')
    host.kill()
    status, answer = end(script)
    check(status == 1 and answer['error']['code'] == 'closed',
          'a script is told that its engine died')
    host = bob.ready('--plain')
    check(bob.engine() == host.pid, 'socket and lock of the dead need no hand')
    script = waiting_download(lab, bob, 'b')
    check(end(host)[0] == 0, 'a script does not wait for the download of another')
    wait_for(lambda: bob.engine() == script.pid, 'that one to take over')
    heir = bob.ready('--headless')
    alice.run('--background')
    check(end(script)[0] == 0 and
          sha256(lab.path('here', 'b')) == sha256(lab.path('b')),
          'which gets its file, where it was typed')
    wait_for(lambda: bob.engine() == heir.pid, '--headless to take over')
    heir.terminate()
    check(end(heir)[0] == 0, '--headless outlives the script that came first')


def background_engines(profile):
    pids = []
    for path in glob.glob('/proc/[0-9]*/cmdline'):
        with contextlib.suppress(OSError), open(path) as f:
            words = f.read().split('\0')
            if '--background' in words and any(word.endswith(profile.state) for word in words):
                pids.append(int(path.split('/')[2]))
    return pids


def one_successor(lab, bob):
    host = bob.ready('--plain')
    scripts = [bob.start(*words) for words in (
        ['follow', 'g0'], ['follow', 'g1'], ['--background'],
        ['share', make_file(lab.path('f'), 10), 'g2'])]
    check(all(end(script)[0] == 0 for script in scripts) and bob.run('follow', 'g3')[0] == 0,
          'commands that want a background engine work beside --plain')
    pids = background_engines(bob)
    check(len(pids) == 1, 'and leave one process waiting: %s' % pids)
    end(host)
    wait_for(lambda: bob.engine() == pids[0], 'that one to take over')
    bob.run('quit')
    wait_for(lambda: not is_running(pids[0]), 'it to end')


def settings_at_handover(lab, bob):
    config = '--config', lab.path('changing.conf')
    shutil.copy(lab.config, config[1])
    host = bob.ready(*config, '--plain')
    bob.run(*config, '--background')
    successor, = background_engines(bob)
    check(bob.run(*config, 'set', 'limit.up', '123K')[0] == 0, 'a setting changes')
    end(host)
    wait_for(lambda: bob.engine() == successor, 'the handover')
    answer = str(bob.run(*config, 'limit')[1])
    check(str(123 << 10) in answer and 'other_options' not in answer, 'it lasts: ' + answer)
    bob.run('quit')
    wait_for(lambda: not is_running(successor), 'the engine to end')


def leaving_early(lab, bob):
    host = bob.ready('--plain', '--download-dir', lab.path('there'))
    with connect(bob.state) as line:
        line.sendall(b'1 ATTACH path="%s"\0' % lab.path('here').encode() +
                     b'2 DOWNLOAD_FILE group="club" name="d"\0' b'3 QUIT number=1\0')
    check(wait_for(lambda: glob.glob(lab.path('*here', 'd')), 'the file') ==
          [lab.path('here', 'd')], 'a download keeps the directory of who has left')
    bob.run('--config', lab.path('edited'), '-c', 'set download.dir ' + lab.path('new'),
            '-c', 'download_file club e')
    check(os.path.exists(lab.path('new', 'e')), 'one that is set counts at once')
    end(host)
    wait_for(lambda: bob.engine() is None, 'the engine to end')
    bob.run('--config', lab.path('edited'), '-c', 'set download.dir ' + lab.path('newer'),
            '-c', 'download_file club f')
    check(os.path.exists(lab.path('newer', 'f')), 'also in a shell that runs the engine itself')


def long_log(alice, bob):
    log = os.path.join(alice.state, 'log')
    os.truncate(log, 9 << 20)
    bob.run('-c', 'join_group other')
    wait_for(lambda: os.path.getsize(log) < 1 << 20, 'a long log to begin anew')


def other_version(lab):
    old = Profile(lab, lab.path('old'))
    os.mkdir(old.state, 0o700)
    engine = subprocess.Popen([sys.executable, '-c', OTHER_VERSION],
                              cwd=old.state, stdout=subprocess.PIPE)
    started.append(engine)
    engine.stdout.readline()
    status, answer = old.run('-c', 'list')
    check(status == 1 and 'another version' in answer['error']['message'] and
          engine.poll() is None, 'another version is named')
    check(old.run('-c', 'quit')[0] == 0 and
          engine.wait(DEADLINE) == -signal.SIGTERM, 'and quit ends it')


def autostart(lab, alice):
    """systemctl and loginctl only write down what they are asked."""
    advice = alice.run('-c', 'autostart on')[1]['error']['message']
    check('crontab' in advice and '@reboot "/' in advice,
          'without systemd autostart says another way, which needs no PATH')
    os.makedirs(lab.path('run', 'systemd', 'private'))
    for name in 'systemctl', 'loginctl':
        with open(lab.path('run', name), 'w') as f:
            f.write('#!/bin/sh\necho "$@" >>%s\n' % lab.path('asked'))
        os.chmod(f.name, 0o700)
    env = dict(os.environ, PATH=lab.path('run'), XDG_RUNTIME_DIR=lab.path('run'))
    answer = alice.run('-c', 'autostart on', '-c', 'autostart', env=env)[1]
    unit, = glob.glob(alice.state + '/*.service')
    with open(unit) as f:
        text = f.read()
    check(answer['result'] == {'autostart': 'on'} and
          '"--headless" "--state-dir=%s"' % alice.state in text and
          '"--set=net.listen=127.0.0.1:0"' in text, 'the unit has the options')
    check('NoNewPrivileges' not in text, 'its alerts can run a setuid mail program')
    with open(unit, 'w') as f:  # as release 0.4 wrote it
        f.write(text.replace('\n\n[Install]', '\nNoNewPrivileges=yes\n\n[Install]'))
    started.append(subprocess.Popen(
        [shutil.which('setpriv'), '--no-new-privs', os.path.join(BUILD, 'p2ptui'), '--no-config',
         '--state-dir', alice.state, '-l', '127.0.0.1:0', '--headless'], env=env))
    started[-1].wait(DEADLINE)  # another engine runs already
    with open(unit) as f:
        check(f.read() == text, 'an older unit is corrected')
    alice.run('-c', 'autostart off', env=env)
    with open(lab.path('asked')) as f:
        check([line.split()[1] for line in f] ==
              ['enable-linger', 'enable', 'daemon-reload', 'try-restart', 'disable']
              and not os.path.exists(unit), 'it is enabled, and taken away again')


def story(lab):
    first, second = lab.member('alice', 'club'), lab.client('bob')
    second.do('create_user bob')
    for name in 'abcdef':
        first.do('upload_file %s club' % make_file(lab.path(name), 100000, name))
    first.stop()
    alice, bob = Profile(lab, lab.path('long' * 50)), Profile(lab, second.state)
    os.rename(first.state, alice.state)
    os.mkdir(lab.path('here'))
    engine = headless_owner(lab, alice, second)
    other_options(lab, alice)
    two_groups(alice, second)
    second.stop()
    edited_file(lab, alice)
    two_screens(alice)
    bad_guests(alice)
    other_user(alice)
    autostart(lab, alice)
    check(alice.run('-c', 'quit')[0] == 0 and end(engine)[0] == 0 and
          'socket' not in os.listdir(alice.state), 'quit ends the engine too')
    all_at_once(bob)
    outliving(lab, alice, bob)
    leaving_early(lab, bob)
    one_successor(lab, bob)
    settings_at_handover(lab, bob)
    long_log(alice, bob)
    other_version(lab)
    pid = alice.engine()
    shutil.rmtree(alice.state, ignore_errors=True)
    wait_for(lambda: not is_running(pid), 'the engine of a deleted profile to end')


def main():
    with Lab() as lab:
        try:
            story(lab)
        finally:
            for process in started:
                process.kill()
                process.wait()


run(main)
