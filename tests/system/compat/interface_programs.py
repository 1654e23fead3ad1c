# SPDX-License-Identifier: MIT
"""The part of the interface that running programs show. A request that fails
adds no lines, so one story serves every release."""
import contextlib
import json
import os
import re
import socket
import subprocess
import urllib.error
import urllib.request
from typing import Dict, Iterator, List, Optional, Set
from urllib.parse import urljoin

import clientlib
import trackerlib
from clientlib import DEADLINE, Client, Lab, make_file, wait_for
from clusterlib import Cluster
from shelllib import Shell

# Each line: who types it, and the command. {dir} is the scratch directory, {first} the first
# version of the folder, and the laptop is a second computer of bob.
STORY = """\
alice create_user alice
alice create_group lab
bob create_user bob
bob join_group lab hello
bob numbers lab
alice list_requests lab
alice accept_request lab bob
alice invite lab --uses 2
alice invites lab
alice host ask lab
alice upload_file {dir}/data.bin lab
alice upload_file {dir}/folder lab
alice serve {dir}/served lab
alice info lab data.bin
alice info lab folder
bob list_files lab
bob download_file lab data.bin
bob download_file lab folder
bob info lab data.bin
bob info lab folder
bob contents lab folder
bob look lab data.bin
bob pieces lab data.bin
bob why lab data.bin
bob locate lab data.bin 0
bob wait lab data.bin --copies 2
bob copies lab
bob follow lab folder
bob follows
bob unfollow lab folder
bob link lab data.bin
bob links
bob unlink lab
bob limit up 100M
bob limit
bob search data
bob traffic
bob history lab
bob ask_members lab
bob sessions
laptop login bob "password of bob"
bob sessions --all
bob sessions revoke laptop
bob members lab
bob list_groups
bob list_my_groups
bob show_downloads
alice list
bob verify lab data.bin
bob stop_share lab data.bin
bob resume lab data.bin
bob export lab data.bin {dir}/data.torrent
alice upload_file {dir}/next/folder lab --replace --watch
alice unwatch lab folder
bob list_files lab
bob changes lab folder
bob download_file lab folder
bob versions lab folder
bob changes lab folder --version {first}
bob contents lab folder --version {first}
bob download_file lab folder {dir}/old --version {first}
bob download_file lab folder {dir}/backup
bob show_downloads --all
bob trash
bob restore {dir}/bob-home/folder/b
bob share_additions lab folder
alice take_additions lab folder
alice revert lab folder {first}
alice link lab folder --upload --local
alice trash --empty
alice status
bob trackers
bob tracker cert
bob whoami
bob use lab
bob set
bob help
bob list_files nowhere
alice version
bob version"""
# Typed at a shell after STORY. Most leave out the only group.
SUBCOMMANDS = """\
alice share {dir}/one
alice share {dir}/two {dir}/three lab
alice invite --uses=2
bob ls --fresh
bob ls lab
bob get one
bob get lab two {dir}/got/
bob get one {dir}/got/
bob downloads --all
bob verify one --at {dir}/got/one
bob follow three --once
alice wait one
alice copies
alice versions folder
alice revert folder {first} --exact
alice link one --local
alice status --alive
bob unshare one
bob remove -- two"""
ROUTES = '/metrics', '/healthz', '/readyz', '/status', '/announce', '/scrape'
DIRECT = urllib.request.build_opener(urllib.request.ProxyHandler({}))
# A text that is not known is null, so the two are one type.
TYPES = {str: 'text', type(None): 'text', bool: 'boolean', int: 'integer', float: 'real',
         list: 'array', dict: 'object'}


def fields(head: str, value: object, path: str = '') -> Iterator[str]:
    if value is not None or path != '.result':
        yield '%s %s %s' % (head, path or '.', TYPES[type(value)])
    if isinstance(value, dict):
        for key, inner in value.items():
            if not re.fullmatch('[0-9a-f]{32}', key):  # a user's id
                yield from fields(head, inner, '%s.%s' % (path, key))
    elif isinstance(value, list):
        for inner in value:
            yield from fields(head, inner, path + '[]')


def execute(words: List[str], typed: str = '') -> 'subprocess.CompletedProcess[str]':
    return subprocess.run(words, input=typed, capture_output=True, text=True, timeout=DEADLINE,
                          env=dict(os.environ, LC_ALL='C', P2PTUI_PASSWORD='not a password'))


def options(build: str) -> Iterator[str]:
    for name in 'p2ptui', 'p2p-tracker':
        text = execute([os.path.join(build, name), '--help']).stdout
        for short, long, value in re.findall(r'^ {2,6}(?:(-\w), )?(--[a-z-]+)([= ][A-Z[])?',
                                             text, re.M):
            for option in filter(None, (short, long)):
                yield 'option %s %s%s' % (name, option, ' VALUE' if value else '')
        for usage in re.findall(r'^  ([a-z][a-z-]*(?: [A-Z:.]+)*)', text, re.M):
            yield 'command %s %s' % (name, usage)
        version = execute([os.path.join(build, name), '--version']).stdout
        yield 'version-line ' + re.sub(r'\d+\.\d\S*', 'VERSION', version.split('\n')[0])
        for words in re.findall(r'^Abilities: (.*)', version, re.M):
            yield from ('ability %s %s' % (name, word) for word in words.split())


