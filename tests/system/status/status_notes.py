#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Whatever is not up to date is at least a note, which ends with its cause or by its advice."""
import os
import re
import shutil
import subprocess
import sys
import time
from pathlib import Path
from typing import Optional

from backloglib import run_parts
from clientlib import AS_OTHERS, Client, Lab, check, make_file, run, wait_for
from clusterlib import Cluster
from placelib import tree, wait_tracker
from profilelib import change
from statuslib import (add_lines, entries, jump, pass_days, problems, restart, use_jumping_clock,
                       wait_problem, write, write_essays)

MODEL = os.path.join(os.path.dirname(__file__), '../follow/folder_model.py')


def note(member: Client, kind: str, cause: Optional[str] = None) -> dict:
    entry = wait_for(lambda: entries(member, kind, cause), 'a note %s %s' % (kind, cause))[0]
    check(not entry['problem'], 'a note: ' + entry['message'])
    return entry


def wait_end(member: Client, kind: str) -> None:
    wait_for(lambda: not entries(member, kind), kind + ' to end')


def is_stored(member: Client, word: str) -> bool:
    """Without a command, after which the list would be made anew."""
    path = Path(member.state, 'status')
    return path.exists() and '"%s"' % word in path.read_text()


def followed(lab: Lab, anna: Client, bob: Client, *names: str, options: str = '') -> str:
    bob.do('follow club --into ' + bob.home)
    for name in names:
        top = write(lab.path(name), range(8), 1)
        anna.do('upload_file %s club %s' % (top, options))
        wait_for(lambda: tree(bob.home + '/' + name) == tree(top), name)
    wait_for(lambda: not bob.do('follows')[0]['pending'], 'the rule to rest')
    return top


def hidden_names(lab: Lab, anna: Client, bob: Client) -> None:
    use_jumping_clock(lab, bob)
    album = followed(lab, anna, bob, 'album', options='--watch')
    make_file(album + '/.envrc', 10)
    note(anna, 'unpublished', 'hidden_or_temporary')
    anna.do('upload_file %s club' % album)
    wait_end(anna, 'unpublished')
    note(bob, 'behind', 'hidden')
    jump(bob, 73)
    bob.do(wait_problem(bob, 'behind')['command'])
    wait_for(lambda: tree(bob.home + '/album') == tree(album), 'the advice to work')
    wait_end(bob, 'behind')


def meant_by_the_follower(lab: Lab, anna: Client, bob: Client) -> None:
    use_jumping_clock(lab, bob)
    followed(lab, anna, bob, 'one', 'two', 'three', 'four')
    for name in 'one', 'two':
        bob.do('remove club ' + name)
    wait_for(lambda: 'and 1 more' in note(bob, 'behind', 'removed')['message'], 'one entry for two')
    bob.do('dismiss ' + note(bob, 'behind', 'removed')['id'])
    os.rename(bob.home + '/three', lab.path('moved'))
    make_file(bob.home + '/four/1.jpg', 5)
    restart(bob)
    bob.refused('verify club four', 'verify')
    note(bob, 'changed')
    note(bob, 'behind', 'moved')
    jump(bob, 80)
    wait_problem(bob, 'behind')
    check([row['cause'] for row in problems(bob)] == ['moved']
          and not entries(bob, 'behind', 'removed'),
          'only the vanished folder becomes a problem, and a dismissed note stays away')
    bob.do('verify club four --repair')
    wait_end(bob, 'changed')


def originals(lab: Lab, anna: Client, bob: Client) -> None:
    album = write(lab.path('album'), range(3), 1)
    bob.do('upload_file %s club' % album)
    bob.do('pause club album')
    bob.do(note(bob, 'unpublished', 'paused')['command'])
    wait_end(bob, 'unpublished')
    make_file(album + '/1.jpg', 5)
    bob.ask('verify club album')
    bob.do(note(bob, 'unpublished', 'not_watched')['command'] + ' --watch')
    wait_end(bob, 'unpublished')
    anna.do('unpublish club album')
    note(bob, 'unpublished', 'withdrawn')
    restart(bob)
    bob.do(note(bob, 'unpublished', 'withdrawn')['command'])
    wait_end(bob, 'unpublished')
    bob.do('unpublish club album')
    check(not entries(bob, 'unpublished'), 'his own command needs no note')


