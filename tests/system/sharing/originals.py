#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Sharing a place makes it an original, which `remove` spares. A stopped download is only offered
again, and is spared too."""
import os
import shutil

from clientlib import Client, Lab, Staging, check, make_file, run, wait_for
from placelib import fill, listed, tree, wait_tracker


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
    bob.do('upload_file %s family' % fill(lab.path('pictures'), {'own': 1}))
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


def stopped_download(lab: Lab, anna: Client, bob: Client, name: str) -> str:
    anna.do('upload_file %s club' % fill(lab.path(name), {'a': 10}))
    place = bob.do('download_file club ' + name)[0]['path']
    bob.do('stop_share club ' + name)
    return place


def offered_again(lab: Lab, anna: Client, bob: Client) -> None:
    for name in 'idle', 'offline':
        stopped_download(lab, anna, bob, name)
    bob.stop()
    bob.start()
    stopped_download(lab, anna, bob, 'open')
    for name in 'idle', 'open', 'offline':
        if name == 'offline':
            lab.tracker.stop()
        row = bob.do('upload_file %s/%s club' % (bob.home, name))[0]
        check(row['state'] == 'sharing' and not row['original'], name + ' stays a download')
    lab.tracker.start()
    bob.stop()
    bob.start()
    wait_tracker(anna, bob)
    for name in 'idle', 'open', 'offline':
        check(listed(bob)[name]['publisher'] == 'anna', 'of her item')
        if name != 'idle':
            bob.do('follow club %s --into %s' % (name, bob.home))
            make_file(lab.path(name, 'a'), 20)
            anna.do('upload_file %s club' % lab.path(name))
            wait_for(lambda: tree(bob.home + '/' + name) == tree(lab.path(name))
                     and bob.transfer(name)['state'] == 'sharing', 'the next version')
    bob.stop()
    bob.start()
    for name in 'idle', 'open':
        bob.do('remove club ' + name)
        check(tree(bob.home + '/' + name) == tree(lab.path(name)), 'remove spares ' + name)
    bob.do('remove club offline --delete')
    check(not os.path.exists(bob.home + '/offline'), 'unless it is told otherwise')


def file_offered_again(lab: Lab, anna: Client, bob: Client) -> None:
    path, place = make_file(lab.path('single'), 10), bob.home + '/single'
    anna.do('upload_file %s club' % path)
    bob.do('follow club single --once --into ' + bob.home)
    bob.do('stop_share club single')
    for _ in range(2):
        check(not bob.do('upload_file %s club' % place)[0]['original'], 'it can be repeated')
    newest = anna.do('upload_file %s club' % make_file(path, 20))[0]['hash']
    wait_for(lambda: listed(bob)['single']['hash'] == newest, 'the next version')
    bob.do('follow club single --once --into ' + bob.home)
    bob.stop()
    bob.start()
    bob.do('remove club single')
    check(os.path.getsize(place) == 20, 'a single file is updated and spared too')


def offered_again_nested(lab: Lab, anna: Client, bob: Client) -> None:
    """It protects what overlaps it as an original does, also after an update and a restart."""
    def offer_again(name: str, place: str) -> None:
        bob.do('stop_share club ' + name)
        bob.do('upload_file %s club' % place)

    top = fill(lab.path('outer'), {'a': 10, 'inner/x': 41})
    for path in top, top + '/inner':
        anna.do('upload_file %s club' % path)
    place = bob.do('download_file club outer')[0]['path']
    bob.do('download_file club inner %s/' % place)
    offer_again('inner', place + '/inner')
    bob.do('remove club outer')
    check(tree(place) == tree(top), 'a download around it is spared')

    home = fill(bob.home + '/mine', {'own': 8})
    for size in 17, 18:
        newest = anna.do('upload_file %s club' % make_file(lab.path('gift'), size))[0]['hash']
        wait_for(lambda: listed(bob).get('gift', {}).get('hash') == newest, 'the version')
        bob.do('download_file club gift %s/' % home)
        if size == 17:
            offer_again('gift', home + '/gift')
    bob.stop()
    bob.start()
    check(bob.do('upload_file %s club' % home)[0]['files'] == 2, 'a folder around it includes it')


def shared_otherwise(lab: Lab, anna: Client, bob: Client) -> None:
    for name, rest in (('watch', 'club --watch'), ('replace', 'club --replace'),
                       ('as', 'club --as as'), ('elsewhere', 'family'), ('changed', 'club'),
                       ('withdrawn', 'club'), ('running', 'club')):
        place = stopped_download(lab, anna, bob, name)
        if name == 'changed':
            make_file(place + '/a', 20)
        elif name == 'withdrawn':
            anna.do('unpublish club ' + name)
            wait_for(lambda: name not in listed(bob), 'the withdrawal')
        elif name == 'running':
            bob.do('resume club ' + name)
        check(bob.do('upload_file %s %s' % (place, rest))[0]['original'], name + ': an original')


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
        shared_otherwise(lab, anna, bob)
        file_offered_again(lab, anna, bob)
        offered_again_nested(lab, anna, bob)
        offered_again(lab, anna, bob)


run(main)
