# Which of an item's copies is the main one, while commands overlap.

# The new main copy missed the end of its version, and its get waited for ever.
story new-version-while-another-place-takes-over
setup schedules=20
publish add a b, add large d/x
$ get album home/
delete home/album
seeder off
$ get album other/ &get
until copy other/album is opening
run up to 6 steps
publish add large d/x
rest
expect open get
seeder on
await get
expect other/album is v1
expect copy other/album is main

story new-version-while-another-place-takes-over-from-an-older-copy
setup schedules=20
publish add a b, add large d/x
$ get album home/
delete home/album
publish add large d/x
rest
seeder off
$ get album other/ &get
until copy other/album is opening
run up to 6 steps
publish add large d/x
rest
expect open get
seeder on
await get
expect other/album is v2
expect copy other/album is main

# The backup lost its row.
story kill-just-after-a-first-backup-got-its-name
setup stick
publish add a b
$ get album home/
$ get album stick/ &
kill when exists stick/album
rest
expect copy stick/album is secondary
$ get album stick/
expect stick/album is v0
expect copy home/album is main

# The invariants allow one main copy.
story two-gets-make-a-main-copy-at-once
setup schedules=20
publish add a b, add large d/x
hold manifests
$ get album home/ &first
$ get album other/ &second
rest
expect open first
expect open second
release manifests
await first
await second
expect home/album is v0
expect other/album is v0

# The first get was never answered.
story get-waits-for-a-main-copy-that-another-place-replaces
publish add a b
$ get album other/
seeder off
publish add large d/x
$ get album other/ &get
until copy other/album is stalled
expect copy other/album is main
copy other/album home/album
expect open get
$ follow family album --into home
await get => canceled "Paused"
rest
expect copy home/album is main
expect copy other/album is secondary
expect copy other/album is unfinished
seeder on
rest
expect home/album is v1
expect other/album is v0

story get-waits-for-a-main-copy-that-a-share-replaces
setup author
publish add a b
$ get album other/
$ forget album
seeder off
publish add large d/x
$ get album home/ &get
until copy home/album is stalled
expect copy home/album is main
$ share other/album --replace
await get
expect copy other/album is main
expect home/album is v2

story get-finds-a-secondary-copy-at-a-place-that-becomes-main
setup schedules=20
publish add a b
$ get album home/
$ get album other/
$ forget album
expect copy other/album is secondary
publish add b
$ get album other/ &get
run up to 4 steps
expect open get
expect not copy other/album is main
$ follow family album --into other
await get => ok|canceled
check recovery
expect copy other/album is main
expect not copy other/album is secondary
expect other/album is v1

story stick-is-unplugged-while-its-copy-is-removed
setup stick schedules=12
publish add a b d/x
$ get album home/
$ get album stick/
$ remove album --at stick/album &remove
until copy stick/album is being-removed
expect open remove
unplug
await remove => not_found "no disk is mounted"
expect home/album is v0

# The backup took the main role, and the item had two main copies.
story main-copy-is-removed-and-downloaded-again-while-a-backup-begins
setup stick schedules=20
publish add a b, add large d/x
$ get album home/
$ get album stick/ &backup
until copy stick/album is opening
$ remove album &remove
run up to 10 steps
$ get album &get
await remove
await backup
await get
expect stick/album is v0

story main-copy-is-removed-and-followed-again-while-a-backup-begins
setup stick schedules=20
publish add a b, add large d/x
$ get album home/
$ get album stick/ &backup
until copy stick/album is opening
$ remove album &remove
run up to 10 steps
$ follow family album --into home
await remove
await backup
expect stick/album is v0

# The item had two main copies.
story get-returns-the-main-role-while-undo-restores-the-original
setup author schedules=20
publish add a b
$ get album other/
write other/album/a
$ get album home/
expect copy other/album is secondary
$ verify album --repair --at other/album
$ share home/album
$ remove album --delete
$ get album other/ &get
run up to 10 steps
$ undo &undo
await undo
await get
expect home/album is v0

# The rule began a second transfer of one copy, and the engine aborted.
story rule-finds-that-another-command-has-made-the-main-copy
setup schedules=12
publish add a b
$ get album other/
$ remove album
hold manifests
$ follow family album --into home
until held manifests
$ undo
expect copy other/album is main
release manifests
rest
expect not exists home/album

# get began the same update again, and the engine aborted.
story get-meets-an-opening-update-beside-its-demoted-row
setup schedules=12
publish add a b, add large d/x
$ get album other/
write other/album/a
$ get album home/ => ok "stays as a secondary copy"
publish add large d/x
rest
$ get album other/ &first
until copy other/album is opening
hold workers
rest
expect copy other/album is secondary
expect copy other/album is opening
expect open first
$ get album other/ &second
rest
expect open second
release workers
await first
await second

# The new row had no group and no author.
story secondary-copy-of-a-version-that-is-no-longer-listed
setup survivor
publish add a b
$ get album home/
kill
carl leaves
publish add b
$ get carl/album other/
expect other/album is v0
$ info family carl/album --at other/album

# The command counted only a namesake, although the original lacked files too.
story once-fails-while-an-original-is-being-updated
setup author no-ending
publish add a
$ get album home/
$ share home/album
$ follow family album --into home
rest
seeder off
publish add large b
rest
expect copy home/album is original
expect copy home/album is unfinished
$ follow family --into home --once => fails "2 files are not up to date"

# The second must not take the role from the first, which would cancel that.
story two-gets-take-over-from-a-missing-older-copy
setup stick schedules=30
publish add a b, add large d/x
$ get album home/
delete home/album
publish add large d/x
hold manifests
$ get album other/ &first
$ get album stick/ &second
rest
release manifests
await first
await second
expect other/album is v1
expect stick/album is v1
