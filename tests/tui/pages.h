/* SPDX-License-Identifier: MIT */
/* pages: every page, reached on a stage with the keys that lead to it. */
#ifndef P2P_TESTS_TUI_PAGES_H
#define P2P_TESTS_TUI_PAGES_H

#include <stddef.h>

struct stage;

const char *pages_name(size_t n); /* NULL after the last */
void pages_open(struct stage *s, const char *name);

/* With \n for Enter; nothing is answered. */
void pages_press(struct stage *s, const char *keys);

#endif /* P2P_TESTS_TUI_PAGES_H */
