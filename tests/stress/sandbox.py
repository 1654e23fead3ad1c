# SPDX-License-Identifier: MIT
"""Confines one run. Random keys can type any path, address or setting.

The run has its own processes, mounts and loopback. Its root holds the system's programs,
read-only, and the scratch directory. The test and the programs run there as nobody.
"""
import contextlib
import glob
import os
import resource
import shutil
import signal
import subprocess
import sys
from pathlib import Path

from abilities import NOBODY, can_switch_user, works

# Paths inside the sandbox.
PROGRAMS = '/programs'
HOMES = '/computers'
REPORTS = os.environ['P2P_TEST_REPORTS']  # run-test's
SMALL_DISKS = {HOMES + '/cat': '120M', HOMES + '/bob/stick': '60M'}

LIBRARIES = ['crashtrace', 'slowdisk', 'uvclose']
# The test ends these processes itself; a closed terminal or pipe sends the last two.
EXPECTED_SIGNALS = {signal.SIGKILL, signal.SIGTERM, signal.SIGINT, signal.SIGHUP, signal.SIGPIPE}
# When the caller dies, so does the first process, and with it all others.
UNSHARE = ['setpriv', '--pdeathsig', 'KILL',
           'unshare', '--net', '--mount', '--ipc', '--pid', '--fork', '--kill-child']
COMPILER = os.environ.get('CC', 'cc').split()


def missing_ability() -> str | None:
    if not can_switch_user() or not works(
            *UNSHARE, 'sh', '-ec', 'ip link set lo up; mount -t proc none /proc; chroot / true'):
        return 'this user may not make network, mount and pid namespaces'
    if not shutil.which(COMPILER[0]):
        return 'there is no C compiler'
    return None


def run(scratch: str, programs: str, arguments: list[str]) -> int:
    """Runs a Python script that begins with enter(), in the empty directory `scratch`."""
    os.mkdir(scratch + PROGRAMS)
    for name in 'p2ptui', 'p2p-tracker':  # copies, which a build does not change
        shutil.copyfile(Path(programs, name), Path(scratch + PROGRAMS, name))
        Path(scratch + PROGRAMS, name).chmod(0o755)
    for name in LIBRARIES:
        source = Path(__file__).resolve().parents[1] / 'lib' / (name + '.c')
        subprocess.run([*COMPILER, '-g', '-shared', '-fPIC', '-o',
                        '%s%s/%s.so' % (scratch, PROGRAMS, name), source, '-ldl'], check=True)
    return subprocess.run([*UNSHARE, sys.executable, *arguments], cwd=scratch).returncode


def throttle_loopback() -> bool:
    return works('sh', '-ec', 'ip link set lo mtu 9000; '
                 'tc qdisc add dev lo root tbf rate 24mbit burst 128kb latency 100ms')


def mount(source: str, point: str, *options: str) -> None:
    """`point` is a path in the new root, which is the working directory."""
    target = Path('.' + point)
    if os.path.isabs(source) and not os.path.isdir(source):
        target.parent.mkdir(parents=True, exist_ok=True)
        target.touch()
    else:
        target.mkdir(parents=True, exist_ok=True)
    subprocess.run(['mount', '-n', *options, source, target], check=True)


def mount_system() -> None:
    library_path = os.environ.get('LD_LIBRARY_PATH', '').split(':')
    for path in ['/usr', '/etc', '/bin', '/sbin', *glob.glob('/lib*'), *library_path]:
        if os.path.isabs(path) and os.path.isdir(path):
            mount(path, path, '-o', 'bind,ro,nosuid')
    for name in 'null', 'zero', 'random', 'urandom', 'tty':
        mount('/dev/' + name, '/dev/' + name, '--bind')
    mount('none', '/dev/pts', '-t', 'devpts', '-o', 'newinstance,ptmxmode=666')
    os.symlink('pts/ptmx', 'dev/ptmx')
    mount('none', '/proc', '-t', 'proc')


def change_root() -> None:
    scratch = os.getcwd()
    os.mkdir(scratch + HOMES)
    mount('none', '/root', '-t', 'tmpfs', '-o', 'mode=755,size=100M')
    os.chdir('root')
    os.mkdir('tmp')
    os.chmod('tmp', 0o1777)
    mount_system()
    mount(scratch + PROGRAMS, PROGRAMS, '-o', 'bind,ro')
    mount(scratch + HOMES, HOMES, '--bind')
    mount(REPORTS, REPORTS, '--bind')
    for point, size in SMALL_DISKS.items():
        mount('none', point, '-t', 'tmpfs', '-o', 'mode=755,size=' + size)
    os.chroot('.')
    for directory, _, _ in os.walk(HOMES):
        os.chown(directory, NOBODY, NOBODY)


def reap_until_exit(test: int) -> int:
    """Only the first process learns how an orphan ends, such as an engine in the background."""
    while True:
        ended = os.waitid(os.P_ALL, 0, os.WEXITED | os.WNOWAIT)
        assert ended is not None
        if ended.si_pid == test:
            return os.waitstatus_to_exitcode(os.waitpid(test, 0)[1])
        # Before it is reaped, since the test ends when no other process is left.
        if ended.si_code != os.CLD_EXITED and ended.si_status not in EXPECTED_SIGNALS:
            Path(REPORTS, 'orphan.%d' % ended.si_pid).write_text(
                'a background process was ended by signal %d\n' % ended.si_status)
        os.waitpid(ended.si_pid, 0)


def enter() -> None:
    """Returns in a child of the namespace's first process."""
    assert os.getpid() == 1, 'stress.sh starts this script'
    subprocess.run(['ip', 'link', 'set', 'lo', 'up'], check=True)
    change_root()
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
    if test := os.fork():
        status = reap_until_exit(test)
        for report in glob.glob(REPORTS + '/*'):  # the test has printed them
            os.unlink(report)
        os._exit(status)
    os.setgroups([])
    os.setgid(NOBODY)
    os.setuid(NOBODY)


def other_processes() -> list[int]:
    """Those that the test has started, and their descendants."""
    return [int(name) for name in os.listdir('/proc')
            if name.isdigit() and int(name) not in (1, os.getpid())]


def send_signal(pid: int, number: int) -> None:
    with contextlib.suppress(ProcessLookupError):
        os.kill(pid, number)
