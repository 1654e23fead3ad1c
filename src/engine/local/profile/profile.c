/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/profile/profile.h"

#include <errno.h>
#include <dirent.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "crypto/random.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/groupfile.h"
#include "engine/local/profile/identity.h"
#include "trust/lines.h"
#include "util/buf.h"
#include "util/contact.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/log.h"
#include "util/mem.h"
#include "util/text.h"

enum {
    PROFILE_FILE_MAX = 256 * 1024, /* bytes; far above any file kept here */
    PROFILE_PORT_MAX = 16,         /* bytes of the file "port" */
    UNRELEASED_FORMAT = 1,
    FIRST_DB_FORMAT = 2,
    PROFILE_PINS_MAX = 1024, /* trackers remembered */
    PROFILE_COMPUTER = 16,   /* digits */
};

struct profile {
    char *dir;
    int lock;
    struct profiledb *db;
    bool is_db_new;            /* all that it holds is in older files, too */
    struct identity *identity; /* or NULL */
    struct contact *pins;
    size_t pin_count;
    char computer[PROFILE_COMPUTER + 1]; /* "" until it is needed */
    char computer_name[TEXT_NAME_MAX + 1];
};

static char *path_of(const struct profile *p, const char *name)
{
    return mem_printf("%s/%s", p->dir, name);
}

/* A loose state directory would show the keys to other users. */
static int check_private(const char *dir, struct err *e)
{
    struct stat st;

    if (stat(dir, &st) != 0) {
        return err_set_errno(e, errno, _("cannot examine %s"), dir);
    }
    if (st.st_uid != geteuid()) {
        return err_set(e, P2P_EACCES, _("%s belongs to another user"), dir);
    }
    if ((st.st_mode & 077) != 0 && chmod(dir, 0700) != 0) {
        return err_set_errno(e, errno, _("cannot make %s private"), dir);
    }
    return 0;
}

static bool is_saved(const struct profile *p, const char *name,
                     const void *data, size_t size)
{
    char *path = path_of(p, name);
    uint8_t *file = NULL, *copy = NULL;
    size_t file_size = 0, copy_size = 0;
    bool is_same = fd_read_file(path, size, &file, &file_size) == 0 &&
                   profiledb_get(p->db, PROFILEDB_FILES, name, strlen(name),
                                 &copy, &copy_size) == 0 &&
                   file_size == size && memcmp(file, data, size) == 0 &&
                   copy_size == size && memcmp(copy, data, size) == 0;

    free(copy);
    free(file);
    free(path);
    return is_same;
}

/* The copy goes first, so that no crash leaves an outdated one. Until it is
 * back, damage would go unnoticed, so an unchanged file is left alone. */
static int save_small(const struct profile *p, const char *name,
                      const void *data, size_t size, struct err *e)
{
    char *path;
    int rv;

    if (is_saved(p, name, data, size)) {
        return 0;
    }
    path = path_of(p, name);
    profiledb_delete(p->db, PROFILEDB_FILES, name, strlen(name));
    rv = profiledb_flush(p->db, e);
    if (rv == 0 && (rv = fd_replace_file(path, data, size, 0600)) < 0) {
        err_set(e, rv, _("cannot write %s: %s"), path, _(err_text(rv)));
    } else if (rv == 0) {
        profiledb_put(p->db, PROFILEDB_FILES, name, strlen(name), data, size);
        (void)profiledb_flush(p->db,
                              &(struct err){0}); /* else it is repeated */
    }
    free(path);
    return rv;
}

/* Damage empties a file, flips a bit, or leaves bytes that nobody types. Any
 * other change is taken for an edit. */
static bool is_edited(const uint8_t *data, size_t size, const uint8_t *copy,
                      size_t copy_size)
{
    int bits = 0;

    if (size != copy_size) {
        return size > 0;
    }
    for (size_t i = 0; i < size; i++) {
        if (data[i] != '\n' && (data[i] < ' ' || data[i] > '~')) {
            return false;
        }
        bits += __builtin_popcount(data[i] ^ copy[i]);
    }
    return bits > 1;
}

