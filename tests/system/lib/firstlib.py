# SPDX-License-Identifier: MIT
"""The sample of 81ff322, the release before 0.1 (tests/data/make-first-sample.py)."""
import contextlib
import glob
import hashlib
import os
import shutil
import sqlite3
import struct

from clientlib import DEADLINE, Failure, check, wait_for
from samplelib import FIRST_SAMPLE, SampleLab, address, unpack

PEOPLE = 'alice', 'bob', 'carol', 'gina', 'dave', 'erin', 'frank'
PATIENCE = int(os.environ.get('P2P_TEST_PATIENCE', DEADLINE))  # seconds
CARRIED = {
    'list_my_groups': 'group owner role',
    'members': 'user role',
    'list_requests': 'group user message',
    'list_files': 'group name size directory pieces piece_length',
    'show_downloads': 'group name path size have piece_length origin state',
}
RUNNING = 'queued', 'loading', 'waiting', 'sharing'


def unpack_first(top, only=None):
    """As if it had been written here: the stamps name the new inodes."""
    facts = unpack(top, only, FIRST_SAMPLE)
    files = [os.stat(os.path.join(folder, name)) for folder, _, names in os.walk(top)
             for name in names]
    for path in glob.glob(top + '/*/items/*/stamps'):
        with open(path, 'r+b') as f:
            data = f.read()[:-32]
            new = data[:16]
            for size, mtime, *place in struct.iter_unpack('<4Q', data[16:]):
                new += struct.pack('<4Q', size, mtime, *next(
                    ((s.st_ino, s.st_dev) for s in files
                     if (s.st_size, s.st_mtime_ns) == (size, mtime)), place))
            f.seek(0)
            f.write(new + hashlib.sha256(new).digest())
    return facts


def reduced(line, rows):
    """What is carried of an answer. Nobody holds lost.bin."""
    return sorted(tuple('running' if key == 'state' and row[key] in RUNNING else row[key]
                        for key in CARRIED[line.split()[0]].split())
                  for row in rows if row.get('name') != 'lost.bin')


def comes_to(client, line, expected):
    """Wait until the answer, reduced, is this."""
    said = []

    def agrees():
        reply = client.fresh(line)
        said[:] = reduced(line, reply['result']) if reply['ok'] else [reply]
        return said == expected
    try:
        wait_for(agrees, line, PATIENCE)
    except Failure:
        raise Failure('%s: %s: misses %s, and has %s' % (
            client.name, line, [row for row in expected if row not in said],
            [row for row in said if row not in expected])) from None
    print('ok: %s: %s' % (client.name, line))


def dump(server, name):
    with contextlib.closing(sqlite3.connect(os.path.join(server.data, name))) as db:
        return list(db.iterdump())


def come_back(client):
    """As a user does: log in, unless that has been done."""
    if not (client.ask('whoami').get('result') or {}).get('user_id'):
        client.do('login ' + client.name, PATIENCE)


class FirstLab(SampleLab):
    def renew(self):
        """Nothing runs, and all is as 81ff322 left it."""
        for one in self.clients + [server for server in self.servers if server.runs()]:
            one.kill()
        self.clients, self.servers = [], []
        for name in os.listdir(self.dir):
            if os.path.isdir(self.path(name)):
                shutil.rmtree(self.path(name))
            elif name.endswith(('.log', '.json')):
                os.unlink(self.path(name))
        self.facts = unpack_first(self.dir)

    def log_in(self, name):
        """The old profile knows its tracker. That of frank has no trace of an account."""
        client = self.person(name)
        client.do('login %s%s' % (name, ' --upgrade' * (name == 'frank')), PATIENCE)
        return client

    def stranger(self, name='guest'):
        return self.client(name, ['-t', address('tracker')])

    def as_before(self, client, line):
        comes_to(client, line, reduced(line, self.facts[client.name][line]))

    def transfers_are_whole(self, client):
        """What ran has finished, and the rest is as it was."""
        comes_to(client, 'show_downloads', reduced('show_downloads', [
            dict(row, have=row['size']) if row['state'] in RUNNING else row
            for row in self.facts[client.name]['show_downloads']]))

    def is_whole(self, people):
        """Those who are back, alice and bob among them."""
        for client in people.values():
            self.as_before(client, 'list_my_groups')
        for name in 'alice', 'bob':
            for line in 'list_requests', 'list_files lab', 'list_files den':
                comes_to(people[name], line, reduced(line, [
                    row for row in self.facts['alice'][line] if row.get('user', name) in people]))
        hashes = {row['name']: row['hash'] for group in ('lab', 'den')
                  for row in people['alice'].do('list_files ' + group)}
        for name in sorted(people.keys() - {'erin'}):
            self.transfers_are_whole(people[name])
            check(all(hashes[row['name']] == row['hash']
                      for row in people[name].do('show_downloads')), name + ' has the same hashes')
