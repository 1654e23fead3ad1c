#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The words of a selection: warnings about them, and paths that vanish.
Arguments name the parts to run."""
import os
import re
import shutil
import sqlite3
import sys
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from pathlib import Path

from backloglib import run_parts
from clientlib import Client, Lab, check, make_file, run, wait_for
from placelib import fill, listed, tree
from statuslib import entries, restart, shell

CAMERA = {'phone.jpg': 1, 'DCIM/IMG_1.JPG': 2, 'DCIM/IMG_1.CR3': 3, 'raw/a.dng': 4,
          'day [1]/raw/b.dng': 5, 'day [1]/RAW/c.dng': 6, "day [1]/Bob's/d.txt": 7}
TRIPS = {'2024/italy/1.jpg': 10, '2024/italy/2.jpg': 20, '2024/spain/1.jpg': 30, 'misc/1.jpg': 40}


def publish(anna: Client, bob: Client, top: Path, sizes: dict[str, int]) -> None:
    fill(str(top), sizes)
    version = anna.do('upload_file %s club' % top)[0]['hash']
    wait_for(lambda: listed(bob).get(top.name, {}).get('hash') == version, 'the version')


def has(bob: Client, path: str) -> set[str]:
    return set(tree(os.path.join(bob.home, path)))


def wait_has(bob: Client, paths: set[str]) -> None:
    wait_for(lambda: has(bob, 'album') == paths and not bob.do('follows')[0]['pending'], str(paths))


def warnings(bob: Client, line: str) -> str:
    return '\n'.join(text for text in shell(bob, 'p2ptui ' + line).stderr.splitlines()
                     if 'warning' in text)


def advice(text: str) -> str:
    return ' '.join(re.findall(r"use (--\w+ '.*')\.", text))


def get_words(lab: Lab, anna: Client, bob: Client) -> None:
    """The advised words are run, and select what the typed ones missed."""
    publish(anna, bob, Path(lab.path('album')), CAMERA)
    dng = {path for path in CAMERA if path.endswith('.dng')}
    for n, (words, wider, files) in enumerate((
            ("--only 'raw/*.dng'", "--only '**/raw/*.dng'", dng),
            ('--exclude raw', "--exclude '**/raw'", set(CAMERA) - dng),
            ('--only "bob\'s/*"', "--only '**/bob'\\''s/*'", {"day [1]/Bob's/d.txt"}),
            ('--exclude b.dng', "--exclude '**/b.dng'", set(CAMERA) - {'day [1]/raw/b.dng'}))):
        said = warnings(bob, 'get club album typed%d/ %s' % (n, words))
        check(advice(said) == wider, '%s advises %s' % (words, wider))
        check(not warnings(bob, 'get club album wider%d/ %s' % (n, wider)), 'which is not doubted')
        check(has(bob, 'wider%d/album' % n) == files, 'and matches them all')
    said = warnings(bob, "get club album one/ --exclude 'day [1]/*.dng' --exclude '*.CR3'")
    check("'day [1]/*.dng'" in said and 'CR3' not in said, 'the word without a match is named')
    version = listed(bob)['album']['hash']
    check(advice(warnings(bob, "get club album old/ --version %s --exclude raw" % version)),
          'the words for an old version are checked too')
    check(not warnings(bob, "get club album any/ --only '*.jpg' --only 'dcim/*.cr3'") and
          has(bob, 'any/album') == {'phone.jpg', 'DCIM/IMG_1.JPG', 'DCIM/IMG_1.CR3'},
          'a pattern ignores case')
    for words in "--only '*.jpg' --only '*.JPG'", '--exclude /raw', "--exclude 'day [1]'":
        check(not warnings(bob, 'get club album quiet/ ' + words), words + ' needs no warning')


def once_without_match(lab: Lab, anna: Client, bob: Client) -> None:
    publish(anna, bob, Path(lab.path('album')), {'1.jpg': 1, '2.jpg': 2})
    anna.do('upload_file %s club' % make_file(lab.path('one.txt'), 1))
    wait_for(lambda: 'one.txt' in listed(bob), 'the file')
    job = 'follow club --once --into %s/job --only ' % bob.home
    bob.refused(job + "'*.csv'", 'not_found')
    bob.do(job + "'*.jpg' --only '*.txt' --only '*.csv'")
    bob.refused(job + "'*.csv'", 'not_found')
    Path(bob.home, 'job/one.txt').unlink()
    Path(bob.home, 'job/album/1.jpg').unlink()
    for processed in 'one.txt', '1.jpg':
        check(bob.ask(job + processed)['ok'], 'the processed %s counts as a match' % processed)


def follow_words(lab: Lab, anna: Client, bob: Client) -> None:
    publish(anna, bob, Path(lab.path('album')), CAMERA)
    publish(anna, bob, Path(lab.path('Videos')), {'1.mov': 1})
    reply = bob.ask("follow club album --once --only '/*.cr3' --only b.dng --into " + bob.home)
    check(not reply['ok'] and set(reply['warnings']) == {'nothing_selected', 'near_match'},
          '--once fails without a match')
    check(not warnings(bob, "follow club --once --into all --exclude '*.mov' --exclude '*.CR3'"),
          'a word needs to match in only one item')
    check("'*.mkv'" in warnings(bob, "follow club --once --into all --exclude '*.mkv'"),
          'the lists of existing copies are checked too')
    anna.do('upload_file %s club' % make_file(lab.path('one.txt'), 1))
    wait_for(lambda: 'one.txt' in listed(bob), 'the single file')
    for _ in range(2):
        check(not warnings(bob, "follow club one.txt --once --into all --only '*.txt'"),
              'a single file matches, also once it is here')
    check('item_name' in bob.ask('follow club --exclude Videos')['warnings'], 'the name of an item')


def exceptions(lab: Lab, anna: Client, bob: Client) -> None:
    top, image = Path(lab.path('album')), Path(bob.home, 'album/disk.img')
    publish(anna, bob, top, {'notes': 1, 'disk.img': 1})
    bob.do("download_file club album --exclude disk.img --exclude '*.img'")
    for size, (line, ends) in enumerate((
            ("download_file club album --exclude '*.img'", False),
            ('download_file club album --exclude disk.img', True),
            ('download_file club album --exclude ./Disk.img', True),
            ('follow club album --once --exclude disk.img', False)), 2):
        bob.do('download_file club album --only disk.img')
        bob.do(line)
        publish(anna, bob, top, {'disk.img': size})
        bob.do('download_file club album')
        check((image.stat().st_size != size) == ends, line)
    bob.do('follow club album --exclude disk.img')
    wait_for(lambda: not bob.do('follows')[0]['pending'], 'the rule')
    bob.do('download_file club album --only disk.img')
    publish(anna, bob, top, {'disk.img': 9})
    wait_for(lambda: image.stat().st_size == 9, 'the update of an exception under a rule')


def vanished(lab: Lab, anna: Client, bob: Client) -> None:
    top = Path(lab.path('album'))
    publish(anna, bob, top, TRIPS)
    bob.do('follow club --only 2024/italy --only misc --only later --into ' + bob.home)
    wait_has(bob, {'2024/italy/1.jpg', '2024/italy/2.jpg', 'misc/1.jpg'})
    check(not entries(bob, 'behind'), 'a path that never matched has no note')
    shutil.rmtree(top / '2024/italy')
    publish(anna, bob, top, {})
    wait_has(bob, {'misc/1.jpg'})
    publish(anna, bob, top, {'misc/2.jpg': 1})
    wait_has(bob, {'misc/1.jpg', 'misc/2.jpg'})
    restart(bob)
    note, = wait_for(lambda: entries(bob, 'behind', 'no_match'), 'the note')
    check('2024/italy' in note['message'] and not note['problem'], 'it names the path')
    publish(anna, bob, top, {'2024/italy/3.jpg': 1})
    wait_for(lambda: not entries(bob, 'behind'), 'the end of the note')
    shutil.rmtree(top / 'misc')
    publish(anna, bob, top, {})
    wait_for(lambda: entries(bob, 'behind', 'no_match'), 'the next note')
    bob.do("follow club --only ''")
    wait_for(lambda: not entries(bob, 'behind'), 'its end with the word')


def vanished_exclusion(lab: Lab, anna: Client, bob: Client) -> None:
    top = Path(lab.path('album'))
    publish(anna, bob, top, TRIPS)
    bob.do("download_file club album --exclude misc --exclude later --exclude '*/spain'")
    shutil.rmtree(top / '2024/spain')
    (top / 'misc').rename(top / 'other')
    for size in 1, 2:
        publish(anna, bob, top, {'new': size})
        bob.do('download_file club album')
        note, = entries(bob, 'behind', 'nothing_excluded')
        check("'misc'" in note['message'] and not note['problem'], 'a note names the path')
    bob.do("download_file club album --exclude ''")
    wait_for(lambda: not entries(bob, 'behind'), 'its end with the exclusion')


def namesakes(lab: Lab, anna: Client, bob: Client) -> None:
    cleo, top = lab.member('cleo', 'club', anna), Path(lab.path('album'))
    publish(anna, bob, top, TRIPS)
    bob.do('follow club --only misc --into ' + bob.home)
    wait_has(bob, {'misc/1.jpg'})
    shutil.rmtree(top / 'misc')
    publish(anna, bob, top, {})
    wait_for(lambda: entries(bob, 'behind', 'no_match'), 'the note')
    cleo.do('upload_file %s club' % fill(lab.path('other/album'), {'misc/cleo.jpg': 5}))
    wait_for(lambda: list(Path(bob.home).glob('album*/misc/cleo.jpg')), 'the other album')
    restart(bob)
    wait_for(lambda: entries(bob, 'behind', 'no_match'), 'the note beside an item of that name')


def hidden_rename(lab: Lab, anna: Client, bob: Client) -> None:
    top = Path(lab.path('album'))
    publish(anna, bob, top, TRIPS)
    bob.do('follow club --only misc --into ' + bob.home)
    wait_has(bob, {'misc/1.jpg'})
    (top / 'misc').rename(top / '.config')
    publish(anna, bob, top, {})
    wait_for(lambda: '--hidden' in (bob.do('follows')[0].get('reason') or ''), 'the question')
    check(has(bob, 'album') == {'misc/1.jpg'}, 'a rename brings no hidden name without consent')


def stalled_get(lab: Lab, anna: Client, bob: Client) -> None:
    """A rule gets its words while a `get` waits for other files of the same copy."""
    publish(anna, bob, Path(lab.path('album')), TRIPS)
    bob.do('download_file club album --only misc')
    anna.kill()
    with ThreadPoolExecutor() as pool:
        get = pool.submit(shell, bob, 'p2ptui get club album --only 2024/spain')
        wait_for(lambda: bob.transfer('album')['state'] == 'waiting', 'the stall')
        bob.do('follow club album --only misc --only 2024/italy/1.jpg --into ' + bob.home)
        wait_for(lambda: 'italy' in str(bob.do('info club album')), 'the words of the rule')
        anna.start()
        check(get.result().returncode == 0, 'get succeeds')
    check('2024/spain/1.jpg' in has(bob, 'album'), 'and has brought its file')
    wait_has(bob, {'misc/1.jpg', '2024/italy/1.jpg', '2024/spain/1.jpg'})


def narrowed(command: str, words: str) -> Callable[[Lab, Client, Client], None]:
    """A rule takes files out of the selection while `command` waits for them.
    The command has %s for its destination."""
    def narrowed_wait(lab: Lab, anna: Client, bob: Client) -> None:
        publish(anna, bob, Path(lab.path('album')), TRIPS)
        bob.do('download_file club album --only misc/1.jpg')
        anna.kill()
        with ThreadPoolExecutor() as pool:
            waiting = pool.submit(shell, bob, 'p2ptui ' + command % './')
            wait_for(lambda: bob.transfer('album')['state'] == 'waiting', 'the stall')
            bob.do('follow club album %s --into %s' % (words, bob.home))
            result = waiting.result()
        check(result.returncode != 0 and 'now leaves out 3 files' in result.stderr,
              '%s fails after %s: %s' % (command, words, result.stderr))
        anna.start()
        check(shell(bob, 'p2ptui ' + command % 'own/').returncode == 0 and
              '2024/spain/1.jpg' in has(bob, 'own/album'), 'it succeeds with its own destination')
    return narrowed_wait


def pending_refill(lab: Lab, anna: Client, bob: Client) -> None:
    """`get --only` into a vanished archive has to wait, and the client is restarted."""
    publish(anna, bob, Path(lab.path('album')), TRIPS)
    bob.do('download_file club album --exclude 2024/spain')
    bob.do('follow club --into ' + bob.home)
    lab.tracker.stop()
    anna.kill()
    shutil.rmtree(bob.home + '/album')
    for word in 'misc', '2024/italy/1.jpg':
        reply = bob.ask('download_file club album %s/ --only %s' % (bob.home, word))
        check('is kept' in str(reply), 'the download waits: %s' % reply)
    bob.process.terminate()  # its status tells of those failures
    bob.process.wait()
    lab.tracker.start()
    anna.start()
    bob.start()
    wait_has(bob, set(TRIPS) - {'2024/spain/1.jpg'})


def once_widens(lab: Lab, anna: Client, bob: Client) -> None:
    top, once = Path(lab.path('album')), 'follow club --once --into %s ' % bob.home
    publish(anna, bob, top, TRIPS)
    bob.do(once + '--exclude 2024')
    bob.do(once + '--only 2024/spain')
    publish(anna, bob, top, {'misc/2.jpg': 1, '2024/spain/2.jpg': 2})
    bob.do(once + '--only 2024/spain')
    check(has(bob, 'album') == {'misc/1.jpg', 'misc/2.jpg', '2024/spain/1.jpg', '2024/spain/2.jpg'},
          '--only adds its files to a copy that has only exclusions')
    (top / '2024/spain/1.jpg').rename(top / '2024/spain/3.jpg')
    publish(anna, bob, top, {})
    bob.do(once + '--only 2024/spain')
    check('2024/spain/3.jpg' in has(bob, 'album'), 'also one that was renamed')
    for line, count in ('downloads', 1), ('remove club album', 0):
        bob.do(line)
        restart(bob)
        bob.refused('follow club --once --only none --exclude misc --exclude 2024 --into none',
                    'not_found')
        bob.do('downloads')  # its last command gives the exit status
        bob.stop()
        with closing(sqlite3.connect(next(Path(bob.state).rglob('profile.db')))) as db:
            keys = [key for key, in db.execute('SELECT key FROM follows')]
        check(sum(key.startswith(b'once ') and b'/none/' not in key for key in keys) == count,
              'the words are remembered as long as the copy')
        bob.start()


PARTS = (get_words, follow_words, exceptions, vanished, vanished_exclusion, namesakes,
         hidden_rename, stalled_get, pending_refill, once_widens, once_without_match,
         narrowed('get club album %s --only 2024', '--exclude 2024'),
         narrowed('get club album %s', '--only misc'),
         narrowed('follow club album --once --into %s', '--only misc'))
run(lambda: run_parts(*(part for part in PARTS if part.__name__ in sys.argv or not sys.argv[1:])))
