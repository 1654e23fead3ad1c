# With --keep, a file that the author replaces stays in the trash for good.

# The trash looked up --keep under the old item, and the file expired.
story continue-after-a-kill-that-left-an-archived-file-unrecorded
setup months keep survivor
publish add a b
$ follow family album --into home
rest
publish add a
until trash has v0 a
kill
carl leaves
publish add d/x
$ follow family bob/album --into home --continue
rest
pass 90d
expect trash has v0 a

story no-keep-after-a-kill-that-left-an-archived-file-unrecorded
setup months keep
publish add a b
$ get album home/
publish add a
$ get album home/ &
until trash has v0 a
kill
rest
pass 20d
$ get album home/ --no-keep
pass 20d
expect trash has v0 a

story local-revert-after-a-kill-that-left-an-archived-file-unrecorded
setup months keep
publish add a b
$ get album home/
publish add b
$ get album home/
publish add a
$ get album home/ &
until trash has v0 a
kill
rest
$ revert family album v1 --local
pass 90d
expect home/album/a is v0
expect trash has v0 b
