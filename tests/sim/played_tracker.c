/* SPDX-License-Identifier: MIT */
/* played_tracker: takes versions by the rules of tracker/state/plan_listing.c.
 */
#include "config.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>

#include "crypto/merkle.h"
#include "engine/sync/share/publication.h"
#include "sim/story/play.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/hex.h"
#include "util/mem.h"
#include "wire/manifest.h"
#include "wire/patch.h"

struct publication {
    struct listing listing;
    enum publication_kind kind;
    char base[CARD_HASH_SIZE];
    const struct publication_ops *ops; /* NULL: canceled */
    void *arg;
    int code;
};

struct manifest *played_tracker_manifest(unsigned version)
{
    static const struct manifest_hasher hasher = {sha256_digest,
                                                  merkle_file_root};
    char *path = mem_printf("%s/%u", world->top, version);
    struct manifest *m;
    uint8_t *data;
    size_t size;

    if (fd_read_file(path, 1 << 20, &data, &size) < 0 ||
        manifest_parse_bytes(data, size, &hasher, &m, NULL) < 0) {
        sim_fail("cannot read %s", path);
    }
    free(data);
    free(path);
    return m;
}

void played_tracker_store(unsigned version, const struct manifest *m)
{
    char *path = mem_printf("%s/%u", world->top, version);
    const struct patch_bytes bytes = patch_bytes_of(m);
    const int fd = open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);

    if (version < SIM_VERSIONS &&
        fd_write_all(fd, bytes.data, bytes.size) >= 0) {
        world->versions[version].is_stored = true;
    } else {
        sim_fail("cannot store version %u", version);
    }
    fd_close(fd);
    free(bytes.data);
    free(path);
}

static void store(const struct publication *p, const struct manifest *m)
{
    const struct listing *l = &p->listing;

    played_tracker_store(world->version_count, m);
    sim_trace("the tracker lists %.8s, serial %u:", l->hash,
              (unsigned)l->serial);
    for (size_t i = 0; i < m->file_count; i++) {
        sim_trace("    %s = %d", m->files[i].path,
                  album_content_of(&m->files[i]));
    }
    if (world->takes_turns) {
        disks_check_oddities(m);
    } else {
        album_take(&world->versions[world->version_count], m);
    }
    if (disks_is_idle() && p->kind != PUBLICATION_RESTORE) {
        sim_fail("a computer whose user did nothing has published");
    }
    world->versions[world->version_count].is_sent = true;
    world->versions[world->version_count++].listing = *l;
}

static int judge(const struct publication *p, const struct listing *known)
{
    if (strcmp(known->hash, p->listing.hash) == 0) {
        return P2P_EEXIST;
    }
    if (strcmp(known->by, p->listing.by) != 0 ||
        strcmp(known->name, p->listing.name) != 0) {
        return P2P_EACCES; /* it has no room for another item */
    }
    if (p->kind == PUBLICATION_RESTORE) {
        return p->listing.serial > known->serial ? 0 : P2P_EVERIFY;
    }
    return p->listing.serial > known->serial &&
                   strcmp(known->hash, p->base) == 0
               ? 0
               : P2P_EEXIST;
}

static void answer(void *publication)
{
    struct publication *p = publication;

    if (holds_defer(HOLD_CONFIRMATION, NULL, answer, p)) {
        return;
    }
    if (p->ops != NULL) {
        p->ops->on_done(p->arg,
                        played_group_is_away() ? P2P_ENOTRACKER : p->code,
                        "refused");
    }
    free(p);
}

static void take(struct publication *p)
{
    const struct manifest *m = p->ops != NULL ? p->ops->manifest(p->arg) : NULL;
    const unsigned count = world->version_count;

    p->code = played_group_is_away() ? P2P_ENOTRACKER
              : m == NULL            ? P2P_ENOENT
              : count > 0 ? judge(p, &world->versions[count - 1].listing)
                          : 0;
    if (p->code == P2P_EACCES && world->takes_namesake &&
        m->continues != NULL) {
        world->takes_namesake = false;
        p->code = 0;
        listing_add(&p->listing, true);
    } else if (p->code == 0) {
        store(p, m);
        played_group_catch_up(true);
    }
    sim_later(NULL, answer, p);
}

static void arrive(void *publication)
{
    if (!holds_defer(HOLD_PUBLICATION, NULL, arrive, publication)) {
        take(publication);
    }
}

struct publication *
publication_start(struct core *c, enum publication_kind kind, const char *group,
                  const struct listing *l, const struct publication_ops *ops,
                  void *arg, struct err *e)
{
    struct publication *p = mem_alloc(sizeof *p);

    (void)c, (void)group, (void)e;
    *p = (struct publication){
        .listing = *l, .kind = kind, .ops = ops, .arg = arg};
    sim_later(NULL, arrive, p);
    return p;
}

struct publication *publication_start_version(struct core *c, const char *group,
                                              const struct listing *l,
                                              const struct manifest *base,
                                              const struct publication_ops *ops,
                                              void *arg, struct err *e)
{
    struct publication *p =
        publication_start(c, PUBLICATION_NEW, group, l, ops, arg, e);

    hex_encode(base->hash, MANIFEST_HASH, p->base);
    return p;
}

bool publication_is_sent(const struct publication *p)
{
    return p != NULL;
}

void publication_cancel(struct publication *p)
{
    if (p != NULL) {
        p->ops = NULL;
    }
}
