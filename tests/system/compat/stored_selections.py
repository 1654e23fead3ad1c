#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The selections, jobs, secondary copies, queued downloads, trash and clocks in the samples from
0.10 on keep working (tests/data/make-disk-sample.py describes the group "loft")."""
import json
import os
from pathlib import Path

from clientlib import Client, check, run, wait_for
from clocklib import pass_hours, wait_behind
from placelib import enter_namespace, fill, tree
from samplelib import DISK_SAMPLES, DiskLab, expect
from statuslib import entries, problems, shell, use_jumping_clock, wait_problem


def publish(nora: Client, otto: Client, name: str, *paths: str) -> None:
    top = fill(os.path.join(nora.home, name), dict.fromkeys(paths, 100))
    version = nora.do('upload_file %s loft' % top)[0]['hash']
    wait_for(lambda: version in [row['hash'] for row in otto.do('list_files loft')], 'the version')


def files(client: Client, path: str) -> set[str]:
    return set(tree(os.path.join(client.home, path)))


def copies(rows: list[dict]) -> set[tuple]:
    return {(row['path'], row['hash'], row['main'], row['files_here']) for row in rows}


def selections(nora: Client, otto: Client) -> None:
    publish(nora, otto, 'mixed', 'new.JPG', 'new.raw', 'rejects/new.jpg', 'tmp/new.jpg', 'gone/new')
    wanted = {'a.jpg', 'b.JPG', 'old/d.jpg', 'rejects/f.jpg', 'new.JPG', 'gone/new'}
    wait_for(lambda: files(otto, 'mixed') == wanted, 'patterns, exclusions and the exception')

    before = files(otto, 'scores')
    publish(nora, otto, 'scores', 'c', 'd')
    wait_for(lambda: os.path.getsize(otto.home + '/scores/c') == 100, 'the followed file')
    check(files(otto, 'scores') == before and 'b' in before, 'an excluded file is still kept')

    entry, = entries(otto, 'stalled', 'no_match')
    check(entry['problem'] and files(otto, 'travel') == {'trip/1', 'italy/2', 'italy/3', 'top'},
          'the files of the renamed directory stay, and it is still a problem')
    check(shell(otto, 'p2ptui ' + entry['command']).returncode == 0, 'its advice runs')
    wait_for(lambda: files(otto, 'travel') == {'italy/1', 'italy/2', 'italy/3', 'italy/5', 'top'},
             'the new name to be selected')


def jobs(nora: Client, otto: Client) -> None:
    logs = tree(otto.home + '/logs')
    publish(nora, otto, 'data', 'new.csv', 'new.log')
    otto.do('follow loft data --once --only *.csv --into %s/tables' % otto.home)
    check(files(otto, 'tables/data') == {'b.csv', 'new.csv'}, 'a job skips what it has processed')
    otto.do('download_file loft data %s/backup/' % otto.home)
    check(files(otto, 'backup/data') == files(nora, 'data') | {'f.log'},
          'the secondary copy is updated, and keeps its deleted file')
    otto.do('follow loft data --into %s/rule' % otto.home)
    wait_for(lambda: tree(otto.home + '/rule/data') == tree(nora.home + '/data'), 'a new copy')
    check(tree(otto.home + '/logs') == logs and files(otto, 'tables/data') == {'b.csv', 'new.csv'},
          "a rule leaves the jobs' copies alone")


def queued_downloads(nora: Client, pia: Client) -> None:
    single = Path(pia.home, 'elsewhere', 'single')
    wait_for(lambda: files(pia, 'queued') == {'a', 'b'} and single.exists(), 'both downloads')
    check(single.read_bytes() == Path(nora.home, 'single').read_bytes(),
          'queued downloads keep their selection and destination')


def trash(pia: Client, facts: dict) -> None:
    check({row['path']: row['retention'] for row in pia.do('trash')} == facts['retentions'],
          'each file stays in the trash for the same reason')
    pia.do('restore %s/letters' % pia.home)
    check(tree(pia.home + '/letters') == facts['letters'], 'the last copy is restored')
    pia.do('trash --empty')
    check({row['retention'] for row in pia.do('trash')} == {'own_work', 'archived'},
          'the proven revision is emptied, and nothing else')


def clock(lab: DiskLab, pia: Client, entry: dict) -> None:
    use_jumping_clock(lab, pia)
    wait_behind(pia)
    pass_hours(pia, 20)
    check(not problems(pia), 'no problem after 68 hours')
    pass_hours(pia, 5)
    check(wait_problem(pia, 'stalled')['id'] == entry['id'], 'the time is carried over')


def story(archive: str) -> None:
    with DiskLab(archive) as lab:
        facts = json.loads(Path(lab.path('facts.json')).read_text(encoding='utf-8'))
        pia = lab.person('pia')
        expect(pia, facts['pia'], is_alone=True)
        pia.stop()
        lab.server('tracker').start()
        nora, otto = lab.person('nora'), lab.person('otto')
        pia.start()
        expect(otto, facts['otto'])
        check(copies(otto.do('downloads --all'))
              == copies(facts['otto in full']['downloads --all']), 'all his copies')
        for client in nora, otto:
            wait_for(lambda: client.ask('list_files loft --fresh')['ok'], 'the tracker')
        selections(nora, otto)
        jobs(nora, otto)
        queued_downloads(nora, pia)
        trash(pia, facts)
        clock(lab, pia, facts['overdue'])
        for client in pia, otto, nora:
            client.stop()


def main() -> None:
    story(DISK_SAMPLES['0.10'])


enter_namespace()
run(main)
