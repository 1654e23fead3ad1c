#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""bench_meet.py [PART...]: a tracker behind a closed router, in the lab of meetlib.py.

  pairs     each kind of router with each; FOUNDER/FRIEND as a part is that pair alone
  join      among silent nodes, and nodes of aria2 and Transmission, which store nothing
  crowd     20 friends at once, to each of whom other nodes are silent
  idle      what a founder who waits costs
  midnight  the keys of the records change with the day
  sleep     her computer wakes after 14 hours
  absent    a file from a member, after the founder's cable is pulled
  waiting   what a member costs while the founders of his three groups are off

Only `join` stretches passwords, since here all computers share the processors.
"""
import concurrent.futures
import contextlib
import itertools
import json
import os
import random
import re
import shutil
import signal
import statistics
import subprocess
import sys
import time
from typing import Iterator, Optional, Sequence

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), '../system/lib'))
import goals  # noqa: E402
import meetlib  # noqa: E402
from clientlib import (BUILD, Client, Failure, HomeLab, make_file, run, sha256,  # noqa: E402
                       wait_for)
from meetlib import KINDS, PORT, Dht, Home, Internet  # noqa: E402
from samplelib import preload  # noqa: E402

DAY = 86400
STEADY = [kind for kind in KINDS if kind != 'random']  # no ports are searched between these
AT_ONCE = 12  # pairs
SPEED = 20  # of the idle founder's clock
PING = '''import socket, sys
s = socket.socket(type=socket.SOCK_DGRAM)
s.settimeout(1)
s.sendto(b"d1:ad2:id20:%020de1:q4:ping1:t4:abcd1:y1:qe" % 1, (sys.argv[1], int(sys.argv[2])))
s.recv(1500)'''


@contextlib.contextmanager
def cheap_passwords() -> Iterator[None]:
    before = os.environ.get('LD_LIBRARY_PATH', '')
    os.environ['LD_LIBRARY_PATH'] = os.path.abspath(BUILD) + '/tests/lib/fake'
    try:
        yield
    finally:
        os.environ['LD_LIBRARY_PATH'] = before


def person(lab: HomeLab, dht: Dht, home: Home, *variables: str) -> Client:
    home.prefix = home.prefix + ['env', *variables]
    return lab.client(home.name, dht.options, home)


def found(founder: Client) -> str:
    """An invitation for all, to a group with a file."""
    meetlib.found(founder)
    founder.do('upload_file %s lab' % make_file(founder.home + '/film', 200000))
    line = founder.do('invite lab --uses 20')['line']
    if '.dht.invalid' not in line:
        raise Failure('%s has no name in the DHT: %s' % (founder.name, founder.do('host')))
    return line


def join(friend: Client, line: str) -> tuple[float, Optional[str]]:
    """Seconds, and the error if there is one."""
    start = time.monotonic()
    reply = friend.ask('join %s %s' % (line, friend.name))
    took = time.monotonic() - start
    if reply['ok']:
        return took, None
    friend.kill()  # the lab would take its exit status for a fault
    return took, reply['error']['message']


def enter(friend: Client, line: str) -> float:
    took, error = join(friend, line)
    if error:
        raise Failure('%s after %.1f s: %s' % (friend.name, took, error))
    return took


def download(friend: Client, founder: Client) -> None:
    friend.do('download_file lab film')
    if sha256(friend.home + '/film') != sha256(founder.home + '/film'):
        raise Failure('the copy of %s differs' % friend.name)


def pairs(net: Internet, chosen: Sequence[Sequence[str]] = ()) -> None:
    def meet(founder: Client, friend: Client) -> tuple[float, Optional[str]]:
        took, error = join(friend, found(founder))
        if not error:
            download(friend, founder)
        return took, error

    chosen = [tuple(pair) for pair in chosen or itertools.product(KINDS, KINDS)]
    dht, results = net.dht(32, delay=50), {}
    for first in range(0, len(chosen), AT_ONCE):
        some = chosen[first:first + AT_ONCE]
        with HomeLab() as lab, concurrent.futures.ThreadPoolExecutor(AT_ONCE) as pool:
            people = [[person(lab, dht, net.home('%s%d' % (role, first + n), kind, delay=10))
                       for role, kind in zip(('ann', 'bob'), pair)] for n, pair in enumerate(some)]
            results.update(zip(some, pool.map(meet, *zip(*people))))
    for (founder, friend), (took, error) in results.items():
        print('founder %-6s friend %-6s %5.1f s  %s' % (founder, friend, took, error or ''))
    hopeless = results.pop(('random', 'random'), None)
    goals.at_least('the count of pairs that meet',
                   sum(not error for _, error in results.values()), len(results))
    if hopeless:
        goals.judge('the time to tell two strict routers why', hopeless[0], 'at most 45',
                    hopeless[0] <= 45 and 'symmetric NAT' in (hopeless[1] or ''))


def aria2(dht: Dht, address: str, folder: str) -> list[str]:
    """It is a node only while it has a download."""
    return ['aria2c', '--no-conf', '--quiet', '--dir', folder, '--interface', address,
            '--enable-dht', '--dht-listen-port=%d' % PORT, '--dht-file-path', folder + '/dht',
            '--dht-entry-point', '%s:%d' % (dht.addresses[0], PORT), '--disable-ipv6',
            'magnet:?xt=urn:btih:' + os.urandom(20).hex()]


def transmission(dht: Dht, address: str, folder: str) -> list[str]:
    """The name of its built-in first node is unknown in the lab."""
    with open(folder + '/settings.json', 'w') as f:
        json.dump({'bind-address-ipv4': address, 'peer-port': PORT, 'dht-enabled': True,
                   'lpd-enabled': False, 'port-forwarding-enabled': False, 'rpc-enabled': False,
                   'download-dir': folder}, f)
    with open(folder + '/dht.bootstrap', 'w') as f:
        print(dht.addresses[0], PORT, file=f)
    return ['transmission-daemon', '--foreground', '--config-dir', folder]


def add_other_nodes(net: Internet, dht: Dht, count: int) -> list[str]:
    """So many of each program. They end with the lab."""
    added = []
    for command in [aria2, transmission] * count:
        address = dht.add_address()
        folder = os.path.join(net.dir, address)
        os.mkdir(folder)
        words = command(dht, address, folder)
        if not shutil.which(words[0]):
            print(words[0] + ' is not installed')
            continue
        subprocess.Popen(dht.host.prefix + words, stdout=subprocess.DEVNULL,
                         stderr=subprocess.DEVNULL, env=dict(os.environ, HOME=folder))
        added.append(address)
    for address in added:
        wait_for(lambda: subprocess.call(
            net.core.prefix + [sys.executable, '-c', PING, address, str(PORT)],
            stderr=subprocess.DEVNULL) == 0, 'the node at ' + address)
        dht.introduce(address)
    return added


def joins(net: Internet) -> None:
    dht, chance, times, waits = net.dht(48, delay=40), random.Random(1), [], []
    others = add_other_nodes(net, dht, 6)
    meetlib.nft(dht.host, 'table ip others { chain c { type filter hook output priority 0\n%s}\n}'
                % ''.join('ip saddr %s ip daddr 11.78.0.0/24 counter\n' % one for one in others))
    for n, kind in enumerate(STEADY):
        dht.silence(chance.sample(dht.addresses[1:], len(dht.addresses) * 2 // 5))
        with HomeLab() as lab:
            founder = person(lab, dht, net.home('ann%d' % n, kind, delay=10))
            start = time.monotonic()
            line = found(founder)
            waits.append(time.monotonic() - start)
            for m in range(3):
                home = net.home('bob%d%d' % (n, m), STEADY[(n + m) % len(STEADY)], delay=10)
                times.append(enter(person(lab, dht, home), line))
    answers = re.findall(r'packets (\d+)', dht.host.run('nft', 'list table ip others'))
    print('join: %s s; founding: median %.1f s, worst %.1f; answers of aria2 and Transmission: %d'
          % (' '.join('%.1f' % took for took in times), statistics.median(waits), max(waits),
             sum(map(int, answers))))
    goals.at_most('the median time of join', statistics.median(times), 6)
    goals.at_most('the worst time of join', max(times), 15)


def crowd(net: Internet) -> None:
    dht, chance = net.dht(48, delay=40), random.Random(1)
    with HomeLab() as lab, concurrent.futures.ThreadPoolExecutor(20) as pool:
        homes = [net.home('bob%d' % n, STEADY[n % len(STEADY)], delay=10) for n in range(20)]
        for home in homes:
            meetlib.nft(home.router, 'table ip deaf { chain c { type filter hook forward '
                        'priority -10; ip daddr { %s } drop; }\n}'
                        % ', '.join(chance.sample(dht.addresses[2:], 16)))
        friends = [person(lab, dht, home) for home in homes]
        line = found(person(lab, dht, net.home('ann', delay=10)))
        results = list(pool.map(join, friends, [line] * len(friends)))
    print('crowd: %s' % ' '.join('%.1f' % took for took in sorted(t for t, _ in results)),
          *(error for _, error in results if error), sep='\n')
    goals.at_least('the count of friends who are in', sum(not e for _, e in results), 20)
    goals.at_most('the time of the last', max(took for took, _ in results), 30)


def number(pid: int, file: str, name: str) -> int:
    with open('/proc/%d/%s' % (pid, file)) as f:
        return next(int(line.split()[1]) for line in f if line.startswith(name + ':'))


def helper_of(home: Home) -> int:
    for pid in home.pids():
        with open('/proc/%d/cmdline' % pid) as f:
            if 'meet' in os.path.basename(f.read().split('\0')[0]):
                return pid
    raise Failure('no helper runs at ' + home.name)


def measure(home: Home, seconds: float, speed: int = 1) -> tuple[float, float, float]:
    """Packets a second to the DHT; MB a day to and from it, and to and from all else."""
    def sample() -> list[int]:
        dht = home.traffic()
        with open('/proc/%d/net/netstat' % home.pids()[0]) as f:
            ip = dict(zip(*(line.split() for line in f if line.startswith('IpExt:'))))
        with open('/proc/%d/net/dev' % home.pids()[0]) as f:
            loopback = next(int(line.split()[1]) for line in f if line.split()[0] == 'lo:')
        both = dht.bytes + dht.bytes_back
        return [dht.packets, both, int(ip['InOctets']) + int(ip['OutOctets']) - 2 * loopback - both]

    before = sample()
    time.sleep(seconds / speed)
    packets, dht, rest = ((b - a) / seconds for a, b in zip(before, sample()))
    return packets, dht * DAY / 1e6, rest * DAY / 1e6


def changed_since(top: str, moment: float) -> list[str]:
    paths = [os.path.join(folder, name) for folder, _, names in os.walk(top) for name in names]
    return [os.path.relpath(path, top) for path in paths if os.lstat(path).st_mtime > moment]


def idle(net: Internet) -> None:
    """One founder has just invited a member, who stays. The other's clock runs fast."""
    dht = net.dht(48)
    with HomeLab() as lab:
        busy, quiet = net.home('ann'), net.home('cat')
        founder = person(lab, dht, quiet, 'LD_PRELOAD=' + preload(lab, 'clockspeed'),
                         'CLOCKSPEED=%d' % SPEED)
        found(founder)
        calm = time.monotonic() + 32 * 60 / SPEED
        enter(person(lab, dht, net.home('bob')), found(person(lab, dht, busy)))
        time.sleep(15)
        packets, megabytes, path = measure(busy, 60)  # one ping and five empty lines
        print('after an invitation: %.2f packets a second, %.1f MB a day' % (packets, megabytes))
        goals.at_most('packets a second', packets, 3)
        goals.at_most("MB a day for a member's path and session", path, 2)
        time.sleep(max(0, calm - time.monotonic()))
        start = time.time()
        packets, megabytes, _ = measure(quiet, 3600, SPEED)
        changed = changed_since(founder.state, start)
        print('a later hour: %.2f packets a second; files written: %s' % (packets, changed))
        goals.at_most('MB a day', megabytes, 15)
        goals.at_most('the count of files written in that hour', len(changed), 0)
        helper = helper_of(busy)
        print('the helper: %.1f MiB resident, with shared libraries'
              % (number(helper, 'status', 'VmRSS') / 1024))
        goals.at_most("the helper's MiB, shared pages by its share",
                      number(helper, 'smaps_rollup', 'Pss') / 1024, 5)


