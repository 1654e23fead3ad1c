#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A folder with every kind of name reaches programs that know no true names: release 0.1,
through a tracker of 0.1, and libtorrent. They pass it on unharmed."""
import os
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), '..', 'system/lib'))
from clientlib import Lab, check, run, wait_for  # noqa: E402
from folderlib import UNTIDY, compare, entries, make_untidy  # noqa: E402
from ltlib import Libtorrent  # noqa: E402
from releaselib import release_build  # noqa: E402


def contents(top: str) -> dict:
    return {path: entry[0] for path, entry in entries(top).items()
            if isinstance(entry, tuple) and entry[0] != 'link'}


def main() -> None:
    release = release_build()
    with Lab(build=release) as lab:
        alice = lab.member('alice', 'club')
        old = lab.member('old', 'club', alice, build=release)
        top = make_untidy(lab.path('untidy.'))
        item = alice.do('upload_file %s club' % top)[0]
        source = contents(top)
        wanted = sorted(source[path] for path in source if not any(
            (path + '/').startswith(one['path'] + '/') for one in item['left_out']))
        check(len(wanted) == len(UNTIDY) + 1, 'all names are shared, and .p2pignore')

        found = contents(old.do('download_file club untidy%%2E %s/' % old.home)[0]['path'])
        check(sorted(found.values()) == wanted, '0.1 has every content')
        check(found['Greatest Hits Vol%2E/1.mp3'] == source['Greatest Hits Vol./1.mp3'],
              'under stand-in names')

        torrent, save = lab.path('untidy.torrent'), lab.path('libtorrent')
        alice.do('export club untidy%2E ' + torrent)
        old.do('export_member club ' + lab.path('pems'))
        other = Libtorrent(lab.path('pems'))
        handle = other.add(torrent, save)
        other.until(handle, int(alice.do('whoami')['listen_port']),
                    lambda: handle.status().is_seeding, 'libtorrent to download')
        handle.flush_cache()
        wait_for(lambda: sorted(contents(save).values()) == wanted, 'every content in libtorrent')

        bob = lab.member('bob', 'club', alice)
        alice.stop()
        row = bob.do('download_file club untidy%%2E %s/' % bob.home)[0]
        compare(top, row, 'from 0.1 alone', item['left_out'])


run(main)
