# Updates, repairs and selections of a copy.

# The file was forgotten, and a later version kept it as the user's own.
story selection-leaves-out-a-file-that-an-ended-update-has-placed
publish add a d/x
$ get album home/
seeder off
publish copy a b, add large d/y
$ get album home/ &update
until exists home/album/b
expect open update
ctrl-c update
await update => canceled
publish add d/x
seeder on
$ get album home/ --only d
publish delete b
$ get album home/ --only '*'
expect home/album is v3

# The repair waited for ever for somebody who has the old version.
story repair-of-a-version-that-was-replaced-while-the-engine-was-off
publish add a b
$ get album home/
write home/album/a
kill
publish add b
$ verify album --repair => not_found "no longer shared"

# The repair overwrote the record that the update had just stored.
story update-of-a-secondary-copy-begins-while-a-repair-checks-it
setup schedules=30
publish add a b, add large d/x
$ get album home/
$ get album other/
publish add b
$ get album home/
write other/album/a
$ get album other/ &update
run up to 8 steps
$ verify album --repair --at other/album &repair
expect open update
await update
await repair => ok|busy|not_found|canceled
kill

# A second transfer began for a row that was being removed.
story import-wants-a-version-that-an-update-is-removing
setup keep schedules=30
publish add a b
$ get album other/
$ get album home/
$ export family album album.torrent
publish add b
rest
$ get album home/ &update
until copy home/album is opening
run up to 10 steps
$ import album.torrent &import
await update
await import

# The adoption forgot the copy's exclusions.
story adopt-meets-an-excluded-file
setup months keep
publish add a b d/x
$ get album home/
$ get album home/ --exclude a
publish add a b
$ get album home/ --adopt
expect home/album/a is v0
expect home/album/b is v1

# The pause after background work was a multiple of its duration.
story months-pass-while-a-damaged-copy-is-examined
setup months schedules=20
publish add a b
$ follow family album --into home
rest
write home/album/a
$ verify album &verify
run up to 6 steps
hold workers
pass 90d
release workers
await verify => verify
publish add b
$ follow family album --once --into home => ok|io
expect home/album/b is v1

# No record tells that folder's old files from edits, so they stay.
story download-that-a-share-elsewhere-drops-is-adopted-a-year-later
setup months author
publish add a b
$ get album other/
copy other/album home/album
$ share home/album --replace
expect not copy other/album is known
publish delete a, add d/x
pass 365d
$ get album other/ --adopt
expect other/album/d/x is v1

# The other files stay as they are, and status needs no entry for them.
story only-takes-the-folder-of-a-forgotten-original
setup months
publish add a d/x
$ get album home/
$ share home/album
expect copy home/album is original
$ forget album
publish add a d/x
$ get album home/ --only d --adopt
$ follow family album --into home
rest
expect home/album/d/x is v1
expect not status problem

story lost-profile-leaves-an-old-file-unknown-after-a-local-revert
publish add a d/x
$ get album home/
publish add a d/x
$ get album home/
$ revert family album v0 --local
expect home/album is v0
kill
lose profile
$ get album home/ --only d --adopt
publish add a

# A download fails until the user selects something else.
story last-version-moves-the-only-selected-file
publish add a d/x
$ get album home/ --only d
publish move d/x b
$ get album home/ => not_found
check recovery
check copies
expect home/album is v1

# The file stayed for good, and the advised selection renamed it.
story new-selection-has-the-edited-file-of-an-unmatched-pattern
publish add a d/x
$ get album home/ --only d
publish move d/x b
$ get album home/ => not_found
expect home/album has only b
publish edit b
$ get album home/ => not_found
$ get album home/ --only '*'
expect home/album is v2

# The note about the selection is no second entry for that version.
story version-removes-a-file-and-adds-unselected-ones
setup months
publish add a d/x d/y
$ get album home/ --only d
$ follow family album --into home
rest
publish delete d/y, add b e/f
rest
expect home/album has only d/x
expect status note partial_copy
