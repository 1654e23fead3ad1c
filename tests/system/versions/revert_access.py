#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Who gets what of an item's past; asked by hand, as p2p-protocol(7) says."""
import os
import signal

from clientlib import Client, Lab, check, freeze, run, sha256, wait_for
from pastlib import Holder, keys
from revertlib import dated, new_computer, publish, version, write

PASSWORD = 'a-new-long-password'


def two_versions(lab: Lab, alice: Client, members: list) -> tuple:
    top = lab.path('photos')
    write(top, 'a-removed', 1)
    write(top, 'kept', 1)
    first, good = publish(alice, top, members), dated(top)
    os.remove(top + '/a-removed')
    publish(alice, top, members)
    return first, good


def access(lab: Lab) -> None:
    alice = lab.member('alice', 'family')
    bob = lab.member('bob', 'family', alice)
    first, good = two_versions(lab, alice, [bob])
    write(lab.path('other'), 'file', 1)
    other = publish(alice, lab.path('other'), [bob])
    carl = lab.member('carl', 'family', alice)
    holder, hers, his = Holder(lab, bob), keys(lab, alice), keys(lab, carl)
    check(all(holder.gives(hers, first)), 'the author gets list, manifest and file')
    check(not holder.ask(hers, 'manifest', other), 'but no other item under that name')
    for who, line in (('a later member', 'whoami'), ('a reader', 'set_role family carl reader'),
                      ('a removed member', 'remove_member family carl')):
        alice.do(line)
        check(not any(holder.gives(his, first)) and holder.first_file(hers, first),
              who + ' gets no byte, while she does')
    alice.do('passwd "password of alice" %s --stolen' % PASSWORD)
    wait_for(lambda: not holder.ask(hers, 'list', first), 'bob to hear of it')
    check(not any(holder.gives(hers, first)), 'nor does a thief with her old key')
    wait_for(lambda: version(alice, 'photos') and version(bob, 'photos'), 'a new signature')
    alice.do('revert family photos ' + first[:8])
    check(dated(lab.path('photos')) == good, 'revert works after passwd --stolen')
    second = new_computer(lab, 'second', PASSWORD)
    hers = keys(lab, second)
    path = second.do('download_file family photos --version ' + first[:8])[0]['path']
    check(dated(path) == good, 'a new computer follows the chain of bases')
    trashed, = [os.path.join(directory, 'a-removed') for place in (bob.state, bob.home)
                for directory, _, names in os.walk(place) if 'a-removed' in names]
    alice.stop()
    write(os.path.dirname(trashed), 'a-removed', 2)
    check(sha256(trashed) != good['a-removed'][0] and holder.ask(hers, 'open', first)
          and not holder.first_file(hers, first), 'other bytes in the trash are not given')
    second.do('unpublish family photos')
    check(not any(holder.gives(hers, first)), 'a withdrawn item is given to nobody')


def silent_member(lab: Lab) -> None:
    alice = lab.member('alice', 'family')
    bob = lab.member('bob', 'family', alice)
    two_versions(lab, alice, [bob])
    check(not alice.ask('versions family photos').get('warnings'), 'no warning if all answer')
    freeze(bob.process)
    reply = alice.ask('versions family photos')
    bob.process.send_signal(signal.SIGCONT)
    check(reply['ok'] and reply['warnings'] == ['no_past'] and len(reply['result']) == 2,
          'versions warns if a member has not answered')


def main() -> None:
    with Lab() as lab:
        access(lab)
    with Lab() as lab:
        silent_member(lab)


run(main)
