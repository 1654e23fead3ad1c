#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Five things that scripts did with release 0.3 and that 0.4 refused, each with the limits of
its rule. Arguments name the parts to run."""
import os
import shutil
import sqlite3
import sys
from contextlib import closing
from pathlib import Path

from backloglib import run_parts
from clientlib import Client, Lab, check, run, wait_for
from placelib import fill, listed, tree
from publishlib import contents, wait_listed
from statuslib import shell, wait_problem


def publish(anna: Client, bob: Client, top: str, options: str = '') -> str:
    newest = anna.do('upload_file %s club %s' % (top, options))[0]['hash']
    wait_for(lambda: newest in [row['hash'] for row in listed(bob).values()], 'the version')
    return newest


def hidden_move(lab: Lab, anna: Client, bob: Client) -> None:
    top = fill(lab.path('reports'), {'1': 70000, '2': 20, '3': 30, 'dir/4': 40, 'empty': 0, '5': 5})
    published = tree(top)

    def check_offered(what: str) -> None:
        wait_for(lambda: anna.ask('verify club reports')['ok'], 'all files at their author')
        copy = bob.do('download_file club reports')[0]['path']
        check(tree(copy) == published, what)
        bob.do('forget club reports')
        shutil.rmtree(copy)

    publish(anna, bob, top, '--watch')
    os.rename(top + '/dir', top + '/.dir')
    wait_for(lambda: listed(anna)['reports']['held_back'] == ['dir/4'], 'the move')
    check_offered('a moved directory is sent, without a new version')
    os.rename(top + '/.dir', top + '/dir')
    wait_for(lambda: not listed(anna)['reports']['held_back'], 'the move back')
    check_offered('and again from its old name')
    for old, new in ('1', '.old/deep/1'), ('2', '.old/2'), ('3', '3~'), ('empty', '.empty'):
        os.renames(Path(top, old), Path(top, new))
    published['new'] = tree(fill(top, {'new': 6}))['new']
    wait_listed(bob, 'reports', 'new')
    check_offered('moved files are sent in the next version')
    anna.stop()
    anna.start()
    check_offered('and after a restart')
    check(anna.do('versions club reports')[0]['here'] == 'whole', 'they count as here')
    anna.do('download_file club reports ' + lab.path('backup'))
    check(tree(lab.path('backup')) == published, "they are in the author's backup")
    before = os.stat(top + '/.old/2')
    Path(top, '.old/2').write_bytes(b'x' * 20)
    os.utime(top + '/.old/2', ns=(before.st_atime_ns, before.st_mtime_ns))
    os.remove(top + '/3~')
    del published['2'], published['3']
    wait_for(lambda: contents(bob, 'reports').keys() == published.keys(), 'two removals')
    check_offered('one that changes or goes is published as removed')


def revert_after_deletion(lab: Lab, anna: Client, bob: Client) -> None:
    top = fill(lab.path('photos'), {'a': 1, **{'all/%d' % n: 50 for n in range(30)}})
    for number, options in enumerate(['', ' --only all']):
        good = publish(anna, bob, top, '--watch')
        bob.do('download_file club photos')
        shutil.rmtree(top + '/all')
        fill(top, {'Thumbs.db': 1})
        wait_for(lambda: listed(anna)['photos']['cause'] == 'vanished', 'the stall')
        answer = anna.ask('revert club photos ' + good + options)
        check(answer['ok'] and 'still_stalled' not in answer.get('warnings', []), 'the stall ends')
        fill(top, {'new%d' % number: 1})
        check(len(wait_listed(bob, 'photos', 'new%d' % number)) == 32 + number, 'the watch goes on')


def database_reader(lab: Lab, anna: Client, bob: Client) -> None:
    top, copy = fill(lab.path('site'), {'index': 1}), bob.home + '/site'
    get = 'download_file club site'

    def change(script: str) -> None:
        with closing(sqlite3.connect(top + '/prices.db')) as db:
            db.executescript('PRAGMA journal_mode = TRUNCATE; ' + script)
        publish(anna, bob, top)

    def reader() -> closing:
        db = sqlite3.connect(copy + '/prices.db')
        db.execute('SELECT * FROM t').fetchall()
        return closing(db)

    change('CREATE TABLE t(x)')
    bob.do('%s %s/' % (get, bob.home))
    with reader():
        change('INSERT INTO t VALUES (1)')
        bob.do(get)
    check(tree(copy) == tree(top), 'a database is replaced under its reader')
    check([row['path'] for row in bob.do('trash')] == [copy + '/prices.db'], 'and is in the trash')
    with reader() as db:
        change('INSERT INTO t VALUES (2)')
        for journal in Path(copy, 'prices.db-wal'), Path(copy, 'prices.db-shm'):
            journal.touch()
            check('prices.db' in bob.refused(get, 'busy'), 'not with an empty ' + journal.name)
            journal.unlink()
        db.execute('INSERT INTO t VALUES (3)')
        check('prices.db' in bob.refused(get, 'busy'), 'not in a transaction')
        db.commit()
        check('prices.db' in bob.refused(get, 'busy'), 'not after a change')
    bob.do(get)
    with reader():
        for path in Path(top).glob('prices.db*'):
            path.unlink()
        publish(anna, bob, top)
        bob.do(get)
    check('prices.db' not in tree(copy), 'it is also removed under its reader')


def first_place(lab: Lab, anna: Client, bob: Client) -> None:
    for name in 'remove-newer', 'forget-same', 'rm-newer', 'rm-same', 'remove-deleted':
        ending, change = name.split('-')
        top, www = fill(lab.path(name), {'1': 1, '2': 2}), lab.path('www', name)

        def main_after_get(place: str) -> list:
            bob.do('download_file club %s %s/' % (name, lab.path(place)))
            return [Path(row['path']).parent.name for row in bob.do('show_downloads --all')
                    if row['name'] == name and row['main']]

        publish(anna, bob, top)
        check(main_after_get('www') == main_after_get('backup') == ['www'], name)
        os.remove(www + '/1')
        check(main_after_get('clean') == main_after_get('www') == ['clean'], 'a fresh start')
        if ending == 'rm':
            shutil.rmtree(lab.path('clean', name))
        else:
            bob.do('%s club %s' % (ending, name))
        if change == 'newer':
            publish(anna, bob, fill(top, {'3': 3}))
        elif change == 'deleted':
            shutil.rmtree(www)
        elif ending == 'forget':
            fill(www, {'2': 5})
            bob.refused('download_file club %s %s' % (name, www), 'exists')
            os.remove(www + '/2')
        check('backup' not in main_after_get('backup'), 'a backup stays one')
        check(main_after_get('www') == ['www'], 'the first place is the main copy again')
        anna.do('wait club ' + name)
        bob.stop()
        bob.start()
        publish(anna, bob, fill(top, {'4': 4}))
        bob.do('download_file club ' + name)
        check(tree(www) == tree(top), 'and is meant by a command without a place')


def night(anna: Client, bob: Client, top: str, new: str) -> int:
    """The status of a cron job, whose engine ends with it, after a version with one more file."""
    anna.do('upload_file %s club' % fill(top, {new: 9}))
    job = shell(bob, 'p2ptui follow club --once --into ~')
    print(job.returncode, job.stderr)
    return job.returncode


def unpacking_mirror(lab: Lab, anna: Client, bob: Client) -> None:
    top = fill(lab.path('data'), {'README': 1, **{'d/%d.csv.gz' % n: 9 for n in range(6)}})
    bob.stop()
    for new in 'a.xz', 'b.xz', 'b.xz':
        check(night(anna, bob, top, new) == 0, 'unpacked files are no damage')
        for packed in list(Path(bob.home, 'data').rglob('*.?z')):
            packed.with_suffix('').write_text('unpacked')
            packed.unlink()


def encrypted_mirror(lab: Lab, anna: Client, bob: Client, spared: int = 0) -> None:
    top = fill(lab.path('photos'), {'%d.jpg' % n: 9 for n in range(12)})
    bob.stop()
    check(night(anna, bob, top, 'a') == 0, 'a sound copy')
    for path in sorted(Path(bob.home, 'photos').iterdir())[spared:]:
        path.unlink()
        fill(str(path.parent), {path.name + '.locked': 200})
    check([night(anna, bob, top, new) for new in 'bbc'] == [6] * 3, 'no version hides the damage')
    bob.start()
    bob.do('dismiss ' + wait_problem(bob, 'damaged')['id'])
    bob.stop()
    if not spared:
        check(night(anna, bob, top, 'c') == 6, 'a folder with none of its files misses new ones')
        check(shell(bob, 'p2ptui get club photos').returncode == 0, 'the advice fetches them')
    check([night(anna, bob, top, new) for new in 'cde'] == [0] * 3, 'a dismissal lasts')
    check(Path(bob.home, 'photos/e').exists(), 'new files arrive')


def partly_encrypted_mirror(lab: Lab, anna: Client, bob: Client) -> None:
    encrypted_mirror(lab, anna, bob, 1)


PARTS = (hidden_move, revert_after_deletion, database_reader, first_place, unpacking_mirror,
         encrypted_mirror, partly_encrypted_mirror)
run(lambda: run_parts(*(part for part in PARTS if part.__name__ in sys.argv or not sys.argv[1:])))
