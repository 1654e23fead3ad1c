#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""What stays private under share, a watch and serve. Arguments name the parts to run."""
import os
import shutil
import subprocess
import sys
from collections.abc import Callable
from functools import partial
from pathlib import Path

from backloglib import run_parts
from clientlib import Client, Lab, check, run, skip_part, wait_for
from ignorelib import MODES, Folder
from placelib import fill, listed
from publishlib import contents, version
from shelllib import Shell, converse
from statuslib import entries, restart, shell
from turnlib import computers


def secrets(lab: Lab, anna: Client, bob: Client) -> None:
    hidden = '.ssh/key .gnupg/key .aws/key .kube/config .netrc .pgpass .git-credentials ' \
        '.password-store/bank .mozilla/x .config/chromium/x code/.env .env.local .ENV~ ' \
        'old/key4.db old/cert9.db'
    public = '.env.example .envoy .config/vim code/a'
    folder = Folder(anna, MODES[0], hidden + ' ' + public, '!.*\n!*/')
    folder.expect(public, 'a wildcard includes no secret')
    left_out = anna.do(MODES[0] % folder.top)[0]['left_out']
    check({one['cause'] for one in left_out} == {'secret'} and len(left_out) == 14, 'the answer')
    folder.ignore('!.env\n!/.aws/')
    folder.expect(public + ' code/.env .aws/key', 'a line that names one includes it')


def backups_and_journals(lab: Lab, anna: Client, bob: Client) -> None:
    public = 'a a~ travel-journal old~ late.db late.db-wal'
    folder = Folder(anna, MODES[0], public + ' diary diary~ diary.~2~ travel History-journal '
                    '2024/b 2024/tax.db 2024/tax.db-wal 2024/tax.db-shm gone.db-journal',
                    'diary\ntravel\nHistory\n2024/tax.db\ngone.db\n!d*~')
    (folder.top / 'History').write_bytes(b'SQLite format 3\0')
    folder.expect(public + ' 2024/b', 'they are as private as their main files')
    folder.move('2024', 'italy')
    folder.expect(public + ' italy/b', 'also after a move')
    folder.ignore('late.db\nold\n!diary~')
    public = 'a a~ travel-journal italy/b diary~'
    folder.expect(public + ' old~', 'a published one is withdrawn only with its main file')
    folder.ignore(folder.advice('still_published')[0])
    folder.expect(public, 'the advice withdraws it')


def photo_bins(mode: str, lab: Lab, anna: Client, bob: Client) -> None:
    public = 'a b c d .trashcan'
    folder = Folder(anna, mode, public + ' e f .trashed-1-g .pending-1-h .dtrash/i sub/.trash/j')
    folder.expect(public + ' e f', 'bins are left out')
    folder.move('e', '.trashed-2-e')
    (folder.top / '.library/.trash').mkdir(parents=True)
    folder.move('f', '.library/.trash/f')
    folder.expect(public, 'a move into a bin is a deletion')


def published_bin(lab: Lab, anna: Client, bob: Client) -> None:
    folder = Folder(anna, MODES[0], 'a .dtrash/files/b', '!.dtrash')
    folder.expect('a .dtrash/files/b', 'a line includes a bin')
    (folder.top / '.p2pignore').write_text('')
    folder.add('.dtrash/files/c')
    folder.expect('a .dtrash/files/b', 'nothing is withdrawn from it, and nothing added')
    folder.ignore(folder.advice('still_published')[0])
    folder.expect('a', 'status gives the line that withdraws it')
    folder.expect_no_advice('still_published')


def moved_secrets(lab: Lab, anna: Client, bob: Client) -> None:
    folder = Folder(anna, MODES[0], 'a b app/.env app/.aws/key', '!/app/.env\n!/app/.aws/')
    folder.expect('a b app/.env app/.aws/key', 'lines include two secrets')
    folder.move('app', 'web')
    folder.move('b', '.netrc')
    folder.add('web/.aws/new')
    folder.expect('a web/.env web/.aws/key', 'they move with their directory, and no others')
    folder.advice('still_published')


