#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""What --json prints is what p2ptui-json(5) says: every field of every list,
no other one, each of the right kind, and the error form."""
import os
import re

from clientlib import Failure, Lab, check, make_file, run, wait_for
from peerlib import Peer, Pems

PAGE = os.path.join(os.environ.get('srcdir', '.'), 'man/p2ptui-json.5')
SIZE = 3 * 1024 * 1024

NUMBERS = set('''members online files requests created bytes time since seen
    copies copies_off heard update_bytes files_new files_changed files_removed files_own
    reused takers finished took_ms slots slot_seconds piece files_here
    size seeders leechers pieces piece_length have pieces_have rate_down rate_up
    total_down total_up eta peers bad_blocks load use queue rtt_ms delay_ms
    limit_down limit_up priority place rate left_out_count litter hidden_names
    renamed_count skipped_link_count undated update_removes
    cert_until users users_online groups items item_bytes join_requests swarms
    sessions database_bytes uptime refused latency_median_us latency_slow_us
    term log_index behind owners invites uses made until number sent fetched
    used max pending modified date added removed quota added_files
    excluded_files excluded_size'''.split())
FLAGS = set('''new here partial sequential shares_additions can_take
    directory origin original main seed incoming chokes_us banned connected primary
    logged_in hidden adoptable away two_histories compared unchecked own revoked
    damaged_history update followed watched local decayed updated home
    problem recoverable udp keep paused disk_changed'''.split())
LISTS = {'missing', 'changed', 'renamed', 'skipped_links', 'guests', 'held_back', 'argv'}
# The same word is a count in one list and something else in another.
OTHER = {('upload_file', 'left_out'): list,
         ('versions', 'changed'): int, ('versions', 'renamed'): int, ('versions', 'here'): str,
         ('limit', 'holds'): bool, ('changes', 'held_back'): bool,
         ('copies', 'online'): bool, ('wait', 'online'): bool,
         ('sessions', 'online'): bool,
         ('members', 'online'): bool, ('trackers', 'requests'): list,
         ('traffic', 'down'): list, ('traffic', 'up'): list,
         ('look', 'lines'): list, ('trash', 'place'): str,
         ('list_requests', 'common'): list}


def documented():
    """{command: set of fields}, from the page."""
    with open(PAGE) as f:
        text = f.read().split('.Sh RESULTS')[1].split('.El')[0]
    out = {}
    for part in text.split('\n.It Cm ')[1:]:
        head, body = part.split('\n', 1)
        if body.startswith('strings:'):
            continue  # see objects()
        body = re.sub(r'\([^)]*\)', '', body)
        body = body.split('\\-1 and null')[0]
        for lead in ('of the last ten minutes', 'of replicated\ntrackers'):
            body = body.replace(lead, '')
        fields = set(re.findall(r'\b[a-z_0-9]+\b', body)) - {'and'}
        for command in head.split(' , '):
            out[command] = fields
    return out


def right_kind(command, field, value):
    wanted = OTHER.get((command, field))
    if wanted is None:
        wanted = (bool if field in FLAGS else int if field in NUMBERS else
                  list if field in LISTS else str)
    return value is None or type(value) is wanted


def same_fields(command, row, fields):
    if set(row) != fields:
        raise Failure('%s: not in the page: %s, not in the output: %s'
                      % (command, sorted(set(row) - fields),
                         sorted(fields - set(row))))


def compare(command, rows, fields):
    if not isinstance(rows, list) or not rows:
        raise Failure('%s: %r' % (command, rows))
    for row in rows:
        same_fields(command, row, fields)
        for field, value in row.items():
            if not right_kind(command, field, value):
                raise Failure('%s: %s is %r' % (command, field, value))
    print('ok: %s: %d fields' % (command, len(fields)))


def texts(client, line):
    result = client.do(line)
    check(isinstance(result, dict) and
          all(isinstance(v, str) for v in result.values()),
          '%s is an object of strings' % line)
    return result


def objects(owner, asker, invited):
    """Answers that are one object."""
    def has(client, line, fields):
        result = texts(client, line)
        same_fields(line, result, set(fields.split()))
        return result
    has(asker, 'create_user carol', 'tracker user spare')
    has(asker, 'join_group lab "let me in"', 'group owner numbers')
    has(asker, 'numbers lab', 'numbers')
    made = has(owner, 'invite lab --uses 2',
               'line id group role uses until reach limit advice')
    has(invited, 'join %s dora' % made['line'], 'group tracker user spare')


def loading(lab, giver, member):
    """A peer that stays connected, as one in the middle of a download does."""
    member.do('export_member lab %s' % lab.path('pems'))
    item = giver.do('list_files lab')[0]
    peer = Peer(int(giver.do('whoami')['listen_port']), Pems(lab.path('pems')),
                item['hash'][:40])
    peer.greet(bytes.fromhex(item['hash'][:40]))
    peer.ready()
    return peer


def versions(lab, alice, bob, pages):
    """A second version, which bob takes by following it."""
    share = 'upload_file %s lab' % lab.path('notes')
    os.mkdir(lab.path('notes'))
    make_file(lab.path('notes/a'), 100)
    alice.do(share)
    bob.do('download_file lab notes')
    make_file(lab.path('notes/a'), 200)
    alice.do(share)
    compare('changes', wait_for(lambda: bob.ask('changes lab notes').get('result'),
                                'the second version'), pages['changes'])
    compare('follow', bob.do('follow lab notes'), pages['follow'])
    compare('follows', bob.do('follows'), pages['follows'])
    compare('trash', wait_for(lambda: bob.do('trash'), 'the update'), pages['trash'])
    compare('versions', bob.do('versions lab notes'), pages['versions'])


def main():
    pages = documented()
    with Lab() as lab:
        alice = lab.member('alice', 'lab')
        bob = lab.member('bob', 'lab', alice)
        carol = lab.client('carol')
        objects(alice, carol, lab.client('dora'))
        alice.do('share %s lab' % make_file(lab.path('data.bin'), SIZE))
        os.mkdir(lab.path('archive'))
        make_file(lab.path('archive/old.bin'), 1000)
        bob.do('download_file lab data.bin')
        wait_for(lambda: bob.do('locate lab data.bin 0'), 'a holder')
        bob.do('limit up 100M')
        same_fields('link', texts(alice, 'link lab data.bin'),
                    set('url id until curl group name message reach certificate note'.split()))
        asked = {
            'links': (alice, 'links'),
            'limit': (bob, 'limit'),
            'list_groups': (carol, 'list_groups'),
            'list_my_groups': (alice, 'list_my_groups'),
            'list_requests': (alice, 'list_requests lab'),
            'members': (alice, 'members lab'),
            'invites': (alice, 'invites lab'),
            'news': (bob, 'news'),
            'copies': (bob, 'copies lab'),
            'wait': (bob, 'wait lab data.bin'),
            'search': (bob, 'search data'),
            'lately': (bob, 'lately'),
            'traffic': (bob, 'traffic'),
            'pieces': (bob, 'pieces lab data.bin'),
            'contents': (bob, 'contents lab data.bin'),
            'look': (bob, 'look lab data.bin'),
            'history': (bob, 'history lab'),
            'sessions': (bob, 'sessions'),
            'list_files': (bob, 'list_files lab'),
            'list': (alice, 'list'),
            'show_downloads': (bob, 'show_downloads'),
            'locate': (bob, 'locate lab data.bin 0'),
            'trackers': (bob, 'trackers'),
        }
        later = {'peers', 'serve', 'changes', 'follow', 'follows', 'trash', 'versions', 'status'}
        check(set(asked) | later == set(pages),
              'the page has these lists: %s' % sorted(pages))
        for command, (who, line) in asked.items():
            compare(command, who.do(line), pages[command])
        peer = loading(lab, alice, bob)
        compare('peers', wait_for(lambda: alice.do('peers lab data.bin'),
                                  'the peer'), pages['peers'])
        peer.close()
        for line in ('verify', 'stop_share', 'resume', 'pause'):
            compare('list', bob.do(line + ' lab data.bin'),
                    pages['show_downloads'])
        served = alice.do('serve %s lab' % lab.path('archive'))
        same_fields('serve', served, pages['serve'])
        check(served.pop('left_out') == [] and
              all(isinstance(v, str) for v in served.values()),
              'serve is an object of strings, but for left_out')
        versions(lab, alice, bob, pages)
        gone = lab.member('gone', 'lab', alice)
        gone.do('logout')
        compare('status', gone.do('status'), pages['status'])
        for line in ('whoami', 'info lab data.bin', 'tracker cert', 'version',
                     'help', 'set'):
            texts(bob, line)
        check(bob.do('use lab') is None, 'others have no result')
        reply = bob.ask('list_files nowhere')
        check(set(reply) == {'command', 'ok', 'error'} and
              reply['command'] == 'list_files' and reply['ok'] is False and
              set(reply['error']) == {'code', 'message'} and
              reply['error']['code'] == 'not_found', 'the form of an error')
        bob.do('whoami')  # the exit status is that of the last command


run(main)
