#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""link, links and unlink: who may, how long, on which listener, with which
certificate, and the example for nginx."""
import os
import re
import shlex
import shutil
import socket
import subprocess
import time
from urllib.parse import urlsplit

import clientlib
from boxlib import example
from clientlib import BUILD, DEADLINE, Lab, check, make_file, reserve_port, sha256, wait_for

MANUAL = os.path.join(os.environ.get('srcdir', '.'), 'docs/links.md')
NGINX = shutil.which('nginx', path=os.environ['PATH'] + ':/usr/sbin')
SIZE = 300000
PIN_DIFFERS = 90  # exit status of curl


def curl(*words, cwd=None):
    return subprocess.run(['curl', '-q', '-s', '--noproxy', '*', *words], cwd=cwd,
                          capture_output=True, timeout=DEADLINE)


def works(link, rest=''):
    return curl('-fk', link['url'] + rest).returncode == 0


def listens(link):
    with socket.socket() as s:
        return s.connect_ex(('127.0.0.1', urlsplit(link['url']).port)) == 0


def share(client, name):
    path = make_file(os.path.join(client.home, name), SIZE, name)
    client.do('upload_file "%s" lab' % path)
    return path


def restart(client):
    client.do('links')  # its last command gives the exit status
    client.stop()
    client.start()
    client.do('links')


def one_file(lab, alice):
    path = share(alice, 'a $film.bin')
    check(alice.do('links') == [], 'there is no link at first')
    link = alice.do('link lab "a $film.bin"')
    token = re.fullmatch(r'https://127\.0\.0\.1:\d+/([0-9a-f]{32})/a%20%24film\.bin',
                         link['url'])[1]
    check(abs(int(link['until']) - time.time() - 7 * 86400) < DEADLINE, 'it lasts 7 days')
    check(link['url'] in link['message'] and 'warn once' in link['message']
          and link['reach'] == 'computer', 'the friend is told of the warning')
    words = shlex.split(link['curl'])[1:]
    check(curl(*words, cwd=lab.dir).returncode == 0
          and sha256(lab.path('a $film.bin')) == sha256(path), 'the curl line gets the file')
    wrong = [re.sub('sha256//.*', 'sha256//' + 'A' * 43 + '=', w) for w in words]
    check(curl(*wrong, cwd=alice.home).returncode == PIN_DIFFERS, 'and refuses another key')
    wait_for(lambda: alice.do('links')[0]['sent'] == SIZE, 'the count')

    restart(alice)
    os.unlink(lab.path('a $film.bin'))
    [row] = alice.do('links')
    check([(g['address'], g['bytes']) for g in row['guests']] == [('127.0.0.1', str(SIZE))]
          and row['id'] == link['id'], 'who fetched how much outlasts a restart')
    check(curl(*words, cwd=lab.dir).returncode == 0, 'so do link, port and key')
    check(subprocess.run(['grep', '-rqF', token, alice.state, alice.log_path]).returncode == 1,
          'the token is stored nowhere')

    alice.do('stop_share lab "a $film.bin"')
    check(not works(link) and 'stopped' in alice.do('links')[0]['reason'],
          'a stopped item does not leave')
    alice.refused('link lab "a $film.bin"', 'invalid')
    alice.do('resume lab "a $film.bin"')
    check(works(link), 'until it is resumed')

    alice.do('links')
    alice.stop()
    with socket.create_server(('127.0.0.1', urlsplit(link['url']).port)):
        alice.start()
        check(alice.do('links')[0]['reason'], 'a port that is taken is told')
    check(alice.do('links')[0]['reason'] is None and works(link), 'and is tried again')

    alice.refused('unlink lab 00000000', 'not_found')
    check(alice.do('unlink lab ' + link['id']) == {'ended': '1'} and not listens(link),
          'the listener goes with the last link')
    brief = alice.do('link lab --for 1s')
    wait_for(lambda: not listens(brief), 'a link to end by itself')
    restart(alice)
    check(alice.do('links') == [], 'ended links stay ended')


def other_alphabets(lab, alice):
    for name in 'Ölé 日本', '100%; a%20b.txt', 'Grüße, 100%!.txt':
        path = share(alice, name)
        words = shlex.split(alice.do('link lab "%s"' % name)['curl'])[1:]
        check(curl(*words, cwd=lab.dir).returncode == 0
              and sha256(lab.path(name)) == sha256(path), 'curl saves as ' + name)
        os.truncate(lab.path(name), 7)
        check(curl(*words, cwd=lab.dir).returncode != 0 and os.path.getsize(lab.path(name)) == 7,
              'it does not overwrite a file of that name')
        with open(MANUAL) as manual:
            (old, new), = re.findall(r'replaces `(-\S+)` with\s+`(.*?)`', manual.read())
        again = shlex.join(words).replace(old, new.replace('NAME', shlex.quote(name)))
        check(curl(*shlex.split(again), cwd=lab.dir).returncode == 0
              and sha256(lab.path(name)) == sha256(path), "the manual's command continues")
    alice.do('unlink lab')


def spoiled(alice):
    path = share(alice, 'draft.bin')
    link = alice.do('link lab draft.bin')

    def told(words):
        return not works(link) and words in (alice.do('links')[0]['reason'] or '')
    check('trouble' not in link, 'a sound file brings no warning')
    make_file(path, SIZE + 1)
    check('link_trouble' in alice.ask('link lab draft.bin')['warnings'], 'an edited one does')
    wait_for(lambda: told('share it again'), 'links to say that the file was edited')
    alice.do('upload_file "%s" lab' % path)
    wait_for(lambda: works(link), 'the new version')
    check(alice.do('links')[0]['reason'] is None, 'a new version mends the link')
    os.remove(path)
    check('is missing' in alice.do('link lab draft.bin')['trouble'], 'so does one that is away')
    wait_for(lambda: not alice.do('links'), 'the links to a missing file to end')
    alice.do('unpublish lab draft.bin')
    alice.do('unlink lab')


def inside(alice):
    os.makedirs(os.path.join(alice.home, 'photos/2024'))
    for name in 'photos/2024/a.bin', 'photos/other.bin':
        make_file(os.path.join(alice.home, name), 1000, name)
    alice.do('upload_file %s/photos lab' % alice.home)
    folder, file = alice.do('link lab photos/2024'), alice.do('link lab alice/photos/2024/a.bin')
    check(works(folder, 'a.bin') and not works(folder, 'other.bin')
          and file['url'].endswith('/a.bin') and works(file), 'FILE may be inside a folder')
    alice.refused('link lab photos/2025', 'not_found')
    more = [alice.do('link lab photos') for _ in range(6)]
    check(alice.do('unlink lab ' + more.pop()['url']) == {'ended': '1'}, 'unlink takes a URL')
    restart(alice)
    check([row['id'] for row in alice.do('links')] == [one['id'] for one in (folder, file, *more)],
          'links keep their order')
    check(alice.do('unlink lab') == {'ended': '7'}, 'unlink without an id ends all')


def updated_and_partial(alice, bob):
    bob.do('download_file lab photos')
    link = bob.do('link lab')
    for name in 'new1.bin', 'new2.bin':
        make_file(os.path.join(alice.home, 'photos', name), 1000, name)
    alice.do('upload_file %s/photos lab' % alice.home)
    wait_for(lambda: works(link, 'photos/new1.bin'), "the newest version by a group's link")
    wait_for(lambda: works(link, 'photos/new2.bin'), 'all of it')
    wait_for(lambda: bob.transfer('photos')['state'] == 'sharing', 'the update')
    bob.do('remove lab photos')
    os.mkdir(os.path.join(bob.home, 'part'))
    bob.do('download_file lab photos %s/part/ --only other.bin' % bob.home)
    check(not works(link, 'photos/2024/a.bin'), 'its guest does not complete what is held in part')
    bob.do('unlink lab')


def rights(lab, alice):
    bob = lab.member('bob', 'lab', alice)
    bob.refused('link lab', 'not_found')
    updated_and_partial(alice, bob)
    for name in 'held', 'removed', 'left':
        share(alice, name)
    bob.do('download_file lab held')
    bob.do('download_file lab removed')
    link, single = bob.do('link lab'), bob.do('link lab removed')
    share(alice, 'later')
    bob.do('download_file lab later')
    bob.do('remove lab removed')
    check([name for name in ('held', 'removed', 'left', 'later') if works(link, name)]
          == ['held'], "a group's link covers what was held, and still is")
    alice.do('unpublish lab removed')
    wait_for(lambda: len(bob.do('links')) == 1, 'the news that it is withdrawn')
    check(not works(single), 'a withdrawn item does not leave')

    alice.do('set_role lab bob reader')
    wait_for(lambda: not works(link, 'held'), "a reader's link to stop")
    check('--local' in bob.refused('link lab held', 'not_authorised'),
          'readers get only local links')
    local = bob.do('link lab held --local')
    check(local['url'].startswith('http://127.0.0.1:') and works(local), 'which are plain HTTP')
    alice.do('set_role lab bob member')
    wait_for(lambda: works(link, 'held'), "a member's link to work again")
    here, there = urlsplit(local['url']), urlsplit(link['url'] + 'held')
    check(not works({'url': there._replace(path=here.path).geturl()})
          and not works({'url': here._replace(path=there.path).geturl()}),
          'a link counts only on its own listener')

    bob.do('logout')
    check(not listens(link) and not listens(local), 'nothing listens after a logout')
    bob.do('login bob')
    wait_for(lambda: works(link, 'held'), 'the link after a login')
    alice.do('remove_member lab bob')
    wait_for(lambda: not listens(link) and not listens(local), "a former member's links to end")


def certify(lab):
    subprocess.run(['openssl', 'req', '-x509', '-newkey', 'rsa:2048', '-nodes', '-subj',
                    '/CN=localhost', '-addext', 'subjectAltName=DNS:localhost',
                    '-out', lab.path('fullchain.pem'), '-keyout', lab.path('privkey.pem')],
                   check=True, capture_output=True, timeout=DEADLINE)


def trusted(lab, *words):
    return curl('-f', '-4', '--cacert', lab.path('fullchain.pem'), *words)


def own_certificate(lab, alice):
    alice.do('set link.certificate ' + lab.path('fullchain.pem'))
    check('fullchain.pem' in alice.refused('link lab held', 'invalid'),
          'a certificate that is missing is named')
    certify(lab)
    alice.do('set link.key ' + lab.path('privkey.pem'))
    alice.refused('set link.address "a b"', 'usage')
    alice.do('set link.address localhost')
    link = alice.do('link lab held')
    check(link['certificate'] == 'own' and 'warn' not in link['message']
          and ' -k' not in link['curl'] and trusted(lab, link['url']).returncode == 0,
          "the user's own certificate is used")
    certify(lab)
    alice.do('links')
    wait_for(lambda: trusted(lab, link['url']).returncode == 0, 'the renewed certificate')
    alice.do('unlink lab')


def behind_nginx(lab, alice):
    port, inner = reserve_port(), reserve_port()
    recipe = example('nginx.conf').replace('listen 443', 'listen 127.0.0.1:%d' % port) \
        .replace(':8080', ':%d' % inner).replace('/etc/ssl/files', lab.dir)
    places = ''.join('%s_temp_path temp;' % kind
                     for kind in ('client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'))
    with open(lab.path('nginx.conf'), 'w') as f:
        f.write('daemon off; master_process off; pid nginx.pid; events {} '
                'http { access_log off; %s %s }' % (places, recipe))
    alice.refused('set link.url http://localhost', 'usage')
    alice.do('set link.url https://localhost:%d/p2p' % port)
    alice.do('set link.listen %d' % inner)
    link, folder = alice.do('link lab "a $film.bin"'), alice.do('link lab photos')
    nginx = subprocess.Popen([NGINX, '-p', lab.dir, '-c', 'nginx.conf', '-e', 'stderr'])
    try:
        wait_for(lambda: listens(link), 'nginx')
        with open(os.path.join(alice.home, 'a $film.bin'), 'rb') as f:
            data = f.read()
        check(link['certificate'] == 'proxy'
              and trusted(lab, '--interface', '127.0.0.9', link['url']).stdout == data,
              'the recipe for nginx gives the file')
        wait_for(lambda: [g['address'] for g in alice.do('links')[0]['guests']] == ['127.0.0.9'],
                 "the guest's address instead of the proxy's")
        check(trusted(lab, '-r', '1000-', link['url']).stdout == data[1000:], 'and a range')
        check(b'a.bin' in trusted(lab, '-L', folder['url'] + '2024').stdout
              and trusted(lab, folder['url'] + '?zip').stdout.startswith(b'PK'),
              'and pages and ZIP, below its prefix')
        sent = make_file(lab.path('sent'), 2000000)
        check(trusted(lab, '-T', sent, alice.do('link lab photos --upload')['url']).stdout
              == b'Added guest/sent\n', 'and takes more than the usual megabyte')
    finally:
        nginx.terminate()
        nginx.wait()


def one_shot(lab, alice):
    def run(*words):
        return subprocess.run(
            [os.path.join(BUILD, 'p2ptui'), '--state-dir', alice.state, '--no-config',
             *alice.listen, *words], env=dict(os.environ, HOME=alice.home, LC_ALL='C.UTF-8'),
            check=True, capture_output=True, text=True, timeout=DEADLINE)

    alice.do('links')
    alice.stop()
    said = run('-c', 'link lab held --qr')
    check(said.stdout.startswith('https://127.0.0.1:') and '█' in said.stdout
          and 'warn once' in said.stderr, 'a pipe gets the URL, and people the message')
    check('only while p2ptui runs' in said.stderr, 'a script is told that p2ptui must run')
    run('--background')
    wait_for(lambda: works({'url': said.stdout.split()[0]}), 'the link to work then')
    check('p2ptui runs' not in run('-c', 'link lab held').stderr, 'and not when it does')


def main():
    with Lab() as lab:
        alice = lab.member('alice', 'lab')
        one_file(lab, alice)
        other_alphabets(lab, alice)
        spoiled(alice)
        inside(alice)
        rights(lab, alice)
        own_certificate(lab, alice)
        if NGINX:
            behind_nginx(lab, alice)
        else:
            clientlib.skip_part('nginx is not installed')
        one_shot(lab, alice)


clientlib.run(main)
