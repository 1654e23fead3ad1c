#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Somebody comes back, sees what is new in two groups, loads it, marks all as
seen, and finds a file again. Real programs in a terminal; see screenlib."""
import os
import re
import signal

import steps
from screenlib import Stage, clientlib, require_tmux
import trackerlib  # on the path since screenlib


def story(lab, alice, screen):
    screen.wait('What is new +3 new', 'alto.flac .* alice +choir',
                'alice shared Norway.mkv with films')
    screen.type('/scores\n')
    screen.wait('in all groups / scores', 'scores/')
    screen.keys('Enter')
    screen.wait('choir › scores/', 'page1.pdf')
    screen.keys('BSpace')
    screen.wait('in all groups / scores')
    screen.leave_dialog('in all groups')
    screen.keys('*', 'd', '2')
    screen.wait('✓ Norway.mkv +films .*from alice', '✓ alto.flac +choir',
                'Last 24 hours +↓ 2.0 MiB')
    print('ok: what is new comes first, and is loaded from there')
    screen.keys('1', 'C')
    screen.wait('Nothing is new')
    screen.type(':list_files choir\n')
    screen.wait('Files choir', 'Has it +● alice')
    alice.do('share %s choir' % clientlib.make_file(lab.path('bass.flac'), 99))
    clientlib.check('nobody online' not in screen.wait('● bass.flac'),
                    'who has just shared a file has it')
    screen.wait('choir +1 new')
    screen.type('/norw')
    screen.wait('Press Enter to search inside')
    screen.keys('Enter')
    screen.wait('in all groups / norw', r'Norway.mkv .* films +\d!? +✓')
    screen.wait('1 new', gone=True)
    print('ok: found in another group, and the one that was left is seen')
    screen.type(':members choir\n')
    screen.wait('Files +3, 1.0 MiB')
    alice.do('unpublish choir alto.flac')
    screen.wait('Files +2, 198 B')
    screen.keys('1')
    print('ok: the figures of a group follow its files')


def search_inside(lab, alice, screen):
    os.makedirs(lab.path('parts/act 2'))
    for name in 'page7.pdf', 'page8.pdf', 'page9.pdf':
        clientlib.make_file(lab.path('parts/act 2', name), 99, name)
    alice.do('share %s choir' % lab.path('parts'))
    screen.wait('parts/')
    clientlib.freeze(lab.tracker.process)
    screen.type(':search page\n')
    screen.wait(r'scores/page1.pdf .* choir +✓', r'Searching\.\.\.')
    print('ok: what is here is found while another list is on its way')
    screen.type('/8\n')
    screen.wait('in all groups / page8')
    lab.tracker.process.send_signal(signal.SIGCONT)
    screen.wait('parts/act 2/page8.pdf', '1 file, 99 B')
    screen.keys('Enter')
    screen.wait('choir › parts/act 2/', '▌ *page8.pdf', 'page9.pdf')
    screen.keys('BSpace')
    screen.wait('▌ *act 2/')
    screen.keys('BSpace')
    screen.wait('in all groups / page8')
    screen.keys('d')
    screen.wait(r'parts/act 2/page8.pdf .* ✓')
    screen.type(':search act 2/\n')
    screen.wait('page8.pdf .* ✓', 'page9.pdf')
    clientlib.check('✓' not in screen.line('act 2/page9.pdf'), 'only that file was downloaded')
    screen.keys('Down', 'Down', 'd')
    screen.wait('page9.pdf .* ✓')


def open_folder_changes(lab, alice, screen):
    screen.keys('Enter')
    screen.wait('choir › parts/act 2/', 'page7.pdf')
    petra = lab.member('petra', 'choir', alice)
    os.makedirs(lab.path('of petra/parts'))
    clientlib.make_file(lab.path('of petra/parts/solo.pdf'), 9)
    petra.do('share "%s" choir' % lab.path('of petra/parts'))
    screen.wait('› alice/parts/act 2/')
    screen.keys('Home', 'Down', 'd')
    screen.wait('page7.pdf .* ✓')
    print('ok: an open folder stays usable when a namesake comes')
    petra.do('unpublish choir petra/parts')
    screen.wait('choir › parts/act 2/')
    alice.do('unpublish choir parts')
    screen.wait('The folder that was open is no longer shared')


def sharer_leaves(lab, alice, screen, sit_down):
    carol = lab.member('carol', 'films', alice)
    screen.type(':list_files films\n')
    carol.do('share ' + clientlib.make_file(lab.path('hers'), 99))
    screen.wait('● hers')
    alice.stop()  # so that no group is in use
    alice.start()
    alice.refused('share ' + lab.path('hers'), 'usage')
    print('ok: only who is in several groups has to name one')
    alice.do('remove_member films carol')
    screen.keys('5')
    screen.wait('1 file of films is not shown: its publisher left')
    second = sit_down('second')
    second.wait('Files choir')
    second.type(':list_files films\n')
    second.wait('Norway.mkv .* alice')
    second.keys('5')
    clientlib.check('not shown' not in second.wait('━ Log'),
                    'the next screen is not warned again')


def search_without_tracker(lab, alice, screen):
    os.mkdir(lab.path('far'))
    clientlib.make_file(lab.path('far/page2.pdf'), 9)
    alice.do('share %s choir' % lab.path('far'))
    screen.type(':list_files choir\n')
    screen.wait('far/')
    alice.stop()  # or she would stand in for the tracker
    lab.tracker.stop()
    screen.type(':search page\n')
    screen.wait('scores/page1.pdf', '1 folder could not be searched')
    lab.tracker.start()


def search_ends_with_screen(lab, stage, alice):
    os.environ['P2P_TRACE'] = 'engine'
    dora = lab.member('dora', 'choir', alice)
    del os.environ['P2P_TRACE']
    screen = stage.screen('dora', options=('--config', lab.config, '--state-dir', dora.state))
    screen.wait('parts/')
    clientlib.freeze(lab.tracker.process)
    screen.type(':search page\n')
    search = clientlib.wait_for(lambda: re.search(r'command SEARCH (\w+)', dora.log()), 'a search')
    os.kill(screen.pid(), signal.SIGKILL)
    left = clientlib.wait_for(lambda: re.search(r'DETACH (\w+)\n.*answer \1\n', dora.log(), re.S),
                              'the screen to be gone')
    lab.tracker.process.send_signal(signal.SIGCONT)
    clientlib.check('answer %s\n' % search[1] in left.string[:left.end()],
                    'a search fetches no more lists for a screen that has left')
    dora.stop()


def name_is_no_option(lab, stage, alice):
    script, called = lab.path('notify'), lab.path('called')
    with open(script, 'w') as f:
        f.write('echo "$# $1" >{0}.new; mv {0}.new {0}\n'.format(called))
    alice.stop()
    screen = stage.screen('alice', options=(
        '--config', lab.config, '--state-dir', alice.state, '-l', '127.0.0.1:0',
        '--set', 'notice.when=always', '--set', 'notice.how=command',
        '--set', 'notice.command=sh ' + script, *lab.tracker_options()))
    screen.wait('choir')
    stranger = trackerlib.register(lab.tracker.port, '--icon=x')
    stranger.join('choir')
    clientlib.wait_for(lambda: os.path.exists(called), 'notice.command to run')
    with open(called) as f:
        clientlib.check(f.read().startswith('1 p2ptui: --icon=x'),
                        'the argument of notice.command is no option')


def main():
    with clientlib.Lab() as lab, Stage(lab) as stage:
        alice = lab.member('alice', 'films')
        bob = lab.member('bob', 'films', alice)
        alice.do('create_group choir')
        bob.do('join_group choir')
        alice.do('accept_request choir bob')
        bob.stop()
        for name, group in (('Norway.mkv', 'films'), ('alto.flac', 'choir')):
            path = clientlib.make_file(lab.path(name), 1 << 20)
            alice.do('share %s %s' % (path, group))
        os.mkdir(lab.path('scores'))
        clientlib.make_file(lab.path('scores/page1.pdf'), 99)
        alice.do('share %s choir' % lab.path('scores'))

        def sit_down(name):
            return stage.screen(name, size=(120, 36), options=(
                '--config', lab.config, '--state-dir', bob.state,
                '-l', '127.0.0.1:0', *lab.tracker_options()))

        screen = sit_down('bob')
        story(lab, alice, screen)
        search_inside(lab, alice, screen)
        search_ends_with_screen(lab, stage, alice)
        open_folder_changes(lab, alice, screen)
        sharer_leaves(lab, alice, screen, sit_down)
        search_without_tracker(lab, alice, screen)
        steps.quit_all(screen)
        name_is_no_option(lab, stage, alice)


if __name__ == '__main__':
    require_tmux()
    clientlib.run(main)
