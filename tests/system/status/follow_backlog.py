#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Only data that was missing when a followed item's clock began restarts it, and only a command
stops it. A first download starts again without its .part."""
import glob
import os
import shutil

from backloglib import run_parts
from clientlib import (Client, Lab, check, make_file, restart_without_privileges, run, sha256,
                       wait_for)
from clocklib import pass_hours, wait_behind, wait_piece
from placelib import fill, listed, tree
from statuslib import entries, problems, restart, use_jumping_clock, wait_problem, write


def publish(anna: Client, bob: Client, path: str) -> None:
    """Until bob's download is at the new version."""
    version = anna.do('upload_file %s club' % path)[0]['hash']
    wait_for(lambda: (bob.transfer(os.path.basename(path)) or {}).get('hash') == version, path)


def daily_photo_hides_no_gap(lab: Lab, anna: Client, bob: Client) -> None:
    use_jumping_clock(lab, bob)
    album = write(lab.path('album'), range(2), 1, dated=True)
    anna.do('upload_file %s club' % album)
    anna.stop()
    os.chmod(album + '/1.jpg', 0)
    anna.start()
    restart_without_privileges(anna)
    bob.do('follow club --into ' + bob.home)
    for day in range(4):
        wait_for(lambda: (bob.transfer('album') or {}).get('files_here') == day + 1, 'the photo')
        if day == 2:
            restart(bob)
        wait_for(lambda: entries(bob, 'stalled', 'no_holder'), 'the entry')
        if day < 3:
            check(not problems(bob), 'no problem on day %d' % day)
            pass_hours(bob, 25)
            anna.ask('upload_file %s club' % write(album, range(day + 2, day + 3), 1))
    # A share fails once anna has noticed the unreadable photo, and she exits with her last status.
    anna.do('show_downloads')
    wait_problem(bob, 'stalled')


def dump_never_finishes(lab: Lab, anna: Client, bob: Client) -> None:
    use_jumping_clock(lab, bob)
    bob.do('limit down 128K')
    bob.do('follow club --into ' + bob.home)
    for day in range(4):
        publish(anna, bob, make_file(lab.path('dump'), 8 << 20, day))
        wait_piece(bob, 'dump')
        pass_hours(bob, 20)
    wait_for(lambda: 'does not finish' in str(problems(bob)), 'the problem')
    bob.do('limit down none')
    wait_for(lambda: not problems(bob), 'a complete dump to end it')


def first_download_grows(lab: Lab, anna: Client, bob: Client) -> None:
    use_jumping_clock(lab, bob)
    top = fill(lab.path('films'), {'day0/long': 16 << 20})
    bob.do('limit down 128K')
    bob.do('follow club --into ' + bob.home)
    for day in range(4):
        publish(anna, bob, top)
        if day == 2:
            restart(bob)
        before = int((wait_for(lambda: bob.transfer('films'), 'its row'))['total_down'])
        wait_for(lambda: bob.transfer('films')['total_down'] > before + (256 << 10), 'progress')
        pass_hours(bob, 40)
        check(not problems(bob), 'day %d: %s' % (day, problems(bob)))
        os.rename('%s/day%d' % (top, day), '%s/day%d' % (top, day + 1))
        write(top, range(day, day + 1), 1)


def huge_file_comes_late(lab: Lab, anna: Client, bob: Client) -> None:
    """By chance alone, the little that was missing would come long after three days."""
    use_jumping_clock(lab, bob)
    top = fill(lab.path('films'), {'short': 60 << 10})
    bob.do('limit down 1K')
    bob.do('follow club --into ' + bob.home)
    publish(anna, bob, top)
    wait_for(lambda: bob.transfer('films')['pieces'], 'the first download')
    pass_hours(bob, 1)
    publish(anna, bob, fill(top, {'huge': 64 << 20}))
    bob.do('limit down 256K')
    wait_piece(bob, 'films')
    pass_hours(bob, 25)
    wait_for(lambda: bob.transfer('films')['files_here'], 'the short film')
    check(bob.transfer('films')['have'] < 6 << 20, 'it goes first after a day')
    pass_hours(bob, 50)
    check(not problems(bob), 'the download is healthy')


