#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A namesake of a private entry is held back only if there is evidence of a move or a copy."""
import fcntl
import os
import shutil
import signal
import sys
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path
from typing import IO

from backloglib import run_parts
from clientlib import Client, Lab, check, run, wait_for
from ignorelib import MODES, Folder
from placelib import fill
from publishlib import contents, version
from turnlib import computers


def cleaned(mode: str, lab: Lab, anna: Client, bob: Client) -> None:
    folder = Folder(anna, mode, 'a b c d src/index.html src/art/logo data/cache', 'dist/*\n/data/')
    shutil.copytree(folder.top / 'src', folder.top / 'dist')
    folder.expect('a b c d src/index.html src/art/logo', 'the first version')
    with folder.unseen():
        for name in 'dist', 'data':
            shutil.rmtree(folder.top / name)
        folder.move('src', 'web')
    public = 'a b c d web/index.html web/art/logo'
    folder.expect(public, 'published files are renamed while their ignored copies are deleted')
    folder.add('docs/index.html docs/data/results')
    folder.expect(public + ' docs/index.html docs/data/results', 'later namesakes')


def cleaned_and_renamed(lab: Lab, anna: Client, bob: Client) -> None:
    folder = Folder(anna, MODES[0], 'a b c draft/text draft/notes', '/draft/notes')
    folder.expect('a b c draft/text', 'the first version')
    (folder.top / 'draft/notes').unlink()
    folder.move('draft', 'review')
    folder.expect('a b c review/text', 'the ignored file is deleted, and its parent renamed')
    (folder.top / 'review/notes').write_text('for everybody')
    folder.move('review', 'final')
    folder.expect('a b c final/text final/notes', 'a later namesake beside the same files')


def bare_copies(lab: Lab, anna: Client, bob: Client) -> None:
    """No copy has a published file of its original."""
    folder = Folder(anna, MODES[0], 'a b one/tax two/c two/bill three/d three/key',
                    '/one/tax\n/two/bill\n/three/key\n*.raw')
    folder.expect('a b two/c three/d', 'the first version')
    (folder.top / 'one/tax').write_text('edited before the copy')
    (folder.top / 'three/d').unlink()
    for name in 'one', 'two', 'three':
        shutil.copytree(folder.top / name, folder.top / (name + '-copy'))
    (folder.top / 'two-copy/c').unlink()
    shutil.copytree(folder.top / 'three', folder.top / 'two-copy/inner')
    folder.add('two-copy/new.raw three-copy/new')
    folder.expect('a b two/c three-copy/new', 'their private files stay private')


def sorted_out(lab: Lab, anna: Client, bob: Client) -> None:
    folder = Folder(anna, MODES[0], 'a b inbox/readme inbox/c.jpg inbox/d.jpg', '/inbox/*.jpg')
    folder.expect('a b inbox/readme', 'the first version')
    folder.add('album/e.jpg')
    shutil.copy(folder.top / 'inbox/c.jpg', folder.top / 'album')
    (folder.top / 'inbox/c.jpg').unlink()
    folder.expect('a b inbox/readme album/c.jpg album/e.jpg',
                  'a file leaves a wildcard for a new album, as in a move to another disk')


def deleted_twin(lab: Lab, anna: Client, bob: Client) -> None:
    folder = Folder(anna, MODES[0], 'a b site/c site/out/d', '/site/out/*')
    folder.expect('a b site/c', 'the first version')
    shutil.copytree(folder.top / 'site/out', folder.top / 'copy')
    folder.add('copy/e')
    folder.expect('a b site/c copy/e', 'a copy of the parent')
    folder.move('site', 'copy/site')
    (folder.top / 'copy/d').unlink()
    folder.expect('a b copy/site/c copy/e', 'the original is not the deleted copy, sorted out')


def subfolder_through_link(lab: Lab, anna: Client, bob: Client) -> None:
    folder = Folder(anna, MODES[0], 'a b trip/c trip/day/d inbox/e', '/inbox/*')
    folder.expect('a b trip/c trip/day/d', 'the first version')
    anna.do('upload_file %s/trip club --watch' % folder.top)
    shutil.copytree(folder.top / 'inbox', folder.top / 'trip/day/copy')
    folder.add('trip/day/new')
    folder.expect('a b trip/c trip/day/d trip/day/new', 'a copy of the parent')
    wait_for(lambda: 'day/new' in contents(anna, 'trip'), 'the watch to see the copy')
    moved = folder.top.rename(lab.path('moved'))
    folder.top.symlink_to(moved)
    anna.do('upload_file %s club --as top --replace' % moved)
    folder.add('trip/later')
    wait_for(lambda: 'later' in contents(anna, 'trip'), 'a later file')
    check('day/copy/e' not in contents(anna, 'trip'), 'the watch still holds the copy back')


