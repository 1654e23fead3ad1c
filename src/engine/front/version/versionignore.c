/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/version/versionignore.h"

#include <ctype.h>
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>

#include "engine/front/version/versionjob.h"
#include "engine/front/version/versionpast.h"
#include "engine/local/disk/beneath.h"
#include "engine/local/scan/tree.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/itemrecord.h"
#include "engine/local/store/leaves.h"
#include "engine/local/update/planfile.h"
#include "engine/local/update/versionfiles.h"
#include "engine/sync/share/sharing_ignore.h"
#include "util/bitfield.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"
#include "util/textfile.h"
#include "wire/ignore.h"
#include "wire/manifest.h"

/* Whether most of it is sentences, base64 or hex, as ransomware leaves them. */
static bool is_suspect(const char *text)
{
    enum { SENTENCE_BLANKS = 3, ENCODED_MIN = 20 };
    size_t all = 0, suspect = 0;

    while (*text != '\0') {
        const size_t length = strcspn(text, "\n");
        size_t blanks = 0, run = 0;
        bool is_encoded = false;

        for (const char *c = text; c < text + length; c++) {
            blanks += c[0] == ' ' && (uint8_t)c[1] > ' ';
            run = isalnum((uint8_t)*c) || *c == '+' || *c == '=' ? run + 1 : 0;
            is_encoded |= run >= ENCODED_MIN;
        }
        if (length > 0 && *text != '#' && text[length - 1] != '/' &&
            (is_encoded || blanks >= SENTENCE_BLANKS)) {
            suspect += length;
        }
        all += length;
        text += length + (text[length] == '\n');
    }
    return 2 * suspect > all;
}

/* P2P_EINVAL if it is no text. */
static int read_patterns(struct revert_ignore *g, const char *directory,
                         const char *name, struct err *e)
{
    char *path = mem_join(directory, name), *text = NULL;
    struct stat status;
    int rv = stat(path, &status) == 0 && !S_ISREG(status.st_mode)
                 ? P2P_EINVAL
                 : textfile_read(path, IGNORE_TEXT_MAX, &text, NULL, e);

    if (rv == 0 && !ignore_is_text(text)) {
        rv = P2P_EINVAL;
    } else if (rv == 0) {
        mem_set_string(&g->patterns, text);
        g->is_suspect = is_suspect(text);
        g->has_syntax =
            strstr(text, "*.") != NULL || strstr(text, "/\n") != NULL;
        rv = g->is_lost
                 ? fd_read_file(path, IGNORE_TEXT_MAX, &g->data, &g->size)
                 : 0;
    }
    free(text);
    free(path);
    return rv;
}

static const struct manifest_file *find_file(const struct manifest *m,
                                             const char *path)
{
    size_t i;

    return choice_find(m, path, strlen(path), &i) == 1 ? &m->files[i] : NULL;
}

static bool has_root(const struct manifest_file *f, const uint8_t root[32])
{
    return f != NULL && memcmp(f->root, root, sizeof f->root) == 0;
}

/* False while the job waits for the file of the version that it stands at. */
static bool try_version(struct versionjob *j, const struct manifest_file *f)
{
    struct revert_ignore *g = &j->ignore;
    struct bitfield *wanted = bitfield_new((uint32_t)j->manifest->file_count);
    const struct versionfile *at;
    bool waits;

    (void)bitfield_set(wanted, (uint32_t)(f - j->manifest->files));
    waits = versionpast_is_offered(j->past, j->version->hash) &&
            versionpast_needs(j, wanted);
    bitfield_free(wanted);
    if (waits) {
        return false;
    }
    if (f->size == 0) {
        g->data = mem_calloc(1, 1);
    } else if (versionfiles_verify(j->files, f)) {
        at = versionfiles_find(j->files, f);
        (void)read_patterns(g, at->directory, at->path, NULL);
    } else if (!g->has_missed) {
        g->has_missed = true;
        memcpy(g->missed, f->root, sizeof g->missed);
    }
    g->mtime = f->has_mtime ? f->mtime : (int64_t)j->version->listing.serial;
    g->is_unsure |= g->data != NULL && g->has_missed &&
                    memcmp(g->missed, f->root, sizeof g->missed) != 0;
    return true;
}

