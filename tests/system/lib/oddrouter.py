# SPDX-License-Identifier: MIT
"""oddrouter.py MODE ADDRESS STRANGER: a router that misbehaves, for a namespace.

It prints "ready", and then a word for each mapping that it is asked for."""
import itertools
import os
import select
import socket
import struct
import sys
import threading
import time

MODE, ME, STRANGER = sys.argv[1:]
OUTSIDE = {'loopback': '127.0.0.1', 'hidden': '100.64.0.9',
           'escape': '\x1b]0;owned\x07'}.get(MODE, '11.78.0.99')
SO_TIMESTAMP = 29
NONCES = {}
COUNT = itertools.count(1)
DEVICE = '''<root>%s<device><serviceList><service>
<serviceType>urn:schemas-upnp-org:service:WANIPConnection:1</serviceType>
<controlURL>/c</controlURL><SCPDURL>/s</SCPDURL>
</service></serviceList></device></root>''' % (
    '<URLBase>http://%s:5000</URLBase>' % STRANGER if MODE == 'detour' else '')


def udp(port):
    s = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
    s.bind(('', port))
    return s


def pmp_result(request):
    if MODE in ('fault', 'half') and request[1] != 0:  # "network failure"
        return 3
    return 2 if MODE == 'no' else 0


def pmp_answer(request):
    if MODE == 'noise':
        return b'\xff' * 4 + os.urandom(1000)
    if MODE == 'nonce' and request[0] == 2:  # a mapping belongs to its first nonce
        print(request[24:36].hex(), flush=True)
        is_owner = NONCES.setdefault(request[40:42], request[24:36]) == request[24:36]
        return (bytes([2, 0x81, 0, 0 if is_owner else 2]) + request[4:8] + bytes(16)
                + request[24:56] + socket.inet_aton(OUTSIDE))
    if MODE in ('pcp', 'nonce'):  # "not this version"
        return bytes([2, 0x80, 0, 1]) + bytes(20)
    head = struct.pack('!BBHI', 0, 0x80 | request[1], pmp_result(request), 1)
    if request[1] == 0:
        return head + socket.inet_aton(
            '11.78.1.%d' % next(COUNT) if MODE == 'brief' else OUTSIDE)
    print('map', flush=True)
    return head + request[4:8] + struct.pack('!I', 1)  # for one second


def pmp():
    s = udp(5352 if MODE == 'pcp' else 5351)
    print('ready', flush=True)
    for _ in range(3 if MODE == 'busy' else 0):
        s.recvfrom(2000)
    while True:
        request, who = s.recvfrom(2000)
        s.sendto(pmp_answer(request), who)


def body_for(request):
    if request.startswith('GET'):
        return DEVICE
    if 'GetExternal' in request:
        return '<r><NewExternalIPAddress>%s</NewExternalIPAddress></r>' % OUTSIDE
    if MODE.isdigit() and '<NewExternalPort>16666<' in request:
        return '<r><errorCode>%s</errorCode></r>' % MODE
    if '<NewLeaseDuration>0<' in request:
        return '<r></r>'
    return '<r><errorCode>725</errorCode></r>'  # only permanent ones


def web(c):
    request = c.recv(4096).decode()
    if c.getsockname()[0] != ME:
        print('stranger', flush=True)
    c.sendall(b'HTTP/1.1 200 OK\r\n\r\n')
    while MODE == 'drip':
        c.sendall(b'<')
        time.sleep(1)
    if MODE == 'flood':
        for _ in range(256):
            c.sendall(bytes(1 << 20))
        print('swallowed', flush=True)
    c.sendall(body_for(request).encode())


def serve(server):
    while True:
        with server.accept()[0] as c:
            try:
                web(c)
            except OSError:
                pass


def ssdp():
    s = udp(1900)
    s.setsockopt(socket.IPPROTO_IP, socket.IP_ADD_MEMBERSHIP,
                 socket.inet_aton('239.255.255.250') + socket.inet_aton(ME))
    return s


def upnp(beside=lambda: print('ready', flush=True)):
    threading.Thread(target=serve, args=[socket.create_server(('', 5000))]).start()
    s = ssdp()
    threading.Thread(target=beside).start()
    while True:
        who = s.recvfrom(2000)[1]
        if MODE == 'late':  # as UPnP allows
            time.sleep(0.5)
        s.sendto(('HTTP/1.1 200 OK\r\nUSN: uuid:1\r\n'
                  'ST: urn:schemas-upnp-org:device:InternetGatewayDevice:1\r\n'
                  'LOCATION: http://%s:5000/d\r\n\r\n'
                  % (STRANGER if MODE == 'elsewhere' else ME)).encode(), who)


def mute():
    """It prints when it hears what. The kernel stamps the time, whatever the load."""
    sockets = {udp(5351): 'pmp', ssdp(): 'upnp'}
    for s in sockets:
        s.setsockopt(socket.SOL_SOCKET, SO_TIMESTAMP, 1)
    print('ready', flush=True)
    while True:
        for s in select.select(list(sockets), [], [])[0]:
            stamp = s.recvmsg(2000, 64)[1][0][2]
            print(sockets[s] + '@%d.%06d' % struct.unpack('ll', stamp), flush=True)


if MODE == 'mute':
    mute()
elif MODE in ('noise', 'pcp', 'nonce', 'loopback', 'hidden', 'brief', 'no', 'fault', 'busy'):
    pmp()
elif MODE == 'half':  # only UPnP works
    upnp(pmp)
else:
    upnp()
