/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/rpc/rpc_version.h"

#include "tracker/rpc/call.h"
#include "util/package.h"

json_t *rpc_version_abilities(void)
{
    json_t *words = json_array();

    for (const char *const *w = package_tracker_abilities; *w != NULL; w++) {
        json_array_append_new(words, json_string(*w));
    }
    return words;
}

int rpc_version_too_old(struct err *e)
{
    return err_set(e, P2P_ENOTSUP,
                   "the tracker (version %s) does not know this request; its "
                   "operator must upgrade p2p-tracker",
                   PACKAGE_VERSION);
}

/* Older clients know this sentence, and translate it. */
int rpc_version_refuse_client(struct call *c)
{
    return call_refuse(
        c, P2P_ENOTSUP,
        "this client is too old for the tracker (version %s); upgrade p2ptui",
        PACKAGE_VERSION);
}
