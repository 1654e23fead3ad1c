#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""All trackers are gone for good: members that are killed and started again
find their swarm by those they met, are introduced to those they never met, and
complete; who was removed before stays outside."""
import os

from clientlib import Lab, Staging, check, make_file, run, sha256, wait_for
from profilelib import journal_size, journals, met

SIZE = 32 * 1024 * 1024


def recorded(client):
    """How many pieces its journal has: 64 bytes, then records of 16 bytes."""
    with open(journals(client)[0], 'rb') as f:
        journal = f.read()
    pieces = set()
    for at in range(64, len(journal) - 15, 16):
        piece = int.from_bytes(journal[at + 4:at + 12], 'little')
        if journal[at] == 1:
            pieces.add(piece)
        elif journal[at] == 2:
            pieces.discard(piece)
    return len(pieces)


def address_of(client):
    with open(client.state + '/port') as f:
        return '127.0.0.1:' + f.read().strip()


def begin(client):
    """Start the download; the member is killed in the middle of it."""
    client.do('limit down 256K')
    client.send('download_file club data.bin')
    wait_for(lambda: journal_size(client) and met(client),
             'first data at ' + client.name)
    client.kill()
    check(os.path.exists(Staging(client.home + '/data.bin')),
          client.name + ' was killed in the middle')


def main():
    with Lab() as lab:
        source = make_file(lab.path('data.bin'), SIZE)
        expected = sha256(source)
        giver = lab.member('giver', 'club')
        taker = lab.member('taker', 'club', giver)
        third = lab.member('third', 'club', giver)
        eve = lab.member('eve', 'club', giver)
        giver.do('upload_file %s club' % source)
        address = address_of(giver)

        # One after the other, so that none of them meets another one.
        for client in (eve, third, taker):
            begin(client)
            check(met(client) == [address], client.name + ' met the giver')
            check(os.stat(client.state).st_mode & 0o77 == 0, 'in private')
        had = recorded(eve)
        giver.do('remove_member club eve')
        giver.kill()
        lab.tracker.kill()

        for client in (giver, eve):
            client.start()
        wait_for(lambda: giver.transfer('data.bin')['state'] == 'sharing',
                 'the giver to share without a tracker')
        eve.do('limit down none')
        for client in (taker, third):  # still limited: who has everything looks for nobody
            client.start()
        # They may meet eve too, before they hear of her removal.
        for client, other in (taker, third), (third, taker):
            wait_for(lambda: {address, address_of(other)} <= set(met(client)), 'both to be met')
            print('ok: %s was introduced to one it never met' % client.name)
        for client in (taker, third):
            client.do('limit down none')
            wait_for(lambda: (client.transfer('data.bin') or {}).get('state') ==
                     'sharing', client.name + ' to complete')
            check(sha256(client.home + '/data.bin') == expected,
                  '%s completes without a tracker, and right'
                  % client.name)
        row = wait_for(lambda: eve.transfer('data.bin'), 'her item')
        check(row['pieces_have'] == had,
              'who was removed got nothing from a giver that was started later')
        check(eve.do('peers club data.bin') == [], 'and is connected to nobody')


run(main)
