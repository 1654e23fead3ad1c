#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The tracker is away, and Alice's program talks with scripts at the port for pieces: Eve and Bob
are members, Mallory was one. Their computer has a second address, which stands for a third
machine. Each refusal is followed by a true message of its kind, which must be taken."""
import contextlib
import itertools
import secrets
import select
import socket
import ssl
import time

import evillib
import netlab
from clientlib import DEADLINE, Lab, check, make_file, run, wait_for
from talklib import Talk, key_of, opening
from trustlib import Key, lines, sha256

PORTS = {'alice': 7000, 'eve': 7001, 'bob': 7002, 'mallory': 7003}
BURST, PER_SECOND = 64, 10  # addresses and wishes of one talk
TALKS_EACH = 16


def called(*listeners: socket.socket) -> list[socket.socket]:
    return select.select(listeners, [], [], 0)[0]


def signed_address(key: Key, address: str, age: int = 0) -> dict:
    when = int(time.time()) - age
    return {'address': address, 'time': when, 'signer': str(key),
            'signature': key.sign(lines('p2p address 1', address, when))}


class Scene:
    def __init__(self, net: netlab.Net, lab: Lab, home: netlab.Router) -> None:
        there, here = (net.host(name, behind=home).without_ipv6() for name in 'ae')
        self.there, self.here, self.third = there.address, here.address, here.address + '0'
        here.ip('addr', 'add', self.third + '/24', 'dev', 'eth0')
        self.client = None
        for name, port in PORTS.items():
            lab.member(name, 'lab', self.client, ['-l', str(port)], here if self.client else there)
            self.client = lab.clients[0]
        self.keys = {one.name: key_of(one) for one in lab.clients}
        with evillib.database(lab.tracker.data) as db:
            self.ids = dict(db.execute('SELECT name, id FROM users'))
        self.runs = itertools.count(2 ** 64 - 1, -1)  # above Alice's: she chooses the talk
        for name in 'lab.bin', 'gone.bin':
            self.client.do('upload_file %s lab' % make_file(lab.path(name), 100, name))
        here.enter()
        self.head: dict = {}
        self.rows: dict[str, dict] = {}
        with contextlib.closing(self.join('eve')) as talk:
            while len(self.rows) < 2:
                for row in talk.until('lan.items')['params']['items']:
                    self.rows[row['listing'].splitlines()[3]] = row

    def dial(self, key: Key) -> Talk:
        line = socket.create_connection((self.there, PORTS['alice']), DEADLINE)
        line.sendall(opening(key, self.keys['alice'], secrets.token_hex(16)))
        return Talk(line, key, self.keys['alice'])

    def greet(self, talk: Talk, name: str) -> Talk:
        talk.tell('lan.hello', id='%x' % next(self.runs), port=PORTS[name], ping_ms=60000,
                  seen=self.there)
        self.head = dict(talk.until('lan.history')['params'], away=True)
        talk.tell('lan.history', **self.head)
        talk.tell('lan.items', items=[])
        return talk

    def join(self, name: str) -> Talk:
        return self.greet(self.dial(self.keys[name]), name)

    def row(self, name: str, signer: str, claimed: str = '') -> dict:
        group = self.rows['lab.bin']['listing'].splitlines()[1]
        text = lines('p2p item 1', group, self.ids[claimed or signer], name, sha256(name), 1, 1,
                     self.head['length'])
        return dict(self.rows['lab.bin'], listing=text, signer=str(self.keys[claimed or signer]),
                    signature=self.keys[signer].sign(text))

    def forwarded(self, row: dict) -> dict:
        return dict(row, holders=[[self.ids['bob'], 'b' * 16, True]], seeders=1, leechers=0)

    def files_with(self, name: str) -> set[str]:
        def listed() -> set[str]:
            names = {row['name'] for row in self.client.do('list_files lab')}
            return names if name in names else set()
        return wait_for(listed, name + ' to be listed')

    def acts(self) -> list[str]:
        return [row['act'] for row in self.client.do('history lab')]


def tracker_goes(s: Scene, lab: Lab) -> dict[str, socket.socket]:
    """Returns listeners at the ports that the others had."""
    s.client.do('unpublish lab gone.bin')
    s.client.do('remove_member lab mallory')
    check(s.files_with('lab.bin') == {'lab.bin'}, 'Alice sees the withdrawal')
    for one in lab.clients[1:]:
        one.kill()
    ports = {one.name: socket.create_server((s.here, PORTS[one.name])) for one in lab.clients[1:]}
    lab.tracker.kill()
    return ports


def outsiders(s: Scene) -> None:
    for who, key in ('a former member', s.keys['mallory']), ('a stranger', Key()):
        try:
            s.dial(key)
        except (ssl.SSLError, ConnectionError):
            key = None
        check(key is None, who + ' gets no handshake')
    line = socket.create_connection((s.there, PORTS['alice']), DEADLINE)
    line.sendall(opening(s.keys['eve'], s.keys['alice'], secrets.token_hex(16)))
    check(Talk(line, s.keys['mallory'], s.keys['alice']).answer == b'',
          "a member's opening, overheard, brings not a byte")


def take_call(s: Scene, port: socket.socket) -> Talk:
    """Eve becomes Alice's hub."""
    eve, alice = s.keys['eve'], s.keys['alice']
    wait_for(lambda: called(port), 'Alice to call Eve')
    with port:
        line = port.accept()[0]
    first = line.recv(len(opening(alice, eve, '0' * 32)), socket.MSG_WAITALL)
    line.settimeout(DEADLINE)
    talk = Talk(line, eve, alice, is_called=True)
    check(first == opening(alice, eve, first.split()[2].decode()) and talk.is_proven,
          'Alice calls where the tracker had Eve, and proves herself')
    return s.greet(talk, 'eve')


