#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A link to a path inside an item: which changes it survives, and which end it."""
import io
import shutil
import zipfile
from pathlib import Path

from backloglib import run_parts
from clientlib import Client, Lab, check, run, wait_for
from linklib import ended, get, gives, is_refused, write
from placelib import listed
from statuslib import restart

Link = dict[str, str]


def fill(top: Path, texts: dict[str, str]) -> Path:
    for name, text in texts.items():
        write(top / name, text)
    return top


def share(client: Client, top: Path) -> bool:
    """Whether the answer says that a link has ended."""
    reply = client.ask('upload_file %s club' % top)
    check(reply['ok'], 'shared ' + top.name)
    return 'link_ended' in reply.get('warnings', [])


def link(client: Client, words: str) -> Link:
    return client.do('link club %s --local' % words)


def missed_versions(lab: Lab, anna: Client, bob: Client) -> None:
    top = fill(Path(lab.path('album')), {
        'all/1': 'one', 'all/2': 'two', 'best/1': 'one', 'best/empty': '', 'cover': 'one',
        'rota': 'monday', 'blank': 'to be filled', 'twin/a': 'twin', 'twin/b': 'twin',
        'offer': 'first offer', 'chosen/1': 'one', 'renamed/1': 'own', 'plan': 'plan',
        'client/1': 'Meier'})
    share(anna, top)
    good = {text: link(bob, 'album/' + path) for text, path in (
        ('one', 'cover'), ('friday', 'rota'), ('', 'blank'), ('new a', 'twin/a'))}
    best, chosen, renamed, twin, *bad = (link(bob, 'album/' + path) for path in (
        'best', 'chosen', 'renamed', 'twin', 'offer', 'plan', 'client'))
    bob.stop()
    (top / 'offer').rename(top / 'old offer')
    (top / 'renamed/1').rename(top / 'renamed/2')
    (top / 'client').rename(top / 'done')
    (top / 'plan').unlink()
    share(anna, fill(top, {'rota': 'tuesday'}))
    share(anna, fill(top, {'rota': 'friday', 'blank': '', 'twin/a': 'new a', 'twin/b': 'new b',
                           'offer': 'second offer', 'chosen/1': 'two', 'plan/secret': 'secret',
                           'client/1': 'Schulz'}))
    bob.start()
    for one in bad:
        wait_for(lambda: ended(bob, one), 'the end of the link to ' + one['name'])
    for text, one in good.items():
        wait_for(lambda: get(one['url'])[::2] == (200, text.encode()), 'the file ' + one['name'])
    wait_for(lambda: gives(best, '1', 'one'), 'an unchanged folder of copies')
    check(gives(chosen, '1', 'two') and gives(twin, 'a', 'new a') and gives(renamed, '2', 'own'),
          'files may all be edited, or renamed within their folder')


def next_version(lab: Lab, anna: Client, bob: Client) -> None:
    top = fill(Path(lab.path('studio')), {
        'delivery/1': 'Meier', 'delivery/logo': 'logo', 'work/1': 'one', 'work/2': 'two',
        'work/3': 'three', 'best/2': 'two', 'rota': 'monday', 'scan': 'bill', 'old scan': 'old',
        'day/monday': 'monday menu', 'day/.p2pignore': '*.raw'})
    share(anna, top)
    own, his = (link(client, 'studio/delivery') for client in (anna, bob))
    work, best, rota, scan, day = (link(anna, 'studio/' + path)
                                   for path in ('work', 'best', 'rota', 'scan', 'day'))
    check(not share(anna, fill(top, {'rota': 'friday', 'work/4': 'four', 'best/2': 'cropped',
                                     'delivery/2': 'more', 'copy of scan': 'bill'})),
          'edits, additions and copies end no link')
    wait_for(lambda: gives(his, '2', 'more'), "that version at Bob's link")
    restart(anna)
    (top / 'work/1').rename(top / '1')
    check(not share(anna, fill(top, {'scan': 'paid bill'})) and gives(scan, '', 'paid bill')
          and gives(work, '4', 'four') and gives(best, '2', 'cropped')
          and gives(rota, '', 'friday'), 'nor does the edit of a copied file, or moving a few')

    (top / 'delivery').rename(top / 'done')
    check(share(anna, fill(top, {'delivery/1': 'Schulz', 'delivery/logo': 'logo'}))
          and ended(anna, own), "a folder's link ends when another takes its name")
    wait_for(lambda: ended(bob, his), "the end of the other member's link")
    (top / 'scan').replace(top / 'old scan')
    check(share(anna, fill(top, {'scan': 'passport'})) and ended(anna, scan), "so does a file's")
    (top / 'day/monday').unlink()
    check(share(anna, fill(top, {'day/tuesday': 'private'})) and ended(anna, day),
          'a link ends when none of its files remains')


