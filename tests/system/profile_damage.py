#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Each file of a profile is emptied, and gets a flipped bit; so does each row of an item.
The client then works as before, or says what is wrong. It never drops a share in silence."""
import os
import re
import shutil

from clientlib import Failure, Lab, check, make_file, run, sha256, wait_for
from profilelib import change, database, rows

SIZES = {'small.bin': 1000, 'large.bin': 600000, 'album/a': 70000, 'album/b': 9}
NAMES = 'album', 'large.bin', 'small.bin'
SAYS = re.compile('damaged|are lost')


def restore(client, copy):
    if client.process.poll() is None:
        client.kill()
    shutil.rmtree(client.state)
    shutil.copytree(copy, client.state)
    os.truncate(client.log_path, 0)


def keep_copy(client, name):
    return shutil.copytree(client.state, client.lab.path(name),
                           ignore=shutil.ignore_patterns('socket'))


def shared(client):
    return tuple(sorted(row['name'] for row in client.do('show_downloads')
                        if row['state'] == 'sharing'))


def fetch_all(lab, taker, what):
    for name in NAMES:
        taker.do('download_file club ' + name)
    for name in SIZES:
        if sha256(os.path.join(taker.home, name)) != sha256(lab.path(name)):
            raise Failure('%s: wrong bytes in %s' % (what, name))
    for name in NAMES:
        taker.do('remove club ' + name)


def flip(path, at):
    with open(path, 'r+b') as f:
        f.seek(at)
        byte = f.read(1)[0]
        f.seek(at)
        f.write(bytes([byte ^ 4]))


def outcome(anna):
    """A refusal names the file, and comes as it is."""
    anna.start()
    reply = anna.ask('show_downloads')
    if not reply['ok']:
        check(anna.state in reply['error']['message'], reply['error']['message'])
        return reply['error']['message']
    wait_for(lambda: SAYS.search(anna.log()) or shared(anna) == NAMES, 'shares or a warning')
    return 'said' if SAYS.search(anna.log()) else 'harmless'


def each_file(anna, copy):
    paths = [os.path.relpath(os.path.join(folder, name), copy)
             for folder, _, names in os.walk(copy) for name in names]
    for path in sorted(paths):
        size = os.path.getsize(os.path.join(copy, path))
        for how in ('emptied', 'flipped') if size else ():
            restore(anna, copy)
            if how == 'emptied':
                os.truncate(os.path.join(anna.state, path), 0)
            else:
                flip(os.path.join(anna.state, path), size // 2)
            result = outcome(anna)
            check(result == 'said' or not path.endswith('-wal'),
                  '%s %s: %s' % (path, how, result))


def each_row(lab, anna, bob, copy):
    """Of all three items at once."""
    for table in 'items', 'details', 'stamps', 'manifests':
        restore(anna, copy)
        for key, value in rows(anna, table).items():
            change(anna, 'UPDATE %s SET value = ? WHERE key = ?' % table,
                   bytes([value[0] ^ 1]) + value[1:], key)
        anna.start()
        wait_for(lambda: [anna.ask('verify club ' + name)['ok'] for name in NAMES] == [True] * 3,
                 'the records')
        wait_for(lambda: shared(anna) == NAMES, 'the shares, with damaged ' + table)
        check(all(name + ' in group club' in anna.log() for name in NAMES),
              table + ': the items are named')
        fetch_all(lab, bob, table)
        anna.stop()
        os.truncate(anna.log_path, 0)
        check(outcome(anna) == 'harmless', table + ': healed for good')


def not_restored(lab, anna, bob, copy):
    """No tracker has the manifest any more. The warning's advice must work."""
    restore(anna, copy)
    anna.start()
    anna.do('unpublish club small.bin')
    wait_for(lambda: len(bob.do('list_files club')) == 2, 'the withdrawal')
    restore(anna, copy)
    change(anna, "DELETE FROM manifests WHERE instr(value, CAST('small.bin' AS BLOB))")
    anna.start()
    anna.ask('verify club small.bin')
    wait_for(lambda: "'forget' it" in anna.log(), 'the advice')
    anna.do('forget club small.bin')
    anna.do('upload_file %s club' % lab.path('small.bin'))
    fetch_all(lab, bob, 'shared again')


def whole_database(lab, anna, bob, copy):
    restore(anna, copy)
    with open(database(anna), 'r+b') as f:
        f.write(bytes(4096))
    check(outcome(anna) == 'said' and 'recovered from it: 3' in anna.log(), 'a lost header')
    check(os.path.exists(database(anna) + '.damaged'), 'the damaged file is kept')
    fetch_all(lab, bob, 'a lost header')

    restore(anna, copy)
    os.truncate(database(anna), 0)
    check(outcome(anna) == 'said' and 'recovered from it: 0' in anna.log(), 'an emptied file')
    for name in NAMES:
        anna.do('upload_file %s club' % lab.path(name))
    fetch_all(lab, bob, 'the advice')

    restore(anna, copy)
    change(anna, 'PRAGMA user_version = 2')
    before = sha256(database(anna))
    check('upgrade p2ptui' in outcome(anna) and sha256(database(anna)) == before,
          'a newer database is refused, and not changed')


def main():
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        bob = lab.member('bob', 'club', anna)
        os.mkdir(lab.path('album'))
        for name, size in SIZES.items():
            make_file(lab.path(name), size, name)
        for name in NAMES:
            anna.do('upload_file %s club' % lab.path(name))
        anna.kill()
        killed = keep_copy(anna, 'killed')
        anna.start()
        wait_for(lambda: shared(anna) == NAMES, 'the shares')
        anna.stop()
        stopped = keep_copy(anna, 'stopped')
        each_file(anna, killed)
        whole_database(lab, anna, bob, stopped)
        each_row(lab, anna, bob, stopped)
        not_restored(lab, anna, bob, stopped)


run(main)
