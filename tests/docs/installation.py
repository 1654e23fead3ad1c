#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""What "./quickstart install" does after the build. check-quickstart also removes the checkout."""
import os
import re
import shlex
import subprocess
from pathlib import Path

from boxlib import TOP
from clientlib import BUILD, DEADLINE, Failure, HomeLab, check, run, skip_part


def configuration_files(path):
    return set(re.findall(rb'/[ -~]*/p2p/p2p-tracker\.conf', path.read_bytes()))


def check_configuration(prefix, stage):
    page = 'man/man8/p2p-tracker.8'
    [named] = configuration_files(prefix / 'share' / page)
    check(named in configuration_files(prefix / 'bin/p2p-tracker'),
          'the man page names the configuration file of this build')
    subprocess.check_call(['make', '-s', '-j1', '-C', BUILD, 'install-man', 'install-data-hook',
                           'mandir=/man', 'sysconfdir=/etc', 'DESTDIR=%s' % stage])
    check(configuration_files(stage / page) == {b'/etc/p2p/p2p-tracker.conf'}, 'and of a package')


def check_examples(docdir):
    installed = {path.name for path in docdir.glob('examples/*')}
    check({path.name for path in TOP.glob('examples/*')} - installed == {'module.am'},
          'every recipe is installed')
    check(list(docdir.rglob('examples')) == [docdir / 'examples'], 'in one folder')
    for page in docdir.rglob('*.md'):
        for link in re.findall(r'\]\((?!https?:)([^)#]+)', page.read_text(encoding='utf-8')):
            if not (page.parent / link).exists():
                raise Failure('in the installed %s, %s leads nowhere' % (page.name, link))


def main():
    with HomeLab() as lab:
        def shell(line):
            return subprocess.check_output(
                line, shell=True, text=True, timeout=DEADLINE,
                env={'HOME': lab.dir, 'PATH': os.environ['PATH'], 'P2PTUI_NET_ROUTER': 'off',
                     'P2PTUI_LAN_DISCOVERY': 'off', 'P2PTUI_LISTEN': '127.0.0.1:0'})
        prefix = Path(lab.path('my programs'))
        install = shlex.join(['sh', str(TOP / 'build-aux/install-build'), BUILD, str(prefix)])
        said = shell(install)
        check('is not in your PATH' in said, 'it tells that the shell will not find it')
        advice = said.splitlines()[-1] + '; '
        check(shell(advice + 'command -v p2p-tracker') == '%s/bin/p2p-tracker\n' % prefix,
              'its advice helps')
        said = shell(advice + install)
        check('PATH' not in said, 'a second installation needs none')
        for name in 'man/man1/p2ptui.1', 'systemd/user/p2ptui.service':
            check(str(prefix) in (prefix / 'share' / name).read_text(), name + ' names the place')
        check((prefix / 'share/man/man5/p2ptui-json.5').exists(), 'the JSON page is installed')
        check_examples(prefix / 'share/doc/p2ptui')
        check_configuration(prefix, Path(lab.path('stage')))
        check((prefix / 'share/bash-completion/completions/p2ptui').exists(), 'Tab is installed')
        if 'define ENABLE_NLS' in Path(BUILD, 'config.h').read_text():
            check('Lizenz' in shell(advice + 'LANG=de_DE.UTF-8 p2ptui --version'),
                  'the program finds its translations')
            helps = {shell(advice + 'LANG=C.UTF-8 p2ptui --set look.language=%s -c help' % one)
                     for one in ('de', 'en')}
            check(len(helps) == 2, 'also by its setting, on a system without locales')
        else:
            skip_part('built without translations')
        shell(said.split('To remove it: ')[1])
        check(not any(one.is_file() for one in prefix.rglob('*')), 'uninstall leaves no file')


run(main)
