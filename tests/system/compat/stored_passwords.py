#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Release 0.1 took a password's bytes as they were saved. Its accounts still open. The sample is
case-passwords.tar.xz."""
import os
import subprocess
from unicodedata import normalize

from clientlib import BUILD, DEADLINE, check, run
from placelib import enter_namespace
from samplelib import CaseLab, address

WORDS = 'Grüne Äpfel am Bach'
OTHERS = {  # what opens each account, apart from what 0.1 was given
    'nfd': [WORDS.encode()],
    'nfc': [normalize('NFD', WORDS).encode(), WORDS.encode('utf-8-sig')],
    'mark': [],
    'latin': [],
    'wide': [],
}


def status_of(lab, profile, password, *commands):
    with open(os.open(lab.path('password'), os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600),
              'wb') as f:
        f.write(password)
    return subprocess.call(
        [os.path.join(BUILD, 'p2ptui'), '--no-config', '--state-dir', lab.path(profile),
         '-l', '127.0.0.1:0', '--password-file', lab.path('password'), '-t', address('tracker'),
         *('--command=' + command for command in commands)],
        stdout=subprocess.DEVNULL, timeout=DEADLINE,
        env=dict(os.environ, P2PTUI_NEW_PASSWORD='another long password'))


def main():
    with CaseLab('passwords') as lab:
        for user, others in OTHERS.items():
            saved = bytes.fromhex(lab.facts[user])
            for n, password in enumerate([saved] + others):
                check(status_of(lab, user + str(n), password, 'login ' + user) == 0,
                      '%r opens it' % password)
        check(status_of(lab, 'nfd', b'Gr\xc3\xbcne Birnen', 'passwd') == 4, 'no other does')
        for user, password in ('nfd', WORDS.encode()), ('mark', bytes.fromhex(lab.facts['mark'])):
            check(status_of(lab, user, password, 'passwd') == 0, 'passwd of ' + user)


enter_namespace()
run(main)
