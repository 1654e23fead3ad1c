/* SPDX-License-Identifier: MIT */
/* trash_settings: the settings of the trash, which any thread may read. */
#include "config.h"

#include <stdatomic.h>

#include "engine/local/trash/trash.h"
#include "engine/local/trash/trash_internal.h"

enum { DAY_S = 86400 };

static atomic_uint keep_days = 30;
static atomic_bool is_yielding, has_explicit_days;

void trash_set_days(unsigned days, bool is_explicit)
{
    atomic_store(&keep_days, days);
    atomic_store(&has_explicit_days, is_explicit);
}

int64_t trash_period(void)
{
    return (int64_t)atomic_load(&keep_days) * DAY_S;
}

bool trash_keeps_nothing(void)
{
    return trash_period() == 0;
}

bool trash_thins(void)
{
    return !atomic_load(&has_explicit_days);
}

void trash_set_yielding(bool lets_oldest_go)
{
    atomic_store(&is_yielding, lets_oldest_go);
}

bool trash_yields(void)
{
    return atomic_load(&is_yielding);
}
