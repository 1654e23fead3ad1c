#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""get --exclude, follow --exclude and follow --only. Arguments name the parts to run."""
import os
import shutil
import sys
import unicodedata
from pathlib import Path

from backloglib import run_parts
from clientlib import Client, Lab, check, make_file, run, wait_for
from placelib import fill, listed, tree
from statuslib import entries, restart

SHOOT = {'a.jpg': 10, 'a.raw': 3000, 'raw/b.raw': 2000, 'raw/notes': 5, 'day/raw': 7}


def publish(anna: Client, bob: Client, top: Path, sizes: dict[str, int]) -> None:
    fill(str(top), sizes)
    version = anna.do('upload_file %s club' % top)[0]['hash']
    wait_for(lambda: listed(bob).get(top.name, {}).get('hash') == version, 'the version')


def has(bob: Client, name: str = 'shoot') -> set[str]:
    return set(tree(os.path.join(bob.home, name)))


def wait_has(bob: Client, paths: set[str], name: str = 'shoot') -> None:
    wait_for(lambda: has(bob, name) == paths and not bob.do('follows')[0]['pending'], str(paths))


def all_but_raw(lab: Lab, anna: Client, bob: Client) -> None:
    top, copy = Path(lab.path('shoot')), Path(bob.home, 'shoot')
    (top / 'empty').mkdir(parents=True)
    (top / 'cover').symlink_to('a.jpg')
    publish(anna, bob, top, SHOOT)
    row, = bob.do("download_file club shoot --exclude '*.raw'")
    rest = {'a.jpg', 'cover', 'raw/notes', 'day/raw'}
    check(has(bob) == rest and (copy / 'empty').is_dir(), 'all else comes, also links')
    check((row['excluded_files'], row['excluded_size']) == (2, 5000), 'the answer counts them')
    check([one['user'] for one in anna.do('copies club shoot')] == ['anna'], 'it is no whole copy')
    restart(bob)
    publish(anna, bob, top, {'new.jpg': 1, 'new/c.jpg': 2, 'new/c.raw': 3})
    rest |= {'new.jpg', 'new/c.jpg'}
    for _ in range(2):
        bob.do('download_file club shoot')
        check(has(bob) == rest, 'a later version, and a repeated get')
    check(bob.do('info club shoot')['exclude'] == '*.raw' and not bob.do('changes club shoot'),
          'info shows it, and nothing counts as a change')
    bob.do('download_file club shoot %s/ --adopt' % bob.home)
    check(has(bob) == rest, '--adopt keeps the exclusions')
    bob.do('download_file club shoot --only raw')
    check(has(bob) == rest, 'an exclusion beats a directory')
    bob.do('download_file club shoot --only a.raw')
    publish(anna, bob, top, {'a.raw': 4000})
    bob.do("download_file club shoot --exclude '*.raw'")
    check((copy / 'a.raw').stat().st_size == 4000, 'an exact path is an exception, and is updated')
    bob.do("download_file club shoot --exclude ''")
    check(tree(str(copy)) == tree(str(top)), 'clearing brings the rest')
    wait_for(lambda: len(anna.do('copies club shoot')) == 2, 'a whole copy')


def anew(lab: Lab, anna: Client, bob: Client) -> None:
    """Only --adopt at the same place takes over the selection of an earlier copy."""
    top, copy = Path(lab.path('shoot')), Path(bob.home, 'shoot')
    publish(anna, bob, top, SHOOT)
    bob.do('download_file club shoot --exclude day')
    shutil.rmtree(top / 'day')
    publish(anna, bob, top, {})
    bob.do('download_file club shoot')
    check(not bob.ask('download_file club shoot %s/ --adopt' % bob.home).get('warnings'),
          'no warning is about an exclusion that the command does not have')
    bob.do("download_file club shoot --exclude '*.raw'")
    shutil.rmtree(copy)
    row, = bob.do('download_file club shoot %s/' % lab.path('new'))
    check(tree(row['path']) == tree(str(top)), 'the exclusions of a deleted copy are gone')


