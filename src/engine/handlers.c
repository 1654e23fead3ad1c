/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/handlers.h"

#include <stdlib.h>

#include "engine/core/hook/download_hook.h"
#include "engine/core/session/session_dht.h"
#include "engine/core/state/core.h"
#include "engine/core/state/commit_wait.h"
#include "engine/core/state/task.h"
#include "engine/front/changes/additionscmd.h"
#include "engine/front/changes/backlog.h"
#include "engine/front/changes/changes.h"
#include "engine/front/changes/path_check.h"
#include "engine/front/command/accountcmd.h"
#include "engine/front/command/errand.h"
#include "engine/front/command/exportcmd.h"
#include "engine/front/command/fetches.h"
#include "engine/front/command/frontcmd.h"
#include "engine/front/command/groupcmd.h"
#include "engine/front/command/grouplist.h"
#include "engine/front/command/invitecmd.h"
#include "engine/front/command/itemcmd.h"
#include "engine/front/command/limitcmd.h"
#include "engine/front/command/lookcmd.h"
#include "engine/front/command/newscmd.h"
#include "engine/front/command/requestcmd.h"
#include "engine/front/command/torrentcmd.h"
#include "engine/front/command/trackercmd.h"
#include "engine/front/command/unpublish.h"
#include "engine/front/command/watch.h"
#include "engine/front/computer/sessioncmd.h"
#include "engine/front/copies/copylist.h"
#include "engine/front/copies/remove_command.h"
#include "engine/front/host/hostcmd.h"
#include "engine/front/host/hostfiles.h"
#include "engine/front/host/hostfiles.h"
#include "engine/front/recovery/rescue.h"
#include "engine/front/status/status.h"
#include "engine/front/version/versioncmd.h"
#include "engine/front/version/versionlocal.h"
#include "engine/front/version/versionlost.h"
#include "engine/front/web/weblinkcmd.h"
#include "engine/groupfinder.h"
#include "engine/operands.h"
#include "engine/sync/get/first_item.h"
#include "engine/sync/follow/follows.h"
#include "engine/sync/get/follow_command.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/mirror/mirrors.h"
#include "engine/sync/mirror/watches.h"
#include "engine/front/command/trashcmd.h"
#include "engine/front/copies/undo.h"
#include "engine/typedname.h"
#include "engine/upgrade/pre01_login.h"
#include "util/err.h"
#include "util/mem.h"
#include "util/text.h"

static void do_cancel(struct core *c, const struct command *command)
{
    const uint64_t request = (uint64_t)command->number;
    bool is_known;

    if (command->name != NULL) { /* the screen knows a fetch by its item */
        if (!fetches_pause(c, command)) {
            core_reply(c, command->request, 0, NULL);
        }
        return;
    }
    if (command_has(command, COMMAND_OPTION_PAUSE)) {
        local_copies_interrupt(c, request);
    }
    is_known = request != command->request && tasks_cancel(c, request);
    core_reply(c, command->request, is_known ? 0 : P2P_ENOENT, NULL);
}

static void do_link(struct core *c, const struct command *command)
{
    if (!command_has(command, COMMAND_OPTION_LOCAL)) {
        (void)limitcmd_warn_of_pause(c, command, SPEED_UP);
    }
    weblinkcmd_make(c, command);
}

static void do_my_groups(struct core *c, const struct command *command)
{
    if (command->name_as_path != NULL) {
        groupfinder_run(c, command);
    } else {
        grouplist_groups(c, command);
    }
}

static void do_setting(struct core *c, const struct command *command)
{
    weblinkcmd_setting(c, command);
    if (text_equal(command->name, "download.command")) {
        download_hook_set_program(c, command->text);
    }
    status_setting(c, command);
    mirrors_setting(c->mirrors, command);
    hostfiles_setting(c, command->name, command->text);
    frontcmd_setting(c, command);
}

static void do_wait(struct core *c, const struct command *command)
{
    if (command_has(command, COMMAND_OPTION_LOCAL)) {
        download_hook_wait(c, command);
    } else {
        backlog_wait(c, command);
    }
}

static void do_watch(struct core *c, const struct command *command)
{
    const bool is_first = !core_is_of_screen(c, command->request) ||
                          (command->number & COMMAND_WATCH_ANEW) != 0;

    watch_command(c, command);
    if (is_first) {
        status_greet(c);
    }
}

