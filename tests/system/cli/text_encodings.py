#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A text file that is not UTF-8 is refused, and the advised command converts it."""
import os
import re
import subprocess
from pathlib import Path

from clientlib import BUILD, DEADLINE, Lab, check, run
from publishlib import contents

WORDS = {'UTF-16': 'зелёные яблоки', 'CP1251': 'зелёные яблоки', 'CP1252': 'Grüne Äpfel'}


def save(lab: Lab, name: str, data: bytes) -> Path:
    path = Path(lab.path(name))
    path.write_bytes(data)
    path.chmod(0o600)
    return path


def call(program: str, *words: object, script: object = os.devnull) -> tuple[int, str]:
    with open(str(script), 'rb') as source:
        done = subprocess.run([os.path.join(BUILD, program), *map(str, words)], stdin=source,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=DEADLINE,
                              env=dict(os.environ, LC_ALL='C.UTF-8'))
    return done.returncode, os.fsdecode(done.stdout)


def follow_advice(message: str, path: Path, encoding: str) -> None:
    line = 1 if encoding == 'UTF-16' or path.name == 'password' else 2
    check('%s:%d: not UTF-8' % (path, line) in message, 'file and line are named: ' + message)
    command, before = re.findall(r'\(f=.*"\$f"\)', message)[0], path.read_bytes()
    subprocess.run(command, shell=True, capture_output=True, timeout=DEADLINE)
    check(path.read_bytes() == before, 'without an encoding, the command changes nothing')
    subprocess.run(command.replace('ENCODING', encoding), shell=True, check=True, timeout=DEADLINE)
    check(path.read_bytes() == before.decode(encoding).encode(), 'it converts ' + encoding)
    check(path.stat().st_mode & 0o777 == 0o600, 'and keeps the mode')


def converts(path: Path, encoding: str, program: str, *words: object,
             script: object = os.devnull) -> str:
    status, message = call(program, *words, script=script)
    check(status != 0, '%s in %s is refused' % (path.name, encoding))
    follow_advice(message, path, encoding)
    status, message = call(program, *words, script=script)
    check(status == 0, 'and then accepted: ' + message)
    return message


def each_kind(lab: Lab, encoding: str, words: str) -> None:
    def text_file(name: str, line: str) -> Path:
        return save(lab, name, ('# first\r\n%s\r\n' % line).encode(encoding))

    client = ['--state-dir', lab.path(encoding), '-l', '127.0.0.1:0', '--no-config']
    path = text_file("Bob's conf", 'download.dir = /' + words)
    check('/' + words in converts(path, encoding, 'p2ptui', '--config', path, '--print-config'),
          'the value is right')
    path = text_file('conf', 'data-dir = ' + lab.path(encoding + words))
    converts(path, encoding, 'p2p-tracker', '--config', path, '--fingerprint')
    path = text_file('trackers', '127.0.0.1:%d # %s' % (lab.tracker.port, words))
    converts(path, encoding, 'p2ptui', *client, '--trackers', path, '--print-config')
    path = save(lab, 'password', (words + '\n').encode(encoding))
    client += ['--password-file', str(path), *lab.tracker_options()]
    converts(path, encoding, 'p2ptui', *client, '-c', 'create_user ' + encoding)
    path = text_file('script', 'create_group "%s %s"' % (encoding, words))
    converts(path, encoding, 'p2ptui', *client, script=path)
    check(words in call('p2ptui', *client, '-c', 'list_groups')[1], 'the name is right')


def failed_login(lab: Lab) -> None:
    path = save(lab, 'password', (WORDS['UTF-16'].replace(' ', '') + '\n').encode('UTF-16'))
    status, message = call('p2ptui', '--no-config', '--state-dir', lab.path('second'), '-l',
                           '127.0.0.1:0', '--password-file', path, *lab.tracker_options(), '-c',
                           'login UTF-16')
    check(status == 4, 'the bytes are tried as a password')
    follow_advice(message, path, 'UTF-16')


def path_by_its_bytes(lab: Lab) -> None:
    folder = Path(lab.path(os.fsdecode(b'B\xfcro')))
    path = save(lab, 'conf', b'download.dir = %s/new\n' % bytes(folder))
    client = ['--config', path, '--state-dir', lab.path('bytes'), '-l', '127.0.0.1:0']
    folder.mkdir()
    check(call('p2ptui', *client, 'set', 'look.theme', 'dark')[0] == 0 and
          bytes(folder) in path.read_bytes(), 'an existing path is accepted, and keeps its bytes')
    folder.rmdir()
    check('not UTF-8' in call('p2ptui', *client, '--print-config')[1], 'a missing one is refused')
    for words in ('unset', 'download.dir'), ('--print-config',):
        check(call('p2ptui', *client, *words)[0] == 0, 'until it is unset')


def ignore_file(lab: Lab) -> None:
    anna, top = lab.member('anna', 'club'), Path(lab.path('top'))
    top.mkdir()
    for name in b'public', 'тайна'.encode(), 'тайна'.encode('CP1251'):
        (top / os.fsdecode(name)).write_text('content')
    path = save(lab, 'top/.p2pignore', '# first\nтайна\n'.encode('CP1251'))
    follow_advice(anna.refused('upload_file %s club' % top, 'invalid'), path, 'CP1251')
    anna.do('upload_file %s club' % top)
    check(set(contents(anna, 'top')) - {'.p2pignore'} == {'public'},
          'the converted pattern hides the name in both encodings')


def main() -> None:
    with Lab() as lab:
        for encoding, words in WORDS.items():
            each_kind(lab, encoding, words)
        failed_login(lab)
        path_by_its_bytes(lab)
        ignore_file(lab)


run(main)
