#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Downloads and updates on a stand-in for an SMB share; "make check-disks" has a real one."""
import os
from copy import copy
from pathlib import Path

from backloglib import run_parts
from clientlib import Client, Lab, check, make_file, run, wait_for
from folderlib import DATE, entries
from samplelib import preload
from statuslib import restart

LARGE = 1 << 20  # a smaller file gets its date with its only write


def mount_share(lab: Lab, *clients: Client) -> str:
    share = os.path.realpath(lab.path('share'))
    os.mkdir(share)
    libraries = preload(lab, 'smbshare') + ' ' + os.environ.get('LD_PRELOAD', '')
    for client in clients:
        client.prefix = ['env', 'SMBSHARE=' + share, 'LD_PRELOAD=' + libraries]
        restart(client)
    return share


def write(top: Path, name: str, size: int = 2000) -> Path:
    top.mkdir(exist_ok=True)
    os.utime(make_file(top / name, size, name), (DATE, DATE))
    return top


def arrives(anna: Client, bob: Client, album: Path, share: str) -> bool:
    anna.do('share %s club' % album)
    bob.do('get club album %s/' % share)
    return entries(share + '/album') == entries(album)


def single_file(lab: Lab, anna: Client, bob: Client) -> None:
    cleo = lab.member('cleo', 'club', anna)
    share, films = mount_share(lab, bob, cleo), write(Path(lab.path('films')), 'film', LARGE)
    command = 'get club film %s/' % share
    anna.do('share %s/film club' % films)
    bob.do('limit down 10K')
    shell = copy(bob)
    shell.start()
    shell.send(command)
    row = wait_for(lambda: (row := bob.transfer('film'))
                   and (row['have'] or row['state'] == 'failed') and row, 'its first piece')
    check(row['state'] != 'failed', 'the lock does not keep its holder from writing')
    check('another p2ptui' in cleo.ask(command)['error']['message'], 'it keeps another client out')
    cleo.do('ls club')
    bob.do('limit down off')
    check(shell.answer()['ok'] and entries(share) == entries(films), 'the file arrives')
    shell.kill()


def dates(lab: Lab, anna: Client, bob: Client) -> None:
    album = write(Path(lab.path('album')), 'clip', LARGE)
    check(arrives(anna, bob, album, mount_share(lab, bob)), 'a download gets its date')


def letter_case(lab: Lab, anna: Client, bob: Client) -> None:
    share, album = mount_share(lab, bob), write(Path(lab.path('album')), 'img.JPG')
    check(arrives(anna, bob, write(album, 'other'), share), 'the first version arrives')
    (album / 'img.JPG').rename(album / 'img.jpg')
    check(arrives(anna, bob, album, share), 'a file whose case changes stays in the copy')
    check(not bob.do('trash'), 'it is moved, and not downloaded again')


def vanishing_file(lab: Lab, anna: Client, bob: Client) -> None:
    share, album = mount_share(lab, bob), write(Path(lab.path('album')), 'first')
    check(arrives(anna, bob, album, share), 'the first version arrives')
    check(arrives(anna, bob, write(write(album, 'vanishing'), 'wanted'), share),
          'an update does not succeed while a file that it placed is missing')


run(lambda: run_parts(single_file, dates, letter_case, vanishing_file))
