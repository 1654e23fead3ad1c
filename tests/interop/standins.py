#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A folder with every kind of name reaches libtorrent, which knows no true names."""
import os
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), '..', 'system/lib'))
from clientlib import Lab, check, run, wait_for  # noqa: E402
from folderlib import UNTIDY, entries, make_untidy  # noqa: E402
from ltlib import Libtorrent  # noqa: E402


def contents(top: str) -> dict:
    return {path: entry[0] for path, entry in entries(top).items()
            if isinstance(entry, tuple) and entry[0] != 'link'}


def main() -> None:
    with Lab() as lab:
        alice = lab.member('alice', 'club')
        top = make_untidy(lab.path('untidy.'))
        item = alice.do('upload_file %s club' % top)[0]
        source = contents(top)
        wanted = sorted(source[path] for path in source if not any(
            (path + '/').startswith(one['path'] + '/') for one in item['left_out']))
        check(len(wanted) == len(UNTIDY) + 1, 'all names are shared, and .p2pignore')

        torrent, save = lab.path('untidy.torrent'), lab.path('libtorrent')
        alice.do('export club untidy%2E ' + torrent)
        lab.member('bob', 'club', alice).do('export_member club ' + lab.path('pems'))
        other = Libtorrent(lab.path('pems'))
        handle = other.add(torrent, save)
        other.until(handle, int(alice.do('whoami')['listen_port']),
                    lambda: handle.status().is_seeding, 'libtorrent to download')
        handle.flush_cache()
        wait_for(lambda: sorted(contents(save).values()) == wanted, 'every content in libtorrent')
        check(contents(save)['untidy%2E/Greatest Hits Vol%2E/1.mp3']
              == source['Greatest Hits Vol./1.mp3'], 'under stand-in names')


run(main)
