/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/host/hostport.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/session/localtracker.h"
#include "engine/core/session/session.h"
#include "engine/core/state/core.h"
#include "engine/local/profile/profile.h"
#include "engine/peers/server/server.h"
#include "net/bulletin.h"
#include "net/listener.h"
#include "util/conf.h"
#include "util/contact.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/ipscope.h"
#include "util/mem.h"
#include "util/text.h"

/* The number after it tells p2ptui's choice from a port that the user wrote. */
#define CHOICE_NOTE "# p2ptui chose port "

enum { HOSTPORT_TRIES = 50 /* when others have the usual port */ };

/* 0 when it is taken. */
static uint16_t try_port(const struct core *c, const char *host, uint16_t port)
{
    struct listener *l;

    if (listener_new(c->loop, host, port, NULL, NULL, &l, NULL) < 0) {
        return 0;
    }
    port = listener_port(l);
    listener_free(l);
    return port;
}

static uint16_t free_port(const struct core *c, const char *host,
                          const char *address)
{
    /* Where no friend can come, the usual port is left to others. */
    bool is_any = ipscope_text(host) == IPSCOPE_SELF;
    struct contact named;
    uint16_t port = 0;

    /* No router forwards a port of the loopback to another one. */
    if (address != NULL &&
        contact_parse_tracker(address, &named, &(struct err){0}) == 0 &&
        ipscope_text(named.host) == IPSCOPE_SELF) {
        port = try_port(c, host, named.port);
    }
    for (int i = 0; port == 0 && i < HOSTPORT_TRIES; i++) {
        /* The one after a tracker's port is for its figures. */
        port = try_port(c, host,
                        (uint16_t)(is_any ? 0 : CONTACT_TRACKER_PORT + 2 * i));
    }
    /* The tracker will say what is wrong. */
    return port != 0 ? port : CONTACT_TRACKER_PORT;
}

/* Takes `config`. */
static char *set_listen(char *config, const struct contact *at)
{
    char text[CONTACT_HOST_MAX + 10], *changed;
    const char *value;

    contact_format(at, text, sizeof text);
    value = text + (text[0] == ':');
    changed = conf_edit(config, (const char *[]){"listen", NULL}, &value, 1);
    free(config);
    return changed;
}

/* It listens at the addresses at which this program does. */
char *hostport_choose(const struct core *c, const char *config,
                      const char *address)
{
    struct contact at = {.port = free_port(c, server_host(c->server), address)};

    snprintf(at.host, sizeof at.host, "%s", server_host(c->server));
    return set_listen(mem_printf("%s" CHOICE_NOTE "%d\n", config, at.port),
                      &at);
}

/* Releases before 0.6 wrote no note, and took one of the usual ports. */
static bool is_own_choice(const char *config, uint16_t port)
{
    const char *note = strstr(config, CHOICE_NOTE);
    const int offset = port - CONTACT_TRACKER_PORT;

    if (note != NULL) {
        return strtol(note + strlen(CHOICE_NOTE), NULL, 10) == port;
    }
    return offset >= 0 && offset < 2 * HOSTPORT_TRIES && offset % 2 == 0;
}

static bool is_running(const char *dir)
{
    const int fd = bulletin_open(dir);

    fd_close(fd);
    return fd >= 0;
}

/* An address at which no port is free has gone to another computer. Whether
 * ours runs is asked twice, since systemd may be starting it. */
static bool has_other_tracker(const struct core *c, const char *dir,
                              const struct contact *at)
{
    const bool is_any = ipscope_text(at->host) == IPSCOPE_NONE;

    return !is_running(dir) && try_port(c, at->host, at->port) == 0 &&
           try_port(c, at->host, 0) != 0 &&
           localtracker_is_at(is_any ? LOCALTRACKER_HOST : at->host,
                              at->port) &&
           !is_running(dir);
}

void hostport_choose_again(const struct core *c, const char *dir, char **config)
{
    struct conf *parsed = NULL;
    struct contact at;
    char *old = *config, *note = strstr(old, CHOICE_NOTE);
    const bool must_move =
        conf_parse("", old, &parsed, NULL) == 0 &&
        conf_get(parsed, "listen") != NULL &&
        contact_parse_listen(conf_get(parsed, "listen"), &at, NULL) == 0 &&
        is_own_choice(old, at.port) && has_other_tracker(c, dir, &at);

    conf_free(parsed);
    if (!must_move) {
        return;
    }
    at.port = free_port(c, at.host, NULL);
    if (note != NULL) {
        note += strlen(CHOICE_NOTE);
        *config = mem_printf("%.*s%d%s", (int)(note - old), old, at.port,
                             note + strspn(note, "0123456789"));
        free(old);
    }
    *config = set_listen(*config, &at);
}

static int store_move(struct core *c, const struct contact *from,
                      const struct contact *to, struct err *e)
{
    struct contact added[CONTACT_LIST_MAX];
    const int count = profile_added_trackers(c->profile, added);
    int rv;

    for (int i = 0; i < count; i++) {
        if (contact_same_place(&added[i], from)) {
            added[i] = *to;
        }
    }
    rv = profile_save_added_trackers(c->profile, added, (size_t)count, e);
    return rv < 0 ? rv : session_save_trackers(c->session, e);
}

void hostport_follow(struct core *c, const struct contact *local)
{
    struct session *s = c->session;
    char pin[SESSION_PIN_SIZE];
    struct err e = {0};

    hex_encode(local->pin, CONTACT_PIN_SIZE, pin);
    for (size_t n = 0; s != NULL && n < session_count(s); n++) {
        const struct contact old = *uplink_contact(session_uplink(s, n));

        if (text_equal(uplink_known_pin(session_uplink(s, n)), pin) &&
            text_equal(old.host, local->host) &&
            session_add(s, local, NULL) == 0) {
            if (n == session_primary(s)) {
                session_use(s, session_find(s, local));
            }
            (void)session_remove(s, n, NULL);
            core_notice(c, NOTICE_INFO, NULL, NULL,
                        _("Your tracker has moved from port %d to port %d."),
                        old.port, local->port);
            if (store_move(c, &old, local, &e) < 0) {
                core_notice(c, NOTICE_WARNING, NULL, NULL, "%s", e.text);
            }
            return;
        }
    }
}
