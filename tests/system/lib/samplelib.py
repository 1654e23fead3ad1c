# SPDX-License-Identifier: MIT
"""The samples of stored data in tests/data: their archives, and programs that run on them.

An archive keeps what git does not: modes, times in nanoseconds and extended attributes. Unpacking
makes holes again and puts the new directory into the text files that name the old one. Inode
numbers change, as after a restore from a backup.

From 0.2 on a sample is the image of a disk, since those releases remember inodes, change times and
disks. Its paths are in checksummed rows, so it is always mounted at DISK_TOP.

Addresses are part of signed and checksummed data, so they are fixed: each program has its own
loopback address, and one test at a time uses them.
"""
import contextlib
import fcntl
import hashlib
import http.client
import json
import lzma
import os
import shutil
import socket
import struct
import subprocess
import tarfile
from pathlib import Path
from urllib.parse import urlsplit

import clusterlib
import linklib
import meetlib
import placelib
import trackerlib
from clientlib import BUILD, Client, Failure, HomeLab, Lab, check, wait_for

TESTS = os.path.abspath(os.path.join(os.path.dirname(__file__), '../..'))
SAMPLE = os.path.join(TESTS, 'data', 'release-0.1.tar.xz')
FIRST_SAMPLE = os.path.join(TESTS, 'data', 'release-81ff322.tar.xz')
DISK_SAMPLES = {release: os.path.join(TESTS, 'data', 'release-%s.tar.xz' % release)
                for release in ('0.2', '0.3', '0.4', '0.5', '0.6', '0.7', '0.8', '0.9', '0.10')}
DISK_TOP = '/tmp/p2ptui-sample'
MEMBERS = ('member1', 'member2', 'member3')
NAMES = ('tracker', *MEMBERS, 'alice', 'bob', 'carol', 'dave', 'erin', 'hana', 'cora', 'guest',
         'frank', 'gina', 'laptop', 'ivan', 'ruth', 'sven', 'vera', 'walt', 'yuri', 'xena',
         'zeno', 'nora', 'otto', 'pia')
NAMING_PATHS = ('item', 'served', 'diary')  # the files that hold absolute paths
XATTR = 'SCHILY.xattr.'
BLOCK = 4096
TUS = {'Tus-Resumable': '1.0.0'}

# The fields of answers that come from stored data, not from the moment.
STORED = {
    'whoami': 'user user_id',
    'members': 'user role since key id numbers compared',
    'history': 'number time by act',
    'invites': 'id by role uses made until',
    'list_requests': 'group user message time',
    'list_my_groups': 'group owner role hidden',
    'list_files': 'name hash size directory files publisher pieces piece_length',
    'limit': 'direction rate group name user hours',
    'show_downloads': 'group name hash path size have pieces_have files files_here partial '
                      'sequential priority limit_down limit_up original finished givers',
    'follows': 'group name into max copies hidden',
    'trash': 'group name path place size time until',
    'links': 'id group name local made until sent fetched guests',
    'versions': 'hash date added changed renamed removed size here',
    'status': 'id kind problem group name since cause command',
}
OF_TRACKER = ('list_requests', 'list_files', 'list_my_groups')
# A served file with a new inode is hashed again, and has a second row meanwhile.
TRANSIENT = ('hashing', 'publishing')


def case_sample(name: str) -> str:
    """The image that tests/data/make-case-sample.py has written."""
    return os.path.join(TESTS, 'data', 'case-%s.tar.xz' % name)


def address(name, port=26660):
    return '127.0.19.%d:%d' % (NAMES.index(name) + 1, port)


def stored(client, line):
    """The answer to `line`, reduced to STORED and sorted. An owner withdraws an invitation that
    has expired, so that entry of a history depends on the date."""
    result = client.do(line)
    rows = [{key: row[key] for key in STORED[line.split()[0]].split()}
            for row in (result if isinstance(result, list) else [result])
            if row.get('act') != 'uninvite' and row.get('state') not in TRANSIENT]
    return sorted(rows, key=json.dumps)


def with_holds(rows, found):
    """The release's rows of the trash, without the dates of files that no longer expire: the
    release let a setting override their hold, or needed no proof."""
    held = {row['place'] for row in found if row['until'] == 0}
    return sorted((dict(row, until=0) if row['place'] in held else row for row in rows),
                  key=json.dumps)


