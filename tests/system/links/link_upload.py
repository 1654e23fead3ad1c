#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Guests add files by a link, with curl and by tus."""
import base64
import glob
import http.client
import itertools
import os
import re
import random
import shutil
import socket
import struct
import subprocess
import time
from pathlib import Path
from typing import Iterable, Optional, Union
from urllib.parse import quote, urljoin, urlsplit

import clientlib
from clientlib import DEADLINE, Client, Lab, check, wait_for
from linklib import Answer, get, rows
from samplelib import killat

TUS = {'Tus-Resumable': '1.0.0'}
PATCH = {**TUS, 'Content-Type': 'application/offset+octet-stream'}
DATA = random.Random(1).randbytes(600000)
Body = Union[bytes, Iterable[bytes]]


def ask(method: str, url: str, fields: dict[str, str], body: Optional[Body] = None) -> Answer:
    conn = http.client.HTTPConnection(urlsplit(url).netloc, timeout=DEADLINE)
    try:
        conn.request(method, url[url.index('/', 8):], body, fields)
        r = conn.getresponse()
        return Answer(r.status, {k.lower(): v for k, v in r.getheaders()}, r.read())
    finally:
        conn.close()


def put(url: str, path: Union[str, bytes], data: bytes) -> Answer:
    return ask('PUT', url + quote(path), {}, data)


def post(url: str, name: str, size: int, guest: str = '') -> Answer:
    names = tuple(base64.b64encode(text.encode()).decode() for text in (name, guest))
    return ask('POST', url, {**TUS, 'Upload-Length': str(size),
                             'Upload-Metadata': 'filename %s,guest %s' % names})


def create(url: str, name: str, size: int, guest: str = '') -> str:
    return urljoin(url, post(url, name, size, guest).fields['location'])


def patch(upload: str, offset: int, data: Body) -> Answer:
    return ask('PATCH', upload, {**PATCH, 'Upload-Offset': str(offset)}, data)


def offset_of(upload: str) -> int:
    return int(ask('HEAD', upload, TUS).fields.get('upload-offset', -1))


def half_sent(method: str, url: str) -> socket.socket:
    s = socket.create_connection(('127.0.0.1', urlsplit(url).port or 0), DEADLINE)
    fields = {**PATCH, 'Host': 'a', 'Upload-Offset': 0, 'Content-Length': len(DATA)}
    head = ''.join('%s: %s\r\n' % field for field in fields.items())
    s.sendall(('%s %s HTTP/1.1\r\n%s\r\n' % (method, url, head)).encode() + DATA[:300000])
    return s


def parts(top: Path) -> list[str]:
    return glob.glob('%s/**/.p2ptui-upload-*' % top, recursive=True)


def share(alice: Client, name: str, options: str = '--upload --local') -> tuple[Path, str]:
    top = Path(alice.lab.path(name))
    (top / 'Anna').mkdir(parents=True)
    (top / 'Anna/own.txt').write_text(name)
    (top / '.p2pignore').write_text('*.raw\nprivate/\n')
    alice.do('upload_file %s club' % top)
    return top, alice.do('link club %s %s' % (top.name, options))['url']


def with_curl(alice: Client) -> None:
    top, _ = share(alice, 'curl')
    link = alice.do('link club curl --upload')
    Path(alice.home, 'Grüße 1.bin').write_bytes(DATA * 2)
    alice.do('limit down 600K')
    start = time.monotonic()
    said = subprocess.check_output(
        link['curl_upload'].replace('FILE', '"Grüße 1.bin" -s --noproxy "*"'),
        shell=True, cwd=alice.home, timeout=DEADLINE).decode()
    check(time.monotonic() - start > 1.4, 'the download limit holds')
    alice.do('limit down none')
    added = top / 'guest/Grüße 1.bin'
    check(said == 'Added guest/Grüße 1.bin\n' and added.read_bytes() == DATA * 2
          and added.stat().st_mode & 0o111 == 0 and not parts(top), 'the curl line adds a file')
    refused = subprocess.run(link['curl_upload'].replace('FILE', '.p2pignore -s --noproxy "*"'),
                             shell=True, cwd=top, timeout=DEADLINE)
    check(refused.returncode == 22 and '--fail-with-body' not in link['curl_upload'],
          'a refusal makes it fail, by an option that curl 7.68 has')
    row = alice.do('links')[-1]
    check((row['quota'], row['added'], row['added_files']) == (10 << 30, 2 * len(DATA), 1),
          'links counts it')
    wait_for(lambda: 'guest (by a link) updated curl: 1 new'
             in [line['text'] for line in alice.do('lately')], 'the owner to be told')
    wait_for(lambda: alice.do('list_files club')[0]['files_new'] == 1, 'the row to say "1 new"')


