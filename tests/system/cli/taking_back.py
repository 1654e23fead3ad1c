#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""What a terminal says of an older copy, of taking an item back, and of leaving a group."""
import os
import pty
import re
import shlex
import signal
import subprocess
from pathlib import Path

from clientlib import (DEADLINE, Client, Failure, HomeLab, Lab, check, engine_of, freeze,
                       make_file, run, wait_for)
from shelllib import Shell, converse


def said(shell: Shell, *words: str, status: int = 0) -> str:
    code, text = converse(shell.program + list(words), shell.home, shell.environment, {})
    print('$ %s\n%s' % (' '.join(words), text))
    if code != status:
        raise Failure('%s ends with %d' % (words, code))
    return ' '.join(text.split())


def add_photo(shell: Shell, name: str) -> None:
    Path(shell.home, 'my album').mkdir(exist_ok=True)
    Path(shell.home, 'my album', name).write_text(name * 4000)


def stop(shell: Shell) -> None:
    shell.expect(0, 'quit')
    wait_for(lambda: not engine_of(shell.state), 'the engine to end')


def missing_author(ann: Shell, eve: Shell) -> None:
    def come_back_later() -> str:
        eve.expect(7, '--timeout', '3', 'get', 'my album')
        ann.expect(0, '--background')
        return ''
    status, waiting = converse(eve.program + ['get', 'my album'], eve.home, eve.environment,
                               {'2 of 3': come_back_later}, ending=rb'is online\.')
    print(waiting)
    check(status == 0 and 'my album: 2 of 3 files are downloaded. The rest (new.jpg) comes when '
          'ann is online.' in waiting, 'get says what it awaits')
    check(waiting.count('2 of 3') == 1, 'and says it once')


def older_copy(ann: Shell, bob: Shell, eve: Shell) -> None:
    for name in 'a.jpg', 'b.jpg':
        add_photo(ann, name)
    ann.do('share', 'my album')
    advice = said(bob, 'get', 'my album').partition('For later changes: p2ptui ')[2]
    check(advice.startswith('follow '), 'the first get of a folder names follow')
    wait_for(lambda: 'follow' not in said(bob, 'get', 'my album'), 'a later one that does not')

    add_photo(ann, 'new.jpg')
    ann.do('share', 'my album')
    wait_for(lambda: re.search(r', old, update: [\d.]+ KiB, 1 new', said(bob, 'ls')),
             'an old copy')
    check(said(bob, 'ls').count('update') == 1, 'that is said once')
    check('a.jpg 20 KiB, not here' not in said(bob, 'ls', 'my album'), 'nor are its files absent')

    stop(ann)
    missing_author(ann, eve)
    said(bob, *shlex.split(advice))
    wait_for(Path(bob.home, 'my album', 'new.jpg').exists, 'the advised follow to bring the photo')


def small_answers(ann: Shell, bob: Shell) -> None:
    check('there is no group clb, and' in said(bob, 'follow', 'clb', '--once', status=5)
          and 'no group' not in said(bob, 'follow', 'club', 'clb', '--once', status=5),
          'the only word of follow may be a mistyped group')
    check(said(ann, 'changes', 'my album') == 'There are no changes.'
          and 'SIZE' in ann.run('changes', 'my album').stdout, 'only a pipe gets an empty table')
    Path(ann.home, 'notes').mkdir()
    for name in 'public', 'secret', '.p2pignore':
        Path(ann.home, 'notes', name).write_text('secret\n')
    shared = said(ann, 'share', 'notes')
    check(shared.count('secret') == 1 and '(junk' not in shared, 'what is ignored is named once')


def taking_back(ann: Shell, bob: Shell) -> None:
    for word in 'delete', 'rm':
        text = said(ann, word, 'my album', status=2)
        check(all(way in text for way in ("'unpublish'", "'remove'", "'unshare'"))
              and 'delete_group' not in text, word + ' shows the ways to stop')
    check('delete_group' in said(ann, 'delete', 'group', 'club', status=2), 'unless it is a group')
    check("'rm group'" in said(ann, 'rm', 'group', status=2), 'the words are quoted as typed')

    ann.do('wait', 'my album', '--copies', '3')
    check(re.search('No copy is deleted: (bob and eve|eve and bob) keep it',
                    said(ann, 'unpublish', 'my album')), 'unpublish says who keeps a copy')
    check(Path(bob.home, 'my album', 'a.jpg').exists(), 'and he does')
    for name in 'only here', 'piped':
        Path(ann.home, name).write_text(name)
        ann.do('share', name)
    check('whoever downloaded it' in said(ann, 'unpublish', 'only here'), 'it invents no holder')
    check_silent(ann.expect(0, 'unpublish', 'piped'))


