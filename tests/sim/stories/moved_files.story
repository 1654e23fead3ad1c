# The author moves files that a word of --only selects, or that the user has
# deleted. While a word matches nothing, its files stay wherever they were moved.

# The user may have processed the file, and must learn that no more will come.
story author-moves-the-only-file-of-a-word-after-the-user-deleted-it
setup lab
publish add raw/1.csv results/1.csv
$ follow family album --into other/archive --only raw --only results
check
delete other/archive/album/raw/1.csv
check
publish move raw/1.csv filed/1.csv
check
expect status problem
expect other/archive/album has only results/1.csv

story files-of-a-word-move-into-an-excluded-directory
setup lab
publish add raw/1.csv results/1.csv
$ follow family album --into other/archive --only raw --only results --exclude trip
check
publish move raw/1.csv trip/1.csv
check
expect other/archive/album/trip/1.csv is v1

# A duplicate that outlasts a file is not that file moved.
story author-edits-a-moved-file-that-has-a-duplicate
setup lab
publish add raw/1.csv results/1.csv, copy raw/1.csv trip/1.csv
$ follow family album --into other/archive --only raw --only results
check
publish move raw/1.csv filed/1.csv
check
expect other/archive/album/filed/1.csv is v1
publish edit filed/1.csv
check
expect not exists other/archive/album/trip/1.csv

# The folder passed for a restored backup, and the moved files for deleted ones.
story files-move-in-a-read-only-folder
setup lab
publish add raw/1.csv raw/2.csv results/2.csv
$ follow family album --into other/archive
check
trouble unwritable
chmod 555 other/archive/album
publish move raw/1.csv results/1.csv
check
expect other/archive/album is v1
publish move results/1.csv results/3.CSV
check
remedy
publish add raw/a.jpg
check
expect other/archive/album is v3

story author-edits-and-then-moves-a-file-that-the-user-deleted
setup lab
publish add raw/1.csv raw/2.csv
$ follow family album --into other/archive
check
delete other/archive/album/raw/1.csv
check
publish edit raw/1.csv
check
publish move raw/1.csv filed/1.csv
check
expect other/archive/album has only raw/2.csv

# It was marked for the first word only, and went to the trash.
story file-belongs-to-two-unmatched-words-and-one-matches-again
setup lab
publish add raw/1.csv results/a.jpg
$ follow family album --into other/archive --only raw --only 'raw/*.csv' --only results
check
publish move raw/1.csv filed/1.csv
check
publish add raw/a.jpg
check
expect other/archive/album/filed/1.csv is v1

# The kept file does not restore the deleted one.
story deleted-file-moves-to-the-path-of-a-kept-one
setup lab
publish add raw/1.csv raw/2.csv results/1.csv
$ follow family album --into other/archive --keep
check
publish delete results/1.csv
check
delete other/archive/album/raw/1.csv
check
publish move raw/1.csv results/1.csv
check
expect other/archive/album/results/1.csv is v0
expect not status problem

# They lost their marks there, and their next move sent them to the trash.
story files-of-a-word-pass-through-the-directory-of-another
setup lab
publish add raw/1.csv results/2.csv
$ follow family album --into other/archive --only raw --only results
check
publish move raw/1.csv results/1.csv
check
publish move results/1.csv filed/1.csv
check
expect other/archive/album/filed/1.csv is v2

story job-whose-word-has-lost-its-files-is-deleted
setup lab
publish add raw/1.csv results/1.csv
$ follow family album --into other/archive
check
$ get album other/job1/ --only raw
publish move raw/1.csv filed/1.csv
check
$ get album other/job1/ --only raw => not_found
delete other/job1
check
pass 12h
expect not status problem

# The other word was dropped, and the files of both went to the trash.
story once-repeats-one-of-two-words-that-have-lost-their-files
setup lab
publish add raw/1.csv results/2.csv
$ follow family album --once --into other/job1/ --only raw --only results
publish move raw/1.csv filed/1.csv, move results/2.csv filed/2.csv
check
$ follow family album --once --into other/job1/ --only raw => fails
expect other/job1/album has only filed/1.csv filed/2.csv

story get-restores-a-deleted-file-that-its-author-has-moved
setup lab
publish add raw/1.csv raw/2.csv
$ get album other/job1/
delete other/job1/album/raw/1.csv
publish move raw/1.csv filed/1.csv
check
$ get album other/job1/
expect other/job1/album is v1

# Its files did not exist yet, so the rule took the copy for lost and canceled the get.
story rule-begins-while-a-get-creates-its-copy
setup stick no-ending schedules=12
publish add a b c
$ get album stick/ &get
until copy stick/album is being-created
hold workers
$ follow family album --into other &rule
run up to 40 steps within 1s
release workers
await rule
await get
expect stick/album is v0
