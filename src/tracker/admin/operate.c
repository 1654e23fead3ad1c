/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/admin/operate.h"

#include <errno.h>
#include <inttypes.h>
#include <jansson.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <sys/un.h>
#include <unistd.h>

#include "util/err.h"
#include "util/fd.h"
#include "util/mem.h"
#include "util/package.h"
#include "util/text.h"
#include "util/units.h"
#include "wire/jsonrpc.h"
#include "wire/protocol.h"

enum { ANSWER_WAIT = 60 /* seconds; a slow disk may take some */ };

/* What follows the name of a command, and the table that it prints. */
static const struct operate_order {
    const char *name;
    const char *method;
    const char *usage;
    const char *subject; /* parameter for the first argument; NULL: none */
    bool has_quota;
    const char *rows; /* list or text in the result, or NULL */
} orders[] = {
    {"list-accounts", "operator.accounts", "", NULL, false, "accounts"},
    {"list-groups", "operator.groups", "", NULL, false, "groups"},
    {"lock-account", "operator.lock_account", " USER", "user", false, NULL},
    {"unlock-account", "operator.unlock_account", " USER", "user", false, NULL},
    {"delete-account", "operator.delete_account", " USER", "user", false, NULL},
    {"delete-group", "operator.delete_group", " GROUP", "group", false, NULL},
    {"set-account-quota", "operator.set_quota", " USER SIZE ITEMS", "user",
     true, NULL},
    {"set-group-quota", "operator.set_quota", " GROUP SIZE ITEMS", "group",
     true, "note"},
    {"state-hash", "operator.state_hash", "", NULL, false, "hash"},
    {"add-member", "operator.add_member", " HOST:PORT", "address", false,
     "line"},
    {"remove-member", "operator.remove_member", " HOST:PORT", "address", false,
     NULL},
    {"promote", "operator.promote", " [--yes]", NULL, false, NULL},
};

static const struct operate_order *order_named(const char *name)
{
    size_t i;

    for (i = 0; i < sizeof(orders) / sizeof(orders[0]); i++) {
        if (strcmp(orders[i].name, name) == 0) {
            return &orders[i];
        }
    }
    return NULL;
}

bool operate_knows(const char *name)
{
    return order_named(name) != NULL;
}

void operate_help(FILE *out)
{
    size_t i;

    for (i = 0; i < sizeof(orders) / sizeof(orders[0]); i++) {
        fprintf(out, "  %s%s\n", orders[i].name, orders[i].usage);
    }
}

char *operate_path(const char *data_dir)
{
    return mem_printf("%s/control", data_dir);
}

/* ---- The question ------------------------------------------------------- */

/* "default" is 0 for the tracker. */
static int put_quota(json_t *params, const char *name, const char *text,
                     struct err *e)
{
    uint64_t value = 0;

    if (strcmp(text, "default") != 0 && (units_parse_size(text, &value) < 0 ||
                                         value == 0 || value > INT64_MAX)) {
        return err_set(e, P2P_EINVAL, "'%s' is not a size or number, nor %s",
                       text, "default");
    }
    json_object_set_new(params, name, json_integer((json_int_t)value));
    return 0;
}

static int make_params(const struct operate_order *o, char *const *words,
                       int count, json_t *params, struct err *e)
{
    int expected = 1 + (o->subject != NULL) + 2 * o->has_quota;
    int rv = 0;

    if (count != expected) {
        return err_set(e, P2P_EINVAL, "usage: p2p-tracker %s%s", o->name,
                       o->usage);
    }
    if (o->subject != NULL &&
        json_object_set_new(params, o->subject, json_string(words[1])) < 0) {
        return err_set(e, P2P_EINVAL, "the name is not valid");
    }
    if (o->has_quota) {
        rv = put_quota(params, "bytes", words[2], e);
        if (rv == 0) {
            rv = put_quota(params, "items", words[3], e);
        }
    }
    return rv;
}

/* ---- The connection ----------------------------------------------------- */

