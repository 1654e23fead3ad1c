#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A link ends once its original has been missing for two seconds, without a guest's request."""
import shutil
from pathlib import Path

from backloglib import run_parts
from clientlib import Client, Lab, check, run, wait_for
from linklib import BROWSER, ended, get, gives, is_refused, write
from placelib import listed, mounts, plugged, try_namespace

Link = dict[str, str]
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
    scan, fax, _log = (write(top / name, name) for name in ('scan', 'fax', 'log'))
    anna.do('serve %s club' % top)
    first, second, kept = (link(anna, name) for name in ('scan', 'fax', 'log'))
    scan.unlink()
    await_end(anna, first)
    anna.stop()
    fax.unlink()
    anna.start()
    await_end(anna, second)
    wait_for(lambda: 'scan' not in listed(anna), 'its withdrawal')
    write(scan, 'passport')
    wait_for(lambda: 'scan' in listed(anna), 'the next file')
    check(ended(anna, first), 'the link does not give the next served file')
    top.rename(lab.path('away'))
    outlast_delay(lab, anna)
    Path(lab.path('away')).rename(top)
    wait_for(lambda: gives(kept, '', 'log'), 'a served directory that was away as a whole')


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
run(lambda: run_parts(shared, served, moved, unplugged))