def whole_item(lab: Lab, anna: Client, bob: Client) -> None:
    top = fill(Path(lab.path('handout')), {str(n): 'page %d' % n for n in range(100)})
    share(anna, top)
    made = link(anna, 'handout')
    for number in set(range(100)) - {57}:
        (top / str(number)).unlink()
    check(not share(anna, top) and gives(made, '57', 'page 57'), 'one file of many keeps a link')
    (top / '57').unlink()
    check(share(anna, fill(top, {'marks': 'private'})) and ended(anna, made), 'none does not')


def upload_folder(lab: Lab, anna: Client, bob: Client) -> None:
    def upload(name: str) -> bool:
        return get(inbox['url'] + 'Guest/' + name, method='PUT', body=name.encode()).status == 201
    top = fill(Path(lab.path('party')), {'inbox/1': 'one', 'inbox/2': 'two', 'inbox/3': 'three'})
    share(anna, top)
    inbox = link(anna, 'party/inbox --upload')
    for names in '12', '3':
        for name in names:
            (top / 'inbox' / name).rename(top / name)
        check(not share(anna, top), 'an upload folder may be emptied')
    check(upload('4'), 'and takes files then')
    restart(anna)
    check(not share(anna, top), "a guest's file keeps the link, also after a restart")
    (top / 'inbox/Guest').rename(top / 'sorted')
    check(upload('5') and not share(anna, top), 'it may be emptied and filled in one version')
    shutil.rmtree(top / 'inbox/Guest')
    check(not share(anna, fill(top, {'drafts/1': 'draft'})), 'emptied again')
    (top / 'drafts').replace(top / 'inbox')
    check(share(anna, top) and ended(anna, inbox), 'a folder that takes its place ends the link')


def ignore_files(lab: Lab, anna: Client, bob: Client) -> None:
    top = fill(Path(lab.path('family')), {
        '.p2pignore': 'divorce/', '1': 'one', 'a/b/.p2pignore': 'affair/', 'a/b/2': 'two',
        'bare/.p2pignore': 'will'})
    share(anna, top)
    item, inner, group = (link(anna, path) for path in ('family', 'family/a', ''))
    for made, start in (item, 'a/'), (inner, ''), (group, 'family/a/'):
        url = made['url']
        with zipfile.ZipFile(io.BytesIO(get(url + '?zip').body)) as archive:
            names = ' '.join(archive.namelist())
        page = get(url + start + 'b/').body
        check('b/2' in names and 'p2pignore' not in names and b'"2"' in page.replace(b'./', b'')
              and b'p2pignore' not in page and is_refused(made, start + 'b/.p2pignore'),
              'no .p2pignore in the ZIP, the page or at its URL')
    check(is_refused(item, '.p2pignore') and b'bare' not in get(item['url']).body, 'nor at the top')
    page = get(group['url']).body.decode()
    check(page.count('2 files · 6') == 2 and '5 files' not in page,
          "nor in the totals of a group's page")
    anna.refused('link club family/.p2pignore --local', 'invalid')
    anna.do('links')  # her last command gives the exit status


def replaced_by_author(lab: Lab, anna: Client, bob: Client) -> None:
    """Bob has only the manifests to tell an edit from other files of the same names."""
    def replace(place: str, *names: str) -> None:
        top = fill(Path(lab.path(place)), {'scan': place, 'deck/text': place, 'memo': place})
        for name in names:
            anna.do('upload_file %s club --replace' % (top / name))
    replace('one', 'scan', 'deck', 'memo')
    scan, deck, memo = (link(bob, name) for name in ('scan', 'deck', 'memo'))
    replace('two', 'scan', 'deck')
    wait_for(lambda: ended(bob, scan) and ended(bob, deck), 'the end of both links')
    scan = link(bob, 'scan')
    bob.do('links')  # his last command gives the exit status
    bob.stop()
    replace('two', 'memo')
    for text in 'edited', 'edited again':
        for name in 'scan', 'memo':
            anna.do('upload_file %s club --replace' % write(Path(lab.path('two', name)), text))
    bob.start()
    wait_for(lambda: ended(bob, memo), 'the end of a link that missed the replacement')
    wait_for(lambda: gives(scan, '', 'edited again'), 'a link that was made after it')


