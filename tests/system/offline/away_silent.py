#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The founder's computer goes without a word. Commands wait for it once, members confirm
copies, and withdrawals and leaves are kept. With "full", the times are held to their limits."""
import clientlib
from awaylib import Homes, Member, homes, restart, wait_offline, within
from clientlib import before_timeout, check, wait_for

OFFICE = '''table inet office { chain forward { type filter hook forward priority -1
  oifname wan0 tcp dport != 443 drop
}
}'''


def date_of(one: Member, name: str) -> list[int]:
    return [row['time'] for row in one.do('list_files lab') if row['name'] == name]


def waits_once(bob: Member, carol: Member, dave: Member) -> None:
    dave.send('download_file lab carol.bin')
    carol.send('members lab')
    with within(3, 'the first share'):
        bob.share('late.bin')
    with within(2, 'a download of that moment ends after further'):
        dave.answer()
        wait_for(lambda: dave.has_copy(carol, 'carol.bin'), 'the download')
    check(carol.answer()['ok'], 'the members are listed')
    with within(1.5, 'a later command that needs the tracker'):
        said = bob.refused('create_group other', 'no_tracker')
    check('network' not in said, said)


def copies(bob: Member, carol: Member, dave: Member) -> None:
    """Only carol can be called, so dave's word comes through her."""
    everybody = ['bob', 'carol', 'dave']
    carol.load(bob, 'late.bin')
    bob.send('wait lab late.bin --copies 3')
    dave.sees('late.bin')
    check(not bob.has_answer(), 'two copies are not three')
    dave.load(bob, 'late.bin')
    rows = bob.answer()['result']
    check(sorted(row['user'] for row in rows if row['computer_name']) == everybody,
          'all confirm')
    reply = bob.ask('copies lab late.bin')
    check(reply['error']['code'] == 'no_tracker' and
          sorted(row['user'] for row in reply['result']) == everybody,
          'copies fails, and lists those who are reached')
    dave.do('remove lab late.bin')
    check([row['retention'] for row in dave.do('trash')] == ['expires'],
          'a member confirms a removed copy')
    dave.do('undo')


def kept(bob: Member, carol: Member, dave: Member) -> None:
    check('withdrawn' not in dave.refused('unpublish lab bob.bin', 'no_tracker'),
          "another member's file is not withdrawn")
    bob.share('bob.bin', 2000)
    bob.share('oops.bin')
    carol.load(bob, 'oops.bin')
    for one, name in (bob, 'oops.bin'), (bob, 'bob.bin'), (dave, 'dave.bin'):
        check('is withdrawn' in one.refused('unpublish lab ' + name, 'no_tracker') and
              name not in one.files(), name + ' is withdrawn here')
    wait_for(lambda: 'oops.bin' not in dave.files(), 'its holder to stop offering it')
    check('withdrawal still waits' in
          dave.refused('upload_file %s/dave.bin lab' % dave.home, 'no_tracker'),
          'the same content cannot overtake its withdrawal')
    check('You left lab' in dave.refused('leave_group lab', 'no_tracker'), 'dave leaves')


def office(bob: Member) -> None:
    bob.router.run('nft', '-f', '-', input=OFFICE)
    restart(bob)
    with within(3, 'with tracker and members silent, a download of a file that is here'):
        check('may be outdated' in bob.refused('download_file lab late.bin', 'no_tracker'),
              'nobody confirms its version')
    restart(bob)
    said = bob.refused('create_group other', 'no_tracker')
    print('the first command in an office: ' + said)
    wait_for(lambda: 'this network' in bob.refused('create_group other', 'no_tracker'),
             'this network to be named')
    bob.router.run('nft', 'delete table inet office')
    wait_for(lambda: bob.files() and
             'this network' not in bob.refused('create_group other', 'no_tracker'),
             'a member who answers to end that')


def back(story: Homes, bob: Member, carol: Member, dave: Member) -> None:
    alice, date = story.alice, date_of(carol, 'late.bin')
    story.plug_cable()
    restart(dave)
    for one in bob, carol:
        wait_for(lambda: one.ask('list_files lab --fresh')['ok'], 'the tracker')
    wait_for(lambda: len(alice.do('members lab')) == 3, 'the leave')
    wait_for(lambda: sorted(alice.files()) == ['carol.bin', 'late.bin'], 'the withdrawals')
    check(date_of(alice, 'late.bin') == date, 'what was shared meanwhile keeps its date')
    dave.do('join_group lab')
    alice.do('accept_request lab dave')
    dave.sees('late.bin')
    print('ok: a leave that is done does not undo a later admission')


def side_by_side(story: Homes, bob: Member, carol: Member) -> None:
    carol.share('last.bin')
    bob.options += ['--set', 'timeout.tracker=600']  # a silent one is given up after 50 s
    restart(bob)
    wait_for(lambda: bob.ask('list_files lab --fresh')['ok'], 'the tracker')
    wait_for(lambda: not bob.outgoing(), 'the calls of the start to end')
    story.pull_cable()
    bob.send('download_file lab last.bin')
    with before_timeout(20, 'a member is called while the tracker is still waited for'):
        wait_for(bob.outgoing, 'the call')
    story.plug_cable()
    check(bob.answer()['ok'] and bob.has_copy(carol, 'last.bin'), 'a late tracker still serves')


def main() -> None:
    with homes() as story:
        carol = story.friend('carol', True)
        friends = story.friend('bob'), carol, story.friend('dave')
        for one in friends:
            one.sees('dave.bin')
        story.pull_cable()
        waits_once(*friends)
        wait_offline(*friends)
        copies(*friends)
        kept(*friends)
        office(friends[0])
        back(story, *friends)
        side_by_side(story, friends[0], carol)


clientlib.run(main)
