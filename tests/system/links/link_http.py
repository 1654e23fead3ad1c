#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""What a guest gets by a link, and what he does not."""
import io
import os
import re
import shutil
import subprocess
import time
import zipfile
from pathlib import Path
from urllib.parse import quote

from clientlib import Client, Lab, check, make_file, run, skip_part, wait_for
from linklib import BROWSER, begin, crowd, get, rest_of

M = 1 << 20
ODD = 'Grüße "<b>" 100%\\.txt'
TREE = {'top.txt': b'top', 'empty': b'', 'in/a.jpg': b'a' * 70000, 'in/' + ODD: b'odd',
        'in/deep/page.html': b'<script>1</script>', 'in/deep/logo.svg': b'<svg/>',
        'inner/secret': b'secret'}


def unzip(url: str, system: str = 'Linux') -> dict[str, bytes]:
    packed = get(url + '?zip', {'User-Agent': 'Mozilla/5.0 (%s)' % system}).body
    with zipfile.ZipFile(io.BytesIO(packed)) as z:
        return {name: z.read(name) for name in z.namelist()}


def one_file(lab: Lab, alice: Client, film: bytes) -> None:
    url = alice.do('link club film.mp4')['url']
    whole = get(url)
    check(whole.body == film and whole.fields['content-type'] == 'video/mp4', 'a link is its file')
    check(whole.fields['last-modified'] == 'Sun, 09 Sep 2001 01:46:40 GMT', 'with its date')
    check(get(url, method='HEAD') == whole._replace(body=b''), 'HEAD has the same fields')
    tag, date = whole.fields['etag'], whole.fields['last-modified']
    earlier = date.replace('2001', '2000')
    for fields, status, body in [({'Range': 'bytes=1000000-3000000'}, 206, film[1000000:3000001]),
                                 ({'Range': 'bytes=-5', 'If-Range': tag}, 206, film[-5:]),
                                 ({'Range': 'bytes=-5', 'If-Range': '"old"'}, 200, film),
                                 ({'Range': 'bytes=%d-' % len(film)}, 416, b''),
                                 ({'If-Modified-Since': date}, 304, b''),
                                 ({'If-Modified-Since': earlier}, 200, film),
                                 ({'If-Unmodified-Since': earlier}, 412, b''),
                                 ({'If-None-Match': tag}, 304, b'')]:
        got = get(url, fields)
        check((got.status, got.body) == (status, body), '%d for %s' % (status, fields))
    check(get(url + '?download').fields['content-disposition'].startswith('attachment'),
          'it can be saved instead of played')
    if not shutil.which('curl'):
        return skip_part('no curl')
    part = Path(lab.path('part'))
    part.write_bytes(film[:1234567])
    size = subprocess.check_output(['curl', '-fsSk', '--noproxy', '*', '-C', '-', '-o', str(part),
                                    '-w', '%{size_download}', url])
    check(part.read_bytes() == film and int(size) == len(film) - 1234567, 'curl resumes')


def player(alice: Client, film: bytes) -> None:
    url = alice.do('link club film.mp4')['url']
    page = get(url, BROWSER)
    check(page.fields['content-type'].startswith('text/html') and b'<video' in page.body
          and b'href="?download"' in page.body and 'Accept,' in page.fields['vary'],
          'a browser gets a player, and a way to download')
    for query, fields in [('?play', BROWSER), ('?download', BROWSER),
                          ('', {**BROWSER, 'Range': 'bytes=0-'}),
                          ('', {'Accept': 'text/html, */*'}),
                          ('', {'Accept': 'application/xhtml+xml;q=0, */*'})]:
        check(get(url + query, fields).body == film, 'the film for "%s" %s' % (query, fields))
    policy = get(url, method='HEAD').fields['content-security-policy']
    check(policy.startswith("sandbox allow-same-origin allow-scripts; default-src 'none';")
          and 'script-src' not in policy, "WebKit's player may run, and no other script")


