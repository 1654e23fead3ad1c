/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/cluster/cluster.h"

#include <stdlib.h>

#include "tracker/cluster/charter.h"
#include "util/err.h"
#include "util/fd.h"

/* In place of cluster.c where there is no libraft. No cluster is ever made, so
 * nothing that needs one is called. */
#pragma GCC diagnostic ignored "-Wunused-parameter"

const char *cluster_why_unsupported(void)
{
    return "this p2p-tracker was built without libraft 0.22.1 and can only "
           "stand alone; for a cluster run './quickstart build --with-raft' "
           "in its source";
}

int cluster_open(const struct cluster_setup *setup, struct cluster **out,
                 struct err *e)
{
    bool is_member = fd_exists_in(setup->dir, CLUSTER_MARK);

    if (!is_member && setup->charter->count <= 1) {
        return 0;
    }
    return err_set(e, P2P_ENOTSUP, "%s", cluster_why_unsupported());
}

void cluster_stop(struct cluster *c)
{
}

void cluster_free(struct cluster *c)
{
}

void cluster_leave(struct cluster *c)
{
    abort();
}

bool cluster_adopt(struct cluster *c, struct conn *conn, const char *key)
{
    abort();
}

void cluster_submit(struct cluster *c, struct mutation *m, ledger_done_cb done,
                    void *arg)
{
    abort();
}

void cluster_read(struct cluster *c, cluster_read_cb cb, void *arg)
{
    abort();
}

void cluster_remove(struct cluster *c, const char *address, ledger_done_cb done,
                    void *arg)
{
    abort();
}

void cluster_status(struct cluster *c, struct cluster_status *out)
{
    abort();
}
