/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/upgrade/pre01_profile.h"

#include <dirent.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/local/store/place.h"
#include "util/conf.h"
#include "util/contact.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/mem.h"

enum { LIST_FILE_MAX = 256 * 1024 };

static bool is_first_profile(const char *dir)
{
    return !place_exists(dir, "account") &&
           (place_exists(dir, "session") || place_exists(dir, "keys"));
}

bool pre01_profile_exists(const char *state_dir)
{
    char *old_dir = mem_printf("%s/" PRE01_PROFILE_DIR, state_dir);
    bool is_there = is_first_profile(state_dir) || is_first_profile(old_dir);

    free(old_dir);
    return is_there;
}

/* NULL when it cannot be read; free() it. */
static char *read_text(const char *dir, const char *name)
{
    char *path = mem_printf("%s/%s", dir, name);
    uint8_t *text = NULL;

    (void)fd_read_file(path, LIST_FILE_MAX, &text, NULL);
    free(path);
    return (char *)text;
}

/* Takes `text`, which may be NULL. */
static int write_text(const char *dir, const char *name, char *text)
{
    char *path = mem_printf("%s/%s", dir, name);
    int rv = text != NULL ? fd_replace_file(path, text, strlen(text), 0600) : 0;

    free(path);
    free(text);
    return rv;
}

static int move_entry(const char *dir, const char *old_dir, const char *name)
{
    char *from = mem_printf("%s/%s", dir, name);
    char *to = mem_printf("%s/%s", old_dir, name);
    int rv = 0;

    if (place_exists(dir, name) && place_exists(old_dir, name)) {
        rv = P2P_EEXIST; /* the old program has run once more */
    } else if (rename(from, to) != 0 && errno != ENOENT) {
        rv = err_from_errno(errno);
    }
    rv = rv < 0 ? rv : fd_sync_dir(old_dir);
    free(from);
    free(to);
    return rv < 0 ? rv : fd_sync_dir(dir);
}

static int move_all(const char *dir, const char *old_dir)
{
    static const char *const copied[] = {"trackers", "added-trackers",
                                         "known-trackers"};
    /* The last two mark the profile as an old one. */
    static const char *const moved[] = {"items", "served", "groups", "keys",
                                        "session"};
    char *user = pre01_profile_user(dir);
    int rv = fd_make_dirs(old_dir);

    if (rv == 0 && user != NULL) {
        rv = write_text(dir, "last-user", mem_printf("%s\n", user));
    }
    for (size_t i = 0; rv == 0 && i < sizeof copied / sizeof copied[0]; i++) {
        rv = write_text(old_dir, copied[i], read_text(dir, copied[i]));
    }
    for (size_t i = 0; rv == 0 && i < sizeof moved / sizeof moved[0]; i++) {
        rv = move_entry(dir, old_dir, moved[i]);
    }
    free(user);
    return rv;
}

static int lock_and_move(const char *dir, const char *old_dir)
{
    char *path = mem_printf("%s/lock", dir);
    int lock = fd_lock_file(path);
    int rv = lock < 0                ? lock
             : is_first_profile(dir) ? move_all(dir, old_dir)
                                     : 0;

    fd_close(lock);
    free(path);
    return rv;
}

int pre01_profile_set_aside(const char *state_dir, struct err *e)
{
    char *old_dir = mem_printf("%s/" PRE01_PROFILE_DIR, state_dir);
    int rv =
        is_first_profile(state_dir) ? lock_and_move(state_dir, old_dir) : 0;

    if (rv == P2P_EBUSY) {
        err_set(e, rv,
                _("another p2ptui is using the profile in %s; end it "
                  "or choose another one with --profile"),
                state_dir);
    } else if (rv < 0) {
        char *why = mem_printf("%s: %s", old_dir, _(err_file_text(rv)));

        err_set(e, rv,
                _("cannot upgrade the profile: %s. Nothing is lost; "
                  "remove the cause and start again"),
                why);
        free(why);
    }
    free(old_dir);
    return rv;
}

/* Takes `path`. NULL without the file or the key; free() it. */
static char *read_value(char *path, const char *key)
{
    struct conf *c = NULL;
    char *value = conf_load_stored(path, &c, &(struct err){0}) == 0
                      ? mem_strdup(conf_get(c, key))
                      : NULL;

    conf_free(c);
    free(path);
    return value;
}

char *pre01_profile_user(const char *old_dir)
{
    return read_value(mem_printf("%s/session", old_dir), "user");
}

bool pre01_profile_has_item(const char *old_dir, const char *hash)
{
    char *name = mem_printf("items/%s", hash);
    bool is_there = place_exists(old_dir, name);

    free(name);
    return is_there;
}

json_t *pre01_profile_groups(const char *old_dir)
{
    char *items = mem_printf("%s/items", old_dir);
    DIR *dir = opendir(items);
    json_t *groups = json_object();
    const struct dirent *entry;

    while (dir != NULL && (entry = readdir(dir)) != NULL) {
        char *group =
            read_value(mem_printf("%s/%s/item", items, entry->d_name), "group");

        if (group != NULL && entry->d_name[0] != '.') {
            json_object_set_new(groups, group, json_true());
        }
        free(group);
    }
    if (dir != NULL) {
        closedir(dir);
    }
    free(items);
    return groups;
}

static bool has_pin(const struct contact *c, const char *known, const char *pin)
{
    char address[CONTACT_HOST_MAX + 16], hex[2 * CONTACT_PIN_SIZE + 1];
    char *line;
    bool is_known;

    if (c->has_pin) {
        hex_encode(c->pin, CONTACT_PIN_SIZE, hex);
        return strcmp(hex, pin) == 0;
    }
    contact_format(c, address, sizeof address);
    line = mem_printf("%s sha256:%s\n", address, pin);
    is_known = known != NULL && strstr(known, line) != NULL;
    free(line);
    return is_known;
}

bool pre01_profile_has_tracker(const char *old_dir, const char *pin)
{
    static const char *const lists[] = {"trackers", "added-trackers"};
    char *known = read_text(old_dir, "known-trackers");
    bool is_found = false;

    for (size_t i = 0; i < sizeof lists / sizeof lists[0]; i++) {
        struct contact list[CONTACT_LIST_MAX];
        char *path = mem_printf("%s/%s", old_dir, lists[i]);
        int count = contact_load_list(path, list, &(struct err){0});

        for (int n = 0; n < count; n++) {
            is_found |= has_pin(&list[n], known, pin);
        }
        free(path);
    }
    free(known);
    return is_found;
}
