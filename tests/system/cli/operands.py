#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Every command that names an item, by every way to name it, without an option and with each: the
answer and the effect are those of "GROUP NAME". The commands and options come from `help`."""
import glob
import json
import os
import re
import shutil
from pathlib import Path
from typing import Any, Dict, List, Tuple

from clientlib import Client, Failure, Lab, check, run
from placelib import fill, tree
from shelllib import Shell

OF_AUTHOR = {'revert', 'unwatch', 'unpublish', 'take_additions', 'link --upload'}

# These find the item, and then lack something else here.
REFUSED = {'revert --local', 'follow --continue', 'announce', 'queue'}
REFUSED |= {'pause --all', 'resume --all'}  # they take no item

# What must be the same in two answers.
KEYS = 'group', 'name', 'path', 'partial', 'priority', 'reach', 'rate', 'max'


class Table:
    """Alice has shared pics/photos, and Bob has it at the same place in his home."""

    def __init__(self, lab: Lab) -> None:
        self.lab = lab
        options = ['--set', 'link.listen=127.0.0.1:0', '--set', 'link.address=127.0.0.1']
        self.alice = lab.member('alice', 'club', options=options)
        self.bob = lab.member('bob', 'club', self.alice, options=options)
        self.original = fill(self.alice.home + '/pics/photos', {'a.txt': 10, 'b.txt': 20})
        self.hash = self.alice.do('share ~/pics/photos club')[0]['hash']
        self.bob.do('get club photos ~/pics/')
        self.shells = {one: Shell(lab, one.name) for one in (self.alice, self.bob)}
        os.mkdir(lab.path('bin'))
        os.symlink('/bin/true', lab.path('bin', 'xdg-open'))
        for shell in self.shells.values():
            shell.environment.update(PATH=lab.path('bin'), DISPLAY=':none')
            shell.program += ['--set', 'share.run-on=off']  # `follow` would start a second engine
            os.symlink('pics/photos', shell.home + '/shortcut')

    def ways(self, home: str) -> List[List[str]]:
        names = ['photos', 'photos/', 'Photos', 'alice/photos/', 'HASH/photos', 'pics/photos',
                 './pics/../pics/photos/', home + '/pics/photos', 'shortcut']
        return [group + [name] for name in names for group in (['club'], [])]

    def value(self, word: str) -> str:
        return {'INSIDE': 'a.txt', 'VERSION': self.hash, 'PATH': 'out/x.torrent', 'TO': 'out',
                '--at=PATH': 'pics/photos', 'DIRECTORY': 'pics', 'PIECE': '0', 'USER': 'alice',
                'N': '2', 'PLACE': '1', 'RATE': '9M', 'SIZE': '1G', 'TIME': '1h',
                'HOURS': '8-18', 'PATTERN': 'drafts'}[word]

    def prepare(self, command: str) -> None:
        """Undo the command, so that its next run has something to do."""
        for made in [*Path(self.bob.home).glob('out'), *Path(self.bob.home).glob('pics/* (*')]:
            shutil.rmtree(made)
        os.mkdir(self.bob.home + '/out')
        if command == 'share_additions':
            Path(self.bob.home, 'pics/photos/mine.txt').write_text('added')
        if command in OF_AUTHOR:
            watch = ' --watch' if command == 'unwatch' else ''
            self.hash = self.alice.do('share ~/pics/photos club' + watch)[0]['hash']
        for line in {'download_file': ['forget photos --at ~/out/photos'],
                     'remove': ['get club photos ~/pics/'], 'forget': ['get club photos ~/pics/'],
                     'pause': ['resume photos'], 'stop_share': ['resume photos'],
                     'resume': ['pause photos'], 'follow': ['unfollow club photos'],
                     'unfollow': ['follow club photos'], 'link': ['unlink club']}.get(command, []):
            self.bob.ask(line)

    def outcome(self, who: Client, command: str, words: List[str]) -> Tuple[Any, ...]:
        shell = self.shells[who]
        answer = json.loads(shell.run('--json', *command.split(), *words).stdout)
        if not answer['ok']:
            return 'refused', answer['error']['code']
        rows = answer['result'] if isinstance(answer['result'], list) else [answer['result'] or {}]
        if command == 'wait':  # it repeats the publisher, if that was typed
            rows = [dict(row, name=row['name'].split('/')[-1]) for row in rows]
        return ('done', [[row.get(key) for key in KEYS] for row in rows],
                sorted(glob.glob(shell.home + '/**', recursive=True)),
                [(row['path'], row['state'] == 'stopped') for row in who.do('downloads --all')])

    def cross(self, command: str, operands: List[str], option: str) -> None:
        flag, _, value = option.partition('=')
        title = (command + ' ' + flag).strip()
        who = self.alice if {command, title} & OF_AUTHOR and flag != '--local' else self.bob
        expected: Tuple[Any, ...] = ()
        for way in self.ways(who.home):
            if command.startswith('limit') and len(way) == 1:
                continue  # one word is a group, which has a limit of its own
            self.prepare(command)
            way[-1] = way[-1].replace('HASH', self.hash[:8])
            words = [part for word in operands
                     for part in (way if word == 'FILE' else [self.value(word)])]
            words += [flag] if flag else []
            words += [self.value(option if flag == '--at' else value)] if value else []
            got = self.outcome(who, command, words)
            expected = expected or got
            if got != expected:
                raise Failure('%s %s: %r, but by its name: %r' % (command, words, got, expected))
        if flag != '--home':  # whether that works depends on the computer's network
            check((expected[0] == 'refused') == (title in REFUSED), '%s: %s' % (title, expected[0]))
        self.prepare(command)
        self.bob.ask('resume photos')
        self.bob.ask('unfollow club photos')


def syntaxes(shell: Shell) -> Dict[str, List[str]]:
    found = {name: re.sub(r'\[=\w+\]|[][]', '', text[len(name):].split(': ')[0]).split()
             for name, text in shell.do('help', 'all').items()}
    return {name: words for name, words in found.items() if 'FILE' in words}


def further_copy(t: Table, bob: Shell) -> None:
    bob.do('get', 'photos', 'backup/')
    bob.do('get', 'photos', 'Renamed')
    for word in 'backup/photos', 'Renamed':
        place = os.path.join(bob.home, word)
        check(bob.do('info', word + '/')['path'] == place, 'a path implies --at: ' + word)
        os.unlink(place + '/a.txt')
        bob.do('get', word)
        check(tree(place) == tree(t.original), '`get` mends that copy')
        check('main copy' in bob.expect(5, 'revert', word, t.hash, '--local').stderr,
              'a command without --at takes no other copy for it')
    t.alice.do('share %s club' % fill(t.alice.home + '/Renamed', {'other': 1}))
    bob.expect(5, 'remove', 'Renamed', '--delete')
    check(os.path.exists(bob.home + '/Renamed/a.txt'), 'a word that names an item is no path')
    bob.do('remove', './Renamed', '--delete')
    shutil.rmtree(bob.home + '/backup')
    bob.do('forget', 'backup/photos')
    check([row['path'] for row in bob.do('downloads', '--all')] == [bob.home + '/pics/photos'],
          'only the named copies go, also one that is not there')
    inside = Shell(t.lab, 'bob')
    inside.home += '/pics/photos'
    check(inside.do('info', '.')['name'] == 'photos', '"." is a path')
    inside.expect(5, 'remove', '', '--delete')


def inside_folder(t: Table, bob: Shell) -> None:
    ways = [group + [name + '/b.txt'] for group in (['club'], [])
            for name in ('photos', 'Photos', 'alice/photos', t.hash[:8] + '/photos')]
    for way in ways:
        bob.do('get', *way, 'part/')
        check(os.listdir(bob.home + '/part/photos') == ['b.txt'], '%s is --only' % way)
        bob.do('remove', 'part/photos', '--delete')
    os.rmdir(bob.home + '/part')


def not_here(t: Table, bob: Shell) -> None:
    Path(t.alice.home, 'club').write_text('named like its group')
    version = t.alice.do('share ~/club club')[0]['hash']
    check(bob.run('get', 'club', './then', '--version', version).stderr
          == bob.run('get', 'club', 'club', './then', '--version', version).stderr,
          '--version finds the group of an item that is not here')
    check(bob.do('get', 'club', 'photos/')[0]['path'] == bob.home + '/photos/club',
          'behind an item, a word with a slash stays the destination')
    Path(t.alice.home, 'club').write_text('overwritten')
    t.alice.do('share ~/club club')
    t.shells[t.alice].do('get', 'club', './then', '--version', version)
    check(Path(t.alice.home, 'then').read_text() == 'named like its group',
          'without its group, the author gets a version that only a member has')
    t.alice.do('create_group other')
    t.alice.do('share ~/club other')
    check('name the group' in t.shells[t.alice].run('forget', './club').stderr, 'two items there')
    check(t.alice.do('info other ~/club')['group'] == 'other', 'a path in two groups needs one')


def main() -> None:
    with Lab() as lab:
        t = Table(lab)
        bob = t.shells[t.bob]
        commands = syntaxes(bob)
        check(len(commands) > 30, '%d commands name an item' % len(commands))
        further_copy(t, bob)
        inside_folder(t, bob)
        # These two change what Bob's copy is, so they come last.
        for command in sorted(commands,
                              key=lambda name: (name == 'unpublish', name == 'share_additions')):
            words = [word for word in commands[command] if word != 'GROUP']
            operands = [word for word in words if word[0] != '-'
                        and (command, word) != ('contents', 'INSIDE')]
            for option in [''] + [word for word in words if word[0] == '-']:
                t.cross(command, operands, option)
                if 'TO' in operands:
                    t.cross(command, ['FILE'], option)
        not_here(t, bob)
        t.bob.do('whoami')  # --plain ends with the status of its last line


run(main)
