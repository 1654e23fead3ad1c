#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""On a terminal the commands of the short help answer in sentences; a pipe gets what it got."""
import fcntl
import os
import pty
import re
import select
import struct
import subprocess
import termios
from pathlib import Path
from typing import Callable, Dict, List, Optional, Set

from clientlib import DEADLINE, Failure, HomeLab, check, engine_of, run, wait_for
from placelib import fill
from shelllib import Shell

STYLE = re.compile(r'\x1b\[[0-9;]*m')
MARKED = 'a *b* `c` {d}.txt'
LOOKS: List[Dict[str, str]] = [{}, {'NO_COLOR': '1', 'LC_ALL': 'C'}, {'TERM': 'dumb'}]
answered: Set[str] = set()


def final_lines(raw: str) -> List[str]:
    """What stays on a terminal that never wraps."""
    lines, column = [''], 0
    for part in re.findall(r'\x1b\[[KA]|.', STYLE.sub('', raw), re.S):
        if part == '\n':
            lines.append('')
        elif part == '\r':
            column = 0
        elif part == '\x1b[K':
            lines[-1] = lines[-1][:column]
        elif part == '\x1b[A':
            check(lines.pop() == '', 'a line that is left was erased')
        else:
            lines[-1] = lines[-1][:column] + part + lines[-1][column + 1:]
            column += 1
    return [line.rstrip() for line in lines]


class Terminal:
    """One command on a terminal of that width."""

    def __init__(self, shell: Shell, *words: str, columns: int = 80,
                 look: Optional[Dict[str, str]] = None) -> None:
        self.master, terminal = pty.openpty()
        self.words, self.columns, self.seen = words, columns, b''
        self.environment = {**shell.environment, 'TERM': 'xterm', 'NO_COLOR': '', **(look or {})}
        fcntl.ioctl(terminal, termios.TIOCSWINSZ, struct.pack('4H', 24, columns, 0, 0))
        self.process = subprocess.Popen(shell.program + list(words), cwd=shell.home,
                                        env=self.environment, stdin=terminal, stdout=terminal,
                                        stderr=terminal, start_new_session=True)
        os.close(terminal)

    def read_until(self, is_done: Callable[[str], object]) -> bool:
        while not is_done(STYLE.sub('', self.seen.decode(errors='replace'))):
            if not select.select([self.master], [], [], DEADLINE)[0]:
                raise Failure('%s waits after %r' % (self.words, self.seen))
            try:
                self.seen += os.read(self.master, 65536)
            except OSError:  # the program has closed the terminal
                return False
        return True

    def shows(self, pattern: str) -> None:
        check(self.read_until(lambda seen: re.search(pattern, seen, re.S)),
              '%s shows %s in %r' % (self.words, pattern, self.seen[-300:]))

    def ends(self, pattern: str, status: int = 0) -> str:
        self.read_until(lambda seen: False)
        os.close(self.master)
        raw = self.seen.decode()
        lines = final_lines(raw)
        print('\n'.join(['$ ' + ' '.join(self.words)] + lines))
        check(self.process.wait(DEADLINE) == status, 'it ends with %d' % status)
        said = ' '.join(' '.join(lines).split())
        check(re.search(pattern, said) is not None, 'it says ' + pattern)
        check(not re.search(r'\b[A-Z]{4,} [A-Z]{4,}\b', said) or '-c' in self.words
              or 'help' in self.words[-1], 'no table')
        wide = [line for line in re.split(r'[\r\n]', re.sub(r'\x1b\[[0-9;]*.', '', raw))
                if len(line) >= self.columns and ' ' in line.strip()
                and not re.match(r' *(p2ptui [-a-z]|curl )', line)]
        check(not wide or '-c' in self.words, 'only what is copied is too wide: %s' % wide)
        if self.environment['TERM'] == 'dumb':
            check('\x1b' not in raw, 'a dumb terminal gets no control sequence')
        if self.environment['NO_COLOR']:
            check(not STYLE.search(raw) and raw.isascii(), 'no colour, and only ASCII')
        answered.add(self.words[0])
        return raw


def says(shell: Shell, pattern: str, *words: str, status: int = 0, repeats: bool = False) -> None:
    raw = Terminal(shell, *words, columns=40).ends(pattern, status)
    check(STYLE.search(raw) is not None, 'with some style')
    for look in LOOKS[1:] if repeats else []:
        Terminal(shell, *words, look=look).ends(pattern, status)


