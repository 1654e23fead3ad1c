#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""restart keeps the tracker's options, stop forgets them, and a bare status finds it."""
from clientlib import check, run
from releaselib import release_build
from userlib import new_user


def ports(user):
    return sorted(line.split()[3] for line in user.run('ss -Hltn').splitlines())


def restarts(user, program):
    user.write('my conf', 'http = off\n')
    user.run(program + ' start --listen=127.0.0.1:7000 --relay 1M --config "my conf"')
    said = user.run('p2p-tracker restart')
    check(all('keeping --' + word in said
              for word in ('listen 127.0.0.1:7000', 'relay 1M', 'config')), 'it prints them')
    check(ports(user) == ['127.0.0.1:7000'], 'and keeps them')
    check('role: alone' in user.run('p2p-tracker status'), 'status needs no HTTP')
    said = user.run('cd / && p2p-tracker restart --listen 127.0.0.1:7001 2>/dev/null')
    check(said.startswith('p2p:') and said.count('\n') == 1, 'the output is the line alone')
    check(user.run('p2p-tracker restart --quiet') == '', '--quiet')
    check(ports(user) == ['127.0.0.1:7001'], 'an option that is given anew is kept from then on')
    user.write('my conf', 'http = nonsense\n')
    user.run('p2p-tracker restart', 2)
    check(ports(user) == ['127.0.0.1:7001'], 'a mistake leaves it running')
    user.run('p2p-tracker stop')
    user.run('p2p-tracker status', 1)
    check('keeping' not in user.run('p2p-tracker restart'), 'stop forgets them')
    user.run('p2p-tracker stop')
    user.start(program + ' 7002 --http 7003').says('its line is')
    user.run('p2p-tracker restart')
    check([p[-4:] for p in ports(user)] == ['7002', '7003'], 'also those of the foreground')
    user.run('p2p-tracker stop')


def takes_new_config(user):
    user.write('first', 'listen = 7010\n')
    user.write('second', 'Listen = 7011\n')
    user.run('p2p-tracker start --sandbox --config first --listen 7000 --http 7001')
    user.run('ln -s first same; p2p-tracker restart --config same')
    check([p[-4:] for p in ports(user)] == ['7000', '7001'], 'options win over the same file')
    said = user.run('p2p-tracker restart --config second')
    check([p[-4:] for p in ports(user)] == ['7011', '7001'], 'a new file wins with its keys')
    check('keeping --sandbox' in said and 'keeping --listen' not in said, '--sandbox stays')
    user.run('p2p-tracker stop')


def unknown_options(user):
    user.run('p2p-tracker start --data-dir own --listen 7020 --http off && rm own/options')
    check("'stop', then 'start'" in user.run('p2p-tracker restart --data-dir own', 1),
          'restart does not drop options that were not saved')
    check([p[-4:] for p in ports(user)] == ['7020'], 'and leaves it running')
    user.run('p2p-tracker stop --data-dir own && '
             'p2p-tracker start --data-dir own --listen 7020 --http off && '
             'p2p-tracker restart --data-dir own && p2p-tracker stop --data-dir own')


def main():
    old = release_build()
    with new_user() as user:
        user.run('p2ptui -c "host start"')
        check('role: alone' in user.run('p2p-tracker status'), 'status finds a hosted tracker')
        user.run('p2ptui -c "host stop"')
        restarts(user, 'p2p-tracker')
        restarts(user, old + '/p2p-tracker')
        takes_new_config(user)
        unknown_options(user)
        crashed = user.start('p2p-tracker --listen 127.0.0.1:7004 --http off')
        crashed.says('its line is')
        crashed.kill()
        user.run('p2p-tracker restart')
        check(ports(user) == ['127.0.0.1:7004'], 'the options outlast a crash')


run(main)
