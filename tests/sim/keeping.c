/* SPDX-License-Identifier: MIT */
/* keeping: the model for `sim_copy --keep`. A content that an update finds in a
 * copy stays there if the new version has neither it nor a file at its path.
 * The model reads the disk and the manifests, not the engine's list. */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "engine/local/selection/selection.h"
#include "engine/local/store/itemrecord.h"
#include "engine/local/update/apply.h"
#include "sim/sim.h"
#include "util/bitfield.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

/* While an update is unfinished, a later version may still overwrite a file. */
enum { FREE, PENDING, KEPT };

static void compare_with_disk(bool may_lack)
{
    for (unsigned place = 0; world->keeps && place < SIM_PLACES; place++) {
        char *top = place_top(place);
        const bool *found = places_find_contents(top);

        for (int c = 0; c < SIM_CONTENTS && !stick_is_absent(place); c++) {
            if (!found[c] && world->kept[place][c] != FREE && !may_lack) {
                sim_fail("the kept content %d has left %s", c, top);
            } else if (!found[c]) {
                world->kept[place][c] = FREE;
            }
        }
        free(top);
    }
}

void keeping_check(void)
{
    compare_with_disk(false);
}

void keeping_accept_changes(void)
{
    compare_with_disk(true);
}

/* SIM_PLACES if it lies at none of the usual ones. */
static unsigned find_place(const struct item_record *r)
{
    unsigned found = SIM_PLACES;

    for (unsigned place = 0; place < SIM_PLACES; place++) {
        char *directory = place_directory(place);

        if (strcmp(directory, r->directory) == 0 &&
            strcmp(r->file_name, SIM_ITEM) == 0) {
            found = place;
        }
        free(directory);
    }
    return found;
}

static void settle_pending(unsigned place, uint8_t state)
{
    for (int c = 0; place < SIM_PLACES && c < SIM_CONTENTS; c++) {
        if (world->kept[place][c] == PENDING) {
            world->kept[place][c] = state;
            world->kept_count += state == KEPT;
        }
    }
}

void keeping_note_removal(const struct item_record *r)
{
    const unsigned place = find_place(r);

    settle_pending(place, FREE);
    if (place < SIM_PLACES) {
        archive_release_place(place);
    }
}

static bool has_path(const struct manifest *m, const char *path)
{
    bool has = false;

    for (size_t i = 0; i < m->file_count; i++) {
        has |= strcmp(m->files[i].path, path) == 0;
    }
    return has;
}

/* An orphan's copy may share its place with later files of its successor. */
static bool was_published_before(int content, const struct listing *l)
{
    bool was = false;

    for (unsigned v = 0; v < world->version_count; v++) {
        for (unsigned i = 0; i < SIM_PATHS; i++) {
            was |= world->versions[v].contents[i] == content &&
                   world->versions[v].listing.serial < l->serial;
        }
    }
    return was;
}

static void expect_deleted_to_stay(unsigned place, const struct item_record *r)
{
    char *top = place_top(place);

    for (unsigned i = 0; i < SIM_PATHS; i++) {
        const int c = place_content(top, i);

        if (c > CONTENT_EMPTY && was_published_before(c, &r->listing) &&
            world->kept[place][c] == FREE && album_paths[i][0] != '.' &&
            !has_path(r->manifest, album_paths[i])) {
            world->kept[place][c] = PENDING;
        }
    }
    free(top);
}

/* By the first name of a path, which is all that a seed excludes. */
bool keeping_excludes(const struct file_selection *filter, const char *path)
{
    char *word = mem_strndup(path, strcspn(path, "/"));
    const bool is = selection_has(filter, SELECT_EXCLUDE, word) &&
                    !selection_has(filter, SELECT_EXCEPTION, NULL);

    free(word);
    return is;
}

WRAP(apply_update);

/* A lost --only word keeps its files even if they move into an excluded
 * directory. lab/destinations.c checks that nothing is fetched for it. */
bool keeping_is_stray(const struct apply_task *t, const char *path)
{
    struct map *strays = map_new();
    bool is;

    selection_list_strays(t->new->filter, SELECT_STRAY, strays);
    selection_list_strays(t->old != NULL ? t->old->filter : NULL, SELECT_STRAY,
                          strays);
    is = map_get_text(strays, path) != NULL;
    map_free(strays, NULL);
    return is;
}

/* An update neither brings, changes nor removes an excluded file. */
static int apply_checked(const struct apply_task *t,
                         const struct storage_stamp *built,
                         struct apply_result *out, struct err *e)
{
    char *top = mem_join(t->new->directory, t->new->file_name);
    const bool has_filter = t->new->filter != NULL;
    int before[SIM_PATHS] = {0}, rv;

    for (unsigned i = 0; has_filter && i < SIM_PATHS; i++) {
        before[i] = place_content(top, i);
    }
    continuity_begin(t);
    rv = real_apply_update(t, built, out, e);
    continuity_end();
    for (unsigned i = 0; i < SIM_PATHS; i++) {
        if (t->omitted == NULL &&
            keeping_excludes(t->new->filter, album_paths[i]) &&
            !keeping_is_stray(t, album_paths[i])) {
            counters_add(COUNT_EXCLUDED, 1);
            if (place_content(top, i) != before[i]) {
                sim_fail("an update has changed the excluded %s in %s",
                         album_paths[i], top);
            }
        }
    }
    free(top);
    return rv;
}

int wrap_apply_update(const struct apply_task *t,
                      const struct storage_stamp *built,
                      struct apply_result *out, struct err *e)
{
    const unsigned place = find_place(t->new);
    const struct manifest *m = t->new->manifest;
    const bool is_local_revert = t->omitted != NULL;
    int rv;

    if (place < SIM_PLACES &&
        (is_local_revert || t->new->mode == ITEM_REPAIR)) {
        archive_begin_repair(place, m);
    }
    if (!world->keeps || place == SIM_PLACES) {
        return apply_checked(t, built, out, e);
    }
    keeping_check();
    archive_begin_update(place, t);
    settle_pending(place, FREE);
    if (!is_local_revert && !world->has_original && !world->has_imported &&
        !world->has_stopped_keeping) {
        expect_deleted_to_stay(place, t->new);
    }
    for (size_t i = 0; !is_local_revert && i < m->file_count; i++) {
        world->kept[place][album_content_of(&m->files[i])] = FREE;
    }
    rv = apply_checked(t, built, out, e);
    keeping_check();
    if (rv == 0 && bitfield_count(out->missing) == 0 &&
        !world->has_lost_profile && !world->has_copied) {
        settle_pending(place, KEPT);
    }
    return rv;
}