def listings(s: Scene, talk: Talk, field: str) -> None:
    """`field` of lan.items: Eve's own files, or those that she forwards."""
    def offer(*rows: dict) -> None:
        talk.tell('lan.items', **{field: [s.forwarded(row) if field == 'forwarded' else row
                                          for row in rows]})
    offer(s.row('former', 'mallory'), s.rows['gone.bin'], s.row(field, 'bob'))
    manifest = talk.ask('item.get', hash=s.rows['lab.bin']['listing'].splitlines()[4], inline=True)
    listed = s.files_with(field)
    check(listed == {'lab.bin', field}, "%s: a member's file is listed, no former member's and "
          'no withdrawn one: %s' % (field, sorted(listed)))
    s.client.send('download_file lab ' + field)
    request = talk.until('item.get')
    talk.send(id=request['id'], result=manifest)
    check(request['params']['forward'] and
          'does not match' in s.client.answer()['error']['message'] and
          s.client.transfer(field) is None, field + ': a false manifest is not used')
    offer(s.row('forged', 'eve', claimed='alice'))
    check(talk.until('the end') is None, field + ': a false signature ends the talk')


def as_hub(s: Scene) -> None:
    with contextlib.closing(s.join('bob')) as bob, contextlib.closing(s.join('eve')) as eve:
        bob.ask('item.get')
        eve.tell('lan.address', **signed_address(s.keys['eve'], s.third + ':7100'))
        eve.tell('lan.address', **signed_address(s.keys['eve'], s.here + ':7101'))
        eve.tell('lan.items', items=[s.rows['gone.bin'], s.row('passed', 'eve')],
                 forwarded=[s.forwarded(s.row('far', 'eve'))])
        while b'passed' not in bob.said:
            bob.until('lan.items')
        bob.ask('item.get')
        check(b'gone.bin' not in bob.said and b'\\nfar\\n' not in bob.said,
              'as a hub Alice forwards no withdrawn file, and nothing for a second hop')
        check(s.files_with('passed') == {'lab.bin', 'passed', 'far'}, 'nothing false has stayed')
        check(b':7101' in bob.said and b':7100' not in bob.said,
              'and passes an address on only if its signer talks from there')
        check(bob.ask('item.get', hash=sha256('passed'), forward=True) is None and
              eve.until('item.get') is not None and
              eve.ask('item.get', hash=s.rows['lab.bin']['listing'].splitlines()[4]) is not None,
              'she answers for a silent holder before any talk times out')


def two_holders(s: Scene) -> None:
    """The first has a listing by Mallory that claims a later history."""
    true = s.row('wanted', 'eve')
    text = lines(*true['listing'].splitlines()[:-1], 1000)
    mallory = s.keys['mallory']
    talks = [s.join('eve'), s.join('eve')]
    for talk, row in zip(talks, (dict(true, listing=text, signer=str(mallory),
                                      signature=mallory.sign(text)), true)):
        talk.tell('lan.items', items=[row])
        talk.ask('item.get')
    with contextlib.closing(s.join('bob')) as bob:
        while b'wanted' not in bob.said:
            bob.until('lan.items')
        check(true['signature'].encode() in bob.said, 'it does not hide the true listing')
        bob.tell('lan.history', **dict(s.head, away=False))
        wait_for(lambda: sha256('wanted') in bob.until('lan.items')['params']['forwarded'],
                 'the holders to be taken back from one who has the tracker again')
    for talk in talks:
        talk.close()


