/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/form/form_remedy.h"

#include <string.h>
#include <sys/stat.h>

#include "msgq/event.h"
#include "tui/form/form.h"
#include "tui/form/form_turn.h"
#include "tui/form/sharing.h"
#include "tui/setting/pathname.h"
#include "tui/ui/ui.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

/* ---- Sharing ------------------------------------------------------------ */

void remedy_share(struct ui *ui, const char *path, const struct command *c)
{
    struct sharing_item *item;
    struct stat st = {0};

    (void)stat(path, &st); /* the engine tells what is wrong with it */
    item = sharing_add(ui, path, c->group, c->number,
                       S_ISREG(st.st_mode) ? (uint64_t)st.st_size : 0,
                       S_ISDIR(st.st_mode));
    item->options = c->options;
    item->as = mem_strdup(c->as);
    sharing_start(ui);
    form_hashing(ui);
}

static void share_again(struct ui *ui, const struct command *c)
{
    const struct row_transfer *t =
        model_transfer(&ui->model, c->group, c->name);

    if (c->kind == COMMAND_UPLOAD_FILE) {
        remedy_share(ui, c->path, c);
    } else if (t != NULL && t->path != NULL) {
        remedy_share(ui, t->path, &(struct command){.group = t->group});
    }
}

static void share_another(struct ui *ui, const struct command *c)
{
    form_share(ui, c->group);
}

static const char *item_name(const struct command *c)
{
    return c->as != NULL ? c->as : pathname_base(c->path);
}

static bool on_name(struct ui *ui, struct dialog *d, int button)
{
    struct command *c = d->data;
    const char *name = dialog_text(d, "name");

    if (button != FORM_SEND) {
        return true;
    }
    if (name[0] == '\0' || strchr(name, '/') != NULL) {
        dialog_set_problem(d, _("Type a name without a slash."));
        return false;
    }
    mem_set_string(&c->as, name);
    remedy_share(ui, c->path, c);
    return true;
}

static void share_as(struct ui *ui, const struct command *c)
{
    struct dialog *d = dialog_new(_("Share under another name"), c->group);

    dialog_set_data(d, command_copy(c), command_drop);
    dialog_add_blank(d);
    dialog_add_field(d, "name", _("New name"), item_name(c), 0);
    dialog_add_blank(d);
    dialog_add_text(
        d, _("The group sees this name. On your disk it keeps its own."));
    dialog_add_button(d, FORM_SEND, _("Share"), 0);
    dialog_add_button(d, FORM_CLOSE, _("Cancel"), 0);
    d->on_button = on_name;
    ui_open(ui, d);
}

static void unpublish_namesake(struct ui *ui, const struct command *c)
{
    struct command *other = command_new(COMMAND_UNPUBLISH, 0);

    other->group = mem_strdup(c->group);
    other->name = mem_strdup(item_name(c));
    form_remove(ui, &other, 1);
}

/* ---- Other commands ----------------------------------------------------- */

static void want(struct ui *ui, enum command_kind kind, const char *group)
{
    command_free(ui->wants_command);
    ui->wants_command = command_new(kind, 0);
    ui->wants_command->group = mem_strdup(group);
}

static void open_form(struct ui *ui, const struct command *c)
{
    command_free(ui->wants_command);
    ui->wants_command = command_copy(c);
}

static void try_again(struct ui *ui, const struct command *c)
{
    ui_send(ui, command_copy(c), NULL);
}

static void adopt_place(struct ui *ui, const struct command *refused)
{
    struct command *c = command_copy(refused);

    c->options |= COMMAND_OPTION_ADOPT;
    ui_send(ui, c, NULL);
}

static void ask_to_join(struct ui *ui, const struct command *c)
{
    want(ui, COMMAND_JOIN_GROUP, c->group);
}

static void show_request(struct ui *ui, const struct command *c)
{
    want(ui, COMMAND_NUMBERS, c->group);
}

static void show_members(struct ui *ui, const struct command *c)
{
    want(ui, COMMAND_MEMBERS, c->group);
}

static void show_list(struct ui *ui, const struct command *c)
{
    want(ui,
         model_group(&ui->model, c->group) == NULL ? COMMAND_LIST_GROUPS
         : c->user != NULL                         ? COMMAND_MEMBERS
                                                   : COMMAND_LIST_FILES,
         c->group);
}

static void log_in(struct ui *ui, const struct command *c)
{
    want(ui, COMMAND_LOGIN, NULL);
    if (c->kind == COMMAND_CREATE_USER) { /* other commands name other people */
        ui->wants_command->user = mem_strdup(c->user);
    }
}

static void show_trackers(struct ui *ui, const struct command *c)
{
    (void)c;
    ui->show(ui, VIEW_CLUSTER);
}

static void show_usage(struct ui *ui, const struct command *c)
{
    (void)c;
    ui->wants_help = HELP_COMMON;
}

/* ---- Which of them ------------------------------------------------------ */

static const struct remedy again = {N_("Try again"), try_again},
                           reshare = {N_("Share again"), share_again},
                           repair = {N_("Restore"), form_repair},
                           adopt = {N_("Adopt"), adopt_place},
                           take = {N_("Update"), form_turn_take},
                           undo = {N_("Replace"), form_turn_replace},
                           other_file = {N_("Another file"), share_another},
                           renamed = {N_("Another name"), share_as},
                           unpublish = {N_("Unpublish the other"),
                                        unpublish_namesake},
                           other_name = {N_("Another name"), open_form},
                           other_place = {N_("Another folder"),
                                          form_download_elsewhere},
                           join = {N_("Ask to join"), ask_to_join},
                           request = {N_("Show my request"), show_request},
                           members = {N_("Show members"), show_members},
                           list = {N_("Show the list"), show_list},
                           login = {N_("Log in"), log_in},
                           trackers = {N_("Show trackers"), show_trackers},
                           usage = {N_("Show commands"), show_usage};

