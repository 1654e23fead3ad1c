/* SPDX-License-Identifier: MIT */
/* revert: bring the author's own files to an earlier version, in place, through
 * apply.h. Nothing is stored but the plan; sharing them follows. What members
 * give goes into the copy's staging, where a repeated revert finds it.
 * Without room for copies, the plan moves files back from the trash.
 *
 *   revert_open -> revert_finish
 *        ^    `--> revert_lend -> the caller's swarm
 *        `---------------------------------'
 *
 * For workers, but for revert_close().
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

/* Files of any version, which a swarm writes to their places in the staging. */
struct revert_loan {
    struct manifest *source;
    struct storage *storage;  /* of that */
    struct bitfield *arrived; /* its verified pieces */
    uint32_t *targets;        /* for each aliased file, that of the revert */
};

/* All zero at first. */
struct revert {
    struct storage *storage;
    struct bitfield *staged; /* verified pieces in the staging */
    struct revert_loan loan; /* until the next revert_open() */
};

/* Fails when a file outside the choice is not as it was published. `spared` is
 * as in struct apply_task. */
int revert_check_unchosen(const struct item_record *old,
                          const struct map *spared, struct err *e);

/* The staging for the place of `r`; free(). */
char *revert_choose_staging(const struct item_record *r);

/* Is the folder there without most of its files, as stops a watch? */
bool revert_has_vanished(const struct item_record *old);

/* `old` (NULL: nothing is at the place) is what lies there, and only its chosen
 * files are replaced or removed. Sets k->missing to the files that neither the
 * place nor the staging has. */
int revert_open(struct revert *r, struct checkout *k,
                const struct item_record *old, const struct map *spared,
                struct err *e);

/* Make r->loan for these files of `source`; they get no names. */
void revert_lend(struct revert *r, const struct manifest *source,
                 const struct bitfield *files, const uint32_t *targets);

/* Leaves in k->missing the files that this computer lacks; with any, nothing
 * has changed. `*notice` as storage_update_take_notice(). */
int revert_finish(struct revert *r, struct checkout *k, char **notice,
                  struct err *e);

/* A database is valid only with its own journals, so all of them join
 * k->missing if one is there. Returns the set of their stems (sidecar.h). */
struct map *revert_omit_databases(struct checkout *k);

void revert_close(struct revert *r);

/* All of that for a download, whose unfinished record is `update`, and only
 * from this computer's files. Those that it lacks are left out, and set in
 * k->missing. The steps stay with `base`. */
int revert_download(struct checkout *k, const struct item_record *update,
                    const struct item_record *base, char **notice,
                    struct err *e);

#endif /* P2P_ENGINE_REVERT_H */