def copies_vanish(lab: Lab, anna: Client, bob: Client) -> None:
    use_jumping_clock(lab, bob)
    served = fill(lab.path('served'), {'bills/may': 10, 'raw/run1': 20})
    anna.do('serve %s club' % served)
    anna.do('upload_file %s club' % write(lab.path('album'), range(2), 1))
    bob.do('follow club --into ' + bob.home)
    wait_for(lambda: len(tree(bob.home)) == 4 and not bob.do('follows')[0]['pending'], 'all')

    def vanish(path: str, count: int) -> None:
        bob.stop()
        os.rename(bob.home + '/' + path, lab.path('gone %d' % count))
        bob.start()
        wait_for(lambda: (bob.do('follows')[0]['reason'] or '').count('removed') == count, path)

    vanish('bills/may', 1)
    pass_hours(bob, 80)
    check(not problems(bob), 'a file that was filed away is no problem')
    vanish('raw', 2)
    wait_for(lambda: entries(bob, 'behind', 'moved'), 'the note')
    fill(served, {'raw/run2': 30})
    wait_for(lambda: os.path.exists(bob.home + '/raw/run2'), 'the directory to be made again')
    restart(bob)
    wait_for(lambda: 'run1' in str(bob.do('follows')), 'the rule')
    pass_hours(bob, 73)
    check(wait_problem(bob, 'behind')['name'] == 'raw--run1', 'a vanished directory is one')
    bob.do('forget club raw--run1')
    wait_for(lambda: not problems(bob), 'forget to end it')
    vanish('album', 3)
    pass_hours(bob, 73)
    check(wait_problem(bob, 'behind')['name'] == 'album', 'and so is a vanished folder')
    bob.do('download_file club album %s/' % bob.home)
    wait_for(lambda: not problems(bob), 'get to end it')


def dismissed_or_withdrawn(lab: Lab, anna: Client, bob: Client) -> None:
    use_jumping_clock(lab, bob)
    anna.do('pause --all')
    anna.do('upload_file %s club' % make_file(lab.path('report'), 100))
    bob.do('follow club --into ' + bob.home)
    wait_behind(bob)
    pass_hours(bob, 73)
    wait_problem(bob, 'behind')
    anna.do('unpublish club report')
    wait_for(lambda: not problems(bob), 'the problem to end')
    anna.do('upload_file %s club' % make_file(lab.path('report'), 100, 2))
    anna.stop()
    wait_behind(bob)
    pass_hours(bob, 1)
    note, = wait_for(lambda: entries(bob, 'stalled', 'no_holder'), 'the note')
    check(not problems(bob), 'a namesake inherits no time')
    bob.do('dismiss ' + note['id'])
    pass_hours(bob, 80)
    check(not problems(bob), 'dismiss stops the clock')


def withdrawn_before_it_arrived(lab: Lab, anna: Client, bob: Client) -> None:
    for name in 'arrived', 'removed':
        anna.do('upload_file %s club' % make_file(lab.path(name), 100, len(name) + ord(name[0])))
        wait_for(lambda: name in listed(bob), name)
        bob.do('follow club %s --into %s' % (name, bob.home))
        wait_for(lambda: (bob.transfer(name) or {}).get('state') == 'sharing', name)
    bob.do('remove club removed')
    bob.do('limit down 1K')
    anna.do('upload_file %s club' % make_file(lab.path('film'), 1 << 20))
    wait_for(lambda: 'film' in listed(bob), 'the film')
    bob.do('follow club film --into ' + bob.home)
    for name in 'arrived', 'removed', 'film':
        anna.do('unpublish club ' + name)
    wait_for(lambda: len(entries(bob, 'behind', 'unlisted')) == 3, 'the notes')
    check([entry['name'] for entry in problems(bob)] == ['film'], 'only the film never arrived')
    bob.do('unfollow club film')
    wait_for(lambda: not problems(bob), 'the problem to end')


def part_is_deleted(lab: Lab, anna: Client, bob: Client) -> None:
    film, into = make_file(lab.path('film'), 3 << 20), bob.home + '/into'
    top = fill(lab.path('top'), {'a': 2 << 20})
    bob.do('limit down 128K')
    for path in film, top:
        anna.do('upload_file %s club' % path)
    for name, place in ('film', into), ('top', into + '2'):
        bob.do('follow club %s --into %s' % (name, place))
        wait_piece(bob, name)
    bob.stop()
    os.remove(*glob.glob(into + '/*.part'))
    shutil.rmtree(into + '2')
    bob.start()
    bob.do('limit down none')
    wait_for(lambda: os.path.exists(into + '/film'), 'the film')
    check(sha256(into + '/film') == sha256(film), 'it is whole')
    wait_for(lambda: entries(bob, 'behind', 'moved'), 'a note about the folder')
    check(not os.path.exists(into + '2'), 'a directory that has gone is not made again')


def stall_ends_after_start(lab: Lab, anna: Client, bob: Client) -> None:
    anna.do('upload_file %s club' % make_file(lab.path('film'), 1 << 20))
    anna.stop()
    bob.do('follow club --into ' + bob.home)
    wait_for(lambda: entries(bob, 'stalled', 'no_holder'), 'the note')
    bob.stop()
    anna.start()
    bob.start()
    bob.do('download_file club film %s/' % bob.home)
    wait_for(lambda: not bob.do('follows')[0]['pending'], 'the rule')
    check(not entries(bob, 'stalled'), 'the stored note ends with the download')


run(lambda: run_parts(daily_photo_hides_no_gap, dump_never_finishes, first_download_grows,
                      huge_file_comes_late, copies_vanish, dismissed_or_withdrawn,
                      withdrawn_before_it_arrived, part_is_deleted, stall_ends_after_start))
