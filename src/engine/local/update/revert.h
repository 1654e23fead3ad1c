/* SPDX-License-Identifier: MIT */
/* revert: brings the author's own files back to an earlier version, in place,
 * through apply.h. Only the plan is stored; the caller shares the files
 * afterwards. Files that are fetched from members go into the copy's staging,
 * where a repeated revert finds them. Files from the trash are copied, or moved
 * back if the disk has no room for copies.
 *
 *    revert_open -> revert_finish
 *         ^    `--> revert_lend -> the caller's swarm
 *         `---------------------------------'
 *
 * k->record is the version to revert to. Functions that return int give 0 or a
 * negative error code. For workers, except for revert_close().
 */
#ifndef P2P_ENGINE_REVERT_H
#define P2P_ENGINE_REVERT_H

#include <stdbool.h>
#include <stdint.h>

struct bitfield;
struct checkout;
struct err;
struct item_record;
struct manifest;
struct map;
struct storage;

/* A storage that is lent to a swarm. The swarm downloads files of some version,
 * `source`, and they are written straight to the paths in the staging where the
 * revert needs the same content. */
struct revert_loan {
    struct manifest *source;
    struct storage *storage;  /* of `source` */
    struct bitfield *arrived; /* the verified pieces of `source` */
    /* For each fetched file of `source`, its index in the revert's version. */
    uint32_t *targets;
};

/* The state of one revert. All zero at first. */
struct revert {
    struct storage *storage;
    struct bitfield *staged; /* verified pieces in the staging */
    struct revert_loan loan; /* until the next revert_open() */
};

/* For a revert of some files only: fails if a file outside the selection is no
 * longer as it was published. `spared` is as in struct apply_task. */
int revert_check_unchosen(const struct item_record *old,
                          const struct map *spared, struct err *e);

/* Returns the staging for the path of `r`, as staging_choose() does, for
 * free(). */
char *revert_choose_staging(const struct item_record *r);

/* Whether the folder exists but lacks most of its files, by the rule that also
 * stops a watch. */
bool revert_has_vanished(const struct item_record *old);

/* Examine the copy and prepare its staging; call it again after each loan.
 * `old` describes what lies at the path, or is NULL if nothing does. Only its
 * selected files are replaced or removed. Sets k->missing to a new set of the
 * files that neither the copy nor the staging has. */
int revert_open(struct revert *r, struct checkout *k,
                const struct item_record *old, const struct map *spared,
                struct err *e);

/* Set up r->loan for fetching these `files` of `source`. They stay in the
 * staging until revert_finish(). */
void revert_lend(struct revert *r, const struct manifest *source,
                 const struct bitfield *files, const uint32_t *targets);

/* Copy the missing files from local sources, and apply the revert. If any has
 * no source, it is left in k->missing and the copy is not changed. `*notice` is
 * as from storage_update_take_notice(). */
int revert_finish(struct revert *r, struct checkout *k, char **notice,
                  struct err *e);

/* A database is valid only with its own journals. So if one of these files is
 * in k->missing, add the others. Returns the set of their stems (sidecar.h),
 * for map_free(). */
struct map *revert_omit_databases(struct checkout *k);

void revert_close(struct revert *r);

/* The whole revert for a download (`revert --local`), from this computer's
 * files only. `update` is the download's unfinished record. Files without a
 * source are left out, and set in k->missing. The steps that were carried out
 * stay stored with `base`. */
int revert_download(struct checkout *k, const struct item_record *update,
                    const struct item_record *base, char **notice,
                    struct err *e);

#endif /* P2P_ENGINE_REVERT_H */
