#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Each form of share, join and get that README, the guide and the short help show, as the very
first command of a new user: on a terminal, and without a configuration file."""
import itertools
import os
import re
import subprocess
from pathlib import Path

from clientlib import BUILD, HomeLab, check, end_engines, run
from samplelib import preload
from shelllib import converse

TOP = Path(os.environ.get('srcdir', '.'))
# What the words in capitals stand for. A form with any other one fails the test.
VALUES = {'PATH...': ['photos', '*.jpg', 'photos notes.txt'], 'GROUP': ['lab', ''],
          'FILE...': ['photos', 'photos notes.txt'], '[TO]': ['', 'copies/'],
          'INVITATION': ['INVITATION']}


def shown_forms() -> list[str]:
    texts = [(TOP / name).read_text(encoding='utf-8') for name in ('README.md', 'docs/guide.md')]
    texts = [re.sub(r'p2p:\S+', 'INVITATION', text) for text in texts]
    short_help = subprocess.check_output([BUILD + '/p2ptui', '--no-config', 'help'], text=True)
    forms = [form.strip() for text in texts + [short_help] for form in
             re.findall(r"p2ptui ((?:share|join|get) [^`'#&\n]*)", text)]
    for row in re.findall(r'^ +((?:share|join|get) .*?)  ', short_help, re.M):
        command, *places = row.split()
        forms += [' '.join([command, *filter(None, words)])
                  for words in itertools.product(*(VALUES[place] for place in places))]
    return sorted(set(forms))


class Newcomer:
    def __init__(self, lab: HomeLab, name: str) -> None:
        self.lab, self.home = lab, Path(lab.path(name))
        self.state = str(self.home / '.local/state/p2ptui/default')
        (self.home / 'photos').mkdir(parents=True)
        for path in 'photos/beach.jpg', 'notes.txt', 'a.jpg', 'b.jpg':
            (self.home / path).write_text(path)
        self.environment = dict(
            os.environ, HOME=str(self.home), XDG_CONFIG_DIRS=str(self.home), LOGNAME=name,
            P2PTUI_NET_LISTEN='127.0.0.1:0',
            TERM='xterm', PATH=os.path.abspath(BUILD) + os.pathsep + os.environ['PATH'])

    def type(self, form: str, status: int = 0, **answers: str) -> str:
        ended, said = converse(['sh', '-c', 'p2ptui ' + form], str(self.home), self.environment,
                               {'Password': 'a password of mine', **answers})
        print('$ p2ptui %s\n%s' % (form, said))
        check(ended == status, 'it ends with %d, not %d' % (status, ended))
        return said

    def leave(self) -> None:
        self.lab.operate(self, 'stop')
        end_engines(self.state)


def first_share(person: Newcomer, form: str) -> None:
    check('p2p:' in person.type(form), 'an invitation is printed')
    listed = person.type('--json ls')
    for word in form.replace('*.jpg', 'a.jpg b.jpg').split()[1:]:
        check(word == 'lab' or '"%s"' % os.path.basename(word) in listed, word + ' is shared')


def namesakes(person: Newcomer) -> None:
    (person.home / 'photos/a.jpg').write_text('another picture')
    said = ' '.join(person.type('share *.jpg photos/a.jpg ./b.jpg', status=1).split())
    check('Sharing 2 items' in said, 'a path that is named twice counts once')
    check(said.count('already') == 1 and 'p2ptui: ~/photos/a.jpg is not shared: ' in said,
          'the failure is told once, with its path')
    person.type('share photos/a.jpg --as other.jpg')
    check('"other.jpg"' in person.type('--json ls'), 'its advice works')


def main() -> None:
    forms = shown_forms()
    check({'share ~/photos', 'share *.jpg', 'join INVITATION', 'get photos'} <= set(forms),
          str(forms))
    with HomeLab() as lab:
        people = [Newcomer(lab, 'user%d' % number) for number in range(len(forms) + 2)]
        founder = people[-1]
        founder.environment['LD_PRELOAD'] = '%s %s' % (preload(lab, 'ecryptfs'),
                                                       os.environ.get('LD_PRELOAD', ''))
        try:
            founder.type('share photos notes.txt lab')
            check('eCryptfs' in founder.type('host'), 'a first share works in an encrypted home')
            line = re.findall(r'p2p:\S+', founder.type('invite --uses 20'))[0].rstrip("'")
            for person, form in zip(people, forms):
                if '--help' in form:
                    check('--watch' in person.type(form), 'the options are shown')
                elif form.startswith('share'):
                    first_share(person, form)
                elif form.startswith('join'):
                    person.environment['P2PTUI_PASSWORD'] = 'a password of mine'
                    person.type(form.replace('INVITATION', line))
                    person.type('get notes.txt copy.txt')
                    check((person.home / 'copy.txt').read_text() == 'notes.txt', 'a member')
                else:
                    check('p2ptui join' in person.type(form, status=3), 'get names the first step')
                person.leave()
            namesakes(people[-2])
        finally:
            for person in people:
                person.leave()


run(main)
