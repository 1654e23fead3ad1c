#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A served directory.

What lies in it is in the group; what is added, changed and removed there is
added, changed and removed in the group within seconds. It goes on after a
restart without reading everything again, until it is ended.
"""
import os
import signal

from clientlib import (Lab, allow_inspection, check, make_file, restart_without_privileges, run,
                       sha256, wait_for)
from placelib import bytes_read
from placelib import wait_tracker

COUNT = int(os.environ.get('P2P_SERVE_FILES', '300'))
SOON = 30  # seconds; a change that only the periodic scan finds takes up to 60


def names(client):
    return {row['name'] for row in client.do('list_files club')}


def in_group(client, wanted, what):
    wait_for(lambda: wanted(names(client)), what, SOON)


def hash_of(client, name):
    for row in client.do('list_files club'):
        if row['name'] == name:
            return row['hash']
    return None


def changes(lab, server, member, top):
    # A new file, a file moved in, a directory with files.
    make_file(os.path.join(top, 'new.bin'), 70000, 7)
    in_group(member, lambda n: 'new.bin' in n, 'a new file is shared')
    os.rename(make_file(lab.path('outside.bin'), 50000, 8),
              os.path.join(top, 'moved.bin'))
    in_group(member, lambda n: 'moved.bin' in n, 'a file moved in is shared')
    os.makedirs(os.path.join(top, 'deep', 'er'))
    make_file(os.path.join(top, 'deep', 'er', 'x.bin'), 1000, 9)
    in_group(member, lambda n: 'deep--er--x.bin' in n,
             'a new directory is followed')

    # One that is being written waits until it is closed.
    with open(os.path.join(top, 'slow.bin'), 'wb') as f:
        f.write(b'begun')
        f.flush()
        make_file(os.path.join(top, 'between.bin'), 1000, 10)
        in_group(member, lambda n: 'between.bin' in n, 'another file is shared')
        check('slow.bin' not in names(member), 'an open file is not shared')
        f.write(b' and ended')
    in_group(member, lambda n: 'slow.bin' in n, 'a closed file is shared')
    member.do('download_file club slow.bin')
    with open(os.path.join(member.home, 'slow.bin'), 'rb') as f:
        check(f.read() == b'begun and ended', 'and it is whole')

    # Changed: another item of the same name.
    before = hash_of(member, 'new.bin')
    make_file(os.path.join(top, 'new.bin'), 80000, 11)
    wait_for(lambda: hash_of(member, 'new.bin') not in (None, before),
             'the changed file', SOON)
    member.do('download_file club new.bin')
    check(sha256(member.home + '/new.bin') == sha256(os.path.join(top, 'new.bin')),
          'a changed file is shared anew')

    # Touched: the same item as before, and it is still served.
    before = hash_of(member, 'moved.bin')
    os.utime(os.path.join(top, 'moved.bin'), (1000000000, 1000000000))
    make_file(os.path.join(top, 'after.bin'), 1000, 12)
    in_group(member, lambda n: 'after.bin' in n, 'the next file is shared')
    check(hash_of(member, 'moved.bin') == before, 'a touched file is the same item')
    member.do('download_file club moved.bin')

    # Gone: a file, and a directory with what is in it.
    os.unlink(os.path.join(top, 'between.bin'))
    os.rename(os.path.join(top, 'deep'), lab.path('deep'))
    in_group(member, lambda n: 'between.bin' not in n and 'deep--er--x.bin' not in n,
             'what is removed is withdrawn')
    row = server.transfer('moved.bin')
    check(row['state'] == 'sharing' and row['origin'], 'the list says origin')


def strange(lab, member, top):
    """What is no file of the directory is passed over."""
    outside = make_file(lab.path('secret.txt'), 100)
    os.symlink(outside, os.path.join(top, 'link.txt'))
    os.symlink(lab.dir, os.path.join(top, 'way-out'))
    os.mkfifo(os.path.join(top, 'pipe'))
    for name in ('.hidden', 'half.part', 'edited~', 'x.tmp'):
        make_file(os.path.join(top, name), 100)
    os.makedirs(os.path.join(top, '.git'))
    make_file(os.path.join(top, '.git', 'config'), 100)
    make_file(os.path.join(top, 'plain.txt'), 100)
    in_group(member, lambda n: 'plain.txt' in n, 'a plain file is shared')
    odd = [n for n in names(member)
           if 'link' in n or 'way-out' in n or 'pipe' in n or 'hidden' in n
           or 'half' in n or 'edited' in n or '.tmp' in n or 'config' in n
           or 'secret' in n]
    check(odd == [], 'links, pipes, hidden and temporary files are not: %s' % odd)


def moved_away_and_back(lab, member, top):
    """What is written to a file is forgotten when its directory is gone: it is
    not held back for ever when it returns, closed meanwhile."""
    inner = os.path.join(top, 'inner')
    os.makedirs(inner)
    make_file(os.path.join(inner, 'first.bin'), 1000, 60)
    in_group(member, lambda n: 'inner--first.bin' in n, 'the directory is followed')
    with open(os.path.join(inner, 'open.bin'), 'wb') as f:
        f.write(b'begun')
        f.flush()
        make_file(os.path.join(top, 'pause1.bin'), 1000, 61)
        in_group(member, lambda n: 'pause1.bin' in n, 'another file is shared')
        check('inner--open.bin' not in names(member), 'the open one is not')
        os.rename(inner, lab.path('inner'))
        in_group(member, lambda n: 'inner--first.bin' not in n,
                 'the directory is gone')
    os.rename(lab.path('inner'), inner)
    in_group(member, lambda n: 'inner--open.bin' in n,
             'when it is back, the file that was open is shared')


def unreadable(server, member, top):
    path = os.path.join(top, 'locked.bin')
    if not restart_without_privileges(server):
        return
    fd = os.open(path, os.O_WRONLY | os.O_CREAT, 0)
    os.write(fd, b'locked' * 500)
    os.close(fd)
    wait_for(lambda: 'locked.bin is not shared' in server.log(), 'the refusal')
    row = server.do('serve %s club' % top)
    check(int(row['refused']) == 1, 'a file that cannot be read is refused')
    os.chmod(path, 0o600)
    in_group(member, lambda n: 'locked.bin' in n,
             'it is shared as soon as it can be read')
    row = server.do('serve %s club' % top)
    check(int(row['refused']) == 0, 'and nothing is refused any more')


def restart(server, member, top):
    server.stop()
    make_file(os.path.join(top, 'while-away.bin'), 5000, 20)
    os.unlink(os.path.join(top, 'plain.txt'))
    before = names(member)
    server.start()
    in_group(member, lambda n: 'while-away.bin' in n and 'plain.txt' not in n,
             'what changed while it was away is noticed')
    check(names(member) == (before | {'while-away.bin'}) - {'plain.txt'},
          'everything else is as it was')
    count = bytes_read(server)
    check(count < 24 * 1024 * 1024, 'nothing was hashed again (%d bytes read)' % count)
    row = server.do('serve %s club' % top)
    check(int(row['files']) == len(names(member)), 'serve again only looks')


def hard_times(lab, server, member, top):
    """No tracker while files change, and the power cut."""
    lab.tracker.stop()
    make_file(os.path.join(top, 'alone.bin'), 5000, 21)
    os.unlink(os.path.join(top, 'while-away.bin'))
    server.do('list')
    lab.tracker.start()
    in_group(member, lambda n: 'alone.bin' in n and 'while-away.bin' not in n,
             'what changed while no tracker was there follows')
    wait_tracker(member)
    for i in range(20):
        make_file(os.path.join(top, 'burst%d.bin' % i), 200000, 100 + i)
    make_file(os.path.join(top, 'alone.bin'), 6000, 22)
    server.kill()
    server.start()
    server.do('serve %s club' % top)
    found = names(member)
    check(all('burst%d.bin' % i in found for i in range(20)),
          'after kill -9 it goes on where it was')
    member.do('download_file club alone.bin')
    check(sha256(member.home + '/alone.bin') ==
          sha256(os.path.join(top, 'alone.bin')), 'with the files as they are')


def reload_tracker(lab, text):
    """Let the tracker read another configuration."""
    before = lab.tracker.log().count('configuration reloaded')
    with open(lab.tracker_config, 'w') as f:
        f.write(text)
    lab.tracker.process.send_signal(signal.SIGHUP)
    wait_for(lambda: lab.tracker.log().count('configuration reloaded') > before,
             'the tracker to read its configuration')


def full_tracker(lab, server, member, top):
    """That the tracker has no room now is not the file's fault."""
    reload_tracker(lab, 'min-free = 1000000T\n')
    make_file(os.path.join(top, 'no-room.bin'), 1000, 40)
    message = server.refused('serve %s club' % top, 'disk_full')
    check('full' in message, 'the tracker has no room: %s' % message)
    reload_tracker(lab, '')
    server.do('serve %s club' % top)
    check('no-room.bin' in names(member), 'when it has, the file is shared')


