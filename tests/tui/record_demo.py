# SPDX-License-Identifier: MIT
"""Record data/demo.tape. Bob downloads a film from three members, uploads it to
a fourth, and updates another film: one thing at a time, with pauses between.

    builddir=build srcdir=. python3 tests/tui/record_demo.py [TAPE]

The programs are the real ones, on slow lines of netlab.py, which needs root.
Afterwards paths and addresses are made anonymous and the files are dated back;
all else is as the engine told it.
"""
import os
import re
import sys
import time

os.environ.setdefault('LC_ALL', 'C.UTF-8')
os.environ['P2PTUI_NET_YIELD'] = 'off'  # a busy machine would look like congestion
import steps  # noqa: E402
from screenlib import Stage, clientlib, require_tmux  # noqa: E402
import netlab  # noqa: E402

GROUP = 'holidays'
FILM = 'Summer in Norway.mkv'
OLD_FILM = 'Winter 2025.mkv'
LINES = {'alice': dict(up=5000, delay=4), 'carol': dict(up=8000, delay=2),
         'dave': dict(up=3000, delay=8), 'bob': dict(up=24000)}
PAUSE_S = 5  # to read the screen
EVERY = 700  # milliseconds between two tables of a kind that are kept
DAY = 24

# Name, KiB (of each file of a folder), hours ago, sharer, does bob have it?
NEW = ((FILM, 66 << 10, 2, 'alice', False),
       ('Drone flight.mp4', 21 << 10, 3, 'alice', False),
       ('photos-2026/199', 56, 5, 'carol', False))
OLD = (('route.gpx', 1230, 2 * DAY, 'dave', True),
       ('Cabin booking.pdf', 340, 3 * DAY, 'alice', True),
       (OLD_FILM, 39 << 10, 24 * DAY, 'alice', True))
SONG = ('Requiem, rehearsal 3.flac', 3100, 30, 'carol', False)
NOTE = 'about these photos.txt'
NOTE_TEXT = '''Photos of the trip, July 2026

fjord 1 to 22 are the best, for printing.
The others are as they came out of the camera.

Please do not put them on the web: dora is on most of them.
If you took some yourself, share them here and I will sort them in.

Carol
'''


def share(client, name, kib, group=GROUP):
    name, _, files = name.partition('/')
    path = os.path.join(client.home, name)
    for n in range(int(files or 0)):
        os.makedirs(path, exist_ok=True)
        clientlib.make_file('%s/fjord %d.jpg' % (path, n + 1),
                            (kib + n % 7) << 10, (name, n))
    if name == 'photos-2026':
        with open(os.path.join(path, NOTE), 'w') as note:
            note.write(NOTE_TEXT)
    if not files:
        clientlib.make_file(path, kib << 10, name)
    client.do('upload_file "%s" "%s" 256K' % (path, group))
    return name


def prepare(lab, hosts):
    """Everything that is there before bob sits down."""
    people = {}
    for name, host in hosts.items():
        people[name] = lab.member(name, '"%s"' % GROUP, people.get('alice'),
                                  host=host)
    bob, carol = people['bob'], people['carol']
    carol.do('create_group singers')
    bob.do('join ' + carol.do('invite singers')['line'])
    share(carol, *SONG[:2], 'singers')
    for name, kib, _, sharer, is_here in OLD:
        name = share(people[sharer], name, kib)
        if is_here:
            bob.do('download_file "%s" "%s"' % (GROUP, name))
    bob.do('seen')
    bob.stop()
    for name, kib, _, sharer, _ in reversed(NEW):
        time.sleep(1)  # so that the film is the newest
        share(people[sharer], name, kib)
    for name in 'carol', 'dave':
        people[name].do('download_file "%s" "%s"' % (GROUP, FILM))
    return people


def update_film(bob, alice):
    """She cuts three scenes anew, and only those travel."""
    time.sleep(2 * PAUSE_S)
    with open(os.path.join(alice.home, OLD_FILM), 'r+b') as film:
        for mib, kib in (4, 1500), (17, 3000), (30, 2000):
            film.seek(mib << 20)
            film.write(os.urandom(kib << 10))
    alice.do('upload_file "%s" "%s"' % (film.name, GROUP))
    bob.wait('update: ')
    bob.keys('Home')
    bob.wait(steps.row(OLD_FILM, 'update: '))
    bob.type(':changes "%s"\n' % OLD_FILM)
    bob.wait('Changes of')
    time.sleep(PAUSE_S)
    steps.press_until_gone(bob, 'd', 'Changes of')
    bob.wait('reused')
    bob.wait('Winter.*✓')
    time.sleep(PAUSE_S)