def arguments(head: str, usage: List[str]) -> Iterator[str]:
    """In such a way that a further optional argument takes no line away."""
    places = [word for word in usage if not word.startswith('[--')]
    for word in set(usage) - set(places):
        yield '%s option %s' % (head, word[1:-1])
    for number, word in enumerate(places, 1):
        yield '%s argument %d %s' % (head, number, re.sub(r'^\[(.*)\]$', r'\1', word))
    for count in range(sum(word[0] != '[' for word in places), len(places) + 1):
        yield '%s takes %d' % (head, count)


def subcommand(client: List[str], name: str) -> Iterator[str]:
    text = execute(client + name.split() + ['--help']).stdout
    if text.startswith('p2ptui '):
        head = 'subcommand ' + name
        yield head
        for option, value in re.findall(r'^    (--[a-z-]+)( [A-Z])?', text, re.M):
            yield '%s option %s%s' % (head, option, ' VALUE' if value else '')


def commands(client: List[str]) -> Iterator[str]:
    names = list(json.loads(execute(client + ['--json', '-c', 'help']).stdout)['result'])
    for more in re.findall(r'Only (?:in the TUI|on the full screen): (.*)',
                           execute(client + ['-c', 'help']).stdout):
        names += more.split(', ')
    text = execute(client + ['--plain'], ''.join('help %s\n' % name for name in names)).stdout
    for name, usage, aliases in re.findall(
            r'^([a-z_]+(?: [a-z]+)?) (.*)\n    .*(?:\n    also: (.*))?', text, re.M):
        head = 'command p2ptui ' + name
        yield head
        yield from arguments(head, usage.split())
        yield from ('%s alias %s' % (head, alias) for alias in aliases.split())
        for word in name, *aliases.split():
            yield from subcommand(client, word)
    for key in re.findall(r'^#?([a-z][a-z.-]*) =', execute(client + ['--print-config']).stdout,
                          re.M):
        yield 'setting p2ptui ' + key


def exit_statuses(lab: Lab, client: List[str]) -> Iterator[str]:
    with socket.socket() as closed:
        closed.bind(('127.0.0.1', 0))
        for case, words in {
                'success': ['-c', 'version'],
                'unknown-option': ['--no-such-option'],
                'unknown-command': ['-c', 'no_such_command'],
                'unknown-subcommand': ['no_such_command'],
                'not-running': ['status', '--alive'],
                'not-logged-in': lab.tracker_options() + ['-c', 'list_groups'],
                'wrong-password': lab.tracker_options() + ['-c', 'login alice'],
                'no-tracker': ['-t', '127.0.0.1:%d' % closed.getsockname()[1],
                               '--state-dir', lab.path('alone'), '-c', 'login alice'],
        }.items():
            yield 'exit-status p2ptui %s %d' % (case, execute(client + words).returncode)


def link_routes(url: str) -> Iterator[str]:
    """Of a link to a folder that takes uploads."""
    def ask(method: str, path: str, headers: Dict[str, str],
            body: Optional[bytes] = None) -> Iterator[str]:
        nonlocal upload
        target = upload if path == 'UPLOAD' else url + path
        with DIRECT.open(urllib.request.Request(target, body, headers, method=method),
                         timeout=DEADLINE) as answer:
            head = 'link-route %s /%s' % (method, path)
            yield '%s status %d' % (head, answer.status)
            yield from ('%s header %s' % (head, name.lower()) for name in answer.headers)
            if method == 'POST':
                upload = urljoin(url, answer.headers['Location'])
            answer.read()

    upload = ''
    tus = {'Tus-Resumable': '1.0.0'}
    for path in '', 'a', 'a?download', '?zip':
        yield from ask('GET', path, {})
    yield from ask('PUT', 'Guest/put', {}, b'put')
    yield from ask('OPTIONS', '', {})
    yield from ask('POST', '', {**tus, 'Upload-Length': '3', 'Upload-Metadata': 'filename dHVz'})
    yield from ask('HEAD', 'UPLOAD', tus)
    yield from ask('PATCH', 'UPLOAD', {**tus, 'Upload-Offset': '0',
                                       'Content-Type': 'application/offset+octet-stream'}, b'tus')


def wait_additions(author: Client) -> None:
    def can_take() -> bool:
        rows = author.do('list_files lab')
        return 'can_take' not in rows[0] or any(row['can_take'] and row['seeders'] for row in rows)
    wait_for(can_take, 'the additions and their holder')


