#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""`revert --local`: a follower restores his own folder, and goes on following."""
import functools
import os
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Callable

from backloglib import run_parts
from clientlib import Client, Lab, check, make_file, run, wait_for
from databaselib import add_row, rows_in
from placelib import tree
from samplelib import preload
from statuslib import problems, restart, shell, wait_problem, write


def row(member: Client) -> dict:
    return member.do('show_downloads')[0]


def publish(anna: Client, bob: Client, album: str) -> str:
    version = anna.do('upload_file %s club' % album)[0]['hash']
    wait_for(lambda: [(r['hash'], r['state']) for r in bob.do('show_downloads')]
             == [(version, 'sharing')], "bob's update")
    return version


def begin(lab: Lab, anna: Client, bob: Client) -> tuple:
    album = write(lab.path('album'), range(12), 1, dated=True)
    make_file(album + '/film', 1 << 20)
    os.symlink('film', album + '/cover')
    bob.do('follow club --into ' + bob.home)
    return album, bob.home + '/album', publish(anna, bob, album)


def overwrite(album: str, numbers: range) -> None:
    write(album, numbers, 2)


def rename(album: str, numbers: range) -> None:
    for n in numbers:
        os.unlink('%s/%d.jpg' % (album, n))
        make_file('%s/%d.locked' % (album, n), 2020, n)


def mend(member: Client) -> None:
    member.do(wait_problem(member, 'mass_change')['command'])


def has_last_good(member: Client) -> bool:
    return any(file['retention'] == 'last_good' for file in member.do('trash'))


def attack(encrypt: Callable, lab: Lab, anna: Client, bob: Client) -> None:
    album, copy, _ = begin(lab, anna, bob)
    good = tree(album)
    for numbers in range(10), range(10, 12):
        encrypt(album, numbers)
        publish(anna, bob, album)
        mend(bob)
        restart(bob)
        wait_for(lambda: row(bob)['state'] == 'paused', 'the pause')
        check(tree(copy) == good and not problems(bob), 'after each wave his folder is as it was')
    check(not has_last_good(bob), 'a note holds no files')
    bob.do('resume club album')
    wait_for(lambda: tree(copy) == tree(album), 'resume to bring the newest version')
    check(has_last_good(bob), 'the good files are held again')
    mend(bob)
    check('still damaged' in str(bob.do('status')), 'a note stays')
    bob.do('trash --empty --all')
    mend(anna)
    publish(anna, bob, write(album, range(12, 13), 1))
    check(good.items() < tree(copy).items() and tree(copy) == tree(album) and not problems(bob),
          'she gets the files from him, and he gets her next photo')


def own_work(lab: Lab, anna: Client, bob: Client) -> None:
    album, copy, first = begin(lab, anna, bob)
    write(copy, range(11, 14), 7)
    os.unlink(copy + '/0.jpg')
    before = tree(copy)
    publish(anna, bob, write(album, range(12), 2))
    done = shell(bob, 'p2ptui revert club album %s --local' % first)
    check(done.returncode == 0 and 'except 11.jpg' in done.stderr,
          'the unedited photo is named: ' + done.stderr)
    check(set(tree(copy).values()) == set(before.values()),
          'his edit, his photos and his deletion stay, and no damaged file does')


def database(lab: Lab, anna: Client, bob: Client) -> None:
    album, copy, _ = begin(lab, anna, bob)
    for name in 'whole.db', 'parted.db':
        add_row(Path(album, name), 'first', closes=False)
    wanted = publish(anna, bob, album)
    for name in 'whole.db', 'parted.db':
        add_row(Path(album, name), 'second')
    publish(anna, bob, album)
    journal, = (row['place'] for row in bob.do('trash') if row['path'].endswith('parted.db-wal'))
    os.unlink(journal)
    done = shell(bob, 'p2ptui revert club album %s --local' % wanted)
    check(done.returncode == 0 and 'except parted.db,' in done.stderr, done.stderr)
    check(rows_in(Path(copy)) == {'whole.db': {'first'}},
          'a database comes back only with its journal')
    check(any(row['path'].endswith('parted.db') for row in bob.do('trash')),
          'its later state is in the trash')


def own_rows(lab: Lab, anna: Client, bob: Client) -> None:
    album, copy, _ = begin(lab, anna, bob)
    add_row(Path(album, 'tags.db'), 'first', closes=False)
    wanted = publish(anna, bob, album)
    add_row(Path(album, 'tags.db'), 'second')
    publish(anna, bob, album)
    os.unlink(next(row['place'] for row in bob.do('trash') if row['path'].endswith('-wal')))
    add_row(Path(copy, 'tags.db'), 'his', closes=False)
    bob.do('revert club album %s --local' % wanted)
    check(list(rows_in(Path(copy)).values()) == [{'first', 'second', 'his'}],
          'a database that he has changed stays whole')


def unfinished(lab: Lab, anna: Client, bob: Client) -> None:
    album, copy, _ = begin(lab, anna, bob)
    good = tree(album)
    publish(anna, bob, write(album, range(10), 2))
    anna.do('limit up 1K')
    make_file(album + '/film', 1 << 20, 5)
    last = anna.do('upload_file %s club' % album)[0]['hash']
    wait_for(lambda: (row(bob)['hash'], row(bob)['state']) == (last, 'loading'), 'the update')
    anna.kill()
    mend(bob)
    check(tree(copy) == good and not problems(bob), 'also when her plug was pulled in an update')


