#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""`wait` and `share` succeed only when that is true, and their advice settles each failure."""
import os
import re
import shlex
from pathlib import Path

from advicelib import Friends
from backloglib import run_parts
from clientlib import (AS_OTHERS, Client, HomeLab, Lab, check, restart_without_privileges, run,
                       wait_for)
from placelib import tree
from publishlib import contents


def save(top: Path, *names: str) -> None:
    for name in names:
        (top / name).parent.mkdir(parents=True, exist_ok=True)
        with open(top / name, 'ab') as f:
            f.write(os.fsencode(name) + b'\n')


def start(lab: Lab, anna: Client, bob: Client, how: str = 'share %s club') -> Path:
    top = Path(lab.path('album'))
    save(top, *('%d.jpg' % n for n in range(20)))
    anna.do(how % top)
    bob.do('follow club --hidden --into ' + bob.home)
    return top


def fails(client: Client, *names: str, line: str = 'wait club album') -> str:
    reply = client.ask(line)
    check(not reply['ok'] and all(name in reply['error']['message'] for name in names),
          '%s fails, and names %s: %s' % (line, names, reply))
    return reply['error']['message']


def add_lines(advice: str, prefix: str = '') -> None:
    found = re.findall(r'add ("/.*?") to (/\S+/\.p2pignore)', advice)
    check(found and 'without quotes' in advice, 'it gives lines: ' + advice)
    for lines, path in found:
        with open(path, 'a') as f:
            f.writelines(prefix + line + '\n' for line in re.findall(r'"(.*?)"', lines))


def run_command(client: Client, advice: str) -> None:
    client.do(re.findall(r"run '(share .*?)'", advice)[0])


def changes(lab: Lab, anna: Client, bob: Client) -> None:
    top = start(lab, anna, bob)
    for name, change in (('new/1.jpg', lambda: save(top, 'new/1.jpg')),
                         ('1.jpg', lambda: save(top, '1.jpg')),
                         ('2.jpg', (top / '2.jpg').unlink),
                         ('4.jpeg', lambda: (top / '4.jpg').rename(top / '4.jpeg'))):
        change()
        version = anna.do('list_files club')[0]['hash']
        advice = fails(anna, name)
        check(anna.do('list_files club')[0]['hash'] == version, 'wait publishes nothing')
        run_command(anna, advice)
        anna.do('wait club album')
        check(tree(bob.home + '/album') == tree(str(top)), 'then Bob has it all')
    save(top, '1.jpg~', '.1.jpg.swp', 'Thumbs.db', 'new/.DS_Store')
    os.mkfifo(top / 'pipe')
    (top / 'outside').symlink_to(lab.dir)
    anna.do('wait club album')
    (top / '3.jpg').unlink()
    (top / '3.jpg').symlink_to(lab.config)
    fails(anna, '3.jpg', line='share %s club' % top)
    fails(anna, '3.jpg')
    bob.do('get club album')
    top.rename(lab.path('moved'))
    fails(anna, str(top), 'forget')
    anna.do('forget club album')
    anna.do('wait club album --copies 1')


def during_the_wait(lab: Lab, anna: Client, bob: Client) -> None:
    top = Path(lab.path('album'))
    save(top, '1.jpg', 'pipe.jpg')
    os.mkfifo(top / 'pipe')
    anna.do('share %s club' % top)
    anna.send('wait club album')
    wait_for(lambda: 'Not published' in anna.log(), 'the first look at the folder')
    save(top, 'late.jpg')
    bob.do('get club album')
    reply = anna.answer()
    check(not reply['ok'] and 'late.jpg' in reply['error']['message'], 'it looks again: %s' % reply)
    anna.do('list')  # its last command gives the exit status


def private(lab: Lab, anna: Client, bob: Client) -> None:
    top = start(lab, anna, bob, 'share %s club --watch')
    save(top, '.notes/a', '.odd [1]*', '.ssh/id_rsa')
    advice = fails(anna, '.notes', '.odd', '.ssh')
    add_lines(advice)
    run_command(anna, advice)
    anna.do('wait club album')
    check([name for name in tree(bob.home + '/album') if name[0] == '.'] == ['.p2pignore'],
          'the advice publishes none of them')
    save(top, '.env')
    advice = fails(anna, '.env', 'begins with !')
    add_lines(advice, '!')
    run_command(anna, advice)
    save(top, '.hidden')
    run_command(anna, fails(anna, '.hidden'))
    anna.do('wait club album')
    check({'.env', '.hidden'} <= set(tree(bob.home + '/album')), 'the other way publishes')


