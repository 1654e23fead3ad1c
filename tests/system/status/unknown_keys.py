#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""An unknown key in the settings is a problem in `status`, which names the nearest key."""
import json
from pathlib import Path

from clientlib import Client, Lab, check, run
from statuslib import shell


def check_status(lab: Lab, anna: Client) -> None:
    config = Path(lab.config)
    config.write_text('look.theme = light\nlimit_up = 1M\nzzzzzzzz = 1\n')
    done = shell(anna, 'p2ptui --json status')
    near, far = (row for row in json.loads(done.stdout)['result'] if row['cause'] == 'unknown_key')
    check(done.returncode == 8 and near['problem'] and far['problem'], 'each is a problem')
    check(near['message'].startswith('Line 2 of') and "mean 'limit.up'" in near['message'],
          'the line and the nearest key are named')
    check('mean' not in far['message'], 'unless no key is near')
    check(shell(anna, 'p2ptui set look.theme').returncode == 0, 'other commands work')
    config.write_text('limit.up = 1M\n')
    check(shell(anna, 'p2ptui status').returncode == 0, 'the correction settles it')


def main() -> None:
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        check_status(lab, anna)
        anna.stop()
        check_status(lab, anna)


run(main)