def served_password(lab: Lab, anna: Client, bob: Client) -> None:
    folder = Folder(anna, MODES[2], 'a box/p2ptui-password', '!/box/p2ptui-password')
    folder.expect('a box/p2ptui-password', 'a line includes it')
    folder.move('box', 'server')
    folder.add('other/p2ptui-password')
    for what in 'it moves with its directory, and no other is published', 'it stays there':
        folder.expect('a server/p2ptui-password', what)
    folder.ignore(folder.advice('still_published')[0])
    folder.expect('a', 'the advice withdraws it')


def new_patterns(lab: Lab, anna: Client, bob: Client) -> None:
    folder = Folder(anna, MODES[1], 'a album/b')
    (folder.top / '.p2pignore').unlink()
    folder.expect('a album/b', 'the first version')
    folder.ignore('*.raw')
    folder.ignore('*.xmp', 'album')
    wait_for(lambda: {'.p2pignore', 'album/.p2pignore'} <= contents(anna, 'top').keys(),
             'a watch to publish new patterns, which other computers need')


def not_utf8(lab: Lab, anna: Client, bob: Client) -> None:
    def share() -> dict[str, str]:
        return {one['path']: one['cause'] for one in anna.do(MODES[0] % folder.top)[0]['left_out']}

    old, new = (os.fsdecode(name.encode('cp1251')) for name in ('дом', 'сад'))
    folder = Folder(anna, MODES[0], 'abc мир old', '*.raw')
    folder.move('old', old)
    check(not share() and len(folder.paths()) == 3, 'ASCII patterns hold nothing back')
    folder.ignore('сад/\nлес')
    folder.add('new/diary')
    folder.move('new', new)
    check(share() == {'%E4%EE%EC': 'still_published', '%F1%E0%E4': 'not_utf8'}
          and len(folder.paths()) == 3, 'nothing is published or withdrawn')
    entry, = entries(anna, 'unpublished', 'still_published')
    check('not UTF-8' in entry['message'] and 'ignored' not in entry['message'], 'status says why')
    folder.move(new, 'огород')
    folder.ignore(folder.advice('still_published')[0])
    folder.expect('abc мир огород/diary', 'the advice affects no other name')


def home(lab: Lab, anna: Client, bob: Client) -> None:
    def share(path: Path) -> set[str]:
        anna.do(MODES[0] % path)
        return set(contents(anna, path.name))

    top = Path(fill(anna.home, dict.fromkeys(
        'a code/.gitignore .bash_history .vimrc .config/one/.b .config/two/c'.split(), 9)))
    public = {'a', 'code/.gitignore', '.vimrc', '.p2pignore'}
    (top / '.p2pignore').write_text('!.vimrc\n')
    check(share(top) == public, 'hidden entries need a line that names them')
    (top / '.p2pignore').write_text('# empty\n')
    restart(anna)
    check(share(top) == public and not entries(anna, 'unpublished', 'still_published'),
          'a published one is no secret')
    shell(anna, 'p2ptui share ~/.config/* club').check_returncode()
    check({'one', 'two'} <= listed(anna).keys() and share(top / '.config/one') == {'.b'},
          'folders below them can be shared')


def any_case(mode: str, lab: Lab, anna: Client, bob: Client) -> None:
    folder = Folder(anna, mode, 'a Private/x IMG.MOV keep.mov KEEP.mov b.RAW c/d.XMP',
                    'private/\n*.mov\n!keep.mov')
    folder.expect('a keep.mov b.RAW c/d.XMP', 'only exclusions ignore case')
    folder.ignore('*.raw')
    folder.ignore('*.xmp', 'c')
    folder.expect('a keep.mov', 'a new line withdraws')


def untidy(lab: Lab, anna: Client, bob: Client) -> None:
    private = 'lead tab noted dos/x whole sub/whole Личное/x'
    folder = Folder(anna, MODES[0], private + ' a track b.raw')
    folder.ignore(' \tlead\ntab\t\nnoted  # mine\n  dos\\x\n%s/whole\nличное/\n'
                  'track #1\n*.raw\n !b.raw\n!b.raw # mine' % folder.top)
    folder.ignore('%s/sub/whole' % folder.top, 'sub')
    folder.expect('a track', 'untidy lines exclude, and never include')
    folder.ignore('  track # too')
    folder.expect('a', 'a new one withdraws')
    anna.do(MODES[0] % folder.top.rename(lab.path('moved')))
    check(not any('whole' in path for path in contents(anna, 'moved')),
          'an absolute path still applies after a move')


