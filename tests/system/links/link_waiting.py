#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Chromium at phone size: each kind of page during and after a pause, an upload across a pause,
a rename and a revocation, and a search without JavaScript.
With "full" the search is among 2,000 files instead of 600.
With P2P_TEST_PICTURES=DIRECTORY, screenshots are kept there."""
import os
import struct
import sys
from pathlib import Path

import browserlib
import clientlib
import netlab
import photolib
from browserlib import Browser
from clientlib import Client, check, make_file, wait_for
from linklib import write

PAUSED = 'Transfers are paused'
FILM_SECONDS, FILM_RATE = 600, 192000  # bytes a second; more than a browser buffers
MEDIA = 'document.querySelector("video")'


def make_film(path: Path) -> None:
    """Silence as WAV. A browser's <video> plays that under any name."""
    size = FILM_SECONDS * FILM_RATE
    head = struct.pack('<4sI8sIHHIIHH4sI', b'RIFF', size + 36, b'WAVEfmt ', 16, 1, 2,
                       FILM_RATE // 4, FILM_RATE, 4, 16, b'data', size)
    path.write_bytes(head)
    os.truncate(path, len(head) + size)


def share_trip(maria: Client) -> Path:
    top = Path(maria.lab.path('Summer'))
    for folder in 'Day 1', 'Day 2', 'Party':
        (top / folder).mkdir(parents=True)
    for n in range(6):
        (top / ('Day %d/IMG_%d.jpg' % (1 + n // 5, n))).write_bytes(
            photolib.encode(photolib.landscape((800, 600), n)))
    make_film(top / 'film.webm')
    maria.do('upload_file %s choir' % top)
    return top


def shows(b: Browser, text: str) -> bool:
    return text in b.value('document.body ? document.body.innerText : ""')


def wait_text(b: Browser, text: str, selector: str = 'body') -> None:
    wait_for(lambda: text in b.value('document.querySelector("%s").innerText' % selector), text)


def pictures_have(b: Browser, condition: str) -> bool:
    return bool(b.value('[...document.images].every(i => i.complete && %s)' % condition))


def look(b: Browser, name: str) -> None:
    b.look(name, browserlib.PHONE[0])


def pages(b: Browser, maria: Client, url: str) -> None:
    maria.do('pause --all')
    for name, rest in ('folder', ''), ('film-viewer', 'film.webm?view'), ('zip', '?zip'):
        b.open(url + rest)
        check(shows(b, PAUSED) and not shows(b, 'does not play'), name + ' gives the reason')
        wait_for(lambda: pictures_have(b, 'i.naturalWidth'), 'no broken picture')
        look(b, 'paused-' + name)
    b.follow('a', 'Back')
    check(b.value('location.href') == url, 'an error page has a way back')
    for name, rest in ('gallery', 'Day 1/'), ('viewer', 'Day 1/IMG_1.jpg?view'):
        maria.do('pause --all')
        b.open(url + rest)
        check(shows(b, PAUSED), name + ' gives the reason')
        wait_for(lambda: pictures_have(b, 'i.naturalWidth'), 'no broken picture')
        look(b, 'paused-' + name)
        since = len(b.events)
        maria.do('resume --all')
        b.wait('Page.loadEventFired', since)
        wait_for(lambda: pictures_have(b, 'i.naturalWidth >= 360'), 'the pictures')
        check(not shows(b, PAUSED), name + ' continues by itself')
        look(b, 'resumed-' + name)
    check(Path(b.download('header a', 'Download')).name == 'IMG_1.jpg', 'the viewer saves a photo')


def film(b: Browser, maria: Client, url: str) -> None:
    maria.do('pause --all')
    b.open(url + 'film.webm')
    wait_for(lambda: b.value('!!%s.error' % MEDIA), 'the refusal of the film')
    check(shows(b, PAUSED) and not shows(b, 'does not play'), 'the player gives the reason')
    look(b, 'paused-player')
    maria.do('resume --all')
    wait_for(lambda: b.value(MEDIA + '.duration') == FILM_SECONDS, 'the film')
    b.value(MEDIA + '.play(), 0')
    wait_for(lambda: b.value(MEDIA + '.currentTime') > 0, 'it to play')
    maria.do('pause --all')
    b.value(MEDIA + '.currentTime = 500')
    wait_text(b, PAUSED)
    maria.do('resume --all')
    wait_for(lambda: b.value(MEDIA + '.currentTime') > 500, 'it to play on')
    wait_for(lambda: not shows(b, PAUSED), 'the notice to go')
    look(b, 'resumed-player')
    b.follow('.up a')
    check(b.value('location.href') == url, 'the player has a way back')


def start_upload(b: Browser, maria: Client, top: Path, name: str) -> None:
    """Of two files. The first has begun, and trickles."""
    maria.do('limit down 50K')
    paths = [maria.lab.path('%s %d' % (name, n)) for n in (1, 2)]
    b.choose_files('#add-choose', [make_file(path, 4 << 20, path) for path in paths])
    wait_for(lambda: any(p.stat().st_size for p in top.glob('.p2ptui-upload-*/*')), 'its part')


def uploads(b: Browser, maria: Client, top: Path, url: str) -> None:
    b.open(url + 'Day 2/')
    b.value('document.getElementById("add-guest").value = "Anna"')
    start_upload(b, maria, top, 'clip')
    maria.do('pause --all')
    wait_text(b, PAUSED, '#add-state')
    look(b, 'paused-form')
    maria.do('resume --all')
    (top / 'Day 2').rename(top / 'Lisbon')
    maria.do('upload_file %s choir' % top)
    maria.do('limit down none')
    wait_text(b, '✓ Arrived: 2 / 2')
    check(sorted(os.listdir(top / 'Anna')) == ['clip 1', 'clip 2']
          and shows(b, 'They are in the folder Anna.'), 'after a rename the top folder takes them')
    look(b, 'renamed')
    b.follow('#add-reload')
    check(b.value('location.href') == url, 'and "Reload" leads there')
    look(b, 'resumed-folder')
    b.open(url + 'Day 2/')
    look(b, 'gone')
    b.follow('a', 'Back')
    b.follow('.row', 'Party')
    start_upload(b, maria, top, 'late')
    maria.do('unlink choir')
    wait_text(b, 'late 2: The link has ended.')
    look(b, 'revoked')


def unreachable(b: Browser, maria: Client) -> None:
    """The page's waits are shortened, or this would take five minutes."""
    b.open(maria.do('link choir Summer --upload')['url'])
    wait_for(lambda: pictures_have(b, 'i.naturalWidth'), 'the covers')
    b.value('{ const real = setTimeout;'
            ' window.setTimeout = (f, ms) => real(f, ms <= 5000 ? 0 : ms); 0 }')
    maria.stop()
    b.choose_files('#add-choose', [maria.lab.path('late 1')])
    wait_text(b, 'late 1: It was not sent.')
    check(shows(b, 'The link may have ended'), 'without any answer the form gives up')
    look(b, 'unreachable')


def search(b: Browser, maria: Client, count: int) -> None:
    top = Path(maria.lab.path('Club'))
    for n in range(count - 1):
        write(top / ('Documents/roster %d.pdf' % n), '')
    write(top / 'Archive/2017/budget/Übergabeprotokoll.pdf', 'wanted')
    maria.do('upload_file %s choir' % top)
    b.call('Emulation.setScriptExecutionDisabled', value=True)
    b.open(maria.do('link choir Club')['url'])
    b.follow('.row', 'Documents')
    look(b, 'long-folder')
    b.follow('.up a')
    for text, name in ('roster', 'many-found'), ('<b>"none', 'none-found'), ('ubergabe', 'found'):
        b.value('document.querySelector("[name=q]").select()')
        b.call('Input.insertText', text=text)
        b.follow('form button')
        check(b.value('document.querySelector("[name=q]").value') == text, 'the field keeps it')
        look(b, name)
    check(b.value('document.querySelectorAll("li").length') == 1
          and Path(b.download('.get')).read_text() == 'wanted', 'one file among %d' % count)
    b.call('Emulation.setScriptExecutionDisabled', value=False)


def main() -> None:
    if browserlib.find() is None:
        netlab.skip('chromium is not installed')
    with netlab.Net() as net:
        home, friend = (net.host(name).without_ipv6() for name in ('home', 'friend'))
        with clientlib.Lab(home) as lab:
            maria = lab.member('maria', 'choir', host=home)
            top = share_trip(maria)
            url = maria.do('link choir Summer --upload')['url']
            friend.enter()
            with Browser(lab.path('browser')) as b:
                b.call('Security.setIgnoreCertificateErrors', ignore=True)
                b.become(browserlib.PHONE, 'light', 'en')
                search(b, maria, 2000 if 'full' in sys.argv else 600)
                pages(b, maria, url)
                film(b, maria, url)
                uploads(b, maria, top, url)
                unreachable(b, maria)


clientlib.run(main)
