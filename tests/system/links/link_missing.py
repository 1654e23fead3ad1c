#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A link ends once its original has been missing for two seconds, without a guest's request."""
import shutil
import time
from pathlib import Path

from backloglib import run_parts
from clientlib import Client, Lab, check, run, wait_for
from linklib import BROWSER, ended, get, gives, is_refused, write
from placelib import listed, mounts, plugged, try_namespace

Link = dict[str, str]
MISSING_S = 2
GONE = b'no longer part of this link'


def share(client: Client, *paths: Path) -> None:
    for path in paths:
        client.do('upload_file %s club' % path)


def link(client: Client, words: str) -> Link:
    return client.do('link club %s --local' % words)


def await_end(client: Client, made: Link) -> None:
    """Reads only the log, since a command or a request could examine the files itself."""
    wait_for(lambda: 'The link %s ' % made['id'] in client.log(), 'the end of ' + made['name'])


def outlast_delay(lab: Lab, client: Client) -> None:
    """Return when the link to a file that is deleted now has ended."""
    clock = write(Path(lab.path('clock')), 'clock')
    share(client, clock)
    made = link(client, 'clock')
    clock.unlink()
    await_end(client, made)


def replace_once_withdrawn(client: Client, path: Path) -> float:
    """Serve a new file in place of a deleted one. Returns the time at which it was written."""
    wait_for(lambda: path.name not in listed(client), 'the withdrawal of ' + path.name)
    write(path, 'new')
    written = time.monotonic()
    wait_for(lambda: path.name in listed(client), 'the next ' + path.name)
    return written


def shared(lab: Lab, anna: Client, bob: Client) -> None:
    top = Path(lab.path('desk'))
    names = 'scan', 'saved', 'album/a./scan', 'album/day/1', 'album/kept'
    scan, saved, inner, day, _ = (write(top / name, name) for name in names)
    share(anna, scan, saved, top / 'album')
    links = [link(anna, name) for name in ('scan', 'album/a%2E/scan', 'album/day')]
    edit, album, group = link(anna, 'saved'), link(anna, 'album'), link(anna, '')
    odd = link(anna, 'album/a%2E')
    bob.do('download_file club album')
    his = link(bob, 'album/kept')
    check(GONE not in get(group['url'], BROWSER).body, 'nothing has gone yet')
    Path(bob.home, 'album/kept').unlink()
    saved.unlink()
    write(saved, 'edited')
    scan.rename(lab.path('filed'))
    inner.unlink()
    shutil.rmtree(day.parent)
    for made in links:
        await_end(anna, made)
    check(not ended(anna, odd), 'an escaped name is not taken for a missing one')
    for path in scan, inner, day:
        write(path, 'passport')
    share(anna, scan, saved, top / 'album')
    check(all(ended(anna, made) for made in links), 'the next files do not revive the links')
    check(gives(edit, '', 'edited') and gives(album, 'kept', 'album/kept'),
          'a save ends no link, nor does a deletion inside a linked folder')
    check(not ended(bob, his), 'nor does a file that a download lacks')
    check(is_refused(group, 'scan') and GONE in get(group['url'], BROWSER).body,
          "a group's link loses that file, and its page says so")


def served(lab: Lab, anna: Client, _: Client) -> None:
    top = Path(lab.path('tray'))
    names = 'scan', 'fax', 'memo', 'notes', 'log'
    scan, fax, memo, notes, _log = (write(top / name, name) for name in names)
    anna.do('serve %s club' % top)
    first, second, third, fourth, kept = (link(anna, name) for name in names)
    scan.unlink()
    notes.unlink()
    notes.mkdir()
    await_end(anna, first)
    await_end(anna, fourth)
    replace_once_withdrawn(anna, scan)
    check(ended(anna, first), 'the link does not give the next served file')
    anna.stop()
    fax.unlink()
    memo.unlink()
    anna.start()
    replace_once_withdrawn(anna, fax)
    check(ended(anna, second), 'nor does a file that comes just after the start get the link')
    await_end(anna, third)
    top.rename(lab.path('away'))
    outlast_delay(lab, anna)
    Path(lab.path('away')).rename(top)
    wait_for(lambda: gives(kept, '', 'log'), 'a served directory that was away as a whole')


