# SPDX-License-Identifier: MIT
"""A tracker and a member on ARM, under qemu-user, share files with a member of
this build. "make check-portable" builds them first."""
import os
import shlex
import shutil
import ssl
import subprocess
import tempfile
import time

import clientlib
from clientlib import BUILD, Lab, check, make_file, sha256, wait_for


def emulate(folder, qemu, programs):
    for name in 'p2ptui', 'p2p-tracker':
        with open(os.path.join(folder, name), 'w') as f:
            f.write('#!/bin/sh\nexec %s %s "$@"\n'
                    % (qemu, shlex.quote(os.path.abspath(os.path.join(programs, name)))))
        os.chmod(f.name, 0o755)


def send(lab, giver, taker, seed):
    name = 'from-' + giver.name
    os.mkdir(lab.path(name))
    sizes = {'empty': 0, 'small': 1000, 'größer.bin': (9 << 20) + 17}
    for file, size in sizes.items():
        make_file(lab.path(name, file), size, seed)
    giver.do('upload_file %s lab' % lab.path(name))
    wait_for(lambda: name in str(taker.do('list_files lab')), 'the list')
    taker.do('download_file lab ' + name)
    check(all(sha256(lab.path(name, file)) == sha256(os.path.join(taker.home, name, file))
              for file in sizes), '%s has the folder of %s' % (taker.name, giver.name))


def certificate_end(path):
    text = subprocess.check_output(['openssl', 'x509', '-noout', '-enddate', '-in', path],
                                   text=True)
    return ssl.cert_time_to_seconds(text.strip().split('=')[1])


def share(arch, build):
    with Lab(build=build) as lab:
        arm = lab.member(arch, 'lab', build=build)
        native = lab.member('native', 'lab', arm)
        send(lab, arm, native, 1)
        send(lab, native, arm, 2)
        arm.stop()
        arm.start()
        check('from-native' in str(arm.do('list_files lab')), 'it opens its profile again')
        end = certificate_end(lab.path('tracker', 'tracker.crt'))
        check(end > 1 << 31, "the tracker's certificate ends after 2038")
        shown = arm.do('tracker cert')['valid_until']
        check(shown == time.strftime('%Y-%m-%d', time.gmtime(end)), 'and is shown so: ' + shown)


def main():
    for arch, qemu in ('armhf', 'qemu-arm'), ('arm64', 'qemu-aarch64'):
        programs = os.path.join(BUILD, 'portable', arch, 'objects')
        if not shutil.which(qemu) or not os.path.exists(programs + '/p2ptui'):
            clientlib.skip_part('%s needs qemu-user and its programs' % arch)
            continue
        with tempfile.TemporaryDirectory() as build:
            emulate(build, qemu, programs)
            share(arch, build)


clientlib.run(main)