def added_without_a_watch(lab: Lab, anna: Client, bob: Client) -> None:
    def is_noted() -> bool:
        jump(anna, 1)
        return bool(entries(anna, 'unpublished', 'not_watched'))

    use_jumping_clock(lab, anna)
    album = write(lab.path('album'), range(3), 1)
    anna.do('upload_file %s club' % album)
    for number in 3, 4:
        write(album + '/2026', range(number, number + 1), 1)
        wait_for(is_noted, 'status to hear of the new photo')
        entry = note(anna, 'unpublished', 'not_watched')
        check(entry['message'] == 'Your changes to album are not shared.', 'the rest is shared')
        anna.do(entry['command'])
        wait_end(anna, 'unpublished')


def moved_and_renamed(lab: Lab, anna: Client, bob: Client) -> None:
    album = followed(lab, anna, bob, 'album', options='--watch')
    os.renames(album, lab.path('archive', 'photos'))
    option = re.search(r'--as \S+', note(anna, 'stalled', 'away')['message'])[0]
    anna.do('upload_file %s club %s' % (lab.path('archive', 'photos'), option))
    wait_end(anna, 'stalled')
    top = write(lab.path('archive', 'photos'), range(8, 9), 1)
    wait_for(lambda: tree(bob.home + '/album') == tree(top), 'the watch to go on')


def behind(lab: Lab, anna: Client, bob: Client) -> None:
    anna.do('upload_file %s club --watch' % write(lab.path('album'), range(3), 1))
    laptop = lab.client('laptop')
    laptop.do('login anna "password of anna"')
    laptop.do('download_file club album %s/' % laptop.home)
    laptop.do('upload_file %s club' % write(laptop.home + '/album', range(3, 4), 1))
    note(anna, 'unpublished', 'newer_version')
    anna.do('download_file club album')
    wait_end(anna, 'unpublished')


def edited_on_both(lab: Lab, anna: Client, bob: Client) -> None:
    album = write(lab.path('album'), range(3), 1)
    anna.do('upload_file %s club' % album)
    laptop = lab.client('laptop')
    laptop.do('login anna "password of anna"')
    laptop.do('download_file club album %s/' % laptop.home)
    laptop.do('upload_file %s club' % write(laptop.home + '/album', range(1), 2))
    write(album, range(1), 3)
    anna.do('download_file club album')
    check('my changes' in note(anna, 'changed', 'conflict')['message'], 'it names her file')


def unreadable(lab: Lab, anna: Client, bob: Client) -> None:
    anna.prefix = AS_OTHERS
    restart(anna)
    for command, name in ('upload_file %s club --watch', 'album'), ('serve %s club', 'served'):
        top = write(lab.path(name), range(3), 1)
        anna.do(command % top)
        os.mkdir(top + '/new', 0)
        anna.do('dismiss ' + note(anna, 'unpublished', 'no_permission')['id'])
        os.mkdir(top + '/newer', 0)
        check('and 1 more' in note(anna, 'unpublished', 'no_permission')['message'],
              'a dismissal does not cover further files')
        for path in top + '/new', top + '/newer':
            os.chmod(path, 0o755)
        wait_end(anna, 'unpublished')


def recent_files(lab: Lab, anna: Client, bob: Client) -> None:
    album = followed(lab, anna, bob, 'album')
    good = tree(album)
    anna.do('upload_file %s club' % write(album, range(11), 2))
    wait_for(lambda: 'newer files (3) to the trash' in anna.log(), 'the warning to count them')
    restart(anna)
    for member in bob, anna:
        entry = note(member, 'files_lost')
        check(entry['message'].startswith('8 of the 8 files'), 'it begins with the fact')
    wait_for(lambda: tree(bob.home + '/album') == tree(album), 'the damage')
    check({round((row['until'] - row['time']) / 86400) for row in bob.do('trash')} == {30},
          'it prolongs no trash')
    bob.do(note(bob, 'files_lost')['command'])
    check(tree(bob.home + '/album') == good, 'his advice works')
    wait_for(lambda: [(row['kind'], row['command']) for row in bob.do('status')]
             == [('mass_change', None)], 'one note that it is done')
    check('newer files to the trash' in entry['message'], 'hers says what it removes')
    anna.do(entry['command'])
    check(tree(album) == good, 'and works')
    for member in anna, bob:
        wait_end(member, 'files_lost')
    wait_end(bob, 'mass_change')