def shell_story(lab: Lab, build: str, first: str) -> Iterator[str]:
    for name in 'one', 'two', 'three':
        make_file(lab.path(name), 1000, name)
    for step in SUBCOMMANDS.splitlines():
        who, line = step.split(' ', 1)
        done = Shell(lab, who, build).run(
            '--json', *(word.format(dir=lab.dir, first=first) for word in line.split()))
        if done.returncode != 0:
            print('%s: %s' % (step, done.stdout + done.stderr))
            continue
        for reply in map(json.loads, done.stdout.splitlines()):
            yield 'subcommand-line %s: runs %s' % (line, reply['command'])
    metrics = Shell(lab, 'alice', build).run('status', '--metrics').stdout
    yield from ('status-metric ' + name for name in re.findall(r'^(p2ptui_\S+) ', metrics, re.M))


def story(lab: Lab, build: str) -> Iterator[str]:
    members = {name: lab.client(name, build=build) for name in ('alice', 'bob')}
    members['laptop'] = lab.client('laptop', ['--set', 'computer.name=laptop'], build=build)
    make_file(lab.path('data.bin'), 100000)
    for seed, name in enumerate(('folder/a', 'folder/b', 'served/c', 'next/folder/a'), 2):
        os.makedirs(os.path.dirname(lab.path(name)), exist_ok=True)
        make_file(lab.path(name), 1000, seed)
    first = ''
    for step in STORY.splitlines():
        who, line = step.split(' ', 1)
        if line.startswith('take_additions'):
            wait_additions(members[who])
        reply = members[who].ask(line.format(dir=lab.dir, first=first))
        if not reply['ok']:
            print('%s: %s' % (step, reply['error']['message']))
        elif line.startswith('locate'):
            reply['result'] = wait_for(lambda: members[who].do(line), 'a holder')
        elif line == 'download_file lab folder':
            first = first or reply['result'][0]['hash']
        elif '--upload' in line:
            yield from link_routes(reply['result']['url'])
        if reply['ok'] or 'nowhere' in line:
            reply.pop('warnings', None)
            yield from fields('json ' + reply['command'].replace(' ', '-'), reply)
    yield from shell_story(lab, build, first)


def rpc_results(port: int) -> Iterator[str]:
    session = trackerlib.Client(port)
    calls = [('server.hello', {}), ('server.ping', {})]
    with contextlib.suppress(trackerlib.Refused):
        session = trackerlib.log_in(port, 'alice', 'password of alice')
        group = {'group': 'lab'}
        item = {'hash': session.call('item.get', name='data.bin', **group)['hash']}
        calls += [('account.whoami', {}), ('account.sessions', {}), ('group.list', {}),
                  ('account.card', {'user_id': session.person.id}), ('group.entries', group),
                  ('group.members', group), ('group.requests', group), ('item.list', group),
                  ('group.certificate', group), ('item.get', item), ('swarm.peers', item),
                  ('account.computer', {'computer': '1' * 16, 'computer_name': 'probe',
                                        'login': '2' * 32}),
                  ('account.sessions', {'all': True}), ('group.escrows', group),
                  ('copy.list', {'hashes': [item['hash']], **group}),
                  ('recovery.escrow', {'user': 'nobody'})]
    for method, params in calls:
        with contextlib.suppress(trackerlib.Refused):
            yield from fields('rpc-result ' + method, session.call(method, **params))
    session.close()


def http(port: int) -> Iterator[str]:
    for route in ROUTES:
        with contextlib.suppress(urllib.error.HTTPError), DIRECT.open(
                'http://127.0.0.1:%d%s' % (port, route), timeout=DEADLINE) as answer:
            yield 'route GET %s %s' % (route, answer.headers.get_content_type())
            body = answer.read().decode()
            if route == '/status':  # latencies are there only after recent requests
                yield from (line for line in fields('route GET /status', json.loads(body))
                            if '.latency_' not in line)
            yield from ('metric ' + found for found in re.findall(r'^# TYPE (.*)', body, re.M))


def can_cluster(build: str) -> bool:
    with open(os.path.join(build, 'p2p-tracker'), 'rb') as f:
        program = f.read()
    return b'new-cluster' in program and b'built without libraft' not in program


def cluster_http(build: str) -> Iterator[str]:
    with Cluster() as cluster:
        for node in cluster.nodes:
            node.command = lambda *words, n=node: [
                os.path.join(build, 'p2p-tracker'), '--data-dir', n.data,
                '--config', n.config, *words]
        cluster.found()
        yield from http(cluster.leader().http)


def lines(build: str) -> Set[str]:
    clientlib.Tracker.http = '127.0.0.1:0'
    with Lab(build=build) as lab:
        client = [os.path.join(build, 'p2ptui'), '--no-config', '-l', '127.0.0.1:0',
                  '--state-dir', lab.path('probe')]
        port, = re.findall(r'http 127\.0\.0\.1:(\d+)', lab.tracker.log())
        found = {*options(build), *commands(client), *story(lab, build),
                 *rpc_results(lab.tracker.port), *http(int(port)), *exit_statuses(lab, client)}
    if can_cluster(build):
        found |= {'cluster ' + line for line in set(cluster_http(build)) - found}
    return found
