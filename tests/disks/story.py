# SPDX-License-Identifier: MIT
"""story.py DISK: what a member does with a real file system; check-disks runs it in a guest.

Anna's files are on a tmpfs, and Bob's on the disk. Each chapter has its own items, so the
others still run when one fails."""
import os
import signal
import sys
import time
import traceback
from copy import copy as duplicate
from pathlib import Path
from typing import Callable, Optional

import clientlib
from clientlib import Client, Failure, Lab, Staging, freeze, make_file, sha256, wait_for
from disks import DISKS, MOUNT_POINT, Disk, NetworkDisk, Traits
from folderlib import compare as compare_as_reported
from folderlib import entries

DATE = 1588636801  # odd, so that FAT must round it
PHOTO, FILM = 40 << 10, 3 << 20
RESCAN = 12 * 60  # seconds after which a network disk has been scanned again
IDLE = 2 * 60  # seconds after which the client has closed the files that it sent
CLOSE_DELAY = 6  # more than closetimeo in mount.cifs(8)
OUTAGE = 60


def expect(condition: object, what: str) -> None:
    if not condition:
        raise Failure(what)


def done(client: Client, name: str) -> int:
    """The bytes that a download has. It must not have failed."""
    row = client.transfer(name) or {'state': 'new', 'have': 0}
    expect(row['state'] != 'failed', f'{name} has failed: {row.get("reason")}')
    return row['have']


