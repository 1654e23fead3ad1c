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
    wait_for(lambda: first_data(part) >= 0 or taker.has_answer(),
             'the download to begin')
    freeze(giver.process)
    seen = []

    def is_still():
        if not os.path.exists(part):
            return True
        seen.append(os.stat(part).st_mtime_ns)
        return len(seen) > 25 and len(set(seen[-25:])) == 1
    wait_for(is_still, 'nothing to arrive any more')
    return os.path.exists(part)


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
        met = 0
        for how in ('overwritten', 'truncated') * 3:
            taker.send('download_file club data.bin')
            in_time = stop_in_the_middle(giver, taker, Staging(path))
            if in_time:
                meddle(Staging(path), how)
                met += 1
            giver.process.send_signal(signal.SIGCONT)
            reply = taker.answer()
            check(reply['ok'], '%s%s, it ends well: %s' % (
                how, '' if in_time else ' too late', reply.get('error')))
            check(sha256(path) == expected, 'and is right')
            taker.do('remove club data.bin')
        # The same just before a kill -9, which cuts our own writes short, too.
        taker.send('download_file club data.bin')
        if stop_in_the_middle(giver, taker, Staging(path)):
            meddle(Staging(path), 'overwritten')
            taker.kill()
            taker.start()
        giver.process.send_signal(signal.SIGCONT)
        wait_for(lambda: (taker.transfer('data.bin') or {}).get('state') ==
                 'sharing', 'the end of the download')
        check(sha256(path) == expected, 'right after a kill, too')
        check(met > 0, 'it was in the middle %d times' % met)
        check('another program wrote' in taker.log(), 'the user is told')


run(main)
