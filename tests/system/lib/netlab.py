# SPDX-License-Identifier: MIT
"""An internet of network namespaces, for tests of what loopback cannot show.

    with Net() as net:
        tracker = net.host('t')
        home = net.router('home', kind='port', up=5000, delay=20)
        alice = net.host('alice', behind=home)
        with clientlib.Lab(tracker) as lab:
            a = lab.member('alice', 'lab', host=alice)

Addresses are 11.78.0.0/24 and 2001:db8::/64 on the internet, 192.168.N.0/24 and
2001:db8:N::/64 behind router N: they exist only in here. Needs root, "ip", "nft"
and /dev/net/tun; without them the test is skipped. tests/lib/netswitch.c says
what a cable can be told (`up`, `down`, `delay`, `jitter`, `loss`, `disorder`,
`queue`, `cable`, `fifo`).
"""
import contextlib
import ctypes
import functools
import os
import re
import shutil
import subprocess
import sys

from abilities import can_build_networks
from clientlib import BUILD, Failure, wait_for

SWITCH = os.path.join(BUILD, 'tests/lib/netswitch')

# What a router does with calls from outside. "port" is what most homes have:
# only whom somebody inside wrote to may answer.
KINDS = {
    'port': ('', ''),
    'cone': ('iifname "wan0" tcp dport @used dnat to %s', ''),
    'symmetric': ('', 'fully-random'),
}

RULES = '''
table ip nat {
  set used { type inet_service; flags dynamic,timeout; timeout 2m; }
  chain pre { type nat hook prerouting priority -100; policy accept
    %s
  }
  chain post { type nat hook postrouting priority 100; policy accept
    oifname "wan0" meta l4proto tcp update @used { tcp sport }
    oifname "wan0" masquerade %s
  }
}
table inet filter {
  chain input { type filter hook input priority 0; policy accept
    iifname "wan0" ct state established,related accept
    iifname "wan0" meta l4proto { icmp, ipv6-icmp } accept
    iifname "wan0" drop
  }
  chain forward { type filter hook forward priority 0; policy drop
    iifname "lan0" accept
    ct state established,related accept
    ct status dnat accept
  }
}
'''

MINIUPNPD = shutil.which('miniupnpd', path=os.environ['PATH'] + ':/usr/sbin')

MAPPER_RULES = '''
table inet miniupnpd {
  chain miniupnpd { }
  chain prerouting_miniupnpd { }
  chain postrouting_miniupnpd { }
  chain pre { type nat hook prerouting priority -100; jump prerouting_miniupnpd; }
}
flush chain inet miniupnpd miniupnpd
flush chain inet miniupnpd prerouting_miniupnpd
'''

MAPPER_CONFIG = '''
ext_ifname=wan0
listening_ip=lan0
enable_natpmp=%s
enable_upnp=%s
secure_mode=yes
uuid=00000000-0000-0000-0000-000000000001
upnp_table_name=miniupnpd
upnp_nat_table_name=miniupnpd
%s 0-65535 0.0.0.0/0 0-65535
'''


def run(*words, **options):
    done = subprocess.run(words, stdout=subprocess.PIPE, text=True,
                          stderr=subprocess.STDOUT, **options)
    if done.returncode != 0:
        raise Failure('%s: %s' % (' '.join(words), done.stdout))
    return done.stdout


def skip(reason):
    print(reason)
    sys.exit(77)


