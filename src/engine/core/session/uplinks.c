/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/core/session/uplinks.h"

#include <string.h>
#include <strings.h>

#include "engine/core/session/uplink_internal.h"
#include "util/intl.h"
#include "util/ipscope.h"
#include "util/text.h"

bool uplinks_is_in(const struct uplink *u)
{
    return uplink_is_ready(u) && uplink_is_logged_in(u);
}

bool uplinks_is_clear(const struct uplink *u)
{
    return uplink_is_ready(u) || uplink_problem(u) != NULL;
}

bool uplinks_answers(const struct uplink *u)
{
    return uplink_is_ready(u) && !uplink_vigil(u)->is_silent;
}

size_t uplinks_count(const struct uplinks *l,
                     bool (*counts)(const struct uplink *u))
{
    size_t count = 0;

    for (size_t i = 0; i < l->count; i++) {
        count += counts(l->places[i].uplink);
    }
    return count;
}

bool uplinks_has_pin(const struct uplink *u, const char *pin)
{
    return pin != NULL && text_equal(uplink_known_pin(u), pin);
}

static bool may_have_pin(const struct uplink *u, const char *pin)
{
    return uplink_known_pin(u) == NULL || uplinks_has_pin(u, pin);
}

bool uplinks_is_well(const struct uplink *u)
{
    return uplink_is_ready(u) && vigil_health(uplink_vigil(u)) == VIGIL_WELL;
}

static int fitness(const struct uplink *u)
{
    if (u == NULL || !uplink_is_ready(u)) {
        return u != NULL;
    }
    return 2 + (VIGIL_WELL + 1) * uplinks_is_in(u) +
           (int)vigil_health(uplink_vigil(u));
}

struct uplink *uplinks_serving(const struct uplinks *l, const char *pin)
{
    struct uplink *primary = l->places[l->primary].uplink, *best = NULL;

    if (text_equal(pin, "") || uplinks_has_pin(primary, pin)) {
        return primary;
    }
    for (size_t i = 0; i < l->count; i++) {
        struct uplink *u = l->places[i].uplink;

        if (uplinks_has_pin(u, pin) && fitness(u) > fitness(best)) {
            best = u;
        }
    }
    return best;
}

/* Another tracker only takes the place of a primary that has no account: a new
 * group must not land at a friend's because one's own is off. */
static bool may_stand_in(const struct uplinks *l, size_t i, size_t n)
{
    const struct uplink *u = l->places[n].uplink;

    return may_have_pin(l->places[i].uplink, uplink_known_pin(u)) ||
           (n == l->primary && !uplink_may_know_us(u) &&
            !l->places[i].is_extra);
}

size_t uplinks_choose(const struct uplinks *l)
{
    size_t best = l->primary;
    bool is_known = false;

    for (size_t i = 0; i < l->count; i++) {
        const struct uplink *u = l->places[i].uplink;

        if (may_stand_in(l, i, l->primary)) {
            is_known |= uplink_may_know_us(u);
            best = fitness(u) > fitness(l->places[best].uplink) ? i : best;
        }
    }
    /* Rather wait than turn to a tracker that does not know us. */
    return is_known && !uplinks_is_in(l->places[best].uplink) ? l->primary
                                                              : best;
}

const struct uplink *uplinks_failure(const struct uplinks *l, size_t n)
{
    const struct uplink *worst = l->places[n].uplink;

    if (!uplink_is_vain(worst)) {
        return NULL;
    }
    for (size_t i = 0; i < l->count; i++) {
        const struct uplink *u = l->places[i].uplink;

        if (!may_stand_in(l, i, n) || uplink_is_ready(u)) {
            continue;
        }
        if (!uplink_is_vain(u)) {
            return NULL;
        }
        if (uplink_problem_code(u) == P2P_ENOMAJORITY &&
            uplink_problem_code(worst) != P2P_EPIN) {
            worst = u; /* it runs, and says what it waits for */
        }
        /* A changed certificate says more than a tracker that is only away. */
        if (uplink_problem_code(u) == P2P_EPIN && !l->places[i].is_guess) {
            worst = u;
        }
    }
    return worst;
}

void uplinks_explain(const struct uplinks *l, const struct uplink *cause,
                     struct err *e)
{
    const char *why =
        uplink_problem(cause) != NULL ? uplink_problem(cause) : _("no answer");
    const char *absence = uplink_absence(cause);
    bool has_other = uplinks_count(l, uplinks_is_in) > 0;

    if (uplink_problem_code(cause) == P2P_EPIN ||
        uplink_problem_code(cause) == P2P_ENOTSUP) {
        err_set(e, uplink_problem_code(cause), "%s", why);
    } else if (uplink_problem_code(cause) == P2P_ENOMAJORITY) {
        err_set(e, P2P_ENOTRACKER, "%s", why);
    } else if (absence != NULL && uplink_owner(cause) != NULL) {
        err_set(e, P2P_ENOTRACKER, "%s", absence);
    } else if (absence != NULL) {
        err_set(e, P2P_ENOTRACKER,
                has_other ? _("the tracker cannot be reached: %s")
                          : _("no tracker can be reached: %s"),
                absence);
    } else if (has_other || uplink_dht_failure(cause) != NULL) {
        err_set(e, P2P_ENOTRACKER, _("%s cannot be reached: %s"),
                uplink_address(cause), why);
    } else {
        err_set(e, P2P_ENOTRACKER,
                _("no tracker can be reached: %s; check the address"), why);
    }
}

