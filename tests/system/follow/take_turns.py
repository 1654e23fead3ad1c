#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""One person's computers take turns on a folder."""
from pathlib import Path

from backloglib import run_parts
from clientlib import Client, Lab, check, run, wait_for
from linklib import get
from placelib import listed, wait_stalled
from shelllib import Shell
from turnlib import FIRST, Computer, computers


def by_commands(lab: Lab, anna: Client, bob: Client) -> None:
    desk, lap = computers(lab, anna)
    anna.do('follow club --into ' + lab.path('all'))
    newer = lap.publish(a='a1', b=None, c='c1', n='n1')[:8] + ', from laptop'
    wait_for(lambda: newer in (listed(anna)['docs']['reason'] or ''), 'the row to name it')
    check(is_behind(anna) and "'get club docs'" in anna.refused('wait club docs', 'invalid'),
          'wait says so')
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


def beside_edited_download(lab: Lab, anna: Client, bob: Client) -> None:
    desk, lap = computers(lab, anna)
    for n, way in enumerate((desk.download, 'follow club docs --once')):
        lap.publish(n='n%d' % n)
        scratch = Computer(anna, lab.path('scratch%d' % n, 'docs'))
        anna.do('get club docs %s/' % lab.path('scratch%d' % n))
        scratch.write(a='edited')
        anna.ask('verify club docs --at ' + lab.path('scratch%d' % n, 'docs'))
        anna.do(way)
        check(desk.read() == lap.read(), 'the original is updated by ' + way)
        check(scratch.read()['a'] == 'edited', 'and the download keeps its edit')


def beside_paused_download(lab: Lab, anna: Client, bob: Client) -> None:
    desk, lap = computers(lab, anna)
    for n, way in enumerate((desk.download, 'follow club docs --once')):
        lap.publish(n='n%d' % n)
        lap.client.do('unshare club docs')
        Shell(lab, 'anna').expect(7, '--timeout', '1', 'get', 'club', 'docs', 'scratch%d/' % n)
        wait_for(lambda: any('scratch%d' % n in row['path'] for row in anna.do('downloads --all')),
                 'the download to begin')
        anna.do('pause club docs')
        lap.client.do('resume club docs')
        anna.do(way)
        check(desk.read() == lap.read(), 'the original is updated by ' + way)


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
    wait_stalled(anna, newer, str(desk.top))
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


def is_behind(client: Client) -> bool:
    reply = client.ask('wait club docs --copies 1')
    client.do('list')  # its last command gives the exit status
    return not reply['ok'] and 'behind' in reply.get('warnings', [])


def wait_listed(client: Client, version: str, name: str = 'docs') -> None:
    wait_for(lambda: listed(client).get(name, {}).get('hash') == version, 'the new version')


def ignored(lab: Lab, anna: Client, bob: Client) -> None:
    desk, lap = computers(lab, anna)
    desk.write(**{'.p2pignore': 'notes\nraw/\n', 'notes': 'private'})
    before = desk.read()
    (lap.top / 'raw').mkdir()
    for path in 'raw/one', 'notes', '.p2pignore':  # each sorts before the previous one
        wait_listed(anna, lap.publish(**{path: 'public'}))
        check(path + ' of the new' in anna.refused(desk.download, 'invalid')
              and desk.read() == before, path + ' is refused by name')
    anna.do('follow club docs')
    check(is_behind(anna) and desk.read() == before, 'a rule is refused too, and wait says so')
    lap.publish(**{'.p2pignore': before['.p2pignore'], 'n': 'n1'})
    wait_for(lambda: desk.read() == dict(before, n='n1'), 'the turn with equal patterns')


