/* SPDX-License-Identifier: MIT */
/* request_submit: turns a struct copy_request into an open request. */
#include "config.h"

#include "engine/core/state/core.h"
#include "engine/group/catalog/catalog.h"
#include "engine/local/index/kept.h"
#include "engine/local/selection/selection.h"
#include "engine/sync/local_copies/destination.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/local_copies/plan_facts.h"
#include "engine/sync/local_copies/request_queue.h"
#include "engine/sync/local_copies/request_run.h"
#include "engine/sync/local_copies/request_source.h"
#include "engine/sync/local_copies/request_store.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "msgq/command.h"
#include "net/loop.h"
#include "trust/listing.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum keep_choice local_copies_keep_choice(const struct command *command)
{
    if (command_has(command, COMMAND_OPTION_KEEP)) {
        return KEEP_ON;
    }
    return command_has(command, COMMAND_OPTION_NO_KEEP) ? KEEP_OFF : KEEP_UNSET;
}

bool local_copies_refuse_options(struct core *c, const struct command *command)
{
    if (!command_has(command, COMMAND_OPTION_KEEP)) {
        return false;
    }
    if (command_has(command, COMMAND_OPTION_NO_KEEP)) {
        core_reply(c, command->request, P2P_EUSAGE,
                   _("give either --keep or --no-keep"));
        return true;
    }
    return false;
}

static struct open_request *make_request(struct core *c,
                                         const struct copy_request *w)
{
    struct open_request *o =
        request_queue_new(c->local_copies, w->group, w->words, w->directory);

    o->file_name = mem_strdup(w->file_name);
    o->only = mem_strdup(w->only);
    selection_add(&o->asked, SELECT_ONLY, o->only);
    o->filter = selection_copy(w->filter);
    o->traits = w->rule.terms != NULL ? w->rule.terms->traits
                                      : request_source_traits(w->source);
    o->target = w->target;
    o->writes_before = transfer_pool_writes(c);
    o->anew_directory = w->target == TARGET_ANYWHERE && w->is_of_script
                            ? mem_strdup(w->directory)
                            : NULL;
    o->options = w->options;
    o->options.takes_hidden |= w->target == TARGET_NAMED;
    o->is_pinned = !o->traits->takes_next_version;
    (void)destination_is_fresh(o->destination, 0);
    return o;
}

void local_copies_start(struct core *c, const struct copy_request *w,
                        uint64_t request)
{
    struct open_request *o = make_request(c, w);

    o->request = request;
    o->command = w->command != NULL ? command_copy(w->command) : NULL;
    o->on_path = w->on_path;
    request_run_begin(o);
}

void local_copies_start_known(struct core *c, const struct copy_request *w,
                              const struct listing *l, const char *publisher,
                              struct manifest *m, uint64_t request)
{
    struct open_request *o = make_request(c, w);

    o->request = request;
    o->is_pinned = true;
    request_run_known(o, l, publisher, m);
}

struct open_request *local_copies_enqueue(struct core *c,
                                          const struct copy_request *w,
                                          const struct catalog_file *f,
                                          struct err *e)
{
    struct open_request *o = make_request(c, w);
    struct listing l = catalog_listing(f);

    o->is_unlisted = f->is_nearby;
    request_store_bind(o, &l);
    request_queue_make_ready(o);
    if (!request_store_keep(o, e) && e->code != 0) {
        request_store_drop(o);
        return NULL;
    }
    o->rule = w->rule;
    if (o->rule.terms != NULL) {
        o->rule.terms->budget.used += o->rule.cost;
    }
    if (w->is_paused && o->is_stored) {
        request_store_set_paused(o, true);
    }
    item_queues_run_soon(&o->all->items);
    return o;
}