def expect(client, answers, is_alone=False):
    """It answers as the release did. `is_alone`: what takes a tracker is not asked."""
    wait_for(lambda: all(row['state'] != 'checking' for row in client.do('show_downloads')),
             'the files to be hashed')
    for line, rows in answers.items():
        if not is_alone or line.split()[0] not in OF_TRACKER:
            found = stored(client, line)
            if line == 'trash':
                rows = with_holds(rows, found)
            if found != rows and line == 'show_downloads':  # a queued row may be hashed yet
                with contextlib.suppress(Failure):
                    wait_for(lambda: stored(client, line) == rows, 'its rows')
                    found = rows
            if found != rows:
                print('before:  ', [row for row in rows if row not in found])
                print('now:     ', [row for row in found if row not in rows])
            check(found == rows, '%s: %s' % (client.name, line))


def tree(top):
    """Path -> mode and content of everything below `top` but sockets."""
    found = {}
    for folder, folders, names in os.walk(top):
        for path in (os.path.join(folder, name) for name in folders + names):
            if os.path.isdir(path):
                found[os.path.relpath(path, top)] = os.stat(path).st_mode, b''
            elif os.path.isfile(path):
                with open(path, 'rb') as f:
                    found[os.path.relpath(path, top)] = os.stat(path).st_mode, f.read()
    return found


def stamps(*tops: str) -> dict:
    """Inode and access time of each file."""
    paths = [os.path.join(folder, name)
             for top in tops for folder, _, names in os.walk(top) for name in names]
    return {path: (os.stat(path).st_ino, os.stat(path).st_atime_ns) for path in paths}


def touched(before: dict) -> list:
    """The files that were read or replaced since stamps(). The look for a private key is not seen,
    since it keeps the access time."""
    now = stamps(*{os.path.dirname(path) for path in before})
    return sorted(path for path in before if now.get(path) != before[path])


def upload_offset(upload: str) -> int:
    return int(linklib.get(upload, TUS, 'HEAD').fields['upload-offset'])


def send_upload(upload: str, offset: int, size: int, data: bytes) -> http.client.HTTPConnection:
    """`data` is the start, or all, of what a tus upload of `size` bytes lacks from `offset`."""
    parts = urlsplit(upload)
    line = linklib.connection(upload)
    line.request('PATCH', parts.path + '?' + parts.query, data, {
        **TUS, 'Content-Type': 'application/offset+octet-stream', 'Upload-Offset': str(offset),
        'Content-Length': str(size - offset)})
    return line


def pack(top, names, archive):
    with tarfile.open(archive, 'w:xz', format=tarfile.PAX_FORMAT) as tar:
        def describe(info):
            path = os.path.join(top, info.name)
            info.uid = info.gid = 0
            info.uname = info.gname = ''
            info.pax_headers['mtime'] = '%d.%09d' % divmod(os.stat(path).st_mtime_ns, 10**9)
            for key in os.listxattr(path):
                if key.startswith('user.'):
                    info.pax_headers[XATTR + key] = os.getxattr(path, key).decode()
            return None if os.path.basename(path) == 'log' else info
        for name in names:
            tar.add(os.path.join(top, name), name, filter=describe)


def write_sparse(path, data):
    with open(path, 'wb') as f:
        for at in range(0, len(data), BLOCK):
            if data[at:at + BLOCK].strip(b'\0'):
                f.seek(at)
                f.write(data[at:at + BLOCK])
        f.truncate(len(data))


def unpack(top, only=None, archive=SAMPLE):
    """All of the sample, or the directories `only`; returns what its release said of it."""
    with tarfile.open(archive) as tar:
        facts = tar.extractfile('facts.json').read()
        old = json.loads(facts)['top'].encode()
        entries = [e for e in tar if only is None or e.name.split('/')[0] in only]
        for entry in entries:
            path = os.path.join(top, entry.name)
            if entry.isdir():
                os.makedirs(path)
                continue
            data = tar.extractfile(entry).read()
            if os.path.basename(path) in NAMING_PATHS:
                data = data.replace(old, top.encode())
            write_sparse(path, data)
    for entry in entries:
        path = os.path.join(top, entry.name)
        for key, value in entry.pax_headers.items():
            if key.startswith(XATTR):
                with contextlib.suppress(OSError):  # not on every file system
                    os.setxattr(path, key[len(XATTR):], value.encode())
        os.chmod(path, entry.mode)
        os.utime(path, ns=(int(entry.pax_headers['mtime'].replace('.', '')),) * 2)
    return json.loads(facts.replace(old, top.encode()))


