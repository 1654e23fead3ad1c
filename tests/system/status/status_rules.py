#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""`status` raises no false alarm, answers without an engine, and status 0 is true of a backup."""
import json
import os
import re
import shutil

from backloglib import run_parts
from clientlib import Client, Lab, check, make_file, run, wait_for
from manuallib import commands
from placelib import tree, wait_tracker
from statuslib import (add_lines, entries, jump, problems, restart, script, shell,
                       use_jumping_clock, wait_problem, write, write_essays)

MANUAL = os.path.join(os.path.dirname(__file__), '../../../docs/status.md')


def wait_few_notes(*members: Client) -> None:
    wait_for(lambda: max(len(one.do('status')) for one in members) <= 3, 'at most 3 notes')


def quiet_week(lab: Lab, anna: Client, bob: Client) -> None:
    use_jumping_clock(lab, bob)
    album, data = write(lab.path('album'), range(12), 1, dated=True), lab.path('data')
    anna.do('upload_file %s club' % album)
    bob.do('follow club --into ' + bob.home)
    wait_for(lambda: tree(bob.home + '/album') == tree(album), 'the album')
    bob.do('download_file club album %s/' % lab.path('stick'))
    os.rename(lab.path('stick'), lab.path('drawer'))
    school, photos = write_essays(lab.path('school')), write(lab.path('photos'), range(70), 9, True)
    anna.do('upload_file %s club' % school)
    anna.do('upload_file %s club --watch' % photos)
    wait_for(lambda: all(tree(bob.home + '/' + os.path.basename(top)) == tree(top)
                         for top in (school, photos)), 'essays and photos')
    write(photos + '/.edits', range(1), 8)
    wait_for(lambda: 'List such names in .p2pignore' in str(anna.do('status')), 'the advice')
    for day in range(7):
        add_lines(school)
        for n in range(2):
            os.remove('%s/%d.jpg' % (photos, 2 * day + n))
        anna.do('upload_file %s club' % make_file(lab.path('bill%d' % day), 100, day))
        wait_for(lambda: os.path.exists('%s/bill%d' % (bob.home, day)), 'the bill')
        os.rename('%s/bill%d' % (bob.home, day), lab.path('drawer', 'bill%d' % day))
        for name in os.listdir(album)[:6]:
            os.renames(album + '/' + name, '%s/day %d/%s' % (album, day + 10 * len(name), name))
        for top in album, school, write(data, range(8), day):
            anna.do('upload_file %s club' % top)
            wait_for(lambda: tree(bob.home + '/' + os.path.basename(top)) == tree(top), top)
        jump(bob, 14)
        check(not problems(anna) + problems(bob), 'day %d' % day)
        wait_few_notes(anna, bob)
        lab.tracker.stop()
        wait_for(lambda: all('no_tracker' in str(one.do('status')) for one in (anna, bob)),
                 'a note')
        jump(bob, 10)
        check(not problems(bob), 'and its night, in which the founder sleeps')
        wait_few_notes(anna, bob)
        lab.tracker.start()
        for member in anna, bob:
            member.ask('tracker retry')
        wait_tracker(anna, bob)
        wait_for(lambda: 'no_tracker' not in str(bob.do('status')), 'the note to go')
    with open(photos + '/.p2pignore', 'w') as f:
        f.write('.edits\n')
    wait_for(lambda: 'p2pignore' not in str(anna.do('status')), 'the advice to work')


def forms(lab: Lab, anna: Client, bob: Client) -> None:
    anna.do('upload_file %s club --watch' % write(lab.path('album'), range(3), 1))
    note = wait_for(lambda: [r for r in anna.do('status') if r['kind'] == 'only_copy'], 'a note')
    anna.do('dismiss ' + note[0]['id'])
    restart(anna)
    anna.refused('dismiss ' + note[0]['id'], 'not_found')
    check(not anna.do('status'), 'a dismissed note stays away')
    bob.do('download_file club album')
    wait_for(lambda: re.fullmatch(
        'Shared from here: 1 item, 1 auto-shared\nAuto-download: nothing\n'
        r'Who else has what you share: bob \(.*\)\n', shell(anna, 'p2ptui status').stdout),
        'three lines')
    check(shell(anna, 'p2ptui status --alive').returncode == 0, 'it is alive')
    for member in anna, bob:
        member.stop()
    before = os.stat(anna.state + '/profile.db').st_mtime_ns
    done = shell(anna, 'p2ptui --json -c status -c "status club"')
    lines = [json.loads(line) for line in done.stdout.splitlines()]
    check(done.returncode == 8 and len(lines) == 2
          and all(line['ok'] and line['result'][0]['kind'] == 'not_running' for line in lines)
          and before == os.stat(anna.state + '/profile.db').st_mtime_ns,
          'a watch needs the engine, which status does not start; 8 stops no later command')
    check([shell(bob, 'p2ptui status' + word).returncode for word in ('', ' --alive')] == [0, 8],
          'a download does not')
    done = shell(anna, 'p2ptui status --metrics')
    check(done.returncode == 0 and 'p2ptui_problems{kind="not_running"} 1\n' in done.stdout
          and 'p2ptui_problems{kind="stalled"} 0\n' in done.stdout, 'the gauges')


