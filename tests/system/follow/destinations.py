#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""After status 0 of `get DEST` or `follow --once --into`, the data is there, and no copy elsewhere
has changed."""
import os
import re
import shutil
import subprocess
from pathlib import Path

from backloglib import run_parts
from clientlib import BUILD, DEADLINE, Client, Lab, check, run, wait_for
from keeplib import arrives
from placelib import fill, listed, tree
from statuslib import script

DATASET = {'a.csv': 10, 'b.json': 11, 'raw/c.csv': 12}


def publish(lab: Lab, anna: Client, bob: Client, sizes: dict[str, int], name: str = 'set') -> str:
    version = anna.do('upload_file %s club' % fill(lab.path('source', name), sizes))[0]['hash']
    wait_for(lambda: listed(bob).get(name, {}).get('hash') == version, 'the version')
    return version


def once(member: Client, into: str, options: str = '') -> dict:
    member.do('follow club --once --into %s %s' % (into, options))
    return tree(into)


def beside_an_archive(lab: Lab, anna: Client, bob: Client) -> None:
    source, archive, job = lab.path('source'), lab.path('archive'), lab.path('job')
    bob.do("follow club --exclude '*.tmp' --into " + archive)
    arrives(bob, publish(lab, anna, bob, DATASET))
    check(set(once(bob, job, "--only '*.csv' --keep")) == {'set/a.csv', 'set/raw/c.csv'},
          'the job gets its own selection')
    before = tree(job)
    os.remove(source + '/set/a.csv')
    arrives(bob, publish(lab, anna, bob, {'b.json': 20, 'd.csv': 13}))
    check(tree(archive) == tree(source) and tree(job) == before,
          "the archive has neither the job's selection nor its --keep, and the job is left alone")
    check(set(once(bob, job, "--only '*.csv'")) == {*before, 'set/d.csv'}, 'the job is updated')
    check('set/b.json' in once(bob, job, "--only '*.json'"), 'another selection gets its files')
    bob.do('limit down 1K')
    version = publish(lab, anna, bob, {'large.bin': 300000})
    bob.send('follow club --once --into ' + lab.path('racing'))
    check(subprocess.call(program(bob) + ['limit', 'down', 'none']) == 0, 'the limit ends')
    check(bob.answer()['ok'] and tree(lab.path('racing')) == tree(source), 'both download at once')
    arrives(bob, version)
    check(tree(archive) == tree(source), 'the archive is complete too')


def emptied_job(lab: Lab, anna: Client, bob: Client) -> None:
    source = lab.path('source')
    publish(lab, anna, bob, DATASET)
    current, outdated = lab.path('current'), lab.path('outdated')
    for job in current, outdated:
        once(bob, job, '--only a.csv')
    os.remove(source + '/set/a.csv')
    publish(lab, anna, bob, {'d.csv': 13})
    for job in current, outdated:
        bob.refused('follow club --once --only a.csv --into ' + job, 'not_found')
        check(not tree(job), 'the job has no file left')
    bob.do('download_file club set %s/' % current)
    check(tree(current) == tree(source), 'get fills the empty copy')
    publish(lab, anna, bob, {'e.csv': 14})
    bob.do('download_file club set %s/' % outdated)
    check(tree(outdated) == tree(source), 'also with a new version')


def job_first(lab: Lab, anna: Client, bob: Client) -> None:
    source, archive, job = lab.path('source'), lab.path('archive'), lab.path('job')
    publish(lab, anna, bob, DATASET)
    publish(lab, anna, bob, {'look.csv': 20, 'other': 21}, 'small')
    publish(lab, anna, bob, {'gone.csv': 22}, 'cleaned')
    anna.do('upload_file %s/one.csv club' % fill(source, {'one.csv': 23}))
    wait_for(lambda: 'one.csv' in listed(bob), 'the single file')
    once(bob, lab.path('look'), 'small --only look.csv')
    once(bob, job, "--only '*.csv'")
    shutil.rmtree(job + '/cleaned')
    before = tree(job)
    bob.do('follow club --keep --into ' + archive)
    wait_for(lambda: tree(archive) == tree(source), "the rule's own, whole copies")
    os.remove(source + '/set/a.csv')
    arrives(bob, publish(lab, anna, bob, {'d.csv': 13}))
    check('set/d.csv' in tree(archive) and tree(job) == before and
          set(tree(lab.path('look'))) == {'small/look.csv'}, 'the rule leaves the jobs alone')
    check(once(bob, job, "--only '*.csv'") ==
          {path: root for path, root in tree(source).items() if path.endswith('.csv')},
          "the job's own command updates it, without the rule's --keep")


def job_running(lab: Lab, anna: Client, bob: Client) -> None:
    source, archive, job = lab.path('source'), lab.path('archive'), lab.path('job')
    publish(lab, anna, bob, {'large.csv': 300000, 'b.json': 11})
    bob.do('limit down 1K')
    bob.send("follow club --once --only '*.csv' --into " + job)
    wait_for(lambda: list(Path(job).glob('set*')), 'the start of the job')
    for words in ['follow', 'club', '--into', archive], ['limit', 'down', 'none']:
        check(subprocess.call(program(bob) + words) == 0, words[0])
    check(bob.answer()['ok'], 'a new rule does not fail a running job')
    wait_for(lambda: tree(archive) == tree(source), "the rule's own copy")
    check(set(tree(job)) == {'set/large.csv'}, 'the job keeps its selection')


def small_job(lab: Lab, anna: Client, bob: Client) -> None:
    source, archive = lab.path('source'), lab.path('archive')
    publish(lab, anna, bob, {'large.bin': 3000000, 'y.csv': 10, 'z.json': 11})
    bob.do('limit down 10K')
    bob.do('download_file club set %s/ --only y.csv' % archive)
    bob.do('follow club --only large.bin --only y.csv --into ' + archive)
    wait_for(lambda: bob.transfer('set')['state'] == 'loading', 'the start of the archive')
    check(set(once(bob, lab.path('job'), '--only z.json')) == {'set/z.json'}, '--once goes first')
    shutil.rmtree(lab.path('job'))
    bob.do('download_file club set %s/ --only z.json' % lab.path('look'))
    check('must first finish' not in bob.log(), 'so does get')
    bob.do('limit down none')
    wait_for(lambda: tree(archive).get('set/large.bin') == tree(source)['set/large.bin'],
             'the rest of the archive')


def skipped_by_the_rule(lab: Lab, anna: Client, bob: Client) -> None:
    archive = lab.path('archive')
    bob.do('follow club --max 1 --into ' + archive)
    publish(lab, anna, bob, DATASET)
    check(set(once(bob, lab.path('job'), '--only a.csv')) == {'set/a.csv'}, 'no --max is inherited')
    bob.do('follow club --max 1M')
    wait_for(lambda: tree(archive) == tree(lab.path('source')), "the rule's own, whole copy")


def foreign_selection(lab: Lab, anna: Client, bob: Client) -> None:
    whole, part, look = (lab.path(name) for name in ('whole', 'part', 'look'))
    publish(lab, anna, bob, DATASET)
    for into, options in (whole, ''), (part, "--only '*.csv'"), (look, '--only a.csv'):
        bob.do('download_file club set %s/ %s' % (into, options))
    once(bob, whole, "--only '*.csv'")
    check('leaves out 1 file' in bob.refused("follow club --once --only '*.json' --into " + part,
                                             'io'), 'a file that the copy does not select')
    publish(lab, anna, bob, {'d.json': 13, 'e.csv': 14})
    check(once(bob, whole, "--only '*.csv'") == tree(lab.path('source')), 'a whole copy stays so')
    bob.refused('follow club --once --into ' + part, 'io')
    check(set(tree(part)) == {'set/a.csv', 'set/raw/c.csv', 'set/e.csv'}, 'so does a part')
    check(once(bob, look) == tree(lab.path('source')), 'one file was only a look')


def renamed(lab: Lab, anna: Client, bob: Client) -> None:
    home, job = lab.path('home'), lab.path('job')
    publish(lab, anna, bob, DATASET)
    for into in home, job:
        once(bob, into, '--only raw')
    os.rename(lab.path('source/set/raw'), lab.path('source/set/old'))
    publish(lab, anna, bob, {})
    for into in home, job, job:
        bob.refused('follow club --once --only raw --into ' + into, 'not_found')
    check(set(once(bob, job, '--only old')) == {'set/old/c.csv'},
          'the new name ends the failure, whatever other copies have')


def saved_under_another_name(lab: Lab, anna: Client, bob: Client) -> None:
    into = Path(lab.path('data'))
    into.mkdir()
    names = {'minutes.txt': 'minutes (March).txt', 'a--b.txt': 'a--b.old'}
    for month in 'March', 'April':
        for name, saved in names.items():
            source = Path(lab.path(name))
            source.write_text('%s of %s' % (name, month))
            version = anna.do('upload_file %s club' % source)[0]['hash']
            wait_for(lambda n=name, v=version: listed(bob).get(n, {}).get('hash') == v, name)
            if month == 'March':
                bob.do('get club %s "%s"' % (name, into / saved))
    once(bob, str(into))
    for name, saved in names.items():
        check((into / saved).read_text().endswith('March'), '%s stays as it was' % saved)
        check((into / name).read_text().endswith('April'), '%s is the newest' % name)


def cleaned(lab: Lab, anna: Client, bob: Client) -> None:
    source, data = lab.path('source'), lab.path('data')
    publish(lab, anna, bob, DATASET)
    served = fill(lab.path('served'), {'one': 20, 'two': 21, 'run/1': 22, 'run/2': 23})
    anna.do('serve %s club' % served)
    wait_for(lambda: len(listed(bob)) == 5, 'the served files')
    everything = {**tree(source), **tree(served)}
    bob.do('download_file club run--1 %s/' % lab.path('look'))
    bob.do('download_file club two')
    bob.do('remove club two')
    check(once(bob, data) == everything, 'files that lie, or were removed, elsewhere come too')
    for name in 'one', 'run/1', 'set/a.csv':
        os.remove(data + '/' + name)
    check(len(once(bob, data)) == len(everything) - 3, 'deleted files are excused')
    for name in 'run', 'set':
        shutil.rmtree(data + '/' + name)
    check(set(everything) - set(once(bob, data)) == {'one'}, 'deleted directories are filled')
    shutil.rmtree(data)
    check(once(bob, data) == everything, 'so is the whole directory')
    bob.do('remove club two')
    check('two' not in once(bob, data), 'a file that was removed here stays so')
    shutil.rmtree(data)
    if subprocess.check_output(['stat', '-c', '%W', source]).strip() != b'0':
        os.makedirs(data + '/set')
        once(bob, data, 'one')
    check(once(bob, data) == everything, 'also if the directory was made again')
    os.symlink(data, lab.path('link'))
    copies = len(bob.do('downloads --all'))
    once(bob, lab.path('link'))
    check(len(bob.do('downloads --all')) == copies, 'a link leads to the same copies')
    check(once(anna, lab.path('own')) == everything, 'the author gets her own files too')


def swapped(lab: Lab, anna: Client, bob: Client) -> None:
    source, current = lab.path('source'), lab.path('current')
    first, second = lab.path('first'), lab.path('second')
    for path in first, second:
        os.makedirs(path)
    publish(lab, anna, bob, DATASET)
    anna.do('upload_file %s/one club' % fill(source, {'one': 20}))
    wait_for(lambda: 'one' in listed(bob), 'the single file')
    os.symlink(first, current)
    everything = once(bob, current)
    os.remove(current)
    os.symlink(second, current)
    check('one' in everything and once(bob, current) == everything,
          'an older directory that the link now leads to is filled')
    os.remove(second + '/one')
    check('one' not in once(bob, current), 'a file that is deleted there is excused')


def dotted(lab: Lab, anna: Client, bob: Client) -> None:
    archive = lab.path('archive')
    os.makedirs(archive)
    bob.do('follow club --into %s/.' % archive)
    arrives(bob, publish(lab, anna, bob, DATASET))
    before = tree(archive)
    os.remove(lab.path('source/set/a.csv'))
    shutil.rmtree(lab.path('source/set/raw'))
    arrives(bob, publish(lab, anna, bob, {}))
    for name in 'a.csv', 'raw/.':
        bob.do('restore %s/set/%s' % (archive, name))
    check(tree(archive) == before, 'restore takes the path without the dot')


def get_elsewhere(lab: Lab, anna: Client, bob: Client) -> None:
    archive, scratch = lab.path('archive', 'set'), lab.path('scratch', 'set')
    bob.do('follow club --into ' + lab.path('archive'))
    arrives(bob, publish(lab, anna, bob, DATASET))
    fill(archive, {'a.csv': 30})
    bob.do('download_file club set %s/' % lab.path('scratch'))
    publish(lab, anna, bob, {'new': 13})
    wait_for(lambda: 'new' in tree(archive), 'the update of the edited archive')
    wait_for(lambda: not list(Path(archive).parent.glob('*.part')), 'the end of that update')
    check(set(tree(scratch)) == set(DATASET), 'the rule leaves the new copy alone')
    shutil.rmtree(lab.path('archive'))
    bob.do('download_file club set %s/' % lab.path('job'))
    check(bob.transfer('set')['path'] == archive, 'even a deleted archive stays the main copy')


def restored_outside(lab: Lab, anna: Client, bob: Client) -> None:
    source, home, archive = lab.path('source'), lab.path('home'), lab.path('archive')
    publish(lab, anna, bob, DATASET)
    bob.do('download_file club set %s/' % home)
    bob.do('follow club --into ' + archive)
    shutil.rmtree(home + '/set')
    row, = bob.do('download_file club set %s/' % home)
    check(row['main'], "a followed copy outside the rule's directory comes back as the main one")
    arrives(bob, publish(lab, anna, bob, {'new': 13}))
    check(tree(home) == tree(source) and not os.path.exists(archive + '/set'),
          'the rule updates it, and makes no copy of its own')


def repeated(lab: Lab, anna: Client, bob: Client) -> None:
    def limits(options: str) -> tuple:
        rule, = bob.do('follow club ' + options)
        return rule['max'], rule['copies'], rule['hidden']
    first = limits('--max 1M --copies 2 --hidden')
    check(first == (1 << 20, 2, True) and limits('--keep') == first, 'the limits are remembered')
    check(limits('--max 2M') == (2 << 20, 2, True), 'one of them is changed')
    check(limits('--max 0') == (0, 2, True), '0 ends a limit')
    limits('--max 1M')
    bob.do('unfollow club')
    check(limits('') == (0, 0, False), 'unfollow starts afresh')


def program(member: Client) -> list[str]:
    return [os.path.abspath(BUILD + '/p2ptui'), '--config', member.lab.config,
            '--state-dir', member.state]


def makefile(lab: Lab, anna: Client, bob: Client) -> None:
    manual = Path(os.environ.get('srcdir', '.'), 'docs/folders.md').read_text(encoding='utf-8')
    work, scans = Path(bob.home), lab.path('source', 'scans')
    rules = re.search(r'```make\n(.*?)```', manual, re.S)[1]
    (work / 'Makefile').write_text(rules.replace(' lab ', ' club '), encoding='utf-8')
    (work / 'bin').mkdir()
    script(str(work / 'bin/p2ptui'), 'exec %s "$@"' % ' '.join(program(bob)))
    environment = {key: value for key, value in os.environ.items() if 'MAKE' not in key}
    environment['PATH'] = '%s/bin:%s' % (work, os.environ['PATH'])

    def make(*targets: str) -> int:
        return subprocess.call(['make', *targets], cwd=work, env=environment, timeout=DEADLINE)

    def has_dataset() -> bool:
        return tree(str(work / 'data/scans')) == {
            path: root for path, root in tree(scans).items() if path.endswith('.csv')}
    check(make() != 0, 'make fails without the dataset')
    publish(lab, anna, bob, DATASET, 'scans')
    check(make() == 0 and has_dataset(), 'make fetches the dataset')
    check(make('clean') == 0 and not (work / 'data').exists(), 'make cleans')
    check(make() == 0 and has_dataset(), 'make fetches it again')
    publish(lab, anna, bob, {'a.csv': 20, 'd.csv': 21, 'e.json': 22}, 'scans')
    check(make() == 0 and has_dataset(), 'make fetches the new version')


run(lambda: run_parts(beside_an_archive, job_first, job_running, small_job,
                      skipped_by_the_rule, foreign_selection, cleaned, emptied_job,
                      renamed, swapped, dotted, get_elsewhere, restored_outside, repeated,
                      saved_under_another_name, makefile))
