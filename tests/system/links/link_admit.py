#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A guest who asks before the links have been reviewed gets no file of a reused path.
Reviews get rarer as the links cover more items, so many of those let the guest come first."""
from pathlib import Path

from clientlib import Lab, check, run, wait_for
from linklib import ended, gives, try_get, write

ITEMS, GROUP_LINKS = 600, 40  # they delay each review by 2.4 s


def main() -> None:
    with Lab() as lab:
        top = Path(lab.dir)
        alice = lab.member('alice', 'lab')
        bob = lab.member('bob', 'lab', alice)
        write(top / 'work/notes', 'notes')
        client = write(top / 'work/client/offer', 'for the guest').parent
        alice.do('upload_file %s lab' % client.parent)
        for number in range(ITEMS):
            write(top / ('served/%d' % number), str(number))
        bob.do('serve %s lab' % (top / 'served'))
        for _ in range(GROUP_LINKS):
            bob.do('link lab --local')
        link = bob.do('link lab work/client --local')
        bob.stop()
        bob.start()  # which counts the items for the delay
        bob.do('list_files lab')
        wait_for(lambda: gives(link, 'offer', 'for the guest'), 'the link to work')

        client.rename(top / 'work/archive')
        alice.do('upload_file %s lab' % client.parent)
        write(client / 'offer', 'for somebody else')
        version = alice.do('upload_file %s lab' % client.parent)[0]['hash']
        wait_for(lambda: version in str(bob.do('list_files lab')), 'the new version')
        answer = try_get(link, 'offer')
        check(answer.body != b'for somebody else', 'the guest does not get the new file')
        wait_for(lambda: ended(bob, link), 'the end of the link')


run(main)
