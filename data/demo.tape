p2ptui-tape 1 now=1799034949
206 session logged_in=1 runs_on=1 tracker="t1.lab:16666" user="bob" trackers_total=1 listen_port=46699
206 session logged_in=1 runs_on=1 tracker="t1.lab:16666" user="bob" trackers_total=1 listen_port=46699
223 reply asked=WATCH
223 reply asked=WATCH
225 rows part=1 rows=transfers
 group="holidays" name="route.gpx" item_name="route.gpx" hash="c5fc634019ca4f89b2be592e245dc4a62d524b8b010136bd39136f26d6cd268f" path="/home/bob/route.gpx" state=7 priority=1 size=1259520 have=1259520 piece_count=5 pieces_have=5 piece_length=262144 is_only_here=1 finished=1799034932 took_ms=121 givers="dave" is_main=1
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="e74461cff056fd9eb78b5bfa623a202359fb42e0b7103c6acbf0d679cdd1cc25" path="/home/bob/Winter 2025.mkv" state=7 priority=1 size=40894464 have=40894464 piece_count=156 pieces_have=156 piece_length=262144 is_only_here=1 finished=1799034935 took_ms=2330 givers="alice" is_main=1
 group="holidays" name="Cabin booking.pdf" item_name="Cabin booking.pdf" hash="9e65b8494fd95401785403b9418a9dede723a99b1eaebf5b99ca085ae82e06e6" path="/home/bob/Cabin booking.pdf" state=7 priority=1 size=348160 have=348160 piece_count=2 pieces_have=2 piece_length=262144 is_only_here=1 finished=1799034932 took_ms=58 givers="alice" is_main=1
254 session connected=1 logged_in=1 runs_on=1 tracker="t1.lab:16666" user="bob" trackers_up=1 trackers_total=1 listen_port=46699
254 rows rows=lately
 time=1799034935 kind=1 group="holidays" name="Winter 2025.mkv" files=2 bytes=41242624 text="2 items of holidays are downloaded, 39 MiB"
 time=1799034933 user="alice" group="holidays" name="Winter 2025.mkv" files=2 bytes=41242624 text="alice shared 2 items with holidays"
 time=1799034932 kind=1 group="holidays" name="route.gpx" files=1 bytes=1259520 text="route.gpx is downloaded, from dave"
 time=1799034932 user="dave" group="holidays" name="route.gpx" files=1 bytes=1259520 text="dave shared route.gpx with holidays"
 time=1799034932 kind=4 user="carol" text="carol came online"
 time=1799034932 kind=4 user="dora" text="dora came online"
 time=1799034931 user="carol" group="singers" name="Requiem, rehearsal 3.flac" files=1 bytes=3174400 text="carol shared Requiem, rehearsal 3.flac with singers"
 time=1799034931 kind=5 user="carol" group="singers" text="you are in singers now, carol let you in"
 time=1799034927 kind=4 user="dave" text="dave came online"
 time=1799034917 kind=5 user="alice" group="holidays" text="you are in holidays now, alice let you in"
254 rows rows=traffic
 total_down=42502144 until=1799034951 slots=60 slot_s=1 down=40*0,1259520,348160,11798528,18861068,10234868,75*0
 user="dave" total_down=1259520 until=1799034951 slots=60 slot_s=1 down=40*0,1259520,79*0
 user="alice" total_down=41242624 until=1799034951 slots=60 slot_s=1 down=41*0,348160,11798528,18861068,10234868,75*0
 span=1 total_down=42502144 until=1799034960 slots=120 slot_s=30 down=119*0,42502144
 span=1 user="dave" total_down=1259520 until=1799034960 slots=120 slot_s=30 down=119*0,1259520
 span=1 user="alice" total_down=41242624 until=1799034960 slots=120 slot_s=30 down=119*0,41242624
 span=2 total_down=42502144 until=1799035200 slots=96 slot_s=900 down=95*0,42502144,24*0
 span=2 user="dave" total_down=1259520 until=1799035200 slots=96 slot_s=900 down=95*0,1259520,24*0
 span=2 user="alice" total_down=41242624 until=1799035200 slots=96 slot_s=900 down=95*0,41242624,24*0
 span=3 total_down=42502144 until=1799042400 slots=120 slot_s=21600 down=119*0,42502144
 span=3 user="dave" total_down=1259520 until=1799042400 slots=120 slot_s=21600 down=119*0,1259520
 span=3 user="alice" total_down=41242624 until=1799042400 slots=120 slot_s=21600 down=119*0,41242624
257 rows rows=news
301 session connected=1 logged_in=1 runs_on=1 tracker="t1.lab:16666" user="bob" trackers_up=1 trackers_total=1 listen_port=46699 callable=1
302 reply asked=WATCH group="holidays" name="Cabin booking.pdf"
315 reply asked=LIST_REQUESTS rows=requests
359 rows rows=requests
374 reply asked=LIST_GROUPS rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" visited=1799034936 files=3 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
374 reply asked=MEMBERS group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b"
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c"
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee"
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
374 reply asked=LIST_FILES group="holidays" rows=files
 group="holidays" name="route.gpx" item_name="route.gpx" hash="c5fc634019ca4f89b2be592e245dc4a62d524b8b010136bd39136f26d6cd268f" size=1259520 publisher="dave" time=1798862149 seeders=1 piece_count=5 piece_length=262144 state=7 have=1259520 copies=1 copies_off=1
 group="holidays" name="Cabin booking.pdf" item_name="Cabin booking.pdf" hash="9e65b8494fd95401785403b9418a9dede723a99b1eaebf5b99ca085ae82e06e6" size=348160 publisher="alice" time=1798775749 seeders=1 piece_count=2 piece_length=262144 state=7 have=348160 copies=1 copies_off=1
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="e74461cff056fd9eb78b5bfa623a202359fb42e0b7103c6acbf0d679cdd1cc25" size=40894464 publisher="alice" time=1796961349 seeders=1 piece_count=156 piece_length=262144 state=7 have=40894464 copies=1 copies_off=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="f99153615e838af33b8b24bdcd2533ebb16c7e880894d5a2f3eb0949ced9c3fb" size=12016896 is_directory=1 files=200 publisher="carol" time=1799016949 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="1f7b0e0ad4eb05da495d26a1d0501805c6f426fe0f471dd09273fd04d2f1e996" size=22020096 publisher="alice" time=1799024149 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" size=69206016 publisher="alice" time=1799027749 seeders=3 is_new=1 piece_count=264 piece_length=262144 copies=3
435 reply asked=WATCH group="holidays" name="Summer in Norway.mkv"
497 reply asked=LIST_FILES group="holidays" rows=files
 group="holidays" name="route.gpx" item_name="route.gpx" hash="c5fc634019ca4f89b2be592e245dc4a62d524b8b010136bd39136f26d6cd268f" size=1259520 publisher="dave" time=1798862149 seeders=2 piece_count=5 piece_length=262144 state=7 have=1259520 copies=2
 group="holidays" name="Cabin booking.pdf" item_name="Cabin booking.pdf" hash="9e65b8494fd95401785403b9418a9dede723a99b1eaebf5b99ca085ae82e06e6" size=348160 publisher="alice" time=1798775749 seeders=2 piece_count=2 piece_length=262144 state=7 have=348160 copies=2
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="e74461cff056fd9eb78b5bfa623a202359fb42e0b7103c6acbf0d679cdd1cc25" size=40894464 publisher="alice" time=1796961349 seeders=2 piece_count=156 piece_length=262144 state=7 have=40894464 copies=2
 group="holidays" name="photos-2026" item_name="photos-2026" hash="f99153615e838af33b8b24bdcd2533ebb16c7e880894d5a2f3eb0949ced9c3fb" size=12016896 is_directory=1 files=200 publisher="carol" time=1799016949 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="1f7b0e0ad4eb05da495d26a1d0501805c6f426fe0f471dd09273fd04d2f1e996" size=22020096 publisher="alice" time=1799024149 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" size=69206016 publisher="alice" time=1799027749 seeders=3 is_new=1 piece_count=264 piece_length=262144 copies=3
507 rows group="holidays" part=1 rows=files
 group="holidays" name="route.gpx" item_name="route.gpx" hash="c5fc634019ca4f89b2be592e245dc4a62d524b8b010136bd39136f26d6cd268f" size=1259520 publisher="dave" time=1798862149 seeders=2 piece_count=5 piece_length=262144 state=7 have=1259520 copies=2
 group="holidays" name="Cabin booking.pdf" item_name="Cabin booking.pdf" hash="9e65b8494fd95401785403b9418a9dede723a99b1eaebf5b99ca085ae82e06e6" size=348160 publisher="alice" time=1798775749 seeders=2 piece_count=2 piece_length=262144 state=7 have=348160 copies=2
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="e74461cff056fd9eb78b5bfa623a202359fb42e0b7103c6acbf0d679cdd1cc25" size=40894464 publisher="alice" time=1796961349 seeders=2 piece_count=156 piece_length=262144 state=7 have=40894464 copies=2
 group="holidays" name="photos-2026" item_name="photos-2026" hash="f99153615e838af33b8b24bdcd2533ebb16c7e880894d5a2f3eb0949ced9c3fb" size=12016896 is_directory=1 files=200 publisher="carol" time=1799016949 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="1f7b0e0ad4eb05da495d26a1d0501805c6f426fe0f471dd09273fd04d2f1e996" size=22020096 publisher="alice" time=1799024149 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" size=69206016 publisher="alice" time=1799027749 seeders=3 is_new=1 piece_count=264 piece_length=262144 copies=3
507 rows part=2 rows=transfers
 group="holidays" name="route.gpx" item_name="route.gpx" hash="c5fc634019ca4f89b2be592e245dc4a62d524b8b010136bd39136f26d6cd268f" path="/home/bob/route.gpx" state=7 priority=1 size=1259520 have=1259520 piece_count=5 pieces_have=5 piece_length=262144 finished=1799034932 took_ms=121 givers="dave" is_main=1
 group="holidays" name="Cabin booking.pdf" item_name="Cabin booking.pdf" hash="9e65b8494fd95401785403b9418a9dede723a99b1eaebf5b99ca085ae82e06e6" path="/home/bob/Cabin booking.pdf" state=7 priority=1 size=348160 have=348160 piece_count=2 pieces_have=2 piece_length=262144 finished=1799034932 took_ms=58 givers="alice" is_main=1
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="e74461cff056fd9eb78b5bfa623a202359fb42e0b7103c6acbf0d679cdd1cc25" path="/home/bob/Winter 2025.mkv" state=7 priority=1 size=40894464 have=40894464 piece_count=156 pieces_have=156 piece_length=262144 finished=1799034935 took_ms=2330 givers="alice" is_main=1
507 rates disk_free=80050241536
622 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=3 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
622 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b"
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c"
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee"
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
825 rows group="holidays" part=2 rows=files
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" size=69206016 publisher="alice" time=1799027749 seeders=3 is_new=1 holders="alice\x0acarol\x0adave" holders_off="" piece_count=264 piece_length=262144 copies=3
1009 rows rows=news
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" size=69206016 publisher="alice" time=1799027749 seeders=3 is_new=1 holders="alice\x0acarol\x0adave" holders_off="" piece_count=264 piece_length=262144 copies=3
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="1f7b0e0ad4eb05da495d26a1d0501805c6f426fe0f471dd09273fd04d2f1e996" size=22020096 publisher="alice" time=1799024149 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="f99153615e838af33b8b24bdcd2533ebb16c7e880894d5a2f3eb0949ced9c3fb" size=12016896 is_directory=1 files=200 publisher="carol" time=1799016949 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
1571 rows rows=lately
 time=1799034940 user="alice" group="holidays" name="Summer in Norway.mkv" files=4 bytes=132468736 text="alice shared 4 items with holidays"
 time=1799034937 user="carol" group="holidays" name="photos-2026" files=1 bytes=12016896 text="carol shared photos-2026 with holidays"
 time=1799034935 kind=1 group="holidays" name="Winter 2025.mkv" files=2 bytes=41242624 text="2 items of holidays are downloaded, 39 MiB"
 time=1799034932 kind=1 group="holidays" name="route.gpx" files=1 bytes=1259520 text="route.gpx is downloaded, from dave"
 time=1799034932 user="dave" group="holidays" name="route.gpx" files=1 bytes=1259520 text="dave shared route.gpx with holidays"
 time=1799034932 kind=4 user="carol" text="carol came online"
 time=1799034932 kind=4 user="dora" text="dora came online"
 time=1799034931 user="carol" group="singers" name="Requiem, rehearsal 3.flac" files=1 bytes=3174400 text="carol shared Requiem, rehearsal 3.flac with singers"
 time=1799034931 kind=5 user="carol" group="singers" text="you are in singers now, carol let you in"
 time=1799034927 kind=4 user="dave" text="dave came online"
 time=1799034917 kind=5 user="alice" group="holidays" text="you are in holidays now, alice let you in"
2136 session connected=1 logged_in=1 runs_on=1 tracker="t1.lab:16666" user="bob" trackers_up=1 trackers_total=1 listen_port=46699 callable=1
2187 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=3 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
2187 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b"
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c"
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee"
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
5803 progress name="Summer in Norway.mkv" phase=4 total=69206016 rate=158024 eta=437 peers=3 rows=transfers
 
5803 rates limit_down_measured=158024 rate_down=158024 disk_free=80050241536
5803 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:39731" client="p2ptui 0.8.0" rate_down=95190 total_down=114688 queue=18 rtt_ms=20 pieces=264 is_seed=1 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=48854 total_down=65536 queue=12 rtt_ms=16 pieces=264 is_seed=1 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:42795" client="p2ptui 0.8.0" queue=4 rtt_ms=19 pieces=264 is_seed=1 buckets="99999999999999999999999999999999"
6055 progress name="Summer in Norway.mkv" phase=4 done=262144 total=69206016 rate=569986 eta=189 peers=3 rows=transfers
 givers="carol"
6055 rows group="holidays" part=2 rows=files
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" size=69206016 publisher="alice" time=1799027749 seeders=3 holders="alice\x0acarol\x0adave" holders_off="" piece_count=264 piece_length=262144 state=4 have=262144 copies=3
6152 rows rows=news
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" size=69206016 publisher="alice" time=1799027749 seeders=3 holders="alice\x0acarol\x0adave" holders_off="" piece_count=264 piece_length=262144 state=4 have=524288 copies=3
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="1f7b0e0ad4eb05da495d26a1d0501805c6f426fe0f471dd09273fd04d2f1e996" size=22020096 publisher="alice" time=1799024149 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="f99153615e838af33b8b24bdcd2533ebb16c7e880894d5a2f3eb0949ced9c3fb" size=12016896 is_directory=1 files=200 publisher="carol" time=1799016949 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
6203 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
6203 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b"
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c"
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee"
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
6306 progress name="Summer in Norway.mkv" phase=4 done=786432 total=69206016 rate=844159 eta=136 peers=3 rows=transfers
 givers="carol 67%, alice 33%"
6306 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=786432 piece_count=264 pieces_have=3 piece_length=262144 rate_down=844159 total_down=1130496 eta=136 peers=3 seeders=3 givers="carol 67%, alice 33%" is_main=1 spark_down=31*0,158024
6306 pieces group="holidays" name="Summer in Norway.mkv" senders="524288 carol\x0a262144 alice\x0a" rates_down=119*0,158024 pieces=264 length=262144 have=55*0,1,59*0,1,67*0,1,80*0 copies=264*3 source=55*0,129,59*0,128,67*0,128,80*0 arriving=238,184,28,155,57,239,189,117,86,8,247,133 letters=2*97,99,97,98,97,99,98,97,98,99,98 blocks_done=4,0,11,0,6,7*0 blocks_total=12*16 down=119*0,158024
6556 progress name="Summer in Norway.mkv" phase=4 done=1310720 total=69206016 rate=1095617 eta=108 peers=3 rows=transfers
 givers="carol 60%, alice 20%, dave 20%"
6556 rates limit_down_measured=1095617 rate_down=1095617 disk_free=80050241536
6556 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:39731" client="p2ptui 0.8.0" rate_down=556575 total_down=835584 queue=103 rtt_ms=29 pieces=264 is_seed=1 use=6 own_use=6 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=339359 total_down=507904 queue=51 rtt_ms=43 pieces=264 is_seed=1 use=4 own_use=4 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:42795" client="p2ptui 0.8.0" rate_down=187724 total_down=278528 queue=38 rtt_ms=54 pieces=264 is_seed=1 use=100 own_use=19 buckets="99999999999999999999999999999999"
6806 progress name="Summer in Norway.mkv" phase=4 done=1835008 total=69206016 rate=1275355 eta=74 peers=3 rows=transfers
 took_ms=980 givers="carol 57%, alice 29%, dave 14%" last_holder="dave" last_held=1799034956
6806 rows group="holidays" part=2 rows=files
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" size=69206016 publisher="alice" time=1799027749 seeders=3 leechers=1 holders="alice\x0acarol\x0adave" holders_off="" piece_count=264 piece_length=262144 state=4 have=1835008 copies=3
7060 progress name="Summer in Norway.mkv" phase=4 done=2359296 total=69206016 rate=1407436 eta=70 peers=3 rows=transfers
 took_ms=980 givers="carol 56%, alice 33%, dave 11%" last_holder="dave" last_held=1799034956
7060 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=2359296 piece_count=264 pieces_have=9 piece_length=262144 rate_down=1407436 total_down=2572288 eta=70 peers=3 seeders=3 took_ms=980 givers="carol 56%, alice 33%, dave 11%" last_holder="dave" last_held=1799034956 is_main=1 spark_down=30*0,158024,1275355
7060 pieces group="holidays" name="Summer in Norway.mkv" senders="1310720 carol\x0a786432 alice\x0a262144 dave\x0a" rates_down=118*0,158024,1275355 pieces=264 length=262144 have=28*0,1,26*0,1,0,1,28*0,1,28*0,1,0,1,65*0,1,54*0,2*1,24*0 copies=264*3 source=28*0,130,26*0,129,0,129,28*0,128,28*0,128,0,129,65*0,128,54*0,2*128,24*0 arriving=161,184,144,155,134,198,189,77,85,8,247,133,149,99,211,193,121,172,175,262,224,163 letters=2*97,98,97,2*98,2*99,97,98,99,98,2*97,99,97,99,2*97,98,2*97 blocks_done=6*0,12,2*0,1,12*0 blocks_total=22*16 down=118*0,158024,1275355
7251 rows rows=news
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" size=69206016 publisher="alice" time=1799027749 seeders=3 leechers=1 holders="alice\x0acarol\x0adave" holders_off="" piece_count=264 piece_length=262144 state=4 have=2621440 copies=3
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="1f7b0e0ad4eb05da495d26a1d0501805c6f426fe0f471dd09273fd04d2f1e996" size=22020096 publisher="alice" time=1799024149 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="f99153615e838af33b8b24bdcd2533ebb16c7e880894d5a2f3eb0949ced9c3fb" size=12016896 is_directory=1 files=200 publisher="carol" time=1799016949 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
7311 progress name="Summer in Norway.mkv" phase=4 done=2621440 total=69206016 rate=1516208 eta=67 peers=3 rows=transfers
 took_ms=980 givers="carol 50%, alice 30%, dave 20%" last_holder="dave" last_held=1799034956
7311 rates limit_down_measured=1516208 rate_down=1516208 disk_free=80050241536
7311 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:39731" client="p2ptui 0.8.0" rate_down=768835 total_down=1556480 rates_down=119*0,583496 queue=185 rtt_ms=32 pieces=264 is_seed=1 use=6 own_use=6 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=473691 total_down=950272 rates_down=119*0,354571 queue=114 rtt_ms=54 pieces=264 is_seed=1 use=4 own_use=4 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:42795" client="p2ptui 0.8.0" rate_down=276129 total_down=540672 rates_down=119*0,195467 queue=67 rtt_ms=64 pieces=264 is_seed=1 use=100 own_use=28 buckets="99999999999999999999999999999999"
7560 progress name="Summer in Norway.mkv" phase=4 done=3145728 total=69206016 rate=1609483 eta=65 peers=3 rows=transfers
 took_ms=980 givers="carol 50%, alice 33%, dave 17%" last_holder="dave" last_held=1799034956
7622 rows rows=traffic
 total_down=44238848 until=1799034958 slots=60 slot_s=1 down=33*0,1259520,348160,11798528,18861068,10234868,19*0,1016845,719859,61*0
 user="dave" total_down=1554432 until=1799034958 slots=60 slot_s=1 down=33*0,1259520,23*0,167752,127160,61*0
 user="alice" total_down=41783296 until=1799034958 slots=60 slot_s=1 down=34*0,348160,11798528,18861068,10234868,19*0,316696,223976,61*0
 user="carol" total_down=901120 until=1799034958 slots=60 slot_s=1 down=57*0,532397,368723,61*0
 span=1 total_down=44238848 until=1799034960 slots=120 slot_s=30 down=119*0,44238848
 span=1 user="dave" total_down=1554432 until=1799034960 slots=120 slot_s=30 down=119*0,1554432
 span=1 user="alice" total_down=41783296 until=1799034960 slots=120 slot_s=30 down=119*0,41783296
 span=1 user="carol" total_down=901120 until=1799034960 slots=120 slot_s=30 down=119*0,901120
 span=2 total_down=44238848 until=1799035200 slots=96 slot_s=900 down=95*0,44238848,24*0
 span=2 user="dave" total_down=1554432 until=1799035200 slots=96 slot_s=900 down=95*0,1554432,24*0
 span=2 user="alice" total_down=41783296 until=1799035200 slots=96 slot_s=900 down=95*0,41783296,24*0
 span=2 user="carol" total_down=901120 until=1799035200 slots=96 slot_s=900 down=95*0,901120,24*0
 span=3 total_down=44238848 until=1799042400 slots=120 slot_s=21600 down=119*0,44238848
 span=3 user="dave" total_down=1554432 until=1799042400 slots=120 slot_s=21600 down=119*0,1554432
 span=3 user="alice" total_down=41783296 until=1799042400 slots=120 slot_s=21600 down=119*0,41783296
 span=3 user="carol" total_down=901120 until=1799042400 slots=120 slot_s=21600 down=119*0,901120
7673 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
7673 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b" rate_down=507343
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c" rate_down=819950
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee" rate_down=299077
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
7811 progress name="Summer in Norway.mkv" phase=4 done=3407872 total=69206016 rate=1684953 eta=54 peers=3 rows=transfers
 took_ms=1980 givers="carol 54%, alice 31%, dave 15%" last_holder="dave" last_held=1799034957
7811 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=3407872 piece_count=264 pieces_have=13 piece_length=262144 rate_down=1684953 total_down=3997696 eta=54 peers=3 seeders=3 took_ms=1980 givers="carol 54%, alice 31%, dave 15%" last_holder="dave" last_held=1799034957 is_main=1 spark_down=29*0,158024,1275355,1684953
7811 pieces group="holidays" name="Summer in Norway.mkv" senders="1835008 carol\x0a1048576 alice\x0a524288 dave\x0a" rates_down=117*0,158024,1275355,1684953 pieces=264 length=262144 have=8*0,1,19*0,1,26*0,1,0,1,28*0,1,28*0,1,0,1,37*0,1,27*0,2*1,4*0,1,48*0,2*1,24*0 copies=264*3 source=8*0,129,19*0,130,26*0,129,0,129,28*0,128,28*0,128,0,129,37*0,128,27*0,2*128,4*0,130,48*0,2*128,24*0 arriving=161,90,144,154,134,198,138,77,85,240,247,133,149,99,211,193,121,172,175,262,224,163,263,226,174,254,79,35,101,75,110,42,251 letters=2*97,4*98,2*99,97,98,99,98,2*97,99,97,99,2*97,98,2*97,98,97,98,2*97,99,4*97,99 blocks_done=10*0,3*12,20*0 blocks_total=33*16 down=117*0,158024,1275355,1684953
8061 progress name="Summer in Norway.mkv" phase=4 done=4194304 total=69206016 rate=1722946 eta=53 peers=3 rows=transfers
 took_ms=1980 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034957
8061 rates limit_down_measured=1722946 rate_down=1722946 disk_free=80050241536
8061 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:39731" client="p2ptui 0.8.0" rate_down=860090 total_down=2260992 rates_down=118*0,583496,819950 queue=268 rtt_ms=32 pieces=264 is_seed=1 use=16 own_use=16 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=534355 total_down=1392640 rates_down=118*0,354571,507343 queue=123 rtt_ms=53 pieces=264 is_seed=1 use=10 own_use=10 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:42795" client="p2ptui 0.8.0" rate_down=321695 total_down=819200 rates_down=118*0,195467,299077 queue=104 rtt_ms=76 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
8311 progress name="Summer in Norway.mkv" phase=4 done=4456448 total=69206016 rate=1728699 eta=53 peers=3 rows=transfers
 took_ms=1980 givers="carol 53%, alice 29%, dave 18%" last_holder="dave" last_held=1799034957
8561 progress name="Summer in Norway.mkv" phase=4 done=4980736 total=69206016 rate=1744215 eta=52 peers=3 rows=transfers
 took_ms=1980 givers="carol 53%, alice 31%, dave 16%" last_holder="dave" last_held=1799034957
8561 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=4980736 piece_count=264 pieces_have=19 piece_length=262144 rate_down=1744215 total_down=5373952 eta=52 peers=3 seeders=3 took_ms=1980 givers="carol 53%, alice 31%, dave 16%" last_holder="dave" last_held=1799034957 is_main=1 spark_down=29*0,158024,1275355,1684953
8561 pieces group="holidays" name="Summer in Norway.mkv" senders="2621440 carol\x0a1572864 alice\x0a786432 dave\x0a" rates_down=117*0,158024,1275355,1684953 pieces=264 length=262144 have=8*0,1,19*0,1,26*0,1,0,1,28*0,1,12*0,1,15*0,1,0,1,15*0,1,10*0,1,4*0,1,5*0,1,5*0,1,21*0,2*1,4*0,1,48*0,2*1,7*0,1,16*0 copies=264*3 source=8*0,129,19*0,130,26*0,129,0,129,28*0,128,12*0,128,15*0,128,0,129,15*0,129,10*0,129,4*0,128,5*0,128,5*0,128,21*0,2*128,4*0,130,48*0,2*128,7*0,130,16*0 arriving=190,90,71,154,134,198,138,77,85,240,42,251,206,143,211,193,121,172,175,262,224,163,263,226,174,254,79,35,101,75,110,58,196 letters=3*97,3*98,2*99,97,98,97,99,97,2*99,97,99,2*97,98,2*97,98,97,98,2*97,99,4*97,99 blocks_done=4*0,7,9*0,12,5,17*0 blocks_total=33*16 down=117*0,158024,1275355,1684953
8622 rows rows=traffic
 total_down=46139392 until=1799034959 slots=60 slot_s=1 down=32*0,1259520,348160,11798528,18861068,10234868,19*0,1016845,1858286,762117,61*0
 user="dave" total_down=1914880 until=1799034959 slots=60 slot_s=1 down=32*0,1259520,23*0,167752,343069,144539,61*0
 user="alice" total_down=42373120 until=1799034959 slots=60 slot_s=1 down=33*0,348160,11798528,18861068,10234868,19*0,316696,577281,236519,61*0
 user="carol" total_down=1851392 until=1799034959 slots=60 slot_s=1 down=56*0,532397,937936,381059,61*0
 span=1 total_down=46139392 until=1799034960 slots=120 slot_s=30 down=119*0,46139392
 span=1 user="dave" total_down=1914880 until=1799034960 slots=120 slot_s=30 down=119*0,1914880
 span=1 user="alice" total_down=42373120 until=1799034960 slots=120 slot_s=30 down=119*0,42373120
 span=1 user="carol" total_down=1851392 until=1799034960 slots=120 slot_s=30 down=119*0,1851392
 span=2 total_down=46139392 until=1799035200 slots=96 slot_s=900 down=95*0,46139392,24*0
 span=2 user="dave" total_down=1914880 until=1799035200 slots=96 slot_s=900 down=95*0,1914880,24*0
 span=2 user="alice" total_down=42373120 until=1799035200 slots=96 slot_s=900 down=95*0,42373120,24*0
 span=2 user="carol" total_down=1851392 until=1799035200 slots=96 slot_s=900 down=95*0,1851392,24*0
 span=3 total_down=46139392 until=1799042400 slots=120 slot_s=21600 down=119*0,46139392
 span=3 user="dave" total_down=1914880 until=1799042400 slots=120 slot_s=21600 down=119*0,1914880
 span=3 user="alice" total_down=42373120 until=1799042400 slots=120 slot_s=21600 down=119*0,42373120
 span=3 user="carol" total_down=1851392 until=1799042400 slots=120 slot_s=21600 down=119*0,1851392
8672 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
8672 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b" rate_down=554946
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c" rate_down=862562
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee" rate_down=333012
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
8816 progress name="Summer in Norway.mkv" phase=4 done=5767168 total=69206016 rate=1803409 eta=47 peers=3 rows=transfers
 took_ms=2980 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799034958
8816 rates limit_down_measured=1803409 rate_down=1803409 disk_free=80050241536
8816 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:39731" client="p2ptui 0.8.0" rate_down=881113 total_down=2949120 rates_down=117*0,583496,819950,862562 queue=276 rtt_ms=33 pieces=264 is_seed=1 use=93 own_use=91 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=575773 total_down=1851392 rates_down=117*0,354571,507343,554946 queue=30 rtt_ms=51 pieces=264 is_seed=1 use=95 own_use=95 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:42795" client="p2ptui 0.8.0" rate_down=338518 total_down=1081344 rates_down=117*0,195467,299077,333012 queue=104 rtt_ms=70 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
9066 progress name="Summer in Norway.mkv" phase=4 done=6029312 total=69206016 rate=1799975 eta=46 peers=3 rows=transfers
 took_ms=2980 givers="carol 52%, alice 31%, dave 17%" last_holder="dave" last_held=1799034958
9320 progress name="Summer in Norway.mkv" phase=4 done=6553600 total=69206016 rate=1832476 eta=46 peers=3 rows=transfers
 took_ms=2980 givers="carol 52%, alice 32%, dave 16%" last_holder="dave" last_held=1799034958
9320 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=6553600 piece_count=264 pieces_have=25 piece_length=262144 rate_down=1832476 total_down=6815744 eta=46 peers=3 seeders=3 took_ms=2980 givers="carol 52%, alice 32%, dave 16%" last_holder="dave" last_held=1799034958 is_main=1 spark_down=28*0,158024,1275355,1684953,1803409
9320 pieces group="holidays" name="Summer in Norway.mkv" senders="3407872 carol\x0a2097152 alice\x0a1048576 dave\x0a" rates_down=116*0,158024,1275355,1684953,1803409 pieces=264 length=262144 have=8*0,1,19*0,1,26*0,1,0,1,28*0,1,12*0,1,15*0,1,0,1,15*0,2*1,9*0,1,4*0,1,5*0,1,5*0,1,10*0,1,2*0,1,7*0,2*1,4*0,1,3*0,1,4*0,1,12*0,1,26*0,2*1,7*0,1,16*0 copies=264*3 source=8*0,129,19*0,130,26*0,129,0,129,28*0,128,12*0,128,15*0,128,0,129,15*0,2*129,9*0,129,4*0,128,5*0,128,5*0,128,10*0,128,2*0,128,7*0,2*128,4*0,130,3*0,128,4*0,129,12*0,130,26*0,2*128,7*0,130,16*0 arriving=190,90,71,58,35,142,138,77,85,110,42,251,206,143,46,196,121,139,261,262,224,163,101,226,75,254,79,12,19 letters=4*97,99,97,2*99,3*97,99,97,99,97,2*99,97,99,98,7*97,2*98 blocks_done=16*0,13,2*0,2,1,8*0 blocks_total=29*16 down=116*0,158024,1275355,1684953,1803409
9569 progress name="Summer in Norway.mkv" phase=4 done=6815744 total=69206016 rate=1835503 eta=46 peers=3 rows=transfers
 took_ms=2980 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034958
9569 rates limit_down_measured=1835503 rate_down=1835503 disk_free=80050241536
9569 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:39731" client="p2ptui 0.8.0" rate_down=916738 total_down=3653632 rates_down=117*0,583496,819950,862562 queue=281 rtt_ms=37 pieces=264 is_seed=1 use=99 own_use=97 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=580304 total_down=2277376 rates_down=117*0,354571,507343,554946 queue=31 rtt_ms=54 pieces=264 is_seed=1 use=95 own_use=95 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:42795" client="p2ptui 0.8.0" rate_down=346243 total_down=1343488 rates_down=117*0,195467,299077,333012 queue=104 rtt_ms=72 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
9621 rows rows=traffic
 total_down=47974400 until=1799034960 slots=60 slot_s=1 down=31*0,1259520,348160,11798528,18861068,10234868,19*0,1016845,1858286,1861288,735837,61*0
 user="dave" total_down=2258944 until=1799034960 slots=60 slot_s=1 down=31*0,1259520,23*0,167752,343069,350634,137969,61*0
 user="alice" total_down=42962944 until=1799034960 slots=60 slot_s=1 down=32*0,348160,11798528,18861068,10234868,19*0,316696,577281,589824,236519,61*0
 user="carol" total_down=2752512 until=1799034960 slots=60 slot_s=1 down=55*0,532397,937936,920830,361349,61*0
 span=1 total_down=47974400 until=1799034960 slots=120 slot_s=30 down=119*0,47974400
 span=1 user="dave" total_down=2258944 until=1799034960 slots=120 slot_s=30 down=119*0,2258944
 span=1 user="alice" total_down=42962944 until=1799034960 slots=120 slot_s=30 down=119*0,42962944
 span=1 user="carol" total_down=2752512 until=1799034960 slots=120 slot_s=30 down=119*0,2752512
 span=2 total_down=47974400 until=1799035200 slots=96 slot_s=900 down=95*0,47974400,24*0
 span=2 user="dave" total_down=2258944 until=1799035200 slots=96 slot_s=900 down=95*0,2258944,24*0
 span=2 user="alice" total_down=42962944 until=1799035200 slots=96 slot_s=900 down=95*0,42962944,24*0
 span=2 user="carol" total_down=2752512 until=1799035200 slots=96 slot_s=900 down=95*0,2752512,24*0
 span=3 total_down=47974400 until=1799042400 slots=120 slot_s=21600 down=119*0,47974400
 span=3 user="dave" total_down=2258944 until=1799042400 slots=120 slot_s=21600 down=119*0,2258944
 span=3 user="alice" total_down=42962944 until=1799042400 slots=120 slot_s=21600 down=119*0,42962944
 span=3 user="carol" total_down=2752512 until=1799042400 slots=120 slot_s=21600 down=119*0,2752512
9672 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
9672 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b" rate_down=580659
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c" rate_down=920658
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee" rate_down=348728
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
9819 progress name="Summer in Norway.mkv" phase=4 done=7340032 total=69206016 rate=1867350 eta=42 peers=3 rows=transfers
 took_ms=3980 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799034959
10070 progress name="Summer in Norway.mkv" phase=4 done=7602176 total=69206016 rate=1853629 eta=42 peers=3 rows=transfers
 took_ms=3980 givers="carol 52%, alice 31%, dave 17%" last_holder="dave" last_held=1799034959
10070 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=7602176 piece_count=264 pieces_have=29 piece_length=262144 rate_down=1853629 total_down=8224768 eta=42 peers=3 seeders=3 took_ms=3980 givers="carol 52%, alice 31%, dave 17%" last_holder="dave" last_held=1799034959 is_main=1 spark_down=27*0,158024,1275355,1684953,1803409,1867350
10070 pieces group="holidays" name="Summer in Norway.mkv" senders="3932160 carol\x0a2359296 alice\x0a1310720 dave\x0a" rates_down=115*0,158024,1275355,1684953,1803409,1867350 pieces=264 length=262144 have=8*0,1,19*0,1,26*0,1,0,1,28*0,1,12*0,1,15*0,1,0,1,3*0,1,11*0,2*1,9*0,1,4*0,1,5*0,1,5*0,1,0,1,8*0,1,2*0,1,7*0,2*1,4*0,1,3*0,1,4*0,1,12*0,1,12*0,1,13*0,2*1,7*0,1,14*0,1,0 copies=264*3 source=8*0,129,19*0,130,26*0,129,0,129,28*0,128,12*0,128,15*0,128,0,129,3*0,130,11*0,2*129,9*0,129,4*0,128,5*0,128,5*0,128,0,128,8*0,128,2*0,128,7*0,2*128,4*0,130,3*0,128,4*0,129,12*0,130,12*0,128,13*0,2*128,7*0,130,14*0,129,0 arriving=190,90,71,58,226,142,138,77,85,110,42,75,206,79,46,254,19,139,12,66,225,113,101,202 letters=6*97,2*99,8*97,98,97,2*98,3*97,99 blocks_done=7*0,13,12,9*0,13,5*0 blocks_total=24*16 down=115*0,158024,1275355,1684953,1803409,1867350
10319 progress name="Summer in Norway.mkv" phase=4 done=8388608 total=69206016 rate=1869705 eta=42 peers=3 rows=transfers
 took_ms=3980 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034959
10319 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:39731" client="p2ptui 0.8.0" rate_down=933028 total_down=4374528 rates_down=116*0,583496,819950,862562,920658 queue=253 rtt_ms=38 pieces=264 is_seed=1 use=99 own_use=98 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=587704 total_down=2736128 rates_down=116*0,354571,507343,554946,580659 queue=30 rtt_ms=53 pieces=264 is_seed=1 use=100 own_use=99 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:42795" client="p2ptui 0.8.0" rate_down=350126 total_down=1605632 rates_down=116*0,195467,299077,333012,348728 queue=21 rtt_ms=78 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
10319 rates limit_down_measured=1869705 rate_down=1869705 disk_free=80034369536
10539 rows rows=news
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" size=69206016 publisher="alice" time=1799027749 seeders=3 leechers=1 holders="alice\x0acarol\x0adave" holders_off="" piece_count=264 piece_length=262144 state=4 have=8650752 copies=3
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="1f7b0e0ad4eb05da495d26a1d0501805c6f426fe0f471dd09273fd04d2f1e996" size=22020096 publisher="alice" time=1799024149 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="f99153615e838af33b8b24bdcd2533ebb16c7e880894d5a2f3eb0949ced9c3fb" size=12016896 is_directory=1 files=200 publisher="carol" time=1799016949 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
10571 progress name="Summer in Norway.mkv" phase=4 done=8912896 total=69206016 rate=1888199 eta=41 peers=3 rows=transfers
 took_ms=3980 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799034959
10622 rows rows=traffic
 total_down=49891328 until=1799034961 slots=60 slot_s=1 down=30*0,1259520,348160,11798528,18861068,10234868,19*0,1016845,1858286,1861288,1884078,768687,61*0
 user="dave" total_down=2619392 until=1799034961 slots=60 slot_s=1 down=30*0,1259520,23*0,167752,343069,350634,353878,144539,61*0
 user="alice" total_down=43552768 until=1799034961 slots=60 slot_s=1 down=31*0,348160,11798528,18861068,10234868,19*0,316696,577281,2*589824,236519,61*0
 user="carol" total_down=3719168 until=1799034961 slots=60 slot_s=1 down=54*0,532397,937936,920830,940376,387629,61*0
 span=1 total_down=49891328 until=1799034990 slots=120 slot_s=30 down=118*0,49891328,0
 span=1 user="dave" total_down=2619392 until=1799034990 slots=120 slot_s=30 down=118*0,2619392,0
 span=1 user="alice" total_down=43552768 until=1799034990 slots=120 slot_s=30 down=118*0,43552768,0
 span=1 user="carol" total_down=3719168 until=1799034990 slots=120 slot_s=30 down=118*0,3719168,0
 span=2 total_down=49891328 until=1799035200 slots=96 slot_s=900 down=95*0,49891328,24*0
 span=2 user="dave" total_down=2619392 until=1799035200 slots=96 slot_s=900 down=95*0,2619392,24*0
 span=2 user="alice" total_down=43552768 until=1799035200 slots=96 slot_s=900 down=95*0,43552768,24*0
 span=2 user="carol" total_down=3719168 until=1799035200 slots=96 slot_s=900 down=95*0,3719168,24*0
 span=3 total_down=49891328 until=1799042400 slots=120 slot_s=21600 down=119*0,49891328
 span=3 user="dave" total_down=2619392 until=1799042400 slots=120 slot_s=21600 down=119*0,2619392
 span=3 user="alice" total_down=43552768 until=1799042400 slots=120 slot_s=21600 down=119*0,43552768
 span=3 user="carol" total_down=3719168 until=1799042400 slots=120 slot_s=21600 down=119*0,3719168
10672 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
10672 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b" rate_down=588335
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c" rate_down=934373
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee" rate_down=351781
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
10821 progress name="Summer in Norway.mkv" phase=4 done=9175040 total=69206016 rate=1881709 eta=39 peers=3 rows=transfers
 took_ms=4980 givers="carol 51%, alice 32%, dave 17%" last_holder="dave" last_held=1799034960
10821 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=9175040 piece_count=264 pieces_have=35 piece_length=262144 rate_down=1881709 total_down=9666560 eta=39 peers=3 seeders=3 took_ms=4980 givers="carol 51%, alice 32%, dave 17%" last_holder="dave" last_held=1799034960 is_main=1 spark_down=26*0,158024,1275355,1684953,1803409,1867350,1881709
10821 pieces group="holidays" name="Summer in Norway.mkv" senders="4718592 carol\x0a2883584 alice\x0a1572864 dave\x0a" rates_down=114*0,158024,1275355,1684953,1803409,1867350,1881709 pieces=264 length=262144 have=8*0,1,3*0,1,6*0,1,8*0,1,26*0,1,0,1,19*0,1,7*0,2*1,3*0,1,8*0,1,15*0,1,0,1,3*0,1,11*0,2*1,9*0,1,4*0,1,5*0,1,5*0,1,0,1,8*0,1,2*0,1,7*0,2*1,4*0,1,3*0,1,4*0,1,12*0,1,12*0,1,0,1,11*0,2*1,7*0,1,14*0,1,0 copies=264*3 source=8*0,129,3*0,129,6*0,129,8*0,130,26*0,129,0,129,19*0,130,7*0,2*128,3*0,128,8*0,128,15*0,128,0,129,3*0,130,11*0,2*129,9*0,129,4*0,128,5*0,128,5*0,128,0,128,8*0,128,2*0,128,7*0,2*128,4*0,130,3*0,128,4*0,129,12*0,130,12*0,128,0,128,11*0,2*128,7*0,130,14*0,129,0 arriving=66,21,254,79,38,14,138,101,202,75 letters=98,99,2*97,2*98,99,97,99,97 blocks_done=9,0,8,3*0,13,3*0 blocks_total=10*16 down=114*0,158024,1275355,1684953,1803409,1867350,1881709
11072 progress name="Summer in Norway.mkv" phase=4 done=9961472 total=69206016 rate=1886823 eta=39 peers=3 rows=transfers
 took_ms=4980 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799034960
11072 rates limit_down_measured=1888199 rate_down=1886823 disk_free=80034369536
11072 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:39731" client="p2ptui 0.8.0" rate_down=942102 total_down=5095424 rates_down=115*0,583496,819950,862562,920658,934373 queue=46 rtt_ms=36 pieces=264 is_seed=1 use=100 own_use=99 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=592366 total_down=3178496 rates_down=115*0,354571,507343,554946,580659,588335 queue=30 rtt_ms=52 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:42795" client="p2ptui 0.8.0" rate_down=354292 total_down=1884160 rates_down=115*0,195467,299077,333012,348728,351781 queue=19 rtt_ms=81 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
11321 progress name="Summer in Norway.mkv" phase=4 done=10223616 total=69206016 rate=1891363 eta=39 peers=3 rows=transfers
 took_ms=4980 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799034960
11408 rows rows=news
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" size=69206016 publisher="alice" time=1799027749 seeders=3 leechers=1 holders="alice\x0acarol\x0adave" holders_off="" piece_count=264 piece_length=262144 state=4 have=10223616 copies=3
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="1f7b0e0ad4eb05da495d26a1d0501805c6f426fe0f471dd09273fd04d2f1e996" size=22020096 publisher="alice" time=1799024149 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="f99153615e838af33b8b24bdcd2533ebb16c7e880894d5a2f3eb0949ced9c3fb" size=12016896 is_directory=1 files=200 publisher="carol" time=1799016949 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
11571 progress name="Summer in Norway.mkv" phase=4 done=10747904 total=69206016 rate=1898691 eta=38 peers=3 rows=transfers
 took_ms=4980 givers="carol 51%, alice 32%, dave 17%" last_holder="dave" last_held=1799034960
11571 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=10747904 piece_count=264 pieces_have=41 piece_length=262144 rate_down=1898691 total_down=11108352 eta=38 peers=3 seeders=3 took_ms=4980 givers="carol 51%, alice 32%, dave 17%" last_holder="dave" last_held=1799034960 is_main=1 spark_down=26*0,158024,1275355,1684953,1803409,1867350,1881709
11571 pieces group="holidays" name="Summer in Norway.mkv" senders="5505024 carol\x0a3407872 alice\x0a1835008 dave\x0a" rates_down=114*0,158024,1275355,1684953,1803409,1867350,1881709 pieces=264 length=262144 have=8*0,1,3*0,1,0,1,4*0,1,8*0,1,26*0,1,0,1,8*0,1,10*0,1,0,1,5*0,2*1,3*0,1,8*0,1,0,1,13*0,1,0,1,3*0,1,11*0,2*1,3*0,1,5*0,1,4*0,1,5*0,1,5*0,1,0,1,8*0,1,2*0,1,7*0,2*1,4*0,1,3*0,1,4*0,1,12*0,1,12*0,1,0,1,11*0,2*1,7*0,1,6*0,1,7*0,1,0 copies=264*3 source=8*0,129,3*0,129,0,129,4*0,129,8*0,130,26*0,129,0,129,8*0,129,10*0,130,0,128,5*0,2*128,3*0,128,8*0,128,0,128,13*0,128,0,129,3*0,130,11*0,2*129,3*0,130,5*0,129,4*0,128,5*0,128,5*0,128,0,128,8*0,128,2*0,128,7*0,2*128,4*0,130,3*0,128,4*0,129,12*0,130,12*0,128,0,128,11*0,2*128,7*0,130,6*0,128,7*0,129,0 arriving=202,21,75,173,38,208,162,127,216,259 letters=2*99,97,3*98,3*97,99 blocks_done=14,0,4,0,4,5*0 blocks_total=10*16 down=114*0,158024,1275355,1684953,1803409,1867350,1881709
11621 rows rows=traffic
 total_down=51775488 until=1799034962 slots=60 slot_s=1 down=29*0,1259520,348160,11798528,18861068,10234868,19*0,1016845,1858286,1861288,1884078,1897300,755547,61*0
 user="dave" total_down=2979840 until=1799034962 slots=60 slot_s=1 down=29*0,1259520,23*0,167752,343069,350634,353878,360448,144539,61*0
 user="alice" total_down=44142592 until=1799034962 slots=60 slot_s=1 down=30*0,348160,11798528,18861068,10234868,19*0,316696,577281,3*589824,236519,61*0
 user="carol" total_down=4653056 until=1799034962 slots=60 slot_s=1 down=53*0,532397,937936,920830,940376,947028,374489,61*0
 span=1 total_down=51775488 until=1799034990 slots=120 slot_s=30 down=118*0,51019941,755547
 span=1 user="dave" total_down=2979840 until=1799034990 slots=120 slot_s=30 down=118*0,2835301,144539
 span=1 user="alice" total_down=44142592 until=1799034990 slots=120 slot_s=30 down=118*0,43906073,236519
 span=1 user="carol" total_down=4653056 until=1799034990 slots=120 slot_s=30 down=118*0,4278567,374489
 span=2 total_down=51775488 until=1799035200 slots=96 slot_s=900 down=95*0,51775488,24*0
 span=2 user="dave" total_down=2979840 until=1799035200 slots=96 slot_s=900 down=95*0,2979840,24*0
 span=2 user="alice" total_down=44142592 until=1799035200 slots=96 slot_s=900 down=95*0,44142592,24*0
 span=2 user="carol" total_down=4653056 until=1799035200 slots=96 slot_s=900 down=95*0,4653056,24*0
 span=3 total_down=51775488 until=1799042400 slots=120 slot_s=21600 down=119*0,51775488
 span=3 user="dave" total_down=2979840 until=1799042400 slots=120 slot_s=21600 down=119*0,2979840
 span=3 user="alice" total_down=44142592 until=1799042400 slots=120 slot_s=21600 down=119*0,44142592
 span=3 user="carol" total_down=4653056 until=1799042400 slots=120 slot_s=21600 down=119*0,4653056
11671 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
11671 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b" rate_down=595034
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c" rate_down=949286
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee" rate_down=355139
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
11826 progress name="Summer in Norway.mkv" phase=4 done=11272192 total=69206016 rate=1892161 eta=37 peers=3 rows=transfers
 took_ms=5980 givers="carol 51%, alice 30%, dave 19%" last_holder="dave" last_held=1799034961
11826 rates limit_down_measured=1898691 rate_down=1892161 disk_free=80034369536
11826 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:39731" client="p2ptui 0.8.0" rate_down=949345 total_down=5799936 rates_down=114*0,583496,819950,862562,920658,934373,949286 queue=60 rtt_ms=34 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=595454 total_down=3620864 rates_down=114*0,354571,507343,554946,580659,588335,595034 queue=30 rtt_ms=52 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:42795" client="p2ptui 0.8.0" rate_down=355646 total_down=2146304 rates_down=114*0,195467,299077,333012,348728,351781,355139 queue=23 rtt_ms=85 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
12074 progress name="Summer in Norway.mkv" phase=4 done=11796480 total=69206016 rate=1892440 eta=36 peers=3 rows=transfers
 took_ms=5980 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799034961
12328 progress name="Summer in Norway.mkv" phase=4 done=11796480 total=69206016 rate=1902892 eta=36 peers=3 rows=transfers
 took_ms=5980 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799034961
12328 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=11796480 piece_count=264 pieces_have=45 piece_length=262144 rate_down=1902892 total_down=12533760 eta=36 peers=3 seeders=3 took_ms=5980 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799034961 is_main=1 spark_down=25*0,158024,1275355,1684953,1803409,1867350,1881709,1892161
12328 pieces group="holidays" name="Summer in Norway.mkv" senders="6029312 carol\x0a3670016 alice\x0a2097152 dave\x0a" rates_down=113*0,158024,1275355,1684953,1803409,1867350,1881709,1892161 pieces=264 length=262144 have=8*0,1,3*0,1,0,1,4*0,1,8*0,1,9*0,1,16*0,1,0,1,8*0,1,8*0,1,0,1,0,1,5*0,2*1,3*0,1,8*0,1,0,1,13*0,1,0,1,3*0,1,11*0,2*1,3*0,1,5*0,1,4*0,1,5*0,1,5*0,3*1,8*0,1,2*0,1,7*0,2*1,4*0,1,3*0,1,4*0,1,3*0,1,8*0,1,12*0,1,0,1,11*0,2*1,7*0,1,6*0,1,7*0,1,0 copies=264*3 source=8*0,129,3*0,129,0,129,4*0,129,8*0,130,9*0,129,16*0,129,0,129,8*0,129,8*0,128,0,130,0,128,5*0,2*128,3*0,128,8*0,128,0,128,13*0,128,0,129,3*0,130,11*0,2*129,3*0,130,5*0,129,4*0,128,5*0,128,5*0,3*128,8*0,128,2*0,128,7*0,2*128,4*0,130,3*0,128,4*0,129,3*0,130,8*0,130,12*0,128,0,128,11*0,2*128,7*0,130,6*0,128,7*0,129,0 arriving=259,21,216,173,223,208,71,127,89,70 letters=2*99,97,3*98,3*97,99 blocks_done=0,3*15,6*0 blocks_total=10*16 down=113*0,158024,1275355,1684953,1803409,1867350,1881709,1892161
12578 progress name="Summer in Norway.mkv" phase=4 done=12582912 total=69206016 rate=1910449 eta=36 peers=3 rows=transfers
 took_ms=5980 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034961
12578 rates limit_down_measured=1910449 rate_down=1910449 disk_free=80034369536
12578 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:39731" client="p2ptui 0.8.0" rate_down=950416 total_down=6520832 rates_down=114*0,583496,819950,862562,920658,934373,949286 queue=46 rtt_ms=35 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=594851 total_down=4079616 rates_down=114*0,354571,507343,554946,580659,588335,595034 queue=38 rtt_ms=50 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:42795" client="p2ptui 0.8.0" rate_down=353574 total_down=2424832 rates_down=114*0,195467,299077,333012,348728,351781,355139 queue=22 rtt_ms=84 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
12621 rows rows=traffic
 total_down=53708800 until=1799034963 slots=60 slot_s=1 down=28*0,1259520,348160,11798528,18861068,10234868,19*0,1016845,1858286,1861288,1884078,1897300,1913602,775257,61*0
 user="dave" total_down=3340288 until=1799034963 slots=60 slot_s=1 down=28*0,1259520,23*0,167752,343069,350634,353878,2*360448,144539,61*0
 user="alice" total_down=44748800 until=1799034963 slots=60 slot_s=1 down=29*0,348160,11798528,18861068,10234868,19*0,316696,577281,3*589824,599638,243089,61*0
 user="carol" total_down=5619712 until=1799034963 slots=60 slot_s=1 down=52*0,532397,937936,920830,940376,947028,953516,387629,61*0
 span=1 total_down=53708800 until=1799034990 slots=120 slot_s=30 down=118*0,51019941,2688859
 span=1 user="dave" total_down=3340288 until=1799034990 slots=120 slot_s=30 down=118*0,2835301,504987
 span=1 user="alice" total_down=44748800 until=1799034990 slots=120 slot_s=30 down=118*0,43906073,842727
 span=1 user="carol" total_down=5619712 until=1799034990 slots=120 slot_s=30 down=118*0,4278567,1341145
 span=2 total_down=53708800 until=1799035200 slots=96 slot_s=900 down=95*0,53708800,24*0
 span=2 user="dave" total_down=3340288 until=1799035200 slots=96 slot_s=900 down=95*0,3340288,24*0
 span=2 user="alice" total_down=44748800 until=1799035200 slots=96 slot_s=900 down=95*0,44748800,24*0
 span=2 user="carol" total_down=5619712 until=1799035200 slots=96 slot_s=900 down=95*0,5619712,24*0
 span=3 total_down=53708800 until=1799042400 slots=120 slot_s=21600 down=119*0,53708800
 span=3 user="dave" total_down=3340288 until=1799042400 slots=120 slot_s=21600 down=119*0,3340288
 span=3 user="alice" total_down=44748800 until=1799042400 slots=120 slot_s=21600 down=119*0,44748800
 span=3 user="carol" total_down=5619712 until=1799042400 slots=120 slot_s=21600 down=119*0,5619712
12673 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
12673 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b" rate_down=588908
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c" rate_down=945822
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee" rate_down=352439
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
12826 progress name="Summer in Norway.mkv" phase=4 done=13107200 total=69206016 rate=1900521 eta=31 peers=3 rows=transfers
 took_ms=6980 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799034962
13080 progress name="Summer in Norway.mkv" phase=4 done=13369344 total=69206016 rate=1871706 eta=31 peers=3 rows=transfers
 took_ms=6980 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799034962
13080 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=13369344 piece_count=264 pieces_have=51 piece_length=262144 rate_down=1871706 total_down=13926400 eta=31 peers=3 seeders=3 took_ms=6980 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799034962 is_main=1 spark_down=24*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521
13080 pieces group="holidays" name="Summer in Norway.mkv" senders="6815744 carol\x0a4194304 alice\x0a2359296 dave\x0a" rates_down=112*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521 pieces=264 length=262144 have=8*0,1,3*0,1,0,1,4*0,1,0,1,6*0,1,9*0,1,16*0,1,0,1,8*0,1,4*0,1,3*0,1,0,1,0,1,5*0,2*1,3*0,1,8*0,1,0,1,13*0,1,0,1,3*0,1,5*0,1,5*0,2*1,3*0,1,5*0,1,4*0,1,5*0,1,5*0,3*1,8*0,2*1,0,1,7*0,2*1,4*0,1,3*0,1,4*0,1,3*0,1,5*0,1,2*0,1,4*0,1,7*0,1,0,1,11*0,2*1,7*0,1,6*0,1,7*0,1,0 copies=264*3 source=8*0,129,3*0,129,0,129,4*0,129,0,130,6*0,130,9*0,129,16*0,129,0,129,8*0,129,4*0,128,3*0,128,0,130,0,128,5*0,2*128,3*0,128,8*0,128,0,128,13*0,128,0,129,3*0,130,5*0,128,5*0,2*129,3*0,130,5*0,129,4*0,128,5*0,128,5*0,3*128,8*0,128,129,0,128,7*0,2*128,4*0,130,3*0,128,4*0,129,3*0,130,5*0,129,2*0,130,4*0,128,7*0,128,0,128,11*0,2*128,7*0,130,6*0,128,7*0,129,0 arriving=259,70,16,197,223,89,141,54,174,167 letters=2*99,97,2*98,3*97,98,99 blocks_done=14,3*0,2*10,4*0 blocks_total=10*16 down=112*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521
13329 progress name="Summer in Norway.mkv" phase=4 done=14155776 total=69206016 rate=1910659 eta=30 peers=3 rows=transfers
 took_ms=6980 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034962
13329 rates limit_down_measured=1910659 rate_down=1910659 disk_free=80034369536
13329 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:39731" client="p2ptui 0.8.0" rate_down=945458 total_down=7225344 rates_down=113*0,583496,819950,862562,920658,934373,949286,945822 queue=48 rtt_ms=34 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=595747 total_down=4521984 rates_down=113*0,354571,507343,554946,580659,588335,595034,588908 queue=38 rtt_ms=54 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:42795" client="p2ptui 0.8.0" rate_down=365203 total_down=2703360 rates_down=113*0,195467,299077,333012,348728,351781,355139,352439 queue=23 rtt_ms=86 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
13582 progress name="Summer in Norway.mkv" phase=4 done=14417920 total=69206016 rate=1876563 eta=30 peers=3 rows=transfers
 took_ms=6980 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799034962
13627 rows rows=traffic
 total_down=55592960 until=1799034964 slots=60 slot_s=1 down=27*0,1259520,348160,11798528,18861068,10234868,19*0,1016845,1858286,1861288,1884078,1897300,1913602,1903870,755547,61*0
 user="dave" total_down=3700736 until=1799034964 slots=60 slot_s=1 down=27*0,1259520,23*0,167752,343069,350634,353878,3*360448,144539,61*0
 user="alice" total_down=45338624 until=1799034964 slots=60 slot_s=1 down=28*0,348160,11798528,18861068,10234868,19*0,316696,577281,3*589824,599638,596394,236519,61*0
 user="carol" total_down=6553600 until=1799034964 slots=60 slot_s=1 down=51*0,532397,937936,920830,940376,947028,953516,947028,374489,61*0
 span=1 total_down=55592960 until=1799034990 slots=120 slot_s=30 down=118*0,51019941,4573019
 span=1 user="dave" total_down=3700736 until=1799034990 slots=120 slot_s=30 down=118*0,2835301,865435
 span=1 user="alice" total_down=45338624 until=1799034990 slots=120 slot_s=30 down=118*0,43906073,1432551
 span=1 user="carol" total_down=6553600 until=1799034990 slots=120 slot_s=30 down=118*0,4278567,2275033
 span=2 total_down=55592960 until=1799035200 slots=96 slot_s=900 down=95*0,55592960,24*0
 span=2 user="dave" total_down=3700736 until=1799035200 slots=96 slot_s=900 down=95*0,3700736,24*0
 span=2 user="alice" total_down=45338624 until=1799035200 slots=96 slot_s=900 down=95*0,45338624,24*0
 span=2 user="carol" total_down=6553600 until=1799035200 slots=96 slot_s=900 down=95*0,6553600,24*0
 span=3 total_down=55592960 until=1799042400 slots=120 slot_s=21600 down=119*0,55592960
 span=3 user="dave" total_down=3700736 until=1799042400 slots=120 slot_s=21600 down=119*0,3700736
 span=3 user="alice" total_down=45338624 until=1799042400 slots=120 slot_s=21600 down=119*0,45338624
 span=3 user="carol" total_down=6553600 until=1799042400 slots=120 slot_s=21600 down=119*0,6553600
13682 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
13682 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b" rate_down=593274
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c" rate_down=941223
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee" rate_down=349873
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
13838 progress name="Summer in Norway.mkv" phase=4 done=14942208 total=69206016 rate=1886429 eta=29 peers=3 rows=transfers
 took_ms=7980 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799034963
13838 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=14942208 piece_count=264 pieces_have=57 piece_length=262144 rate_down=1886429 total_down=15384576 eta=29 peers=3 seeders=3 took_ms=7980 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799034963 is_main=1 spark_down=23*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429
13838 pieces group="holidays" name="Summer in Norway.mkv" senders="7602176 carol\x0a4718592 alice\x0a2621440 dave\x0a" rates_down=111*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429 pieces=264 length=262144 have=8*0,1,3*0,1,0,1,0,1,2*0,1,0,1,6*0,1,9*0,1,15*0,2*1,0,1,8*0,1,4*0,1,3*0,1,0,1,0,1,5*0,2*1,2*0,2*1,8*0,1,0,1,13*0,1,0,1,3*0,1,5*0,1,5*0,2*1,3*0,1,5*0,1,4*0,1,5*0,1,5*0,3*1,8*0,2*1,0,1,7*0,2*1,4*0,1,3*0,1,3*0,2*1,3*0,1,5*0,1,2*0,1,4*0,1,6*0,2*1,0,1,11*0,2*1,7*0,1,6*0,1,4*0,1,2*0,1,0 copies=264*3 source=8*0,129,3*0,129,0,129,0,128,2*0,129,0,130,6*0,130,9*0,129,15*0,128,129,0,129,8*0,129,4*0,128,3*0,128,0,130,0,128,5*0,2*128,2*0,2*128,8*0,128,0,128,13*0,128,0,129,3*0,130,5*0,128,5*0,2*129,3*0,130,5*0,129,4*0,128,5*0,128,5*0,3*128,8*0,128,129,0,128,7*0,2*128,4*0,130,3*0,128,3*0,2*129,3*0,130,5*0,129,2*0,130,4*0,128,6*0,129,128,0,128,11*0,2*128,7*0,130,6*0,128,4*0,130,2*0,129,0 arriving=24,70,194,148,167,215,141,95,174,6 letters=97,99,2*97,99,98,97,99,2*98 blocks_done=0,15,4*0,6,0,6,0 blocks_total=10*16 down=111*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429
14091 progress name="Summer in Norway.mkv" phase=4 done=15466496 total=69206016 rate=1881948 eta=29 peers=3 rows=transfers
 took_ms=7980 givers="carol 51%, alice 30%, dave 19%" last_holder="dave" last_held=1799034963
14091 rates limit_down_measured=1910659 rate_down=1881948 disk_free=80034369536
14091 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:39731" client="p2ptui 0.8.0" rate_down=947886 total_down=7946240 rates_down=112*0,583496,819950,862562,920658,934373,949286,945822,941223 queue=49 rtt_ms=37 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=590452 total_down=4964352 rates_down=112*0,354571,507343,554946,580659,588335,595034,588908,593274 queue=38 rtt_ms=55 pieces=264 is_seed=1 use=100 own_use=99 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:42795" client="p2ptui 0.8.0" rate_down=352676 total_down=2949120 rates_down=112*0,195467,299077,333012,348728,351781,355139,352439,349873 queue=20 rtt_ms=84 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
14336 progress name="Summer in Norway.mkv" phase=4 done=15990784 total=69206016 rate=1892730 eta=28 peers=3 rows=transfers
 took_ms=7980 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799034963
14585 progress name="Summer in Norway.mkv" phase=4 done=16515072 total=69206016 rate=1890890 eta=28 peers=3 rows=transfers
 took_ms=7980 givers="carol 51%, alice 32%, dave 17%" last_holder="dave" last_held=1799034963
14585 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=16515072 piece_count=264 pieces_have=63 piece_length=262144 rate_down=1890890 total_down=16809984 eta=28 peers=3 seeders=3 took_ms=7980 givers="carol 51%, alice 32%, dave 17%" last_holder="dave" last_held=1799034963 is_main=1 spark_down=23*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429
14585 pieces group="holidays" name="Summer in Norway.mkv" senders="8388608 carol\x0a5242880 alice\x0a2883584 dave\x0a" rates_down=111*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429 pieces=264 length=262144 have=8*0,1,3*0,1,0,1,0,1,2*0,1,0,1,2*0,1,3*0,1,9*0,1,15*0,2*1,0,1,8*0,1,3*0,2*1,3*0,1,0,1,0,1,5*0,2*1,2*0,2*1,8*0,1,0,1,13*0,1,0,1,3*0,1,5*0,1,5*0,2*1,3*0,1,2*0,1,2*0,1,4*0,1,5*0,1,5*0,3*1,8*0,4*1,7*0,2*1,4*0,1,3*0,2*1,2*0,2*1,3*0,1,5*0,1,2*0,1,3*0,2*1,6*0,2*1,0,1,11*0,2*1,7*0,1,6*0,1,4*0,1,2*0,1,0 copies=264*3 source=8*0,129,3*0,129,0,129,0,128,2*0,129,0,130,2*0,128,3*0,130,9*0,129,15*0,128,129,0,129,8*0,129,3*0,130,128,3*0,128,0,130,0,128,5*0,2*128,2*0,2*128,8*0,128,0,128,13*0,128,0,129,3*0,130,5*0,128,5*0,2*129,3*0,130,2*0,128,2*0,129,4*0,128,5*0,128,5*0,3*128,8*0,128,2*129,128,7*0,2*128,4*0,130,3*0,2*128,2*0,2*129,3*0,130,5*0,129,2*0,130,3*0,129,128,6*0,129,128,0,128,11*0,2*128,7*0,130,6*0,128,4*0,130,2*0,129,0 arriving=153,6,185,148,167,158,156,95,58,136 letters=97,98,99,97,99,2*97,99,2*98 blocks_done=0,1,0,2,15,5*0 blocks_total=10*16 down=111*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429
14623 rows rows=traffic
 total_down=57460736 until=1799034965 slots=60 slot_s=1 down=26*0,1259520,348160,11798528,18861068,10234868,19*0,1016845,1858286,1861288,1884078,1897300,1913602,1903870,1874346,748977,61*0
 user="dave" total_down=4044800 until=1799034965 slots=60 slot_s=1 down=26*0,1259520,23*0,167752,343069,350634,353878,3*360448,350634,137969,61*0
 user="alice" total_down=45928448 until=1799034965 slots=60 slot_s=1 down=27*0,348160,11798528,18861068,10234868,19*0,316696,577281,3*589824,599638,596394,589824,236519,61*0
 user="carol" total_down=7487488 until=1799034965 slots=60 slot_s=1 down=50*0,532397,937936,920830,940376,947028,953516,947028,933888,374489,61*0
 span=1 total_down=57460736 until=1799034990 slots=120 slot_s=30 down=118*0,51019941,6440795
 span=1 user="dave" total_down=4044800 until=1799034990 slots=120 slot_s=30 down=118*0,2835301,1209499
 span=1 user="alice" total_down=45928448 until=1799034990 slots=120 slot_s=30 down=118*0,43906073,2022375
 span=1 user="carol" total_down=7487488 until=1799034990 slots=120 slot_s=30 down=118*0,4278567,3208921
 span=2 total_down=57460736 until=1799035200 slots=96 slot_s=900 down=95*0,57460736,24*0
 span=2 user="dave" total_down=4044800 until=1799035200 slots=96 slot_s=900 down=95*0,4044800,24*0
 span=2 user="alice" total_down=45928448 until=1799035200 slots=96 slot_s=900 down=95*0,45928448,24*0
 span=2 user="carol" total_down=7487488 until=1799035200 slots=96 slot_s=900 down=95*0,7487488,24*0
 span=3 total_down=57460736 until=1799042400 slots=120 slot_s=21600 down=119*0,57460736
 span=3 user="dave" total_down=4044800 until=1799042400 slots=120 slot_s=21600 down=119*0,4044800
 span=3 user="alice" total_down=45928448 until=1799042400 slots=120 slot_s=21600 down=119*0,45928448
 span=3 user="carol" total_down=7487488 until=1799042400 slots=120 slot_s=21600 down=119*0,7487488
14673 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
14673 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b" rate_down=590766
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c" rate_down=945953
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee" rate_down=354530
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
14839 progress name="Summer in Norway.mkv" phase=4 done=17039360 total=69206016 rate=1905765 eta=27 peers=3 rows=transfers
 took_ms=8981 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799034964
14839 rates limit_down_measured=1910659 rate_down=1905765 disk_free=80034369536
14839 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:39731" client="p2ptui 0.8.0" rate_down=957096 total_down=8667136 rates_down=111*0,583496,819950,862562,920658,934373,949286,945822,941223,945953 queue=50 rtt_ms=39 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=588563 total_down=5406720 rates_down=111*0,354571,507343,554946,580659,588335,595034,588908,593274,590766 queue=38 rtt_ms=59 pieces=264 is_seed=1 use=100 own_use=99 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:42795" client="p2ptui 0.8.0" rate_down=353416 total_down=3227648 rates_down=111*0,195467,299077,333012,348728,351781,355139,352439,349873,354530 queue=21 rtt_ms=84 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
15091 progress name="Summer in Norway.mkv" phase=4 done=17301504 total=69206016 rate=1900134 eta=27 peers=3 rows=transfers
 took_ms=8981 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799034964
15338 progress name="Summer in Norway.mkv" phase=4 done=17825792 total=69206016 rate=1905399 eta=27 peers=3 rows=transfers
 took_ms=8981 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034964
15338 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=17825792 piece_count=264 pieces_have=68 piece_length=262144 rate_down=1905399 total_down=18251776 eta=27 peers=3 seeders=3 took_ms=8981 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034964 is_main=1 spark_down=22*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765
15338 pieces group="holidays" name="Summer in Norway.mkv" senders="8912896 carol\x0a5505024 alice\x0a3407872 dave\x0a" rates_down=110*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765 pieces=264 length=262144 have=6*0,1,0,1,3*0,1,0,1,0,1,2*0,1,0,1,2*0,1,3*0,1,9*0,1,15*0,2*1,0,1,8*0,1,3*0,2*1,3*0,1,0,1,0,1,5*0,2*1,2*0,2*1,4*0,1,3*0,1,0,1,13*0,1,0,1,3*0,1,5*0,1,5*0,2*1,3*0,1,2*0,1,2*0,1,3*0,2*1,5*0,2*1,4*0,3*1,3*0,1,4*0,4*1,7*0,2*1,4*0,1,3*0,2*1,2*0,2*1,3*0,1,5*0,1,2*0,1,3*0,2*1,6*0,2*1,0,1,11*0,2*1,7*0,1,6*0,1,4*0,1,2*0,1,0 copies=264*3 source=6*0,129,0,129,3*0,129,0,129,0,128,2*0,129,0,130,2*0,128,3*0,130,9*0,129,15*0,128,129,0,129,8*0,129,3*0,130,128,3*0,128,0,130,0,128,5*0,2*128,2*0,2*128,4*0,130,3*0,128,0,128,13*0,128,0,129,3*0,130,5*0,128,5*0,2*129,3*0,130,2*0,128,2*0,129,3*0,2*128,5*0,2*128,4*0,3*128,3*0,130,4*0,128,2*129,128,7*0,2*128,4*0,130,3*0,2*128,2*0,2*129,3*0,130,5*0,129,2*0,130,3*0,129,128,6*0,129,128,0,128,11*0,2*128,7*0,130,6*0,128,4*0,130,2*0,129,0 arriving=153,94,185,41,136,158,26,221,58,87,229 letters=2*97,99,97,98,97,3*98,97,99 blocks_done=13,7*0,13,2*0 blocks_total=11*16 down=110*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765
15598 progress name="Summer in Norway.mkv" phase=4 done=18350080 total=69206016 rate=1880363 eta=26 peers=3 rows=transfers
 took_ms=8981 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034964
15598 rates limit_down_measured=1910659 rate_down=1880363 disk_free=80034369536
15598 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:39731" client="p2ptui 0.8.0" rate_down=931721 total_down=9355264 rates_down=111*0,583496,819950,862562,920658,934373,949286,945822,941223,945953 queue=53 rtt_ms=38 pieces=264 is_seed=1 use=100 own_use=98 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=587101 total_down=5865472 rates_down=111*0,354571,507343,554946,580659,588335,595034,588908,593274,590766 queue=37 rtt_ms=54 pieces=264 is_seed=1 use=100 own_use=98 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:42795" client="p2ptui 0.8.0" rate_down=355231 total_down=3489792 rates_down=111*0,195467,299077,333012,348728,351781,355139,352439,349873,354530 queue=23 rtt_ms=83 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
15621 rows rows=traffic
 total_down=59394048 until=1799034966 slots=60 slot_s=1 down=25*0,1259520,348160,11798528,18861068,10234868,19*0,1016845,1858286,1861288,1884078,1897300,1913602,1903870,1874346,1905875,776414,61*0
 user="dave" total_down=4405248 until=1799034966 slots=60 slot_s=1 down=25*0,1259520,23*0,167752,343069,350634,353878,3*360448,350634,353662,144755,61*0
 user="alice" total_down=46534656 until=1799034966 slots=60 slot_s=1 down=26*0,348160,11798528,18861068,10234868,19*0,316696,577281,3*589824,599638,596394,589824,599275,243452,61*0
 user="carol" total_down=8454144 until=1799034966 slots=60 slot_s=1 down=49*0,532397,937936,920830,940376,947028,953516,947028,933888,952938,388207,61*0
 span=1 total_down=59394048 until=1799034990 slots=120 slot_s=30 down=118*0,51019941,8374107
 span=1 user="dave" total_down=4405248 until=1799034990 slots=120 slot_s=30 down=118*0,2835301,1569947
 span=1 user="alice" total_down=46534656 until=1799034990 slots=120 slot_s=30 down=118*0,43906073,2628583
 span=1 user="carol" total_down=8454144 until=1799034990 slots=120 slot_s=30 down=118*0,4278567,4175577
 span=2 total_down=59394048 until=1799035200 slots=96 slot_s=900 down=95*0,59394048,24*0
 span=2 user="dave" total_down=4405248 until=1799035200 slots=96 slot_s=900 down=95*0,4405248,24*0
 span=2 user="alice" total_down=46534656 until=1799035200 slots=96 slot_s=900 down=95*0,46534656,24*0
 span=2 user="carol" total_down=8454144 until=1799035200 slots=96 slot_s=900 down=95*0,8454144,24*0
 span=3 total_down=59394048 until=1799042400 slots=120 slot_s=21600 down=119*0,59394048
 span=3 user="dave" total_down=4405248 until=1799042400 slots=120 slot_s=21600 down=119*0,4405248
 span=3 user="alice" total_down=46534656 until=1799042400 slots=120 slot_s=21600 down=119*0,46534656
 span=3 user="carol" total_down=8454144 until=1799042400 slots=120 slot_s=21600 down=119*0,8454144
15675 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
15675 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b" rate_down=593499
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c" rate_down=938135
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee" rate_down=356126
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
15837 progress name="Summer in Norway.mkv" phase=4 done=18612224 total=69206016 rate=1730094 eta=27 peers=3 rows=transfers
 took_ms=9980 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799034965
16090 progress name="Summer in Norway.mkv" phase=4 done=19136512 total=69206016 rate=1701119 eta=27 peers=3 rows=transfers
 took_ms=9980 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799034965
16090 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=19136512 piece_count=264 pieces_have=73 piece_length=262144 rate_down=1701119 total_down=19431424 eta=27 peers=3 seeders=3 took_ms=9980 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799034965 is_main=1 spark_down=21*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094
16090 pieces group="holidays" name="Summer in Norway.mkv" senders="9699328 carol\x0a6029312 alice\x0a3407872 dave\x0a" rates_down=109*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094 pieces=264 length=262144 have=6*0,1,0,1,3*0,1,0,1,0,1,2*0,1,0,1,2*0,1,3*0,1,9*0,1,2*0,1,12*0,2*1,0,2*1,7*0,1,3*0,2*1,3*0,1,0,1,0,1,5*0,2*1,2*0,2*1,4*0,1,3*0,1,0,1,13*0,1,0,1,3*0,1,5*0,1,5*0,2*1,0,1,0,1,2*0,1,2*0,1,3*0,2*1,3*0,1,0,2*1,0,1,2*0,3*1,3*0,1,4*0,4*1,7*0,2*1,4*0,1,3*0,2*1,2*0,2*1,3*0,1,5*0,1,2*0,1,3*0,2*1,6*0,2*1,0,1,11*0,2*1,7*0,1,6*0,1,4*0,1,2*0,1,0 copies=264*3 source=6*0,129,0,129,3*0,129,0,129,0,128,2*0,129,0,130,2*0,128,3*0,130,9*0,129,2*0,128,12*0,128,129,0,2*129,7*0,129,3*0,130,128,3*0,128,0,130,0,128,5*0,2*128,2*0,2*128,4*0,130,3*0,128,0,128,13*0,128,0,129,3*0,130,5*0,128,5*0,2*129,0,129,0,130,2*0,128,2*0,129,3*0,2*128,3*0,128,0,2*128,0,128,2*0,3*128,3*0,130,4*0,128,2*129,128,7*0,2*128,4*0,130,3*0,2*128,2*0,2*129,3*0,130,5*0,129,2*0,130,3*0,129,128,6*0,129,128,0,128,11*0,2*128,7*0,130,6*0,128,4*0,130,2*0,129,0 arriving=229,94,185,22,128,87,26,221,129 letters=99,97,2*99,98,97,2*98,97 blocks_done=0,1,13,3*0,4,2*0 blocks_total=9*16 down=109*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094
16340 progress name="Summer in Norway.mkv" phase=4 done=19398656 total=69206016 rate=1747672 eta=26 peers=3 rows=transfers
 took_ms=9980 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034965
16340 rates limit_down_measured=1910659 rate_down=1747672 disk_free=80034369536
16340 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:39731" client="p2ptui 0.8.0" rate_down=866183 total_down=9945088 rates_down=110*0,583496,819950,862562,920658,934373,949286,945822,941223,945953,938135 queue=46 rtt_ms=35 pieces=264 is_seed=1 use=90 own_use=90 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=553675 total_down=6242304 rates_down=110*0,354571,507343,554946,580659,588335,595034,588908,593274,590766,593499 queue=32 rtt_ms=54 pieces=264 is_seed=1 use=88 own_use=88 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:42795" client="p2ptui 0.8.0" rate_down=328022 total_down=3719168 rates_down=110*0,195467,299077,333012,348728,351781,355139,352439,349873,354530,356126 queue=21 rtt_ms=78 pieces=264 is_seed=1 use=95 own_use=92 buckets="99999999999999999999999999999999"
16406 rows rows=news
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" size=69206016 publisher="alice" time=1799027749 seeders=3 leechers=1 holders="alice\x0acarol\x0adave" holders_off="" piece_count=264 piece_length=262144 state=4 have=19660800 copies=3
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="1f7b0e0ad4eb05da495d26a1d0501805c6f426fe0f471dd09273fd04d2f1e996" size=22020096 publisher="alice" time=1799024149 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="f99153615e838af33b8b24bdcd2533ebb16c7e880894d5a2f3eb0949ced9c3fb" size=12016896 is_directory=1 files=200 publisher="carol" time=1799016949 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
16590 progress name="Summer in Norway.mkv" phase=4 done=19922944 total=69206016 rate=1781290 eta=26 peers=3 rows=transfers
 took_ms=9980 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799034965
16623 rows rows=traffic
 total_down=61278208 until=1799034967 slots=60 slot_s=1 down=24*0,1259520,348160,11798528,18861068,10234868,19*0,1016845,1858286,1861288,1884078,1897300,1913602,1903870,1874346,1905875,1904271,756303,61*0
 user="dave" total_down=4765696 until=1799034967 slots=60 slot_s=1 down=24*0,1259520,23*0,167752,343069,350634,353878,3*360448,350634,353662,360519,144684,61*0
 user="alice" total_down=47124480 until=1799034967 slots=60 slot_s=1 down=25*0,348160,11798528,18861068,10234868,19*0,316696,577281,3*589824,599638,596394,589824,599275,596520,236756,61*0
 user="carol" total_down=9388032 until=1799034967 slots=60 slot_s=1 down=48*0,532397,937936,920830,940376,947028,953516,947028,933888,952938,947232,374863,61*0
 span=1 total_down=61278208 until=1799034990 slots=120 slot_s=30 down=118*0,51019941,10258267
 span=1 user="dave" total_down=4765696 until=1799034990 slots=120 slot_s=30 down=118*0,2835301,1930395
 span=1 user="alice" total_down=47124480 until=1799034990 slots=120 slot_s=30 down=118*0,43906073,3218407
 span=1 user="carol" total_down=9388032 until=1799034990 slots=120 slot_s=30 down=118*0,4278567,5109465
 span=2 total_down=61278208 until=1799035200 slots=96 slot_s=900 down=95*0,61278208,24*0
 span=2 user="dave" total_down=4765696 until=1799035200 slots=96 slot_s=900 down=95*0,4765696,24*0
 span=2 user="alice" total_down=47124480 until=1799035200 slots=96 slot_s=900 down=95*0,47124480,24*0
 span=2 user="carol" total_down=9388032 until=1799035200 slots=96 slot_s=900 down=95*0,9388032,24*0
 span=3 total_down=61278208 until=1799042400 slots=120 slot_s=21600 down=119*0,61278208
 span=3 user="dave" total_down=4765696 until=1799042400 slots=120 slot_s=21600 down=119*0,4765696
 span=3 user="alice" total_down=47124480 until=1799042400 slots=120 slot_s=21600 down=119*0,47124480
 span=3 user="carol" total_down=9388032 until=1799042400 slots=120 slot_s=21600 down=119*0,9388032
16685 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
16685 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b" rate_down=559924
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c" rate_down=904611
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee" rate_down=334755
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
16844 progress name="Summer in Norway.mkv" phase=4 done=20185088 total=69206016 rate=1809587 eta=26 peers=3 rows=transfers
 took_ms=10981 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799034966
16844 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=20185088 piece_count=264 pieces_have=77 piece_length=262144 rate_down=1809587 total_down=20873216 eta=26 peers=3 seeders=3 took_ms=10981 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799034966 is_main=1 spark_down=20*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587
16844 pieces group="holidays" name="Summer in Norway.mkv" senders="10223616 carol\x0a6291456 alice\x0a3670016 dave\x0a" rates_down=108*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587 pieces=264 length=262144 have=6*0,1,0,1,3*0,1,0,1,0,1,2*0,1,0,1,2*0,1,0,1,0,1,9*0,1,2*0,1,12*0,2*1,0,2*1,7*0,1,3*0,2*1,3*0,1,0,1,0,1,5*0,3*1,0,2*1,3*0,2*1,3*0,1,0,1,13*0,1,0,1,3*0,1,5*0,1,5*0,2*1,0,1,0,1,2*0,1,2*0,1,3*0,2*1,3*0,1,0,2*1,0,1,2*0,3*1,3*0,1,4*0,4*1,7*0,3*1,3*0,1,3*0,2*1,2*0,2*1,3*0,1,5*0,1,2*0,1,3*0,2*1,6*0,2*1,0,1,11*0,2*1,7*0,1,6*0,1,4*0,1,2*0,1,0 copies=264*3 source=6*0,129,0,129,3*0,129,0,129,0,128,2*0,129,0,130,2*0,128,0,129,0,130,9*0,129,2*0,128,12*0,128,129,0,2*129,7*0,129,3*0,130,128,3*0,128,0,130,0,128,5*0,3*128,0,2*128,3*0,128,130,3*0,128,0,128,13*0,128,0,129,3*0,130,5*0,128,5*0,2*129,0,129,0,130,2*0,128,2*0,129,3*0,2*128,3*0,128,0,2*128,0,128,2*0,3*128,3*0,130,4*0,128,2*129,128,7*0,2*128,130,3*0,130,3*0,2*128,2*0,2*129,3*0,130,5*0,129,2*0,130,3*0,129,128,6*0,129,128,0,128,11*0,2*128,7*0,130,6*0,128,4*0,130,2*0,129,0 arriving=229,137,178,22,128,23,145,221,129,5 letters=99,2*97,99,98,97,2*98,97,99 blocks_done=14,6*0,15,13,0 blocks_total=10*16 down=108*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587
17099 progress name="Summer in Norway.mkv" phase=4 done=20971520 total=69206016 rate=1824784 eta=26 peers=3 rows=transfers
 took_ms=10981 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034966
17099 rates limit_down_measured=1910659 rate_down=1824784 disk_free=80034369536
17099 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:39731" client="p2ptui 0.8.0" rate_down=920167 total_down=10665984 rates_down=109*0,583496,819950,862562,920658,934373,949286,945822,941223,945953,938135,904611 queue=47 rtt_ms=42 pieces=264 is_seed=1 use=97 own_use=97 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=578265 total_down=6684672 rates_down=109*0,354571,507343,554946,580659,588335,595034,588908,593274,590766,593499,559924 queue=32 rtt_ms=63 pieces=264 is_seed=1 use=88 own_use=88 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:42795" client="p2ptui 0.8.0" rate_down=342765 total_down=3981312 rates_down=109*0,195467,299077,333012,348728,351781,355139,352439,349873,354530,356126,334755 queue=23 rtt_ms=85 pieces=264 is_seed=1 use=95 own_use=95 buckets="99999999999999999999999999999999"
17348 progress name="Summer in Norway.mkv" phase=4 done=21495808 total=69206016 rate=1818363 eta=25 peers=3 rows=transfers
 took_ms=10981 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799034966
17593 progress name="Summer in Norway.mkv" phase=4 done=21757952 total=69206016 rate=1843761 eta=25 peers=3 rows=transfers
 took_ms=10981 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799034966
17593 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=21757952 piece_count=264 pieces_have=83 piece_length=262144 rate_down=1843761 total_down=22282240 eta=25 peers=3 seeders=3 took_ms=10981 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799034966 is_main=1 spark_down=20*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587
17593 pieces group="holidays" name="Summer in Norway.mkv" senders="11010048 carol\x0a6815744 alice\x0a3932160 dave\x0a" rates_down=108*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587 pieces=264 length=262144 have=6*0,1,0,1,3*0,1,0,1,0,1,2*0,1,0,1,2*0,1,0,1,0,1,9*0,1,2*0,1,12*0,2*1,0,2*1,7*0,1,3*0,2*1,3*0,1,0,1,0,1,5*0,3*1,0,2*1,3*0,2*1,3*0,1,0,1,13*0,1,0,1,3*0,1,5*0,3*1,3*0,2*1,0,3*1,2*0,1,2*0,1,3*0,2*1,3*0,1,0,2*1,0,1,2*0,3*1,3*0,1,4*0,4*1,2*0,1,4*0,3*1,3*0,1,3*0,2*1,2*0,2*1,3*0,1,5*0,1,2*0,1,3*0,2*1,4*0,1,0,2*1,0,1,2*0,1,8*0,2*1,7*0,1,6*0,1,4*0,1,2*0,1,0 copies=264*3 source=6*0,129,0,129,3*0,129,0,129,0,128,2*0,129,0,130,2*0,128,0,129,0,130,9*0,129,2*0,128,12*0,128,129,0,2*129,7*0,129,3*0,130,128,3*0,128,0,130,0,128,5*0,3*128,0,2*128,3*0,128,130,3*0,128,0,128,13*0,128,0,129,3*0,130,5*0,128,129,128,3*0,2*129,0,129,128,130,2*0,128,2*0,129,3*0,2*128,3*0,128,0,2*128,0,128,2*0,3*128,3*0,130,4*0,128,2*129,128,2*0,128,4*0,2*128,130,3*0,130,3*0,2*128,2*0,2*129,3*0,130,5*0,129,2*0,130,3*0,129,128,4*0,129,0,129,128,0,128,2*0,130,8*0,2*128,7*0,130,6*0,128,4*0,130,2*0,129,0 arriving=97,242,176,22,104,23,145,5,13,17 letters=98,2*97,99,98,97,98,99,97,99 blocks_done=3*0,14,0,8,10,3*0 blocks_total=10*16 down=108*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587
17621 rows rows=traffic
 total_down=62965760 until=1799034968 slots=60 slot_s=1 down=23*0,1259520,348160,11798528,18861068,10234868,19*0,1016845,1858286,1861288,1884078,1897300,1913602,1903870,1874346,1905875,1904271,1766139,677716,61*0
 user="dave" total_down=5076992 until=1799034968 slots=60 slot_s=1 down=23*0,1259520,23*0,167752,343069,350634,353878,3*360448,350634,353662,360519,330965,125015,61*0
 user="alice" total_down=47648768 until=1799034968 slots=60 slot_s=1 down=24*0,348160,11798528,18861068,10234868,19*0,316696,577281,3*589824,599638,596394,589824,599275,596520,550491,210553,61*0
 user="carol" total_down=10240000 until=1799034968 slots=60 slot_s=1 down=47*0,532397,937936,920830,940376,947028,953516,947028,933888,952938,947232,884683,342148,61*0
 span=1 total_down=62965760 until=1799034990 slots=120 slot_s=30 down=118*0,51019941,11945819
 span=1 user="dave" total_down=5076992 until=1799034990 slots=120 slot_s=30 down=118*0,2835301,2241691
 span=1 user="alice" total_down=47648768 until=1799034990 slots=120 slot_s=30 down=118*0,43906073,3742695
 span=1 user="carol" total_down=10240000 until=1799034990 slots=120 slot_s=30 down=118*0,4278567,5961433
 span=2 total_down=62965760 until=1799035200 slots=96 slot_s=900 down=95*0,62965760,24*0
 span=2 user="dave" total_down=5076992 until=1799035200 slots=96 slot_s=900 down=95*0,5076992,24*0
 span=2 user="alice" total_down=47648768 until=1799035200 slots=96 slot_s=900 down=95*0,47648768,24*0
 span=2 user="carol" total_down=10240000 until=1799035200 slots=96 slot_s=900 down=95*0,10240000,24*0
 span=3 total_down=62965760 until=1799042400 slots=120 slot_s=21600 down=119*0,62965760
 span=3 user="dave" total_down=5076992 until=1799042400 slots=120 slot_s=21600 down=119*0,5076992
 span=3 user="alice" total_down=47648768 until=1799042400 slots=120 slot_s=21600 down=119*0,47648768
 span=3 user="carol" total_down=10240000 until=1799042400 slots=120 slot_s=21600 down=119*0,10240000
17675 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
17675 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b" rate_down=584032
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c" rate_down=930032
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee" rate_down=345156
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
17843 progress name="Summer in Norway.mkv" phase=4 done=22544384 total=69206016 rate=1861035 eta=25 peers=3 rows=transfers
 took_ms=11980 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034967
17843 rates limit_down_measured=1910659 rate_down=1861035 disk_free=80034369536
17843 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:39731" client="p2ptui 0.8.0" rate_down=935529 total_down=11386880 rates_down=108*0,583496,819950,862562,920658,934373,949286,945822,941223,945953,938135,904611,930032 queue=49 rtt_ms=46 pieces=264 is_seed=1 use=97 own_use=97 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=585516 total_down=7127040 rates_down=108*0,354571,507343,554946,580659,588335,595034,588908,593274,590766,593499,559924,584032 queue=32 rtt_ms=71 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:42795" client="p2ptui 0.8.0" rate_down=347037 total_down=4259840 rates_down=108*0,195467,299077,333012,348728,351781,355139,352439,349873,354530,356126,334755,345156 queue=25 rtt_ms=97 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
18101 progress name="Summer in Norway.mkv" phase=4 done=22806528 total=69206016 rate=1865018 eta=25 peers=3 rows=transfers
 took_ms=11980 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799034967
18349 progress name="Summer in Norway.mkv" phase=4 done=23330816 total=69206016 rate=1884848 eta=24 peers=3 rows=transfers
 took_ms=11980 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799034967
18349 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=23330816 piece_count=264 pieces_have=89 piece_length=262144 rate_down=1884848 total_down=23740416 eta=24 peers=3 seeders=3 took_ms=11980 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799034967 is_main=1 spark_down=19*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035
18349 pieces group="holidays" name="Summer in Norway.mkv" senders="11796480 carol\x0a7340032 alice\x0a4194304 dave\x0a" rates_down=107*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035 pieces=264 length=262144 have=6*0,1,0,1,3*0,3*1,0,1,2*0,1,0,4*1,0,1,0,1,9*0,1,2*0,1,12*0,2*1,0,2*1,7*0,1,3*0,2*1,3*0,1,0,1,0,1,5*0,3*1,0,2*1,3*0,2*1,0,1,0,1,0,1,13*0,1,0,1,3*0,1,5*0,3*1,3*0,2*1,0,3*1,2*0,1,2*0,2*1,2*0,2*1,3*0,1,0,2*1,0,1,2*0,3*1,3*0,1,4*0,5*1,0,1,4*0,3*1,3*0,1,3*0,2*1,2*0,2*1,3*0,1,5*0,1,2*0,1,3*0,2*1,4*0,1,0,2*1,0,1,2*0,1,8*0,2*1,7*0,1,6*0,1,4*0,1,2*0,1,0 copies=264*3 source=6*0,129,0,129,3*0,129,128,129,0,128,2*0,129,0,2*130,2*128,0,129,0,130,9*0,129,2*0,128,12*0,128,129,0,2*129,7*0,129,3*0,130,128,3*0,128,0,130,0,128,5*0,3*128,0,2*128,3*0,128,130,0,129,0,128,0,128,13*0,128,0,129,3*0,130,5*0,128,129,128,3*0,2*129,0,129,128,130,2*0,128,2*0,2*129,2*0,2*128,3*0,128,0,2*128,0,128,2*0,3*128,3*0,130,4*0,128,2*129,2*128,0,128,4*0,2*128,130,3*0,130,3*0,2*128,2*0,2*129,3*0,130,5*0,129,2*0,130,3*0,129,128,4*0,129,0,129,128,0,128,2*0,130,8*0,2*128,7*0,130,6*0,128,4*0,130,2*0,129,0 arriving=131,242,40,182,104,209,17,5,76,46 letters=2*97,3*98,97,2*99,97,99 blocks_done=0,4,2*0,6,2*0,15,2*0 blocks_total=10*16 down=107*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035
18595 progress name="Summer in Norway.mkv" phase=4 done=23855104 total=69206016 rate=1889288 eta=24 peers=3 rows=transfers
 took_ms=11980 givers="carol 51%, alice 30%, dave 19%" last_holder="dave" last_held=1799034967
18595 rates limit_down_measured=1910659 rate_down=1889288 disk_free=80034369536
18595 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:39731" client="p2ptui 0.8.0" rate_down=934647 total_down=12091392 rates_down=108*0,583496,819950,862562,920658,934373,949286,945822,941223,945953,938135,904611,930032 queue=52 rtt_ms=47 pieces=264 is_seed=1 use=97 own_use=97 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=588475 total_down=7585792 rates_down=108*0,354571,507343,554946,580659,588335,595034,588908,593274,590766,593499,559924,584032 queue=31 rtt_ms=74 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:42795" client="p2ptui 0.8.0" rate_down=365091 total_down=4538368 rates_down=108*0,195467,299077,333012,348728,351781,355139,352439,349873,354530,356126,334755,345156 queue=20 rtt_ms=98 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
18622 rows rows=traffic
 total_down=64849920 until=1799034969 slots=60 slot_s=1 down=22*0,1259520,348160,11798528,18861068,10234868,19*0,1016845,1858286,1861288,1884078,1897300,1913602,1903870,1874346,1905875,1904271,1766139,1805573,756303,61*0
 user="dave" total_down=5437440 until=1799034969 slots=60 slot_s=1 down=22*0,1259520,23*0,167752,343069,350634,353878,3*360448,350634,353662,360519,330965,340779,144684,61*0
 user="alice" total_down=48238592 until=1799034969 slots=60 slot_s=1 down=23*0,348160,11798528,18861068,10234868,19*0,316696,577281,3*589824,599638,596394,589824,599275,596520,550491,563621,236756,61*0
 user="carol" total_down=11173888 until=1799034969 slots=60 slot_s=1 down=46*0,532397,937936,920830,940376,947028,953516,947028,933888,952938,947232,884683,901173,374863,61*0
 span=1 total_down=64849920 until=1799034990 slots=120 slot_s=30 down=118*0,51019941,13829979
 span=1 user="dave" total_down=5437440 until=1799034990 slots=120 slot_s=30 down=118*0,2835301,2602139
 span=1 user="alice" total_down=48238592 until=1799034990 slots=120 slot_s=30 down=118*0,43906073,4332519
 span=1 user="carol" total_down=11173888 until=1799034990 slots=120 slot_s=30 down=118*0,4278567,6895321
 span=2 total_down=64849920 until=1799035200 slots=96 slot_s=900 down=95*0,64849920,24*0
 span=2 user="dave" total_down=5437440 until=1799035200 slots=96 slot_s=900 down=95*0,5437440,24*0
 span=2 user="alice" total_down=48238592 until=1799035200 slots=96 slot_s=900 down=95*0,48238592,24*0
 span=2 user="carol" total_down=11173888 until=1799035200 slots=96 slot_s=900 down=95*0,11173888,24*0
 span=3 total_down=64849920 until=1799042400 slots=120 slot_s=21600 down=119*0,64849920
 span=3 user="dave" total_down=5437440 until=1799042400 slots=120 slot_s=21600 down=119*0,5437440
 span=3 user="alice" total_down=48238592 until=1799042400 slots=120 slot_s=21600 down=119*0,48238592
 span=3 user="carol" total_down=11173888 until=1799042400 slots=120 slot_s=21600 down=119*0,11173888
18675 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
18675 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b" rate_down=590970
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c" rate_down=935943
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee" rate_down=366013
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
18844 progress name="Summer in Norway.mkv" phase=4 done=24379392 total=69206016 rate=1870041 eta=24 peers=3 rows=transfers
 took_ms=12980 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799034968
19099 progress name="Summer in Norway.mkv" phase=4 done=24641536 total=69206016 rate=1886026 eta=24 peers=3 rows=transfers
 took_ms=12980 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799034968
19099 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=24641536 piece_count=264 pieces_have=94 piece_length=262144 rate_down=1886026 total_down=25149440 eta=24 peers=3 seeders=3 took_ms=12980 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799034968 is_main=1 spark_down=18*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041
19099 pieces group="holidays" name="Summer in Norway.mkv" senders="12320768 carol\x0a7864320 alice\x0a4456448 dave\x0a" rates_down=106*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041 pieces=264 length=262144 have=5*0,2*1,0,1,3*0,3*1,0,1,2*0,1,0,4*1,0,1,0,1,9*0,1,2*0,1,12*0,2*1,0,2*1,7*0,1,3*0,2*1,3*0,1,0,1,0,1,5*0,3*1,0,2*1,3*0,2*1,0,1,0,1,0,1,2*0,1,10*0,1,0,1,3*0,1,5*0,3*1,3*0,2*1,0,3*1,2*0,1,2*0,2*1,2*0,2*1,3*0,1,0,2*1,0,1,2*0,3*1,3*0,1,4*0,5*1,0,1,3*0,4*1,3*0,1,3*0,2*1,2*0,2*1,3*0,1,5*0,2*1,0,1,3*0,2*1,4*0,1,0,2*1,0,1,2*0,1,8*0,2*1,2*0,1,4*0,1,6*0,1,4*0,1,2*0,1,0 copies=264*3 source=5*0,130,129,0,129,3*0,129,128,129,0,128,2*0,129,0,2*130,2*128,0,129,0,130,9*0,129,2*0,128,12*0,128,129,0,2*129,7*0,129,3*0,130,128,3*0,128,0,130,0,128,5*0,3*128,0,2*128,3*0,128,130,0,129,0,128,0,128,2*0,129,10*0,128,0,129,3*0,130,5*0,128,129,128,3*0,2*129,0,129,128,130,2*0,128,2*0,2*129,2*0,2*128,3*0,128,0,2*128,0,128,2*0,3*128,3*0,130,4*0,128,2*129,2*128,0,128,3*0,129,2*128,130,3*0,130,3*0,2*128,2*0,2*129,3*0,130,5*0,129,128,0,130,3*0,129,128,4*0,129,0,129,128,0,128,2*0,130,8*0,2*128,2*0,128,4*0,130,6*0,128,4*0,130,2*0,129,0 arriving=131,25,40,53,159,112,17,46,76,39 letters=2*97,98,97,98,97,2*99,97,99 blocks_done=2*0,1,3*0,15,0,15,0 blocks_total=10*16 down=106*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041
19347 progress name="Summer in Norway.mkv" phase=4 done=25165824 total=69206016 rate=1878933 eta=23 peers=3 rows=transfers
 took_ms=12980 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034968
19347 rates limit_down_measured=1910659 rate_down=1878933 disk_free=80034369536
19347 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:39731" client="p2ptui 0.8.0" rate_down=947941 total_down=12812288 rates_down=107*0,583496,819950,862562,920658,934373,949286,945822,941223,945953,938135,904611,930032,935943 queue=53 rtt_ms=49 pieces=264 is_seed=1 use=97 own_use=97 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=593662 total_down=8028160 rates_down=107*0,354571,507343,554946,580659,588335,595034,588908,593274,590766,593499,559924,584032,590970 queue=31 rtt_ms=79 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:42795" client="p2ptui 0.8.0" rate_down=353059 total_down=4784128 rates_down=107*0,195467,299077,333012,348728,351781,355139,352439,349873,354530,356126,334755,345156,366013 queue=24 rtt_ms=101 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
19607 progress name="Summer in Norway.mkv" phase=4 done=25690112 total=69206016 rate=1903081 eta=23 peers=3 rows=transfers
 took_ms=12980 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799034968
19622 rows rows=traffic
 total_down=66766848 until=1799034970 slots=60 slot_s=1 down=21*0,1259520,348160,11798528,18861068,10234868,19*0,1016845,1858286,1861288,1884078,1897300,1913602,1903870,1874346,1905875,1904271,1766139,1805573,1904544,768687,61*0
 user="dave" total_down=5814272 until=1799034970 slots=60 slot_s=1 down=21*0,1259520,23*0,167752,343069,350634,353878,3*360448,350634,353662,360519,330965,340779,370407,151109,61*0
 user="alice" total_down=48844800 until=1799034970 slots=60 slot_s=1 down=22*0,348160,11798528,18861068,10234868,19*0,316696,577281,3*589824,599638,596394,589824,599275,596520,550491,563621,599875,243089,61*0
 user="carol" total_down=12107776 until=1799034970 slots=60 slot_s=1 down=45*0,532397,937936,920830,940376,947028,953516,947028,933888,952938,947232,884683,901173,934262,374489,61*0
 span=1 total_down=66766848 until=1799034990 slots=120 slot_s=30 down=118*0,51019941,15746907
 span=1 user="dave" total_down=5814272 until=1799034990 slots=120 slot_s=30 down=118*0,2835301,2978971
 span=1 user="alice" total_down=48844800 until=1799034990 slots=120 slot_s=30 down=118*0,43906073,4938727
 span=1 user="carol" total_down=12107776 until=1799034990 slots=120 slot_s=30 down=118*0,4278567,7829209
 span=2 total_down=66766848 until=1799035200 slots=96 slot_s=900 down=95*0,66766848,24*0
 span=2 user="dave" total_down=5814272 until=1799035200 slots=96 slot_s=900 down=95*0,5814272,24*0
 span=2 user="alice" total_down=48844800 until=1799035200 slots=96 slot_s=900 down=95*0,48844800,24*0
 span=2 user="carol" total_down=12107776 until=1799035200 slots=96 slot_s=900 down=95*0,12107776,24*0
 span=3 total_down=66766848 until=1799042400 slots=120 slot_s=21600 down=119*0,66766848
 span=3 user="dave" total_down=5814272 until=1799042400 slots=120 slot_s=21600 down=119*0,5814272
 span=3 user="alice" total_down=48844800 until=1799042400 slots=120 slot_s=21600 down=119*0,48844800
 span=3 user="carol" total_down=12107776 until=1799042400 slots=120 slot_s=21600 down=119*0,12107776
19675 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
19675 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b" rate_down=592610
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c" rate_down=950274
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee" rate_down=368139
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
19851 progress name="Summer in Norway.mkv" phase=4 done=25952256 total=69206016 rate=1887004 eta=23 peers=3 rows=transfers
 took_ms=13980 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799034969
19851 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=25952256 piece_count=264 pieces_have=99 piece_length=262144 rate_down=1887004 total_down=26574848 eta=23 peers=3 seeders=3 took_ms=13980 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799034969 is_main=1 spark_down=17*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004
19851 pieces group="holidays" name="Summer in Norway.mkv" senders="13107200 carol\x0a8126464 alice\x0a4718592 dave\x0a" rates_down=105*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004 pieces=264 length=262144 have=5*0,2*1,0,1,3*0,3*1,0,2*1,0,1,0,6*1,0,1,9*0,1,0,2*1,12*0,2*1,0,2*1,7*0,1,3*0,2*1,3*0,3*1,0,1,5*0,3*1,0,2*1,3*0,2*1,0,1,0,1,0,1,2*0,1,10*0,1,0,1,3*0,1,5*0,3*1,0,1,0,2*1,0,3*1,2*0,1,2*0,2*1,2*0,2*1,3*0,1,0,2*1,0,1,2*0,3*1,3*0,1,4*0,5*1,0,1,3*0,4*1,3*0,1,3*0,2*1,2*0,2*1,3*0,1,5*0,2*1,0,1,3*0,2*1,4*0,1,0,2*1,0,1,2*0,1,8*0,2*1,2*0,1,4*0,1,6*0,1,4*0,1,2*0,1,0 copies=264*3 source=5*0,130,129,0,129,3*0,129,128,129,0,128,130,0,129,0,2*130,3*128,129,0,130,9*0,129,0,129,128,12*0,128,129,0,2*129,7*0,129,3*0,130,128,3*0,2*128,130,0,128,5*0,3*128,0,2*128,3*0,128,130,0,129,0,128,0,128,2*0,129,10*0,128,0,129,3*0,130,5*0,128,129,128,0,128,0,2*129,0,129,128,130,2*0,128,2*0,2*129,2*0,2*128,3*0,128,0,2*128,0,128,2*0,3*128,3*0,130,4*0,128,2*129,2*128,0,128,3*0,129,2*128,130,3*0,130,3*0,2*128,2*0,2*129,3*0,130,5*0,129,128,0,130,3*0,129,128,4*0,129,0,129,128,0,128,2*0,130,8*0,2*128,2*0,128,4*0,130,6*0,128,4*0,130,2*0,129,0 arriving=170,177,10,53,159,112,181,46,39,65,45 letters=98,99,2*97,98,97,98,2*99,2*97 blocks_done=4*0,12,11,0,15,3*0 blocks_total=11*16 down=105*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004
20101 progress name="Summer in Norway.mkv" phase=4 done=26738688 total=69206016 rate=1890827 eta=23 peers=3 rows=transfers
 took_ms=13980 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034969
20101 rates limit_down_measured=1910659 rate_down=1890827 disk_free=80034369536
20101 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:39731" client="p2ptui 0.8.0" rate_down=944766 total_down=13516800 rates_down=106*0,583496,819950,862562,920658,934373,949286,945822,941223,945953,938135,904611,930032,935943,950274 queue=55 rtt_ms=47 pieces=264 is_seed=1 use=97 own_use=97 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=590986 total_down=8470528 rates_down=106*0,354571,507343,554946,580659,588335,595034,588908,593274,590766,593499,559924,584032,590970,592610 queue=31 rtt_ms=78 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:42795" client="p2ptui 0.8.0" rate_down=353518 total_down=5062656 rates_down=106*0,195467,299077,333012,348728,351781,355139,352439,349873,354530,356126,334755,345156,366013,368139 queue=25 rtt_ms=104 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
20350 progress name="Summer in Norway.mkv" phase=4 done=27000832 total=69206016 rate=1898911 eta=22 peers=3 rows=transfers
 took_ms=13980 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799034969
20541 rows rows=news
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" size=69206016 publisher="alice" time=1799027749 seeders=3 leechers=1 holders="alice\x0acarol\x0adave" holders_off="" piece_count=264 piece_length=262144 state=4 have=27525120 copies=3
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="1f7b0e0ad4eb05da495d26a1d0501805c6f426fe0f471dd09273fd04d2f1e996" size=22020096 publisher="alice" time=1799024149 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="f99153615e838af33b8b24bdcd2533ebb16c7e880894d5a2f3eb0949ced9c3fb" size=12016896 is_directory=1 files=200 publisher="carol" time=1799016949 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
20605 progress name="Summer in Norway.mkv" phase=4 done=27787264 total=69206016 rate=1899476 eta=22 peers=3 rows=transfers
 took_ms=13980 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034969
20605 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=27787264 piece_count=264 pieces_have=106 piece_length=262144 rate_down=1899476 total_down=28033024 eta=22 peers=3 seeders=3 took_ms=13980 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034969 is_main=1 spark_down=17*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004
20605 pieces group="holidays" name="Summer in Norway.mkv" senders="13893632 carol\x0a8650752 alice\x0a5242880 dave\x0a" rates_down=105*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004 pieces=264 length=262144 have=5*0,2*1,0,1,3*0,3*1,0,2*1,0,1,0,6*1,0,1,9*0,4*1,4*0,1,6*0,3*1,0,2*1,6*0,2*1,3*0,2*1,3*0,3*1,0,1,5*0,3*1,0,2*1,3*0,2*1,0,1,0,1,0,1,2*0,1,7*0,1,2*0,1,0,1,3*0,1,5*0,3*1,0,1,0,2*1,0,3*1,2*0,1,2*0,2*1,2*0,2*1,3*0,1,0,2*1,0,2*1,0,3*1,3*0,1,4*0,5*1,0,1,2*0,5*1,3*0,1,3*0,2*1,2*0,2*1,3*0,1,5*0,2*1,0,1,3*0,2*1,4*0,1,0,2*1,0,1,2*0,1,8*0,2*1,2*0,1,4*0,1,6*0,1,4*0,1,2*0,1,0 copies=264*3 source=5*0,130,129,0,129,3*0,129,128,129,0,128,130,0,129,0,2*130,3*128,129,0,130,9*0,129,130,129,128,4*0,130,6*0,2*128,129,0,2*129,6*0,128,129,3*0,130,128,3*0,2*128,130,0,128,5*0,3*128,0,2*128,3*0,128,130,0,129,0,128,0,128,2*0,129,7*0,128,2*0,128,0,129,3*0,130,5*0,128,129,128,0,128,0,2*129,0,129,128,130,2*0,128,2*0,2*129,2*0,2*128,3*0,128,0,2*128,0,128,129,0,3*128,3*0,130,4*0,128,2*129,2*128,0,128,2*0,2*129,2*128,130,3*0,130,3*0,2*128,2*0,2*129,3*0,130,5*0,129,128,0,130,3*0,129,128,4*0,129,0,129,128,0,128,2*0,130,8*0,2*128,2*0,128,4*0,130,6*0,128,4*0,130,2*0,129,0 arriving=170,177,10,103,108,91,3,45,222 letters=98,99,2*97,2*98,99,2*97 blocks_done=8,0,7,6*0 blocks_total=9*16 down=105*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004
20623 rows rows=traffic
 total_down=68667392 until=1799034971 slots=60 slot_s=1 down=20*0,1259520,348160,11798528,18861068,10234868,19*0,1016845,1858286,1861288,1884078,1897300,1913602,1903870,1874346,1905875,1904271,1766139,1805573,1904544,1907114,762117,61*0
 user="dave" total_down=6158336 until=1799034971 slots=60 slot_s=1 down=20*0,1259520,23*0,167752,343069,350634,353878,3*360448,350634,353662,360519,330965,340779,370407,357204,137969,61*0
 user="alice" total_down=49434624 until=1799034971 slots=60 slot_s=1 down=21*0,348160,11798528,18861068,10234868,19*0,316696,577281,3*589824,599638,596394,589824,599275,596520,550491,563621,599875,596394,236519,61*0
 user="carol" total_down=13074432 until=1799034971 slots=60 slot_s=1 down=44*0,532397,937936,920830,940376,947028,953516,947028,933888,952938,947232,884683,901173,934262,953516,387629,61*0
 span=1 total_down=68667392 until=1799034990 slots=120 slot_s=30 down=118*0,51019941,17647451
 span=1 user="dave" total_down=6158336 until=1799034990 slots=120 slot_s=30 down=118*0,2835301,3323035
 span=1 user="alice" total_down=49434624 until=1799034990 slots=120 slot_s=30 down=118*0,43906073,5528551
 span=1 user="carol" total_down=13074432 until=1799034990 slots=120 slot_s=30 down=118*0,4278567,8795865
 span=2 total_down=68667392 until=1799035200 slots=96 slot_s=900 down=95*0,68667392,24*0
 span=2 user="dave" total_down=6158336 until=1799035200 slots=96 slot_s=900 down=95*0,6158336,24*0
 span=2 user="alice" total_down=49434624 until=1799035200 slots=96 slot_s=900 down=95*0,49434624,24*0
 span=2 user="carol" total_down=13074432 until=1799035200 slots=96 slot_s=900 down=95*0,13074432,24*0
 span=3 total_down=68667392 until=1799042400 slots=120 slot_s=21600 down=119*0,68667392
 span=3 user="dave" total_down=6158336 until=1799042400 slots=120 slot_s=21600 down=119*0,6158336
 span=3 user="alice" total_down=49434624 until=1799042400 slots=120 slot_s=21600 down=119*0,49434624
 span=3 user="carol" total_down=13074432 until=1799042400 slots=120 slot_s=21600 down=119*0,13074432
20673 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
20673 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b" rate_down=586817
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c" rate_down=949279
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee" rate_down=355791
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
20854 progress name="Summer in Norway.mkv" phase=4 done=28311552 total=69206016 rate=1898961 eta=21 peers=3 rows=transfers
 took_ms=14981 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034970
20854 rates limit_down_measured=1910659 rate_down=1898961 disk_free=79952031744
20854 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:39731" client="p2ptui 0.8.0" rate_down=949897 total_down=14237696 rates_down=105*0,583496,819950,862562,920658,934373,949286,945822,941223,945953,938135,904611,930032,935943,950274,949279 queue=56 rtt_ms=47 pieces=264 is_seed=1 use=97 own_use=97 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=590698 total_down=8929280 rates_down=105*0,354571,507343,554946,580659,588335,595034,588908,593274,590766,593499,559924,584032,590970,592610,586817 queue=39 rtt_ms=76 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:42795" client="p2ptui 0.8.0" rate_down=356189 total_down=5324800 rates_down=105*0,195467,299077,333012,348728,351781,355139,352439,349873,354530,356126,334755,345156,366013,368139,355791 queue=21 rtt_ms=108 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
21111 progress name="Summer in Norway.mkv" phase=4 done=28573696 total=69206016 rate=1905464 eta=21 peers=3 rows=transfers
 took_ms=14981 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799034970
21355 progress name="Summer in Norway.mkv" phase=4 done=29360128 total=69206016 rate=1894164 eta=21 peers=3 rows=transfers
 took_ms=14981 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034970
21355 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=29360128 piece_count=264 pieces_have=112 piece_length=262144 rate_down=1894164 total_down=29442048 eta=21 peers=3 seeders=3 took_ms=14981 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034970 is_main=1 spark_down=16*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961
21355 pieces group="holidays" name="Summer in Norway.mkv" senders="14680064 carol\x0a9175040 alice\x0a5505024 dave\x0a" rates_down=104*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961 pieces=264 length=262144 have=5*0,2*1,0,1,0,1,0,3*1,0,2*1,0,1,0,6*1,0,1,9*0,4*1,3*0,2*1,6*0,3*1,0,2*1,6*0,2*1,3*0,2*1,3*0,3*1,0,1,5*0,3*1,0,3*1,2*0,2*1,0,1,0,1,0,1,2*0,1,7*0,1,2*0,1,0,1,3*0,1,5*0,3*1,0,1,0,2*1,0,3*1,2*0,1,2*0,2*1,2*0,2*1,3*0,1,0,2*1,0,2*1,0,3*1,3*0,1,2*0,1,0,7*1,2*0,5*1,3*0,1,3*0,2*1,2*0,2*1,3*0,1,5*0,2*1,0,1,3*0,2*1,4*0,4*1,0,1,2*0,1,8*0,2*1,2*0,1,4*0,1,6*0,1,4*0,1,2*0,1,0 copies=264*3 source=5*0,130,129,0,129,0,128,0,129,128,129,0,128,130,0,129,0,2*130,3*128,129,0,130,9*0,129,130,129,128,3*0,128,130,6*0,2*128,129,0,2*129,6*0,128,129,3*0,130,128,3*0,2*128,130,0,128,5*0,3*128,0,2*128,129,2*0,128,130,0,129,0,128,0,128,2*0,129,7*0,128,2*0,128,0,129,3*0,130,5*0,128,129,128,0,128,0,2*129,0,129,128,130,2*0,128,2*0,2*129,2*0,2*128,3*0,128,0,2*128,0,128,129,0,3*128,3*0,130,2*0,129,0,128,2*129,2*128,130,128,2*0,2*129,2*128,130,3*0,130,3*0,2*128,2*0,2*129,3*0,130,5*0,129,128,0,130,3*0,129,128,4*0,129,128,129,128,0,128,2*0,130,8*0,2*128,2*0,128,4*0,130,6*0,128,4*0,130,2*0,129,0 arriving=82,34,218,103,108,51,3,37,225 letters=97,98,2*97,98,2*99,97,98 blocks_done=3*0,2,3,4*0 blocks_total=9*16 down=104*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961
21408 rows rows=news
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" size=69206016 publisher="alice" time=1799027749 seeders=3 leechers=1 holders="alice\x0acarol\x0adave" holders_off="" piece_count=264 piece_length=262144 state=4 have=29360128 copies=3
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="1f7b0e0ad4eb05da495d26a1d0501805c6f426fe0f471dd09273fd04d2f1e996" size=22020096 publisher="alice" time=1799024149 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="f99153615e838af33b8b24bdcd2533ebb16c7e880894d5a2f3eb0949ced9c3fb" size=12016896 is_directory=1 files=200 publisher="carol" time=1799016949 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
21607 progress name="Summer in Norway.mkv" phase=4 done=29622272 total=69206016 rate=1906630 eta=21 peers=3 rows=transfers
 took_ms=14981 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034970
21607 rates limit_down_measured=1910659 rate_down=1906630 disk_free=79952031744
21607 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:39731" client="p2ptui 0.8.0" rate_down=960476 total_down=14958592 rates_down=105*0,583496,819950,862562,920658,934373,949286,945822,941223,945953,938135,904611,930032,935943,950274,949279 queue=57 rtt_ms=48 pieces=264 is_seed=1 use=97 own_use=97 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=590806 total_down=9371648 rates_down=105*0,354571,507343,554946,580659,588335,595034,588908,593274,590766,593499,559924,584032,590970,592610,586817 queue=39 rtt_ms=75 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:42795" client="p2ptui 0.8.0" rate_down=354812 total_down=5603328 rates_down=105*0,195467,299077,333012,348728,351781,355139,352439,349873,354530,356126,334755,345156,366013,368139,355791 queue=22 rtt_ms=108 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
21623 rows rows=traffic
 total_down=70551552 until=1799034972 slots=60 slot_s=1 down=19*0,1259520,348160,11798528,18861068,10234868,19*0,1016845,1858286,1861288,1884078,1897300,1913602,1903870,1874346,1905875,1904271,1766139,1805573,1904544,1907114,1889603,756674,61*0
 user="dave" total_down=6502400 until=1799034972 slots=60 slot_s=1 down=19*0,1259520,23*0,167752,343069,350634,353878,3*360448,350634,353662,360519,330965,340779,370407,357204,343858,138175,61*0
 user="alice" total_down=50024448 until=1799034972 slots=60 slot_s=1 down=20*0,348160,11798528,18861068,10234868,19*0,316696,577281,3*589824,599638,596394,589824,599275,596520,550491,563621,599875,596394,589471,236872,61*0
 user="carol" total_down=14024704 until=1799034972 slots=60 slot_s=1 down=43*0,532397,937936,920830,940376,947028,953516,947028,933888,952938,947232,884683,901173,934262,953516,956274,381627,61*0
 span=1 total_down=70551552 until=1799034990 slots=120 slot_s=30 down=118*0,51019941,19531611
 span=1 user="dave" total_down=6502400 until=1799034990 slots=120 slot_s=30 down=118*0,2835301,3667099
 span=1 user="alice" total_down=50024448 until=1799034990 slots=120 slot_s=30 down=118*0,43906073,6118375
 span=1 user="carol" total_down=14024704 until=1799034990 slots=120 slot_s=30 down=118*0,4278567,9746137
 span=2 total_down=70551552 until=1799035200 slots=96 slot_s=900 down=95*0,70551552,24*0
 span=2 user="dave" total_down=6502400 until=1799035200 slots=96 slot_s=900 down=95*0,6502400,24*0
 span=2 user="alice" total_down=50024448 until=1799035200 slots=96 slot_s=900 down=95*0,50024448,24*0
 span=2 user="carol" total_down=14024704 until=1799035200 slots=96 slot_s=900 down=95*0,14024704,24*0
 span=3 total_down=70551552 until=1799042400 slots=120 slot_s=21600 down=119*0,70551552
 span=3 user="dave" total_down=6502400 until=1799042400 slots=120 slot_s=21600 down=119*0,6502400
 span=3 user="alice" total_down=50024448 until=1799042400 slots=120 slot_s=21600 down=119*0,50024448
 span=3 user="carol" total_down=14024704 until=1799042400 slots=120 slot_s=21600 down=119*0,14024704
21678 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
21678 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b" rate_down=594272
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c" rate_down=952055
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee" rate_down=354812
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
21863 progress name="Summer in Norway.mkv" phase=4 done=30146560 total=69206016 rate=1901802 eta=20 peers=3 rows=transfers
 took_ms=15981 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799034971
22108 progress name="Summer in Norway.mkv" phase=4 done=30408704 total=69206016 rate=1901252 eta=20 peers=3 rows=transfers
 took_ms=15981 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034971
22108 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=30408704 piece_count=264 pieces_have=116 piece_length=262144 rate_down=1901252 total_down=30883840 eta=20 peers=3 seeders=3 took_ms=15981 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034971 is_main=1 spark_down=15*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802
22108 pieces group="holidays" name="Summer in Norway.mkv" senders="15204352 carol\x0a9437184 alice\x0a5767168 dave\x0a" rates_down=103*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802 pieces=264 length=262144 have=3*0,1,0,2*1,0,1,0,1,0,3*1,0,2*1,0,1,0,6*1,0,1,9*0,4*1,3*0,2*1,6*0,3*1,0,2*1,6*0,2*1,3*0,2*1,3*0,3*1,0,1,5*0,3*1,0,3*1,2*0,2*1,0,1,0,1,0,1,0,2*1,3*0,1,3*0,1,2*0,1,0,1,3*0,1,5*0,3*1,0,1,0,2*1,0,3*1,2*0,1,2*0,2*1,2*0,2*1,3*0,1,0,2*1,0,2*1,0,3*1,3*0,1,2*0,1,0,7*1,2*0,5*1,3*0,1,3*0,2*1,2*0,2*1,3*0,1,5*0,2*1,0,1,3*0,2*1,0,1,2*0,4*1,0,1,2*0,1,8*0,2*1,2*0,1,4*0,1,6*0,1,4*0,1,2*0,1,0 copies=264*3 source=3*0,130,0,130,129,0,129,0,128,0,129,128,129,0,128,130,0,129,0,2*130,3*128,129,0,130,9*0,129,130,129,128,3*0,128,130,6*0,2*128,129,0,2*129,6*0,128,129,3*0,130,128,3*0,2*128,130,0,128,5*0,3*128,0,2*128,129,2*0,128,130,0,129,0,128,0,128,0,128,129,3*0,129,3*0,128,2*0,128,0,129,3*0,130,5*0,128,129,128,0,128,0,2*129,0,129,128,130,2*0,128,2*0,2*129,2*0,2*128,3*0,128,0,2*128,0,128,129,0,3*128,3*0,130,2*0,129,0,128,2*129,2*128,130,128,2*0,2*129,2*128,130,3*0,130,3*0,2*128,2*0,2*129,3*0,130,5*0,129,128,0,130,3*0,129,128,0,128,2*0,129,128,129,128,0,128,2*0,130,8*0,2*128,2*0,128,4*0,130,6*0,128,4*0,130,2*0,129,0 arriving=82,34,236,60,151,51,252,37,225,130,113 letters=97,98,97,98,97,99,2*97,98,99,98 blocks_done=5*0,1,0,2*14,2*0 blocks_total=11*16 down=103*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802
22371 progress name="Summer in Norway.mkv" phase=4 done=30932992 total=69206016 rate=1908338 eta=20 peers=3 rows=transfers
 took_ms=15981 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034971
22371 rates limit_down_measured=1910659 rate_down=1908338 disk_free=79952031744
22371 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:39731" client="p2ptui 0.8.0" rate_down=946418 total_down=15679488 rates_down=104*0,583496,819950,862562,920658,934373,949286,945822,941223,945953,938135,904611,930032,935943,950274,949279,952055 queue=58 rtt_ms=45 pieces=264 is_seed=1 use=97 own_use=97 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=596413 total_down=9830400 rates_down=104*0,354571,507343,554946,580659,588335,595034,588908,593274,590766,593499,559924,584032,590970,592610,586817,594272 queue=38 rtt_ms=73 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:42795" client="p2ptui 0.8.0" rate_down=355857 total_down=5865472 rates_down=104*0,195467,299077,333012,348728,351781,355139,352439,349873,354530,356126,334755,345156,366013,368139,355791,354812 queue=25 rtt_ms=110 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
22610 progress name="Summer in Norway.mkv" phase=4 done=31457280 total=69206016 rate=1907554 eta=19 peers=3 rows=transfers
 took_ms=15981 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799034971
22626 rows rows=traffic
 total_down=72468480 until=1799034973 slots=60 slot_s=1 down=18*0,1259520,348160,11798528,18861068,10234868,19*0,1016845,1858286,1861288,1884078,1897300,1913602,1903870,1874346,1905875,1904271,1766139,1805573,1904544,1907114,1889603,1902998,770604,61*0
 user="dave" total_down=6862848 until=1799034973 slots=60 slot_s=1 down=18*0,1259520,23*0,167752,343069,350634,353878,3*360448,350634,353662,360519,330965,340779,370407,357204,343858,353723,144900,61*0
 user="alice" total_down=50630656 until=1799034973 slots=60 slot_s=1 down=19*0,348160,11798528,18861068,10234868,19*0,316696,577281,3*589824,599638,596394,589824,599275,596520,550491,563621,599875,596394,589471,599385,243695,61*0
 user="carol" total_down=14974976 until=1799034973 slots=60 slot_s=1 down=42*0,532397,937936,920830,940376,947028,953516,947028,933888,952938,947232,884683,901173,934262,953516,956274,949890,382009,61*0
 span=1 total_down=72468480 until=1799034990 slots=120 slot_s=30 down=118*0,51019941,21448539
 span=1 user="dave" total_down=6862848 until=1799034990 slots=120 slot_s=30 down=118*0,2835301,4027547
 span=1 user="alice" total_down=50630656 until=1799034990 slots=120 slot_s=30 down=118*0,43906073,6724583
 span=1 user="carol" total_down=14974976 until=1799034990 slots=120 slot_s=30 down=118*0,4278567,10696409
 span=2 total_down=72468480 until=1799035200 slots=96 slot_s=900 down=95*0,72468480,24*0
 span=2 user="dave" total_down=6862848 until=1799035200 slots=96 slot_s=900 down=95*0,6862848,24*0
 span=2 user="alice" total_down=50630656 until=1799035200 slots=96 slot_s=900 down=95*0,50630656,24*0
 span=2 user="carol" total_down=14974976 until=1799035200 slots=96 slot_s=900 down=95*0,14974976,24*0
 span=3 total_down=72468480 until=1799042400 slots=120 slot_s=21600 down=119*0,72468480
 span=3 user="dave" total_down=6862848 until=1799042400 slots=120 slot_s=21600 down=119*0,6862848
 span=3 user="alice" total_down=50630656 until=1799042400 slots=120 slot_s=21600 down=119*0,50630656
 span=3 user="carol" total_down=14974976 until=1799042400 slots=120 slot_s=21600 down=119*0,14974976
22675 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
22675 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b" rate_down=595028
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c" rate_down=948661
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee" rate_down=355935
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
22867 progress name="Summer in Norway.mkv" phase=4 done=31981568 total=69206016 rate=1895178 eta=19 peers=3 rows=transfers
 took_ms=16981 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034972
22867 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=31981568 piece_count=264 pieces_have=122 piece_length=262144 rate_down=1895178 total_down=32309248 eta=19 peers=3 seeders=3 took_ms=16981 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034972 is_main=1 spark_down=14*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178
22867 pieces group="holidays" name="Summer in Norway.mkv" senders="15990784 carol\x0a9961472 alice\x0a6029312 dave\x0a" rates_down=102*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178 pieces=264 length=262144 have=3*0,1,0,2*1,0,1,0,1,0,3*1,0,2*1,0,1,0,6*1,0,1,5*0,1,2*0,5*1,3*0,2*1,4*0,1,0,3*1,0,2*1,6*0,2*1,3*0,2*1,3*0,3*1,0,1,2*0,1,2*0,3*1,0,3*1,2*0,2*1,0,1,0,1,0,1,0,2*1,3*0,1,3*0,1,2*0,1,0,1,3*0,1,5*0,3*1,0,1,0,2*1,0,3*1,2*0,1,2*0,2*1,2*0,2*1,0,1,0,1,0,2*1,0,2*1,0,3*1,3*0,1,2*0,1,0,7*1,2*0,5*1,3*0,1,3*0,2*1,2*0,2*1,3*0,1,5*0,2*1,0,1,3*0,2*1,0,1,2*0,6*1,2*0,1,8*0,2*1,2*0,1,4*0,1,6*0,1,4*0,1,2*0,1,0 copies=264*3 source=3*0,130,0,130,129,0,129,0,128,0,129,128,129,0,128,130,0,129,0,2*130,3*128,129,0,130,5*0,129,2*0,128,129,130,129,128,3*0,128,130,4*0,130,0,2*128,129,0,2*129,6*0,128,129,3*0,130,128,3*0,2*128,130,0,128,2*0,128,2*0,3*128,0,2*128,129,2*0,128,130,0,129,0,128,0,128,0,128,129,3*0,129,3*0,128,2*0,128,0,129,3*0,130,5*0,128,129,128,0,128,0,2*129,0,129,128,130,2*0,128,2*0,2*129,2*0,2*128,0,128,0,128,0,2*128,0,128,129,0,3*128,3*0,130,2*0,129,0,128,2*129,2*128,130,128,2*0,2*129,2*128,130,3*0,130,3*0,2*128,2*0,2*129,3*0,130,5*0,129,128,0,130,3*0,129,128,0,128,2*0,129,128,129,128,129,128,2*0,130,8*0,2*128,2*0,128,4*0,130,6*0,128,4*0,130,2*0,129,0 arriving=228,81,236,60,190,195,252,113,130,206 letters=97,98,97,98,99,2*97,98,99,97 blocks_done=2*0,9,10,4*0,1,0 blocks_total=10*16 down=102*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178
23118 progress name="Summer in Norway.mkv" phase=4 done=32505856 total=69206016 rate=1916421 eta=19 peers=3 rows=transfers
 took_ms=16981 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034972
23118 rates limit_down_measured=1916421 rate_down=1916421 disk_free=79952031744
23118 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:39731" client="p2ptui 0.8.0" rate_down=948498 total_down=16384000 rates_down=103*0,583496,819950,862562,920658,934373,949286,945822,941223,945953,938135,904611,930032,935943,950274,949279,952055,948661 queue=60 rtt_ms=44 pieces=264 is_seed=1 use=97 own_use=97 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=596028 total_down=10272768 rates_down=103*0,354571,507343,554946,580659,588335,595034,588908,593274,590766,593499,559924,584032,590970,592610,586817,594272,595028 queue=38 rtt_ms=75 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:42795" client="p2ptui 0.8.0" rate_down=369187 total_down=6144000 rates_down=103*0,195467,299077,333012,348728,351781,355139,352439,349873,354530,356126,334755,345156,366013,368139,355791,354812,355935 queue=20 rtt_ms=110 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
23358 progress name="Summer in Norway.mkv" phase=4 done=32768000 total=69206016 rate=1905852 eta=19 peers=3 rows=transfers
 took_ms=16981 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799034972
23611 progress name="Summer in Norway.mkv" phase=4 done=33554432 total=69206016 rate=1898835 eta=18 peers=3 rows=transfers
 took_ms=16981 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034972
23611 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=33554432 piece_count=264 pieces_have=128 piece_length=262144 rate_down=1898835 total_down=33734656 eta=18 peers=3 seeders=3 took_ms=16981 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034972 is_main=1 spark_down=14*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178
23611 pieces group="holidays" name="Summer in Norway.mkv" senders="16777216 carol\x0a10485760 alice\x0a6291456 dave\x0a" rates_down=102*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178 pieces=264 length=262144 have=3*0,1,0,2*1,0,1,0,1,0,3*1,0,2*1,0,1,0,6*1,0,1,5*0,1,2*0,5*1,3*0,2*1,4*0,1,0,3*1,0,2*1,0,1,4*0,2*1,3*0,2*1,3*0,3*1,0,1,2*0,1,2*0,3*1,0,3*1,2*0,2*1,0,1,0,1,0,1,0,2*1,3*0,1,3*0,2*1,0,1,0,1,3*0,1,5*0,5*1,0,2*1,0,3*1,2*0,1,2*0,2*1,2*0,2*1,0,1,0,1,0,2*1,0,2*1,0,3*1,3*0,1,2*0,1,0,7*1,2*0,5*1,3*0,1,3*0,2*1,2*0,2*1,3*0,1,5*0,2*1,0,1,3*0,2*1,0,1,2*0,6*1,0,2*1,6*0,1,0,2*1,2*0,1,4*0,1,4*0,1,0,1,4*0,1,2*0,1,0 copies=264*3 source=3*0,130,0,130,129,0,129,0,128,0,129,128,129,0,128,130,0,129,0,2*130,3*128,129,0,130,5*0,129,2*0,128,129,130,129,128,3*0,128,130,4*0,130,0,2*128,129,0,2*129,0,129,4*0,128,129,3*0,130,128,3*0,2*128,130,0,128,2*0,128,2*0,3*128,0,2*128,129,2*0,128,130,0,129,0,128,0,128,0,128,129,3*0,129,3*0,128,129,0,128,0,129,3*0,130,5*0,128,129,128,130,128,0,2*129,0,129,128,130,2*0,128,2*0,2*129,2*0,2*128,0,128,0,128,0,2*128,0,128,129,0,3*128,3*0,130,2*0,129,0,128,2*129,2*128,130,128,2*0,2*129,2*128,130,3*0,130,3*0,2*128,2*0,2*129,3*0,130,5*0,129,128,0,130,3*0,129,128,0,128,2*0,129,128,129,128,129,128,0,128,130,6*0,128,0,2*128,2*0,128,4*0,130,4*0,128,0,128,4*0,130,2*0,129,0 arriving=169,81,206,196,190,195,179,201,248 letters=97,98,97,98,99,97,99,97,98 blocks_done=0,5,2*0,1,5,3*0 blocks_total=9*16 down=102*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178
23622 rows rows=traffic
 total_down=74369024 until=1799034974 slots=60 slot_s=1 down=17*0,1259520,348160,11798528,18861068,10234868,19*0,1016845,1858286,1861288,1884078,1897300,1913602,1903870,1874346,1905875,1904271,1766139,1805573,1904544,1907114,1889603,1902998,1907130,764018,61*0
 user="dave" total_down=7223296 until=1799034974 slots=60 slot_s=1 down=17*0,1259520,23*0,167752,343069,350634,353878,3*360448,350634,353662,360519,330965,340779,370407,357204,343858,353723,360448,144900,61*0
 user="alice" total_down=51220480 until=1799034974 slots=60 slot_s=1 down=18*0,348160,11798528,18861068,10234868,19*0,316696,577281,3*589824,599638,596394,589824,599275,596520,550491,563621,599875,596394,589471,599385,596410,237109,61*0
 user="carol" total_down=15925248 until=1799034974 slots=60 slot_s=1 down=41*0,532397,937936,920830,940376,947028,953516,947028,933888,952938,947232,884683,901173,934262,953516,956274,949890,950272,382009,61*0
 span=1 total_down=74369024 until=1799034990 slots=120 slot_s=30 down=118*0,51019941,23349083
 span=1 user="dave" total_down=7223296 until=1799034990 slots=120 slot_s=30 down=118*0,2835301,4387995
 span=1 user="alice" total_down=51220480 until=1799034990 slots=120 slot_s=30 down=118*0,43906073,7314407
 span=1 user="carol" total_down=15925248 until=1799034990 slots=120 slot_s=30 down=118*0,4278567,11646681
 span=2 total_down=74369024 until=1799035200 slots=96 slot_s=900 down=95*0,74369024,24*0
 span=2 user="dave" total_down=7223296 until=1799035200 slots=96 slot_s=900 down=95*0,7223296,24*0
 span=2 user="alice" total_down=51220480 until=1799035200 slots=96 slot_s=900 down=95*0,51220480,24*0
 span=2 user="carol" total_down=15925248 until=1799035200 slots=96 slot_s=900 down=95*0,15925248,24*0
 span=3 total_down=74369024 until=1799042400 slots=120 slot_s=21600 down=119*0,74369024
 span=3 user="dave" total_down=7223296 until=1799042400 slots=120 slot_s=21600 down=119*0,7223296
 span=3 user="alice" total_down=51220480 until=1799042400 slots=120 slot_s=21600 down=119*0,51220480
 span=3 user="carol" total_down=15925248 until=1799042400 slots=120 slot_s=21600 down=119*0,15925248
23672 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
23672 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b" rate_down=594184
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c" rate_down=953379
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee" rate_down=353199
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
23858 progress name="Summer in Norway.mkv" phase=4 done=33816576 total=69206016 rate=1903218 eta=18 peers=3 rows=transfers
 took_ms=17981 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034973
23863 rates limit_down_measured=1916421 rate_down=1903218 disk_free=79952031744
23863 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:39731" client="p2ptui 0.8.0" rate_down=951578 total_down=17104896 rates_down=102*0,583496,819950,862562,920658,934373,949286,945822,941223,945953,938135,904611,930032,935943,950274,949279,952055,948661,953379 queue=46 rtt_ms=44 pieces=264 is_seed=1 use=97 own_use=97 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=595658 total_down=10715136 rates_down=102*0,354571,507343,554946,580659,588335,595034,588908,593274,590766,593499,559924,584032,590970,592610,586817,594272,595028,594184 queue=38 rtt_ms=71 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:42795" client="p2ptui 0.8.0" rate_down=353891 total_down=6406144 rates_down=102*0,195467,299077,333012,348728,351781,355139,352439,349873,354530,356126,334755,345156,366013,368139,355791,354812,355935,353199 queue=22 rtt_ms=108 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
24111 progress name="Summer in Norway.mkv" phase=4 done=34340864 total=69206016 rate=1895171 eta=18 peers=3 rows=transfers
 took_ms=17981 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799034973
24360 progress name="Summer in Norway.mkv" phase=4 done=35127296 total=69206016 rate=1916280 eta=17 peers=3 rows=transfers
 took_ms=17981 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034973
24360 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=35127296 piece_count=264 pieces_have=134 piece_length=262144 rate_down=1916280 total_down=35192832 eta=17 peers=3 seeders=3 took_ms=17981 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034973 is_main=1 spark_down=13*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218
24360 pieces group="holidays" name="Summer in Norway.mkv" senders="17563648 carol\x0a11010048 alice\x0a6553600 dave\x0a" rates_down=101*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218 pieces=264 length=262144 have=3*0,1,0,2*1,0,1,0,1,0,3*1,0,2*1,0,1,0,6*1,0,1,5*0,1,2*0,5*1,3*0,2*1,4*0,1,0,3*1,0,2*1,0,1,4*0,2*1,3*0,2*1,3*0,3*1,0,1,0,2*1,2*0,3*1,0,3*1,2*0,2*1,0,1,0,1,0,1,0,2*1,3*0,1,3*0,2*1,0,1,0,1,3*0,1,5*0,5*1,0,2*1,0,3*1,2*0,1,2*0,2*1,2*0,2*1,0,1,0,1,0,2*1,0,2*1,0,3*1,3*0,1,2*0,1,0,7*1,2*0,5*1,3*0,2*1,2*0,3*1,0,2*1,2*0,2*1,3*0,1,0,2*1,0,1,3*0,2*1,0,1,2*0,6*1,0,2*1,6*0,1,0,2*1,2*0,1,4*0,2*1,3*0,1,0,1,4*0,1,2*0,1,0 copies=264*3 source=3*0,130,0,130,129,0,129,0,128,0,129,128,129,0,128,130,0,129,0,2*130,3*128,129,0,130,5*0,129,2*0,128,129,130,129,128,3*0,128,130,4*0,130,0,2*128,129,0,2*129,0,129,4*0,128,129,3*0,130,128,3*0,2*128,130,0,128,0,129,128,2*0,3*128,0,2*128,129,2*0,128,130,0,129,0,128,0,128,0,128,129,3*0,129,3*0,128,129,0,128,0,129,3*0,130,5*0,128,129,128,130,128,0,2*129,0,129,128,130,2*0,128,2*0,2*129,2*0,2*128,0,128,0,128,0,2*128,0,128,129,0,3*128,3*0,130,2*0,129,0,128,2*129,2*128,130,128,2*0,2*129,2*128,130,3*0,2*130,2*0,3*128,0,2*129,2*0,128,130,3*0,128,0,129,128,0,130,3*0,129,128,0,128,2*0,129,128,129,128,129,128,0,128,130,6*0,128,0,2*128,2*0,128,4*0,130,129,3*0,128,0,128,4*0,130,2*0,129,0 arriving=169,152,186,196,1,191,179,154,187 letters=2*97,99,2*98,97,99,98,97 blocks_done=2,5*0,2,2*0 blocks_total=9*16 down=101*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218
24615 progress name="Summer in Norway.mkv" phase=4 done=35389440 total=69206016 rate=1905520 eta=17 peers=3 rows=transfers
 took_ms=17981 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034973
24615 rates limit_down_measured=1916421 rate_down=1905520 disk_free=79952031744
24615 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:39731" client="p2ptui 0.8.0" rate_down=960758 total_down=17825792 rates_down=102*0,583496,819950,862562,920658,934373,949286,945822,941223,945953,938135,904611,930032,935943,950274,949279,952055,948661,953379 queue=47 rtt_ms=45 pieces=264 is_seed=1 use=97 own_use=97 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=593018 total_down=11157504 rates_down=102*0,354571,507343,554946,580659,588335,595034,588908,593274,590766,593499,559924,584032,590970,592610,586817,594272,595028,594184 queue=38 rtt_ms=73 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:42795" client="p2ptui 0.8.0" rate_down=354401 total_down=6668288 rates_down=102*0,195467,299077,333012,348728,351781,355139,352439,349873,354530,356126,334755,345156,366013,368139,355791,354812,355935,353199 queue=24 rtt_ms=107 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
24624 rows rows=traffic
 total_down=76269568 until=1799034975 slots=60 slot_s=1 down=16*0,1259520,348160,11798528,18861068,10234868,19*0,1016845,1858286,1861288,1884078,1897300,1913602,1903870,1874346,1905875,1904271,1766139,1805573,1904544,1907114,1889603,1902998,1907130,1900544,764018,61*0
 user="dave" total_down=7583744 until=1799034975 slots=60 slot_s=1 down=16*0,1259520,23*0,167752,343069,350634,353878,3*360448,350634,353662,360519,330965,340779,370407,357204,343858,353723,2*360448,144900,61*0
 user="alice" total_down=51810304 until=1799034975 slots=60 slot_s=1 down=17*0,348160,11798528,18861068,10234868,19*0,316696,577281,3*589824,599638,596394,589824,599275,596520,550491,563621,599875,596394,589471,599385,596410,589824,237109,61*0
 user="carol" total_down=16875520 until=1799034975 slots=60 slot_s=1 down=40*0,532397,937936,920830,940376,947028,953516,947028,933888,952938,947232,884683,901173,934262,953516,956274,949890,2*950272,382009,61*0
 span=1 total_down=76269568 until=1799034990 slots=120 slot_s=30 down=118*0,51019941,25249627
 span=1 user="dave" total_down=7583744 until=1799034990 slots=120 slot_s=30 down=118*0,2835301,4748443
 span=1 user="alice" total_down=51810304 until=1799034990 slots=120 slot_s=30 down=118*0,43906073,7904231
 span=1 user="carol" total_down=16875520 until=1799034990 slots=120 slot_s=30 down=118*0,4278567,12596953
 span=2 total_down=76269568 until=1799035200 slots=96 slot_s=900 down=95*0,76269568,24*0
 span=2 user="dave" total_down=7583744 until=1799035200 slots=96 slot_s=900 down=95*0,7583744,24*0
 span=2 user="alice" total_down=51810304 until=1799035200 slots=96 slot_s=900 down=95*0,51810304,24*0
 span=2 user="carol" total_down=16875520 until=1799035200 slots=96 slot_s=900 down=95*0,16875520,24*0
 span=3 total_down=76269568 until=1799042400 slots=120 slot_s=21600 down=119*0,76269568
 span=3 user="dave" total_down=7583744 until=1799042400 slots=120 slot_s=21600 down=119*0,7583744
 span=3 user="alice" total_down=51810304 until=1799042400 slots=120 slot_s=21600 down=119*0,51810304
 span=3 user="carol" total_down=16875520 until=1799042400 slots=120 slot_s=21600 down=119*0,16875520
24675 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
24675 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b" rate_down=593796
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c" rate_down=952200
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee" rate_down=354401
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
24861 progress name="Summer in Norway.mkv" phase=4 done=35651584 total=69206016 rate=1890782 eta=17 peers=3 rows=transfers
 took_ms=18981 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799034974
25114 progress name="Summer in Norway.mkv" phase=4 done=36175872 total=69206016 rate=1888036 eta=17 peers=3 rows=transfers
 took_ms=18981 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034974
25114 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=36175872 piece_count=264 pieces_have=138 piece_length=262144 rate_down=1888036 total_down=36585472 eta=17 peers=3 seeders=3 took_ms=18981 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034974 is_main=1 spark_down=12*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782
25114 pieces group="holidays" name="Summer in Norway.mkv" senders="18087936 carol\x0a11272192 alice\x0a6815744 dave\x0a" rates_down=100*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782 pieces=264 length=262144 have=3*0,1,0,2*1,0,1,0,1,0,3*1,0,2*1,0,1,0,6*1,0,1,5*0,1,2*0,5*1,3*0,2*1,4*0,1,0,3*1,0,2*1,0,1,4*0,2*1,3*0,2*1,3*0,3*1,0,1,0,2*1,2*0,3*1,0,3*1,2*0,2*1,0,1,0,1,0,1,0,2*1,3*0,1,3*0,2*1,0,1,0,1,3*0,1,5*0,5*1,0,2*1,0,3*1,2*0,1,2*0,2*1,2*0,2*1,0,1,0,1,0,2*1,0,2*1,0,3*1,3*0,1,0,2*1,0,8*1,0,5*1,3*0,3*1,0,6*1,2*0,2*1,3*0,1,0,2*1,0,1,3*0,2*1,0,1,2*0,6*1,0,2*1,6*0,1,0,2*1,2*0,1,4*0,2*1,3*0,1,0,1,4*0,1,2*0,1,0 copies=264*3 source=3*0,130,0,130,129,0,129,0,128,0,129,128,129,0,128,130,0,129,0,2*130,3*128,129,0,130,5*0,129,2*0,128,129,130,129,128,3*0,128,130,4*0,130,0,2*128,129,0,2*129,0,129,4*0,128,129,3*0,130,128,3*0,2*128,130,0,128,0,129,128,2*0,3*128,0,2*128,129,2*0,128,130,0,129,0,128,0,128,0,128,129,3*0,129,3*0,128,129,0,128,0,129,3*0,130,5*0,128,129,128,130,128,0,2*129,0,129,128,130,2*0,128,2*0,2*129,2*0,2*128,0,128,0,128,0,2*128,0,128,129,0,3*128,3*0,130,0,128,129,0,128,2*129,2*128,130,128,130,0,2*129,2*128,130,3*0,2*130,128,0,3*128,3*129,2*0,128,130,3*0,128,0,129,128,0,130,3*0,129,128,0,128,2*0,129,128,129,128,129,128,0,128,130,6*0,128,0,2*128,2*0,128,4*0,130,129,3*0,128,0,128,4*0,130,2*0,129,0 arriving=187,152,186,20,1,140,73,154,210,18 letters=2*97,99,97,98,99,97,3*98 blocks_done=0,12,2,0,11,5*0 blocks_total=10*16 down=100*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782
25364 progress name="Summer in Norway.mkv" phase=4 done=36700160 total=69206016 rate=1887556 eta=17 peers=3 rows=transfers
 took_ms=18981 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034974
25364 rates limit_down_measured=1916421 rate_down=1887556 disk_free=79952031744
25364 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:39731" client="p2ptui 0.8.0" rate_down=943996 total_down=18530304 rates_down=101*0,583496,819950,862562,920658,934373,949286,945822,941223,945953,938135,904611,930032,935943,950274,949279,952055,948661,953379,952200 queue=50 rtt_ms=43 pieces=264 is_seed=1 use=97 own_use=97 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=594323 total_down=11599872 rates_down=101*0,354571,507343,554946,580659,588335,595034,588908,593274,590766,593499,559924,584032,590970,592610,586817,594272,595028,594184,593796 queue=38 rtt_ms=70 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:42795" client="p2ptui 0.8.0" rate_down=356138 total_down=6930432 rates_down=101*0,195467,299077,333012,348728,351781,355139,352439,349873,354530,356126,334755,345156,366013,368139,355791,354812,355935,353199,354401 queue=20 rtt_ms=105 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
25612 progress name="Summer in Norway.mkv" phase=4 done=36962304 total=69206016 rate=1903294 eta=16 peers=3 rows=transfers
 took_ms=18981 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799034974
25623 rows rows=traffic
 total_down=78170112 until=1799034976 slots=60 slot_s=1 down=15*0,1259520,348160,11798528,18861068,10234868,19*0,1016845,1858286,1861288,1884078,1897300,1913602,1903870,1874346,1905875,1904271,1766139,1805573,1904544,1907114,1889603,1902998,1907130,1900544,1900545,764017,61*0
 user="dave" total_down=7927808 until=1799034976 slots=60 slot_s=1 down=15*0,1259520,23*0,167752,343069,350634,353878,3*360448,350634,353662,360519,330965,340779,370407,357204,343858,353723,2*360448,350651,138313,61*0
 user="alice" total_down=52416512 until=1799034976 slots=60 slot_s=1 down=16*0,348160,11798528,18861068,10234868,19*0,316696,577281,3*589824,599638,596394,589824,599275,596520,550491,563621,599875,596394,589471,599385,596410,589824,599622,243695,61*0
 user="carol" total_down=17825792 until=1799034976 slots=60 slot_s=1 down=39*0,532397,937936,920830,940376,947028,953516,947028,933888,952938,947232,884683,901173,934262,953516,956274,949890,3*950272,382009,61*0
 span=1 total_down=78170112 until=1799034990 slots=120 slot_s=30 down=118*0,51019941,27150171
 span=1 user="dave" total_down=7927808 until=1799034990 slots=120 slot_s=30 down=118*0,2835301,5092507
 span=1 user="alice" total_down=52416512 until=1799034990 slots=120 slot_s=30 down=118*0,43906073,8510439
 span=1 user="carol" total_down=17825792 until=1799034990 slots=120 slot_s=30 down=118*0,4278567,13547225
 span=2 total_down=78170112 until=1799035200 slots=96 slot_s=900 down=95*0,78170112,24*0
 span=2 user="dave" total_down=7927808 until=1799035200 slots=96 slot_s=900 down=95*0,7927808,24*0
 span=2 user="alice" total_down=52416512 until=1799035200 slots=96 slot_s=900 down=95*0,52416512,24*0
 span=2 user="carol" total_down=17825792 until=1799035200 slots=96 slot_s=900 down=95*0,17825792,24*0
 span=3 total_down=78170112 until=1799042400 slots=120 slot_s=21600 down=119*0,78170112
 span=3 user="dave" total_down=7927808 until=1799042400 slots=120 slot_s=21600 down=119*0,7927808
 span=3 user="alice" total_down=52416512 until=1799042400 slots=120 slot_s=21600 down=119*0,52416512
 span=3 user="carol" total_down=17825792 until=1799042400 slots=120 slot_s=21600 down=119*0,17825792
25685 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
25685 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b" rate_down=593345
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c" rate_down=944659
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee" rate_down=350753
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
25868 progress name="Summer in Norway.mkv" phase=4 done=37748736 total=69206016 rate=1893710 eta=16 peers=3 rows=transfers
 took_ms=19980 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034975
25868 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=37748736 piece_count=264 pieces_have=144 piece_length=262144 rate_down=1893710 total_down=38027264 eta=16 peers=3 seeders=3 took_ms=19980 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034975 is_main=1 spark_down=11*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710
25868 pieces group="holidays" name="Summer in Norway.mkv" senders="18874368 carol\x0a11796480 alice\x0a7077888 dave\x0a" rates_down=99*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710 pieces=264 length=262144 have=0,1,0,1,0,2*1,0,1,0,1,0,3*1,0,2*1,0,8*1,0,1,5*0,1,2*0,5*1,3*0,2*1,4*0,1,0,3*1,0,2*1,0,1,4*0,2*1,3*0,2*1,3*0,3*1,0,1,0,2*1,2*0,3*1,0,3*1,2*0,2*1,0,1,0,1,0,1,0,2*1,3*0,1,3*0,2*1,0,1,0,1,3*0,1,5*0,5*1,0,2*1,0,3*1,2*0,1,2*0,2*1,2*0,2*1,0,6*1,0,2*1,0,3*1,3*0,1,0,2*1,0,8*1,0,7*1,0,3*1,0,6*1,2*0,2*1,3*0,1,0,2*1,0,1,3*0,2*1,0,1,2*0,6*1,0,2*1,6*0,1,0,2*1,2*0,1,4*0,2*1,3*0,1,0,1,4*0,1,2*0,1,0 copies=264*3 source=0,129,0,130,0,130,129,0,129,0,128,0,129,128,129,0,128,130,0,129,128,2*130,3*128,129,0,130,5*0,129,2*0,128,129,130,129,128,3*0,128,130,4*0,130,0,2*128,129,0,2*129,0,129,4*0,128,129,3*0,130,128,3*0,2*128,130,0,128,0,129,128,2*0,3*128,0,2*128,129,2*0,128,130,0,129,0,128,0,128,0,128,129,3*0,129,3*0,128,129,0,128,0,129,3*0,130,5*0,128,129,128,130,128,0,2*129,0,129,128,130,2*0,128,2*0,2*129,2*0,2*128,0,3*128,129,2*128,0,128,129,0,3*128,3*0,130,0,128,129,0,128,2*129,2*128,130,128,130,0,2*129,2*128,2*130,128,0,2*130,128,0,3*128,3*129,2*0,128,130,3*0,128,0,129,128,0,130,3*0,129,128,0,128,2*0,129,128,129,128,129,128,0,128,130,6*0,128,0,2*128,2*0,128,4*0,130,129,3*0,128,0,128,4*0,130,2*0,129,0 arriving=67,96,47,42,18,140,73,0,210 letters=2*97,99,97,98,99,97,2*98 blocks_done=5*0,2,8,0,7 blocks_total=9*16 down=99*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710
26112 progress name="Summer in Norway.mkv" phase=4 done=38010880 total=69206016 rate=1832203 eta=16 peers=3 rows=transfers
 took_ms=19980 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034975
26112 rates limit_down_measured=1916421 rate_down=1832203 disk_free=79952031744
26112 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:39731" client="p2ptui 0.8.0" rate_down=947585 total_down=19251200 rates_down=100*0,583496,819950,862562,920658,934373,949286,945822,941223,945953,938135,904611,930032,935943,950274,949279,952055,948661,953379,952200,944659 queue=51 rtt_ms=41 pieces=264 is_seed=1 use=97 own_use=97 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=550023 total_down=11993088 rates_down=100*0,354571,507343,554946,580659,588335,595034,588908,593274,590766,593499,559924,584032,590970,592610,586817,594272,595028,594184,593796,593345 queue=32 rtt_ms=71 pieces=264 is_seed=1 use=100 own_use=96 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:42795" client="p2ptui 0.8.0" rate_down=340825 total_down=7192576 rates_down=100*0,195467,299077,333012,348728,351781,355139,352439,349873,354530,356126,334755,345156,366013,368139,355791,354812,355935,353199,354401,350753 queue=22 rtt_ms=105 pieces=264 is_seed=1 use=100 own_use=99 buckets="99999999999999999999999999999999"
26362 progress name="Summer in Norway.mkv" phase=4 done=38535168 total=69206016 rate=1807656 eta=16 peers=3 rows=transfers
 took_ms=19980 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799034975
26415 rows rows=news
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" size=69206016 publisher="alice" time=1799027749 seeders=3 leechers=1 holders="alice\x0acarol\x0adave" holders_off="" piece_count=264 piece_length=262144 state=4 have=38535168 copies=3
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="1f7b0e0ad4eb05da495d26a1d0501805c6f426fe0f471dd09273fd04d2f1e996" size=22020096 publisher="alice" time=1799024149 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="f99153615e838af33b8b24bdcd2533ebb16c7e880894d5a2f3eb0949ced9c3fb" size=12016896 is_directory=1 files=200 publisher="carol" time=1799016949 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
26611 progress name="Summer in Norway.mkv" phase=4 done=38797312 total=69206016 rate=1828454 eta=16 peers=3 rows=transfers
 took_ms=19980 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799034975
26611 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=38797312 piece_count=264 pieces_have=148 piece_length=262144 rate_down=1828454 total_down=39354368 eta=16 peers=3 seeders=3 took_ms=19980 givers="carol 51%, alice 31%, dave 18%" last_holder="dave" last_held=1799034975 is_main=1 spark_down=11*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710
26611 pieces group="holidays" name="Summer in Norway.mkv" senders="19660800 carol\x0a12058624 alice\x0a7077888 dave\x0a" rates_down=99*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710 pieces=264 length=262144 have=0,1,0,1,0,2*1,0,1,0,1,0,3*1,0,2*1,0,8*1,0,1,5*0,1,2*0,5*1,3*0,2*1,4*0,1,0,3*1,0,2*1,0,1,4*0,3*1,2*0,2*1,0,1,0,3*1,0,1,0,2*1,2*0,3*1,0,3*1,2*0,4*1,0,1,0,1,0,2*1,3*0,1,3*0,2*1,0,1,0,1,3*0,1,5*0,5*1,0,2*1,0,3*1,2*0,1,2*0,2*1,2*0,2*1,0,6*1,0,2*1,0,3*1,3*0,1,0,2*1,0,8*1,0,7*1,0,3*1,0,6*1,2*0,2*1,3*0,1,0,4*1,3*0,2*1,0,1,2*0,6*1,0,2*1,6*0,1,0,2*1,2*0,1,4*0,2*1,3*0,1,0,1,4*0,1,2*0,1,0 copies=264*3 source=0,129,0,130,0,130,129,0,129,0,128,0,129,128,129,0,128,130,0,129,128,2*130,3*128,129,0,130,5*0,129,2*0,128,129,130,129,128,3*0,128,130,4*0,130,0,2*128,129,0,2*129,0,129,4*0,128,129,128,2*0,130,128,0,128,0,2*128,130,0,128,0,129,128,2*0,3*128,0,2*128,129,2*0,128,130,128,129,0,128,0,128,0,128,129,3*0,129,3*0,128,129,0,128,0,129,3*0,130,5*0,128,129,128,130,128,0,2*129,0,129,128,130,2*0,128,2*0,2*129,2*0,2*128,0,3*128,129,2*128,0,128,129,0,3*128,3*0,130,0,128,129,0,128,2*129,2*128,130,128,130,0,2*129,2*128,2*130,128,0,2*130,128,0,3*128,3*129,2*0,128,130,3*0,128,0,129,128,129,130,3*0,129,128,0,128,2*0,129,128,129,128,129,128,0,128,130,6*0,128,0,2*128,2*0,128,4*0,130,129,3*0,128,0,128,4*0,130,2*0,129,0 arriving=29,7,47,42,18,140,124,0,165,122 letters=97,98,99,97,98,99,97,98,97,99 blocks_done=2*0,2,4,13,15,4*0 blocks_total=10*16 down=99*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710
26622 rows rows=traffic
 total_down=80070656 until=1799034977 slots=60 slot_s=1 down=14*0,1259520,348160,11798528,18861068,10234868,19*0,1016845,1858286,1861288,1884078,1897300,1913602,1903870,1874346,1905875,1904271,1766139,1805573,1904544,1907114,1889603,1902998,1907130,1900544,1900545,1899779,764782,61*0
 user="dave" total_down=8288256 until=1799034977 slots=60 slot_s=1 down=14*0,1259520,23*0,167752,343069,350634,353878,3*360448,350634,353662,360519,330965,340779,370407,357204,343858,353723,2*360448,350651,353716,145045,61*0
 user="alice" total_down=53006336 until=1799034977 slots=60 slot_s=1 down=15*0,348160,11798528,18861068,10234868,19*0,316696,577281,3*589824,599638,596394,589824,599275,596520,550491,563621,599875,596394,589471,599385,596410,589824,599622,596173,237346,61*0
 user="carol" total_down=18776064 until=1799034977 slots=60 slot_s=1 down=38*0,532397,937936,920830,940376,947028,953516,947028,933888,952938,947232,884683,901173,934262,953516,956274,949890,3*950272,949890,382391,61*0
 span=1 total_down=80070656 until=1799034990 slots=120 slot_s=30 down=118*0,51019941,29050715
 span=1 user="dave" total_down=8288256 until=1799034990 slots=120 slot_s=30 down=118*0,2835301,5452955
 span=1 user="alice" total_down=53006336 until=1799034990 slots=120 slot_s=30 down=118*0,43906073,9100263
 span=1 user="carol" total_down=18776064 until=1799034990 slots=120 slot_s=30 down=118*0,4278567,14497497
 span=2 total_down=80070656 until=1799035200 slots=96 slot_s=900 down=95*0,80070656,24*0
 span=2 user="dave" total_down=8288256 until=1799035200 slots=96 slot_s=900 down=95*0,8288256,24*0
 span=2 user="alice" total_down=53006336 until=1799035200 slots=96 slot_s=900 down=95*0,53006336,24*0
 span=2 user="carol" total_down=18776064 until=1799035200 slots=96 slot_s=900 down=95*0,18776064,24*0
 span=3 total_down=80070656 until=1799042400 slots=120 slot_s=21600 down=119*0,80070656
 span=3 user="dave" total_down=8288256 until=1799042400 slots=120 slot_s=21600 down=119*0,8288256
 span=3 user="alice" total_down=53006336 until=1799042400 slots=120 slot_s=21600 down=119*0,53006336
 span=3 user="carol" total_down=18776064 until=1799042400 slots=120 slot_s=21600 down=119*0,18776064
26682 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
26682 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b" rate_down=555474
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c" rate_down=950598
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee" rate_down=344056
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
26862 progress name="Summer in Norway.mkv" phase=4 done=39583744 total=69206016 rate=1834561 eta=15 peers=3 rows=transfers
 took_ms=20981 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034976
26862 rates limit_down_measured=1916421 rate_down=1834561 disk_free=79952031744
26862 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:39731" client="p2ptui 0.8.0" rate_down=949894 total_down=19955712 rates_down=99*0,583496,819950,862562,920658,934373,949286,945822,941223,945953,938135,904611,930032,935943,950274,949279,952055,948661,953379,952200,944659,950598 queue=53 rtt_ms=46 pieces=264 is_seed=1 use=97 own_use=97 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=561468 total_down=12419072 rates_down=99*0,354571,507343,554946,580659,588335,595034,588908,593274,590766,593499,559924,584032,590970,592610,586817,594272,595028,594184,593796,593345,555474 queue=33 rtt_ms=61 pieces=264 is_seed=1 use=94 own_use=94 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:42795" client="p2ptui 0.8.0" rate_down=338800 total_down=7438336 rates_down=99*0,195467,299077,333012,348728,351781,355139,352439,349873,354530,356126,334755,345156,366013,368139,355791,354812,355935,353199,354401,350753,344056 queue=19 rtt_ms=93 pieces=264 is_seed=1 use=91 own_use=91 buckets="99999999999999999999999999999999"
27115 progress name="Summer in Norway.mkv" phase=4 done=40108032 total=69206016 rate=1862631 eta=15 peers=3 rows=transfers
 took_ms=20981 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799034976
27362 progress name="Summer in Norway.mkv" phase=4 done=40370176 total=69206016 rate=1861476 eta=15 peers=3 rows=transfers
 took_ms=20981 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034976
27362 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=40370176 piece_count=264 pieces_have=154 piece_length=262144 rate_down=1861476 total_down=40779776 eta=15 peers=3 seeders=3 took_ms=20981 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034976 is_main=1 spark_down=10*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561
27362 pieces group="holidays" name="Summer in Norway.mkv" senders="20185088 carol\x0a12582912 alice\x0a7602176 dave\x0a" rates_down=98*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561 pieces=264 length=262144 have=2*1,0,1,0,2*1,0,1,0,1,0,3*1,0,11*1,0,1,5*0,1,2*0,6*1,2*0,3*1,3*0,1,0,3*1,0,2*1,0,1,4*0,3*1,2*0,2*1,0,1,0,3*1,0,1,0,2*1,2*0,3*1,0,3*1,2*0,4*1,0,1,0,1,0,2*1,3*0,1,3*0,2*1,0,1,0,1,3*0,1,2*0,1,2*0,5*1,0,2*1,0,3*1,0,2*1,2*0,2*1,2*0,2*1,0,6*1,0,2*1,0,3*1,3*0,1,0,2*1,0,8*1,0,7*1,0,3*1,0,6*1,2*0,2*1,3*0,1,0,4*1,3*0,2*1,0,1,2*0,6*1,0,2*1,6*0,1,0,2*1,2*0,1,4*0,2*1,3*0,1,0,1,4*0,1,2*0,1,0 copies=264*3 source=2*129,0,130,0,130,129,0,129,0,128,0,129,128,129,0,128,130,2*129,128,2*130,3*128,129,0,130,5*0,129,2*0,128,129,130,129,2*128,2*0,128,2*130,3*0,130,0,2*128,129,0,2*129,0,129,4*0,128,129,128,2*0,130,128,0,128,0,2*128,130,0,128,0,129,128,2*0,3*128,0,2*128,129,2*0,128,130,128,129,0,128,0,128,0,128,129,3*0,129,3*0,128,129,0,128,0,129,3*0,130,2*0,128,2*0,128,129,128,130,128,0,2*129,0,129,128,130,0,130,128,2*0,2*129,2*0,2*128,0,3*128,129,2*128,0,128,129,0,3*128,3*0,130,0,128,129,0,128,2*129,2*128,130,128,130,0,2*129,2*128,2*130,128,0,2*130,128,0,3*128,3*129,2*0,128,130,3*0,128,0,129,128,129,130,3*0,129,128,0,128,2*0,129,128,129,128,129,128,0,128,130,6*0,128,0,2*128,2*0,128,4*0,130,129,3*0,128,0,128,4*0,130,2*0,129,0 arriving=29,7,48,246,122,69,217,165,120,123 letters=97,98,97,98,99,3*97,99,98 blocks_done=0,9,2*0,1,2*0,15,2*0 blocks_total=10*16 down=98*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561
27615 progress name="Summer in Norway.mkv" phase=4 done=40894464 total=69206016 rate=1872672 eta=15 peers=3 rows=transfers
 took_ms=20981 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034976
27615 rates limit_down_measured=1916421 rate_down=1872672 disk_free=79952031744
27615 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:39731" client="p2ptui 0.8.0" rate_down=951601 total_down=20676608 rates_down=99*0,583496,819950,862562,920658,934373,949286,945822,941223,945953,938135,904611,930032,935943,950274,949279,952055,948661,953379,952200,944659,950598 queue=54 rtt_ms=44 pieces=264 is_seed=1 use=97 own_use=97 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=589532 total_down=12877824 rates_down=99*0,354571,507343,554946,580659,588335,595034,588908,593274,590766,593499,559924,584032,590970,592610,586817,594272,595028,594184,593796,593345,555474 queue=32 rtt_ms=61 pieces=264 is_seed=1 use=99 own_use=99 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:42795" client="p2ptui 0.8.0" rate_down=348020 total_down=7700480 rates_down=99*0,195467,299077,333012,348728,351781,355139,352439,349873,354530,356126,334755,345156,366013,368139,355791,354812,355935,353199,354401,350753,344056 queue=21 rtt_ms=98 pieces=264 is_seed=1 use=91 own_use=91 buckets="99999999999999999999999999999999"
27623 rows rows=traffic
 total_down=81872896 until=1799034978 slots=60 slot_s=1 down=13*0,1259520,348160,11798528,18861068,10234868,19*0,1016845,1858286,1861288,1884078,1897300,1913602,1903870,1874346,1905875,1904271,1766139,1805573,1904544,1907114,1889603,1902998,1907130,1900544,1900545,1899779,1843247,723775,61*0
 user="dave" total_down=8615936 until=1799034978 slots=60 slot_s=1 down=13*0,1259520,23*0,167752,343069,350634,353878,3*360448,350634,353662,360519,330965,340779,370407,357204,343858,353723,2*360448,350651,353716,341130,131595,61*0
 user="alice" total_down=53530624 until=1799034978 slots=60 slot_s=1 down=14*0,348160,11798528,18861068,10234868,19*0,316696,577281,3*589824,599638,596394,589824,599275,596520,550491,563621,599875,596394,589471,599385,596410,589824,599622,596173,551081,210553,61*0
 user="carol" total_down=19726336 until=1799034978 slots=60 slot_s=1 down=37*0,532397,937936,920830,940376,947028,953516,947028,933888,952938,947232,884683,901173,934262,953516,956274,949890,3*950272,949890,951036,381627,61*0
 span=1 total_down=81872896 until=1799034990 slots=120 slot_s=30 down=118*0,51019941,30852955
 span=1 user="dave" total_down=8615936 until=1799034990 slots=120 slot_s=30 down=118*0,2835301,5780635
 span=1 user="alice" total_down=53530624 until=1799034990 slots=120 slot_s=30 down=118*0,43906073,9624551
 span=1 user="carol" total_down=19726336 until=1799034990 slots=120 slot_s=30 down=118*0,4278567,15447769
 span=2 total_down=81872896 until=1799035200 slots=96 slot_s=900 down=95*0,81872896,24*0
 span=2 user="dave" total_down=8615936 until=1799035200 slots=96 slot_s=900 down=95*0,8615936,24*0
 span=2 user="alice" total_down=53530624 until=1799035200 slots=96 slot_s=900 down=95*0,53530624,24*0
 span=2 user="carol" total_down=19726336 until=1799035200 slots=96 slot_s=900 down=95*0,19726336,24*0
 span=3 total_down=81872896 until=1799042400 slots=120 slot_s=21600 down=119*0,81872896
 span=3 user="dave" total_down=8615936 until=1799042400 slots=120 slot_s=21600 down=119*0,8615936
 span=3 user="alice" total_down=53530624 until=1799042400 slots=120 slot_s=21600 down=119*0,53530624
 span=3 user="carol" total_down=19726336 until=1799042400 slots=120 slot_s=21600 down=119*0,19726336
27673 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
27673 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b" rate_down=588352
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c" rate_down=951601
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee" rate_down=348020
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
27868 progress name="Summer in Norway.mkv" phase=4 done=41156608 total=69206016 rate=1875697 eta=15 peers=3 rows=transfers
 took_ms=21981 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799034977
28118 progress name="Summer in Norway.mkv" phase=4 done=41943040 total=69206016 rate=1881455 eta=14 peers=3 rows=transfers
 took_ms=21981 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034977
28118 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=41943040 piece_count=264 pieces_have=160 piece_length=262144 rate_down=1881455 total_down=42205184 eta=14 peers=3 seeders=3 took_ms=21981 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034977 is_main=1 spark_down=9*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697
28118 pieces group="holidays" name="Summer in Norway.mkv" senders="20971520 carol\x0a13107200 alice\x0a7864320 dave\x0a" rates_down=97*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697 pieces=264 length=262144 have=2*1,0,1,0,4*1,0,1,0,3*1,0,11*1,0,2*1,4*0,1,2*0,6*1,2*0,3*1,3*0,1,0,3*1,0,2*1,0,1,4*0,3*1,0,3*1,0,1,0,3*1,0,1,0,2*1,2*0,3*1,0,3*1,2*0,4*1,0,1,0,1,0,2*1,3*0,1,3*0,2*1,0,1,0,1,3*0,2*1,0,1,2*0,5*1,0,2*1,0,3*1,0,2*1,2*0,2*1,2*0,2*1,0,6*1,0,2*1,0,3*1,0,1,0,1,0,2*1,0,8*1,0,7*1,0,3*1,0,6*1,2*0,2*1,3*0,1,0,4*1,3*0,2*1,0,1,2*0,6*1,0,2*1,6*0,1,0,2*1,2*0,1,3*0,3*1,3*0,1,0,1,4*0,1,2*0,1,0 copies=264*3 source=2*129,0,130,0,130,3*129,0,128,0,129,128,129,0,128,130,2*129,128,2*130,3*128,129,0,130,128,4*0,129,2*0,128,129,130,129,2*128,2*0,128,2*130,3*0,130,0,2*128,129,0,2*129,0,129,4*0,128,129,128,0,128,130,128,0,128,0,2*128,130,0,128,0,129,128,2*0,3*128,0,2*128,129,2*0,128,130,128,129,0,128,0,128,0,128,129,3*0,129,3*0,128,129,0,128,0,129,3*0,2*130,0,128,2*0,128,129,128,130,128,0,2*129,0,129,128,130,0,130,128,2*0,2*129,2*0,2*128,0,3*128,129,2*128,0,128,129,0,3*128,0,128,0,130,0,128,129,0,128,2*129,2*128,130,128,130,0,2*129,2*128,2*130,128,0,2*130,128,0,3*128,3*129,2*0,128,130,3*0,128,0,129,128,129,130,3*0,129,128,0,128,2*0,129,128,129,128,129,128,0,128,130,6*0,128,0,2*128,2*0,128,3*0,129,130,129,3*0,128,0,128,4*0,130,2*0,129,0 arriving=36,244,48,31,109,199,217,123,120,74 letters=98,2*97,98,3*97,98,2*99 blocks_done=6*0,11,4,1,0 blocks_total=10*16 down=97*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697
28371 progress name="Summer in Norway.mkv" phase=4 done=42205184 total=69206016 rate=1838809 eta=14 peers=3 rows=transfers
 took_ms=21981 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034977
28371 rates limit_down_measured=1916421 rate_down=1838809 disk_free=79952031744
28371 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:39731" client="p2ptui 0.8.0" rate_down=900324 total_down=21331968 rates_down=98*0,583496,819950,862562,920658,934373,949286,945822,941223,945953,938135,904611,930032,935943,950274,949279,952055,948661,953379,952200,944659,950598,951601 queue=59 rtt_ms=38 pieces=264 is_seed=1 use=97 own_use=97 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=584047 total_down=13320192 rates_down=98*0,354571,507343,554946,580659,588335,595034,588908,593274,590766,593499,559924,584032,590970,592610,586817,594272,595028,594184,593796,593345,555474,588352 queue=32 rtt_ms=60 pieces=264 is_seed=1 use=99 own_use=99 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:42795" client="p2ptui 0.8.0" rate_down=352171 total_down=7979008 rates_down=98*0,195467,299077,333012,348728,351781,355139,352439,349873,354530,356126,334755,345156,366013,368139,355791,354812,355935,353199,354401,350753,344056,348020 queue=20 rtt_ms=94 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
28619 progress name="Summer in Norway.mkv" phase=4 done=42729472 total=69206016 rate=1809263 eta=14 peers=3 rows=transfers
 took_ms=21981 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799034977
28623 rows rows=traffic
 total_down=83773440 until=1799034979 slots=60 slot_s=1 down=12*0,1259520,348160,11798528,18861068,10234868,19*0,1016845,1858286,1861288,1884078,1897300,1913602,1903870,1874346,1905875,1904271,1766139,1805573,1904544,1907114,1889603,1902998,1907130,1900544,1900545,1899779,1843247,1860302,764017,61*0
 user="dave" total_down=8960000 until=1799034979 slots=60 slot_s=1 down=12*0,1259520,23*0,167752,343069,350634,353878,3*360448,350634,353662,360519,330965,340779,370407,357204,343858,353723,2*360448,350651,353716,341130,337346,138313,61*0
 user="alice" total_down=54136832 until=1799034979 slots=60 slot_s=1 down=13*0,348160,11798528,18861068,10234868,19*0,316696,577281,3*589824,599638,596394,589824,599275,596520,550491,563621,599875,596394,589471,599385,596410,589824,599622,596173,551081,573066,243695,61*0
 user="carol" total_down=20676608 until=1799034979 slots=60 slot_s=1 down=36*0,532397,937936,920830,940376,947028,953516,947028,933888,952938,947232,884683,901173,934262,953516,956274,949890,3*950272,949890,951036,949890,382009,61*0
 span=1 total_down=83773440 until=1799034990 slots=120 slot_s=30 down=118*0,51019941,32753499
 span=1 user="dave" total_down=8960000 until=1799034990 slots=120 slot_s=30 down=118*0,2835301,6124699
 span=1 user="alice" total_down=54136832 until=1799034990 slots=120 slot_s=30 down=118*0,43906073,10230759
 span=1 user="carol" total_down=20676608 until=1799034990 slots=120 slot_s=30 down=118*0,4278567,16398041
 span=2 total_down=83773440 until=1799035200 slots=96 slot_s=900 down=95*0,83773440,24*0
 span=2 user="dave" total_down=8960000 until=1799035200 slots=96 slot_s=900 down=95*0,8960000,24*0
 span=2 user="alice" total_down=54136832 until=1799035200 slots=96 slot_s=900 down=95*0,54136832,24*0
 span=2 user="carol" total_down=20676608 until=1799035200 slots=96 slot_s=900 down=95*0,20676608,24*0
 span=3 total_down=83773440 until=1799042400 slots=120 slot_s=21600 down=119*0,83773440
 span=3 user="dave" total_down=8960000 until=1799042400 slots=120 slot_s=21600 down=119*0,8960000
 span=3 user="alice" total_down=54136832 until=1799042400 slots=120 slot_s=21600 down=119*0,54136832
 span=3 user="carol" total_down=20676608 until=1799042400 slots=120 slot_s=21600 down=119*0,20676608
28675 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
28675 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b" rate_down=587536
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c" rate_down=856228
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee" rate_down=354361
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
28883 progress name="Summer in Norway.mkv" phase=4 done=42991616 total=69206016 rate=1813181 eta=14 peers=3 rows=transfers
 took_ms=22982 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034978
28883 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=42991616 piece_count=264 pieces_have=164 piece_length=262144 rate_down=1813181 total_down=43499520 eta=14 peers=3 seeders=3 took_ms=22982 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034978 is_main=1 spark_down=8*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181
28883 pieces group="holidays" name="Summer in Norway.mkv" senders="21495808 carol\x0a13369344 alice\x0a8126464 dave\x0a" rates_down=96*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181 pieces=264 length=262144 have=2*1,0,1,0,4*1,0,1,0,3*1,0,11*1,0,2*1,4*0,1,2*0,6*1,2*0,4*1,2*0,1,0,3*1,0,2*1,0,1,4*0,3*1,0,3*1,0,1,0,3*1,0,1,0,2*1,2*0,3*1,0,3*1,2*0,4*1,0,1,0,1,0,2*1,3*0,1,3*0,2*1,0,1,0,1,2*0,5*1,2*0,5*1,0,2*1,0,3*1,0,2*1,2*0,2*1,2*0,2*1,0,6*1,0,2*1,0,3*1,0,1,0,1,0,2*1,0,8*1,0,7*1,0,3*1,0,6*1,2*0,2*1,3*0,1,0,4*1,3*0,4*1,2*0,6*1,0,2*1,6*0,1,0,2*1,2*0,1,3*0,3*1,3*0,1,0,1,4*0,1,2*0,1,0 copies=264*3 source=2*129,0,130,0,130,3*129,0,128,0,129,128,129,0,128,130,2*129,128,2*130,3*128,129,0,130,128,4*0,129,2*0,128,129,130,129,2*128,2*0,128,2*130,128,2*0,130,0,2*128,129,0,2*129,0,129,4*0,128,129,128,0,128,130,128,0,128,0,2*128,130,0,128,0,129,128,2*0,3*128,0,2*128,129,2*0,128,130,128,129,0,128,0,128,0,128,129,3*0,129,3*0,128,129,0,128,0,129,2*0,3*130,129,128,2*0,128,129,128,130,128,0,2*129,0,129,128,130,0,130,128,2*0,2*129,2*0,2*128,0,3*128,129,2*128,0,128,129,0,3*128,0,128,0,130,0,128,129,0,128,2*129,2*128,130,128,130,0,2*129,2*128,2*130,128,0,2*130,128,0,3*128,3*129,2*0,128,130,3*0,128,0,129,128,129,130,3*0,129,3*128,2*0,129,128,129,128,129,128,0,128,130,6*0,128,0,2*128,2*0,128,3*0,129,130,129,3*0,128,0,128,4*0,130,2*0,129,0 arriving=36,244,205,31,109,199,74,204,105 letters=98,2*97,98,2*97,99,98,99 blocks_done=2*15,4*0,1,2*0 blocks_total=9*16 down=96*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181
29118 progress name="Summer in Norway.mkv" phase=4 done=43515904 total=69206016 rate=1829388 eta=13 peers=3 rows=transfers
 took_ms=22982 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034978
29118 rates limit_down_measured=1916421 rate_down=1829388 disk_free=79952031744
29118 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:39731" client="p2ptui 0.8.0" rate_down=881595 total_down=21970944 rates_down=97*0,583496,819950,862562,920658,934373,949286,945822,941223,945953,938135,904611,930032,935943,950274,949279,952055,948661,953379,952200,944659,950598,951601,856228 queue=50 rtt_ms=39 pieces=264 is_seed=1 use=90 own_use=90 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=589488 total_down=13762560 rates_down=97*0,354571,507343,554946,580659,588335,595034,588908,593274,590766,593499,559924,584032,590970,592610,586817,594272,595028,594184,593796,593345,555474,588352,587536 queue=32 rtt_ms=62 pieces=264 is_seed=1 use=99 own_use=99 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:42795" client="p2ptui 0.8.0" rate_down=355971 total_down=8241152 rates_down=97*0,195467,299077,333012,348728,351781,355139,352439,349873,354530,356126,334755,345156,366013,368139,355791,354812,355935,353199,354401,350753,344056,348020,354361 queue=20 rtt_ms=102 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
29369 progress name="Summer in Norway.mkv" phase=4 done=44040192 total=69206016 rate=1841053 eta=13 peers=3 rows=transfers
 took_ms=22982 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799034978
29619 progress name="Summer in Norway.mkv" phase=4 done=44564480 total=69206016 rate=1869664 eta=13 peers=3 rows=transfers
 took_ms=22982 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034978
29619 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=44564480 piece_count=264 pieces_have=170 piece_length=262144 rate_down=1869664 total_down=44957696 eta=13 peers=3 seeders=3 took_ms=22982 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034978 is_main=1 spark_down=8*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181
29619 pieces group="holidays" name="Summer in Norway.mkv" senders="22282240 carol\x0a13893632 alice\x0a8388608 dave\x0a" rates_down=96*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181 pieces=264 length=262144 have=2*1,0,1,0,4*1,0,1,0,3*1,0,11*1,0,2*1,0,1,2*0,1,0,7*1,2*0,4*1,2*0,1,0,3*1,0,2*1,0,1,4*0,3*1,0,3*1,0,5*1,0,1,0,2*1,2*0,3*1,0,3*1,2*0,4*1,0,1,0,1,0,2*1,3*0,2*1,2*0,2*1,0,1,0,1,2*0,5*1,2*0,5*1,0,2*1,0,3*1,0,2*1,2*0,2*1,2*0,2*1,0,6*1,0,2*1,0,3*1,0,1,0,1,0,2*1,0,8*1,0,7*1,0,3*1,0,7*1,0,2*1,3*0,1,0,4*1,3*0,4*1,2*0,6*1,0,2*1,6*0,1,0,2*1,2*0,1,0,1,0,3*1,3*0,1,0,1,4*0,1,2*0,1,0 copies=264*3 source=2*129,0,130,0,130,3*129,0,128,0,129,128,129,0,128,130,2*129,128,2*130,3*128,129,0,130,128,0,129,2*0,129,0,129,128,129,130,129,2*128,2*0,128,2*130,128,2*0,130,0,2*128,129,0,2*129,0,129,4*0,128,129,128,0,128,130,128,0,128,130,2*128,130,0,128,0,129,128,2*0,3*128,0,2*128,129,2*0,128,130,128,129,0,128,0,128,0,128,129,3*0,129,128,2*0,128,129,0,128,0,129,2*0,3*130,129,128,2*0,128,129,128,130,128,0,2*129,0,129,128,130,0,130,128,2*0,2*129,2*0,2*128,0,3*128,129,2*128,0,128,129,0,3*128,0,128,0,130,0,128,129,0,128,2*129,2*128,130,128,130,0,2*129,2*128,2*130,128,0,2*130,128,0,3*128,3*129,128,0,128,130,3*0,128,0,129,128,129,130,3*0,129,3*128,2*0,129,128,129,128,129,128,0,128,130,6*0,128,0,2*128,2*0,128,0,128,0,129,130,129,3*0,128,0,128,4*0,130,2*0,129,0 arriving=204,105,205,253,257,68,256,11,227 letters=98,99,2*97,98,2*97,98,99 blocks_done=11,2,11,6*0 blocks_total=9*16 down=96*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181
29622 rows rows=traffic
 total_down=85542912 until=1799034980 slots=60 slot_s=1 down=11*0,1259520,348160,11798528,18861068,10234868,19*0,1016845,1858286,1861288,1884078,1897300,1913602,1903870,1874346,1905875,1904271,1766139,1805573,1904544,1907114,1889603,1902998,1907130,1900544,1900545,1899779,1843247,1860302,1821106,712383,61*0
 user="dave" total_down=9320448 until=1799034980 slots=60 slot_s=1 down=11*0,1259520,23*0,167752,343069,350634,353878,3*360448,350634,353662,360519,330965,340779,370407,357204,343858,353723,2*360448,350651,353716,341130,337346,353646,145115,61*0
 user="alice" total_down=54710272 until=1799034980 slots=60 slot_s=1 down=12*0,348160,11798528,18861068,10234868,19*0,316696,577281,3*589824,599638,596394,589824,599275,596520,550491,563621,599875,596394,589471,599385,596410,589824,599622,596173,551081,573066,586270,230865,61*0
 user="carol" total_down=21512192 until=1799034980 slots=60 slot_s=1 down=35*0,532397,937936,920830,940376,947028,953516,947028,933888,952938,947232,884683,901173,934262,953516,956274,949890,3*950272,949890,951036,949890,881190,336403,61*0
 span=1 total_down=85542912 until=1799034990 slots=120 slot_s=30 down=118*0,51019941,34522971
 span=1 user="dave" total_down=9320448 until=1799034990 slots=120 slot_s=30 down=118*0,2835301,6485147
 span=1 user="alice" total_down=54710272 until=1799034990 slots=120 slot_s=30 down=118*0,43906073,10804199
 span=1 user="carol" total_down=21512192 until=1799034990 slots=120 slot_s=30 down=118*0,4278567,17233625
 span=2 total_down=85542912 until=1799035200 slots=96 slot_s=900 down=95*0,85542912,24*0
 span=2 user="dave" total_down=9320448 until=1799035200 slots=96 slot_s=900 down=95*0,9320448,24*0
 span=2 user="alice" total_down=54710272 until=1799035200 slots=96 slot_s=900 down=95*0,54710272,24*0
 span=2 user="carol" total_down=21512192 until=1799035200 slots=96 slot_s=900 down=95*0,21512192,24*0
 span=3 total_down=85542912 until=1799042400 slots=120 slot_s=21600 down=119*0,85542912
 span=3 user="dave" total_down=9320448 until=1799042400 slots=120 slot_s=21600 down=119*0,9320448
 span=3 user="alice" total_down=54710272 until=1799042400 slots=120 slot_s=21600 down=119*0,54710272
 span=3 user="carol" total_down=21512192 until=1799042400 slots=120 slot_s=21600 down=119*0,21512192
29672 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
29672 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b" rate_down=592932
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c" rate_down=908996
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee" rate_down=355897
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
29872 progress name="Summer in Norway.mkv" phase=4 done=45088768 total=69206016 rate=1876582 eta=12 peers=3 rows=transfers
 took_ms=23981 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034979
29872 rates limit_down_measured=1916421 rate_down=1876582 disk_free=79952031744
29872 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:39731" client="p2ptui 0.8.0" rate_down=918687 total_down=22708224 rates_down=96*0,583496,819950,862562,920658,934373,949286,945822,941223,945953,938135,904611,930032,935943,950274,949279,952055,948661,953379,952200,944659,950598,951601,856228,908996 queue=50 rtt_ms=40 pieces=264 is_seed=1 use=99 own_use=99 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=592094 total_down=14221312 rates_down=96*0,354571,507343,554946,580659,588335,595034,588908,593274,590766,593499,559924,584032,590970,592610,586817,594272,595028,594184,593796,593345,555474,588352,587536,592932 queue=31 rtt_ms=65 pieces=264 is_seed=1 use=99 own_use=99 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:42795" client="p2ptui 0.8.0" rate_down=355316 total_down=8503296 rates_down=96*0,195467,299077,333012,348728,351781,355139,352439,349873,354530,356126,334755,345156,366013,368139,355791,354812,355935,353199,354401,350753,344056,348020,354361,355897 queue=22 rtt_ms=105 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
30120 progress name="Summer in Norway.mkv" phase=4 done=45350912 total=69206016 rate=1886252 eta=12 peers=3 rows=transfers
 took_ms=23981 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799034979
30371 progress name="Summer in Norway.mkv" phase=4 done=46137344 total=69206016 rate=1887653 eta=12 peers=3 rows=transfers
 took_ms=23981 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034979
30371 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=46137344 piece_count=264 pieces_have=176 piece_length=262144 rate_down=1887653 total_down=46383104 eta=12 peers=3 seeders=3 took_ms=23981 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034979 is_main=1 spark_down=7*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582
30371 pieces group="holidays" name="Summer in Norway.mkv" senders="23068672 carol\x0a14417920 alice\x0a8650752 dave\x0a" rates_down=95*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582 pieces=264 length=262144 have=2*1,0,1,0,4*1,0,5*1,0,11*1,0,2*1,0,1,2*0,1,0,7*1,2*0,4*1,2*0,1,0,3*1,0,2*1,0,1,4*0,7*1,0,5*1,0,1,0,2*1,2*0,3*1,0,3*1,2*0,4*1,0,1,0,1,0,3*1,2*0,2*1,2*0,2*1,0,1,0,1,2*0,5*1,2*0,5*1,0,2*1,0,3*1,0,2*1,2*0,2*1,2*0,2*1,0,6*1,0,2*1,0,3*1,0,1,0,1,0,2*1,0,8*1,0,7*1,0,3*1,0,7*1,0,2*1,0,3*1,0,4*1,3*0,4*1,2*0,6*1,0,2*1,6*0,1,0,2*1,2*0,1,0,1,0,3*1,3*0,3*1,4*0,1,2*0,1,0 copies=264*3 source=2*129,0,130,0,130,3*129,0,128,2*129,128,129,0,128,130,2*129,128,2*130,3*128,129,0,130,128,0,129,2*0,129,0,129,128,129,130,129,2*128,2*0,128,2*130,128,2*0,130,0,2*128,129,0,2*129,0,129,4*0,128,129,3*128,130,128,0,128,130,2*128,130,0,128,0,129,128,2*0,3*128,0,2*128,129,2*0,128,130,128,129,0,128,0,128,0,128,129,130,2*0,129,128,2*0,128,129,0,128,0,129,2*0,3*130,129,128,2*0,128,129,128,130,128,0,2*129,0,129,128,130,0,130,128,2*0,2*129,2*0,2*128,0,3*128,129,2*128,0,128,129,0,3*128,0,128,0,130,0,128,129,0,128,2*129,2*128,130,128,130,0,2*129,2*128,2*130,128,0,2*130,128,0,3*128,3*129,128,0,128,130,0,129,2*128,0,129,128,129,130,3*0,129,3*128,2*0,129,128,129,128,129,128,0,128,130,6*0,128,0,2*128,2*0,128,0,128,0,129,130,129,3*0,3*128,4*0,130,2*0,129,0 arriving=235,192,110,150,257,171,256,230,227 letters=98,3*97,98,99,97,98,99 blocks_done=4*0,6,0,7,0,2 blocks_total=9*16 down=95*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582
30528 rows rows=news
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" size=69206016 publisher="alice" time=1799027749 seeders=3 leechers=1 holders="alice\x0acarol\x0adave" holders_off="" piece_count=264 piece_length=262144 state=4 have=46399488 copies=3
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="1f7b0e0ad4eb05da495d26a1d0501805c6f426fe0f471dd09273fd04d2f1e996" size=22020096 publisher="alice" time=1799024149 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="f99153615e838af33b8b24bdcd2533ebb16c7e880894d5a2f3eb0949ced9c3fb" size=12016896 is_directory=1 files=200 publisher="carol" time=1799016949 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
30622 progress name="Summer in Norway.mkv" phase=4 done=46399488 total=69206016 rate=1894118 eta=12 peers=3 rows=transfers
 took_ms=23981 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034979
30622 rates limit_down_measured=1916421 rate_down=1894118 disk_free=79936192512
30622 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:39731" client="p2ptui 0.8.0" rate_down=935997 total_down=23412736 rates_down=96*0,583496,819950,862562,920658,934373,949286,945822,941223,945953,938135,904611,930032,935943,950274,949279,952055,948661,953379,952200,944659,950598,951601,856228,908996 queue=53 rtt_ms=39 pieces=264 is_seed=1 use=99 own_use=99 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=595294 total_down=14663680 rates_down=96*0,354571,507343,554946,580659,588335,595034,588908,593274,590766,593499,559924,584032,590970,592610,586817,594272,595028,594184,593796,593345,555474,588352,587536,592932 queue=31 rtt_ms=66 pieces=264 is_seed=1 use=99 own_use=99 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:42795" client="p2ptui 0.8.0" rate_down=356782 total_down=8781824 rates_down=96*0,195467,299077,333012,348728,351781,355139,352439,349873,354530,356126,334755,345156,366013,368139,355791,354812,355935,353199,354401,350753,344056,348020,354361,355897 queue=23 rtt_ms=105 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
30622 rows rows=traffic
 total_down=87459840 until=1799034981 slots=60 slot_s=1 down=10*0,1259520,348160,11798528,18861068,10234868,19*0,1016845,1858286,1861288,1884078,1897300,1913602,1903870,1874346,1905875,1904271,1766139,1805573,1904544,1907114,1889603,1902998,1907130,1900544,1900545,1899779,1843247,1860302,1821106,1857936,771375,61*0
 user="dave" total_down=9680896 until=1799034981 slots=60 slot_s=1 down=10*0,1259520,23*0,167752,343069,350634,353878,3*360448,350634,353662,360519,330965,340779,370407,357204,343858,353723,2*360448,350651,353716,341130,337346,353646,360518,145045,61*0
 user="alice" total_down=55316480 until=1799034981 slots=60 slot_s=1 down=11*0,348160,11798528,18861068,10234868,19*0,316696,577281,3*589824,599638,596394,589824,599275,596520,550491,563621,599875,596394,589471,599385,596410,589824,599622,596173,551081,573066,586270,593134,243939,61*0
 user="carol" total_down=22462464 until=1799034981 slots=60 slot_s=1 down=34*0,532397,937936,920830,940376,947028,953516,947028,933888,952938,947232,884683,901173,934262,953516,956274,949890,3*950272,949890,951036,949890,881190,904284,382391,61*0
 span=1 total_down=87459840 until=1799034990 slots=120 slot_s=30 down=118*0,51019941,36439899
 span=1 user="dave" total_down=9680896 until=1799034990 slots=120 slot_s=30 down=118*0,2835301,6845595
 span=1 user="alice" total_down=55316480 until=1799034990 slots=120 slot_s=30 down=118*0,43906073,11410407
 span=1 user="carol" total_down=22462464 until=1799034990 slots=120 slot_s=30 down=118*0,4278567,18183897
 span=2 total_down=87459840 until=1799035200 slots=96 slot_s=900 down=95*0,87459840,24*0
 span=2 user="dave" total_down=9680896 until=1799035200 slots=96 slot_s=900 down=95*0,9680896,24*0
 span=2 user="alice" total_down=55316480 until=1799035200 slots=96 slot_s=900 down=95*0,55316480,24*0
 span=2 user="carol" total_down=22462464 until=1799035200 slots=96 slot_s=900 down=95*0,22462464,24*0
 span=3 total_down=87459840 until=1799042400 slots=120 slot_s=21600 down=119*0,87459840
 span=3 user="dave" total_down=9680896 until=1799042400 slots=120 slot_s=21600 down=119*0,9680896
 span=3 user="alice" total_down=55316480 until=1799042400 slots=120 slot_s=21600 down=119*0,55316480
 span=3 user="carol" total_down=22462464 until=1799042400 slots=120 slot_s=21600 down=119*0,22462464
30672 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
30672 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b" rate_down=595294
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c" rate_down=935997
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee" rate_down=356782
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
30882 progress name="Summer in Norway.mkv" phase=4 done=46923776 total=69206016 rate=1880114 eta=11 peers=3 rows=transfers
 took_ms=24981 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799034980
31136 progress name="Summer in Norway.mkv" phase=4 done=47710208 total=69206016 rate=1911378 eta=11 peers=3 rows=transfers
 took_ms=24981 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034980
31136 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=47710208 piece_count=264 pieces_have=182 piece_length=262144 rate_down=1911378 total_down=47841280 eta=11 peers=3 seeders=3 took_ms=24981 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034980 is_main=1 spark_down=6*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114
31136 pieces group="holidays" name="Summer in Norway.mkv" senders="23855104 carol\x0a14942208 alice\x0a8912896 dave\x0a" rates_down=94*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114 pieces=264 length=262144 have=2*1,0,1,0,4*1,0,5*1,0,11*1,0,2*1,0,1,2*0,1,0,7*1,2*0,4*1,2*0,1,0,3*1,0,2*1,0,1,4*0,7*1,0,5*1,0,1,0,2*1,2*0,3*1,0,3*1,2*0,4*1,0,1,0,1,0,3*1,2*0,3*1,0,2*1,0,1,0,1,2*0,5*1,2*0,5*1,0,2*1,0,3*1,0,2*1,2*0,2*1,2*0,2*1,0,6*1,0,2*1,0,3*1,0,1,0,1,0,2*1,0,8*1,0,7*1,0,11*1,0,2*1,0,3*1,0,4*1,3*0,4*1,2*0,9*1,5*0,2*1,0,2*1,2*0,1,0,1,0,3*1,3*0,3*1,0,2*1,0,1,2*0,1,0 copies=264*3 source=2*129,0,130,0,130,3*129,0,128,2*129,128,129,0,128,130,2*129,128,2*130,3*128,129,0,130,128,0,129,2*0,129,0,129,128,129,130,129,2*128,2*0,128,2*130,128,2*0,130,0,2*128,129,0,2*129,0,129,4*0,128,129,3*128,130,128,0,128,130,2*128,130,0,128,0,129,128,2*0,3*128,0,2*128,129,2*0,128,130,128,129,0,128,0,128,0,128,129,130,2*0,129,2*128,0,128,129,0,128,0,129,2*0,3*130,129,128,2*0,128,129,128,130,128,0,2*129,0,129,128,130,0,130,128,2*0,2*129,2*0,2*128,0,3*128,129,2*128,0,128,129,0,3*128,0,128,0,130,0,128,129,0,128,2*129,2*128,130,128,130,0,2*129,2*128,2*130,128,0,2*130,5*128,3*129,128,0,128,130,0,129,2*128,0,129,128,129,130,3*0,129,3*128,2*0,129,128,129,128,129,128,130,128,130,5*0,129,128,0,2*128,2*0,128,0,128,0,129,130,129,3*0,3*128,0,128,129,0,130,2*0,129,0 arriving=166,116,63,150,168,171,30,230 letters=2*97,99,97,98,99,97,98 blocks_done=3*0,3,0,4,0,1 blocks_total=8*16 down=94*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114
31382 progress name="Summer in Norway.mkv" phase=4 done=47972352 total=69206016 rate=1880870 eta=11 peers=3 rows=transfers
 took_ms=24981 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034980
31382 rates limit_down_measured=1916421 rate_down=1880870 disk_free=79936192512
31382 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:39731" client="p2ptui 0.8.0" rate_down=942832 total_down=24133632 rates_down=95*0,583496,819950,862562,920658,934373,949286,945822,941223,945953,938135,904611,930032,935943,950274,949279,952055,948661,953379,952200,944659,950598,951601,856228,908996,935997 queue=54 rtt_ms=39 pieces=264 is_seed=1 use=99 own_use=99 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=590126 total_down=15106048 rates_down=95*0,354571,507343,554946,580659,588335,595034,588908,593274,590766,593499,559924,584032,590970,592610,586817,594272,595028,594184,593796,593345,555474,588352,587536,592932,595294 queue=31 rtt_ms=64 pieces=264 is_seed=1 use=99 own_use=99 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:42795" client="p2ptui 0.8.0" rate_down=352395 total_down=9043968 rates_down=95*0,195467,299077,333012,348728,351781,355139,352439,349873,354530,356126,334755,345156,366013,368139,355791,354812,355935,353199,354401,350753,344056,348020,354361,355897,356782 queue=25 rtt_ms=103 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
31407 rows rows=news
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" size=69206016 publisher="alice" time=1799027749 seeders=3 leechers=1 holders="alice\x0acarol\x0adave" holders_off="" piece_count=264 piece_length=262144 state=4 have=47972352 copies=3
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="1f7b0e0ad4eb05da495d26a1d0501805c6f426fe0f471dd09273fd04d2f1e996" size=22020096 publisher="alice" time=1799024149 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="f99153615e838af33b8b24bdcd2533ebb16c7e880894d5a2f3eb0949ced9c3fb" size=12016896 is_directory=1 files=200 publisher="carol" time=1799016949 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
31622 rows rows=traffic
 total_down=89360384 until=1799034982 slots=60 slot_s=1 down=9*0,1259520,348160,11798528,18861068,10234868,19*0,1016845,1858286,1861288,1884078,1897300,1913602,1903870,1874346,1905875,1904271,1766139,1805573,1904544,1907114,1889603,1902998,1907130,1900544,1900545,1899779,1843247,1860302,1821106,1857936,1907901,764018,61*0
 user="dave" total_down=10041344 until=1799034982 slots=60 slot_s=1 down=9*0,1259520,23*0,167752,343069,350634,353878,3*360448,350634,353662,360519,330965,340779,370407,357204,343858,353723,2*360448,350651,353716,341130,337346,353646,360518,360593,144900,61*0
 user="alice" total_down=55906304 until=1799034982 slots=60 slot_s=1 down=10*0,348160,11798528,18861068,10234868,19*0,316696,577281,3*589824,599638,596394,589824,599275,596520,550491,563621,599875,596394,589471,599385,596410,589824,599622,596173,551081,573066,586270,593134,596654,237109,61*0
 user="carol" total_down=23412736 until=1799034982 slots=60 slot_s=1 down=33*0,532397,937936,920830,940376,947028,953516,947028,933888,952938,947232,884683,901173,934262,953516,956274,949890,3*950272,949890,951036,949890,881190,904284,950654,382009,61*0
 span=1 total_down=89360384 until=1799034990 slots=120 slot_s=30 down=118*0,51019941,38340443
 span=1 user="dave" total_down=10041344 until=1799034990 slots=120 slot_s=30 down=118*0,2835301,7206043
 span=1 user="alice" total_down=55906304 until=1799034990 slots=120 slot_s=30 down=118*0,43906073,12000231
 span=1 user="carol" total_down=23412736 until=1799034990 slots=120 slot_s=30 down=118*0,4278567,19134169
 span=2 total_down=89360384 until=1799035200 slots=96 slot_s=900 down=95*0,89360384,24*0
 span=2 user="dave" total_down=10041344 until=1799035200 slots=96 slot_s=900 down=95*0,10041344,24*0
 span=2 user="alice" total_down=55906304 until=1799035200 slots=96 slot_s=900 down=95*0,55906304,24*0
 span=2 user="carol" total_down=23412736 until=1799035200 slots=96 slot_s=900 down=95*0,23412736,24*0
 span=3 total_down=89360384 until=1799042400 slots=120 slot_s=21600 down=119*0,89360384
 span=3 user="dave" total_down=10041344 until=1799042400 slots=120 slot_s=21600 down=119*0,10041344
 span=3 user="alice" total_down=55906304 until=1799042400 slots=120 slot_s=21600 down=119*0,55906304
 span=3 user="carol" total_down=23412736 until=1799042400 slots=120 slot_s=21600 down=119*0,23412736
31635 progress name="Summer in Norway.mkv" phase=4 done=48496640 total=69206016 rate=1893422 eta=10 peers=3 rows=transfers
 took_ms=25981 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799034981
31672 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
31672 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b" rate_down=595495
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c" rate_down=945146
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee" rate_down=357735
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
31886 progress name="Summer in Norway.mkv" phase=4 done=48758784 total=69206016 rate=1920379 eta=10 peers=3 rows=transfers
 took_ms=25981 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034981
31886 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=48758784 piece_count=264 pieces_have=186 piece_length=262144 rate_down=1920379 total_down=49299456 eta=10 peers=3 seeders=3 took_ms=25981 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034981 is_main=1 spark_down=5*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379
31886 pieces group="holidays" name="Summer in Norway.mkv" senders="24379392 carol\x0a15204352 alice\x0a9175040 dave\x0a" rates_down=93*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379 pieces=264 length=262144 have=2*1,0,1,0,4*1,0,5*1,0,11*1,0,4*1,2*0,1,0,7*1,2*0,4*1,2*0,1,0,3*1,0,2*1,0,1,4*0,7*1,0,5*1,0,1,0,2*1,2*0,3*1,0,3*1,2*0,4*1,0,1,0,1,0,3*1,2*0,3*1,0,2*1,0,1,0,1,2*0,5*1,2*0,5*1,0,2*1,0,3*1,0,2*1,2*0,2*1,2*0,9*1,0,2*1,0,3*1,0,1,0,1,0,11*1,0,7*1,0,11*1,0,2*1,0,3*1,0,4*1,3*0,4*1,2*0,10*1,4*0,2*1,0,2*1,2*0,1,0,1,0,3*1,3*0,3*1,0,2*1,0,1,2*0,1,0 copies=264*3 source=2*129,0,130,0,130,3*129,0,128,2*129,128,129,0,128,130,2*129,128,2*130,3*128,129,0,130,2*128,129,2*0,129,0,129,128,129,130,129,2*128,2*0,128,2*130,128,2*0,130,0,2*128,129,0,2*129,0,129,4*0,128,129,3*128,130,128,0,128,130,2*128,130,0,128,0,129,128,2*0,3*128,0,2*128,129,2*0,128,130,128,129,0,128,0,128,0,128,129,130,2*0,129,2*128,0,128,129,0,128,0,129,2*0,3*130,129,128,2*0,128,129,128,130,128,0,2*129,0,129,128,130,0,130,128,2*0,2*129,2*0,6*128,129,2*128,0,128,129,0,3*128,0,128,0,130,0,128,129,130,128,2*129,2*128,130,128,130,0,2*129,2*128,2*130,128,0,2*130,5*128,3*129,128,0,128,130,0,129,2*128,0,129,128,129,130,3*0,129,3*128,2*0,129,128,129,128,129,128,130,128,130,129,4*0,129,128,0,2*128,2*0,128,0,128,0,129,130,129,3*0,3*128,0,128,129,0,130,2*0,129,0 arriving=166,116,63,243,168,245,114,43,125,214,111 letters=2*97,2*99,98,97,98,97,98,97,98 blocks_done=16,0,3,0,14,6*0 blocks_total=11*16 down=93*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379
32134 progress name="Summer in Norway.mkv" phase=4 done=49283072 total=69206016 rate=1896416 eta=10 peers=3 rows=transfers
 took_ms=25981 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034981
32134 rates limit_down_measured=1920379 rate_down=1896416 disk_free=79936192512
32134 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:39731" client="p2ptui 0.8.0" rate_down=948025 total_down=24854528 rates_down=94*0,583496,819950,862562,920658,934373,949286,945822,941223,945953,938135,904611,930032,935943,950274,949279,952055,948661,953379,952200,944659,950598,951601,856228,908996,935997,945146 queue=55 rtt_ms=39 pieces=264 is_seed=1 use=99 own_use=99 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=595219 total_down=15564800 rates_down=94*0,354571,507343,554946,580659,588335,595034,588908,593274,590766,593499,559924,584032,590970,592610,586817,594272,595028,594184,593796,593345,555474,588352,587536,592932,595294,595495 queue=39 rtt_ms=64 pieces=264 is_seed=1 use=99 own_use=99 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:42795" client="p2ptui 0.8.0" rate_down=356930 total_down=9322496 rates_down=94*0,195467,299077,333012,348728,351781,355139,352439,349873,354530,356126,334755,345156,366013,368139,355791,354812,355935,353199,354401,350753,344056,348020,354361,355897,356782,357735 queue=20 rtt_ms=104 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
32388 progress name="Summer in Norway.mkv" phase=4 done=49545216 total=69206016 rate=1890039 eta=10 peers=3 rows=transfers
 took_ms=25981 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034981
32622 rows rows=traffic
 total_down=91260928 until=1799034983 slots=60 slot_s=1 down=8*0,1259520,348160,11798528,18861068,10234868,19*0,1016845,1858286,1861288,1884078,1897300,1913602,1903870,1874346,1905875,1904271,1766139,1805573,1904544,1907114,1889603,1902998,1907130,1900544,1900545,1899779,1843247,1860302,1821106,1857936,1907901,1900544,764018,61*0
 user="dave" total_down=10401792 until=1799034983 slots=60 slot_s=1 down=8*0,1259520,23*0,167752,343069,350634,353878,3*360448,350634,353662,360519,330965,340779,370407,357204,343858,353723,2*360448,350651,353716,341130,337346,353646,360518,360593,360448,144900,61*0
 user="alice" total_down=56496128 until=1799034983 slots=60 slot_s=1 down=9*0,348160,11798528,18861068,10234868,19*0,316696,577281,3*589824,599638,596394,589824,599275,596520,550491,563621,599875,596394,589471,599385,596410,589824,599622,596173,551081,573066,586270,593134,596654,589824,237109,61*0
 user="carol" total_down=24363008 until=1799034983 slots=60 slot_s=1 down=32*0,532397,937936,920830,940376,947028,953516,947028,933888,952938,947232,884683,901173,934262,953516,956274,949890,3*950272,949890,951036,949890,881190,904284,950654,950272,382009,61*0
 span=1 total_down=91260928 until=1799034990 slots=120 slot_s=30 down=118*0,51019941,40240987
 span=1 user="dave" total_down=10401792 until=1799034990 slots=120 slot_s=30 down=118*0,2835301,7566491
 span=1 user="alice" total_down=56496128 until=1799034990 slots=120 slot_s=30 down=118*0,43906073,12590055
 span=1 user="carol" total_down=24363008 until=1799034990 slots=120 slot_s=30 down=118*0,4278567,20084441
 span=2 total_down=91260928 until=1799035200 slots=96 slot_s=900 down=95*0,91260928,24*0
 span=2 user="dave" total_down=10401792 until=1799035200 slots=96 slot_s=900 down=95*0,10401792,24*0
 span=2 user="alice" total_down=56496128 until=1799035200 slots=96 slot_s=900 down=95*0,56496128,24*0
 span=2 user="carol" total_down=24363008 until=1799035200 slots=96 slot_s=900 down=95*0,24363008,24*0
 span=3 total_down=91260928 until=1799042400 slots=120 slot_s=21600 down=119*0,91260928
 span=3 user="dave" total_down=10401792 until=1799042400 slots=120 slot_s=21600 down=119*0,10401792
 span=3 user="alice" total_down=56496128 until=1799042400 slots=120 slot_s=21600 down=119*0,56496128
 span=3 user="carol" total_down=24363008 until=1799042400 slots=120 slot_s=21600 down=119*0,24363008
32637 progress name="Summer in Norway.mkv" phase=4 done=50331648 total=69206016 rate=1890693 eta=9 peers=3 rows=transfers
 took_ms=26981 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034982
32637 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=50331648 piece_count=264 pieces_have=192 piece_length=262144 rate_down=1890693 total_down=50692096 eta=9 peers=3 seeders=3 took_ms=26981 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034982 is_main=1 spark_down=5*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379
32637 pieces group="holidays" name="Summer in Norway.mkv" senders="25165824 carol\x0a15728640 alice\x0a9437184 dave\x0a" rates_down=93*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379 pieces=264 length=262144 have=2*1,0,1,0,4*1,0,5*1,0,11*1,0,4*1,2*0,1,0,7*1,2*0,4*1,2*0,1,0,3*1,0,2*1,0,1,2*0,1,0,7*1,0,5*1,0,1,0,2*1,2*0,3*1,0,3*1,2*0,4*1,0,1,0,1,0,3*1,2*0,3*1,0,2*1,0,3*1,2*0,6*1,0,5*1,0,2*1,0,3*1,0,2*1,2*0,2*1,2*0,9*1,0,2*1,0,3*1,0,15*1,0,7*1,0,11*1,0,2*1,0,3*1,0,4*1,3*0,4*1,2*0,10*1,4*0,2*1,0,2*1,2*0,1,0,5*1,3*0,3*1,0,2*1,0,1,2*0,1,0 copies=264*3 source=2*129,0,130,0,130,3*129,0,128,2*129,128,129,0,128,130,2*129,128,2*130,3*128,129,0,130,2*128,129,2*0,129,0,129,128,129,130,129,2*128,2*0,128,2*130,128,2*0,130,0,2*128,129,0,2*129,0,129,2*0,130,0,128,129,3*128,130,128,0,128,130,2*128,130,0,128,0,129,128,2*0,3*128,0,2*128,129,2*0,128,130,128,129,0,128,0,128,0,128,129,130,2*0,129,2*128,0,128,129,0,2*128,129,2*0,3*130,129,128,129,0,128,129,128,130,128,0,2*129,0,129,128,130,0,130,128,2*0,2*129,2*0,6*128,129,2*128,0,128,129,0,3*128,0,2*128,130,129,128,129,130,128,2*129,2*128,130,128,130,0,2*129,2*128,2*130,128,0,2*130,5*128,3*129,128,0,128,130,0,129,2*128,0,129,128,129,130,3*0,129,3*128,2*0,129,128,129,128,129,128,130,128,130,129,4*0,129,128,0,2*128,2*0,128,0,2*128,129,130,129,3*0,3*128,0,128,129,0,130,2*0,129,0 arriving=111,263,241,243,214,52,114,43,92,106 letters=98,2*97,99,97,99,98,97,98,97 blocks_done=3*0,4,2*0,8,10,2*0 blocks_total=10*16 down=93*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379
32672 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
32672 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b" rate_down=595382
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c" rate_down=950362
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee" rate_down=357886
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
32892 progress name="Summer in Norway.mkv" phase=4 done=50855936 total=69206016 rate=1886928 eta=9 peers=3 rows=transfers
 took_ms=26981 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034982
32892 rates limit_down_measured=1920379 rate_down=1886928 disk_free=79936192512
32892 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:39731" client="p2ptui 0.8.0" rate_down=947597 total_down=25575424 rates_down=93*0,583496,819950,862562,920658,934373,949286,945822,941223,945953,938135,904611,930032,935943,950274,949279,952055,948661,953379,952200,944659,950598,951601,856228,908996,935997,945146,950362 queue=56 rtt_ms=40 pieces=264 is_seed=1 use=99 own_use=99 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=595380 total_down=16007168 rates_down=93*0,354571,507343,554946,580659,588335,595034,588908,593274,590766,593499,559924,584032,590970,592610,586817,594272,595028,594184,593796,593345,555474,588352,587536,592932,595294,595495,595382 queue=39 rtt_ms=64 pieces=264 is_seed=1 use=99 own_use=99 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:42795" client="p2ptui 0.8.0" rate_down=357052 total_down=9584640 rates_down=93*0,195467,299077,333012,348728,351781,355139,352439,349873,354530,356126,334755,345156,366013,368139,355791,354812,355935,353199,354401,350753,344056,348020,354361,355897,356782,357735,357886 queue=23 rtt_ms=102 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
33137 progress name="Summer in Norway.mkv" phase=4 done=51118080 total=69206016 rate=1888397 eta=9 peers=3 rows=transfers
 took_ms=26981 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799034982
33396 progress name="Summer in Norway.mkv" phase=4 done=51904512 total=69206016 rate=1894306 eta=9 peers=3 rows=transfers
 took_ms=26981 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034982
33396 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=51904512 piece_count=264 pieces_have=198 piece_length=262144 rate_down=1894306 total_down=52117504 eta=9 peers=3 seeders=3 took_ms=26981 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034982 is_main=1 spark_down=4*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928
33396 pieces group="holidays" name="Summer in Norway.mkv" senders="25952256 carol\x0a16252928 alice\x0a9699328 dave\x0a" rates_down=92*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928 pieces=264 length=262144 have=2*1,0,1,0,4*1,0,5*1,0,11*1,0,4*1,2*0,1,0,8*1,0,4*1,2*0,1,0,3*1,0,2*1,0,1,2*0,1,0,7*1,0,5*1,0,1,0,2*1,2*0,3*1,0,3*1,2*0,4*1,0,1,0,1,0,3*1,2*0,10*1,2*0,6*1,0,5*1,0,2*1,0,3*1,0,2*1,2*0,2*1,2*0,9*1,0,2*1,0,3*1,0,15*1,0,7*1,0,11*1,0,2*1,0,3*1,0,4*1,2*0,5*1,2*0,10*1,4*0,2*1,0,2*1,2*0,7*1,3*0,3*1,0,2*1,0,1,2*0,2*1 copies=264*3 source=2*129,0,130,0,130,3*129,0,128,2*129,128,129,0,128,130,2*129,128,2*130,3*128,129,0,130,2*128,129,2*0,129,0,129,128,129,130,129,3*128,0,128,2*130,128,2*0,130,0,2*128,129,0,2*129,0,129,2*0,130,0,128,129,3*128,130,128,0,128,130,2*128,130,0,128,0,129,128,2*0,3*128,0,2*128,129,2*0,128,130,128,129,0,128,0,128,0,128,129,130,2*0,129,2*128,129,128,2*129,2*128,129,2*0,3*130,129,128,129,0,128,129,128,130,128,0,2*129,0,129,128,130,0,130,128,2*0,2*129,2*0,6*128,129,2*128,0,128,129,0,3*128,0,2*128,130,129,128,129,130,128,2*129,2*128,130,128,130,0,2*129,2*128,2*130,128,0,2*130,5*128,3*129,128,0,128,130,0,129,2*128,0,129,128,129,130,2*0,128,129,3*128,2*0,129,128,129,128,129,128,130,128,130,129,4*0,129,128,0,2*128,2*0,128,130,2*128,129,130,129,3*0,3*128,0,128,129,0,130,2*0,129,128 arriving=126,164,241,220,4,52,261,106,92 letters=99,2*97,2*98,99,2*97,98 blocks_done=2*0,6,2*0,4,2*0,3 blocks_total=9*16 down=92*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928
33623 rows rows=traffic
 total_down=93177856 until=1799034984 slots=60 slot_s=1 down=7*0,1259520,348160,11798528,18861068,10234868,19*0,1016845,1858286,1861288,1884078,1897300,1913602,1903870,1874346,1905875,1904271,1766139,1805573,1904544,1907114,1889603,1902998,1907130,1900544,1900545,1899779,1843247,1860302,1821106,1857936,1907901,1900544,1910343,770603,61*0
 user="dave" total_down=10745856 until=1799034984 slots=60 slot_s=1 down=7*0,1259520,23*0,167752,343069,350634,353878,3*360448,350634,353662,360519,330965,340779,370407,357204,343858,353723,2*360448,350651,353716,341130,337346,353646,360518,360593,360448,350651,138313,61*0
 user="alice" total_down=57102336 until=1799034984 slots=60 slot_s=1 down=8*0,348160,11798528,18861068,10234868,19*0,316696,577281,3*589824,599638,596394,589824,599275,596520,550491,563621,599875,596394,589471,599385,596410,589824,599622,596173,551081,573066,586270,593134,596654,589824,599622,243695,61*0
 user="carol" total_down=25329664 until=1799034984 slots=60 slot_s=1 down=31*0,532397,937936,920830,940376,947028,953516,947028,933888,952938,947232,884683,901173,934262,953516,956274,949890,3*950272,949890,951036,949890,881190,904284,950654,950272,960070,388595,61*0
 span=1 total_down=93177856 until=1799034990 slots=120 slot_s=30 down=118*0,51019941,42157915
 span=1 user="dave" total_down=10745856 until=1799034990 slots=120 slot_s=30 down=118*0,2835301,7910555
 span=1 user="alice" total_down=57102336 until=1799034990 slots=120 slot_s=30 down=118*0,43906073,13196263
 span=1 user="carol" total_down=25329664 until=1799034990 slots=120 slot_s=30 down=118*0,4278567,21051097
 span=2 total_down=93177856 until=1799035200 slots=96 slot_s=900 down=95*0,93177856,24*0
 span=2 user="dave" total_down=10745856 until=1799035200 slots=96 slot_s=900 down=95*0,10745856,24*0
 span=2 user="alice" total_down=57102336 until=1799035200 slots=96 slot_s=900 down=95*0,57102336,24*0
 span=2 user="carol" total_down=25329664 until=1799035200 slots=96 slot_s=900 down=95*0,25329664,24*0
 span=3 total_down=93177856 until=1799042400 slots=120 slot_s=21600 down=119*0,93177856
 span=3 user="dave" total_down=10745856 until=1799042400 slots=120 slot_s=21600 down=119*0,10745856
 span=3 user="alice" total_down=57102336 until=1799042400 slots=120 slot_s=21600 down=119*0,57102336
 span=3 user="carol" total_down=25329664 until=1799042400 slots=120 slot_s=21600 down=119*0,25329664
33637 progress name="Summer in Norway.mkv" phase=4 done=52166656 total=69206016 rate=1879462 eta=8 peers=3 rows=transfers
 took_ms=27982 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034983
33637 rates limit_down_measured=1920379 rate_down=1879462 disk_free=79936192512
33637 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:39731" client="p2ptui 0.8.0" rate_down=949866 total_down=26279936 rates_down=92*0,583496,819950,862562,920658,934373,949286,945822,941223,945953,938135,904611,930032,935943,950274,949279,952055,948661,953379,952200,944659,950598,951601,856228,908996,935997,945146,950362,949866 queue=58 rtt_ms=42 pieces=264 is_seed=1 use=99 own_use=99 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=589313 total_down=16449536 rates_down=92*0,354571,507343,554946,580659,588335,595034,588908,593274,590766,593499,559924,584032,590970,592610,586817,594272,595028,594184,593796,593345,555474,588352,587536,592932,595294,595495,595382,589313 queue=39 rtt_ms=63 pieces=264 is_seed=1 use=99 own_use=99 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:42795" client="p2ptui 0.8.0" rate_down=356404 total_down=9846784 rates_down=92*0,195467,299077,333012,348728,351781,355139,352439,349873,354530,356126,334755,345156,366013,368139,355791,354812,355935,353199,354401,350753,344056,348020,354361,355897,356782,357735,357886,356404 queue=19 rtt_ms=105 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
33673 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
33673 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b" rate_down=589313
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c" rate_down=949866
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee" rate_down=356404
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
33890 progress name="Summer in Norway.mkv" phase=4 done=52953088 total=69206016 rate=1908569 eta=8 peers=3 rows=transfers
 took_ms=27982 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034983
34137 progress name="Summer in Norway.mkv" phase=4 done=53215232 total=69206016 rate=1912824 eta=8 peers=3 rows=transfers
 took_ms=27982 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034983
34137 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=53215232 piece_count=264 pieces_have=203 piece_length=262144 rate_down=1912824 total_down=53575680 eta=8 peers=3 seeders=3 took_ms=27982 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034983 is_main=1 spark_down=3*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569
34137 pieces group="holidays" name="Summer in Norway.mkv" senders="26738688 carol\x0a16515072 alice\x0a9961472 dave\x0a" rates_down=91*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569 pieces=264 length=262144 have=2*1,0,1,0,4*1,0,5*1,0,11*1,0,4*1,2*0,1,0,8*1,0,4*1,2*0,5*1,0,2*1,0,1,2*0,1,0,7*1,0,5*1,0,1,0,2*1,2*0,3*1,0,4*1,0,4*1,0,1,0,1,0,4*1,0,10*1,2*0,6*1,0,5*1,0,2*1,0,3*1,0,2*1,2*0,2*1,2*0,9*1,0,2*1,0,3*1,0,15*1,0,7*1,0,11*1,0,2*1,0,3*1,0,4*1,2*0,5*1,2*0,10*1,4*0,2*1,0,2*1,0,8*1,3*0,3*1,0,2*1,0,1,0,3*1 copies=264*3 source=2*129,0,130,0,130,3*129,0,128,2*129,128,129,0,128,130,2*129,128,2*130,3*128,129,0,130,2*128,129,2*0,129,0,129,128,129,130,129,3*128,0,128,2*130,128,2*0,2*130,2*128,129,0,2*129,0,129,2*0,130,0,128,129,3*128,130,128,0,128,130,2*128,130,0,128,0,129,128,2*0,3*128,0,2*128,2*129,0,128,130,128,129,0,128,0,128,0,128,129,130,128,0,129,2*128,129,128,2*129,2*128,129,2*0,3*130,129,128,129,0,128,129,128,130,128,0,2*129,0,129,128,130,0,130,128,2*0,2*129,2*0,6*128,129,2*128,0,128,129,0,3*128,0,2*128,130,129,128,129,130,128,2*129,2*128,130,128,130,0,2*129,2*128,2*130,128,0,2*130,5*128,3*129,128,0,128,130,0,129,2*128,0,129,128,129,130,2*0,128,129,3*128,2*0,129,128,129,128,129,128,130,128,130,129,4*0,129,128,0,2*128,0,2*128,130,2*128,129,130,129,3*0,3*128,0,128,129,0,130,0,128,129,128 arriving=126,164,260,220,4,64,212,157,146,255 letters=99,97,99,3*98,3*97,98 blocks_done=4,2,0,1,15,5*0 blocks_total=10*16 down=91*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569
34388 progress name="Summer in Norway.mkv" phase=4 done=53739520 total=69206016 rate=1901459 eta=8 peers=3 rows=transfers
 took_ms=27982 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034983
34388 rates limit_down_measured=1920379 rate_down=1901459 disk_free=79936192512
34388 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:39731" client="p2ptui 0.8.0" rate_down=956620 total_down=27000832 rates_down=92*0,583496,819950,862562,920658,934373,949286,945822,941223,945953,938135,904611,930032,935943,950274,949279,952055,948661,953379,952200,944659,950598,951601,856228,908996,935997,945146,950362,949866 queue=59 rtt_ms=43 pieces=264 is_seed=1 use=99 own_use=99 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=592425 total_down=16908288 rates_down=92*0,354571,507343,554946,580659,588335,595034,588908,593274,590766,593499,559924,584032,590970,592610,586817,594272,595028,594184,593796,593345,555474,588352,587536,592932,595294,595495,595382,589313 queue=38 rtt_ms=63 pieces=264 is_seed=1 use=99 own_use=99 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:42795" client="p2ptui 0.8.0" rate_down=358621 total_down=10125312 rates_down=92*0,195467,299077,333012,348728,351781,355139,352439,349873,354530,356126,334755,345156,366013,368139,355791,354812,355935,353199,354401,350753,344056,348020,354361,355897,356782,357735,357886,356404 queue=21 rtt_ms=103 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
34623 rows rows=traffic
 total_down=95078400 until=1799034985 slots=60 slot_s=1 down=6*0,1259520,348160,11798528,18861068,10234868,19*0,1016845,1858286,1861288,1884078,1897300,1913602,1903870,1874346,1905875,1904271,1766139,1805573,1904544,1907114,1889603,1902998,1907130,1900544,1900545,1899779,1843247,1860302,1821106,1857936,1907901,1900544,1910343,1905994,765153,61*0
 user="dave" total_down=11106304 until=1799034985 slots=60 slot_s=1 down=6*0,1259520,23*0,167752,343069,350634,353878,3*360448,350634,353662,360519,330965,340779,370407,357204,343858,353723,2*360448,350651,353716,341130,337346,353646,360518,360593,360448,350651,353646,145115,61*0
 user="alice" total_down=57692160 until=1799034985 slots=60 slot_s=1 down=7*0,348160,11798528,18861068,10234868,19*0,316696,577281,3*589824,599638,596394,589824,599275,596520,550491,563621,599875,596394,589471,599385,596410,589824,599622,596173,551081,573066,586270,593134,596654,589824,599622,596058,237461,61*0
 user="carol" total_down=26279936 until=1799034985 slots=60 slot_s=1 down=30*0,532397,937936,920830,940376,947028,953516,947028,933888,952938,947232,884683,901173,934262,953516,956274,949890,3*950272,949890,951036,949890,881190,904284,950654,950272,960070,956290,382577,61*0
 span=1 total_down=95078400 until=1799034990 slots=120 slot_s=30 down=118*0,51019941,44058459
 span=1 user="dave" total_down=11106304 until=1799034990 slots=120 slot_s=30 down=118*0,2835301,8271003
 span=1 user="alice" total_down=57692160 until=1799034990 slots=120 slot_s=30 down=118*0,43906073,13786087
 span=1 user="carol" total_down=26279936 until=1799034990 slots=120 slot_s=30 down=118*0,4278567,22001369
 span=2 total_down=95078400 until=1799035200 slots=96 slot_s=900 down=95*0,95078400,24*0
 span=2 user="dave" total_down=11106304 until=1799035200 slots=96 slot_s=900 down=95*0,11106304,24*0
 span=2 user="alice" total_down=57692160 until=1799035200 slots=96 slot_s=900 down=95*0,57692160,24*0
 span=2 user="carol" total_down=26279936 until=1799035200 slots=96 slot_s=900 down=95*0,26279936,24*0
 span=3 total_down=95078400 until=1799042400 slots=120 slot_s=21600 down=119*0,95078400
 span=3 user="dave" total_down=11106304 until=1799042400 slots=120 slot_s=21600 down=119*0,11106304
 span=3 user="alice" total_down=57692160 until=1799042400 slots=120 slot_s=21600 down=119*0,57692160
 span=3 user="carol" total_down=26279936 until=1799042400 slots=120 slot_s=21600 down=119*0,26279936
34637 progress name="Summer in Norway.mkv" phase=4 done=54263808 total=69206016 rate=1900037 eta=7 peers=3 rows=transfers
 took_ms=28982 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034984
34673 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
34673 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b" rate_down=594048
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c" rate_down=943466
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee" rate_down=372198
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
34887 progress name="Summer in Norway.mkv" phase=4 done=54525952 total=69206016 rate=1901254 eta=7 peers=3 rows=transfers
 took_ms=28982 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034984
34887 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=54525952 piece_count=264 pieces_have=208 piece_length=262144 rate_down=1901254 total_down=54984704 eta=7 peers=3 seeders=3 took_ms=28982 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034984 is_main=1 spark_down=2*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254
34887 pieces group="holidays" name="Summer in Norway.mkv" senders="27262976 carol\x0a17039360 alice\x0a10223616 dave\x0a" rates_down=90*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254 pieces=264 length=262144 have=2*1,0,6*1,0,5*1,0,11*1,0,4*1,2*0,1,0,8*1,0,4*1,2*0,5*1,0,2*1,0,1,2*0,1,0,7*1,0,5*1,0,1,0,2*1,2*0,3*1,0,4*1,0,4*1,0,1,0,1,0,4*1,0,10*1,2*0,12*1,0,2*1,0,3*1,0,2*1,2*0,3*1,0,9*1,0,2*1,0,19*1,0,7*1,0,11*1,0,2*1,0,3*1,0,4*1,2*0,5*1,0,11*1,4*0,2*1,0,2*1,0,8*1,3*0,3*1,0,2*1,0,1,0,3*1 copies=264*3 source=2*129,0,130,129,130,3*129,0,128,2*129,128,129,0,128,130,2*129,128,2*130,3*128,129,0,130,2*128,129,2*0,129,0,129,128,129,130,129,3*128,0,128,2*130,128,2*0,2*130,2*128,129,0,2*129,0,129,2*0,130,0,128,129,3*128,130,128,0,128,130,2*128,130,0,128,0,129,128,2*0,3*128,0,2*128,2*129,0,128,130,128,129,0,128,0,128,0,128,129,130,128,0,129,2*128,129,128,2*129,2*128,129,2*0,3*130,129,128,129,130,128,129,128,130,128,0,2*129,0,129,128,130,0,130,128,2*0,2*129,128,0,6*128,129,2*128,0,128,129,0,6*128,130,129,128,129,130,128,2*129,2*128,130,128,130,0,2*129,2*128,2*130,128,0,2*130,5*128,3*129,128,0,128,130,0,129,2*128,0,129,128,129,130,2*0,128,129,3*128,0,2*129,128,129,128,129,128,130,128,130,129,4*0,129,128,0,2*128,0,2*128,130,2*128,129,130,129,3*0,3*128,0,128,129,0,130,0,128,129,128 arriving=251,213,260,231,255,64,212,157,9,56 letters=99,97,99,97,2*98,2*97,98,97 blocks_done=2*0,5,2*0,10,0,13,2*0 blocks_total=10*16 down=90*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254
35137 progress name="Summer in Norway.mkv" phase=4 done=55050240 total=69206016 rate=1894819 eta=7 peers=3 rows=transfers
 took_ms=28982 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034984
35137 rates limit_down_measured=1920379 rate_down=1894819 disk_free=79936192512
35137 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:39731" client="p2ptui 0.8.0" rate_down=947019 total_down=27721728 rates_down=91*0,583496,819950,862562,920658,934373,949286,945822,941223,945953,938135,904611,930032,935943,950274,949279,952055,948661,953379,952200,944659,950598,951601,856228,908996,935997,945146,950362,949866,943466 queue=60 rtt_ms=43 pieces=264 is_seed=1 use=99 own_use=99 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=595523 total_down=17350656 rates_down=91*0,354571,507343,554946,580659,588335,595034,588908,593274,590766,593499,559924,584032,590970,592610,586817,594272,595028,594184,593796,593345,555474,588352,587536,592932,595294,595495,595382,589313,594048 queue=38 rtt_ms=67 pieces=264 is_seed=1 use=99 own_use=99 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:42795" client="p2ptui 0.8.0" rate_down=351312 total_down=10387456 rates_down=91*0,195467,299077,333012,348728,351781,355139,352439,349873,354530,356126,334755,345156,366013,368139,355791,354812,355935,353199,354401,350753,344056,348020,354361,355897,356782,357735,357886,356404,372198 queue=24 rtt_ms=100 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
35387 progress name="Summer in Norway.mkv" phase=4 done=55574528 total=69206016 rate=1898072 eta=7 peers=3 rows=transfers
 took_ms=28982 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034984
35628 rows rows=traffic
 total_down=96978944 until=1799034986 slots=60 slot_s=1 down=5*0,1259520,348160,11798528,18861068,10234868,19*0,1016845,1858286,1861288,1884078,1897300,1913602,1903870,1874346,1905875,1904271,1766139,1805573,1904544,1907114,1889603,1902998,1907130,1900544,1900545,1899779,1843247,1860302,1821106,1857936,1907901,1900544,1910343,1905994,1899779,765918,61*0
 user="dave" total_down=11483136 until=1799034986 slots=60 slot_s=1 down=5*0,1259520,23*0,167752,343069,350634,353878,3*360448,350634,353662,360519,330965,340779,370407,357204,343858,353723,2*360448,350651,353716,341130,337346,353646,360518,360593,360448,350651,353646,370084,151863,61*0
 user="alice" total_down=58281984 until=1799034986 slots=60 slot_s=1 down=6*0,348160,11798528,18861068,10234868,19*0,316696,577281,3*589824,599638,596394,589824,599275,596520,550491,563621,599875,596394,589471,599385,596410,589824,599622,596173,551081,573066,586270,593134,596654,589824,599622,596058,589586,237699,61*0
 user="carol" total_down=27213824 until=1799034986 slots=60 slot_s=1 down=29*0,532397,937936,920830,940376,947028,953516,947028,933888,952938,947232,884683,901173,934262,953516,956274,949890,3*950272,949890,951036,949890,881190,904284,950654,950272,960070,956290,940109,376356,61*0
 span=1 total_down=96978944 until=1799034990 slots=120 slot_s=30 down=118*0,51019941,45959003
 span=1 user="dave" total_down=11483136 until=1799034990 slots=120 slot_s=30 down=118*0,2835301,8647835
 span=1 user="alice" total_down=58281984 until=1799034990 slots=120 slot_s=30 down=118*0,43906073,14375911
 span=1 user="carol" total_down=27213824 until=1799034990 slots=120 slot_s=30 down=118*0,4278567,22935257
 span=2 total_down=96978944 until=1799035200 slots=96 slot_s=900 down=95*0,96978944,24*0
 span=2 user="dave" total_down=11483136 until=1799035200 slots=96 slot_s=900 down=95*0,11483136,24*0
 span=2 user="alice" total_down=58281984 until=1799035200 slots=96 slot_s=900 down=95*0,58281984,24*0
 span=2 user="carol" total_down=27213824 until=1799035200 slots=96 slot_s=900 down=95*0,27213824,24*0
 span=3 total_down=96978944 until=1799042400 slots=120 slot_s=21600 down=119*0,96978944
 span=3 user="dave" total_down=11483136 until=1799042400 slots=120 slot_s=21600 down=119*0,11483136
 span=3 user="alice" total_down=58281984 until=1799042400 slots=120 slot_s=21600 down=119*0,58281984
 span=3 user="carol" total_down=27213824 until=1799042400 slots=120 slot_s=21600 down=119*0,27213824
35636 progress name="Summer in Norway.mkv" phase=4 done=56098816 total=69206016 rate=1896640 eta=6 peers=3 rows=transfers
 took_ms=29982 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034985
35636 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=56098816 piece_count=264 pieces_have=214 piece_length=262144 rate_down=1896640 total_down=56410112 eta=6 peers=3 seeders=3 took_ms=29982 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034985 is_main=1 spark_down=2*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254
35636 pieces group="holidays" name="Summer in Norway.mkv" senders="28049408 carol\x0a17563648 alice\x0a10485760 dave\x0a" rates_down=90*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254 pieces=264 length=262144 have=2*1,0,6*1,0,5*1,0,11*1,0,4*1,2*0,1,0,8*1,0,4*1,2*0,5*1,0,2*1,0,1,2*0,9*1,0,5*1,0,1,0,2*1,2*0,3*1,0,4*1,0,4*1,0,1,0,1,0,4*1,0,10*1,2*0,12*1,0,2*1,0,3*1,0,2*1,2*0,3*1,0,12*1,0,19*1,0,7*1,0,11*1,0,2*1,0,3*1,0,11*1,0,11*1,4*0,2*1,0,2*1,0,8*1,3*0,6*1,0,5*1 copies=264*3 source=2*129,0,130,129,130,3*129,0,128,2*129,128,129,0,128,130,2*129,128,2*130,3*128,129,0,130,2*128,129,2*0,129,0,129,128,129,130,129,3*128,0,128,2*130,128,2*0,2*130,2*128,129,0,2*129,0,129,2*0,130,129,128,129,3*128,130,128,0,128,130,2*128,130,0,128,0,129,128,2*0,3*128,0,2*128,2*129,0,128,130,128,129,0,128,0,128,0,128,129,130,128,0,129,2*128,129,128,2*129,2*128,129,2*0,3*130,129,128,129,130,128,129,128,130,128,0,2*129,0,129,128,130,0,130,128,2*0,2*129,128,0,6*128,129,4*128,129,0,6*128,130,129,128,129,130,128,2*129,2*128,130,128,130,0,2*129,2*128,2*130,128,0,2*130,5*128,3*129,128,0,128,130,0,129,2*128,0,129,128,129,130,3*128,129,3*128,0,2*129,128,129,128,129,128,130,128,130,129,4*0,129,128,0,2*128,0,2*128,130,2*128,129,130,129,3*0,3*128,129,128,129,0,2*130,128,129,128 arriving=251,139,93,231,84,9,100,56,207,249 letters=99,98,3*97,2*98,97,99,97 blocks_done=5,2*0,9,0,5,4*0 blocks_total=10*16 down=90*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254
35675 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
35675 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b" rate_down=593317
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c" rate_down=944825
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee" rate_down=353543
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
35890 progress name="Summer in Norway.mkv" phase=4 done=56360960 total=69206016 rate=1890722 eta=6 peers=3 rows=transfers
 took_ms=29982 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034985
35890 rates limit_down_measured=1920379 rate_down=1890722 disk_free=79936192512
35890 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:39731" client="p2ptui 0.8.0" rate_down=945675 total_down=28426240 rates_down=90*0,583496,819950,862562,920658,934373,949286,945822,941223,945953,938135,904611,930032,935943,950274,949279,952055,948661,953379,952200,944659,950598,951601,856228,908996,935997,945146,950362,949866,943466,944825 queue=47 rtt_ms=41 pieces=264 is_seed=1 use=99 own_use=99 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=593949 total_down=17793024 rates_down=90*0,354571,507343,554946,580659,588335,595034,588908,593274,590766,593499,559924,584032,590970,592610,586817,594272,595028,594184,593796,593345,555474,588352,587536,592932,595294,595495,595382,589313,594048,593317 queue=38 rtt_ms=65 pieces=264 is_seed=1 use=99 own_use=99 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:42795" client="p2ptui 0.8.0" rate_down=355505 total_down=10649600 rates_down=90*0,195467,299077,333012,348728,351781,355139,352439,349873,354530,356126,334755,345156,366013,368139,355791,354812,355935,353199,354401,350753,344056,348020,354361,355897,356782,357735,357886,356404,372198,353543 queue=20 rtt_ms=100 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
36139 progress name="Summer in Norway.mkv" phase=4 done=57147392 total=69206016 rate=1899427 eta=6 peers=3 rows=transfers
 took_ms=29982 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034985
36386 progress name="Summer in Norway.mkv" phase=4 done=57409536 total=69206016 rate=1836651 eta=6 peers=3 rows=transfers
 took_ms=29982 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034985
36386 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=57409536 piece_count=264 pieces_have=219 piece_length=262144 rate_down=1836651 total_down=57753600 eta=6 peers=3 seeders=3 took_ms=29982 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034985 is_main=1 spark_down=0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722
36386 pieces group="holidays" name="Summer in Norway.mkv" senders="28835840 carol\x0a17825792 alice\x0a10747904 dave\x0a" rates_down=89*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722 pieces=264 length=262144 have=2*1,0,12*1,0,11*1,0,4*1,2*0,1,0,8*1,0,4*1,2*0,8*1,0,1,2*0,9*1,0,5*1,0,1,0,2*1,0,4*1,0,4*1,0,4*1,0,1,0,1,0,4*1,0,10*1,2*0,12*1,0,2*1,0,3*1,0,2*1,2*0,3*1,0,12*1,0,19*1,0,7*1,0,11*1,0,2*1,0,3*1,0,11*1,0,12*1,3*0,2*1,0,2*1,0,8*1,2*0,7*1,0,5*1 copies=264*3 source=2*129,0,130,129,130,4*129,128,2*129,128,129,0,128,130,2*129,128,2*130,3*128,129,0,130,2*128,129,2*0,129,0,129,128,129,130,129,3*128,0,128,2*130,128,2*0,2*130,2*128,129,128,2*129,0,129,2*0,130,129,128,129,3*128,130,128,0,128,130,2*128,130,0,128,0,129,128,0,4*128,0,2*128,2*129,0,128,130,128,129,0,128,0,128,0,128,129,130,128,0,129,2*128,129,128,2*129,2*128,129,2*0,3*130,129,128,129,130,128,129,128,130,128,0,2*129,0,129,128,130,0,130,128,2*0,2*129,128,0,6*128,129,4*128,129,0,6*128,130,129,128,129,130,128,2*129,2*128,130,128,130,0,2*129,2*128,2*130,128,0,2*130,5*128,3*129,128,0,128,130,0,129,2*128,0,129,128,129,130,3*128,129,3*128,0,2*129,128,129,128,129,128,130,128,130,129,128,3*0,129,128,0,2*128,0,2*128,130,2*128,129,130,129,2*0,130,3*128,129,128,129,0,2*130,128,129,128 arriving=33,139,93,249,61,258,100,32,207 letters=2*98,4*97,98,2*99 blocks_done=2*0,4,3*0,13,0,4 blocks_total=9*16 down=89*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722
36418 rows rows=news
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" size=69206016 publisher="alice" time=1799027749 seeders=3 leechers=1 holders="alice\x0acarol\x0adave" holders_off="" piece_count=264 piece_length=262144 state=4 have=57409536 copies=3
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="1f7b0e0ad4eb05da495d26a1d0501805c6f426fe0f471dd09273fd04d2f1e996" size=22020096 publisher="alice" time=1799024149 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="f99153615e838af33b8b24bdcd2533ebb16c7e880894d5a2f3eb0949ced9c3fb" size=12016896 is_directory=1 files=200 publisher="carol" time=1799016949 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
36624 rows rows=traffic
 total_down=98895872 until=1799034987 slots=60 slot_s=1 down=4*0,1259520,348160,11798528,18861068,10234868,19*0,1016845,1858286,1861288,1884078,1897300,1913602,1903870,1874346,1905875,1904271,1766139,1805573,1904544,1907114,1889603,1902998,1907130,1900544,1900545,1899779,1843247,1860302,1821106,1857936,1907901,1900544,1910343,1905994,1899779,1910326,772520,61*0
 user="dave" total_down=11827200 until=1799034987 slots=60 slot_s=1 down=4*0,1259520,23*0,167752,343069,350634,353878,3*360448,350634,353662,360519,330965,340779,370407,357204,343858,353723,2*360448,350651,353716,341130,337346,353646,360518,360593,360448,350651,353646,370084,357270,138657,61*0
 user="alice" total_down=58888192 until=1799034987 slots=60 slot_s=1 down=5*0,348160,11798528,18861068,10234868,19*0,316696,577281,3*589824,599638,596394,589824,599275,596520,550491,563621,599875,596394,589471,599385,596410,589824,599622,596173,551081,573066,586270,593134,596654,589824,599622,596058,589586,599606,244301,61*0
 user="carol" total_down=28180480 until=1799034987 slots=60 slot_s=1 down=28*0,532397,937936,920830,940376,947028,953516,947028,933888,952938,947232,884683,901173,934262,953516,956274,949890,3*950272,949890,951036,949890,881190,904284,950654,950272,960070,956290,940109,953450,389562,61*0
 span=1 total_down=98895872 until=1799034990 slots=120 slot_s=30 down=118*0,51019941,47875931
 span=1 user="dave" total_down=11827200 until=1799034990 slots=120 slot_s=30 down=118*0,2835301,8991899
 span=1 user="alice" total_down=58888192 until=1799034990 slots=120 slot_s=30 down=118*0,43906073,14982119
 span=1 user="carol" total_down=28180480 until=1799034990 slots=120 slot_s=30 down=118*0,4278567,23901913
 span=2 total_down=98895872 until=1799035200 slots=96 slot_s=900 down=95*0,98895872,24*0
 span=2 user="dave" total_down=11827200 until=1799035200 slots=96 slot_s=900 down=95*0,11827200,24*0
 span=2 user="alice" total_down=58888192 until=1799035200 slots=96 slot_s=900 down=95*0,58888192,24*0
 span=2 user="carol" total_down=28180480 until=1799035200 slots=96 slot_s=900 down=95*0,28180480,24*0
 span=3 total_down=98895872 until=1799042400 slots=120 slot_s=21600 down=119*0,98895872
 span=3 user="dave" total_down=11827200 until=1799042400 slots=120 slot_s=21600 down=119*0,11827200
 span=3 user="alice" total_down=58888192 until=1799042400 slots=120 slot_s=21600 down=119*0,58888192
 span=3 user="carol" total_down=28180480 until=1799042400 slots=120 slot_s=21600 down=119*0,28180480
36636 progress name="Summer in Norway.mkv" phase=4 done=57933824 total=69206016 rate=1824514 eta=6 peers=3 rows=transfers
 took_ms=30983 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034986
36636 rates limit_down_measured=1920379 rate_down=1824514 disk_free=79936192512
36636 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:39731" client="p2ptui 0.8.0" rate_down=951333 total_down=29147136 rates_down=89*0,583496,819950,862562,920658,934373,949286,945822,941223,945953,938135,904611,930032,935943,950274,949279,952055,948661,953379,952200,944659,950598,951601,856228,908996,935997,945146,950362,949866,943466,944825,946617 queue=48 rtt_ms=39 pieces=264 is_seed=1 use=99 own_use=99 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=548735 total_down=18169856 rates_down=89*0,354571,507343,554946,580659,588335,595034,588908,593274,590766,593499,559924,584032,590970,592610,586817,594272,595028,594184,593796,593345,555474,588352,587536,592932,595294,595495,595382,589313,594048,593317,548735 queue=33 rtt_ms=62 pieces=264 is_seed=1 use=90 own_use=90 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:42795" client="p2ptui 0.8.0" rate_down=328468 total_down=10895360 rates_down=89*0,195467,299077,333012,348728,351781,355139,352439,349873,354530,356126,334755,345156,366013,368139,355791,354812,355935,353199,354401,350753,344056,348020,354361,355897,356782,357735,357886,356404,372198,353543,326961 queue=23 rtt_ms=92 pieces=264 is_seed=1 use=100 own_use=95 buckets="99999999999999999999999999999999"
36682 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
36682 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b" rate_down=548735
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c" rate_down=946617
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee" rate_down=326961
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
36894 progress name="Summer in Norway.mkv" phase=4 done=58195968 total=69206016 rate=1849057 eta=5 peers=3 rows=transfers
 took_ms=30983 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799034986
37137 progress name="Summer in Norway.mkv" phase=4 done=58720256 total=69206016 rate=1831970 eta=5 peers=3 rows=transfers
 took_ms=30983 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034986
37137 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=58720256 piece_count=264 pieces_have=224 piece_length=262144 rate_down=1831970 total_down=59129856 eta=5 peers=3 seeders=3 took_ms=30983 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034986 is_main=1 spark_down=158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057
37137 pieces group="holidays" name="Summer in Norway.mkv" senders="29360128 carol\x0a18350080 alice\x0a11010048 dave\x0a" rates_down=88*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057 pieces=264 length=262144 have=2*1,0,12*1,0,11*1,0,4*1,2*0,1,0,8*1,0,4*1,2*0,8*1,0,1,2*0,9*1,0,5*1,0,1,0,2*1,0,4*1,0,9*1,0,3*1,0,4*1,0,10*1,2*0,12*1,0,2*1,0,6*1,2*0,3*1,0,12*1,0,19*1,0,7*1,0,11*1,0,2*1,0,15*1,0,12*1,3*0,2*1,0,2*1,0,9*1,0,7*1,0,5*1 copies=264*3 source=2*129,0,130,129,130,4*129,128,2*129,128,129,0,128,130,2*129,128,2*130,3*128,129,0,130,2*128,129,2*0,129,0,129,128,129,130,129,3*128,0,128,2*130,128,2*0,2*130,2*128,129,128,2*129,0,129,2*0,130,129,128,129,3*128,130,128,0,128,130,2*128,130,0,128,0,129,128,0,4*128,0,2*128,2*129,2*128,130,128,129,0,128,129,128,0,128,129,130,128,0,129,2*128,129,128,2*129,2*128,129,2*0,3*130,129,128,129,130,128,129,128,130,128,0,2*129,0,129,128,130,129,130,128,2*0,2*129,128,0,6*128,129,4*128,129,0,6*128,130,129,128,129,130,128,2*129,2*128,130,128,130,0,2*129,2*128,2*130,128,0,2*130,5*128,3*129,128,0,128,130,0,129,2*128,130,129,128,129,130,3*128,129,3*128,0,2*129,128,129,128,129,128,130,128,130,129,128,3*0,129,128,0,2*128,0,2*128,130,2*128,129,130,129,128,0,130,3*128,129,128,129,0,2*130,128,129,128 arriving=33,180,102,119,61,258,142,32,83,233 letters=98,99,4*97,98,99,97,98 blocks_done=7,4*0,15,0,3,2*0 blocks_total=10*16 down=88*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057
37386 progress name="Summer in Norway.mkv" phase=4 done=58982400 total=69206016 rate=1855691 eta=5 peers=3 rows=transfers
 took_ms=30983 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034986
37386 rates limit_down_measured=1920379 rate_down=1855691 disk_free=79936192512
37386 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:39731" client="p2ptui 0.8.0" rate_down=953006 total_down=29851648 rates_down=89*0,583496,819950,862562,920658,934373,949286,945822,941223,945953,938135,904611,930032,935943,950274,949279,952055,948661,953379,952200,944659,950598,951601,856228,908996,935997,945146,950362,949866,943466,944825,946617 queue=50 rtt_ms=41 pieces=264 is_seed=1 use=99 own_use=99 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=571722 total_down=18612224 rates_down=89*0,354571,507343,554946,580659,588335,595034,588908,593274,590766,593499,559924,584032,590970,592610,586817,594272,595028,594184,593796,593345,555474,588352,587536,592932,595294,595495,595382,589313,594048,593317,548735 queue=33 rtt_ms=58 pieces=264 is_seed=1 use=90 own_use=90 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:42795" client="p2ptui 0.8.0" rate_down=341220 total_down=11157504 rates_down=89*0,195467,299077,333012,348728,351781,355139,352439,349873,354530,356126,334755,345156,366013,368139,355791,354812,355935,353199,354401,350753,344056,348020,354361,355897,356782,357735,357886,356404,372198,353543,326961 queue=19 rtt_ms=83 pieces=264 is_seed=1 use=94 own_use=94 buckets="99999999999999999999999999999999"
37627 rows rows=traffic
 total_down=100681728 until=1799034988 slots=60 slot_s=1 down=3*0,1259520,348160,11798528,18861068,10234868,19*0,1016845,1858286,1861288,1884078,1897300,1913602,1903870,1874346,1905875,1904271,1766139,1805573,1904544,1907114,1889603,1902998,1907130,1900544,1900545,1899779,1843247,1860302,1821106,1857936,1907901,1900544,1910343,1905994,1899779,1910326,1837613,720763,61*0
 user="dave" total_down=12138496 until=1799034988 slots=60 slot_s=1 down=3*0,1259520,23*0,167752,343069,350634,353878,3*360448,350634,353662,360519,330965,340779,370407,357204,343858,353723,2*360448,350651,353716,341130,337346,353646,360518,360593,360448,350651,353646,370084,357270,324316,125637,61*0
 user="alice" total_down=59412480 until=1799034988 slots=60 slot_s=1 down=4*0,348160,11798528,18861068,10234868,19*0,316696,577281,3*589824,599638,596394,589824,599275,596520,550491,563621,599875,596394,589471,599385,596410,589824,599622,596173,551081,573066,586270,593134,596654,589824,599622,596058,589586,599606,556989,211600,61*0
 user="carol" total_down=29130752 until=1799034988 slots=60 slot_s=1 down=27*0,532397,937936,920830,940376,947028,953516,947028,933888,952938,947232,884683,901173,934262,953516,956274,949890,3*950272,949890,951036,949890,881190,904284,950654,950272,960070,956290,940109,953450,956308,383526,61*0
 span=1 total_down=100681728 until=1799034990 slots=120 slot_s=30 down=118*0,51019941,49661787
 span=1 user="dave" total_down=12138496 until=1799034990 slots=120 slot_s=30 down=118*0,2835301,9303195
 span=1 user="alice" total_down=59412480 until=1799034990 slots=120 slot_s=30 down=118*0,43906073,15506407
 span=1 user="carol" total_down=29130752 until=1799034990 slots=120 slot_s=30 down=118*0,4278567,24852185
 span=2 total_down=100681728 until=1799035200 slots=96 slot_s=900 down=95*0,100681728,24*0
 span=2 user="dave" total_down=12138496 until=1799035200 slots=96 slot_s=900 down=95*0,12138496,24*0
 span=2 user="alice" total_down=59412480 until=1799035200 slots=96 slot_s=900 down=95*0,59412480,24*0
 span=2 user="carol" total_down=29130752 until=1799035200 slots=96 slot_s=900 down=95*0,29130752,24*0
 span=3 total_down=100681728 until=1799042400 slots=120 slot_s=21600 down=119*0,100681728
 span=3 user="dave" total_down=12138496 until=1799042400 slots=120 slot_s=21600 down=119*0,12138496
 span=3 user="alice" total_down=59412480 until=1799042400 slots=120 slot_s=21600 down=119*0,59412480
 span=3 user="carol" total_down=29130752 until=1799042400 slots=120 slot_s=21600 down=119*0,29130752
37637 progress name="Summer in Norway.mkv" phase=4 done=59506688 total=69206016 rate=1868282 eta=5 peers=3 rows=transfers
 took_ms=31983 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034987
37681 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
37681 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b" rate_down=579357
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c" rate_down=950871
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee" rate_down=345144
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
37890 progress name="Summer in Norway.mkv" phase=4 done=60293120 total=69206016 rate=1889929 eta=4 peers=3 rows=transfers
 took_ms=31983 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034987
37890 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=60293120 piece_count=264 pieces_have=230 piece_length=262144 rate_down=1889929 total_down=60604416 eta=4 peers=3 seeders=3 took_ms=31983 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034987 is_main=1 spark_down=1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929
37890 pieces group="holidays" name="Summer in Norway.mkv" senders="30146560 carol\x0a18874368 alice\x0a11272192 dave\x0a" rates_down=87*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929 pieces=264 length=262144 have=2*1,0,12*1,0,11*1,0,7*1,0,8*1,0,4*1,2*0,8*1,0,2*1,0,9*1,0,5*1,0,1,0,2*1,0,4*1,0,9*1,0,8*1,0,10*1,2*0,12*1,0,2*1,0,7*1,0,3*1,0,12*1,0,19*1,0,7*1,0,11*1,0,2*1,0,15*1,0,12*1,3*0,2*1,0,2*1,0,9*1,0,13*1 copies=264*3 source=2*129,0,130,129,130,4*129,128,2*129,128,129,0,128,130,2*129,128,2*130,3*128,129,0,130,2*128,129,130,2*129,0,129,128,129,130,129,3*128,0,128,2*130,128,2*0,2*130,2*128,129,128,2*129,0,129,128,0,130,129,128,129,3*128,130,128,0,128,130,2*128,130,0,128,0,129,128,0,4*128,0,2*128,2*129,2*128,130,128,129,0,128,129,3*128,129,130,128,0,129,2*128,129,128,2*129,2*128,129,2*0,3*130,129,128,129,130,128,129,128,130,128,0,2*129,0,129,128,130,129,130,128,129,0,2*129,128,0,6*128,129,4*128,129,0,6*128,130,129,128,129,130,128,2*129,2*128,130,128,130,0,2*129,2*128,2*130,128,0,2*130,5*128,3*129,128,0,128,130,0,129,2*128,130,129,128,129,130,3*128,129,3*128,0,2*129,128,129,128,129,128,130,128,130,129,128,3*0,129,128,0,2*128,0,2*128,130,2*128,129,130,129,128,0,130,3*128,129,128,129,128,2*130,128,129,128 arriving=237,180,2,119,83,233,188,240,203 letters=98,99,3*97,2*98,99,97 blocks_done=0,5,0,11,0,3,3*0 blocks_total=9*16 down=87*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929
38138 progress name="Summer in Norway.mkv" phase=4 done=60555264 total=69206016 rate=1886316 eta=4 peers=3 rows=transfers
 took_ms=31983 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034987
38138 rates limit_down_measured=1920379 rate_down=1886316 disk_free=79936192512
38138 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:39731" client="p2ptui 0.8.0" rate_down=953093 total_down=30572544 rates_down=88*0,583496,819950,862562,920658,934373,949286,945822,941223,945953,938135,904611,930032,935943,950274,949279,952055,948661,953379,952200,944659,950598,951601,856228,908996,935997,945146,950362,949866,943466,944825,946617,950871 queue=51 rtt_ms=43 pieces=264 is_seed=1 use=99 own_use=99 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=586540 total_down=19070976 rates_down=88*0,354571,507343,554946,580659,588335,595034,588908,593274,590766,593499,559924,584032,590970,592610,586817,594272,595028,594184,593796,593345,555474,588352,587536,592932,595294,595495,595382,589313,594048,593317,548735,579357 queue=32 rtt_ms=61 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:42795" client="p2ptui 0.8.0" rate_down=349916 total_down=11419648 rates_down=88*0,195467,299077,333012,348728,351781,355139,352439,349873,354530,356126,334755,345156,366013,368139,355791,354812,355935,353199,354401,350753,344056,348020,354361,355897,356782,357735,357886,356404,372198,353543,326961,345144 queue=19 rtt_ms=91 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
38386 progress name="Summer in Norway.mkv" phase=4 done=61079552 total=69206016 rate=1886633 eta=4 peers=3 rows=transfers
 took_ms=31983 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799034987
38625 rows rows=traffic
 total_down=102582272 until=1799034989 slots=60 slot_s=1 down=2*0,1259520,348160,11798528,18861068,10234868,19*0,1016845,1858286,1861288,1884078,1897300,1913602,1903870,1874346,1905875,1904271,1766139,1805573,1904544,1907114,1889603,1902998,1907130,1900544,1900545,1899779,1843247,1860302,1821106,1857936,1907901,1900544,1910343,1905994,1899779,1910326,1837613,1853490,767817,61*0
 user="dave" total_down=12498944 until=1799034989 slots=60 slot_s=1 down=2*0,1259520,23*0,167752,343069,350634,353878,3*360448,350634,353662,360519,330965,340779,370407,357204,343858,353723,2*360448,350651,353716,341130,337346,353646,360518,360593,360448,350651,353646,370084,357270,324316,340465,145620,61*0
 user="alice" total_down=60002304 until=1799034989 slots=60 slot_s=1 down=3*0,348160,11798528,18861068,10234868,19*0,316696,577281,3*589824,599638,596394,589824,599275,596520,550491,563621,599875,596394,589471,599385,596410,589824,599622,596173,551081,573066,586270,593134,596654,589824,599622,596058,589586,599606,556989,563136,238288,61*0
 user="carol" total_down=30081024 until=1799034989 slots=60 slot_s=1 down=26*0,532397,937936,920830,940376,947028,953516,947028,933888,952938,947232,884683,901173,934262,953516,956274,949890,3*950272,949890,951036,949890,881190,904284,950654,950272,960070,956290,940109,953450,956308,949889,383909,61*0
 span=1 total_down=102582272 until=1799034990 slots=120 slot_s=30 down=118*0,51019941,51562331
 span=1 user="dave" total_down=12498944 until=1799034990 slots=120 slot_s=30 down=118*0,2835301,9663643
 span=1 user="alice" total_down=60002304 until=1799034990 slots=120 slot_s=30 down=118*0,43906073,16096231
 span=1 user="carol" total_down=30081024 until=1799034990 slots=120 slot_s=30 down=118*0,4278567,25802457
 span=2 total_down=102582272 until=1799035200 slots=96 slot_s=900 down=95*0,102582272,24*0
 span=2 user="dave" total_down=12498944 until=1799035200 slots=96 slot_s=900 down=95*0,12498944,24*0
 span=2 user="alice" total_down=60002304 until=1799035200 slots=96 slot_s=900 down=95*0,60002304,24*0
 span=2 user="carol" total_down=30081024 until=1799035200 slots=96 slot_s=900 down=95*0,30081024,24*0
 span=3 total_down=102582272 until=1799042400 slots=120 slot_s=21600 down=119*0,102582272
 span=3 user="dave" total_down=12498944 until=1799042400 slots=120 slot_s=21600 down=119*0,12498944
 span=3 user="alice" total_down=60002304 until=1799042400 slots=120 slot_s=21600 down=119*0,60002304
 span=3 user="carol" total_down=30081024 until=1799042400 slots=120 slot_s=21600 down=119*0,30081024
38636 progress name="Summer in Norway.mkv" phase=4 done=61603840 total=69206016 rate=1824457 eta=4 peers=3 rows=transfers
 took_ms=32983 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034988
38636 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=61603840 piece_count=264 pieces_have=235 piece_length=262144 rate_down=1824457 total_down=61931520 eta=4 peers=3 seeders=3 took_ms=32983 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034988 is_main=1 spark_down=1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929
38636 pieces group="holidays" name="Summer in Norway.mkv" senders="30932992 carol\x0a19136512 alice\x0a11534336 dave\x0a" rates_down=87*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929 pieces=264 length=262144 have=15*1,0,11*1,0,7*1,0,8*1,0,4*1,2*0,8*1,0,2*1,0,9*1,0,5*1,0,1,0,7*1,0,9*1,0,8*1,0,10*1,0,13*1,0,2*1,0,7*1,0,3*1,0,12*1,0,27*1,0,11*1,0,2*1,0,15*1,0,12*1,0,1,0,2*1,0,2*1,0,9*1,0,13*1 copies=264*3 source=2*129,128,130,129,130,4*129,128,2*129,128,129,0,128,130,2*129,128,2*130,3*128,129,0,130,2*128,129,130,2*129,0,129,128,129,130,129,3*128,0,128,2*130,128,2*0,2*130,2*128,129,128,2*129,0,129,128,0,130,129,128,129,3*128,130,128,0,128,130,2*128,130,0,128,0,129,6*128,0,2*128,2*129,2*128,130,128,129,0,128,129,3*128,129,130,128,0,129,2*128,129,128,2*129,2*128,129,0,128,3*130,129,128,129,130,128,129,128,130,128,0,2*129,0,129,128,130,129,130,128,129,0,2*129,128,0,6*128,129,4*128,129,0,6*128,130,129,128,129,130,128,2*129,2*128,130,128,2*130,2*129,2*128,2*130,128,0,2*130,5*128,3*129,128,0,128,130,0,129,2*128,130,129,128,129,130,3*128,129,3*128,0,2*129,128,129,128,129,128,130,128,130,129,128,0,129,0,129,128,0,2*128,0,2*128,130,2*128,129,130,129,128,0,130,3*128,129,128,129,128,2*130,128,129,128 arriving=237,50,44,250,143,219,188,240,203 letters=98,99,3*97,2*98,99,97 blocks_done=14,6*0,4,2 blocks_total=9*16 down=87*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929
38678 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
38678 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b" rate_down=584473
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c" rate_down=891755
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee" rate_down=352718
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
38893 progress name="Summer in Norway.mkv" phase=4 done=61865984 total=69206016 rate=1797359 eta=4 peers=3 rows=transfers
 took_ms=32983 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034988
38893 rates limit_down_measured=1920379 rate_down=1797359 disk_free=79936192512
38893 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:39731" client="p2ptui 0.8.0" rate_down=857492 total_down=31162368 rates_down=87*0,583496,819950,862562,920658,934373,949286,945822,941223,945953,938135,904611,930032,935943,950274,949279,952055,948661,953379,952200,944659,950598,951601,856228,908996,935997,945146,950362,949866,943466,944825,946617,950871,891755 queue=60 rtt_ms=36 pieces=264 is_seed=1 use=90 own_use=90 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=585802 total_down=19513344 rates_down=87*0,354571,507343,554946,580659,588335,595034,588908,593274,590766,593499,559924,584032,590970,592610,586817,594272,595028,594184,593796,593345,555474,588352,587536,592932,595294,595495,595382,589313,594048,593317,548735,579357,584473 queue=32 rtt_ms=59 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:42795" client="p2ptui 0.8.0" rate_down=352352 total_down=11698176 rates_down=87*0,195467,299077,333012,348728,351781,355139,352439,349873,354530,356126,334755,345156,366013,368139,355791,354812,355935,353199,354401,350753,344056,348020,354361,355897,356782,357735,357886,356404,372198,353543,326961,345144,352718 queue=22 rtt_ms=91 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
39138 progress name="Summer in Norway.mkv" phase=4 done=62390272 total=69206016 rate=1826632 eta=3 peers=3 rows=transfers
 took_ms=32983 givers="carol 50%, alice 32%, dave 18%" last_holder="dave" last_held=1799034988
39388 progress name="Summer in Norway.mkv" phase=4 done=62914560 total=69206016 rate=1843539 eta=3 peers=3 rows=transfers
 took_ms=32983 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034988
39388 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=62914560 piece_count=264 pieces_have=240 piece_length=262144 rate_down=1843539 total_down=63340544 eta=3 peers=3 seeders=3 took_ms=32983 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034988 is_main=1 spark_down=1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359
39388 pieces group="holidays" name="Summer in Norway.mkv" senders="31457280 carol\x0a19660800 alice\x0a11796480 dave\x0a" rates_down=86*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359 pieces=264 length=262144 have=15*1,0,11*1,0,7*1,0,8*1,0,4*1,2*0,8*1,0,2*1,0,9*1,0,5*1,0,1,0,7*1,0,9*1,0,8*1,0,10*1,0,13*1,0,2*1,0,7*1,0,3*1,0,12*1,0,39*1,0,18*1,0,12*1,0,1,0,29*1 copies=264*3 source=2*129,128,130,129,130,4*129,128,2*129,128,129,0,128,130,2*129,128,2*130,3*128,129,0,130,2*128,129,130,2*129,0,129,128,129,130,129,3*128,0,128,2*130,128,2*0,2*130,2*128,129,128,2*129,0,129,128,0,130,129,128,129,3*128,130,128,0,128,130,2*128,130,0,128,0,129,6*128,0,2*128,2*129,2*128,130,128,129,0,128,129,3*128,129,130,128,0,129,2*128,129,128,2*129,2*128,129,0,128,3*130,129,128,129,130,128,129,128,130,128,0,2*129,0,129,128,130,129,130,128,129,0,2*129,128,0,6*128,129,4*128,129,0,6*128,130,129,128,129,130,128,2*129,2*128,130,128,2*130,2*129,2*128,2*130,128,129,2*130,5*128,3*129,128,0,128,130,128,129,2*128,130,129,128,129,130,3*128,129,3*128,0,2*129,128,129,128,129,128,130,128,130,129,128,0,129,0,129,128,129,2*128,130,2*128,130,2*128,129,130,129,2*128,130,3*128,129,128,129,128,2*130,128,129,128 arriving=35,50,44,160,143,219,107,98,27,15 letters=97,99,97,98,97,98,97,99,98,97 blocks_done=0,5,2*0,12,9,4*0 blocks_total=10*16 down=86*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359
39626 rows rows=traffic
 total_down=104433664 until=1799034990 slots=60 slot_s=1 down=0,1259520,348160,11798528,18861068,10234868,19*0,1016845,1858286,1861288,1884078,1897300,1913602,1903870,1874346,1905875,1904271,1766139,1805573,1904544,1907114,1889603,1902998,1907130,1900544,1900545,1899779,1843247,1860302,1821106,1857936,1907901,1900544,1910343,1905994,1899779,1910326,1837613,1853490,1871248,747961,61*0
 user="dave" total_down=12859392 until=1799034990 slots=60 slot_s=1 down=0,1259520,23*0,167752,343069,350634,353878,3*360448,350634,353662,360519,330965,340779,370407,357204,343858,353723,2*360448,350651,353716,341130,337346,353646,360518,360593,360448,350651,353646,370084,357270,324316,340465,360448,145620,61*0
 user="alice" total_down=60608512 until=1799034990 slots=60 slot_s=1 down=2*0,348160,11798528,18861068,10234868,19*0,316696,577281,3*589824,599638,596394,589824,599275,596520,550491,563621,599875,596394,589471,599385,596410,589824,599622,596173,551081,573066,586270,593134,596654,589824,599622,596058,589586,599606,556989,563136,599588,244908,61*0
 user="carol" total_down=30965760 until=1799034990 slots=60 slot_s=1 down=25*0,532397,937936,920830,940376,947028,953516,947028,933888,952938,947232,884683,901173,934262,953516,956274,949890,3*950272,949890,951036,949890,881190,904284,950654,950272,960070,956290,940109,953450,956308,949889,911212,357433,61*0
 span=1 total_down=104433664 until=1799034990 slots=120 slot_s=30 down=118*0,51019941,53413723
 span=1 user="dave" total_down=12859392 until=1799034990 slots=120 slot_s=30 down=118*0,2835301,10024091
 span=1 user="alice" total_down=60608512 until=1799034990 slots=120 slot_s=30 down=118*0,43906073,16702439
 span=1 user="carol" total_down=30965760 until=1799034990 slots=120 slot_s=30 down=118*0,4278567,26687193
 span=2 total_down=104433664 until=1799035200 slots=96 slot_s=900 down=95*0,104433664,24*0
 span=2 user="dave" total_down=12859392 until=1799035200 slots=96 slot_s=900 down=95*0,12859392,24*0
 span=2 user="alice" total_down=60608512 until=1799035200 slots=96 slot_s=900 down=95*0,60608512,24*0
 span=2 user="carol" total_down=30965760 until=1799035200 slots=96 slot_s=900 down=95*0,30965760,24*0
 span=3 total_down=104433664 until=1799042400 slots=120 slot_s=21600 down=119*0,104433664
 span=3 user="dave" total_down=12859392 until=1799042400 slots=120 slot_s=21600 down=119*0,12859392
 span=3 user="alice" total_down=60608512 until=1799042400 slots=120 slot_s=21600 down=119*0,60608512
 span=3 user="carol" total_down=30965760 until=1799042400 slots=120 slot_s=21600 down=119*0,30965760
39638 progress name="Summer in Norway.mkv" phase=4 done=63438848 total=69206016 rate=1854520 eta=3 peers=3 rows=transfers
 took_ms=33983 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034989
39638 rates limit_down_measured=1920379 rate_down=1854520 disk_free=79936192512
39638 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:39731" client="p2ptui 0.8.0" rate_down=906069 total_down=31883264 rates_down=86*0,583496,819950,862562,920658,934373,949286,945822,941223,945953,938135,904611,930032,935943,950274,949279,952055,948661,953379,952200,944659,950598,951601,856228,908996,935997,945146,950362,949866,943466,944825,946617,950871,891755,903439 queue=46 rtt_ms=36 pieces=264 is_seed=1 use=90 own_use=90 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=589461 total_down=19955712 rates_down=86*0,354571,507343,554946,580659,588335,595034,588908,593274,590766,593499,559924,584032,590970,592610,586817,594272,595028,594184,593796,593345,555474,588352,587536,592932,595294,595495,595382,589313,594048,593317,548735,579357,584473,589461 queue=32 rtt_ms=58 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:42795" client="p2ptui 0.8.0" rate_down=350663 total_down=11960320 rates_down=86*0,195467,299077,333012,348728,351781,355139,352439,349873,354530,356126,334755,345156,366013,368139,355791,354812,355935,353199,354401,350753,344056,348020,354361,355897,356782,357735,357886,356404,372198,353543,326961,345144,352718,350663 queue=21 rtt_ms=94 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
39679 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
39679 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b" rate_down=589461
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c" rate_down=903439
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee" rate_down=350663
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
39888 progress name="Summer in Norway.mkv" phase=4 done=63700992 total=69206016 rate=1836956 eta=2 peers=3 rows=transfers
 took_ms=33983 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034989
40138 progress name="Summer in Norway.mkv" phase=4 done=64487424 total=69206016 rate=1872646 eta=2 peers=3 rows=transfers
 took_ms=33983 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034989
40138 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=64487424 piece_count=264 pieces_have=246 piece_length=262144 rate_down=1872646 total_down=64765952 eta=2 peers=3 seeders=3 took_ms=33983 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034989 is_main=1 spark_down=1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956
40138 pieces group="holidays" name="Summer in Norway.mkv" senders="32243712 carol\x0a20185088 alice\x0a12058624 dave\x0a" rates_down=85*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956 pieces=264 length=262144 have=15*1,0,11*1,0,21*1,0,9*1,0,2*1,0,9*1,0,5*1,0,1,0,7*1,0,9*1,0,8*1,0,10*1,0,13*1,0,2*1,0,11*1,0,52*1,0,31*1,0,1,0,29*1 copies=264*3 source=2*129,128,130,129,130,4*129,128,2*129,128,129,0,128,130,2*129,128,2*130,3*128,129,0,130,2*128,129,130,2*129,128,129,128,129,130,129,5*128,2*130,128,0,3*130,2*128,129,128,2*129,0,129,128,0,130,129,128,129,3*128,130,128,0,128,130,2*128,130,0,128,0,129,6*128,0,2*128,2*129,2*128,130,128,129,0,128,129,3*128,129,130,128,0,129,2*128,129,128,2*129,2*128,129,0,128,3*130,129,128,129,130,128,129,128,130,128,0,2*129,0,129,128,130,129,130,128,129,128,2*129,128,0,6*128,129,4*128,2*129,6*128,130,129,128,129,130,128,2*129,2*128,130,128,2*130,2*129,2*128,2*130,128,129,2*130,5*128,3*129,128,0,128,130,128,129,2*128,130,129,128,129,130,3*128,129,3*128,3*129,128,129,128,129,128,130,128,130,129,128,0,129,0,129,128,129,2*128,130,2*128,130,2*128,129,130,129,2*128,130,3*128,129,128,129,128,2*130,128,129,128 arriving=27,80,132,88,147,15,107,98,49 letters=98,99,97,2*98,2*97,99,97 blocks_done=5,5*0,2*6,0 blocks_total=9*16 down=85*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956
40389 progress name="Summer in Norway.mkv" phase=4 done=64749568 total=69206016 rate=1873006 eta=2 peers=3 rows=transfers
 took_ms=33983 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034989
40389 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:39731" client="p2ptui 0.8.0" rate_down=923921 total_down=32587776 rates_down=86*0,583496,819950,862562,920658,934373,949286,945822,941223,945953,938135,904611,930032,935943,950274,949279,952055,948661,953379,952200,944659,950598,951601,856228,908996,935997,945146,950362,949866,943466,944825,946617,950871,891755,903439 queue=39 rtt_ms=41 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=595499 total_down=20414464 rates_down=86*0,354571,507343,554946,580659,588335,595034,588908,593274,590766,593499,559924,584032,590970,592610,586817,594272,595028,594184,593796,593345,555474,588352,587536,592932,595294,595495,595382,589313,594048,593317,548735,579357,584473,589461 queue=30 rtt_ms=56 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:42795" client="p2ptui 0.8.0" rate_down=354211 total_down=12222464 rates_down=86*0,195467,299077,333012,348728,351781,355139,352439,349873,354530,356126,334755,345156,366013,368139,355791,354812,355935,353199,354401,350753,344056,348020,354361,355897,356782,357735,357886,356404,372198,353543,326961,345144,352718,350663 queue=20 rtt_ms=92 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
40389 rates limit_down_measured=1920379 rate_down=1873006 disk_free=79918272512
40551 rows rows=news
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" size=69206016 publisher="alice" time=1799027749 seeders=3 leechers=1 holders="alice\x0acarol\x0adave" holders_off="" piece_count=264 piece_length=262144 state=4 have=65011712 copies=3
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="1f7b0e0ad4eb05da495d26a1d0501805c6f426fe0f471dd09273fd04d2f1e996" size=22020096 publisher="alice" time=1799024149 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="f99153615e838af33b8b24bdcd2533ebb16c7e880894d5a2f3eb0949ced9c3fb" size=12016896 is_directory=1 files=200 publisher="carol" time=1799016949 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
40627 rows rows=traffic
 total_down=106285056 until=1799034991 slots=60 slot_s=1 down=1259520,348160,11798528,18861068,10234868,19*0,1016845,1858286,1861288,1884078,1897300,1913602,1903870,1874346,1905875,1904271,1766139,1805573,1904544,1907114,1889603,1902998,1907130,1900544,1900545,1899779,1843247,1860302,1821106,1857936,1907901,1900544,1910343,1905994,1899779,1910326,1837613,1853490,1871248,1851393,747960,61*0
 user="dave" total_down=13219840 until=1799034991 slots=60 slot_s=1 down=1259520,23*0,167752,343069,350634,353878,3*360448,350634,353662,360519,330965,340779,370407,357204,343858,353723,2*360448,350651,353716,341130,337346,353646,360518,360593,360448,350651,353646,370084,357270,324316,340465,2*360448,145620,61*0
 user="alice" total_down=61198336 until=1799034991 slots=60 slot_s=1 down=0,348160,11798528,18861068,10234868,19*0,316696,577281,3*589824,599638,596394,589824,599275,596520,550491,563621,599875,596394,589471,599385,596410,589824,599622,596173,551081,573066,586270,593134,596654,589824,599622,596058,589586,599606,556989,563136,599588,596444,238288,61*0
 user="carol" total_down=31866880 until=1799034991 slots=60 slot_s=1 down=24*0,532397,937936,920830,940376,947028,953516,947028,933888,952938,947232,884683,901173,934262,953516,956274,949890,3*950272,949890,951036,949890,881190,904284,950654,950272,960070,956290,940109,953450,956308,949889,911212,894501,364052,61*0
 span=1 total_down=106285056 until=1799035020 slots=120 slot_s=30 down=117*0,51019941,55265115,0
 span=1 user="dave" total_down=13219840 until=1799035020 slots=120 slot_s=30 down=117*0,2835301,10384539,0
 span=1 user="alice" total_down=61198336 until=1799035020 slots=120 slot_s=30 down=117*0,43906073,17292263,0
 span=1 user="carol" total_down=31866880 until=1799035020 slots=120 slot_s=30 down=117*0,4278567,27588313,0
 span=2 total_down=106285056 until=1799035200 slots=96 slot_s=900 down=95*0,106285056,24*0
 span=2 user="dave" total_down=13219840 until=1799035200 slots=96 slot_s=900 down=95*0,13219840,24*0
 span=2 user="alice" total_down=61198336 until=1799035200 slots=96 slot_s=900 down=95*0,61198336,24*0
 span=2 user="carol" total_down=31866880 until=1799035200 slots=96 slot_s=900 down=95*0,31866880,24*0
 span=3 total_down=106285056 until=1799042400 slots=120 slot_s=21600 down=119*0,106285056
 span=3 user="dave" total_down=13219840 until=1799042400 slots=120 slot_s=21600 down=119*0,13219840
 span=3 user="alice" total_down=61198336 until=1799042400 slots=120 slot_s=21600 down=119*0,61198336
 span=3 user="carol" total_down=31866880 until=1799042400 slots=120 slot_s=21600 down=119*0,31866880
40640 progress name="Summer in Norway.mkv" phase=4 done=65536000 total=69206016 rate=1894747 eta=1 peers=3 rows=transfers
 took_ms=34983 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034990
40676 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
40676 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b" rate_down=594483
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c" rate_down=942640
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee" rate_down=353681
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
40895 progress name="Summer in Norway.mkv" phase=4 done=65798144 total=69206016 rate=1857729 eta=1 peers=3 rows=transfers
 took_ms=34983 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034990
40895 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=65798144 piece_count=264 pieces_have=251 piece_length=262144 rate_down=1857729 total_down=66142208 eta=1 peers=3 seeders=3 took_ms=34983 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034990 is_main=1 spark_down=1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729
40895 pieces group="holidays" name="Summer in Norway.mkv" senders="33030144 carol\x0a20447232 alice\x0a12320768 dave\x0a" rates_down=84*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729 pieces=264 length=262144 have=49*1,0,9*1,0,2*1,0,9*1,0,5*1,0,1,0,7*1,0,29*1,0,16*1,0,11*1,0,52*1,0,31*1,0,1,0,29*1 copies=264*3 source=2*129,128,130,129,130,4*129,128,2*129,128,129,2*128,130,2*129,128,2*130,3*128,2*129,130,2*128,129,130,2*129,128,129,128,129,130,129,5*128,2*130,128,0,3*130,2*128,129,128,2*129,0,129,128,0,130,129,128,129,3*128,130,128,0,128,130,2*128,130,0,128,0,129,6*128,0,2*128,2*129,2*128,130,128,129,130,128,129,3*128,129,130,2*128,129,2*128,129,128,2*129,2*128,129,0,128,3*130,129,128,129,130,128,129,128,130,2*128,2*129,0,129,128,130,129,130,128,129,128,2*129,128,0,6*128,129,4*128,2*129,6*128,130,129,128,129,130,128,2*129,2*128,130,128,2*130,2*129,2*128,2*130,128,129,2*130,5*128,3*129,128,0,128,130,128,129,2*128,130,129,128,129,130,3*128,129,3*128,3*129,128,129,128,129,128,130,128,130,129,128,0,129,0,129,128,129,2*128,130,2*128,130,2*128,129,130,129,2*128,130,3*128,129,128,129,128,2*130,128,129,128 arriving=232,80,72,88,147,118,49,78 letters=97,99,97,3*98,97,99 blocks_done=0,5,2*0,15,0,1,0 blocks_total=8*16 down=84*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729
41147 progress name="Summer in Norway.mkv" phase=4 done=66322432 total=69206016 rate=1891541 eta=1 peers=3 rows=transfers
 took_ms=34983 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034990
41147 rates limit_down_measured=1920379 rate_down=1891541 disk_free=79918272512
41147 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:39731" client="p2ptui 0.8.0" rate_down=939272 total_down=33292288 rates_down=85*0,583496,819950,862562,920658,934373,949286,945822,941223,945953,938135,904611,930032,935943,950274,949279,952055,948661,953379,952200,944659,950598,951601,856228,908996,935997,945146,950362,949866,943466,944825,946617,950871,891755,903439,942640 queue=29 rtt_ms=43 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=597724 total_down=20856832 rates_down=85*0,354571,507343,554946,580659,588335,595034,588908,593274,590766,593499,559924,584032,590970,592610,586817,594272,595028,594184,593796,593345,555474,588352,587536,592932,595294,595495,595382,589313,594048,593317,548735,579357,584473,589461,594483 queue=23 rtt_ms=57 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:42795" client="p2ptui 0.8.0" rate_down=356506 total_down=12500992 rates_down=85*0,195467,299077,333012,348728,351781,355139,352439,349873,354530,356126,334755,345156,366013,368139,355791,354812,355935,353199,354401,350753,344056,348020,354361,355897,356782,357735,357886,356404,372198,353543,326961,345144,352718,350663,353681 queue=15 rtt_ms=94 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
41392 progress name="Summer in Norway.mkv" phase=4 done=67108864 total=69206016 rate=1898499 eta=1 peers=3 rows=transfers
 took_ms=34983 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034990
41420 rows rows=news
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" size=69206016 publisher="alice" time=1799027749 seeders=3 leechers=1 holders="alice\x0acarol\x0adave" holders_off="" piece_count=264 piece_length=262144 state=4 have=67108864 copies=3
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="1f7b0e0ad4eb05da495d26a1d0501805c6f426fe0f471dd09273fd04d2f1e996" size=22020096 publisher="alice" time=1799024149 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="f99153615e838af33b8b24bdcd2533ebb16c7e880894d5a2f3eb0949ced9c3fb" size=12016896 is_directory=1 files=200 publisher="carol" time=1799016949 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
41626 rows rows=traffic
 total_down=106909696 until=1799034992 slots=60 slot_s=1 down=348160,11798528,18861068,10234868,19*0,1016845,1858286,1861288,1884078,1897300,1913602,1903870,1874346,1905875,1904271,1766139,1805573,1904544,1907114,1889603,1902998,1907130,1900544,1900545,1899779,1843247,1860302,1821106,1857936,1907901,1900544,1910343,1905994,1899779,1910326,1837613,1853490,1871248,1851393,1870922,761198,61*0
 user="dave" total_down=12304384 until=1799034992 slots=60 slot_s=1 down=23*0,167752,343069,350634,353878,3*360448,350634,353662,360519,330965,340779,370407,357204,343858,353723,2*360448,350651,353716,341130,337346,353646,360518,360593,360448,350651,353646,370084,357270,324316,340465,2*360448,350683,139001,61*0
 user="alice" total_down=61788160 until=1799034992 slots=60 slot_s=1 down=348160,11798528,18861068,10234868,19*0,316696,577281,3*589824,599638,596394,589824,599275,596520,550491,563621,599875,596394,589471,599385,596410,589824,599622,596173,551081,573066,586270,593134,596654,589824,599622,596058,589586,599606,556989,563136,599588,596444,589824,238288,61*0
 user="carol" total_down=32817152 until=1799034992 slots=60 slot_s=1 down=23*0,532397,937936,920830,940376,947028,953516,947028,933888,952938,947232,884683,901173,934262,953516,956274,949890,3*950272,949890,951036,949890,881190,904284,950654,950272,960070,956290,940109,953450,956308,949889,911212,894501,930415,383909,61*0
 span=1 total_down=108169216 until=1799035020 slots=120 slot_s=30 down=117*0,51019941,56388077,761198
 span=1 user="dave" total_down=13563904 until=1799035020 slots=120 slot_s=30 down=117*0,2835301,10589602,139001
 span=1 user="alice" total_down=61788160 until=1799035020 slots=120 slot_s=30 down=117*0,43906073,17643799,238288
 span=1 user="carol" total_down=32817152 until=1799035020 slots=120 slot_s=30 down=117*0,4278567,28154676,383909
 span=2 total_down=108169216 until=1799035200 slots=96 slot_s=900 down=95*0,108169216,24*0
 span=2 user="dave" total_down=13563904 until=1799035200 slots=96 slot_s=900 down=95*0,13563904,24*0
 span=2 user="alice" total_down=61788160 until=1799035200 slots=96 slot_s=900 down=95*0,61788160,24*0
 span=2 user="carol" total_down=32817152 until=1799035200 slots=96 slot_s=900 down=95*0,32817152,24*0
 span=3 total_down=108169216 until=1799042400 slots=120 slot_s=21600 down=119*0,108169216
 span=3 user="dave" total_down=13563904 until=1799042400 slots=120 slot_s=21600 down=119*0,13563904
 span=3 user="alice" total_down=61788160 until=1799042400 slots=120 slot_s=21600 down=119*0,61788160
 span=3 user="carol" total_down=32817152 until=1799042400 slots=120 slot_s=21600 down=119*0,32817152
41642 progress name="Summer in Norway.mkv" phase=4 done=67108864 total=69206016 rate=1879153 eta=1 peers=3 rows=transfers
 took_ms=35983 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034991
41642 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=67108864 piece_count=264 pieces_have=256 piece_length=262144 rate_down=1879153 total_down=67584000 eta=1 peers=3 seeders=3 took_ms=35983 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034991 is_main=1 spark_down=1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729
41642 pieces group="holidays" name="Summer in Norway.mkv" senders="33554432 carol\x0a20971520 alice\x0a12582912 dave\x0a" rates_down=84*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729 pieces=264 length=262144 have=59*1,0,2*1,0,9*1,0,5*1,0,39*1,0,16*1,0,64*1,0,33*1,0,29*1 copies=264*3 source=2*129,128,130,129,130,4*129,128,2*129,128,129,2*128,130,2*129,128,2*130,3*128,2*129,130,2*128,129,130,2*129,128,129,128,129,130,129,5*128,2*130,2*128,3*130,2*128,129,128,2*129,0,129,128,0,130,129,128,129,3*128,130,128,0,128,130,2*128,130,0,128,130,129,6*128,129,2*128,2*129,2*128,130,128,129,130,128,129,3*128,129,130,2*128,129,2*128,129,128,2*129,2*128,129,0,128,3*130,129,128,129,130,128,129,128,130,2*128,2*129,0,129,128,130,129,130,128,129,128,2*129,128,129,6*128,129,4*128,2*129,6*128,130,129,128,129,130,128,2*129,2*128,130,128,2*130,2*129,2*128,2*130,128,129,2*130,5*128,3*129,128,0,128,130,128,129,2*128,130,129,128,129,130,3*128,129,3*128,3*129,128,129,128,129,128,130,128,130,129,2*128,129,0,129,128,129,2*128,130,2*128,130,2*128,129,130,129,2*128,130,3*128,129,128,129,128,2*130,128,129,128 arriving=118,135,72,62,78,234 letters=98,2*97,98,99,97 blocks_done=11,0,13,0,5,0 blocks_total=6*16 down=84*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729
41674 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
41674 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b" rate_down=594425
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c" rate_down=939922
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee" rate_down=356620
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
41894 progress name="Summer in Norway.mkv" phase=4 done=67633152 total=69206016 rate=1908815 peers=3 rows=transfers
 took_ms=35983 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034991
41894 rates limit_down_measured=1920379 rate_down=1908815 disk_free=79918272512
41894 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="carol" address="192.0.2.4:39731" client="p2ptui 0.8.0" rate_down=955498 total_down=34029568 rates_down=84*0,583496,819950,862562,920658,934373,949286,945822,941223,945953,938135,904611,930032,935943,950274,949279,952055,948661,953379,952200,944659,950598,951601,856228,908996,935997,945146,950362,949866,943466,944825,946617,950871,891755,903439,942640,939922 queue=17 rtt_ms=44 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
 letter=98 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=593110 total_down=21299200 rates_down=84*0,354571,507343,554946,580659,588335,595034,588908,593274,590766,593499,559924,584032,590970,592610,586817,594272,595028,594184,593796,593345,555474,588352,587536,592932,595294,595495,595382,589313,594048,593317,548735,579357,584473,589461,594483,594425 queue=12 rtt_ms=62 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
 letter=99 user="dave" address="192.0.2.5:42795" client="p2ptui 0.8.0" rate_down=356254 total_down=12763136 rates_down=84*0,195467,299077,333012,348728,351781,355139,352439,349873,354530,356126,334755,345156,366013,368139,355791,354812,355935,353199,354401,350753,344056,348020,354361,355897,356782,357735,357886,356404,372198,353543,326961,345144,352718,350663,353681,356620 queue=9 rtt_ms=100 pieces=264 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
42147 progress name="Summer in Norway.mkv" phase=4 done=68157440 total=69206016 rate=1898151 peers=3 rows=transfers
 took_ms=35983 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034991
42399 progress name="Summer in Norway.mkv" phase=4 done=68681728 total=69206016 rate=1892176 peers=3 rows=transfers
 took_ms=35983 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034991
42399 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=4 priority=1 size=69206016 have=68681728 piece_count=264 pieces_have=262 piece_length=262144 rate_down=1892176 total_down=69025792 peers=3 seeders=3 took_ms=35983 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034991 is_main=1 spark_down=1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815
42399 pieces group="holidays" name="Summer in Norway.mkv" senders="34340864 carol\x0a21495808 alice\x0a12845056 dave\x0a" rates_down=83*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815 pieces=264 length=262144 have=59*1,0,140*1,0,63*1 copies=264*3 source=2*129,128,130,129,130,4*129,128,2*129,128,129,2*128,130,2*129,128,2*130,3*128,2*129,130,2*128,129,130,2*129,128,129,128,129,130,129,5*128,2*130,2*128,3*130,2*128,129,128,2*129,0,129,128,129,130,129,128,129,3*128,130,3*128,130,2*128,2*130,128,130,129,6*128,129,2*128,2*129,2*128,130,128,129,130,128,129,3*128,129,130,2*128,129,2*128,129,128,2*129,2*128,2*129,128,3*130,129,128,129,130,128,129,128,130,2*128,2*129,128,129,128,130,129,130,128,129,128,2*129,128,129,6*128,129,4*128,2*129,6*128,130,129,128,129,130,128,2*129,2*128,130,128,2*130,2*129,2*128,2*130,128,129,2*130,5*128,3*129,128,0,128,130,128,129,2*128,130,129,128,129,130,3*128,129,3*128,3*129,128,129,128,129,128,130,128,130,129,2*128,129,128,129,128,129,2*128,130,2*128,130,2*128,129,130,129,2*128,130,3*128,129,128,129,128,2*130,128,129,128 arriving=200,59 letters=97,98 blocks_done=14,7 blocks_total=2*16 down=83*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815
42538 notice text="Summer in Norway.mkv is verified: /home/bob/Summer in Norway.mkv" time=1799034992 group="holidays" name="Summer in Norway.mkv"
42547 reply asked=DOWNLOAD_FILE group="holidays" name="Summer in Norway.mkv" rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 rate_down=1810509 total_down=69206016 finished=1799034992 took_ms=36888 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034992 is_main=1 spark_down=1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815
42625 rows rows=lately
 time=1799034992 kind=1 group="holidays" name="Summer in Norway.mkv" files=1 bytes=69206016 text="Summer in Norway.mkv is downloaded: 66 MiB in 36 s, from carol 50%, alice 31%, dave 19%"
 time=1799034940 user="alice" group="holidays" name="Summer in Norway.mkv" files=4 bytes=132468736 text="alice shared 4 items with holidays"
 time=1799034937 user="carol" group="holidays" name="photos-2026" files=1 bytes=12016896 text="carol shared photos-2026 with holidays"
 time=1799034935 kind=1 group="holidays" name="Winter 2025.mkv" files=2 bytes=41242624 text="2 items of holidays are downloaded, 39 MiB"
 time=1799034932 kind=1 group="holidays" name="route.gpx" files=1 bytes=1259520 text="route.gpx is downloaded, from dave"
 time=1799034932 user="dave" group="holidays" name="route.gpx" files=1 bytes=1259520 text="dave shared route.gpx with holidays"
 time=1799034932 kind=4 user="carol" text="carol came online"
 time=1799034932 kind=4 user="dora" text="dora came online"
 time=1799034931 user="carol" group="singers" name="Requiem, rehearsal 3.flac" files=1 bytes=3174400 text="carol shared Requiem, rehearsal 3.flac with singers"
 time=1799034931 kind=5 user="carol" group="singers" text="you are in singers now, carol let you in"
 time=1799034927 kind=4 user="dave" text="dave came online"
 time=1799034917 kind=5 user="alice" group="holidays" text="you are in holidays now, alice let you in"
42625 rows rows=traffic
 total_down=110100480 until=1799034993 slots=60 slot_s=1 down=11798528,18861068,10234868,19*0,1016845,1858286,1861288,1884078,1897300,1913602,1903870,1874346,1905875,1904271,1766139,1805573,1904544,1907114,1889603,1902998,1907130,1900544,1900545,1899779,1843247,1860302,1821106,1857936,1907901,1900544,1910343,1905994,1899779,1910326,1837613,1853490,1871248,1851393,1870922,1884160,1862198,553784,60*0
 user="dave" total_down=13008896 until=1799034993 slots=60 slot_s=1 down=22*0,167752,343069,350634,353878,3*360448,350634,353662,360519,330965,340779,370407,357204,343858,353723,2*360448,350651,353716,341130,337346,353646,360518,360593,360448,350651,353646,370084,357270,324316,340465,2*360448,350683,353829,372209,117475,60*0
 user="alice" total_down=62554112 until=1799034993 slots=60 slot_s=1 down=11798528,18861068,10234868,19*0,316696,577281,3*589824,599638,596394,589824,599275,596520,550491,563621,599875,596394,589471,599385,596410,589824,599622,596173,551081,573066,586270,593134,596654,589824,599622,596058,589586,599606,556989,563136,599588,596444,2*589824,586645,175931,60*0
 user="carol" total_down=34537472 until=1799034993 slots=60 slot_s=1 down=22*0,532397,937936,920830,940376,947028,953516,947028,933888,952938,947232,884683,901173,934262,953516,956274,949890,3*950272,949890,951036,949890,881190,904284,950654,950272,960070,956290,940109,953450,956308,949889,911212,894501,930415,940507,903344,260378,60*0
 span=1 total_down=111708160 until=1799035020 slots=120 slot_s=30 down=117*0,51019941,56388077,4300142
 span=1 user="dave" total_down=14268416 until=1799035020 slots=120 slot_s=30 down=117*0,2835301,10589602,843513
 span=1 user="alice" total_down=62902272 until=1799035020 slots=120 slot_s=30 down=117*0,43906073,17643799,1352400
 span=1 user="carol" total_down=34537472 until=1799035020 slots=120 slot_s=30 down=117*0,4278567,28154676,2104229
 span=2 total_down=111708160 until=1799035200 slots=96 slot_s=900 down=95*0,111708160,24*0
 span=2 user="dave" total_down=14268416 until=1799035200 slots=96 slot_s=900 down=95*0,14268416,24*0
 span=2 user="alice" total_down=62902272 until=1799035200 slots=96 slot_s=900 down=95*0,62902272,24*0
 span=2 user="carol" total_down=34537472 until=1799035200 slots=96 slot_s=900 down=95*0,34537472,24*0
 span=3 total_down=111708160 until=1799042400 slots=120 slot_s=21600 down=119*0,111708160
 span=3 user="dave" total_down=14268416 until=1799042400 slots=120 slot_s=21600 down=119*0,14268416
 span=3 user="alice" total_down=62902272 until=1799042400 slots=120 slot_s=21600 down=119*0,62902272
 span=3 user="carol" total_down=34537472 until=1799042400 slots=120 slot_s=21600 down=119*0,34537472
42648 rates limit_down_measured=1920379 disk_free=79918272512
42648 rows group="holidays" name="Summer in Norway.mkv" rows=peers
42688 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
42688 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b"
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c"
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee"
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
43136 rows group="holidays" part=2 rows=files
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" size=69206016 publisher="alice" time=1799027749 seeders=4 holders="alice\x0acarol\x0adave" holders_off="" piece_count=264 piece_length=262144 state=7 have=69206016 copies=4
43136 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 total_down=69206016 finished=1799034992 took_ms=36888 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034992 is_main=1 spark_down=1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,0
43136 pieces group="holidays" name="Summer in Norway.mkv" senders="34340864 carol\x0a21757952 alice\x0a13107200 dave\x0a" rates_down=82*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,0 pieces=264 length=262144 have=264*1 copies=264*0 source=2*129,128,130,129,130,4*129,128,2*129,128,129,2*128,130,2*129,128,2*130,3*128,2*129,130,2*128,129,130,2*129,128,129,128,129,130,129,5*128,2*130,2*128,3*130,2*128,129,128,4*129,128,129,130,129,128,129,3*128,130,3*128,130,2*128,2*130,128,130,129,6*128,129,2*128,2*129,2*128,130,128,129,130,128,129,3*128,129,130,2*128,129,2*128,129,128,2*129,2*128,2*129,128,3*130,129,128,129,130,128,129,128,130,2*128,2*129,128,129,128,130,129,130,128,129,128,2*129,128,129,6*128,129,4*128,2*129,6*128,130,129,128,129,130,128,2*129,2*128,130,128,2*130,2*129,2*128,2*130,128,129,2*130,5*128,3*129,128,130,128,130,128,129,2*128,130,129,128,129,130,3*128,129,3*128,3*129,128,129,128,129,128,130,128,130,129,2*128,129,128,129,128,129,2*128,130,2*128,130,2*128,129,130,129,2*128,130,3*128,129,128,129,128,2*130,128,129,128 down=82*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,0
43368 rows rows=news
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" size=69206016 publisher="alice" time=1799027749 seeders=4 holders="alice\x0acarol\x0adave" holders_off="" piece_count=264 piece_length=262144 state=7 have=69206016 copies=4
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="1f7b0e0ad4eb05da495d26a1d0501805c6f426fe0f471dd09273fd04d2f1e996" size=22020096 publisher="alice" time=1799024149 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="f99153615e838af33b8b24bdcd2533ebb16c7e880894d5a2f3eb0949ced9c3fb" size=12016896 is_directory=1 files=200 publisher="carol" time=1799016949 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
48771 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 rate_up=487345 total_down=69206016 total_up=589824 peers=1 takers=1 finished=1799034992 took_ms=36888 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034992 is_main=1 spark_down=1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,6*0 spark_up=31*0,487345
48771 rates limit_down_measured=1920379 limit_up_measured=487345 rate_up=487345 disk_free=79918272512
49022 rows group="holidays" part=2 rows=files
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" size=69206016 publisher="alice" time=1799027749 seeders=4 leechers=1 holders="alice\x0acarol\x0adave" holders_off="" piece_count=264 piece_length=262144 state=7 have=69206016 copies=4
49022 pieces group="holidays" name="Summer in Norway.mkv" senders="34340864 carol\x0a21757952 alice\x0a13107200 dave\x0a" rates_down=76*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,7*0 rates_up=118*0,487345,966424 pieces=264 length=262144 have=264*1 copies=264*0 source=2*129,128,130,129,130,4*129,128,2*129,128,129,2*128,130,2*129,128,2*130,3*128,2*129,130,2*128,129,130,2*129,128,129,128,129,130,129,5*128,2*130,2*128,3*130,2*128,129,128,4*129,128,129,130,129,128,129,3*128,130,3*128,130,2*128,2*130,128,130,129,6*128,129,2*128,2*129,2*128,130,128,129,130,128,129,3*128,129,130,2*128,129,2*128,129,128,2*129,2*128,2*129,128,3*130,129,128,129,130,128,129,128,130,2*128,2*129,128,129,128,130,129,130,128,129,128,2*129,128,129,6*128,129,4*128,2*129,6*128,130,129,128,129,130,128,2*129,2*128,130,128,2*130,2*129,2*128,2*130,128,129,2*130,5*128,3*129,128,130,128,130,128,129,2*128,130,129,128,129,130,3*128,129,3*128,3*129,128,129,128,129,128,130,128,130,129,2*128,129,128,129,128,129,2*128,130,2*128,130,2*128,129,130,129,2*128,130,3*128,129,128,129,128,2*130,128,129,128 down=76*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,7*0 up=118*0,487345,966424
49271 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="dora" address="192.0.2.6:50810" client="p2ptui 0.8.0" rate_up=1414831 total_up=1982464 load=-1 given=14,6,249,114,181,45,188,79,56*0 given_ago=12,58,152,233,327,428,518,630,56*0 rtt_ms=27 pieces=9 is_incoming=1 use=-1 interested=1 buckets="20000300020002000000222000000020" map="090000000000000000000000000000000000000000009009000000000000000000000000000000900000000000000000000000000000000009000000000000000000000000000000000000000000000000000000009000000000900000090000000000000000000000000000000000000000000000000000000000009000000000000000"
49411 rows rows=news
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" size=69206016 publisher="alice" time=1799027749 seeders=4 leechers=1 holders="alice\x0acarol\x0adave" holders_off="" piece_count=264 piece_length=262144 state=7 have=69206016 copies=4
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="1f7b0e0ad4eb05da495d26a1d0501805c6f426fe0f471dd09273fd04d2f1e996" size=22020096 publisher="alice" time=1799024149 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="f99153615e838af33b8b24bdcd2533ebb16c7e880894d5a2f3eb0949ced9c3fb" size=12016896 is_directory=1 files=200 publisher="carol" time=1799016949 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
49520 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 rate_up=1671767 total_down=69206016 total_up=2621440 peers=1 takers=1 finished=1799034992 took_ms=36888 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034992 is_main=1 spark_down=1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,7*0 spark_up=30*0,487345,966424
49520 rates limit_down_measured=1920379 limit_up_measured=1671767 rate_up=1671767 disk_free=79918272512
50023 pieces group="holidays" name="Summer in Norway.mkv" senders="34340864 carol\x0a21757952 alice\x0a13107200 dave\x0a" rates_down=75*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,8*0 rates_up=117*0,487345,966424,2144115 pieces=264 length=262144 have=264*1 copies=264*0 source=2*129,128,130,129,130,4*129,128,2*129,128,129,2*128,130,2*129,128,2*130,3*128,2*129,130,2*128,129,130,2*129,128,129,128,129,130,129,5*128,2*130,2*128,3*130,2*128,129,128,4*129,128,129,130,129,128,129,3*128,130,3*128,130,2*128,2*130,128,130,129,6*128,129,2*128,2*129,2*128,130,128,129,130,128,129,3*128,129,130,2*128,129,2*128,129,128,2*129,2*128,2*129,128,3*130,129,128,129,130,128,129,128,130,2*128,2*129,128,129,128,130,129,130,128,129,128,2*129,128,129,6*128,129,4*128,2*129,6*128,130,129,128,129,130,128,2*129,2*128,130,128,2*130,2*129,2*128,2*130,128,129,2*130,5*128,3*129,128,130,128,130,128,129,2*128,130,129,128,129,130,3*128,129,3*128,3*129,128,129,128,129,128,130,128,130,129,2*128,129,128,129,128,129,2*128,130,2*128,130,2*128,129,130,129,2*128,130,3*128,129,128,129,128,2*130,128,129,128 down=75*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,8*0 up=117*0,487345,966424,2144115
50023 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="dora" address="192.0.2.6:50810" client="p2ptui 0.8.0" rate_up=2144115 total_up=4079616 load=-1 rates_up=119*0,1688570 given=116,63,78,219,258,108,145,211,14,6,249,114,181,45,188,79,48*0 given_ago=14,78,167,268,358,433,534,624,717,811,905,986,1080,1181,1271,1383,48*0 rtt_ms=21 pieces=21 is_incoming=1 use=-1 interested=1 buckets="32000320030103010200222002200022" map="090009000000090000000000000000000000000000009009000000900000000000000000000009900000000000000000090000000009000009000000000009000000000000000000900000000000000000000000009000000000900000090000000000000000000000900000009000000000000000000000000000009000000099000000"
50277 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 rate_up=2264038 total_down=69206016 total_up=4767744 peers=1 takers=1 finished=1799034992 took_ms=36888 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034992 is_main=1 spark_down=1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,8*0 spark_up=29*0,487345,966424,2144115
50277 rates limit_down_measured=1920379 limit_up_measured=2264038 rate_up=2264038 disk_free=79918272512
50513 rows rows=traffic
 total_down=69206016 total_up=2621440 until=1799035001 slots=60 slot_s=1 down=14*0,1016845,1858286,1861288,1884078,1897300,1913602,1903870,1874346,1905875,1904271,1766139,1805573,1904544,1907114,1889603,1902998,1907130,1900544,1900545,1899779,1843247,1860302,1821106,1857936,1907901,1900544,1910343,1905994,1899779,1910326,1837613,1853490,1871248,1851393,1870922,1884160,1862198,553784,68*0 up=57*0,1861982,759458,61*0
 user="dave" total_down=13008896 until=1799035001 slots=60 slot_s=1 down=14*0,167752,343069,350634,353878,3*360448,350634,353662,360519,330965,340779,370407,357204,343858,353723,2*360448,350651,353716,341130,337346,353646,360518,360593,360448,350651,353646,370084,357270,324316,340465,2*360448,350683,353829,372209,117475,68*0
 user="alice" total_down=21659648 until=1799035001 slots=60 slot_s=1 down=14*0,316696,577281,3*589824,599638,596394,589824,599275,596520,550491,563621,599875,596394,589471,599385,596410,589824,599622,596173,551081,573066,586270,593134,596654,589824,599622,596058,589586,599606,556989,563136,599588,596444,2*589824,586645,175931,68*0
 user="carol" total_down=34537472 until=1799035001 slots=60 slot_s=1 down=14*0,532397,937936,920830,940376,947028,953516,947028,933888,952938,947232,884683,901173,934262,953516,956274,949890,3*950272,949890,951036,949890,881190,904284,950654,950272,960070,956290,940109,953450,956308,949889,911212,894501,930415,940507,903344,260378,68*0
 span=1 total_down=111708160 total_up=2621440 until=1799035020 slots=120 slot_s=30 down=117*0,51019941,56388077,4300142 up=119*0,2621440
 span=1 user="dave" total_down=14268416 until=1799035020 slots=120 slot_s=30 down=117*0,2835301,10589602,843513
 span=1 user="alice" total_down=62902272 until=1799035020 slots=120 slot_s=30 down=117*0,43906073,17643799,1352400
 span=1 user="carol" total_down=34537472 until=1799035020 slots=120 slot_s=30 down=117*0,4278567,28154676,2104229
 span=2 total_down=111708160 total_up=2621440 until=1799035200 slots=96 slot_s=900 down=95*0,111708160,24*0 up=95*0,2621440,24*0
 span=2 user="dave" total_down=14268416 until=1799035200 slots=96 slot_s=900 down=95*0,14268416,24*0
 span=2 user="alice" total_down=62902272 until=1799035200 slots=96 slot_s=900 down=95*0,62902272,24*0
 span=2 user="carol" total_down=34537472 until=1799035200 slots=96 slot_s=900 down=95*0,34537472,24*0
 span=3 total_down=111708160 total_up=2621440 until=1799042400 slots=120 slot_s=21600 down=119*0,111708160 up=119*0,2621440
 span=3 user="dave" total_down=14268416 until=1799042400 slots=120 slot_s=21600 down=119*0,14268416
 span=3 user="alice" total_down=62902272 until=1799042400 slots=120 slot_s=21600 down=119*0,62902272
 span=3 user="carol" total_down=34537472 until=1799042400 slots=120 slot_s=21600 down=119*0,34537472
50558 rows rows=news
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" size=69206016 publisher="alice" time=1799027749 seeders=4 leechers=1 holders="alice\x0acarol\x0adave" holders_off="" piece_count=264 piece_length=262144 state=7 have=69206016 copies=4
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="1f7b0e0ad4eb05da495d26a1d0501805c6f426fe0f471dd09273fd04d2f1e996" size=22020096 publisher="alice" time=1799024149 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="f99153615e838af33b8b24bdcd2533ebb16c7e880894d5a2f3eb0949ced9c3fb" size=12016896 is_directory=1 files=200 publisher="carol" time=1799016949 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
50561 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
50561 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b"
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c"
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee"
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22" rate_up=2439266
50777 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="dora" address="192.0.2.6:50810" client="p2ptui 0.8.0" rate_up=2543543 total_up=6291456 load=-1 rates_up=118*0,1688570,2439266 given=244,217,151,84,170,44,243,33,116,63,78,219,258,108,145,211,14,6,249,114,181,45,188,79,40*0 given_ago=0,94,182,280,346,456,544,640,737,832,921,1022,1112,1187,1288,1378,1471,1565,1659,1740,1834,1935,2025,2137,40*0 rtt_ms=26 pieces=36 is_incoming=1 use=-1 interested=1 buckets="33012421232103212320322002310222" map="090009000000090900000000000000009900000000099009000000900000009000000090000009900009000000000000090000000009000009090000000009000000000090009000900000900000000000000000099000000000900000090000000000000000000000900000909000090000000000000000009000009000000099000000"
51027 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 rate_up=2541827 total_down=69206016 total_up=6914048 peers=1 takers=1 finished=1799034992 took_ms=36888 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034992 is_main=1 spark_down=1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,9*0 spark_up=28*0,487345,966424,2144115,2541827
51027 rates limit_down_measured=1920379 limit_up_measured=2543543 rate_up=2541827 disk_free=79890391040
51027 pieces group="holidays" name="Summer in Norway.mkv" senders="34340864 carol\x0a21757952 alice\x0a13107200 dave\x0a" rates_down=74*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,9*0 rates_up=116*0,487345,966424,2144115,2541827 pieces=264 length=262144 have=264*1 copies=264*0 source=2*129,128,130,129,130,4*129,128,2*129,128,129,2*128,130,2*129,128,2*130,3*128,2*129,130,2*128,129,130,2*129,128,129,128,129,130,129,5*128,2*130,2*128,3*130,2*128,129,128,4*129,128,129,130,129,128,129,3*128,130,3*128,130,2*128,2*130,128,130,129,6*128,129,2*128,2*129,2*128,130,128,129,130,128,129,3*128,129,130,2*128,129,2*128,129,128,2*129,2*128,2*129,128,3*130,129,128,129,130,128,129,128,130,2*128,2*129,128,129,128,130,129,130,128,129,128,2*129,128,129,6*128,129,4*128,2*129,6*128,130,129,128,129,130,128,2*129,2*128,130,128,2*130,2*129,2*128,2*130,128,129,2*130,5*128,3*129,128,130,128,130,128,129,2*128,130,129,128,129,130,3*128,129,3*128,3*129,128,129,128,129,128,130,128,130,129,2*128,129,128,129,128,129,2*128,130,2*128,130,2*128,129,130,129,2*128,130,3*128,129,128,129,128,2*130,128,129,128 down=74*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,9*0 up=116*0,487345,966424,2144115,2541827
51512 rows rows=traffic
 total_down=69206016 total_up=8290304 until=1799035002 slots=60 slot_s=1 down=13*0,1016845,1858286,1861288,1884078,1897300,1913602,1903870,1874346,1905875,1904271,1766139,1805573,1904544,1907114,1889603,1902998,1907130,1900544,1900545,1899779,1843247,1860302,1821106,1857936,1907901,1900544,1910343,1905994,1899779,1910326,1837613,1853490,1871248,1851393,1870922,1884160,1862198,553784,69*0 up=56*0,1861982,2804758,2813048,810516,60*0
 user="dave" total_down=13008896 until=1799035002 slots=60 slot_s=1 down=13*0,167752,343069,350634,353878,3*360448,350634,353662,360519,330965,340779,370407,357204,343858,353723,2*360448,350651,353716,341130,337346,353646,360518,360593,360448,350651,353646,370084,357270,324316,340465,2*360448,350683,353829,372209,117475,69*0
 user="alice" total_down=21659648 until=1799035002 slots=60 slot_s=1 down=13*0,316696,577281,3*589824,599638,596394,589824,599275,596520,550491,563621,599875,596394,589471,599385,596410,589824,599622,596173,551081,573066,586270,593134,596654,589824,599622,596058,589586,599606,556989,563136,599588,596444,2*589824,586645,175931,69*0
 user="carol" total_down=34537472 until=1799035002 slots=60 slot_s=1 down=13*0,532397,937936,920830,940376,947028,953516,947028,933888,952938,947232,884683,901173,934262,953516,956274,949890,3*950272,949890,951036,949890,881190,904284,950654,950272,960070,956290,940109,953450,956308,949889,911212,894501,930415,940507,903344,260378,69*0
 span=1 total_down=111708160 total_up=8290304 until=1799035020 slots=120 slot_s=30 down=117*0,51019941,56388077,4300142 up=119*0,8290304
 span=1 user="dave" total_down=14268416 until=1799035020 slots=120 slot_s=30 down=117*0,2835301,10589602,843513
 span=1 user="alice" total_down=62902272 until=1799035020 slots=120 slot_s=30 down=117*0,43906073,17643799,1352400
 span=1 user="carol" total_down=34537472 until=1799035020 slots=120 slot_s=30 down=117*0,4278567,28154676,2104229
 span=2 total_down=111708160 total_up=8290304 until=1799035200 slots=96 slot_s=900 down=95*0,111708160,24*0 up=95*0,8290304,24*0
 span=2 user="dave" total_down=14268416 until=1799035200 slots=96 slot_s=900 down=95*0,14268416,24*0
 span=2 user="alice" total_down=62902272 until=1799035200 slots=96 slot_s=900 down=95*0,62902272,24*0
 span=2 user="carol" total_down=34537472 until=1799035200 slots=96 slot_s=900 down=95*0,34537472,24*0
 span=3 total_down=111708160 total_up=8290304 until=1799042400 slots=120 slot_s=21600 down=119*0,111708160 up=119*0,8290304
 span=3 user="dave" total_down=14268416 until=1799042400 slots=120 slot_s=21600 down=119*0,14268416
 span=3 user="alice" total_down=62902272 until=1799042400 slots=120 slot_s=21600 down=119*0,62902272
 span=3 user="carol" total_down=34537472 until=1799042400 slots=120 slot_s=21600 down=119*0,34537472
51536 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="dora" address="192.0.2.6:50810" client="p2ptui 0.8.0" rate_up=2677842 total_up=8388608 load=-1 rates_up=117*0,1688570,2439266,2642250 given=167,68,40,229,65,210,21,191,251,244,217,151,84,170,44,243,33,116,63,78,219,258,108,145,211,14,6,249,114,181,45,188,79,31*0 given_ago=22,66,97,207,291,375,477,569,661,757,851,939,1037,1103,1213,1301,1397,1494,1589,1678,1779,1869,1944,2045,2135,2228,2322,2416,2497,2591,2692,2782,2894,31*0 rtt_ms=32 pieces=50 is_incoming=1 use=-1 interested=1 buckets="33213432332104212320322103323342" map="090009000000090900009000000000009900000900099009000900900000009090900090000009900009000000000000090000000009000099090000000009000000000090009000900000900000000000000000099000000000900000090090000000000000000009900000909000090000900009000090009900009090009099000000"
51561 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
51561 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b"
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c"
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee"
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22" rate_up=2642250
51786 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 rate_up=2736632 total_down=69206016 total_up=9125888 peers=1 takers=1 finished=1799034992 took_ms=36888 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034992 is_main=1 spark_down=1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,9*0 spark_up=28*0,487345,966424,2144115,2541827
51786 rates limit_down_measured=1920379 limit_up_measured=2736632 rate_up=2736632 disk_free=79890391040
52042 pieces group="holidays" name="Summer in Norway.mkv" senders="34340864 carol\x0a21757952 alice\x0a13107200 dave\x0a" rates_down=73*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,10*0 rates_up=115*0,487345,966424,2144115,2541827,2753640 pieces=264 length=262144 have=264*1 copies=264*0 source=2*129,128,130,129,130,4*129,128,2*129,128,129,2*128,130,2*129,128,2*130,3*128,2*129,130,2*128,129,130,2*129,128,129,128,129,130,129,5*128,2*130,2*128,3*130,2*128,129,128,4*129,128,129,130,129,128,129,3*128,130,3*128,130,2*128,2*130,128,130,129,6*128,129,2*128,2*129,2*128,130,128,129,130,128,129,3*128,129,130,2*128,129,2*128,129,128,2*129,2*128,2*129,128,3*130,129,128,129,130,128,129,128,130,2*128,2*129,128,129,128,130,129,130,128,129,128,2*129,128,129,6*128,129,4*128,2*129,6*128,130,129,128,129,130,128,2*129,2*128,130,128,2*130,2*129,2*128,2*130,128,129,2*130,5*128,3*129,128,130,128,130,128,129,2*128,130,129,128,129,130,3*128,129,3*128,3*129,128,129,128,129,128,130,128,130,129,2*128,129,128,129,128,129,2*128,130,2*128,130,2*128,129,130,129,2*128,130,3*128,129,128,129,128,2*130,128,129,128 down=73*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,10*0 up=115*0,487345,966424,2144115,2541827,2753640
52292 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="dora" address="192.0.2.6:50810" client="p2ptui 0.8.0" rate_up=2742083 total_up=10534912 load=-1 rates_up=117*0,1688570,2439266,2642250 given=162,176,29,168,62,109,194,204,91,167,68,40,229,65,210,21,191,251,244,217,151,84,170,44,243,33,116,63,78,219,258,108,145,211,14,6,249,114,181,45,188,79,22*0 given_ago=25,54,146,241,327,422,511,596,693,726,821,852,962,1046,1130,1232,1324,1416,1512,1606,1694,1792,1858,1968,2056,2152,2249,2344,2433,2534,2624,2699,2800,2890,2983,3077,3171,3252,3346,3447,3537,3649,22*0 rtt_ms=21 pieces=62 is_incoming=1 use=-1 interested=1 buckets="33223443332305212320522223334342" map="090009000000090900009000000090009900000900099009000900990000099090900090000009900009000000909000090000000009900099090000000009000000000090009000900000900000000000000099099000000000900000090090090000000009000009900000909000090000909009900090009900009090009099000000"
52540 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 rate_up=2785865 total_down=69206016 total_up=11272192 peers=1 takers=1 finished=1799034992 took_ms=36888 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034992 is_main=1 spark_down=1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,10*0 spark_up=27*0,487345,966424,2144115,2541827,2753640
52540 rates limit_down_measured=1920379 limit_up_measured=2785865 rate_up=2785865 disk_free=79890391040
53042 pieces group="holidays" name="Summer in Norway.mkv" senders="34340864 carol\x0a21757952 alice\x0a13107200 dave\x0a" rates_down=72*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,11*0 rates_up=114*0,487345,966424,2144115,2541827,2753640,2782769 pieces=264 length=262144 have=264*1 copies=264*0 source=2*129,128,130,129,130,4*129,128,2*129,128,129,2*128,130,2*129,128,2*130,3*128,2*129,130,2*128,129,130,2*129,128,129,128,129,130,129,5*128,2*130,2*128,3*130,2*128,129,128,4*129,128,129,130,129,128,129,3*128,130,3*128,130,2*128,2*130,128,130,129,6*128,129,2*128,2*129,2*128,130,128,129,130,128,129,3*128,129,130,2*128,129,2*128,129,128,2*129,2*128,2*129,128,3*130,129,128,129,130,128,129,128,130,2*128,2*129,128,129,128,130,129,130,128,129,128,2*129,128,129,6*128,129,4*128,2*129,6*128,130,129,128,129,130,128,2*129,2*128,130,128,2*130,2*129,2*128,2*130,128,129,2*130,5*128,3*129,128,130,128,130,128,129,2*128,130,129,128,129,130,3*128,129,3*128,3*129,128,129,128,129,128,130,128,130,129,2*128,129,128,129,128,129,2*128,130,2*128,130,2*128,129,130,129,2*128,130,3*128,129,128,129,128,2*130,128,129,128 down=72*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,11*0 up=114*0,487345,966424,2144115,2541827,2753640,2782769
53042 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="dora" address="192.0.2.6:50810" client="p2ptui 0.8.0" rate_up=2782769 total_up=12681216 load=-1 rates_up=116*0,1688570,2439266,2642250,2749141 given=169,261,260,28,83,225,83,225,81,196,162,176,29,168,62,109,194,204,91,167,68,40,229,65,210,21,191,251,244,217,151,84,170,44,243,33,116,63,78,219,258,108,145,211,14,6,249,114,181,45,188,79,12*0 given_ago=18,61,158,250,339,403,436,453,527,618,711,807,899,994,1080,1175,1264,1349,1446,1479,1574,1605,1715,1799,1883,1985,2077,2169,2265,2359,2447,2545,2611,2721,2809,2905,3002,3097,3186,3287,3377,3452,3553,3643,3736,3830,3924,4005,4099,4200,4290,4402,12*0 rtt_ms=20 pieces=76 is_incoming=1 use=-1 interested=1 buckets="33233443444305222321533323364343" map="090009000000090900009000000990009900000900099009000900990000099090900090900009909099000090909000090000000009900099090000000009900000000090009000900000900000000009000099099000090000900000990090090900000009000009900000909000099990909009900090009900009090009099090000"
53293 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 rate_up=2811531 total_down=69206016 total_up=13418496 peers=1 takers=1 finished=1799034992 took_ms=36888 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034992 is_main=1 spark_down=1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,11*0 spark_up=26*0,487345,966424,2144115,2541827,2753640,2782769
53293 rates limit_down_measured=1920379 limit_up_measured=2811531 rate_up=2811531 disk_free=79890391040
53514 rows rows=traffic
 total_down=69206016 total_up=14041088 until=1799035004 slots=60 slot_s=1 down=11*0,1016845,1858286,1861288,1884078,1897300,1913602,1903870,1874346,1905875,1904271,1766139,1805573,1904544,1907114,1889603,1902998,1907130,1900544,1900545,1899779,1843247,1860302,1821106,1857936,1907901,1900544,1910343,1905994,1899779,1910326,1837613,1853490,1871248,1851393,1870922,1884160,1862198,553784,71*0 up=54*0,1861982,2804758,2813048,2843361,2871858,846081,60*0
 user="alice" total_down=21659648 until=1799035004 slots=60 slot_s=1 down=11*0,316696,577281,3*589824,599638,596394,589824,599275,596520,550491,563621,599875,596394,589471,599385,596410,589824,599622,596173,551081,573066,586270,593134,596654,589824,599622,596058,589586,599606,556989,563136,599588,596444,2*589824,586645,175931,71*0
 user="carol" total_down=34537472 until=1799035004 slots=60 slot_s=1 down=11*0,532397,937936,920830,940376,947028,953516,947028,933888,952938,947232,884683,901173,934262,953516,956274,949890,3*950272,949890,951036,949890,881190,904284,950654,950272,960070,956290,940109,953450,956308,949889,911212,894501,930415,940507,903344,260378,71*0
 user="dora" total_up=14041088 until=1799035004 slots=60 slot_s=1 up=54*0,1861982,2804758,2813048,2843361,2871858,846081,60*0
 span=1 total_down=111708160 total_up=14041088 until=1799035020 slots=120 slot_s=30 down=117*0,51019941,56388077,4300142 up=119*0,14041088
 span=1 user="dave" total_down=14268416 until=1799035020 slots=120 slot_s=30 down=117*0,2835301,10589602,843513
 span=1 user="alice" total_down=62902272 until=1799035020 slots=120 slot_s=30 down=117*0,43906073,17643799,1352400
 span=1 user="carol" total_down=34537472 until=1799035020 slots=120 slot_s=30 down=117*0,4278567,28154676,2104229
 span=2 total_down=111708160 total_up=14041088 until=1799035200 slots=96 slot_s=900 down=95*0,111708160,24*0 up=95*0,14041088,24*0
 span=2 user="dave" total_down=14268416 until=1799035200 slots=96 slot_s=900 down=95*0,14268416,24*0
 span=2 user="alice" total_down=62902272 until=1799035200 slots=96 slot_s=900 down=95*0,62902272,24*0
 span=2 user="carol" total_down=34537472 until=1799035200 slots=96 slot_s=900 down=95*0,34537472,24*0
 span=3 total_down=111708160 total_up=14041088 until=1799042400 slots=120 slot_s=21600 down=119*0,111708160 up=119*0,14041088
 span=3 user="dave" total_down=14268416 until=1799042400 slots=120 slot_s=21600 down=119*0,14268416
 span=3 user="alice" total_down=62902272 until=1799042400 slots=120 slot_s=21600 down=119*0,62902272
 span=3 user="carol" total_down=34537472 until=1799042400 slots=120 slot_s=21600 down=119*0,34537472
53565 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
53565 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b"
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c"
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee"
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22" rate_up=2809939
53799 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="dora" address="192.0.2.6:50810" client="p2ptui 0.8.0" rate_up=2752889 total_up=14778368 load=-1 rates_up=115*0,1688570,2439266,2642250,2749141,2809939 given=250,174,13,140,263,178,76,245,169,261,260,28,83,225,83,225,81,196,162,176,29,168,62,109,194,204,91,167,68,40,229,65,210,21,191,251,244,217,151,84,170,44,243,33,116,63,78,219,258,108,145,211,14,6,249,114,181,45,6*0 given_ago=35,84,177,268,355,449,546,636,738,813,910,1002,1091,1155,1188,1205,1279,1370,1463,1559,1651,1746,1832,1927,2016,2101,2198,2231,2326,2357,2467,2551,2635,2737,2829,2921,3017,3111,3199,3297,3363,3473,3561,3657,3754,3849,3938,4039,4129,4204,4305,4395,4488,4582,4676,4757,4851,4952,6*0 rtt_ms=21 pieces=89 is_incoming=1 use=-1 interested=1 buckets="34234453454305323321644323365445" map="090009000000990900009000000990009990000900099009000900999000099090900090900909909099000090909000090000000009900099090000090009900000000090099000900000900000000009000099999000090900900000999090090900000009000009900000909000099990909099900090009990009090009099099090"
54050 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 rate_up=2834103 total_down=69206016 total_up=15564800 peers=1 takers=1 finished=1799034992 took_ms=36888 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034992 is_main=1 spark_down=1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,12*0 spark_up=25*0,487345,966424,2144115,2541827,2753640,2782769,2834103
54050 rates limit_down_measured=1920379 limit_up_measured=2834103 rate_up=2834103 disk_free=79890391040
54050 pieces group="holidays" name="Summer in Norway.mkv" senders="34340864 carol\x0a21757952 alice\x0a13107200 dave\x0a" rates_down=71*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,12*0 rates_up=113*0,487345,966424,2144115,2541827,2753640,2782769,2834103 pieces=264 length=262144 have=264*1 copies=264*0 source=2*129,128,130,129,130,4*129,128,2*129,128,129,2*128,130,2*129,128,2*130,3*128,2*129,130,2*128,129,130,2*129,128,129,128,129,130,129,5*128,2*130,2*128,3*130,2*128,129,128,4*129,128,129,130,129,128,129,3*128,130,3*128,130,2*128,2*130,128,130,129,6*128,129,2*128,2*129,2*128,130,128,129,130,128,129,3*128,129,130,2*128,129,2*128,129,128,2*129,2*128,2*129,128,3*130,129,128,129,130,128,129,128,130,2*128,2*129,128,129,128,130,129,130,128,129,128,2*129,128,129,6*128,129,4*128,2*129,6*128,130,129,128,129,130,128,2*129,2*128,130,128,2*130,2*129,2*128,2*130,128,129,2*130,5*128,3*129,128,130,128,130,128,129,2*128,130,129,128,129,130,3*128,129,3*128,3*129,128,129,128,129,128,130,128,130,129,2*128,129,128,129,128,129,2*128,130,2*128,130,2*128,129,130,129,2*128,130,3*128,129,128,129,128,2*130,128,129,128 down=71*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,12*0 up=113*0,487345,966424,2144115,2541827,2753640,2782769,2834103
54546 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="dora" address="192.0.2.6:50810" client="p2ptui 0.8.0" rate_up=2818170 total_up=16973824 load=-1 rates_up=114*0,1688570,2439266,2642250,2749141,2809939,2770951 given=218,80,36,42,97,58,5,20,250,174,13,140,263,178,76,245,169,261,260,28,83,225,83,225,81,196,162,176,29,168,62,109,194,204,91,167,68,40,229,65,210,21,191,251,244,217,151,84,170,44,243,33,116,63,78,219,258,108,6*0 given_ago=1,92,183,292,369,459,550,644,733,835,928,1019,1106,1200,1297,1387,1489,1564,1661,1753,1842,1906,1939,1956,2030,2121,2214,2310,2402,2497,2583,2678,2767,2852,2949,2982,3077,3108,3218,3302,3386,3488,3580,3672,3768,3862,3950,4048,4114,4224,4312,4408,4505,4600,4689,4790,4880,4955,6*0 rtt_ms=13 pieces=104 is_incoming=1 use=-1 interested=1 buckets="44345555654425323321664323365555" map="090099000000990900099000009990009999000909099009000900999900099099999090900909909099000090909000990900000009900099090000090009900000000090099000900000900000000009000099999009990900900000999090090900000009000009900000909000099990909099900090009990909990009099099090"
54799 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 rate_up=2780950 total_down=69206016 total_up=17629184 peers=1 takers=1 finished=1799034992 took_ms=36888 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034992 is_main=1 spark_down=1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,12*0 spark_up=25*0,487345,966424,2144115,2541827,2753640,2782769,2834103
54799 rates limit_down_measured=1920379 limit_up_measured=2834103 rate_up=2780950 disk_free=79890391040
55060 pieces group="holidays" name="Summer in Norway.mkv" senders="34340864 carol\x0a21757952 alice\x0a13107200 dave\x0a" rates_down=70*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,13*0 rates_up=112*0,487345,966424,2144115,2541827,2753640,2782769,2834103,2813567 pieces=264 length=262144 have=264*1 copies=264*0 source=2*129,128,130,129,130,4*129,128,2*129,128,129,2*128,130,2*129,128,2*130,3*128,2*129,130,2*128,129,130,2*129,128,129,128,129,130,129,5*128,2*130,2*128,3*130,2*128,129,128,4*129,128,129,130,129,128,129,3*128,130,3*128,130,2*128,2*130,128,130,129,6*128,129,2*128,2*129,2*128,130,128,129,130,128,129,3*128,129,130,2*128,129,2*128,129,128,2*129,2*128,2*129,128,3*130,129,128,129,130,128,129,128,130,2*128,2*129,128,129,128,130,129,130,128,129,128,2*129,128,129,6*128,129,4*128,2*129,6*128,130,129,128,129,130,128,2*129,2*128,130,128,2*130,2*129,2*128,2*130,128,129,2*130,5*128,3*129,128,130,128,130,128,129,2*128,130,129,128,129,130,3*128,129,3*128,3*129,128,129,128,129,128,130,128,130,129,2*128,129,128,129,128,129,2*128,130,2*128,130,2*128,129,130,129,2*128,130,3*128,129,128,129,128,2*130,128,129,128 down=70*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,13*0 up=112*0,487345,966424,2144115,2541827,2753640,2782769,2834103,2813567
55298 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="dora" address="192.0.2.6:50810" client="p2ptui 0.8.0" rate_up=2844367 total_up=19103744 load=-1 rates_up=114*0,1688570,2439266,2642250,2749141,2809939,2770951 given=77,95,134,135,206,165,152,106,264,218,80,36,42,97,58,5,20,250,174,13,140,263,178,76,245,169,261,260,28,83,225,83,225,81,196,162,176,29,168,62,109,194,204,91,167,68,40,229,65,210,21,191,251,244,217,151,84,170,44,5*0 given_ago=5,37,126,202,303,383,486,584,667,741,845,936,1045,1122,1212,1303,1397,1486,1588,1681,1772,1859,1953,2050,2140,2242,2317,2414,2506,2595,2659,2692,2709,2783,2874,2967,3063,3155,3250,3336,3431,3520,3605,3702,3735,3830,3861,3971,4055,4139,4241,4333,4425,4521,4615,4703,4801,4867,4977,5*0 rtt_ms=24 pieces=117 is_incoming=1 use=-1 interested=1 buckets="44345555666435324342664343565556" map="090099000000990900099000009990009999000909099009000900999900099099999090900909999099090099909000990900000909900099090000090009900000009090099000900000990900000009009099999009990900900000999090090900000909090009900090999000099990909099900090009990909990009099099099"
55517 rows rows=traffic
 total_down=69206016 total_up=16826368 until=1799035006 slots=60 slot_s=1 down=9*0,1016845,1858286,1861288,1884078,1897300,1913602,1903870,1874346,1905875,1904271,1766139,1805573,1904544,1907114,1889603,1902998,1907130,1900544,1900545,1899779,1843247,1860302,1821106,1857936,1907901,1900544,1910343,1905994,1899779,1910326,1837613,1853490,1871248,1851393,1870922,1884160,1862198,553784,73*0 up=52*0,1861982,2804758,2813048,2843361,2871858,2811344,820017,61*0
 user="alice" total_down=21659648 until=1799035006 slots=60 slot_s=1 down=9*0,316696,577281,3*589824,599638,596394,589824,599275,596520,550491,563621,599875,596394,589471,599385,596410,589824,599622,596173,551081,573066,586270,593134,596654,589824,599622,596058,589586,599606,556989,563136,599588,596444,2*589824,586645,175931,73*0
 user="carol" total_down=34537472 until=1799035006 slots=60 slot_s=1 down=9*0,532397,937936,920830,940376,947028,953516,947028,933888,952938,947232,884683,901173,934262,953516,956274,949890,3*950272,949890,951036,949890,881190,904284,950654,950272,960070,956290,940109,953450,956308,949889,911212,894501,930415,940507,903344,260378,73*0
 user="dora" total_up=16826368 until=1799035006 slots=60 slot_s=1 up=52*0,1861982,2804758,2813048,2843361,2871858,2811344,820017,61*0
 span=1 total_down=111708160 total_up=16826368 until=1799035020 slots=120 slot_s=30 down=117*0,51019941,56388077,4300142 up=119*0,16826368
 span=1 user="alice" total_down=62902272 until=1799035020 slots=120 slot_s=30 down=117*0,43906073,17643799,1352400
 span=1 user="carol" total_down=34537472 until=1799035020 slots=120 slot_s=30 down=117*0,4278567,28154676,2104229
 span=1 user="dora" total_up=16826368 until=1799035020 slots=120 slot_s=30 up=119*0,16826368
 span=2 total_down=111708160 total_up=16826368 until=1799035200 slots=96 slot_s=900 down=95*0,111708160,24*0 up=95*0,16826368,24*0
 span=2 user="alice" total_down=62902272 until=1799035200 slots=96 slot_s=900 down=95*0,62902272,24*0
 span=2 user="carol" total_down=34537472 until=1799035200 slots=96 slot_s=900 down=95*0,34537472,24*0
 span=2 user="dora" total_up=16826368 until=1799035200 slots=96 slot_s=900 up=95*0,16826368,24*0
 span=3 total_down=111708160 total_up=16826368 until=1799042400 slots=120 slot_s=21600 down=119*0,111708160 up=119*0,16826368
 span=3 user="alice" total_down=62902272 until=1799042400 slots=120 slot_s=21600 down=119*0,62902272
 span=3 user="carol" total_down=34537472 until=1799042400 slots=120 slot_s=21600 down=119*0,34537472
 span=3 user="dora" total_up=16826368 until=1799042400 slots=120 slot_s=21600 up=119*0,16826368
55552 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 rate_up=2862885 total_down=69206016 total_up=19841024 peers=1 takers=1 finished=1799034992 took_ms=36888 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034992 is_main=1 spark_down=1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,13*0 spark_up=24*0,487345,966424,2144115,2541827,2753640,2782769,2834103,2813567
55552 rates limit_down_measured=1920379 limit_up_measured=2862885 rate_up=2862885 disk_free=79890391040
55566 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
55566 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b"
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c"
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee"
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22" rate_up=2847178
55804 pieces group="holidays" name="Summer in Norway.mkv" senders="34340864 carol\x0a21757952 alice\x0a13107200 dave\x0a" rates_down=69*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,14*0 rates_up=111*0,487345,966424,2144115,2541827,2753640,2782769,2834103,2813567,2806938 pieces=264 length=262144 have=264*1 copies=264*0 source=2*129,128,130,129,130,4*129,128,2*129,128,129,2*128,130,2*129,128,2*130,3*128,2*129,130,2*128,129,130,2*129,128,129,128,129,130,129,5*128,2*130,2*128,3*130,2*128,129,128,4*129,128,129,130,129,128,129,3*128,130,3*128,130,2*128,2*130,128,130,129,6*128,129,2*128,2*129,2*128,130,128,129,130,128,129,3*128,129,130,2*128,129,2*128,129,128,2*129,2*128,2*129,128,3*130,129,128,129,130,128,129,128,130,2*128,2*129,128,129,128,130,129,130,128,129,128,2*129,128,129,6*128,129,4*128,2*129,6*128,130,129,128,129,130,128,2*129,2*128,130,128,2*130,2*129,2*128,2*130,128,129,2*130,5*128,3*129,128,130,128,130,128,129,2*128,130,129,128,129,130,3*128,129,3*128,3*129,128,129,128,129,128,130,128,130,129,2*128,129,128,129,128,129,2*128,130,2*128,130,2*128,129,130,129,2*128,130,3*128,129,128,129,128,2*130,128,129,128 down=69*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,14*0 up=111*0,487345,966424,2144115,2541827,2753640,2782769,2834103,2813567,2806938
56060 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="dora" address="192.0.2.6:50810" client="p2ptui 0.8.0" rate_up=2785536 total_up=21200896 load=-1 rates_up=113*0,1688570,2439266,2642250,2749141,2809939,2770951,2847178 given=161,182,228,253,43,183,74,39,77,95,134,135,206,165,152,106,264,218,80,36,42,97,58,5,20,250,174,13,140,263,178,76,245,169,261,260,28,83,225,83,225,81,196,162,176,29,168,62,109,194,204,91,167,68,40,229,65,210,21,5*0 given_ago=25,42,130,224,330,423,513,603,694,793,882,958,1059,1139,1242,1340,1423,1497,1601,1692,1801,1878,1968,2059,2153,2242,2344,2437,2528,2615,2709,2806,2896,2998,3073,3170,3262,3351,3415,3448,3465,3539,3630,3723,3819,3911,4006,4092,4187,4276,4361,4458,4491,4586,4617,4727,4811,4895,4997,5*0 rtt_ms=17 pieces=132 is_incoming=1 use=-1 interested=1 buckets="45346665776545325453665343575566" map="090099000000999900099000009990009999009909999009009900999900099099999090990999999099090099909090990900090909900099090000090009900000099090099000909000990909000909009099999009990900909000999090090900000909090009900090999000099999909099900090009990909990909099099099"
56307 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 rate_up=2852543 total_down=69206016 total_up=21987328 peers=1 takers=1 finished=1799034992 took_ms=36888 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034992 is_main=1 spark_down=1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,14*0 spark_up=23*0,487345,966424,2144115,2541827,2753640,2782769,2834103,2813567,2806938
56307 rates limit_down_measured=1920379 limit_up_measured=2862885 rate_up=2852543 disk_free=79890391040
56516 rows rows=traffic
 total_down=69206016 total_up=22609920 until=1799035007 slots=60 slot_s=1 down=8*0,1016845,1858286,1861288,1884078,1897300,1913602,1903870,1874346,1905875,1904271,1766139,1805573,1904544,1907114,1889603,1902998,1907130,1900544,1900545,1899779,1843247,1860302,1821106,1857936,1907901,1900544,1910343,1905994,1899779,1910326,1837613,1853490,1871248,1851393,1870922,1884160,1862198,553784,74*0 up=51*0,1861982,2804758,2813048,2843361,2871858,2811344,2861595,2888434,853540,60*0
 user="alice" total_down=21659648 until=1799035007 slots=60 slot_s=1 down=8*0,316696,577281,3*589824,599638,596394,589824,599275,596520,550491,563621,599875,596394,589471,599385,596410,589824,599622,596173,551081,573066,586270,593134,596654,589824,599622,596058,589586,599606,556989,563136,599588,596444,2*589824,586645,175931,74*0
 user="carol" total_down=34537472 until=1799035007 slots=60 slot_s=1 down=8*0,532397,937936,920830,940376,947028,953516,947028,933888,952938,947232,884683,901173,934262,953516,956274,949890,3*950272,949890,951036,949890,881190,904284,950654,950272,960070,956290,940109,953450,956308,949889,911212,894501,930415,940507,903344,260378,74*0
 user="dora" total_up=22609920 until=1799035007 slots=60 slot_s=1 up=51*0,1861982,2804758,2813048,2843361,2871858,2811344,2861595,2888434,853540,60*0
 span=1 total_down=111708160 total_up=22609920 until=1799035020 slots=120 slot_s=30 down=117*0,51019941,56388077,4300142 up=119*0,22609920
 span=1 user="alice" total_down=62902272 until=1799035020 slots=120 slot_s=30 down=117*0,43906073,17643799,1352400
 span=1 user="carol" total_down=34537472 until=1799035020 slots=120 slot_s=30 down=117*0,4278567,28154676,2104229
 span=1 user="dora" total_up=22609920 until=1799035020 slots=120 slot_s=30 up=119*0,22609920
 span=2 total_down=111708160 total_up=22609920 until=1799035200 slots=96 slot_s=900 down=95*0,111708160,24*0 up=95*0,22609920,24*0
 span=2 user="alice" total_down=62902272 until=1799035200 slots=96 slot_s=900 down=95*0,62902272,24*0
 span=2 user="carol" total_down=34537472 until=1799035200 slots=96 slot_s=900 down=95*0,34537472,24*0
 span=2 user="dora" total_up=22609920 until=1799035200 slots=96 slot_s=900 up=95*0,22609920,24*0
 span=3 total_down=111708160 total_up=22609920 until=1799042400 slots=120 slot_s=21600 down=119*0,111708160 up=119*0,22609920
 span=3 user="alice" total_down=62902272 until=1799042400 slots=120 slot_s=21600 down=119*0,62902272
 span=3 user="carol" total_down=34537472 until=1799042400 slots=120 slot_s=21600 down=119*0,34537472
 span=3 user="dora" total_up=22609920 until=1799042400 slots=120 slot_s=21600 up=119*0,22609920
56569 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
56569 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b"
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c"
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee"
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22" rate_up=2858987
56808 pieces group="holidays" name="Summer in Norway.mkv" senders="34340864 carol\x0a21757952 alice\x0a13107200 dave\x0a" rates_down=68*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,15*0 rates_up=110*0,487345,966424,2144115,2541827,2753640,2782769,2834103,2813567,2806938,2823440 pieces=264 length=262144 have=264*1 copies=264*0 source=2*129,128,130,129,130,4*129,128,2*129,128,129,2*128,130,2*129,128,2*130,3*128,2*129,130,2*128,129,130,2*129,128,129,128,129,130,129,5*128,2*130,2*128,3*130,2*128,129,128,4*129,128,129,130,129,128,129,3*128,130,3*128,130,2*128,2*130,128,130,129,6*128,129,2*128,2*129,2*128,130,128,129,130,128,129,3*128,129,130,2*128,129,2*128,129,128,2*129,2*128,2*129,128,3*130,129,128,129,130,128,129,128,130,2*128,2*129,128,129,128,130,129,130,128,129,128,2*129,128,129,6*128,129,4*128,2*129,6*128,130,129,128,129,130,128,2*129,2*128,130,128,2*130,2*129,2*128,2*130,128,129,2*130,5*128,3*129,128,130,128,130,128,129,2*128,130,129,128,129,130,3*128,129,3*128,3*129,128,129,128,129,128,130,128,130,129,2*128,129,128,129,128,129,2*128,130,2*128,130,2*128,129,130,129,2*128,130,3*128,129,128,129,128,2*130,128,129,128 down=68*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,15*0 up=110*0,487345,966424,2144115,2541827,2753640,2782769,2834103,2813567,2806938,2823440
56808 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="dora" address="192.0.2.6:50810" client="p2ptui 0.8.0" rate_up=2823440 total_up=23396352 load=-1 rates_up=112*0,1688570,2439266,2642250,2749141,2809939,2770951,2847178,2858987 given=221,110,153,166,24,133,11,242,161,182,228,253,43,183,74,39,77,95,134,135,206,165,152,106,264,218,80,36,42,97,58,5,20,250,174,13,140,263,178,76,245,169,261,260,28,83,225,83,225,81,196,162,176,29,168,62,109,7*0 given_ago=11,66,170,250,346,435,523,609,699,795,883,977,1083,1176,1266,1356,1447,1546,1635,1711,1812,1892,1995,2093,2176,2250,2354,2445,2554,2631,2721,2812,2906,2995,3097,3190,3281,3368,3462,3559,3649,3751,3826,3923,4015,4104,4168,4201,4218,4292,4383,4476,4572,4664,4759,4845,4940,7*0 rtt_ms=21 pieces=145 is_incoming=1 use=-1 interested=1 buckets="46446775787645326464766343575666" map="090099000090999900099009009990009999009909999009999900999900099099999090990999999999090999909090999900090909900099090000090009900000999090099000909000999909000999009999999009990900999000999090090900000909090009900090999000099999909099900090099990909990909099099099"
57061 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 rate_up=2866638 total_down=69206016 total_up=24182784 peers=1 takers=1 finished=1799034992 took_ms=36888 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034992 is_main=1 spark_down=1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,15*0 spark_up=22*0,487345,966424,2144115,2541827,2753640,2782769,2834103,2813567,2806938,2823440
57061 rates limit_down_measured=1920379 limit_up_measured=2893217 rate_up=2866638 disk_free=79890391040
57562 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="dora" address="192.0.2.6:50810" client="p2ptui 0.8.0" rate_up=2851909 total_up=25608192 load=-1 rates_up=111*0,1688570,2439266,2642250,2749141,2809939,2770951,2847178,2858987,2823590 given=53,232,41,209,32,192,72,139,221,110,153,166,24,133,11,242,161,182,228,253,43,183,74,39,77,95,134,135,206,165,152,106,264,218,80,36,42,97,58,5,20,250,174,13,140,263,178,76,245,169,261,260,28,83,225,83,225,7*0 given_ago=1,80,180,271,367,464,547,640,739,820,924,1004,1100,1189,1277,1363,1453,1549,1637,1731,1837,1930,2020,2110,2201,2300,2389,2465,2566,2646,2749,2847,2930,3004,3108,3199,3308,3385,3475,3566,3660,3749,3851,3944,4035,4122,4216,4313,4403,4505,4580,4677,4769,4858,4922,4955,4972,7*0 rtt_ms=16 pieces=158 is_incoming=1 use=-1 interested=1 buckets="46457775887646338465766444775766" map="090099000090999900099009009990099999009999999009999900999900099099999099990999999999090999909090999900090909990099090000090009900900999099999000909000999909009999009999999009990900999000999099090900000909090099900090999099099999909099900090999990909990909099099099"
57815 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 rate_up=2822366 total_down=69206016 total_up=26279936 peers=1 takers=1 finished=1799034992 took_ms=36888 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034992 is_main=1 spark_down=1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,16*0 spark_up=21*0,487345,966424,2144115,2541827,2753640,2782769,2834103,2813567,2806938,2823440,2822366
57815 rates limit_down_measured=1920379 limit_up_measured=2893217 rate_up=2822366 disk_free=79890391040
57815 pieces group="holidays" name="Summer in Norway.mkv" senders="34340864 carol\x0a21757952 alice\x0a13107200 dave\x0a" rates_down=67*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,16*0 rates_up=109*0,487345,966424,2144115,2541827,2753640,2782769,2834103,2813567,2806938,2823440,2822366 pieces=264 length=262144 have=264*1 copies=264*0 source=2*129,128,130,129,130,4*129,128,2*129,128,129,2*128,130,2*129,128,2*130,3*128,2*129,130,2*128,129,130,2*129,128,129,128,129,130,129,5*128,2*130,2*128,3*130,2*128,129,128,4*129,128,129,130,129,128,129,3*128,130,3*128,130,2*128,2*130,128,130,129,6*128,129,2*128,2*129,2*128,130,128,129,130,128,129,3*128,129,130,2*128,129,2*128,129,128,2*129,2*128,2*129,128,3*130,129,128,129,130,128,129,128,130,2*128,2*129,128,129,128,130,129,130,128,129,128,2*129,128,129,6*128,129,4*128,2*129,6*128,130,129,128,129,130,128,2*129,2*128,130,128,2*130,2*129,2*128,2*130,128,129,2*130,5*128,3*129,128,130,128,130,128,129,2*128,130,129,128,129,130,3*128,129,3*128,3*129,128,129,128,129,128,130,128,130,129,2*128,129,128,129,128,129,2*128,130,2*128,130,2*128,129,130,129,2*128,130,3*128,129,128,129,128,2*130,128,129,128 down=67*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,16*0 up=109*0,487345,966424,2144115,2541827,2753640,2782769,2834103,2813567,2806938,2823440,2822366
58315 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="dora" address="192.0.2.6:50810" client="p2ptui 0.8.0" rate_up=2861614 total_up=27754496 load=-1 rates_up=111*0,1688570,2439266,2642250,2749141,2809939,2770951,2847178,2858987,2823590 given=123,190,262,125,155,132,184,207,102,53,232,41,209,32,192,72,139,221,110,153,166,24,133,11,242,161,182,228,253,43,183,74,39,77,95,134,135,206,165,152,106,264,218,80,36,42,97,58,5,20,250,174,13,140,263,178,8*0 given_ago=2*10,115,204,296,381,475,560,667,754,833,933,1024,1120,1217,1300,1393,1492,1573,1677,1757,1853,1942,2030,2116,2206,2302,2390,2484,2590,2683,2773,2863,2954,3053,3142,3218,3319,3399,3502,3600,3683,3757,3861,3952,4061,4138,4228,4319,4413,4502,4604,4697,4788,4875,4969,8*0 rtt_ms=24 pieces=173 is_incoming=1 use=-1 interested=1 buckets="58558786887656358475767445776767" map="090099099990999900999009009990099999099999999009999990999900999099999099990999999999090999909090999909090909990099090000090099900909999099999000909000999999009999009999999009990900999900999099090900000909099099900090999099099999909999900090999990909990909099099999"
58520 rows rows=traffic
 total_down=69206016 total_up=25444352 until=1799035009 slots=60 slot_s=1 down=6*0,1016845,1858286,1861288,1884078,1897300,1913602,1903870,1874346,1905875,1904271,1766139,1805573,1904544,1907114,1889603,1902998,1907130,1900544,1900545,1899779,1843247,1860302,1821106,1857936,1907901,1900544,1910343,1905994,1899779,1910326,1837613,1853490,1871248,1851393,1870922,1884160,1862198,553784,76*0 up=49*0,1861982,2804758,2813048,2843361,2871858,2811344,2861595,2888434,2843854,844118,61*0
 user="alice" total_down=21659648 until=1799035009 slots=60 slot_s=1 down=6*0,316696,577281,3*589824,599638,596394,589824,599275,596520,550491,563621,599875,596394,589471,599385,596410,589824,599622,596173,551081,573066,586270,593134,596654,589824,599622,596058,589586,599606,556989,563136,599588,596444,2*589824,586645,175931,76*0
 user="carol" total_down=34537472 until=1799035009 slots=60 slot_s=1 down=6*0,532397,937936,920830,940376,947028,953516,947028,933888,952938,947232,884683,901173,934262,953516,956274,949890,3*950272,949890,951036,949890,881190,904284,950654,950272,960070,956290,940109,953450,956308,949889,911212,894501,930415,940507,903344,260378,76*0
 user="dora" total_up=25444352 until=1799035009 slots=60 slot_s=1 up=49*0,1861982,2804758,2813048,2843361,2871858,2811344,2861595,2888434,2843854,844118,61*0
 span=1 total_down=111708160 total_up=25444352 until=1799035020 slots=120 slot_s=30 down=117*0,51019941,56388077,4300142 up=119*0,25444352
 span=1 user="alice" total_down=62902272 until=1799035020 slots=120 slot_s=30 down=117*0,43906073,17643799,1352400
 span=1 user="carol" total_down=34537472 until=1799035020 slots=120 slot_s=30 down=117*0,4278567,28154676,2104229
 span=1 user="dora" total_up=25444352 until=1799035020 slots=120 slot_s=30 up=119*0,25444352
 span=2 total_down=111708160 total_up=25444352 until=1799035200 slots=96 slot_s=900 down=95*0,111708160,24*0 up=95*0,25444352,24*0
 span=2 user="alice" total_down=62902272 until=1799035200 slots=96 slot_s=900 down=95*0,62902272,24*0
 span=2 user="carol" total_down=34537472 until=1799035200 slots=96 slot_s=900 down=95*0,34537472,24*0
 span=2 user="dora" total_up=25444352 until=1799035200 slots=96 slot_s=900 up=95*0,25444352,24*0
 span=3 total_down=111708160 total_up=25444352 until=1799042400 slots=120 slot_s=21600 down=119*0,111708160 up=119*0,25444352
 span=3 user="alice" total_down=62902272 until=1799042400 slots=120 slot_s=21600 down=119*0,62902272
 span=3 user="carol" total_down=34537472 until=1799042400 slots=120 slot_s=21600 down=119*0,34537472
 span=3 user="dora" total_up=25444352 until=1799042400 slots=120 slot_s=21600 up=119*0,25444352
58565 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 rate_up=2827771 total_down=69206016 total_up=28426240 peers=1 takers=1 finished=1799034992 took_ms=36888 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034992 is_main=1 spark_down=1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,16*0 spark_up=21*0,487345,966424,2144115,2541827,2753640,2782769,2834103,2813567,2806938,2823440,2822366
58565 rates limit_down_measured=1920379 limit_up_measured=2893217 rate_up=2827771 disk_free=79890391040
58570 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
58570 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b"
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c"
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee"
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22" rate_up=2853944
58821 pieces group="holidays" name="Summer in Norway.mkv" senders="34340864 carol\x0a21757952 alice\x0a13107200 dave\x0a" rates_down=66*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,17*0 rates_up=108*0,487345,966424,2144115,2541827,2753640,2782769,2834103,2813567,2806938,2823440,2822366,2807430 pieces=264 length=262144 have=264*1 copies=264*0 source=2*129,128,130,129,130,4*129,128,2*129,128,129,2*128,130,2*129,128,2*130,3*128,2*129,130,2*128,129,130,2*129,128,129,128,129,130,129,5*128,2*130,2*128,3*130,2*128,129,128,4*129,128,129,130,129,128,129,3*128,130,3*128,130,2*128,2*130,128,130,129,6*128,129,2*128,2*129,2*128,130,128,129,130,128,129,3*128,129,130,2*128,129,2*128,129,128,2*129,2*128,2*129,128,3*130,129,128,129,130,128,129,128,130,2*128,2*129,128,129,128,130,129,130,128,129,128,2*129,128,129,6*128,129,4*128,2*129,6*128,130,129,128,129,130,128,2*129,2*128,130,128,2*130,2*129,2*128,2*130,128,129,2*130,5*128,3*129,128,130,128,130,128,129,2*128,130,129,128,129,130,3*128,129,3*128,3*129,128,129,128,129,128,130,128,130,129,2*128,129,128,129,128,129,2*128,130,2*128,130,2*128,129,130,129,2*128,130,3*128,129,128,129,128,2*130,128,129,128 down=66*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,17*0 up=108*0,487345,966424,2144115,2541827,2753640,2782769,2834103,2813567,2806938,2823440,2822366,2807430
59070 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="dora" address="192.0.2.6:50810" client="p2ptui 0.8.0" rate_up=2865940 total_up=29900800 load=-1 rates_up=110*0,1688570,2439266,2642250,2749141,2809939,2770951,2847178,2858987,2823590,2853944 given=238,216,46,185,208,158,208,158,107,146,123,190,262,125,155,132,184,207,102,53,232,41,209,32,192,72,139,221,110,153,166,24,133,11,242,161,182,228,253,43,183,74,39,77,95,134,135,206,165,152,106,264,218,80,36,42,97,58,6*0 given_ago=14,45,132,221,307,2*378,418,489,581,666,764,869,958,1050,1135,1229,1314,1421,1508,1587,1687,1778,1874,1971,2054,2147,2246,2327,2431,2511,2607,2696,2784,2870,2960,3056,3144,3238,3344,3437,3527,3617,3708,3807,3896,3972,4073,4153,4256,4354,4437,4511,4615,4706,4815,4892,4982,6*0 rtt_ms=28 pieces=185 is_incoming=1 use=-1 interested=1 buckets="68558886887666458576769547776867" map="090099999990999900999009009990099999099999999909999990999900999099999099990999999999090999909090999909090999990099090000099099900909999099999000999000999999099999009999999009990900999999999999090900000909099999990090999099099999909999900090999999909990909099099999"
59328 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 rate_up=2822159 total_down=69206016 total_up=30588928 peers=1 takers=1 finished=1799034992 took_ms=36888 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034992 is_main=1 spark_down=1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,17*0 spark_up=20*0,487345,966424,2144115,2541827,2753640,2782769,2834103,2813567,2806938,2823440,2822366,2807430
59328 rates limit_down_measured=1920379 limit_up_measured=2893217 rate_up=2822159 disk_free=79890391040
59522 rows rows=traffic
 total_down=69206016 total_up=31047680 until=1799035010 slots=60 slot_s=1 down=5*0,1016845,1858286,1861288,1884078,1897300,1913602,1903870,1874346,1905875,1904271,1766139,1805573,1904544,1907114,1889603,1902998,1907130,1900544,1900545,1899779,1843247,1860302,1821106,1857936,1907901,1900544,1910343,1905994,1899779,1910326,1837613,1853490,1871248,1851393,1870922,1884160,1862198,553784,77*0 up=48*0,1861982,2804758,2813048,2843361,2871858,2811344,2861595,2888434,2843854,2863492,2766129,817825,60*0
 user="alice" total_down=21659648 until=1799035010 slots=60 slot_s=1 down=5*0,316696,577281,3*589824,599638,596394,589824,599275,596520,550491,563621,599875,596394,589471,599385,596410,589824,599622,596173,551081,573066,586270,593134,596654,589824,599622,596058,589586,599606,556989,563136,599588,596444,2*589824,586645,175931,77*0
 user="carol" total_down=34537472 until=1799035010 slots=60 slot_s=1 down=5*0,532397,937936,920830,940376,947028,953516,947028,933888,952938,947232,884683,901173,934262,953516,956274,949890,3*950272,949890,951036,949890,881190,904284,950654,950272,960070,956290,940109,953450,956308,949889,911212,894501,930415,940507,903344,260378,77*0
 user="dora" total_up=31047680 until=1799035010 slots=60 slot_s=1 up=48*0,1861982,2804758,2813048,2843361,2871858,2811344,2861595,2888434,2843854,2863492,2766129,817825,60*0
 span=1 total_down=111708160 total_up=31047680 until=1799035020 slots=120 slot_s=30 down=117*0,51019941,56388077,4300142 up=119*0,31047680
 span=1 user="alice" total_down=62902272 until=1799035020 slots=120 slot_s=30 down=117*0,43906073,17643799,1352400
 span=1 user="carol" total_down=34537472 until=1799035020 slots=120 slot_s=30 down=117*0,4278567,28154676,2104229
 span=1 user="dora" total_up=31047680 until=1799035020 slots=120 slot_s=30 up=119*0,31047680
 span=2 total_down=111708160 total_up=31047680 until=1799035200 slots=96 slot_s=900 down=95*0,111708160,24*0 up=95*0,31047680,24*0
 span=2 user="alice" total_down=62902272 until=1799035200 slots=96 slot_s=900 down=95*0,62902272,24*0
 span=2 user="carol" total_down=34537472 until=1799035200 slots=96 slot_s=900 down=95*0,34537472,24*0
 span=2 user="dora" total_up=31047680 until=1799035200 slots=96 slot_s=900 up=95*0,31047680,24*0
 span=3 total_down=111708160 total_up=31047680 until=1799042400 slots=120 slot_s=21600 down=119*0,111708160 up=119*0,31047680
 span=3 user="alice" total_down=62902272 until=1799042400 slots=120 slot_s=21600 down=119*0,62902272
 span=3 user="carol" total_down=34537472 until=1799042400 slots=120 slot_s=21600 down=119*0,34537472
 span=3 user="dora" total_up=31047680 until=1799042400 slots=120 slot_s=21600 up=119*0,31047680
59582 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
59582 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b"
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c"
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee"
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22" rate_up=2731807
59840 pieces group="holidays" name="Summer in Norway.mkv" senders="34340864 carol\x0a21757952 alice\x0a13107200 dave\x0a" rates_down=65*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,18*0 rates_up=107*0,487345,966424,2144115,2541827,2753640,2782769,2834103,2813567,2806938,2823440,2822366,2807430,2637884 pieces=264 length=262144 have=264*1 copies=264*0 source=2*129,128,130,129,130,4*129,128,2*129,128,129,2*128,130,2*129,128,2*130,3*128,2*129,130,2*128,129,130,2*129,128,129,128,129,130,129,5*128,2*130,2*128,3*130,2*128,129,128,4*129,128,129,130,129,128,129,3*128,130,3*128,130,2*128,2*130,128,130,129,6*128,129,2*128,2*129,2*128,130,128,129,130,128,129,3*128,129,130,2*128,129,2*128,129,128,2*129,2*128,2*129,128,3*130,129,128,129,130,128,129,128,130,2*128,2*129,128,129,128,130,129,130,128,129,128,2*129,128,129,6*128,129,4*128,2*129,6*128,130,129,128,129,130,128,2*129,2*128,130,128,2*130,2*129,2*128,2*130,128,129,2*130,5*128,3*129,128,130,128,130,128,129,2*128,130,129,128,129,130,3*128,129,3*128,3*129,128,129,128,129,128,130,128,130,129,2*128,129,128,129,128,129,2*128,130,2*128,130,2*128,129,130,129,2*128,130,3*128,129,128,129,128,2*130,128,129,128 down=65*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,18*0 up=107*0,487345,966424,2144115,2541827,2753640,2782769,2834103,2813567,2806938,2823440,2822366,2807430,2637884
59840 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="dora" address="192.0.2.6:50810" client="p2ptui 0.8.0" rate_up=2637884 total_up=31801344 load=-1 rates_up=109*0,1688570,2439266,2642250,2749141,2809939,2770951,2847178,2858987,2823590,2853944,2731807 given=254,111,54,121,105,236,214,238,216,46,185,208,158,208,158,107,146,123,190,262,125,155,132,184,207,102,53,232,41,209,32,192,72,139,221,110,153,166,24,133,11,242,161,182,228,253,43,183,74,39,77,95,134,135,206,165,8*0 given_ago=13,59,145,277,429,522,614,711,811,898,987,1073,2*1144,1184,1255,1347,1432,1530,1635,1724,1816,1901,1995,2080,2187,2274,2353,2453,2544,2640,2737,2820,2913,3012,3093,3197,3277,3373,3462,3550,3636,3726,3822,3910,4004,4110,4203,4293,4383,4474,4573,4662,4738,4839,4919,8*0 rtt_ms=20 pieces=198 is_incoming=1 use=-1 interested=1 buckets="68568896887776568676769548889867" map="090099999990999900999009009990999999099999999909999999999900999099999099990999999999090999909990999909099999990099090000999099900999999099999090999000999999099999009999999009990900999999999999090900000909099999990999999099999999909999999990999999909990909099099999"
60091 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 rate_up=2631801 total_down=69206016 total_up=32473088 peers=1 takers=1 finished=1799034992 took_ms=36888 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034992 is_main=1 spark_down=1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,18*0 spark_up=19*0,487345,966424,2144115,2541827,2753640,2782769,2834103,2813567,2806938,2823440,2822366,2807430,2637884
60091 rates limit_down_measured=1920379 limit_up_measured=2893217 rate_up=2631801 disk_free=79890391040
60552 rows rows=news
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" size=69206016 publisher="alice" time=1799027749 seeders=4 leechers=1 holders="alice\x0acarol\x0adave" holders_off="" piece_count=264 piece_length=262144 state=7 have=69206016 copies=4
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="1f7b0e0ad4eb05da495d26a1d0501805c6f426fe0f471dd09273fd04d2f1e996" size=22020096 publisher="alice" time=1799024149 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="f99153615e838af33b8b24bdcd2533ebb16c7e880894d5a2f3eb0949ced9c3fb" size=12016896 is_directory=1 files=200 publisher="carol" time=1799016949 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
60599 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="dora" address="192.0.2.6:50810" client="p2ptui 0.8.0" rate_up=2717872 total_up=33931264 load=-1 rates_up=108*0,1688570,2439266,2642250,2749141,2809939,2770951,2847178,2858987,2823590,2853944,2731807,2710629 given=199,197,120,30,26,47,22,248,254,111,54,121,105,236,214,238,216,46,185,208,158,208,158,107,146,123,190,262,125,155,132,184,207,102,53,232,41,209,32,192,72,139,221,110,153,166,24,133,11,242,161,182,228,253,43,183,8*0 given_ago=12,80,173,261,365,457,550,629,736,817,903,1035,1187,1280,1372,1469,1569,1656,1745,1831,2*1902,1942,2013,2105,2190,2288,2393,2482,2574,2659,2753,2838,2945,3032,3111,3211,3302,3398,3495,3578,3671,3770,3851,3955,4035,4131,4220,4308,4394,4484,4580,4668,4762,4868,4961,8*0 rtt_ms=20 pieces=211 is_incoming=1 use=-1 interested=1 buckets="68688996897878668676769648889888" map="090099999990999900999909099999999999099999999999999999999900999099999099999999999999090999909999999909099999999099990009999099900999999099999090999000999999099999009999999009990900999999999999990900000909099999990999999099999999909999999990999999999990999099999999"
60844 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 rate_up=2756139 total_down=69206016 total_up=34668544 peers=1 takers=1 finished=1799034992 took_ms=36888 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034992 is_main=1 spark_down=1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,19*0 spark_up=18*0,487345,966424,2144115,2541827,2753640,2782769,2834103,2813567,2806938,2823440,2822366,2807430,2637884,2756139
60844 rates limit_down_measured=1920379 limit_up_measured=2893217 rate_up=2756139 disk_free=79827566592
60844 pieces group="holidays" name="Summer in Norway.mkv" senders="34340864 carol\x0a21757952 alice\x0a13107200 dave\x0a" rates_down=64*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,19*0 rates_up=106*0,487345,966424,2144115,2541827,2753640,2782769,2834103,2813567,2806938,2823440,2822366,2807430,2637884,2756139 pieces=264 length=262144 have=264*1 copies=264*0 source=2*129,128,130,129,130,4*129,128,2*129,128,129,2*128,130,2*129,128,2*130,3*128,2*129,130,2*128,129,130,2*129,128,129,128,129,130,129,5*128,2*130,2*128,3*130,2*128,129,128,4*129,128,129,130,129,128,129,3*128,130,3*128,130,2*128,2*130,128,130,129,6*128,129,2*128,2*129,2*128,130,128,129,130,128,129,3*128,129,130,2*128,129,2*128,129,128,2*129,2*128,2*129,128,3*130,129,128,129,130,128,129,128,130,2*128,2*129,128,129,128,130,129,130,128,129,128,2*129,128,129,6*128,129,4*128,2*129,6*128,130,129,128,129,130,128,2*129,2*128,130,128,2*130,2*129,2*128,2*130,128,129,2*130,5*128,3*129,128,130,128,130,128,129,2*128,130,129,128,129,130,3*128,129,3*128,3*129,128,129,128,129,128,130,128,130,129,2*128,129,128,129,128,129,2*128,130,2*128,130,2*128,129,130,129,2*128,130,3*128,129,128,129,128,2*130,128,129,128 down=64*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,19*0 up=106*0,487345,966424,2144115,2541827,2753640,2782769,2834103,2813567,2806938,2823440,2822366,2807430,2637884,2756139
61345 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="dora" address="192.0.2.6:50810" client="p2ptui 0.8.0" rate_up=2808509 total_up=36143104 load=-1 rates_up=108*0,1688570,2439266,2642250,2749141,2809939,2770951,2847178,2858987,2823590,2853944,2731807,2710629 given=124,23,230,198,157,103,220,200,164,199,197,120,30,26,47,22,248,254,111,54,121,105,236,214,238,216,46,185,208,158,208,158,107,146,123,190,262,125,155,132,184,207,102,53,232,41,209,32,192,72,139,221,110,153,166,24,133,7*0 given_ago=0,14,87,191,283,385,484,558,652,746,833,926,1014,1118,1210,1303,1382,1489,1570,1656,1788,1940,2033,2125,2222,2322,2409,2498,2584,2*2655,2695,2766,2858,2943,3041,3146,3235,3327,3412,3506,3591,3698,3785,3864,3964,4055,4151,4248,4331,4424,4523,4604,4708,4788,4884,4973,7*0 rtt_ms=18 pieces=224 is_incoming=1 use=-1 interested=1 buckets="68689996897888769778769878989888" map="090099999990999900999909099999999999999999999999999999999900999099999099999999999999090999909999999909999999999099990099999099900999999999999090999900999999999999099999999009990900999999999999990999990999099999990999999999999999909999999990999999999990999099999999"
61535 rows rows=traffic
 total_down=69206016 total_up=33734656 until=1799035012 slots=60 slot_s=1 down=3*0,1016845,1858286,1861288,1884078,1897300,1913602,1903870,1874346,1905875,1904271,1766139,1805573,1904544,1907114,1889603,1902998,1907130,1900544,1900545,1899779,1843247,1860302,1821106,1857936,1907901,1900544,1910343,1905994,1899779,1910326,1837613,1853490,1871248,1851393,1870922,1884160,1862198,553784,79*0 up=46*0,1861982,2804758,2813048,2843361,2871858,2811344,2861595,2888434,2843854,2863492,2766129,2692273,812528,61*0
 user="alice" total_down=21659648 until=1799035012 slots=60 slot_s=1 down=3*0,316696,577281,3*589824,599638,596394,589824,599275,596520,550491,563621,599875,596394,589471,599385,596410,589824,599622,596173,551081,573066,586270,593134,596654,589824,599622,596058,589586,599606,556989,563136,599588,596444,2*589824,586645,175931,79*0
 user="carol" total_down=34537472 until=1799035012 slots=60 slot_s=1 down=3*0,532397,937936,920830,940376,947028,953516,947028,933888,952938,947232,884683,901173,934262,953516,956274,949890,3*950272,949890,951036,949890,881190,904284,950654,950272,960070,956290,940109,953450,956308,949889,911212,894501,930415,940507,903344,260378,79*0
 user="dora" total_up=33734656 until=1799035012 slots=60 slot_s=1 up=46*0,1861982,2804758,2813048,2843361,2871858,2811344,2861595,2888434,2843854,2863492,2766129,2692273,812528,61*0
 span=1 total_down=111708160 total_up=33734656 until=1799035020 slots=120 slot_s=30 down=117*0,51019941,56388077,4300142 up=119*0,33734656
 span=1 user="alice" total_down=62902272 until=1799035020 slots=120 slot_s=30 down=117*0,43906073,17643799,1352400
 span=1 user="carol" total_down=34537472 until=1799035020 slots=120 slot_s=30 down=117*0,4278567,28154676,2104229
 span=1 user="dora" total_up=33734656 until=1799035020 slots=120 slot_s=30 up=119*0,33734656
 span=2 total_down=111708160 total_up=33734656 until=1799035200 slots=96 slot_s=900 down=95*0,111708160,24*0 up=95*0,33734656,24*0
 span=2 user="alice" total_down=62902272 until=1799035200 slots=96 slot_s=900 down=95*0,62902272,24*0
 span=2 user="carol" total_down=34537472 until=1799035200 slots=96 slot_s=900 down=95*0,34537472,24*0
 span=2 user="dora" total_up=33734656 until=1799035200 slots=96 slot_s=900 up=95*0,33734656,24*0
 span=3 total_down=111708160 total_up=33734656 until=1799042400 slots=120 slot_s=21600 down=119*0,111708160 up=119*0,33734656
 span=3 user="alice" total_down=62902272 until=1799042400 slots=120 slot_s=21600 down=119*0,62902272
 span=3 user="carol" total_down=34537472 until=1799042400 slots=120 slot_s=21600 down=119*0,34537472
 span=3 user="dora" total_up=33734656 until=1799042400 slots=120 slot_s=21600 up=119*0,33734656
61574 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
61574 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b"
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c"
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee"
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22" rate_up=2795101
61596 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 rate_up=2754171 total_down=69206016 total_up=36765696 peers=1 takers=1 finished=1799034992 took_ms=36888 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034992 is_main=1 spark_down=1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,19*0 spark_up=18*0,487345,966424,2144115,2541827,2753640,2782769,2834103,2813567,2806938,2823440,2822366,2807430,2637884,2756139
61596 rates limit_down_measured=1920379 limit_up_measured=2893217 rate_up=2754171 disk_free=79827566592
61847 pieces group="holidays" name="Summer in Norway.mkv" senders="34340864 carol\x0a21757952 alice\x0a13107200 dave\x0a" rates_down=63*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,20*0 rates_up=105*0,487345,966424,2144115,2541827,2753640,2782769,2834103,2813567,2806938,2823440,2822366,2807430,2637884,2756139,2782575 pieces=264 length=262144 have=264*1 copies=264*0 source=2*129,128,130,129,130,4*129,128,2*129,128,129,2*128,130,2*129,128,2*130,3*128,2*129,130,2*128,129,130,2*129,128,129,128,129,130,129,5*128,2*130,2*128,3*130,2*128,129,128,4*129,128,129,130,129,128,129,3*128,130,3*128,130,2*128,2*130,128,130,129,6*128,129,2*128,2*129,2*128,130,128,129,130,128,129,3*128,129,130,2*128,129,2*128,129,128,2*129,2*128,2*129,128,3*130,129,128,129,130,128,129,128,130,2*128,2*129,128,129,128,130,129,130,128,129,128,2*129,128,129,6*128,129,4*128,2*129,6*128,130,129,128,129,130,128,2*129,2*128,130,128,2*130,2*129,2*128,2*130,128,129,2*130,5*128,3*129,128,130,128,130,128,129,2*128,130,129,128,129,130,3*128,129,3*128,3*129,128,129,128,129,128,130,128,130,129,2*128,129,128,129,128,129,2*128,130,2*128,130,2*128,129,130,129,2*128,130,3*128,129,128,129,128,2*130,128,129,128 down=63*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,20*0 up=105*0,487345,966424,2144115,2541827,2753640,2782769,2834103,2813567,2806938,2823440,2822366,2807430,2637884,2756139,2782575
62097 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="dora" address="192.0.2.6:50810" client="p2ptui 0.8.0" rate_up=2769248 total_up=38191104 load=-1 rates_up=107*0,1688570,2439266,2642250,2749141,2809939,2770951,2847178,2858987,2823590,2853944,2731807,2710629,2795101 given=128,195,60,180,112,172,85,124,23,230,198,157,103,220,200,164,199,197,120,30,26,47,22,248,254,111,54,121,105,236,214,238,216,46,185,208,158,208,158,107,146,123,190,262,125,155,132,184,207,102,53,232,41,209,32,9*0 given_ago=5,92,192,288,390,480,577,668,766,839,943,1035,1137,1236,1310,1404,1498,1585,1678,1766,1870,1962,2055,2134,2241,2322,2408,2540,2692,2785,2877,2974,3074,3161,3250,3336,2*3407,3447,3518,3610,3695,3793,3898,3987,4079,4164,4258,4343,4450,4537,4616,4716,4807,4903,9*0 rtt_ms=16 pieces=238 is_incoming=1 use=-1 interested=1 buckets="78789997899889779888879889999888" map="090999999990999900999999099999999999999999999999999999999909999099999099999999999999999999909999999909999999999999990099999999900999999999999099999909999999999999099999999909990909999999999999990999990999999999999999999999999999999999999990999999999990999099999999"
62359 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 rate_up=2778293 total_down=69206016 total_up=38912000 peers=1 takers=1 finished=1799034992 took_ms=36888 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034992 is_main=1 spark_down=1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,20*0 spark_up=17*0,487345,966424,2144115,2541827,2753640,2782769,2834103,2813567,2806938,2823440,2822366,2807430,2637884,2756139,2782575
62359 rates limit_down_measured=1920379 limit_up_measured=2893217 rate_up=2778293 disk_free=79827566592
62527 rows rows=traffic
 total_down=69206016 total_up=39387136 until=1799035013 slots=60 slot_s=1 down=2*0,1016845,1858286,1861288,1884078,1897300,1913602,1903870,1874346,1905875,1904271,1766139,1805573,1904544,1907114,1889603,1902998,1907130,1900544,1900545,1899779,1843247,1860302,1821106,1857936,1907901,1900544,1910343,1905994,1899779,1910326,1837613,1853490,1871248,1851393,1870922,1884160,1862198,553784,80*0 up=45*0,1861982,2804758,2813048,2843361,2871858,2811344,2861595,2888434,2843854,2863492,2766129,2692273,2816375,2798582,850051,60*0
 user="alice" total_down=21659648 until=1799035013 slots=60 slot_s=1 down=2*0,316696,577281,3*589824,599638,596394,589824,599275,596520,550491,563621,599875,596394,589471,599385,596410,589824,599622,596173,551081,573066,586270,593134,596654,589824,599622,596058,589586,599606,556989,563136,599588,596444,2*589824,586645,175931,80*0
 user="carol" total_down=34537472 until=1799035013 slots=60 slot_s=1 down=2*0,532397,937936,920830,940376,947028,953516,947028,933888,952938,947232,884683,901173,934262,953516,956274,949890,3*950272,949890,951036,949890,881190,904284,950654,950272,960070,956290,940109,953450,956308,949889,911212,894501,930415,940507,903344,260378,80*0
 user="dora" total_up=39387136 until=1799035013 slots=60 slot_s=1 up=45*0,1861982,2804758,2813048,2843361,2871858,2811344,2861595,2888434,2843854,2863492,2766129,2692273,2816375,2798582,850051,60*0
 span=1 total_down=111708160 total_up=39387136 until=1799035020 slots=120 slot_s=30 down=117*0,51019941,56388077,4300142 up=119*0,39387136
 span=1 user="alice" total_down=62902272 until=1799035020 slots=120 slot_s=30 down=117*0,43906073,17643799,1352400
 span=1 user="carol" total_down=34537472 until=1799035020 slots=120 slot_s=30 down=117*0,4278567,28154676,2104229
 span=1 user="dora" total_up=39387136 until=1799035020 slots=120 slot_s=30 up=119*0,39387136
 span=2 total_down=111708160 total_up=39387136 until=1799035200 slots=96 slot_s=900 down=95*0,111708160,24*0 up=95*0,39387136,24*0
 span=2 user="alice" total_down=62902272 until=1799035200 slots=96 slot_s=900 down=95*0,62902272,24*0
 span=2 user="carol" total_down=34537472 until=1799035200 slots=96 slot_s=900 down=95*0,34537472,24*0
 span=2 user="dora" total_up=39387136 until=1799035200 slots=96 slot_s=900 up=95*0,39387136,24*0
 span=3 total_down=111708160 total_up=39387136 until=1799042400 slots=120 slot_s=21600 down=119*0,111708160 up=119*0,39387136
 span=3 user="alice" total_down=62902272 until=1799042400 slots=120 slot_s=21600 down=119*0,62902272
 span=3 user="carol" total_down=34537472 until=1799042400 slots=120 slot_s=21600 down=119*0,34537472
 span=3 user="dora" total_up=39387136 until=1799042400 slots=120 slot_s=21600 up=119*0,39387136
62582 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
62582 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b"
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c"
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee"
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22" rate_up=2780003
62861 pieces group="holidays" name="Summer in Norway.mkv" senders="34340864 carol\x0a21757952 alice\x0a13107200 dave\x0a" rates_down=62*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,21*0 rates_up=104*0,487345,966424,2144115,2541827,2753640,2782769,2834103,2813567,2806938,2823440,2822366,2807430,2637884,2756139,2782575,2767027 pieces=264 length=262144 have=264*1 copies=264*0 source=2*129,128,130,129,130,4*129,128,2*129,128,129,2*128,130,2*129,128,2*130,3*128,2*129,130,2*128,129,130,2*129,128,129,128,129,130,129,5*128,2*130,2*128,3*130,2*128,129,128,4*129,128,129,130,129,128,129,3*128,130,3*128,130,2*128,2*130,128,130,129,6*128,129,2*128,2*129,2*128,130,128,129,130,128,129,3*128,129,130,2*128,129,2*128,129,128,2*129,2*128,2*129,128,3*130,129,128,129,130,128,129,128,130,2*128,2*129,128,129,128,130,129,130,128,129,128,2*129,128,129,6*128,129,4*128,2*129,6*128,130,129,128,129,130,128,2*129,2*128,130,128,2*130,2*129,2*128,2*130,128,129,2*130,5*128,3*129,128,130,128,130,128,129,2*128,130,129,128,129,130,3*128,129,3*128,3*129,128,129,128,129,128,130,128,130,129,2*128,129,128,129,128,129,2*128,130,2*128,130,2*128,129,130,129,2*128,130,3*128,129,128,129,128,2*130,128,129,128 down=62*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,21*0 up=104*0,487345,966424,2144115,2541827,2753640,2782769,2834103,2813567,2806938,2823440,2822366,2807430,2637884,2756139,2782575,2767027
62861 rows group="holidays" name="Summer in Norway.mkv" rows=peers
 letter=97 user="dora" address="192.0.2.6:50810" client="p2ptui 0.8.0" rate_up=2767027 total_up=40288256 load=-1 rates_up=106*0,1688570,2439266,2642250,2749141,2809939,2770951,2847178,2858987,2823590,2853944,2731807,2710629,2795101,2780003 given=149,240,252,173,256,3,177,64,128,195,60,180,112,172,85,124,23,230,198,157,103,220,200,164,199,197,120,30,26,47,22,248,254,111,54,121,105,236,214,238,216,46,185,208,158,208,158,107,146,123,190,262,125,155,132,9*0 given_ago=20,108,199,297,391,478,573,662,766,853,953,1049,1151,1241,1338,1429,1527,1600,1704,1796,1898,1997,2071,2165,2259,2346,2439,2527,2631,2723,2816,2895,3002,3083,3169,3301,3453,3546,3638,3735,3835,3922,4011,4097,2*4168,4208,4279,4371,4456,4554,4659,4748,4840,4925,9*0 rtt_ms=13 pieces=253 is_incoming=1 use=-1 interested=1 buckets="98899999999889889888989989999999" map="999999999990999909999999999999999999999999999999999999999999999999999999999999999999999999909999999909999999999999990999999999990999999999999099999909999999999999099999999999999909999999999999999999990999999999999999999999999999999999999999999999999999999999999999"
63109 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 rate_up=2789432 total_down=69206016 total_up=41009152 peers=1 takers=1 finished=1799034992 took_ms=36888 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034992 is_main=1 spark_down=1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,21*0 spark_up=16*0,487345,966424,2144115,2541827,2753640,2782769,2834103,2813567,2806938,2823440,2822366,2807430,2637884,2756139,2782575,2767027
63109 rates limit_down_measured=1920379 limit_up_measured=2893217 rate_up=2789432 disk_free=79827566592
63609 rows group="holidays" name="Summer in Norway.mkv" rows=peers
63862 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 rate_up=1561635 total_down=69206016 total_up=41533440 finished=1799034992 took_ms=36888 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034992 is_main=1 spark_down=1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,22*0 spark_up=15*0,487345,966424,2144115,2541827,2753640,2782769,2834103,2813567,2806938,2823440,2822366,2807430,2637884,2756139,2782575,2767027,1561635
63862 rates limit_down_measured=1920379 limit_up_measured=2893217 rate_up=1561635 disk_free=79827566592
63862 pieces group="holidays" name="Summer in Norway.mkv" senders="34340864 carol\x0a21757952 alice\x0a13107200 dave\x0a" rates_down=61*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,22*0 rates_up=103*0,487345,966424,2144115,2541827,2753640,2782769,2834103,2813567,2806938,2823440,2822366,2807430,2637884,2756139,2782575,2767027,1561635 pieces=264 length=262144 have=264*1 copies=264*0 source=2*129,128,130,129,130,4*129,128,2*129,128,129,2*128,130,2*129,128,2*130,3*128,2*129,130,2*128,129,130,2*129,128,129,128,129,130,129,5*128,2*130,2*128,3*130,2*128,129,128,4*129,128,129,130,129,128,129,3*128,130,3*128,130,2*128,2*130,128,130,129,6*128,129,2*128,2*129,2*128,130,128,129,130,128,129,3*128,129,130,2*128,129,2*128,129,128,2*129,2*128,2*129,128,3*130,129,128,129,130,128,129,128,130,2*128,2*129,128,129,128,130,129,130,128,129,128,2*129,128,129,6*128,129,4*128,2*129,6*128,130,129,128,129,130,128,2*129,2*128,130,128,2*130,2*129,2*128,2*130,128,129,2*130,5*128,3*129,128,130,128,130,128,129,2*128,130,129,128,129,130,3*128,129,3*128,3*129,128,129,128,129,128,130,128,130,129,2*128,129,128,129,128,129,2*128,130,2*128,130,2*128,129,130,129,2*128,130,3*128,129,128,129,128,2*130,128,129,128 down=61*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,22*0 up=103*0,487345,966424,2144115,2541827,2753640,2782769,2834103,2813567,2806938,2823440,2822366,2807430,2637884,2756139,2782575,2767027,1561635
64111 rows group="holidays" part=2 rows=files
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" size=69206016 publisher="alice" time=1799027749 seeders=5 holders="alice\x0acarol\x0adave\x0adora" holders_off="" piece_count=264 piece_length=262144 state=7 have=69206016 copies=5
64432 rows rows=news
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" size=69206016 publisher="alice" time=1799027749 seeders=5 holders="alice\x0acarol\x0adave\x0adora" holders_off="" piece_count=264 piece_length=262144 state=7 have=69206016 copies=5
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="1f7b0e0ad4eb05da495d26a1d0501805c6f426fe0f471dd09273fd04d2f1e996" size=22020096 publisher="alice" time=1799024149 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="f99153615e838af33b8b24bdcd2533ebb16c7e880894d5a2f3eb0949ced9c3fb" size=12016896 is_directory=1 files=200 publisher="carol" time=1799016949 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
64507 rows rows=lately
 time=1799035013 kind=3 user="dora" group="holidays" name="Summer in Norway.mkv" files=1 bytes=41533440 text="dora downloaded Summer in Norway.mkv from you, 40 MiB"
 time=1799034992 kind=1 group="holidays" name="Summer in Norway.mkv" files=1 bytes=69206016 text="Summer in Norway.mkv is downloaded: 66 MiB in 36 s, from carol 50%, alice 31%, dave 19%"
 time=1799034940 user="alice" group="holidays" name="Summer in Norway.mkv" files=4 bytes=132468736 text="alice shared 4 items with holidays"
 time=1799034937 user="carol" group="holidays" name="photos-2026" files=1 bytes=12016896 text="carol shared photos-2026 with holidays"
 time=1799034935 kind=1 group="holidays" name="Winter 2025.mkv" files=2 bytes=41242624 text="2 items of holidays are downloaded, 39 MiB"
 time=1799034932 kind=1 group="holidays" name="route.gpx" files=1 bytes=1259520 text="route.gpx is downloaded, from dave"
 time=1799034932 user="dave" group="holidays" name="route.gpx" files=1 bytes=1259520 text="dave shared route.gpx with holidays"
 time=1799034932 kind=4 user="carol" text="carol came online"
 time=1799034932 kind=4 user="dora" text="dora came online"
 time=1799034931 user="carol" group="singers" name="Requiem, rehearsal 3.flac" files=1 bytes=3174400 text="carol shared Requiem, rehearsal 3.flac with singers"
 time=1799034931 kind=5 user="carol" group="singers" text="you are in singers now, carol let you in"
 time=1799034927 kind=4 user="dave" text="dave came online"
 time=1799034917 kind=5 user="alice" group="holidays" text="you are in holidays now, alice let you in"
64507 rows rows=traffic
 total_down=69206016 total_up=41533440 until=1799035015 slots=60 slot_s=1 down=1016845,1858286,1861288,1884078,1897300,1913602,1903870,1874346,1905875,1904271,1766139,1805573,1904544,1907114,1889603,1902998,1907130,1900544,1900545,1899779,1843247,1860302,1821106,1857936,1907901,1900544,1910343,1905994,1899779,1910326,1837613,1853490,1871248,1851393,1870922,1884160,1862198,553784,82*0 up=43*0,1861982,2804758,2813048,2843361,2871858,2811344,2861595,2888434,2843854,2863492,2766129,2692273,2816375,2798582,2380920,615435,61*0
 user="alice" total_down=21659648 until=1799035015 slots=60 slot_s=1 down=316696,577281,3*589824,599638,596394,589824,599275,596520,550491,563621,599875,596394,589471,599385,596410,589824,599622,596173,551081,573066,586270,593134,596654,589824,599622,596058,589586,599606,556989,563136,599588,596444,2*589824,586645,175931,82*0
 user="carol" total_down=34537472 until=1799035015 slots=60 slot_s=1 down=532397,937936,920830,940376,947028,953516,947028,933888,952938,947232,884683,901173,934262,953516,956274,949890,3*950272,949890,951036,949890,881190,904284,950654,950272,960070,956290,940109,953450,956308,949889,911212,894501,930415,940507,903344,260378,82*0
 user="dora" total_up=41533440 until=1799035015 slots=60 slot_s=1 up=43*0,1861982,2804758,2813048,2843361,2871858,2811344,2861595,2888434,2843854,2863492,2766129,2692273,2816375,2798582,2380920,615435,61*0
 span=1 total_down=111708160 total_up=41533440 until=1799035020 slots=120 slot_s=30 down=117*0,51019941,56388077,4300142 up=119*0,41533440
 span=1 user="alice" total_down=62902272 until=1799035020 slots=120 slot_s=30 down=117*0,43906073,17643799,1352400
 span=1 user="carol" total_down=34537472 until=1799035020 slots=120 slot_s=30 down=117*0,4278567,28154676,2104229
 span=1 user="dora" total_up=41533440 until=1799035020 slots=120 slot_s=30 up=119*0,41533440
 span=2 total_down=111708160 total_up=41533440 until=1799035200 slots=96 slot_s=900 down=95*0,111708160,24*0 up=95*0,41533440,24*0
 span=2 user="alice" total_down=62902272 until=1799035200 slots=96 slot_s=900 down=95*0,62902272,24*0
 span=2 user="carol" total_down=34537472 until=1799035200 slots=96 slot_s=900 down=95*0,34537472,24*0
 span=2 user="dora" total_up=41533440 until=1799035200 slots=96 slot_s=900 up=95*0,41533440,24*0
 span=3 total_down=111708160 total_up=41533440 until=1799042400 slots=120 slot_s=21600 down=119*0,111708160 up=119*0,41533440
 span=3 user="alice" total_down=62902272 until=1799042400 slots=120 slot_s=21600 down=119*0,62902272
 span=3 user="carol" total_down=34537472 until=1799042400 slots=120 slot_s=21600 down=119*0,34537472
 span=3 user="dora" total_up=41533440 until=1799042400 slots=120 slot_s=21600 up=119*0,41533440
64555 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
64555 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b"
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c"
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee"
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
64611 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 rate_up=573361 total_down=69206016 total_up=41533440 finished=1799034992 took_ms=36888 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034992 is_main=1 spark_down=1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,22*0 spark_up=15*0,487345,966424,2144115,2541827,2753640,2782769,2834103,2813567,2806938,2823440,2822366,2807430,2637884,2756139,2782575,2767027,1561635
64611 rates limit_down_measured=1920379 limit_up_measured=2893217 rate_up=573361 disk_free=79827566592
64867 pieces group="holidays" name="Summer in Norway.mkv" senders="34340864 carol\x0a21757952 alice\x0a13107200 dave\x0a" rates_down=60*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,23*0 rates_up=102*0,487345,966424,2144115,2541827,2753640,2782769,2834103,2813567,2806938,2823440,2822366,2807430,2637884,2756139,2782575,2767027,1561635,331288 pieces=264 length=262144 have=264*1 copies=264*0 source=2*129,128,130,129,130,4*129,128,2*129,128,129,2*128,130,2*129,128,2*130,3*128,2*129,130,2*128,129,130,2*129,128,129,128,129,130,129,5*128,2*130,2*128,3*130,2*128,129,128,4*129,128,129,130,129,128,129,3*128,130,3*128,130,2*128,2*130,128,130,129,6*128,129,2*128,2*129,2*128,130,128,129,130,128,129,3*128,129,130,2*128,129,2*128,129,128,2*129,2*128,2*129,128,3*130,129,128,129,130,128,129,128,130,2*128,2*129,128,129,128,130,129,130,128,129,128,2*129,128,129,6*128,129,4*128,2*129,6*128,130,129,128,129,130,128,2*129,2*128,130,128,2*130,2*129,2*128,2*130,128,129,2*130,5*128,3*129,128,130,128,130,128,129,2*128,130,129,128,129,130,3*128,129,3*128,3*129,128,129,128,129,128,130,128,130,129,2*128,129,128,129,128,129,2*128,130,2*128,130,2*128,129,130,129,2*128,130,3*128,129,128,129,128,2*130,128,129,128 down=60*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,23*0 up=102*0,487345,966424,2144115,2541827,2753640,2782769,2834103,2813567,2806938,2823440,2822366,2807430,2637884,2756139,2782575,2767027,1561635,331288
65380 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 total_down=69206016 total_up=41533440 finished=1799034992 took_ms=36888 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034992 is_main=1 spark_down=1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,23*0 spark_up=14*0,487345,966424,2144115,2541827,2753640,2782769,2834103,2813567,2806938,2823440,2822366,2807430,2637884,2756139,2782575,2767027,1561635,331288
65380 rates limit_down_measured=1920379 limit_up_measured=2893217 disk_free=79827566592
70536 rows rows=news
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" size=69206016 publisher="alice" time=1799027749 seeders=5 holders="alice\x0acarol\x0adave\x0adora" holders_off="" piece_count=264 piece_length=262144 state=7 have=69206016 copies=5
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="1f7b0e0ad4eb05da495d26a1d0501805c6f426fe0f471dd09273fd04d2f1e996" size=22020096 publisher="alice" time=1799024149 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="f99153615e838af33b8b24bdcd2533ebb16c7e880894d5a2f3eb0949ced9c3fb" size=12016896 is_directory=1 files=200 publisher="carol" time=1799016949 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
74619 rows group="holidays" part=2 gone="e74461cff056fd9eb78b5bfa623a202359fb42e0b7103c6acbf0d679cdd1cc25\x0a" rows=files
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="330a945809cab3876b4a8b0c839e95bf119e1fd0f21fb62e05593e69aaf1852e" size=40894464 publisher="alice" time=1799035024 seeders=1 is_new=1 is_version=1 piece_count=156 piece_length=262144 has_update=1 update_bytes=7077888 update_changes=1
74619 rates limit_down_measured=1920379 limit_up_measured=2893217 disk_free=79757410304
74702 reply asked=CHANGES group="holidays" name="Winter 2025.mkv" rows=changes
 path="Winter 2025.mkv" kind=1 source=1 size=40894464
74724 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=3 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
74724 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b"
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c"
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee"
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
74881 rows group="holidays" part=2 rows=files
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="330a945809cab3876b4a8b0c839e95bf119e1fd0f21fb62e05593e69aaf1852e" size=40894464 publisher="alice" time=1799035024 seeders=1 is_new=1 is_version=1 piece_count=156 piece_length=262144 copies=1 has_update=1 update_bytes=7077888 update_changes=1
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" size=69206016 publisher="alice" time=1799027749 seeders=5 piece_count=264 piece_length=262144 state=7 have=69206016 copies=5
74881 rows part=2 rows=transfers
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="e74461cff056fd9eb78b5bfa623a202359fb42e0b7103c6acbf0d679cdd1cc25" path="/home/bob/Winter 2025.mkv" state=8 priority=1 size=40894464 have=40894464 piece_count=156 pieces_have=156 piece_length=262144 is_only_here=1 finished=1799034935 took_ms=2330 givers="alice" last_holder="alice" last_held=1799034935 is_main=1
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 total_down=69206016 total_up=41533440 finished=1799034992 took_ms=36888 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034992 is_main=1 spark_up=4*0,487345,966424,2144115,2541827,2753640,2782769,2834103,2813567,2806938,2823440,2822366,2807430,2637884,2756139,2782575,2767027,1561635,331288,10*0
74881 pieces group="holidays" name="Summer in Norway.mkv" senders="34340864 carol\x0a21757952 alice\x0a13107200 dave\x0a" rates_down=50*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,33*0 rates_up=92*0,487345,966424,2144115,2541827,2753640,2782769,2834103,2813567,2806938,2823440,2822366,2807430,2637884,2756139,2782575,2767027,1561635,331288,10*0 pieces=264 length=262144 have=264*1 copies=264*0 source=2*129,128,130,129,130,4*129,128,2*129,128,129,2*128,130,2*129,128,2*130,3*128,2*129,130,2*128,129,130,2*129,128,129,128,129,130,129,5*128,2*130,2*128,3*130,2*128,129,128,4*129,128,129,130,129,128,129,3*128,130,3*128,130,2*128,2*130,128,130,129,6*128,129,2*128,2*129,2*128,130,128,129,130,128,129,3*128,129,130,2*128,129,2*128,129,128,2*129,2*128,2*129,128,3*130,129,128,129,130,128,129,128,130,2*128,2*129,128,129,128,130,129,130,128,129,128,2*129,128,129,6*128,129,4*128,2*129,6*128,130,129,128,129,130,128,2*129,2*128,130,128,2*130,2*129,2*128,2*130,128,129,2*130,5*128,3*129,128,130,128,130,128,129,2*128,130,129,128,129,130,3*128,129,3*128,3*129,128,129,128,129,128,130,128,130,129,2*128,129,128,129,128,129,2*128,130,2*128,130,2*128,129,130,129,2*128,130,3*128,129,128,129,128,2*130,128,129,128 down=50*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,33*0 up=92*0,487345,966424,2144115,2541827,2753640,2782769,2834103,2813567,2806938,2823440,2822366,2807430,2637884,2756139,2782575,2767027,1561635,331288,10*0
74982 rows rows=news
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="330a945809cab3876b4a8b0c839e95bf119e1fd0f21fb62e05593e69aaf1852e" size=40894464 publisher="alice" time=1799035024 seeders=1 is_new=1 is_version=1 piece_count=156 piece_length=262144 copies=1 has_update=1 update_bytes=7077888 update_changes=1
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" size=69206016 publisher="alice" time=1799027749 seeders=5 piece_count=264 piece_length=262144 state=7 have=69206016 copies=5
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="1f7b0e0ad4eb05da495d26a1d0501805c6f426fe0f471dd09273fd04d2f1e996" size=22020096 publisher="alice" time=1799024149 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="f99153615e838af33b8b24bdcd2533ebb16c7e880894d5a2f3eb0949ced9c3fb" size=12016896 is_directory=1 files=200 publisher="carol" time=1799016949 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
75237 rows group="holidays" part=2 rows=files
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" size=69206016 publisher="alice" time=1799027749 seeders=5 holders="alice\x0acarol\x0adave\x0adora" holders_off="" piece_count=264 piece_length=262144 state=7 have=69206016 copies=5
75371 notice text="alice updated Winter 2025.mkv" level=1 time=1799035025 group="holidays" name="Winter 2025.mkv"
75670 rows rows=lately
 time=1799035024 kind=6 user="alice" group="holidays" name="Winter 2025.mkv" text="alice updated Winter 2025.mkv"
 time=1799035013 kind=3 user="dora" group="holidays" name="Summer in Norway.mkv" files=1 bytes=41533440 text="dora downloaded Summer in Norway.mkv from you, 40 MiB"
 time=1799034992 kind=1 group="holidays" name="Summer in Norway.mkv" files=1 bytes=69206016 text="Summer in Norway.mkv is downloaded: 66 MiB in 36 s, from carol 50%, alice 31%, dave 19%"
 time=1799034940 user="alice" group="holidays" name="Summer in Norway.mkv" files=4 bytes=132468736 text="alice shared 4 items with holidays"
 time=1799034937 user="carol" group="holidays" name="photos-2026" files=1 bytes=12016896 text="carol shared photos-2026 with holidays"
 time=1799034935 kind=1 group="holidays" name="Winter 2025.mkv" files=2 bytes=41242624 text="2 items of holidays are downloaded, 39 MiB"
 time=1799034932 kind=1 group="holidays" name="route.gpx" files=1 bytes=1259520 text="route.gpx is downloaded, from dave"
 time=1799034932 user="dave" group="holidays" name="route.gpx" files=1 bytes=1259520 text="dave shared route.gpx with holidays"
 time=1799034932 kind=4 user="carol" text="carol came online"
 time=1799034932 kind=4 user="dora" text="dora came online"
 time=1799034931 user="carol" group="singers" name="Requiem, rehearsal 3.flac" files=1 bytes=3174400 text="carol shared Requiem, rehearsal 3.flac with singers"
 time=1799034931 kind=5 user="carol" group="singers" text="you are in singers now, carol let you in"
 time=1799034927 kind=4 user="dave" text="dave came online"
 time=1799034917 kind=5 user="alice" group="holidays" text="you are in holidays now, alice let you in"
80413 progress name="Winter 2025.mkv" phase=4 done=15728640 total=40894464 eta=-1 peers=1 rows=transfers
 reused=15728640
80413 rows part=2 gone="e74461cff056fd9eb78b5bfa623a202359fb42e0b7103c6acbf0d679cdd1cc25\x0a" rows=transfers
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="330a945809cab3876b4a8b0c839e95bf119e1fd0f21fb62e05593e69aaf1852e" path="/home/bob/Winter 2025.mkv" state=4 priority=1 size=40894464 have=15466496 piece_count=156 pieces_have=59 piece_length=262144 eta=-1 peers=1 seeders=1 reused=15728640 is_main=1
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 total_down=69206016 total_up=41533440 finished=1799034992 took_ms=36888 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034992 is_main=1 spark_up=966424,2144115,2541827,2753640,2782769,2834103,2813567,2806938,2823440,2822366,2807430,2637884,2756139,2782575,2767027,1561635,331288,15*0
80413 pieces group="holidays" name="Summer in Norway.mkv" senders="34340864 carol\x0a21757952 alice\x0a13107200 dave\x0a" rates_down=45*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,38*0 rates_up=87*0,487345,966424,2144115,2541827,2753640,2782769,2834103,2813567,2806938,2823440,2822366,2807430,2637884,2756139,2782575,2767027,1561635,331288,15*0 pieces=264 length=262144 have=264*1 copies=264*0 source=2*129,128,130,129,130,4*129,128,2*129,128,129,2*128,130,2*129,128,2*130,3*128,2*129,130,2*128,129,130,2*129,128,129,128,129,130,129,5*128,2*130,2*128,3*130,2*128,129,128,4*129,128,129,130,129,128,129,3*128,130,3*128,130,2*128,2*130,128,130,129,6*128,129,2*128,2*129,2*128,130,128,129,130,128,129,3*128,129,130,2*128,129,2*128,129,128,2*129,2*128,2*129,128,3*130,129,128,129,130,128,129,128,130,2*128,2*129,128,129,128,130,129,130,128,129,128,2*129,128,129,6*128,129,4*128,2*129,6*128,130,129,128,129,130,128,2*129,2*128,130,128,2*130,2*129,2*128,2*130,128,129,2*130,5*128,3*129,128,130,128,130,128,129,2*128,130,129,128,129,130,3*128,129,3*128,3*129,128,129,128,129,128,130,128,130,129,2*128,129,128,129,128,129,2*128,130,2*128,130,2*128,129,130,129,2*128,130,3*128,129,128,129,128,2*130,128,129,128 down=45*0,158024,1275355,1684953,1803409,1867350,1881709,1892161,1900521,1886429,1905765,1730094,1809587,1861035,1870041,1887004,1898961,1901802,1895178,1903218,1890782,1893710,1834561,1875697,1813181,1876582,1880114,1920379,1886928,1908569,1901254,1890722,1849057,1889929,1797359,1836956,1857729,1908815,38*0 up=87*0,487345,966424,2144115,2541827,2753640,2782769,2834103,2813567,2806938,2823440,2822366,2807430,2637884,2756139,2782575,2767027,1561635,331288,15*0
80674 progress name="Winter 2025.mkv" phase=4 done=26738688 total=40894464 rate=119120 eta=118 peers=1 rows=transfers
 reused=26738688
80674 rows group="holidays" part=2 rows=files
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="330a945809cab3876b4a8b0c839e95bf119e1fd0f21fb62e05593e69aaf1852e" size=40894464 publisher="alice" time=1799035024 seeders=1 leechers=1 is_version=1 piece_count=156 piece_length=262144 state=4 have=26738688 copies=1
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" size=69206016 publisher="alice" time=1799027749 seeders=5 holders="alice\x0acarol\x0adave\x0adora" holders_off="" piece_count=264 piece_length=262144 state=7 have=69206016 copies=5
80674 rates limit_down_measured=1920379 limit_up_measured=2893217 rate_down=119120 disk_free=79757410304
80726 reply asked=WATCH group="holidays" name="Winter 2025.mkv"
80744 rows rows=news
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="330a945809cab3876b4a8b0c839e95bf119e1fd0f21fb62e05593e69aaf1852e" size=40894464 publisher="alice" time=1799035024 seeders=1 leechers=1 is_version=1 piece_count=156 piece_length=262144 state=4 have=30670848 copies=1
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" size=69206016 publisher="alice" time=1799027749 seeders=5 holders="alice\x0acarol\x0adave\x0adora" holders_off="" piece_count=264 piece_length=262144 state=7 have=69206016 copies=5
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="1f7b0e0ad4eb05da495d26a1d0501805c6f426fe0f471dd09273fd04d2f1e996" size=22020096 publisher="alice" time=1799024149 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="f99153615e838af33b8b24bdcd2533ebb16c7e880894d5a2f3eb0949ced9c3fb" size=12016896 is_directory=1 files=200 publisher="carol" time=1799016949 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
80804 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
80804 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b"
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c"
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee"
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
80910 progress name="Winter 2025.mkv" phase=4 done=34340864 total=40894464 rate=226993 eta=28 peers=1 rows=transfers
 givers="alice" reused=34078720
80910 rows group="holidays" part=2 rows=files
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="330a945809cab3876b4a8b0c839e95bf119e1fd0f21fb62e05593e69aaf1852e" size=40894464 publisher="alice" time=1799035024 seeders=1 leechers=1 holders="alice" holders_off="" is_version=1 piece_count=156 piece_length=262144 state=4 have=34340864 copies=1
80910 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 total_down=69206016 total_up=41533440 finished=1799034992 took_ms=36888 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034992 is_main=1 spark_up=2144115,2541827,2753640,2782769,2834103,2813567,2806938,2823440,2822366,2807430,2637884,2756139,2782575,2767027,1561635,331288,16*0
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="330a945809cab3876b4a8b0c839e95bf119e1fd0f21fb62e05593e69aaf1852e" path="/home/bob/Winter 2025.mkv" state=4 priority=1 size=40894464 have=34340864 piece_count=156 pieces_have=131 piece_length=262144 rate_down=226993 total_down=294912 eta=28 peers=1 seeders=1 givers="alice" reused=34078720 is_main=1
81159 progress name="Winter 2025.mkv" phase=4 done=34340864 total=40894464 rate=308336 eta=21 peers=1 rows=transfers
 givers="alice" reused=34078720
81159 rows part=2 rows=transfers
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="330a945809cab3876b4a8b0c839e95bf119e1fd0f21fb62e05593e69aaf1852e" path="/home/bob/Winter 2025.mkv" state=4 priority=1 size=40894464 have=34340864 piece_count=156 pieces_have=131 piece_length=262144 rate_down=308336 total_down=442368 eta=21 peers=1 seeders=1 givers="alice" reused=34078720 is_main=1
81411 progress name="Winter 2025.mkv" phase=4 done=34603008 total=40894464 rate=369978 eta=17 peers=1 rows=transfers
 took_ms=890 givers="alice" last_holder="alice" last_held=1799035031 reused=34078720
81411 rates limit_down_measured=1920379 limit_up_measured=2893217 rate_down=369978 disk_free=79757410304
81411 pieces group="holidays" name="Winter 2025.mkv" senders="524288 alice\x0a" rates_down=119*0,369978 pieces=156 length=262144 have=17*1,5*0,46*1,0,1,10*0,40*1,8*0,28*1 copies=156*1 source=16*61,128,5*0,46*61,0,128,10*0,40*61,8*0,28*61 arriving=18,74,77,121,73 letters=5*97 blocks_done=4,4*0 blocks_total=5*16 down=119*0,369978
81411 rows group="holidays" name="Winter 2025.mkv" rows=peers
 letter=97 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=369978 total_down=589824 rates_down=119*0,314960 queue=64 rtt_ms=61 pieces=156 is_seed=1 buckets="99999999999999999999999999999999"
81447 rows rows=news
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="330a945809cab3876b4a8b0c839e95bf119e1fd0f21fb62e05593e69aaf1852e" size=40894464 publisher="alice" time=1799035024 seeders=1 leechers=1 holders="alice" holders_off="" is_version=1 piece_count=156 piece_length=262144 state=4 have=34603008 copies=1
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" size=69206016 publisher="alice" time=1799027749 seeders=5 holders="alice\x0acarol\x0adave\x0adora" holders_off="" piece_count=264 piece_length=262144 state=7 have=69206016 copies=5
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="1f7b0e0ad4eb05da495d26a1d0501805c6f426fe0f471dd09273fd04d2f1e996" size=22020096 publisher="alice" time=1799024149 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="f99153615e838af33b8b24bdcd2533ebb16c7e880894d5a2f3eb0949ced9c3fb" size=12016896 is_directory=1 files=200 publisher="carol" time=1799016949 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
81661 progress name="Winter 2025.mkv" phase=4 done=34603008 total=40894464 rate=419092 eta=15 peers=1 rows=transfers
 took_ms=890 givers="alice" last_holder="alice" last_held=1799035031 reused=34078720
81911 progress name="Winter 2025.mkv" phase=4 done=34865152 total=40894464 rate=456081 eta=14 peers=1 rows=transfers
 took_ms=890 givers="alice" last_holder="alice" last_held=1799035031 reused=34078720
81911 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 total_down=69206016 total_up=41533440 finished=1799034992 took_ms=36888 givers="carol 50%, alice 31%, dave 19%" last_holder="dave" last_held=1799034992 is_main=1 spark_up=2541827,2753640,2782769,2834103,2813567,2806938,2823440,2822366,2807430,2637884,2756139,2782575,2767027,1561635,331288,17*0
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="330a945809cab3876b4a8b0c839e95bf119e1fd0f21fb62e05593e69aaf1852e" path="/home/bob/Winter 2025.mkv" state=4 priority=1 size=40894464 have=34865152 piece_count=156 pieces_have=133 piece_length=262144 rate_down=456081 total_down=884736 eta=14 peers=1 seeders=1 took_ms=890 givers="alice" last_holder="alice" last_held=1799035031 reused=34078720 is_main=1 spark_down=31*0,369978
82163 progress name="Winter 2025.mkv" phase=4 done=34865152 total=40894464 rate=482885 eta=14 peers=1 rows=transfers
 took_ms=890 givers="alice" last_holder="alice" last_held=1799035031 reused=34078720
82163 rates limit_down_measured=1920379 limit_up_measured=2893217 rate_down=482885 disk_free=79757410304
82163 pieces group="holidays" name="Winter 2025.mkv" senders="786432 alice\x0a" rates_down=119*0,369978 pieces=156 length=262144 have=17*1,0,1,3*0,46*1,0,1,10*0,40*1,8*0,28*1 copies=156*1 source=16*61,128,0,128,3*0,46*61,0,128,10*0,40*61,8*0,28*61 arriving=76,74,77,121,73,127,68,122,79,70 letters=10*97 blocks_done=2*0,14,2*0,3,2*0,4,0 blocks_total=10*16 down=119*0,369978
82163 rows group="holidays" name="Winter 2025.mkv" rows=peers
 letter=97 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=482885 total_down=1015808 rates_down=119*0,314960 queue=128 rtt_ms=61 pieces=156 is_seed=1 use=70 own_use=70 buckets="99999999999999999999999999999999"
82198 rows rows=traffic
 total_down=38561906 total_up=41533440 until=1799035032 slots=60 slot_s=1 down=1900544,1900545,1899779,1843247,1860302,1821106,1857936,1907901,1900544,1910343,1905994,1899779,1910326,1837613,1853490,1871248,1851393,1870922,1884160,1862198,553784,37*0,458752,61*0 up=26*0,1861982,2804758,2813048,2843361,2871858,2811344,2861595,2888434,2843854,2863492,2766129,2692273,2816375,2798582,2380920,615435,78*0
 user="alice" total_down=12377653 until=1799035032 slots=60 slot_s=1 down=589824,599622,596173,551081,573066,586270,593134,596654,589824,599622,596058,589586,599606,556989,563136,599588,596444,2*589824,586645,175931,37*0,458752,61*0
 user="carol" total_down=18994233 until=1799035032 slots=60 slot_s=1 down=2*950272,949890,951036,949890,881190,904284,950654,950272,960070,956290,940109,953450,956308,949889,911212,894501,930415,940507,903344,260378,99*0
 user="dora" total_up=41533440 until=1799035032 slots=60 slot_s=1 up=26*0,1861982,2804758,2813048,2843361,2871858,2811344,2861595,2888434,2843854,2863492,2766129,2692273,2816375,2798582,2380920,615435,78*0
 span=1 total_down=112166912 total_up=41533440 until=1799035050 slots=120 slot_s=30 down=116*0,51019941,56388077,4300142,458752 up=118*0,41533440,0
 span=1 user="alice" total_down=63361024 until=1799035050 slots=120 slot_s=30 down=116*0,43906073,17643799,1352400,458752
 span=1 user="carol" total_down=34537472 until=1799035050 slots=120 slot_s=30 down=116*0,4278567,28154676,2104229,0
 span=1 user="dora" total_up=41533440 until=1799035050 slots=120 slot_s=30 up=118*0,41533440,0
 span=2 total_down=112166912 total_up=41533440 until=1799035200 slots=96 slot_s=900 down=95*0,112166912,24*0 up=95*0,41533440,24*0
 span=2 user="alice" total_down=63361024 until=1799035200 slots=96 slot_s=900 down=95*0,63361024,24*0
 span=2 user="carol" total_down=34537472 until=1799035200 slots=96 slot_s=900 down=95*0,34537472,24*0
 span=2 user="dora" total_up=41533440 until=1799035200 slots=96 slot_s=900 up=95*0,41533440,24*0
 span=3 total_down=112166912 total_up=41533440 until=1799042400 slots=120 slot_s=21600 down=119*0,112166912 up=119*0,41533440
 span=3 user="alice" total_down=63361024 until=1799042400 slots=120 slot_s=21600 down=119*0,63361024
 span=3 user="carol" total_down=34537472 until=1799042400 slots=120 slot_s=21600 down=119*0,34537472
 span=3 user="dora" total_up=41533440 until=1799042400 slots=120 slot_s=21600 up=119*0,41533440
82248 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
82248 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b" rate_down=492736
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c"
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee"
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
82411 progress name="Winter 2025.mkv" phase=4 done=35127296 total=40894464 rate=511791 eta=12 peers=1 rows=transfers
 took_ms=1892 givers="alice" last_holder="alice" last_held=1799035032 reused=34078720
82663 progress name="Winter 2025.mkv" phase=4 done=35389440 total=40894464 rate=532325 eta=11 peers=1 rows=transfers
 took_ms=1892 givers="alice" last_holder="alice" last_held=1799035032 reused=34078720
82663 rows part=2 rows=transfers
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" path="/home/bob/Summer in Norway.mkv" state=7 priority=1 size=69206016 have=69206016 piece_count=264 pieces_have=264 piece_length=262144 total_down=69206016 total_up=41533440 finished=1799034992 took_ms=36888 givers="carol 50%, alice 31%, dave 19%" is_main=1
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="330a945809cab3876b4a8b0c839e95bf119e1fd0f21fb62e05593e69aaf1852e" path="/home/bob/Winter 2025.mkv" state=4 priority=1 size=40894464 have=35389440 piece_count=156 pieces_have=135 piece_length=262144 rate_down=532325 total_down=1327104 eta=11 peers=1 seeders=1 took_ms=1892 givers="alice" last_holder="alice" last_held=1799035032 reused=34078720 is_main=1 spark_down=30*0,369978,511791
82912 progress name="Winter 2025.mkv" phase=4 done=35389440 total=40894464 rate=547670 eta=11 peers=1 rows=transfers
 took_ms=1892 givers="alice" last_holder="alice" last_held=1799035032 reused=34078720
82912 rows part=2 rows=transfers
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="330a945809cab3876b4a8b0c839e95bf119e1fd0f21fb62e05593e69aaf1852e" path="/home/bob/Winter 2025.mkv" state=4 priority=1 size=40894464 have=35389440 piece_count=156 pieces_have=135 piece_length=262144 rate_down=547670 total_down=1474560 eta=11 peers=1 seeders=1 took_ms=1892 givers="alice" last_holder="alice" last_held=1799035032 reused=34078720 is_main=1 spark_down=30*0,369978,511791
82912 rates limit_down_measured=1920379 limit_up_measured=2893217 rate_down=547670 disk_free=79757410304
82912 pieces group="holidays" name="Winter 2025.mkv" senders="1310720 alice\x0a" rates_down=118*0,369978,511791 pieces=156 length=262144 have=17*1,0,1,3*0,46*1,0,1,7*0,1,2*0,40*1,0,1,6*0,28*1 copies=156*1 source=16*61,128,0,128,3*0,46*61,0,128,7*0,128,2*0,40*61,0,128,6*0,28*61 arriving=76,74,70,21,73,127,68,122,79 letters=9*97 blocks_done=3*0,2,10,3,2*0,4 blocks_total=9*16 down=118*0,369978,511791
82912 rows group="holidays" name="Winter 2025.mkv" rows=peers
 letter=97 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=547670 total_down=1474560 rates_down=118*0,314960,492736 queue=118 rtt_ms=56 pieces=156 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
83162 progress name="Winter 2025.mkv" phase=4 done=35651584 total=40894464 rate=557434 eta=10 peers=1 rows=transfers
 took_ms=1892 givers="alice" last_holder="alice" last_held=1799035032 reused=34078720
83198 rows rows=traffic
 total_down=37251186 total_up=41533440 until=1799035033 slots=60 slot_s=1 down=1900545,1899779,1843247,1860302,1821106,1857936,1907901,1900544,1910343,1905994,1899779,1910326,1837613,1853490,1871248,1851393,1870922,1884160,1862198,553784,37*0,472880,575696,61*0 up=25*0,1861982,2804758,2813048,2843361,2871858,2811344,2861595,2888434,2843854,2863492,2766129,2692273,2816375,2798582,2380920,615435,79*0
 user="alice" total_down=12377653 until=1799035033 slots=60 slot_s=1 down=599622,596173,551081,573066,586270,593134,596654,589824,599622,596058,589586,599606,556989,563136,599588,596444,2*589824,586645,175931,37*0,472880,575696,61*0
 user="carol" total_down=18043961 until=1799035033 slots=60 slot_s=1 down=950272,949890,951036,949890,881190,904284,950654,950272,960070,956290,940109,953450,956308,949889,911212,894501,930415,940507,903344,260378,100*0
 user="dora" total_up=41533440 until=1799035033 slots=60 slot_s=1 up=25*0,1861982,2804758,2813048,2843361,2871858,2811344,2861595,2888434,2843854,2863492,2766129,2692273,2816375,2798582,2380920,615435,79*0
 span=1 total_down=112756736 total_up=41533440 until=1799035050 slots=120 slot_s=30 down=116*0,51019941,56388077,4300142,1048576 up=118*0,41533440,0
 span=1 user="alice" total_down=63950848 until=1799035050 slots=120 slot_s=30 down=116*0,43906073,17643799,1352400,1048576
 span=1 user="carol" total_down=34537472 until=1799035050 slots=120 slot_s=30 down=116*0,4278567,28154676,2104229,0
 span=1 user="dora" total_up=41533440 until=1799035050 slots=120 slot_s=30 up=118*0,41533440,0
 span=2 total_down=112756736 total_up=41533440 until=1799035200 slots=96 slot_s=900 down=95*0,112756736,24*0 up=95*0,41533440,24*0
 span=2 user="alice" total_down=63950848 until=1799035200 slots=96 slot_s=900 down=95*0,63950848,24*0
 span=2 user="carol" total_down=34537472 until=1799035200 slots=96 slot_s=900 down=95*0,34537472,24*0
 span=2 user="dora" total_up=41533440 until=1799035200 slots=96 slot_s=900 up=95*0,41533440,24*0
 span=3 total_down=112756736 total_up=41533440 until=1799042400 slots=120 slot_s=21600 down=119*0,112756736 up=119*0,41533440
 span=3 user="alice" total_down=63950848 until=1799042400 slots=120 slot_s=21600 down=119*0,63950848
 span=3 user="carol" total_down=34537472 until=1799042400 slots=120 slot_s=21600 down=119*0,34537472
 span=3 user="dora" total_up=41533440 until=1799042400 slots=120 slot_s=21600 up=119*0,41533440
83248 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
83248 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b" rate_down=560050
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c"
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee"
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
83411 progress name="Winter 2025.mkv" phase=4 done=35651584 total=40894464 rate=566971 eta=9 peers=1 rows=transfers
 took_ms=2892 givers="alice" last_holder="alice" last_held=1799035033 reused=34078720
83662 progress name="Winter 2025.mkv" phase=4 done=35913728 total=40894464 rate=572171 eta=9 peers=1 rows=transfers
 took_ms=2892 givers="alice" last_holder="alice" last_held=1799035033 reused=34078720
83662 rows part=2 rows=transfers
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="330a945809cab3876b4a8b0c839e95bf119e1fd0f21fb62e05593e69aaf1852e" path="/home/bob/Winter 2025.mkv" state=4 priority=1 size=40894464 have=35913728 piece_count=156 pieces_have=137 piece_length=262144 rate_down=572171 total_down=1916928 eta=9 peers=1 seeders=1 took_ms=2892 givers="alice" last_holder="alice" last_held=1799035033 reused=34078720 is_main=1 spark_down=29*0,369978,511791,566971
83662 rates limit_down_measured=1920379 limit_up_measured=2893217 rate_down=572171 disk_free=79757410304
83662 pieces group="holidays" name="Winter 2025.mkv" senders="1835008 alice\x0a" rates_down=117*0,369978,511791,566971 pieces=156 length=262144 have=17*1,0,1,3*0,46*1,0,1,3*0,2*1,2*0,1,2*0,40*1,0,1,6*0,28*1 copies=156*1 source=16*61,128,0,128,3*0,46*61,0,128,3*0,2*128,2*0,128,2*0,40*61,0,128,6*0,28*61 arriving=76,79,127,21 letters=4*97 blocks_done=0,4,8,2 blocks_total=4*16 down=117*0,369978,511791,566971
83662 rows group="holidays" name="Winter 2025.mkv" rows=peers
 letter=97 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=572171 total_down=1916928 rates_down=117*0,314960,492736,560050 queue=32 rtt_ms=56 pieces=156 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
83915 progress name="Winter 2025.mkv" phase=4 done=36175872 total=40894464 rate=577853 eta=8 peers=1 rows=transfers
 took_ms=2892 givers="alice" last_holder="alice" last_held=1799035033 reused=34127872
84161 progress name="Winter 2025.mkv" phase=4 done=36175872 total=40894464 rate=579891 eta=8 peers=1 rows=transfers
 took_ms=2892 givers="alice" last_holder="alice" last_held=1799035033 reused=34127872
84199 rows rows=traffic
 total_down=35956849 total_up=41533440 until=1799035034 slots=60 slot_s=1 down=1899779,1843247,1860302,1821106,1857936,1907901,1900544,1910343,1905994,1899779,1910326,1837613,1853490,1871248,1851393,1870922,1884160,1862198,553784,37*0,472880,589033,592871,61*0 up=24*0,1861982,2804758,2813048,2843361,2871858,2811344,2861595,2888434,2843854,2863492,2766129,2692273,2816375,2798582,2380920,615435,80*0
 user="alice" total_down=12384239 until=1799035034 slots=60 slot_s=1 down=596173,551081,573066,586270,593134,596654,589824,599622,596058,589586,599606,556989,563136,599588,596444,2*589824,586645,175931,37*0,472880,589033,592871,61*0
 user="carol" total_down=17093689 until=1799035034 slots=60 slot_s=1 down=949890,951036,949890,881190,904284,950654,950272,960070,956290,940109,953450,956308,949889,911212,894501,930415,940507,903344,260378,101*0
 user="dora" total_up=41533440 until=1799035034 slots=60 slot_s=1 up=24*0,1861982,2804758,2813048,2843361,2871858,2811344,2861595,2888434,2843854,2863492,2766129,2692273,2816375,2798582,2380920,615435,80*0
 span=1 total_down=113362944 total_up=41533440 until=1799035050 slots=120 slot_s=30 down=116*0,51019941,56388077,4300142,1654784 up=118*0,41533440,0
 span=1 user="alice" total_down=64557056 until=1799035050 slots=120 slot_s=30 down=116*0,43906073,17643799,1352400,1654784
 span=1 user="carol" total_down=34537472 until=1799035050 slots=120 slot_s=30 down=116*0,4278567,28154676,2104229,0
 span=1 user="dora" total_up=41533440 until=1799035050 slots=120 slot_s=30 up=118*0,41533440,0
 span=2 total_down=113362944 total_up=41533440 until=1799035200 slots=96 slot_s=900 down=95*0,113362944,24*0 up=95*0,41533440,24*0
 span=2 user="alice" total_down=64557056 until=1799035200 slots=96 slot_s=900 down=95*0,64557056,24*0
 span=2 user="carol" total_down=34537472 until=1799035200 slots=96 slot_s=900 down=95*0,34537472,24*0
 span=2 user="dora" total_up=41533440 until=1799035200 slots=96 slot_s=900 up=95*0,41533440,24*0
 span=3 total_down=113362944 total_up=41533440 until=1799042400 slots=120 slot_s=21600 down=119*0,113362944 up=119*0,41533440
 span=3 user="alice" total_down=64557056 until=1799042400 slots=120 slot_s=21600 down=119*0,64557056
 span=3 user="carol" total_down=34537472 until=1799042400 slots=120 slot_s=21600 down=119*0,34537472
 span=3 user="dora" total_up=41533440 until=1799042400 slots=120 slot_s=21600 up=119*0,41533440
84248 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
84248 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b" rate_down=582180
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c"
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee"
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
84413 progress name="Winter 2025.mkv" phase=4 done=36175872 total=40894464 rate=586673 eta=8 peers=1 rows=transfers
 took_ms=3892 givers="alice" last_holder="alice" last_held=1799035034 reused=34127872
84413 rows part=2 rows=transfers
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="330a945809cab3876b4a8b0c839e95bf119e1fd0f21fb62e05593e69aaf1852e" path="/home/bob/Winter 2025.mkv" state=4 priority=1 size=40894464 have=36175872 piece_count=156 pieces_have=138 piece_length=262144 rate_down=586673 total_down=2375680 eta=8 peers=1 seeders=1 took_ms=3892 givers="alice" last_holder="alice" last_held=1799035034 reused=34127872 is_main=1 spark_down=28*0,369978,511791,566971,586673
84413 rates limit_down_measured=1920379 limit_up_measured=2893217 rate_down=586673 disk_free=79757410304
84413 pieces group="holidays" name="Winter 2025.mkv" senders="2048000 alice\x0a" rates_down=116*0,369978,511791,566971,586673 pieces=156 length=262144 have=17*1,0,1,3*0,46*1,0,1,3*0,2*1,2*0,1,2*0,40*1,0,1,5*0,29*1 copies=156*1 source=16*61,128,0,128,3*0,46*61,0,128,3*0,2*128,2*0,128,2*0,40*61,0,128,5*0,128,28*61 arriving=76,79,21,123 letters=4*97 blocks_done=15,4,7,0 blocks_total=4*16 down=116*0,369978,511791,566971,586673
84413 rows group="holidays" name="Winter 2025.mkv" rows=peers
 letter=97 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=586673 total_down=2375680 rates_down=116*0,314960,492736,560050,582180 queue=31 rtt_ms=56 pieces=156 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
84666 progress name="Winter 2025.mkv" phase=4 done=36438016 total=40894464 rate=601732 eta=7 peers=1 rows=transfers
 took_ms=3892 givers="alice" last_holder="alice" last_held=1799035034 reused=34160640
84915 progress name="Winter 2025.mkv" phase=4 done=36438016 total=40894464 rate=585866 eta=7 peers=1 rows=transfers
 took_ms=3892 givers="alice" last_holder="alice" last_held=1799035034 reused=34160640
85162 progress name="Winter 2025.mkv" phase=4 done=36962304 total=40894464 rate=591424 eta=6 peers=1 rows=transfers
 took_ms=3892 givers="alice" last_holder="alice" last_held=1799035034 reused=34226176
85162 rows part=2 rows=transfers
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="330a945809cab3876b4a8b0c839e95bf119e1fd0f21fb62e05593e69aaf1852e" path="/home/bob/Winter 2025.mkv" state=4 priority=1 size=40894464 have=36962304 piece_count=156 pieces_have=141 piece_length=262144 rate_down=591424 total_down=2818048 eta=6 peers=1 seeders=1 took_ms=3892 givers="alice" last_holder="alice" last_held=1799035034 reused=34226176 is_main=1 spark_down=28*0,369978,511791,566971,586673
85162 rates limit_down_measured=1920379 limit_up_measured=2893217 rate_down=591424 disk_free=79667458048
85162 pieces group="holidays" name="Winter 2025.mkv" senders="2736128 alice\x0a" rates_down=116*0,369978,511791,566971,586673 pieces=156 length=262144 have=17*1,0,1,2*0,47*1,0,1,3*0,2*1,0,2*1,0,41*1,0,1,5*0,29*1 copies=156*1 source=16*61,128,0,128,2*0,128,46*61,0,128,3*0,2*128,0,2*128,0,128,40*61,0,128,5*0,128,28*61 arriving=123,75,72 letters=3*97 blocks_done=5,2*0 blocks_total=3*16 down=116*0,369978,511791,566971,586673
85162 rows group="holidays" name="Winter 2025.mkv" rows=peers
 letter=97 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=591424 total_down=2818048 rates_down=116*0,314960,492736,560050,582180 queue=31 rtt_ms=56 pieces=156 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
85206 rows rows=traffic
 total_down=34646894 total_up=41533440 until=1799035035 slots=60 slot_s=1 down=1843247,1860302,1821106,1857936,1907901,1900544,1910343,1905994,1899779,1910326,1837613,1853490,1871248,1851393,1870922,1884160,1862198,553784,37*0,472880,589033,605848,576847,61*0 up=23*0,1861982,2804758,2813048,2843361,2871858,2811344,2861595,2888434,2843854,2863492,2766129,2692273,2816375,2798582,2380920,615435,81*0
 user="alice" total_down=12377890 until=1799035035 slots=60 slot_s=1 down=551081,573066,586270,593134,596654,589824,599622,596058,589586,599606,556989,563136,599588,596444,2*589824,586645,175931,37*0,472880,589033,605848,576847,61*0
 user="carol" total_down=16143799 until=1799035035 slots=60 slot_s=1 down=951036,949890,881190,904284,950654,950272,960070,956290,940109,953450,956308,949889,911212,894501,930415,940507,903344,260378,102*0
 user="dora" total_up=41533440 until=1799035035 slots=60 slot_s=1 up=23*0,1861982,2804758,2813048,2843361,2871858,2811344,2861595,2888434,2843854,2863492,2766129,2692273,2816375,2798582,2380920,615435,81*0
 span=1 total_down=113952768 total_up=41533440 until=1799035050 slots=120 slot_s=30 down=116*0,51019941,56388077,4300142,2244608 up=118*0,41533440,0
 span=1 user="alice" total_down=65146880 until=1799035050 slots=120 slot_s=30 down=116*0,43906073,17643799,1352400,2244608
 span=1 user="carol" total_down=34537472 until=1799035050 slots=120 slot_s=30 down=116*0,4278567,28154676,2104229,0
 span=1 user="dora" total_up=41533440 until=1799035050 slots=120 slot_s=30 up=118*0,41533440,0
 span=2 total_down=113952768 total_up=41533440 until=1799035200 slots=96 slot_s=900 down=95*0,113952768,24*0 up=95*0,41533440,24*0
 span=2 user="alice" total_down=65146880 until=1799035200 slots=96 slot_s=900 down=95*0,65146880,24*0
 span=2 user="carol" total_down=34537472 until=1799035200 slots=96 slot_s=900 down=95*0,34537472,24*0
 span=2 user="dora" total_up=41533440 until=1799035200 slots=96 slot_s=900 up=95*0,41533440,24*0
 span=3 total_down=113952768 total_up=41533440 until=1799042400 slots=120 slot_s=21600 down=119*0,113952768 up=119*0,41533440
 span=3 user="alice" total_down=65146880 until=1799042400 slots=120 slot_s=21600 down=119*0,65146880
 span=3 user="carol" total_down=34537472 until=1799042400 slots=120 slot_s=21600 down=119*0,34537472
 span=3 user="dora" total_up=41533440 until=1799042400 slots=120 slot_s=21600 up=119*0,41533440
85249 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
85249 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b" rate_down=589804
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c"
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee"
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
85412 progress name="Winter 2025.mkv" phase=4 done=36962304 total=40894464 rate=592126 eta=6 peers=1 rows=transfers
 took_ms=4893 givers="alice" last_holder="alice" last_held=1799035035 reused=34226176
85673 progress name="Winter 2025.mkv" phase=4 done=37224448 total=40894464 rate=594374 eta=6 peers=1 rows=transfers
 took_ms=4893 givers="alice" last_holder="alice" last_held=1799035035 reused=34226176
85914 progress name="Winter 2025.mkv" phase=4 done=37486592 total=40894464 rate=590071 eta=5 peers=1 rows=transfers
 took_ms=4893 givers="alice" last_holder="alice" last_held=1799035035 reused=34226176
85914 rows part=2 rows=transfers
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="330a945809cab3876b4a8b0c839e95bf119e1fd0f21fb62e05593e69aaf1852e" path="/home/bob/Winter 2025.mkv" state=4 priority=1 size=40894464 have=37486592 piece_count=156 pieces_have=143 piece_length=262144 rate_down=590071 total_down=3260416 eta=5 peers=1 seeders=1 took_ms=4893 givers="alice" last_holder="alice" last_held=1799035035 reused=34226176 is_main=1 spark_down=27*0,369978,511791,566971,586673,592126
85914 rates limit_down_measured=1920379 limit_up_measured=2893217 rate_down=590071 disk_free=79667458048
85914 pieces group="holidays" name="Winter 2025.mkv" senders="3260416 alice\x0a" rates_down=115*0,369978,511791,566971,586673,592126 pieces=156 length=262144 have=17*1,0,1,2*0,47*1,0,1,2*0,3*1,0,2*1,0,41*1,0,1,0,1,3*0,29*1 copies=156*1 source=16*61,128,0,128,2*0,128,46*61,0,128,2*0,3*128,0,2*128,0,128,40*61,0,128,0,128,3*0,128,28*61 arriving=70,75 letters=2*97 blocks_done=2*0 blocks_total=2*16 down=115*0,369978,511791,566971,586673,592126
85914 rows group="holidays" name="Winter 2025.mkv" rows=peers
 letter=97 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=590071 total_down=3260416 rates_down=115*0,314960,492736,560050,582180,589804 queue=31 rtt_ms=58 pieces=156 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
86001 rows rows=news
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="330a945809cab3876b4a8b0c839e95bf119e1fd0f21fb62e05593e69aaf1852e" size=40894464 publisher="alice" time=1799035024 seeders=1 leechers=1 holders="alice" holders_off="" is_version=1 piece_count=156 piece_length=262144 state=4 have=37486592 copies=1
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" size=69206016 publisher="alice" time=1799027749 seeders=5 holders="alice\x0acarol\x0adave\x0adora" holders_off="" piece_count=264 piece_length=262144 state=7 have=69206016 copies=5
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="1f7b0e0ad4eb05da495d26a1d0501805c6f426fe0f471dd09273fd04d2f1e996" size=22020096 publisher="alice" time=1799024149 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="f99153615e838af33b8b24bdcd2533ebb16c7e880894d5a2f3eb0949ced9c3fb" size=12016896 is_directory=1 files=200 publisher="carol" time=1799016949 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
86163 progress name="Winter 2025.mkv" phase=4 done=37486592 total=40894464 rate=594080 eta=5 peers=1 rows=transfers
 took_ms=4893 givers="alice" last_holder="alice" last_held=1799035035 reused=34226176
86203 rows rows=traffic
 total_down=33393471 total_up=41533440 until=1799035036 slots=60 slot_s=1 down=1860302,1821106,1857936,1907901,1900544,1910343,1905994,1899779,1910326,1837613,1853490,1871248,1851393,1870922,1884160,1862198,553784,37*0,472880,589033,605848,589811,576860,61*0 up=22*0,1861982,2804758,2813048,2843361,2871858,2811344,2861595,2888434,2843854,2863492,2766129,2692273,2816375,2798582,2380920,615435,82*0
 user="alice" total_down=12416633 until=1799035036 slots=60 slot_s=1 down=573066,586270,593134,596654,589824,599622,596058,589586,599606,556989,563136,599588,596444,2*589824,586645,175931,37*0,472880,589033,605848,589811,576860,61*0
 user="carol" total_down=15192763 until=1799035036 slots=60 slot_s=1 down=949890,881190,904284,950654,950272,960070,956290,940109,953450,956308,949889,911212,894501,930415,940507,903344,260378,103*0
 user="dora" total_up=41533440 until=1799035036 slots=60 slot_s=1 up=22*0,1861982,2804758,2813048,2843361,2871858,2811344,2861595,2888434,2843854,2863492,2766129,2692273,2816375,2798582,2380920,615435,82*0
 span=1 total_down=114542592 total_up=41533440 until=1799035050 slots=120 slot_s=30 down=116*0,51019941,56388077,4300142,2834432 up=118*0,41533440,0
 span=1 user="alice" total_down=65736704 until=1799035050 slots=120 slot_s=30 down=116*0,43906073,17643799,1352400,2834432
 span=1 user="carol" total_down=34537472 until=1799035050 slots=120 slot_s=30 down=116*0,4278567,28154676,2104229,0
 span=1 user="dora" total_up=41533440 until=1799035050 slots=120 slot_s=30 up=118*0,41533440,0
 span=2 total_down=114542592 total_up=41533440 until=1799035200 slots=96 slot_s=900 down=95*0,114542592,24*0 up=95*0,41533440,24*0
 span=2 user="alice" total_down=65736704 until=1799035200 slots=96 slot_s=900 down=95*0,65736704,24*0
 span=2 user="carol" total_down=34537472 until=1799035200 slots=96 slot_s=900 down=95*0,34537472,24*0
 span=2 user="dora" total_up=41533440 until=1799035200 slots=96 slot_s=900 up=95*0,41533440,24*0
 span=3 total_down=114542592 total_up=41533440 until=1799042400 slots=120 slot_s=21600 down=119*0,114542592 up=119*0,41533440
 span=3 user="alice" total_down=65736704 until=1799042400 slots=120 slot_s=21600 down=119*0,65736704
 span=3 user="carol" total_down=34537472 until=1799042400 slots=120 slot_s=21600 down=119*0,34537472
 span=3 user="dora" total_up=41533440 until=1799042400 slots=120 slot_s=21600 up=119*0,41533440
86249 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
86249 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b" rate_down=594640
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c"
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee"
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
86412 progress name="Winter 2025.mkv" phase=4 done=37748736 total=40894464 rate=594099 eta=5 peers=1 rows=transfers
 took_ms=5893 givers="alice" last_holder="alice" last_held=1799035036 reused=34226176
86663 progress name="Winter 2025.mkv" phase=4 done=37748736 total=40894464 rate=595130 eta=5 peers=1 rows=transfers
 took_ms=5893 givers="alice" last_holder="alice" last_held=1799035036 reused=34226176
86663 rows part=2 rows=transfers
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="330a945809cab3876b4a8b0c839e95bf119e1fd0f21fb62e05593e69aaf1852e" path="/home/bob/Winter 2025.mkv" state=4 priority=1 size=40894464 have=37748736 piece_count=156 pieces_have=144 piece_length=262144 rate_down=595130 total_down=3719168 eta=5 peers=1 seeders=1 took_ms=5893 givers="alice" last_holder="alice" last_held=1799035036 reused=34226176 is_main=1 spark_down=26*0,369978,511791,566971,586673,592126,594099
86663 rates limit_down_measured=1920379 limit_up_measured=2893217 rate_down=595130 disk_free=79667458048
86663 pieces group="holidays" name="Winter 2025.mkv" senders="3522560 alice\x0a" rates_down=114*0,369978,511791,566971,586673,592126,594099 pieces=156 length=262144 have=17*1,0,1,2*0,47*1,0,1,2*0,6*1,0,41*1,0,1,0,1,3*0,29*1 copies=156*1 source=16*61,128,0,128,2*0,128,46*61,0,128,2*0,6*128,0,128,40*61,0,128,0,128,3*0,128,28*61 arriving=70,122,68 letters=3*97 blocks_done=12,2*0 blocks_total=3*16 down=114*0,369978,511791,566971,586673,592126,594099
86663 rows group="holidays" name="Winter 2025.mkv" rows=peers
 letter=97 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=595130 total_down=3719168 rates_down=114*0,314960,492736,560050,582180,589804,594640 queue=30 rtt_ms=58 pieces=156 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
86920 progress name="Winter 2025.mkv" phase=4 done=38010880 total=40894464 rate=592275 eta=4 peers=1 rows=transfers
 took_ms=5893 givers="alice" last_holder="alice" last_held=1799035036 reused=34226176
87163 progress name="Winter 2025.mkv" phase=4 done=38010880 total=40894464 rate=589521 eta=4 peers=1 rows=transfers
 took_ms=5893 givers="alice" last_holder="alice" last_held=1799035036 reused=34226176
87200 rows rows=traffic
 total_down=32139377 total_up=41533440 until=1799035037 slots=60 slot_s=1 down=1821106,1857936,1907901,1900544,1910343,1905994,1899779,1910326,1837613,1853490,1871248,1851393,1870922,1884160,1862198,553784,37*0,472880,589033,605848,589811,589591,593477,61*0 up=21*0,1861982,2804758,2813048,2843361,2871858,2811344,2861595,2888434,2843854,2863492,2766129,2692273,2816375,2798582,2380920,615435,83*0
 user="alice" total_down=12449775 until=1799035037 slots=60 slot_s=1 down=586270,593134,596654,589824,599622,596058,589586,599606,556989,563136,599588,596444,2*589824,586645,175931,37*0,472880,589033,605848,589811,589591,593477,61*0
 user="carol" total_down=14242873 until=1799035037 slots=60 slot_s=1 down=881190,904284,950654,950272,960070,956290,940109,953450,956308,949889,911212,894501,930415,940507,903344,260378,104*0
 user="dora" total_up=41533440 until=1799035037 slots=60 slot_s=1 up=21*0,1861982,2804758,2813048,2843361,2871858,2811344,2861595,2888434,2843854,2863492,2766129,2692273,2816375,2798582,2380920,615435,83*0
 span=1 total_down=115148800 total_up=41533440 until=1799035050 slots=120 slot_s=30 down=116*0,51019941,56388077,4300142,3440640 up=118*0,41533440,0
 span=1 user="alice" total_down=66342912 until=1799035050 slots=120 slot_s=30 down=116*0,43906073,17643799,1352400,3440640
 span=1 user="carol" total_down=34537472 until=1799035050 slots=120 slot_s=30 down=116*0,4278567,28154676,2104229,0
 span=1 user="dora" total_up=41533440 until=1799035050 slots=120 slot_s=30 up=118*0,41533440,0
 span=2 total_down=115148800 total_up=41533440 until=1799035200 slots=96 slot_s=900 down=95*0,115148800,24*0 up=95*0,41533440,24*0
 span=2 user="alice" total_down=66342912 until=1799035200 slots=96 slot_s=900 down=95*0,66342912,24*0
 span=2 user="carol" total_down=34537472 until=1799035200 slots=96 slot_s=900 down=95*0,34537472,24*0
 span=2 user="dora" total_up=41533440 until=1799035200 slots=96 slot_s=900 up=95*0,41533440,24*0
 span=3 total_down=115148800 total_up=41533440 until=1799042400 slots=120 slot_s=21600 down=119*0,115148800 up=119*0,41533440
 span=3 user="alice" total_down=66342912 until=1799042400 slots=120 slot_s=21600 down=119*0,66342912
 span=3 user="carol" total_down=34537472 until=1799042400 slots=120 slot_s=21600 down=119*0,34537472
 span=3 user="dora" total_up=41533440 until=1799042400 slots=120 slot_s=21600 up=119*0,41533440
87249 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
87249 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b" rate_down=589195
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c"
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee"
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
87413 progress name="Winter 2025.mkv" phase=4 done=38273024 total=40894464 rate=585483 eta=4 peers=1 rows=transfers
 took_ms=6893 givers="alice" last_holder="alice" last_held=1799035037 reused=34226176
87413 rows part=2 rows=transfers
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="330a945809cab3876b4a8b0c839e95bf119e1fd0f21fb62e05593e69aaf1852e" path="/home/bob/Winter 2025.mkv" state=4 priority=1 size=40894464 have=38273024 piece_count=156 pieces_have=146 piece_length=262144 rate_down=585483 total_down=4161536 eta=4 peers=1 seeders=1 took_ms=6893 givers="alice" last_holder="alice" last_held=1799035037 reused=34226176 is_main=1 spark_down=25*0,369978,511791,566971,586673,592126,594099,585483
87413 rates limit_down_measured=1920379 limit_up_measured=2893217 rate_down=585483 disk_free=79667458048
87413 pieces group="holidays" name="Winter 2025.mkv" senders="4046848 alice\x0a" rates_down=113*0,369978,511791,566971,586673,592126,594099,585483 pieces=156 length=262144 have=17*1,0,1,2*0,50*1,0,6*1,0,41*1,0,1,0,1,3*0,29*1 copies=156*1 source=16*61,128,0,128,2*0,128,46*61,3*128,0,6*128,0,128,40*61,0,128,0,128,3*0,128,28*61 arriving=125,122,120 letters=3*97 blocks_done=0,7,0 blocks_total=3*16 down=113*0,369978,511791,566971,586673,592126,594099,585483
87413 rows group="holidays" name="Winter 2025.mkv" rows=peers
 letter=97 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=585483 total_down=4161536 rates_down=113*0,314960,492736,560050,582180,589804,594640,589195 queue=30 rtt_ms=57 pieces=156 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
87665 progress name="Winter 2025.mkv" phase=4 done=38535168 total=40894464 rate=592925 eta=3 peers=1 rows=transfers
 took_ms=6893 givers="alice" last_holder="alice" last_held=1799035037 reused=34226176
87912 progress name="Winter 2025.mkv" phase=4 done=38535168 total=40894464 rate=598003 eta=3 peers=1 rows=transfers
 took_ms=6893 givers="alice" last_holder="alice" last_held=1799035037 reused=34226176
88164 progress name="Winter 2025.mkv" phase=4 done=38797312 total=40894464 rate=593208 eta=3 peers=1 rows=transfers
 took_ms=6893 givers="alice" last_holder="alice" last_held=1799035037 reused=34226176
88164 rows part=2 rows=transfers
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="330a945809cab3876b4a8b0c839e95bf119e1fd0f21fb62e05593e69aaf1852e" path="/home/bob/Winter 2025.mkv" state=4 priority=1 size=40894464 have=38797312 piece_count=156 pieces_have=148 piece_length=262144 rate_down=593208 total_down=4603904 eta=3 peers=1 seeders=1 took_ms=6893 givers="alice" last_holder="alice" last_held=1799035037 reused=34226176 is_main=1 spark_down=25*0,369978,511791,566971,586673,592126,594099,585483
88164 rates limit_down_measured=1920379 limit_up_measured=2893217 rate_down=593208 disk_free=79667458048
88164 pieces group="holidays" name="Winter 2025.mkv" senders="4571136 alice\x0a" rates_down=113*0,369978,511791,566971,586673,592126,594099,585483 pieces=156 length=262144 have=17*1,0,1,2*0,50*1,0,6*1,0,41*1,0,3*1,0,1,0,29*1 copies=156*1 source=16*61,128,0,128,2*0,128,46*61,3*128,0,6*128,0,128,40*61,0,3*128,0,128,0,128,28*61 arriving=124,120 letters=2*97 blocks_done=0,2 blocks_total=2*16 down=113*0,369978,511791,566971,586673,592126,594099,585483
88164 rows group="holidays" name="Winter 2025.mkv" rows=peers
 letter=97 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=593208 total_down=4603904 rates_down=113*0,314960,492736,560050,582180,589804,594640,589195 queue=30 rtt_ms=56 pieces=156 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
88203 rows rows=traffic
 total_down=30908095 total_up=41533440 until=1799035038 slots=60 slot_s=1 down=1857936,1907901,1900544,1910343,1905994,1899779,1910326,1837613,1853490,1871248,1851393,1870922,1884160,1862198,553784,37*0,472880,589033,605848,589811,589591,605864,577437,61*0 up=20*0,1861982,2804758,2813048,2843361,2871858,2811344,2861595,2888434,2843854,2863492,2766129,2692273,2816375,2798582,2380920,615435,84*0
 user="alice" total_down=12453329 until=1799035038 slots=60 slot_s=1 down=593134,596654,589824,599622,596058,589586,599606,556989,563136,599588,596444,2*589824,586645,175931,37*0,472880,589033,605848,589811,589591,605864,577437,61*0
 user="carol" total_down=13361683 until=1799035038 slots=60 slot_s=1 down=904284,950654,950272,960070,956290,940109,953450,956308,949889,911212,894501,930415,940507,903344,260378,105*0
 user="dora" total_up=41533440 until=1799035038 slots=60 slot_s=1 up=20*0,1861982,2804758,2813048,2843361,2871858,2811344,2861595,2888434,2843854,2863492,2766129,2692273,2816375,2798582,2380920,615435,84*0
 span=1 total_down=115738624 total_up=41533440 until=1799035050 slots=120 slot_s=30 down=116*0,51019941,56388077,4300142,4030464 up=118*0,41533440,0
 span=1 user="alice" total_down=66932736 until=1799035050 slots=120 slot_s=30 down=116*0,43906073,17643799,1352400,4030464
 span=1 user="carol" total_down=34537472 until=1799035050 slots=120 slot_s=30 down=116*0,4278567,28154676,2104229,0
 span=1 user="dora" total_up=41533440 until=1799035050 slots=120 slot_s=30 up=118*0,41533440,0
 span=2 total_down=115738624 total_up=41533440 until=1799035200 slots=96 slot_s=900 down=95*0,115738624,24*0 up=95*0,41533440,24*0
 span=2 user="alice" total_down=66932736 until=1799035200 slots=96 slot_s=900 down=95*0,66932736,24*0
 span=2 user="carol" total_down=34537472 until=1799035200 slots=96 slot_s=900 down=95*0,34537472,24*0
 span=2 user="dora" total_up=41533440 until=1799035200 slots=96 slot_s=900 up=95*0,41533440,24*0
 span=3 total_down=115738624 total_up=41533440 until=1799042400 slots=120 slot_s=21600 down=119*0,115738624 up=119*0,41533440
 span=3 user="alice" total_down=66932736 until=1799042400 slots=120 slot_s=21600 down=119*0,66932736
 span=3 user="carol" total_down=34537472 until=1799042400 slots=120 slot_s=21600 down=119*0,34537472
 span=3 user="dora" total_up=41533440 until=1799042400 slots=120 slot_s=21600 up=119*0,41533440
88263 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
88263 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b" rate_down=594310
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c"
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee"
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
88413 progress name="Winter 2025.mkv" phase=4 done=38797312 total=40894464 rate=590864 eta=3 peers=1 rows=transfers
 took_ms=7893 givers="alice" last_holder="alice" last_held=1799035038 reused=34226176
88665 progress name="Winter 2025.mkv" phase=4 done=39059456 total=40894464 rate=594259 eta=3 peers=1 rows=transfers
 took_ms=7893 givers="alice" last_holder="alice" last_held=1799035038 reused=34226176
88916 progress name="Winter 2025.mkv" phase=4 done=39059456 total=40894464 rate=608994 eta=3 peers=1 rows=transfers
 took_ms=7893 givers="alice" last_holder="alice" last_held=1799035038 reused=34226176
88916 rows part=2 rows=transfers
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="330a945809cab3876b4a8b0c839e95bf119e1fd0f21fb62e05593e69aaf1852e" path="/home/bob/Winter 2025.mkv" state=4 priority=1 size=40894464 have=39059456 piece_count=156 pieces_have=149 piece_length=262144 rate_down=608994 total_down=5062656 eta=3 peers=1 seeders=1 took_ms=7893 givers="alice" last_holder="alice" last_held=1799035038 reused=34226176 is_main=1 spark_down=24*0,369978,511791,566971,586673,592126,594099,585483,590864
88916 rates limit_down_measured=1920379 limit_up_measured=2893217 rate_down=608994 disk_free=79667458048
88916 pieces group="holidays" name="Winter 2025.mkv" senders="4833280 alice\x0a" rates_down=112*0,369978,511791,566971,586673,592126,594099,585483,590864 pieces=156 length=262144 have=17*1,0,1,2*0,50*1,0,6*1,0,45*1,0,1,0,29*1 copies=156*1 source=16*61,128,0,128,2*0,128,46*61,3*128,0,6*128,0,128,40*61,4*128,0,128,0,128,28*61 arriving=124,71,78,19 letters=4*97 blocks_done=14,3*0 blocks_total=4*16 down=112*0,369978,511791,566971,586673,592126,594099,585483,590864
88916 rows group="holidays" name="Winter 2025.mkv" rows=peers
 letter=97 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=608994 total_down=5062656 rates_down=112*0,314960,492736,560050,582180,589804,594640,589195,594310 queue=38 rtt_ms=59 pieces=156 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
89167 progress name="Winter 2025.mkv" phase=4 done=39321600 total=40894464 rate=595808 eta=2 peers=1 rows=transfers
 took_ms=7893 givers="alice" last_holder="alice" last_held=1799035038 reused=34226176
89207 rows rows=traffic
 total_down=29656367 total_up=41533440 until=1799035039 slots=60 slot_s=1 down=1907901,1900544,1910343,1905994,1899779,1910326,1837613,1853490,1871248,1851393,1870922,1884160,1862198,553784,37*0,472880,589033,605848,589811,589591,605864,590168,593477,61*0 up=19*0,1861982,2804758,2813048,2843361,2871858,2811344,2861595,2888434,2843854,2863492,2766129,2692273,2816375,2798582,2380920,615435,85*0
 user="alice" total_down=12466403 until=1799035039 slots=60 slot_s=1 down=596654,589824,599622,596058,589586,599606,556989,563136,599588,596444,2*589824,586645,175931,37*0,472880,589033,605848,589811,589591,605864,590168,593477,61*0
 user="carol" total_down=12457399 until=1799035039 slots=60 slot_s=1 down=950654,950272,960070,956290,940109,953450,956308,949889,911212,894501,930415,940507,903344,260378,106*0
 user="dora" total_up=41533440 until=1799035039 slots=60 slot_s=1 up=19*0,1861982,2804758,2813048,2843361,2871858,2811344,2861595,2888434,2843854,2863492,2766129,2692273,2816375,2798582,2380920,615435,85*0
 span=1 total_down=116344832 total_up=41533440 until=1799035050 slots=120 slot_s=30 down=116*0,51019941,56388077,4300142,4636672 up=118*0,41533440,0
 span=1 user="alice" total_down=67538944 until=1799035050 slots=120 slot_s=30 down=116*0,43906073,17643799,1352400,4636672
 span=1 user="carol" total_down=34537472 until=1799035050 slots=120 slot_s=30 down=116*0,4278567,28154676,2104229,0
 span=1 user="dora" total_up=41533440 until=1799035050 slots=120 slot_s=30 up=118*0,41533440,0
 span=2 total_down=116344832 total_up=41533440 until=1799035200 slots=96 slot_s=900 down=95*0,116344832,24*0 up=95*0,41533440,24*0
 span=2 user="alice" total_down=67538944 until=1799035200 slots=96 slot_s=900 down=95*0,67538944,24*0
 span=2 user="carol" total_down=34537472 until=1799035200 slots=96 slot_s=900 down=95*0,34537472,24*0
 span=2 user="dora" total_up=41533440 until=1799035200 slots=96 slot_s=900 up=95*0,41533440,24*0
 span=3 total_down=116344832 total_up=41533440 until=1799042400 slots=120 slot_s=21600 down=119*0,116344832 up=119*0,41533440
 span=3 user="alice" total_down=67538944 until=1799042400 slots=120 slot_s=21600 down=119*0,67538944
 span=3 user="carol" total_down=34537472 until=1799042400 slots=120 slot_s=21600 down=119*0,34537472
 span=3 user="dora" total_up=41533440 until=1799042400 slots=120 slot_s=21600 up=119*0,41533440
89250 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
89250 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b" rate_down=595601
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c"
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee"
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
89419 progress name="Winter 2025.mkv" phase=4 done=39583744 total=40894464 rate=597494 eta=2 peers=1 rows=transfers
 took_ms=8893 givers="alice" last_holder="alice" last_held=1799035039 reused=34226176
89666 progress name="Winter 2025.mkv" phase=4 done=39583744 total=40894464 rate=595647 eta=2 peers=1 rows=transfers
 took_ms=8893 givers="alice" last_holder="alice" last_held=1799035039 reused=34226176
89666 rows part=2 rows=transfers
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="330a945809cab3876b4a8b0c839e95bf119e1fd0f21fb62e05593e69aaf1852e" path="/home/bob/Winter 2025.mkv" state=4 priority=1 size=40894464 have=39583744 piece_count=156 pieces_have=151 piece_length=262144 rate_down=595647 total_down=5505024 eta=2 peers=1 seeders=1 took_ms=8893 givers="alice" last_holder="alice" last_held=1799035039 reused=34226176 is_main=1 spark_down=23*0,369978,511791,566971,586673,592126,594099,585483,590864,597494
89666 rates limit_down_measured=1920379 limit_up_measured=2893217 rate_down=595647 disk_free=79667458048
89666 pieces group="holidays" name="Winter 2025.mkv" senders="5357568 alice\x0a" rates_down=111*0,369978,511791,566971,586673,592126,594099,585483,590864,597494 pieces=156 length=262144 have=17*1,0,1,2*0,50*1,0,54*1,0,29*1 copies=156*1 source=16*61,128,0,128,2*0,128,46*61,3*128,0,8*128,40*61,6*128,0,128,28*61 arriving=19,71,17 letters=3*97 blocks_done=0,9,0 blocks_total=3*16 down=111*0,369978,511791,566971,586673,592126,594099,585483,590864,597494
89666 rows group="holidays" name="Winter 2025.mkv" rows=peers
 letter=97 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=595647 total_down=5505024 rates_down=111*0,314960,492736,560050,582180,589804,594640,589195,594310,595601 queue=38 rtt_ms=60 pieces=156 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
89914 progress name="Winter 2025.mkv" phase=4 done=39845888 total=40894464 rate=610447 eta=1 peers=1 rows=transfers
 took_ms=8893 givers="alice" last_holder="alice" last_held=1799035039 reused=34226176
90164 progress name="Winter 2025.mkv" phase=4 done=39845888 total=40894464 rate=596143 eta=1 peers=1 rows=transfers
 took_ms=8893 givers="alice" last_holder="alice" last_held=1799035039 reused=34226176
90202 rows rows=traffic
 total_down=28338290 total_up=41533440 until=1799035040 slots=60 slot_s=1 down=1900544,1910343,1905994,1899779,1910326,1837613,1853490,1871248,1851393,1870922,1884160,1862198,553784,37*0,472880,589033,605848,589811,589591,605864,590168,605864,577437,61*0 up=18*0,1861982,2804758,2813048,2843361,2871858,2811344,2861595,2888434,2843854,2863492,2766129,2692273,2816375,2798582,2380920,615435,86*0
 user="alice" total_down=12459573 until=1799035040 slots=60 slot_s=1 down=589824,599622,596058,589586,599606,556989,563136,599588,596444,2*589824,586645,175931,37*0,472880,589033,605848,589811,589591,605864,590168,605864,577437,61*0
 user="carol" total_down=11506745 until=1799035040 slots=60 slot_s=1 down=950272,960070,956290,940109,953450,956308,949889,911212,894501,930415,940507,903344,260378,107*0
 user="dora" total_up=41533440 until=1799035040 slots=60 slot_s=1 up=18*0,1861982,2804758,2813048,2843361,2871858,2811344,2861595,2888434,2843854,2863492,2766129,2692273,2816375,2798582,2380920,615435,86*0
 span=1 total_down=116934656 total_up=41533440 until=1799035050 slots=120 slot_s=30 down=116*0,51019941,56388077,4300142,5226496 up=118*0,41533440,0
 span=1 user="alice" total_down=68128768 until=1799035050 slots=120 slot_s=30 down=116*0,43906073,17643799,1352400,5226496
 span=1 user="carol" total_down=34537472 until=1799035050 slots=120 slot_s=30 down=116*0,4278567,28154676,2104229,0
 span=1 user="dora" total_up=41533440 until=1799035050 slots=120 slot_s=30 up=118*0,41533440,0
 span=2 total_down=116934656 total_up=41533440 until=1799035200 slots=96 slot_s=900 down=95*0,116934656,24*0 up=95*0,41533440,24*0
 span=2 user="alice" total_down=68128768 until=1799035200 slots=96 slot_s=900 down=95*0,68128768,24*0
 span=2 user="carol" total_down=34537472 until=1799035200 slots=96 slot_s=900 down=95*0,34537472,24*0
 span=2 user="dora" total_up=41533440 until=1799035200 slots=96 slot_s=900 up=95*0,41533440,24*0
 span=3 total_down=116934656 total_up=41533440 until=1799042400 slots=120 slot_s=21600 down=119*0,116934656 up=119*0,41533440
 span=3 user="alice" total_down=68128768 until=1799042400 slots=120 slot_s=21600 down=119*0,68128768
 span=3 user="carol" total_down=34537472 until=1799042400 slots=120 slot_s=21600 down=119*0,34537472
 span=3 user="dora" total_up=41533440 until=1799042400 slots=120 slot_s=21600 up=119*0,41533440
90249 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
90249 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b" rate_down=595883
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c"
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee"
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
90431 progress name="Winter 2025.mkv" phase=4 done=40108032 total=40894464 rate=586193 eta=1 peers=1 rows=transfers
 took_ms=9893 givers="alice" last_holder="alice" last_held=1799035040 reused=34226176
90431 rows part=2 rows=transfers
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="330a945809cab3876b4a8b0c839e95bf119e1fd0f21fb62e05593e69aaf1852e" path="/home/bob/Winter 2025.mkv" state=4 priority=1 size=40894464 have=40108032 piece_count=156 pieces_have=153 piece_length=262144 rate_down=586193 total_down=5931008 eta=1 peers=1 seeders=1 took_ms=9893 givers="alice" last_holder="alice" last_held=1799035040 reused=34226176 is_main=1 spark_down=22*0,369978,511791,566971,586673,592126,594099,585483,590864,597494,586193
90431 rates limit_down_measured=1920379 limit_up_measured=2893217 rate_down=586193 disk_free=79667458048
90431 pieces group="holidays" name="Winter 2025.mkv" senders="5881856 alice\x0a" rates_down=110*0,369978,511791,566971,586673,592126,594099,585483,590864,597494,586193 pieces=156 length=262144 have=17*1,0,2*1,0,105*1,0,29*1 copies=156*1 source=16*61,128,0,2*128,0,128,46*61,12*128,40*61,6*128,0,128,28*61 arriving=20,17,126 letters=3*97 blocks_done=0,3,0 blocks_total=3*16 down=110*0,369978,511791,566971,586673,592126,594099,585483,590864,597494,586193
90431 rows group="holidays" name="Winter 2025.mkv" rows=peers
 letter=97 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=586193 total_down=5931008 rates_down=110*0,314960,492736,560050,582180,589804,594640,589195,594310,595601,595883 queue=30 rtt_ms=60 pieces=156 is_seed=1 use=100 own_use=100 buckets="99999999999999999999999999999999"
90666 progress name="Winter 2025.mkv" phase=4 done=40108032 total=40894464 rate=549275 eta=1 peers=1 rows=transfers
 took_ms=9893 givers="alice" last_holder="alice" last_held=1799035040 reused=34226176
90923 progress name="Winter 2025.mkv" phase=4 done=40370176 total=40894464 rate=558779 peers=1 rows=transfers
 took_ms=9893 givers="alice" last_holder="alice" last_held=1799035040 reused=34226176
90999 rows rows=news
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="330a945809cab3876b4a8b0c839e95bf119e1fd0f21fb62e05593e69aaf1852e" size=40894464 publisher="alice" time=1799035024 seeders=1 leechers=1 holders="alice" holders_off="" is_version=1 piece_count=156 piece_length=262144 state=4 have=40370176 copies=1
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" size=69206016 publisher="alice" time=1799027749 seeders=5 holders="alice\x0acarol\x0adave\x0adora" holders_off="" piece_count=264 piece_length=262144 state=7 have=69206016 copies=5
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="1f7b0e0ad4eb05da495d26a1d0501805c6f426fe0f471dd09273fd04d2f1e996" size=22020096 publisher="alice" time=1799024149 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="f99153615e838af33b8b24bdcd2533ebb16c7e880894d5a2f3eb0949ced9c3fb" size=12016896 is_directory=1 files=200 publisher="carol" time=1799016949 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
91167 progress name="Winter 2025.mkv" phase=4 done=40370176 total=40894464 rate=567729 peers=1 rows=transfers
 took_ms=9893 givers="alice" last_holder="alice" last_held=1799035040 reused=34226176
91167 rows part=2 rows=transfers
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="330a945809cab3876b4a8b0c839e95bf119e1fd0f21fb62e05593e69aaf1852e" path="/home/bob/Winter 2025.mkv" state=4 priority=1 size=40894464 have=40370176 piece_count=156 pieces_have=154 piece_length=262144 rate_down=567729 total_down=6340608 peers=1 seeders=1 took_ms=9893 givers="alice" last_holder="alice" last_held=1799035040 reused=34226176 is_main=1 spark_down=22*0,369978,511791,566971,586673,592126,594099,585483,590864,597494,586193
91167 rates limit_down_measured=1920379 limit_up_measured=2893217 rate_down=567729 disk_free=79667458048
91167 pieces group="holidays" name="Winter 2025.mkv" senders="6144000 alice\x0a" rates_down=110*0,369978,511791,566971,586673,592126,594099,585483,590864,597494,586193 pieces=156 length=262144 have=20*1,0,105*1,0,29*1 copies=156*1 source=16*61,4*128,0,128,46*61,12*128,40*61,6*128,0,128,28*61 arriving=20,126 letters=2*97 blocks_done=0,12 blocks_total=2*16 down=110*0,369978,511791,566971,586673,592126,594099,585483,590864,597494,586193
91167 rows group="holidays" name="Winter 2025.mkv" rows=peers
 letter=97 user="alice" address="192.0.2.2:37921" client="p2ptui 0.8.0" rate_down=567729 total_down=6340608 rates_down=110*0,314960,492736,560050,582180,589804,594640,589195,594310,595601,595883 queue=20 rtt_ms=51 pieces=156 is_seed=1 use=94 own_use=94 buckets="99999999999999999999999999999999"
91199 rows rows=traffic
 total_down=27027570 total_up=41533440 until=1799035041 slots=60 slot_s=1 down=1910343,1905994,1899779,1910326,1837613,1853490,1871248,1851393,1870922,1884160,1862198,553784,37*0,472880,589033,605848,589811,589591,605864,590168,605864,589824,577437,61*0 up=17*0,1861982,2804758,2813048,2843361,2871858,2811344,2861595,2888434,2843854,2863492,2766129,2692273,2816375,2798582,2380920,615435,87*0
 user="alice" total_down=12459573 until=1799035041 slots=60 slot_s=1 down=599622,596058,589586,599606,556989,563136,599588,596444,2*589824,586645,175931,37*0,472880,589033,605848,589811,589591,605864,590168,605864,589824,577437,61*0
 user="carol" total_down=10556473 until=1799035041 slots=60 slot_s=1 down=960070,956290,940109,953450,956308,949889,911212,894501,930415,940507,903344,260378,108*0
 user="dora" total_up=41533440 until=1799035041 slots=60 slot_s=1 up=17*0,1861982,2804758,2813048,2843361,2871858,2811344,2861595,2888434,2843854,2863492,2766129,2692273,2816375,2798582,2380920,615435,87*0
 span=1 total_down=117524480 total_up=41533440 until=1799035050 slots=120 slot_s=30 down=116*0,51019941,56388077,4300142,5816320 up=118*0,41533440,0
 span=1 user="alice" total_down=68718592 until=1799035050 slots=120 slot_s=30 down=116*0,43906073,17643799,1352400,5816320
 span=1 user="carol" total_down=34537472 until=1799035050 slots=120 slot_s=30 down=116*0,4278567,28154676,2104229,0
 span=1 user="dora" total_up=41533440 until=1799035050 slots=120 slot_s=30 up=118*0,41533440,0
 span=2 total_down=117524480 total_up=41533440 until=1799035200 slots=96 slot_s=900 down=95*0,117524480,24*0 up=95*0,41533440,24*0
 span=2 user="alice" total_down=68718592 until=1799035200 slots=96 slot_s=900 down=95*0,68718592,24*0
 span=2 user="carol" total_down=34537472 until=1799035200 slots=96 slot_s=900 down=95*0,34537472,24*0
 span=2 user="dora" total_up=41533440 until=1799035200 slots=96 slot_s=900 up=95*0,41533440,24*0
 span=3 total_down=117524480 total_up=41533440 until=1799042400 slots=120 slot_s=21600 down=119*0,117524480 up=119*0,41533440
 span=3 user="alice" total_down=68718592 until=1799042400 slots=120 slot_s=21600 down=119*0,68718592
 span=3 user="carol" total_down=34537472 until=1799042400 slots=120 slot_s=21600 down=119*0,34537472
 span=3 user="dora" total_up=41533440 until=1799042400 slots=120 slot_s=21600 up=119*0,41533440
91250 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
91250 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b" rate_down=567090
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c"
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee"
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
91419 progress name="Winter 2025.mkv" phase=4 done=40632320 total=40894464 rate=573653 peers=1 rows=transfers
 took_ms=10893 givers="alice" last_holder="alice" last_held=1799035041 reused=34226176
91667 progress name="Winter 2025.mkv" phase=4 done=40632320 total=40894464 rate=578860 peers=1 rows=transfers
 took_ms=10893 givers="alice" last_holder="alice" last_held=1799035041 reused=34226176
91744 notice text="Winter 2025.mkv is up to date: /home/bob/Winter 2025.mkv" time=1799035041 group="holidays" name="Winter 2025.mkv"
91746 reply asked=DOWNLOAD_FILE group="holidays" name="Winter 2025.mkv" rows=transfers
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="330a945809cab3876b4a8b0c839e95bf119e1fd0f21fb62e05593e69aaf1852e" path="/home/bob/Winter 2025.mkv" state=7 priority=1 size=40894464 have=40894464 piece_count=156 pieces_have=156 piece_length=262144 rate_down=572121 total_down=6668288 finished=1799035041 took_ms=11385 givers="alice" last_holder="alice" last_held=1799035041 reused=34226176 is_main=1 spark_down=21*0,369978,511791,566971,586673,592126,594099,585483,590864,597494,586193,573653
91918 rows part=2 rows=transfers
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="330a945809cab3876b4a8b0c839e95bf119e1fd0f21fb62e05593e69aaf1852e" path="/home/bob/Winter 2025.mkv" state=7 priority=1 size=40894464 have=40894464 piece_count=156 pieces_have=156 piece_length=262144 is_only_here=1 total_down=6668288 finished=1799035041 took_ms=11385 givers="alice" last_holder="alice" last_held=1799035041 reused=34226176 is_main=1 spark_down=21*0,369978,511791,566971,586673,592126,594099,585483,590864,597494,586193,573653
91918 rates limit_down_measured=1920379 limit_up_measured=2893217 disk_free=79667458048
91918 pieces group="holidays" name="Winter 2025.mkv" senders="6668288 alice\x0a" rates_down=109*0,369978,511791,566971,586673,592126,594099,585483,590864,597494,586193,573653 pieces=156 length=262144 have=156*1 copies=156*0 source=16*61,6*128,46*61,12*128,40*61,8*128,28*61 down=109*0,369978,511791,566971,586673,592126,594099,585483,590864,597494,586193,573653
91918 rows group="holidays" name="Winter 2025.mkv" rows=peers
92201 rows rows=lately
 time=1799035041 kind=1 group="holidays" name="Winter 2025.mkv" files=1 bytes=40894464 text="Winter 2025.mkv is downloaded: 39 MiB in 11 s, from alice"
 time=1799035024 kind=6 user="alice" group="holidays" name="Winter 2025.mkv" text="alice updated Winter 2025.mkv"
 time=1799035013 kind=3 user="dora" group="holidays" name="Summer in Norway.mkv" files=1 bytes=41533440 text="dora downloaded Summer in Norway.mkv from you, 40 MiB"
 time=1799034992 kind=1 group="holidays" name="Summer in Norway.mkv" files=1 bytes=69206016 text="Summer in Norway.mkv is downloaded: 66 MiB in 36 s, from carol 50%, alice 31%, dave 19%"
 time=1799034940 user="alice" group="holidays" name="Summer in Norway.mkv" files=4 bytes=132468736 text="alice shared 4 items with holidays"
 time=1799034937 user="carol" group="holidays" name="photos-2026" files=1 bytes=12016896 text="carol shared photos-2026 with holidays"
 time=1799034935 kind=1 group="holidays" name="Winter 2025.mkv" files=2 bytes=41242624 text="2 items of holidays are downloaded, 39 MiB"
 time=1799034932 kind=1 group="holidays" name="route.gpx" files=1 bytes=1259520 text="route.gpx is downloaded, from dave"
 time=1799034932 user="dave" group="holidays" name="route.gpx" files=1 bytes=1259520 text="dave shared route.gpx with holidays"
 time=1799034932 kind=4 user="carol" text="carol came online"
 time=1799034932 kind=4 user="dora" text="dora came online"
 time=1799034931 user="carol" group="singers" name="Requiem, rehearsal 3.flac" files=1 bytes=3174400 text="carol shared Requiem, rehearsal 3.flac with singers"
 time=1799034931 kind=5 user="carol" group="singers" text="you are in singers now, carol let you in"
 time=1799034927 kind=4 user="dave" text="dave came online"
 time=1799034917 kind=5 user="alice" group="holidays" text="you are in holidays now, alice let you in"
92201 rows rows=traffic
 total_down=25969195 total_up=41533440 until=1799035042 slots=60 slot_s=1 down=1905994,1899779,1910326,1837613,1853490,1871248,1851393,1870922,1884160,1862198,553784,37*0,472880,589033,605848,589811,589591,605864,590168,605864,589824,588792,542605,298008,60*0 up=16*0,1861982,2804758,2813048,2843361,2871858,2811344,2861595,2888434,2843854,2863492,2766129,2692273,2816375,2798582,2380920,615435,88*0
 user="alice" total_down=12711919 until=1799035042 slots=60 slot_s=1 down=596058,589586,599606,556989,563136,599588,596444,2*589824,586645,175931,37*0,472880,589033,605848,589811,589591,605864,590168,605864,589824,588792,542605,298008,60*0
 user="carol" total_down=9596403 until=1799035042 slots=60 slot_s=1 down=956290,940109,953450,956308,949889,911212,894501,930415,940507,903344,260378,109*0
 user="dora" total_up=41533440 until=1799035042 slots=60 slot_s=1 up=16*0,1861982,2804758,2813048,2843361,2871858,2811344,2861595,2888434,2843854,2863492,2766129,2692273,2816375,2798582,2380920,615435,88*0
 span=1 total_down=118376448 total_up=41533440 until=1799035050 slots=120 slot_s=30 down=116*0,51019941,56388077,4300142,6668288 up=118*0,41533440,0
 span=1 user="alice" total_down=69570560 until=1799035050 slots=120 slot_s=30 down=116*0,43906073,17643799,1352400,6668288
 span=1 user="carol" total_down=34537472 until=1799035050 slots=120 slot_s=30 down=116*0,4278567,28154676,2104229,0
 span=1 user="dora" total_up=41533440 until=1799035050 slots=120 slot_s=30 up=118*0,41533440,0
 span=2 total_down=118376448 total_up=41533440 until=1799035200 slots=96 slot_s=900 down=95*0,118376448,24*0 up=95*0,41533440,24*0
 span=2 user="alice" total_down=69570560 until=1799035200 slots=96 slot_s=900 down=95*0,69570560,24*0
 span=2 user="carol" total_down=34537472 until=1799035200 slots=96 slot_s=900 down=95*0,34537472,24*0
 span=2 user="dora" total_up=41533440 until=1799035200 slots=96 slot_s=900 up=95*0,41533440,24*0
 span=3 total_down=118376448 total_up=41533440 until=1799042400 slots=120 slot_s=21600 down=119*0,118376448 up=119*0,41533440
 span=3 user="alice" total_down=69570560 until=1799042400 slots=120 slot_s=21600 down=119*0,69570560
 span=3 user="carol" total_down=34537472 until=1799042400 slots=120 slot_s=21600 down=119*0,34537472
 span=3 user="dora" total_up=41533440 until=1799042400 slots=120 slot_s=21600 up=119*0,41533440
92255 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
92255 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b"
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c"
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee"
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
92581 rows rows=news
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="330a945809cab3876b4a8b0c839e95bf119e1fd0f21fb62e05593e69aaf1852e" size=40894464 publisher="alice" time=1799035024 seeders=1 leechers=1 holders="alice" holders_off="" is_version=1 piece_count=156 piece_length=262144 state=7 have=40894464 copies=1
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" size=69206016 publisher="alice" time=1799027749 seeders=5 holders="alice\x0acarol\x0adave\x0adora" holders_off="" piece_count=264 piece_length=262144 state=7 have=69206016 copies=5
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="1f7b0e0ad4eb05da495d26a1d0501805c6f426fe0f471dd09273fd04d2f1e996" size=22020096 publisher="alice" time=1799024149 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="f99153615e838af33b8b24bdcd2533ebb16c7e880894d5a2f3eb0949ced9c3fb" size=12016896 is_directory=1 files=200 publisher="carol" time=1799016949 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
92921 rows part=2 rows=transfers
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="330a945809cab3876b4a8b0c839e95bf119e1fd0f21fb62e05593e69aaf1852e" path="/home/bob/Winter 2025.mkv" state=7 priority=1 size=40894464 have=40894464 piece_count=156 pieces_have=156 piece_length=262144 total_down=6668288 finished=1799035041 took_ms=11385 givers="alice" last_holder="alice" last_held=1799035041 reused=34226176 is_main=1 spark_down=20*0,369978,511791,566971,586673,592126,594099,585483,590864,597494,586193,573653,0
92921 pieces group="holidays" name="Winter 2025.mkv" senders="6668288 alice\x0a" rates_down=108*0,369978,511791,566971,586673,592126,594099,585483,590864,597494,586193,573653,0 pieces=156 length=262144 have=156*1 copies=156*0 source=16*61,6*128,46*61,12*128,40*61,8*128,28*61 down=108*0,369978,511791,566971,586673,592126,594099,585483,590864,597494,586193,573653,0
93017 rows rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
93017 rows group="holidays" rows=members
 user="alice" role=6 online=1 since=1799034913 key="27b2c41e4b099c4b6654e5e3220f8b2150a2aaeb228bbc39ee9567b6a4687400" id="c8b6c0e915c623e761a899ae0cc8750b"
 user="bob" role=4 online=1 since=1799034917 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
 user="carol" role=4 online=1 since=1799034922 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c"
 user="dave" role=4 online=1 since=1799034926 key="dd6a4af3b5e4fc8b04b233f7243818f3cf9604c85fa813fec390c0f669ffb8c6" id="0f4c89bb43827d65d1912a3f6980ccee"
 user="dora" role=4 online=1 since=1799034931 key="dc98c5322995af5a1ded95d164ede54fecf62e95423e440ef5127aff85163028" id="8b947763b54567d323bd36432e7aae22"
93219 rows group="holidays" part=2 rows=files
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="330a945809cab3876b4a8b0c839e95bf119e1fd0f21fb62e05593e69aaf1852e" size=40894464 publisher="alice" time=1799035024 seeders=2 holders="alice" holders_off="" is_version=1 piece_count=156 piece_length=262144 state=7 have=40894464 copies=2
93470 rows rows=news
 group="holidays" name="Winter 2025.mkv" item_name="Winter 2025.mkv" hash="330a945809cab3876b4a8b0c839e95bf119e1fd0f21fb62e05593e69aaf1852e" size=40894464 publisher="alice" time=1799035024 seeders=2 holders="alice" holders_off="" is_version=1 piece_count=156 piece_length=262144 state=7 have=40894464 copies=2
 group="holidays" name="Summer in Norway.mkv" item_name="Summer in Norway.mkv" hash="7de64467d89e2b16b546c6f5419c03ca08ddb20fd1a0403b736db66f352ede1d" size=69206016 publisher="alice" time=1799027749 seeders=5 holders="alice\x0acarol\x0adave\x0adora" holders_off="" piece_count=264 piece_length=262144 state=7 have=69206016 copies=5
 group="holidays" name="Drone flight.mp4" item_name="Drone flight.mp4" hash="1f7b0e0ad4eb05da495d26a1d0501805c6f426fe0f471dd09273fd04d2f1e996" size=22020096 publisher="alice" time=1799024149 seeders=1 is_new=1 piece_count=84 piece_length=262144 copies=1
 group="holidays" name="photos-2026" item_name="photos-2026" hash="f99153615e838af33b8b24bdcd2533ebb16c7e880894d5a2f3eb0949ced9c3fb" size=12016896 is_directory=1 files=200 publisher="carol" time=1799016949 seeders=1 is_new=1 piece_count=200 piece_length=262144 copies=1
96991 reply asked=WATCH group="holidays" name="Drone flight.mp4"
96991 reply asked=WATCH group="holidays" name="photos-2026"
97021 reply asked=CONTENTS group="holidays" name="photos-2026" rows=contents
 group="holidays" name="about these photos.txt" item_name="photos-2026" size=256 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 1.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 10.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 100.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 101.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 102.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 103.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 104.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 105.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 106.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 107.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 108.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 109.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 11.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 110.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 111.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 112.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 113.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 114.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 115.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 116.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 117.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 118.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 119.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 12.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 120.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 121.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 122.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 123.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 124.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 125.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 126.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 127.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 128.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 129.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 13.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 130.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 131.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 132.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 133.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 134.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 135.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 136.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 137.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 138.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 139.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 14.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 140.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 141.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 142.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 143.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 144.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 145.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 146.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 147.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 148.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 149.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 15.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 150.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 151.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 152.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 153.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 154.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 155.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 156.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 157.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 158.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 159.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 16.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 160.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 161.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 162.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 163.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 164.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 165.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 166.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 167.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 168.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 169.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 17.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 170.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 171.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 172.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 173.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 174.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 175.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 176.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 177.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 178.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 179.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 18.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 180.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 181.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 182.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 183.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 184.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 185.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 186.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 187.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 188.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 189.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 19.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 190.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 191.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 192.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 193.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 194.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 195.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 196.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 197.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 198.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 199.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 2.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 20.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 21.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 22.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 23.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 24.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 25.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 26.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 27.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 28.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 29.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 3.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 30.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 31.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 32.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 33.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 34.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 35.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 36.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 37.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 38.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 39.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 4.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 40.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 41.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 42.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 43.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 44.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 45.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 46.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 47.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 48.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 49.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 5.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 50.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 51.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 52.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 53.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 54.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 55.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 56.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 57.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 58.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 59.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 6.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 60.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 61.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 62.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 63.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 64.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 65.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 66.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 67.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 68.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 69.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 7.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 70.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 71.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 72.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 73.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 74.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 75.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 76.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 77.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 78.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 79.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 8.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 80.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 81.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 82.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 83.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 84.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 85.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 86.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 87.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 88.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 89.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 9.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 90.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 91.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 92.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 93.jpg" item_name="photos-2026" size=58368 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 94.jpg" item_name="photos-2026" size=59392 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 95.jpg" item_name="photos-2026" size=60416 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 96.jpg" item_name="photos-2026" size=61440 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 97.jpg" item_name="photos-2026" size=62464 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 98.jpg" item_name="photos-2026" size=63488 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
 group="holidays" name="fjord 99.jpg" item_name="photos-2026" size=57344 publisher="carol" time=1799016949 seeders=1 modified=1799016949 piece_count=1 piece_length=262144
97103 reply asked=WHOAMI rows=fields
 key="user" label="User" value="bob"
 key="user_id" label="User ID" value="4f253c869f83e5f4475fa7768b94c8e7"
 key="tracker" label="Tracker" value="t1.lab:16666"
 key="tracker_pin" label="Tracker's pin" value="sha256:95423033bd6a1a734726db455e07ec1e9bb3c19bb379622497c5e5c459f07dba"
 key="connected" label="Connected" value="yes"
 key="listen_port" label="Peer port" value="46699"
 key="reach" label="From outside" value="open"
 key="state_dir" label="State directory" value="/home/bob/.local/state/p2ptui"
 key="handshakes" label="Handshakes" value="4"
 key="meetings" label="Meetings" value="0"
 key="relays" label="Relays asked" value="0"
97103 reply asked=WATCH group="holidays"
97111 reply asked=LIST_REQUESTS rows=requests
97177 reply asked=LIST_GROUPS rows=groups
 name="holidays" full_name="holidays@alice" owner="alice" role=4 members=5 online=5 items=6 note="" created=1799034913 bytes=145745152 key="103c633623ccdab86fff4203b45dda0ca8a32f69f2b2909a52cf9382bf937375" news=2 visited=1799034936 files=205 owners=1 tracker="t1.lab:16666"
 name="singers" full_name="singers@carol" owner="carol" role=4 members=2 online=2 items=1 note="" created=1799034931 bytes=3174400 key="43e3afab766efdd7e3fcd3f0c28c8d3d0af266bed34dbe6b72ba76f19d5d8ecc" visited=1799034936 files=1 owners=1 tracker="t1.lab:16666"
97177 reply asked=WATCH_TRACKERS
97199 rows rows=trackers
 address="t1.lab:16666" connected=1 pin="95423033bd6a1a734726db455e07ec1e9bb3c19bb379622497c5e5c459f07dba" version="0.8.0" delay_ms=2 is_primary=1 logged_in=1 cert_until=2429754909 role="alone" users=5 users_online=5 groups=2 items=7 item_bytes=148919552 swarms=7 peers=14 sessions=5 database_bytes=819480 uptime=137 latency_median_us=56 latency_slow_us=24576 term=-1 log_index=-1 behind=-1 requests=47*4294967295,71,151,35,44,16,2*8,11,14,11,18,16,10
97310 reply asked=MEMBERS group="singers" rows=members
 user="carol" role=6 online=1 since=1799034931 key="1a028212f8b5843cd42251f76c6ed20a955f980282407d0fefe0e95e9044a996" id="857cf3f0bdc92f8afd195cf7b0c3ca8c"
 user="bob" role=4 online=1 since=1799034931 key="8937ca6d59b5b719eeb7c30fe457df7567adca7c78f93eaa93494a0160d16b39" id="4f253c869f83e5f4475fa7768b94c8e7"
97315 reply asked=LIST_FILES group="singers" rows=files
 group="singers" name="Requiem, rehearsal 3.flac" item_name="Requiem, rehearsal 3.flac" hash="052a3a4c105993ab7bb5d70f5509083eb400c17dad752aa8e7a0cf84f81eeed0" size=3174400 publisher="carol" time=1798926949 seeders=1 piece_count=13 piece_length=262144 copies=1
97315 reply asked=LIST_FILES group="singers" rows=files
 group="singers" name="Requiem, rehearsal 3.flac" item_name="Requiem, rehearsal 3.flac" hash="052a3a4c105993ab7bb5d70f5509083eb400c17dad752aa8e7a0cf84f81eeed0" size=3174400 publisher="carol" time=1798926949 seeders=1 piece_count=13 piece_length=262144 copies=1
97315 reply asked=LOOK group="holidays" name="photos-2026" rows=looks
 name="about these photos.txt" size=256 bytes=256 kind=0 text="Photos of the trip, July 2026\x0a\x0afjord 1 to 22 are the best, for printing.\x0aThe others are as they came out of the camera.\x0a\x0aPlease do not put them on the web: dora is on most of them.\x0aIf you took some yourself, share them here and I will sort them in.\x0a\x0aCarol"
