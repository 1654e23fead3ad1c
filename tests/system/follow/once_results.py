#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""What `get` and `follow --once` report: whether the version was confirmed, whether all files are
there, and whether anything has changed on disk."""
import os
import shutil

from backloglib import run_parts
from clientlib import Client, Lab, check, run, wait_for
from placelib import fill, listed, tree
from shelllib import Shell

ALBUM = {'2019/1.jpg': 10, '2020/2.jpg': 11, '2020/3.jpg': 12}


def publish(lab: Lab, anna: Client, bob: Client, sizes: dict[str, int], name: str = 'album') -> str:
    version = anna.do('share %s club' % fill(lab.path('source', name), sizes))[0]['hash']
    wait_for(lambda: listed(bob).get(name, {}).get('hash') == version, 'the version')
    return version


def unconfirmed(lab: Lab, anna: Client, client: Client) -> None:
    bob, copy = Shell(lab, 'bob'), lab.path('copy')
    version = publish(lab, anna, client, ALBUM)
    client.do('get club album %s/' % copy)
    client.stop()
    lab.tracker.stop()
    bob.expect(0, 'get', 'club', 'album', copy + '/')  # anna offers it
    bob.expect(0, 'follow', 'club', '--once', '--into', copy)
    anna.stop()
    check('may be outdated' in bob.expect(3, 'get', 'club', 'album', copy + '/').stderr,
          'get fails if nobody confirms the version')
    bob.expect(3, 'get', 'club', 'album', lab.path('backup') + '/')
    check(tree(lab.path('backup')) == tree(copy), 'it still does its local work')
    bob.expect(0, 'get', 'club', version[:8] + '/album', copy + '/')
    lab.tracker.start()


def confirmed_by_nobody(lab: Lab, anna: Client, client: Client) -> None:
    """A member is online, but does not have the item."""
    bob, carol = Shell(lab, 'bob'), lab.member('carol', 'club', anna)
    carol.do('share %s club' % fill(lab.path('notes'), {'a.txt': 10}))
    publish(lab, anna, client, ALBUM)
    client.do('follow club --once --into ' + lab.path('copy'))
    client.stop()
    anna.stop()
    lab.tracker.stop()
    bob.expect(0, 'follow', 'club', 'notes', '--once', '--into', lab.path('copy'))
    said = bob.expect(3, 'follow', 'club', '--once', '--into', lab.path('copy')).stderr
    check('album may be outdated' in said, '--once names the item: ' + said)
    for processed in ALBUM:
        os.remove(lab.path('copy', 'album', processed))
    bob.expect(3, 'follow', 'club', '--once', '--into', lab.path('copy'))
    lab.tracker.start()


def asks_for_all(lab: Lab, anna: Client, bob: Client) -> None:
    publish(lab, anna, bob, ALBUM)
    part, look = lab.path('part'), lab.path('look')
    bob.do('get club album %s/ --only 2019' % part)
    check('leaves out 2 files' in bob.refused('follow club --once --into ' + part, 'io'),
          '--once --into fails for a copy with another selection')
    publish(lab, anna, bob, {'draft.jpg': 14})
    bob.do('get club album %s/ --only 2019/1.jpg --only draft.jpg' % look)
    os.remove(lab.path('source', 'album', 'draft.jpg'))
    publish(lab, anna, bob, {})
    bob.do('follow club --once --into ' + look)
    check(tree(look) == tree(lab.path('source')), 'it completes a copy of single files')
    os.remove(look + '/album/2020/2.jpg')
    publish(lab, anna, bob, {'2021/4.jpg': 13})
    bob.do('follow club --once --into ' + look)
    check('album/2020/2.jpg' not in tree(look), 'a processed file is not missing')


def stays_away(lab: Lab, anna: Client, bob: Client) -> None:
    job = lab.path('job')
    for name in 'removed', 'forgotten', 'backed-up':
        publish(lab, anna, bob, ALBUM, name)
    bob.do('follow club --once --into ' + job)
    bob.do('get club backed-up %s/' % lab.path('backup'))
    bob.do('remove club backed-up --at ' + lab.path('backup', 'backed-up'))
    bob.do('remove club removed')
    bob.do('forget club forgotten')
    for name in 'removed', 'forgotten', 'backed-up':
        publish(lab, anna, bob, {'new.jpg': 13}, name)
    bob.do('follow club --once --into ' + job)
    check([path for path in tree(job) if path.endswith('new.jpg')] == ['backed-up/new.jpg']
          and not os.path.exists(job + '/removed'), 'removed and forgotten folders stay away')
    bob.do('follow club --once --into ' + lab.path('other'))
    check(tree(lab.path('other')) == tree(lab.path('source')), 'another directory gets them')
    bob.do('remove club backed-up --at ' + lab.path('other', 'backed-up'))
    bob.do('follow club --once --into ' + lab.path('other'))
    check(not os.path.exists(lab.path('other', 'backed-up')), "a removed secondary copy stays away")


def fills_again(lab: Lab, anna: Client, bob: Client) -> None:
    job = 'follow club --once --into ' + lab.path('job')
    publish(lab, anna, bob, ALBUM)
    bob.do(job)
    bob.do('remove club album')
    shutil.rmtree(lab.path('job'))
    bob.do(job)
    check(tree(lab.path('job')) == tree(lab.path('source')), 'a deleted directory is filled again')


def tells_changes(lab: Lab, anna: Client, bob: Client) -> None:
    commands = ['get club album %s/ --only 2019' % lab.path('main'),
                'get club album %s/ --only 2019' % lab.path('secondary'),
                'follow club --once --only 2019 --into ' + lab.path('job')]

    def expect(has_changed: bool, what: str) -> None:
        check([bob.do(line)[0]['disk_changed'] for line in commands] == [has_changed] * 3, what)
    publish(lab, anna, bob, ALBUM)
    expect(True, 'a first download changes the disk')
    expect(False, 'its repetition does not')
    publish(lab, anna, bob, {'2020/4.jpg': 13})
    expect(False, 'neither does a version that changes no selected file')
    publish(lab, anna, bob, {'2019/5.jpg': 14})
    expect(True, 'a new file does')
    os.remove(lab.path('source', 'album', '2019', '5.jpg'))
    publish(lab, anna, bob, {'2019/1.jpg': 10})
    expect(True, 'so does a deletion')
    publish(lab, anna, bob, {'2019/6.jpg': 15})
    expect(True, 'one more file arrives')
    os.remove(lab.path('main', 'album', '2019', '6.jpg'))
    check(bob.do(commands[0])[0]['disk_changed'], 'a restored file counts')


run(lambda: run_parts(unconfirmed, confirmed_by_nobody, asks_for_all, stays_away, fills_again,
                      tells_changes))
