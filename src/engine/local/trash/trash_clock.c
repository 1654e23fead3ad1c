/* SPDX-License-Identifier: MIT */
/* Time counts as passed only if two clocks agree on it: the wall clock, and the
 * last run's stored time plus the duration of this run. */
#include "config.h"

#include "engine/local/trash/trash_clock.h"

#include <stdatomic.h>
#include <stdlib.h>

#include "engine/local/index/pack.h"
#include "engine/local/index/profiledb.h"
#include "util/buf.h"
#include "util/clock.h"

static const char key[] = "trash clock";

static _Atomic int64_t boot_wall_ms; /* boot time, by the last run's clock */
static _Atomic int64_t passed_ms; /* the agreed time that the last run stored */

void trash_clock_start(struct profiledb *db, bool has_history,
                       int64_t newest_ms)
{
    int64_t last_ms = newest_ms, passed = 0;
    struct unpack u = {0};
    uint8_t *value;

    if (profiledb_get(db, PROFILEDB_META, key, sizeof key - 1, &value,
                      &u.left) == 0) {
        u.at = value;
        last_ms = (int64_t)unpack_number(&u);
        passed = (int64_t)unpack_number(&u);
        free(value);
    }
    /* Without trash or history the stored time may be stale, and nothing can
     * expire early. So trust the wall clock, unless it has gone back. */
    if (newest_ms == 0 && !has_history) {
        last_ms = clock_wall_ms() >= passed ? clock_wall_ms() : last_ms;
    }
    atomic_store(&boot_wall_ms, last_ms - clock_boot_ms());
    atomic_store(&passed_ms, passed);
}

static int64_t agreed_ms(void)
{
    const int64_t wall = clock_wall_ms();
    const int64_t counted = atomic_load(&boot_wall_ms) + clock_boot_ms();

    return wall < counted ? wall : counted;
}

int64_t trash_clock_agreed(void)
{
    return agreed_ms() / 1000;
}

/* A wall clock that is behind would make a new bin look old later, so the
 * counted time is used in that case. */
int64_t trash_clock_stamp(struct profiledb *db)
{
    const int64_t wall = clock_wall_ms(), passed = atomic_load(&passed_ms);
    const int64_t stamp =
        wall >= passed ? wall : atomic_load(&boot_wall_ms) + clock_boot_ms();
    struct buf value;

    buf_init(&value, PACK_MAX);
    pack_number(&value, (uint64_t)stamp);
    pack_number(&value, (uint64_t)(wall >= passed ? agreed_ms() : passed));
    profiledb_put(db, PROFILEDB_META, key, sizeof key - 1, buf_head(&value),
                  buf_length(&value));
    buf_close(&value);
    return stamp;
}