def hidden_for_a_while(lab: Lab, anna: Client, bob: Client) -> None:
    folder = Folder(anna, MODES[2], 'a b c draft/text draft/notes', '/draft/n*')
    folder.expect('a b c draft/text', 'the first files')
    with folder.unseen():
        folder.move('draft', '.draft')
        folder.ignore('# an edit causes a whole scan')
    folder.expect('a b c', 'serve does not enter a hidden directory')
    (folder.top / '.draft/saved').write_text('edited meanwhile')
    folder.move('.draft/saved', '.draft/notes')
    folder.move('.draft', 'final')
    folder.expect('a b c final/text', 'its ignored file was not deleted')


def take_lease(file: IO[str]) -> bool:
    try:
        return fcntl.fcntl(file, fcntl.F_SETLEASE, fcntl.F_WRLCK) == 0
    except BlockingIOError:  # the client still has the file open
        return False


def renamed_during_scan(lab: Lab, anna: Client, bob: Client) -> None:
    """A lease stops the scan in one directory while the other, which it has yet to enter, is
    renamed. The scan then sees neither name."""
    folder = Folder(anna, MODES[0], 'a b c one/notes two/notes', '/one/notes\n/two/notes')
    first, second = (name for name in os.listdir(folder.top) if name in ('one', 'two'))
    folder.ignore('# nothing', first)
    folder.expect('a b c', 'the first version')
    with ThreadPoolExecutor() as pool, open(folder.top / first / '.p2pignore') as gate:
        fcntl.fcntl(gate, fcntl.F_SETSIG, signal.SIGURG)
        wait_for(lambda: take_lease(gate), 'the lease')
        share = pool.submit(anna.do, MODES[0] % folder.top)
        wait_for(lambda: fcntl.fcntl(gate, fcntl.F_GETLEASE) != fcntl.F_WRLCK, 'the scan')
        folder.move(second, 'three')
    share.result()
    (folder.top / 'draft').write_text('edited since')
    folder.move('draft', 'three/notes')
    folder.expect('a b c', 'the next scan follows the move')


def arrived_and_renamed(lab: Lab, anna: Client, bob: Client) -> None:
    """An update moves the published files of a directory that is private here."""
    desk, lap = computers(lab, anna, {'a': 'a', 'trip/b': 'a photo', '.p2pignore': '/trip/raw\n'})
    lap.write(**{'trip/raw/own': 'private'})
    lap.publish()
    desk.publish(**{'.p2pignore': '', 'trip/raw/sent': 'public'})
    for _ in range(2):
        wait_for(lambda: version(lap.client, 'docs') == version(anna, 'docs'), 'the version')
        lap.take()
        lap.publish()
        if (desk.top / 'trip').exists():
            (desk.top / 'trip').rename(desk.top / 'rome')
            desk.publish()
    lap.client.do(MODES[0] % (lap.top / 'rome'))
    check(contents(lap.client, 'rome').keys() == {'b', 'raw/sent'}, 'they are public there')


def copied(mode: str, lab: Lab, anna: Client, bob: Client) -> None:
    folder = Folder(anna, mode, 'a 2024/b 2024/taxes/x inbox/1.jpg inbox/2.jpg inbox/3.jpg',
                    '2024/taxes/\n/inbox/*.jpg')
    folder.expect('a 2024/b', 'the first version')
    with folder.unseen():
        shutil.copytree(folder.top / '2024', folder.top / 'copy')
        (folder.top / 'copy/taxes/x').write_text('edited')
        shutil.copytree(folder.top / 'inbox', folder.top / 'backup')
    folder.expect('a 2024/b copy/b', 'copies of parents')
    with folder.unseen():
        shutil.copytree(folder.top / '2024/taxes', folder.top / 'taxes')
        shutil.copytree(folder.top / '2024/taxes', folder.top / 'bank/taxes')
        folder.add('bank/letter')
        (folder.top / 'rome').mkdir()
        for name in '1.jpg', '2.jpg':
            folder.move('inbox/' + name, 'rome/' + name)
    folder.expect('a 2024/b copy/b taxes/x bank/letter bank/taxes/x rome/1.jpg rome/2.jpg',
                  'copies of the entry itself, and files that leave a wildcard')


