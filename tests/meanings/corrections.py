# SPDX-License-Identifier: MIT
"""Where this tree differs from the last release on purpose: the only differences that may
occur. Both lists are emptied at a release.

To add one, describe it in NEWS, under "What changes for scripts", and quote a phrase of that
in a row here. corrected.py compares the lists, plays each example, and checks that the row
is narrow."""
from verdict import Correction

CORRECTIONS: list[Correction] = []

# Changes in which no random script differs, so they excuse nothing.
# A phrase of NEWS -> its test, below tests/.
TESTED_ELSEWHERE: dict[str, str] = {
    'serve postpones copied and moved files': 'system/sharing/serve_unpublished.py',
    'follow --once fails with not_found': 'system/follow/selection_words.py',
    'count file data after compression': 'system/peers/compressed_blocks.py',
    'The first start converts the profile': 'system/compat/newer_format.py',
    'with an unknown key in its settings': 'system/tracker/tracker_signup.py',
    'an unknown key makes status exit': 'system/status/unknown_keys.py',
    'lists only the groups that you are in': 'system/hosting/home_strangers.py',
    'refuse a path that is ignored or secret': 'system/sharing/private_named.py',
    'begins with a private key': 'system/sharing/private_keys.py',
    'A copy of a directory keeps its ignored entries': 'system/sharing/private_evidence.py',
    'An update, revert or restore of .p2pignore': 'system/sharing/replaced_ignore.py',
    'serve fails if a ! line asks': 'system/sharing/private_named.py',
    'journals and ~ backups of a private file': 'system/sharing/private_rules.py',
    'its new hidden entries are secrets': 'system/sharing/private_rules.py',
    'bins of photo programs are junk': 'system/sharing/private_rules.py',
    'with the cause not_utf8': 'system/sharing/private_rules.py',
    'has been missing for two seconds': 'system/links/link_missing.py',
    'remove and forget end the links': 'system/links/link_removed.py',
    'remove always moves the files to the trash': 'system/versions/last_copies.py',
    'trash --empty spares a removed last copy': 'system/versions/trash_last.py',
    'clear does not forget a download': 'system/sharing/nested_downloads.py',
    'get --version without a destination': 'system/sharing/nested_downloads.py',
    'unpublished file with a temporary name': 'system/copies/copies_unshared.py',
    'if the version lists content': 'system/copies/copies_unshared.py',
    'do not count toward a mass change': 'system/status/tool_data.py',
}
