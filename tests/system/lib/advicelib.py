# SPDX-License-Identifier: MIT
"""People at terminals who do what p2ptui tells them.

Every command in an answer is noted, and Friends.check_all_run() fails for one that nobody ran.
A command fails the test if it ends in an error, a warning or a question that was not expected.
"""
import os
import re
import subprocess
from pathlib import Path
from typing import Dict, List, Optional, Set, Tuple

from clientlib import BUILD, DEADLINE, Failure, Lab, check, engine_of, wait_for
from shelllib import converse

QUESTION_END = r'\]: |[Pp]assword: |press Enter\.'
COLUMNS = 1000  # so that no sentence is folded
# The ways in which an answer shows a command: after a colon or indented, in quotes, and in
# parentheses with blanks. COMMAND stands for any of the program's commands, or an option.
NOTATIONS = (r'(?:^ {4}|: )(?:p2ptui )?(COMMAND.*)$', r"(?<!\w)'(?:p2ptui )?(COMMAND[^'\n]*)'",
             r'\( (?:p2ptui )?(COMMAND.*?) \)')
# These change nothing, so their reader tries them at once.
HARMLESS = {'autostart', 'downloads', 'help all', 'host', 'ls', 'mygroups', 'note', 'status'}


class Answer:
    def __init__(self, reader: 'Computer', text: str) -> None:
        self.reader, self.text = reader, text
        self.commands = [line.strip() for notation in reader.friends.notations
                         for line in re.findall(notation, text, re.M)]

    def says(self, pattern: str) -> 'Answer':
        check(re.search(pattern, self.text, re.M), 'it says: ' + pattern)
        return self

    def field(self, label: str) -> str:
        found = re.search(r'^ *%s  +(.+)' % label, self.text, re.M)
        if found is None:
            raise Failure('the answer has no ' + label)
        return found[1]

    def take(self, verb: str) -> str:
        """The command that begins so, for somebody who is about to run it."""
        for line in self.commands:
            if line.startswith(verb):
                self.reader.friends.done.add((self.reader.name, line))
                return 'p2ptui ' + line
        raise Failure('%s was shown no %s, but %s' % (self.reader.name, verb, self.commands))


class Computer:
    """It has the default settings and places, but keeps to the loopback."""

    def __init__(self, friends: 'Friends', user: str, name: str) -> None:
        self.friends, self.name = friends, name
        self.home = Path(friends.lab.path(name))
        self.home.mkdir()
        self.state = self.home / '.local/state/p2ptui/default'
        self.environment = {key: value for key, value in os.environ.items()
                            if not key.startswith('XDG_') and 'PASSWORD' not in key}
        self.environment.update(
            HOME=str(self.home), LOGNAME=user, LC_ALL='C.UTF-8', TERM='xterm',
            XDG_CONFIG_DIRS=str(self.home), P2PTUI_LISTEN='127.0.0.1:0',
            PATH=os.path.abspath(BUILD) + os.pathsep + os.environ['PATH'])

    def type(self, line: str, replies: Optional[Dict[str, str]] = None,
             warning: Optional[str] = None) -> Answer:
        """`replies` has a part of each question that must come, and what is typed there.
        `warning` is a pattern for the warnings that may come."""
        replies = replies or {}
        status, text = converse(['sh', '-c', line], str(self.home), self.environment, replies,
                                COLUMNS, QUESTION_END.encode())
        print('%s$ %s\n%s' % (self.name, line, text))
        questions = re.findall(r'^.*?(?:%s)' % QUESTION_END, text, re.M)
        if len(questions) != len(replies) or not all(map(str.__contains__, questions, replies)):
            raise Failure('expected the questions %s, not %s' % (list(replies), questions))
        complaints = re.findall(r'^(?:p2ptui|warning): .*', text, re.M)
        if status != 0 or any(not (warning and re.search(warning, one)) for one in complaints):
            raise Failure('%s ends with %d: %s' % (line, status, complaints))

        self.friends.done.add((self.name, line.removeprefix('p2ptui ')))
        answer = Answer(self, text)
        for command in answer.commands:
            self.friends.shown.add((self.name, command))
            if command in HARMLESS and (self.name, command) not in self.friends.done:
                self.type('p2ptui ' + command)
        return answer

    def pipe(self, line: str) -> str:
        """What the test asks for itself; nobody reads it."""
        return subprocess.run(line, shell=True, cwd=self.home, env=self.environment, text=True,
                              stdin=subprocess.DEVNULL, capture_output=True,
                              timeout=DEADLINE).stdout

    def until(self, line: str, pattern: str) -> None:
        wait_for(lambda: re.search(pattern, self.pipe(line)),
                 '%s of %s to say %s' % (line, self.name, pattern))

    def save(self, *paths: str) -> None:
        for path in paths:
            (self.home / path).parent.mkdir(parents=True, exist_ok=True)
            (self.home / path).write_text('%s by %s\n' % (Path(path).name, self.name))

    def gets(self, path: str, author: 'Computer') -> None:
        file, content = self.home / path, '%s by %s\n' % (Path(path).name, author.name)
        wait_for(lambda: file.exists() and file.read_text() == content,
                 '%s to have %s' % (self.name, path))

    def quit(self) -> None:
        self.type('p2ptui quit')
        wait_for(lambda: not engine_of(self.state), 'the engine of %s to end' % self.name)


class Friends:
    def __init__(self, lab: Lab) -> None:
        self.lab = lab
        self.computers: List[Computer] = []
        # Commands, each with the computer that has shown it.
        self.shown: Set[Tuple[str, str]] = set()
        self.done: Set[Tuple[str, str]] = set()
        verbs = Computer(self, 'nobody', 'nobody').pipe('p2ptui --complete "p2ptui "').split()
        command = r'(?:%s|--\w+)\b' % '|'.join(verbs)
        self.notations = [notation.replace('COMMAND', command) for notation in NOTATIONS]

    def computer(self, user: str, name: Optional[str] = None) -> Computer:
        self.computers.append(Computer(self, user, name or user))
        return self.computers[-1]

    def check_all_run(self, exceptions: Set[str]) -> None:
        left = sorted(one for one in self.shown - self.done if one[1] not in exceptions)
        check(self.shown and not left,
              'all %d printed commands were run; left: %s' % (len(self.shown), left))

    def stop_trackers(self) -> None:
        for computer in self.computers:
            if (computer.state / 'tracker').exists():
                computer.pipe('p2p-tracker stop --data-dir "%s/tracker"' % computer.state)