class Host:
    """A computer: a namespace with addresses. `prefix` starts programs in it."""

    def __init__(self, net, name, number):
        self.net = net
        self.name = name
        self.number = number
        self.space = '%s-%s' % (net.prefix, name)
        self.port = None  # of the switch, when it has a cable of its own
        self.address = None
        self.address6 = None
        self.has_ipv6 = True
        self.prefix = ['ip', 'netns', 'exec', self.space]
        run('ip', 'netns', 'add', self.space)
        net.hosts.append(self)  # from here on it is taken away at the end
        self.ip('link', 'set', 'lo', 'up')

    def ip(self, *words):
        run('ip', '-n', self.space, *words)

    def run(self, *words, **options):
        return run(*self.prefix, *words, **options)

    def enter(self):
        """From now on this thread, and what it starts, runs on that computer."""
        with open('/run/netns/' + self.space) as f:
            if ctypes.CDLL(None).setns(f.fileno(), 0) != 0:
                raise Failure('cannot enter ' + self.space)

    def plug(self, device, name):
        """Take a device into the namespace under another name."""
        run('nsenter', '-n', '-t', str(self.net.switch.pid),  # also after enter()
            'ip', 'link', 'set', device, 'netns', self.space)
        self.ip('link', 'set', device, 'name', name)
        self.ip('link', 'set', name, 'up')

    def own(self, address, address6, device='eth0'):
        self.address = address
        self.address6 = address6
        self.ip('addr', 'add', address + '/24', 'dev', device)
        self.ip('-6', 'addr', 'add', address6 + '/64', 'dev', device, 'nodad')

    def without_ipv6(self):
        """There routers are only firewalls, through which any two meet."""
        self.ip('-6', 'addr', 'flush', 'dev', 'eth0')
        self.has_ipv6 = False
        return self

    def use_congestion(self, name):
        """For TCP over the routes that it has now."""
        for family in ['-4', '-6'] if self.has_ipv6 else ['-4']:
            for route in self.run('ip', family, 'route').replace('linkdown', '').splitlines():
                self.ip(family, 'route', 'replace', *route.split(), 'congctl', name)
        return self

    def pretend(self, directory, battery=False, uptime=60, sleeps=0):
        """What its programs read of power and uptime; `directory` takes the files."""
        files = {'uptime': '%d.00 0.00' % uptime,
                 'sys/power/suspend_stats/success': sleeps,
                 'sys/class/power_supply/mouse/type': 'Battery',
                 'sys/class/power_supply/mouse/scope': 'Device',
                 'sys/class/power_supply/main/type': 'Battery' if battery else 'Mains',
                 'run': 'mount --bind {0}/sys /sys && mount --bind {0}/uptime /proc/uptime'
                        ' && exec "$@"'.format(directory)}
        for name, text in files.items():
            os.makedirs(os.path.dirname(os.path.join(directory, name)), exist_ok=True)
            with open(os.path.join(directory, name), 'w') as f:
                print(text, file=f)
        self.prefix = ['ip', 'netns', 'exec', self.space, 'sh', os.path.join(directory, 'run')]
        return self

    def move(self, number):
        """Another address in the same home, as routers give after a while."""
        net, _ = self.address.rsplit('.', 1)
        self.ip('addr', 'del', self.address + '/24', 'dev', 'eth0')
        self.address = '%s.%d' % (net, number)
        self.ip('addr', 'add', self.address + '/24', 'dev', 'eth0')
        self.ip('route', 'replace', 'default', 'via', net + '.1')

    def carry(self, router):
        """Off to another home: what was connected is not told."""
        self.ip('link', 'del', 'eth0')
        router.connect(self)

    def cable(self, **values):
        """Change the cable to the internet: net.host('x').cable(up=5000)."""
        self.net.order('set %s %s' % (self.port, ' '.join(
            '%s=%s' % pair for pair in values.items())))

    def pids(self):
        return [int(pid) for pid in run('ip', 'netns', 'pids', self.space).split()]


@functools.cache
def sticks_after_gap():
    """miniupnpd 2.3.10 refuses every later mapping once it has seen wan0 without an address. The
    lab then restarts it, as its owner must. home_routers has that fault on its own."""
    version = re.search(r'miniupnpd (\d+)\.(\d+)\.(\d+)', run(MINIUPNPD, '--version'))
    return version is not None and tuple(map(int, version.groups())) >= (2, 3, 10)