def midnight(net: Internet) -> None:
    """One friend comes before, one after, and the clocks of two are 20 minutes wrong."""
    dht, times = net.dht(32, delay=40), []
    with HomeLab() as lab:
        library = 'LD_PRELOAD=' + preload(lab, 'clockshift')
        homes = [net.home(name, delay=10) for name in ('ann', 'early', 'late', 'slow', 'fast')]
        moment = int(time.time()) + 30
        founder, early, *later = (
            person(lab, dht, home, library, 'CLOCKSHIFT=%d' % (DAY - moment % DAY + wrong))
            for home, wrong in zip(homes, (0, 0, 0, -1200, 1200)))
        line = found(founder)
        times.append(enter(early, line))
        time.sleep(max(0, moment + 1 - time.time()))
        times += [enter(friend, line) for friend in later]
        download(early, founder)
    print('join around midnight: %s s' % ' '.join('%.1f' % took for took in times))
    goals.at_most('the worst time of join around midnight', max(times), 15)


def sleep(net: Internet) -> None:
    """Meanwhile her routers and the nodes forget all. The second time she has a new address."""
    dht = net.dht(32, delay=40)
    with HomeLab() as lab:
        slept = make_file(lab.path('slept'), 0)
        clock = 'LD_PRELOAD=' + preload(lab, 'clockshift'), 'CLOCKSLEEP=' + slept
        home = net.home('ann', 'shift', delay=10)
        line = found(founder := person(lab, dht, home, *clock))
        member = person(lab, dht, net.home('bob', delay=10), *clock)
        enter(member, line)
        for night in range(2):
            friend = person(lab, dht, net.home('cat%d' % night, delay=10), *clock)
            home.cable(cable=0)
            for pid in home.pids():
                os.kill(pid, signal.SIGSTOP)
            dht.restart()
            os.truncate(slept, os.path.getsize(slept) + 14 * 3600)
            wait_for(lambda: not member.fresh('list_files lab --fresh')['ok'], 'her absence')
            home.forget()
            if night:
                home.renumber()
            home.cable(cable=1)
            for pid in home.pids():
                os.kill(pid, signal.SIGCONT)
            start = time.monotonic()
            wait_for(lambda: member.fresh('list_files lab --fresh')['ok'], 'her return')
            back = time.monotonic() - start
            print('awake%s: the member is back after %.1f s'
                  % (' at a new address' * night, back))
            goals.at_most('the time of join after sleep', enter(friend, line), 15)
            download(friend, founder)


