# SPDX-License-Identifier: MIT
"""The file systems of the story, each mounted with its default options. For the guest only:
they format its virtual disk, and the servers listen on its loopback."""
import os
import signal
import socket
import subprocess
import time
from dataclasses import dataclass
from pathlib import Path

from clientlib import Failure, is_running, wait_for

DEVICE = '/dev/vda'
MOUNT_POINT = Path('/mnt/disk')
EXPORTED = Path('/srv/exported')


def system(*command: object) -> None:
    """Prints the output of a command only if it fails."""
    done = subprocess.run([str(word) for word in command], capture_output=True, text=True)
    if done.returncode != 0:
        raise Failure(f'{command[0]}: {done.stdout}{done.stderr}')


def is_listening(port: int) -> bool:
    with socket.socket() as probe:
        return probe.connect_ex(('127.0.0.1', port)) == 0


@dataclass
class Traits:
    """What a file system can store, as in the table of docs/reference.md."""
    links: bool = False
    modes: bool = False
    case: bool = False  # names may differ in case alone
    date_step: int = 1  # in seconds


POSIX = Traits(links=True, modes=True, case=True)


class Disk:
    """A local file system."""

    def __init__(self, mkfs: str, mount: str, traits: Traits) -> None:
        self.mkfs, self.mount_command, self.traits = mkfs, mount, traits

    def format_and_mount(self, point: Path) -> None:
        point.mkdir(parents=True)
        system(*self.mkfs.split(), DEVICE)
        system(*self.mount_command.split(), DEVICE, point)

    def mount(self) -> None:
        self.format_and_mount(MOUNT_POINT)

    def stored(self, path: Path) -> Path:
        """Where a path of the disk really lies, beyond the caches of a network client."""
        return path


class NetworkDisk(Disk):
    """An ext4 disk behind a server."""
    port: int
    cache_seconds: int  # how long the client keeps attributes
    unshared: str  # the option that gives a mount its own cache

    def __init__(self, mount: str, options: str, traits: Traits) -> None:
        super().__init__('mkfs.ext4 -q', 'mount -t ext4', traits)
        self.client_command, self.options = mount, options

    def mount(self) -> None:
        self.format_and_mount(EXPORTED)
        self.start_server()
        wait_for(lambda: is_listening(self.port), 'the server')
        self.mount_client(MOUNT_POINT, self.options)

    def mount_client(self, point: Path, options: str) -> None:
        point.mkdir(parents=True)
        system(*self.client_command.split(), point, '-o', options)

    def mount_as_other_computer(self, point: Path) -> None:
        self.mount_client(point, f'{self.options},{self.unshared}')

    def stored(self, path: Path) -> Path:
        return EXPORTED / path.relative_to(MOUNT_POINT)

    def expire_caches(self) -> None:
        """The kernel's clock does not jump with the client's."""
        time.sleep(self.cache_seconds)

    def start_server(self) -> None:
        raise NotImplementedError

    def stop_server(self) -> None:
        raise NotImplementedError


class Samba(NetworkDisk):
    port, unshared = 445, 'nosharesock'
    cache_seconds = 2  # actimeo in mount.cifs(8)
    CONFIG = f'''[global]
map to guest = Bad User
guest account = root
load printers = no
[nas]
path = {EXPORTED}
guest ok = yes
read only = no
'''

    def start_server(self) -> None:
        for directory in '/run/samba', '/var/lib/samba/private', '/var/log/samba', '/etc/samba':
            os.makedirs(directory, exist_ok=True)
        Path('/etc/samba/smb.conf').write_text(self.CONFIG)
        self.server = subprocess.Popen(['smbd', '--foreground', '--no-process-group'],
                                       stdin=subprocess.PIPE, start_new_session=True)

    def stop_server(self) -> None:
        os.killpg(self.server.pid, signal.SIGKILL)
        wait_for(lambda: not is_running(self.server.pid), 'smbd to end')
        self.server.wait()


class Nfs(NetworkDisk):
    port, unshared = 2049, 'nosharecache'
    cache_seconds = 61  # acregmax and acdirmax in nfs(5)

    def start_server(self) -> None:
        if not os.path.exists('/proc/fs/nfsd/threads'):
            os.makedirs('/var/lib/nfs/v4recovery', exist_ok=True)
            Path('/var/lib/nfs/etab').touch()
            system('modprobe', 'nfsd')
            system('mount', '-t', 'nfsd', 'none', '/proc/fs/nfsd')
            system('exportfs', '-i', '-o', 'rw,fsid=0,no_root_squash', f'127.0.0.1:{EXPORTED}')
            system('rpc.mountd', '--no-nfs-version', 3)
        # A new server accepts no open() during its grace time, by default 90 seconds.
        system('rpc.nfsd', '--no-nfs-version', 3, '--grace-time', 10, 4)

    def stop_server(self) -> None:
        system('rpc.nfsd', 0)


DISKS = {
    'smb': Samba('mount.cifs //127.0.0.1/nas', 'guest', Traits()),
    'nfs': Nfs('mount.nfs4 127.0.0.1:/', 'defaults', POSIX),
    'fat': Disk('mkfs.fat -F 32', 'mount -t vfat', Traits(date_step=2)),
    'exfat': Disk('mkfs.exfat', 'mount -t exfat', Traits()),
    'btrfs': Disk('mkfs.btrfs -q', 'mount -t btrfs', POSIX),
    'ntfs': Disk('mkntfs -q --fast', 'ntfs-3g', Traits(links=True, case=True)),
}