def replacing_without_a_copy(ann: Shell) -> None:
    for place in 'old', 'new':
        Path(ann.home, place, 'trip').mkdir(parents=True)
        Path(ann.home, place, 'trip', 'a.txt').write_text(place)
    ann.do('share', 'old/trip')
    ann.do('remove', 'trip', '--delete')
    text = said(ann, 'share', 'new/trip', '--replace')
    check('replaces the listed version' in text and 'another computer' not in text,
          'no second computer is blamed')
    check('Junk' in ann.run('info', 'trip').stdout and 'Hole punches' in ann.run('whoami').stdout,
          'a pipe has the same labels as a terminal')


def check_silent(done: 'subprocess.CompletedProcess[str]') -> None:
    check(done.stdout + done.stderr == '', 'a pipe gets no sentence')


def leaving(lab: HomeLab, ann: Shell, bob: Shell, eve: Shell) -> None:
    check_silent(ann.expect(0, 'transfer_group', 'club', 'eve'))
    check('still uses' not in said(eve, 'transfer_group', 'club', 'ann'), 'eve hosts nothing')
    way = r"still uses the tracker on this computer\. To move it, a member .*? " \
          r"runs '(.*?)'\. Then the owner runs '(.*?)'"
    check(re.search(way, said(ann, 'transfer_group', 'club', 'bob')), 'handing over tells of it')
    advice = re.search(way, said(ann, 'leave', 'club'))
    if advice is None:
        raise Failure('leaving does not tell of the tracker')
    started = said(bob, *advice[1].split())
    check('Your password comes to this tracker when' in started
          and bob.do('host')['password_here'] == 'no', 'a terminal explains what a script gets')
    line = re.findall(r'p2p:\S+', started)[0]
    address = line[len('p2p:'):].partition('/')[0]
    check('uses the tracker %s now' % address
          in said(bob, *advice[2].replace('TRACKER', line).split()),
          "the members' address is named")
    wait_for(lambda: address in eve.run('--json', 'list_groups').stdout, 'eve to follow the move')
    lab.operate(ann, 'stop')
    check('still uses' not in said(eve, 'leave', 'club'), "the group works without ann's tracker")


def removing_oneself(lab: Lab, owner: Client) -> None:
    admin = lab.member('dan', 'lab', owner)
    owner.do('set_role lab dan admin')
    check(admin.ask('remove_member lab dan')['ok'], 'an admin may remove himself')


def own_withdrawal(lab: Lab, owner: Client) -> None:
    member = lab.member('ida', 'lab', owner)
    owner.do('share %s lab' % make_file(lab.path('draft'), 9))
    member.do('get lab draft')
    owner.do('unpublish lab draft')
    wait_for(lambda: 'by cleo, says the tracker' in member.log(), 'ida to be told who it was')
    wait_for(lambda: not owner.do('list'), 'the end of the share')
    check('says the tracker' not in owner.log(), 'cleo is not told what she did')


def interrupted(lab: Lab, owner: Client) -> None:
    """A terminal first asks who has copies, and the frozen tracker keeps that waiting."""
    owner.do('share %s lab' % make_file(lab.path('kept'), 9))
    shell = Shell(lab, owner.name)
    master, terminal = pty.openpty()
    freeze(lab.tracker.process)
    with subprocess.Popen(['env', '--default-signal', *shell.program, 'unpublish', 'lab', 'kept'],
                          env=shell.environment, stdin=subprocess.DEVNULL,
                          stdout=terminal) as process:
        try:
            wait_for(lambda: 'command COPIES' in owner.log(), 'the question')
            process.send_signal(signal.SIGINT)
            process.wait(DEADLINE)
        finally:
            lab.tracker.process.send_signal(signal.SIGCONT)
    os.close(master)
    os.close(terminal)
    owner.do('ls lab')
    check('UNPUBLISH' not in owner.log().partition('command CANCEL')[2],
          'nothing is unpublished after Ctrl-C')


