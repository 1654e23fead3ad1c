#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Starts that repeat: --setup, the restart of a hosted tracker, and p2ptui as process 1."""
import json
import os
import signal
import socket
import subprocess
import time
from pathlib import Path

from boxlib import children, tracker_of
from clientlib import (DEADLINE, Client, Failure, HomeLab, Lab, check, engine_of, is_running,
                       reserve_port, run, skip_part, wait_for)
from shelllib import Shell
from statuslib import jump, problems, script, use_jumping_clock


def setup_runs_once(lab: Lab) -> None:
    shell = Shell(lab, 'box')
    shell.program += lab.tracker_options()

    def start(status: int, *lines: str) -> list[bool]:
        """For each answer, whether its line was skipped."""
        done = shell.expect(status, '--json', '--setup', *('--command=' + one for one in lines))
        return ['skipped' in json.loads(one).get('warnings', [])
                for one in done.stdout.splitlines()]

    first = 'create_user box "a long password"', 'create_group lab'
    share = 'upload_file %s/notes' % shell.home
    check(start(5, *first, share) == [False] * 3, 'the first start stops at a missing file')
    Path(shell.home, 'notes').write_text('text')
    check(start(0, *first, share) == [True, True, False],
          'the second goes on there, in the group that a skipped line chose')
    check(start(0, 'whoami', 'whoami') == [False, False]
          and start(0, 'whoami', 'whoami', 'whoami') == [True, True, False],
          'a repeated line counts each time')
    shell.expect(1, '-c', first[0])
    shell.expect(0, '-c', 'members lab')
    check(start(0, 'members lab') == [False], 'without --setup nothing is skipped or noted')
    shell.expect(0, '--se', 'look.theme=dark', '--print-config')

    lab.tracker.stop()
    check(start(0, *first, share) == [True] * 3, 'a skipped line needs no tracker')
    check(start(0, 'create_user box "another password"') == [True],
          'what is stored does not depend on the password')
    os.remove(shell.state + '/setup')
    os.mkdir(shell.state + '/setup')
    done = shell.run('--setup', '-c', 'version')
    check(done.returncode != 0 and '/setup' in done.stderr, 'a record that is unreadable is named')


def crash(host: Client) -> None:
    pid = tracker_of(host.state)
    os.kill(pid, signal.SIGKILL)
    wait_for(lambda: not is_running(pid), 'its end')


def stays_down(host: Client, what: str) -> None:
    """After any pause, and after the time that another run of p2p-tracker takes."""
    wait_for(lambda: host.do('host')['state'] == 'stopped', 'the end of the tracker')
    starts = Path(host.lab.path('starts')).read_text()
    jump(host, 1)
    host.do('host backup "%s"' % host.lab.path(what))
    check(Path(host.lab.path('starts')).read_text() == starts and not tracker_of(host.state), what)


def count_starts(lab: HomeLab) -> str:
    """A folder of programs, whose p2p-tracker notes the time of each start."""
    programs = os.path.abspath(os.environ.get('builddir', '.'))
    os.mkdir(lab.path('bin'))
    subprocess.run(['cp', programs + '/p2ptui', lab.path('bin')], check=True)
    script(lab.path('bin/p2p-tracker'), 'case "$*" in *start) date +%%s.%%N >>%s ;; esac\n'
           'exec "%s/p2p-tracker" "$@"' % (lab.path('starts'), programs))
    return lab.path('bin')


def tracker_returns(lab: HomeLab) -> None:
    host = lab.client('host', build=count_starts(lab))
    port = reserve_port()
    check(host.do('host start 127.0.0.1:%d' % port)['tracker'].endswith(':%d' % port),
          'it listens at the port of an address on the loopback')
    host.do('create_user host')
    crash(host)
    wait_for(lambda: 'runs again' in host.log(), 'its return')
    wait_for(lambda: host.fresh('list_groups')['ok'], 'the connection')
    check(host.ask('create_group lab')['ok'] and not problems(host),
          'a tracker that crashes comes back')

    host.stop()
    crash(host)
    os.truncate(lab.path('starts'), 0)
    with socket.create_server(('127.0.0.1', port)):
        host.start()

        def starts() -> list[float]:
            if [row['cause'] for row in problems(host)] != ['hosting']:
                raise Failure('the problem does not last through failed starts')
            times = [float(one) for one in Path(lab.path('starts')).read_text().split()]
            time.sleep(0.2)
            return times if len(times) > 2 else []
        times = wait_for(starts, 'three starts')
    check(times[1] - times[0] > 0.9 and times[2] - times[1] > 1.9, 'the pause grows')
    check(host.log().count('does not start') == 1, 'and the cause is told once')
    wait_for(lambda: not problems(host), 'its return, once the port is free')

    use_jumping_clock(lab, host)
    lab.operate(host, 'stop').check_returncode()
    stays_down(host, 'one that was stopped with p2p-tracker stays off')
    host.do('host start')
    crash(host)
    host.do('host stop')
    stays_down(host, "so does one that crashed before 'host stop'")

    host.do('host start')
    name = 2166136261
    for byte in os.path.realpath(host.state + '/tracker').encode():
        name = (name ^ byte) * 16777619 % 2 ** 32
    unit = Path(host.state, 'p2p-tracker-%08x.service' % name)
    unit.touch()
    crash(host)
    stays_down(host, 'and one with a unit is left to systemd')
    unit.unlink()


def process_1(lab: HomeLab) -> None:
    unshare = ['unshare', '--pid', '--fork', '--kill-child', '--mount-proc']
    if subprocess.run(unshare + ['true']).returncode:
        return skip_part('only root can make a namespace for processes')
    shell = Shell(lab, 'one')
    shell.program = unshare + shell.program
    shell.expect(2, '-c', 'no_such_command')
    words = shell.program + ['--headless', '--json', '--setup', '-c', 'host start',
                             '-c', 'create_user one']
    for number, status in (signal.SIGTERM, 0), (signal.SIGINT, 0), (signal.SIGKILL, 137):
        with subprocess.Popen(words, env=shell.environment, stdout=subprocess.PIPE) as outer:
            try:
                check(all(json.loads(outer.stdout.readline())['ok'] for _ in range(2)), 'it starts')
                wait_for(lambda: engine_of(shell.state), 'its engine')
                wait_for(lambda: Shell(lab, 'one').do('host')['state'] == 'running', 'its tracker')
                [first] = children(outer.pid)
                if number == signal.SIGTERM:
                    tracker = tracker_of(shell.state)
                    os.kill(tracker, signal.SIGKILL)
                    wait_for(lambda: tracker not in children(first), 'the orphan to be reaped')
                    wait_for(lambda: tracker_of(shell.state) not in (None, tracker), 'a new one')
                os.kill(engine_of(shell.state) if status else first, number)
                check(outer.wait(DEADLINE) == status
                      and not os.path.exists(shell.state + '/tracker/bulletin'),
                      '%s gives status %d, and the tracker ends cleanly' % (number.name, status))
            finally:
                outer.kill()


def main() -> None:
    with Lab() as lab:
        setup_runs_once(lab)
    for part in tracker_returns, process_1:
        with HomeLab() as lab:
            part(lab)


run(main)
