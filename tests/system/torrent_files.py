#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""An item goes into a .torrent file and comes back from it."""
import os
import shutil

from clientlib import Lab, check, make_file, run, sha256


def main():
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        bob = lab.member('bob', 'club', anna)
        film = make_file(lab.path('film'), 1 << 20)
        torrent = lab.path('film.torrent')
        digest = anna.do('upload_file %s club' % film)[0]['hash']
        bob.do('export club film ' + torrent)
        bob.do('import ' + torrent)
        check(sha256(bob.home + '/film') == sha256(film), 'import loads it')
        bob.do('export club film ' + lab.path('again'))
        check(sha256(lab.path('again')) == sha256(torrent), 'the same both ways')

        with open(torrent, 'rb') as f, open(lab.path('false'), 'wb') as out:
            out.write(f.read().replace(b'4:film', b'4:fake'))
        check('changed' in bob.refused('import ' + lab.path('false'), 'verify'),
              'a changed one is refused')
        bob.refused('import ' + film, 'invalid')
        bob.refused('import ' + lab.path('none'), 'not_found')

        eve = lab.member('eve', 'other')
        eve.refused('import ' + torrent, 'not_found')
        eve.refused('import %s other' % torrent, 'verify')
        check(eve.do('show_downloads') == [], 'it gives a stranger nothing')

        anna.stop()
        lab.tracker.stop()
        bob.do('forget club film')
        stick = make_file(lab.path('stick'), 1 << 20, 2)
        bob.refused('import %s club %s' % (torrent, stick), 'verify')
        shutil.copy(film, stick)
        bob.do('import %s club %s' % (torrent, stick))
        row = bob.transfer('film')
        check((row['hash'], row['path'], row['state']) ==
              (digest, stick, 'sharing'),
              'data that is here is checked and offered, without a tracker')


run(main)