/* What a command needs while it waits: bits of enum task_need (task.h). */
enum {
    NEEDS_ENGINE = TASK_ENGINE, /* it works without a login, or changes that */
    NEEDS_LOGIN = TASK_LOGIN, /* it changes something, also if its shell goes */
    NEEDS_ASKER = TASK_LOGIN | TASK_FRONT, /* only its answer is of use */
    NEEDS_ITEM = NEEDS_ASKER | TASK_GROUP | TASK_ITEM | TASK_FILES,
};

static const struct command_row {
    void (*run)(struct core *c, const struct command *command);
    unsigned needs;
    unsigned traits; /* bits of enum command_trait (typedname.h) */
} handlers[COMMAND_KIND_COUNT] = {
    [COMMAND_CREATE_USER] = {accountcmd_create, NEEDS_ENGINE},
    [COMMAND_MAKE_PASSWORD] = {accountcmd_make_password, NEEDS_ENGINE},
    [COMMAND_NOTE] = {hostcmd_note, NEEDS_ENGINE},
    [COMMAND_SESSIONS] = {sessioncmd_list, NEEDS_ASKER},
    [COMMAND_REVOKE] = {sessioncmd_revoke, NEEDS_LOGIN},
    [COMMAND_LOGIN] = {pre01_login_run, NEEDS_ENGINE},
    [COMMAND_LOGOUT] = {accountcmd_logout, NEEDS_ENGINE},
    [COMMAND_WHOAMI] = {accountcmd_whoami, TASK_FRONT},
    [COMMAND_PASSWD] = {accountcmd_passwd, NEEDS_ENGINE},
    [COMMAND_CREATE_GROUP] = {groupcmd_create, NEEDS_LOGIN, TRAIT_NEW_GROUP},
    [COMMAND_JOIN_GROUP] = {requestcmd_join, NEEDS_LOGIN, TRAIT_NEW_GROUP},
    [COMMAND_LEAVE_GROUP] = {hostcmd_leave, NEEDS_LOGIN},
    [COMMAND_DELETE_GROUP] = {groupcmd_delete, NEEDS_LOGIN},
    [COMMAND_TRANSFER_GROUP] = {hostcmd_transfer, NEEDS_LOGIN},
    [COMMAND_SET_ROLE] = {groupcmd_set_role, NEEDS_LOGIN},
    [COMMAND_REMOVE_MEMBER] = {groupcmd_remove_member, NEEDS_LOGIN},
    [COMMAND_LIST_GROUPS] = {grouplist_groups, NEEDS_ASKER},
    [COMMAND_LIST_MY_GROUPS] = {do_my_groups, NEEDS_ASKER, TRAIT_NO_ITEM},
    [COMMAND_LIST_REQUESTS] = {grouplist_requests, NEEDS_ASKER},
    [COMMAND_ACCEPT_REQUEST] = {requestcmd_accept, NEEDS_LOGIN},
    [COMMAND_REJECT_REQUEST] = {requestcmd_reject, NEEDS_LOGIN},
    [COMMAND_NEWS] = {newscmd_run, NEEDS_ASKER},
    [COMMAND_SEEN] = {newscmd_run, NEEDS_LOGIN},
    [COMMAND_SEARCH] = {newscmd_run, NEEDS_ASKER},
    [COMMAND_LATELY] = {newscmd_run, NEEDS_ASKER},
    [COMMAND_TRAFFIC] = {newscmd_traffic, NEEDS_ENGINE},
    [COMMAND_PIECES] = {itemcmd_pieces, NEEDS_ENGINE, TRAIT_MAIN_ONLY},
    [COMMAND_MEMBERS] = {grouplist_members, NEEDS_ASKER},
    [COMMAND_NUMBERS] = {requestcmd_numbers, NEEDS_ASKER},
    [COMMAND_COMPARE] = {requestcmd_compare, NEEDS_LOGIN},
    [COMMAND_HISTORY] = {groupcmd_history, NEEDS_ASKER},
    [COMMAND_ASK_MEMBERS] = {rescue_ask_members, NEEDS_ASKER},
    [COMMAND_MOVE_GROUP] = {hostcmd_move, NEEDS_LOGIN},
    [COMMAND_SETTLE] = {groupcmd_settle, NEEDS_LOGIN},
    [COMMAND_INVITE] = {hostcmd_invite, NEEDS_ASKER},
    [COMMAND_INVITES] = {invitecmd_list, NEEDS_ASKER},
    [COMMAND_UNINVITE] = {invitecmd_end, NEEDS_LOGIN},
    [COMMAND_INVITATION] = {invitecmd_follow, TASK_FRONT},
    [COMMAND_JOIN] = {invitecmd_follow, NEEDS_ENGINE},
    [COMMAND_LIST_FILES] = {changes_list_files, NEEDS_ASKER},
    [COMMAND_UPLOAD_FILE] = {path_check_run, NEEDS_LOGIN | TASK_GROUP,
                             TRAIT_OWN_PATH},
    [COMMAND_SHARE_ADDED] = {additionscmd_share, NEEDS_LOGIN, TRAIT_MAIN_ONLY},
    [COMMAND_TAKE_ADDED] = {additionscmd_take, NEEDS_ITEM,
                            TRAIT_MAIN_ONLY | TRAIT_DOWNLOADS},
    [COMMAND_UNWATCH] = {watches_unwatch, NEEDS_ENGINE},
    [COMMAND_CHANGES] = {changes_command, TASK_FRONT,
                         TRAIT_MAIN_ONLY | TRAIT_VERSIONS},
    [COMMAND_VERSIONS] = {versioncmd_run, NEEDS_ITEM},
    [COMMAND_REVERT] = {versioncmd_run, NEEDS_ITEM | TASK_VERSION,
                        TRAIT_MAIN_ONLY | TRAIT_DOWNLOADS},
    [COMMAND_LOST_FOLDERS] = {versionlost_run, NEEDS_ASKER},
    [COMMAND_DOWNLOAD_FILE] = {first_item_get, NEEDS_LOGIN,
                               TRAIT_VERSIONS | TRAIT_AWAITS_DISK |
                                   TRAIT_DOWNLOADS},
    [COMMAND_CONTENTS] = {lookcmd_run, NEEDS_ITEM,
                          TRAIT_FINDS_GROUP | TRAIT_LOOKS | TRAIT_VERSIONS},
    [COMMAND_LOOK] = {lookcmd_run, NEEDS_ITEM, TRAIT_LOOKS},
    [COMMAND_OPEN] = {lookcmd_run, NEEDS_ITEM,
                      TRAIT_MAIN_ONLY | TRAIT_NEEDS_FILES | TRAIT_DOWNLOADS},
    [COMMAND_SEQUENTIAL] = {itemcmd_sequential, NEEDS_ENGINE, TRAIT_MAIN_ONLY},
    [COMMAND_SHOW_DOWNLOADS] = {itemcmd_show_downloads, TASK_FRONT},
    [COMMAND_LIST] = {itemcmd_list, TASK_FRONT},
    [COMMAND_INFO] = {itemcmd_info, NEEDS_ENGINE, TRAIT_LOOKS},
    [COMMAND_PEERS] = {itemcmd_peers, TASK_FRONT},
    [COMMAND_LOCATE] = {itemcmd_locate, NEEDS_ASKER},
    [COMMAND_COPIES] = {copylist_run, NEEDS_ASKER, TRAIT_FINDS_GROUP},
    [COMMAND_WAIT] = {do_wait, NEEDS_ASKER, TRAIT_UPLOADS},
    [COMMAND_PAUSE] = {itemcmd_pause, NEEDS_ENGINE,
                       TRAIT_MAIN_ONLY | TRAIT_SWITCH},
    [COMMAND_RESUME] = {itemcmd_resume, NEEDS_ENGINE,
                        TRAIT_MAIN_ONLY | TRAIT_NEEDS_FILES | TRAIT_DOWNLOADS |
                            TRAIT_SWITCH},
    [COMMAND_VERIFY] = {itemcmd_verify, NEEDS_ITEM, TRAIT_NEEDS_FILES},
    [COMMAND_SERVE] = {path_check_run, NEEDS_LOGIN,
                       TRAIT_OWN_PATH | TRAIT_AWAITS_DISK},
    [COMMAND_UNSERVE] = {mirrors_end_command, NEEDS_ENGINE, TRAIT_MUST_SAVE},
    [COMMAND_FOLLOW] = {follow_command_run, NEEDS_LOGIN,
                        TRAIT_MAIN_ONLY | TRAIT_DOWNLOADS},
    [COMMAND_UNFOLLOW] = {follows_unfollow, NEEDS_ENGINE},
    [COMMAND_FOLLOWS] = {follows_list, NEEDS_ENGINE},
    [COMMAND_LINK] = {do_link, NEEDS_ASKER},
    [COMMAND_LINKS] = {weblinkcmd_list, NEEDS_ENGINE},
    [COMMAND_UNLINK] = {weblinkcmd_end, NEEDS_ENGINE},
    [COMMAND_STOP_SHARE] = {itemcmd_stop_share, NEEDS_ENGINE, TRAIT_MAIN_ONLY},
    [COMMAND_UNPUBLISH] = {unpublish_run, NEEDS_LOGIN, TRAIT_EXACT_NAME},
    [COMMAND_REMOVE] = {remove_command_run, NEEDS_ENGINE,
                        TRAIT_EXACT_NAME | TRAIT_ENDS_FETCH},
    [COMMAND_UNDO] = {undo_command, NEEDS_ENGINE, TRAIT_MUST_SAVE},
    [COMMAND_TRASH] = {trashcmd_run, NEEDS_ENGINE},
    [COMMAND_RESTORE] = {trashcmd_run, NEEDS_ENGINE, TRAIT_TEXT_PATH},
    [COMMAND_FORGET] = {itemcmd_forget, NEEDS_ENGINE,
                        TRAIT_UNOPENED | TRAIT_ENDS_FETCH | TRAIT_MUST_SAVE},
    [COMMAND_CLEAR] = {itemcmd_clear, NEEDS_ENGINE},
    [COMMAND_ANNOUNCE] = {itemcmd_announce, NEEDS_ENGINE},
    [COMMAND_DROP_PEER] = {itemcmd_drop_peer, NEEDS_ENGINE},
    /* `ls` on a terminal sends this too, to find a pause. */
    [COMMAND_LIMITS] = {limitcmd_list, NEEDS_ENGINE, TRAIT_UPLOADS},
    [COMMAND_LIMIT_DOWN] = {limitcmd_set, NEEDS_ENGINE},
    [COMMAND_LIMIT_UP] = {limitcmd_set, NEEDS_ENGINE},
    [COMMAND_PRIORITY] = {limitcmd_set, NEEDS_ENGINE},
    [COMMAND_QUEUE] = {limitcmd_queue, NEEDS_ENGINE, TRAIT_MAIN_ONLY},
    [COMMAND_WHY] = {limitcmd_why, NEEDS_ENGINE, TRAIT_MAIN_ONLY | TRAIT_LOOKS},
    [COMMAND_EXPORT_MEMBER] = {exportcmd_member, NEEDS_LOGIN},
    [COMMAND_EXPORT] = {torrentcmd_export, NEEDS_LOGIN},
    [COMMAND_IMPORT] = {torrentcmd_import, NEEDS_LOGIN | TASK_ITEM,
                        TRAIT_TEXT_PATH},
    [COMMAND_TRACKERS] = {trackercmd_list, TASK_FRONT},
    [COMMAND_TRACKER_ADD] = {trackercmd_add, NEEDS_ENGINE},
    [COMMAND_TRACKER_FORGET] = {trackercmd_forget, NEEDS_ENGINE},
    [COMMAND_TRACKER_USE] = {trackercmd_use, NEEDS_ENGINE},
    [COMMAND_TRACKER_RETRY] = {trackercmd_retry, NEEDS_ENGINE},
    [COMMAND_TRACKER_CERT] = {trackercmd_cert, TASK_FRONT},
    [COMMAND_WATCH_TRACKERS] = {trackercmd_watch, NEEDS_ENGINE},
    [COMMAND_HOST] = {hostcmd_show, TASK_FRONT},
    [COMMAND_HOST_START] = {hostcmd_start, NEEDS_ENGINE},
    [COMMAND_HOST_ASK] = {hostcmd_ask, NEEDS_ASKER},
    [COMMAND_HOST_FOR] = {hostcmd_host_for, NEEDS_ENGINE},
    [COMMAND_HOST_STOP] = {hostcmd_stop, NEEDS_ENGINE},
    [COMMAND_HOST_RELAY] = {hostcmd_relay, NEEDS_ENGINE},
    [COMMAND_HOST_RENAME] = {hostcmd_rename, NEEDS_ENGINE},
    [COMMAND_HOST_BACKUP] = {hostcmd_backup, NEEDS_ENGINE},
    [COMMAND_CANCEL] = {do_cancel, NEEDS_ENGINE},
    [COMMAND_STATUS] = {status_run, TASK_FRONT},
    [COMMAND_DISMISS] = {status_dismiss, NEEDS_ENGINE},
    [COMMAND_WATCH] = {do_watch, NEEDS_ENGINE, TRAIT_NO_ITEM},
    [COMMAND_ACK] = {watch_ack, NEEDS_ENGINE},
    [COMMAND_ATTACH] = {frontcmd_attach, TASK_FRONT},
    [COMMAND_DETACH] = {frontcmd_detach, NEEDS_ENGINE},
    [COMMAND_SETTING] = {do_setting, NEEDS_ENGINE, TRAIT_NO_ITEM},
};