bool versionignore_resume(struct versionjob *j)
{
    struct revert_ignore *g = &j->ignore;

    if (g->target == NULL) {
        return true;
    }
    for (; g->data == NULL && g->next < j->list.count; g->next++) {
        const struct version *v = &j->list.all[g->next];
        const struct manifest_file *f;
        struct manifest *m;

        if (v != j->version && versionpast_load(j, v->hash, &m) == 0) {
            versionjob_switch(j, v, m);
        } else if (j->past->asked != NULL) {
            return false;
        }
        f = v == j->version ? find_file(j->manifest, IGNORE_FILE) : NULL;
        /* A thief could have published a marked one. */
        if (f != NULL && f->size <= IGNORE_TEXT_MAX &&
            (f->size == 0 || !has_root(f, g->present)) &&
            (v == g->target || !versionpast_is_marked(j->past, v->hash)) &&
            !try_version(j, f)) {
            return false;
        }
    }
    versionjob_switch(j, g->target, g->manifest);
    g->target = NULL;
    g->manifest = NULL;
    g->is_unsure |= g->data == NULL;
    return true;
}

static const struct manifest_file *find_published(const struct versionjob *j)
{
    return j->copy != NULL ? find_file(j->copy->manifest, IGNORE_FILE) : NULL;
}

/* A .p2pignore that lists itself is in no version. */
static bool was_unpublished(const struct versionjob *j)
{
    return find_published(j) == NULL &&
           sharing_ignore_had_exclusions(j->db, j->copy);
}

/* Whether the folder had a .p2pignore; ransomware may append a suffix. */
static bool has_trace(const struct versionjob *j, DIR *top)
{
    const struct dirent *entry;
    bool has = find_file(j->manifest, IGNORE_FILE) != NULL ||
               was_unpublished(j) || find_published(j) != NULL;

    while (!has && (entry = readdir(top)) != NULL) {
        has =
            strncmp(entry->d_name, IGNORE_FILE ".", sizeof IGNORE_FILE) == 0 &&
            !ignore_is_litter(entry->d_name) &&
            find_file(j->manifest, entry->d_name) == NULL;
    }
    return has;
}

static bool excludes_nothing(struct versionjob *j, const char *path)
{
    const struct tree_setup setup = {.path = path,
                                     .cancel = &j->task.is_stopped};
    struct tree tree;
    bool is_idle = false;

    if (tree_scan(&tree, &setup, &(struct err){0}) == 0) {
        is_idle = tree.left_out.totals[LEFTOUT_IGNORED] == 0 &&
                  tree.left_out.totals[LEFTOUT_NOT_UTF8] == 0;
        tree_close(&tree);
    }
    return is_idle;
}

/* Reads the folder's .p2pignore; P2P_EINVAL if it was overwritten. Any text is
 * valid as patterns, so that is assumed only if it has changed, excludes
 * nothing and looks suspect. One that was emptied stays, but is not relied on.
 */
static int read_present(struct versionjob *j, const char *path, DIR *top,
                        struct err *e)
{
    struct revert_ignore *g = &j->ignore;
    const int rv = read_patterns(g, path, IGNORE_FILE, e);
    struct stat status;
    bool is_published;
    int fd;

