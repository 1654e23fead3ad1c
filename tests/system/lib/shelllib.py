# SPDX-License-Identifier: MIT
"""A person at a shell, who runs p2ptui once for each command."""
import fcntl
import json
import os
import pty
import re
import select
import struct
import subprocess
import termios
from typing import Any, Callable, Dict, List, Tuple

from clientlib import BUILD, DEADLINE, Failure, Lab


def visible(output: bytes) -> str:
    """Without styles, and without the lines of progress that were erased."""
    text = re.sub(r'\033\[[\d;]*m', '', output.decode().replace('\r\n', '\n'))
    while '\033[A' in text:
        text = re.sub(r'\n[^\n]*?\033\[A|\033\[A', '', text, count=1)
    return re.sub(r'[^\n]*\r(\033\[K)?', '', text)


def count_words(said: str) -> int:
    """Without the time that a download names only if it took a second or more."""
    return len(re.sub(r'\s\d+\s+s,', '', said).split())


def converse(words: List[str], cwd: str, environment: Dict[str, str],
             answers: Dict[str, Any], columns: int = 200,
             ending: bytes = rb'\]: ', typed_ahead: str = '',
             render: Callable[[bytes], str] = visible) -> Tuple[int, str]:
    """Run a program on a terminal. A question gets the first answer whose key it contains,
    and each answer is given once; else it gets Enter. An answer may be a function.
    A question is a line with that `ending`."""
    master, terminal = pty.openpty()
    fcntl.ioctl(master, termios.TIOCSWINSZ, struct.pack('4H', 24, columns, 0, 0))
    os.write(master, typed_ahead.encode())
    answers = dict(answers)
    process = subprocess.Popen(words, cwd=cwd, env=environment, stdin=terminal, stdout=terminal,
                               stderr=terminal, start_new_session=True,
                               preexec_fn=lambda: fcntl.ioctl(0, termios.TIOCSCTTY, 0))
    os.close(terminal)
    seen, answered = b'', 0
    try:
        while select.select([master], [], [], DEADLINE)[0]:
            try:
                seen += os.read(master, 65536)
            except OSError:  # the program has closed the terminal
                return process.wait(DEADLINE), render(seen)
            question = re.search(rb'([^\n]*(%s))' % ending, seen[answered:])
            if question:
                answered += question.end()
                key = next((key for key in answers if key.encode() in question[1]), '')
                answer = answers.pop(key, '')
                os.write(master, (answer() if callable(answer) else answer).encode() + b'\n')
        raise Failure('%s waits after %r' % (words, seen))
    finally:
        process.kill()
        process.wait()
        os.close(master)


def mock_systemd(directory: str, path: str) -> Dict[str, str]:
    """Scripts that stand in for systemd and start a hosted tracker's unit. Returns the variables
    that make a program find them, before the rest of `path`."""
    tools = os.path.join(directory, 'run')
    os.makedirs(tools + '/systemd/private')
    systemctl = '''[ "$2" = enable ] || exit 0
eval "exec setsid $(sed -n 's/^ExecStart=//p' "$4")" </dev/null >/dev/null 2>&1 &
until [ -S "${4%/*}/tracker/bulletin" ] || ! kill -0 $!; do sleep 0.1; done
'''
    for name, script in ('loginctl', ''), ('systemctl', systemctl):
        with open(os.path.join(tools, name), 'w') as f:
            f.write('#!/bin/sh\n' + script)
        os.chmod(f.name, 0o700)
    return dict(XDG_RUNTIME_DIR=tools, PATH=tools + os.pathsep + path)


class Shell:
    """It shares the profile and the home of the Client of that name, if there is one."""

    def __init__(self, lab: Lab, name: str, build: str = BUILD) -> None:
        self.state, self.home = lab.path(name), lab.path(name + '-home')
        os.makedirs(self.home, exist_ok=True)
        self.program = [os.path.abspath(os.path.join(build, 'p2ptui')), '--config', lab.config,
                        '--state-dir', self.state, '-l', '127.0.0.1:0']
        self.environment = dict(os.environ, HOME=self.home, LC_ALL='C.UTF-8', LOGNAME=name,
                                P2PTUI_PASSWORD='password of ' + name)

    def run(self, *words: str) -> 'subprocess.CompletedProcess[str]':
        return subprocess.run(self.program + list(words), cwd=self.home, env=self.environment,
                              stdin=subprocess.DEVNULL, capture_output=True, text=True,
                              timeout=DEADLINE, start_new_session=True)

    def expect(self, status: int, *words: str) -> 'subprocess.CompletedProcess[str]':
        done = self.run(*words)
        if done.returncode != status:
            raise Failure('%r: status %d, expected %d: %s'
                          % (words, done.returncode, status, done.stdout + done.stderr))
        return done

    def answers(self, *words: str, status: int = 0) -> List[Dict[str, Any]]:
        return [json.loads(line)
                for line in self.expect(status, '--json', *words).stdout.splitlines()]

    def do(self, *words: str) -> Any:
        answer, = self.answers(*words)
        return answer['result']
