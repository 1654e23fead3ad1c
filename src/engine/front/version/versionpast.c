/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/version/versionpast.h"

#include <stdlib.h>
#include <string.h>

#include "crypto/merkle.h"
#include "crypto/sha256.h"
#include "engine/front/version/versionjob_parts.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/itemrecord.h"
#include "engine/local/update/versionfiles.h"
#include "engine/sync/lookup/inquiry.h"
#include "util/bitfield.h"
#include "util/clock.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

static struct versionpast_entry *find(const struct versionpast *p,
                                      const uint8_t *hash)
{
    return p != NULL && p->by_hash != NULL
               ? map_get(p->by_hash, hash, MANIFEST_HASH)
               : NULL;
}

static enum versionpast_trust trust_of(const struct versionpast *p,
                                       const struct listing *l)
{
    return strcmp(l->signer, p->key) == 0 ? VERSIONPAST_GENUINE
           : map_get_text(p->earlier_keys, l->signer) != NULL
               ? VERSIONPAST_EARLIER_KEY
               : VERSIONPAST_FOREIGN;
}

static struct versionpast_entry *add(struct versionpast *p,
                                     const struct version *v)
{
    struct versionpast_entry *e = find(p, v->hash);

    if (e == NULL) {
        e = mem_calloc(1, sizeof *e);
        (void)map_put(p->by_hash, v->hash, MANIFEST_HASH, e);
    }
    e->version = *v;
    e->trust = trust_of(p, &v->listing);
    return e;
}

/* A holder who has skipped fewer versions has the finer counts. */
static void take_version(struct versionpast *p, size_t holder,
                         struct version *v)
{
    struct versionpast_entry *e = find(p, v->hash);
    const enum versionpast_trust trust = trust_of(p, &v->listing);

    v->contents = 1; /* none is known to be here */
    if ((e == NULL || (!e->is_local &&
                       (trust > e->trust ||
                        (trust == e->trust &&
                         v->previous_serial > e->version.previous_serial)))) &&
        listing_is_signed(&v->listing)) {
        e = add(p, v);
    }
    if (e != NULL && e->is_local && trust > e->trust &&
        listing_is_signed(&v->listing)) {
        e->trust = trust;
    }
    if (e != NULL && e->is_local && e->version.previous_serial == 0 &&
        v->previous_serial > p->first_local.previous_serial) {
        p->first_local = *v;
    }
    if (e != NULL) {
        e->holders |= UINT64_C(1) << holder;
        e->is_offered = true;
    }
}

static int newest_first(const void *a, const void *b)
{
    const uint64_t x =
        (*(struct versionpast_entry *const *)a)->version.listing.serial;
    const uint64_t y =
        (*(struct versionpast_entry *const *)b)->version.listing.serial;

    return (x < y) - (x > y);
}

static void read_lists(struct versionjob *j)
{
    struct versionpast *p = j->past;
    struct versionpast_entry *e;
    struct listing any = j->item;
    struct version v;
    size_t cursor = 0;

    p->by_hash = map_new();
    for (size_t i = 0; i < j->list.count; i++) {
        e = add(p, &j->list.all[i]);
        e->is_local = true;
        e->is_of_original =
            j->copy != NULL && j->copy->is_original &&
            e->version.listing.serial <= j->copy->listing.serial;
    }
    any.serial = UINT64_MAX; /* the tracker may be back from an old backup */
    for (size_t h = 0; h < p->holder_count; h++) {
        json_t *o = json_loadb((const char *)p->lists[h].data, p->lists[h].size,
                               0, NULL);
        json_t *rows = json_object_get(o, "versions");

        for (size_t i = 0;
             i < json_array_size(rows) && i < OLDVERSION_MSG_VERSIONS; i++) {
            if (oldversion_msg_read_version(json_array_get(rows, i), &any,
                                            &v)) {
                take_version(p, h, &v);
            }
        }
        json_decref(o);
    }
    p->entries = mem_calloc(map_count(p->by_hash) + 1,
                            sizeof(struct versionpast_entry *));
    while ((e = map_next(p->by_hash, &cursor, NULL, NULL)) != NULL) {
        p->entries[p->count++] = e;
    }
    qsort(p->entries, p->count, sizeof(struct versionpast_entry *),
          newest_first);
}

/* ---- Manifests ---------------------------------------------------------- */

static const struct manifest *patch_base(const struct versionjob *j)
{
    return j->past->fetched != NULL ? j->past->fetched
           : j->copy != NULL        ? j->copy->manifest
                                    : j->newest;
}

void versionpast_ask(struct versionjob *j, const uint8_t hash[32])
{
    struct versionpast *p = j->past;
    const struct versionpast_entry *e = find(p, hash);

    if (e != NULL && e->holders != 0 && patch_base(j) != NULL) {
        p->asked = &p->holders[__builtin_ctzll(e->holders)];
        p->query = oldversion_msg_query_of(OLDVERSION_MSG_MANIFEST,
                                           &e->version.listing);
        memcpy(p->query.base, patch_base(j)->hash, MANIFEST_HASH);
    }
}

