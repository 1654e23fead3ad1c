/* SPDX-License-Identifier: MIT */
/* The steps that end an attempt without a download, and their messages. */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/group/history/group.h"
#include "engine/group/history/group_parts.h"
#include "engine/local/index/index.h"
#include "engine/local/store/place.h"
#include "engine/sync/local_copies/hidden_consent.h"
#include "engine/sync/local_copies/plan_facts.h"
#include "engine/sync/local_copies/plan_step.h"
#include "engine/sync/local_copies/request_attempt.h"
#include "engine/sync/local_copies/request_queue.h"
#include "engine/sync/local_copies/request_selection.h"
#include "engine/sync/local_copies/step.h"
#include "engine/sync/obstacle/obstacle.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer_row.h"
#include "engine/sync/transfer/transfer_view.h"
#include "msgq/status.h"
#include "trust/listing.h"
#include "trust/roster.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum step_end step_refuse_defer(const struct running_step *s)
{
    struct open_request *o = s->request;

    if (s->plan->obstacle == OBSTACLE_AWAY) {
        request_attempt_set_error(o, P2P_EIO, o->destination->mount.text);
    } else {
        request_attempt_set_error(o, P2P_ENOSPC, NULL);
    }
    request_attempt_defer(o, s->plan->obstacle);
    return STEP_RETURNED;
}

static void explain_no_disk(struct open_request *o, const struct index_row *row)
{
    const struct err *mount = &o->destination->mount;
    char *why = place_missing_text(row->directory, row->file_name);

    request_attempt_set_error(o, P2P_ENOENT,
                              mount->code != 0 ? mount->text : why);
    free(why);
}

static void explain(struct open_request *o, enum step_refusal refusal,
                    const struct index_row *row)
{
    struct err *e = &o->attempt->err;

    switch (refusal) {
    case REFUSAL_NOT_LISTED:
        break;
    case REFUSAL_FORBIDDEN:
        request_attempt_set_error(o, P2P_EACCES,
                                  transfer_reason(row->transfer));
        break;
    case REFUSAL_DELETED:
        err_set(e, P2P_ENOENT,
                _("%s/%s was deleted or moved; 'get' brings it back"),
                row->directory, row->file_name);
        break;
    case REFUSAL_NO_DISK:
        explain_no_disk(o, row);
        break;
    case REFUSAL_ORIGINAL:
        err_set(e, P2P_EEXIST,
                _("%s/%s is an original, not a download, and is never updated; "
                  "download the new version to another path"),
                row->directory, row->file_name);
        break;
    case REFUSAL_PART_OF_ORIGINAL:
        err_set(e, P2P_EEXIST,
                _("%s/%s is your original, and takes only complete versions; "
                  "download single files to another path"),
                row->directory, row->file_name);
        break;
    case REFUSAL_KEEP_ORIGINAL:
        err_set(e, P2P_EINVAL,
                _("--keep is for downloads, and this is an original"));
        break;
    case REFUSAL_EXCLUDE_ORIGINAL:
        err_set(e, P2P_EINVAL,
                _("--exclude is for downloads, and this is an original"));
        break;
    case REFUSAL_NOT_FORGOTTEN:
        err_set(e, P2P_EBUSY, _("its earlier copy could not be forgotten"));
        break;
    case REFUSAL_DESTINATION_BUSY:
        err_set(e, P2P_EBUSY, _("another download is using the destination"));
        break;
    }
}

enum step_end step_refuse(const struct running_step *s)
{
    explain(s->request, s->plan->refusal, s->row);
    request_attempt_give_up(s->request);
    return STEP_RETURNED;
}

/* ---- Checking the manifest ---------------------------------------------- */

static int refuse_other_signer(struct open_request *o, const struct group *g)
{
    struct request_attempt *a = o->attempt;
    struct core *c = o->all->core;
    const char *group = group_name(g);
    char *label = transfer_row_label(c, filelist_loaded(c->files, group), group,
                                     &a->listing, a->publisher);
    char *item = status_operand(label, a->listing.hash);
    char *place = mem_printf(_("from-%s/"), a->publisher);
    char *get = status_command("get", group, item, place, NULL);

    err_set(&a->err, P2P_EVERIFY,
            _("the new version of %s is signed by %s, not by who shared it, "
              "and so does not change your copy. To download it to another "
              "path: p2ptui %s"),
            o->name, a->publisher, get);
    free(get);
    free(place);
    free(item);
    free(label);
    return P2P_EVERIFY;
}

/* The author must have signed the new version, and must not have signed `base`
 * with the same or a higher serial. */
static int check_signer(struct open_request *o, const struct index_row *base)
{
    struct request_attempt *a = o->attempt;
    const struct roster *roster = group_roster(a->turn.group);
    const struct listing *old = transfer_listing(base->transfer);

    if (!listing_is_by_author(&a->listing, roster)) {
        return refuse_other_signer(o, a->turn.group);
    }
    if (listing_is_by_author(old, roster) && old->serial >= a->listing.serial) {
        return err_set(&a->err, P2P_EVERIFY,
                       _("your copy of %s is newer than what the tracker "
                         "lists, and stays"),
                       o->name);
    }
    return 0;
}

/* Consent to a copy's hidden files holds for its updates. */
static void inherit_consent(struct open_request *o,
                            const struct index_row *base)
{
    const struct manifest *old = transfer_manifest(base->transfer);

    if ((old->has_hidden && !base->lacks_consent) || base->is_original) {
        o->options.takes_hidden = true;
        if (o->target == TARGET_ANYWHERE) {
            o->target = TARGET_NAMED;
        }
    }
}

static int check_group_and_capacity(const struct running_step *s)
{
    const struct open_request *o = s->request;
    struct request_attempt *a = o->attempt;
    struct index *x = o->all->core->index;
    const char *root = a->manifest->root_pem;

    if (s->plan->source != NULL) {
        return index_check_room(x, s->base == NULL, &a->err);
    }
    if (root == NULL || strcmp(root, group_root_pem(a->turn.group)) != 0) {
        return err_set(&a->err, P2P_EVERIFY,
                       _("the item was not made for this group: it has "
                         "another group's certificate"));
    }
    return index_wanted(x, o->hash) != NULL ? 0
                                            : index_check_room(x, 1, &a->err);
}

bool step_refuse_check_manifest(const struct running_step *s)
{
    struct open_request *o = s->request;
    struct request_attempt *a = o->attempt;
    struct bitfield *files = NULL;

    if (s->plan->checks_signer && check_signer(o, s->base) < 0) {
        request_attempt_refuse(o);
        return false;
    }
    if (s->plan->checks_signer) {
        inherit_consent(o, s->base);
    }
    if (s->plan->source == NULL &&
        hidden_consent_refuse(o, a->manifest, s->base)) {
        return false;
    }
    if (check_group_and_capacity(s) < 0 ||
        request_selection_choose(o, a->manifest, s->base, &files, &a->err) <
            0) {
        request_selection_warn(o, a->manifest);
        request_attempt_refuse(o);
        return false;
    }
    bitfield_free(files);
    return true;
}
