#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""What the profile remembers about private files outlasts renames and damage."""
import shutil
from pathlib import Path

from backloglib import run_parts
from clientlib import Client, Lab, check, run, wait_for
from placelib import fill
from profilelib import change
from publishlib import contents, do_despite_loss, version
from statuslib import entries
from turnlib import computers


def make(lab: Lab, paths: str, patterns: dict[str, str]) -> Path:
    top = Path(fill(lab.path('top'), dict.fromkeys(paths.split(), 9)))
    for directory, line in patterns.items():
        (top / directory / '.p2pignore').write_text(line + '\n')
    return top


def share(client: Client, top: Path) -> set[str]:
    do_despite_loss(client, 'upload_file %s club' % top)
    return {path for path in contents(client, top.name) if not path.endswith('.p2pignore')}


def rearranged(lab: Lab, anna: Client, bob: Client) -> None:
    top = make(lab, '2024/a 2024/b.raw', {'': '*.raw'})
    share(anna, top)
    (top / '.p2pignore').unlink()
    (top / '2024').rename(top / 'italy')
    anna.do('upload_file %s club --as again' % top)
    check(contents(anna, 'again').keys() == {'italy/a'}, 'no former path is left, but the files')


def damage(client: Client, *prefixes: str) -> None:
    client.stop()
    for prefix in prefixes:
        check(change(client, 'UPDATE meta SET checksum = checksum + 1 WHERE substr(key, 1, ?) = ?',
                     len(prefix), prefix.encode()) > 0, 'a row ' + prefix)
    client.start()


def refuses(client: Client, top: Path) -> bool:
    reply = client.ask('upload_file %s club' % top)
    return not reply['ok'] and not any(path.endswith('.raw') for path in contents(client, 'top'))


def damaged(lab: Lab, anna: Client, bob: Client) -> None:
    top = make(lab, 'a b.raw 2024/c 2024/taxes/x album/d album/e.raw',
               {'': '/b.raw\n2024/taxes/', 'album': '*.raw'})
    share(anna, top)
    damage(anna, 'patterns /', 'directory patterns ', 'private in %s/2024' % top)
    (top / '2024').rename(top / 'italy')
    for file in top.rglob('.p2pignore'):
        file.unlink()
    check(refuses(anna, top), "the top's last patterns are unknown")
    (top / '.p2pignore').write_text('/b.raw\n2024/taxes/\n')
    check(refuses(anna, top), "a subfolder's last patterns are unknown")
    (top / 'album/.p2pignore').touch()
    check(share(anna, top) == {'a', 'italy/c', 'album/d', 'album/e.raw'},
          'new files end the refusal, and the moved entry stays private')


def frozen_update(lab: Lab, anna: Client, bob: Client) -> None:
    desk, lap = computers(lab, anna, {'a': 'a', 'sub/b': 'b', 'sub/.p2pignore': '.p2pignore\nx\n',
                                      'sub/x': 'private'})
    (desk.top / 'sub/.p2pignore').write_bytes(b'\0\1')
    newest = lap.publish(**{'sub/x': 'of the laptop'})
    wait_for(lambda: version(anna, 'docs') == newest, 'the version')
    check('conflicts' in anna.refused('download_file club docs', 'invalid')
          and (desk.top / 'sub/x').read_text() == 'private',
          'an update does not rename a private file in a frozen directory')
    desk.write(**{'sub/.p2pignore': '', 'sub/x': None})
    desk.take()


def damaged_update(lab: Lab, anna: Client, bob: Client) -> None:
    desk, lap = computers(lab, anna, {'a': 'a', 'sub/b': 'b', 'sub/.p2pignore': '.p2pignore\nx\n',
                                      'sub/x': 'private'})
    damage(anna, 'directory patterns ')
    (desk.top / 'sub/.p2pignore').unlink()
    newest = lap.publish(**{'sub/x': 'of the laptop'})
    wait_for(lambda: version(anna, 'docs') == newest, 'the version')
    reply = anna.ask('download_file club docs')
    check(not reply['ok'] and 'patterns cannot be read' in str(reply)
          and (desk.top / 'sub/x').read_text() == 'private', 'unknown patterns stop an update')
    desk.write(**{'sub/.p2pignore': '', 'sub/x': None})
    desk.take()


def damaged_held(lab: Lab, anna: Client, bob: Client) -> None:
    top = make(lab, 'a 2024/b 2024/c.raw', {'': '/2024/*.raw'})
    share(anna, top)
    (top / '2024').rename(top / 'italy')
    share(anna, top)
    damage(anna, 'private in %s/italy' % top)
    for _ in range(2):
        check(share(anna, top) == {'a', 'italy/b'}, 'a moved entry stays private')
    check("'!/italy/c.raw'" in entries(anna, 'unpublished', 'moved_private')[0]['message'],
          'the advice')
    (top / '.p2pignore').write_text('/2024/*.raw\n!/italy/c.raw\n')
    check(share(anna, top) == {'a', 'italy/b', 'italy/c.raw'}, 'it works')