int versionpast_load(struct versionjob *j, const uint8_t *hash,
                     struct manifest **out)
{
    const struct manifest *near = j->manifest != NULL ? j->manifest
                                  : j->copy != NULL   ? j->copy->manifest
                                                      : NULL;

    if (j->newest != NULL &&
        memcmp(hash, j->newest->hash, MANIFEST_HASH) == 0) {
        near = j->newest;
    }
    if (j->past != NULL && j->past->fetched != NULL &&
        memcmp(hash, j->past->fetched->hash, MANIFEST_HASH) == 0) {
        near = j->past->fetched;
    }
    if (versions_load(j->db, &j->item, hash, near, out, NULL) < 0) {
        versionpast_ask(j, hash);
        return P2P_ENOENT;
    }
    return 0;
}

static struct manifest *parse_answer(struct patch_bytes answer,
                                     const struct manifest *base)
{
    static const struct manifest_hasher hasher = {sha256_digest,
                                                  merkle_file_root};
    struct patch_bytes body = {answer.data + 1, answer.size - 1}, patched = {0};
    struct manifest *m = NULL;
    int rv = 0;

    if (answer.data[0] == OLDVERSION_MSG_PATCH) {
        patched = patch_bytes_of(base);
        rv = patch_apply(&patched, body, NULL);
        body = patched;
    }
    rv = rv < 0 ? rv
                : manifest_parse_bytes(body.data, body.size, &hasher, &m, NULL);
    free(patched.data);
    return rv == 0 ? m : NULL;
}

static void take_manifest(struct versionjob *j)
{
    struct versionpast *p = j->past;
    struct versionpast_entry *e = find(p, p->query.version);
    struct manifest *m =
        p->answer.size > 1 ? parse_answer(p->answer, patch_base(j)) : NULL;

    if (m != NULL && inquiry_fits(&e->version.listing, m)) {
        manifest_free(p->fetched);
        p->fetched = m;
    } else {
        manifest_free(m);
        e->holders &= e->holders - 1;
    }
    free(p->answer.data);
    p->answer = (struct patch_bytes){0};
    p->asked = NULL;
}

/* ---- The list ----------------------------------------------------------- */

static bool is_accepted(const struct versionpast_entry *e)
{
    return e->is_of_original || e->trust == VERSIONPAST_GENUINE;
}

/* Only as far as a signature leaves a doubt. */
static bool follow_bases(struct versionjob *j)
{
    struct versionpast *p = j->past;
    size_t end = p->count;

    while (end > 0 && is_accepted(p->entries[end - 1])) {
        end--;
    }
    for (; p->checked + 1 < end; p->checked++) {
        const struct versionpast_entry *e = p->entries[p->checked];
        struct manifest *m;

        if (e->trust == VERSIONPAST_GENUINE &&
            p->entries[p->checked + 1]->trust != VERSIONPAST_GENUINE &&
            versionpast_load(j, e->version.hash, &m) == 0) {
            struct versionpast_entry *base =
                m->has_base ? find(p, m->base) : NULL;

            if (base != NULL) {
                base->trust = VERSIONPAST_GENUINE;
            }
            manifest_free(m);
        }
        if (p->asked != NULL) {
            return false;
        }
    }
    return true;
}

/* In the first version that this computer knew, every file counts as new. A
 * holder's counts replace that if they start from a version that is shown. */
static void link_first_local(struct versionpast *p)
{
    const struct version *v = &p->first_local;
    const struct versionpast_entry *from = find(p, v->previous);
    struct versionpast_entry *e = find(p, v->hash);

    if (e != NULL && from != NULL &&
        (is_accepted(from) || from->trust == VERSIONPAST_EARLIER_KEY) &&
        from->version.listing.serial < e->version.listing.serial) {
        e->version.changes = v->changes;
        e->version.previous_serial = v->previous_serial;
        memcpy(e->version.previous, v->previous, MANIFEST_HASH);
    }
}

bool versionpast_merge(struct versionjob *j)
{
    struct versionpast *p = j->past;

    if (p->by_hash == NULL) {
        read_lists(j);
    } else if (p->asked != NULL) {
        take_manifest(j);
    }
    if (!p->is_merged && follow_bases(j)) {
        p->is_merged = true;
        link_first_local(p);
        j->list.all =
            mem_resize(j->list.all, p->count + 1, sizeof *j->list.all);
        j->list.count = 0;
        for (size_t i = 0; i < p->count; i++) {
            if (p->entries[i]->is_local ||
                p->entries[i]->trust != VERSIONPAST_FOREIGN) {
                j->list.all[j->list.count++] = p->entries[i]->version;
            }
        }
    }
    return p->is_merged;
}

bool versionpast_is_marked(const struct versionpast *p, const uint8_t hash[32])
{
    const struct versionpast_entry *e = find(p, hash);

    return e != NULL && !is_accepted(e);
}

bool versionpast_is_offered(const struct versionpast *p, const uint8_t hash[32])
{
    const struct versionpast_entry *e =
        p != NULL && p->by_hash != NULL
            ? map_get(p->by_hash, hash, MANIFEST_HASH)
            : NULL;

    return e != NULL && e->is_offered;
}

