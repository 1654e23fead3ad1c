#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Served files that the TUI has accepted wait for tracker and seeder, and survive a restart.
A shell's `get` of a directory fails when it is interrupted, and can be repeated."""
import os
import signal
import subprocess

from screenlib import Screen, Stage, clientlib, require_tmux
from backloglib import run_parts
from clientlib import Client, Lab, check, is_running, wait_for
from placelib import fill, listed, tree
from shelllib import Shell
from steps import HERE, quit_all, row

MANY = ['raw/%d/f%d' % (n % 3, n) for n in range(600)]


def serve(lab: Lab, anna: Client, bob: Client, paths: list[str]) -> str:
    """Bob is left with the list, and stopped."""
    top = fill(lab.path('served'), dict.fromkeys(paths, 4000))
    anna.do('serve %s club' % top)
    wait_for(lambda: len(listed(bob)) == len(paths), 'the served files')
    bob.stop()
    return top


def open_group(stage: Stage, lab: Lab, bob: Client) -> Screen:
    screen = stage.screen('bob', (120, 35), (
        '--config', lab.config, '--state-dir', bob.state, '--download-dir', bob.home,
        '-l', '127.0.0.1:0', *lab.tracker_options()))
    screen.wait('Files (new|club)', 'raw/')
    screen.keys('Left', 'End', 'Right')
    screen.wait('Files club', 'raw/')
    return screen


def kill(pid: int) -> None:
    os.kill(pid, signal.SIGKILL)
    wait_for(lambda: not is_running(pid), 'the process to end')


def crash(screen: Screen) -> None:
    engine = screen.engine()
    kill(screen.pid())
    if is_running(engine):
        kill(engine)


def wait_for_rows(user: Shell, count: int) -> None:
    """`limit` then stores something, so its answer follows a commit of the profile."""
    wait_for(lambda: len(user.do('show_downloads')) == count, '%d downloads' % count)
    user.expect(0, 'limit', 'up', '100M')


def without_tracker(lab: Lab, anna: Client, bob: Client) -> None:
    top = serve(lab, anna, bob, ['raw/a', 'raw/b', 'x--y.bin', 'zone/one'])
    anna.stop()
    lab.tracker.stop()
    with Stage(lab) as stage:
        screen = open_group(stage, lab, bob)
        screen.keys('Home', 'd')
        for name in 'zone/', 'x--y.bin':
            screen.keys('Down')
            screen.wait(row(name, ''))
            screen.keys('d')
            screen.wait(row(name, 'waiting'))
        wait_for_rows(Shell(lab, 'bob'), 4)
        quit_all(screen)
        screen = open_group(stage, lab, bob)
        screen.wait('x--y.bin .*waiting', 'zone/ .*waiting')
        Shell(lab, 'bob').expect(0, 'pause', 'club', 'zone--one')
        screen.keys('Home', 'Down', 'Enter')
        screen.wait(row('one', 'paused'))
        screen.keys('d')
        screen.wait(row('one', 'waiting'))
        screen.keys('Left')
        lab.tracker.start()
        anna.start()
        wait_for(lambda: tree(bob.home) == tree(top), 'each file at its served path')
        screen.wait('x--y.bin .*✓', 'zone/ .*✓')


def after_crash(lab: Lab, anna: Client, bob: Client) -> None:
    top, user = serve(lab, anna, bob, MANY), Shell(lab, 'bob')
    anna.do('limit up 20K')
    with Stage(lab) as stage:
        screen = open_group(stage, lab, bob)
        screen.keys('Home', 'd')
        wait_for_rows(user, len(MANY))
        crash(screen)
        check(len(tree(bob.home)) < len(MANY), 'some files had not begun')
        wanted = tree(top)
        anna.do('limit up off')
        screen = open_group(stage, lab, bob)
        screen.wait(row('raw/', HERE))
        check(tree(bob.home) == wanted, "the server's tree")
        screen.keys('5')
        screen.wait('files are downloaded')


