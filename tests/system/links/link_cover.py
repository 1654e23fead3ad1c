#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Which changes end a link, which keep it, and what the user is told."""
import os
import shutil
import socket
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import clientlib
from clientlib import BUILD, DEADLINE, Client, Lab, check, reserve_port, wait_for
from linklib import ended, get, gives, is_refused, write

Link = dict[str, str]
UPDATES = 20


def share(client: Client, path: Path, option: str = '') -> dict[str, Any]:
    reply = client.ask('upload_file %s lab %s' % (path, option))
    check(reply['ok'], 'shared %s %s' % (path.name, reply.get('error', '')))
    return reply


def link(client: Client, words: str) -> Link:
    return client.do('link lab %s --local' % words)


def notes(client: Client) -> str:
    return ' '.join(entry['message'] for entry in client.ask('status')['result']
                    if entry['cause'] == 'link_ended' and not entry['problem'])


def stop(client: Client) -> None:
    client.do('links')  # its last command gives the exit status
    client.stop()


def start(client: Client) -> None:
    client.start()
    client.do('list_files lab')


def name_reused(top: Path, alice: Client, bob: Client) -> None:
    scan = write(top / 'one/scan', 'plan')
    share(alice, scan)
    share(alice, write(top / 'other', 'other'))
    own, group, his = link(alice, 'scan'), link(alice, ''), link(bob, 'scan')
    check('link_ended' in alice.ask('unpublish lab scan')['warnings'] and own['id'] in alice.log(),
          'unpublish names the link that it ends')
    alice.kill()
    start(alice)
    share(alice, scan)
    wait_for(lambda: his['id'] in notes(bob), "a note on the other member's link")
    check(ended(alice, own) and ended(bob, his) and not notes(alice),
          'not even the same file brings them back')
    check(is_refused(group, 'scan') and gives(group, 'other', 'other'),
          "a group's link loses only that item")
    alice.do('unpublish lab other')
    check(ended(alice, group), 'and ends with its last one')


def replaced(top: Path, alice: Client) -> None:
    share(alice, write(top / 'one/plan', 'first'))
    made = link(alice, 'plan')
    check('link_kept' not in share(alice, write(top / 'one/plan', 'second')).get('warnings', [])
          and gives(made, '', 'second'), 'an update keeps a link')
    check('link_kept' in share(alice, write(top / 'one/plan', 'third'), '--replace')['warnings']
          and gives(made, '', 'third'), 'so does --replace at its path, which says so')
    advice = alice.log().rsplit('To revoke it: ', 1)[1].splitlines()[0]
    check(alice.do(advice) == {'ended': '1'} and ended(alice, made), 'its advice revokes the link')
    for place in 'one', 'two', 'three':
        write(top / place / 'deck/text', place)
        write(top / place / 'deck/logo', 'other logo' if place == 'three' else 'logo')
    share(alice, top / 'one/deck')
    made, deck, text, group = (link(alice, name) for name in ('plan', 'deck', 'deck/text', ''))
    share(alice, write(top / 'two/plan', 'unrelated'), '--replace')
    check(ended(alice, made) and is_refused(group, 'plan'), 'a file from another path ends it')
    share(alice, top / 'two/deck', '--replace')
    check(gives(deck, 'text', 'two'), 'a folder from another path keeps it with a common file')
    share(alice, top / 'three/deck', '--replace')
    check(ended(alice, deck) and ended(alice, text), 'and ends it without, whatever the names')


def paths(top: Path, alice: Client) -> None:
    album = top / 'album'
    for name in 'day1/a', 'day2/b', 'inbox/c':
        write(album / name, name)
    share(alice, album)
    day1, file, inbox = (link(alice, 'album/' + words)
                         for words in ('day1 --upload', 'day2/b', 'inbox --upload'))
    (album / 'day1').rename(album / 'Lisbon')
    (album / 'inbox/c').unlink()
    check('link_ended' in share(alice, album)['warnings'] and ended(alice, day1)
          and day1['id'] in notes(alice), 'a renamed folder ends its link, with a note')
    check('no shared files' in alice.do('links')[-1]['reason'], 'an upload folder may be emptied')
    stop(alice)
    alice.lab.tracker.stop()
    alice.start()
    (album / 'day2').rename(album / 'day1')
    share(alice, album)
    write(album / 'day2/b', 'another b')
    write(album / 'inbox/c', 'd')
    share(alice, album)
    alice.lab.tracker.start()
    alice.do('tracker retry')
    wait_for(lambda: gives(inbox, 'c', 'd'), 'the refilled folder')
    check(ended(alice, file) and ended(alice, day1), 'versions count also without the tracker')
    check(day1['id'] in notes(alice), 'the note outlasts a restart')


