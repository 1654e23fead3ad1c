#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""While the tracker is offline, members send each other patches instead of whole manifests."""
import base64
import contextlib
import itertools
import os
import secrets
import socket
import sys
from typing import Optional

from clientlib import DEADLINE, Client, Lab, check, make_file, run, wait_for
from costlib import enter_own_network, loopback_bytes, write_photos
from releaselib import release_build
from talklib import Talk, key_of, opening
from trustlib import Key

FILES = 1500
MANIFEST = FILES * 100  # bytes, roughly
CHAIN_MAX = 32  # p2p-protocol(7)
PORTS = {'alice': 7000, 'bob': 7001, 'eve': 7002, 'nina': 7003}
NUMBERS = itertools.count()
KEYS: dict[str, Key] = {}


def member(lab: Lab, name: str, build: Optional[str] = None) -> Client:
    client = lab.member(name, 'lab', lab.clients[0] if lab.clients else None,
                        ['-l', '127.0.0.1:%d' % PORTS[name]], build=build)
    KEYS[name] = key_of(client)
    return client


def publish(alice: Client, top: str) -> str:
    make_file('%s/new%d' % (top, next(NUMBERS)), 50)
    return alice.do('upload_file %s lab' % top)[0]['hash']


def wait_updated(bob: Client, version: str) -> None:
    wait_for(lambda: any(row['hash'] == version and row['state'] == 'sharing'
                         for row in bob.do('show_downloads')), 'the new version')


def follow_offline(lab: Lab, alice: Client, bob: Client, files: int) -> str:
    top = write_photos(lab.path('album'), files)
    publish(alice, top)
    bob.do('download_file lab album')
    bob.do('follow lab album --into ' + bob.home)
    lab.tracker.stop()
    wait_updated(bob, publish(alice, top))
    return top


def dial(caller: Client, callee: Client) -> Talk:
    """A script speaks in the name of `caller`, whose program has stopped."""
    own, other = KEYS[caller.name], KEYS[callee.name]
    line = socket.create_connection(('127.0.0.1', PORTS[callee.name]), DEADLINE)
    line.sendall(opening(own, other, secrets.token_hex(16)))
    talk = Talk(line, own, other)
    talk.tell('lan.hello', id='%x' % (2 ** 64 - 1 - next(NUMBERS)), port=PORTS[caller.name],
              ping_ms=60000, seen='127.0.0.1')
    talk.tell('lan.history', **dict(talk.until('lan.history')['params'], away=True))
    talk.tell('lan.items', items=[])
    return talk


def traffic(lab: Lab) -> None:
    alice, bob, eve = (member(lab, name) for name in ('alice', 'bob', 'eve'))
    eve.stop()
    top = follow_offline(lab, alice, bob, FILES)
    before = loopback_bytes()
    wait_updated(bob, publish(alice, top))
    sent = loopback_bytes() - before
    check(sent < MANIFEST / 3, 'one new file costs %d bytes' % sent)

    bob.stop()
    version = publish(alice, top)
    with contextlib.closing(dial(eve, alice)) as talk:
        offer = next(row for _ in itertools.count()
                     for row in talk.until('lan.items')['params']['items']
                     if version in row['listing'])
    alice.stop()
    bob.start()
    bob.do('show_downloads')
    with contextlib.closing(dial(eve, bob)) as talk:
        talk.tell('lan.items', items=[offer])
        false = {'patches': [base64.b64encode(b'no patch').decode()]}
        request = talk.until('item.get')
        check('base' in request['params'], 'a follower names its version')
        talk.send(id=request['id'], result=false)
        request = talk.until('item.get')
        check('base' not in request['params'], 'after a false patch it asks for the whole')
        talk.send(id=request['id'], result=false)
    alice.start()
    wait_updated(bob, version)
    check(sorted(os.listdir(bob.home + '/album')) == sorted(os.listdir(top)), 'the copy is right')