def damage_after_dismissal(lab: Lab, anna: Client, bob: Client) -> None:
    album = followed(lab, anna, bob, 'album')
    tagged = tree(write(album, range(8), 2))
    anna.do('upload_file %s club' % album)
    for member in anna, bob:
        member.do('dismiss ' + note(member, 'files_lost')['id'])
    wait_for(lambda: tree(bob.home + '/album') == tagged, 'the tags')
    anna.do('upload_file %s club' % write(album, range(1), 3))
    check(not entries(anna, 'files_lost'), 'a dismissed note stays away')
    wait_for(lambda: tree(bob.home + '/album') == tree(album), 'bob to have the way back')
    anna.do('upload_file %s club' % write(album, range(8), 4))
    note(bob, 'files_lost')
    anna.do(note(anna, 'files_lost')['command'])
    check(tree(album).items() & tagged.items(), 'the way back keeps the change that she meant')


def served(lab: Lab, anna: Client, bob: Client) -> None:
    top = write(lab.path('served', 'old'), range(8), 1)
    serve = 'serve %s club' % lab.path('served')
    anna.do(serve)
    os.rename(top, top + 'er')
    anna.do(serve)
    check(not entries(anna, 'files_lost'), 'files that have moved are not lost')
    write(top + 'er', range(8), 2)
    anna.do(serve)
    anna.do('dismiss ' + note(anna, 'files_lost')['id'])
    write(top + 'er', range(8), 3)
    note(anna, 'files_lost')
    restart(anna)
    anna.do(serve)
    anna.do('dismiss ' + note(anna, 'files_lost')['id'])
    restart(anna)
    write(top + 'er', range(8), 4)
    note(anna, 'files_lost')


def served_wording(lab: Lab, anna: Client, bob: Client) -> None:
    top = write(lab.path('served'), range(10), 1)
    serve = 'serve %s club' % top
    anna.do(serve)
    for numbers, seed in (range(10), 2), (range(10, 30), 1):
        write(top, numbers, seed)
        anna.do(serve)
    for n in range(5, 30):
        os.remove('%s/%d.jpg' % (top, n))
    anna.do(serve)
    lost, total = re.match(r'(\d+) of the (\d+)', note(anna, 'files_lost')['message']).groups()
    check(10 < int(lost) <= int(total), 'no more files are lost than there were')
    anna.do('unserve %s club' % top)
    check('you stopped sharing' in note(anna, 'unpublished', 'paused')['message'], 'not a pause')


def no_wolf(lab: Lab, anna: Client, bob: Client) -> None:
    outbox, album = write(lab.path('outbox'), range(2), 1), write(lab.path('album'), range(30), 1)
    for top in outbox, album:
        anna.do('upload_file %s club --watch' % top)
    for name in os.listdir(outbox):
        shutil.move(outbox + '/' + name, lab.path(name))
    wait_for(lambda: entries(anna, 'stalled'), 'the empty outbox')
    anna.do('dismiss ' + note(anna, 'stalled')['id'])
    anna.do('wait club album --copies 1')  # or the first scan might see half of the loss
    for n in range(25):
        os.unlink('%s/%d.jpg' % (album, n))
    # Until the copies are counted, status assumes that somebody may have one.
    entry, = wait_for(lambda: [row for row in problems(anna) if row['argv'][0] == 'share'],
                      'the advice to share, since nobody has the files')
    check(entry['kind'] == 'stalled', 'it is that of the stalled watch')
    anna.do(entry['command'])
    wait_end(anna, 'stalled')


def vanished_watch(lab: Lab, anna: Client, bob: Client) -> None:
    def wait_count(count: int) -> dict:
        return wait_for(lambda: [row for row in problems(anna)
                                 if 'trash: %d.' % count in row['message']], 'the count')[0]

    album = lab.path('album')
    write(album + '/2019', range(25), 1)
    good = tree(write(album, range(2), 2))
    anna.do('upload_file %s club --watch' % album)
    bob.do('download_file club album')
    anna.stop()
    write(album, range(2, 5), 3)
    shutil.rmtree(album + '/2019')
    anna.start()
    wait_count(3)
    write(album + '/.hidden', range(1), 4)
    wait_count(4)
    os.mkdir(album + '/empty')
    for directory in album, album + '/.hidden':  # revert leaves these files alone
        Path(directory, '.p2pignore').write_text('*.raw\n')
    restart(anna)
    anna.do(wait_count(4)['command'])
    for directory in album, album + '/.hidden':
        os.unlink(directory + '/.p2pignore')
    check(tree(album) == good and len(anna.do('trash')) == 4, 'so many go to the trash')


