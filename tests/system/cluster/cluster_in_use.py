#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Clients of 0.10 and of this tree publish versions while their cluster is upgraded node by node,
and after it has restarted with one node off. Each version arrives, and links stay valid."""
import os
import urllib.error
import urllib.request
from pathlib import Path

from clientlib import BUILD, DEADLINE, Client, Lab, check, run, wait_for
from clusterlib import Cluster, until
from releaselib import release_build

RELEASE = release_build()


def fetch(url: str) -> str:
    try:
        with urllib.request.urlopen(url, timeout=DEADLINE) as answer:
            return answer.read().decode()
    except urllib.error.HTTPError as error:
        return str(error)


class Folder:
    """Published by `author` and followed by `member`; both have a link to it."""

    def __init__(self, lab: Lab, author: Client, member: Client) -> None:
        self.author, self.name = author, author.name + '-club'
        self.top, into = Path(lab.path(self.name)), lab.path(member.name + '-into')
        self.copy = Path(into, self.name, 'rota.txt')
        os.mkdir(self.top)
        (self.top / 'menu.txt').write_text('cake')
        self.publish('first')
        wait_for(lambda: self.name in [row['name'] for row in member.do('list_files lab')],
                 'the item')
        member.do('follow lab %s --into %s' % (self.name, into))
        self.links = []
        self.arrives('first')
        self.links = [client.do('link lab %s --local' % self.name)['url'] + 'rota.txt'
                      for client in (author, member)]

    def publish(self, text: str) -> None:
        (self.top / 'rota.txt').write_text(text)
        self.author.do('upload_file %s lab' % self.top)

    def arrives(self, text: str) -> None:
        wait_for(lambda: self.copy.exists() and self.copy.read_text() == text, 'the copy: ' + text)
        for url in self.links:
            wait_for(lambda: fetch(url) == text, 'the link: ' + text)


def next_versions(cluster: Cluster, lab: Lab, folders: list[Folder], text: str) -> None:
    for node in cluster.running():
        until('a majority', node.is_ready)
    for client in lab.clients:
        client.do('tracker retry')
        wait_for(lambda: client.ask('sessions')['ok'], 'a tracker')
    for folder in folders:
        folder.publish(text)
    for folder in folders:
        folder.arrives(text)


def main() -> None:
    with Cluster() as cluster, Lab() as lab:
        lab.tracker_options = lambda: []
        for node in cluster.nodes:
            node.use(RELEASE)
        options = ['-t', cluster.found()[0].address]
        new = lab.member('new', 'lab', options=options)
        old = lab.member('old', 'lab', new, options, build=RELEASE)
        folders = [Folder(lab, new, old), Folder(lab, old, new)]
        leader, one, other = cluster.by_role()
        for number, node in enumerate((one, leader, other)):
            check(node.stop() == 0, 'the old node ends')
            node.use(BUILD).start()
            until('all are members', cluster.is_whole)
            next_versions(cluster, lab, folders, '%d nodes are upgraded' % (number + 1))
        cluster.whole()

        for node in cluster.nodes:
            node.stop()
        for node in cluster.nodes[:2]:
            node.start()
        next_versions(cluster, lab, folders, 'one node has not reported since the restart')


run(main)