static void check_small(const struct profile *p, const char *name)
{
    char *path = path_of(p, name);
    uint8_t *data = NULL, *copy = NULL;
    size_t size = 0, copy_size = 0;

    (void)profiledb_get(p->db, PROFILEDB_FILES, name, strlen(name), &copy,
                        &copy_size);
    if (fd_read_file(path, PROFILE_FILE_MAX, &data, &size) == 0 &&
        is_edited(data, size, copy, copy_size)) {
        profiledb_put(p->db, PROFILEDB_FILES, name, strlen(name), data, size);
    } else if (data != NULL && copy == NULL) {
        profiledb_report(p->db, _("%s was damaged, and is deleted"), path);
        (void)unlink(path);
    } else if (data != NULL && (size == 0 || memcmp(data, copy, size) != 0)) {
        profiledb_report(p->db, _("%s was damaged, and is rebuilt"), path);
        (void)fd_replace_file(path, copy, copy_size, 0600);
    }
    free(copy);
    free(data);
    free(path);
}

void profile_keep_db(struct profile *p)
{
    p->is_db_new = false;
}

/* Whether `test` holds for an entry of the directory. */
static bool has_entry(const char *path, bool (*test)(const char *path))
{
    DIR *dir = opendir(path);
    const struct dirent *entry;
    bool is_found = false;

    if (dir == NULL) {
        return false;
    }
    while (!is_found && (entry = readdir(dir)) != NULL) {
        char *below = mem_printf("%s/%s", path, entry->d_name);

        is_found = entry->d_name[0] != '.' && test(below);
        free(below);
    }
    closedir(dir);
    return is_found;
}

static bool has_newer_history(const char *user_dir)
{
    return has_entry(user_dir, groupfile_is_newer);
}

/* Before any write. A newer history would be replaced as a damaged one. */
static int check_format(const struct profile *p, struct err *e)
{
    char *groups = path_of(p, "groups");
    bool is_newer = has_entry(groups, has_newer_history);
    const long format = profiledb_read_format(p->dir);

    free(groups);
    if (format < -1) { /* unreadable, and it may hold a newer number */
        char *path = path_of(p, "format");

        (void)err_set(e, (int)format, _("cannot read %s: %s"), path,
                      _(err_text((int)format)));
        free(path);
        return (int)format;
    }
    if (is_newer || format > PROFILE_FORMAT) {
        return err_set(e, P2P_ENOTSUP,
                       _("the profile in %s was written by a newer version: "
                         "upgrade p2ptui. Nothing was changed. If none has run "
                         "here, %s/format is damaged: delete it"),
                       p->dir, p->dir);
    }
    /* Beside a database, a 1 is a flipped bit. */
    if (format == UNRELEASED_FORMAT && !fd_exists_in(p->dir, "profile.db")) {
        return err_set(e, P2P_ENOTSUP,
                       _("the profile in %s was written by a version that was "
                         "never released: open it once with p2ptui 0.2, or "
                         "move it away and log in again. Nothing was changed"),
                       p->dir);
    }
    return 0;
}

/* A damaged file is not written over: it may hold the only copy of a password.
 */
static int load_identity(struct profile *p, struct err *e)
{
    char *path = path_of(p, "account");
    uint8_t *text = NULL;
    int rv = fd_read_file(path, IDENTITY_TEXT_MAX, &text, NULL);

    if (rv == 0) {
        p->identity = identity_read((char *)text);
        if (p->identity == NULL) {
            rv = err_set(e, P2P_EIO,
                         _("%s is damaged; move it away and log in again"),
                         path);
        }
    } else if (rv != P2P_ENOENT) {
        err_set(e, rv, _("cannot read %s: %s"), path, _(err_text(rv)));
    } else {
        rv = 0;
    }
    mem_free_secret((char *)text);
    free(path);
    return rv;
}

static void add_pin(struct profile *p, const struct contact *c)
{
    p->pins = mem_resize(p->pins, p->pin_count + 1, sizeof *p->pins);
    if (p->pin_count == PROFILE_PINS_MAX) {
        memmove(p->pins, p->pins + 1, (PROFILE_PINS_MAX - 1) * sizeof *p->pins);
        p->pin_count--;
    }
    p->pins[p->pin_count++] = *c;
}

