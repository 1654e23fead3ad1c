#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A client or tracker from before 0.10 is refused with one sentence, and nothing is lost. An engine
and a tracker of 0.10 that still run after an upgrade are named."""
import os
import subprocess

from clientlib import (BUILD, DEADLINE, Lab, check, engine_of, is_running, make_file, run, sha256,
                       wait_for)
from releaselib import release_build, too_old_build
from statuslib import wait_problem

RELEASE, TOO_OLD = release_build(), too_old_build()


def program(build, name, *words):
    return subprocess.run([os.path.join(build, name), *words], capture_output=True,
                          text=True, timeout=DEADLINE, env=dict(os.environ, LC_ALL='C'))


def restart(one, build):
    one.stop()
    one.build = build
    one.start()


def gather(lab, build):
    alice = lab.member('alice', 'lab', build=build)
    alice.do('upload_file %s lab' % make_file(lab.path('kept.bin'), 50000))
    return alice


def is_refused(alice, sentence):
    for line in 'sessions', 'create_group other':
        said = alice.ask(line).get('error', {}).get('message', 'accepted')
        check(sentence in said, '%s says: %s' % (line, said))
    check(alice.do('whoami')['user'] == 'alice', 'the login stays')
    check([row['name'] for row in alice.do('show_downloads')] == ['kept.bin'], 'the item stays')


def works_again(lab, alice):
    alice.do('tracker retry')
    wait_for(lambda: alice.ask('sessions')['ok'], 'the tracker, without a new login')
    row, = lab.member('bob', 'lab', alice).do('download_file lab kept.bin')
    check(sha256(row['path']) == sha256(lab.path('kept.bin')), 'the item is still shared')
    check([row['group'] for row in alice.do('list_groups')] == ['lab'], 'nothing was changed')


def old_client():
    with Lab() as lab:
        alice = gather(lab, RELEASE)
        restart(alice, TOO_OLD)
        is_refused(alice, 'upgrade p2ptui')
        restart(alice, BUILD)
        works_again(lab, alice)


def old_tracker():
    sentence = '(version 0.9.99) is too old; its operator must upgrade p2p-tracker'
    with Lab(build=RELEASE) as lab:
        alice = gather(lab, BUILD)
        restart(lab.tracker, TOO_OLD)
        alice.do('tracker retry')
        entry = wait_problem(alice, 'no_tracker')
        check(sentence in entry['message'] and entry['cause'] == 'unsupported', 'status says it')
        is_refused(alice, sentence)
        restart(alice, BUILD)
        is_refused(alice, sentence)
        done = program(BUILD, 'p2ptui', '--config', lab.config, '--state-dir', lab.path('carol'),
                       *lab.tracker_options(), '-l', '127.0.0.1:0',
                       '-c', 'create_user carol "password of carol"')
        check(done.returncode == 1 and sentence in done.stderr, 'a new user is told too')
        restart(lab.tracker, BUILD)
        works_again(lab, alice)
        check(not [row for row in alice.do('status') if row['kind'] == 'no_tracker'], 'it ends')


def still_running():
    with Lab(build=RELEASE) as lab:
        data = '--config', lab.config, '--data-dir', lab.tracker.data
        shown = program(BUILD, 'p2p-tracker', *data, 'status').stdout
        check('version: 0.10.0' in shown and 'restart the running tracker' in shown,
              'status says that the old tracker still runs')
        alice = lab.member('alice', 'lab', build=RELEASE)
        alice.stop()
        check('alice' in program(BUILD, 'p2p-tracker', *data, 'list-accounts').stdout,
              'its commands work')

        profile = '--config', lab.config, '--state-dir', alice.state, '-l', '127.0.0.1:0'
        check(program(RELEASE, 'p2ptui', *profile, '--background').returncode == 0, 'it runs')
        pid = engine_of(alice.state)
        done = program(BUILD, 'p2ptui', *profile, '-c', 'whoami')
        check(done.returncode == 1 and 'the older 0.10.0' in done.stderr and is_running(pid),
              'the old engine is named: ' + done.stderr)
        check(program(BUILD, 'p2ptui', *profile, '-c', 'quit').returncode == 0, 'quit')
        check('alice' in program(BUILD, 'p2ptui', *profile, '-c', 'whoami').stdout,
              'the new engine takes the profile over at once')
        wait_for(lambda: not is_running(pid), 'the old engine to end')


def main():
    old_client()
    old_tracker()
    still_running()


run(main)