def names(alice: Client) -> None:
    top, url = share(alice, 'names')
    for n, (sent, stored) in enumerate([
            (b'anna/own.txt', 'anna (2)/own.txt'), (b'Anna. /own.txt', 'anna (2)/own (2).txt'),
            (b'Anna/OWN.txt', 'anna (2)/OWN (3).txt'), (b'Gr\xfc\xdfe', 'guest/Grüße'),
            (b'Mia~/a', 'Mia/a'), (b'#Mia#/a', '#Mia/a')]):
        check(put(url, sent, bytes(n)).status == 201 and (top / stored).read_bytes() == bytes(n),
              '%r becomes %s' % (sent, stored))
    wait_for(lambda: 'anna (2) (by a link) updated names: 3 new'
             in [line['text'] for line in alice.do('lately')], "the sum of a guest's files")
    for typed, kept in [('علی\u200cرضا', 'علیرضا'), ('👩\u200d💻', '👩💻'), ('\u200eDan\u200f', 'Dan')]:
        check(put(url, '%s \u200e/%s.jpg' % (typed, typed), typed.encode()).status == 201
              and (top / kept / (kept + '.jpg')).exists(), '%a loses what is invisible' % typed)
    before = sorted(top.rglob('*'))
    check(put(url, 'Ben/again', bytes(2)).body.startswith(b'Skipped'), 'an equal file is skipped')
    for name in ['.p2pignore', '..', '../x', 'a/b/c', 'a\\b', 'x' * 231, 'a\nb', 'a\0b', 'end.',
                 'a\u202egpj.exe', 'account', 'Trackers', 'Thumbs.db', 'a.01234567.part', 'a.raw',
                 'a.tmp', 'a.part', 'a~', 'x.crdownload', '#a#', '\u200e.a', '.\u200d.', '\u200c']:
        check(put(url, name, b'odd').status == post(url, name, 3).status == 400,
              '%.20r is refused' % name)
    for guest in '..', '../x', '.git', 'private', 'lost+found', '\x1b[2J', 'x' * 97, 'Mia.tmp', '~':
        check(post(url, 'a', 3, guest).status == 400, 'so is the guest %.20r' % guest)
    check(ask('DELETE', url + 'Anna/own.txt', TUS).status == 405
          and sorted(top.rglob('*')) == before, 'none of that has changed the folder')
    shutil.rmtree(top / 'guest')
    (top / 'guest').mkdir()
    check(put(url, 'a', bytes(3)).body == b'Added guest (2)/a\n',
          'a deleted file may come again, but not into a directory that the owner made')
    shutil.rmtree(top / 'guest (2)')
    (top / 'guest (2)').symlink_to('Anna')
    check(put(url, 'b', b'b').body == b'Added guest (3)/b\n', 'nor through a symbolic link')
    inner = alice.do('link club names/Anna --upload --local')['url']
    alice.stop()
    alice.start()
    alice.do('links')
    check(put(inner, 'c', b'c').status == 201 and (top / 'Anna/guest/c').exists(),
          'a link to a folder inside adds there')


def subfolders(alice: Client) -> None:
    top = Path(alice.lab.path('trip'))
    latin = os.fsdecode(b'Gr\xfc\xdfe')
    for folder in 'Day 1/beach', 'Day 1/mia', latin + '/10:15':
        (top / folder).mkdir(parents=True)
        (top / folder / 'own').write_bytes(b'own')
    _, url = share(alice, 'trip')
    inner = alice.do('link club trip/Grüße --upload --local')['url']
    check(b'owner has shared them' in get(url + 'Day%201/beach/').body,
          'a subfolder has the form, which promises no more than an unwatched folder does')
    uploads = {path: create(at, 'a', 1, 'Mia') for at, path in [
        (url + 'Day%201/beach/?here', 'Day 1/beach/Mia/a'),
        (url + 'Day%201/?here', 'Day 1/Mia (2)/a'), (url + 'Day%201/', 'Mia/a'),
        (url + quote('Grüße') + '/?here', latin + '/Mia/a'),
        (inner + '10%3A15/?here', latin + '/10:15/Mia/a')]}
    for run in 'after a restart', 'and is still known':
        alice.stop()
        alice.start()
        alice.do('links')
        for n, (path, upload) in enumerate(uploads.items()):
            patch(upload, 0, bytes([n]))
            check(offset_of(upload) == 1 and (top / path).read_bytes() == bytes([n]),
                  '%a arrives %s' % (path, run))
    (top / 'unshared').mkdir()
    for n, folder in enumerate(['unshared', 'missing', '%2E%2E', 'Anna/own.txt']):
        done = patch(create(url + folder + '/?here', 'x%d' % n, 2, 'Ben'), 0, b'x%d' % n)
        check(done.fields['p2p-directory'] == 'Ben' and (top / ('Ben/x%d' % n)).exists(),
              "the link's folder takes the files for " + folder)
    alice.do('upload_file %s club' % top)
    wait_for(lambda: post(url + 'Day%201/Mia%20(2)/?here', 'b', 0, 'Mia').status == 201,
             'the new version')
    check((top / 'Day 1/Mia (2)/b').exists(), "a guest's own directory gets no second one")
    wait_for(lambda: 'Mia (2) (by a link) updated trip' in str(alice.do('lately')), 'her name')