def access(lab: Lab) -> None:
    alice, eve = member(lab, 'alice'), member(lab, 'eve')
    top = write_photos(lab.path('album'), 100)
    versions = [publish(alice, top) for _ in range(2)]
    nina = member(lab, 'nina')
    other = alice.do('upload_file %s lab' % write_photos(lab.path('other'), 100))[0]['hash']
    for one in eve, nina, lab.tracker:
        one.stop()
    versions.append(publish(alice, top))

    def answer(asker: Client, base: str) -> list[str]:
        with contextlib.closing(dial(asker, alice)) as talk:
            return list(talk.ask('item.get', hash=versions[-1], base=base, inline=True))
    check(answer(eve, versions[0]) == ['patches'], 'a member may skip versions')
    check(answer(nina, versions[0]) == ['info'], 'a newcomer gets no patch from before she joined')
    check(answer(nina, versions[1]) == ['patches'], 'but one for a version since then')
    for what, base in ('another item', other), ('unknown', 'a' * 64), ('no hash', 'x'):
        check(answer(eve, base) == ['info'], 'the whole for a base that is ' + what)
    with contextlib.closing(dial(eve, alice)) as talk:
        for number in range(2):  # the second request ends the talk while the patch is made
            talk.send(id=number, method='item.get',
                      params={'hash': versions[-1], 'base': versions[0]})
    versions += [publish(alice, top) for _ in range(CHAIN_MAX - 1)]
    check(answer(eve, versions[1]) == ['patches'] and answer(eve, versions[0]) == ['info'],
          'a patch spans at most %d versions' % CHAIN_MAX)


def skipped_version(lab: Lab) -> None:
    alice, bob = member(lab, 'alice'), member(lab, 'bob')
    top = write_photos(lab.path('album'), 100)
    first = publish(alice, top)
    bob.do('download_file lab album')
    bob.stop()
    publish(alice, top)
    nina = member(lab, 'nina')
    last = publish(alice, top)
    bob.start()
    bob.do('download_file lab album')
    wait_updated(bob, last)
    for one in alice, nina, lab.tracker:
        one.stop()
    for asker, expected in (alice, 'patches'), (nina, 'info'):
        with contextlib.closing(dial(asker, bob)) as talk:
            check(list(talk.ask('item.get', hash=last, base=first, inline=True)) == [expected],
                  '%s gets "%s" from a member who skipped a version' % (asker.name, expected))


def through_hub(lab: Lab, build: Optional[str] = None) -> None:
    """Bob has an old version only, so he forwards the requests to alice."""
    alice = member(lab, 'alice', build)
    bob, eve = member(lab, 'bob'), member(lab, 'eve')
    top = write_photos(lab.path('album'), 100)
    versions = [publish(alice, top)]
    bob.do('download_file lab album')
    versions.append(publish(alice, top))
    nina = member(lab, 'nina')
    wait_for(lambda: 'nina' in str(bob.do('members lab')), 'bob to know nina')
    for one in eve, nina, lab.tracker:
        one.stop()
    last = publish(alice, top)
    wait_for(lambda: last in str(bob.ask('list_files lab')), 'bob to hear of the version')

    def answer(caller: Client, base: str, **more: object) -> list[str]:
        with contextlib.closing(dial(caller, bob)) as talk:
            return list(talk.ask('item.get', hash=last, base=base, inline=True, forward=True,
                                 **more))
    check(answer(nina, versions[0], asker={'base': versions[0], 'joined': 0}) == ['info'],
          'a hub gets a newcomer no patch from before she joined')
    if build is None:
        check(answer(nina, '', zstd=True) == ['zstd'], 'the whole is compressed on request')
        check(answer(nina, versions[1]) == ['patches'], 'but one for a version since then')
        check(answer(eve, versions[0]) == ['patches'], 'and any for an old member')
        with contextlib.closing(dial(nina, alice)) as talk:
            claim = {'base': versions[0], 'joined': 0}
            check(list(talk.ask('item.get', hash=last, inline=True, asker=claim)) == ['info'],
                  'a newcomer gains nothing by posing as a hub')


def main() -> None:
    if not enter_own_network():
        sys.exit(77)
    for part in traffic, access, skipped_version, through_hub:
        with Lab() as lab:
            part(lab)
            lab.tracker.start()
    old = release_build()
    with Lab() as lab:
        through_hub(lab, old)
        lab.tracker.start()
    for publisher, follower in (old, None), (None, old):
        with Lab() as lab:
            alice = member(lab, 'alice', publisher)
            follow_offline(lab, alice, member(lab, 'bob', follower), 100)
            print('ok: the last release as the ' + ('publisher' if publisher else 'follower'))
            lab.tracker.start()


run(main)
