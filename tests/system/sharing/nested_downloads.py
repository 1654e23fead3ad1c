#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A folder is published without the downloads in it."""
import os

from clientlib import Client, Lab, check, run, wait_for
from placelib import fill
from publishlib import contents, wait_listed


def clear(lab: Lab, anna: Client, bob: Client, top: str) -> None:
    anna.do('unfollow club')
    bob.do('upload_file %s club' % fill(lab.path('apart'), {'d.jpg': 60}))
    anna.do('download_file club apart %s/' % lab.path('elsewhere'))
    for name in 'trip', 'note', 'apart':
        anna.do('stop_share club ' + name)
    anna.do('clear')
    check(anna.transfer('apart') is None, 'clear forgets a download outside the folder')
    anna.do('upload_file %s club' % top)
    check(contents(bob, 'anna-all').keys() == {'a.jpg', 'new.jpg'}, 'and hands it none')
    for name in 'trip', 'note':
        anna.do('resume club ' + name)


def old_version(lab: Lab, anna: Client, top: str) -> None:
    before = os.listdir(top)
    get = 'download_file club trip --version ' + anna.transfer('trip')['hash']
    path = anna.do(get)[0]['path']
    check(os.path.dirname(path) == anna.home and os.listdir(top) == before,
          'an old version is not built inside the folder')
    anna.do('serve %s club' % anna.home)
    check('name a destination' in anna.refused(get, 'invalid'), 'nor in a served directory')
    anna.do('%s %s' % (get, lab.path('past')))
    anna.do('unserve %s club' % anna.home)


def main() -> None:
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        bob = lab.member('bob', 'club', anna)
        top = fill(lab.path('anna-all'), {'a.jpg': 10})
        os.symlink(top, lab.path('link'))
        bob.do('upload_file %s club' % fill(lab.path('trip'), {'b.jpg': 20}))
        bob.do('upload_file %s/note club' % fill(lab.path('desk'), {'note': 30}))
        anna.do('download_file club trip %s/' % top)
        anna.do('download_file club note %s/' % lab.path('link', 'in'))

        row, = anna.do('upload_file %s club --watch' % top)
        check([(entry['path'], entry['cause']) for entry in row['left_out']]
              == [('in/note', 'download'), ('trip', 'download')], 'the answer names them')
        check(contents(bob, 'anna-all') == {'a.jpg': 10}, 'they are left out, also behind a link')
        check(anna.do('changes club anna-all') == [], 'and are no changes')

        anna.do('follow club --into %s' % top)
        bob.do('upload_file %s club' % fill(lab.path('later'), {'c.jpg': 40}))
        wait_for(lambda: os.path.exists(top + '/later/c.jpg'), 'the followed folder')
        fill(top, {'new.jpg': 50})
        check(wait_listed(bob, 'anna-all', 'new.jpg') == {'a.jpg': 10, 'new.jpg': 50},
              'a watch leaves out what a rule brings')
        wait_for(lambda: 'later (a download)' in anna.log(), 'its notice')

        clear(lab, anna, bob, top)
        old_version(lab, anna, top)

        with open(top + '/in/note', 'w') as f:
            f.write('my own note')
        anna.refused('verify club note', 'verify')
        anna.do('upload_file %s club' % top)
        check('in/note' in contents(bob, 'anna-all'), 'a file saved in the place of one is shared')

        anna.do('create_group other')
        row, = anna.do('upload_file %s other' % top)
        check(row['files'] == 3, 'another group gets no download either')


run(main)
