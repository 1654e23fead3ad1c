/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/web/webroute.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/diary/diary.h"
#include "engine/core/state/core.h"
#include "engine/front/web/link_label.h"
#include "engine/front/web/webinbox.h"
#include "engine/front/web/webpage.h"
#include "engine/front/web/webpath.h"
#include "engine/front/web/webpause.h"
#include "engine/front/web/websource.h"
#include "engine/group/catalog/catalog.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/selection/selection.h"
#include "engine/peers/swarm/swarm_ops.h"
#include "engine/sync/lookup/inquiry.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer_choice.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "net/loop.h"
#include "util/bitfield.h"
#include "util/clock.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/path_tree.h"
#include "util/spelling.h"
#include "util/text.h"
#include "wire/manifest.h"

enum {
    CHECK_MS = 1000,
    KEEP_MS = 30000,    /* a manifest that no request uses */
    LOADS_AT_ONCE = 16, /* then the loop does other things */
    REST_FACTOR = 4,    /* after a request, in times of what it took */
    ZIPPED_MAX = 4 * WEBROUTE_ITEMS_MAX, /* items of all that are being sent */
    TOTALS_MAX = 4 * WEBROUTE_ITEMS_MAX, /* then they are read again */
};

struct kept {
    struct webroute_item item;
    struct webroutes *all; /* NULL: gone while this was loading */
    unsigned users;
    int64_t used_ms;
    bool is_loading;
};

/* The files of a folder that guests get. */
struct folder_total {
    uint64_t files, size;
};

struct webroutes {
    struct webserver_setup setup;
    struct core *core;
    const struct webroute_ops *ops;
    void *arg;
    TAILQ_HEAD(, webroute) routes;
    struct map *kept;   /* by hash and signature */
    size_t uses;        /* of those */
    struct map *totals; /* hash of a folder -> struct folder_total */
    struct timer *tick, *step;
    struct timer *rest; /* guests must not keep p2p-dl from members */
};

/* ---- Manifests ---------------------------------------------------------- */

static void free_kept(void *arg)
{
    struct kept *k = arg;

    k->all = NULL;
    if (!k->is_loading) {
        manifest_free(k->item.manifest);
        free(k->item.publisher);
        free(k);
    }
}

static struct webroute_item *use(struct webroutes *all,
                                 const struct catalog_file *f)
{
    const struct listing l = catalog_listing(f);
    char *key = mem_join(l.hash, l.signature);
    struct kept *k = map_get_text(all->kept, key);

    if (k == NULL) {
        k = mem_calloc(1, sizeof *k);
        k->item =
            (struct webroute_item){l, mem_strdup(f->publisher), f->time, NULL};
        k->all = all;
        map_put_text(all->kept, key, k);
    }
    k->users++;
    all->uses++;
    free(key);
    return &k->item;
}

static void answer(struct webroute *r, enum webroute_outcome outcome)
{
    r->outcome = outcome;
    r->is_waiting = false;
    r->is_answered = true;
    r->all->ops->on_answer(r->all->arg, r);
}

static void refuse_users(const struct kept *k)
{
    for (struct webroute *r = TAILQ_FIRST(&k->all->routes); r != NULL;
         r = TAILQ_NEXT(r, link)) {
        for (size_t i = 0; r->is_waiting && i < r->item_count; i++) {
            if (r->items[i] == &k->item) {
                answer(r, WEBROUTE_UNAVAILABLE);
            }
        }
    }
}

static void on_manifest(void *arg, int code, const char *text,
                        struct manifest *m)
{
    struct kept *k = arg;

    (void)code;
    (void)text;
    k->item.manifest = m;
    k->is_loading = false;
    if (k->all == NULL) {
        free_kept(k);
    } else if (m == NULL) {
        refuse_users(k);
    } else {
        timer_start(k->all->step, 0);
    }
}

