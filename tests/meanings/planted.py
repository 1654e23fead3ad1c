#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The test of meanings finds planted changes, also behind a correction, and lets additions pass."""
import copy
import os
import tempfile

from clientlib import check, run
from comparison import ABSENT, Comparison
from trial import complaint, is_race, new_site, play_lines, try_tree
from verdict import Correction, excused_strays

SCRIPT = ['alice: write album/a.jpg', 'alice: upload_file album club',
          'bob: download_file club album stick/', 'carol: probe', 'bob: forget club album',
          'alice: append album/a.jpg', 'alice: upload_file album club', 'carol: probe',
          'laptop: download_file club album']
ON_TERMINAL = [*SCRIPT[:2], 'bob: p2ptui get album', 'bob: terminal p2ptui get album',
               'bob: terminal p2ptui forget club album']
# The release, with some commands rewritten.
PLANTED = '''#!/bin/sh
mark=$HOME/../corrected p2ptui='%s/p2ptui'
for word; do
    shift
    case $word in %s esac
    set -- "$@" "$word"
done
exec "$p2ptui" "$@"
'''
FORGET_REMOVES = '"forget "*) word="remove ${word#* }"; : >"$mark" ;;'
AFTERWARDS = FORGET_REMOVES + ' "%s"*) [ ! -e "$mark" ] || word="%s" ;;'


def is_deleted(s, fact, old, new):
    if fact == 'files.bob':
        return set(new) == {path for path in old if not path.startswith('stick/album/')}
    return fact.startswith(('files.bob.stick/album/', 'answer.output.'))


def stays_deleted(s, fact, old, new):
    return fact.startswith('files.bob.stick/album/') and new == ABSENT


DELETES = Correction('forget deletes', lambda s: s.step.words[0] == 'forget', is_deleted, [],
                     stays_deleted)
AS_CORRECTION = [DELETES]


def try_planted(site, play, cases, corrections):
    tree = tempfile.mkdtemp(dir=os.path.dirname(site.top))
    os.symlink(site.release + '/p2p-tracker', tree + '/p2p-tracker')
    with open(tree + '/p2ptui', 'w') as f:
        f.write(PLANTED % (site.release, cases))
        os.chmod(f.name, 0o755)
    found = try_tree(site, tree, play, corrections)
    print(complaint(found), end='')
    return found


def find_broad_corrections(site, s):
    check(not excused_strays(site, DELETES, s, AS_CORRECTION), 'a narrow correction passes')
    for what, broad in {
        'any answer': DELETES._replace(
            changes=lambda s, fact, *values: 'answer' in fact or is_deleted(s, fact, *values)),
        'any file': DELETES._replace(
            changes=lambda s, fact, *values: 'files' in fact or is_deleted(s, fact, *values)),
        'any later loss': DELETES._replace(entails=lambda *_: True),
    }.items():
        check(excused_strays(site, broad, s, [broad]), 'one that excuses %s is found' % what)


def find_planted_programs(site, play):
    found = try_planted(site, play, FORGET_REMOVES, AS_CORRECTION)
    check(found.corrected and not found.fault and found.steps == len(SCRIPT),
          'a script is played to its end after a correction')
    find_broad_corrections(site, found.corrected[0][1])
    for what, cases, corrections, step, fact in [
            ('a forget that deletes', FORGET_REMOVES, [], 5, 'files.bob'),
            ('a share that fails after a correction', AFTERWARDS % ('upload_file', '$word --as ..'),
             AS_CORRECTION, 7, 'answer.status'),
            ('a share that ends with 0 and publishes nothing after a correction',
             AFTERWARDS % ('upload_file', 'list'), AS_CORRECTION, 8,
             'answer.album.files.album/a.jpg.content'),
            ('a download to another place after a correction',
             AFTERWARDS % ('download_file club album', '$word work/'), AS_CORRECTION, 9,
             'files.laptop.album/a.jpg.content')]:
        found = try_planted(site, play, cases, corrections)
        check(found.fault and found.steps == step and fact in found.fault.differences,
              what + ' is found, at its step')
        check(not is_race(site, found, corrections, replays=1), 'and is not taken for a race')


def find_planted_on_terminal(site):
    """Each plant leaves the third step alone, which has no terminal."""
    play = play_lines(site, ON_TERMINAL)
    for what, cases, step, fact in [
            ('a new question', 'get) [ ! -t 0 ] || read -r answer </dev/tty ;;', 4,
             'answer.questions'),
            ('an engine that is left running',
             'get) [ ! -t 1 ] || "$p2ptui" --background --no-config --state-dir "$mark" ;;', 4,
             'answer.left_running'),
            ('a forget that deletes, but not a new sentence before it,',
             'get) [ ! -t 1 ] || echo Fetching. ;; forget) [ ! -t 1 ] || word=remove ;;', 5,
             'files.bob')]:
        found = try_planted(site, play, cases, [])
        check(found.fault and found.steps == step and fact in found.fault.differences,
              'on a terminal %s is found, at its step' % what)


def find_planted_upgrade(site):
    play = play_lines(site, [*SCRIPT[:3], SCRIPT[4], SCRIPT[2], 'bob: upgrade', SCRIPT[4]])
    found = try_planted(site, play, FORGET_REMOVES, [])
    check(found.fault and found.steps == 7, 'a computer runs the tree only after its upgrade')


def find_doctored_outcomes(site, play):
    def line(outcomes):
        return outcomes[2]['answer']['output'][0]

    def row(outcomes):
        return line(outcomes)['result'][0]

    def differences(doctor):
        outcomes = copy.deepcopy(play.outcomes)
        doctor(outcomes)
        comparison = Comparison(site)
        return [fact for pair in zip(play.outcomes, outcomes)
                for fact in comparison.differences(*pair)]

    line(play.outcomes)['warnings'] = ['old_list']
    for what, doctor in {
        'another exit status': lambda o: o[2]['answer'].update(status=1),
        'a lost field': lambda o: row(o).pop('partial'),
        'a lost measurement': lambda o: row(o).pop('rate_down'),
        'another value': lambda o: row(o).update(state='stopped'),
        'another type': lambda o: row(o).update(partial=0),
        'another hash': lambda o: row(o).update(hash='f' * 64),
        'another date': lambda o: row(o).update(finished=site.epoch),
        'a lost warning': lambda o: line(o).pop('warnings'),
        'a further row': lambda o: o[2]['rows']['bob'].append(row(o)),
        'a further file': lambda o: o[2]['files']['bob'].update({'stray/': 'folder'}),
        'another content': lambda o: o[2]['files']['bob']['stick/album/a.jpg'].update(content=''),
        'a file that carol lacks': lambda o: o[3]['answer']['album']['files'].pop('album/a.jpg'),
    }.items():
        check(differences(doctor), what + ' is a difference')
    for what, doctor in {
        'a new field': lambda o: row(o).update(later='e' * 64),
        'a new warning': lambda o: line(o)['warnings'].insert(0, 'later'),
    }.items():
        check(not differences(doctor), what + ' is none')


def main():
    with new_site() as site:
        play = play_lines(site, SCRIPT)
        find_planted_programs(site, play)
        find_planted_on_terminal(site)
        find_planted_upgrade(site)
        find_doctored_outcomes(site, play)


run(main)
