#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Every command that can wait, crossed with every interruption. Each command gets one answer,
and its files stay as they are unless that answer says that the work goes on.

Without arguments it runs a sample; `full` runs the table, and an interruption its column."""
import os
import re
import signal
import sys

from clientlib import check, run, wait_for
from placelib import tree
from revertlib import publish, version, write
from tasklib import SIZE, SLOW, answer, new_world

SIGNALS = {'ctrl-c': signal.SIGINT, 'sigterm': signal.SIGTERM, 'hangup': signal.SIGHUP}
OF_SHELL = [*SIGNALS, 'timeout']
INTERRUPTIONS = OF_SHELL + ['quit', 'logout', 'removal', 'withdrawal', 'remove']
GOES_ON = re.compile('continues in|goes on|may still|is kept')

# The rows of handlers.c that no shell can wait for, and the interruptions themselves.
NOT_TYPED = '''MAKE_PASSWORD INVITATION LOST_FOLDERS WATCH_TRACKERS CANCEL WATCH ACK ATTACH DETACH
    SETTING LOGOUT REMOVE'''.split()
# The other rows, in two batches, since an engine takes 63 shells. {out} is a row's own directory.
BATCHES = ['''\
LIST_FILES list_files family --fresh
UPLOAD_FILE upload_file {dir}/new family
SHARE_ADDED share_additions family copy
TAKE_ADDED take_additions family own
UNWATCH unwatch family own
CHANGES changes family copy
VERSIONS versions family own
REVERT revert family own {first}
DOWNLOAD_FILE download_file family far {out}/
CONTENTS contents family far
LOOK look family far file
OPEN open family far none
SEQUENTIAL sequential family copy
SHOW_DOWNLOADS show_downloads
LIST list
INFO info family copy
PIECES pieces family copy
PEERS peers family copy
LOCATE locate family far 0
COPIES copies family
WAIT wait family copy --copies 1
PAUSE pause family spare
RESUME resume family spare
VERIFY verify family copy
SERVE serve {dir}/served family
UNSERVE unserve {out}
FOLLOW follow family far --once --into {out}
UNFOLLOW unfollow family
FOLLOWS follows
LINK link family far/file --local
LINKS links
UNLINK unlink family
STOP_SHARE stop_share family spare
UNPUBLISH unpublish family spare
UNDO undo
TRASH trash
RESTORE restore {out}/file
FORGET forget family spare
CLEAR clear
ANNOUNCE announce family copy
DROP_PEER drop_peer family copy bob
LIMITS limit
LIMIT_DOWN limit down 100M
LIMIT_UP limit up 100M
PRIORITY priority family far 2
QUEUE queue family copy 1
WHY why family copy
EXPORT_MEMBER export_member family {out}
EXPORT export family far {out}/far.torrent
IMPORT import {dir}/far.torrent family {out}
STATUS status
DISMISS dismiss 0''', '''\
CREATE_USER create_user bob
LOGIN login alice
PASSWD passwd
NOTE note
SESSIONS sessions --all
REVOKE sessions revoke laptop
WHOAMI whoami
CREATE_GROUP create_group third
JOIN_GROUP join_group other
LEAVE_GROUP leave_group other
DELETE_GROUP delete_group second
TRANSFER_GROUP transfer_group second bob
SET_ROLE set_role family bob reader
REMOVE_MEMBER remove_member second bob
LIST_GROUPS list_groups
LIST_MY_GROUPS list_my_groups
LIST_REQUESTS list_requests family
ACCEPT_REQUEST accept_request second bob
REJECT_REQUEST reject_request second bob
NEWS news
SEEN seen
SEARCH search far
LATELY lately
TRAFFIC traffic
MEMBERS members family
NUMBERS numbers family
COMPARE compare family bob "1 2 3 4 5"
HISTORY history family
ASK_MEMBERS ask_members family
MOVE_GROUP move_group second {tracker}
SETTLE settle second
INVITE invite family
INVITES invites family
UNINVITE uninvite family
JOIN join {invitation}
TRACKERS trackers
TRACKER_ADD tracker add {tracker}
TRACKER_FORGET tracker forget {tracker}
TRACKER_USE tracker use {tracker}
TRACKER_RETRY tracker retry
TRACKER_CERT tracker cert
HOST host
HOST_START host start
HOST_ASK host ask family
HOST_FOR host for {invitation}
HOST_STOP host stop
HOST_RELAY host relay off
HOST_RENAME host rename
HOST_BACKUP host backup {out}/backup''']
DELAY_LOGOUT = 'CREATE_USER', 'LOGIN', 'PASSWD'  # it is refused while one of them runs

# Commands that wait for a holder. Each has an item and a directory of this name.
FETCHES = {'reverted': 'revert family reverted {reverted}',
           'earlier': 'download_file family earlier {dir}/then/ --version {earlier}',
           'taken': 'take_additions family taken',
           'repaired': 'verify family repaired --repair',
           'looked': 'look family looked file'}
DOWNLOADS = {'got': 'download_file family got {dir}/got/',
             'followed': 'follow family followed --once --into {dir}/followed'}

# Where a command writes if nothing stops it. The other rows must leave FOLDERS alone.
PLACES = {'REVERT': 'own', 'earlier': 'then', **{key: key for key in (
    'EXPORT', 'EXPORT_MEMBER', 'FOLLOW', 'DOWNLOAD_FILE', 'IMPORT',
    'reverted', 'taken', 'repaired', *DOWNLOADS)}}
FOLDERS = 'own', 'new', 'served'


def rows_of(batch):
    return dict(line.split(' ', 1) for line in batch.splitlines())


def check_table():
    with open(os.environ.get('srcdir', '.') + '/src/engine/handlers.c') as source:
        rows = set(re.findall(r' \[COMMAND_(\w+)\] =', source.read()))
    odd = rows ^ {*NOT_TYPED, *rows_of('\n'.join(BATCHES))}
    check(not odd, 'this test has the %d rows of the engine %s' % (len(rows), sorted(odd)))


def files(top):
    """Without the staging, which keeps what was fetched. A repair changes only the inode."""
    return {path: (digest, os.stat(top + '/' + path).st_ino)
            for path, digest in tree(top).items() if '.part' not in path}


def start_all(world, lines, how, **words):
    options = ['--timeout', '4'] if how == 'timeout' else []
    return {key: world.start(line.format(dir=world.lab.dir, out=world.lab.path(key), **words),
                             *options) for key, line in lines.items()}


def interrupt(world, how, processes, items):
    if how in SIGNALS:
        for process in processes.values():
            process.send_signal(SIGNALS[how])
    elif how == 'quit':
        answer(world.start('quit'))
    elif how == 'logout':
        processes['LOGOUT'] = world.start('logout')
        wait_for(lambda: 'command LOGOUT' in world.trace(), 'the logout')
    elif how == 'removal':
        world.bob.do('remove_member family alice')
    for name in items:
        if how == 'withdrawal':
            world.bob.do('unpublish family ' + name)
        elif how == 'remove':
            world.alice.ask('remove family ' + name)


def collect(world, how, processes):
    """The errors, and the files of the commands that say that they have stopped."""
    errors, stopped = {}, {}
    for key, process in processes.items():
        errors[key] = error = answer(process).get('error')
        print('%s, %s: %s' % (how, key, error))
        if key in PLACES and error and not GOES_ON.search(error['message']):
            top = world.lab.path(PLACES[key])
            stopped[top] = files(top)
    return errors, stopped


def finish(world, how, stopped):
    world.stop()
    changed = [top for top, before in stopped.items() if files(top) != before]
    check(not changed, '%s: no file changes in %d directories %s' % (how, len(stopped), changed))


def share_of_bob(world, name, size=3000):
    write(world.bob.home + '/' + name, 'file', 1, size)
    world.bob.do('upload_file %s/%s family %d' % (world.bob.home, name, SIZE))


def let_work_end(world):
    """A fetch that had gone on would be over when a later, larger one is."""
    share_of_bob(world, 'last', 2 * SIZE)
    wait_for(lambda: world.alice.ask('download_file family last')['ok'], 'a later download')


def prepare_fetches(world):
    lab, alice, bob = world.lab, world.alice, world.bob
    for name in 'looked', *DOWNLOADS:
        share_of_bob(world, name, SIZE)
    for name, size in ('taken', 3000), ('repaired', SIZE):
        write(lab.path(name), 'file', 1, size)
        os.link(lab.path(name, 'file'), lab.path(name + '.inode'))  # which a repair leaves
        publish(alice, lab.path(name), [bob])
    write(bob.home + '/taken', 'added', 1, SIZE)
    added = bob.do('share_additions family taken')[0]['name']
    wait_for(lambda: version(alice, added), 'the additions')
    os.symlink(lab.path('repaired.inode'), lab.path('rot'))
    return {name: world.two_versions(name) for name in ('reverted', 'earlier')}


def slow_holder(how):
    with new_world() as world:
        alice, versions = world.alice, prepare_fetches(world)
        world.bob.do(SLOW)
        processes = start_all(world, {**FETCHES, **DOWNLOADS}, how, **versions)
        if how != 'timeout':
            wait_for(lambda: world.notes('fetching') == set(FETCHES), 'status to show each fetch')
            wait_for(lambda: all((alice.transfer(name) or {}).get('peers') for name in DOWNLOADS),
                     'the downloads')
            check(all(alice.do('why family ' + name)['cause'] == 'fetching' for name in FETCHES)
                  and not alice.transfer('looked'), 'why shows them, and downloads does not')
            check(alice.ask('pause family reverted')['warnings'] == ['fetching']
                  and alice.ask('resume family reverted')['ok'], 'pause says that a fetch goes on')
        interrupt(world, how, processes, [*FETCHES, *DOWNLOADS])
        errors, stopped = collect(world, how, processes)
        if how == 'remove':  # a rule leaves out what the user removes
            del errors['followed']
        check(not errors.pop('LOGOUT', None) and all(errors.values()), 'each command fails')
        if how == 'withdrawal':
            check(errors['followed']['code'] == 'not_found', 'follow --once fails as get does')
        if how == 'logout':
            check(all('logged in' in error['message'] for error in errors.values()),
                  'each says why')
        check(how == 'quit' or not world.notes('fetching'), 'and none fetches any more')
        world.bob.do('limit up none')
        for name, error in errors.items():
            if 'continues in' in error['message']:
                wait_for(lambda: files(world.lab.path(name)), name + ' to go on, as it said')
        if how not in ('quit', 'logout', 'removal'):
            let_work_end(world)
        finish(world, how, stopped)


def prepare_calls(world):
    lab, alice, bob = world.lab, world.alice, world.bob
    for name in 'far', 'copy', 'spare':
        share_of_bob(world, name)
    for line in 'download_file family copy', 'download_file family spare', 'create_group second':
        alice.do(line)
    for line in ('export family far ' + lab.path('far.torrent'), 'create_group other',
                 'join_group second'):
        bob.do(line)
    for top in lab.path('new'), lab.path('served'), alice.home + '/copy':
        write(top, 'added', 1)
    return dict(first=world.two_versions('own'), invitation=bob.do('invite other')['line'],
                tracker='127.0.0.1:%d' % world.proxy.listener.getsockname()[1])


def silent_tracker(how, batch):
    lines = {kind: line for kind, line in rows_of(batch).items()
             if how != 'logout' or kind not in DELAY_LOGOUT}
    with new_world() as world:
        words, before = prepare_calls(world), len(world.trace())
        for kind in lines:
            os.mkdir(world.lab.path(kind))
        world.proxy.is_open.clear()
        processes = start_all(world, lines, how, **words)

        def absent():
            return set(lines) - set(re.findall(r'command (\w+)', world.trace()[before:]))
        wait_for(lambda: all(processes[kind].poll() is not None for kind in absent()), 'the shells')
        check(how == 'timeout' or not absent(), 'each reaches its row %s' % sorted(absent()))
        interrupt(world, how, processes, ['own', 'far', 'copy'])
        if how not in OF_SHELL + ['quit']:  # what it does not concern needs the tracker
            world.proxy.is_open.set()
        errors, stopped = collect(world, how, processes)
        if how == 'withdrawal' and 'IMPORT' in lines:
            check(errors['IMPORT']['code'] == 'not_found', 'import fails as get does')
        for top in map(world.lab.path, FOLDERS):
            check(stopped.setdefault(top, files(top)), top + ' has files to compare')
        world.proxy.is_open.set()
        if how in OF_SHELL and 'HOST_START' not in lines:  # which may change the tracker
            let_work_end(world)
        finish(world, how, stopped)


def late_cancel(then_logout):
    """The tracker lists the item, whatever the user does once the call is on its way."""
    with new_world() as world:
        # Only this manifest is so long, even if the proxy reads several other calls at once.
        world.proxy.shortest_held = 8000
        for number in range(200):
            write(world.lab.path('late'), 'file%d' % number, number, 100)
        world.proxy.is_open.clear()
        process = world.start('upload_file late family')
        wait_for(lambda: world.proxy.has_held, 'the call')
        process.send_signal(signal.SIGINT)
        check('may still' in answer(process)['error']['message'], 'the answer says so')
        if then_logout:
            process = world.start('logout')
            wait_for(lambda: 'command LOGOUT' in world.trace(), 'the logout')
        world.proxy.is_open.set()
        if then_logout:
            check(answer(process)['ok'], 'a logout meanwhile succeeds')
        else:
            wait_for(lambda: world.bob.ask('download_file family late')['ok'], 'it to be held')
        world.stop()


def uninterrupted():
    """Without this control, a row that writes elsewhere would pass every comparison."""
    lines = rows_of(BATCHES[0])
    with new_world() as world:
        words = prepare_calls(world)
        for kind in filter(lines.get, PLACES):
            os.mkdir(world.lab.path(kind))
            top = world.lab.path(PLACES[kind])
            before = files(top)
            reply = answer(start_all(world, {kind: lines[kind]}, None, **words)[kind])
            check(reply['ok'] and files(top) != before,
                  '%s changes its directory %s' % (kind, reply.get('error', '')))
        world.stop()


def main():
    check_table()
    late_cancel(False)
    if not sys.argv[1:]:
        slow_holder('hangup')
        slow_holder('withdrawal')
        silent_tracker('logout', BATCHES[0])
    if sys.argv[1:] == ['full']:
        uninterrupted()
        late_cancel(True)
    for how in INTERRUPTIONS if sys.argv[1:] == ['full'] else sys.argv[1:]:
        slow_holder(how)
        for batch in BATCHES:
            silent_tracker(how, batch)


run(main)
