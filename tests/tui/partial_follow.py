#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A partial copy looks partial, and the auto-download form offers all of its files."""
import steps
from screenlib import Screen, Stage, clientlib, require_tmux
from clientlib import Lab, check, wait_for
from placelib import fill, listed, tree

ALBUM = {'a.jpg': 10, 'b.jpg': 11, 'c.raw': 12}
ALL, SELECTED = r'\([^ ]\) all files', r'\([^ ]\) only the selected'


def main() -> None:
    with Lab() as lab, Stage(lab) as stage:
        anna = lab.member('anna', 'club')
        bob = lab.member('bob', 'club', anna)
        screen: Screen = stage.screen('bob', options=(
            '--config', lab.config, '--state-dir', bob.state, *lab.tracker_options()))

        def has(name: str) -> set[str]:
            return set(tree('%s/%s' % (bob.home, name)))

        def publish(name: str, sizes: dict[str, int]) -> None:
            version = anna.do('upload_file %s club' % fill(lab.path(name), sizes))[0]['hash']
            wait_for(lambda: listed(bob).get(name, {}).get('hash') == version, 'the version')

        def open_form(name: str, selection: str) -> None:
            publish(name, ALBUM)
            bob.do('download_file club %s %s' % (name, selection))
            screen.wait(name + '/ .* [12]/3')
            screen.type('/%s\n' % name)
            screen.wait('▌.*%s/' % name, 'only [12] of 3 files')
            check('✓' not in screen.line('▌.*%s/' % name) + screen.line('Pieces'), 'no check mark')
            screen.keys('F')
            screen.wait('Auto-download ' + name)

        def confirm(name: str, files: set[str]) -> None:
            screen.keys('Enter')
            wait_for(lambda: bob.do('follows'), 'the rule')
            publish(name, {'new.jpg': 1, 'new.raw': 2})
            wait_for(lambda: has(name) == files, '%s has %s' % (name, files))
            bob.do('unfollow club ' + (bob.do('follows')[0]['name'] or ''))
            screen.keys('Escape')
            screen.wait(' / ' + name, gone=True)

        everything = {*ALBUM, 'new.jpg', 'new.raw'}
        screen.wait('club')
        open_form('peeked', '--only a.jpg')
        screen.wait(ALL)
        confirm('peeked', everything)

        open_form('whole', '--only a.jpg')
        screen.keys(*['BTab'] * 6, 'Enter')
        screen.wait('Auto-download club', ALL)
        confirm('whole', everything)

        for name, selection in ('pattern', "--only '*.jpg'"), ('excluded', "--exclude '*.raw'"):
            open_form(name, selection)
            screen.wait(SELECTED)
            confirm(name, {'a.jpg', 'b.jpg', 'new.jpg'})

        open_form('widened', "--exclude '*.raw'")
        screen.keys('BTab', 'BTab', 'Space')
        screen.wait(ALL)
        confirm('widened', everything)
        steps.quit_all(screen)


if __name__ == '__main__':
    require_tmux()
    clientlib.run(main)
