#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Shell commands complain only of what is true now, and what they advise works."""
import os
import re
import shlex
import signal

from clientlib import Client, Lab, check, make_file, run, sha256, wait_for
from placelib import fill, tree
from shelllib import Shell


def said(shell: Shell, status: int, *words: str) -> str:
    done = shell.expect(status, *words)
    return ' '.join((done.stdout + done.stderr).split())


def tracker_not_asked_yet(lab: Lab, anna: Client, bob: Client, shell: Shell) -> None:
    anna.do('upload_file %s club' % make_file(lab.path('film'), 3000000))
    anna.do('limit up 50K')
    bob.do('follow club')
    wait_for(lambda: (bob.transfer('film') or {}).get('have'), 'a part of the film')
    bob.stop()
    anna.stop()
    lab.tracker.process.send_signal(signal.SIGSTOP)  # so each command comes before its answer
    try:
        for words in ['list'], ['downloads'], ['why', 'club', 'film'], ['info', 'club', 'film']:
            text = said(shell, 0, *words)
            check(not re.search('be reached|not answered', text), '%s says: %s' % (words, text))
        check('connecting to the tracker' in text, 'the wait has its true reason')
    finally:
        lab.tracker.process.send_signal(signal.SIGCONT)
    check('answered' not in said(shell, 0, 'follows'), 'no rule blames the tracker')
    lab.tracker.stop()
    bob.start()
    wait_for(lambda: 'not answered since' in str(bob.transfer('film')['reason']),
             'a tracker that is off to be named')


def filed_away(lab: Lab, anna: Client, bob: Client, shell: Shell) -> None:
    anna.do('upload_file %s club' % make_file(lab.path('ticket'), 100))
    for name in 'album', 'scans':
        anna.do('upload_file %s club' % fill(lab.path(name), {'a': 1000, 'b': 2000}))
    for name in 'one', 'two':
        anna.do('upload_file %s club' % make_file(lab.path(name), 400000, name))
    bob.stop()
    for name in 'ticket', 'album', 'scans':
        shell.expect(0, 'get', 'club', name)
    for name in 'ticket', 'album', 'scans/a':
        os.rename(os.path.join(shell.home, name), lab.path('filed-' + os.path.basename(name)))
    anna.do('limit up 300K')  # a download outlasts the look at all places
    for name in 'one', 'two':
        text = said(shell, 0, 'get', 'club', name)
    check(not re.search('ticket|album|scans', text), 'a later download says: ' + text)
    check('unavailable' in shell.do('why', 'club', 'ticket')['reason'], 'its own row still tells')


def pause_for_all(lab: Lab, anna: Client, bob: Client, shell: Shell) -> None:
    check('warnings' not in bob.ask('pause'), 'without a rule there is nothing to add')
    bob.do('follow club')
    check(bob.ask('pause')['warnings'] == ['auto_download'], 'a script is told')
    check(re.search("Auto-download goes on.*'follows'.*'unfollow'", said(shell, 0, 'pause'))
          and 'club' in said(shell, 0, 'follows'), 'and so is a person')
    shell.expect(0, 'unfollow', 'club')
    check('Auto-download' not in said(shell, 0, 'pause'), 'the advice ends it')


def misspelt(lab: Lab, anna: Client, bob: Client, shell: Shell) -> None:
    for name in 'song1', 'song2':
        anna.do('upload_file %s club' % make_file(lab.path(name), 10, name))
    shell.expect(0, 'get', 'song1')
    for command in 'info', 'pause', 'resume', 'unshare', 'why', 'verify', 'forget':
        for group in [], ['club']:
            check('did you mean song1?' in said(shell, 5, command, *group, 'snog1'), command)
    for name in 'song2', 'nothing':
        check('did you mean' not in said(shell, 5, 'info', name), name + ' is no typing error')
    check("did you mean 'downloads'" in said(shell, 2, 'transfers'), "the screen's word leads on")
    check('and a slash' in said(shell, 5, 'get', 'song1', 'song2', 'new'), 'a new directory')
    shell.expect(0, 'get', 'song1', 'song2', 'new/')


def damaged(lab: Lab, anna: Client, bob: Client, shell: Shell) -> None:
    song, album = make_file(lab.path('my song'), 100000), fill(lab.path('album'), {'a': 9, 'b': 0})
    good, good_album = sha256(song), tree(album)
    for path in song, album:
        anna.do('upload_file "%s" club' % path)
        shell.expect(0, 'get', 'club', os.path.basename(path))
    os.mkdir(lab.path('backup'))
    shell.expect(0, 'get', 'club', 'my song', lab.path('backup') + '/')
    for copy in os.path.join(shell.home, 'my song'), lab.path('backup', 'my song'):
        make_file(copy, 100000, 'other')
        error = shell.run('get', 'club', 'my song', os.path.dirname(copy) + '/').stderr
        check("'verify --repair'" in error, 'get says: ' + error)
        place = re.search('add (--at .*) to that command', error)
        shell.expect(0, 'verify', 'club', 'my song', '--repair',
                     *shlex.split(place[1] if place else ''))
        check(sha256(copy) == good, 'and that mends the copy')

    owner = Shell(lab, 'anna')
    for harm, words in ((lambda: make_file(song, 100000, 'other'), ['my song']),
                        (lambda: make_file(song, 5), ['my song', '--repair']),
                        (lambda: os.unlink(album + '/b'), ['album'])):
        harm()
        error = owner.run('verify', 'club', *words).stderr
        advice = re.search(r"a copy, (?:'|\( )(revert .*?)(?:'| \)) brings back", error)
        check(advice, 'verify says of an original: ' + error)
        owner.expect(0, '-c', advice[1])
        check(sha256(song) == good and tree(album) == good_album, 'and that mends it')


def wrong_setting(lab: Lab, anna: Client, bob: Client, shell: Shell) -> None:
    def configure(text: str) -> None:
        with open(lab.config, 'w') as f:
            f.write(text)

    for text in 'limit.up = fast\n', 'tracker = p2p:cut\n', 'no setting\n':
        configure(text)
        shell.expect(2, 'list')
        for words in ['help'], ['--help'], ['help', 'get'], ['--version'], ['-c', 'help']:
            check(shell.expect(0, *words).stdout, '%s works with %r' % (words, text))
    shell.expect(0, 'quit')
    wait_for(lambda: bob.process.poll() is not None, 'the engine to end')
    shell.expect(0, 'quit')
    configure('limit.up = fast\nlook.theme = none such\nlimit.down = 1M\n')
    shell.expect(2, 'set', 'limit.up')
    shell.expect(2, '-c', 'help', '-c', 'list')
    shell.expect(0, *re.search("run '(unset limit.up)'", said(shell, 2, 'list'))[1].split())
    shell.expect(0, 'set', 'look.theme', 'dark')
    check('1M' in said(shell, 0, 'set', 'limit.down'), 'the file is mended, and keeps the rest')


def main() -> None:
    for part in (tracker_not_asked_yet, filed_away, pause_for_all, misspelt, damaged,
                 wrong_setting):
        with Lab() as lab:
            anna = lab.member('anna', 'club')
            part(lab, anna, lab.member('bob', 'club', anna), Shell(lab, 'bob'))


run(main)
