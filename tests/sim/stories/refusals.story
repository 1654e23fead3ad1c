# sim_sanitized.sh plays these too, since only a sanitizer sees their faults.

# The refusal paused the download, which freed the reason that it was giving.
story refusal-pauses-a-secondary-download
publish add a
$ get album home/
seeder off
publish add large d/x
$ get album other/ &get
until copy other/album is stalled
write other/album/a
seeder on
await get => exists
expect other/album/a is mine

# While the tracker was slow, the first request took over the second again and
# again, lost its own --only, and succeeded.
story only-of-a-missing-file-fails-beside-a-waiting-update
publish add a
$ get album
publish add c
hold manifests
$ get album home/ --only b &part
rest
get marked album
rest
release manifests
await part => not_found "has no file 'b'"
