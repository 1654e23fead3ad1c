#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""make-image, on archives with stand-ins for the programs: both formats describe the same image."""
import gzip
import hashlib
import io
import json
import shutil
import subprocess
import tarfile
import tempfile
from pathlib import Path

from boxlib import TOP
from clientlib import check, run


def make_image(top: Path, machine: str, arch: str) -> bytes:
    name = 'p2ptui-9.1-linux-' + machine
    examples = top / name / 'share/doc/p2ptui/examples'
    examples.mkdir(parents=True)
    shutil.copy(TOP / 'examples/compose.yaml', examples)
    (top / name / 'bin').mkdir()
    for program in 'p2ptui', 'p2p-tracker':
        (top / name / 'bin' / program).touch(0o755)
    subprocess.run(['tar', '-czf', name + '.tar.gz', '--mtime=@1000000000', '--mode=go=rX', name],
                   cwd=top, check=True)
    subprocess.run(['sh', TOP / 'build-aux/make-image', name + '.tar.gz'], cwd=top, check=True)
    image = 'p2ptui-9.1-%s.oci.tar' % arch
    subprocess.run(['sha256sum', '-c', image + '.sha256'], cwd=top, check=True)
    check((top / 'compose.yaml').exists(), 'the compose file lies beside the image')
    return (top / image).read_bytes()


def digest(data: bytes) -> str:
    return 'sha256:' + hashlib.sha256(data).hexdigest()


def examine(image: bytes, arch: str) -> None:
    with tarfile.open(fileobj=io.BytesIO(image)) as tar:
        files = {one.name: tar.extractfile(one).read() for one in tar if one.isfile()}

    def blob(descriptor: dict) -> bytes:
        data = files['blobs/' + descriptor['digest'].replace(':', '/')]
        check((digest(data), len(data)) == (descriptor['digest'], descriptor['size']),
              descriptor['mediaType'])
        return data

    [entry] = json.loads(files['index.json'])['manifests']
    manifest = json.loads(blob(entry))
    config, [layer] = blob(manifest['config']), map(blob, manifest['layers'])
    [old] = json.loads(files['manifest.json'])
    check((files[old['Config']], [files[one] for one in old['Layers']]) == (config, [layer]),
          'older Docker finds the same configuration and layer')
    [tag] = old['RepoTags']
    check(set(entry['annotations'].values()) == {tag}
          and 'image: %s\n' % tag in (TOP / 'examples/compose.yaml').read_text(),
          'and the name that the compose file has')
    config = json.loads(config)
    check(config['rootfs']['diff_ids'] == [digest(gzip.decompress(layer))]
          and config['architecture'] == entry['platform']['architecture'] == arch, arch)
    with tarfile.open(fileobj=io.BytesIO(layer)) as tar:
        modes = {'/' + one.name: one.mode for one in tar}
    check([modes[one] for one in config['config']['Volumes']] == [0o1777] * 2
          and modes['/usr/local/bin/p2ptui'] == modes['/usr/local/bin/p2p-tracker'] == 0o755,
          'any user can run the programs and write to both volumes')


def main() -> None:
    for machine, arch in ('x86_64', 'amd64'), ('aarch64', 'arm64'):
        with tempfile.TemporaryDirectory() as one, tempfile.TemporaryDirectory() as other:
            image = make_image(Path(one), machine, arch)
            examine(image, arch)
            check(image == make_image(Path(other), machine, arch), 'it is reproducible')


run(main)
