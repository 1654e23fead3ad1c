# Follow rules beside other commands, and their entries in status.

# The rule made the row again that get had just forgotten, so the command that
# the rule's refusal advises failed as busy.
story adopt-meets-a-rule-that-retries-at-the-same-place
setup schedules=60
publish add a b
write home/album/a
$ follow family album --into home
until copy home/album is being-created
hold workers
$ get album home/ --adopt &get
run up to 4 steps
release workers
await get
expect home/album/b is v0

# They reopened the item in turn without end.
story two-rules-with-different-selections-want-one-item
setup months
publish add a b d/x
$ follow family --into home --exclude a
$ follow family album --into home --exclude b
rest
publish add d/x
rest
expect home/album/d/x is v1
expect copy home/album is sharing

# --once never answered.
story once-has-failed-and-a-get-for-the-version-is-stuck
setup months schedules=20
publish add a b
$ get album home/
seeder off
publish add large d/x
$ follow family album --once --into home &once
run up to 30 steps
$ get album home/ &get
await once => fails
expect open get
seeder on
await get

# status said "canceled" beside the true cause.
story get-takes-over-the-download-of-a-rule
setup months
publish add a b
seeder off
hold manifests
$ follow family album --into home
until held manifests
$ get album home/ &get
rest
release manifests
rest
expect open get
expect not status entry ": canceled"
seeder on
await get

# A second transfer for that copy aborted the engine.
story copy-appears-at-the-path-that-once-has-just-chosen
setup schedules=24
publish add a b
$ get album home/
$ remove album
$ follow family album --once --into home &once
run up to 8 steps
hold workers
expect open once
$ undo
release workers
await once
expect home/album is v0

# The rule demoted the copy, which canceled the get.
story rule-for-another-directory-meets-a-get-at-the-path-of-a-job
publish add a b
$ follow family album --once --into other
seeder off
publish add large d/x
$ get album other/ &get
until copy other/album is stalled
$ follow family album --into home
rest
expect open get
expect status note no_holder
seeder on
await get
expect other/album is v1
rest
expect home/album is v1

# The rule waited for the get, so --exclude could not end the stall.
story exclude-reaches-a-stalled-get
setup months
publish add a b
$ follow family album --into home
rest
seeder off
publish add large d/x, delete b
$ get album home/ &get
rest
expect open get
$ follow family album --into home --exclude d
rest
expect not open get
expect home/album has only a

# That piece is progress, so the item is not overdue yet.
story piece-is-reused-just-after-a-jump-of-the-clock
setup months
publish add a, add large b
$ follow family album --into home
rest
seeder off
publish copy b d/x, add large d/y
until copy home/album is opening
hold workers
pass 40d
release workers
rest
expect not status problem
pass 4d
expect status problem

# It was excused like a deleted file, and the old version stayed.
story once-for-a-forgotten-single-file-that-has-a-new-version
setup single-file
publish add album
$ follow family album --once --into home
$ forget album
publish add album
$ follow family album --once --into home
expect home/album is v1

# The entry came back as a note whose clock stood still.
story new-versions-follow-a-dismissed-entry
setup months schedules=12
publish add a b
$ follow family album --into home
rest
seeder off
publish add large d/x
rest
expect status note stalled
$ dismiss stalled
publish add large d/y
run up to 10 steps
ask status
rest
publish add large e/f
run up to 10 steps
ask status
rest
pass 4d
expect not status note stalled
seeder on
rest
expect home/album is v3

# A warning counted a selection that no longer existed, and the engine crashed.
story follow-while-a-get-widens-a-partial-copy
setup schedules=30
publish add a b d/x
$ get album home/ --only d
expect copy home/album is partial
$ get album home/ --only '*' &get
run up to 12 steps
hold workers
$ follow family album --into home &follow
rest
release workers
await follow
await get
expect home/album is v0

# The followed copy counted as queued, so status had no note for three days.
story followed-copy-waits-behind-a-stalled-secondary-one
setup months keep
publish add a d/y
$ get album home/
$ get album other/ --only d
seeder off
publish add d/x, add large a
$ get album other/ --only d &get
until copy other/album is stalled
$ follow family album --into home
rest
expect open get
until copy home/album is queued
until status note no_holder
expect copy home/album is queued
seeder on
await get

# One row of the table of obstacles is enough for all who report it.
story an-added-obstacle-is-shown-everywhere
publish add a
seeder off
hold obstacle
$ follow family album --into home
rest
$ why album => ok "the moon is full"
$ downloads => ok "moon"
$ follows => ok "the moon is full"
expect status entry "the moon is full"
release obstacle
seeder on

# `status` said only that the download was not moving.
story rule-names-the-obstacle-of-a-job-that-it-waits-for
publish add a
$ follow family album --into home --once
publish add b
seeder off
$ get album &get
rest
$ follow family album --into other
rest
expect status entry "nobody online has"
seeder on
await get

# The exclusion came first, so the error does not blame a change of the selection.
story once-keeps-the-selection-of-an-earlier-get
setup no-ending
publish add a d/y
$ get album home/
publish add b
hold workers
$ get album --exclude d &get
rest
$ follow family album --into home --once &once
rest
release workers
await get
await once => io "leaves out 1 file"

# The rule's pending download is stored with that of `get`, which asks for less.
story get-keeps-its-own-goal
setup no-ending
publish add a b c
seeder off
hold manifests
$ get album home/ --only a &get
run up to 60 steps within 1s
$ follow family album --into home
rest
release manifests
rest
expect open get
$ follow family album --into home --exclude c
rest
seeder on
await get
expect home/album has only a b

# The rule cannot update a folder that is gone, but `get` restores it.
story get-outlives-the-failed-update-of-a-rule
setup no-ending schedules=24
publish add a b
$ follow family album --into home
rest
seeder off
publish add c
rest
delete home/album
publish add d
run up to 30 steps within 3s
$ get album &get
run up to 60 steps within 3s
seeder on
await get
expect home/album is v2
