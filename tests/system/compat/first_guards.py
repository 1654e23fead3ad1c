#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""After an upgrade from 81ff322, nobody takes an old name or place, and no tracker gets a password
that it did not have before. The lying tracker is a mock."""
import glob
import json
import os

import trackerlib
from clientlib import Lab, check, run, wait_for
from evillib import Evil
from firstlib import PATIENCE, FirstLab, comes_to, unpack_first
from trustlib import History, Person

NOBODY = '0' * 32  # the sharer of an item that only a holder has brought back
WORDS = ('lusab babad gutih tugad nofin', 'LUSABbabadGUTIHtugadNOFIN',
         '1. Lusab, 2. Babad, 3. Gutih, 4. Tugad, 5. Nofin', 'lusab-babad-gutix-tugad-nofin')


def is_refused(client, line):
    reply = client.ask(line, PATIENCE)
    check(not reply['ok'], '%s: %s is refused: %s' % (client.name, line, reply.get('error')))


def names(lab):
    guest = lab.stranger()
    for name in 'alice', 'Alice', 'frank', 'erin':
        is_refused(guest, 'create_user %s "password of guest"' % name)
    check('--upgrade' in guest.ask('login frank "password of frank"')['error']['message'],
          'a login without the old profile names the way')
    message = guest.ask('login frank "%s"' % WORDS[0])['error']['message']
    check('were not sent' in message, 'but not for five words: ' + message)
    guest.do('create_user guest')
    erin, bob = lab.person('erin'), lab.person('bob')
    is_refused(erin, 'login gina')
    is_refused(bob, 'login bob "not his password"')
    for client in erin, bob:
        client.do('login ' + client.name)
    for client in guest, erin, bob:
        for group in 'lab', 'LAB':
            is_refused(client, 'create_group ' + group)
    return guest, erin, bob


def places(lab, guest, erin, bob):
    """Those who were no members ask before gina does, and still wait when she is in."""
    alice = lab.log_in('alice')
    for client in alice, bob:
        lab.as_before(client, 'list_my_groups')
    for client in guest, erin:
        client.do('join_group lab hello')
    dave = lab.log_in('dave')
    comes_to(alice, 'list_requests', [('lab', 'dave', 'I am Dave'), ('lab', 'erin', 'hello'),
                                      ('lab', 'guest', 'hello')])
    gina = lab.log_in('gina')
    comes_to(alice, 'members lab', [('alice', 'owner'), ('bob', 'admin'), ('gina', 'member')])
    for client in guest, erin, dave:
        is_refused(client, 'list_files lab')
    return alice, gina


def removal_lasts(lab, alice, gina):
    alice.do('remove_member lab gina')
    comes_to(gina, 'list_my_groups', [])
    for client in alice, gina:
        client.kill()
        client.start()
    gina.do('join_group lab again')
    lab.as_before(lab.log_in('carol'), 'list_my_groups')
    comes_to(alice, 'members lab', [('alice', 'owner'), ('bob', 'admin'), ('carol', 'reader')])


def guesses(tracker):
    session = trackerlib.Client(26660, host=tracker.host)
    words = []
    while len(words) < 30 and len(set(words)) < 2:
        words.append(session.refused('upgrade.claim', user='frank', user_id='0' * 32,
                                     password='guess number %d' % len(words)))
    check(len(set(words)) == 2, 'guesses are limited: %s' % words)


def returns(tracker, name):
    """The session of an old account that is claimed with its password."""
    member = trackerlib.Member(26660, Person(name), host=tracker.host)
    member.call('upgrade.claim', user=name, user_id=member.person.id,
                password='password of ' + name)
    return member.put_account()


def takeovers(lab):
    """A new account gets no old group, even by a claim in its favor, and no item without a
    known sharer."""
    lab.renew()
    tracker = lab.server('tracker').start()
    guest = trackerlib.register(26660, 'guest', host=tracker.host)
    guest.call('upgrade.claim', user='alice', user_id=guest.person.id, password='password of alice')
    alice, bob = returns(tracker, 'alice'), returns(tracker, 'bob')
    for other in guest, bob:
        word = other.refused_write('group.write', **History.create(other.person, 'lab').page(0))
        check(word == 'exists', '%s cannot take over lab: %s' % (other.person.name, word))
    root = alice.create('lab').root
    for other in guest, bob:
        other.join('lab')
        alice.accept('lab', other.person.name)
        other.history('lab')

    info = trackerlib.manifest('plan', b'plan', root)

    def sharers():
        return [row['by_id'] for row in alice.call('item.list', group='lab')['items']]
    bob.write('item.publish', restore=True, **bob.item('lab', 'plan', info, by=NOBODY))
    word = guest.refused_write('item.publish', **guest.item('lab', 'plan', info))
    check(word == 'exists' and sharers() == [NOBODY], 'guest cannot take over an item: ' + word)
    alice.write('item.publish', **alice.item('lab', 'plan', info))
    check(sharers() == [alice.person.id], 'but an old account can')


def beg(lab):
    """It says of every account that its old password is wanted."""
    mock = Evil(lab)
    mock.answers['upgrade.claim'] = lambda params: {}
    mock.open()
    return mock


def hears_password(mock, client, line, password):
    del mock.heard[:]
    client.ask('%s "%s"' % (line, password), PATIENCE)
    wait_for(lambda: {'account.get', 'upgrade.claim'} & {method for _, method, _ in mock.heard},
             'a login', PATIENCE)
    return password in json.dumps(mock.heard)


def another_tracker():
    with Lab() as lab:
        unpack_first(lab.dir, ['alice'])
        mock = beg(lab)
        try:
            for name in 'alice', 'guest':
                client = lab.client(name)
                check(not hears_password(mock, client, 'login alice', 'password of alice'),
                      'the profile of %s gives another tracker no password' % name)
                for words in WORDS:
                    check(not hears_password(mock, client, 'login alice --upgrade', words),
                          'not even --upgrade sends ' + words)
                client.do('version')  # the exit status is that of the last command
            check(hears_password(mock, client, 'login alice --upgrade', 'a robot of my own'),
                  'but it sends a chosen password')
            client.do('version')
        finally:
            mock.close()


def the_old_tracker(lab):
    """It has forgotten that alice has returned, and wants her new password."""
    lab.renew()
    tracker = lab.server('tracker').start()
    alice = lab.log_in('alice')
    alice.do('passwd "password of alice" "her new password"')
    alice.do('logout')
    alice.kill()
    tracker.kill()
    for path in glob.glob(tracker.database + '*'):
        os.unlink(path)
    tracker.ip, tracker.port = tracker.host, 26660
    lab.tracker = tracker.start()
    mock = beg(lab)
    try:
        alice.start()
        for client, name in (alice, 'alice'), (lab.stranger(), 'gina'), (lab.person('bob'), 'gina'):
            check(not hears_password(mock, client, 'login ' + name, 'her new password'),
                  'login %s in the profile of %s sends no password' % (name, client.name))
        check(hears_password(mock, lab.person('carol'), 'login carol', 'password of carol'),
              'but the first login in an old profile does')
    finally:
        mock.close()


def main():
    with FirstLab() as lab:
        lab.renew()
        tracker = lab.server('tracker').start()
        removal_lasts(lab, *places(lab, *names(lab)))
        guesses(tracker)
        takeovers(lab)
        the_old_tracker(lab)
        lab.renew()
    another_tracker()


run(main)
