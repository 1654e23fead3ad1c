#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""With keys alone, at three sizes: alice limits what she gives to 1 MiB/s and
sees the line in the graph; hours, Esc, settings, priority and why."""
import steps
from screenlib import Stage, clientlib, require_tmux
from clientlib import wait_for
from limitlib import M, begin, rates, share


def limit_and_look(alice, bob, width):
    alice.keys('t')
    alice.wait(('Limit' if width < 72 else 'Upload limit') + ' +↓ none +↑ ‹ none ›')
    alice.keys('Right')
    alice.wait('↑ ‹ 1 MiB/s ›')
    alice.keys('Enter')
    alice.wait(r'↑.* of 1 ?M')
    bob.do('resume')
    wait_for(lambda: 0.9 < rates([bob], 1)[0]['bob:film'] / M < 1.1, '1 MiB/s')
    if width < 60:  # the graph has room only alone
        alice.keys('Tab', 'Tab')
    alice.wait('1M/s ┄┄┄', '⣿')
    if width < 60:
        alice.keys('BTab', 'BTab')


def change_and_take_back(alice, bob):
    def told(rate):
        wait_for(lambda: rate in bob.do('why lab film')['reason'], rate)
    alice.keys('t', 'Left', 'Left', 'Up', '2')
    alice.wait('↓ ‹ 2 MiB/s › +↑ 512 KiB/s')
    told('512 KiB/s')
    alice.leave_dialog('‹')
    told('1.0 MiB/s')
    alice.wait('of 2 ?M', gone=True)
    print('ok: it works at once, and Esc takes it back')


def the_rest(alice, bob):
    def why_names_the_limit():
        """Each answer is about its own last second: the right one stays open."""
        alice.keys('W')
        if '│ At your limit of 1.0 MiB/s for all' in alice.wait('Enter OK'):
            return True
        alice.leave_dialog('OK')
        return False
    alice.keys('+')
    alice.wait('film has priority 2')
    wait_for(why_names_the_limit, 'why to name the limit')
    alice.wait('Speed limits')
    alice.keys('Right', 'Enter')
    alice.wait('Upload limit .*‹ 1 MiB/s ›')
    alice.keys('Enter')
    bob.do('pause')
    alice.keys('t', 'h')
    alice.wait('Hours of the limit')
    alice.keys('8-18', 'Enter')
    alice.wait('Hours of the limit', gone=True)
    alice.keys('6', '/', 'limit.up', 'Enter')
    alice.wait('1M 08:00-18:00')
    alice.keys('1', ':', 'set limit.up 3M', 'Enter')
    alice.wait('of 3 ?M')
    print('ok: the settings show the limit, and change it')


def main():
    with clientlib.Lab() as lab, Stage(lab) as stage:
        owner = lab.member('alice', 'lab')
        bob = lab.member('bob', 'lab', owner)
        share(owner, 'film', 200 * M)
        owner.stop()
        begin(bob, 'film')
        bob.do('pause')
        for size in (40, 12), (80, 24), (120, 36):
            alice = stage.screen('alice', size, (
                '--config', lab.config, '--state-dir', owner.state,
                '-l', '127.0.0.1:0'))
            alice.wait('film.*✓')
            limit_and_look(alice, bob, size[0])
            if size[0] == 120:
                change_and_take_back(alice, bob)
                the_rest(alice, bob)
            bob.do('pause')
            alice.keys('t', '0', 'Enter')
            alice.wait(r'↑.* of \d', gone=True)
            steps.quit_all(alice)
            print('ok: the line is seen at %dx%d' % size)


require_tmux()
clientlib.run(main)