def folders(alice: Client) -> None:
    url = alice.do('link club tree/in')['url']
    check(quote(ODD).lower() in get(url).body.decode().lower(), 'a page has true names')
    for path, body in TREE.items():
        if path.startswith('in/'):
            got = get(url + quote(path[3:]), BROWSER)
            check(got.body == body and got.fields['x-content-type-options'] == 'nosniff'
                  and got.fields['referrer-policy'] == 'no-referrer'
                  and got.fields['content-security-policy'].startswith('sandbox')
                  and 'allow-scripts' not in got.fields['content-security-policy']
                  and got.fields['content-disposition'].startswith('attachment')
                  == ('deep' in path), path)
    check(get(url + './a.jpg').body == TREE['in/a.jpg'], 'a path may begin with ./')
    check(get(url + 'deep').fields['location'] == './deep/', 'a folder gets its slash')
    for path in ('../top.txt', '%2e%2e/inner/secret', '..%2Finner/secret', '/top.txt',
                 'top.txt', 'a.jpg/', 'out', 'out/secret', '../?zip'):
        check(get(url + path).status == 404, 'nothing at ' + path)
    check(unzip(url + 'deep/') == {'deep/page.html': TREE['in/deep/page.html'],
                                   'deep/logo.svg': b'<svg/>', 'deep/void/': b''},
          'the ZIP of a sub-folder')
    url = alice.do('link club tree/in/a.jpg')['url']
    check(get(url).body == TREE['in/a.jpg']
          and get(url.replace('a.jpg', quote(ODD))).status == 404, 'a file has no neighbours')


def group(lab: Lab, alice: Client, bob: Client, film: bytes) -> None:
    Path(bob.home, 'top.txt').write_bytes(b'of bob')
    Path(alice.home, 'top.txt').write_bytes(b'of alice')
    bob.do('upload_file %s/top.txt club' % bob.home)
    alice.do('download_file club top.txt ' + lab.dir)
    alice.do('upload_file %s/top.txt club' % alice.home)
    url = alice.do('link club')['url']
    bob.do('upload_file %s club' % make_file(lab.path('later'), 10))
    wait_for(lambda: len(alice.do('list_files club')) == 5, 'the new item')
    files = unzip(url)
    twins = {body: name for name, body in files.items() if name.startswith('top (')}
    check(files['film.mp4'] == film and files['tree/empty'] == b''
          and sorted(files.values()) == sorted([film, b'', b'of bob', b'of alice',
                                                *TREE.values()]), "the group's ZIP")
    check([get(url + quote(name)).body for name in twins.values()] == list(twins)
          and twins == {b'of bob': 'top (bob).txt', b'of alice': 'top (alice).txt'},
          'two items of one name are told apart')
    alice.do('link club bob/top.txt')
    check(alice.do('links')[-1]['name'] == 'bob/top.txt', 'also by links')
    check(b'later' not in get(url).body and get(url + 'later').status == 404,
          'what is added later is not covered')
    check(get(url + 'tree/inner/secret').body == b'secret', 'a file in a folder of the group')


def names(lab: Lab, alice: Client) -> None:
    alice.do('create_group names')
    latin = os.fsdecode('Grüße.txt'.encode('latin-1'))
    os.makedirs(lab.path('old/twins'))
    for path in ('a.txt', 'A.txt', latin, 'old/' + latin, 'old/twins/' + latin,
                 'old/twins/Grüße.txt'):
        Path(lab.path(path)).write_bytes(os.fsencode(path))
    for name in 'a.txt', 'A.txt', 'Grüße.txt', 'old':
        alice.do('upload_file %s names' % lab.path(name))
    url = alice.do('link names')['url']
    files = unzip(url)
    check(len({name.lower() for name in files}) == 6, 'no names of a ZIP differ only in case')
    check({'Grüße.txt', 'old/Grüße.txt', 'old/twins/Gr%FC%DFe.txt'} < set(files),
          'Latin-1 is readable, unless a neighbour has that name')
    check(all(get(url + quote(name)).body == body for name, body in files.items()),
          'the pages know the same names')
    url = alice.do('link names Grüße.txt')['url']
    check(url.endswith(quote('Grüße.txt'))
          and quote('Grüße.txt') in get(url).fields['content-disposition'], 'and so does a file')


