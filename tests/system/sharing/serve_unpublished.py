#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A served file that was unpublished stays so until it leaves the directory, or is shared."""
import itertools
import shutil
import signal
import sys
from pathlib import Path

from backloglib import run_parts
from clientlib import Client, Lab, check, freeze, run, wait_for
from linklib import write
from placelib import listed
from profilelib import change, rows
from publishlib import contents
from statuslib import entries, restart, shell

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


def never_sampled(lab: Lab, anna: Client, bob: Client) -> None:
    """As after an upgrade, or if the files leave right after `unpublish`."""
    top = serve(lab, anna)
    for name in 'office--pay', 'menu':
        anna.do('unpublish club ' + name)
    has_pay(top, anna)
    anna.stop()
    check(change(anna, "DELETE FROM meta WHERE CAST(key AS TEXT) LIKE 'unlisted in %'") > 0,
          'the samples')
    (top / 'office').rename(top / '.office')
    away = (top / 'menu').rename(lab.path('menu'))
    anna.start()
    has_pay(top, anna)
    (top / '.office').rename(top / 'old')
    away.rename(top / 'menu')
    check(not has_pay(top, anna), 'a file that left with its parent is known by size and date')
    check('menu' in listed(anna), 'one that left alone is served again')


def namesakes(lab: Lab, anna: Client, bob: Client) -> None:
    top = Path(lab.path('top'))
    for name, text in ('a', 'public'), ('b', 'private'), ('c', 'edited'):
        write(top / 'd1' / name / 'f', text)
    anna.do('serve %s club' % top)
    anna.do('unpublish club d1--b--f')
    write(top / 'd1/b/f', 'edited')
    anna.do('serve %s club' % top)
    anna.stop()
    (top / 'd1').rename(top / 'd9')
    write(top / 'd9/b/.saving', 'edited again').replace(top / 'd9/b/f')
    anna.start()
    anna.do('serve %s club' % top)
    check(set(listed(anna)) == {'d9--a--f', 'd9--c--f'}, 'published content moves freely')
    (top / 'd9/b').rename(top / '.b')
    anna.do('serve %s club' % top)
    write(top / 'later/f', 'later')
    anna.do('serve %s club' % top)
    check('later--f' in listed(anna), 'a missing file does not hold back a later one')
    (top / '.b').rename(top / 'back')
    anna.do('serve %s club' % top)
    check('back--f' not in listed(anna), 'but it is recognized when it returns')


def copied(lab: Lab, anna: Client, bob: Client) -> None:
    top = serve(lab, anna)
    anna.do('unpublish club office--pay')
    anna.do('serve %s club' % top)
    shutil.copytree(top / 'office', top / 'copy', copy_function=shutil.copy)
    check(not has_pay(top, anna) and 'copy--rota' in listed(anna), 'a copy of its parent')
    note, = entries(anna, 'unpublished', 'moved_private')
    check(str(top / 'copy/pay') in note['message'], 'status names the copy')
    done = shell(anna, 'p2ptui ' + note['command'])
    check(done.returncode == 0, 'its command works: ' + done.stderr)
    anna.do('serve %s club' % top)
    check({name for name in listed(anna) if 'pay' in name} == {'copy--pay'}
          and not entries(anna, 'unpublished'), 'and publishes only that file')
    (top / 'office').rename(top / 'staff')
    anna.do('serve %s club' % top)
    check('staff--pay' not in listed(anna), 'the original stays private')


def copied_while_hidden(lab: Lab, anna: Client, bob: Client) -> None:
    top = serve(lab, anna)
    anna.do('unpublish club office--pay')
    anna.do('serve %s club' % top)
    (top / 'office').rename(top / '.office')
    check(not has_pay(top, anna), 'its parent is hidden')
    shutil.copytree(top / '.office', top / 'copy', copy_function=shutil.copy)
    check(not has_pay(top, anna) and 'copy--rota' in listed(anna), 'and is copied back')


def copied_into_folder(lab: Lab, anna: Client, bob: Client) -> None:
    top, folder = serve(lab, anna), Path(lab.path('folder'))
    anna.do('unpublish club office--pay')
    anna.do('serve %s club' % top)
    shutil.copytree(top / 'office', folder, copy_function=shutil.copy)
    anna.do('upload_file %s club' % folder)
    check(set(contents(anna, 'folder')) == {'rota'}, 'a shared copy of its parent')
    note, = entries(anna, 'unpublished', 'moved_private')
    check("'!/pay'" in note['message'], 'status gives a line')
    write(folder / '.p2pignore', '!/pay\n')
    anna.do('upload_file %s club' % folder)
    check('pay' in contents(anna, 'folder'), 'which publishes it')


