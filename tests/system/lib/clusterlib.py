# SPDX-License-Identifier: MIT
"""A cluster of running p2p-trackers, for the scripts beside this file."""
import json
import os
import re
import select
import shutil
import socket
import subprocess
import sys
import tempfile
import time

from trackerlib import LIMIT, PROGRAM, Tracker, check


def until(what, condition):
    """What `condition` returns, as soon as that is true."""
    end = time.monotonic() + LIMIT
    while not (result := condition()):
        check(time.monotonic() < end, "waited in vain: " + what)
        select.select([], [], [], 0.02)
    return result


class Node(Tracker):
    """A member. Its port stays reserved, also while it does not run."""

    prefix = []  # the words before its command
    executable = PROGRAM

    def __init__(self, directory, config):
        os.mkdir(directory)
        super().__init__(directory, config)
        self.log = os.path.join(directory, "log")
        self.database = os.path.join(self.data, "tracker.db")
        self.keeper = socket.socket()
        self.keeper.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        self.keeper.bind(("127.0.0.1", 0))
        self.port = self.keeper.getsockname()[1]
        self.address = "127.0.0.1:%d" % self.port

    def use(self, build):
        """From now on run the program in that directory."""
        self.executable = os.path.join(build, "p2p-tracker")
        return self

    def command(self, *words):
        return [self.executable, "--data-dir", self.data, "--config", self.config, *words]

    def start(self):
        with open(self.log, "ab") as log:
            self.began = log.tell()
            self.process = subprocess.Popen(
                self.prefix + self.command("--http", self.host + ":0", *self.options),
                stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        return self.listening()

    def listening(self):
        m = re.search(r"http [\d.]+:(\d+), pin sha256:(\w+)",
                      self.said("listening on " + self.address))
        self.http, self.pin = int(m[1]), m[2]
        return self

    def said(self, text):
        return self.wait_log(text, self.began)

    def runs(self):
        return self.process is not None and self.process.poll() is None

    def wipe(self):
        shutil.rmtree(self.data)

    def order(self, *words, status=0):
        """What a command of the operator prints; of a failure, its complaint."""
        done = subprocess.run(self.command(*words), text=True, timeout=LIMIT,
                              stdin=subprocess.DEVNULL, capture_output=True)
        check(done.returncode == status, "%r" % done)
        return done.stderr if status else done.stdout

    def status(self):
        return json.loads(self.get("/status")[1])

    def is_ready(self):
        return " 200 " in self.get("/readyz")[0]


class Cluster:
    """For a with statement, which shows the logs when something fails."""

    def __init__(self, count=3, config=""):
        self.directory = tempfile.mkdtemp(prefix="p2p-cluster-")
        self.file = os.path.join(self.directory, "trackers")
        self.config, self.nodes = config, []
        for _ in range(count):
            self.new_node()

    def __enter__(self):
        return self

    def __exit__(self, failure, *_):
        for n in self.nodes:
            if n.runs():
                n.kill()
            if failure and n.process:
                with open(n.log) as f:
                    print("--", n.address, n.process.returncode, file=sys.stderr)
                    sys.stderr.writelines(f.readlines()[-12:])
        shutil.rmtree(self.directory)

    def new_node(self):
        place = os.path.join(self.directory, str(len(self.nodes) + 1))
        self.nodes.append(Node(place, self.config))
        return self.nodes[-1]

    def write_file(self, beside=None):
        with open(self.file, "w") as f:
            f.write((beside or self.nodes[0]).order(
                "new-cluster", *(n.address for n in self.nodes)))
        for line, n in enumerate(self.nodes, 1):
            n.options = [self.file, str(line)]

    def found(self, beside=None):
        self.write_file(beside)
        for n in self.nodes:
            n.start()
        self.whole()
        return self.nodes

    def running(self):
        return [n for n in self.nodes if n.runs()]

    def leader(self, among=None):
        return until("a leader", lambda: [
            n for n in among or self.running()
            if n.status()["role"] == "leader" and n.is_ready()])[0]

    def by_role(self):
        """Those that run, the leader first."""
        leader = self.leader()
        return [leader] + [n for n in self.running() if n is not leader]

    def is_whole(self):
        nodes = self.running()
        roles = ["follower"] * (len(nodes) - 1) + ["leader"]
        return all(
            n.is_ready() and sorted(m["role"] for m in n.status()["members"]) == roles
            for n in nodes)

    def whole(self):
        """Wait until those that run are the members, all with a vote, and see
        that they have one state. Nobody may write meanwhile."""
        until("all are members", self.is_whole)
        hashes = {n.order("state-hash") for n in self.running()}
        check(len(hashes) == 1, "states differ: %r" % hashes)
        return hashes.pop()


def names(member, group):
    return {i["name"] for i in member.call("item.list", group=group)["items"]}
