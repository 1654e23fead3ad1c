/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/command/frontcmd.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/session/session.h"
#include "engine/core/session/session_dht.h"
#include "engine/core/state/core.h"
#include "engine/core/state/limits.h"
#include "engine/core/state/task.h"
#include "engine/front/command/trackercmd.h"
#include "engine/front/command/watch.h"
#include "engine/front/computer/logout.h"
#include "engine/group/reach/reach.h"
#include "engine/group/reach/reach_consent.h"
#include "engine/local/trash/trash.h"
#include "engine/sync/lan/lan.h"
#include "engine/sync/transfer/announce.h"
#include "net/dial.h"
#include "util/contact.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/log.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"
#include "util/units.h"

/* Lines carry the first half of a pin, so that is what counts. A tracker that
 * was never met will have to show it. */
static bool has_other_pin(struct core *c, size_t n, const struct contact *named)
{
    const char *known = uplink_known_pin(session_uplink(c->session, n));
    char hex[SESSION_PIN_SIZE];

    if (known == NULL) {
        session_expect(c->session, n, named->pin);
        return false;
    }
    hex_encode(named->pin, sizeof named->pin, hex);
    return strncmp(hex, known, sizeof hex / 2) != 0;
}

static int check_trackers(struct core *c, const char *lines, struct err *e)
{
    struct contact named[CONTACT_LIST_MAX];
    int count = contact_parse_list(lines, "--tracker", named, e);
    bool is_known = false;

    if (count <= 0) {
        return count;
    }
    if (c->session == NULL) {
        struct contact first = named[0];

        first.has_half_pin = first.has_pin;
        first.has_pin = false;
        c->on_first_tracker(c, &first);
    }
    for (int i = 0; i < count; i++) {
        size_t n = session_find(c->session, &named[i]);

        if (is_known && named[i].has_pin && dial_is_dht_name(named[i].host)) {
            char hex[SESSION_PIN_SIZE];

            hex_encode(named[i].pin, sizeof named[i].pin, hex);
            session_dht_add(c->session, hex, named[i].host);
        }
        if (n >= session_count(c->session)) {
            continue;
        }
        if (named[i].has_pin && has_other_pin(c, n, &named[i])) {
            return err_set(e, P2P_EPIN,
                           _("p2ptui is already running, and knows %s by "
                             "another pin; 'p2ptui quit' ends it"),
                           named[i].host);
        }
        is_known = true;
    }
    return is_known ? 0
                    : err_set(e, P2P_EBUSY,
                              _("p2ptui is already running, with the tracker "
                                "%s; leave yours out and use 'tracker add', or "
                                "end it with 'p2ptui quit'"),
                              session_tracker(c->session));
}

void frontcmd_attach(struct core *c, const struct command *command)
{
    struct core_front *f = core_meet_front(c, command->request);
    struct err e = {0};
    int rv = command->text != NULL ? check_trackers(c, command->text, &e) : 0;

    if (command->path != NULL && command->path[0] == '/' &&
        (!c->is_dir_named || (command->number & COMMAND_USUAL_DIR) == 0)) {
        mem_set_string(&f->download_dir, command->path);
    }
    core_post_session(c);
    reach_consent_remind(c, command->request);
    core_reply(c, command->request, rv, rv < 0 ? e.text : NULL);
}

void frontcmd_detach(struct core *c, const struct command *command)
{
    struct core_front *f = core_meet_front(c, command->request);

    trackercmd_set_watching(f, false);
    core_forget_front(f);
    watch_count(c);
    tasks_leave(c, command->request);
}

/* A front end of another process has attached before, but may have left while
 * the directory's disk woke up. The engine's own front end never attaches. */
static void set_download_dir(struct core *c, const struct command *command)
{
    const bool is_own = command->request >> COMMAND_FRONT_SHIFT == 0;
    struct core_front *f = is_own ? core_meet_front(c, command->request)
                                  : core_front(c, command->request);

    if (f != NULL) {
        mem_set_string(&f->download_dir, command->path);
    }
}

void frontcmd_setting(struct core *c, const struct command *command)
{
    const char *key = command->name, *value = command->text;

    if (text_equal(key, "download.dir")) {
        set_download_dir(c, command);
    } else if (text_equal(key, "log.level")) {
        log_set_level(text_equal(value, "more") ? LOG_LEVEL_INFO
                                                : LOG_LEVEL_WARN);
    } else if (text_equal(key, "computer.name")) {
        logout_rename(c, value);
    } else if (text_equal(key, "look.units")) {
        units_use_decimal(text_equal(value, "decimal"));
    } else if (text_equal(key, "download.trash-days") && value != NULL) {
        trash_set_days((unsigned)strtoul(value, NULL, 10),
                       command->number != 0);
    } else if (text_equal(key, "download.trash-yields") && value != NULL) {
        trash_set_yielding(spelling_switch(value) == 1);
    } else if (text_equal(key, "net.relay") && value != NULL) {
        reach_consent_answer(c, (uint64_t)strtoull(value, NULL, 10) << 10);
        announce_moved(c->announce);
        if (reach_is_relay(c->reach)) {
            lan_tell_relay(c->lan);
        }
    } else if (key != NULL && value != NULL) {
        limits_setting(c->limits, key, value, command->number != 0);
    }
    core_reply(c, command->request, 0, NULL);
}
