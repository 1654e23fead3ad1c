#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Which computers count as copies, online and off, and whom `wait` believes."""
import os
import shutil
import signal
import struct
import subprocess
import time

from clientlib import BUILD, DEADLINE, Client, Lab, check, freeze, make_file, run, wait_for

DAY = 86400


def holders(client: Client, name: str = 'a.bin') -> list:
    rows = client.ask('copies lab ' + name).get('result', [])
    return sorted(r['user'] + ('' if r['online'] else ' (off)') for r in rows)


def expect(client: Client, wanted: list, what: str, name: str = 'a.bin') -> None:
    """`copies` and the numbers of the list agree on it."""
    off = sum('(off)' in one for one in wanted)

    def counts() -> list:
        return [(r['copies'], r['copies_off']) for r in client.fresh('list_files lab')['result']
                if r['name'] == name]
    wait_for(lambda: holders(client, name) == wanted and counts() == [(len(wanted) - off, off)],
             what, 30)
    print('ok: ' + what)


def confirmed(client: Client, count: int, name: str = 'a.bin') -> list:
    return sorted(r['user'] for r in client.do('wait lab %s --copies %d' % (name, count)))


def times_out(lab: Lab, client: Client, count: int, name: str = 'a.bin', seconds: int = 2) -> bool:
    """With all but one confirmation. An attempt that ends before those shows nothing."""
    done = subprocess.run(
        [os.path.join(BUILD, 'p2ptui'), '--config', lab.config, '--state-dir', client.state,
         '--timeout', str(seconds), '-c', 'wait lab %s --copies %d' % (name, count)],
        capture_output=True, text=True, timeout=DEADLINE, env=dict(os.environ, LC_ALL='C'))
    print(done.stderr.strip())
    return done.returncode == 7 and ('%d of %d' % (count - 1, count) in done.stderr or
                                     seconds < 30 and
                                     times_out(lab, client, count, name, 2 * seconds))


def restarts(lab: Lab, alice: Client, bob: Client) -> None:
    computer, = [r['computer'] for r in bob.do('copies lab') if r['own']]
    before = time.time() - 10  # the tracker's clock ticks
    bob.stop()
    expect(alice, ['alice', 'bob (off)'], 'a computer that is off counts apart')
    lab.tracker.stop()
    alice.send('wait lab a.bin')
    wait_for(lambda: 'Waiting for the tracker' in alice.log(), 'wait to say what it waits for')
    lab.tracker.start()
    bob.start()
    check(alice.answer()['ok'] and alice.log().count('Waiting for the tracker') == 1,
          'it says so once, and goes on when the tracker is back')
    bob.stop()
    expect(alice, ['alice', 'bob (off)'], 'the holder is off again')
    lab.tracker.stop()
    lab.tracker.start()
    alice.do('list')
    alice.stop()
    alice.start()
    expect(alice, ['alice', 'bob (off)'], 'that outlasts restarts of tracker and client')
    row, = [r for r in alice.do('copies lab') if not r['own']]
    check(row['computer'] == computer and before <= row['heard'] <= time.time(), 'last heard')
    bob.start()
    expect(alice, ['alice', 'bob'], 'it comes back as the same computer')
    expect(bob, ['alice', 'bob'], 'and counts itself as online')


def confirming(lab: Lab, alice: Client, bob: Client) -> None:
    check(confirmed(alice, 1) in (['alice'], ['bob']), 'one copy is confirmed at once')
    check(len(alice.do('wait lab a.bin')) == 2, 'the goal is 2 unless it is given')
    alice.refused('wait lab nothing', 'not_found')
    freeze(bob.process)
    check(times_out(lab, alice, 2), 'a frozen holder does not confirm')
    alice.send('wait lab a.bin')
    bob.process.send_signal(signal.SIGCONT)
    check(alice.answer()['ok'], 'it does when it wakes up')
    os.rename(bob.home + '/a.bin', lab.path('aside'))
    check(times_out(lab, alice, 2), 'a holder whose file is gone does not confirm')
    expect(alice, ['alice'], 'and no longer counts')
    os.rename(lab.path('aside'), bob.home + '/a.bin')
    check(confirmed(alice, 2) == ['alice', 'bob'], 'until the file is back')
    bob.do('stop_share lab a.bin')
    expect(alice, ['alice'], 'a stopped copy does not count')
    bob.do('resume lab a.bin')