static void load_pins(struct profile *p)
{
    char *path = path_of(p, "known-trackers");
    uint8_t *text = NULL;
    struct contact c;
    char *save = NULL;
    char *line;

    if (fd_read_file(path, PROFILE_FILE_MAX, &text, NULL) == 0) {
        for (line = strtok_r((char *)text, "\n", &save); line != NULL;
             line = strtok_r(NULL, "\n", &save)) {
            if (contact_parse(line, &c, NULL) == 0 && c.has_pin) {
                add_pin(p, &c);
            }
        }
    }
    free(text);
    free(path);
}

/* One that has vanished is reported like one that was emptied. */
static int open_db(struct profile *p, struct err *e)
{
    bool is_missing = !fd_exists_in(p->dir, "profile.db");
    char *path = path_of(p, "profile.db");

    p->is_db_new =
        is_missing && profiledb_read_format(p->dir) < FIRST_DB_FORMAT;
    if (is_missing && !p->is_db_new) {
        (void)fd_create_file(path, "", 0, 0600);
    }
    free(path);
    return profiledb_open(p->dir, &p->db, e);
}

/* For other computers that mount this home; they cannot reach our socket. */
static void write_lock_host(int lock)
{
    char host[HOST_NAME_MAX + 1] = "";

    if (ftruncate(lock, 0) == 0 && gethostname(host, sizeof host) == 0 &&
        fd_pwrite_all(lock, host, strlen(host), 0) == 0 &&
        mounts_has_server(lock)) {
        (void)fsync(lock);
    }
}

int profile_open(const char *state_dir, struct profile **out, struct err *e)
{
    static const char *const small[] = {
        "last-user", "trackers",   "added-trackers", "known-trackers",
        "port",      "pcp-secret", "computer"};
    struct profile *p = mem_calloc(1, sizeof *p);
    char *path = NULL;
    int rv;

    p->lock = -1;
    p->dir = mem_strdup(state_dir);
    rv = fd_make_dirs(p->dir);
    if (rv < 0) {
        rv = err_set(e, rv, _("cannot make the directory %s: %s"), p->dir,
                     _(err_file_text(rv)));
        goto out;
    }
    rv = check_private(p->dir, e); /* which may make the directory readable */
    rv = rv < 0 ? rv : check_format(p, e);
    if (rv < 0) {
        goto out;
    }
    path = path_of(p, "lock");
    p->lock = fd_lock_file(path);
    if (p->lock < 0) {
        rv =
            p->lock == P2P_EBUSY
                ? err_set(e, P2P_EBUSY,
                          _("another p2ptui is using the profile in %s; end it "
                            "or choose another one with --profile"),
                          p->dir)
                : err_set(e, p->lock, _("cannot lock %s: %s"), path,
                          _(err_text(p->lock)));
        goto out;
    }
    write_lock_host(p->lock);
    rv = load_identity(p, e);
    rv = rv < 0 ? rv : open_db(p, e);
    if (rv < 0) {
        goto out;
    }
    for (size_t i = 0; i < sizeof small / sizeof small[0]; i++) {
        check_small(p, small[i]);
    }
    load_pins(p);
    *out = p;
    p = NULL;
    rv = 0;

out:
    free(path);
    profile_close(p);
    return rv;
}

void profile_close(struct profile *p)
{
    if (p == NULL) {
        return;
    }
    profiledb_close(p->db);
    /* Else it names this host until the next holder has written its own. */
    if (p->lock >= 0 && ftruncate(p->lock, 0) < 0) {
        log_trace("profile", "cannot clear the lock: %s", strerror(errno));
    }
    fd_close(p->lock);
    identity_free(p->identity);
    free(p->pins);
    free(p->dir);
    free(p);
}

void profile_abandon(struct profile *p)
{
    static const char *const names[] = {"format", "profile.db-commits",
                                        "profile.db-wal", "profile.db"};

    profiledb_close(p->db);
    p->db = NULL;
    for (size_t i = 0; p->is_db_new && i < sizeof names / sizeof names[0];
         i++) {
        char *path = path_of(p, names[i]);

        (void)unlink(path);
        free(path);
    }
    profile_close(p);
}

