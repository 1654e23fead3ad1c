#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""What the samples from 0.10 on hold back stays private, and their links keep their scope
(tests/data/make-disk-sample.py describes the group "loft")."""
import json
from pathlib import Path

from clientlib import Client, check, make_file, run, wait_for
from linklib import get
from placelib import enter_namespace
from samplelib import DISK_SAMPLES, DiskLab, expect, stored
from statuslib import entries

CAUSES = 'moved_private', 'lost_patterns', 'still_published'
# What each folder has published, apart from its .p2pignore files.
PUBLISHED = {
    'album': {'a', 'b', 'c', 'italy/d', 'inner/g'},
    'album/inner': {'g', 'old.xmp'},
    'trip': {'e'},
    'journal': {'a', 'b', 'c', 'may/d'},
    'notebook': {'a', 'b', 'c', 'may/d'},
}


def published(nora: Client, name: str, directory: str = '') -> set[str]:
    paths = set()
    for row in nora.do('contents loft %s %s' % (name, directory)):
        path = directory + row['name']
        paths |= published(nora, name, path + '/') if row['directory'] else {path}
    return {path for path in paths if not path.endswith('.p2pignore')}


def names(nora: Client) -> set[str]:
    return {row['name'] for row in nora.do('list_files loft')}


def findings(rows: list[dict]) -> set[tuple]:
    return {(row['id'], row['cause'], row['problem']) for row in rows if row['cause'] in CAUSES}


def folders(nora: Client) -> None:
    for folder, before in PUBLISHED.items():
        top = Path(nora.home, folder)
        make_file(str(top / 'later'), 100, folder)
        nora.do('upload_file %s loft' % top)
        check(published(nora, top.resolve().name) == before | {'later'},
              folder + ' publishes its new file, and nothing that was held back')
    with Path(nora.home, 'album/.p2pignore').open('a') as patterns:
        patterns.write('!/italy/taxes\n')
    nora.do('upload_file %s/album loft' % nora.home)
    check('italy/taxes/x' in published(nora, 'album'), 'a ! line ends a hold')
    check(published(nora, 'essay') == {'a', 'b', 'c'}, 'the reverted folder has published nothing')


def served(nora: Client) -> None:
    archive, before = Path(nora.home, 'archive'), names(nora)
    for name in 'memo', 'office/pay', 'spain/taxes/y', 'later':
        make_file(str(archive / name), 100, name)
    wait_for(lambda: 'later' in names(nora), 'a new served file')
    nora.do('serve %s loft' % archive)
    check(names(nora) == before | {'later'}, 'unpublished and moved files stay private')
    nora.do('upload_file %s/memo loft' % archive)
    check('memo' in names(nora), 'until one is shared by itself')


def links(nora: Client, urls: dict[str, str]) -> None:
    archive = Path(nora.home, 'archive')
    check(get(urls['menu']).body == (archive / 'menu').read_bytes(), 'a link gives its file')
    data = get(urls['album/italy'] + '?zip').body
    check(Path(nora.home, 'album/italy/d').read_bytes() in data and b'taxes' not in data,
          'a link to a directory gives only its published file')
    make_file(str(archive / 'scan'), 100, 'the next scan')
    wait_for(lambda: 'scan' in names(nora), 'the next scan')
    check(get(urls['scan']).status == 404, 'a link that has ended stays so')


def story(archive: str) -> None:
    with DiskLab(archive) as lab:
        facts = json.loads(Path(lab.path('facts.json')).read_text(encoding='utf-8'))
        lab.server('tracker').start()
        nora = lab.person('nora')
        expect(nora, facts['nora'])
        check(stored(nora, 'list_files loft') == facts['loft list'], 'the list is as it was')
        before = findings(facts['nora in full']['status'])
        check({cause for _, cause, _ in before} == set(CAUSES), 'the sample has every cause')
        wait_for(lambda: findings(entries(nora, 'unpublished')) == before, 'the same findings')
        links(nora, facts['loft links'])
        folders(nora)
        served(nora)
        nora.stop()


def main() -> None:
    story(DISK_SAMPLES['0.10'])


enter_namespace()
run(main)
