#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""tuspy, an independent tus client, uploads to a link."""
import os
from pathlib import Path

import clientlib
from clientlib import Client, Lab, check
from link_upload import DATA, share


def foreign_client(alice: Client) -> None:
    try:
        from tusclient.client import TusClient
    except ImportError:
        clientlib.skip_part('python3-tuspy is not installed')
        return
    top, url = share(alice, 'foreign')
    source = Path(alice.home, 'source')
    source.write_bytes(DATA)
    os.environ['no_proxy'] = '*'
    first = TusClient(url).uploader(str(source), chunk_size=100000,
                                    metadata={'filename': 'film', 'guest': 'Tus'})
    first.upload(stop_at=200000)
    alice.kill()
    alice.start()
    alice.do('links')
    second = TusClient(url).uploader(str(source), url=first.url, chunk_size=100000)
    check(second.offset == 200000, 'tuspy finds its offset after kill -9')
    second.upload()
    check((top / 'Tus/film').read_bytes() == DATA, 'and sends the rest')


def main() -> None:
    with Lab() as lab:
        foreign_client(lab.member('alice', 'club'))


clientlib.run(main)