def spoiled(lab: Lab, alice: Client) -> None:
    url, folder = alice.do('link names')['url'], alice.do('link names old')['url']
    Path(lab.path('old/twins/Grüße.txt')).write_bytes(b'edited')
    check([get(folder + '?zip').status for _ in range(2)] == [503] * 2,
          'a ZIP that cannot be whole is refused')
    Path(lab.path('A.txt')).write_bytes(b'edited too')
    check(get(url + '?zip').status in (200, 503), "so is a group's, or it is whole")
    wait_for(lambda: b'the ZIP: 2' in get(url, BROWSER).body, 'the page to say what it leaves out')
    check(sorted(unzip(url).values()) == ['Grüße.txt'.encode('latin-1'), b'a.txt'],
          'the plain ZIP has the whole items')
    check(get(url).body.count(b'class="row"') == 4, "a program's list has all items")
    reason = [row['reason'] for row in alice.do('links') if row['group'] == 'names'][0]
    check(reason.startswith(('old: ', 'A.txt: ')), 'links names one that is left out')


def share_folder(lab: Lab, alice: Client, name: str, files: dict[str, bytes],
                 group: str = 'names') -> str:
    for path, body in files.items():
        Path(lab.path(name, path)).parent.mkdir(parents=True, exist_ok=True)
        Path(lab.path(name, path)).write_bytes(body)
    alice.do('upload_file %s %s' % (lab.path(name), group))
    return str(alice.do('link %s %s' % (group, name))['url'])


def edited(lab: Lab, alice: Client) -> None:
    alice.do('create_group drafts')
    url = share_folder(lab, alice, 'draft', dict.fromkeys(['a', 'b', 'c', 'in/d'], b'one'),
                       'drafts')
    top = alice.do('link drafts')['url']
    Path(lab.path('draft/a')).write_bytes(b'two')
    Path(lab.path('draft/c')).write_bytes(b'one more')
    os.remove(lab.path('draft/in/d'))
    check(get(url + 'a').status == 503, 'an edited file is refused')
    for when in 'at once', 'after a restart':
        wait_for(lambda: b'the ZIP: 3' in get(top, BROWSER).body, "the group's page to count them")
        for folder in url, top + 'draft/':
            check(sorted(re.findall(b'class="row" href="./([^"]*)"', get(folder).body))
                  == [b'a', b'b', b'c', b'in/'] and get(folder + 'a').status == 503,
                  'a program gets the whole list, and an error for the file')
        page = get(url, BROWSER).body
        check(re.findall(b'class="row" href="./([^"]*)"', page) == [b'b']
              and b'the ZIP: 3' in page and b'"./?zip=available"' in page
              and get(url + 'b').body == b'one', 'only changed files leave a page, ' + when)
        for link in url, top:
            with zipfile.ZipFile(io.BytesIO(get(link + '?zip=available').body)) as z:
                check(z.namelist() == ['draft/b'], 'and its ZIP')
        alice.stop()
        alice.start()
        wait_for(lambda: alice.fresh('list_files drafts')['ok'], 'the tracker')


def windows(lab: Lab, alice: Client) -> None:
    made = {'10:15.wav': '10%3A15.wav', '10%3A15.wav': '10%253A15.wav', '5% a%20b%': '5% a%20b%',
            'why?/"<*|>"': 'why%3F/%22%3C%2A%7C%3E%22', 'aux.c': 'aux_.c', 'aux_.c': 'aux__.c',
            'Com1/NUL .tar.gz': 'Com1_/NUL_ .tar.gz', 'LPT²': 'LPT²_', 'com10': 'com10',
            'con amore.mp3': 'con amore.mp3', 'Grüße': 'Grüße'}
    files = {path: path.encode() for path in [*made, '?' * 200 + '.txt']}
    url = share_folder(lab, alice, 'prn', files)
    check(unzip(url) == {'prn/' + path: body for path, body in files.items()},
          'a ZIP has the true names')
    got = {body.decode(): path for path, body in unzip(url, 'Windows NT 10.0').items()}
    long = got.pop('?' * 200 + '.txt')
    check(got == {path: 'prn_/' + name for path, name in made.items()}
          and len(long) < 255 and '?' not in long and long.endswith('.txt'),
          'but for Windows, names that it can make')


