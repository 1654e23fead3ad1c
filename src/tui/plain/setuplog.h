/* SPDX-License-Identifier: MIT */
/* setuplog: with --setup, each -c line needs to succeed only once, and later
 * runs skip it. The profile's file "setup" has a row for each line that has
 * succeeded: a hash of its words without passwords, and the group that was in
 * use after it. */
#ifndef P2P_TUI_SETUPLOG_H
#define P2P_TUI_SETUPLOG_H

struct err;
struct setuplog;

/* Read the profile's log; a missing file counts as empty. Returns 0, or a
 * negative error code. */
int setuplog_open(const char *state_dir, struct setuplog **out, struct err *e);
void setuplog_free(struct setuplog *s); /* `s` may be NULL, also below */

/* Call it before the line `text` is run. If an earlier run has done that line,
 * returns the name of its command, and replaces the string `*group` by the
 * group that was in use after it. Otherwise returns NULL, and the line is to be
 * run. */
const char *setuplog_begin(struct setuplog *s, const char *text, char **group);

/* Record that the line last passed to setuplog_begin() has succeeded, leaving
 * `group` (may be NULL) in use. Returns 0, or a negative error code. */
int setuplog_commit(struct setuplog *s, const char *group, struct err *e);

#endif /* P2P_TUI_SETUPLOG_H */
