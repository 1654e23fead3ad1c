#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The time that releases 0.8 and 0.9 counted for a stuck follow rule goes on, and no alert is
repeated. The sample of 0.8 is case-clocks.tar.xz."""
from clientlib import BUILD, Lab, check, make_file, run, wait_for
from clocklib import pass_hours, wait_behind
from placelib import enter_namespace
from releaselib import release_build
from samplelib import CaseLab
from statuslib import (alerts, entries, problems, record_alerts, restart, use_jumping_clock,
                       wait_problem)


def upgrade_after(lab: CaseLab, name: str, hours: int) -> None:
    entry = lab.facts[name]
    client = lab.person(name, '--set', 'status.command=%s.alert' % lab.path(name))
    wait_behind(client, 2)
    check(bool(problems(client)) == (hours > 72), 'as before, after %d hours' % hours)
    use_jumping_clock(lab, client)
    wait_behind(client, 2)
    check(bool(problems(client)) == (hours > 72), 'and at the next start')
    pass_hours(client, 25)
    check(wait_problem(client, 'stalled')['id'] == entry['id'], 'the time is carried over')
    check(wait_for(lambda: alerts(client, entry), 'the alert') == [True], 'one alert')


def upgrade_from_release(lab: Lab) -> None:
    anna = lab.member('anna', 'club')
    bob = lab.member('bob', 'club', anna, build=release_build())
    anna.do('upload_file %s club' % make_file(lab.path('photo'), 1000))
    anna.stop()
    record_alerts(bob)
    use_jumping_clock(lab, bob)
    bob.do('follow club --into ' + bob.home)
    entry, = wait_for(lambda: entries(bob, 'stalled', 'no_holder'), 'the note')
    pass_hours(bob, 48)
    bob.build = BUILD
    restart(bob)
    wait_for(lambda: 'photo' in str(bob.do('follows')), 'the rule to miss a seeder')
    pass_hours(bob, 20)
    check(not problems(bob), 'no problem after 68 hours')
    pass_hours(bob, 5)
    check(wait_problem(bob, 'stalled')['id'] == entry['id'], "0.9's time is carried over")
    check(wait_for(lambda: alerts(bob, entry), 'the alert') == [True], 'one alert')


def main() -> None:
    with CaseLab('clocks') as lab:
        upgrade_after(lab, 'bob', 48)
        upgrade_after(lab, 'carol', 80)
    with Lab() as live:
        upgrade_from_release(live)


enter_namespace()
run(main)
