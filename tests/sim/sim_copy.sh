#!/bin/sh
# SPDX-License-Identifier: MIT
# The life of a copy in virtual time. main.c says how to run more seeds, or one.
sim=${builddir:-.}/tests/sim/sim_copy
# 1446: a selection leaves out a file that an ended update has placed.
# 3043: a repair of a version that was replaced while the engine was off.
# 427: a newer version appears while a new place takes over.
# 533: a kill just after a first backup has got its name.
# 798: two commands make a main copy at once.
# 1560: a command waits for a main copy that another place replaces.
# 4115: a command has found a further copy at a place that then gets the main one.
# 246: the stick is unplugged while its copy is removed.
# 6849: as 427, but the earlier main copy has another version.
# 6671, 6758: the main copy is removed and ordered again while a backup begins.
for seed in 1446 3043 427 533 798 1560 4115 246 6849 6671 6758; do
    "$sim" 4 $seed || exit
done
# 3746: a further copy is made of a version that is no longer listed.
"$sim" --all 2 3746 || exit
# 4510: a get returns the main role to a copy while undo restores the original.
"$sim" --all 2 4510 || exit
# 333206529: a follow rule's download finds that another has made the main copy.
"$sim" --all 2 333206529 || exit
# 333209430: a local revert of a download that is being shared.
"$sim" --all 3 333209430 || exit
# 333209302: a repair begins while a share stores the next version.
"$sim" --all 2 333209302 || exit
# 62194584: an undo finds one of its files in the way.
"$sim" --all 2 62194584 || exit
# 710001356: a get of an orphan whose content is now its successor's main copy.
"$sim" --all 2 710001356 || exit
# 810003387: the stick is unplugged while a local revert waits for its lock.
"$sim" --all 2 810003387 || exit
# 720000174: get --adopt meets a follow rule that retries at the same place.
"$sim" --all 2 720000174 || exit
# 820001735: undo restores an update whose place follow --continue has taken.
"$sim" --all 2 820001735 || exit
# 830000438: follow --continue finds a secondary copy at the orphan's place.
"$sim" --all 3 830000438 || exit
# 990505012: an update of a secondary copy begins while a repair checks it.
"$sim" --all 2 990505012 || exit
# 451: an import wants a version that an update is removing from that place.
"$sim" --keep 2 451 || exit
# 1050000098: follow --continue, after a kill has lost what the trash knew of an archived file.
"$sim" --months --keep 2 1050000098 || exit
# 1100000697: a share meets an update that a local revert has closed.
"$sim" --months --all 3 1100000697 || exit
# 1070000173: get --adopt meets an excluded file.
"$sim" --months --keep 2 1070000173 || exit
# 1070000925: two rules with different selections want one item.
"$sim" --months --all 2 1070000925 || exit
# 1080000495: --no-keep, after a kill has lost what the trash knew of an archived file.
"$sim" --months --keep 2 1080000495 || exit
# 1120000278: a local revert, after the same.
"$sim" --months --keep 2 1120000278 || exit
# 1140000387: a local revert meets a file that an overtaken download still has open.
"$sim" --months --keep 2 1140000387 || exit
# 1150000855: months pass while a damaged copy is examined.
"$sim" --months --all 2 1150000855 || exit
# 1150000977: a local revert changes the files that a waiting share has scanned.
"$sim" --months --all 2 1150000977 || exit
# 1160000916: follow --once has failed, and a get for the same version is stuck.
"$sim" --months --all 2 1160000916 || exit
# 1170000999: a get takes over the order of a follow rule.
"$sim" --months --all 2 1170000999 || exit
# 1300001044: a share elsewhere drops the main download, which is adopted a year later.
"$sim" --months --all 2 1300001044 || exit
# 804629259: get --only takes the folder of a forgotten original.
"$sim" --months --all 2 804629259 || exit
# 1181000052: a copy appears at the path that follow --once has just chosen.
"$sim" --all 2 1181000052 || exit
# 1183000350: a lost profile leaves an old file unknown, after a local revert.
"$sim" --all 2 1183000350 || exit
# 1185000107: the last version moves the only file of the selection.
"$sim" --all 2 1185000107 || exit
# 1185000256: a rule for another directory meets a running get at a job's path.
"$sim" --all 2 1185000256 || exit
# 1186000129: follow --exclude, while a get waits for a stalled download.
"$sim" --months --all 2 1186000129 || exit
# 1186000186: a piece is reused just after a jump of the clock.
"$sim" --months --all 2 1186000186 || exit
# 1187000117: follow --once --continue leaves the rule with the author who has left.
# 1187000135, 1188000128: the author leaves before a first download has finished.
for seed in 1187000117 1187000135 1188000128; do
    "$sim" --months --all 2 $seed || exit
done
# 1189000200: get meets an update that is opening, beside its demoted old row.
"$sim" --all 2 1189000200 || exit
# 1189000367: get for the place of another item's unfinished secondary copy.
"$sim" --all 2 1189000367 || exit
# 1189000632: a new selection has a lost word's file, which the author has edited.
"$sim" --all 2 1189000632 || exit
# 1192001473: remove comes between the two steps of a revert.
"$sim" --all 2 1192001473 || exit
# 1190102242: --once for a forgotten single file that has a new version.
"$sim" --all 2 1190102242 || exit
# 1190302164: one version removes a file, and adds some that are not selected.
"$sim" --months --all 2 1190302164 || exit
# 1197002158, 1198100343: new versions follow a dismissed entry.
# 1197004069: another computer replaces the version of a killed share.
for seed in 1197002158 1198100343 1197004069; do
    "$sim" --months --all 2 $seed || exit
