#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""What 'remove' takes away, and what it leaves: originals stay unless --delete
says otherwise; the rest comes back with 'undo', also in a later run, and goes on
where it was."""
import os
import subprocess

from clientlib import BUILD, Lab, Staging, check, make_file, run, sha256, wait_for
from limitlib import begin

SIZE = 5 * 1024 * 1024


def wait_shared(client, name):
    wait_for(lambda: (client.transfer(name) or {}).get('state') == 'sharing',
             '%s to be shared' % name)


def originals(lab, giver):
    path = make_file(lab.path('report.bin'), SIZE)
    expected = sha256(path)
    giver.do('upload_file %s club' % path)
    check(giver.transfer('report.bin')['original'], 'the list says: an original')
    giver.do('remove club report.bin')
    check(giver.transfer('report.bin') is None, 'it left the list')
    check(sha256(path) == expected, 'remove keeps an original')
    giver.do('upload_file %s club' % path)
    giver.do('remove club report.bin --delete')
    check(not os.path.exists(path), 'remove --delete deletes it')
    check(not [n for n in os.listdir(lab.dir) if n.startswith('.')],
          'nothing is left beside it')
    giver.do('undo')
    check(sha256(path) == expected, 'undo brings it back')
    wait_shared(giver, 'report.bin')
    check(giver.transfer('report.bin')['original'], 'as what it was')


def copies(taker):
    taker.do('download_file club report.bin')
    path = os.path.join(taker.home, 'report.bin')
    expected = sha256(path)
    taker.do('remove club report.bin')
    check(not os.path.exists(path), 'remove deletes what was downloaded')
    taker.stop()
    taker.start()
    taker.do('undo')
    check(sha256(path) == expected, 'undo brings it back, also in a later run')
    wait_shared(taker, 'report.bin')
    taker.refused('undo', 'not_found')
    # Shared to a second group from where it lies, it is in use.
    taker.do('create_group own')
    taker.do('upload_file %s own' % path)
    taker.do('remove club report.bin')
    check(sha256(path) == expected, 'what another item uses stays')
    taker.do('remove own report.bin')
    check(sha256(path) == expected, 'and is an original there')


def unfinished(lab, giver, taker):
    path = make_file(lab.path('long.bin'), 8 * SIZE, 7)
    giver.do('upload_file %s club 64K' % path)
    giver.do('limit up 256K')
    taker.send('download_file club long.bin')
    part = Staging(taker.home + '/long.bin')
    wait_for(lambda: os.path.exists(part) or taker.has_answer(), 'a beginning')
    taker.kill()
    taker.start()
    row = wait_for(lambda: taker.transfer('long.bin'), 'it to be known')
    taker.do('remove club long.bin')
    check(not os.path.exists(part), 'an unfinished one goes as well')
    giver.do('limit up none')
    taker.do('undo')
    taker.do('download_file club long.bin')
    check(sha256(os.path.join(taker.home, 'long.bin')) == sha256(path),
          'it comes back and goes on (%d pieces were there)' % row['pieces_have'])


def write(path, text, mode='w'):
    os.makedirs(os.path.dirname(path), exist_ok=True)
    with open(path, mode) as file:
        file.write(text)


def holds(path, text):
    if not os.path.exists(path):
        return False
    with open(path) as file:
        return file.read() == text


def own_files(lab, giver, taker):
    """What the user wrote stays, whether or not the change was noticed."""
    def here(name):
        return os.path.join(taker.home, name)

    for name in ('again', 'edited', 'seen', 'longer', 'touched', 'album/a',
                 'album/b', 'moved/a'):
        write(lab.path(name), name.ljust(9))
    for name in ('again', 'edited', 'seen', 'longer', 'touched', 'album', 'moved'):
        giver.do('upload_file %s club' % lab.path(name))
        taker.do('download_file club ' + name)
    os.unlink(here('again'))
    os.rename(here('moved'), here('elsewhere'))
    taker.stop()
    taker.start()
    mine = ('again', 'edited', 'seen', 'album/a', 'moved/a')
    for name in mine:
        write(here(name), 'same size')
    write(here('longer'), 'mine', 'a')
    os.utime(here('touched'), (1, 1))
    taker.refused('verify club seen', 'verify')
    taker.refused('download_file club longer', 'verify')
    taker.refused('verify club longer', 'verify')
    for name in ('again', 'edited', 'seen', 'longer', 'touched', 'moved', 'album'):
        taker.do('remove club ' + name)
    for name in mine:
        check(holds(here(name), 'same size'), name + ' stays')
    check(holds(here('longer'), 'longer   mine'), 'what was appended to stays')
    check(not os.path.exists(here('touched')), 'a new date is no change')
    check(not os.path.exists(here('album/b')), 'the rest of a folder goes')
    taker.do('undo')
    check(holds(here('album/b'), 'album/b  ') and holds(here('album/a'), 'same size'),
          'undo puts the rest back beside the edit')
    os.rename(here('edited'), here('edited.mine'))
    taker.do('download_file club edited')
    taker.do('remove club edited')
    check(not os.path.exists(here('edited')), 'a second download goes')


def advice_of_undo(lab, giver, taker):
    source = make_file(lab.path('film.bin'), SIZE, 9)
    path = os.path.join(taker.home, 'film.bin')
    giver.do('upload_file %s club' % source)
    taker.do('download_file club film.bin')
    taker.do('remove club film.bin')
    giver.do('limit up 1K')
    begin(taker, 'film.bin', group='club')
    check("'forget'" in taker.ask('undo')['error']['message'], 'a new download is in the way')
    taker.do('forget club film.bin')
    giver.do('limit up none')
    make_file(path, 10)
    check(path + ' is in the way' in taker.ask('undo')['error']['message'], 'and then a file')
    os.rename(path, path + '.mine')
    taker.do('undo')
    check(sha256(path) == sha256(source), 'the advice brings the whole copy back')


def refused_undo(lab, giver, taker):
    """A refused undo brings back no file, since p2ptui would have no record of it."""
    os.makedirs(lab.path('pair', 'z'))
    for name in 'a', 'z/b':
        make_file(lab.path('pair', name), 1000, name)
    giver.do('upload_file %s club' % lab.path('pair'))
    taker.do('download_file club pair')
    top = os.path.join(taker.home, 'pair')
    for name, is_link in ('z/b', False), ('z', False), ('z', True):
        taker.do('remove club pair')
        path = os.path.join(top, name)
        os.makedirs(os.path.dirname(path), exist_ok=True)
        if is_link:
            os.symlink(taker.home, path)
        else:
            make_file(path, 10)
        check(path + ' is in the way' in taker.ask('undo')['error']['message'], name + ' is named')
        check(os.listdir(top) == ['z'], 'nothing has come back')
        os.remove(path)
        taker.do('undo')
        check(sorted(os.listdir(top)) == ['a', 'z'], 'now the folder is back')


def one_shot(lab, taker, name, words):
    """People see what became of it."""
    done = subprocess.run(
        [os.path.join(BUILD, 'p2ptui'), '--config', lab.config, '--state-dir',
         taker.state, '-t', '127.0.0.1:%d' % lab.tracker.port, '-l',
         '127.0.0.1:0', '-c', 'remove club ' + name],
        stdout=subprocess.PIPE, stderr=subprocess.PIPE, timeout=120,
        env=dict(os.environ, LC_ALL='C.UTF-8', HOME=taker.home))
    said = done.stderr.decode()
    check(done.returncode == 0 and done.stdout == b'' and words in said,
          'it says what became of it: ' + said.strip())


def main():
    with Lab() as lab:
        giver = lab.member('giver', 'club')
        taker = lab.member('taker', 'club', giver)
        originals(lab, giver)
        copies(taker)
        unfinished(lab, giver, taker)
        own_files(lab, giver, taker)
        advice_of_undo(lab, giver, taker)
        refused_undo(lab, giver, taker)
        taker.stop()
        one_shot(lab, taker, 'long.bin', "'undo'")
        one_shot(lab, taker, 'album', 'stays: ' + os.path.join(taker.home, 'album/a'))


run(main)
