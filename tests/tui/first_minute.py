#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Two homes with real routers, no server, and two people who start p2ptui for
the first time: one starts a group, the other pastes her message and presses
Enter."""
import os
import subprocess
import time

import steps
from screenlib import BUILD, Stage, clientlib, require_tmux
from clientlib import check, check_time, sha256, wait_for
import netlab

ON = ('--set', 'net.router=on')
FIRST_PIECE_S = 10


def start_group(alice):
    """Returns what the terminal was given to copy."""
    alice.wait('No invitation')
    alice.keys('s')
    alice.wait('Its name')
    alice.keys('holiday films', 'Tab', '~/Nor', 'Tab', 'Enter')
    alice.wait('Copied', '(?m)^p2p:', 'Norway.mkv is shared. Your '
               'router has opened port 16666 for friends.')
    return wait_for(lambda: alice.stage.tmux('show-buffer', check=False),
                    'the copied message')


def offers(screen, menu, always, entry):
    screen.keys(menu)
    screen.wait(always)
    is_there = entry in screen.text()
    steps.press_until_gone(screen, 'Escape', always)
    return is_there


def menus_and_quit(alice, maria):
    check(offers(alice, 'M-n', 'Try again now', 'Stop my tracker'), 'the host may stop')
    check(offers(maria, 'M-n', 'Try again now', 'Start my tracker'), 'the guest may start')
    check(not offers(maria, 'M-t', 'Speed limits', 'Restore last'), 'nothing to undo')
    maria.keys(':', 'remove Norway.mkv', 'Enter')
    maria.wait('Stop or remove this file')
    steps.press_until_gone(maria, 'Down', r'\(o\) Remove from Transfers')
    maria.wait(r'\(o\) Delete from this computer')
    steps.press_until_gone(maria, 'y', 'Stop or remove this file')
    maria.wait('is removed')
    check(offers(maria, 'M-t', 'Speed limits', 'Restore last'), 'a removal to undo')
    maria.keys('u')
    maria.wait('is back')
    check(not offers(maria, 'M-t', 'Speed limits', 'Restore last'), 'it is undone')
    steps.quit_all(alice, maria)
    said = [one.stage.tmux('capture-pane', '-p', '-S', '-', '-t', one.pane)
            for one in (alice, maria)]
    check(['Your tracker keeps running' in text for text in said] == [True, False],
          'only the host is told of the tracker')


def story(alice, maria):
    path = clientlib.make_file(os.path.join(alice.home, 'Norway.mkv'), 256 << 10)
    copy = os.path.join(maria.home, 'Downloads', 'Norway.mkv')
    message = start_group(alice)
    maria.wait('No invitation')
    steps.paste(maria, message)
    maria.wait('alice invites you to holiday films', r'\[x\] Norway.mkv')
    began = time.monotonic()
    maria.keys('Enter')
    wait_for(lambda: os.path.exists(copy), 'the file')
    took = time.monotonic() - began
    check(sha256(copy) == sha256(path), 'a paste and Enter bring the file')
    check_time(took, FIRST_PIECE_S, 'from Enter to the file')
    maria.wait('Write down your recovery note', steps.row('Norway.mkv', steps.HERE))
    alice.wait('maria joined with your invitation')
    alice.keys('Enter')
    alice.wait('▌holiday films')
    alice.keys('!')
    alice.wait(r'Wrong person\? x removes maria')
    alice.keys('Enter', '!')
    alice.wait('nobody can choose admins', 'Make maria an owner')
    alice.keys('o')
    alice.wait('━ Members', '▌ maria')
    menus_and_quit(alice, maria)


def main():
    if netlab.MINIUPNPD is None:
        netlab.skip('miniupnpd is not installed')
    with netlab.Net() as net, clientlib.HomeLab() as lab, Stage(lab) as stage:
        home = net.router('home', up=5000, delay=20)
        desk = net.host('desk', behind=home)
        laptop = net.host('laptop', behind=net.router('away', delay=20))
        home.open_ports(lab.dir)
        state = lab.path('alice')
        try:
            story(stage.screen('alice', options=ON + ('--state-dir', state),
                               host=desk),
                  stage.screen('maria', options=ON, host=laptop))
        finally:
            subprocess.run([os.path.join(BUILD, 'p2p-tracker'), 'stop',
                            '--data-dir', os.path.join(state, 'tracker')])


if __name__ == '__main__':
    require_tmux()
    clientlib.run(main)