static void load(void *arg)
{
    struct kept *k = arg;
    struct core *c = k->all != NULL ? k->all->core : NULL;
    const struct index_row *row;
    struct manifest *m = NULL;

    k->is_loading = true;
    if (c == NULL || c->is_stopping) {
        on_manifest(k, 0, NULL, NULL);
        return;
    }
    row = index_get_hex(c->index, k->item.listing.hash);
    if (row != NULL && row->pending == NULL) {
        if (row->transfer == NULL && transfer_read_first(c, row, load, k)) {
            return;
        }
        m = transfer_read_manifest(c, row);
    }
    if (m != NULL) {
        on_manifest(k, 0, NULL, m);
    } else {
        inquiry_start(c, &k->item.listing, on_manifest, k);
    }
}

/* ---- What a link covers ------------------------------------------------- */

static bool resolve(const struct webroute *r, struct webserver_scope *scope)
{
    const struct webserver_setup *s = &r->all->setup;

    return s->ops->resolve(s->arg, r->token, s->kind, r->address, scope);
}

static bool is_covered(const struct webroute *r, const struct catalog_file *f)
{
    const struct webserver_setup *s = &r->all->setup;

    return s->ops->covers(s->arg, r->id, f);
}

/* The first of that name; by anybody with NULL. */
static const struct catalog_file *find_named(const struct webroute *r,
                                             const struct catalog *k,
                                             const char *name, const char *by)
{
    const struct catalog_file *f = catalog_named(k, name);

    while (f != NULL &&
           ((by != NULL && strcmp(f->by, by) != 0) || !is_covered(r, f))) {
        f = catalog_next_named(f);
    }
    return f;
}

/* Set the route's flags; false if nothing may leave by it. */
static bool judge(struct webroute *r)
{
    struct webserver_scope scope;
    const struct catalog *k =
        resolve(r, &scope) && scope.id == r->id
            ? filelist_loaded(r->all->core->files, r->group)
            : NULL;

    if (k == NULL) {
        atomic_store(&r->is_cut, true);
        return false;
    }
    for (size_t i = 0; i < r->item_count; i++) {
        const struct listing *l = &r->items[i]->listing;
        const struct catalog_file *f = catalog_get(k, l->hash);

        if (f != NULL && is_covered(r, f)) {
            continue;
        }
        if (find_named(r, k, l->name, l->by) == NULL) {
            atomic_store(&r->is_withheld, true);
            return false;
        }
        atomic_store(&r->is_outdated, true);
    }
    return true;
}

/* Leaves out the files of item `i` that the selection of its main copy
 * excludes, also if that copy has an older version. */
static void add_excluded(struct webroute *r, size_t i)
{
    struct core *c = r->all->core;
    const struct webroute_item *item = r->items[i];
    const struct transfer *t =
        transfer_of(c, index_main(c->index, &item->listing, INDEX_DOWNLOAD));
    struct file_selection *filter =
        t != NULL ? transfer_choice_filter(t) : NULL;
    struct bitfield *changed = r->changed[i];

    r->changed[i] = selection_excluded(filter, item->manifest);
    r->excluded_extras[i] = selection_excluded_extras(filter, item->manifest);
    if (changed != NULL) {
        choice_add(r->changed[i], changed);
    }
    bitfield_free(changed);
    selection_clear(&filter);
}

static void find_changed(struct webroute *r)
{
    const char *slash = strrchr(r->path, '/');
    const bool is_list =
        r->omits_changed || r->wants_zip || (slash != NULL && slash[1] == '\0');

    r->changed = mem_calloc(r->item_count, sizeof(void *));
    r->excluded_extras = mem_calloc(r->item_count, sizeof(void *));
    r->incomplete = bitfield_new((uint32_t)r->item_count);
    for (size_t i = 0; is_list && i < r->item_count; i++) {
        const struct index_row *row =
            index_get_hex(r->all->core->index, r->items[i]->listing.hash);

        r->changed[i] = websource_changes(r->omits_changed ? row : NULL);
        if (row == NULL || row->is_partial || row->state == INDEX_INCOMPLETE) {
            (void)bitfield_set(r->incomplete, (uint32_t)i);
            add_excluded(r, i);
        }
    }
}

