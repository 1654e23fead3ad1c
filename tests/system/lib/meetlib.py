# SPDX-License-Identifier: MIT
"""A routed internet with homes behind closed routers, and a private DHT.

    with meetlib.Internet() as net, clientlib.HomeLab() as lab:
        dht = net.dht()
        alice = lab.client('alice', dht.options, net.home('alice', 'plain'))
        bob = lab.client('bob', dht.options, net.home('bob', 'random', delay=20))
        bob.do('join %s bob' % meetlib.found(alice))

It is a netlab.Net, so net.host(NAME) is a computer with a public address. No packet
leaves it, and its computers resolve no name but those given to name(). So net.dht,
which is off in all other tests, is unset here. A home is its computer, a netlab.Host;
`enter()` lets the test itself send from there.
"""
import collections
import contextlib
import importlib.util
import os
import re
import select
import shutil
import subprocess
import sys
import tempfile

import netlab
from clientlib import BUILD, DEADLINE, Failure

# The routers of a home:
#   plain   keeps ports, and drops what nobody asked for
#   reset   answers that with RST or ICMP
#   leaky   takes it in itself, remembers it, and gives the next call another port
#   double  plain, behind a plain carrier-grade NAT
#   shift   plain, behind one that gives each socket one other port
#   random  plain, behind one that gives each destination another port
# There is also "open", which runs miniupnpd, for a client with net.router=on.
KINDS = 'plain', 'reset', 'leaky', 'double', 'shift', 'random'
CHANGES = {  # to netlab's rules, on the outermost router
    'reset': 'insert rule inet filter input iifname wan0 ct state new meta l4proto udp reject\n'
             'insert rule inet filter input iifname wan0 ct state new meta l4proto tcp '
             'reject with tcp reset',
    'leaky': 'flush chain inet filter input',
    'shift': 'insert rule ip nat post oifname wan0 meta l4proto { tcp, udp } '
             'masquerade to :10000-19999',
}

CORE, CORE6 = '11.78.0.254', '2001:db8::fffe'
NODES = '11.80.0.0/16'
MODEL_NODES = '15.0.0.0/8'  # of dhtmodel.py
ALL_NODES = '{ %s, %s }' % (NODES, MODEL_NODES)
PORT = 6881
FIRST_NODES = ('dht.libtorrent.org', 'dht.transmissionbt.com', 'router.bt.ouinet.work',
               'relay.pkarr.org')

# The core stands for many routers: a TTL below 8 expires in it.
CORE_RULES = '''
table inet core {
  chain far { type filter hook prerouting priority -300
    ip ttl < 8 ip ttl set 1
    ip6 hoplimit < 8 ip6 hoplimit set 1
  }
  chain silent { type filter hook forward priority 0; }
}
'''

COUNTERS = '''
table ip traffic {
  chain sent { type filter hook %s priority 10; ip daddr %s counter; }
  chain received { type filter hook %s priority 10; ip saddr %s counter; }
}
'''

# nscd and systemd-resolved would answer from outside the namespace.
OWN_RESOLVER = '''
for file in hosts nsswitch.conf resolv.conf; do
    [ ! -e /etc/$file ] || mount --bind "${0%/*}/$file" /etc/$file || exit
done
[ ! -d /run/nscd ] || mount -t tmpfs none /run/nscd || exit
exec "$@"
'''

# To the DHT and from it. Bytes include the headers of IP and UDP.
Traffic = collections.namedtuple('Traffic', 'packets bytes packets_back bytes_back')


def nft(host, rules):
    host.run('nft', '-f', '-', input=rules + '\n')


def counted(host):
    found = re.findall(r'packets (\d+) bytes (\d+)', host.run('nft', 'list table ip traffic'))
    return Traffic(*(int(number) for pair in found for number in pair))


def process_in(host, name):
    """The pid of its process of that name, or None. Others may end during the search."""
    for pid in host.pids():
        with contextlib.suppress(OSError), open('/proc/%d/comm' % pid) as comm:
            if comm.read() == name + '\n':
                return pid
    return None


