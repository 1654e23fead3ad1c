# SPDX-License-Identifier: MIT
"""run-test gives a test the same environment whoever calls it, and Ctrl-C ends the test."""
import json
import os
import pty
import resource
import signal
import subprocess
import sys
import tempfile

from clientlib import check, is_running, run, wait_for

TESTS = os.path.dirname(os.path.abspath(__file__))
UNUSUAL = {
    'TERM': 'vt100', 'COLORTERM': 'truecolor', 'NO_COLOR': '1', 'COLUMNS': '37', 'LINES': '9',
    'TMUX': '/nonexistent,1,0', 'DISPLAY': ':9', 'SHELL': '/bin/false', 'LOGNAME': 'mallory',
    'LC_ALL': 'POSIX', 'LANG': 'tr_TR', 'LANGUAGE': 'sr', 'TZ': 'XXX-13:45',
    'https_proxy': 'http://127.0.0.1:1', 'XDG_CONFIG_HOME': '/dev/null',
    'XDG_RUNTIME_DIR': '/dev/null', 'GIT_DIR': '/dev/null', 'PYTHONOPTIMIZE': '1',
    'P2PTUI_UI_THEME': 'mono', 'P2PTUI_NET_ROUTER': 'on', 'ANY_OTHER': 'two\nlines'}
OPTIONS = {'P2P_TEST_SEED': '7', 'P2P_TRACE': 'swarm', 'P2PTUI_UPDATE_GOLDEN': '1',
           'P2P_TEST_PICTURES': 'a "b" $c\n*', 'CC': 'cc -O0', 'HARDENED': ''}
# A test that writes down what it was given. Python itself changes some signals, so sed
# reads them.
PROBE = '''
sed -n '/^Sig[BI]\\|^Umask/p' /proc/self/status >"$1/process"
ulimit -Sn >>"$1/process"
ls -A "$HOME" /proc/self/fd/ >>"$1/process"
for what in '</dev/tty' '[ -t 0 ]'; do
    (eval "$what") 2>/dev/null && echo "a terminal: $what" >>"$1/process"
done
git config user.name >>"$1/process"
. "$2/buildlib.sh"
cache_directory releases >"$1/cache"
"$3" -c 'import json, os; print(json.dumps(dict(os.environ)))' >"$1/variables"
'''


def read(*path):
    with open(os.path.join(*path)) as f:
        return f.read()


def start(home, command, variables, prepare=None):
    """run-test in the foreground of a terminal: its process, and the keyboard."""
    keyboard, terminal = pty.openpty()

    def take_terminal():
        os.close(os.open(os.ttyname(terminal), os.O_RDWR))
        if prepare:
            prepare()
    process = subprocess.Popen(
        ['sh', TESTS + '/run-test', *command], stdin=terminal, stdout=subprocess.DEVNULL,
        env=dict(variables, HOME=home, TMPDIR=home, PATH=os.environ['PATH']),
        start_new_session=True, preexec_fn=take_terminal, pass_fds=[terminal] if prepare else [])
    os.close(terminal)
    return process, keyboard


def probe(home, variables, prepare=None):
    """The variables and the state of the process that a test sees."""
    process, keyboard = start(home, ['sh', '-c', PROBE, 'sh', home, TESTS, sys.executable],
                              variables, prepare)
    check(process.wait() == 0, 'the probe runs')
    os.close(keyboard)
    scratch = os.path.dirname(json.loads(read(home, 'variables'))['HOME'])
    check(not os.path.exists(scratch), 'its home is removed afterwards')
    return (json.loads(read(home, 'variables').replace(scratch, 'SCRATCH')),
            read(home, 'process').replace(scratch, 'SCRATCH'))


def unusual_process():
    os.umask(0o077)
    for number in signal.SIGHUP, signal.SIGINT, signal.SIGPIPE:
        signal.signal(number, signal.SIG_IGN)
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGUSR1])
    resource.setrlimit(resource.RLIMIT_NOFILE,
                       (100, resource.getrlimit(resource.RLIMIT_NOFILE)[1]))


def inherits_only_options(home):
    variables, process = probe(home, {})
    check('a terminal' not in process, 'a test has no terminal')
    check(read(home, 'cache') == home + '/.cache/p2ptui-build/releases\n',
          "it finds the caller's cache")
    with open(home + '/.gitconfig', 'w') as f:
        f.write('[user]\nname = Mallory\n')
    got_variables, got_process = probe(home, {**UNUSUAL, **OPTIONS}, unusual_process)
    check(got_variables == {**variables, **OPTIONS},
          'of the variables only options arrive: %s' % got_variables)
    check(got_process == process, 'signals, umask, limit, descriptors and home are the same: %r'
          % got_process)


def ends_at_ctrl_c(home):
    process, keyboard = start(
        home, ['sh', '-c', 'echo $$ >"$0.new"; mv "$0.new" "$0"; exec sleep 600', home + '/pid'],
        {})
    wait_for(lambda: os.path.exists(home + '/pid'), 'the test to start')
    os.write(keyboard, b'\x03')
    wait_for(lambda: not is_running(int(read(home, 'pid'))), 'Ctrl-C to end the test')
    check(process.wait() != 0 and os.listdir(home) == ['pid'],
          'Ctrl-C ends a test, which does not pass and leaves no home')
    os.close(keyboard)


def main():
    for part in inherits_only_options, ends_at_ctrl_c:
        with tempfile.TemporaryDirectory() as home:
            part(home)


run(main)
