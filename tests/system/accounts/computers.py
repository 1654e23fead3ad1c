#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Computers have names, and one logs another out, by an order that fits one login."""
import glob
import json
import os
import shutil
import socket
import subprocess
from typing import Dict

import clientlib
from backloglib import command
from clientlib import Client, Lab, check, make_file, wait_for
from trustlib import Key

LOGIN = 'login alice "password of alice"'
NAME = 'Büro "2"'


def computers(client: Client) -> Dict[str, dict]:
    return {row['computer_name']: row for row in client.do('sessions --all')}


def is_in(client: Client) -> bool:
    """The first answer follows the one that may bring an order."""
    return client.ask('sessions')['ok'] and client.ask('whoami')['ok']


def log_in(laptop: Client) -> None:
    laptop.do(LOGIN)
    wait_for(lambda: 'laptop' in computers(laptop), 'the tracker to know the login')


def switch_off(laptop: Client, desk: Client) -> None:
    laptop.kill()
    wait_for(lambda: not computers(desk)['laptop']['online'], 'the laptop to be off')


def back(lab: Lab, *clients: Client) -> None:
    lab.tracker.start()
    for client in clients:
        wait_for(lambda: client.ask('sessions')['ok'], 'the tracker')


def names(lab: Lab, desk: Client, laptop: Client, bob: Client) -> None:
    check(set(computers(desk)) == {socket.gethostname(), 'laptop'}, 'the default is the host name')
    desk.do("set computer.name '%s'" % NAME)
    wait_for(lambda: NAME in computers(laptop), 'the new name')
    check('64' in desk.refused('set computer.name ' + 'x' * 65, 'usage'), 'a name has a limit')
    desk.do('upload_file %s lab' % make_file(lab.path('a.bin'), 1000))
    laptop.do('download_file lab a.bin')
    check({row['computer_name'] for row in bob.do('wait lab a.bin --copies 2')} == {NAME, 'laptop'},
          'wait names the holders')
    check(command(lab, bob, 'sessions').stdout.split()[:2] == ['ADDRESS', 'SINCE']
          and command(lab, bob, 'copies lab').stdout.splitlines()[0].endswith('COMPUTER'),
          'the columns of release 0.2 come first')
    switch_off(laptop, desk)
    lab.tracker.stop()
    back(lab, desk, bob)
    check('laptop' in [row['computer_name'] for row in bob.do('copies lab')],
          'copies names one that is off, after a restart of the tracker')
    check(len(desk.do('sessions')) == 1, 'without --all, sessions lists connections')
    laptop.start()
    check(is_in(laptop), 'the laptop is back')


def revoke_online(desk: Client, laptop: Client, bob: Client) -> None:
    ids = {name: row['id'] for name, row in computers(desk).items()}
    bob.refused('sessions revoke ' + ids['laptop'], 'not_found')
    desk.refused('sessions revoke ' + ids[NAME], 'invalid')
    desk.do('set computer.name Laptop')
    check('several' in desk.refused('sessions revoke laptop', 'invalid'), 'a name must be clear')
    desk.do('set computer.name ' + ids['laptop'])
    said = desk.do('sessions revoke ' + ids['laptop'])
    check(said['state'] == 'done' and 'passwd --stolen' in said['limit'], 'the answer')
    check(said['news'] == 'laptop (%s) is logged out.' % ids['laptop'], 'it has the ID')
    with open(os.path.join(laptop.state, 'account')) as f:
        check(json.load(f)['keys'] == [], 'by then its keys are off the disk')
    check(os.path.exists(os.path.join(laptop.home, 'a.bin')), 'its files stay')
    desk.do('set computer.name desk')
    check(set(computers(desk)) == {'desk'}, 'it is no longer listed')
    log_in(laptop)
    laptop.do('logout')
    wait_for(lambda: set(computers(desk)) == {'desk'}, 'a logout to be known')
    log_in(laptop)


def revoke_offline(lab: Lab, desk: Client, laptop: Client) -> None:
    switch_off(laptop, desk)
    check(desk.do('sessions revoke laptop')['state'] == 'pending', 'the order waits')
    lab.tracker.kill()
    back(lab, desk)
    check(computers(desk)['laptop']['revoked'], 'also after a crash of the tracker')
    once = subprocess.run([os.path.join(clientlib.BUILD, 'p2ptui'), '--state-dir', laptop.state,
                           *laptop.listen, '-c', 'list_groups'],
                          env=dict(os.environ, HOME=laptop.home), capture_output=True, text=True)
    check('has logged this one out' in once.stderr, 'a single command obeys it')
    laptop.start()
    laptop.refused('whoami', 'not_logged_in')


def false_orders(lab: Lab, desk: Client, laptop: Client) -> None:
    path = os.path.join(lab.tracker.data, 'computers', desk.do('whoami')['user_id'])
    with open(path) as f:
        old, = [k for k in json.load(f) if k['order']]
    log_in(laptop)
    for what in 'replayed', 'forged':
        lab.tracker.stop()
        with open(path) as f:
            records = json.load(f)
        for k in records:
            text = 'p2p logout 1\n%s\n%s\n' % (k['id'], k['login'])
            k['order'] = old['order'] if what == 'replayed' else Key().sign(text)
        with open(path, 'w') as f:
            json.dump(records, f)
        back(lab, desk, laptop)
        check(computers(desk)['laptop']['revoked'] and is_in(laptop) and is_in(desk),
              'a %s order is delivered, and ignored' % what)
    log_in(laptop)
    wait_for(lambda: not computers(desk)['laptop']['revoked'], 'a login to cancel the order')


def disk_trouble(lab: Lab, desk: Client, laptop: Client) -> None:
    store = os.path.join(lab.tracker.data, 'computers')
    lab.tracker.stop()
    for path in glob.glob(store + '/*'):
        os.truncate(path, 40)
    back(lab, desk, laptop)
    check('is damaged' in lab.tracker.log() and len(computers(desk)) == 2, 'damage heals')
    switch_off(laptop, desk)
    lab.tracker.stop()
    lab.tracker.start()
    shutil.rmtree(store)
    make_file(store, 1)
    wait_for(lambda: desk.ask('sessions')['ok'], 'the tracker')
    check(not desk.ask('sessions revoke laptop')['ok'], 'an order that is not stored fails')
    desk.do('passwd "password of alice" "another long password"')
    check(set(computers(desk)) == {'desk'}, 'a new password ends all other logins')


def main() -> None:
    with Lab() as lab:
        desk = lab.member('alice', 'lab')
        bob = lab.member('bob', 'lab', desk)
        laptop = lab.client('laptop', ['--set', 'computer.name=laptop'])
        log_in(laptop)
        names(lab, desk, laptop, bob)
        revoke_online(desk, laptop, bob)
        revoke_offline(lab, desk, laptop)
        false_orders(lab, desk, laptop)
        disk_trouble(lab, desk, laptop)
        for client in desk, bob:
            client.kill()  # the exit status would tell of the refusals


clientlib.run(main)
