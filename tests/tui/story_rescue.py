#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""By menus: a member helps the founder back in; later an admin is offered the move."""
import os
import re
import signal

from screenlib import Stage, clientlib, require_tmux
import steps
from awaylib import homes
from clientlib import check, wait_for
from rescuelib import destroy, names, wait_holders
from samplelib import preload


def screen_of(stage, one):
    one.stop()
    return stage.screen(one.name, host=one.host, options=['--state-dir', one.state] + one.options)


def read_line(screen) -> str:
    screen.wait('p2p:')
    return re.sub(r'\s', '', re.search(r'(?s)p2p:\S+(\n\S+)*', screen.text())[0])


def answer_before_the_engine(screen) -> None:
    """The lock-out page has no new password yet."""
    engine = screen.engine()
    os.kill(engine, signal.SIGSTOP)
    try:
        screen.keys('Enter')
        screen.wait('the lost computer is locked out')
        screen.keys('Enter', 'n')
        print(screen.wait('Was your recovery note with it', 'One moment'))
    finally:
        os.kill(engine, signal.SIGCONT)


def invite_and_remove(town, screen, name: str, witness) -> None:
    screen.keys('i')
    screen.wait('Copied')
    screen.keys('l')
    screen.wait('Good for', gone=True)
    line = read_line(screen)
    screen.keys('Escape')
    screen.wait('Good for')
    screen.leave_dialog('Good for')
    town.home(name, False).do('join %s %s' % (line, name))
    wait_for(lambda: name in names(witness), witness.name + ' to follow')
    screen.wait(name + r' joined\.')
    screen.keys('!')
    screen.wait('x Remove')
    screen.keys('x')
    wait_for(lambda: name not in names(witness), 'the removal')


def founder(town, stage, carol, bob):
    helper = screen_of(stage, carol)
    helper.wait('lab')
    helper.keys('M-a')
    print(helper.wait('Help somebody back in'))
    steps.press_until_shown(helper, 'Down', '▌Help somebody')
    helper.keys('Enter')
    print(helper.wait('You can help: alice, bob'))
    helper.keys('Enter')
    line = read_line(helper)

    router = town.net.router('new-r', delay=10)
    new = stage.screen('new', host=town.net.host('new', behind=router).without_ipv6())
    print(new.wait('I have a recovery note'))
    new.keys('r')
    new.wait('Five words')
    steps.paste(new, line)
    new.keys('alice', 'Tab', 'password of alice', 'Enter')
    print(new.wait('not five words'))
    new.keys('C-u', town.words.replace(' ', ', '), 'Enter')
    print(new.wait('Members +alice, carol, bob', r'Last change +20', r"\(o\) carol's computer"))
    print(helper.wait('key has fetched lab'))
    helper.leave_dialog('Copy the address')
    helper.keys('5')
    helper.wait('Copied.*the message for your friend')
    new.keys('Enter')
    print(new.wait('You are back, alice'))
    answer_before_the_engine(new)
    new.wait('You have a new password')
    new.leave_dialog('You have a new password')
    invite_and_remove(town, new, 'erin', bob)
    check('password' in str(bob.do('history lab')), 'the old computer is locked out')


def start_days_ago(one, days: int) -> None:
    one.prefix = one.prefix + [
        'env', 'CLOCKSHIFT=%d' % (-days * 86400),
        'LD_PRELOAD=%s %s' % (preload(one.lab, 'clockshift'), os.environ.get('LD_PRELOAD', '')),
        'ASAN_OPTIONS=%s:verify_asan_link_order=0' % os.environ.get('ASAN_OPTIONS', '')]
    one.start()


def main() -> None:
    require_tmux()
    with homes() as town, Stage(town.lab) as stage:
        carol, bob = town.friend('carol', True), town.friend('bob', True)
        dave = town.friend('dave')
        town.alice.do('set_role lab bob admin')
        for one in town.alice, bob:
            wait_holders(one, 'carol')
        destroy(town.alice)
        founder(town, stage, carol, bob)

        bob.stop()
        destroy(carol)
        start_days_ago(bob, 3)
        wait_for(lambda: all(row.get('problem') for row in bob.do('trackers')), 'the silence')
        check('nobody can join' not in bob.log(), 'a short silence brings no offer')
        admin = screen_of(stage, bob)
        print(admin.wait('lab needs a new tracker'))
        admin.keys('!')
        print(admin.wait('What needs you', 'lab has no tracker', 'Enter Fix'))
        admin.keys('Enter')
        print(admin.wait(r'\(o\) this computer', r'Only an owner \(alice\)'))
        admin.keys('Enter')
        print(admin.wait('lab uses the tracker'))
        invite_and_remove(town, admin, 'fred', dave)


clientlib.run(main)
