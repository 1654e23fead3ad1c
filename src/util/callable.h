/* SPDX-License-Identifier: MIT */
/* callable: what a computer has found out about calls from the internet. */
#ifndef P2P_UTIL_CALLABLE_H
#define P2P_UTIL_CALLABLE_H

enum callable {
    CALLABLE_UNKNOWN,
    CALLABLE_OPEN,   /* they arrive */
    CALLABLE_CLOSED, /* they do not */
    CALLABLE_STRICT, /* and its router changes the ports of its own calls */
};

const char *callable_word(enum callable c);
enum callable callable_read(const char *word); /* NULL is allowed */

#endif /* P2P_UTIL_CALLABLE_H */
