/* SPDX-License-Identifier: MIT */
/* way: how a connection between two members came about. */
#ifndef P2P_UTIL_WAY_H
#define P2P_UTIL_WAY_H

/* The numbers are those on the wire. */
enum way_kind {
    WAY_DIRECT, /* one called the other */
    WAY_LAN,    /* the same, at an address that leads there only from nearby */
    WAY_MET,    /* with the help of the tracker; nobody is between them */
    WAY_RELAY,  /* through a third computer */
    WAY_NONE,   /* for rows only: none was found */
};

enum { WAY_NAME = 65 /* bytes of a user's name with its NUL */ };

struct way {
    enum way_kind kind;
    char via[WAY_NAME]; /* the member who relays; "": the tracker, or nobody */
};

#endif /* P2P_UTIL_WAY_H */
