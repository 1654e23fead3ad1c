/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/core/session/trackertext.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "trust/roster.h"
#include "util/clock.h"
#include "util/intl.h"
#include "util/text.h"
#include "util/units.h"

static const char asks_upgrade[] =
    N_("this account is from before version 0.1. If you used it "
       "then, log in with --upgrade, which shows the tracker your "
       "old password");

static const char is_closed[] =
    N_("this tracker takes new accounts only by invitation. To found, restore "
       "or move a group here, ask its operator to set sign-up = open");

static const char is_unknown_request[] =
    N_("the tracker (version %s) does not know this request; its operator must "
       "upgrade p2p-tracker");

/* All that the plan*.c and rpc_*.c of the tracker refuse with, which
 * tests/check-po makes sure of; and the rules of trust/roster.c. A sentence has
 * one number or name at most.
 */
static const char *const sentences[] = {
    N_("the name is not valid"),
    N_("the name is taken"),
    N_("this tracker is no member of a working cluster now"),
    N_("the new cluster waits for %s to start"),
    N_("no majority has confirmed the change; it may still be made"),
    N_("there is a group of this name"),
    N_("you are a member already"),
    N_("your request is waiting already"),
    N_("your request was rejected; ask again in %d minutes"),
    N_("too many attempts; try again in %d s"),
    N_("there is no such request"),
    N_("no such member"),
    N_("the item is not valid"),
    N_("the group has an item of this name already"),
    N_("this item is published already"),
    N_("the file was withdrawn or replaced"),
    N_("a newer version was published meanwhile"),
    N_("the account is locked"),
    is_closed,
    asks_upgrade,
    N_("a part of the manifest is missing"),
    N_("no such item"),
    N_("only the publisher, an admin or the owner may do this"),
    N_("the operation id was used for something else"),
    N_("no such group"),
    N_("unknown command"),
    is_unknown_request,
    N_("this client is too old for the tracker (version %s); upgrade p2ptui"),
    N_("not a call"),
    N_("the line is too long"),
    N_("no such user"),
    N_("the manifest is for an item of another name"),
    N_("the manifest is not private"),
    N_("the manifest does not carry the group's certificate"),
    N_("parameter hashes must be a list of at most %d"),
    N_("parameter items must be a list of at most %d"),
    N_("announce the item first"),
    N_("the addresses are not valid"),
    N_("the cursor is not valid"),
    N_("the account has a newer password"),
    N_("the group has changed"),
    N_("the group has %d items of this name"),
    N_("the operator of this tracker has deleted the account"),
    N_("the operator of this tracker has deleted the group"),
    N_("the signature is for another file"),
    N_("you have changed this group %d times within an hour; try again later"),
    N_("%s is in the group already"),
    N_("somebody else is called %s here"),
    N_("%s has a newer password by now"),
    N_("%s did not ask for this group"),
    N_("only admins and open invitations let people in"),
    N_("%s is the last owner; make somebody else an owner first"),
    N_("there is no such member"),
    N_("only an owner with the password decides about owners"),
    N_("you may not decide that"),
    N_("the group is deleted"),
    N_("only an owner with the password may do that"),
    N_("only admins may do that"),
    N_("the key of %s is taken"),
    N_("%s is not in the group"),
};

/* Sentences that users read in other words, or with the way out. */
static const struct rewording {
    const char *said, *means;
} rewordings[] = {
    {"this tracker has memory for manifests of at most %d MiB",
     N_("this tracker has memory for manifests of at most %d MiB; share the "
        "subfolders separately")},
    {"a group holds at most %d items",
     N_("a group holds at most %d items; unpublish some, or share folders "
        "instead of single files")},
    {"a computer can offer at most %d items",
     N_("a computer can offer at most %d items at a tracker; share folders "
        "instead of single files, or 'forget' some")},
    {"the computers of a user can offer at most %d items",
     N_("your computers together can offer at most %d items at a tracker; "
        "share folders instead of single files, or 'forget' some")},
    {"the tracker's memory for announces is used up (max-swarm-memory, %d KiB)",
     N_("the tracker's memory for announces is used up (%d KiB); ask its "
        "operator to raise max-swarm-memory")},
    {"your quota on this tracker is used up",
     N_("your quota on this tracker is used up; unpublish something, or ask "
        "its operator")},
    {"your quota on this tracker is used up (%d items)",
     N_("your quota on this tracker is used up (%d items); unpublish "
        "something, or ask its operator")},
    {"your quota on this tracker is used up (%d KiB)",
     N_("your quota on this tracker is used up (%d KiB of manifests); "
        "unpublish something, or ask its operator")},
    {"the group's quota on this tracker is used up",
     N_("the group's quota on this tracker is used up; unpublish something, or "
        "ask its operator")},
    {"the group's quota on this tracker is used up (%d items)",
     N_("the group's quota on this tracker is used up (%d items); unpublish "
        "something, or ask its operator")},
    {"the group's quota on this tracker is used up (%d KiB)",
     N_("the group's quota on this tracker is used up (%d KiB of manifests); "
        "unpublish something, or ask its operator")},
    {"this tracker has no room for more files",
     N_("this tracker has no room for more files of yours (quota-total, "
        "items-total); unpublish something, or ask its operator")},
    {"no owner has said that this history counts",
     N_("no owner has settled on this history")},
    {"the two histories parted too long ago",
     N_("the two histories differ by too many changes; move the group to "
        "another tracker, or start a new one")},
    {"this is no card", N_("this is not a valid identity record")},
    {"this is no entry of a group's history",
     N_("this is not a valid entry of a group's history")},
    {"the card is for another password",
     N_("the identity record is for another password")},
    {"you have brought %d groups already",
     N_("an account can create at most %d groups at a tracker; let another "
        "member create this one")},
    {"a group has at most %d members",
     N_("a group has at most %d members; remove one first")},
    {"a group has at most %d open invitations",
     N_("a group has at most %d open invitations; take one back with "
        "'uninvite'")},
    {"you may not take %s out", N_("you may not remove %s")},
};

