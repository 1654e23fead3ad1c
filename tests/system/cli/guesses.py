#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A newcomer's first guesses work, or the answer names what he needs."""
import os
import re
import shlex
from pathlib import Path

from clientlib import Lab, check, run, wait_for
from placelib import fill, tree
from shelllib import Shell, converse

LONG = 'A film with a name that is longer than that of any group can be, by a good deal.mkv'
LATIN = os.fsdecode(b'caf\xe9.jpg')


def names(rows: list) -> list:
    return sorted(row['name'] for row in rows)


def shared(alice: Shell, *words: str) -> list:
    return [answer['result'][0]['name'] for answer in alice.answers('share', *words)]


def share(alice: Shell) -> None:
    fill(alice.home, dict.fromkeys(['a.jpg', 'b.jpg', 'c.jpg', LONG, 'photos/a.jpg',
                                    'photos/z.jpg', 'photos/2026/d.jpg', 'first/x', 'second/y',
                                    'CLUB/x', 'left/x', 'work/x', '-d.jpg', "it's mine"], 10))
    Path(alice.home, LATIN).write_text('Latin-1')
    check(shared(alice, 'a.jpg', 'b.jpg') == ['a.jpg', 'b.jpg'], 'two files, and no group')
    check(shared(alice, 'c.jpg', LONG, 'photos/') == ['c.jpg', LONG, 'photos'], 'a final slash')
    check(len(shared(alice, 'a.jpg', LATIN)) == 2, 'a name that is not UTF-8')
    check(shared(alice, 'first', 'second') == ['first', 'second'], 'two directories')
    alice.do('create_group', 'left')
    alice.do('-c', 'delete_group left')
    for words, text in ((['a.jpg', 'CLUB'], 'add the name of a group'),
                        (['a.jpg', 'left'], 'add the name of a group'),
                        (['a.jpg', 'work'], 'add the name of a group'),
                        (['a.jpg', 'b.jpg', '64K'], 'add the name of a group'),
                        (['a.jpg', 'b.jpg', '--as', 'x'], 'only one PATH')):
        check(text in alice.expect(2, 'share', *words).stderr, '%s: %s' % (words, text))
    for words in ['club', '512'], ['64K'], ['club', '3M']:
        check('piece size' in alice.expect(5, 'share', 'a.jpg', *words).stderr,
              '%s has the status of an unknown group, as in release 0.4' % words)


def got(bob: Shell, *words: str, status: int = 0) -> list:
    answers = bob.answers('get', *words, status=status)
    files = tree(os.path.join(bob.home, words[-1]))
    return [[answer['ok'] for answer in answers], sorted(files)]


def get_several(bob: Shell) -> None:
    both = [[True, True], ['a.jpg', 'b.jpg']]
    check(got(bob, 'a.jpg', 'b.jpg', 'one/') == both, 'two items')
    check(got(bob, 'club', 'a.jpg', 'b.jpg', 'two/') == both, 'with their group')
    check(got(bob, 'club', 'a.jpg', 'three/') == [[True], ['a.jpg']], 'a group stays the group')
    for words, worked in (['none', 'a.jpg'], [False, True]), (['a.jpg', 'none'], [True, False]):
        check(got(bob, *words, words[0] + '-first/', status=5) == [worked, ['a.jpg']],
              'an unknown name does not stop the other one')
    check(got(bob, LONG, 'missing', 'c.jpg', 'four/', status=5)
          == [[True, False, True], [LONG, 'c.jpg']], 'a failure stops nothing')
    check(got(bob, LATIN, 'a.jpg', 'five/')[0] == [True, True], 'a name that is not UTF-8')
    for status, group in (5, []), (2, ['club']):
        said = bob.expect(status, 'get', *group, 'a.jpg', 'b.jpg', 'c.jpg').stderr
        check('end with a directory' in said, 'a forgotten directory is named')


def get_two(alice: Shell, bob: Shell) -> None:
    shared(alice, './-d.jpg', "it's mine")
    for n, words in enumerate((['a.jpg', 'b.jpg'], ['club', 'a.jpg', 'b.jpg'],
                               ['a.jpg', 'alice/b.jpg'], ['a.jpg', 'photos/z.jpg'],
                               ['a.jpg', 'photos/2026/d.jpg'], ['--', '-d.jpg', "it's mine"])):
        home, bob.home = bob.home, os.path.join(bob.home, 'two-items-%d' % n)
        os.mkdir(bob.home)
        said = bob.expect(2, 'get', *words).stderr
        check(not os.listdir(bob.home), '%s is refused' % words)
        both, one = (shlex.split(''.join(form)) for form in
                     re.findall(r"run (?:'(get [^']*)'|\( (get .*?) \))", said))
        first, last = words[-2], words[-1].removeprefix('alice/')
        bob.expect(0, *both)
        check(tree(bob.home) == {name: tree(alice.home)[name] for name in (first, last)},
              'one advised command downloads both')
        bob.home += '-renamed'
        os.mkdir(bob.home)
        bob.expect(0, *one)
        check(tree(bob.home) == {words[-1]: tree(alice.home)[first]}, 'the other renames')
        bob.home = home
    bob.expect(2, '-c', 'get club a.jpg b.jpg')
    for words in ['a.jpg', 'a.jpg'], ['club', 'b.jpg', 'b.jpg'], ['c.jpg', 'photos/new.jpg']:
        bob.do('get', *words)
    check('warning' not in bob.expect(0, 'get', 'c.jpg', 'copy.jpg').stderr, 'a new name is fine')


