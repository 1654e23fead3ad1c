#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A guest's search finds what the link's pages list, and nothing else."""
import os
import re
from pathlib import Path
from urllib.parse import quote, quote_plus

from backloglib import run_parts
from clientlib import Client, Lab, check, run, wait_for
from linklib import BROWSER, get, rows, write
from placelib import listed

ODD = '50% "sure" <b> #1 a+b?.txt'
FILES = ['top.txt', 'private/salary.txt', 'public2/twin.txt', 'public/Übergabe 2024.txt',
         'public/2017/budget/plan.txt', 'public/2018/budget/plan.txt', 'public/2018/draft.raw',
         'public/x\\y./' + ODD, 'public/' + os.fsdecode(b'Gr\xfc\xdfe/caf\xe9.txt')]


def found(url: str, text: str) -> list[str]:
    return rows(url + '?q=' + quote_plus(text))


def walk(url: str) -> list[str]:
    """All that the pages at and below `url` list."""
    names = rows(url)
    return names + [name + below for name in names if name.endswith('/')
                    for below in walk(url + quote(name))]


def check_same_as_pages(url: str, what: str) -> None:
    """Every name here has one of these characters."""
    check({path for text in '.aeiou2x' for path in found(url, text)} == set(walk(url)),
          'searches and pages have the same names: ' + what)


def share(lab: Lab, anna: Client) -> Path:
    top = Path(lab.path('club'))
    for path in FILES:
        write(top / path, 'text')
    for folder in top, top / 'public':
        write(folder / '.p2pignore', 'secret.txt\n')
        write(folder / 'secret.txt', 'text')
    anna.do('upload_file %s club' % top)
    return top


def matching(lab: Lab, anna: Client, bob: Client) -> None:
    share(lab, anna)
    url = anna.do('link club club/public --local')['url']
    for text, paths in [('UBERGABE', ['Übergabe 2024.txt']),
                        (' 2024  U\u0308ber ', ['Übergabe 2024.txt']),
                        ('plan 2017', ['2017/budget/plan.txt']),
                        ('2018/budget', ['2018/budget/']),
                        ('cafe', ['Grüße/café.txt']), (ODD, ['x\\y./' + ODD]),
                        ('salary', []), ('twin', []), ('../top', []), ('public', []),
                        ('secret', []), ('p2pignore', []), ('*salary*', []),
                        ('*.raw', ['2018/draft.raw']), ('über*24', ['Übergabe 2024.txt'])]:
        check(found(url, text) == paths, '%a finds %a' % (text, paths))
        check(all(get(url + quote(path)).status == 200 for path in paths), 'and that opens')
    check(found(url + '2018/', 'plan') == ['budget/plan.txt'], 'a subfolder searches below itself')
    check(found(url, ' ') == rows(url), 'no word gives the folder')
    page = get(url + '?q=' + quote_plus('"><script>x</script>\r\nX: y'), BROWSER)
    check(b'<script' not in page.body and b'&#34;&#62;&#60;script' in page.body, 'text stays text')
    for text, status in [(quote('界' * 255), 200), ('a' * 256, 400), ('a+' * 32, 200),
                         ('a+' * 33, 400), ('a%00', 400), ('%zz', 400), ('%ff', 200)]:
        check(get(url + '?q=' + text).status == status, '%d for %.20s' % (status, text))
    one = anna.do('link club club/top.txt --local')['url']
    check(get(one[:one.rindex('/') + 1] + '?q=txt', BROWSER).body == b'text',
          'a link to one file has no search')


def omissions(lab: Lab, anna: Client, bob: Client) -> None:
    top = share(lab, anna)
    single = write(Path(lab.path('single.txt')), 'text')
    os.utime(single, (1000036800, 1000036800))
    anna.do('upload_file %s club' % single)
    item, group = (anna.do('link club %s --local' % name)['url'] for name in ('club', ''))
    anna.do('upload_file %s club' % write(Path(lab.path('later.txt')), 'text'))
    check_same_as_pages(item, 'an item')
    check_same_as_pages(group, 'a group')
    check(found(group, 'txt single') == ['single.txt'] and not found(group, 'later')
          and found(group, 'salary') == ['club/private/salary.txt'], "a group's items are searched")
    check(re.findall(rb'<time>[^<]*(\d{4})<', get(group).body) == [b'2001'],
          "a group's page has a file's own date, and never the day of sharing")

    wait_for(lambda: 'club' in listed(bob), 'the item')
    bob.do("download_file club club --exclude '*.raw'")
    copy = bob.do('link club club --local')['url']
    check(found(item, 'draft') and not found(copy, 'draft'), 'an excluded file is not found')
    check_same_as_pages(copy, 'a copy with an exclusion')

    write(top / 'private/salary.txt', 'edited')
    check(get(item + 'private/salary.txt').status == 503, 'an edit is noticed')
    wait_for(lambda: 'private/' not in rows(item), 'the page to omit the edited file')
    check(not found(item, 'salary') and not found(group, 'salary'), 'so does the search')
    check_same_as_pages(group, 'after an edit')


def many(lab: Lab, anna: Client, bob: Client) -> None:
    for name in ['a/%d z' % n for n in range(600)] + ['b/z']:
        write(Path(lab.path('many', name)), '')
    anna.do('upload_file %s club' % lab.path('many'))
    url = anna.do('link club many --local')['url']
    paths = found(url, 'z')
    check(len(paths) == 500 and paths[0] == 'b/z', 'the exact name leads the first 500 matches')
    check(re.search(b'Found: 601.*Only 500 are shown', get(url + '?q=z').body), 'the page says so')


run(lambda: run_parts(matching, omissions, many))
