#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Only an edit on this computer publishes what is ignored on this computer, whatever an update
does to a .p2pignore. Arguments name the parts to run."""
import os
import re
import shutil
import sys
from pathlib import Path
from typing import Iterator, Optional

from backloglib import run_parts
from clientlib import Client, Lab, check, run, wait_for
from placelib import listed
from profilelib import change
from publishlib import version, wait_listed
from statuslib import entries
from turnlib import Computer, computers, stopped_when

IGNORE = '.p2pignore'
NESTED = 'album/.p2pignore'
FILES = {'a': 'a', 'b': 'b', 'c': 'c', 'd': 'd', 'album/e': 'e'}
NOTE = 'replaced_patterns'
KEY = '-----BEGIN OPENSSH PRIVATE KEY-----\nAAAA\n-----END OPENSSH PRIVATE KEY-----\n'


def send(source: Computer, target: Computer, files: dict[str, Optional[str]]) -> None:
    deleted = [path for path, text in files.items() if text is None and path.endswith(IGNORE)]
    if deleted:  # or their last text would apply at the source
        source.publish(**dict.fromkeys(deleted, ''))
    newest = source.publish(**files)
    wait_for(lambda: version(target.client, 'docs') == newest, 'the version')
    target.take()


def walk(client: Client, group: str, name: str, directory: str) -> Iterator[str]:
    for row in client.do('contents %s "%s" %s' % (group, name, directory)):
        path = os.path.join(directory, row['name'])
        yield from walk(client, group, name, path) if row['directory'] else [path]


def listed_files(client: Client, group: str = 'club', name: str = 'docs') -> set[str]:
    """Without the files that each folder of this test has."""
    return {path for path in walk(client, group, name, '')
            if not path.endswith(IGNORE)} - FILES.keys()


def share(computer: Computer) -> set[str]:
    computer.publish()
    return listed_files(computer.client)


def follow_advice(client: Client, path: str) -> None:
    def find() -> list[str]:
        return [note['message'] for note in entries(client, 'unpublished', NOTE)
                if '/%s stays' % path in note['message']]
    wait_for(find, 'the note about ' + path)
    (line, file), = re.findall(r"add the line '(.*)' to (.*)\.$", find()[0])
    with open(file, 'a') as patterns:
        patterns.write(line + '\n')


def member_copy(lab: Lab, anna: Client, bob: Client, patterns: str) -> tuple[Computer, Computer]:
    author, member = Computer(anna, lab.path('a', 'docs')), Computer(bob, lab.path('b', 'docs'))
    author.publish(**FILES, **{IGNORE: patterns})
    wait_for(lambda: 'docs' in listed(bob), 'the item')
    bob.do(member.download)
    return author, member


def share_elsewhere(client: Client, top: Path) -> set[str]:
    """The files that another group gets of this folder."""
    client.do('create_group own')
    client.do('upload_file %s own' % top)
    return listed_files(client, 'own', top.name)


def removed_line(lab: Lab, anna: Client, bob: Client) -> None:
    for number, (file, text) in enumerate([(IGNORE, '*.tmp\n'), (IGNORE, ''), (IGNORE, None),
                                           (NESTED, '*.tmp\n'), (NESTED, ''), (NESTED, None)]):
        if number == 0:
            desk, lap = computers(lab, anna, FILES)
            earlier: set[str] = set()
        old, new, sent = ('album/%s.%d' % (name, number) for name in ('old', 'new', 'sent'))
        send(desk, lap, {file: '*.%d\n' % number})
        lap.write(**{old: 'private'})
        check(share(lap) == earlier, 'the line applies')
        send(desk, lap, {file: text, sent: 'public'})
        lap.write(**{new: 'private', sent: 'edited'})
        check(share(lap) == earlier | {sent}, '%s as %r publishes nothing here' % (file, text))
        follow_advice(lap.client, old)
        check(share(lap) == earlier | {sent, old}, 'the advised line does')
        send(lap, desk, {})
        check(desk.read()[sent] == 'edited', 'a file of a version is not held back')
        send(desk, lap, {file: '', old: None})
        earlier.add(sent)
        check(share(lap) == earlier, 'the line outlasts further updates')
        check(not any(note['problem'] for note in entries(lap.client, 'unpublished')), 'no problem')


def mixed_directory(lab: Lab, anna: Client, bob: Client) -> None:
    desk, lap = computers(lab, anna, {**FILES, IGNORE: 'raw/\n*.x\nnotes\nplans\n'})
    lap.write(**{'raw/same': 'same'},
              **dict.fromkeys(['raw/own', 'raw/other', 'notes', 'plans'], 'private'))
    share(lap)
    arrived = {'raw/same', 'raw/other', 'notes', 'plans/1'}
    send(desk, lap, {IGNORE: '', 'old/1.x': '1', **dict.fromkeys(arrived, 'same')})
    check(list(lap.read().values()).count('private') == 4, 'files in the way are set aside')
    check(share(lap) == arrived | {'old/1.x'}, 'only the files that arrived are listed')
    check(not lap.client.ask('share %s club' % (lap.top / 'raw'))['ok'],
          'a directory with private and arrived files is not shared by its name')
    (lap.top / 'old').rename(lap.top / 'new')
    arrived.add('new/1.x')
    check(share(lap) == arrived, 'they stay when their directory is renamed')
    check(share_elsewhere(lap.client, lap.top) == arrived, 'and another group gets them too')


def local_edits(lab: Lab, anna: Client, bob: Client) -> None:
    desk, lap = computers(lab, anna, {**FILES, IGNORE: '*.log\n*.bak\n*.raw\n!good.raw\n'})
    lap.write(**dict.fromkeys(['a.log', 'a.bak', 'a.raw', 'good.raw'], 'text'))
    send(desk, lap, {IGNORE: '*.log\n*.bak\n!a.*\n'})
    check(share(lap) == {'good.raw'}, "an arriving '!' includes nothing; an old one stays")
    lap.write(**{IGNORE: '*.log\n!a.*\n'})
    check(share(lap) == {'good.raw', 'a.bak'}, 'a line that is deleted here ends')
    lap.write(**{IGNORE: None, 'b.bak': 'text'})
    check(share(lap) == {'good.raw', 'a.bak', 'b.bak'}, 'losing the file does not bring it back')
    lap.write(**{IGNORE: '*.log\n!a.*\n*.raw\n*.log\n'})
    share(lap)
    check(not entries(lap.client, 'unpublished', NOTE), 'writing the lines again ends the notes')


def secrets(lab: Lab, anna: Client, bob: Client) -> None:
    desk, lap = computers(lab, anna, {**FILES, IGNORE: '!.env\n!.aws\n!Thumbs.db\n', '.env': '1',
                                      '.aws/config': '2'})
    lap.write(**dict.fromkeys(['album/.env', '.aws/credentials', '.netrc', 'Thumbs.db'], 'text'))
    public = {'.env', '.aws/config', 'Thumbs.db'}
    check(share(lap) == public, "the '!' lines of a first download include no secret")
    send(lap, desk, {'.env': 'edited'})
    check(desk.read()['.env'] == 'edited', 'except those of the version')
    send(desk, lap, {IGNORE: '!.env\n!.aws\n!/.netrc\n'})
    check(share(lap) == public, 'nor do those of an update')
    follow_advice(lap.client, '.netrc')
    check(share(lap) == public | {'.netrc'}, 'the same line does if it is written here')


def keys(lab: Lab, anna: Client, bob: Client) -> None:
    desk, lap = computers(lab, anna, FILES)
    lap.write(**{'own.pem': KEY + 'own'})
    send(desk, lap, {IGNORE: '!*.pem\n', 'test.pem': KEY})
    check(share(lap) == {'test.pem'}, 'an arriving wildcard includes only the keys that arrive')
    follow_advice(lap.client, 'own.pem')
    check(share(lap) == {'test.pem', 'own.pem'}, 'the advised line includes the other')


def watched(lab: Lab, anna: Client, bob: Client) -> None:
    desk, lap = computers(lab, anna, {**FILES, IGNORE: 'album/taxes/\n'})
    lap.write(**{'album/taxes/return': 'private'})
    lap.client.do(lap.upload + ' --watch')
    lap.client.do('follow club docs')
    desk.publish(**{IGNORE: '*.tmp\n'})
    wait_for(lambda: lap.read().get(IGNORE) == '*.tmp\n', 'the update')
    lap.write(next='next')
    check('album/taxes/return' not in wait_listed(bob, 'docs', 'next'), 'a watch obeys the line')
    follow_advice(lap.client, 'album/taxes')
    wait_listed(bob, 'docs', 'album/taxes/return')
    wait_for(lambda: not entries(lap.client, 'unpublished', NOTE), 'the note to end')


def linked(lab: Lab, anna: Client, bob: Client) -> None:
    lab_top = Path(lab.path('desk', 'docs'))
    lab_top.mkdir(parents=True)
    (lab_top / IGNORE).symlink_to('patterns')
    desk, lap = computers(lab, anna, {**FILES, 'patterns': '*.raw\n'})
    lap.write(**{'a.raw': 'private'})
    share(lap)
    send(desk, lap, {'patterns': '*.tmp\n', 'b.raw': 'public'})
    check(share(lap) == {'patterns', 'b.raw'}, 'an update of the target of a link ends no line')


def additions(lab: Lab, anna: Client, bob: Client) -> None:
    author, member = member_copy(lab, anna, bob, '*.tmp\n')
    member.write(**{IGNORE: '*.tmp\nmine/\n', 'mine/passport': 'private', 'beach': 'public'})
    send(author, member, {IGNORE: '*.bak\n'})
    bob.do('share_additions club docs')
    wait_for(lambda: 'docs (+bob)' in listed(bob), 'the additions')
    check(listed_files(bob, name='docs (+bob)') == {'beach'}, 'his own line stays')
    follow_advice(bob, 'mine')
    wait_for(lambda: 'mine/passport' in listed_files(bob, name='docs (+bob)'), 'the advised line')


def moved_copy(lab: Lab, anna: Client, bob: Client) -> None:
    author, member = member_copy(lab, anna, bob, '*.raw\n')
    send(author, member, {NESTED: 'private/\n'})
    member.write(**{'own.raw': 'private', 'album/private/x': 'private'})
    send(author, member, {IGNORE: None, NESTED: None, 'sent.raw': 'public'})
    moved = member.top.rename(lab.path('moved'))
    (moved / 'album').rename(moved / 'trip')
    check(share_elsewhere(bob, moved) == {'sent.raw', 'trip/e'}, 'the lines follow a moved copy')


def second_copy(lab: Lab, anna: Client, bob: Client) -> None:
    author, member = member_copy(lab, anna, bob, '*.raw\n')
    member.write(**{'own.raw': 'private'})
    send(author, member, {IGNORE: None, 'sent.raw': 'public', 'edited.raw': 'public'})
    newest = author.publish(**{'own.raw': 'unknown'})
    wait_for(lambda: version(bob, 'docs') == newest, 'the version')
    os.mkdir(lab.path('second'))
    bob.do('download_file club docs %s/' % lab.path('second'))
    check(member.read()['own.raw'] == 'private', 'the first copy keeps its version')
    copy = Path(shutil.copytree(member.top, lab.path('copy')))
    member.write(**{'edited.raw': 'edited here'})
    arrived = {'sent.raw', 'edited.raw'}
    check(share_elsewhere(bob, member.top) == arrived, 'a namesake in another copy proves nothing')
    bob.do('upload_file %s own' % copy)
    check(listed_files(bob, 'own', 'copy') == arrived, 'nor does it in a copy of the folder')


def enclosed(lab: Lab, anna: Client, bob: Client) -> None:
    author, member = member_copy(lab, anna, bob, '*.raw\n')
    member.write(**{'album/own.raw': 'private'})
    send(author, member, {IGNORE: None, 'album/sent.raw': 'public'})
    check(share_elsewhere(bob, member.top / 'album') == {'e', 'sent.raw'},
          'they apply to a subfolder that is shared by itself')


def reverted(lab: Lab, anna: Client, bob: Client) -> None:
    author, member = member_copy(lab, anna, bob, '*.tmp\n')
    first = version(anna, 'docs')
    send(author, member, {IGNORE: '*.raw\n'})
    for computer in author, member:
        computer.write(**{'own.raw': 'private'})
    bob.do('revert club docs %s --local' % first)
    check(member.read()[IGNORE] == '*.tmp\n' and not share_elsewhere(bob, member.top),
          'revert --local ends no line')
    anna.do('revert club docs %s --only .p2pignore' % first)
    check(author.read()[IGNORE] == '*.tmp\n' and not share(author), 'nor does revert')


def restored(lab: Lab, anna: Client, bob: Client) -> None:
    desk, lap = computers(lab, anna, {**FILES, IGNORE: '!.env\n'})
    send(desk, lap, {IGNORE: '*.raw\n'})
    lap.write(**{'own.raw': 'private', '.env': 'private'})
    share(lap)
    (lap.top / IGNORE).unlink()
    lap.client.do('restore %s' % (lap.top / IGNORE))
    check(lap.read()[IGNORE] == '!.env\n' and not share(lap), 'a restored file is no edit')


def killed(lab: Lab, anna: Client, bob: Client) -> None:
    desk, lap = computers(lab, anna, {**FILES, IGNORE: '*.raw\n!.env\n'})
    lap.write(**{'own.raw': 'private', '.env': 'private'})
    newest = desk.publish(**{IGNORE: '*.tmp\n!.env\n', 'a': 'new'})
    wait_for(lambda: version(lap.client, 'docs') == newest, 'the version')
    with stopped_when(lab, lap.client, 'download_file club docs',
                      lambda: lap.read().get(IGNORE, '').startswith('*.tmp')):
        lap.client.kill()
    lap.client.start()
    lap.take()
    check(not share(lap), 'the lines are stored before the file is replaced')
    copy = Path(shutil.copytree(lap.top, lab.path('copy')))
    check(not share_elsewhere(lap.client, copy), 'and hold in a copy of the folder')


def damaged(lab: Lab, anna: Client, bob: Client) -> None:
    desk, lap = computers(lab, anna, {**FILES, IGNORE: '*.raw\n'})
    lap.write(**{'own.raw': 'private', '.env': 'private'})
    send(desk, lap, {IGNORE: '!.env\n!own.raw\n'})
    lap.client.stop()
    check(change(lap.client, 'UPDATE meta SET checksum = checksum + 1 '
                 "WHERE CAST(key AS TEXT) LIKE 'replaced lines %'") > 0, 'the row')
    lap.client.start()
    check(not share(lap), "after damage, no '!' line counts as written here")
    follow_advice(lap.client, 'own.raw')
    check(share(lap) == {'own.raw'}, 'but one that is added later does')


PARTS = (removed_line, mixed_directory, local_edits, secrets, keys, watched, linked,
         additions, moved_copy, second_copy, enclosed, reverted, restored, killed, damaged)
run(lambda: run_parts(*(part for part in PARTS if part.__name__ in sys.argv or not sys.argv[1:])))