def many_directories(lab: Lab, anna: Client, bob: Client) -> None:
    """More than the commands that a batch otherwise has under way."""
    serve(lab, anna, bob, ['raw/%d/%s' % (n, name) for n in range(300) for name in 'ab'])
    anna.stop()
    with Stage(lab) as stage:
        screen = open_group(stage, lab, bob)
        screen.keys('Home', 'Enter')
        screen.wait('club › raw/')
        screen.keys('*', 'd')
        wait_for_rows(Shell(lab, 'bob'), 600)


def user_decides(lab: Lab, anna: Client, bob: Client) -> None:
    names = ['raw/paused', 'raw/removed', 'raw/wanted', 'raw/withdrawn']
    top, user = serve(lab, anna, bob, names), Shell(lab, 'bob')
    anna.stop()
    lab.tracker.stop()
    with Stage(lab) as stage:
        screen = open_group(stage, lab, bob)
        screen.keys('Home', 'd')
        wait_for_rows(user, 4)
        screen.wait('is kept')
        user.expect(0, 'pause', 'club', 'raw--paused')
        user.expect(0, 'remove', 'club', 'raw--removed')
        wait_for_rows(user, 3)
        crash(screen)
        os.unlink(top + '/raw/withdrawn')
        fill(top, {'raw/later': 10})
        lab.tracker.start()
        anna.start()
        wait_for(lambda: anna.ask('ls club')['ok'] and 'raw--later' in listed(anna)
                 and 'raw--withdrawn' not in listed(anna), 'the changes')
        screen = open_group(stage, lab, bob)
        wait_for(lambda: os.path.exists(bob.home + '/raw/wanted'), 'the wanted file')
        wait_for_rows(user, 2)
        check(list(tree(bob.home)) == ['raw/wanted'], 'the pause and the removal have lasted')
        user.expect(0, 'remove', 'club', 'raw--wanted')
        user.expect(0, 'resume', 'club', 'raw--paused')
        screen.keys('5')
        screen.wait('raw--withdrawn: it was withdrawn')
        check(list(tree(bob.home)) == ['raw/paused'], 'no new or removed file is downloaded')


def without_seeder(lab: Lab, anna: Client, bob: Client) -> None:
    top = serve(lab, anna, bob, MANY)
    anna.stop()
    with Stage(lab) as stage:
        screen = open_group(stage, lab, bob)
        screen.keys('Home', 'd')
        wait_for_rows(Shell(lab, 'bob'), len(MANY))
        screen.keys('5')
        screen.wait(r'raw--\d--f\d+: nobody online')
        anna.start()
        screen.wait('Saved raw in')
        check(tree(bob.home) == tree(top), 'the directory has waited for its seeder')


def from_a_shell(lab: Lab, anna: Client, bob: Client) -> None:
    top, user = serve(lab, anna, bob, MANY[:150]), Shell(lab, 'bob')
    anna.do('limit up 20K')
    for number in signal.SIGINT, signal.SIGKILL:
        before = len(tree(user.home))
        with subprocess.Popen(user.program + ['get', 'club', 'raw'], cwd=user.home,
                              env=user.environment, stdin=subprocess.DEVNULL,
                              stderr=subprocess.PIPE, text=True) as get:
            wait_for(lambda count=before: sum(
                len(names) for _, _, names in os.walk(user.home)) > count, 'another file')
            get.send_signal(number)
            said = get.communicate()[1]
            check(get.returncode != 0, 'an interrupted get fails')
            check(number == signal.SIGKILL or 'repeat the command' in said, 'and says: ' + said)
    anna.do('limit up off')
    user.expect(0, 'get', 'club', 'raw')
    check(tree(user.home) == tree(top), 'repeating it completes the tree')


def main() -> None:
    require_tmux()
    run_parts(without_tracker, without_seeder, after_crash, many_directories, user_decides,
              from_a_shell)


clientlib.run(main)
