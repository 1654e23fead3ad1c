/* SPDX-License-Identifier: MIT */
/* origin: when may an origin be asked? An origin is a member that serves a
 * whole directory: the source of last resort.
 *
 * It gives what nobody else can give now. It joins the others while their lines
 * together carry less than two thirds of its own, so a download takes at most
 * half as long again as from the origin alone. The rate that it reports may be
 * out of date, so its line is first measured with a small probe.
 *
 * Pure: rates are bytes per second, times milliseconds of a steady clock.
 */
#ifndef P2P_ENGINE_ORIGIN_H
#define P2P_ENGINE_ORIGIN_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct bitfield;

enum {
    ORIGIN_WAIT_MS = 1000,  /* for others: until they are connected, until they
                               unchoke us, and until their rate is judged */
    ORIGIN_JUDGE_MS = 3000, /* the last of these, if the origin is not free */
    ORIGIN_RELAY_RATE = 512 * 1024, /* with it films play, so nobody need carry
                                       our data as a relay */
    ORIGIN_SAMPLE_MS = 100,
    ORIGIN_PROBE_MS = 200,  /* besides the round trips of TCP's slow start */
    ORIGIN_PROBE_PART = 20, /* of an item, at most */
    ORIGIN_KEEP_MS = 60000, /* then a measurement is out of date */
    ORIGIN_MINOR = 3,       /* less than one byte in so many */
};

/* How fast a computer answers our requests, over all items. The beginning
 * counts least: it shows slow start, or the burst that a shaper allows. */
struct origin_meter {
    double bytes, ms;  /* moving sums */
    int64_t waited_ms; /* for its blocks, in all */
    int64_t last_ms;   /* is counted up to then */
    uint64_t asked;    /* bytes */
    bool was_busy;     /* with other takers, at its last block */
};

/* What a computer has given us, over all items. */
struct origin_member {
    struct origin_meter meter;
    double peak;    /* rate, lately */
    uint64_t bytes; /* since begin_ms */
    int64_t begin_ms;
    int64_t needed_until_ms; /* as an origin: the others were slow */
};

/* Nothing is under way, and a request follows. The pause counts against its
 * rate if it `had_nothing` that we lacked. */
void origin_member_resume(struct origin_member *m, bool had_nothing,
                          int64_t now_ms);
void origin_member_refused(struct origin_member *m, int64_t now_ms);
void origin_member_gave(struct origin_member *m, uint64_t bytes,
                        int64_t now_ms);

/* `is_awaited`: the time since its last block counts too. */
double origin_meter_rate(const struct origin_meter *m, bool is_awaited,
                         int64_t now_ms);
int64_t origin_meter_waited(const struct origin_meter *m, bool is_awaited,
                            int64_t now_ms);

/* The lines of some computers together. */
struct origin_lines {
    uint32_t count;
    double give;  /* to us */
    double carry; /* for all takers of the item, as estimated */
    double told;  /* in their load reports */
};
void origin_lines_add(struct origin_lines *l, double gives, double told,
                      uint32_t takers);

/* What is known of all who are not origins. */
struct origin_others {
    bool are_connecting; /* some are dialled, or have not told what they have */
    int64_t waited_ms;   /* since the origin could be asked */
    uint32_t takers;     /* of the item, with us */
    struct origin_lines all;     /* who can be asked now */
    struct origin_lines seeders; /* those of them who have every piece */
    int64_t able_ms;     /* since when without a break some can be asked */
    int64_t measured_ms; /* the longest of their meters */
    double rate;         /* at which they give us this item */
    bool is_nearly_done; /* they need less than ORIGIN_WAIT_MS for the rest */
    bool is_our_limit;   /* our own speed limit or disk holds them back */
};

enum origin_use {
    ORIGIN_NOTHING, /* others will be there in a moment */
    ORIGIN_GAPS,    /* only what others cannot give */
    ORIGIN_NEW,     /* also what only seeders have: takers pass it on */
    ORIGIN_PROBE,   /* anything, up to origin_probe_left() */
    ORIGIN_ALL,
};

/* What is known of the origin. */
struct origin_server {
    enum origin_use use; /* so far */
    struct origin_meter meter;
    double told; /* rate; 0: unknown */
    uint32_t rtt_ms;
    uint64_t item_size;
    bool is_asked; /* requests of some item are under way */
    bool is_relayed;
    bool is_busy;    /* with other takers, or it has not told yet */
    bool was_needed; /* for an earlier item, since the others were slow */
};

enum origin_use origin_decide(const struct origin_others *others,
                              const struct origin_server *server,
                              int64_t now_ms);

/* Bytes that the probe may still ask for. */
uint64_t origin_probe_left(const struct origin_meter *m, uint64_t item_size,
                           int64_t now_ms);

/* The publisher of a later version counts as an origin while this holds: it has
 * given so little of `all` bytes that the download hardly depends on it. */
bool origin_is_minor(uint64_t given, uint64_t all);

/* Take the pieces of each of `others` out of `offer`, which holds those of the
 * origin. All have one size. */
void origin_leave_gaps(struct bitfield *offer,
                       const struct bitfield *const *others, size_t count);

#endif /* P2P_ENGINE_ORIGIN_H */
