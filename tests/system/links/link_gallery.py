#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The scaled photos of a link: what they show, what they cost, and bad ones."""
import glob
import os
import re
import select
import shutil
import subprocess
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from clientlib import DEADLINE, Client, Lab, check, run, skip_part, wait_for
from linklib import crowd, get
from photolib import PLACE, camera_photo, claiming, decode, encode, exif, landscape, resembles

BROWSER = {'Accept': 'text/html,application/xhtml+xml,*/*'}
SMALL = landscape((640, 480))


def share(alice: Client, name: str, files: dict[str, bytes]) -> str:
    for path, body in files.items():
        os.makedirs(os.path.dirname(alice.lab.path(name, path)), exist_ok=True)
        Path(alice.lab.path(name, path)).write_bytes(body)
    alice.do('upload_file %s family' % alice.lab.path(name))
    return str(alice.do('link family %s --local' % name)['url'])


def page(url: str) -> str:
    return get(url, BROWSER).body.decode()


def cached(client: Client) -> list[Path]:
    return [Path(one) for one in glob.glob(client.state + '/thumbnails/*/*')]


def orientations(alice: Client) -> None:
    files = {'%d.jpg' % n: encode(SMALL, exif=exif(n, '<>'[n % 2])) for n in range(1, 9)}
    url = share(alice, 'turned', files)
    for name, body in files.items():
        tile, screen = get(url + name + '?thumb').body, get(url + name + '?screen').body
        check(resembles(tile, body) and resembles(screen, body) and decode(tile).size == (360, 360)
              and decode(screen).size == ((640, 480) if name < '5' else (480, 640))
              and PLACE not in tile + screen and not decode(screen).getexif(),
              name + ' is upright, and has no position')
    check(not resembles(get(url + '2.jpg?thumb').body, files['1.jpg']), 'a mirror image would show')
    view = page(url + '2.jpg?view')
    check(re.findall('(?:href|src)="./([^"]*)"', view)
          == ['?photos=1#p1', '2.jpg?download', '2.jpg?screen', '1.jpg?view', '2.jpg', '3.jpg?view']
          and '14 Jul 2019' in view and '2 / 8' in view,
          'a photo has its neighbours, its original and the day when it was taken')
    check('class="grid"' in page(url) and 'Shared by <bdi>alice<' in page(url)
          and b'class="grid"' not in get(url).body, 'a browser gets a grid, a program the list')
    check(get(alice.do('link family turned/2.jpg')['url'] + '?view').body == files['2.jpg'],
          'a link to one photo names no neighbour')


def kinds(alice: Client) -> None:
    jpegs = {'grey.jpg': encode(SMALL.convert('L')), 'print.jpg': encode(SMALL.convert('CMYK')),
             'steps.JPEG': encode(SMALL, progressive=True, icc_profile=b'wide colours'),
             'dot.jpg': encode(landscape((1, 1))), 'open.jpg': encode(SMALL)[:-2],
             'large.jpg': encode(landscape((5900, 5800))),
             'motion.jpg': encode(SMALL) + bytes(3000000)}
    png = encode(SMALL, 'PNG')
    url = share(alice, 'kinds', {**jpegs, 'a.png': png, 'png.jpg': png, 'b.heic': b'x',
                                 'big.png': png + bytes(1 << 20), 'c.mov': b'x', 'd.txt': b'x'})
    for name, body in jpegs.items():
        check(resembles(get(url + name + '?thumb').body, body + b'\xff\xd9'),
              name + ' has a thumbnail')
    check(decode(get(url + 'steps.JPEG?thumb').body).info['icc_profile'] == b'wide colours',
          'the colour profile is kept')
    grid = page(url)
    check(re.findall('src="./([^"?]*)"', grid) == ['a.png']
          and get(url + 'png.jpg?thumb').body == png, 'other small pictures appear as they are')
    check(all('"./%s?view"' % name in grid for name in ('b.heic', 'c.mov', 'big.png'))
          and 'class="row" href="./d.txt"' in grid, 'the rest has a named tile, or a row')
    check('<video' in page(url + 'c.mov?view') and 'no preview' in page(url + 'b.heic?view'),
          'a film plays between the photos, and HEIC says why it is not shown')


