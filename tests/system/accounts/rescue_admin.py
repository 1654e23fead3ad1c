#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""An admin with a password of her own choice moves a group whose founder is gone."""
import json
import os

import clientlib
from awaylib import homes
from clientlib import check, wait_for
from rescuelib import destroy, invites_and_removes


def main() -> None:
    with homes() as town:
        carol, bob = town.friend('carol', True), town.friend('bob')
        town.friend('dave')
        town.alice.do('set_role lab carol admin')
        wait_for(lambda: 'recovery_holders' in carol.do('whoami'), 'carol to be an admin')
        destroy(town.alice)
        line = carol.start_tracker()['line']
        check(any(row['logged_in'] and row['address'].startswith('127.')
                  for row in carol.do('trackers')), 'she is logged in at her own tracker')
        carol.do('move_group lab ' + line)
        check('Only an owner (alice) can' in carol.log(), 'she is told what needs the owner')
        invites_and_removes(town, carol, 'dave', bob)
        with open(os.path.join(carol.state, 'account')) as f:
            boxes = [one.get('box') for one in json.load(f)['trackers'].values()]
        check(boxes == [None, None], 'her profile has no box under the chosen password')


clientlib.run(main)
