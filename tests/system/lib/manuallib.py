# SPDX-License-Identifier: MIT
"""The code blocks of the manual, by section. tests/docs/runners.py says which test runs each."""

from boxlib import TOP


def sections(path: str) -> dict[str, list[str]]:
    """The lines of the fenced and indented blocks under each heading that has some."""
    found: dict[str, list[str]] = {}
    heading, is_fenced = '', False
    for line in (TOP / path).read_text(encoding='utf-8').splitlines():
        if line.lstrip().startswith('```'):
            is_fenced = not is_fenced
        elif not is_fenced and line.startswith('#'):
            heading = line.lstrip('# ')
        elif line.strip() and (is_fenced or line.startswith('    ')):
            found.setdefault(heading, []).append(line.strip())
    return found


def commands(page: str, heading: str, values: dict[str, str]) -> list[str]:
    """The lines of one section of docs/PAGE, with the test's values in place of the page's."""
    text = '\n'.join(sections('docs/' + page)[heading])
    for shown, typed in values.items():
        text = text.replace(shown, typed)
    return text.splitlines()
