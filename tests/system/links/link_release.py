#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Links that the last release stored obey the rule after the upgrade."""
from pathlib import Path

import clientlib
from clientlib import Client, Lab, check, wait_for
from linklib import ended, gives, write
from releaselib import release_build


def stop(client: Client) -> None:
    client.do('links')  # its last command gives the exit status
    client.stop()
    client.build = None


def main() -> None:
    release = release_build()
    with Lab() as lab:
        def share(texts: dict[str, str]) -> None:
            for path, text in texts.items():
                write(top / path, text)
            alice.do('upload_file %s lab' % top)

        def link(client: Client, path: str) -> dict[str, str]:
            return client.do('link lab studio/%s --local' % path)
        alice = lab.member('alice', 'lab', build=release)
        bob = lab.member('bob', 'lab', alice, build=release)
        top = Path(lab.dir, 'studio')
        share({path: path for path in ('reused/1', 'edited/1', 'later/1', 'missed/1', 'scan')})
        whole, reused, edited, later = (link(alice, path)
                                        for path in ('', 'reused', 'edited', 'later'))
        (top / 'reused').rename(top / 'done')
        share({'reused/1': 'secret'})
        check(gives(reused, '1', 'secret'), 'the release gives a reused folder')
        missed, scan, his_edited = (link(bob, path) for path in ('missed', 'scan', 'edited'))
        stop(bob)
        (top / 'missed').rename(top / 'archive')
        (top / 'scan').rename(top / 'old scan')
        share({'missed/1': 'secret', 'scan': 'passport', 'edited/2': 'two'})
        stop(alice)

        alice.start()
        check(ended(alice, reused) and reused['id'] in alice.log(), 'the upgrade ends that link')
        (top / 'later').rename(top / 'sent')
        bob.start()
        wait_for(lambda: ended(bob, missed) and ended(bob, scan) and gives(his_edited, '2', 'two'),
                 'the rule to hold for a member who was off until his upgrade')
        share({'later/1': 'secret', 'edited/1': 'new', 'edited/2': 'new too'})
        check(ended(alice, later) and gives(edited, '1', 'new') and gives(whole, 'edited/1', 'new'),
              'the other links obey the rule in the next version')


clientlib.run(main)