def sharing(ann: Shell, bob: Shell) -> None:
    says(bob, 'You are in no group: p2ptui join INVITATION', 'get', 'docs', status=3)
    for words in ('host', 'start'), ('register', 'ann'), ('create_group', 'friends'):
        ann.do(*words)
    says(ann, r'^Started\.', '--background')
    says(ann, 'Nothing is shared in friends yet', 'ls')
    os.mkdir(Path(ann.home, 'docs'))
    Path(ann.home, 'docs', 'a').write_text('one')
    Path(ann.home, MARKED).write_text('marks')
    says(ann, r'Shared docs \(1 file, 3 B\).* Friends run: p2ptui get ann/docs '
         'Later changes are not shared; add --watch', 'share', 'docs')
    says(ann, r'^docs is shared already, and has not changed\. Friends run', 'share', 'docs',
         repeats=True)
    says(ann, 'changes are shared too', 'share', MARKED, '--watch')
    says(ann, re.escape(MARKED) + '.*changes are shared too', 'share', MARKED)
    says(ann, 'p2ptui join p2p:', 'invite')
    says(bob, 'You are in "friends" as bob.*Recovery note.*Five words', 'join',
         ann.do('invite')['line'], 'bob')
    says(bob, r'Only owners and admins invite\. Ask ann\.', 'invite', status=4)
    says(bob, r'friends has 2 items.* docs 3 B from ann', 'ls', repeats=True)
    says(bob, '^docs has: a 3 B, not here$', 'ls', 'docs')
    says(bob, r'^Saved ~/docs \(3 B, (\d+ s, )?from ann\)\.', 'get', 'docs')
    holders = Terminal(bob, 'locate', 'friends', 'docs', '0')
    holders.shows(r'USER +ADDRESS +DOWN +UP +CONNECTED +LOAD\s+ann ')
    check(holders.process.wait(DEADLINE) == 0, 'a table of peers fits 80 columns')
    os.close(holders.master)
    check('CLIENT' in bob.run('locate', 'friends', 'docs', '0').stdout, 'a pipe keeps its columns')
    says(ann, 'Done: bob has docs', 'wait', 'docs', repeats=True)
    says(ann, 'docs this computer and bob', 'copies', repeats=True)
    says(ann, r'Made a link.* http', 'link', 'docs')
    says(ann, r'^ID: \S+ Group: friends Name: docs Until: ', 'links')
    check('LOCAL' in ann.run('links').stdout, 'a pipe keeps every column')
    says(bob, '^Group: friends Name: docs Size: 3 B Have: 100% Peers', 'list')
    says(bob, 'Name: docs .*Size: ', 'info', 'docs')
    says(bob, r'docs/? .* 1 result', 'search', 'docs')
    Terminal(bob, 'limit', 'up', 'none', columns=40).ends('^Upload limit for all: none', 0)
    says(bob, r'no \S+ file|no file|none', 'get', 'x\x1b[2Jy', status=5)


def changing(ann: Shell, bob: Shell) -> None:
    first = ann.do('versions', 'docs')[0]['hash'][:8]
    Path(ann.home, 'docs', 'a').write_text('other')
    ann.do('share', 'docs')
    says(ann, 'docs has 2 versions.*1 changed.*' + first, 'versions', 'docs', repeats=True)
    says(ann, 'Reverted docs', 'revert', 'docs', first)
    says(ann, 'The trash holds 5 B.*~/docs/a', 'trash', repeats=True)
    says(ann, 'Restored ~/kept', 'restore', 'docs/a', 'kept')
    says(bob, r'^Keeping ~/docs up to date\.', 'follow', 'docs')
    says(bob, 'Files stay when their author deletes them', 'follow', 'docs', '--keep')
    says(bob, '(?i)KEEP.* yes', 'follows')
    check('KEEP' not in bob.expect(0, 'follows').stdout, 'a pipe gets no new column')
    says(bob, '^Stopped auto-download of docs', 'unfollow', 'docs')
    says(bob, 'From now on, updates remove', 'get', 'docs', '--no-keep')
    says(bob, r'Saved the selected files in ~/some\.', 'get', 'docs', 'some', '--only', 'a*')
    says(ann, "^Stopped sharing docs from here, until 'resume'", 'unshare', 'docs')
    says(ann, r'^Resumed docs\.', 'resume', 'docs')
    says(bob, r'Downloading .*all new .*to ~/friends\.', 'follow')
    says(bob, r'^All is well\. Auto-download: friends', 'status', repeats=True)
    bob.do('unfollow', 'friends')


