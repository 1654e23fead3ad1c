#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Four students browse a served directory with menus and arrows, and download parts of it."""
import os

from screenlib import Screen, Stage, clientlib, require_tmux
from clientlib import check, make_file, sha256, wait_for
from steps import HERE, NOT_HERE, row

PATHS = ['raw/2026/run%d.h5' % n for n in range(1, 13)] + [
    'raw/2026/a--b.txt', 'raw/2025/old 1.h5', 'raw/2025/old 2.h5', 'raw/notes.txt']


def tree(top: str) -> dict[str, str]:
    paths = [os.path.join(parent, name) for parent, _, names in os.walk(top) for name in names]
    return {os.path.relpath(path, top): sha256(path) for path in paths}


def check_tree(server: str, home: str, part: str) -> None:
    """The student has the server's files whose path contains `part`, and no others."""
    wanted = {path: digest for path, digest in tree(server + '/raw').items() if part in path}
    check(wanted and tree(home + '/raw') == wanted, 'the files with %r, in their places' % part)


def open_group(screen: Screen) -> None:
    screen.keys('Left', 'Down', 'Right')
    screen.wait('Files lab', row('raw/', ''))


def whole_directory_from_the_news(screen: Screen) -> None:
    screen.wait(row('raw/', '16 files'))
    screen.keys('m')
    screen.wait('▌Share files')
    screen.keys('Down')
    screen.wait('▌Download  ')
    screen.keys('Enter')
    screen.wait(row('raw/', HERE))


def one_subdirectory(screen: Screen) -> None:
    open_group(screen)
    screen.keys('Right', 'Down')
    screen.wait('lab › raw/ ', row('2026/', '13 files'), 'Preview raw/2026/', 'a--b.txt',
                'Has it .*server', 'Not yet .*you')
    screen.keys('d')
    screen.wait(row('2026/', HERE))
    screen.keys('Left')
    screen.wait(row('raw/', r'\d%'))


def one_file_by_the_filter(screen: Screen) -> None:
    open_group(screen)
    screen.type('/2026/run7')
    screen.keys('Enter')
    screen.wait(row('raw/2026/run7.h5', NOT_HERE))
    screen.keys('d')
    screen.wait(row('raw/2026/run7.h5', HERE))
    screen.keys('5')
    screen.wait('━ Log', 'Saved raw/2026/run7.h5 in [~/]')
    screen.keys('1')
    screen.wait(row('raw/2026/run7.h5', HERE))


def files_come_and_go(screen: Screen, server: str, home: str) -> None:
    open_group(screen)
    screen.keys('Enter', 'F')
    screen.wait(r'Only +\[ ?raw/2025')
    screen.keys('Enter')
    screen.wait(row('2025/', HERE))
    screen.keys('Enter')
    screen.wait(row('old 1.h5', HERE))
    make_file(server + '/raw/2025/added.h5', 3000, 99)
    screen.wait('added.h5 .*✓', row('old 1.h5', HERE))
    check_tree(server, home, '2025/')
    screen.keys('Left', 'Down', 'Right')
    screen.wait(row('a--b.txt', NOT_HERE))
    os.unlink(server + '/raw/2026/a--b.txt')
    screen.wait('raw/2026/', '12 files', row('run1.h5', NOT_HERE))


def second_directory(screen: Screen, server: str, home: str) -> None:
    screen.keys('F')
    screen.wait(r'Only +\[ ?raw/2025, raw/2026')
    screen.keys('Enter')
    screen.wait(row('run1.h5', HERE))
    screen.keys('Left')
    screen.wait(row('2026/', HERE))
    check_tree(server, home, '202')


def lone_files_and_dashes(screen: Screen, server: clientlib.Client, top: str, home: str) -> None:
    """A directory with one file is a directory, and a name with dashes is a name."""
    os.mkdir(top + '/alone')
    make_file(top + '/alone/one.txt', 3000, 100)
    make_file(top + '/real--name.txt', 3000, 101)
    make_file(server.home + '/not--served.txt', 3000, 102)
    server.do('share %s/not--served.txt lab' % server.home)
    for source, path in ((top, 'alone/one.txt'), (top, 'real--name.txt'),
                         (server.home, 'not--served.txt')):
        screen.keys('Escape')
        screen.wait('Esc shows all', gone=True)
        screen.type('/' + path)
        screen.wait(row(path, NOT_HERE))
        screen.keys('Enter', 'd')
        screen.wait(row(path, HERE))
        check(sha256(os.path.join(home, path)) == sha256(os.path.join(source, path)), path)


def destination_is_taken(screen: Screen, top: str, home: str) -> None:
    for seed, name in enumerate(('one.pdf', 'two.pdf')):
        os.makedirs(top + '/papers', exist_ok=True)
        make_file('%s/papers/%s' % (top, name), 3000, 200 + seed)
    os.mkdir(home + '/papers')
    make_file(home + '/papers/mine.pdf', 3000, 202)
    wanted = {**tree(top + '/papers'), **tree(home + '/papers')}
    screen.wait('papers/ 2 files')
    screen.keys('Home', 'Down')
    screen.wait(row('papers/', ''))
    screen.keys('d')
    text = screen.wait('Cannot download papers', '> Another folder <')
    check(text.count('--adopt') == 1 and 'papers--' not in text, 'the reason is given once')
    screen.keys('Right')
    screen.wait('> Adopt <')
    screen.keys('Enter')
    screen.wait(row('papers/', HERE))
    check(tree(home + '/papers') == wanted, "the server's files beside the student's")


def main() -> None:
    require_tmux()
    with clientlib.Lab() as lab, Stage(lab) as stage:
        top = lab.path('served')
        for seed, path in enumerate(PATHS):
            os.makedirs(os.path.dirname(os.path.join(top, path)), exist_ok=True)
            make_file(os.path.join(top, path), 40000, seed)
        server = lab.member('server', 'lab')
        students = [lab.member(name, 'lab', server) for name in ('amy', 'ben', 'cho', 'dev')]
        server.do('serve %s lab' % top)

        def screen_of(student: clientlib.Client) -> Screen:
            wait_for(lambda: len(student.do('news')) == len(PATHS), 'the new files')
            student.stop()
            screen = stage.screen(student.name, (120, 35), (
                '--config', lab.config, '--state-dir', student.state, '--download-dir',
                student.home, '-l', '127.0.0.1:0', *lab.tracker_options()))
            screen.wait('Files new', row('raw/', '16 files'))
            return screen

        stories = ((whole_directory_from_the_news, ''), (one_subdirectory, '2026/'),
                   (one_file_by_the_filter, 'run7'))
        screens = []
        for student, (story, part) in zip(students, stories):
            screens.append(screen_of(student))
            story(screens[-1])
            check_tree(top, student.home, part)
        follower = screen_of(students[3])
        files_come_and_go(follower, top, students[3].home)
        second_directory(follower, top, students[3].home)
        lone_files_and_dashes(screens[2], server, top, students[2].home)
        destination_is_taken(screens[1], top, students[1].home)


clientlib.run(main)
