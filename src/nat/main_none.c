/* SPDX-License-Identifier: MIT */
/* main_none: in a build without ngtcp2 no tunnel starts a helper. */
#include "config.h"

#include "nat/main.h"

void nat_take_over(int argc, char **argv)
{
    (void)argc;
    (void)argv;
}
