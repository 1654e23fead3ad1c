#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Release 0.1 saved unusual names in escaped form. Its partial downloads are completed under those
names. The sample is case-names.tar.xz."""
import os

from clientlib import Client, check, run
from folderlib import entries
from placelib import enter_namespace
from samplelib import CaseLab


def contents(top: str) -> list[str]:
    return sorted(str(entry[0]) for entry in entries(top).values())


def complete(lab: CaseLab, client: Client) -> dict:
    row, = client.do('download_file club a:b%%2E %s/' % client.home)
    check(row['path'] == lab.facts[client.name] and 'a:b.' not in os.listdir(client.home)
          and os.path.exists(row['path'] + '/Vol%2E/b.txt'), 'the escaped names stay')
    check(contents(row['path']) == contents(lab.path('source', 'a:b.')), 'each file is there once')
    client.do('verify club a:b%2E')
    return row


def main() -> None:
    with CaseLab('names') as lab:
        lab.online('alice')
        check(complete(lab, lab.online('bob'))['renamed_from'] == 'a:b.',
              'the true name of the folder is reported')
        renamed = complete(lab, lab.online('carol'))['renamed']
        check({'path': 'Vol.', 'saved_as': 'Vol%2E'} in renamed,
              'a forgotten download is found again, and its escaped names are reported')


enter_namespace()
run(main)