def misnamed(lab: Lab, anna: Client, bob: Client) -> None:
    folder = Folder(anna, MODES[0], 'a b.raw sub/c sub/d.xmp')
    (folder.top / '.p2pignore').unlink()
    (folder.top / '.p2pignore.txt').write_text('*.raw\n')
    (folder.top / 'sub/.P2PIgnore').write_text('*.xmp\n')

    def rename(message: str) -> None:
        check(shell(anna, message.split('Rename it: ')[1]).returncode == 0, 'the advice runs')

    reply = anna.ask(MODES[0] % folder.top)
    check(not reply['ok'] and not listed(anna), 'nothing is published')
    rename(reply['error']['message'])
    folder.expect('a', 'a subfolder is frozen')
    rename(entries(anna, 'unpublished', 'bad_patterns')[0]['message'])
    folder.expect('a sub/c', 'the renamed files apply')


def withdrawn(lab: Lab, anna: Client, bob: Client) -> None:
    raw, jpg = (' '.join('%d.%s' % (n, kind) for n in range(count))
                for kind, count in (('raw', 14), ('jpg', 6)))
    folder = Folder(anna, MODES[0], raw + ' ' + jpg)
    folder.expect(raw + ' ' + jpg, 'the first version')

    def warns() -> bool:
        done = shell(anna, 'p2ptui share %s club' % folder.top)
        done.check_returncode()
        return 'most of its files' in done.stderr

    folder.ignore('*.raw')
    check(not warns() and not entries(anna, 'files_lost'), 'withdrawn files are not lost')
    check(folder.paths() == {*jpg.split(), 'step1'}, 'they are withdrawn')
    for name in jpg.split():
        (folder.top / name).write_bytes(b'\0' + name.encode())
    check(warns() and bool(entries(anna, 'files_lost')), 'damage to the rest is still reported')


def frozen(mode: str, lab: Lab, anna: Client, bob: Client) -> None:
    folder = Folder(anna, mode, 'a b c album/old album/gone')
    folder.expect('a b c album/old album/gone', 'the first version')
    (folder.top / 'album/.p2pignore').write_bytes('\u0416/\r\n'.encode('cp1251'))
    folder.expect('a b c album/old album/gone', 'the rest goes on')
    folder.add('album/new album/\u0416/x')
    (folder.top / 'album/gone').unlink()
    folder.expect('a b c album/old album/gone', 'nothing below it changes')
    check('iconv' in entries(anna, 'unpublished', 'bad_patterns')[0]['message'], 'the cause')
    (folder.top / 'album/.p2pignore').write_text('\u0416/\n', 'utf-8')
    folder.expect('a b c album/old album/new', 'a converted file')
    folder.expect_no_advice('bad_patterns')


def broken_link(mode: str, lab: Lab, anna: Client, bob: Client) -> None:
    folder = Folder(anna, mode, 'a b.raw', '*.raw')
    folder.expect('a', 'the first version')
    (folder.top / '.p2pignore').unlink()
    (folder.top / '.p2pignore').symlink_to('../gone')
    entry = wait_for(lambda: entries(anna, 'stalled', 'error'), 'an entry in status')[0]
    check(entry['problem'] and 'broken link' in entry['message'], 'a problem that names the cause')
    (folder.top / '.p2pignore').unlink()
    folder.ignore('*.raw')
    folder.expect('a', 'publishing goes on')


def slow_save(mode: str, lab: Lab, anna: Client, bob: Client) -> None:
    """A scan meets a .p2pignore that a program has emptied, and not yet written again."""
    folder = Folder(anna, mode, 'a b.raw album/c album/d.xmp', '*.raw')
    folder.ignore('*.xmp', 'album')
    folder.expect('a album/c', 'the first version')
    with open(folder.top / '.p2pignore', 'w') as top, \
            open(folder.top / 'album/.p2pignore', 'w') as nested:
        folder.expect('a album/c', 'the last patterns apply while the files are open')
        top.write('*.raw\n')
        nested.write('# empty\n')
    folder.expect('a album/c album/d.xmp', 'the new ones apply afterwards')