static int dial(const char *data_dir, struct err *e)
{
    static const struct timeval wait = {ANSWER_WAIT, 0};
    struct sockaddr_un at = {.sun_family = AF_UNIX};
    char *path = operate_path(data_dir);
    size_t length = strlen(path);
    int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);

    if (fd >= 0 && length < sizeof(at.sun_path)) {
        memcpy(at.sun_path, path, length);
        setsockopt(fd, SOL_SOCKET, SO_RCVTIMEO, &wait, sizeof(wait));
        setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &wait, sizeof(wait));
        if (connect(fd, (struct sockaddr *)&at, sizeof(at)) == 0) {
            free(path);
            return fd;
        }
    }
    if (errno == EACCES) {
        err_set(e, P2P_ECONNECT, "%s belongs to somebody else", path);
    } else {
        err_set(e, P2P_ECONNECT,
                "no tracker runs on %s; start it, then try again", data_dir);
    }
    fd_close(fd);
    free(path);
    return P2P_ECONNECT;
}

static int ask(int fd, const char *method, json_t *params, json_t **out,
               struct err *e)
{
    json_t *answer = NULL;
    size_t length;
    char *line = jsonrpc_write_request(1, method, json_incref(params), &length);
    ssize_t sent = send(fd, line, length, MSG_NOSIGNAL);
    FILE *in;

    free(line);
    if (sent != (ssize_t)length) {
        return err_set_errno(e, errno, "the tracker does not listen");
    }
    in = fdopen(dup(fd), "r");
    if (in != NULL) {
        answer = json_loadf(in, JSON_DISABLE_EOF_CHECK, NULL);
        fclose(in);
    }
    if (answer == NULL) {
        return err_set(e, P2P_ETIMEDOUT, "the tracker did not answer");
    }
    *out = answer;
    return 0;
}

/* Of the tracker that runs, compared with this program. */
static int compare_version(int fd)
{
    json_t *answer = NULL;
    int order = 0;

    if (ask(fd, "server.hello", NULL, &answer, NULL) == 0) {
        order = package_compare_version(json_string_value(
            json_object_get(json_object_get(answer, "result"), "version")));
    }
    json_decref(answer);
    return order;
}

static int check_refusal(int fd, const json_t *answer, struct err *e)
{
    const json_t *error = json_object_get(answer, "error");
    const char *said = json_string_value(json_object_get(error, "message"));
    char *text;

    if (error == NULL) {
        return 0;
    }
    if (protocol_is_mismatch(said)) {
        return err_set(e, P2P_ENOTSUP,
                       compare_version(fd) > 0
                           ? "this p2p-tracker (version %s) is too old for the "
                             "tracker that runs; upgrade this program"
                           : "the tracker that runs is too old for this "
                             "command; to upgrade it, restart it with this "
                             "p2p-tracker (version %s)",
                       PACKAGE_VERSION);
    }
    text = text_safe_string(said != NULL ? said : "refused");
    err_set(e, P2P_EACCES, "%s", text);
    free(text);
    return P2P_EACCES;
}

int operate_ask(const char *data_dir, const char *method, json_t **out,
                struct err *e)
{
    int fd = dial(data_dir, e);
    int rv = fd < 0 ? fd : ask(fd, method, NULL, out, e);

    if (rv == 0) {
        rv = check_refusal(fd, *out, e);
    }
    fd_close(fd);
    return rv;
}

/* Long lists come in pages; they are put together in the first answer. */
static int ask_for_all(int fd, const struct operate_order *o, json_t *params,
                       json_t **out, struct err *e)
{
    json_t *all = NULL;
    int rv;

    do {
        json_t *answer = NULL;
        json_t *result;
        json_t *next;

        rv = ask(fd, o->method, params, &answer, e);
        if (rv < 0) {
            break;
        }
        result = json_object_get(answer, "result");
        next = json_object_get(result, "next");
        json_object_set(params, "from", next);
        if (all == NULL || json_object_get(answer, "error") != NULL) {
            json_decref(all);
            all = json_incref(answer);
        } else {
            json_array_extend(
                json_object_get(json_object_get(all, "result"), o->rows),
                json_object_get(result, o->rows));
        }
        rv = next != NULL;
        json_decref(answer);
    } while (rv > 0);
    *out = all;
    return rv;
}

