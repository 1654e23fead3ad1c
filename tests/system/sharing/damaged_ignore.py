#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Nothing is published automatically while .p2pignore is encrypted, as ransomware leaves it."""
from functools import partial
from pathlib import Path

from backloglib import run_parts
from clientlib import Client, Lab, check, run, wait_for
from placelib import fill, listed
from publishlib import contents, wait_listed
from statuslib import entries

PATTERNS = b'private\n'


def make_folder(lab: Lab) -> Path:
    top = Path(fill(lab.path('top'), {'a': 1, 'private': 2}))
    (top / '.p2pignore').write_bytes(PATTERNS)
    return top


def encrypt(top: Path, name: str) -> None:
    ciphertext = top.with_name('ciphertext')
    ciphertext.write_bytes(b'\xe1q\x93\x07Z\xfe')
    ciphertext.rename(top / name)
    if name != '.p2pignore':
        (top / '.p2pignore').unlink()


def watched(name: str, lab: Lab, anna: Client, bob: Client) -> None:
    top = make_folder(lab)
    good = anna.do('upload_file %s club --watch' % top)[0]['hash']
    wait_for(lambda: 'top' in listed(bob), 'the folder')
    bob.do('download_file club top')
    encrypt(top, name)
    why = 'not UTF-8' if name == '.p2pignore' else name + ' is not text'
    wait_for(lambda: listed(anna)['top']['hash'] != good or why in anna.log(),
             'the watch to notice')
    check('private' not in contents(anna, 'top'), name + ': the private file is not published')
    anna.do('revert club top %s --exact' % good)
    fill(str(top), {'next': 1})
    check('private' not in wait_listed(bob, 'top', 'next'), 'the watch goes on after a revert')
    (top / '.p2pignore.un~').write_bytes(b'Vim\x9fUnDo\xe5\0')
    (top / '.p2pignore').rename(top / '.p2pignore.off')
    wait_for(lambda: entries(anna, 'unpublished', 'lost_patterns'), 'the note')
    (top / '.p2pignore').touch()
    check(wait_listed(bob, 'top', 'private'), 'patterns can still be ended on purpose')


def served(lab: Lab, anna: Client, bob: Client) -> None:
    top = make_folder(lab)
    anna.do('serve %s club' % top)
    encrypt(top, '.p2pignore.locked')
    wait_for(lambda: 'private' in listed(anna) or 'locked is not text' in anna.log(), 'a scan')
    check('private' not in listed(anna), 'the private file is not served')
    top.with_name('restored').write_bytes(PATTERNS)
    top.with_name('restored').rename(top / '.p2pignore')
    fill(str(top), {'next': 1})
    wait_for(lambda: set(listed(bob)) == {'a', 'next'}, 'serving to go on')


run(lambda: run_parts(partial(watched, '.p2pignore'), partial(watched, '.p2pignore.locked'),
                      served))
