#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The steps of docs/box.md: without a container, and with only the system calls of Linux 3.17.

With the argument "image" they first run as they stand, under rootless Podman, and then with the
portable programs. "make check-box" builds both."""
import contextlib
import glob
import os
import platform
import re
import shutil
import signal
import subprocess
import sys
from pathlib import Path
from typing import Iterator

import netlab
from boxlib import blocks, children, prompts, tracker_of
from clientlib import BUILD, HomeLab, check, make_file, run, sha256, wait_for
from pagelib import Computer
from placelib import enter_namespace

INVITE, START, MOVE, LINK, NATIVE = map(prompts, blocks('box.md'))
ALERT = blocks('box.md', 'crontab')[0].splitlines()[1].split(None, 5)[5]
ARCH, MEMFD_CREATE = {'x86_64': ('amd64', 319), 'aarch64': ('arm64', 279)}[platform.machine()]
UID = 4242
# A seccomp filter: system calls with a higher number than the argument give ENOSYS.
OLD_KERNEL = """
import ctypes, os, struct, sys
rules = ctypes.create_string_buffer(struct.pack(
    'HBBI' * 4, 0x20, 0, 0, 0, 0x25, 0, 1, int(sys.argv[1]), 6, 0, 0, 0x50026, 6, 0, 0, 0x7fff0000))
if ctypes.CDLL(None).prctl(22, 2, struct.pack('HP', 4, ctypes.addressof(rules))) != 0:
    sys.exit('no seccomp')
