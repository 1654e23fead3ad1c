# SPDX-License-Identifier: MIT
"""For tests of `status`: a member's shell, his alerts, and a clock that can jump."""
import json
import os
import subprocess
from typing import Optional

from clientlib import BUILD, DEADLINE, Client, Lab, make_file, wait_for
from samplelib import preload

ODD = "-it's $(>hit); ü"
LONG_AGO = (1.5e9, 1.5e9)


def shell(client: Client, line: str) -> subprocess.CompletedProcess:
    """A line of sh, in which p2ptui means this member's."""
    define = 'p2ptui() { "$P" --config "$C" --state-dir "$S" -l 127.0.0.1:0 "$@"; }\n'
    return subprocess.run(
        ['sh', '-c', define + line], capture_output=True, text=True, timeout=DEADLINE,
        cwd=client.home, stdin=subprocess.DEVNULL,
        env=dict(os.environ, P=os.path.abspath(os.path.join(BUILD, 'p2ptui')), C=client.lab.config,
                 S=client.state, HOME=client.home, LC_ALL='C.UTF-8',
                 P2PTUI_PASSWORD='password of ' + client.name))


def entries(member: Client, kind: str, cause: Optional[str] = None) -> list:
    return [row for row in member.do('status')
            if row['kind'] == kind and cause in (None, row['cause'])]


def problems(client: Client) -> list:
    return [row for row in client.do('status') if row['problem']]


def wait_problem(client: Client, kind: str) -> dict:
    return wait_for(lambda: [row for row in problems(client) if row['kind'] == kind], kind)[0]


def script(path: str, text: str) -> str:
    with open(path, 'w') as f:
        f.write('#!/bin/sh\n' + text + '\n')
    os.chmod(path, 0o755)
    return path


def restart(client: Client, *options: str) -> None:
    client.stop()
    client.options += options
    client.start()
    client.do('show_downloads')


def record_alerts(client: Client) -> None:
    program = script(client.state + '.alert', 'read -r row; printf "%s\\n" "$row" >>"$0.log"')
    restart(client, '--set', 'status.command=' + program)


def alerts(client: Client, entry: dict) -> list:
    """For each alert about it, whether it said that the problem has come."""
    with open(client.state + '.alert.log', 'a+') as f:
        f.seek(0)
        return [row['problem'] for row in map(json.loads, f) if row['id'] == entry['id']]


def write(top: str, numbers: range, seed: int, dated: bool = False) -> str:
    os.makedirs(top, exist_ok=True)
    for n in numbers:
        path = make_file('%s/%d.jpg' % (top, n), 2000 + seed, 1000 * seed + n)
        if dated:
            os.utime(path, LONG_AGO)
    return top


def write_essays(top: str) -> str:
    os.makedirs(top)
    for n in range(8):
        with open('%s/%d.txt' % (top, n), 'w') as f:
            f.write('This is essay number %d.\n' % n * 50)
        os.utime(f.name, LONG_AGO)
    return top


def add_lines(top: str) -> None:
    """A day's work on most of the essays."""
    for n in range(5):
        with open('%s/%d.txt' % (top, n), 'a') as f:
            f.write('One more line.\n')


def use_jumping_clock(lab: Lab, client: Client) -> None:
    client.prefix = ['env', 'LD_PRELOAD=%s %s' % (preload(lab, 'clockshift'),
                                                  os.environ.get('LD_PRELOAD', '')),
                     'ASAN_OPTIONS=verify_asan_link_order=0',
                     'CLOCKJUMP=' + make_file(client.state + '.jump', 0)]
    restart(client)


def jump(client: Client, hours: float) -> None:
    path = client.state + '.jump'
    os.truncate(path, os.path.getsize(path) + round(3600 * hours))
    client.do('status')


def pass_days(lab: Lab, client: Client, days: int) -> None:
    """Start the tracker and this member again, so much later."""
    later = ['env', 'LD_PRELOAD=%s %s' % (preload(lab, 'clockshift'),
                                          os.environ.get('LD_PRELOAD', '')),
             'ASAN_OPTIONS=verify_asan_link_order=0', 'CLOCKSHIFT=%d' % (days * 86400)]
    client.stop()
    lab.tracker.stop()
    lab.tracker.prefix = client.prefix = later
    lab.tracker.start()
    client.start()
