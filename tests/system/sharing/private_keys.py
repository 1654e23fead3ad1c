#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A private key is a secret under any name, in every way to publish. Arguments name the parts."""
import re
import shutil
import sys
from collections.abc import Callable
from functools import partial
from pathlib import Path
from urllib.request import ProxyHandler, Request, build_opener

from backloglib import run_parts
from clientlib import DEADLINE, Client, Lab, check, run, wait_for
from costlib import counter, write_photos
from placelib import fill, listed
from publishlib import contents, do_despite_loss, version, walk
from statuslib import entries, restart

SHARE, WATCH, SERVE = MODES = 'share %s club', 'share %s club --watch', 'serve %s club'
KEY = '-----BEGIN OPENSSH PRIVATE KEY-----\nAAAA\n-----END OPENSSH PRIVATE KEY-----\n'
CERTIFICATE = KEY.replace('OPENSSH PRIVATE KEY', 'CERTIFICATE')


def write(path: Path, text: str) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text)


def causes(row: dict) -> dict[str, str]:
    return {entry['path']: entry['cause'] for entry in row['left_out']}


class Folder:
    """A folder that is published by one of the MODES."""

    def __init__(self, client: Client, mode: str, files: dict[str, str]) -> None:
        self.client, self.mode, self.steps = client, mode, 0
        self.top = Path(client.lab.path('top'))
        for path, text in files.items():
            write(self.top / path, text)

    def sizes(self) -> dict[str, int]:
        if self.mode != SERVE:
            return contents(self.client, 'top')
        return {name.replace('--', '/'): row['size'] for name, row in listed(self.client).items()}

    def expect(self, files: dict[str, str], what: str) -> None:
        """A new file shows that the changes so far have been scanned."""
        def is_published() -> bool:
            sizes = self.sizes()
            return step in sizes and {path: len(text) for path, text in files.items()} == {
                path: size for path, size in sizes.items() if not path.startswith(('step', '.'))}

        self.steps += 1
        step = 'step%d' % self.steps
        write(self.top / step, step)
        if self.steps == 1 or self.mode == SHARE:
            do_despite_loss(self.client, self.mode % self.top)
        wait_for(is_published, '%s: %s' % (self.mode, what))

    def problem(self) -> str:
        """What status says about the one file that is still published."""
        entry, = wait_for(lambda: entries(self.client, 'unpublished', 'still_published'), 'status')
        return entry['message']

    def advice(self) -> list[str]:
        """The lines that withdraw and include that file."""
        return re.findall("'([^']+)'", self.problem())

    def wait_fails(self, path: str) -> str:
        item = 'step1' if self.mode == SERVE else 'top'
        reply = self.client.ask('wait club %s --copies 1' % item)
        check(not reply['ok'] and path in reply['error']['message'], 'wait names ' + path)
        return reply['error']['message']


def new_keys(mode: str, lab: Lab, anna: Client, bob: Client) -> None:
    public = {'a.pem': CERTIFICATE, 'README': 'For example:\n' + KEY, 'big': KEY + 70000 * 'x'}
    folder = Folder(anna, mode, {**public, 'deploy/id': KEY, 'test/both.pem': CERTIFICATE + KEY})
    anna.do('export_member club %s' % (folder.top / 'export'))
    public.update({'export/' + name: (folder.top / 'export' / name).read_text()
                   for name in ('cert.pem', 'root.pem')})
    folder.expect(public, 'keys are left out')
    write(folder.top / 'late', KEY)
    folder.expect(public, 'also a later one')
    check('(it may hold keys or passwords)' in folder.wait_fails('late'), 'as a secret')
    write(folder.top / '.p2pignore', '!deploy/\n!*.pem\n/export/key.pem\n')
    public['test/both.pem'] = CERTIFICATE + KEY
    folder.expect(public, 'a wildcard includes a key, but a line for its directory does not')
    write(folder.top / 'late', 'no longer')
    public['late'] = 'no longer'
    folder.expect(public, 'a former key is an ordinary file')
    write(folder.top / '.p2pignore', '')
    folder.expect(public, 'an included key stays published without its line')
    check(folder.advice()[0] == '/test/both.pem', 'and status names it')
    check('Change those keys' in folder.problem(), 'as one that members may have')


