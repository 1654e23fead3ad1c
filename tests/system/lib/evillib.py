# SPDX-License-Identifier: MIT
"""A tracker in bad hands.

It stops the tracker of a Lab, takes its directory, and answers on its port with
its key.  Behind it the real program runs on the changed database, in which every
account has a key of the operator: so all that is not lied about stays right.
"""
import _ssl
import asyncio
import contextlib
import ctypes
import json
import os
import sqlite3
import ssl
import threading

import trackerlib
from clientlib import wait_for
from trustlib import Key, form, x509

LINE = 1 << 24  # bytes
ANY_CERTIFICATE = ctypes.CFUNCTYPE(ctypes.c_int, ctypes.c_void_p,
                                   ctypes.c_void_p)(lambda store, arg: 1)


def server_context():
    """It takes any certificate.  The ssl module has no word for that, so
    OpenSSL is told: its context is the first field of Python's."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.verify_mode = ssl.CERT_OPTIONAL
    ctypes.CDLL(getattr(_ssl, '__file__', None)).SSL_CTX_set_cert_verify_callback(
        ctypes.c_void_p.from_address(id(context) + object.__basicsize__),
        ANY_CERTIFICATE, None)
    return context


def client_context(key):
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    if key is not None:
        key.show(context)
    return context


def database(directory):
    return contextlib.closing(sqlite3.connect(
        os.path.join(directory, 'tracker.db'), isolation_level=None))


def drop_checksums(db):
    """The tracker makes new ones, and takes no change for damage."""
    for table, in db.execute("SELECT name FROM sqlite_master "
                             "WHERE sql LIKE '%checksum%'").fetchall():
        db.execute('ALTER TABLE %s DROP checksum' % table)


class Refusal(dict):
    def __init__(self, code, word, message):
        super().__init__(code=code, message=message, data={'code': word})


class Evil:
    """`answers[method](params)` answers in place of the real program, unless it
    returns None; `changes[method](result)` alters what that has answered."""

    def __init__(self, lab, backup=None):
        self.ip, self.port = lab.tracker.ip, lab.tracker.port
        self.answers, self.changes, self.sessions = {}, {}, {}
        self.heard = []  # (user, method, params)
        self.loop = None
        lab.tracker.stop()
        self.real = trackerlib.Tracker(lab.dir)
        self.real.data = lab.tracker.data
        self.key = Key.read(self.file('tracker.key'))
        with database(self.real.data) as db:
            if backup is not None:
                backup.backup(db)
            drop_checksums(db)
            self.names = dict(db.execute('SELECT key, name FROM users'))
            self.puppets = {name: Key() for name in self.names.values()}
            for name, key in self.puppets.items():
                db.execute('UPDATE users SET key = ? WHERE name = ?',
                           (str(key), name))
        self.real.start()

    def file(self, name):
        return os.path.join(self.real.data, name)

    def sql(self, text, *values):
        """Before open()."""
        self.real.stop()
        with database(self.real.data) as db:
            drop_checksums(db)
            rows = db.execute(text, values).fetchall()
        self.real.start()
        return rows

    def show(self, history):
        """Tell this history of its group, and store no entry that comes."""
        def entries(params):
            start = params.get('from', 0)
            if params.get('group_id', history.id) == history.id:
                return {'group_id': history.id, 'count': len(history.entries),
                        'entries': history.entries[start:]}
        self.answers['group.entries'] = entries
        self.answers['group.write'] = lambda params: {'hash': history.hash()}

    def push(self, user, method, **params):
        line = json.dumps({'jsonrpc': '2.0', 'method': method, 'params': params})
        self.loop.call_soon_threadsafe(self.sessions[user].write,
                                       line.encode() + b'\n')

    def push_last(self, user, history):
        self.push(user, 'group.entry', group_id=history.id,
                  number=len(history.entries) - 1, **history.entries[-1])

    def hear(self, user, method):
        """The parameters of the last such call."""
        return wait_for(lambda: [p for u, m, p in self.heard
                                 if (u, m) == (user, method)],
                        '%s of %s' % (method, user))[-1]

    def open(self):
        context = server_context()
        context.load_cert_chain(self.file('tracker.crt'), self.file('tracker.key'))
        self.loop = asyncio.new_event_loop()
        self.server = self.loop.run_until_complete(asyncio.start_server(
            self.serve, self.ip, self.port, ssl=context, limit=LINE))
        threading.Thread(target=self.loop.run_forever, daemon=True).start()

    def close(self):
        if self.loop is not None:
            self.loop.call_soon_threadsafe(self.server.close)
        self.real.kill()

    def user_of(self, writer):
        shown = writer.get_extra_info('ssl_object').getpeercert(True)
        return shown and self.names.get(
            x509.load_der_x509_certificate(shown).public_key().public_bytes(
                form.Encoding.X962, form.PublicFormat.CompressedPoint).hex())

    async def serve(self, reader, writer):
        user = self.user_of(writer)
        calls = {}
        self.sessions[user] = writer

        def call(m):
            method, params = m['method'], m.get('params', {})
            own = self.answers.get(method, lambda params: None)(params)
            calls[m.get('id')] = method, own
            self.heard.append((user, method, params))
            if own is not None:  # an answer to this keeps its place in the order
                m.update(method='server.ping', params={})

        def answer(m):
            method, own = calls.pop(m.get('id'), (None, None))
            if own is not None:
                m.pop('result', None)
                m['error' if isinstance(own, Refusal) else 'result'] = own
            elif method in self.changes and 'result' in m:
                self.changes[method](m['result'])

        async def carry(source, change, sink):
            with contextlib.suppress(OSError), contextlib.closing(sink):
                while (line := await source.readline()).endswith(b'\n'):
                    m = json.loads(line)
                    change(m)
                    sink.write(json.dumps(m).encode() + b'\n')

        with contextlib.suppress(OSError):
            inner, to_real = await asyncio.open_connection(
                '127.0.0.1', self.real.port, limit=LINE,
                ssl=client_context(self.puppets.get(user)))
            await asyncio.gather(carry(reader, call, to_real),
                                 carry(inner, answer, writer))
