/* SPDX-License-Identifier: MIT */
/* plan_result: what a request does when its wait for a copy has ended. No
 * I/O. */
#ifndef P2P_ENGINE_PLAN_RESULT_H
#define P2P_ENGINE_PLAN_RESULT_H

#include <stdbool.h>

enum wait_outcome {
    OUTCOME_COMPLETE,
    OUTCOME_CANCELED,
    OUTCOME_REPLACED, /* canceled, because a newer version was published */
    OUTCOME_NO_ROOM,
    OUTCOME_FAILED,
};

struct result_facts {
    enum wait_outcome outcome;
    bool has_command;
    bool takes_next_version;
    /* Another request has dropped files that this one asked for. */
    bool lacks_asked_files;
    bool may_repeat_only; /* its --only would select them again */
    /* It only waited for the copy's download, which is not its own. */
    bool was_obstructed;
    bool is_being_created; /* that download, so a failure removes it */
};

enum result_step {
    RESULT_ANSWER, /* with the transfer's own result */
    RESULT_AWAIT_SUCCESSOR,
    RESULT_PLAN_AGAIN,
    RESULT_FAIL, /* be refused, or be deferred until there is room */
};

enum result_step plan_result(const struct result_facts *f);

#endif /* P2P_ENGINE_PLAN_RESULT_H */
