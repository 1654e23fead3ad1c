/* SPDX-License-Identifier: MIT */
/* crc32c: see engine/disk/crc32c.h. */
#ifndef P2P_ENGINE_STORE_CRC32C_H
#define P2P_ENGINE_STORE_CRC32C_H

#include "engine/disk/crc32c.h"

#endif /* P2P_ENGINE_STORE_CRC32C_H */
