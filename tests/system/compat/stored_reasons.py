#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The reasons in the trash, the clock of a rule and the selections in the sample of 0.9 keep
working."""
import json
import time

from clientlib import check, make_file, run, wait_for
from clocklib import pass_hours, wait_behind
from linklib import get
from placelib import enter_namespace, tree
from samplelib import DISK_SAMPLES, DiskLab, stored
from statuslib import use_jumping_clock, wait_problem


def selections(xena, zeno):
    make_file(xena.home + '/book/chapters/2', 2000, 'later')
    xena.do('upload_file %s/book cellar' % xena.home)
    wait_for(lambda: set(tree(zeno.home + '/book')) == {'chapters/1', 'chapters/2'},
             'the rule to go on in the renamed directory')
    check(zeno.do('info cellar book')['also'] == 'chapters', 'which is a word of the copy')
    check(zeno.do('info cellar studio')['only'] == 'rota' and
          set(tree(zeno.home + '/studio')) == {'rota'}, 'the single file stays alone')


def main():
    with DiskLab(DISK_SAMPLES['0.9']) as lab:
        with open(lab.path('facts.json')) as f:
            facts = json.load(f)
        started = time.time()
        lab.server('tracker').start()
        xena, zeno = people = [lab.person(name) for name in ('xena', 'zeno')]
        for client in people:
            for line in 'whoami', 'follows', 'show_downloads':
                wait_for(lambda: stored(client, line) == facts[client.name][line],
                         '%s: %s' % (client.name, line))
        check('was damaged' not in xena.log() and
              any(row['since'] < started - 1 for row in xena.do('status')),
              'a stored status with a note that is gone keeps its other entries')
        check(stored(zeno, 'trash') == sorted(
            (row if facts['retentions'][row['path']] == 'expires' else dict(row, until=0)
             for row in facts['zeno']['trash']), key=json.dumps), 'only a proven revision expires')
        check({row['path']: row['retention'] for row in zeno.do('trash')} == facts['retentions'],
              'each file stays in the trash for the same reason')
        with open(xena.home + '/studio/rota', 'rb') as f:
            check(get(facts['studio links']['rota']).body == f.read(), 'the unchanged link works')
        selections(xena, zeno)
        use_jumping_clock(lab, zeno)
        wait_behind(zeno)
        pass_hours(zeno, 73)
        check(wait_problem(zeno, 'stalled')['name'] == 'late',
              'the item without a seeder becomes a problem')
        check({row['retention'] for row in zeno.do('trash --empty')} == {'own_work', 'archived'}
              and len(zeno.do('trash')) == 2, 'and only that is emptied')
        for client in people:
            client.stop()


enter_namespace()
run(main)
