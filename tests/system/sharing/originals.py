#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Sharing a place makes it an original, which `remove` spares."""
import os
import shutil

from clientlib import Client, Lab, Staging, check, run, wait_for
from placelib import fill, tree


def fetched_back(lab: Lab, anna: Client, bob: Client, name: str, options: str) -> None:
    top = fill(lab.path(name), {'a': 10, 'b': 20})
    anna.do('upload_file %s club' % top)
    bob.do('download_file club ' + name)
    anna.do('forget club ' + name)
    shutil.rmtree(top)
    anna.do('download_file club %s %s' % (name, top))
    anna.do('upload_file %s club %s' % (top, options))
    anna.stop()
    anna.start()
    check(anna.transfer(name)['original'], name + ' is an original, also after a restart')
    anna.do('remove club ' + name)
    check(tree(top) == tree(bob.home + '/' + name), 'and stays')


def shared_inside(lab: Lab, anna: Client, bob: Client) -> None:
    top = fill(lab.path('trip'), {'best/a': 10, 'b': 20})
    anna.do('upload_file %s club' % top)
    bob.do('download_file club trip')
    bob.do('upload_file %s/trip/best club' % bob.home)
    bob.do('remove club trip')
    check(os.path.exists(bob.home + '/trip/best/a'), 'what is shared from inside a download stays')


def shared_inside_a_part(lab: Lab, anna: Client, bob: Client) -> None:
    anna.do('upload_file %s club' % fill(lab.path('tour'), {'first': 10, 'second': 20}))
    bob.do('download_file club tour --only first')
    bob.do('upload_file %s/tour/first club' % bob.home)
    anna.do('stop_share club tour')
    bob.send('download_file club tour')
    wait_for(lambda: os.path.exists(Staging(bob.home + '/tour')), 'the rest to be asked for')
    bob.kill()
    bob.start()
    bob.do('remove club tour')
    check(os.path.exists(bob.home + '/tour/first'), 'also while the download is unfinished')


def shared_around(lab: Lab, anna: Client, bob: Client) -> None:
    anna.do('upload_file %s club' % fill(lab.path('wedding'), {'a': 10}))
    bob.do('download_file club wedding %s/' % lab.path('pictures'))
    bob.do('create_group family')
    bob.do('upload_file %s family' % lab.path('pictures'))
    bob.do('remove club wedding')
    check(os.path.exists(lab.path('pictures', 'wedding', 'a')), 'so does a part of a shared folder')


def served_again(lab: Lab, anna: Client, bob: Client) -> None:
    top = fill(lab.path('archive'), {'letter': 10})
    anna.do('serve %s club' % top)
    bob.do('download_file club letter')
    anna.do('unserve ' + top)
    anna.do('forget club letter')
    os.remove(top + '/letter')
    anna.do('download_file club letter %s/' % top)
    anna.do('serve %s club' % top)
    anna.do('unserve ' + top)
    anna.do('remove club letter')
    check(os.listdir(top) == ['letter'], 'a file that was served is an original too')


def main() -> None:
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        bob = lab.member('bob', 'club', anna)
        fetched_back(lab, anna, bob, 'shared', '')
        fetched_back(lab, anna, bob, 'watched', '--watch')
        shared_inside(lab, anna, bob)
        shared_inside_a_part(lab, anna, bob)
        shared_around(lab, anna, bob)
        served_again(lab, anna, bob)


run(main)