def linked_save(lab: Lab, anna: Client, bob: Client) -> None:
    """The same for a .p2pignore that is a symbolic link."""
    folder = Folder(anna, MODES[0], 'a b.raw', '*.raw')
    target = (folder.top / '.p2pignore').rename(lab.path('patterns'))
    (folder.top / '.p2pignore').symlink_to(target)
    folder.expect('a', 'the first version')
    with open(target, 'w'):
        folder.expect('a', 'the last patterns apply while the target is open')
    folder.expect('a b.raw', 'the empty file ends them afterwards')


def enclosing_save(lab: Lab, anna: Client, bob: Client) -> None:
    """The same for the .p2pignore of a directory above, which is not shared."""
    folder, file = Folder(anna, MODES[0], 'a b.raw'), Path(lab.path('.p2pignore'))
    file.write_text('*.raw\n')
    folder.expect('a', 'the first version')
    with open(file, 'w'):
        folder.expect('a', 'the last patterns apply while the file is open')
        file.unlink()
    folder.expect('a', 'and while it is missing')
    file.touch()
    folder.expect('a b.raw', 'an empty file ends them')


def remote_save(lab: Lab, anna: Client, bob: Client) -> None:
    """The writer is on the server of a file system, so this side cannot see it."""
    server, top = Path(lab.path('server')), Path(lab.path('top'))
    server.mkdir()
    top.mkdir()
    if shutil.which('bindfs') is None or subprocess.call(
            ['bindfs', '--no-allow-other', '-o', 'direct_io,attr_timeout=0', server, top]) != 0:
        skip_part('this needs bindfs, and the right to mount')
        return
    try:
        folder = Folder(anna, MODES[0], 'a b.raw album/c album/d.xmp', '*.raw')
        folder.ignore('*.xmp', 'album')
        folder.expect('a album/c', 'the first version')
        for text in '', '#' * 4095 + '\n':
            for directory in server, server / 'album':
                (directory / '.p2pignore').write_text(text)
            folder.expect('a album/c', 'a save has stopped after %d bytes' % len(text))
        notes = entries(anna, 'unpublished', 'lost_patterns')
        check(len(notes) == 2 and all('add a comment' in note['message'] for note in notes),
              'status says how to end the patterns')
        folder.ignore('# no patterns')
        folder.expect('a b.raw album/c', 'the advice')
    finally:
        subprocess.run(['fusermount', '-uz', top] if os.geteuid() else ['umount', '-l', top],
                       check=False)


def never_replaced(lab: Lab, anna: Client, bob: Client) -> None:
    desk, lap = computers(lab, anna, {'a': 'a', '.p2pignore': 'private\n'})
    first, text = version(anna, 'docs'), '\u0416/\r\n'.encode('cp1251')
    (desk.top / '.p2pignore').write_bytes(text)
    lap.publish(b='b')
    desk.take()
    check((desk.top / 'b').exists(), 'an update goes on')
    check('iconv' in anna.refused('revert club docs ' + first, 'invalid')
          and (desk.top / '.p2pignore').read_bytes() == text, 'a revert leaves the file alone')
    check(contents(anna, 'docs').keys() == {'a', 'b', '.p2pignore'}, 'and publishes nothing')


def enclosing(lab: Lab, anna: Client, bob: Client) -> None:
    def share(name: str) -> set[str]:
        anna.do(MODES[0] % (folder.top / name))
        return contents(anna, Path(name).name).keys() - {'.p2pignore'}

    folder = Folder(anna, MODES[0], 'a trip/b trip/old.raw trip/private/x private/c.raw',
                    'private/')
    check(share('trip') == {'b', 'old.raw'}, 'the patterns of a directory that is not shared')
    folder.ignore('*.raw')
    folder.expect('a trip/b', 'the album')
    folder.add('trip/new.raw trip/private/x trip/mine.raw')
    folder.ignore('!mine.raw', 'trip')
    check(share('trip') == {'b', 'old.raw', 'mine.raw'}, 'only new files are held back')
    user = Shell(lab, 'anna')
    converse(user.program + ['share', str(folder.top / 'private'), 'club'], user.home,
             user.environment, {'anyway': 'y'}, ending=rb'\] ')
    check(share('private') == {'c.raw'}, 'the patterns lapse in an ignored directory')
    check(anna.do(MODES[2] % (folder.top / 'trip'))['files'] == '2', 'serve obeys them too')