def author_has_left(lab: Lab, owner: Client, gil: Shell) -> None:
    author = lab.member('fay', 'lab', owner)
    fay = Shell(lab, 'fay')

    def share_album() -> None:
        fay.do('share', 'my album')
        gil.do('ls', '--fresh')
        owner.do('ls lab --fresh')

    for name in 'a.jpg', 'b.jpg':
        add_photo(fay, name)
    share_album()
    check('Repeat' not in said(gil, 'get', 'my album/a.jpg'), 'one file is what he asked for')
    add_photo(fay, 'c.jpg')
    share_album()
    check('Repeat the command' in said(gil, 'get', 'my album'), 'an update keeps the choice')
    check('Repeat' not in said(gil, 'get', 'my album')
          and Path(gil.home, 'my album', 'c.jpg').exists(), 'and the same command brings the rest')
    add_photo(fay, 'new.jpg')
    share_album()
    owner.do('get lab "my album"')
    author.do('leave_group lab')
    wait_for(lambda: any((row['name'], row['publisher']) == ('my album', 'cleo')
                         for row in gil.do('ls')), 'cleo to sign it')
    advice = said(gil, 'get', 'my album', status=6).partition('another path: p2ptui ')[2]
    said(gil, *shlex.split(advice))
    check(Path(gil.home, 'from-cleo', 'my album', 'new.jpg').exists()
          and not Path(gil.home, 'my album', 'new.jpg').exists(), 'the advice makes a second copy')


def two_groups_of_one_name(gil: Shell) -> None:
    with Lab() as other:
        gil.do('join', other.member('joe', 'lab').do('invite lab')['line'])
        gil.do('follow', 'lab@joe')
        check('Auto-download: lab@joe' in said(gil, 'status', 'lab@joe'), 'status names the owner')
        check('Auto-download: lab@127.0.0.1' in gil.run('status', 'lab@joe').stdout,
              'a pipe keeps the label')


def owner_joins(lab: Lab, owner: Client) -> None:
    """He first hears of his group's new member while he joins another group."""
    hal = Shell(lab, 'hal')
    hal.do('-t', '127.0.0.1:%d' % lab.tracker.port, 'register', 'hal')
    hal.do('create_group', 'own')
    Shell(lab, 'ivy').do('join', hal.do('invite')['line'], 'ivy')
    check('only owner' not in said(hal, 'join', owner.do('invite lab')['line']),
          'join does not warn of another group')


def login_without_tracker(lab: Lab) -> None:
    new = Shell(lab, 'new')
    del new.environment['P2PTUI_PASSWORD']
    check(said(new, 'login', 'gil', status=3).startswith('p2ptui: no tracker is known'),
          'that comes before the question for a password')


def main() -> None:
    with Lab() as small:
        os.environ['P2P_TRACE'] = 'engine'
        owner = small.member('cleo', 'lab')
        del os.environ['P2P_TRACE']
        removing_oneself(small, owner)
        own_withdrawal(small, owner)
        interrupted(small, owner)
        small.member('gil', 'lab', owner)
        gil = Shell(small, 'gil')
        author_has_left(small, owner, gil)
        two_groups_of_one_name(gil)
        owner_joins(small, owner)
        login_without_tracker(small)
    with HomeLab() as lab:
        ann, bob, eve = (Shell(lab, name) for name in ('ann', 'bob', 'eve'))
        try:
            for words in ('host', 'start'), ('register', 'ann'), ('create_group', 'club'):
                ann.do(*words)
            for shell, name in (bob, 'bob'), (eve, 'eve'):
                shell.do('join', ann.do('invite')['line'], name)
            for shell in ann, bob, eve:
                shell.expect(0, '--background')
            older_copy(ann, bob, eve)
            small_answers(ann, bob)
            taking_back(ann, bob)
            replacing_without_a_copy(ann)
            leaving(lab, ann, bob, eve)
        finally:
            for shell in ann, bob:
                lab.operate(shell, 'stop')


run(main)
