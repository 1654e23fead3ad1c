/* SPDX-License-Identifier: MIT */
/* rows_group: the rows of groups and people; a part of rows.h. */
#ifndef P2P_MSGQ_ROWS_GROUP_H
#define P2P_MSGQ_ROWS_GROUP_H

#include <stdbool.h>
#include <stdint.h>

/* What I am in a group. */
enum group_role {
    GROUP_NONE,     /* not a member, may ask */
    GROUP_PENDING,  /* asked */
    GROUP_REJECTED, /* asked and was refused */
    GROUP_READER,   /* may download, not publish */
    GROUP_MEMBER,
    GROUP_ADMIN,
    GROUP_OWNER,
};

struct row_group {
    char *name;
    char *title;     /* for people, of namesakes: "friends@gus"; else NULL */
    char *full_name; /* NAME@OWNER, valid for every member; NULL to outsiders */
    char *owner;
    char *note; /* reason of a rejection, or NULL */
    char *key;  /* SHA-256 of its first entry, hex; NULL to outsiders */
    enum group_role role;
    uint32_t members, online, items;
    uint32_t requests;  /* waiting; 0 unless I may decide them */
    int64_t created;    /* seconds since 1970; 0 unknown, as all times here */
    uint64_t bytes;     /* of all items; 0 to outsiders */
    uint32_t news;      /* files of others that were not seen yet */
    int64_t visited;    /* when they were seen last; 0: never */
    uint32_t files;     /* for a screen: in all items; 0: not counted */
    uint32_t only_here; /* those of them that no other computer has */
    uint32_t owners;
    uint32_t invites;       /* that are open */
    bool is_hidden;         /* stands in no list of the tracker */
    bool has_two_histories; /* somebody shows another one than ours */
    bool is_damaged;        /* our copy of its history is: nothing is served */
    char *absence;          /* why its tracker is away, or NULL */
    bool is_away;           /* its tracker is: it cannot be changed now */
    bool is_followed;       /* a follow rule covers all of it */
    char *tracker;          /* "host:port", or NULL */
    char *pinned_tracker;   /* the same as "p2p:HOST/PIN", or NULL */
};

/* The name that people see, and may type. */
static inline const char *rows_group_title(const struct row_group *g)
{
    return g->title != NULL ? g->title : g->name;
}

struct row_request {
    char *group, *user, *message;
    char *common;    /* groups we are both in, one a line; NULL: none */
    int64_t time;    /* seconds since 1970 */
    int64_t created; /* when the account was made */
};

struct row_member {
    char *user;
    enum group_role role;
    bool online;
    int64_t since; /* seconds since 1970 */
    int64_t seen;  /* last online; 0: is, or not known */
    char *key;     /* SHA-256 of the public key of the newest certificate, hex;
                      NULL without any */
    char *id;      /* 32 hex digits; never changes */
    char *numbers; /* five, to compare; NULL in watched tables */
    bool is_compared;            /* I have compared them */
    bool is_unchecked;           /* I let this person in without */
    uint64_t rate_down, rate_up; /* from and to this person, all files */
};

/* A computer that is connected to the tracker as me. */
struct row_session {
    char *address;
    int64_t since;  /* seconds since 1970 */
    bool is_own;    /* this one */
    bool is_online; /* else it has no address, and was last heard `since` */
    bool is_revoked;
    char *id;                       /* the start of `computer` */
    char *computer, *computer_name; /* all three NULL if it gave none */
};

/* An open invitation. Its line is kept nowhere. */
struct row_invite {
    char *id; /* 8 hex digits */
    char *by;
    enum group_role role;
    uint32_t uses;       /* that are left */
    int64_t made, until; /* seconds since 1970 */
};

/* A link for browsers. Its address is kept nowhere. */
struct row_link {
    char *id;           /* 8 hex digits */
    char *group, *name; /* with the path in it; NULL: the group */
    char *reason;       /* why it does not work now: a sentence, or NULL */
    char *guests;       /* lines of address, bytes, time (tabs); latest first */
    uint64_t sent;      /* bytes, to all guests */
    int64_t made, until; /* seconds since 1970 */
    int64_t fetched;     /* last; 0: never */
    uint64_t quota;      /* bytes that guests may add; 0: none */
    uint64_t added, added_files;
    bool is_local, is_home;
};

/* Something that was done to a group. */
struct row_history {
    uint32_t number;
    int64_t time; /* seconds since 1970 */
    char *by;
    char *act;  /* a stable word: "add" */
    char *text; /* a translated sentence */
};

#endif /* P2P_MSGQ_ROWS_GROUP_H */
