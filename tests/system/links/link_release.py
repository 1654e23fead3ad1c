#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Links that release 0.7 stored obey the rule, and 0.7 opens a profile with this tree's links."""
from pathlib import Path
from typing import Optional

import clientlib
from clientlib import Client, Lab, check, wait_for
from linklib import ended, gives, is_refused, write
from releaselib import RELEASE_0_7, release_build


def switch(client: Client, build: Optional[str]) -> None:
    client.do('links')
    client.stop()
    client.build = build
    client.start()
    client.do('links')  # it listens by then


def main() -> None:
    release = release_build(RELEASE_0_7)
    with Lab() as lab:
        def share(path: str, text: str) -> None:
            write(Path(lab.dir, path), text)
            alice.do('upload_file %s lab' % lab.path(*path.split('/')[:2]))
        alice = lab.member('alice', 'lab', build=release)
        bob = lab.member('bob', 'lab', alice, build=release)
        for name in 'kept', 'dead', 'later', 'album/day1/a', 'album/day2/b':
            share('one/' + name, name)
        kept, dead, day1, day2, group = (alice.do('link lab %s --local' % words) for words in (
            'kept', 'dead', 'album/day1', 'album/day2', ''))
        his_kept, his_later = (bob.do('link lab %s --local' % name) for name in ('kept', 'later'))
        log = write(Path(lab.dir, 'served/log'), '1')
        alice.do('serve %s lab' % log.parent)
        his_log = wait_for(lambda: bob.ask('link lab log --local').get('result'), 'a served file')
        own_log = alice.do('link lab log --local')
        bob.stop()
        for text in '22', '333':
            write(log, text)
            wait_for(lambda: gives(own_log, '', text), 'an edit of a served file')
        alice.do('unpublish lab dead')
        Path(lab.dir, 'one/album/day1').rename(lab.path('one/album/Lisbon'))
        share('one/album/day2/b', 'b')

        lab.tracker.stop()
        switch(alice, None)
        check(gives(kept, '', 'kept') and gives(day2, 'b', 'b'), 'links work without the tracker')
        lab.tracker.start()
        switch(alice, None)
        wait_for(lambda: day1['id'] not in str(alice.do('links')), 'a link without its path to end')
        alice.do('unpublish lab later')
        for path in 'two/dead', 'two/later', 'one/album/day1/a', 'one/kept':
            share(path, 'new')
        check(ended(alice, dead) and ended(alice, day1) and is_refused(group, 'dead')
              and is_refused(group, 'later'), 'dead links stay dead')
        check(gives(kept, '', 'new') and gives(group, 'kept', 'new'), 'the others follow updates')
        bob.build = None
        bob.start()
        wait_for(lambda: gives(his_kept, '', 'new') and ended(bob, his_later),
                 'the same for a member who was off until his upgrade')
        wait_for(lambda: ended(bob, his_log), 'the end of a link whose version has no ancestors')
        check(any(his_log['id'] in entry['message'] and 'missed too many' in entry['message']
                  for entry in bob.ask('status')['result']), 'its note names that cause')

        fresh = alice.do('link lab album/day1 --local --upload')
        switch(alice, release)
        check(gives(kept, '', 'new') and gives(fresh, 'a', 'new') and is_refused(group, 'dead')
              and ended(alice, dead) and 'damaged' not in alice.log(), '0.7 opens the profile')
        alice.do('unpublish lab kept')
        share('two/kept', 'secret')
        switch(alice, None)
        check(ended(alice, kept) and gives(fresh, 'a', 'new'),
              'a name that was reused under 0.7 ends its link')


clientlib.run(main)
