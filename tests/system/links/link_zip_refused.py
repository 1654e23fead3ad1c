#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A ZIP that cannot be finished is refused before its first byte, with a way on."""
import io
import re
import zipfile
from pathlib import Path

from backloglib import run_parts
from clientlib import Client, Lab, check, run, wait_for
from linklib import BROWSER, begin, get, rows, write
from placelib import fill, listed

FIRST = {'1.txt': 10, 'day/2.txt': 20000, 'old/3.txt': 30}


def zipped(url: str) -> set[str]:
    answer = get(url)
    if answer.status != 200:
        return set()
    with zipfile.ZipFile(io.BytesIO(answer.body)) as archive:
        check(archive.testzip() is None, 'the ZIP is intact')
        return {name.split('/', 1)[1] for name in archive.namelist()}


def is_refused(url: str, reason: bytes) -> bool:
    with begin(url, BROWSER) as answer:
        return (answer.status == 503 and answer.getheader('Retry-After') is not None
                and reason in answer.read())


def publish(lab: Lab, anna: Client, bob: Client, sizes: dict[str, int]) -> None:
    version = anna.do('upload_file %s club' % fill(lab.path('album'), sizes))[0]['hash']
    wait_for(lambda: listed(bob).get('album', {}).get('hash') == version, 'the version')


def new_file(lab: Lab, anna: Client, bob: Client) -> None:
    publish(lab, anna, bob, FIRST)
    bob.do('download_file club album')
    url, group = (bob.do('link club %s --local' % name)['url'] for name in ('album', ''))
    anna.do('limit up paused')
    publish(lab, anna, bob, {'day/4.txt': 40000})
    wait_for(lambda: '4.txt' in rows(url + 'day/'), 'the page to have the new file')
    check(is_refused(url + '?zip', b'Transfers are paused'), 'its only seeder has paused')
    anna.stop()
    for link in url + '?zip', url + 'day/?zip=available', group + '?zip':
        check(is_refused(link, b'ZIP would be incomplete'), 'nobody online has it')
    check(zipped(url + 'old/?zip') == {'3.txt'}, 'a folder without it is sent')
    anna.start()
    anna.do('limit up none')
    wait_for(lambda: zipped(url + '?zip') == {*FIRST, 'day/4.txt'}, 'the ZIP when she is back')


def partial_holder(lab: Lab, anna: Client, bob: Client) -> None:
    """Carl has the first file that Bob lacks, but not the last."""
    carl = lab.member('carl', 'club', anna)
    publish(lab, anna, bob, FIRST)
    wait_for(lambda: 'album' in listed(carl), 'the item')
    bob.do('download_file club album --only 1.txt')
    carl.do('download_file club album --only day')
    url = bob.do('link club album --local')['url']
    anna.stop()
    check(is_refused(url + '?zip', b'ZIP would be incomplete'), 'nobody online has the last file')


def edited(lab: Lab, anna: Client, bob: Client) -> None:
    publish(lab, anna, bob, {**FIRST, 'z.txt': 5})
    url = anna.do('link club album --local')['url']
    write(Path(lab.path('album/day/2.txt')), 'edited')
    write(Path(lab.path('album/z.txt')), 'edited')
    page = get(url + '?zip', BROWSER)
    offer, back = re.findall('<a [^>]*href="([^"]*)"', page.body.decode())
    check(page.status == 503 and b'A file has changed' in page.body and back == './',
          'the first ZIP after an edit names the cause')
    check(zipped(url + offer) == {'1.txt', 'old/3.txt'}, 'and offers the other files')
    write(Path(lab.path('album/1.txt')), 'edited')
    check(zipped(url + offer) == {'old/3.txt'}, 'that works at once after another edit')


run(lambda: run_parts(new_file, partial_holder, edited))
