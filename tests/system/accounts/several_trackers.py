#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Ida has two friends called gus, each with his own tracker. Her downloads, her recovery note and
the answers after a theft tell the two apart."""
import re
import shutil

from clientlib import Client, Lab, check, run
from shelllib import Shell, converse
from statuslib import entries, restart, write

GROUPS = 'choir', 'band'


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


def terminal(shell: Shell, password: str, *words: str, new: str = '') -> str:
    """Run a command on a terminal. Without `new`, generated words are accepted."""
    shell.environment.pop('P2PTUI_PASSWORD', None)
    status, said = converse(shell.program + list(words), shell.home, shell.environment,
                            {'New password': new, 'again': new, 'assword': password},
                            ending=rb'(\]|assword[^\n:]*|again): $')
    check(status == 0, '%s: %s' % (words, said))
    return ' '.join(said.split())


def five_words(said: str) -> str:
    return re.findall(r'(?:Password|Five words):? ((?:[a-z]{5} ){4}[a-z]{5})', said)[-1]


def is_locked_out(stolen: Shell, copy: Shell, address: str, group: str) -> bool:
    """Any tracker's refusal logs a profile out, so the copy knows only this one."""
    shutil.copytree(stolen.state, copy.state, ignore=shutil.ignore_patterns('*trackers*', 'groups'))
    done = copy.run('-t', address, 'ls', group, '--fresh')
    check(done.returncode == 0 or 'password was changed' in done.stderr, done.stderr)
    return done.returncode != 0


def theft(labs: list[Lab], owners: list[Client], name: str, chosen: bool, late: bool) -> None:
    """With `late`, the second tracker is remembered only after `passwd --stolen`."""
    stolen, new = Shell(labs[0], name), Shell(labs[0], name + '-new')
    old, fresh = ('password of ' + name, 'a much better password') if chosen else ('', '')
    addresses = [lab.tracker_options()[1] if chosen
                 else re.findall(r'p2p:\S+', lab.tracker.log())[0]
                 for lab in labs]  # a note has either form
    if chosen:
        stolen.do('-t', addresses[0], 'register', name)
    for owner, group in zip(owners, GROUPS):
        terminal(stolen, old, 'join', owner.do('invite ' + group)['line'])
        stolen.do('ls', group, '--fresh')
    old = old or five_words(terminal(stolen, '', 'note'))
    stolen.run('quit')  # `join` may have left it in the background

    said = terminal(new, old, '--tracker', addresses[0], 'login', name)
    check('1 group: choir' in said and 'other trackers' in said, said)
    if late:
        said = terminal(new, old, 'passwd', '--stolen', new=fresh)
        check('covered: choir' in said and 'band' not in said and 'another tracker' in said, said)
        check(not is_locked_out(stolen, Shell(labs[1], name + '-early'), addresses[1], 'band'),
              'the thief still reads band')
    advice = re.search(r'other tracker.*?(for each|old password)', said)[0]
    commands = re.findall(r"'(?:p2ptui )?(.*?)'", advice)
    for command in commands if late else commands + ['passwd --stolen']:
        words = command.replace('ADDRESS', addresses[1]).replace('NAME', name).split()
        said = terminal(new, old, *words, new=fresh)
    new.expect(0, 'quit')
    check(re.search(r'covered: (choir\S* band|band\S* choir)', said), said)

    for lab, address, group in zip(labs, addresses, GROUPS):
        new.do('ls', group, '--fresh')
        check(is_locked_out(stolen, Shell(lab, name + '-thief'), address, group),
              'the thief has lost ' + group)
        other = Shell(lab, name + '-other')
        other.expect(4, '-t', address, '-c', 'login %s "%s"' % (name, old))
        welcome = terminal(other, fresh or five_words(said), '-t', address, 'login', name)
        check('1 group: ' + group in welcome, 'the new password works for ' + group)


def main() -> None:
    with Lab() as lab, Lab() as other:
        addresses = [lab.tracker_options()[1], other.tracker_options()[1]]
        first, second = lab.member('gus', 'choir'), other.member('gus', 'band')
        ida = lab.member('ida', 'choir', first)
        check(not entries(ida, 'recovery_note'), 'no copy of her words is stored')
        ida.do('join ' + second.do('invite band')['line'])
        restart(ida)  # `join` made band the group in use
        namesakes(ida, first, second)
        note(lab, ida, addresses)
        theft([lab, other], [first, second], 'joe', chosen=False, late=True)
        theft([lab, other], [first, second], 'kim', chosen=False, late=False)
        theft([lab, other], [first, second], 'lea', chosen=True, late=True)
        theft([lab, other], [first, second], 'max', chosen=True, late=False)


run(main)
