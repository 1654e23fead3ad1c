#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A screen that starts without a tracker shows the stored list and says so, and
follows the tracker's list when that is back."""
import steps
from screenlib import Stage, clientlib, require_tmux


def main() -> None:
    with clientlib.Lab() as lab, Stage(lab) as stage:
        anna = lab.member('anna', 'club')
        bob = lab.member('bob', 'club', anna)
        for name in 'alto.bin', 'bass.bin':
            anna.do('upload_file %s club' % clientlib.make_file(lab.path(name), 100, name))
        bob.do('list_files club')
        bob.stop()
        anna.do('unpublish club bass.bin')
        lab.tracker.stop()
        screen = stage.screen('bob', size=(120, 30), options=(
            '--config', lab.config, '--state-dir', bob.state, '--download-dir', bob.home,
            '-l', '127.0.0.1:0', '-t', '127.0.0.1:%d' % lab.tracker.port))
        screen.wait(r'alto\.bin +100', r'bass\.bin +100', 'the one stored on')
        lab.tracker.start()
        screen.wait(r'bass\.bin +100', gone=True)
        screen.wait(r'alto\.bin +100')
        steps.quit_all(screen)


if __name__ == '__main__':
    require_tmux()
    clientlib.run(main)
