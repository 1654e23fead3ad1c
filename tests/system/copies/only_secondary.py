#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Without a main copy, a complete secondary one is seeded and counted."""
import os

from backloglib import run_parts
from clientlib import Client, Lab, allow_inspection, check, run, wait_for, wait_rounds
from placelib import fill, listed, tree, wait_away
from statuslib import shell


def publish(lab: Lab, anna: Client, bob: Client, *names: str) -> str:
    top = fill(lab.path('source', 'films'), dict.fromkeys(names, 40000))
    version = anna.do('share %s club' % top)[0]['hash']
    wait_for(lambda: listed(bob).get('films', {}).get('hash') == version, 'the version')
    return version


def wait_seeders(anna: Client, count: int) -> None:
    wait_for(lambda: listed(anna)['films']['seeders'] == count, '%d seeders' % count)


def get_twice(lab: Lab, bob: Client, *places: str) -> None:
    for place in places:
        bob.do('get club films %s/' % lab.path(place))


def open_files(member: Client) -> list[str]:
    folder = '/proc/%d/fd/' % member.process.pid
    return [os.path.realpath(folder + name) for name in os.listdir(folder)]


def seeded(lab: Lab, anna: Client, bob: Client) -> None:
    carol = lab.member('carol', 'club', anna)
    publish(lab, anna, bob, 'a.mkv')
    get_twice(lab, bob, 'main', 'backup', 'spare')
    check('still_seeded' in bob.ask('forget club films')['warnings'], 'forget says so')
    advice = wait_for(lambda: bob.log().partition('To stop that: ')[2], 'advice').split('\n')[0]
    bob.stop()
    bob.start()
    anna.do('wait club films --copies 2')
    wait_for(lambda: not [path for path in open_files(bob) if '/films' in path],
             'the disk to be free for unmounting')
    bob.do(advice)
    wait_seeders(anna, 1)
    bob.do('resume club films')
    wait_seeders(anna, 2)
    anna.stop()
    carol.do('get club films %s/' % lab.path('carols'))
    check(tree(lab.path('carols')) == tree(lab.path('source')), 'another member gets it from there')


def stays_stopped(lab: Lab, anna: Client, bob: Client) -> None:
    publish(lab, anna, bob, 'a.mkv')
    get_twice(lab, bob, 'main', 'backup')
    wait_seeders(anna, 2)
    bob.do('unshare club films')
    wait_seeders(anna, 1)
    bob.do('remove club films')
    bob.stop()
    bob.start()
    state = 'info club films --at ' + lab.path('backup', 'films')
    wait_rounds(bob, lambda: bob.do(state)['state'] == 'stopped', 'the backup to be stopped')
    bob.do("follow club --only '*.jpg' --into " + lab.path('pictures'))
    check(not bob.do('get club films %s/' % lab.path('spare'))[0]['main'], 'another backup')
    check([row['user'] for row in anna.do('copies club films') if row['online']] == ['anna'],
          'unshare outlasts the main copy')
    bob.do('resume club films')
    wait_seeders(anna, 2)


def stands_in(lab: Lab, anna: Client, bob: Client) -> None:
    publish(lab, anna, bob, 'a.mkv')
    get_twice(lab, bob, 'main', 'backup')
    os.rename(lab.path('main', 'films'), lab.path('moved'))
    bob.ask('info club films')  # it looks at the path
    wait_away(bob, 'films')
    bob.do('unshare club films')
    wait_seeders(anna, 1)
    bob.do('resume club films')
    wait_seeders(anna, 2)


def skipped_by_rule(lab: Lab, anna: Client, bob: Client) -> None:
    publish(lab, anna, bob, 'a.mkv')
    anna.do('share %s club' % lab.path('source', 'films', 'a.mkv'))
    wait_for(lambda: 'a.mkv' in listed(bob), 'the single file')
    bob.do("follow club --only '*.jpg' --into " + lab.path('pictures'))
    check(bob.do('get club a.mkv %s/' % lab.path('videos'))[0]['main'],
          'a rule that skips a file reserves nothing')
    bob.do('get club films %s/' % lab.path('videos'))
    wait_seeders(anna, 2)
    publish(lab, anna, bob, 'poster.jpg')
    wait_for(lambda: tree(lab.path('pictures')), 'the rule to get its first match')
    check(set(tree(lab.path('videos'))) == {'a.mkv', 'films/a.mkv'}, 'a folder is left alone')


def confirms_removal(lab: Lab, anna: Client, bob: Client) -> None:
    """The files of a job are there to be processed and deleted."""
    carol = lab.member('carol', 'club', anna)

    def is_confirmed() -> bool:
        carol.do('get club films %s/' % lab.path('carols'))
        anna.do('unshare club films')
        carol.do('wait club films --copies 2')
        said = shell(carol, 'p2ptui remove club films')
        anna.do('resume club films')
        check(said.returncode == 0, 'remove succeeds: ' + said.stderr)
        return '--empty' not in said.stdout + said.stderr
    publish(lab, anna, bob, 'a.mkv')
    bob.do('get club films %s/' % lab.path('main'))
    bob.do('follow club --once --into ' + lab.path('job'))
    bob.do('forget club films')
    check(not is_confirmed(), "a job's copy counts for wait, but confirms no removal")
    get_twice(lab, bob, 'second', 'backup')
    bob.do('forget club films --at ' + lab.path('job', 'films'))
    bob.do('forget club films')
    check(is_confirmed(), 'a backup does')


allow_inspection()
run(lambda: run_parts(seeded, stays_stopped, stands_in, skipped_by_rule, confirms_removal))
