#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The numbers in docs/limits.md, and README's main limits, are those of the source."""
import ast
import glob
import os
import re
import sys

TOP = os.environ.get('srcdir', '.')
UNITS = {'KiB': 1 << 10, 'MiB': 1 << 20, 'GiB': 1 << 30, 'TiB': 1 << 40,
         'minutes': 60, 'hour': 3600, 'days': 86400, 'day': 86400}
NUMBER = re.compile(r'(\d+(?:,\d{3})*)(?: (%s)\b)?' % '|'.join(UNITS))
# An enumerator, a default of the tracker's setup, or a macro.
DEFINITION = re.compile(r'\b([A-Z][A-Z0-9_]*|s->[a-z_.]+) =\s+([\dA-Z(][^,;}]*)'
                        r'|#define ([A-Z][A-Z0-9_]*) (.+)')
OPERATORS = {ast.Add: int.__add__, ast.Sub: int.__sub__, ast.Mult: int.__mul__,
             ast.Div: int.__floordiv__, ast.LShift: int.__lshift__}
README = {r'holds ([\d,]+) members': 'ROSTER_MEMBERS_MAX',
          r'by default ([\d,]+) shared files': 'PLAN_ITEMS_PER_GROUP',
          r'A file can be up to (\d+ TiB)': 'MANIFEST_FILE_SIZE_MAX'}


def read(path):
    with open(os.path.join(TOP, path), encoding='utf-8') as f:
        return f.read()


def definitions():
    found = {}
    for path in glob.glob('src/**/*.[ch]', root_dir=TOP, recursive=True):
        code = re.sub(r'/\*.*?\*/', '', read(path), flags=re.S)
        for name, value, macro, body in DEFINITION.findall(code):
            found.setdefault(name or macro, set()).add(' '.join((value or body).split()))
    return found


def evaluate(node, known):
    if isinstance(node, ast.BinOp):
        return OPERATORS[type(node.op)](evaluate(node.left, known), evaluate(node.right, known))
    if isinstance(node, ast.Call):  # UINT64_C(1)
        return evaluate(node.args[0], known)
    return constant(node.id, known) if isinstance(node, ast.Name) else node.value


def constant(name, known):
    if len(known.get(name, ())) != 1:
        sys.exit('%s is not defined exactly once in src: %s' % (name, known.get(name)))
    [text] = known[name]
    return evaluate(ast.parse(text, mode='eval').body, known)


def figure(name, known):
    """A constant, or "SIZE - 1" for the length of a string in a buffer of that size."""
    name, _, less = name.partition(' - ')
    return constant(name, known) - int(less or 0)


def numbers(text):
    return [int(digits.replace(',', '')) * UNITS.get(unit, 1)
            for digits, unit in NUMBER.findall(text)]


def claims():
    """(where, the text with the numbers, the names of their constants)"""
    for line in read('docs/limits.md').splitlines():
        if line.startswith('| ') and not line.startswith('| limit |'):
            _, limit, number, rest = line.split('|', 3)
            names = re.search(r'<!-- (.*) -->', rest)
            if not names:
                sys.exit('docs/limits.md: no constant is named in: ' + line)
            yield 'docs/limits.md:' + limit, number, names[1].split(', ')
    for pattern, name in README.items():
        said = re.search(pattern, ' '.join(read('README.md').split()))
        yield 'README: ' + pattern, said[1] if said else '', [name]


def main():
    known = definitions()
    rows = list(claims())
    wrong = 0
    for where, text, names in rows:
        real = [figure(name, known) for name in names]
        if numbers(text) != real:
            print('%s says "%s", but %s = %s' % (where, text.strip(), names, real))
            wrong += 1
    print('%d limits, %d wrong' % (len(rows), wrong))
    return 1 if wrong or len(rows) == len(README) else 0


sys.exit(main())
