#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""An item without its piece layers cannot be checked: the tracker refuses it,
and where it was stored before, a client says so and lives on."""
import os
import sqlite3

from clientlib import Lab, check, make_file, run, sha256, wait_for


def main():
    with Lab() as lab:
        giver = lab.member('giver', 'club')
        taker = lab.member('taker', 'club', giver)
        make_file(lab.path('big'), 1 << 20)
        make_file(lab.path('small'), 1000)
        giver.do('upload_file %s club' % lab.path('big'))
        giver.do('upload_file %s club' % lab.path('small'))

        # As a tracker may have stored it before it refused such items.
        lab.tracker.stop()
        db = sqlite3.connect(os.path.join(lab.tracker.data, 'tracker.db'))
        with db:
            changed = db.execute("UPDATE items SET layers = x'', checksum = NULL "
                                 "WHERE name = 'big'").rowcount
        db.close()
        check(changed == 1, 'the item lost its layers')
        lab.tracker.start()
        wait_for(lambda: taker.fresh('list_files club')['ok'], 'the tracker')
        text = taker.refused('download_file club big', 'invalid')
        check('piece layer' in text, 'refused: ' + text)
        taker.do('download_file club small')
        check(sha256(taker.home + '/small') == sha256(lab.path('small')),
              'and goes on with others')


run(main)
