/* SPDX-License-Identifier: MIT */
/* entries: a history on its way from and to a tracker, page by page. Workers
 * check the signatures.
 */
#ifndef P2P_ENGINE_ENTRIES_H
#define P2P_ENGINE_ENTRIES_H

#include <jansson.h>
#include <stddef.h>
#include <stdint.h>

struct disk_port;
struct entries;
struct entry;
struct err;
struct history;
struct session;

struct entries_setup {
    struct session *session;
    const char *pin; /* of the tracker; copied */
    struct disk_port *port;
    json_t *which;      /* taken: the parameter that names the group */
    const char *group;  /* hash of its first entry; NULL when not known */
    const char *method; /* static; NULL: group.entries */
    uint32_t from;
    /* A page; it takes the entries. An error ends the reading. */
    int (*take)(void *arg, uint32_t from, struct entry **entries, size_t count,
                struct err *e);
    /* `result` is the tracker's last answer, borrowed; NULL after an error. */
    void (*on_end)(void *arg, int code, const char *text, json_t *result);
    void *arg;
};

/* It is gone when on_end() is called, which is never inside this call. */
struct entries *entries_read(const struct entries_setup *setup);
void entries_cancel(struct entries *r); /* not inside take(); NULL is allowed */

/* For take(): add a page to a history that is read from its beginning. */
int entries_append(struct history *h, struct entry **entries, size_t count,
                   struct err *e);

/* The parameters of group.write for entries from number `from` on, as many of
 * `*count` as a line has room for; `*count` becomes their number. */
json_t *entries_pack(const char *group, uint32_t from,
                     struct entry *const *entries, uint32_t *count);

/* The sentence for an entry of a kind that only a later version knows. */
const char *entries_unknown_text(void);

#endif /* P2P_ENGINE_ENTRIES_H */