class Mapper:
    """miniupnpd on a router. Its files begin with `path`, and it listens at the UDP `port`."""

    def __init__(self, router, path, port, prefix):
        self.router, self.path, self.port, self.prefix = router, path, port, prefix
        self.start()

    def start(self):
        self.router.run('nft', '-f', '-', input=MAPPER_RULES)
        with open(self.path + '.log', 'a') as log:
            self.process = subprocess.Popen(
                [*self.router.prefix, *self.prefix, MINIUPNPD, '-d', '-f', self.path + '.conf',
                 '-P', self.path + '.pid'], stdout=log, stderr=log)
        wait_for(lambda: ':%d ' % self.port in self.router.run('ss', '-uan'), 'miniupnpd')

    def kill(self):
        self.process.kill()

    def wait(self):
        self.process.wait()

    def restart(self):
        self.kill()
        self.wait()
        self.start()


class Router(Host):
    """A home's router: it hides the hosts behind it, one /24 and one /64.
    It may stand `behind` another one, that of a carrier; then IPv6 ends there."""

    def __init__(self, net, name, number, kind, behind, block):
        super().__init__(net, name, number)
        self.inside = 1  # the last number given to a host
        self.mapper = None
        self.block = '%s.%d.' % (block, number)
        if behind is None:
            net.join(self, 'wan0')
        else:
            behind.connect(self, 'wan0')
        # By default a bridge takes the lowest MAC address of its ports. A new computer would
        # then cut the others off until their ARP entries expire.
        self.ip('link', 'add', 'lan0', 'address', '02:00:00:00:00:%02x' % number, 'type', 'bridge')
        self.ip('link', 'set', 'lan0', 'up')
        self.ip('addr', 'add', self.block + '1/24', 'dev', 'lan0')
        self.ip('-6', 'addr', 'add', '2001:db8:%d::1/64' % number, 'dev', 'lan0', 'nodad')
        self.run('sysctl', '-qw', 'net.ipv4.ip_forward=1',
                 'net.ipv6.conf.all.forwarding=1')
        pre, mode = KINDS[kind]
        self.run('nft', '-f', '-',
                 input=RULES % (pre % (self.block + '2') if pre else '', mode))

    def open_ports(self, directory, pmp='yes', upnp='yes', rule='allow', prefix=()):
        """Run miniupnpd, as many real routers do. Returns its Mapper."""
        path = os.path.join(directory, self.name + '-miniupnpd')
        with open(path + '.conf', 'w') as f:
            f.write(MAPPER_CONFIG % (pmp, upnp, rule))
        self.mapper = Mapper(self, path, 5351 if pmp == 'yes' else 1900, prefix)
        return self.mapper

    def passed_on(self):
        """{outside port: 'address:port' inside} of what miniupnpd has opened."""
        rules = self.run('nft', '-n', 'list', 'chain', 'inet', 'miniupnpd',
                         'prerouting_miniupnpd')
        return {int(port): to for port, to in
                re.findall(r'dport (\d+) .*dnat ip to (\S+)', rules)}

    def shift_ports(self, host):
        """Another port outside than inside, but the same for all who are called."""
        host.run('sysctl', '-qw', 'net.ipv4.ip_local_port_range=40000 40499')
        ports = ', '.join('%d : %d' % (40000 + i, 20000 + i) for i in range(500))
        self.run('nft', 'insert rule ip nat post oifname wan0 meta l4proto tcp '
                 'snat to %s : tcp sport map { %s }' % (self.address, ports))

    def redial(self, number):
        """Another public address, as many providers give each night."""
        # Neighbours remember the old one, and ports are passed on whatever it is.
        self.run('nft', '-f', '-', input='table ip gone { chain pre {\n'
                 'type filter hook prerouting priority -300\n'
                 'ip daddr %s drop\n}\n}\n' % self.address)
        self.hang_up()
        self.address = '11.78.0.%d' % number
        self.dial()

    def hang_up(self):
        """The line drops, and the router has no public address until dial()."""
        self.ip('addr', 'del', self.address + '/24', 'dev', 'wan0')

    def dial(self):
        self.ip('addr', 'add', self.address + '/24', 'dev', 'wan0')
        if self.mapper and self.mapper.process.poll() is None and sticks_after_gap():
            self.mapper.restart()

    def connect(self, host, name='eth0'):
        """A cable of the house, as fast as it gets."""
        self.inside += 1
        device = '%s-%d-%d' % (self.net.prefix, self.number, self.inside)
        self.ip('link', 'add', device, 'type', 'veth', 'peer', 'name', name,
                'netns', host.space)
        self.ip('link', 'set', device, 'master', 'lan0', 'up')
        host.ip('link', 'set', name, 'up')
        host.own(self.block + str(self.inside),
                 '2001:db8:%d::%d' % (self.number, self.inside), name)
        host.ip('route', 'add', 'default', 'via', self.block + '1')
        host.ip('-6', 'route', 'add', 'default', 'via', '2001:db8:%d::1' % self.number)


