#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Served files are found by their real paths, and a directory arrives as the server's tree."""
import os
import shutil

from backloglib import run_parts
from clientlib import Client, Lab, check, run, wait_for
from placelib import fill, listed, tree
from shelllib import Shell, converse

DEEP = 'deep/' + 'd' * 130 + '/' + 'e' * 130
AWKWARD = ['a--b.txt', 'a/b.txt', 'a/c--d', 'a/c/d', 'a--c/d', 'a-/x', 'a/-x', 'a/end-',
           'a/v1.2/n--m', 'a/v1.2/n/m', 'a/README', 'a/Readme', 'a/two words', 'a/*', 'a/dot.',
           'a/50%/x.', 'a/50%/y', 'a/caf\u00e9', 'a/cafe\u0301', 'e\u0301te\u0301/\u00e0',
           'a/' + 'n' * 245 + '.txt', DEEP + '/f', DEEP + '/g', DEEP + '2/f', 'lone--x',
           't' * 250 + '/f']


def serve(lab: Lab, author: Client, reader: Client, paths: list[str]) -> dict:
    before = len(listed(reader))
    top = fill(lab.path(author.name + '-served'), dict.fromkeys(paths, 20))
    author.do('serve %s club' % top)
    wait_for(lambda: len(listed(reader)) == before + len(paths), 'the served files')
    return tree(top)


def below(files: dict, directory: str) -> dict:
    return {path: digest for path, digest in files.items() if path.startswith(directory + '/')}


def fetched(lab: Lab, user: Shell, *words: str) -> dict:
    """What `get` puts into a new directory."""
    into = lab.path('got', str(len(os.listdir(lab.path('got')))))
    os.mkdir(into)
    user.expect(0, 'get', *words, into + '/')
    return tree(into)


def shell(lab: Lab) -> Shell:
    os.mkdir(lab.path('got'))
    return Shell(lab, 'bob')


def every_path(lab: Lab, anna: Client, bob: Client) -> None:
    files, user = serve(lab, anna, bob, AWKWARD), shell(lab)
    for path, digest in files.items():
        check(list(fetched(lab, user, 'club', path).values()) == [digest], 'get %a' % path[:40])
    check(list(fetched(lab, user, '\u00e9t\u00e9/\u00e0').values())
          == [files['e\u0301te\u0301/\u00e0']], 'without a group, and with composed accents')
    for path in 'a/readme', 'a/end/', 'a/../a/b.txt', 'a/v1.2/n/m/x':
        check(user.run('get', 'club', path, 'none/').returncode != 0, '%s is no path' % path)
    os.unlink(lab.path('anna-served', 'a/b.txt'))
    wait_for(lambda: len(listed(bob)) == len(files) - 1, 'the withdrawal')
    user.expect(5, 'get', 'club', 'a/b.txt', 'none/')
    check('did you mean lone--x' in user.expect(5, 'get', 'club', 'lone/x', 'none/').stderr,
          'a file that is really called lone--x does not stand in')
    check(tree(user.home) == {}, 'refusals save nothing')
    lab.tracker.stop()
    check(list(tree(os.path.dirname(user.do('info', 'a/c/d')['path'])).values())
          == [files['a/c/d']], 'a copy is found without the tracker')


