/* SPDX-License-Identifier: MIT */
/* versionpast: what members have told an author of her item's past, and which
 * of it is genuine: a version that her present key has signed, or that the
 * `p2p base` of a genuine one names. One that only her earlier key has signed,
 * or that is here or listed, is kept with a mark; this computer vouches for
 * those of its original. For workers; versionfetch.h brings what they need. */
#ifndef P2P_ENGINE_VERSIONPAST_H
#define P2P_ENGINE_VERSIONPAST_H

#include <stdbool.h>
#include <stdint.h>

#include "engine/local/update/versionrow.h"
#include "engine/peers/member/endpoint.h"
#include "engine/sync/oldversion/oldversion_poll.h"
#include "wire/patch.h"

struct versionjob;

enum versionpast_trust {
    VERSIONPAST_FOREIGN,
    VERSIONPAST_EARLIER_KEY,
    VERSIONPAST_GENUINE
};

struct versionpast_entry {
    struct version version;
    enum versionpast_trust trust;
    uint64_t holders; /* a bit for each that is still to be asked */
    bool is_local;    /* here, or listed */
    bool is_offered;  /* by a member */
    bool is_of_original;
};

/* The search for files of the job's version. A holder gives them only through a
 * version that he has had, so the others are tried too. */
struct versionpast_search {
    size_t tried;    /* versions */
    uint64_t *asked; /* for each file, a bit for each holder */

    /* The version that is tried now. */
    const struct listing *listing;
    struct manifest *source;
    struct bitfield *needed; /* files of `source` */
    uint32_t *targets;       /* for each of those, the job's file */
    bool is_due;             /* its holders are still to be asked */
};

struct versionpast {
    char key[PUBKEY_SIZE];
    struct map *earlier_keys; /* a set */
    struct endpoint holders[OLDVERSION_POLL_PEERS];
    struct patch_bytes lists[OLDVERSION_POLL_PEERS]; /* their answers */
    size_t holder_count;

    struct version first_local; /* as a holder describes it */
    struct map *by_hash;
    struct versionpast_entry **entries; /* newest first */
    size_t count, checked;
    bool is_merged;
    struct manifest *fetched; /* the last one */

    /* What the job waits for: a manifest, or files of its version. */
    const struct endpoint *asked;
    struct oldversion_msg_query query;
    struct patch_bytes answer;
    struct versionpast_search search;
    bool was_cut_short; /* some that were offered have not come */
};

void versionpast_free(struct versionpast *p); /* NULL is allowed. */

/* Add the members' versions to the job's list; false while it waits. */
bool versionpast_merge(struct versionjob *j);

/* For a manifest that is not here: have the job wait for the next holder. */
void versionpast_ask(struct versionjob *j, const uint8_t hash[32]);

/* One that is here or was fetched; else P2P_ENOENT, after versionpast_ask(). */
int versionpast_load(struct versionjob *j, const uint8_t *hash,
                     struct manifest **out);

/* True when the job has to wait for some of these files. */
bool versionpast_needs(struct versionjob *j, const struct bitfield *chosen);
void versionpast_end_search(struct versionpast *p);

bool versionpast_is_marked(const struct versionpast *p, const uint8_t hash[32]);
bool versionpast_is_offered(const struct versionpast *p,
                            const uint8_t hash[32]);
bool versionpast_is_foreign(const struct versionpast *p,
                            const uint8_t hash[32]);

#endif /* P2P_ENGINE_VERSIONPAST_H */
