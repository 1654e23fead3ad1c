#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A selection is what was typed, also when the author moves its files. Arguments name the parts to
run."""
import shlex
import shutil
import sys
from pathlib import Path

from backloglib import run_parts
from clientlib import Client, Lab, check, run, wait_for
from placelib import fill, listed, tree
from statuslib import entries, restart, shell

ALBUM = {'trip/1.jpg': 10, 'trip/day/2.jpg': 20, 'trip/3.raw': 30, 'trip/empty': 0,
         'misc/4.jpg': 40, 'top.txt': 50}
TRIP = ('1.jpg', 'day/2.jpg', '3.raw', 'empty')


class Album:
    """Anna's folder, and Bob's copy of it in `place`."""

    def __init__(self, lab: Lab, anna: Client, bob: Client, place: str = '') -> None:
        self.anna, self.bob = anna, bob
        self.top, self.copy = Path(lab.path('album')), Path(bob.home, place, 'album')
        self.publish(ALBUM)

    def publish(self, sizes: dict[str, int]) -> None:
        fill(str(self.top), sizes)
        version = self.anna.do('upload_file %s club' % self.top)[0]['hash']
        wait_for(lambda: listed(self.bob).get('album', {}).get('hash') == version, 'the version')

    def move(self, old: str, new: str, sizes: dict[str, int]) -> None:
        (self.top / old).rename(self.top / new)
        self.publish(sizes)

    def files(self) -> set[str]:
        return set(tree(str(self.copy)))

    def wait_has(self, paths: set[str]) -> None:
        wait_for(lambda: self.files() == paths and not self.bob.do('follows')[0]['pending'],
                 str(paths))

    def succeeds(self, line: str) -> None:
        done = shell(self.bob, 'p2ptui ' + line)
        check(done.returncode == 0, '%s: %s' % (line, done.stderr))

    def fails(self, line: str, place: str) -> None:
        done = shell(self.bob, 'p2ptui ' + line)
        check(done.returncode != 0 and place in done.stderr, '%s: %s' % (line, done.stderr))

    def problem(self, place: str) -> dict:
        found, = wait_for(lambda: [entry for entry in entries(self.bob, 'stalled', 'no_match')
                                   if place in entry['message']], 'the problem with ' + place)
        check(found['problem'], 'it is a problem')
        return found

    def wait_healthy(self) -> None:
        wait_for(lambda: not entries(self.bob, 'stalled'), 'the end of the problem')

    def take_advice(self, place: str) -> None:
        command = self.problem(place)['command']
        self.succeeds(command if isinstance(command, str) else shlex.join(command))
        self.wait_healthy()


def below(directory: str, *more: str) -> set[str]:
    return {directory + '/' + name for name in TRIP + more}


def rule(lab: Lab, anna: Client, bob: Client) -> None:
    album = Album(lab, anna, bob)
    bob.do('follow club --only trip --only top.txt --into ' + bob.home)
    album.wait_has(below('trip') | {'top.txt'})
    album.move('trip', 'italy', {'italy/5.jpg': 5})
    album.wait_has(below('italy') | {'top.txt'})
    album.problem('italy')
    restart(bob)
    (album.top / 'italy/3.raw').unlink()
    album.move('italy', "Bob's trip", {'top.txt': 51})
    album.fails('follow club --once', "Bob's trip")
    files = below("Bob's trip") - {"Bob's trip/3.raw"} | {'top.txt'}
    check(album.files() == files and (album.copy / 'top.txt').stat().st_size == 51,
          'the files move again, a deleted one goes, and the rest is updated')
    album.take_advice("Bob's trip")
    album.wait_has(files | {"Bob's trip/5.jpg"})
    check(len(bob.do('follows')) == 1, 'the advice repeats the rule')


def matches_again(lab: Lab, anna: Client, bob: Client) -> None:
    album = Album(lab, anna, bob)
    bob.do('follow club album --only trip --into ' + bob.home)
    album.wait_has(below('trip'))
    album.move('trip', 'italy', {})
    album.problem('italy')
    (album.top / 'trip').mkdir()
    album.publish({})
    album.wait_has(set())
    album.wait_healthy()
    check(not (album.copy / 'italy').exists() and
          any(row['path'].endswith('italy/1.jpg') for row in bob.do('trash')),
          'an empty directory matches, so the other files go to the trash')
    album.succeeds('follow club album --once')
    album.succeeds('get club album other/ --only Trip')


def words_change(lab: Lab, anna: Client, bob: Client) -> None:
    album = Album(lab, anna, bob)
    bob.do('follow club album --only trip --into ' + bob.home)
    album.wait_has(below('trip'))
    album.move('trip', 'italy', {})
    album.problem('italy')
    album.publish({'italy/1.jpg': 11})
    album.fails('follow club album --once', 'italy')
    bob.do("follow club album --only '' --only misc")
    album.wait_has({'misc/4.jpg'})
    check(any(row['path'].endswith('italy/1.jpg') for row in bob.do('trash')),
          'a file that its author has changed since goes to the trash too')
    album.wait_healthy()


def get(lab: Lab, anna: Client, bob: Client) -> None:
    album, line = Album(lab, anna, bob), "get club album --only 'trip/*.jpg' --only misc"
    album.succeeds(line)
    album.move('trip', 'italy', {'italy/5.jpg': 5, 'misc/6.jpg': 6})
    files = {'italy/1.jpg', 'misc/4.jpg', 'misc/6.jpg'}
    for again in line, line, 'get club album':
        album.fails(again, "--only 'italy/*.jpg'")
        check(album.files() == files, 'the rest is updated, and nothing else comes')
    album.publish({'italy/1.jpg': 11})
    album.fails('get club album', 'italy')
    check((album.copy / 'italy/1.jpg').stat().st_size == 10, 'a changed file stays as it was')
    album.take_advice('italy')
    check({'italy/1.jpg', 'italy/5.jpg'} <= album.files() and 'italy/3.raw' not in album.files(),
          'the advice keeps the pattern')
    check((album.copy / 'italy/1.jpg').stat().st_size == 11 and
          not any('(kept' in path for path in album.files()), 'the changed file is replaced')


def moved_and_edited(lab: Lab, anna: Client, bob: Client) -> None:
    album = Album(lab, anna, bob)
    bob.do('follow club album --only trip --into ' + bob.home)
    album.wait_has(below('trip'))
    (album.top / 'trip/3.raw').unlink()
    album.move('trip', 'italy', {'italy/1.jpg': 11, 'italy/5.jpg': 5})
    album.fails('follow club album --once', 'italy')
    check(album.files() == {'trip/1.jpg', 'italy/day/2.jpg', 'italy/empty'},
          'the edited file stays where it was, and the deleted one goes')
    album.move('italy', 'rome', {'rome/day/2.jpg': 21})
    album.fails('follow club album --once', 'rome')
    check(album.files() == {'trip/1.jpg', 'italy/day/2.jpg', 'rome/empty'}, 'so does a stray')
    album.take_advice('rome')
    album.wait_has({'rome/1.jpg', 'rome/day/2.jpg', 'rome/empty', 'rome/5.jpg'})
    trash = [row['path'] for row in bob.do('trash')]
    check(all(any(path.endswith(old) for path in trash)
              for old in ('trip/1.jpg', 'italy/day/2.jpg')), 'the old revisions are in the trash')
    check(not (album.copy / 'trip').exists(), 'their directory is gone')


def edited_then_moved(lab: Lab, anna: Client, bob: Client) -> None:
    """An outdated file stays behind when its author moves it on. The user's own edit outlasts the
    problem."""
    album, line = Album(lab, anna, bob), 'get club album --only trip'
    album.publish({'trip/odd.': 6})
    album.succeeds(line)
    album.move('trip', 'italy', {'italy/3.raw': 31, 'italy/odd.': 7, 'italy/empty': 1})
    album.fails(line, 'italy')
    album.publish({'italy/1.jpg': 11})
    album.fails(line, 'italy')
    album.move('italy', 'rome', {})
    album.fails(line, 'rome')
    check(album.files() == {'trip/3.raw', 'trip/odd.', 'trip/empty', 'italy/1.jpg',
                            'rome/day/2.jpg'}, 'nothing is lost while the word matches nothing')
    (album.copy / 'trip/empty').write_text('mine')
    (album.top / 'rome/empty').unlink()
    album.move('rome', 'trip', {})
    album.succeeds(line)
    check(album.files() == below('trip', 'odd.'), 'only the word counts: %s' % album.files())
    check((album.copy / 'trip/3.raw').stat().st_size == 31, 'the old revision is replaced')
    check((album.copy / 'trip/empty').read_text() == 'mine', "the user's edit stays")


def all_edited(lab: Lab, anna: Client, bob: Client) -> None:
    """Only the name tells where the file went. An older namesake tells nothing."""
    album = Album(lab, anna, bob)
    album.publish({'trip/top.txt': 60})
    album.succeeds('get club album --only misc --only trip/top.txt')
    (album.top / 'trip/top.txt').unlink()
    album.move('misc', 'other', {'other/4.jpg': 41})
    album.fails('get club album', '--only other')
    check(album.files() == {'misc/4.jpg'}, 'the edited file stays, and the deleted one goes')
    album.take_advice('other')
    check((album.copy / 'other/4.jpg').stat().st_size == 41, 'the advice brings the new content')
    check(album.files() == {'other/4.jpg'}, 'and the old content goes')


def secondary(lab: Lab, anna: Client, bob: Client) -> None:
    album = Album(lab, anna, bob, 'job')
    album.succeeds('get club album')
    album.succeeds('get club album job/ --only trip/1.jpg')
    album.move('trip/1.jpg', 'misc/one.jpg', {})
    album.fails('get club album job/ --only trip/1.jpg', 'misc/one.jpg')
    album.take_advice('misc/one.jpg')
    check(album.files() == {'misc/one.jpg'}, 'a single file stays alone')


def nothing_grows(lab: Lab, anna: Client, bob: Client) -> None:
    album = Album(lab, anna, bob)
    album.succeeds('get club album --only misc/4.jpg --only trip/day --only trip/1.jpg')
    shutil.move(album.top / 'trip/day/2.jpg', album.top / 'trip/2.jpg')
    album.publish({'misc/5.jpg': 5, 'trip/day/new/6.jpg': 6})
    album.succeeds('get club album')
    check(album.files() == {'misc/4.jpg', 'trip/1.jpg', 'trip/day/new/6.jpg'},
          'a file is not its directory, and one that leaves a matching directory goes')
    check(bob.do('info club album')['only'] == 'misc/4.jpg\ntrip/day\ntrip/1.jpg', 'info')
    album.succeeds('get club album')
    restart(bob)
    album.publish({'new': 7})
    album.succeeds('get club album')
    check(album.files() == set(tree(str(album.top))), 'get of the same version adds the rest')


PARTS = (rule, matches_again, words_change, get, moved_and_edited, edited_then_moved, all_edited,
         secondary, nothing_grows)
run(lambda: run_parts(*(part for part in PARTS if part.__name__ in sys.argv or not sys.argv[1:])))
