#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Served trees with awkward names look the same everywhere: in the TUI, `ls`, `search`, a link's
pages, its ZIP and `get`. A tracker's false paths reach no disk. SEED chooses other trees."""
import io
import os
import random
import re
import zipfile
from urllib.parse import quote

from screenlib import Stage, clientlib, require_tmux
from backloglib import run_parts
from clientlib import Client, Lab, check, wait_for
from evillib import Evil
from linklib import get, rows
from placelib import fill, listed, tree, wait_tracker
from shelllib import Shell, converse
from steps import row

SEED = int(os.environ.get('SEED', '1'))
NAMES = ['a', 'b--c', '-d', '--e', 'f-', 'g--', 'h i', '50%', 'Отчёт']
LONG = '/'.join(['Очень длинное название каталога ' + word for word in 'АБВГД'])
FIXED = ['report--final.pdf', 'report--draft.pdf', 'Passport/scan.pdf', LONG + '/договор.pdf',
         'x/y.txt', 'x--y.txt']


def draw_paths(dice: random.Random, mark: str, count: int) -> list[str]:
    """The mark and the number make each file's name unique."""
    return ['/'.join(['both'] + dice.choices(NAMES, k=dice.randrange(3))
                     + ['%s.%s%d.txt' % (dice.choice(NAMES), mark, n)]) for n in range(count)]


def serve(lab: Lab, author: Client, paths: list[str]) -> dict[str, str]:
    top = fill(lab.path(author.name + '-served'), dict.fromkeys(paths, 20))
    author.do('serve %s club' % top)
    return tree(top)


def listed_paths(client: Client) -> list[str]:
    return sorted(one['served_path'] or one['name'] for one in client.do('ls club'))


def entries(paths: list[str], prefix: str) -> list[str]:
    """Directories end with a slash."""
    return sorted({''.join(path[len(prefix):].partition('/')[:2])
                   for path in paths if path.startswith(prefix)})


def prefixes(paths: list[str]) -> list[str]:
    return sorted({path[:slash.end()] for path in paths for slash in re.finditer('/', path)})


def check_commands(lab: Lab, bob: Client, files: dict[str, str]) -> None:
    paths, user = list(files), Shell(lab, 'bob')

    def on_terminal(*words: str) -> str:
        return converse(user.program + list(words), user.home, user.environment, {})[1]

    said = on_terminal('ls', 'club')
    check(all('\n  ' + name in said for name in entries(paths, '')), 'ls shows the top')
    check(all(sorted(one['name'] + '/' * one['directory']
                     for one in bob.do('contents club "%s"' % prefix)) == entries(paths, prefix)
              for prefix in prefixes(paths)), 'ls shows each directory')
    check(all([one['served_path'] for one in bob.do('search "%s"' % path)] == [path]
              for path in paths if '/' in path), 'search finds each path')
    check(LONG + '/договор.pdf' in on_terminal('search', 'договор'), 'and the end of a long one')
    for number, (path, digest) in enumerate(files.items()):
        if path != 'x--y.txt':  # which is also the name of x/y.txt
            into = lab.path('got', str(number))
            bob.do('get club "%s" %s/' % (path, into))
            check(tree(into) == {os.path.basename(path): digest}, 'get %.30s' % path)
    user.expect(5, 'get', 'club', 'report', 'none/')


def check_link(lab: Lab, bob: Client, files: dict[str, str]) -> None:
    bob.do('follow club --once --into ' + lab.path('all'))
    paths, url = list(files), bob.do('link club --local')['url']
    for prefix in [''] + prefixes(paths):
        page = sorted(rows(url + quote(prefix) + '?page=1'))
        check(page == entries(paths, prefix), 'the page %.30s has %s' % (prefix, page))
    check(rows(url + '?q=' + quote('договор')) == [LONG + '/договор.pdf'], "the link's search")
    with zipfile.ZipFile(io.BytesIO(get(url + '?zip').body)) as archive:
        check(sorted(archive.namelist()) == sorted(paths), 'the ZIP has the paths')
        check(all(get(url + quote(path)).body == archive.read(path) for path in paths),
              'each path is a URL')