/* A path from the file list names a file in a ZIP, so it must be the true one.
 */
static bool has_true_path(const struct webroute *r,
                          const struct webroute_item *item)
{
    const struct catalog *k = filelist_loaded(r->all->core->files, r->group);
    const struct catalog_file *f =
        k != NULL ? catalog_get(k, item->listing.hash) : NULL;
    char *path;
    bool has;

    if (f == NULL || f->path == NULL) {
        return true;
    }
    path =
        manifest_listed_path(item->manifest->info, item->manifest->info_size);
    has = text_equal(path, f->path);
    free(path);
    return has;
}

/* No file leaves before the link has accepted its version. */
static enum webroute_outcome admit(struct webroute *r)
{
    const struct webserver_setup *s = &r->all->setup;
    bool is_admitted = true;

    for (size_t i = 0; i < r->item_count; i++) {
        is_admitted &= has_true_path(r, r->items[i]) &&
                       s->ops->admits(s->arg, r->id, &r->items[i]->listing,
                                      r->items[i]->manifest);
    }
    if (!judge(r)) {
        return WEBROUTE_NO_LINK;
    }
    return is_admitted ? r->outcome : WEBROUTE_UNAVAILABLE;
}

static void advance(struct webroute *r)
{
    unsigned missing = 0;

    for (size_t i = 0; i < r->item_count && missing < LOADS_AT_ONCE; i++) {
        struct kept *k = (struct kept *)r->items[i];

        missing += k->item.manifest == NULL;
        if (k->item.manifest == NULL && !k->is_loading && r->is_waiting) {
            load(k);
        }
    }
    if (missing == 0) {
        find_changed(r);
        answer(r, admit(r));
    }
}

static void on_step(void *arg)
{
    const struct webroutes *all = arg;

    for (struct webroute *r = TAILQ_FIRST(&all->routes); r != NULL;
         r = TAILQ_NEXT(r, link)) {
        if (r->is_waiting) {
            advance(r);
        }
    }
}

bool webroute_is_spoiled(const struct index_row *row)
{
    return row != NULL && (row->is_away || row->state == INDEX_DAMAGED);
}

bool webroute_has_pages(const struct webroute *r)
{
    struct webpath top;

    if (r->is_of_group || r->upload.inbox != NULL) {
        return true;
    }
    return r->outcome == WEBROUTE_ITEM &&
           webpath_find(r->items[0]->manifest, r->top, "", &top) &&
           top.is_folder;
}

static bool covers(const void *route, const struct catalog_file *f)
{
    return is_covered(route, f);
}

static char *label(const struct webroute *r, const struct catalog *k,
                   const struct catalog_file *f)
{
    return link_label(&(struct link_items){k, covers, r}, f);
}

/* The item that the first name in the URL's path means, or NULL. */
static const struct catalog_file *find_first(const struct webroute *r,
                                             const struct catalog *k)
{
    char *name = mem_strndup(r->path + 1, strcspn(r->path + 1, "/"));
    const struct catalog_file *f =
        link_label_find_flat(&(struct link_items){k, covers, r}, name);

    free(name);
    return f;
}

/* The file that the URL's path names, or the folder that it leads into. Sets
 * `r->rest` and `r->prefix` if there is one. */
static const struct catalog_file *find_on_path(struct webroute *r,
                                               const struct catalog *k)
{
    const char *path = r->path + 1, *end = path + strlen(path);
    const struct catalog_file *f =
        strchr(path, '/') != NULL ? find_first(r, k) : NULL;

    if (f != NULL && f->is_directory) {
        r->rest = strchr(path, '/');
        r->prefix = mem_strdup("");
        return f;
    }
    f = end[-1] != '/'
            ? link_label_find(&(struct link_items){k, covers, r}, path)
            : NULL;
    if (f != NULL) {
        r->rest = end;
        r->prefix = mem_strndup(path, path_tree_parent(path));
    }
    return f;
}

/* The date of a single file, from this computer's copy; 0 for other items. The
 * catalog knows only when an item was shared. */