def amid_renames(lab: Lab, anna: Client, bob: Client) -> None:
    album, copy, first = begin(lab, anna, bob)
    good = tree(album)
    bob.prefix = ['env', 'LD_PRELOAD=' + preload(lab, 'heldrename'), 'HELDRENAME_TO=*9.jpg',
                  'HELDRENAME=' + make_file(lab.path('hold'), 0),
                  'HELDRENAME_END=' + lab.path('end')]
    restart(bob, '--set', 'disk.threads=4')
    anna.do('upload_file %s club' % write(album, range(10), 2))
    wait_for(lambda: not os.path.exists(lab.path('hold')), 'the update to place its files')
    with ThreadPoolExecutor(1) as pool:
        revert = pool.submit(shell, bob, 'p2ptui revert club album %s --local' % first)
        wait_for(lambda: row(bob)['state'] == 'queued', 'the revert to stop the update')
        make_file(lab.path('end'), 0)
    check(revert.result().returncode == 0 and tree(copy) == good,
          'also while an update places its files: ' + revert.result().stderr)
    wait_for(lambda: row(bob)['state'] == 'paused', 'the pause')
    bob.do('resume club album')
    wait_for(lambda: tree(copy) == tree(album), 'resume to bring the newest version')


def as_updates_begin(lab: Lab, anna: Client, bob: Client) -> None:
    def has_begun() -> bool:
        """Hardly a pause between the polls, since an update opens within milliseconds."""
        rows = (row(bob) for _ in range(200))
        return any(r['hash'] == last and r['pieces'] for r in rows)

    album, copy, last = begin(lab, anna, bob)
    for seed in range(2, 10):
        good, wanted = tree(album), last
        last = anna.do('upload_file %s club' % write(album, range(10), seed))[0]['hash']
        wait_for(has_begun, 'the update')
        bob.do('revert club album %s --local' % wanted)
        wait_for(lambda: row(bob)['state'] == 'paused', 'the pause')
        check(tree(copy) == good, 'also at the moment that an update begins')
        bob.do('resume club album')
        wait_for(lambda: row(bob)['state'] == 'sharing', 'the newest version')


def damage(lab: Lab, anna: Client, bob: Client) -> dict:
    album = begin(lab, anna, bob)[0]
    good = tree(album)
    publish(anna, bob, write(album, range(10), 2))
    return good


def removed(lab: Lab, anna: Client, bob: Client) -> None:
    good = damage(lab, anna, bob)
    mend(bob)
    restart(bob)
    bob.do('remove club album')
    check(tree(bob.home + '/album') == good, 'remove ends only the paused update')


def removed_in_repair(lab: Lab, anna: Client, bob: Client) -> None:
    damage(lab, anna, bob)
    anna.kill()
    os.unlink(bob.home + '/album/11.jpg')
    shell(bob, 'p2ptui --timeout 1 verify club album --repair')
    wait_for(lambda: row(bob)['state'] == 'waiting', 'the repair to stall')
    mend(bob)
    restored = tree(bob.home + '/album')
    restart(bob)
    bob.do('remove club album')
    check(tree(bob.home + '/album') == restored, 'also if the revert has interrupted a repair')


def stopped(lab: Lab, anna: Client, bob: Client) -> None:
    damage(lab, anna, bob)
    bob.do('stop_share club album')
    mend(bob)
    anna.refused(wait_problem(anna, 'mass_change')['command'], 'not_found')
    check(problems(anna), 'a copy that he had stopped sharing stays so')


def withdrawn(lab: Lab, anna: Client, bob: Client) -> None:
    good = damage(lab, anna, bob)
    anna.do('unpublish club album')
    wait_for(lambda: 'withdrawn' in str(bob.transfer('album')['reason']), 'the withdrawal')
    mend(bob)
    check(tree(bob.home + '/album') == good, 'also after she has withdrawn the damage')


def selection(lab: Lab, anna: Client, bob: Client) -> None:
    album = write(lab.path('album'), range(12), 1, dated=True)
    anna.do('upload_file %s club' % album)
    bob.do('download_file club album --only 1.jpg --only 11.jpg')
    good = tree(bob.home + '/album')
    rename(album, range(10))
    anna.do('upload_file %s club' % album)
    bob.do('follow club --once --only 11.jpg --into ' + bob.home)
    said = shell(bob, 'p2ptui ' + wait_problem(bob, 'mass_change')['command']).stderr
    check(tree(bob.home + '/album') == good, 'a selection is as it was')
    check('as far as' in said, 'which files it had is not known for certain: ' + said)


def refusals(lab: Lab, anna: Client, bob: Client) -> None:
    album, copy, first = begin(lab, anna, bob)
    last = publish(anna, bob, write(album, range(12), 2))
    anna.refused('revert club album %s --local' % first, 'invalid')
    bob.refused('revert club album %s --local' % last, 'invalid')
    bob.refused('revert club album %s --local --exact' % first, 'usage')
    bob.do('trash --empty --all')
    bob.refused('revert club album %s --local' % first, 'not_found')
    check(tree(copy) == tree(album) and row(bob)['state'] == 'sharing' and problems(bob)
          and problems(anna), 'a refusal changes nothing')


run(lambda: run_parts(functools.partial(attack, overwrite), functools.partial(attack, rename),
                      own_work, database, own_rows, unfinished, amid_renames, as_updates_begin,
                      removed, removed_in_repair, stopped, withdrawn, selection, refusals))
