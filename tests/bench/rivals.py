# SPDX-License-Identifier: MIT
"""What people use in place of p2ptui, for bench_transfer.py; all on the loopback.

load() gives seconds of wall time, CPU seconds of the sender and of the receiver,
and the path of the copy.
"""
import getpass
import json
import os
import shutil
import socket
import subprocess
import time
import urllib.request
from typing import Any, Optional

from clientlib import BUILD, Failure, wait_for
from releaselib import RELEASE, TESTS

Row = tuple[float, float, float, str]
SSHD = shutil.which('sshd', path='/usr/sbin:/usr/bin')


def build_releases(rivals: list[str]) -> dict[str, str]:
    """The last release, "0.10", if it is among `rivals` and the git history is there. It is built
    with the default flags."""
    if '0.10' not in rivals:
        return {}
    directory = os.path.join(BUILD, 'releases', RELEASE + '-O2')
    status = subprocess.call(['sh', TESTS + '/build-release', RELEASE, directory, '-g -O2'])
    if status not in (0, 77):
        raise Failure('release 0.10 cannot be built')
    return {'0.10': directory} if status == 0 else {}


def memory(process: subprocess.Popen, field: str) -> float:
    """VmRSS or VmHWM, in MB."""
    with open('/proc/%d/status' % process.pid) as f:
        return next(int(line.split()[1]) * 1024 / 1e6 for line in f if line.startswith(field))


def reset_peak(process: subprocess.Popen) -> None:
    with open('/proc/%d/clear_refs' % process.pid, 'w') as f:
        f.write('5')


def cpu_of_pid(pid: int) -> float:
    """CPU seconds of all threads of a running process, to the nanosecond."""
    return time.clock_gettime((~pid << 3) | 2)


def cpu_of(process: subprocess.Popen) -> float:
    return cpu_of_pid(process.pid)


def free_port() -> int:
    with socket.socket() as s:
        s.bind(('127.0.0.1', 0))
        return s.getsockname()[1]


def shape_loopback(mbit: int) -> None:
    """Only after costlib.enter_own_network()."""
    for command in ('ip link set lo mtu 1500 gso_max_segs 1',
                    'tc qdisc replace dev lo root tbf rate %dmbit burst 3100 latency 40ms' % mbit):
        subprocess.run(command.split(), check=True)


def reap(process: subprocess.Popen) -> float:
    """CPU seconds of a process and its children, once it has ended well."""
    _, status, usage = os.wait4(process.pid, 0)
    process.returncode = status
    if status not in (0, 255 << 8):  # sshd ends so when its client disconnects
        raise subprocess.CalledProcessError(status, process.args)
    return usage.ru_utime + usage.ru_stime


class RsyncOverSsh:
    """With the defaults of both, so nothing is synced. The login is included."""
    name = 'rsync+ssh'

    def __init__(self, directory: str) -> None:
        self.directory = directory
        self.key = directory + '/key'
        os.makedirs(directory)
        subprocess.run(['ssh-keygen', '-q', '-t', 'ed25519', '-N', '', '-f', self.key], check=True)
        if os.geteuid() == 0:
            os.makedirs('/run/sshd', exist_ok=True)

    def share(self, path: str) -> None:
        pass

    def load(self, path: str) -> Row:
        with socket.create_server(('127.0.0.1', 0)) as listener:
            listener.settimeout(60)
            ssh = ('ssh -F none -p %d -i %s -o BatchMode=yes -o LogLevel=ERROR '
                   '-o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null'
                   % (listener.getsockname()[1], self.key))
            start = time.monotonic()
            client = subprocess.Popen(['rsync', '-a', '-e', ssh, '%s@127.0.0.1:%s'
                                       % (getpass.getuser(), path), self.directory + '/'])
            with listener.accept()[0] as line:
                server = subprocess.Popen(
                    [SSHD, '-i', '-f', '/dev/null', '-h', self.key, '-o', 'StrictModes=no',
                     '-o', 'AuthorizedKeysFile=%s.pub' % self.key, '-o', 'PermitUserRC=no',
                     '-o', 'SetEnv=HOME=' + self.directory],  # none of the user's .bashrc
                    stdin=line, stdout=line)
        received = reap(client)
        wall = time.monotonic() - start
        return wall, reap(server), received, self.directory + '/' + os.path.basename(path)

    def clear(self, path: str) -> None:
        pass


