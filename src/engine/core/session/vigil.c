/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/core/session/vigil.h"

#include "util/err.h"
#include "util/intl.h"
#include "util/units.h"

enum { DOUBTS_MAX = 4, FORGIVE_MS = 15000 };

static bool read_address(const json_t *text, struct contact *out)
{
    return json_is_string(text) &&
           contact_parse(json_string_value(text), out, NULL) == 0;
}

bool vigil_hear(struct vigil *v, json_t *result)
{
    const json_t *others = json_object_get(result, "others");
    struct vigil old = *v;
    bool is_news = false;

    v->is_member = read_address(json_object_get(result, "member"), &v->self);
    v->is_read_only =
        v->is_member && json_is_false(json_object_get(result, "writable"));
    v->current_at = v->is_read_only ? v->current_at : 0;
    for (v->count = 0;
         v->is_member && v->count < VIGIL_OTHERS &&
         read_address(json_array_get(others, v->count), &v->others[v->count]);
         v->count++) {
        is_news |=
            !contact_same_place(&v->others[v->count], &old.others[v->count]);
    }
    return is_news || v->count != old.count ||
           v->is_read_only != old.is_read_only;
}

bool vigil_hear_age(struct vigil *v, json_t *params, int64_t now)
{
    const json_t *told = json_object_get(params, "age");
    int64_t age = json_is_integer(told) ? json_integer_value(told) : -1;

    if (!v->is_read_only || v->current_at != 0 || age < 0 || age >= now) {
        return false;
    }
    v->current_at = now - age;
    return true;
}

/* A call that takes long everywhere must not go from one to the next for ever.
 */
bool vigil_wait(struct vigil *v, size_t bytes, int64_t now_ms)
{
    int64_t patience =
        VIGIL_SILENT_MS + (int64_t)(bytes / VIGIL_BYTES_A_TICK) * VIGIL_TICK_MS;

    if (now_ms - v->doubted_ms > (int64_t)FORGIVE_MS * v->doubts) {
        v->doubts = 0;
    }
    v->quiet_ms += VIGIL_TICK_MS;
    if (v->is_silent || v->quiet_ms < patience << v->doubts) {
        return false;
    }
    v->doubts += v->doubts < DOUBTS_MAX;
    v->doubted_ms = now_ms;
    v->is_silent = true;
    return true;
}

bool vigil_wake(struct vigil *v)
{
    bool was_silent = v->is_silent;

    v->is_silent = false;
    v->quiet_ms = 0;
    return was_silent;
}

enum vigil_health vigil_health(const struct vigil *v)
{
    return v->is_silent      ? VIGIL_SILENT
           : v->is_read_only ? VIGIL_READ_ONLY
                             : VIGIL_WELL;
}

int vigil_explain(const struct vigil *v, int64_t now, struct err *e)
{
    struct moment then = moment_of(v->current_at, now);

    if (v->current_at == 0) {
        return err_set(e, P2P_ENOMAJORITY,
                       _("trackers are read-only: no majority; files and "
                         "downloads continue"));
    }
    return err_set(e, P2P_ENOMAJORITY,
                   _("trackers are read-only: no majority; lists are as of %s, "
                     "downloads continue"),
                   then.brief);
}
