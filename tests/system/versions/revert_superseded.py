#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A revert that waits for its files undoes nothing that is published meanwhile."""
from clientlib import check, run, wait_for
from placelib import tree
from revertlib import new_computer, publish, version, write
from tasklib import SLOW, answer, new_world


def before_the_list(world):
    """The revert has not yet heard from the tracker which item it means."""
    first = world.two_versions('early')
    world.bob.do(SLOW)
    before = world.trace().count('command REVERT')
    world.proxy.is_open.clear()
    revert = world.start('revert family early ' + first)
    wait_for(lambda: world.trace().count('command REVERT') > before, 'the revert')
    forget = world.start('forget family early')
    wait_for(lambda: 'command FORGET' in world.trace(), 'the forget')
    world.proxy.is_open.set()
    world.bob.do('limit up none')
    check(answer(forget)['ok'] and answer(revert).get('error', {}).get('code') == 'canceled',
          'forget ends a revert that waits for the list')


def main():
    with new_world() as world:
        lab, alice, bob = world.lab, world.alice, world.bob
        firsts = {name: world.two_versions(name) for name in ('here', 'there', 'watched')}
        write(lab.path('witness'), 'file', 1)
        watched, witness = (alice.do('upload_file %s family --watch' % lab.path(name))[0]['hash']
                            for name in ('watched', 'witness'))
        laptop = new_computer(lab, 'laptop')
        bob.do(SLOW)
        reverts = {name: world.start('revert family %s %s' % (name, first))
                   for name, first in firsts.items()}
        wait_for(lambda: world.notes('fetching') == set(firsts), 'the fetches')

        for name, author, top in ('here', alice, lab.dir), ('there', laptop, laptop.home):
            write(top + '/' + name, 'file', 3)
            publish(author, top + '/' + name)
            check('shared again' in answer(reverts[name])['error']['message']
                  and name in world.notes('revert_ended'), 'a share %s ends a revert' % name)
        work = tree(lab.path('here'))

        write(lab.path('watched'), 'file', 3)
        write(lab.path('witness'), 'file', 3)
        wait_for(lambda: version(alice, 'witness') not in ('', witness), 'another watch')
        check(version(alice, 'watched') == watched, 'the watch waits for its revert')
        bob.do('limit up none')
        check(answer(reverts['watched'])['ok']
              and tree(lab.path('watched')) == tree(bob.home + '/watched'), 'which succeeds')
        check(tree(lab.path('here')) == work, 'the new work stays')
        alice.do('revert family here ' + firsts['here'])
        check(world.notes('revert_ended') == {'there'}, 'the next revert ends the note')
        before_the_list(world)
        world.stop()


run(main)
