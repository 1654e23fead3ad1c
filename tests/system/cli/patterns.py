#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Wildcards in `get --only` and `search`. A pattern also matches literally, and lasts."""
from pathlib import Path

from clientlib import Client, Lab, check, run, wait_for
from placelib import tree
from shelllib import Shell
from statuslib import restart


def publish(anna: Client, folder: str, *paths: str) -> None:
    for path in paths:
        Path(anna.home, folder, path).parent.mkdir(parents=True, exist_ok=True)
        Path(anna.home, folder, path).write_text(folder + path)
    anna.do('upload_file %s/%s club' % (anna.home, folder))


def get(bob: Shell, folder: str, *only: str) -> set[str]:
    bob.do('get', 'club', folder, *[word for one in only for word in ('--only', one)])
    return set(tree('%s/%s' % (bob.home, folder)))


def selection(anna: Client, bob: Shell) -> None:
    publish(anna, 'mix', 'a.jpg', 'a.raw', '2019/b.jpg', '2019/may/c.jpg', '2020/d.raw', 'why?',
            'whys', '#1.txt', '!1.txt', 'é.png')
    said = bob.run('get', 'club', 'mix', '--only', '*.jpg', '--only', '*.gif')
    check(said.returncode != 0 and "matches '*.gif'" in said.stderr and not tree(bob.home),
          'a pattern that matches nothing is an error')
    for pattern, files in [('*.jpg', 'a.jpg 2019/b.jpg 2019/may/c.jpg'), ('/*.jpg', 'a.jpg'),
                           ('2019/*.jpg', '2019/b.jpg'), ('**/may', '2019/may/c.jpg'),
                           ('202?/', '2020/d.raw'), ('why?', 'why? whys'),
                           ('why\\?', 'why?'), ('#*', '#1.txt'),
                           ('!*', '!1.txt'), ('?.png', 'é.png')]:
        check(get(bob, 'mix', pattern) == set(files.split()), '--only ' + pattern)
        bob.do('remove', 'club', 'mix')
    check(bob.do('lately')[0]['text'] == 'A part of mix is downloaded',
          'recent activity does not call the folder downloaded')
    version = anna.do('list_files club')[0]['hash']
    check(not anna.ask('revert club mix %s --only *.jpg' % version)['ok'], 'revert stays literal')


def search(anna: Client, bob: Shell) -> None:
    publish(anna, 'odd', 'm?x')
    for text, options, names in [('m?x', [], 'mix'), ('m?x', ['--inside'], 'odd/m?x'),
                                 ('mi*', ['--inside'], 'mix'), ('i*', [], ''),
                                 ('*.RAW', ['--inside'], 'mix/a.raw mix/2020/d.raw'),
                                 ('2019/*.jpg', ['--inside'], 'mix/2019/b.jpg'),
                                 ('mix/*.jpg', ['--inside'], 'mix/a.jpg')]:
        found = [row['name'] for row in bob.do('search', text, *options)]
        check(sorted(found) == sorted(names.split()), 'search %s finds %s' % (text, found))


def literal_wildcard(anna: Client, bob: Shell) -> None:
    publish(anna, 'songs', '[a] why?', 'live/1')
    files = get(bob, 'songs', '[a] why?', 'live')
    check(files == {'[a] why?', 'live/1'}, 'a pattern also matches the path that it spells')
    publish(anna, 'songs', 'new', 'live/2')
    check(get(bob, 'songs') == files | {'live/2'}, 'words that once covered the folder still count')


def later_versions(anna: Client, engine: Client, bob: Shell) -> None:
    publish(anna, 'trip', 'sea/1.jpg', 'maps [old]/1.jpg')
    files = get(bob, 'trip', 'maps [old]/', '*.jpg')
    restart(engine)
    publish(anna, 'trip', 'sea/1.raw', 'hill/2.jpg', 'maps [old]/2.pdf', '1.txt')
    files |= {'hill/2.jpg', 'maps [old]/2.pdf'}
    check(get(bob, 'trip') == files, 'a pattern lasts, even if it first matched every file')
    get(bob, 'trip', '*.txt')
    restart(engine)
    bob.do('follow', 'club', 'trip')
    publish(anna, 'trip', '3.jpg', '3.raw', '3.txt')
    files |= {'1.txt', '3.jpg', '3.txt'}
    wait_for(lambda: set(tree(bob.home + '/trip')) == files
             and engine.transfer('trip')['state'] == 'sharing', 'a rule to use both patterns')
    get(bob, 'trip')
    publish(anna, 'trip', '4.raw')
    check(get(bob, 'trip') == set(tree(anna.home + '/trip')), 'getting the rest ends the patterns')


def main() -> None:
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        engine, bob = lab.member('bob', 'club', anna), Shell(lab, 'bob')
        selection(anna, bob)
        search(anna, bob)
        literal_wildcard(anna, bob)
        later_versions(anna, engine, bob)


run(main)