def outgrown(lab: Lab, anna: Client, bob: Client) -> None:
    """The copy lacks the neighbours that the original has lost, or has gained since."""
    folder = Folder(anna, MODES[0], 'a b c old/key old/notes new/pin', '/old/key\n/new/pin')
    folder.expect('a b c old/notes', 'the first version')
    outside = Path(shutil.copytree(folder.top / 'new', lab.path('outside')))
    folder.add('new/notes')
    folder.expect('a b c old/notes new/notes', 'a later neighbour')
    (folder.top / 'old/notes').unlink()
    shutil.copytree(folder.top / 'old', folder.top / 'copy')
    outside.rename(folder.top / 'backup')
    folder.expect('a b c new/notes', 'copies without those neighbours')


def pruned(lab: Lab, anna: Client, bob: Client) -> None:
    """Each copy keeps another photo, so some have none of the sampled ones."""
    photos = ['2024/%d.jpg' % number for number in range(12)]
    folder = Folder(anna, MODES[0], ' '.join([*photos, '2024/taxes/x']), '2024/taxes/')
    folder.expect(' '.join(photos), 'the first version')
    kept = ['best%d/%d.jpg' % (number, number) for number in range(12)]
    for path in kept:
        copy = Path(shutil.copytree(folder.top / '2024', (folder.top / path).parent))
        for photo in set(copy.glob('*.jpg')) - {folder.top / path}:
            photo.unlink()
    folder.expect(' '.join(photos + kept), 'copies that have lost most of their photos')


def stripped(mode: str, lab: Lab, anna: Client, bob: Client) -> None:
    folder = Folder(anna, mode, 'a 2024/b 2024/tax inbox/c inbox/1.jpg inbox/2.jpg',
                    '/2024/tax\n/inbox/*.jpg')
    folder.expect('a 2024/b inbox/c', 'the first version')
    with folder.unseen():
        for name in '2024', 'inbox':
            shutil.copytree(folder.top / name, folder.top / 'copy' / name)
        for path in '2024/b', 'inbox/c', 'inbox/2.jpg':
            (folder.top / 'copy' / path).unlink()
    folder.expect('a 2024/b inbox/c', 'copies that keep nothing but private files')


def reworked(lab: Lab, anna: Client, bob: Client) -> None:
    folder = Folder(anna, MODES[0], 'a 2024/b 2024/c 2024/tax draft/notes final/d',
                    '/2024/tax\n/draft/notes')
    folder.expect('a 2024/b 2024/c final/d', 'the first version')
    shutil.copytree(folder.top / '2024', folder.top / 'small')
    for name in 'b', 'c':
        (folder.top / 'small' / name).write_text('smaller ' + name)
    public = 'a 2024/b 2024/c small/b small/c'
    folder.expect(public + ' final/d', 'a copy whose public files are all edited')
    (folder.top / 'saving').write_text('edited')
    folder.move('saving', 'draft/notes')
    shutil.rmtree(folder.top / 'final')
    folder.move('draft', 'final')
    folder.expect(public, 'an edited entry without neighbours, in place of a published directory')


def emptied(mode: str, lab: Lab, anna: Client, bob: Client) -> None:
    folder = Folder(anna, mode, 'a inbox/1.jpg inbox/2.jpg inbox/3.jpg', '/inbox/*.jpg')
    folder.expect('a', 'the first version')
    with folder.unseen():
        (folder.top / 'rome').mkdir()
        (folder.top / 'inbox/3.jpg').unlink()
        for name in '1.jpg', '2.jpg':
            folder.move('inbox/' + name, 'rome/' + name)
    public = 'a rome/1.jpg rome/2.jpg'
    folder.expect(public, 'the whole inbox is filed into a new album')
    folder.add('inbox/4.jpg inbox/5.jpg')
    folder.expect(public, 'new photos')
    with folder.unseen():
        folder.move('inbox', 'old')
        (folder.top / 'inbox').mkdir()
    folder.expect(public, 'the inbox is renamed and made anew')
    folder.ignore('!/old/*.jpg')
    folder.expect(public + ' old/4.jpg old/5.jpg', 'a wildcard for the new path')


