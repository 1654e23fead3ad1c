#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""`search` finds files inside folders, here or not, and `get` takes each name as it is printed."""
import os
import re
import shlex
import subprocess

from clientlib import Lab, check, make_file, run, sha256, wait_for
from placelib import fill, tree
from shelllib import Shell, converse

ODD = ['a  b "x" it\'s.odd', 'Caf\u00e9 $HOME *.odd', 'Cafe\u0301s/\u00dcber.odd',
       'back\\slash.odd', 'dot.odd.', 'TWIN.odd', 'twin.odd', '100%25.odd', 'new\nline.odd',
       'deep/er/\u0416\u0443\u043a.odd']


def found(client, text):
    return {row['name']: row for row in client.do('search --inside ' + text)}


def on_terminal(shell, line, columns=200):
    status, text = converse(['sh', '-c', shlex.join(shell.program) + ' ' + line], shell.home,
                            {**shell.environment, 'TERM': 'xterm'}, {}, columns)
    print('$ p2ptui %s\n%s' % (line, text))
    check(status == 0, 'it succeeds')
    return text


def printed_names(shell, text):
    return re.findall(r'^  (.+?)  +[\d.]+ \w*B from ', on_terminal(shell, 'search ' + text), re.M)


def share(lab, client, group, name, sizes):
    top = fill(lab.path('from', client.name, group, name), sizes)
    client.do('share "%s" %s' % (top, group))
    return top


def here_or_not(lab, alice, bob, shell):
    top = share(lab, alice, 'lab', 'Lisbon', {'tram.jpg': 10, 'tower.jpg': 20, 'trams/28.jpg': 30})
    share(lab, alice, 'lab', 'Porto', {'day 1/Tram.jpg': 70000, 'day 1/tram2.jpg': 5, 'wine': 1})
    alice.do('share %s lab' % make_file(lab.path('tram.txt'), 7))
    bob.do('get lab Lisbon')
    sizes = {'tram.txt': (7, 0), 'Lisbon/tram.jpg': (10, 10), 'Lisbon/trams': (30, 30),
             'Porto/day 1/Tram.jpg': (70000, 0), 'Porto/day 1/tram2.jpg': (5, 0)}

    def is_true():
        rows = found(bob, 'TRAM')
        return {name: (row['size'], row['have']) for name, row in rows.items()} == sizes
    check(is_true(), 'items, files and directories are found, and what is here of them')
    check(list(found(bob, 'lisbon/tow')) == ['Lisbon/tower.jpg'], 'a part of a path')
    check(not found(bob, 'tram_jpg'), 'punctuation counts')
    for words in ['search', 'tram'], ['-c', 'search tram']:
        check('Lisbon' not in shell.expect(0, *words).stdout, 'a pipe gets only items')
    check([row['name'] for row in shell.do('search', 'tram')] == ['tram.txt'], 'and so does JSON')
    check('Lisbon' not in on_terminal(shell, '-c "search tram"'), 'and -c on a terminal')
    table = shell.expect(0, 'search', 'tram', '--inside').stdout
    check(table.count('GROUP') == 1 and all(name in table for name in sizes), 'one table has all')
    check(len(printed_names(shell, 'tram')) == len(sizes), 'a terminal needs no option')
    check('No such name' in on_terminal(shell, 'search zebra'), 'and hears of a miss')
    check('To download' in on_terminal(shell, 'search tram') and
          on_terminal(shell, 'search tower').endswith('on this computer\n1 result.\n'),
          'a download is advised only for what is not here')

    tab = [shell.program[0], '--complete', 'p2ptui search --i']
    check(b'--inside' in subprocess.check_output(tab, env=shell.environment), 'Tab knows it')
    check(printed_names(shell, '28 --inside') == ['Lisbon/trams/28.jpg'], 'a number is searched')
    check('~/Lisbon (60 B' in on_terminal(shell, 'get ' + printed_names(shell, 'trams')[0]),
          'the name of a directory works too')

    bob.do('get "Porto/day 1/Tram.jpg"')
    sizes['Porto/day 1/Tram.jpg'] = (70000, 70000)
    check(is_true(), 'of a folder that is partly here')
    bob.stop()
    bob.start()
    check(is_true(), 'also after a start')

    make_file(top + '/tram new.jpg', 3)
    make_file(top + '/trams/28.jpg', 31)
    alice.do('share %s lab' % top)
    sizes.update({'Lisbon/tram new.jpg': (3, 0), 'Lisbon/trams': (31, 0)})
    check(is_true() and found(bob, '28')['Lisbon/trams/28.jpg']['update'],
          'the newest version is searched, and the older copy has what is unchanged')