def inside(bob: Shell) -> None:
    listed = bob.do('contents', 'club', 'photos')
    for words in ['photos'], ['photos/'], ['alice/photos'], ['club', 'photos']:
        check(bob.do('ls', *words) == listed, 'ls %s is contents' % words)
    check(bob.do('ls', 'photos/2026') == bob.do('contents', 'club', 'photos', '2026'), 'inside it')
    bob.do('get', 'photos/a.jpg')
    check(list(tree(bob.home + '/photos')) == ['a.jpg'], 'FOLDER/FILE is --only')
    check(got(bob, 'photos/z.jpg', 'photos/2026/', 'six/')
          == [[True, True], ['photos/2026/d.jpg', 'photos/z.jpg']], 'several of them')
    check('none.jpg' in bob.expect(5, 'get', 'photos/none.jpg').stderr, 'a missing file is named')


def misspelt(bob: Shell) -> None:
    for words in ('get phtos', 'get club Potos', 'get pho', 'ls phtos', 'versions phtos',
                  'copies club photso', 'wait phtos'):
        check('did you mean photos?' in bob.expect(5, *words.split()).stderr, words)
    for words, meant in (('get photos/z.jgp', 'z.jpg'), ('get photos/2026/d.jp', 'd.jpg'),
                         ('ls photos/2062', '2026')):
        check('did you mean %s?' % meant in bob.expect(5, *words.split()).stderr, words)
    for name in 'nothing', 'photos/nothing':
        check('did you mean' not in bob.expect(5, 'get', name).stderr, 'no far guess')
    answer, = bob.answers('ls', 'nothing', status=5)
    check(answer['command'] == 'list_files', 'ls fails as ls')
    check('no group club/,' in bob.expect(5, 'ls', 'club/').stderr, 'with the word as it was typed')
    for typed, meant in ('send', 'share'), ('receive', 'get'), ('GTE', 'get'):
        check("did you mean '%s'" % meant in bob.expect(2, typed, 'a.jpg').stderr, typed)
    # The counts of copies may still change between two lists.
    wait_for(lambda: bob.do('Ls', 'club') == bob.do('ls', 'club')
             == bob.do('-c', 'LIST_FILES club'), 'the same list in any case of letters')
    check(bob.do('Tracker', 'CERT') == bob.do('tracker', 'cert'), 'commands ignore case')
    check('2026' in bob.expect(5, 'Get', '2026').stderr, 'also before a number')
    for words in [], ['get']:
        check(bob.expect(0, *words, '-h').stdout == bob.expect(0, *words, '--help').stdout, '-h')


def two_groups(bob: Shell) -> None:
    bob.do('create_group', 'second')
    fill(bob.home, dict.fromkeys(['a.jpg', 'b.jpg', 'private/x'], 10))
    check('is a path' in bob.expect(2, 'share', 'a.jpg', 'private').stderr, 'it may be a group')
    check('(club, second)' in bob.expect(2, 'share', 'a.jpg', 'b.jpg').stderr, 'none is chosen')
    check('z.jpg' in names(bob.do('ls', 'photos')), 'ls finds the group of a folder')


def advice(alice: Shell, bob: Shell) -> None:
    """No name in an advised command passes for an option or a port."""
    def advised(shell: Shell, *words: str) -> list:
        said = converse(shell.program + list(words), shell.home, shell.environment, {})[1]
        return shlex.split(re.search('(?:run|shared): p2ptui (.*)', said)[1])
    for group, item in ('2026', '2027'), ('-cquit', 'two\nlines'):
        alice.do('-c', 'create_group ' + group)
        listing = advised(bob, 'join', alice.do('-c', 'invite ' + group)['line'])
        Path(alice.home, item).write_text(item)
        get = advised(alice, 'share', '--', './' + item, group)
        wait_for(lambda: group in [row['group'] for answer in bob.answers(*listing)
                                   for row in answer['result']], '%s to list the item' % listing)
        check(Path(bob.do(*get)[0]['path']).read_text() == item, '%s downloads it' % get)


def main() -> None:
    with Lab() as lab:
        founder = lab.member('alice', 'club')
        lab.member('bob', 'club', founder)
        alice, bob = Shell(lab, 'alice'), Shell(lab, 'bob')
        for shell in alice, bob:
            shell.program += ['--set', 'share.run-on=off']  # the clients are the engines
        owner = lab.member('carol', 'work')
        alice.do('join', owner.do('invite work')['line'])
        owner.do('remove_member work alice')
        wait_for(lambda: len(alice.do('mygroups')) == 1, 'alice to have one group again')
        share(alice)
        get_several(bob)
        inside(bob)
        misspelt(bob)
        lab.member('dora', 'club', founder)
        get_two(alice, Shell(lab, 'dora'))
        two_groups(bob)
        advice(alice, bob)


run(main)
