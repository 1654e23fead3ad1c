#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A link's page and ZIP omit what the copy excludes, and fetch what it merely lacks."""
import io
import re
import zipfile
from pathlib import Path

from backloglib import run_parts
from clientlib import Client, Lab, check, run, wait_for
from linklib import get
from placelib import fill, listed, tree

SHOOT = {'a.txt': 10, 'a.raw': 30, 'day/b.txt': 11, 'day/b.raw': 31, 'day/c.raw': 32}
TEXTS = {'a.txt', 'day/b.txt'}


def publish(lab: Lab, anna: Client, bob: Client, name: str, sizes: dict[str, int]) -> None:
    version = anna.do('upload_file %s club' % fill(lab.path(name), sizes))[0]['hash']
    wait_for(lambda: listed(bob).get(name, {}).get('hash') == version, 'the version')


def zipped(url: str) -> set[str]:
    answer = get(url)
    check(answer.status == 200, 'the ZIP of ' + url)
    with zipfile.ZipFile(io.BytesIO(answer.body)) as archive:
        check(archive.testzip() is None, 'it is intact')
        return {name.split('/', 1)[1] for name in archive.namelist()}


def left_out(url: str, **fields: str) -> int:
    """The number that the page gives; it must list no raw file."""
    page = get(url, fields).body.decode()
    check('.raw' not in page, 'no excluded file is listed')
    return int(re.search(r'ZIP[^<>]*?(\d+)</strong>', page)[1])


def excluded(lab: Lab, anna: Client, bob: Client) -> None:
    for name, line in (('got', "download_file club %s %s/ --exclude '*.raw'"),
                       ('followed', "follow club %s --into %s --exclude '*.raw'"),
                       ('narrowed', "follow club %s --into %s --only '*.txt'")):
        Path(lab.path(name, 'empty.raw')).mkdir(parents=True)
        publish(lab, anna, bob, name, SHOOT)
        bob.do(line % (name, bob.home))
        wait_for(lambda: set(tree(bob.home + '/' + name)) == TEXTS, 'the copy')
        url = bob.do('link club %s --local' % name)['url']
        check(left_out(url) == 3 and left_out(url + 'day/') == 2, 'each page counts its own')
        check(zipped(url + '?zip') == zipped(url + '?zip=available') == TEXTS, 'the ZIP: ' + line)
        check(zipped(url + 'day/?zip') == {'b.txt'}, "a subfolder's ZIP")
        publish(lab, anna, bob, name, {'new.txt': 1, 'new.raw': 2})
        check(zipped(url + '?zip') == TEXTS | {'new.txt'}, 'the next version')
        for language in 'en', 'de', 'es', 'sr', 'zh':
            check(left_out(url, **{'Accept': 'text/html', 'Accept-Language': language}) == 4,
                  'the page in ' + language)
        # A ZIP is served from verified pieces, before the update gives them their names.
        wait_for(Path(bob.home, name, 'new.txt').exists, 'the update')
        check(set(tree(bob.home + '/' + name)) == TEXTS | {'new.txt'}, 'no excluded file came')


def unselected(lab: Lab, anna: Client, bob: Client) -> None:
    publish(lab, anna, bob, 'shoot', SHOOT)
    bob.do("download_file club shoot --only a.txt --exclude '*.raw'")
    url = bob.do('link club shoot --local')['url']
    check(zipped(url + '?zip') == TEXTS, 'an unselected file is fetched')
    bob.do('download_file club shoot --only a.raw')
    check(zipped(url + '?zip') == TEXTS | {'a.raw'}, 'an exception is served')
    bob.do("download_file club shoot --only a.txt --exclude ''")
    check(zipped(url + '?zip') == set(SHOOT), 'the end of the exclusion counts at once')


run(lambda: run_parts(excluded, unselected))