def bars(ann: Shell, bob: Shell, eve: Shell) -> None:
    eve.do('-t', ann.do('host')['tracker'], 'register', 'eve')
    says(eve, 'You are in no group', 'ls', status=2)
    says(eve, r'Asked\. An admin must accept\.', 'join_group', 'friends')
    ann.do('accept_request', 'friends', 'eve')
    Path(ann.home, 'film').write_bytes(os.urandom(24 << 20))
    ann.do('share', 'film')
    ann.do('limit', 'up', '400K')
    wait = Terminal(ann, 'wait', 'film', '--copies', '3', columns=40)
    wait.shows('Waiting for somebody')
    gets = [Terminal(bob, 'get', 'film'), Terminal(eve, 'get', 'film', columns=40, look=LOOKS[1])]
    # Ann may send nearly all pieces to one of them, who passes them on.
    wait.shows(r'(bob|eve)  ■*·+ +\d+%  \d+ (s|min) left')
    gets[0].shows(r'film  ■*·+ +\d+%  [\d.]+ .iB/s  \d+ (s|min) left  from (ann|eve)')
    gets[1].shows(r'film  #*\.+ +\d+%\s+[\d.]+ .iB/s  \d+ (s|min) left  from ')
    says(ann, 'Sending film to', 'status')
    says(bob, r'film ■*·+ \d+%', 'status')
    says(ann, '^Paused the unfinished downloads', 'pause')
    says(ann, '^Resumed the unfinished downloads', 'resume')
    for get in gets:  # only a download of over a second names its time
        get.shows(r' ([4-9]|\d\d)%')
    ann.do('limit', 'up', 'off')
    for get in gets:
        get.ends(r'^Saved ~/film \(24 MiB, \d+ s, from (ann|bob|eve)( and \w+)?\)\.')
    wait.ends(r'^Done: (bob and eve|eve and bob) have film\.$')


def one_file(ann: Shell, bob: Shell) -> None:
    fill(os.path.join(ann.home, 'album'), {'a': 5, 'b': 7})
    ann.do('share', 'album')
    bob.do('ls', '--fresh')
    says(bob, r'^Saved ~/album \(5 B, 1 of 2 files', 'get', 'album/a')
    says(bob, r'^Saved ~/album \([^)]*\)\.$', 'get', 'album/b')


def leading_on(ann: Shell, bob: Shell) -> None:
    Path(ann.home, 'note').write_text('note')
    ann.do('share', 'note')
    says(bob, 'needs --into, as in: p2ptui follow note --into notes/?$', 'follow', 'note', 'notes/',
         status=5)
    wait_for(lambda: any(row['online'] for row in bob.do('copies', 'note')), 'a seeder')
    says(bob, r'^Keeping .*~/notes', 'follow', 'note', '--into', 'notes')
    says(ann, "Friends still see .*'unpublish'", 'remove', 'note')
    Path(ann.home, 'late').write_text('late')
    ann.do('share', 'late')
    ann.do('pause', 'late')
    wait_for(lambda: not any(row['online'] for row in bob.do('copies', 'late')), 'no seeder')
    says(bob, '^Auto-download of late is on, but waits for a seeder', 'follow', 'late')
    bob.do('unfollow', 'late')
    says(bob, '^Auto-download of friends is on, but waits for a seeder', 'follow', 'friends')
    bob.do('unfollow', 'friends')
    ann.do('unpublish', 'late')
    check('note' in bob.run('ls', '--fresh').stdout, 'they do')
    says(ann, r'^Unpublished note\. No copy is deleted: ', 'unpublish', 'note')
    check('note' not in bob.run('ls', '--fresh').stdout, 'and then they do not')