class Home(netlab.Host):
    """The computer of a home. `router` is the home's own; `outermost` has the public address."""

    def __init__(self, net, name, kind, ipv6, cable):
        if kind not in KINDS + ('open',):
            raise Failure('no such router: ' + kind)
        carrier = None
        if kind in ('double', 'shift', 'random'):
            carrier = net.router(name + '-isp', 'symmetric' if kind == 'random' else 'port',
                                 block='100.64')
        self.kind = kind
        self.router = net.router(name + '-router', behind=carrier)
        self.outermost = carrier or self.router
        super().__init__(net, name, len(net.hosts) + 1)
        self.router.connect(self)
        if kind in CHANGES:
            nft(self.outermost, CHANGES[kind])
        if kind == 'open':
            if not netlab.MINIUPNPD:
                netlab.skip('miniupnpd is not installed')
            self.router.open_ports(net.dir)
        if ipv6:
            block = '2001:db8:%d::/64' % self.router.number
            net.core.ip('-6', 'route', 'replace', block, 'via', self.outermost.address6)
            if carrier:
                carrier.ip('-6', 'route', 'add', block, 'via', self.router.address6)
        else:
            self.without_ipv6()
        if cable:
            self.cable(**cable)
        nft(self, COUNTERS % ('output', ALL_NODES, 'input', ALL_NODES))
        net.give_resolver(self)

    @property
    def public(self):
        return self.outermost.address

    def cable(self, **values):
        """The line to the internet: delay=MS each way, loss=%, up=KBIT/S; cable=0 pulls it."""
        self.outermost.cable(**values)

    def renumber(self):
        """Another public address. Connections of the old one are dead."""
        self.outermost.ip('addr', 'flush', 'dev', 'wan0', 'to', self.public)
        self.net.core.ip('route', 'add', 'blackhole', self.public)
        self.net.spare_number -= 1
        self.outermost.address = '11.78.0.%d' % self.net.spare_number
        self.net.route(self.outermost, 'wan0')

    def forget(self):
        """Its routers lose their connections, as after a restart or a long silence."""
        if not shutil.which('conntrack'):
            netlab.skip('conntrack is not installed')
        for router in {self.router, self.outermost}:
            router.run('conntrack', '-F')

    def block_udp(self, blocked=True):
        """As the firewall of an office does, in silence."""
        rule = 'chain forward { type filter hook forward priority -10; meta l4proto udp drop; }'
        nft(self.router, 'table inet office\ndelete table inet office\n'
            'table inet office { %s\n}' % (rule if blocked else ''))

    def traffic(self):
        """Between this computer and the DHT."""
        return counted(self)


def require_dht():
    if importlib.util.find_spec('libtorrent') is None:
        netlab.skip('python3-libtorrent is not installed')
    if 'without ngtcp2' in subprocess.check_output([BUILD + '/p2ptui', '--version'], text=True):
        netlab.skip('p2ptui is built without ngtcp2')


def start_nodes(host, script, *arguments):
    words = [sys.executable, os.path.join(os.path.dirname(__file__), script), *arguments]
    process = subprocess.Popen(host.prefix + words, bufsize=0,
                               stdin=subprocess.PIPE, stdout=subprocess.PIPE)
    if not select.select([process.stdout], [], [], DEADLINE)[0] or \
            process.stdout.readline() != b'ready\n':
        raise Failure('the nodes of the DHT do not start')
    return process


class LargeDht:
    """The model of dhtmodel.py, whose Shape has the keywords. `setting` is as in Dht."""
    setting = '15.0.1.1:6881,15.0.2.1:6881'

    def __init__(self, net, **shape):
        require_dht()
        self.net = net
        self.host = net.host('dht')
        self.host.ip('route', 'add', 'local', MODEL_NODES, 'dev', 'lo')
        net.core.ip('route', 'add', MODEL_NODES, 'via', self.host.address)
        self.process = None
        self.restart(**shape)

    def restart(self, **shape):
        if self.process:
            self.process.communicate()
        self.process = start_nodes(self.host, 'dhtmodel.py',
                                   *('%s=%s' % pair for pair in shape.items()))


