#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A single tracker with flipped bits in its database, without its key, or with
the database of release 0.1: nothing changes in silence.

P2P_TEST_FLIPS in the environment sets how many bits are tried."""
import contextlib
import os
import random
import resource
import shutil
import socket
import sqlite3
import subprocess

import trackerlib
from clientlib import DEADLINE, Lab, check, make_file, run, sha256, wait_for

ESSENTIAL = 'users', 'groups', 'members', 'entries', 'bans'
TABLES = ESSENTIAL + ('requests', 'rejections', 'items', 'listings', 'parts', 'ops')


def read(path):
    with open(path, 'rb') as f:
        return f.read()


def flip(path, at, bit=0):
    with open(path, 'r+b') as f:
        os.pwrite(f.fileno(), bytes([os.pread(f.fileno(), 1, at)[0] ^ 1 << bit]), at)


def wait_for_loop(port):
    """Under TSan a signal is lost if the loop is just starting."""
    with socket.create_connection(('127.0.0.1', port), DEADLINE) as s:
        s.shutdown(socket.SHUT_WR)
        with contextlib.suppress(ConnectionResetError):
            s.recv(1)


class Copy:
    """A fresh copy of a data directory, and trackers that run on it."""

    def __init__(self, lab, source):
        self.lab, self.dir = lab, lab.path('copy')
        self.db = self.dir + '/tracker.db'
        shutil.rmtree(self.dir, ignore_errors=True)
        shutil.copytree(source, self.dir)

    def start(self, **options):
        """Until it listens or ends. Returns its exit status and what it said."""
        with subprocess.Popen([trackerlib.PROGRAM, '--config', self.lab.config, '--data-dir',
                               self.dir, '--listen', '127.0.0.1:0', '--http', 'off'],
                              stderr=subprocess.PIPE, text=True, errors='replace',
                              **options) as p:
            said = ''
            for line in p.stderr:
                said += line
                if 'listening on' in line:
                    wait_for_loop(int(line.split('127.0.0.1:')[1].split(',')[0]))
                    p.terminate()
            return p.wait(DEADLINE), said

    def sql(self, text):
        with contextlib.closing(sqlite3.connect(self.db)) as db, db:
            return db.execute(text).fetchall()

    def rows(self):
        return {t: sorted(self.sql('SELECT * FROM ' + t)) for t in TABLES}


def operate(lab, *words):
    subprocess.run([trackerlib.PROGRAM, '--config', lab.config, '--data-dir', lab.tracker.data,
                    *words], check=True, stdout=subprocess.DEVNULL)


def fill(lab):
    """Rows in all tables. Returns a client that has shared holiday.bin."""
    alice = lab.member('alice', 'lab')
    alice.do('share %s lab' % make_file(lab.path('holiday.bin'), 300000))
    people = {name: trackerlib.register(lab.tracker.port, name)
              for name in ('removed', 'waiting', 'rejected', 'deleted', 'carl')}
    for name in 'removed', 'waiting', 'rejected', 'carl':
        people[name].join('lab')
    for line in ('accept_request lab removed', 'remove_member lab removed',
                 'reject_request lab rejected', 'accept_request lab carl'):
        alice.do(line)
    info = trackerlib.manifest('long.bin', b'x', people['carl'].history('lab').root)
    trackerlib.publish_long(people['carl'], 'lab', 'long.bin', info)
    operate(lab, 'lock-account', 'waiting')
    operate(lab, 'delete-account', 'deleted')
    for session in people.values():
        session.close()
    return alice


def flips_everywhere(lab, good):
    whole = Copy(lab, good).rows()
    check(all(whole.values()), 'no table is empty')
    data = read(good + '/tracker.db')
    dice = random.Random(18)
    places = [at for at, byte in enumerate(data) if any(data[max(at - 2, 0):at + 2])]
    outcomes = dict.fromkeys(('harmless', 'repaired', 'ended'), 0)
    for at in dice.sample(places, int(os.environ.get('P2P_TEST_FLIPS', 120))):
        copy, bit = Copy(lab, good), dice.randrange(8)
        flip(copy.db, at, bit)
        status, said = copy.start()
        outcome = 'ended' if status else 'repaired' if 'damaged' in said else 'harmless'
        outcomes[outcome] += 1
        if outcome == 'ended':
            is_right = status == 1 and copy.db in said
        elif outcome == 'harmless':
            is_right = copy.rows() == whole
        else:
            is_right = (all(rows == whole[t] if t in ESSENTIAL else set(rows) <= set(whole[t])
                            for t, rows in copy.rows().items())
                        and 'damaged' not in copy.start()[1])
        if not is_right:
            check(False, 'bit %d of byte %d: %s, status %d\n%s' % (bit, at, outcome, status, said))
    check(outcomes['repaired'] > outcomes['ended'], 'no flip is silent: %s' % outcomes)


def single_rows(lab, good):
    for table, column in (('users', 'locked'), ('groups', 'is_hidden'), ('members', 'role'),
                          ('entries', 'time'), ('bans', 'time'), ('listings', 'withdrawn')):
        copy = Copy(lab, good)
        whole = copy.rows()
        copy.sql('UPDATE {0} SET {1} = ({1} | 1) - ({1} & 1)'.format(table, column))
        status, said = copy.start()
        check(status == 0 and 'table %s is damaged' % table in said and copy.rows() == whole,
              'one bit is corrected in ' + table)
        if table in ESSENTIAL:
            copy.sql('UPDATE {0} SET {1} = ~{1}'.format(table, column))
            damaged = copy.rows()
            status, said = copy.start()
            check(status == 1 and copy.db in said and 'Restore a backup' in said
                  and copy.rows() == damaged, 'more damage there ends the tracker')
    for table, column, left in (('parts', 'time', [('holiday.bin',)]), ('listings', 'serial', [])):
        copy = Copy(lab, good)
        copy.sql('UPDATE {0} SET {1} = ~{1}'.format(table, column))
        check('long.bin' in copy.start()[1] and left == copy.sql('SELECT name FROM items')
              == copy.sql('SELECT name FROM listings'), 'an item goes with its ' + table)
    copy = Copy(lab, good)
    copy.sql("UPDATE meta SET value = value + (1 << 40) WHERE name = 'applied'")
    check('count of changes is damaged' in copy.start()[1]
          and copy.sql("SELECT value FROM meta WHERE name = 'applied'")[0][0] < 100, 'meta')


def write_ahead_log(lab, killed):
    check('damaged' not in Copy(lab, killed).start()[1], 'kill -9 is no damage')
    for at in 16, 40, os.path.getsize(killed + '/tracker.db-wal') - 99:
        copy = Copy(lab, killed)
        flip(copy.db + '-wal', at)
        check('tracker.db-wal is damaged' in copy.start()[1], 'a flip at %d of the WAL' % at)


def keys(lab, good):
    def files(copy):
        return [os.path.exists(p) and read(p) for p in (copy.dir + key, copy.dir + crt)]

    def refuses(copy, *names):
        before = files(copy)
        status, said = copy.start()
        return (status == 1 and all(name[1:] in said.split('. ')[0] for name in names)
                and 'backup' in said and files(copy) == before)

    key, crt = '/tracker.key', '/tracker.crt'
    for names in [key], [crt], [key, crt]:
        copy = Copy(lab, good)
        for name in names:
            os.unlink(copy.dir + name)
        check(refuses(copy, *names), 'without %s' % names)
    copy.sql('DELETE FROM users')
    check('new pin' in copy.start()[1] and all(files(copy)), 'without accounts they are made anew')
    other = read(copy.dir + key)
    copy = Copy(lab, good)
    with open(copy.dir + key, 'wb') as f:
        f.write(other)
    check(refuses(copy, key, crt), 'a key of another tracker')
    for name in key, crt:
        text = read(good + name)
        for at in range(30, len(text) - 36, 23):
            copy = Copy(lab, good)
            flip(copy.dir + name, at)
            check(refuses(copy, name), 'a flip at %d of %s' % (at, name))


def installed_certificates(lab, good):
    """Release 0.1 took any certificate for its key."""
    def openssl(line):
        subprocess.run(['openssl', *line.split()], cwd=copy.dir, check=True, capture_output=True)

    copy = Copy(lab, good)
    openssl('req -x509 -newkey ed25519 -nodes -subj /CN=authority -keyout ca.key -out ca.crt')
    for signer in '-sha384', '-CA ca.crt -CAkey ca.key':
        openssl('req -x509 -key tracker.key -subj /CN=p2p-tracker -out tracker.crt ' + signer)
        check('listening on' in copy.start()[1], 'a certificate made with ' + signer)


def emptied(lab, good):
    check('empty' not in lab.tracker.log(), 'a first start is no loss')
    for harm in os.unlink, lambda path: os.truncate(path, 0):
        copy = Copy(lab, good)
        harm(copy.db)
        status, said = copy.start()
        check(status == 0 and 'tracker.db was missing or empty' in said, 'an emptied database')
    check('empty' not in copy.start()[1], 'is named once')


def without_checksums(lab, good):
    """As release 0.1 leaves it: without the column, or with NULL in what it wrote."""
    for change in 'ALTER TABLE %s DROP checksum', 'UPDATE %s SET checksum = NULL':
        copy = Copy(lab, good)
        whole = copy.rows()
        for table in TABLES:
            copy.sql(change % table)
        copy.sql("UPDATE meta SET value = value + 1 WHERE name = 'applied'")
        copy.sql('PRAGMA user_version = 10')
        status, said = copy.start()
        check(status == 0 and 'damaged' not in said + copy.start()[1] and copy.rows() == whole
              and copy.sql('PRAGMA user_version') == [(10,)], 'older rows get their checksums')
    copy.sql('UPDATE parts SET data = zeroblob(1000000), time = 1 << 40')
    copy.sql('ALTER TABLE parts DROP checksum')
    status, said = copy.start(restore_signals=False, preexec_fn=lambda: resource.setrlimit(
        resource.RLIMIT_FSIZE, (500000, 500000)))
    check(status == 0 and 'at a later start' in said, 'without room for that it runs')
    check('have got one' in copy.start()[1], 'and catches up')


def item_comes_back(lab, alice):
    path = lab.tracker.data + '/tracker.db'

    def flip_manifest():
        data = read(path)
        at = -1
        while (at := data.find(b'11:holiday.bind0:', at + 1)) >= 0:
            flip(path, data.index(b'pieces root', at) + 20)

    flip_manifest()
    lab.tracker.start()
    check('damaged item holiday.bin of group lab' in lab.tracker.log(), 'the item is named')
    alice.start()
    bob = lab.member('bob', 'lab', alice)
    wait_for(lambda: bob.ask('download_file lab holiday.bin')['ok'], 'its holder to bring it')
    check(sha256(bob.home + '/holiday.bin') == sha256(lab.path('holiday.bin')), 'it arrives')

    bob.stop()
    alice.stop()
    lab.tracker.stop()
    lab.tracker.start()
    flip_manifest()
    session = trackerlib.log_in(lab.tracker.port, 'alice', 'password of alice')
    digest, = [i['hash'] for i in session.call('item.list', group='lab')['items']
               if i['name'] == 'holiday.bin']
    check(session.refused('item.get', hash=digest) == 'io', 'damage while it runs is not served')
    wait_for(lambda: lab.tracker.log().count('damaged item holiday.bin') == 2, 'the repair')
    alice.start()
    wait_for(lambda: 'holiday.bin' in str(alice.fresh('list_files lab')), 'the item once more')


def main():
    with Lab() as lab:
        alice = fill(lab)
        alice.stop()
        lab.tracker.kill()
        no_sockets = shutil.ignore_patterns('control', 'bulletin', 'socket')
        killed = shutil.copytree(lab.tracker.data, lab.path('killed'), ignore=no_sockets)
        lab.tracker.start()
        lab.tracker.stop()
        good = shutil.copytree(lab.tracker.data, lab.path('good'))
        write_ahead_log(lab, killed)
        for story in single_rows, keys, emptied, without_checksums, flips_everywhere:
            story(lab, good)
        installed_certificates(lab, good)
        item_comes_back(lab, alice)


run(main)
