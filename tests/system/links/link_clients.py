#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Other people's programs at a link: WebKitGTK, Java's ZipInputStream and rclone."""
import hashlib
import os
import random
import shutil
import subprocess
import sys
from pathlib import Path

import netlab
from clientlib import Client, Lab, check, run, skip_part
from manuallib import commands

PATIENCE = 600  # seconds
WEBKIT = '''
import sys, gi
gi.require_version('WebKit2', '4.1')
gi.require_version('Gtk', '3.0')
'''
# Ends with 0 once the page's player has got beyond the first second.
PLAY = WEBKIT + '''
from gi.repository import GLib, Gtk, WebKit2
view = WebKit2.WebView(
    website_policies=WebKit2.WebsitePolicies(autoplay=WebKit2.AutoplayPolicy.ALLOW))
window = Gtk.Window(child=view)
window.show_all()
def ask():
    view.evaluate_javascript(
        "(m => m ? (m.play(), m.currentTime) : 0)(document.querySelector('video,audio'))",
        -1, None, None, None, answered)
    return True
def answered(_, result):
    if view.evaluate_javascript_finish(result).to_double() > 1:
        sys.exit(0)
view.load_uri(sys.argv[1])
GLib.timeout_add(300, ask)
GLib.timeout_add_seconds(120, sys.exit, 1)
Gtk.main()
'''
UNZIP = '''
class Unzip {
    public static void main(String[] words) throws Exception {
        var zip = new java.util.zip.ZipInputStream(new java.net.URL(words[0]).openStream());
        var out = new java.io.PrintStream(System.out, true, "UTF-8");
        var sha = java.security.MessageDigest.getInstance("SHA-256");
        for (var e = zip.getNextEntry(); e != null; e = zip.getNextEntry()) {
            out.println(java.util.HexFormat.of().formatHex(sha.digest(zip.readAllBytes()))
                        + " " + e.getName());
        }
    }
}
'''


def link(alice: Client, name: str) -> str:
    alice.do('upload_file %s club' % alice.lab.path(name))
    return str(alice.do('link club %s --local' % name)['url'])


def webkit(lab: Lab, alice: Client) -> None:
    if (not shutil.which('ffmpeg') or not shutil.which('xvfb-run')
            or subprocess.run([sys.executable, '-c', WEBKIT]).returncode != 0):
        return skip_part('no ffmpeg, xvfb-run or WebKitGTK')
    os.mkdir(lab.path('media'))
    ffmpeg = ['ffmpeg', '-nostdin', '-v', 'error', '-f', 'lavfi', '-i', 'sine=d=8']
    subprocess.check_call(ffmpeg + [lab.path('media/song.mp3')])
    subprocess.check_call(ffmpeg + ['-f', 'lavfi', '-i', 'testsrc=d=8', '-pix_fmt', 'yuv420p',
                                    lab.path('media/film.mp4')])
    url = link(alice, 'media')
    for path in 'film.mp4', 'film.mp4?view', 'film.mp4?play', 'song.mp3', 'song.mp3?play':
        done = subprocess.run(['xvfb-run', '-a', sys.executable, '-c', PLAY, url + path],
                              timeout=PATIENCE)
        check(done.returncode == 0, 'WebKit plays ' + path)


def java(lab: Lab, url: str, files: dict[str, bytes]) -> None:
    if not shutil.which('javac'):
        return skip_part('no JDK')
    Path(lab.path('Unzip.java')).write_text(UNZIP)
    said = subprocess.check_output(['java', lab.path('Unzip.java'), url + '?zip'], timeout=PATIENCE)
    check(sorted(said.decode().splitlines())
          == sorted(hashlib.sha256(body).hexdigest() + ' many/' + name
                    for name, body in files.items()), 'Java reads the ZIP as a stream')


def rclone(lab: Lab, url: str, files: dict[str, bytes]) -> None:
    if not shutil.which('rclone'):
        return skip_part('no rclone')
    to = Path(lab.path('photos'))
    for line in commands('links.md', 'What the friend gets',
                         {'https://files.example.org:8443/TOKEN/': url}):
        subprocess.check_call(line, shell=True, cwd=lab.dir, timeout=PATIENCE)
    check({str(one.relative_to(to)): one.read_bytes() for one in to.rglob('*') if one.is_file()}
          == files, 'rclone copies %d files' % len(files))


def main() -> None:
    dice = random.Random(1)
    files = {'IMG_%d.jpg' % n: dice.randbytes(n) for n in range(1999)}
    files['sub/Grüße 50%.bin'] = dice.randbytes(3000000)
    with netlab.Net() as net:
        net.host('home').enter()
        with Lab() as lab:
            os.environ.update(HOME=lab.dir, DBUS_SESSION_BUS_ADDRESS='disabled:', no_proxy='*')
            alice = lab.member('alice', 'club')
            os.makedirs(lab.path('many/sub'))
            for name, body in files.items():
                Path(lab.path('many', name)).write_bytes(body)
            url = link(alice, 'many')
            java(lab, url, files)
            rclone(lab, url, files)
            webkit(lab, alice)


run(main)