static bool is_loopback(const struct uplink *u)
{
    return strcmp(uplink_contact(u)->host, "127.0.0.1") == 0;
}

/* The loopback stays: it is right again with its tracker. A second session with
 * that tracker, by another address, would count as another computer. */
bool uplinks_is_replaced(const struct uplinks *l, size_t n,
                         const struct uplinks_place *winner)
{
    const struct uplinks_place *p = &l->places[n];
    const struct uplink *u = p->uplink, *w = winner->uplink;
    bool is_far = ipscope_text(uplink_contact(u)->host) != IPSCOPE_SELF;

    if (!uplinks_has_pin(u, uplink_known_pin(w))) {
        return false;
    }
    for (size_t i = 0; is_far && i < l->count; i++) {
        const struct uplink *own = l->places[i].uplink;

        if (is_loopback(own) && uplinks_is_in(own) &&
            uplinks_has_pin(own, uplink_known_pin(w)) &&
            !uplink_vigil(own)->is_member) {
            return true;
        }
    }
    return p != winner &&
           (p->is_guess ||
            (winner->is_guess && !uplink_is_ready(u) && !is_loopback(u)));
}

bool uplinks_are_clear(const struct uplinks *l, const char *pin)
{
    for (size_t i = 0; i < l->count; i++) {
        const struct uplink *u = l->places[i].uplink;

        if (may_have_pin(u, pin) && !uplinks_is_clear(u)) {
            return false;
        }
    }
    return true;
}

const char *uplinks_pin_of(const struct uplinks *l, const char *host)
{
    const char *pin = NULL;

    for (size_t i = 0; i < l->count; i++) {
        const struct uplink *u = l->places[i].uplink;

        if (strcasecmp(uplink_address(u), host) == 0) {
            return uplink_known_pin(u);
        }
        if (uplink_known_pin(u) != NULL &&
            strcasecmp(uplink_contact(u)->host, host) == 0) {
            if (pin != NULL && !uplinks_has_pin(u, pin)) {
                return NULL;
            }
            pin = uplink_known_pin(u);
        }
    }
    return pin;
}

/* ---- Clusters ------------------------------------------------------------ */

const struct uplink *uplinks_member(const struct uplinks *l, const char *pin,
                                    const struct contact *name)
{
    const struct uplink *found = NULL;

    for (size_t i = 0; i < l->count; i++) {
        const struct uplink *u = l->places[i].uplink;

        if ((contact_same_place(uplink_contact(u), name) ||
             (uplinks_has_pin(u, pin) &&
              contact_same_place(&uplink_vigil(u)->self, name))) &&
            fitness(u) > fitness(found)) {
            found = u;
        }
    }
    return found;
}

int uplinks_check_file(const struct uplinks *l, struct err *e)
{
    const struct uplink *first = NULL;
    unsigned count = 0, unknown = 0;

    for (size_t i = 0; i < l->count; i++) {
        const struct uplink *u = l->places[i].uplink;

        if (!uplink_contact(u)->is_of_file) {
            continue;
        }
        count++;
        if (uplink_known_pin(u) == NULL) {
            unknown += !uplinks_is_clear(u);
        } else if (first == NULL) {
            first = u;
        } else if (!uplinks_has_pin(u, uplink_known_pin(first))) {
            return err_set(e, P2P_EUSAGE,
                           _("%s and %s in the trackers file belong to "
                             "different clusters, each with accounts of its "
                             "own; leave one of them out"),
                           uplink_address(first), uplink_address(u));
        }
    }
    return count > 1 && unknown > 0 ? P2P_EAGAIN : 0;
}

size_t uplinks_find(const struct uplinks *l, const struct contact *c)
{
    size_t i = 0;

    while (i < l->count &&
           !contact_same_place(uplink_contact(l->places[i].uplink), c)) {
        i++;
    }
    return i;
}

bool uplinks_any_has_pin(const struct uplinks *l, const struct contact *some,
                         int count, const char *pin)
{
    for (int i = 0; i < count; i++) {
        size_t n = uplinks_find(l, &some[i]);

        if (n < l->count && uplinks_has_pin(l->places[n].uplink, pin)) {
            return true;
        }
    }
    return false;
}

int uplinks_others(const struct uplinks *l, const char *pin,
                   struct contact *out, int room)
{
    const struct uplink *u = uplinks_serving(l, pin);
    int n = 0;

    for (; u != NULL && n < room && (size_t)n < uplink_vigil(u)->count; n++) {
        out[n] = uplink_vigil(u)->others[n];
    }
    return n;
}
