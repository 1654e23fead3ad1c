#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Ida has two friends called gus, each with his own tracker. Her downloads, her recovery note and
the answers after a theft tell the two apart."""
import re

from clientlib import Client, Lab, check, run, wait_for
from shelllib import Shell, converse
from statuslib import entries, restart, write


def namesakes(ida: Client, first: Client, second: Client) -> None:
    first.do('upload_file %s choir' % write(first.home + '/photos', range(1), 1))
    ida.do('get gus/photos')
    ida.do('get gus/photos')
    second.do('upload_file %s band' % write(second.home + '/photos', range(1), 2))
    answer = ida.ask('get gus/photos')
    check(not answer['ok'] and 'choir' in str(answer) and 'band' in str(answer),
          'AUTHOR/NAME of two people fails, and names both groups')
    ida.do('get band gus/photos %s/band/' % ida.home)
    ida.do('get choir gus/photos')


def note(lab: Lab, ida: Client, addresses: list[str]) -> None:
    restart(ida)
    reminder, = entries(ida, 'recovery_note')
    check(addresses[1] in reminder['message'], 'a new tracker brings the reminder back')
    shell = Shell(lab, 'ida')
    status, said = converse(shell.program + ['note'], shell.home, shell.environment, {})
    check(status == 0 and all(one.split(':')[1] in said for one in addresses), said)
    ida.do('dismiss ' + reminder['id'])
    check(not entries(ida, 'recovery_note'), 'it can be dismissed')


def theft(lab: Lab, stolen: Client, addresses: list[str]) -> None:
    stolen.stop()
    new = Shell(lab, 'new')
    said = new.expect(0, '-t', addresses[0], '-c', 'login ida "password of ida"').stderr
    check('1 group: choir' in said and 'other trackers' in said, said)
    said = new.expect(0, '-c', 'passwd --stolen "password of ida" "her second password"').stderr
    check('choir' in said and 'band' not in said and 'another tracker' in said, said)
    for command in re.findall(r"'(tracker \w+) ADDRESS'", said):
        new.do(*command.split(), addresses[1])
    new.do('-c', 'login ida "password of ida"')
    said = new.expect(0, '-c', 'passwd --stolen "password of ida" "her third password"').stderr
    check('choir' in said and 'band' in said, said)
    new.do('tracker', 'use', re.findall(r'p2p:\S+', lab.tracker.log())[0])
    check(new.do('whoami')['tracker'] == addresses[0], 'a full address from a note works too')
    stolen.start()
    wait_for(lambda: not stolen.ask('ls band --fresh')['ok'], 'the thief to be locked out')
    for number, address in enumerate(addresses):
        other = Shell(lab, 'other%d' % number)
        other.expect(4, '-t', address, '-c', 'login ida "password of ida"')
        other.do('-t', address, '-c', 'login ida "her third password"')


def main() -> None:
    with Lab() as lab, Lab() as other:
        addresses = [lab.tracker_options()[1], other.tracker_options()[1]]
        first, second = lab.member('gus', 'choir'), other.member('gus', 'band')
        ida = lab.member('ida', 'choir', first)
        check(not entries(ida, 'recovery_note'), 'no copy of her words is stored')
        ida.do('join ' + second.do('invite band')['line'])
        namesakes(ida, first, second)
        note(lab, ida, addresses)
        theft(lab, ida, addresses)


run(main)
