/* SPDX-License-Identifier: MIT */
/* mirror: one directory that is served as an origin to one group; mirrors.h
 * says what that means, and has the list of them.
 */
#ifndef P2P_ENGINE_MIRROR_H
#define P2P_ENGINE_MIRROR_H

#include <stdbool.h>
#include <stdint.h>

struct backlog_state;
struct command;
struct core;
struct index_row;
struct mirror;

struct mirror_setup {
    struct core *core;
    const char *user_id, *group, *directory; /* copied */
    /* There is no such group, or it is not ours: mirror_free() it. */
    void (*on_refused)(void *arg, struct mirror *s);
    void *arg;
};
struct mirror *mirror_new(const struct mirror_setup *setup);
void mirror_forget(struct mirror *s); /* what the profile knows of its disks */
void mirror_free(struct mirror *s);

const char *mirror_user_id(const struct mirror *s);
const char *mirror_group(const struct mirror *s);
const char *mirror_directory(const struct mirror *s);

/* From the next look on. */
void mirror_set_keeps_litter(struct mirror *s, bool keeps_litter);
bool mirror_keeps_litter(const struct mirror *s);

/* Begin, or look again; `s` may be gone afterwards. */
void mirror_wake(struct mirror *s);

/* Until the next mirror_wake(); `why` is told to who waits. */
void mirror_stop(struct mirror *s, const char *why);

/* Answer `request` when all that is there is shared, or cannot be. */
void mirror_wait(struct mirror *s, uint64_t request);

/* `upload_file` of a file that must keep its served name: one that was
 * unpublished, or with --replace a decayed one in a subdirectory. False for any
 * other path. */
bool mirror_accept(struct mirror *s, const struct command *command);

/* As in watches.h. Without `row` the backlog is that of the whole directory;
 * false when `row` is none of its files. */
bool mirror_get_backlog(const struct mirror *s, const struct index_row *row,
                        struct backlog_state *out);
bool mirror_flush(struct mirror *s, int64_t since_ms);

/* Call `act` for each item that is a file of the directory. */
void mirror_each_item(struct mirror *s,
                      void (*act)(struct core *c, struct index_row *row));

/* An item was withdrawn from the group. False when it is none of ours. `by_us`:
 * because the file changed or is gone. Otherwise the file stays unpublished, or
 * with `is_replaced` until it changes. */
bool mirror_unpublished(struct mirror *s, const struct index_row *row,
                        bool is_replaced, bool *by_us);

#endif /* P2P_ENGINE_MIRROR_H */
