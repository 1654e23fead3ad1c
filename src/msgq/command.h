/* SPDX-License-Identifier: MIT */
/* command: what the screen (or the command line) asks of the engine. */
#ifndef P2P_MSGQ_COMMAND_H
#define P2P_MSGQ_COMMAND_H

#include <stdbool.h>
#include <stdint.h>

/* Each line: X(NAME) and the fields it reads. Every command is answered by
 * exactly one EVENT_REPLY with its request number; ROWS_... names the rows of
 * the answer, other capitals a COMMAND_OPTION_. One that needs the password and
 * has no `secret` fails with P2P_EPASSWORD, and is sent again with it. */
#define COMMAND_KINDS(X)                                                       \
    X(MAKE_PASSWORD)  /* ROWS_FIELDS password; nothing is stored */            \
    X(CREATE_USER)    /* user, secret, KEEP_COPY; logs in as well;             \
                         ROWS_FIELDS, the note: tracker, user, and password    \
                         (a made-up one) or spare */                           \
    X(NOTE)           /* the note, from the kept copy; text = its fourth word  \
                         deletes the copy */                                   \
    X(LOGIN)          /* user, secret */                                       \
    X(LOGOUT)         /* refused while the password is not written down */     \
    X(WHOAMI)         /* ROWS_FIELDS */                                        \
    X(PASSWD)         /* secret = old, secret2 = new, STOLEN,                  \
                         KEEP_COPY; the note */                                \
    X(SESSIONS)       /* ALL; ROWS_SESSIONS */                                 \
    X(REVOKE)         /* text = id or name of a computer: it logs out */       \
    X(CREATE_GROUP)   /* group, HIDDEN */                                      \
    X(JOIN_GROUP)     /* group, text = message or NULL; ROWS_FIELDS group,     \
                         owner, numbers */                                     \
    X(LEAVE_GROUP)    /* group */                                              \
    X(DELETE_GROUP)   /* group, secret */                                      \
    X(TRANSFER_GROUP) /* group, user, secret */                                \
    X(MOVE_GROUP)     /* group, text: address or line of a tracker; secret */  \
    X(ASK_MEMBERS)    /* group; ROWS_FIELDS members, last_change, verdict */   \
    X(SETTLE)         /* group, secret: our history counts */                  \
    X(SET_ROLE)       /* group, user, text = role word; secret for an owner    \
                       */                                                      \
    X(REMOVE_MEMBER)  /* group, user; secret for an owner */                   \
    X(NUMBERS)        /* group, user or NULL for mine; ROWS_FIELDS numbers */  \
    X(COMPARE)        /* group, user, text = numbers; P2P_EVERIFY if wrong */  \
    X(INVITE)         /* group, text = role word or NULL, number = uses or 0,  \
                         seconds or 0; ROWS_FIELDS line, id, group, role,      \
                         uses, until */                                        \
    X(INVITES)        /* group; ROWS_INVITES */                                \
    X(UNINVITE)       /* group, text = id or NULL for all */                   \
    X(INVITATION)     /* text = pasted message, only looked at; ROWS_FIELDS    \
                         tracker, group, by, role, people (one a line),        \
                         files, newest, newest_size */                         \
    X(JOIN)           /* text = pasted message; without an account also what   \
                         CREATE_USER takes; ROWS_FIELDS group, and the note    \
                         */                                                    \
    X(HISTORY)        /* group; ROWS_HISTORY */                                \
    X(IMPORT)         /* path = .torrent, group or NULL, text = place of the   \
                         data or NULL (both absolute) */                       \
    X(LIST_GROUPS)    /* ROWS_GROUPS, all */                                   \
    X(LIST_MY_GROUPS) /* ROWS_GROUPS, member or pending */                     \
    X(LIST_REQUESTS)  /* group or NULL for all I may decide; ROWS_REQUESTS */  \
    X(ACCEPT_REQUEST) /* group, user, text = numbers or NULL,                  \
                         AS_READER; P2P_EVERIFY if they are wrong */           \
    X(REJECT_REQUEST) /* group, user, text = reason or NULL */                 \
    X(NEWS)           /* ROWS_NEWS */                                          \
    X(SEEN)           /* group or NULL for all: its files are new no more */   \
    X(SEARCH)         /* text = part of a name; ROWS_FOUND. ALL: inside        \
                         folders too; EVENT_ROWS may bring the first rows */   \
    X(LATELY)         /* ROWS_LATELY */                                        \
    X(TRAFFIC)        /* ROWS_TRAFFIC */                                       \
    X(PIECES)         /* group, name; ROWS_PIECES */                           \
    X(MEMBERS)        /* group; ROWS_MEMBERS */                                \
    X(LIST_FILES)     /* group; ROWS_FILES */                                  \
    X(UPLOAD_FILE)    /* path (absolute), group, number = piece length or 0;   \
                         ALL; EVENT_PROGRESS;                                  \
                         ROWS_TRANSFERS with the one */                        \
    X(DOWNLOAD_FILE)  /* group or NULL, name, path = directory or file name    \
                         (absolute) or NULL; answered when complete and        \
                         verified, or failed; EVENT_PROGRESS. With `names`     \
                         in place of `name`: answered at once */               \
    X(CONTENTS)       /* group, name, text = folder in it or NULL;             \
                         ROWS_CONTENTS */                                      \
    X(LOOK)           /* group, name, text = file in it or NULL; ROWS_LOOKS;   \
                         IF_HERE */                                            \
    X(OPEN)           /* as LOOK; ROWS_FIELDS path, when it is safe to give    \
                         that to the system's program */                       \
    X(SEQUENTIAL)     /* group, name, OFF; ROWS_TRANSFERS */                   \
    X(SHOW_DOWNLOADS) /* ROWS_TRANSFERS; ALL */                                \
    X(LIST)           /* ROWS_TRANSFERS: what I share */                       \
    X(INFO)           /* group, name; ROWS_FIELDS */                           \
    X(PEERS)          /* group, name; ROWS_PEERS */                            \
    X(LOCATE)         /* group, name, number = piece; ROWS_PEERS by tracker */ \
    X(PAUSE)          /* group, name; both NULL for all */                     \
    X(RESUME)         /* group, name; both NULL for all */                     \
    X(VERIFY)         /* group, name; EVENT_PROGRESS */                        \
    X(SERVE)          /* group, path: a directory, all of whose files are      \
                         shared and followed; answered when what is there is   \
                         shared; ALL; ROWS_FIELDS */                           \
    X(UNSERVE)        /* group or NULL for any, path: no longer */             \
    X(UNWATCH)        /* group, name: its changes wait for UPLOAD_FILE */      \
    X(SHARE_ADDED)    /* group, name of a copy; answered as UPLOAD_FILE */     \
    X(TAKE_ADDED)     /* group, name of additions or of their folder */        \
    X(CHANGES)        /* group, name; ROWS_CHANGES */                          \
    X(VERSIONS)       /* group, name; ROWS_VERSIONS */                         \
    X(REVERT)         /* group, name, version, only or NULL */                 \
    X(LOST_FOLDERS)   /* group; ROWS_FILES: mine that are not shared here */   \
    X(FOLLOW)         /* group, name or NULL, path or NULL, bytes = most room, \
                         number = copies or 0; ROWS_FOLLOWS with the one */    \
    X(UNFOLLOW)       /* group, name or NULL */                                \
    X(FOLLOWS)        /* ROWS_FOLLOWS */                                       \
    X(COPIES)         /* group, name or NULL; ROWS_COPIES */                   \
    X(WAIT)           /* group, name, number = copies; ROWS_COPIES */          \
    X(STATUS)         /* group or NULL; ROWS_STATUS, text = a summary */       \
    X(DISMISS)        /* text = id */                                          \
    X(TRASH)          /* ROWS_TRASH */                                         \
    X(RESTORE)        /* path, text = another place (absolute) or NULL;        \
                         ROWS_FIELDS path */                                   \
    X(LINK)           /* group, name or NULL, text = path in it or NULL,       \
                         seconds or 0, LOCAL, PLAY;                            \
                         ROWS_FIELDS url, id, until, curl, group, name,        \
                         message (for the friend), reach (everywhere, home,    \
                         computer), certificate (self-signed, own, proxy,      \
                         none), note (for the maker, if any) */                \
    X(LINKS)          /* group or NULL for all; ROWS_LINKS */                  \
    X(UNLINK)        /* group, text = id or NULL for all; ROWS_FIELDS ended */ \
    X(STOP_SHARE)    /* group, name: I stop serving it */                      \
    X(UNPUBLISH)     /* group, name: removed for everyone */                   \
    X(REMOVE)        /* group, name: forget it and delete what was loaded;     \
                        DELETE_ORIGINAL: also an original                      \
                        that is shared from where it lies */                   \
    X(UNDO)          /* bring back what was removed last */                    \
    X(FORGET)        /* group, name: forget it, the local data stays */        \
    X(CLEAR)         /* forget what is complete and not shared any more, and   \
                        what lost its files; no data is deleted */             \
    X(ANNOUNCE)      /* group, name: ask for peers and call them now */        \
    X(DROP_PEER)     /* group, name, user: end its connections, refuse it for  \
                        a while */                                             \
    X(LIMITS)        /* ROWS_LIMITS */                                         \
    X(LIMIT_DOWN)    /* number = bytes per second or 0; for a user, a group,   \
                        a group's name, or all; text = hours or NULL */        \
    X(LIMIT_UP)      /* the same */                                            \
    X(PRIORITY)      /* group, name, number = 1 to ROWS_PRIORITY_MAX */        \
    X(QUEUE)         /* group, name, number = its place among those that       \
                        wait, from 1; 0: it loads now */                       \
    X(WHY)           /* group, name; ROWS_FIELDS cause, reason */              \
    X(EXPORT)        /* group, name, path: write the .torrent */               \
    X(EXPORT_MEMBER) /* group, path: directory for key, cert and root PEM */   \
    X(TRACKERS)      /* ROWS_TRACKERS */                                       \
    X(TRACKER_ADD)   /* text = HOST:PORT[,sha256:HEX] */                       \
    X(TRACKER_FORGET) /* text = HOST:PORT */                                   \
    X(TRACKER_USE)    /* text = HOST:PORT: our calls go there */               \
    X(TRACKER_RETRY)  /* dial all that are not connected, now */               \
    X(TRACKER_CERT)   /* text = HOST:PORT or NULL; ROWS_FIELDS */              \
    X(HOST)           /* the tracker at this computer; ROWS_FIELDS */          \
    X(HOST_START)     /* text = its public name or NULL; answered as HOST */   \
    X(HOST_STOP)      /* it stays off until HOST_START */                      \
    X(HOST_BACKUP)    /* path: a new directory for its data and its key */     \
    X(HOST_RELAY)     /* text = on, off or bytes a second; answered as HOST */ \
    X(HOST_RENAME)    /* ROWS_FIELDS groups, invitations, cuts_off, line.      \
                         BY_HAND or a screen: only a `question`, until         \
                         number = 1 */                                         \
    X(HOST_ASK)       /* group; ROWS_FIELDS message, next, line, id */         \
    X(HOST_FOR)       /* text = that message; ROWS_FIELDS, as in p2ptui(1) */  \
    X(WATCH_TRACKERS) /* number = 1: send ROWS_TRACKERS with figures every 2 s \
                         from now on; 0: no more */                            \
    X(CANCEL)         /* number = request to give up; it fails ECANCELED */    \
    X(WATCH)   /* group and name of what the screen shows; NULLs allowed;      \
                  sends EVENT_ROWS/EVENT_PIECES of these from now on; number = \
                  COMMAND_WATCH_... bits */                                    \
    X(ACK)     /* number = enum rows_kind: a part of that table is taken */    \
    X(ATTACH)  /* a front end comes to a running engine. path = where its      \
                  downloads go, COMMAND_USUAL_DIR; text = the trackers         \
                  that it names, as lines of a file, or NULL */                \
    X(DETACH)  /* it goes; what it has begun goes on */                        \
    X(SETTING) /* name = key, text = value; number: it is no default */        \
    X(QUIT)    /* stop cleanly: leave swarms, flush; EVENT_STOPPED */

