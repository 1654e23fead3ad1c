# SPDX-License-Identifier: MIT
"""What a client has stored: rows of profile.db, and journals."""
import contextlib
import glob
import os
import re
import shutil
import sqlite3
import tempfile

SEQUENTIAL, WITHDRAWN = 8, 16  # flags of indexrow.c
CHUNKED_FILES = 6400  # of a folder whose stamps are stored in chunks


def database(client):
    return os.path.join(client.state, 'profile.db')


def rows(client, table):
    """{key: value}, from a copy: a running client locks the database. Empty when the
    copy met a checkpoint."""
    with tempfile.TemporaryDirectory() as copy:
        for suffix in '-wal', '':
            with contextlib.suppress(FileNotFoundError):
                shutil.copy(database(client) + suffix, copy)
        with contextlib.closing(sqlite3.connect(copy + '/profile.db')) as db:
            try:
                return dict(db.execute('SELECT key, value FROM ' + table))
            except sqlite3.DatabaseError:
                return {}


def change(client, sql, *values):
    """Of a client that is not running; the number of rows."""
    with contextlib.closing(sqlite3.connect(database(client))) as db, db:
        return db.execute(sql, values).rowcount


def chunked_tables(client):
    return {table for table in ('manifests', 'stamps') if b'' in rows(client, table).values()}


def stored_items(client):
    """{name: {'flags': ..., 'rank': ...}}"""
    items = {}
    for value in rows(client, 'items').values():
        numbers = [sum((byte & 127) << 7 * i for i, byte in enumerate(one))
                   for one in re.findall(rb'[\x80-\xff]*[\0-\x7f]', value)[:21]]
        name = re.search(rb'\0[0-9a-f]{64}\0[0-9a-f]{32}\0([^\0]*)', value)[1]
        items[name.decode()] = {'flags': numbers[3], 'rank': numbers[20]}
    return items


def has_flag(client, name, flag):
    return bool(stored_items(client).get(name, {}).get('flags', 0) & flag)


def met(client):
    """The addresses where it has met members."""
    values = b''.join(rows(client, 'members').values())
    return [one.decode() for one in re.findall(rb'(\d+\.\d+\.\d+\.\d+:\d+)\0', values)]


def journals(client):
    return glob.glob(client.state + '/pieces/*.journal')


def journal_size(client):
    """It grows with each verified piece."""
    try:
        return sum(map(os.path.getsize, journals(client)))
    except FileNotFoundError:
        return 0
