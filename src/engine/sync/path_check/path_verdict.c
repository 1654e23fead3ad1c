/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/path_check/path_verdict.h"

static enum path_verdict judge_found(const struct path_evidence *f)
{
    if (f->lacks_files) {
        return PATH_LACKS_FILES;
    }
    return f->has_changed ? PATH_CHANGED : PATH_HERE;
}

static enum path_verdict judge_missing(const struct path_evidence *f)
{
    if (f->is_on_other_disk) {
        return PATH_OTHER_DISK;
    }
    if (f->directory.is_missing) {
        return PATH_DIRECTORY_GONE;
    }
    if (f->directory.created_ns > f->arrival_ns) {
        return PATH_DIRECTORY_REPLACED;
    }
    return f->directory.is_read_only ? PATH_DENIED : PATH_DELETED;
}

enum path_verdict path_verdict(const struct path_evidence *f)
{
    switch (f->presence) {
    case PRESENCE_FOUND:
        return judge_found(f);
    case PRESENCE_MISSING:
        return judge_missing(f);
    case PRESENCE_DENIED:
        return PATH_DENIED;
    case PRESENCE_NO_DISK:
        break;
    }
    return PATH_DISK_ABSENT;
}

bool path_verdict_is_whole(enum path_verdict verdict)
{
    return verdict == PATH_HERE || verdict == PATH_CHANGED;
}

bool path_verdict_is_missing(enum path_verdict verdict)
{
    return verdict >= PATH_DELETED && verdict <= PATH_OTHER_DISK;
}

bool path_verdict_is_lost(enum path_verdict verdict)
{
    return verdict == PATH_DIRECTORY_GONE || verdict == PATH_DIRECTORY_REPLACED;
}

const char *path_verdict_word(enum path_verdict verdict)
{
    static const char *const words[] = {
        [PATH_HERE] = "here",
        [PATH_CHANGED] = "changed",
        [PATH_LACKS_FILES] = "lacks-files",
        [PATH_DELETED] = "deleted",
        [PATH_DIRECTORY_GONE] = "directory-gone",
        [PATH_DIRECTORY_REPLACED] = "directory-replaced",
        [PATH_DENIED] = "denied",
        [PATH_OTHER_DISK] = "other-disk",
        [PATH_DISK_ABSENT] = "disk-absent",
    };

    return words[verdict];
}
