#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""What 0.9 has published, and is private now, stays as it was until a new line matches it."""
import re
import shutil
from pathlib import Path

from clientlib import Client, Lab, check, run, wait_for
from placelib import fill
from publishlib import contents, version
from releaselib import release_build
from statuslib import entries, restart

FILES = dict.fromkeys(['a', '.env', '.ssh/key', 'IMG.MOV', 'album/private/x'], 9)


def sizes(client: Client, top: Path, options: str = '') -> dict[str, int]:
    client.do('upload_file %s club %s' % (top, options))
    return {path: size for path, size in contents(client, 'top').items() if 'ignore' not in path}


def advice(client: Client, path: str) -> tuple[str, str, Path]:
    """The lines that withdraw and publish the entry, and their file."""
    entry, = (one for one in entries(client, 'unpublished', 'still_published')
              if path + ' ' in one['message'])
    check(entry['problem'] and ('Change those keys' in entry['message']) == path.startswith('/.'),
          'a problem, which tells to replace keys')
    withdraws, publishes = re.findall("'([^']+)'", entry['message'])
    return withdraws, publishes, Path(re.findall(r'In (\S+),', entry['message'])[0])


def other_computer(lab: Lab, name: str) -> Client:
    client = lab.client(name)
    client.do('login anna "password of anna"')
    return client


def main() -> None:
    with Lab() as lab:
        anna = lab.member('anna', 'club', build=release_build())
        top = Path(fill(lab.path('top'), FILES))
        (top / '.p2pignore').write_text('*.mov\n')
        (top / 'album/.p2pignore').write_text('private/\n')
        check(sizes(anna, top) == FILES, '0.9 publishes them all')
        first = version(anna, 'top')
        untidy = Path(fill(lab.path('untidy'), dict.fromkeys(['a', 'b', 'c', '\u0416'], 9)))
        (untidy / '.p2pignore').write_text(' a\nb # mine\n%s/c\n\u0436\n' % untidy, 'utf-8')
        anna.do('upload_file %s club' % untidy)
        latin = Path(fill(lab.path('latin'), {'a': 9, 'sub/\u00e9t\u00e9': 9}))
        anna.do('upload_file %s club' % latin)
        (latin / 'sub/.p2pignore').write_text('\u00e9t\u00e9\n', 'latin-1')

        restored = Path(shutil.copytree(top, lab.path('restored', 'top')))
        check(sizes(other_computer(lab, 'disk'), restored) == FILES, 'a restore withdraws nothing')
        laptop = other_computer(lab, 'laptop')
        copy = Path(laptop.do('download_file club top %s/' % laptop.home)[0]['path'])
        check(sizes(laptop, copy) == FILES, 'nor does a second computer')
        anna.build = None
        restart(anna)
        wait_for(lambda: len(entries(anna, 'unpublished', 'still_published')) == 8,
                 'status to name them from the first start on')
        check(sizes(anna, top) == FILES and version(anna, 'top') == first, 'nor the upgrade')
        anna.do('upload_file %s club' % untidy)
        check(len(contents(anna, 'untidy')) == 5, 'nor do untidy lines')
        (untidy / '.p2pignore').write_text('')
        anna.do('upload_file %s club' % untidy)

        fill(str(top), dict.fromkeys(['.env', '.ssh/new', 'IMG.MOV', 'album/private/new'], 20))
        for file in top / '.p2pignore', top / 'album/.p2pignore':
            file.write_text('# saved again\n' + file.read_text())
        check(sizes(anna, top) == sizes(anna, top) == FILES, 'their changes stay at home')

        for path, line in ('/.ssh', 0), ('/private', 0), ('/.env', 1), ('/IMG.MOV', 1):
            found = advice(anna, path)
            found[2].write_text('%s%s\n' % (found[2].read_text(), found[line]))
        check(sizes(anna, top) == {'a': 9, '.env': 20, 'IMG.MOV': 20}
              and not entries(anna, 'unpublished', 'still_published'),
              'the advice works either way')

        restored = Path(shutil.copytree(top, lab.path('again', 'top')))
        (restored / '.p2pignore').write_text('*.mov\n')
        fill(str(restored), {'.env': 30})
        new = other_computer(lab, 'new')
        refusal = new.refused('upload_file %s club --replace' % restored, 'invalid')
        check('.env is private' in refusal and contents(new, 'top')['.env'] == 20,
              'a new disk cannot keep what it lacks')

        (latin / 'sub/.p2pignore').write_text('\u00e9t\u00e9\n', 'utf-8')
        anna.do('upload_file %s club' % latin)
        check('sub/\u00e9t\u00e9' in contents(anna, 'latin'),
              'converting a file withdraws nothing')


run(main)