/* ---- The answer --------------------------------------------------------- */

static int compare_rows(const void *a, const void *b)
{
    const char *first = json_string_value(
        json_object_iter_value(json_object_iter(*(json_t *const *)a)));
    const char *second = json_string_value(
        json_object_iter_value(json_object_iter(*(json_t *const *)b)));

    return strcmp(first == NULL ? "" : first, second == NULL ? "" : second);
}

static int64_t number(const json_t *row, const char *name)
{
    return json_integer_value(json_object_get(row, name));
}

static int64_t quota(const json_t *row, size_t n)
{
    return json_integer_value(json_array_get(json_object_get(row, "quota"), n));
}

/* Free it. */
static char *word(const json_t *row, const char *name)
{
    return text_safe_string(json_string_value(json_object_get(row, name)));
}

static void print_row(const json_t *row, FILE *out)
{
    bool is_group = json_object_get(row, "group") != NULL;
    char used[UNITS_TEXT];
    char most[UNITS_TEXT];
    char *name = word(row, is_group ? "group" : "user");
    char *owner = word(row, "owner");

    units_size((uint64_t)number(row, "bytes"), used);
    units_size((uint64_t)quota(row, 0), most);
    fprintf(out,
            "%-24s %8" PRId64 " %8" PRId64 " of %-8" PRId64 " %10s of %-10s ",
            name, number(row, is_group ? "members" : "groups"),
            number(row, "items"), quota(row, 1), used, most);
    if (is_group) {
        fprintf(out, "%s\n", owner);
    } else {
        fprintf(out, "%s\n",
                json_is_true(json_object_get(row, "locked"))   ? "locked"
                : json_is_true(json_object_get(row, "online")) ? "online"
                                                               : "offline");
    }
    free(name);
    free(owner);
}

static void print_rows(const json_t *list, bool is_groups, FILE *out)
{
    size_t count = json_array_size(list);
    json_t **rows = mem_calloc(count + 1, sizeof(*rows));
    size_t i;

    for (i = 0; i < count; i++) {
        rows[i] = json_array_get(list, i);
    }
    qsort(rows, count, sizeof(*rows), compare_rows);
    fprintf(out, "%-24s %8s %20s %24s %s\n", is_groups ? "GROUP" : "ACCOUNT",
            is_groups ? "MEMBERS" : "GROUPS", "ITEMS", "MANIFESTS",
            is_groups ? "OWNER" : "STATE");
    for (i = 0; i < count; i++) {
        print_row(rows[i], out);
    }
    free(rows);
}

static void print_answer(const struct operate_order *o, const json_t *answer,
                         FILE *out)
{
    const json_t *shown =
        json_object_get(json_object_get(answer, "result"), o->rows);

    if (json_is_string(shown)) {
        fprintf(out, "%s\n", json_string_value(shown));
    } else if (o->rows != NULL && !o->has_quota) {
        print_rows(shown, strcmp(o->rows, "groups") == 0, out);
    }
}

int operate(const char *data_dir, char *const *words, int count, FILE *out,
            struct err *e)
{
    const struct operate_order *o = order_named(words[0]);
    json_t *params = json_object();
    json_t *answer = NULL;
    int fd;
    int rv = make_params(o, words, count, params, e);

    if (rv < 0) {
        json_decref(params);
        return rv;
    }
    fd = dial(data_dir, e);
    rv = fd < 0 ? fd : ask_for_all(fd, o, params, &answer, e);
    if (rv == 0) {
        rv = check_refusal(fd, answer, e);
    }
    if (rv == 0) {
        print_answer(o, answer, out);
    }
    json_decref(answer);
    json_decref(params);
    fd_close(fd);
    return rv;
}