def directories(lab: Lab, anna: Client, bob: Client) -> None:
    files, user = serve(lab, anna, bob, AWKWARD), shell(lab)
    for path in 'a', 'a-', 'a/c', 'a--c', 'a/v1.2', 'a/50%', 'deep', DEEP, 't' * 250:
        check(fetched(lab, user, 'club', path) == below(files, path), 'the tree %.20s' % path)
    check(fetched(lab, user, '\u00e9t\u00e9') == below(files, 'e\u0301te\u0301'), 'with accents')
    check(list(fetched(lab, user, 'club', 'a/c', '--only=a/c/d')) == ['a/c/d'], 'with --only')
    check("--only '**/d'" in user.expect(5, 'get', 'club', 'a/c', '--only=d').stderr,
          'an --only that selects nothing fails, with advice')
    check(list(fetched(lab, user, 'club', 'a/c', '--only=**/d')) == ['a/c/d'], 'that works')
    user.expect(0, 'get', 'club', 'a/c/d', 'flat/here/')
    user.expect(0, 'get', 'club', 'a/c/')
    shutil.rmtree(user.home + '/flat')
    check(tree(user.home) == below(files, 'a/c'), 'a flat copy below the destination is no tree')
    os.unlink(user.home + '/a/c/d')
    user.expect(0, 'get', 'club', 'a/c')
    check(tree(user.home) == below(files, 'a/c'), 'a deleted file is restored')
    user.expect(0, 'get', 'club', 'a/c', '--only=a/c/d')  # it is there already
    fill(user.home, {'a/c/d': 5})
    check(user.run('get', 'club', 'a/c').returncode != 0, 'an edited file is no success')
    outside = lab.path('outside')
    os.mkdir(outside)
    os.symlink(outside, user.home + '/deep')
    check(user.run('get', 'club', 'deep').returncode != 0 and not os.listdir(outside),
          'no link leads out of the destination')
    check(bob.do('follows') == [], 'no rule stays')


def rivals(lab: Lab, anna: Client, bob: Client) -> None:
    carl, user = lab.member('carl', 'club', anna), shell(lab)
    annas = serve(lab, anna, bob, ['raw/both', 'raw/served', 'two/x', 'p/q', 'carl/note'])
    carls = serve(lab, carl, bob, ['two/x', 'p--q'])
    own = fill(lab.path('own'), {'raw/both': 30, 'raw/inside': 30, 'note': 30})
    for name in 'raw', 'note':
        carl.do('upload_file %s/%s club' % (own, name))
    wait_for(lambda: 'note' in listed(bob), 'the items')
    own_files = tree(own)
    for path, digests in [('raw/served', [annas['raw/served']]), ('p/q', [annas['p/q']]),
                          ('raw/inside', [own_files['raw/inside']])]:
        check(list(fetched(lab, user, 'club', path).values()) == digests, path + ' has one meaning')
    for path, digests in [('two/x', {annas['two/x'], carls['two/x']}),
                          ('raw/both', {annas['raw/both'], own_files['raw/both']}),
                          ('carl/note', {annas['carl/note'], own_files['note']})]:
        said = user.run('get', 'club', path, 'none/').stderr.strip()
        advice = said.split(' as in ')[1].split(' or ')
        got = [set(fetched(lab, user, 'club', word).values()) for word in advice]
        check(all(one & digests for one in got) and digests <= got[0] | got[1],
              '%s is refused, and the advice gets each: %s' % (path, said))
    check(fetched(lab, user, 'club', 'raw--') == below(annas, 'raw'), 'a prefix is the directory')
    check(set(fetched(lab, user, 'club', 'two--').values()) == {annas['two/x'], carls['two/x']},
          "a prefix has each member's file")
    for _ in 'first', 'again':
        check('/both/two (' in user.expect(6, 'get', 'club', 'two', 'both/').stderr,
              "a path fails if one member's files lie elsewhere, and says where")
    check('is an item too' in user.expect(2, 'get', 'club', 'p/q', 'raw/served').stderr,
          'a second path is no destination')


def chosen_names(lab: Lab, anna: Client, bob: Client) -> None:
    """A name is never split into a path on disk: only a manifest gives one."""
    names, user = ['up--..--..--x', 'up--..--..--y', 'up--~', 'up----etc--z'], shell(lab)
    for name in names:
        anna.do('upload_file %s/%s club' % (fill(lab.path('own'), {name: 9}), name))
    wait_for(lambda: len(listed(bob)) == len(names), 'the items')
    check(user.run('get', 'club', 'up/../../x', 'none/').returncode != 0, 'such a name is no path')
    user.expect(5, 'get', 'club', 'up', 'none/')
    check(fetched(lab, user, 'club', 'up--') == tree(lab.path('own')),
          'with their prefix the names arrive as they are')
    check(os.listdir(lab.path('got')) == ['0'] and not os.path.exists(lab.path('x')),
          'and nowhere else')


