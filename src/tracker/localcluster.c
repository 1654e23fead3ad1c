/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/localcluster.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#include "net/bulletin.h"
#include "tracker/cluster/charter.h"
#include "tracker/store/keys.h"
#include "tracker/thirdmember.h"
#include "trust/invitation.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"

enum { LOCALCLUSTER_FILE_MAX = 64 * 1024 };

bool localcluster_fits(const struct charter *c)
{
    struct contact one;

    for (size_t i = 0; i < c->count; i++) {
        if (contact_parse(c->addresses[i], &one, NULL) < 0 ||
            invitation_scope(one.host) != IPSCOPE_SELF) {
            return false;
        }
    }
    return true;
}

/* Replace *text by that of DIR/NAME; if there is no such file, store *text. */
static int load_or_store(const char *dir, const char *name, char **text,
                         struct err *e)
{
    char *path = mem_join(dir, name);
    uint8_t *stored = NULL;
    int rv = fd_make_dirs(dir);

    if (rv == 0) {
        rv = fd_read_file(path, LOCALCLUSTER_FILE_MAX, &stored, NULL);
    }
    if (rv == 0) {
        mem_free_secret(*text);
        *text = (char *)stored;
    } else if (rv == P2P_ENOENT && *text != NULL) {
        rv = fd_replace_file(path, *text, strlen(*text), 0600);
    }
    if (rv < 0) {
        err_set(e, rv, "%s: %s", path, _(err_file_text(rv)));
    }
    free(path);
    return rv;
}

/* A cluster of two is advised to add a third line. */
static bool adds_third_line(const struct charter *c, const char *stored)
{
    struct charter two = *c;
    char *list;
    bool adds;

    two.count = 2;
    list = charter_list(&two);
    adds = c->count == 3 && strcmp(list, stored) == 0;
    free(list);
    return adds;
}

static int check_members(const struct charter *c, const char *dir,
                         struct err *e)
{
    char *given = charter_list(c), *stored = mem_strdup(given);
    int rv = load_or_store(dir, "members", &stored, e);

    if (rv == 0 && strcmp(given, stored) != 0 &&
        (thirdmember_exists(dir) || !adds_third_line(c, stored))) {
        char *real = realpath(dir, NULL);
        char *word = spelling_escaped(real != NULL ? real : dir);

        rv = err_set(
            e, P2P_EINVAL,
            _("the file no longer matches the stored cluster, which is %s. "
              "Put these lines back, or stop all its trackers and "
              "begin a new cluster after:\n  mv %s %s.%lld"),
            stored, word, word, (long long)clock_wall());
        free(word);
        free(real);
    }
    free(stored);
    free(given);
    return rv;
}

int localcluster_prepare(struct charter *c, const char *state_dir,
                         bool wants_third, char **data_dir, struct err *e)
{
    char *dir = mem_join(state_dir, "cluster");
    char *members = mem_join(dir, "members");
    char *key_dir = mem_join(state_dir, "cluster-key");
    char *key = mem_join(key_dir, "tracker.key");
    char *lock_path = mem_join(key_dir, "lock");
    char pin[2 * CERT_PIN_SIZE + 1];
    int lock, rv;
    bool is_locked, is_new;

    /* Members that start together must agree on one key. */
    (void)fd_make_dirs(key_dir);
    lock = open(lock_path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    is_locked = lock >= 0 && flock(lock, LOCK_EX) == 0;
    is_new = is_locked && *data_dir == NULL && access(members, F_OK) != 0;
    rv = is_locked ? check_members(c, *data_dir != NULL ? *data_dir : dir, e)
                   : err_set_errno(e, errno, "%s", lock_path);
    if (rv == 0 && is_new && wants_third && !thirdmember_exists(dir)) {
        rv = thirdmember_create(dir, c, e);
    }
    if (*data_dir == NULL) {
        *data_dir = mem_printf("%s/%zu", dir, c->own + 1);
    }
    /* The first key is a new one, unless this member has one already. */
    if (rv == 0 && access(key, F_OK) != 0) {
        rv = keys_export(*data_dir, &c->secret, pin, e);
    }
    if (rv == 0) {
        rv = load_or_store(key_dir, "tracker.key", &c->secret, e);
    }
    fd_close(lock);
    free(lock_path);
    free(key);
    free(key_dir);
    free(members);
    free(dir);
    return rv;
}

char *localcluster_find(const char *state_dir)
{
    for (int id = 1; id <= REPLICA_MEMBERS; id++) {
        char *dir = mem_printf("%s/cluster/%d", state_dir, id);
        const int running = bulletin_open(dir);

        if (running >= 0) {
            fd_close(running);
            return dir;
        }
        free(dir);
    }
    return NULL;
}
