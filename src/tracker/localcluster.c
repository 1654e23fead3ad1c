/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/localcluster.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#include "tracker/cluster/charter.h"
#include "tracker/store/keys.h"
#include "trust/invitation.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"

#define LOCALCLUSTER_KEY "cluster.key"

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

/* Replace *text by that of DIR/NAME; if there is no such file, store *text. The
 * lock lets members that start together agree. */
static int load_or_store(const char *dir, const char *name, char **text,
                         struct err *e)
{
    char *path = mem_join(dir, name),
         *lock_path = mem_join(dir, "cluster.lock");
    uint8_t *stored = NULL;
    int rv = fd_make_dirs(dir);
    const int lock = open(lock_path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);

    if (rv == 0) {
        (void)flock(lock, LOCK_EX);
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
    fd_close(lock);
    free(lock_path);
    free(path);
    return rv;
}

static int check_members(const struct charter *c, const char *dir,
                         struct err *e)
{
    char *given = charter_list(c), *stored = mem_strdup(given);
    int rv = load_or_store(dir, "members", &stored, e);

    if (rv == 0 && strcmp(given, stored) != 0) {
        char *real = realpath(dir, NULL);
        char *word = spelling_escaped(real != NULL ? real : dir);

        rv = err_set(
            e, P2P_EINVAL,
            _("the file no longer matches the stored cluster, which is %s. "
              "Put these lines back, or stop all its trackers and "
              "begin a new cluster after:\n  mv %s %s.old"),
            stored, word, word);
        free(word);
        free(real);
    }
    free(stored);
    free(given);
    return rv;
}

int localcluster_prepare(struct charter *c, const char *state_dir,
                         char **data_dir, struct err *e)
{
    char *dir = mem_join(state_dir, LOCALCLUSTER_DIR);
    char *key = mem_join(state_dir, LOCALCLUSTER_KEY);
    char pin[2 * CERT_PIN_SIZE + 1];
    int rv = check_members(c, *data_dir != NULL ? *data_dir : dir, e);

    if (*data_dir == NULL) {
        *data_dir = mem_printf("%s/%zu", dir, c->own + 1);
    }
    /* The first key is a new one, unless this member has one already. */
    if (rv == 0 && access(key, F_OK) != 0) {
        rv = keys_export(*data_dir, &c->secret, pin, e);
    }
    free(key);
    free(dir);
    return rv < 0 ? rv
                  : load_or_store(state_dir, LOCALCLUSTER_KEY, &c->secret, e);
}
