#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Two people have each followed README, so both have a group "friends", an album "photos" and a
password that they never chose. The lines that are printed for one work for the other."""
import os
import re
import shlex
import subprocess
from pathlib import Path
from typing import Any

from clientlib import DEADLINE, HomeLab, Lab, check, run
from shelllib import Shell, converse

QUESTIONS = rb'\]: |Password: |press Enter\.'


def person(lab: Lab, name: str, *files: str) -> Shell:
    shell = Shell(lab, name)
    del shell.environment['P2PTUI_PASSWORD']
    for file in files:
        Path(shell.home, file).parent.mkdir(exist_ok=True)
        Path(shell.home, file).write_text(name)
    return shell


def talk(shell: Shell, *words: str, status: int = 0, typed_ahead: str = '', **answers: Any) -> str:
    ended, said = converse(shell.program + list(words), shell.home, shell.environment, answers,
                           ending=QUESTIONS, typed_ahead=typed_ahead)
    print('$ %s\n%s' % (' '.join(words), said))
    check(ended == status, '%s ends with %d' % (words[0], status))
    return said


def printed(said: str) -> list[list[str]]:
    line, = re.findall(r'(?:^    |Friends run: )(p2ptui .*)', said, re.M)
    return [shlex.split(part)[1:] for part in line.split('&&')]


def found(shell: Shell, *paths: str) -> list[list[str]]:
    said = talk(shell, 'share', *paths)
    check(re.search(r'Recovery note \(write down\):\n +Tracker +\S.*\n +Name +\w+\n +Password ',
                    said), 'the note has labels')
    return printed(said)


def owners(shell: Shell) -> dict[str, str]:
    return {row['group']: row['owner'] for row in shell.do('mygroups')}


def second_friend(gus: Shell, ida: Shell, join: list[str], get: list[str]) -> None:
    ida.expect(4, *join)
    check('Password: ' not in talk(ida, *join, Join='n', status=1) and len(owners(ida)) == 1,
          'no means no, and a script is not given the words')
    ida.environment['P2PTUI_PASSWORD'] = 'not her password'
    check(']: ' not in talk(ida, *join, status=4), 'the environment wins')
    del ida.environment['P2PTUI_PASSWORD']
    said = talk(ida, *join)
    check(said.count(']: ') == 1 and 'Password' not in said
          and re.search(r'Join gus in "friends" as ida, at the tracker \S+\?', said),
          'one question')
    check('photos (gus)' in talk(ida, *get), 'she is told where his album is')
    check([Path(ida.home, album, 'a').read_text() for album in ('photos', 'photos (gus)')]
          == ['ida', 'gus'], 'and has both')
    talk(ida, *get)
    check('recovery note: p2ptui note' in gus.run('status').stdout,
          'status has a command')


def second_group(gus: Shell, ida: Shell) -> None:
    first, second = owners(ida)
    check(first == 'friends' and second.startswith('friends@') and second != 'friends@gus'
          and second in ida.expect(0, 'mygroups').stdout, 'scripts keep the labels')
    for command in 'ls', 'copies', 'mygroups':
        said = talk(ida, command)
        check('friends@ida' in said and 'friends@gus' in said, command + ' shows both')
    check([answer['result'][0]['group'] for answer in ida.answers('ls')] == [first, second],
          'a script gets an answer for each group')
    for name in second, 'friends@gus':
        check(ida.do('ls', name)[0]['publisher'] == 'gus', name + ' is his group')
    check({row['group'] for row in ida.do('copies', 'gus/photos')} == {second}, 'copies finds it')
    ida.expect(5, 'copies', 'nothing')
    check('friends@gus' in ida.expect(1, 'ls', 'photos').stderr, 'a refusal names owners')
    check('friends@ida, friends@gus' in ida.expect(2, 'invite').stderr, 'a choice names owners')

    Path(ida.home, 'other').mkdir()
    for shell, path in (gus, 'Lisbon 2026'), (ida, 'other/Lisbon 2026'):
        Path(shell.home, path).write_text(path)
        said = talk(shell, 'share', path, 'friends@gus')
    check(printed(said) == [['get', 'ida/Lisbon 2026']], 'a namesake gets its author')
    get, = printed(talk(ida, 'share', 'other/Lisbon 2026', 'friends'))
    check(get == ['get', 'friends@ida', 'ida/Lisbon 2026'], 'and its group, if she has it in two')
    talk(ida, *get)


def taken_names(gus: Shell, ida: Shell) -> None:
    """Files that she does not share have the names of what he shares."""
    for shell in gus, ida:
        Path(shell.home, 'trip').mkdir()
        for path in 'trip/a', 'map.pdf':
            Path(shell.home, path).write_text(shell.home + path)
    Path(ida.home, 'map (gus).pdf').write_text('hers too')
    for item, file, beside in (('trip', 'trip/a', 'trip (gus)/a'),
                               ('map.pdf', 'map.pdf', 'map (gus 2).pdf')):
        get, = printed(talk(gus, 'share', item))
        for script in get, ['--json', *get]:
            check('exists already' in str(ida.expect(1, *script)), 'a script is refused')
        check('--adopt' in talk(ida, 'get', item, status=1), 'the bare name may be her copy')
        if item == 'trip':
            talk(ida, 'get', 'trip/a', status=1)
        check(beside.split('/')[0] in talk(ida, *get), 'she is told where it is')
        check([Path(ida.home, path).read_text() for path in (file, beside)]
              == [ida.home + file, gus.home + file], 'she has both')
    Path(gus.home, 'trip/b').write_text('new')
    talk(ida, *printed(talk(gus, 'share', 'trip'))[0])
    check([str(path.relative_to(ida.home)) for path in Path(ida.home).glob('trip*/b')]
          == ['trip (gus)/b'], 'the same line updates that copy')


def at_the_prompt(gus: Shell, eve: Shell) -> None:
    """--plain takes an invitation too, and uses the stored words only after the question."""
    line = gus.do('invite', 'friends')['line']
    before = len(owners(eve))
    piped = subprocess.run(eve.program + ['--plain', line], env=eve.environment, input='n\n',
                           capture_output=True, text=True, timeout=DEADLINE)
    check('Password: ' in piped.stdout and len(owners(eve)) == before,
          'a pipe is asked for the password')
    for answer, joins in ('n', 0), ('', 1):
        _, said = converse(eve.program + ['--plain', line], eve.home, eve.environment,
                           {'Download': 'n', 'at the tracker': answer, '> ': 'exit'},
                           ending=rb'\]:? |> ')
        print(said)
        check('as eve, at the tracker' in said and 'Password' not in said
              and len(owners(eve)) == before + joins, 'the answer %r counts' % answer)
    eve.do('leave', 'friends@gus')


def wrapped(gus: Shell, ida: Shell, ben: Shell, late: Shell) -> None:
    line = gus.do('invite', '--uses', '2')['line']
    start, rest = line[:-30], line[-30:]
    said = talk(ben, 'join', Paste='> p2ptui join\r\n> %s\r\n> %s && p2ptui ls\r' % (start, rest))
    check(said.count('press Enter.') == 1 and 'ben' in str(gus.do('members')), 'a quoted mail')
    check('press Enter' not in talk(ben, 'join', start, typed_ahead=rest + ' && p2ptui ls\n'),
          'the line that the shell has left unread completes it')
    typo = line[:-5] + ('a' if line[-5] != 'a' else 'b') + line[-4:]
    check('or mistyped' in talk(ben, 'join', typo, **{'or mistyped': line}), 'a wrong letter')
    talk(ben, 'join', status=2)
    ben.expect(2, 'join')
    ben.do('join', line[:7], line[7:-30], '>', rest, 'ben')
    ben.expect(0, '-c', 'join %s %s && p2ptui ls' % (start, rest))

    ida.do('leave', 'friends@gus')
    ida.do('join', line)
    check('All 2 places are taken. Ask gus' in late.expect(4, 'join', line, 'late').stderr,
          'the third person is accused of nothing')


def odd_name(gus: Shell, newcomer: Shell) -> None:
    newcomer.do('join', gus.do('invite')['line'], 'tom&&jo')
    check(newcomer.do('whoami')['user'] == 'tom&&jo', 'a name is not taken for the next command')


def written_down(ben: Shell, eve: Shell) -> None:
    """Her line for several items names a group that ben has too."""
    join, get_all = found(eve, 'x.jpg', 'y.jpg')
    words = ben.do('note')['password']
    check(re.search(r'write down\):\n.*\n +Name +ben\n +Password +' + words, talk(ben, 'note')),
          'the note looks as it did the first time')
    check('is deleted' in talk(ben, 'note', words.split()[3]), 'the right word gets an answer')
    check('p2ptui autostart on' in talk(ben, 'autostart'), 'the hint below the note leads on')
    said = talk(ben, *join, Password=words)
    check(re.search(r'five words on your recovery note.*\nPassword: ', said), 'it says which')
    talk(ben, *get_all)
    check(len(list(Path(ben.home).rglob('?.jpg'))) == 2, 'he has her files')
    check('in friends@eve,' in talk(ben, 'search', 'x.jpg'), 'search names the group as ls does')
    check('in friends@gus,' in talk(ben, 'search', 'photos/a'), 'also inside a folder')


def handing_over(gus: Shell, ida: Shell, eve: Shell) -> None:
    check('Make ida the owner' in talk(gus, 'transfer_group', 'friends', 'ida', status=1)
          and owners(gus) == {'friends': 'gus'}, 'Enter hands nothing over')
    check('Password' not in talk(gus, 'transfer_group', 'friends', 'ida', Make='y')
          and owners(gus) == {'friends': 'ida'}, 'yes does')
    check(list(owners(ida).values()) == ['ida', 'ida']
          and 'several of your groups' in ida.expect(1, 'ls', 'friends@ida').stderr
          and 'friends@ida' not in talk(ida, 'mygroups'), 'an ambiguous owner is refused')
    check(ida.do('ls', 'friends@gus'), "the founder's printed lines go on working")
    check("let another member run 'host start'"
          in talk(ida, 'move_group', 'friends@gus', ida.do('host')['line'], status=1),
          'her own tracker cannot take both')

    gus.do('create_group', 'trip')
    there = eve.do('host')
    said = talk(gus, 'move_group', 'trip', there['line'])
    check(said.count(']: ') == 1 and 'Password' not in said and 'uses the tracker' in said
          and re.search(r'Move "trip" and your account to the tracker [^/ ]+\?', said), 'a move')


def same_author(gus: Shell, ben: Shell) -> None:
    """He has another album of that name, for another group."""
    talk(ben, 'get', 'gus/photos')
    ben.do('join', gus.do('invite', 'trip')['line'])
    Path(gus.home, 'second/photos').mkdir(parents=True)
    Path(gus.home, 'second/photos/a').write_text('second')
    talk(ben, *printed(talk(gus, 'share', 'second/photos', 'trip'))[0])
    check([Path(ben.home, album, 'a').read_text() for album in ('photos', 'photos (trip)')]
          == ['gus', 'second'], 'ben has both')

    gus.do('create_group', 'a/../b')
    ben.do('join', gus.do('invite', 'a/../b')['line'])
    Path(gus.home, 'second/photos/a').write_text('third')
    gus.do('-c', 'upload_file second/photos a/../b')
    os.mkdir(ben.home + '/photos (a')
    ben.do('-c', 'download_file a/../b photos %s/' % ben.home)
    check(Path(ben.home, 'photos (a_.._b)/a').read_text() == 'third', "a group's name is no path")


def main() -> None:
    with HomeLab() as lab:
        gus, ida = (person(lab, name, 'photos/a') for name in ('gus', 'ida'))
        ben, eve = person(lab, 'ben'), person(lab, 'eve', 'x.jpg', 'y.jpg')
        try:
            join, get = found(gus, 'photos')
            found(ida, 'photos')
            second_friend(gus, ida, join, get)
            second_group(gus, ida)
            taken_names(gus, ida)
            wrapped(gus, ida, ben, Shell(lab, 'late'))
            odd_name(gus, Shell(lab, 'tom'))
            written_down(ben, eve)
            at_the_prompt(gus, eve)
            handing_over(gus, ida, eve)
            same_author(gus, ben)
        finally:
            for host in gus, ida, eve:
                lab.operate(host, 'stop')


run(main)
