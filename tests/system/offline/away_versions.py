#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""New versions and following go on while the tracker is away, and it catches up.
Alice shares, Bob follows, Carol downloads by hand, and Dave is elsewhere."""
import os
import subprocess

import clientlib
import netlab
from clientlib import Lab, check, make_file, sha256, wait_for

ON = ['--set', 'lan.discovery=on']


def write(client, path, seed):
    path = os.path.join(client.home, path)
    os.makedirs(os.path.dirname(path), exist_ok=True)
    return make_file(path, 50000, seed=seed)


def share(client, path, seed, options=''):
    write(client, path, seed)
    client.do('upload_file %s lab %s' % (os.path.join(client.home, path.split('/')[0]), options))


def arrives(copy, original):
    def is_there():
        try:
            return sha256(copy) == sha256(original)
        except FileNotFoundError:
            return False
    wait_for(is_there, copy)


def follows(bob, alice, *paths):
    for path in paths:
        arrives(os.path.join(bob.home, 'lab', path),
                os.path.join(alice.home, 'drop' if path.endswith('.srv') else '', path))


def listed(client, ask='ask'):
    reply = getattr(client, ask)('list_files lab')
    return sorted((row['name'], row['hash']) for row in reply.get('result') or [])


def agree(one, other):
    wait_for(lambda: listed(one) == listed(other), '%s and %s to agree' % (one.name, other.name))


def stamps(follower):
    wait_for(lambda: follower.do('follows')[0]['pending'] == 0, 'the follower to rest')
    found = {os.path.join(at, name) for at, _, names in os.walk(follower.home) for name in names}
    return {path: (os.stat(path).st_ino, os.stat(path).st_mtime_ns) for path in found}


def before(lab, alice, bob, carol, dave):
    for path in 'album/a', 'notes', 'wish':
        share(alice, path, path)
    share(alice, 'diary/day', 1, '--watch')
    share(dave, 'oops', 1)
    write(alice, 'drop/one.srv', 1)
    write(alice, 'drop/gone.srv', 2)
    alice.do('serve %s/drop lab' % alice.home)
    bob.do('follow lab')
    follows(bob, alice, 'album/a', 'notes', 'wish', 'diary/day', 'one.srv', 'gone.srv')
    arrives(bob.home + '/lab/oops', dave.home + '/oops')
    carol.do('download_file lab album')
    bob.stop()
    dave.do('unpublish lab oops')
    wait_for(lambda: 'oops' not in dict(listed(alice) + listed(carol)), 'the withdrawal')
    lab.tracker.kill()


def alone(alice, bob, carol):
    """Nobody holds what Carol orders, and Alice comes back with another version."""
    alice.stop()
    check('kept' in carol.refused('download_file lab wish', 'no_tracker'), 'an order is kept')
    carol.kill()
    alice.start()
    share(alice, 'wish', 2)
    share(alice, 'wish', 3)
    alice.stop()
    for one in alice, bob, carol:
        one.start()
    arrives(carol.home + '/wish', alice.home + '/wish')
    follows(bob, alice, 'wish')
    print('ok: after restarts a stored order and a follower get the newest version')


def versions(alice, bob, carol):
    os.unlink(alice.home + '/drop/gone.srv')
    for seed in 2, 3:
        write(alice, 'diary/day', 10 + seed)
        write(alice, 'drop/one.srv', 20 + seed)
        write(alice, 'drop/%d.srv' % seed, 30 + seed)
        for path in 'album/a', 'album/%d' % seed, 'fresh':
            share(alice, path, '%s%d' % (path, seed))
        follows(bob, alice, 'album/a', 'album/%d' % seed, 'fresh', 'diary/day', 'one.srv',
                '%d.srv' % seed)
    print('ok: a follower gets versions that are shared by hand, watched and served')
    agree(alice, carol)
    names = [name for name, _ in listed(carol)]
    check(len(names) == len(set(names)), 'only the newest versions are listed')
    check('fresh' in [row['name'] for row in carol.do('news')], 'news has them')
    check(len(carol.do('search fresh')) == 1, 'search finds one')
    carol.do('download_file lab album')
    check(sorted(os.listdir(carol.home + '/album')) == ['2', '3', 'a'] and
          sha256(carol.home + '/album/a') == sha256(alice.home + '/album/a'),
          'an update by hand skips versions')
    known = listed(alice)
    alice.do('upload_file %s/album lab' % alice.home)
    check(listed(alice) == known, 'sharing the same again changes nothing')


def holder_goes(alice, bob, carol):
    share(alice, 'notes', 2)
    follows(bob, alice, 'notes')
    kept = stamps(bob), bob.do('trash')
    alice.stop()
    bob.stop()
    bob.start()
    wait_for(lambda: 'fresh' in dict(listed(carol)) and
             dict(listed(carol))['notes'] == dict(listed(bob))['notes'], 'Bob to offer them')
    carol.do('follow lab --once --copies 2')
    arrives(carol.home + '/lab/fresh', alice.home + '/fresh')
    print('ok: a volunteer catches up from a follower')
    return kept


def back(lab, alice, bob, dave, kept):
    newest = [row for row in listed(bob) if row[0] != 'oops']
    lab.tracker.start()
    wait_for(lambda: listed(dave, 'fresh') == newest,
             'a follower to bring the newest versions, and nothing withdrawn')
    alice.start()
    wait_for(lambda: listed(dave, 'fresh') == [row for row in newest if row[0] != 'gone.srv'],
             'a served file that was deleted meanwhile to be withdrawn')
    share(alice, 'last', 1)
    follows(bob, alice, 'last')
    now = stamps(bob)
    del now[bob.home + '/lab/last']
    check((now, bob.do('trash')) == kept, 'the follower downloads and trashes nothing again')
    share(alice, 'album/a', 'at the tracker')
    follows(bob, alice, 'album/a')
    dave.do('download_file lab album')
    check(sha256(dave.home + '/album/a') == sha256(alice.home + '/album/a'),
          'versions go on through the tracker')


def again(lab, alice, bob, carol, dave):
    """Alice shares once more before the tracker has the version before."""
    dave.do('download_file lab notes')
    lab.tracker.kill()
    share(alice, 'album/a', 'away again')
    share(alice, 'notes', 3)
    follows(bob, alice, 'album/a', 'notes')
    bob.stop()
    share(alice, 'late', 1)
    wait_for(lambda: 'late' in dict(listed(carol)), 'one more offer')
    clientlib.freeze(alice.process)
    with subprocess.Popen(carol.prefix + [
            clientlib.BUILD + '/p2ptui', '--config', lab.config, '--state-dir', carol.state,
            '-c', 'download_file lab late %s/' % carol.home]) as command:
        try:
            wait_for(lambda: carol.transfer('late'), 'the order to be kept')
        finally:
            alice.kill()
    check(command.returncode != 0, 'the only holder goes before a download begins')
    lab.tracker.start()
    wait_for(lambda: listed(dave, 'fresh') and listed(carol, 'fresh'), 'the tracker to be back')
    wait_for(lambda: carol.transfer('late')['cause'] == 'no_holder',
             'the order to wait for a holder')
    alice.start()
    share(alice, 'album/a', 'at once')
    bob.start()
    follows(bob, alice, 'album/a')
    arrives(carol.home + '/late', alice.home + '/late')
    print('ok: an order outlasts a list that lacks its file')
    wait_for(lambda: ('notes', alice.transfer('notes')['hash']) in listed(dave, 'fresh'),
             'the tracker to get the version')
    agree(alice, dave)
    dave.do('download_file lab notes')
    check(sha256(dave.home + '/notes') == sha256(alice.home + '/notes') and
          'notes was withdrawn' not in dave.log(), 'elsewhere it is an ordinary new version')


def main():
    with netlab.Net() as net, Lab(net.host('t')) as lab:
        home = net.router('home')
        alice = lab.member('alice', 'lab', options=ON, host=net.host('a', behind=home))
        bob, carol = (lab.member(name, 'lab', alice, ON, net.host(name, behind=home))
                      for name in ('bob', 'carol'))
        dave = lab.member('dave', 'lab', alice, host=net.host('dave'))
        before(lab, alice, bob, carol, dave)
        dave.stop()
        alone(alice, bob, carol)
        versions(alice, bob, carol)
        kept = holder_goes(alice, bob, carol)
        dave.start()
        back(lab, alice, bob, dave, kept)
        again(lab, alice, bob, carol, dave)


clientlib.run(main)
