#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The time that release 0.8 counted for a stuck follow rule goes on, and no alert is repeated."""
from clientlib import Lab, check, make_file, run, wait_for
from clocklib import pass_hours, wait_behind
from releaselib import RELEASE_0_8, release_build
from statuslib import (alerts, entries, problems, record_alerts, restart, use_jumping_clock,
                       wait_problem)


def upgrade_after(hours: int, old: str) -> None:
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        bob = lab.member('bob', 'club', anna, build=old)
        for n in range(2):
            anna.do('upload_file %s club' % make_file(lab.path('photo%d' % n), 1000, n))
        anna.stop()
        record_alerts(bob)
        use_jumping_clock(lab, bob)
        bob.do('follow club --into ' + bob.home)
        wait_for(lambda: '2 files' in str(entries(bob, 'stalled', 'no_holder')), 'the note')
        pass_hours(bob, hours)
        entry, = wait_for(lambda: entries(bob, 'stalled', 'no_holder'), 'the entry')
        bob.build = None
        for _ in range(2):
            restart(bob)
            wait_behind(bob, 2)
            check(bool(problems(bob)) == (hours > 72), 'as before, after %d hours' % hours)
        pass_hours(bob, 25)
        check(wait_problem(bob, 'stalled')['id'] == entry['id'], 'the time is carried over')
        check(wait_for(lambda: alerts(bob, entry), 'the alert') == [True], 'one alert')


def main() -> None:
    old = release_build(RELEASE_0_8)
    for hours in 48, 80:
        upgrade_after(hours, old)


run(main)
