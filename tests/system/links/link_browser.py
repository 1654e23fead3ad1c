#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A friend opens a group's link in Chromium, on a phone and on a desktop.
With "full" there are 200 camera photos instead of 6.
With P2P_TEST_PICTURES=DIRECTORY, screenshots are kept there."""
import os
import random
import struct
import subprocess
import sys
import wave
import zipfile
import zlib
from pathlib import Path
from typing import Dict

import browserlib
import clientlib
import netlab
import photolib
from browserlib import Browser
from clientlib import check, wait_for

SCRIPT = '<img src=x onerror=alert(1)><script>alert(2)'
ODD = '50% "sure" #1 & more?.bin'
FILES: Dict[str, bytes] = {
    SCRIPT + '.txt': b'<script>alert(3)</script>',
    'page.html': b'<script>alert(4)</script>',
    'drawing.svg': b'<svg xmlns="http://www.w3.org/2000/svg" onload="alert(5)"/>',
    ODD: random.Random(1).randbytes(700000),
    'undecodable.mkv': random.Random(2).randbytes(5000),
    'W' * 120 + '.dat': b'',
    'برنامج الحفل.pdf': b'%PDF-1.4',
}


def png(width: int, height: int) -> bytes:
    def chunk(data: bytes) -> bytes:
        return struct.pack('>I', len(data) - 4) + data + struct.pack('>I', zlib.crc32(data))
    rows = b''.join(b'\0' + bytes((width % 256, 80 + y // 4, 220 - y // 4)) * width
                    for y in range(height))
    head = struct.pack('>II5B', width, height, 8, 2, 0, 0, 0)
    return (b'\x89PNG\r\n\x1a\n' + chunk(b'IHDR' + head)
            + chunk(b'IDAT' + zlib.compress(rows)) + chunk(b'IEND'))


def read(path: str) -> bytes:
    with open(path, 'rb') as f:
        return f.read()


def make_folder(top: str) -> None:
    os.makedirs(top + '/Grüße 照片')
    os.makedirs(top + '/empty')
    FILES.update({'Grüße 照片/IMG_%d.png' % n: png(700 + 20 * n, 500) for n in range(1, 14)})
    for name, data in FILES.items():
        with open(os.path.join(top, name), 'wb') as f:
            f.write(data)
    with wave.open(top + '/tenor.wav', 'wb') as sound:
        sound.setparams((1, 2, 8000, 0, 'NONE', ''))
        sound.writeframes(bytes(48000))
    FILES['tenor.wav'] = read(top + '/tenor.wav')


def see_photos(b: Browser, width: int) -> None:
    b.follow('.row', 'Grüße 照片')
    wait_for(lambda: b.value('document.images[0].naturalWidth') == 720, 'a thumbnail')
    b.look('photos', width)
    b.follow('.grid a', 'IMG_12')
    b.follow('a[rel=next]')
    check(b.value('document.images[0].naturalWidth') == 960, 'Next leads to the last photo')
    b.look('last-photo', width)
    b.follow('nav a:not([rel])')
    check(b.value('[document.contentType, document.images[0].naturalWidth]')
          == ['image/png', 960], 'a photo opens in the browser')


def check_zip(path: str) -> None:
    check(subprocess.run(['unzip', '-tq', path]).returncode == 0, 'unzip accepts the ZIP')
    with zipfile.ZipFile(path) as z:
        found = {name: z.read(name) for name in z.namelist()}
    check(found == {'Concert/' + name: data for name, data in {**FILES, 'empty/': b''}.items()},
          'the ZIP holds the folder, byte for byte')


def visit(b: Browser, url: str, width: int, words: str, is_dark: bool) -> None:
    b.open(url)
    check(words in b.value('document.body.innerText'), 'the page says ' + words)
    red = int(b.value('getComputedStyle(document.body).backgroundColor')[4:].split(',')[0])
    check((red < 128) == is_dark, 'it is as light or dark as the browser')
    b.look('group', width)
    b.follow('.row', 'Concert')
    folder = b.value('location.href')
    b.look('folder', width)
    check(b.value('[...document.querySelectorAll("li bdi")].map(e => e.textContent).sort()')
          == sorted({name.split('/')[0] for name in FILES}), 'every name is shown as text')
    path = b.download('.get', ODD)
    check(read(path) == FILES[ODD], 'a file arrives equal')
    os.remove(path)
    path = b.download('.main')
    check_zip(path)
    os.remove(path)
    see_photos(b, width)
    b.open(folder)
    b.follow('.up a')
    check(b.value('location.href') == url, 'the way back leads to the top')


def open_others(b: Browser, folder: str) -> None:
    b.open(folder)
    for name in 'page.html', 'drawing.svg':
        path = b.download('.row', name)
        check((os.path.basename(path), read(path)) == (name, FILES[name]),
              name + ' is saved, not shown')
    b.follow('.row', SCRIPT)
    check(b.value('document.body.innerText').encode() == FILES[SCRIPT + '.txt'],
          'markup in a text file stays text')
    b.open(folder)
    b.follow('.row', 'tenor.wav')
    wait_for(lambda: b.value('document.querySelector("audio").duration') == 3,
             'the recording to open in the player')
    b.look('recording', browserlib.DESKTOP[0])
    b.open(folder)
    b.follow('.row', 'undecodable.mkv')
    b.look('film', browserlib.DESKTOP[0])
    check(read(b.download('.main')) == FILES['undecodable.mkv'],
          'a film that does not play can be downloaded')


def received(b: Browser, since: int) -> int:
    return sum(e['encodedDataLength'] for e in b.seen('Network.loadingFinished', since))


def share_album(maria: clientlib.Client, count: int) -> int:
    """Returns the bytes of its photos."""
    top = Path(maria.home, 'Summer in the hills')
    top.mkdir()
    size = sum((top / ('IMG_%04d.jpg' % n)).write_bytes(
        photolib.camera_photo(n % (1 + count // 20)) + b'%d' % n) for n in range(count))
    for name in 'MOV_0001.mov', 'Portrait.heic', 'Torn.jpg', 'Route.gpx':
        (top / name).write_bytes(b'\xff\xd8')
    maria.do('upload_file "%s" choir' % top)
    return size


def swipe(b: Browser, *fingers: tuple[int, int]) -> None:
    """Each finger moves so far from the middle of the screen."""
    for kind, part in ('touchStart', 0), ('touchMove', 0.5), ('touchMove', 1):
        b.call('Input.dispatchTouchEvent', type=kind, touchPoints=[
            {'id': n, 'x': 195 + part * x, 'y': 400 + 40 * n + part * y}
            for n, (x, y) in enumerate(fingers)])
    b.call('Input.dispatchTouchEvent', type='touchEnd', touchPoints=[])


def swipe_through(b: Browser, url: str) -> None:
    def await_paint() -> None:
        """Chromium drops all input before that."""
        wait_for(lambda: b.value('performance.getEntriesByName("first-contentful-paint").length'),
                 'the first paint')

    def loads(name: str, since: int) -> bool:
        b.wait('Page.loadEventFired', since)
        await_paint()
        return [e['request']['url'] for e in b.seen('Network.requestWillBeSent', since)
                if e['type'] == 'Document'] == [url + name + '?view']

    b.call('Emulation.setTouchEmulationEnabled', enabled=True)
    b.open(url + 'IMG_0001.jpg?view')
    await_paint()
    since = len(b.events)
    swipe(b, (-150, 10))
    check(loads('IMG_0002.jpg', since), 'a swipe to the left shows the next photo')
    since = len(b.events)
    swipe(b, (-30, 0))
    swipe(b, (-70, -200))
    swipe(b, (-150, 0), (-150, 0))
    swipe(b, (150, 0))
    check(loads('IMG_0001.jpg', since),
          'one to the right shows the previous; a short, steep or two-fingered one nothing')
    since = len(b.events)
    b.call('Input.dispatchKeyEvent', type='keyDown', key='ArrowLeft')
    check(loads('IMG_0000.jpg', since), 'an arrow key does the same')
    b.call('Emulation.setScriptExecutionDisabled', value=True)
    b.open(url + 'IMG_0001.jpg?view')
    since = len(b.events)
    b.follow('a[rel=next]')
    check(b.value('typeof slide') == 'undefined' and loads('IMG_0002.jpg', since),
          'without script the arrows work')
    b.call('Emulation.setScriptExecutionDisabled', value=False)


def leaf_through(b: Browser, maria: clientlib.Client, count: int) -> None:
    size = share_album(maria, count)
    url = maria.do('link choir "Summer in the hills"')['url']
    width, since, memory = browserlib.PHONE[0], len(b.events), resident(maria)
    b.open(url)
    for n in range(count):
        wait_for(lambda: b.value('(i => (i.scrollIntoView(), i.complete && i.naturalWidth))'
                                 '(document.images[%d])' % n) == 378, 'a thumbnail')
    grid = received(b, since)
    b.look('album-end', width)
    b.follow('.grid a')
    widths = set()
    for _ in range(count):
        widths.add(b.value('document.images[0].naturalWidth'))
        b.follow('a[rel=next]')
    check(widths == {1512} and grid < received(b, since) < size / 10,
          '%d photos of %.0f MB: the grid costs %.1f MB, and with each at full screen %.1f MB'
          % (count, size / 1e6, grid / 1e6, received(b, since) / 1e6))
    grown = resident(maria) - memory
    check(grown < 20e6 or os.environ.get('INSTRUMENTED') == '',
          "the engine's memory has grown by %.1f MB" % (grown / 1e6))
    swipe_through(b, url)
    for screen, scheme in (browserlib.PHONE, 'light'), (browserlib.PHONE[::-1], 'dark'):
        b.become(screen, scheme, 'en')
        b.open(url + 'IMG_0001.jpg?view')
        b.look('photo', screen[0])
        check(b.value('document.documentElement.scrollHeight') == screen[1], 'and the height')
        b.follow('header a')
        wait_for(lambda: b.value('document.images[5].complete'), 'the grid again')
        b.look('album', screen[0])


def resident(client: clientlib.Client) -> int:
    pages = Path('/proc/%d/statm' % client.process.pid).read_text().split()[1]
    return int(pages) * os.sysconf('SC_PAGESIZE')


def is_warned(b: Browser, url: str) -> bool:
    b.open(url)
    print('the browser says', [e['errorText'] for e in b.seen('Network.loadingFailed')])
    return bool(b.value('document.getElementById("details-button") !== null'))


def main() -> None:
    if browserlib.find() is None:
        netlab.skip('chromium is not installed')
    with netlab.Net() as net:
        home, friend = net.host('home'), net.host('friend')
        with clientlib.Lab(home) as lab:
            maria = lab.member('maria', 'choir', host=home)
            make_folder(lab.path('Concert'))
            maria.do('upload_file %s choir' % lab.path('Concert'))
            url = maria.do('link choir')['url']
            # Chromium drops its requests when an address appears.
            wait_for(lambda: not friend.run('ip', '-6', 'addr', 'show', 'tentative').strip(),
                     'the network to settle')
            friend.enter()
            with Browser(lab.path('browser')) as b:
                wait_for(lambda: is_warned(b, url), 'the warning')
                b.value('document.getElementById("details-button").click()')
                b.follow('#proceed-link')
                check(b.value('document.title') == 'choir', 'the warning can be clicked through')
                since = len(b.events)
                b.become(browserlib.PHONE, 'light', 'de-AT,en')
                visit(b, url, browserlib.PHONE[0], 'Alles als ZIP', False)
                b.become(browserlib.DESKTOP, 'dark', 'fr,zh-CN,en')
                visit(b, url, browserlib.DESKTOP[0], '全部下载', True)
                open_others(b, url + 'Concert/')
                check(not b.seen('Page.javascriptDialogOpening'), 'no script has run')
                asked = [e['request'] for e in b.seen('Network.requestWillBeSent', since)]
                site = url[:url.index('/', 8) + 1]
                check(all(r['url'].startswith((site, 'data:')) for r in asked)
                      and not any(r['headers'].get('Referer') for r in asked),
                      'nothing is loaded from elsewhere, and no referrer is sent')
                b.become(browserlib.PHONE, 'dark', 'en')
                b.open(site + 'wrong/')
                check(b.value('document.title') == 'This link does not work',
                      'a wrong link says so')
                b.look('wrong', browserlib.PHONE[0])
                leaf_through(b, maria, 200 if 'full' in sys.argv else 6)


clientlib.run(main)
