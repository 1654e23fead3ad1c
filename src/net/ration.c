/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "net/ration.h"

#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>

#include "crypto/agree.h"
#include "crypto/random.h"
#include "net/address.h"
#include "util/mem.h"

/* Hosts share a fixed number of accounts, by a secret hash: naming many hosts
 * neither takes memory nor makes us forget one. */
struct ration {
    uint8_t key[AGREE_SIZE];
    int64_t paid_ms[UINT8_MAX + 1]; /* when its calls are paid off */
};

struct ration *ration_new(void)
{
    struct ration *r = mem_calloc(1, sizeof *r);

    random_fill(r->key, sizeof r->key);
    return r;
}

void ration_free(struct ration *r)
{
    free(r);
}

static int64_t *account_of(struct ration *r, const char *address,
                           const char *member)
{
    char host[ADDRESS_TEXT_MAX], block[ADDRESS_TEXT_MAX] = "";
    const char *name = member != NULL ? member : block;
    struct sockaddr_storage to;
    uint8_t hash[AGREE_SIZE];

    if (address_from_text(address, &to)) {
        if (address_scope((struct sockaddr *)&to) == IPSCOPE_SELF) {
            (void)address_from_host("127.0.0.1", 0, &to);
        }
        address_host((struct sockaddr *)&to, host);
        address_block(host, 32, 64, block);
    }
    agree_mac(r->key, "", name, strlen(name), hash);
    return &r->paid_ms[hash[0]];
}

bool ration_take(struct ration *r, const char *address, const char *member,
                 int64_t now_ms)
{
    int64_t *paid = account_of(r, address, member);

    if (*paid - now_ms > (int64_t)(RATION_CALLS - 1) * RATION_EVERY_MS) {
        return false;
    }
    *paid = (*paid > now_ms ? *paid : now_ms) + RATION_EVERY_MS;
    return true;
}

void ration_give_back(struct ration *r, const char *address)
{
    *account_of(r, address, NULL) -= RATION_EVERY_MS;
}
