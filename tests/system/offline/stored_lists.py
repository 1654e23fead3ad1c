#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The lists of files outlive the client: they answer without a tracker and with a
silent one, say that they are old, and are nobody else's. The other member is off
meanwhile, or she would stand in for the tracker."""
import os
import signal
import sqlite3

import profilelib
from clientlib import Client, Lab, check, freeze, make_file, run, wait_for


def share(lab: Lab, client: Client, name: str, group: str = 'club') -> None:
    client.do('upload_file %s %s' % (make_file(lab.path(name), 100, name), group))


def listed(client: Client, line: str, is_old: bool) -> list:
    reply = client.ask(line)
    check(reply['ok'] and ('old_list' in reply.get('warnings', [])) == is_old,
          '%s answers with %s list' % (line, 'the stored' if is_old else 'a fresh'))
    return sorted((row['name'], row['seeders']) for row in reply['result'])


def is_fresh(client: Client, files: list) -> bool:
    reply = client.ask('list_files club')
    return (reply['ok'] and 'warnings' not in reply and
            sorted((row['name'], row['seeders']) for row in reply['result']) == files)


def committed(client: Client) -> list:
    """A list that came before the command is committed a moment later."""
    return list(profilelib.rows(client, 'catalogs').values())


def stored_rows(client: Client) -> int:
    client.kill()
    db = sqlite3.connect(os.path.join(client.state, 'profile.db'))
    count = db.execute('SELECT count(*) FROM catalogs').fetchone()[0]
    db.close()
    client.start()
    client.do('whoami')
    return count


def figures(client: Client, group: str) -> list:
    return [(row['files'], row['bytes']) for row in client.do('list_my_groups', 600)
            if row['group'] == group]


def from_the_store(bob: Client) -> None:
    both = [('Alto', 0), ('bass', 0)]  # nobody is known to have them now
    check(listed(bob, 'list_files club', True) == both, 'the files')
    check(listed(bob, 'news', True) == both, 'the news')
    check(listed(bob, 'search ALT', True) == both[:1], 'a search')
    check(bob.ask('info club alto')['ok'], 'a typed name')


def silent_tracker(lab: Lab, alice: Client, bob: Client) -> None:
    alice.stop()
    freeze(lab.tracker.process)
    try:
        from_the_store(bob)
        bob.kill()
        bob.start()
        check(len(listed(bob, 'news', True)) == 2, 'also after a start')
    finally:
        lab.tracker.process.send_signal(signal.SIGCONT)
    alice.start()
    wait_for(lambda: is_fresh(bob, [('Alto', 2), ('bass', 1)]), 'a fresh list')


def changes_meanwhile(lab: Lab, alice: Client, bob: Client) -> None:
    bob.stop()
    alice.do('unpublish club bass')
    share(lab, alice, 'tenor')
    bob.start()
    check([name for name, _ in listed(bob, 'list_files club', False)] == ['Alto', 'tenor'],
          'the first list after a start has what changed meanwhile')
    wait_for(lambda: b'tenor' in b''.join(committed(bob)), 'the commit')
    bob.kill()
    alice.stop()
    lab.tracker.stop()
    bob.start()
    check(listed(bob, 'list_files club', True) == [('Alto', 0), ('tenor', 0)],
          'and a withdrawn file does not come back')
    bob.refused('list_files club --fresh', 'no_tracker')
    lab.tracker.start()
    alice.start()
    wait_for(lambda: is_fresh(bob, [('Alto', 2), ('tenor', 1)]), 'the restarted tracker')
    check(len(listed(bob, 'list_files club --fresh', False)) == 2, '--fresh lists as usual')


def nobody_elses(lab: Lab, alice: Client, bob: Client) -> None:
    wait_for(lambda: alice.fresh('list_my_groups')['ok'], 'the tracker')
    carl = lab.member('carl', 'club', alice)
    carl.do('list_files club')
    wait_for(lambda: len(committed(carl)) == 3, 'the commit')
    check(stored_rows(carl) == 3, 'two files and a head are stored')
    carl.stop()
    alice.do('remove_member club carl')
    carl.start()
    carl.refused('list_files club', 'not_authorised')
    wait_for(lambda: not committed(carl), 'the commit')
    check(stored_rows(carl) == 0, 'a removed member keeps no list')
    bob.do('logout')
    bob.do('create_user dora')
    lab.tracker.stop()
    bob.refused('list_files club', 'no_tracker')
    check(not bob.ask('search alto').get('result'), 'the next user finds nothing')


def large_list(lab: Lab, alice: Client) -> None:
    """The loop never reads one of GROUPFILES_LARGE files, whatever needs it first."""
    top = lab.path('many')
    os.mkdir(top)
    for number in range(5000):
        make_file('%s/%d' % (top, number), 0)
    alice.do('create_group large')
    alice.do('serve %s large' % top, 600)
    os.environ['P2P_TRACE'] = 'filelist'
    carl = lab.member('carl', 'large', alice)
    check(len(carl.do('list_files large', 600)) == 5000, 'a large list')
    carl.stop()
    carl.start()
    wait_for(lambda: carl.fresh('list_groups')['ok'], 'the login')
    share(lab, alice, 'late', 'large')
    wait_for(lambda: 'alice shared late' in carl.log(), 'a notice that waited for the list')
    for line in 'download_file large late', 'follow large 7', 'search late':
        carl.stop()
        carl.start()
        carl.do(line, 600)
    alice.stop()
    lab.tracker.stop()
    carl.stop()
    carl.start()
    check(figures(carl, 'large') == [(5001, 100)], 'also those of a large one')
    check(len(carl.do('list_files large', 600)) == 5001, 'it answers without a tracker')
    check('read by the loop' not in carl.log(), 'a worker loads it')
    lab.tracker.start()


def main() -> None:
    with Lab() as lab:
        alice = lab.member('alice', 'club')
        bob = lab.member('bob', 'club', alice)
        share(lab, alice, 'Alto')
        share(lab, alice, 'bass')
        bob.do('download_file club Alto')
        wait_for(lambda: is_fresh(bob, [('Alto', 2), ('bass', 1)]), 'the list')
        bob.kill()
        alice.stop()
        lab.tracker.stop()
        bob.start()
        check(figures(bob, 'club') == [(2, 200)], 'a group has the figures of its stored list')
        from_the_store(bob)
        lab.tracker.start()
        alice.start()
        wait_for(lambda: is_fresh(bob, [('Alto', 2), ('bass', 1)]), 'the tracker')
        silent_tracker(lab, alice, bob)
        changes_meanwhile(lab, alice, bob)
        nobody_elses(lab, alice, bob)
    with Lab() as lab:
        large_list(lab, lab.member('alice', 'club'))


run(main)