def lost_patterns(lab: Lab, anna: Client, bob: Client) -> None:
    top = start(lab, anna, bob)
    save(top, '2024/taxes/a.pdf', '2024/a.jpg', 'diary.txt')
    (top / '.p2pignore').write_text('2024/taxes/\ndiary.txt\n')
    anna.do('share %s club' % top)
    anna.do('wait club album')
    (top / '2024').rename(top / 'italy')
    anna.do('share %s club' % top)
    advice = fails(anna, 'italy/taxes')
    add_lines(advice)
    run_command(anna, advice)
    anna.do('wait club album')
    (top / '.p2pignore').unlink()
    anna.do('share %s club' % top)
    advice = fails(anna, 'italy/taxes', 'diary.txt')
    add_lines(advice)
    run_command(anna, advice)
    anna.do('wait club album')
    check(not {'diary.txt', 'italy/taxes/a.pdf'} & set(tree(bob.home + '/album')), 'still private')


def download_inside(lab: Lab, anna: Client, bob: Client) -> None:
    top = start(lab, anna, bob)
    theirs = Path(lab.path('theirs'))
    save(theirs, 'a', 'b', 'c', 'd', 'e')
    bob.do('share %s club' % theirs)
    anna.do('get club theirs %s/ --keep' % top)
    anna.do('wait club album')
    (theirs / 'e').unlink()
    bob.do('share %s club' % theirs)
    anna.do('get club theirs')
    save(top, 'theirs/a', 'theirs/mine')
    advice = fails(anna, 'theirs/a', 'theirs/e', 'theirs/mine')
    check('theirs/b' not in advice, 'an unchanged file is excused')
    add_lines(advice)
    run_command(anna, advice)
    anna.do('wait club album')


def temporary_names(lab: Lab, anna: Client, bob: Client) -> None:
    top = start(lab, anna, bob, 'share %s club --watch')
    (top / '.p2pignore').write_text('/diary.txt\n/mail.db\n')
    anna.do('share %s club' % top)
    (top / 'mail.db').write_bytes(b'SQLite format 3\0')
    save(top, 'diary.txt', 'diary.txt~', '1.jpg~', 'room1.temp', 'lost.txt~')
    advice = fails(anna, 'room1.temp', 'lost.txt~')
    check('diary' not in advice and '1.jpg' not in advice, 'backups are excused: ' + advice)
    (top / 'diary.txt~').unlink()
    run_command(anna, advice)
    anna.do('unwatch club album')
    save(top, 'mail.db-wal')
    anna.do('wait club album')
    check('room1.temp' in tree(bob.home + '/album'), 'the advice publishes it')


def unlisted_download(lab: Lab, anna: Client, bob: Client) -> None:
    top = start(lab, anna, bob)
    theirs = Path(lab.path('theirs'))
    save(theirs, 'moved.pdf', 'ignored/a', 'shared.pdf')
    names = os.listdir(theirs)
    for name in names:
        bob.do('share %s club' % (theirs / name))
        anna.do('get club %s %s/' % (name, top))
    anna.do('wait club album')
    anna.stop()  # so that she misses the notices
    for name in names:
        bob.do('unpublish club ' + name)
    anna.start()
    check('forget' not in fails(anna, *names), 'forget is not advised')
    (top / 'moved.pdf').rename(lab.path('moved.pdf'))
    anna.do('share %s club' % (top / 'shared.pdf'))
    run_command(anna, fails(anna, 'shared.pdf'))
    advice = fails(anna, 'ignored')
    add_lines(advice)
    run_command(anna, advice)
    anna.do('wait club album')


def kept(lab: Lab, anna: Client, bob: Client) -> None:
    top = start(lab, anna, bob)
    laptop = lab.client('laptop')
    laptop.kill()
    laptop.name = 'anna'  # for her password
    laptop.start()
    laptop.do('login anna')
    copy = laptop.do('get club album --keep')[0]['path']
    (top / '1.jpg').unlink()
    anna.do('share %s club' % top)
    laptop.do('get club album')
    laptop.do('share %s club --watch' % copy)
    run_command(laptop, fails(laptop, '1.jpg', '--all'))
    laptop.do('wait club album')


