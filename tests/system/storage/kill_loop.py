#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A download that is killed -9 again and again goes on by itself, loses no
verified piece, and ends right."""
import os

from clientlib import Lab, Staging, check, make_file, run, sha256, wait_for
from profilelib import journal_size

KILLS = int(os.environ.get('P2P_TEST_KILLS', 50))
SIZE = 48 * 1024 * 1024  # each start hashes what has come


def main():
    with Lab() as lab:
        source = make_file(lab.path('big.bin'), SIZE)
        expected = sha256(source)
        seeder = lab.member('seeder', 'lab')
        victim = lab.member('victim', 'lab', seeder)
        seeder.do('upload_file %s lab 64K' % source)
        seeder.do('limit up 2M')  # or each round may end before its first kill
        kills = 0
        rounds = 0
        while kills < KILLS:
            rounds += 1
            known = 0
            victim.send('download_file lab big.bin')
            wait_for(lambda: journal_size(victim) > 0 or os.path.exists(victim.home + '/big.bin'),
                     'the first piece')
            while kills < KILLS:
                before = journal_size(victim)
                grown = wait_for(lambda: journal_size(victim) > before or
                                 not os.path.exists(Staging(victim.home + '/big.bin')),
                                 'another piece')
                assert grown
                victim.kill()
                complete = os.path.exists(victim.home + '/big.bin')
                kills += not complete
                victim.start()
                row = wait_for(lambda: known_row(victim), 'the item to be open')
                if row['pieces_have'] < known:
                    check(False, 'kill %d lost verified pieces: %d, had %d'
                          % (kills, row['pieces_have'], known))
                known = row['pieces_have']
                if complete or row['have'] == SIZE:
                    break
            if kills < KILLS:
                # It was too fast for the number of kills: once more.
                wait_for(lambda: victim.transfer('big.bin')['state'] == 'sharing',
                         'the end of the download')
                check(sha256(victim.home + '/big.bin') == expected,
                      'round %d ended right after %d kills' % (rounds, kills))
                victim.do('remove lab big.bin')
        seeder.do('limit up none')
        wait_for(lambda: victim.transfer('big.bin')['state'] == 'sharing',
                 'the end of the download')
        check(sha256(victim.home + '/big.bin') == expected,
              'right after %d kills in %d rounds' % (kills, rounds))


def known_row(client):
    """The transfer once its journal was read, as it resumes by itself."""
    row = client.transfer('big.bin')
    if row and row['state'] in ('loading', 'waiting', 'sharing') and \
            (row['pieces_have'] > 0 or row['state'] == 'sharing'):
        return row
    return None


run(main)
