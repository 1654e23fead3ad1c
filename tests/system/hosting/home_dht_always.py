#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""net.dht = always: who gets that mode, and a mapped port that lets nobody in."""
import re
from pathlib import Path

import meetlib
from clientlib import HomeLab, check, make_file, run, wait_for
from pagelib import Computer
from shelllib import converse

FIREWALL = '''table inet firewall { chain input { type filter hook input priority 0; policy drop
  iifname lo accept; ct state established,related accept
}
}'''


def first_share(lab, home, **settings):
    user = Computer(lab, home)
    user.environment.update(settings, LOGNAME=home.name)
    status, said = converse(user.prefix + ['p2ptui', 'share', make_file(user.home / 'one', 1000)],
                            user.home, user.environment, {})
    print(said)
    check(status == 0, home.name + ' shares')
    return user, said


def behind_firewall(net, lab, dht):
    home = net.home('ann', 'open')
    ann, said = first_share(lab, home, P2PTUI_NET_ROUTER='on', P2PTUI_NET_DHT=dht.setting)
    meetlib.nft(home, FIREWALL)
    line = re.search(r'p2p:\S+', said)[0]
    check('public DHT' in said.split(']: ')[0], 'the question names the DHT')
    check(line.startswith('p2p:' + home.public) and '.dht.invalid/' in line and
          'own network' not in said, 'the invitation has the mapped port, then the name')
    ann.run('p2ptui host stop && p2ptui host start')
    check('dht = always,' + dht.setting in (ann.state / 'tracker/p2p-tracker.conf').read_text(),
          'the consent is stored, and her bootstrap nodes still hold')
    wait_for(lambda: ann.result('p2ptui host')['dht'] == 'published', 'her record')

    bob = lab.client('bob', dht.options, net.home('bob'))
    bob.do('join %s bob' % line)
    bob.do('follow friends --into %s/in' % bob.home)
    wait_for(Path(bob.home, 'in/one').exists, 'a file through her firewall')
    home.renumber()
    ann.run('p2ptui share %s friends' % make_file(ann.home / 'two', 1000, 2))
    wait_for(Path(bob.home, 'in/two').exists, 'a file from her new address')
    _, said = converse(bob.prefix + ['p2ptui', '--state-dir', bob.state, 'create_group', 'band'],
                       bob.home, dict(ann.environment, HOME=bob.home), {})
    check("ann's computer hosts band" in said, 'a member learns who hosts his group: ' + said)
    ann.run('p2ptui host stop')


def without_consent(net, lab):
    for name, settings in (('cat', {'P2PTUI_NET_ROUTER': 'off'}),
                           ('dan', {'P2PTUI_NET_ROUTER': 'on', 'P2PTUI_NET_DHT': 'off'})):
        user, said = first_share(lab, net.home(name, 'open'), **settings)
        user.run('p2ptui host stop')
        check('DHT' not in said and user.host.traffic().packets == 0 and
              'always' not in (user.state / 'tracker/p2p-tracker.conf').read_text(),
              'with %s nothing is sent, and no consent is stored' % settings)


def by_advice(net, lab, dht):
    home = net.home('eve', 'open')
    eve = lab.client('eve', ['--set', 'net.router=on'], home)
    check('.dht.invalid' not in meetlib.found(eve) and home.traffic().packets == 0,
          'a script sends nothing')
    dht.silence()
    eve.do(re.search("'(set [^']*)'", eve.do('host')['tip'])[1])
    eve.stop()
    eve.start()
    made = eve.do('invite lab')
    check('.dht.invalid' in made['line'] and 'limit' not in made and 'tip' not in eve.do('host'),
          "after the advice of 'host' there is a name, and a silent DHT is no limit")


def main():
    with meetlib.Internet() as net, HomeLab() as lab:
        dht = net.dht()
        dht.replace_first_nodes()
        behind_firewall(net, lab, dht)
        without_consent(net, lab)
        by_advice(net, lab, dht)


run(main)
