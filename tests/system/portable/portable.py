# SPDX-License-Identifier: MIT
"""The portable archive in a root that has nothing else but busybox: no C
library, /etc, terminfo or locale. "make check-portable" builds it first."""
import glob
import os
import platform
import re
import shlex
import shutil
import socket
import struct
import subprocess
import sys
import threading
import types

import clientlib
from clientlib import BUILD, DEADLINE, check, make_file, sha256, wait_for

sys.path.insert(0, os.path.join(os.path.dirname(__file__), '..', '..', 'tui'))
import screenlib  # noqa: E402

USERS = {'tracker': 1001, 'alice': 1002, 'bob': 1003}
CHROOT = shutil.which('chroot')


class Root:
    """Its mounts and its network are in this process's own namespaces."""

    def __init__(self, path, archive):
        self.path = path
        self.started = []
        for folder in 'bin', 'dev', 'proc', 'tmp':
            os.makedirs(self.at(folder))
        os.chmod(self.at('tmp'), 0o1777)
        for name, uid in USERS.items():
            os.makedirs(self.at('home', name))
            os.chown(self.at('home', name), uid, uid)
        arch = {'x86_64': 'amd64', 'aarch64': 'arm64'}[platform.machine()]
        shutil.copy(os.path.join(BUILD, 'portable', arch, 'sysroot/bin/busybox'), self.at('bin'))
        shutil.copy(archive, self.at('archive.tar.gz'))
        for name in 'null', 'urandom':
            open(self.at('dev', name), 'w').close()
        subprocess.run(['sh', '-ec', '''ip link set lo up; mount -t proc proc proc
            mount --bind /dev/null dev/null; mount --bind /dev/urandom dev/urandom
            chroot . /bin/busybox --install -s /bin'''], cwd=path, check=True)

    def at(self, *parts):
        return os.path.join(self.path, *parts)

    def words(self, user, script):
        uid = USERS.get(user, 0)
        return [CHROOT, '--userspec=%d:%d' % (uid, uid), self.path, '/bin/env', '-i', 'PATH=/bin',
                'HOME=/home/' + user, 'LOGNAME=' + user, 'P2PTUI_NET_ROUTER=off',
                'P2PTUI_LAN_DISCOVERY=off', 'P2PTUI_NET_DHT=off',
                '/bin/sh', '-ec', 'cd ~ 2>&- || :; ' + script]

    def run(self, user, script, status=0):
        done = subprocess.run(self.words(user, script), stdin=subprocess.DEVNULL, text=True,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=DEADLINE)
        if done.returncode != status:
            raise clientlib.Failure('%s: status %d\n%s' % (script, done.returncode, done.stdout))
        return done.stdout

    def start(self, user, script):
        self.started.append(subprocess.Popen(self.words(user, script), stdin=subprocess.DEVNULL))

    def screen(self, stage, user, script):
        """What Screen adds to the prefix become arguments that the shell ignores."""
        prefix = [shlex.quote(one) for one in self.words(user, script)]
        return stage.screen(user, host=types.SimpleNamespace(prefix=prefix))

    def close(self):
        clientlib.end_engines(self.at('home'))
        for process in self.started:
            process.kill()
            process.wait()
        subprocess.run(['umount', '-l', 'proc', 'dev/null', 'dev/urandom'], cwd=self.path,
                       check=True)


def answer_names(server):
    """A DNS server that knows the IPv4 address of tracker.example."""
    while True:
        query, asker = server.recvfrom(512)
        question = query[12:query.index(0, 12) + 5]
        knows = question == b'\7tracker\7example\0\0\1\0\1'
        record = struct.pack('>HHHIH4B', 0xc00c, 1, 1, 60, 4, 127, 0, 0, 1) if knows else b''
        server.sendto(query[:2] + struct.pack('>5H', 0x8180, 1, knows, 0, 0) + question + record,
                      asker)


def start_tracker(root):
    """Without /etc/resolv.conf, names are asked of the loopback."""
    server = socket.socket(type=socket.SOCK_DGRAM)
    server.bind(('127.0.0.1', 53))
    threading.Thread(target=answer_names, args=(server,), daemon=True).start()
    root.run('tracker', 'tar xzf /archive.tar.gz; mv p2ptui-* "any folder"; : >log')
    root.start('tracker', 'exec "any folder/bin/p2p-tracker" --data-dir data '
               '--listen 127.0.0.1:6000 --http off 2>log')
    wait_for(lambda: 'listening on' in root.run('tracker', 'cat log'), 'the tracker')


def share_a_file(root, stage):
    alice = 'P2PTUI_PASSWORD="password of alice" p2ptui-*/bin/p2ptui -t tracker.example:6000 '
    original = make_file(root.at('home/alice/holiday.bin'), 5 << 20)
    root.run('alice', 'tar xzf /archive.tar.gz; ' + alice + '--background')
    root.run('alice', alice + '-c "create_user alice" -c "create_group lab" '
             '-c "upload_file holiday.bin lab"')
    line = re.search(r'p2p:\S+', root.run('alice', alice + '-c "invite lab"'))[0]
    check('tracker.example' in line, 'the invitation has the name of the tracker')

    root.run('bob', 'tar xzf /archive.tar.gz')
    print(root.run('bob', 'p2ptui-*/install'))
    root.run('bob', 'mv p2ptui-* unpacked')
    bob = root.screen(stage, 'bob', 'export TERM=%s LANG=en_US.UTF-8; exec .local/bin/p2ptui %s'
                      % (screenlib.terminal_type(), line))
    print(bob.wait('lab', 'Enter'))
    bob.keys('Enter')
    copy = wait_for(lambda: glob.glob(root.at('home/bob/**/holiday.bin'), recursive=True),
                    "bob's copy")[0]
    check(sha256(copy) == sha256(original), 'three commands and Enter bring the file')
    print(bob.wait('holiday.bin.*✓'))


