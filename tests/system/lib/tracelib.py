# SPDX-License-Identifier: MIT
"""What a disk may hold after a power cut, from a program's system calls as strace records them.

Data that its file's sync has not covered may be lost, in any part of 512 bytes. Changes of names
reach the disk in their order, as on a journalling file system: a sync covers them up to the last
one that concerns its file or directory. A directory has the extended attributes that it got last.
"""
import math
import os
import re
import shutil

from clientlib import Failure

CALLS = ('open,openat,openat2,write,writev,pwrite64,pwritev,lseek,ftruncate,fallocate,utimensat,'
         'fsync,fdatasync,syncfs,rename,renameat,renameat2,link,linkat,unlink,unlinkat,rmdir,'
         'mkdir,mkdirat,fsetxattr')
SECTOR = 512
LOSSES = ('all', 'data', 'some')  # of what is not synced
PLACE = re.compile(r'(?:(?:\d+|AT_FDCWD)<([^>]*)>, )?"([^"]*)"')


def recorder(path):
    """The prefix for a program whose calls go to the file `path`."""
    return ['strace', '-f', '--seccomp-bpf', '-qq', '-y', '-xx', '-s', str(1 << 24), '-o', path,
            '-e', 'signal=none', '-e', 'trace=' + ','.join('?' + c for c in CALLS.split(','))]


def unhex(text):
    return bytes.fromhex(text.replace('\\x', ''))


class Node:
    """A file or a directory, with its content before the trace."""

    def __init__(self, is_directory, path=None):
        self.is_directory = is_directory
        self.data = b''
        self.mtime = None
        self.entries = {}
        self.attributes = {}
        if path and is_directory:
            self.attributes = {name: os.getxattr(path, name) for name in os.listxattr(path)
                               if name.startswith('user.')}
            self.entries = {e.name: Node(e.is_dir(), e.path) for e in os.scandir(path)
                            if e.is_dir() or e.is_file()}
        elif path:
            with open(path, 'rb') as f:
                self.data = f.read()
            self.mtime = os.stat(path).st_mtime_ns
        self.now = dict(self.entries)  # while the trace is read
        self.size = len(self.data)


class Change:
    """`names`: (directory, name, node or None). Else `data` at `offset`; None is a new size."""

    def __init__(self, node, names=(), offset=0, data=None):
        self.node = node
        self.names = names
        self.offset = offset
        self.data = data
        self.synced = math.inf  # the number of the event that made it durable

    def concerns(self, node):
        return node in (None, self.node) or any(node is one[0] for one in self.names)


