/* SPDX-License-Identifier: MIT */
/* transfer_ask: what a command wants of an item that has a transfer. */
#ifndef P2P_ENGINE_TRANSFER_ASK_H
#define P2P_ENGINE_TRANSFER_ASK_H

#include "engine/local/store/itemrecord.h"

struct transfer_ask {
    struct bitfield *files; /* NULL: whatever is chosen, and changed or not */
    char *directory, *file_name; /* a further copy is wanted there; or NULL */
    enum item_entry entry;       /* of that */
};

#endif /* P2P_ENGINE_TRANSFER_ASK_H */