class Net:
    def __init__(self):
        if not shutil.which('ip') or not shutil.which('nft'):
            skip('"ip" or "nft" is not installed')
        if not can_build_networks():
            skip('this user may not create network namespaces with tap devices')
        if not os.path.exists(SWITCH):
            skip('netswitch is not built')
        self.prefix = 'n%x' % os.getpid()
        self.hosts = []
        self.switch = None

    def __enter__(self):
        self.switch = subprocess.Popen([SWITCH], stdin=subprocess.PIPE,
                                       stdout=subprocess.PIPE, text=True)
        return self

    def __exit__(self, *_):
        for host in self.hosts:
            for pid in set(host.pids()) - {os.getpid()}:
                try:
                    os.kill(pid, 9)
                except ProcessLookupError:
                    pass
        self.switch.stdin.close()
        self.switch.wait()
        for host in self.hosts:
            subprocess.run(['ip', 'netns', 'del', host.space], check=False)

    def keep_delays_steady(self):
        """A switch that waits for a busy processor adds delay, which looks like a queue."""
        with contextlib.suppress(PermissionError):
            os.sched_setscheduler(self.switch.pid, os.SCHED_FIFO, os.sched_param(1))

    def order(self, line):
        self.switch.stdin.write(line + '\n')
        self.switch.stdin.flush()
        answer = self.switch.stdout.readline()
        if answer != 'ok\n':
            if 'tun' in answer:
                skip('netswitch: ' + answer)
            raise Failure('netswitch: %s: %s' % (line, answer))

    def plug(self, host, device):
        host.port = '%s-%d' % (self.prefix, host.number)
        self.order('add ' + host.port)
        host.plug(host.port, device)

    def join(self, host, device):
        """Give a host its cable to the internet."""
        self.plug(host, device)
        host.own('11.78.0.%d' % host.number, '2001:db8::%d' % host.number, device)
        for other in self.hosts:
            # The internet knows the way to the IPv6 networks of homes.
            for a, b in ((host, other), (other, host)):
                if a is not b and isinstance(a, Router) and a.port and b.port and b.has_ipv6:
                    b.ip('-6', 'route', 'replace', '2001:db8:%d::/64' % a.number,
                         'via', a.address6)

    def host(self, name, behind=None, **cable):
        host = Host(self, name, len(self.hosts) + 1)
        if behind is not None:
            behind.connect(host)
        else:
            self.join(host, 'eth0')
            if cable:
                host.cable(**cable)
        return host

    def router(self, name, kind='port', behind=None, block='192.168', **cable):
        router = Router(self, name, len(self.hosts) + 1, kind, behind, block)
        if cable:
            router.cable(**cable)
        return router
