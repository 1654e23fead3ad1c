/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/local_copies/hidden_consent.h"

#include <stdlib.h>

#include "engine/core/state/core.h"
#include "engine/local/index/indexrow.h"
#include "engine/local/selection/selection.h"
#include "engine/sync/local_copies/plan_facts.h"
#include "engine/sync/local_copies/request_attempt.h"
#include "engine/sync/local_copies/request_queue.h"
#include "engine/sync/local_copies/request_selection.h"
#include "engine/sync/local_copies/request_store.h"
#include "msgq/event.h"
#include "msgq/rows.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "wire/manifest.h"

/* A named destination counts as consent. So does updating a copy outside the
 * default directory, unless that copy's dotfiles came without consent. */
static bool has_consent(const struct open_request *o,
                        const struct index_row *older)
{
    return o->options.takes_hidden ||
           (o->target == TARGET_NAMED &&
            (older == NULL || !older->lacks_consent));
}

/* The names that need consent, unless the copy is going to exclude them. Its
 * GET words do not count, since a guest's request adds files without one. */
static char *list_coming(const struct open_request *o, const struct manifest *m,
                         const struct index_row *older)
{
    struct file_selection *filter = request_selection_filter(o, m, older);
    char *names;

    selection_drop(&filter, SELECT_GET, NULL);
    names = selection_list_hidden(filter, m);
    selection_clear(&filter);
    return names;
}

bool hidden_consent_are_unasked(const struct open_request *o,
                                const struct index_row *older)
{
    const struct manifest *m = o->attempt->manifest;
    char *names = list_coming(o, m, older);
    const bool are = m->has_hidden && !has_consent(o, older) && names == NULL;

    free(names);
    return are;
}

bool hidden_consent_refuse(struct open_request *o, const struct manifest *m,
                           const struct index_row *older)
{
    struct err *e = &o->attempt->err;
    const bool asks = !o->traits->needs_admission && !has_consent(o, older);
    char *names = asks ? list_coming(o, m, older) : NULL;

    if (names == NULL) {
        return false;
    }
    err_set(e, P2P_EINVAL,
            _("%s has names that begin with a dot (%s); say where to put "
              "it: get GROUP FILE DIRECTORY/"),
            o->name, names);
    if (o->request == 0) {
        request_attempt_refuse(o);
    } else {
        struct event *reply = event_new(EVENT_REPLY);

        reply->request = o->request;
        reply->code = e->code;
        reply->text = mem_strdup(e->text);
        rows_init(&reply->rows, ROWS_FIELDS);
        core_add_field(&reply->rows, "hidden", "", names);
        o->request = 0;
        core_post(o->all->core, reply);
        request_store_drop(o);
    }
    free(names);
    return true;
}
