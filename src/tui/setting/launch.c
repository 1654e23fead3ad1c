/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/setting/launch.h"

#include <stdlib.h>
#include <string.h>

#include "msgq/command.h"
#include "tui/setting/options.h"
#include "util/child.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"
#include "util/userunit.h"

/* As data/p2ptui.service.in, which has the reasons. */
static const struct userunit unit = {
    .name = "p2ptui",
    .description = "p2ptui, which loads and shares the files of your groups",
    .service = "Type=exec\nRestart=on-abnormal\nKillMode=process\n",
};

static bool is_for_engine(enum setting_id id)
{
    switch (setting_at(id)->section) {
    case SECTION_LOOK: /* it words sentences too */
        return id == SETTING_LANGUAGE || id == SETTING_UNITS;
    case SECTION_KEYS:
        return false;
    case SECTION_NOTICES:
        return id == SETTING_STATUS_COMMAND;
    case SECTION_ACCOUNT:
        return id == SETTING_COMPUTER_NAME;
    default:
        return id != SETTING_RUN_ON &&
               strstr(setting_at(id)->key, ".ask-") == NULL;
    }
}

static bool is_for_this_run(const struct options *o, enum setting_id id)
{
    return settings_origin(&o->settings, id) >= ORIGIN_ENVIRONMENT;
}

/* Takes `word`. */
static void add_word(char ***words, char *word)
{
    size_t count = 0;

    while ((*words)[count] != NULL) {
        count++;
    }
    *words = mem_resize(*words, count + 2, sizeof **words);
    (*words)[count] = word;
    (*words)[count + 1] = NULL;
}

static void add_setting(char ***words, const struct settings *s,
                        enum setting_id id)
{
    const struct setting *row = setting_at(id);
    char *all = row->type == SETTING_PATH ? settings_path(s, id)
                                          : mem_strdup(settings_value(s, id));
    char *rest = all;

    while (rest != NULL) {
        add_word(
            words,
            mem_printf("--set=%s=%s", row->key,
                       strsep(&rest, row->type == SETTING_LIST ? " " : "")));
    }
    free(all);
}

char **launch_words(const struct options *o, const char *program,
                    const char *mode)
{
    char **words = mem_calloc(1, sizeof *words);

    add_word(&words, mem_strdup(program));
    add_word(&words, mem_strdup(mode));
    add_word(&words, mem_printf("--state-dir=%s", o->state_dir));
    if (o->has_config) {
        add_word(&words, o->settings.path != NULL
                             ? mem_printf("--config=%s", o->settings.path)
                             : mem_strdup("--no-config"));
    }
    for (enum setting_id id = 0; id < SETTING_COUNT; id++) {
        if (is_for_engine(id) && is_for_this_run(o, id)) {
            add_setting(&words, &o->settings, id);
        }
    }
    return words;
}

void launch_free_words(char **words)
{
    for (size_t i = 0; words[i] != NULL; i++) {
        free(words[i]);
    }
    free(words);
}

/* Takes `line`. */
static void add_line(char **lines, char *line)
{
    char *before = *lines;

    *lines = mem_printf("%s%s\n", before, line);
    free(before);
    free(line);
}

/* Trackers and the directory are told to the engine, and the log and the look
 * are this process's too. */
static bool is_compared(enum setting_id id)
{
    return is_for_engine(id) && setting_at(id)->section != SECTION_TRACKERS &&
           setting_at(id)->section != SECTION_LOOK &&
           id != SETTING_DOWNLOAD_DIR && id != SETTING_LOG;
}

/* The one that is spoken, however it was chosen: the head of its catalog, which
 * is the translation of nothing, names it. */
static char *language_line(void)
{
    static const char nothing[] = "", field[] = "\nLanguage: ";
    const char *name = strstr(_(nothing), field);

    name = name != NULL ? name + strlen(field) : "en";
    return mem_printf("%s=%.*s", setting_at(SETTING_LANGUAGE)->key,
                      (int)strcspn(name, "\n"), name);
}