def additions(lab: Lab, anna: Client, bob: Client) -> None:
    Computer(bob, lab.path('bobs', 'docs')).publish(**FIRST)
    desk = Computer(anna, lab.path('desk', 'docs'))
    anna.do(desk.download)
    desk.write(m='m1')
    anna.do('share_additions club docs')
    name = 'docs (+anna)'
    wait_for(lambda: name in listed(bob), 'the additions')
    anna.do('unwatch club docs')
    lap = Computer(lab.client('laptop'), lab.path('lap', name))
    lap.client.do('login anna "password of anna"')
    lap.write(n='n1')
    wait_listed(anna, lap.client.do('upload_file "%s" club --replace' % lap.top)[0]['hash'], name)
    anna.ask('download_file club "%s"' % name)
    anna.do('download_file club "%s" %s/' % (name, lab.path('apart')))
    check(desk.read() == dict(FIRST, m='m1'), "no turn is taken in the copy of another's folder")


def stranger(lab: Lab, anna: Client, bob: Client) -> None:
    desk, lap = computers(lab, anna)
    wait_listed(anna, lap.publish(a='a1', n='n1'))
    desk.top.rename(lab.path('old'))
    desk.write(a='other')
    check('none of the files' in str(anna.ask('follow club docs --once')) and desk.has('other'),
          'a rule enters no other folder at that path')
    anna.do(desk.download)
    check(desk.has('a1 n1 other'), 'the command does')


def elsewhere(lab: Lab, anna: Client, bob: Client) -> None:
    desk, lap = computers(lab, anna)
    wait_listed(anna, lap.publish(a=None, n='n1'))
    reply = anna.ask('follow club docs --once --into ' + lab.path('backup'))
    check(reply['ok'] and desk.read() == FIRST and Path(lab.path('backup', 'docs', 'n')).exists(),
          '--once makes a copy elsewhere')
    reply = anna.ask('follow club docs --into ' + lab.path('backup'))
    check('own_original' in reply['warnings'], 'a stored rule does not')
    anna.do('follow club docs --max 1')
    check(is_behind(anna), 'wait does not wait for what passes --max')
    anna.do('unfollow club docs')
    anna.do('follow club docs --once --into %s' % desk.top.parent)
    check(desk.read() == lap.read(), '--into its own directory')


def one_file(lab: Lab, anna: Client, bob: Client) -> None:
    desk, lap = computers(lab, anna)
    wait_listed(anna, lap.publish(a=None, n='n1'))
    anna.refused(desk.download + ' --only n', 'exists')
    row, = anna.do('download_file club docs --only n')
    check(desk.read() == FIRST and Computer(anna, row['path']).has('n1'), '--only takes no turn')


def second_album(lab: Lab, anna: Client, bob: Client) -> None:
    desk, lap = computers(lab, anna)
    for age in 'newest', 'older':
        wait_listed(anna, lap.publish(n=age))
        anna.do('download_file club docs %s/' % lab.path(age))
        if age == 'older':
            wait_listed(anna, lap.publish(x='x1'))
        was_behind = is_behind(anna)
        anna.do('download_file club docs')
        check(desk.read() == lap.read(), 'the original comes before the %s download' % age)
        check(was_behind, 'also for wait')


def paused(lab: Lab, anna: Client, bob: Client) -> None:
    desk, lap = computers(lab, anna)
    newer = lap.publish(n='n1')
    lap.client.stop()
    anna.do('follow club docs')
    wait_stalled(anna, newer, str(desk.top))
    anna.do('pause club docs')
    lap.client.start()
    check(is_behind(anna), 'wait does not wait for a paused update')
    lap.client.do('list')  # it must be up before it is stopped


def guest(lab: Lab, anna: Client, bob: Client) -> None:
    desk, lap = computers(lab, anna)
    url = anna.do('link club docs --local')['url'].rstrip('/') + '/n'
    wait_listed(anna, lap.publish(n='n1'))
    check(get(url).status == 503 and desk.read() == FIRST and len(anna.do('show_downloads')) == 1,
          'a guest causes neither a turn nor a second download')
    anna.do(desk.download)
    check(get(url).body == b'n1', 'and is served after the turn')


def main() -> None:
    run_parts(by_commands, missed_versions, unrelated, lost_laptop, apart)
    run_parts(ignored, additions, stranger, elsewhere, one_file)
    run_parts(second_album, paused, guest, beside_edited_download, beside_paused_download)


run(main)
