#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Deep folders, and those with a long list of files, arrive with their dates and without a warning.
Long names and links make the list long with few files."""
import os

from clientlib import Lab, check, make_file, run


def many(lab, name, count, below='', ending=''):
    os.makedirs(lab.path(name, below))
    directory = os.open(lab.path(name, below), os.O_PATH)
    for n in range(count):
        os.mknod('%05d%s' % (n, ending), dir_fd=directory)
    os.close(directory)
    make_file(lab.path(name, 'one'), 10)
    os.utime(lab.path(name, 'one'), (1500000000, 1500000000))
    return lab.path(name)


def wide(lab, name):
    """A folder whose list of files takes just over 10 MiB."""
    top = many(lab, name, 1530, ending='x' * 230)
    below = ('d' * 240 + '/') * 15
    os.makedirs(lab.path(name, below))
    make_file(lab.path(name, below, 'end'), 10)
    for n in range(2720):
        os.symlink(below + 'end', lab.path(name, 'l%04d' % n))
    return top


def warnings(client, path):
    reply = client.ask('upload_file %s club' % path)
    check(reply['ok'], '%s is shared: %s' % (os.path.basename(path), reply.get('error')))
    return [word for word in reply.get('warnings', []) if word != 'one_owner']


def listing(top):
    return sorted((os.path.relpath(at, top), name, int(os.stat(at + '/' + name).st_mtime))
                  for at, _, names in os.walk(top) for name in names)


def main():
    with Lab() as lab:
        ann = lab.member('ann', 'club')
        ben = lab.member('ben', 'club', ann)
        for path in (many(lab, 'deep', 1, 'd/' * 63), wide(lab, 'wide')):
            name = os.path.basename(path)
            check(warnings(ann, path) == [], name + ' is shared without a warning')
            ben.do('download_file club ' + name)
            check(listing(ben.home + '/' + name) == listing(path), name + ' arrives with its dates')


run(main)
