/* SPDX-License-Identifier: MIT */
/* meet_none: in a build without ngtcp2 no tunnel starts a helper. */
#include "config.h"

#include "meet/meet.h"

void meet_take_over(int argc, char **argv)
{
    (void)argc;
    (void)argv;
}
