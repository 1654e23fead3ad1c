/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/mirror/serve_hidden.h"

#include <fcntl.h>
#include <string.h>

#include "engine/local/disk/exclusion.h"
#include "engine/local/disk/treewalk.h"
#include "engine/local/rules/rules.h"
#include "engine/sync/mirror/dirscan.h"
#include "util/mem.h"

struct hidden_search {
    struct treewalk walk;
    struct rules *rules;
    char *found;
};

static bool is_ordinary_file(const struct dirent *entry)
{
    return entry->d_type == DT_REG && !exclusion_is_temporary(entry->d_name);
}

/* Accepts only the directories that are to be searched. */
static enum leftout_cause judge(void *arg, const struct treewalk_entry *x)
{
    struct hidden_search *s = arg;
    const bool is_directory = S_ISDIR(x->status.st_mode);

    if (s->found != NULL) {
        return LEFTOUT_IGNORED;
    }
    if (exclusion_is_temporary(x->name)) {
        /* Patterns that begin with "*" often include their own file again. */
        if (strcmp(x->name, EXCLUSION_FILE) != 0 &&
            rules_is_asked_for(s->rules, x->path, is_directory)) {
            s->found = mem_strdup(x->path);
        }
        return LEFTOUT_TEMPORARY;
    }
    if (!is_directory || x->parent->depth == DIRSCAN_DEPTH_MAX) {
        return LEFTOUT_IGNORED;
    }
    return rules_ask_private(s->rules, x->path, true, false);
}

static int on_directory(void *arg, struct treewalk_dir *d)
{
    const struct hidden_search *s = arg;

    return treewalk_read(&s->walk, d);
}

char *serve_hidden_find(struct profiledb *db, const char *directory,
                        const atomic_bool *cancel)
{
    const int fd = open(directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    struct hidden_search s = {.walk = {.cancel = cancel,
                                       .passes_over = is_ordinary_file,
                                       .judge = judge,
                                       .on_directory = on_directory,
                                       .arg = &s}};

    if (fd < 0) {
        return NULL;
    }
    s.rules = rules_load(directory,
                         &(struct rules_setup){.db = db, .keeps_kept = true});
    (void)treewalk_run(&s.walk, fd);
    rules_free(s.rules);
    return s.found;
}
