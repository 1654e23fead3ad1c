/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/upgrade/upgrade_step.h"

#include "engine/local/index/profiledb.h"
#include "util/err.h"
#include "util/intl.h"

int upgrade_step_unreadable(struct profiledb *db, struct err *e)
{
    return err_set(e, P2P_EIO, _("cannot read %s/profile.db"),
                   profiledb_dir(db));
}