def damaged_source(lab: Lab, anna: Client, bob: Client) -> None:
    top = make(lab, 'a b.raw', {'': '*.raw'})
    share(anna, top)
    damage(anna, 'patterns /', 'patterns-at ', 'published from ')
    other = Path(fill(lab.path('other'), {'c.raw': 5}))
    check(share(anna, other) == {'c.raw'}, 'an unrelated folder')
    copy = Path(shutil.copytree(top, lab.path('copy'), ignore=lambda *_: ['.p2pignore']))
    check(share(anna, copy) == {'a'}, 'a copy is recognized by the present files')
    shutil.rmtree(copy)
    (top / '.p2pignore').unlink()
    (top / 'a').write_text('edited')
    (top / 'b.raw').write_text('edited too')
    moved = top.rename(lab.path('moved'))
    for name in 'top', 'again':
        reply = anna.ask('upload_file %s club --as %s' % (moved, name))
        check(not reply['ok'] and 'patterns cannot be read' in str(reply), 'moved, as ' + name)
    (moved / '.p2pignore').write_text('*.raw\n')
    anna.do('upload_file %s club --as top --replace' % moved)
    check(contents(anna, 'top').keys() == {'a', '.p2pignore'}, 'a new file ends the refusal')


def damaged_and_gone(lab: Lab, anna: Client, bob: Client) -> None:
    top = make(lab, 'a b.raw', {'': '*.raw'})
    share(anna, top)
    damage(anna, 'patterns /')
    shutil.rmtree(top)
    one, two = (Path(fill(lab.path(name), {name: 5})) for name in ('one', 'two'))
    check('an empty %s/.p2pignore' % top in str(anna.ask('upload_file %s club' % one)), 'advice')
    top.mkdir()
    (top / '.p2pignore').touch()
    check(share(anna, one) == {'one'}, 'an empty file ends the unknown patterns')
    shutil.rmtree(top)
    check(share(anna, two) == {'two'}, 'for good')


def lost_nested(lab: Lab, anna: Client, bob: Client) -> None:
    top = make(lab, 'a album/b album/c.raw', {'album': '*.raw'})
    share(anna, top)
    (top / 'album/.p2pignore').unlink()
    (top / 'album/new.raw').write_text('never scanned')
    copy = Path(shutil.copytree(top, lab.path('copy')))
    check(share(anna, copy) == {'a', 'album/b'}, 'a copied directory keeps its last patterns')
    check(share(anna, top.rename(lab.path('moved'))) == {'a', 'album/b'}, 'so does a moved one')
    other = Path(fill(lab.path('other'), {'album/b': 9, 'album/d.raw': 5}))
    check(share(anna, other) == {'album/b', 'album/d.raw'}, 'an unrelated one does not')


def mistaken_heir(lab: Lab, anna: Client, bob: Client) -> None:
    """The subdirectory has most files of the directory with the pattern."""
    photos = ['trip/%d' % number for number in range(4)]
    top = make(lab, ' '.join('home/' + path for path in ['a', 'trip/tax', *photos]),
               {'home': '**/trip/tax'})
    share(anna, top)
    (top / 'home/.p2pignore').unlink()
    shutil.copytree(top / 'home/trip', top / 'copy/trip')
    (top / 'new').mkdir()
    (top / 'home/trip').rename(top / 'new/trip')
    public = {'home/a', *(parent + path for parent in ('copy/', 'new/') for path in photos)}
    check(share(anna, top) == public, 'a subdirectory leaves a lost .p2pignore')
    for parent in 'copy', 'new':
        (top / parent / '.p2pignore').write_text('*.tmp\n')
    check(share(anna, top) == public, "its new parents' patterns do not end the old one")
    (top / 'home/.p2pignore').touch()
    check(share(anna, top) == public | {'copy/trip/tax', 'new/trip/tax'}, 'only its owner does')


def lost_in_subfolder(lab: Lab, anna: Client, bob: Client) -> None:
    """The subfolder was last shared by itself before it got its second pattern."""
    top = make(lab, 'a album/b album/c.raw', {'album': '*.raw'})
    share(anna, top / 'album')
    (top / 'album/.p2pignore').write_text('*.raw\n*.xmp\n')
    (top / 'album/d.xmp').write_text('private')
    share(anna, top)
    (top / 'album/.p2pignore').unlink()
    check(share(anna, top / 'album') == {'b'} and share(anna, top) == {'a', 'album/b'},
          "a subfolder's older patterns do not replace the last ones")


def moved_folder(lab: Lab, anna: Client, bob: Client) -> None:
    top = make(lab, 'trip/a trip/x', {'': 'x'})
    check(share(anna, top / 'trip') == {'a'}, 'an enclosing pattern')
    (top / '.p2pignore').write_text('')
    anna.do('upload_file %s club --as trip --replace' % (top / 'trip').rename(top / 'italy'))
    check(contents(anna, 'trip').keys() == {'a', 'x'}, 'a move brings no ended pattern back')


