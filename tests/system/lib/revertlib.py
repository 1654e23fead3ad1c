# SPDX-License-Identifier: MIT
"""Folders with several versions, which members have followed."""
import os
from typing import Iterable

from clientlib import Client, Lab, make_file, wait_for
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
