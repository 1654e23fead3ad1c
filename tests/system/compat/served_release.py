#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A tracker of 0.10 lists no served paths: names are flat, and typed paths work. The paths appear
once the tracker and the client are upgraded, in either order."""
from clientlib import BUILD, Client, Lab, Tracker, check, run, wait_for
from placelib import fill, listed, tree, wait_tracker
from releaselib import release_build

PATHS = {'raw--2026--a': 'raw/2026/a', 'raw--b': 'raw/b', 'lone--x': None}


def upgrade(one: 'Client | Tracker') -> None:
    one.stop()
    one.build = BUILD
    one.start()


def paths(client: Client) -> dict:
    wait_tracker(client)
    return {name: row['served_path'] for name, row in listed(client).items()}


def main() -> None:
    release = release_build()
    with Lab(build=release) as lab:
        anna = lab.member('anna', 'club', build=release)
        bob = lab.member('bob', 'club', anna, build=BUILD)
        top = fill(lab.path('served'), {path or name: 20 for name, path in PATHS.items()})
        anna.do('serve %s club' % top)
        wait_for(lambda: paths(bob) == dict.fromkeys(PATHS), 'flat names')
        check([row['name'] for row in bob.do('contents club raw')] == ['raw--2026--a', 'raw--b'],
              'a typed directory lists flat names')
        bob.refused('contents club lone', 'not_found')
        bob.do('get club raw/b %s/' % lab.path('one'))
        bob.do('get club raw/2026 %s/' % lab.path('all'))
        check([*tree(lab.path('one')), *tree(lab.path('all'))] == ['b', 'raw/2026/a'],
              'typed paths are downloaded')

        upgrade(lab.tracker)
        check(paths(bob) == PATHS, "the tracker finds the paths in 0.10's database")
        wait_tracker(anna)
        check(listed(anna).keys() == PATHS.keys(), 'a client of 0.10 ignores them')
        upgrade(anna)
        check(paths(anna) == PATHS, 'the list that it has stored is fetched again')


run(main)
