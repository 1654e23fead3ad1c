#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Only what a member signed is listed and loaded, whatever stands in the
tracker's database; and two people may share files of one name."""
import hashlib
import os
import shutil
import sqlite3

from clientlib import Lab, check, make_file, run, sha256, wait_for
from trackerlib import manifest, publish, register


def files(client):
    return {row['name']: row for row in client.do('list_files club')}


def share(lab, client, name, seed):
    os.makedirs(lab.path('from', str(seed)))
    path = make_file(lab.path('from', str(seed), name), 3000, seed)
    client.do('upload_file %s club' % path)
    return sha256(path)


def start_tracker(lab):
    lab.tracker.start()
    for client in lab.clients:
        if client.process.poll() is None:
            wait_for(lambda: client.fresh('list_files club')['ok'], 'the tracker')


def one_name_twice(lab, anna, bob, carl):
    sums = {'anna': share(lab, anna, 'notes', 1),
            'bob': share(lab, bob, 'notes', 2)}
    check(set(files(carl)) == {'anna/notes', 'bob/notes', 'plan'},
          'both are listed')
    text = carl.refused('download_file club notes', 'invalid')
    check('anna/notes' in text and 'bob/notes' in text, 'which one: ' + text)
    for who, digest in sums.items():
        carl.do('download_file club %s/notes %s' % (who, lab.path(who + '.txt')))
        check(sha256(lab.path(who + '.txt')) == digest, 'that of ' + who)
    carl.refused('remove club notes', 'invalid')
    check(carl.transfer('bob/notes')['path'] == lab.path('bob.txt'),
          'they are told apart on this computer, too')
    bob.refused('unpublish club anna/notes', 'not_authorised')
    bob.do('unpublish club bob/notes')
    wait_for(lambda: len(carl.do('list')) == 1, 'the withdrawal')
    check(files(carl)['notes']['publisher'] == 'anna', 'the other one stays')
    check(sha256(lab.path('bob.txt')) == sums['bob'],
          "the tracker's word deletes no data")


def batch_has_rules(lab, anna):
    eve, rob = (register(lab.tracker.port, name) for name in ('eve', 'rob'))
    root = eve.create('den').root
    eve.add('den', rob.person, 'reader')

    def write(method, **params):
        return dict(params, method=method, op=os.urandom(16).hex())

    def errors(who, *writes):
        answer = who.call('item.batch', group='den', writes=writes)
        return [one.get('error') for one in answer['results']]
    item = eve.item('den', 'x', manifest('x', b'x', root))
    plan = dict(item, name='plan', hash=files(anna)['plan']['hash'])
    first = write('item.publish', **item)
    check(errors(rob, dict(first, restore=True)) == ['not_authorised'],
          'a reader publishes nothing in a batch')
    check(errors(eve, first, first, write('item.publish', **item),
                 write('item.unpublish', **plan), write('item.sign', **plan),
                 write('group.write'), 7) ==
          [None, None, 'exists', 'not_found', 'not_found', 'unsupported',
           'unsupported'], 'each write stands alone, once, and in its group')
    check(eve.refused('item.batch', group='den', writes=[{}] * 33) == 'invalid',
          'a batch has a limit')


def other_certificate(lab, carl):
    """A member signs a manifest that would let another group's members in."""
    ida = register(lab.tracker.port, 'ida')
    own, other = ida.create('own').root, ida.create('other').root
    carl.do('join_group own')
    ida.accept('own', 'carl')
    carl.stop()
    publish(ida, 'own', 'stray', own)
    info = manifest('stray', b'stray', other)
    signature = ida.signed('own', 'stray', info)['signature']
    lab.tracker.stop()  # an honest one refuses it, too
    db = sqlite3.connect(os.path.join(lab.tracker.data, 'tracker.db'))
    with db:
        for table, column, value in ('items', 'info', info), ('listings', 'signature', signature):
            db.execute("UPDATE %s SET hash = ?, %s = ?, checksum = NULL WHERE name = 'stray'"
                       % (table, column), (hashlib.sha256(info).hexdigest(), value))
    db.close()
    carl.start()
    start_tracker(lab)
    wait_for(lambda: carl.fresh('list_files own').get('result'), 'the list')
    text = carl.refused('download_file own stray', 'verify')
    check(own != other and "another group's certificate" in text, 'refused: ' + text)
    check(carl.transfer('stray') is None and 'stray' not in ' '.join(os.listdir(carl.home)),
          'nothing of it is kept')
    carl.do('leave_group own')


def older_one(lab, anna, carl):
    share(lab, anna, 'prices', 3)
    lab.tracker.stop()
    shutil.copytree(lab.tracker.data, lab.path('backup'),
                    ignore=shutil.ignore_patterns('bulletin'))  # a socket
    start_tracker(lab)
    anna.do('unpublish club prices')
    share(lab, anna, 'prices', 4)
    wait_for(lambda: carl.fresh('list_files club')['ok'], 'the new one')
    for one in anna, carl, lab.tracker:
        one.stop()
    shutil.rmtree(lab.tracker.data)
    os.rename(lab.path('backup'), lab.tracker.data)
    carl.start()
    start_tracker(lab)
    check(files(carl)['prices']['state'] == 'older', 'known after a restart')
    text = carl.refused('download_file club prices', 'verify')
    check('older than a version you saw' in text, 'not loaded: ' + text)
    carl.do('export club %s %s' % (text.split()[-1], lab.path('old.torrent')))


def exchanged(lab, carl):
    lab.tracker.stop()
    db = sqlite3.connect(os.path.join(lab.tracker.data, 'tracker.db'))
    with db:
        db.execute("UPDATE items SET info = (SELECT info FROM items WHERE "
                   "name = 'prices') WHERE name = 'plan'")
        db.execute("UPDATE listings SET serial = serial + 1000 "
                   "WHERE name = 'prices'")
        db.execute("UPDATE items SET publisher_id = (SELECT id FROM users "
                   "WHERE name = 'bob')")
        for table in 'items', 'listings':  # a forger is no flipped bit
            db.execute('UPDATE %s SET checksum = NULL' % table)
    db.close()
    start_tracker(lab)
    found = files(carl)
    check(set(found) == {'notes', 'plan'}, 'a changed line is not listed')
    check('1 file of club is not shown' in carl.log(), 'but counted')
    check(found['plan']['publisher'] == 'anna', 'names come from the group')
    carl.refused('download_file club prices', 'verify')
    carl.refused('download_file club plan', 'verify')
    check(os.listdir(carl.home) == [], 'nor is another manifest loaded')


def main():
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        bob = lab.member('bob', 'club', anna)
        carl = lab.member('carl', 'club', anna)
        share(lab, anna, 'plan', 5)
        one_name_twice(lab, anna, bob, carl)
        batch_has_rules(lab, anna)
        other_certificate(lab, carl)
        older_one(lab, anna, carl)
        exchanged(lab, carl)
        for one in bob, carl:
            one.do('list')  # a run ends with the status of its last command


run(main)
