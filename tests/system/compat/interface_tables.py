# SPDX-License-Identifier: MIT
"""The part of the interface that no program prints, read from the tables in
the source. A table that changes its form needs a new pattern here; until then
its lines count as gone."""
import glob
import os
import re
from typing import Dict, Iterator, List, Set

WORD = r'"([a-z][a-z0-9_.-]*)"'
SCOPE_PARAMETERS = {'GROUP': ['group'], 'GROUP_OPTIONAL': ['group'], 'ITEM': ['hash'],
                    'ITEM_OR_NAME': ['group', 'hash']}


def read(source: str, pattern: str) -> str:
    """All such files below src, without comments."""
    text = ''
    for path in sorted(glob.glob(os.path.join(glob.escape(source), 'src', pattern),
                                 recursive=True)):
        with open(path, encoding='utf-8') as f:
            text += f.read()
    return re.sub(r'/\*.*?\*/', '', text, flags=re.S)


def documented(source: str, page: str, start: str) -> List[str]:
    """The words of the list that follows `start` in a man page."""
    with open(os.path.join(source, 'man', page), encoding='utf-8') as f:
        return re.findall(r'^\.It (\w+)$', f.read().split(start)[1].split('\n.El')[0], re.M)


def functions(text: str) -> Dict[str, str]:
    """The bodies by name; static namesakes are joined."""
    bodies: Dict[str, str] = {}
    for name, body in re.findall(r'^\w[^\n;(]*?(\w+)\([^;{]*\)\n\{\n(.*?)^\}', text, re.S | re.M):
        bodies[name] = bodies.get(name, '') + body
    return bodies


def parameters(bodies: Dict[str, str], function: str, seen: Set[str]) -> Iterator[str]:
    """Those that a handler and the functions below it read."""
    seen.add(function)
    body = bodies[function]
    for getter, of, rest in re.findall(r'(\w+)\(\s*([\w>-]+),([^()]*)', body):
        reads = getter.startswith('jsonrpc_get_') or of in ('c', 'c->params', 'params')
        if not reads or '_set' in getter or getter == 'call_refuse':
            continue
        for name, is_optional in re.findall(r'"([a-z_]+)"(,\s*false)?', rest):
            yield name
            if getter.startswith('jsonrpc_get_'):
                yield name + ' ' + getter[len('jsonrpc_get_'):]
            if is_optional:
                yield name + ' optional'
    for callee in re.findall(r'\b(\w+)\(', body):
        if callee in bodies and callee not in seen:
            yield from parameters(bodies, callee, seen)


def methods(source: str) -> Iterator[str]:
    bodies = functions(read(source, 'tracker/**/rpc_*.c') + read(source, 'tracker/**/call.c'))
    table = read(source, 'tracker/**/rpc.c').split('methods[] = {')[1].split('\n};')[0]
    for row in re.split(r'\n    (?=\S)', table)[1:]:
        found = re.search(WORD + r',\s*(?:RPC_)?(\w+)', row)
        if found is None:
            continue
        head = 'rpc ' + found[1]
        yield head
        names = set(SCOPE_PARAMETERS.get(found[2], []))
        if row.startswith('WRITE') or 'true}' in row:
            names.add('op')
        for handler in re.findall(r'\brpc_\w+', row):
            names.update(parameters(bodies, handler, set()))
        yield from ('%s parameter %s' % (head, name) for name in names)
    sender = r'(?:tell_\w+|notify_user|_notification\w*|_notice|forward)\([^;"]*'
    for name in re.findall(r'(?:%s|"method\\":\\)"([a-z]+\.[a-z_]+)\\?"' % sender,
                           read(source, 'tracker/**/*.c')):
        yield 'rpc-notification ' + name


def errors(source: str) -> Iterator[str]:
    words = dict(re.findall(r'X\((E\w+), -\d+, ' + WORD, read(source, 'util/err.h')))
    switch, = re.findall(r'case P2P_EUSAGE:\s*return 2;.*?default:',
                         read(source, 'tui/**/*.c'), re.S)
    statuses = {name: status for cases, status in re.findall(r'(.*?)return (\d);', switch, re.S)
                for name in re.findall(r'P2P_(\w+)', cases)}
    for name, word in words.items():
        yield 'error %s exit-status %s' % (word, statuses.get(name, '1'))
    for name, number in re.findall(r'\{P2P_(\w+), (-\d+)\}', read(source, 'wire/jsonrpc.c')):
        yield 'error %s rpc-number %s' % (words[name], number)