def change(lab: Lab, anna: Client, bob: Client, gone: list[str], new: list[str]) -> dict:
    """The removals are published first, so that their names are free."""
    top, before = lab.path('anna-served'), len(listed(bob))
    for path in gone:
        os.unlink(os.path.join(top, path))
    wait_for(lambda: len(listed(bob)) == before - len(gone), 'the withdrawals')
    fill(top, dict.fromkeys(new, 30))
    wait_for(lambda: len(listed(bob)) == before - len(gone) + len(new), 'the new files')
    return tree(top)


def taken_name(lab: Lab, anna: Client, bob: Client) -> None:
    """A file at the top comes after the path that has its name."""
    serve(lab, anna, bob, ['a/b.txt'])
    files, user = change(lab, anna, bob, [], ['a--b.txt']), shell(lab)
    advice = user.expect(1, 'get', 'club', 'a--b.txt', 'none/').stderr.split(' as in ')[1]
    check([list(fetched(lab, user, 'club', word).values()) for word in advice.split()[::2]]
          == [[files['a--b.txt']], [files['a/b.txt']]], 'the advice gets each: ' + advice)
    user.expect(0, 'follow', 'club', '--once', '--into', 'all')
    check(tree(user.home + '/all') == files, "follow gives the server's tree")
    change(lab, anna, bob, ['a/b.txt'], [])
    check(list(fetched(lab, user, 'club', 'a--b.txt').values()) == [files['a--b.txt']],
          'alone, it is found by its path')


def inherited_name(lab: Lab, anna: Client, bob: Client) -> None:
    """Another path gets the name of a withdrawn file, and is no version of it."""
    carl, user = lab.member('carl', 'club', anna), shell(lab)
    old = serve(lab, anna, bob, ['x/y--z', 'x/stays', 'p/q'])
    carl.do('follow club --into %s' % lab.path('followed'))
    user.expect(0, 'get', 'club', 'x')
    wait_for(lambda: tree(lab.path('followed')) == old, 'the follower')
    both = {**old, **change(lab, anna, bob, ['x/y--z', 'p/q'], ['x/y/z', 'p--q'])}
    user.expect(0, 'get', 'club', 'x')
    check(tree(user.home) == below(both, 'x'), 'get puts it at its own path')
    wait_for(lambda: tree(lab.path('followed')) == both, 'the follower to do so too')


def withdrawn_meanwhile(lab: Lab, anna: Client, bob: Client) -> None:
    top, user = fill(lab.path('anna-served'), {'raw/stays': 20, 'raw/goes': 8 << 20}), shell(lab)
    anna.do('serve %s club' % top)
    anna.do('set limit.up 64K')
    bob.send('download_file club raw %s/' % user.home)
    wait_for(lambda: any(path.startswith('raw/goes.') for path in tree(user.home)), 'the start')
    os.unlink(top + '/raw/goes')
    reply = bob.answer()
    check(not reply['ok'] and 'raw--goes: it was withdrawn' in reply['error']['message'],
          'a file that never arrived is no success: %s' % reply)
    check(bob.do('follows') == [], 'no rule stays')
    user.expect(0, 'get', 'club', 'raw')
    check(tree(top).items() <= tree(user.home).items(), 'the second try has what is served')


def typed_words(lab: Lab, anna: Client, bob: Client) -> None:
    files, user = serve(lab, anna, bob, ['raw/a', 'raw/b', 'lone/a']), shell(lab)
    own = fill(lab.path('own'), dict.fromkeys(['raw', 'lone', 'notes', '..--x', '..--y'], 9))
    for name in os.listdir(own):
        anna.do('upload_file %s/%s club' % (own, name))
    wait_for(lambda: len(listed(bob)) == 8, 'the items')
    for name in 'raw', 'lone':
        check(list(fetched(lab, user, 'club', name)) == [name], 'a plain name is the file')
        check(fetched(lab, user, 'club', name + '/') == below(files, name),
              'with a slash it is the directory')
    check([row['name'] for row in bob.do('contents club raw/')] == ['a', 'b'], 'for ls too')
    check(list(fetched(lab, user, 'club', 'notes/')) == ['notes'], 'unless there is none')
    user.expect(5, 'get', 'club', '..', 'none/')


