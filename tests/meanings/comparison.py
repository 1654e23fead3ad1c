# SPDX-License-Identifier: MIT
"""Whether a step has meant the same in two worlds.

An outcome is flattened into facts like "rows.bob.0.state". Each fact of the release must hold in
the tree, so new fields and warnings are free."""
import re
from typing import Any, Iterator

from world import STEP_S, Names, Site

# Only their type counts. Sentences are for people and may be reworded; code and cause say the same
# to programs. Measurements depend on which source of a block was quicker.
SENTENCES = {'message', 'reason'}
MEASUREMENTS = {'rate_down', 'rate_up', 'total_down', 'total_up', 'downloaded', 'uploaded',
                'reused', 'took_ms', 'givers', 'peers'}
DATES = {'time', 'date', 'finished', 'heard', 'until', 'modified', 'since'}
ABSENT = '(absent)'
HEX = re.compile(
    r'(?<![0-9a-z])(?:[0-9a-f]{64}|[0-9a-f]{32}|[0-9a-f]{16}|[0-9a-f]{8})(?![0-9a-z])')

Differences = dict[str, tuple[Any, Any]]  # fact -> its values in the release and in the tree


def in_order(rows: list) -> list:
    """Items and computers come in the order of their hashes, or of their answers."""
    if all(isinstance(row, dict) and 'name' in row and row.keys() & {'hash', 'computer'}
           for row in rows):
        return sorted(rows, key=lambda row: [
            str(row.get(field)).replace('/./', '/') for field in ('name', 'path', 'computer_name')])
    return rows


def varying_fields(row: dict) -> set[str]:
    fields = SENTENCES | MEASUREMENTS
    if 'peers' in row:  # a transfer counts connections, the group's list holders
        fields.add('seeders')
    if row.get('state') == 'failed':  # these are zeroed for a missing place once the row is idle
        fields |= {'have', 'files_here', 'pieces_have'}
    if row.get('kind') == 'not_running':  # when the list was last stored, as for a new note
        fields.add('since')
    return fields


def facts(value: Any, site: Site, key: str = '', field: str = '') -> Iterator[tuple[str, Any]]:
    if field == 'warnings':
        yield from ((key + word, 'given') for word in value)
    elif isinstance(value, dict):
        yield key, sorted(value) if isinstance(value, Names) else '(object)'
        varying = varying_fields(value)
        for name, part in value.items():
            if name in varying:  # givers is null if the disk had every block first
                yield key + '.' + name, '(%s)' % type('' if name == 'givers' else part).__name__
            else:
                yield from facts(part, site, key + '.' + name, name)
    elif isinstance(value, list):
        yield key, '(array of %d)' % len(value)
        for number, part in enumerate(in_order(value)):
            yield from facts(part, site, '%s.%d' % (key, number))
    elif field in DATES and isinstance(value, int) and value > 0:
        # The kernel dates a file by the real clock, which is behind.
        yield key, 'step %d' % ((value - site.epoch) // STEP_S) if value >= site.epoch else 'real'
    else:
        yield key, value


class Labels:
    """Hashes and ids depend on random keys. They are numbered in the order in which they appear."""

    def __init__(self, site: Site) -> None:
        self.top = site.top + '/'
        self.numbers: dict[str, int] = {}

    def label(self, found: re.Match) -> str:
        number = self.numbers.setdefault(found[0][:8], len(self.numbers) + 1)
        return '<id %d, %d digits>' % (number, len(found[0]))

    def apply(self, value: Any) -> Any:
        if not isinstance(value, str) or len(value) < 8:
            return value
        return HEX.sub(self.label, value.replace(self.top, '/').replace('/./', '/'))


class Comparison:
    """Of the steps of one script, in their order."""

    def __init__(self, site: Site) -> None:
        self.site = site
        self.labels = Labels(site), Labels(site)

    def differences(self, release: dict, tree: dict) -> Differences:
        found = {}
        if release['files'] == tree['files']:  # most facts, and mostly the same to the letter
            release, tree = dict(release, files=None), dict(tree, files=None)
        new_facts = dict(facts(tree, self.site))
        for key, value in facts(release, self.site):
            if key not in new_facts:  # a label for it would shift all later ones
                found[key[1:]] = value, ABSENT
                continue
            old, new = self.labels[0].apply(value), self.labels[1].apply(new_facts[key])
            if old != new or type(old) is not type(new):
                found[key[1:]] = old, new
        return found
