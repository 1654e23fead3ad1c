# An archive that gains nothing for three days is a problem in status, and a
# healthy one is not.

# The rule went on saying that the disk was not mounted.
story disk-of-a-file-that-was-filed-away-is-unplugged-and-comes-back
setup lab single-file archive-on-stick
publish add album
$ follow family album --into stick/archive
check
delete stick/archive/album
pass 6h
trouble unplugged
unplug
kill
check
pass 4d
expect status problem
remedy
pass 6h
expect not status problem

# It stayed a problem for good.
story directory-of-a-file-that-was-filed-away-becomes-writable-again
setup lab single-file
publish add album
$ follow family album --into other/archive
check
delete other/archive/album
trouble unwritable
chmod 555 other/archive
pass 4d
expect status problem
remedy
pass 6h
expect not status problem

story disk-is-replaced-after-a-single-file-was-filed-away
setup lab single-file archive-on-stick
publish add album
$ follow family album --into stick/archive
check
delete stick/archive/album
pass 6h
trouble new-disk
unplug
replace stick
pass 4d
remedy
expect stick/archive/album is v0

story partial-data-is-deleted-while-no-nightly-dump-gets-complete
setup lab
publish add raw/1.csv, add large dump.gz
$ follow family album --into other/archive
check
trouble dump
publish add large dump.gz
check
pass 1d
delete other/archive/album.part
publish add large dump.gz
check
pass 1d
publish add large dump.gz
check
pass 1d
publish add large dump.gz
check
pass 1d
expect other/archive/album/dump.gz is v0
remedy
expect other/archive/album is v4

# Data that arrives a second time is no progress.
story deleted-partial-data-takes-over-three-days-to-arrive-again
setup lab
publish add large raw/1.csv raw/2.csv raw/3.CSV raw/a.jpg raw/B.JPG raw/notes.txt dump.gz
trouble slow
$ follow family album --into other/archive
pass 5d
delete other/archive/album.part
hold new-pieces
pass 4d
expect status problem
release new-pieces
expect not exists other/archive/album
remedy
expect other/archive/album is v0

# 20 of the 21 pieces arrive, and the last one comes amid their repetition. It
# restarts the clock, or there would be a problem as in the story above.
story deleted-partial-data-arrives-again-after-a-new-piece
setup lab
publish add large raw/1.csv raw/2.csv raw/3.CSV raw/a.jpg raw/B.JPG raw/notes.txt dump.gz
trouble slow
$ follow family album --into other/archive
pass 5d
delete other/archive/album.part
hold new-pieces
pass 1d
release new-pieces
hold old-pieces
pass 6h
release old-pieces
pass 60h
expect not status problem
pass 1d
expect not exists other/archive/album
# The 16 deleted pieces that were left take exactly four days.
pass 12h
expect other/archive/album is v0
remedy

story pieces-arrive-again-after-two-deletions-of-partial-data
setup lab
publish add large raw/1.csv raw/2.csv raw/3.CSV raw/a.jpg raw/B.JPG raw/notes.txt dump.gz
trouble slow
$ follow family album --into other/archive
pass 4d
delete other/archive/album.part
pass 1d
delete other/archive/album.part
pass 4d
expect not exists other/archive/album
remedy
expect other/archive/album is v0

# Each restart put off the problem by three days.
story vanished-copy-is-opened-after-a-restart-before-it-is-missed
setup lab schedules=12
publish add raw/1.csv results/3.CSV
# The selection makes the engine open this copy when it starts.
$ follow family album --into other/archive --exclude results
check
trouble vanished
delete other/archive/album
pass 2d
kill
until copy other/archive/album is opening
check
pass 2d
expect status problem
remedy

# Writes to the deleted file succeeded, so what arrived meanwhile was lost too.
story partial-data-of-an-update-is-deleted-while-its-files-are-open
setup lab
publish add raw/1.csv
$ follow family album --into other/archive
check
trouble slow
publish add large dump.gz
check
pass 6h
delete other/archive/album.part
pass 1d
expect other/archive/album is v1

# The rule took the row of that get for its own copy, and ended its wait.
story get-for-another-place-while-the-archive-is-unwritable
setup lab single-file
publish add album
$ follow family album --into other/archive
check
delete other/archive/album
trouble unwritable
chmod 555 other/archive
pass 4d
expect status problem
publish add album
check
hold manifests
$ get album other/job1/ &get
rest
expect open get
release manifests
await get
check
expect status problem
remedy

# The empty folder was taken for somebody else's, and refused for good.
story kill-just-after-an-update-has-made-the-folder-of-a-first-download
setup lab
publish add raw/1.csv, add large dump.gz
trouble withheld dump.gz
$ follow family album --into other/archive
until exists other/archive/album.part/raw/1.csv
publish delete dump.gz, add raw/2.csv
kill when exists other/archive/album
expect not exists other/archive/album/raw/1.csv
remedy
expect other/archive/album is v1

# A clock is stored once an hour, so this one begins again.
story kill-in-the-first-minutes-of-a-nightly-dump
setup lab
publish add raw/1.csv, add large dump.gz
$ follow family album --into other/archive
check
trouble dump
publish add large dump.gz
check
kill
publish add large dump.gz
check
pass 1d
publish add large dump.gz
check
pass 1d
publish add large dump.gz
check
pass 1d
publish add large dump.gz
check
pass 1d
publish add large dump.gz
check
pass 1d
expect status problem
remedy
expect other/archive/album is v6