static int64_t date_of(const struct index_row *row)
{
    return row != NULL ? row->stamp.mtime_ns / 1000000000 : 0;
}

static struct folder_total sum_files(const struct manifest *m,
                                     const struct bitfield *left_out)
{
    struct folder_total total = {0};

    for (uint32_t i = 0; i < m->file_count; i++) {
        if (!webpath_is_hidden(m->files[i].path) &&
            (left_out == NULL || !bitfield_test(left_out, i))) {
            total.files++;
            total.size += m->files[i].size;
        }
    }
    return total;
}

/* A listing also counts the files that links hide, so ask the manifest if this
 * computer has it. That is read once for each version. */
static struct folder_total total_of(struct webroutes *all,
                                    const struct catalog_file *f,
                                    const struct index_row *row,
                                    const struct bitfield *left_out)
{
    const struct folder_total *known = map_get_text(all->totals, f->hash);
    struct folder_total total = {f->files, f->size};
    struct manifest *m;

    if (known != NULL && left_out == NULL) {
        return *known;
    }
    if (!f->is_directory || row == NULL || row->pending != NULL) {
        return total;
    }
    m = transfer_read_manifest(all->core, row);
    if (m == NULL) {
        return total;
    }
    total = sum_files(m, left_out);
    manifest_free(m);
    if (map_count(all->totals) == TOTALS_MAX) {
        map_free(all->totals, free);
        all->totals = map_new();
    }
    if (left_out == NULL) {
        (void)map_put_text(all->totals, f->hash, mem_dup(&total, sizeof total));
    }
    return total;
}

/* Takes `name`. False: all of the item is left out. */
static bool add_entry(struct webroute *r, const struct catalog_file *f,
                      char *name)
{
    const struct index_row *row = index_get_hex(r->all->core->index, f->hash);
    struct bitfield *changes = websource_changes(r->omits_changed ? row : NULL);
    size_t changed = changes != NULL ? bitfield_count(changes) : 0;
    struct folder_total total;

    if ((r->omits_changed || r->wants_zip) && webroute_is_spoiled(row) &&
        changes == NULL) {
        r->left_out++;
        free(name);
        return false;
    }
    r->left_out += changed;
    total = total_of(r->all, f, row, changes);
    r->entries[r->entry_count++] = (struct webpage_entry){
        .name = name,
        .type = f->is_directory ? NULL : webpath_type(catalog_path(f)),
        .size = total.size,
        .file_count = total.files,
        .mtime = date_of(row),
        .is_folder = f->is_directory};
    bitfield_free(changes);
    return true;
}

static void note_pause(struct webroute *r, const struct catalog_file *f)
{
    const bool is_local = r->all->setup.kind == WEBSERVER_LOCAL;

    if (!r->has_paused_item) {
        r->has_paused_item =
            webpause_stops_item(r->all->core, r->group, f, is_local);
    }
}

static bool is_in_directory(const struct webroute *r, const struct catalog *k,
                            const struct catalog_file *f)
{
    char *name;
    bool is;

    if (!link_label_may_begin_with(f, r->prefix) || !is_covered(r, f)) {
        return false;
    }
    if (r->prefix[0] == '\0') {
        return true;
    }
    name = label(r, k, f);
    is = path_tree_is_below(name, r->prefix);
    free(name);
    return is;
}

/* List the items below `r->prefix`. */
static enum webroute_outcome list_group(struct webroute *r,
                                        const struct catalog *k)
{
    const struct catalog_file *f;
    size_t cursor = 0, most = catalog_totals(k)->files;
    const bool needs_items = r->wants_zip || r->wants_search;

    if (needs_items && r->all->uses > ZIPPED_MAX) {
        return WEBROUTE_UNAVAILABLE;
    }
    r->entries = mem_calloc(most, sizeof *r->entries);
    r->items = mem_calloc(needs_items ? most : 0, sizeof(void *));
    while (r->entry_count < most && (f = catalog_next(k, &cursor)) != NULL) {
        if (!is_in_directory(r, k, f) || !add_entry(r, f, label(r, k, f))) {
            continue;
        }
        note_pause(r, f);
        if (r->wants_zip || (r->wants_search && f->is_directory)) {
            if (r->item_count == WEBROUTE_ITEMS_MAX) {
                return WEBROUTE_TOO_MANY;
            }
            r->items[r->item_count++] = use(r->all, f);
        }
    }
    return r->entry_count == 0 && r->left_out > 0 ? WEBROUTE_UNAVAILABLE
                                                  : WEBROUTE_GROUP;
}