def covers(alice: Client) -> None:
    first, second = (encode(landscape((640, 480), n)) for n in (1, 2))
    png = encode(SMALL, 'PNG')
    url = share(alice, 'albums', {'a/1.txt': b'x', 'a/2/x.jpg': first, 'a/3.jpg': second,
                                  'b/x.png': png, 'c/x.txt': b'x'})
    check(re.findall('src="./([^"]*)"', page(url)) == ['a/?thumb', 'b/?thumb', 'c/?thumb']
          and resembles(get(url + 'a/?thumb').body, first) and get(url + 'b/?thumb').body == png,
          "a folder's cover is the first picture below it")
    blank = get(url + 'c/?thumb')
    check((blank.status, blank.fields['content-type']) == (404, 'image/svg+xml'),
          'without a picture, its icon shows through')
    check(resembles(get(alice.do('link family')['url'] + 'albums/?thumb').body, first),
          "an item has one on the group's page")
    Path(alice.lab.path('albums/a/2/x.jpg')).write_bytes(png)
    wait_for(lambda: get(url + 'a/?thumb').body == get(url + 'a/3.jpg?thumb').body != blank.body,
             'an edited photo to give way to the next')


def corrupt_covers(alice: Client) -> None:
    sound = encode(landscape((640, 480), 3))
    corrupt = {'1.jpg': b'no picture', '2.jpg': sound[:100], '3.jpg': sound[:len(sound) // 2]}
    url = share(alice, 'corrupt', {
        **{folder + name: body for folder in ('a/', 'b/') for name, body in corrupt.items()},
        **{'c/%02d.jpg' % n: b'x' for n in range(16)}, 'a/4.jpg': sound[:-2], 'c/z.jpg': sound})
    cover = get(url + 'a/?thumb')
    check(cover.body == get(url + 'a/4.jpg?thumb').body and resembles(cover.body, sound)
          and get(url + 'a/?thumb', {'If-None-Match': cover.fields['etag']}).status == 304,
          'corrupt photos give way to the first sound one')
    check(get(url + 'b/?thumb').status == get(url + 'c/?thumb').status == 404,
          'there is no cover if all are corrupt, or the first sixteen')


def bad(alice: Client) -> None:
    sound = encode(SMALL)
    refused = {'empty.jpg': b'', 'zeros.jpg': bytes(999), 'text.jpg': b'<html>',
               'head.jpg': sound[:100], 'noise.jpg': b'\xff\xd8' + bytes(99999),
               'giant.jpg': claiming(sound, 65000, 65000), 'flat.jpg': claiming(sound, 0, 0)}
    if os.environ.get('INSTRUMENTED') != '':
        refused['hungry.jpg'] = claiming(encode(SMALL, progressive=True), 15000, 15000)
    partial = {'cut.jpg': sound[:len(sound) // 2], 'lying.jpg': claiming(sound, 9000, 7000),
               'thread.jpg': claiming(sound, 65000, 1),
               'exif.jpg': encode(SMALL, exif=b'Exif\0\0II*\0\10\0\0\0' + b'\xff' * 30)}
    url = share(alice, 'bad', {**refused, **partial})
    for name, body in refused.items():
        check(get(url + name + '?thumb').status == 404 and get(url + name).body == body
              and 'no preview' in page(url + name + '?view'), name + ' has only its original')
    for name in partial:
        check(decode(get(url + name + '?thumb').body).width < 720
              and decode(get(url + name + '?screen').body).format == 'JPEG',
              name + ' shows what it has')


def single_files(alice: Client) -> None:
    alice.do('create_group loose')
    for n in range(3):
        path = Path(alice.home, '%d.jpg' % n)
        path.write_bytes(encode(landscape((64, 48), n)))
        os.utime(path, (10**9 + 36000,) * 2)
        alice.do('upload_file %s loose' % path)
    url = alice.do('link loose')['url']
    view = page(url + '1.jpg?view')
    check('class="grid"' in page(url) and 'Shared by <bdi>alice<' in page(url)
          and '"./0.jpg?view"' in view and '"./2.jpg?view"' in view and '9 Sep 2001' in view,
          "a group's single photos are a gallery too")
    alice.do('unlink loose')


def made_ahead(alice: Client, bob: Client) -> None:
    def tiles(client: Client) -> int:
        return sum(one.stat().st_size > 0 for one in cached(client))

    alice.do('unlink family')
    wait_for(lambda: not cached(alice), 'an empty cache')
    photos = [encode(landscape((64, 48), n)) for n in range(5)]
    url = share(alice, 'ahead', dict(zip(['a/1.jpg', 'a/2.jpg', 'b.jpg', 'c.jpg'], photos)))
    wait_for(lambda: tiles(alice) == 3, "the first page's tiles and cover, without a request")
    check(alice.do('links')[0]['fetched'] in (0, None), 'they count as no visit')
    check({get(url + name + '?thumb').status for name in ('a/', 'b.jpg', 'c.jpg')} == {200}
          and tiles(alice) == 3, 'they are the ones that the page needs')
    wait_for(lambda: 'ahead' in str(bob.do('list_files family')), 'the list')
    bob.do('link family ahead')
    Path(bob.home, 'own.jpg').write_bytes(photos[4])
    bob.do('upload_file %s family' % Path(bob.home, 'own.jpg'))
    bob.do('link family')
    wait_for(lambda: tiles(bob), "the tile of a group's link, whose turn is later")
    check(tiles(bob) == 1 and [t['name'] for t in bob.do('show_downloads')
                               if t['name'] != 'own.jpg'] == [], 'nothing is downloaded for a tile')


def cache(alice: Client) -> None:
    alice.do('unlink family')
    wait_for(lambda: not cached(alice), 'the cache to end with the last link')
    url = share(alice, 'twins', dict.fromkeys(['in/a.jpg', 'in/b.jpg'], camera_photo(0))) + 'in/'
    wait_for(lambda: [one for one in cached(alice) if one.stat().st_size], "the folder's cover")
    first = get(url + 'a.jpg?thumb')
    entry, = cached(alice)
    check(get(url + 'b.jpg?thumb') == first and cached(alice) == [entry],
          'equal files share an entry')
    check(get(url + 'a.jpg?thumb', {'If-None-Match': first.fields['etag']}).status == 304
          and get(url + 'a.jpg?thumb', method='HEAD') == first._replace(body=b''), '304 and HEAD')
    for n in range(20):
        with open(entry.with_name('%064d' % n), 'wb') as f:
            f.truncate(1 << 20)
        os.utime(f.name, (n, n))
    check(get(url + 'a.jpg?thumb') == first and len(cached(alice)) == 21, 'a hit stores nothing')
    entry.write_bytes(entry.read_bytes()[:-99])
    check(get(url + 'a.jpg?thumb') == first, 'a torn entry is made again')
    check(sorted(int(one.name) for one in cached(alice) if one != entry) == list(range(5, 20)),
          'the oldest entries go when their sixteenth of the cache is full')
    Path(alice.lab.path('twins/in/b.jpg')).write_bytes(encode(SMALL))
    check(get(url + 'b.jpg?thumb').status == 503, 'an edited photo gets none')


def moving(alice: Client, bob: Client) -> None:
    files = {'%d.jpg' % n: camera_photo(0) + bytes([n]) for n in range(12)}
    url = share(alice, 'trip', files)
    with ThreadPoolExecutor(len(files)) as pool:
        # The last photo waits for all others, and they are scaled at a low priority.
        answers = pool.map(lambda name: get(url + name + '?screen', timeout=len(files) * DEADLINE),
                           files)
        share(alice, 'trip', {'new.jpg': encode(SMALL)})
        check({one.status for one in answers} == {200}, 'a new version costs no waiting photo')
        wait_for(lambda: any(row['name'] == 'trip' and row['files'] == 13
                             for row in bob.do('list_files family')), 'the new version')
        url = bob.do('link family trip')['url']
        answers = pool.map(get, [url + '%d.jpg?thumb' % n for n in range(4)])
        check({one.status for one in answers} == {200}, 'photos that are not here are downloaded')


def children(client: Client) -> list[str]:
    return subprocess.run(['ps', '-o', 'comm=', '--ppid', str(client.process.pid)],
                          capture_output=True, text=True).stdout.split()


def abandoned(alice: Client) -> None:
    share(alice, 'slow', {'a.jpg': claiming(encode(SMALL), 15000, 15000)})
    guests = crowd(alice.do('link family slow')['url'] + 'a.jpg?screen', 32)
    wait_for(lambda: children(alice) or select.select(guests[3::4], [], [], 0)[0], 'the work')
    alice.do('unlink family')
    wait_for(lambda: not children(alice), 'an ended link to leave no process')
    for one in guests:
        one.close()


def without_sandbox(alice: Client) -> None:
    if not shutil.which('strace'):
        return skip_part('no strace')
    check('no_thumbnails' not in alice.do('link family trip'), 'with a sandbox, link is silent')
    alice.stop()
    alice.prefix = ['strace', '-Dfo', '/dev/null', '-e', 'prctl', '-e', 'inject=prctl:error=EINVAL']
    alice.start()
    check('no_thumbnails' in alice.ask('link family trip')['warnings'], 'without one, it says so')
    url = alice.do('link family trip')['url']
    check('?thumb' not in page(url) and get(url + '1.jpg?thumb').status == 404
          and 'src="./1.jpg"' in page(url + '1.jpg?view'), 'and nothing is decoded')
    alice.kill()  # the leak checker cannot run under strace
    alice.lab.clients.remove(alice)


def main() -> None:
    with Lab() as lab:
        alice = lab.member('alice', 'family')
        for story in orientations, kinds, covers, corrupt_covers, bad, single_files, cache:
            story(alice)
        bob = lab.member('bob', 'family', alice)
        made_ahead(alice, bob)
        moving(alice, bob)
        abandoned(alice)
        without_sandbox(alice)


run(main)
