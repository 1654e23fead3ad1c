#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A test runs every line in the manual's code blocks, and every example file.

This check fails for a command that no table below accounts for. Have a test run the command,
best through manuallib.commands(), and then add it here."""
import re
import sys

from boxlib import TOP
from manuallib import sections

# commands.py and classic_sessions.py run all fenced blocks of these pages, in these languages.
# README's console blocks are transcripts, whose commands first_forms.py runs.
WHOLE_PAGES = {'README.md': {'sh', 'console'}, 'docs/guide.md': {'', 'console'},
               'docs/classic.md': {''}}
# These tests run every line of each section whose heading they quote.
WHOLE_SECTIONS = {
    'docs/backups.md': ['system/box/box_commands.py'],
    'docs/folders.md': ['docs/folders_page.py'],
    'docs/install.md': ['docs/building.py', 'quickstart/packages.py'],
    'docs/links.md': ['system/box/box_commands.py', 'system/links/link_clients.py'],
    'docs/lost-files.md': ['system/versions/lost_files.py', 'tui/bad_days.py'],
    'docs/security.md': ['docs/folders_page.py'],
    'docs/tracker.md': ['docs/tracker_page.py'],
}
# These tests pick lines from a section, and may miss a new one. So the number of lines is fixed.
PICKED = {
    ('docs/backups.md', 'A copy with somebody who must not read it'):
        ('system/box/box_recipes.py', 7),
    ('docs/box.md', 'A fleet'): ('system/box/box_fleet.py', 13),
    ('docs/box.md', 'Five steps'): ('system/box/box_page.py', 13),
    ('docs/box.md', 'Without a container'): ('system/box/box_page.py', 6),
    ('docs/folders.md', 'Moving an archive'): ('system/follow/follow_moved.py', 2),
    ('docs/links.md', 'Behind a reverse proxy'): ('system/box/box_recipes.py', 2),
    ('docs/network.md', 'Capturing a trace'): ('system/network/trace_causes.py', 2),
    ('docs/status.md', 'Alerts'): ('system/status/status_rules.py', 5),
}
# Commands of which a test has its own copy: the test, and the text there.
COPIED = {
    './quickstart': ('check-quickstart', '$clone/quickstart\n'),
    './quickstart install': ('check-quickstart', '$clone/quickstart install'),
    './quickstart help': ('docs/commands.py', "'/quickstart') + ' help'"),
    './quickstart package armhf': ('quickstart/packages.py', "'package armhf'"),
    './quickstart clean': ('quickstart/packages.py', "'clean'"),
    '../configure --help': ('docs/building.py', '../configure --help'),
    'tar xzf p2ptui-*-linux-x86_64.tar.gz': ('system/portable/portable.py', "'bob', 'tar xzf "),
    'p2ptui-*/install': ('system/portable/portable.py', "'p2ptui-*/install'"),
    '~/.local/bin/p2ptui': ('system/portable/portable.py', 'exec .local/bin/p2ptui'),
    'sudo apt install ./p2ptui_*.deb ./p2p-tracker_*.deb': ('check-debs', 'apt_get install $('),
    'docker compose up -d': ('system/box/box_page.py', "'docker compose up -d'"),
    'docker logs p2ptui': ('system/box/box_page.py', 'docker logs p2ptui'),
    'curl -T IMG_1.jpg URL/Anna/': ('system/box/box_commands.py', '-T IMG_1.jpg %sAnna/'),
    'mv 2024 italy': ('docs/folders_page.py', "'italy/rome.jpg'"),
    'builddir=$PWD sh ../tests/run-python ../tests/bench/bench_slow.py':
        ('bench/run-bench', 'run-python'),
}
# Other programs' commands that the text names, but that are no step with p2ptui.
ONLY_NAMED = {'cp -a', 'cp -al', 'crontab -e', 'docker compose down', 'make bench', 'restic prune',
              'rsync -z', 'ssh -R', 'uname -m'}
# commands.py looks for the man pages, and "make bench" runs the benchmarks.
CHECKED_ELSEWHERE = re.compile(r'man |bench_\w+\.py ')
FENCED = re.compile(r'^```(\w*)\n.*?^```', re.M | re.S)


def read(path):
    return (TOP / path).read_text(encoding='utf-8')


def problems_of_section(page, heading, lines):
    place = '%s, "%s"' % (page, heading)
    if (page, heading) in PICKED:
        test, count = PICKED[page, heading]
        if page.removeprefix('docs/') not in read('tests/' + test):
            yield '%s: %s does not read the page' % (place, test)
        if len(lines) != count:
            yield '%s: %s runs %d lines, but there are %d' % (place, test, count, len(lines))
    elif not any(repr(heading) in read('tests/' + test) for test in WHOLE_SECTIONS.get(page, [])):
        yield from ('%s: no test runs: %s' % (place, line) for line in lines if line not in COPIED)


def prose(page):
    return FENCED.sub('', read(page))


def problems_of_whole_page(page):
    for language in set(FENCED.findall(read(page))) - WHOLE_PAGES[page]:
        yield '%s: no test runs blocks in the language "%s"' % (page, language)
    for line in re.findall(r'^(?:    | +```).*', prose(page), re.M):
        yield '%s: no test runs the indented block with: %s' % (page, line.strip())


def inline_commands(page):
    """Code in the text that looks like a program with arguments, and not like a name or setting."""
    spans = (' '.join(span.split()) for span in re.findall(r'`([^`]*)`', prose(page)))
    return [span for span in spans if re.match(r'[a-z./][\w./-]* [^(=]', span)]


def own_words():
    """The commands and options in the man pages, which check-docs compares with the programs."""
    pages = read('man/p2ptui.1') + read('man/p2p-tracker.8')
    commands = re.findall(r'\bCm ([a-z_-]+)', pages)
    options = re.findall(r'(?:Fl Fl |Fl -|--)([a-z-]+)', pages)
    return {'p2ptui', 'p2p-tracker', *commands, *('--' + option for option in options)}


def problems_of_text(page, known):
    for span in inline_commands(page):
        if span in COPIED or span in ONLY_NAMED or CHECKED_ELSEWHERE.match(span):
            continue
        if span.split()[0] not in known:
            yield '%s: no test runs: %s' % (page, span)
            continue
        for word in re.findall(r'(?<!\w)--[a-z-]+|(?<=^p2ptui )[a-z_]+', span):
            if word not in known:
                yield '%s: %s is unknown, in: %s' % (page, word, span)


def problems_of_examples():
    tests = [path.read_text(encoding='utf-8') for path in TOP.glob('tests/system/*/*.py')]
    for path in sorted(TOP.glob('examples/*')):
        used = re.compile(r"(example\('|filled\('|'examples/)%s'" % re.escape(path.name))
        if path.name != 'module.am' and not any(used.search(test) for test in tests):
            yield 'no test uses examples/' + path.name


def problems():
    known = own_words()
    for page in ['README.md'] + sorted('docs/' + path.name for path in TOP.glob('docs/*.md')):
        yield from problems_of_text(page, known)
        if page in WHOLE_PAGES:
            yield from problems_of_whole_page(page)
        else:
            for heading, lines in sections(page).items():
                yield from problems_of_section(page, heading, lines)
    for command, (test, text) in COPIED.items():
        if text not in read('tests/' + test):
            yield '%s does not run: %s' % (test, command)
    yield from problems_of_examples()


sys.exit('\n'.join(problems()) or 0)
