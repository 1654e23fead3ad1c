#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Release 0.1 took a password's bytes as they were saved. Its accounts still open."""
import os
import subprocess
from unicodedata import normalize

from clientlib import BUILD, DEADLINE, Lab, check, run
from releaselib import release_build

WORDS = 'Grüne Äpfel am Bach'
NFD = normalize('NFD', WORDS).encode()
CASES = {  # what 0.1 was given, and what else opens the account
    'nfd': (NFD, [WORDS.encode()]),
    'nfc': (WORDS.encode(), [NFD, WORDS.encode('utf-8-sig')]),
    'mark': (b'\xef\xbb\xbfgreen apples by the brook\r\n', []),
    'latin': (WORDS.encode('latin-1'), []),
    'wide': ('зелёныеяблоки\r\n'.encode('utf-16'), ['зелёныеяблоки\r\n'.encode()]),
}


def status_of(lab, build, profile, password, *commands):
    with open(os.open(lab.path('password'), os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600),
              'wb') as f:
        f.write(password)
    return subprocess.call(
        [os.path.join(build, 'p2ptui'), '--no-config', '--state-dir', lab.path(profile),
         '-l', '127.0.0.1:0', '--password-file', lab.path('password'), *lab.tracker_options(),
         *('--command=' + command for command in commands)],
        stdout=subprocess.DEVNULL, timeout=DEADLINE,
        env=dict(os.environ, P2PTUI_NEW_PASSWORD='another long password'))


def main():
    old = release_build()
    with Lab(build=old) as lab:
        for user, (saved, others) in CASES.items():
            check(status_of(lab, old, user, saved, 'create_user ' + user) == 0, '0.1 makes ' + user)
            # Release 0.9 decoded UTF-16, so such a file opens its account once it is converted.
            for n, password in enumerate(others if user == 'wide' else [saved] + others):
                check(status_of(lab, BUILD, user + str(n), password, 'login ' + user) == 0,
                      '%r opens it' % password)
        check(status_of(lab, BUILD, 'nfd', b'Gr\xc3\xbcne Birnen', 'passwd') == 4, 'no other does')
        for user, password in ('nfd', WORDS.encode()), ('mark', CASES['mark'][0]):
            check(status_of(lab, BUILD, user, password, 'passwd') == 0, 'passwd of ' + user)


run(main)
