#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""When `wait` ends with 0, the holder has what was on the disk. Otherwise it names the rest."""
import os
import shutil

from backloglib import command, growing, run_parts
from clientlib import Client, Lab, check, run, wait_for
from placelib import fill, listed, tree


def begin(lab: Lab, anna: Client, bob: Client, line: str, sizes: dict) -> tuple:
    top = fill(lab.path('top'), sizes)
    anna.do(line % top)
    bob.do('follow club --hidden --into ' + lab.path('copy'))
    copy = lab.path('copy') if line.startswith('serve') else lab.path('copy', 'top')
    wait_for(lambda: os.path.isdir(copy) and set(os.listdir(copy)) == set(os.listdir(top)),
             'the first copy')
    return top, copy


def named(anna: Client, top: str, line: str = 'wait club top') -> dict:
    reply = anna.ask(line)
    causes = {os.path.relpath(x['path'], top): x['cause'] for x in reply.get('left_out', [])}
    check(reply['ok'] == (set(causes.values()) <= {'litter'})
          and bool(causes) == ('not_published' in reply.get('warnings', [])),
          '%s: %s' % (line, reply.get('error', causes)))
    anna.do('list')  # its last command gives the exit status
    return causes


def watched(lab: Lab, anna: Client, bob: Client) -> None:
    top, copy = begin(lab, anna, bob, 'upload_file %s club --watch', {'a': 1, 'b': 2})
    fill(top, {'new/photo': 300000})
    check(not named(anna, top) and tree(top) == tree(copy), 'a new file')
    os.remove(top + '/a')
    check(not named(anna, top) and tree(top) == tree(copy), 'a removal')
    anna.stop()
    fill(top, {'b': 3})
    check(command(lab, anna, 'wait club top').returncode == 0 and tree(top) == tree(copy),
          'with an engine that the command starts')


def never_rests(lab: Lab, anna: Client, bob: Client) -> None:
    top, copy = begin(lab, anna, bob, 'upload_file %s club --watch', {'a': 1, 'log': 2})
    with growing(top + '/log'):
        fill(top, {'photo': 5, '.notes': 1})
        check(named(anna, top) == {'log': 'busy', '.notes': 'hidden_or_temporary'},
              'it fails for both')
        wait_for(lambda: tree(top)['photo'] == tree(copy).get('photo'), 'the rest to be published')
        said = command(lab, anna, 'wait club top').stderr
        check(top + '/log' in said and top + '/.notes' in said, 'as text: ' + said)


def content_is_gone(lab: Lab, anna: Client, bob: Client) -> None:
    top = fill(lab.path('top'), {'a': 1, 'db': 100000})
    anna.do('upload_file %s club --watch' % top)
    with growing(top + '/db'):
        os.truncate(top + '/db', 0)
        wait_for(lambda: listed(anna)['top']['held_back'], 'the file to be held back')
        bob.do('follow club --into ' + lab.path('copy'))
        check('keeps changing' in anna.refused('wait club top', 'busy'), 'wait gives up')
    check(not named(anna, top) and tree(top) == tree(lab.path('copy', 'top')), 'until it rests')


def single_file(lab: Lab, anna: Client, bob: Client) -> None:
    top = fill(lab.path('top'), {'log': 1})
    anna.do('upload_file %s/log club --watch' % top)
    bob.do('follow club --into ' + lab.path('copy'))
    fill(top, {'log': 2})
    check(not named(anna, top, 'wait club log') and tree(top) == tree(lab.path('copy')), 'a file')
    with growing(top + '/log'):
        check(named(anna, top, 'wait club log') == {'log': 'busy'}, 'that never rests')


def unwatched_and_stopped(lab: Lab, anna: Client, bob: Client) -> None:
    top, _ = begin(lab, anna, bob, 'upload_file %s club', {'d/%d' % i: 1 for i in range(21)})
    fill(top, {'photo': 5, 'Thumbs.db': 1})
    check(named(anna, top) == {'photo': 'not_watched', 'Thumbs.db': 'litter'}, 'no watch')
    anna.do('upload_file %s club --watch' % top)
    named(anna, top)
    shutil.rmtree(top + '/d')
    fill(top, {'later': 1})
    causes = named(anna, top, 'wait club top --copies 1')
    check(causes['later'] == causes['d/0'] == 'stopped', 'a watch that has stopped')


def served(lab: Lab, anna: Client, bob: Client) -> None:
    top, copy = begin(lab, anna, bob, 'serve %s club', {'a': 1, 'log': 2, 'mail': 3})
    fill(top, {'photo': 300000})
    check(not named(anna, top, 'wait club photo') and tree(top) == tree(copy), 'a served file')
    with growing(top + '/log'), growing(top + '/mail', stays_open=False):
        fill(top, {'a': 2})
        check(named(anna, top, 'wait club a') == {'log': 'busy', 'mail': 'busy'},
              'two that are in use')
        wait_for(lambda: tree(top)['a'] == tree(copy).get('a'), 'a changed one beside them')
        check('log' in named(anna, top, 'wait club log'), 'one that never rests')
    anna.stop()
    fill(top, {'c': 1})
    check(command(lab, anna, 'wait club c').returncode == 0 and 'c' in tree(copy),
          'with an engine that the command starts')


def tracker_away(lab: Lab, anna: Client, bob: Client) -> None:
    top, copy = begin(lab, anna, bob, 'upload_file %s club --watch', {'a': 1})
    bob.stop()
    lab.tracker.stop()
    fill(top, {'photo': 5})
    anna.send('wait club top')
    wait_for(lambda: 'Waiting for the tracker' in anna.log(), 'wait to say what it waits for')
    lab.tracker.start()
    bob.start()
    check(anna.answer()['ok'] and tree(top) == tree(copy), 'a version made without the tracker')


run(lambda: run_parts(watched, never_rests, content_is_gone, single_file, unwatched_and_stopped,
                      served, tracker_away))