def served(top: Path, alice: Client, bob: Client) -> None:
    def is_listed() -> bool:
        return 'log' in [row['name'] for row in alice.do('list_files lab')]
    log = write(top / 'served/log', '1')
    alice.do('serve %s lab' % log.parent)
    own, his = link(alice, 'log'), link(bob, 'log')
    stop(bob)
    for text in '22', '333':
        write(log, text)
        wait_for(lambda: gives(own, '', text), 'an edit of a served file')
    start(bob)
    wait_for(lambda: gives(his, '', '333'), 'a served file that was edited twice meanwhile')
    log.unlink()
    wait_for(lambda: not is_listed(), 'its withdrawal')
    stop(alice)
    start(alice)
    write(log, 'back')
    wait_for(is_listed, 'a served file that returns to its path')
    check(ended(alice, own), 'it does not inherit the link')
    scan = write(top / 'served/fax', 'bill')
    first = wait_for(lambda: alice.ask('link lab fax --local').get('result'), 'a served scan')
    scan.rename(top / 'served/for plumber')
    write(scan, 'passport')
    wait_for(lambda: first['id'] in notes(alice), "the end of a renamed served file's link")
    check(ended(alice, first), 'it does not give the next file of that name')
    write(top / 'served/memo', 'memo')
    memo = wait_for(lambda: alice.ask('link lab memo --local').get('result'), 'a new served file')
    alice.do('unpublish lab memo')
    check(ended(alice, memo), "unpublish ends a served file's link")


def while_off(top: Path, alice: Client, bob: Client) -> None:
    trip = top / 'trip'
    for name in 'edited/a', 'edited/b', 'edited/c', 'moved/a', 'deleted/b', 'spare/a':
        write(trip / name, name)
    for path in trip, write(top / 'one/tax', '2024'), write(top / 'same', 'same'), \
            write(top / 'gone', 'gone'):
        share(alice, path)
    for name in 'tax', 'gone':
        bob.do('download_file lab ' + name)
    group = link(bob, '')
    edited, *dead = (link(bob, words) for words in (
        'trip/edited', 'trip/moved', 'trip/deleted', 'tax', 'same', 'gone'))
    stop(bob)
    (trip / 'moved').rename(trip / 'Lisbon')
    shutil.rmtree(trip / 'deleted')
    share(alice, trip)
    (trip / 'spare').rename(trip / 'moved')
    write(trip / 'deleted/c', 'secret')
    write(trip / 'edited/a', 'edited again')
    share(alice, trip)
    for name in 'tax', 'same', 'gone':
        alice.do('unpublish lab ' + name)
    share(alice, write(top / 'two/tax', '2025'))
    share(alice, write(top / 'two/tax', '2026'))
    share(alice, top / 'same')
    bob.start()
    for one in dead:  # without a guest's request
        wait_for(lambda: one['id'] in notes(bob), 'the end of ' + one['name'])
    check(is_refused(group, 'tax'), "a group's link gives no new item of an old name")
    wait_for(lambda: gives(edited, 'a', 'edited again'), 'a folder that was only edited')