def copy_is_counted(lab: Lab, anna: Client, bob: Client) -> None:
    """No screen is open, so the tracker does not tell her by itself."""
    anna.do('upload_file %s club' % write(lab.path('album'), range(3), 1))
    wait_for(lambda: 'only_copy' in str(anna.do('status')), 'the note')
    bob.do('download_file club album')
    wait_for(lambda: not anna.do('status'), 'status alone to learn of his copy')
    bob.do('remove club album')
    wait_for(lambda: 'only_copy' in str(anna.do('status')), 'and of its loss')


def only_copy_without_tracker(lab: Lab, anna: Client, bob: Client) -> None:
    use_jumping_clock(lab, anna)
    anna.do('upload_file %s club' % write(lab.path('album'), range(3), 1))
    wait_for(lambda: entries(anna, 'only_copy'), 'the note')
    lab.tracker.stop()
    wait_for(lambda: entries(anna, 'no_tracker'), 'the loss')
    check(not entries(anna, 'only_copy'), 'a count that may be outdated is hidden')
    jump(anna, 73)
    wait_problem(anna, 'no_tracker')
    check(entries(anna, 'only_copy'), 'but not for ever')


def login_page(lab: Lab, anna: Client, bob: Client) -> None:
    """Another certificate answers at the tracker's address."""
    anna.do('upload_file %s club' % write(lab.path('album'), range(3), 1))
    anna.do('upload_file %s club' % make_file(lab.path('film'), 100))
    bob.do('download_file club album')
    bob.stop()
    lab.tracker.stop()
    shutil.rmtree(lab.tracker.data)
    lab.tracker.start()
    anna.ask('tracker retry')
    wait_problem(anna, 'other_tracker')
    anna.do('upload_file %s club' % make_file(lab.path('late'), 100, 2))
    for line in 'ls', 'ls album', 'get film', 'get club late':
        done, = wait_for(lambda: [one for one in [shell(bob, 'p2ptui ' + line)]
                                  if one.returncode == 0], line)
        check('tracker add' not in done.stderr, 'it advises no new certificate')
    check({'film', 'late'} <= set(os.listdir(bob.home)), 'a member has given the files')
    check(re.search('login page.*tracker add', shell(bob, 'p2ptui sessions').stderr),
          'a failure names both causes')
    wait_for(lambda: 'perhaps this network has a login page' in anna.log(), 'the warning')
    check('album' in shell(bob, 'p2ptui copies club').stdout, 'members tell their copies')
    anna.refused('remove_member club bob', 'wrong_pin')
    check('pending' in [row['kind'] for row in anna.do('status')], 'a removal holds here at once')


def alert_programs(lab: Lab, anna: Client, bob: Client) -> None:
    """The manual's lines, with stand-ins for mail and curl."""
    with open(MANUAL) as f:
        recipes = re.findall(r'```\n#!/bin/sh\n(.*)\n```', f.read())
    check(len(recipes) == 2, 'the manual has two')
    os.mkdir(lab.path('bin'))
    for name, recipe, member in zip(('mail', 'curl'), recipes, (anna, bob)):
        got = lab.path(name + '.got')
        script(lab.path('bin/' + name), 'echo "$@" >%s; exec sleep 5' % got)
        member.prefix = ['env', 'PATH=%s:%s' % (lab.path('bin'), os.environ['PATH'])]
        restart(member)
        os.mkdir(member.home + '/bin')
        script(member.home + '/bin/p2ptui-alert', recipe)
        check(shell(member, commands('status.md', 'Alerts', {})[0]).returncode == 0, 'it is set')
        member.do('logout')
        wait_for(lambda: os.path.exists(got) and 'p2ptui: %s is logged out' % member.name
                 in open(got).read(), name)
        member.refused('dismiss ' + wait_problem(member, 'logged_out')['id'], 'invalid')
        check(problems(member), 'it cannot be dismissed')
    anna.do('set status.command ' + lab.path('missing'))
    anna.do('login anna')
    wait_for(lambda: 'status.command has failed' in anna.log(), 'a failed alert to be told')


