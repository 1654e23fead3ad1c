#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""What a revert takes, and from where. "full": also a lone liar, and 100,000 files."""
import os
import subprocess
import sys
from pathlib import Path

from clientlib import BUILD, Client, Lab, check, run, wait_for
from revertlib import dated, publish, write
from samplelib import preload

IS_FULL = sys.argv[1:] == ['full']
PHOTO = 3000000


class TappedHost:
    def __init__(self, lab: Lab) -> None:
        self.prefix = [
            'env', 'TLSTAP=' + lab.path('sent'),
            'LD_PRELOAD=%s %s' % (preload(lab, 'tlstap'), os.environ.get('LD_PRELOAD', '')),
            'ASAN_OPTIONS=%s:verify_asan_link_order=0' % os.environ.get('ASAN_OPTIONS', '')]


def edit_in_trash(lab: Lab, alice: Client, bob: Client) -> None:
    top = lab.path('edited')
    write(top, 'file', 1)
    first = publish(alice, top, [bob])
    write(top, 'file', 2)
    second, good = publish(alice, top, [bob]), dated(top)
    write(top, 'file', 3)
    alice.do('revert family edited ' + first)
    alice.do('revert family edited ' + second)
    check(dated(top) == good, 'an edit of the same size in her trash does not hide the holders')


def unpublished_damage(lab: Lab, alice: Client, bob: Client) -> None:
    top = lab.path('damaged')
    for name in 'wanted', 'deleted', 'encrypted':
        write(top, name, 1)
    line, good = 'revert family damaged ' + publish(alice, top, [bob]), dated(top)
    os.remove(top + '/wanted')
    os.remove(top + '/deleted')
    write(top, 'encrypted', 2)
    for named, other in ('wanted', 'deleted'), ('deleted', 'encrypted'):
        line += ' --only ' + named
        check(other in alice.refused(line, 'invalid'), '--only does not publish what is ' + other)
    said = subprocess.check_output(
        [BUILD + '/p2ptui', '--config', lab.config, '--state-dir', alice.state,
         '-c', line + ' --only encrypted'], stderr=subprocess.STDOUT, text=True)
    check(dated(top) == good and 'Restored as' in said, 'files that came back are told as that')


def liar(lab: Lab, alice: Client, bob: Client, carl: Client) -> None:
    top, sent = lab.path('forged'), Path(lab.path('sent'))
    write(top, 'kept', 1)
    Path(top, 'photo').write_bytes(b'genuine!'.ljust(1000) * 3000)
    line, good = 'revert family forged ' + publish(alice, top, [carl, bob]), dated(top)
    os.remove(top + '/photo')
    publish(alice, top, [bob, carl])
    sent.write_bytes(b'')
    carl.do('limit up 20K')
    alice.send(line)
    wait_for(lambda: b'Genuine!' in sent.read_bytes(), 'forged blocks')
    carl.do('limit up off')
    check(alice.answer()['ok'] and dated(top) == good, 'forged blocks are replaced by true ones')
    if IS_FULL:
        os.remove(top + '/photo')
        publish(alice, top, [bob])
        before = dated(top)
        carl.stop()
        sent.write_bytes(b'')
        check('photo' in alice.refused(line, 'not_found') and b'Genuine!' in sent.read_bytes()
              and dated(top) == before, 'with the liar alone nothing changes')
        check(alice.do('versions family forged')[0]['removed'] == 1, 'and nothing is published')


def one_photo(lab: Lab, alice: Client, bob: Client) -> None:
    top, sent = lab.path('large'), Path(lab.path('sent'))
    for number in range(99999):
        write(top, '%d/%d' % divmod(number, 1000), number, 64)
    write(top, 'photo', 1, PHOTO)
    photo = Path(top, 'photo').read_bytes()
    first = alice.do('upload_file %s family' % top, 3600)[0]['hash']
    bob.do('download_file family large', 3600)
    os.remove(top + '/photo')
    publish(alice, top, [bob])
    sent.write_bytes(b'')
    alice.do('revert family large ' + first, 3600)
    size = sent.stat().st_size
    check(Path(top, 'photo').read_bytes() == photo and PHOTO < size < PHOTO + 500000,
          'for one photo of %d bytes among 100,000 files the holder sends %d' % (PHOTO, size))


def main() -> None:
    with Lab() as lab:
        alice = lab.member('alice', 'family')
        bob = lab.member('bob', 'family', alice, ['-l', '127.0.0.1:0'], TappedHost(lab))
        unpublished_damage(lab, alice, bob)
        edit_in_trash(lab, alice, bob)
        if IS_FULL:
            one_photo(lab, alice, bob)
        liar(lab, alice, bob, lab.member('carl', 'family', alice))


run(main)
