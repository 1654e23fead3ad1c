# SPDX-License-Identifier: MIT
"""No test reaches beyond its own network: run-test isolates it, and ownnet.py refuses.

This test is harmless if both are broken. It runs in a namespace without a route, which its
children take for the computer's network, and they aim only at its own listener there.
"""
import os
import socket
import subprocess
import sys
import tempfile

import ownnet
from abilities import NOBODY, works
from clientlib import check, run, skip_part
from costlib import enter_own_network

TESTS = os.path.dirname(os.path.abspath(__file__))
HOST, HOST6, PORT = '198.51.100.7', '2001:db8::7', 7000
UNGUARDED = [sys.executable, '-I', '-c']  # it ignores PYTHONPATH
GUARDED = ['sh', TESTS + '/run-python', '-c']
PRELUDE = '''
import ctypes, socket, subprocess, sys, threading
host, port = sys.argv[1], %d
family = socket.AF_INET6 if ':' in host else socket.AF_INET
tcp, udp = socket.socket(family), socket.socket(family, socket.SOCK_DGRAM)

def make_namespace():
    assert ctypes.CDLL(None).unshare(0x40000000) == 0  # CLONE_NEWNET
    subprocess.run('ip link set lo up; ip address add %s dev lo', shell=True, check=True)

def talk_to_itself():
    with socket.create_server((host, port)):
        socket.create_connection((host, port))
''' % (PORT, HOST)
CONNECT = 'tcp.connect((host, port))'
SENDS = (CONNECT,
         'assert tcp.connect_ex((host, port)) == 0',
         'socket.create_connection((host, port))',
         'udp.connect((host, port))',
         'udp.sendto(b"x", (host, port))',
         'udp.sendmsg([b"x"], [], 0, (host, port))')
LOOKUPS = ('socket.getaddrinfo(host, port)', 'socket.gethostbyname(host)',
           'socket.gethostbyaddr(host)')


def outcome(python: list[str], code: str, host: str = HOST) -> str:
    """'passed', 'refused' by ownnet.py, or 'failed'."""
    done = subprocess.run([*python, PRELUDE + code, host], stderr=subprocess.PIPE, text=True)
    if done.returncode == 0:
        return 'passed'
    print(done.stderr.splitlines()[-1])
    return 'refused' if 'ownnet.ForeignHost' in done.stderr else 'failed'


def python_stays_on_the_loopback() -> None:
    for code in SENDS:
        check(outcome(UNGUARDED, code) == 'passed', 'without the guard: ' + code)
        check(outcome(GUARDED, code) == 'refused', 'refused: ' + code)
    for host in HOST6, '::ffff:' + HOST:
        check(outcome(GUARDED, CONNECT, host) == 'refused', 'refused: ' + host)
    for host in '127.0.0.1', '127.0.0.9', '::1', '::ffff:127.0.0.1', 'localhost':
        check(outcome(GUARDED, '\n'.join(SENDS[2:] + SENDS[:1]), host) == 'passed',
              'allowed: ' + host)
    for code in LOOKUPS:
        check(outcome(GUARDED, code, 'localhost.invalid') == 'refused', 'refused: ' + code)


def children_and_libraries_are_guarded() -> None:
    child = 'sys.exit(subprocess.call([sys.executable, "-c", %r, host]))' % (PRELUDE + CONNECT)
    check(outcome(GUARDED, child) == 'refused', 'so is a child')
    by_hand = 'sys.path.append(%r); import clientlib; ' % (TESTS + '/system/lib')
    check(outcome([sys.executable, '-IB', '-c'], by_hand + CONNECT) == 'refused',
          'and a script that only imports clientlib')


def own_namespaces_are_open() -> None:
    check(outcome(GUARDED, 'make_namespace(); talk_to_itself()') == 'passed',
          'a namespace that the test made is open')
    child = 'make_namespace(); sys.exit(subprocess.call([sys.executable, "-c", %r, host]))'
    check(outcome(GUARDED, child % (PRELUDE + 'talk_to_itself()')) == 'passed',
          'also to a child that starts there')
    thread = 't = threading.Thread(target=make_namespace); t.start(); t.join(); '
    check(outcome(GUARDED, thread + SENDS[2]) == 'refused', 'but not to another thread')
    check(outcome(GUARDED, 'make_namespace(); ' + CONNECT) == 'refused',
          'nor to a socket from before')


def run_test_isolates(runner: list[str]) -> None:
    """UNGUARDED stands for any program."""
    check(outcome(runner + UNGUARDED, 'talk_to_itself()', '127.0.0.1') == 'passed',
          'a test has its own loopback, where the port of the listener is free')
    check(outcome(runner + UNGUARDED, CONNECT) == 'failed', 'no program reaches the listener')


def other_users_are_isolated() -> None:
    if os.geteuid() != 0:
        return  # the rest of this test has shown it
    nobody = ['setpriv', '--reuid=%d' % NOBODY, '--regid=%d' % NOBODY, '--clear-groups']
    if not works(*nobody, 'unshare', '--net', '--map-current-user', 'true'):
        skip_part('only root may create namespaces here')
        return
    with tempfile.NamedTemporaryFile('w') as copy, open(TESTS + '/run-offline') as script:
        print(script.read(), file=copy, flush=True)  # the checkout may be closed to that user
        os.chmod(copy.name, 0o644)
        runner = [*nobody, 'sh', copy.name]
        run_test_isolates(runner)
        status = subprocess.check_output([*runner, 'cat', '/proc/self/status'], text=True)
    check('Uid:\t%d\t' % NOBODY in status and 'CapPrm:\t%s\n' % ('0' * 16) in status,
          'a user keeps their id, and gains no capability')


def main() -> None:
    if not enter_own_network():
        sys.exit(77)
    check(subprocess.check_output('ip route; ip -6 route show default', shell=True) == b'',
          'this namespace has no route')
    del os.environ[ownnet.START]
    for address in HOST, HOST6:
        subprocess.check_call(['ip', 'address', 'add', address, 'dev', 'lo'])
    with socket.create_server(('', PORT), family=socket.AF_INET6, dualstack_ipv6=True), \
            socket.socket(socket.AF_INET6, socket.SOCK_DGRAM) as datagrams:
        datagrams.bind(('', PORT))
        python_stays_on_the_loopback()
        children_and_libraries_are_guarded()
        own_namespaces_are_open()
        run_test_isolates(['sh', TESTS + '/run-test'])
        other_users_are_isolated()


run(main)
