/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/core/session/uplink_internal.h"

#include <string.h>

#include "engine/local/profile/profile.h"
#include "util/hex.h"
#include "util/log.h"

bool uplink_fits_line(const struct uplink *u, const char *pin)
{
    return u->half[0] != '\0' && strncmp(pin, u->half, strlen(u->half)) == 0;
}

/* Trust on first use: a tracker of which nothing is known is accepted once. */
bool uplink_is_acceptable(const struct uplink *u, const char *pin)
{
    return strcmp(pin, u->known) == 0 || uplink_fits_line(u, pin) ||
           (u->known[0] == '\0' && u->half[0] == '\0');
}

const struct key *uplink_key_for(void *arg, const uint8_t pin[32])
{
    struct uplink *u = arg;
    char hex[sizeof u->pin];

    hex_encode(pin, CONTACT_PIN_SIZE, hex);
    if (!uplink_is_acceptable(u, hex)) {
        return NULL;
    }
    if (u->key != NULL || profile_deposit(u->profile, hex) == NULL) {
        return u->key;
    }
    pubkey_of(profile_key(u->profile), u->shown);
    return profile_key(u->profile);
}

/* What the user says now counts for more than what was seen. */
void uplink_recall_pin(struct uplink *u)
{
    if (u->tracker.has_half_pin) {
        hex_encode(u->tracker.pin, CONTACT_PIN_SIZE / 2, u->half);
    }
    if (u->tracker.has_pin ||
        profile_find_pin(u->profile, &u->tracker, u->tracker.pin)) {
        hex_encode(u->tracker.pin, CONTACT_PIN_SIZE, u->known);
    }
    if (u->tracker.has_half_pin && !uplink_fits_line(u, u->known)) {
        u->known[0] = '\0';
    }
}

void uplink_remember_pin(struct uplink *u)
{
    uint8_t pin[CONTACT_PIN_SIZE];
    struct err e = {0};

    if (hex_decode(u->known, pin, sizeof pin) == 0 &&
        profile_add_pin(u->profile, &u->tracker, pin, &e) < 0) {
        log_warn("uplink", "%s", e.text);
    }
}
