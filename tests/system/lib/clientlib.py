# SPDX-License-Identifier: MIT
"""Real p2p-tracker and p2ptui processes for the system tests.

Everything listens on 127.0.0.1 with free ports and lives in one scratch
directory. Waiting is always for a condition with a deadline, never for time
alone. Every process a test started is ended by its pid.
"""
import atexit
import collections
import contextlib
import glob
import hashlib
import json
import os
import random
import select
import shutil
import signal
import socket
import struct
import subprocess
import sys
import tempfile
import threading
import time

import ownnet  # noqa: F401 (it guards scripts that are started without run-python)
from abilities import can_inspect_protected

BUILD = os.environ.get('builddir', '.')
# Seconds. Programs are many times slower under ThreadSanitizer.
DEADLINE = 600 if os.environ.get('INSTRUMENTED') == '' else 120
# Options that put the timeouts beyond DEADLINE: what still happens did not wait for one.
NO_TIMEOUTS = ['--set', 'timeout.connect=300', '--set', 'timeout.request=600',
               '--set', 'timeout.idle=3600', '--set', 'timeout.tracker=600']
POLL = 0.02  # seconds

# As in run-test, for tests that are started by hand.
os.environ['P2PTUI_NET_ROUTER'] = 'off'
os.environ['P2PTUI_LAN_DISCOVERY'] = 'off'
os.environ['P2PTUI_NET_DHT'] = 'off'
os.environ.pop('XDG_RUNTIME_DIR', None)


class Failure(Exception):
    pass


class Staging:
    """The staging of the download at `path`, whose name is looked up at each use."""

    def __init__(self, path, below=''):
        self.path, self.below = os.fspath(path), below

    def __fspath__(self):
        found = glob.glob(glob.escape(self.path) + '.' + '[0-9a-f]' * 8 + '.part')
        return (found[0] if found else self.path + '.00000000.part') + self.below

    def __str__(self):
        return os.fspath(self)

    def __add__(self, below):
        return Staging(self.path, self.below + below)


def wait_for(condition, what, seconds=DEADLINE):
    """Poll a condition that has no event of its own; fail with its name.

    Below DEADLINE, `seconds` counts only the pauses between polls. The time in which the
    programs answer, or the machine stalls, is free."""
    end = time.monotonic() + max(seconds, DEADLINE)
    for _ in range(round(seconds / POLL) + 1):
        value = condition()
        if value:
            return value
        if time.monotonic() > end:
            break
        time.sleep(POLL)
    raise Failure('timed out waiting for ' + what)


def wait_rounds(client, condition, what, rounds=250):
    """For what `client` does at once, not by a timer: before it has answered so many commands."""
    def after_a_round():
        client.do('show_downloads')
        return condition()
    return wait_for(after_a_round, what, rounds * POLL)


@contextlib.contextmanager
def before_timeout(seconds, what):
    """A step that must not wait for a timeout of the programs which no option can lengthen.
    As in wait_for, only pauses count, so a stall of the machine is free."""
    done = threading.Event()
    pauses = 0

    def count():
        nonlocal pauses
        while not done.wait(POLL):
            pauses += 1
    threading.Thread(target=count, daemon=True).start()
    try:
        yield
    finally:
        done.set()
    check(pauses * POLL < 0.95 * seconds, '%s, without the timeout of %d s' % (what, seconds))


def sha256(path):
    digest = hashlib.sha256()
    with open(path, 'rb') as f:
        for block in iter(lambda: f.read(1 << 20), b''):
            digest.update(block)
    return digest.hexdigest()


files_compress = False


def use_compressible_files():
    """For the makers of samples, whose archives are committed and must stay small."""
    global files_compress
    files_compress = True


def make_file(path, size, seed=1):
    """A file of `size` bytes, the same each time. Its blocks neither compress nor repeat,
    so each one has to travel, and takes its full time on a slow link."""
    block = hashlib.sha512(str(seed).encode()).digest()
    with open(path, 'wb') as f:
        left = size
        counter = 0
        while left > 0:
            counter += 1
            base = hashlib.sha512(block + counter.to_bytes(8, 'big')).digest()
            length = min(left, 65536)
            rest = base * 1024 if files_compress else hashlib.shake_128(base).digest(length)
            chunk = (base + rest)[:length]
            f.write(chunk)
            left -= len(chunk)
    return path


reserved_ports = collections.deque(maxlen=64)  # select() takes only low descriptors


def reserve_port():
    """A port of the loopback that no other test gets, also while nothing listens on it."""
    keeper = socket.socket()
    # Below the ports of the kernel and of links, to which a client returns at its restart.
    for port in random.SystemRandom().sample(range(10000, 16000), 100):
        with contextlib.suppress(OSError):
            keeper.bind(('127.0.0.1', port))
            keeper.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            reserved_ports.append(keeper)
            return port
    raise Failure('no port is free')