bool versionpast_is_foreign(const struct versionpast *p, const uint8_t hash[32])
{
    const struct versionpast_entry *e =
        p != NULL && p->by_hash != NULL
            ? map_get(p->by_hash, hash, MANIFEST_HASH)
            : NULL;

    return e != NULL && e->trust == VERSIONPAST_FOREIGN;
}

/* ---- Files -------------------------------------------------------------- */

/* Root -> the first chosen file with it that this computer lacks. */
static struct map *find_missing(struct versionjob *j,
                                const struct bitfield *chosen)
{
    struct map *missing = map_new();

    for (size_t i = j->manifest->file_count; i-- > 0;) {
        struct manifest_file *f = &j->manifest->files[i];

        if (choice_has(chosen, i) && f->size > 0 &&
            !atomic_load(&j->task.is_stopped) &&
            !versionfiles_verify(j->files, f)) {
            (void)map_put(missing, f->root, sizeof f->root, f);
        }
    }
    return missing;
}

static bool has_unasked(const struct versionjob *j, const struct map *missing,
                        uint64_t holders)
{
    const struct manifest_file *f;
    size_t cursor = 0;

    do {
        f = map_next(missing, &cursor, NULL, NULL);
    } while (f != NULL &&
             (holders & ~j->past->search.asked[f - j->manifest->files]) == 0);
    return f != NULL;
}

/* Takes `m`, the manifest of `e`. */
static void choose_needed(struct versionjob *j, const struct map *missing,
                          const struct versionpast_entry *e, struct manifest *m)
{
    struct versionpast_search *s = &j->past->search;

    manifest_free(s->source);
    bitfield_free(s->needed);
    s->listing = &e->version.listing;
    s->source = m;
    s->needed = bitfield_new((uint32_t)m->file_count);
    s->targets = mem_resize(s->targets, m->file_count + 1, sizeof *s->targets);
    for (uint32_t k = 0; k < m->file_count; k++) {
        const struct manifest_file *f =
            map_get(missing, m->files[k].root, sizeof f->root);
        const uint32_t i = f != NULL ? (uint32_t)(f - j->manifest->files) : 0;

        if (f != NULL && f->size == m->files[k].size &&
            (s->tried == 0 ? i == k : (e->holders & ~s->asked[i]) != 0)) {
            s->asked[i] |= e->holders;
            s->targets[k] = i;
            s->is_due = true;
            (void)bitfield_set(s->needed, k);
        }
    }
}

/* The holders to ask through entry `at`. An archive may list years of versions,
 * so of the old ones only each holder's nearest to `own` are tried. */
static uint64_t holders_to_try(const struct versionpast *p, size_t own,
                               size_t at)
{
    enum { RECENT_S = 31 * 86400 };
    const struct versionpast_entry *e = p->entries[at];
    const bool is_old =
        (int64_t)e->version.listing.serial < clock_wall() - RECENT_S;
    uint64_t holders = e->holders;

    for (size_t i = own; is_old && holders != 0 && i != at;
         i = i < at ? i + 1 : i - 1) {
        holders &= i < p->count ? ~p->entries[i]->holders : holders;
    }
    return holders;
}

/* First through the job's own version, then through older and newer ones. */
bool versionpast_needs(struct versionjob *j, const struct bitfield *chosen)
{
    struct versionpast *p = j->past;
    struct versionpast_search *s;
    struct map *missing;
    size_t own = 0;

    if (p == NULL || p->holder_count == 0) {
        return false;
    }
    s = &p->search;
    if (s->asked == NULL) {
        s->asked = mem_calloc(j->manifest->file_count + 1, sizeof *s->asked);
    }
    while (own < p->count && memcmp(p->entries[own]->version.hash,
                                    j->version->hash, MANIFEST_HASH) != 0) {
        own++;
    }
    missing = find_missing(j, chosen);
    while (s->tried < p->count && !s->is_due && p->asked == NULL) {
        const size_t at = (own + s->tried) % p->count;
        const struct versionpast_entry *e = p->entries[at];
        struct manifest *m;

        if (s->tried == 0) {
            choose_needed(j, missing, e, manifest_ref(j->manifest));
        } else if (has_unasked(j, missing, holders_to_try(p, own, at)) &&
                   versionpast_load(j, e->version.hash, &m) == 0) {
            choose_needed(j, missing, e, m);
        }
        s->tried += p->asked == NULL;
    }
    map_free(missing, NULL);
    return s->is_due || p->asked != NULL;
}

void versionpast_end_search(struct versionpast *p)
{
    manifest_free(p->search.source);
    bitfield_free(p->search.needed);
    free(p->search.asked);
    free(p->search.targets);
    p->search = (struct versionpast_search){0};
}

void versionpast_free(struct versionpast *p)
{
    if (p == NULL) {
        return;
    }
    for (size_t i = 0; i < p->holder_count; i++) {
        free(p->lists[i].data);
    }
    map_free(p->earlier_keys, NULL);
    map_free(p->by_hash, free);
    manifest_free(p->fetched);
    versionpast_end_search(p);
    free(p->answer.data);
    free(p->entries);
    free(p);
}
