#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Folders past the limits of release 0.1 are shared with a warning, and a tracker
of 0.1 refuses them with the cause. Long names and links reach the limits with few files."""
import os

from clientlib import Lab, check, make_file, run
from releaselib import release_build


def many(lab, name, count, below='', ending=''):
    os.makedirs(lab.path(name, below))
    directory = os.open(lab.path(name, below), os.O_PATH)
    for n in range(count):
        os.mknod('%05d%s' % (n, ending), dir_fd=directory)
    os.close(directory)
    make_file(lab.path(name, 'one'), 10)
    return lab.path(name)


def near_10_mib(lab, name, count):
    """Links of 3,704 bytes leave 406,000 bytes of such a manifest. Each file takes 275 of those,
    19 of them for its date."""
    top = many(lab, name, count, ending='x' * 230)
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
    with Lab() as lab, Lab(build=release_build()) as old_lab:
        past = {many(lab, 'deep', 1, 'd/' * 63): '32 levels',
                near_10_mib(lab, 'wide', 1650): '10 MiB',
                many(lab, 'long', 8800, ('d' * 238 + '/') * 16): '32 MiB'}
        fits = near_10_mib(lab, 'fits', 1530)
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
