#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Chromium at phone size sends photos and a film by a --home link, through cuts, a reload and
kill -9, and a follower gets each once. The page tells files apart by their bytes, not by their
dates. The link answers in no other network.
With P2P_TEST_PICTURES=DIRECTORY, screenshots are kept there."""
import contextlib
import functools
import os
import re
import subprocess
import sys
from base64 import b64encode
from pathlib import Path
from urllib.parse import urlsplit

import browserlib
import clientlib
import netlab
import photolib
from browserlib import Browser
from clientlib import Client, check, make_file, sha256, wait_for
from linklib import get

IS_FULL = 'full' in sys.argv
PHOTOS, FILM = (200, 2 << 30) if IS_FULL else (20, 48 << 20)
PATIENCE = 1800 if IS_FULL else 300
GUEST = '<img src=x onerror=alert(1)>'


@functools.cache
def picture(seed: int) -> bytes:
    return (photolib.camera_photo(seed) if IS_FULL
            else photolib.encode(photolib.landscape((800, 600), seed)))


def make_photo(path: str, number: int) -> str:
    Path(path).write_bytes(picture(number % 5) + b'%d' % number)
    return path


def look(b: Browser, name: str) -> None:
    b.look('phone-' + name, browserlib.PHONE[0])


def choose(b: Browser, files: list[str]) -> None:
    b.choose_files('#add-choose', files)


def wait_text(b: Browser, text: str) -> None:
    wait_for(lambda: text in b.value('document.body.innerText'), text, PATIENCE)


def wait_part(top: Path, size: int) -> None:
    def has_grown() -> bool:
        with contextlib.suppress(FileNotFoundError):
            return any(p.stat().st_size >= size for p in top.glob('.p2ptui-upload-*/*'))
        return False
    wait_for(has_grown, '%d bytes of the film' % size, PATIENCE)


def let_in(maria: Client, top: Path, size: int) -> None:
    """Then it trickles, so that the film cannot end before the next mishap."""
    maria.do('limit down %d' % (FILM // 10))
    wait_part(top, size)
    maria.do('limit down 100K')


def memory(client: Client, field: str) -> int:
    status = Path('/proc/%d/status' % client.process.pid).read_text()
    return int(re.findall(field + r':\s*(\d+)', status)[0]) * 1024


def measure_from_now(client: Client) -> int:
    Path('/proc/%d/clear_refs' % client.process.pid).write_text('5')
    return memory(client, 'VmRSS')


def check_growth(client: Client, before: int) -> None:
    growth = memory(client, 'VmHWM') - before
    check(growth < 20e6 or 'san.so' in Path('/proc/%d/maps' % client.process.pid).read_text(),
          'the peak of memory has grown by %.1f MB' % (growth / 1e6))


def cut(b: Browser, laptop: netlab.Host, url: str) -> None:
    laptop.run('nft', '-f', '-', input='table ip cut { chain c { type filter hook input priority 0;'
               ' tcp dport %s reject with tcp reset; }; }' % urlsplit(url).port)
    wait_text(b, 'No connection')
    laptop.run('nft', 'delete', 'table', 'ip', 'cut')


def send(b: Browser, maria: Client, laptop: netlab.Host, url: str, files: list[str]) -> None:
    top = Path(maria.lab.path('Summer'))
    before = measure_from_now(maria)
    b.become(browserlib.PHONE, 'light', 'en')
    b.open(url)
    check(not b.value('isSecureContext'), 'the page opens without a warning or a secure context')
    check('interrupted' not in b.value('document.body.innerText'), 'no upload has begun yet')
    look(b, 'start')
    b.value('document.getElementById("add-guest").value = "%s"' % GUEST)
    maria.do('limit down 100K')
    choose(b, files)
    for eighths in 1, 2:
        let_in(maria, top, eighths * FILM // 8)
        look(b, 'sending')
        cut(b, laptop, url)
    b.value('onbeforeunload = null')
    b.become(browserlib.PHONE, 'dark', 'en')
    b.open(url)
    wait_text(b, 'Choose the same files again')
    look(b, 'reloaded')
    for path in files:
        os.utime(path, (1, 1))  # an iPhone hands over a fresh copy at each pick
    since = len(b.events)
    choose(b, files)
    let_in(maria, top, 3 * FILM // 8)
    check_growth(maria, before)
    maria.kill()
    wait_text(b, 'No connection')
    look(b, 'waiting')
    maria.start()
    maria.do('limit down none')
    before = measure_from_now(maria)
    wait_text(b, 'Arrived: %d / %d' % (len(files), len(files)))
    maria.do('wait family Summer', PATIENCE)
    check_growth(maria, before)
    look(b, 'done')
    asked = [e['request'] for e in b.seen('Network.requestWillBeSent', since)]
    check(sum(r['headers'].get('Upload-Offset') == '0' for r in asked) == PHOTOS // 2,
          'after the reload and the kill, no file began anew')


def send_one(b: Browser, path: str) -> list[str]:
    """Returns the offsets of its PATCHes."""
    since = len(b.events)
    b.value('document.getElementById("add-state").textContent = ""')
    choose(b, [path])
    wait_text(b, '✓ Arrived: 1 / 1')
    return [e['request']['headers']['Upload-Offset']
            for e in b.seen('Network.requestWillBeSent', since)
            if e['request']['method'] == 'PATCH']


def namesakes(b: Browser, lab: clientlib.Lab, url: str) -> None:
    """They differ in one bit: in the first part that the page reads, the second, and the tail."""
    path, size = Path(lab.path('image.bin')), (4 << 20) + 7
    b.open(url)
    check('interrupted' not in b.value('document.body.innerText'), 'the upload is over')
    for number, at in enumerate([0, 3, size - 4, size - 1], 1):
        data = bytes(at) + b'\x80' + bytes(size - at - 1)
        path.write_bytes(data)
        os.utime(path, (1, 1))
        send_one(b, str(path))
        name = 'image (%d).bin' % number if number > 1 else 'image.bin'
        check(Path(lab.path('Summer', GUEST, name)).read_bytes() == data,
              'file %d of one name, size and date arrives' % number)
    check(not send_one(b, str(path)) and 'already there: 1' in b.value('document.body.innerText'),
          'an equal one is not sent again')
    send_one(b, str(path.rename(lab.path('duplicate.bin'))))
    check('appear here' not in b.value('document.body.innerText'), 'a duplicate is not promised')


def left_by_old_page(b: Browser, lab: clientlib.Lab, url: str) -> None:
    """The page of 0.3 stored each upload's URL under size, date and name."""
    tus = {'Tus-Resumable': '1.0.0'}
    for name, sent in ('half', b'wx'), ('whole', b'wxyz'):
        upload = get(url, {**tus, 'Upload-Length': '4', 'Upload-Metadata':
                           'filename ' + b64encode(name.encode()).decode()},
                     'POST').fields['location']
        get(url + upload, {**tus, 'Content-Type': 'application/offset+octet-stream',
                           'Upload-Offset': '0'}, 'PATCH', sent)
        path = Path(lab.path(name))
        path.write_bytes(b'abcd' if name == 'half' else b'efgh')
        os.utime(path, (1, 1))
        b.value('localStorage.setItem("4/1000/%s", "%s")' % (name, upload))
        check(send_one(b, str(path)) == ['0'] and path.read_bytes()
              in [p.read_bytes() for p in Path(lab.path('Summer')).glob('*/' + name)],
              'a namesake of a %s upload is sent from its start' % name)


