#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Without TO, an item that was shared anew goes to the current directory; a next version
updates the copy where it lies."""
import os
import subprocess

from clientlib import BUILD, Client, Lab, check, make_file, run, sha256, wait_for


class Dump:
    def __init__(self, lab: Lab, anna: Client, bob: Client) -> None:
        self.lab, self.anna, self.bob = lab, anna, bob
        self.sums = {}

    def share(self, day: str, anew: bool) -> None:
        if anew:
            self.anna.do('unpublish club dump')
            self.anna.ask('forget club dump')
        self.sums[day] = sha256(make_file(self.lab.path('dump'), 3000, day))
        self.anna.do('upload_file %s club' % self.lab.path('dump'))

    def download_in(self, day: str) -> subprocess.CompletedProcess:
        os.makedirs(self.lab.path(day), exist_ok=True)
        return subprocess.run(
            [os.path.abspath(BUILD + '/p2ptui'), '--config', self.lab.config, '--state-dir',
             self.bob.state, '--download-dir', self.lab.path(day), '-c', 'download_file club dump'],
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)

    def holds(self, **days: str) -> bool:
        paths = {self.lab.path(place, 'dump'): day for place, day in days.items()}
        return all(os.path.exists(path) and sha256(path) == self.sums[day]
                   for path, day in paths.items())


def while_the_tracker_is_away(lab: Lab, d: Dump) -> None:
    d.share('sun', True)
    d.bob.do('list_files club')
    d.anna.stop()  # or she would stand in for the tracker
    lab.tracker.stop()
    check(d.download_in('sun').returncode != 0, 'the download is kept')
    d.bob.kill()
    d.bob.start()
    lab.tracker.start()
    d.anna.start()
    wait_for(lambda: d.holds(sun='sun', mon='mon', tue='sat'), 'the kept download')


def share_same_content(lab: Lab, d: Dump) -> None:
    """With the same date it is the very item that is here."""
    d.anna.do('unpublish club dump')
    d.anna.ask('forget club dump')
    d.sums['same'] = sha256(make_file(lab.path('dump'), 3000, 'same'))
    os.utime(lab.path('dump'), (1, 1))
    d.anna.do('upload_file %s club' % lab.path('dump'))


def same_content_anew(lab: Lab, d: Dump) -> None:
    d.bob.stop()
    share_same_content(lab, d)
    d.download_in('one')
    share_same_content(lab, d)
    answer = d.download_in('two')
    check(answer.returncode == 0 and d.holds(one='same') and os.listdir(lab.path('two')) == [],
          'an item that is here already is not copied: ' + answer.stdout)
    d.bob.start()
    check(d.bob.do('download_file club dump')[0]['path'] == lab.path('one', 'dump'),
          'the answer has its path')
    d.bob.do('download_file club dump %s/' % lab.path('two'))
    check(d.holds(one='same', two='same'), 'a destination gets a copy')


def main() -> None:
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        d = Dump(lab, anna, lab.member('bob', 'club', anna))
        for day in 'mon', 'tue':
            d.share(day, day != 'mon')
            check(d.download_in(day).returncode == 0, 'it is downloaded on ' + day)
        check(d.holds(mon='mon', tue='tue'), 'each day has its file')
        d.share('wed', False)
        answer = d.download_in('wed').stdout
        check(d.holds(mon='mon', tue='wed') and os.listdir(lab.path('wed')) == []
              and lab.path('tue', 'dump') in answer, 'a version updates, and says where: ' + answer)
        d.share('thu', True)
        d.bob.do('download_file club dump ' + lab.path('tue', 'dump'))
        check(d.holds(tue='thu'), 'a TO that names the copy updates it')
        d.share('fri', True)
        d.bob.do('follow club --once')
        check(d.holds(mon='mon', tue='fri'), 'so does follow')
        d.share('sat', True)
        d.download_in('tue')
        check(d.holds(mon='mon', tue='sat'), 'and a command in its directory')
        while_the_tracker_is_away(lab, d)
        same_content_anew(lab, d)


run(main)
