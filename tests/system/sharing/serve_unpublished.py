#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A served file that was unpublished stays so until it leaves the directory, or is shared."""
import itertools
from pathlib import Path

from backloglib import run_parts
from clientlib import Client, Lab, check, run, wait_for
from linklib import write
from placelib import listed
from publishlib import contents
from statuslib import restart, shell

NUMBERS = itertools.count()


def serve(lab: Lab, anna: Client) -> Path:
    top = Path(lab.path('top'))
    for name in 'menu', 'office/rota', 'office/pay':
        write(top / name, name)
    anna.do('serve %s club' % top)
    return top


def has_pay(top: Path, anna: Client) -> bool:
    """After the changes so far have been published."""
    name = write(top / ('new%d' % next(NUMBERS)), 'new').name
    wait_for(lambda: name in listed(anna), 'a later file')
    anna.do('serve %s club' % top)
    return any('pay' in name for name in listed(anna))


def stays(lab: Lab, anna: Client, bob: Client) -> None:
    top = serve(lab, anna)
    anna.do('unpublish club office--pay')
    restart(anna)
    check(not has_pay(top, anna), 'a restart does not bring it back')
    write(top / '.saving', 'edited').replace(top / 'office/pay')
    check(not has_pay(top, anna), 'nor does an edit')
    (top / 'office').rename(top / 'staff')
    check(not has_pay(top, anna) and 'staff--rota' in listed(anna), 'nor a rename of its parent')
    (top / 'staff').rename(top / '.staff')
    check(not has_pay(top, anna), 'its parent may be hidden')
    (top / '.staff').rename(top / 'staff')
    check(not has_pay(top, anna), 'and come back')
    anna.stop()
    write((top / 'staff').rename(top / 'team') / 'pay', 'edited again')
    anna.start()
    check(not has_pay(top, anna), 'nor both, while p2ptui is off')
    anna.do('upload_file %s/team club' % top)
    check(set(contents(anna, 'team')) == {'rota'}, 'nor sharing its parent')
    anna.do('unpublish club team')
    anna.do('upload_file %s/team/pay club' % top)
    check('team--pay' in listed(anna) and 'pay' not in listed(anna), 'share uses its served name')
    restart(anna)
    write(top / 'team/pay', 'x')
    wait_for(lambda: listed(bob).get('team--pay', {}).get('size') == 1, 'its next edit')


def leaves(lab: Lab, anna: Client, bob: Client) -> None:
    top = serve(lab, anna)
    (top / '.hidden').mkdir()
    anna.do('unpublish club office--pay')
    away = (top / 'office/pay').rename(lab.path('pay'))
    check(not has_pay(top, anna), 'it has left')
    away.rename(top / 'office/pay')
    check(has_pay(top, anna), 'and is served when it comes back')


def parent_replaced(lab: Lab, anna: Client, bob: Client) -> None:
    top = serve(lab, anna)
    anna.do('unpublish club office--pay')
    (top / 'office').rename(top / '.office')
    write(top / 'office/rota', 'new rota')
    check(not has_pay(top, anna) and not has_pay(top, anna), 'a new directory has the old name')
    write(top / 'office/pay', 'another pay')
    has_pay(top, anna)
    (top / '.office').rename(top / 'old')
    has_pay(top, anna)
    check('old--rota' in listed(anna) and 'old--pay' not in listed(anna), 'it is not forgotten')


def among_others(lab: Lab, anna: Client, bob: Client) -> None:
    top = serve(lab, anna)
    anna.do('unpublish club office--pay')
    done = shell(anna, 'p2ptui share %s/office/* club' % top)
    check('it was unpublished' in done.stderr and not has_pay(top, anna),
          'a wildcard does not bring it back')


def by_admin(lab: Lab, anna: Client, bob: Client) -> None:
    top = serve(lab, bob)
    anna.do('unpublish club office--pay')
    wait_for(lambda: not bob.transfer('office--pay'), 'Bob to hear of it')
    bob.stop()
    anna.do('unpublish club menu')
    bob.start()
    check(not has_pay(top, bob) and 'menu' not in listed(bob), "an admin's withdrawal lasts too")
    write(top / 'menu', 'edited')
    check(not has_pay(top, bob) and 'menu' not in listed(bob), 'also if its server was off')
    bob.do('upload_file %s/menu club' % top)
    check('menu' in listed(bob), 'until he shares it')


run(lambda: run_parts(leaves, parent_replaced, among_others, by_admin, stays))