def settings(source: str) -> Iterator[str]:
    text = read(source, 'tui/**/setting*.c')
    choices = dict(re.findall(r'struct setting_choice (\w+)\[\] = \{(.*?)\n\};', text, re.S))
    for key, name in re.findall(r'\[SETTING_\w+\] = \{\s*' + WORD + r',.*?(\w+), SECTION_',
                                text, re.S):
        for value in re.findall(r'\{"([^"]+)",', choices.get(name, '')):
            yield 'setting p2ptui %s value %s' % (key, value)
    text = read(source, 'p2p-tracker.c') + read(source, 'tracker/trackerconf.c')
    for key in (re.findall(r'\w+\(key, ' + WORD, text) +
                re.findall(r'\{' + WORD + r', (?:true|false),\s*offsetof', text)):
        yield 'setting p2p-tracker ' + key


def answers(source: str) -> Iterator[str]:
    """Keys and words that appear only in some states."""
    rows = read(source, 'msgq/rows*.c')
    for kind, row, key in re.findall(
            r'\b(?:FIELD|ARRAY)\((\w+),\s*(\w+),\s*\w+,\s*(?:ROWS_\w+,\s*)?' + WORD, rows):
        kind = {'TEXT': 'text', 'BOOL': 'boolean', 'U32S': 'array', 'U64S': 'array'}.get(
            kind, 'integer')
        yield 'json-row %s %s %s' % (row, key, kind)
    for name, words in re.findall(r'(\w+)_words\[\] = \{(.*?)\};', rows, re.S):
        yield from ('json-word %s %s' % (name, word) for word in re.findall(WORD, words))
    engine = read(source, 'engine/**/*.c')
    for key in re.findall(r'\b\w*add_(?:field|number)\(\s*[^,;"]+,\s*' + WORD, engine):
        yield 'json-key ' + key
    for word in re.findall(r'core_warn\([^,;]+,[^,;]+,\s*' + WORD, engine):
        yield 'json-warning ' + word
    # Many take a detour to core_warn().
    literals = set(re.findall(WORD, read(source, '**/*.c')))
    for word in literals & set(documented(source, 'p2ptui-json.5', 'an array of these words:')):
        yield 'json-warning ' + word


def peer_messages(source: str) -> Iterator[str]:
    ids = read(source, 'wire/peermsg.h').split('enum peermsg_id {')[1].split('}')[0]
    for name, number in re.findall(r'PEERMSG_(\w+) = (\d+)', ids):
        yield 'peer-message %s %s' % (name.lower(), number)
    for name in re.findall(r'"(?:\d+:)?((?:p2p|lt)_[a-z]+)"', read(source, 'wire/peermsg*.c')):
        yield 'peer-extension ' + name
    talks = read(source, 'engine/**/lan/*.c')
    for name in re.findall(r'talk_notify\([^;"]*' + WORD, talks):
        yield 'peer-notification ' + name
    for call in re.findall(r'json_pack\([^;]*', talks):
        yield from ('peer-notification-key ' + key for key in re.findall(WORD, call))
    for word in re.findall(WORD, read(source, 'engine/**/oldversion_msg.c').split('#include')[-1]):
        yield 'peer-versions-word ' + word
    for key in re.findall(r'"(p2p [a-z]+)"', read(source, 'wire/manifest*.c')):
        yield 'manifest-key ' + key


def link_queries(source: str) -> Iterator[str]:
    for query in re.findall(r'(?:cmp\([\w>-]*query|asks_for\(\w+), "([a-z=]+)"',
                            read(source, 'engine/front/web/*.c')):
        yield 'link-query ' + query


def lines(source: str) -> Set[str]:
    return {line for part in (methods, errors, settings, answers, peer_messages, link_queries)
            for line in part(source)}
