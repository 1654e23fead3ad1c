#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Idle items are only rows: listed as before, opened when a member asks, and dropped again."""
import filecmp
import os
import re

from clientlib import Lab, check, connect, make_file, run, wait_for
from many_items import load_at_once, offer

COUNT = 600
SPARE = 300  # transfers that may stay; POOL_SPARE and a quarter of all
CHANGING = {'total_down', 'total_up', 'peers', 'seeders', 'takers', 'rate_down', 'rate_up',
            'last_holder', 'last_held'}


def table(client):
    return {row['name']: {key: value for key, value in row.items() if key not in CHANGING}
            for row in client.do('show_downloads')}


def traced(client, word, since):
    """The items that reached this stage."""
    return set(re.findall(r'transfer: (\S+): %s$' % word, client.log()[since:], re.M))


def restart(client):
    """Returns where its new log begins."""
    client.stop()
    since = len(client.log())
    client.start()
    return since


def fill(lab, anna, bob):
    """Bob gets many files, a folder, a file that he stops, and one that he pauses."""
    source, names = offer(anna, COUNT)
    load_at_once(bob, names)
    os.mkdir(lab.path('album'))
    for name in 'album/a', 'album/b', 'stopped', 'paused':
        make_file(lab.path(name), 70000, len(name) + ord(name[-1]))
    for name in 'album', 'stopped', 'paused':
        anna.do('upload_file %s lab' % lab.path(name))
    bob.do('download_file lab album')
    bob.do('download_file lab stopped')
    bob.do('stop_share lab stopped')
    anna.do('stop_share lab paused')
    with connect(bob.state) as line:
        line.sendall(b'1 DOWNLOAD_FILE group="lab" name="paused"\0')
        wait_for(lambda: (bob.transfer('paused') or {}).get('cause') == 'no_holder', 'its start')
        bob.do('pause lab paused')
    return source, names


def main():
    os.environ['P2P_TRACE'] = 'transfer'
    with Lab() as lab:
        anna = lab.member('anna', 'lab')
        bob = lab.member('bob', 'lab', anna)
        carol = lab.member('carol', 'lab', anna)
        source, names = fill(lab, anna, bob)
        anna.stop()
        before = table(bob)
        since = restart(bob)
        wait_for(lambda: table(bob) == before, 'the same rows as before')
        wait_for(lambda: all(row['seeders'] == 1 for row in carol.do('list_files lab')
                             if row['name'] in names), 'all announced')
        check(traced(bob, 'queued', since) <= {'album'},
              'listed and announced; only a folder is opened, for a look at its files')

        load_at_once(carol, names)
        carol.do('download_file lab album')
        check(filecmp.cmpfiles(source, carol.home, names, False)[0] == names, 'all are given')
        wait_for(lambda: len(traced(bob, 'idle', since)) >= COUNT - SPARE, 'most are dropped')
        wait_for(lambda: all(bob.transfer(name)['total_up'] == 16384 for name in names[::100]),
                 'what was given is still counted')
        check(not traced(bob, 'queued', since) & {'stopped', 'paused'}, 'the others stay idle')

        anna.start()
        anna.do('resume lab paused')
        bob.do('resume')
        wait_for(lambda: bob.transfer('paused')['state'] == 'sharing', 'the paused download')
        bob.do('clear')
        check(bob.transfer('stopped') is None, 'resume and clear reach idle items')

        restart(bob)
        bob.do('leave_group lab')
        check({row['state'] for row in bob.do('show_downloads')} == {'stopped'},
              'nothing is offered to a group that was left')


if __name__ == '__main__':
    run(main)
