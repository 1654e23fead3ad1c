#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""TLS uses ChaCha20 if either end lacks AES instructions, and AES otherwise."""
import os
import platform
import re
import socket
import subprocess
from pathlib import Path

import netlab
from clientlib import DEADLINE, Lab, check, run

NO_AES = '~0x200000200000000'  # for OPENSSL_ia32cap
AES, CHACHA = 'TLS_AES_128_GCM_SHA256', 'TLS_CHACHA20_POLY1305_SHA256'
CHACHA_ID = b'\x13\x03'


def chosen(lab: Lab, *offer: str) -> str:
    said = subprocess.run(['openssl', 's_client', '-ciphersuites', ':'.join(offer), '-connect',
                           '127.0.0.1:%d' % lab.tracker.port], stdin=subprocess.DEVNULL,
                          capture_output=True, timeout=DEADLINE, check=False).stdout
    return re.findall(rb'Cipher is (\w+)', said)[0].decode()


def offers_chacha_first(lab: Lab) -> bool:
    """By the client's hello: behind its headers and random bytes come the id and the suites."""
    with socket.create_server(('127.0.0.1', 0)) as listener:
        listener.settimeout(DEADLINE)
        lab.tracker.port = listener.getsockname()[1]
        client = lab.client('anna')
        client.send('create_user anna')
        with listener.accept()[0] as connection:
            hello = connection.recv(128, socket.MSG_WAITALL)
        client.kill()
    return hello[44 + hello[43] + 2:].startswith(CHACHA_ID)


def main() -> None:
    if platform.machine() != 'x86_64' or ' aes ' not in Path('/proc/cpuinfo').read_text():
        netlab.skip('it needs an x86 processor with AES instructions')
    for has_aes in True, False:
        if not has_aes:
            os.environ['OPENSSL_ia32cap'] = NO_AES
        with Lab() as lab:
            check(chosen(lab, AES, CHACHA) == (AES if has_aes else CHACHA), "the server's choice")
            check(chosen(lab, CHACHA, AES) == CHACHA, "the client's need")
            check(chosen(lab, AES) == AES, 'a client that offers only AES')
            check(offers_chacha_first(lab) != has_aes, "our client's order")


run(main)