os.execvp(sys.argv[2], sys.argv[2:])
"""


def same(one: Path, other: Path) -> bool:
    return one.exists() and sha256(one) == sha256(other)


class Story:
    def __init__(self, net: netlab.Net, lab: HomeLab, in_container: bool, programs: str) -> None:
        self.laptop, self.friend = (Computer(lab, net.host(one)) for one in ('laptop', 'friend'))
        self.box = Computer(lab, net.host('box'), programs)
        self.in_container = in_container
        self.url = ''
        self.values: dict[str, str] = {}
        self.photo = self.laptop.home / 'photos/beach.jpg'
        self.photo.parent.mkdir()
        make_file(self.photo, 300000)
        self.laptop.begin('host start', 'create_user anna', 'create_group family',
                          'share photos family')
        self.friend.begin('join %s bob' % self.laptop.result('p2ptui invite family')['line'])

    def adapt(self, line: str) -> str:
        line = re.sub(r'TRACKER|p2p:\.{3}', lambda word: self.values[word[0]], line)
        return line if self.in_container else re.sub(r'docker exec (-\w+ )?p2ptui ', '', line)

    def type(self, lines: list[tuple[str, str]]) -> str:
        said = ''
        for who, line in lines:
            said += getattr(self, who).run(self.adapt(line))
            print('ok: ' + line)
        return said

    def alert(self) -> str:
        return self.box.run(self.adapt(ALERT))

    def steps(self, start: list[tuple[str, str]]) -> None:
        self.values['p2p:...'] = re.search(r'p2p:\S+', self.type(INVITE))[0]
        self.type(start)
        wait_for(lambda: same(self.box.home / 'data/family/photos/beach.jpg', self.photo), 'a copy')
        self.values['TRACKER'] = wait_for(
            lambda: re.search(r'p2p:\S+', self.type(MOVE[:1])), 'the tracker')[0]
        self.type(MOVE[1:])
        # He keeps the address that answers first.
        addresses = self.box.host.address + ':', '[%s]:' % self.box.host.address6
        wait_for(lambda: any(row['address'].startswith(addresses) and row['logged_in']
                             for row in self.friend.result('p2ptui trackers')), 'bob to move')
        self.laptop.run('p2ptui host stop; p2ptui quit')

        self.url = re.search(r'https://\S+/', self.type(LINK[:1]))[0]
        self.serves('with the laptop off')
        self.friend.run('p2ptui get family photos')
        check(same(self.friend.home / 'photos/beach.jpg', self.photo), 'and so does a member')
        self.box.see_screen(self.adapt(LINK[1][1].removeprefix('ssh -t box ')), 'photos')
        check(self.alert() == '', 'cron has nothing to say')

    def serves(self, when: str) -> None:
        wait_for(lambda: self.friend.attempt(
            'curl -fsk -o got %sbeach.jpg' % self.url).returncode == 0, 'the link')
        check(same(self.friend.home / 'got', self.photo), when + ', a guest gets the photo')
        wait_for(lambda: self.friend.attempt('p2ptui copies family photos').returncode == 0,
                 'the tracker')


def without_container(story: Story) -> None:
    box = story.box
    box.prefix += [sys.executable, '-c', OLD_KERNEL, str(MEMFD_CREATE)]
    story.steps(NATIVE[:-1])
    check('crontab' in box.attempt(NATIVE[-1][1]).stderr, 'without systemd, it advises cron')
    box.run('p2ptui quit')
    wait_for(lambda: 'not running' in story.alert(), 'the alert')
    for name in 'loginctl', 'systemctl':  # no test may touch the real ones
        box.add_program(name, 'true')
    (box.home / 'systemd/private').mkdir(parents=True)
    box.environment['XDG_RUNTIME_DIR'] = str(box.home)
    story.type(NATIVE[-1:])
    check(len(list(box.state.glob('p2ptui-*.service'))) == 1, 'with systemd, it has a unit')


@contextlib.contextmanager
def rootless_podman(lab: HomeLab, box: Computer) -> Iterator[None]:
    """An ordinary user, who exists only in this test's mounts, and whose docker is Podman."""
    for name, text in (('passwd', 'root:x:0:0::/:/bin/sh\nbox:x:%d:%d::%s:/bin/sh\n'
                        % (UID, UID, box.home)),
                       ('subuid', 'box:200000:65536\n'), ('subgid', 'box:200000:65536\n')):
        Path(lab.path(name)).write_text(text)
        netlab.run('mount', '--bind', lab.path(name), '/etc/' + name)
    os.chmod(lab.dir, 0o711)
    (box.home / '.config/containers').mkdir(parents=True)
    (box.home / '.config/containers/containers.conf').write_text(
        '[containers]\nlog_driver = "k8s-file"\n'
        'env = ["TERM=xterm", "P2PTUI_NET_ROUTER=off", "P2PTUI_LAN_DISCOVERY=off", '
        '"P2PTUI_NET_DHT=off"]\n'
        '[engine]\nruntime = "runc"\ncgroup_manager = "cgroupfs"\nevents_logger = "file"\n')
    (box.home / 'run').mkdir(0o700)
    box.add_program('docker', '[ "$1" = compose ] || exec podman "$@"\n'
                    'shift\nexec /usr/bin/docker-compose "$@"')
    for name in 'p2ptui-*-%s.oci.tar' % ARCH, 'compose.yaml':
        shutil.copy(max(Path(BUILD, 'packages').glob(name), key=os.path.getmtime), box.home)
    netlab.run('chown', '-R', '%d:%d' % (UID, UID), str(box.home))
    # "ip netns exec" mounts a new /sys, without the cgroups that runc looks for.
    box.prefix = ['nsenter', '--net=/run/netns/' + box.host.space,
                  'setpriv', '--reuid=%d' % UID, '--regid=%d' % UID, '--clear-groups']
    api = 'unix://%s/run/api' % box.home
    box.environment = {'HOME': str(box.home), 'XDG_RUNTIME_DIR': '%s/run' % box.home,
                       'PATH': '%s/bin:/usr/bin:/usr/sbin' % box.home, 'DOCKER_HOST': api}
    with subprocess.Popen(box.prefix + ['podman', 'system', 'service', '--time=0', api],
                          cwd=box.home, env=box.environment) as service:
        try:
            wait_for((box.home / 'run/api').exists, "Podman's socket")
            yield
        finally:
            print(box.attempt('docker logs p2ptui 2>&1; docker rm -f -t 0 p2ptui').stdout)
            service.terminate()
            for name in 'passwd', 'subuid', 'subgid':
                netlab.run('umount', '/etc/' + name)


def inspect(box: Computer, field: str) -> str:
    return box.run('docker inspect -f "{{%s}}" p2ptui' % field).strip()


def health(box: Computer) -> str:
    """Without systemd, Podman has no timer for the check."""
    box.attempt('docker healthcheck run p2ptui')
    return inspect(box, '.State.Health.Status')


