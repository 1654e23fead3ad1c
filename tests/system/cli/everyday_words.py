#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""What a new user types on a terminal: everyday words, pauses, short tables and searches."""
import os
import re
import shlex
from pathlib import Path

from clientlib import HomeLab, check, engine_of, make_file, run, wait_for
from shelllib import Shell, converse


def said(shell: Shell, line: str, status: int = 0) -> str:
    code, text = converse(shell.program + shlex.split(line), shell.home, shell.environment, {}, 80)
    print('$ %s\n%s' % (line, text))
    check(code == status, '%s ends with %d' % (line, status))
    return text


def advised(shell: Shell, line: str, status: int = 2) -> list[str]:
    """The commands that the error names."""
    return re.findall(r"'([^']*)'", ' '.join(said(shell, line, status).split()))[1:]


def everyday_words(bob: Shell) -> None:
    for word in 'pause', 'resume':
        check(advised(bob, word + ' all', 5) == [word + ' --all'], 'the option is named')
    check(advised(bob, 'stop') == ['pause --all', 'unshare', 'quit'], 'three ways to stop')
    check(advised(bob, 'update') == ['get', 'follow', 'share'], 'three ways to update')
    check(advised(bob, 'kick ann')[0] == 'remove_member', 'kick leads to remove_member')
    for rate in '1M', 'paused', 'off':
        commands = re.findall(r"'([^']*)'", said(bob, 'limit ' + rate, 2))
        check(commands == ['limit up ' + rate, 'limit down ' + rate], 'both directions')
        for command in commands:
            said(bob, command)
    check(bob.do('limits') == [], 'the advice for "off" removes the limits')


def pauses(ann: Shell) -> None:
    for pause, resume in ('pause --all', 'resume --all'), ('limit up paused', 'limit up none'):
        said(ann, pause)
        for command in 'ls', 'downloads':
            text = said(ann, command)
            check('sharing' not in text and re.search('album .* paused', text), 'it is paused')
        check(ann.do('ls')[0]['state'] == 'sharing', 'a script gets the same state as before')
        text = said(ann, 'resume' if '--all' in pause else 'resume --all')
        check('Resumed' not in text and 'Transfers wait' in text, 'the pause remains')
        said(ann, resume)
        check('sharing' in said(ann, 'ls'), 'it is shared again')


def searches(bob: Shell) -> None:
    def found(text: str) -> list[str]:
        return [row['name'] for row in bob.do('search', '--inside', *text.split())]
    check(found('beach sunset') == found('SUNSET beach') == ['album/beach/sunset.jpg'],
          'the words may be in the directory and in the name')
    check(found('beach dog') == ['album/dog at the beach.jpg'], 'a name with all words comes first')
    check(found('beach moon') == [], 'every word must be in the path')


def short_tables(bob: Shell) -> None:
    bob.do('get', 'album/beach/sunset.jpg', './')
    check('1 of 3 files' in said(bob, 'ls'), 'ls counts the files of a partial copy')
    bob.do('follow', 'club', 'album')
    wait_for(lambda: 'of 3 files' not in said(bob, 'ls') and not bob.do('follows')[0]['pending'],
             'follow to fetch the rest')
    check(said(bob, 'follows').split()[:4] == ['GROUP', 'NAME', 'INTO', 'club'], 'no empty column')
    bob.do('follow', 'club', '--into', 'a directory with a long name', '--keep', '--max', '1G')
    for command, counter in (('follows', 'COPIES'), ('whoami', 'Handshakes'),
                             ('info album', 'Piece')):
        text = said(bob, command)
        check(counter not in text and max(map(len, text.splitlines())) < 80, command + ' is short')
        check(counter in bob.run(*command.split()).stdout, 'a pipe gets all of it')
    check('1.0 GiB' in said(bob, 'follows'), 'an option that is in use is shown')
    bob.do('share', make_file(os.path.join(bob.home, '0'), 10), 'club')
    check(re.search(r'Name +0\s', said(bob, 'info club 0')), 'a name is no empty counter')
    bob.do('unpublish', 'club', '0')


def symbolic_link(lab: HomeLab, shell: Shell) -> None:
    def publish(name: str, files: int) -> None:
        Path(shell.home, 'album', name).write_text(name)
        wait_for(lambda: ann.do('ls club')[0]['files'] == files, 'the watch to publish')
    shell.expect(0, 'quit')
    wait_for(lambda: not engine_of(shell.state), 'the engine to end')
    ann = lab.client('ann')
    publish('new.jpg', 4)
    os.symlink('/etc', shell.home + '/album/link to docs')
    wait_for(lambda: 'Not shared: album/link to docs, a symbolic link' in ann.log(), 'the notice')
    check(said(shell, 'status').startswith('No problems. '), 'a note is no problem')
    ann.stop()
    ann.start()
    publish('newer.jpg', 5)
    wait_for(lambda: any('link to docs' in row['message'] for row in ann.do('status')), 'the note')
    check(ann.log().count('link to docs') == 1, 'a restart does not repeat the notice')


def main() -> None:
    with HomeLab() as lab:
        ann, bob = Shell(lab, 'ann'), Shell(lab, 'bob')
        os.makedirs(ann.home + '/album/beach')
        for seed, name in enumerate(('beach/sunset.jpg', 'beach/dog.jpg', 'dog at the beach.jpg')):
            make_file(ann.home + '/album/' + name, 100000, seed)
        try:
            for words in ('host', 'start'), ('register', 'ann'), ('create_group', 'club'):
                ann.do(*words)
            bob.do('join', ann.do('invite')['line'], 'bob')
            for shell in ann, bob:
                shell.expect(0, '--background')
            ann.do('share', 'album', '--watch')
            everyday_words(bob)
            pauses(ann)
            searches(bob)
            short_tables(bob)
            symbolic_link(lab, ann)
        finally:
            lab.operate(ann, 'stop')


run(main)
