/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/obstacle/obstacle.h"

#include "util/intl.h"

static const struct obstacle_type types[OBSTACLES] = {
    [OBSTACLE_NO_HOLDER] =
        {.word = "no_holder",
         .traits = OBSTACLE_LACKS_PEERS,
         .entry = RULE_ENTRY_NO_HOLDER,
         .unbegun_state = TRANSFER_WAITING,
         .unbegun_sentence =
             N_("nobody online has it; it begins when a seeder comes online")},
    [OBSTACLE_NO_TRACKER] = {.word = "no_tracker",
                             .traits = OBSTACLE_LACKS_PEERS | OBSTACLE_IS_QUIET,
                             .unbegun_state = TRANSFER_WAITING},
    [OBSTACLE_SLOW_TRACKER] =
        {.word = "no_tracker",
         .traits = OBSTACLE_LACKS_PEERS | OBSTACLE_IS_QUIET,
         .unbegun_state = TRANSFER_WAITING,
         .unbegun_sentence =
             N_("the tracker has not answered yet; it begins when it does")},
    [OBSTACLE_UNREACHABLE] = {.word = "unreachable",
                              .traits = OBSTACLE_LACKS_PEERS,
                              .entry = RULE_ENTRY_NO_HOLDER},
    [OBSTACLE_BANNED_SOURCE] = {.word = "banned_source",
                                .traits = OBSTACLE_LACKS_PEERS,
                                .entry = RULE_ENTRY_NO_HOLDER},
    [OBSTACLE_TOO_MANY_ITEMS] = {.word = "too_many_items"},
    [OBSTACLE_RELAYED] = {.word = "relayed"},
    [OBSTACLE_CHOKED] = {.word = "choked", .traits = OBSTACLE_IS_ORDERLY},
    [OBSTACLE_SILENT] = {.word = "silent"},
    [OBSTACLE_THEIR_LIMIT] = {.word = "their_limit"},
    [OBSTACLE_THEIR_PAUSE] = {.word = "their_pause",
                              .traits = OBSTACLE_IS_PAUSE},
    [OBSTACLE_THEIR_YIELD] = {.word = "their_yield"},
    [OBSTACLE_PACKET_LOSS] = {.word = "packet_loss"},

    [OBSTACLE_OWN_LIMIT] = {.word = "own_limit", .traits = OBSTACLE_IS_ORDERLY},
    [OBSTACLE_CLOCK] = {.word = "clock", .traits = OBSTACLE_IS_ORDERLY},
    [OBSTACLE_OWN_PAUSE] = {.word = "own_pause",
                            .traits = OBSTACLE_IS_ORDERLY | OBSTACLE_IS_PAUSE |
                                      OBSTACLE_IS_QUIET},
    [OBSTACLE_OWN_YIELD] =
        {.word = "own_yield",
         .sentence = N_("your uplink is full, so uploads are throttled to keep "
                        "latency low; the setting net.yield turns that off")},
    [OBSTACLE_PRIORITY] = {.word = "priority", .traits = OBSTACLE_IS_ORDERLY},
    [OBSTACLE_QUEUE] = {.word = "queue",
                        .traits = OBSTACLE_IS_ORDERLY,
                        .unbegun_state = TRANSFER_QUEUED,
                        .unbegun_sentence = N_("starts after those before it")},
    [OBSTACLE_BEHIND_STALLED] = {.word = "queue",
                                 .traits = OBSTACLE_IS_ORDERLY,
                                 .unbegun_state = TRANSFER_WAITING,
                                 .unbegun_sentence = N_(
                                     "earlier downloads from the same member "
                                     "are not moving; it starts after them")},

    [OBSTACLE_DISK_FULL] =
        {.word = "disk_full",
         .traits = OBSTACLE_NEEDS_SPACE | OBSTACLE_IS_QUIET,
         .unbegun_state = TRANSFER_WAITING,
         .unbegun_sentence =
             N_("disk full; make room, it begins automatically")},
    [OBSTACLE_QUOTA] = {.word = "quota",
                        .traits = OBSTACLE_NEEDS_SPACE | OBSTACLE_IS_QUIET,
                        .unbegun_state = TRANSFER_WAITING,
                        .unbegun_sentence =
                            N_("your quota on the disk is used up; make room, "
                               "it begins automatically")},
    [OBSTACLE_DISK_SLOW] = {.word = "disk_slow"},
    [OBSTACLE_AWAY] =
        {.word = "away",
         .sentence = N_("its disk is not mounted"),
         .entry = RULE_ENTRY_AWAY,
         .unbegun_state = TRANSFER_WAITING,
         .unbegun_sentence =
             N_("its disk is not mounted; it begins when the disk is back")},
    [OBSTACLE_DAMAGED] = {.word = "damaged", .traits = OBSTACLE_IS_FUTILE},
    [OBSTACLE_OCCUPIED] = {.word = "occupied",
                           .remedy = REMEDY_ADOPT,
                           .entry = RULE_ENTRY_OCCUPIED},

    [OBSTACLE_GROUP_NOT_READY] = {.word = "waiting",
                                  .traits = OBSTACLE_IS_FUTILE},
    [OBSTACLE_DAMAGED_HISTORY] = {.word = "damaged_history",
                                  .traits = OBSTACLE_IS_QUIET},
    [OBSTACLE_LOGGED_OUT] = {.word = "stopped",
                             .unbegun_state = TRANSFER_STOPPED,
                             .unbegun_sentence =
                                 N_("nobody who may download it is logged in")},
    [OBSTACLE_FAILED] = {.word = "failed",
                         .entry = RULE_ENTRY_ERROR,
                         .unbegun_state = TRANSFER_FAILED},

    [OBSTACLE_OPENING] = {.word = "none", .ends = ENDS_WITH_COPY},
    [OBSTACLE_CHECKING] = {.word = "none", .ends = ENDS_WITH_COPY},
    [OBSTACLE_CLOSING] = {.word = "none", .ends = ENDS_WITH_COPY},
    [OBSTACLE_LOCKED] = {.word = "none",
                         .ends = ENDS_WITH_UNLOCK | ENDS_WITH_COPY},
    [OBSTACLE_OTHER_DOWNLOAD] = {.word = "none", .ends = ENDS_WITH_COPY},
    [OBSTACLE_RULE_UPDATE] = {.word = "none"},
    [OBSTACLE_UNCHECKED_DESTINATION] = {.word = "none",
                                        .ends = ENDS_WITH_DESTINATION},
    [OBSTACLE_NEXT_VERSION] = {.word = "none",
                               .ends = ENDS_WITH_LISTING | ENDS_WITH_TICK},

    [OBSTACLE_IN_PROGRESS] = {.word = "none",
                              .traits = OBSTACLE_IS_QUIET,
                              .ends = ENDS_WITH_TICK},
    [OBSTACLE_DOWNLOAD] = {.word = "none", .traits = OBSTACLE_IS_QUIET},
    [OBSTACLE_TURN] = {.word = "queue", .traits = OBSTACLE_IS_QUIET},
    [OBSTACLE_OVER_MAX] = {.word = "max",
                           .sentence = N_("the rule's --max leaves no room"),
                           .remedy = REMEDY_RAISE_MAX,
                           .entry = RULE_ENTRY_MAX},
    [OBSTACLE_HIDDEN] = {.word = "hidden",
                         .remedy = REMEDY_HIDDEN,
                         .entry = RULE_ENTRY_HIDDEN},
    [OBSTACLE_ORIGINAL] =
        {.word = "original",
         .sentence = N_("your copy is an original, and is never updated; "
                        "download the new version to another path"),
         .entry = RULE_ENTRY_ORIGINAL},
    [OBSTACLE_REMOVED] = {.word = "removed",
                          .traits = OBSTACLE_IS_WANTED,
                          .entry = RULE_ENTRY_REMOVED},
    [OBSTACLE_MOVED] = {.word = "moved", .entry = RULE_ENTRY_MOVED},
    [OBSTACLE_FILED] = {.word = "moved",
                        .traits = OBSTACLE_IS_WANTED,
                        .entry = RULE_ENTRY_MOVED},

    [OBSTACLE_WATCH_BEHIND] = {.word = "newer_version",
                               .traits = OBSTACLE_IS_TEMPORARY,
                               .note = NOTE_NOT_OFFERED,
                               .note_key = "watch_behind"},
    [OBSTACLE_NEWER_VERSION] = {.word = "newer_version",
                                .note = NOTE_NOT_OFFERED},
    [OBSTACLE_UNLISTED] = {.word = "unlisted",
                           .sentence =
                               N_("it is no longer in the group's list"),
                           .note = NOTE_NOT_OFFERED},
    [OBSTACLE_ORIGINAL_AWAY] = {.word = "away", .note = NOTE_NOT_OFFERED},
    [OBSTACLE_UNSHARED] = {.word = "paused",
                           .sentence = N_("you stopped sharing it"),
                           .remedy = REMEDY_RESUME,
                           .note = NOTE_NOT_OFFERED},
    [OBSTACLE_NOT_WATCHED] = {.word = "not_watched",
                              .remedy = REMEDY_SHARE,
                              .note = NOTE_NOT_PUBLISHED},
    [OBSTACLE_NOT_OFFERED] = {.word = "waiting", .note = NOTE_NOT_OFFERED},
    [OBSTACLE_CHANGED] = {.word = "changed", .note = NOTE_CHANGED},
    [OBSTACLE_PAUSED] = {.word = "paused",
                         .sentence = N_("you paused it"),
                         .remedy = REMEDY_RESUME,
                         .entry = RULE_ENTRY_PAUSED,
                         .note = NOTE_STOPPED,
                         .unbegun_state = TRANSFER_PAUSED,
                         .unbegun_sentence =
                             N_("you paused it; it begins when you resume")},
    [OBSTACLE_NOT_MOVING] = {.word = "stalled", .note = NOTE_STOPPED},
    [OBSTACLE_WITHDRAWN] = {.word = "unavailable",
                            .sentence =
                                N_("it is no longer in the group's list"),
                            .note = NOTE_STOPPED},
};

const struct obstacle_type *obstacle_type(enum obstacle kind)
{
    return &types[kind];
}