def renamed(lab: Lab, anna: Client, bob: Client) -> None:
    top = serve(lab, anna)
    anna.do('unpublish club office--pay')
    (top / 'office/pay').rename(top / 'office/pay2')
    check(not has_pay(top, anna), 'the file itself may be renamed')
    (top / 'office').rename(top / 'staff')
    (top / 'office').symlink_to('staff')
    write(top / 'staff/.saving', 'edited').replace(top / 'staff/pay2')
    check(not has_pay(top, anna), 'a link may take the place of its parent')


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


def moved_while_off(lab: Lab, anna: Client, bob: Client) -> None:
    """The server learns of the withdrawals only after the files have moved."""
    top = serve(lab, bob)

    def served() -> set[str]:
        bob.start()
        bob.do('serve %s club' % top)
        bob.stop()
        return set(listed(anna))

    for name in 'shop/till', 'shop/key', 'plan':
        write(top / name, name)
    bob.do('serve %s club' % top)
    bob.stop()
    for name in 'office--pay', 'menu':
        anna.do('unpublish club ' + name)
    write((top / 'office').rename(top / 'staff') / 'pay', 'edited')
    (top / 'menu').rename(top / 'dinner')
    check(served() == {'staff--rota', 'shop--till', 'shop--key', 'plan'},
          'its parent or the file itself has moved')
    anna.do('unpublish club shop--key')
    (top / 'shop').rename(top / 'old')
    write(top / 'shop/key', 'another one')
    check(served() == {'staff--rota', 'old--till', 'plan'}, 'another file has taken its path')


def copied_while_off(lab: Lab, anna: Client, bob: Client) -> None:
    """The original stays in place, so only the tracker can tell that it was unpublished."""
    top = serve(lab, bob)
    bob.stop()
    anna.do('unpublish club office--pay')
    shutil.copytree(top / 'office', top / 'copy', copy_function=shutil.copy)
    bob.start()
    check(not has_pay(top, bob) and 'copy--rota' in listed(anna), 'a copy of its parent')


def changed_offline(lab: Lab, anna: Client, bob: Client) -> None:
    """Files are copied and moved before their server can reach the tracker again."""
    def expect_private(marker: str) -> None:
        write(top / marker, 'a namesake of ' + marker)
        wait_for(lambda: bob.transfer(marker.replace('/', '--')), 'the offline share of ' + marker)
        reply = bob.ask('serve %s club' % top)
        check(not any(map(bob.transfer, ('copy--pay', 'edited--pay', 'old--key', 'renamed'))),
              'no form of an unpublished file is shared')
        check(not reply['ok'] and 'tracker' in reply['error']['message'], 'serve says why')

    top = serve(lab, bob)
    for name in 'shop/key', 'shop/till', 'plan':
        write(top / name, name)
    shutil.copytree(top / 'office', top / 'earlier', copy_function=shutil.copy)
    bob.do('serve %s club' % top)
    bob.stop()
    for name in 'office--pay', 'shop--key', 'plan':
        anna.do('unpublish club ' + name)
    lab.tracker.stop()
    shutil.copytree(top / 'office', top / 'edited', copy_function=shutil.copy)
    write(top / 'edited/pay', 'edited after the copy')
    write((top / 'shop').rename(top / 'old') / 'key', 'edited after the move')
    bob.start()
    expect_private('monday/menu')
    shutil.copytree(top / 'office', top / 'copy', copy_function=shutil.copy)
    (top / 'plan').rename(top / 'renamed')
    expect_private('tuesday/menu')
    lab.tracker.start()
    public = {'menu', 'office--rota', 'earlier--pay', 'earlier--rota', 'copy--rota',
              'edited--rota', 'old--till', 'monday--menu', 'tuesday--menu'}
    wait_for(lambda: set(listed(bob)) == public, 'the other files once the tracker is back')


def own_withdrawal(lab: Lab, anna: Client, bob: Client) -> None:
    """The server withdraws the old name of a renamed file, and misses the answer."""
    top = serve(lab, bob)
    freeze(lab.tracker.process)
    try:
        (top / 'menu').rename(top / 'dinner')
        wait_for(lambda: any(key.startswith(b'withdrawing ') for key in rows(bob, 'meta')),
                 'the withdrawal to start')
        bob.kill()
    finally:
        lab.tracker.process.send_signal(signal.SIGCONT)
    anna.ask('unpublish club menu')  # in case the tracker has dropped the request
    bob.start()
    bob.do('serve %s club' % top)
    check('dinner' in listed(anna), 'its own withdrawal holds nothing back')


PARTS = {part.__name__: part for part in (
    namesakes, copied, copied_while_hidden, copied_into_folder, renamed, leaves, parent_replaced,
    among_others, by_admin, moved_while_off, copied_while_off, changed_offline, own_withdrawal,
    stays, never_sampled)}
run(lambda: run_parts(*(PARTS[name] for name in sys.argv[1:] or PARTS)))
