#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""An archive that is still empty does not lose its item to a job."""
from backloglib import run_parts
from clientlib import Client, Lab, check, run, wait_for
from placelib import fill, listed, tree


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


run(lambda: run_parts(empty_archive))