def connect(state):
    """To the engine of this profile, however long its path is; or None."""
    line = socket.socket(socket.AF_UNIX)
    directory = os.open(state, os.O_PATH)
    try:
        line.connect('/proc/self/fd/%d/socket' % directory)
    except OSError:
        return line.close()
    finally:
        os.close(directory)
    line.settimeout(DEADLINE)
    return line


def engine_of(state):
    """The process that runs the engine of this profile, or None."""
    line = connect(state)
    if line is None:
        return None
    with line:
        return struct.unpack('3i', line.getsockopt(
            socket.SOL_SOCKET, socket.SO_PEERCRED, 12))[0]


def is_running(pid):
    try:
        with open('/proc/%d/stat' % pid) as f:
            fields = f.read().rsplit(')', 1)[1].split()
        return fields[0] != 'Z' or int(fields[17]) > 1  # threads
    except OSError:
        return False


def freeze(process):
    """SIGSTOP. Other threads run on until one has taken the signal, so this waits for all."""
    process.send_signal(signal.SIGSTOP)
    os.waitid(os.P_PID, process.pid, os.WSTOPPED | os.WEXITED | os.WNOWAIT)


def end_engines(top):
    """Those that screens have left running, with profiles below `top`."""
    for folder, _, names in os.walk(top):
        pid = engine_of(folder) if 'socket' in names else None
        if pid:
            with contextlib.suppress(ProcessLookupError):
                os.kill(pid, signal.SIGCONT)
                os.kill(pid, signal.SIGTERM)
            wait_for(lambda: not is_running(pid), 'an engine to end')


