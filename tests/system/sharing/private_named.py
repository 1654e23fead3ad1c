#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""What share and serve do with a private path that they name, and serve with hidden names.
Arguments name the parts to run."""
import re
import shlex
import sys
from pathlib import Path

from backloglib import run_parts
from clientlib import Client, HomeLab, Lab, check, run
from placelib import fill, listed
from publishlib import contents
from shelllib import Shell, converse


def make_home(lab: Lab, paths: str, patterns: str = '', name: str = 'anna') -> tuple[Shell, Path]:
    """Returns the user's shell, and the directory "top" in her home."""
    shell = Shell(lab, name)
    top = Path(fill(shell.home + '/top', dict.fromkeys(paths.split(), 9)))
    if patterns:
        (top / '.p2pignore').write_text(patterns + '\n')
    return shell, top


def refusal(shell: Shell, *words: str) -> str:
    said = shell.expect(1, *words).stderr
    check('is private' in said, '%s is refused' % ' '.join(words))
    return said


def add_advised_line(said: str) -> None:
    (line, path), = re.findall(r"add the line '(.*)' to (.*)\.$", said, re.M)
    with open(path, 'a') as file:
        file.write(line + '\n')


def on_terminal(shell: Shell, answer: str, *words: str) -> tuple[int, str]:
    return converse(shell.program + list(words), shell.home, shell.environment,
                    {'anyway': answer}, ending=rb'\]:? ')


def script(lab: Lab, anna: Client, _bob: Client) -> None:
    private = 'b.raw .env private/x trip/d[1].raw .ssh/config .config/chromium/y .aws/z'
    shell, top = make_home(lab, 'a.jpg taxes/t ' + private, '*.raw\nprivate/\ntaxes/')
    (top.parent / 'link').symlink_to(top / 'taxes')
    for path in 'link', 'link/t', 'top/taxes/', 'top/trip/../taxes', 'top//taxes/.':
        refusal(shell, 'share', path, 'club')
    refusal(shell, 'share', 'top/b.raw', 'club', '--as', 'b.jpg')
    refusal(shell, 'share', 'top/b.raw', '--watch', '--all', '--replace')
    refusal(shell, 'serve', 'top/taxes', 'club')
    check(not anna.ask('upload_file %s/b.raw club' % top)['ok'], 'also with --plain')
    check(not listed(anna), 'nothing is published')
    shell.do('share', 'top/private/../a.jpg', 'club')
    for name in 'taxes', *private.split():
        add_advised_line(refusal(shell, 'share', 'top/' + name, 'club'))
        shell.do('share', 'top/' + name, 'club')
    check(len(listed(anna)) == 2 + len(private.split()), 'each advised line works')
    refusal(shell, 'share', 'top/private', 'club')


def other_lines(lab: Lab, _anna: Client, _bob: Client) -> None:
    shell, top = make_home(lab, 'app/.env choir/a.pdf private/README private/b.jpg',
                           '*.pdf\nprivate/\n!README\n!.env')
    (top / 'choir/.p2pignore').write_text('!*.pdf\n')
    (top / 'private/.p2pignore').write_text('*\n!*.jpg\n')
    for name in 'app/.env', 'choir/a.pdf':
        shell.do('share', 'top/' + name, 'club')
    for name in 'private/README', 'private/b.jpg':
        refusal(shell, 'share', 'top/' + name, 'club')
    (top / '.p2pignore').write_bytes(b'\xff\xfe*\0')
    check('.p2pignore' in shell.expect(1, 'share', 'top/private/b.jpg', 'club').stderr,
          'unusable patterns allow nothing')


def keys(lab: Lab, anna: Client, _bob: Client) -> None:
    shell, top = make_home(lab, 'deploy/id tests/a.pem', '!*.pem')
    for name in 'deploy/id', 'tests/a.pem':
        (top / name).write_text('-----BEGIN PRIVATE KEY-----\nAAAA\n-----END PRIVATE KEY-----\n')
    shell.expect(0, 'share', 'top/deploy/id', 'top/tests/a.pem', 'club')
    check(listed(anna).keys() == {'a.pem'}, 'a wildcard includes a key')
    add_advised_line(refusal(shell, 'share', 'top/deploy/id', 'club'))
    shell.do('share', 'top/deploy/id', 'club')


def without_line(lab: Lab, anna: Client, _bob: Client) -> None:
    """Where a '!' line would publish more than the path, or would have no effect."""
    shell, top = make_home(lab, 'a.jpg b.raw d.raw trip/c.raw', '*.raw')
    sticky = Path(fill(lab.path('sticky'), {'.env': 9}))
    sticky.chmod(0o1777)
    (sticky / '.p2pignore').write_text('!.env\n')
    shell.do('share', 'top', 'club')
    for path in top / 'b.raw', top / 'trip/c.raw', sticky / '.env':
        said = refusal(shell, 'share', str(path), 'club')
        check("'!" not in said and 'terminal' in said and 'copy' in said, 'the other advice')
    Path(shell.home, 'c.raw').write_bytes((top / 'trip/c.raw').read_bytes())
    shell.do('share', 'c.raw', 'club')
    check(on_terminal(shell, 'y', 'share', 'top/b.raw', 'club')[0] == 0, 'a terminal')
    shell.do('share', 'top', 'club')
    check(listed(anna).keys() == {'top', 'b.raw', 'c.raw'}
          and contents(anna, 'top').keys() == {'.p2pignore', 'a.jpg'}, 'the folder is as it was')
    shell.do('unpublish', 'club', 'top')
    (top / '.p2pignore').unlink()
    check("'!" not in refusal(shell, 'share', 'top/d.raw', 'club'),
          'a new file would end the lost patterns')