SYNCTHING_CONFIG = '''<configuration version="35">
<gui enabled="true"><address>127.0.0.1:{gui}</address><apikey>bench</apikey></gui>
<options>
<listenAddress>tcp://127.0.0.1:{port}</listenAddress>
<globalAnnounceEnabled>false</globalAnnounceEnabled>
<localAnnounceEnabled>false</localAnnounceEnabled>
<relaysEnabled>false</relaysEnabled><natEnabled>false</natEnabled>
<stunKeepaliveStartS>0</stunKeepaliveStartS><urAccepted>-1</urAccepted>
<crashReportingEnabled>false</crashReportingEnabled>
<autoUpgradeIntervalH>0</autoUpgradeIntervalH><startBrowser>false</startBrowser>
<setLowPriority>false</setLowPriority>
</options>
</configuration>'''


class SyncthingNode:
    def __init__(self, home: str) -> None:
        self.gui, self.port = free_port(), free_port()
        os.makedirs(home)
        with open(home + '/config.xml', 'w') as f:
            f.write(SYNCTHING_CONFIG.format(gui=self.gui, port=self.port))
        self.state = home
        self.start()

    def start(self) -> None:
        # STMONITORED: no supervising process, whose child's time we could not read.
        self.process = subprocess.Popen(
            ['syncthing', 'serve', '--home', self.state, '--no-browser'], stdout=subprocess.DEVNULL,
            env=dict(os.environ, STMONITORED='yes', STNOUPGRADE='1', STNODEFAULTFOLDER='1'))

    def call(self, route: str, body: Optional[dict] = None, method: Optional[str] = None) -> Any:
        request = urllib.request.Request(
            'http://127.0.0.1:%d/rest/%s' % (self.gui, route),
            json.dumps(body).encode() if body else None, {'X-API-Key': 'bench'}, method=method)
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        with opener.open(request) as answer:
            return json.loads(answer.read() or 'null')

    def device(self) -> Optional[str]:
        try:
            return self.call('system/status')['myID']
        except OSError:
            return None

    def wait_until_whole(self, folder: str, files: int) -> None:
        while True:
            status = self.call('db/status?folder=' + folder)
            if status['state'] == 'idle' and status['localFiles'] == files:
                return
            time.sleep(0.1)  # each question costs it CPU time


class Syncthing:
    """Two connected devices. The sender has scanned before the clock starts."""
    name = 'syncthing'

    def __init__(self, directory: str) -> None:
        self.directory = directory
        self.nodes = [SyncthingNode(directory + '/' + name) for name in ('a', 'b')]
        self.round = 0

    def __enter__(self) -> 'Syncthing':
        self.devices = [wait_for(node.device, 'Syncthing to start') for node in self.nodes]
        print('syncthing is Syncthing ' + self.nodes[0].call('system/version')['version'])
        for node, other, device in zip(self.nodes, self.nodes[::-1], self.devices[::-1]):
            node.call('config/devices', {'deviceID': device,
                                         'addresses': ['tcp://127.0.0.1:%d' % other.port]})
        wait_for(lambda: self.nodes[0].call('system/connections')['connections']
                 [self.devices[1]]['connected'], 'Syncthing to connect')
        return self

    def __exit__(self, *why: object) -> None:
        for node in self.nodes:
            node.process.terminate()
            node.process.wait()

    def add_folder(self, node: SyncthingNode, path: str) -> None:
        node.call('config/folders', {
            'id': self.folder, 'path': path, 'fsWatcherEnabled': False,
            'devices': [{'deviceID': device} for device in self.devices]})

    def share(self, path: str) -> None:
        self.source = '%s/source-%s' % (self.directory, os.path.basename(path))
        os.mkdir(self.source)
        subprocess.run(['cp', '-al', path, self.source], check=True)
        self.files = sum(len(names) for _, _, names in os.walk(self.source))

    def load(self, path: str) -> Row:
        self.round += 1
        self.folder = 'round%d' % self.round
        target = '%s/%s' % (self.directory, self.folder)
        self.add_folder(self.nodes[0], self.source)
        self.nodes[0].wait_until_whole(self.folder, self.files)
        before = [cpu_of(node.process) for node in self.nodes]
        start = time.monotonic()
        self.add_folder(self.nodes[1], target)
        self.nodes[1].wait_until_whole(self.folder, self.files)
        wall = time.monotonic() - start
        sent, received = (cpu_of(node.process) - old for node, old in zip(self.nodes, before))
        return wall, sent, received, target + '/' + os.path.basename(path)

    def clear(self, path: str) -> None:
        for node in self.nodes:
            node.call('config/folders/' + self.folder, method='DELETE')