def paused_download(lab: Lab, anna: Client, bob: Client) -> None:
    anna.do('upload_file %s club' % make_file(lab.path('film'), 4 << 20))
    bob.do('limit down 16K')
    bob.do('follow club --into ' + bob.home)
    wait_for(lambda: (bob.transfer('film') or {}).get('peers'), 'the download to begin')
    bob.do('pause club film')
    by_rule = note(bob, 'behind', 'paused')
    bob.do('unfollow club')
    wait_for(lambda: note(bob, 'behind', 'paused')['id'] != by_rule['id'], 'one without a rule')
    bob.do(note(bob, 'behind', 'paused')['command'])
    wait_end(bob, 'behind')


def ended_with_the_group(lab: Lab, anna: Client, bob: Client) -> None:
    anna.do('upload_file %s club' % make_file(lab.path('film'), 4 << 20))
    album, top = write(lab.path('album'), range(2), 1), write(lab.path('served'), range(1), 2)
    bob.do('upload_file %s club --watch' % album)
    bob.do('serve %s club' % top)
    start_slowly(bob, 'film')
    anna.do('upload_file %s club --watch' % write(lab.path('hers'), range(2), 3))
    anna.do('delete_group club')

    def ended() -> dict:
        return {row['name']: row for row in bob.do('status') if row['cause'] == 'ended'}

    wait_for(lambda: set(ended()) == {'album', top, 'film'}, 'a note for each')
    restart(bob)
    bob.do('dismiss ' + ended()['film']['id'])
    check(set(ended()) == {'album', top} and not problems(bob), 'each lasts until it is dismissed')
    check(not entries(anna, 'unpublished'), 'her own command leaves none')


def damaged_records(lab: Lab, anna: Client, bob: Client) -> None:
    album, top = write(lab.path('album'), range(2), 1), write(lab.path('served'), range(1), 2)
    orders = 'upload_file %s club --watch' % album, 'serve %s club' % top
    for order in orders + ('follow club --into ' + bob.home,):
        bob.do(order)
    bob.stop()
    for table in 'watched', 'served', 'follows':
        check(change(bob, "UPDATE %s SET value = x'00' WHERE length(value) > 0" % table), table)
    bob.start()

    def ended() -> dict:
        return {row['name']: row for row in bob.do('status') if row['cause'] == 'ended'}

    wait_for(lambda: set(ended()) == {'album', top, None}, 'a note for each')
    restart(bob)
    check(len(ended()) == 3 and not problems(bob), 'they last, as notes')
    for order in orders + ('dismiss ' + ended()[None]['id'],):
        bob.do(order)
    wait_for(lambda: not ended(), 'the advice to work')


def start_slowly(member: Client, name: str) -> None:
    member.do('limit down 16K')
    member.do('follow club %s --into %s' % (name, member.home))
    wait_for(lambda: (member.transfer(name) or {}).get('peers'), 'the download to begin')
    member.do('unfollow club ' + name)


def download_stands(lab: Lab, anna: Client, bob: Client) -> None:
    anna.do('upload_file %s club' % make_file(lab.path('film'), 4 << 20))
    start_slowly(bob, 'film')
    check(not entries(bob, 'behind'), 'a slow download is fine')
    anna.stop()
    note(bob, 'behind', 'stalled')
    wait_for(lambda: is_stored(bob, 'stalled'), 'the stored list')
    anna.start()
    wait_for(lambda: not is_stored(bob, 'stalled'), 'the note to end by itself')
    anna.do('unpublish club film')
    note(bob, 'behind', 'unavailable')
    check(not entries(bob, 'behind', 'stalled'), 'one entry tells of it')


def some_are_lost(lab: Lab, anna: Client, bob: Client) -> None:
    album = write(lab.path('album'), range(60), 1, dated=True)
    good = tree(album)
    bob.do('follow club --into ' + bob.home)
    for numbers in range(0), range(10), range(10, 19), range(19, 20):
        check(not entries(anna, 'files_lost'), 'fewer than 20 are no entry')
        anna.do('upload_file %s club' % write(album, numbers, 2))
        wait_for(lambda: tree(bob.home + '/album') == tree(album), 'the version')
    check(note(bob, 'files_lost')['message'].startswith('20 of the 60'), 'he counts them too')
    anna.do('upload_file %s club' % write(album, range(60, 62), 2))
    entry = note(anna, 'files_lost')
    check('moves 2 newer files' in entry['message'], 'it counts what the advice takes out')
    write(album, range(62, 63), 2)
    wait_for(lambda: anna.do('list_files club')
             and 'moves 3' in note(anna, 'files_lost')['message'],
             'an unpublished file to count too')
    anna.do(entry['command'])
    check(tree(album) == good, 'the advice works')
    wait_end(anna, 'files_lost')


