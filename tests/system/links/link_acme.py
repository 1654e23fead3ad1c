#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The example lets-encrypt.conf, with pebble in place of Let's Encrypt."""
import contextlib
import json
import os
import re
import shlex
import shutil
import socket
import ssl
import subprocess
from pathlib import Path
from typing import Iterator, Optional

import netlab
from boxlib import example
from clientlib import Lab, check, make_file, run, wait_for
from linklib import get

NAME = 'files.example.org'
RECIPE = example('lets-encrypt.conf')


def listens(port: int) -> bool:
    with socket.socket() as s:
        return s.connect_ex(('127.0.0.1', port)) == 0


@contextlib.contextmanager
def serving(port: int, *words: str) -> Iterator[None]:
    with subprocess.Popen(words) as process:
        try:
            wait_for(lambda: listens(port), words[0])
            yield
        finally:
            process.kill()


def configure_pebble(lab: Lab) -> str:
    """It calls the port to which the recipe has the router forward port 80."""
    key, certificate = lab.path('pebble.key'), lab.path('pebble.crt')
    netlab.run('openssl', 'req', '-x509', '-newkey', 'rsa:2048', '-nodes', '-subj', '/CN=pebble',
               '-addext', 'subjectAltName=IP:127.0.0.1', '-keyout', key, '-out', certificate)
    Path(lab.path('pebble.json')).write_text(json.dumps({'pebble': {
        'listenAddress': '127.0.0.1:14000', 'managementListenAddress': '127.0.0.1:15000',
        'certificate': certificate, 'privateKey': key, 'tlsPort': 5001,
        'httpPort': int(re.findall(r'port 80 to port (\d+)', RECIPE)[0])}}))
    os.environ.update(LEGO_CA_CERTIFICATES=certificate, PEBBLE_VA_NOSLEEP='1',
                      PEBBLE_WFE_NONCEREJECT='0')
    return lab.path('pebble.json')


def lego(home: str, verb: str, *more: str) -> None:
    words, = re.findall(r'lego (--.* %s)$' % verb, RECIPE, re.M)
    subprocess.check_call(['lego', '--server', 'https://127.0.0.1:14000/dir',
                           *shlex.split(words.replace('~', home)), *more])


def trusted_certificate(root: str) -> Optional[bytes]:
    with ssl.create_default_context(cafile=root).wrap_socket(
            socket.create_connection(('127.0.0.1', 8443)), server_hostname=NAME) as s:
        return s.getpeercert(True)


def follow_recipe(lab: Lab) -> None:
    home, root = lab.path('alice-home'), lab.path('root.pem')
    Path(root).write_bytes(get('https://127.0.0.1:15000/roots/0').body)
    lego(home, 'run')
    lab.config = lab.path('p2ptui.conf')
    Path(lab.config).write_text(''.join(re.findall(r'link\.\w+ = .*\n', RECIPE)))
    alice = lab.member('alice', 'club')
    path = make_file(lab.path('letter'), 5000)
    alice.do('upload_file %s club' % path)
    link = alice.do('link club letter')
    check(link['certificate'] == 'own' and 'warn' not in link['message'], 'no warning is announced')
    check(subprocess.check_output(['curl', '-fsS', '--noproxy', '*', '--cacert', root, '--resolve',
                                   NAME + ':8443:127.0.0.1', link['url']])
          == Path(path).read_bytes(), 'a guest who trusts only the authority gets the file')
    first = trusted_certificate(root)
    lego(home, 'renew', '--days', '9999', '--no-random-sleep')
    wait_for(lambda: trusted_certificate(root) != first, 'the renewed certificate')


def main() -> None:
    if not all(map(shutil.which, ('pebble', 'lego', 'curl'))):
        netlab.skip('pebble, lego or curl is not installed')
    with netlab.Net() as net:
        net.host('home').enter()
        with (Lab() as lab,
              serving(8053, 'pebble-challtestsrv', '-defaultIPv6=', '-http01=', '-https01=',
                      '-tlsalpn01='),
              serving(15000, 'pebble', '-config', configure_pebble(lab),
                      '-dnsserver', '127.0.0.1:8053')):
            follow_recipe(lab)


run(main)