def item_renamed(lab: Lab, anna: Client, bob: Client) -> None:
    top = fill(Path(lab.path('desk')), {'scan': 'bill', 'card/IMG_1': 'party', 'plan': 'monday'})
    names = 'scan', 'card', 'plan'
    for name in names:
        share(anna, top / name)
    links = {maker: [link(maker, name) for name in names] for maker in (anna, bob)}
    for name, new in zip(names, ('for plumber', 'party', 'plan.bak')):
        (top / name).rename(top / new)
    fill(top, {'scan': 'passport', 'card/IMG_1': 'rash', 'plan': 'tuesday'})
    check([share(anna, top / name) for name in names] == [True, True, False],
          'a renamed item ends its link, but a backup does not')
    for maker, (scan, card, plan) in links.items():
        wait_for(lambda m=maker, a=scan, b=card: ended(m, a) and ended(m, b), 'the end of both')
        wait_for(lambda one=plan: gives(one, '', 'tuesday'), 'the edit')


def saved_with_backup(lab: Lab, anna: Client, bob: Client) -> None:
    """A single item, a file in a folder and a served file follow the same rule."""
    saves = {'house.blend': 'house.blend1', 'photo.jpg': 'photo.jpg_original', 'plan': 'plan.bak'}
    renames = {'film.mp4': 'holiday.mp4', 'scan': 'scan1'}
    names = saves | renames
    single, folder, served = (
        fill(Path(lab.path(top)), {prefix + name: top + name for name in names})
        for top, prefix in (('single', 'a-'), ('many', 'b-'), ('served', 'c-')))

    def publish() -> None:
        for path in folder, *(single / ('a-' + name) for name in names):
            share(anna, path)
    publish()
    anna.do('serve %s club' % served)
    links = [(top / (prefix + name), prefix + names[name], name in saves,
              link(anna, item + prefix + name)) for name in names for top, item, prefix in (
                  (single, '', 'a-'), (folder, 'many/', 'b-'), (served, '', 'c-'))]
    for path, backup, _, _ in links:
        path.rename(path.with_name(backup))
        write(path, 'new ' + path.name)
    publish()
    for path, _, is_save, made in links:
        wait_for(lambda: gives(made, '', 'new ' + path.name) if is_save else ended(anna, made),
                 'the link to %s to %s' % (path.name, 'go on' if is_save else 'end'))

    top = fill(Path(lab.path('shoot')), {'1': 'party'})
    share(anna, top)
    made = link(anna, 'shoot')
    top.rename(lab.path('shoot.bak'))
    check(share(anna, fill(top, {'1': 'rash'})) and ended(anna, made), 'a folder has no backup')


def served_name_reused(lab: Lab, anna: Client, bob: Client) -> None:
    top = fill(Path(lab.path('tray')), {'scan': 'bill', 'fax': 'offer', 'log': 'monday'})
    anna.do('serve %s club' % top)
    scan, fax, log = (link(bob, name) for name in ('scan', 'fax', 'log'))
    group = link(anna, '')
    (top / 'scan').rename(top / 'for plumber')
    with open(top / 'scan', 'w', encoding='ascii') as scanner:
        scanner.write('passport')
        scanner.flush()
        wait_for(lambda: 'for plumber' in listed(anna), 'the new name')
        anna.stop()
    (top / 'fax').rename(top / 'sent')
    fill(top, {'fax': 'contract', '.saving': 'tuesday'})
    (top / '.saving').replace(top / 'log')
    anna.start()
    wait_for(lambda: ended(bob, scan) and ended(bob, fax), 'the end of the links to renamed files')
    wait_for(lambda: gives(log, '', 'tuesday') and gives(group, 'log', 'tuesday'), 'an edited file')
    check(is_refused(group, 'scan') and is_refused(group, 'fax'), "they leave a group's link too")


run(lambda: run_parts(missed_versions, next_version, whole_item, upload_folder, ignore_files,
                      replaced_by_author, item_renamed, saved_with_backup, served_name_reused))
