#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Each file of a profile is emptied, and gets a flipped bit; so does each row of an item.
The client says so, and then works as before or refuses to start."""
import contextlib
import os
import re
import shutil

from clientlib import Failure, Lab, check, make_file, run, sha256, wait_for
from profilelib import change, database, journal_size, rows

SIZES = {'small.bin': 1000, 'large.bin': 600000, 'album/a': 70000, 'album/b': 9}
NAMES = 'album', 'large.bin', 'small.bin'
SAYS = re.compile('damaged|corrupt|are lost')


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


def read(path):
    with open(path, 'rb') as f:
        return f.read()


def flip(path, at):
    with open(path, 'r+b') as f:
        f.seek(at)
        byte = f.read(1)[0]
        f.seek(at)
        f.write(bytes([byte ^ 4]))


def first_answer(anna):
    anna.start()
    with contextlib.suppress(BrokenPipeError):  # a refusal waits for no command
        anna.send('show_downloads')
    return anna.answer()


def outcome(anna):
    """A refusal names the file, and comes as it is."""
    reply = first_answer(anna)
    if not reply['ok']:
        check(anna.state in reply['error']['message'], reply['error']['message'])
        return reply['error']['message']
    wait_for(lambda: SAYS.search(anna.log()) or shared(anna) == NAMES, 'shares or a warning')
    return 'said' if SAYS.search(anna.log()) else 'harmless'


def spoil(path, how):
    """In a database the bit is one of a name: free space is never read."""
    data = read(path)
    if how == 'emptied':
        os.truncate(path, 0)
    elif path.endswith('.db'):
        for name in re.finditer(b'small.bin', data):
            flip(path, name.start())
    else:
        flip(path, 0 if path.endswith('.leaves') else len(data) // 2)


def use_everything(lab, anna, bob, what):
    wait_for(lambda: set(NAMES) <= set(shared(anna)), 'the shares: ' + what)
    fetch_all(lab, bob, what)
    anna.do('download_file club bobs.bin')
    check(sha256(anna.home + '/bobs.bin') == sha256(lab.path('bobs.bin')), what + ': it works')


def one_file(lab, anna, bob, path, how):
    what = '%s %s' % (path, how)
    name = os.path.basename(path)
    full = os.path.join(anna.state, path)
    before = read(full)
    if (name, how) == ('profile.db', 'flipped'):  # else the WAL has newer pages
        change(anna, 'PRAGMA user_version')
    spoil(full, how)
    reply = first_answer(anna)
    if not reply['ok']:
        check(full in reply['error']['message'], what + ': refused, by name')
        return
    if name in ('profile.db', 'profile.db-wal'):  # whole_database() and each_row() go on
        anna.ask('verify club small.bin')
        wait_for(lambda: SAYS.search(anna.log()), 'the warning: ' + what, 30)
        return
    use_everything(lab, anna, bob, what)
    if name.endswith('.leaves'):  # each is rebuilt when a peer asks for it, which it need not
        wait_for(lambda: read(full) == before or fetch_all(lab, bob, what), what + ': healed')
    word = 'leaves file' if name.endswith('.leaves') else name
    check(any(word in line and SAYS.search(line) for line in anna.log().splitlines()),
          what + ': said')
    anna.stop()
    if name not in ('profile.db-commits', 'status') and not name.endswith('.journal'):
        check(read(full) == before, what + ': healed')


def each_file(lab, anna, bob, copy, home):
    paths = [os.path.relpath(os.path.join(folder, name), copy)
             for folder, _, names in os.walk(copy) for name in names
             if os.path.getsize(os.path.join(folder, name))
             and name != 'lock']  # each start writes it anew
    check({re.sub('.*[/.]', '', path) for path in paths} >=
          {'journal', 'leaves', 'db-wal', 'end', 'port', 'added-trackers'}, 'a full profile')
    for path in sorted(paths):
        for how in 'emptied', 'flipped':
            restore(anna, copy)
            shutil.rmtree(anna.home)
            shutil.copytree(home, anna.home)
            one_file(lab, anna, bob, path, how)


def login_writes_nothing(anna):
    """A kill during the write would leave the file without its copy."""
    path = anna.state + '/trackers'
    os.link(path, anna.lab.path('trackers'))
    anna.start()
    anna.do('list_groups')
    check(os.path.samefile(path, anna.lab.path('trackers')), 'an unchanged file is not replaced')


def half_download(lab, anna, bob):
    """Paused, with a journal. Its leaves go: nobody asks anna for them."""
    others = set(os.listdir(anna.state + '/pieces'))
    bob.do('upload_file %s club' % make_file(lab.path('bobs.bin'), 3000000, 'bob'))
    bob.do('limit up 500K')
    anna.send('download_file club bobs.bin')
    wait_for(lambda: journal_size(anna) > 64, 'a verified piece')
    bob.do('limit up 16K')
    anna.kill()
    anna.start()
    anna.do('pause club bobs.bin')
    anna.kill()
    bob.do('limit up none')
    for name in set(os.listdir(anna.state + '/pieces')) - others:
        if name.endswith('.leaves'):
            os.unlink(os.path.join(anna.state, 'pieces', name))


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


def only_here(lab, anna, bob, copy):
    """No tracker has the manifests any more. Unchanged files give them back; for a changed
    one the warning's advice must work."""
    restore(anna, copy)
    anna.start()
    for name in NAMES:
        anna.do('unpublish club ' + name)
    wait_for(lambda: len(bob.do('list_files club')) == 1, 'the withdrawals')
    restore(anna, copy)
    change(anna, 'DELETE FROM manifests')
    make_file(lab.path('small.bin'), 1000, 'other')
    anna.start()
    for name in NAMES:
        anna.ask('verify club ' + name)
    for name in 'album', 'large.bin':
        wait_for(lambda: anna.ask('verify club ' + name)['ok'], name + ' to be hashed again')
    check("'forget' it" in anna.log() and not anna.ask('verify club small.bin')['ok'],
          'a changed file is not taken for the item')
    anna.do('forget club small.bin')
    for name in NAMES:
        anna.do('upload_file %s club' % lab.path(name))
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
        # Nobody answers there, so no file changes at a moment that a kill could meet.
        anna.do('tracker add 127.0.0.2:%d' % lab.tracker.port)
        anna.stop()
        stopped = keep_copy(anna, 'stopped')
        login_writes_nothing(anna)
        half_download(lab, anna, bob)
        each_file(lab, anna, bob, keep_copy(anna, 'killed'),
                  shutil.copytree(anna.home, lab.path('home')))
        whole_database(lab, anna, bob, stopped)
        each_row(lab, anna, bob, stopped)
        only_here(lab, anna, bob, stopped)


run(main)
