#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Text files of both programs as editors save them, and as people write them."""
import os
import subprocess

from clientlib import BUILD, DEADLINE, Lab, check, run

FORMS = [('utf-8', '', '\n'), ('utf-8', '\ufeff', '\r\n'), ('utf-8', '', '\r')]


def encode(text, form):
    return (form[1] + text.replace('\n', form[2])).encode(form[0])


def save(lab, name, text, form=FORMS[0]):
    with open(os.open(lab.path(name), os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600), 'wb') as f:
        f.write(encode(text, form))
    return lab.path(name)


def call(lab, program, *words, data=b'', status=0):
    environment = {k: v for k, v in os.environ.items() if not k.startswith('XDG_')}
    done = subprocess.run(
        [os.path.abspath(os.path.join(BUILD, program)), *words], input=data, capture_output=True,
        cwd=lab.path('cwd'), timeout=DEADLINE,
        env=dict(environment, HOME=lab.path('home'), LC_ALL='C.UTF-8'))
    check(done.returncode == status, '%s %s %r' % (program, words[-1], done.stderr[-200:]))
    return (done.stderr if status else done.stdout).decode()


def configuration(lab, form):
    text = '# Grüße\nLook.Theme\u00a0= Dark\nlimit.up = 1,5M\ndownload.dir = “~/Bücher #1”\n'
    path = save(lab, 'conf', text, form)
    shown = call(lab, 'p2ptui', '--config', path, '--print-config')
    check('look.theme = dark' in shown and lab.path('home', 'Bücher #1') in shown, str(form))
    call(lab, 'p2ptui', '--config', path, '-c', 'set look.theme Light')
    with open(path, 'rb') as f:
        check(f.read() == encode(text.replace('Dark', 'light'), form), 'set keeps the form')
    path = save(lab, 'conf', "Router = No\nmin-free = 16\u00a0MiB\ndata-dir = '$HOME/tü'\n", form)
    call(lab, 'p2p-tracker', '--config', path, '--fingerprint')
    check(os.path.isdir(lab.path('home', 'tü')), "the tracker's directory")


def account(lab, n, form):
    trackers = save(lab, 'trackers', '# ours\nhttp://127.0.0.1:%d/\n' % lab.tracker.port, form)
    password = save(lab, 'password', 'Grüne Äpfel am Bach\n', form)
    script = encode('# start\n%s alice\nlist_groups\n' % ('login' if n else 'create_user'), form)
    answers = call(lab, 'p2ptui', '--no-config', '--state-dir', '${HOME}/%d' % n, '--trackers',
                   trackers, '--password-file', password, '-l', '127.0.0.1', '--json', data=script)
    check(answers.replace(' ', '').count('"ok":true') == 2, 'trackers, password and script')


def cluster(lab):
    text = call(lab, 'p2p-tracker', '--config', lab.config, '--data-dir', '~/first', 'new-cluster',
                'http://127.0.0.1:1/', '127.0.0.2', 'https://127.0.0.3')
    check('127.0.0.2:16666' in text, 'new-cluster takes pasted addresses')
    for n, form in enumerate(FORMS):
        pin = call(lab, 'p2p-tracker', '--config', lab.config, '--data-dir', '~/member%d' % n,
                   '--fingerprint', save(lab, 'cluster', text, form), '2')
        check(pin.strip() in text, 'the cluster file gives its key')


def invitations(lab):
    owner, guest = lab.member('owner', 'club'), lab.client('guest')
    guest.do('create_user guest')
    line = owner.do('invite club --uses 9')['line']
    for changed in line.capitalize(), line.upper(), 'p2p://' + line[4:], 'p2p:http://' + line[4:]:
        guest.do('join ' + changed)
        guest.do('leave_group club')
    owner.do('upload_file %s club' % save(lab, 'file', 'content'))
    guest.do('join ' + line)
    guest.stop()
    return guest


def download_folder(lab, guest):
    os.makedirs(lab.path('home', '.config'), exist_ok=True)
    for value, folder in ('$HOME/Mis \\$ cosas', 'Mis $ cosas'), ('$HOME/', 'Downloads'):
        save(lab, 'home/.config/user-dirs.dirs', '# x\nXDG_DOWNLOAD_DIR="%s"\n' % value)
        call(lab, 'p2ptui', '--no-config', '--state-dir', guest.state, '-l', '127.0.0.1',
             '--headless', '-c', 'download_file club file', '-c', 'forget club file', '-c', 'quit')
        check(os.path.isfile(lab.path('home', folder, 'file')), value + ' means ' + folder)


def main():
    with Lab() as lab:
        os.mkdir(lab.path('cwd'))
        for n, form in enumerate(FORMS):
            configuration(lab, form)
            account(lab, n, form)
        call(lab, 'p2p-tracker', '--config', save(lab, 'conf', 'data-dir = ~/tu\u0308'),
             '--fingerprint')
        check(not os.path.exists(lab.path('home', 'tu\u0308')), 'NFD names the existing folder')
        check('conf:1: data-dir: the value is empty' in call(
            lab, 'p2p-tracker', '--config', save(lab, 'conf', 'data-dir ='), '--fingerprint',
            status=2), 'an empty data-dir is named')
        cluster(lab)
        download_folder(lab, invitations(lab))
        check(os.listdir(lab.path('cwd')) == [], 'no folder is called ~, $HOME or a quote')


run(main)
