#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A file that stays open or never rests is named, and holds back those that belong to it."""
import contextlib
import os
import sqlite3

from backloglib import command, growing, run_parts
from clientlib import Client, Lab, check, run, wait_for
from placelib import fill, listed


def wait_held(client: Client, name: str, paths: list) -> None:
    wait_for(lambda: listed(client)[name].get('held_back') == paths, '%s to be held back' % paths)


def wait_told(client: Client, words: str) -> None:
    wait_for(lambda: listed(client) and words in client.log(), 'the notice: ' + words)


def busy(answer: dict) -> set:
    return {x['path'] for x in answer['left_out'] if x['cause'] == 'busy'}


def watched(lab: Lab, anna: Client, bob: Client) -> None:
    top = fill(lab.path('top'), {'a': 1, 'log': 1, '.p2pignore': 0})
    with open(top + '/.p2pignore', 'w') as rules:
        rules.write('cache\n')
    anna.do('upload_file %s club --watch' % top)
    with growing(top + '/log'), growing(top + '/cache'):
        wait_held(anna, 'top', ['log'])
        wait_told(anna, 'log (it is open or keeps changing)')
        check('top: postponed while in use: log' in command(lab, anna, 'list_files club').stdout,
              'the list as text')
        check([(x['path'], x['held_back']) for x in anna.do('changes club top')] ==
              [('log', True)], 'changes')
        check('log (it is open' in command(lab, anna, 'changes club top').stderr, 'as text')
    wait_held(anna, 'top', [])


def served(lab: Lab, anna: Client, bob: Client) -> None:
    top = fill(lab.path('top'), {'a': 1, 'log': 1})
    anna.do('serve %s club' % top)
    with growing(top + '/log'), growing(top + '/new', stays_open=False):
        wait_held(anna, 'log', ['log'])
        wait_told(anna, 'log is postponed')
        wait_told(anna, 'new is postponed')
        check(busy(anna.do('serve %s club' % top)) == {'log', 'new'}, 'serve names them')
        check(anna.do('changes club log')[0]['held_back'], 'changes')
    for name in 'log', 'new':
        size = os.path.getsize(os.path.join(top, name))
        wait_for(lambda: listed(bob).get(name, {}).get('size') == size, name + ' at rest')
    wait_held(anna, 'log', [])


def database(lab: Lab, anna: Client, bob: Client) -> None:
    def sizes() -> dict:
        return {name: row['size'] for name, row in listed(bob).items()}
    top = fill(lab.path('top'), {'db': 1, 'db-wal': 2, 'db-shm': 3})
    anna.do('serve %s club' % top)
    with open(top + '/db-wal', 'ab', buffering=0) as wal:
        wal.write(b'x')
        fill(top, {'db': 10, 'other': 4})
        os.remove(top + '/db-shm')
        answer = anna.do('serve %s club' % top)
        check(busy(answer) == {'db', 'db-wal', 'db-shm'} and
              sizes() == {'db': 1, 'db-wal': 2, 'db-shm': 3, 'other': 4},
              'none is published or withdrawn while one is open')
    wait_for(lambda: sizes() == {'db': 10, 'db-wal': 3, 'other': 4}, 'all of them')


def real_database(lab: Lab, anna: Client, bob: Client) -> None:
    """A withdrawal deletes nothing, so a served journal would stay beside later states."""
    def rows_at_bob() -> int:
        row, = bob.do('download_file club db')
        uri = 'file:%s?immutable=1' % row['path']
        with contextlib.closing(sqlite3.connect(uri, uri=True)) as c:
            return c.execute('SELECT count(*) FROM t').fetchone()[0]
    top = fill(lab.path('top'), {'travel': 512, 'travel-journal': 512})
    db = sqlite3.connect(top + '/db', isolation_level=None)
    db.executescript('PRAGMA journal_mode=wal; CREATE TABLE t(x); INSERT INTO t VALUES(1)')
    for name in os.listdir(top):
        os.utime(os.path.join(top, name), (1, 1))
    check(busy(anna.do('serve %s club' % top)) == {'db'}, 'an idle database needs its -wal')
    check(set(listed(bob)) == {'travel', 'travel-journal'}, 'neither is served; namesakes are')
    wait_told(anna, 'db is postponed')
    db.close()
    wait_for(lambda: 'db' in listed(bob), 'the closed database')
    check(rows_at_bob() == 1 and len(listed(bob)) == 3, 'it is whole by itself')
    with contextlib.closing(sqlite3.connect(top + '/db', isolation_level=None)) as db:
        db.execute('INSERT INTO t VALUES(2)')
        check('db' in anna.refused('wait club db --copies 1', 'busy'),
              'wait names a database whose commit is only in its -wal')
        anna.do('list')  # its last command gives the exit status
    wait_for(lambda: rows_at_bob() == 2, 'that commit')


run(lambda: run_parts(watched, served, database, real_database))