def slow_save(lab: Lab, anna: Client, _: Client) -> None:
    """A served file is withdrawn before two seconds have passed."""
    report = write(Path(lab.path('tray/report')), 'old')
    anna.do('serve %s club' % report.parent)
    made = link(anna, 'report')
    deleted = time.monotonic()
    report.unlink()
    if replace_once_withdrawn(anna, report) - deleted < MISSING_S:
        outlast_delay(lab, anna)
        check(gives(made, '', 'new'), 'a save that deletes a served file first keeps its link')


def restarted(lab: Lab, anna: Client, _: Client) -> None:
    """A restart does not forget that an original was missing."""
    top = Path(lab.path('desk'))
    names = 'scan', 'album/scan', 'album/kept', 'deleted/1', 'back/1', 'edited'
    scan, inner, _kept, deleted, back, edited = (write(top / name, name) for name in names)
    signals = [write(top / name / '1', name) for name in ('first', 'second')]
    folders = [path.parent for path in (deleted, back, *signals)]
    share(anna, scan, edited, inner.parent, *folders)
    links = {name: link(anna, name) for name in (
        'scan', 'album/scan', 'deleted', 'back', 'edited', 'first', 'second')}
    for folder in folders:
        folder.rename(lab.path(folder.name))
    outlast_delay(lab, anna)
    scan.rename(lab.path('filed'))
    inner.unlink()
    # These links end at once. The second one shows that a whole check has missed both files.
    for signal in signals:
        write(signal, 'private')
        await_end(anna, links[signal.parent.name])
    anna.stop()
    edited.unlink()
    for path in scan, inner, deleted, edited:
        write(path, 'new')
    Path(lab.path('back')).rename(back.parent)
    anna.start()
    for name in 'scan', 'album/scan', 'deleted':
        wait_for(lambda made=links[name]: ended(anna, made), 'the end of ' + name)
    share(anna, edited)
    check(gives(links['edited'], '', 'new'), 'a save while p2ptui is off keeps a link')
    wait_for(lambda: gives(links['back'], '1', 'back/1'), 'a folder that came back meanwhile')


def moved(lab: Lab, anna: Client, _: Client) -> None:
    names = 'back', 'elsewhere', 'taken', 'deleted'
    back, elsewhere, taken, deleted = (write(Path(lab.path('desk', name, '1')), name).parent
                                       for name in names)
    share(anna, back, elsewhere, taken, deleted)
    links = {name: link(anna, name) for name in names}
    inner = link(anna, 'back/1')
    for folder in back, elsewhere, taken:
        folder.rename(lab.path(folder.name))
    shutil.rmtree(deleted)
    outlast_delay(lab, anna)
    Path(lab.path('back')).rename(back)
    share(anna, Path(lab.path('elsewhere')))
    for folder in taken, deleted:
        write(folder / '1', 'private')
        await_end(anna, links[folder.name])
    wait_for(lambda: gives(links['back'], '1', 'back') and gives(inner, '', 'back')
             and gives(links['elsewhere'], '1', 'elsewhere'), 'the folders that only moved')


def verified(lab: Lab, anna: Client, _: Client) -> None:
    """A check of the pieces records the metadata of the files that have taken the path."""
    file = write(Path(lab.path('desk/album/1')), 'holiday')
    share(anna, file.parent)
    made = link(anna, 'album')
    file.parent.rename(lab.path('filed'))
    outlast_delay(lab, anna)
    anna.do('logout')  # links are not checked meanwhile
    write(file, 'private')
    anna.refused('verify club album', 'verify')
    anna.do('login anna "password of anna"')
    wait_for(lambda: ended(anna, made), 'the end of the link to a folder that was verified')


@mounts
def unplugged(lab: Lab, anna: Client, _: Client) -> None:
    point = lab.path('stick')
    with plugged(lab, 'bind', point) as disk:
        share(anna, write(Path(point, 'scan'), 'scan'))
        made = link(anna, 'scan')
        anna.stop()
        disk.unplug()
        anna.start()
        outlast_delay(lab, anna)
        disk.plug(point)
        wait_for(lambda: gives(made, '', 'scan'), 'a file whose disk was missing')


try_namespace()
run(lambda: run_parts(shared, served, slow_save, restarted, moved, verified, unplugged))