def killed_tracker(story: Story, state: Path) -> None:
    box, config = story.box, state / 'tracker/p2p-tracker.conf'
    check(health(box) == 'healthy', 'the container is healthy')
    good = config.read_text()
    config.write_text(good + 'listen = 192.0.2.1:16666\n')  # no address of this host
    tracker = tracker_of(str(state))
    os.kill(tracker, signal.SIGKILL)
    wait_for(lambda: health(box) == 'unhealthy', 'the health check to fail')
    check('tracker' in story.alert(), 'cron tells of a tracker that cannot start')
    check(tracker not in children(int(inspect(box, '.State.Pid'))), 'no zombie stays')
    config.write_text(good)
    wait_for(lambda: health(box) == 'healthy', 'the health check to pass')
    story.serves('after a killed tracker')


def album_as_volume(story: Story) -> Path:
    """A new container on the old volumes, and one more."""
    box, friend = story.box, story.friend
    before, compose = inspect(box, '.Id'), box.home / 'compose.yaml'
    box.run('mkdir disk2')
    compose.write_text(compose.read_text().replace(
        'volumes:\n', 'volumes:\n      - ./disk2:/data/family/films\n'))
    box.run('docker compose up -d')
    check(inspect(box, '.Id') != before, 'the container is replaced')
    story.serves('from a new container')
    films = friend.home / 'films'
    films.mkdir()
    for name in 'one', 'two':
        for old in films.iterdir():
            old.unlink()
        make_file(films / name, 200000, name)
        friend.run('p2ptui share films family')
        wait_for(lambda: same(box.home / 'disk2' / name, films / name), 'film ' + name)
    wait_for(lambda: not (box.home / 'disk2/one').exists(), 'the removal of the first film')
    return films


def stop_during_download(story: Story, state: Path, films: Path) -> None:
    box, friend = story.box, story.friend
    film = Path(make_file(films / 'long', 24 << 20))
    friend.host.cable(up=4000)
    friend.run('p2ptui share films family')
    wait_for(lambda: any(row['name'] == 'films' and 2 << 20 < row['have'] < row['size']
                         for row in box.result('docker exec p2ptui p2ptui show_downloads')),
             'a part of the film')
    box.run('docker compose stop')
    check(inspect(box, '.State.ExitCode') == '0' and not (state / 'tracker/bulletin').exists()
          and not (box.home / 'disk2/long').exists(), 'a stop during a download is clean')
    check(story.alert() != '', 'cron tells of a stopped container')
    friend.host.cable(up=0)
    # What podman-restart.service runs after a reboot.
    box.run('podman start --all --filter restart-policy=always')
    wait_for(lambda: same(box.home / 'disk2/long', film), 'the rest of the film')
    wait_for(lambda: story.alert() == '', 'all to be well')


def in_container(story: Story) -> None:
    box = story.box
    state = box.home / 'state/p2ptui/default'
    story.steps([(who, line.replace('$(id -u):$(id -g)', '0:0')) for who, line in START])
    check({(one.stat().st_uid, one.stat().st_mode & 0o77)
           for one in (state, box.home / 'state/password')} == {(UID, 0)}, 'the keys are private')
    password = (box.home / 'state/password').read_text().strip()
    check(password not in box.run('docker logs p2ptui 2>&1'), 'and the password is not in the log')
    box.run('docker restart p2ptui')
    story.serves('after a restart')
    killed_tracker(story, state)
    stop_during_download(story, state, album_as_volume(story))
    check('running' in box.run('docker run --rm --network none --user 777:777 --cap-drop all '
                               'localhost/p2ptui -c "host start"'), 'it runs as any user')
    image = inspect(box, '.Image')
    box.run('docker rmi -f localhost/p2ptui')
    check(image in box.run('docker pull -q docker-archive:$(ls *.oci.tar)'),
          "older Docker's manifest.json gives the same image")


def main() -> None:
    programs = BUILD
    if sys.argv[1:] == ['image']:
        for tool in 'podman', 'runc', 'newuidmap', 'docker-compose':
            if shutil.which(tool) is None:
                netlab.skip(tool + ' is not installed')
        enter_namespace()
        [programs] = glob.glob('%s/portable/%s/stage/*/bin' % (BUILD, ARCH))
        with HomeLab() as lab, netlab.Net() as net:
            story = Story(net, lab, True, programs)
            with rootless_podman(lab, story.box):
                in_container(story)
    with HomeLab() as lab, netlab.Net() as net:
        without_container(Story(net, lab, False, programs))


run(main)