def other_case(lab: Lab, anna: Client, bob: Client) -> None:
    """A path that is spelled exactly counts before an item that is spelled alike."""
    files = serve(lab, anna, bob, ['data', 'Data/x', 'b/C', 'b--c/x', 'anna/data', 'anna/DATA'])
    user = shell(lab)
    for copies in 'without', 'with':
        for path in 'Data', 'b--c':
            check(fetched(lab, user, 'club', path) == below(files, path),
                  'the directory %s, %s a copy of the item' % (path, copies))
        for path in 'data', 'b/C':
            check(list(fetched(lab, user, 'club', path).values()) == [files[path]], path)
    files = change(lab, anna, bob, [], ['b/\u00e9', 'b/e\u0301/x'])
    check(fetched(lab, user, 'club', 'b/e\u0301/') == below(files, 'b/e\u0301'),
          'a last slash asks for the directory')
    check(list(fetched(lab, user, 'club', 'DATA')) == ['data'], 'other spellings find the item')
    check('anna--DATA' in user.expect(1, 'get', 'club', 'anna/DATA', 'none/').stderr,
          'a path is not respelled after a copy')


def daily_file(lab: Lab, anna: Client, bob: Client) -> None:
    files, into = serve(lab, anna, bob, ['mon/r.csv', 'tue/r.csv', 'wed/r.csv']), lab.path('into')
    for day in 'mon', 'tue', 'wed':
        bob.do('get club %s/r.csv %s/' % (day, into))
        check(tree(into) == {'r.csv': files[day + '/r.csv']}, 'a deleted file frees its name')
        os.remove(into + '/r.csv')


def commands(lab: Lab, anna: Client, bob: Client) -> None:
    serve(lab, anna, bob, ['raw/2026/a.csv', 'raw/2026/b.csv', 'raw/notes', 'lone/x', 'club/y'])
    user = Shell(lab, 'bob')

    def on_terminal(*words: str) -> list[str]:
        said = converse(user.program + list(words), user.home, user.environment, {})[1]
        return [line.split()[0] for line in said.splitlines() if line.startswith('  ')]

    def offered(typed: str) -> list[str]:
        line = 'p2ptui --state-dir %s get club %s' % (user.state, typed)
        return converse([user.program[0], '--complete', line], user.home, user.environment,
                        {})[1].split()[1:]

    check(on_terminal('ls') == ['club/', 'lone/', 'raw/'], 'ls shows the top on a terminal')
    check(on_terminal('ls', 'raw') == ['2026', 'notes'], 'and enters a directory')
    check('raw--2026--a.csv' in user.expect(0, 'ls').stdout, 'a pipe gets flat names')
    check([(row['name'], row['item_name']) for row in bob.do('contents club raw/2026')]
          == [('a.csv', 'raw--2026--a.csv'), ('b.csv', 'raw--2026--b.csv')], 'contents')
    wait_for(lambda: sorted(offered('raw/')) == ['raw/2026/', 'raw/notes'], 'Tab to offer paths')
    wait_for(lambda: sorted(offered('ra')) == ['raw/2026/', 'raw/notes'], 'also at the top')
    wait_for(lambda: offered('raw--n') == ['raw--notes'], 'and flat names')
    for words in '2026/a', 'RAW/2026/ a.csv', 'raw/*/a.*':
        check([row['name'] for row in user.do('search', words)] == ['raw--2026--a.csv'],
              'search finds the path by ' + words)
    for verb in ['look', 'copies', 'get', 'info', 'verify', 'versions', 'pause', 'resume', 'follow',
                 'unfollow', 'remove']:
        user.expect(0, verb, 'club', 'raw/2026/a.csv')
    for verb in 'follow', 'link':
        check('served directory' in user.expect(5, verb, 'club', 'raw').stderr, verb + ' says why')
    check('Saved raw/2026 in ' in converse(user.program + ['get', 'club', 'raw/2026/'], user.home,
                                           user.environment, {})[1], 'get names the directory')
    anna.do('unpublish club raw/2026/b.csv')
    check('raw--2026--b.csv' not in listed(anna), 'unpublish takes a path')


run(lambda: run_parts(every_path, directories, rivals, chosen_names, taken_name,
                      inherited_name, withdrawn_meanwhile, typed_words, other_case, daily_file,
                      commands))
