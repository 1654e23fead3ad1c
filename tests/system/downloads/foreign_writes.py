#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Another program writes to a file while it is being loaded: that is noticed
before it is called complete, and only what is bad is loaded again."""
import os
import signal

from clientlib import Lab, Staging, check, freeze, make_file, run, sha256, wait_for

SIZE = 64 * 1024 * 1024


def first_data(path):
    """Where data has arrived; -1 when there is none yet."""
    try:
        with open(path, 'rb') as f:
            return os.lseek(f.fileno(), 0, os.SEEK_DATA)
    except OSError:
        return -1


def stop_in_the_middle(giver, taker, part):
    """The giver holds still with some of the file over there."""
    giver.do('limit up 1M')
    taker.send('download_file club data.bin')
    wait_for(lambda: os.path.exists(part) and os.stat(part).st_blocks * 512 > 500000, 'pieces')
    freeze(giver.process)
    seen = []

    def is_still():
        seen.append(os.stat(part).st_mtime_ns)
        return len(seen) > 25 and len(set(seen[-25:])) == 1
    wait_for(is_still, 'nothing to arrive any more')


def go_on(giver):
    giver.process.send_signal(signal.SIGCONT)
    giver.do('limit up none')


def meddle(part, how):
    first = first_data(part)
    with open(part, 'r+b') as f:
        if how == 'truncated':
            f.truncate(first)
        else:
            f.seek(first)
            f.write(b'foreign' * 1000)


def main():
    with Lab() as lab:
        source = make_file(lab.path('data.bin'), SIZE)
        expected = sha256(source)
        giver = lab.member('giver', 'club')
        taker = lab.member('taker', 'club', giver)
        giver.do('upload_file %s club 64K' % source)
        path = os.path.join(taker.home, 'data.bin')
        for how in ('overwritten', 'truncated') * 3:
            stop_in_the_middle(giver, taker, Staging(path))
            meddle(Staging(path), how)
            go_on(giver)
            reply = taker.answer()
            check(reply['ok'], '%s, it ends well: %s' % (how, reply.get('error')))
            check(sha256(path) == expected, 'and is right')
            taker.do('remove club data.bin')
        # The same just before a kill -9, which cuts our own writes short, too.
        stop_in_the_middle(giver, taker, Staging(path))
        meddle(Staging(path), 'overwritten')
        taker.kill()
        taker.start()
        go_on(giver)
        wait_for(lambda: (taker.transfer('data.bin') or {}).get('state') ==
                 'sharing', 'the end of the download')
        check(sha256(path) == expected, 'right after a kill, too')
        check('another program wrote' in taker.log(), 'the user is told')


run(main)