def advice(b: Browser, url: str) -> None:
    b.call('Emulation.setTouchEmulationEnabled', enabled=True)
    for name, agent, says, omits in [
            ('iphone', 'Mozilla/5.0 (iPhone) Safari/604.1', 'converted copies', 'Keep'),
            ('android', 'Mozilla/5.0 (Android) Chrome/130.0', 'choose “Keep”', 'iPhone')]:
        b.call('Emulation.setUserAgentOverride', userAgent=agent, acceptLanguage='en')
        b.open(url)
        text = b.value('document.body.innerText')
        check(says in text and omits not in text, 'an %s gets its own advice' % name)
        wait_for(lambda: b.value('document.querySelector(".folder img").naturalWidth') >= 360,
                 "the cover of the guest's folder")
        look(b, name)


def in_subfolder(b: Browser, lab: clientlib.Lab, url: str) -> None:
    b.open(url)
    b.follow('.row', GUEST)
    b.value('document.getElementById("add-guest").value = "Mia"')
    send_one(b, make_photo(lab.path('inner.jpg'), PHOTOS))
    check(os.path.exists(lab.path('Summer', GUEST, 'Mia', 'inner.jpg')), 'a subfolder takes files')
    wait_text(b, 'They are shared at once')
    look(b, 'subfolder')
    wait_for(lambda: get(b.value('location.href') + 'Mia/inner.jpg').status == 200,
             'the watched folder to share it')