def renamed(mode: str, lab: Lab, anna: Client, bob: Client) -> None:
    def expect(path: str, what: str) -> None:
        folder.expect({'a': 'a', path: KEY}, what)
        wait_for(lambda: ['/' + path in entry['message'] for entry in entries(
            anna, 'unpublished', 'still_published')] == [True], 'status to name ' + path)

    other = KEY.replace('AAAA', 'BBBB')
    folder = Folder(anna, mode, {'a': 'a', 'tests/a.key': KEY, 'tests/b.key': other,
                                 'copy': KEY, '.p2pignore': '!/tests/a.key\n'})
    folder.expect({'a': 'a', 'tests/a.key': KEY}, 'a line includes one key')
    (folder.top / 'copy').unlink()
    (folder.top / 'tests').rename(folder.top / 'test')
    expect('test/a.key', 'it moves with its directory')
    (folder.top / 'test/a.key').rename(folder.top / 'c.key')
    expect('c.key', 'and can be renamed')
    write(folder.top / '.p2pignore', folder.advice()[0] + '\n')
    folder.expect({'a': 'a'}, 'the advised line withdraws it')
    write(folder.top / '.p2pignore', '')
    folder.expect({'a': 'a'}, 'then it is a secret like any other')


def overwritten(mode: str, lab: Lab, anna: Client, bob: Client) -> None:
    folder = Folder(anna, mode, {'a': '', 'b': 'public'})
    folder.expect({'a': '', 'b': 'public'}, 'the first version')
    write(folder.top / 'a', KEY)
    if mode == SHARE:
        check('private now' in folder.wait_fails('/a'), 'wait does not advise just to share')
    folder.expect({'a': '', 'b': 'public'}, 'the published content stays')
    check('Change those keys' not in folder.problem(), 'nobody has that key')
    folder.wait_fails('/a')
    write(folder.top / '.p2pignore', folder.advice()[0] + '\n')
    folder.expect({'b': 'public'}, 'the first line withdraws it')
    anna.stop()
    write(folder.top / 'b', KEY)
    anna.start()
    folder.expect({'b': 'public'}, 'the same while the engine was off')
    restart(anna)
    folder.expect({'b': 'public'}, 'and after another start')
    check('Change those keys' not in folder.problem(), 'nor this one')
    write(folder.top / '.p2pignore', '/a\n%s\n' % folder.advice()[1])
    folder.expect({'b': KEY}, 'the second line publishes it')
    wait_for(lambda: not entries(anna, 'unpublished'), 'the problem to end')


def same_version(lab: Lab, anna: Client, bob: Client) -> None:
    write(Path(lab.path('only/id')), KEY)
    anna.refused(SHARE % lab.path('only'), 'invalid')
    folder = Folder(anna, SHARE, {'a': 'a', 'deploy/ssh/id': KEY})
    first, second = (anna.do(SHARE % folder.top)[0] for _ in range(2))
    check(first['hash'] == second['hash'] and causes(first) == causes(second)
          == {'deploy/ssh/id': 'secret'}, 'hashing and the walk agree')


def reused_hashes(lab: Lab, anna: Client, bob: Client) -> None:
    folder = Folder(anna, SHARE, {'a': 'a', 'test/id': KEY, '.p2pignore': '!/test/*\n'})
    folder.expect({'a': 'a', 'test/id': KEY}, 'the key is included')
    anna.do('share %s club' % (folder.top / 'test'))
    check('id' in contents(anna, 'test'), 'also in a subfolder that is shared by itself')
    write(folder.top / '.p2pignore', '')
    do_despite_loss(anna, SHARE % folder.top)
    anna.do('create_group other')
    row, = anna.do('share %s other' % folder.top)
    check(causes(row) == {'test/id': 'secret'}, 'not in another group')
    shutil.copytree(folder.top / 'test', folder.top / 'deploy')
    folder.expect({'a': 'a', 'test/id': KEY}, 'nor in a copy of its directory')


