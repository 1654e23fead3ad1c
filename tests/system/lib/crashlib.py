# SPDX-License-Identifier: MIT
"""One story of sharing, downloading and removing, and what must hold wherever it is interrupted:
nothing that was acknowledged is lost, and nothing false is claimed."""
import os
import random
import sys

from clientlib import Failure, Staging, make_file, wait_for

IS_FULL = sys.argv[1:] == ['full']
SEED = int(os.environ.get('P2P_TEST_SEED', 1))
PIECE = 16384
THEIRS = {'small': 3000, 'large': 12 * PIECE, 'album/a': 2 * PIECE, 'album/deep/b': PIECE}
MINE = {'mine': 5 * PIECE, 'letters/a': 100, 'letters/b': 2 * PIECE}

# A command, its subject, and the state of that afterwards. {} is the directory of the sources.
STORY = (
    ('upload_file {}/mine lab 16K', 'mine', 'complete'),
    ('upload_file {}/letters lab', 'letters', 'complete'),
    ('download_file lab small', 'small', 'complete'),
    ('download_file lab large', 'large', 'complete'),
    ('download_file lab album', 'album', 'complete'),
    ('limit up 9M', 'limit', 'set'),
    ('stop_share lab small', 'small', 'stopped'),
    ('remove lab large --delete', 'large', None),
    ('undo', 'large', 'complete'),
    ('remove lab album --delete', 'album', None),
    ('forget lab mine', 'mine', None),
    ('remove lab small --delete', 'small', None),
    ('remove lab large --delete', 'large', None),
    ('forget lab letters', 'letters', None),
    ('limit up none', 'limit', None),
)
# 'forgotten': data in its place, without a record. The same download takes it up, or 'undo'.
MIDWAY = {'download_file': ['incomplete', 'forgotten'], 'remove': ['forgotten'],
          'undo': ['forgotten']}


def seeded():
    print('seed %d' % SEED)
    return random.Random(SEED)


def read(path):
    try:
        with open(path, 'rb') as f:
            return f.read()
    except FileNotFoundError:
        return None


def set_up(lab):
    """The giver, and the client that the story is about."""
    for name, size in {**THEIRS, **MINE}.items():
        os.makedirs(os.path.dirname(lab.path('files', name)), exist_ok=True)
        make_file(lab.path('files', name), size, name)
    giver = lab.member('giver', 'lab')
    for name in 'small', 'large', 'album':
        giver.do('upload_file %s lab 16K' % lab.path('files', name))
    return giver, lab.member('victim', 'lab', giver)


def command(lab, number):
    return STORY[number][0].format(lab.path('files'))


def settled_rows(client):
    def rows():
        found = client.do('show_downloads')
        return not any(row['state'] == 'checking' or row['state'] == 'queued' and row['have']
                       for row in found) and [found]
    return {row['name']: row for row in wait_for(rows, 'the files to be checked')[0]}


def right_bytes(lab, client, item):
    """Of a download, in whole pieces. A file under its final name must be whole."""
    count = 0
    for name in (name for name in THEIRS if name.split('/')[0] == item):
        # The staging first: the client may rename it between the two reads.
        part = read(Staging(os.path.join(client.home, item), name[len(item):]))
        source, final = read(lab.path('files', name)), read(os.path.join(client.home, name))
        if final not in (None, source):
            raise Failure('%s has its name, but not its content' % name)
        data = final or part
        count += sum(len(source[at:at + PIECE]) for at in range(0, len(source), PIECE)
                     if data and data[at:at + PIECE] == source[at:at + PIECE])
    return count


def state_of(lab, client, item, row):
    if item in ('mine', 'letters'):
        have = row and row['have']
    else:
        have = right_bytes(lab, client, item)
    if row is None:
        return 'forgotten' if os.path.exists(os.path.join(client.home, item)) else None
    if row['have'] > have:
        raise Failure('%s claims %d bytes, but %d are right' % (item, row['have'], have))
    if row['have'] < row['size'] or not os.path.exists(row['path']):
        return 'incomplete'
    return 'stopped' if row['state'] == 'stopped' else 'complete'


def verify(lab, client, answered):
    """After so many steps, and perhaps a part of the next. Returns the state of its subject."""
    rows = settled_rows(client)
    expected = {subject: None for _, subject, _ in STORY}
    expected.update((subject, state) for _, subject, state in STORY[:answered])
    found = {item: state_of(lab, client, item, rows.get(item))
             for item in expected if item != 'limit'}
    found['limit'] = 'set' if client.do('limit') else None
    line, subject, state = (*STORY, ('', None, None))[answered]
    for item, now in found.items():
        allowed = [expected[item]]
        if item == subject:
            allowed += [state, *MIDWAY.get(line.split()[0], ())]
        if now not in allowed:
            raise Failure('%s is %s instead of %s during "%s": %s'
                          % (item, now, allowed, line, rows.get(item)))
    for name, size in MINE.items():
        if os.path.getsize(lab.path('files', name)) != size:
            raise Failure('the original %s was changed' % name)
    if 'damaged' in client.log():
        raise Failure('a crash is reported as damage')
    return found.get(subject)