def choosing_less(lab: Lab, anna: Client, bob: Client) -> None:
    top, copy = Path(lab.path('shoot')), Path(bob.home, 'shoot')
    publish(anna, bob, top, SHOOT)
    bob.do('download_file club shoot')
    before = tree(str(copy))
    bob.do('download_file club shoot --exclude raw')
    (top / 'raw/notes').unlink()
    (top / 'day/raw').unlink()
    publish(anna, bob, top, {'raw/b.raw': 1, 'raw/c.raw': 2})
    bob.do('download_file club shoot')
    del before['day/raw']
    check(tree(str(copy)) == before, 'a word is a path from the top, and what it excludes stays')
    bob.do("download_file club shoot --exclude ''")
    check(set(before.values()) <= set(tree(bob.home).values()) and
          tree(str(top)).items() <= tree(str(copy)).items(), 'also when the exclusion ends')


def answers(lab: Lab, anna: Client, bob: Client) -> None:
    top = Path(lab.path('shoot'))
    publish(anna, bob, top, {**SHOOT, 'Été/x': 1, 'é.tif': 1})
    reply = bob.ask("download_file club shoot %s/1/ --exclude '*.RAW'" % bob.home)
    check(reply['ok'] and 'a.raw' not in has(bob, '1/shoot'), 'a pattern ignores case')
    words = unicodedata.normalize('NFD', "--exclude été --exclude 'é*' --exclude ./RAW/")
    bob.do('download_file club shoot %s/2/ %s' % (bob.home, words))
    check(has(bob, '2/shoot') == {'a.jpg', 'a.raw', 'day/raw'}, 'a path is spelled as in --only')
    bob.do("download_file club shoot %s/3/ --only raw --exclude '*.raw'" % bob.home)
    check(has(bob, '3/shoot') == {'raw/notes'}, 'together with --only')
    anna.do('upload_file %s club' % make_file(lab.path('one.raw'), 5))
    bob.refused("download_file club one.raw --exclude '*.raw'", 'not_found')
    check(bob.do('show_downloads') and 'one.raw' not in has(bob, ''),
          'a single file is matched by its name')
    anna.refused("download_file club shoot --exclude '*.raw'", 'invalid')
    check('exclude' not in anna.do('info club shoot'), 'an original has all its files')


def hidden_names(lab: Lab, anna: Client, bob: Client) -> None:
    top = Path(lab.path('shoot'))
    publish(anna, bob, top, {'a': 1, '.git/config': 2})
    bob.do('download_file club shoot --exclude .git')
    bob.refused("download_file club shoot --exclude ''", 'invalid')
    bob.do('follow club')
    publish(anna, bob, top, {'b': 1})
    wait_has(bob, {'a', 'b'})
    bob.do("download_file club shoot %s/ --exclude ''" % bob.home)
    publish(anna, bob, top, {'c': 1})
    wait_has(bob, {'a', 'b', 'c', '.git/config'})


def links(lab: Lab, anna: Client, bob: Client) -> None:
    top, copy = Path(lab.path('shoot')), Path(bob.home, 'shoot')
    for name in '.git', 'empty':
        (top / name).mkdir(parents=True)
    for name in 'cover', 'latest':
        (top / name).symlink_to('a.jpg')
    publish(anna, bob, top, {'a.jpg': 1})
    bob.do('download_file club shoot --exclude .git --exclude latest')
    rest = {'a.jpg', 'cover', 'empty'}
    check(set(os.listdir(copy)) == rest, 'links and empty directories are excluded too')
    check(not bob.do('changes club shoot'), 'and do not count as missing')
    bob.do('remove club shoot --delete')
    check(not copy.exists(), 'removing takes those that came')
    bob.do('undo')
    check(set(os.listdir(copy)) == rest, 'and undo brings just those back')


def widening(lab: Lab, anna: Client, bob: Client) -> None:
    top = Path(lab.path('shoot'))
    (top / 'empty').mkdir(parents=True)
    (top / 'cover').symlink_to('a.jpg')
    publish(anna, bob, top, {'a.jpg': 1, 'b.raw': 1, '.git/config': 2})
    bob.do("follow club --only '*.jpg' --exclude .git --into " + bob.home)
    wait_has(bob, {'a.jpg'})
    bob.do("follow club --only ''")
    wait_has(bob, {'a.jpg', 'b.raw', 'cover'})
    check(Path(bob.home, 'shoot/empty').is_dir(), 'links and empty directories come too')
    bob.do("follow club --exclude ''")
    wait_for(lambda: '--hidden' in (bob.do('follows')[0]['reason'] or ''), 'the question')
    bob.do('verify club shoot')
    check('--hidden' in bob.do('follows')[0]['reason'], 'the reason stays')
    bob.do('follow club --hidden')
    wait_has(bob, set(tree(str(top))))


