#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""cp -a copies the attributes of a download. Named NAME.part, the copy is still the user's own."""
import os
import shutil
import subprocess

from clientlib import Client, Lab, check, make_file, run, sha256
from updates import Folder, tree


def copy_as_part(source: str, place: str) -> str:
    os.makedirs(os.path.dirname(place), exist_ok=True)
    subprocess.run(['cp', '-a', source, place + '.part'], check=True)
    return place + '.part'


def beside_an_update(lab: Lab, anna: Client, bob: Client) -> None:
    f = Folder(lab, anna, bob, 'grown')
    part = copy_as_part(f.copy, f.copy)
    make_file(part + '/sub/thesis', 100)
    mine = tree(part)
    f.write('new')
    f.share()
    for _ in range(2):
        answer = bob.ask('download_file club grown')
        check(tree(part) == mine, 'an update leaves the copy')
        check('grown.part exists already' in answer['error']['message'], str(answer))
    os.rename(part, lab.path('aside'))
    f.update()
    check(f.is_current(), 'without it the update goes on')


def beside_a_rename(lab: Lab, anna: Client, bob: Client) -> None:
    """This update needs no NAME.part."""
    f = Folder(lab, anna, bob, 'renamed')
    part = copy_as_part(f.copy, f.copy)
    for name in 'b', 'thesis':
        make_file(part + '/' + name, 100)
    mine = tree(part)
    os.rename(f.source + '/a', f.source + '/z')
    f.share()
    f.update()
    check(tree(f.copy) == tree(f.source) and tree(part) == mine, 'the update passes the copy by')


def at_another_place(lab: Lab, anna: Client, bob: Client) -> None:
    f = Folder(lab, anna, bob, 'again')
    part = copy_as_part(f.copy, lab.path('other', 'again'))
    mine = sha256(make_file(part + '/b', 50000, 'edited'))
    command = 'download_file club again %s/' % lab.path('other')
    bob.refused(command, 'exists')
    check(tree(part).get('b') == mine, 'a second copy is not made over it')
    bob.do('forget club again')
    answer = bob.ask(command)
    check(tree(part).get('b') == mine, 'a download leaves an edited file')
    check('again.part/b has other content' in answer['error']['message'], str(answer))
    os.rename(part + '/b', part + '/thesis')
    check('again.part/thesis is not in the item' in bob.refused(command, 'exists'), 'and a new one')
    os.remove(part + '/thesis')
    bob.do(command)
    check(tree(lab.path('other', 'again')) == tree(f.source), 'and uses the others')


def beside_a_choice(lab: Lab, anna: Client, bob: Client) -> None:
    f = Folder(lab, anna, bob, 'chosen', '--only sub')
    part = copy_as_part(f.copy, f.copy)
    make_file(part + '/a', 100)
    mine = tree(part)
    for _ in range(2):
        bob.refused('download_file club chosen --only a', 'exists')
        check(tree(part) == mine, 'a further choice leaves the copy')
    check(f.rows()[0]['state'] == 'sharing', 'and the first choice is still shared')
    os.rename(part, lab.path('chosen-aside'))
    f.update('--only a')
    check(set(tree(f.copy)) == {'a', 'sub/c', 'sub/d'}, 'without it the file comes')


def unedited_beside_a_choice(lab: Lab, anna: Client, bob: Client) -> None:
    """Unlike what a choice has left, it holds the chosen files."""
    f = Folder(lab, anna, bob, 'backup', '--only sub')
    part = copy_as_part(f.copy, f.copy)
    check('is a copy' in bob.refused('download_file club backup --only a', 'exists'), 'a choice')
    f.write('sub/c')
    f.share()
    bob.refused('download_file club backup', 'exists')
    check(tree(part) == f.first, 'neither a further choice nor an update takes it')


def before_undo(lab: Lab, anna: Client, bob: Client) -> None:
    f = Folder(lab, anna, bob, 'undone')
    f.begin_slowly()
    bob.do('remove club undone')
    bob.do('limit down off')
    part = copy_as_part(f.copy, f.copy)
    bob.refused('undo', 'exists')
    check(tree(part) == f.first, 'undo puts nothing into the copy')
    os.rename(part, lab.path('undone-aside'))
    bob.do('undo')
    f.update()
    check(f.is_current(), 'without it the update is back')