def names_work(lab, alice, bob, shell):
    carol = lab.member('carol', 'lab', alice)
    alice.do('create_group club')
    bob.do('join_group club')
    alice.do('accept_request club bob')
    tops = [share(lab, alice, 'lab', 'My \u00e9t\u00e9', dict.fromkeys(ODD, 40))]
    for client, group, name in ((alice, 'lab', 'same'), (carol, 'lab', 'same'),
                                (alice, 'club', 'same'), (alice, 'club', 'club'),
                                (alice, 'lab', 'Case'), (alice, 'club', 'case'),
                                (alice, 'lab', 'carol'), (alice, 'lab', '-x')):
        tops.append(share(lab, client, group, name, {'in/f.odd': 40, 'g.odd': 40}))
    for client, group in (carol, 'lab'), (alice, 'club'):
        tops.append(fill(lab.path('single', group), {'g.odd': 40}))
        client.do('share %s/g.odd %s' % (tops[-1], group))
    wanted = {digest for top in tops for digest in tree(top).values()}
    names = printed_names(shell, '.odd')
    check(len(names) == len(wanted), 'each file has a line')
    for name in names:
        before = set(tree(shell.home).values())
        on_terminal(shell, 'get ' + name)
        check(len((set(tree(shell.home).values()) - before) & wanted) == 1, 'it brings one file')
    check({'same (lab)', 'same (club)'} & set(os.listdir(shell.home)),
          "an author's folders of one name lie side by side")
    for text in 'CAF\u00c9 $', 'u\u0308ber', '\u0436\u0423\u041a', 'k\\s':
        check(len(shell.do('search', '--inside', text)) == 1, ascii(text) + ' is found')
    check(len(found(bob, 'uber.odd')) == len(found(bob, 'cafe $')) == 1,
          'accents need not be typed')
    check(found(bob, 'ete') and not bob.do('search ete'), 'for an item too, but only with --inside')
    check(len(found(bob, 'twin.odd')) == 2, 'names that differ only in case')
    check(sha256(tops[0] + '/twin.odd') in tree(shell.home).values(), 'are both here')


def several_words(lab, alice, bob, shell):
    share(lab, alice, 'lab', 'papers', {'a/tax_return_24.pdf': 1, 'return of tax.txt': 1,
                                        'tax_advice.pdf': 1,
                                        '\u0141\u00f3d\u017a C\u0153ur.jpg': 1})
    alice.do('share %s lab' % make_file(lab.path('Return-Tax.zip'), 1))
    loose = {'papers/a/tax_return_24.pdf', 'papers/return of tax.txt', 'Return-Tax.zip'}
    check(set(found(bob, 'tax return')) == loose, 'every word, in any order')
    check([row['name'] for row in bob.do('search tax return')] == ['Return-Tax.zip'],
          'also without --inside')
    check(list(found(bob, 'papers/a 24')) == ['papers/a/tax_return_24.pdf'], 'words of a path')
    check(len(found(bob, 'coeur lodz')) == 1, 'strokes and ligatures need not be typed')

    share(lab, alice, 'lab', 'scans', {'a return tax': 1, 'b tax return': 1})
    alice.do('share "%s" lab' % make_file(lab.path('my tax return'), 2))
    check(set(found(bob, 'tax return')) == loose | {'scans/a return tax', 'scans/b tax return',
                                                    'my tax return'}
          and len(bob.do('search tax return')) == 2, 'a name with the whole text hides no other')
    check(len(printed_names(shell, 'tax return')) == 6, 'a person gets the same')


def interrupted(lab, alice, bob, shell):
    top, source = lab.path('many'), make_file(lab.path('source'), 1)
    os.mkdir(top)
    for number in range(2100):
        os.link(source, '%s/%0200d.many' % (top, number))
    bob.do('share %s lab' % top)
    status, text = converse(['env', '--default-signal', *shell.program, 'search', '.many'],
                            shell.home, shell.environment, {'': '\x03'}, ending=rb'\.many')
    check(status != 0 and 'canceled' in text and '2099.many' not in text,
          'Ctrl-C ends a flood of results')


def without_tracker(lab, alice, bob, shell):
    for name in 'far', 'further':
        share(lab, alice, 'lab', name, {'tram.png': 1})
    bob.do('ls lab')
    alice.stop()
    lab.tracker.stop()
    wait_for(lambda: not bob.do('trackers')[0]['connected'], 'the loss')
    answer = bob.ask('search --inside tram.')
    check('unread_folders' in answer['warnings'] and
          'Lisbon/tram.jpg' in [row['name'] for row in answer['result']],
          'what is here is found, also in an older copy')
    check(re.search(r'warning: [23] folders could not be', on_terminal(shell, 'search tram')),
          'the folders that could not be read are counted')
    bob.stop()
    bob.start()
    check('warning: 3 folders' in on_terminal(shell, 'search tram'),
          'the newer version is among them')


def main():
    for parts in (here_or_not, names_work, interrupted, without_tracker), (several_words,):
        with Lab() as lab:
            alice = lab.member('alice', 'lab')
            bob = lab.member('bob', 'lab', alice)
            shell = Shell(lab, 'bob')
            for part in parts:
                part(lab, alice, bob, shell)


run(main)