def renamed(mode: str, lab: Lab, anna: Client, bob: Client) -> None:
    folder = Folder(anna, mode, 'a b c 2024/d 2024/taxes/x drafts/e inbox/f.jpg inbox/g.jpg '
                    'album/day/h.raw', '2024/taxes/\n/drafts/\n/inbox/*.jpg')
    folder.ignore('*.raw', 'album')
    folder.expect('a b c 2024/d', 'the first version')
    for old, new in ('2024', 'italy'), ('drafts', 'chapter'), ('inbox/f.jpg', 'f.jpg'):
        folder.move(old, new)
    public = 'a b c italy/d chapter/e f.jpg'
    folder.expect(public, 'only the entries that were moved themselves')
    check(folder.advice('moved_private') == ['!/italy/taxes'], 'the remedy names only this entry')
    restart(anna)
    folder.add('2024/taxes/y')
    folder.move('inbox', 'old')
    folder.move('album/day', 'day')
    folder.expect(public, 'a wildcard, a nested pattern, and a path that is used again')
    folder.ignore('!/italy/taxes')
    (folder.top / 'album/.p2pignore').write_text('')
    folder.expect(public + ' italy/taxes/x day/h.raw', 'the remedies')


def namesake_with_patterns(mode: str, lab: Lab, anna: Client, bob: Client) -> None:
    folder = Folder(anna, mode, 'inbox/a inbox/trip/b inbox/trip/tax')
    folder.ignore('trip/tax', 'inbox')
    folder.expect('inbox/a inbox/trip/b', 'the pattern hides it')
    folder.move('inbox/trip', 'trip')
    folder.move('inbox', 'old')
    folder.expect('old/a trip/b', 'it stays private out of reach of its pattern')
    folder.add('inbox/c')
    folder.ignore('*.tmp', 'inbox')
    folder.expect('old/a trip/b inbox/c', 'the patterns of a namesake are no edit')


def one_note(lab: Lab, anna: Client, bob: Client) -> None:
    folder = Folder(anna, MODES[1], 'a b c 2024/d 2024/taxes/x', '2024/taxes/')
    folder.expect('a b c 2024/d', 'the first version')
    (folder.top / 'old').mkdir()
    folder.move('2024', 'old/2024')
    folder.add('old/2024/taxes/y')
    folder.expect('a b c old/2024/d', 'a move into a new directory')
    folder.advice('moved_private')
    check(len(entries(anna, 'unpublished', 'moved_private')) == 1, 'no note for a file inside')


def renamed_unseen(lab: Lab, anna: Client, bob: Client) -> None:
    folder = Folder(anna, MODES[0], 'a b c d 2024/e album/f.raw')
    folder.ignore('*.raw', 'album')
    folder.expect('a b c d 2024/e', 'the first version')
    folder.add('2024/taxes/x')
    folder.ignore('2024/taxes/')
    folder.move('2024', 'italy')
    (folder.top / 'album/.p2pignore').unlink()
    folder.move('album', 'trip')
    folder.expect('a b c d italy/e', 'a pattern that no share has applied')
    anna.do(MODES[0] % shutil.copytree(folder.top, lab.path('copy')))
    check(contents(anna, 'copy').keys() == contents(anna, 'top').keys(), 'a copy inherits it all')


def carried(mode: str, lab: Lab, anna: Client, bob: Client) -> None:
    old = Path(lab.path('old'))
    fill(str(old), dict.fromkeys('a b c 2024/d 2024/taxes/x trip/day/e trip/day/f.raw'.split(), 9))
    (old / '.p2pignore').write_text('2024/taxes/\n*.raw\n')
    anna.do('create_group family')
    anna.do('upload_file %s family' % old)
    folder = Folder(anna, mode, 'a')
    folder.expect('a', 'the first version')
    (old / '2024').rename(folder.top / 'italy')
    (old / 'trip').rename(folder.top / 'trip')
    fill(str(old), {'2024/taxes/y': 9})
    anna.do('upload_file %s family' % old)
    folder.expect('a italy/d trip/day/e', 'directories from another folder')
    folder.ignore('!*.raw')
    folder.expect('a italy/d trip/day/e trip/day/f.raw', 'a ! line')
    folder.ignore(*folder.advice('moved_private'))
    folder.expect('a italy/d italy/taxes/x trip/day/e trip/day/f.raw', 'the advice')


