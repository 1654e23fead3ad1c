#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A link to a path inside an item: what it survives, and when the user is warned of a change."""
import shutil
from pathlib import Path

from backloglib import run_parts
from clientlib import Client, Lab, check, run, wait_for
from linklib import ended, get, gives, write
from publishlib import version
from statuslib import entries, restart, shell

Link = dict[str, str]


def fill(top: Path, texts: dict[str, str]) -> Path:
    for name, text in texts.items():
        write(top / name, text)
    return top


def share(client: Client, top: Path) -> bool:
    """Whether the answer warns of a link."""
    reply = client.ask('upload_file %s club' % top)
    check(reply['ok'], 'shared ' + top.name)
    return 'link_changed' in reply.get('warnings', [])


def link(client: Client, words: str) -> Link:
    return client.do('link club %s --local' % words)


def noted(client: Client) -> set[str]:
    return {note['argv'][1] for note in entries(client, 'link_changed') if not note['problem']}


def missed_versions(lab: Lab, anna: Client, bob: Client) -> None:
    top = fill(Path(lab.path('album')), {
        'all/1': 'one', 'all/2': 'two', 'best/1': 'one', 'best/empty': '', 'cover': 'one',
        'rota': 'monday', 'blank': 'to be filled', 'twin/a': 'twin', 'twin/b': 'twin',
        'offer': 'first offer', 'chosen/1': 'one', 'renamed/1': 'one', 'plan': 'plan'})
    share(anna, top)
    good = {text: link(bob, 'album/' + path) for text, path in (
        ('one', 'cover'), ('friday', 'rota'), ('', 'blank'), ('new a', 'twin/a'))}
    best, *bad = (link(bob, 'album/' + path)
                  for path in ('best', 'offer', 'chosen', 'renamed', 'plan'))
    bob.stop()
    (top / 'offer').rename(top / 'old offer')
    (top / 'renamed/1').rename(top / 'renamed/2')
    (top / 'plan').unlink()
    share(anna, fill(top, {'rota': 'tuesday'}))
    share(anna, fill(top, {'rota': 'friday', 'blank': '', 'twin/a': 'new a', 'twin/b': 'new b',
                           'offer': 'second offer', 'chosen/1': 'two', 'plan/secret': 'secret'}))
    bob.start()
    for one in bad:
        wait_for(lambda: ended(bob, one), 'the end of the link to ' + one['name'])
    for text, one in good.items():
        wait_for(lambda: get(one['url'])[::2] == (200, text.encode()), 'the file ' + one['name'])
    wait_for(lambda: gives(best, '1', 'one'), 'an unchanged folder of copies')
    check(not noted(bob), 'links that survive need no note')


def next_version(lab: Lab, anna: Client, bob: Client) -> None:
    top = fill(Path(lab.path('studio')), {
        'delivery/1': 'Meier', 'work/1': 'one', 'work/2': 'two', 'work/3': 'three',
        'best/2': 'two', 'rota': 'monday'})
    share(anna, top)
    own, his = (link(client, 'studio/delivery') for client in (anna, bob))
    for path in 'work', 'best', 'rota':
        link(anna, 'studio/' + path)
    check(not share(anna, fill(top, {'rota': 'friday', 'work/4': 'four', 'delivery/2': 'more'}))
          and not noted(anna), 'edits and additions are no reason to warn')
    wait_for(lambda: gives(his, '2', 'more'), "that version at Bob's link")

    (top / 'delivery').rename(top / 'done')
    write(top / 'delivery/1', 'Schulz')
    answer = shell(anna, 'p2ptui share %s club' % top)
    check(answer.returncode == 0 and 'unlink ' + own['id'] in answer.stderr
          and gives(own, '1', 'Schulz'), 'the link goes on, and share names it')
    check(noted(anna) == {own['id']}, 'so does status')
    wait_for(lambda: noted(bob) == {his['id']}, 'a note for the other member, without a request')
    check(not share(anna, fill(top, {'rota': 'sunday'})), 'share warns only once')
    restart(anna)
    check(noted(anna) == {own['id']}, 'the note outlasts versions and a restart')
    note, = entries(anna, 'link_changed')
    check(shell(anna, 'p2ptui ' + note['command']).returncode == 0 and ended(anna, own)
          and not noted(anna), 'its command ends the link and the note')

    newest = version(anna, 'studio')
    wait_for(lambda: version(bob, 'studio') == newest and gives(his, '1', 'Schulz'),
             "the newest version at Bob's link")
    bob.do('dismiss ' + entries(bob, 'link_changed')[0]['id'])
    check(not noted(bob), 'the note can be dismissed')
    share(anna, fill(top, {'delivery/1': 'Weber'}))
    wait_for(lambda: noted(bob) == {his['id']}, 'a new note for a new change')


def upload_folder(lab: Lab, anna: Client, bob: Client) -> None:
    top = fill(Path(lab.path('party')), {'inbox/1': 'one', 'list': 'list'})
    share(anna, top)
    inbox = link(anna, 'party/inbox --upload')
    (top / 'inbox/1').rename(top / '1')
    check(not share(anna, top), 'an upload folder may be emptied')
    check(get(inbox['url'] + 'Guest/2', method='PUT', body=b'two').status == 201
          and not share(anna, top) and not noted(anna), 'and filled by guests')
    shutil.rmtree(top / 'inbox')
    check(share(anna, fill(top, {'inbox/3': 'private'})) and noted(anna) == {inbox['id']},
          'but other files in its place are reported')
    anna.do('dismiss ' + entries(anna, 'link_changed')[0]['id'])
    (top / 'inbox/3').unlink()
    check(not share(anna, fill(top, {'drafts/1': 'draft'})), 'emptied again')
    (top / 'drafts').replace(top / 'inbox')
    check(share(anna, top) and noted(anna) == {inbox['id']},
          'a folder that replaces the emptied one is reported too')


run(lambda: run_parts(missed_versions, next_version, upload_folder))
