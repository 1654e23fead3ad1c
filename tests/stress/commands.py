# SPDX-License-Identifier: MIT
"""Random commands. They use few names, so that they often meet at the same item."""
import random
import re

from computers import Computer

# In a template, <name> is one of the alternatives below, and [25 text] is that text in 25 of 100
# cases. Paths are relative to <home>, the computer's home directory.
COMMANDS = [
    # weight, template
    (14, 'get <group> <item> [80 <destination>/] <selection> [10 --sequential]'),
    (2, 'get <group> <item> <home>/old<digit> --version <version>'),
    (7, 'follow <group> [70 <item>] --into <destination> <selection> [5 --max 9M] [5 --copies 3]'
        ' [25 --hidden]'),
    (6, 'follow <group> [70 <item>] --once --into <destination> <selection>'),
    (2, 'unfollow <group> [50 <item>]'),
    (9, '<publish>'),
    (1, 'unserve <home>/srv <group>'),
    (1, 'unwatch <group> <item>'),
    (1, 'unshare <group> <item>'),
    (1.5, 'unpublish <group> <item>'),
    (1.5, 'forget <group> <item> <at>'),
    (4, 'remove <group> <item> <delete> <at>'),
    (3, 'undo'),
    (0.5, 'clear'),
    (3, 'verify <group> <item> [60 --repair] <at>'),
    (3, 'versions <group> <item>'),
    (2, 'revert <group> <item> <version> --local'),
    (2, 'revert <group> <item> <version> [5 --local] [25 --exact] [25 --partial] [25 --watch]'
        ' [25 --only <pattern>]'),
    (2, 'changes <group> <item>'),
    (2, 'wait <group> <item> --copies <copies>'),
    (1, 'share_additions <group> photos'),
    (1, 'take_additions <group> photos'),
    (0.5, 'pause --all'),
    (1, 'pause <group> <item>'),
    (3.5, 'resume [70 --all]'),
    (1.5, 'resume <group> <item>'),
    (2, 'limit <direction> <rate>'),
    (1, 'priority <group> <item> <priority>'),
    (0.5, 'queue <group> <item> 0'),
    (4, 'link <group> [80 <item>] --local [30 --upload]'),
    (0.7, 'unlink <group>'),
    (1, 'links'),
    (1, 'trash'),
    (1.5, 'trash --empty [25 <destination>] [25 --all]'),
    (1.5, 'restore <destination>/<trashed> [60 <home>/back<digit><digit>]'),
    (4, 'status'),
    (1, 'dismiss <problem>'),
    (1, 'follows'),
    (1, 'downloads --all'),
    (1, 'ls <group> [25 <item>]'),
    (1, 'info <group> <item>'),
    (1, 'why <group> <item>'),
    (1, 'peers <group> <item>'),
    (1, 'look <group> <item> [25 big.csv]'),
    (1, 'contents <group> <item>'),
    (1, 'search --inside jpg'),
    (0.5, 'copies <group>'),
    (0.5, 'pieces <group> <item>'),
    (0.4, 'news'),
    (0.1, 'drop_peer <group> <item> <member>'),
    (0.3, 'export <group> <item> <home>/t<digit>.torrent'),
    (0.3, 'import <home>/t<digit>.torrent'),
    (0.5, 'set download.trash-days <days>'),
    (0.3, 'set download.trash-yields <switch>'),
    (0.3, 'set share.nested-ignore <switch>'),
    (1, 'tracker retry'),
]

ALTERNATIVES = {
    'group': ['lab'] * 9 + ['club'],
    'item': ['photos'] * 5 + ['docs', 'film.bin', 'log.csv'] * 2 + [
        'x', 'x/y', 'x/a.jpg', 'x--b.csv', 'y', 'photos/x', 'photos/a.jpg', '"photos (+bob)"'],
    'selection': ['[25 --only <pattern>] [15 --exclude <pattern>] [15 --keep] [4 --no-keep]'
                  ' [10 --adopt]'],
    'pattern': ['x', 'y', 'x/y', "'*.jpg'", "'*.csv'", 'a.jpg', 'big.csv', "''", "'x/*'",
                'nothing', "'**/x'"],
    'destination': ['<home>/dl'] * 3 + ['<home>/job', '<home>/stick', '<home>/new'],
    'at': ['[20 --at <destination>/<item>]'],
    'delete': ['[30 --delete]'],
    'share options': ['<group> [60 --watch] [25 --replace] [5 --all]'],
    'trashed': ['photos', 'photos/x', 'photos/a.jpg', 'log.csv'],
    'member': ['ann', 'bob', 'cat'],
    'direction': ['up', 'down'],
    'rate': ['300K', '1M', '2M', 'none', 'none'],
    'copies': ['1', '2', '3'],
    'priority': ['1', '5', '9'],
    'digit': ['0', '1', '2', '3'],
    'days': ['0', '30'],
    'switch': ['on', 'off'],
}

# Alternatives that depend on the computer.
OWN_ALTERNATIVES = {
    'ann': {'publish': ['share <home>/%s <share options>' % name
                        for name in ('photos', 'film.bin', 'log.csv')]
            + ['serve <home>/srv <group>'],
            'delete': ['']},  # her originals keep the run going
    'laptop': {'publish': ['share <home>/dl/photos <share options>']},
    'bob': {'publish': ['share <home>/docs <share options>']},
    'cat': {'publish': ['share <home>/dl/log.csv <share options>']},
}


def random_command(dice: random.Random, computer: Computer) -> str:
    alternatives = {
        **ALTERNATIVES, **OWN_ALTERNATIVES[computer.name],
        'home': [computer.home],
        'version': [*computer.versions, '1m', '5s', '20s'],
        'problem': [*computer.problems, 'none'],
    }
    chosen: dict[str, str] = {}  # so that --at names the same item

    def substitute(match: re.Match[str]) -> str:
        name = match[1]
        # One number for each choice, however many alternatives the timing has brought.
        choice = alternatives[name][int(dice.random() * len(alternatives[name]))]
        return expand(chosen.setdefault(name, choice) if name == 'item' else choice)

    def expand(template: str) -> str:
        template = re.sub(r'\[(\d+) ([^]]*)\]',
                          lambda match: match[2] if dice.randrange(100) < int(match[1]) else '',
                          template)
        return re.sub(r'<([a-z ]+)>', substitute, template)

    weights, templates = zip(*COMMANDS)
    return ' '.join(expand(dice.choices(templates, weights)[0]).split())
