#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Under random loss a TCP sender changes to BBR. Where the kernel refuses, `why` says so."""
import copy
import os
import re
import subprocess
from pathlib import Path

import netlab
from clientlib import Client, Failure, Lab, check, make_file, run, wait_for


def download(giver: Client, taker: Client, name: str) -> Client:
    giver.do('upload_file %s lab' % make_file(giver.lab.path(name), 200 << 20, name))
    shell = copy.copy(taker)
    shell.start()
    shell.send('download_file lab ' + name)
    wait_for(lambda: taker.transfer(name), 'its row')
    return shell


def follow_advice(lab: Lab, reason: str) -> None:
    """With a stand-in for modprobe, and for /etc."""
    command = re.search("'(modprobe .*)'", reason)[1].replace('/etc/', './')
    os.mkdir(lab.path('modules-load.d'))
    loaded = subprocess.check_output(['sh', '-c', 'modprobe() { echo "$@"; }; ' + command],
                                     cwd=lab.dir, text=True)
    stored, = Path(lab.path('modules-load.d')).glob('*.conf')
    check(loaded == stored.read_text() == 'tcp_bbr\n', 'the advice loads BBR now and at each boot')


def main() -> None:
    with netlab.Net() as net, Lab(net.host('t')) as lab:
        net.keep_delays_steady()
        free, locked = (net.host(name, delay=20, loss=0.5, up=20000).without_ipv6()
                        for name in ('free', 'locked'))
        try:
            free.use_congestion('bbr')
        except Failure:
            netlab.skip('this kernel does not offer BBR')
        free.use_congestion('cubic')
        for route in locked.run('ip', 'route').splitlines():
            locked.ip('route', 'replace', *route.split(), 'congctl', 'lock', 'cubic')
        ann = lab.member('ann', 'lab', host=free)
        cid = lab.member('cid', 'lab', ann, host=locked)
        bob = lab.member('bob', 'lab', ann, host=net.host('b').without_ipv6())
        shells = [download(ann, bob, 'a'), download(cid, bob, 'c')]
        wait_for(lambda: 'bbr' in free.run('ss', '-Htni', 'state', 'established'), 'BBR')
        wait_for(lambda: bob.do('why lab c')['cause'] == 'packet_loss', 'his why to name the loss')
        reason = wait_for(lambda: 'modprobe' in (text := cid.do('why lab c')['reason']) and text,
                          'hers to advise')
        follow_advice(lab, reason)
        check(bob.do('why lab a')['cause'] != 'packet_loss', 'with BBR, loss is not the limit')
        for shell in shells:
            shell.kill()


run(main)
