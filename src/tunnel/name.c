/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tunnel/name.h"

#include <stdlib.h>
#include <string.h>

#include "crypto/pubkey.h"
#include "crypto/random.h"
#include "util/err.h"
#include "util/mem.h"
#include "util/spelling.h"

static const char base32[] = "abcdefghijklmnopqrstuvwxyz234567";

/* Not tolower(), which follows the locale. */
static char lower(char c)
{
    return c >= 'A' && c <= 'Z' ? (char)(c - 'A' + 'a') : c;
}

void tunnel_name_from(const uint8_t bytes[TUNNEL_LETTERS],
                      char out[TUNNEL_NAME_SIZE])
{
    for (size_t i = 0; i < TUNNEL_LETTERS; i++) {
        out[i] = base32[bytes[i] % (sizeof base32 - 1)];
    }
    memcpy(out + TUNNEL_LETTERS, TUNNEL_NAME_SUFFIX, sizeof TUNNEL_NAME_SUFFIX);
}

void tunnel_name_new(char out[TUNNEL_NAME_SIZE])
{
    uint8_t bytes[TUNNEL_LETTERS];

    random_fill(bytes, sizeof bytes);
    tunnel_name_from(bytes, out);
}

bool tunnel_is_name(const char *host)
{
    if (strlen(host) != TUNNEL_NAME_SIZE - 1) {
        return false;
    }
    for (size_t i = 0; i < TUNNEL_LETTERS; i++) {
        if (strchr(base32, lower(host[i])) == NULL) {
            return false;
        }
    }
    for (size_t i = TUNNEL_LETTERS; host[i] != '\0'; i++) {
        if (lower(host[i]) != TUNNEL_NAME_SUFFIX[i - TUNNEL_LETTERS]) {
            return false;
        }
    }
    return true;
}

void tunnel_secret(const char *name, const uint8_t half_pin[TUNNEL_HALF_PIN],
                   uint8_t out[TUNNEL_SECRET_SIZE])
{
    uint8_t both[TUNNEL_HALF_PIN + TUNNEL_LETTERS];

    memcpy(both, half_pin, TUNNEL_HALF_PIN);
    for (size_t i = 0; i < TUNNEL_LETTERS; i++) {
        both[TUNNEL_HALF_PIN + i] = (uint8_t)lower(name[i]);
    }
    pubkey_expand(both, sizeof both, "p2ptui meet secret", out,
                  TUNNEL_SECRET_SIZE);
    mem_wipe(both, sizeof both);
}

/* What follows a first word "always"; `value` itself if there is none. */
static const char *skip_always(const char *value)
{
    const size_t length = strcspn(value, ", ");
    char *word = mem_strndup(value, length);

    if (spelling_is(word, "always")) {
        value += length + strspn(value + length, ", ");
    }
    free(word);
    return value;
}

size_t tunnel_setting_nodes(const char *value,
                            struct contact out[TUNNEL_FIRST_NODES_MAX])
{
    size_t count = 0;

    value = skip_always(value);
    for (value += strspn(value, ", "); *value != '\0';
         value += strspn(value, ", ")) {
        char *node = mem_strndup(value, strcspn(value, ", "));
        const bool is_valid = count < TUNNEL_FIRST_NODES_MAX &&
                              contact_parse(node, &out[count], NULL) == 0;

        value += strlen(node);
        free(node);
        if (!is_valid) {
            return 0;
        }
        count++;
    }
    return count;
}

int tunnel_setting_check(const char *value, struct err *e)
{
    if (spelling_switch(value) >= 0 || tunnel_setting_is_on(value)) {
        return 0;
    }
    return err_set(e, P2P_EINVAL,
                   "must be on, off, always, or up to %d nodes such as "
                   "HOST:PORT,HOST:PORT",
                   TUNNEL_FIRST_NODES_MAX);
}

bool tunnel_setting_is_on(const char *value)
{
    struct contact nodes[TUNNEL_FIRST_NODES_MAX];

    return value != NULL &&
           (spelling_switch(value) == 1 ||
            (value[0] != '\0' && skip_always(value)[0] == '\0') ||
            tunnel_setting_nodes(value, nodes) > 0);
}

bool tunnel_setting_is_always(const char *value)
{
    return tunnel_setting_is_on(value) && skip_always(value) != value;
}
