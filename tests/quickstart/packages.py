#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""quickstart installs what is missing under each system's names. The package managers, sudo and
the build itself are stand-ins, so this shows the commands and not that a system accepts them."""
import os
import re
import shlex
import shutil
import subprocess
import tempfile
from pathlib import Path

from clientlib import check, run
from manuallib import commands

SOURCE = Path(__file__).resolve().parents[2]
FEDORA, ARCH = 'ID=fedora', 'ID="manjaro"\nID_LIKE="arch"'
UBUNTU = 'ID=linuxmint\nID_LIKE="ubuntu debian"'

# $TOP/installed has a line for each package. Those in $LACKING cannot be installed.
QUERY = 'for last; do :; done; grep -qx -e "$last" "$TOP/installed"'
INSTALL = '''echo "${0##*/} $*" >>"$TOP/calls"
for word; do case " $LACKING " in *" $word "*) exit 1 ;; esac; done
printf '%s\\n' "$@" >>"$TOP/installed"'''
STAND_INS = {
    'bin/id': 'echo 1000',
    'bin/sudo': '[ -z "$NO_SUDO" ] || exit 1; shift; exec "$@"',
    'bin/rpm': QUERY,
    'bin/dnf': INSTALL,
    'bin/pacman': 'if [ "$1" = -Q ]; then %s; exit; fi\n%s' % (QUERY, INSTALL),
    'bin/dpkg-query': QUERY + ' && echo installed',
    'bin/apt-get': INSTALL,
    'bin/apt-cache': '[ -n "$NO_LISTS" ] || printf "%s:\\n Candidate: 1\\n" "$@" | tail -n +3',
    'bin/pkg-config': 'grep -qxE "${2#lib}-devel|$2" "$TOP/installed"',
    'bin/make': ':',
    'autogen.sh': ':',
    'configure': 'echo configure >>"$TOP/calls"; printf "%s\\n" "$@" >"$TOP/arguments"; '
                 'ln -sf ../bin/make config.status',
    'build-aux/get-library': 'echo "get-library $*" >>"$TOP/calls"; echo "the cause"; exit 1',
}


class System:
    def __init__(self, scratch, os_release, installed=()):
        self.top = Path(tempfile.mkdtemp(dir=scratch))
        for folder in 'bin', 'tests', 'build-aux':
            (self.top / folder).mkdir()
        for name in ('quickstart', 'configure.ac', 'tests/buildlib.sh', 'build-aux/system.sh',
                     'build-aux/private-apt.sh', 'build-aux/advise-library'):
            shutil.copyfile(SOURCE / name, self.top / name)
        for name, script in STAND_INS.items():
            (self.top / name).write_text('#!/bin/sh\n%s\n' % script)
            (self.top / name).chmod(0o755)
        (self.top / 'os-release').write_text(os_release + '\n')
        (self.top / 'installed').write_text(''.join(name + '\n' for name in installed))

    def build(self, *arguments, **environment):
        return self.quickstart('build', *arguments, **environment)

    def quickstart(self, *arguments, **environment):
        """Its exit status, its output and the commands that it ran."""
        (self.top / 'calls').write_text('')
        done = subprocess.run(
            ['sh', self.top / 'quickstart', *arguments], text=True,
            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
            env=dict(os.environ, TOP=str(self.top), P2P_OS_RELEASE=str(self.top / 'os-release'),
                     PATH='%s/bin:%s' % (self.top, os.environ['PATH']), **environment))
        print(done.stdout)
        return done.returncode, done.stdout, (self.top / 'calls').read_text().splitlines()


def installs(scratch, os_release, command, has, some_missing, optional):
    system = System(scratch, os_release, [has])
    status, said, calls = system.build()
    check(status == 0 and calls[0].startswith(command + ' '), 'it runs ' + command)
    names = calls[0].split()
    check(set(some_missing) <= set(names) and has not in names
          and not any(name.endswith('-dev') for name in names), 'for what is missing: ' + calls[0])
    check(calls[1:] == [command + ' ' + name for name in optional] + ['configure']
          and 'not possible' not in said, 'the optional libraries come before configure')
    check(not [call for call in system.build()[2] if call != 'configure'],
          'a second start installs nothing')

    status, said, calls = System(scratch, os_release).build(LACKING=optional[1])
    check(status == 0 and 'configure' in calls and 'cannot form a cluster' in said
          and optional[1] + "'" in said and 'cannot join' not in said,
          'without one optional library the build goes on, and says what is lost')
    status, said, calls = System(scratch, os_release).build(LACKING=has)
    check(status == 1 and 'configure' not in calls, 'without a necessary package it stops')
    return said


def with_apt(scratch):
    system = System(scratch, UBUNTU)
    status, said, calls = system.build()
    check(status == 0 and calls[-3].endswith('install debian-archive-keyring')
          and calls[-2] == 'get-library libraft libngtcp2',
          "Debian's keys come before its libraries")
    check('\nthe cause\n' in said and 'cannot join a group' in said,
          'a failure names its cause, and what a friend loses')

    installed = (system.top / 'installed').read_text().split()
    installed.remove('debian-archive-keyring')
    status, said, calls = System(scratch, UBUNTU, installed).build(NO_SUDO='yes')
    check(status == 0 and calls[-1] == 'configure', 'the build goes on without the keys')
    status, said, calls = System(scratch, UBUNTU).build(LACKING='update', NO_LISTS='yes')
    check(status == 1 and 'could not update' in said, 'without a mirror it stops and says so')


def options_stay_whole(scratch):
    system = System(scratch, FEDORA)
    options = ['CFLAGS=-O2 -g', '--enable-werror', "CPPFLAGS=-DA='$HOME  *' -DB=\\"]
    check(system.build(*options)[0] == 0
          and (system.top / 'arguments').read_text().splitlines() == ['--quiet', *options],
          'configure gets each option as it was typed')


def packages(scratch):
    """check-portable, check-box and check-debs run the three scripts themselves."""
    system = System(scratch, 'ID=debian')
    (system.top / 'bin/dpkg').write_text('#!/bin/sh\necho amd64\n')
    (system.top / 'bin/dpkg').chmod(0o755)
    for name, script in (('portable', 'mkdir -p "$2/packages" "$2/portable/$1/stage/p2ptui-$1"'),
                         ('image', ''), ('debs', '')):
        (system.top / ('build-aux/make-' + name)).write_text(
            'echo "make-%s ${1##*/}" >>"$TOP/calls"\n%s\n' % (name, script))

    def made(line):
        status, _, calls = system.quickstart(*shlex.split(line, comments=True))
        check(status == 0, line)
        return [call.removeprefix('make-') for call in calls if call.startswith('make-')]
    archives = ['portable amd64', 'portable arm64']
    check([made(line) for line in commands('install.md', 'Making packages', {'./quickstart': ''})]
          == [archives + ['debs build'],
              archives + ['image p2ptui-amd64.tar.gz', 'image p2ptui-arm64.tar.gz']],
          "the manual's commands make what it says")
    check(made('package armhf') == ['portable armhf'], 'and a 32-bit archive')
    made('clean')
    check(not (system.top / 'build/portable').exists(), 'clean removes the old libraries')


def too_old(scratch):
    system = System(scratch, 'ID="almalinux"\nID_LIKE="rhel centos fedora"\nVERSION_ID="9.5"')
    (system.top / 'autogen.sh').write_text('#!/bin/sh\nexit 1\n')
    (system.top / 'configure').unlink()
    status, said, calls = system.build()
    check(status == 1 and all('portable archive' in part for part in said.split('FAILED')),
          'RHEL 9 is told of the portable archive, at first and after the failure')
    check('portable' not in System(scratch, FEDORA).build(LACKING='gcc')[1], 'Fedora is not')


def names_are_complete():
    lists = re.findall(r'^(?:build|standard)_packages="([^"]*)"',
                       (SOURCE / 'quickstart').read_text(), re.M)
    table = (SOURCE / 'build-aux/system.sh').read_text()
    lacking = [name for name in ' '.join(lists).split()
               if not re.search(r'^%s +\S+ +\S+$' % re.escape(name), table, re.M)]
    check(len(lists) == 2 and not lacking, 'each package has all three names %s' % lacking)


def main():
    names_are_complete()
    with tempfile.TemporaryDirectory() as scratch:
        installs(scratch, FEDORA, 'dnf -y install', 'openssl-devel',
                 ['gcc', 'gettext-devel', 'utf8proc-devel'], ['ngtcp2-devel', 'raft-devel'])
        said = installs(scratch, ARCH, 'pacman -S --needed --noconfirm', 'libuv',
                        ['base-devel', 'argon2', 'libutf8proc'], ['libngtcp2', 'raft'])
        check("'sudo pacman -Syu'" in said, 'after a failure of pacman, an upgrade is advised')
        with_apt(scratch)
        options_stay_whole(scratch)
        packages(scratch)
        too_old(scratch)
        status, said, calls = System(scratch, 'ID=opensuse-leap\nID_LIKE="suse opensuse"').build()
        check(status == 1 and 'Not found:' in said and 'libuv' in said and not calls,
              'another system is told what is missing')


run(main)
