# SPDX-License-Identifier: MIT
"""Folders with several versions, which members have followed."""
import os
import shutil
import subprocess
from typing import Iterable

from clientlib import BUILD, Client, Failure, Lab, make_file, wait_for
from placelib import tree


def dated(top: str) -> dict:
    return {path: (digest, int(os.stat(top + '/' + path).st_mtime))
            for path, digest in tree(top).items()}


def write(top: str, name: str, seed: int, size: int = 3000) -> None:
    path = os.path.join(top, name)
    os.makedirs(os.path.dirname(path), exist_ok=True)
    make_file(path, size, '%s %d' % (path, seed))
    os.utime(path, (1500000000 + seed,) * 2)


def version(client: Client, name: str) -> str:
    return {row['name']: row['hash'] for row in client.do('list_files family')}.get(name, '')


def update(member: Client, name: str, newest: str) -> None:
    wait_for(lambda: version(member, name) == newest, 'the version')
    member.do('download_file family ' + name)


def publish(author: Client, top: str, members: Iterable[Client] = ()) -> str:
    newest = author.do('upload_file %s family --replace' % top)[0]['hash']
    for member in members:
        update(member, os.path.basename(top), newest)
    return newest


def new_computer(lab: Lab, name: str, password: str = 'password of alice') -> Client:
    client = lab.client(name)
    client.do('login alice "%s"' % password)
    return client


def is_killed(alice: Client, line: str, call: str, count: int) -> bool:
    alice.stop()
    alice.prefix = ['strace', '-Dfqq', '-o', os.devnull, '-e', 'trace=' + call,
                    '-e', 'inject=%s:signal=KILL:when=%d' % (call, count)]
    alice.start()
    alice.prefix = []
    try:
        answer = alice.ask(line)
    except (Failure, BrokenPipeError):
        answer = None
    assert answer is None or answer['ok'], answer
    alice.kill()
    alice.start()
    return answer is None


def operate(lab: Lab, order: str) -> None:
    subprocess.run([os.path.join(BUILD, 'p2p-tracker'), order, '--config', lab.config,
                    '--data-dir', lab.tracker.data, lab.path('backup')],
                   check=True, capture_output=True)


def restore_tracker(lab: Lab, members: Iterable[Client]) -> None:
    """From what operate(lab, 'backup') has kept."""
    lab.tracker.stop()
    shutil.rmtree(lab.tracker.data)
    operate(lab, 'restore')
    lab.tracker.start()
    for one in members:
        one.do('tracker retry')
        wait_for(lambda: one.fresh('list_files family')['ok'], 'the tracker')
