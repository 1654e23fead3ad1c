/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/command/exportcmd.h"

#include <stdlib.h>

#include "crypto/cert.h"
#include "engine/core/state/task.h"
#include "engine/group/history/certify.h"
#include "engine/group/history/group.h"
#include "engine/local/profile/profile.h"
#include "trust/passkey.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/mem.h"

enum { DAY = 86400 /* seconds */ };

static int write_files(const struct task *r, const struct group *g,
                       const struct cert *own, struct err *e)
{
    static const char *const names[] = {"key.pem", "cert.pem", "root.pem",
                                        "passkey"};
    char *key = key_to_pem(profile_key(r->core->profile));
    char *cert = cert_to_pem(own);
    char *pass = passkey_make(profile_key(r->core->profile), group_id(g));
    const char *texts[] = {key, cert, group_root_pem(g), pass};
    int rv = fd_make_dirs(r->command->path);

    if (rv < 0) {
        (void)err_set(e, rv, "%s: %s", r->command->path, _(err_text(rv)));
    }
    for (size_t i = 0; i < sizeof names / sizeof names[0] && rv == 0; i++) {
        char *path = mem_printf("%s/%s", r->command->path, names[i]);

        rv = profile_write_private(path, texts[i], e);
        free(path);
    }
    mem_free_secret(key);
    mem_free_secret(pass);
    free(cert);
    return rv;
}

/* `left`: seconds that the creator's signature lasts. */
static char *describe(const struct group *g, int64_t left)
{
    const char *signer = certify_signer(g);
    int days = (int)((left + DAY / 2) / DAY);

    if (left > 0) {
        return mem_printf(ngettext("Whoever has key.pem can act as you. Export "
                                   "again within %d day.",
                                   "Whoever has key.pem can act as you. Export "
                                   "again within %d days.",
                                   days),
                          days);
    }
    if (signer != NULL) {
        return mem_printf(_("Whoever has key.pem can act as you. libtorrent "
                            "will refuse cert.pem: export again after the "
                            "group's founder, %s, has been online."),
                          signer);
    }
    return mem_strdup(
        _("Whoever has key.pem can act as you. libtorrent will refuse "
          "cert.pem: only the group's founder could sign it, and has left."));
}

static void answer(struct task *r, const struct group *g)
{
    struct cert *own = certify_own(r->core, g);
    char *text =
        describe(g, own != NULL ? cert_not_after(own) - clock_wall() : 0);
    struct err e = {0};
    int rv;

    if (own == NULL) {
        own = cert_make_member(profile_key(r->core->profile), clock_wall());
    }
    rv = write_files(r, g, own, &e);
    task_end(r, rv, rv < 0 ? e.text : text);
    cert_free(own);
    free(text);
}

static void on_certified(void *arg)
{
    struct task *r = arg;
    const struct group *g = group_find(r->core, r->command->group);

    if (task_resume(r, g != NULL ? 0 : P2P_ECANCELED, NULL)) {
        answer(r, g);
    }
}

static void on_group(void *arg, int code, const char *text, struct group *g)
{
    struct task *r = arg;

    if (task_resume(r, code, text)) {
        certify_members(r->core, g, on_certified, r);
    }
}

void exportcmd_member(struct core *c, const struct command *command)
{
    if (command->group == NULL || command->path == NULL) {
        core_reply(c, command->request, P2P_EUSAGE,
                   _("export_member needs a group and a directory"));
        return;
    }
    group_need(c, command->group, on_group,
               task_new(c, command, &task_stateless));
}