def unused_pattern(mode: str, lab: Lab, anna: Client, bob: Client) -> None:
    folder = Folder(anna, mode, 'a b c tests/data/d system/e', 'system/data/')
    folder.expect('a b c tests/data/d system/e', 'the first version')
    with folder.unseen():
        for name in 'tests', 'system':
            folder.move(name, 'old-' + name)
    folder.expect('a b c old-tests/data/d old-system/e', 'a pattern that has hidden nothing')


def allowed_types(lab: Lab, anna: Client, bob: Client) -> None:
    folder = Folder(anna, MODES[0], 'a inbox/b inbox/1.jpg', '!*.jpg\n/inbox/*.jpg')
    folder.expect('a inbox/b', 'the first version')
    folder.move('inbox', 'old')
    folder.expect('a old/b', 'a wildcard that matched the old path too includes nothing')


def similar(lab: Lab, anna: Client, bob: Client) -> None:
    folder = Folder(anna, MODES[0], 'LICENSE README a.c b.c c.c app data/x', '/app\ndata/')
    public = 'LICENSE README a.c b.c c.c'
    folder.expect(public, 'the first version')
    (folder.top / 'release').mkdir()
    for name in 'app', 'README':
        shutil.copy(folder.top / name, folder.top / 'release')
    folder.expect(public + ' release/app release/README', 'a release with one neighbour')
    other = fill(lab.path('other'), dict.fromkeys('README a.c b.c c.c app data/y'.split(), 9))
    shutil.copy(folder.top / 'LICENSE', other)
    anna.do(MODES[0] % other)
    check({'app', 'data/y'} <= contents(anna, 'other').keys(), 'a project with the same licence')


def returned(mode: str, lab: Lab, anna: Client, bob: Client) -> None:
    folder = Folder(anna, mode, 'a b c 2024/d 2024/taxes/x', '2024/taxes/')
    folder.expect('a b c 2024/d', 'the first version')
    away = (folder.top / '2024').rename(lab.path('away'))
    folder.expect('a b c', 'the parent has gone')
    shutil.copytree(away, lab.path('restored'))
    Path(lab.path('restored', 'taxes/x')).write_text('edited')
    Path(lab.path('restored')).rename(folder.top / 'italy')
    folder.expect('a b c italy/d', 'it returns under another name, with other inodes')


def second_item(lab: Lab, anna: Client, bob: Client) -> None:
    folder = Folder(anna, MODES[0], 'a src/index.html dist/index.html', 'dist/*')
    folder.expect('a src/index.html', 'the first item')
    shutil.rmtree(folder.top / 'dist')
    anna.do(MODES[0] % folder.top + ' --as second')
    check('src/index.html' in contents(anna, 'second'), 'a namesake that was there before')


def moved_namesake(lab: Lab, anna: Client, bob: Client) -> None:
    folder = Folder(anna, MODES[0], 'a src/index.html dist/index.html', 'dist/*')
    folder.expect('a src/index.html', 'the first item')
    moved = folder.top.rename(lab.path('moved'))
    shutil.rmtree(moved / 'dist')
    with (moved / 'src/index.html').open('a') as file:
        file.write('edited')
    (moved / 'src').rename(moved / 'web')
    anna.do(MODES[0] % moved + ' --as top --replace')
    check('web/index.html' in contents(anna, 'top'), 'a public namesake moves with its folder')


def edited_copy(lab: Lab, anna: Client, bob: Client) -> None:
    folder = Folder(anna, MODES[0], 'a b data/x', 'data/')
    folder.expect('a b', 'the first version')
    copy = Path(shutil.copytree(folder.top, lab.path('copy')))
    (copy / '.p2pignore').write_text('*.tmp\n')
    anna.do(MODES[0] % copy)
    check('data/x' in contents(anna, 'copy'), "an edit of a copy's patterns ends them there")


