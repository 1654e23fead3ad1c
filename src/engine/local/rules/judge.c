/* SPDX-License-Identifier: MIT */
/* judge: from the facts about an entry to its verdict; declared in rules.h. */
#include "config.h"

#include "engine/local/rules/rules.h"

static enum leftout_cause judge_private(const struct rules_facts *f)
{
    if (f->is_unpublished) {
        return LEFTOUT_REFUSED;
    }
    if (f->ignored == PRIVACY_FIRM || f->is_bare) {
        return LEFTOUT_IGNORED;
    }
    if (f->is_published && (f->ignored == PRIVACY_SPARING || f->is_secret)) {
        /* A directory is entered, to judge each of its files. */
        return f->is_directory ? LEFTOUT_NONE : LEFTOUT_STILL_PUBLISHED;
    }
    if (f->ignored != PRIVACY_NONE && !f->is_published) {
        return f->is_uncertain ? LEFTOUT_NOT_UTF8 : LEFTOUT_IGNORED;
    }
    if (f->is_moved && !f->is_published) {
        return LEFTOUT_MOVED_PRIVATE;
    }
    return f->is_secret ? LEFTOUT_SECRET : LEFTOUT_NONE;
}

/* An entry that is not the user's work. */
static enum leftout_cause judge_foreign(const struct rules_facts *f)
{
    if (f->is_staging) {
        return LEFTOUT_DOWNLOAD;
    }
    if (f->is_published) {
        return LEFTOUT_NONE;
    }
    if (f->is_download) {
        return LEFTOUT_DOWNLOAD;
    }
    if (f->is_junk) {
        return LEFTOUT_LITTER;
    }
    if (f->is_kept) {
        return LEFTOUT_KEPT;
    }
    return f->is_hidden ? LEFTOUT_TEMPORARY : LEFTOUT_NONE;
}

static enum leftout_cause judge_rows(const struct rules_facts *f)
{
    enum leftout_cause cause;

    if (f->is_scratch) {
        return LEFTOUT_LITTER;
    }
    cause = judge_private(f);
    if (cause != LEFTOUT_NONE) {
        return cause;
    }
    if (f->is_frozen) {
        return LEFTOUT_FROZEN;
    }
    if (f->is_outward_link) {
        return f->is_published ? LEFTOUT_REPLACED_BY_LINK
                               : LEFTOUT_OUTWARD_LINK;
    }
    return judge_foreign(f);
}

enum leftout_cause rules_judge(const struct rules_facts *f)
{
    const enum leftout_cause cause =
        f->is_required ? LEFTOUT_NONE : judge_rows(f);

    /* Keys count as a failure, unless another rule leaves them out anyway. */
    return cause == LEFTOUT_NONE && f->holds_keys ? LEFTOUT_KEYS : cause;
}

bool rules_keeps_content(enum leftout_cause cause)
{
    return (cause != LEFTOUT_NONE && cause <= LEFTOUT_CHANGED) ||
           cause == LEFTOUT_TOO_BIG || cause == LEFTOUT_REPLACED_BY_LINK ||
           cause == LEFTOUT_STILL_PUBLISHED;
}

bool rules_is_private(enum leftout_cause cause)
{
    return cause == LEFTOUT_IGNORED || cause == LEFTOUT_SECRET ||
           cause == LEFTOUT_MOVED_PRIVATE || cause == LEFTOUT_NOT_UTF8;
}

bool rules_has_finding(enum leftout_cause cause)
{
    return cause == LEFTOUT_FROZEN || cause == LEFTOUT_REPLACED_BY_LINK ||
           cause == LEFTOUT_MOVED_PRIVATE || cause == LEFTOUT_STILL_PUBLISHED;
}