const char *profile_dir(const struct profile *p)
{
    return p->dir;
}

struct profiledb *profile_db(const struct profile *p)
{
    return p->db;
}

static bool is_logged_in(const struct profile *p)
{
    return p->identity != NULL && p->identity->key_count > 0;
}

const struct identity *profile_identity(const struct profile *p)
{
    return p->identity;
}

const struct card *profile_card(const struct profile *p)
{
    return is_logged_in(p) ? &p->identity->deposits->card : NULL;
}

const char *profile_card_signature(const struct profile *p)
{
    return is_logged_in(p) ? p->identity->deposits->signature : NULL;
}

const char *profile_user(const struct profile *p)
{
    return is_logged_in(p) ? p->identity->deposits->card.name : NULL;
}

const char *profile_user_id(const struct profile *p)
{
    return is_logged_in(p) ? p->identity->deposits->card.id : NULL;
}

const struct key *profile_earlier_key(const struct profile *p, uint32_t number)
{
    return is_logged_in(p) && number > 0 && number <= p->identity->key_count
               ? p->identity->keys[number - 1]
               : NULL;
}

const struct key *profile_key(const struct profile *p)
{
    return is_logged_in(p) ? profile_earlier_key(p, p->identity->key_count)
                           : NULL;
}

const struct deposit *profile_deposit(const struct profile *p, const char *pin)
{
    return is_logged_in(p) ? identity_find(p->identity, pin) : NULL;
}

const char *profile_note(const struct profile *p)
{
    return is_logged_in(p) && p->identity->note[0] != '\0' ? p->identity->note
                                                           : NULL;
}

int profile_write_private(const char *path, const char *text, struct err *e)
{
    int rv = fd_replace_file(path, text, strlen(text), 0600);

    if (rv < 0) {
        return err_set(e, rv, _("cannot write %s: %s"), path, _(err_text(rv)));
    }
    return 0;
}

uint16_t profile_port(const struct profile *p)
{
    char *path = path_of(p, "port");
    uint8_t *text = NULL;
    char *end = NULL;
    unsigned long port = 0;

    if (fd_read_file(path, PROFILE_PORT_MAX, &text, NULL) == 0) {
        port = strtoul((char *)text, &end, 10);
        if (port > UINT16_MAX || strcmp(end, "\n") != 0) {
            log_warn("profile", "%s is damaged and not used", path);
            port = 0;
        }
    }
    free(text);
    free(path);
    return (uint16_t)port;
}

const char *profile_computer(struct profile *p)
{
    uint8_t *text = NULL;
    struct err e = {0};
    char *path;

    if (p->computer[0] != '\0') {
        return p->computer;
    }
    path = path_of(p, "computer");
    if (fd_read_file(path, PROFILE_COMPUTER, &text, NULL) == 0 &&
        lines_is_hex((char *)text, PROFILE_COMPUTER)) {
        memcpy(p->computer, text, PROFILE_COMPUTER);
    } else {
        random_hex(PROFILE_COMPUTER / 2, p->computer);
        if (save_small(p, "computer", p->computer, PROFILE_COMPUTER, &e) < 0) {
            log_warn("profile", "%s", e.text);
        }
    }
    free(text);
    free(path);
    return p->computer;
}

void profile_set_computer_name(struct profile *p, const char *name)
{
    if (name != NULL && text_is_name(name)) {
        snprintf(p->computer_name, sizeof p->computer_name, "%s", name);
    } else if (gethostname(p->computer_name, sizeof p->computer_name) != 0) {
        p->computer_name[0] = '\0';
    }
}

const char *profile_computer_name(struct profile *p)
{
    return text_is_name(p->computer_name) ? p->computer_name
                                          : profile_computer(p);
}

int profile_save_port(struct profile *p, uint16_t port, struct err *e)
{
    char text[PROFILE_PORT_MAX];

    snprintf(text, sizeof text, "%u\n", (unsigned)port);
    return save_small(p, "port", text, strlen(text), e);
}