class Tracker:
    """On the loopback, or on a host of netlab.py."""
    host = None
    prefix = []
    ip = '127.0.0.1'
    http = 'off'
    build = None  # the directory of another release's programs

    def __init__(self, lab, port=0, host=None, build=None):
        self.lab = lab
        self.build = build
        self.host = host
        self.prefix = host.prefix if host else []
        self.ip = host.address if host else '127.0.0.1'
        self.data = os.path.join(lab.dir, 'tracker')
        self.log_path = os.path.join(lab.dir, 'tracker.log')
        self.port = port
        self.process = None
        self.start()

    def start(self):
        log = open(self.log_path, 'ab')
        before = os.path.getsize(self.log_path)
        listen = '%d' if self.host else '127.0.0.1:%d'
        if not self.host and not self.port:
            self.port = reserve_port()
        self.process = subprocess.Popen(
            self.prefix +
            [os.path.join(self.build or BUILD, 'p2p-tracker'),
             '--config', self.lab.tracker_config, '--data-dir', self.data,
             '--listen', listen % self.port, '--http', self.http,
             *self.lab.options],
            stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        log.close()

        def listening():
            if self.process.poll() is not None:
                raise Failure('the tracker ended: ' + self.log())
            with open(self.log_path, 'rb') as f:
                f.seek(before)
                for line in f:
                    if b'listening on ' in line:
                        text = line.split(b'listening on ')[1].split(b',')[0]
                        return int(text.rsplit(b':', 1)[1])
            return 0
        self.port = wait_for(listening, 'the tracker to listen')

    def log(self):
        with open(self.log_path, 'rb') as f:
            return f.read().decode('utf-8', 'replace')

    def kill(self):
        self.process.send_signal(signal.SIGKILL)
        self.process.wait()

    def stop(self):
        if self.process.poll() is None:
            self.process.send_signal(signal.SIGTERM)
            if self.process.wait(DEADLINE) != 0:
                raise Failure('the tracker ended with %d:\n%s'
                              % (self.process.returncode, self.log()))


class Client:
    """One member: a p2ptui that reads commands and answers with JSON lines."""
    build = None  # the directory of another release's programs

    def __init__(self, lab, name, options=(), host=None, build=None):
        self.lab = lab
        self.build = build
        self.name = name
        self.state = os.path.join(lab.dir, name)
        self.home = os.path.join(lab.dir, name + '-home')
        os.makedirs(self.home, exist_ok=True)
        self.log_path = os.path.join(lab.dir, name + '.log')
        self.options = list(options)
        self.prefix = host.prefix if host else []  # a program that starts it
        self.listen = [] if host else ['-l', '127.0.0.1:0']
        self.process = None
        self.pending = b''
        self.last_line = b''  # the last answer as it came
        self.start()

    def start(self):
        log = open(self.log_path, 'ab')
        environment = dict(os.environ, P2PTUI_PASSWORD='password of ' + self.name,
                           HOME=self.home, LC_ALL='C.UTF-8')
        self.pending = b''
        self.process = subprocess.Popen(
            self.prefix +
            [os.path.join(self.build or BUILD, 'p2ptui'), '--plain', '--json',
             '--config', self.lab.config,
             '--state-dir', self.state, '--download-dir', self.home]
            + self.lab.tracker_options() + self.listen + self.options,
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=log,
            env=environment)
        log.close()
        os.set_blocking(self.process.stdout.fileno(), False)

    def log(self):
        with open(self.log_path, 'rb') as f:
            return f.read().decode('utf-8', 'replace')

    def send(self, line):
        self.process.stdin.write(line.encode() + b'\n')
        self.process.stdin.flush()

    def has_answer(self):
        """Whether a JSON line is there, without waiting."""
        try:
            self.pending += os.read(self.process.stdout.fileno(), 1 << 20)
        except BlockingIOError:
            pass
        return b'\n' in self.pending or self.process.poll() is not None

    def answer(self, seconds=DEADLINE):
        """The next JSON line."""
        end = time.monotonic() + seconds
        fd = self.process.stdout.fileno()
        while b'\n' not in self.pending:
            left = end - time.monotonic()
            if left <= 0:
                raise Failure('%s does not answer; its log:\n%s'
                              % (self.name, self.log()))
            if select.select([fd], [], [], left)[0]:
                data = os.read(fd, 1 << 20)
                if not data:
                    raise Failure('%s ended (%s); its log:\n%s'
                                  % (self.name, self.process.poll(), self.log()))
                self.pending += data
        line, self.pending = self.pending.split(b'\n', 1)
        self.last_line = line
        return json.loads(line)

    def ask(self, line, seconds=DEADLINE):
        self.send(line)
        return self.answer(seconds)

    def do(self, line, seconds=DEADLINE):
        """Run a command that must succeed; its result."""
        reply = self.ask(line, seconds)
        if not reply['ok']:
            raise Failure('%s: %s: %s' % (self.name, line, reply['error']))
        return reply['result']

    def start_tracker(self, router='open'):
        """Returns the reply of `host` once the router has given that answer. A busy router can
        miss the search of UPnP, and the tracker then asks again later."""
        reply = self.do('host start')
        if reply['router'] == 'silent':
            wait_for(lambda: self.do('host')['router'] != 'silent', 'the router of ' + self.name)
            reply = self.do('host')
        check(reply['router'] == router, 'the router of %s is %s' % (self.name, router))
        return reply

    def refused(self, line, code):
        reply = self.ask(line)
        if reply['ok'] or reply['error']['code'] != code:
            raise Failure('%s: %s: expected %s, got %s'
                          % (self.name, line, code, reply))
        return reply['error']['message']

    def fresh(self, line):
        """The answer, which is not ok if it rests on a stored list."""
        reply = self.ask(line)
        return dict(reply, ok=False, result=[]) if 'old_list' in reply.get('warnings', []) \
            else reply

    def transfer(self, name):
        for row in self.do('show_downloads'):
            if row['name'] == name:
                return row
        return None

    def kill(self):
        self.process.send_signal(signal.SIGKILL)
        self.process.wait()

    def handles_sigterm(self):
        """False for the first moment after start(), when the signal would still kill it."""
        with open('/proc/%d/status' % self.process.pid) as f:
            masks = [int(line.split()[1], 16) for line in f
                     if line.startswith(('SigBlk:', 'SigCgt:'))]
        return any(mask & 1 << (signal.SIGTERM - 1) for mask in masks)

    def stop(self):
        wait_for(lambda: self.process.poll() is not None or self.handles_sigterm(),
                 self.name + ' to begin')
        if self.process.poll() is None:
            self.process.send_signal(signal.SIGTERM)
            try:
                status = self.process.wait(DEADLINE)
            except subprocess.TimeoutExpired:
                raise Failure('%s does not stop; its log:\n%s'
                              % (self.name, self.log()))
            if status != 0:
                raise Failure('%s ended with %d; its log:\n%s'
                              % (self.name, status, self.log()))


class Lab:
    """Scratch directory, one tracker, any number of clients.

    `host` is where the tracker runs (see netlab.py), else on the loopback;
    `options` are its own, and `build` is where it was built."""
    options = ()
    build = None
    tracker_config = os.devnull  # `config` gets the keys of a client's 'set'

    def __init__(self, host=None, options=(), build=None):
        self.build = build
        self.options = options
        self.host = host
        self.dir = tempfile.mkdtemp(prefix='p2p-test.')
        # Not what the administrator of this machine wrote.
        self.config = make_file(self.path('empty.conf'), 0)
        self.clients = []
        self.tracker = None

    def __enter__(self):
        self.tracker = Tracker(self, host=self.host, build=self.build)
        return self

    def __exit__(self, kind, value, trace):
        try:
            if kind is None:
                for client in self.clients:
                    client.stop()
                self.tracker.stop()
        finally:
            for client in self.clients:
                if kind is not None and client.process.poll() is not None:
                    print('%s had ended with %d' % (client.name, client.process.returncode))
            for one in self.clients + [self.tracker]:
                if one is not None and one.process.poll() is None:
                    one.process.kill()
                    one.process.wait()
            if kind is not None:
                print('--- tracker log ---\n' + self.tracker.log()[-4000:])
                for client in self.clients:
                    print('--- log of %s ---\n%s' % (client.name, client.log()[-4000:]))
            end_engines(self.dir)
            shutil.rmtree(self.dir, ignore_errors=True)

    def tracker_options(self):
        return ['-t', '%s:%d' % (self.tracker.ip, self.tracker.port)]

    def client(self, name, options=(), host=None, build=None):
        client = Client(self, name, options, host, build)
        self.clients.append(client)
        return client

    def member(self, name, group, owner=None, options=(), host=None, build=None):
        """An account in `group`: its creator, or let in by `owner`."""
        client = self.client(name, options, host, build)
        client.do('create_user ' + name)
        if owner is None:
            client.do('create_group ' + group)
        else:
            client.do('join_group ' + group)
            owner.do('accept_request %s %s' % (group, name))
        return client

    def path(self, *parts):
        return os.path.join(self.dir, *parts)


class HomeLab(Lab):
    """No tracker is there until a client starts its own."""

    def __enter__(self):
        return self

    def __exit__(self, kind, value, trace):
        try:
            for client in self.clients:
                if kind is None:
                    client.stop()
                else:
                    print('--- log of %s ---\n%s' % (client.name, client.log()[-4000:]))
        finally:
            for client in self.clients:
                client.kill()
                self.operate(client, 'stop')
            end_engines(self.dir)
            shutil.rmtree(self.dir, ignore_errors=True)

    def tracker_options(self):
        return []

    def operate(self, client, *words):
        """p2p-tracker on the data of this client's tracker."""
        return subprocess.run(
            [os.path.join(BUILD, 'p2p-tracker'), '--config', self.config,
             '--data-dir', os.path.join(client.state, 'tracker'), *words],
            capture_output=True, text=True, timeout=DEADLINE)


def check(condition, what):
    if not condition:
        raise Failure(what)
    print('ok: ' + what)


def check_time(took, limit, what):
    """A promised time in seconds. Only "make check-timing" enforces it, on an idle machine."""
    text = '%s: %.2f s, goal %g s' % (what, took, limit)
    if os.environ.get('P2P_TEST_TIMING'):
        check(took < limit, text)
    else:
        print('time: ' + text)


skipped_parts = []


def skip_part(reason):
    """The rest of the test goes on, but run() does not call it passed."""
    print('skipped: ' + reason)
    skipped_parts.append(reason)


# A prefix for programs. Root may read everything, unless it gives that up.
AS_OTHERS = [] if os.geteuid() != 0 else [
    'setpriv', '--inh-caps=-all', '--bounding-set=-dac_override,-dac_read_search']


def restart_without_privileges(client):
    """So that permissions hold for it; False, and a skipped part, if impossible."""
    if subprocess.run(AS_OTHERS + ['test', '-e', client.state]).returncode:
        skip_part('this root cannot give up its privileges')
        return False
    client.do('list')  # its last command gives the exit status
    client.stop()
    client.prefix = AS_OTHERS
    client.start()
    return True


def allow_inspection():
    """Lets the test trace the programs that it starts from now on, and read /proc/PID/io and
    /proc/PID/fd. They hold keys, so otherwise that takes CAP_SYS_PTRACE."""
    if can_inspect_protected():
        return
    directory = tempfile.mkdtemp(prefix='p2p-test.')
    atexit.register(shutil.rmtree, directory)
    source = os.path.join(os.path.dirname(__file__), '../../lib/dumpable.c')
    subprocess.run([*os.environ.get('CC', 'cc').split(), '-shared', '-fPIC', '-o',
                    directory + '/dumpable.so', source], check=True)
    os.environ['LD_PRELOAD'] = directory + '/dumpable.so'


def run(main):
    """Run a test's main function; 77 when the programs are not built, or when a
    part was skipped."""
    if not os.path.exists(os.path.join(BUILD, 'p2ptui')):
        print('p2ptui is not built')
        sys.exit(77)
    signal.signal(signal.SIGHUP, signal.SIG_DFL)  # p2ptui would inherit a nohup
    try:
        main()
    except Failure as failure:
        print('FAILED: %s' % failure)
        sys.exit(1)
    if skipped_parts:
        sys.exit(77)