def unplugged_original(lab: Lab, anna: Client, bob: Client) -> None:
    top = make(lab, 'a album/b album/c.raw', {'album': '*.raw'})
    share(anna, top)
    anna.do('create_group family')
    anna.do('upload_file %s family' % top)
    (top / 'album/.p2pignore').unlink()
    copy = shutil.copytree(top, lab.path('copy', 'top'))
    away = top.rename(lab.path('away'))
    anna.do('upload_file %s club --replace' % copy)
    (away.rename(top) / 'album/new.raw').write_text('never scanned')
    anna.do('upload_file %s family' % top)
    check([row['name'] for row in anna.do('contents family top album')] == ['b'],
          'a folder that only seemed to move keeps its last patterns for another group')


def damaged_link(lab: Lab, anna: Client, bob: Client) -> None:
    top = make(lab, 'a', {'': '*.raw'})
    album = Path(fill(lab.path('album'), {'b': 5, 'c.raw': 5}))
    (top / 'album').symlink_to(album)
    share(anna, top / 'album')
    damage(anna, 'shared through link ')
    reply = anna.ask('upload_file %s club' % album)
    check(not reply['ok'] and 'through that link again' in str(reply), 'an unknown link')
    check(share(anna, top / 'album') == share(anna, album) == {'b'}, 'the link ends the refusal')
    damage(anna, 'shared through link ')
    link = Path(fill(lab.path('links'), {'d': 1})) / 'album'
    link.symlink_to(album)
    check(share(anna, link) == {'b', 'c.raw'}, 'so does a new one')


def damaged_enclosing(lab: Lab, anna: Client, bob: Client) -> None:
    top = make(lab, 'a album/b album/c.raw', {'album': '*.raw'})
    share(anna, top)
    damage(anna, 'directory patterns ')
    (top / 'album/.p2pignore').unlink()
    reply = anna.ask('upload_file %s club' % (top / 'album'))
    check(not reply['ok'] and 'patterns cannot be read' in str(reply), 'a subfolder alone')
    (top / 'album/.p2pignore').write_text('*.raw\n')
    check(share(anna, top / 'album') == {'b'}, 'a new file ends the refusal')


def damaged_enclosing_update(lab: Lab, anna: Client, bob: Client) -> None:
    desk, lap = computers(lab, anna, {'a': 'a', '.p2pignore': '*.tmp\n'})
    outer = desk.top.parent
    (outer / '.p2pignore').write_text('x\n')
    desk.write(x='private')
    share(anna, outer)
    anna.stop()
    check(change(anna, 'UPDATE meta SET checksum = checksum + 1 WHERE key = ?',
                 b'patterns ' + bytes(outer)) == 1, 'the row of the outer folder')
    (outer / '.p2pignore').unlink()
    anna.start()
    (desk.top / '.p2pignore').write_bytes(b'\0\1')
    newest = lap.publish(x='of the laptop')
    wait_for(lambda: version(anna, 'docs') == newest, 'the version')
    reply = anna.ask('download_file club docs')
    check(not reply['ok'] and 'patterns cannot be read' in str(reply)
          and (desk.top / 'x').read_text() == 'private', 'an unusable file hides no read error')
    (outer / '.p2pignore').touch()
    desk.write(**{'.p2pignore': '*.tmp\n', 'x': None})
    desk.take()


def lost_advice(lab: Lab, anna: Client, bob: Client) -> None:
    top = make(lab, 'a 2024/b 2024/taxes/x', {'': '2024/taxes/'})
    share(anna, top)
    (top / '.p2pignore').unlink()
    (top / '2024').rename(top / 'italy')
    share(anna, top)
    check('former patterns' in entries(anna, 'unpublished', 'moved_private')[0]['message'],
          'the advised line alone would end the last patterns')


def replaced(lab: Lab, anna: Client, bob: Client) -> None:
    top = make(lab, 'a draft/text final/text final/notes', {'': '/draft/notes'})
    (top / 'draft/notes').write_text('private, and longer')
    share(anna, top)
    shutil.rmtree(top / 'final')
    (top / 'draft').rename(top / 'final')
    for _ in range(2):
        share(anna, top)
        check(contents(anna, 'top')['final/notes'] == 9, 'a private file at a published path')
    (top / '.p2pignore').write_text('/draft/notes\n!/final/notes\n')
    share(anna, top)
    check(contents(anna, 'top')['final/notes'] == 19, 'a line that names it')


run(lambda: run_parts(rearranged, damaged, frozen_update, damaged_update, damaged_held,
                      damaged_source, damaged_and_gone, lost_nested, damaged_link,
                      damaged_enclosing, damaged_enclosing_update, lost_advice, replaced,
                      mistaken_heir, lost_in_subfolder, moved_folder, unplugged_original))
