# SPDX-License-Identifier: MIT
"""What people do on p2ptui's screen, with keys alone; each step ends when the
screen says that it is done. What is waited for is short enough to stand on a
screen of 40 columns, too.
"""
import re
import time

from screenlib import Failure, clientlib
from clientlib import check

NUMBERS = r'\d{5}(?: +\d{5}){4}'
WORDS = r'(?:(?:[b-z][aiou]){2}[b-z] ){4}(?:[b-z][aiou]){2}[b-z]'
HERE = r'✓ *(↑|[│┃▐]?$)'  # and offered
NOT_HERE = r'(·|  [\d.]+[KMG]?$)'  # a small screen has its size instead
HOME = r'━ Files|\A.* ▼ '
ONLINE = r'\A.* ●\n'
DIALOG_GUARD_S = 0.35  # a question ignores what was typed ahead
KEY_IGNORED_S = 10


def owns(group):
    """It is chosen, all is well with it, and it is mine."""
    return '(?s)▌%s +[│┃].* you +owner' % group


def paste(screen, text, as_typed=False):
    screen.stage.tmux('set-buffer', '-b', 'test', text)
    screen.stage.tmux('paste-buffer', '-b', 'test',
                      *([] if as_typed else ['-p']),
                      '-t', screen.pane)


def first_steps(screen, tracker, is_named=False):
    """To the name of a new account. `is_named`: the tracker stood on the
    command line."""
    screen.wait('No invitation', *['a +Ask to join'] * is_named)
    screen.keys('l', 'F2')
    screen.wait('Make an account', WORDS)
    if not is_named:
        screen.type('127.0.0.1:%d' % tracker.port)
        screen.keys('Tab')
    screen.keys('C-u')


def create_account(screen):
    password = 'password of ' + screen.name
    screen.type(screen.name)
    screen.keys('Tab')
    screen.type(password)
    text = screen.wait('•••')
    check(password not in text, 'the password is not shown')
    screen.keys('Enter')
    screen.wait('Make an account', gone=True)


def write_note(screen):
    """The note is open; returns its five words."""
    words = re.search(WORDS, screen.wait('Recovery note', WORDS))[0]
    screen.type(words.split()[3])
    screen.wait(words, gone=True)
    screen.keys('Enter')
    screen.wait('Recovery note', gone=True)
    return words


def give_password(screen):
    screen.wait('This needs your password')
    screen.type('password of ' + screen.name)
    screen.keys('Enter')


def create_group(screen, group):
    screen.keys('c')
    screen.wait('Create a group', r'Name +\[ ')
    screen.type(group)
    screen.keys('Enter')
    screen.wait(r'Name +\[', gone=True)  # the group may be listed before
    screen.wait('No files here yet', group, 's +share a file')


def share(screen, start, name):
    """Share the only file in the home directory that begins with `start`."""
    screen.keys('s')
    screen.wait(r'Share (files|with)', r'> ?Share( 1 file)? ?<')
    screen.type('~/' + start)
    screen.wait('Find: ' + start, '[▌>] *' + re.escape(name))
    screen.keys('Enter')
    screen.wait('Find: ', gone=True)
    screen.wait(r'> ?Share 1 file ?<')
    screen.keys('Enter')
    screen.wait(row(name, HERE))


def row(name, rest):
    """The row of a file; sizes may stand between."""
    return '(?m)▌[ ●]*%s .*%s' % (re.escape(name), rest)


def ask_to_join(screen, group, message):
    screen.keys('J')
    screen.wait('Ask to join a group', '[▌>]%s +' % group)
    screen.keys('Tab')
    screen.type(message)
    screen.wait(message)
    screen.keys('Enter')
    numbers = re.search(NUMBERS, screen.wait('You asked to join', NUMBERS))[0]
    screen.leave_dialog(numbers)
    return numbers


def accept(screen, user, message, numbers):
    """Somebody asks; the screen says who, and which key leads there."""
    screen.wait('%s asks to join ' % user, r'\A.* \?1 ')
    screen.keys('r')
    screen.wait('Anybody can use the name ' + user,
                *[message] * (screen.size[0] >= 80))
    screen.type(numbers)
    screen.keys('Enter')
    screen.wait(HOME)
    screen.wait(r'\A.* \?1 ', gone=True)


def download(screen, name):
    """Load the file that is chosen to where downloads go."""
    screen.wait(row(name, NOT_HERE), 'd Download')
    screen.keys('d')
    screen.wait(row(name, HERE))


def download_to(screen, name, folder):
    """Load it to another folder, and be told how much room there is."""
    screen.wait(row(name, NOT_HERE))
    ask(screen, 'D', r'Into +\[')
    screen.wait('free on the disk')
    screen.keys('C-u')
    screen.type(folder)
    screen.wait(r'Into +\[.*%s' % folder[-12:])
    screen.keys('Enter')


def stop_sharing(screen, name):
    question = r'\(o\) Stop sharing'
    ask(screen, 'x', question)
    # It takes no answer for a moment, so that none is by mistake.
    press_until_gone(screen, 'y', question)
    screen.wait(row(name, 'stopped'))


def ask(screen, key, question):
    """Press the key that opens `question` about what is chosen in a list that
    changes. Again only when the screen says that nothing was chosen."""
    refusal = r': choose a [a-z]+ first'

    def has_answer():
        text = screen.text()
        return re.search(question, text) or re.search(refusal, text)
    for _ in range(5):
        screen.keys(key)
        clientlib.wait_for(has_answer, '%r or why not' % question)
        if re.search(question, screen.text()):
            return
        screen.wait(refusal, gone=True)  # a notice goes by itself
    raise Failure('%s: %s never asks %r' % (screen.name, key, question))


def press_until_gone(screen, key, pattern):
    """A key for a dialog that may not take keys yet. A second press too soon
    would reach what lies behind the dialog on a slow machine."""
    again = time.monotonic() + DIALOG_GUARD_S

    def gone():
        nonlocal again
        if not re.search(pattern, screen.text()):
            return True
        if time.monotonic() > again:
            screen.keys(key)
            again = time.monotonic() + KEY_IGNORED_S
        return False
    clientlib.wait_for(gone, '%r to be gone' % pattern)


def press_until_shown(screen, key, pattern):
    for _ in range(8):
        if re.search(pattern, screen.text()):
            return
        before = screen.text()
        screen.keys(key)
        clientlib.wait_for(lambda: screen.text() != before, key + ' to act')
    raise Failure('%s: %r is not reached' % (screen.name, pattern))


def finish_quit(screen):
    """After the command quit. The TUI asks first while it shows a running transfer, and its rows
    lag behind the engine by one tick, so it may also ask about one that has just ended."""
    question = r'Quit p2ptui\?'
    clientlib.wait_for(lambda: screen.has_ended() or re.search(question, screen.text()),
                       screen.name + ' to end or to ask')
    while not screen.has_ended():
        if re.search(question, screen.text()):
            screen.keys('y')
        screen.stage.watch_frames(0.2)
    check(screen.wait_end() == 0, '%s quit' % screen.name)


def quit_all(*screens):
    """With their engines."""
    for screen in screens:
        screen.keys(':', 'quit', 'Enter')
        finish_quit(screen)
