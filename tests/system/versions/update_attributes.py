#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The mode, group and extended attributes that a receiver has set outlast updates, repairs and
the trash, and new files inherit what their directory gives."""
import os
import shutil
import struct

from abilities import NOBODY
from clientlib import Client, Lab, Staging, check, make_file, run, sha256, skip_part, wait_for
from placelib import fill

# In the user namespace of run-offline, no other user exists, and further groups appear as NOBODY.
READER = 4243 if os.geteuid() == 0 else os.geteuid()
OWN_GROUPS = [os.getgid()] + [group for group in os.getgroups() if group != NOBODY]
GROUP = 4242 if os.geteuid() == 0 else OWN_GROUPS[-1]
ACCESS, DEFAULT = 'system.posix_acl_access', 'system.posix_acl_default'


def acl(bits: int) -> bytes:
    """For the owner, and READER may read."""
    entries = [(1, bits, -1), (2, 4, READER), (4, 0, -1), (16, 4, -1), (32, 0, -1)]
    return struct.pack('<I', 2) + b''.join(struct.pack('<HHi', *one) for one in entries)


def attributes(path: str) -> tuple:
    status = os.stat(path)
    return oct(status.st_mode & 0o7777), status.st_gid, {
        name: os.getxattr(path, name) for name in os.listxattr(path) if 'p2ptui' not in name}


def guard(path: str) -> tuple:
    os.chown(path, -1, GROUP)
    os.setxattr(path, 'user.rating', os.path.basename(path).encode())
    os.setxattr(path, ACCESS, acl(7 if os.path.isdir(path) else 6))
    return attributes(path)


def mode(path: str) -> int:
    return os.stat(path).st_mode & 0o777


def publish(anna: Client, bob: Client, top: str) -> None:
    anna.do('upload_file %s club' % top)
    bob.do('download_file club ' + os.path.basename(top))


def folder(lab: Lab, anna: Client, bob: Client) -> None:
    top, copy = lab.path('top'), bob.home + '/top'
    fill(top, dict.fromkeys(['a', 'edited', 'moved', 'log', 'tool', 'mine', 'old/deep/b',
                             'gone/c', 'team/d'], 100))
    publish(anna, bob, top)
    before = {path: guard(copy + '/' + path)
              for path in ['', 'a', 'edited', 'moved', 'log', 'old', 'old/deep', 'gone', 'gone/c']}
    make_file(copy + '/edited', 5)
    os.chmod(copy + '/tool', 0o600)
    os.chmod(copy + '/mine', 0o4700)
    os.chown(copy + '/team', -1, GROUP)
    os.chmod(copy + '/team', 0o2750)
    os.setxattr(copy + '/team', DEFAULT, acl(7))
    for old, new in ('moved', 'there'), ('old', 'new'), ('log', 'log.1'):
        os.rename(top + '/' + old, top + '/' + new)
    shutil.rmtree(top + '/gone')
    fill(top, dict.fromkeys(['a', 'edited', 'log', 'tool', 'mine', 'new/0', 'team/sub/e'], 101))
    os.chmod(top + '/tool', 0o755)
    publish(anna, bob, top)
    bob.do('restore %s/gone' % copy)
    now = {'moved': 'there', 'old': 'new', 'old/deep': 'new/deep'}
    for path, expected in before.items():
        found = attributes(copy + '/' + now.get(path, path))
        check(found == expected, 'top/%s keeps its attributes: %s' % (path, found))
    check(mode(copy + '/tool') == 0o700, 'the executable bit follows a version that changes it')
    check(attributes(copy + '/mine')[0] == '0o700', "otherwise it is the user's, but setuid goes")
    inherited = attributes(make_file(copy + '/team/sub/model', 1))
    check(attributes(copy + '/team/sub/e') == inherited and inherited[1] == GROUP,
          'a new file inherits group and ACL')
    os.remove(copy + '/team/sub/e')
    bob.do('download_file club top')
    check(attributes(copy + '/team/sub/e') == inherited, 'also one that is brought back')
    os.truncate(copy + '/a', 0)
    bob.do('verify club top --repair')
    check(attributes(copy + '/a') == before['a'], 'a repair keeps them')


def single_files(lab: Lab, anna: Client, bob: Client) -> None:
    served, into = fill(lab.path('served'), {'trip/a': 100}), lab.path('into')
    anna.do('serve %s club' % served)
    bob.do('follow club trip--a --into ' + into)
    wait_for(lambda: os.path.exists(into + '/trip/a'), 'the served file')
    before = guard(into + '/trip/a')
    fill(served, {'trip/a': 101})
    wait_for(lambda: sha256(into + '/trip/a') == sha256(served + '/trip/a'), 'its next version')
    check(attributes(into + '/trip/a') == before, 'a served file keeps them')


def staging(lab: Lab, anna: Client, bob: Client) -> None:
    for name, path in ('diary', 'diary'), ('letters', 'letters/a'):
        fill(lab.path('own'), {path: 100})
        publish(anna, bob, lab.path('own', name))
        os.chmod(bob.home + '/' + path, 0o600)
        fill(lab.path('own'), {path: 300000})
        anna.do('upload_file %s club' % lab.path('own', name))
        bob.do('limit down 20K')
        bob.do('follow club ' + name)
        part = Staging(os.path.join(bob.home, name))
        wait_for(lambda: os.path.exists(part) and mode(part) & 0o077 == 0, 'a private staging')
        bob.do('limit down off')
        wait_for(lambda: os.path.getsize(bob.home + '/' + path) == 300000, 'the update')
        check(mode(bob.home + '/' + path) == 0o600, path + ' stays private')


def main() -> None:
    with Lab() as lab:
        try:
            guard(make_file(lab.path('probe'), 1))
        except OSError:
            skip_part('this disk has no ACLs or extended attributes')
            return
        anna = lab.member('anna', 'club')
        bob = lab.member('bob', 'club', anna)
        for part in folder, single_files, staging:
            part(lab, anna, bob)


run(main)
