#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""An engine that runs out of memory while it shares a folder names it and its size."""
import os
import re
import resource
import subprocess

from clientlib import BUILD, DEADLINE, Lab, check, run, skip_part


def data_size(pid: int) -> int:
    with open('/proc/%d/status' % pid) as f:
        return int(re.search(r'VmData:\s+(\d+)', f.read()).group(1)) << 10


def main() -> None:
    if os.environ.get('INSTRUMENTED') == '':
        skip_part('a sanitizer has an allocator of its own')
        return
    with Lab() as lab:
        anna = lab.member('anna', 'club')
        anna.stop()
        anna.log_path = os.path.join(anna.state, 'log')  # as in the background
        anna.start()
        anna.do('list_files club')
        top = lab.path('many')
        deep = os.path.join(top, *['d' * 250] * 12)
        os.makedirs(deep)
        for i in range(5000):
            open(os.path.join(deep, str(i)), 'w').close()
        limit = data_size(anna.process.pid) + (4 << 20)
        resource.prlimit(anna.process.pid, resource.RLIMIT_CORE, (0, 0))
        resource.prlimit(anna.process.pid, resource.RLIMIT_DATA, (limit, limit))
        script = subprocess.run(
            [os.path.join(BUILD, 'p2ptui'), '--config', lab.config, '--state-dir', anna.state,
             '-c', 'upload_file %s club' % top], text=True, capture_output=True, timeout=DEADLINE)
        words = r'out of memory: %s has (at least )?\d+ files \(0 B\)' % re.escape(top)
        anna.process.wait(DEADLINE)
        check(re.search(words, anna.log()), 'the engine says it last')
        check(script.returncode != 0 and re.search(words, script.stderr),
              'and so does the command: ' + script.stderr)


run(main)