def tell_story(bob, people, hosts):
    bob.wait(GROUP, 'd Download')
    bob.keys(':list_files "%s"' % GROUP, 'Enter')
    bob.wait('Files ' + GROUP, steps.row(FILM, steps.NOT_HERE))
    for name, line in LINES.items():
        hosts[name].cable(**line)
    time.sleep(PAUSE_S)
    bob.type('d')
    bob.wait(steps.row(FILM, '[5-9][0-9]%'))
    bob.wait(steps.row(FILM, '✓'), 'Has it')
    time.sleep(PAUSE_S)
    people['dora'].send('download_file "%s" "%s"' % (GROUP, FILM))
    bob.wait('1 downloading')
    people['dora'].answer()
    bob.wait('Has it')
    update_film(bob, people['alice'])
    bob.keys('Down', 'Down', 'Down', 'Enter')
    bob.wait('fjord 1.jpg')
    for key, sight in ('3', 'Members'), ('4', 'Users +[0-9]'):
        bob.type(key)  # so that their rows are in the recording
        bob.wait(sight)
    bob.keys(':list_files singers', 'Enter')
    bob.wait('Files singers', 'Requiem')
    steps.quit_all(bob)


def add_look(text, bob):
    """--record leaves out what is in files, so the engine is asked again."""
    bob.start()
    look = bob.do('look "%s" photos-2026 "%s"' % (GROUP, NOTE))[0]
    return text + (
        '%s reply asked=LOOK group="%s" name="photos-2026" rows=looks\n'
        ' name="%s" size=%d bytes=%d kind=%d text="%s"\n' % (
            re.findall(r'(?m)^\d+', text)[-1], GROUP, look['name'],
            look['size'], look['bytes'],
            ('text', 'archive', 'hex').index(look['kind']),
            r'\x0a'.join(look['lines'])))


def tidy(lab, text):
    # Of bob's last walk only the answers stay: with it nothing is new any more.
    end = re.match(r'(?s).*rows=trackers\n( [^\n]*\n)*', text).end()
    text = text[:end] + ''.join(re.findall(
        r'(?m)^\d+ reply asked=(?:LIST_FILES|MEMBERS).*\n(?: .*\n)*', text[end:]))
    text = text.replace(lab.path('bob-home'), '/home/bob')
    text = text.replace(lab.path('bob'), '/home/bob/.local/state/p2ptui')
    text = text.replace('%s:%d' % (lab.tracker.ip, lab.tracker.port),
                        't1.lab:16666')
    now = int(re.search(r'now=(\d+)', text)[1])
    inside = (r'(?:fjord \d+.jpg|%s)' % NOTE,) + NEW[2][1:]
    for name, _, hours, _, _ in NEW + OLD + (SONG, inside):
        text = re.sub(  # a version that came during the recording stays new
            r'( name="?%s"? .* time=)(\d+)' % name.split('/')[0],
            lambda m: m[0] if int(m[2]) > now
            else m[1] + str(now - 3600 * hours), text)
    text = re.sub(r'( time=(\d+) .*modified=)\d+', r'\1\2', text)
    return text.replace('11.78.0.', '192.0.2.')


def thin(text):
    """Leave out figures that the next ones replace at once. A table of changes
    replaces only the rows that it has."""
    events, following = [], {}
    for event in reversed(re.split(r'(?m)^(?=\d)', text)):
        found = re.match(r'(\d+) (pieces|rates|rows.*)', event)
        if found:
            rows = set(re.findall(r' hash=(\S+)', event)
                       if 'part=2' in found[2] else ())
            next_at, replaced = following.get(found[2], (1e9, set()))
            if next_at - int(found[1]) < EVERY and rows <= replaced:
                continue
            following[found[2]] = int(found[1]), rows
        events.append(event)
    return ''.join(reversed(events))


def main():
    tape = sys.argv[1] if len(sys.argv) > 1 else 'data/demo.tape'
    with netlab.Net() as net, clientlib.Lab(net.host('t')) as lab, \
            Stage(lab) as stage:
        hosts = {name: net.host(name) for name in (
            'alice', 'bob', 'carol', 'dave', 'dora')}
        people = prepare(lab, hosts)
        bob = stage.screen('bob', (120, 36), (
            '--config', lab.config, '--state-dir', people['bob'].state,
            '--download-dir', people['bob'].home, *lab.tracker_options(),
            '--record', lab.path('raw.tape')), host=hosts['bob'])
        tell_story(bob, people, hosts)
        with open(lab.path('raw.tape')) as raw:
            text = add_look(thin(tidy(lab, raw.read())), people['bob'])
        with open(tape, 'w') as out:
            print('%s: %d bytes' % (tape, out.write(text)))


if __name__ == '__main__':
    require_tmux()
    clientlib.run(main)