def switch_off(client: Client, home: Home) -> None:
    home.cable(cable=0)
    for pid in home.pids():
        os.kill(pid, signal.SIGKILL)
    client.process.wait()


def measure_path(home: Home, other: Home, seconds: float) -> float:
    """MB a day over UDP between the two."""
    meetlib.nft(home.router,
                'table ip path { chain c { type filter hook forward priority 10\n%s}\n}'
                % ''.join('meta l4proto udp ip %s %s counter\n' % (end, other.public)
                          for end in ('saddr', 'daddr')))
    time.sleep(seconds)
    counts = re.findall(r'bytes (\d+)', home.router.run('nft', 'list table ip path'))
    return sum(map(int, counts)) / seconds * DAY / 1e6


def lose_founder(lab: HomeLab, dht: Dht, homes: list[Home]) -> tuple[float, float, float]:
    """Seconds for a member who was running, and for one who starts once the others poll slowly.
    Then MB a day for the idle path between two."""
    founder, holder, present, late = (person(lab, dht, home) for home in homes)
    line = found(founder)
    for member in holder, present, late:
        enter(member, line)
    download(holder, founder)
    late.stop()
    switch_off(founder, homes[0])
    start = time.monotonic()
    download(present, founder)
    first = time.monotonic() - start
    present.do('remove lab film')
    time.sleep(150)  # until the path that carried the file has ended
    path = measure_path(homes[1], homes[2], 120)
    start = time.monotonic()
    late.start()
    download(late, founder)
    return first, time.monotonic() - start, path


