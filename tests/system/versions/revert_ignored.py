#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A revert neither publishes nor removes what .p2pignore excludes, also if that file is lost."""
import base64
import os
import shutil
from pathlib import Path

from backloglib import run_parts
from clientlib import Client, Lab, check, run, wait_for
from placelib import fill, listed, tree
from publishlib import contents, wait_listed
from turnlib import stopped_when

PATTERNS = b'*.xmp\r\nprivate/\r\nB\xc3\xbcro'
CIPHERTEXTS = {'binary': b'\x9c\0\xf1\x07' * 9, 'short': b'\xe1q\x93\x07Z\xfe',
               'base64': base64.b64encode(PATTERNS), 'padded': b'x' * 70000,
               'note': b'*** ATTENTION ***\r\nAll of your files are encrypted.\r\n'}


class Album:
    """Its first version has `a`, `b` and fewer patterns. The second lacks `b`."""

    def __init__(self, anna: Client, bob: Client, name: str, first: bytes = b'*.xmp\n',
                 second: bytes = PATTERNS, is_fetched: bool = True) -> None:
        self.anna, self.bob, self.name = anna, bob, name
        self.top = fill(anna.lab.path(name), {'a': 1, 'b': 2})
        self.patterns = Path(self.top, '.p2pignore')
        if first:
            self.patterns.write_bytes(first)
        self.first = self.publish()
        self.patterns.write_bytes(second)
        os.remove(fill(self.top, {'private/x': 3}) + '/b')
        self.publish(is_fetched)

    def publish(self, is_fetched: bool = True, options: str = '') -> str:
        newest = self.anna.do('upload_file %s club %s' % (self.top, options))[0]['hash']
        wait_for(lambda: listed(self.bob).get(self.name, {}).get('hash') == newest, 'the version')
        if is_fetched:
            self.bob.do('download_file club %s %s/' % (self.name, self.bob.home))
        return newest

    def revert(self, options: str, published: str, warning: str = '') -> None:
        answer = self.anna.ask('revert club %s %s %s' % (self.name, self.first, options))
        check(answer['ok'] and set(answer.get('warnings', [])) == set(warning.split()),
              '%s: warnings %s' % (self.name, answer.get('error') or answer.get('warnings')))
        found = set(contents(self.anna, self.name))
        check(found == set(published.split()) and 'private/x' in tree(self.top),
              '%s: the private file stays, and %s is published' % (self.name, found))


def present(lab: Lab, anna: Client, bob: Client) -> None:
    for number, options in enumerate(['', '--exact', '--only b']):
        album = Album(anna, bob, 'present%d' % number, b'*.xmp\n' * (number != 1))
        fill(album.top, {'later': 4})
        album.publish()
        album.patterns.write_bytes(PATTERNS + b'\nlater\na\n')
        before = tree(fill(album.top, {'a': 5}))
        album.revert(options, '.p2pignore b', '' if 'only' in options else 'not_reverted')
        check(before.items() < tree(album.top).items(), 'an unpublished edit of it counts too')
    album = Album(anna, bob, 'named')
    album.revert('--only .p2pignore', '.p2pignore a', 'replaced_patterns')
    check(album.patterns.read_bytes() == b'*.xmp\n', '--only reverts the file itself')


def in_the_way(lab: Lab, anna: Client, bob: Client) -> None:
    album = Album(anna, bob, 'directory', second=b'private\n/b/secret\n')
    fill(album.top, {'b/secret': 1})
    album.revert('', '.p2pignore a b', 'not_reverted kept_private')
    album.publish()
    check(not any('secret' in path for path in contents(anna, 'directory')),
          'the next share still leaves out what the renamed directory had')
    fill(lab.path('file'), {'notes/old': 1})
    album = Album(anna, bob, 'file', second=b'private\nnotes\n')
    shutil.rmtree(album.top + '/notes')
    fill(album.top, {'notes': 1})
    album.revert('', '.p2pignore a b', 'not_reverted')


def lost(lab: Lab, anna: Client, bob: Client) -> None:
    for name in 'deleted', 'renamed', 'published', 'unfetched', *CIPHERTEXTS:
        album = Album(anna, bob, name)
        if name == 'unfetched':
            fill(album.top, {'last': 1})
            album.publish(False)
        album.patterns.write_bytes(CIPHERTEXTS.get(name, CIPHERTEXTS['short']))
        if name == 'published':  # only text can be
            album.patterns.write_bytes(CIPHERTEXTS['note'])
            album.publish()
        elif name == 'deleted':
            album.patterns.unlink()
        elif name == 'renamed':
            album.patterns.rename(album.top + '/.p2pignore.locked')
        album.revert('--exact' if name == 'renamed' else '', '.p2pignore a b')
        check(album.patterns.read_bytes() == PATTERNS, 'the newest sound one is back')
    check(str(album.patterns) in [row['path'] for row in anna.do('trash')], 'the other is kept')


def doubtful(lab: Lab, anna: Client, bob: Client) -> None:
    album = Album(anna, bob, 'emptied')
    album.patterns.write_bytes(b'')
    album.revert('', '.p2pignore a b', 'kept_private')
    album = Album(anna, bob, 'named')
    album.patterns.unlink()
    album.revert('--only .p2pignore', '.p2pignore a', 'replaced_patterns')
    album = Album(anna, bob, 'prose')
    album.patterns.write_bytes(b'private\nLetter to my lawyer.pdf')
    fill(album.top, {'Letter to my lawyer.pdf': 1, 'new': 2})
    album.revert('', '.p2pignore a b', 'kept_private')
    album = Album(anna, bob, 'spread')
    shutil.rmtree(album.top + '/private')
    album.patterns.write_bytes(CIPHERTEXTS['note'])
    album.publish()
    fill(album.top, {'private/x': 3})
    album.revert('', '.p2pignore a b')


def interrupted(lab: Lab, anna: Client, bob: Client) -> None:
    album = Album(anna, bob, 'killed', b'', is_fetched=False)
    album.publish(False, '--watch')
    album.patterns.write_bytes(CIPHERTEXTS['binary'])
    with stopped_when(lab, anna, 'revert club killed ' + album.first,
                      lambda: not album.patterns.exists()):
        anna.kill()
    anna.start()
    wait_for(lambda: 'until you share' in (listed(anna)['killed']['reason'] or ''),
             'the watch to wait')
    check('private/x' not in contents(anna, 'killed'), 'a killed revert exposes nothing')


def lost_for_good(lab: Lab, anna: Client, bob: Client) -> None:
    album = Album(anna, bob, 'older', is_fetched=False)
    album.patterns.unlink()
    album.revert('', '.p2pignore a b')
    album.publish(False)
    check('private/x' not in contents(anna, 'older'), 'the last patterns are back, not older ones')
    album = Album(anna, bob, 'unlisted', b'', b'private\n.p2pignore\n')
    album.patterns.unlink()
    album.revert('', 'a b', 'lost_patterns')
    album.revert('', 'a b', 'lost_patterns')
    album = Album(anna, bob, 'watched', b'', is_fetched=False)
    album.publish(False, '--watch')
    album.patterns.write_bytes(CIPHERTEXTS['binary'])
    album.revert('', 'a b', 'lost_patterns')
    fill(album.top, {'next': 1})
    check('private/x' not in wait_listed(bob, 'watched', 'next'),
          'the watch goes on with the last patterns')


run(lambda: run_parts(present, in_the_way, lost, doubtful, interrupted, lost_for_good))