def hidden_files_go_too(lab: Lab, anna: Client, bob: Client) -> None:
    album = followed(lab, anna, bob, 'album', options='--watch')
    anna.do('upload_file %s club' % write(album, range(8), 2))
    write(album + '/.edits', range(1), 3)
    wait_for(lambda: 'the hidden ones' in note(anna, 'files_lost')['message'], 'the advice to tell')
    for n in range(8):
        os.unlink('%s/%d.jpg' % (album, n))
    wait_for(lambda: entries(anna, 'stalled'), 'the watch to stop')
    check('the hidden ones' in note(anna, 'files_lost')['message'], 'the advice still tells')
    anna.do(note(anna, 'files_lost')['command'])
    check(not os.path.exists(album + '/.edits/0.jpg'), 'it is true')


def some_are_removed(lab: Lab, anna: Client, bob: Client) -> None:
    album = write(lab.path('album'), range(60), 1, dated=True)
    good = tree(album)
    bob.do('follow club --into ' + bob.home)
    for gone in range(0), range(20):
        for n in gone:
            os.remove('%s/%d.jpg' % (album, n))
        anna.do('upload_file %s club' % album)
        wait_for(lambda: tree(bob.home + '/album') == tree(album), 'the version')
    entry = note(bob, 'files_lost')
    check(entry['message'].startswith('20 of the 60'), 'a member hears of the removal')
    wait_for(lambda: 'The update removed 20 files' in bob.log() or not bob.do('downloads'),
             'the end of the update')
    check(not entries(bob, 'files_removed'), 'and has one note')
    note(anna, 'files_removed')
    check(not entries(anna, 'files_lost'), 'the author has one note')
    bob.do(entry['command'])
    check(tree(bob.home + '/album') == good, 'the advice brings them back')


def earlier_removal_stays(lab: Lab, anna: Client, bob: Client) -> None:
    album = write(lab.path('album'), range(60), 1, dated=True)
    bob.do('follow club --into ' + bob.home)
    for gone in range(0), range(2), range(2, 22):
        for n in gone:
            os.remove('%s/%d.jpg' % (album, n))
        anna.do('upload_file %s club' % album)
        wait_for(lambda: tree(bob.home + '/album') == tree(album), 'the version')
        if gone:
            wait_for(lambda: ' %d files' % gone.stop in note(bob, 'files_removed')['message'],
                     'the note to count all removals')
    note(bob, 'files_lost')


def single_files(lab: Lab, anna: Client, bob: Client) -> None:
    top = write(lab.path('served'), range(45), 1, dated=True)
    anna.do('serve %s club' % top)
    bob.do('follow club --into ' + bob.home)

    def has_all() -> bool:
        return tree(top).items() <= tree(bob.home).items()

    wait_for(has_all, 'the files')
    write(top, range(20), 2)
    wait_for(has_all, 'the new versions')
    for member in anna, bob:
        wait_for(lambda: note(member, 'files_lost')['message'].startswith('20 '), 'the number')
    check('anna shares with club' in note(bob, 'files_lost')['message'], 'it says whose they are')
    wait_for(lambda: len(bob.do('trash')) == 20, 'the trash to have them')
    for n in range(20):
        check(not entries(bob, 'behind', 'removed'), 'to put %d away is fine' % n)
        bob.do('remove club %d.jpg' % (20 + n))
    note(bob, 'behind', 'removed')


def single_files_removed(lab: Lab, anna: Client, bob: Client) -> None:
    top = lab.path('served')
    for n in range(41):  # each has its own size
        write(top + ('/old' if n < 21 else ''), range(n, n + 1), n, dated=True)
    write(top + '/recent', range(3), 50)
    serve = 'serve %s club' % top
    anna.do(serve)
    cat = lab.member('cat', 'club', anna)
    for member in bob, cat:
        member.do('follow club --into ' + member.home)
        member.do('follow club --once --into ' + member.home)
    cat.stop()
    done = time.time()
    wait_for(lambda: time.time() > done + 1, 'a later serial, which counts seconds')
    os.rename(top + '/old', top + '/older')
    shutil.rmtree(top + '/recent')
    for n in range(21, 40):
        os.remove('%s/%d.jpg' % (top, n))
    anna.do(serve)
    wait_for(lambda: tree(top).items() <= tree(bob.home).items(), 'the renamed files')
    wait_end(bob, 'files_lost')
    os.remove(top + '/40.jpg')
    anna.do(serve)
    cat.start()
    for member in bob, cat:
        wait_for(lambda: 'and 19 more' in note(member, 'files_lost', 'withdrawn')['message'],
                 'a count without the renamed and the recent files')
    restart(bob)
    bob.do('dismiss ' + note(bob, 'files_lost')['id'])
    restart(bob)
    check(not entries(bob, 'files_lost'), 'it lasts until it is dismissed')
    write(top, range(40, 41), 40, dated=True)
    wait_end(cat, 'files_lost')