/* Offered by the next login form. */
static void keep_name(const struct profile *p, const char *user)
{
    char *line = mem_printf("%s\n", user);
    struct err e = {0};

    if (save_small(p, "last-user", line, strlen(line), &e) < 0) {
        log_warn("profile", "%s", e.text);
    }
    free(line);
}

static int save_identity(const struct profile *p, const struct identity *i,
                         struct err *e)
{
    char *path = path_of(p, "account");
    char *text = identity_write(i);
    int rv = profile_write_private(path, text, e);

    mem_free_secret(text);
    free(path);
    return rv;
}

int profile_set_identity(struct profile *p, struct identity *i, struct err *e)
{
    int rv = save_identity(p, i, e);

    if (rv == 0) {
        keep_name(p, i->deposits->card.name);
        identity_free(p->identity);
        p->identity = i;
    }
    return rv;
}

int profile_add_tracker(struct profile *p, const char *pin, struct err *e)
{
    struct identity *i = p->identity;
    struct deposit *d;
    int rv;

    /* Others ask for this, so room is left for what the user asks for. */
    if (i->count >= IDENTITY_TRACKERS_MAX / 2) {
        return err_set(e, P2P_EFULL,
                       _("an account follows its groups to %d trackers at "
                         "most; log in at the new tracker yourself"),
                       IDENTITY_TRACKERS_MAX / 2);
    }
    d = identity_place(i, pin);
    deposit_make_bare(d, i->deposits);
    rv = save_identity(p, i, e);
    if (rv < 0) {
        i->count--;
    }
    return rv;
}

void profile_trust_tracker(struct profile *p, const char *pin)
{
    struct deposit *d = identity_find(p->identity, pin);
    struct err e = {0};

    if (d != NULL && d->is_distrusted) {
        d->is_distrusted = false;
        if (save_identity(p, p->identity, &e) < 0) {
            log_warn("profile", "%s", e.text);
        }
    }
}

void profile_settle(struct profile *p, const char *pin,
                    const struct deposit *theirs)
{
    struct identity *i = p->identity;
    struct deposit *d = identity_find(i, pin);
    struct err e = {0};

    if (d->spare.is_there && strcmp(d->card.spare, theirs->card.spare) != 0) {
        mem_wipe(i->note, sizeof i->note); /* these words open nothing now */
    }
    if (theirs->card.number > i->key_count) {
        identity_drop_keys(i);
        for (size_t n = 0; n < i->count; n++) {
            if (&i->deposits[n] != d) { /* the old words would open them */
                mem_wipe(&i->deposits[n].password, sizeof d->password);
                mem_wipe(&i->deposits[n].spare, sizeof d->spare);
            }
        }
    }
    deposit_settle(d, theirs);
    if (save_identity(p, i, &e) < 0) { /* the tracker says it again */
        log_warn("profile", "%s", e.text);
    }
}

/* What cannot be taken off the disk stays in memory, too. */
static int drop_secrets(struct profile *p, bool with_keys, struct err *e)
{
    struct identity less = {
        .deposits = p->identity->deposits,
        .count = p->identity->count,
        .keys = p->identity->keys,
        .key_count = with_keys ? 0 : p->identity->key_count,
    };
    int rv;

    memcpy(less.salt, p->identity->salt, sizeof less.salt);
    rv = save_identity(p, &less, e);
    if (rv == 0) {
        mem_wipe(p->identity->note, sizeof p->identity->note);
        if (with_keys) {
            identity_drop_keys(p->identity);
        }
    }
    return rv;
}

int profile_drop_note(struct profile *p, struct err *e)
{
    return drop_secrets(p, false, e);
}

int profile_may_log_out(const struct profile *p, struct err *e)
{
    if (profile_note(p) != NULL && !p->identity->note_is_spare) {
        return err_set(
            e, P2P_EACCES,
            _("The password of %s is not written down yet, and without it the "
              "account is lost. 'note' shows the recovery note."),
            profile_user(p));
    }
    return 0;
}

int profile_log_out(struct profile *p, struct err *e)
{
    int rv = profile_may_log_out(p, e);

    return rv < 0 || !is_logged_in(p) ? rv : drop_secrets(p, true, e);
}

