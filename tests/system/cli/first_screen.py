#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""README's first screen on two computers, in a wide and in a narrow terminal.
A third member then gets the album from the friend alone. Then the same in two closed homes."""
import filecmp
import os
import re
from pathlib import Path

import meetlib
import netlab
from clientlib import BUILD, HomeLab, Lab, check, engine_of, make_file, run, wait_for
from shelllib import converse, count_words, mock_systemd

README = Path(os.environ.get('srcdir', '.'), 'README.md').read_text(encoding='utf-8')
SHARE, JOIN = re.findall(r'^p2ptui .*?(?= +#)', README, re.M)[:2]
PHOTOS = ['%d.jpg' % n for n in range(15)]


class Person:
    def __init__(self, lab: Lab, host: netlab.Host, columns: int) -> None:
        self.host, self.columns = host, columns
        self.home = lab.path(host.name)
        self.state = self.home + '/.local/state/p2ptui/default'
        os.mkdir(self.home)
        self.environment = dict(
            HOME=self.home, XDG_CONFIG_DIRS=self.home, LOGNAME=host.name, LC_ALL='C.UTF-8',
            TERM='xterm', PATH=os.path.abspath(BUILD) + os.pathsep + os.environ['PATH'],
            P2PTUI_NET_ROUTER='off', P2PTUI_LAN_DISCOVERY='off')

    def type(self, line: str) -> str:
        status, said = converse(self.host.prefix + ['sh', '-c', line], self.home,
                                self.environment, {}, self.columns)
        print('$ %s\n%s' % (line, said))
        check(status == 0, 'it ends well')
        cut = [word[0] for row in said.splitlines() for word in re.finditer(r'\S+', row)
               if word.start() // self.columns != (word.end() - 1) // self.columns
               and 'p2p:' not in word[0]]
        check(not cut, 'no word is cut in two: %s' % cut)
        return said

    def begin(self, line: str, words: int) -> str:
        said = self.type(line)
        check(said.count(']: ') == 1, 'there is one question')
        check(count_words(said) <= words, '%d words are at most %d' % (count_words(said), words))
        check(said.count('reboot') == 1, 'a reboot is mentioned once')
        check(engine_of(self.state), 'p2ptui runs on')
        return said


def command_in(said: str) -> str:
    line, = re.findall(r'^    (p2ptui join .*)', said, re.M)
    return ' '.join(line.split())


def has_album(person: Person, author: Person) -> bool:
    return filecmp.cmpfiles(author.home + '/photos', person.home + '/photos', PHOTOS,
                            shallow=False)[0] == PHOTOS


def play(net: netlab.Net, columns: int) -> None:
    home = net.router('home%d' % columns)
    with HomeLab() as lab:
        ann, bob, eve = (Person(lab, net.host(name + str(columns), behind=home), columns)
                         for name in ('ann', 'bob', 'eve'))
        os.mkdir(ann.home + '/photos')
        for seed, name in enumerate(PHOTOS):
            make_file(ann.home + '/photos/' + name, 100000, seed)
        has_systemd = columns == 80
        if has_systemd:
            ann.environment.update(mock_systemd(ann.home, ann.environment['PATH']))
        said = ann.begin(SHARE, 80)
        check(("autostarts until 'p2ptui host stop'" in ' '.join(said.split()))
              == has_systemd, 'it tells of a tracker that starts with the computer')
        sent = command_in(said)
        check(sent.replace(ann.host.name + '/', '') == JOIN.replace('INVITATION', sent.split()[2]),
              "the message is README's command, with the author's name")
        bob.begin(sent, 50)
        check(has_album(bob, ann), 'the friend has the album')
        check(bob.host.name in ann.type('p2ptui wait photos'), 'the sender learns of it')

        sent = command_in(ann.type('p2ptui invite'))
        ann.type('p2ptui quit')
        wait_for(lambda: not engine_of(ann.state), "the sender's engine to end")
        check('photos' in eve.type(sent), "invite's command joins and lists")
        eve.type('p2ptui get photos')
        check(has_album(eve, ann), 'a third member has it from the friend')
        check('reboot' not in ann.type(SHARE), 'the reboot is not mentioned again')
        check('warning' not in ann.type('p2ptui host stop'), 'her own stop is no loss')
        check(not list(Path(ann.state).glob('*.service')), 'and ends the start at boot')


def play_apart(net: meetlib.Internet) -> None:
    """Nothing is set: the first share is the consent."""
    net.dht().replace_first_nodes()
    with HomeLab() as lab:
        ann, bob = (Person(lab, net.home(name), 80) for name in ('ann', 'bob'))
        for one in ann, bob:
            del one.environment['P2PTUI_NET_ROUTER']
        os.mkdir(ann.home + '/photos')
        for seed, name in enumerate(PHOTOS):
            make_file(ann.home + '/photos/' + name, 10000, seed)
        ann.environment.update(mock_systemd(ann.home, ann.environment['PATH']))
        said = ann.begin(SHARE, 80)
        check("BitTorrent's public DHT" in said and said.count('DHT') == 1 and
              'own network' not in said, 'she is told of the DHT once')
        bob.begin(command_in(said), 60)
        check(has_album(bob, ann), 'the friend in another home has the album')
        ann.type('p2ptui host stop')


def play_with_hidden_names(net: meetlib.Internet) -> None:
    with HomeLab() as lab:
        eve = Person(lab, net.home('eve'), 80)
        del eve.environment['P2PTUI_NET_ROUTER']
        os.mkdir(eve.home + '/photos')
        for name in PHOTOS[0], '.albums', '.picasa.ini', '.ratings', '.tags':
            make_file(eve.home + '/photos/' + name, 1000)
        eve.environment.update(mock_systemd(eve.home, eve.environment['PATH']))
        check('hidden names like .albums' in eve.begin(SHARE, 80), 'she is told of them')
        eve.type('p2ptui host stop')


def play_without_dht(net: netlab.Net) -> None:
    """The most is said: the question names the DHT, which then does not answer."""
    with HomeLab() as lab:
        ann = Person(lab, net.host('ann', behind=net.router('alone')), 80)
        os.mkdir(ann.home + '/photos')
        make_file(ann.home + '/photos/' + PHOTOS[0], 1000)
        ann.environment.update(mock_systemd(ann.home, ann.environment['PATH']))
        del ann.environment['P2PTUI_NET_ROUTER']
        said = ann.begin(SHARE, 80)
        check('public DHT' in said and 'own network' in said, 'she is told of both')
        ann.type('p2ptui host stop')


def main() -> None:
    with netlab.Net() as net:
        for columns in 80, 40:
            play(net, columns)
        play_without_dht(net)
    with meetlib.Internet() as internet:
        play_apart(internet)
        play_with_hidden_names(internet)


run(main)