static bool has_trait(const struct command *command, enum command_trait trait)
{
    return (handlers[command->kind].traits & trait) != 0;
}

/* With --version or --local a command works on an item's history, as `versions`
 * does, and publishes nothing. */
static const struct command_row *row_of(const struct command *command)
{
    if (versionlocal_is_asked(command) ||
        (command->version != NULL && has_trait(command, TRAIT_VERSIONS))) {
        return &handlers[COMMAND_VERSIONS];
    }
    return &handlers[command->kind];
}

static void run_respelled(struct core *c, const struct command *command)
{
    follows_note_command(c, command);
    if (has_trait(command, TRAIT_SWITCH) &&
        command_has(command, COMMAND_OPTION_ALL)) {
        limitcmd_switch(c, command, hostfiles_follow_pause);
        return;
    }
    if (has_trait(command, TRAIT_DOWNLOADS)) {
        (void)limitcmd_warn_of_pause(c, command, SPEED_DOWN);
    } else if (has_trait(command, TRAIT_UPLOADS)) {
        (void)limitcmd_warn_of_pause(c, command, SPEED_UP);
    }
    if (command->kind == COMMAND_STOP_SHARE) {
        itemcmd_note_stop(c, command);
    }
    if (has_trait(command, TRAIT_ENDS_FETCH) && command->name != NULL &&
        fetches_remove(c, command)) {
        core_reply(c, command->request, 0, NULL);
    } else if (!local_copies_run_command(c, command)) {
        row_of(command)->run(c, command);
    }
}