def copied_profile(lab: Lab, alice: Client, bob: Client) -> None:
    bob.stop()
    shutil.copytree(bob.state, lab.path('twin'))
    bob.start()
    twin = lab.client('twin')
    wait_for(lambda: [r['seeders'] for r in alice.do('list_files lab')] == [3], 'both sessions')
    expect(alice, ['alice', 'bob'], 'two sessions of one profile count once')
    check(times_out(lab, alice, 3), 'and confirm once')
    twin.stop()
    expect(alice, ['alice', 'bob'], 'the one that stays is online')


def folders(lab: Lab, alice: Client, bob: Client, carol: Client) -> None:
    os.mkdir(lab.path('photos'))
    for name in 'xy':
        make_file(lab.path('photos', name), 40000, name)
    alice.do('upload_file %s lab' % lab.path('photos'))
    carol.do('download_file lab photos --only x')
    bob.do('download_file lab photos')
    expect(alice, ['alice', 'bob'], 'a part of a folder is no copy', 'photos')
    check(confirmed(carol, 2, 'photos') == ['alice', 'bob'], 'and does not confirm')
    os.remove(bob.home + '/photos/y')
    check(times_out(lab, alice, 2, 'photos'), 'nor does a folder that has lost a file')
    expect(alice, ['alice'], 'which no longer counts', 'photos')


def changed(lab: Lab, alice: Client, bob: Client) -> None:
    alice.do('upload_file %s lab' % make_file(lab.path('b.bin'), 100000, 'b'))
    bob.do('download_file lab b.bin')
    with open(bob.home + '/b.bin', 'r+b') as f:
        f.write(b'edited')
    check(times_out(lab, alice, 2, 'b.bin'), 'an edited file is not confirmed')
    expect(alice, ['alice'], 'and is no copy', 'b.bin')


def versions(lab: Lab, alice: Client, bob: Client) -> None:
    def news() -> list:
        return [r['text'] for r in bob.do('lately') if r['name'] == 'album' and r['user']]
    os.mkdir(lab.path('album'))
    make_file(lab.path('album', 'first'), 1000)
    alice.do('upload_file %s lab' % lab.path('album'))
    bob.do('download_file lab album')
    expect(bob, ['alice', 'bob'], 'the first version has two copies', 'album')
    for number in range(20):
        make_file(lab.path('album', str(number)), 1000, number + 2)
    alice.do('upload_file %s lab' % lab.path('album'))
    expect(bob, ['alice'], 'an older version is no copy', 'album')
    wait_for(lambda: 'alice updated album: 20 new' in bob.log(), 'the notice')
    check(news()[0] == 'alice updated album: 20 new', 'the version is news')
    check('album was withdrawn' not in bob.log(), 'and no withdrawal')
    bob.stop()
    alice.do('upload_file %s lab' % make_file(lab.path('b.bin'), 100000, 'other'))
    bob.start()
    check('alice updated b.bin' in [r['text'] for r in bob.do('lately')], 'also after an absence')


def leaving(lab: Lab, alice: Client, bob: Client, carol: Client) -> None:
    carol.do('download_file lab a.bin')
    expect(alice, ['alice', 'bob', 'carol'], 'three copies')
    for client in bob, carol:
        client.kill()
    expect(alice, ['alice', 'bob (off)', 'carol (off)'], 'killed holders are off')
    alice.do('remove_member lab carol')
    expect(alice, ['alice', 'bob (off)'], 'a removed member does not count')
    os.remove(bob.home + '/a.bin')
    bob.start()
    expect(alice, ['alice'], 'nor does a computer that comes back without the file')
    bob.do('download_file lab a.bin')
    expect(alice, ['alice', 'bob'], 'it has the file again')
    bob.stop()
    lab.tracker.stop()
    for name in os.listdir(lab.tracker.data + '/copies'):
        with open(lab.tracker.data + '/copies/' + name, 'r+b') as f:
            f.seek(8)
            f.write(struct.pack('>Q', int(time.time()) - 91 * DAY))
    lab.tracker.start()
    expect(alice, ['alice'], 'a computer is forgotten after 90 days')


def main() -> None:
    with Lab() as lab:
        alice = lab.member('alice', 'lab')
        bob, carol = (lab.member(name, 'lab', alice) for name in ('bob', 'carol'))
        alice.do('upload_file %s lab' % make_file(lab.path('a.bin'), 100000))
        expect(bob, ['alice'], 'the original is one copy')
        bob.do('download_file lab a.bin')
        expect(alice, ['alice', 'bob'], 'a download is another')
        restarts(lab, alice, bob)
        confirming(lab, alice, bob)
        copied_profile(lab, alice, bob)
        folders(lab, alice, bob, carol)
        changed(lab, alice, bob)
        versions(lab, alice, bob)
        leaving(lab, alice, bob, carol)


if __name__ == '__main__':
    run(main)
