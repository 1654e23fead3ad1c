/* SPDX-License-Identifier: MIT */
/* record: prints what a user could see of a story, for `sim_copy --record`: its
 * lines, each command's exit status and JSON, and the files at each rest. A
 * change that must not alter behaviour leaves the record as it was. */
#include "config.h"

#include <ftw.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "msgq/event.h"
#include "sim/sim.h"
#include "tui/plain/plainout.h"
#include "util/buf.h"
#include "util/mem.h"

enum { JSON_MAX = 1 << 20, WALK_FDS = 16 };

/* Answers wait here for the next rest, since their order is the schedule's. */
static struct recorded_answer {
    struct plainout_warnings warnings;
    char *line;
} answers[SIM_REQUESTS];

static char **file_lines;
static size_t file_count;

/* Takes `line`. The engine's process may be killed, so nothing is buffered. */
static void print(char *line)
{
    sim_strip_top(line);
    printf("%s\n", line);
    (void)fflush(stdout);
    free(line);
}

void record_line(const char *line)
{
    if (world->is_recorded) {
        print(mem_strdup(line));
    }
}

void record_warning(const struct event *e)
{
    if (world->is_recorded && e->request < SIM_REQUESTS) {
        plainout_take_warning(&answers[e->request].warnings, e);
    }
}

char *record_reply(enum command_kind kind, const struct event *e)
{
    struct recorded_answer *answer = &answers[e->request];
    const char *remark = e->code == 0 && e->text != NULL ? e->text : "";
    struct buf line;
    char *json;

    buf_init(&line, JSON_MAX);
    plainout_json(&line, command_kind_name(kind), e, &answer->warnings);
    json = mem_strndup((const char *)buf_head(&line), buf_length(&line) - 1);
    if (world->is_recorded) {
        answer->line =
            mem_printf("  answer %u, status %d: %s %s", (unsigned)e->request,
                       plainout_status(e->code), json, remark);
    }
    plainout_clear_warnings(&answer->warnings);
    buf_close(&line);
    return json;
}

static int note_file(const char *path, const struct stat *status, int kind,
                     struct FTW *where)
{
    (void)status, (void)where;
    if (kind == FTW_F) {
        file_lines = mem_resize(file_lines, file_count + 1, sizeof *file_lines);
        file_lines[file_count++] =
            mem_printf("  file %s: %d", path, places_read_content(path));
    }
    return 0;
}

static int compare_lines(const void *left, const void *right)
{
    return strcmp(*(char *const *)left, *(char *const *)right);
}

static void print_files(void)
{
    for (unsigned place = 0; place < SIM_PLACES; place++) {
        char *directory = place_directory(place);

        (void)nftw(directory, note_file, WALK_FDS, FTW_PHYS);
        free(directory);
    }
    if (file_count > 0) {
        qsort(file_lines, file_count, sizeof *file_lines, compare_lines);
    }
    for (size_t i = 0; i < file_count; i++) {
        print(file_lines[i]);
    }
    file_count = 0;
}

void record_rest(void)
{
    if (!world->is_recorded) {
        return;
    }
    for (unsigned request = 1; request < SIM_REQUESTS; request++) {
        if (answers[request].line != NULL) {
            print(answers[request].line);
            answers[request].line = NULL;
        }
    }
    print_files();
}
