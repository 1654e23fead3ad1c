#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""'follow' downloads what is new by itself, stays in its directory, and brings
nothing back that the user has removed."""
import os
import subprocess
import time

from clientlib import BUILD, DEADLINE, Lab, check, make_file, run, sha256, wait_for
from placelib import wait_tracker


def share(lab, member, name, files=None, size=3000):
    """A file, or a folder with `files` (path -> seed); returns its path."""
    top = lab.path('of-' + member.name, name)
    for path, seed in (files or {'': member.name + name}).items():
        path = os.path.join(top, path) if path else top
        os.makedirs(os.path.dirname(path), exist_ok=True)
        make_file(path, size, seed)
    member.do('upload_file %s club' % top)
    return top


def arrives(path, original):
    wait_for(lambda: os.path.isfile(path) and sha256(path) == sha256(original), path)


def rule(member):
    return member.do('follows')[0]


def is_left(member, name, why):
    def named():
        parts = (rule(member)['reason'] or '').split(name + ': ')
        return len(parts) > 1 and why in parts[1].split(': ')[0]
    wait_for(named, '%s to be named: %s' % (name, why))


def by_itself(lab, anna, bob, into):
    early = share(lab, anna, 'early')
    own = share(lab, bob, 'own')
    row = bob.do('follow club --into %s' % into)[0]
    check(row['into'] == into, 'the answer names the directory')
    arrives(into + '/early', early)
    arrives(into + '/album/x/a', share(lab, anna, 'album', {'x/a': 1, 'b': 2}) + '/x/a')
    check(all(f['followed'] for f in bob.do('list_files club')), 'files say that they are followed')
    bob.kill()
    missed = share(lab, anna, 'missed')
    lab.tracker.stop()
    bob.start()
    lab.tracker.start()
    arrives(into + '/missed', missed)
    wait_tracker(anna, bob)
    wait_for(lambda: rule(bob)['pending'] == 0, 'nothing to be pending')
    check(not os.path.exists(into + '/own') and bob.transfer('own')['path'] == own,
          'an own item is left alone')


def no_false_alarm(lab, anna, bob, into):
    """Not while the tracker is asked, the holder is greeted, or has only just shared it."""
    def said(name, line):
        reasons = set()
        end = time.monotonic() + DEADLINE
        while not os.path.exists(into + '/' + name) and time.monotonic() < end:
            reasons |= {row['reason'] or '' for row in bob.do(line)}
        check(os.path.exists(into + '/' + name) and 'nobody online' not in ''.join(reasons),
              '%s does not deny a holder who is online: %s' % (line, reasons))
    for name in 'soon1', 'soon2', 'soon3':
        share(lab, anna, name)
        said(name, 'follows')
    bob.do('unfollow club')
    share(lab, anna, 'counted')
    wait_for(lambda: bob.do('copies club counted'), 'the tracker to count the holder')
    bob.do('follow club --into %s' % into)
    said('counted', 'show_downloads')


def rule_5_removed_stays_removed(lab, anna, bob, into):
    bob.do('remove club early')
    os.unlink(into + '/missed')
    bob.stop()
    bob.start()
    is_left(bob, 'early', 'you removed it')
    is_left(bob, 'missed', 'you removed it')
    bob.do('clear')
    arrives(into + '/later', share(lab, anna, 'later'))
    check(not {'early', 'missed'} & set(os.listdir(into)), 'neither came back')
    bob.do('download_file club early %s/' % into)
    wait_for(lambda: 'early' not in rule(bob)['reason'], 'download_file to bring it back')


def rule_9_only_its_own_places(lab, anna, bob, into):
    carl = lab.member('carl', 'club', anna)
    arrives(into + '/album (carl)/c', share(lab, carl, 'album', {'c': 3}) + '/c')
    arrives(into + '/note.txt', share(lab, anna, 'note.txt'))
    arrives(into + '/note (carl).txt', share(lab, carl, 'note.txt'))
    os.mkdir(into + '/mine')
    make_file(into + '/mine/own', 10)
    share(lab, anna, 'mine', {'a': 4})
    is_left(bob, 'mine', 'exists already')
    share(lab, anna, '.profile')
    share(lab, anna, 'deep', {'a': 5, 'x/.git/config': 6})
    for name in '.profile', 'deep':
        is_left(bob, name, '--hidden')
    check(os.listdir(into + '/mine') == ['own']
          and '.profile' not in os.listdir(into) and os.listdir(into + '/deep') == ['a'],
          'nothing of these is written')
    wait_for(lambda: 'not downloaded' in bob.log(), 'a notice')
    os.unlink(into + '/mine/own')
    check(bob.do('follow club --hidden')[0]['into'] == into, 'a rule keeps its directory')
    for path in '.profile', 'deep/x/.git/config', 'mine/a':
        arrives(into + '/' + path, lab.path('of-anna', path))
    carl.stop()


def rule_2_unfollow_removes_nothing(lab, anna, bob, into):
    wait_for(lambda: rule(bob)['pending'] == 0, 'the last staging to go')
    before = sorted(os.listdir(into))
    anna.do('unpublish club later')
    bob.refused('unfollow club album', 'not_found')
    bob.do('unfollow club')
    bob.refused('unfollow club', 'not_found')
    bob.do('list')
    bob.stop()
    bob.start()
    check(bob.do('follows') == [], 'the rule is gone')
    bob.do('follow club mine --into %s' % into)
    check([f['name'] for f in bob.do('list_files club') if f['followed']] == ['mine'], 'one file')
    bob.do('leave_group club')
    check(bob.do('follows') == [] and sorted(os.listdir(into)) == before, 'all files stay')


def without_its_group(lab, anna):
    anna.do('create_group nest')
    emil = lab.member('emil', 'nest', anna)
    emil.do('follow nest')
    for step in 'remove_member nest emil', 'delete_group nest':
        anna.do(step)
        wait_for(lambda: rule(emil)['reason'] == 'you are not in its group', 'the row to say so')
        emil.stop()
        emil.start()
        check(rule(emil)['reason'] == 'you are not in its group', 'also after a restart')
        if step.startswith('remove'):
            wait_for(lambda: emil.ask('join_group nest')['ok'], 'the request')
            anna.do('accept_request nest emil')
            anna.do('upload_file %s nest' % make_file(lab.path('egg'), 100))
            arrives(emil.home + '/nest/egg', lab.path('egg'))
    emil.do('unfollow nest')
    check(emil.do('follows') == [], 'unfollow ends it')


def rule_9_max_and_once(lab, anna):
    anna.do('create_group den')
    dora = lab.member('dora', 'den', anna)
    into = dora.home + '/den'
    for name in 'abc':
        anna.do('upload_file %s den' % make_file(lab.path(name), 40000, name))
    message = dora.refused('follow den --once --max 100000', 'io')
    check('would pass --max' in message and len(os.listdir(into)) == 2, message)
    row = dora.do('follow den --once')[0]
    check(sorted(os.listdir(into)) == list('abc') and row['used'] == 120000, 'all is here')
    check(dora.do('follows') == [], '--once keeps no rule')
    dora.do('remove den a')
    check('a: you removed it' in dora.do('follow den --once')[0]['reason']
          and not os.path.exists(into + '/a'), 'a removal outlasts it')
    dora.refused('follow den nothing', 'not_found')
    anna.do('upload_file %s den' % make_file(lab.path('lonely'), 40000))
    anna.stop()
    done = subprocess.run([BUILD + '/p2ptui', '--config', lab.config, '--state-dir', dora.state,
                           '--timeout', '1', '-c', 'follow den --once'], capture_output=True)
    check(done.returncode == 7, 'it can be canceled')
    check('lonely: nobody online' in dora.refused('follow den --once', 'io'), 'it gives up')
    lab.tracker.stop()
    dora.refused('follow den --once', 'no_tracker')
    dora.do('list')


def main():
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        bob = lab.member('bob', 'club', anna)
        for part in (by_itself, no_false_alarm, rule_5_removed_stays_removed,
                     rule_9_only_its_own_places, rule_2_unfollow_removes_nothing):
            part(lab, anna, bob, lab.path('into'))
        without_its_group(lab, anna)
        rule_9_max_and_once(lab, anna)


run(main)