def missed_versions(top: Path, alice: Client, bob: Client) -> None:
    """Bob misses the version in which a path was absent, so he has to judge by the contents."""
    work = top / 'work'
    for name, text in {
            'clientA/logo': 'logo', 'clientA/offer': 'A', 'clientB/logo': 'logo',
            'clientB/offer': 'B', 'old/font': 'font', 'old/form': 'form', 'old/deal': 'deal',
            'scans/0001': 'scan', 'latest/monday': 'monday', 'gone/a': 'gone',
            'draft/text': 'twin', 'draft/notes': 'notes', 'final/text': 'twin',
            'day/1': 'one', 'day/2': 'two', 'day/3': 'three'}.items():
        write(work / name, text)
    share(alice, work)
    draft, day, gone, *doubtful = (link(bob, 'work/' + name) for name in (
        'draft', 'day', 'gone', 'clientA', 'old', 'scans', 'latest'))
    stop(bob)
    (work / 'clientA').rename(work / 'archive')
    (work / 'old').rename(work / 'older')
    for name in 'scans', 'gone':
        shutil.rmtree(work / name)
    share(alice, work)
    (work / 'clientB').rename(work / 'clientA')
    (work / 'latest/monday').unlink()
    for name, text in {
            'old/font': 'font', 'old/form': 'form', 'old/deal': 'secret', 'scans/0002': 'private',
            'latest/tuesday': 'tuesday', 'draft/text': 'edited', 'best/1': 'one',
            'best/2': 'two'}.items():
        write(work / name, text)
    share(alice, work)
    start(bob)
    for one in doubtful:
        wait_for(lambda: ended(bob, one), 'the end of the link to ' + one['name'], 20)
    check('clientA has ended: its files have moved' in notes(bob)
          and 'latest has ended: none of its files' in notes(bob), 'the notes name the causes')
    wait_for(lambda: 'work/gone has ended: its path was renamed or removed' in notes(bob)
             and ended(bob, gone), 'a note for a path that is absent')
    check(gives(draft, 'text', 'edited'), 'an edited file may have had a twin elsewhere')
    check(gives(day, '1', 'one'), 'files may have been copied elsewhere')


def served_name_taken(top: Path, alice: Client) -> None:
    def listed() -> list[str]:
        return [row['name'] for row in alice.do('list_files lab')]
    write(top / 'office/rota', 'rota')
    bill = write(top / 'office/bill', 'bill')
    alice.do('serve %s lab' % bill.parent)
    own, group = link(alice, 'bill'), link(alice, '')
    laptop = alice.lab.client('laptop')
    laptop.do('login alice "password of alice"')
    bill.unlink()
    wait_for(lambda: 'bill' not in listed(), 'its withdrawal')
    share(laptop, write(top / 'elsewhere/bill', 'secret'))
    wait_for(lambda: own['id'] in notes(alice), "the end of a served file's link", 20)
    check(is_refused(group, 'bill') and get(group['url'] + '?zip').status == 200,
          "another computer's file of that name leaves the group's link")
    laptop.stop()


def moved_in_outage(top: Path, alice: Client, bob: Client) -> None:
    """The tracker has no earlier listing of the folder, so it takes the last one signed."""
    share(alice, write(top / 'hello', 'hello'))
    bob.do('download_file lab hello')  # he learns her address
    alice.lab.tracker.stop()
    folder = write(top / 'one/songs/a', 'a').parent
    share(alice, folder)
    published = time.time()
    made = wait_for(lambda: bob.ask('link lab songs --local').get('result'), "Alice's offer")
    wait_for(lambda: time.time() > published + 1, 'a later serial')
    (top / 'disk').mkdir()
    share(alice, folder.rename(top / 'disk/songs'))
    alice.lab.tracker.start()
    for client in alice, bob:
        client.do('tracker retry')
    wait_for(lambda: 'songs' in str(bob.fresh('list_files lab')['result']), "the tracker's list")
    check(gives(made, 'a', 'a'), 'moving a folder without the tracker is no withdrawal')


def upload_during_updates(top: Path, alice: Client) -> None:
    """A guest's request can learn of a version before its author's computer has stored it."""
    def browse() -> None:
        while not is_done:
            get(made['url'])
    party = write(top / 'party/list', 'nobody').parent
    for number in range(2000):  # storing its history takes a while
        write(party / ('old/%d' % number), str(number))
    share(alice, party)
    made, is_done = link(alice, 'party --upload'), False
    url = urlsplit(made['url'])
    with socket.create_connection((url.hostname, url.port), DEADLINE) as guest, \
            ThreadPoolExecutor() as pool:
        guest.sendall(('PUT %sGuest/film HTTP/1.1\r\nHost: %s\r\nContent-Length: %d\r\n\r\n'
                       % (url.path, url.netloc, UPDATES)).encode())
        browsing = pool.submit(browse)
        try:
            for number in range(UPDATES):
                write(party / 'list', 'x' * number)
                share(alice, party)
                guest.sendall(b'x')
        finally:
            is_done = True
        browsing.result()
        check(guest.recv(12) == b'HTTP/1.1 201', 'an upload outlasts updates of its folder')