def check_screen(lab: Lab, bob: Client, files: dict[str, str]) -> None:
    bob.stop()
    with Stage(lab) as stage:
        screen = stage.screen('bob', (140, 40), (
            '--config', lab.config, '--state-dir', bob.state, '--download-dir', bob.home,
            '-l', '127.0.0.1:0', *lab.tracker_options()))
        screen.wait('Files (new|club)', 'both/')
        screen.keys('Left', 'End', 'Right')
        screen.wait('Files club', *(' %s ' % re.escape(name) for name in entries(list(files), '')))
        screen.keys('Home', 'Enter')
        screen.wait('club › both/',
                    *(' %s ' % re.escape(name) for name in entries(list(files), 'both/')))
        screen.keys('Left')
        screen.type('/договор')
        screen.wait(row('Очень', r'\.pdf'))
        screen.keys('Enter', 'Right')
        screen.wait('club › Очень .* Д/ ', row('договор.pdf', ''))


def everywhere(lab: Lab, anna: Client, bob: Client) -> None:
    dice, carl = random.Random(SEED), lab.member('carl', 'club', anna)
    files = {**serve(lab, anna, FIXED + draw_paths(dice, 'a', 6)),
             **serve(lab, carl, draw_paths(dice, 'c', 4))}
    for one in anna, bob:
        wait_for(lambda: listed_paths(one) == sorted(files), 'the paths of seed %d' % SEED)
    check_commands(lab, bob, files)
    check_link(lab, bob, files)
    check_screen(lab, bob, files)


def saved_names(lab: Lab, anna: Client, bob: Client) -> None:
    files, into = serve(lab, anna, ['a/notes', 'b/notes', 'c/old', 'd/mine']), lab.path('into')
    wait_for(lambda: len(listed(bob)) == len(files), 'the files')
    mine = tree(fill(into, {'mine': 5}))
    for word in 'a/notes', 'b/notes', 'c--old':
        bob.do('get club %s %s/' % (word, into))
    check(not bob.ask('get club d/mine %s/' % into)['ok'], "a user's file is in the way")
    fill(lab.path('anna-served'), {'c/old': 30})
    files = serve(lab, anna, [])
    wait_for(lambda: listed(bob).get('c--old', {}).get('size') == 30, 'the edit')
    for word in 'a/notes', 'b/notes', 'c/old':
        bob.do('get club %s %s/' % (word, into))
    check(tree(into) == {'notes': files['a/notes'], 'b--notes': files['b/notes'],
                         'c--old': files['c/old'], **mine},
          'nothing is overwritten, and a copy keeps its name')


def without_tracker(lab: Lab, anna: Client, bob: Client) -> None:
    bob.stop()
    paths = sorted(serve(lab, anna, FIXED))
    lab.tracker.stop()
    lab.tracker.start()
    bob.start()
    wait_tracker(anna, bob)
    check(listed_paths(bob) == paths, 'a restarted tracker lists the paths')
    bob.do('get club Passport/scan.pdf')  # so the two know each other's addresses
    bob.stop()
    lab.tracker.stop()
    bob.start()
    check(listed_paths(bob) == paths, 'so does the stored list')
    paths = sorted(serve(lab, anna, ['/'.join(['%02d' % n * 100] * 15) for n in range(20)]))
    for one in anna, bob:
        wait_for(lambda: listed_paths(one) == paths, 'the paths that members offer')


def lying_tracker(lab: Lab, anna: Client, bob: Client) -> None:
    lies = {'a--one': 'b/other', 'a--two': '../a--two', 'a--three': '/a/three',
            'up--..--out': 'up/../out', 'report--final.pdf': 'report/final.pdf'}
    bob.stop()
    files = serve(lab, anna, ['a/one', 'a/two', 'a/three', 'up--..--out', 'report--final.pdf'])

    def lie(result: dict) -> None:
        for one in result['items']:
            one['path'] = lies[one['name']]

    evil = Evil(lab)
    try:
        evil.changes['item.list'] = lie
        evil.open()
        bob.start()
        wait_tracker(anna, bob)
        check(listed_paths(bob) == ['a--one', 'a--three', 'a--two', 'report/final.pdf',
                                    'up--..--out'], 'only a path that leads to the name is shown')
        into = lab.path('outer', 'into')
        for word in 'b/other', 'b', 'up', 'report/final.pdf', 'report':
            check(not bob.ask('get club %s %s/' % (word, into))['ok'], 'get %s fails' % word)
        check(get(anna.do('link club --local')['url'] + '?zip').status == 503,
              'no ZIP has a false path')
        bob.do('follow club --once --into ' + into)
        check(tree(lab.path('outer')) == {'into/' + path: files[path] for path in files},
              'the manifests give the paths on disk')
    finally:
        evil.close()


require_tmux()
clientlib.run(lambda: run_parts(everywhere, saved_names, without_tracker, lying_tracker))
