/* SPDX-License-Identifier: MIT */
/* raftlog: what a member of a cluster must not forget, in memory: who it is,
 * its term and vote, and the recent entries. It knows what of that is not on
 * disk yet. No I/O.
 */
#ifndef P2P_TRACKER_RAFTLOG_H
#define P2P_TRACKER_RAFTLOG_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum {
    RAFTLOG_ADDRESS = 264,  /* bytes of HOST:PORT with its NUL */
    RAFTLOG_SERVERS = 2048, /* bytes of an encoded list of members */
    RAFTLOG_LOST = 1, /* as `cluster`: there was one, but the disk is damaged */
};

/* The numbers of both are on disk; the types are libraft's too. */
enum raftlog_type { RAFTLOG_COMMAND = 1, RAFTLOG_BARRIER, RAFTLOG_CHANGE };
enum raftlog_standing { RAFTLOG_NEW, RAFTLOG_JOINED, RAFTLOG_OUT };

/* It never changes. Only the loop's thread counts the holders. */
struct raftlog_row {
    unsigned holders;
    enum raftlog_type type;
    uint64_t index, term;
    uint64_t offset; /* bytes of all rows before it */
    size_t size;
    uint8_t data[];
};

struct raftlog_servers {
    uint64_t index; /* of the entry that named them */
    size_t size;
    uint8_t data[RAFTLOG_SERVERS];
};

/* Up to here the state has everything, and entries may be missing. */
struct raftlog_snapshot {
    uint64_t index; /* 0: this member has nothing of the cluster yet */
    uint64_t term;
    struct raftlog_servers servers;
};

struct raftlog_head {
    uint64_t id; /* random, and new with each empty disk: nobody votes twice */
    uint64_t cluster;  /* random, of the founding; 0: none yet */
    uint64_t parent;   /* the cluster that was given up for this one, or 0 */
    uint64_t standing; /* enum raftlog_standing */
    uint64_t term, vote;
    uint64_t first, last; /* of the rows; last + 1 == first without any */
    char address[RAFTLOG_ADDRESS];
    struct raftlog_snapshot snapshot;
};

struct raftlog {
    struct raftlog_head head;
    struct raftlog_row **rows;
    size_t capacity;
    struct raftlog_servers servers; /* the newest, committed or not */
    uint64_t unwritten;             /* the first row that no write has taken */
    bool is_dirty; /* something has changed since the last one */
};

/* One transaction: `rows` end the log; those from head.first up to them stay.
 */
struct raftlog_write {
    struct raftlog_head head;
    struct raftlog_row **rows;
    size_t count;
    bool has_image; /* the image that was fetched replaces the state */
};

/* A log with this head and no rows yet. */
void raftlog_init(struct raftlog *l, const struct raftlog_head *head);
void raftlog_close(struct raftlog *l);

void raftlog_append(struct raftlog *l, uint64_t term, enum raftlog_type type,
                    const void *data, size_t size);

/* Forget the rows from `index` on. */
void raftlog_truncate(struct raftlog *l, uint64_t index);

/* Make `index` the snapshot, and forget the rows before `first`. */
void raftlog_compact(struct raftlog *l, uint64_t index, uint64_t first);

/* Forget all rows and go on after this snapshot. */
void raftlog_restart(struct raftlog *l, const struct raftlog_snapshot *s);

/* NULL and 0 for what is not here. */
struct raftlog_row *raftlog_row(const struct raftlog *l, uint64_t index);
uint64_t raftlog_term(const struct raftlog *l, uint64_t index);

/* Of the rows behind `after`, up to and with `last`. */
uint64_t raftlog_bytes(const struct raftlog *l, uint64_t after, uint64_t last);

/* Take what has changed; what could not be written counts as changed again. */
void raftlog_begin_write(struct raftlog *l, struct raftlog_write *w);
void raftlog_end_write(struct raftlog *l, struct raftlog_write *w,
                       bool is_written);

#endif /* P2P_TRACKER_RAFTLOG_H */