static void run_handler(struct core *c, const struct command *command)
{
    operands_resolve(c, command, handlers[command->kind].traits, run_respelled);
}

static void dispatch(struct core *c, struct command respelled)
{
    const bool is_new = has_trait(&respelled, TRAIT_NEW_GROUP);
    struct err e = {0};

    respelled.group = typedname_group(c, respelled.group, !is_new, &e);
    if (e.code != 0) {
        core_reply(c, respelled.request, e.code, e.text);
    } else {
        errand_dispatch(c, &respelled, run_handler);
    }
    free(respelled.group);
}

/* The directory is chosen now: who asked may have left when the file is found.
 */
static void download_here(struct core *c, struct command placed)
{
    placed.path = mem_printf("%s/", core_download_dir(c, placed.request));
    placed.options |= COMMAND_OPTION_USUAL_PLACE;
    dispatch(c, placed);
    free(placed.path);
}

void handlers_run(struct core *c, const struct command *command)
{
    if (has_trait(command, TRAIT_MUST_SAVE)) {
        commit_wait_require(c, command->request);
    }
    tasks_admit(c, command->request, row_of(command)->needs);
    if (c->session != NULL && (row_of(command)->needs & TASK_LOGIN) != 0) {
        session_dht_hurry(c->session, false);
    }
    if (command->kind == COMMAND_DOWNLOAD_FILE && command->path == NULL) {
        download_here(c, *command);
    } else if (row_of(command)->run != NULL) {
        dispatch(c, *command);
    } else {
        core_reply(c, command->request, P2P_ENOTSUP, NULL);
    }
}
