#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Three friends have a tracker each, and four groups in one list. Trackers go
off, groups move, and an address changes."""
import glob
import os
import signal

import trackerlib
from clientlib import Lab, Tracker, check, make_file, run, sha256, wait_for


class Own(Tracker):
    def __init__(self, lab, name):
        self.lab, self.port = lab, 0
        self.data = lab.path(name + '-tracker')
        self.log_path = self.data + '.log'
        self.start()

    def __str__(self):
        return '127.0.0.1:%d' % self.port


def groups(client):
    reply = client.ask('list_my_groups')
    return {g['group']: g for g in reply['result']} if reply['ok'] else {}


def away(client):
    return sorted(name for name, g in groups(client).items() if g['away'])


def arrives(client, group, tracker):
    def is_there():
        row = groups(client).get(group)
        return row and row['tracker'] == str(tracker) and not row['away']
    wait_for(is_there, '%s to have %s at %s' % (client.name, group, tracker))


def start(lab, client):
    """With the own tracker only on its command line."""
    lab.tracker = client.tracker
    client.start()


def invite(owner, group, guest):
    return guest.do('join ' + owner.do('invite ' + group)['line'])['group']


def share(lab, client, group, name):
    client.do('upload_file %s %s'
              % (make_file(lab.path(name), 200000, name), group))


def load(lab, client, group, name):
    client.do('download_file %s %s' % (group, name))
    check(sha256(os.path.join(client.home, name)) == sha256(lab.path(name)),
          '%s loads %s' % (client.name, name))


def knows(tracker, text):
    for path in glob.glob(tracker.data + '/tracker.db*'):
        with open(path, 'rb') as f:
            if text.encode() in f.read():
                return True
    return False


def one_list(lab, ann, ben, cleo):
    for owner, group in ((ann, 'films'), (ben, 'films'), (ben, 'choir')):
        owner.do('create_group ' + group)
    his = invite(ben, 'films', ann)
    check(his == 'films@%s' % ben.tracker, 'equal names are told apart')
    invite(ben, 'choir', cleo)
    cleo.do('create_group garden')
    invite(cleo, 'garden', ann)
    check('choir@%s' % ben.tracker in [g['group'] for g in ann.do('list_groups')],
          'groups of others are listed with their tracker')
    ann.do('join_group choir@%s' % ben.tracker)
    ann.stop()
    ben.do('accept_request choir ann')
    share(lab, ben, 'choir', 'song.bin')
    start(lab, ann)
    load(lab, ann, 'choir', 'song.bin')
    check({name: g['tracker'] for name, g in groups(ann).items()} ==
          {'films': str(ann.tracker), his: str(ben.tracker),
           'choir': str(ben.tracker), 'garden': str(cleo.tracker)},
          'four groups at three trackers in one list')
    share(lab, ann, 'films@%s' % ann.tracker, 'private.bin')
    share(lab, ann, his, 'for-ben.bin')
    check([f['name'] for f in ben.do('list_files films')] == ['for-ben.bin'],
          'each file is in its group')
    load(lab, ben, 'films', 'for-ben.bin')
    share(lab, ben, 'films', 'for-ann.bin')
    wait_for(lambda: 'for-ann.bin with ' + his in ann.log(), 'the news')
    load(lab, ann, '', 'for-ann.bin')
    check(knows(ann.tracker, 'private.bin') and
          not knows(ben.tracker, 'private.bin') and
          not knows(ben.tracker, 'garden'), 'no tracker hears of the others')
    wait_for(lambda: len(ann.do('sessions')) == 3, 'one session at each')
    return his


def one_is_off(lab, ann, ben, cleo, his):
    check('old_list' not in ann.ask('news').get('warnings', []), 'all lists are fresh')
    ben.tracker.kill()
    wait_for(lambda: any(t['problem'] for t in ann.do('trackers')), 'the loss')
    wait_for(lambda: away(ann) == ['choir', his], 'the list to say what cannot be changed')
    check(str(ben.tracker) in ann.refused('invite choir', 'no_tracker'),
          'and so does a change')
    share(lab, cleo, 'garden', 'roses.bin')
    for line in 'news', 'search roses':
        answer = ann.ask(line)
        check('roses.bin' in [f['name'] for f in answer['result']] and
              'old_list' in answer.get('warnings', []), line + ' answers, and warns')
    check('tracker of choir' in ann.log() and 'tracker of garden' not in ann.log(),
          'of the groups that were not asked')
    load(lab, ann, 'garden', 'roses.bin')
    ann.do('passwd "password of ann" a-brand-new-password')
    wait_for(lambda: 'old password works at the tracker %s' % ben.tracker in ann.log(),
             'the notice that a new password waits for it')
    ann.kill()
    ben.tracker.start()
    start(lab, ann)
    wait_for(lambda: ben.do('history choir')[-1]['act'] == 'card', 'the card')
    check(len({trackerlib.log_in(one.tracker.port, 'ann',
                                 'a-brand-new-password').person.id
               for one in (ann, ben, cleo)}) == 1,
          'and opens the same account at all three')


def moving(lab, ann, ben, cleo):
    """Neither ben nor cleo has an account at ann's tracker."""
    ann.refused('move_group choir %s' % ann.tracker, 'not_authorised')
    ben.refused('move_group films 127.0.0.1:1', 'no_tracker')
    ben.do('move_group choir %s' % ann.tracker)
    for one in (ann, ben, cleo):
        arrives(one, 'choir', ann.tracker)
    ben.tracker.stop()
    load(lab, cleo, 'choir', 'song.bin')
    ben.refused('create_group more', 'no_tracker')
    ben.do('set_role choir cleo admin')
    check('older state' not in ben.log() + cleo.log(), 'a move is no alarm')


