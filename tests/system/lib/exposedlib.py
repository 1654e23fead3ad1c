# SPDX-License-Identifier: MIT
"""The folders of case-private.tar.xz, for its maker and for compat/upgrade_private.py."""
IGNORE = '.p2pignore'
PATTERNS = '*.mov\ndrafts/\n2024/taxes/\n'
PUBLIC = ['a.jpg', '2024/b.jpg', 'party/c.jpg']
# Release 0.9 has published these, and later releases would not.
EXPOSED = ['.env', '.ssh/id_ed25519', 'IMG.MOV', 'Drafts/d.txt', 'party/late/e.jpg']
IGNORED = ['clip.mov', '2024/taxes/return.pdf']
# Under 0.9, "cleared" is shared again without its .p2pignore, and "lost" is rebuilt without it.
# The two "missing" ones lose the file just before the upgrade.
SHARED = ['shared', 'cleared', 'lost', 'missing']
WATCHED = ['watched', 'missing-watched']
FOLDERS = SHARED + WATCHED
