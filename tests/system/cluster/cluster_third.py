#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Two trackers in terminals of one computer run a third member, and so fail over."""
import concurrent.futures
import contextlib
import glob
import itertools
import os
import re
import signal
import socket
import tempfile
import threading

from clientlib import check, run, wait_for
from userlib import User

CLUSTER = '.local/state/p2p-tracker/cluster/'
MEMBERS = '1', '2', 'third'
# A loopback address of this process alone, so that the ports collide with no other test.
HOST = '127.%d.%d.%d' % (64 + (os.getpid() >> 16), os.getpid() >> 8 & 255, os.getpid() & 255)
LINES = '%s:5001\n%s:5002\n' % (HOST, HOST)
CLIENT = 'p2ptui --trackers two -l 127.0.0.1:0 '


def command(name, member):
    return 'p2p-tracker %s --data-dir %s%s' % (name, CLUSTER, member)


def start(user, member):
    return user.start_on_terminal('p2p-tracker --config conf two ' + member)


def ready(user, members=MEMBERS):
    for member in members:
        user.until(command('status', member), 'writable: 1')


def start_both(user):
    jobs = {member: start(user, member) for member in '21'}
    ready(user)
    return jobs


def thirds(user):
    """The ids of the third member's processes."""
    pids = []
    for path in glob.glob('/proc/[0-9]*/cmdline'):
        with contextlib.suppress(OSError), open(path, 'rb') as f:
            if user.path(CLUSTER + 'third.txt').encode() in f.read():
                pids.append(int(path.split('/')[2]))
    return pids


def kill_third(user):
    for pid in thirds(user):
        with contextlib.suppress(ProcessLookupError):
            os.kill(pid, signal.SIGKILL)


def leader(user):
    return wait_for(lambda: [member for member in MEMBERS if 'role: leader' in
                             user.attempt(command('status', member)).stdout], 'a leader')[0]


def keep_writing(user, acknowledged, stop):
    for n in itertools.count():
        user.write('f%d' % n, str(n))
        if '"sharing"' in user.attempt(CLIENT + '--json share f%d lab' % n).stdout:
            acknowledged.append('f%d' % n)
        if stop.wait(0.2):
            return


def twenty_kills(user):
    jobs = start_both(user)
    jobs['2'].says('third member')
    check('no automatic' not in jobs['2'].text() and user.run('cat two') == LINES, 'the start')
    user.run(CLIENT + '-c "register ann" -c "create_group lab"')
    user.run(CLIENT + '--background')
    files, stop = [], threading.Event()
    with concurrent.futures.ThreadPoolExecutor(1) as pool, contextlib.ExitStack() as stack:
        writer = pool.submit(keep_writing, user, files, stop)
        stack.callback(stop.set)
        for n in range(20):
            victim = leader(user) if n % 2 else MEMBERS[n % 3]
            # Clients would restore a lost file or group, but never a quota.
            user.run(command('set-account-quota ann default %d' % (9000 + n), victim))
            if victim == 'third':
                kill_third(user)
            else:
                jobs[victim].kill()
            count = len(files)
            wait_for(lambda count=count: len(files) > count + 1, 'changes without ' + victim)
            if victim != 'third':
                jobs[victim] = start(user, victim)
            ready(user)
            for member in MEMBERS:
                user.until(command('list-accounts', member), 'of %d' % (9000 + n))
    writer.result()
    check(set(files) <= set(user.run(CLIENT + 'ls lab --fresh').split()), 'no file is lost')
    shared = user.run(CLIENT + '-q -c "share .local/state lab" -c "search --inside tracker.key"')
    check('tracker.key' not in shared, "the third member's key is never shared")
    user.run(CLIENT + 'quit')
    wait_for(lambda: len({user.run(command('state-hash', m)) for m in MEMBERS}) == 1, 'one state')
    user.run(command('stop', 1))
    ready(user, ['2', 'third'])
    user.run(command('stop', 2))
    check(not thirds(user), 'the last stop waits for the third member')


