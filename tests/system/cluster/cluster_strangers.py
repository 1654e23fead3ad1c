#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Who has not the secret gets nothing of a cluster, whatever he shows."""
import contextlib
import os
import socket
import ssl
import struct

from clusterlib import Cluster
from trackerlib import LIMIT, check
from trustlib import Key, b64, form, pem, x509

PING = struct.pack(">BB15Q", 1, 7, 0, 5, *[0] * 13) + b"127.0.0.1:9\0"


def point(key):
    return key.public_bytes(form.Encoding.X962, form.PublicFormat.UncompressedPoint)


def identity(certificates, key):
    path = os.path.join(cluster.directory, "stranger.pem")
    with open(path, "w") as f:
        f.write("".join(map(pem, certificates)) +
                pem(b64(key)).replace("CERTIFICATE", "PRIVATE KEY"))
    ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT).load_cert_chain(path)  # TLS will show it
    return (path,)


def answer_to_packet(node, shown):
    """None when the connection ends. A member would be left waiting."""
    with contextlib.suppress(ConnectionError, ssl.SSLError):
        stranger = node.client(identity=shown)
        stranger.send_line(struct.pack(">Q", len(PING)) + PING + b"\n")
        return stranger.read_line()


with Cluster(config="max-anonymous = 16\n") as cluster:
    cluster.found()
    leader, x, y = cluster.by_role()
    eve = leader.member("eve")
    state = cluster.whole()
    theirs, own = eve.socket.getpeercert(True), Key()
    key = own.private.private_bytes(form.Encoding.DER, form.PrivateFormat.PKCS8,
                                    form.NoEncryption())

    print("the cluster's certificate, behind his own and without its key")
    chain = identity([own.certificate(), b64(theirs)], key)
    check("error" in answer_to_packet(leader, chain), "he is a client")
    forged = key.replace(point(own.private.public_key()),
                         point(x509.load_der_x509_certificate(theirs).public_key()))
    check(answer_to_packet(leader, identity([b64(theirs)], forged)) is None, "no handshake")

    print("the operator's methods")
    for who in eve, x.client():
        for method in "add_member", "remove_member", "promote", "state_hash", "status":
            check(who.refused("operator." + method, address=y.address) == "not_authorised", method)

    print("a tracker with another secret at a member's address")
    y.kill()
    y.wipe()
    right, y.options = y.options, [cluster.file + ".other", "1"]
    with open(y.options[0], "w") as f:
        f.write(y.order("new-cluster", y.address, leader.address, x.address))
    y.start().said("has not the secret")
    leader.said("has not the secret")
    check(y.status()["users"] == 0 and not y.is_ready(), "it learns nothing")
    y.kill()
    y.wipe()
    y.options = right

    print("silent connections in all places keep no member out")
    silent = [socket.create_connection((n.host, n.port), LIMIT, ("127.0.1.%d" % i, 0))
              for n in (leader, x) for i in range(1, 100)]
    y.start()
    check(cluster.whole() == state, "nothing has changed")
