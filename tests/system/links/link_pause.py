#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A guest whom a pause would keep waiting gets status 503 and the reason."""
from pathlib import Path
from typing import Optional

from backloglib import run_parts
from clientlib import Client, Lab, check, run, wait_for
from linklib import BROWSER, get, write


def is_told(url: str, method: str = 'GET', body: Optional[bytes] = None) -> bool:
    answer = get(url, method=method, body=body)
    return (answer.status == 503 and b'Transfers are paused' in answer.body
            and 'retry-after' in answer.fields)


def names_pause(url: str) -> bool:
    page = get(url, BROWSER)
    return page.status == 200 and b'<strong>Transfers are paused' in page.body


def share(client: Client, name: str) -> None:
    write(Path(client.lab.path(name, 'a.jpg')), name)
    write(Path(client.lab.path(name, 'b.mp4')), 'film')
    client.do('upload_file %s club' % client.lab.path(name))


def sender_paused(lab: Lab, anna: Client, bob: Client) -> None:
    for name in 'album', 'other':
        share(anna, name)
    anna.do('set link.address 127.0.0.1')
    album, group, local = (anna.do('link club ' + words)['url']
                           for words in ('album --upload', '', 'album --local'))
    pages = [album + rest for rest in ('', '?q=a', 'a.jpg?view', 'b.mp4', 'b.mp4?view')]
    for pause, resume in (('pause --all', 'resume --all'), ('limit up paused', 'limit up none'),
                          ('limit up paused club album', 'limit up none club album')):
        anna.do(pause)
        wait_for(lambda: is_told(album + 'a.jpg'), 'the reason after ' + pause)
        check(all(map(is_told, (album + '?zip', album + 'a.jpg?thumb', group + '?zip'))),
              'ZIPs and thumbnails are refused too')
        check(all(map(names_pause, pages + [group])), 'each page gives the reason')
        check(get(local + 'a.jpg').body == b'album' and not names_pause(local), 'local links go on')
        check(is_told(group + 'other/a.jpg') == names_pause(group + 'other/') != ('album' in pause),
              'a limit keeps to its scope')
        anna.do(resume)
        wait_for(lambda: get(album + 'a.jpg').body == b'album', 'the file after ' + resume)
        check(not any(map(names_pause, pages + [group])), 'then no page speaks of a pause')
    anna.do('limit down paused')
    wait_for(lambda: is_told(album + 'Guest/b', 'PUT', b'b'), 'the reason for an upload')
    check(get(album + 'a.jpg').status == 200, 'downloads go on meanwhile')
    check(names_pause(album) and not names_pause(group), 'only a page with the form says so')
    anna.do('limit down none')
    wait_for(lambda: get(album + 'Guest/b', method='PUT', body=b'b').status == 201, 'the upload')


def fetch_paused(lab: Lab, anna: Client, bob: Client) -> None:
    """Bob would have to download the file first."""
    for name, client in ('own', bob), ('seeder', anna):
        share(anna, name)
        url = wait_for(lambda: bob.ask('link club %s --local' % name).get('result'), name)['url']
        client.do('pause --all')
        check(is_told(url + 'a.jpg') and is_told(url + '?zip'), 'a pause at ' + client.name)
        check(names_pause(url) and is_told(url + '?ready'), "the folder's page gives the reason")
        client.do('resume --all')
        wait_for(lambda: get(url + 'a.jpg').body == name.encode(), 'the file after the pause')
        wait_for(lambda: not names_pause(url), 'the notice to go')


run(lambda: run_parts(sender_paused, fetch_paused))