done
# 1198200382: a kill comes after additions are taken, and before their share.
"$sim" --all 2 1198200382 || exit
# 1300100021: the author of an orphan is named.
"$sim" --all 2 1300100021 || exit
# 500014: follow is repeated for an archive in which the user has deleted a file.
"$sim" --lab 2 500014 || exit
# 600134: --once for a folder whose only file the user has deleted.
"$sim" --lab 2 600134 || exit
# 800067: --once looks at a deleted copy while its transfer is busy.
"$sim" --lab 2 800067 || exit
# 600027: get for another place, while the rule selects nothing of the item.
"$sim" --lab 2 600027 || exit
# 800126: get for another place, while a get waits for the archive's disk.
"$sim" --lab 2 800126 || exit
# 1183000048: get names a job's copy that once was main, while the archive is gone.
"$sim" --lab 2 1183000048 || exit
# 1183000063: get --only is merged with the order of a rule that has other words.
"$sim" --lab 2 1183000063 || exit
# 1183000215: the disk of a file that was filed away is unplugged, and comes back.
"$sim" --lab 2 1183000215 || exit
# 1183000567: the author moves a word's only file, which the user has deleted.
"$sim" --lab 2 1183000567 || exit
# 1183000844: the files of a lost word move into an excluded directory.
"$sim" --lab 2 1183000844 || exit
# 1183000925: the directory of a file that was filed away becomes writable again.
"$sim" --lab 2 1183000925 || exit
# 1183000927: the author edits a lost word's file, of which there is a duplicate.
"$sim" --lab 2 1183000927 || exit
# 1184001011: get finds the files of a killed job, while the archive is gone.
"$sim" --lab 2 1184001011 || exit
# 1184000054, 1184000307: get --only for an emptied archive whose rule has new words.
"$sim" --lab 2 1184000054 && "$sim" --lab 2 1184000307 || exit
# 1184000082: get --only for another place, while the main copy is changed.
"$sim" --lab 2 1184000082 || exit
# 1184001263: files move in a read-only folder, whose mark cannot be replaced.
"$sim" --lab 2 1184001263 || exit
# 1184001504: --once for an archive in which get has excluded files of the rule.
"$sim" --lab 2 1184001504 || exit
# 1186000010: the author edits a file that the user has deleted, and then moves it.
"$sim" --lab 2 1186000010 || exit
# 1186000640: a file belongs to two lost words, and one of them matches again.
"$sim" --lab 2 1186000640 || exit
# 1186000350: a deleted file moves to the path of a kept one.
"$sim" --lab 2 1186000350 || exit
# 1187000456: partial data is deleted while no nightly dump gets complete.
"$sim" --lab 2 1187000456 || exit
# 1187000556: get --only for an archive that has vanished.
"$sim" --lab 2 1187000556 || exit
# 1187000337: the files of a lost word pass through another word's directory.
"$sim" --lab 2 1187000337 || exit
# 1187000389: deleted partial data takes more than three days to arrive again.
"$sim" --lab 2 1187000389 || exit
# 1190900111: a piece arrives again after the second deletion since it first did.
"$sim" --lab 2 1190900111 || exit
# 1192000706: after a restart, a vanished copy is opened before it is missed.
"$sim" --lab 2 1192000706 || exit
# 1192000724: get for a job's copy whose --only has left it empty.
"$sim" --lab 2 1192000724 || exit
# 1193000331: the partial data of an update is deleted while its files are open.
"$sim" --lab 2 1193000331 || exit
# 1193001508: as 1187000389, after a piece that had never arrived.
"$sim" --lab 2 1193001508 || exit
# 1193001433: get for another place, while the archive is unwritable.
"$sim" --lab 2 1193001433 || exit
# 1193001979: a kill just after an update has made a first download's folder.
"$sim" --lab 2 1193001979 || exit
# 1195000615: the disk is replaced after a single file was filed away.
"$sim" --lab 2 1195000615 || exit
# 1195003020: a job whose word has lost its files is deleted.
"$sim" --lab 2 1195003020 || exit
# 1196000218: --once with a word that matches nothing, for a vanished archive.
"$sim" --lab 2 1196000218 || exit
# 1197000442: --once repeats one of two words that have lost their files.
"$sim" --lab 2 1197000442 || exit
# 1197000690: --once for a copy whose earlier --only was wholly excluded.
"$sim" --lab 2 1197000690 || exit
# 1196101064: get restores a deleted file that its author has moved.
"$sim" --lab 2 1196101064 || exit
# 1200000340: a kill while --once adds words to its own copy.
"$sim" --lab 2 1200000340 || exit
# 1201000046: a kill in the first minutes of a nightly dump.
"$sim" --lab 2 1201000046 || exit
# 4007: follow, while another command widens a partial copy.
"$sim" --all 1 4007 || exit
# 245135338: a followed copy is queued behind stalled secondary ones.
"$sim" --months --keep 1 245135338 || exit
"$sim" --lab 60 || exit
"$sim" --keep 24 || exit
"$sim" --months --keep 30 && "$sim" --months --all 20 || exit
"$sim" 130 && "$sim" --turns 20 && "$sim" --all 60 && "$sim" --scenes 336