enum command_kind {
#define COMMAND_ENUM(name) COMMAND_##name,
    COMMAND_KINDS(COMMAND_ENUM)
#undef COMMAND_ENUM
        COMMAND_KIND_COUNT
};

/* Bits of `number` in the three commands that manage a front end itself. */
enum {
    COMMAND_WATCH_TAKERS = 1, /* ROWS_TAKERS too, of all items */
    COMMAND_WATCH_ANEW = 2,   /* the screen has dropped its tables */
    COMMAND_USUAL_DIR = 1,    /* ATTACH: nobody chose `path` */
    COMMAND_AS_SCREEN = 2,    /* ATTACH: it gets what no screen has seen */
    COMMAND_ONLY_ME = 1, /* QUIT: others, and an engine that stays, go on */
};

/* Bits of `options`. They are macros because an enum ends at 31 bits. */
/* clang-format off */
#define COMMAND_OPTION_WATCH       (1LL << 0)  /* UPLOAD_FILE, REVERT: later changes too */
#define COMMAND_OPTION_REPLACE     (1LL << 1)  /* UPLOAD_FILE: my item of that name */
#define COMMAND_OPTION_REPAIR      (1LL << 2)  /* VERIFY */
#define COMMAND_OPTION_ONCE        (1LL << 3)  /* FOLLOW: catch up, and keep no rule */
#define COMMAND_OPTION_HIDDEN      (1LL << 4)  /* FOLLOW: hidden names; a group: unlisted */
#define COMMAND_OPTION_FRESH       (1LL << 5)  /* LIST_FILES: only the tracker's list */
#define COMMAND_OPTION_ADOPT       (1LL << 6)  /* DOWNLOAD_FILE, FOLLOW: what lies there */
#define COMMAND_OPTION_EMPTY       (1LL << 7)  /* TRASH: at `path` */
#define COMMAND_OPTION_EXACT       (1LL << 8)  /* REVERT: trash the rest; FOLLOW: inherit no limit */
#define COMMAND_OPTION_CONTINUE    (1LL << 9)  /* FOLLOW: in the continued item's folder */
#define COMMAND_OPTION_OR_EARLIER  (1LL << 10) /* REVERT: if nobody has that version */
#define COMMAND_OPTION_LATEST      (1LL << 11) /* DOWNLOAD_FILE: of several namesakes */
#define COMMAND_OPTION_ALIVE       (1LL << 12) /* STATUS: no summary */
#define COMMAND_OPTION_METRICS     (1LL << 13) /* STATUS: no summary */
#define COMMAND_OPTION_PICTURE     (1LL << 14) /* LOOK: decode a JPEG that is whole */
#define COMMAND_OPTION_IF_HERE     (1LL << 15) /* LOOK: ask no other computer */
#define COMMAND_OPTION_ALL         (1LL << 16) /* also what is usually left out */
#define COMMAND_OPTION_DELETE_ORIGINAL (1LL << 17) /* REMOVE */
#define COMMAND_OPTION_USUAL_PLACE (1LL << 18) /* DOWNLOAD_FILE: nobody chose `path` */
#define COMMAND_OPTION_IN_ORDER    (1LL << 19) /* DOWNLOAD_FILE: from beginning to end */
#define COMMAND_OPTION_OFF         (1LL << 20) /* SEQUENTIAL; FOLLOW: --max 0 */
#define COMMAND_OPTION_KEEP_COPY   (1LL << 21) /* of the note, until it is written down */
#define COMMAND_OPTION_STOLEN      (1LL << 22) /* PASSWD: renew the spare password too */
#define COMMAND_OPTION_UPGRADE     (1LL << 23) /* LOGIN: claim an account from before 0.1 */
#define COMMAND_OPTION_WORDS_ONLY  (1LL << 24) /* LOGIN: try no chosen password */
#define COMMAND_OPTION_LOCAL       (1LL << 25) /* LINK, REVERT: for this computer only */
#define COMMAND_OPTION_PLAY        (1LL << 26) /* LINK: for a player; not stored or listed */
#define COMMAND_OPTION_HOME        (1LL << 27) /* LINK: plain HTTP, for this network only */
#define COMMAND_OPTION_UPLOAD      (1LL << 28) /* LINK: guests may add `bytes`, or the usual */
#define COMMAND_OPTION_OWN_PHONE   (1LL << 29) /* LINK: uploads go under my name */
#define COMMAND_OPTION_AS_READER   (1LL << 30) /* ACCEPT_REQUEST: may not share */
#define COMMAND_OPTION_PAUSE       (1LL << 31) /* CANCEL: pause a download that it began */
#define COMMAND_OPTION_PARTIAL     (1LL << 32) /* REVERT: all but the files that nobody has */
#define COMMAND_OPTION_BY_HAND     (1LL << 33) /* a person typed it on a terminal */
#define COMMAND_OPTION_KEEP        (1LL << 34) /* DOWNLOAD_FILE, FOLLOW: deleted files stay */
#define COMMAND_OPTION_NO_KEEP     (1LL << 35) /* the same two: no longer */
#define COMMAND_OPTION_FORCE       (1LL << 36) /* MOVE_GROUP; UPLOAD_FILE, SERVE: a private path */
#define COMMAND_OPTION_DHT_ALWAYS  (1LL << 37) /* HOST_START: consent to net.dht = always */
#define COMMAND_OPTION_SEVERAL     (1LL << 38) /* UPLOAD_FILE: one of several paths */
#define COMMAND_OPTION_AS_SETTING  (1LL << 39) /* LIMIT_*: edit the first limit for all */
/* clang-format on */

