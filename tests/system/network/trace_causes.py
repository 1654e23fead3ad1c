#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Each failure of NAT traversal names its cause, in the answer and in a trace that is
captured as docs/network.md says. No trace holds a secret."""
import re
import shlex
from concurrent.futures import ThreadPoolExecutor

import meetlib
from boxlib import TOP, blocks
from clientlib import HomeLab, check, make_file, run, wait_for
from pagelib import Computer

SCRIPT = shlex.quote(str(TOP / 'examples/trace.sh'))
START, COLLECT = blocks('network.md')[0].replace('trace.sh', SCRIPT).splitlines()

# Who fails; what the answer says; what the trace shows.
FAILURES = (
    ('dns', 'DNS does not resolve', r'DNS lookup of nodes\.example: (?!resolved)'),
    ('dead', 'bootstrap nodes in net.dht are down', r'11\.80\.1\.1:7000 is rejected by 11\.80'),
    ('office', 'may block UDP', r'[1-9]\d* queries, 0 nodes replied'),
    ('firewall', 'cannot send to the DHT', 'cannot send to .*not permitted'),
    ('sparse', 'too few nodes', 'our address ends: .* [1-3] nodes replied, .*not found'),
    ('neighbour', 'behind one router', r'(?s)public address is (\S+):.*hole punching to \1:'),
    ('mobile', 'symmetric NAT', 'symmetric NAT here: yes, there: yes'),
    ('late', 'switch the computer on', r'[1-9]\d* probes sent, none from the peer'),
)


def computer(lab, host, setting='on'):
    one = Computer(lab, host)
    one.environment.update(P2PTUI_PASSWORD='password of ' + host.name, P2PTUI_NET_ROUTER='on')
    one.run('p2ptui set net.dht ' + setting)
    return one


def found(one):
    one.begin('host start', 'create_user ' + one.host.name, 'create_group lab')
    return one.result('p2ptui invite lab')['line']


def collect(one, *invitations):
    one.run(COLLECT)
    trace = (one.home / 'p2ptui-trace.txt').read_text()
    secrets = [word for line in invitations for word in re.findall(r'[\w-]{16,}', line)]
    check(len(secrets) >= 2 * len(invitations), 'each invitation has a secret and a DHT name')
    leaks = [word for word in secrets + ['password of'] if word in trace]
    # Whatever looks like a key, but for the fingerprint of the tracker's certificate.
    leaks += re.findall(r'[A-Za-z0-9+=]{26,}', re.sub(r'pin sha256:\w+', '', trace))
    check(not leaks, "%s's trace holds no secret: %s" % (one.host.name, leaks))
    return trace


def drop(host, hook, match):
    meetlib.nft(host, 'table ip fault { chain c { type filter hook %s priority -10; %s drop; }\n}'
                % (hook, match))


def fail_to_join(one, invitation):
    one.run(START)
    said = one.attempt('p2ptui -c "join %s %s"' % (invitation, one.host.name)).stderr
    return ' '.join(said.split()), collect(one, invitation)


def failures(lab, net, ann, invitation):
    settings = {'dns': 'nodes.example:6881', 'dead': '11.80.1.1:7000'}
    hosts = {name: net.home(name)
             for name in ('dns', 'dead', 'office', 'firewall', 'sparse', 'late')}
    hosts['neighbour'] = net.host('neighbour', behind=ann.host.outermost).without_ipv6()
    hosts['mobile'] = net.home('mobile', 'random')
    hosts['office'].block_udp()
    drop(hosts['firewall'], 'output', 'meta l4proto udp')
    drop(hosts['sparse'].router, 'forward', 'ip daddr 11.80.3.0-11.80.255.255')
    sleeper = computer(lab, net.home('eve'))
    invitations = {'mobile': found(computer(lab, net.home('sam', 'random'))),
                   'late': found(sleeper)}
    sleeper.host.cable(cable=0)
    with ThreadPoolExecutor(len(hosts)) as pool:
        jobs = {name: pool.submit(fail_to_join, computer(lab, host, settings.get(name, 'on')),
                                  invitations.get(name, invitation))
                for name, host in hosts.items()}
    for name, words, evidence in FAILURES:
        said, trace = jobs[name].result()
        check(words in said, '%s is told the cause: %s' % (name, said))
        check(('UDP' in said) == (name in ('dead', 'office')), 'only silence blames UDP')
        check(re.search(evidence, trace), 'the trace shows it')


def host_without_dns(one):
    one.begin('host start')
    advice = one.result('p2ptui host')['advice']
    check('DNS' in advice and 'UDP' not in advice, 'a host is told the cause too')
    one.run('p2ptui host stop')  # its last log stays, and has the DHT name
    one.run(START)
    check(not re.search(r'\w\.dht\.invalid', collect(one)), 'no untraced log is collected')


def download(ann, bob):
    ann.run(START)
    bob.run(START)
    make_file(str(ann.home / 'film'), 100000)
    ann.run('p2ptui share film lab && echo more >>film && p2ptui share film lab')
    invitation = ann.result('p2ptui invite lab')['line']
    bob.run('p2ptui -c "join %s bob" && p2ptui get film' % invitation)
    link = re.search(r'http\S+', ann.run('p2ptui link lab film --local'))[0]
    trace = collect(bob, invitation)
    for step in ('connected over UDP', 'request for film: download', 'transfer of film: start',
                 'trying hole punching', 'trunk: .*: connected', 'film: first block'):
        check(re.search(step, trace), 'a download shows: ' + step)
    trace = collect(ann, invitation)
    check(max(link.split('/')[3:], key=len) not in trace, 'nor the secret of a link')
    for step in ('^p2ptui ', '^log:.*sharing film: publish', '^log:.* lock: ',
                 '^tracker/log:.* rpc: ', '^tracker/log:.* meet: a peer asks',
                 '^tracker/log:.* router: UPnP'):
        check(re.search(step, trace, re.M), "the host's processes show: " + step)
    wait_for(lambda: ann.result('p2ptui trackers')[0]['logged_in'], 'the tracker to run again')
    check(' debug ' not in (ann.state / 'tracker/log').read_text(), 'the tracing has ended')


def main():
    with meetlib.Internet() as net, HomeLab() as lab:
        net.dht().replace_first_nodes()
        ann = computer(lab, net.home('ann', 'double'))
        hermit = computer(lab, net.home('hermit'), 'nodes.example:6881')
        with ThreadPoolExecutor() as pool:
            job = pool.submit(host_without_dns, hermit)
            failures(lab, net, ann, found(ann))
            job.result()
        download(ann, computer(lab, net.home('bob')))


run(main)
