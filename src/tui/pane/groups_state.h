/* SPDX-License-Identifier: MIT */
/* groups_state: what the groups view lists and what is chosen in it. */
#ifndef P2P_TUI_GROUPS_STATE_H
#define P2P_TUI_GROUPS_STATE_H

#include <stdbool.h>

#include "msgq/rows.h"
#include "tui/ui/tables.h"

enum groups_pane {
    GROUPS_ALL,
    GROUPS_REQUESTS,
    GROUPS_MEMBERS,
    GROUPS_HISTORY, /* these two only on large screens */
    GROUPS_ABOUT,
    GROUPS_PANES
};

struct groups_view {
    struct tables t;
    bool mine;           /* not all groups, only those I have to do with */
    const char *pending; /* id of the action that waits for a person, or NULL */
    /* Of a tracker on this computer: "host:port", and what others paste. */
    char *tracker, *address;
    bool seeks_other, seeks_managed; /* see groups_state_choose_other() */
    char *sought; /* see groups_state_choose_member(); or NULL */
};

struct groups_view *groups_state(const struct ui *ui);

/* The model has changed: rebuild the lists, keep what is chosen. */
void groups_state_update(struct ui *ui);

void groups_state_choose(struct ui *ui, const char *group);

/* Choose the first member other than the user; with `managed`, the first whom
 * the user may remove. */
void groups_state_choose_other(struct ui *ui, bool managed);

/* Choose `user` once the members are listed. Without such a member, choose the
 * first who could become an owner. */
void groups_state_choose_member(struct ui *ui, const char *user);

/* Whether advice may propose `m` as another owner. */
bool groups_state_could_own(const struct row_member *m);

/* What is chosen, NULL without any. */
const char *groups_state_name(const struct ui *ui);
const struct row_group *groups_state_group(const struct ui *ui);
const struct row_request *groups_state_request(const struct ui *ui);
const struct row_member *groups_state_member(const struct ui *ui);

/* What others paste to ask for the chosen group; NULL if it is hidden, or if
 * the user does not decide its requests. */
const char *groups_state_address(const struct ui *ui);

/* What I am in the chosen group; GROUP_NONE without one. */
enum group_role groups_state_role(const struct ui *ui);

/* A group where somebody waits: the chosen one first, then in the list's
 * order; NULL when nobody waits anywhere. */
const char *groups_state_wanted(const struct ui *ui);

#endif /* P2P_TUI_GROUPS_STATE_H */
