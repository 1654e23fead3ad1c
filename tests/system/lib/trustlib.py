# SPDX-License-Identifier: MIT
"""Keys, cards, entries and listings, made from what p2p-protocol(7) says and
with none of the programs' code.  Nothing here talks to anybody."""
import base64
import ctypes
import datetime
import hashlib
import os
import re
import sys
import time

try:
    from cryptography import x509
    from cryptography.hazmat.primitives import hashes, serialization as form
    from cryptography.hazmat.primitives.asymmetric import ec
    from cryptography.hazmat.primitives.ciphers.aead import AESGCM
    from cryptography.hazmat.primitives.kdf.hkdf import HKDF
except ImportError:
    print("python3-cryptography is not installed")
    sys.exit(77)

ORDER = 0xffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551
NONE = "0" * 64  # what the first entry follows


def sha256(data):
    return hashlib.sha256(data.encode() if isinstance(data, str)
                          else data).hexdigest()


def b64(data):
    return base64.b64encode(data.encode() if isinstance(data, str)
                            else data).decode()


def lines(*words):
    return "".join("%s\n" % w for w in words)


def expand(secret, info, size):
    return HKDF(hashes.SHA256(), size, None, info.encode()).derive(secret)


def pem(text):
    """A certificate in base64, as it stands in manifests."""
    return lines("-----BEGIN CERTIFICATE-----", *re.findall(".{1,64}", text),
                 "-----END CERTIFICATE-----")


class Key:
    """Derived from a secret, or a new one.  str() is its public half."""

    def __init__(self, secret=None, info="", private=None):
        number = int.from_bytes(expand(secret or os.urandom(32), info, 48), "big")
        self.private = private or ec.derive_private_key(
            number % (ORDER - 1) + 1, ec.SECP256R1())
        self.public = self.private.public_key().public_bytes(
            form.Encoding.X962, form.PublicFormat.CompressedPoint)

    @classmethod
    def read(cls, path):
        with open(path, "rb") as f:
            return cls(private=form.load_pem_private_key(f.read(), None))

    def __str__(self):
        return self.public.hex()

    def secret(self):
        return self.private.private_numbers().private_value.to_bytes(32, "big")

    def sign(self, text):
        return b64(self.private.sign(text.encode(), ec.ECDSA(hashes.SHA256())))

    def certificate(self, name="member", uri=None, is_root=False):
        """One of its own making, in base64."""
        who = x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, name)])
        made = x509.CertificateBuilder(
            who, who, self.private.public_key(), x509.random_serial_number(),
            datetime.datetime(2020, 1, 1), datetime.datetime(2120, 1, 1))
        made = made.add_extension(x509.BasicConstraints(is_root, None), True)
        if uri is not None:
            made = made.add_extension(x509.SubjectAlternativeName(
                [x509.UniformResourceIdentifier(uri)]), False)
        return b64(made.sign(self.private, hashes.SHA256()).public_bytes(
            form.Encoding.DER))

    def pem(self):
        """Certificate and key, as TLS libraries read them."""
        return pem(self.certificate()) + self.private.private_bytes(
            form.Encoding.PEM, form.PrivateFormat.PKCS8,
            form.NoEncryption()).decode()

    def show(self, context):
        """Let an ssl.SSLContext show this key."""
        with open(os.memfd_create("key"), "w") as f:
            f.write(self.pem())
            f.flush()
            context.load_cert_chain("/proc/self/fd/%d" % f.fileno())


class Secret:
    """What a password becomes at the tracker with this pin; that takes 0.2 s.
    Without a password it is random, and costs nothing."""

    def __init__(self, password=None, pin=None, name=None):
        out = ctypes.create_string_buffer(os.urandom(32), 32)
        if password is not None:
            salt = bytes.fromhex(sha256(lines("p2p salt 1", pin, name.lower())))
            size, typed = ctypes.c_size_t, password.encode()
            status = ctypes.CDLL("libargon2.so.1").argon2id_hash_raw(
                3, 65536, 1, typed, size(len(typed)), salt, size(16), out,
                size(32))
            assert status == 0
        self.login = expand(out.raw, "p2p login 1", 32).hex()
        self.cipher = AESGCM(expand(out.raw, "p2p box 1", 32))

    def seal(self, seed):
        nonce = os.urandom(12)
        return b64(nonce + self.cipher.encrypt(nonce, seed, b"p2p seed 1"))

    def open(self, box):
        box = base64.b64decode(box)
        return self.cipher.decrypt(box[:12], box[12:], b"p2p seed 1")


class Person:
    """A new account; or, with `found`, the one that account.get has given."""

    def __init__(self, name, secret=None, found=None):
        self.name = name
        self.seed = secret.open(found["box"]) if found else os.urandom(32)
        self.master = Key(self.seed, "p2p master 1")
        self.id = sha256(self.master.public)[:32]
        self.number = int(found["card"].split("\n")[2]) - 1 if found else 0
        self.new_password(secret)
        if found:
            self.card, self.signature = found["card"], found["signature"]
            self.box = found["box"]

    def new_password(self, secret=None):
        self.secret = secret or Secret()
        self.number += 1
        self.key = Key(self.seed, "p2p member 1 %d" % self.number)
        self.box = self.secret.seal(self.seed)
        proof = sha256(lines("p2p password 1", sha256(self.secret.login),
                             self.box))
        self.card = lines("p2p card 1", self.name, self.number, self.master,
                          self.key, proof, proof)
        self.signature = self.master.sign(self.card)

    def account(self):
        """The parameters of account.put."""
        params = {"card": self.card, "signature": self.signature,
                  "box": self.box, "login": sha256(self.secret.login)}
        password, spare = self.card.split("\n")[5:7]
        if password == spare:
            params.update(box_spare=self.box, login_spare=params["login"])
        return params

    def card_lines(self):
        return b64(self.card), self.signature

    def consent(self, history):
        return self.key.sign(lines("p2p consent 1", history.hash(0), self.id))


class History:
    """The entries of a group.  It signs whatever it is told to, allowed or not;
    History(other.entries[:n]) begins a second one."""

    def __init__(self, entries=()):
        self.entries = list(entries)

    @classmethod
    def create(cls, owner, name, when=None):
        random = os.urandom(16).hex()
        root = Key(owner.key.secret(), "p2p root 1 " + random).certificate(
            "group", "p2p:group:" + random, True)
        return cls().sign(owner.key, "create", name, *owner.card_lines(), root,
                          random, when=when)

    def hash(self, number=-1):
        return sha256(self.entries[number]["text"]) if self.entries else NONE

    @property
    def id(self):
        return self.hash(0)[:32]

    @property
    def root(self):
        return pem(self.entries[0]["text"].split("\n")[8])

    def sign(self, key, *act, when=None):
        text = lines("p2p entry 1", self.hash(), int(when or time.time()), key,
                     *act)
        self.entries.append({"text": text, "signature": key.sign(text)})
        return self

    def add(self, key, person, role="member", when=None):
        return self.sign(key, "add", *person.card_lines(), person.consent(self),
                         role, when=when)

    def page(self, start, end=None):
        """The parameters of group.write and group.settle."""
        return {"group_id": self.id, "from": start % len(self.entries),
                "entries": self.entries[start:end]}

    def listing(self, person, name, digest, size, serial=1, by=None):
        """The parameters that item.publish and item.sign have in common."""
        text = lines("p2p item 1", self.hash(0), by or person.id, name, digest,
                     size, serial, len(self.entries))
        return {"listing": text, "signer": str(person.key),
                "signature": person.key.sign(text)}