def absent(net: Internet) -> None:
    dht = net.dht(48, delay=40)
    dht.silence(random.Random(1).sample(dht.addresses[2:], 19))
    kinds = [[STEADY[(n + m) % len(STEADY)] for m in range(4)] for n in range(len(STEADY))]
    kinds.append(['plain', 'random', 'double', 'shift'])
    groups = [[net.home('m%d%d' % (n, m), kind, delay=10) for m, kind in enumerate(four)]
              for n, four in enumerate(kinds)]
    with HomeLab() as lab, concurrent.futures.ThreadPoolExecutor(len(groups)) as pool:
        results = list(pool.map(lambda homes: lose_founder(lab, dht, homes), groups))
    for four, result in zip(kinds, results):
        print('%-28s at once %4.1f s, later %4.1f s, path %.1f MB a day'
              % (' '.join(four), *result))
    at_once, later, paths = zip(*results)
    goals.at_most('the worst time after the cable is pulled', max(at_once), 60)
    goals.at_most('the worst time of a member who starts later', max(later), 30)
    goals.at_most('the median MB a day for a path between members', statistics.median(paths), 2)


def waiting(net: Internet) -> None:
    """Each group has one more member, who is off too. Rests only grow after the third hour."""
    dht, home = net.dht(48), net.home('bob')
    with HomeLab() as lab:
        member, others = person(lab, dht, home), []
        for n in range(3):
            homes = net.home('ann%d' % n), net.home('cat%d' % n)
            founder, friend = (person(lab, dht, one) for one in homes)
            enter(friend, meetlib.found(founder, 'lab%d' % n))
            enter(member, meetlib.invite(founder, 'lab%d' % n))
            others += zip((founder, friend), homes)
        member.stop()
        for other in others:
            switch_off(*other)
        member.prefix += ['LD_PRELOAD=' + preload(lab, 'clockspeed'), 'CLOCKSPEED=%d' % SPEED]
        member.start()
        member.do('list')
        first = sum(measure(home, 3600, SPEED)[1:]) / 24
        _, dht_part, rest = measure(home, 2 * 3600, SPEED)
        print('a waiting member: %.1f MB in the first hour; then %.1f MB a day for the DHT, and '
              '%.1f for calls over TCP' % (first, dht_part, rest))
        goals.at_most('MB on the first day', first + (dht_part + rest) * 23 / 24, 15)


PARTS = {'pairs': pairs, 'join': joins, 'crowd': crowd, 'idle': idle, 'midnight': midnight,
         'sleep': sleep, 'absent': absent, 'waiting': waiting}


def main() -> None:
    if os.geteuid() != 0 or b'ngtcp2' in subprocess.check_output([BUILD + '/p2ptui', '--version']):
        print('skipped: this needs root, and a build with ngtcp2')
        return
    chosen = [word.split('/') for word in sys.argv[1:] if '/' in word]
    parts = [word for word in sys.argv[1:] if '/' not in word] + ['pairs'] * bool(chosen)
    for part in parts or PARTS:
        passwords = contextlib.nullcontext() if part == 'join' else cheap_passwords()
        with Internet() as net, passwords:
            PARTS[part](net, *[chosen] * (part == 'pairs'))
    goals.finish()


run(main)