def charsets(lab: Lab, alice: Client) -> None:
    files = {'new.txt': '日本'.encode() * 50000, 'old.txt': 'Café'.encode('latin-1'),
             'wide.txt': 'Grüße'.encode('utf-16')}
    url = share_folder(lab, alice, 'texts', files)
    check([get(url + name).fields['content-type'] for name in files]
          == ['text/plain; charset=utf-8', 'text/plain', 'text/plain'],
          'only UTF-8 is declared as UTF-8')


def long_list(lab: Lab, alice: Client) -> None:
    names = [str(i) for i in range(2000)]
    url = share_folder(lab, alice, 'many', dict.fromkeys(names, b''))

    def rows(page: bytes) -> list[str]:
        return re.findall('class="row" href="./([^"]*)"', page.decode())
    whole = get(url, {'Accept': '*/*'})
    check(rows(whole.body) == names and b'?page=' not in whole.body
          and whole.body.endswith(b'</html>\n'), 'a program gets the whole list at once')
    check(get(url, method='HEAD') == whole._replace(body=b''), 'HEAD knows its length')
    check(rows(get(url, BROWSER).body) == names[:500], 'a browser gets a page of it')
    check(rows(get(url + '?page=2').body) == names[500:1000], 'as does whoever asks for one')


def versions(lab: Lab, alice: Client, film: bytes) -> None:
    """The guests read nothing meanwhile, and the film is more than sockets hold."""
    files = {'film.mp4': film, 'z.txt': b'last'}
    alice.do('create_group trips')
    url = share_folder(lab, alice, 'trip', files, 'trips')

    def publish(name: str, body: bytes, piece_size: str = '') -> None:
        Path(lab.path('trip', name)).write_bytes(body)
        alice.do('upload_file %s trips %s' % (lab.path('trip'), piece_size))
        wait_for(lambda: get(url + name).body == body, 'the version with ' + name)

    playing = begin(url + 'film.mp4', {'Range': 'bytes=5-'})
    zips = [begin(one + '?zip') for one in (url, alice.do('link trips')['url'])]
    publish('a.jpg', b'new')
    publish('b.jpg', b'newer', '1M')
    check(rest_of(playing) == film[5:], 'new versions cut no unchanged file')
    for one in zips:
        with zipfile.ZipFile(io.BytesIO(rest_of(one))) as z:
            check({name[5:]: z.read(name) for name in z.namelist()} == files, 'nor a ZIP of such')
    playing, packed = begin(url + 'film.mp4'), begin(url + '?zip')
    publish('z.txt', b'LAST')
    check(rest_of(playing) == film, "a neighbour's edit does not cut a file")
    check(len(rest_of(packed)) < int(packed.headers['Content-Length']),
          'but a ZIP that has yet to send it')


def limited(alice: Client, film: bytes) -> None:
    made = alice.do('link club film.mp4')
    alice.do('limit up 200K')
    start = time.monotonic()
    guests = [begin(made['url'], {'Range': 'bytes=0-204799'}) for _ in range(3)]
    check([rest_of(one) for one in guests] == [film[:204800]] * 3
          and time.monotonic() - start > 2, 'guests share one speed limit')
    wait_for(lambda: any(row['id'] == made['id'] and row['sent'] == 3 * 204800
                         for row in alice.do('links')), "the link's count")
    check('(links)' in str(alice.do('traffic')), 'traffic counts them')
    running = begin(made['url'])
    alice.do('unlink club ' + made['id'])
    check(len(rest_of(running)) < len(film), 'unlink cuts what is being sent')
    wrong = made['url'].split('/')
    wrong[3] = '0' * len(wrong[3])
    check(get(made['url']) == get('/'.join(wrong)) == get('/'.join(wrong[:3]) + '/')
          and get(made['url']).status == 404, 'ended and wrong links look alike')
    running = begin(alice.do('link club film.mp4')['url'])
    alice.do('limit up none')
    check(rest_of(running) == film, 'a new limit holds for running responses')


