#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""`follow --once --into` excuses deleted files but misses no new one, and an archive that is
still empty does not lose its item to a job."""
import os
import shutil

from backloglib import run_parts
from clientlib import Client, Lab, check, run, wait_for
from placelib import fill, listed, tree


def emptied_directory(lab: Lab, anna: Client, bob: Client) -> None:
    data = lab.path('data')
    once = 'follow club --once --into ' + data
    anna.do('serve %s club' % fill(lab.path('served'), {'one': 20, 'two': 21}))
    wait_for(lambda: len(listed(bob)) == 2, 'the served files')
    bob.do(once)
    os.remove(data + '/one')
    bob.do(once)
    os.remove(data + '/two')
    bob.do(once)
    check(not tree(data), 'processed files stay away')
    bob.do('follow club one --once --into ' + data)
    fill(lab.path('served'), {'three': 22})
    wait_for(lambda: len(listed(bob)) == 3, 'a new file')
    bob.do(once)
    check(set(tree(data)) == {'three'}, 'only the new file arrives')
    shutil.rmtree(data)
    bob.do(once)
    check(tree(data) == tree(lab.path('served')), 'a deleted directory is filled again')


def emptied_folder(lab: Lab, anna: Client, bob: Client) -> None:
    once = 'follow club --once --into ' + lab.path('data')
    anna.do('upload_file %s club' % fill(lab.path('set'), {'a.csv': 10}))
    wait_for(lambda: 'set' in listed(bob), 'the folder')
    bob.do(once)
    os.remove(lab.path('data/set/a.csv'))
    bob.do(once)
    anna.do('upload_file %s club' % fill(lab.path('set'), {'b.csv': 11}))
    check('were deleted' in bob.refused(once, 'io'), 'a new file is not missed in silence')
    bob.do('download_file club set %s/' % lab.path('data'))
    bob.do(once)
    check(set(tree(lab.path('data'))) == {'set/a.csv', 'set/b.csv'}, 'get restores it')


def empty_archive(lab: Lab, anna: Client, bob: Client) -> None:
    source, archive, job = lab.path('set'), lab.path('archive'), lab.path('job')
    anna.do('upload_file %s club' % fill(source, {'a.csv': 10}))
    wait_for(lambda: 'set' in listed(bob), 'the folder')
    bob.do("follow club --only '*.jpg' --into " + archive)
    wait_for(lambda: bob.do('follows')[0]['pending'] == 0, 'the rule to skip the folder')
    bob.do('download_file club set %s/' % job)
    anna.do('upload_file %s club' % fill(source, {'b.jpg': 11}))
    wait_for(lambda: set(tree(archive)) == {'set/b.jpg'}, "the rule's own copy")
    check(set(tree(job)) == {'set/a.csv'}, 'the job is left alone')


run(lambda: run_parts(emptied_directory, emptied_folder, empty_archive))
