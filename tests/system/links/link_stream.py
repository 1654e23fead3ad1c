#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Links to what is not here yet: the range that is read comes first, and is never wrong."""
import concurrent.futures
import io
import os
import random
import zipfile

from clientlib import Client, Lab, before_timeout, check, run, wait_for
from streamlib import arrives, request

K = 1024
M = 1024 * K
STALL_S = 60  # WEBSOURCE_STALL_MS
dice = random.Random(1)


def write(path: str, size: int) -> bytes:
    data = dice.randbytes(size)
    os.makedirs(os.path.dirname(path), exist_ok=True)
    with open(path, 'wb') as f:
        f.write(data)
    return data


def offer(alice: Client, bob: Client, name: str, size: int) -> tuple[bytes, str]:
    data = write(alice.lab.path(name), size)
    alice.do('share %s lab 16M' % alice.lab.path(name))
    return data, link(bob, name)


def link(bob: Client, name: str) -> str:
    wait_for(lambda: name in [row['name'] for row in bob.do('list_files lab')], name)
    return str(bob.do('link lab %s --local' % name)['url'])


def state(bob: Client, name: str) -> str:
    return str((bob.transfer(name) or {}).get('state'))


def seeks(alice: Client, bob: Client) -> None:
    """Under the limit one piece takes a minute, and the file four."""
    data, url = offer(alice, bob, 'film.mkv', 64 * M + 777)
    check(bob.transfer('film.mkv') is None, 'a link alone downloads nothing')
    bob.do('limit down 256K')
    with concurrent.futures.ThreadPoolExecutor(1) as pool:
        player = request(url, 8 * M + 5)
        check(player.read(K) == data[8 * M + 5:][:K], 'a range begins in the middle of a piece')
        playing = pool.submit(arrives, player)
        for first, size in (41 * M + 123, 100 * K), (len(data) - 1000, 1000), (16 * M - 9, 20):
            check(arrives(request(url, first, first + size - 1)) == data[first:first + size],
                  'another reader gets %d bytes at %d' % (size, first))
        check(bob.transfer('film.mkv')['total_down'] < 16 * M, 'all before one piece has come')
        bob.do('pause lab film.mkv')
        rest = playing.result()
        check(len(rest) < 16 * M and data.startswith(rest, 8 * M + 5 + K),
              'a pause cuts the response, which is right up to there')
    check(arrives(request(url, 30 * M, 30 * M)) == b'' and state(bob, 'film.mkv') == 'paused',
          'a request does not resume it')
    bob.do('resume lab film.mkv')
    whole = request(url)
    bob.do('limit down off')
    check(arrives(whole) == data, 'a response goes on when the download gets its name')
    wait_for(lambda: state(bob, 'film.mkv') == 'sharing', 'the film to be complete')


def removal(alice: Client, bob: Client) -> None:
    data, url = offer(alice, bob, 'gone.mkv', 64 * M)
    bob.do('limit down 256K')
    response = request(url)
    check(response.read(K) == data[:K], 'it plays')
    bob.do('remove lab gone.mkv')
    rest = arrives(response)
    check(len(rest) < 32 * M and data.startswith(rest, K), 'a removal cuts the response')
    check(bob.transfer('gone.mkv') is None, 'and the download does not come back')
    bob.do('limit down off')


def edit(alice: Client, bob: Client) -> None:
    data, url = offer(alice, bob, 'edited.mkv', 64 * M)
    bob.do('download_file lab edited.mkv')
    response = request(url)
    check(response.read(K) == data[:K], 'a complete file plays')
    with open(os.path.join(bob.home, 'edited.mkv'), 'r+b') as f:
        f.seek(60 * M)
        f.write(b'private')
    rest = arrives(response)
    check(len(rest) < 60 * M and data.startswith(rest, K), 'nothing leaves a file after an edit')


