#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A link over TLS beside nginx, and beside 500 idle or slow connections.

    bench_link.py [MIB [ROUNDS]]
"""
import os
import shutil
import socket
import statistics
import subprocess
import sys
import time

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)),
                                '..', 'system/lib'))
import goals  # noqa: E402
from clientlib import Client, Lab, check, make_file, run, skip_part, wait_for  # noqa: E402
from linklib import crowd, get  # noqa: E402

SIZE = (int(sys.argv[1]) if len(sys.argv) > 1 else 1024) << 20
ROUNDS = int(sys.argv[2]) if len(sys.argv) > 2 else 5
NGINX = shutil.which('nginx')
CONFIG = '''daemon off; master_process off; pid nginx.pid; events {}
http {
    access_log off; sendfile on;
    client_body_temp_path t; proxy_temp_path t; fastcgi_temp_path t;
    uwsgi_temp_path t; scgi_temp_path t;
    server {
        listen 127.0.0.1:%d ssl; root .; ssl_protocols TLSv1.3;
        ssl_certificate cert.pem; ssl_certificate_key key.pem;
    }
}
'''


def cpu(pid: int) -> float:
    """Seconds of all its threads, also of those that have ended."""
    return time.clock_gettime(~pid << 3 | 2)  # as clock_getcpuclockid(3)


def cost(pid: int, url: str) -> float:
    """CPU s/GiB. One cipher, so that the servers are compared and not their choices."""
    before = cpu(pid)
    size = subprocess.check_output(
        ['curl', '-fsSk', '--noproxy', '*', '--tls13-ciphers', 'TLS_AES_128_GCM_SHA256',
         '-o', os.devnull, '-w', '%{size_download}', url])
    assert int(size) == SIZE
    return (cpu(pid) - before) * (1 << 30) / SIZE


def beside_nginx(lab: Lab, alice: Client, url: str) -> None:
    if not (NGINX and shutil.which('curl') and shutil.which('openssl')):
        return skip_part('needs nginx, curl and openssl')
    subprocess.run('openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes '
                   '-subj /CN=localhost -keyout key.pem -out cert.pem'.split(),
                   cwd=lab.dir, check=True, capture_output=True)
    with socket.create_server(('127.0.0.1', 0)) as s:
        port = s.getsockname()[1]
    with open(lab.path('nginx.conf'), 'w') as f:
        f.write(CONFIG % port)
    nginx = subprocess.Popen([NGINX, '-p', lab.dir, '-c', 'nginx.conf', '-e', 'stderr'])
    try:
        wait_for(lambda: os.path.exists(lab.path('nginx.pid')), 'nginx')
        rounds = [(cost(alice.process.pid, url), cost(nginx.pid, 'https://127.0.0.1:%d/big' % port))
                  for _ in range(ROUNDS)]
    finally:
        nginx.terminate()
        nginx.wait()
    ours, theirs = (statistics.median(column) for column in zip(*rounds))
    print('CPU s/GiB over TLS: p2ptui %.3f, nginx %.3f' % (ours, theirs))
    goals.at_most("CPU in times nginx's", ours / theirs, 1.3)


def waits(url: str, bob: Client, name: str) -> tuple[float, float]:
    """Seconds for a guest's range, and for a member's download."""
    start = time.monotonic()
    assert get(url, {'Range': 'bytes=0-65535'}).status == 206
    middle = time.monotonic()
    bob.do('download_file club ' + name)
    return middle - start, time.monotonic() - middle


def beside_crowd(alice: Client, bob: Client, url: str) -> None:
    alone = waits(url, bob, 'first')
    held = crowd(url, 500)
    among = waits(url, bob, 'second')
    with open('/proc/%d/status' % alice.process.pid) as f:
        memory = [line.split()[1] for line in f if line.startswith('RssAnon')][0]
    print('with 500 idle or slow connections: %d MB of memory' % (int(memory) // 1000))
    for who, before, after in zip(('guest', 'member'), alone, among):
        print('a %s: %.3f s alone, %.3f s among them' % (who, before, after))
        goals.at_most("a %s's added wait in s" % who, after - before, 0.25)
    for one in held:
        one.close()


def main() -> None:
    with Lab() as lab:
        alice = lab.member('alice', 'club')
        bob = lab.member('bob', 'club', alice)
        for seed, (name, size) in enumerate([('big', SIZE), ('first', 32 << 20),
                                             ('second', 32 << 20)]):
            alice.do('upload_file %s club' % make_file(lab.path(name), size, seed), 600)
        url = alice.do('link club big')['url']
        check(url.startswith('https:'), 'a link over TLS')
        beside_nginx(lab, alice, url)
        beside_crowd(alice, bob, url)
    goals.finish()


run(main)
