#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The recipe for a fleet in docs/box.md, on ten members."""
import json
import os
import re
import shutil
import subprocess
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from boxlib import blocks, prompts
from clientlib import BUILD, DEADLINE, Failure, Lab, check, end_engines, run, wait_for

ENROL, RELEASE, ROLL_BACK, REPLACE = map(prompts, blocks('box.md', 'console'))
PAGES = 30


class Machine:
    """A home directory, and a shell in which p2ptui listens on the loopback."""

    def __init__(self, lab: Lab, name: str) -> None:
        self.name = name
        self.home = Path(lab.path(name))
        self.home.mkdir()
        self.functions = 'hostname() { echo %s; }; p2ptui() { "$P" --config "$C" "$@"; }\n' % name
        config = self.home / 'p2ptui.conf'
        config.write_text('')
        self.environment = {key: value for key, value in os.environ.items()
                            if not key.startswith(('XDG_', 'DBUS_', 'P2PTUI_PASSWORD'))}
        self.environment.update(HOME=str(self.home), LC_ALL='C.UTF-8', C=str(config),
                                P2PTUI_NET_LISTEN='127.0.0.1:0',
                                P=os.path.abspath(os.path.join(BUILD, 'p2ptui')))

    def attempt(self, line: str) -> 'subprocess.CompletedProcess[str]':
        return subprocess.run(['sh', '-c', self.functions + line], cwd=self.home, text=True,
                              env=self.environment, stdin=subprocess.DEVNULL,
                              capture_output=True, timeout=DEADLINE)

    def run(self, line: str) -> str:
        done = self.attempt(line)
        if done.returncode != 0:
            raise Failure('%s$ %s: status %d\n%s' % (self.name, line, done.returncode,
                                                     done.stdout + done.stderr))
        return done.stdout + done.stderr

    def serves(self) -> set[str]:
        return {page.read_text() for page in (self.home / 'srv/app/current').glob('page*')}

    def releases(self) -> list[str]:
        return sorted(os.listdir(self.home / 'srv/app/releases'))


def enrol(admin: Machine, nodes: list[Machine], invite: str) -> None:
    invitation = re.findall(r'p2p:\S+', admin.run(invite))[0]

    def join(node: Machine) -> None:
        for _, line in ENROL[1:]:
            node.run(line.replace('p2p:...', invitation))
    with ThreadPoolExecutor(2) as pool:
        list(pool.map(join, nodes))


def pages(number: int) -> set[str]:
    return {'page %d of release %d' % (page, number) for page in range(PAGES)}


def release(admin: Machine, number: int) -> str:
    """Returns what the last line prints."""
    build = admin.home / 'build'
    shutil.rmtree(build, ignore_errors=True)
    build.mkdir()
    (build / '.htaccess').write_text('the same in each release')
    for page, text in enumerate(sorted(pages(number))):
        (build / ('page%d' % page)).write_text(text)
    return [admin.run(line.replace('releases/2', 'releases/%d' % number))
            for _, line in RELEASE][-1]


def check_serving(nodes: list[Machine], number: int, what: str) -> None:
    check(all(node.serves() == pages(number) for node in nodes), what)


def roll_back_and_prune(admin: Machine, nodes: list[Machine]) -> None:
    *roll_back, prune = (line for _, line in ROLL_BACK)
    for line in roll_back:
        admin.run(line)
    check_serving(nodes, 1, 'after the rollback all nodes serve the first release')
    admin.run(prune)
    admin.run(roll_back[-1])
    check(all(node.releases() == ['1'] for node in nodes), 'the other one is pruned')


def replace(lab: Lab, admin: Machine, nodes: list[Machine]) -> None:
    broken = nodes.pop(2)
    end_engines(str(broken.home))
    wait = RELEASE[2][1]
    done = admin.attempt(wait.replace('--timeout 600', '--json --timeout 1'))
    check(done.returncode == 7 and 'node3' in json.loads(done.stdout)['without_copy'][0]['users'],
          'wait names the broken machine')
    admin.run(REPLACE[0][1])
    nodes.append(Machine(lab, 'node11'))
    enrol(admin, nodes[-1:], REPLACE[1][1])
    check('node3' not in admin.run(wait), 'wait succeeds again')
    check_serving(nodes, 1, 'the new machine has the release')


def main() -> None:
    with Lab() as lab:
        admin = Machine(lab, 'admin')
        nodes = [Machine(lab, 'node%d' % number) for number in range(1, 11)]
        admin.run('p2ptui --background %s' % ' '.join(lab.tracker_options()))
        admin.run('p2ptui --password-file password register admin && p2ptui create_group fleet')
        enrol(admin, nodes, ENROL[0][1])
        for number in 1, 2:
            listed = release(admin, number)
            check_serving(nodes, number, 'when wait ends, all nodes serve release %d' % number)
        wait_for(lambda: 'without' not in admin.run(RELEASE[-1][1]), 'copies to list all nodes')
        check('admin' in listed, 'copies lists the computers')
        roll_back_and_prune(admin, nodes)
        replace(lab, admin, nodes)
        for machine in admin, *nodes:
            machine.run('p2ptui status')
        print('ok: no machine has a problem')


run(main)
