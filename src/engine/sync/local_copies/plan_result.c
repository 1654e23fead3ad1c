/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/local_copies/plan_result.h"

static enum result_step judge_success(const struct result_facts *f)
{
    if (!f->has_command) {
        return RESULT_ANSWER;
    }
    if (f->lacks_asked_files) {
        return f->may_repeat_only ? RESULT_PLAN_AGAIN : RESULT_FAIL;
    }
    return f->was_obstructed ? RESULT_PLAN_AGAIN : RESULT_ANSWER;
}

/* A rule's update fails where `get` need not, as in a folder that was deleted.
 */
static enum result_step judge_failure(const struct result_facts *f)
{
    if (f->was_obstructed && f->is_being_created && f->has_command) {
        return RESULT_PLAN_AGAIN;
    }
    return f->has_command ? RESULT_ANSWER : RESULT_FAIL;
}

enum result_step plan_result(const struct result_facts *f)
{
    switch (f->outcome) {
    case OUTCOME_COMPLETE:
        return judge_success(f);
    case OUTCOME_REPLACED:
        return f->takes_next_version ? RESULT_AWAIT_SUCCESSOR : RESULT_ANSWER;
    case OUTCOME_CANCELED:
        return RESULT_ANSWER;
    case OUTCOME_FAILED:
        return judge_failure(f);
    case OUTCOME_NO_ROOM:
        break;
    }
    return RESULT_FAIL;
}
