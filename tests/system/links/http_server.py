#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The HTTP server alone: whole answers, TLS, and who goes when it is full."""
import contextlib
import http.client
import os
import resource
import select
import shutil
import socket
import ssl
import subprocess
import tempfile
from collections.abc import Iterator

from clientlib import BUILD, DEADLINE, check, run, skip_part, wait_for

TOOL = os.path.join(BUILD, 'tests/lib/httpd_tool')
LARGE = 20 << 20  # more than the kernel's buffers take


def pattern(size: int) -> bytes:
    return (bytes(range(251)) * (size // 251 + 1))[:size]


def request(path: str, more: str = '', method: str = 'GET') -> bytes:
    return f'{method} {path} HTTP/1.1\r\nHost: x\r\n{more}\r\n'.encode()


def body(s: socket.socket) -> bytes:
    with http.client.HTTPResponse(s) as answer:
        answer.begin()
        return answer.read()


def rest(s: socket.socket) -> bytes:
    with s.makefile('rb') as stream:
        return stream.read()


def is_cut(s: socket.socket) -> bool:
    try:
        body(s)
    except (ConnectionError, http.client.IncompleteRead):
        return True
    return False


def has_ended(s: socket.socket) -> bool:
    poll = select.poll()
    poll.register(s, select.POLLRDHUP)
    return bool(poll.poll(0))


class Server:
    def __init__(self, line: str, stack: contextlib.ExitStack, has_tls: bool) -> None:
        port, self.pin = line.split()
        self.port, self.stack, self.has_tls = int(port), stack, has_tls
        self.tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        self.tls.check_hostname = False
        self.tls.verify_mode = ssl.CERT_NONE

    def connect(self, source: str = '127.0.0.1') -> socket.socket:
        s = self.stack.enter_context(socket.socket())
        s.settimeout(DEADLINE)
        s.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 65536)
        s.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        s.bind((source, 0))
        s.connect(('127.0.0.1', self.port))
        return s

    def send(self, data: bytes, source: str = '127.0.0.1') -> socket.socket:
        s = self.connect(source)
        if self.has_tls:
            s = self.stack.enter_context(self.tls.wrap_socket(s))
        s.sendall(data)
        return s

    def get(self, path: str) -> bytes:
        with self.send(request(path)) as s:
            return body(s)

    def pause(self, source: str = '127.0.0.1', more: str = '') -> socket.socket:
        """A download that has begun and is not read."""
        s = self.send(request(f'/{LARGE}', more), source)
        s.recv(1)
        return s

    def wait_open(self, count: int) -> None:
        wait_for(lambda: int(self.get('/open')) == count, f'{count} open answers')


@contextlib.contextmanager
def server(*tls: str, places: int = 1024, stall_ms: int = 0) -> Iterator[Server]:
    with contextlib.ExitStack() as stack:
        process = stack.enter_context(subprocess.Popen(
            [TOOL, str(places), str(stall_ms), *tls], stdout=subprocess.PIPE, text=True))
        stack.callback(process.kill)
        yield Server(process.stdout.readline(), stack, bool(tls))
        process.terminate()
        check(process.wait(DEADLINE) == 0, 'it ends, and every handler was told')


def goes_on(paused: socket.socket) -> bool:
    with paused.makefile('rb') as stream:
        while stream.readline().strip():
            pass
        return stream.read(LARGE) == pattern(LARGE)


def answers(*tls: str) -> None:
    with server(*tls) as web:
        s = web.send(b'')
        for size in 0, 1, 300000, LARGE, 2:
            s.sendall(request(f'/{size}'))
            check(body(s) == pattern(size), f'{size} bytes on the same connection')
        parts = rest(web.send(
            request('/7', method='HEAD') + request('/900000') +
            request('/3', 'Connection: close\r\n'))).split(b'HTTP/1.1 200 OK\r\n')[1:]
        check([p.split(b'\r\n\r\n', 1)[1] for p in parts] == [b'', pattern(900000), pattern(3)]
              and b'Content-Length: 7\r\n' in parts[0], 'pipelined, and HEAD has no body')
        check(rest(web.send(request('/1', method='DELETE'))).startswith(b'HTTP/1.1 405'), '405')
        check(rest(web.send(request('/1', 'A: ' + 'b' * 9000))).startswith(b'HTTP/1.1 431'), '431')
        for claim, address in ('::5', '127.0.0.1' if tls else '::5'), ('me', '127.0.0.1'):
            s.sendall(request('/address', f'X-Real-IP: {claim}\r\n'))
            check(body(s).decode() == address, 'X-Real-IP counts behind a proxy, if an address')
        check(is_cut(web.send(request('/900000?cut'))), 'half an answer never looks whole')
        waiting, reading = web.send(request('/1?never')), web.pause()
        web.wait_open(2)
        waiting.close()
        reading.close()
        web.wait_open(0)


def crowds() -> None:
    with server('self') as web:
        paused = web.pause(more='Connection: close\r\n')
        slow = [web.pause() for _ in range(500)]
        idle = [web.connect() for _ in range(250)]
        senders = [web.send(b'GET /1 HT') for _ in range(250)]
        check(web.get('/900000') == pattern(900000), 'served beside 1,000 who are slow')
        check(not any(map(has_ended, slow)), 'and no download had to end for it')
        wait_for(lambda: all(map(has_ended, idle + senders)), 'those without a request end')
        check(goes_on(paused), 'a player that paused for longer goes on')
    with server() as web:
        pages = []
        for _ in range(5):
            pages.append(web.send(request(f'/{LARGE}?once')))
            pages[-1].recv(1)
        wait_for(lambda: sum(map(has_ended, pages)) >= 2, 'unread answers not to pile up')
        check(goes_on(pages[-1]), 'the latest of them is kept')
    with server(stall_ms=200) as web:
        paused = web.pause()
        wait_for(lambda: has_ended(paused), 'a pause has its limit')


def full() -> None:
    for name, join in (('idle', Server.connect),
                       ('slow-sending', lambda web: web.send(b'GET /1 HT'))):
        with server(places=64) as web:
            paused = web.pause()
            crowd = [join(web) for _ in range(500)]
            check(web.get('/5') == pattern(5), f'served after 500 {name} ones')
            check(sum(not has_ended(s) for s in crowd) < 64, 'within the limit')
            check(goes_on(paused), 'a download from the same address survives them')
    with server(places=64) as web:
        paused = web.pause('127.0.0.2')
        for _ in range(500):
            web.pause()
        browser = [web.connect() for _ in range(6)]
        check(int(web.get('/open')) < 64, 'served after 500 slow-reading ones')
        for s in browser:
            s.sendall(request('/5'))
        check(all(body(s) == pattern(5) for s in browser), 'six at once all get in')
        check(goes_on(paused), 'a download from another address survives them')


def self_signed() -> None:
    with server('self') as web:
        clear = web.connect()
        clear.sendall(request('/5'))
        check(b'https://' in body(clear), 'clear text gets a hint and no content')
        web.tls.maximum_version = ssl.TLSVersion.TLSv1_2
        check(web.get(f'/{LARGE}') == pattern(LARGE), 'TLS 1.2')
        if not shutil.which('curl'):
            skip_part('curl is not installed')
            return
        for pin, status in (web.pin, 0), ('sha256//' + 'A' * 43 + '=', 90):
            done = subprocess.run(
                ['curl', '-qsk', '--noproxy', '*', '--pinnedpubkey', pin,
                 f'https://127.0.0.1:{web.port}/open'], capture_output=True, timeout=DEADLINE)
            check(done.returncode == status, f'curl ends with {status} for {pin}')


def own_certificate(top: str) -> None:
    def make(name: str, *more: str) -> tuple[str, str]:
        cert, key = f'{top}/{name}.crt', f'{top}/{name}.key'
        subprocess.run(['openssl', 'req', '-x509', '-subj', '/CN=' + name, '-out', cert,
                        '-keyout', key, *more], check=True, capture_output=True)
        return cert, key

    curve = '-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-384'
    root = make('root', '-nodes', *curve)
    middle = make('middle', '-nodes', *curve, '-CA', root[0], '-CAkey', root[1])
    for kind in curve, ('-newkey', 'rsa:2048'):
        cert, key = make('leaf', '-nodes', *kind, '-CA', middle[0], '-CAkey', middle[1])
        with open(cert, 'a') as chain, open(middle[0]) as issuer:
            chain.write(issuer.read())
        with server(cert, key) as web:
            web.tls.verify_mode = ssl.CERT_REQUIRED
            web.tls.load_verify_locations(root[0])
            for version in ssl.TLSVersion.TLSv1_3, ssl.TLSVersion.TLSv1_2:
                web.tls.maximum_version = version
                check(web.get('/5') == pattern(5), f'a chain with {kind[1]} and {version.name}')
    locked = make('locked', *curve, '-passout', 'pass:secret')
    for files, faulty in ((cert, root[1]), 1), (locked, 1), ((key, key), 0), ((top, key), 0):
        done = subprocess.run([TOOL, '1', '0', *files], capture_output=True, text=True,
                              timeout=DEADLINE)
        check(done.returncode == 1 and done.stdout.startswith(files[faulty]), done.stdout.strip())


def main() -> None:
    most = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))
    answers()
    answers('self')
    full()
    self_signed()
    if most > 1100:
        crowds()
    else:
        skip_part('too few descriptors for 1,000 connections')
    if shutil.which('openssl'):
        with tempfile.TemporaryDirectory() as top:
            own_certificate(top)
    else:
        skip_part('openssl is not installed')


run(main)