def flight(lab, ann, ben, cleo):
    """From a tracker that is off; it is told when it is back."""
    cleo.stop()
    ann.tracker.stop()
    ben.tracker.start()
    arrives(ben, 'films', ben.tracker)
    ben.do('move_group choir %s' % ben.tracker)
    arrives(ann, 'choir', ben.tracker)
    ann.tracker.start()
    start(lab, cleo)
    arrives(cleo, 'choir', ben.tracker)
    old = trackerlib.log_in(ann.tracker.port, 'ann', 'a-brand-new-password')
    count = len(ben.do('history choir'))
    wait_for(lambda: old.call('group.entries', group='choir')['count'] == count,
             'the old tracker to know where the group went')


def new_address(lab, ann, cleo):
    """Nothing is loading, and ann has started anew since they last met."""
    cleo.tracker.stop()
    cleo.tracker.port = 0
    cleo.tracker.start()
    cleo.do('move_group garden %s' % cleo.tracker)
    arrives(ann, 'garden', cleo.tracker)
    ann.stop()
    start(lab, ann)
    share(lab, ann, 'garden', 'tulips.bin')
    load(lab, cleo, 'garden', 'tulips.bin')


def other_computer(lab, ann, ben):
    """The choir leads it to ben's tracker, which then hangs."""
    lab.tracker = ann.tracker
    laptop = lab.client('laptop')
    laptop.tracker = ann.tracker
    laptop.do('login ann a-brand-new-password')
    arrives(laptop, 'films@%s' % ben.tracker, ben.tracker)
    laptop.stop()
    ben.tracker.process.send_signal(signal.SIGSTOP)
    try:
        laptop.start()
        check(away(laptop) == ['choir', 'films@%s' % ben.tracker],
              'a tracker that hangs does not keep the list from coming')
    finally:
        ben.tracker.process.send_signal(signal.SIGCONT)
    arrives(laptop, 'choir', ben.tracker)
    laptop.do('passwd a-brand-new-password yet-another-password')
    wait_for(lambda: 'password was changed' in ann.log(), 'the first to be out')
    ann.do('login ann yet-another-password')
    wait_for(lambda: len(groups(ann)) == 4 and not away(ann),
             'one login to bring the password to the third tracker')


def main():
    with Lab() as lab:
        lab.tracker.stop()
        try:
            for name in ('ann', 'ben', 'cleo'):
                lab.tracker = Own(lab, name)
                lab.client(name).tracker = lab.tracker
                lab.clients[-1].do('create_user ' + name)
            ann, ben, cleo = lab.clients
            one_is_off(lab, ann, ben, cleo, one_list(lab, ann, ben, cleo))
            moving(lab, ann, ben, cleo)
            flight(lab, ann, ben, cleo)
            new_address(lab, ann, cleo)
            other_computer(lab, ann, ben)
        finally:
            for client in lab.clients:
                client.tracker.stop()


run(main)
