#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""One person's computers take turns on a folder."""
from pathlib import Path
from typing import Dict, Optional, Tuple

from backloglib import run_parts
from clientlib import Client, Lab, check, run, wait_for
from placelib import listed

FIRST = {'a': 'a0', 'b': 'b0', 'c': 'c0', 'd': 'd0', 'e': 'e0'}


class Computer:
    def __init__(self, client: Client, top: str) -> None:
        self.client, self.top = client, Path(top)
        self.upload = 'upload_file %s club' % top
        self.download = 'download_file club docs %s/' % self.top.parent

    def write(self, **files: Optional[str]) -> None:
        self.top.mkdir(parents=True, exist_ok=True)
        for name, text in files.items():
            if text is None:
                (self.top / name).unlink()
            else:
                (self.top / name).write_text(text)

    def publish(self, **files: Optional[str]) -> str:
        self.write(**files)
        return self.client.do(self.upload)[0]['hash']

    def read(self) -> Dict[str, str]:
        try:
            return {path.name: path.read_text() for path in self.top.iterdir()}
        except FileNotFoundError:
            return {}

    def has(self, texts: str) -> bool:
        return sorted(self.read().values()) == texts.split()


def computers(lab: Lab, anna: Client) -> Tuple[Computer, Computer]:
    desk = Computer(anna, lab.path('desk', 'docs'))
    lap = Computer(lab.client('laptop', ['--set', 'computer.name=laptop']), lab.path('lap', 'docs'))
    lap.client.do('login anna "password of anna"')
    desk.publish(**FIRST)
    lap.client.do(lap.download)
    return desk, lap


def by_commands(lab: Lab, anna: Client, bob: Client) -> None:
    desk, lap = computers(lab, anna)
    anna.do('follow club --into ' + lab.path('all'))
    newer = lap.publish(a='a1', b=None, c='c1', n='n1')[:8] + ', from laptop'
    wait_for(lambda: newer in (listed(anna)['docs']['reason'] or ''), 'the row to name it')
    check('behind' in anna.ask('wait club docs --copies 1')['warnings'], 'wait says so')
    anna.do('follow club --once')
    check(desk.read() == FIRST and not Path(lab.path('all', 'docs')).exists(),
          'a rule for the group neither writes into it nor downloads it again')
    desk.write(a='a2', c=None, d=None, e='e2')
    check(newer + ': 1 new, 2 changed, 1 removed' in anna.refused(desk.upload, 'exists'),
          'the refusal names the version')
    anna.do(desk.download)
    check(desk.has('a1 a2 c1 e2 n1'), 'changes of both are kept: %s' % desk.read())
    check([Path(row['place']).read_text() for row in anna.do('trash')] == ['b0'], 'the trash')
    desk.publish()
    lap.client.do(lap.download)
    check(lap.read() == desk.read(), 'and back')

    newer = lap.publish(x='x1')[:8] + ', from laptop: 1 new'
    check('undone' in anna.ask(desk.upload + ' --replace')['warnings'] and newer in anna.log(),
          '--replace says what it undoes')
    anna.do('revert club docs ' + newer[:8])
    check('x' in desk.read(), 'and that can be brought back')
    lap.client.do(lap.download)
    lap.client.do('remove club docs')
    check(lap.read() == desk.read(), 'it is still an original, which "remove" leaves')


def missed_versions(lab: Lab, anna: Client, bob: Client) -> None:
    desk, lap = computers(lab, anna)
    anna.stop()
    for change in {'a': None}, {'b': 'b1'}, {'b': 'b2'}, {'.hidden': 'h1'}:
        lap.publish(**change)
    anna.start()
    anna.do('download_file club docs %s/' % lab.path('second'))
    anna.do('follow club docs')
    wait_for(lambda: desk.read() == lap.read(), 'removals and edits of versions that it missed')


def unrelated(lab: Lab, anna: Client, bob: Client) -> None:
    desk, lap = computers(lab, anna)
    anna.stop()
    lap.client.do('unpublish club docs')
    Computer(lap.client, lab.path('other', 'docs')).publish(a='a1', b='b0')
    anna.start()
    anna.do(desk.download)
    check(desk.has('a0 a1 b0 c0 d0 e0'), 'without a common ancestor nothing is removed')


def lost_laptop(lab: Lab, anna: Client, bob: Client) -> None:
    desk, lap = computers(lab, anna)
    newer = lap.publish(n='n1', a=None)
    lap.client.stop()
    anna.do('follow club docs')
    wait_for(lambda: [row['hash'] for row in anna.do('show_downloads')] == [newer], 'the update')
    desk.write(m='m1')
    check('newer version' in anna.refused(desk.upload, 'exists'), 'it is still behind')
    own = anna.do(desk.upload + ' --replace')[0]['hash']
    wait_for(lambda: [row['hash'] for row in anna.do('show_downloads')] == [own], 'one row')
    check(desk.has('a0 b0 c0 d0 e0 m1'), '--replace ends an update that nobody can give')


def apart(lab: Lab, anna: Client, bob: Client) -> None:
    desk, lap = computers(lab, anna)
    bob.stop()
    for one in desk, lap:
        one.client.do(one.upload + ' --watch')
        one.client.do('follow club docs')
        one.client.stop()
    lab.tracker.stop()
    for one, change in (desk, dict(a='a1', b=None, m='m1')), (lap, dict(a='a2', c=None, n='n2')):
        one.client.start()
        one.publish(**change)
        one.client.stop()
    for program in lab.tracker, anna, lap.client, bob:
        program.start()
    bob.do('follow club docs --into ' + lab.path('bobs'))
    everybody = desk, lap, Computer(bob, lab.path('bobs', 'docs'))
    wait_for(lambda: all(one.has('a1 a2 d0 e0 m1 n2') for one in everybody), 'one version')
    desk.write(d='d1')
    lap.write(e='e2')
    wait_for(lambda: all(one.has('a1 a2 d1 e2 m1 n2') for one in everybody), 'both watches')


run(lambda: run_parts(by_commands, missed_versions, unrelated, lost_laptop, apart))
