/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "msgq/rows.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "msgq/rowfield.h"
#include "util/intl.h"
#include "util/text.h"

/* Each kind of row is described once, here. What is in no table is neither
 * freed, nor copied, nor kept by tape; what has a name in JSON stands there, in
 * this order; what is SHOWN can be named by panes, dialogs and text tables. */
#define FIELD(kind_of, row, field, name, ...)                    \
    {                                                            \
        .type = ROWFIELD_##kind_of, .key = #field,               \
        .offset = offsetof(struct row_##row, field), .count = 1, \
        .json = (name), __VA_ARGS__                              \
    }
#define SHOWN(as, on_screen, in_text) \
    .unit = UNIT_##as, .title = (on_screen), .heading = (in_text)
#define ARRAY(kind_of, row, field, length, name)                        \
    {                                                                   \
        .type = ROWFIELD_##kind_of, .key = #field,                      \
        .offset = offsetof(struct row_##row, field), .count = (length), \
        .json = (name)                                                  \
    }
/* The place of one of these words. */
#define ENUM(row, field, list, ...)                                        \
    {                                                                      \
        .type = ROWFIELD_ENUM, .key = #field,                              \
        .offset = offsetof(struct row_##row, field), .count = COUNT(list), \
        .json = #field, .words = (list), __VA_ARGS__                       \
    }
#define END                  \
    {                        \
        .type = ROWFIELD_END \
    }
#define COUNT(table) (sizeof(table) / sizeof((table)[0]))

static const char *const role_words[] = {
    [GROUP_NONE] = "none",         [GROUP_PENDING] = "pending",
    [GROUP_REJECTED] = "rejected", [GROUP_READER] = "reader",
    [GROUP_MEMBER] = "member",     [GROUP_ADMIN] = "admin",
    [GROUP_OWNER] = "owner",
};

static const char *const state_words[] = {
    [TRANSFER_NONE] = "none",
    [TRANSFER_HASHING] = "hashing",
    [TRANSFER_QUEUED] = "queued",
    [TRANSFER_CHECKING] = "checking",
    [TRANSFER_LOADING] = "loading",
    [TRANSFER_WAITING] = "waiting",
    [TRANSFER_PAUSED] = "paused",
    [TRANSFER_SHARING] = "sharing",
    [TRANSFER_STOPPED] = "stopped",
    [TRANSFER_FAILED] = "failed",
    [TRANSFER_PUBLISHING] = "publishing",
    [TRANSFER_OLDER] = "older",
};

static const struct rowfield group_fields[] = {
    FIELD(TEXT, group, name, "group", SHOWN(NAME, N_("Group"), N_("GROUP"))),
    FIELD(TEXT, group, title, NULL),
    FIELD(TEXT, group, full_name, NULL),
    FIELD(TEXT, group, owner, "owner", SHOWN(NAME, N_("Owner"), N_("OWNER"))),
    ENUM(group, role, role_words, SHOWN(ROLE, N_("You"), N_("YOU ARE"))),
    FIELD(U32, group, members, "members",
          SHOWN(COUNT, N_("Members"), N_("MEMBERS"))),
    FIELD(U32, group, online, "online"),
    FIELD(U32, group, items, "files", SHOWN(COUNT, NULL, N_("FILES"))),
    FIELD(U32, group, requests, "requests", SHOWN(COUNT, NULL, N_("WAITING"))),
    FIELD(TEXT, group, note, "note"),
    FIELD(I64, group, created, "created"),
    FIELD(U64, group, bytes, "bytes"),
    FIELD(TEXT, group, key, "key"),
    FIELD(U32, group, news, NULL),
    FIELD(I64, group, visited, NULL),
    FIELD(U32, group, files, NULL),
    FIELD(U32, group, only_here, NULL),
    FIELD(U32, group, owners, "owners"),
    FIELD(U32, group, invites, "invites"),
    FIELD(BOOL, group, is_hidden, "hidden"),
    FIELD(BOOL, group, has_two_histories, "two_histories"),
    FIELD(TEXT, group, tracker, "tracker"),
    FIELD(BOOL, group, is_away, "away"),
    FIELD(TEXT, group, absence, "away_reason"),
    FIELD(BOOL, group, is_followed, NULL),
    FIELD(TEXT, group, pinned_tracker, NULL),
    FIELD(BOOL, group, is_damaged, "damaged_history"),
    END,
};

static const struct rowfield request_fields[] = {
    FIELD(TEXT, request, group, "group", SHOWN(NAME, NULL, N_("GROUP"))),
    FIELD(TEXT, request, user, "user", SHOWN(NAME, N_("Who"), N_("USER"))),
    FIELD(TEXT, request, message, "message",
          SHOWN(TEXT, N_("Says"), N_("MESSAGE"))),
    FIELD(I64, request, time, "time", SHOWN(TIME, N_("When"), N_("SINCE"))),
    FIELD(I64, request, created, "created"),
    FIELD(TEXT, request, common, "common", .lines = true),
    END,
};

static const struct rowfield member_fields[] = {
    FIELD(TEXT, member, user, "user", SHOWN(NAME, N_("Who"), N_("USER"))),
    ENUM(member, role, role_words, SHOWN(ROLE, N_("Role"), N_("ROLE"))),
    FIELD(BOOL, member, online, "online",
          SHOWN(YES, N_("Online"), N_("ONLINE"))),
    FIELD(I64, member, since, "since", SHOWN(TIME, N_("Since"), N_("SINCE"))),
    FIELD(I64, member, seen, "seen"),
    FIELD(TEXT, member, key, "key", SHOWN(TEXT, N_("Key"), NULL)),
    FIELD(TEXT, member, id, "id"),
    FIELD(TEXT, member, numbers, "numbers", SHOWN(TEXT, NULL, N_("NUMBERS"))),
    FIELD(BOOL, member, is_compared, "compared",
          SHOWN(YES, NULL, N_("COMPARED"))),
    FIELD(BOOL, member, is_unchecked, "unchecked"),
    FIELD(U64, member, rate_down, "rate_down"),
    FIELD(U64, member, rate_up, "rate_up"),
    END,
};

static const struct rowfield session_fields[] = {
    FIELD(TEXT, session, address, "address",
          SHOWN(TEXT, N_("Address"), N_("ADDRESS"))),
    FIELD(I64, session, since, "since", SHOWN(TIME, N_("Since"), N_("SINCE"))),
    FIELD(BOOL, session, is_own, "own",
          SHOWN(YES, N_("This one"), N_("THIS ONE"))),
    FIELD(BOOL, session, is_online, "online",
          SHOWN(YES, N_("Online"), N_("ONLINE"))),
    FIELD(BOOL, session, is_revoked, "revoked",
          SHOWN(YES, N_("Revoked"), N_("REVOKED"))),
    FIELD(TEXT, session, id, "id", SHOWN(TEXT, NULL, N_("ID"))),
    FIELD(TEXT, session, computer, "computer"),
    FIELD(TEXT, session, computer_name, "computer_name",
          SHOWN(NAME, N_("Computer"), N_("COMPUTER"))),
    END,
};

static const struct rowfield invite_fields[] = {
    FIELD(TEXT, invite, id, "id", SHOWN(TEXT, NULL, N_("ID"))),
    FIELD(TEXT, invite, by, "by", SHOWN(NAME, N_("By"), N_("BY"))),
    ENUM(invite, role, role_words, SHOWN(ROLE, N_("Role"), N_("ROLE"))),
    FIELD(U32, invite, uses, "uses", SHOWN(COUNT, N_("People"), N_("PEOPLE"))),
    FIELD(I64, invite, made, "made", SHOWN(TIME, N_("Since"), N_("SINCE"))),
    FIELD(I64, invite, until, "until", SHOWN(TIME, N_("Until"), N_("UNTIL"))),
    END,
};

static const char *const guest_words[] = {"address", "bytes", "time", NULL};

static const struct rowfield link_fields[] = {
    FIELD(TEXT, link, id, "id", SHOWN(TEXT, N_("ID"), N_("ID"))),
    FIELD(TEXT, link, group, "group", SHOWN(NAME, N_("Group"), N_("GROUP"))),
    FIELD(TEXT, link, name, "name", SHOWN(NAME, N_("Name"), N_("NAME"))),
    FIELD(BOOL, link, is_local, "local", SHOWN(YES, N_("Local"), N_("LOCAL"))),
    FIELD(I64, link, made, "made", SHOWN(TIME, N_("Since"), N_("SINCE"))),
    FIELD(I64, link, until, "until", SHOWN(TIME, N_("Until"), N_("UNTIL"))),
    FIELD(U64, link, sent, "sent", SHOWN(BYTES, N_("Sent"), N_("SENT"))),
    FIELD(I64, link, fetched, "fetched", SHOWN(TIME, N_("When"), N_("WHEN"))),
    FIELD(TEXT, link, guests, "guests", .lines = true, .words = guest_words),
    FIELD(TEXT, link, reason, "reason"),
    FIELD(BOOL, link, is_home, "home"),
    FIELD(U64, link, quota, "quota"),
    FIELD(U64, link, added, "added"),
    FIELD(U64, link, added_files, "added_files"),
    END,
};

static const struct rowfield history_fields[] = {
    FIELD(U32, history, number, "number"),
    FIELD(I64, history, time, "time", SHOWN(TIME, N_("When"), N_("WHEN"))),
    FIELD(TEXT, history, by, "by"),
    FIELD(TEXT, history, act, "act"),
    FIELD(TEXT, history, text, "text", SHOWN(TEXT, N_("What"), N_("WHAT"))),
    END,
};

static const struct rowfield file_fields[] = {
    FIELD(TEXT, file, group, "group", SHOWN(NAME, NULL, N_("GROUP"))),
    FIELD(TEXT, file, name, "name", SHOWN(NAME, N_("Name"), N_("NAME"))),
    FIELD(TEXT, file, item_name, "item_name"),
    FIELD(TEXT, file, served_path, "served_path"),
    FIELD(TEXT, file, folder, NULL),
    FIELD(TEXT, file, hash, "hash"),
    FIELD(U64, file, size, "size", SHOWN(BYTES, N_("Size"), N_("SIZE"))),
    FIELD(BOOL, file, is_directory, "directory"),
    FIELD(U32, file, files, "files", SHOWN(COUNT, NULL, N_("FILES"))),
    FIELD(U32, file, files_here, "files_here"),
    FIELD(TEXT, file, publisher, "publisher", SHOWN(NAME, NULL, N_("BY"))),
    FIELD(I64, file, time, "time", SHOWN(TIME, NULL, N_("SHARED"))),
    FIELD(U32, file, seeders, "seeders", SHOWN(COUNT, NULL, N_("SEEDERS"))),
    FIELD(U32, file, leechers, "leechers"),
    FIELD(BOOL, file, is_new, "new"),
    FIELD(I64, file, modified, "modified", SHOWN(TIME, N_("Date"), N_("DATE"))),
    FIELD(BOOL, file, is_updated, "updated", SHOWN(YES, NULL, N_("UPDATED"))),
    FIELD(TEXT, file, holders, NULL),
    FIELD(TEXT, file, holders_off, NULL),
    FIELD(TEXT, file, own_holders, NULL),
    FIELD(U32, file, files_added, NULL),
    FIELD(BOOL, file, is_version, NULL),
    FIELD(BOOL, file, is_orphan, NULL),
    FIELD(BOOL, file, is_relisted, NULL),
    FIELD(TEXT, file, credit, NULL),
    FIELD(BOOL, file, continues_copy, NULL),
    FIELD(BOOL, file, hides_namesakes, NULL),
    FIELD(U32, file, piece_count, "pieces"),
    FIELD(U32, file, piece_length, "piece_length"),
    ENUM(file, state, state_words, SHOWN(STATE, NULL, N_("STATE"))),
    FIELD(U64, file, have, "have",
          SHOWN(FILE_PART, N_("Progress"), N_("HAVE"))),
    FIELD(U32, file, copies, "copies", SHOWN(COUNT, NULL, N_("COPIES"))),
    FIELD(U32, file, copies_off, "copies_off"),
    FIELD(BOOL, file, has_update, "update"),
    FIELD(U64, file, update_bytes, "update_bytes"),
    FIELD(U32, file, update_removes, "update_removes"),
    FIELD(U32, file, update_adds, NULL),
    FIELD(U32, file, update_changes, NULL),
    FIELD(U32, file, update_renames, NULL),
    FIELD(BOOL, file, keeps_deleted, "keep"),
    FIELD(U32, file, files_new, "files_new"),
    FIELD(U32, file, files_changed, "files_changed"),
    FIELD(U32, file, files_removed, "files_removed"),
    FIELD(U32, file, files_own, "files_own"),
    FIELD(BOOL, file, shares_additions, "shares_additions"),
    FIELD(BOOL, file, can_take, "can_take"),
    FIELD(TEXT, file, adds_to, "adds_to"),
    FIELD(BOOL, file, is_watched, "watched"),
    FIELD(BOOL, file, is_followed, "followed"),
    FIELD(TEXT, file, held_back, "held_back", .lines = true),
    FIELD(TEXT, file, cause, "cause"),
    FIELD(TEXT, file, reason, "reason"),
    FIELD(TEXT, file, rule_cause, NULL),
    FIELD(TEXT, file, rule_reason, NULL),
    END,
};

static const char *const look_words[] = {
    [LOOK_TEXT] = "text", [LOOK_ARCHIVE] = "archive", [LOOK_HEX] = "hex"};

static const struct rowfield look_fields[] = {
    FIELD(TEXT, look, name, "name"),
    FIELD(U64, look, size, "size"),
    FIELD(U32, look, bytes, "bytes"),
    ENUM(look, kind, look_words, .unit = UNIT_TEXT),
    FIELD(TEXT, look, text, "lines", .lines = true),
    FIELD(TEXT, look, type, NULL),
    FIELD(TEXT, look, pixels, NULL),
    FIELD(TEXT, look, reason, NULL),
    FIELD(U32, look, width, NULL),
    FIELD(U32, look, height, NULL),
    END,
};

static const char *const renamed_words[] = {"path", "saved_as", NULL};

static const struct rowfield transfer_fields[] = {
    FIELD(TEXT, transfer, group, "group",
          SHOWN(NAME, N_("Group"), N_("GROUP"))),
    FIELD(TEXT, transfer, name, "name", SHOWN(NAME, N_("Name"), N_("NAME"))),
    FIELD(TEXT, transfer, item_name, "item_name"),
    FIELD(TEXT, transfer, hash, "hash"),
    FIELD(TEXT, transfer, key, NULL),
    FIELD(TEXT, transfer, path, "path",
          SHOWN(NAME, N_("Location"), N_("PLACE"))),
    ENUM(transfer, state, state_words,
         SHOWN(REASON, N_("Status"), N_("STATE"))),
    FIELD(TEXT, transfer, reason, "reason"),
    FIELD(TEXT, transfer, cause, "cause"),
    FIELD(U64, transfer, limit_down, "limit_down"),
    FIELD(U64, transfer, limit_up, "limit_up"),
    FIELD(U32, transfer, priority, "priority"),
    FIELD(U32, transfer, place, "place"),
    FIELD(U64, transfer, size, "size", SHOWN(BYTES, N_("Size"), N_("SIZE"))),
    FIELD(U64, transfer, have, "have", SHOWN(PART, N_("Have"), N_("HAVE"))),
    FIELD(U32, transfer, piece_count, "pieces"),
    FIELD(U32, transfer, pieces_have, "pieces_have",
          SHOWN(COUNT, N_("Pieces"), NULL)),
    FIELD(U32, transfer, piece_length, "piece_length"),
    FIELD(U32, transfer, files, "files"),
    FIELD(U32, transfer, files_here, "files_here"),
    FIELD(BOOL, transfer, is_partial, "partial"),
    FIELD(TEXT, transfer, missing, "missing", .lines = true),
    FIELD(TEXT, transfer, changed, "changed", .lines = true),
    FIELD(BOOL, transfer, is_sequential, "sequential"),
    FIELD(BOOL, transfer, is_only_here, NULL),
    FIELD(BOOL, transfer, is_orphan, NULL),
    FIELD(BOOL, transfer, has_words, NULL),
    FIELD(U64, transfer, rate_down, "rate_down", SHOWN(RATE, NULL, N_("DOWN"))),
    FIELD(U64, transfer, rate_up, "rate_up", SHOWN(RATE, NULL, N_("UP"))),
    FIELD(U64, transfer, total_down, "total_down"),
    FIELD(U64, transfer, total_up, "total_up", SHOWN(BYTES, NULL, NULL)),
    FIELD(I64, transfer, eta, "eta", SHOWN(SECONDS, N_("Left"), NULL)),
    FIELD(U32, transfer, peers, "peers",
          SHOWN(COUNT, N_("Peers"), N_("PEERS"))),
    FIELD(U32, transfer, seeders, "seeders"),
    FIELD(U32, transfer, takers, "takers"),
    FIELD(BOOL, transfer, is_played, NULL),
    FIELD(BOOL, transfer, player_buffers, NULL),
    FIELD(BOOL, transfer, player_waits, NULL),
    FIELD(U32, transfer, played_piece, NULL),
    FIELD(U32, transfer, playable_percent, NULL),
    FIELD(I64, transfer, finished, "finished"),
    FIELD(I64, transfer, took_ms, "took_ms"),
    FIELD(TEXT, transfer, givers, "givers"),
    FIELD(TEXT, transfer, last_holder, NULL),
    FIELD(I64, transfer, last_held, NULL),
    FIELD(U64, transfer, reused, "reused"),
    FIELD(U32, transfer, bad_blocks, "bad_blocks"),
    FIELD(BOOL, transfer, is_origin, "origin"),
    FIELD(BOOL, transfer, is_original, "original"),
    FIELD(BOOL, transfer, is_main, "main",
          SHOWN(YES, N_("Main copy"), N_("MAIN"))),
    FIELD(TEXT, transfer, places, NULL),
    FIELD(BOOL, transfer, is_adopted, NULL),
    FIELD(BOOL, transfer, has_decayed, "decayed"),
    FIELD(TEXT, transfer, left_out, "left_out"),
    FIELD(TEXT, transfer, left_out_summary, NULL),
    FIELD(U32, transfer, left_out_count, "left_out_count"),
    FIELD(U32, transfer, litter, "litter"),
    FIELD(U32, transfer, excluded_files, "excluded_files"),
    FIELD(U64, transfer, excluded_size, "excluded_size"),
    FIELD(U32, transfer, hidden, "hidden_names"),
    FIELD(TEXT, transfer, first_hidden, NULL),
    FIELD(TEXT, transfer, renamed_from, "renamed_from"),
    FIELD(TEXT, transfer, renamed, "renamed", .lines = true,
          .words = renamed_words),
    FIELD(U32, transfer, renamed_count, "renamed_count"),
    FIELD(TEXT, transfer, skipped_links, "skipped_links", .lines = true),
    FIELD(U32, transfer, skipped_link_count, "skipped_link_count"),
    FIELD(U32, transfer, undated, "undated"),
    FIELD(BOOL, transfer, has_changed_disk, "disk_changed"),
    ARRAY(U64S, transfer, spark_down, ROWS_SPARK, NULL),
    ARRAY(U64S, transfer, spark_up, ROWS_SPARK, NULL),
    END,
};

static const char *const way_words[] = {
    [WAY_DIRECT] = "direct", [WAY_LAN] = "lan",   [WAY_MET] = "met",
    [WAY_RELAY] = "relay",   [WAY_NONE] = "none",
};

static const struct rowfield peer_fields[] = {
    FIELD(CHAR, peer, letter, NULL, SHOWN(LETTER, NULL, NULL)),
    FIELD(TEXT, peer, user, "user", SHOWN(NAME, N_("Who"), N_("USER"))),
    FIELD(TEXT, peer, address, "address",
          SHOWN(TEXT, N_("Address"), N_("ADDRESS"))),
    FIELD(TEXT, peer, client, "client", SHOWN(TEXT, NULL, N_("CLIENT"))),
    FIELD(U64, peer, rate_down, "rate_down",
          SHOWN(RATE, N_("Down"), N_("DOWN"))),
    FIELD(U64, peer, rate_up, "rate_up", SHOWN(RATE, N_("Up"), N_("UP"))),
    FIELD(U64, peer, total_down, "total_down",
          SHOWN(BYTES, N_("Sent"), N_("GAVE"))),
    FIELD(U64, peer, total_up, "total_up", SHOWN(BYTES, NULL, N_("TOOK"))),
    FIELD(I32, peer, load, "load", SHOWN(PERCENT, N_("Load"), N_("LOAD"))),
    ARRAY(U32S, peer, rates_down, ROWS_RATES, NULL),
    ARRAY(U32S, peer, rates_up, ROWS_RATES, NULL),
    ARRAY(U32S, peer, given, ROWS_GIVEN, NULL),
    ARRAY(U32S, peer, given_ago, ROWS_GIVEN, NULL),
    FIELD(U32, peer, queue, "queue"),
    FIELD(I32, peer, rtt_ms, "rtt_ms", SHOWN(MS, N_("Ping"), NULL)),
    FIELD(U32, peer, pieces, "pieces", SHOWN(COUNT, N_("Has"), NULL)),
    FIELD(BOOL, peer, is_seed, "seed"),
    FIELD(BOOL, peer, is_origin, "origin"),
    FIELD(BOOL, peer, is_incoming, "incoming", SHOWN(YES, N_("Net"), NULL)),
    FIELD(BOOL, peer, chokes_us, "chokes_us"),
    FIELD(U32, peer, bad_blocks, "bad_blocks", SHOWN(COUNT, N_("Bad"), NULL)),
    FIELD(BOOL, peer, banned, "banned"),
    FIELD(TEXT, peer, reason, "reason", SHOWN(TEXT, N_("State"), NULL)),
    ENUM(peer, way, way_words, SHOWN(WAY, N_("Connected"), N_("CONNECTED"))),
    FIELD(TEXT, peer, via, "via"),
    FIELD(I32, peer, use, "use", SHOWN(PERCENT, N_("Load"), N_("LOAD"))),
    FIELD(BOOL, peer, is_udp, "udp"),
    FIELD(I32, peer, own_use, NULL),
    FIELD(I32, peer, last_use, NULL),
    FIELD(BOOL, peer, is_yielding, NULL),
    FIELD(BOOL, peer, we_yield, NULL),
    FIELD(BOOL, peer, we_choke, NULL),
    FIELD(BOOL, peer, interested, NULL),
    FIELD(BOOL, peer, is_slow, NULL),
    FIELD(TEXT, peer, buckets, NULL),
    FIELD(TEXT, peer, map, NULL),
    END,
};

static const struct rowfield tracker_fields[] = {
    FIELD(TEXT, tracker, address, "address",
          SHOWN(NAME, N_("Tracker"), N_("TRACKER"))),
    FIELD(BOOL, tracker, connected, "connected",
          SHOWN(TRACKER, N_("State"), N_("STATE"))),
    FIELD(TEXT, tracker, pin, "pin", SHOWN(TEXT, NULL, N_("PIN"))),
    FIELD(TEXT, tracker, version, "version",
          SHOWN(TEXT, N_("Version"), N_("VERSION"))),
    FIELD(I32, tracker, delay_ms, "delay_ms",
          SHOWN(MS, N_("Ping"), N_("DELAY"))),
    FIELD(TEXT, tracker, problem, "problem"),
    FIELD(I32, tracker, problem_code, NULL),
    FIELD(BOOL, tracker, is_primary, "primary"),
    FIELD(BOOL, tracker, logged_in, "logged_in"),
    FIELD(I64, tracker, cert_until, "cert_until",
          SHOWN(TIME, N_("Certificate until"), NULL)),
    FIELD(TEXT, tracker, role, "role", SHOWN(TEXT, N_("Role"), NULL)),
#define TRACKER_FIGURE(name, word)                                    \
    {.type = ROWFIELD_I64,                                            \
     .key = (word),                                                   \
     .offset = offsetof(struct row_tracker, figures[TRACKER_##name]), \
     .count = 1,                                                      \
     .json = (word),                                                  \
     .unit = UNIT_FIGURE},
    TRACKER_FIGURES_X(TRACKER_FIGURE)
#undef TRACKER_FIGURE
    /* Signed ones keep their bits. */
    ARRAY(U32S, tracker, requests, ROWS_SLOTS, "requests"),
    END,
};

static const char *const lately_words[] = {
    [LATELY_SHARED] = "shared",   [LATELY_DONE] = "done",
    [LATELY_ASKS] = "asks",       [LATELY_TOOK] = "took",
    [LATELY_ONLINE] = "online",   [LATELY_JOINED] = "joined",
    [LATELY_UPDATED] = "updated",
};

static const struct rowfield lately_fields[] = {
    FIELD(I64, lately, time, "time", SHOWN(TIME, N_("When"), N_("WHEN"))),
    ENUM(lately, kind, lately_words),
    FIELD(TEXT, lately, user, "user"),
    FIELD(TEXT, lately, group, "group"),
    FIELD(TEXT, lately, name, "name"),
    FIELD(U32, lately, files, "files"),
    FIELD(U32, lately, added, NULL),
    FIELD(U32, lately, changed, NULL),
    FIELD(U32, lately, renamed, NULL),
    FIELD(U32, lately, removed, NULL),
    FIELD(U64, lately, bytes, "bytes"),
    FIELD(TEXT, lately, text, "text", SHOWN(TEXT, N_("What"), N_("WHAT"))),
    END,
};

static const char *const span_words[] = {
    [SPAN_MINUTE] = "minute",
    [SPAN_HOUR] = "hour",
    [SPAN_DAY] = "day",
    [SPAN_MONTH] = "month",
};

static const struct rowfield traffic_fields[] = {
    ENUM(traffic, span, span_words, SHOWN(STATE, NULL, N_("LAST"))),
    FIELD(TEXT, traffic, user, "user", SHOWN(NAME, N_("Who"), N_("USER"))),
    FIELD(U64, traffic, total_down, "total_down",
          SHOWN(BYTES, N_("Down"), N_("DOWN"))),
    FIELD(U64, traffic, total_up, "total_up", SHOWN(BYTES, N_("Up"), N_("UP"))),
    FIELD(I64, traffic, until, "until"),
    FIELD(U32, traffic, slots, "slots"),
    FIELD(U32, traffic, slot_s, "slot_seconds"),
    ARRAY(U64S, traffic, down, ROWS_RATES, "down"),
    ARRAY(U64S, traffic, up, ROWS_RATES, "up"),
    END,
};

static const struct rowfield piece_fields[] = {
    FIELD(U32, piece, piece, "piece", SHOWN(COUNT, N_("Piece"), N_("PIECE"))),
    FIELD(BOOL, piece, is_here, "here", SHOWN(YES, N_("Stored"), N_("HERE"))),
    FIELD(TEXT, piece, giver, "from", SHOWN(NAME, N_("From"), N_("FROM"))),
    END,
};

static const char *const change_words[] = {
    [CHANGE_NEW] = "new",
    [CHANGE_CHANGED] = "changed",
    [CHANGE_RENAMED] = "renamed",
    [CHANGE_REMOVED] = "removed",
};

static const char *const source_words[] = {[CHANGE_ON_DISK] = "disk",
                                           [CHANGE_IN_NEWEST] = "newest",
                                           [CHANGE_IN_VERSION] = "version"};

static const struct rowfield change_fields[] = {
    FIELD(TEXT, change, path, "path", SHOWN(NAME, N_("Name"), N_("NAME"))),
    {.type = ROWFIELD_ENUM,
     .key = "kind",
     .offset = offsetof(struct row_change, kind),
     .count = COUNT(change_words),
     .json = "change",
     .words = change_words,
     SHOWN(TEXT, N_("Change"), N_("CHANGE"))},
    FIELD(TEXT, change, from, "from", SHOWN(NAME, N_("Before"), N_("BEFORE"))),
    ENUM(change, source, source_words, SHOWN(TEXT, N_("Where"), N_("WHERE"))),
    FIELD(U64, change, size, "size", SHOWN(BYTES, N_("Size"), N_("SIZE"))),
    FIELD(BOOL, change, is_held_back, "held_back"),
    END,
};

static const struct rowfield follow_fields[] = {
    FIELD(TEXT, follow, group, "group", SHOWN(NAME, N_("Group"), N_("GROUP"))),
    FIELD(TEXT, follow, name, "name", SHOWN(NAME, N_("Name"), N_("NAME"))),
    FIELD(TEXT, follow, label, NULL),
    FIELD(TEXT, follow, path, "into", SHOWN(NAME, N_("Location"), N_("INTO"))),
    FIELD(U64, follow, used, "used", SHOWN(BYTES, N_("Size"), N_("SIZE"))),
    FIELD(U64, follow, max, "max", SHOWN(BYTES, N_("Limit"), N_("LIMIT"))),
    FIELD(U32, follow, copies, "copies",
          SHOWN(COUNT, N_("Copies"), N_("COPIES"))),
    FIELD(BOOL, follow, takes_hidden, "hidden"),
    FIELD(BOOL, follow, keeps_deleted, "keep",
          SHOWN(YES, N_("Keep"), N_("KEEP"))),
    FIELD(BOOL, follow, is_adoptable, "adoptable"),
    FIELD(TEXT, follow, only, "only", SHOWN(TEXT, N_("Only"), N_("ONLY"))),
    FIELD(TEXT, follow, exclude, "exclude",
          SHOWN(TEXT, N_("Exclude"), N_("EXCLUDE"))),
    FIELD(U32, follow, excluded_files, "excluded_files"),
    FIELD(U64, follow, excluded_size, "excluded_size"),
    FIELD(BOOL, follow, has_changed_disk, "disk_changed"),
    FIELD(U32, follow, pending, "pending",
          SHOWN(COUNT, N_("Waiting"), N_("WAITING"))),
    FIELD(U32, follow, coming, NULL),
    FIELD(U32, follow, untouched, NULL),
    FIELD(TEXT, follow, reason, "reason",
          SHOWN(TEXT, N_("State"), N_("STATE"))),
    END,
};

static const struct rowfield copy_fields[] = {
    FIELD(TEXT, copy, group, "group"),
    FIELD(TEXT, copy, name, "name", SHOWN(NAME, N_("Name"), N_("NAME"))),
    FIELD(TEXT, copy, user, "user", SHOWN(NAME, N_("Who"), N_("USER"))),
    FIELD(TEXT, copy, computer, "computer"),
    FIELD(TEXT, copy, computer_name, "computer_name",
          SHOWN(NAME, N_("Computer"), N_("COMPUTER"))),
    FIELD(BOOL, copy, is_own, "own",
          SHOWN(YES, N_("This one"), N_("THIS ONE"))),
    FIELD(BOOL, copy, is_online, "online",
          SHOWN(YES, N_("Online"), N_("ONLINE"))),
    FIELD(I64, copy, heard, "heard",
          SHOWN(TIME, N_("Last heard"), N_("LAST HEARD"))),
    END,
};

static const char *const here_words[] = {
    [HERE_NO] = "no", [HERE_PART] = "part", [HERE_WHOLE] = "whole"};

static const struct rowfield version_fields[] = {
    FIELD(TEXT, version, hash, "hash"),
    FIELD(TEXT, version, id, NULL, SHOWN(TEXT, N_("Version"), N_("VERSION"))),
    FIELD(I64, version, date, "date", SHOWN(TIMESTAMP, N_("Date"), N_("DATE"))),
    FIELD(U32, version, added, "added", SHOWN(COUNT, N_("Added"), N_("ADDED"))),
    FIELD(U32, version, changed, "changed",
          SHOWN(COUNT, NC_("count", "Changed"), N_("CHANGED"))),
    FIELD(U32, version, renamed, "renamed",
          SHOWN(COUNT, NC_("count", "Renamed"), N_("RENAMED"))),
    FIELD(U32, version, removed, "removed",
          SHOWN(COUNT, N_("Removed"), N_("REMOVED"))),
    FIELD(U64, version, size, "size", SHOWN(BYTES, N_("Size"), N_("SIZE"))),
    ENUM(version, here, here_words, SHOWN(HERE, N_("Stored"), N_("HERE"))),
    FIELD(BOOL, version, is_recoverable, "recoverable"),
    FIELD(BOOL, version, is_foreign, NULL),
    END,
};

static const char *const status_words[] = {
    [STATUS_NOT_RUNNING] = "not_running",
    [STATUS_MASS_CHANGE] = "mass_change",
    [STATUS_DAMAGED] = "damaged",
    [STATUS_LOGGED_OUT] = "logged_out",
    [STATUS_NOT_STORED] = "not_stored",
    [STATUS_DISK_FULL] = "disk_full",
    [STATUS_OTHER_TRACKER] = "other_tracker",
    [STATUS_TWO_HISTORIES] = "two_histories",
    [STATUS_NO_TRACKER] = "no_tracker",
    [STATUS_STALLED] = "stalled",
    [STATUS_CONTINUED] = "continued",
    [STATUS_UNLISTED] = "unlisted",
    [STATUS_RECOVERY_NOTE] = "recovery_note",
    [STATUS_ONLY_COPY] = "only_copy",
    [STATUS_REVERT_ENDED] = "revert_ended",
    [STATUS_FETCHING] = "fetching",
    [STATUS_FILES_LOST] = "files_lost",
    [STATUS_UNPUBLISHED] = "unpublished",
    [STATUS_BEHIND] = "behind",
    [STATUS_CHANGED] = "changed",
    [STATUS_PENDING] = "pending",
    [STATUS_TRACKER_DOWN] = "tracker_down",
    [STATUS_ALERT_FAILED] = "alert_failed",
    [STATUS_FILES_REMOVED] = "files_removed",
    [STATUS_COMMAND_FAILED] = "command_failed",
    [STATUS_SLOW_DISK] = "slow_disk",
    [STATUS_LARGE_ARCHIVE] = "large_archive",
    [STATUS_PAUSED] = "paused",
    [STATUS_LINK_BROKEN] = "link_broken",
};

/* status_json() writes these. */
static const struct rowfield status_fields[] = {
    FIELD(TEXT, status, id, "id"),
    ENUM(status, kind, status_words),
    FIELD(BOOL, status, is_problem, "problem"),
    FIELD(TEXT, status, group, "group"),
    FIELD(TEXT, status, name, "name"),
    FIELD(I64, status, since, "since"),
    FIELD(TEXT, status, message, "message"),
    FIELD(TEXT, status, cause, "cause"),
    FIELD(TEXT, status, command, "command"),
    FIELD(BOOL, status, is_temporary, NULL),
    FIELD(I64, status, lasted_ms, NULL),
    FIELD(U32, status, count, NULL),
    FIELD(BOOL, status, is_alerted, NULL),
    FIELD(BOOL, status, is_dismissed, NULL),
    FIELD(BOOL, status, has_ended, NULL),
    END,
};

static const char *const retentions[] = {"expires", "own_work", "archived",
                                         "last_good", "last_copy"};

static const struct rowfield trash_fields[] = {
    FIELD(TEXT, trash, group, "group"),
    FIELD(TEXT, trash, name, "name"),
    FIELD(TEXT, trash, path, "path", SHOWN(NAME, N_("Name"), N_("NAME"))),
    FIELD(TEXT, trash, place, "place"),
    FIELD(U64, trash, size, "size", SHOWN(BYTES, N_("Size"), N_("SIZE"))),
    FIELD(I64, trash, time, "time", SHOWN(TIME, N_("Since"), N_("SINCE"))),
    FIELD(I64, trash, until, "until", SHOWN(TIME, N_("Until"), N_("UNTIL"))),
    ENUM(trash, retention, retentions),
    END,
};

static const struct rowfield limit_fields[] = {
    FIELD(TEXT, limit, direction, "direction",
          SHOWN(TEXT, N_("Way"), N_("WAY"))),
    FIELD(U64, limit, rate, "rate", SHOWN(LIMIT, N_("Limit"), N_("LIMIT"))),
    FIELD(TEXT, limit, group, "group", SHOWN(NAME, N_("Group"), N_("GROUP"))),
    FIELD(TEXT, limit, name, "name", SHOWN(NAME, N_("Name"), N_("NAME"))),
    FIELD(TEXT, limit, user, "user", SHOWN(NAME, N_("Who"), N_("USER"))),
    FIELD(TEXT, limit, hours, "hours", SHOWN(TEXT, N_("When"), N_("WHEN"))),
    FIELD(BOOL, limit, holds, "holds", SHOWN(YES, NULL, N_("NOW"))),
    FIELD(BOOL, limit, is_paused, "paused"),
    END,
};

static const struct rowfield taker_fields[] = {
    FIELD(TEXT, taker, group, NULL),
    FIELD(TEXT, taker, name, NULL, SHOWN(NAME, NULL, NULL)),
    FIELD(TEXT, taker, user, NULL, SHOWN(NAME, NULL, NULL)),
    FIELD(U64, taker, rate_up, NULL, SHOWN(RATE, NULL, NULL)),
    FIELD(U64, taker, total_up, NULL, SHOWN(BYTES, NULL, NULL)),
    FIELD(U32, taker, pieces, NULL),
    FIELD(U32, taker, piece_count, NULL),
    END,
};

static const struct rowfield field_fields[] = {
    FIELD(TEXT, field, key, NULL),
    FIELD(TEXT, field, label, NULL),
    FIELD(TEXT, field, value, NULL),
    END,
};

static const struct {
    const char *word;
    size_t size; /* bytes of a row */
    const struct rowfield *fields;
} kinds[] = {
    [ROWS_NONE] = {"none", 0, NULL},
    [ROWS_GROUPS] = {"groups", sizeof(struct row_group), group_fields},
    [ROWS_REQUESTS] = {"requests", sizeof(struct row_request), request_fields},
    [ROWS_MEMBERS] = {"members", sizeof(struct row_member), member_fields},
    [ROWS_FILES] = {"files", sizeof(struct row_file), file_fields},
    [ROWS_CONTENTS] = {"contents", sizeof(struct row_file), file_fields},
    [ROWS_LOOKS] = {"looks", sizeof(struct row_look), look_fields},
    [ROWS_TRANSFERS] = {"transfers", sizeof(struct row_transfer),
                        transfer_fields},
    [ROWS_PEERS] = {"peers", sizeof(struct row_peer), peer_fields},
    [ROWS_TRACKERS] = {"trackers", sizeof(struct row_tracker), tracker_fields},
    [ROWS_TAKERS] = {"takers", sizeof(struct row_taker), taker_fields},
    [ROWS_NEWS] = {"news", sizeof(struct row_file), file_fields},
    [ROWS_FOUND] = {"found", sizeof(struct row_file), file_fields},
    [ROWS_LATELY] = {"lately", sizeof(struct row_lately), lately_fields},
    [ROWS_TRAFFIC] = {"traffic", sizeof(struct row_traffic), traffic_fields},
    [ROWS_PIECES] = {"pieces", sizeof(struct row_piece), piece_fields},
    [ROWS_LIMITS] = {"limits", sizeof(struct row_limit), limit_fields},
    [ROWS_SESSIONS] = {"sessions", sizeof(struct row_session), session_fields},
    [ROWS_INVITES] = {"invites", sizeof(struct row_invite), invite_fields},
    [ROWS_HISTORY] = {"history", sizeof(struct row_history), history_fields},
    [ROWS_CHANGES] = {"changes", sizeof(struct row_change), change_fields},
    [ROWS_FOLLOWS] = {"follows", sizeof(struct row_follow), follow_fields},
    [ROWS_COPIES] = {"copies", sizeof(struct row_copy), copy_fields},
    [ROWS_VERSIONS] = {"versions", sizeof(struct row_version), version_fields},
    [ROWS_TRASH] = {"trash", sizeof(struct row_trash), trash_fields},
    [ROWS_LINKS] = {"links", sizeof(struct row_link), link_fields},
    [ROWS_STATUS] = {"status", sizeof(struct row_status), status_fields},
    [ROWS_FIELDS] = {"fields", sizeof(struct row_field), field_fields},
};

const struct rowfield *rows_fields(enum rows_kind kind)
{
    return kinds[kind].fields;
}

const struct rowfield *rows_field(enum rows_kind kind, const char *key)
{
    const struct rowfield *f = kinds[kind].fields;

    while (f->type != ROWFIELD_END && strcmp(f->key, key) != 0) {
        f++;
    }
    assert(f->type != ROWFIELD_END);
    return f;
}

size_t rows_row_size(enum rows_kind kind)
{
    return kinds[kind].size;
}

int64_t rows_number(const struct rowfield *f, const void *row)
{
    const void *at = (const char *)row + f->offset;

    switch (f->type) {
    case ROWFIELD_BOOL:
        return *(const bool *)at ? 1 : 0;
    case ROWFIELD_CHAR:
        return *(const char *)at;
    case ROWFIELD_ENUM:
    case ROWFIELD_I32:
        return *(const int32_t *)at;
    case ROWFIELD_U16:
        return *(const uint16_t *)at;
    case ROWFIELD_U32:
        return *(const uint32_t *)at;
    default:
        return *(const int64_t *)at;
    }
}

const char *rows_kind_word(enum rows_kind kind)
{
    return kinds[kind].word;
}

enum rows_kind rows_kind_from_word(const char *word)
{
    size_t i;

    for (i = 0; i < COUNT(kinds); i++) {
        if (strcmp(kinds[i].word, word) == 0) {
            return (enum rows_kind)i;
        }
    }
    return ROWS_NONE;
}

const char *group_role_word(enum group_role role)
{
    assert((size_t)role < COUNT(role_words));
    return role_words[role];
}

int group_role_from_word(const char *word)
{
    for (size_t i = 0; i < COUNT(role_words); i++) {
        if (strcmp(role_words[i], word) == 0) {
            return (int)i;
        }
    }
    return -1;
}

const char *transfer_state_word(enum transfer_state state)
{
    assert((size_t)state < COUNT(state_words));
    return state_words[state];
}

const char *tracker_figure_word(enum tracker_figure figure)
{
    static const char *const words[TRACKER_FIGURES] = {
#define TRACKER_FIGURE(name, word) word,
        TRACKER_FIGURES_X(TRACKER_FIGURE)
#undef TRACKER_FIGURE
    };

    return words[figure];
}