class Trace:
    """Of the directories `tops`, which must be as before the program's start."""

    def __init__(self, tops):
        self.tops = {top: Node(True, top) for top in tops}
        self.events = []  # a Change, 'sync', or 'answer' for a line on standard output
        self.files = {}  # descriptor -> [node, position or None for the end]

    def read(self, path):
        begun = {}
        with open(path) as f:
            for line in f:
                thread, text = line.rstrip().split(None, 1)
                start = len(self.events)
                if text.startswith('<...'):
                    head, start = begun.pop(thread)
                    text = head + text.split('resumed>', 1)[1]
                elif text.startswith('write(1<'):
                    self.events += ['answer'] * text.count('\\x0a')
                if text.endswith('<unfinished ...>'):
                    begun[thread] = text[:-len(' <unfinished ...>')], start
                elif call := re.fullmatch(r'(\w+)\((.*)\) += (\d+).*', text):
                    self.take(call[1], call[2], int(call[3]), start)

    def find(self, path):
        path = os.path.normpath(path)
        for top, node in self.tops.items():
            if (path + '/').startswith(top + '/'):
                for name in path[len(top):].split('/')[1:]:
                    node = node and node.now.get(name)
                return node
        return None

    def places(self, arguments):
        """(path, directory, name) for each path of a call."""
        paths = [os.path.normpath(os.fsdecode(os.path.join(unhex(directory), unhex(name))))
                 for directory, name in PLACE.findall(arguments)]
        return [(path, self.find(os.path.dirname(path)), os.path.basename(path)) for path in paths]

    def set_names(self, node, *names):
        names = [one for one in names if one[0]]
        for directory, name, target in names:
            directory.now[name] = target
        if node and names:
            self.events.append(Change(node, names))

    def take(self, call, arguments, result, start):
        if call.startswith('open'):
            self.open(arguments, result)
        elif call.startswith(('mkdir', 'rename', 'link', 'unlink', 'rmdir')):
            (path, *first), *second = self.places(arguments)
            node = Node(True) if call.startswith('mkdir') else self.find(path)
            names = [(*first, node if call.startswith(('mkdir', 'link')) else None)]
            if 'RENAME_EXCHANGE' in arguments:
                names = [(*first, self.find(second[0][0]))]
            self.set_names(node, *names, *((*one[1:], node) for one in second))
        elif call == 'syncfs':
            self.sync(None, start)
        elif fd := re.match(r'(\d+)<([^>]*)>', arguments):
            path = os.fsdecode(unhex(fd[2]))
            if any((path + '/').startswith(top + '/') for top in self.tops):
                file = self.files.get(int(fd[1])) or [self.find(path), 0]
                self.use(call, arguments, result, start, file)

    def open(self, arguments, fd):
        (path, directory, name), = self.places(arguments)
        node = self.find(path)
        if node is None and directory and 'O_CREAT' in arguments:
            node = Node(False)
            self.set_names(node, (directory, name, node))
        elif node and 'O_TRUNC' in arguments:
            self.resize(node, 0)
        self.files[fd] = node and [node, None if 'O_APPEND' in arguments else 0]

    def resize(self, node, size):
        node.size = size
        self.events.append(Change(node, offset=size))

    def use(self, call, arguments, result, start, file):
        node, words = file[0], arguments.split(', ')
        if 'write' in call:
            offset = int(words[-1]) if call[0] == 'p' else node.size if file[1] is None else file[1]
            data = unhex(''.join(re.findall(r'"([^"]*)"', arguments)))[:result]
            self.events.append(Change(node, offset=offset, data=data))
            node.size = max(node.size, offset + result)
            if call[0] != 'p' and file[1] is not None:
                file[1] += result
        elif call == 'fsetxattr':
            name, value = (unhex(word.strip('"')) for word in words[1:3])
            node.attributes[name.decode()] = value
        elif call == 'lseek':
            file[1] = result
        elif call == 'ftruncate':
            self.resize(node, int(words[1]))
        elif call == 'fallocate' and words[1] == '0':
            self.resize(node, max(node.size, int(words[2]) + int(words[3])))
        elif call == 'utimensat' and words[1] == 'NULL':
            for seconds, rest in re.findall(r'tv_sec=(\d+), tv_nsec=(\d+)', arguments):
                node.mtime = int(seconds) * 10**9 + int(rest)
        elif 'sync' in call:
            self.sync(node, start)

    def sync(self, node, start):
        """It covers what was complete before event number `start`."""
        has_names = False
        for change in reversed(self.events[:start]):
            if isinstance(change, Change):
                has_names = has_names or bool(change.names) and change.concerns(node)
                if has_names if change.names else change.concerns(node):
                    change.synced = min(change.synced, len(self.events))
        self.events.append('sync')

    def survivors(self, cut, loss, random):
        """(change, the sectors of it that are on the disk; None: all). `loss` None: no loss."""
        changes = [e for e in self.events[:cut] if isinstance(e, Change)]
        names = sum(1 for c in changes if c.names and c.synced >= cut)
        names = 0 if loss == 'all' else random.randint(0, names) if loss == 'some' else names
        for change in changes:
            if change.synced < cut or loss is None:
                yield change, None
            elif change.names:
                names -= 1
                if names >= 0:
                    yield change, None
            elif loss == 'some' and random.random() < 0.6:
                is_torn = change.data is not None and random.random() < 0.3
                yield change, (random.getrandbits(len(change.data) // SECTOR + 2) if is_torn
                               else None)

    def image(self, cut, loss=None, random=None):
        """Path -> (content, mtime), or for a directory (None, attributes), after the first `cut`
        events."""
        entries, contents, image = {}, {}, {}
        for change, sectors in self.survivors(cut, loss, random):
            for directory, name, target in change.names:
                entries.setdefault(directory, dict(directory.entries))[name] = target
            if not change.names:
                apply(contents.setdefault(change.node, bytearray(change.node.data)), change,
                      sectors)

        def add(path, node):
            data = None if node.is_directory else bytes(contents.get(node, node.data))
            image[path] = data, tuple(node.attributes.items()) if data is None else node.mtime
            for name, below in entries.get(node, node.entries).items():
                if below:
                    add(os.path.join(path, name), below)
        for top, node in self.tops.items():
            add(top, node)
        return image

    def check_complete(self):
        """A call that is not understood would falsify every image."""
        replayed = self.image(len(self.events))
        real = Trace(self.tops).image(0)
        wrong = [path for path in {*real, *replayed}
                 if real.get(path, [0])[0] != replayed.get(path, [0])[0]]
        if wrong:
            raise Failure('the trace does not explain %s' % sorted(wrong))

    def restore(self, image):
        for top in self.tops:
            shutil.rmtree(top)
        for path, (data, more) in image.items():
            if data is None:
                os.mkdir(path, 0o700)
                for name, value in more:
                    os.setxattr(path, name, value)
                continue
            with open(path, 'wb') as f:
                f.write(data)
            if more is not None:
                os.utime(path, ns=(more, more))


def apply(content, change, sectors):
    end = change.offset + len(change.data or b'')
    content.extend(bytes(max(0, end - len(content))))
    if change.data is None:
        del content[end:]
        return
    for number, sector in enumerate(range(change.offset // SECTOR * SECTOR, end, SECTOR)):
        if sectors is None or sectors >> number & 1:
            first, last = max(sector, change.offset), min(sector + SECTOR, end)
            content[first:last] = change.data[first - change.offset:last - change.offset]
