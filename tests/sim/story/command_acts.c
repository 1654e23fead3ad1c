/* SPDX-License-Identifier: MIT */
/* command_acts: the acts that send commands, and judge their answers. */
#include "config.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/lab/lab.h"
#include "sim/story/play.h"
#include "util/err.h"
#include "util/mem.h"
#include "util/text.h"

static char labels[SIM_REQUESTS][STORY_LABEL_SIZE];

unsigned act_find_request(const char *label)
{
    for (unsigned request = SIM_REQUESTS - 1; request > 0; request--) {
        if (label[0] != '\0' && strcmp(labels[request], label) == 0) {
            return request;
        }
    }
    sim_fail("no command of this engine has the label '%s'", label);
}

static bool is_outcome(const char *word, int code)
{
    if (strcmp(word, "any") == 0) {
        return true;
    }
    if (code == 0) {
        return strcmp(word, "ok") == 0;
    }
    return strcmp(word, "fails") == 0 || strcmp(word, err_word(code)) == 0;
}

static bool has_text(unsigned request, const char *part)
{
    return strstr(sim_answer_text(request), part) != NULL ||
           strstr(sim_answer_json(request), part) != NULL;
}

static void check_outcome(const struct story_act *a, unsigned request)
{
    const int code = sim_await(request);
    const char *message = sim_answer_text(request);
    char *words = mem_strdup(a->outcome), *rest = words;
    bool fits = false;

    while (rest != NULL && !fits) {
        fits = is_outcome(strsep(&rest, "|"), code);
    }
    free(words);
    if (!fits || (a->message != NULL && !has_text(request, a->message))) {
        sim_trace_rows();
        sim_fail("the answer is %s: %s", code == 0 ? "ok" : err_word(code),
                 message);
    }
}

/* Replace the words that stand for a hash or an id. */
static void resolve_words(struct command *c)
{
    int64_t version;

    if (c->version != NULL) {
        if (c->version[0] != 'v' ||
            !text_equal(story_read_number(c->version + 1, &version), "") ||
            version >= world->version_count) {
            sim_fail("%s is no published version", c->version);
        }
        mem_set_string(&c->version, world->versions[version].listing.hash);
    }
    if (c->kind == COMMAND_DISMISS && strcmp(c->text, "none") != 0) {
        mem_set_string(&c->text, sim_status_begin_dismissal(c->text));
    }
}

/* From rest, nothing but the command can change a place: the main one neither.
 */
static unsigned send_alone(const struct command *c)
{
    const unsigned place = place_of(c->at != NULL ? c->at : c->path);
    struct apart_snapshot before;
    unsigned request;

    if (place == SIM_PLACES || !apart_is_at_rest()) {
        sim_fail("'alone' needs an engine at rest, and a command for a place");
    }
    apart_begin_alone(place, &before);
    request = model_send(c);
    sim_await_all();
    sim_run_for(SIM_REST_MS);
    apart_end_alone(&before);
    return request;
}

void act_command(const struct story_act *a)
{
    unsigned request;

    commands_check_played(a->command->kind);
    resolve_words(a->command);
    if (world->plays_lab) {
        request = destinations_send(a->command, !a->is_background);
    } else {
        request = a->is_alone ? send_alone(a->command) : model_send(a->command);
    }
    if (a->is_background) {
        (void)snprintf(labels[request], STORY_LABEL_SIZE, "%s", a->label);
    } else {
        check_outcome(a, request);
    }
}

void act_await(const struct story_act *a)
{
    check_outcome(a, act_find_request(a->phrase.words[0]));
}

void act_cancel(const struct story_act *a)
{
    const char *label = a->phrase.words[0];
    const unsigned request =
        label != NULL ? act_find_request(label) : sim_unanswered();

    if (request == 0 || !sim_is_open(request)) {
        sim_fail("no such command is open");
    }
    (void)model_send(&(struct command){
        .kind = COMMAND_CANCEL,
        .number = request,
        .options = a->phrase.kind == ACT_CTRL_C ? COMMAND_OPTION_PAUSE : 0});
}

void act_get_marked(const struct story_act *a)
{
    (void)model_send(&(struct command){.kind = COMMAND_DOWNLOAD_FILE,
                                       .names = a->phrase.words[0]});
}
