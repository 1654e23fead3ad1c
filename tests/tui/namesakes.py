#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""An item has one name in every list, and one line on the screen, while a namesake comes and
goes."""
import os
import re

import steps
from screenlib import Stage, clientlib, require_tmux
from clientlib import Client, Lab, check, wait_for


def share(lab: Lab, client: Client, size: int) -> None:
    os.makedirs(lab.path('of', client.name), exist_ok=True)
    path = clientlib.make_file(lab.path('of', client.name, 'notes'), size)
    client.do('upload_file %s club' % path)


def expect(anna: Client, screen, listed: set, held: set) -> None:
    def names(line: str) -> set:
        return {row['name'] for row in anna.do(line)}

    def shown() -> list:
        return sorted(re.findall(r'([\w/]*notes) +[12]00\b', screen.wait('Files club')))
    wait_for(lambda: names('list_files club') == listed == names('copies club')
             and names('show_downloads') == held, 'the names %s and %s' % (listed, held))
    check({row['item_name'] for line in ('list_files club', 'show_downloads')
           for row in anna.do(line)} == {'notes'}, 'item_name stays')
    wait_for(lambda: shown() == sorted(listed | held), 'one line for each')


def main() -> None:
    with Lab() as lab, Stage(lab) as stage:
        anna = lab.member('anna', 'club')
        bob = lab.member('bob', 'club', anna)
        share(lab, anna, 100)
        screen = stage.screen('anna', size=(120, 30), options=(
            '--config', lab.config, '--state-dir', anna.state, *lab.tracker_options()))
        screen.wait('club')
        screen.type(':list_files club\n')
        both = {'anna/notes', 'bob/notes'}
        expect(anna, screen, {'notes'}, {'notes'})
        share(lab, bob, 200)
        expect(anna, screen, both, {'anna/notes'})
        anna.do('download_file club bob/notes')
        expect(anna, screen, both, both)
        bob.do('unpublish club bob/notes')
        expect(anna, screen, {'notes'}, {'notes', 'bob/notes'})
        screen.type(':copies club notes\n')
        screen.wait('Members without a copy: bob')
        screen.keys('Enter')
        screen.wait('Members without', gone=True)
        share(lab, bob, 200)
        anna.do('download_file club bob/notes')
        # An unfinished download: she would soon list a finished one herself.
        anna.do('remove club bob/notes')
        bob.do('stop_share club bob/notes')
        screen.type(':download_file club bob/notes\n')
        wait_for(lambda: any(row['size'] == 200 and row['cause'] == 'no_holder'
                             for row in anna.do('show_downloads')), 'the download to wait')
        bob.do('leave_group club')
        expect(anna, screen, {'notes'}, {'notes', 'bob/notes'})
        anna.do('forget club bob/notes')
        expect(anna, screen, {'notes'}, {'notes'})
        steps.quit_all(screen)


if __name__ == '__main__':
    require_tmux()
    clientlib.run(main)
