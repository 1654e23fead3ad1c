# SPDX-License-Identifier: MIT
"""One trial of bench_varying.py: a transfer between two homes, while the sender's link changes."""
import concurrent.futures
import contextlib
import dataclasses
import os
import shutil
import socket
import statistics
import struct
import subprocess
import sys
import threading
import time
from typing import Callable

import meetlib
import netlab
from clientlib import Failure, HomeLab, wait_for
from swarm_runs import total
from varying_links import Link, State

PEER = os.path.join(os.path.dirname(os.path.abspath(__file__)), 'varying_peer.py')
FLOWING_BYTES = 300_000  # the schedule starts when these have arrived
RIVAL_PORT = 7100
MIN_BURST, FRAME = 8000, 1514  # bytes
POLL_US = 2000
PING_S = 0.047
SO_TIMESTAMP = 29
TIMEVAL = struct.Struct('ll')
ECHO = struct.Struct('!HHHH')  # ICMP: type and code, checksum, identifier, sequence number
ECHO_REQUEST, ECHO_REPLY = 0x0800, 0
IP_HEADER = 20


@dataclasses.dataclass
class Trial:
    name: str
    link: Link
    contender: str
    warm_s: int  # before the measurement
    seconds: int
    source: str  # the file to send; its torrent is beside it
    sender_build: str
    receiver_build: str
    is_exact: bool
    keep: str | None  # a directory for logs and the time series


@dataclasses.dataclass
class Sample:
    seconds: float
    payload: int
    wire: int
    rival: int  # bytes of the other upload


@dataclasses.dataclass
class Figures:
    mbit: float
    wire_mbit: float  # with headers and duplicates
    median_ms: float
    p95_ms: float
    rival_mbit: float