def terminal(lab: Lab, anna: Client, _bob: Client) -> None:
    shell, top = make_home(lab, 'b.raw private/x taxes/y', '*.raw\nprivate/\ntaxes/')
    for answer in '', 'n':
        status, said = on_terminal(shell, answer, 'share', 'top/b.raw', 'club')
        check(status == 1 and 'listed in .p2pignore' in said and not listed(anna), 'no')
    commands = [('share', 'top/b.raw'), ('share', 'top/private', '--as', 'open'),
                ('serve', 'top/taxes')]
    for words in commands:
        check(on_terminal(shell, 'y', *words)[0] == 0, 'yes')
    check(listed(anna).keys() == {'b.raw', 'open', 'y'}, 'all three are published')
    fill(str(top), {'b.raw': 20, 'private/z': 9})
    (top.parent / 'link').symlink_to(top / 'private')
    for words in *commands, ('share', 'link/'):
        shell.do(*words)
    check(listed(anna)['b.raw']['size'] == 20 and contents(anna, 'open').keys() == {'x', 'z'},
          'a script continues the items')
    anna.do('create_group other')
    refusal(shell, 'share', 'top/b.raw', 'other')
    shell.do('unpublish', 'club', 'b.raw')
    refusal(shell, 'share', 'top/b.raw', 'club')


def several(lab: Lab, anna: Client, _bob: Client) -> None:
    shell, top = make_home(lab, 'a.jpg b.raw .env private/x trip/c.jpg trip/d.raw',
                           '*.raw\nprivate/')
    paths = ['top/' + name for name in ('b.raw', 'a.jpg', '.env', 'private', 'trip')]
    answers = shell.answers('share', *paths, 'club')
    check(['not_shared' in one.get('warnings', ()) for one in answers]
          == [True, False, True, True, False], 'a warning for each private path')
    status, said = on_terminal(shell, 'y', 'share', *paths, 'club')
    check(status == 0 and '[y/N]' not in said and 'b.raw' in said, 'a terminal does not ask')
    check(listed(anna).keys() == {'a.jpg', 'trip'} and contents(anna, 'trip').keys() == {'c.jpg'},
          'only the others are shared')
    (top / '.p2pignore').write_text('a.jpg\n')
    fill(str(top), {'a.jpg': 20})
    shell.expect(0, 'share', *paths[1:3], 'club')
    check(listed(anna)['a.jpg']['size'] == 20, 'an item continues among others too')


def parent_is_not_shared(lab: Lab, anna: Client, _bob: Client) -> None:
    shell, top = make_home(lab, 'photos/a notes papers/choir/plan papers/choir/alto.pdf')
    (top / 'papers/.p2pignore').write_text('*.pdf\n')
    shell.expect(0, 'share', 'top/photos', 'top/notes', 'club')
    shell.do('share', 'top/papers/choir', 'club')
    (top / 'papers/choir/.p2pignore').write_text('!*.pdf\n')
    shell.do('share', 'top/papers/choir', 'club')
    check('alto.pdf' in contents(anna, 'choir'), "the folder's own line decides")


def served_hidden(lab: Lab, anna: Client, _bob: Client) -> None:
    shell, top = make_home(lab, 'stack/0.0 stack/.zarray ._a.jpg .git/x old/.keep')
    for line in '!.zarray', '!.z*', '!/stack/.zarray', '!.git/':
        (top / '.p2pignore').write_text(line + '\n')
        said = shell.expect(1, 'serve', 'top', 'club').stderr
        check(not listed(anna), line + ' makes serve fail, and nothing is served')
    shell.expect(5, 'unserve', 'top')
    shell.do(*shlex.split(re.findall(': p2ptui (.*)', said)[0]))
    check({'stack/.zarray', '.git/x'} <= contents(anna, 'top').keys(), 'share has them')
    (top / '.p2pignore').write_text('!*/\n!*.jpg\n!.p2pignore\n!.missing\nold/\n!.keep\n')
    said = shell.expect(0, 'serve', 'top', 'club').stdout
    check('stack/.zarray' in said and 'stack--0.0' in listed(anna), 'serve names what it omits')


def first_share() -> None:
    with HomeLab() as lab:
        for name, answer, status, count in ('ida', 'n', 1, 0), ('joe', 'y', 0, 1):
            shell, _ = make_home(lab, '.env', name=name)
            try:
                ended, said = on_terminal(shell, answer, 'share', 'top/.env')
                check(ended == status and 'anyway?' in said and len(shell.do('ls')) == count,
                      'the first share of a profile asks too')
            finally:
                shell.run('quit')
                lab.operate(shell, 'stop')


def main() -> None:
    parts = (script, other_lines, keys, without_line, terminal, several, parent_is_not_shared,
             served_hidden)
    run_parts(*(part for part in parts if part.__name__ in sys.argv[1:] or not sys.argv[1:]))
    if not sys.argv[1:]:
        first_share()


run(main)
