#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A rule without --hidden delivers the other files of a folder. That copy stays partial and behind
until the hidden files are allowed."""
import os
from pathlib import Path

from backloglib import run_parts
from clientlib import Client, Lab, check, run, wait_for
from keeplib import arrives
from placelib import fill, listed, tree
from statuslib import entries, script

DATA = ['.editorconfig', '.clang-format', '.gitattributes', 'scan/.zarray', 'scan/.zattrs']


def publish(lab: Lab, anna: Client, bob: Client, *names: str) -> str:
    top = fill(lab.path('source', 'week'), dict.fromkeys(names, 100))
    version = anna.do('share %s club' % top)[0]['hash']
    wait_for(lambda: listed(bob).get('week', {}).get('hash') == version, 'the version')
    return version


def wait_note(bob: Client, name: str) -> dict:
    note, = wait_for(lambda: [row for row in entries(bob, 'behind', 'hidden')
                              if name in row['message']], 'status to name ' + name)
    return note


def delivered_without(lab: Lab, anna: Client, bob: Client) -> None:
    copy, log = lab.path('course', 'week'), Path(lab.path('arrivals'))
    bob.do('set download.command ' + script(lab.path('hook'), 'ls -A "$P2P_PATH" >>%s' % log))
    bob.do('follow club --into ' + lab.path('course'))
    arrives(bob, publish(lab, anna, bob, 'a.c', '.git/config', 'sub/.envrc', *DATA))
    check(set(tree(copy)) == {'a.c', *DATA}, 'ordinary files and plain data arrive')
    wait_note(bob, 'week (.git, sub/.envrc)')
    check(bob.transfer('week')['partial'], 'the copy is partial')
    check([row['user'] for row in bob.do('copies club week')] == ['anna'], 'it is not counted')
    bob.stop()
    bob.start()
    arrives(bob, publish(lab, anna, bob, 'b.c', '.bashrc'))
    check(set(tree(copy)) == {'a.c', 'b.c', *DATA}, 'so do updates, also after a restart')
    Path(copy, 'a.c').write_text('my work')
    bob.refused('verify club week', 'verify')
    bob.do(wait_note(bob, '.bashrc')['command'])
    wait_for(lambda: set(tree(copy)) == set(tree(lab.path('source', 'week'))), 'the rest')
    check(Path(copy, 'a.c').read_text() == 'my work', 'an edit stays, and is no obstacle')
    wait_for(lambda: not entries(bob, 'behind', 'hidden'), 'the note to end')
    wait_for(lambda: log.exists() and 'b.c' in log.read_text(), 'download.command')
    check(log.read_text().split().count('a.c') == 1 and '.git' in log.read_text().split(),
          'download.command has seen only the whole folder')


def moved_to_hidden(lab: Lab, anna: Client, bob: Client) -> None:
    source, copy = lab.path('source', 'week'), lab.path('course', 'week')
    bob.do('follow club --into ' + lab.path('course'))
    arrives(bob, publish(lab, anna, bob, 'a.c', 'env', 'rc'))
    os.rename(source + '/env', source + '/.envrc')
    arrives(bob, publish(lab, anna, bob))
    arrives(bob, publish(lab, anna, bob, 'b.c'))
    check(set(tree(copy)) == {'a.c', 'b.c', 'env', 'rc'}, 'the file stays under its old name')
    os.rename(source + '/.envrc', source + '/settings')
    arrives(bob, publish(lab, anna, bob))
    check(tree(copy) == tree(source) and not bob.transfer('week')['partial'],
          'without hidden names, the copy is whole again')
    os.rename(source + '/rc', source + '/.rc')
    arrives(bob, publish(lab, anna, bob))
    for place in '', lab.path('course') + '/':
        os.remove(copy + '/a.c')
        bob.do('get club week %s --only a.c' % place)
        check(set(tree(copy)) == {'a.c', 'b.c', 'rc', 'settings'},
              'a get of one visible file neither needs consent nor gives it')
    check('begin with a dot' in bob.ask('get club week')['error']['message'], 'get still asks')
    bob.do('get club week %s/' % lab.path('course'))
    check(tree(copy) == tree(source), 'with consent, the file takes its new name')
    arrives(bob, publish(lab, anna, bob, '.more'))
    check(tree(copy) == tree(source), 'that consent holds for the rule')


def hidden_link(lab: Lab, anna: Client, bob: Client) -> None:
    os.makedirs(lab.path('source', 'week'))
    os.symlink('a.c', lab.path('source', 'week', '.editorconfig'))
    bob.do('follow club --into ' + lab.path('course'))
    arrives(bob, publish(lab, anna, bob, 'a.c'))
    wait_note(bob, '.editorconfig')
    check(os.listdir(lab.path('course', 'week')) == ['a.c'] and bob.transfer('week')['partial'],
          'a link needs consent, whatever its name')


def once(lab: Lab, anna: Client, bob: Client) -> None:
    job = 'follow club --once --into ' + lab.path('job')
    publish(lab, anna, bob, 'a.c', 'b.txt', '.envrc')
    for _ in range(2):
        check('.envrc' in bob.refused(job, 'io'), '--once fails, and names the file')
        check(set(tree(lab.path('job'))) == {'week/a.c', 'week/b.txt'}, 'it delivers the others')
    bob.do(job + " --only '*.c'")
    bob.do(job + ' --hidden')
    check(tree(lab.path('job')) == tree(lab.path('source')), '--hidden fetches the rest')


def after_a_look(lab: Lab, anna: Client, bob: Client) -> None:
    publish(lab, anna, bob, 'a.c', 'b.c')
    bob.do('get club week %s/ --only a.c' % lab.path('course'))
    publish(lab, anna, bob, '.envrc')
    bob.do('follow club --into ' + lab.path('course'))
    wait_note(bob, '.envrc')
    wait_for(lambda: set(tree(lab.path('course', 'week'))) == {'a.c', 'b.c'}, 'all visible files')


def no_original(lab: Lab, anna: Client, bob: Client) -> None:
    """If the author published her copy from there, everybody would lose the hidden files."""
    laptop = lab.client('laptop')
    laptop.do('login anna "password of anna"')
    laptop.do('follow club --into ' + lab.path('laptop-files'))
    version = publish(lab, anna, bob, 'a.c', '.envrc')
    arrives(laptop, version)
    fill(lab.path('laptop-files', 'week'), {'b.c': 100})
    reply = laptop.ask('share %s club' % lab.path('laptop-files', 'week'))
    check(not reply['ok'] and listed(bob)['week']['hash'] == version,
          'the copy cannot become an original')
    laptop.do('get club week %s/' % lab.path('laptop-files'))
    laptop.do('share %s club' % lab.path('laptop-files', 'week'))


run(lambda: run_parts(delivered_without, moved_to_hidden, hidden_link, once, after_a_look,
                      no_original))
