# Carl leaves the group, and bob continues his folder.

# get updated the other item's copy under the wrong listing, and aborted.
story get-of-an-orphan-whose-content-is-the-main-copy-of-its-successor
setup survivor
publish add a b
$ get album home/
$ get album other/
kill
carl leaves
publish add b
$ follow family bob/album --into home --continue
$ get carl/album other/ => ok|verify

story undo-restores-an-update-whose-place-continue-has-taken
setup survivor
publish add a b
$ get album home/
kill
carl leaves
publish add b
# Both bob's update and the orphan come to be at home/album.
$ remove family carl/album
$ get bob/album home/
delete home/album
$ undo
seeder off
publish add large d/x
$ get bob/album &update
until copy home/album is stalled
$ remove family bob/album
await update => canceled
expect not copy home/album is unfinished
expect home/album is v0
# The orphan is forgotten, and returns as bob's. Once the rule has begun its own
# update, undo would be refused.
$ follow family bob/album --into home --continue &follow
until not copy home/album is known
until copy home/album is stopped
$ undo => ok "is back"
await follow
rest
expect copy home/album is unfinished
expect copy home/album is main
expect not copy home/album is secondary
check recovery
expect home/album is v2

# One version had two main copies.
story undo-restores-an-update-whose-role-continue-has-taken
setup survivor
publish add a b
$ get album home/
kill
carl leaves
publish add b
$ get bob/album other/
seeder off
publish add large d/x
$ get bob/album &update
until copy other/album is stalled
$ remove family bob/album
await update => canceled
$ follow family bob/album --into home --continue
rest
$ undo
expect copy home/album is main
expect copy other/album is secondary

# The handover overwrote that copy's record, which was then called damaged.
story continue-finds-a-secondary-copy-at-the-place-of-the-orphan
setup survivor
publish add a b
$ get album home/
kill
carl leaves
publish add b
$ remove family carl/album
$ get bob/album other/
$ get bob/album home/
delete home/album
$ undo
expect copy home/album is main
expect copy home/album is secondary
$ follow family bob/album --into home --continue
rest
expect not copy home/album is secondary
kill
rest
expect not status entry damaged
expect home/album is v1

# status exited with 0, though bob's versions never arrived.
story once-continue-leaves-the-rule-with-the-author-who-has-left
setup months survivor
publish add a b
$ follow family album --into home
rest
kill
carl leaves
publish add b
$ follow family bob/album --into home --continue --once
expect home/album is v1
publish add a
rest
expect status problem

story author-leaves-before-the-first-download-has-finished
setup months survivor
publish add a, add large b
seeder off
$ follow family album --into home
until copy home/album is stalled
kill
carl leaves
publish add b
rest
expect not exists home/album
expect status problem

# Both downloads used one folder, and replaced each other's files.
story get-for-the-place-of-an-unfinished-secondary-copy-of-another-item
setup survivor
publish add a b
$ get album home/
write home/album/a
kill
carl leaves
publish add b, add large d/x
$ get bob/album stick/
seeder off
publish add large d/x
$ get bob/album other/ &successor
until copy other/album is stalled
expect copy other/album is secondary
$ get carl/album other/ &orphan
rest
seeder on
await successor
await orphan => any
expect other/album is v2

story author-of-an-orphan-is-named
setup survivor
publish add a b
$ get album home/
kill
carl leaves
publish add b
$ ls family
$ look family carl/album a

# A stored download takes the path of an earlier one, where a copy now lies.
story merged-download-spares-the-row-of-a-copy
setup survivor no-ending schedule=1501952
publish add small b, add small a, copy b d/x, add similar large e/f, copy b a/k, delete e/f, add small c
kill within 800 steps
$ share other/album &
run up to 12 steps
$ clear &
run up to 12 steps
ask status
run up to 30 steps within 30s
run up to 12 steps
get marked album
run up to 12 steps
ask status
run up to 4 steps within 30s
$ get album &
ask status
run up to 30 steps within 30s
ask status
run up to 300 steps within 30s
carl leaves
publish add similar medium e/f, copy c e/f, add similar medium b
kill within 800 steps
ask status
run up to 30 steps within 30s
$ get bob/album other/ &
ask status
run up to 4 steps within 30s
publish add similar large d/x, add similar medium a/k
ask status
run up to 4 steps within 30s
$ get bob/album stick/ &
ask status
run up to 300 steps within 30s
$ follows &
run up to 12 steps
$ get bob/album home/ --only d &
run up to 12 steps
ask status
run up to 30 steps within 30s
publish add similar large e/f/z, copy c c, add similar large d, add small a/k
ask status
run up to 30 steps within 30s
$ share home/album &
run up to 12 steps
$ remove --delete bob/album &
run up to 60 steps
$ undo &
run up to 12 steps
get marked bob/album
run up to 12 steps
ask status
run up to 30 steps within 30s
run up to 4 steps within 30s
ask status
run up to 300 steps within 30s
run up to 30 steps within 30s
check silent tracker refreshing
run up to 300 steps within 30s