def moved_and_edited(lab: Lab, anna: Client, bob: Client) -> None:
    """The edit is small beside the pieces that match."""
    anna.do('upload_file %s club 16K' % make_file(lab.path('film'), 200000))
    copy = lab.path('got', 'film')
    bob.do('download_file club film ' + copy)
    os.rename(copy, copy + '.part')
    with open(copy + '.part', 'r+b') as f:
        f.write(b'my title')
    mine = sha256(copy + '.part')
    bob.refused('download_file club film ' + copy, 'exists')
    check(sha256(copy + '.part') == mine, 'it counts neither as the file nor as its beginning')


def left_by_an_older_release(lab: Lab, anna: Client, bob: Client) -> None:
    """Its NAME.part has the mark of a finished download, and the files that were not chosen."""
    for name, words in ('more', '--only a'), ('newer', ''):
        f = Folder(lab, anna, bob, name, '--only sub')
        part = copy_as_part(f.copy, f.copy)
        shutil.rmtree(part + '/sub')
        shutil.copyfile(f.source + '/b', part + '/b')
        if not words:
            f.write('sub/c')
            f.share()
        f.update(words)
        check(tree(f.copy).items() <= tree(f.source).items() and tree(f.copy) != f.first,
              'it is no obstacle: ' + name)


def last_step_failed(lab: Lab, anna: Client, bob: Client) -> None:
    """It comes first, so that a file can be in the place of the trash."""
    source, copy = make_file(lab.path('song'), 50000), lab.path('got', 'song')
    anna.do('upload_file %s club' % source)
    bob.do('download_file club song ' + copy)
    anna.do('upload_file %s club' % make_file(source, 40000, 'next'))
    make_file(bob.state + '/trash', 1)
    check(not bob.ask('download_file club song')['ok'], 'no update without a trash')
    bob.do('forget club song')
    os.remove(bob.state + '/trash')
    bob.do('download_file club song')
    check(sha256(copy) == sha256(source), 'its own NAME.part is still unfinished')


def failed_without_part(lab: Lab, anna: Client, bob: Client) -> None:
    """The update that fails has nothing to download."""
    source, copy = make_file(lab.path('tool'), 50000, 'tool'), lab.path('got', 'tool')
    anna.do('upload_file %s club' % source)
    bob.do('download_file club tool ' + copy)
    part, mine = copy_as_part(copy, copy), sha256(copy)
    os.chmod(source, 0o755)
    anna.do('upload_file %s club' % source)
    shutil.rmtree(bob.state + '/trash')
    make_file(bob.state + '/trash', 1)
    check(not bob.ask('download_file club tool')['ok'], 'no update without a trash')
    bob.do('forget club tool')
    os.remove(bob.state + '/trash')
    anna.do('upload_file %s club' % make_file(source, 40000, 'third'))
    bob.refused('download_file club tool', 'exists')
    check(sha256(part) == mine, 'a copy has not become its own')


def single_file(lab: Lab, anna: Client, bob: Client) -> None:
    source, copy = make_file(lab.path('talk'), 50000), lab.path('got', 'talk')
    anna.do('upload_file %s club' % source)
    bob.do('download_file club talk ' + copy)
    parts = [copy_as_part(copy, place) for place in (copy, lab.path('other', 'talk'))]
    for part in parts:
        with open(part, 'ab') as f:
            f.write(b'my ending')
    mine = sha256(parts[0])
    bob.do('forget club talk')
    bob.refused('download_file club talk %s/' % lab.path('other'), 'exists')
    bob.do('download_file club talk ' + copy)
    anna.do('upload_file %s club' % make_file(source, 40000, 'next'))
    bob.refused('download_file club talk', 'exists')
    check(all(sha256(part) == mine for part in parts), 'neither a download nor an update takes it')
    os.remove(parts[0])
    bob.do('download_file club talk')
    check(sha256(copy) == sha256(source), 'without it the file is updated')


def main() -> None:
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        bob = lab.member('bob', 'club', anna)
        for part in (last_step_failed, failed_without_part, beside_an_update, beside_a_rename,
                     at_another_place, beside_a_choice, unedited_beside_a_choice, before_undo,
                     moved_and_edited, left_by_an_older_release, single_file):
            part(lab, anna, bob)


run(main)