def preload(lab, name):
    """tests/lib/NAME.c, built for LD_PRELOAD."""
    library = lab.path(name + '.so')
    subprocess.run([*os.environ.get('CC', 'cc').split(), '-shared', '-fPIC', '-o', library,
                    os.path.join(TESTS, 'lib', name + '.c'), '-ldl'], check=True)
    return library


def restart_decaying(lab: Lab, client: Client, days: int) -> None:
    """On a disk that misreads the file to which NAME.rot points, so many days later."""
    client.do('list')
    client.stop()
    client.prefix = [
        'env', 'BITROT=' + lab.path(client.name + '.rot'), 'CLOCKSHIFT=%d' % (days * 86400),
        'LD_PRELOAD=%s %s %s' % (preload(lab, 'bitrot'), preload(lab, 'clockshift'),
                                 os.environ.get('LD_PRELOAD', '')),
        'ASAN_OPTIONS=%s:verify_asan_link_order=0' % os.environ.get('ASAN_OPTIONS', '')]
    client.start()


def resize(tmpfs: str | Path, size: int) -> None:
    subprocess.run(['mount', '-o', 'remount,size=%d' % size, tmpfs], check=True)


def leave_free(tmpfs: str | Path, blocks: int) -> None:
    resize(tmpfs, shutil.disk_usage(tmpfs).used + blocks * BLOCK)


def killat(lab):
    """The prefix for a program that tests/lib/killat.c is to end; add its variable."""
    return ['env', 'LD_PRELOAD=%s %s' % (preload(lab, 'killat'), os.environ.get('LD_PRELOAD', '')),
            'ASAN_OPTIONS=%s:verify_asan_link_order=0' % os.environ.get('ASAN_OPTIONS', '')]


class Server(clusterlib.Node):
    """A single tracker or a cluster's member, at its fixed address."""

    def __init__(self, lab, name):
        os.makedirs(lab.path(name), exist_ok=True)
        trackerlib.Tracker.__init__(self, lab.path(name))
        self.build = lab.build or BUILD
        self.log = lab.path(name, 'log')
        self.database = os.path.join(self.data, 'tracker.db')
        self.address = address(name)
        self.host = self.address.split(':')[0]
        self.options = ([lab.path('trackers'), str(MEMBERS.index(name) + 1)] if name in MEMBERS
                        else ['--listen', self.address])

    def command(self, *words):
        return [os.path.join(self.build, 'p2p-tracker'), *super().command(*words)[1:]]


class Place:
    """For Client's `host`: its options name the address."""

    def __init__(self, prefix=()):
        self.prefix = list(prefix)


class SampleLab(HomeLab):
    """An empty directory, and the sample's addresses."""

    def __enter__(self):
        self.servers = []
        # Tests share DISK_TOP, and without network namespaces also the addresses.
        self.turn = os.open(os.path.dirname(DISK_TOP), os.O_RDONLY)
        wait_for(self.take_turn, "another test to leave the sample's path and addresses", 900)
        return self

    def take_turn(self):
        with contextlib.suppress(BlockingIOError):
            fcntl.flock(self.turn, fcntl.LOCK_EX | fcntl.LOCK_NB)
            return True
        return False

    def __exit__(self, kind, value, trace):
        for server in self.servers:
            if server.runs():
                server.kill()
            if kind is not None and server.process:
                with open(server.log) as log:
                    print('--- log of %s ---\n%s' % (server.address, log.read()[-2000:]))
        try:
            super().__exit__(kind, value, trace)
        finally:
            self.clean_up()
            os.close(self.turn)

    def clean_up(self):
        """All programs have ended, and no other test has its turn yet."""

    def server(self, name):
        self.servers.append(Server(self, name))
        return self.servers[-1]

    def person(self, name, *options, prefix=()):
        self.clients.append(Client(self, name, ['-l', address(name, 26661), *options],
                                   Place(prefix), self.build))
        return self.clients[-1]