char *launch_settings(const struct options *o, bool only_wishes)
{
    char *lines = mem_strdup("");

    for (enum setting_id id = 0; id < SETTING_COUNT; id++) {
        bool is_wish = settings_origin(&o->settings, id) > ORIGIN_BUILT_IN;

        if (is_compared(id) && (is_wish || !only_wishes)) {
            add_line(&lines, mem_printf("%s=%s", setting_at(id)->key,
                                        settings_value(&o->settings, id)));
        }
    }
    /* Scripts often run in another locale, and do not mind. */
    if (!only_wishes || o->mode == OPTIONS_SCREEN ||
        !text_equal(settings_value(&o->settings, SETTING_LANGUAGE), "auto")) {
        add_line(&lines, language_line());
    }
    return lines;
}

bool launch_has_options(const struct options *o)
{
    bool has = o->has_config && o->settings.path != NULL;

    for (enum setting_id id = 0; id < SETTING_COUNT; id++) {
        has |= is_for_engine(id) &&
               settings_origin(&o->settings, id) == ORIGIN_LINE;
    }
    return has;
}

char *launch_trackers(const struct options *o)
{
    char *lines;

    if (!is_for_this_run(o, SETTING_TRACKER) &&
        !is_for_this_run(o, SETTING_TRACKERS)) {
        return NULL;
    }
    lines = mem_strdup("");
    for (size_t i = 0; i < o->tracker_count; i++) {
        const struct contact *c = &o->trackers[i];
        char place[CONTACT_HOST_MAX + sizeof "[]:65535"];
        char pin[2 * CONTACT_PIN_SIZE + 1];

        contact_format(c, place, sizeof place);
        hex_encode(c->pin, sizeof c->pin, pin);
        add_line(&lines, c->has_pin || c->has_half_pin
                             ? mem_printf("%s sha256:%s", place, pin)
                             : mem_strdup(place));
    }
    return lines;
}

struct command *launch_change(const struct settings *s, enum setting_id id)
{
    struct command *c;

    if (!is_for_engine(id) || !setting_at(id)->live) {
        return NULL;
    }
    c = command_new(COMMAND_SETTING, 0);
    c->name = mem_strdup(setting_at(id)->key);
    c->text = mem_strdup(settings_value(s, id));
    c->number = settings_origin(s, id) != ORIGIN_BUILT_IN;
    c->path =
        setting_at(id)->type == SETTING_PATH ? settings_path(s, id) : NULL;
    return c;
}

/* The advice has the whole path, since cron's PATH is /usr/bin and /bin. */
static int add_unit(const struct options *o, const char *directory,
                    struct err *e)
{
    char *self = child_beside("p2ptui");
    char **words = launch_words(o, self, "--headless");
    int rv = 0;

    if (directory == NULL ||
        !userunit_add(&unit, directory, (const char *const *)words)) {
        rv = err_set(e, P2P_ENOTSUP,
                     _("systemd cannot start it for you here; put '@reboot "
                       "\"%s\" --background' into 'crontab -e'"),
                     self);
    }
    launch_free_words(words);
    free(self);
    return rv;
}

void launch_upgrade_unit(const struct options *o)
{
    char *directory = realpath(o->state_dir, NULL);

    if (directory != NULL) {
        userunit_allow_setuid(&unit, directory,
                              o->mode == OPTIONS_HEADLESS && !o->in_background);
    }
    free(directory);
}

int launch_at_boot(const struct options *o, const char *word, struct err *said)
{
    char *directory = realpath(o->state_dir, NULL);
    int rv = 0;

    if (text_equal(word, "on")) {
        rv = add_unit(o, directory, said);
    } else if (word != NULL && strcmp(word, "off") != 0) {
        rv = err_set(said, P2P_EUSAGE, "%s", _("autostart takes on or off"));
    } else if (word != NULL && directory != NULL) {
        userunit_remove(&unit, directory);
    }
    if (rv == 0) {
        rv = directory != NULL && userunit_exists(&unit, directory);
        err_set(said, 0, "%s",
                rv != 0 ? _("p2ptui starts with this computer.")
                        : _("p2ptui does not start with this computer."));
    }
    free(directory);
    return rv;
}
