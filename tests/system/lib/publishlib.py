# SPDX-License-Identifier: MIT
"""What the tests of publishing versions share."""
import os
import shutil

from clientlib import Client, check, sha256, wait_for
from placelib import listed, tree


def version(client: Client, name: str) -> str:
    return listed(client)[name]['hash']


def walk(member: Client, name: str, inside: str) -> dict:
    sizes = {}
    for row in member.ask('contents club %s %s' % (name, inside)).get('result', []):
        path = inside + row['name']
        sizes.update(walk(member, name, path + '/') if row['directory'] else {path: row['size']})
    return sizes


def contents(member: Client, name: str) -> dict:
    """The sizes of the newest version's files, by path."""
    before, sizes = version(member, name), walk(member, name, '')
    return sizes if version(member, name) == before else contents(member, name)


def wait_listed(member: Client, name: str, path: str) -> dict:
    wait_for(lambda: path in contents(member, name), '%s in %s' % (path, name))
    return contents(member, name)


def changes(client: Client, name: str) -> set:
    return {(row['path'], row['change']) for row in client.do('changes club ' + name)}


def check_download(member: Client, top: str) -> None:
    """A fresh copy of the newest version is what lies at `top`."""
    name = os.path.basename(top)
    row, = member.do('download_file club ' + name)
    read = tree if os.path.isdir(top) else sha256
    check(read(row['path']) == read(top), 'the copy of ' + name)
    member.do('forget club ' + name)
    (shutil.rmtree if os.path.isdir(top) else os.remove)(row['path'])
