#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""get-library with the real apt, on a system like Ubuntu and with mirrors on the loopback:
it takes only what a signed index describes, and says why when it cannot."""
import functools
import hashlib
import http.server
import os
import shutil
import socket
import subprocess
import sys
import tempfile
import threading
import time
from pathlib import Path

from clientlib import check, check_time, run

SOURCE = Path(__file__).resolve().parents[2]
NEW = {'libraft': '0.22.1-1', 'libngtcp2': '1.11.0-1'}
OLD = {'libraft': '0.18.1-1', 'libngtcp2': '0.12.1-1'}
NEWER = {'libraft': '0.22.1-7', 'libngtcp2': '1.16.0-1'}


def output(*words, **options):
    return subprocess.run(words, check=True, stdout=subprocess.PIPE, **options).stdout


def listing(data):
    return hashlib.sha256(data).hexdigest(), len(data)


class QuietHandler(http.server.SimpleHTTPRequestHandler):
    def log_message(self, *arguments):
        pass


class Mirrors:
    def __init__(self, top):
        self.top = top
        self.arch = output('dpkg', '--print-architecture', text=True).strip()
        self.gpg = ['gpg', '--homedir', str(top / 'gpg'), '--batch', '--quiet']
        (top / 'gpg').mkdir(0o700)
        for key in 'debian', 'stranger':
            output(*self.gpg, '--passphrase=', '--quick-generate-key', key, 'ed25519', 'sign')
        self.keyring = top / 'keyring.gpg'
        self.keyring.write_bytes(output(*self.gpg, '--export', 'debian'))
        self.server = http.server.ThreadingHTTPServer(
            ('127.0.0.1', 0), functools.partial(QuietHandler, directory=top))
        threading.Thread(target=self.server.serve_forever, daemon=True).start()

    def package(self, mirror, name, version):
        """Its paragraph of the index."""
        tree = mirror / name
        fields = ('Package: %s-dev\nVersion: %s\nArchitecture: all\nMaintainer: nobody\n'
                  'Description: stand-in\n' % (name, version))
        for path in ('DEBIAN/control', 'usr/include/raft.h', 'usr/include/ngtcp2/ngtcp2.h',
                     'usr/lib/any/%s.a' % name, 'usr/share/doc/%s-dev/copyright' % name):
            (tree / path).parent.mkdir(parents=True, exist_ok=True)
            (tree / path).write_text(fields)
        deb = mirror / (name + '.deb')
        output('dpkg-deb', '--root-owner-group', '-Znone', '--build', tree, deb)
        return fields + 'Filename: %s\nSHA256: %s\nSize: %d\n\n' % (
            deb.name, *listing(deb.read_bytes()))

    def add(self, name, suite, versions, key='debian'):
        index = ''.join(self.package(self.top / name, *one) for one in versions.items()).encode()
        dist, path = self.top / name / 'dists' / suite, 'main/binary-%s/Packages' % self.arch
        (dist / path).parent.mkdir(parents=True)
        (dist / path).write_bytes(index)
        release = ('Codename: %s\nDate: Sat, 09 Aug 2025 00:00:00 UTC\nArchitectures: %s\n'
                   'Components: main\nSHA256:\n %s %d %s\n'
                   % (suite, self.arch, *listing(index), path)).encode()
        if key:
            (dist / 'InRelease').write_bytes(
                output(*self.gpg, '--local-user', key, '--clearsign', input=release))
        else:
            (dist / 'Release').write_bytes(release)
        return 'http://127.0.0.1:%d/%s' % (self.server.server_port, name)

    def close(self):
        self.server.shutdown()
        output('gpgconf', '--homedir', self.top / 'gpg', '--kill', 'all')


class System:
    """A checkout on a computer that has one source of packages."""

    def __init__(self, mirrors, source, os_release='ID=ubuntu\nID_LIKE=debian', keyring=None):
        self.top = Path(tempfile.mkdtemp(dir=mirrors.top))
        self.top.chmod(0o755)
        shutil.copytree(SOURCE / 'build-aux', self.top / 'build-aux', copy_function=shutil.copyfile)
        script = self.top / 'build-aux/private-apt.sh'
        script.write_text(script.read_text().replace(
            '/usr/share/keyrings/debian-archive-keyring',
            str(keyring or mirrors.keyring.with_suffix(''))))
        self.apt = self.top / 'apt'
        (self.apt / 'lists/partial').mkdir(parents=True)
        (self.apt / 'sources.list').write_text(
            'deb [signed-by=%s] %s main\n' % (mirrors.keyring, source))
        (self.apt / 'config').write_text(
            'Dir::Etc "{0}"; Dir::State "{0}"; Dir::Cache ""; Dir::State::status "/dev/null";\n'
            .format(self.apt))
        (self.top / 'os-release').write_text(os_release + '\n')
        self.environment = dict(os.environ, APT_CONFIG=str(self.apt / 'config'),
                                P2P_OS_RELEASE=str(self.top / 'os-release'))

    def update(self):
        output('apt-get', '-qq', 'update', '--error-on=any', env=self.environment,
               stderr=subprocess.DEVNULL)
        return self

    def apt_files(self):
        return {path: path.read_bytes() for path in self.apt.rglob('*') if path.is_file()}

    def get(self, mirror):
        """The versions that were unpacked, and the last line."""
        before = self.apt_files()
        done = subprocess.run(['sh', self.top / 'build-aux/get-library', *NEW], text=True,
                              env=dict(self.environment, DEBIAN_MIRROR=mirror),
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        print(done.stdout)
        got = {path.parent.name: path.read_text().split()[-1].rstrip(')')
               for path in self.top.glob('build/*/source')}
        check((done.returncode == 0) == (len(got) == len(NEW)), 'the exit status fits')
        check(self.apt_files() == before, "the computer's sources and lists are unchanged")
        return got, (done.stdout.splitlines() or [''])[-1]


def good_mirrors(mirrors, debian, ubuntu, closed):
    check(System(mirrors, ubuntu).update().get(debian)[0] == NEW,
          "where the system's libraries are too old, Debian 13's are taken")
    check(System(mirrors, ubuntu).get(debian)[0] == NEW, 'also without package lists')
    newer = mirrors.add('newer', 'resolute', NEWER) + ' resolute'
    check(System(mirrors, newer).update().get(closed)[0] == NEWER, "newer ones are the system's")
    check(System(mirrors, debian + ' bookworm', 'ID=debian').get(closed)[0] == NEW,
          'Debian 12 uses its own mirror')
    got, said = System(mirrors, ubuntu, 'ID=raspbian\nID_LIKE=debian').get(debian)
    check(not got and 'may not run' in said, "Raspbian does not get Debian's armhf")
    got, said = System(mirrors, ubuntu, keyring=mirrors.top / 'absent').get(debian)
    check(not got and 'install the package debian-archive-keyring' in said, 'without keys: ' + said)


def bad_mirrors(mirrors, ubuntu):
    def altered(name, pattern):
        url = mirrors.add(name, 'trixie', NEW)
        for path in (mirrors.top / name).glob(pattern):
            path.write_bytes(path.read_bytes().replace(b'stand-in', b'stand-up')
                             .replace(b'Aug 2025', b'Sep 2025'))
        return url

    for what, url in {"a stranger's key": mirrors.add('foreign', 'trixie', NEW, 'stranger'),
                      'no signature': mirrors.add('unsigned', 'trixie', NEW, None),
                      'a bad signature': altered('release', 'dists/*/InRelease'),
                      'an altered index': altered('index', 'dists/**/Packages'),
                      'altered packages': altered('debs', '*.deb')}.items():
        got, said = System(mirrors, ubuntu).get(url)
        check(not got and url in said and 'nothing of it was used' in said, what + ': ' + said)


def dead_mirrors(mirrors, ubuntu, closed):
    got, said = System(mirrors, ubuntu).get(closed)
    check(not got and said.startswith('No index could be downloaded from ' + closed), said)
    with socket.create_server(('127.0.0.1', 0)) as listener:
        silent = 'http://127.0.0.1:%d' % listener.getsockname()[1]
        began = time.monotonic()
        got, said = System(mirrors, silent + '/own bookworm', 'ID=debian').get(silent)
        check_time(time.monotonic() - began, 60, 'giving up on two silent mirrors')
        check(not got and said.startswith('No index could be downloaded from ' + silent), said)


def main():
    for tool in 'apt-get', 'dpkg-deb', 'gpg', 'gpg-agent':
        if not shutil.which(tool):
            print('skipped: %s is not installed' % tool)
            sys.exit(77)
    os.umask(0o022)
    # Not in TMPDIR: the path of gpg's socket must be short, and root's apt reads as a user.
    with tempfile.TemporaryDirectory(dir='/tmp') as top, socket.socket() as unused:
        os.chmod(top, 0o755)
        os.environ['TMPDIR'] = top
        unused.bind(('127.0.0.1', 0))
        closed = 'http://127.0.0.1:%d' % unused.getsockname()[1]
        mirrors = Mirrors(Path(top))
        try:
            ubuntu = mirrors.add('ubuntu', 'noble', OLD) + ' noble'
            good_mirrors(mirrors, mirrors.add('debian', 'trixie', NEW), ubuntu, closed)
            bad_mirrors(mirrors, ubuntu)
            dead_mirrors(mirrors, ubuntu, closed)
        finally:
            mirrors.close()


run(main)