    if (rv < 0 || (g->has_syntax && !g->is_suspect)) {
        return rv == P2P_ETOOBIG ? P2P_EINVAL : rv;
    }
    fd = beneath_open_file(dirfd(top), IGNORE_FILE, O_RDONLY, &status);
    if (fd >= 0 && status.st_size > 0) {
        (void)leaves_hash_file(fd, (uint64_t)status.st_size, g->present);
    }
    fd_close(fd);
    is_published = has_root(find_published(j), g->present);
    if (fd < 0 || has_root(find_file(j->manifest, IGNORE_FILE), g->present) ||
        (is_published &&
         (!g->is_suspect || sharing_ignore_had_exclusions(j->db, j->copy))) ||
        !excludes_nothing(j, path)) {
        return 0;
    }
    if (g->is_suspect && has_trace(j, top)) {
        return P2P_EINVAL;
    }
    g->is_unsure |= !is_published && (g->is_suspect || has_trace(j, top));
    return 0;
}

/* Whether something excluded lies at `path`, or in place of its directory. */
static bool meets_excluded(struct revert_ignore *g, int top, const char *path,
                           bool is_directory, bool is_published)
{
    struct stat status = {0};
    enum leftout_cause cause;

    if (beneath_stat(top, path, &status) < 0 && errno == ENOENT) {
        return false;
    }
    cause = rules_ask_private(g->rules, path, S_ISDIR(status.st_mode),
                              is_published);
    if (rules_is_private(cause)) {
        return true;
    }
    g->is_unsure |= cause == LEFTOUT_FROZEN;
    /* A directory in a file's way is renamed, and may escape its patterns. */
    g->is_unsure |= S_ISDIR(status.st_mode) && !is_directory;
    return false;
}

/* A sound nested .p2pignore stays, unless --only names it. Otherwise the one of
 * the version takes its place, and may exclude less. */
static bool keeps_nested(struct versionjob *j, const struct item_record *r,
                         const char *inside)
{
    char *path = mem_printf("%s/%s/%s", r->directory, r->file_name, inside);
    char *directory = mem_strndup(path, (size_t)(strrchr(path, '/') - path));
    char *text = rules_read_patterns(directory);
    const struct manifest_file *own = find_file(j->manifest, inside);
    const bool is_named =
        j->command->only != NULL && strstr(j->command->only, inside) != NULL;
    const bool keeps = text != NULL && !is_named;
    const bool is_only_missing =
        !fd_exists_in(directory, IGNORE_FILE) && own != NULL &&
        (j->copy == NULL ||
         has_root(find_file(j->copy->manifest, inside), own->root));

    if (text == NULL && !is_named && j->err.code == 0) {
        (void)rules_check_encoding(directory, &j->err);
    }
    j->ignore.is_unsure |=
        keeps ? *text == '\0' || is_suspect(text) : !is_only_missing;
    free(text);
    free(directory);
    free(path);
    return keeps;
}

static bool is_spared(struct versionjob *j, const struct item_record *r,
                      int top, const struct planfile *f)
{
    struct revert_ignore *g = &j->ignore;
    const char *inside = f->path + strlen(r->file_name) + 1;

    if (strcmp(inside, IGNORE_FILE) == 0) {
        return !g->is_named;
    }
    if (rules_is_nested_file(inside)) {
        return keeps_nested(j, r, inside);
    }
    return meets_excluded(g, top, inside, f->is_directory,
                          j->copy != NULL &&
                              find_file(j->copy->manifest, inside) != NULL);
}

/* Returns how many chosen files of `r` are excluded and lie on the disk. */
static unsigned spare(struct versionjob *j, const struct item_record *r,
                      int top)
{
    const struct manifest *m = r->manifest;
    unsigned count = 0;

    for (size_t i = 0; m->is_directory && i < m->file_count + m->extra_count;
         i++) {
        const struct planfile f = planfile_describe(r, r->file_name, i);
        const bool is_patterns =
            strcmp(strrchr(f.path, '/') + 1, IGNORE_FILE) == 0;

        if (is_spared(j, r, top, &f)) {
            (void)map_put_text(j->ignore.spared, f.path, j);
            count +=
                !is_patterns && i < m->file_count && choice_has(r->chosen, i);
        }
        planfile_close(&f);
    }
    return count;
}

