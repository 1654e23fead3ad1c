#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The first start on a profile of 0.10 publishes nothing new, and withdraws nothing.

The programs of 0.10 publish files that this tree would leave out, and hold back files that it would
publish: by `share`, under a watch, and with `serve`."""
import shutil
from pathlib import Path

from clientlib import Client, Lab, check, run, wait_for
from placelib import fill, listed
from publishlib import contents, do_despite_loss
from releaselib import release_build

COMMANDS = {'shared': 'share %s club', 'watched': 'share %s club --watch',
            'served': 'serve %s club'}
PATTERNS = '2024/taxes/\ndist/*\n/notes.db\n/diary\n/draft\n'
KEY = '-----BEGIN OPENSSH PRIVATE KEY-----\n%s\n-----END OPENSSH PRIVATE KEY-----\n' % ('A' * 64)
PUBLIC = {'a.jpg', '2024/b.jpg'}
IGNORED = {'2024/taxes/return.pdf', 'dist/index.html', 'notes.db', 'diary', 'draft'}
# 0.10 publishes these, the last two only with `share`.
EXPOSED = {'deploy/id_ed25519', 'notes.db-wal', 'p2ptui-password', 'diary~', '.trashed-1-c.jpg'}


def published(member: Client) -> dict[str, int]:
    """The size of each file that the group can get, apart from the .p2pignore files."""
    sizes = {}
    for name, row in listed(member).items():
        if name in COMMANDS:
            sizes.update({name + '/' + path: size for path, size in contents(member, name).items()
                          if path != '.p2pignore'})
        else:
            sizes['served/' + name.replace('--', '/')] = row['size']
    return sizes


class Story:
    def __init__(self, alice: Client, bob: Client) -> None:
        self.alice, self.bob = alice, bob
        self.tops = [Path(alice.home, name) for name in COMMANDS]

    def versions(self) -> dict[str, str]:
        return {row['name']: row['hash'] for row in self.bob.do('list_files club --fresh')}

    def run_commands(self) -> None:
        for top in self.tops:
            do_despite_loss(self.alice, COMMANDS[top.name] % top)

    def publish(self, *paths: str) -> dict[str, int]:
        """Adds these files to each folder. Their arrival shows that it has been scanned."""
        added = {}
        for top in self.tops:
            fill(str(top), dict.fromkeys(paths, 20))
            added.update({top.name + '/' + path: 20 for path in paths})
        do_despite_loss(self.alice, COMMANDS['shared'] % self.tops[0])
        wait_for(lambda: added.items() <= published(self.bob).items(), 'Bob to see %s' % added)
        return added

    def expect(self, sizes: dict[str, int], what: str) -> None:
        difference = sorted(published(self.bob).items() ^ sizes.items())
        check(not difference, '%s %s' % (what, difference or ''))

    def with_release(self) -> None:
        for top in self.tops:
            fill(str(top), dict.fromkeys(PUBLIC | IGNORED | EXPOSED, 10))
            (top / 'deploy/id_ed25519').write_text(KEY)
            (top / '.p2pignore').write_text(PATTERNS)
        self.run_commands()
        self.alice.do('share %s/draft club' % self.tops[0])
        for top in self.tops:
            shutil.copytree(top / '2024', top / 'copy')
        self.publish('copy/c.jpg')
        for top in self.tops:
            (top / '2024').rename(top / 'italy')
            shutil.rmtree(top / 'dist')
        self.publish('italy/d.jpg')
        for top in self.tops:
            fill(str(top), {'web/index.html': 30})
        self.publish('web/look.css')
        paths = published(self.bob)
        for top in self.tops:
            exposed = ['deploy/id_ed25519', 'copy/taxes/return.pdf']
            exposed += sorted(EXPOSED) * (top.name != 'served')
            held = 'italy/taxes/return.pdf', 'web/index.html'
            check(all(top.name + '/' + path in paths for path in exposed)
                  and not any(top.name + '/' + path in paths for path in held),
                  '0.10 has published the key in "%s", and holds back two files' % top.name)

    def upgrade(self) -> None:
        sizes, versions = published(self.bob), self.versions()
        self.alice.do('list')  # its last command gives the exit status
        self.alice.stop()
        self.alice.build = None
        self.alice.start()
        wait_for(lambda: any(row['cause'] == 'still_published' for row in self.alice.do('status')),
                 'status to name what is private now')
        wait_for(lambda: {row['name'] for row in self.alice.do('status')
                          if "'.trashed-*'" in row['message']} == {'shared', 'watched'},
                 'status to give the line for the photo bins')
        self.run_commands()
        self.alice.do('share %s/draft club' % self.tops[0])
        check(self.versions() == versions, 'the first start and `share` make no version')
        sizes.update(self.publish('later.jpg'))
        self.expect(sizes, 'the next version adds only the new file')

        for top in self.tops:
            fill(str(top), dict.fromkeys(['italy/taxes/return.pdf', 'web/index.html'], 40))
            (top / 'italy').rename(top / 'spain')
            (top / 'deploy/id_ed25519').rename(top / 'deploy/old_key')
        sizes = {path.replace('/italy/', '/spain/').replace('id_ed25519', 'old_key'): size
                 for path, size in sizes.items()}
        sizes.update(self.publish('spain/e.jpg'))
        wait_for(lambda: published(self.bob).keys() == sizes.keys(), 'only the renames to arrive')
        self.expect(sizes, 'what 0.10 held back stays private after an edit and a move')

        for top in self.tops:
            (top / '.p2pignore').write_text(PATTERNS.replace('dist/*', '!/spain/taxes'))
            sizes.update({top.name + '/' + path: 40
                          for path in ('spain/taxes/return.pdf', 'web/index.html')})
        sizes.update(self.publish('last.jpg'))
        wait_for(lambda: published(self.bob) == sizes, 'the files that were held back')
        self.expect(sizes, 'a ! line or the removal of the pattern publishes it')


def from_another_folder(lab: Lab, bob: Client) -> None:
    """0.10 has no row for these entries, and names only ten of them in its findings."""
    carol = lab.member('carol', 'club', bob, build=release_build())
    raws = ['%d.raw' % n for n in range(12)]
    names = 'present', 'unplugged'
    old = Path(fill(lab.path('old'), {'%s/%s' % (name, file): 10 for name in names + ('later',)
                                      for file in ['a.jpg', *raws]}))
    (old / '.p2pignore').write_text('*.raw\n')
    carol.do('share %s club' % old)
    tops = [Path(fill(lab.path(name), {'b.jpg': 10})) for name in names]
    for top in tops:
        (old / top.name).rename(top / 'trip')
        carol.do('share %s club' % top)
    carol.stop()
    away = tops[1].rename(lab.path('away'))
    carol.build = None
    carol.start()
    carol.do('list')
    away.rename(tops[1])
    tops.append(Path(fill(lab.path('later'), {'b.jpg': 10})))
    (old / 'later').rename(tops[2] / 'trip')
    for top in tops:
        carol.do('share %s club' % top)
        check(contents(carol, top.name).keys() == {'b.jpg', 'trip/a.jpg'},
              'the directory that came from another folder stays private: ' + top.name)


def held_patterns(lab: Lab, bob: Client) -> None:
    """A watch of 0.10 does not publish a new .p2pignore."""
    def publish(name: str) -> set[str]:
        fill(str(top), {name: 10})
        wait_for(lambda: name in contents(dora, 'notes'), 'the watch to publish ' + name)
        return {path for path in contents(dora, 'notes') if path.endswith('.p2pignore')}

    dora = lab.member('dora', 'club', bob, build=release_build())
    top = Path(fill(lab.path('notes'), {'a': 10, 'old/b': 10, 'new/c': 10}))
    dora.do('share %s club --watch' % top)
    for directory in top, top / 'old':
        (directory / '.p2pignore').write_text('diary\n')
    check(not publish('d'), '0.10 holds both files back')
    for name in 'ef':
        dora.stop()
        dora.build = None
        dora.start()
        check(not publish(name), 'so does this tree')
    wait_for(lambda: any('.p2pignore' in row['message'] for row in dora.do('status')),
             'status to name them')
    for directory in top, top / 'new':
        (directory / '.p2pignore').write_text('diary\ntaxes\n')
    check(publish('g') == {'.p2pignore', 'new/.p2pignore'}, 'an edited or new one is published')


def main() -> None:
    with Lab() as lab:
        bob = lab.member('bob', 'club')
        story = Story(lab.member('alice', 'club', bob, build=release_build()), bob)
        story.with_release()
        story.upgrade()
        from_another_folder(lab, bob)
        held_patterns(lab, bob)


run(main)