struct remedies {
    const struct remedy *first, *second; /* NULL allowed */
};

static struct remedies for_role(const struct ui *ui, const struct command *c)
{
    const struct row_group *g = model_group(&ui->model, c->group);

    if (g != NULL && g->role >= GROUP_PENDING && g->role != GROUP_REJECTED) {
        return (struct remedies){g->role == GROUP_PENDING ? &request : &members,
                                 NULL};
    }
    return (struct remedies){
        c->group != NULL && c->kind != COMMAND_JOIN_GROUP ? &join : NULL, NULL};
}

static struct remedies for_name(const struct ui *ui, const struct command *c)
{
    switch (c->kind) {
    case COMMAND_CREATE_GROUP:
        return (struct remedies){&other_name, for_role(ui, c).first};
    case COMMAND_CREATE_USER:
        return (struct remedies){&other_name, &login};
    case COMMAND_EXPORT:
    case COMMAND_EXPORT_MEMBER:
        return (struct remedies){&other_name, NULL};
    case COMMAND_JOIN_GROUP:
        return for_role(ui, c);
    default:
        return (struct remedies){NULL, NULL};
    }
}

static struct remedies for_share(const struct ui *ui, const struct command *c,
                                 const struct event *e)
{
    const char *name = item_name(c);

    if (e->code == P2P_EEXIST && form_turn_find(ui, c) != NULL) {
        return (struct remedies){&take, &undo};
    }
    if (text_equal(rows_value(&e->rows, "remedy"), "other_name")) {
        return (struct remedies){
            &renamed,
            form_may_unpublish(ui, c->group, name) ? &unpublish : NULL};
    }
    return (struct remedies){&reshare, &other_file};
}

static struct remedies for_code(const struct ui *ui, const struct command *c,
                                int code)
{
    const struct row_transfer *t =
        model_transfer(&ui->model, c->group, c->name);

    switch (code) {
    case P2P_EEXIST:
        return for_name(ui, c);
    case P2P_ENOENT:
        return (struct remedies){c->group != NULL ? &list : NULL, NULL};
    case P2P_EVERIFY:
        return (struct remedies){t != NULL && t->has_decayed   ? &repair
                                 : t != NULL && t->is_original ? &reshare
                                 : c->kind == COMMAND_VERIFY   ? &repair
                                                               : NULL,
                                 NULL};
    case P2P_ENOTRACKER:
    case P2P_ECONNECT:
    case P2P_ECLOSED:
    case P2P_ETIMEDOUT:
    case P2P_ENOMAJORITY:
        return (struct remedies){&again, &trackers};
    case P2P_EPIN:
        return (struct remedies){&trackers, NULL};
    case P2P_EBUSY:
    case P2P_EAGAIN:
    case P2P_ENOSPC:
    case P2P_EDQUOT:
    case P2P_EIO:
        return (struct remedies){&again, NULL};
    case P2P_EUSAGE:
        return (struct remedies){&usage, NULL};
    default:
        return (struct remedies){NULL, NULL};
    }
}

static bool is_about_place(int code)
{
    return code == P2P_EEXIST || code == P2P_ENOSPC || code == P2P_EDQUOT ||
           code == P2P_EROFS || code == P2P_EIO;
}

bool remedy_can_adopt(const struct event *e)
{
    return e->code == P2P_EOCCUPIED ||
           rows_value(&e->rows, "adoptable") != NULL;
}

static struct remedies choose(const struct ui *ui, const struct command *c,
                              const struct event *e)
{
    const struct row_group *g = model_group(&ui->model, c->group);
    bool is_member = g != NULL && g->role >= GROUP_READER;
    bool downloads = c->kind == COMMAND_DOWNLOAD_FILE;

    if (e->code == P2P_ENOTLOGIN || e->code == P2P_EAUTH) {
        return (struct remedies){&login, NULL};
    }
    if (remedy_can_adopt(e)) {
        return (struct remedies){downloads ? &other_place : &again, &adopt};
    }
    /* For a member the same code may come from the disk. */
    if (downloads &&
        (is_about_place(e->code) || (e->code == P2P_EACCES && is_member))) {
        return (struct remedies){&other_place, &again};
    }
    if (c->kind == COMMAND_UPLOAD_FILE && c->path != NULL &&
        (e->code != P2P_EACCES || (is_member && g->role != GROUP_READER))) {
        return for_share(ui, c, e);
    }
    return e->code == P2P_EACCES ? for_role(ui, c) : for_code(ui, c, e->code);
}

bool remedy_repeats(const struct remedy *r, const struct command *refused)
{
    return r == &again ||
           (r == &reshare && refused->kind == COMMAND_UPLOAD_FILE);
}

size_t remedy_find(const struct ui *ui, const struct command *refused,
                   const struct event *e, const struct remedy *out[REMEDY_MAX])
{
    struct remedies p = choose(ui, refused, e);

    out[0] = p.first;
    out[1] = p.second;
    return p.first == NULL ? 0 : p.second == NULL ? 1 : 2;
}