def withdrawn_by_admin(top: Path, alice: Client, bob: Client) -> None:
    folder = write(top / 'bobs/a', 'a').parent
    share(bob, folder)
    made = link(bob, 'bobs --upload')
    stop(bob)
    alice.do('unpublish lab bobs')
    start(bob)
    wait_for(lambda: ended(bob, made), "the end of a link that an admin's command withdrew")
    write(folder / 'b', 'b')
    share(bob, folder)
    check(ended(bob, made), 'its next version does not bring it back')


def tracker_trouble(top: Path, alice: Client) -> None:
    def restart_tracker() -> None:
        stop(alice)
        tracker.start()
        start(alice)
    tracker = alice.lab.tracker
    tracker.stop()
    shutil.copytree(tracker.data, top / 'backup')
    restart_tracker()
    menu = write(top / 'one/menu', 'soup')
    share(alice, menu)
    made = link(alice, 'menu')
    tracker.stop()
    shutil.rmtree(tracker.data)
    (top / 'backup').rename(tracker.data)
    restart_tracker()
    wait_for(lambda: gives(made, '', 'soup'), 'a link whose item the tracker had lost')
    tracker.stop()
    check('link_ended' in alice.ask('unpublish lab menu')['warnings'] and ended(alice, made),
          'unpublish ends a link also without the tracker')
    restart_tracker()


def unlinked(alice: Client) -> None:
    def command(*words: str) -> int:
        return subprocess.run([os.path.join(BUILD, 'p2ptui'), '--state-dir', alice.state,
                               '--no-config', 'unlink', *words], timeout=DEADLINE).returncode
    alice.do('create_group choir')
    kept = link(alice, 'trip')
    for form in ('{url}', '{id}', 'choir {url}', 'lab {id}', '<{url}edited/a?view>', '{bare}?zip',
                 'https://p2p:8443{path}'):
        made = link(alice, 'trip')
        words = form.format(**made, bare=made['url'][:-1], path=urlsplit(made['url']).path)
        check(command(*words.split()) == 0 and ended(alice, made), 'unlink ' + form)
    made = link(alice, 'trip')
    check(alice.do('unlink ' + made['url']) == {'ended': '1'}, 'a typed line needs no group either')
    for word in made['url'], made['id'], 'nogroup':
        alice.refused('unlink ' + word, 'not_found')
    check(alice.do('unlink choir') == {'ended': '0'} and not ended(alice, kept), 'others stay')


def behind_proxy(alice: Client) -> None:
    port = reserve_port()
    alice.do('set link.listen %d' % port)
    for number, prefix in enumerate(('/p2p', '/a/my%20files/', '')):
        alice.do('set link.url https://localhost' + prefix)
        path = urlsplit(alice.do('link lab trip --upload')['url']).path
        inner = {'url': 'http://127.0.0.1:%d' % port}
        check(gives(inner, path + 'moved/a', 'spare/a')
              and gives(inner, path[len(prefix.rstrip('/')):] + 'moved/a', 'spare/a')
              and is_refused(inner, '/other' + path)
              and get(inner['url'] + path + 'sent', {}, 'PUT', b'%d' % number).status == 201,
              'a proxy may pass on the prefix "%s", or strip it' % prefix)


def main() -> None:
    with Lab() as lab:
        top = Path(lab.dir)
        alice = lab.member('alice', 'lab')
        bob = lab.member('bob', 'lab', alice)
        name_reused(top, alice, bob)
        replaced(top, alice)
        served_name_taken(top, alice)
        served(top, alice, bob)
        while_off(top, alice, bob)
        missed_versions(top, alice, bob)
        moved_in_outage(top, alice, bob)
        withdrawn_by_admin(top, alice, bob)
        stop(bob)
        paths(top, alice)
        upload_during_updates(top, alice)
        tracker_trouble(top, alice)
        unlinked(alice)
        behind_proxy(alice)


clientlib.run(main)