/* For a path that names no item. Returns WEBROUTE_NO_FILE, with nothing listed,
 * if it is no directory either. */
static enum webroute_outcome list_directory(struct webroute *r,
                                            const struct catalog *k)
{
    const char *end = r->path + strlen(r->path);
    enum webroute_outcome outcome;

    r->prefix = mem_printf("%s%s", r->path + 1, end[-1] == '/' ? "" : "/");
    outcome = list_group(r, k);
    if (outcome != WEBROUTE_GROUP || r->entry_count > 0) {
        return outcome;
    }
    free(r->entries);
    free(r->items);
    r->entries = NULL;
    r->items = NULL;
    mem_set_string(&r->prefix, "");
    return WEBROUTE_NO_FILE;
}

static bool has_directory(struct webroute *r, const struct catalog *k,
                          const char *slash)
{
    const struct catalog_file *f;
    size_t cursor = 0;

    free(r->prefix);
    r->prefix = mem_strndup(r->path + 1, (size_t)(slash - r->path));
    do {
        f = catalog_next(k, &cursor);
    } while (f != NULL && !is_in_directory(r, k, f));
    mem_set_string(&r->prefix, "");
    return f != NULL;
}

static const char *find_last_directory(struct webroute *r,
                                       const struct catalog *k)
{
    const char *last = r->path, *next;

    while ((next = strchr(last + 1, '/')) != NULL &&
           has_directory(r, k, next)) {
        last = next;
    }
    return last;
}

/* List the files that the viewer of `f` leads to. A URL with its flat name has
 * no neighbours. */
static void list_neighbours(struct webroute *r, const struct catalog *k,
                            const struct catalog_file *f)
{
    char *name = label(r, k, f);

    if (strcmp(name, r->path + 1) == 0) {
        (void)list_group(r, k);
        free(r->items);
    } else {
        r->entries = mem_calloc(1, sizeof *r->entries);
        (void)add_entry(r, f, mem_strdup(r->path + 1));
    }
    free(name);
}

static enum webroute_outcome choose(struct webroute *r, const struct catalog *k)
{
    struct webserver_scope scope;
    const struct catalog_file *f;

    if (!resolve(r, &scope) || scope.id != r->id) {
        return WEBROUTE_NO_LINK;
    }
    r->top = mem_strdup(scope.path != NULL ? scope.path : "");
    r->maker = mem_strdup(profile_user(r->all->core->profile));
    r->rest = r->path;
    r->until = scope.until;
    r->has_lost_items = scope.has_lost_items;
    r->is_at_home = r->all->setup.kind == WEBSERVER_HOME;
    r->is_of_group = scope.name == NULL;
    if (r->is_of_group && strlen(r->path) <= 1) {
        r->prefix = mem_strdup("");
        return list_group(r, k);
    }
    f = r->is_of_group ? find_on_path(r, k)
                       : find_named(r, k, scope.name, NULL);
    if (f == NULL && r->is_of_group) {
        const enum webroute_outcome outcome = list_directory(r, k);

        if (outcome != WEBROUTE_NO_FILE) {
            return outcome;
        }
        /* A file's name may be repeated after it (webpath_find()). */
        r->rest = r->path + 1 + strcspn(r->path + 1, "/");
        f = find_first(r, k);
    }
    if (f == NULL && r->is_of_group) {
        r->last_directory = find_last_directory(r, k);
        return WEBROUTE_NO_FILE;
    }
    if (f == NULL) {
        return WEBROUTE_NO_LINK;
    }
    if (r->wants_view && r->is_of_group && !f->is_directory) {
        list_neighbours(r, k, f);
    }
    note_pause(r, f);
    r->items = mem_alloc(sizeof(void *));
    r->items[r->item_count++] = use(r->all, f);
    return WEBROUTE_ITEM;
}