def while_paused(lab: Lab, anna: Client, bob: Client) -> None:
    publish(anna, bob, Path(lab.path('shoot')), SHOOT)
    bob.do("follow club --exclude '*.raw' --into " + bob.home)
    wait_has(bob, {'a.jpg', 'raw/notes', 'day/raw'})
    bob.do('pause club shoot')
    bob.do("follow club --exclude ''")
    restart(bob)
    bob.do('resume club shoot')
    wait_has(bob, set(SHOOT))


def following(lab: Lab, anna: Client, bob: Client) -> None:
    top = Path(lab.path('shoot'))
    publish(anna, bob, top, {**SHOOT, 'big.raw': 1 << 20})
    publish(anna, bob, Path(lab.path('texts')), {'a.txt': 1})
    anna.do('upload_file %s club' % make_file(lab.path('one.raw'), 5))
    anna.do('serve %s club' % fill(lab.path('served'), {'raw/x.jpg': 1, 'y.jpg': 2}))
    wait_for(lambda: len(listed(bob)) == 5, 'all items')
    bob.do("follow club --only '*.jpg' --only '*.raw' --exclude '*.raw' --exclude raw --max 500K "
           '--into ' + bob.home)
    wait_has(bob, {'shoot/a.jpg', 'y.jpg'}, '')
    check(not entries(bob, 'behind') and not entries(bob, 'stalled'), 'skipped is not behind')
    rule, = bob.do('follow club --keep')
    check((rule['only'], rule['exclude']) == ('*.jpg\n*.raw', '*.raw\nraw'), 'it is remembered')
    restart(bob)
    (top / 'a.jpg').unlink()
    publish(anna, bob, top, {'b.jpg': 1, 'b.raw': 1})
    wait_has(bob, {'a.jpg', 'b.jpg'})
    bob.do("follow club --only ''")
    wait_has(bob, {'a.jpg', 'b.jpg', 'day/raw'})
    Path(bob.home, 'shoot/b.jpg').unlink()
    bob.do("follow club --only '' --exclude ''")
    wait_has(bob, set(tree(str(top))) - {'b.jpg'} | {'a.jpg'})
    check(has(bob, 'texts') == {'a.txt'} and 'one.raw' in has(bob, ''), 'skipped items come now')


def under_way(lab: Lab, anna: Client, bob: Client) -> None:
    top = Path(lab.path('shoot'))
    publish(anna, bob, top, {'a.jpg': 1, 'huge.raw': 8 << 20})
    anna.do('limit up 32K')
    bob.do('follow club --into ' + bob.home)
    wait_for(lambda: (bob.transfer('shoot') or {}).get('total_down'), 'the download')
    bob.do("follow club --exclude '*.raw'")
    wait_has(bob, {'a.jpg'})


def nothing_chosen(lab: Lab, anna: Client, bob: Client) -> None:
    """A copy without files still has its folder, or it would count as deleted."""
    top = Path(lab.path('shoot'))
    publish(anna, bob, Path(lab.path('raws')), {'a.raw': 1})
    row, = bob.do("download_file club raws --exclude '*.raw'")
    check(os.path.isdir(row['path']), 'the path of the answer exists')
    publish(anna, bob, top, {'a.raw': 1, 'huge.jpg': 8 << 20})
    anna.do('limit up 32K')
    bob.do("follow club shoot --only '*.jpg' --into " + bob.home)
    wait_for(lambda: (bob.transfer('shoot') or {}).get('total_down'), 'the download')
    (top / 'huge.jpg').unlink()
    publish(anna, bob, top, {})
    wait_for(Path(bob.home, 'shoot').is_dir, 'the end of a download that has lost its last file')
    restart(bob)
    bob.do('verify club raws')
    publish(anna, bob, top, {'b.jpg': 1})
    wait_has(bob, {'b.jpg'})


PARTS = (all_but_raw, anew, choosing_less, answers, hidden_names, links, widening, while_paused,
         following, under_way, nothing_chosen)
run(lambda: run_parts(*(part for part in PARTS if part.__name__ in sys.argv or not sys.argv[1:])))