def failed_alerts(lab: Lab, anna: Client, bob: Client) -> None:
    def note() -> str:
        return ''.join(row['message'] for row in anna.do('status')
                       if row['kind'] == 'alert_failed' and not row['problem'])
    program, heard = anna.home + '/tell', lab.path('heard')
    check(shell(anna, 'p2ptui set status.command ./tell').returncode == 0
          and program + ' ' in note(), 'set makes the path absolute, and status misses the program')
    anna.do('logout')
    wait_for(lambda: 'status.command has failed' in anna.log(), 'the first attempt')
    os.rename(script(lab.path('new'), 'echo "$1" >>%s; test -e "$0.works"' % heard), program)
    wait_for(lambda: 'status 1' in note(), 'the alert to be sent once its program is there')
    check('logged out' in open(heard).read(), 'it is about the problem')
    restart(anna)
    check('status 1' in note(), 'the note outlasts a restart')
    open(program + '.works', 'w').close()
    anna.do('login anna')
    wait_for(lambda: not note(), 'an alert that works to end the note')
    for name, is_missing in ('no-such-program', True), ('true', False):
        anna.do('set status.command ' + name)
        check(bool(note()) == is_missing, 'a bare name is looked for in PATH')


def nightly_backup(lab: Lab, anna: Client, bob: Client) -> None:
    album = write(lab.path('album'), range(8), 1)
    anna.do('upload_file %s club' % album)
    cat = lab.member('cat', 'club', anna)
    for member in bob, cat:
        member.do('download_file club album')
    once = 'follow club --once --into ' + bob.home
    os.renames(bob.home + '/album/0.jpg', lab.path('done/0.jpg'))
    for name in os.listdir(bob.home + '/album'):
        os.renames(bob.home + '/album/' + name, bob.home + '/album/sorted/' + name)
    bob.do(once)
    shutil.move(bob.home + '/album/sorted', lab.path('done'))
    bob.do(once)
    check(not problems(bob), 'files that are sorted or moved away are no damage')
    cat.stop()
    lab.tracker.stop()
    check(shell(cat, 'p2ptui get club album').returncode == 0, 'no tracker changes nothing')
    lab.tracker.start()
    wait_tracker(anna, bob)
    anna.do('remove_member club cat')
    bob.do('logout')
    for member in bob, cat, cat:
        done = shell(member, 'p2ptui get club album')
        check(done.returncode in (4, 5), 'who is out is refused: ' + done.stderr)


def passing_mirror(lab: Lab, anna: Client, bob: Client) -> None:
    bob.stop()
    anna.do('upload_file %s club' % write(lab.path('data'), range(3), 1))
    anna.send('wait club data')
    check(shell(anna, 'p2ptui --timeout 2 wait club data; p2ptui copies club').returncode == 0,
          'a later wait has come and gone')
    check(shell(bob, 'p2ptui follow club --once').returncode == 0, 'the mirror fetches, and ends')
    check({row['user'] for row in anna.answer()['result']} == {'anna', 'bob'}, 'wait counts it')
    check(shell(anna, 'p2ptui --timeout 2 wait club data').returncode == 7,
          'but not one that has been off since before')


def dismissed(lab: Lab, anna: Client, bob: Client) -> None:
    album = write(lab.path('album'), range(10), 1, dated=True)
    first = anna.do('upload_file %s club' % album)[0]['hash']
    bob.do('download_file club album')
    for seed, numbers in enumerate((range(4), range(4, 8), range(1)), 2):
        anna.do('upload_file %s club' % write(album, numbers, seed))
        bob.do('download_file club album')

    def days() -> list:
        return sorted(row['until'] and round((row['until'] - row['time']) / 86400)
                      for row in bob.do('trash'))
    check(days() == [0] * 8 + [30], 'only the way back stays in the trash without a date')
    wait_for(lambda: any((row['hash'], row['here'], row['recoverable']) == (first, 'part', True)
                         for row in anna.do('versions club album')), 'it to be recoverable')
    anna.do('download_file club album --version ' + first)
    check(problems(anna), 'her look at it mends nothing')
    bob.do('dismiss ' + wait_problem(bob, 'mass_change')['id'])
    check(not problems(bob) and days() == [30] * 9, 'until it is dismissed')


def hit_on_its_first_day(lab: Lab, anna: Client, bob: Client) -> None:
    album = write(lab.path('album'), range(1), 1)
    for numbers, seed in (range(1), 1), (range(1, 9), 1), (range(1, 9), 2):
        anna.do('upload_file %s club' % write(album, numbers, seed, dated=seed == 1))
    check(problems(anna), 'an earlier version that lacks the photos makes their loss no repair')


run(lambda: run_parts(quiet_week, forms, copy_is_counted, alert_programs, failed_alerts,
                      nightly_backup, passing_mirror, dismissed, hit_on_its_first_day, login_page,
                      only_copy_without_tracker))
