#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""An author gets earlier versions back from the members. "full": all versions, and more kills."""
import itertools
import os
import random
import shutil
import sys

from clientlib import Client, Lab, check, run, sha256, wait_for
from placelib import tree
from revertlib import dated, is_killed, new_computer, publish, update, version, write

IS_FULL = sys.argv[1:] == ['full']


def random_versions(lab: Lab, alice: Client, members: list) -> None:
    dice, top, held = random.Random(35), lab.path('dice'), {}
    for number in range(6):
        write(top, 'first%d' % number, number)
    for number in range(30 if IS_FULL else 8):
        a, b, c = dice.sample(sorted(tree(top)), 3)
        write(top, 'd%d/new%d' % (number % 3, number), number, dice.choice([0, 900, 700000]))
        write(top, a, 100 + number)
        os.rename(top + '/' + b, top + '/' + dice.choice([c, 'moved%d' % number]))
        held[publish(alice, top, dice.sample(members, dice.choice([1, 1, 2])))] = dated(top)
    for one in dice.sample(list(held), len(held)):
        newest = alice.do('revert family dice ' + one[:9])[0]['hash']
        check(dated(top) == held[one], 'a version comes back equal, with its dates')
    update(members[0], 'dice', newest)
    check(dated(members[0].home + '/dice') == dated(top), 'and is published')
    members[0].refused('revert family dice ' + one, 'not_authorised')
    write(top, 'unfetched', 1)
    lost = publish(alice, top)
    os.remove(top + '/unfetched')
    write(top, 'later', 1)
    publish(alice, top)
    before = dated(top)
    check('unfetched' in alice.refused('revert family dice ' + lost, 'not_found')
          and dated(top) == before, 'a file that nobody has is named, and nothing changes')


def kills(lab: Lab, alice: Client, bob: Client, call: str) -> None:
    for count in itertools.count(1):
        name = '%s-%d' % (call, count)
        top = lab.path(name, name)
        for path in 'changed', 'old/removed', 'moved', 'edited':
            write(top, path, 1)
        line, good = 'revert family %s %s' % (name, publish(alice, top, [bob])), dated(top)
        write(top, 'changed', 2)
        write(top, 'new/added', 2)
        shutil.rmtree(top + '/old')
        os.rename(top + '/moved', top + '/new/moved')
        publish(alice, top)
        write(top, 'edited', 3)
        before = set(tree(top).values())
        was_killed = is_killed(alice, line, call, count)
        alice.do(line)
        kept = {sha256(os.path.join(directory, one))
                for place in (lab.path(name), alice.state)
                for directory, _, names in os.walk(place) for one in names
                if 'trash' in directory or directory.startswith(top)}
        check(dated(top) == good and before <= kept, 'nothing is lost by a kill at ' + name)
        if not was_killed:
            check(count > 1, 'there were kills')
            return


def one_file_and_no_tracker(lab: Lab, alice: Client, bob: Client) -> None:
    top = lab.path('album')
    for number in range(5):
        write(top, str(number), number, 300000)
    os.symlink('0', top + '/link')
    first, good = publish(alice, top, [bob]), dated(top)
    os.remove(top + '/1')
    os.remove(top + '/2')
    write(top, 'later', 1)
    publish(alice, top, [bob])
    wanted = dict(dated(top), **{'1': good['1']})
    alice.do('revert family album %s --only 1' % first)
    check(dated(top) == wanted, '--only changes nothing else')
    lab.tracker.stop()
    wait_for(lambda: alice.ask('revert family album ' + first)['ok'], 'a talk with bob')
    check(dated(top) == good, 'it works while the tracker is away')


def served_file(lab: Lab, alice: Client, bob: Client) -> None:
    top, name = lab.path('served'), 'sub--notes'
    write(top, 'sub/notes', 1)
    alice.do('serve %s family' % top)
    first, good = version(alice, name), dated(top)
    update(bob, name, first)
    write(top, 'sub/notes', 2, 500)
    wait_for(lambda: len(alice.do('versions family ' + name)) == 2, 'its second version')
    alice.do('revert family %s %s' % (name, first))
    wait_for(lambda: len(alice.do('versions family ' + name)) == 3, 'its third version')
    check(dated(top) == good, 'a served file comes back')


def other_places(lab: Lab, alice: Client, bob: Client) -> None:
    top = lab.path('many')
    for number in range(1500):
        write(top, '%0200d' % number, number, 10 * (number < 3))
    first, good = publish(alice, top, [bob]), dated(top)
    shutil.rmtree(top)
    write(top, 'other', 1)
    second = new_computer(lab, 'second')
    bad = publish(alice, top, [second])
    alice.stop()
    newest = second.do('revert family many ' + first)[0]['hash']
    check(dated(second.home + '/many') == good and newest not in (first, bad),
          'a long manifest arrives, and her downloaded copy is reverted')
    second.do('upload_file %s/many family --watch' % second.home)
    newest = second.do('revert family many ' + bad)[0]['hash']
    check(dated(second.home + '/many') == dated(top), 'her own trash undoes a revert')
    write(second.home + '/many', 'watched', 1)
    wait_for(lambda: version(second, 'many') != newest, 'the watch to go on')
    second.stop()
    alice.start()


def main() -> None:
    with Lab() as lab:
        alice = lab.member('alice', 'family')
        bob, carl = (lab.member(name, 'family', alice) for name in ('bob', 'carl'))
        random_versions(lab, alice, [bob, carl])
        for call in ['renameat2'] + ['unlinkat', 'mkdirat', 'fsync', 'fdatasync'] * IS_FULL:
            kills(lab, alice, bob, call)
        other_places(lab, alice, bob)
        served_file(lab, alice, bob)
        one_file_and_no_tracker(lab, alice, bob)


run(main)
