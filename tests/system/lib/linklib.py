# SPDX-License-Identifier: MIT
"""A guest of a link, for tests and benchmarks."""
import http.client
import re
import socket
import ssl
from pathlib import Path
from typing import NamedTuple, Optional
from urllib.parse import unquote, urlsplit

from clientlib import DEADLINE, Client

BROWSER = {'Accept': 'text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8'}


class Answer(NamedTuple):
    status: int
    fields: dict[str, str]  # names in lower case
    body: bytes


def trusting() -> ssl.SSLContext:
    """As a browser after its warning."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    return context


def connection(url: str, timeout: float = DEADLINE) -> http.client.HTTPConnection:
    parts = urlsplit(url)
    if parts.scheme == 'https':
        return http.client.HTTPSConnection(parts.netloc, timeout=timeout, context=trusting())
    return http.client.HTTPConnection(parts.netloc, timeout=timeout)


def begin(url: str, fields: Optional[dict[str, str]] = None, method: str = 'GET',
          body: Optional[bytes] = None, timeout: float = DEADLINE) -> http.client.HTTPResponse:
    """The answer with its body still to be read. The path is sent as it is."""
    parts = urlsplit(url)
    conn = connection(url, timeout)
    conn.request(method, url[url.index(parts.netloc) + len(parts.netloc):], body,
                 headers={'Connection': 'close', **(fields or {})})
    return conn.getresponse()


def get(url: str, fields: Optional[dict[str, str]] = None, method: str = 'GET',
        body: Optional[bytes] = None, timeout: float = DEADLINE) -> Answer:
    with begin(url, fields, method, body, timeout) as r:
        return Answer(r.status, {name.lower(): value for name, value in r.getheaders()
                                 if name != 'Date'}, r.read())


def rows(url: str) -> list[str]:
    """The paths that a browser is shown on that page. Those of folders end with a slash."""
    page = get(url, BROWSER)
    assert page.status == 200, (url, page.status)
    return list(map(unquote, re.findall('class="row" href="./([^"]*)"', page.body.decode())))


def rest_of(response: http.client.HTTPResponse) -> bytes:
    """What still comes, until the end or until it is cut."""
    got = bytearray()
    try:
        while block := response.read1(1 << 20):
            got += block
    except (ConnectionError, ssl.SSLError, http.client.IncompleteRead):
        pass
    response.close()
    return bytes(got)


def crowd(url: str, count: int) -> list[socket.socket]:
    """Connections of four kinds: silent ones, idle ones after the handshake, those
    with half a request, and those that ask for `url` and read nothing."""
    parts = urlsplit(url)
    context = trusting()
    target = url.split(parts.netloc, 1)[1]
    head = ('GET %s HTTP/1.1\r\nHost: %s\r\n\r\n' % (target, parts.netloc)).encode()
    held = []
    for i in range(count):
        s = socket.socket()
        s.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 4096)
        s.settimeout(DEADLINE)
        s.connect((parts.hostname, parts.port))
        if i % 4 > 0:
            s = context.wrap_socket(s)
        if i % 4 > 1:
            s.sendall(head if i % 4 == 3 else head[:20])
        held.append(s)
    return held


def write(path: Path, text: str) -> Path:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text)
    return path


def try_get(link: dict[str, str], rest: str) -> Answer:
    """404 also if the port has closed with the last link."""
    try:
        return get(link['url'] + rest)
    except ConnectionError:
        return Answer(404, {}, b'')


def gives(link: dict[str, str], rest: str, text: str) -> bool:
    return try_get(link, rest).body == text.encode()


def is_refused(link: dict[str, str], rest: str = '') -> bool:
    return try_get(link, rest).status == 404


def ended(maker: Client, link: dict[str, str]) -> bool:
    return is_refused(link) and link['id'] not in [row['id'] for row in maker.do('links')]