/* Short work seldom spans a tick of the clock, but many of them do. */
static void rest_after(struct webroutes *all, int64_t start_ms)
{
    int64_t took_ms = clock_now_ms() - start_ms;

    if (took_ms > 0) {
        timer_start(all->rest, clock_backoff_ms(took_ms, 1 + REST_FACTOR));
    }
}

static void on_catalog(void *arg, int code, const char *text,
                       const struct catalog *k)
{
    struct webroute *r = arg;
    int64_t start_ms = clock_now_ms();

    (void)text;
    /* All who have waited for the catalog get it in one turn. */
    r->is_put_off = timer_is_running(r->all->rest);
    if (r->is_put_off) {
        return;
    }
    r->outcome = code == 0 ? choose(r, k) : WEBROUTE_UNAVAILABLE;
    rest_after(r->all, start_ms);
    r->is_waiting = r->outcome == WEBROUTE_GROUP || r->outcome == WEBROUTE_ITEM;
    if (r->is_waiting) {
        advance(r);
    } else {
        answer(r, r->outcome);
    }
}

static void take_scope(struct webroute *r, const struct webserver_scope *s)
{
    r->id = s->id;
    mem_set_string(&r->group, s->group);
    webinbox_unref(r->upload.inbox);
    r->upload.inbox = webinbox_ref(s->inbox);
    if (s->original != NULL) {
        free(r->upload.top);
        r->upload.top =
            mem_join(s->original->directory, s->original->file_name);
        r->upload.is_watched = s->original->is_watched;
        indexrow_listing(s->original, &r->upload.item);
        r->upload.item.size = UINT64_MAX; /* a small item gets small portions */
    }
}

static void judge_upload(struct webroute *r)
{
    struct webserver_scope s;

    if (!resolve(r, &s) || s.inbox != r->upload.inbox || s.original == NULL) {
        atomic_store(&r->is_cut, true);
    }
}

static void ask(struct webroute *r)
{
    struct webserver_scope scope;

    r->is_put_off = false;
    if (atomic_load(&r->is_cut) || !resolve(r, &scope)) {
        answer(r, WEBROUTE_NO_LINK);
        return;
    }
    take_scope(r, &scope);
    if (r->is_upload && (!r->wants_folder || r->upload.top == NULL)) {
        answer(r, WEBROUTE_ITEM);
    } else if (timer_is_running(r->all->rest)) {
        r->is_put_off = true;
    } else {
        int64_t start_ms = clock_now_ms();

        filelist_ask_stored(r->all->core->files, r->group, scope.name,
                            on_catalog, r);
        rest_after(r->all, start_ms);
    }
}

static void on_rested(void *arg)
{
    const struct webroutes *all = arg;

    for (struct webroute *r = TAILQ_FIRST(&all->routes); r != NULL;
         r = TAILQ_NEXT(r, link)) {
        if (r->is_put_off &&
            (!timer_is_running(all->rest) || atomic_load(&r->is_cut))) {
            ask(r);
        }
    }
}

void webroute_start(struct webroutes *all, struct webroute *r)
{
    r->all = all;
    r->counted_ms = loop_now_ms(all->core->loop);
    TAILQ_INSERT_TAIL(&all->routes, r, link);
    if (!timer_is_running(all->tick)) {
        timer_start(all->tick, CHECK_MS);
    }
    ask(r);
}

/* ---- While it is sent --------------------------------------------------- */

