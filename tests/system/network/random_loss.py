#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Under random loss a TCP sender changes to BBR. Where the kernel refuses, `why` says so."""
import copy

import netlab
from clientlib import Client, Failure, Lab, check, make_file, run, wait_for


def download(giver: Client, taker: Client, name: str) -> Client:
    giver.do('upload_file %s lab' % make_file(giver.lab.path(name), 200 << 20, name))
    shell = copy.copy(taker)
    shell.start()
    shell.send('download_file lab ' + name)
    wait_for(lambda: taker.transfer(name), 'its row')
    return shell


def main() -> None:
    with netlab.Net() as net, Lab(net.host('t')) as lab:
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
        wait_for(lambda: 'modprobe tcp_bbr' in cid.do('why lab c')['reason'], 'hers to advise')
        check(bob.do('why lab a')['cause'] != 'packet_loss', 'with BBR, loss is not the limit')
        for shell in shells:
            shell.kill()


run(main)