def single_file(lab: Lab, anna: Client, bob: Client) -> None:
    path = Path(lab.path('desk/notes'))
    write(path, 'public')
    anna.do(WATCH % path)
    write(path, KEY)
    message, = wait_for(lambda: [row['message'] for row in anna.do('status')
                                 if 'private key' in row['message']], 'status to say it')
    check(not anna.ask(SHARE % path)['ok'] and listed(anna)['notes']['size'] == len('public'),
          'neither the watch nor share publishes the key')
    (line, file), = re.findall(r"'(!.*?)' to (\S+)", message)
    write(Path(file), line + '\n')
    anna.do(WATCH % path)
    Path(file).write_text('')
    write(path, KEY + '\n')
    wait_for(lambda: listed(anna)['notes']['size'] == len(KEY) + 1, 'a shared key to continue')


def named(lab: Lab, anna: Client, bob: Client) -> None:
    path = Path(lab.path('desk/server.pem'))
    write(path, KEY)
    check("'!/server.pem'" in anna.refused(SHARE % path, 'invalid'), 'a named key is refused')
    write(path.parent / '.p2pignore', '!*.pem\n')
    anna.do(SHARE % path)


def read_once(lab: Lab, anna: Client, bob: Client) -> None:
    def reads() -> int:
        before = counter(anna, 'io', 'syscr')
        anna.do(SHARE % top)
        return counter(anna, 'io', 'syscr') - before

    count = 3000
    top = write_photos(lab.path('top'), count)
    write(Path(top, 'id'), KEY)
    check(reads() < 1.8 * count, 'the first share reads each file once')
    restart(anna)
    Path(top, '0').rename(Path(top, 'renamed'))
    check(reads() < 0.8 * count, 'and the next one reads no published file')


def additions(lab: Lab, anna: Client, bob: Client) -> None:
    def expect(sizes: dict[str, int]) -> None:
        wait_for(lambda: walk(anna, '"top (+bob)"', '') == sizes, 'the additions %s' % sizes)

    anna.do(SHARE % fill(lab.path('top'), {'a': 9}))
    copy = Path(bob.do('download_file club top')[0]['path'])
    write(copy / 'id', KEY)
    bob.refused('share_additions club top', 'not_found')
    fill(str(copy), {'b': 9})
    bob.do('share_additions club top')
    expect({'b': 9})
    write(copy / 'b', KEY)
    fill(str(copy), {'c': 9})
    expect({'b': 9, 'c': 9})
    wait_for(lambda: entries(bob, 'unpublished', 'still_published'), 'status to name it')


def guest(lab: Lab, anna: Client, bob: Client) -> None:
    folder = Folder(anna, WATCH, {'a': 'a'})
    folder.expect({'a': 'a'}, 'the first version')
    url = anna.do('link club top --upload --local')['url']
    for name, text in ('id', KEY), ('b', 'b'):
        request = Request(url + name, text.encode(), method='PUT')
        build_opener(ProxyHandler({})).open(request, timeout=DEADLINE).close()
    folder.expect({'a': 'a', 'guest/b': 'b'}, "a guest's key is not published")
    folder.wait_fails('guest/id')
    write(folder.top / '.p2pignore', '!/guest/id\n')
    folder.expect({'a': 'a', 'guest/b': 'b', 'guest/id': KEY}, 'until a line includes it')


def revert(lab: Lab, anna: Client, bob: Client) -> None:
    folder = Folder(anna, SHARE, {'a': 'first', 'b': 'public'})
    folder.expect({'a': 'first', 'b': 'public'}, 'the first version')
    first = version(anna, 'top')
    wait_for(lambda: bob.ask('download_file club top')['ok'], 'a copy')
    write(folder.top / 'a', 'the second')
    (folder.top / 'b').unlink()
    folder.expect({'a': 'the second'}, 'the second version')
    write(folder.top / 'id', KEY)
    write(folder.top / 'b', KEY)
    anna.ask('revert club top %s --exact' % first)
    check(folder.sizes() == {'a': 5, 'step1': 5}, 'revert publishes no key')
    check((folder.top / 'id').read_text() == (folder.top / 'b').read_text() == KEY,
          'and neither removes nor replaces one')


PARTS: dict[str, list[Callable[[Lab, Client, Client], None]]] = {
    **{part.__name__: [partial(part, mode) for mode in MODES]
       for part in (new_keys, overwritten, renamed)},
    **{part.__name__: [part]
       for part in (same_version, reused_hashes, single_file, named, read_once, additions, guest,
                    revert)}}
run(lambda: run_parts(*(part for name in sys.argv[1:] or PARTS for part in PARTS[name])))