def folder(alice: Client, bob: Client) -> None:
    sizes = {'%s/%02d.jpg' % (sub, i): dice.randrange(300 * K) * (i != 7)
             for sub in 'abc' for i in range(20)}
    files = {name: write(alice.lab.path('album', name), size) for name, size in sizes.items()}
    alice.do('share %s lab' % alice.lab.path('album'))
    url = link(bob, 'album')
    names = [name for name in files if name.startswith('a/')]
    with concurrent.futures.ThreadPoolExecutor(6) as pool:
        got = list(pool.map(lambda name: arrives(request(url + name)), names))
    check(got == [files[name] for name in names], 'a browser gets 20 photos, six at a time')
    with zipfile.ZipFile(io.BytesIO(arrives(request(url + 'b/?zip')))) as packed:
        got = [packed.read(name) for name in sorted(packed.namelist()) if name[-1] != '/']
    check(got == [files[name] for name in files if name.startswith('b/')],
          'and a sub-folder as ZIP')
    check(not any(os.path.basename(top) == 'c' and here for top, _, here in os.walk(bob.home)),
          'what nobody has read is not downloaded')
    files['a/00.jpg'] = write(alice.lab.path('album', 'a/00.jpg'), M)
    alice.do('share %s lab' % alice.lab.path('album'))
    wait_for(lambda: state(bob, 'album') == 'stopped', 'the old version to be withdrawn')
    wait_for(lambda: arrives(request(url + 'a/00.jpg')) == files['a/00.jpg'], 'the new version')
    for name in 'a/01.jpg', 'b/01.jpg', 'c/01.jpg':
        check(arrives(request(url + name)) == files[name], 'after an update: ' + name)
    with open(os.path.join(bob.home, 'album', 'b/02.jpg'), 'rb') as f:
        check(f.read() == files['b/02.jpg'], 'what was here has stayed')
    files['d/new.jpg'] = write(alice.lab.path('album', 'd/new.jpg'), M)
    alice.do('share %s lab' % alice.lab.path('album'))
    wait_for(lambda: b'd/"' in arrives(request(url)), 'the next version')
    with zipfile.ZipFile(io.BytesIO(arrives(request(url + '?zip')))) as packed:
        got = [packed.read(name) for name in sorted(packed.namelist()) if name[-1] != '/']
    check(got == list(files.values()), 'a ZIP of all, of which an older part is here')
    wait_for(lambda: state(bob, 'album') == 'sharing', 'the album to be complete')
    bob.do('stop_share lab album')
    write(alice.lab.path('album', 'e.jpg'), K)
    alice.do('share %s lab' % alice.lab.path('album'))
    size = alice.transfer('album')['size']
    wait_for(lambda: size in [row['size'] for row in bob.do('list_files lab')], 'the last version')
    check(request(url + 'e.jpg').status == 404, 'who has stopped it hands out no newer version')


def is_refused_early(url: str) -> bool:
    with before_timeout(STALL_S, 'an answer'):
        return request(url).status == 503


def in_the_way(alice: Client, bob: Client) -> None:
    _, url = offer(alice, bob, 'mine.mkv', M)
    write(os.path.join(bob.home, 'mine.mkv'), K)
    check(is_refused_early(url), 'nobody waits for a download whose place is taken')


def holder_off(alice: Client, bob: Client) -> None:
    data, url = offer(alice, bob, 'late.mkv', M)
    _, never = offer(alice, bob, 'never.mkv', M)
    alice.do('stop_share lab never.mkv')
    alice.stop()
    wait_for(lambda: 'nobody online' in bob.do('link lab late.mkv --local').get('trouble', ''),
             'link to warn that no holder is online')
    check(is_refused_early(url), 'a guest is told so')
    alice.start()
    wait_for(lambda: arrives(request(url)) == data, 'the file from a holder who comes back')
    with concurrent.futures.ThreadPoolExecutor(1) as pool:
        waiting = pool.submit(lambda: arrives(request(never)))
        wait_for(lambda: bob.transfer('never.mkv'), 'the download to be ordered')
        bob.stop()
        check(waiting.exception() is not None or waiting.result() == b'',
              'the engine ends while a request waits')


def main() -> None:
    with Lab() as lab:
        alice = lab.member('alice', 'lab')
        bob = lab.member('bob', 'lab', alice)
        for story in seeks, removal, edit, folder, in_the_way, holder_off:
            story(alice, bob)


run(main)
