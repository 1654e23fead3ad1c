#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""`remove` and `forget` of the last copy end its links, and `undo` restores them."""
from pathlib import Path

from clientlib import Client, Lab, check, run, wait_for
from linklib import ended, gives, is_refused, write
from statuslib import jump, use_jumping_clock


def ends_link(client: Client, line: str) -> bool:
    reply = client.ask(line)
    check(reply['ok'], line)
    return 'link_ended' in reply.get('warnings', [])


def main() -> None:
    with Lab() as lab:
        alice = lab.member('alice', 'lab')
        bob = lab.member('bob', 'lab', alice)
        write(Path(lab.path('party/1')), 'photo')
        for name in 'memo', 'twice', 'other':
            write(Path(lab.path(name)), name)
        for name in 'party', 'memo', 'twice', 'other':
            alice.do('upload_file %s lab' % lab.path(name))
            bob.do('download_file lab ' + name)
        party, revoked, memo, twice, group = (bob.do('link lab %s --local' % name) for name in (
            'party', 'party/1', 'memo', 'twice', ''))

        obstacle = Path(bob.state, 'trash')
        obstacle.touch()
        reply = bob.ask('remove lab memo')
        check(not reply['ok'], 'remove fails without a trash')
        check('link_ended' not in reply.get('warnings', []) and memo['id'] not in bob.log(),
              'and does not say that a link has ended')
        obstacle.unlink()
        check(memo['id'] in [row['id'] for row in bob.do('links')], 'then it ends no link')
        wait_for(lambda: gives(memo, '', 'memo') and gives(group, 'memo', 'memo'), 'the file')

        check(ends_link(bob, 'remove lab party') and party['id'] in bob.log(),
              'remove names the link that it ends')
        check(ended(bob, party) and ended(bob, revoked) and not Path(bob.home, 'party').exists(),
              'a guest does not download the item again')
        check(is_refused(group, 'party/1') and gives(group, 'other', 'other'),
              "a group's link loses only that item")
        bob.do('unlink ' + revoked['id'])
        bob.stop()
        bob.start()
        check(ended(bob, party), 'a restart does not revive the link')
        bob.do('undo')
        wait_for(lambda: gives(party, '1', 'photo') and gives(group, 'party/1', 'photo'),
                 'undo to restore the links')
        check(ended(bob, revoked), 'but not one that was revoked meanwhile')

        bob.do('remove lab party')
        bob.do('download_file lab party')
        check(ended(bob, party) and is_refused(group, 'party/1'), 'a new download restores none')
        check(ends_link(bob, 'forget lab memo') and ended(bob, memo), 'forget ends a link too')

        own = alice.do('link lab party/1 --local')
        alice.do('remove lab party --delete')
        alice.stop()
        alice.start()
        alice.do('undo')
        wait_for(lambda: gives(own, '', 'photo'), 'undo to restore the link to a deleted original')

        use_jumping_clock(lab, bob)
        bob.do('download_file lab memo')
        group = bob.do('link lab --local')
        bob.do('remove lab memo')
        jump(bob, 1)
        check(is_refused(group, 'memo') and gives(group, 'other', 'other'),
              "a group's link outlasts the time for undo")

        second = Path(lab.path('second'))
        second.mkdir()
        bob.do('download_file lab twice %s/' % second)
        check(not ends_link(bob, 'remove lab twice --at=%s' % (second / 'twice'))
              and gives(twice, '', 'twice'), 'a link stays while there is another copy')

        bob.do('unlink lab')
        only = bob.do('link lab other --local')
        bob.do('remove lab other')
        check(ended(bob, only), 'the only link ends')
        bob.do('undo')
        wait_for(lambda: gives(only, '', 'other'), 'its port to open again')


run(main)