/* In `secret`: the first of several lines, this mark, and all of them. The
 * password is the first line, or five words that are spread over all. */
#define COMMAND_ALL_LINES "\n\x1e"

#define COMMAND_HOST_REQUEST "host for" /* begins the message of HOST_ASK */

struct command {
    enum command_kind kind;
    uint64_t request; /* chosen by the sender, unique, not 0 */
    char *user, *group, *name, *path, *text; /* owned; NULL when not used */
    char *as;      /* UPLOAD_FILE: the name of the item; likewise */
    char *version; /* CHANGES, CONTENTS, DOWNLOAD_FILE: which one; likewise */
    char *at;      /* the copy at this place (absolute); likewise */
    char *only;    /* the wanted paths of a folder, one a line; likewise */
    char *exclude; /* the same for --exclude; an empty line clears; likewise */
    char *names;   /* DOWNLOAD_FILE: several items, one a line; likewise */
    /* Other readings of typed words; engine/operands.h chooses. Likewise. */
    char *name_as_path;  /* absolute */
    char *group_as_path; /* absolute; only in "get A B" */
    char *path_as_name;  /* only in "get A B/" */
    char *last_word;     /* of `get`, if it may be an item or a destination */
    char *secret, *secret2; /* owned; wiped when freed */
    int64_t number;
    int64_t seconds; /* how long something lasts; or the date in `version` */
    int64_t bytes;   /* 0: no limit */
    int64_t options;
    bool with_code; /* for who prints the answer: as a QR code, too */
};

/* A zeroed command; the receiver frees it with command_free() (NULL allowed).
 */
struct command *command_new(enum command_kind kind, uint64_t request);
void command_free(struct command *c);
struct command *command_copy(const struct command *c);

static inline bool command_has(const struct command *c, int64_t option)
{
    return (c->options & option) != 0;
}

/* Several front ends share an engine. There the upper half of a request's
 * number says whose it is. */
enum { COMMAND_FRONT_SHIFT = 32, COMMAND_FRONTS_MAX = 64 };

/* Fields of struct command, without kind and request (rowfield.h). */
const struct rowfield *command_fields(void);

/* Does it only wait for something that a new engine goes on with? */
bool command_can_repeat(enum command_kind kind);

/* Drop the slashes with which the screen and Tab end a folder's name. */
void command_trim_name(struct command *c);

/* Does it read `at`? */
bool command_takes_place(enum command_kind kind);

/* For queue_free(). */
void command_drop(void *message);

const char *command_kind_name(enum command_kind kind); /* for traces */

#endif /* P2P_MSGQ_COMMAND_H */
