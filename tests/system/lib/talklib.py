# SPDX-License-Identifier: MIT
"""One side of a talk between members, played from what p2p-protocol(7) says."""
import hmac
import json
import os
import socket
import ssl

import trustlib
from clientlib import Client
from trustlib import Key, ec, x509

CERTIFICATE = 11  # the type of that message of TLS


def proof(own: Key, other: Key, purpose: bytes, data: bytes) -> bytes:
    common = own.private.exchange(ec.ECDH(), other.private.public_key())
    secret = trustlib.expand(common, 'p2p pair 1', 32)
    return hmac.digest(secret, purpose + b'\0' + data, 'sha256')[:16]


def opening(own: Key, other: Key, ticket: str) -> bytes:
    return ('p2p talk %s %s\n' % (
        ticket, proof(own, other, b'p2p talk opening 1', ticket.encode()).hex())).encode()


def key_of(client: Client) -> Key:
    path = os.path.join(client.home, 'pems')
    client.do('export_member lab ' + path)
    return Key.read(os.path.join(path, 'key.pem'))


def server_for_anybody() -> ssl.SSLContext:
    """Python cannot ask for a certificate without checking it, so each is trusted on arrival."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.verify_mode = ssl.CERT_REQUIRED
    context.verify_flags = ssl.VERIFY_X509_PARTIAL_CHAIN
    if ssl.OPENSSL_VERSION_INFO >= (3, 2):
        context.options |= 1 << 33  # SSL_OP_NO_RX_CERTIFICATE_COMPRESSION: trust() reads it

    def trust(_socket, direction, _version, content, kind, data):
        if (direction, content, kind) == ('read', 22, CERTIFICATE):
            context.load_verify_locations(cadata=data[11:11 + int.from_bytes(data[8:11], 'big')])
    context._msg_callback = trust
    return context


class Talk:
    """`seen` is the key of TLS that the proof is made for, if not the true one."""

    def __init__(self, line: socket.socket, own: Key, other: Key, seen: Key | None = None,
                 is_called: bool = False) -> None:
        context = server_for_anybody() if is_called else ssl._create_unverified_context()
        mask = Key()
        mask.show(context)
        self.socket = context.wrap_socket(line, server_side=is_called)
        self.certificate = self.socket.getpeercert(True)
        self.shown = x509.load_der_x509_certificate(self.certificate).public_key().public_bytes(
            trustlib.form.Encoding.X962, trustlib.form.PublicFormat.CompressedPoint).hex()
        self.file = self.socket.makefile('rb')
        self.socket.sendall(proof(own, other, b'p2p talk 1', (
            '%s %s %s' % (own, mask, seen or self.shown)).encode()))
        self.answer = self.file.read(16)
        self.is_proven = self.answer == proof(own, other, b'p2p talk 1', (
            '%s %s %s' % (other, self.shown, mask)).encode())
        self.said = b''

    def send(self, **message: object) -> None:
        self.socket.sendall(json.dumps(dict(message, jsonrpc='2.0')).encode() + b'\n')

    def tell(self, method: str, **params: object) -> None:
        self.send(method=method, params=params)

    def until(self, method: str | None) -> dict | None:
        """The next such message (None: an answer); None when the talk ends."""
        try:
            for line in self.file:
                self.said += line
                if json.loads(line).get('method') == method:
                    return json.loads(line)
        except ConnectionError:
            pass
        return None

    def ask(self, method: str, **params: object) -> dict | None:
        self.send(id=1, method=method, params=params)
        return self.until(None).get('result')

    def close(self) -> None:
        self.file.close()
        self.socket.close()