def crowded(lab: Lab, alice: Client, bob: Client, film: bytes) -> None:
    url = alice.do('link club film.mp4')['url']
    held = crowd(url, 500)
    check(get(url).body == film, 'a guest is served beside 500 idle and slow ones')
    bob.do('download_file club film.mp4')
    check(Path(bob.home, 'film.mp4').read_bytes() == film, 'and so is a member')
    alice.stop()
    lab.tracker.stop()
    alice.start()
    alice.do('links')
    check(get(url).body == film, 'the link outlasts a restart, and needs no tracker')
    lab.tracker.start()
    wait_for(lambda: all(one.fresh('list_files club')['ok'] for one in (alice, bob)), 'the tracker')
    for one in held:
        one.close()


def endings(lab: Lab, alice: Client, bob: Client, film: bytes) -> None:
    url = bob.do('link club film.mp4')['url']
    bob.do('limit up 100K')
    running = begin(url)
    bob.do('stop_share club film.mp4')
    check(len(rest_of(running)) < len(film) and get(url).status == 404, 'stopping ends it')
    bob.do('resume club film.mp4')
    wait_for(lambda: get(url, {'Range': 'bytes=0-9'}).body == film[:10], 'the link again')
    running = begin(url)
    alice.do('remove_member club bob')
    check(len(rest_of(running)) < len(film), "its maker's removal cuts it")

    url = alice.do('link club tree')['url']
    before = get(url + 'top.txt')
    Path(lab.path('tree/top.txt')).write_bytes(b'second')
    alice.do('upload_file %s club' % lab.path('tree'))
    wait_for(lambda: get(url + 'top.txt').body == b'second', 'the newest version')
    check(get(url + 'top.txt', {'Range': 'bytes=2-', 'If-Range': before.fields['etag']}).body
          == b'second', 'no download goes on with the bytes of another version')
    alice.do('unshare club tree')
    check(get(url + 'top.txt').status == 404, 'what is withdrawn is gone')

    url = alice.do('link club film.mp4')['url']
    running = begin(url)
    with open(lab.path('film.mp4'), 'r+b') as f:
        f.seek(len(film) - 100)
        f.write(b'edited')
    got = rest_of(running)
    check(film.startswith(got) and len(got) < len(film), 'an edit cuts the response')
    check(get(url, {'Range': 'bytes=-100'}).status in (404, 503), 'and its bytes do not leave')


def main() -> None:
    with Lab() as lab:
        alice = lab.member('alice', 'club')
        bob = lab.member('bob', 'club', alice)
        film = Path(make_file(lab.path('film.mp4'), 24 * M + 7)).read_bytes()
        os.utime(lab.path('film.mp4'), (10**9, 10**9))
        os.makedirs(lab.path('tree/in/deep/void'))
        os.makedirs(lab.path('tree/inner'))
        os.symlink('../inner', lab.path('tree/in/out'))
        for path, body in TREE.items():
            Path(lab.path('tree', path)).write_bytes(body)
        for name in ('film.mp4', 'tree'):
            alice.do('upload_file %s club' % lab.path(name))
        one_file(lab, alice, film)
        player(alice, film)
        folders(alice)
        group(lab, alice, bob, film)
        names(lab, alice)
        spoiled(lab, alice)
        edited(lab, alice)
        windows(lab, alice)
        charsets(lab, alice)
        long_list(lab, alice)
        versions(lab, alice, film)
        limited(alice, film)
        crowded(lab, alice, bob, film)
        endings(lab, alice, bob, film)


run(main)
