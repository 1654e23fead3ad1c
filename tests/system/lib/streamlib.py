# SPDX-License-Identifier: MIT
"""A player's requests to a link on 127.0.0.1."""
import http.client
import urllib.parse

from linklib import connection


def request(url: str, first: int = 0, last: int | None = None) -> http.client.HTTPResponse:
    """The response, of which only the head is read. Closing it ends the connection."""
    parts = urllib.parse.urlsplit(url)
    line = connection(url)
    headers = {'Connection': 'close'}
    if first > 0 or last is not None:
        headers['Range'] = 'bytes=%d-%s' % (first, '' if last is None else last)
    line.request('GET', parts.path + ('?' + parts.query if parts.query else ''), headers=headers)
    return line.getresponse()


def arrives(response: http.client.HTTPResponse) -> bytes:
    """All of a body that comes, also if it is cut; nothing of a refusal."""
    data = bytearray()
    with response:
        try:
            while response.status < 300 and (part := response.read1(1 << 20)):
                data += part
        except (http.client.IncompleteRead, ConnectionError):
            pass
    return bytes(data)
