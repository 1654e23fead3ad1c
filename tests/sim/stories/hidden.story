# One hidden file kept the whole folder away.
story a-rule-delivers-all-but-the-hidden-file
setup months
publish add a b .git/c
$ follow family album --into home
rest
expect home/album has only a b
expect status note hidden
publish edit a, add d/x
kill within 60 steps
rest
no kill
rest
expect home/album has only a b d/x
expect home/album/a is v1
$ follow family album --into home --hidden
rest
expect home/album is v1
expect not status entry hidden

story a-file-that-moves-to-a-hidden-name-stays
setup months schedules=12
publish add a b
$ follow family album --into home
rest
publish move b .git/c
kill within 60 steps
rest
no kill
rest
publish edit a
rest
expect home/album has only a b
$ get album home/
expect home/album has only a .git/c

story once-fails-without-the-hidden-file
setup months
publish add a .git/c
$ follow family album --once --into home => io "--hidden"
expect home/album has only a
$ follow family album --once --into home --only a
$ follow family album --once --into home --hidden
expect home/album is v0

# The row still lacked the hidden file while its download had all selected.
story consent-comes-while-an-update-opens
setup months schedules=24
publish add a b
$ follow family album --into home
publish add .git/c
$ get album other/ &
run up to 30 steps within 30s
$ follow family album --into home --hidden &
run up to 30 steps within 30s
$ look family album a &
rest
expect home/album is v1