/* How long is what `said` has in place of the "%d" or "%s" at `at` in the
 * sentence? 0 when it is another sentence. */
static size_t length_of_blank(const char *said, const char *sentence, size_t at)
{
    const char *rest = sentence + at + 2;
    size_t all = strlen(said), length = all - at - strlen(rest);

    if (all <= at + strlen(rest) || strncmp(said, sentence, at) != 0 ||
        strcmp(said + at + length, rest) != 0) {
        return 0;
    }
    return sentence[at + 1] == 's' || strspn(said + at, "0123456789") == length
               ? length
               : 0;
}

/* Who reads these is new, and is told what to do. NULL for all others. */
static const char *about_invitation(const char *said, char *out, size_t size)
{
    static const char used[] = "this invitation was used at %lld";
    size_t at = strcspn(used, "%");
    /* Of one for several people, the tracker says
     * "this invitation was used at %lld by the last of %s; ask %s". */
    const char *places = strstr(said, " by the last of ");
    const char *inviter = strstr(said, "; ask ");
    struct moment when;

    if (strcmp(said, "this invitation is over") == 0) {
        return _("This invitation is no longer valid. Ask the friend who sent "
                 "it for a new one.");
    }
    if (strncmp(said, used, at) != 0) {
        return NULL;
    }
    if (places != NULL && inviter != NULL) {
        const unsigned long count =
            strtoul(places + strlen(" by the last of "), NULL, 10);

        snprintf(
            out, size,
            ngettext("Its %lu place is taken. Ask %s for a new invitation.",
                     "All %lu places are taken. Ask %s for a new "
                     "invitation.",
                     count),
            count, inviter + strlen("; ask "));
        return out;
    }
    when = moment_of(strtoll(said + at, NULL, 10), clock_wall());
    snprintf(out, size,
             _("This invitation was used on %s at %s. Was it not you? Tell the "
               "friend who sent it: that person can be removed, and you get "
               "a new one."),
             when.day, when.hour);
    return out;
}

/* The tracker does not say the numbers of these limits. NULL for all others. */
static const char *about_limit(const char *said, char *out, size_t size)
{
    if (strcmp(said, "the message is too long") == 0 ||
        strcmp(said, "the reason is too long") == 0) {
        snprintf(out, size,
                 _("the message is too long; shorten it to %d bytes"),
                 TRACKERTEXT_MESSAGE_MAX);
    } else if (strcmp(said, "too many requests are waiting") == 0) {
        snprintf(
            out, size,
            _("too many requests are waiting (a user may have %d, a group %d); "
              "withdraw one with 'leave', or ask for an invitation"),
            TRACKERTEXT_USER_REQUESTS, TRACKERTEXT_GROUP_REQUESTS);
    } else if (strcmp(said, "there are too many accounts") == 0) {
        snprintf(out, size,
                 _("a tracker has at most %d accounts; use another tracker"),
                 TRACKERTEXT_ACCOUNTS);
    } else if (strcmp(said,
                      "the group has the most entries that it can have") == 0) {
        snprintf(out, size,
                 _("the group's history is at or near its limit of %d changes; "
                   "start a new group"),
                 ROSTER_ENTRIES_MAX);
    } else {
        return NULL;
    }
    return out;
}

/* The translation of `means` if `said` is `sentence`, else NULL. */
static const char *translate(const char *said, const char *sentence,
                             const char *means, char *out, size_t size)
{
    const char *blank = strchr(sentence, '%');
    const char *text = _(means), *place = strchr(text, '%');
    size_t at, length;

    if (blank == NULL) {
        return strcmp(said, sentence) == 0 ? text : NULL;
    }
    at = (size_t)(blank - sentence);
    length = length_of_blank(said, sentence, at);
    if (length == 0 || place == NULL) {
        return NULL;
    }
    snprintf(out, size, "%.*s%.*s%s", (int)(place - text), text, (int)length,
             said + at, place + 2);
    return out;
}

const char *trackertext(const char *said, char *out, size_t size)
{
    const char *text;

    if (said == NULL) {
        return NULL;
    }
    text = about_invitation(said, out, size);
    if (text == NULL) {
        text = about_limit(said, out, size);
    }
    for (size_t i = 0;
         text == NULL && i < sizeof rewordings / sizeof rewordings[0]; i++) {
        text =
            translate(said, rewordings[i].said, rewordings[i].means, out, size);
    }
    for (size_t i = 0;
         text == NULL && i < sizeof sentences / sizeof sentences[0]; i++) {
        text = translate(said, sentences[i], sentences[i], out, size);
    }
    return text != NULL ? text : said;
}

bool trackertext_asks_upgrade(const char *said)
{
    return text_equal(said, asks_upgrade) || text_equal(said, _(asks_upgrade));
}
