# SPDX-License-Identifier: MIT
"""Groups whose founder's computer is gone, with its tracker; see awaylib.py."""
import contextlib
import os
import shutil
import signal

from awaylib import Homes, Member
from clientlib import Client, check, wait_for


def names(one: Client) -> set[str]:
    return {row['user'] for row in one.ask('members lab').get('result') or []}


def wait_holders(one: Client, *holders: str) -> None:
    wait_for(lambda: set(holders) <= set(one.do('whoami').get('recovery_holders', '').split(', ')),
             "members to keep %s's escrow" % one.name)


def destroy(one: Member) -> None:
    """Without a last packet."""
    one.router.cable(cable=0)
    for pid in one.host.pids():
        with contextlib.suppress(ProcessLookupError):
            os.kill(pid, signal.SIGKILL)
    one.process.wait()
    shutil.rmtree(one.state, ignore_errors=True)


def come_back(one: Client, line: str, words: str, user: str = 'alice') -> dict:
    """The answer to the login."""
    one.do('tracker add ' + line)
    return one.ask('login %s "%s"' % (user, words))


def invites_and_removes(town: Homes, admin: Client, victim: str, witness: Client) -> None:
    name = 'guest-of-' + admin.name
    town.home(name, False).do('join %s %s' % (admin.do('invite lab')['line'], name))
    admin.do('remove_member lab ' + victim)
    wait_for(lambda: names(witness) & {name, victim} == {name}, witness.name + ' to follow')
    check(names(witness) == names(admin), admin.name + ' invites and removes again')
