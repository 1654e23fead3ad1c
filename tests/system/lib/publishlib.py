# SPDX-License-Identifier: MIT
"""What the tests of publishing versions share."""
import contextlib
import os
import re
import shutil
import socket
import threading

from clientlib import Client, Failure, Lab, check, sha256, wait_for
from placelib import listed, tree


class PublicationGate:
    """A relay between the tracker and clients that start later. Once armed, it holds back a
    publication, the only long request, and all that follows it."""

    def __init__(self, lab: Lab) -> None:
        self.is_armed, self.is_held, self.may_pass = (threading.Event() for _ in range(3))
        server = socket.create_server(('127.0.0.1', 0))
        threading.Thread(target=self.relay, args=(server, lab.tracker.port), daemon=True).start()
        lab.tracker.port = server.getsockname()[1]

    def pump(self, source: socket.socket, sink: socket.socket, holds: bool) -> None:
        with contextlib.suppress(OSError):
            while data := source.recv(65536):
                if holds and self.is_armed.is_set() and len(data) > 4000:
                    self.is_held.set()
                    self.may_pass.wait()
                sink.sendall(data)
            sink.shutdown(socket.SHUT_WR)

    def relay(self, server: socket.socket, port: int) -> None:
        with contextlib.suppress(ConnectionRefusedError):  # the tracker has stopped
            while True:
                near, far = server.accept()[0], socket.create_connection(('127.0.0.1', port))
                for args in (near, far, True), (far, near, False):
                    threading.Thread(target=self.pump, args=args, daemon=True).start()


def do_despite_loss(client: Client, line: str) -> dict:
    """Run a command that must publish, but may fail for content that this computer has lost.
    Returns the whole reply."""
    reply = client.ask(line)
    lost = 'is shared, except for .*(bit rot|now a link out of|private now)'
    if not reply['ok'] and not re.search(lost, reply['error']['message']):
        raise Failure('%s: %s: %s' % (client.name, line, reply['error']))
    return reply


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