def homework(lab: Lab, anna: Client, bob: Client) -> None:
    school = write_essays(lab.path('school'))
    bob.do('follow club --into ' + bob.home)

    def publish() -> None:
        anna.do('upload_file %s club' % school)
        wait_for(lambda: tree(bob.home + '/school') == tree(school), 'the version')

    publish()
    cat = lab.member('cat', 'club', anna)
    cat.do('download_file club school --only 1.txt')
    add_lines(school)
    publish()
    cat.do('download_file club school')
    for member in anna, bob, cat:
        wait_end(member, 'files_lost')
        check(not problems(member), 'work is no loss')
    wait_for(lambda: {round((row['until'] - row['time']) / 86400) for row in bob.do('trash')}
             == {30}, 'work to hold nothing in the trash')
    make_file(school + '/7.txt', 3000)
    publish()
    for member in anna, bob:
        wait_problem(member, 'mass_change')


def holder_stays_off(lab: Lab, anna: Client, bob: Client) -> None:
    followed(lab, anna, bob, 'album')
    wait_end(anna, 'only_copy')
    bob.stop()
    pass_days(lab, anna, 8)
    wait_for(lambda: re.search(r'since \d{4}-', note(anna, 'only_copy', 'silent')['message']),
             'the date')


def holder_falls_silent(lab: Lab, anna: Client, bob: Client) -> None:
    """She stays connected, and the tracker has no event for it."""
    lab.tracker.stop()
    use_jumping_clock(lab, anna)
    slept = make_file(lab.path('slept'), 0)
    lab.tracker.prefix = anna.prefix[:-1] + ['CLOCKSLEEP=' + slept]
    lab.tracker.start()
    for member in anna, bob:
        member.ask('tracker retry')
    wait_tracker(anna, bob)
    followed(lab, anna, bob, 'album')
    cat = lab.member('cat', 'club', anna)
    cat.do('upload_file %s club' % make_file(lab.path('film'), 100))
    cat.do('wait club film')
    anna.do('wait club album')
    bob.stop()
    wait_for(lambda: [row for row in anna.do('copies club') if not row['online']], 'bob to be off')
    jump(anna, 23)  # shorter timers may ask for the list too
    wait_tracker(anna)
    wait_end(anna, 'only_copy')
    os.truncate(slept, 8 * 86400)
    note(cat, 'only_copy', 'silent')  # so the tracker knows
    os.truncate(anna.state + '.jump', 86400)
    wait_for(lambda: is_stored(anna, 'silent'), 'the daily count')


def pending_removal(lab: Lab, anna: Client, bob: Client) -> None:
    lab.tracker.stop()
    anna.ask('remove_member club bob')
    check(note(anna, 'pending')['name'] == 'bob', 'it names the member')
    lab.tracker.start()
    anna.ask('tracker retry')
    wait_tracker(anna)
    wait_end(anna, 'pending')


def dead_tracker() -> None:
    with Cluster() as cluster, Lab() as lab:
        nodes = cluster.found()
        lab.tracker_options = lambda: ['--trackers', cluster.file]
        anna = lab.member('anna', 'club')
        nodes[0].kill()
        note(anna, 'tracker_down')
        nodes[0].start()
        wait_end(anna, 'tracker_down')


def main() -> None:
    run_parts(hidden_names, meant_by_the_follower, originals, moved_and_renamed, behind,
              unreadable, added_without_a_watch, edited_on_both, holder_falls_silent,
              vanished_watch)
    run_parts(recent_files, damage_after_dismissal, served, no_wolf, paused_download,
              pending_removal, damaged_records, served_wording, hidden_files_go_too)
    run_parts(ended_with_the_group, download_stands, some_are_lost, single_files, homework,
              holder_stays_off, some_are_removed, earlier_removal_stays, single_files_removed)
    dead_tracker()
    subprocess.run([sys.executable, MODEL, '--status'], check=True)


run(main)