def later_starts(user):
    jobs = start_both(user)
    address = user.run('tail -n 1 %sthird.txt' % CLUSTER).strip()
    user.write('conf', 'sign-up = closed')
    jobs['1'].process.send_signal(signal.SIGHUP)
    user.until('cat %sthird/log' % CLUSTER, 'reloaded')
    refusal = user.attempt('p2ptui -l 127.0.0.1:0 -t %s register eve' % address)
    check(refusal.returncode != 0 and 'invitation' in refusal.stdout, 'it shares the configuration')
    for job in jobs.values():
        job.kill()
    wait_for(lambda: not thirds(user), 'the third member to exit', 10)
    with socket.create_server(('127.0.0.1', int(address.split(':')[1]))):
        user.start('p2p-tracker two 2').says('the port is in use')
    ready(user, ['2', 'third'])
    user.run(command('restart', 2))
    ready(user, ['2', 'third'])


def promotion(user):
    jobs = start_both(user)
    user.run(command('promote --yes', 2), 1)
    jobs['1'].kill()
    user.run(CLIENT + 'register ann')
    user.run(command('promote --yes', 2))
    check(not thirds(user), 'promote retires the third member')
    jobs['2'].interrupt()
    job = start(user, '2')
    job.says('ready')
    check('third' not in job.text() and not thirds(user), 'for good')
    check('ann' in user.run(command('list-accounts', 2)), 'and keeps the state')


def promotion_with_fourth(user):
    jobs = start_both(user)
    line = re.search(r'\S{60,}', user.run(command('add-member %s:5004' % HOST, 2)))[0]
    fourth = user.start("p2p-tracker --http off --data-dir fourth '%s'" % line)
    wait_for(lambda: re.search(r':5004 +follower', user.run(command('status', 2))), 'its vote')
    jobs['1'].kill()
    user.run(CLIENT + 'register ann')
    user.run(command('promote --yes', 2), 1)
    check(user.run(command('status', 2)).count('member: ') == 4, 'a refusal removes nobody')
    user.run(command('remove-member %s:5001' % HOST, 2))
    fourth.kill()
    user.run(CLIENT + 'create_group lab')
    user.run(command('promote --yes', 2))
    check(user.run(command('status', 2)).count('member: ') == 1 and not thirds(user), 'it is alone')


def unrelated_file(user):
    user.write('third.txt', LINES + HOST + ':5003\n')
    user.run('mkdir -m 700 own')
    job = user.start('p2p-tracker --http off --data-dir own --listen %s:5001' % HOST)
    job.says('listening')
    check('third' not in job.text() and not os.path.exists(user.path('third.lock')),
          "a third.txt outside the cluster's directory means nothing")


def without_terminal(user):
    first = user.start('p2p-tracker two 1')
    first.says('no automatic failover')
    start(user, '2').says('add a third line')
    ready(user, '12')
    check(not thirds(user), 'the first starter decides')
    user.write('two', LINES + HOST + ':5003\n')
    start(user, '3')
    user.until(command('status', 3), 'role: follower')
    wait_for(lambda: re.search(r':5003 +follower', user.run(command('status', 2))), 'its vote')
    first.kill()
    user.run(CLIENT + 'register ann')


def background_jobs(user):
    """With -m, a shell starts its jobs as it does at a prompt."""
    user.start_on_terminal("sh -m -c 'p2p-tracker two 1 & p2p-tracker two 2 & wait'")
    ready(user)


def background_of_script(user):
    user.start_on_terminal("sh -c 'p2p-tracker two 1 & wait'").says('no automatic failover')


def partner_with_data_dir(user):
    start(user, '1').says('listening')
    user.start_on_terminal('p2p-tracker --data-dir own two 2').says('ready')


def data_dir_first(user):
    user.start_on_terminal('p2p-tracker --data-dir own two 2').says('listening')
    start(user, '1').says('ready')
    check(not thirds(user), '--data-dir starts no third member')


def sandbox_first(user):
    user.start_on_terminal('p2p-tracker --sandbox two 1').says('no automatic failover')


def main():
    for part in (twenty_kills, later_starts, promotion, promotion_with_fourth, unrelated_file,
                 without_terminal, background_jobs, background_of_script, partner_with_data_dir,
                 data_dir_first, sandbox_first):
        with tempfile.TemporaryDirectory(prefix='p2p-') as home:
            user = User(os.path.realpath(home))
            user.write('two', LINES)
            user.write('conf', '')
            try:
                part(user)
            finally:
                user.end_all()


run(main)
