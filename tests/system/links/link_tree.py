#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A group's link shows served directories, and flat URLs keep working."""
import io
import zipfile
from pathlib import Path
from urllib.parse import quote

from clientlib import Client, Lab, check, run
from linklib import BROWSER, get, rows, write

ODD = '<b>"50% #1?'
SERVED = ['raw/2026/a.txt', 'raw/2026/b.png', 'raw/2026/c.png', 'raw/notes', 'lone/x',
          ODD + '/1', ODD + '/2', 'album/x', 'album/y']


def walk(url: str) -> list[str]:
    return [path for name in rows(url + '?page=1')
            for path in ([name + below for below in walk(url + quote(name))]
                         if name.endswith('/') else [name])]


def zipped(url: str) -> dict[str, str]:
    with zipfile.ZipFile(io.BytesIO(get(url + '?zip').body)) as archive:
        return {name: archive.read(name).decode() for name in archive.namelist()}


def twins(lab: Lab, anna: Client) -> None:
    """Paths that lead to one name, or to names that many disks take for one."""
    top = Path(lab.path('twins'))
    first = ['a--b', 'm--n/x', 'e-/x', 'c/d', 'Case/x', 'back\\slash/x', '/'.join(['L' * 200] * 6)]
    later = ['a/b', 'm/n/x', 'e/-x', 'c--d', 'case/x']
    anna.do('create_group twins')
    for paths in first, later:
        for path in paths:
            write(top / path, path)
        anna.do('serve %s twins' % top)
    url = anna.do('link twins --local')['url']
    for path in first + later:
        check(get(url + quote(path)).body.decode() == path, 'the URL of %.20s' % path)
    check(sorted(get(url + quote(path)).body.decode() for path in walk(url))
          == sorted(first + later), 'the pages lead to each twin')
    check(get(url + 'a/b?view', BROWSER).status == 200, "a twin's viewer")
    places = {text: name for name, text in zipped(url).items()}
    for path in 'Case/x', 'case/x':
        check(places.pop(path).startswith(path + ' (anna '), 'a case twin is in its directory')
    check(places.pop('back\\slash/x') == 'back%5Cslash/x', 'a backslash is escaped')
    check(len(places) == 9 and all(text == name for text, name in places.items()),
          "the ZIP has the server's tree: %s" % [name[:20] for name in places.values()])


def main() -> None:
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        for path in SERVED:
            write(Path(lab.path('served', path)), path)
        anna.do('serve %s club' % lab.path('served'))
        anna.do('upload_file %s club' % write(Path(lab.path('album', 'x')), 'folder').parent)
        url = anna.do('link club --local')['url']
        write(Path(lab.path('served', 'raw/later')), 'later')
        anna.do('serve %s club' % lab.path('served'))

        texts = {path: path for path in SERVED[:7]}
        texts.update({'album/x': 'folder', 'album (anna)/x': 'album/x',
                      'album (anna)/y': 'album/y'})
        check({path: get(url + quote(path)).body.decode() for path in walk(url)}
              == texts, 'the pages lead to every file')
        check(rows(url + 'raw/') == ['2026/', 'notes'], 'a directory has a page')
        check(all(get(url + quote(path.replace('/', '--'))).body.decode() == path
                  for path in SERVED), 'flat URLs work')
        check([get(url + path).status for path in ('raw', 'raw/later', 'raw/none/', 'ra/')]
              == [302, 404, 404, 404], 'other paths')
        check(all(b'<b>"' not in get(page, BROWSER).body
                  for page in (url, url + quote(ODD) + '/', url + '?q=50')), 'text stays text')
        check(rows(url + 'raw/?q=2026+a.') == ['2026/a.txt'] and rows(url + '?q=raw') == ['raw/'],
              'a search finds what the pages list')
        check(all(get(url + path + '?view', BROWSER).status == 200
                  for path in ('raw/2026/b.png', 'raw--2026--b.png')), 'the viewer')
        check(zipped(url + 'raw/2026/') == {path: path for path in SERVED[:3]}, "a directory's ZIP")
        check(zipped(url) == texts, "the group's ZIP")
        twins(lab, anna)


run(main)
