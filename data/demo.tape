p2ptui-tape 1 now=1799100325
10 session logged_in=1 runs_on=1 tracker="t1.lab:16666" user="bob" trackers_total=1 listen_port=38647
10 session logged_in=1 runs_on=1 tracker="t1.lab:16666" user="bob" trackers_total=1 listen_port=38647
12 reply asked=WATCH
12 reply asked=WATCH
13 rows part=1 rows=transfers
 group="holidays" name="route.gpx" item_name="route.gpx" hash="be02ffde532c687215a9df3290752bf4155a802fc38d5dcc8cc373c6677b0f3e" path="/home/bob/route.gpx" state=7 priority=1 size=1259520 have=1259520 piece_count=5 pieces_have=5 piece_length=262144 is_only_here=1 finished=1799100321 took_ms=11 givers="dave" is_main=1
 group="holidays" name="Cabin booking.pdf" item_name="Cabin booking.pdf" hash="befe409acb83809e0c2ee896c090436a2810b09d3ab7a9ab889031a416aafad0" path="/home/bob/Cabin booking.pdf" state=7 priority=1 size=348160 have=348160 piece_count=2 pieces_have=2 piece_length=262144 is_only_here=1 finished=1799100321 took_ms=4 givers="alice" is_main=1
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="0de442196a41f90e7f57f0717c4619694d07595ec9a784c9884aba537f9990ac" path="/home/bob/Winter 2025.mkv" state=7 priority=1 size=40894464 have=40894464 piece_count=156 pieces_have=156 piece_length=262144 is_only_here=1 finished=1799100321 took_ms=251 givers="alice" is_main=1
15 session connected=1 logged_in=1 runs_on=1 tracker="t1.lab:16666" user="bob" trackers_up=1 trackers_total=1 listen_port=38647
15 rows rows=lately
 time=1799100321 kind=1 group="holidays" name="Winter 2025.mkv" files=2 bytes=41242624 text="2 items of holidays are downloaded, 39 MiB"
 time=1799100321 user="alice" group="holidays" name="Winter 2025.mkv" files=2 bytes=41242624 text="alice shared 2 items with holidays"
 time=1799100321 user="dave" group="holidays" name="route.gpx" files=1 bytes=1259520 text="dave shared route.gpx with holidays"
 time=1799100321 user="carol" group="singers" name="Requiem, rehearsal 3.flac" files=1 bytes=3174400 text="carol shared Requiem, rehearsal 3.flac with singers"
 time=1799100321 kind=5 user="carol" group="singers" text="you are in singers now, carol let you in"
 time=1799100321 kind=1 group="holidays" name="route.gpx" files=1 bytes=1259520 text="route.gpx is downloaded, from dave"
 time=1799100320 kind=4 user="dave" text="dave came online"
 time=1799100319 kind=4 user="carol" text="carol came online"
 time=1799100318 kind=5 user="alice" group="holidays" text="you are in holidays now, alice let you in"
15 rows rows=traffic
 total_down=42502144 until=1799100326 slots=60 slot_s=1 down=54*0,1259520,41242624,64*0
 user="dave" total_down=1259520 until=1799100326 slots=60 slot_s=1 down=54*0,1259520,65*0
 user="alice" total_down=41242624 until=1799100326 slots=60 slot_s=1 down=55*0,41242624,64*0
 span=1 total_down=42502144 until=1799100330 slots=120 slot_s=30 down=119*0,42502144
 span=1 user="dave" total_down=1259520 until=1799100330 slots=120 slot_s=30 down=119*0,1259520
 span=1 user="alice" total_down=41242624 until=1799100330 slots=120 slot_s=30 down=119*0,41242624
 span=2 total_down=42502144 until=1799100900 slots=96 slot_s=900 down=95*0,42502144,24*0
 span=2 user="dave" total_down=1259520 until=1799100900 slots=96 slot_s=900 down=95*0,1259520,24*0
 span=2 user="alice" total_down=41242624 until=1799100900 slots=96 slot_s=900 down=95*0,41242624,24*0
 span=3 total_down=42502144 until=1799107200 slots=120 slot_s=21600 down=119*0,42502144
 span=3 user="dave" total_down=1259520 until=1799107200 slots=120 slot_s=21600 down=119*0,1259520
 span=3 user="alice" total_down=41242624 until=1799107200 slots=120 slot_s=21600 down=119*0,41242624
19 reply asked=LIST_REQUESTS rows=requests
20 session connected=1 logged_in=1 runs_on=1 tracker="t1.lab:16666" user="bob" trackers_up=1 trackers_total=1 listen_port=38647 callable=1
21 reply asked=LIST_GROUPS rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" visited=1799100321 files=3 only_here=3 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
25 reply asked=WATCH group="holidays" name="Cabin booking.pdf"
26 reply asked=MEMBERS group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c"
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4"
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647"
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
26 reply asked=LIST_FILES group="holidays" rows=files
 group="holidays" name="route.gpx" item_name="route.gpx" hash="be02ffde532c687215a9df3290752bf4155a802fc38d5dcc8cc373c6677b0f3e" size=1259520 publisher="dave" time=1798927525 seeders=1 piece_count=5 piece_length=262144 state=7 have=1259520 copies=1 copies_off=1
 group="holidays" name="Cabin booking.pdf" item_name="Cabin booking.pdf" hash="befe409acb83809e0c2ee896c090436a2810b09d3ab7a9ab889031a416aafad0" size=348160 publisher="alice" time=1798841125 seeders=1 piece_count=2 piece_length=262144 state=7 have=348160 copies=1 copies_off=1
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="0de442196a41f90e7f57f0717c4619694d07595ec9a784c9884aba537f9990ac" size=40894464 publisher="alice" time=1797026725 seeders=1 piece_count=156 piece_length=262144 state=7 have=40894464 copies=1 copies_off=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="5d1d346864c3cc6fd83dce6c643b7b5cbba9d090c606d5abc61f1cd9a3e67072" size=12016896 is_directory=1 files=200 publisher="carol" time=1799082325 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="02652a6bf8f6c7c0590b33ba3f0cacf184011753ffec554f7a157aaea4c178f7" size=22020096 publisher="alice" time=1799089525 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" size=69206016 publisher="alice" time=1799093125 seeders=3 is_new=1 piece_count=264 piece_length=262144 copies=3
42 reply asked=WATCH group="holidays" name="Summer in Norway.mkv"
57 reply asked=LIST_FILES group="holidays" rows=files
 group="holidays" name="route.gpx" item_name="route.gpx" hash="be02ffde532c687215a9df3290752bf4155a802fc38d5dcc8cc373c6677b0f3e" size=1259520 publisher="dave" time=1798927525 seeders=1 piece_count=5 piece_length=262144 state=7 have=1259520 copies=1 copies_off=1
 group="holidays" name="Cabin booking.pdf" item_name="Cabin booking.pdf" hash="befe409acb83809e0c2ee896c090436a2810b09d3ab7a9ab889031a416aafad0" size=348160 publisher="alice" time=1798841125 seeders=1 piece_count=2 piece_length=262144 state=7 have=348160 copies=1 copies_off=1
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="0de442196a41f90e7f57f0717c4619694d07595ec9a784c9884aba537f9990ac" size=40894464 publisher="alice" time=1797026725 seeders=1 piece_count=156 piece_length=262144 state=7 have=40894464 copies=1 copies_off=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="5d1d346864c3cc6fd83dce6c643b7b5cbba9d090c606d5abc61f1cd9a3e67072" size=12016896 is_directory=1 files=200 publisher="carol" time=1799082325 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="02652a6bf8f6c7c0590b33ba3f0cacf184011753ffec554f7a157aaea4c178f7" size=22020096 publisher="alice" time=1799089525 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" size=69206016 publisher="alice" time=1799093125 seeders=3 is_new=1 piece_count=264 piece_length=262144 copies=3
63 rows rows=requests
269 rows group="holidays" part=1 rows=files
 group="holidays" name="route.gpx" item_name="route.gpx" hash="be02ffde532c687215a9df3290752bf4155a802fc38d5dcc8cc373c6677b0f3e" size=1259520 publisher="dave" time=1798927525 seeders=1 piece_count=5 piece_length=262144 state=7 have=1259520 copies=1 copies_off=1
 group="holidays" name="Cabin booking.pdf" item_name="Cabin booking.pdf" hash="befe409acb83809e0c2ee896c090436a2810b09d3ab7a9ab889031a416aafad0" size=348160 publisher="alice" time=1798841125 seeders=1 piece_count=2 piece_length=262144 state=7 have=348160 copies=1 copies_off=1
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="0de442196a41f90e7f57f0717c4619694d07595ec9a784c9884aba537f9990ac" size=40894464 publisher="alice" time=1797026725 seeders=1 piece_count=156 piece_length=262144 state=7 have=40894464 copies=1 copies_off=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="5d1d346864c3cc6fd83dce6c643b7b5cbba9d090c606d5abc61f1cd9a3e67072" size=12016896 is_directory=1 files=200 publisher="carol" time=1799082325 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="02652a6bf8f6c7c0590b33ba3f0cacf184011753ffec554f7a157aaea4c178f7" size=22020096 publisher="alice" time=1799089525 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" size=69206016 publisher="alice" time=1799093125 seeders=3 is_new=1 piece_count=264 piece_length=262144 copies=3
269 rates disk_free=81618505728
318 rows rows=news
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" size=69206016 publisher="alice" time=1799093125 seeders=3 is_new=1 piece_count=264 piece_length=262144 copies=3
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="02652a6bf8f6c7c0590b33ba3f0cacf184011753ffec554f7a157aaea4c178f7" size=22020096 publisher="alice" time=1799089525 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="5d1d346864c3cc6fd83dce6c643b7b5cbba9d090c606d5abc61f1cd9a3e67072" size=12016896 is_directory=1 files=200 publisher="carol" time=1799082325 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
568 rows group="holidays" part=2 rows=files
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" size=69206016 publisher="alice" time=1799093125 seeders=3 is_new=1 holders="alice\x0acarol\x0adave" holders_off="" piece_count=264 piece_length=262144 copies=3
631 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=3 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
631 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c"
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4"
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647"
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
832 rows group="holidays" part=2 rows=files
 group="holidays" name="route.gpx" item_name="route.gpx" hash="be02ffde532c687215a9df3290752bf4155a802fc38d5dcc8cc373c6677b0f3e" size=1259520 publisher="dave" time=1798927525 seeders=2 piece_count=5 piece_length=262144 state=7 have=1259520 copies=2
 group="holidays" name="Cabin booking.pdf" item_name="Cabin booking.pdf" hash="befe409acb83809e0c2ee896c090436a2810b09d3ab7a9ab889031a416aafad0" size=348160 publisher="alice" time=1798841125 seeders=2 piece_count=2 piece_length=262144 state=7 have=348160 copies=2
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="0de442196a41f90e7f57f0717c4619694d07595ec9a784c9884aba537f9990ac" size=40894464 publisher="alice" time=1797026725 seeders=2 piece_count=156 piece_length=262144 state=7 have=40894464 copies=2
832 rows part=2 rows=transfers
 group="holidays" name="route.gpx" item_name="route.gpx" hash="be02ffde532c687215a9df3290752bf4155a802fc38d5dcc8cc373c6677b0f3e" path="/home/bob/route.gpx" state=7 priority=1 size=1259520 have=1259520 piece_count=5 pieces_have=5 piece_length=262144 finished=1799100321 took_ms=11 givers="dave" is_main=1
 group="holidays" name="Cabin booking.pdf" item_name="Cabin booking.pdf" hash="befe409acb83809e0c2ee896c090436a2810b09d3ab7a9ab889031a416aafad0" path="/home/bob/Cabin booking.pdf" state=7 priority=1 size=348160 have=348160 piece_count=2 pieces_have=2 piece_length=262144 finished=1799100321 took_ms=4 givers="alice" is_main=1
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="0de442196a41f90e7f57f0717c4619694d07595ec9a784c9884aba537f9990ac" path="/home/bob/Winter 2025.mkv" state=7 priority=1 size=40894464 have=40894464 piece_count=156 pieces_have=156 piece_length=262144 finished=1799100321 took_ms=251 givers="alice" is_main=1
1318 rows rows=lately
 time=1799100324 user="alice" group="holidays" name="Summer in Norway.mkv" files=4 bytes=132468736 text="alice shared 4 items with holidays"
 time=1799100322 user="carol" group="holidays" name="photos-2026" files=1 bytes=12016896 text="carol shared photos-2026 with holidays"
 time=1799100321 kind=1 group="holidays" name="Winter 2025.mkv" files=2 bytes=41242624 text="2 items of holidays are downloaded, 39 MiB"
 time=1799100321 user="dave" group="holidays" name="route.gpx" files=1 bytes=1259520 text="dave shared route.gpx with holidays"
 time=1799100321 user="carol" group="singers" name="Requiem, rehearsal 3.flac" files=1 bytes=3174400 text="carol shared Requiem, rehearsal 3.flac with singers"
 time=1799100321 kind=5 user="carol" group="singers" text="you are in singers now, carol let you in"
 time=1799100321 kind=1 group="holidays" name="route.gpx" files=1 bytes=1259520 text="route.gpx is downloaded, from dave"
 time=1799100320 kind=4 user="dave" text="dave came online"
 time=1799100319 kind=4 user="carol" text="carol came online"
 time=1799100318 kind=5 user="alice" group="holidays" text="you are in holidays now, alice let you in"
1384 rows rows=news
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" size=69206016 publisher="alice" time=1799093125 seeders=3 is_new=1 holders="alice\x0acarol\x0adave" holders_off="" piece_count=264 piece_length=262144 copies=3
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="02652a6bf8f6c7c0590b33ba3f0cacf184011753ffec554f7a157aaea4c178f7" size=22020096 publisher="alice" time=1799089525 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="5d1d346864c3cc6fd83dce6c643b7b5cbba9d090c606d5abc61f1cd9a3e67072" size=12016896 is_directory=1 files=200 publisher="carol" time=1799082325 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
2009 session connected=1 logged_in=1 runs_on=1 tracker="t1.lab:16666" user="bob" trackers_up=1 trackers_total=1 listen_port=38647 callable=1
2061 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=3 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
2061 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c"
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4"
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647"
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
5332 progress name="Summer in Norway.mkv" phase=4 total=69206016 rate=229817 eta=301 peers=3 rows=transfers
 
5582 progress name="Summer in Norway.mkv" phase=4 done=262144 total=69206016 rate=602435 eta=165 peers=3 rows=transfers
 givers="carol"
5682 rows rows=news
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" size=69206016 publisher="alice" time=1799093125 seeders=3 leechers=1 piece_count=264 piece_length=262144 state=4 have=524288 copies=3
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="02652a6bf8f6c7c0590b33ba3f0cacf184011753ffec554f7a157aaea4c178f7" size=22020096 publisher="alice" time=1799089525 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="5d1d346864c3cc6fd83dce6c643b7b5cbba9d090c606d5abc61f1cd9a3e67072" size=12016896 is_directory=1 files=200 publisher="carol" time=1799082325 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
5732 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
5732 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c"
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4"
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647"
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
5833 progress name="Summer in Norway.mkv" phase=4 done=786432 total=69206016 rate=886021 eta=122 peers=3 rows=transfers
 givers="carol 67%, alice 33%"
5833 rows group="holidays" part=2 rows=files
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" size=69206016 publisher="alice" time=1799093125 seeders=3 leechers=1 holders="alice\x0acarol\x0adave" holders_off="" piece_count=264 piece_length=262144 state=4 have=786432 copies=3
5833 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=786432 piece_count=264 pieces_have=3 piece_length=262144 rate_down=886021 total_down=1196032 eta=122 peers=3 seeders=3 givers="carol 67%, alice 33%" is_main=1 spark_down=31*0,229817
5833 rates limit_down_measured=886021 rate_down=886021 disk_free=81618505728
5833 pieces group="holidays" name="Summer in Norway.mkv" senders="524288 carol\x0a262144 alice\x0a" rates_down=119*0,229817 pieces=264 length=262144 have=21*0,1,157*0,1,10*0,1,73*0 copies=264*3 source=21*0,128,157*0,128,10*0,129,73*0 arriving=235,228,247,47,83,3,27,13,260,55,200,62,171 letters=2*97,99,97,98,97,99,98,97,98,99,98,97 blocks_done=6,0,12,0,7,8*0 blocks_total=13*16 down=119*0,229817
5833 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:34657" client="p2ptui 0.9.0" rate_down=454710 total_down=622592 queue=80 rtt_ms=31 pieces=264 is_seed=1 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=273856 total_down=376832 queue=44 rtt_ms=39 pieces=264 is_seed=1 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:33881" client="p2ptui 0.9.0" rate_down=144851 total_down=196608 queue=25 rtt_ms=55 pieces=264 is_seed=1 buckets="99999999999999999999999999999999"
6083 progress name="Summer in Norway.mkv" phase=4 done=1572864 total=69206016 rate=1122638 eta=100 peers=3 rows=transfers
 givers="carol 50%, alice 33%, dave 17%"
6333 progress name="Summer in Norway.mkv" phase=4 done=1835008 total=69206016 rate=1285204 eta=72 peers=3 rows=transfers
 took_ms=985 givers="carol 57%, alice 29%, dave 14%" last_holder="dave" last_held=1799100332
6389 rows rows=news
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" size=69206016 publisher="alice" time=1799093125 seeders=3 leechers=1 holders="alice\x0acarol\x0adave" holders_off="" piece_count=264 piece_length=262144 state=4 have=1835008 copies=3
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="02652a6bf8f6c7c0590b33ba3f0cacf184011753ffec554f7a157aaea4c178f7" size=22020096 publisher="alice" time=1799089525 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="5d1d346864c3cc6fd83dce6c643b7b5cbba9d090c606d5abc61f1cd9a3e67072" size=12016896 is_directory=1 files=200 publisher="carol" time=1799082325 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
6583 progress name="Summer in Norway.mkv" phase=4 done=2359296 total=69206016 rate=1429283 eta=68 peers=3 rows=transfers
 took_ms=985 givers="carol 56%, alice 33%, dave 11%" last_holder="dave" last_held=1799100332
6583 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=2359296 piece_count=264 pieces_have=9 piece_length=262144 rate_down=1429283 total_down=2637824 eta=68 peers=3 seeders=3 took_ms=985 givers="carol 56%, alice 33%, dave 11%" last_holder="dave" last_held=1799100332 is_main=1 spark_down=30*0,229817,1285204
6583 rates limit_down_measured=1429283 rate_down=1429283 disk_free=81618505728
6583 pieces group="holidays" name="Summer in Norway.mkv" senders="1310720 carol\x0a786432 alice\x0a262144 dave\x0a" rates_down=118*0,229817,1285204 pieces=264 length=262144 have=3*0,1,9*0,1,7*0,1,61*0,1,95*0,1,10*0,1,44*0,1,11*0,1,12*0,1,3*0 copies=264*3 source=3*0,128,9*0,129,7*0,128,61*0,129,95*0,128,10*0,129,44*0,128,11*0,130,12*0,128,3*0 arriving=81,228,188,47,103,219,27,98,250,55,200,62,171,112,233,11,157,45,93,183,85,258,239 letters=98,3*97,2*98,99,2*97,98,99,98,97,99,2*97,99,2*97,99,98,97,98 blocks_done=0,2,4*0,13,2*0,2,13*0 blocks_total=23*16 down=118*0,229817,1285204
6583 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:34657" client="p2ptui 0.9.0" rate_down=720021 total_down=1343488 rates_down=119*0,590289 queue=162 rtt_ms=28 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=443220 total_down=819200 rates_down=119*0,360013 queue=104 rtt_ms=43 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:33881" client="p2ptui 0.9.0" rate_down=259632 total_down=475136 rates_down=119*0,203012 queue=53 rtt_ms=63 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
6833 progress name="Summer in Norway.mkv" phase=4 done=2883584 total=69206016 rate=1526575 eta=65 peers=3 rows=transfers
 took_ms=985 givers="carol 55%, alice 27%, dave 18%" last_holder="dave" last_held=1799100332
7083 progress name="Summer in Norway.mkv" phase=4 done=3145728 total=69206016 rate=1623620 eta=63 peers=3 rows=transfers
 took_ms=985 givers="carol 50%, alice 33%, dave 17%" last_holder="dave" last_held=1799100332
7126 rows rows=traffic
 total_down=44288000 until=1799100333 slots=60 slot_s=1 down=47*0,1259520,41242624,8*0,1577829,208027,61*0
 user="dave" total_down=1570816 until=1799100333 slots=60 slot_s=1 down=47*0,1259520,9*0,274059,37237,61*0
 user="alice" total_down=41799680 until=1799100333 slots=60 slot_s=1 down=48*0,41242624,8*0,492454,64602,61*0
 user="carol" total_down=917504 until=1799100333 slots=60 slot_s=1 down=57*0,811316,106188,61*0
 span=1 total_down=44288000 until=1799100360 slots=120 slot_s=30 down=118*0,42502144,1785856
 span=1 user="dave" total_down=1570816 until=1799100360 slots=120 slot_s=30 down=118*0,1259520,311296
 span=1 user="alice" total_down=41799680 until=1799100360 slots=120 slot_s=30 down=118*0,41242624,557056
 span=1 user="carol" total_down=917504 until=1799100360 slots=120 slot_s=30 down=119*0,917504
 span=2 total_down=44288000 until=1799100900 slots=96 slot_s=900 down=95*0,44288000,24*0
 span=2 user="dave" total_down=1570816 until=1799100900 slots=96 slot_s=900 down=95*0,1570816,24*0
 span=2 user="alice" total_down=41799680 until=1799100900 slots=96 slot_s=900 down=95*0,41799680,24*0
 span=2 user="carol" total_down=917504 until=1799100900 slots=96 slot_s=900 down=95*0,917504,24*0
 span=3 total_down=44288000 until=1799107200 slots=120 slot_s=21600 down=119*0,44288000
 span=3 user="dave" total_down=1570816 until=1799107200 slots=120 slot_s=21600 down=119*0,1570816
 span=3 user="alice" total_down=41799680 until=1799107200 slots=120 slot_s=21600 down=119*0,41799680
 span=3 user="carol" total_down=917504 until=1799107200 slots=120 slot_s=21600 down=119*0,917504
7176 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
7176 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c" rate_down=508550
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4" rate_down=817758
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647" rate_down=301780
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
7334 progress name="Summer in Norway.mkv" phase=4 done=3407872 total=69206016 rate=1683170 eta=53 peers=3 rows=transfers
 took_ms=1985 givers="carol 54%, alice 31%, dave 15%" last_holder="dave" last_held=1799100333
7334 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=3407872 piece_count=264 pieces_have=13 piece_length=262144 rate_down=1683170 total_down=4063232 eta=53 peers=3 seeders=3 took_ms=1985 givers="carol 54%, alice 31%, dave 15%" last_holder="dave" last_held=1799100333 is_main=1 spark_down=29*0,229817,1285204,1683170
7334 rates limit_down_measured=1683170 rate_down=1683170 disk_free=81618505728
7334 pieces group="holidays" name="Summer in Norway.mkv" senders="1835008 carol\x0a1048576 alice\x0a524288 dave\x0a" rates_down=117*0,229817,1285204,1683170 pieces=264 length=262144 have=3*0,1,9*0,1,7*0,1,5*0,1,19*0,1,7*0,1,27*0,1,95*0,1,10*0,1,37*0,1,6*0,1,11*0,1,12*0,1,3*0 copies=264*3 source=3*0,128,9*0,129,7*0,128,5*0,130,19*0,128,7*0,129,27*0,129,95*0,128,10*0,129,37*0,128,6*0,128,11*0,130,12*0,128,3*0 arriving=81,241,188,5,103,219,117,98,250,41,200,62,171,112,233,11,157,45,93,183,85,258,239,52,53,151,122,57,108,255,222,195,248 letters=98,3*97,2*98,99,2*97,98,99,98,97,99,2*97,99,2*97,99,98,97,98,97,98,2*97,99,98,97,99,2*97 blocks_done=10*0,13,14,13,20*0 blocks_total=33*16 down=117*0,229817,1285204,1683170
7334 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:34657" client="p2ptui 0.9.0" rate_down=837502 total_down=2048000 rates_down=118*0,590289,817758 queue=245 rtt_ms=25 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=535889 total_down=1277952 rates_down=118*0,360013,508550 queue=130 rtt_ms=43 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:33881" client="p2ptui 0.9.0" rate_down=311542 total_down=737280 rates_down=118*0,203012,301780 queue=91 rtt_ms=71 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
7583 progress name="Summer in Norway.mkv" phase=4 done=4194304 total=69206016 rate=1722182 eta=52 peers=3 rows=transfers
 took_ms=1985 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799100333
7833 progress name="Summer in Norway.mkv" phase=4 done=4718592 total=69206016 rate=1763316 eta=51 peers=3 rows=transfers
 took_ms=1985 givers="carol 50%, alice 33%, dave 17%" last_holder="dave" last_held=1799100333
8083 progress name="Summer in Norway.mkv" phase=4 done=4980736 total=69206016 rate=1795909 eta=51 peers=3 rows=transfers
 took_ms=1985 givers="carol 53%, alice 31%, dave 16%" last_holder="dave" last_held=1799100333
8083 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=4980736 piece_count=264 pieces_have=19 piece_length=262144 rate_down=1795909 total_down=5488640 eta=51 peers=3 seeders=3 took_ms=1985 givers="carol 53%, alice 31%, dave 16%" last_holder="dave" last_held=1799100333 is_main=1 spark_down=29*0,229817,1285204,1683170
8083 rates limit_down_measured=1795909 rate_down=1795909 disk_free=81618505728
8083 pieces group="holidays" name="Summer in Norway.mkv" senders="2621440 carol\x0a1572864 alice\x0a786432 dave\x0a" rates_down=117*0,229817,1285204,1683170 pieces=264 length=262144 have=3*0,1,9*0,1,7*0,1,5*0,1,19*0,1,7*0,1,6*0,1,18*0,1,0,1,87*0,1,7*0,1,8*0,1,0,1,9*0,1,27*0,1,4*0,1,0,1,11*0,1,12*0,1,3*0 copies=264*3 source=3*0,128,9*0,129,7*0,128,5*0,130,19*0,128,7*0,129,6*0,129,18*0,129,0,129,87*0,128,7*0,128,8*0,128,0,129,9*0,130,27*0,128,4*0,128,0,128,11*0,130,12*0,128,3*0 arriving=236,241,0,5,103,219,117,98,250,41,195,248,150,112,69,11,157,45,93,183,85,258,239,52,53,151,122,57,108,255,222,230,12 letters=4*97,2*98,99,2*97,98,3*97,2*99,97,99,2*97,99,98,97,98,97,98,2*97,99,98,97,99,97,99 blocks_done=4*0,9,8*0,13,0,9,17*0 blocks_total=33*16 down=117*0,229817,1285204,1683170
8083 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:34657" client="p2ptui 0.9.0" rate_down=899623 total_down=2768896 rates_down=118*0,590289,817758 queue=271 rtt_ms=24 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=562258 total_down=1720320 rates_down=118*0,360013,508550 queue=103 rtt_ms=43 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:33881" client="p2ptui 0.9.0" rate_down=334834 total_down=999424 rates_down=118*0,203012,301780 queue=109 rtt_ms=75 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
8126 rows rows=traffic
 total_down=46172160 until=1799100334 slots=60 slot_s=1 down=46*0,1259520,41242624,8*0,1577829,1877394,214793,61*0
 user="dave" total_down=1931264 until=1799100334 slots=60 slot_s=1 down=46*0,1259520,9*0,274059,356594,41091,61*0
 user="alice" total_down=42389504 until=1799100334 slots=60 slot_s=1 down=47*0,41242624,8*0,492454,587187,67239,61*0
 user="carol" total_down=1851392 until=1799100334 slots=60 slot_s=1 down=56*0,811316,933613,106463,61*0
 span=1 total_down=46172160 until=1799100360 slots=120 slot_s=30 down=118*0,42502144,3670016
 span=1 user="dave" total_down=1931264 until=1799100360 slots=120 slot_s=30 down=118*0,1259520,671744
 span=1 user="alice" total_down=42389504 until=1799100360 slots=120 slot_s=30 down=118*0,41242624,1146880
 span=1 user="carol" total_down=1851392 until=1799100360 slots=120 slot_s=30 down=119*0,1851392
 span=2 total_down=46172160 until=1799100900 slots=96 slot_s=900 down=95*0,46172160,24*0
 span=2 user="dave" total_down=1931264 until=1799100900 slots=96 slot_s=900 down=95*0,1931264,24*0
 span=2 user="alice" total_down=42389504 until=1799100900 slots=96 slot_s=900 down=95*0,42389504,24*0
 span=2 user="carol" total_down=1851392 until=1799100900 slots=96 slot_s=900 down=95*0,1851392,24*0
 span=3 total_down=46172160 until=1799107200 slots=120 slot_s=21600 down=119*0,46172160
 span=3 user="dave" total_down=1931264 until=1799107200 slots=120 slot_s=21600 down=119*0,1931264
 span=3 user="alice" total_down=42389504 until=1799107200 slots=120 slot_s=21600 down=119*0,42389504
 span=3 user="carol" total_down=1851392 until=1799107200 slots=120 slot_s=21600 down=119*0,1851392
8176 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
8177 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c" rate_down=563456
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4" rate_down=902513
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647" rate_down=335321
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
8335 progress name="Summer in Norway.mkv" phase=4 done=5767168 total=69206016 rate=1824570 eta=46 peers=3 rows=transfers
 took_ms=2985 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100334
8585 progress name="Summer in Norway.mkv" phase=4 done=6029312 total=69206016 rate=1832640 eta=46 peers=3 rows=transfers
 took_ms=2985 givers="carol 52%, alice 31%, dave 17%" last_holder="dave" last_held=1799100334
8836 progress name="Summer in Norway.mkv" phase=4 done=6553600 total=69206016 rate=1851854 eta=45 peers=3 rows=transfers
 took_ms=2985 givers="carol 52%, alice 32%, dave 16%" last_holder="dave" last_held=1799100334
8836 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=6553600 piece_count=264 pieces_have=25 piece_length=262144 rate_down=1851854 total_down=6914048 eta=45 peers=3 seeders=3 took_ms=2985 givers="carol 52%, alice 32%, dave 16%" last_holder="dave" last_held=1799100334 is_main=1 spark_down=28*0,229817,1285204,1683170,1824570
8836 rates limit_down_measured=1851854 rate_down=1851854 disk_free=81618505728
8836 pieces group="holidays" name="Summer in Norway.mkv" senders="3407872 carol\x0a2097152 alice\x0a1048576 dave\x0a" rates_down=116*0,229817,1285204,1683170,1824570 pieces=264 length=262144 have=3*0,1,7*0,1,0,1,7*0,1,5*0,1,17*0,1,0,1,7*0,1,6*0,1,18*0,1,0,1,9*0,1,9*0,1,8*0,1,58*0,1,7*0,1,8*0,1,0,1,9*0,1,18*0,1,8*0,1,4*0,1,0,1,11*0,1,12*0,1,3*0 copies=264*3 source=3*0,128,7*0,128,0,129,7*0,128,5*0,130,17*0,128,0,128,7*0,129,6*0,129,18*0,129,0,129,9*0,128,9*0,129,8*0,130,58*0,128,7*0,128,8*0,128,0,129,9*0,130,18*0,129,8*0,128,4*0,128,0,128,11*0,130,12*0,128,3*0 arriving=236,241,0,5,230,243,117,98,250,255,195,248,150,118,69,12,157,252,131,183,85,258,57,52,222,151,122,163,88 letters=6*97,99,7*97,3*99,97,98,99,98,97,99,97,99,2*97,98,99 blocks_done=16*0,14,3*0,2*4,7*0 blocks_total=29*16 down=116*0,229817,1285204,1683170,1824570
8836 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:34657" client="p2ptui 0.9.0" rate_down=926271 total_down=3473408 rates_down=117*0,590289,817758,902513 queue=276 rtt_ms=25 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=578832 total_down=2162688 rates_down=117*0,360013,508550,563456 queue=30 rtt_ms=44 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:33881" client="p2ptui 0.9.0" rate_down=346213 total_down=1277952 rates_down=117*0,203012,301780,335321 queue=108 rtt_ms=77 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
9085 progress name="Summer in Norway.mkv" phase=4 done=7077888 total=69206016 rate=1860408 eta=45 peers=3 rows=transfers
 took_ms=2985 givers="carol 52%, alice 29%, dave 19%" last_holder="dave" last_held=1799100334
9126 rows rows=traffic
 total_down=48056320 until=1799100335 slots=60 slot_s=1 down=45*0,1259520,41242624,8*0,1577829,1877394,1884160,214793,61*0
 user="dave" total_down=2275328 until=1799100335 slots=60 slot_s=1 down=45*0,1259520,9*0,274059,356594,345932,39223,61*0
 user="alice" total_down=42979328 until=1799100335 slots=60 slot_s=1 down=46*0,41242624,8*0,492454,587187,589824,67239,61*0
 user="carol" total_down=2801664 until=1799100335 slots=60 slot_s=1 down=55*0,811316,933613,948404,108331,61*0
 span=1 total_down=48056320 until=1799100360 slots=120 slot_s=30 down=118*0,42502144,5554176
 span=1 user="dave" total_down=2275328 until=1799100360 slots=120 slot_s=30 down=118*0,1259520,1015808
 span=1 user="alice" total_down=42979328 until=1799100360 slots=120 slot_s=30 down=118*0,41242624,1736704
 span=1 user="carol" total_down=2801664 until=1799100360 slots=120 slot_s=30 down=119*0,2801664
 span=2 total_down=48056320 until=1799100900 slots=96 slot_s=900 down=95*0,48056320,24*0
 span=2 user="dave" total_down=2275328 until=1799100900 slots=96 slot_s=900 down=95*0,2275328,24*0
 span=2 user="alice" total_down=42979328 until=1799100900 slots=96 slot_s=900 down=95*0,42979328,24*0
 span=2 user="carol" total_down=2801664 until=1799100900 slots=96 slot_s=900 down=95*0,2801664,24*0
 span=3 total_down=48056320 until=1799107200 slots=120 slot_s=21600 down=119*0,48056320
 span=3 user="dave" total_down=2275328 until=1799107200 slots=120 slot_s=21600 down=119*0,2275328
 span=3 user="alice" total_down=42979328 until=1799107200 slots=120 slot_s=21600 down=119*0,42979328
 span=3 user="carol" total_down=2801664 until=1799107200 slots=120 slot_s=21600 down=119*0,2801664
9176 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
9176 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c" rate_down=584502
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4" rate_down=933559
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647" rate_down=349325
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
9336 progress name="Summer in Norway.mkv" phase=4 done=7602176 total=69206016 rate=1877801 eta=42 peers=3 rows=transfers
 took_ms=3985 givers="carol 52%, alice 31%, dave 17%" last_holder="dave" last_held=1799100335
9585 progress name="Summer in Norway.mkv" phase=4 done=7864320 total=69206016 rate=1867022 eta=41 peers=3 rows=transfers
 took_ms=3985 givers="carol 53%, alice 30%, dave 17%" last_holder="dave" last_held=1799100335
9585 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=7864320 piece_count=264 pieces_have=30 piece_length=262144 rate_down=1867022 total_down=8339456 eta=41 peers=3 seeders=3 took_ms=3985 givers="carol 53%, alice 30%, dave 17%" last_holder="dave" last_held=1799100335 is_main=1 spark_down=27*0,229817,1285204,1683170,1824570,1877801
9585 rates limit_down_measured=1877801 rate_down=1867022 disk_free=81618505728
9585 pieces group="holidays" name="Summer in Norway.mkv" senders="4194304 carol\x0a2359296 alice\x0a1310720 dave\x0a" rates_down=115*0,229817,1285204,1683170,1824570,1877801 pieces=264 length=262144 have=3*0,1,7*0,1,0,1,7*0,1,5*0,1,17*0,1,0,1,7*0,1,6*0,1,18*0,1,0,1,0,1,7*0,1,4*0,1,4*0,1,8*0,1,44*0,1,13*0,1,7*0,1,8*0,1,0,1,9*0,1,18*0,1,8*0,1,4*0,1,0,1,11*0,1,2*0,1,7*0,1,0,1,3*0 copies=264*3 source=3*0,128,7*0,128,0,129,7*0,128,5*0,130,17*0,128,0,128,7*0,129,6*0,129,18*0,129,0,129,0,129,7*0,128,4*0,128,4*0,129,8*0,130,44*0,130,13*0,128,7*0,128,8*0,128,0,129,9*0,130,18*0,129,8*0,128,4*0,128,0,128,11*0,130,2*0,128,7*0,128,0,128,3*0 arriving=236,241,0,5,230,243,117,244,138,255,195,248,150,118,122,151,163,252,131,183,216,128,52 letters=6*97,99,97,99,7*97,98,97,98,99,98,2*97 blocks_done=16*0,15,2*0,14,3*0 blocks_total=23*16 down=115*0,229817,1285204,1683170,1824570,1877801
9585 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:34657" client="p2ptui 0.9.0" rate_down=936391 total_down=4194304 rates_down=116*0,590289,817758,902513,933559 queue=264 rtt_ms=25 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=586650 total_down=2605056 rates_down=116*0,360013,508550,563456,584502 queue=30 rtt_ms=45 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:33881" client="p2ptui 0.9.0" rate_down=352038 total_down=1540096 rates_down=116*0,203012,301780,335321,349325 queue=19 rtt_ms=78 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
9836 progress name="Summer in Norway.mkv" phase=4 done=8388608 total=69206016 rate=1865097 eta=41 peers=3 rows=transfers
 took_ms=3985 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799100335
10086 progress name="Summer in Norway.mkv" phase=4 done=8912896 total=69206016 rate=1883245 eta=41 peers=3 rows=transfers
 took_ms=3985 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100335
10126 rows rows=traffic
 total_down=49973248 until=1799100336 slots=60 slot_s=1 down=44*0,1259520,41242624,8*0,1577829,1877394,1884160,1913192,218529,61*0
 user="dave" total_down=2635776 until=1799100336 slots=60 slot_s=1 down=44*0,1259520,9*0,274059,356594,345932,358580,41091,61*0
 user="alice" total_down=43585536 until=1799100336 slots=60 slot_s=1 down=45*0,41242624,8*0,492454,587187,589824,604340,69107,61*0
 user="carol" total_down=3751936 until=1799100336 slots=60 slot_s=1 down=54*0,811316,933613,948404,950272,108331,61*0
 span=1 total_down=49973248 until=1799100360 slots=120 slot_s=30 down=118*0,42502144,7471104
 span=1 user="dave" total_down=2635776 until=1799100360 slots=120 slot_s=30 down=118*0,1259520,1376256
 span=1 user="alice" total_down=43585536 until=1799100360 slots=120 slot_s=30 down=118*0,41242624,2342912
 span=1 user="carol" total_down=3751936 until=1799100360 slots=120 slot_s=30 down=119*0,3751936
 span=2 total_down=49973248 until=1799100900 slots=96 slot_s=900 down=95*0,49973248,24*0
 span=2 user="dave" total_down=2635776 until=1799100900 slots=96 slot_s=900 down=95*0,2635776,24*0
 span=2 user="alice" total_down=43585536 until=1799100900 slots=96 slot_s=900 down=95*0,43585536,24*0
 span=2 user="carol" total_down=3751936 until=1799100900 slots=96 slot_s=900 down=95*0,3751936,24*0
 span=3 total_down=49973248 until=1799107200 slots=120 slot_s=21600 down=119*0,49973248
 span=3 user="dave" total_down=2635776 until=1799107200 slots=120 slot_s=21600 down=119*0,2635776
 span=3 user="alice" total_down=43585536 until=1799107200 slots=120 slot_s=21600 down=119*0,43585536
 span=3 user="carol" total_down=3751936 until=1799107200 slots=120 slot_s=21600 down=119*0,3751936
10176 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
10176 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c" rate_down=590095
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4" rate_down=945275
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647" rate_down=352557
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
10337 progress name="Summer in Norway.mkv" phase=4 done=9175040 total=69206016 rate=1888079 eta=39 peers=3 rows=transfers
 took_ms=4985 givers="carol 51%, alice 32%, dave 17%" last_holder="dave" last_held=1799100336
10337 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=9175040 piece_count=264 pieces_have=35 piece_length=262144 rate_down=1888079 total_down=9781248 eta=39 peers=3 seeders=3 took_ms=4985 givers="carol 51%, alice 32%, dave 17%" last_holder="dave" last_held=1799100336 is_main=1 spark_down=26*0,229817,1285204,1683170,1824570,1877801,1888079
10337 rates limit_down_measured=1888079 rate_down=1888079 disk_free=81800773632
10337 pieces group="holidays" name="Summer in Norway.mkv" senders="4718592 carol\x0a2883584 alice\x0a1572864 dave\x0a" rates_down=114*0,229817,1285204,1683170,1824570,1877801,1888079 pieces=264 length=262144 have=3*0,1,7*0,1,0,1,7*0,1,5*0,1,17*0,1,0,1,4*0,1,2*0,1,6*0,1,18*0,1,0,1,0,1,7*0,1,4*0,1,4*0,1,8*0,1,18*0,1,25*0,1,5*0,1,7*0,1,7*0,1,3*0,1,4*0,1,0,1,9*0,1,18*0,1,8*0,1,4*0,1,0,1,5*0,1,5*0,1,2*0,1,7*0,1,0,1,3*0 copies=264*3 source=3*0,128,7*0,128,0,129,7*0,128,5*0,130,17*0,128,0,128,4*0,128,2*0,129,6*0,129,18*0,129,0,129,0,129,7*0,128,4*0,128,4*0,129,8*0,130,18*0,129,25*0,130,5*0,129,7*0,128,7*0,128,3*0,130,4*0,128,0,129,9*0,130,18*0,129,8*0,128,4*0,128,0,128,5*0,128,5*0,130,2*0,128,7*0,128,0,128,3*0 arriving=122,67,151,5,255,104,117,216,138 letters=97,98,2*97,99,98,99,98,99 blocks_done=2*0,12,3*0,14,11,0 blocks_total=9*16 down=114*0,229817,1285204,1683170,1824570,1877801,1888079
10337 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:34657" client="p2ptui 0.9.0" rate_down=947251 total_down=4915200 rates_down=115*0,590289,817758,902513,933559,945275 queue=46 rtt_ms=24 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=605136 total_down=3063808 rates_down=115*0,360013,508550,563456,584502,590095 queue=29 rtt_ms=45 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:33881" client="p2ptui 0.9.0" rate_down=354131 total_down=1802240 rates_down=115*0,203012,301780,335321,349325,352557 queue=23 rtt_ms=79 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
10586 progress name="Summer in Norway.mkv" phase=4 done=9961472 total=69206016 rate=1882239 eta=38 peers=3 rows=transfers
 took_ms=4985 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100336
10836 progress name="Summer in Norway.mkv" phase=4 done=10223616 total=69206016 rate=1897451 eta=38 peers=3 rows=transfers
 took_ms=4985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100336
10905 rows rows=news
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" size=69206016 publisher="alice" time=1799093125 seeders=3 leechers=1 holders="alice\x0acarol\x0adave" holders_off="" piece_count=264 piece_length=262144 state=4 have=10223616 copies=3
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="02652a6bf8f6c7c0590b33ba3f0cacf184011753ffec554f7a157aaea4c178f7" size=22020096 publisher="alice" time=1799089525 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="5d1d346864c3cc6fd83dce6c643b7b5cbba9d090c606d5abc61f1cd9a3e67072" size=12016896 is_directory=1 files=200 publisher="carol" time=1799082325 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
11086 progress name="Summer in Norway.mkv" phase=4 done=10747904 total=69206016 rate=1901052 eta=38 peers=3 rows=transfers
 took_ms=4985 givers="carol 51%, alice 32%, dave 17%" last_holder="dave" last_held=1799100336
11086 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=10747904 piece_count=264 pieces_have=41 piece_length=262144 rate_down=1901052 total_down=11206656 eta=38 peers=3 seeders=3 took_ms=4985 givers="carol 51%, alice 32%, dave 17%" last_holder="dave" last_held=1799100336 is_main=1 spark_down=26*0,229817,1285204,1683170,1824570,1877801,1888079
11086 rates limit_down_measured=1901052 rate_down=1901052 disk_free=81800773632
11086 pieces group="holidays" name="Summer in Norway.mkv" senders="5505024 carol\x0a3407872 alice\x0a1835008 dave\x0a" rates_down=114*0,229817,1285204,1683170,1824570,1877801,1888079 pieces=264 length=262144 have=3*0,1,0,1,5*0,1,0,1,7*0,1,5*0,1,17*0,1,0,1,4*0,1,2*0,1,6*0,1,18*0,1,0,1,0,1,7*0,1,4*0,1,4*0,2*1,7*0,1,4*0,1,4*0,1,8*0,1,19*0,1,5*0,1,5*0,1,7*0,1,7*0,1,3*0,1,4*0,1,0,1,9*0,1,15*0,1,2*0,1,8*0,1,4*0,1,0,1,5*0,1,5*0,1,2*0,1,7*0,1,0,1,3*0 copies=264*3 source=3*0,128,0,128,5*0,128,0,129,7*0,128,5*0,130,17*0,128,0,128,4*0,128,2*0,129,6*0,129,18*0,129,0,129,0,129,7*0,128,4*0,128,4*0,2*129,7*0,130,4*0,130,4*0,128,8*0,129,19*0,128,5*0,130,5*0,129,7*0,128,7*0,128,3*0,130,4*0,128,0,129,9*0,130,15*0,129,2*0,129,8*0,128,4*0,128,0,128,5*0,128,5*0,130,2*0,128,7*0,128,0,128,3*0 arriving=158,67,202,96,255,128,153,138,132,243 letters=97,98,2*97,99,2*98,2*99,97 blocks_done=0,6,2*0,7,2*0,15,2*0 blocks_total=10*16 down=114*0,229817,1285204,1683170,1824570,1877801,1888079
11086 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:34657" client="p2ptui 0.9.0" rate_down=949002 total_down=5619712 rates_down=115*0,590289,817758,902513,933559,945275 queue=59 rtt_ms=24 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=594089 total_down=3506176 rates_down=115*0,360013,508550,563456,584502,590095 queue=29 rtt_ms=45 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:33881" client="p2ptui 0.9.0" rate_down=351211 total_down=2080768 rates_down=115*0,203012,301780,335321,349325,352557 queue=22 rtt_ms=79 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
11126 rows rows=traffic
 total_down=51873792 until=1799100337 slots=60 slot_s=1 down=43*0,1259520,41242624,8*0,1577829,1877394,1884160,1913192,1902412,216661,61*0
 user="dave" total_down=2996224 until=1799100337 slots=60 slot_s=1 down=43*0,1259520,9*0,274059,356594,345932,358580,360448,41091,61*0
 user="alice" total_down=44175360 until=1799100337 slots=60 slot_s=1 down=44*0,41242624,8*0,492454,587187,589824,604340,591692,67239,61*0
 user="carol" total_down=4702208 until=1799100337 slots=60 slot_s=1 down=53*0,811316,933613,948404,2*950272,108331,61*0
 span=1 total_down=51873792 until=1799100360 slots=120 slot_s=30 down=118*0,42502144,9371648
 span=1 user="dave" total_down=2996224 until=1799100360 slots=120 slot_s=30 down=118*0,1259520,1736704
 span=1 user="alice" total_down=44175360 until=1799100360 slots=120 slot_s=30 down=118*0,41242624,2932736
 span=1 user="carol" total_down=4702208 until=1799100360 slots=120 slot_s=30 down=119*0,4702208
 span=2 total_down=51873792 until=1799100900 slots=96 slot_s=900 down=95*0,51873792,24*0
 span=2 user="dave" total_down=2996224 until=1799100900 slots=96 slot_s=900 down=95*0,2996224,24*0
 span=2 user="alice" total_down=44175360 until=1799100900 slots=96 slot_s=900 down=95*0,44175360,24*0
 span=2 user="carol" total_down=4702208 until=1799100900 slots=96 slot_s=900 down=95*0,4702208,24*0
 span=3 total_down=51873792 until=1799107200 slots=120 slot_s=21600 down=119*0,51873792
 span=3 user="dave" total_down=2996224 until=1799107200 slots=120 slot_s=21600 down=119*0,2996224
 span=3 user="alice" total_down=44175360 until=1799107200 slots=120 slot_s=21600 down=119*0,44175360
 span=3 user="carol" total_down=4702208 until=1799107200 slots=120 slot_s=21600 down=119*0,4702208
11176 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
11176 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c" rate_down=595015
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4" rate_down=948536
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647" rate_down=351211
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
11336 progress name="Summer in Norway.mkv" phase=4 done=11272192 total=69206016 rate=1907057 eta=36 peers=3 rows=transfers
 took_ms=5985 givers="carol 49%, alice 32%, dave 19%" last_holder="dave" last_held=1799100337
11586 progress name="Summer in Norway.mkv" phase=4 done=11796480 total=69206016 rate=1900283 eta=36 peers=3 rows=transfers
 took_ms=5985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100337
11836 progress name="Summer in Norway.mkv" phase=4 done=12320768 total=69206016 rate=1897093 eta=36 peers=3 rows=transfers
 took_ms=5985 givers="carol 51%, alice 32%, dave 17%" last_holder="dave" last_held=1799100337
11836 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=12320768 piece_count=264 pieces_have=47 piece_length=262144 rate_down=1897093 total_down=12615680 eta=36 peers=3 seeders=3 took_ms=5985 givers="carol 51%, alice 32%, dave 17%" last_holder="dave" last_held=1799100337 is_main=1 spark_down=25*0,229817,1285204,1683170,1824570,1877801,1888079,1907057
11836 rates limit_down_measured=1907057 rate_down=1897093 disk_free=81800773632
11836 pieces group="holidays" name="Summer in Norway.mkv" senders="6291456 carol\x0a3932160 alice\x0a2097152 dave\x0a" rates_down=113*0,229817,1285204,1683170,1824570,1877801,1888079,1907057 pieces=264 length=262144 have=3*0,1,0,1,5*0,1,0,1,7*0,1,5*0,1,17*0,1,0,1,4*0,1,2*0,1,6*0,1,4*0,1,13*0,1,0,1,0,1,7*0,1,4*0,1,4*0,2*1,7*0,1,4*0,1,4*0,1,8*0,1,6*0,1,12*0,1,0,1,3*0,2*1,4*0,1,7*0,1,7*0,1,3*0,1,4*0,1,0,1,9*0,1,0,1,13*0,1,2*0,1,8*0,1,4*0,1,0,1,5*0,1,5*0,1,2*0,1,4*0,1,2*0,1,0,1,3*0 copies=264*3 source=3*0,128,0,128,5*0,128,0,129,7*0,128,5*0,130,17*0,128,0,128,4*0,128,2*0,129,6*0,129,4*0,129,13*0,129,0,129,0,129,7*0,128,4*0,128,4*0,2*129,7*0,130,4*0,130,4*0,128,8*0,129,6*0,130,12*0,128,0,129,3*0,130,128,4*0,129,7*0,128,7*0,128,3*0,130,4*0,128,0,129,9*0,130,0,128,13*0,129,2*0,129,8*0,128,4*0,128,0,128,5*0,128,5*0,130,2*0,128,4*0,128,2*0,128,0,128,3*0 arriving=214,123,42,96,4,128,132,243,220,222 letters=97,98,99,2*97,98,99,2*97,98 blocks_done=3*0,8,0,1,9,3*0 blocks_total=10*16 down=113*0,229817,1285204,1683170,1824570,1877801,1888079,1907057
11836 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:34657" client="p2ptui 0.9.0" rate_down=949597 total_down=6324224 rates_down=114*0,590289,817758,902513,933559,945275,948536 queue=58 rtt_ms=24 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=594350 total_down=3948544 rates_down=114*0,360013,508550,563456,584502,590095,595015 queue=38 rtt_ms=45 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:33881" client="p2ptui 0.9.0" rate_down=354097 total_down=2342912 rates_down=114*0,203012,301780,335321,349325,352557,351211 queue=21 rtt_ms=80 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
12086 progress name="Summer in Norway.mkv" phase=4 done=12582912 total=69206016 rate=1894723 eta=35 peers=3 rows=transfers
 took_ms=5985 givers="carol 52%, alice 31%, dave 17%" last_holder="dave" last_held=1799100337
12126 rows rows=traffic
 total_down=53757952 until=1799100338 slots=60 slot_s=1 down=42*0,1259520,41242624,8*0,1577829,1877394,1884160,1913192,1902412,1886028,214793,61*0
 user="dave" total_down=3340288 until=1799100338 slots=60 slot_s=1 down=42*0,1259520,9*0,274059,356594,345932,358580,360448,345932,39223,61*0
 user="alice" total_down=44765184 until=1799100338 slots=60 slot_s=1 down=43*0,41242624,8*0,492454,587187,589824,604340,591692,589824,67239,61*0
 user="carol" total_down=5652480 until=1799100338 slots=60 slot_s=1 down=52*0,811316,933613,948404,3*950272,108331,61*0
 span=1 total_down=53757952 until=1799100360 slots=120 slot_s=30 down=118*0,42502144,11255808
 span=1 user="dave" total_down=3340288 until=1799100360 slots=120 slot_s=30 down=118*0,1259520,2080768
 span=1 user="alice" total_down=44765184 until=1799100360 slots=120 slot_s=30 down=118*0,41242624,3522560
 span=1 user="carol" total_down=5652480 until=1799100360 slots=120 slot_s=30 down=119*0,5652480
 span=2 total_down=53757952 until=1799100900 slots=96 slot_s=900 down=95*0,53757952,24*0
 span=2 user="dave" total_down=3340288 until=1799100900 slots=96 slot_s=900 down=95*0,3340288,24*0
 span=2 user="alice" total_down=44765184 until=1799100900 slots=96 slot_s=900 down=95*0,44765184,24*0
 span=2 user="carol" total_down=5652480 until=1799100900 slots=96 slot_s=900 down=95*0,5652480,24*0
 span=3 total_down=53757952 until=1799107200 slots=120 slot_s=21600 down=119*0,53757952
 span=3 user="dave" total_down=3340288 until=1799107200 slots=120 slot_s=21600 down=119*0,3340288
 span=3 user="alice" total_down=44765184 until=1799107200 slots=120 slot_s=21600 down=119*0,44765184
 span=3 user="carol" total_down=5652480 until=1799107200 slots=120 slot_s=21600 down=119*0,5652480
12176 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
12176 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c" rate_down=595784
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4" rate_down=951764
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647" rate_down=353665
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
12336 progress name="Summer in Norway.mkv" phase=4 done=13369344 total=69206016 rate=1898283 eta=31 peers=3 rows=transfers
 took_ms=6985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100338
12586 progress name="Summer in Norway.mkv" phase=4 done=13631488 total=69206016 rate=1898005 eta=31 peers=3 rows=transfers
 took_ms=6985 givers="carol 52%, alice 31%, dave 17%" last_holder="dave" last_held=1799100338
12586 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=13631488 piece_count=264 pieces_have=52 piece_length=262144 rate_down=1898005 total_down=14041088 eta=31 peers=3 seeders=3 took_ms=6985 givers="carol 52%, alice 31%, dave 17%" last_holder="dave" last_held=1799100338 is_main=1 spark_down=24*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283
12586 rates limit_down_measured=1907057 rate_down=1898005 disk_free=81800773632
12586 pieces group="holidays" name="Summer in Norway.mkv" senders="7077888 carol\x0a4194304 alice\x0a2359296 dave\x0a" rates_down=112*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283 pieces=264 length=262144 have=3*0,3*1,5*0,1,0,1,7*0,1,5*0,1,17*0,1,0,1,4*0,1,2*0,1,6*0,1,4*0,1,13*0,1,0,1,0,1,7*0,1,2*0,1,0,1,4*0,2*1,7*0,1,4*0,1,4*0,1,5*0,1,2*0,2*1,5*0,1,12*0,1,0,1,3*0,2*1,4*0,1,7*0,1,7*0,1,3*0,1,4*0,1,0,1,9*0,1,0,1,13*0,1,2*0,1,8*0,1,4*0,1,0,1,5*0,1,0,1,3*0,1,2*0,1,4*0,1,2*0,1,0,1,3*0 copies=264*3 source=3*0,3*128,5*0,128,0,129,7*0,128,5*0,130,17*0,128,0,128,4*0,128,2*0,129,6*0,129,4*0,129,13*0,129,0,129,0,129,7*0,128,2*0,128,0,128,4*0,2*129,7*0,130,4*0,130,4*0,128,5*0,129,2*0,129,130,5*0,130,12*0,128,0,129,3*0,130,128,4*0,129,7*0,128,7*0,128,3*0,130,4*0,128,0,129,9*0,130,0,128,13*0,129,2*0,129,8*0,128,4*0,128,0,128,5*0,128,0,128,3*0,130,2*0,128,4*0,128,2*0,128,0,128,3*0 arriving=214,123,42,58,217,220,222,54,26 letters=97,98,2*99,98,97,98,2*97 blocks_done=4,12,9,6*0 blocks_total=9*16 down=112*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283
12586 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:34657" client="p2ptui 0.9.0" rate_down=951098 total_down=7045120 rates_down=113*0,590289,817758,902513,933559,945275,948536,951764 queue=56 rtt_ms=25 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=594760 total_down=4390912 rates_down=113*0,360013,508550,563456,584502,590095,595015,595784 queue=29 rtt_ms=45 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:33881" client="p2ptui 0.9.0" rate_down=355753 total_down=2605056 rates_down=113*0,203012,301780,335321,349325,352557,351211,353665 queue=20 rtt_ms=79 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
12836 progress name="Summer in Norway.mkv" phase=4 done=14155776 total=69206016 rate=1899821 eta=30 peers=3 rows=transfers
 took_ms=6985 givers="carol 52%, alice 31%, dave 17%" last_holder="dave" last_held=1799100338
13086 progress name="Summer in Norway.mkv" phase=4 done=14680064 total=69206016 rate=1900376 eta=30 peers=3 rows=transfers
 took_ms=6985 givers="carol 52%, alice 30%, dave 18%" last_holder="dave" last_held=1799100338
13126 rows rows=traffic
 total_down=55658496 until=1799100339 slots=60 slot_s=1 down=41*0,1259520,41242624,8*0,1577829,1877394,1884160,1913192,1902412,1886028,1898676,216661,61*0
 user="dave" total_down=3700736 until=1799100339 slots=60 slot_s=1 down=41*0,1259520,9*0,274059,356594,345932,358580,360448,345932,358580,41091,61*0
 user="alice" total_down=45355008 until=1799100339 slots=60 slot_s=1 down=42*0,41242624,8*0,492454,587187,589824,604340,591692,2*589824,67239,61*0
 user="carol" total_down=6602752 until=1799100339 slots=60 slot_s=1 down=51*0,811316,933613,948404,4*950272,108331,61*0
 span=1 total_down=55658496 until=1799100360 slots=120 slot_s=30 down=118*0,42502144,13156352
 span=1 user="dave" total_down=3700736 until=1799100360 slots=120 slot_s=30 down=118*0,1259520,2441216
 span=1 user="alice" total_down=45355008 until=1799100360 slots=120 slot_s=30 down=118*0,41242624,4112384
 span=1 user="carol" total_down=6602752 until=1799100360 slots=120 slot_s=30 down=119*0,6602752
 span=2 total_down=55658496 until=1799100900 slots=96 slot_s=900 down=95*0,55658496,24*0
 span=2 user="dave" total_down=3700736 until=1799100900 slots=96 slot_s=900 down=95*0,3700736,24*0
 span=2 user="alice" total_down=45355008 until=1799100900 slots=96 slot_s=900 down=95*0,45355008,24*0
 span=2 user="carol" total_down=6602752 until=1799100900 slots=96 slot_s=900 down=95*0,6602752,24*0
 span=3 total_down=55658496 until=1799107200 slots=120 slot_s=21600 down=119*0,55658496
 span=3 user="dave" total_down=3700736 until=1799107200 slots=120 slot_s=21600 down=119*0,3700736
 span=3 user="alice" total_down=45355008 until=1799107200 slots=120 slot_s=21600 down=119*0,45355008
 span=3 user="carol" total_down=6602752 until=1799107200 slots=120 slot_s=21600 down=119*0,6602752
13176 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
13176 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c" rate_down=596230
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4" rate_down=950068
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647" rate_down=355593
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
13336 progress name="Summer in Norway.mkv" phase=4 done=15204352 total=69206016 rate=1902295 eta=29 peers=3 rows=transfers
 took_ms=7985 givers="carol 52%, alice 31%, dave 17%" last_holder="dave" last_held=1799100339
13336 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=15204352 piece_count=264 pieces_have=58 piece_length=262144 rate_down=1902295 total_down=15482880 eta=29 peers=3 seeders=3 took_ms=7985 givers="carol 52%, alice 31%, dave 17%" last_holder="dave" last_held=1799100339 is_main=1 spark_down=23*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295
13336 rates limit_down_measured=1907057 rate_down=1902295 disk_free=81800773632
13336 pieces group="holidays" name="Summer in Norway.mkv" senders="7864320 carol\x0a4718592 alice\x0a2621440 dave\x0a" rates_down=111*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295 pieces=264 length=262144 have=3*0,3*1,5*0,1,0,1,7*0,1,5*0,1,14*0,1,2*0,1,0,1,4*0,1,0,2*1,6*0,1,4*0,1,13*0,1,0,1,0,1,7*0,1,2*0,1,0,1,4*0,2*1,7*0,1,4*0,1,4*0,2*1,4*0,1,2*0,2*1,5*0,1,12*0,1,0,1,3*0,2*1,4*0,1,7*0,1,7*0,1,3*0,1,4*0,1,0,1,9*0,1,0,1,11*0,1,0,1,2*0,2*1,0,1,5*0,1,4*0,1,0,1,5*0,1,0,1,3*0,1,2*0,1,4*0,1,2*0,1,0,1,3*0 copies=264*3 source=3*0,3*128,5*0,128,0,129,7*0,128,5*0,130,14*0,130,2*0,128,0,128,4*0,128,0,128,129,6*0,129,4*0,129,13*0,129,0,129,0,129,7*0,128,2*0,128,0,128,4*0,2*129,7*0,130,4*0,130,4*0,128,129,4*0,129,2*0,129,130,5*0,130,12*0,128,0,129,3*0,130,128,4*0,129,7*0,128,7*0,128,3*0,130,4*0,128,0,129,9*0,130,0,128,11*0,128,0,129,2*0,129,128,0,129,5*0,128,4*0,128,0,128,5*0,128,0,128,3*0,130,2*0,128,4*0,128,2*0,128,0,128,3*0 arriving=68,17,84,58,217,56,61,148,26 letters=97,99,98,99,98,97,98,2*97 blocks_done=3*0,10,7,4*0 blocks_total=9*16 down=111*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295
13336 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:34657" client="p2ptui 0.9.0" rate_down=952607 total_down=7766016 rates_down=112*0,590289,817758,902513,933559,945275,948536,951764,950068 queue=54 rtt_ms=27 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=595938 total_down=4833280 rates_down=112*0,360013,508550,563456,584502,590095,595015,595784,596230 queue=38 rtt_ms=44 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:33881" client="p2ptui 0.9.0" rate_down=355713 total_down=2883584 rates_down=112*0,203012,301780,335321,349325,352557,351211,353665,355593 queue=19 rtt_ms=80 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
13586 progress name="Summer in Norway.mkv" phase=4 done=15466496 total=69206016 rate=1897544 eta=28 peers=3 rows=transfers
 took_ms=7985 givers="carol 51%, alice 32%, dave 17%" last_holder="dave" last_held=1799100339
13836 progress name="Summer in Norway.mkv" phase=4 done=15990784 total=69206016 rate=1896169 eta=28 peers=3 rows=transfers
 took_ms=7985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100339
14086 progress name="Summer in Norway.mkv" phase=4 done=16515072 total=69206016 rate=1897518 eta=27 peers=3 rows=transfers
 took_ms=7985 givers="carol 51%, alice 32%, dave 17%" last_holder="dave" last_held=1799100339
14086 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=16515072 piece_count=264 pieces_have=63 piece_length=262144 rate_down=1897518 total_down=16908288 eta=27 peers=3 seeders=3 took_ms=7985 givers="carol 51%, alice 32%, dave 17%" last_holder="dave" last_held=1799100339 is_main=1 spark_down=23*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295
14086 rates limit_down_measured=1907057 rate_down=1897518 disk_free=81800773632
14086 pieces group="holidays" name="Summer in Norway.mkv" senders="8388608 carol\x0a5242880 alice\x0a2883584 dave\x0a" rates_down=111*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295 pieces=264 length=262144 have=3*0,3*1,5*0,1,0,1,7*0,1,4*0,2*1,14*0,1,2*0,1,0,1,4*0,1,0,2*1,2*0,1,3*0,1,4*0,2*1,12*0,1,0,3*1,7*0,1,2*0,1,0,1,4*0,2*1,7*0,1,4*0,1,4*0,2*1,4*0,1,2*0,2*1,5*0,1,12*0,1,0,1,3*0,2*1,4*0,1,7*0,1,7*0,1,3*0,1,4*0,1,0,1,9*0,1,0,1,11*0,1,0,2*1,0,2*1,0,1,5*0,1,4*0,1,0,1,5*0,1,0,1,3*0,1,2*0,1,4*0,1,2*0,1,0,1,3*0 copies=264*3 source=3*0,3*128,5*0,128,0,129,7*0,128,4*0,128,130,14*0,130,2*0,128,0,128,4*0,128,0,128,129,2*0,130,3*0,129,4*0,129,128,12*0,129,0,3*129,7*0,128,2*0,128,0,128,4*0,2*129,7*0,130,4*0,130,4*0,128,129,4*0,129,2*0,129,130,5*0,130,12*0,128,0,129,3*0,130,128,4*0,129,7*0,128,7*0,128,3*0,130,4*0,128,0,129,9*0,130,0,128,11*0,128,0,2*129,0,129,128,0,129,5*0,128,4*0,128,0,128,5*0,128,0,128,3*0,130,2*0,128,4*0,128,2*0,128,0,128,3*0 arriving=12,17,209,111,231,56,61,148,237 letters=97,2*99,97,98,97,98,97,98 blocks_done=0,10,3*0,11,3,2*0 blocks_total=9*16 down=111*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295
14086 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:34657" client="p2ptui 0.9.0" rate_down=947216 total_down=8470528 rates_down=112*0,590289,817758,902513,933559,945275,948536,951764,950068 queue=53 rtt_ms=26 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=593583 total_down=5292032 rates_down=112*0,360013,508550,563456,584502,590095,595015,595784,596230 queue=37 rtt_ms=44 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:33881" client="p2ptui 0.9.0" rate_down=362856 total_down=3145728 rates_down=112*0,203012,301780,335321,349325,352557,351211,353665,355593 queue=21 rtt_ms=81 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
14126 rows rows=traffic
 total_down=57575424 until=1799100340 slots=60 slot_s=1 down=40*0,1259520,41242624,8*0,1577829,1877394,1884160,1913192,1902412,1886028,1898676,1915060,218529,61*0
 user="dave" total_down=4061184 until=1799100340 slots=60 slot_s=1 down=40*0,1259520,9*0,274059,356594,345932,358580,360448,345932,358580,360448,41091,61*0
 user="alice" total_down=45961216 until=1799100340 slots=60 slot_s=1 down=41*0,41242624,8*0,492454,587187,589824,604340,591692,2*589824,604340,69107,61*0
 user="carol" total_down=7553024 until=1799100340 slots=60 slot_s=1 down=50*0,811316,933613,948404,5*950272,108331,61*0
 span=1 total_down=57575424 until=1799100360 slots=120 slot_s=30 down=118*0,42502144,15073280
 span=1 user="dave" total_down=4061184 until=1799100360 slots=120 slot_s=30 down=118*0,1259520,2801664
 span=1 user="alice" total_down=45961216 until=1799100360 slots=120 slot_s=30 down=118*0,41242624,4718592
 span=1 user="carol" total_down=7553024 until=1799100360 slots=120 slot_s=30 down=119*0,7553024
 span=2 total_down=57575424 until=1799100900 slots=96 slot_s=900 down=95*0,57575424,24*0
 span=2 user="dave" total_down=4061184 until=1799100900 slots=96 slot_s=900 down=95*0,4061184,24*0
 span=2 user="alice" total_down=45961216 until=1799100900 slots=96 slot_s=900 down=95*0,45961216,24*0
 span=2 user="carol" total_down=7553024 until=1799100900 slots=96 slot_s=900 down=95*0,7553024,24*0
 span=3 total_down=57575424 until=1799107200 slots=120 slot_s=21600 down=119*0,57575424
 span=3 user="dave" total_down=4061184 until=1799107200 slots=120 slot_s=21600 down=119*0,4061184
 span=3 user="alice" total_down=45961216 until=1799107200 slots=120 slot_s=21600 down=119*0,45961216
 span=3 user="carol" total_down=7553024 until=1799107200 slots=120 slot_s=21600 down=119*0,7553024
14176 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
14176 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c" rate_down=595061
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4" rate_down=948702
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647" rate_down=353530
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
14336 progress name="Summer in Norway.mkv" phase=4 done=16777216 total=69206016 rate=1898323 eta=27 peers=3 rows=transfers
 took_ms=8985 givers="carol 52%, alice 31%, dave 17%" last_holder="dave" last_held=1799100340
14587 progress name="Summer in Norway.mkv" phase=4 done=17563648 total=69206016 rate=1902486 eta=27 peers=3 rows=transfers
 took_ms=8985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100340
14836 progress name="Summer in Norway.mkv" phase=4 done=17825792 total=69206016 rate=1899413 eta=27 peers=3 rows=transfers
 took_ms=8985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100340
14836 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=17825792 piece_count=264 pieces_have=68 piece_length=262144 rate_down=1899413 total_down=18333696 eta=27 peers=3 seeders=3 took_ms=8985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100340 is_main=1 spark_down=22*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323
14836 rates limit_down_measured=1907057 rate_down=1899413 disk_free=81800773632
14836 pieces group="holidays" name="Summer in Norway.mkv" senders="9175040 carol\x0a5505024 alice\x0a3145728 dave\x0a" rates_down=110*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323 pieces=264 length=262144 have=3*0,3*1,5*0,1,0,1,3*0,1,3*0,1,4*0,2*1,14*0,1,2*0,1,0,1,4*0,1,0,3*1,0,1,2*0,2*1,4*0,2*1,12*0,1,0,3*1,7*0,1,2*0,1,0,1,4*0,2*1,6*0,2*1,4*0,1,4*0,2*1,4*0,1,2*0,2*1,5*0,1,9*0,1,2*0,1,0,1,3*0,2*1,4*0,1,7*0,1,7*0,1,3*0,1,4*0,1,0,1,9*0,1,0,1,11*0,1,0,2*1,0,2*1,0,1,5*0,1,4*0,1,0,1,5*0,1,0,1,3*0,1,2*0,1,4*0,1,2*0,1,0,1,3*0 copies=264*3 source=3*0,3*128,5*0,128,0,129,3*0,130,3*0,128,4*0,128,130,14*0,130,2*0,128,0,128,4*0,128,0,128,129,128,0,130,2*0,2*129,4*0,129,128,12*0,129,0,3*129,7*0,128,2*0,128,0,128,4*0,2*129,6*0,128,130,4*0,130,4*0,128,129,4*0,129,2*0,129,130,5*0,130,9*0,128,2*0,128,0,129,3*0,130,128,4*0,129,7*0,128,7*0,128,3*0,130,4*0,128,0,129,9*0,130,0,128,11*0,128,0,2*129,0,129,128,0,129,5*0,128,4*0,128,0,128,5*0,128,0,128,3*0,130,2*0,128,4*0,128,2*0,128,0,128,3*0 arriving=12,144,209,227,231,237,150,1,120,105,256 letters=97,98,99,97,2*98,2*97,2*99,98 blocks_done=7,0,10,0,14,6*0 blocks_total=11*16 down=110*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323
14837 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:34657" client="p2ptui 0.9.0" rate_down=950263 total_down=9191424 rates_down=111*0,590289,817758,902513,933559,945275,948536,951764,950068,948702 queue=51 rtt_ms=28 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=594790 total_down=5734400 rates_down=111*0,360013,508550,563456,584502,590095,595015,595784,596230,595061 queue=37 rtt_ms=46 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:33881" client="p2ptui 0.9.0" rate_down=354344 total_down=3407872 rates_down=111*0,203012,301780,335321,349325,352557,351211,353665,355593,353530 queue=23 rtt_ms=82 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
15086 progress name="Summer in Norway.mkv" phase=4 done=18612224 total=69206016 rate=1921106 eta=26 peers=3 rows=transfers
 took_ms=8985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100340
15126 rows rows=traffic
 total_down=59475968 until=1799100341 slots=60 slot_s=1 down=39*0,1259520,41242624,8*0,1577829,1877394,1884160,1913192,1902412,1886028,1898676,1915060,1902412,216661,61*0
 user="dave" total_down=4421632 until=1799100341 slots=60 slot_s=1 down=39*0,1259520,9*0,274059,356594,345932,358580,360448,345932,358580,2*360448,41091,61*0
 user="alice" total_down=46551040 until=1799100341 slots=60 slot_s=1 down=40*0,41242624,8*0,492454,587187,589824,604340,591692,2*589824,604340,591692,67239,61*0
 user="carol" total_down=8503296 until=1799100341 slots=60 slot_s=1 down=49*0,811316,933613,948404,6*950272,108331,61*0
 span=1 total_down=59475968 until=1799100360 slots=120 slot_s=30 down=118*0,42502144,16973824
 span=1 user="dave" total_down=4421632 until=1799100360 slots=120 slot_s=30 down=118*0,1259520,3162112
 span=1 user="alice" total_down=46551040 until=1799100360 slots=120 slot_s=30 down=118*0,41242624,5308416
 span=1 user="carol" total_down=8503296 until=1799100360 slots=120 slot_s=30 down=119*0,8503296
 span=2 total_down=59475968 until=1799100900 slots=96 slot_s=900 down=95*0,59475968,24*0
 span=2 user="dave" total_down=4421632 until=1799100900 slots=96 slot_s=900 down=95*0,4421632,24*0
 span=2 user="alice" total_down=46551040 until=1799100900 slots=96 slot_s=900 down=95*0,46551040,24*0
 span=2 user="carol" total_down=8503296 until=1799100900 slots=96 slot_s=900 down=95*0,8503296,24*0
 span=3 total_down=59475968 until=1799107200 slots=120 slot_s=21600 down=119*0,59475968
 span=3 user="dave" total_down=4421632 until=1799107200 slots=120 slot_s=21600 down=119*0,4421632
 span=3 user="alice" total_down=46551040 until=1799107200 slots=120 slot_s=21600 down=119*0,46551040
 span=3 user="carol" total_down=8503296 until=1799107200 slots=120 slot_s=21600 down=119*0,8503296
15176 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
15176 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c" rate_down=595672
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4" rate_down=951173
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647" rate_down=367768
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
15336 progress name="Summer in Norway.mkv" phase=4 done=18874368 total=69206016 rate=1816406 eta=26 peers=3 rows=transfers
 took_ms=9985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100341
15587 progress name="Summer in Norway.mkv" phase=4 done=19136512 total=69206016 rate=1807437 eta=26 peers=3 rows=transfers
 took_ms=9985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100341
15587 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=19136512 piece_count=264 pieces_have=73 piece_length=262144 rate_down=1807437 total_down=19644416 eta=26 peers=3 seeders=3 took_ms=9985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100341 is_main=1 spark_down=21*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406
15587 rates limit_down_measured=1921106 rate_down=1807437 disk_free=81800773632
15587 pieces group="holidays" name="Summer in Norway.mkv" senders="9699328 carol\x0a6029312 alice\x0a3407872 dave\x0a" rates_down=109*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406 pieces=264 length=262144 have=0,1,0,3*1,5*0,3*1,3*0,1,3*0,1,4*0,2*1,14*0,1,2*0,1,0,1,4*0,1,0,3*1,0,1,2*0,2*1,4*0,2*1,12*0,1,0,3*1,7*0,1,2*0,1,0,1,4*0,2*1,6*0,2*1,4*0,1,4*0,2*1,4*0,1,2*0,2*1,5*0,1,9*0,1,2*0,1,0,1,3*0,2*1,4*0,1,7*0,1,7*0,1,3*0,1,4*0,1,0,1,9*0,1,0,1,6*0,1,4*0,1,0,2*1,0,2*1,0,1,5*0,1,2*0,1,0,1,0,1,0,1,3*0,1,0,1,3*0,1,2*0,1,4*0,1,2*0,1,0,1,3*0 copies=264*3 source=0,128,0,3*128,5*0,2*128,129,3*0,130,3*0,128,4*0,128,130,14*0,130,2*0,128,0,128,4*0,128,0,128,129,128,0,130,2*0,2*129,4*0,129,128,12*0,129,0,3*129,7*0,128,2*0,128,0,128,4*0,2*129,6*0,128,130,4*0,130,4*0,128,129,4*0,129,2*0,129,130,5*0,130,9*0,128,2*0,128,0,129,3*0,130,128,4*0,129,7*0,128,7*0,128,3*0,130,4*0,128,0,129,9*0,130,0,128,6*0,130,4*0,128,0,2*129,0,129,128,0,129,5*0,128,2*0,129,0,128,0,128,0,129,3*0,128,0,128,3*0,130,2*0,128,4*0,128,2*0,128,0,128,3*0 arriving=156,144,105,227,256,92,150,226,120,177 letters=97,98,99,97,2*98,2*97,99,97 blocks_done=0,7,4*0,15,0,9,0 blocks_total=10*16 down=109*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406
15587 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:34657" client="p2ptui 0.9.0" rate_down=914430 total_down=9846784 rates_down=110*0,590289,817758,902513,933559,945275,948536,951764,950068,948702,951173 queue=53 rtt_ms=24 pieces=264 is_seed=1 use=95 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=565884 total_down=6144000 rates_down=110*0,360013,508550,563456,584502,590095,595015,595784,596230,595061,595672 queue=30 rtt_ms=41 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:33881" client="p2ptui 0.9.0" rate_down=335206 total_down=3653632 rates_down=110*0,203012,301780,335321,349325,352557,351211,353665,355593,353530,367768 queue=20 rtt_ms=77 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
15836 progress name="Summer in Norway.mkv" phase=4 done=19660800 total=69206016 rate=1820821 eta=26 peers=3 rows=transfers
 took_ms=9985 givers="carol 51%, alice 32%, dave 17%" last_holder="dave" last_held=1799100341
15906 rows rows=news
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" size=69206016 publisher="alice" time=1799093125 seeders=3 leechers=1 holders="alice\x0acarol\x0adave" holders_off="" piece_count=264 piece_length=262144 state=4 have=20185088 copies=3
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="02652a6bf8f6c7c0590b33ba3f0cacf184011753ffec554f7a157aaea4c178f7" size=22020096 publisher="alice" time=1799089525 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="5d1d346864c3cc6fd83dce6c643b7b5cbba9d090c606d5abc61f1cd9a3e67072" size=12016896 is_directory=1 files=200 publisher="carol" time=1799082325 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
16086 progress name="Summer in Norway.mkv" phase=4 done=20185088 total=69206016 rate=1845439 eta=26 peers=3 rows=transfers
 took_ms=9985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100341
16127 rows rows=traffic
 total_down=61392896 until=1799100342 slots=60 slot_s=1 down=38*0,1259520,41242624,8*0,1577829,1877394,1884160,1913192,1902412,1886028,1898676,1915060,1902412,1915061,218528,61*0
 user="dave" total_down=4782080 until=1799100342 slots=60 slot_s=1 down=38*0,1259520,9*0,274059,356594,345932,358580,360448,345932,358580,3*360448,41091,61*0
 user="alice" total_down=47140864 until=1799100342 slots=60 slot_s=1 down=39*0,41242624,8*0,492454,587187,589824,604340,591692,2*589824,604340,591692,589824,67239,61*0
 user="carol" total_down=9469952 until=1799100342 slots=60 slot_s=1 down=48*0,811316,933613,948404,6*950272,964789,110198,61*0
 span=1 total_down=61392896 until=1799100360 slots=120 slot_s=30 down=118*0,42502144,18890752
 span=1 user="dave" total_down=4782080 until=1799100360 slots=120 slot_s=30 down=118*0,1259520,3522560
 span=1 user="alice" total_down=47140864 until=1799100360 slots=120 slot_s=30 down=118*0,41242624,5898240
 span=1 user="carol" total_down=9469952 until=1799100360 slots=120 slot_s=30 down=119*0,9469952
 span=2 total_down=61392896 until=1799100900 slots=96 slot_s=900 down=95*0,61392896,24*0
 span=2 user="dave" total_down=4782080 until=1799100900 slots=96 slot_s=900 down=95*0,4782080,24*0
 span=2 user="alice" total_down=47140864 until=1799100900 slots=96 slot_s=900 down=95*0,47140864,24*0
 span=2 user="carol" total_down=9469952 until=1799100900 slots=96 slot_s=900 down=95*0,9469952,24*0
 span=3 total_down=61392896 until=1799107200 slots=120 slot_s=21600 down=119*0,61392896
 span=3 user="dave" total_down=4782080 until=1799107200 slots=120 slot_s=21600 down=119*0,4782080
 span=3 user="alice" total_down=47140864 until=1799107200 slots=120 slot_s=21600 down=119*0,47140864
 span=3 user="carol" total_down=9469952 until=1799107200 slots=120 slot_s=21600 down=119*0,9469952
16177 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
16177 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c" rate_down=578837
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4" rate_down=928993
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647" rate_down=358236
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
16336 progress name="Summer in Norway.mkv" phase=4 done=20709376 total=69206016 rate=1857022 eta=25 peers=3 rows=transfers
 took_ms=10985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100342
16336 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=20709376 piece_count=264 pieces_have=79 piece_length=262144 rate_down=1857022 total_down=21069824 eta=25 peers=3 seeders=3 took_ms=10985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100342 is_main=1 spark_down=20*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022
16336 rates limit_down_measured=1921106 rate_down=1857022 disk_free=81800773632
16336 pieces group="holidays" name="Summer in Norway.mkv" senders="10485760 carol\x0a6553600 alice\x0a3670016 dave\x0a" rates_down=108*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022 pieces=264 length=262144 have=0,1,0,3*1,5*0,3*1,3*0,1,3*0,1,4*0,2*1,14*0,1,2*0,1,0,1,4*0,1,0,3*1,0,1,2*0,2*1,4*0,2*1,12*0,1,0,3*1,7*0,1,2*0,1,0,1,4*0,2*1,6*0,2*1,4*0,1,2*0,1,0,2*1,4*0,1,2*0,2*1,5*0,1,5*0,1,3*0,1,0,2*1,0,1,2*0,3*1,4*0,1,7*0,1,7*0,1,3*0,1,4*0,1,0,1,9*0,1,0,1,6*0,1,4*0,1,0,2*1,0,2*1,0,1,4*0,2*1,2*0,1,0,1,0,1,0,1,3*0,1,0,1,3*0,1,2*0,1,4*0,2*1,0,1,0,1,3*0 copies=264*3 source=0,128,0,3*128,5*0,2*128,129,3*0,130,3*0,128,4*0,128,130,14*0,130,2*0,128,0,128,4*0,128,0,128,129,128,0,130,2*0,2*129,4*0,129,128,12*0,129,0,3*129,7*0,128,2*0,128,0,128,4*0,2*129,6*0,128,130,4*0,130,2*0,130,0,128,129,4*0,129,2*0,129,130,5*0,130,5*0,129,3*0,128,0,2*128,0,129,2*0,128,130,128,4*0,129,7*0,128,7*0,128,3*0,130,4*0,128,0,129,9*0,130,0,128,6*0,130,4*0,128,0,2*129,0,129,128,0,129,4*0,2*128,2*0,129,0,128,0,128,0,129,3*0,128,0,128,3*0,130,2*0,128,4*0,128,129,0,128,0,128,3*0 arriving=2,191,105,211,141,92,177,226 letters=98,97,2*99,97,98,2*97 blocks_done=2*0,9,2*0,2,0,11 blocks_total=8*16 down=108*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022
16336 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:34657" client="p2ptui 0.9.0" rate_down=933774 total_down=10567680 rates_down=109*0,590289,817758,902513,933559,945275,948536,951764,950068,948702,951173,928993 queue=51 rtt_ms=25 pieces=264 is_seed=1 use=95 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=582244 total_down=6586368 rates_down=109*0,360013,508550,563456,584502,590095,595015,595784,596230,595061,595672,578837 queue=30 rtt_ms=41 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:33881" client="p2ptui 0.9.0" rate_down=346571 total_down=3915776 rates_down=109*0,203012,301780,335321,349325,352557,351211,353665,355593,353530,367768,358236 queue=22 rtt_ms=69 pieces=264 is_seed=1 use=94 buckets="99999999999999999999999999999999"
16587 progress name="Summer in Norway.mkv" phase=4 done=20971520 total=69206016 rate=1870275 eta=25 peers=3 rows=transfers
 took_ms=10985 givers="carol 51%, alice 32%, dave 17%" last_holder="dave" last_held=1799100342
16838 progress name="Summer in Norway.mkv" phase=4 done=21757952 total=69206016 rate=1872631 eta=25 peers=3 rows=transfers
 took_ms=10985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100342
17088 progress name="Summer in Norway.mkv" phase=4 done=22020096 total=69206016 rate=1875495 eta=25 peers=3 rows=transfers
 took_ms=10985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100342
17088 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=22020096 piece_count=264 pieces_have=84 piece_length=262144 rate_down=1875495 total_down=22495232 eta=25 peers=3 seeders=3 took_ms=10985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100342 is_main=1 spark_down=20*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022
17088 rates limit_down_measured=1921106 rate_down=1875495 disk_free=81800773632
17088 pieces group="holidays" name="Summer in Norway.mkv" senders="11272192 carol\x0a6815744 alice\x0a3932160 dave\x0a" rates_down=108*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022 pieces=264 length=262144 have=0,1,0,3*1,5*0,3*1,3*0,1,3*0,1,4*0,2*1,14*0,1,2*0,1,0,1,4*0,1,0,3*1,0,1,2*0,2*1,4*0,2*1,12*0,1,0,3*1,6*0,2*1,2*0,1,0,1,4*0,3*1,5*0,2*1,4*0,1,2*0,1,0,2*1,4*0,1,2*0,2*1,5*0,1,5*0,1,3*0,1,0,2*1,0,1,2*0,3*1,4*0,1,7*0,1,5*0,1,0,1,3*0,1,4*0,1,0,2*1,8*0,1,0,1,6*0,1,4*0,1,0,2*1,0,2*1,0,1,3*0,3*1,2*0,1,0,1,0,1,0,1,3*0,1,0,1,3*0,1,2*0,1,4*0,2*1,0,1,0,1,3*0 copies=264*3 source=0,128,0,3*128,5*0,2*128,129,3*0,130,3*0,128,4*0,128,130,14*0,130,2*0,128,0,128,4*0,128,0,128,129,128,0,130,2*0,2*129,4*0,129,128,12*0,129,0,3*129,6*0,129,128,2*0,128,0,128,4*0,2*129,130,5*0,128,130,4*0,130,2*0,130,0,128,129,4*0,129,2*0,129,130,5*0,130,5*0,129,3*0,128,0,2*128,0,129,2*0,128,130,128,4*0,129,7*0,128,5*0,128,0,128,3*0,130,4*0,128,0,129,128,8*0,130,0,128,6*0,130,4*0,128,0,2*129,0,129,128,0,129,3*0,3*128,2*0,129,0,128,0,128,0,129,3*0,128,0,128,3*0,130,2*0,128,4*0,128,129,0,128,0,128,3*0 arriving=2,234,143,211,141,101,152,223,100 letters=98,97,98,99,97,99,97,98,97 blocks_done=13,2*0,10,6,4*0 blocks_total=9*16 down=108*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022
17088 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:34657" client="p2ptui 0.9.0" rate_down=942693 total_down=11272192 rates_down=109*0,590289,817758,902513,933559,945275,948536,951764,950068,948702,951173,928993 queue=50 rtt_ms=26 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=588946 total_down=7028736 rates_down=109*0,360013,508550,563456,584502,590095,595015,595784,596230,595061,595672,578837 queue=30 rtt_ms=42 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:33881" client="p2ptui 0.9.0" rate_down=352617 total_down=4194304 rates_down=109*0,203012,301780,335321,349325,352557,351211,353665,355593,353530,367768,358236 queue=20 rtt_ms=66 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
17126 rows rows=traffic
 total_down=63195136 until=1799100343 slots=60 slot_s=1 down=37*0,1259520,41242624,8*0,1577829,1877394,1884160,1913192,1902412,1886028,1898676,1915060,1902412,1915061,1815314,205454,61*0
 user="dave" total_down=5126144 until=1799100343 slots=60 slot_s=1 down=37*0,1259520,9*0,274059,356594,345932,358580,360448,345932,358580,3*360448,345932,39223,61*0
 user="alice" total_down=47697920 until=1799100343 slots=60 slot_s=1 down=38*0,41242624,8*0,492454,587187,589824,604340,591692,2*589824,604340,591692,589824,560791,63504,61*0
 user="carol" total_down=10371072 until=1799100343 slots=60 slot_s=1 down=47*0,811316,933613,948404,6*950272,964789,908591,102727,61*0
 span=1 total_down=63195136 until=1799100360 slots=120 slot_s=30 down=118*0,42502144,20692992
 span=1 user="dave" total_down=5126144 until=1799100360 slots=120 slot_s=30 down=118*0,1259520,3866624
 span=1 user="alice" total_down=47697920 until=1799100360 slots=120 slot_s=30 down=118*0,41242624,6455296
 span=1 user="carol" total_down=10371072 until=1799100360 slots=120 slot_s=30 down=119*0,10371072
 span=2 total_down=63195136 until=1799100900 slots=96 slot_s=900 down=95*0,63195136,24*0
 span=2 user="dave" total_down=5126144 until=1799100900 slots=96 slot_s=900 down=95*0,5126144,24*0
 span=2 user="alice" total_down=47697920 until=1799100900 slots=96 slot_s=900 down=95*0,47697920,24*0
 span=2 user="carol" total_down=10371072 until=1799100900 slots=96 slot_s=900 down=95*0,10371072,24*0
 span=3 total_down=63195136 until=1799107200 slots=120 slot_s=21600 down=119*0,63195136
 span=3 user="dave" total_down=5126144 until=1799107200 slots=120 slot_s=21600 down=119*0,5126144
 span=3 user="alice" total_down=47697920 until=1799107200 slots=120 slot_s=21600 down=119*0,47697920
 span=3 user="carol" total_down=10371072 until=1799107200 slots=120 slot_s=21600 down=119*0,10371072
17176 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
17176 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c" rate_down=588181
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4" rate_down=942830
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647" rate_down=352617
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
17338 progress name="Summer in Norway.mkv" phase=4 done=22544384 total=69206016 rate=1882617 eta=24 peers=3 rows=transfers
 took_ms=11985 givers="carol 51%, alice 32%, dave 17%" last_holder="dave" last_held=1799100343
17588 progress name="Summer in Norway.mkv" phase=4 done=23068672 total=69206016 rate=1876894 eta=24 peers=3 rows=transfers
 took_ms=11985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100343
17839 progress name="Summer in Norway.mkv" phase=4 done=23592960 total=69206016 rate=1892697 eta=24 peers=3 rows=transfers
 took_ms=11985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100343
17839 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=23592960 piece_count=264 pieces_have=90 piece_length=262144 rate_down=1892697 total_down=23937024 eta=24 peers=3 seeders=3 took_ms=11985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100343 is_main=1 spark_down=19*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617
17839 rates limit_down_measured=1921106 rate_down=1892697 disk_free=81800773632
17839 pieces group="holidays" name="Summer in Norway.mkv" senders="12058624 carol\x0a7340032 alice\x0a4194304 dave\x0a" rates_down=107*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617 pieces=264 length=262144 have=0,5*1,5*0,3*1,3*0,1,3*0,1,4*0,2*1,14*0,1,2*0,1,0,1,4*0,1,0,3*1,0,1,2*0,2*1,4*0,2*1,12*0,1,0,3*1,6*0,2*1,2*0,1,0,1,0,1,2*0,3*1,5*0,2*1,4*0,1,2*0,1,0,2*1,4*0,1,2*0,2*1,5*0,1,2*0,1,2*0,1,3*0,1,0,4*1,2*0,3*1,4*0,1,7*0,1,5*0,1,0,1,3*0,1,4*0,1,0,2*1,8*0,1,0,1,6*0,1,0,1,2*0,1,0,2*1,0,2*1,0,2*1,2*0,3*1,2*0,1,0,1,0,1,0,1,3*0,1,0,1,3*0,1,2*0,1,4*0,2*1,0,1,0,1,3*0 copies=264*3 source=0,128,129,3*128,5*0,2*128,129,3*0,130,3*0,128,4*0,128,130,14*0,130,2*0,128,0,128,4*0,128,0,128,129,128,0,130,2*0,2*129,4*0,129,128,12*0,129,0,3*129,6*0,129,128,2*0,128,0,128,0,128,2*0,2*129,130,5*0,128,130,4*0,130,2*0,130,0,128,129,4*0,129,2*0,129,130,5*0,130,2*0,128,2*0,129,3*0,128,0,3*128,129,2*0,128,130,128,4*0,129,7*0,128,5*0,128,0,128,3*0,130,4*0,128,0,129,128,8*0,130,0,128,6*0,130,0,130,2*0,128,0,2*129,0,129,128,0,2*129,2*0,3*128,2*0,129,0,128,0,128,0,129,3*0,128,0,128,3*0,130,2*0,128,4*0,128,129,0,128,0,128,3*0 arriving=65,234,143,99,87,101,33,107,161 letters=98,97,98,97,2*99,97,98,97 blocks_done=0,2,9,2*0,10,3*0 blocks_total=9*16 down=107*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617
17839 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:34657" client="p2ptui 0.9.0" rate_down=945909 total_down=11993088 rates_down=108*0,590289,817758,902513,933559,945275,948536,951764,950068,948702,951173,928993,942830 queue=48 rtt_ms=27 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=592073 total_down=7487488 rates_down=108*0,360013,508550,563456,584502,590095,595015,595784,596230,595061,595672,578837,588181 queue=38 rtt_ms=46 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:33881" client="p2ptui 0.9.0" rate_down=351255 total_down=4456448 rates_down=108*0,203012,301780,335321,349325,352557,351211,353665,355593,353530,367768,358236,352617 queue=19 rtt_ms=65 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
18089 progress name="Summer in Norway.mkv" phase=4 done=24117248 total=69206016 rate=1893628 eta=24 peers=3 rows=transfers
 took_ms=11985 givers="carol 51%, alice 32%, dave 17%" last_holder="dave" last_held=1799100343
18126 rows rows=traffic
 total_down=65079296 until=1799100344 slots=60 slot_s=1 down=36*0,1259520,41242624,8*0,1577829,1877394,1884160,1913192,1902412,1886028,1898676,1915060,1902412,1915061,1815314,1874821,214793,61*0
 user="dave" total_down=5453824 until=1799100344 slots=60 slot_s=1 down=36*0,1259520,9*0,274059,356594,345932,358580,360448,345932,358580,3*360448,345932,329548,37355,61*0
 user="alice" total_down=48304128 until=1799100344 slots=60 slot_s=1 down=37*0,41242624,8*0,492454,587187,589824,604340,591692,2*589824,604340,591692,589824,560791,600605,69107,61*0
 user="carol" total_down=11321344 until=1799100344 slots=60 slot_s=1 down=46*0,811316,933613,948404,6*950272,964789,908591,944668,108331,61*0
 span=1 total_down=65079296 until=1799100360 slots=120 slot_s=30 down=118*0,42502144,22577152
 span=1 user="dave" total_down=5453824 until=1799100360 slots=120 slot_s=30 down=118*0,1259520,4194304
 span=1 user="alice" total_down=48304128 until=1799100360 slots=120 slot_s=30 down=118*0,41242624,7061504
 span=1 user="carol" total_down=11321344 until=1799100360 slots=120 slot_s=30 down=119*0,11321344
 span=2 total_down=65079296 until=1799100900 slots=96 slot_s=900 down=95*0,65079296,24*0
 span=2 user="dave" total_down=5453824 until=1799100900 slots=96 slot_s=900 down=95*0,5453824,24*0
 span=2 user="alice" total_down=48304128 until=1799100900 slots=96 slot_s=900 down=95*0,48304128,24*0
 span=2 user="carol" total_down=11321344 until=1799100900 slots=96 slot_s=900 down=95*0,11321344,24*0
 span=3 total_down=65079296 until=1799107200 slots=120 slot_s=21600 down=119*0,65079296
 span=3 user="dave" total_down=5453824 until=1799107200 slots=120 slot_s=21600 down=119*0,5453824
 span=3 user="alice" total_down=48304128 until=1799107200 slots=120 slot_s=21600 down=119*0,48304128
 span=3 user="carol" total_down=11321344 until=1799107200 slots=120 slot_s=21600 down=119*0,11321344
18176 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
18176 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c" rate_down=593590
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4" rate_down=948494
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647" rate_down=352798
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
18339 progress name="Summer in Norway.mkv" phase=4 done=24379392 total=69206016 rate=1919898 eta=23 peers=3 rows=transfers
 took_ms=12985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100344
18589 progress name="Summer in Norway.mkv" phase=4 done=24903680 total=69206016 rate=1900948 eta=23 peers=3 rows=transfers
 took_ms=12985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100344
18589 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=24903680 piece_count=264 pieces_have=95 piece_length=262144 rate_down=1900948 total_down=25362432 eta=23 peers=3 seeders=3 took_ms=12985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100344 is_main=1 spark_down=18*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898
18589 rates limit_down_measured=1921106 rate_down=1900948 disk_free=81800773632
18589 pieces group="holidays" name="Summer in Norway.mkv" senders="12582912 carol\x0a7864320 alice\x0a4456448 dave\x0a" rates_down=106*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898 pieces=264 length=262144 have=0,5*1,5*0,3*1,3*0,1,3*0,1,4*0,2*1,14*0,1,2*0,1,0,1,4*0,1,0,3*1,0,1,2*0,2*1,2*0,1,0,2*1,12*0,1,0,3*1,6*0,2*1,2*0,1,0,4*1,0,3*1,5*0,2*1,4*0,1,2*0,1,0,2*1,4*0,1,2*0,2*1,5*0,1,2*0,1,0,2*1,3*0,1,0,4*1,2*0,3*1,4*0,1,7*0,1,5*0,1,0,1,3*0,1,4*0,1,0,2*1,8*0,1,0,1,6*0,1,0,1,2*0,1,0,2*1,0,2*1,0,2*1,2*0,3*1,2*0,1,0,3*1,0,1,3*0,1,0,1,3*0,1,2*0,1,4*0,2*1,0,1,0,1,3*0 copies=264*3 source=0,128,129,3*128,5*0,2*128,129,3*0,130,3*0,128,4*0,128,130,14*0,130,2*0,128,0,128,4*0,128,0,128,129,128,0,130,2*0,2*129,2*0,129,0,129,128,12*0,129,0,3*129,6*0,129,128,2*0,128,0,3*128,130,0,2*129,130,5*0,128,130,4*0,130,2*0,130,0,128,129,4*0,129,2*0,129,130,5*0,130,2*0,128,0,2*129,3*0,128,0,3*128,129,2*0,128,130,128,4*0,129,7*0,128,5*0,128,0,128,3*0,130,4*0,128,0,129,128,8*0,130,0,128,6*0,130,0,130,2*0,128,0,2*129,0,129,128,0,2*129,2*0,3*128,2*0,129,0,3*128,0,129,3*0,128,0,128,3*0,130,2*0,128,4*0,128,129,0,128,0,128,3*0 arriving=252,161,174,91,87,129,33,107,184,230 letters=2*97,99,98,99,98,97,98,97,99 blocks_done=0,14,2*0,10,2*0,4,2*0 blocks_total=10*16 down=106*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898
18589 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:34657" client="p2ptui 0.9.0" rate_down=951114 total_down=12713984 rates_down=107*0,590289,817758,902513,933559,945275,948536,951764,950068,948702,951173,928993,942830,948494 queue=46 rtt_ms=28 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=593484 total_down=7929856 rates_down=107*0,360013,508550,563456,584502,590095,595015,595784,596230,595061,595672,578837,588181,593590 queue=38 rtt_ms=49 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:33881" client="p2ptui 0.9.0" rate_down=352692 total_down=4718592 rates_down=107*0,203012,301780,335321,349325,352557,351211,353665,355593,353530,367768,358236,352617,352798 queue=23 rtt_ms=65 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
18840 progress name="Summer in Norway.mkv" phase=4 done=25427968 total=69206016 rate=1905934 eta=23 peers=3 rows=transfers
 took_ms=12985 givers="carol 51%, alice 30%, dave 19%" last_holder="dave" last_held=1799100344
19089 progress name="Summer in Norway.mkv" phase=4 done=25952256 total=69206016 rate=1898371 eta=23 peers=3 rows=transfers
 took_ms=12985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100344
19126 rows rows=traffic
 total_down=66979840 until=1799100345 slots=60 slot_s=1 down=35*0,1259520,41242624,8*0,1577829,1877394,1884160,1913192,1902412,1886028,1898676,1915060,1902412,1915061,1815314,1874821,1898676,216661,61*0
 user="dave" total_down=5814272 until=1799100345 slots=60 slot_s=1 down=35*0,1259520,9*0,274059,356594,345932,358580,360448,345932,358580,3*360448,345932,329548,356712,41091,61*0
 user="alice" total_down=48893952 until=1799100345 slots=60 slot_s=1 down=36*0,41242624,8*0,492454,587187,589824,604340,591692,2*589824,604340,591692,589824,560791,600605,591692,67239,61*0
 user="carol" total_down=12271616 until=1799100345 slots=60 slot_s=1 down=45*0,811316,933613,948404,6*950272,964789,908591,944668,950272,108331,61*0
 span=1 total_down=66979840 until=1799100360 slots=120 slot_s=30 down=118*0,42502144,24477696
 span=1 user="dave" total_down=5814272 until=1799100360 slots=120 slot_s=30 down=118*0,1259520,4554752
 span=1 user="alice" total_down=48893952 until=1799100360 slots=120 slot_s=30 down=118*0,41242624,7651328
 span=1 user="carol" total_down=12271616 until=1799100360 slots=120 slot_s=30 down=119*0,12271616
 span=2 total_down=66979840 until=1799100900 slots=96 slot_s=900 down=95*0,66979840,24*0
 span=2 user="dave" total_down=5814272 until=1799100900 slots=96 slot_s=900 down=95*0,5814272,24*0
 span=2 user="alice" total_down=48893952 until=1799100900 slots=96 slot_s=900 down=95*0,48893952,24*0
 span=2 user="carol" total_down=12271616 until=1799100900 slots=96 slot_s=900 down=95*0,12271616,24*0
 span=3 total_down=66979840 until=1799107200 slots=120 slot_s=21600 down=119*0,66979840
 span=3 user="dave" total_down=5814272 until=1799107200 slots=120 slot_s=21600 down=119*0,5814272
 span=3 user="alice" total_down=48893952 until=1799107200 slots=120 slot_s=21600 down=119*0,48893952
 span=3 user="carol" total_down=12271616 until=1799107200 slots=120 slot_s=21600 down=119*0,12271616
19176 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
19176 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c" rate_down=595256
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4" rate_down=951401
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647" rate_down=354634
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
19339 progress name="Summer in Norway.mkv" phase=4 done=26214400 total=69206016 rate=1905088 eta=22 peers=3 rows=transfers
 took_ms=13985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100345
19339 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=26214400 piece_count=264 pieces_have=100 piece_length=262144 rate_down=1905088 total_down=26787840 eta=22 peers=3 seeders=3 took_ms=13985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100345 is_main=1 spark_down=17*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088
19339 rates limit_down_measured=1921106 rate_down=1905088 disk_free=81800773632
19339 pieces group="holidays" name="Summer in Norway.mkv" senders="13369344 carol\x0a8126464 alice\x0a4718592 dave\x0a" rates_down=105*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088 pieces=264 length=262144 have=0,5*1,5*0,3*1,3*0,1,3*0,1,4*0,2*1,5*0,1,8*0,1,2*0,1,0,1,4*0,1,0,3*1,0,1,2*0,2*1,2*0,1,0,2*1,12*0,1,0,3*1,0,1,4*0,2*1,2*0,1,0,4*1,0,3*1,0,1,3*0,2*1,4*0,1,2*0,1,0,2*1,4*0,1,2*0,2*1,5*0,1,2*0,1,0,2*1,3*0,1,0,4*1,2*0,3*1,2*0,1,0,1,7*0,1,5*0,1,0,1,3*0,2*1,3*0,1,0,2*1,8*0,1,0,1,6*0,1,0,1,2*0,1,0,2*1,0,2*1,0,2*1,2*0,3*1,2*0,1,0,3*1,0,1,3*0,1,0,1,3*0,1,2*0,1,4*0,2*1,0,1,0,1,3*0 copies=264*3 source=0,128,129,3*128,5*0,2*128,129,3*0,130,3*0,128,4*0,128,130,5*0,128,8*0,130,2*0,128,0,128,4*0,128,0,128,129,128,0,130,2*0,2*129,2*0,129,0,129,128,12*0,129,0,3*129,0,130,4*0,129,128,2*0,128,0,3*128,130,0,2*129,130,0,129,3*0,128,130,4*0,130,2*0,130,0,128,129,4*0,129,2*0,129,130,5*0,130,2*0,128,0,2*129,3*0,128,0,3*128,129,2*0,128,130,128,2*0,128,0,129,7*0,128,5*0,128,0,128,3*0,130,128,3*0,128,0,129,128,8*0,130,0,128,6*0,130,0,130,2*0,128,0,2*129,0,129,128,0,2*129,2*0,3*128,2*0,129,0,3*128,0,129,3*0,128,0,128,3*0,130,2*0,128,4*0,128,129,0,128,0,128,3*0 arriving=252,149,174,91,35,129,127,230,69,194,14 letters=2*97,99,3*98,97,99,97,98,97 blocks_done=9,0,11,2*0,15,5*0 blocks_total=11*16 down=105*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088
19339 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:34657" client="p2ptui 0.9.0" rate_down=951209 total_down=13418496 rates_down=106*0,590289,817758,902513,933559,945275,948536,951764,950068,948702,951173,928993,942830,948494,951401 queue=59 rtt_ms=28 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=594910 total_down=8372224 rates_down=106*0,360013,508550,563456,584502,590095,595015,595784,596230,595061,595672,578837,588181,593590,595256 queue=38 rtt_ms=50 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:33881" client="p2ptui 0.9.0" rate_down=356128 total_down=4997120 rates_down=106*0,203012,301780,335321,349325,352557,351211,353665,355593,353530,367768,358236,352617,352798,354634 queue=21 rtt_ms=67 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
19590 progress name="Summer in Norway.mkv" phase=4 done=27000832 total=69206016 rate=1902732 eta=22 peers=3 rows=transfers
 took_ms=13985 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100345
19840 progress name="Summer in Norway.mkv" phase=4 done=27525120 total=69206016 rate=1895439 eta=22 peers=3 rows=transfers
 took_ms=13985 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100345
20090 progress name="Summer in Norway.mkv" phase=4 done=27787264 total=69206016 rate=1896989 eta=22 peers=3 rows=transfers
 took_ms=13985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100345
20090 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=27787264 piece_count=264 pieces_have=106 piece_length=262144 rate_down=1896989 total_down=28213248 eta=22 peers=3 seeders=3 took_ms=13985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100345 is_main=1 spark_down=17*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088
20090 pieces group="holidays" name="Summer in Norway.mkv" senders="14155776 carol\x0a8650752 alice\x0a4980736 dave\x0a" rates_down=105*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088 pieces=264 length=262144 have=0,5*1,5*0,3*1,3*0,1,3*0,1,4*0,2*1,5*0,1,8*0,1,2*0,1,0,1,4*0,1,0,3*1,0,1,2*0,2*1,2*0,1,0,2*1,12*0,1,0,3*1,0,1,3*0,3*1,2*0,1,0,4*1,0,3*1,0,1,3*0,2*1,4*0,1,2*0,1,0,2*1,3*0,3*1,0,2*1,5*0,1,2*0,1,0,2*1,3*0,6*1,2*0,3*1,2*0,1,0,1,7*0,1,2*0,1,2*0,1,0,1,3*0,2*1,3*0,1,0,2*1,8*0,1,0,1,6*0,1,0,1,2*0,1,0,2*1,0,2*1,0,2*1,2*0,3*1,2*0,1,0,3*1,0,1,3*0,1,0,1,3*0,1,2*0,1,0,1,2*0,2*1,0,1,0,1,3*0 copies=264*3 source=0,128,129,3*128,5*0,2*128,129,3*0,130,3*0,128,4*0,128,130,5*0,128,8*0,130,2*0,128,0,128,4*0,128,0,128,129,128,0,130,2*0,2*129,2*0,129,0,129,128,12*0,129,0,3*129,0,130,3*0,2*129,128,2*0,128,0,3*128,130,0,2*129,130,0,129,3*0,128,130,4*0,130,2*0,130,0,128,129,3*0,128,2*129,0,129,130,5*0,130,2*0,128,0,2*129,3*0,5*128,129,2*0,128,130,128,2*0,128,0,129,7*0,128,2*0,130,2*0,128,0,128,3*0,130,128,3*0,128,0,129,128,8*0,130,0,128,6*0,130,0,130,2*0,128,0,2*129,0,129,128,0,2*129,2*0,3*128,2*0,129,0,3*128,0,129,3*0,128,0,128,3*0,130,2*0,128,0,128,2*0,128,129,0,128,0,128,3*0 arriving=263,79,194,69,35,14,198,230,232 letters=99,97,98,97,98,97,98,99,97 blocks_done=3*0,5,10,2*0,11,0 blocks_total=9*16 down=105*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088
20090 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:34657" client="p2ptui 0.9.0" rate_down=950895 total_down=14139392 rates_down=106*0,590289,817758,902513,933559,945275,948536,951764,950068,948702,951173,928993,942830,948494,951401 queue=57 rtt_ms=29 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=591116 total_down=8814592 rates_down=106*0,360013,508550,563456,584502,590095,595015,595784,596230,595061,595672,578837,588181,593590,595256 queue=38 rtt_ms=49 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:33881" client="p2ptui 0.9.0" rate_down=356573 total_down=5259264 rates_down=106*0,203012,301780,335321,349325,352557,351211,353665,355593,353530,367768,358236,352617,352798,354634 queue=20 rtt_ms=67 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
20090 rates limit_down_measured=1921106 rate_down=1896989 disk_free=81751277568
20126 rows rows=traffic
 total_down=68880384 until=1799100346 slots=60 slot_s=1 down=34*0,1259520,41242624,8*0,1577829,1877394,1884160,1913192,1902412,1886028,1898676,1915060,1902412,1915061,1815314,1874821,1898676,1900544,216661,61*0
 user="dave" total_down=6174720 until=1799100346 slots=60 slot_s=1 down=34*0,1259520,9*0,274059,356594,345932,358580,360448,345932,358580,3*360448,345932,329548,356712,360448,41091,61*0
 user="alice" total_down=49483776 until=1799100346 slots=60 slot_s=1 down=35*0,41242624,8*0,492454,587187,589824,604340,591692,2*589824,604340,591692,589824,560791,600605,591692,589824,67239,61*0
 user="carol" total_down=13221888 until=1799100346 slots=60 slot_s=1 down=44*0,811316,933613,948404,6*950272,964789,908591,944668,2*950272,108331,61*0
 span=1 total_down=68880384 until=1799100360 slots=120 slot_s=30 down=118*0,42502144,26378240
 span=1 user="dave" total_down=6174720 until=1799100360 slots=120 slot_s=30 down=118*0,1259520,4915200
 span=1 user="alice" total_down=49483776 until=1799100360 slots=120 slot_s=30 down=118*0,41242624,8241152
 span=1 user="carol" total_down=13221888 until=1799100360 slots=120 slot_s=30 down=119*0,13221888
 span=2 total_down=68880384 until=1799100900 slots=96 slot_s=900 down=95*0,68880384,24*0
 span=2 user="dave" total_down=6174720 until=1799100900 slots=96 slot_s=900 down=95*0,6174720,24*0
 span=2 user="alice" total_down=49483776 until=1799100900 slots=96 slot_s=900 down=95*0,49483776,24*0
 span=2 user="carol" total_down=13221888 until=1799100900 slots=96 slot_s=900 down=95*0,13221888,24*0
 span=3 total_down=68880384 until=1799107200 slots=120 slot_s=21600 down=119*0,68880384
 span=3 user="dave" total_down=6174720 until=1799107200 slots=120 slot_s=21600 down=119*0,6174720
 span=3 user="alice" total_down=49483776 until=1799107200 slots=120 slot_s=21600 down=119*0,49483776
 span=3 user="carol" total_down=13221888 until=1799107200 slots=120 slot_s=21600 down=119*0,13221888
20176 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
20176 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c" rate_down=591383
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4" rate_down=951295
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647" rate_down=357215
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
20340 progress name="Summer in Norway.mkv" phase=4 done=28573696 total=69206016 rate=1882766 eta=21 peers=3 rows=transfers
 took_ms=14985 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100346
20590 progress name="Summer in Norway.mkv" phase=4 done=28835840 total=69206016 rate=1894368 eta=21 peers=3 rows=transfers
 took_ms=14985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100346
20840 progress name="Summer in Norway.mkv" phase=4 done=29097984 total=69206016 rate=1898912 eta=21 peers=3 rows=transfers
 took_ms=14985 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100346
20840 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=29097984 piece_count=264 pieces_have=111 piece_length=262144 rate_down=1898912 total_down=29655040 eta=21 peers=3 seeders=3 took_ms=14985 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100346 is_main=1 spark_down=16*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766
20840 rates limit_down_measured=1921106 rate_down=1898912 disk_free=81751277568
20840 pieces group="holidays" name="Summer in Norway.mkv" senders="14680064 carol\x0a9175040 alice\x0a5242880 dave\x0a" rates_down=104*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766 pieces=264 length=262144 have=0,5*1,5*0,4*1,2*0,1,3*0,1,4*0,2*1,5*0,1,0,1,6*0,1,2*0,1,0,1,4*0,1,0,3*1,0,1,2*0,2*1,2*0,1,0,3*1,11*0,1,0,3*1,0,1,3*0,3*1,2*0,1,0,4*1,0,3*1,0,1,3*0,2*1,4*0,1,2*0,1,0,2*1,3*0,3*1,0,2*1,5*0,1,2*0,1,0,2*1,3*0,6*1,2*0,3*1,2*0,1,0,1,7*0,1,2*0,1,2*0,1,0,1,3*0,2*1,3*0,1,0,2*1,2*0,1,5*0,1,0,1,6*0,1,0,1,2*0,1,0,2*1,0,2*1,0,2*1,2*0,3*1,0,2*1,0,3*1,0,1,3*0,1,0,1,3*0,1,2*0,1,0,1,2*0,2*1,0,1,0,1,3*0 copies=264*3 source=0,128,129,3*128,5*0,2*128,129,128,2*0,130,3*0,128,4*0,128,130,5*0,128,0,129,6*0,130,2*0,128,0,128,4*0,128,0,128,129,128,0,130,2*0,2*129,2*0,129,0,129,2*128,11*0,129,0,3*129,0,130,3*0,2*129,128,2*0,128,0,3*128,130,0,2*129,130,0,129,3*0,128,130,4*0,130,2*0,130,0,128,129,3*0,128,2*129,0,129,130,5*0,130,2*0,128,0,2*129,3*0,5*128,129,2*0,128,130,128,2*0,128,0,129,7*0,128,2*0,130,2*0,128,0,128,3*0,130,128,3*0,128,0,129,128,2*0,129,5*0,130,0,128,6*0,130,0,130,2*0,128,0,2*129,0,129,128,0,2*129,2*0,3*128,0,130,129,0,3*128,0,129,3*0,128,0,128,3*0,130,2*0,128,0,128,2*0,128,129,0,128,0,128,3*0 arriving=263,79,39,232,29,113,198,155,205,60 letters=99,97,98,97,99,97,98,97,98,97 blocks_done=11,15,0,2,2*0,6,3*0 blocks_total=10*16 down=104*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766
20840 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:34657" client="p2ptui 0.9.0" rate_down=964828 total_down=14860288 rates_down=105*0,590289,817758,902513,933559,945275,948536,951764,950068,948702,951173,928993,942830,948494,951401,951295 queue=55 rtt_ms=30 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=592726 total_down=9273344 rates_down=105*0,360013,508550,563456,584502,590095,595015,595784,596230,595061,595672,578837,588181,593590,595256,591383 queue=37 rtt_ms=50 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:33881" client="p2ptui 0.9.0" rate_down=356825 total_down=5521408 rates_down=105*0,203012,301780,335321,349325,352557,351211,353665,355593,353530,367768,358236,352617,352798,354634,357215 queue=19 rtt_ms=69 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
20905 rows rows=news
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" size=69206016 publisher="alice" time=1799093125 seeders=3 leechers=1 holders="alice\x0acarol\x0adave" holders_off="" piece_count=264 piece_length=262144 state=4 have=29360128 copies=3
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="02652a6bf8f6c7c0590b33ba3f0cacf184011753ffec554f7a157aaea4c178f7" size=22020096 publisher="alice" time=1799089525 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="5d1d346864c3cc6fd83dce6c643b7b5cbba9d090c606d5abc61f1cd9a3e67072" size=12016896 is_directory=1 files=200 publisher="carol" time=1799082325 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
21093 progress name="Summer in Norway.mkv" phase=4 done=29622272 total=69206016 rate=1905189 eta=20 peers=3 rows=transfers
 took_ms=14985 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799100346
21126 rows rows=traffic
 total_down=70797312 until=1799100347 slots=60 slot_s=1 down=33*0,1259520,41242624,8*0,1577829,1877394,1884160,1913192,1902412,1886028,1898676,1915060,1902412,1915061,1815314,1874821,1898676,1900544,1915060,218529,61*0
 user="dave" total_down=6535168 until=1799100347 slots=60 slot_s=1 down=33*0,1259520,9*0,274059,356594,345932,358580,360448,345932,358580,3*360448,345932,329548,356712,2*360448,41091,61*0
 user="alice" total_down=50089984 until=1799100347 slots=60 slot_s=1 down=34*0,41242624,8*0,492454,587187,589824,604340,591692,2*589824,604340,591692,589824,560791,600605,591692,589824,604340,69107,61*0
 user="carol" total_down=14172160 until=1799100347 slots=60 slot_s=1 down=43*0,811316,933613,948404,6*950272,964789,908591,944668,3*950272,108331,61*0
 span=1 total_down=70797312 until=1799100360 slots=120 slot_s=30 down=118*0,42502144,28295168
 span=1 user="dave" total_down=6535168 until=1799100360 slots=120 slot_s=30 down=118*0,1259520,5275648
 span=1 user="alice" total_down=50089984 until=1799100360 slots=120 slot_s=30 down=118*0,41242624,8847360
 span=1 user="carol" total_down=14172160 until=1799100360 slots=120 slot_s=30 down=119*0,14172160
 span=2 total_down=70797312 until=1799100900 slots=96 slot_s=900 down=95*0,70797312,24*0
 span=2 user="dave" total_down=6535168 until=1799100900 slots=96 slot_s=900 down=95*0,6535168,24*0
 span=2 user="alice" total_down=50089984 until=1799100900 slots=96 slot_s=900 down=95*0,50089984,24*0
 span=2 user="carol" total_down=14172160 until=1799100900 slots=96 slot_s=900 down=95*0,14172160,24*0
 span=3 total_down=70797312 until=1799107200 slots=120 slot_s=21600 down=119*0,70797312
 span=3 user="dave" total_down=6535168 until=1799107200 slots=120 slot_s=21600 down=119*0,6535168
 span=3 user="alice" total_down=50089984 until=1799107200 slots=120 slot_s=21600 down=119*0,50089984
 span=3 user="carol" total_down=14172160 until=1799107200 slots=120 slot_s=21600 down=119*0,14172160
21176 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
21176 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c" rate_down=593822
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4" rate_down=951695
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647" rate_down=356196
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
21343 progress name="Summer in Norway.mkv" phase=4 done=30146560 total=69206016 rate=1899887 eta=20 peers=3 rows=transfers
 took_ms=15985 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100347
21593 progress name="Summer in Norway.mkv" phase=4 done=30670848 total=69206016 rate=1923751 eta=20 peers=3 rows=transfers
 took_ms=15985 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100347
21593 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=30670848 piece_count=264 pieces_have=117 piece_length=262144 rate_down=1923751 total_down=31096832 eta=20 peers=3 seeders=3 took_ms=15985 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100347 is_main=1 spark_down=15*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887
21593 rates limit_down_measured=1923751 rate_down=1923751 disk_free=81751277568
21593 pieces group="holidays" name="Summer in Norway.mkv" senders="15466496 carol\x0a9699328 alice\x0a5505024 dave\x0a" rates_down=103*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887 pieces=264 length=262144 have=0,5*1,5*0,4*1,2*0,1,3*0,1,4*0,2*1,5*0,1,0,1,6*0,1,2*0,1,0,1,4*0,1,0,3*1,0,1,2*0,2*1,2*0,1,0,3*1,9*0,1,0,1,0,3*1,0,1,3*0,3*1,2*0,1,0,4*1,0,3*1,0,1,3*0,2*1,4*0,1,2*0,1,0,2*1,3*0,3*1,0,2*1,5*0,1,2*0,1,0,2*1,3*0,6*1,0,4*1,2*0,1,0,1,7*0,1,2*0,1,2*0,1,0,1,3*0,2*1,3*0,1,0,2*1,2*0,1,3*0,1,0,1,0,1,2*0,1,3*0,1,0,1,2*0,1,0,2*1,0,2*1,0,2*1,2*0,3*1,0,6*1,0,1,3*0,1,0,1,3*0,1,2*0,1,0,1,2*0,2*1,0,1,0,1,2*0,1 copies=264*3 source=0,128,129,3*128,5*0,2*128,129,128,2*0,130,3*0,128,4*0,128,130,5*0,128,0,129,6*0,130,2*0,128,0,128,4*0,128,0,128,129,128,0,130,2*0,2*129,2*0,129,0,129,2*128,9*0,128,0,129,0,3*129,0,130,3*0,2*129,128,2*0,128,0,3*128,130,0,2*129,130,0,129,3*0,128,130,4*0,130,2*0,130,0,128,129,3*0,128,2*129,0,129,130,5*0,130,2*0,128,0,2*129,3*0,5*128,129,0,2*128,130,128,2*0,128,0,129,7*0,128,2*0,130,2*0,128,0,128,3*0,130,128,3*0,128,0,129,128,2*0,129,3*0,129,0,130,0,128,2*0,129,3*0,130,0,130,2*0,128,0,2*129,0,129,128,0,2*129,2*0,3*128,0,130,129,4*128,0,129,3*0,128,0,128,3*0,130,2*0,128,0,128,2*0,128,129,0,128,0,128,2*0,130 arriving=167,66,39,186,29,113,60,75,254,133,213 letters=97,99,2*98,99,3*97,98,97,99 blocks_done=2*0,1,0,13,12,5*0 blocks_total=11*16 down=103*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887
21593 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:34657" client="p2ptui 0.9.0" rate_down=952258 total_down=15564800 rates_down=104*0,590289,817758,902513,933559,945275,948536,951764,950068,948702,951173,928993,942830,948494,951401,951295,951695 queue=57 rtt_ms=29 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=593036 total_down=9715712 rates_down=104*0,360013,508550,563456,584502,590095,595015,595784,596230,595061,595672,578837,588181,593590,595256,591383,593822 queue=37 rtt_ms=52 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:33881" client="p2ptui 0.9.0" rate_down=370497 total_down=5816320 rates_down=104*0,203012,301780,335321,349325,352557,351211,353665,355593,353530,367768,358236,352617,352798,354634,357215,356196 queue=21 rtt_ms=75 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
21843 progress name="Summer in Norway.mkv" phase=4 done=31195136 total=69206016 rate=1913722 eta=19 peers=3 rows=transfers
 took_ms=15985 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100347
22094 progress name="Summer in Norway.mkv" phase=4 done=31719424 total=69206016 rate=1904066 eta=19 peers=3 rows=transfers
 took_ms=15985 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100347
22126 rows rows=traffic
 total_down=72697856 until=1799100348 slots=60 slot_s=1 down=32*0,1259520,41242624,8*0,1577829,1877394,1884160,1913192,1902412,1886028,1898676,1915060,1902412,1915061,1815314,1874821,1898676,1900544,1915060,1902412,216661,61*0
 user="dave" total_down=6895616 until=1799100348 slots=60 slot_s=1 down=32*0,1259520,9*0,274059,356594,345932,358580,360448,345932,358580,3*360448,345932,329548,356712,3*360448,41091,61*0
 user="alice" total_down=50679808 until=1799100348 slots=60 slot_s=1 down=33*0,41242624,8*0,492454,587187,589824,604340,591692,2*589824,604340,591692,589824,560791,600605,591692,589824,604340,591692,67239,61*0
 user="carol" total_down=15122432 until=1799100348 slots=60 slot_s=1 down=42*0,811316,933613,948404,6*950272,964789,908591,944668,4*950272,108331,61*0
 span=1 total_down=72697856 until=1799100360 slots=120 slot_s=30 down=118*0,42502144,30195712
 span=1 user="dave" total_down=6895616 until=1799100360 slots=120 slot_s=30 down=118*0,1259520,5636096
 span=1 user="alice" total_down=50679808 until=1799100360 slots=120 slot_s=30 down=118*0,41242624,9437184
 span=1 user="carol" total_down=15122432 until=1799100360 slots=120 slot_s=30 down=119*0,15122432
 span=2 total_down=72697856 until=1799100900 slots=96 slot_s=900 down=95*0,72697856,24*0
 span=2 user="dave" total_down=6895616 until=1799100900 slots=96 slot_s=900 down=95*0,6895616,24*0
 span=2 user="alice" total_down=50679808 until=1799100900 slots=96 slot_s=900 down=95*0,50679808,24*0
 span=2 user="carol" total_down=15122432 until=1799100900 slots=96 slot_s=900 down=95*0,15122432,24*0
 span=3 total_down=72697856 until=1799107200 slots=120 slot_s=21600 down=119*0,72697856
 span=3 user="dave" total_down=6895616 until=1799107200 slots=120 slot_s=21600 down=119*0,6895616
 span=3 user="alice" total_down=50679808 until=1799107200 slots=120 slot_s=21600 down=119*0,50679808
 span=3 user="carol" total_down=15122432 until=1799107200 slots=120 slot_s=21600 down=119*0,15122432
22176 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
22176 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c" rate_down=593110
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4" rate_down=950473
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647" rate_down=357046
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
22344 progress name="Summer in Norway.mkv" phase=4 done=31981568 total=69206016 rate=1900219 eta=19 peers=3 rows=transfers
 took_ms=16985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100348
22344 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=31981568 piece_count=264 pieces_have=122 piece_length=262144 rate_down=1900219 total_down=32505856 eta=19 peers=3 seeders=3 took_ms=16985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100348 is_main=1 spark_down=14*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219
22344 rates limit_down_measured=1923751 rate_down=1900219 disk_free=81751277568
22344 pieces group="holidays" name="Summer in Norway.mkv" senders="16252928 carol\x0a9961472 alice\x0a5767168 dave\x0a" rates_down=102*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219 pieces=264 length=262144 have=0,5*1,5*0,4*1,2*0,1,3*0,1,4*0,2*1,0,1,3*0,1,0,1,3*0,1,2*0,1,2*0,1,0,1,4*0,1,0,3*1,0,1,0,3*1,2*0,1,0,3*1,9*0,1,0,1,0,3*1,0,1,3*0,3*1,2*0,1,0,4*1,0,3*1,0,1,3*0,3*1,3*0,1,2*0,1,0,2*1,3*0,3*1,0,2*1,5*0,1,2*0,1,0,2*1,3*0,6*1,0,4*1,2*0,1,0,1,3*0,1,3*0,1,2*0,1,2*0,1,0,1,3*0,2*1,3*0,1,0,2*1,2*0,1,3*0,1,0,1,0,1,2*0,1,3*0,1,0,1,2*0,1,0,2*1,0,2*1,0,2*1,2*0,3*1,0,6*1,0,1,3*0,1,0,1,3*0,1,2*0,1,0,1,2*0,2*1,0,1,0,1,2*0,1 copies=264*3 source=0,128,129,3*128,5*0,2*128,129,128,2*0,130,3*0,128,4*0,128,130,0,130,3*0,128,0,129,3*0,129,2*0,130,2*0,128,0,128,4*0,128,0,128,129,128,0,130,0,128,2*129,2*0,129,0,129,2*128,9*0,128,0,129,0,3*129,0,130,3*0,2*129,128,2*0,128,0,3*128,130,0,2*129,130,0,129,3*0,128,130,128,3*0,130,2*0,130,0,128,129,3*0,128,2*129,0,129,130,5*0,130,2*0,128,0,2*129,3*0,5*128,129,0,2*128,130,128,2*0,128,0,129,3*0,128,3*0,128,2*0,130,2*0,128,0,128,3*0,130,128,3*0,128,0,129,128,2*0,129,3*0,129,0,130,0,128,2*0,129,3*0,130,0,130,2*0,128,0,2*129,0,129,128,0,2*129,2*0,3*128,0,130,129,4*128,0,129,3*0,128,0,128,3*0,130,2*0,128,0,128,2*0,128,129,0,128,0,128,2*0,130 arriving=160,66,254,186,133,213,245,75,95,43,248,140 letters=98,99,2*98,97,99,3*97,99,98,97 blocks_done=0,12,0,12,3*0,8,4*0 blocks_total=12*16 down=102*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219
22344 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:34657" client="p2ptui 0.9.0" rate_down=952095 total_down=16285696 rates_down=103*0,590289,817758,902513,933559,945275,948536,951764,950068,948702,951173,928993,942830,948494,951401,951295,951695,950473 queue=58 rtt_ms=29 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=594543 total_down=10158080 rates_down=103*0,360013,508550,563456,584502,590095,595015,595784,596230,595061,595672,578837,588181,593590,595256,591383,593822,593110 queue=37 rtt_ms=53 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:33881" client="p2ptui 0.9.0" rate_down=356963 total_down=6062080 rates_down=103*0,203012,301780,335321,349325,352557,351211,353665,355593,353530,367768,358236,352617,352798,354634,357215,356196,357046 queue=21 rtt_ms=82 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
22594 progress name="Summer in Norway.mkv" phase=4 done=32768000 total=69206016 rate=1892530 eta=19 peers=3 rows=transfers
 took_ms=16985 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100348
22844 progress name="Summer in Norway.mkv" phase=4 done=33030144 total=69206016 rate=1897777 eta=19 peers=3 rows=transfers
 took_ms=16985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100348
23094 progress name="Summer in Norway.mkv" phase=4 done=33554432 total=69206016 rate=1883392 eta=18 peers=3 rows=transfers
 took_ms=16985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100348
23094 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=33554432 piece_count=264 pieces_have=128 piece_length=262144 rate_down=1883392 total_down=33914880 eta=18 peers=3 seeders=3 took_ms=16985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100348 is_main=1 spark_down=14*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219
23094 rates limit_down_measured=1923751 rate_down=1883392 disk_free=81751277568
23094 pieces group="holidays" name="Summer in Norway.mkv" senders="17039360 carol\x0a10485760 alice\x0a6029312 dave\x0a" rates_down=102*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219 pieces=264 length=262144 have=0,5*1,5*0,4*1,2*0,1,3*0,1,4*0,2*1,0,1,3*0,1,0,1,3*0,1,2*0,1,2*0,1,0,1,4*0,1,0,3*1,0,1,0,3*1,2*0,5*1,5*0,1,3*0,1,0,1,0,3*1,0,1,3*0,3*1,2*0,1,0,4*1,0,3*1,0,1,3*0,3*1,3*0,1,2*0,1,0,2*1,3*0,3*1,0,3*1,4*0,1,2*0,1,0,2*1,3*0,6*1,0,4*1,2*0,1,0,1,3*0,1,3*0,1,2*0,1,2*0,1,0,1,3*0,2*1,0,1,0,1,0,2*1,2*0,1,3*0,1,0,1,0,1,2*0,1,3*0,1,0,1,2*0,1,0,2*1,0,2*1,0,2*1,2*0,3*1,0,6*1,0,1,3*0,1,0,1,0,1,0,1,2*0,1,0,1,0,3*1,0,1,0,1,2*0,1 copies=264*3 source=0,128,129,3*128,5*0,2*128,129,128,2*0,130,3*0,128,4*0,128,130,0,130,3*0,128,0,129,3*0,129,2*0,130,2*0,128,0,128,4*0,128,0,128,129,128,0,130,0,128,2*129,2*0,129,130,129,2*128,5*0,128,3*0,128,0,129,0,3*129,0,130,3*0,2*129,128,2*0,128,0,3*128,130,0,2*129,130,0,129,3*0,128,130,128,3*0,130,2*0,130,0,128,129,3*0,128,2*129,0,129,130,128,4*0,130,2*0,128,0,2*129,3*0,5*128,129,0,2*128,130,128,2*0,128,0,129,3*0,128,3*0,128,2*0,130,2*0,128,0,128,3*0,130,128,0,129,0,128,0,129,128,2*0,129,3*0,129,0,130,0,128,2*0,129,3*0,130,0,130,2*0,128,0,2*129,0,129,128,0,2*129,2*0,3*128,0,130,129,4*128,0,129,3*0,128,0,128,0,128,0,130,2*0,128,0,128,0,129,128,129,0,128,0,128,2*0,130 arriving=160,43,16,140,181,213,95,248,165 letters=98,99,98,2*97,99,97,98,97 blocks_done=7,4*0,12,3,2*0 blocks_total=9*16 down=102*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219
23094 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:34657" client="p2ptui 0.9.0" rate_down=946622 total_down=16990208 rates_down=103*0,590289,817758,902513,933559,945275,948536,951764,950068,948702,951173,928993,942830,948494,951401,951295,951695,950473 queue=60 rtt_ms=30 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=594263 total_down=10600448 rates_down=103*0,360013,508550,563456,584502,590095,595015,595784,596230,595061,595672,578837,588181,593590,595256,591383,593822,593110 queue=37 rtt_ms=53 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:33881" client="p2ptui 0.9.0" rate_down=353011 total_down=6324224 rates_down=103*0,203012,301780,335321,349325,352557,351211,353665,355593,353530,367768,358236,352617,352798,354634,357215,356196,357046 queue=20 rtt_ms=83 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
23126 rows rows=traffic
 total_down=74582016 until=1799100349 slots=60 slot_s=1 down=31*0,1259520,41242624,8*0,1577829,1877394,1884160,1913192,1902412,1886028,1898676,1915060,1902412,1915061,1815314,1874821,1898676,1900544,1915060,1902412,1886028,214793,61*0
 user="dave" total_down=7239680 until=1799100349 slots=60 slot_s=1 down=31*0,1259520,9*0,274059,356594,345932,358580,360448,345932,358580,3*360448,345932,329548,356712,3*360448,345932,39223,61*0
 user="alice" total_down=51269632 until=1799100349 slots=60 slot_s=1 down=32*0,41242624,8*0,492454,587187,589824,604340,591692,2*589824,604340,591692,589824,560791,600605,591692,589824,604340,591692,589824,67239,61*0
 user="carol" total_down=16072704 until=1799100349 slots=60 slot_s=1 down=41*0,811316,933613,948404,6*950272,964789,908591,944668,5*950272,108331,61*0
 span=1 total_down=74582016 until=1799100360 slots=120 slot_s=30 down=118*0,42502144,32079872
 span=1 user="dave" total_down=7239680 until=1799100360 slots=120 slot_s=30 down=118*0,1259520,5980160
 span=1 user="alice" total_down=51269632 until=1799100360 slots=120 slot_s=30 down=118*0,41242624,10027008
 span=1 user="carol" total_down=16072704 until=1799100360 slots=120 slot_s=30 down=119*0,16072704
 span=2 total_down=74582016 until=1799100900 slots=96 slot_s=900 down=95*0,74582016,24*0
 span=2 user="dave" total_down=7239680 until=1799100900 slots=96 slot_s=900 down=95*0,7239680,24*0
 span=2 user="alice" total_down=51269632 until=1799100900 slots=96 slot_s=900 down=95*0,51269632,24*0
 span=2 user="carol" total_down=16072704 until=1799100900 slots=96 slot_s=900 down=95*0,16072704,24*0
 span=3 total_down=74582016 until=1799107200 slots=120 slot_s=21600 down=119*0,74582016
 span=3 user="dave" total_down=7239680 until=1799107200 slots=120 slot_s=21600 down=119*0,7239680
 span=3 user="alice" total_down=51269632 until=1799107200 slots=120 slot_s=21600 down=119*0,51269632
 span=3 user="carol" total_down=16072704 until=1799107200 slots=120 slot_s=21600 down=119*0,16072704
23176 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
23176 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c" rate_down=594897
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4" rate_down=946892
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647" rate_down=351919
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
23344 progress name="Summer in Norway.mkv" phase=4 done=34340864 total=69206016 rate=1904287 eta=18 peers=3 rows=transfers
 took_ms=17985 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100349
23594 progress name="Summer in Norway.mkv" phase=4 done=34603008 total=69206016 rate=1901038 eta=18 peers=3 rows=transfers
 took_ms=17985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100349
23845 progress name="Summer in Norway.mkv" phase=4 done=34865152 total=69206016 rate=1906429 eta=18 peers=3 rows=transfers
 took_ms=17985 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100349
23845 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=34865152 piece_count=264 pieces_have=133 piece_length=262144 rate_down=1906429 total_down=35373056 eta=18 peers=3 seeders=3 took_ms=17985 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100349 is_main=1 spark_down=13*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287
23845 rates limit_down_measured=1923751 rate_down=1906429 disk_free=81751277568
23845 pieces group="holidays" name="Summer in Norway.mkv" senders="17563648 carol\x0a11010048 alice\x0a6291456 dave\x0a" rates_down=101*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287 pieces=264 length=262144 have=0,5*1,5*0,4*1,2*0,1,3*0,1,4*0,2*1,0,1,3*0,1,0,1,3*0,1,2*0,1,2*0,1,0,1,4*0,1,0,3*1,0,1,0,3*1,2*0,5*1,5*0,1,3*0,1,0,1,0,3*1,0,1,3*0,3*1,0,2*1,0,4*1,0,3*1,0,1,3*0,3*1,3*0,1,2*0,1,0,2*1,3*0,3*1,0,3*1,4*0,1,0,2*1,0,2*1,3*0,6*1,0,4*1,0,2*1,0,1,3*0,1,3*0,1,2*0,1,2*0,1,0,1,3*0,2*1,0,1,0,1,0,2*1,2*0,1,3*0,1,0,1,0,1,2*0,1,3*0,1,0,1,0,2*1,0,2*1,0,2*1,0,2*1,2*0,3*1,0,6*1,0,1,3*0,1,0,1,0,1,0,2*1,0,1,0,1,0,3*1,0,1,0,1,2*0,1 copies=264*3 source=0,128,129,3*128,5*0,2*128,129,128,2*0,130,3*0,128,4*0,128,130,0,130,3*0,128,0,129,3*0,129,2*0,130,2*0,128,0,128,4*0,128,0,128,129,128,0,130,0,128,2*129,2*0,129,130,129,2*128,5*0,128,3*0,128,0,129,0,3*129,0,130,3*0,2*129,128,0,2*128,0,3*128,130,0,2*129,130,0,129,3*0,128,130,128,3*0,130,2*0,130,0,128,129,3*0,128,2*129,0,129,130,128,4*0,130,0,2*128,0,2*129,3*0,5*128,129,0,2*128,130,128,0,129,128,0,129,3*0,128,3*0,128,2*0,130,2*0,128,0,128,3*0,130,128,0,129,0,128,0,129,128,2*0,129,3*0,129,0,130,0,128,2*0,129,3*0,130,0,130,0,130,128,0,2*129,0,129,128,0,2*129,2*0,3*128,0,130,129,4*128,0,129,3*0,128,0,128,0,128,0,130,129,0,128,0,128,0,129,128,129,0,128,0,128,2*0,130 arriving=165,43,16,53,181,116,172,136,169,41 letters=97,99,98,2*97,99,98,97,98,99 blocks_done=0,13,3,0,15,5*0 blocks_total=10*16 down=101*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287
23845 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:34657" client="p2ptui 0.9.0" rate_down=950123 total_down=17711104 rates_down=102*0,590289,817758,902513,933559,945275,948536,951764,950068,948702,951173,928993,942830,948494,951401,951295,951695,950473,946892 queue=46 rtt_ms=30 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=594109 total_down=11059200 rates_down=102*0,360013,508550,563456,584502,590095,595015,595784,596230,595061,595672,578837,588181,593590,595256,591383,593822,593110,594897 queue=36 rtt_ms=54 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:33881" client="p2ptui 0.9.0" rate_down=353681 total_down=6602752 rates_down=102*0,203012,301780,335321,349325,352557,351211,353665,355593,353530,367768,358236,352617,352798,354634,357215,356196,357046,351919 queue=23 rtt_ms=85 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
24094 progress name="Summer in Norway.mkv" phase=4 done=35389440 total=69206016 rate=1896208 eta=17 peers=3 rows=transfers
 took_ms=17985 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799100349
24126 rows rows=traffic
 total_down=76498944 until=1799100350 slots=60 slot_s=1 down=30*0,1259520,41242624,8*0,1577829,1877394,1884160,1913192,1902412,1886028,1898676,1915060,1902412,1915061,1815314,1874821,1898676,1900544,1915060,1902412,1886028,1913192,218529,61*0
 user="dave" total_down=7600128 until=1799100350 slots=60 slot_s=1 down=30*0,1259520,9*0,274059,356594,345932,358580,360448,345932,358580,3*360448,345932,329548,356712,3*360448,345932,358580,41091,61*0
 user="alice" total_down=51875840 until=1799100350 slots=60 slot_s=1 down=31*0,41242624,8*0,492454,587187,589824,604340,591692,2*589824,604340,591692,589824,560791,600605,591692,589824,604340,591692,589824,604340,69107,61*0
 user="carol" total_down=17022976 until=1799100350 slots=60 slot_s=1 down=40*0,811316,933613,948404,6*950272,964789,908591,944668,6*950272,108331,61*0
 span=1 total_down=76498944 until=1799100360 slots=120 slot_s=30 down=118*0,42502144,33996800
 span=1 user="dave" total_down=7600128 until=1799100360 slots=120 slot_s=30 down=118*0,1259520,6340608
 span=1 user="alice" total_down=51875840 until=1799100360 slots=120 slot_s=30 down=118*0,41242624,10633216
 span=1 user="carol" total_down=17022976 until=1799100360 slots=120 slot_s=30 down=119*0,17022976
 span=2 total_down=76498944 until=1799100900 slots=96 slot_s=900 down=95*0,76498944,24*0
 span=2 user="dave" total_down=7600128 until=1799100900 slots=96 slot_s=900 down=95*0,7600128,24*0
 span=2 user="alice" total_down=51875840 until=1799100900 slots=96 slot_s=900 down=95*0,51875840,24*0
 span=2 user="carol" total_down=17022976 until=1799100900 slots=96 slot_s=900 down=95*0,17022976,24*0
 span=3 total_down=76498944 until=1799107200 slots=120 slot_s=21600 down=119*0,76498944
 span=3 user="dave" total_down=7600128 until=1799107200 slots=120 slot_s=21600 down=119*0,7600128
 span=3 user="alice" total_down=51875840 until=1799107200 slots=120 slot_s=21600 down=119*0,51875840
 span=3 user="carol" total_down=17022976 until=1799107200 slots=120 slot_s=21600 down=119*0,17022976
24176 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
24176 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c" rate_down=595534
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4" rate_down=949302
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647" rate_down=354213
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
24344 progress name="Summer in Norway.mkv" phase=4 done=35913728 total=69206016 rate=1910149 eta=17 peers=3 rows=transfers
 took_ms=18985 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100350
24594 progress name="Summer in Norway.mkv" phase=4 done=36175872 total=69206016 rate=1900143 eta=17 peers=3 rows=transfers
 took_ms=18985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100350
24594 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=36175872 piece_count=264 pieces_have=138 piece_length=262144 rate_down=1900143 total_down=36798464 eta=17 peers=3 seeders=3 took_ms=18985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100350 is_main=1 spark_down=12*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149
24594 rates limit_down_measured=1923751 rate_down=1900143 disk_free=81751277568
24594 pieces group="holidays" name="Summer in Norway.mkv" senders="18350080 carol\x0a11272192 alice\x0a6553600 dave\x0a" rates_down=100*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149 pieces=264 length=262144 have=0,5*1,5*0,4*1,0,2*1,3*0,1,4*0,2*1,0,1,3*0,1,0,1,3*0,1,2*0,2*1,0,1,0,1,4*0,5*1,0,1,0,3*1,2*0,5*1,5*0,1,3*0,1,0,1,0,3*1,0,1,3*0,3*1,0,2*1,0,4*1,0,3*1,0,1,3*0,3*1,3*0,1,2*0,1,0,2*1,3*0,3*1,0,3*1,4*0,1,0,2*1,0,2*1,3*0,6*1,0,4*1,0,2*1,0,1,0,1,0,1,3*0,1,2*0,1,2*0,1,0,1,0,1,0,2*1,0,1,0,1,0,2*1,2*0,1,3*0,1,0,1,0,1,2*0,1,3*0,1,0,1,0,2*1,0,2*1,0,2*1,0,2*1,2*0,3*1,0,6*1,0,1,3*0,1,0,1,0,1,0,2*1,0,1,0,1,0,3*1,0,1,0,1,2*0,1 copies=264*3 source=0,128,129,3*128,5*0,2*128,129,128,0,129,130,3*0,128,4*0,128,130,0,130,3*0,128,0,129,3*0,129,2*0,2*130,0,128,0,128,4*0,3*128,129,128,0,130,0,128,2*129,2*0,129,130,129,2*128,5*0,128,3*0,128,0,129,0,3*129,0,130,3*0,2*129,128,0,2*128,0,3*128,130,0,2*129,130,0,129,3*0,128,130,128,3*0,130,2*0,130,0,128,129,3*0,128,2*129,0,129,130,128,4*0,130,0,2*128,0,2*129,3*0,5*128,129,0,2*128,130,128,0,129,128,0,129,0,128,0,128,3*0,128,2*0,130,2*0,128,0,128,0,128,0,130,128,0,129,0,128,0,129,128,2*0,129,3*0,129,0,130,0,128,2*0,129,3*0,130,0,130,0,130,128,0,2*129,0,129,128,0,2*129,2*0,3*128,0,130,129,4*128,0,129,3*0,128,0,128,0,128,0,130,129,0,128,0,128,0,129,128,129,0,128,0,128,2*0,130 arriving=208,41,169,126,201,116,172,136,218,32,164 letters=97,99,98,2*97,99,98,97,2*98,99 blocks_done=5*0,13,14,11,3*0 blocks_total=11*16 down=100*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149
24594 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:34657" client="p2ptui 0.9.0" rate_down=951520 total_down=18432000 rates_down=101*0,590289,817758,902513,933559,945275,948536,951764,950068,948702,951173,928993,942830,948494,951401,951295,951695,950473,946892,949302 queue=47 rtt_ms=29 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=594542 total_down=11501568 rates_down=101*0,360013,508550,563456,584502,590095,595015,595784,596230,595061,595672,578837,588181,593590,595256,591383,593822,593110,594897,595534 queue=36 rtt_ms=54 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:33881" client="p2ptui 0.9.0" rate_down=355945 total_down=6864896 rates_down=101*0,203012,301780,335321,349325,352557,351211,353665,355593,353530,367768,358236,352617,352798,354634,357215,356196,357046,351919,354213 queue=22 rtt_ms=85 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
24844 progress name="Summer in Norway.mkv" phase=4 done=36962304 total=69206016 rate=1906495 eta=16 peers=3 rows=transfers
 took_ms=18985 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100350
25094 progress name="Summer in Norway.mkv" phase=4 done=37486592 total=69206016 rate=1897486 eta=16 peers=3 rows=transfers
 took_ms=18985 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100350
25126 rows rows=traffic
 total_down=78399488 until=1799100351 slots=60 slot_s=1 down=29*0,1259520,41242624,8*0,1577829,1877394,1884160,1913192,1902412,1886028,1898676,1915060,1902412,1915061,1815314,1874821,1898676,1900544,1915060,1902412,1886028,1913192,1902412,216661,61*0
 user="dave" total_down=7960576 until=1799100351 slots=60 slot_s=1 down=29*0,1259520,9*0,274059,356594,345932,358580,360448,345932,358580,3*360448,345932,329548,356712,3*360448,345932,358580,360448,41091,61*0
 user="alice" total_down=52465664 until=1799100351 slots=60 slot_s=1 down=30*0,41242624,8*0,492454,587187,589824,604340,591692,2*589824,604340,591692,589824,560791,600605,591692,589824,604340,591692,589824,604340,591692,67239,61*0
 user="carol" total_down=17973248 until=1799100351 slots=60 slot_s=1 down=39*0,811316,933613,948404,6*950272,964789,908591,944668,7*950272,108331,61*0
 span=1 total_down=78399488 until=1799100360 slots=120 slot_s=30 down=118*0,42502144,35897344
 span=1 user="dave" total_down=7960576 until=1799100360 slots=120 slot_s=30 down=118*0,1259520,6701056
 span=1 user="alice" total_down=52465664 until=1799100360 slots=120 slot_s=30 down=118*0,41242624,11223040
 span=1 user="carol" total_down=17973248 until=1799100360 slots=120 slot_s=30 down=119*0,17973248
 span=2 total_down=78399488 until=1799100900 slots=96 slot_s=900 down=95*0,78399488,24*0
 span=2 user="dave" total_down=7960576 until=1799100900 slots=96 slot_s=900 down=95*0,7960576,24*0
 span=2 user="alice" total_down=52465664 until=1799100900 slots=96 slot_s=900 down=95*0,52465664,24*0
 span=2 user="carol" total_down=17973248 until=1799100900 slots=96 slot_s=900 down=95*0,17973248,24*0
 span=3 total_down=78399488 until=1799107200 slots=120 slot_s=21600 down=119*0,78399488
 span=3 user="dave" total_down=7960576 until=1799107200 slots=120 slot_s=21600 down=119*0,7960576
 span=3 user="alice" total_down=52465664 until=1799107200 slots=120 slot_s=21600 down=119*0,52465664
 span=3 user="carol" total_down=17973248 until=1799107200 slots=120 slot_s=21600 down=119*0,17973248
25176 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
25177 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c" rate_down=594232
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4" rate_down=949518
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647" rate_down=355926
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
25345 progress name="Summer in Norway.mkv" phase=4 done=37748736 total=69206016 rate=1895103 eta=16 peers=3 rows=transfers
 took_ms=19985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100351
25345 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=37748736 piece_count=264 pieces_have=144 piece_length=262144 rate_down=1895103 total_down=38223872 eta=16 peers=3 seeders=3 took_ms=19985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100351 is_main=1 spark_down=11*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103
25345 rates limit_down_measured=1923751 rate_down=1895103 disk_free=81751277568
25345 pieces group="holidays" name="Summer in Norway.mkv" senders="19136512 carol\x0a11796480 alice\x0a6815744 dave\x0a" rates_down=99*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103 pieces=264 length=262144 have=0,5*1,5*0,4*1,0,2*1,3*0,1,4*0,2*1,0,1,3*0,1,0,1,3*0,1,2*0,2*1,0,1,0,1,4*0,5*1,0,1,0,3*1,2*0,5*1,5*0,1,3*0,1,0,1,0,3*1,0,1,3*0,3*1,0,2*1,0,4*1,0,3*1,0,1,3*0,3*1,2*0,2*1,2*0,1,0,2*1,3*0,3*1,0,3*1,2*0,1,0,1,0,2*1,0,2*1,3*0,6*1,0,4*1,0,2*1,0,1,0,1,0,1,0,1,0,2*1,0,1,2*0,1,0,1,0,1,0,2*1,0,1,0,1,0,2*1,2*0,1,3*0,1,0,3*1,2*0,1,2*0,2*1,0,1,0,2*1,0,2*1,0,2*1,0,2*1,2*0,3*1,0,6*1,0,1,3*0,1,0,1,0,1,0,2*1,0,1,0,1,0,3*1,0,1,0,1,2*0,1 copies=264*3 source=0,128,129,3*128,5*0,2*128,129,128,0,129,130,3*0,128,4*0,128,130,0,130,3*0,128,0,129,3*0,129,2*0,2*130,0,128,0,128,4*0,3*128,129,128,0,130,0,128,2*129,2*0,129,130,129,2*128,5*0,128,3*0,128,0,129,0,3*129,0,130,3*0,2*129,128,0,2*128,0,3*128,130,0,2*129,130,0,129,3*0,128,130,128,2*0,2*130,2*0,130,0,128,129,3*0,128,2*129,0,129,130,128,2*0,128,0,130,0,2*128,0,2*129,3*0,5*128,129,0,2*128,130,128,0,129,128,0,129,0,128,0,128,0,129,0,128,129,0,130,2*0,128,0,128,0,128,0,130,128,0,129,0,128,0,129,128,2*0,129,3*0,129,0,130,2*128,2*0,129,2*0,128,130,0,130,0,130,128,0,2*129,0,129,128,0,2*129,2*0,3*128,0,130,129,4*128,0,129,3*0,128,0,128,0,128,0,130,129,0,128,0,128,0,129,128,129,0,128,0,128,2*0,130 arriving=57,41,18,126,46,32,251,164,218,130 letters=2*99,98,2*97,98,97,99,98,97 blocks_done=0,14,0,6,4*0,9,0 blocks_total=10*16 down=99*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103
25345 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:34657" client="p2ptui 0.9.0" rate_down=950119 total_down=19136512 rates_down=100*0,590289,817758,902513,933559,945275,948536,951764,950068,948702,951173,928993,942830,948494,951401,951295,951695,950473,946892,949302,949518 queue=49 rtt_ms=30 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=595948 total_down=11943936 rates_down=100*0,360013,508550,563456,584502,590095,595015,595784,596230,595061,595672,578837,588181,593590,595256,591383,593822,593110,594897,595534,594232 queue=36 rtt_ms=55 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:33881" client="p2ptui 0.9.0" rate_down=357219 total_down=7143424 rates_down=100*0,203012,301780,335321,349325,352557,351211,353665,355593,353530,367768,358236,352617,352798,354634,357215,356196,357046,351919,354213,355926 queue=20 rtt_ms=84 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
25594 progress name="Summer in Norway.mkv" phase=4 done=38535168 total=69206016 rate=1828121 eta=16 peers=3 rows=transfers
 took_ms=19985 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100351
25844 progress name="Summer in Norway.mkv" phase=4 done=38797312 total=69206016 rate=1836819 eta=16 peers=3 rows=transfers
 took_ms=19985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100351
25905 rows rows=news
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" size=69206016 publisher="alice" time=1799093125 seeders=3 leechers=1 holders="alice\x0acarol\x0adave" holders_off="" piece_count=264 piece_length=262144 state=4 have=38797312 copies=3
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="02652a6bf8f6c7c0590b33ba3f0cacf184011753ffec554f7a157aaea4c178f7" size=22020096 publisher="alice" time=1799089525 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="5d1d346864c3cc6fd83dce6c643b7b5cbba9d090c606d5abc61f1cd9a3e67072" size=12016896 is_directory=1 files=200 publisher="carol" time=1799082325 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
26095 progress name="Summer in Norway.mkv" phase=4 done=39059456 total=69206016 rate=1825113 eta=15 peers=3 rows=transfers
 took_ms=19985 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100351
26095 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=39059456 piece_count=264 pieces_have=149 piece_length=262144 rate_down=1825113 total_down=39518208 eta=15 peers=3 seeders=3 took_ms=19985 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100351 is_main=1 spark_down=11*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103
26095 rates limit_down_measured=1923751 rate_down=1825113 disk_free=81751277568
26095 pieces group="holidays" name="Summer in Norway.mkv" senders="19660800 carol\x0a12320768 alice\x0a7077888 dave\x0a" rates_down=99*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103 pieces=264 length=262144 have=0,5*1,5*0,4*1,0,2*1,3*0,1,4*0,2*1,0,1,2*0,2*1,0,1,3*0,1,0,3*1,0,1,0,1,4*0,5*1,0,1,0,3*1,2*0,5*1,5*0,1,3*0,1,0,1,0,3*1,0,1,3*0,3*1,0,2*1,0,4*1,0,3*1,0,1,3*0,3*1,2*0,2*1,2*0,1,0,2*1,2*0,4*1,0,3*1,2*0,1,0,1,0,2*1,0,2*1,3*0,6*1,0,4*1,0,2*1,0,1,0,1,0,1,0,1,0,2*1,0,1,2*0,1,0,1,0,1,0,2*1,0,1,0,1,0,2*1,2*0,1,3*0,1,0,3*1,2*0,1,2*0,2*1,0,1,0,2*1,0,5*1,0,2*1,2*0,3*1,0,6*1,0,1,3*0,1,0,1,0,1,0,2*1,0,3*1,0,3*1,0,1,0,1,2*0,1 copies=264*3 source=0,128,129,3*128,5*0,2*128,129,128,0,129,130,3*0,128,4*0,128,130,0,130,2*0,129,128,0,129,3*0,129,0,3*130,0,128,0,128,4*0,3*128,129,128,0,130,0,128,2*129,2*0,129,130,129,2*128,5*0,128,3*0,128,0,129,0,3*129,0,130,3*0,2*129,128,0,2*128,0,3*128,130,0,2*129,130,0,129,3*0,128,130,128,2*0,2*130,2*0,130,0,128,129,2*0,2*128,2*129,0,129,130,128,2*0,128,0,130,0,2*128,0,2*129,3*0,5*128,129,0,2*128,130,128,0,129,128,0,129,0,128,0,128,0,129,0,128,129,0,130,2*0,128,0,128,0,128,0,130,128,0,129,0,128,0,129,128,2*0,129,3*0,129,0,130,2*128,2*0,129,2*0,128,130,0,130,0,130,128,0,4*129,128,0,2*129,2*0,3*128,0,130,129,4*128,0,129,3*0,128,0,128,0,128,0,130,129,0,3*128,0,129,128,129,0,128,0,128,2*0,130 arriving=57,249,18,130,46,125,159,164,71,199,196 letters=99,97,98,2*97,99,97,99,98,97,98 blocks_done=2*0,2,0,14,2*0,12,3*0 blocks_total=11*16 down=99*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103
26095 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:34657" client="p2ptui 0.9.0" rate_down=915735 total_down=19791872 rates_down=100*0,590289,817758,902513,933559,945275,948536,951764,950068,948702,951173,928993,942830,948494,951401,951295,951695,950473,946892,949302,949518 queue=52 rtt_ms=27 pieces=264 is_seed=1 use=95 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=570251 total_down=12353536 rates_down=100*0,360013,508550,563456,584502,590095,595015,595784,596230,595061,595672,578837,588181,593590,595256,591383,593822,593110,594897,595534,594232 queue=38 rtt_ms=47 pieces=264 is_seed=1 use=95 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:33881" client="p2ptui 0.9.0" rate_down=337702 total_down=7372800 rates_down=100*0,203012,301780,335321,349325,352557,351211,353665,355593,353530,367768,358236,352617,352798,354634,357215,356196,357046,351919,354213,355926 queue=21 rtt_ms=72 pieces=264 is_seed=1 use=93 buckets="99999999999999999999999999999999"
26126 rows rows=traffic
 total_down=80316416 until=1799100352 slots=60 slot_s=1 down=28*0,1259520,41242624,8*0,1577829,1877394,1884160,1913192,1902412,1886028,1898676,1915060,1902412,1915061,1815314,1874821,1898676,1900544,1915060,1902412,1886028,1913192,1902412,1915061,218528,61*0
 user="dave" total_down=8321024 until=1799100352 slots=60 slot_s=1 down=28*0,1259520,9*0,274059,356594,345932,358580,360448,345932,358580,3*360448,345932,329548,356712,3*360448,345932,358580,2*360448,41091,61*0
 user="alice" total_down=53055488 until=1799100352 slots=60 slot_s=1 down=29*0,41242624,8*0,492454,587187,589824,604340,591692,2*589824,604340,591692,589824,560791,600605,591692,589824,604340,591692,589824,604340,591692,589824,67239,61*0
 user="carol" total_down=18939904 until=1799100352 slots=60 slot_s=1 down=38*0,811316,933613,948404,6*950272,964789,908591,944668,7*950272,964789,110198,61*0
 span=1 total_down=80316416 until=1799100360 slots=120 slot_s=30 down=118*0,42502144,37814272
 span=1 user="dave" total_down=8321024 until=1799100360 slots=120 slot_s=30 down=118*0,1259520,7061504
 span=1 user="alice" total_down=53055488 until=1799100360 slots=120 slot_s=30 down=118*0,41242624,11812864
 span=1 user="carol" total_down=18939904 until=1799100360 slots=120 slot_s=30 down=119*0,18939904
 span=2 total_down=80316416 until=1799100900 slots=96 slot_s=900 down=95*0,80316416,24*0
 span=2 user="dave" total_down=8321024 until=1799100900 slots=96 slot_s=900 down=95*0,8321024,24*0
 span=2 user="alice" total_down=53055488 until=1799100900 slots=96 slot_s=900 down=95*0,53055488,24*0
 span=2 user="carol" total_down=18939904 until=1799100900 slots=96 slot_s=900 down=95*0,18939904,24*0
 span=3 total_down=80316416 until=1799107200 slots=120 slot_s=21600 down=119*0,80316416
 span=3 user="dave" total_down=8321024 until=1799107200 slots=120 slot_s=21600 down=119*0,8321024
 span=3 user="alice" total_down=53055488 until=1799107200 slots=120 slot_s=21600 down=119*0,53055488
 span=3 user="carol" total_down=18939904 until=1799107200 slots=120 slot_s=21600 down=119*0,18939904
26176 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
26176 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c" rate_down=571703
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4" rate_down=917298
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647" rate_down=337929
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
26345 progress name="Summer in Norway.mkv" phase=4 done=39583744 total=69206016 rate=1848695 eta=15 peers=3 rows=transfers
 took_ms=20985 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799100352
26594 progress name="Summer in Norway.mkv" phase=4 done=40108032 total=69206016 rate=1854798 eta=15 peers=3 rows=transfers
 took_ms=20985 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100352
26844 progress name="Summer in Norway.mkv" phase=4 done=40370176 total=69206016 rate=1863483 eta=15 peers=3 rows=transfers
 took_ms=20985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100352
26844 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=40370176 piece_count=264 pieces_have=154 piece_length=262144 rate_down=1863483 total_down=40960000 eta=15 peers=3 seeders=3 took_ms=20985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100352 is_main=1 spark_down=10*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695
26844 rates limit_down_measured=1923751 rate_down=1863483 disk_free=81751277568
26844 pieces group="holidays" name="Summer in Norway.mkv" senders="20447232 carol\x0a12582912 alice\x0a7340032 dave\x0a" rates_down=98*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695 pieces=264 length=262144 have=0,5*1,5*0,4*1,0,3*1,2*0,1,4*0,2*1,0,1,2*0,2*1,0,1,3*0,1,0,3*1,0,3*1,4*0,5*1,0,1,0,3*1,2*0,5*1,5*0,1,3*0,1,0,1,0,3*1,0,1,3*0,3*1,0,2*1,0,4*1,0,3*1,0,1,3*0,3*1,2*0,2*1,2*0,1,0,2*1,2*0,8*1,2*0,1,0,1,0,2*1,0,2*1,3*0,6*1,0,4*1,0,2*1,0,3*1,0,1,0,1,0,2*1,0,1,2*0,1,0,1,0,1,0,2*1,0,1,0,1,0,2*1,2*0,1,3*0,1,0,3*1,2*0,1,2*0,2*1,0,1,0,2*1,0,5*1,0,2*1,2*0,3*1,0,6*1,0,1,3*0,1,0,1,0,1,0,6*1,0,3*1,0,1,0,1,2*0,1 copies=264*3 source=0,128,129,3*128,5*0,2*128,129,128,0,129,130,129,2*0,128,4*0,128,130,0,130,2*0,129,128,0,129,3*0,129,0,3*130,0,3*128,4*0,3*128,129,128,0,130,0,128,2*129,2*0,129,130,129,2*128,5*0,128,3*0,128,0,129,0,3*129,0,130,3*0,2*129,128,0,2*128,0,3*128,130,0,2*129,130,0,129,3*0,128,130,128,2*0,2*130,2*0,130,0,128,129,2*0,2*128,2*129,128,129,130,128,2*0,128,0,130,0,2*128,0,2*129,3*0,5*128,129,0,2*128,130,128,0,129,128,0,129,130,128,0,128,0,129,0,128,129,0,130,2*0,128,0,128,0,128,0,130,128,0,129,0,128,0,129,128,2*0,129,3*0,129,0,130,2*128,2*0,129,2*0,128,130,0,130,0,130,128,0,4*129,128,0,2*129,2*0,3*128,0,130,129,4*128,0,129,3*0,128,0,128,0,128,0,130,129,4*128,0,129,128,129,0,128,0,128,2*0,130 arriving=57,71,114,162,196,125,159,199,180 letters=99,98,97,2*98,99,3*97 blocks_done=2*13,4*0,10,2*0 blocks_total=9*16 down=98*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695
26844 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:34657" client="p2ptui 0.9.0" rate_down=937254 total_down=20512768 rates_down=99*0,590289,817758,902513,933559,945275,948536,951764,950068,948702,951173,928993,942830,948494,951401,951295,951695,950473,946892,949302,949518,917298 queue=50 rtt_ms=28 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=581792 total_down=12795904 rates_down=99*0,360013,508550,563456,584502,590095,595015,595784,596230,595061,595672,578837,588181,593590,595256,591383,593822,593110,594897,595534,594232,571703 queue=29 rtt_ms=42 pieces=264 is_seed=1 use=95 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:33881" client="p2ptui 0.9.0" rate_down=348563 total_down=7651328 rates_down=99*0,203012,301780,335321,349325,352557,351211,353665,355593,353530,367768,358236,352617,352798,354634,357215,356196,357046,351919,354213,355926,337929 queue=19 rtt_ms=70 pieces=264 is_seed=1 use=93 buckets="99999999999999999999999999999999"
27094 progress name="Summer in Norway.mkv" phase=4 done=41156608 total=69206016 rate=1865586 eta=14 peers=3 rows=transfers
 took_ms=20985 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100352
27126 rows rows=traffic
 total_down=82085888 until=1799100353 slots=60 slot_s=1 down=27*0,1259520,41242624,8*0,1577829,1877394,1884160,1913192,1902412,1886028,1898676,1915060,1902412,1915061,1815314,1874821,1898676,1900544,1915060,1902412,1886028,1913192,1902412,1915061,1786282,201718,61*0
 user="dave" total_down=8648704 until=1799100353 slots=60 slot_s=1 down=27*0,1259520,9*0,274059,356594,345932,358580,360448,345932,358580,3*360448,345932,329548,356712,3*360448,345932,358580,2*360448,331416,37355,61*0
 user="alice" total_down=53612544 until=1799100353 slots=60 slot_s=1 down=28*0,41242624,8*0,492454,587187,589824,604340,591692,2*589824,604340,591692,589824,560791,600605,591692,589824,604340,591692,589824,604340,591692,589824,560791,63504,61*0
 user="carol" total_down=19824640 until=1799100353 slots=60 slot_s=1 down=37*0,811316,933613,948404,6*950272,964789,908591,944668,7*950272,964789,894075,100859,61*0
 span=1 total_down=82085888 until=1799100360 slots=120 slot_s=30 down=118*0,42502144,39583744
 span=1 user="dave" total_down=8648704 until=1799100360 slots=120 slot_s=30 down=118*0,1259520,7389184
 span=1 user="alice" total_down=53612544 until=1799100360 slots=120 slot_s=30 down=118*0,41242624,12369920
 span=1 user="carol" total_down=19824640 until=1799100360 slots=120 slot_s=30 down=119*0,19824640
 span=2 total_down=82085888 until=1799100900 slots=96 slot_s=900 down=95*0,82085888,24*0
 span=2 user="dave" total_down=8648704 until=1799100900 slots=96 slot_s=900 down=95*0,8648704,24*0
 span=2 user="alice" total_down=53612544 until=1799100900 slots=96 slot_s=900 down=95*0,53612544,24*0
 span=2 user="carol" total_down=19824640 until=1799100900 slots=96 slot_s=900 down=95*0,19824640,24*0
 span=3 total_down=82085888 until=1799107200 slots=120 slot_s=21600 down=119*0,82085888
 span=3 user="dave" total_down=8648704 until=1799107200 slots=120 slot_s=21600 down=119*0,8648704
 span=3 user="alice" total_down=53612544 until=1799107200 slots=120 slot_s=21600 down=119*0,53612544
 span=3 user="carol" total_down=19824640 until=1799107200 slots=120 slot_s=21600 down=119*0,19824640
27176 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
27176 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c" rate_down=586485
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4" rate_down=937769
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647" rate_down=349795
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
27344 progress name="Summer in Norway.mkv" phase=4 done=41418752 total=69206016 rate=1872526 eta=14 peers=3 rows=transfers
 took_ms=21985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100353
27594 progress name="Summer in Norway.mkv" phase=4 done=41943040 total=69206016 rate=1892600 eta=14 peers=3 rows=transfers
 took_ms=21985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100353
27594 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=41943040 piece_count=264 pieces_have=160 piece_length=262144 rate_down=1892600 total_down=42401792 eta=14 peers=3 seeders=3 took_ms=21985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100353 is_main=1 spark_down=9*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526
27594 rates limit_down_measured=1923751 rate_down=1892600 disk_free=81751277568
27594 pieces group="holidays" name="Summer in Norway.mkv" senders="21233664 carol\x0a13107200 alice\x0a7602176 dave\x0a" rates_down=97*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526 pieces=264 length=262144 have=0,5*1,5*0,4*1,0,3*1,2*0,1,4*0,2*1,0,1,2*0,2*1,0,1,3*0,1,0,3*1,0,3*1,4*0,7*1,0,3*1,2*0,5*1,0,1,3*0,1,3*0,1,0,1,0,3*1,0,1,3*0,3*1,0,2*1,0,4*1,0,3*1,0,1,3*0,4*1,0,2*1,2*0,1,0,2*1,2*0,8*1,2*0,1,0,1,0,2*1,0,2*1,3*0,6*1,0,7*1,0,3*1,0,1,0,1,0,2*1,0,1,2*0,1,0,1,0,1,0,2*1,0,1,0,1,0,2*1,2*0,1,0,1,0,5*1,2*0,1,2*0,2*1,0,1,0,2*1,0,5*1,0,2*1,2*0,3*1,0,6*1,0,1,3*0,1,0,1,0,1,0,6*1,0,3*1,0,1,0,1,2*0,1 copies=264*3 source=0,128,129,3*128,5*0,2*128,129,128,0,129,130,129,2*0,128,4*0,128,130,0,130,2*0,129,128,0,129,3*0,129,0,3*130,0,3*128,4*0,3*128,129,128,2*130,0,128,2*129,2*0,129,130,129,2*128,0,129,3*0,128,3*0,128,0,129,0,3*129,0,130,3*0,2*129,128,0,2*128,0,3*128,130,0,2*129,130,0,129,3*0,128,130,2*128,0,2*130,2*0,130,0,128,129,2*0,2*128,2*129,128,129,130,128,2*0,128,0,130,0,2*128,0,2*129,3*0,5*128,129,0,2*128,130,2*128,129,128,0,129,130,128,0,128,0,129,0,128,129,0,130,2*0,128,0,128,0,128,0,130,128,0,129,0,128,0,129,128,2*0,129,0,129,0,129,128,130,2*128,2*0,129,2*0,128,130,0,130,0,130,128,0,4*129,128,0,2*129,2*0,3*128,0,130,129,4*128,0,129,3*0,128,0,128,0,128,0,130,129,4*128,0,129,128,129,0,128,0,128,2*0,130 arriving=193,106,257,162,34,125,72,173,180,121 letters=98,99,97,2*98,99,3*97,99 blocks_done=3*0,9,0,13,2*0,6,0 blocks_total=10*16 down=97*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526
27594 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:34657" client="p2ptui 0.9.0" rate_down=944391 total_down=21233664 rates_down=98*0,590289,817758,902513,933559,945275,948536,951764,950068,948702,951173,928993,942830,948494,951401,951295,951695,950473,946892,949302,949518,917298,937769 queue=48 rtt_ms=28 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=590324 total_down=13254656 rates_down=98*0,360013,508550,563456,584502,590095,595015,595784,596230,595061,595672,578837,588181,593590,595256,591383,593822,593110,594897,595534,594232,571703,586485 queue=37 rtt_ms=45 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:33881" client="p2ptui 0.9.0" rate_down=353184 total_down=7913472 rates_down=98*0,203012,301780,335321,349325,352557,351211,353665,355593,353530,367768,358236,352617,352798,354634,357215,356196,357046,351919,354213,355926,337929,349795 queue=23 rtt_ms=71 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
27844 progress name="Summer in Norway.mkv" phase=4 done=42729472 total=69206016 rate=1883964 eta=14 peers=3 rows=transfers
 took_ms=21985 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100353
28094 progress name="Summer in Norway.mkv" phase=4 done=42991616 total=69206016 rate=1907838 eta=13 peers=3 rows=transfers
 took_ms=21985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100353
28127 rows rows=traffic
 total_down=84002816 until=1799100354 slots=60 slot_s=1 down=26*0,1259520,41242624,8*0,1577829,1877394,1884160,1913192,1902412,1886028,1898676,1915060,1902412,1915061,1815314,1874821,1898676,1900544,1915060,1902412,1886028,1913192,1902412,1915061,1786282,1900117,218529,61*0
 user="dave" total_down=9009152 until=1799100354 slots=60 slot_s=1 down=26*0,1259520,9*0,274059,356594,345932,358580,360448,345932,358580,3*360448,345932,329548,356712,3*360448,345932,358580,2*360448,331416,356712,41091,61*0
 user="alice" total_down=54218752 until=1799100354 slots=60 slot_s=1 down=27*0,41242624,8*0,492454,587187,589824,604340,591692,2*589824,604340,591692,589824,560791,600605,591692,589824,604340,591692,589824,604340,591692,589824,560791,600605,69107,61*0
 user="carol" total_down=20774912 until=1799100354 slots=60 slot_s=1 down=36*0,811316,933613,948404,6*950272,964789,908591,944668,7*950272,964789,894075,942800,108331,61*0
 span=1 total_down=84002816 until=1799100360 slots=120 slot_s=30 down=118*0,42502144,41500672
 span=1 user="dave" total_down=9009152 until=1799100360 slots=120 slot_s=30 down=118*0,1259520,7749632
 span=1 user="alice" total_down=54218752 until=1799100360 slots=120 slot_s=30 down=118*0,41242624,12976128
 span=1 user="carol" total_down=20774912 until=1799100360 slots=120 slot_s=30 down=119*0,20774912
 span=2 total_down=84002816 until=1799100900 slots=96 slot_s=900 down=95*0,84002816,24*0
 span=2 user="dave" total_down=9009152 until=1799100900 slots=96 slot_s=900 down=95*0,9009152,24*0
 span=2 user="alice" total_down=54218752 until=1799100900 slots=96 slot_s=900 down=95*0,54218752,24*0
 span=2 user="carol" total_down=20774912 until=1799100900 slots=96 slot_s=900 down=95*0,20774912,24*0
 span=3 total_down=84002816 until=1799107200 slots=120 slot_s=21600 down=119*0,84002816
 span=3 user="dave" total_down=9009152 until=1799107200 slots=120 slot_s=21600 down=119*0,9009152
 span=3 user="alice" total_down=54218752 until=1799107200 slots=120 slot_s=21600 down=119*0,54218752
 span=3 user="carol" total_down=20774912 until=1799107200 slots=120 slot_s=21600 down=119*0,20774912
28176 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
28176 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c" rate_down=592588
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4" rate_down=945114
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647" rate_down=353153
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
28344 progress name="Summer in Norway.mkv" phase=4 done=43515904 total=69206016 rate=1894949 eta=13 peers=3 rows=transfers
 took_ms=22985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100354
28344 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=43515904 piece_count=264 pieces_have=166 piece_length=262144 rate_down=1894949 total_down=43810816 eta=13 peers=3 seeders=3 took_ms=22985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100354 is_main=1 spark_down=8*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949
28344 rates limit_down_measured=1923751 rate_down=1894949 disk_free=81751277568
28344 pieces group="holidays" name="Summer in Norway.mkv" senders="22020096 carol\x0a13631488 alice\x0a7864320 dave\x0a" rates_down=96*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949 pieces=264 length=262144 have=0,5*1,5*0,4*1,0,3*1,2*0,1,4*0,2*1,0,1,2*0,2*1,0,1,3*0,1,0,3*1,0,3*1,4*0,7*1,0,3*1,2*0,5*1,0,2*1,2*0,1,3*0,1,0,1,0,3*1,0,1,3*0,3*1,0,2*1,0,4*1,0,3*1,0,1,3*0,4*1,0,2*1,2*0,1,0,2*1,0,9*1,2*0,1,0,1,0,2*1,0,2*1,3*0,6*1,0,11*1,0,1,0,1,0,4*1,2*0,1,0,3*1,0,2*1,0,1,0,1,0,2*1,0,2*1,0,1,0,5*1,2*0,1,2*0,2*1,0,1,0,2*1,0,5*1,0,2*1,2*0,3*1,0,6*1,0,1,3*0,1,0,1,0,1,0,6*1,0,3*1,0,1,0,1,2*0,1 copies=264*3 source=0,128,129,3*128,5*0,2*128,129,128,0,129,130,129,2*0,128,4*0,128,130,0,130,2*0,129,128,0,129,3*0,129,0,3*130,0,3*128,4*0,3*128,129,128,2*130,0,128,2*129,2*0,129,130,129,2*128,0,129,128,2*0,128,3*0,128,0,129,0,3*129,0,130,3*0,2*129,128,0,2*128,0,3*128,130,0,2*129,130,0,129,3*0,128,130,2*128,0,2*130,2*0,130,0,128,129,0,130,2*128,2*129,128,129,130,128,2*0,128,0,130,0,2*128,0,2*129,3*0,5*128,129,0,2*128,130,2*128,129,128,2*129,130,128,0,128,0,129,0,128,129,128,130,2*0,128,0,3*128,0,130,128,0,129,0,128,0,129,128,0,2*129,0,129,0,129,128,130,2*128,2*0,129,2*0,128,130,0,130,0,130,128,0,4*129,128,0,2*129,2*0,3*128,0,130,129,4*128,0,129,3*0,128,0,128,0,128,0,130,129,4*128,0,129,128,129,0,128,0,128,2*0,130 arriving=78,106,257,121,34,40,44,23,6 letters=98,99,97,99,98,2*97,98,99 blocks_done=0,13,1,0,4,4*0 blocks_total=9*16 down=96*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949
28344 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:34657" client="p2ptui 0.9.0" rate_down=946797 total_down=21938176 rates_down=97*0,590289,817758,902513,933559,945275,948536,951764,950068,948702,951173,928993,942830,948494,951401,951295,951695,950473,946892,949302,949518,917298,937769,945114 queue=47 rtt_ms=28 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=593302 total_down=13697024 rates_down=97*0,360013,508550,563456,584502,590095,595015,595784,596230,595061,595672,578837,588181,593590,595256,591383,593822,593110,594897,595534,594232,571703,586485,592588 queue=37 rtt_ms=47 pieces=264 is_seed=1 use=91 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:33881" client="p2ptui 0.9.0" rate_down=353737 total_down=8175616 rates_down=97*0,203012,301780,335321,349325,352557,351211,353665,355593,353530,367768,358236,352617,352798,354634,357215,356196,357046,351919,354213,355926,337929,349795,353153 queue=22 rtt_ms=73 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
28594 progress name="Summer in Norway.mkv" phase=4 done=44040192 total=69206016 rate=1887797 eta=13 peers=3 rows=transfers
 took_ms=22985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100354
28844 progress name="Summer in Norway.mkv" phase=4 done=44302336 total=69206016 rate=1894981 eta=13 peers=3 rows=transfers
 took_ms=22985 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100354
29096 progress name="Summer in Norway.mkv" phase=4 done=44564480 total=69206016 rate=1913893 eta=13 peers=3 rows=transfers
 took_ms=22985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100354
29096 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=44564480 piece_count=264 pieces_have=170 piece_length=262144 rate_down=1913893 total_down=45268992 eta=13 peers=3 seeders=3 took_ms=22985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100354 is_main=1 spark_down=8*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949
29096 rates limit_down_measured=1923751 rate_down=1913893 disk_free=81751277568
29096 pieces group="holidays" name="Summer in Norway.mkv" senders="22544384 carol\x0a13893632 alice\x0a8126464 dave\x0a" rates_down=96*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949 pieces=264 length=262144 have=0,5*1,5*0,4*1,0,3*1,2*0,1,4*0,2*1,0,1,2*0,4*1,3*0,5*1,0,3*1,4*0,7*1,0,3*1,2*0,5*1,0,2*1,2*0,1,3*0,1,0,1,0,3*1,0,1,3*0,3*1,0,2*1,0,4*1,0,5*1,3*0,4*1,0,2*1,2*0,1,0,2*1,0,9*1,2*0,1,0,1,0,2*1,0,2*1,3*0,6*1,0,11*1,0,1,0,1,0,4*1,2*0,1,0,3*1,0,2*1,0,1,0,1,0,2*1,0,2*1,0,1,0,5*1,2*0,1,2*0,2*1,0,1,0,2*1,0,5*1,0,2*1,2*0,3*1,0,6*1,0,1,3*0,1,0,1,0,1,0,6*1,0,5*1,0,1,2*0,1 copies=264*3 source=0,128,129,3*128,5*0,2*128,129,128,0,129,130,129,2*0,128,4*0,128,130,0,130,2*0,129,128,2*129,3*0,129,128,3*130,0,3*128,4*0,3*128,129,128,2*130,0,128,2*129,2*0,129,130,129,2*128,0,129,128,2*0,128,3*0,128,0,129,0,3*129,0,130,3*0,2*129,128,0,2*128,0,3*128,130,0,2*129,2*130,129,3*0,128,130,2*128,0,2*130,2*0,130,0,128,129,0,130,2*128,2*129,128,129,130,128,2*0,128,0,130,0,2*128,0,2*129,3*0,5*128,129,0,2*128,130,2*128,129,128,2*129,130,128,0,128,0,129,0,128,129,128,130,2*0,128,0,3*128,0,130,128,0,129,0,128,0,129,128,0,2*129,0,129,0,129,128,130,2*128,2*0,129,2*0,128,130,0,130,0,130,128,0,4*129,128,0,2*129,2*0,3*128,0,130,129,4*128,0,129,3*0,128,0,128,0,128,0,130,129,4*128,0,129,128,129,2*128,0,128,2*0,130 arriving=78,168,215,121,77,0,44,23,6,221,175,10 letters=98,97,98,99,3*97,98,2*99,98,97 blocks_done=15,2*0,14,2*0,14,5*0 blocks_total=12*16 down=96*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949
29096 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:34657" client="p2ptui 0.9.0" rate_down=964567 total_down=22675456 rates_down=97*0,590289,817758,902513,933559,945275,948536,951764,950068,948702,951173,928993,942830,948494,951401,951295,951695,950473,946892,949302,949518,917298,937769,945114 queue=58 rtt_ms=29 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=592554 total_down=14139392 rates_down=97*0,360013,508550,563456,584502,590095,595015,595784,596230,595061,595672,578837,588181,593590,595256,591383,593822,593110,594897,595534,594232,571703,586485,592588 queue=37 rtt_ms=49 pieces=264 is_seed=1 use=91 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:33881" client="p2ptui 0.9.0" rate_down=356576 total_down=8454144 rates_down=97*0,203012,301780,335321,349325,352557,351211,353665,355593,353530,367768,358236,352617,352798,354634,357215,356196,357046,351919,354213,355926,337929,349795,353153 queue=20 rtt_ms=77 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
29126 rows rows=traffic
 total_down=85886976 until=1799100355 slots=60 slot_s=1 down=25*0,1259520,41242624,8*0,1577829,1877394,1884160,1913192,1902412,1886028,1898676,1915060,1902412,1915061,1815314,1874821,1898676,1900544,1915060,1902412,1886028,1913192,1902412,1915061,1786282,1900117,1887896,214793,61*0
 user="dave" total_down=9353216 until=1799100355 slots=60 slot_s=1 down=25*0,1259520,9*0,274059,356594,345932,358580,360448,345932,358580,3*360448,345932,329548,356712,3*360448,345932,358580,2*360448,331416,356712,345932,39223,61*0
 user="alice" total_down=54808576 until=1799100355 slots=60 slot_s=1 down=26*0,41242624,8*0,492454,587187,589824,604340,591692,2*589824,604340,591692,589824,560791,600605,591692,589824,604340,591692,589824,604340,591692,589824,560791,600605,591692,67239,61*0
 user="carol" total_down=21725184 until=1799100355 slots=60 slot_s=1 down=35*0,811316,933613,948404,6*950272,964789,908591,944668,7*950272,964789,894075,942800,950272,108331,61*0
 span=1 total_down=85886976 until=1799100360 slots=120 slot_s=30 down=118*0,42502144,43384832
 span=1 user="dave" total_down=9353216 until=1799100360 slots=120 slot_s=30 down=118*0,1259520,8093696
 span=1 user="alice" total_down=54808576 until=1799100360 slots=120 slot_s=30 down=118*0,41242624,13565952
 span=1 user="carol" total_down=21725184 until=1799100360 slots=120 slot_s=30 down=119*0,21725184
 span=2 total_down=85886976 until=1799100900 slots=96 slot_s=900 down=95*0,85886976,24*0
 span=2 user="dave" total_down=9353216 until=1799100900 slots=96 slot_s=900 down=95*0,9353216,24*0
 span=2 user="alice" total_down=54808576 until=1799100900 slots=96 slot_s=900 down=95*0,54808576,24*0
 span=2 user="carol" total_down=21725184 until=1799100900 slots=96 slot_s=900 down=95*0,21725184,24*0
 span=3 total_down=85886976 until=1799107200 slots=120 slot_s=21600 down=119*0,85886976
 span=3 user="dave" total_down=9353216 until=1799107200 slots=120 slot_s=21600 down=119*0,9353216
 span=3 user="alice" total_down=54808576 until=1799107200 slots=120 slot_s=21600 down=119*0,54808576
 span=3 user="carol" total_down=21725184 until=1799107200 slots=120 slot_s=21600 down=119*0,21725184
29179 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
29179 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c" rate_down=592883
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4" rate_down=963924
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647" rate_down=368959
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
29347 progress name="Summer in Norway.mkv" phase=4 done=45350912 total=69206016 rate=1889954 eta=12 peers=3 rows=transfers
 took_ms=23985 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100355
29598 progress name="Summer in Norway.mkv" phase=4 done=45875200 total=69206016 rate=1888202 eta=12 peers=3 rows=transfers
 took_ms=23985 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100355
29846 progress name="Summer in Norway.mkv" phase=4 done=46137344 total=69206016 rate=1891680 eta=12 peers=3 rows=transfers
 took_ms=23985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100355
29846 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=46137344 piece_count=264 pieces_have=176 piece_length=262144 rate_down=1891680 total_down=46678016 eta=12 peers=3 seeders=3 took_ms=23985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100355 is_main=1 spark_down=7*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954
29846 rates limit_down_measured=1923751 rate_down=1891680 disk_free=81751277568
29846 pieces group="holidays" name="Summer in Norway.mkv" senders="23330816 carol\x0a14417920 alice\x0a8388608 dave\x0a" rates_down=95*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954 pieces=264 length=262144 have=0,5*1,5*0,4*1,0,3*1,2*0,1,0,1,2*0,2*1,0,1,2*0,4*1,3*0,9*1,4*0,7*1,0,3*1,2*0,5*1,0,2*1,2*0,1,0,3*1,0,1,0,3*1,0,1,3*0,3*1,0,2*1,0,4*1,0,5*1,3*0,4*1,0,2*1,2*0,4*1,0,9*1,2*0,1,0,1,0,2*1,0,2*1,3*0,6*1,0,11*1,0,3*1,0,4*1,2*0,1,0,3*1,0,2*1,0,1,0,1,0,2*1,0,2*1,0,1,0,5*1,2*0,1,2*0,2*1,0,1,0,2*1,0,5*1,0,2*1,2*0,3*1,0,6*1,0,1,3*0,1,0,1,0,1,0,6*1,0,5*1,0,1,2*0,1 copies=264*3 source=0,128,129,3*128,5*0,2*128,129,128,0,129,130,129,2*0,128,0,129,2*0,128,130,0,130,2*0,129,128,2*129,3*0,129,128,3*130,4*128,4*0,3*128,129,128,2*130,0,128,2*129,2*0,129,130,129,2*128,0,129,128,2*0,128,0,128,129,128,0,129,0,3*129,0,130,3*0,2*129,128,0,2*128,0,3*128,130,0,2*129,2*130,129,3*0,128,130,2*128,0,2*130,2*0,2*130,128,129,0,130,2*128,2*129,128,129,130,128,2*0,128,0,130,0,2*128,0,2*129,3*0,5*128,129,0,2*128,130,2*128,129,128,2*129,130,128,0,2*128,129,0,128,129,128,130,2*0,128,0,3*128,0,130,128,0,129,0,128,0,129,128,0,2*129,0,129,0,129,128,130,2*128,2*0,129,2*0,128,130,0,130,0,130,128,0,4*129,128,0,2*129,2*0,3*128,0,130,129,4*128,0,129,3*0,128,0,128,0,128,0,130,129,4*128,0,129,128,129,2*128,0,128,2*0,130 arriving=10,37,215,221,108,0,175,124,6,59,212 letters=2*97,98,2*99,97,2*98,99,2*97 blocks_done=2*0,10,2*0,9,2*0,14,2*0 blocks_total=11*16 down=95*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954
29846 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:34657" client="p2ptui 0.9.0" rate_down=951705 total_down=23379968 rates_down=96*0,590289,817758,902513,933559,945275,948536,951764,950068,948702,951173,928993,942830,948494,951401,951295,951695,950473,946892,949302,949518,917298,937769,945114,963924 queue=57 rtt_ms=28 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=593274 total_down=14581760 rates_down=96*0,360013,508550,563456,584502,590095,595015,595784,596230,595061,595672,578837,588181,593590,595256,591383,593822,593110,594897,595534,594232,571703,586485,592588,592883 queue=37 rtt_ms=51 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:33881" client="p2ptui 0.9.0" rate_down=353344 total_down=8716288 rates_down=96*0,203012,301780,335321,349325,352557,351211,353665,355593,353530,367768,358236,352617,352798,354634,357215,356196,357046,351919,354213,355926,337929,349795,353153,368959 queue=19 rtt_ms=81 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
30096 progress name="Summer in Norway.mkv" phase=4 done=46923776 total=69206016 rate=1886698 eta=11 peers=3 rows=transfers
 took_ms=23985 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100355
30126 rows rows=traffic
 total_down=87836672 until=1799100356 slots=60 slot_s=1 down=24*0,1259520,41242624,8*0,1577829,1877394,1884160,1913192,1902412,1886028,1898676,1915060,1902412,1915061,1815314,1874821,1898676,1900544,1915060,1902412,1886028,1913192,1902412,1915061,1786282,1900117,1887896,1942226,222263,61*0
 user="dave" total_down=9730048 until=1799100356 slots=60 slot_s=1 down=24*0,1259520,9*0,274059,356594,345932,358580,360448,345932,358580,3*360448,345932,329548,356712,3*360448,345932,358580,2*360448,331416,356712,345932,373097,42958,61*0
 user="alice" total_down=55398400 until=1799100356 slots=60 slot_s=1 down=25*0,41242624,8*0,492454,587187,589824,604340,591692,2*589824,604340,591692,589824,560791,600605,591692,589824,604340,591692,589824,604340,591692,589824,560791,600605,591692,589824,67239,61*0
 user="carol" total_down=22708224 until=1799100356 slots=60 slot_s=1 down=34*0,811316,933613,948404,6*950272,964789,908591,944668,7*950272,964789,894075,942800,950272,979305,112066,61*0
 span=1 total_down=87836672 until=1799100360 slots=120 slot_s=30 down=118*0,42502144,45334528
 span=1 user="dave" total_down=9730048 until=1799100360 slots=120 slot_s=30 down=118*0,1259520,8470528
 span=1 user="alice" total_down=55398400 until=1799100360 slots=120 slot_s=30 down=118*0,41242624,14155776
 span=1 user="carol" total_down=22708224 until=1799100360 slots=120 slot_s=30 down=119*0,22708224
 span=2 total_down=87836672 until=1799100900 slots=96 slot_s=900 down=95*0,87836672,24*0
 span=2 user="dave" total_down=9730048 until=1799100900 slots=96 slot_s=900 down=95*0,9730048,24*0
 span=2 user="alice" total_down=55398400 until=1799100900 slots=96 slot_s=900 down=95*0,55398400,24*0
 span=2 user="carol" total_down=22708224 until=1799100900 slots=96 slot_s=900 down=95*0,22708224,24*0
 span=3 total_down=87836672 until=1799107200 slots=120 slot_s=21600 down=119*0,87836672
 span=3 user="dave" total_down=9730048 until=1799107200 slots=120 slot_s=21600 down=119*0,9730048
 span=3 user="alice" total_down=55398400 until=1799107200 slots=120 slot_s=21600 down=119*0,55398400
 span=3 user="carol" total_down=22708224 until=1799107200 slots=120 slot_s=21600 down=119*0,22708224
30176 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
30177 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c" rate_down=595223
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4" rate_down=952832
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647" rate_down=354900
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
30346 progress name="Summer in Norway.mkv" phase=4 done=47185920 total=69206016 rate=1891034 eta=11 peers=3 rows=transfers
 took_ms=24985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100356
30596 progress name="Summer in Norway.mkv" phase=4 done=47710208 total=69206016 rate=1892830 eta=11 peers=3 rows=transfers
 took_ms=24985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100356
30596 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=47710208 piece_count=264 pieces_have=182 piece_length=262144 rate_down=1892830 total_down=48103424 eta=11 peers=3 seeders=3 took_ms=24985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100356 is_main=1 spark_down=6*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034
30596 rates limit_down_measured=1923751 rate_down=1892830 disk_free=81611571200
30596 pieces group="holidays" name="Summer in Norway.mkv" senders="24117248 carol\x0a14942208 alice\x0a8650752 dave\x0a" rates_down=94*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034 pieces=264 length=262144 have=7*1,3*0,5*1,0,3*1,2*0,1,0,1,2*0,2*1,0,1,2*0,4*1,0,1,0,9*1,4*0,7*1,0,3*1,2*0,5*1,0,2*1,2*0,1,0,3*1,0,1,0,3*1,0,1,3*0,3*1,0,2*1,0,4*1,0,5*1,3*0,4*1,0,2*1,2*0,4*1,0,9*1,2*0,1,0,1,0,2*1,0,2*1,3*0,6*1,0,11*1,0,3*1,0,5*1,0,1,0,3*1,0,2*1,0,1,0,1,0,2*1,0,2*1,0,1,0,5*1,2*0,1,2*0,2*1,0,1,0,8*1,0,2*1,2*0,3*1,0,6*1,0,1,3*0,1,0,1,0,1,0,6*1,0,5*1,0,1,2*0,1 copies=264*3 source=2*128,129,3*128,130,3*0,3*128,129,128,0,129,130,129,2*0,128,0,129,2*0,128,130,0,130,2*0,129,128,2*129,0,128,0,129,128,3*130,4*128,4*0,3*128,129,128,2*130,0,128,2*129,2*0,129,130,129,2*128,0,129,128,2*0,128,0,128,129,128,0,129,0,3*129,0,130,3*0,2*129,128,0,2*128,0,3*128,130,0,2*129,2*130,129,3*0,128,130,2*128,0,2*130,2*0,2*130,128,129,0,130,2*128,2*129,128,129,130,128,2*0,128,0,130,0,2*128,0,2*129,3*0,5*128,129,0,2*128,130,2*128,129,128,2*129,130,128,0,2*128,129,0,128,129,128,130,129,0,128,0,3*128,0,130,128,0,129,0,128,0,129,128,0,2*129,0,129,0,129,128,130,2*128,2*0,129,2*0,128,130,0,130,0,130,128,5*129,128,0,2*129,2*0,3*128,0,130,129,4*128,0,129,3*0,128,0,128,0,128,0,130,129,4*128,0,129,128,129,2*128,0,128,2*0,130 arriving=63,19,212,221,108,59,20,124,118,224 letters=2*98,97,2*99,2*97,98,97,99 blocks_done=3*0,14,0,4,0,6,2*0 blocks_total=10*16 down=94*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034
30596 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:34657" client="p2ptui 0.9.0" rate_down=951641 total_down=24084480 rates_down=95*0,590289,817758,902513,933559,945275,948536,951764,950068,948702,951173,928993,942830,948494,951401,951295,951695,950473,946892,949302,949518,917298,937769,945114,963924,952832 queue=56 rtt_ms=28 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=595119 total_down=15040512 rates_down=95*0,360013,508550,563456,584502,590095,595015,595784,596230,595061,595672,578837,588181,593590,595256,591383,593822,593110,594897,595534,594232,571703,586485,592588,592883,595223 queue=36 rtt_ms=53 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:33881" client="p2ptui 0.9.0" rate_down=355887 total_down=8978432 rates_down=95*0,203012,301780,335321,349325,352557,351211,353665,355593,353530,367768,358236,352617,352798,354634,357215,356196,357046,351919,354213,355926,337929,349795,353153,368959,354900 queue=23 rtt_ms=82 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
30846 progress name="Summer in Norway.mkv" phase=4 done=48234496 total=69206016 rate=1907833 eta=11 peers=3 rows=transfers
 took_ms=24985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100356
30905 rows rows=news
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" size=69206016 publisher="alice" time=1799093125 seeders=3 leechers=1 holders="alice\x0acarol\x0adave" holders_off="" piece_count=264 piece_length=262144 state=4 have=48496640 copies=3
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="02652a6bf8f6c7c0590b33ba3f0cacf184011753ffec554f7a157aaea4c178f7" size=22020096 publisher="alice" time=1799089525 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="5d1d346864c3cc6fd83dce6c643b7b5cbba9d090c606d5abc61f1cd9a3e67072" size=12016896 is_directory=1 files=200 publisher="carol" time=1799082325 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
31096 progress name="Summer in Norway.mkv" phase=4 done=48758784 total=69206016 rate=1899315 eta=10 peers=3 rows=transfers
 took_ms=24985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100356
31126 rows rows=traffic
 total_down=89720832 until=1799100357 slots=60 slot_s=1 down=23*0,1259520,41242624,8*0,1577829,1877394,1884160,1913192,1902412,1886028,1898676,1915060,1902412,1915061,1815314,1874821,1898676,1900544,1915060,1902412,1886028,1913192,1902412,1915061,1786282,1900117,1887896,1942226,1891630,214793,61*0
 user="dave" total_down=10074112 until=1799100357 slots=60 slot_s=1 down=23*0,1259520,9*0,274059,356594,345932,358580,360448,345932,358580,3*360448,345932,329548,356712,3*360448,345932,358580,2*360448,331416,356712,345932,373097,347799,39223,61*0
 user="alice" total_down=56004608 until=1799100357 slots=60 slot_s=1 down=24*0,41242624,8*0,492454,587187,589824,604340,591692,2*589824,604340,591692,589824,560791,600605,591692,589824,604340,591692,589824,604340,591692,589824,560791,600605,591692,589824,604340,69107,61*0
 user="carol" total_down=23642112 until=1799100357 slots=60 slot_s=1 down=33*0,811316,933613,948404,6*950272,964789,908591,944668,7*950272,964789,894075,942800,950272,979305,939491,106463,61*0
 span=1 total_down=89720832 until=1799100360 slots=120 slot_s=30 down=118*0,42502144,47218688
 span=1 user="dave" total_down=10074112 until=1799100360 slots=120 slot_s=30 down=118*0,1259520,8814592
 span=1 user="alice" total_down=56004608 until=1799100360 slots=120 slot_s=30 down=118*0,41242624,14761984
 span=1 user="carol" total_down=23642112 until=1799100360 slots=120 slot_s=30 down=119*0,23642112
 span=2 total_down=89720832 until=1799100900 slots=96 slot_s=900 down=95*0,89720832,24*0
 span=2 user="dave" total_down=10074112 until=1799100900 slots=96 slot_s=900 down=95*0,10074112,24*0
 span=2 user="alice" total_down=56004608 until=1799100900 slots=96 slot_s=900 down=95*0,56004608,24*0
 span=2 user="carol" total_down=23642112 until=1799100900 slots=96 slot_s=900 down=95*0,23642112,24*0
 span=3 total_down=89720832 until=1799107200 slots=120 slot_s=21600 down=119*0,89720832
 span=3 user="dave" total_down=10074112 until=1799107200 slots=120 slot_s=21600 down=119*0,10074112
 span=3 user="alice" total_down=56004608 until=1799107200 slots=120 slot_s=21600 down=119*0,56004608
 span=3 user="carol" total_down=23642112 until=1799107200 slots=120 slot_s=21600 down=119*0,23642112
31176 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
31176 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c" rate_down=595435
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4" rate_down=952722
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647" rate_down=356848
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
31346 progress name="Summer in Norway.mkv" phase=4 done=49545216 total=69206016 rate=1919026 eta=10 peers=3 rows=transfers
 took_ms=25985 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799100357
31346 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=49283072 piece_count=264 pieces_have=188 piece_length=262144 rate_down=1919026 total_down=49561600 eta=10 peers=3 seeders=3 took_ms=25985 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799100357 is_main=1 spark_down=5*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026
31346 rates limit_down_measured=1923751 rate_down=1919026 disk_free=81611571200
31346 pieces group="holidays" name="Summer in Norway.mkv" senders="24903680 carol\x0a15466496 alice\x0a9175040 dave\x0a" rates_down=93*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026 pieces=264 length=262144 have=7*1,3*0,5*1,0,3*1,0,2*1,0,1,2*0,2*1,0,1,2*0,4*1,0,1,0,9*1,4*0,12*1,0,5*1,0,2*1,2*0,1,0,3*1,0,1,0,3*1,0,1,3*0,3*1,0,2*1,0,4*1,0,6*1,2*0,4*1,0,2*1,2*0,14*1,2*0,1,0,1,0,2*1,0,2*1,3*0,6*1,0,11*1,0,3*1,0,5*1,0,1,0,3*1,0,2*1,0,1,0,1,0,2*1,0,2*1,0,1,0,5*1,2*0,1,2*0,2*1,0,13*1,2*0,3*1,0,6*1,0,1,3*0,1,0,1,0,1,0,6*1,0,5*1,0,1,2*0,1 copies=264*3 source=2*128,129,3*128,130,3*0,3*128,129,128,0,129,130,129,0,2*128,0,129,2*0,128,130,0,130,2*0,129,128,2*129,0,128,0,129,128,3*130,4*128,4*0,3*128,129,128,2*130,2*128,3*129,0,129,130,129,2*128,0,129,128,2*0,128,0,128,129,128,0,129,0,3*129,0,130,3*0,2*129,128,0,2*128,0,3*128,130,0,2*129,2*130,129,130,2*0,128,130,2*128,0,2*130,2*0,2*130,128,2*129,130,2*128,2*129,128,129,130,128,2*0,128,0,130,0,2*128,0,2*129,3*0,5*128,129,0,2*128,130,2*128,129,128,2*129,130,128,0,2*128,129,0,128,129,128,130,129,0,128,0,3*128,0,130,128,0,129,0,128,0,129,128,0,2*129,0,129,0,129,128,130,2*128,2*0,129,2*0,128,130,0,130,128,130,128,5*129,128,130,2*129,2*0,3*128,0,130,129,4*128,0,129,3*0,128,0,128,0,128,0,130,129,4*128,0,129,128,129,2*128,0,128,2*0,130 arriving=182,19,240,224,86,48,147,8,118 letters=2*98,97,2*99,98,3*97 blocks_done=0,1,7*0 blocks_total=9*16 down=93*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026
31346 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:34657" client="p2ptui 0.9.0" rate_down=951119 total_down=24805376 rates_down=94*0,590289,817758,902513,933559,945275,948536,951764,950068,948702,951173,928993,942830,948494,951401,951295,951695,950473,946892,949302,949518,917298,937769,945114,963924,952832,952722 queue=54 rtt_ms=27 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=594883 total_down=15482880 rates_down=94*0,360013,508550,563456,584502,590095,595015,595784,596230,595061,595672,578837,588181,593590,595256,591383,593822,593110,594897,595534,594232,571703,586485,592588,592883,595223,595435 queue=36 rtt_ms=52 pieces=264 is_seed=1 use=92 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:33881" client="p2ptui 0.9.0" rate_down=369164 total_down=9273344 rates_down=94*0,203012,301780,335321,349325,352557,351211,353665,355593,353530,367768,358236,352617,352798,354634,357215,356196,357046,351919,354213,355926,337929,349795,353153,368959,354900,356848 queue=20 rtt_ms=86 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
31597 progress name="Summer in Norway.mkv" phase=4 done=49545216 total=69206016 rate=1899906 eta=10 peers=3 rows=transfers
 took_ms=25985 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799100357
31847 progress name="Summer in Norway.mkv" phase=4 done=50069504 total=69206016 rate=1902825 eta=10 peers=3 rows=transfers
 took_ms=25985 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100357
32097 progress name="Summer in Norway.mkv" phase=4 done=50331648 total=69206016 rate=1895656 eta=9 peers=3 rows=transfers
 took_ms=25985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100357
32099 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=50331648 piece_count=264 pieces_have=192 piece_length=262144 rate_down=1895656 total_down=50954240 eta=9 peers=3 seeders=3 took_ms=25985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100357 is_main=1 spark_down=5*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026
32099 rates limit_down_measured=1923751 rate_down=1895656 disk_free=81611571200
32099 pieces group="holidays" name="Summer in Norway.mkv" senders="25427968 carol\x0a15728640 alice\x0a9175040 dave\x0a" rates_down=93*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026 pieces=264 length=262144 have=7*1,0,1,0,5*1,0,6*1,0,1,2*0,2*1,0,1,2*0,4*1,0,1,0,9*1,4*0,12*1,0,5*1,0,2*1,2*0,1,0,3*1,0,1,0,3*1,0,1,3*0,3*1,0,2*1,0,4*1,0,6*1,2*0,4*1,0,3*1,0,14*1,2*0,1,0,1,0,2*1,0,2*1,3*0,6*1,0,11*1,0,3*1,0,5*1,0,1,0,3*1,0,2*1,0,1,0,1,0,2*1,0,2*1,0,1,0,5*1,2*0,1,2*0,2*1,0,13*1,2*0,3*1,0,6*1,0,1,3*0,1,0,1,0,1,0,6*1,0,5*1,0,1,2*0,1 copies=264*3 source=2*128,129,3*128,130,0,128,0,3*128,129,128,0,129,130,2*129,2*128,0,129,2*0,128,130,0,130,2*0,129,128,2*129,0,128,0,129,128,3*130,4*128,4*0,3*128,129,128,2*130,2*128,3*129,0,129,130,129,2*128,0,129,128,2*0,128,0,128,129,128,0,129,0,3*129,0,130,3*0,2*129,128,0,2*128,0,3*128,130,0,2*129,2*130,129,130,2*0,128,130,2*128,0,2*130,128,0,2*130,128,2*129,130,2*128,2*129,128,129,130,128,2*0,128,0,130,0,2*128,0,2*129,3*0,5*128,129,0,2*128,130,2*128,129,128,2*129,130,128,0,2*128,129,0,128,129,128,130,129,0,128,0,3*128,0,130,128,0,129,0,128,0,129,128,0,2*129,0,129,0,129,128,130,2*128,2*0,129,2*0,128,130,0,130,128,130,128,5*129,128,130,2*129,2*0,3*128,0,130,129,4*128,0,129,3*0,128,0,128,0,128,0,130,129,4*128,0,129,128,129,2*128,0,128,2*0,130 arriving=182,94,240,224,86,48,147,74,110,139 letters=98,2*97,2*99,98,97,98,97,99 blocks_done=2*0,11,15,0,12,4*0 blocks_total=10*16 down=93*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026
32099 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:34657" client="p2ptui 0.9.0" rate_down=953858 total_down=25509888 rates_down=94*0,590289,817758,902513,933559,945275,948536,951764,950068,948702,951173,928993,942830,948494,951401,951295,951695,950473,946892,949302,949518,917298,937769,945114,963924,952832,952722 queue=53 rtt_ms=27 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=594850 total_down=15925248 rates_down=94*0,360013,508550,563456,584502,590095,595015,595784,596230,595061,595672,578837,588181,593590,595256,591383,593822,593110,594897,595534,594232,571703,586485,592588,592883,595223,595435 queue=36 rtt_ms=52 pieces=264 is_seed=1 use=92 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:33881" client="p2ptui 0.9.0" rate_down=353752 total_down=9519104 rates_down=94*0,203012,301780,335321,349325,352557,351211,353665,355593,353530,367768,358236,352617,352798,354634,357215,356196,357046,351919,354213,355926,337929,349795,353153,368959,354900,356848 queue=20 rtt_ms=87 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
32126 rows rows=traffic
 total_down=91621376 until=1799100358 slots=60 slot_s=1 down=22*0,1259520,41242624,8*0,1577829,1877394,1884160,1913192,1902412,1886028,1898676,1915060,1902412,1915061,1815314,1874821,1898676,1900544,1915060,1902412,1886028,1913192,1902412,1915061,1786282,1900117,1887896,1942226,1891630,1898676,216661,61*0
 user="dave" total_down=10434560 until=1799100358 slots=60 slot_s=1 down=22*0,1259520,9*0,274059,356594,345932,358580,360448,345932,358580,3*360448,345932,329548,356712,3*360448,345932,358580,2*360448,331416,356712,345932,373097,347799,358580,41091,61*0
 user="alice" total_down=56594432 until=1799100358 slots=60 slot_s=1 down=23*0,41242624,8*0,492454,587187,589824,604340,591692,2*589824,604340,591692,589824,560791,600605,591692,589824,604340,591692,589824,604340,591692,589824,560791,600605,591692,589824,604340,591692,67239,61*0
 user="carol" total_down=24592384 until=1799100358 slots=60 slot_s=1 down=32*0,811316,933613,948404,6*950272,964789,908591,944668,7*950272,964789,894075,942800,950272,979305,939491,948404,108331,61*0
 span=1 total_down=91621376 until=1799100360 slots=120 slot_s=30 down=118*0,42502144,49119232
 span=1 user="dave" total_down=10434560 until=1799100360 slots=120 slot_s=30 down=118*0,1259520,9175040
 span=1 user="alice" total_down=56594432 until=1799100360 slots=120 slot_s=30 down=118*0,41242624,15351808
 span=1 user="carol" total_down=24592384 until=1799100360 slots=120 slot_s=30 down=119*0,24592384
 span=2 total_down=91621376 until=1799100900 slots=96 slot_s=900 down=95*0,91621376,24*0
 span=2 user="dave" total_down=10434560 until=1799100900 slots=96 slot_s=900 down=95*0,10434560,24*0
 span=2 user="alice" total_down=56594432 until=1799100900 slots=96 slot_s=900 down=95*0,56594432,24*0
 span=2 user="carol" total_down=24592384 until=1799100900 slots=96 slot_s=900 down=95*0,24592384,24*0
 span=3 total_down=91621376 until=1799107200 slots=120 slot_s=21600 down=119*0,91621376
 span=3 user="dave" total_down=10434560 until=1799107200 slots=120 slot_s=21600 down=119*0,10434560
 span=3 user="alice" total_down=56594432 until=1799107200 slots=120 slot_s=21600 down=119*0,56594432
 span=3 user="carol" total_down=24592384 until=1799107200 slots=120 slot_s=21600 down=119*0,24592384
32176 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
32176 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c" rate_down=595659
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4" rate_down=953351
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647" rate_down=354184
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
32347 progress name="Summer in Norway.mkv" phase=4 done=51118080 total=69206016 rate=1890389 eta=9 peers=3 rows=transfers
 took_ms=26985 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100358
32597 progress name="Summer in Norway.mkv" phase=4 done=51380224 total=69206016 rate=1893826 eta=9 peers=3 rows=transfers
 took_ms=26985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100358
32847 progress name="Summer in Norway.mkv" phase=4 done=51904512 total=69206016 rate=1892193 eta=9 peers=3 rows=transfers
 took_ms=26985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100358
32847 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=51904512 piece_count=264 pieces_have=198 piece_length=262144 rate_down=1892193 total_down=52379648 eta=9 peers=3 seeders=3 took_ms=26985 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799100358 is_main=1 spark_down=4*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389
32847 rates limit_down_measured=1923751 rate_down=1892193 disk_free=81611571200
32847 pieces group="holidays" name="Summer in Norway.mkv" senders="26214400 carol\x0a16252928 alice\x0a9437184 dave\x0a" rates_down=92*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389 pieces=264 length=262144 have=7*1,0,1,0,5*1,0,6*1,0,1,2*0,2*1,0,1,2*0,4*1,0,1,0,10*1,3*0,12*1,0,5*1,0,2*1,2*0,1,0,3*1,0,1,0,3*1,0,1,3*0,3*1,0,2*1,0,4*1,0,6*1,0,5*1,0,3*1,0,14*1,2*0,1,0,1,0,2*1,0,2*1,2*0,7*1,0,11*1,0,3*1,0,5*1,0,1,0,6*1,0,1,0,1,0,2*1,0,2*1,0,1,0,5*1,2*0,1,2*0,2*1,0,14*1,0,3*1,0,6*1,0,1,2*0,2*1,0,1,0,1,0,6*1,0,5*1,0,1,2*0,1 copies=264*3 source=2*128,129,3*128,130,0,128,0,3*128,129,128,0,129,130,2*129,2*128,0,129,2*0,128,130,0,130,2*0,129,128,2*129,0,128,0,129,128,3*130,4*128,129,3*0,3*128,129,128,2*130,2*128,3*129,0,129,130,129,2*128,0,129,128,2*0,128,0,128,129,128,0,129,0,3*129,0,130,3*0,2*129,128,0,2*128,0,3*128,130,0,2*129,2*130,129,130,0,2*128,130,2*128,0,2*130,128,0,2*130,128,2*129,130,2*128,2*129,128,129,130,128,2*0,128,0,130,0,2*128,0,2*129,2*0,6*128,129,0,2*128,130,2*128,129,128,2*129,130,128,0,2*128,129,0,128,129,128,130,129,0,128,0,3*128,129,130,128,0,129,0,128,0,129,128,0,2*129,0,129,0,129,128,130,2*128,2*0,129,2*0,128,130,0,130,128,130,128,5*129,128,130,2*129,130,0,3*128,0,130,129,4*128,0,129,2*0,2*128,0,128,0,128,0,130,129,4*128,0,129,128,129,2*128,0,128,2*0,130 arriving=204,94,119,139,86,74,253,102,142,109 letters=99,2*97,2*99,2*98,2*97,98 blocks_done=0,7,2*0,15,7,4*0 blocks_total=10*16 down=92*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389
32847 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:34657" client="p2ptui 0.9.0" rate_down=952239 total_down=26230784 rates_down=93*0,590289,817758,902513,933559,945275,948536,951764,950068,948702,951173,928993,942830,948494,951401,951295,951695,950473,946892,949302,949518,917298,937769,945114,963924,952832,952722,953351 queue=51 rtt_ms=28 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=593575 total_down=16367616 rates_down=93*0,360013,508550,563456,584502,590095,595015,595784,596230,595061,595672,578837,588181,593590,595256,591383,593822,593110,594897,595534,594232,571703,586485,592588,592883,595223,595435,595659 queue=36 rtt_ms=53 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:33881" client="p2ptui 0.9.0" rate_down=355361 total_down=9781248 rates_down=93*0,203012,301780,335321,349325,352557,351211,353665,355593,353530,367768,358236,352617,352798,354634,357215,356196,357046,351919,354213,355926,337929,349795,353153,368959,354900,356848,354184 queue=19 rtt_ms=84 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
33097 progress name="Summer in Norway.mkv" phase=4 done=52690944 total=69206016 rate=1896476 eta=8 peers=3 rows=transfers
 took_ms=26985 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100358
33126 rows rows=traffic
 total_down=93521920 until=1799100359 slots=60 slot_s=1 down=21*0,1259520,41242624,8*0,1577829,1877394,1884160,1913192,1902412,1886028,1898676,1915060,1902412,1915061,1815314,1874821,1898676,1900544,1915060,1902412,1886028,1913192,1902412,1915061,1786282,1900117,1887896,1942226,1891630,1898676,1900544,216661,61*0
 user="dave" total_down=10795008 until=1799100359 slots=60 slot_s=1 down=21*0,1259520,9*0,274059,356594,345932,358580,360448,345932,358580,3*360448,345932,329548,356712,3*360448,345932,358580,2*360448,331416,356712,345932,373097,347799,358580,360448,41091,61*0
 user="alice" total_down=57184256 until=1799100359 slots=60 slot_s=1 down=22*0,41242624,8*0,492454,587187,589824,604340,591692,2*589824,604340,591692,589824,560791,600605,591692,589824,604340,591692,589824,604340,591692,589824,560791,600605,591692,589824,604340,591692,589824,67239,61*0
 user="carol" total_down=25542656 until=1799100359 slots=60 slot_s=1 down=31*0,811316,933613,948404,6*950272,964789,908591,944668,7*950272,964789,894075,942800,950272,979305,939491,948404,950272,108331,61*0
 span=1 total_down=93521920 until=1799100360 slots=120 slot_s=30 down=118*0,42502144,51019776
 span=1 user="dave" total_down=10795008 until=1799100360 slots=120 slot_s=30 down=118*0,1259520,9535488
 span=1 user="alice" total_down=57184256 until=1799100360 slots=120 slot_s=30 down=118*0,41242624,15941632
 span=1 user="carol" total_down=25542656 until=1799100360 slots=120 slot_s=30 down=119*0,25542656
 span=2 total_down=93521920 until=1799100900 slots=96 slot_s=900 down=95*0,93521920,24*0
 span=2 user="dave" total_down=10795008 until=1799100900 slots=96 slot_s=900 down=95*0,10795008,24*0
 span=2 user="alice" total_down=57184256 until=1799100900 slots=96 slot_s=900 down=95*0,57184256,24*0
 span=2 user="carol" total_down=25542656 until=1799100900 slots=96 slot_s=900 down=95*0,25542656,24*0
 span=3 total_down=93521920 until=1799107200 slots=120 slot_s=21600 down=119*0,93521920
 span=3 user="dave" total_down=10795008 until=1799107200 slots=120 slot_s=21600 down=119*0,10795008
 span=3 user="alice" total_down=57184256 until=1799107200 slots=120 slot_s=21600 down=119*0,57184256
 span=3 user="carol" total_down=25542656 until=1799107200 slots=120 slot_s=21600 down=119*0,25542656
33176 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
33176 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c" rate_down=595034
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4" rate_down=953285
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647" rate_down=355990
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
33347 progress name="Summer in Norway.mkv" phase=4 done=52953088 total=69206016 rate=1894237 eta=8 peers=3 rows=transfers
 took_ms=27985 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100359
33597 progress name="Summer in Norway.mkv" phase=4 done=53739520 total=69206016 rate=1901098 eta=8 peers=3 rows=transfers
 took_ms=27985 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799100359
33597 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=53739520 piece_count=264 pieces_have=205 piece_length=262144 rate_down=1901098 total_down=53821440 eta=8 peers=3 seeders=3 took_ms=27985 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799100359 is_main=1 spark_down=3*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237
33597 rates limit_down_measured=1923751 rate_down=1901098 disk_free=81611571200
33597 pieces group="holidays" name="Summer in Norway.mkv" senders="27000832 carol\x0a16777216 alice\x0a9961472 dave\x0a" rates_down=91*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237 pieces=264 length=262144 have=7*1,0,1,0,5*1,0,6*1,0,1,2*0,2*1,0,1,2*0,4*1,0,1,0,10*1,3*0,12*1,0,5*1,0,2*1,0,2*1,0,3*1,0,1,0,5*1,3*0,6*1,0,11*1,0,5*1,0,3*1,0,14*1,2*0,1,0,7*1,2*0,7*1,0,11*1,0,3*1,0,5*1,0,1,0,6*1,0,1,0,1,0,2*1,0,2*1,0,1,0,5*1,2*0,1,2*0,2*1,0,14*1,0,3*1,0,6*1,0,1,2*0,2*1,0,1,0,1,0,12*1,0,1,2*0,1 copies=264*3 source=2*128,129,3*128,130,0,128,0,3*128,129,128,0,129,130,2*129,2*128,0,129,2*0,128,130,0,130,2*0,129,128,2*129,0,128,0,129,128,3*130,4*128,129,3*0,3*128,129,128,2*130,2*128,3*129,0,129,130,129,2*128,0,129,128,0,129,128,0,128,129,128,0,129,0,3*129,2*130,3*0,2*129,4*128,0,3*128,130,128,2*129,2*130,129,130,0,2*128,130,2*128,0,2*130,128,0,2*130,128,2*129,130,2*128,2*129,128,129,130,128,2*0,128,0,2*130,3*128,2*129,2*0,6*128,129,0,2*128,130,2*128,129,128,2*129,130,128,0,2*128,129,0,128,129,128,130,129,0,128,0,3*128,129,130,128,0,129,0,128,0,129,128,0,2*129,0,129,0,129,128,130,2*128,2*0,129,2*0,128,130,0,130,128,130,128,5*129,128,130,2*129,130,0,3*128,0,130,129,4*128,0,129,2*0,2*128,0,128,0,128,0,130,129,4*128,2*129,128,129,2*128,0,128,2*0,130 arriving=204,22,119,170,109,30,187,203,76 letters=99,2*97,99,3*98,2*97 blocks_done=2*0,2,0,3,4*0 blocks_total=9*16 down=91*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237
33597 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:34657" client="p2ptui 0.9.0" rate_down=949412 total_down=26935296 rates_down=92*0,590289,817758,902513,933559,945275,948536,951764,950068,948702,951173,928993,942830,948494,951401,951295,951695,950473,946892,949302,949518,917298,937769,945114,963924,952832,952722,953351,953285 queue=50 rtt_ms=28 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=595268 total_down=16826368 rates_down=92*0,360013,508550,563456,584502,590095,595015,595784,596230,595061,595672,578837,588181,593590,595256,591383,593822,593110,594897,595534,594232,571703,586485,592588,592883,595223,595435,595659,595034 queue=35 rtt_ms=53 pieces=264 is_seed=1 use=91 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:33881" client="p2ptui 0.9.0" rate_down=355622 total_down=10059776 rates_down=92*0,203012,301780,335321,349325,352557,351211,353665,355593,353530,367768,358236,352617,352798,354634,357215,356196,357046,351919,354213,355926,337929,349795,353153,368959,354900,356848,354184,355990 queue=22 rtt_ms=82 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
33847 progress name="Summer in Norway.mkv" phase=4 done=54001664 total=69206016 rate=1902290 eta=8 peers=3 rows=transfers
 took_ms=27985 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100359
34097 progress name="Summer in Norway.mkv" phase=4 done=54525952 total=69206016 rate=1909752 eta=7 peers=3 rows=transfers
 took_ms=27985 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100359
34126 rows rows=traffic
 total_down=95406080 until=1799100360 slots=60 slot_s=1 down=20*0,1259520,41242624,8*0,1577829,1877394,1884160,1913192,1902412,1886028,1898676,1915060,1902412,1915061,1815314,1874821,1898676,1900544,1915060,1902412,1886028,1913192,1902412,1915061,1786282,1900117,1887896,1942226,1891630,1898676,1900544,1886028,214793,61*0
 user="dave" total_down=11139072 until=1799100360 slots=60 slot_s=1 down=20*0,1259520,9*0,274059,356594,345932,358580,360448,345932,358580,3*360448,345932,329548,356712,3*360448,345932,358580,2*360448,331416,356712,345932,373097,347799,358580,360448,345932,39223,61*0
 user="alice" total_down=57774080 until=1799100360 slots=60 slot_s=1 down=21*0,41242624,8*0,492454,587187,589824,604340,591692,2*589824,604340,591692,589824,560791,600605,591692,589824,604340,591692,589824,604340,591692,589824,560791,600605,591692,589824,604340,591692,2*589824,67239,61*0
 user="carol" total_down=26492928 until=1799100360 slots=60 slot_s=1 down=30*0,811316,933613,948404,6*950272,964789,908591,944668,7*950272,964789,894075,942800,950272,979305,939491,948404,2*950272,108331,61*0
 span=1 total_down=95406080 until=1799100360 slots=120 slot_s=30 down=118*0,42502144,52903936
 span=1 user="dave" total_down=11139072 until=1799100360 slots=120 slot_s=30 down=118*0,1259520,9879552
 span=1 user="alice" total_down=57774080 until=1799100360 slots=120 slot_s=30 down=118*0,41242624,16531456
 span=1 user="carol" total_down=26492928 until=1799100360 slots=120 slot_s=30 down=119*0,26492928
 span=2 total_down=95406080 until=1799100900 slots=96 slot_s=900 down=95*0,95406080,24*0
 span=2 user="dave" total_down=11139072 until=1799100900 slots=96 slot_s=900 down=95*0,11139072,24*0
 span=2 user="alice" total_down=57774080 until=1799100900 slots=96 slot_s=900 down=95*0,57774080,24*0
 span=2 user="carol" total_down=26492928 until=1799100900 slots=96 slot_s=900 down=95*0,26492928,24*0
 span=3 total_down=95406080 until=1799107200 slots=120 slot_s=21600 down=119*0,95406080
 span=3 user="dave" total_down=11139072 until=1799107200 slots=120 slot_s=21600 down=119*0,11139072
 span=3 user="alice" total_down=57774080 until=1799107200 slots=120 slot_s=21600 down=119*0,57774080
 span=3 user="carol" total_down=26492928 until=1799107200 slots=120 slot_s=21600 down=119*0,26492928
34176 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
34176 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c" rate_down=594775
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4" rate_down=952590
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647" rate_down=357180
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
34347 progress name="Summer in Norway.mkv" phase=4 done=54788096 total=69206016 rate=1907049 eta=7 peers=3 rows=transfers
 took_ms=28985 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799100360
34347 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=54788096 piece_count=264 pieces_have=209 piece_length=262144 rate_down=1907049 total_down=55246848 eta=7 peers=3 seeders=3 took_ms=28985 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799100360 is_main=1 spark_down=2*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049
34347 rates limit_down_measured=1923751 rate_down=1907049 disk_free=81611571200
34347 pieces group="holidays" name="Summer in Norway.mkv" senders="27525120 carol\x0a17039360 alice\x0a10223616 dave\x0a" rates_down=90*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049 pieces=264 length=262144 have=7*1,0,1,0,5*1,0,8*1,2*0,2*1,0,1,2*0,4*1,0,1,0,10*1,3*0,12*1,0,5*1,0,2*1,0,2*1,0,3*1,0,1,0,5*1,3*0,6*1,0,17*1,0,18*1,2*0,1,0,7*1,2*0,7*1,0,11*1,0,3*1,0,5*1,0,1,0,6*1,0,1,0,1,0,2*1,0,2*1,0,1,0,5*1,0,2*1,2*0,2*1,0,14*1,0,3*1,0,6*1,0,1,2*0,2*1,0,1,0,1,0,12*1,0,1,2*0,1 copies=264*3 source=2*128,129,3*128,130,0,128,0,3*128,129,128,0,129,130,2*129,3*128,129,2*0,128,130,0,130,2*0,129,128,2*129,0,128,0,129,128,3*130,4*128,129,3*0,3*128,129,128,2*130,2*128,3*129,0,129,130,129,2*128,0,129,128,0,129,128,0,128,129,128,0,129,0,3*129,2*130,3*0,2*129,4*128,0,3*128,130,128,2*129,2*130,129,130,129,2*128,130,2*128,0,2*130,2*128,2*130,128,2*129,130,2*128,2*129,128,129,130,128,2*0,128,0,2*130,3*128,2*129,2*0,6*128,129,0,2*128,130,2*128,129,128,2*129,130,128,0,2*128,129,0,128,129,128,130,129,0,128,0,3*128,129,130,128,0,129,0,128,0,129,128,0,2*129,0,129,0,129,128,130,2*128,0,130,129,2*0,128,130,0,130,128,130,128,5*129,128,130,2*129,130,0,3*128,0,130,129,4*128,0,129,2*0,2*128,0,128,0,128,0,130,129,4*128,2*129,128,129,2*128,0,128,2*0,130 arriving=73,197,262,170,76,30,187,203,166,49 letters=2*98,97,99,97,2*98,2*97,99 blocks_done=5*0,14,0,14,2*0 blocks_total=10*16 down=90*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049
34347 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:34657" client="p2ptui 0.9.0" rate_down=950396 total_down=27656192 rates_down=91*0,590289,817758,902513,933559,945275,948536,951764,950068,948702,951173,928993,942830,948494,951401,951295,951695,950473,946892,949302,949518,917298,937769,945114,963924,952832,952722,953351,953285,952590 queue=48 rtt_ms=28 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=596184 total_down=17268736 rates_down=91*0,360013,508550,563456,584502,590095,595015,595784,596230,595061,595672,578837,588181,593590,595256,591383,593822,593110,594897,595534,594232,571703,586485,592588,592883,595223,595435,595659,595034,594775 queue=35 rtt_ms=51 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:33881" client="p2ptui 0.9.0" rate_down=356652 total_down=10321920 rates_down=91*0,203012,301780,335321,349325,352557,351211,353665,355593,353530,367768,358236,352617,352798,354634,357215,356196,357046,351919,354213,355926,337929,349795,353153,368959,354900,356848,354184,355990,357180 queue=21 rtt_ms=77 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
34598 progress name="Summer in Norway.mkv" phase=4 done=55312384 total=69206016 rate=1893251 eta=7 peers=3 rows=transfers
 took_ms=28985 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100360
34847 progress name="Summer in Norway.mkv" phase=4 done=55836672 total=69206016 rate=1904842 eta=7 peers=3 rows=transfers
 took_ms=28985 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100360
35097 progress name="Summer in Norway.mkv" phase=4 done=56360960 total=69206016 rate=1893691 eta=6 peers=3 rows=transfers
 took_ms=28985 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799100360
35097 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=56360960 piece_count=264 pieces_have=215 piece_length=262144 rate_down=1893691 total_down=56672256 eta=6 peers=3 seeders=3 took_ms=28985 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799100360 is_main=1 spark_down=2*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049
35097 rates limit_down_measured=1923751 rate_down=1893691 disk_free=81611571200
35097 pieces group="holidays" name="Summer in Norway.mkv" senders="28311552 carol\x0a17563648 alice\x0a10485760 dave\x0a" rates_down=90*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049 pieces=264 length=262144 have=7*1,0,1,0,5*1,0,8*1,2*0,2*1,0,2*1,0,4*1,0,1,0,10*1,3*0,12*1,0,5*1,0,2*1,0,6*1,0,1,0,5*1,3*0,6*1,0,17*1,0,18*1,2*0,1,0,7*1,2*0,7*1,0,11*1,0,9*1,0,1,0,6*1,0,3*1,0,2*1,0,2*1,0,1,0,8*1,2*0,2*1,0,14*1,0,3*1,0,6*1,0,1,2*0,2*1,0,1,0,1,0,12*1,0,1,0,2*1 copies=264*3 source=2*128,129,3*128,130,0,128,0,3*128,129,128,0,129,130,2*129,3*128,129,2*0,128,130,0,130,129,0,129,128,2*129,0,128,0,129,128,3*130,4*128,129,3*0,3*128,129,128,2*130,2*128,3*129,0,129,130,129,2*128,0,129,128,0,129,3*128,129,128,0,129,0,3*129,2*130,3*0,2*129,4*128,0,3*128,130,128,2*129,2*130,129,130,129,2*128,130,2*128,0,2*130,2*128,2*130,128,2*129,130,2*128,2*129,128,129,130,128,2*0,128,0,2*130,3*128,2*129,2*0,6*128,129,0,2*128,130,2*128,129,128,2*129,130,128,0,2*128,129,130,128,129,128,130,129,0,128,0,3*128,129,130,128,0,2*129,128,0,129,128,0,2*129,0,129,0,129,128,130,3*128,130,129,2*0,128,130,0,130,128,130,128,5*129,128,130,2*129,130,0,3*128,0,130,129,4*128,0,129,2*0,2*128,0,128,0,128,0,130,129,4*128,2*129,128,129,2*128,0,128,0,128,130 arriving=73,197,238,185,239,146,88,49,166 letters=2*98,99,3*97,98,99,97 blocks_done=0,9,6*0,10 blocks_total=9*16 down=90*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049
35097 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:34657" client="p2ptui 0.9.0" rate_down=952595 total_down=28377088 rates_down=91*0,590289,817758,902513,933559,945275,948536,951764,950068,948702,951173,928993,942830,948494,951401,951295,951695,950473,946892,949302,949518,917298,937769,945114,963924,952832,952722,953351,953285,952590 queue=46 rtt_ms=27 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=590356 total_down=17711104 rates_down=91*0,360013,508550,563456,584502,590095,595015,595784,596230,595061,595672,578837,588181,593590,595256,591383,593822,593110,594897,595534,594232,571703,586485,592588,592883,595223,595435,595659,595034,594775 queue=35 rtt_ms=50 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:33881" client="p2ptui 0.9.0" rate_down=357074 total_down=10584064 rates_down=91*0,203012,301780,335321,349325,352557,351211,353665,355593,353530,367768,358236,352617,352798,354634,357215,356196,357046,351919,354213,355926,337929,349795,353153,368959,354900,356848,354184,355990,357180 queue=20 rtt_ms=74 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
35126 rows rows=traffic
 total_down=97323008 until=1799100361 slots=60 slot_s=1 down=19*0,1259520,41242624,8*0,1577829,1877394,1884160,1913192,1902412,1886028,1898676,1915060,1902412,1915061,1815314,1874821,1898676,1900544,1915060,1902412,1886028,1913192,1902412,1915061,1786282,1900117,1887896,1942226,1891630,1898676,1900544,1886028,1913192,218529,61*0
 user="dave" total_down=11499520 until=1799100361 slots=60 slot_s=1 down=19*0,1259520,9*0,274059,356594,345932,358580,360448,345932,358580,3*360448,345932,329548,356712,3*360448,345932,358580,2*360448,331416,356712,345932,373097,347799,358580,360448,345932,358580,41091,61*0
 user="alice" total_down=58380288 until=1799100361 slots=60 slot_s=1 down=20*0,41242624,8*0,492454,587187,589824,604340,591692,2*589824,604340,591692,589824,560791,600605,591692,589824,604340,591692,589824,604340,591692,589824,560791,600605,591692,589824,604340,591692,2*589824,604340,69107,61*0
 user="carol" total_down=27443200 until=1799100361 slots=60 slot_s=1 down=29*0,811316,933613,948404,6*950272,964789,908591,944668,7*950272,964789,894075,942800,950272,979305,939491,948404,3*950272,108331,61*0
 span=1 total_down=97323008 until=1799100390 slots=120 slot_s=30 down=117*0,42502144,54820864,0
 span=1 user="dave" total_down=11499520 until=1799100390 slots=120 slot_s=30 down=117*0,1259520,10240000,0
 span=1 user="alice" total_down=58380288 until=1799100390 slots=120 slot_s=30 down=117*0,41242624,17137664,0
 span=1 user="carol" total_down=27443200 until=1799100390 slots=120 slot_s=30 down=118*0,27443200,0
 span=2 total_down=97323008 until=1799100900 slots=96 slot_s=900 down=95*0,97323008,24*0
 span=2 user="dave" total_down=11499520 until=1799100900 slots=96 slot_s=900 down=95*0,11499520,24*0
 span=2 user="alice" total_down=58380288 until=1799100900 slots=96 slot_s=900 down=95*0,58380288,24*0
 span=2 user="carol" total_down=27443200 until=1799100900 slots=96 slot_s=900 down=95*0,27443200,24*0
 span=3 total_down=97323008 until=1799107200 slots=120 slot_s=21600 down=119*0,97323008
 span=3 user="dave" total_down=11499520 until=1799107200 slots=120 slot_s=21600 down=119*0,11499520
 span=3 user="alice" total_down=58380288 until=1799107200 slots=120 slot_s=21600 down=119*0,58380288
 span=3 user="carol" total_down=27443200 until=1799107200 slots=120 slot_s=21600 down=119*0,27443200
35176 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
35176 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c" rate_down=590533
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4" rate_down=952765
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647" rate_down=356027
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
35347 progress name="Summer in Norway.mkv" phase=4 done=56885248 total=69206016 rate=1901037 eta=6 peers=3 rows=transfers
 took_ms=29985 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100361
35597 progress name="Summer in Norway.mkv" phase=4 done=57147392 total=69206016 rate=1891375 eta=6 peers=3 rows=transfers
 took_ms=29985 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100361
35847 progress name="Summer in Norway.mkv" phase=4 done=57933824 total=69206016 rate=1843762 eta=6 peers=3 rows=transfers
 took_ms=29985 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799100361
35847 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=57933824 piece_count=264 pieces_have=221 piece_length=262144 rate_down=1843762 total_down=58032128 eta=6 peers=3 seeders=3 took_ms=29985 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799100361 is_main=1 spark_down=0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037
35847 rates limit_down_measured=1923751 rate_down=1843762 disk_free=81611571200
35847 pieces group="holidays" name="Summer in Norway.mkv" senders="29097984 carol\x0a18087936 alice\x0a10747904 dave\x0a" rates_down=89*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037 pieces=264 length=262144 have=7*1,0,1,0,5*1,0,8*1,2*0,2*1,0,2*1,0,4*1,0,1,0,11*1,2*0,12*1,0,5*1,0,9*1,0,1,0,5*1,3*0,6*1,0,17*1,0,18*1,2*0,1,0,7*1,0,8*1,0,21*1,0,1,0,6*1,0,3*1,0,2*1,0,2*1,0,10*1,2*0,2*1,0,14*1,0,3*1,0,6*1,0,1,0,3*1,0,1,0,1,0,12*1,0,1,0,2*1 copies=264*3 source=2*128,129,3*128,130,0,128,0,3*128,129,128,0,129,130,2*129,3*128,129,2*0,128,130,0,130,129,0,129,128,2*129,0,128,0,129,128,3*130,4*128,129,130,2*0,3*128,129,128,2*130,2*128,3*129,0,129,130,129,2*128,0,129,128,2*129,3*128,129,128,0,129,0,3*129,2*130,3*0,2*129,4*128,0,3*128,130,128,2*129,2*130,129,130,129,2*128,130,2*128,0,2*130,2*128,2*130,128,2*129,130,2*128,2*129,128,129,130,128,2*0,128,0,2*130,3*128,2*129,0,7*128,129,0,2*128,130,2*128,129,128,2*129,130,4*128,129,130,128,129,128,130,129,0,128,0,3*128,129,130,128,0,2*129,128,0,129,128,0,2*129,0,3*129,128,130,3*128,130,129,2*0,128,130,0,130,128,130,128,5*129,128,130,2*129,130,0,3*128,0,130,129,4*128,0,129,0,3*128,0,128,0,128,0,130,129,4*128,2*129,128,129,2*128,0,128,0,128,130 arriving=31,80,238,185,51,25,88,134,178 letters=99,98,99,97,98,97,98,2*97 blocks_done=2*0,1,2,2*0,3,2*0 blocks_total=9*16 down=89*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037
35847 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:34657" client="p2ptui 0.9.0" rate_down=912480 total_down=29032448 rates_down=90*0,590289,817758,902513,933559,945275,948536,951764,950068,948702,951173,928993,942830,948494,951401,951295,951695,950473,946892,949302,949518,917298,937769,945114,963924,952832,952722,953351,953285,952590,952765 queue=48 rtt_ms=26 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=580889 total_down=18137088 rates_down=90*0,360013,508550,563456,584502,590095,595015,595784,596230,595061,595672,578837,588181,593590,595256,591383,593822,593110,594897,595534,594232,571703,586485,592588,592883,595223,595435,595659,595034,594775,590533 queue=36 rtt_ms=45 pieces=264 is_seed=1 use=91 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:33881" client="p2ptui 0.9.0" rate_down=355860 total_down=10862592 rates_down=90*0,203012,301780,335321,349325,352557,351211,353665,355593,353530,367768,358236,352617,352798,354634,357215,356196,357046,351919,354213,355926,337929,349795,353153,368959,354900,356848,354184,355990,357180,356027 queue=23 rtt_ms=74 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
35904 rows rows=news
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" size=69206016 publisher="alice" time=1799093125 seeders=3 leechers=1 holders="alice\x0acarol\x0adave" holders_off="" piece_count=264 piece_length=262144 state=4 have=57933824 copies=3
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="02652a6bf8f6c7c0590b33ba3f0cacf184011753ffec554f7a157aaea4c178f7" size=22020096 publisher="alice" time=1799089525 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="5d1d346864c3cc6fd83dce6c643b7b5cbba9d090c606d5abc61f1cd9a3e67072" size=12016896 is_directory=1 files=200 publisher="carol" time=1799082325 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
36097 progress name="Summer in Norway.mkv" phase=4 done=58195968 total=69206016 rate=1831356 eta=5 peers=3 rows=transfers
 took_ms=29985 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100361
36127 rows rows=traffic
 total_down=99223552 until=1799100362 slots=60 slot_s=1 down=18*0,1259520,41242624,8*0,1577829,1877394,1884160,1913192,1902412,1886028,1898676,1915060,1902412,1915061,1815314,1874821,1898676,1900544,1915060,1902412,1886028,1913192,1902412,1915061,1786282,1900117,1887896,1942226,1891630,1898676,1900544,1886028,1913192,1902412,216661,61*0
 user="dave" total_down=11859968 until=1799100362 slots=60 slot_s=1 down=18*0,1259520,9*0,274059,356594,345932,358580,360448,345932,358580,3*360448,345932,329548,356712,3*360448,345932,358580,2*360448,331416,356712,345932,373097,347799,358580,360448,345932,358580,360448,41091,61*0
 user="alice" total_down=58970112 until=1799100362 slots=60 slot_s=1 down=19*0,41242624,8*0,492454,587187,589824,604340,591692,2*589824,604340,591692,589824,560791,600605,591692,589824,604340,591692,589824,604340,591692,589824,560791,600605,591692,589824,604340,591692,2*589824,604340,591692,67239,61*0
 user="carol" total_down=28393472 until=1799100362 slots=60 slot_s=1 down=28*0,811316,933613,948404,6*950272,964789,908591,944668,7*950272,964789,894075,942800,950272,979305,939491,948404,4*950272,108331,61*0
 span=1 total_down=99223552 until=1799100390 slots=120 slot_s=30 down=117*0,42502144,56504747,216661
 span=1 user="dave" total_down=11859968 until=1799100390 slots=120 slot_s=30 down=117*0,1259520,10559357,41091
 span=1 user="alice" total_down=58970112 until=1799100390 slots=120 slot_s=30 down=117*0,41242624,17660249,67239
 span=1 user="carol" total_down=28393472 until=1799100390 slots=120 slot_s=30 down=118*0,28285141,108331
 span=2 total_down=99223552 until=1799100900 slots=96 slot_s=900 down=95*0,99223552,24*0
 span=2 user="dave" total_down=11859968 until=1799100900 slots=96 slot_s=900 down=95*0,11859968,24*0
 span=2 user="alice" total_down=58970112 until=1799100900 slots=96 slot_s=900 down=95*0,58970112,24*0
 span=2 user="carol" total_down=28393472 until=1799100900 slots=96 slot_s=900 down=95*0,28393472,24*0
 span=3 total_down=99223552 until=1799107200 slots=120 slot_s=21600 down=119*0,99223552
 span=3 user="dave" total_down=11859968 until=1799107200 slots=120 slot_s=21600 down=119*0,11859968
 span=3 user="alice" total_down=58970112 until=1799107200 slots=120 slot_s=21600 down=119*0,58970112
 span=3 user="carol" total_down=28393472 until=1799107200 slots=120 slot_s=21600 down=119*0,28393472
36176 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
36176 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c" rate_down=563641
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4" rate_down=919960
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647" rate_down=336698
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
36347 progress name="Summer in Norway.mkv" phase=4 done=58458112 total=69206016 rate=1834323 eta=5 peers=3 rows=transfers
 took_ms=30985 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100362
36598 progress name="Summer in Norway.mkv" phase=4 done=58720256 total=69206016 rate=1841553 eta=5 peers=3 rows=transfers
 took_ms=30985 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100362
36598 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=58720256 piece_count=264 pieces_have=224 piece_length=262144 rate_down=1841553 total_down=59408384 eta=5 peers=3 seeders=3 took_ms=30985 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100362 is_main=1 spark_down=229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323
36598 rates limit_down_measured=1923751 rate_down=1841553 disk_free=81611571200
36598 pieces group="holidays" name="Summer in Norway.mkv" senders="29622272 carol\x0a18350080 alice\x0a10747904 dave\x0a" rates_down=88*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323 pieces=264 length=262144 have=7*1,0,1,0,5*1,0,8*1,2*0,2*1,0,2*1,0,4*1,0,1,0,11*1,2*0,12*1,0,5*1,0,9*1,0,1,0,6*1,2*0,6*1,0,17*1,0,18*1,2*0,1,0,7*1,0,8*1,0,21*1,0,12*1,0,2*1,0,2*1,0,10*1,2*0,2*1,0,14*1,0,3*1,0,6*1,0,1,0,3*1,0,1,0,1,0,12*1,0,1,0,2*1 copies=264*3 source=2*128,129,3*128,130,0,128,0,3*128,129,128,0,129,130,2*129,3*128,129,2*0,128,130,0,130,129,0,129,128,2*129,0,128,0,129,128,3*130,4*128,129,130,2*0,3*128,129,128,2*130,2*128,3*129,0,129,130,129,2*128,0,129,128,2*129,3*128,129,128,0,129,0,3*129,2*130,129,2*0,2*129,4*128,0,3*128,130,128,2*129,2*130,129,130,129,2*128,130,2*128,0,2*130,2*128,2*130,128,2*129,130,2*128,2*129,128,129,130,128,2*0,128,0,2*130,3*128,2*129,0,7*128,129,0,2*128,130,2*128,129,128,2*129,130,4*128,129,130,128,129,128,130,129,0,5*128,129,130,2*128,2*129,128,0,129,128,0,2*129,0,3*129,128,130,3*128,130,129,2*0,128,130,0,130,128,130,128,5*129,128,130,2*129,130,0,3*128,0,130,129,4*128,0,129,0,3*128,0,128,0,128,0,130,129,4*128,2*129,128,129,2*128,0,128,0,128,130 arriving=31,80,238,64,51,25,137,134,176,207,135 letters=99,98,99,2*98,4*97,99,98 blocks_done=0,13,15,2*0,14,5*0 blocks_total=11*16 down=88*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323
36598 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:34657" client="p2ptui 0.9.0" rate_down=929733 total_down=29753344 rates_down=89*0,590289,817758,902513,933559,945275,948536,951764,950068,948702,951173,928993,942830,948494,951401,951295,951695,950473,946892,949302,949518,917298,937769,945114,963924,952832,952722,953351,953285,952590,952765,919960 queue=46 rtt_ms=24 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=574299 total_down=18563072 rates_down=89*0,360013,508550,563456,584502,590095,595015,595784,596230,595061,595672,578837,588181,593590,595256,591383,593822,593110,594897,595534,594232,571703,586485,592588,592883,595223,595435,595659,595034,594775,590533,563641 queue=37 rtt_ms=42 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:33881" client="p2ptui 0.9.0" rate_down=338536 total_down=11091968 rates_down=89*0,203012,301780,335321,349325,352557,351211,353665,355593,353530,367768,358236,352617,352798,354634,357215,356196,357046,351919,354213,355926,337929,349795,353153,368959,354900,356848,354184,355990,357180,356027,336698 queue=19 rtt_ms=62 pieces=264 is_seed=1 use=92 buckets="99999999999999999999999999999999"
36847 progress name="Summer in Norway.mkv" phase=4 done=59506688 total=69206016 rate=1853276 eta=5 peers=3 rows=transfers
 took_ms=30985 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799100362
37097 progress name="Summer in Norway.mkv" phase=4 done=59768832 total=69206016 rate=1868404 eta=5 peers=3 rows=transfers
 took_ms=30985 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100362
37126 rows rows=traffic
 total_down=101025792 until=1799100363 slots=60 slot_s=1 down=17*0,1259520,41242624,8*0,1577829,1877394,1884160,1913192,1902412,1886028,1898676,1915060,1902412,1915061,1815314,1874821,1898676,1900544,1915060,1902412,1886028,1913192,1902412,1915061,1786282,1900117,1887896,1942226,1891630,1898676,1900544,1886028,1913192,1902412,1813447,205454,61*0
 user="dave" total_down=12187648 until=1799100363 slots=60 slot_s=1 down=17*0,1259520,9*0,274059,356594,345932,358580,360448,345932,358580,3*360448,345932,329548,356712,3*360448,345932,358580,2*360448,331416,356712,345932,373097,347799,358580,360448,345932,358580,360448,331416,37355,61*0
 user="alice" total_down=59527168 until=1799100363 slots=60 slot_s=1 down=18*0,41242624,8*0,492454,587187,589824,604340,591692,2*589824,604340,591692,589824,560791,600605,591692,589824,604340,591692,589824,604340,591692,589824,560791,600605,591692,589824,604340,591692,2*589824,604340,591692,560791,63504,61*0
 user="carol" total_down=29310976 until=1799100363 slots=60 slot_s=1 down=27*0,811316,933613,948404,6*950272,964789,908591,944668,7*950272,964789,894075,942800,950272,979305,939491,948404,4*950272,921240,104595,61*0
 span=1 total_down=101025792 until=1799100390 slots=120 slot_s=30 down=117*0,42502144,56504747,2018901
 span=1 user="dave" total_down=12187648 until=1799100390 slots=120 slot_s=30 down=117*0,1259520,10559357,368771
 span=1 user="alice" total_down=59527168 until=1799100390 slots=120 slot_s=30 down=117*0,41242624,17660249,624295
 span=1 user="carol" total_down=29310976 until=1799100390 slots=120 slot_s=30 down=118*0,28285141,1025835
 span=2 total_down=101025792 until=1799100900 slots=96 slot_s=900 down=95*0,101025792,24*0
 span=2 user="dave" total_down=12187648 until=1799100900 slots=96 slot_s=900 down=95*0,12187648,24*0
 span=2 user="alice" total_down=59527168 until=1799100900 slots=96 slot_s=900 down=95*0,59527168,24*0
 span=2 user="carol" total_down=29310976 until=1799100900 slots=96 slot_s=900 down=95*0,29310976,24*0
 span=3 total_down=101025792 until=1799107200 slots=120 slot_s=21600 down=119*0,101025792
 span=3 user="dave" total_down=12187648 until=1799107200 slots=120 slot_s=21600 down=119*0,12187648
 span=3 user="alice" total_down=59527168 until=1799107200 slots=120 slot_s=21600 down=119*0,59527168
 span=3 user="carol" total_down=29310976 until=1799107200 slots=120 slot_s=21600 down=119*0,29310976
37176 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
37176 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c" rate_down=582566
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4" rate_down=940656
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647" rate_down=344928
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
37348 progress name="Summer in Norway.mkv" phase=4 done=60555264 total=69206016 rate=1887655 eta=4 peers=3 rows=transfers
 took_ms=31985 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799100363
37348 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=60555264 piece_count=264 pieces_have=231 piece_length=262144 rate_down=1887655 total_down=60866560 eta=4 peers=3 seeders=3 took_ms=31985 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799100363 is_main=1 spark_down=1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655
37348 rates limit_down_measured=1923751 rate_down=1887655 disk_free=81611571200
37348 pieces group="holidays" name="Summer in Norway.mkv" senders="30408704 carol\x0a18874368 alice\x0a11272192 dave\x0a" rates_down=87*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655 pieces=264 length=262144 have=7*1,0,1,0,5*1,0,8*1,0,3*1,0,7*1,0,1,0,11*1,0,13*1,0,5*1,0,11*1,0,6*1,2*0,6*1,0,17*1,0,19*1,0,9*1,0,8*1,0,21*1,0,12*1,0,2*1,0,2*1,0,10*1,2*0,2*1,0,14*1,0,3*1,0,6*1,0,5*1,0,1,0,1,0,12*1,0,1,0,2*1 copies=264*3 source=2*128,129,3*128,130,0,128,0,3*128,129,128,0,129,130,2*129,3*128,129,0,2*128,130,0,130,129,130,129,128,2*129,0,128,0,129,128,3*130,4*128,129,130,0,129,3*128,129,128,2*130,2*128,3*129,0,129,130,129,2*128,0,129,128,2*129,3*128,129,128,2*129,0,3*129,2*130,129,2*0,2*129,4*128,0,3*128,130,128,2*129,2*130,129,130,129,2*128,130,2*128,0,2*130,2*128,2*130,128,2*129,130,2*128,2*129,128,129,130,2*128,0,2*128,2*130,3*128,2*129,0,7*128,129,0,2*128,130,2*128,129,128,2*129,130,4*128,129,130,128,129,128,130,129,0,5*128,129,130,2*128,2*129,128,0,129,128,0,2*129,0,3*129,128,130,3*128,130,129,2*0,128,130,0,130,128,130,128,5*129,128,130,2*129,130,0,3*128,0,130,129,4*128,0,129,130,3*128,0,128,0,128,0,130,129,4*128,2*129,128,129,2*128,0,128,0,128,130 arriving=154,207,135,64,9,28,70,242,176,246 letters=97,99,2*98,2*97,98,2*97,99 blocks_done=3*0,9,4*0,10,0 blocks_total=10*16 down=87*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655
37348 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:34657" client="p2ptui 0.9.0" rate_down=941980 total_down=30474240 rates_down=88*0,590289,817758,902513,933559,945275,948536,951764,950068,948702,951173,928993,942830,948494,951401,951295,951695,950473,946892,949302,949518,917298,937769,945114,963924,952832,952722,953351,953285,952590,952765,919960,940656 queue=58 rtt_ms=26 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=584900 total_down=19021824 rates_down=88*0,360013,508550,563456,584502,590095,595015,595784,596230,595061,595672,578837,588181,593590,595256,591383,593822,593110,594897,595534,594232,571703,586485,592588,592883,595223,595435,595659,595034,594775,590533,563641,582566 queue=36 rtt_ms=37 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:33881" client="p2ptui 0.9.0" rate_down=348464 total_down=11370496 rates_down=88*0,203012,301780,335321,349325,352557,351211,353665,355593,353530,367768,358236,352617,352798,354634,357215,356196,357046,351919,354213,355926,337929,349795,353153,368959,354900,356848,354184,355990,357180,356027,336698,344928 queue=22 rtt_ms=60 pieces=264 is_seed=1 use=92 buckets="99999999999999999999999999999999"
37598 progress name="Summer in Norway.mkv" phase=4 done=61079552 total=69206016 rate=1889670 eta=4 peers=3 rows=transfers
 took_ms=31985 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100363
37848 progress name="Summer in Norway.mkv" phase=4 done=61341696 total=69206016 rate=1897227 eta=4 peers=3 rows=transfers
 took_ms=31985 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100363
38098 progress name="Summer in Norway.mkv" phase=4 done=62128128 total=69206016 rate=1894973 eta=3 peers=3 rows=transfers
 took_ms=31985 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799100363
38098 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=62128128 piece_count=264 pieces_have=237 piece_length=262144 rate_down=1894973 total_down=62275584 eta=3 peers=3 seeders=3 took_ms=31985 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799100363 is_main=1 spark_down=1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655
38098 rates limit_down_measured=1923751 rate_down=1894973 disk_free=81611571200
38098 pieces group="holidays" name="Summer in Norway.mkv" senders="31195136 carol\x0a19398656 alice\x0a11534336 dave\x0a" rates_down=87*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655 pieces=264 length=262144 have=7*1,0,1,0,5*1,0,8*1,0,11*1,0,1,0,11*1,0,19*1,0,11*1,0,6*1,2*0,6*1,0,17*1,0,29*1,0,8*1,0,34*1,0,2*1,0,2*1,0,10*1,0,3*1,0,14*1,0,3*1,0,6*1,0,7*1,0,1,0,12*1,0,1,0,2*1 copies=264*3 source=2*128,129,3*128,130,0,128,0,3*128,129,128,0,129,130,2*129,3*128,129,0,2*128,130,128,130,129,130,129,128,2*129,0,128,0,129,128,3*130,4*128,129,130,0,129,3*128,129,128,2*130,2*128,5*129,130,129,2*128,0,129,128,2*129,3*128,129,128,2*129,0,3*129,2*130,129,2*0,2*129,4*128,0,3*128,130,128,2*129,2*130,129,130,129,2*128,130,2*128,0,2*130,2*128,2*130,128,2*129,130,2*128,2*129,128,129,130,2*128,129,2*128,2*130,3*128,2*129,0,7*128,129,0,2*128,130,2*128,129,128,2*129,130,4*128,129,130,128,129,128,130,129,6*128,129,130,2*128,2*129,128,0,129,128,0,2*129,0,3*129,128,130,3*128,130,129,0,130,128,130,0,130,128,130,128,5*129,128,130,2*129,130,0,3*128,0,130,129,4*128,0,129,130,5*128,0,128,0,130,129,4*128,2*129,128,129,2*128,0,128,0,128,130 arriving=154,36,90,246,9,89,70,38,225 letters=97,2*98,99,2*97,98,99,97 blocks_done=4*0,5,0,4,2*0 blocks_total=9*16 down=87*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655
38098 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:34657" client="p2ptui 0.9.0" rate_down=947597 total_down=31178752 rates_down=88*0,590289,817758,902513,933559,945275,948536,951764,950068,948702,951173,928993,942830,948494,951401,951295,951695,950473,946892,949302,949518,917298,937769,945114,963924,952832,952722,953351,953285,952590,952765,919960,940656 queue=57 rtt_ms=27 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=590147 total_down=19464192 rates_down=88*0,360013,508550,563456,584502,590095,595015,595784,596230,595061,595672,578837,588181,593590,595256,591383,593822,593110,594897,595534,594232,571703,586485,592588,592883,595223,595435,595659,595034,594775,590533,563641,582566 queue=36 rtt_ms=37 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:33881" client="p2ptui 0.9.0" rate_down=348837 total_down=11632640 rates_down=88*0,203012,301780,335321,349325,352557,351211,353665,355593,353530,367768,358236,352617,352798,354634,357215,356196,357046,351919,354213,355926,337929,349795,353153,368959,354900,356848,354184,355990,357180,356027,336698,344928 queue=21 rtt_ms=57 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
38126 rows rows=traffic
 total_down=102942720 until=1799100364 slots=60 slot_s=1 down=16*0,1259520,41242624,8*0,1577829,1877394,1884160,1913192,1902412,1886028,1898676,1915060,1902412,1915061,1815314,1874821,1898676,1900544,1915060,1902412,1886028,1913192,1902412,1915061,1786282,1900117,1887896,1942226,1891630,1898676,1900544,1886028,1913192,1902412,1813447,1903853,218529,61*0
 user="dave" total_down=12548096 until=1799100364 slots=60 slot_s=1 down=16*0,1259520,9*0,274059,356594,345932,358580,360448,345932,358580,3*360448,345932,329548,356712,3*360448,345932,358580,2*360448,331416,356712,345932,373097,347799,358580,360448,345932,358580,360448,331416,356712,41091,61*0
 user="alice" total_down=60133376 until=1799100364 slots=60 slot_s=1 down=17*0,41242624,8*0,492454,587187,589824,604340,591692,2*589824,604340,591692,589824,560791,600605,591692,589824,604340,591692,589824,604340,591692,589824,560791,600605,591692,589824,604340,591692,2*589824,604340,591692,560791,600605,69107,61*0
 user="carol" total_down=30261248 until=1799100364 slots=60 slot_s=1 down=26*0,811316,933613,948404,6*950272,964789,908591,944668,7*950272,964789,894075,942800,950272,979305,939491,948404,4*950272,921240,946536,108331,61*0
 span=1 total_down=102942720 until=1799100390 slots=120 slot_s=30 down=117*0,42502144,56504747,3935829
 span=1 user="dave" total_down=12548096 until=1799100390 slots=120 slot_s=30 down=117*0,1259520,10559357,729219
 span=1 user="alice" total_down=60133376 until=1799100390 slots=120 slot_s=30 down=117*0,41242624,17660249,1230503
 span=1 user="carol" total_down=30261248 until=1799100390 slots=120 slot_s=30 down=118*0,28285141,1976107
 span=2 total_down=102942720 until=1799100900 slots=96 slot_s=900 down=95*0,102942720,24*0
 span=2 user="dave" total_down=12548096 until=1799100900 slots=96 slot_s=900 down=95*0,12548096,24*0
 span=2 user="alice" total_down=60133376 until=1799100900 slots=96 slot_s=900 down=95*0,60133376,24*0
 span=2 user="carol" total_down=30261248 until=1799100900 slots=96 slot_s=900 down=95*0,30261248,24*0
 span=3 total_down=102942720 until=1799107200 slots=120 slot_s=21600 down=119*0,102942720
 span=3 user="dave" total_down=12548096 until=1799107200 slots=120 slot_s=21600 down=119*0,12548096
 span=3 user="alice" total_down=60133376 until=1799107200 slots=120 slot_s=21600 down=119*0,60133376
 span=3 user="carol" total_down=30261248 until=1799107200 slots=120 slot_s=21600 down=119*0,30261248
38176 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
38176 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c" rate_down=590532
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4" rate_down=948098
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647" rate_down=347893
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
38348 progress name="Summer in Norway.mkv" phase=4 done=62390272 total=69206016 rate=1886523 eta=3 peers=3 rows=transfers
 took_ms=32985 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100364
38598 progress name="Summer in Norway.mkv" phase=4 done=62914560 total=69206016 rate=1895105 eta=3 peers=3 rows=transfers
 took_ms=32985 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100364
38849 progress name="Summer in Norway.mkv" phase=4 done=63700992 total=69206016 rate=1898962 eta=2 peers=3 rows=transfers
 took_ms=32985 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799100364
38849 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=63700992 piece_count=264 pieces_have=243 piece_length=262144 rate_down=1898962 total_down=63717376 eta=2 peers=3 seeders=3 took_ms=32985 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799100364 is_main=1 spark_down=1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523
38849 rates limit_down_measured=1923751 rate_down=1898962 disk_free=81611571200
38849 pieces group="holidays" name="Summer in Norway.mkv" senders="31981568 carol\x0a19922944 alice\x0a11796480 dave\x0a" rates_down=86*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523 pieces=264 length=262144 have=7*1,0,7*1,0,8*1,0,11*1,0,1,0,11*1,0,31*1,0,14*1,0,17*1,0,29*1,0,43*1,0,2*1,0,2*1,0,10*1,0,3*1,0,14*1,0,3*1,0,6*1,0,7*1,0,14*1,0,1,0,2*1 copies=264*3 source=2*128,129,3*128,130,0,5*128,129,128,0,129,130,2*129,3*128,129,0,2*128,130,128,130,129,130,129,128,2*129,0,128,0,129,128,3*130,4*128,129,130,0,129,3*128,129,128,2*130,2*128,5*129,130,129,2*128,2*129,128,2*129,3*128,129,128,2*129,0,3*129,2*130,129,128,3*129,4*128,0,3*128,130,128,2*129,2*130,129,130,129,2*128,130,2*128,0,2*130,2*128,2*130,128,2*129,130,2*128,2*129,128,129,130,2*128,129,2*128,2*130,3*128,2*129,0,7*128,129,3*128,130,2*128,129,128,2*129,130,4*128,129,130,128,129,128,130,129,6*128,129,130,2*128,2*129,128,0,129,128,0,2*129,0,3*129,128,130,3*128,130,129,0,130,128,130,0,130,128,130,128,5*129,128,130,2*129,130,0,3*128,0,130,129,4*128,0,129,130,5*128,0,128,2*130,129,4*128,2*129,128,129,2*128,0,128,0,128,130 arriving=192,36,195,206,225,97,82,38,189 letters=97,98,99,98,2*97,98,99,97 blocks_done=4*0,1,4*0 blocks_total=9*16 down=86*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523
38849 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:34657" client="p2ptui 0.9.0" rate_down=949679 total_down=31899648 rates_down=87*0,590289,817758,902513,933559,945275,948536,951764,950068,948702,951173,928993,942830,948494,951401,951295,951695,950473,946892,949302,949518,917298,937769,945114,963924,952832,952722,953351,953285,952590,952765,919960,940656,948098 queue=55 rtt_ms=28 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=607781 total_down=19922944 rates_down=87*0,360013,508550,563456,584502,590095,595015,595784,596230,595061,595672,578837,588181,593590,595256,591383,593822,593110,594897,595534,594232,571703,586485,592588,592883,595223,595435,595659,595034,594775,590533,563641,582566,590532 queue=35 rtt_ms=38 pieces=264 is_seed=1 use=93 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:33881" client="p2ptui 0.9.0" rate_down=352306 total_down=11894784 rates_down=87*0,203012,301780,335321,349325,352557,351211,353665,355593,353530,367768,358236,352617,352798,354634,357215,356196,357046,351919,354213,355926,337929,349795,353153,368959,354900,356848,354184,355990,357180,356027,336698,344928,347893 queue=20 rtt_ms=57 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
39098 progress name="Summer in Norway.mkv" phase=4 done=63700992 total=69206016 rate=1896601 eta=2 peers=3 rows=transfers
 took_ms=32985 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799100364
39126 rows rows=traffic
 total_down=104843264 until=1799100365 slots=60 slot_s=1 down=15*0,1259520,41242624,8*0,1577829,1877394,1884160,1913192,1902412,1886028,1898676,1915060,1902412,1915061,1815314,1874821,1898676,1900544,1915060,1902412,1886028,1913192,1902412,1915061,1786282,1900117,1887896,1942226,1891630,1898676,1900544,1886028,1913192,1902412,1813447,1903853,1902412,216661,61*0
 user="dave" total_down=12908544 until=1799100365 slots=60 slot_s=1 down=15*0,1259520,9*0,274059,356594,345932,358580,360448,345932,358580,3*360448,345932,329548,356712,3*360448,345932,358580,2*360448,331416,356712,345932,373097,347799,358580,360448,345932,358580,360448,331416,356712,360448,41091,61*0
 user="alice" total_down=60723200 until=1799100365 slots=60 slot_s=1 down=16*0,41242624,8*0,492454,587187,589824,604340,591692,2*589824,604340,591692,589824,560791,600605,591692,589824,604340,591692,589824,604340,591692,589824,560791,600605,591692,589824,604340,591692,2*589824,604340,591692,560791,600605,591692,67239,61*0
 user="carol" total_down=31211520 until=1799100365 slots=60 slot_s=1 down=25*0,811316,933613,948404,6*950272,964789,908591,944668,7*950272,964789,894075,942800,950272,979305,939491,948404,4*950272,921240,946536,950272,108331,61*0
 span=1 total_down=104843264 until=1799100390 slots=120 slot_s=30 down=117*0,42502144,56504747,5836373
 span=1 user="dave" total_down=12908544 until=1799100390 slots=120 slot_s=30 down=117*0,1259520,10559357,1089667
 span=1 user="alice" total_down=60723200 until=1799100390 slots=120 slot_s=30 down=117*0,41242624,17660249,1820327
 span=1 user="carol" total_down=31211520 until=1799100390 slots=120 slot_s=30 down=118*0,28285141,2926379
 span=2 total_down=104843264 until=1799100900 slots=96 slot_s=900 down=95*0,104843264,24*0
 span=2 user="dave" total_down=12908544 until=1799100900 slots=96 slot_s=900 down=95*0,12908544,24*0
 span=2 user="alice" total_down=60723200 until=1799100900 slots=96 slot_s=900 down=95*0,60723200,24*0
 span=2 user="carol" total_down=31211520 until=1799100900 slots=96 slot_s=900 down=95*0,31211520,24*0
 span=3 total_down=104843264 until=1799107200 slots=120 slot_s=21600 down=119*0,104843264
 span=3 user="dave" total_down=12908544 until=1799107200 slots=120 slot_s=21600 down=119*0,12908544
 span=3 user="alice" total_down=60723200 until=1799107200 slots=120 slot_s=21600 down=119*0,60723200
 span=3 user="carol" total_down=31211520 until=1799107200 slots=120 slot_s=21600 down=119*0,31211520
39176 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
39176 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c" rate_down=592482
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4" rate_down=951357
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647" rate_down=353506
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
39348 progress name="Summer in Norway.mkv" phase=4 done=64225280 total=69206016 rate=1893949 eta=2 peers=3 rows=transfers
 took_ms=33985 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100365
39598 progress name="Summer in Norway.mkv" phase=4 done=64749568 total=69206016 rate=1899277 eta=2 peers=3 rows=transfers
 took_ms=33985 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799100365
39598 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=64749568 piece_count=264 pieces_have=247 piece_length=262144 rate_down=1899277 total_down=65126400 eta=2 peers=3 seeders=3 took_ms=33985 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799100365 is_main=1 spark_down=1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949
39598 rates limit_down_measured=1923751 rate_down=1899277 disk_free=81611571200
39598 pieces group="holidays" name="Summer in Norway.mkv" senders="32505856 carol\x0a20185088 alice\x0a12058624 dave\x0a" rates_down=85*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949 pieces=264 length=262144 have=7*1,0,7*1,0,8*1,0,25*1,0,31*1,0,14*1,0,17*1,0,29*1,0,46*1,0,2*1,0,10*1,0,3*1,0,18*1,0,6*1,0,7*1,0,14*1,0,1,0,2*1 copies=264*3 source=2*128,129,3*128,130,0,5*128,129,128,0,129,130,2*129,3*128,129,0,2*128,130,128,130,129,130,129,128,3*129,128,130,129,128,3*130,4*128,129,130,0,129,3*128,129,128,2*130,2*128,5*129,130,129,2*128,2*129,128,2*129,3*128,129,128,2*129,0,3*129,2*130,129,128,3*129,4*128,0,3*128,130,128,2*129,2*130,129,130,129,2*128,130,2*128,0,2*130,2*128,2*130,128,2*129,130,2*128,2*129,128,129,130,2*128,129,2*128,2*130,3*128,2*129,0,7*128,129,3*128,130,2*128,129,128,2*129,130,4*128,129,130,128,129,128,130,129,6*128,129,130,2*128,2*129,2*128,129,128,0,2*129,0,3*129,128,130,3*128,130,129,0,130,128,130,0,130,128,130,128,5*129,128,130,2*129,130,4*128,0,130,129,4*128,0,129,130,5*128,0,128,2*130,129,4*128,2*129,128,129,2*128,0,128,0,128,130 arriving=192,261,195,206,15,97,82,115,145 letters=2*97,99,98,2*97,98,99,98 blocks_done=12,0,1,3*0,10,2*0 blocks_total=9*16 down=85*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949
39598 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:34657" client="p2ptui 0.9.0" rate_down=949258 total_down=32604160 rates_down=86*0,590289,817758,902513,933559,945275,948536,951764,950068,948702,951173,928993,942830,948494,951401,951295,951695,950473,946892,949302,949518,917298,937769,945114,963924,952832,952722,953351,953285,952590,952765,919960,940656,948098,951357 queue=40 rtt_ms=27 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=594752 total_down=20348928 rates_down=86*0,360013,508550,563456,584502,590095,595015,595784,596230,595061,595672,578837,588181,593590,595256,591383,593822,593110,594897,595534,594232,571703,586485,592588,592883,595223,595435,595659,595034,594775,590533,563641,582566,590532,592482 queue=26 rtt_ms=38 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:33881" client="p2ptui 0.9.0" rate_down=355169 total_down=12173312 rates_down=86*0,203012,301780,335321,349325,352557,351211,353665,355593,353530,367768,358236,352617,352798,354634,357215,356196,357046,351919,354213,355926,337929,349795,353153,368959,354900,356848,354184,355990,357180,356027,336698,344928,347893,353506 queue=18 rtt_ms=59 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
39848 progress name="Summer in Norway.mkv" phase=4 done=65273856 total=69206016 rate=1894646 eta=2 peers=3 rows=transfers
 took_ms=33985 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100365
40098 progress name="Summer in Norway.mkv" phase=4 done=65536000 total=69206016 rate=1888626 eta=1 peers=3 rows=transfers
 took_ms=33985 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100365
40127 rows rows=traffic
 total_down=106727424 until=1799100366 slots=60 slot_s=1 down=14*0,1259520,41242624,8*0,1577829,1877394,1884160,1913192,1902412,1886028,1898676,1915060,1902412,1915061,1815314,1874821,1898676,1900544,1915060,1902412,1886028,1913192,1902412,1915061,1786282,1900117,1887896,1942226,1891630,1898676,1900544,1886028,1913192,1902412,1813447,1903853,1902412,1886028,214793,61*0
 user="dave" total_down=13252608 until=1799100366 slots=60 slot_s=1 down=14*0,1259520,9*0,274059,356594,345932,358580,360448,345932,358580,3*360448,345932,329548,356712,3*360448,345932,358580,2*360448,331416,356712,345932,373097,347799,358580,360448,345932,358580,360448,331416,356712,360448,345932,39223,61*0
 user="alice" total_down=61313024 until=1799100366 slots=60 slot_s=1 down=15*0,41242624,8*0,492454,587187,589824,604340,591692,2*589824,604340,591692,589824,560791,600605,591692,589824,604340,591692,589824,604340,591692,589824,560791,600605,591692,589824,604340,591692,2*589824,604340,591692,560791,600605,591692,589824,67239,61*0
 user="carol" total_down=32161792 until=1799100366 slots=60 slot_s=1 down=24*0,811316,933613,948404,6*950272,964789,908591,944668,7*950272,964789,894075,942800,950272,979305,939491,948404,4*950272,921240,946536,2*950272,108331,61*0
 span=1 total_down=106727424 until=1799100390 slots=120 slot_s=30 down=117*0,42502144,56504747,7720533
 span=1 user="dave" total_down=13252608 until=1799100390 slots=120 slot_s=30 down=117*0,1259520,10559357,1433731
 span=1 user="alice" total_down=61313024 until=1799100390 slots=120 slot_s=30 down=117*0,41242624,17660249,2410151
 span=1 user="carol" total_down=32161792 until=1799100390 slots=120 slot_s=30 down=118*0,28285141,3876651
 span=2 total_down=106727424 until=1799100900 slots=96 slot_s=900 down=95*0,106727424,24*0
 span=2 user="dave" total_down=13252608 until=1799100900 slots=96 slot_s=900 down=95*0,13252608,24*0
 span=2 user="alice" total_down=61313024 until=1799100900 slots=96 slot_s=900 down=95*0,61313024,24*0
 span=2 user="carol" total_down=32161792 until=1799100900 slots=96 slot_s=900 down=95*0,32161792,24*0
 span=3 total_down=106727424 until=1799107200 slots=120 slot_s=21600 down=119*0,106727424
 span=3 user="dave" total_down=13252608 until=1799107200 slots=120 slot_s=21600 down=119*0,13252608
 span=3 user="alice" total_down=61313024 until=1799107200 slots=120 slot_s=21600 down=119*0,61313024
 span=3 user="carol" total_down=32161792 until=1799107200 slots=120 slot_s=21600 down=119*0,32161792
40179 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
40179 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c" rate_down=594338
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4" rate_down=951870
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647" rate_down=355657
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
40348 progress name="Summer in Norway.mkv" phase=4 done=66322432 total=69206016 rate=1903353 eta=1 peers=3 rows=transfers
 took_ms=34986 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799100366
40348 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=66322432 piece_count=264 pieces_have=253 piece_length=262144 rate_down=1903353 total_down=66568192 eta=1 peers=3 seeders=3 took_ms=34986 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799100366 is_main=1 spark_down=1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353
40348 rates limit_down_measured=1923751 rate_down=1903353 disk_free=82108755968
40348 pieces group="holidays" name="Summer in Norway.mkv" senders="33292288 carol\x0a20709376 alice\x0a12320768 dave\x0a" rates_down=84*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353 pieces=264 length=262144 have=7*1,0,16*1,0,25*1,0,64*1,0,29*1,0,64*1,0,18*1,0,6*1,0,7*1,0,14*1,0,1,0,2*1 copies=264*3 source=2*128,129,3*128,130,0,5*128,129,2*128,129,130,2*129,3*128,129,0,2*128,130,128,130,129,130,129,128,3*129,128,130,129,128,3*130,4*128,129,130,0,129,3*128,129,128,2*130,2*128,5*129,130,129,2*128,2*129,128,2*129,3*128,129,128,6*129,2*130,129,128,3*129,8*128,130,128,2*129,2*130,129,130,129,2*128,130,2*128,0,2*130,2*128,2*130,128,2*129,130,2*128,2*129,128,129,130,2*128,129,2*128,2*130,3*128,2*129,0,7*128,129,3*128,130,2*128,129,128,2*129,130,4*128,129,130,128,129,128,130,129,6*128,129,130,2*128,2*129,2*128,129,2*128,2*129,130,3*129,128,130,3*128,130,2*129,130,128,130,0,130,128,130,128,5*129,128,130,2*129,130,4*128,0,130,129,4*128,0,129,130,5*128,0,128,2*130,129,4*128,2*129,128,129,2*128,0,128,0,128,130 arriving=145,261,115,7,210,244 letters=98,97,99,97,98,97 blocks_done=6,8,1,3*0 blocks_total=6*16 down=84*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353
40348 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:34657" client="p2ptui 0.9.0" rate_down=952522 total_down=33325056 rates_down=85*0,590289,817758,902513,933559,945275,948536,951764,950068,948702,951173,928993,942830,948494,951401,951295,951695,950473,946892,949302,949518,917298,937769,945114,963924,952832,952722,953351,953285,952590,952765,919960,940656,948098,951357,951870 queue=28 rtt_ms=27 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=594526 total_down=20807680 rates_down=85*0,360013,508550,563456,584502,590095,595015,595784,596230,595061,595672,578837,588181,593590,595256,591383,593822,593110,594897,595534,594232,571703,586485,592588,592883,595223,595435,595659,595034,594775,590533,563641,582566,590532,592482,594338 queue=18 rtt_ms=38 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:33881" client="p2ptui 0.9.0" rate_down=355763 total_down=12435456 rates_down=85*0,203012,301780,335321,349325,352557,351211,353665,355593,353530,367768,358236,352617,352798,354634,357215,356196,357046,351919,354213,355926,337929,349795,353153,368959,354900,356848,354184,355990,357180,356027,336698,344928,347893,353506,355657 queue=13 rtt_ms=74 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
40598 progress name="Summer in Norway.mkv" phase=4 done=66846720 total=69206016 rate=1902729 eta=1 peers=3 rows=transfers
 took_ms=34986 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100366
40848 progress name="Summer in Norway.mkv" phase=4 done=67108864 total=69206016 rate=1906802 eta=1 peers=3 rows=transfers
 took_ms=34986 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100366
40905 rows rows=news
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" size=69206016 publisher="alice" time=1799093125 seeders=3 leechers=1 holders="alice\x0acarol\x0adave" holders_off="" piece_count=264 piece_length=262144 state=4 have=67108864 copies=3
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="02652a6bf8f6c7c0590b33ba3f0cacf184011753ffec554f7a157aaea4c178f7" size=22020096 publisher="alice" time=1799089525 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="5d1d346864c3cc6fd83dce6c643b7b5cbba9d090c606d5abc61f1cd9a3e67072" size=12016896 is_directory=1 files=200 publisher="carol" time=1799082325 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
41098 progress name="Summer in Norway.mkv" phase=4 done=67895296 total=69206016 rate=1909690 peers=3 rows=transfers
 took_ms=34986 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799100366
41098 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=67895296 piece_count=264 pieces_have=259 piece_length=262144 rate_down=1909690 total_down=67993600 peers=3 seeders=3 took_ms=34986 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799100366 is_main=1 spark_down=1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353
41098 rates limit_down_measured=1923751 rate_down=1909690 disk_free=82108755968
41098 pieces group="holidays" name="Summer in Norway.mkv" senders="34078720 carol\x0a21233664 alice\x0a12582912 dave\x0a" rates_down=84*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353 pieces=264 length=262144 have=24*1,0,25*1,0,178*1,0,6*1,0,22*1,0,4*1 copies=264*3 source=2*128,129,3*128,130,6*128,129,2*128,129,130,2*129,3*128,129,0,2*128,130,128,130,129,130,129,128,3*129,128,130,129,128,3*130,4*128,129,130,0,129,3*128,129,128,2*130,2*128,5*129,130,129,2*128,2*129,128,2*129,3*128,129,128,6*129,2*130,129,128,3*129,8*128,130,128,2*129,2*130,129,130,129,2*128,130,2*128,3*130,2*128,2*130,128,2*129,130,2*128,2*129,128,129,130,2*128,129,2*128,2*130,3*128,3*129,7*128,129,3*128,130,2*128,129,128,2*129,130,4*128,129,130,128,129,128,130,129,6*128,129,130,2*128,2*129,2*128,129,2*128,2*129,130,3*129,128,130,3*128,130,2*129,130,128,130,129,130,128,130,128,5*129,128,130,2*129,130,4*128,0,130,129,4*128,0,129,130,7*128,2*130,129,4*128,2*129,128,129,2*128,0,3*128,130 arriving=50,236,24,259 letters=98,99,2*97 blocks_done=1,2,0,3 blocks_total=4*16 down=84*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353
41098 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:34657" client="p2ptui 0.9.0" rate_down=952573 total_down=34029568 rates_down=85*0,590289,817758,902513,933559,945275,948536,951764,950068,948702,951173,928993,942830,948494,951401,951295,951695,950473,946892,949302,949518,917298,937769,945114,963924,952832,952722,953351,953285,952590,952765,919960,940656,948098,951357,951870 queue=18 rtt_ms=29 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=594678 total_down=21250048 rates_down=85*0,360013,508550,563456,584502,590095,595015,595784,596230,595061,595672,578837,588181,593590,595256,591383,593822,593110,594897,595534,594232,571703,586485,592588,592883,595223,595435,595659,595034,594775,590533,563641,582566,590532,592482,594338 queue=10 rtt_ms=39 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:33881" client="p2ptui 0.9.0" rate_down=368745 total_down=12713984 rates_down=85*0,203012,301780,335321,349325,352557,351211,353665,355593,353530,367768,358236,352617,352798,354634,357215,356196,357046,351919,354213,355926,337929,349795,353153,368959,354900,356848,354184,355990,357180,356027,336698,344928,347893,353506,355657 queue=10 rtt_ms=84 pieces=264 is_seed=1 use=100 buckets="99999999999999999999999999999999"
41127 rows rows=traffic
 total_down=108644352 until=1799100367 slots=60 slot_s=1 down=13*0,1259520,41242624,8*0,1577829,1877394,1884160,1913192,1902412,1886028,1898676,1915060,1902412,1915061,1815314,1874821,1898676,1900544,1915060,1902412,1886028,1913192,1902412,1915061,1786282,1900117,1887896,1942226,1891630,1898676,1900544,1886028,1913192,1902412,1813447,1903853,1902412,1886028,1911495,220226,61*0
 user="dave" total_down=13613056 until=1799100367 slots=60 slot_s=1 down=13*0,1259520,9*0,274059,356594,345932,358580,360448,345932,358580,3*360448,345932,329548,356712,3*360448,345932,358580,2*360448,331416,356712,345932,373097,347799,358580,360448,345932,358580,360448,331416,356712,360448,345932,358261,41410,61*0
 user="alice" total_down=61919232 until=1799100367 slots=60 slot_s=1 down=14*0,41242624,8*0,492454,587187,589824,604340,591692,2*589824,604340,591692,589824,560791,600605,591692,589824,604340,591692,589824,604340,591692,589824,560791,600605,591692,589824,604340,591692,2*589824,604340,591692,560791,600605,591692,589824,603803,69644,61*0
 user="carol" total_down=33112064 until=1799100367 slots=60 slot_s=1 down=23*0,811316,933613,948404,6*950272,964789,908591,944668,7*950272,964789,894075,942800,950272,979305,939491,948404,4*950272,921240,946536,2*950272,949431,109172,61*0
 span=1 total_down=108644352 until=1799100390 slots=120 slot_s=30 down=117*0,42502144,56504747,9637461
 span=1 user="dave" total_down=13613056 until=1799100390 slots=120 slot_s=30 down=117*0,1259520,10559357,1794179
 span=1 user="alice" total_down=61919232 until=1799100390 slots=120 slot_s=30 down=117*0,41242624,17660249,3016359
 span=1 user="carol" total_down=33112064 until=1799100390 slots=120 slot_s=30 down=118*0,28285141,4826923
 span=2 total_down=108644352 until=1799100900 slots=96 slot_s=900 down=95*0,108644352,24*0
 span=2 user="dave" total_down=13613056 until=1799100900 slots=96 slot_s=900 down=95*0,13613056,24*0
 span=2 user="alice" total_down=61919232 until=1799100900 slots=96 slot_s=900 down=95*0,61919232,24*0
 span=2 user="carol" total_down=33112064 until=1799100900 slots=96 slot_s=900 down=95*0,33112064,24*0
 span=3 total_down=108644352 until=1799107200 slots=120 slot_s=21600 down=119*0,108644352
 span=3 user="dave" total_down=13613056 until=1799107200 slots=120 slot_s=21600 down=119*0,13613056
 span=3 user="alice" total_down=61919232 until=1799107200 slots=120 slot_s=21600 down=119*0,61919232
 span=3 user="carol" total_down=33112064 until=1799107200 slots=120 slot_s=21600 down=119*0,33112064
41177 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
41177 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c" rate_down=593970
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4" rate_down=952916
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647" rate_down=368861
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
41348 progress name="Summer in Norway.mkv" phase=4 done=68157440 total=69206016 rate=1907350 peers=3 rows=transfers
 took_ms=35986 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100367
41598 progress name="Summer in Norway.mkv" phase=4 done=68681728 total=69206016 rate=1892327 peers=3 rows=transfers
 took_ms=35986 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799100367
41749 notice text="Saved /home/bob/Summer in Norway.mkv" time=1799100367 group="holidays" name="Summer in Norway.mkv"
41749 reply asked=DOWNLOAD_FILE group="holidays" name="Summer in Norway.mkv" rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 rate_down=1876507 total_down=69206016 peers=3 seeders=3 finished=1799100367 took_ms=36607 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799100367 is_main=1 spark_down=1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350
41849 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 total_down=69206016 finished=1799100367 took_ms=36607 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799100367 is_main=1 spark_down=1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350
41849 rates limit_down_measured=1923751 disk_free=82108755968
41849 pieces group="holidays" name="Summer in Norway.mkv" senders="34603008 carol\x0a21757952 alice\x0a12845056 dave\x0a" rates_down=83*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350 pieces=264 length=262144 have=264*1 copies=264*0 source=2*128,129,3*128,130,6*128,129,2*128,129,130,2*129,3*128,129,3*128,130,128,130,129,130,129,128,3*129,128,130,129,128,3*130,4*128,129,130,2*129,3*128,129,128,2*130,2*128,5*129,130,129,2*128,2*129,128,2*129,3*128,129,128,6*129,2*130,129,128,3*129,8*128,130,128,2*129,2*130,129,130,129,2*128,130,2*128,3*130,2*128,2*130,128,2*129,130,2*128,2*129,128,129,130,2*128,129,2*128,2*130,3*128,3*129,7*128,129,3*128,130,2*128,129,128,2*129,130,4*128,129,130,128,129,128,130,129,6*128,129,130,2*128,2*129,2*128,129,2*128,2*129,130,3*129,128,130,3*128,130,2*129,130,128,130,129,130,128,130,128,5*129,128,130,2*129,130,4*128,129,130,129,4*128,130,129,130,7*128,2*130,129,4*128,2*129,128,129,6*128,130 down=83*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350
41849 rows group="holidays" name="Summer in Norway.mkv" rows=peers
42127 rows rows=lately
 time=1799100367 kind=1 group="holidays" name="Summer in Norway.mkv" files=1 bytes=69206016 text="Summer in Norway.mkv is downloaded: 66 MiB in 36 s, from carol 50%, alice 31%, dave 19%"
 time=1799100324 user="alice" group="holidays" name="Summer in Norway.mkv" files=4 bytes=132468736 text="alice shared 4 items with holidays"
 time=1799100322 user="carol" group="holidays" name="photos-2026" files=1 bytes=12016896 text="carol shared photos-2026 with holidays"
 time=1799100321 kind=1 group="holidays" name="Winter 2025.mkv" files=2 bytes=41242624 text="2 items of holidays are downloaded, 39 MiB"
 time=1799100321 user="dave" group="holidays" name="route.gpx" files=1 bytes=1259520 text="dave shared route.gpx with holidays"
 time=1799100321 user="carol" group="singers" name="Requiem, rehearsal 3.flac" files=1 bytes=3174400 text="carol shared Requiem, rehearsal 3.flac with singers"
 time=1799100321 kind=5 user="carol" group="singers" text="you are in singers now, carol let you in"
 time=1799100321 kind=1 group="holidays" name="route.gpx" files=1 bytes=1259520 text="route.gpx is downloaded, from dave"
 time=1799100320 kind=4 user="dave" text="dave came online"
 time=1799100319 kind=4 user="carol" text="carol came online"
 time=1799100318 kind=5 user="alice" group="holidays" text="you are in holidays now, alice let you in"
42127 rows rows=traffic
 total_down=111708160 until=1799100368 slots=60 slot_s=1 down=12*0,1259520,41242624,8*0,1577829,1877394,1884160,1913192,1902412,1886028,1898676,1915060,1902412,1915061,1815314,1874821,1898676,1900544,1915060,1902412,1886028,1913192,1902412,1915061,1786282,1900117,1887896,1942226,1891630,1898676,1900544,1886028,1913192,1902412,1813447,1903853,1902412,1886028,1911495,1916709,1367325,61*0
 user="dave" total_down=14219264 until=1799100368 slots=60 slot_s=1 down=12*0,1259520,9*0,274059,356594,345932,358580,360448,345932,358580,3*360448,345932,329548,356712,3*360448,345932,358580,2*360448,331416,356712,345932,373097,347799,358580,360448,345932,358580,360448,331416,356712,360448,345932,358261,374907,272711,61*0
 user="alice" total_down=62869504 until=1799100368 slots=60 slot_s=1 down=13*0,41242624,8*0,492454,587187,589824,604340,591692,2*589824,604340,591692,589824,560791,600605,591692,589824,604340,591692,589824,604340,591692,589824,560791,600605,591692,589824,604340,591692,2*589824,604340,591692,560791,600605,591692,589824,603803,591639,428277,61*0
 user="carol" total_down=34619392 until=1799100368 slots=60 slot_s=1 down=22*0,811316,933613,948404,6*950272,964789,908591,944668,7*950272,964789,894075,942800,950272,979305,939491,948404,4*950272,921240,946536,2*950272,949431,950163,666337,61*0
 span=1 total_down=111708160 until=1799100390 slots=120 slot_s=30 down=117*0,42502144,56504747,12701269
 span=1 user="dave" total_down=14219264 until=1799100390 slots=120 slot_s=30 down=117*0,1259520,10559357,2400387
 span=1 user="alice" total_down=62869504 until=1799100390 slots=120 slot_s=30 down=117*0,41242624,17660249,3966631
 span=1 user="carol" total_down=34619392 until=1799100390 slots=120 slot_s=30 down=118*0,28285141,6334251
 span=2 total_down=111708160 until=1799100900 slots=96 slot_s=900 down=95*0,111708160,24*0
 span=2 user="dave" total_down=14219264 until=1799100900 slots=96 slot_s=900 down=95*0,14219264,24*0
 span=2 user="alice" total_down=62869504 until=1799100900 slots=96 slot_s=900 down=95*0,62869504,24*0
 span=2 user="carol" total_down=34619392 until=1799100900 slots=96 slot_s=900 down=95*0,34619392,24*0
 span=3 total_down=111708160 until=1799107200 slots=120 slot_s=21600 down=119*0,111708160
 span=3 user="dave" total_down=14219264 until=1799107200 slots=120 slot_s=21600 down=119*0,14219264
 span=3 user="alice" total_down=62869504 until=1799107200 slots=120 slot_s=21600 down=119*0,62869504
 span=3 user="carol" total_down=34619392 until=1799107200 slots=120 slot_s=21600 down=119*0,34619392
42179 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
42179 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c"
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4"
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647"
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
42570 rows rows=news
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" size=69206016 publisher="alice" time=1799093125 seeders=3 leechers=1 holders="alice\x0acarol\x0adave" holders_off="" piece_count=264 piece_length=262144 state=7 have=69206016 copies=3
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="02652a6bf8f6c7c0590b33ba3f0cacf184011753ffec554f7a157aaea4c178f7" size=22020096 publisher="alice" time=1799089525 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="5d1d346864c3cc6fd83dce6c643b7b5cbba9d090c606d5abc61f1cd9a3e67072" size=12016896 is_directory=1 files=200 publisher="carol" time=1799082325 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
42863 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 total_down=69206016 finished=1799100367 took_ms=36607 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799100367 is_main=1 spark_down=1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350,0
42863 pieces group="holidays" name="Summer in Norway.mkv" senders="34603008 carol\x0a21757952 alice\x0a12845056 dave\x0a" rates_down=82*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350,0 pieces=264 length=262144 have=264*1 copies=264*0 source=2*128,129,3*128,130,6*128,129,2*128,129,130,2*129,3*128,129,3*128,130,128,130,129,130,129,128,3*129,128,130,129,128,3*130,4*128,129,130,2*129,3*128,129,128,2*130,2*128,5*129,130,129,2*128,2*129,128,2*129,3*128,129,128,6*129,2*130,129,128,3*129,8*128,130,128,2*129,2*130,129,130,129,2*128,130,2*128,3*130,2*128,2*130,128,2*129,130,2*128,2*129,128,129,130,2*128,129,2*128,2*130,3*128,3*129,7*128,129,3*128,130,2*128,129,128,2*129,130,4*128,129,130,128,129,128,130,129,6*128,129,130,2*128,2*129,2*128,129,2*128,2*129,130,3*129,128,130,3*128,130,2*129,130,128,130,129,130,128,130,128,5*129,128,130,2*129,130,4*128,129,130,129,4*128,130,129,130,7*128,2*130,129,4*128,2*129,128,129,6*128,130 down=82*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350,0
43164 rows group="holidays" part=2 rows=files
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" size=69206016 publisher="alice" time=1799093125 seeders=4 holders="alice\x0acarol\x0adave" holders_off="" piece_count=264 piece_length=262144 state=7 have=69206016 copies=4
43415 rows rows=news
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" size=69206016 publisher="alice" time=1799093125 seeders=4 holders="alice\x0acarol\x0adave" holders_off="" piece_count=264 piece_length=262144 state=7 have=69206016 copies=4
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="02652a6bf8f6c7c0590b33ba3f0cacf184011753ffec554f7a157aaea4c178f7" size=22020096 publisher="alice" time=1799089525 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="5d1d346864c3cc6fd83dce6c643b7b5cbba9d090c606d5abc61f1cd9a3e67072" size=12016896 is_directory=1 files=200 publisher="carol" time=1799082325 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
47461 pieces group="holidays" name="Summer in Norway.mkv" senders="34603008 carol\x0a21757952 alice\x0a12845056 dave\x0a" rates_down=77*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350,6*0 rates_up=118*0,658043,1145385 pieces=264 length=262144 have=264*1 copies=264*0 source=2*128,129,3*128,130,6*128,129,2*128,129,130,2*129,3*128,129,3*128,130,128,130,129,130,129,128,3*129,128,130,129,128,3*130,4*128,129,130,2*129,3*128,129,128,2*130,2*128,5*129,130,129,2*128,2*129,128,2*129,3*128,129,128,6*129,2*130,129,128,3*129,8*128,130,128,2*129,2*130,129,130,129,2*128,130,2*128,3*130,2*128,2*130,128,2*129,130,2*128,2*129,128,129,130,2*128,129,2*128,2*130,3*128,3*129,7*128,129,3*128,130,2*128,129,128,2*129,130,4*128,129,130,128,129,128,130,129,6*128,129,130,2*128,2*129,2*128,129,2*128,2*129,130,3*129,128,130,3*128,130,2*129,130,128,130,129,130,128,130,128,5*129,128,130,2*129,130,4*128,129,130,129,4*128,130,129,130,7*128,2*130,129,4*128,2*129,128,129,6*128,130 down=77*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350,6*0 up=118*0,658043,1145385
47461 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="dora" address="192.0.2.6:49496" client="p2ptui 0.9.0" rate_up=1145385 total_up=1474560 load=-1 given=229,15,195,26,72,110,58*0 given_ago=8,61,154,252,402,457,58*0 rtt_ms=7 pieces=6 is_incoming=1 use=-1 interested=1 buckets="02010000300002000000000100000000" map="000000000000009000000000090000000000000000000000000000000000000000900009000000000000000000000000000000000000090000000000000000000000000000000000000000000000000000000000000000000000000000000000009000000000000000000000000000000000000000000000000000000000000000000000"
47712 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 rate_up=1484224 total_down=69206016 total_up=2146304 peers=1 takers=1 finished=1799100367 took_ms=36607 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799100367 is_main=1 spark_down=1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350,6*0 spark_up=30*0,658043,1145385
47712 rates limit_down_measured=1923751 limit_up_measured=1484224 rate_up=1484224 disk_free=82108755968
47961 rows group="holidays" part=2 rows=files
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" size=69206016 publisher="alice" time=1799093125 seeders=4 leechers=1 holders="alice\x0acarol\x0adave" holders_off="" piece_count=264 piece_length=262144 state=7 have=69206016 copies=4
48212 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="dora" address="192.0.2.6:49496" client="p2ptui 0.9.0" rate_up=2037282 total_up=3604480 load=-1 rates_up=119*0,1808009 given=57,48,156,264,60,233,59,186,229,15,195,26,72,110,50*0 given_ago=21,84,181,271,354,452,549,628,723,811,904,1002,1152,1207,50*0 rtt_ms=7 pieces=20 is_incoming=1 use=-1 interested=1 buckets="02220203300002002020202100012021" map="000000000000009000009000090000900000000000000009000000000099000900900009000000000000000000000000000000000000090000000000000000000000900000000000000000000009000000000000009000000000000009000000009000000000000000000000000000000000900090000000000000000000090000000009"
48417 rows rows=news
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" size=69206016 publisher="alice" time=1799093125 seeders=4 leechers=1 holders="alice\x0acarol\x0adave" holders_off="" piece_count=264 piece_length=262144 state=7 have=69206016 copies=4
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="02652a6bf8f6c7c0590b33ba3f0cacf184011753ffec554f7a157aaea4c178f7" size=22020096 publisher="alice" time=1799089525 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="5d1d346864c3cc6fd83dce6c643b7b5cbba9d090c606d5abc61f1cd9a3e67072" size=12016896 is_directory=1 files=200 publisher="carol" time=1799082325 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
48461 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 rate_up=2242419 total_down=69206016 total_up=4341760 peers=1 takers=1 finished=1799100367 took_ms=36607 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799100367 is_main=1 spark_down=1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350,7*0 spark_up=29*0,658043,1145385,2242419
48461 rates limit_down_measured=1923751 limit_up_measured=2242419 rate_up=2242419 disk_free=82108755968
48462 pieces group="holidays" name="Summer in Norway.mkv" senders="34603008 carol\x0a21757952 alice\x0a12845056 dave\x0a" rates_down=76*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350,7*0 rates_up=117*0,658043,1145385,2242419 pieces=264 length=262144 have=264*1 copies=264*0 source=2*128,129,3*128,130,6*128,129,2*128,129,130,2*129,3*128,129,3*128,130,128,130,129,130,129,128,3*129,128,130,129,128,3*130,4*128,129,130,2*129,3*128,129,128,2*130,2*128,5*129,130,129,2*128,2*129,128,2*129,3*128,129,128,6*129,2*130,129,128,3*129,8*128,130,128,2*129,2*130,129,130,129,2*128,130,2*128,3*130,2*128,2*130,128,2*129,130,2*128,2*129,128,129,130,2*128,129,2*128,2*130,3*128,3*129,7*128,129,3*128,130,2*128,129,128,2*129,130,4*128,129,130,128,129,128,130,129,6*128,129,130,2*128,2*129,2*128,129,2*128,2*129,130,3*129,128,130,3*128,130,2*129,130,128,130,129,130,128,130,128,5*129,128,130,2*129,130,4*128,129,130,129,4*128,130,129,130,7*128,2*130,129,4*128,2*129,128,129,6*128,130 down=76*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350,7*0 up=117*0,658043,1145385,2242419
48961 rows rows=traffic
 total_down=111708160 total_up=2883584 until=1799100374 slots=60 slot_s=1 down=6*0,1259520,41242624,8*0,1577829,1877394,1884160,1913192,1902412,1886028,1898676,1915060,1902412,1915061,1815314,1874821,1898676,1900544,1915060,1902412,1886028,1913192,1902412,1915061,1786282,1900117,1887896,1942226,1891630,1898676,1900544,1886028,1913192,1902412,1813447,1903853,1902412,1886028,1911495,1916709,1367325,67*0 up=57*0,152525,2731059,61*0
 user="dave" total_down=14219264 until=1799100374 slots=60 slot_s=1 down=6*0,1259520,9*0,274059,356594,345932,358580,360448,345932,358580,3*360448,345932,329548,356712,3*360448,345932,358580,2*360448,331416,356712,345932,373097,347799,358580,360448,345932,358580,360448,331416,356712,360448,345932,358261,374907,272711,67*0
 user="alice" total_down=62869504 until=1799100374 slots=60 slot_s=1 down=7*0,41242624,8*0,492454,587187,589824,604340,591692,2*589824,604340,591692,589824,560791,600605,591692,589824,604340,591692,589824,604340,591692,589824,560791,600605,591692,589824,604340,591692,2*589824,604340,591692,560791,600605,591692,589824,603803,591639,428277,67*0
 user="carol" total_down=34619392 until=1799100374 slots=60 slot_s=1 down=16*0,811316,933613,948404,6*950272,964789,908591,944668,7*950272,964789,894075,942800,950272,979305,939491,948404,4*950272,921240,946536,2*950272,949431,950163,666337,67*0
 span=1 total_down=111708160 total_up=2883584 until=1799100390 slots=120 slot_s=30 down=117*0,42502144,56504747,12701269 up=119*0,2883584
 span=1 user="dave" total_down=14219264 until=1799100390 slots=120 slot_s=30 down=117*0,1259520,10559357,2400387
 span=1 user="alice" total_down=62869504 until=1799100390 slots=120 slot_s=30 down=117*0,41242624,17660249,3966631
 span=1 user="carol" total_down=34619392 until=1799100390 slots=120 slot_s=30 down=118*0,28285141,6334251
 span=2 total_down=111708160 total_up=2883584 until=1799100900 slots=96 slot_s=900 down=95*0,111708160,24*0 up=95*0,2883584,24*0
 span=2 user="dave" total_down=14219264 until=1799100900 slots=96 slot_s=900 down=95*0,14219264,24*0
 span=2 user="alice" total_down=62869504 until=1799100900 slots=96 slot_s=900 down=95*0,62869504,24*0
 span=2 user="carol" total_down=34619392 until=1799100900 slots=96 slot_s=900 down=95*0,34619392,24*0
 span=3 total_down=111708160 total_up=2883584 until=1799107200 slots=120 slot_s=21600 down=119*0,111708160 up=119*0,2883584
 span=3 user="dave" total_down=14219264 until=1799107200 slots=120 slot_s=21600 down=119*0,14219264
 span=3 user="alice" total_down=62869504 until=1799107200 slots=120 slot_s=21600 down=119*0,62869504
 span=3 user="carol" total_down=34619392 until=1799107200 slots=120 slot_s=21600 down=119*0,34619392
48961 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="dora" address="192.0.2.6:49496" client="p2ptui 0.9.0" rate_up=2471707 total_up=5750784 load=-1 rates_up=119*0,1808009 given=82,261,132,25,176,79,34,192,57,48,156,264,60,233,59,186,229,15,195,26,72,110,42*0 given_ago=9,89,186,264,382,461,553,640,738,834,931,1021,1104,1202,1299,1378,1473,1561,1654,1752,1902,1957,42*0 rtt_ms=7 pieces=34 is_incoming=1 use=-1 interested=1 buckets="03232223420102012021332200012022" map="000000000900009000009000990000900900000000000009000000009099000900900009090000900000000000090000000000000000090000000000000000000009900000000000000000000009000009000000099000099000000009000009009000000000000000000000000000000000900090000000000000000000090000009009"
49012 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
49012 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c"
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4"
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647"
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2" rate_up=2471707
49211 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 rate_up=2530811 total_down=69206016 total_up=6438912 peers=1 takers=1 finished=1799100367 took_ms=36607 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799100367 is_main=1 spark_down=1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350,7*0 spark_up=29*0,658043,1145385,2242419
49211 rates limit_down_measured=1923751 limit_up_measured=2530811 rate_up=2530811 disk_free=82108755968
49462 pieces group="holidays" name="Summer in Norway.mkv" senders="34603008 carol\x0a21757952 alice\x0a12845056 dave\x0a" rates_down=75*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350,8*0 rates_up=116*0,658043,1145385,2242419,2566365 pieces=264 length=262144 have=264*1 copies=264*0 source=2*128,129,3*128,130,6*128,129,2*128,129,130,2*129,3*128,129,3*128,130,128,130,129,130,129,128,3*129,128,130,129,128,3*130,4*128,129,130,2*129,3*128,129,128,2*130,2*128,5*129,130,129,2*128,2*129,128,2*129,3*128,129,128,6*129,2*130,129,128,3*129,8*128,130,128,2*129,2*130,129,130,129,2*128,130,2*128,3*130,2*128,2*130,128,2*129,130,2*128,2*129,128,129,130,2*128,129,2*128,2*130,3*128,3*129,7*128,129,3*128,130,2*128,129,128,2*129,130,4*128,129,130,128,129,128,130,129,6*128,129,130,2*128,2*129,2*128,129,2*128,2*129,130,3*129,128,130,3*128,130,2*129,130,128,130,129,130,128,130,128,5*129,128,130,2*129,130,4*128,129,130,129,4*128,130,129,130,7*128,2*130,129,4*128,2*129,128,129,6*128,130 down=75*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350,8*0 up=116*0,658043,1145385,2242419,2566365
49712 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="dora" address="192.0.2.6:49496" client="p2ptui 0.9.0" rate_up=2685317 total_up=7913472 load=-1 rates_up=118*0,1808009,2471707 given=238,230,135,49,131,54,23,145,44,82,261,132,25,176,79,34,192,57,48,156,264,60,233,59,186,229,15,195,26,72,110,33*0 given_ago=8,24,100,198,282,382,464,569,649,746,840,937,1015,1133,1212,1304,1391,1489,1585,1682,1772,1855,1953,2050,2129,2224,2312,2405,2503,2653,2708,33*0 rtt_ms=9 pieces=47 is_incoming=1 use=-1 interested=1 buckets="03332433432222023221332202212022" map="000000000900009000009090990000900900000000090009900009009099000900900009090000900900900000090900000000009000090000000000000000000099909000000000900000000009000009000000099000099000000009000009009000000000000009000000000900000000900090000000000000000000090000009009"
49961 rows rows=traffic
 total_down=111708160 total_up=8634368 until=1799100375 slots=60 slot_s=1 down=5*0,1259520,41242624,8*0,1577829,1877394,1884160,1913192,1902412,1886028,1898676,1915060,1902412,1915061,1815314,1874821,1898676,1900544,1915060,1902412,1886028,1913192,1902412,1915061,1786282,1900117,1887896,1942226,1891630,1898676,1900544,1886028,1913192,1902412,1813447,1903853,1902412,1886028,1911495,1916709,1367325,68*0 up=56*0,152525,2877287,2868035,2736521,60*0
 user="dave" total_down=14219264 until=1799100375 slots=60 slot_s=1 down=5*0,1259520,9*0,274059,356594,345932,358580,360448,345932,358580,3*360448,345932,329548,356712,3*360448,345932,358580,2*360448,331416,356712,345932,373097,347799,358580,360448,345932,358580,360448,331416,356712,360448,345932,358261,374907,272711,68*0
 user="alice" total_down=62869504 until=1799100375 slots=60 slot_s=1 down=6*0,41242624,8*0,492454,587187,589824,604340,591692,2*589824,604340,591692,589824,560791,600605,591692,589824,604340,591692,589824,604340,591692,589824,560791,600605,591692,589824,604340,591692,2*589824,604340,591692,560791,600605,591692,589824,603803,591639,428277,68*0
 user="carol" total_down=34619392 until=1799100375 slots=60 slot_s=1 down=15*0,811316,933613,948404,6*950272,964789,908591,944668,7*950272,964789,894075,942800,950272,979305,939491,948404,4*950272,921240,946536,2*950272,949431,950163,666337,68*0
 span=1 total_down=111708160 total_up=8634368 until=1799100390 slots=120 slot_s=30 down=117*0,42502144,56504747,12701269 up=119*0,8634368
 span=1 user="dave" total_down=14219264 until=1799100390 slots=120 slot_s=30 down=117*0,1259520,10559357,2400387
 span=1 user="alice" total_down=62869504 until=1799100390 slots=120 slot_s=30 down=117*0,41242624,17660249,3966631
 span=1 user="carol" total_down=34619392 until=1799100390 slots=120 slot_s=30 down=118*0,28285141,6334251
 span=2 total_down=111708160 total_up=8634368 until=1799100900 slots=96 slot_s=900 down=95*0,111708160,24*0 up=95*0,8634368,24*0
 span=2 user="dave" total_down=14219264 until=1799100900 slots=96 slot_s=900 down=95*0,14219264,24*0
 span=2 user="alice" total_down=62869504 until=1799100900 slots=96 slot_s=900 down=95*0,62869504,24*0
 span=2 user="carol" total_down=34619392 until=1799100900 slots=96 slot_s=900 down=95*0,34619392,24*0
 span=3 total_down=111708160 total_up=8634368 until=1799107200 slots=120 slot_s=21600 down=119*0,111708160 up=119*0,8634368
 span=3 user="dave" total_down=14219264 until=1799107200 slots=120 slot_s=21600 down=119*0,14219264
 span=3 user="alice" total_down=62869504 until=1799107200 slots=120 slot_s=21600 down=119*0,62869504
 span=3 user="carol" total_down=34619392 until=1799107200 slots=120 slot_s=21600 down=119*0,34619392
49963 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 rate_up=2728052 total_down=69206016 total_up=8634368 peers=1 takers=1 finished=1799100367 took_ms=36607 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799100367 is_main=1 spark_down=1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350,8*0 spark_up=28*0,658043,1145385,2242419,2566365
49963 rates limit_down_measured=1923751 limit_up_measured=2728052 rate_up=2728052 disk_free=82108755968
50011 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
50011 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c"
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4"
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647"
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2" rate_up=2730781
50322 rows rows=news
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" size=69206016 publisher="alice" time=1799093125 seeders=4 leechers=1 holders="alice\x0acarol\x0adave" holders_off="" piece_count=264 piece_length=262144 state=7 have=69206016 copies=4
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="02652a6bf8f6c7c0590b33ba3f0cacf184011753ffec554f7a157aaea4c178f7" size=22020096 publisher="alice" time=1799089525 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="5d1d346864c3cc6fd83dce6c643b7b5cbba9d090c606d5abc61f1cd9a3e67072" size=12016896 is_directory=1 files=200 publisher="carol" time=1799082325 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
50462 pieces group="holidays" name="Summer in Norway.mkv" senders="34603008 carol\x0a21757952 alice\x0a12845056 dave\x0a" rates_down=74*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350,9*0 rates_up=115*0,658043,1145385,2242419,2566365,2726159 pieces=264 length=262144 have=264*1 copies=264*0 source=2*128,129,3*128,130,6*128,129,2*128,129,130,2*129,3*128,129,3*128,130,128,130,129,130,129,128,3*129,128,130,129,128,3*130,4*128,129,130,2*129,3*128,129,128,2*130,2*128,5*129,130,129,2*128,2*129,128,2*129,3*128,129,128,6*129,2*130,129,128,3*129,8*128,130,128,2*129,2*130,129,130,129,2*128,130,2*128,3*130,2*128,2*130,128,2*129,130,2*128,2*129,128,129,130,2*128,129,2*128,2*130,3*128,3*129,7*128,129,3*128,130,2*128,129,128,2*129,130,4*128,129,130,128,129,128,130,129,6*128,129,130,2*128,2*129,2*128,129,2*128,2*129,130,3*129,128,130,3*128,130,2*129,130,128,130,129,130,128,130,128,5*129,128,130,2*129,130,4*128,129,130,129,4*128,130,129,130,7*128,2*130,129,4*128,2*129,128,129,6*128,130 down=74*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350,9*0 up=115*0,658043,1145385,2242419,2566365,2726159
50462 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="dora" address="192.0.2.6:49496" client="p2ptui 0.9.0" rate_up=2726159 total_up=10010624 load=-1 rates_up=117*0,1808009,2471707,2730781 given=159,141,122,9,222,17,18,123,238,230,135,49,131,54,23,145,44,82,261,132,25,176,79,34,192,57,48,156,264,60,233,59,186,229,15,195,26,72,110,25*0 given_ago=2*30,128,222,306,392,489,577,674,774,850,948,1032,1132,1214,1319,1399,1496,1590,1687,1765,1883,1962,2054,2141,2239,2335,2432,2522,2605,2703,2800,2879,2974,3062,3155,3253,3403,3458,25*0 rtt_ms=8 pieces=54 is_incoming=1 use=-1 interested=1 buckets="03432434432222223221332202223232" map="000000000900009009009090990000900900000000090009900009009099000990900009090000900900900000090900000000009000090000000000009000000099909000000000900000000009000009000000099000099000000009000009009000000000000009000000000900000000990090000900000900000090090000009009"
50712 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 rate_up=2812569 total_down=69206016 total_up=10797056 peers=1 takers=1 finished=1799100367 took_ms=36607 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799100367 is_main=1 spark_down=1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350,9*0 spark_up=27*0,658043,1145385,2242419,2566365,2726159
50712 rates limit_down_measured=1923751 limit_up_measured=2812569 rate_up=2812569 disk_free=82057457664
51213 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="dora" address="192.0.2.6:49496" client="p2ptui 0.9.0" rate_up=2772290 total_up=12156928 load=-1 rates_up=116*0,1808009,2471707,2730781,2791773 given=136,102,32,7,55,175,226,255,159,141,122,9,222,17,18,123,238,230,135,49,131,54,23,145,44,82,261,132,25,176,79,34,192,57,48,156,264,60,233,59,186,229,15,195,26,72,110,17*0 given_ago=22,54,149,232,328,424,508,603,689,781,879,973,1057,1143,1240,1328,1425,1525,1601,1699,1783,1883,1965,2070,2150,2247,2341,2438,2516,2634,2713,2805,2892,2990,3086,3183,3273,3356,3454,3551,3630,3725,3813,3906,4004,4154,4209,17*0 rtt_ms=6 pieces=74 is_incoming=1 use=-1 interested=1 buckets="44542444432232323322352202335253" map="009090909900009099009090990000990900000000090009900009909099000990900009090000900900900000090900000000099000090000000000099000000099909000009000900000000009009009000000099000999090000009000009009000000000000009000000000909000900990099000990000900090090099000099009"
51464 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 rate_up=2760195 total_down=69206016 total_up=12845056 peers=1 takers=1 finished=1799100367 took_ms=36607 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799100367 is_main=1 spark_down=1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350,10*0 spark_up=26*0,658043,1145385,2242419,2566365,2726159,2760195
51464 rates limit_down_measured=1923751 limit_up_measured=2812569 rate_up=2760195 disk_free=82057457664
51464 pieces group="holidays" name="Summer in Norway.mkv" senders="34603008 carol\x0a21757952 alice\x0a12845056 dave\x0a" rates_down=73*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350,10*0 rates_up=114*0,658043,1145385,2242419,2566365,2726159,2760195 pieces=264 length=262144 have=264*1 copies=264*0 source=2*128,129,3*128,130,6*128,129,2*128,129,130,2*129,3*128,129,3*128,130,128,130,129,130,129,128,3*129,128,130,129,128,3*130,4*128,129,130,2*129,3*128,129,128,2*130,2*128,5*129,130,129,2*128,2*129,128,2*129,3*128,129,128,6*129,2*130,129,128,3*129,8*128,130,128,2*129,2*130,129,130,129,2*128,130,2*128,3*130,2*128,2*130,128,2*129,130,2*128,2*129,128,129,130,2*128,129,2*128,2*130,3*128,3*129,7*128,129,3*128,130,2*128,129,128,2*129,130,4*128,129,130,128,129,128,130,129,6*128,129,130,2*128,2*129,2*128,129,2*128,2*129,130,3*129,128,130,3*128,130,2*129,130,128,130,129,130,128,130,128,5*129,128,130,2*129,130,4*128,129,130,129,4*128,130,129,130,7*128,2*130,129,4*128,2*129,128,129,6*128,130 down=73*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350,10*0 up=114*0,658043,1145385,2242419,2566365,2726159,2760195
51961 rows rows=traffic
 total_down=111708160 total_up=11468800 until=1799100377 slots=60 slot_s=1 down=3*0,1259520,41242624,8*0,1577829,1877394,1884160,1913192,1902412,1886028,1898676,1915060,1902412,1915061,1815314,1874821,1898676,1900544,1915060,1902412,1886028,1913192,1902412,1915061,1786282,1900117,1887896,1942226,1891630,1898676,1900544,1886028,1913192,1902412,1813447,1903853,1902412,1886028,1911495,1916709,1367325,70*0 up=54*0,152525,2877287,2868035,2881078,2689875,61*0
 user="dave" total_down=14219264 until=1799100377 slots=60 slot_s=1 down=3*0,1259520,9*0,274059,356594,345932,358580,360448,345932,358580,3*360448,345932,329548,356712,3*360448,345932,358580,2*360448,331416,356712,345932,373097,347799,358580,360448,345932,358580,360448,331416,356712,360448,345932,358261,374907,272711,70*0
 user="alice" total_down=62869504 until=1799100377 slots=60 slot_s=1 down=4*0,41242624,8*0,492454,587187,589824,604340,591692,2*589824,604340,591692,589824,560791,600605,591692,589824,604340,591692,589824,604340,591692,589824,560791,600605,591692,589824,604340,591692,2*589824,604340,591692,560791,600605,591692,589824,603803,591639,428277,70*0
 user="carol" total_down=34619392 until=1799100377 slots=60 slot_s=1 down=13*0,811316,933613,948404,6*950272,964789,908591,944668,7*950272,964789,894075,942800,950272,979305,939491,948404,4*950272,921240,946536,2*950272,949431,950163,666337,70*0
 span=1 total_down=111708160 total_up=11468800 until=1799100390 slots=120 slot_s=30 down=117*0,42502144,56504747,12701269 up=119*0,11468800
 span=1 user="dave" total_down=14219264 until=1799100390 slots=120 slot_s=30 down=117*0,1259520,10559357,2400387
 span=1 user="alice" total_down=62869504 until=1799100390 slots=120 slot_s=30 down=117*0,41242624,17660249,3966631
 span=1 user="carol" total_down=34619392 until=1799100390 slots=120 slot_s=30 down=118*0,28285141,6334251
 span=2 total_down=111708160 total_up=11468800 until=1799100900 slots=96 slot_s=900 down=95*0,111708160,24*0 up=95*0,11468800,24*0
 span=2 user="dave" total_down=14219264 until=1799100900 slots=96 slot_s=900 down=95*0,14219264,24*0
 span=2 user="alice" total_down=62869504 until=1799100900 slots=96 slot_s=900 down=95*0,62869504,24*0
 span=2 user="carol" total_down=34619392 until=1799100900 slots=96 slot_s=900 down=95*0,34619392,24*0
 span=3 total_down=111708160 total_up=11468800 until=1799107200 slots=120 slot_s=21600 down=119*0,111708160 up=119*0,11468800
 span=3 user="dave" total_down=14219264 until=1799107200 slots=120 slot_s=21600 down=119*0,14219264
 span=3 user="alice" total_down=62869504 until=1799107200 slots=120 slot_s=21600 down=119*0,62869504
 span=3 user="carol" total_down=34619392 until=1799107200 slots=120 slot_s=21600 down=119*0,34619392
51965 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="dora" address="192.0.2.6:49496" client="p2ptui 0.9.0" rate_up=2836371 total_up=14352384 load=-1 rates_up=115*0,1808009,2471707,2730781,2791773,2804031 given=129,56,109,140,258,203,96,204,136,102,32,7,55,175,226,255,159,141,122,9,222,17,18,123,238,230,135,49,131,54,23,145,44,82,261,132,25,176,79,34,192,57,48,156,264,60,233,59,186,229,15,195,26,72,110,9*0 given_ago=4,82,163,260,341,440,532,630,710,806,901,984,1080,1176,1260,1355,1441,1533,1631,1725,1809,1895,1992,2080,2177,2277,2353,2451,2535,2635,2717,2822,2902,2999,3093,3190,3268,3386,3465,3557,3644,3742,3838,3935,4025,4108,4206,4303,4382,4477,4565,4658,4756,4906,4961,9*0 rtt_ms=6 pieces=88 is_incoming=1 use=-1 interested=1 buckets="44543454432443335322352232435255" map="009090909900009099009090990000990909000000090009900009999099000990900009090000900900900000090999000009099000990000000000099900000099909900099000900000000009009009000000099000999090000009000009009000000099000009000090000909000900990099000990000900090090099909099009"
52011 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
52011 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c"
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4"
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647"
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2" rate_up=2804031
52215 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 rate_up=2848023 total_down=69206016 total_up=15089664 peers=1 takers=1 finished=1799100367 took_ms=36607 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799100367 is_main=1 spark_down=1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350,10*0 spark_up=26*0,658043,1145385,2242419,2566365,2726159,2760195
52215 rates limit_down_measured=1923751 limit_up_measured=2848023 rate_up=2848023 disk_free=82057457664
52465 pieces group="holidays" name="Summer in Norway.mkv" senders="34603008 carol\x0a21757952 alice\x0a12845056 dave\x0a" rates_down=72*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350,11*0 rates_up=113*0,658043,1145385,2242419,2566365,2726159,2760195,2835613 pieces=264 length=262144 have=264*1 copies=264*0 source=2*128,129,3*128,130,6*128,129,2*128,129,130,2*129,3*128,129,3*128,130,128,130,129,130,129,128,3*129,128,130,129,128,3*130,4*128,129,130,2*129,3*128,129,128,2*130,2*128,5*129,130,129,2*128,2*129,128,2*129,3*128,129,128,6*129,2*130,129,128,3*129,8*128,130,128,2*129,2*130,129,130,129,2*128,130,2*128,3*130,2*128,2*130,128,2*129,130,2*128,2*129,128,129,130,2*128,129,2*128,2*130,3*128,3*129,7*128,129,3*128,130,2*128,129,128,2*129,130,4*128,129,130,128,129,128,130,129,6*128,129,130,2*128,2*129,2*128,129,2*128,2*129,130,3*129,128,130,3*128,130,2*129,130,128,130,129,130,128,130,128,5*129,128,130,2*129,130,4*128,129,130,129,4*128,130,129,130,7*128,2*130,129,4*128,2*129,128,129,6*128,130 down=72*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350,11*0 up=113*0,658043,1145385,2242419,2566365,2726159,2760195,2835613
52715 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="dora" address="192.0.2.6:49496" client="p2ptui 0.9.0" rate_up=2805527 total_up=16449536 load=-1 rates_up=115*0,1808009,2471707,2730781,2791773,2804031 given=108,146,1,35,39,213,232,249,129,56,109,140,258,203,96,204,136,102,32,7,55,175,226,255,159,141,122,9,222,17,18,123,238,230,135,49,131,54,23,145,44,82,261,132,25,176,79,34,192,57,48,156,264,60,233,9*0 given_ago=10,76,171,268,350,448,549,630,737,832,913,1010,1091,1190,1282,1380,1460,1556,1651,1734,1830,1926,2010,2105,2191,2283,2381,2475,2559,2645,2742,2830,2927,3027,3103,3201,3285,3385,3467,3572,3652,3749,3843,3940,4018,4136,4215,4307,4394,4492,4588,4685,4775,4858,4956,9*0 rtt_ms=7 pieces=101 is_incoming=1 use=-1 interested=1 buckets="54545454433544345522352234436265" map="909090909900009099009090990000990999009000090009900009999099000990900009090000900900990000990999000009099000990009000000099900009099909900099009990000000009009009000000099000999090000009000009009000000099000009009990000909000900990999000990000900099090099909099009"
52961 rows rows=traffic
 total_down=111708160 total_up=17186816 until=1799100378 slots=60 slot_s=1 down=2*0,1259520,41242624,8*0,1577829,1877394,1884160,1913192,1902412,1886028,1898676,1915060,1902412,1915061,1815314,1874821,1898676,1900544,1915060,1902412,1886028,1913192,1902412,1915061,1786282,1900117,1887896,1942226,1891630,1898676,1900544,1886028,1913192,1902412,1813447,1903853,1902412,1886028,1911495,1916709,1367325,71*0 up=53*0,152525,2877287,2868035,2881078,2834432,2836938,2736521,60*0
 user="alice" total_down=62869504 until=1799100378 slots=60 slot_s=1 down=3*0,41242624,8*0,492454,587187,589824,604340,591692,2*589824,604340,591692,589824,560791,600605,591692,589824,604340,591692,589824,604340,591692,589824,560791,600605,591692,589824,604340,591692,2*589824,604340,591692,560791,600605,591692,589824,603803,591639,428277,71*0
 user="carol" total_down=34619392 until=1799100378 slots=60 slot_s=1 down=12*0,811316,933613,948404,6*950272,964789,908591,944668,7*950272,964789,894075,942800,950272,979305,939491,948404,4*950272,921240,946536,2*950272,949431,950163,666337,71*0
 user="dora" total_up=17186816 until=1799100378 slots=60 slot_s=1 up=53*0,152525,2877287,2868035,2881078,2834432,2836938,2736521,60*0
 span=1 total_down=111708160 total_up=17186816 until=1799100390 slots=120 slot_s=30 down=117*0,42502144,56504747,12701269 up=119*0,17186816
 span=1 user="alice" total_down=62869504 until=1799100390 slots=120 slot_s=30 down=117*0,41242624,17660249,3966631
 span=1 user="carol" total_down=34619392 until=1799100390 slots=120 slot_s=30 down=118*0,28285141,6334251
 span=1 user="dora" total_up=17186816 until=1799100390 slots=120 slot_s=30 up=119*0,17186816
 span=2 total_down=111708160 total_up=17186816 until=1799100900 slots=96 slot_s=900 down=95*0,111708160,24*0 up=95*0,17186816,24*0
 span=2 user="alice" total_down=62869504 until=1799100900 slots=96 slot_s=900 down=95*0,62869504,24*0
 span=2 user="carol" total_down=34619392 until=1799100900 slots=96 slot_s=900 down=95*0,34619392,24*0
 span=2 user="dora" total_up=17186816 until=1799100900 slots=96 slot_s=900 up=95*0,17186816,24*0
 span=3 total_down=111708160 total_up=17186816 until=1799107200 slots=120 slot_s=21600 down=119*0,111708160 up=119*0,17186816
 span=3 user="alice" total_down=62869504 until=1799107200 slots=120 slot_s=21600 down=119*0,62869504
 span=3 user="carol" total_down=34619392 until=1799107200 slots=120 slot_s=21600 down=119*0,34619392
 span=3 user="dora" total_up=17186816 until=1799107200 slots=120 slot_s=21600 up=119*0,17186816
52969 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 rate_up=2823412 total_down=69206016 total_up=17186816 peers=1 takers=1 finished=1799100367 took_ms=36607 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799100367 is_main=1 spark_down=1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350,11*0 spark_up=25*0,658043,1145385,2242419,2566365,2726159,2760195,2835613
52969 rates limit_down_measured=1923751 limit_up_measured=2848023 rate_up=2823412 disk_free=82057457664
53011 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
53012 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c"
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4"
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647"
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2" rate_up=2826814
53469 pieces group="holidays" name="Summer in Norway.mkv" senders="34603008 carol\x0a21757952 alice\x0a12845056 dave\x0a" rates_down=71*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350,12*0 rates_up=112*0,658043,1145385,2242419,2566365,2726159,2760195,2835613,2843764 pieces=264 length=262144 have=264*1 copies=264*0 source=2*128,129,3*128,130,6*128,129,2*128,129,130,2*129,3*128,129,3*128,130,128,130,129,130,129,128,3*129,128,130,129,128,3*130,4*128,129,130,2*129,3*128,129,128,2*130,2*128,5*129,130,129,2*128,2*129,128,2*129,3*128,129,128,6*129,2*130,129,128,3*129,8*128,130,128,2*129,2*130,129,130,129,2*128,130,2*128,3*130,2*128,2*130,128,2*129,130,2*128,2*129,128,129,130,2*128,129,2*128,2*130,3*128,3*129,7*128,129,3*128,130,2*128,129,128,2*129,130,4*128,129,130,128,129,128,130,129,6*128,129,130,2*128,2*129,2*128,129,2*128,2*129,130,3*129,128,130,3*128,130,2*129,130,128,130,129,130,128,130,128,5*129,128,130,2*129,130,4*128,129,130,129,4*128,130,129,130,7*128,2*130,129,4*128,2*129,128,129,6*128,130 down=71*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350,12*0 up=112*0,658043,1145385,2242419,2566365,2726159,2760195,2835613,2843764
53469 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="dora" address="192.0.2.6:49496" client="p2ptui 0.9.0" rate_up=2843764 total_up=18644992 load=-1 rates_up=114*0,1808009,2471707,2730781,2791773,2804031,2826814 given=155,69,53,151,130,33,246,6,181,108,146,1,35,39,213,232,249,129,56,109,140,258,203,96,204,136,102,32,7,55,175,226,255,159,141,122,9,222,17,18,123,238,230,135,49,131,54,23,145,44,82,261,132,25,176,79,8*0 given_ago=2,66,164,260,352,383,476,557,652,751,829,924,1021,1103,1201,1302,1383,1490,1585,1666,1763,1844,1943,2035,2133,2213,2309,2404,2487,2583,2679,2763,2858,2944,3036,3134,3228,3312,3398,3495,3583,3680,3780,3856,3954,4038,4138,4220,4325,4405,4502,4596,4693,4771,4889,4968,8*0 rtt_ms=8 pieces=115 is_incoming=1 use=-1 interested=1 buckets="74555464533545355533363234436466" map="909099999900009099009090990000999999009000090009900099999099000990909009090000900900990000990999000009099009990009000000099900009999909900099009990000900009009009090000099000999090900909000009009000000099000009009990000909000900990999000990009909099090099909099099"
53718 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 rate_up=2831778 total_down=69206016 total_up=19333120 peers=1 takers=1 finished=1799100367 took_ms=36607 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799100367 is_main=1 spark_down=1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350,12*0 spark_up=24*0,658043,1145385,2242419,2566365,2726159,2760195,2835613,2843764
53718 rates limit_down_measured=1923751 limit_up_measured=2848023 rate_up=2831778 disk_free=82057457664
54218 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="dora" address="192.0.2.6:49496" client="p2ptui 0.9.0" rate_up=2808184 total_up=20742144 load=-1 rates_up=113*0,1808009,2471707,2730781,2791773,2804031,2826814,2819655 given=191,169,154,158,11,142,75,61,155,69,53,151,130,33,246,6,181,108,146,1,35,39,213,232,249,129,56,109,140,258,203,96,204,136,102,32,7,55,175,226,255,159,141,122,9,222,17,18,123,238,230,135,49,131,54,23,8*0 given_ago=15,95,176,271,362,461,539,639,736,816,914,1010,1102,1133,1226,1307,1402,1501,1579,1674,1771,1853,1951,2052,2133,2240,2335,2416,2513,2594,2693,2785,2883,2963,3059,3154,3237,3333,3429,3513,3608,3694,3786,3884,3978,4062,4148,4245,4333,4430,4530,4606,4704,4788,4888,4970,8*0 rtt_ms=9 pieces=128 is_incoming=1 use=-1 interested=1 buckets="75655465543555465664363234437466" map="909099999990009099009990990000999999009000090009900099999099900990909009099000900900990000990999000009099099990009000000999900909999909900099909990000909999099009090000099000999090900909000009009000000099000009009990000909000900990999900990009909099090099909099099"
54469 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 rate_up=2867727 total_down=69206016 total_up=21528576 peers=1 takers=1 finished=1799100367 took_ms=36607 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799100367 is_main=1 spark_down=1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350,13*0 spark_up=23*0,658043,1145385,2242419,2566365,2726159,2760195,2835613,2843764,2867727
54469 rates limit_down_measured=1923751 limit_up_measured=2867727 rate_up=2867727 disk_free=82057457664
54469 pieces group="holidays" name="Summer in Norway.mkv" senders="34603008 carol\x0a21757952 alice\x0a12845056 dave\x0a" rates_down=70*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350,13*0 rates_up=111*0,658043,1145385,2242419,2566365,2726159,2760195,2835613,2843764,2867727 pieces=264 length=262144 have=264*1 copies=264*0 source=2*128,129,3*128,130,6*128,129,2*128,129,130,2*129,3*128,129,3*128,130,128,130,129,130,129,128,3*129,128,130,129,128,3*130,4*128,129,130,2*129,3*128,129,128,2*130,2*128,5*129,130,129,2*128,2*129,128,2*129,3*128,129,128,6*129,2*130,129,128,3*129,8*128,130,128,2*129,2*130,129,130,129,2*128,130,2*128,3*130,2*128,2*130,128,2*129,130,2*128,2*129,128,129,130,2*128,129,2*128,2*130,3*128,3*129,7*128,129,3*128,130,2*128,129,128,2*129,130,4*128,129,130,128,129,128,130,129,6*128,129,130,2*128,2*129,2*128,129,2*128,2*129,130,3*129,128,130,3*128,130,2*129,130,128,130,129,130,128,130,128,5*129,128,130,2*129,130,4*128,129,130,129,4*128,130,129,130,7*128,2*130,129,4*128,2*129,128,129,6*128,130 down=70*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350,13*0 up=111*0,658043,1145385,2242419,2566365,2726159,2760195,2835613,2843764,2867727
54961 rows rows=traffic
 total_down=111708160 total_up=20021248 until=1799100380 slots=60 slot_s=1 down=1259520,41242624,8*0,1577829,1877394,1884160,1913192,1902412,1886028,1898676,1915060,1902412,1915061,1815314,1874821,1898676,1900544,1915060,1902412,1886028,1913192,1902412,1915061,1786282,1900117,1887896,1942226,1891630,1898676,1900544,1886028,1913192,1902412,1813447,1903853,1902412,1886028,1911495,1916709,1367325,73*0 up=51*0,152525,2877287,2868035,2881078,2834432,2836938,2881078,2689875,61*0
 user="alice" total_down=62869504 until=1799100380 slots=60 slot_s=1 down=0,41242624,8*0,492454,587187,589824,604340,591692,2*589824,604340,591692,589824,560791,600605,591692,589824,604340,591692,589824,604340,591692,589824,560791,600605,591692,589824,604340,591692,2*589824,604340,591692,560791,600605,591692,589824,603803,591639,428277,73*0
 user="carol" total_down=34619392 until=1799100380 slots=60 slot_s=1 down=10*0,811316,933613,948404,6*950272,964789,908591,944668,7*950272,964789,894075,942800,950272,979305,939491,948404,4*950272,921240,946536,2*950272,949431,950163,666337,73*0
 user="dora" total_up=20021248 until=1799100380 slots=60 slot_s=1 up=51*0,152525,2877287,2868035,2881078,2834432,2836938,2881078,2689875,61*0
 span=1 total_down=111708160 total_up=20021248 until=1799100390 slots=120 slot_s=30 down=117*0,42502144,56504747,12701269 up=119*0,20021248
 span=1 user="alice" total_down=62869504 until=1799100390 slots=120 slot_s=30 down=117*0,41242624,17660249,3966631
 span=1 user="carol" total_down=34619392 until=1799100390 slots=120 slot_s=30 down=118*0,28285141,6334251
 span=1 user="dora" total_up=20021248 until=1799100390 slots=120 slot_s=30 up=119*0,20021248
 span=2 total_down=111708160 total_up=20021248 until=1799100900 slots=96 slot_s=900 down=95*0,111708160,24*0 up=95*0,20021248,24*0
 span=2 user="alice" total_down=62869504 until=1799100900 slots=96 slot_s=900 down=95*0,62869504,24*0
 span=2 user="carol" total_down=34619392 until=1799100900 slots=96 slot_s=900 down=95*0,34619392,24*0
 span=2 user="dora" total_up=20021248 until=1799100900 slots=96 slot_s=900 up=95*0,20021248,24*0
 span=3 total_down=111708160 total_up=20021248 until=1799107200 slots=120 slot_s=21600 down=119*0,111708160 up=119*0,20021248
 span=3 user="alice" total_down=62869504 until=1799107200 slots=120 slot_s=21600 down=119*0,62869504
 span=3 user="carol" total_down=34619392 until=1799107200 slots=120 slot_s=21600 down=119*0,34619392
 span=3 user="dora" total_up=20021248 until=1799107200 slots=120 slot_s=21600 up=119*0,20021248
54970 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="dora" address="192.0.2.6:49496" client="p2ptui 0.9.0" rate_up=2837187 total_up=22904832 load=-1 rates_up=112*0,1808009,2471707,2730781,2791773,2804031,2826814,2819655,2857880 given=253,80,217,19,138,76,218,163,191,169,154,158,11,142,75,61,155,69,53,151,130,33,246,6,181,108,146,1,35,39,213,232,249,129,56,109,140,258,203,96,204,136,102,32,7,55,175,226,255,159,141,122,9,222,17,18,8*0 given_ago=13,107,201,283,376,469,569,651,750,846,927,1022,1113,1212,1290,1390,1487,1567,1665,1761,1853,1884,1977,2058,2153,2252,2330,2425,2522,2604,2702,2803,2884,2991,3086,3167,3264,3345,3444,3536,3634,3714,3810,3905,3988,4084,4180,4264,4359,4445,4537,4635,4729,4813,4899,4996,8*0 rtt_ms=7 pieces=142 is_incoming=1 use=-1 interested=1 buckets="86755465563565566765463334637466" map="909999999990009999909990990000999999009000090009900099999099900990909009099900990900990000990999000099099099990009000900999900909999909909099909990900909999099009990000999000999090900909000099009000000099000009009990990909000900990999900990009909099090099909099099"
55011 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
55011 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c"
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4"
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647"
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2" rate_up=2857880
55220 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 rate_up=2797085 total_down=69206016 total_up=23576576 peers=1 takers=1 finished=1799100367 took_ms=36607 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799100367 is_main=1 spark_down=1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350,13*0 spark_up=23*0,658043,1145385,2242419,2566365,2726159,2760195,2835613,2843764,2867727
55220 rates limit_down_measured=1923751 limit_up_measured=2867727 rate_up=2797085 disk_free=82057457664
55469 pieces group="holidays" name="Summer in Norway.mkv" senders="34603008 carol\x0a21757952 alice\x0a12845056 dave\x0a" rates_down=69*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350,14*0 rates_up=110*0,658043,1145385,2242419,2566365,2726159,2760195,2835613,2843764,2867727,2819971 pieces=264 length=262144 have=264*1 copies=264*0 source=2*128,129,3*128,130,6*128,129,2*128,129,130,2*129,3*128,129,3*128,130,128,130,129,130,129,128,3*129,128,130,129,128,3*130,4*128,129,130,2*129,3*128,129,128,2*130,2*128,5*129,130,129,2*128,2*129,128,2*129,3*128,129,128,6*129,2*130,129,128,3*129,8*128,130,128,2*129,2*130,129,130,129,2*128,130,2*128,3*130,2*128,2*130,128,2*129,130,2*128,2*129,128,129,130,2*128,129,2*128,2*130,3*128,3*129,7*128,129,3*128,130,2*128,129,128,2*129,130,4*128,129,130,128,129,128,130,129,6*128,129,130,2*128,2*129,2*128,129,2*128,2*129,130,3*129,128,130,3*128,130,2*129,130,128,130,129,130,128,130,128,5*129,128,130,2*129,130,4*128,129,130,129,4*128,130,129,130,7*128,2*130,129,4*128,2*129,128,129,6*128,130 down=69*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350,14*0 up=110*0,658043,1145385,2242419,2566365,2726159,2760195,2835613,2843764,2867727,2819971
55720 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="dora" address="192.0.2.6:49496" client="p2ptui 0.9.0" rate_up=2837888 total_up=25051136 load=-1 rates_up=112*0,1808009,2471707,2730781,2791773,2804031,2826814,2819655,2857880 given=27,51,199,30,187,241,174,201,211,253,80,217,19,138,76,218,163,191,169,154,158,11,142,75,61,155,69,53,151,130,33,246,6,181,108,146,1,35,39,213,232,249,129,56,109,140,258,203,96,204,136,102,32,7,55,175,8*0 given_ago=12,26,122,204,294,389,483,574,669,764,858,952,1034,1127,1220,1320,1402,1501,1597,1678,1773,1864,1963,2041,2141,2238,2318,2416,2512,2604,2635,2728,2809,2904,3003,3081,3176,3273,3355,3453,3554,3635,3742,3837,3918,4015,4096,4195,4287,4385,4465,4561,4656,4739,4835,4931,8*0 rtt_ms=4 pieces=154 is_incoming=1 use=-1 interested=1 buckets="86775475564566566765574345637576" map="909999999990009999909990990909999999009000090009990099999099900990909009099900990900990009990999000099099099999009000900999900909999909909099909990900909999099009990000999099999090900909900099009000009099000009909990990909000900990999900990909909099090999909099099"
55961 rows rows=traffic
 total_down=110448640 total_up=25772032 until=1799100381 slots=60 slot_s=1 down=41242624,8*0,1577829,1877394,1884160,1913192,1902412,1886028,1898676,1915060,1902412,1915061,1815314,1874821,1898676,1900544,1915060,1902412,1886028,1913192,1902412,1915061,1786282,1900117,1887896,1942226,1891630,1898676,1900544,1886028,1913192,1902412,1813447,1903853,1902412,1886028,1911495,1916709,1367325,74*0 up=50*0,152525,2877287,2868035,2881078,2834432,2836938,2881078,2836938,2882749,2720972,60*0
 user="alice" total_down=62869504 until=1799100381 slots=60 slot_s=1 down=41242624,8*0,492454,587187,589824,604340,591692,2*589824,604340,591692,589824,560791,600605,591692,589824,604340,591692,589824,604340,591692,589824,560791,600605,591692,589824,604340,591692,2*589824,604340,591692,560791,600605,591692,589824,603803,591639,428277,74*0
 user="carol" total_down=34619392 until=1799100381 slots=60 slot_s=1 down=9*0,811316,933613,948404,6*950272,964789,908591,944668,7*950272,964789,894075,942800,950272,979305,939491,948404,4*950272,921240,946536,2*950272,949431,950163,666337,74*0
 user="dora" total_up=25772032 until=1799100381 slots=60 slot_s=1 up=50*0,152525,2877287,2868035,2881078,2834432,2836938,2881078,2836938,2882749,2720972,60*0
 span=1 total_down=111708160 total_up=25772032 until=1799100390 slots=120 slot_s=30 down=117*0,42502144,56504747,12701269 up=119*0,25772032
 span=1 user="alice" total_down=62869504 until=1799100390 slots=120 slot_s=30 down=117*0,41242624,17660249,3966631
 span=1 user="carol" total_down=34619392 until=1799100390 slots=120 slot_s=30 down=118*0,28285141,6334251
 span=1 user="dora" total_up=25772032 until=1799100390 slots=120 slot_s=30 up=119*0,25772032
 span=2 total_down=111708160 total_up=25772032 until=1799100900 slots=96 slot_s=900 down=95*0,111708160,24*0 up=95*0,25772032,24*0
 span=2 user="alice" total_down=62869504 until=1799100900 slots=96 slot_s=900 down=95*0,62869504,24*0
 span=2 user="carol" total_down=34619392 until=1799100900 slots=96 slot_s=900 down=95*0,34619392,24*0
 span=2 user="dora" total_up=25772032 until=1799100900 slots=96 slot_s=900 up=95*0,25772032,24*0
 span=3 total_down=111708160 total_up=25772032 until=1799107200 slots=120 slot_s=21600 down=119*0,111708160 up=119*0,25772032
 span=3 user="alice" total_down=62869504 until=1799107200 slots=120 slot_s=21600 down=119*0,62869504
 span=3 user="carol" total_down=34619392 until=1799107200 slots=120 slot_s=21600 down=119*0,34619392
 span=3 user="dora" total_up=25772032 until=1799107200 slots=120 slot_s=21600 up=119*0,25772032
55970 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 rate_up=2863001 total_down=69206016 total_up=25788416 peers=1 takers=1 finished=1799100367 took_ms=36607 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799100367 is_main=1 spark_down=1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350,14*0 spark_up=22*0,658043,1145385,2242419,2566365,2726159,2760195,2835613,2843764,2867727,2819971
55970 rates limit_down_measured=1923751 limit_up_measured=2867727 rate_up=2863001 disk_free=82057457664
56011 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
56012 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c"
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4"
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647"
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2" rate_up=2870236
56472 pieces group="holidays" name="Summer in Norway.mkv" senders="34603008 carol\x0a21757952 alice\x0a12845056 dave\x0a" rates_down=68*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350,15*0 rates_up=109*0,658043,1145385,2242419,2566365,2726159,2760195,2835613,2843764,2867727,2819971,2831572 pieces=264 length=262144 have=264*1 copies=264*0 source=2*128,129,3*128,130,6*128,129,2*128,129,130,2*129,3*128,129,3*128,130,128,130,129,130,129,128,3*129,128,130,129,128,3*130,4*128,129,130,2*129,3*128,129,128,2*130,2*128,5*129,130,129,2*128,2*129,128,2*129,3*128,129,128,6*129,2*130,129,128,3*129,8*128,130,128,2*129,2*130,129,130,129,2*128,130,2*128,3*130,2*128,2*130,128,2*129,130,2*128,2*129,128,129,130,2*128,129,2*128,2*130,3*128,3*129,7*128,129,3*128,130,2*128,129,128,2*129,130,4*128,129,130,128,129,128,130,129,6*128,129,130,2*128,2*129,2*128,129,2*128,2*129,130,3*129,128,130,3*128,130,2*129,130,128,130,129,130,128,130,128,5*129,128,130,2*129,130,4*128,129,130,129,4*128,130,129,130,7*128,2*130,129,4*128,2*129,128,129,6*128,130 down=68*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350,15*0 up=109*0,658043,1145385,2242419,2566365,2726159,2760195,2835613,2843764,2867727,2819971,2831572
56472 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="dora" address="192.0.2.6:49496" client="p2ptui 0.9.0" rate_up=2831572 total_up=27197440 load=-1 rates_up=111*0,1808009,2471707,2730781,2791773,2804031,2826814,2819655,2857880,2870236 given=245,117,152,84,41,257,40,205,27,51,199,30,187,241,174,201,211,253,80,217,19,138,76,218,163,191,169,154,158,11,142,75,61,155,69,53,151,130,33,246,6,181,108,146,1,35,39,213,232,249,129,56,109,140,258,203,8*0 given_ago=14,47,144,237,314,410,509,590,684,778,874,956,1046,1141,1235,1326,1421,1516,1610,1704,1786,1879,1972,2072,2154,2253,2349,2430,2525,2616,2715,2793,2893,2990,3070,3168,3264,3356,3387,3480,3561,3656,3755,3833,3928,4025,4107,4205,4306,4387,4494,4589,4670,4767,4848,4947,8*0 rtt_ms=5 pieces=169 is_incoming=1 use=-1 interested=1 buckets="86787486665576576775574465637578" map="909999999990009999909990999909999999009990090009999099999099990990999009099900990909990009990999000099099999999009000900999909909999909909099909990900999999099009990000999099999090900909900099009090909099900009909990990909000900990999900990909909099090999999999099"
56722 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 rate_up=2847132 total_down=69206016 total_up=27934720 peers=1 takers=1 finished=1799100367 took_ms=36607 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799100367 is_main=1 spark_down=1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350,15*0 spark_up=21*0,658043,1145385,2242419,2566365,2726159,2760195,2835613,2843764,2867727,2819971,2831572
56722 rates limit_down_measured=1923751 limit_up_measured=2867727 rate_up=2847132 disk_free=82057457664
57223 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="dora" address="192.0.2.6:49496" client="p2ptui 0.9.0" rate_up=2783484 total_up=29294592 load=-1 rates_up=110*0,1808009,2471707,2730781,2791773,2804031,2826814,2819655,2857880,2870236,2790040 given=87,14,13,14,13,12,112,223,208,221,245,117,152,84,41,257,40,205,27,51,199,30,187,241,174,201,211,253,80,217,19,138,76,218,163,191,169,154,158,11,142,75,61,155,69,53,151,130,33,246,6,181,108,146,1,35,39,213,6*0 given_ago=28,60,120,136,167,244,346,424,516,613,706,798,895,988,1065,1161,1260,1341,1435,1529,1625,1707,1797,1892,1986,2077,2172,2267,2361,2455,2537,2630,2723,2823,2905,3004,3100,3181,3276,3367,3466,3544,3644,3741,3821,3919,4015,4107,4138,4231,4312,4407,4506,4584,4679,4776,4858,4956,6*0 rtt_ms=7 pieces=183 is_incoming=1 use=-1 interested=1 buckets="89888486665577676885575466747678" map="909999999999999999999990999909999999909990090009999099999099990990999009099900990909990009990999000099099999999909009900999909909999909909099999990909999999099009990000999099999090909909900099009090909099900909909990990999900900990999900990909999099090999999999099"
57474 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 rate_up=2859160 total_down=69206016 total_up=30081024 peers=1 takers=1 finished=1799100367 took_ms=36607 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799100367 is_main=1 spark_down=1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350,16*0 spark_up=20*0,658043,1145385,2242419,2566365,2726159,2760195,2835613,2843764,2867727,2819971,2831572,2859160
57474 rates limit_down_measured=1923751 limit_up_measured=2867727 rate_up=2859160 disk_free=82057457664
57474 pieces group="holidays" name="Summer in Norway.mkv" senders="34603008 carol\x0a21757952 alice\x0a12845056 dave\x0a" rates_down=67*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350,16*0 rates_up=108*0,658043,1145385,2242419,2566365,2726159,2760195,2835613,2843764,2867727,2819971,2831572,2859160 pieces=264 length=262144 have=264*1 copies=264*0 source=2*128,129,3*128,130,6*128,129,2*128,129,130,2*129,3*128,129,3*128,130,128,130,129,130,129,128,3*129,128,130,129,128,3*130,4*128,129,130,2*129,3*128,129,128,2*130,2*128,5*129,130,129,2*128,2*129,128,2*129,3*128,129,128,6*129,2*130,129,128,3*129,8*128,130,128,2*129,2*130,129,130,129,2*128,130,2*128,3*130,2*128,2*130,128,2*129,130,2*128,2*129,128,129,130,2*128,129,2*128,2*130,3*128,3*129,7*128,129,3*128,130,2*128,129,128,2*129,130,4*128,129,130,128,129,128,130,129,6*128,129,130,2*128,2*129,2*128,129,2*128,2*129,130,3*129,128,130,3*128,130,2*129,130,128,130,129,130,128,130,128,5*129,128,130,2*129,130,4*128,129,130,129,4*128,130,129,130,7*128,2*130,129,4*128,2*129,128,129,6*128,130 down=67*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350,16*0 up=108*0,658043,1145385,2242419,2566365,2726159,2760195,2835613,2843764,2867727,2819971,2831572,2859160
57962 rows rows=traffic
 total_down=69206016 total_up=31440896 until=1799100383 slots=60 slot_s=1 down=7*0,1577829,1877394,1884160,1913192,1902412,1886028,1898676,1915060,1902412,1915061,1815314,1874821,1898676,1900544,1915060,1902412,1886028,1913192,1902412,1915061,1786282,1900117,1887896,1942226,1891630,1898676,1900544,1886028,1913192,1902412,1813447,1903853,1902412,1886028,1911495,1916709,1367325,76*0 up=48*0,152525,2877287,2868035,2881078,2834432,2836938,2881078,2836938,2882749,2860236,2793079,2736521,60*0
 user="alice" total_down=21626880 until=1799100383 slots=60 slot_s=1 down=7*0,492454,587187,589824,604340,591692,2*589824,604340,591692,589824,560791,600605,591692,589824,604340,591692,589824,604340,591692,589824,560791,600605,591692,589824,604340,591692,2*589824,604340,591692,560791,600605,591692,589824,603803,591639,428277,76*0
 user="carol" total_down=34619392 until=1799100383 slots=60 slot_s=1 down=7*0,811316,933613,948404,6*950272,964789,908591,944668,7*950272,964789,894075,942800,950272,979305,939491,948404,4*950272,921240,946536,2*950272,949431,950163,666337,76*0
 user="dora" total_up=31440896 until=1799100383 slots=60 slot_s=1 up=48*0,152525,2877287,2868035,2881078,2834432,2836938,2881078,2836938,2882749,2860236,2793079,2736521,60*0
 span=1 total_down=111708160 total_up=31440896 until=1799100390 slots=120 slot_s=30 down=117*0,42502144,56504747,12701269 up=119*0,31440896
 span=1 user="alice" total_down=62869504 until=1799100390 slots=120 slot_s=30 down=117*0,41242624,17660249,3966631
 span=1 user="carol" total_down=34619392 until=1799100390 slots=120 slot_s=30 down=118*0,28285141,6334251
 span=1 user="dora" total_up=31440896 until=1799100390 slots=120 slot_s=30 up=119*0,31440896
 span=2 total_down=111708160 total_up=31440896 until=1799100900 slots=96 slot_s=900 down=95*0,111708160,24*0 up=95*0,31440896,24*0
 span=2 user="alice" total_down=62869504 until=1799100900 slots=96 slot_s=900 down=95*0,62869504,24*0
 span=2 user="carol" total_down=34619392 until=1799100900 slots=96 slot_s=900 down=95*0,34619392,24*0
 span=2 user="dora" total_up=31440896 until=1799100900 slots=96 slot_s=900 up=95*0,31440896,24*0
 span=3 total_down=111708160 total_up=31440896 until=1799107200 slots=120 slot_s=21600 down=119*0,111708160 up=119*0,31440896
 span=3 user="alice" total_down=62869504 until=1799107200 slots=120 slot_s=21600 down=119*0,62869504
 span=3 user="carol" total_down=34619392 until=1799107200 slots=120 slot_s=21600 down=119*0,34619392
 span=3 user="dora" total_up=31440896 until=1799107200 slots=120 slot_s=21600 up=119*0,31440896
57974 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="dora" address="192.0.2.6:49496" client="p2ptui 0.9.0" rate_up=2843109 total_up=31490048 load=-1 rates_up=109*0,1808009,2471707,2730781,2791773,2804031,2826814,2819655,2857880,2870236,2790040,2829955 given=98,63,190,52,247,166,88,73,87,14,13,14,13,12,112,223,208,221,245,117,152,84,41,257,40,205,27,51,199,30,187,241,174,201,211,253,80,217,19,138,76,218,163,191,169,154,158,11,142,75,61,155,69,53,151,130,33,246,6*0 given_ago=5,75,168,262,361,443,537,619,714,810,870,886,917,994,1096,1174,1266,1363,1456,1548,1645,1738,1815,1911,2010,2091,2185,2279,2375,2457,2547,2642,2736,2827,2922,3017,3111,3205,3287,3380,3473,3573,3655,3754,3850,3931,4026,4117,4216,4294,4394,4491,4571,4669,4765,4857,4888,4981,6*0 rtt_ms=7 pieces=196 is_incoming=1 use=-1 interested=1 buckets="89998497767578676886675666747778" map="909999999999999999999999999999999999909990090009999999999099999990999009999900990909999909990999000099099999999999009900999909909999909909099999990909999999099099990900999099999090909909900999009990909099900909909990990999900900990999900990909999999090999999999099"
58012 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
58012 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c"
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4"
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647"
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2" rate_up=2829955
58225 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 rate_up=2855647 total_down=69206016 total_up=32227328 peers=1 takers=1 finished=1799100367 took_ms=36607 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799100367 is_main=1 spark_down=1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350,16*0 spark_up=20*0,658043,1145385,2242419,2566365,2726159,2760195,2835613,2843764,2867727,2819971,2831572,2859160
58225 rates limit_down_measured=1923751 limit_up_measured=2867727 rate_up=2855647 disk_free=82057457664
58474 pieces group="holidays" name="Summer in Norway.mkv" senders="34603008 carol\x0a21757952 alice\x0a12845056 dave\x0a" rates_down=66*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350,17*0 rates_up=107*0,658043,1145385,2242419,2566365,2726159,2760195,2835613,2843764,2867727,2819971,2831572,2859160,2837426 pieces=264 length=262144 have=264*1 copies=264*0 source=2*128,129,3*128,130,6*128,129,2*128,129,130,2*129,3*128,129,3*128,130,128,130,129,130,129,128,3*129,128,130,129,128,3*130,4*128,129,130,2*129,3*128,129,128,2*130,2*128,5*129,130,129,2*128,2*129,128,2*129,3*128,129,128,6*129,2*130,129,128,3*129,8*128,130,128,2*129,2*130,129,130,129,2*128,130,2*128,3*130,2*128,2*130,128,2*129,130,2*128,2*129,128,129,130,2*128,129,2*128,2*130,3*128,3*129,7*128,129,3*128,130,2*128,129,128,2*129,130,4*128,129,130,128,129,128,130,129,6*128,129,130,2*128,2*129,2*128,129,2*128,2*129,130,3*129,128,130,3*128,130,2*129,130,128,130,129,130,128,130,128,5*129,128,130,2*129,130,4*128,129,130,129,4*128,130,129,130,7*128,2*130,129,4*128,2*129,128,129,6*128,130 down=66*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350,17*0 up=107*0,658043,1145385,2242419,2566365,2726159,2760195,2835613,2843764,2867727,2819971,2831572,2859160,2837426
58724 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="dora" address="192.0.2.6:49496" client="p2ptui 0.9.0" rate_up=2845168 total_up=33636352 load=-1 rates_up=109*0,1808009,2471707,2730781,2791773,2804031,2826814,2819655,2857880,2870236,2790040,2829955 given=38,103,77,227,180,212,188,89,98,63,190,52,247,166,88,73,87,14,13,14,13,12,112,223,208,221,245,117,152,84,41,257,40,205,27,51,199,30,187,241,174,201,211,253,80,217,19,138,76,218,163,191,169,154,158,11,142,7*0 given_ago=5,85,181,279,357,452,552,646,739,826,919,1013,1112,1194,1288,1370,1465,1561,1621,1637,1668,1745,1847,1925,2017,2114,2207,2299,2396,2489,2566,2662,2761,2842,2936,3030,3126,3208,3298,3393,3487,3578,3673,3768,3862,3956,4038,4131,4224,4324,4406,4505,4601,4682,4777,4868,4967,7*0 rtt_ms=6 pieces=209 is_incoming=1 use=-1 interested=1 buckets="89998498778678688886686768757778" map="909999999999999999999999999999999999909990090009999999999099999999999009999990990909999999990999090099099999999999009900999909999999909999999999990909999999099099990900999099999099909909990999909990909099909909999990990999900990990999900990909999999090999999999099"
58974 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 rate_up=2821732 total_down=69206016 total_up=34324480 peers=1 takers=1 finished=1799100367 took_ms=36607 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799100367 is_main=1 spark_down=1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350,17*0 spark_up=19*0,658043,1145385,2242419,2566365,2726159,2760195,2835613,2843764,2867727,2819971,2831572,2859160,2837426
58974 rates limit_down_measured=1923751 limit_up_measured=2867727 rate_up=2821732 disk_free=82057457664
59476 pieces group="holidays" name="Summer in Norway.mkv" senders="34603008 carol\x0a21757952 alice\x0a12845056 dave\x0a" rates_down=65*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350,18*0 rates_up=106*0,658043,1145385,2242419,2566365,2726159,2760195,2835613,2843764,2867727,2819971,2831572,2859160,2837426,2853101 pieces=264 length=262144 have=264*1 copies=264*0 source=2*128,129,3*128,130,6*128,129,2*128,129,130,2*129,3*128,129,3*128,130,128,130,129,130,129,128,3*129,128,130,129,128,3*130,4*128,129,130,2*129,3*128,129,128,2*130,2*128,5*129,130,129,2*128,2*129,128,2*129,3*128,129,128,6*129,2*130,129,128,3*129,8*128,130,128,2*129,2*130,129,130,129,2*128,130,2*128,3*130,2*128,2*130,128,2*129,130,2*128,2*129,128,129,130,2*128,129,2*128,2*130,3*128,3*129,7*128,129,3*128,130,2*128,129,128,2*129,130,4*128,129,130,128,129,128,130,129,6*128,129,130,2*128,2*129,2*128,129,2*128,2*129,130,3*129,128,130,3*128,130,2*129,130,128,130,129,130,128,130,128,5*129,128,130,2*129,130,4*128,129,130,129,4*128,130,129,130,7*128,2*130,129,4*128,2*129,128,129,6*128,130 down=65*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350,18*0 up=106*0,658043,1145385,2242419,2566365,2726159,2760195,2835613,2843764,2867727,2819971,2831572,2859160,2837426,2853101
59476 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="dora" address="192.0.2.6:49496" client="p2ptui 0.9.0" rate_up=2853101 total_up=35799040 load=-1 rates_up=108*0,1808009,2471707,2730781,2791773,2804031,2826814,2819655,2857880,2870236,2790040,2829955,2858655 given=78,116,216,168,160,242,178,93,115,38,103,77,227,180,212,188,89,98,63,190,52,247,166,88,73,87,14,13,14,13,12,112,223,208,221,245,117,152,84,41,257,40,205,27,51,199,30,187,241,174,201,211,253,80,217,19,138,76,6*0 given_ago=2*12,109,206,289,380,477,571,665,741,837,933,1031,1109,1204,1304,1398,1491,1578,1671,1765,1864,1946,2040,2122,2217,2313,2373,2389,2420,2497,2599,2677,2769,2866,2959,3051,3148,3241,3318,3414,3513,3594,3688,3782,3878,3960,4050,4145,4239,4330,4425,4520,4614,4708,4790,4883,4976,6*0 rtt_ms=7 pieces=224 is_incoming=1 use=-1 interested=1 buckets="89999698878789788887796768867879" map="909999999999999999999999999999999999999999099009999999999099999999999909999990990909999999999999090099999999999999909990999909999999909999999999990909999999099999990909999099999999909909990999909990909099909909999999990999990990990999900990999999999090999999999999"
59727 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 rate_up=2853606 total_down=69206016 total_up=36519936 peers=1 takers=1 finished=1799100367 took_ms=36607 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799100367 is_main=1 spark_down=1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350,18*0 spark_up=18*0,658043,1145385,2242419,2566365,2726159,2760195,2835613,2843764,2867727,2819971,2831572,2859160,2837426,2853101
59727 rates limit_down_measured=1923751 limit_up_measured=2881736 rate_up=2853606 disk_free=82057457664
59962 rows rows=traffic
 total_down=69206016 total_up=37208064 until=1799100385 slots=60 slot_s=1 down=5*0,1577829,1877394,1884160,1913192,1902412,1886028,1898676,1915060,1902412,1915061,1815314,1874821,1898676,1900544,1915060,1902412,1886028,1913192,1902412,1915061,1786282,1900117,1887896,1942226,1891630,1898676,1900544,1886028,1913192,1902412,1813447,1903853,1902412,1886028,1911495,1916709,1367325,78*0 up=46*0,152525,2877287,2868035,2881078,2834432,2836938,2881078,2836938,2882749,2860236,2793079,2883584,2883437,2736668,60*0
 user="alice" total_down=21626880 until=1799100385 slots=60 slot_s=1 down=5*0,492454,587187,589824,604340,591692,2*589824,604340,591692,589824,560791,600605,591692,589824,604340,591692,589824,604340,591692,589824,560791,600605,591692,589824,604340,591692,2*589824,604340,591692,560791,600605,591692,589824,603803,591639,428277,78*0
 user="carol" total_down=34619392 until=1799100385 slots=60 slot_s=1 down=5*0,811316,933613,948404,6*950272,964789,908591,944668,7*950272,964789,894075,942800,950272,979305,939491,948404,4*950272,921240,946536,2*950272,949431,950163,666337,78*0
 user="dora" total_up=37208064 until=1799100385 slots=60 slot_s=1 up=46*0,152525,2877287,2868035,2881078,2834432,2836938,2881078,2836938,2882749,2860236,2793079,2883584,2883437,2736668,60*0
 span=1 total_down=111708160 total_up=37208064 until=1799100390 slots=120 slot_s=30 down=117*0,42502144,56504747,12701269 up=119*0,37208064
 span=1 user="alice" total_down=62869504 until=1799100390 slots=120 slot_s=30 down=117*0,41242624,17660249,3966631
 span=1 user="carol" total_down=34619392 until=1799100390 slots=120 slot_s=30 down=118*0,28285141,6334251
 span=1 user="dora" total_up=37208064 until=1799100390 slots=120 slot_s=30 up=119*0,37208064
 span=2 total_down=111708160 total_up=37208064 until=1799100900 slots=96 slot_s=900 down=95*0,111708160,24*0 up=95*0,37208064,24*0
 span=2 user="alice" total_down=62869504 until=1799100900 slots=96 slot_s=900 down=95*0,62869504,24*0
 span=2 user="carol" total_down=34619392 until=1799100900 slots=96 slot_s=900 down=95*0,34619392,24*0
 span=2 user="dora" total_up=37208064 until=1799100900 slots=96 slot_s=900 up=95*0,37208064,24*0
 span=3 total_down=111708160 total_up=37208064 until=1799107200 slots=120 slot_s=21600 down=119*0,111708160 up=119*0,37208064
 span=3 user="alice" total_down=62869504 until=1799107200 slots=120 slot_s=21600 down=119*0,62869504
 span=3 user="carol" total_down=34619392 until=1799107200 slots=120 slot_s=21600 down=119*0,34619392
 span=3 user="dora" total_up=37208064 until=1799107200 slots=120 slot_s=21600 up=119*0,37208064
60012 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
60012 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c"
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4"
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647"
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2" rate_up=2863577
60227 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="dora" address="192.0.2.6:49496" client="p2ptui 0.9.0" rate_up=2798386 total_up=37896192 load=-1 rates_up=107*0,1808009,2471707,2730781,2791773,2804031,2826814,2819655,2857880,2870236,2790040,2829955,2858655,2863577 given=81,47,58,228,165,71,231,225,78,116,216,168,160,242,178,93,115,38,103,77,227,180,212,188,89,98,63,190,52,247,166,88,73,87,14,13,14,13,12,112,223,208,221,245,117,152,84,41,257,40,205,27,51,199,30,187,241,174,6*0 given_ago=28,46,129,224,321,399,498,584,683,763,860,957,1040,1131,1228,1322,1416,1492,1588,1684,1782,1860,1955,2055,2149,2242,2329,2422,2516,2615,2697,2791,2873,2968,3064,3124,3140,3171,3248,3350,3428,3520,3617,3710,3802,3899,3992,4069,4165,4264,4345,4439,4533,4629,4711,4801,4896,4990,6*0 rtt_ms=7 pieces=235 is_incoming=1 use=-1 interested=1 buckets="99999698988789988888796768899879" map="999999999999999999999999999999999999999999099009999999999099999999999999999999990909999999999999090099999999999999999999999909999999909999999999990909999999099999999909999099999999909909990999909990909099909909999999990999999999999999999990999999999090999999999999"
60323 rows rows=news
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" size=69206016 publisher="alice" time=1799093125 seeders=4 leechers=1 holders="alice\x0acarol\x0adave" holders_off="" piece_count=264 piece_length=262144 state=7 have=69206016 copies=4
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="02652a6bf8f6c7c0590b33ba3f0cacf184011753ffec554f7a157aaea4c178f7" size=22020096 publisher="alice" time=1799089525 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="5d1d346864c3cc6fd83dce6c643b7b5cbba9d090c606d5abc61f1cd9a3e67072" size=12016896 is_directory=1 files=200 publisher="carol" time=1799082325 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
60480 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 rate_up=2815823 total_down=69206016 total_up=38633472 peers=1 takers=1 finished=1799100367 took_ms=36607 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799100367 is_main=1 spark_down=1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350,19*0 spark_up=17*0,658043,1145385,2242419,2566365,2726159,2760195,2835613,2843764,2867727,2819971,2831572,2859160,2837426,2853101,2815823
60480 rates limit_down_measured=1923751 limit_up_measured=2881736 rate_up=2815823 disk_free=81981493248
60480 pieces group="holidays" name="Summer in Norway.mkv" senders="34603008 carol\x0a21757952 alice\x0a12845056 dave\x0a" rates_down=64*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350,19*0 rates_up=105*0,658043,1145385,2242419,2566365,2726159,2760195,2835613,2843764,2867727,2819971,2831572,2859160,2837426,2853101,2815823 pieces=264 length=262144 have=264*1 copies=264*0 source=2*128,129,3*128,130,6*128,129,2*128,129,130,2*129,3*128,129,3*128,130,128,130,129,130,129,128,3*129,128,130,129,128,3*130,4*128,129,130,2*129,3*128,129,128,2*130,2*128,5*129,130,129,2*128,2*129,128,2*129,3*128,129,128,6*129,2*130,129,128,3*129,8*128,130,128,2*129,2*130,129,130,129,2*128,130,2*128,3*130,2*128,2*130,128,2*129,130,2*128,2*129,128,129,130,2*128,129,2*128,2*130,3*128,3*129,7*128,129,3*128,130,2*128,129,128,2*129,130,4*128,129,130,128,129,128,130,129,6*128,129,130,2*128,2*129,2*128,129,2*128,2*129,130,3*129,128,130,3*128,130,2*129,130,128,130,129,130,128,130,128,5*129,128,130,2*129,130,4*128,129,130,129,4*128,130,129,130,7*128,2*130,129,4*128,2*129,128,129,6*128,130 down=64*0,229817,1285204,1683170,1824570,1877801,1888079,1907057,1898283,1902295,1898323,1816406,1857022,1882617,1919898,1905088,1882766,1899887,1900219,1904287,1910149,1895103,1848695,1872526,1894949,1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350,19*0 up=105*0,658043,1145385,2242419,2566365,2726159,2760195,2835613,2843764,2867727,2819971,2831572,2859160,2837426,2853101,2815823
60981 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="dora" address="192.0.2.6:49496" client="p2ptui 0.9.0" rate_up=2840561 total_up=40091648 load=-1 rates_up=106*0,1808009,2471707,2730781,2791773,2804031,2826814,2819655,2857880,2870236,2790040,2829955,2858655,2863577,2849478 given=83,182,97,198,202,189,167,200,81,47,58,228,165,71,231,225,78,116,216,168,160,242,178,93,115,38,103,77,227,180,212,188,89,98,63,190,52,247,166,88,73,87,14,13,14,13,12,112,223,208,221,245,117,152,84,41,257,7*0 given_ago=2,70,152,250,331,425,518,610,706,800,883,978,1075,1153,1252,1338,1437,1517,1614,1711,1794,1885,1982,2076,2170,2246,2342,2438,2536,2614,2709,2809,2903,2996,3083,3176,3270,3369,3451,3545,3627,3722,3818,3878,3894,3925,4002,4104,4182,4274,4371,4464,4556,4653,4746,4823,4919,7*0 rtt_ms=9 pieces=251 is_incoming=1 use=-1 interested=1 buckets="99999899998899988889998889899889" map="999999999999999999999999999999999999999999099999999999999999999999999999999999999909999999999999990999999999999999999999999909999999909999999999990909999999999999999999999999999999999909999999909999999999909999999999990999999999999999999990999999999990999999999999"
61234 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 rate_up=2814211 total_down=69206016 total_up=40779776 peers=1 takers=1 finished=1799100367 took_ms=36607 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799100367 is_main=1 spark_down=1889954,1891034,1919026,1890389,1894237,1907049,1901037,1834323,1887655,1886523,1893949,1903353,1907350,19*0 spark_up=17*0,658043,1145385,2242419,2566365,2726159,2760195,2835613,2843764,2867727,2819971,2831572,2859160,2837426,2853101,2815823
61234 rates limit_down_measured=1923751 limit_up_measured=2881736 rate_up=2814211 disk_free=81981493248
61735 rows group="holidays" name="Summer in Norway.mkv" rows=peers
61963 rows rows=lately
 time=1799100387 kind=3 user="dora" group="holidays" name="Summer in Norway.mkv" files=1 bytes=41598976 text="dora downloaded Summer in Norway.mkv from you, 40 MiB"
 time=1799100367 kind=1 group="holidays" name="Summer in Norway.mkv" files=1 bytes=69206016 text="Summer in Norway.mkv is downloaded: 66 MiB in 36 s, from carol 50%, alice 31%, dave 19%"
 time=1799100324 user="alice" group="holidays" name="Summer in Norway.mkv" files=4 bytes=132468736 text="alice shared 4 items with holidays"
 time=1799100322 user="carol" group="holidays" name="photos-2026" files=1 bytes=12016896 text="carol shared photos-2026 with holidays"
 time=1799100321 kind=1 group="holidays" name="Winter 2025.mkv" files=2 bytes=41242624 text="2 items of holidays are downloaded, 39 MiB"
 time=1799100321 user="dave" group="holidays" name="route.gpx" files=1 bytes=1259520 text="dave shared route.gpx with holidays"
 time=1799100321 user="carol" group="singers" name="Requiem, rehearsal 3.flac" files=1 bytes=3174400 text="carol shared Requiem, rehearsal 3.flac with singers"
 time=1799100321 kind=5 user="carol" group="singers" text="you are in singers now, carol let you in"
 time=1799100321 kind=1 group="holidays" name="route.gpx" files=1 bytes=1259520 text="route.gpx is downloaded, from dave"
 time=1799100320 kind=4 user="dave" text="dave came online"
 time=1799100319 kind=4 user="carol" text="carol came online"
 time=1799100318 kind=5 user="alice" group="holidays" text="you are in holidays now, alice let you in"
61963 rows rows=traffic
 total_down=69206016 total_up=41598976 until=1799100387 slots=60 slot_s=1 down=3*0,1577829,1877394,1884160,1913192,1902412,1886028,1898676,1915060,1902412,1915061,1815314,1874821,1898676,1900544,1915060,1902412,1886028,1913192,1902412,1915061,1786282,1900117,1887896,1942226,1891630,1898676,1900544,1886028,1913192,1902412,1813447,1903853,1902412,1886028,1911495,1916709,1367325,80*0 up=44*0,152525,2877287,2868035,2881078,2834432,2836938,2881078,2836938,2882749,2860236,2793079,2883584,2883437,2878390,2802580,1446610,60*0
 user="alice" total_down=21626880 until=1799100387 slots=60 slot_s=1 down=3*0,492454,587187,589824,604340,591692,2*589824,604340,591692,589824,560791,600605,591692,589824,604340,591692,589824,604340,591692,589824,560791,600605,591692,589824,604340,591692,2*589824,604340,591692,560791,600605,591692,589824,603803,591639,428277,80*0
 user="carol" total_down=34619392 until=1799100387 slots=60 slot_s=1 down=3*0,811316,933613,948404,6*950272,964789,908591,944668,7*950272,964789,894075,942800,950272,979305,939491,948404,4*950272,921240,946536,2*950272,949431,950163,666337,80*0
 user="dora" total_up=41598976 until=1799100387 slots=60 slot_s=1 up=44*0,152525,2877287,2868035,2881078,2834432,2836938,2881078,2836938,2882749,2860236,2793079,2883584,2883437,2878390,2802580,1446610,60*0
 span=1 total_down=111708160 total_up=41598976 until=1799100390 slots=120 slot_s=30 down=117*0,42502144,56504747,12701269 up=119*0,41598976
 span=1 user="alice" total_down=62869504 until=1799100390 slots=120 slot_s=30 down=117*0,41242624,17660249,3966631
 span=1 user="carol" total_down=34619392 until=1799100390 slots=120 slot_s=30 down=118*0,28285141,6334251
 span=1 user="dora" total_up=41598976 until=1799100390 slots=120 slot_s=30 up=119*0,41598976
 span=2 total_down=111708160 total_up=41598976 until=1799100900 slots=96 slot_s=900 down=95*0,111708160,24*0 up=95*0,41598976,24*0
 span=2 user="alice" total_down=62869504 until=1799100900 slots=96 slot_s=900 down=95*0,62869504,24*0
 span=2 user="carol" total_down=34619392 until=1799100900 slots=96 slot_s=900 down=95*0,34619392,24*0
 span=2 user="dora" total_up=41598976 until=1799100900 slots=96 slot_s=900 up=95*0,41598976,24*0
 span=3 total_down=111708160 total_up=41598976 until=1799107200 slots=120 slot_s=21600 down=119*0,111708160 up=119*0,41598976
 span=3 user="alice" total_down=62869504 until=1799107200 slots=120 slot_s=21600 down=119*0,62869504
 span=3 user="carol" total_down=34619392 until=1799107200 slots=120 slot_s=21600 down=119*0,34619392
 span=3 user="dora" total_up=41598976 until=1799107200 slots=120 slot_s=21600 up=119*0,41598976
61986 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 total_down=69206016 total_up=41598976 finished=1799100367 took_ms=36607 givers="carol 50%, alice 31%, dave 19%" is_main=1
61986 rates limit_down_measured=1923751 limit_up_measured=2881736 disk_free=81981493248
61986 pieces group="holidays" name="Summer in Norway.mkv" senders="34603008 carol\x0a21757952 alice\x0a12845056 dave\x0a" pieces=264 length=262144 have=264*1 copies=264*0 source=2*128,129,3*128,130,6*128,129,2*128,129,130,2*129,3*128,129,3*128,130,128,130,129,130,129,128,3*129,128,130,129,128,3*130,4*128,129,130,2*129,3*128,129,128,2*130,2*128,5*129,130,129,2*128,2*129,128,2*129,3*128,129,128,6*129,2*130,129,128,3*129,8*128,130,128,2*129,2*130,129,130,129,2*128,130,2*128,3*130,2*128,2*130,128,2*129,130,2*128,2*129,128,129,130,2*128,129,2*128,2*130,3*128,3*129,7*128,129,3*128,130,2*128,129,128,2*129,130,4*128,129,130,128,129,128,130,129,6*128,129,130,2*128,2*129,2*128,129,2*128,2*129,130,3*129,128,130,3*128,130,2*129,130,128,130,129,130,128,130,128,5*129,128,130,2*129,130,4*128,129,130,129,4*128,130,129,130,7*128,2*130,129,4*128,2*129,128,129,6*128,130
62013 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
62013 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c"
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4"
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647"
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
63179 rows group="holidays" part=2 rows=files
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" size=69206016 publisher="alice" time=1799093125 seeders=5 holders="alice\x0acarol\x0adave\x0adora" holders_off="" piece_count=264 piece_length=262144 state=7 have=69206016 copies=5
63431 rows rows=news
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" size=69206016 publisher="alice" time=1799093125 seeders=5 holders="alice\x0acarol\x0adave\x0adora" holders_off="" piece_count=264 piece_length=262144 state=7 have=69206016 copies=5
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="02652a6bf8f6c7c0590b33ba3f0cacf184011753ffec554f7a157aaea4c178f7" size=22020096 publisher="alice" time=1799089525 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="5d1d346864c3cc6fd83dce6c643b7b5cbba9d090c606d5abc61f1cd9a3e67072" size=12016896 is_directory=1 files=200 publisher="carol" time=1799082325 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
70323 rows rows=news
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" size=69206016 publisher="alice" time=1799093125 seeders=5 holders="alice\x0acarol\x0adave\x0adora" holders_off="" piece_count=264 piece_length=262144 state=7 have=69206016 copies=5
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="02652a6bf8f6c7c0590b33ba3f0cacf184011753ffec554f7a157aaea4c178f7" size=22020096 publisher="alice" time=1799089525 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="5d1d346864c3cc6fd83dce6c643b7b5cbba9d090c606d5abc61f1cd9a3e67072" size=12016896 is_directory=1 files=200 publisher="carol" time=1799082325 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
72147 rows group="holidays" part=2 gone="0de442196a41f90e7f57f0717c4619694d07595ec9a784c9884aba537f9990ac\x0a" rows=files
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="1032acd0e297ed8305728ffcc5fb1522e765fb208ae839dd779263591a16837b" size=40894464 publisher="alice" time=1799100397 seeders=1 is_new=1 is_version=1 piece_count=156 piece_length=262144 has_update=1 update_bytes=7077888 update_changes=1
72147 rates limit_down_measured=1923751 limit_up_measured=2881736 disk_free=81999142912
72157 reply asked=CHANGES group="holidays" name="Winter 2025.mkv" rows=changes
 path="Winter 2025.mkv" kind=1 source=1 size=40894464
72245 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=3 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
72245 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c"
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4"
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647"
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
72403 rows part=2 rows=transfers
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="0de442196a41f90e7f57f0717c4619694d07595ec9a784c9884aba537f9990ac" path="/home/bob/Winter 2025.mkv" state=8 priority=1 size=40894464 have=40894464 piece_count=156 pieces_have=156 piece_length=262144 is_only_here=1 finished=1799100321 took_ms=251 givers="alice" last_holder="alice" last_held=1799100321 is_main=1
72695 rows rows=news
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="1032acd0e297ed8305728ffcc5fb1522e765fb208ae839dd779263591a16837b" size=40894464 publisher="alice" time=1799100397 seeders=1 is_new=1 is_version=1 piece_count=156 piece_length=262144 copies=1 has_update=1 update_bytes=7077888 update_changes=1
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" size=69206016 publisher="alice" time=1799093125 seeders=5 holders="alice\x0acarol\x0adave\x0adora" holders_off="" piece_count=264 piece_length=262144 state=7 have=69206016 copies=5
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="02652a6bf8f6c7c0590b33ba3f0cacf184011753ffec554f7a157aaea4c178f7" size=22020096 publisher="alice" time=1799089525 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="5d1d346864c3cc6fd83dce6c643b7b5cbba9d090c606d5abc61f1cd9a3e67072" size=12016896 is_directory=1 files=200 publisher="carol" time=1799082325 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
72886 rows group="holidays" part=2 rows=files
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="1032acd0e297ed8305728ffcc5fb1522e765fb208ae839dd779263591a16837b" size=40894464 publisher="alice" time=1799100397 seeders=1 is_new=1 is_version=1 piece_count=156 piece_length=262144 copies=1 has_update=1 update_bytes=7077888 update_changes=1
72895 notice text="alice updated Winter 2025.mkv" level=1 time=1799100398 group="holidays" name="Winter 2025.mkv"
73197 rows rows=lately
 time=1799100397 kind=6 user="alice" group="holidays" name="Winter 2025.mkv" text="alice updated Winter 2025.mkv"
 time=1799100387 kind=3 user="dora" group="holidays" name="Summer in Norway.mkv" files=1 bytes=41598976 text="dora downloaded Summer in Norway.mkv from you, 40 MiB"
 time=1799100367 kind=1 group="holidays" name="Summer in Norway.mkv" files=1 bytes=69206016 text="Summer in Norway.mkv is downloaded: 66 MiB in 36 s, from carol 50%, alice 31%, dave 19%"
 time=1799100324 user="alice" group="holidays" name="Summer in Norway.mkv" files=4 bytes=132468736 text="alice shared 4 items with holidays"
 time=1799100322 user="carol" group="holidays" name="photos-2026" files=1 bytes=12016896 text="carol shared photos-2026 with holidays"
 time=1799100321 kind=1 group="holidays" name="Winter 2025.mkv" files=2 bytes=41242624 text="2 items of holidays are downloaded, 39 MiB"
 time=1799100321 user="dave" group="holidays" name="route.gpx" files=1 bytes=1259520 text="dave shared route.gpx with holidays"
 time=1799100321 user="carol" group="singers" name="Requiem, rehearsal 3.flac" files=1 bytes=3174400 text="carol shared Requiem, rehearsal 3.flac with singers"
 time=1799100321 kind=5 user="carol" group="singers" text="you are in singers now, carol let you in"
 time=1799100321 kind=1 group="holidays" name="route.gpx" files=1 bytes=1259520 text="route.gpx is downloaded, from dave"
 time=1799100320 kind=4 user="dave" text="dave came online"
 time=1799100319 kind=4 user="carol" text="carol came online"
 time=1799100318 kind=5 user="alice" group="holidays" text="you are in holidays now, alice let you in"
73438 rows rows=news
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="1032acd0e297ed8305728ffcc5fb1522e765fb208ae839dd779263591a16837b" size=40894464 publisher="alice" time=1799100397 seeders=1 is_new=1 is_version=1 piece_count=156 piece_length=262144 copies=1 has_update=1 update_bytes=7077888 update_changes=1
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" size=69206016 publisher="alice" time=1799093125 seeders=5 holders="alice\x0acarol\x0adave\x0adora" holders_off="" piece_count=264 piece_length=262144 state=7 have=69206016 copies=5
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="02652a6bf8f6c7c0590b33ba3f0cacf184011753ffec554f7a157aaea4c178f7" size=22020096 publisher="alice" time=1799089525 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="5d1d346864c3cc6fd83dce6c643b7b5cbba9d090c606d5abc61f1cd9a3e67072" size=12016896 is_directory=1 files=200 publisher="carol" time=1799082325 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
77814 progress name="Winter 2025.mkv" phase=4 done=34078720 total=40894464 rate=48612 eta=140 peers=1 rows=transfers
 reused=34078720
77814 rows part=2 gone="0de442196a41f90e7f57f0717c4619694d07595ec9a784c9884aba537f9990ac\x0a" rows=transfers
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="1032acd0e297ed8305728ffcc5fb1522e765fb208ae839dd779263591a16837b" path="/home/bob/Winter 2025.mkv" state=4 priority=1 size=40894464 have=34078720 piece_count=156 pieces_have=130 piece_length=262144 rate_down=48612 total_down=65536 eta=140 peers=1 seeders=1 reused=34078720 is_main=1 spark_down=31*0,48612
77816 rates limit_down_measured=1923751 limit_up_measured=2881736 rate_down=48612 disk_free=81999142912
77865 reply asked=WATCH group="holidays" name="Winter 2025.mkv"
78064 progress name="Winter 2025.mkv" phase=4 done=34078720 total=40894464 rate=168477 eta=62 peers=1 rows=transfers
 reused=34078720
78064 rows group="holidays" part=2 rows=files
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="1032acd0e297ed8305728ffcc5fb1522e765fb208ae839dd779263591a16837b" size=40894464 publisher="alice" time=1799100397 seeders=1 leechers=1 is_version=1 piece_count=156 piece_length=262144 state=4 have=34078720 copies=1
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" size=69206016 publisher="alice" time=1799093125 seeders=5 holders="alice\x0acarol\x0adave\x0adora" holders_off="" piece_count=264 piece_length=262144 state=7 have=69206016 copies=5
78164 rows rows=news
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="1032acd0e297ed8305728ffcc5fb1522e765fb208ae839dd779263591a16837b" size=40894464 publisher="alice" time=1799100397 seeders=1 leechers=1 is_version=1 piece_count=156 piece_length=262144 state=4 have=34340864 copies=1
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" size=69206016 publisher="alice" time=1799093125 seeders=5 holders="alice\x0acarol\x0adave\x0adora" holders_off="" piece_count=264 piece_length=262144 state=7 have=69206016 copies=5
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="02652a6bf8f6c7c0590b33ba3f0cacf184011753ffec554f7a157aaea4c178f7" size=22020096 publisher="alice" time=1799089525 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="5d1d346864c3cc6fd83dce6c643b7b5cbba9d090c606d5abc61f1cd9a3e67072" size=12016896 is_directory=1 files=200 publisher="carol" time=1799082325 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
78214 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
78214 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c"
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4"
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647"
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
78314 progress name="Winter 2025.mkv" phase=4 done=34340864 total=40894464 rate=263949 eta=41 peers=1 rows=transfers
 givers="alice" reused=34078720
78314 rows group="holidays" part=2 rows=files
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="1032acd0e297ed8305728ffcc5fb1522e765fb208ae839dd779263591a16837b" size=40894464 publisher="alice" time=1799100397 seeders=1 leechers=1 holders="alice" holders_off="" is_version=1 piece_count=156 piece_length=262144 state=4 have=34340864 copies=1
78564 progress name="Winter 2025.mkv" phase=4 done=34603008 total=40894464 rate=337856 eta=32 peers=1 rows=transfers
 givers="alice" reused=34127872
78564 rows part=2 rows=transfers
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="1032acd0e297ed8305728ffcc5fb1522e765fb208ae839dd779263591a16837b" path="/home/bob/Winter 2025.mkv" state=4 priority=1 size=40894464 have=34603008 piece_count=156 pieces_have=132 piece_length=262144 rate_down=337856 total_down=507904 eta=32 peers=1 seeders=1 givers="alice" reused=34127872 is_main=1 spark_down=31*0,48612
78564 rates limit_down_measured=1923751 limit_up_measured=2881736 rate_down=337856 disk_free=81999142912
78564 pieces group="holidays" name="Winter 2025.mkv" senders="475136 alice\x0a" rates_down=119*0,48612 pieces=156 length=262144 have=17*1,5*0,46*1,12*0,40*1,7*0,29*1 copies=156*1 source=16*61,128,5*0,46*61,12*0,40*61,7*0,128,28*61 arriving=124,17,19,76 letters=4*97 blocks_done=2*0,2,0 blocks_total=4*16 down=119*0,48612
78564 rows group="holidays" name="Winter 2025.mkv" rows=peers
 letter=97 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=337856 total_down=507904 queue=51 rtt_ms=33 pieces=156 is_seed=1 buckets="99999999999999999999999999999999"
78814 progress name="Winter 2025.mkv" phase=4 done=34603008 total=40894464 rate=394965 eta=22 peers=1 rows=transfers
 took_ms=951 givers="alice" last_holder="alice" last_held=1799100404 reused=34127872
79064 progress name="Winter 2025.mkv" phase=4 done=34865152 total=40894464 rate=439633 eta=20 peers=1 rows=transfers
 took_ms=951 givers="alice" last_holder="alice" last_held=1799100404 reused=34127872
79314 progress name="Winter 2025.mkv" phase=4 done=34865152 total=40894464 rate=478153 eta=19 peers=1 rows=transfers
 took_ms=951 givers="alice" last_holder="alice" last_held=1799100404 reused=34127872
79314 rows part=2 rows=transfers
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="1032acd0e297ed8305728ffcc5fb1522e765fb208ae839dd779263591a16837b" path="/home/bob/Winter 2025.mkv" state=4 priority=1 size=40894464 have=34865152 piece_count=156 pieces_have=133 piece_length=262144 rate_down=478153 total_down=966656 eta=19 peers=1 seeders=1 took_ms=951 givers="alice" last_holder="alice" last_held=1799100404 reused=34127872 is_main=1 spark_down=30*0,48612,394965
79314 rates limit_down_measured=1923751 limit_up_measured=2881736 rate_down=478153 disk_free=81999142912
79314 pieces group="holidays" name="Winter 2025.mkv" senders="737280 alice\x0a" rates_down=118*0,48612,394965 pieces=156 length=262144 have=17*1,2*0,1,2*0,46*1,12*0,40*1,7*0,29*1 copies=156*1 source=16*61,128,2*0,128,2*0,46*61,12*0,40*61,7*0,128,28*61 arriving=124,17,123,76,68,20,69,74,126 letters=9*97 blocks_done=14,8*0 blocks_total=9*16 down=118*0,48612,394965
79314 rows group="holidays" name="Winter 2025.mkv" rows=peers
 letter=97 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=478153 total_down=966656 rates_down=119*0,337856 queue=116 rtt_ms=40 pieces=156 is_seed=1 use=73 buckets="99999999999999999999999999999999"
79564 progress name="Winter 2025.mkv" phase=4 done=35127296 total=40894464 rate=504540 eta=18 peers=1 rows=transfers
 took_ms=951 givers="alice" last_holder="alice" last_held=1799100404 reused=34127872
79571 rows rows=traffic
 total_down=41637281 total_up=41598976 until=1799100405 slots=60 slot_s=1 down=1902412,1886028,1913192,1902412,1915061,1786282,1900117,1887896,1942226,1891630,1898676,1900544,1886028,1913192,1902412,1813447,1903853,1902412,1886028,1911495,1916709,1367325,35*0,209357,298547,61*0 up=26*0,152525,2877287,2868035,2881078,2834432,2836938,2881078,2836938,2882749,2860236,2793079,2883584,2883437,2878390,2802580,1446610,78*0
 user="alice" total_down=13356531 until=1799100405 slots=60 slot_s=1 down=591692,589824,604340,591692,589824,560791,600605,591692,589824,604340,591692,2*589824,604340,591692,560791,600605,591692,589824,603803,591639,428277,35*0,209357,298547,61*0
 user="carol" total_down=20555563 until=1799100405 slots=60 slot_s=1 down=4*950272,964789,894075,942800,950272,979305,939491,948404,4*950272,921240,946536,2*950272,949431,950163,666337,98*0
 user="dora" total_up=41598976 until=1799100405 slots=60 slot_s=1 up=26*0,152525,2877287,2868035,2881078,2834432,2836938,2881078,2836938,2882749,2860236,2793079,2883584,2883437,2878390,2802580,1446610,78*0
 span=1 total_down=112216064 total_up=41598976 until=1799100420 slots=120 slot_s=30 down=116*0,42502144,56504747,12701269,507904 up=118*0,41598976,0
 span=1 user="alice" total_down=63377408 until=1799100420 slots=120 slot_s=30 down=116*0,41242624,17660249,3966631,507904
 span=1 user="carol" total_down=34619392 until=1799100420 slots=120 slot_s=30 down=117*0,28285141,6334251,0
 span=1 user="dora" total_up=41598976 until=1799100420 slots=120 slot_s=30 up=118*0,41598976,0
 span=2 total_down=112216064 total_up=41598976 until=1799100900 slots=96 slot_s=900 down=95*0,112216064,24*0 up=95*0,41598976,24*0
 span=2 user="alice" total_down=63377408 until=1799100900 slots=96 slot_s=900 down=95*0,63377408,24*0
 span=2 user="carol" total_down=34619392 until=1799100900 slots=96 slot_s=900 down=95*0,34619392,24*0
 span=2 user="dora" total_up=41598976 until=1799100900 slots=96 slot_s=900 up=95*0,41598976,24*0
 span=3 total_down=112216064 total_up=41598976 until=1799107200 slots=120 slot_s=21600 down=119*0,112216064 up=119*0,41598976
 span=3 user="alice" total_down=63377408 until=1799107200 slots=120 slot_s=21600 down=119*0,63377408
 span=3 user="carol" total_down=34619392 until=1799107200 slots=120 slot_s=21600 down=119*0,34619392
 span=3 user="dora" total_up=41598976 until=1799107200 slots=120 slot_s=21600 up=119*0,41598976
79621 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
79621 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c" rate_down=504540
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4"
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647"
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
79814 progress name="Winter 2025.mkv" phase=4 done=35389440 total=40894464 rate=539398 eta=11 peers=1 rows=transfers
 took_ms=1951 givers="alice" last_holder="alice" last_held=1799100405 reused=34127872
80064 progress name="Winter 2025.mkv" phase=4 done=35389440 total=40894464 rate=539241 eta=11 peers=1 rows=transfers
 took_ms=1951 givers="alice" last_holder="alice" last_held=1799100405 reused=34127872
80064 rows part=2 rows=transfers
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="1032acd0e297ed8305728ffcc5fb1522e765fb208ae839dd779263591a16837b" path="/home/bob/Winter 2025.mkv" state=4 priority=1 size=40894464 have=35389440 piece_count=156 pieces_have=135 piece_length=262144 rate_down=539241 total_down=1409024 eta=11 peers=1 seeders=1 took_ms=1951 givers="alice" last_holder="alice" last_held=1799100405 reused=34127872 is_main=1 spark_down=29*0,48612,394965,539398
80064 rates limit_down_measured=1923751 limit_up_measured=2881736 rate_down=539241 disk_free=81999142912
80064 pieces group="holidays" name="Winter 2025.mkv" senders="1261568 alice\x0a" rates_down=117*0,48612,394965,539398 pieces=156 length=262144 have=17*1,2*0,1,2*0,46*1,8*0,1,3*0,40*1,4*0,1,2*0,29*1 copies=156*1 source=16*61,128,2*0,128,2*0,46*61,8*0,128,3*0,40*61,4*0,128,2*0,128,28*61 arriving=126,17,123,70,68,20,69,74,122,75 letters=10*97 blocks_done=0,9,8*0 blocks_total=10*16 down=117*0,48612,394965,539398
80064 rows group="holidays" name="Winter 2025.mkv" rows=peers
 letter=97 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=539241 total_down=1409024 rates_down=118*0,337856,504540 queue=141 rtt_ms=42 pieces=156 is_seed=1 use=100 buckets="99999999999999999999999999999999"
80314 progress name="Winter 2025.mkv" phase=4 done=35651584 total=40894464 rate=552639 eta=10 peers=1 rows=transfers
 took_ms=1951 givers="alice" last_holder="alice" last_held=1799100405 reused=34127872
80316 rows rows=news
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="1032acd0e297ed8305728ffcc5fb1522e765fb208ae839dd779263591a16837b" size=40894464 publisher="alice" time=1799100397 seeders=1 leechers=1 holders="alice" holders_off="" is_version=1 piece_count=156 piece_length=262144 state=4 have=35651584 copies=1
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" size=69206016 publisher="alice" time=1799093125 seeders=5 holders="alice\x0acarol\x0adave\x0adora" holders_off="" piece_count=264 piece_length=262144 state=7 have=69206016 copies=5
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="02652a6bf8f6c7c0590b33ba3f0cacf184011753ffec554f7a157aaea4c178f7" size=22020096 publisher="alice" time=1799089525 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="5d1d346864c3cc6fd83dce6c643b7b5cbba9d090c606d5abc61f1cd9a3e67072" size=12016896 is_directory=1 files=200 publisher="carol" time=1799082325 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
80564 progress name="Winter 2025.mkv" phase=4 done=35651584 total=40894464 rate=562454 eta=10 peers=1 rows=transfers
 took_ms=1951 givers="alice" last_holder="alice" last_held=1799100405 reused=34127872
80571 rows rows=traffic
 total_down=40341077 total_up=41598976 until=1799100406 slots=60 slot_s=1 down=1886028,1913192,1902412,1915061,1786282,1900117,1887896,1942226,1891630,1898676,1900544,1886028,1913192,1902412,1813447,1903853,1902412,1886028,1911495,1916709,1367325,35*0,209357,565885,338870,61*0 up=25*0,152525,2877287,2868035,2881078,2834432,2836938,2881078,2836938,2882749,2860236,2793079,2883584,2883437,2878390,2802580,1446610,79*0
 user="alice" total_down=13371047 until=1799100406 slots=60 slot_s=1 down=589824,604340,591692,589824,560791,600605,591692,589824,604340,591692,2*589824,604340,591692,560791,600605,591692,589824,603803,591639,428277,35*0,209357,565885,338870,61*0
 user="carol" total_down=19605291 until=1799100406 slots=60 slot_s=1 down=3*950272,964789,894075,942800,950272,979305,939491,948404,4*950272,921240,946536,2*950272,949431,950163,666337,99*0
 user="dora" total_up=41598976 until=1799100406 slots=60 slot_s=1 up=25*0,152525,2877287,2868035,2881078,2834432,2836938,2881078,2836938,2882749,2860236,2793079,2883584,2883437,2878390,2802580,1446610,79*0
 span=1 total_down=112822272 total_up=41598976 until=1799100420 slots=120 slot_s=30 down=116*0,42502144,56504747,12701269,1114112 up=118*0,41598976,0
 span=1 user="alice" total_down=63983616 until=1799100420 slots=120 slot_s=30 down=116*0,41242624,17660249,3966631,1114112
 span=1 user="carol" total_down=34619392 until=1799100420 slots=120 slot_s=30 down=117*0,28285141,6334251,0
 span=1 user="dora" total_up=41598976 until=1799100420 slots=120 slot_s=30 up=118*0,41598976,0
 span=2 total_down=112822272 total_up=41598976 until=1799100900 slots=96 slot_s=900 down=95*0,112822272,24*0 up=95*0,41598976,24*0
 span=2 user="alice" total_down=63983616 until=1799100900 slots=96 slot_s=900 down=95*0,63983616,24*0
 span=2 user="carol" total_down=34619392 until=1799100900 slots=96 slot_s=900 down=95*0,34619392,24*0
 span=2 user="dora" total_up=41598976 until=1799100900 slots=96 slot_s=900 up=95*0,41598976,24*0
 span=3 total_down=112822272 total_up=41598976 until=1799107200 slots=120 slot_s=21600 down=119*0,112822272 up=119*0,41598976
 span=3 user="alice" total_down=63983616 until=1799107200 slots=120 slot_s=21600 down=119*0,63983616
 span=3 user="carol" total_down=34619392 until=1799107200 slots=120 slot_s=21600 down=119*0,34619392
 span=3 user="dora" total_up=41598976 until=1799107200 slots=120 slot_s=21600 up=119*0,41598976
80623 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
80623 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c" rate_down=562454
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4"
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647"
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
80814 progress name="Winter 2025.mkv" phase=4 done=35913728 total=40894464 rate=570036 eta=8 peers=1 rows=transfers
 took_ms=2951 givers="alice" last_holder="alice" last_held=1799100406 reused=34127872
80814 rows part=2 rows=transfers
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="1032acd0e297ed8305728ffcc5fb1522e765fb208ae839dd779263591a16837b" path="/home/bob/Winter 2025.mkv" state=4 priority=1 size=40894464 have=35913728 piece_count=156 pieces_have=137 piece_length=262144 rate_down=570036 total_down=1851392 eta=8 peers=1 seeders=1 took_ms=2951 givers="alice" last_holder="alice" last_held=1799100406 reused=34127872 is_main=1 spark_down=28*0,48612,394965,539398,570036
80814 rates limit_down_measured=1923751 limit_up_measured=2881736 rate_down=570036 disk_free=81999142912
80814 pieces group="holidays" name="Winter 2025.mkv" senders="1785856 alice\x0a" rates_down=116*0,48612,394965,539398,570036 pieces=156 length=262144 have=18*1,0,1,2*0,47*1,7*0,1,3*0,40*1,4*0,1,2*0,29*1 copies=156*1 source=16*61,2*128,0,128,2*0,46*61,128,7*0,128,3*0,40*61,4*0,128,2*0,128,28*61 arriving=20,21,123 letters=3*97 blocks_done=4,2,0 blocks_total=3*16 down=116*0,48612,394965,539398,570036
80814 rows group="holidays" name="Winter 2025.mkv" rows=peers
 letter=97 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=570036 total_down=1851392 rates_down=117*0,337856,504540,562454 queue=37 rtt_ms=43 pieces=156 is_seed=1 use=100 buckets="99999999999999999999999999999999"
81064 progress name="Winter 2025.mkv" phase=4 done=35913728 total=40894464 rate=573590 eta=8 peers=1 rows=transfers
 took_ms=2951 givers="alice" last_holder="alice" last_held=1799100406 reused=34127872
81314 progress name="Winter 2025.mkv" phase=4 done=36175872 total=40894464 rate=578545 eta=8 peers=1 rows=transfers
 took_ms=2951 givers="alice" last_holder="alice" last_held=1799100406 reused=34127872
81564 progress name="Winter 2025.mkv" phase=4 done=36175872 total=40894464 rate=582596 eta=8 peers=1 rows=transfers
 took_ms=2951 givers="alice" last_holder="alice" last_held=1799100406 reused=34127872
81564 rows part=2 rows=transfers
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="1032acd0e297ed8305728ffcc5fb1522e765fb208ae839dd779263591a16837b" path="/home/bob/Winter 2025.mkv" state=4 priority=1 size=40894464 have=36175872 piece_count=156 pieces_have=138 piece_length=262144 rate_down=582596 total_down=2293760 eta=8 peers=1 seeders=1 took_ms=2951 givers="alice" last_holder="alice" last_held=1799100406 reused=34127872 is_main=1 spark_down=28*0,48612,394965,539398,570036
81564 rates limit_down_measured=1923751 limit_up_measured=2881736 rate_down=582596 disk_free=81999142912
81564 pieces group="holidays" name="Winter 2025.mkv" senders="2048000 alice\x0a" rates_down=116*0,48612,394965,539398,570036 pieces=156 length=262144 have=18*1,0,2*1,0,47*1,7*0,1,3*0,40*1,4*0,1,2*0,29*1 copies=156*1 source=16*61,2*128,0,2*128,0,46*61,128,7*0,128,3*0,40*61,4*0,128,2*0,128,28*61 arriving=73,21,123,69 letters=4*97 blocks_done=0,2,15,0 blocks_total=4*16 down=116*0,48612,394965,539398,570036
81564 rows group="holidays" name="Winter 2025.mkv" rows=peers
 letter=97 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=582596 total_down=2293760 rates_down=117*0,337856,504540,562454 queue=37 rtt_ms=44 pieces=156 is_seed=1 use=100 buckets="99999999999999999999999999999999"
81571 rows rows=traffic
 total_down=39044873 total_up=41598976 until=1799100407 slots=60 slot_s=1 down=1913192,1902412,1915061,1786282,1900117,1887896,1942226,1891630,1898676,1900544,1886028,1913192,1902412,1813447,1903853,1902412,1886028,1911495,1916709,1367325,35*0,209357,565885,598983,329711,61*0 up=24*0,152525,2877287,2868035,2881078,2834432,2836938,2881078,2836938,2882749,2860236,2793079,2883584,2883437,2878390,2802580,1446610,80*0
 user="alice" total_down=13371047 until=1799100407 slots=60 slot_s=1 down=604340,591692,589824,560791,600605,591692,589824,604340,591692,2*589824,604340,591692,560791,600605,591692,589824,603803,591639,428277,35*0,209357,565885,598983,329711,61*0
 user="carol" total_down=18655019 until=1799100407 slots=60 slot_s=1 down=2*950272,964789,894075,942800,950272,979305,939491,948404,4*950272,921240,946536,2*950272,949431,950163,666337,100*0
 user="dora" total_up=41598976 until=1799100407 slots=60 slot_s=1 up=24*0,152525,2877287,2868035,2881078,2834432,2836938,2881078,2836938,2882749,2860236,2793079,2883584,2883437,2878390,2802580,1446610,80*0
 span=1 total_down=113412096 total_up=41598976 until=1799100420 slots=120 slot_s=30 down=116*0,42502144,56504747,12701269,1703936 up=118*0,41598976,0
 span=1 user="alice" total_down=64573440 until=1799100420 slots=120 slot_s=30 down=116*0,41242624,17660249,3966631,1703936
 span=1 user="carol" total_down=34619392 until=1799100420 slots=120 slot_s=30 down=117*0,28285141,6334251,0
 span=1 user="dora" total_up=41598976 until=1799100420 slots=120 slot_s=30 up=118*0,41598976,0
 span=2 total_down=113412096 total_up=41598976 until=1799100900 slots=96 slot_s=900 down=95*0,113412096,24*0 up=95*0,41598976,24*0
 span=2 user="alice" total_down=64573440 until=1799100900 slots=96 slot_s=900 down=95*0,64573440,24*0
 span=2 user="carol" total_down=34619392 until=1799100900 slots=96 slot_s=900 down=95*0,34619392,24*0
 span=2 user="dora" total_up=41598976 until=1799100900 slots=96 slot_s=900 up=95*0,41598976,24*0
 span=3 total_down=113412096 total_up=41598976 until=1799107200 slots=120 slot_s=21600 down=119*0,113412096 up=119*0,41598976
 span=3 user="alice" total_down=64573440 until=1799107200 slots=120 slot_s=21600 down=119*0,64573440
 span=3 user="carol" total_down=34619392 until=1799107200 slots=120 slot_s=21600 down=119*0,34619392
 span=3 user="dora" total_up=41598976 until=1799107200 slots=120 slot_s=21600 up=119*0,41598976
81621 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
81621 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c" rate_down=582596
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4"
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647"
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
81814 progress name="Winter 2025.mkv" phase=4 done=36438016 total=40894464 rate=585132 eta=7 peers=1 rows=transfers
 took_ms=3951 givers="alice" last_holder="alice" last_held=1799100407 reused=34127872
82064 progress name="Winter 2025.mkv" phase=4 done=36700160 total=40894464 rate=587652 eta=7 peers=1 rows=transfers
 took_ms=3951 givers="alice" last_holder="alice" last_held=1799100407 reused=34160640
82314 progress name="Winter 2025.mkv" phase=4 done=36700160 total=40894464 rate=589728 eta=7 peers=1 rows=transfers
 took_ms=3951 givers="alice" last_holder="alice" last_held=1799100407 reused=34160640
82314 rows part=2 rows=transfers
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="1032acd0e297ed8305728ffcc5fb1522e765fb208ae839dd779263591a16837b" path="/home/bob/Winter 2025.mkv" state=4 priority=1 size=40894464 have=36700160 piece_count=156 pieces_have=140 piece_length=262144 rate_down=589728 total_down=2736128 eta=7 peers=1 seeders=1 took_ms=3951 givers="alice" last_holder="alice" last_held=1799100407 reused=34160640 is_main=1 spark_down=27*0,48612,394965,539398,570036,585132
82314 pieces group="holidays" name="Winter 2025.mkv" senders="2539520 alice\x0a" rates_down=115*0,48612,394965,539398,570036,585132 pieces=156 length=262144 have=18*1,0,50*1,7*0,1,3*0,40*1,3*0,2*1,2*0,29*1 copies=156*1 source=16*61,2*128,0,3*128,46*61,128,7*0,128,3*0,40*61,3*0,2*128,2*0,128,28*61 arriving=73,69,74,125 letters=4*97 blocks_done=12,3*0 blocks_total=4*16 down=115*0,48612,394965,539398,570036,585132
82314 rows group="holidays" name="Winter 2025.mkv" rows=peers
 letter=97 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=589728 total_down=2736128 rates_down=116*0,337856,504540,562454,582596 queue=37 rtt_ms=45 pieces=156 is_seed=1 use=100 buckets="99999999999999999999999999999999"
82314 rates limit_down_measured=1923751 limit_up_measured=2881736 rate_down=589728 disk_free=81589866496
82564 progress name="Winter 2025.mkv" phase=4 done=36962304 total=40894464 rate=590930 eta=6 peers=1 rows=transfers
 took_ms=3951 givers="alice" last_holder="alice" last_held=1799100407 reused=34160640
82571 rows rows=traffic
 total_down=37721505 total_up=41598976 until=1799100408 slots=60 slot_s=1 down=1902412,1915061,1786282,1900117,1887896,1942226,1891630,1898676,1900544,1886028,1913192,1902412,1813447,1903853,1902412,1886028,1911495,1916709,1367325,35*0,209357,565885,598983,589824,329711,61*0 up=23*0,152525,2877287,2868035,2881078,2834432,2836938,2881078,2836938,2882749,2860236,2793079,2883584,2883437,2878390,2802580,1446610,81*0
 user="alice" total_down=13356531 until=1799100408 slots=60 slot_s=1 down=591692,589824,560791,600605,591692,589824,604340,591692,2*589824,604340,591692,560791,600605,591692,589824,603803,591639,428277,35*0,209357,565885,598983,589824,329711,61*0
 user="carol" total_down=17704747 until=1799100408 slots=60 slot_s=1 down=950272,964789,894075,942800,950272,979305,939491,948404,4*950272,921240,946536,2*950272,949431,950163,666337,101*0
 user="dora" total_up=41598976 until=1799100408 slots=60 slot_s=1 up=23*0,152525,2877287,2868035,2881078,2834432,2836938,2881078,2836938,2882749,2860236,2793079,2883584,2883437,2878390,2802580,1446610,81*0
 span=1 total_down=114001920 total_up=41598976 until=1799100420 slots=120 slot_s=30 down=116*0,42502144,56504747,12701269,2293760 up=118*0,41598976,0
 span=1 user="alice" total_down=65163264 until=1799100420 slots=120 slot_s=30 down=116*0,41242624,17660249,3966631,2293760
 span=1 user="carol" total_down=34619392 until=1799100420 slots=120 slot_s=30 down=117*0,28285141,6334251,0
 span=1 user="dora" total_up=41598976 until=1799100420 slots=120 slot_s=30 up=118*0,41598976,0
 span=2 total_down=114001920 total_up=41598976 until=1799100900 slots=96 slot_s=900 down=95*0,114001920,24*0 up=95*0,41598976,24*0
 span=2 user="alice" total_down=65163264 until=1799100900 slots=96 slot_s=900 down=95*0,65163264,24*0
 span=2 user="carol" total_down=34619392 until=1799100900 slots=96 slot_s=900 down=95*0,34619392,24*0
 span=2 user="dora" total_up=41598976 until=1799100900 slots=96 slot_s=900 up=95*0,41598976,24*0
 span=3 total_down=114001920 total_up=41598976 until=1799107200 slots=120 slot_s=21600 down=119*0,114001920 up=119*0,41598976
 span=3 user="alice" total_down=65163264 until=1799107200 slots=120 slot_s=21600 down=119*0,65163264
 span=3 user="carol" total_down=34619392 until=1799107200 slots=120 slot_s=21600 down=119*0,34619392
 span=3 user="dora" total_up=41598976 until=1799107200 slots=120 slot_s=21600 up=119*0,41598976
82621 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
82621 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c" rate_down=590930
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4"
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647"
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
82814 progress name="Winter 2025.mkv" phase=4 done=36962304 total=40894464 rate=592223 eta=6 peers=1 rows=transfers
 took_ms=4951 givers="alice" last_holder="alice" last_held=1799100408 reused=34160640
83064 progress name="Winter 2025.mkv" phase=4 done=37224448 total=40894464 rate=590813 eta=6 peers=1 rows=transfers
 took_ms=4951 givers="alice" last_holder="alice" last_held=1799100408 reused=34160640
83064 rows part=2 rows=transfers
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="1032acd0e297ed8305728ffcc5fb1522e765fb208ae839dd779263591a16837b" path="/home/bob/Winter 2025.mkv" state=4 priority=1 size=40894464 have=37224448 piece_count=156 pieces_have=142 piece_length=262144 rate_down=590813 total_down=3194880 eta=6 peers=1 seeders=1 took_ms=4951 givers="alice" last_holder="alice" last_held=1799100408 reused=34160640 is_main=1 spark_down=26*0,48612,394965,539398,570036,585132,592223
83064 rates limit_down_measured=1923751 limit_up_measured=2881736 rate_down=590813 disk_free=81589866496
83064 pieces group="holidays" name="Winter 2025.mkv" senders="3063808 alice\x0a" rates_down=114*0,48612,394965,539398,570036,585132,592223 pieces=156 length=262144 have=18*1,0,51*1,3*0,1,2*0,1,3*0,40*1,3*0,2*1,2*0,29*1 copies=156*1 source=16*61,2*128,0,3*128,46*61,2*128,3*0,128,2*0,128,3*0,40*61,3*0,2*128,2*0,128,28*61 arriving=125,70,74 letters=3*97 blocks_done=2*0,8 blocks_total=3*16 down=114*0,48612,394965,539398,570036,585132,592223
83064 rows group="holidays" name="Winter 2025.mkv" rows=peers
 letter=97 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=590813 total_down=3194880 rates_down=115*0,337856,504540,562454,582596,590930 queue=36 rtt_ms=45 pieces=156 is_seed=1 use=100 buckets="99999999999999999999999999999999"
83314 progress name="Winter 2025.mkv" phase=4 done=37486592 total=40894464 rate=594037 eta=5 peers=1 rows=transfers
 took_ms=4951 givers="alice" last_holder="alice" last_held=1799100408 reused=34160640
83390 rows rows=news
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="1032acd0e297ed8305728ffcc5fb1522e765fb208ae839dd779263591a16837b" size=40894464 publisher="alice" time=1799100397 seeders=1 leechers=1 holders="alice" holders_off="" is_version=1 piece_count=156 piece_length=262144 state=4 have=37486592 copies=1
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" size=69206016 publisher="alice" time=1799093125 seeders=5 holders="alice\x0acarol\x0adave\x0adora" holders_off="" piece_count=264 piece_length=262144 state=7 have=69206016 copies=5
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="02652a6bf8f6c7c0590b33ba3f0cacf184011753ffec554f7a157aaea4c178f7" size=22020096 publisher="alice" time=1799089525 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="5d1d346864c3cc6fd83dce6c643b7b5cbba9d090c606d5abc61f1cd9a3e67072" size=12016896 is_directory=1 files=200 publisher="carol" time=1799082325 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
83565 progress name="Winter 2025.mkv" phase=4 done=37486592 total=40894464 rate=594674 eta=5 peers=1 rows=transfers
 took_ms=4951 givers="alice" last_holder="alice" last_held=1799100408 reused=34160640
83571 rows rows=traffic
 total_down=36425301 total_up=41598976 until=1799100409 slots=60 slot_s=1 down=1915061,1786282,1900117,1887896,1942226,1891630,1898676,1900544,1886028,1913192,1902412,1813447,1903853,1902412,1886028,1911495,1916709,1367325,35*0,209357,565885,598983,589824,597049,338870,61*0 up=22*0,152525,2877287,2868035,2881078,2834432,2836938,2881078,2836938,2882749,2860236,2793079,2883584,2883437,2878390,2802580,1446610,82*0
 user="alice" total_down=13371047 until=1799100409 slots=60 slot_s=1 down=589824,560791,600605,591692,589824,604340,591692,2*589824,604340,591692,560791,600605,591692,589824,603803,591639,428277,35*0,209357,565885,598983,589824,597049,338870,61*0
 user="carol" total_down=16754475 until=1799100409 slots=60 slot_s=1 down=964789,894075,942800,950272,979305,939491,948404,4*950272,921240,946536,2*950272,949431,950163,666337,102*0
 user="dora" total_up=41598976 until=1799100409 slots=60 slot_s=1 up=22*0,152525,2877287,2868035,2881078,2834432,2836938,2881078,2836938,2882749,2860236,2793079,2883584,2883437,2878390,2802580,1446610,82*0
 span=1 total_down=114608128 total_up=41598976 until=1799100420 slots=120 slot_s=30 down=116*0,42502144,56504747,12701269,2899968 up=118*0,41598976,0
 span=1 user="alice" total_down=65769472 until=1799100420 slots=120 slot_s=30 down=116*0,41242624,17660249,3966631,2899968
 span=1 user="carol" total_down=34619392 until=1799100420 slots=120 slot_s=30 down=117*0,28285141,6334251,0
 span=1 user="dora" total_up=41598976 until=1799100420 slots=120 slot_s=30 up=118*0,41598976,0
 span=2 total_down=114608128 total_up=41598976 until=1799100900 slots=96 slot_s=900 down=95*0,114608128,24*0 up=95*0,41598976,24*0
 span=2 user="alice" total_down=65769472 until=1799100900 slots=96 slot_s=900 down=95*0,65769472,24*0
 span=2 user="carol" total_down=34619392 until=1799100900 slots=96 slot_s=900 down=95*0,34619392,24*0
 span=2 user="dora" total_up=41598976 until=1799100900 slots=96 slot_s=900 up=95*0,41598976,24*0
 span=3 total_down=114608128 total_up=41598976 until=1799107200 slots=120 slot_s=21600 down=119*0,114608128 up=119*0,41598976
 span=3 user="alice" total_down=65769472 until=1799107200 slots=120 slot_s=21600 down=119*0,65769472
 span=3 user="carol" total_down=34619392 until=1799107200 slots=120 slot_s=21600 down=119*0,34619392
 span=3 user="dora" total_up=41598976 until=1799107200 slots=120 slot_s=21600 up=119*0,41598976
83621 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
83621 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c" rate_down=594674
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4"
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647"
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
83814 progress name="Winter 2025.mkv" phase=4 done=37748736 total=40894464 rate=595133 eta=5 peers=1 rows=transfers
 took_ms=5951 givers="alice" last_holder="alice" last_held=1799100409 reused=34160640
83814 rows part=2 rows=transfers
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="1032acd0e297ed8305728ffcc5fb1522e765fb208ae839dd779263591a16837b" path="/home/bob/Winter 2025.mkv" state=4 priority=1 size=40894464 have=37748736 piece_count=156 pieces_have=144 piece_length=262144 rate_down=595133 total_down=3637248 eta=5 peers=1 seeders=1 took_ms=5951 givers="alice" last_holder="alice" last_held=1799100409 reused=34160640 is_main=1 spark_down=25*0,48612,394965,539398,570036,585132,592223,595133
83814 rates limit_down_measured=1923751 limit_up_measured=2881736 rate_down=595133 disk_free=81589866496
83814 pieces group="holidays" name="Winter 2025.mkv" senders="3588096 alice\x0a" rates_down=113*0,48612,394965,539398,570036,585132,592223,595133 pieces=156 length=262144 have=18*1,0,51*1,3*0,2*1,0,1,3*0,40*1,3*0,3*1,0,29*1 copies=156*1 source=16*61,2*128,0,3*128,46*61,2*128,3*0,2*128,0,128,3*0,40*61,3*0,3*128,0,128,28*61 arriving=72,70,77 letters=3*97 blocks_done=0,3,0 blocks_total=3*16 down=113*0,48612,394965,539398,570036,585132,592223,595133
83814 rows group="holidays" name="Winter 2025.mkv" rows=peers
 letter=97 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=595133 total_down=3637248 rates_down=114*0,337856,504540,562454,582596,590930,594674 queue=36 rtt_ms=46 pieces=156 is_seed=1 use=100 buckets="99999999999999999999999999999999"
84064 progress name="Winter 2025.mkv" phase=4 done=37748736 total=40894464 rate=594046 eta=5 peers=1 rows=transfers
 took_ms=5951 givers="alice" last_holder="alice" last_held=1799100409 reused=34160640
84314 progress name="Winter 2025.mkv" phase=4 done=38010880 total=40894464 rate=594728 eta=4 peers=1 rows=transfers
 took_ms=5951 givers="alice" last_holder="alice" last_held=1799100409 reused=34160640
84565 progress name="Winter 2025.mkv" phase=4 done=38010880 total=40894464 rate=595277 eta=4 peers=1 rows=transfers
 took_ms=5951 givers="alice" last_holder="alice" last_held=1799100409 reused=34160640
84565 rows part=2 rows=transfers
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="1032acd0e297ed8305728ffcc5fb1522e765fb208ae839dd779263591a16837b" path="/home/bob/Winter 2025.mkv" state=4 priority=1 size=40894464 have=38010880 piece_count=156 pieces_have=145 piece_length=262144 rate_down=595277 total_down=4079616 eta=4 peers=1 seeders=1 took_ms=5951 givers="alice" last_holder="alice" last_held=1799100409 reused=34160640 is_main=1 spark_down=25*0,48612,394965,539398,570036,585132,592223,595133
84565 rates limit_down_measured=1923751 limit_up_measured=2881736 rate_down=595277 disk_free=81589866496
84565 pieces group="holidays" name="Winter 2025.mkv" senders="3850240 alice\x0a" rates_down=113*0,48612,394965,539398,570036,585132,592223,595133 pieces=156 length=262144 have=18*1,0,52*1,2*0,2*1,0,1,3*0,40*1,3*0,3*1,0,29*1 copies=156*1 source=16*61,2*128,0,3*128,46*61,3*128,2*0,2*128,0,128,3*0,40*61,3*0,3*128,0,128,28*61 arriving=72,120,77,18 letters=4*97 blocks_done=14,3*0 blocks_total=4*16 down=113*0,48612,394965,539398,570036,585132,592223,595133
84565 rows group="holidays" name="Winter 2025.mkv" rows=peers
 letter=97 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=595277 total_down=4079616 rates_down=114*0,337856,504540,562454,582596,590930,594674 queue=37 rtt_ms=45 pieces=156 is_seed=1 use=100 buckets="99999999999999999999999999999999"
84571 rows rows=traffic
 total_down=35100064 total_up=41598976 until=1799100410 slots=60 slot_s=1 down=1786282,1900117,1887896,1942226,1891630,1898676,1900544,1886028,1913192,1902412,1813447,1903853,1902412,1886028,1911495,1916709,1367325,35*0,209357,565885,598983,589824,597049,598983,329711,61*0 up=21*0,152525,2877287,2868035,2881078,2834432,2836938,2881078,2836938,2882749,2860236,2793079,2883584,2883437,2878390,2802580,1446610,83*0
 user="alice" total_down=13371047 until=1799100410 slots=60 slot_s=1 down=560791,600605,591692,589824,604340,591692,2*589824,604340,591692,560791,600605,591692,589824,603803,591639,428277,35*0,209357,565885,598983,589824,597049,598983,329711,61*0
 user="carol" total_down=15789686 until=1799100410 slots=60 slot_s=1 down=894075,942800,950272,979305,939491,948404,4*950272,921240,946536,2*950272,949431,950163,666337,103*0
 user="dora" total_up=41598976 until=1799100410 slots=60 slot_s=1 up=21*0,152525,2877287,2868035,2881078,2834432,2836938,2881078,2836938,2882749,2860236,2793079,2883584,2883437,2878390,2802580,1446610,83*0
 span=1 total_down=115197952 total_up=41598976 until=1799100420 slots=120 slot_s=30 down=116*0,42502144,56504747,12701269,3489792 up=118*0,41598976,0
 span=1 user="alice" total_down=66359296 until=1799100420 slots=120 slot_s=30 down=116*0,41242624,17660249,3966631,3489792
 span=1 user="carol" total_down=34619392 until=1799100420 slots=120 slot_s=30 down=117*0,28285141,6334251,0
 span=1 user="dora" total_up=41598976 until=1799100420 slots=120 slot_s=30 up=118*0,41598976,0
 span=2 total_down=115197952 total_up=41598976 until=1799100900 slots=96 slot_s=900 down=95*0,115197952,24*0 up=95*0,41598976,24*0
 span=2 user="alice" total_down=66359296 until=1799100900 slots=96 slot_s=900 down=95*0,66359296,24*0
 span=2 user="carol" total_down=34619392 until=1799100900 slots=96 slot_s=900 down=95*0,34619392,24*0
 span=2 user="dora" total_up=41598976 until=1799100900 slots=96 slot_s=900 up=95*0,41598976,24*0
 span=3 total_down=115197952 total_up=41598976 until=1799107200 slots=120 slot_s=21600 down=119*0,115197952 up=119*0,41598976
 span=3 user="alice" total_down=66359296 until=1799107200 slots=120 slot_s=21600 down=119*0,66359296
 span=3 user="carol" total_down=34619392 until=1799107200 slots=120 slot_s=21600 down=119*0,34619392
 span=3 user="dora" total_up=41598976 until=1799107200 slots=120 slot_s=21600 up=119*0,41598976
84621 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
84621 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c" rate_down=596035
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4"
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647"
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
84814 progress name="Winter 2025.mkv" phase=4 done=38273024 total=40894464 rate=596173 eta=4 peers=1 rows=transfers
 took_ms=6951 givers="alice" last_holder="alice" last_held=1799100410 reused=34160640
85064 progress name="Winter 2025.mkv" phase=4 done=38535168 total=40894464 rate=610080 eta=3 peers=1 rows=transfers
 took_ms=6951 givers="alice" last_holder="alice" last_held=1799100410 reused=34160640
85314 progress name="Winter 2025.mkv" phase=4 done=38535168 total=40894464 rate=596354 eta=3 peers=1 rows=transfers
 took_ms=6951 givers="alice" last_holder="alice" last_held=1799100410 reused=34160640
85314 rows part=2 rows=transfers
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="1032acd0e297ed8305728ffcc5fb1522e765fb208ae839dd779263591a16837b" path="/home/bob/Winter 2025.mkv" state=4 priority=1 size=40894464 have=38535168 piece_count=156 pieces_have=147 piece_length=262144 rate_down=596354 total_down=4538368 eta=3 peers=1 seeders=1 took_ms=6951 givers="alice" last_holder="alice" last_held=1799100410 reused=34160640 is_main=1 spark_down=24*0,48612,394965,539398,570036,585132,592223,595133,596173
85314 rates limit_down_measured=1923751 limit_up_measured=2881736 rate_down=596354 disk_free=81589866496
85314 pieces group="holidays" name="Winter 2025.mkv" senders="4374528 alice\x0a" rates_down=112*0,48612,394965,539398,570036,585132,592223,595133,596173 pieces=156 length=262144 have=18*1,0,52*1,0,3*1,0,2*1,2*0,40*1,3*0,3*1,0,29*1 copies=156*1 source=16*61,2*128,0,3*128,46*61,3*128,0,3*128,0,2*128,2*0,40*61,3*0,3*128,0,128,28*61 arriving=18,120,75 letters=3*97 blocks_done=0,10,0 blocks_total=3*16 down=112*0,48612,394965,539398,570036,585132,592223,595133,596173
85314 rows group="holidays" name="Winter 2025.mkv" rows=peers
 letter=97 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=596354 total_down=4538368 rates_down=113*0,337856,504540,562454,582596,590930,594674,596035 queue=36 rtt_ms=46 pieces=156 is_seed=1 use=100 buckets="99999999999999999999999999999999"
85564 progress name="Winter 2025.mkv" phase=4 done=38797312 total=40894464 rate=596503 eta=3 peers=1 rows=transfers
 took_ms=6951 givers="alice" last_holder="alice" last_held=1799100410 reused=34160640
85571 rows rows=traffic
 total_down=33919990 total_up=41598976 until=1799100411 slots=60 slot_s=1 down=1900117,1887896,1942226,1891630,1898676,1900544,1886028,1913192,1902412,1813447,1903853,1902412,1886028,1911495,1916709,1367325,35*0,209357,565885,598983,589824,597049,598983,597049,338870,61*0 up=20*0,152525,2877287,2868035,2881078,2834432,2836938,2881078,2836938,2882749,2860236,2793079,2883584,2883437,2878390,2802580,1446610,84*0
 user="alice" total_down=13416464 until=1799100411 slots=60 slot_s=1 down=600605,591692,589824,604340,591692,2*589824,604340,591692,560791,600605,591692,589824,603803,591639,428277,35*0,209357,565885,598983,589824,597049,598983,597049,338870,61*0
 user="carol" total_down=14895611 until=1799100411 slots=60 slot_s=1 down=942800,950272,979305,939491,948404,4*950272,921240,946536,2*950272,949431,950163,666337,104*0
 user="dora" total_up=41598976 until=1799100411 slots=60 slot_s=1 up=20*0,152525,2877287,2868035,2881078,2834432,2836938,2881078,2836938,2882749,2860236,2793079,2883584,2883437,2878390,2802580,1446610,84*0
 span=1 total_down=115804160 total_up=41598976 until=1799100420 slots=120 slot_s=30 down=116*0,42502144,56504747,12701269,4096000 up=118*0,41598976,0
 span=1 user="alice" total_down=66965504 until=1799100420 slots=120 slot_s=30 down=116*0,41242624,17660249,3966631,4096000
 span=1 user="carol" total_down=34619392 until=1799100420 slots=120 slot_s=30 down=117*0,28285141,6334251,0
 span=1 user="dora" total_up=41598976 until=1799100420 slots=120 slot_s=30 up=118*0,41598976,0
 span=2 total_down=115804160 total_up=41598976 until=1799100900 slots=96 slot_s=900 down=95*0,115804160,24*0 up=95*0,41598976,24*0
 span=2 user="alice" total_down=66965504 until=1799100900 slots=96 slot_s=900 down=95*0,66965504,24*0
 span=2 user="carol" total_down=34619392 until=1799100900 slots=96 slot_s=900 down=95*0,34619392,24*0
 span=2 user="dora" total_up=41598976 until=1799100900 slots=96 slot_s=900 up=95*0,41598976,24*0
 span=3 total_down=115804160 total_up=41598976 until=1799107200 slots=120 slot_s=21600 down=119*0,115804160 up=119*0,41598976
 span=3 user="alice" total_down=66965504 until=1799107200 slots=120 slot_s=21600 down=119*0,66965504
 span=3 user="carol" total_down=34619392 until=1799107200 slots=120 slot_s=21600 down=119*0,34619392
 span=3 user="dora" total_up=41598976 until=1799107200 slots=120 slot_s=21600 up=119*0,41598976
85621 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
85621 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c" rate_down=596503
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4"
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647"
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
85815 progress name="Winter 2025.mkv" phase=4 done=38797312 total=40894464 rate=595841 eta=3 peers=1 rows=transfers
 took_ms=7951 givers="alice" last_holder="alice" last_held=1799100411 reused=34160640
86064 progress name="Winter 2025.mkv" phase=4 done=39059456 total=40894464 rate=597083 eta=3 peers=1 rows=transfers
 took_ms=7951 givers="alice" last_holder="alice" last_held=1799100411 reused=34160640
86064 rows part=2 rows=transfers
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="1032acd0e297ed8305728ffcc5fb1522e765fb208ae839dd779263591a16837b" path="/home/bob/Winter 2025.mkv" state=4 priority=1 size=40894464 have=39059456 piece_count=156 pieces_have=149 piece_length=262144 rate_down=597083 total_down=4980736 eta=3 peers=1 seeders=1 took_ms=7951 givers="alice" last_holder="alice" last_held=1799100411 reused=34160640 is_main=1 spark_down=23*0,48612,394965,539398,570036,585132,592223,595133,596173,595841
86064 rates limit_down_measured=1923751 limit_up_measured=2881736 rate_down=597083 disk_free=81589866496
86064 pieces group="holidays" name="Winter 2025.mkv" senders="4898816 alice\x0a" rates_down=111*0,48612,394965,539398,570036,585132,592223,595133,596173,595841 pieces=156 length=262144 have=71*1,0,3*1,0,2*1,2*0,41*1,2*0,3*1,0,29*1 copies=156*1 source=16*61,6*128,46*61,3*128,0,3*128,0,2*128,2*0,40*61,128,2*0,3*128,0,128,28*61 arriving=121,75,79 letters=3*97 blocks_done=0,5,4 blocks_total=3*16 down=111*0,48612,394965,539398,570036,585132,592223,595133,596173,595841
86064 rows group="holidays" name="Winter 2025.mkv" rows=peers
 letter=97 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=597083 total_down=4980736 rates_down=112*0,337856,504540,562454,582596,590930,594674,596035,596503 queue=36 rtt_ms=47 pieces=156 is_seed=1 use=100 buckets="99999999999999999999999999999999"
86314 progress name="Winter 2025.mkv" phase=4 done=39059456 total=40894464 rate=596019 eta=3 peers=1 rows=transfers
 took_ms=7951 givers="alice" last_holder="alice" last_held=1799100411 reused=34160640
86564 progress name="Winter 2025.mkv" phase=4 done=39321600 total=40894464 rate=594645 eta=2 peers=1 rows=transfers
 took_ms=7951 givers="alice" last_holder="alice" last_held=1799100411 reused=34160640
86571 rows rows=traffic
 total_down=32609697 total_up=41598976 until=1799100412 slots=60 slot_s=1 down=1887896,1942226,1891630,1898676,1900544,1886028,1913192,1902412,1813447,1903853,1902412,1886028,1911495,1916709,1367325,35*0,209357,565885,598983,589824,597049,598983,597049,598983,329711,61*0 up=19*0,152525,2877287,2868035,2881078,2834432,2836938,2881078,2836938,2882749,2860236,2793079,2883584,2883437,2878390,2802580,1446610,85*0
 user="alice" total_down=13405683 until=1799100412 slots=60 slot_s=1 down=591692,589824,604340,591692,2*589824,604340,591692,560791,600605,591692,589824,603803,591639,428277,35*0,209357,565885,598983,589824,597049,598983,597049,598983,329711,61*0
 user="carol" total_down=13952811 until=1799100412 slots=60 slot_s=1 down=950272,979305,939491,948404,4*950272,921240,946536,2*950272,949431,950163,666337,105*0
 user="dora" total_up=41598976 until=1799100412 slots=60 slot_s=1 up=19*0,152525,2877287,2868035,2881078,2834432,2836938,2881078,2836938,2882749,2860236,2793079,2883584,2883437,2878390,2802580,1446610,85*0
 span=1 total_down=116393984 total_up=41598976 until=1799100420 slots=120 slot_s=30 down=116*0,42502144,56504747,12701269,4685824 up=118*0,41598976,0
 span=1 user="alice" total_down=67555328 until=1799100420 slots=120 slot_s=30 down=116*0,41242624,17660249,3966631,4685824
 span=1 user="carol" total_down=34619392 until=1799100420 slots=120 slot_s=30 down=117*0,28285141,6334251,0
 span=1 user="dora" total_up=41598976 until=1799100420 slots=120 slot_s=30 up=118*0,41598976,0
 span=2 total_down=116393984 total_up=41598976 until=1799100900 slots=96 slot_s=900 down=95*0,116393984,24*0 up=95*0,41598976,24*0
 span=2 user="alice" total_down=67555328 until=1799100900 slots=96 slot_s=900 down=95*0,67555328,24*0
 span=2 user="carol" total_down=34619392 until=1799100900 slots=96 slot_s=900 down=95*0,34619392,24*0
 span=2 user="dora" total_up=41598976 until=1799100900 slots=96 slot_s=900 up=95*0,41598976,24*0
 span=3 total_down=116393984 total_up=41598976 until=1799107200 slots=120 slot_s=21600 down=119*0,116393984 up=119*0,41598976
 span=3 user="alice" total_down=67555328 until=1799107200 slots=120 slot_s=21600 down=119*0,67555328
 span=3 user="carol" total_down=34619392 until=1799107200 slots=120 slot_s=21600 down=119*0,34619392
 span=3 user="dora" total_up=41598976 until=1799107200 slots=120 slot_s=21600 up=119*0,41598976
86621 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
86621 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c" rate_down=594645
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4"
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647"
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
86814 progress name="Winter 2025.mkv" phase=4 done=39583744 total=40894464 rate=596445 eta=2 peers=1 rows=transfers
 took_ms=8951 givers="alice" last_holder="alice" last_held=1799100412 reused=34226176
86814 rows part=2 rows=transfers
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="1032acd0e297ed8305728ffcc5fb1522e765fb208ae839dd779263591a16837b" path="/home/bob/Winter 2025.mkv" state=4 priority=1 size=40894464 have=39583744 piece_count=156 pieces_have=151 piece_length=262144 rate_down=596445 total_down=5423104 eta=2 peers=1 seeders=1 took_ms=8951 givers="alice" last_holder="alice" last_held=1799100412 reused=34226176 is_main=1 spark_down=22*0,48612,394965,539398,570036,585132,592223,595133,596173,595841,596445
86814 rates limit_down_measured=1923751 limit_up_measured=2881736 rate_down=596445 disk_free=81589866496
86814 pieces group="holidays" name="Winter 2025.mkv" senders="5357568 alice\x0a" rates_down=110*0,48612,394965,539398,570036,585132,592223,595133,596173,595841,596445 pieces=156 length=262144 have=71*1,0,6*1,0,42*1,2*0,3*1,0,29*1 copies=156*1 source=16*61,6*128,46*61,3*128,0,6*128,0,128,40*61,128,2*0,3*128,0,128,28*61 arriving=121,126,122 letters=3*97 blocks_done=4,2*0 blocks_total=3*16 down=110*0,48612,394965,539398,570036,585132,592223,595133,596173,595841,596445
86814 rows group="holidays" name="Winter 2025.mkv" rows=peers
 letter=97 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=596445 total_down=5423104 rates_down=111*0,337856,504540,562454,582596,590930,594674,596035,596503,594645 queue=36 rtt_ms=47 pieces=156 is_seed=1 use=100 buckets="99999999999999999999999999999999"
87065 progress name="Winter 2025.mkv" phase=4 done=39583744 total=40894464 rate=596640 eta=2 peers=1 rows=transfers
 took_ms=8951 givers="alice" last_holder="alice" last_held=1799100412 reused=34226176
87314 progress name="Winter 2025.mkv" phase=4 done=39845888 total=40894464 rate=596450 eta=1 peers=1 rows=transfers
 took_ms=8951 givers="alice" last_holder="alice" last_held=1799100412 reused=34226176
87565 progress name="Winter 2025.mkv" phase=4 done=40108032 total=40894464 rate=595691 eta=1 peers=1 rows=transfers
 took_ms=8951 givers="alice" last_holder="alice" last_held=1799100412 reused=34226176
87565 rows part=2 rows=transfers
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="1032acd0e297ed8305728ffcc5fb1522e765fb208ae839dd779263591a16837b" path="/home/bob/Winter 2025.mkv" state=4 priority=1 size=40894464 have=40108032 piece_count=156 pieces_have=153 piece_length=262144 rate_down=595691 total_down=5881856 eta=1 peers=1 seeders=1 took_ms=8951 givers="alice" last_holder="alice" last_held=1799100412 reused=34226176 is_main=1 spark_down=22*0,48612,394965,539398,570036,585132,592223,595133,596173,595841,596445
87565 rates limit_down_measured=1923751 limit_up_measured=2881736 rate_down=595691 disk_free=81589866496
87565 pieces group="holidays" name="Winter 2025.mkv" senders="5881856 alice\x0a" rates_down=110*0,48612,394965,539398,570036,585132,592223,595133,596173,595841,596445 pieces=156 length=262144 have=71*1,0,6*1,0,43*1,0,33*1 copies=156*1 source=16*61,6*128,46*61,3*128,0,6*128,0,128,40*61,2*128,0,5*128,28*61 arriving=78,71,122 letters=3*97 blocks_done=3*0 blocks_total=3*16 down=110*0,48612,394965,539398,570036,585132,592223,595133,596173,595841,596445
87565 rows group="holidays" name="Winter 2025.mkv" rows=peers
 letter=97 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=595691 total_down=5881856 rates_down=111*0,337856,504540,562454,582596,590930,594674,596035,596503,594645 queue=35 rtt_ms=46 pieces=156 is_seed=1 use=100 buckets="99999999999999999999999999999999"
87571 rows rows=traffic
 total_down=31311625 total_up=41598976 until=1799100413 slots=60 slot_s=1 down=1942226,1891630,1898676,1900544,1886028,1913192,1902412,1813447,1903853,1902412,1886028,1911495,1916709,1367325,35*0,209357,565885,598983,589824,597049,598983,597049,598983,589824,329711,61*0 up=18*0,152525,2877287,2868035,2881078,2834432,2836938,2881078,2836938,2882749,2860236,2793079,2883584,2883437,2878390,2802580,1446610,86*0
 user="alice" total_down=13403815 until=1799100413 slots=60 slot_s=1 down=589824,604340,591692,2*589824,604340,591692,560791,600605,591692,589824,603803,591639,428277,35*0,209357,565885,598983,589824,597049,598983,597049,598983,589824,329711,61*0
 user="carol" total_down=13002539 until=1799100413 slots=60 slot_s=1 down=979305,939491,948404,4*950272,921240,946536,2*950272,949431,950163,666337,106*0
 user="dora" total_up=41598976 until=1799100413 slots=60 slot_s=1 up=18*0,152525,2877287,2868035,2881078,2834432,2836938,2881078,2836938,2882749,2860236,2793079,2883584,2883437,2878390,2802580,1446610,86*0
 span=1 total_down=116983808 total_up=41598976 until=1799100420 slots=120 slot_s=30 down=116*0,42502144,56504747,12701269,5275648 up=118*0,41598976,0
 span=1 user="alice" total_down=68145152 until=1799100420 slots=120 slot_s=30 down=116*0,41242624,17660249,3966631,5275648
 span=1 user="carol" total_down=34619392 until=1799100420 slots=120 slot_s=30 down=117*0,28285141,6334251,0
 span=1 user="dora" total_up=41598976 until=1799100420 slots=120 slot_s=30 up=118*0,41598976,0
 span=2 total_down=116983808 total_up=41598976 until=1799100900 slots=96 slot_s=900 down=95*0,116983808,24*0 up=95*0,41598976,24*0
 span=2 user="alice" total_down=68145152 until=1799100900 slots=96 slot_s=900 down=95*0,68145152,24*0
 span=2 user="carol" total_down=34619392 until=1799100900 slots=96 slot_s=900 down=95*0,34619392,24*0
 span=2 user="dora" total_up=41598976 until=1799100900 slots=96 slot_s=900 up=95*0,41598976,24*0
 span=3 total_down=116983808 total_up=41598976 until=1799107200 slots=120 slot_s=21600 down=119*0,116983808 up=119*0,41598976
 span=3 user="alice" total_down=68145152 until=1799107200 slots=120 slot_s=21600 down=119*0,68145152
 span=3 user="carol" total_down=34619392 until=1799107200 slots=120 slot_s=21600 down=119*0,34619392
 span=3 user="dora" total_up=41598976 until=1799107200 slots=120 slot_s=21600 up=119*0,41598976
87621 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
87621 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c" rate_down=595691
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4"
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647"
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
87815 progress name="Winter 2025.mkv" phase=4 done=40108032 total=40894464 rate=564796 eta=1 peers=1 rows=transfers
 took_ms=9951 givers="alice" last_holder="alice" last_held=1799100413 reused=34226176
88065 progress name="Winter 2025.mkv" phase=4 done=40108032 total=40894464 rate=561416 eta=1 peers=1 rows=transfers
 took_ms=9951 givers="alice" last_holder="alice" last_held=1799100413 reused=34226176
88315 progress name="Winter 2025.mkv" phase=4 done=40370176 total=40894464 rate=568718 peers=1 rows=transfers
 took_ms=9951 givers="alice" last_holder="alice" last_held=1799100413 reused=34226176
88315 rows part=2 rows=transfers
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="1032acd0e297ed8305728ffcc5fb1522e765fb208ae839dd779263591a16837b" path="/home/bob/Winter 2025.mkv" state=4 priority=1 size=40894464 have=40370176 piece_count=156 pieces_have=154 piece_length=262144 rate_down=568718 total_down=6275072 peers=1 seeders=1 took_ms=9951 givers="alice" last_holder="alice" last_held=1799100413 reused=34226176 is_main=1 spark_down=21*0,48612,394965,539398,570036,585132,592223,595133,596173,595841,596445,564796
88315 rates limit_down_measured=1923751 limit_up_measured=2881736 rate_down=568718 disk_free=81589866496
88315 pieces group="holidays" name="Winter 2025.mkv" senders="6144000 alice\x0a" rates_down=109*0,48612,394965,539398,570036,585132,592223,595133,596173,595841,596445,564796 pieces=156 length=262144 have=71*1,0,6*1,0,77*1 copies=156*1 source=16*61,6*128,46*61,3*128,0,6*128,0,128,40*61,8*128,28*61 arriving=78,71 letters=2*97 blocks_done=8,0 blocks_total=2*16 down=109*0,48612,394965,539398,570036,585132,592223,595133,596173,595841,596445,564796
88315 rows group="holidays" name="Winter 2025.mkv" rows=peers
 letter=97 user="alice" address="192.0.2.2:35227" client="p2ptui 0.9.0" rate_down=568718 total_down=6275072 rates_down=110*0,337856,504540,562454,582596,590930,594674,596035,596503,594645,595691 queue=24 rtt_ms=41 pieces=156 is_seed=1 use=93 buckets="99999999999999999999999999999999"
88389 rows rows=news
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="1032acd0e297ed8305728ffcc5fb1522e765fb208ae839dd779263591a16837b" size=40894464 publisher="alice" time=1799100397 seeders=1 leechers=1 holders="alice" holders_off="" is_version=1 piece_count=156 piece_length=262144 state=4 have=40370176 copies=1
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" size=69206016 publisher="alice" time=1799093125 seeders=5 holders="alice\x0acarol\x0adave\x0adora" holders_off="" piece_count=264 piece_length=262144 state=7 have=69206016 copies=5
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="02652a6bf8f6c7c0590b33ba3f0cacf184011753ffec554f7a157aaea4c178f7" size=22020096 publisher="alice" time=1799089525 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="5d1d346864c3cc6fd83dce6c643b7b5cbba9d090c606d5abc61f1cd9a3e67072" size=12016896 is_directory=1 files=200 publisher="carol" time=1799082325 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
88566 progress name="Winter 2025.mkv" phase=4 done=40632320 total=40894464 rate=575049 peers=1 rows=transfers
 took_ms=9951 givers="alice" last_holder="alice" last_held=1799100413 reused=34226176
88571 rows rows=traffic
 total_down=29975607 total_up=41598976 until=1799100414 slots=60 slot_s=1 down=1891630,1898676,1900544,1886028,1913192,1902412,1813447,1903853,1902412,1886028,1911495,1916709,1367325,35*0,209357,565885,598983,589824,597049,598983,597049,598983,589824,597049,338870,61*0 up=17*0,152525,2877287,2868035,2881078,2834432,2836938,2881078,2836938,2882749,2860236,2793079,2883584,2883437,2878390,2802580,1446610,87*0
 user="alice" total_down=13420199 until=1799100414 slots=60 slot_s=1 down=604340,591692,2*589824,604340,591692,560791,600605,591692,589824,603803,591639,428277,35*0,209357,565885,598983,589824,597049,598983,597049,598983,589824,597049,338870,61*0
 user="carol" total_down=12023234 until=1799100414 slots=60 slot_s=1 down=939491,948404,4*950272,921240,946536,2*950272,949431,950163,666337,107*0
 user="dora" total_up=41598976 until=1799100414 slots=60 slot_s=1 up=17*0,152525,2877287,2868035,2881078,2834432,2836938,2881078,2836938,2882749,2860236,2793079,2883584,2883437,2878390,2802580,1446610,87*0
 span=1 total_down=117590016 total_up=41598976 until=1799100420 slots=120 slot_s=30 down=116*0,42502144,56504747,12701269,5881856 up=118*0,41598976,0
 span=1 user="alice" total_down=68751360 until=1799100420 slots=120 slot_s=30 down=116*0,41242624,17660249,3966631,5881856
 span=1 user="carol" total_down=34619392 until=1799100420 slots=120 slot_s=30 down=117*0,28285141,6334251,0
 span=1 user="dora" total_up=41598976 until=1799100420 slots=120 slot_s=30 up=118*0,41598976,0
 span=2 total_down=117590016 total_up=41598976 until=1799100900 slots=96 slot_s=900 down=95*0,117590016,24*0 up=95*0,41598976,24*0
 span=2 user="alice" total_down=68751360 until=1799100900 slots=96 slot_s=900 down=95*0,68751360,24*0
 span=2 user="carol" total_down=34619392 until=1799100900 slots=96 slot_s=900 down=95*0,34619392,24*0
 span=2 user="dora" total_up=41598976 until=1799100900 slots=96 slot_s=900 up=95*0,41598976,24*0
 span=3 total_down=117590016 total_up=41598976 until=1799107200 slots=120 slot_s=21600 down=119*0,117590016 up=119*0,41598976
 span=3 user="alice" total_down=68751360 until=1799107200 slots=120 slot_s=21600 down=119*0,68751360
 span=3 user="carol" total_down=34619392 until=1799107200 slots=120 slot_s=21600 down=119*0,34619392
 span=3 user="dora" total_up=41598976 until=1799107200 slots=120 slot_s=21600 up=119*0,41598976
88621 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
88621 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c" rate_down=575878
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4"
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647"
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
88815 progress name="Winter 2025.mkv" phase=4 done=40632320 total=40894464 rate=580518 peers=1 rows=transfers
 took_ms=10951 givers="alice" last_holder="alice" last_held=1799100414 reused=34226176
88936 notice text="Winter 2025.mkv is up to date: /home/bob/Winter 2025.mkv" time=1799100414 group="holidays" name="Winter 2025.mkv"
88937 reply asked=DOWNLOAD_FILE group="holidays" name="Winter 2025.mkv" rows=transfers
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="1032acd0e297ed8305728ffcc5fb1522e765fb208ae839dd779263591a16837b" path="/home/bob/Winter 2025.mkv" state=7 priority=1 size=40894464 have=40894464 piece_count=156 pieces_have=156 piece_length=262144 rate_down=595565 total_down=6668288 peers=1 seeders=1 finished=1799100414 took_ms=11315 givers="alice" last_holder="alice" last_held=1799100414 reused=34226176 is_main=1 spark_down=20*0,48612,394965,539398,570036,585132,592223,595133,596173,595841,596445,564796,580518
89065 rows part=2 rows=transfers
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="1032acd0e297ed8305728ffcc5fb1522e765fb208ae839dd779263591a16837b" path="/home/bob/Winter 2025.mkv" state=7 priority=1 size=40894464 have=40894464 piece_count=156 pieces_have=156 piece_length=262144 is_only_here=1 total_down=6668288 finished=1799100414 took_ms=11315 givers="alice" last_holder="alice" last_held=1799100414 reused=34226176 is_main=1 spark_down=20*0,48612,394965,539398,570036,585132,592223,595133,596173,595841,596445,564796,580518
89065 rates limit_down_measured=1923751 limit_up_measured=2881736 disk_free=81589866496
89065 pieces group="holidays" name="Winter 2025.mkv" senders="6668288 alice\x0a" rates_down=108*0,48612,394965,539398,570036,585132,592223,595133,596173,595841,596445,564796,580518 pieces=156 length=262144 have=156*1 copies=156*0 source=16*61,6*128,46*61,12*128,40*61,8*128,28*61 down=108*0,48612,394965,539398,570036,585132,592223,595133,596173,595841,596445,564796,580518
89065 rows group="holidays" name="Winter 2025.mkv" rows=peers
89571 rows rows=lately
 time=1799100414 kind=1 group="holidays" name="Winter 2025.mkv" files=1 bytes=40894464 text="Winter 2025.mkv is downloaded: 39 MiB in 11 s, from alice"
 time=1799100397 kind=6 user="alice" group="holidays" name="Winter 2025.mkv" text="alice updated Winter 2025.mkv"
 time=1799100387 kind=3 user="dora" group="holidays" name="Summer in Norway.mkv" files=1 bytes=41598976 text="dora downloaded Summer in Norway.mkv from you, 40 MiB"
 time=1799100367 kind=1 group="holidays" name="Summer in Norway.mkv" files=1 bytes=69206016 text="Summer in Norway.mkv is downloaded: 66 MiB in 36 s, from carol 50%, alice 31%, dave 19%"
 time=1799100324 user="alice" group="holidays" name="Summer in Norway.mkv" files=4 bytes=132468736 text="alice shared 4 items with holidays"
 time=1799100322 user="carol" group="holidays" name="photos-2026" files=1 bytes=12016896 text="carol shared photos-2026 with holidays"
 time=1799100321 kind=1 group="holidays" name="Winter 2025.mkv" files=2 bytes=41242624 text="2 items of holidays are downloaded, 39 MiB"
 time=1799100321 user="dave" group="holidays" name="route.gpx" files=1 bytes=1259520 text="dave shared route.gpx with holidays"
 time=1799100321 user="carol" group="singers" name="Requiem, rehearsal 3.flac" files=1 bytes=3174400 text="carol shared Requiem, rehearsal 3.flac with singers"
 time=1799100321 kind=5 user="carol" group="singers" text="you are in singers now, carol let you in"
 time=1799100321 kind=1 group="holidays" name="route.gpx" files=1 bytes=1259520 text="route.gpx is downloaded, from dave"
 time=1799100320 kind=4 user="dave" text="dave came online"
 time=1799100319 kind=4 user="carol" text="carol came online"
 time=1799100318 kind=5 user="alice" group="holidays" text="you are in holidays now, alice let you in"
89572 rows rows=traffic
 total_down=28870409 total_up=41598976 until=1799100415 slots=60 slot_s=1 down=1898676,1900544,1886028,1913192,1902412,1813447,1903853,1902412,1886028,1911495,1916709,1367325,35*0,209357,565885,598983,589824,597049,598983,597049,598983,589824,597049,584532,540770,61*0 up=16*0,152525,2877287,2868035,2881078,2834432,2836938,2881078,2836938,2882749,2860236,2793079,2883584,2883437,2878390,2802580,1446610,88*0
 user="alice" total_down=13602291 until=1799100415 slots=60 slot_s=1 down=591692,2*589824,604340,591692,560791,600605,591692,589824,603803,591639,428277,35*0,209357,565885,598983,589824,597049,598983,597049,598983,589824,597049,584532,540770,61*0
 user="carol" total_down=11083743 until=1799100415 slots=60 slot_s=1 down=948404,4*950272,921240,946536,2*950272,949431,950163,666337,108*0
 user="dora" total_up=41598976 until=1799100415 slots=60 slot_s=1 up=16*0,152525,2877287,2868035,2881078,2834432,2836938,2881078,2836938,2882749,2860236,2793079,2883584,2883437,2878390,2802580,1446610,88*0
 span=1 total_down=118376448 total_up=41598976 until=1799100420 slots=120 slot_s=30 down=116*0,42502144,56504747,12701269,6668288 up=118*0,41598976,0
 span=1 user="alice" total_down=69537792 until=1799100420 slots=120 slot_s=30 down=116*0,41242624,17660249,3966631,6668288
 span=1 user="carol" total_down=34619392 until=1799100420 slots=120 slot_s=30 down=117*0,28285141,6334251,0
 span=1 user="dora" total_up=41598976 until=1799100420 slots=120 slot_s=30 up=118*0,41598976,0
 span=2 total_down=118376448 total_up=41598976 until=1799100900 slots=96 slot_s=900 down=95*0,118376448,24*0 up=95*0,41598976,24*0
 span=2 user="alice" total_down=69537792 until=1799100900 slots=96 slot_s=900 down=95*0,69537792,24*0
 span=2 user="carol" total_down=34619392 until=1799100900 slots=96 slot_s=900 down=95*0,34619392,24*0
 span=2 user="dora" total_up=41598976 until=1799100900 slots=96 slot_s=900 up=95*0,41598976,24*0
 span=3 total_down=118376448 total_up=41598976 until=1799107200 slots=120 slot_s=21600 down=119*0,118376448 up=119*0,41598976
 span=3 user="alice" total_down=69537792 until=1799107200 slots=120 slot_s=21600 down=119*0,69537792
 span=3 user="carol" total_down=34619392 until=1799107200 slots=120 slot_s=21600 down=119*0,34619392
 span=3 user="dora" total_up=41598976 until=1799107200 slots=120 slot_s=21600 up=119*0,41598976
89622 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
89622 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799100318 key="fd3e18dc609ebae1449fba3bee703f715bd8017824f9ac2c0f91ab91c83680c5" id="3e2f0c9189cf5a16744ccf52eda24a9c"
 user="bob" role=4 online=1 since=1799100318 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
 user="carol" role=4 online=1 since=1799100319 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4"
 user="dave" role=4 online=1 since=1799100320 key="bedac3b91248fd5289f499962aeba60a8c252d6a981787c5da8c43ef85c025cb" id="4da4ffc3237bc2e669d3e600b2d91647"
 user="dora" role=4 online=1 since=1799100320 key="3e69a51dbc5b4922516ffb05e51b72b1f4ce7dbaf6a86c9cac0309340a70dbf8" id="e7c0f3fc60020bc4060c7667a70004f2"
89899 rows group="holidays" part=2 rows=files
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="1032acd0e297ed8305728ffcc5fb1522e765fb208ae839dd779263591a16837b" size=40894464 publisher="alice" time=1799100397 seeders=2 holders="alice" holders_off="" is_version=1 piece_count=156 piece_length=262144 state=7 have=40894464 copies=2
89899 rows part=2 rows=transfers
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="1032acd0e297ed8305728ffcc5fb1522e765fb208ae839dd779263591a16837b" path="/home/bob/Winter 2025.mkv" state=7 priority=1 size=40894464 have=40894464 piece_count=156 pieces_have=156 piece_length=262144 total_down=6668288 finished=1799100414 took_ms=11315 givers="alice" last_holder="alice" last_held=1799100414 reused=34226176 is_main=1 spark_down=19*0,48612,394965,539398,570036,585132,592223,595133,596173,595841,596445,564796,580518,0
89899 pieces group="holidays" name="Winter 2025.mkv" senders="6668288 alice\x0a" rates_down=107*0,48612,394965,539398,570036,585132,592223,595133,596173,595841,596445,564796,580518,0 pieces=156 length=262144 have=156*1 copies=156*0 source=16*61,6*128,46*61,12*128,40*61,8*128,28*61 down=107*0,48612,394965,539398,570036,585132,592223,595133,596173,595841,596445,564796,580518,0
90317 rows rows=news
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="1032acd0e297ed8305728ffcc5fb1522e765fb208ae839dd779263591a16837b" size=40894464 publisher="alice" time=1799100397 seeders=2 holders="alice" holders_off="" is_version=1 piece_count=156 piece_length=262144 state=7 have=40894464 copies=2
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="e7a229ce77d105c7ad4db8862f75c526b3ca014b53f28e12f5d9ebbed237f732" size=69206016 publisher="alice" time=1799093125 seeders=5 holders="alice\x0acarol\x0adave\x0adora" holders_off="" piece_count=264 piece_length=262144 state=7 have=69206016 copies=5
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="02652a6bf8f6c7c0590b33ba3f0cacf184011753ffec554f7a157aaea4c178f7" size=22020096 publisher="alice" time=1799089525 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="5d1d346864c3cc6fd83dce6c643b7b5cbba9d090c606d5abc61f1cd9a3e67072" size=12016896 is_directory=1 files=200 publisher="carol" time=1799082325 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
94230 reply asked=WATCH group="holidays" name="Drone flight.mp4"
94230 reply asked=WATCH group="holidays" name="photos-2026"
94231 reply asked=CONTENTS group="holidays" name="photos-2026" rows=contents
 group="holidays" name="about these photos.txt" item_name="photos-2026" size=256 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 1.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 10.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 100.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 101.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 102.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 103.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 104.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 105.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 106.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 107.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 108.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 109.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 11.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 110.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 111.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 112.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 113.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 114.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 115.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 116.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 117.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 118.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 119.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 12.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 120.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 121.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 122.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 123.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 124.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 125.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 126.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 127.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 128.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 129.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 13.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 130.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 131.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 132.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 133.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 134.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 135.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 136.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 137.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 138.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 139.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 14.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 140.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 141.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 142.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 143.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 144.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 145.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 146.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 147.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 148.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 149.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 15.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 150.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 151.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 152.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 153.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 154.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 155.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 156.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 157.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 158.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 159.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 16.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 160.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 161.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 162.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 163.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 164.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 165.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 166.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 167.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 168.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 169.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 17.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 170.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 171.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 172.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 173.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 174.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 175.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 176.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 177.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 178.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 179.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 18.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 180.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 181.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 182.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 183.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 184.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 185.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 186.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 187.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 188.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 189.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 19.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 190.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 191.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 192.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 193.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 194.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 195.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 196.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 197.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 198.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 199.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 2.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 20.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 21.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 22.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 23.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 24.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 25.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 26.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 27.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 28.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 29.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 3.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 30.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 31.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 32.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 33.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 34.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 35.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 36.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 37.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 38.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 39.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 4.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 40.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 41.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 42.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 43.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 44.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 45.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 46.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 47.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 48.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 49.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 5.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 50.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 51.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 52.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 53.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 54.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 55.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 56.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 57.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 58.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 59.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 6.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 60.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 61.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 62.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 63.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 64.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 65.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 66.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 67.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 68.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 69.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 7.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 70.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 71.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 72.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 73.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 74.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 75.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 76.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 77.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 78.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 79.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 8.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 80.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 81.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 82.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 83.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 84.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 85.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 86.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 87.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 88.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 89.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 9.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 90.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 91.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 92.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 93.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 94.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 95.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 96.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 97.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 98.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
 group="holidays" name="fjord 99.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799082325 seeders=1 modified=1799082325 piece_count=1 piece_length=262144
94294 reply asked=WHOAMI rows=fields
 key="user" label="User" value="bob"
 key="user_id" label="User ID" value="345a0bf75911949c2ed592d09a0fb808"
 key="tracker" label="Tracker" value="t1.lab:16666"
 key="tracker_pin" label="Tracker's pin" value="sha256:00ffe7ef8fa017ff91c36af347d78eefa69c6b4939ea40d313f69fc0910bd1cb"
 key="connected" label="Connected" value="yes"
 key="listen_port" label="Peer port" value="38647"
 key="reach" label="From outside" value="open"
 key="state_dir" label="State directory" value="/home/bob/.local/state/p2ptui"
 key="handshakes" label="Handshakes" value="4"
 key="meetings" label="Meetings" value="0"
 key="relays" label="Relays asked" value="0"
94294 reply asked=WATCH group="holidays"
94295 reply asked=LIST_REQUESTS rows=requests
94298 reply asked=LIST_GROUPS rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799100318 bytes=145745152 key="8e0e57a931a081a80dc4bde2ed3445a559f7f62ce1ff197c4e28e5bdd5adcd29" news=2 visited=1799100321 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799100320 bytes=3174400 key="5b475d5916de8ce31bb7ff491cd6e35d6892231aa0433795fe2c7c6ddee58d03" visited=1799100321 files=1 owners=1 tracker="t1.lab:16666"
94301 reply asked=WATCH_TRACKERS
94302 rows rows=trackers
 address="t1.lab:16666" connected=1 pin="00ffe7ef8fa017ff91c36af347d78eefa69c6b4939ea40d313f69fc0910bd1cb" version="0.9.0" delay_ms=2 is_primary=1 logged_in=1 cert_until=2429820317 role="alone" users=5 users_online=5 groups=2 items=7 item_bytes=148919552 swarms=7 peers=14 sessions=5 database_bytes=819480 uptime=102 latency_median_us=20 latency_slow_us=3584 term=-1 log_index=-1 behind=-1 requests=50*4294967295,258,69,3*8,15,10,9,23,12
94360 reply asked=MEMBERS group="singers" rows=members
 user="carol" role=6 online=1 since=1799100320 key="85556acca29f6cfaca933bf9a2f03d5607142315fb4b5681311b6547503d5f27" id="a3a86f92ea59a2cfb963af6c6c7ccea4"
 user="bob" role=4 online=1 since=1799100321 key="5addd70e4f86b47ffe2430b5b09086d55d727604b92027a06acdd8ea45eb12a0" id="345a0bf75911949c2ed592d09a0fb808"
94361 reply asked=LIST_FILES group="singers" rows=files
 group="singers" name="Requiem, rehearsal 3.flac" item_name="Requiem, rehearsal 3.flac" hash="324d4a41d732466788564a0d55459892afe81dd49cfb8028aa7b6fe11673db37" size=3174400 publisher="carol" time=1798992325 seeders=1 piece_count=13 piece_length=262144 copies=1
94361 reply asked=LIST_FILES group="singers" rows=files
 group="singers" name="Requiem, rehearsal 3.flac" item_name="Requiem, rehearsal 3.flac" hash="324d4a41d732466788564a0d55459892afe81dd49cfb8028aa7b6fe11673db37" size=3174400 publisher="carol" time=1798992325 seeders=1 piece_count=13 piece_length=262144 copies=1
94361 reply asked=LOOK group="holidays" name="photos-2026" rows=looks
 name="about these photos.txt" size=256 bytes=256 kind=0 text="Photos of the trip, July 2026\x0a\x0afjord 1 to 22 are the best, for printing.\x0aThe others are as they came out of the camera.\x0a\x0aPlease do not put them on the web: dora is on most of them.\x0aIf you took some yourself, share them here and I will sort them in.\x0a\x0aCarol"
