/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/cluster/charter.h"

#include <stdlib.h>
#include <string.h>

#include "tracker/store/keys.h"
#include "util/contact.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/textfile.h"

enum { CHARTER_FILE_MAX = 1024 * 1024 };

static int add_contact(struct charter *c, const struct contact *one,
                       struct err *e)
{
    char *address;

    if (c->count == REPLICA_MEMBERS) {
        return err_set(
            e, P2P_EINVAL,
            _("a cluster has at most %d members; use remove-member first"),
            REPLICA_MEMBERS);
    }
    address = c->addresses[c->count];
    contact_format(one, address, RAFTLOG_ADDRESS);
    for (size_t i = 0; i < c->count; i++) {
        if (strcmp(c->addresses[i], address) == 0) {
            return err_set(e, P2P_EINVAL, _("%s is in the list already"),
                           address);
        }
    }
    c->has_pin |= one->has_pin;
    c->count++;
    return 0;
}

int charter_add(struct charter *c, const char *address, struct err *e)
{
    struct contact one;
    int rv = contact_parse_tracker(address, &one, e);

    return rv < 0 ? rv : add_contact(c, &one, e);
}

static char *find_secret(char *text)
{
    const char *line;

    while ((line = strsep(&text, "\n")) != NULL) {
        char *secret = contact_secret(line);

        if (secret != NULL) {
            return secret;
        }
    }
    return NULL;
}

int charter_read_file(const char *path, struct charter *out, struct err *e)
{
    struct contact list[CONTACT_LIST_MAX];
    char *text = NULL;
    size_t size;
    int count, rv = textfile_read(path, CHARTER_FILE_MAX, &text, NULL, e);

    if (rv < 0) {
        return rv;
    }
    size = strlen(text);
    count = contact_parse_list(text, path, list, e);
    out->secret = find_secret(text);
    out->may_found = true;
    mem_wipe(text, size);
    free(text);
    for (int i = 0; rv == 0 && i < count; i++) {
        rv = add_contact(out, &list[i], e);
    }
    return count < 0 ? count : rv;
}

/* A line that was pasted may have some around it. */
static const char blanks[] = " \t\r\n";

bool charter_is_line(const char *text)
{
    return strncmp(text + strspn(text, blanks), CHARTER_LINE,
                   strlen(CHARTER_LINE)) == 0;
}

int charter_read_line(const char *line, struct charter *out, struct err *e)
{
    const char *at = charter_is_line(line)
                         ? line + strspn(line, blanks) + strlen(CHARTER_LINE)
                         : "";
    const char *end = strchr(at, '/');
    int rv = 0;

    while (rv == 0 && end != NULL && at < end) {
        char *address = mem_strndup(at, strcspn(at, ",/"));

        rv = charter_add(out, address, NULL);
        at += strlen(address) + 1;
        free(address);
    }
    if (rv < 0 || end == NULL || out->count < 2) {
        return err_set(e, P2P_EINVAL,
                       _("this is not the complete output of add-member"));
    }
    out->secret = mem_strndup(end + 1, strcspn(end + 1, blanks));
    return 0;
}

void charter_close(struct charter *c)
{
    mem_free_secret(c->secret);
    c->secret = NULL;
}

char *charter_list(const struct charter *c)
{
    char *list = spelling_escaped(c->addresses[0]);

    for (size_t i = 1; i < c->count; i++) {
        char *before = list, *word = spelling_escaped(c->addresses[i]);

        list = mem_printf("%s %s", before, word);
        free(before);
        free(word);
    }
    return list;
}

int charter_print_file(struct charter *c, const char *dir, FILE *out,
                       struct err *e)
{
    char pin[2 * CERT_PIN_SIZE + 1];
    int rv = keys_export(dir, &c->secret, pin, e);

    if (rv < 0) {
        return rv;
    }
    for (size_t i = 0; i < c->count; i++) {
        fprintf(out, "%s sha256:%s\n", c->addresses[i], pin);
    }
    fprintf(out, CONTACT_SECRET "%s # %s\n", c->secret,
            _("for the trackers alone: users get the file without this line"));
    return 0;
}

int charter_make_line(struct charter *c, const char *dir, char **out,
                      struct err *e)
{
    char list[sizeof(c->addresses) + 1] = "", *at = list;
    char pin[2 * CERT_PIN_SIZE + 1];
    int rv = keys_export(dir, &c->secret, pin, e);

    if (rv < 0) {
        return rv;
    }
    for (size_t i = 0; i < c->count; i++) {
        at = stpcpy(stpcpy(at, i == 0 ? "" : ","), c->addresses[i]);
    }
    *out = mem_printf(CHARTER_LINE "%s/%s", list, c->secret);
    return 0;
}
