#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The commands of docs/lost-files.md, and files from the holders of older versions."""
import os
import shutil

from clientlib import Client, Lab, check, run, wait_for
from manuallib import commands
from revertlib import dated, publish, write

PASSWORD = 'a-new-long-password'


def follow(title: str, client: Client, wanted: str, top: str) -> None:
    values = {'p2ptui ': '', '3fa9c1d2': wanted[:8], '~/photos': top,
              'login alice': 'login alice ' + PASSWORD,
              'passwd': 'passwd "password of alice" ' + PASSWORD}
    for line in commands('lost-files.md', title, values):
        result = client.do(line)
        if line.startswith('versions'):
            check(wanted in [row['hash'] for row in result], title + ': the version is listed')
        if line.startswith('passwd'):
            wait_for(lambda: client.do('list_files family'), 'a new signature')


def unchanged_files(client: Client, good: dict, advice: str) -> None:
    client.send('download_file family photos')
    top = client.home + '/photos'
    wait_for(lambda: all(os.path.exists(top + '/' + path) for path in good), 'the old photos')
    check(dated(top) == good, 'the holder of an older version gives the unchanged files')
    client.kill()
    client.start()
    wait_for(lambda: advice in (client.transfer('photos')['reason'] or ''), 'the whole version')
    client.stop()


def main() -> None:
    with Lab() as lab:
        alice = lab.member('alice', 'family')
        bob, carl = (lab.member(name, 'family', alice) for name in ('bob', 'carl'))
        top = lab.path('photos')
        for name in '2019/beach.jpg', 'a.jpg', 'b.jpg':
            write(top, name, 1, 200000)
        first, good = publish(alice, top, [bob]), dated(top)
        os.remove(top + '/2019/beach.jpg')
        publish(alice, top, [bob])
        follow('A deleted photo', alice, first, top)
        check(dated(top) == good, 'the photo is back')

        for name in good:
            os.remove(top + '/' + name)
            write(top, name + '.locked', 2)
        publish(alice, top, [bob])
        follow('Ransomware', alice, first, top)
        check(dated(top) == good, 'all is as it was')

        newest = publish(alice, top, [bob])
        os.remove(top + '/b.jpg')
        write(top, 'a.jpg', 4)
        follow('An old backup', alice, newest, top)
        check(dated(top) == good, 'what the backup lacked is back')

        whole = publish(alice, top, [bob])
        write(top, 'new.jpg', 3)
        publish(alice, top)
        alice.kill()
        shutil.rmtree(top)
        unchanged_files(carl, good, "'revert family photos %.8s'" % whole)
        second = lab.client('second')
        follow('A dead disk', second, whole, top)
        top = second.home + '/photos'
        check(dated(top) == good, 'the new computer has the folder')

        second.kill()
        follow('A lost profile', lab.client('third'), first, top)


run(main)