@dataclasses.dataclass
class Recording:
    began: float  # Unix time
    samples: list[Sample]  # one a second
    pings: list[tuple[float, float]]  # the second of sending, and the added ms

    def figures(self, begin: int, end: int) -> Figures:
        first, last = self.samples[begin], self.samples[end]
        scale = 8e-6 / (last.seconds - first.seconds)
        added = sorted(ms for sent, ms in self.pings if begin <= sent < end) or [float('inf')]
        return Figures((last.payload - first.payload) * scale, (last.wire - first.wire) * scale,
                       statistics.median(added), added[len(added) * 95 // 100],
                       (last.rival - first.rival) * scale)

    def write(self, path: str, link: Link) -> None:
        with open(path, 'w') as f:
            print('UTC          second    link     rtt payload    wire   added     p95', file=f)
            for second in range(len(self.samples) - 1):
                clock = time.strftime('%T', time.gmtime(self.began + second))
                print('%s.%03d %6d %7.1f %7.0f %7.1f %7.1f %7.0f %7.0f' % (
                    clock, self.began % 1 * 1000, second, link.mean_mbit(second, second + 1),
                    link.state_at(second + 0.5).rtt_ms,
                    *dataclasses.astuple(self.figures(second, second + 1))[:4]), file=f)


class Internet(meetlib.Internet):
    """Packets between homes skip the core, which saves CPU time."""

    def route(self, host: netlab.Host, device: str) -> None:
        super().route(host, device)
        host.ip('route', 'add', '11.78.0.0/24', 'dev', device)


def sleep_until(moment: float) -> None:
    time.sleep(max(0, moment - time.time()))


def wire_bytes() -> int:
    """Received by the computer that this thread has entered."""
    with open('/proc/thread-self/net/dev') as f:
        return int(f.read().split('eth0:')[1].split()[0])


class Testbed:
    """The queue is a tbf in the sender's router, so that a new rate also applies to packets
    that already wait. netswitch adds delay, loss and reordering."""

    def __init__(self, net: Internet, trial: Trial) -> None:
        self.net, self.link, self.seconds = net, trial.link, trial.warm_s + trial.seconds
        self.sender = net.home('sender').use_congestion('cubic')
        self.receiver = net.home('receiver').use_congestion('cubic')
        self.bystander = net.host('bystander', behind=self.sender.router)
        # A queued GSO packet would block tbf if the burst then fell below its size.
        self.sender.ip('link', 'set', 'eth0', 'gso_max_segs', str(MIN_BURST // FRAME))
        self.tc = subprocess.Popen(self.sender.router.prefix + ['tc', '-batch', '-'],
                                   stdin=subprocess.PIPE, bufsize=0)
        net.order('exact' if trial.is_exact else 'poll %d' % POLL_US)
        self.apply(self.link.states[0])
        self.rival_bytes = 0

    def forward_ports(self, protocol: str) -> None:
        meetlib.nft(self.sender.router, 'add rule ip nat pre iifname wan0 ip protocol %s dnat to %s'
                    % (protocol, self.sender.address))

    def apply(self, state: State) -> None:
        self.tc.stdin.write(
            b'qdisc replace dev wan0 root handle 1: tbf rate %dkbit burst %d limit %dk\n'
            % (state.mbit * 1000, max(MIN_BURST, state.mbit * 500), self.link.queue_kib))
        self.sender.cable(delay=state.rtt_ms / 2, loss=state.loss, disorder=state.reorder, fifo=1)

    def vary(self, began: float) -> None:
        for start, state in self.link.schedule(self.seconds):
            sleep_until(began + start)
            self.apply(state)

    def ping(self, began: float) -> list[tuple[float, float]]:
        """Kernels answer and timestamp the pings, so this process may be scheduled late."""
        self.bystander.enter()
        sent: list[float] = []
        pings = []
        with socket.socket(type=socket.SOCK_RAW, proto=socket.IPPROTO_ICMP) as icmp:
            icmp.setsockopt(socket.SOL_SOCKET, SO_TIMESTAMP, 1)
            icmp.connect((self.receiver.public, 0))
            while time.time() < began + self.seconds:
                request = ECHO.pack(ECHO_REQUEST, 0xffff - ECHO_REQUEST - len(sent), 0, len(sent))
                sent.append(time.time() - began)
                icmp.send(request)
                time.sleep(PING_S)
                pings += [(sent[number], self.added_ms(sent[number], arrived - began))
                          for number, arrived in echo_replies(icmp)]
        return pings

    def added_ms(self, sent: float, arrived: float) -> float:
        """The delay applies after the queue, so it is looked up back from the arrival."""
        answered = arrived - self.link.state_at(arrived).rtt_ms / 2000
        return max(0, 1000 * (arrived - sent) - self.link.state_at(answered).rtt_ms)

    def start_rival(self) -> None:
        """The bystander uploads to the receiver until this process ends."""
        def send() -> None:
            self.bystander.enter()
            with socket.create_connection((sink.public, RIVAL_PORT)) as out:
                while True:
                    out.sendall(bytes(1 << 16))

        def receive(listener: socket.socket) -> None:
            with listener, listener.accept()[0] as source:
                while data := source.recv(1 << 16):
                    self.rival_bytes += len(data)

        sink = self.receiver
        meetlib.nft(sink.router, 'add rule ip nat pre iifname wan0 tcp dport %d dnat to %s'
                    % (RIVAL_PORT, sink.address))
        for side in 'dport', 'sport':
            meetlib.nft(self.sender.router,
                        'insert rule inet filter forward tcp %s %d accept' % (side, RIVAL_PORT))
        self.bystander.use_congestion('cubic')
        self.bystander.ip('link', 'set', 'eth0', 'gso_max_segs', str(MIN_BURST // FRAME))
        listener = socket.create_server(('', RIVAL_PORT))
        threading.Thread(target=receive, args=(listener,), daemon=True).start()
        threading.Thread(target=send, daemon=True).start()

    def record(self, payload_bytes: Callable[[], int]) -> Recording:
        self.receiver.enter()
        wait_for(lambda: wire_bytes() > FLOWING_BYTES, 'data to flow', 30)
        if self.link.has_rival:
            self.start_rival()
        began = time.time()
        samples = []
        with concurrent.futures.ThreadPoolExecutor(2) as pool:
            varying, pings = pool.submit(self.vary, began), pool.submit(self.ping, began)
            for second in range(self.seconds + 1):
                sleep_until(began + second)
                payload = payload_bytes()
                samples.append(Sample(time.time() - began, payload, wire_bytes(), self.rival_bytes))
        varying.result()
        if self.tc.poll() is not None:
            raise Failure('tc could not shape the link')
        return Recording(began, samples, pings.result())


def echo_replies(icmp: socket.socket) -> list[tuple[int, float]]:
    """The sequence number and the arrival time of each reply that waits."""
    replies = []
    with contextlib.suppress(BlockingIOError):
        while True:
            packet, control, _, _ = icmp.recvmsg(256, 256, socket.MSG_DONTWAIT)
            kind, _, _, number = ECHO.unpack_from(packet, IP_HEADER)
            seconds, microseconds = TIMEVAL.unpack(control[0][2])
            if kind == ECHO_REPLY:
                replies.append((number, seconds + microseconds / 1e6))
    return replies


def run_rival(bed: Testbed, lab: HomeLab, trial: Trial) -> Recording:
    def start(host: netlab.Host, *words: str) -> subprocess.Popen:
        command = [sys.executable, PEER, trial.contender, trial.source + '.torrent', *words]
        peer = subprocess.Popen(host.prefix + command,
                                stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0)
        stack.callback(peer.kill)
        if not peer.stdout.readline():
            raise Failure('the %s did not start' % host.name)
        return peer

    def payload_bytes() -> int:
        receiver.stdin.write(b'\n')
        return int(receiver.stdout.readline())

    bed.forward_ports('udp' if trial.contender == 'utp' else 'tcp')
    with contextlib.ExitStack() as stack:
        start(bed.sender, os.path.dirname(trial.source))
        receiver = start(bed.receiver, lab.dir, bed.sender.public)
        return bed.record(payload_bytes)


def run_p2ptui(bed: Testbed, lab: HomeLab, trial: Trial) -> Recording:
    """The sender hosts the tracker."""
    is_udp = trial.contender.startswith('udp')
    options = ['--set', 'net.yield=off'] if trial.contender.endswith('-off') else []
    if is_udp:
        dht = meetlib.LargeDht(bed.net, rtt=10, silent=0, legacy=0, loss=0)  # the cheapest to run
        options += ['--set', 'net.dht=' + dht.setting]
        meetlib.nft(bed.sender.router, 'insert rule inet filter forward ip protocol tcp drop')
    else:
        options += ['--set', 'net.dht=off']
        bed.forward_ports('tcp')
    sender = lab.client('sender', options, bed.sender, trial.sender_build)
    receiver = lab.client('receiver', options, bed.receiver, trial.receiver_build)
    try:
        if not is_udp:
            sender.do('host start ' + bed.sender.public)
        invitation = meetlib.found(sender)
        sender.do('upload_file %s lab' % trial.source)
        receiver.do('join %s receiver' % invitation)
        name = os.path.basename(trial.source)
        shell = lab.client('receiver', options, bed.receiver, trial.receiver_build)
        shell.send('download_file lab ' + name)
        recording = bed.record(lambda: total(receiver, 'total_down'))
        routes = [(peer['way'], peer['udp']) for peer in receiver.do('peers lab ' + name)]
        if routes != [('met', True) if is_udp else ('direct', False)]:
            raise Failure('unexpected routes: %s' % routes)
        return recording
    finally:
        for client in reversed(lab.clients):
            client.kill()
            if trial.keep:
                shutil.copy(client.log_path, kept_path(trial, client.name + '.log'))


def kept_path(trial: Trial, suffix: str) -> str:
    return '%s/%s.%s.%s' % (trial.keep, trial.name, trial.contender, suffix)


def run(trial: Trial) -> Figures:
    """Needs a process of its own, which it leaves in a deleted network namespace."""
    with HomeLab() as lab, Internet() as net:
        with contextlib.suppress(PermissionError):  # a late switch looks like a full queue
            os.setpriority(os.PRIO_PROCESS, net.switch.pid, -10)
        transfer = run_rival if trial.contender in ('plain', 'utp') else run_p2ptui
        recording = transfer(Testbed(net, trial), lab, trial)
    if trial.keep:
        recording.write(kept_path(trial, 'series'), trial.link)
    return recording.figures(trial.warm_s, trial.warm_s + trial.seconds)
