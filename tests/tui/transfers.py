#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The views of transfers on real programs: one loads a file from the other on
a slow line, both look at it, and the giver drops the taker.

Real programs, a real tracker, a terminal (tmux); see screenlib and netlab.
"""
import os

import steps
from screenlib import Stage, clientlib, require_tmux
import netlab

SIZE = 16 * 1024 * 1024
UPLINK = 500  # kbit/s: minutes for the whole, seconds for the first percent
FILE = 'backup.img'


def check(condition, what):
    clientlib.check(condition, what)


def screen_of(stage, lab, member, size, host):
    """The screen of a member whose plain client has ended."""
    member.stop()
    return stage.screen(member.name, size=size, options=(
        '--config', lab.config, '--state-dir', member.state,
        '--download-dir', member.home,
        '-t', '%s:%d' % (lab.tracker.ip, lab.tracker.port)), host=host)


def loads(giver, taker):
    taker.wait(FILE)
    giver.keys('2')
    taker.keys('2')
    taker.wait('No transfers')
    taker.type(':download_file club %s\n' % FILE)
    taker.wait(r'↓ %s +club .* [1-9][0-9]*%% ' % FILE)
    giver.wait('Active 0 in, 1 out', FILE + ' .* to guest')
    giver.keys('1')
    giver.wait('guest +[0-9]+% ━+ +[1-9][0-9.]*K +[1-9][0-9.]*[KM]')
    giver.keys('2')
    print('ok: the giver sees who takes')


def look_and_pause(giver, taker):
    taker.keys('Enter')
    text = taker.wait('━ Pieces', '│ owner .* 100%', 'now .* average',
                      '[0-9]+ of [0-9]+ +owner')
    check('Load' in text and 'o Other view' in text,
          'the taker sees pieces, peers and what arrives')
    taker.keys('o')
    taker.wait('Copies in the swarm')
    taker.keys('p')
    taker.wait('of 16 MiB +paused')
    giver.wait('No transfers')
    print('ok: the taker paused')
    taker.keys('p')
    taker.wait('of 16 MiB +[0-9]+ [a-z]+ left', '│ owner')
    print('ok: and goes on')


def drop(giver, taker):
    giver.wait('to guest')
    steps.ask(giver, 'b', r'Drop guest\?')
    steps.press_until_gone(giver, 'y', r'Drop guest\?')
    giver.wait('guest is disconnected', 'No transfers')
    taker.wait('Nobody is connected')
    taker.keys('a')
    taker.wait('Asking for peers now')
    taker.wait('Nobody is connected')
    print('ok: the giver dropped the taker, who does not come back')


def clear(owner):
    """What is complete and not shared any more is forgotten, but kept."""
    path = clientlib.make_file(os.path.join(owner.home, 'old.bin'), 100000)
    owner.do('upload_file %s club' % path)
    owner.do('drop_peer club old.bin guest')  # refused from now on
    owner.refused('drop_peer club no.bin guest', 'not_found')
    owner.refused('announce club old.bin', 'invalid')
    owner.do('clear')
    check(len(owner.do('show_downloads')) == 1, 'what is shared is not cleared')
    owner.do('stop_share club old.bin')
    owner.do('clear')
    clientlib.wait_for(lambda: owner.do('show_downloads') == [],
                       'what is done to be cleared', 20)
    check(os.path.exists(path), 'what is done is cleared, the data stays')


def main():
    with netlab.Net() as net:
        story(net)


def story(net):
    with clientlib.Lab(net.host('t')) as lab, Stage(lab) as stage:
        owner_at = net.host('owner', up=UPLINK)
        guest_at = net.host('guest')
        owner = lab.member('owner', 'club', host=owner_at)
        guest = lab.member('guest', 'club', owner, host=guest_at)
        clear(owner)
        clientlib.make_file(os.path.join(owner.home, FILE), SIZE)
        owner.do('upload_file %s club 1M' % os.path.join(owner.home, FILE))
        giver = screen_of(stage, lab, owner, (80, 24), owner_at)
        taker = screen_of(stage, lab, guest, (120, 36), guest_at)
        giver.wait(FILE)
        loads(giver, taker)
        look_and_pause(giver, taker)
        drop(giver, taker)
        steps.quit_all(giver, taker)


if __name__ == '__main__':
    require_tmux()
    clientlib.run(main)
