#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The recording that is shipped plays on the real screen: a download goes by
to its end while somebody looks around, nothing is written, and commands are
told that nobody is there.
"""
import os
import re
import shutil
import sys

os.environ.setdefault('LC_ALL', 'C.UTF-8')
sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)),
                                '..', 'system/lib'))
sys.path.insert(0, os.path.dirname(os.path.abspath(__file__)))
import clientlib  # noqa: E402
import screenlib  # noqa: E402
from clientlib import Lab, check  # noqa: E402

TAPE = os.path.abspath(os.path.join(os.environ.get('srcdir', '.'), 'data',
                                    'demo.tape'))


def hurried(lab):
    with open(TAPE) as tape, open(lab.path('hurried'), 'w') as out:
        out.write(re.sub(r'(?m)^\d+', lambda at: str(int(at[0]) // 3), tape.read()))
    return out.name


def check_counts():
    with open(TAPE) as tape:
        played = re.sub(r'(?m)^\d+ reply .*\n( .*\n)*', '', tape.read())
    last = dict(re.findall(
        r'(?m)^ group="holidays" name=("[^"]*"|\S+) (.* copies=.*)', played))
    held = [row for row in last.values() if ' state=7 ' in row]
    check(held and not any('copies_off' in row for row in held),
          'the recording keeps the change that counts bob as online')


def check_manual():
    """Under a prefix that man does not search."""
    with Lab() as lab:
        docs = 'my prefix/share/doc/p2ptui/docs'
        for folder in 'my prefix/bin', 'my prefix/share/man/man1', docs, 'tools':
            os.makedirs(lab.path(folder))
        with open(lab.path('my prefix/share/man/man1/p2ptui.1'), 'w') as page:
            page.write('the page beside the program\n')
        with open(lab.path('tools/man'), 'w') as man:
            man.write('#!/bin/sh\n[ "$1" = -l ] && cat "$2" && read -r key\n')
        os.chmod(man.name, 0o755)
        with open(lab.path(docs, 'guide.md'), 'w') as guide:
            guide.write('the guide beside the program\n')
        with open(lab.path('tools/pager'), 'w') as pager:
            pager.write('#!/bin/sh\ncat "$1" && read -r key\n')
        os.chmod(pager.name, 0o755)
        os.environ['PAGER'] = 'pager'
        os.environ['PATH'] = lab.path('tools') + ':' + os.environ['PATH']
        built = os.path.join(screenlib.BUILD, 'p2ptui')
        shutil.copy(built, lab.path('my prefix/bin'))
        screenlib.BUILD = lab.path('my prefix/bin')
        with screenlib.Stage(lab) as stage:
            screen = stage.screen('reader', options=('--config', lab.config, '--demo', TAPE))
            screen.wait('holidays')
            os.unlink(lab.path('my prefix/bin/p2ptui'))  # as an upgrade does
            shutil.copy(built, lab.path('my prefix/bin'))
            screen.keys('F1')
            screen.wait('the page beside the program')
            print('ok: the manual is found under any prefix')
            screen.keys('Enter')
            screen.wait('holidays')
            with open(man.name, 'w') as broken:
                broken.write('#!/bin/sh\nexit 127\n')
            screen.keys('F1')
            screen.wait('the guide beside the program')
            print('ok: without man, the guide is shown')


def main():
    check_counts()
    with Lab() as lab, screenlib.Stage(lab) as stage:
        hasty = stage.screen('hasty', (80, 24),
                             ('--config', lab.config, '--demo', TAPE))
        hasty.wait('Norway.mkv .*% +↓')
        hasty.keys('4')
        hasty.wait('Users +5 of 5')
        hasty.keys('1')
        hasty.keys('F10')
        check(hasty.wait_end() == 0,
              'nobody is asked about a download that is played')
        screen = stage.screen('viewer', (80, 24),
                              ('--config', lab.config, '--demo', hurried(lab)))
        screen.wait('holidays', 'Norway.mkv .*% +↓', r'■ alice \d+%')
        for key, sight in (('2', 'Active'), ('3', 'All groups'),
                           ('4', '━ Trackers'), ('5', '━ Log'), ('1', 'Pieces')):
            screen.keys(key)
            screen.wait(sight)
        print('ok: every view shows something of it')
        screen.wait('Norway.mkv .*✓')
        print('ok: the download goes to its end')
        screen.wait('Winter.* update: ')
        screen.wait('■ reused', 'MiB reused')
        print('ok: an update is offered, and reuses the old version')
        screen.keys('c')
        screen.wait('Cancel')
        screen.type('nowhere')
        screen.keys('Enter')
        screen.wait('This is a recording')
        print('ok: who tries something is told what it is')
        screen.keys('Escape')
        screen.wait('Cancel', gone=True)
        screen.keys(':', 'theme light', 'Enter')
        screen.wait('Changed for this run')
        screen.keys('?', '/rem')
        screen.wait('remove_member')
        screen.leave_dialog('remove_member')
        screen.keys('q')
        check(screen.wait_end() == 0, 'it ends when asked to')
        check(os.listdir(screen.home) == [] and os.path.getsize(lab.config) == 0,
              'it has written nothing')
    check_manual()


if __name__ == '__main__':
    screenlib.require_tmux()
    clientlib.run(main)
