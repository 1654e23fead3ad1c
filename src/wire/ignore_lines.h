/* SPDX-License-Identifier: MIT */
/* ignore_lines: compares two texts of ignore patterns, line by line. Each
 * function returns lines of `text` in their order, each with its newline; the
 * caller frees the result. No I/O. */
#ifndef P2P_WIRE_IGNORE_LINES_H
#define P2P_WIRE_IGNORE_LINES_H

enum ignore_line_kinds {
    IGNORE_LINES_EXCLUDING = 1, /* those that do not begin with '!' */
    IGNORE_LINES_INCLUDING = 2,
    IGNORE_LINES_ALL = IGNORE_LINES_EXCLUDING | IGNORE_LINES_INCLUDING,
};

/* The lines that `other` lacks. Repeated lines count, so a line is returned
 * once if `text` has it twice and `other` once. */
char *ignore_lines_minus(const char *text, const char *other,
                         enum ignore_line_kinds kinds);

/* The lines that `other` has too. */
char *ignore_lines_common(const char *text, const char *other);

/* The part of `text` that may exclude a path which `other` does not: the
 * exclusions that `other` lacks or overrides with a further '!' line, and the
 * '!' lines behind them. Empty if `other` excludes at least as much. */
char *ignore_lines_uncovered(const char *text, const char *other);

#endif /* P2P_WIRE_IGNORE_LINES_H */
