#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Every kind of page of a link fits a narrow phone, in each language, and a guest finds the way
between them. With P2P_TEST_PICTURES=DIRECTORY, screenshots are kept there."""
import os
from pathlib import Path

import browserlib
import clientlib
import netlab
import photolib
from browserlib import Browser
from clientlib import Client, Lab, check, wait_for
from linklib import write

SCREENS = [((320, 640), language) for language in ('de', 'en', 'es', 'sr', 'zh')]
SCREENS.append(((640, 320), 'de'))
PAGES = {'folder': '', 'gallery': 'Photos/', 'list': 'Photos/?page=1',
         'viewer': 'Photos/2.jpg?view',
         'no-preview': 'Photos/z.heic?view', 'film': 'Photos/y.mov?view', 'player': 'talk.mp3',
         'second-page': 'Many/?page=2', 'found': '?q=jpg', 'not-found': '?q=nothing',
         'missing': 'Photos/gone.jpg', 'long-search': '?q=' + 'a+' * 40}
# Names may break anywhere, and so may Chinese.
MISFITS = r'''(() => {
  const found = [], texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (texts.nextNode()) {
    const node = texts.currentNode, range = new Range();
    if (node.parentElement.closest('bdi')) continue;
    const holder = node.parentElement.closest('.do a, button') || document.body;
    const box = holder.getBoundingClientRect();
    for (const word of node.data.matchAll(/[\p{sc=Latin}\p{sc=Cyrillic}\d]+/gu)) {
      range.setStart(node, word.index);
      range.setEnd(node, word.index + word[0].length);
      const parts = [...range.getClientRects()];
      if (parts.length > 1 || parts.some(r => r.left < box.left || r.right > box.right))
        found.push(word[0]);
    }
  }
  for (const a of document.querySelectorAll('.do a, button'))
    if (a.offsetHeight > 56 && innerWidth < innerHeight) found.push(a.innerText);
  return found;
})()'''


def share(maria: Client) -> str:
    top = Path(maria.lab.path('Sommerfest'))
    for name in ['talk.mp3', 'Programme.pdf', 'Photos/y.mov', 'Photos/z.heic', 'Photos/0.jpg',
                 *('Many/%d.txt' % n for n in range(1001))]:
        write(top / name, 'x' * 1234)
    for n in range(1, 6):
        (top / ('Photos/%d.jpg' % n)).write_bytes(
            photolib.encode(photolib.landscape((800, 600), n)))
    (top / 'Day 2/Evening').mkdir(parents=True)
    maria.do('upload_file %s choir' % top)
    return str(maria.do('link choir Sommerfest --local --upload')['url'])


def tour(b: Browser, url: str, pages: dict[str, str]) -> None:
    misfits = {}
    for screen, language in SCREENS:
        b.become(screen, 'light', language)
        for name, path in pages.items():
            b.open(url + path)
            if 'P2P_TEST_PICTURES' in os.environ:
                wait_for(lambda: b.value('[...document.images].every(i => i.complete ||'
                                         ' i.getBoundingClientRect().top > innerHeight)'), name)
            b.look('%s-%s' % (language, name), screen[0])
            if words := b.value(MISFITS):
                misfits[screen[0], language, name] = words
    check(not misfits, 'no word is broken or cut, and no button has two lines: %s' % misfits)


def search_and_view(b: Browser, url: str) -> None:
    b.open(url + '?q=2.jpg')
    steps = b.value('history.length')
    b.follow('.row')
    check(b.value('location.href') == url + 'Photos/2.jpg?view', 'a match opens in the viewer')
    for rel in 'next', 'next', 'prev':
        b.follow('a[rel=%s]' % rel)
    check(b.value('[location.href, history.length]') == [url + 'Photos/3.jpg?view', steps + 1],
          'Next and Previous add nothing to the history')


def ways_back(b: Browser, url: str, nearest: dict[str, str]) -> None:
    b.become(browserlib.PHONE, 'light', 'en')
    for path, folder in nearest.items():
        b.open(url + path)
        b.follow('a', 'Back')
        check(b.value('location.href') == url + folder, 'Back from %s: /%s' % (path, folder))


def main() -> None:
    if browserlib.find() is None:
        netlab.skip('chromium is not installed')
    with netlab.Net() as net:
        home = net.host('home').without_ipv6()
        with Lab(home) as lab:
            maria = lab.member('maria', 'choir', host=home)
            url = share(maria)
            for path in 'raw/2026/a', 'raw/2026/b', 'raw/c':
                write(Path(lab.path('served', path)), path)
            maria.do('serve %s choir' % lab.path('served'))
            group = maria.do('link choir --local')['url']
            home.enter()
            with Browser(lab.path('browser')) as b:
                search_and_view(b, url)
                ways_back(b, url, {'gone/': '', 'Photos/gone.jpg': 'Photos/', 'talk.mp3/a/b': '',
                                   'Photos/a/b/': 'Photos/',
                                   'Day%202/Evening/a': 'Day%202/Evening/'})
                ways_back(b, group, {'gone/a': '', 'Sommerfest/Photos/a/b': 'Sommerfest/Photos/',
                                     'raw/2026/gone': 'raw/2026/', 'raw/2025/a': 'raw/'})
                tour(b, url, PAGES)


clientlib.run(main)