def subfolder_first(lab: Lab, anna: Client, bob: Client) -> None:
    """A shared subfolder misses the entries before the folder around it does."""
    folder = Folder(anna, MODES[0], 'a sub/b sub/2024/tax sub/dist/app', '/sub/*/tax\n/sub/*/app')
    share_subfolder = partial(anna.do, MODES[0] % (folder.top / 'sub'))
    folder.expect('a sub/b', 'the first version')
    share_subfolder()
    folder.move('sub/2024', 'italy')
    (folder.top / 'saving').write_text('edited')
    folder.move('saving', 'italy/tax')
    shutil.rmtree(folder.top / 'sub/dist')
    share_subfolder()
    share_subfolder()
    folder.expect('a sub/b', 'an edited entry without neighbours has left the subfolder')
    folder.add('docs/tax docs/app')
    folder.expect('a sub/b docs/tax docs/app', 'later namesakes')


def subfolder_edited(lab: Lab, anna: Client, bob: Client) -> None:
    """A shared subfolder sees the edit of the original before the folder sees the copy."""
    folder = Folder(anna, MODES[0], 'a sub/b sub/dist/app', '/sub/dist/*')
    folder.expect('a sub/b', 'the first version')
    shutil.copytree(folder.top / 'sub/dist', folder.top / 'copy')
    (folder.top / 'sub/dist/app').write_text('edited')
    anna.do(MODES[0] % (folder.top / 'sub'))
    folder.expect('a sub/b', 'a copy with the former content')


def subfolder_replaced(lab: Lab, anna: Client, bob: Client) -> None:
    folder = Folder(anna, MODES[0], 'a sub/b sub/1.raw', '/sub/*.raw')
    folder.expect('a sub/b', 'the first version')
    folder.move('sub', 'old')
    folder.add('sub/c')
    anna.do(MODES[0] % (folder.top / 'sub'))
    folder.expect('a old/b sub/c', 'a new subfolder at the old path is shared first')


def subfolder_cleaned(lab: Lab, anna: Client, bob: Client) -> None:
    folder = Folder(anna, MODES[0], 'docs/app sub/b sub/dist/app', '/sub/dist/*')
    anna.do(MODES[0] % (folder.top / 'sub'))
    shutil.rmtree(folder.top / 'sub/dist')
    anna.do(MODES[0] % (folder.top / 'sub'))
    folder.expect('docs/app sub/b', 'a folder that is shared only after the deletion')


def second_wildcard(mode: str, lab: Lab, anna: Client, bob: Client) -> None:
    """A wildcard that matches a moved entry for a while does not end its own pattern."""
    own = '/2024/tax.pdf\n/2025/pay.doc\n'
    folder = Folder(anna, mode, 'a 2024/b 2024/map.pdf 2024/tax.pdf 2025/c 2025/pay.doc',
                    own + '*.pdf')
    folder.expect('a 2024/b 2025/c', 'the first version')
    with folder.unseen():
        folder.move('2024', 'italy')
        folder.move('2025', 'spain')
    folder.expect('a italy/b spain/c', 'one entry moves under a wildcard')
    folder.ignore('*.doc')
    folder.expect('a italy/b spain/c', 'the other one gets a wildcard later')
    (folder.top / '.p2pignore').write_text(own)
    public = 'a italy/b italy/map.pdf spain/c'
    folder.expect(public, 'the wildcards are deleted')
    (folder.top / '.p2pignore').write_text('')
    folder.expect(public + ' italy/tax.pdf spain/pay.doc', 'their own patterns are deleted')


def second_pattern(lab: Lab, anna: Client, bob: Client) -> None:
    """An entry that moves under another pattern stays private until both are deleted."""
    folder = Folder(anna, MODES[0], 'a 2024/b 2024/tax', '/2024/tax\n/italy/tax')
    folder.expect('a 2024/b', 'the first version')
    folder.move('2024', 'italy')
    folder.expect('a italy/b', 'the second pattern matches')
    folder.move('italy', 'rome')
    (folder.top / '.p2pignore').write_text('/italy/tax\n')
    folder.expect('a rome/b', 'it holds the entry without the first one')
    folder.move('rome', 'italy')
    (folder.top / '.p2pignore').write_text('/italy/tax\n/2025/tax\n')
    folder.add('2025/c 2025/tax')
    folder.expect('a italy/b 2025/c', 'another private entry')
    shutil.rmtree(folder.top / 'italy')
    folder.move('2025', 'italy')
    folder.expect('a italy/c', 'it takes the place of the first one')
    (folder.top / '.p2pignore').write_text('/2025/tax\n')
    folder.expect('a italy/c', 'the second pattern is deleted')
    check(folder.advice('moved_private') == ['!/italy/tax'], 'status names the entry')
    (folder.top / '.p2pignore').write_text('')
    folder.expect('a italy/c italy/tax', 'both are deleted')