class Dht:
    """libtorrent's nodes, each in a /24 of its own. The first two are the first nodes:
    `setting` is the value of net.dht that names them, and `options` set it."""

    def __init__(self, net, count, cable):
        require_dht()
        self.net = net
        self.host = net.host('dht', **cable)
        self.addresses = []
        for _ in range(count):
            self.add_address()
        net.core.ip('route', 'add', NODES, 'via', self.host.address)
        nft(net.core, COUNTERS % ('forward', NODES, 'forward', NODES))
        self.setting = ','.join('%s:%d' % (address, PORT) for address in self.addresses[:2])
        self.options = ['--set', 'net.dht=' + self.setting]
        self.words = ['dhtnodes.py', *self.addresses]
        self.process = None
        self.restart()

    def restart(self):
        """The nodes get new ids, and have forgotten all items."""
        if self.process:
            self.process.communicate()
        self.process = start_nodes(self.host, *self.words)

    def add_address(self):
        """One more of `host`, for a node that the test runs itself."""
        self.addresses.append('11.80.%d.1' % (len(self.addresses) + 1))
        self.host.ip('addr', 'add', self.addresses[-1] + '/24', 'dev', 'eth0')
        return self.addresses[-1]

    def introduce(self, address):
        """libtorrent's nodes learn of the node that now runs there."""
        self.process.stdin.write(address.encode() + b'\n')

    def silence(self, addresses=None):
        """From now on exactly these answer no home, though other nodes name them.
        All by default; [] ends it."""
        silent = self.addresses if addresses is None else addresses
        nft(self.net.core, 'flush chain inet core silent' + ''.join(
            '\nadd rule inet core silent ip daddr %s drop' % one for one in silent))

    def replace_first_nodes(self):
        """The built-in names lead to this DHT, for tests with net.dht on or unset."""
        nft(self.host, 'table ip first { chain pre { type nat hook prerouting priority -100\n'
            'udp dport 25401 dnat to %s:%d\n}\n}' % (self.addresses[0], PORT))
        for name, address in zip(FIRST_NODES, self.addresses):
            self.net.name(name, address)

    def traffic(self):
        """Of all homes. What silent nodes swallow is not counted: see Home.traffic()."""
        return counted(self.net.core)


class Internet(netlab.Net):
    def __init__(self):
        super().__init__()
        self.core = None
        self.spare_number = 254
        self.dir = None

    def __enter__(self):
        super().__enter__()
        try:
            self.dir = tempfile.mkdtemp(prefix='p2p-test.')
            for name, text in (('run', OWN_RESOLVER), ('hosts', '127.0.0.1 localhost\n'),
                               ('nsswitch.conf', 'hosts: files\n'), ('resolv.conf', '')):
                with open(os.path.join(self.dir, name), 'w') as f:
                    f.write(text)
            self.core = netlab.Host(self, 'core', 1)
            self.core.run('sysctl', '-qw', 'net.ipv4.ip_forward=1',
                          'net.ipv4.conf.all.send_redirects=0',
                          'net.ipv4.conf.default.send_redirects=0',
                          'net.ipv6.conf.all.forwarding=1')
            self.plug(self.core, 'eth0')
            self.core.own(CORE, CORE6)
            nft(self.core, CORE_RULES)
        except BaseException:
            self.__exit__()
            raise
        os.environ.pop('P2PTUI_NET_DHT', None)
        return self

    def __exit__(self, *_):
        os.environ['P2PTUI_NET_DHT'] = 'off'
        super().__exit__()
        shutil.rmtree(self.dir)

    def join(self, host, device):
        """All its packets pass the core."""
        self.plug(host, device)
        host.address, host.address6 = '11.78.0.%d' % host.number, '2001:db8::%d' % host.number
        self.route(host, device)
        host.ip('-6', 'addr', 'add', host.address6 + '/64', 'dev', device, 'nodad')
        host.ip('-6', 'route', 'add', 'default', 'via', CORE6)

    def route(self, host, device):
        host.ip('addr', 'add', host.address + '/32', 'dev', device)
        host.ip('route', 'replace', 'default', 'via', CORE, 'dev', device, 'onlink')

    def give_resolver(self, host):
        host.prefix = ['ip', 'netns', 'exec', host.space, 'sh', os.path.join(self.dir, 'run')]

    def name(self, name, address):
        with open(os.path.join(self.dir, 'hosts'), 'a') as f:
            print(address, name, file=f)

    def host(self, name, behind=None, **cable):
        """With behind=home.router, a second computer in that home."""
        host = super().host(name, behind, **cable)
        self.give_resolver(host)
        return host

    def home(self, name, kind='plain', ipv6=False, **cable):
        return Home(self, name, kind, ipv6, cable)

    def dht(self, count=16, **cable):
        """delay=50 makes each answer take 100 ms."""
        return Dht(self, count, cable)


def found(client, group='lab'):
    """The client hosts a tracker and a group; an invitation to it."""
    client.do('host start')
    client.do('create_user ' + client.name)
    client.do('create_group ' + group)
    return invite(client, group)


def invite(client, group='lab'):
    return client.do('invite ' + group)['line']
