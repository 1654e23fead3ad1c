#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""What 0.9 has published, and is private now, stays as it was until a new line matches it.
The sample is case-exposed.tar.xz."""
import re
import shutil
from pathlib import Path

from clientlib import Client, check, run, wait_for
from placelib import enter_namespace, fill
from publishlib import contents, do_despite_loss, version
from samplelib import CaseLab, address
from statuslib import entries

FILES = dict.fromkeys(['a', '.env', '.ssh/key', 'IMG.MOV', 'album/private/x'], 9)


def sizes(client: Client, top: Path, options: str = '') -> dict[str, int]:
    do_despite_loss(client, 'upload_file %s club %s' % (top, options))
    return {path: size for path, size in contents(client, 'top').items() if 'ignore' not in path}


def advice(client: Client, path: str) -> tuple[str, str, Path]:
    """The lines that withdraw and publish the entry, and their file."""
    entry, = (one for one in entries(client, 'unpublished', 'still_published')
              if path + ' ' in one['message'])
    check(entry['problem'] and ('Change those keys' in entry['message']) == path.startswith('/.'),
          'a problem, which tells to replace keys')
    withdraws, publishes = re.findall("'([^']+)'", entry['message'])
    return withdraws, publishes, Path(re.findall(r'In (\S+),', entry['message'])[0])


def other_computer(lab: CaseLab, name: str) -> Client:
    client = lab.client(name, ['-t', address('tracker')])
    client.do('login alice "password of alice"')
    return client


def from_laptop(lab: CaseLab, alice: Client) -> None:
    lab.online('laptop')
    alice.do('download_file club films')
    alice.do('upload_file %s club' % fill(lab.path('films'), {'b': 9}))
    check(contents(alice, 'films').keys() == {'.p2pignore', 'a', 'b', 'NEW.MOV'},
          'what another computer has published under 0.9 is not withdrawn')


def main() -> None:
    with CaseLab('exposed') as lab:
        top, untidy, latin = (Path(lab.path(name)) for name in ('top', 'untidy', 'latin'))
        restored = Path(shutil.copytree(top, lab.path('restored', 'top')))
        check(sizes(other_computer(lab, 'disk'), restored) == FILES, 'a restore withdraws nothing')
        second = other_computer(lab, 'second')
        copy = Path(second.do('download_file club top %s/' % second.home)[0]['path'])
        check(sizes(second, copy) == FILES, 'nor does a second computer')
        alice = lab.online('alice')
        wait_for(lambda: len(entries(alice, 'unpublished', 'still_published')) == 8,
                 'status to name them from the first start on')
        check(sizes(alice, top) == FILES and version(alice, 'top') == lab.facts['top'],
              'nor the upgrade')
        alice.do('upload_file %s club' % untidy)
        check(len(contents(alice, 'untidy')) == 5, 'nor do untidy lines')
        (untidy / '.p2pignore').write_text('')
        alice.do('upload_file %s club' % untidy)

        fill(str(top), dict.fromkeys(['.env', '.ssh/new', 'IMG.MOV', 'album/private/new'], 20))
        for file in top / '.p2pignore', top / 'album/.p2pignore':
            file.write_text('# saved again\n' + file.read_text())
        check(sizes(alice, top) == sizes(alice, top) == FILES, 'their changes stay at home')

        for path, line in ('/.ssh', 0), ('/private', 0), ('/.env', 1), ('/IMG.MOV', 1):
            found = advice(alice, path)
            found[2].write_text('%s%s\n' % (found[2].read_text(), found[line]))
        check(sizes(alice, top) == {'a': 9, '.env': 20, 'IMG.MOV': 20}
              and not entries(alice, 'unpublished', 'still_published'),
              'the advice works either way')

        restored = Path(shutil.copytree(top, lab.path('again', 'top')))
        (restored / '.p2pignore').write_text('*.mov\n')
        fill(str(restored), {'.env': 30})
        new = other_computer(lab, 'new')
        refusal = new.refused('upload_file %s club --replace' % restored, 'invalid')
        check('.env is private' in refusal and contents(new, 'top')['.env'] == 20,
              'a new disk cannot keep what it lacks')

        (latin / 'sub/.p2pignore').write_text('\u00e9t\u00e9\n', 'utf-8')
        alice.do('upload_file %s club' % latin)
        check('sub/\u00e9t\u00e9' in contents(alice, 'latin'),
              'converting a file withdraws nothing')
        from_laptop(lab, alice)


enter_namespace()
run(main)