def unfit_subfolders(alice: Client) -> None:
    top = Path(alice.lab.path('unfit'))
    for folder in '.config', 'early', 'late':
        (top / folder).mkdir(parents=True)
        (top / folder / 'own').write_bytes(b'own')
    _, url = share(alice, 'unfit')
    (top / 'early').rename(top / 'early 2')
    uploads = {name: create(url + folder + '/?here', name, 1, 'Mia')
               for name, folder in (('a', '.config'), ('b', 'early'), ('c', 'late'))}
    (top / 'late').rename(top / 'late 2')
    for name, upload in uploads.items():
        check(patch(upload, 0, name.encode()).status == 204 and (top / 'Mia' / name).exists(),
              "for a hidden or renamed subfolder, %s arrives in the link's folder" % name)


def empty_subfolders(alice: Client) -> None:
    top, _ = share(alice, 'prepared')
    for folder in 'Party/Night', 'Anna/Later', 'Annapolis':
        (top / folder).mkdir(parents=True)
    alice.do('upload_file %s club' % top)
    plain, url, inner = (alice.do('link club prepared%s --local' % words)['url']
                         for words in ('', ' --upload', '/Anna --upload'))
    check(rows(url) == ['Anna/', 'Annapolis/', 'Party/'] and rows(url + 'Party/') == ['Night/']
          and rows(inner) == ['Later/', 'own.txt'], 'an upload link lists its empty folders')
    check(rows(plain) == ['Anna/'] and get(plain + 'Party/').status == 404, 'another does not')
    check(get(inner + 'Party/').status == get(url + 'Party/?zip').status == 404,
          'there is none outside the link, and no ZIP of one')
    page = get(url + 'Party/Night/').body.decode()
    guest = '安' * int(re.findall(r'"add-guest" maxlength="(\d+)"', page)[0])
    for at, folder in (url + 'Party/Night/', 'Party/Night'), (inner + 'Later/', 'Anna/Later'):
        patch(create(at + '?here', 'a', 1, guest), 0, b'a')
        check((top / folder / guest / 'a').exists(),
              folder + ' takes a file, under the longest name that the field allows')
    shutil.rmtree(top / 'Anna/Later')
    (top / 'Anna/own.txt').unlink()
    alice.do('upload_file %s club' % top)
    check(rows(inner) == [] and re.search(b'<h1><bdi>Anna<.*add-form', get(inner).body, re.S),
          "a link's emptied folder keeps its page and form")


def renamed(alice: Client) -> None:
    top, _ = share(alice, 'renamed')
    made = alice.do('link club renamed/Anna --upload --local')
    url = made['url']
    upload = create(url, 'a', 2)
    (top / 'Anna').rename(top / 'Anne')
    check(patch(upload, 0, b'a').status in (503, 404), 'a renamed folder takes nothing')
    wait_for(lambda: all(row['reason'] for row in alice.do('links') if row['id'] == made['id']),
             'links to say so, unless the link has ended already')
    alice.do('upload_file %s club' % top)
    alice.refused('unlink club ' + url, 'not_found')  # that version has ended it
    wait_for(lambda: not parts(top), 'its parts to end with the link')


def refusals(alice: Client) -> None:
    top, plain = share(alice, 'refusals', '--local')
    answer = put(plain, 'a', b'a')
    check(answer.status == 405 and b'--upload' in answer.body, 'a plain link takes no file')
    check(b'<script' not in get(plain).body, 'and has no script')
    check(put(urljoin(plain, '/wrong/'), 'a', b'a').status == 404, 'nor does a wrong one')
    for words, code in [('--upload', 'invalid'), ('refusals/Anna/own.txt --upload', 'invalid'),
                        ('refusals --upload=0', 'usage'), ('refusals --home --local', 'usage')]:
        alice.refused('link club ' + words, code)
    (top / 'void').mkdir()
    alice.do('upload_file %s club' % top)
    for line, code in [('link club refusals/void --upload', 'not_found'),
                       ('upload_file %s/void club' % top, 'invalid')]:
        check('put one file in first' in alice.refused(line, code), 'an empty folder gets advice')
    bob = alice.lab.member('bob', 'club', alice)
    bob.refused('link club refusals --upload', 'invalid')
    bob.kill()
    url = alice.do('link club refusals --local --upload=1000')['url']
    check(b'end it with a slash' in put(url[:-1], '', b'a').body, 'a missing slash is named')
    create(url, 'a', 600)
    answer = put(url, 'b', bytes(401))
    check(answer.status == 413 and b'1000 bytes' in answer.body, 'a spent quota is named')
    check(b'reserve 600 bytes' in answer.body and b'reserve' not in post(url, 'b', 1001).body,
          'and so are unfinished uploads, if they are the cause')
    wait_for(lambda: 'reserve 600 B' in (alice.do('links')[-1]['reason'] or ''), 'links to say so')
    check(put(url, 'b', bytes(400)).status == 201, 'what fits is taken')
    alice.do('stop_share club refusals')
    check(put(url, 'c', b'').status == 503, 'a stopped folder takes nothing')