def past_the_quota(lab, server, member, top):
    """What does not fit is counted, and follows when there is room."""
    count = len(names(member))
    reload_tracker(lab, 'items-per-group = %d\n' % (count + 3))
    for i in range(100):
        make_file(os.path.join(top, 'many%02d.bin' % i), 10, 200 + i)
    row = server.do('serve %s club' % top)
    check((int(row['files']), int(row['refused'])) == (count + 3, 97)
          and len(names(member)) == count + 3, 'the answer counts as the group does')
    wait_for(lambda: '97 files of' in server.log(), 'the warning')
    check(str(count + 3) in server.log().split('97 files of')[-1], 'it names the quota')
    os.unlink(os.path.join(top, 'no-room.bin'))
    in_group(member, lambda n: sum(name.startswith('many') for name in n) == 4,
             'the room of a removed file is used')
    reload_tracker(lab, '')
    row = server.do('serve %s club' % top)
    check((int(row['files']), int(row['refused'])) == (count + 99, 0), 'all fit a larger quota')


def main():
    allow_inspection()
    lab = Lab()
    lab.tracker_config = make_file(lab.path('tracker.conf'), 0)
    with lab:
        top = lab.path('archive')
        os.makedirs(os.path.join(top, 'sub', 'dir'))
        for i in range(COUNT):
            make_file(os.path.join(top, 'sub' if i % 2 else '', 'f%04d.bin' % i),
                      1000 + i, i)
        make_file(os.path.join(top, 'sub', 'dir', 'big.bin'), 40 * 1024 * 1024, 5)
        server = lab.member('server', 'club')
        member = lab.member('one', 'club', server)
        server.refused('serve %s club' % lab.path('nothing'), 'not_found')
        server.refused('serve %s club' % server.state, 'invalid')
        server.refused('unserve %s club' % top, 'not_found')
        server.refused('serve %s nowhere' % top, 'not_found')
        server.refused('unserve %s nowhere' % top, 'not_found')

        row = server.do('serve %s club' % top)
        check(int(row['files']) == COUNT + 1 and int(row['refused']) == 0,
              '%d files are served' % (COUNT + 1))
        server.refused('serve %s/groups club' % server.state, 'invalid')
        found = names(member)
        check(len(found) == COUNT + 1 and 'sub--f0001.bin' in found and
              'sub--dir--big.bin' in found, 'all are in the list of the group')
        member.do('download_file club sub--f0001.bin')
        check(sha256(member.home + '/sub--f0001.bin') ==
              sha256(os.path.join(top, 'sub', 'f0001.bin')),
              'a file of a sub-directory is loaded')

        changes(lab, server, member, top)
        strange(lab, member, top)
        moved_away_and_back(lab, member, top)
        unreadable(server, member, top)
        restart(server, member, top)
        hard_times(lab, server, member, top)
        full_tracker(lab, server, member, top)
        past_the_quota(lab, server, member, top)

        # An admin takes a file out: it does not come back by itself.
        server.do('unpublish club f0000.bin')
        make_file(os.path.join(top, 'later.bin'), 1000, 30)
        in_group(member, lambda n: 'later.bin' in n, 'a later file is shared')
        check('f0000.bin' not in names(member), 'an unpublished file stays out')
        os.chmod(os.path.join(top, 'f0000.bin'), 0o400)
        make_file(os.path.join(top, 'later2.bin'), 1000, 31)
        in_group(member, lambda n: 'later2.bin' in n, 'a still later file is shared')
        check('f0000.bin' not in names(member), 'also with other permissions')

        # Ended: served no more, but still in the list.
        server.do('unserve %s club' % top)
        # What was shared a moment ago is still being written down.
        wait_for(lambda: server.transfer('later.bin')['state'] == 'stopped',
                 'unserve stops')
        check('later.bin' in names(member), 'and leaves the list alone')
        make_file(os.path.join(top, 'ignored.bin'), 1000, 31)
        server.stop()
        server.start()
        server.do('list')
        check('ignored.bin' not in names(member), 'it is not followed any more')
        begun = bytes_read(server)
        server.do('serve %s club' % top)
        check('ignored.bin' in names(member), 'until it is served again')
        check(bytes_read(server) - begun < 24 * 1024 * 1024,
              'and even then nothing is hashed twice')

        # Another account of the same profile has its own list.
        server.do('set_role club one admin')
        server.do('logout')
        server.do('create_user other')
        server.do('join_group club')
        member.do('accept_request club other')
        row = server.do('serve %s club' % top)
        check(int(row['files']) > 0, 'another account serves the same directory')


run(main)
