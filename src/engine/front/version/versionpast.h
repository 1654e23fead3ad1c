/* SPDX-License-Identifier: MIT */
/* versionpast: the earlier versions of an item that other members report to its
 * author, and how far each can be trusted.
 *
 * A version is genuine if the author's current key has signed it, or if a
 * genuine version names it as its `p2p base`. Any other version is kept only if
 * an earlier key of the author has signed it, or if it is on this computer or
 * in the group's list. It is then marked with "?", unless it belongs to the
 * history of this computer's original.
 *
 * Runs on a disk worker. When a function needs something from a member, it
 * records the request here, and versionfetch.h fetches it before the job runs
 * again.
 */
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
    /* No key of the author has signed it. */
    VERSIONPAST_FOREIGN,
    VERSIONPAST_EARLIER_KEY,
    VERSIONPAST_GENUINE
};

struct versionpast_entry {
    struct version version;
    enum versionpast_trust trust;
    /* A bit for each member (holder) that offers it and has not failed to
     * supply its manifest. */
    uint64_t holders;
    bool is_local;   /* on this computer, or in the group's list */
    bool is_offered; /* a member has listed it */
    /* It belongs to the history of this computer's original. */
    bool is_of_original;
};

/* The search for the files of the job's version. A member (holder) serves a
 * file only as part of a version that it has had, so other versions with the
 * same content are tried too. */
struct versionpast_search {
    size_t tried;    /* number of versions tried */
    uint64_t *asked; /* for each file, a bit for each holder already asked */

    /* The version that is being tried. */
    const struct listing *listing;
    struct manifest *source;
    struct bitfield *needed; /* files of `source` */
    uint32_t *targets;       /* file of `source` -> file of the job's version */
    bool is_due;             /* its holders must still be asked for `needed` */
};

struct versionpast {
    /* The author's current key. */
    char key[PUBKEY_SIZE];
    /* The set of all keys that the author has had, including `key`. Empty if
     * the author's card is still the first one. */
    struct map *earlier_keys;
    struct endpoint holders[OLDVERSION_POLL_PEERS];
    /* Each holder's list of versions, as it was received. */
    struct patch_bytes lists[OLDVERSION_POLL_PEERS];
    size_t holder_count;

    /* The first version that this computer knew, with a holder's count of its
     * changes. */
    struct version first_local;
    struct map *by_hash;
    struct versionpast_entry **entries; /* newest first */
    size_t count, checked;
    bool is_merged;
    struct manifest *fetched; /* the manifest fetched last */

    /* What the job waits for: a manifest from the holder `asked`, or the files
     * of `search`. */
    const struct endpoint *asked;
    struct oldversion_msg_query query;
    struct patch_bytes answer;
    struct versionpast_search search;
    bool was_cut_short; /* some offered files have not arrived */
};

void versionpast_free(struct versionpast *p); /* NULL is allowed. */

/* Take in the members' answers, and merge their versions into j->list. Returns
 * false while the job must wait for a manifest. */
bool versionpast_merge(struct versionjob *j);

/* Record a request for the manifest `hash` to the next holder that offers it.
 * Does nothing if there is none. */
void versionpast_ask(struct versionjob *j, const uint8_t hash[32]);

/* Load a manifest that is stored here or was fetched; manifest_free() it.
 * Returns 0, or calls versionpast_ask() and returns P2P_ENOENT. */
int versionpast_load(struct versionjob *j, const uint8_t *hash,
                     struct manifest **out);

/* Find the next holders to ask for those `chosen` files that this computer
 * lacks. Returns true if the job must wait for files or a manifest, and false
 * if nothing is missing or nobody is left to ask. */
bool versionpast_needs(struct versionjob *j, const struct bitfield *chosen);
void versionpast_end_search(struct versionpast *p);

/* Whether a version is marked with "?", is listed by a member, or has the trust
 * VERSIONPAST_FOREIGN. All three return false if `p` is NULL or the version is
 * unknown. */
bool versionpast_is_marked(const struct versionpast *p, const uint8_t hash[32]);
bool versionpast_is_offered(const struct versionpast *p,
                            const uint8_t hash[32]);
bool versionpast_is_foreign(const struct versionpast *p,
                            const uint8_t hash[32]);

#endif /* P2P_ENGINE_VERSIONPAST_H */
