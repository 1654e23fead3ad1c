# SPDX-License-Identifier: MIT
"""After the actors have stopped: the engines still work, and all processes end cleanly."""
import os
import random
import re
import shlex
import shutil
import signal
import time
from pathlib import Path

import sandbox
from clientlib import Failure
from computers import HAS_PROBLEM, TRACKER_ADDRESS, Computer, Result
from verdict import PATIENCE, count, fail_with_hang, log, wait_until
from world import World

DROP_PEER_SECONDS = 600  # for so long, a peer that was dropped stays refused
FULL_DISK_BYTES = 1 << 20


def has_succeeded(result: Result) -> bool:
    return result.status == 0


def replace_profile(computer: Computer) -> None:
    """An account that a TUI has made may refuse to log out, and may have another tracker."""
    computer.quit()
    os.rename(computer.state, computer.state + '.old')
    os.mkdir(computer.state, 0o700)
    count('replaced profiles')


def check_online(world: World, computer: Computer) -> None:
    def is_online(result: Result) -> bool:
        user = computer.user()
        if has_succeeded(result) and user == computer.account:
            return True
        if user not in (None, computer.account):
            replace_profile(computer)
        world.recover(computer)
        return False

    computer.check_responsive()
    if shutil.disk_usage(computer.home).free > FULL_DISK_BYTES:  # downloads may have filled it
        computer.insist('sessions', is_online)
        computer.insist('status', lambda result: result.status in (0, HAS_PROBLEM))


def remove_obstacles(computer: Computer) -> None:
    """Undoes the pauses, limits and settings that would rightly stop a download. A TUI may also
    have started a tracker of its own, where new groups would be made and looked for."""
    commands = ['resume --all', 'tracker use %s:%d' % TRACKER_ADDRESS, 'tracker retry']
    settings = Path(computer.home, '.config/p2ptui/p2ptui.conf')
    if settings.exists():
        keys = re.findall(r'^([\w.-]+) *=', settings.read_text(), re.M)
        commands += ['unset ' + key for key in keys]
    for limit in computer.insist('limits', has_succeeded).value():
        scope = [limit[field] for field in ('group', 'name') if limit.get(field)]
        user = ['--user', limit['user']] if limit.get('user') else []
        commands.append(shlex.join(['limit', limit['direction'], 'none', *scope, *user]))
    computer.finish(computer.start_script(commands))


def has_content(path: Path, content: bytes) -> bool:
    return os.path.isfile(path) and path.read_bytes() == content


def check_download(world: World, group: str, version: str, original: Path, content: bytes) -> None:
    """Bob gets the version into a new directory. An update that an actor has begun may still
    replace the original."""
    deadline = time.monotonic() + DROP_PEER_SECONDS + PATIENCE
    command = 'get %s %s/%s last/' % (group, version[:8], original.name)
    while not has_succeeded(result := world.bob.run(command)):
        if not has_content(original, content):
            return
        if time.monotonic() > deadline:
            fail_with_hang('bob cannot get %s\n%s' % (original.name, result.output),
                           world.bob.server_pid(), world.ann.server_pid())
        time.sleep(1)
    if has_content(Path(world.bob.home, 'last', original.name), content):
        count('verified downloads')
    elif has_content(original, content):
        raise Failure('the last download of %s differs from its original' % original.name)


def check_old_file(world: World, original: Path) -> None:
    """The actors may have left a file that cannot be shared, or left bob outside the group."""
    if original.is_file():
        content = original.read_bytes()
        shared = world.ann.run('share %s lab --replace' % original)
        version = shared.value()[0]['hash'] if has_succeeded(shared) else None
        if version and version in world.bob.run('ls lab --fresh').output:
            check_download(world, 'lab', version, original, content)
            return
    log('%s is not available to bob' % original)


def check_new_file(world: World, dice: random.Random) -> None:
    """In a new group, which nothing that the actors did can excuse."""
    ann, bob = world.ann, world.bob
    original = Path(ann.home, 'final.bin')
    content = dice.randbytes(300000)
    original.write_bytes(content)
    ann.require(['create_group final'])
    bob.require(['join_group final'])
    ann.require(['accept final bob'])
    version = ann.insist('share final.bin final', has_succeeded).value()[0]['hash']
    check_download(world, 'final', version, original, content)


def end_all_processes(world: World) -> None:
    """Only a process that exits by itself is checked for leaks."""
    for computer in world.computers:
        computer.quit()
    world.tracker.stop(signal.SIGTERM)
    for pid in sandbox.other_processes():  # such as a tracker that a TUI has started
        sandbox.send_signal(pid, signal.SIGTERM)
    for host in world.hosts:
        if host.server:
            host.server.finish()
    if not wait_until(lambda: not sandbox.other_processes()):
        fail_with_hang('some processes do not end', *sandbox.other_processes())


def check_all(world: World, dice: random.Random) -> None:
    for host in world.hosts:
        host.keep_running()
    for computer in world.computers:
        check_online(world, computer)
    for computer in world.ann, world.bob:
        remove_obstacles(computer)
    check_new_file(world, dice)
    world.recover(world.bob)
    for name in 'film.bin', 'log.csv':
        check_old_file(world, Path(world.ann.home, name))
    end_all_processes(world)