def deleted_second(mode: str, lab: Lab, anna: Client, bob: Client) -> None:
    """Each entry is edited under its second pattern, so that its first sample is useless."""
    first = '/2024/tax\n/inbox/*.jpg\n'
    folder = Folder(anna, mode, 'a 2024/b 2024/tax inbox/c inbox/1.jpg home/d home/trip/e '
                    'home/trip/map.pdf', first + '/italy/tax\n*.jpg\n*.pdf')
    folder.ignore('trip/map.pdf', 'home')
    folder.expect('a 2024/b inbox/c home/d home/trip/e', 'the first version')
    with folder.unseen():
        for old, new in ('2024', 'italy'), ('inbox', 'old'), ('home/trip', 'trip'):
            folder.move(old, new)
    public = 'a italy/b old/c home/d trip/e'
    folder.expect(public, 'under a name, a wildcard, and a wildcard of another file')
    for path in 'italy/tax', 'old/1.jpg', 'trip/map.pdf':
        Path(lab.path('saving')).write_text('edited ' + path)
        Path(lab.path('saving')).replace(folder.top / path)
    folder.expect(public, 'edits')
    (folder.top / '.p2pignore').write_text(first)
    folder.expect(public, 'the second patterns are deleted')
    for directory in '', 'home':
        (folder.top / directory / '.p2pignore').write_text('')
    folder.expect(public + ' italy/tax old/1.jpg trip/map.pdf', 'the first ones too')


def mixed_suspect(lab: Lab, anna: Client, bob: Client) -> None:
    """None of the sampled files is left in the private directory, and most are public ones."""
    folder = Folder(anna, MODES[0], 'a b c 2024/taxes/x', '2024/taxes/')
    folder.expect('a b c', 'the first version')
    folder.add('2024/taxes/y')
    (folder.top / '2024/taxes/x').unlink()
    for name in 'a', 'b':
        shutil.copy(folder.top / name, folder.top / '2024/taxes')
    folder.move('2024', 'italy')
    folder.expect('a b c italy/taxes/a italy/taxes/b', 'only published content is let through')


def inside_suspect(lab: Lab, anna: Client, bob: Client) -> None:
    folder = Folder(anna, MODES[0], 'a old/data/x', '/old/data/\n/new/data/key')
    folder.expect('a', 'the first version')
    shutil.rmtree(folder.top / 'old')
    folder.add('new/data/b new/data/key')
    folder.expect('a', 'a namesake appears as the directory vanishes')
    shutil.copytree(folder.top / 'new/data', folder.top / 'copy')
    folder.expect('a copy/b', 'a pattern has matched inside it all the same')


def behind_link(lab: Lab, anna: Client, bob: Client) -> None:
    folder = Folder(anna, MODES[0], 'a trip/b trip/tax', '/trip/tax')
    folder.expect('a trip/b', 'the first version')
    (folder.top / 'trip').symlink_to((folder.top / 'trip').rename(lab.path('disk')))
    (folder.top / '.p2pignore').write_text('*.tmp\n')
    folder.expect('a trip/b', 'the pattern is deleted while no scan reaches the entry')
    for name in '.p2pignore', 'trip':
        (folder.top / name).unlink()
    Path(lab.path('disk')).rename(folder.top / 'italy')
    folder.expect('a italy/b italy/tax', 'losing the file does not bring it back')


def owner_pruned(lab: Lab, anna: Client, bob: Client) -> None:
    """An update empties the .p2pignore, which must not pass for an edit after a move."""
    desk, lap = computers(lab, anna, {'a': 'a', 'old/b': 'first', 'old/c': 'second',
                                      'old/.p2pignore': '*.raw\n'})
    desk.write(**{'old/1.raw': 'private'})
    lap.publish(**{'old/.p2pignore': ''})
    desk.take()
    desk.publish()
    desk.write(**{'old/b': None, 'old/c': None})
    (desk.top / 'old').rename(desk.top / 'new')
    desk.publish()
    check(contents(anna, 'docs').keys() == {'a', 'new/.p2pignore'}, 'a pruned directory has moved')
    desk.write(**{'new/.p2pignore': '!1.raw\n'})
    desk.publish()
    check('new/1.raw' in contents(anna, 'docs'), 'a line that names the file')