class DiskLab(SampleLab):
    """Profiles, files and the tracker lie on a disk at DISK_TOP: a new one, or that of `archive`.
    `stick` is a second disk. Call placelib.enter_namespace() first."""

    def __init__(self, archive=None, build=None):
        super().__init__(build=build)
        self.archive = archive
        self.scratch = self.dir
        self.disk = placelib.Disk(self, 'ext4', 'sample')
        self.stick = placelib.Disk(self, 'ext4', 'stick')

    def __enter__(self):
        super().__enter__()
        if self.archive:
            subprocess.run(['tar', '-xf', self.archive, '-C', self.scratch], check=True)
        else:  # 0.2 follows nothing onto a small disk
            subprocess.run(['mkfs.ext4', '-qF', '-N', '2048', '-J', 'size=4', self.disk.source,
                            '2G'], check=True)
        self.plug(self.disk, DISK_TOP)
        self.dir = DISK_TOP
        return self

    def plug(self, disk: placelib.Disk, point: str) -> None:
        """Access times tell which files were read."""
        disk.plug(point)
        subprocess.run(['mount', '-o', 'remount,strictatime', point], check=True)

    def pack(self, archive: str, facts: dict) -> None:
        """Write the sample. All programs have ended."""
        with open(self.path('facts.json'), 'w') as f:
            json.dump(facts, f, indent=1)
        for path in [client.log_path for client in self.clients] + [self.servers[0].log]:
            os.remove(path)
        os.sync()
        disks = [disk for disk in (self.stick, self.disk) if disk.point]
        for disk in disks:
            subprocess.run(['fstrim', disk.point], check=True)  # free blocks become zeros
            disk.unplug()
            subprocess.run(['fallocate', '--dig-holes', disk.source], check=True)
        images = subprocess.check_output(['tar', '-cS', '--numeric-owner', '-C', self.scratch,
                                          *(os.path.basename(disk.source) for disk in disks)])
        assert os.path.dirname(TESTS).encode() not in images
        assert socket.gethostname().encode() not in images.split()
        with lzma.open(archive, 'wb') as f:
            f.write(images)
        self.disk.plug(self.dir)

    def clean_up(self):
        self.stick.unplug()
        self.disk.unplug()
        os.rmdir(DISK_TOP)
        shutil.rmtree(self.scratch)

    def person(self, name, *options, prefix=()):
        """Nothing expires for ten years, and no background check reads the files."""
        return super().person(
            name, '--set', 'link.listen=' + address(name, 26662), '--set', 'download.check-days=0',
            '--set', 'download.trash-days=3650', *options, prefix=prefix)


class CaseLab(DiskLab):
    """A case sample, whose tracker runs. `facts` is what its maker has noted."""

    def __init__(self, name: str) -> None:
        super().__init__(case_sample(name))
        self.facts: dict = {}

    def __enter__(self) -> 'CaseLab':
        super().__enter__()
        with open(self.path('facts.json')) as f:
            self.facts = json.load(f)
        for path in Path(self.dir).glob('*/items/*/stamps'):
            self.renumber(path)
        self.server('tracker').start()
        return self

    def renumber(self, stamps_file: Path) -> None:
        """Release 0.1 stored the numbers of loop devices, which differ from run to run."""
        with open(stamps_file, 'r+b') as f:
            data = bytearray(f.read()[:-32])
            for file in range(struct.unpack_from('<Q', data, 8)[0]):
                at = 16 + 32 * file + 24
                was_here = struct.unpack_from('<Q', data, at)[0] == self.facts['device']
                struct.pack_into('<Q', data, at, os.stat(self.dir).st_dev if was_here else 1)
            f.seek(0)
            f.write(data + hashlib.sha256(data).digest())

    def online(self, name: str) -> Client:
        client = self.person(name)
        wait_for(lambda: client.ask('list_files club --fresh')['ok'], 'the tracker')
        return client


def two_homes(lab: DiskLab, net: meetlib.Internet) -> list[Client]:
    """Olga and paul, each behind NAT. Every run gives them the same addresses."""
    dht = net.dht()
    return [lab.client(name, dht.options, net.home(name), lab.build) for name in ('olga', 'paul')]


def whole_cluster(members):
    """Their common state hash, once all three have a vote."""
    wait_for(lambda: all(
        m.is_ready() and sorted(x['role'] for x in m.status()['members'])
        == ['follower', 'follower', 'leader'] for m in members), 'a whole cluster')
    return wait_for(lambda: len(hashes := {m.order('state-hash') for m in members}) == 1
                    and hashes.pop(), 'one state')