def protocol(alice: Client) -> None:
    top, url = share(alice, 'tus')
    check(ask('OPTIONS', url, {}).fields['tus-extension'] == 'creation'
          and ask('POST', url, {'Upload-Length': '1'}).status == 412
          and ask('POST', url, TUS).status == 400, 'tus is announced, and its fields needed')
    with half_sent('PUT', url + 'cut'):
        wait_for(lambda: parts(top), 'a part')
    wait_for(lambda: not parts(top), 'a PUT that was cut to leave nothing')
    upload = create(url, 'film', len(DATA))
    with half_sent('PATCH', upload) as stale:
        wait_for(lambda: offset_of(upload) == 300000, 'half of it')
        check([patch(upload, 0, b'a').status, patch(upload, 300000, DATA[:300001]).status,
               ask('PATCH', upload, TUS, b'a').status, patch(url + '?upload=0', 0, b'a').status]
              == [409, 413, 415, 404], 'wrong PATCHes are refused')
        check(patch(upload, 300000, iter([DATA[300000:300001], DATA[300001:400000]]))
              .fields['upload-offset'] == '400000', 'another connection goes on, in chunks')
        stale.sendall(b'late')
        check(stale.recv(99).startswith(b'HTTP/1.1 409'), 'and the first can write no more')
    (top / '.p2pignore').write_text('!*\n')
    alice.do('upload_file %s club --all' % top)
    check(alice.transfer('tus')['files'] == 2, 'no pattern or option shares a part')
    check('Left out: .p2ptui-upload' not in alice.log(), 'nor is it reported as litter')
    alice.refused('upload_file %s club' % parts(top)[0], 'invalid')
    ask('POST', upload, {**PATCH, 'X-HTTP-Method-Override': 'PATCH', 'Upload-Offset': '400000'},
        DATA[400000:])
    check((top / 'guest/film').read_bytes() == DATA, 'the file is exact')
    upload = create(url, 'left', len(DATA))
    with half_sent('PATCH', upload) as running:
        wait_for(lambda: offset_of(upload) == 300000, 'half of another')
        alice.do('unlink club ' + url)
        check(running.recv(99).startswith(b'HTTP/1.1 503'), 'unlink cuts an upload')
    wait_for(lambda: not parts(top), 'the parts to end with the link')


def kills(alice: Client) -> None:
    """Before every second write, sync or rename of a guest's first file."""
    top, url = share(alice, 'kills')
    countdown = Path(alice.lab.path('countdown'))
    countdown.write_bytes(bytes(16))
    alice.stop()
    alice.prefix = killat(alice.lab) + ['KILLAT_FILE=%s' % countdown]
    alice.start()
    alice.do('links')
    with open(countdown, 'r+b', buffering=0) as f:
        for n in itertools.count(1, 2):
            guest, data = 'g%d-' % n, DATA[:n]
            upload = create(url, 'a', n, guest)
            os.pwrite(f.fileno(), struct.pack('q', n), 0)
            try:
                status = patch(upload, 0, data).status
            except ConnectionError:
                status = 0
            alice.kill()
            os.pwrite(f.fileno(), bytes(8), 0)
            alice.start()
            alice.do('links')
            if status == 0 and offset_of(upload) == 0:
                patch(upload, 0, data)
            check(put(url, guest + '/a', data).status == 200
                  and [p.read_bytes() for p in top.glob(guest + '*/*')] == [data]
                  and len(list(top.glob(guest + '*'))) == 1, 'write %d: it is there once' % n)
            if status != 0:
                break


def main() -> None:
    with Lab() as lab:
        alice = lab.member('alice', 'club')
        for part in (with_curl, names, subfolders, unfit_subfolders, empty_subfolders, renamed,
                     refusals, protocol, kills):
            part(alice)


if __name__ == '__main__':
    clientlib.run(main)
