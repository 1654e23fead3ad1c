# SPDX-License-Identifier: MIT
"""quirkyrouter.py ADDRESS CLOCK QUIRK...: port forwarding with the quirks of real routers, for a
Router of netlab.py. Its time in seconds is the size of the file CLOCK.

    pmp        NAT-PMP alone, with one mapping for each inside port; else UPnP alone
    again-718  refuses to renew a mapping, even for its owner
    some-501   fails every third renewal
    lease-402  takes only permanent mappings, and says so with 402
    trusting   lets any computer delete a mapping, as most routers without timed leases do
    nameless   does not tell a mapping's description
"""
import fcntl
import http.server
import itertools
import os
import re
import socket
import struct
import subprocess
import sys
import threading
from typing import NamedTuple

ME, CLOCK, *QUIRKS = sys.argv[1:]
SIOCGIFADDR = 0x8915
DEVICE = '''<root><device><serviceList><service>
<serviceType>urn:schemas-upnp-org:service:WANIPConnection:1</serviceType>
<controlURL>/c</controlURL><SCPDURL>/s</SCPDURL>
</service></serviceList></device></root>'''


class Mapping(NamedTuple):
    host: str
    port: int
    until: float
    description: str = ''


table: dict[int, Mapping] = {}  # by outside port
applied: dict[int, tuple[str, int]] = {}
renewals = itertools.count(1)


def now() -> int:
    return os.path.getsize(CLOCK)


def public_address() -> bytes:
    with socket.socket() as s:
        try:
            return fcntl.ioctl(s, SIOCGIFADDR, struct.pack('40s', b'wan0'))[20:24]
        except OSError:  # between two addresses
            return bytes(4)


def apply() -> None:
    """End the leases that are over, and forward the rest in the chain of miniupnpd."""
    for port in [port for port, m in table.items() if m.until <= now()]:
        del table[port]
    wanted = {port: (m.host, m.port) for port, m in table.items()}
    if wanted != applied:
        chain = 'inet miniupnpd prerouting_miniupnpd'
        rules = ['add rule %s iifname wan0 tcp dport %d dnat ip to %s:%d' % (chain, port, *to)
                 for port, to in wanted.items()]
        subprocess.run(['nft', '-f', '-'], text=True, check=True,
                       input='\n'.join(['flush chain ' + chain, *rules, '']))
        applied.clear()
        applied.update(wanted)


def add(port: int, asked: dict[str, str]) -> int:
    """Returns the code of the error, or 0."""
    old, seconds = table.get(port), int(asked['LeaseDuration'])
    if 'lease-402' in QUIRKS and seconds != 0:
        return 402
    if old and (old.host != asked['InternalClient'] or 'again-718' in QUIRKS):
        return 718
    if old and 'some-501' in QUIRKS and next(renewals) % 3 == 0:
        return 501
    table[port] = Mapping(asked['InternalClient'], int(asked['InternalPort']),
                          now() + seconds if seconds else float('inf'),
                          '' if 'nameless' in QUIRKS else asked['PortMappingDescription'])
    return 0


def act(request: str, client: str) -> dict[str, object]:
    if 'GetExternal' in request:
        return {'NewExternalIPAddress': socket.inet_ntoa(public_address())}
    asked = dict(re.findall(r'<New(\w+)>([^<]*)<', request))
    port = int(asked['ExternalPort'])
    if 'AddPortMapping' in request:
        code = add(port, asked)
        return {'errorCode': code} if code else {}
    if port not in table:
        return {'errorCode': 714}
    if 'GetSpecific' in request:
        return {'NewInternalClient': table[port].host, 'NewInternalPort': table[port].port,
                'NewPortMappingDescription': table[port].description}
    if table[port].host != client and 'trusting' not in QUIRKS:
        return {'errorCode': 606}
    del table[port]
    return {}


class Upnp(http.server.BaseHTTPRequestHandler):
    def log_message(self, *_: object) -> None:
        pass

    def answer(self, status: int, text: str) -> None:
        self.send_response(status)
        self.send_header('Content-Length', str(len(text)))
        self.end_headers()
        self.wfile.write(text.encode())

    def do_GET(self) -> None:
        self.answer(200, DEVICE)

    def do_POST(self) -> None:
        apply()
        fields = act(self.rfile.read(int(self.headers['Content-Length'])).decode(),
                     self.client_address[0])
        apply()
        self.answer(500 if 'errorCode' in fields else 200, '<r>%s</r>' % ''.join(
            '<{0}>{1}</{0}>'.format(*field) for field in fields.items()))


def serve_upnp(s: socket.socket) -> None:
    server = http.server.HTTPServer((ME, 5000), Upnp)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    s.bind(('', 1900))
    s.setsockopt(socket.IPPROTO_IP, socket.IP_ADD_MEMBERSHIP,
                 socket.inet_aton('239.255.255.250') + socket.inet_aton(ME))
    print('ready', flush=True)
    while True:
        s.sendto(('HTTP/1.1 200 OK\r\nUSN: uuid:1\r\n'
                  'ST: urn:schemas-upnp-org:device:InternetGatewayDevice:1\r\n'
                  'LOCATION: http://%s:5000/d\r\n\r\n' % ME).encode(), s.recvfrom(2000)[1])


def map_by_pmp(host: str, inside: int, wish: int, seconds: int) -> int:
    own = [port for port, m in table.items() if (m.host, m.port) == (host, inside)]
    port = own[0] if own else next(p for p in itertools.count(wish or inside) if p not in table)
    table[port] = Mapping(host, inside, now() + seconds)
    return port if seconds else 0


def serve_pmp(s: socket.socket) -> None:
    s.bind((ME, 5351))
    print('ready', flush=True)
    while True:
        request, who = s.recvfrom(2000)
        apply()
        body = public_address()
        if request[1] != 0:
            inside, wish, seconds = struct.unpack('!HHI', request[4:12])
            body = struct.pack('!HHI', inside, map_by_pmp(who[0], inside, wish, seconds), seconds)
        apply()
        s.sendto(struct.pack('!BBHI', 0, 0x80 | request[1], 0, now()) + body, who)


(serve_pmp if 'pmp' in QUIRKS else serve_upnp)(socket.socket(socket.AF_INET, socket.SOCK_DGRAM))
