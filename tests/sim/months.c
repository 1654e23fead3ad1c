/* SPDX-License-Identifier: MIT */
/* months: the additional acts of `sim_copy --months`. The author reuses names
 * (author.c), the user excludes files, and the clock jumps so far that the
 * trash expires. Other modes draw no random number here, so their pinned seeds
 * keep their meaning. */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "engine/local/selection/selection.h"
#include "sim/sim.h"
#include "util/mem.h"

enum { REST_MS = 30000 };

/* In the other seeds keeping.c checks all updates. A short run has both kinds.
 */
static bool may_stop_keeping(void)
{
    return world->keeps && world->seed % 7 < 3;
}

static void publish(void)
{
    world->disturbances++;
    album_publish_change(author_change);
    played_group_tell_version();
}

static void publish_at_rest(void)
{
    sim_run_for(REST_MS);
    following_begin_event();
    publish();
    sim_run_for(REST_MS);
    following_end_event();
}

static void jump(void)
{
    const unsigned days =
        sim_chance(25) ? 1 + sim_below(29) : 31 + sim_below(150);

    sim_trace("%u days pass", days);
    counters_add(COUNT_JUMPS, 1);
    world->disturbances++;
    world->now_ms += days * SIM_DAY_MS;
    sim_run_for(REST_MS);
    if (days > 30) {
        archive_count_outlasted();
    }
}

static void give_consent(void)
{
    world->has_left_rule = true;
    (void)sim_send((struct command){.kind = COMMAND_FOLLOW,
                                    .name = commands_item_name(),
                                    .path = place_directory(0),
                                    .options = COMMAND_OPTION_HIDDEN});
}

static void stop_keeping(void)
{
    const unsigned place = sim_below(SIM_PLACES);

    apart_release(place);
    world->has_stopped_keeping = true;
    counters_add(COUNT_NO_KEEP, 1);
    (void)sim_send((struct command){.kind = COMMAND_DOWNLOAD_FILE,
                                    .name = commands_item_name(),
                                    .path = place_directory(place),
                                    .options = COMMAND_OPTION_NO_KEEP});
}

/* Choose less, or all again, for one copy or for the rule. */
static void exclude(void)
{
    static char words[][sizeof ".git"] = {"d", "a", "b", ".git", ""};
    const bool follows = sim_chance(40);
    const unsigned place = follows ? 0 : sim_below(SIM_PLACES);
    char *word = words[sim_below(sizeof words / sizeof *words)];

    for (unsigned i = 0; i < SIM_PATHS; i++) {
        const size_t length = strcspn(album_paths[i], "/");

        if (length == strlen(word) &&
            memcmp(album_paths[i], word, length) == 0) {
            world->typed_exclusions |= 1U << i;
        }
    }
    apart_release(place);
    world->has_selected = world->has_excluded = true;
    world->has_left_rule |= follows;
    (void)sim_send((struct command){.kind = follows ? COMMAND_FOLLOW
                                                    : COMMAND_DOWNLOAD_FILE,
                                    .name = commands_item_name(),
                                    .path = place_directory(place),
                                    .exclude = word});
}

/* By the first name of a path, which is all that exclude() uses. */
bool months_excludes(const struct file_selection *filter, const char *path)
{
    char *word = mem_strndup(path, strcspn(path, "/"));
    const bool is = selection_has(filter, SELECT_EXCLUDE, word) &&
                    !selection_has(filter, SELECT_EXCEPTION, NULL);

    free(word);
    return is;
}

void months_end_exclusions(unsigned place)
{
    char none[] = "";

    apart_release(place);
    (void)sim_send((struct command){.kind = COMMAND_DOWNLOAD_FILE,
                                    .name = commands_item_name(),
                                    .path = place_directory(place),
                                    .exclude = none});
}

void months_act(void)
{
    const unsigned kind = sim_below(20);

    if (world->seed % 4 == 1 && sim_chance(20)) {
        exclude();
    } else if (kind < 4) {
        publish();
    } else if (kind < 14) {
        publish_at_rest();
    } else if (kind == 14 && world->has_hidden) {
        give_consent();
    } else if (kind == 15 && may_stop_keeping()) {
        stop_keeping();
    } else {
        jump();
    }
}

void months_finish(void)
{
    world->now_ms += 31 * SIM_DAY_MS;
    jump();
    world->is_holder_off = true; /* so that an item becomes overdue */
    publish_at_rest();
    jump();
}
