#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Where commands get passwords without a screen, and what they print: a file
that is not there yet, the environment, a terminal, and nothing at all."""
import json
import os
import pty
import re
import select
import subprocess

from clientlib import BUILD, DEADLINE, Failure, Lab, check, run

WORDS = r'(?:(?:[b-z][aiou]){2}[b-z] ){4}(?:[b-z][aiou]){2}[b-z]'


def command(lab, name, *words):
    return [os.path.join(BUILD, 'p2ptui'), '--no-config', '-l', '127.0.0.1:0',
            '--state-dir', lab.path(name), *words]


def script(lab, name, *words, **variables):
    """A run without any terminal."""
    done = subprocess.run(command(lab, name, *words), capture_output=True,
                          text=True, timeout=DEADLINE, start_new_session=True,
                          env=dict(os.environ, **variables))
    print(done.stderr, end='')
    return done


def on_terminal(lab, name, words, answers):
    """Answer each prompt; all that was printed."""
    argv = command(lab, name, *words)
    pid, fd = pty.fork()
    if pid == 0:
        os.execv(argv[0], argv)
    text = ''
    while select.select([fd], [], [], DEADLINE)[0]:
        try:
            text += os.read(fd, 4096).decode()
        except OSError:
            break
        if answers and text.endswith(answers[0][0]):
            os.write(fd, answers.pop(0)[1].encode() + b'\n')
    os.close(fd)
    if os.waitpid(pid, 0)[1] != 0 or answers:
        raise Failure(text)
    return text


def own_password(lab):
    done = script(lab, 'alice', '-t', '127.0.0.1:%d' % lab.tracker.port,
                  '--json', '-c', 'register alice', '-c', 'create_group lab',
                  P2PTUI_PASSWORD='hunter22')
    first, second = map(json.loads, done.stdout.splitlines())
    check(re.fullmatch(WORDS, first['result']['spare']), 'the spare is printed')
    check(first['warnings'] == ['weak_password'] and 'warnings' not in second
          and re.search('(?m)^warning: ', done.stderr), 'a warning, once')
    check(script(lab, 'alice', '-c', 'note').returncode != 0, 'no copy is kept')


def new_file(lab, line):
    path = lab.path('password')
    done = script(lab, 'bob', '--password-file', path, '-c', 'login bob')
    check(done.returncode == 2 and path in done.stderr and
          not os.path.exists(path), 'a login makes no password up')
    done = script(lab, 'bob', '--password-file', path,
                  '-c', 'join %s bob' % line)
    with open(path) as f:
        words = f.read().strip()
    check(done.returncode == 0 and re.fullmatch(WORDS, words) and
          os.stat(path).st_mode & 0o777 == 0o600, 'the file has five words')
    check(words not in done.stdout + done.stderr, 'they are not printed')
    done = script(lab, 'bob', '--password-file', path,
                  '-c', 'logout', '-c', 'login bob')
    check(done.returncode == 0, 'they are the password')


def typed(lab, line):
    text = on_terminal(lab, 'carol', ['-c', 'join %s carol' % line],
                       [('Password: ', '')])
    words = re.search('Generated for you: (%s)' % WORDS, text)[1]
    check(words in script(lab, 'carol', '-c', 'note').stdout,
          'Enter takes the made-up password, and a copy is kept')


def asked_again(lab):
    done = script(lab, 'alice', '--json', '-c', 'delete_group lab')
    error = json.loads(done.stdout)['error']
    check(done.returncode == 4 and error['code'] == 'needs_password' and
          '--password-file' in error['message'], 'deleting needs the password')
    text = on_terminal(lab, 'alice', ['-c', 'delete_group lab'],
                       [('Password: ', 'hunter22')])
    check('hunter22' not in text, 'a terminal is asked, and does not show it')


def saved(lab, text):
    with open(os.open(lab.path('saved'), os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600), 'w') as f:
        f.write(text)
    return '--password-file', lab.path('saved')


def punctuation(lab, line):
    with open(lab.path('password')) as f:
        words = f.read().split()
    commas, lines = ', '.join(words).capitalize() + '.', '%s, %s,\r\n%s %s\n%s.' % tuple(words)
    again = '-c', 'logout', '-c', 'login bob'
    for text in commas, lines:
        check(script(lab, 'bob', *again, P2PTUI_PASSWORD=text).returncode == 0, repr(text))
    for text in commas, lines, '\n'.join(words) + '\n':
        check(script(lab, 'bob', *saved(lab, text), *again).returncode == 0, 'saved: %r' % text)
    on_terminal(lab, 'bob', again, [('Password: ', '%s %s\n%s %s %s' % tuple(words))])
    with Lab() as other:
        address = '127.0.0.1:%d' % other.tracker.port
        done = script(lab, 'bob', '-c', 'tracker add ' + address, '-c', 'tracker use ' + address,
                      '-c', 'register bob', P2PTUI_PASSWORD=commas)
        check(done.returncode == 0 and script(
            lab, 'bob-2', '-t', address, '-c', 'login bob',
            P2PTUI_PASSWORD=' '.join(words)).returncode == 0, 'another tracker gets the words')

    for name, text, own in ('dora', commas, commas), ('emil', lines, '%s, %s,' % tuple(words[:2])):
        again = '-c', 'logout', '-c', 'login ' + name
        done = script(lab, name, *saved(lab, text), '-c', 'join %s %s' % (line, name), *again)
        check(done.returncode == 0
              and script(lab, name, *again, P2PTUI_PASSWORD=own).returncode == 0
              and script(lab, name, *again, P2PTUI_PASSWORD=' '.join(words)).returncode == 4,
              'a chosen password counts exactly: ' + own)


def main():
    os.environ['LC_ALL'] = 'C.UTF-8'
    os.environ.pop('P2PTUI_PASSWORD', None)
    with Lab() as lab:
        own_password(lab)
        line = script(lab, 'alice', '-c', 'invite lab --uses 4').stdout
        check(re.fullmatch(r'p2p:\S+\n', line), 'the line stands alone')
        new_file(lab, line.strip())
        typed(lab, line.strip())
        punctuation(lab, line.strip())
        asked_again(lab)


run(main)
