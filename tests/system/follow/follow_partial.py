#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The answer of `follow` names partial copies, and originals that its selection ignores."""
import re
import shlex

from backloglib import run_parts
from clientlib import Client, Lab, check, run, wait_for
from placelib import fill, listed, tree
from statuslib import entries, shell

ALBUM = {'a.jpg': 10, 'b.jpg': 11, 'day/c.raw': 12}


def publish(lab: Lab, anna: Client, bob: Client, name: str, sizes: dict[str, int]) -> None:
    top = fill(lab.path(name), sizes)
    version = anna.do('upload_file %s club' % shlex.quote(top))[0]['hash']
    wait_for(lambda: version in [row['hash'] for row in listed(bob).values()], 'the version')


def said(client: Client, line: str) -> str:
    done = shell(client, 'p2ptui ' + line)
    check(done.returncode == 0, '%s: %s' % (line, done.stderr))
    return done.stdout + done.stderr


def partial(lab: Lab, anna: Client, bob: Client) -> None:
    for name, selection, rule, count in (
            ('peeked at', "--only 'a.*'", "'peeked at'", 1),
            ('typed', "--exclude '*.raw'", 'typed', 2),
            ('once', "--only '*.raw'", 'once --once', 1),
            ('in group', '--only day', '', 1)):
        copy = '%s/%s' % (bob.home, name)
        publish(lab, anna, bob, name, ALBUM)
        bob.do('download_file club %s %s' % (shlex.quote(name), selection))
        before = tree(copy)
        text = said(bob, 'follow club ' + rule)
        check('%d of 3 files' % count in text and name in text, 'the answer counts: ' + text)
        check(tree(copy) == before, 'the selection stays')
        publish(lab, anna, bob, name, {'new.txt': 1})
        said(bob, re.search(r'To get all: (get .*)', text)[1])
        check(tree(copy) == tree(lab.path(name)), 'the advice brings all, also of a new version')
        check(' of ' not in said(bob, 'follow club ' + rule), 'a complete copy is not named')
    publish(lab, anna, bob, 'peeked at', {'later/d.jpg': 1})
    wait_for(lambda: tree(bob.home + '/peeked at') == tree(lab.path('peeked at')), 'later files')


def selected_by_rule(lab: Lab, anna: Client, bob: Client) -> None:
    """What the rule itself leaves out is no surprise, and the advice keeps it out."""
    publish(lab, anna, bob, 'album', ALBUM)
    bob.do("download_file club album --only 'a.*'")
    text = said(bob, "follow club album --exclude '*.raw'")
    said(bob, re.search(r'To get all: (get .*)', text)[1])
    check(set(tree(bob.home + '/album')) == {'a.jpg', 'b.jpg'}, 'the exclusion stays')
    for words in '', '--only a.jpg', "--only '' --exclude ''":
        check('partial_copy' not in bob.ask('follow club album ' + words).get('warnings', ()),
              'no warning for a rule with ' + words)


def status_tells(lab: Lab, anna: Client, bob: Client) -> None:
    for name in 'album', 'by rule', 'unfollowed':
        publish(lab, anna, bob, name, ALBUM)
        bob.do("download_file club '%s' --only '*.jpg'" % name)
    bob.do("follow club 'by rule' --only a.jpg")
    bob.do('follow club album')
    note, = wait_for(lambda: entries(bob, 'behind', 'partial_copy'), 'the note')
    check(note['name'] == 'album' and not note['problem'], 'only for the rule that wants all')
    said(bob, note['command'])
    check(tree(bob.home + '/album') == tree(lab.path('album')), 'its command brings the rest')
    wait_for(lambda: not entries(bob, 'behind', 'partial_copy'), 'the end of the note')


def looked_at(lab: Lab, anna: Client, bob: Client) -> None:
    for name, rule in ('named', 'named'), ('once', 'once --once'), ('in group', ''):
        publish(lab, anna, bob, name, ALBUM)
        bob.do("download_file club '%s' --only a.jpg --only day/c.raw" % name)
        check(' of ' not in said(bob, 'follow club ' + rule), 'single files are no selection')
        wait_for(lambda: tree(bob.home + '/' + name) == tree(lab.path(name)), 'all of ' + name)


def originals(lab: Lab, anna: Client, bob: Client) -> None:
    for name in 'home', 'work':
        publish(lab, anna, bob, name, ALBUM)
    publish(lab, bob, anna, 'theirs', ALBUM)
    for line in ('home --exclude day', "work --only '*.jpg'", 'home --once --exclude day',
                 'home --exclude day --into ' + lab.path('elsewhere')):
        check(lab.path(line.split()[0]) in anna.refused('follow club ' + line, 'invalid'),
              'the refusal names the original: ' + line)
    check(not anna.do('follows'), 'a refused rule is not stored')
    for line, named in (('--exclude day', ['home', 'work']),
                        ('theirs --exclude day', []), ("home --exclude ''", [])):
        text = said(anna, 'follow club ' + line)
        check(('deletes it for everybody' in text) == bool(named), '%s: %s' % (line, text))
        check(all(lab.path(name) in text for name in named), 'it names the originals: ' + text)
        check('No file matches' not in text, 'the words do match: ' + text)
    check('original_not_selected' in anna.ask('follow club work')['warnings'],
          'a selection that the rule inherits')
    for rule in '', 'theirs':
        check("No file matches --exclude 'dya'" in said(anna, 'follow club --exclude dya ' + rule),
              'a mistyped word is named beside an original')


run(lambda: run_parts(partial, status_tells, looked_at, selected_by_rule, originals))
