#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A served directory that is missing, or on another mount, withdraws nothing and shares nothing
foreign. Files that were really removed are withdrawn, however many."""
import os
import shutil
import signal
import subprocess

from clientlib import Client, Lab, check, freeze, make_file, run, sha256, wait_for
from placelib import (bytes_read, enter_namespace, fill, listed, plugged, wait_away,
                      wait_sharing)

LARGE = 12 << 20


def is_kept(server: Client, member: Client, top: str, before: dict, what: str) -> None:
    server.ask('serve %s club' % top)  # answered when nothing is left to do
    now = listed(member)
    check({name: now[name]['hash'] for name in now} ==
          {name: before[name]['hash'] for name in before}, what + ': the list is as it was')


def whole_disk(lab: Lab, server: Client, member: Client, kind: str) -> None:
    top, name = lab.path(kind), kind + '.bin'
    with plugged(lab, kind, top) as disk:
        fill(top, {name: LARGE, kind + '/b': 10, kind + '/c': 0})
        want = sha256(os.path.join(top, name))
        server.do('serve %s club' % top)
        before = listed(member)
        disk.unplug()
        wait_away(server, name)
        check('not mounted' in server.refused('serve %s club' % top, 'not_found'), 'serve says so')
        is_kept(server, member, top, before, kind + ' unplugged')
        with plugged(lab, kind, top, 'other-' + kind) as other:
            make_file(top + '/private', 10)
            is_kept(server, member, top, before, 'another disk')
            other.unplug()
        server.kill()
        server.start()
        is_kept(server, member, top, before, 'a start without it')
        read = bytes_read(server)
        disk.plug(top)
        wait_sharing(server, name)
        is_kept(server, member, top, before, 'back')
        read = bytes_read(server) - read
        check(read < LARGE // 2, 'and nothing was hashed: %d bytes read' % read)
        member.do('download_file club ' + name)
        check(sha256(os.path.join(member.home, name)) == want, 'it is served again')
        shutil.rmtree(os.path.join(top, kind))
        os.remove(os.path.join(top, name))
        wait_for(lambda: not listed(member), 'all that was removed to be withdrawn')
        server.do('unserve %s club' % top)


def below_the_top(lab: Lab, server: Client, member: Client) -> None:
    top = fill(lab.path('top'), {'own': 10, 'plain/x': 10})
    with plugged(lab, 'bind', top + '/usb') as disk:
        fill(top, {'usb/deep/y': 10})
        server.do('serve %s club' % top)
        before = listed(member)
        disk.unplug()
        wait_away(server, 'usb--deep--y')
        os.rmdir(top + '/usb')
        is_kept(server, member, top, before, 'a mount below the top')
        with plugged(lab, 'bind', top + '/plain'):
            wait_away(server, 'plain--x')
            is_kept(server, member, top, before, 'an empty mount over a directory')
        wait_sharing(server, 'plain--x')
        os.remove(top + '/own')
        wait_for(lambda: 'own' not in listed(member), 'the rest to be followed meanwhile')
        disk.plug(top + '/usb')
        wait_sharing(server, 'usb--deep--y')


def moved_and_back(lab: Lab, server: Client, member: Client) -> None:
    top = fill(lab.path('moving'), {'m': 10})
    server.do('serve %s club' % top)
    os.rename(top, top + '-gone')
    wait_away(server, 'm')
    make_file(top + '-gone/n', 10)
    os.rename(top + '-gone', top)
    wait_for(lambda: 'n' in listed(member), 'the directory to be taken up again')
    member.do('download_file club m')


def table_stays(lab: Lab, server: Client, member: Client) -> None:
    """Two changes that leave the mount table as it was. Only a scan of all finds what is written
    through a link outside the directory."""
    top = fill(lab.path('steady'), {'x': 10})
    os.link(top + '/x', lab.path('x'))
    with plugged(lab, 'bind', lab.path('far')) as far, plugged(lab, 'ext4', top + '/sub') as sub:
        server.do('serve %s club' % top)
        with open(lab.path('x'), 'ab') as f:
            f.write(b'more')
        subprocess.run(['mount', '-o', 'remount,bind,ro', far.point], check=True)
        make_file(top + '/z', 10)
        wait_for(lambda: 'z' in listed(member), 'a later change')
        check(listed(member)['x']['size'] == 10, 'another mount causes no scan')
        freeze(server.process)
        sub.unplug()
        sub.plug(top + '/sub')
        make_file(top + '/sub/w', 10)
        server.process.send_signal(signal.SIGCONT)
        wait_for(lambda: 'sub--w' in listed(member), 'a remounted disk to be scanned')
        server.do('unserve %s club' % top)


def main() -> None:
    with Lab() as lab:
        server = lab.member('server', 'club')
        member = lab.member('member', 'club', server)
        for kind in 'bind', 'ext4', 'exfat':
            whole_disk(lab, server, member, kind)
        below_the_top(lab, server, member)
        moved_and_back(lab, server, member)
        table_stays(lab, server, member)


enter_namespace()
run(main)