def finds_its_data(root, stage):
    check('Aufruf' in root.run('bob', 'LANG=de_DE.UTF-8 .local/bin/p2ptui --help'),
          'translations are found, on a system without locales')
    demo = root.screen(stage, 'tracker', 'export TERM=xterm-kitty LANG=zh_CN.UTF-8; '
                       'exec any*/bin/p2ptui')
    demo.wait('[\u4e00-\u9fff]')
    demo.keys('d')  # look around
    print(demo.wait('菜单', 'holiday'))
    demo.keys('F1')
    demo.wait('# Guide')
    print('ok: the guide is shown without man(1)')


def looks_up_names(root):
    """As on a desktop, whose modules a static program cannot load."""
    root.run('root', 'mkdir /etc; echo 127.0.0.1 other.example >/etc/hosts; '
             'echo "hosts: mdns4_minimal [NOTFOUND=return] resolve files" >/etc/nsswitch.conf; '
             'echo "bob:x:1003:1003::/home/bob:/bin/sh" >/etc/passwd')
    check('holiday.bin' in root.run(
        'bob', 'P2PTUI_PASSWORD="password of carol" .local/bin/p2ptui -p carol '
        '-t other.example:6000 -c "create_user carol" -c "create_group own" '
        '-c "upload_file ~bob/Downloads/holiday.bin own" -c "list_files own"'),
        'hosts and users are found in /etc')


def hosts(root):
    """Without a route the router helper says "silent"; "off" would mean that it cannot run."""
    said = root.run('tracker', 'P2PTUI_NET_ROUTER=on "any folder/bin/p2ptui" --json '
                    '-c "host start" -c "host relay 2M" -c "host backup copy" -c "host stop"')
    check(re.search(r'"confined": ?"yes"', said) and re.search(r'"router": ?"silent"', said),
          'it hosts a confined tracker, which starts its router helper')


def upgrades(root):
    """To a release that has one file less."""
    root.run('bob', 'sed -i /HACKING/d unpacked/SHA256SUMS; '
             'rm unpacked/share/doc/p2ptui/HACKING; ln -s unpacked/install link')
    check('p2ptui quit' in root.run('bob', './link') and
          'lab' in root.run('bob', '.local/bin/p2ptui -c list_groups'),
          'it can be installed over a program that runs, and says how to end that')
    check(not os.path.exists(root.at('home/bob/.local/share/doc/p2ptui/HACKING')),
          'nothing stays of the earlier release')


def installs_anywhere(root):
    check('name a folder' in root.run('bob', 'unset HOME; unpacked/install', 1) and
          'cannot write' in root.run('bob', 'unpacked/install /bin', 1),
          'without a place to install to, it asks for one')
    command = root.run('bob', 'unpacked/install "my prögrams"').split('with: ')[1].strip()
    check('Abilities' in root.run('bob', command + ' --version'),
          'the command that it names can be pasted')
    check(root.run('bob', 'my*/share/p2ptui/uninstall >/dev/null; find my* -type f') == '',
          'it can be removed without the archive')


def removes(root):
    check('-c quit' in root.run('bob', 'unpacked/install --remove', 1),
          'a program that runs is not removed, also when it is the earlier release')
    root.run('bob', '.local/bin/p2ptui -c quit')
    unit = '.local/state/p2ptui/default/p2ptui-0.service'
    check('autostart off' in root.run(
        'bob', 'echo ExecStart=$HOME/.local/bin/p2ptui >%s; unpacked/install --remove' % unit, 1),
        'nor one that starts with the computer')
    os.unlink(root.at('home/bob', unit))
    wait_for(lambda: 'is removed' in root.run('bob', 'unpacked/install --remove || :'),
             'the end of the program')
    check(root.run('bob', 'find .local/bin .local/share -type f') == '' and
          os.listdir(root.at('home/bob/.local/state/p2ptui/default')),
          'removing takes all of the program and leaves the data')
    check('damaged' in root.run('bob', 'echo >>unpacked/bin/p2ptui; unpacked/install', 1) and
          not os.listdir(root.at('home/bob/.local/bin')), 'a damaged archive is not installed')


def main():
    archives = glob.glob('%s/packages/*-linux-%s.tar.gz' % (BUILD, platform.machine()))
    if os.geteuid() != 0 or not archives:
        return clientlib.skip_part('this needs root and the portable archive')
    if sys.argv[1:] != ['inside']:
        os.execvp('unshare', ['unshare', '--net', '--mount', sys.executable, __file__, 'inside'])
    screenlib.require_tmux()
    with clientlib.HomeLab() as lab, screenlib.Stage(lab) as stage:
        root = Root(lab.path('root'), max(archives, key=os.path.getmtime))
        try:
            start_tracker(root)
            share_a_file(root, stage)
            finds_its_data(root, stage)
            hosts(root)
            looks_up_names(root)
            upgrades(root)
            installs_anywhere(root)
            removes(root)
        finally:
            root.close()


clientlib.run(main)
