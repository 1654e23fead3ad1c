# A followed archive, and scripts that fetch to other directories. The lab's
# model checks each command, and everything at each "check".

# status had a problem for an archive that lacked nothing.
story follow-is-repeated-after-the-user-deleted-a-file
setup lab
publish add raw/1.csv raw/2.csv results/1.csv
$ follow family album --into other/archive --only raw
check
delete other/archive/album/raw/1.csv
check
$ follow family album --into other/archive --only results
check
expect other/archive/album has only raw/2.csv results/1.csv
expect not status problem

# Such a copy gets no update, so status 0 hid the new files.
story once-for-a-folder-whose-only-file-was-deleted
setup lab
publish add raw/1.csv results/1.csv
$ follow family album --once --into other/job1/ --only raw
delete other/job1/album/raw/1.csv
publish add raw/2.csv
check
$ follow family album --once --into other/job1/ --only raw => fails "were deleted"

# The row stayed as it was, and the command succeeded without the files.
story once-looks-at-a-deleted-copy-while-its-transfer-is-busy
setup lab schedules=20
publish add raw/1.csv results/1.csv
$ follow family album --once --into other/job1/
$ verify album &verify
run up to 4 steps
hold workers
delete other/job1
$ follow family album --once --into other/job1/ &once
run up to 40 steps
release workers
await once
expect other/job1/album is v0

# get made the main copy, so the rule updated and narrowed the job's directory.
story get-for-another-place-while-the-rule-selects-nothing
setup lab
publish add raw/1.csv
$ follow family --into other/archive --only trip
check
expect not exists other/archive/album
$ get album other/job1/
publish add trip/a.jpg
check
expect other/job1/album is v0
expect other/archive/album has only trip/a.jpg

# The second get replaced the first, and inherited its --only.
story get-for-another-place-while-a-get-waits-for-the-archive-disk
setup lab archive-on-stick
publish add raw/1.csv results/1.csv
$ follow family album --into stick/archive
check
trouble unplugged
unplug
check
$ get album stick/archive/ --only raw &archive
rest
expect open archive
$ get album other/job1/
expect other/job1/album is v0
expect open archive
remedy
await archive

# It took the role back, and the rule's demotion canceled the command.
story get-names-a-former-main-copy-while-the-archive-is-gone
setup lab
publish add raw/1.csv
$ follow family album --once --into other/job1/
expect copy other/job1/album is main
$ follow family album --into other/archive
check
trouble vanished
delete other/archive
publish add raw/2.csv
pass 6h
$ get album other/job1/
check
expect copy other/job1/album is secondary
remedy

# The words were dropped, and get exited with 0 without its files.
story only-is-merged-with-the-download-of-a-rule-with-other-words
setup lab
publish add raw/1.csv results/1.csv trip/a.jpg
hold manifests
$ follow family album --into other/archive --only raw
until held manifests
$ get album other/archive/ --only results &get
rest
expect open get
release manifests
await get
expect other/archive/album/results/1.csv is v0

# The job took the main role, and status lost its problem.
story get-finds-the-files-of-a-killed-job-while-the-archive-is-gone
setup lab
publish add raw/1.csv raw/2.csv
$ follow family album --into other/archive
check
trouble vanished
delete other/archive
pass 6h
$ follow family album --once --into other/job1/ &
kill when exists other/job1/album
rest
$ get album other/job1/
publish add results/1.csv
check
pass 4d
expect status problem
expect not copy other/job1/album is main
remedy

story only-for-an-emptied-archive-whose-rule-has-new-words
setup lab
publish add raw/1.csv results/1.csv trip/a.jpg
$ follow family album --into other/archive --only raw
check
delete other/archive/album/raw/1.csv
pass 6h
$ follow family album --into other/archive --only results
check
$ get album other/archive/ --only trip
expect other/archive/album/trip/a.jpg is v0
check
expect other/archive/album/results/1.csv is v0

# The new copy became the main one, and inherited the old selection.
story only-for-another-place-while-the-main-copy-is-changed
setup lab
publish add raw/1.csv raw/2.csv results/1.csv
$ get album other/job1/ --only raw
delete other/job1/album/raw/1.csv
$ get album other/job2/ --only results
expect other/job2/album has only results/1.csv
expect copy other/job2/album is secondary

# --once failed for files that its own --only did not name.
story once-for-an-archive-in-which-get-has-excluded-files-of-the-rule
setup lab
publish add raw/1.csv results/1.csv
$ follow family album --into other/archive --only raw --only results
check
$ get album other/archive/ --exclude results
check
$ follow family album --once --into other/archive/ --only raw

# The new copy had only the typed words, and the rule kept them for good.
story only-for-an-archive-that-has-vanished
setup lab schedules=12
publish add raw/1.csv results/1.csv
$ follow family album --into other/archive
check
trouble vanished
delete other/archive
publish add raw/2.csv
$ get album other/archive/ --only raw
publish add results/2.csv
pass 6h
expect other/archive/album is v2

# get said that it had copied the folder, and brought nothing.
story get-for-a-copy-that-the-only-of-a-job-has-left-empty
setup lab
publish add raw/1.csv results/1.csv
$ follow family album --once --into other/job1/ --only raw
publish delete raw/1.csv
check
$ follow family album --once --into other/job1/ --only raw => fails
expect not exists other/job1/album/raw/1.csv
$ get album other/job1/
expect other/job1/album is v1

# The item is skipped, while the stored rule refills its archive.
story once-with-a-word-that-matches-nothing-for-a-vanished-archive
setup lab
publish add raw/1.csv
$ follow family --into other/archive
check
trouble vanished
delete other/archive
check
$ follow family --once --into other/archive/ --only trip => fails
remedy
expect other/archive/album is v0

# Once their exclusion had ended, the old words fetched files.
story once-for-a-copy-whose-earlier-only-was-wholly-excluded
setup lab
publish add raw/a.jpg trip/a.jpg
$ follow family album --once --into other/job1/ --only raw --exclude '*.csv'
publish delete raw/a.jpg, add raw/1.csv
check
$ follow family album --once --into other/job1/ --only raw --exclude '*.csv' => fails
expect not exists other/job1/album/raw/a.jpg
$ follow family album --once --into other/job1/ --only trip
expect other/job1/album has only trip/a.jpg

# The copy looked like somebody else's, and the job failed for good.
story kill-while-once-adds-words-to-its-own-copy
setup lab schedules=30
publish add raw/1.csv results/1.csv
$ follow family album --once --into other/job1/ --only raw
$ follow family album --once --into other/job1/ --only results &once
run up to 12 steps
expect open once
commit profile
kill
$ follow family album --once --into other/job1/ --only results
expect other/job1/album is v0

# One of them may fail, but they must not undo each other's selection for ever.
story two-jobs-with-opposite-exclusions-for-one-copy
setup lab schedules=30
publish add raw/1.csv results/1.csv trip/a.jpg
$ follow family album --once --into other/job1/ --exclude raw --exclude results
$ follow family album --once --into other/job1/ --exclude raw &first
$ follow family album --once --into other/job1/ --exclude results &second
await first => any
await second => any