class Story:
    def __init__(self, lab: Lab, disk: Disk) -> None:
        self.disk, self.seed = disk, 0
        self.home = Path(lab.path('originals'))
        self.clock = Path(make_file(lab.path('clock'), 0))
        self.anna = lab.member('anna', 'club')
        self.bob = lab.member('bob', 'club', self.anna)
        self.bob.stop()
        self.bob.prefix = ['env', 'LD_PRELOAD=/job/clockshift.so', f'CLOCKJUMP={self.clock}']
        self.bob.start()

    def write(self, path: Path, size: int = PHOTO) -> Path:
        """New content, with a new date in the past."""
        self.seed += 1
        path.parent.mkdir(parents=True, exist_ok=True)
        make_file(path, size, self.seed)
        os.utime(path, (DATE, DATE + 3600 * self.seed))
        return path

    def album(self, top: Path, *names: str) -> Path:
        """With enough other files that no change is a mass change."""
        for name in *names, *(f'{n}.jpg' for n in range(8)):
            self.write(top / name)
        return top

    def share(self, original: Path) -> None:
        self.anna.do(f'share {original} club')
        self.bob.do('ls club --fresh')

    def get(self, original: Path, options: str = '') -> Path:
        """Anna publishes her changes, and Bob downloads them."""
        self.share(original)
        self.bob.do(f'get club {original.name} {MOUNT_POINT}/ {options}')
        return MOUNT_POINT / original.name

    def describe(self, path: Path) -> dict:
        if path.is_dir():
            return entries(str(path), self.disk.traits.date_step)
        return {path.name: (sha256(path), int(path.stat().st_mtime) // self.disk.traits.date_step)}

    def compare(self, original: Path, copy: Path, extra: Optional[dict] = None) -> None:
        """Names, contents and dates: as the server stores them, and as the client shows them."""
        wanted = self.describe(original) | (extra or {})
        for path in self.disk.stored(copy), copy:
            found = self.describe(path)
            expect(found == wanted, f'{path} differs: {differences(wanted, found)}')

    def pass_time(self, seconds: int) -> None:
        os.truncate(self.clock, self.clock.stat().st_size + seconds)
        self.bob.do('status')  # wakes his timers

    def begin_download(self, original: Path, command: str) -> None:
        """Returns when a part of it is on the disk. The limit holds the rest back."""
        self.share(original)
        self.bob.do('limit down 100K')
        viewer = duplicate(self.bob)  # a second client of his engine
        viewer.start()
        viewer.do('status')
        self.bob.send(command)
        try:
            wait_for(lambda: done(viewer, original.name) >= FILM // 4, 'a part of ' + original.name)
        finally:
            viewer.kill()

    def await_download(self, name: str) -> None:
        self.bob.do('limit down off')
        wait_for(lambda: done(self.bob, name) and self.is_complete(name), 'the end of ' + name)

    def is_complete(self, name: str) -> bool:
        return self.bob.transfer(name)['state'] == 'sharing'


def differences(wanted: dict, found: dict) -> str:
    def describe(name: str) -> str:
        if name not in found or name not in wanted:
            return 'is missing' if name in wanted else 'is extra'
        return 'has another date' if found[name][0] == wanted[name][0] else 'has other content'
    return ', '.join(f'{name} {describe(name)}' for name in sorted(wanted | found)
                     if wanted.get(name) != found.get(name))


def download_file(s: Story) -> None:
    """a file is downloaded, and updated"""
    for _ in range(2):
        film = s.write(s.home / 'film.mp4', FILM)
        s.compare(film, s.get(film))


def download_folder(s: Story) -> None:
    """a folder is downloaded"""
    album = s.album(s.home / 'summer', 'Grüße/café.jpg', 'a/b/c/deep.jpg')
    s.write(album / 'clip.mp4', FILM)
    s.write(album / 'empty', 0)
    (album / 'nothing').mkdir()
    s.compare(album, s.get(album))


def traits(s: Story) -> None:
    """links, the executable bit and case are as the manual says"""
    folder = s.album(s.home / 'odd', 'README', 'readme')
    (folder / 'latest').symlink_to('1.jpg')
    s.write(folder / 'run.sh').chmod(0o755)
    s.share(folder)
    row, = s.bob.do(f'get club odd {MOUNT_POINT}/')
    copy, step = MOUNT_POINT / 'odd', s.disk.traits.date_step
    compare_as_reported(str(folder), row, 'odd', step=step)
    runs = [os.access(copy / name, os.X_OK) for name in ('run.sh', '1.jpg')]
    found = Traits((copy / 'latest').is_symlink(), runs == [True, False], not row['renamed'], step)
    expect(found == s.disk.traits, str(found))


def two_computers(s: Story) -> None:
    """another computer cannot write to a file that is being downloaded"""
    film, other = s.write(s.home / 'both.mp4', FILM), Path('/mnt/other')
    s.disk.mount_as_other_computer(other)
    cleo = s.anna.lab.member('cleo', 'club', s.anna)
    s.begin_download(film, f'get club {film.name} {MOUNT_POINT}/')
    reply = cleo.ask(f'get club {film.name} {other}/')
    cleo.kill()
    expect('another p2ptui is downloading' in str(reply), f'it is not refused: {reply}')
    viewer = duplicate(s.bob)
    viewer.start()
    viewer.do('limit down off')
    viewer.kill()
    expect(s.bob.answer()['ok'], 'the first download fails')
    s.compare(film, MOUNT_POINT / film.name)


def seed_while_downloading(s: Story) -> None:
    """a folder gets its name while a member downloads from it"""
    folder = s.write(s.album(s.home / 'party') / 'clip.mp4', FILM).parent
    dora = s.anna.lab.member('dora', 'club', s.anna)
    s.begin_download(folder, f'follow club party --into {MOUNT_POINT}')
    s.bob.answer()
    s.bob.do('limit up 200K')
    dora.do('follow club party')
    wait_for(lambda: s.bob.transfer('party')['total_up'], 'Bob to upload')
    s.await_download('party')
    s.bob.do('limit up off')
    dora.kill()
    s.compare(folder, MOUNT_POINT / 'party')


def revert(s: Story) -> None:
    """a change of case is reverted"""
    album = s.album(s.home / 'autumn', 'img.JPG', 'Day/a.jpg')
    copy, before = s.get(album), s.describe(album)
    first = s.bob.transfer('autumn')['hash']
    (album / 'img.JPG').unlink()
    s.write(album / 'img.jpg')
    (album / 'Day').rename(album / 'day')
    s.get(album)
    s.bob.do(f'revert club autumn {first} --local')
    for path in s.disk.stored(copy), copy:
        expect(s.describe(path) == before, f'{path}: {differences(before, s.describe(path))}')
    s.compare(album, s.get(album))


def resume_download(s: Story) -> None:
    """a file and a folder are resumed after kill -9"""
    # Small files are dated at once, and the last ones are written again after the kill.
    folder = s.album(s.home / 'winter', *(f'more/{n}.jpg' for n in range(50)))
    for original in s.write(s.home / 'long.mp4', FILM), folder:
        copy = MOUNT_POINT / original.name
        s.begin_download(original, f'get club {original.name} {copy}')
        s.bob.kill()
        freeze(s.anna.process)
        s.bob.start()
        try:
            expect(not copy.exists() and os.path.exists(Staging(copy)), 'it is not staged')
            wait_for(lambda: done(s.bob, original.name), 'the pieces from before the kill')
        finally:
            s.anna.process.send_signal(signal.SIGCONT)
        s.await_download(original.name)
        time.sleep(CLOSE_DELAY)  # a delayed close could change the dates again
        s.compare(original, copy)


def update(s: Story) -> None:
    """an update edits, renames, changes case and deletes"""
    album = s.album(s.home / 'spring', 'edited.jpg', 'old.jpg', 'img.JPG', 'both.JPG',
                    'Trip/a.jpg', 'deleted.jpg', 'dated.jpg')
    s.get(album)
    s.write(album / 'edited.jpg')
    for old, new in ('old.jpg', 'new.jpg'), ('img.JPG', 'img.jpg'), ('Trip', 'trip'):
        (album / old).rename(album / new)
    (album / 'both.JPG').unlink()
    s.write(album / 'both.jpg')
    (album / 'deleted.jpg').unlink()
    os.utime(album / 'dated.jpg', (DATE, DATE))
    s.compare(album, s.get(album))
    (album / 'img.jpg').rename(album / 'IMG.jpg')
    s.compare(album, s.get(album))


def keep_and_restore(s: Story) -> None:
    """--keep keeps, and the trash restores"""
    album = s.album(s.home / 'archive', 'deleted.jpg', 'edited.jpg')
    before = s.describe(album)
    s.get(album, '--keep')
    (album / 'deleted.jpg').unlink()
    s.write(album / 'edited.jpg')
    copy = s.get(album)
    expect(f'{copy}/edited.jpg' in [row['path'] for row in s.bob.do('trash')], 'it is not listed')
    s.bob.do(f'restore {copy}/edited.jpg {copy}/first.jpg')
    extra = {'deleted.jpg': before['deleted.jpg'], 'first.jpg': before['edited.jpg']}
    s.compare(album, copy, extra)


def repair(s: Story) -> None:
    """verify --repair repairs"""
    album = s.album(s.home / 'damaged')
    copy = s.get(album)
    s.bob.do('verify club damaged')
    date = (copy / '1.jpg').stat().st_mtime_ns
    with open(copy / '1.jpg', 'r+b') as f:
        f.write(b'damage')
    os.utime(copy / '1.jpg', ns=(date, date))
    (copy / '2.jpg').unlink()
    expect(not s.bob.ask('verify club damaged')['ok'], 'verify finds no damage')
    s.bob.do('verify club damaged --repair')
    s.compare(album, copy)


def remove_and_undo(s: Story) -> None:
    """remove and undo"""
    for original in s.album(s.home / 'removed'), s.write(s.home / 'removed.jpg'):
        copy = s.get(original)
        s.bob.do(f'remove {copy}')
        expect(not s.disk.stored(copy).exists(), f'{copy} is still there')
        s.bob.do('undo')
        s.compare(original, copy)


def await_at_anna(s: Story, original: Path) -> None:
    """Anna follows Bob's folder."""
    copy, stored = Path(s.anna.home, original.name), s.disk.stored(original)

    def has_arrived() -> bool:
        try:
            return s.describe(copy) == s.describe(stored)
        except FileNotFoundError:  # it is being updated
            return False
    try:
        wait_for(has_arrived, f'{copy} to equal {stored}')
    except Failure as failure:
        raise Failure(f'{failure}: {differences(s.describe(stored), s.describe(copy))}')


def watch(s: Story, name: str) -> Path:
    album = s.album(MOUNT_POINT / name, 'img.JPG')
    s.bob.do(f'share {album} club --watch')
    s.anna.do(f'follow club {name} --into {s.anna.home}')
    await_at_anna(s, album)
    return album


def share_and_watch(s: Story) -> None:
    """a folder is shared and watched"""
    album = watch(s, 'own')
    s.write(album / '1.jpg')
    s.write(album / 'more/new.jpg')
    (album / '2.jpg').unlink()
    (album / '3.jpg').rename(album / 'third.jpg')
    await_at_anna(s, album)


def edit_at_server(s: Story) -> None:
    """an edit at the server is published by the rescan"""
    album = watch(s, 'scans')
    s.pass_time(IDLE)  # Samba does not break the lease of an open file for a local edit
    time.sleep(CLOSE_DELAY)
    s.write(s.disk.stored(album) / '1.jpg')
    s.write(s.disk.stored(album) / 'new.jpg')
    (s.disk.stored(album) / '2.jpg').unlink()
    s.disk.expire_caches()
    s.pass_time(RESCAN)
    await_at_anna(s, album)


def outage(s: Story) -> None:
    """the server is gone for a minute: status says so, nothing is withdrawn, work goes on"""
    def published() -> dict:
        return {row['name']: row['hash'] for row in s.anna.do('list_files club --fresh')}

    def notes() -> list:
        return [row for row in s.bob.do('status') if row['kind'] in ('slow_disk', 'stalled')]

    album, followed = watch(s, 'letters'), s.album(s.home / 'news')
    copy = s.get(followed)
    s.bob.do('follow club news')
    film = s.write(s.home / 'late.mp4', FILM)
    s.begin_download(film, f'follow club {film.name} --into {MOUNT_POINT}')
    s.bob.answer()
    expect(not notes(), f'status has entries before the outage: {notes()}')
    s.disk.stop_server()
    try:
        began = time.monotonic()
        s.bob.do('limit down off')
        s.write(followed / '1.jpg')
        s.anna.do(f'share {followed} club')
        before = published()
        s.pass_time(RESCAN)
        wait_for(notes, 'status to name the disk')
        time.sleep(max(0, began + OUTAGE - time.monotonic()))
        expect(notes(), 'status no longer names the disk')
        for row in notes():
            print('status:', row['message'])
        expect(published() == before, 'the published items have changed')
    finally:
        s.disk.start_server()
    # On SMB, calls fail instead of waiting, and the rule tries its downloads again.
    wait_for(lambda: s.is_complete(film.name), 'the download to go on')
    s.compare(film, MOUNT_POINT / film.name)
    wait_for(lambda: s.bob.transfer('news')['hash'] == before['news'] and s.is_complete('news'),
             'the new version')
    s.compare(followed, copy)
    expect(published() == before, 'the published items have changed afterwards')
    s.write(album / 'new.jpg')
    await_at_anna(s, album)
    wait_for(lambda: not notes(), 'status to be clear')


def restart(s: Story) -> None:
    """after a restart, the copies are unchanged and status has no problem"""
    s.bob.do('status')  # his last command gives the exit status
    s.bob.stop()
    s.bob.start()
    for name in 'film.mp4', 'summer', 'long.mp4', 'winter', 'spring', 'damaged', 'removed':
        s.bob.do(f'get club {name}')
        s.compare(s.home / name, MOUNT_POINT / name)
    wrong = [row['message'] for row in s.bob.do('status') if row['problem']]
    expect(not wrong, f'status says: {wrong}')
    leftovers = list(s.disk.stored(MOUNT_POINT).glob('*.part'))
    expect(not leftovers, f'left over: {leftovers}')


def play(name: str, story: Story, chapter: Callable[[Story], None]) -> bool:
    began, logged = time.monotonic(), len(story.bob.log())
    try:
        chapter(story)
    except Exception as error:
        print(f'FAIL: {name}: {chapter.__doc__}: {error}')
        traceback.print_tb(error.__traceback__)
        print(*story.bob.log()[logged:].splitlines()[-10:], sep='\n')
        story.bob.kill()  # he may still owe an answer
        story.bob.start()
        story.bob.do('limit down off')
        return False
    print(f'PASS: {name}: {chapter.__doc__} ({time.monotonic() - began:.0f} s)')
    return True


def main(name: str) -> bool:
    clientlib.POLL = 0.25  # the programs share one emulated processor with this script
    disk = DISKS[name]
    chapters = [download_file, download_folder, traits, resume_download, seed_while_downloading,
                update, revert, keep_and_restore, repair, remove_and_undo, share_and_watch]
    if isinstance(disk, NetworkDisk):
        chapters += [two_computers, edit_at_server, outage]
    chapters.append(restart)
    disk.mount()
    print('Linux', os.uname().release, Path('/proc/mounts').read_text().splitlines()[-1])
    with Lab() as lab:
        story = Story(lab, disk)
        return all([play(name, story, chapter) for chapter in chapters])


sys.exit(0 if main(sys.argv[1]) else 1)
