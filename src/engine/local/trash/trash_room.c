/* SPDX-License-Identifier: MIT */
/* trash_room: frees space on a full disk, or tells the user how to. Declared in
 * trash.h. */
#include "config.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "engine/local/disk/diskping.h"
#include "engine/local/store/removal.h"
#include "engine/local/trash/trash.h"
#include "engine/local/trash/trash_internal.h"
#include "msgq/status.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/units.h"

static bool find_device(const char *path, dev_t *out)
{
    struct stat status;

    if (!diskping_answers(path, DISKPING_BRIEF) || stat(path, &status) < 0) {
        return false;
    }
    *out = status.st_dev;
    return true;
}

/* `disk` need not exist yet. */
static bool find_disk(const char *disk, dev_t *out)
{
    char *path = mem_strdup(disk), *slash;
    bool is_found;

    while (!(is_found = find_device(path, out)) &&
           (slash = strrchr(path, '/')) != NULL && path[1] != '\0') {
        slash[slash == path] = '\0';
    }
    free(path);
    return is_found;
}

static bool is_on_device(const struct bin *b, dev_t device)
{
    dev_t own;

    return find_device(b->place, &own) && own == device;
}

void trash_make_room(struct profiledb *db, const char *directory,
                     const char *disk, uint64_t bytes)
{
    struct map *alarms;
    struct bins list;
    uint64_t freed = 0;
    dev_t device = 0;

    if (!trash_yields() || (directory == NULL && !find_disk(disk, &device))) {
        return;
    }
    list = trash_load(db, "");
    alarms = map_new();
    for (size_t i = 0; i < list.count && freed < bytes; i++) {
        struct bin *b = &list.all[i];
        const uint64_t before = b->bytes;

        if (directory != NULL ? trash_below(b->home, directory) != NULL
                              : is_on_device(b, device)) {
            trash_sweep(db, b, alarms, TRASH_FOR_SPACE);
            freed += before > b->bytes ? before - b->bytes : 0;
        }
    }
    trash_free_alarms(alarms);
    trash_free_bins(list);
}

void trash_drop_removals(struct profiledb *db, const char *disk)
{
    struct bins list = trash_load(db, "");
    struct map *alarms = map_new();
    dev_t device = 0;
    const bool has_disk = list.count > 0 && find_disk(disk, &device);

    for (size_t i = 0; has_disk && i < list.count; i++) {
        struct bin *b = &list.all[i];

        if (b->is_confirmed && is_on_device(b, device)) {
            struct trash_proof *proof =
                trash_proof_load(db, b->group, b->name, b->place);

            removal_end_undo(db, proof->removed_ms);
            trash_proof_free(proof);
            trash_sweep(db, b, alarms, TRASH_FOR_SPACE);
        }
    }
    trash_free_alarms(alarms);
    trash_free_bins(list);
}

/* ---- Advice ------------------------------------------------------------- */

/* What one copy has in the trash. */
struct copy_share {
    const char *name;
    uint64_t deletable, spared;
    char path[];
};

static void add_share(struct map *shares, const struct bin *b)
{
    char *path =
        b->top != NULL ? mem_join(b->home, b->top) : mem_strdup(b->place);
    struct copy_share *share = map_get_text(shares, path);

    if (share == NULL) {
        share = mem_calloc(1, sizeof *share + strlen(path) + 1);
        share->name = b->name;
        memcpy(share->path, path, strlen(path) + 1);
        (void)map_put_text(shares, path, share);
    }
    share->spared += b->spared;
    share->deletable += b->bytes > b->spared ? b->bytes - b->spared : 0;
    free(path);
}

static char *describe_deletable(const struct copy_share *share,
                                const char *command)
{
    char *name = spelling_shown(share->name), size[UNITS_TEXT];
    char *remedy = status_inline(mem_strdup(command));
    char *text = mem_printf(
        _("the trash uses %s for old files of %s; %s frees that space"),
        units_size(share->deletable, size), name, remedy);

    free(remedy);
    free(name);
    return text;
}

static char *describe_spared(const struct copy_share *share)
{
    char *name = spelling_shown(share->name), size[UNITS_TEXT];
    char *remedy = status_inline(
        status_command("trash", "--empty", share->path, "--all", NULL));
    char *text = mem_printf(_("the trash uses %s for files of %s that may "
                              "exist nowhere else; %s deletes them for good"),
                            units_size(share->spared, size), name, remedy);

    free(remedy);
    free(name);
    return text;
}

/* Name the copy with the most bytes that may be deleted. One that needs --all
 * is named only if it has more. */
static struct trash_advice advise(const struct map *shares)
{
    const struct copy_share *share, *easy = NULL, *hard = NULL;
    uint64_t deletable = 0, spared = 0;
    struct trash_advice advice = {0};

    for (size_t at = 0; (share = map_next(shares, &at, NULL, NULL)) != NULL;) {
        if (share->deletable > deletable) {
            deletable = share->deletable;
            easy = share;
        }
        if (share->spared > spared) {
            spared = share->spared;
            hard = share;
        }
    }
    if (easy != NULL) {
        advice.command = status_command("trash", "--empty", easy->path, NULL);
        advice.text = describe_deletable(easy, advice.command);
    }
    if (hard != NULL && spared > deletable) {
        char *first = advice.text, *second = describe_spared(hard);

        advice.text = first != NULL ? mem_printf("%s; %s", first, second)
                                    : mem_strdup(second);
        free(first);
        free(second);
    }
    return advice;
}

struct trash_advice trash_advise(struct profiledb *db, const char *disk)
{
    struct bins list = trash_load(db, "");
    struct map *shares = map_new();
    struct trash_advice advice;
    dev_t device = 0;
    const bool has_disk = list.count > 0 && find_disk(disk, &device);

    for (size_t i = 0; has_disk && i < list.count; i++) {
        if (list.all[i].bytes > 0 && is_on_device(&list.all[i], device)) {
            add_share(shares, &list.all[i]);
        }
    }
    advice = advise(shares);
    map_free(shares, free);
    trash_free_bins(list);
    return advice;
}
