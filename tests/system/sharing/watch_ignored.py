#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""What .p2pignore excludes neither delays a new directory nor reveals a directory's name."""
import itertools
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from backloglib import run_parts
from clientlib import Client, Lab, check, run, wait_for
from linklib import write
from publishlib import contents, wait_listed
from statuslib import entries, jump, use_jumping_clock

PHOTOS_ONLY = '*\n!*/\n!*.jpg\n!inbox/\n'


@contextmanager
def logging_to(*paths: Path) -> Iterator[None]:
    """Keeps rewriting these files. A "%d" in a path makes it a new one each time."""
    def keep_writing() -> None:
        for number in itertools.count():
            for path in paths:
                write(Path(str(path).replace('%d', str(number))), str(number))
            if stopped.wait(0.1):
                break
    stopped = threading.Event()
    writer = threading.Thread(target=keep_writing)
    writer.start()
    try:
        yield
    finally:
        stopped.set()
        writer.join()


def watch(client: Client, patterns: str) -> Path:
    top = write(Path(client.lab.path('top/.p2pignore')), patterns).parent
    write(top / 'old/1.jpg', 'old')
    client.do('upload_file %s club --watch' % top)
    return top


def directories(client: Client) -> set[str]:
    """In the member's copy, after downloading the newest version."""
    client.do('download_file club top')
    top = Path(client.home, 'top')
    return {str(path.relative_to(top)) for path in top.glob('**/*') if path.is_dir()}


def busy_and_ignored(lab: Lab, anna: Client, bob: Client) -> None:
    top = watch(anna, '*.log\n/run/cache/\n')
    outside = write(Path(lab.path('moved/result')), 'done').parent
    write(outside / 'deep/0.log', '0')
    outside.rename(top / 'run')
    with logging_to(top / 'run/deep/%d.log', top / 'run/cache/%d', top / 'made/out.log'):
        write(top / 'made/result', 'done')
        wait_listed(anna, 'top', 'made/result')
        check(set(wait_listed(anna, 'top', 'run/result'))
              == {'.p2pignore', 'old/1.jpg', 'run/result', 'made/result'},
              'ignored files delay nothing')


def filling_with_ignored(lab: Lab, anna: Client, bob: Client) -> None:
    """A nested .p2pignore may still come, while files are being created."""
    def is_named() -> bool:
        jump(anna, 1 / 50)
        return any('run' in note['message'] for note in entries(anna, 'unpublished', 'arriving'))
    use_jumping_clock(lab, anna)
    top = watch(anna, '*.log\n')
    with logging_to(top / 'run/deep/%d.log'):
        write(top / 'marker', 'marker')
        wait_listed(anna, 'top', 'marker')
        wait_for(is_named, 'a note that names the directory')


def whitelist(lab: Lab, anna: Client, bob: Client) -> None:
    top = Path(lab.path('top'))
    for name in 'letters/doctor/1.pdf', '.git/config', '2024/May/1.jpg', '2024/tax/1.pdf':
        write(top / name, name)
    for name in 'inbox', 'empty':
        (top / name).mkdir()
    watch(anna, PHOTOS_ONLY)
    check('hidden name' not in anna.log(), 'an omitted directory is not counted as a hidden name')
    public = {'old', '2024', '2024/May', 'inbox'}
    check(directories(bob) == public, 'only directories with photos, and the one that is named')
    write(top / 'diary/1.txt', 'private')
    write(top / 'letters/stamp.jpg', 'stamp')
    wait_listed(bob, 'top', 'letters/stamp.jpg')
    check(directories(bob) == public | {'letters'} and not entries(anna, 'unpublished'),
          'a watch publishes a directory with its first photo, and misses nothing')
    (top / 'letters/stamp.jpg').unlink()
    write(top / '.hidden/1.jpg', 'hidden')
    wait_for(lambda: 'letters/stamp.jpg' not in contents(bob, 'top'), 'the deletion')
    check(directories(bob) == public, 'and withdraws it with its last')
    wait_for(lambda: entries(anna, 'unpublished', 'hidden_or_temporary'), 'a hidden photo')


def nested_whitelist(lab: Lab, anna: Client, bob: Client) -> None:
    top = Path(lab.path('top'))
    write(top / 'home/.p2pignore', PHOTOS_ONLY)
    for name in 'home/letters/1.pdf', 'home/2024/1.jpg', 'logs/1.log':
        write(top / name, name)
    (top / 'empty').mkdir()
    watch(anna, '*.log\n!*/\n')
    check(directories(bob) == {'old', 'home', 'home/2024', 'logs', 'empty'},
          'nested patterns count too, and other empty directories stay')


run(lambda: run_parts(busy_and_ignored, filling_with_ignored, whitelist, nested_whitelist))
