#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The time that releases 0.8 and 0.9 counted for a stuck follow rule goes on, and no alert is
repeated. Their samples are case-clocks.tar.xz and case-waits.tar.xz."""
from clientlib import check, run, wait_for
from clocklib import pass_hours, wait_behind
from placelib import enter_namespace
from samplelib import CaseLab
from statuslib import alerts, problems, use_jumping_clock, wait_problem


def upgrade_after(lab: CaseLab, name: str, hours: int) -> None:
    entry = lab.facts[name]
    client = lab.person(name, '--set', 'status.command=%s.alert' % lab.path(name))
    wait_behind(client, 2)
    check(bool(problems(client)) == (hours > 72), 'as before, after %d hours' % hours)
    use_jumping_clock(lab, client)
    wait_behind(client, 2)
    check(bool(problems(client)) == (hours > 72), 'and at the next start')
    pass_hours(client, 20)
    check(bool(problems(client)) == (hours > 72), 'and 20 hours later')
    pass_hours(client, 5)
    check(wait_problem(client, 'stalled')['id'] == entry['id'], 'the time is carried over')
    check(wait_for(lambda: alerts(client, entry), 'the alert') == [True], 'one alert')


def main() -> None:
    for name in 'clocks', 'waits':
        with CaseLab(name) as lab:
            upgrade_after(lab, 'bob', 48)
            upgrade_after(lab, 'carol', 80)


enter_namespace()
run(main)
