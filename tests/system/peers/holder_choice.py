#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Who is asked when several hold a file: an idle holder before one whose upload another
file uses up, an idle server beside a member on a slow line, and a member before a server that
is no faster."""
import os
import re
import subprocess

from clientlib import BUILD, Lab, check, make_file, run, sha256, wait_for
from limitlib import M, begin, share


def busy_holder(busy, idle, me, other):
    share(busy, 'wanted', 64 * M)
    share(busy, 'big', 64 * M)
    idle.do('download_file lab wanted')
    busy.do('limit up 500K')
    me.do('limit down 400K')
    begin(other, 'big')
    begin(me, 'wanted')

    def peers(field):
        return {'busy': 0, 'idle': 0,
                **{row['user']: row[field] for row in me.do('peers lab wanted')}}
    wait_for(lambda: peers('load')['busy'] >= 30 and peers('total_down')['idle'],
             'another file to count as load')
    check(peers('load')['idle'] == 0, 'my own requests are no load')
    table = subprocess.check_output(
        [BUILD + '/p2ptui', '--config', me.lab.config, '--state-dir', me.state,
         '-c', 'peers lab wanted'], text=True, env=dict(os.environ, LC_ALL='C'))
    check(re.search(r'Load\n(.*\n)?idle .* 0%$', table, re.M | re.I),
          'the last column has it:\n' + table)
    before = peers('total_down')
    wait_for(lambda: peers('total_down')['idle'] > before['idle'] + M, 'the idle one to send')
    given = peers('total_down')['busy'] - before['busy']
    check(given < M // 2, 'meanwhile the busy one sent %d bytes' % given)
    other.do('pause lab big')
    me.do('pause lab wanted')
    me.do('limit down none')


def idle_server(lab, server, friend, me):
    os.mkdir(lab.path('served'))
    source = make_file(lab.path('served', 'film'), 8 * M)
    server.do('serve %s lab' % lab.path('served'))
    friend.do('download_file lab film')
    friend.do('limit up 256K')
    me.do('download_file lab film')
    check(sha256(me.home + '/film') == sha256(source), 'the copy is equal')
    given = friend.transfer('film')['total_up']
    check(given < 6 * M, 'the server has joined a slow friend, who sent %d bytes' % given)


def equal_member(lab, server, friend, me):
    make_file(lab.path('served', 'clip'), 4 * M)
    wait_for(lambda: any(row['name'] == 'clip' for row in me.do('list_files lab')), 'the clip')
    friend.do('download_file lab clip')
    for holder in server, friend:
        holder.do('limit up 512K')
    me.do('download_file lab clip')
    given = friend.transfer('clip')['total_up']
    check(given >= 3 * M, 'a friend as fast as the server has sent %d bytes' % given)


def main():
    with Lab() as lab:
        busy = lab.member('busy', 'lab')
        idle, me, other = (lab.member(name, 'lab', busy) for name in ('idle', 'me', 'other'))
        busy_holder(busy, idle, me, other)
        # Not `me`: for a minute, it remembers the speed that it measured under its own limit.
        idle_server(lab, idle, other, lab.member('fresh', 'lab', busy))
        equal_member(lab, idle, other, busy)


run(main)