def owner_moved(lab: Lab, anna: Client, bob: Client) -> None:
    folder = Folder(anna, MODES[0], 'a inbox/b inbox/c copy/1.raw')
    for name in 'b', 'c':
        shutil.copy(folder.top / 'inbox' / name, folder.top / 'copy')
    folder.ignore('*.raw\n*.xmp', 'inbox')
    folder.expect('a inbox/b inbox/c copy/b copy/c copy/1.raw', 'the first version')
    (folder.top / 'inbox/.p2pignore').write_text('*.raw\n')
    folder.move('inbox', 'old')
    folder.move('copy', 'twin')
    folder.add('inbox/2.raw inbox/2.xmp')
    folder.expect('a old/b old/c twin/b twin/c twin/1.raw inbox/2.xmp',
                  'only its former path keeps the patterns, as they were last written')


def owner_copied(lab: Lab, anna: Client, bob: Client) -> None:
    """An old copy of the directory with the pattern is renamed as that directory disappears."""
    folder = Folder(anna, MODES[0], 'a home/b home/trip/c home/trip/tax')
    folder.ignore('trip/tax', 'home')
    folder.expect('a home/b home/trip/c', 'the first version')
    folder.move('home/trip', 'trip')
    shutil.copytree(folder.top / 'home', folder.top / 'copy')
    (folder.top / 'copy/.p2pignore').write_text('*.tmp\n')
    folder.expect('a home/b copy/b trip/c', 'the entry has left, and the copy has other patterns')
    (folder.top / 'home').rename(lab.path('away'))
    folder.move('copy', 'old')
    for _ in range(2):
        folder.expect('a old/b trip/c', "the copy's patterns are no edit of the original's")


def owner_returned(lab: Lab, anna: Client, bob: Client) -> None:
    """Two directories have equal files and other patterns, and both lose their .p2pignore."""
    folder = Folder(anna, MODES[0], 'a one/b one/c')
    shutil.copytree(folder.top / 'one', folder.top / 'two')
    folder.ignore('*.raw', 'one')
    folder.ignore('*.xmp', 'two')
    folder.expect('a one/b one/c two/b two/c', 'the first version')
    away = (folder.top / 'two').rename(lab.path('away'))
    folder.expect('a one/b one/c', 'one of them has left')
    for directory in folder.top / 'one', away:
        (directory / '.p2pignore').unlink()
    away.rename(folder.top / 'back')
    folder.add('back/d.raw back/d.xmp')
    folder.expect('a one/b one/c back/b back/c back/d.raw', 'it returns with its own patterns')


def owner_emptied(lab: Lab, anna: Client, bob: Client) -> None:
    folder = Folder(anna, MODES[0], 'a inbox/1.raw')
    folder.ignore('*.raw', 'inbox')
    folder.expect('a', 'the first version')
    folder.move('inbox/1.raw', 'a.raw')
    folder.expect('a a.raw', 'its only file has left')
    (folder.top / 'rome').mkdir()
    folder.move('a.raw', 'rome/1.raw')
    folder.expect('a rome/1.raw', 'the patterns do not follow that file')


PARTS = {**{part.__name__: [part]
            for part in (outgrown, pruned, reworked, allowed_types, similar, second_item,
                         moved_namesake, edited_copy, subfolder_first, subfolder_edited,
                         subfolder_replaced, subfolder_cleaned, second_pattern, mixed_suspect,
                         inside_suspect, behind_link, owner_pruned, owner_moved, owner_copied,
                         owner_returned, owner_emptied, cleaned_and_renamed,
                         arrived_and_renamed, renamed_during_scan, deleted_twin, sorted_out,
                         bare_copies, subfolder_through_link, hidden_for_a_while)},
         **{part.__name__: [partial(part, mode) for mode in MODES]
            for part in (cleaned, copied, stripped, emptied, unused_pattern, returned,
                         second_wildcard, deleted_second)}}
run(lambda: run_parts(*(part for name in sys.argv[1:] or PARTS for part in PARTS[name])))
