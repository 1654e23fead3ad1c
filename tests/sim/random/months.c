/* SPDX-License-Identifier: MIT */
/* months: the additional acts of `sim_copy --months`. The author reuses names
 * (author.c), the user excludes files, and the clock jumps so far that the
 * trash expires. */
#include "config.h"

#include "sim/random/random.h"

/* In the other seeds keeping.c checks all updates. A short run has both kinds.
 */
static bool may_stop_keeping(void)
{
    return world->keeps && world->seed % 7 < 3;
}

static void publish_at_rest(void)
{
    story_do("rest");
    author_publish();
    story_do("rest");
}

static unsigned choose_days(void)
{
    return sim_chance(25) ? 1 + sim_below(29) : 31 + sim_below(150);
}

/* Choose less, or all again, for one copy or for the rule. */
static void exclude(void)
{
    static const char *const words[] = {"d", "a", "b", ".git", "''"};
    const char *word = words[sim_below(sizeof words / sizeof *words)];

    if (sim_chance(40)) {
        story_do("$ follow family %s --into home --exclude %s &",
                 model_item_name(), word);
    } else {
        story_do("$ get %s %s/ --exclude %s &", model_item_name(),
                 place_name(sim_below(SIM_PLACES)), word);
    }
}

void months_act(void)
{
    const unsigned kind = sim_below(20);

    if (world->seed % 4 == 1 && sim_chance(20)) {
        exclude();
    } else if (kind < 4) {
        author_publish();
    } else if (kind < 14) {
        publish_at_rest();
    } else if (kind == 14 && world->has_hidden) {
        story_do("$ follow family %s --into home --hidden &",
                 model_item_name());
    } else if (kind == 15 && may_stop_keeping()) {
        story_do("$ get %s %s/ --no-keep &", model_item_name(),
                 place_name(sim_below(SIM_PLACES)));
    } else {
        story_do("pass %ud", choose_days());
    }
}

void months_finish(void)
{
    story_do("pass %ud", 31 + choose_days());
    story_do("seeder off"); /* so that an item becomes overdue */
    publish_at_rest();
    story_do("pass %ud", choose_days());
}