static int load_contacts(const struct profile *p, const char *name,
                         struct contact *out)
{
    char *path = path_of(p, name);
    struct err e = {0};
    int rv = contact_load_list(path, out, &e);

    if (rv < 0 && rv != P2P_ENOENT) {
        log_warn("profile", "%s", e.text);
    }
    free(path);
    return rv < 0 ? 0 : rv;
}

int profile_trackers(const struct profile *p, struct contact *out)
{
    return load_contacts(p, "trackers", out);
}

int profile_added_trackers(const struct profile *p, struct contact *out)
{
    return load_contacts(p, "added-trackers", out);
}

static void put_contact(struct buf *b, const struct contact *c)
{
    char address[CONTACT_HOST_MAX + 16];
    char hex[2 * CONTACT_PIN_SIZE + 1];

    contact_format(c, address, sizeof address);
    if (c->has_pin) {
        hex_encode(c->pin, CONTACT_PIN_SIZE, hex);
        buf_printf(b, "%s sha256:%s\n", address, hex);
    } else {
        buf_printf(b, "%s\n", address);
    }
}

/* An empty list is no file: one without a tracker would be an error. */
static int save_contacts(struct profile *p, const char *name,
                         const struct contact *list, size_t count,
                         struct err *e)
{
    char *path = path_of(p, name);
    struct buf b;
    int rv = 0;

    buf_init(&b, 1 << 20);
    for (size_t i = 0; i < count; i++) {
        put_contact(&b, &list[i]);
    }
    if (count > 0) {
        rv = save_small(p, name, buf_head(&b), buf_length(&b), e);
    } else if (unlink(path) != 0 && errno != ENOENT) {
        rv = err_set(e, P2P_EIO, _("cannot remove %s: %s"), path,
                     strerror(errno));
    }
    buf_close(&b);
    free(path);
    return rv;
}

int profile_save_trackers(struct profile *p, const struct contact *list,
                          size_t count, struct err *e)
{
    return save_contacts(p, "trackers", list, count, e);
}

int profile_save_added_trackers(struct profile *p, const struct contact *list,
                                size_t count, struct err *e)
{
    return save_contacts(p, "added-trackers", list, count, e);
}

static int forget_in(struct profile *p, const char *name,
                     const struct contact *c, struct err *e)
{
    struct contact list[CONTACT_LIST_MAX];
    int count = load_contacts(p, name, list);
    int i, kept = 0;

    for (i = 0; i < count; i++) {
        if (!contact_same_place(&list[i], c)) {
            list[kept++] = list[i];
        }
    }
    return kept < count ? save_contacts(p, name, list, (size_t)kept, e) : 0;
}

int profile_forget_tracker(struct profile *p, const struct contact *c,
                           struct err *e)
{
    int rv = forget_in(p, "trackers", c, e);

    return rv < 0 ? rv : forget_in(p, "added-trackers", c, e);
}

static struct contact *find_pin(const struct profile *p,
                                const struct contact *c)
{
    size_t i;

    for (i = 0; i < p->pin_count; i++) {
        if (contact_same_place(&p->pins[i], c)) {
            return &p->pins[i];
        }
    }
    return NULL;
}

bool profile_find_pin(const struct profile *p, const struct contact *c,
                      uint8_t pin[32])
{
    const struct contact *known = find_pin(p, c);

    if (known == NULL) {
        return false;
    }
    memcpy(pin, known->pin, CONTACT_PIN_SIZE);
    return true;
}

int profile_add_pin(struct profile *p, const struct contact *c,
                    const uint8_t pin[32], struct err *e)
{
    struct contact *known = find_pin(p, c);
    struct contact fresh = *c;

    if (known != NULL && memcmp(known->pin, pin, CONTACT_PIN_SIZE) == 0) {
        return 0;
    }
    fresh.has_pin = true;
    memcpy(fresh.pin, pin, CONTACT_PIN_SIZE);
    if (known != NULL) {
        *known = fresh;
    } else {
        add_pin(p, &fresh);
    }
    return save_contacts(p, "known-trackers", p->pins, p->pin_count, e);
}
