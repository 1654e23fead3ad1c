#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The help fits on a screen, needs no profile, and has the names and options of p2ptui(1)."""
import json
import os
import re
import subprocess
import tempfile

from clientlib import BUILD, DEADLINE, Failure, check, run

TOP = os.environ.get('srcdir', '.')


def entries() -> dict:
    """The source of each entry in COMMANDS, by the command's name."""
    with open(os.path.join(TOP, 'man/p2ptui.1'), encoding='utf-8') as f:
        section = f.read().split('\n.Sh COMMANDS\n')[1].split('\n.Sh ')[0]
    found = {}
    for entry in re.split(r'\n(?=\.It Cm |\.Ss )', section):
        name = re.match(r'\.It Cm ([a-z_]+(?: [a-z]+)?)', entry)
        if name:
            found[name[1]] = found.get(name[1], '') + entry + '\n'
    return found


def main() -> None:
    def p2ptui(*words: str) -> str:
        return subprocess.run([os.path.join(BUILD, 'p2ptui'), '--no-config', '--state-dir',
                               scratch + '/state', *words], check=True, capture_output=True,
                              text=True, timeout=DEADLINE).stdout
    with tempfile.TemporaryDirectory() as scratch:
        lines = p2ptui('help').splitlines()
        check(len(lines) < 24 and max(map(len, lines)) < 80, 'help fits on one screen')
        everything, manual = p2ptui('help', 'all'), entries()
        for name in json.loads(p2ptui('help', '--json'))['result']:
            text = p2ptui(*name.split(), '--help')
            short = re.match(r'p2ptui ([a-z_]+(?: [a-z]+)?)', text)[1]
            options = set(re.findall(r'^    --([a-z]+)', text, re.M))
            heads = ' '.join(re.findall(r'^\.It .*', manual[short], re.M))
            if options != set(re.findall(r'Fl (?:Fl |-)([a-z]+)', heads)):
                raise Failure('%s: the man page has not just %s' % (name, options))
            if not re.search(r'Cm %s\b' % name, manual[short]):
                raise Failure('%s: the man page lacks the name %s' % (short, name))
            if not re.search(r'(^ |[:,]) %s\b' % short, everything, re.M):
                raise Failure("'help all' lacks " + short)
            if not re.search(r'\n    (p2ptui |:)%s\b.*\n\Z' % short, text):
                raise Failure('%s has no example' % name)
        check(p2ptui('help', 'get') == p2ptui('get', 'x', '--help'), 'two ways to one text')
        check(not os.listdir(scratch), 'no profile is made')


run(main)