def unreadable(lab: Lab, anna: Client, bob: Client) -> None:
    if not restart_without_privileges(anna):
        return
    top = start(lab, anna, bob)
    share = 'share %s club' % top
    save(top, 'locked.jpg', 'shut/a.jpg', 'fine.jpg', 'lost+found/x')
    for name in 'locked.jpg', 'shut', 'lost+found':
        (top / name).chmod(0)
    for _ in range(2):
        check('lost+found' not in fails(anna, 'locked.jpg', 'shut', line=share), 'junk is not read')
    wait_for(lambda: os.path.exists(bob.home + '/album/fine.jpg'), 'the rest to be published')
    fails(anna, 'locked.jpg', 'shut')
    (top / 'shut').chmod(0o700)
    advice = fails(anna, 'locked.jpg', line=share)
    add_lines(advice)
    run_command(anna, advice)
    anna.do('wait club album')


def lost_content(lab: Lab, anna: Client, bob: Client) -> None:
    top = start(lab, anna, bob)
    share = 'share %s club' % top
    save(top, 'films/a', 'films/b', 'diary.txt')
    anna.do(share)
    (top.parent / '.p2pignore').write_text('diary.txt\n')
    os.utime(top / 'diary.txt', (1, 1))
    anna.do(share)  # the private file still has its published content
    save(top, 'diary.txt', 'new.jpg')
    (top / 'films').rename(lab.path('films'))
    (top / 'films').symlink_to(lab.path('films'))
    fails(anna, 'films', 'diary.txt', line=share)
    check('new.jpg' in contents(bob, 'album'), 'the rest is published')
    advice = fails(anna, 'films', 'diary.txt', line=share)
    add_lines(advice)
    run_command(anna, advice)
    lab.member('cid', 'club', anna).do('get club album')


def served(lab: Lab, anna: Client, bob: Client) -> None:
    if not restart_without_privileges(anna):
        return
    top = start(lab, anna, bob, 'serve %s club')
    save(top, '.hidden', '1.jpg~')
    (top / 'link').symlink_to('1.jpg')
    anna.do('wait club 1.jpg')
    save(top, 'room1.temp')
    fails(anna, 'room1.temp', 'rename', line='wait club 1.jpg')
    (top / 'room1.temp').rename(top / 'room1.txt')
    anna.do('wait club 1.jpg')
    os.close(os.open(top / 'locked', os.O_CREAT | os.O_WRONLY, 0))
    add_lines(fails(anna, 'locked', line='wait club 1.jpg'))
    anna.do('wait club 1.jpg')


def first_share() -> None:
    """README's commands, with a folder as people have them."""
    with HomeLab() as lab:
        friends = Friends(lab)
        try:
            ann, bob = friends.computer('ann'), friends.computer('bob')
            ann.save('photos/2019/a.jpg', 'photos/.picasa.ini', 'photos/.thumbnails/a.png',
                     'photos/.DS_Store', 'photos/._a.jpg', 'photos/Thumbs.db', 'photos/b.jpg~',
                     'photos/film.mp4.part', 'photos/.Trash-1000/files/c.jpg',
                     "photos/Ann's 50% [best].jpg", 'photos/lost+found/1')
            (ann.home / 'photos/empty').mkdir()
            (ann.home / 'photos/lost+found').chmod(0)
            (ann.home / 'photos/videos').symlink_to('../videos')
            p2ptui = shlex.join([*AS_OTHERS, 'p2ptui'])
            answer = ann.type(p2ptui + ' share ~/photos', {'Share photos': ''}, 'Left out')
            bob.type(answer.take('join'), {'Join ann': ''}, '.')
            ann.type('p2ptui wait friends photos', warning='Not published')

            cid = friends.computer('cid')
            cid.save('photos/a.jpg', 'photos/locked.jpg')
            (cid.home / 'photos/locked.jpg').chmod(0)
            answer = cid.type(p2ptui + ' share ~/photos; test $? = 6', {'Share photos': ''}, '.')
            answer.says('p2ptui join').says('except for locked.jpg')
            check('photos' in cid.pipe('p2ptui ls'), 'the rest is shared')
        finally:
            friends.stop_trackers()


def main() -> None:
    run_parts(changes, during_the_wait, private, lost_patterns, download_inside, temporary_names,
              unlisted_download, kept, unreadable, lost_content, served)
    first_share()


run(main)