def refuse(b: Browser, lab: clientlib.Lab, url: str) -> None:
    b.become(browserlib.PHONE, 'light', 'de')
    b.open(url)
    check(GUEST in b.value('document.querySelector("main").innerText'), 'the guest is text')
    large = make_file(lab.path('large.mov'), 1)
    os.truncate(large, 11 << 30)
    choose(b, [make_file(lab.path('.' + GUEST), 1), large, make_photo(lab.path('copy'), 0)])
    for text in 'Angekommen: 1 / 3 · schon da: 1', GUEST + ': Dieser Datei', 'mov: Das ist mehr':
        wait_text(b, text)
    look(b, 'refused')
    for guest in '.Mia', 'Thumbs.db':
        b.value('document.getElementById("add-guest").value = "%s"' % guest)
        choose(b, [make_file(lab.path('note'), 1)])
        wait_text(b, 'note: Dein Name „%s“ ist hier nicht erlaubt' % guest)
    look(b, 'guest-refused')
    b.value('document.body.append(Object.assign(document.createElement("script"),'
            ' {text: "window.ran = 1"}))')
    check(not b.value('window.ran') and not b.seen('Page.javascriptDialogOpening'),
          'no script but the pinned one runs')


def status(host: netlab.Host, url: str, *options: str) -> int:
    """0 without a connection."""
    return int(subprocess.run(
        host.prefix + ['curl', '-q', '-s', '--noproxy', '*', '-o', os.devnull, '-w', '%{http_code}',
                       *options, url], stdout=subprocess.PIPE).stdout)


def elsewhere(maria: Client, laptop: netlab.Host, phone: netlab.Host, router: netlab.Router,
              url: str) -> None:
    check(router.passed_on() and not any(inside == urlsplit(url).netloc
                                         for inside in router.passed_on().values()),
          'the router passes on the port of members, and not this one')
    check(status(laptop, url.replace(laptop.address, '127.0.0.1')) == 0
          and status(laptop, url, '--interface', '127.0.0.1') == 404, 'the loopback gets nothing')
    check(status(router, url, '--interface', router.address, '-H', 'X-Real-IP: ' + phone.address)
          == 404, 'nor does a caller from outside')
    laptop.ip('neigh', 'flush', 'all')
    check(all(status(phone, url) == 200 for _ in range(10)), 'a forgotten router ends nothing')
    for mac, expected in ('02:00:00:00:ca:fe', 0), ('02:00:00:00:00:01', 200):
        router.ip('link', 'set', 'lan0', 'address', mac)
        laptop.ip('neigh', 'flush', 'all')
        wait_for(lambda: status(phone, url) == expected, 'the change of network')
        check(('another network' in str(maria.do('links')[0]['reason'])) == (expected == 0),
              'with the same numbers and the router %s, the status is %d' % (mac, expected))


def main() -> None:
    if browserlib.find() is None or netlab.MINIUPNPD is None:
        netlab.skip('chromium or miniupnpd is not installed')
    with netlab.Net() as net:
        router = net.router('home')
        router.ip('link', 'set', 'lan0', 'address', '02:00:00:00:00:01')
        laptop, phone = (net.host(n, behind=router).without_ipv6() for n in ('laptop', 'phone'))
        # A cut is noticed only when this buffer has room again.
        laptop.run('sysctl', '-qw', 'net.ipv4.tcp_rmem=4096 131072 262144')
        with clientlib.Lab(laptop) as lab:
            router.open_ports(lab.dir)
            maria = lab.member('maria', 'family', host=laptop, options=['--set', 'net.router=on'])
            ben = lab.member('ben', 'family', maria, host=laptop)
            os.mkdir(lab.path('Summer'))
            own = ['Beach %d.jpg' % n for n in range(5)]
            for n, name in enumerate(own):
                make_photo(lab.path('Summer', name), n)
            maria.do('upload_file %s family --watch' % lab.path('Summer'))
            ben.do('follow family Summer')
            laptop.ip('neigh', 'flush', 'all')
            link = maria.do('link family Summer --home --upload')
            row, = maria.do('links')
            check(re.search('not encrypted.*Keep', link['message'])
                  and row['until'] - row['made'] == 86400,
                  'the link says what it is, and lasts a day')
            files = [make_photo(lab.path('IMG_%d.jpg' % n), n) for n in range(PHOTOS)]
            files.insert(PHOTOS // 2, make_file(lab.path('film.mov'), FILM, 999))
            phone.enter()
            with Browser(lab.path('browser')) as b:
                b.call('Network.enable', maxPostDataSize=1)
                send(b, maria, laptop, link['url'], files)
                copy = Path(ben.transfer('Summer')['path'])
                check(sorted(os.listdir(copy)) == [GUEST] + own
                      and {p.name: sha256(p) for p in (copy / GUEST).iterdir()}
                      == {os.path.basename(p): sha256(p) for p in files},
                      'the follower has each of %d files once, and exact' % len(files))
                namesakes(b, lab, link['url'])
                left_by_old_page(b, lab, link['url'])
                refuse(b, lab, link['url'])
                advice(b, link['url'])
                in_subfolder(b, lab, link['url'])
            elsewhere(maria, laptop, phone, router, link['url'])


clientlib.run(main)