def carried_alone(lab: Lab, anna: Client, bob: Client) -> None:
    folder = Folder(anna, MODES[0], 'a b c 2024/d 2024/taxes/x', '2024/taxes/')
    folder.expect('a b c 2024/d', 'the first version')
    (folder.top / '2024').rename(lab.path('italy'))
    anna.do(MODES[0] % lab.path('italy'))
    check(contents(anna, 'italy').keys() == {'d'}, 'a directory that is shared by itself')
    (folder.top / '.p2pignore').write_text('')
    anna.do(MODES[0] % lab.path('italy'))
    check(contents(anna, 'italy').keys() == {'d', 'taxes/x'}, 'its former pattern is removed')


def reused(lab: Lab, anna: Client, bob: Client) -> None:
    folder = Folder(anna, MODES[0], 'a.tex a.pdf', '*.pdf')
    folder.expect('a.tex', 'the first item')
    for path in folder.top.iterdir():
        path.unlink()
    folder.add('invoice.pdf b')
    anna.do(MODES[0] % folder.top + ' --as bills')
    check(contents(anna, 'bills').keys() == {'invoice.pdf', 'b'}, 'an emptied folder is a new one')


def other_group(mode: str, lab: Lab, anna: Client, bob: Client) -> None:
    folder = Folder(anna, mode, 'a')
    anna.do('create_group family')
    bob.do('join_group family')
    anna.do('accept_request family bob')
    wait_for(lambda: bob.ask('list_files family')['ok'], 'the membership')
    baby = fill(lab.path('baby'), {'bath': 7, 'bed': 8})
    for path in baby, baby + '/bath':
        bob.do('upload_file %s family' % path)
        anna.do('download_file family %s %s/' % (Path(path).name, folder.top))
    folder.expect('a', 'downloads stay out')


def link_left(mode: str, lab: Lab, anna: Client, bob: Client) -> None:
    folder = Folder(anna, mode, 'a b c films/1 films/2')
    folder.expect('a b c films/1 films/2', 'the first version')
    anna.stop()
    (folder.top / 'films').rename(lab.path('films'))
    (folder.top / 'films').symlink_to(lab.path('films'))
    anna.start()
    folder.expect('a b c films/1 films/2', 'the files stay published')
    if mode == MODES[0]:
        bob.do('follow club top')
        wait_for(lambda: any('--exclude' in entry['message']
                             for entry in entries(bob, 'stalled', 'no_holder')), "bob's advice")
        bob.do('follow club top --exclude films')
        wait_for(lambda: not entries(bob, 'stalled'), 'that advice to work')
    folder.ignore(*folder.advice('replaced_by_link'))
    folder.expect('a b c', 'the advice withdraws them')
    folder.expect_no_advice('replaced_by_link')


def updated(lab: Lab, anna: Client, bob: Client) -> None:
    desk, lap = computers(lab, anna, {'a': 'a', 'b': 'b', 'raw/1': '1', '.p2pignore': '#\n'})
    desk.write(**{'.env': 'of the desk'})
    lap.publish(**{'.p2pignore': 'raw/\n!.env\n', '.env': 'of the laptop', 'b': None})
    desk.take()
    check('raw/1' in desk.read() and 'b' not in desk.read(), 'what was withdrawn is not deleted')
    desk.publish()
    check(contents(anna, 'docs').keys() == {'a', '.env', '.p2pignore'}, 'a secret moved aside')


PARTS: dict[str, list[Callable[[Lab, Client, Client], None]]] = {
    **{part.__name__: [part]
       for part in (secrets, never_replaced, enclosing, renamed_unseen, carried_alone,
                    one_note, reused, updated, untidy, misnamed, withdrawn,
                    backups_and_journals, published_bin, not_utf8, home, linked_save, remote_save,
                    enclosing_save, moved_secrets, served_password, new_patterns)},
    'photo_bins': [partial(photo_bins, mode) for mode in MODES[:2]],
    'broken_link': [partial(broken_link, mode) for mode in MODES[1:]],
    **{part.__name__: [partial(part, mode) for mode in MODES]
       for part in (any_case, frozen, renamed, namesake_with_patterns, carried, other_group,
                    link_left, slow_save)}}
run(lambda: run_parts(*(part for name in sys.argv[1:] or PARTS for part in PARTS[name])))
