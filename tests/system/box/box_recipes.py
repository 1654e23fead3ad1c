#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The examples for Caddy and HAProxy, and the recipe for restic in docs/backups.md."""
import contextlib
import re
import shutil
import subprocess
from pathlib import Path
from typing import Iterator

import netlab
from boxlib import blocks, example, prompts
from clientlib import Failure, HomeLab, check, make_file, run, sha256, wait_for
from pagelib import Computer
from placelib import enter_namespace

NAME = 'files.example.org'


def make_server(net: netlab.Net, lab: HomeLab) -> Computer:
    """It has the name, a certificate for it, a tracker and the page's settings."""
    server = Computer(lab, net.host('server').without_ipv6())
    Path(lab.path('hosts')).write_text(
        '127.0.0.1 localhost\n%s %s tracker.example.org\n' % (server.host.address, NAME))
    server.run('openssl req -x509 -newkey rsa:2048 -nodes -subj /CN={0} -keyout key -out cert '
               '-addext subjectAltName=DNS:{0} && cat cert key >site.pem'.format(NAME))
    (server.home / '.config/p2ptui').mkdir(parents=True)
    (server.home / '.config/p2ptui/p2ptui.conf').write_text(blocks('links.md', 'conf')[0])
    (server.home / 'album').mkdir()
    make_file(server.home / 'album/a $film', 3000000)
    server.begin('host start', 'create_user anna', 'create_group lab', 'share album lab')
    return server


@contextlib.contextmanager
def proxy(server: Computer, line: str) -> Iterator[None]:
    with subprocess.Popen(server.prefix + ['sh', '-c', 'exec %s 2>proxy.log' % line],
                          cwd=server.home, env=server.environment) as process:
        try:
            wait_for(lambda: ':443 ' in server.run('ss -tln') or process.poll() is not None, line)
            yield
        except Failure:
            print((server.home / 'proxy.log').read_text())
            raise
        finally:
            process.terminate()


def try_link(server: Computer, guest: Computer) -> None:
    link = server.result('p2ptui link lab album --upload')
    url, film = link['url'], (server.home / 'album/a $film').read_bytes()
    curl = 'curl -fsS -H "X-Real-IP: 10.9.9.9" --cacert %s/cert ' % server.home
    guest.run(curl + '-o whole %sa%%20%%24film' % url)
    guest.run(curl + '-o rest -r 1000- %sa%%20%%24film' % url)
    check([(guest.home / one).read_bytes() for one in ('whole', 'rest')] == [film, film[1000:]],
          'a guest gets a file, and a range')
    check('film' in guest.run(curl + '-L ' + url.rstrip('/')), 'and the page')
    check('Added' in guest.run(curl + '-T rest ' + url), 'and can add a file')
    wait_for(lambda: [one['address'] for one in server.result('p2ptui links')[0]['guests']]
             == [guest.host.address], "the guest's true address")
    server.run('p2ptui unlink lab')
    check(guest.attempt(curl + url).returncode == 22, 'an ended link fails')
    check(url.split('/')[-2] not in (server.home / 'proxy.log').read_text(),
          'its secret is in no log')


def caddy(net: netlab.Net, lab: HomeLab) -> None:
    server = make_server(net, lab)
    (server.home / 'Caddyfile').write_text(example('Caddyfile').replace(
        NAME + ' {', NAME + ' {\ntls cert key'))  # in place of Let's Encrypt
    with proxy(server, 'caddy run'):
        try_link(server, Computer(lab, net.host('guest')))


def haproxy(net: netlab.Net, lab: HomeLab) -> None:
    """Two homes that cannot meet need the relay, whose connections do not begin with TLS."""
    server = make_server(net, lab)
    bob, carol = (Computer(lab, net.host(name, behind=net.router(name + '-home', 'symmetric'))
                           .without_ipv6()) for name in ('bob', 'carol'))
    server.host.run('nft', '-f', '-', input='table inet wall { chain input {\n'
                    'type filter hook input priority 0\n'
                    'iifname "eth0" tcp dport != 443 ct state new reject with tcp reset\n}\n}\n')
    config = example('haproxy.cfg')
    (server.home / 'haproxy.cfg').write_text(config.replace('/etc/ssl/files', str(server.home)))
    with proxy(server, 'haproxy -f haproxy.cfg'):
        try_link(server, Computer(lab, net.host('guest')))
        server.run(re.search('p2ptui host start .*', config)[0])
        for member in bob, carol:
            member.begin('join %s %s' % (server.result('p2ptui invite lab')['line'],
                                         member.host.name))
        notes = make_file(bob.home / 'notes', 500000)
        bob.run('p2ptui share notes lab')
        carol.run('p2ptui get lab notes')
        check(sha256(carol.home / 'notes') == sha256(notes),
              'members join and pass a file, all on port 443')


def restic(net: netlab.Net, lab: HomeLab) -> None:
    once, backup, restore = map(prompts, [b for b in blocks('backups.md') if 'restic' in b])
    you, friend, new = (Computer(lab, net.host(name)) for name in ('you', 'friend', 'new'))
    friend.begin('host start', 'create_user friend', 'create_group vault')
    you.begin('join %s you' % friend.result('p2ptui invite vault')['line'])
    for one in you, new:
        (one.home / 'restic-password').write_text('the words on the paper\n')
    (you.home / 'Documents').mkdir()
    for name, lines in ('secret-1', once + backup), ('secret-2', backup):
        (you.home / 'Documents' / name).write_text('the text of ' + name)
        for who, line in lines:
            {'you': you, 'friend': friend}[who].run(line)
    held = [one for one in (friend.home / 'vault/repository').rglob('*') if one.is_file()]
    check(len(held) > 6 and not any(b'secret-' in one.read_bytes() for one in held),
          'the friend holds the repository, and no name or text in it')
    you.run('p2ptui quit')
    new.environment['P2PTUI_PASSWORD'] = you.environment['P2PTUI_PASSWORD']
    new.run('p2ptui tracker add %s && p2ptui login you' % friend.result('p2ptui host')['line'])
    for _, line in restore:
        new.run(line)
    check(sorted(one.read_text() for one in (new.home / 'restored').rglob('secret-*'))
          == ['the text of secret-1', 'the text of secret-2'], 'a new computer restores both')


def main() -> None:
    enter_namespace()
    for recipe in caddy, haproxy, restic:
        if shutil.which(recipe.__name__) is None:
            netlab.skip(recipe.__name__ + ' is not installed')
        with HomeLab() as lab, netlab.Net() as net:
            netlab.run('mount', '--bind', make_file(lab.path('hosts'), 0), '/etc/hosts')
            recipe(net, lab)
            netlab.run('umount', '/etc/hosts')


run(main)