static void load_rules(struct versionjob *j, const char *top)
{
    struct revert_ignore *g = &j->ignore;

    rules_free(g->rules);
    g->rules = rules_load(
        top, &(struct rules_setup){
                 .db = j->db,
                 .group = j->command->group,
                 .previous = j->copy != NULL ? j->copy->manifest : NULL,
                 .patterns = g->patterns});
}

/* The newest file that can be fetched may lack lines of the deleted one, and
 * patterns end only by an edit. */
static void prefer_last_text(struct versionjob *j, const char *top)
{
    struct revert_ignore *g = &j->ignore;
    char *last = rules_recall_patterns(j->db, top);

    if (last != NULL && !is_suspect(last) && !text_equal(last, g->patterns)) {
        mem_set_string(&g->patterns, last);
        free(g->data);
        g->size = strlen(last);
        g->data = mem_dup(last, g->size);
    }
    free(last);
}

bool versionignore_open(struct versionjob *j, const struct item_record *r)
{
    struct revert_ignore *g = &j->ignore;
    const struct manifest_file *own = find_file(r->manifest, IGNORE_FILE);
    char *path = mem_join(r->directory, r->file_name);
    DIR *top = r->manifest->is_directory ? opendir(path) : NULL;
    struct err e = {0};
    const int rv =
        top != NULL && !g->is_lost ? read_present(j, path, top, &e) : 0;
    bool is_ready = true;

    map_free(g->spared, NULL);
    g->spared = map_new();
    if (top == NULL) {
        load_rules(j, path);
        free(path);
        return true;
    }
    g->is_named = own != NULL && r->chosen != NULL &&
                  choice_has(r->chosen, (size_t)(own - r->manifest->files));
    if ((rv < 0 && rv != P2P_ENOENT && rv != P2P_EINVAL) ||
        (rv == P2P_EINVAL && !g->is_named &&
         rules_check_encoding(path, &e) < 0)) {
        j->err = e;
        is_ready = false;
    } else if (rv < 0 && !g->is_named &&
               (rv == P2P_EINVAL || has_trace(j, top))) {
        g->is_lost = true;
        g->is_unsure |= was_unpublished(j);
        g->target = j->version;
        g->manifest = manifest_ref(j->manifest);
        is_ready = versionignore_resume(j);
    } else if (rv < 0 && own != NULL && g->is_named) {
        /* It may be older than the lost one. */
        g->is_unsure |= !has_root(find_published(j), own->root);
    }
    if (is_ready && g->data != NULL && !fd_exists_in(path, IGNORE_FILE)) {
        prefer_last_text(j, path);
    }
    load_rules(j, path);
    free(path);
    g->unreverted = spare(j, r, dirfd(top));
    if (j->copy != NULL) {
        (void)spare(j, j->copy, dirfd(top));
    }
    g->is_unsure |= rules_check(g->rules, NULL) < 0;
    closedir(top);
    return is_ready && j->err.code == 0;
}

/* Another computer may have written its '!' lines, so the rules must know that
 * it is no edit. */
static int write_patterns(struct versionjob *j, const char *path)
{
    const struct revert_ignore *g = &j->ignore;
    const struct rules_replacement content = {.text = g->size > 0 ? g->patterns
                                                                  : ""};
    const struct timespec date = {.tv_sec = (time_t)g->mtime};
    int rv = rules_restore_patterns(j->db, path, content, &j->err);

    if (rv < 0) {
        return rv;
    }
    rv = fd_replace_file(path, g->data, g->size, 0644);
    if (rv < 0) {
        return err_set(&j->err, rv, _("cannot write %s: %s"), path,
                       _(err_text(rv)));
    }
    (void)utimensat(AT_FDCWD, path, (struct timespec[]){date, date}, 0);
    return 0;
}

int versionignore_restore(struct versionjob *j, const struct item_record *r)
{
    char *path = mem_printf("%s/%s/" IGNORE_FILE, r->directory, r->file_name);
    const int rv = j->ignore.data != NULL ? write_patterns(j, path) : 0;

    free(path);
    return rv;
}