static void count(struct webroute *r)
{
    const struct webserver_setup *s = &r->all->setup;
    uint64_t bytes = atomic_exchange(&r->sent, 0);
    uint64_t received = atomic_exchange(&r->received, 0);
    int64_t now = loop_now_ms(s->core->loop);

    if (bytes > 0 || received > 0) {
        s->ops->on_sent(s->arg, r->id, r->address, bytes);
    }
    if (s->kind != WEBSERVER_LOCAL && r->address != NULL) {
        diary_count(s->core->diary,
                    &(struct swarm_tally){.user = "(links)",
                                          .down = received,
                                          .brief_down = received,
                                          .up = bytes,
                                          .brief_up = bytes,
                                          .ms = now - r->counted_ms});
    }
    r->counted_ms = now;
}

void webroutes_check(struct webroutes *all)
{
    for (struct webroute *r = TAILQ_FIRST(&all->routes); r != NULL;
         r = TAILQ_NEXT(r, link)) {
        if (r->is_waiting && atomic_load(&r->is_cut)) {
            answer(r, WEBROUTE_UNAVAILABLE);
        } else if (r->is_upload) {
            judge_upload(r);
        } else if (r->is_answered && r->item_count + r->entry_count > 0) {
            (void)judge(r);
        }
    }
    all->ops->on_checked(all->arg);
}

static void on_tick(void *arg)
{
    struct webroutes *all = arg;
    int64_t now = loop_now_ms(all->core->loop);
    size_t cursor = 0, length;
    const void *key;
    struct kept *k;

    for (struct webroute *r = TAILQ_FIRST(&all->routes); r != NULL;
         r = TAILQ_NEXT(r, link)) {
        count(r);
    }
    webroutes_check(all);
    while ((k = map_next(all->kept, &cursor, &key, &length)) != NULL) {
        if (k->users == 0 && !k->is_loading && now - k->used_ms > KEEP_MS) {
            free_kept(map_remove(all->kept, key, length));
        }
    }
    if (!TAILQ_EMPTY(&all->routes) || map_count(all->kept) > 0) {
        timer_start(all->tick, CHECK_MS);
    }
}

void webroute_end(struct webroute *r)
{
    if (r->all != NULL) {
        count(r);
        if (r->is_upload) {
            r->all->setup.ops->on_upload(r->all->setup.arg, r->id,
                                         r->upload.added, r->upload.code);
        }
        r->all->uses -= r->item_count;
        TAILQ_REMOVE(&r->all->routes, r, link);
        if (!r->is_answered) {
            filelist_forget(r->all->core->files, r);
        }
    }
    for (size_t i = 0; i < r->item_count; i++) {
        struct kept *k = (struct kept *)r->items[i];

        k->users--;
        k->used_ms = r->counted_ms;
        bitfield_free(r->changed != NULL ? r->changed[i] : NULL);
        bitfield_free(r->changed != NULL ? r->excluded_extras[i] : NULL);
    }
    webpath_free_list(r->entries, r->entry_count);
    free(r->items);
    free(r->changed);
    free(r->excluded_extras);
    bitfield_free(r->incomplete);
    free(r->path);
    free(r->address);
    free(r->group);
    free(r->top);
    free(r->prefix);
    free(r->maker);
    webinbox_unref(r->upload.inbox);
    free(r->upload.top);
    free(r->upload.added);
    free(r);
}

struct webroutes *webroutes_new(const struct webserver_setup *setup,
                                const struct webroute_ops *ops, void *arg)
{
    struct webroutes *all = mem_alloc(sizeof *all);

    *all = (struct webroutes){
        .setup = *setup,
        .core = setup->core,
        .ops = ops,
        .arg = arg,
        .kept = map_new(),
        .totals = map_new(),
        .tick = timer_new(setup->core->loop, on_tick, all),
        .step = timer_new(setup->core->loop, on_step, all),
        .rest = timer_new(setup->core->loop, on_rested, all)};
    TAILQ_INIT(&all->routes);
    return all;
}

void webroutes_free(struct webroutes *all)
{
    for (struct webroute *r = TAILQ_FIRST(&all->routes), *next; r != NULL;
         r = next) {
        next = TAILQ_NEXT(r, link);
        webroute_end(r);
    }
    map_free(all->kept, free_kept);
    map_free(all->totals, free);
    timer_free(all->tick);
    timer_free(all->step);
    timer_free(all->rest);
    free(all);
}
