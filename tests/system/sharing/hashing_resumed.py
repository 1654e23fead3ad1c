#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A share that was stopped while it hashed reads only the unfinished and the changed files after a
restart, and a friend gets the right bytes of all."""
import os
from pathlib import Path

from clientlib import Lab, check, make_file, run, sha256, wait_for
from costlib import counter
from samplelib import preload
from shelllib import Shell

MIB = 1 << 20
# In the order of hashing.
SIZES = {'changed': MIB, 'finished': 16 * MIB, 'held': 100000}


def main() -> None:
    with Lab() as lab:
        films, hold = Path(lab.path('films')), Path(lab.path('hold'))
        films.mkdir()
        for seed, (name, size) in enumerate(SIZES.items()):
            make_file(str(films / name), size, seed)
        bob = lab.member('bob', 'first')
        ann = lab.member('ann', 'first', bob)
        for line in 'create_group second', 'invite second':
            invitation = bob.do(line)
        ann.do('join ' + invitation['line'])
        ann.stop()
        ann.prefix = ['env', 'HELDREAD=%s' % hold, 'LD_PRELOAD=%s %s' % (
            preload(lab, 'heldread'), os.environ.get('LD_PRELOAD', ''))]
        ann.start()
        shell = Shell(lab, 'ann')

        hold.touch()
        ann.do('whoami')
        before = counter(ann, 'io', 'rchar')
        ann.send('share %s first' % films)
        wait_for(lambda: hold.stat().st_size > 0 and
                 counter(ann, 'io', 'rchar') - before >= 17 * MIB, 'hashing to reach the last file')
        shell.do('leave_group', 'first')
        hold.unlink()
        check(not ann.answer()['ok'], 'the share is stopped')
        ann.do('whoami')  # for the exit status
        ann.stop()
        check(len(list(Path(ann.state).glob('hashes-*'))) == 1, 'its hashes are stored')

        stamp = (films / 'changed').stat()
        make_file(str(films / 'changed'), MIB, 9)
        os.utime(films / 'changed', ns=(stamp.st_atime_ns, stamp.st_mtime_ns))
        ann.start()
        ann.do('ls second')
        before = counter(ann, 'io', 'rchar')
        ann.do('share %s second' % films)
        read = counter(ann, 'io', 'rchar') - before
        check(MIB <= read < 8 * MIB, 'the finished file is not read again: %d bytes' % read)
        wait_for(lambda: not list(Path(ann.state).glob('hashes-*')), 'the checkpoint to be deleted')
        bob.do('get second films')
        check(all(sha256(films / name) == sha256(Path(bob.home, 'films', name)) for name in SIZES),
              'the friend has every file as it is now')


run(main)
