#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Folders past the limits of release 0.1 are shared with a warning, and a tracker
of 0.1 refuses them with the cause. Long names reach the limits with few files."""
import os

from clientlib import Lab, check, make_file, run
from releaselib import release_build


def many(lab, name, count, below=''):
    """Each file takes about 280 bytes of the manifest, 19 of them for its date."""
    os.makedirs(lab.path(name, below))
    for n in range(count):
        os.mknod(lab.path(name, below, '%05d%s' % (n, 'x' * 230)))
    make_file(lab.path(name, 'one'), 10)
    return lab.path(name)


def warnings(client, path):
    reply = client.ask('upload_file %s club' % path)
    check(reply['ok'], '%s is shared: %s' % (os.path.basename(path), reply.get('error')))
    return [word for word in reply.get('warnings', []) if word != 'one_owner']


def listing(top):
    return sorted((os.path.relpath(at, top), name, int(os.stat(at + '/' + name).st_mtime))
                  for at, _, names in os.walk(top) for name in names)


def main():
    with Lab() as lab, Lab(build=release_build()) as old_lab:
        past = {many(lab, 'deep', 1, 'd/' * 63): '32 levels',
                many(lab, 'wide', 42000): '10 MiB',
                many(lab, 'long', 11000, ('d' * 200 + '/') * 15): '32 MiB'}
        fits = many(lab, 'fits', 40000)
        ann = lab.member('ann', 'club')
        ben = lab.member('ben', 'club', ann)
        amy = old_lab.member('amy', 'club')
        for path, number in past.items():
            check(warnings(ann, path) == ['needs_upgrade'] and number in ann.log(),
                  'the warning names ' + number)
            said = amy.refused('upload_file %s club' % path, 'too_big')
            check(number in said and 'upgrade' in said, said)
        for name in ('deep', 'wide'):
            ben.do('download_file club ' + name)
            check(listing(ben.home + '/' + name) == listing(lab.path(name)),
                  name + ' arrives with its dates')
        for client in (ann, amy):
            check(warnings(client, fits) == ['no_dates'], 'only the dates were too much')


run(main)
