# A rule that is stuck rests until its obstacle ends, and then goes on by itself.

story rule-rests-while-nobody-has-the-item
publish add a b
seeder off
$ follow family album --into other
rest
check idle
seeder on
rest
expect other/album is v0

story rule-rests-while-its-disk-is-away
setup stick
publish add a b
$ follow family album --into stick
rest
unplug
publish add c
rest
check idle
plug
rest
expect stick/album is v1

story rule-rests-while-a-path-is-occupied
publish add a b
write small other/album
$ follow family album --into other
rest
check idle
delete other/album
pass 1h
expect other/album is v0

story rule-rests-while-its-download-is-paused
publish add a b
seeder off
$ follow family album --into other
rest
$ pause album
rest
check idle
seeder on
$ resume album
rest
expect other/album is v0
