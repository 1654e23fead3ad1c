# Commands that write a copy's files: revert, share, undo and take_additions.

# The reverted files counted as edits, which blocked later updates.
story local-revert-of-a-download-that-is-being-shared
setup schedules=12
publish add a b
$ get album home/
publish add a
$ get album home/
$ share home/album &share
until copy home/album is being-shared
run up to 2 steps
hold workers
$ revert family album v0 --local &revert
rest
expect open share
expect open revert
release workers
await share
await revert => fails
expect home/album is v1

# The repair overwrote a part of the record that the share had just stored.
story repair-begins-while-a-share-stores-the-next-version
setup author schedules=30
publish add a b
$ get album home/
$ share home/album
write home/album/a
hold confirmation
$ share home/album --replace &share
until held confirmation
release confirmation
run up to 6 steps
$ verify album --repair &repair
await share
await repair => ok|busy|canceled
kill
rest
expect copy home/album is sharing

# An undo that stopped halfway left files that no record knew.
story undo-finds-one-of-its-files-in-the-way
publish add a b d/x
$ get album home/
$ remove album
write home/album/d
$ undo => exists
expect home/album has only d
expect home/album/d is mine

# The files went into the empty mount point, and the command succeeded.
story stick-is-unplugged-while-a-local-revert-waits-for-its-lock
setup stick single-file
publish add album
$ get album stick/
publish add album
$ get album stick/
$ revert family album v0 --local &revert
# It examines the copy under the lock, and then waits for the lock once more.
until copy stick/album is locked
until copy stick/album is awaited
unplug
expect not copy stick/album is locked
await revert => not_found "no disk is mounted"
expect not exists stick/album
plug
expect stick/album is v1

# The update reopens only after the share, so each waited for the other.
story share-meets-an-update-that-a-local-revert-has-closed
setup months author schedules=20
publish add a b
$ get album home/
publish add a
$ get album home/
seeder off
publish add large d/x
$ get album home/ &update
until copy home/album is stalled
$ revert family album v0 --local &revert
until copy home/album is locked
run up to 6 steps
$ share home/album --replace &share
await revert => ok|canceled
await share
seeder on
await update => ok|canceled

# The file stayed behind as the user's edit.
story local-revert-meets-a-file-that-an-overtaken-download-has-open
setup months keep schedules=12
publish add a b
$ follow family album --into home
rest
publish add a
rest
publish add large d/x
until home/album.part/d/x is open
seeder off
publish add large d/y
until copy home/album is being-removed
expect home/album.part/d/x is open
$ revert family album v0 --local => ok|busy|canceled

# The copy counted as complete until the next periodic check.
story local-revert-changes-the-files-that-a-waiting-share-has-scanned
setup months author schedules=20
publish add a b
$ get album home/
publish add a
$ get album home/
$ revert family album v0 --local &revert
run up to 8 steps
$ share home/album --replace &share
expect open revert
await revert => ok|invalid
await share

# The failure read like a refusal, although the original had changed.
story remove-comes-between-the-two-steps-of-a-revert
setup author
publish add a b
$ get album home/
publish add c
$ get album home/
$ revert family album v0 --exact &revert
until not exists home/album/c
$ remove album &remove
await revert => fails "Restored as"
await remove

# Nothing proves that its files were published, so an update keeps them.
story another-computer-replaces-the-version-of-a-killed-share
setup months author
publish add a b
$ get album home/
$ share home/album
write home/album/c
hold confirmation
$ share home/album --replace &
kill when held confirmation
publish add b

story kill-after-additions-are-taken-and-before-their-share
setup author
publish add a
$ get album home/
$ share home/album
$ take_additions family album &
kill when exists home/album/n
expect newest v0
publish add d/x
check recovery
check copies
expect exists home/album/n