def pipes(ann: Shell, bob: Shell) -> None:
    """As release 0.4 printed them, with 0 for a number and one blank between columns."""
    row = 'GROUP NAME SIZE HAVE DOWN UP PEERS STATE\nfriends docs 0 B 0% - - 0 sharing\n'
    copies = 'NAME USER THIS ONE ONLINE LAST HEARD COMPUTER\ndocs (ann yes|bob no) yes 0 0 .*'
    newest = ann.do('versions', 'docs')[0]['hash']
    for shell, words, out, error in (
            (ann, 'share docs', row, 'docs is up to date in friends: nothing has changed\n'),
            (ann, 'invite', r'p0p:\S+\n', 'warning: .*'),
            (bob, 'invite', '', 'p0ptui: not authorised: this needs a role .* ask its owner\n'),
            (bob, 'join p2p:x', '', 'p0ptui: [^\n]*\n'),
            (ann, 'ls', 'NAME SIZE HAVE SEEDERS BY SHARED STATE COPIES\n.*'
             'docs 0 B 0% 0 ann 0 0 sharing 0\n.*', ''),
            (ann, 'get docs', row, '.*'),
            (bob, 'follow --once', 'GROUP NAME INTO SIZE LIMIT COPIES WAITING STATE\n'
             r'friends - \S+ 0 B - - 0 -\n', ''),
            (ann, 'link docs', r'https://\S+\n', 'warning: [^\n]*\n\nFor your friend:\n.*'),
            (bob, 'status', 'Shared from here: nothing\nAuto-download: nothing\n'
             'Who else has what you share: -\n', ''),
            (ann, 'copies friends docs', copies, '(Members without a copy: .*)?'),
            (ann, 'wait docs --copies 1', copies, '(Members who have not confirmed: .*)?'),
            (ann, 'versions docs', 'VERSION DATE ADDED CHANGED RENAMED REMOVED SIZE HERE\n.*', ''),
            (ann, 'revert docs ' + newest, row, '(warning: The link [^\n]*\n)+[^\n]*\n'),
            (ann, 'trash', 'NAME SIZE SINCE UNTIL\n', ''),
            (ann, 'restore nothing', '', 'p0ptui: [^\n]*\n')):
        done = shell.run(*words.split())
        got = [re.sub(r'\d[\d:-]*', '0', re.sub(' +', ' ', text))
               for text in (done.stdout, done.stderr)]
        check(all(re.fullmatch(pattern, text, re.S) for pattern, text in zip((out, error), got))
              and not re.search('[\0-\t\v-\x1f]', ''.join(got)), '%s in a pipe: %s' % (words, got))
    for words in ['-c', 'versions friends docs'], ['--json', 'versions', 'docs']:
        terminal = Terminal(ann, *words, columns=40)
        terminal.read_until(lambda seen: False)
        os.close(terminal.master)
        check(terminal.process.wait(DEADLINE) == 0 and terminal.seen.decode().replace('\r', '')
              == ann.run(*words).stdout, '%s is the same on a terminal' % words[0])


def stopping(lab: HomeLab, ann: Shell, bob: Shell, eve: Shell) -> None:
    for shell in bob, eve:
        done = shell.expect(0, 'quit')
        check(done.stdout + done.stderr == '', 'quit in a pipe says nothing')
    says(ann, r'^Stopped\. Your tracker stays on\.$', 'quit')
    lab.operate(ann, 'stop')
    for shell in ann, bob, eve:
        wait_for(lambda: not engine_of(shell.state), 'the engine to end')
    Terminal(bob, 'quit').ends('not running')
    says(bob, r"^(?!.*answer.*answer).*ann's computer does not answer\. This list is from \d", 'ls')


def host_away(lab: HomeLab, ann: Shell, bob: Shell) -> None:
    ann.do('host', 'start')
    for shell in ann, bob:
        shell.expect(0, '--background')
    Path(ann.home, 'late').write_bytes(os.urandom(24 << 20))
    ann.do('limit', 'up', '100K')
    ann.do('share', 'late')
    wait_for(lambda: 'late' in bob.run('ls').stdout, 'bob to see it')
    get = Terminal(bob, 'get', 'late', columns=40)
    get.shows(r'from\s+ann')
    lab.operate(ann, 'stop')
    ann.expect(0, 'quit')
    get.shows(r'waits')
    says(bob, r"^(?!.* 0 copies)warning: ann's computer does not answer\. This list is from "
         r'[^.]*\. friends has', 'ls')
    bob.expect(0, 'quit')
    get.ends("^warning: ann's computer does not answer\\. late waits for(?!.*answer)", 1)


def main() -> None:
    with HomeLab() as lab:
        ann, bob, eve = (Shell(lab, name) for name in ('ann', 'bob', 'eve'))
        try:
            sharing(ann, bob)
            changing(ann, bob)
            pipes(ann, bob)
            bars(ann, bob, eve)
            one_file(ann, bob)
            leading_on(ann, bob)
            says(eve, r'^You are out of friends\. What you have stays on your disk\.$', 'leave',
                 'friends')
            stopping(lab, ann, bob, eve)
            host_away(lab, ann, bob)
        except BaseException:
            lab.operate(ann, 'stop')
            raise
        says(ann, 'see what is shared', 'help', repeats=True)
        Terminal(ann, '--help').ends('--print-config print all settings')
        usages = re.findall(r'^    (?!p2ptui)(\S.*?)  ', ann.run('help').stdout, re.M)
        listed = {usage.split()[0] for line in usages for usage in line.split(', ')}
        check(len(listed) > 10 and listed <= answered, 'all were run: %s' % (listed - answered))


run(main)