def addresses(s: Scene) -> None:
    traps = [socket.create_server((s.third, port)) for port in range(7200, 7206)]
    at = ['%s:%d' % trap.getsockname() for trap in traps]
    with contextlib.closing(s.join('eve')) as talk:
        for params in ({'address': at[0]}, signed_address(s.keys['eve'], at[1]),
                       signed_address(s.keys['mallory'], at[2]),
                       signed_address(s.keys['bob'], at[3], age=3 * 86400),
                       signed_address(s.keys['bob'], at[4], age=3600)):
            talk.tell('lan.address', **params)
            talk.ask('item.get')
        with socket.create_server((s.third, 7210)) as true:
            talk.tell('lan.address', **signed_address(s.keys['bob'], s.third + ':7210'))
            wait_for(lambda: called(true), 'a call at the address that Bob has signed')
        talk.tell('lan.address', **dict(signed_address(s.keys['bob'], at[0]), address=at[5]))
        check(talk.until('the end') is None, 'a falsely signed address ends the talk')
    check(not called(*traps), "no call at a third machine, at a former member's address, or at "
          'one that Bob has left: %s' % [trap.getsockname()[1] for trap in called(*traps)])


def floods(s: Scene) -> None:
    ports = [socket.create_server((s.here, port)) for port in range(7300, 7600)]
    began = time.monotonic()
    with contextlib.closing(s.join('eve')) as talk:
        for port in ports:
            talk.tell('lan.address', address='%s:%d' % port.getsockname())
        talk.ask('item.get')
        wait_for(lambda: called(*ports), 'a call at an address of her own')
        calls = len(called(*ports))
        for port in ports:
            port.close()
            talk.ask('reach.meet', group_id=s.head['group'], user_id=s.ids['bob'], id='b' * 16)
        taken = calls + len(ports) - talk.said.count(b'"busy"')
        check(taken <= BURST + PER_SECOND * (time.monotonic() - began),
              'of %d addresses and wishes %d are acted on' % (2 * len(ports), taken))
        talk.tell('lan.items', forwarded=['0' * 64] * 17)
        check(talk.until('the end') is None, 'too many files in a message end the talk')
    talks = [s.dial(s.keys['eve']) for _ in range(TALKS_EACH + 4)]
    for talk in talks:
        with contextlib.suppress(OSError):
            talk.tell('lan.hello', id='%x' % next(s.runs), port=PORTS['eve'])
    kept = sum(talk.until('lan.history') is not None for talk in talks)
    check(0 < kept <= TALKS_EACH, 'of %d talks of one member %d are kept' % (len(talks), kept))
    with contextlib.closing(s.join('bob')) as bob:
        check(bob.is_proven, 'and another member still gets through')
    for talk in talks:
        talk.close()


def witnesses(s: Scene, old_head: dict) -> None:
    with contextlib.closing(s.join('bob')) as talk:
        for head, field in (old_head, 'unconfirmed'), (s.head, 'confirmed_by'):
            talk.tell('lan.history', **head)
            talk.ask('item.get')
            check('bob' in s.client.do('ask_members lab').get(field, ''),
                  'only the newest head confirms the history: ' + field)


def show_entry(s: Scene, claimed: str, signer: str) -> None:
    """Bob's talk has a history that is longer by Eve's removal."""
    with contextlib.closing(s.join('bob')) as talk:
        # A head that Bob has shown before is not asked for again, so the times differ.
        when = int(time.time()) + (1 if claimed == signer else 0)
        text = lines('p2p entry 1', s.head['head'], when, s.keys[claimed], 'remove', s.ids['eve'])
        longer = dict(s.head, head=sha256(text), length=s.head['length'] + 1)

        def is_wanted() -> bool:
            """Heads are dropped while another page is checked."""
            talk.tell('lan.history', **longer)
            talk.ask('item.get')
            return b'"from"' in talk.said
        wait_for(is_wanted, 'Alice to ask for the entry')
        talk.tell('lan.history', **longer, **{'from': s.head['length']},
                  page=[text, s.keys[signer].sign(text)])
        talk.ask('item.get')


def histories(s: Scene) -> None:
    before = s.acts()
    for claimed, signer in ('bob', 'bob'), ('mallory', 'mallory'), ('alice', 'bob'):
        show_entry(s, claimed, signer)
    check(s.acts() == before, 'no removal by a plain member, a former one or a false signature')
    with contextlib.closing(s.join('eve')) as eve:
        show_entry(s, 'alice', 'alice')
        check(eve.until('the end') is None and len(s.acts()) == len(before) + 1,
              "the owner's is taken, and ends the talk with the removed")


def main() -> None:
    with netlab.Net() as net:
        home = net.router('home')
        with Lab(net.host('t', behind=home).without_ipv6()) as lab:
            s = Scene(net, lab, home)
            old_head = s.head
            ports = tracker_goes(s, lab)
            hub = take_call(s, ports['eve'])
            wait_for(lambda: called(ports['bob']), 'Alice to call Bob')
            ports['bob'].close()
            listings(s, hub, 'forwarded')
            listings(s, s.join('eve'), 'items')
            witnesses(s, old_head)
            outsiders(s)
            as_hub(s)
            two_holders(s)
            addresses(s)
            floods(s)
            histories(s)
            check(not called(ports['mallory']), 'a former member is never called')
            s.client.do('list')  # the last command makes the exit status


run(main)
