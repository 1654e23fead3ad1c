/* SPDX-License-Identifier: MIT */
/* parse_file: the stories of a file, and their set-up. */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "sim/story/story.h"
#include "util/err.h"
#include "util/mem.h"
#include "util/text.h"

#define FLAG(word, field)                         \
    {                                             \
        word, offsetof(struct story_setup, field) \
    }

static const struct {
    const char *word;
    size_t offset;
} flags[] = {
    FLAG("plain", is_plain),
    FLAG("lab", is_lab),
    FLAG("months", has_months),
    FLAG("keep", keeps),
    FLAG("links", has_links),
    FLAG("author", is_author),
    FLAG("survivor", is_survivor),
    FLAG("single-file", is_single_file),
    FLAG("stick", has_stick),
    FLAG("archive-on-stick", has_archive_on_stick),
    FLAG("keeps-inbox", keeps_inbox),
    FLAG("no-ending", omits_ending),
};
enum { FLAGS = sizeof flags / sizeof *flags };

char *story_setup_text(const struct story_setup *s)
{
    char *words = mem_strdup("setup"), *text;

    for (size_t i = 0; i < FLAGS; i++) {
        if (*((const bool *)s + flags[i].offset)) {
            text = mem_printf("%s %s", words, flags[i].word);
            free(words);
            words = text;
        }
    }
    text = s->schedules == 1 ? mem_printf("%s schedule=%llu", words,
                                          (unsigned long long)s->first_schedule)
                             : mem_printf("%s schedules=%llu", words,
                                          (unsigned long long)s->schedules);
    free(words);
    return text;
}

static bool read_option(const char *word, const char *name, int64_t *value)
{
    return strncmp(word, name, strlen(name)) == 0 &&
           text_equal(story_read_number(word + strlen(name), value), "");
}

static int set_up_word(struct story_setup *s, const char *word, struct err *e)
{
    int64_t number;

    for (size_t i = 0; i < FLAGS; i++) {
        if (strcmp(word, flags[i].word) == 0) {
            *((bool *)s + flags[i].offset) = true;
            return 0;
        }
    }
    if (read_option(word, "schedule=", &number)) {
        s->first_schedule = (uint64_t)number;
        s->schedules = 1;
    } else if (read_option(word, "schedules=", &number) && number > 0) {
        s->first_schedule = 0;
        s->schedules = (uint64_t)number;
    } else {
        return err_set(e, P2P_EINVAL, "'%s' is no word of 'setup'", word);
    }
    return 0;
}

static int set_up(struct story_setup *s, char *words, struct err *e)
{
    while (words != NULL) {
        if (set_up_word(s, strsep(&words, " "), e) < 0) {
            return e->code;
        }
    }
    if (s->is_author + s->is_survivor + s->is_plain + s->is_lab > 1 ||
        ((s->is_plain || s->is_lab) && (s->has_months || s->keeps)) ||
        (s->is_single_file && (s->has_months || s->keeps)) ||
        (!s->is_lab && (s->has_archive_on_stick || s->keeps_inbox))) {
        return err_set(e, P2P_EINVAL, "these words of 'setup' do not combine");
    }
    return 0;
}

struct reader {
    struct story *stories;
    size_t count;
    unsigned line;
};

static int check_last_story(const struct reader *r, struct err *e)
{
    if (r->count > 0 && r->stories[r->count - 1].line_count == 0) {
        return err_set(e, P2P_EINVAL, "the story %s has no act",
                       r->stories[r->count - 1].name);
    }
    return 0;
}

static int begin_story(struct reader *r, const char *name, struct err *e)
{
    if (check_last_story(r, e) < 0) {
        return e->code;
    }
    if (strchr(name, ' ') != NULL) {
        return err_set(e, P2P_EINVAL, "the name of a story is one word");
    }
    for (size_t i = 0; i < r->count; i++) {
        if (strcmp(r->stories[i].name, name) == 0) {
            return err_set(e, P2P_EINVAL, "two stories are called %s", name);
        }
    }
    r->stories = mem_resize(r->stories, r->count + 1, sizeof *r->stories);
    r->stories[r->count++] = (struct story){
        .name = mem_strdup(name), .setup = {.schedules = STORY_SCHEDULES}};
    return 0;
}

static int add_act(struct story *s, unsigned line, const char *text,
                   struct err *e)
{
    struct story_act act;

    if (story_act_parse(text, &act, e) < 0) {
        return e->code;
    }
    story_act_close(&act);
    s->lines = mem_resize(s->lines, s->line_count + 1, sizeof *s->lines);
    s->lines[s->line_count++] = (struct story_line){line, mem_strdup(text)};
    return 0;
}

static char *trim(char *text)
{
    size_t length = strlen(text);

    while (length > 0 && strchr(" \t\r", text[length - 1]) != NULL) {
        text[--length] = '\0';
    }
    return text + strspn(text, " \t");
}

static int take_line(struct reader *r, char *text, struct err *e)
{
    struct story *s = r->count > 0 ? &r->stories[r->count - 1] : NULL;

    if (text[0] == '\0' || text[0] == '#') {
        return 0;
    }
    if (strncmp(text, "story ", strlen("story ")) == 0) {
        return begin_story(r, text + strlen("story "), e);
    }
    if (s == NULL) {
        return err_set(e, P2P_EINVAL, "a story begins with 'story NAME'");
    }
    if (strncmp(text, "setup ", strlen("setup ")) != 0) {
        return add_act(s, r->line, text, e);
    }
    if (s->line_count > 0) {
        return err_set(e, P2P_EINVAL, "'setup' must come before the first act");
    }
    return set_up(&s->setup, text + strlen("setup "), e);
}

int stories_parse(const char *text, struct story **out, size_t *count,
                  struct err *e)
{
    char *copy = mem_strdup(text), *rest = copy;
    struct reader r = {0};
    int rv = 0;

    while (rv == 0 && rest != NULL && rest[0] != '\0') {
        r.line++;
        rv = take_line(&r, trim(strsep(&rest, "\n")), e);
    }
    free(copy);
    if (rv == 0) {
        rv = r.count > 0 ? check_last_story(&r, e)
                         : err_set(e, P2P_EINVAL, "the file has no story");
    }
    if (rv < 0) {
        stories_free(r.stories, r.count);
        return err_set(e, P2P_EINVAL, "%u: %s", r.line, e->text);
    }
    *out = r.stories;
    *count = r.count;
    return 0;
}

void stories_free(struct story *stories, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        for (size_t n = 0; n < stories[i].line_count; n++) {
            free(stories[i].lines[n].text);
        }
        free(stories[i].lines);
        free(stories[i].name);
    }
    free(stories);
}
