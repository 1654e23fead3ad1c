# One non-recursive Makefile; every module adds a fragment and a static library.
ACLOCAL_AMFLAGS = -I m4
SUBDIRS = . po

# The same for all: a program with flags of its own compiles each fixture again.
AM_CPPFLAGS = -I$(top_srcdir)/src -I$(top_srcdir)/tests -DLOCALEDIR='"$(localedir)"' \
	-DSYSCONFDIR='"$(sysconfdir)"' -DEXAMPLESDIR='"$(examplesdir)"'
library_cflags = $(OPENSSL_CFLAGS) $(UV_CFLAGS) $(UPNP_CFLAGS) $(JANSSON_CFLAGS) \
	$(SQLITE_CFLAGS) $(ZSTD_CFLAGS) $(JPEG_CFLAGS) \
	$(ARGON2_CFLAGS) $(NCURSES_CFLAGS) $(QRENCODE_CFLAGS) $(CMOCKA_CFLAGS) \
	$(VTERM_CFLAGS) $(RAFT_CFLAGS) $(UTF8PROC_CFLAGS)
AM_CFLAGS = $(P2P_CFLAGS) $(library_cflags)
AM_LDFLAGS = $(P2P_LDFLAGS)

# The lint and distcheck work in other directories, and need the whole path.
if UNPACKED_RAFT
abs_raft_cflags = -I$(abs_top_srcdir)/build/libraft
distcheck_raft = RAFT_CFLAGS='$(abs_raft_cflags)' \
	RAFT_LIBS='$(abs_top_srcdir)/build/libraft/libraft.a'
endif
if UNPACKED_NGTCP2
abs_ngtcp2 = $(abs_top_srcdir)/build/libngtcp2
lint_ngtcp2 = CPATH='$(abs_ngtcp2)'
distcheck_ngtcp2 = NGTCP2_CFLAGS='-I$(abs_ngtcp2)' NGTCP2_LIBS='$(abs_ngtcp2)/libngtcp2.a'
endif
AM_DISTCHECK_CONFIGURE_FLAGS = $(distcheck_raft) $(distcheck_ngtcp2)

EXTRA_DIST = .clang-format .clang-tidy .flake8 autogen.sh quickstart HACKING SECURITY \
	build-aux/advise-library build-aux/demo build-aux/get-libraft \
	build-aux/get-library build-aux/private-apt.sh build-aux/system.sh \
	build-aux/install-build tests/check-library-advice \
	src/layers tests/check-layers tests/check-objects tests/check-circles \
	tests/check-source \
	tests/check-format tests/check-hardening tests/check-po tests/check-needs \
	tests/run-offline \
	tests/run-python tests/run-test tests/run-each tests/lint tests/lint-c \
	tests/build-release tests/buildlib.sh tests/costliest-steps \
	tests/select-checks tests/select-tests tests/standard-suite tests/run-parts
noinst_LIBRARIES =
bin_PROGRAMS =
check_PROGRAMS =
check_LIBRARIES =
noinst_PROGRAMS =
EXTRA_PROGRAMS =
dist_man_MANS =
CLEANFILES =
check_SCRIPTS =
check_DATA =

# Unit tests speak TAP through cmocka; scripts are plain programs that exit 77
# when something they need is not installed.
unit_tests =
fuzz_tests =
script_tests = tests/check-layers tests/check-objects tests/check-circles \
	tests/check-source \
	tests/check-format tests/check-hardening tests/check-po tests/check-needs \
	tests/check-library-advice
TEST_EXTENSIONS = .py
LOG_COMPILER = $(SHELL) $(srcdir)/tests/run-test
PY_LOG_COMPILER = $(LOG_COMPILER) $(SHELL) $(srcdir)/tests/run-python
TESTS = $(script_tests) $(unit_tests) $(fuzz_tests)

# Not check_PROGRAMS: "make check TESTS=..." links only the tests that it runs.
EXTRA_PROGRAMS += $(unit_tests) $(fuzz_targets) $(tracker_fuzz)
CLEANFILES += $(EXTRA_PROGRAMS)
build-tests: all-am $(check_PROGRAMS) $(check_DATA) $(TESTS)
list-tests:
	@printf '%s\n' $(TESTS)

# Empty means yes. Not the conditionals' own values: "#" begins a comment here.
if HARDENED
hardened_value =
else
hardened_value = no
endif
if INSTRUMENTED
instrumented_value =
else
instrumented_value = no
endif
AM_TESTS_ENVIRONMENT = \
	srcdir='$(abs_top_srcdir)'; export srcdir; \
	builddir='$(abs_top_builddir)'; export builddir; \
	CLANG_FORMAT='$(CLANG_FORMAT)'; export CLANG_FORMAT; \
	MANDOC='$(MANDOC)'; export MANDOC; \
	HARDENED='$(hardened_value)'; export HARDENED; \
	INSTRUMENTED='$(instrumented_value)'; export INSTRUMENTED; \
	CMOCKA_MESSAGE_OUTPUT=STDOUT; export CMOCKA_MESSAGE_OUTPUT;

include src/util/module.am
include src/crypto/module.am
include src/trust/module.am
include src/wire/module.am
include src/msgq/module.am
include src/attach/module.am
include src/net/module.am
include src/http/module.am
include src/confine/module.am
include src/router/module.am
include src/dht/module.am
include src/tunnel/module.am
include src/nat/module.am
include src/thumbnail/module.am
include src/engine/module.am
include src/tracker/module.am
include src/tui/module.am
include src/module.am
include man/module.am
include docs/module.am
include data/module.am
include examples/module.am
include tests/module.am

format:
	cd $(srcdir) && $(CLANG_FORMAT) -i $$(find src tests -name '*.[ch]')

# What the compilers do not see, in LINT_FILES or else in all new files.
lint: config.h
	srcdir='$(abs_top_srcdir)' builddir='$(abs_top_builddir)' CC='$(CC)' $(lint_ngtcp2) \
		LINT_FLAGS="-std=gnu11 $(DEFS) -I$(abs_top_builddir) -I$(abs_top_srcdir) \
		-I$(abs_top_srcdir)/src -I$(abs_top_srcdir)/tests $(abs_raft_cflags) \
		-DLOCALEDIR=\"x\" -DSYSCONFDIR=\"x\" -DEXAMPLESDIR=\"x\" $(library_cflags)" \
		$(SHELL) $(srcdir)/tests/lint $(LINT_FILES)

# Each fuzz target for FUZZ_SECONDS, after configure --enable-fuzzing CC=clang.
# New inputs and what failed are kept in fuzz/.
FUZZ_SECONDS = 10
fuzz: $(fuzz_targets) $(tracker_fuzz)
	@for t in $(fuzz_targets) $(tracker_fuzz); do \
		name=$${t##*/fuzz_}; \
		length=; test $$name != rpc || length=-max_len=2048; \
		$(MKDIR_P) fuzz/$$name && echo "fuzz $$name" && \
		./$$t -max_total_time=$(FUZZ_SECONDS) -verbosity=0 $$length \
			-artifact_prefix=fuzz/$$name- fuzz/$$name \
			$(srcdir)/tests/fuzz/corpus/$$name || exit 1; \
	done

bench: all $(bench_programs)
	srcdir='$(abs_top_srcdir)' builddir='$(abs_top_builddir)' \
		$(SHELL) $(srcdir)/tests/bench/run-bench

# ---- The parts of check-long; each runs alone --------------------------------

jobs = -j3
run_each = $(AM_TESTS_ENVIRONMENT) $(SHELL) $(srcdir)/tests/run-each
long_needs = all tests/lib/netswitch $(check_DATA)
# Sets and prints $seed. NEW_SEED=N repeats a run.
new_seed = seed='$(NEW_SEED)'; seed=$${seed:-$$(shuf -i 100000-999999999 -n 1)}; \
	echo "seed: NEW_SEED=$$seed"

# Programs and tests compile with clang, without a warning.
check-clang:
	$(MKDIR_P) clang
	cd clang && '$(abs_top_srcdir)/configure' --quiet --enable-werror CC=clang CFLAGS=-O0
	$(MAKE) $(AM_MAKEFLAGS) $(jobs) -C clang build-tests

# Tests for each thread and each mutex of docs/internals/architecture.md.
TSAN_TESTS = test_queue test_link test_log test_loop test_valve test_bitfield test_tlsctx \
	test_conn_move test_disk test_storage test_storage_update test_mirror test_worker \
	test_server test_trackercmd \
	cli/attach cancel interruptions storm signals cluster_clients cluster_lanes \
	tracker_story tracker_queue tracker_patches tracker_restart \
	downloads/folders backups removal further_copies follow/follow take_turns healing \
	publishing watching additions held_back updates versions/revert versions/trash \
	three_seeders many_items data_plane_access slow_uplinks reach_relays meet_direct \
	home_dht lan_story link_upload link_stream link_gallery status_rules \
	first_minute story_pictures tui/transfers silent_disk
# Below -O2, ThreadSanitizer checks each variable of SHA-256.
check-tsan:
	$(MKDIR_P) tsan releases
	test -e tsan/releases || ln -s ../releases tsan/releases
	ln -sfn ../nginx tsan/nginx
	cd tsan && '$(abs_top_srcdir)/configure' --quiet --enable-sanitizers=thread CFLAGS='-O2 -g1'
	$(MAKE) $(AM_MAKEFLAGS) $(jobs) -C tsan all
	tests=$$(printf '%s\n' $(TESTS) | $(SHELL) $(srcdir)/tests/select-tests $(TSAN_TESTS)) && \
		$(MAKE) $(AM_MAKEFLAGS) $(jobs) -C tsan check-am TESTS="$$(echo $$tests)"
	@$(new_seed); builddir="$$PWD/tsan" $(stress) $$seed 1 $(STRESS_SECONDS) --mix all || \
		test $$? = 77

# asan/ is shared by the next three parts.
configure_asan = $(MKDIR_P) asan && cd asan && '$(abs_top_srcdir)/configure' --quiet \
	--enable-sanitizers=address,undefined CFLAGS='-O1 -g1'

# The standard suite's system and TUI tests, and new seeds of the simulation, under ASan
# and UBSan. CI does the unit tests.
ASAN_SEEDS = 200
check-asan:
	$(configure_asan)
	$(MAKE) $(AM_MAKEFLAGS) $(jobs) -C asan all
	tests=$$(printf '%s\n' $(script_tests) | $(SHELL) $(srcdir)/tests/select-tests standard) && \
		$(MAKE) $(AM_MAKEFLAGS) $(jobs) -C asan check-am TESTS="$$(echo $$tests)"
	builddir=asan INSTRUMENTED= $(SHELL) $(srcdir)/tests/run-test \
		asan/tests/sim/sim_copy --stories $(srcdir)/tests/sim/stories/*.story
	@$(new_seed); builddir=asan INSTRUMENTED= $(SHELL) $(srcdir)/tests/run-test \
		asan/tests/sim/sim_copy --months --all $(ASAN_SEEDS) $$seed

# Every waiting command with every interruption, under the sanitizers and the leak checker.
check-tasks:
	$(configure_asan)
	$(MAKE) $(AM_MAKEFLAGS) $(jobs) -C asan check-interruptions
check-interruptions: p2ptui p2p-tracker $(check_DATA)
	$(run_each) full interruptions

# Random concurrent use, under ASan and UBSan. Nine seeds in a row have every mix of actors.
STRESS_SEEDS = 9
STRESS_SECONDS = 60
stress = $(SHELL) $(srcdir)/tests/stress/stress.sh
check-stress:
	$(configure_asan)
	$(MAKE) $(AM_MAKEFLAGS) $(jobs) -C asan p2ptui p2p-tracker $(check_DATA)
	@$(new_seed); builddir="$$PWD/asan" $(stress) $$seed $(STRESS_SEEDS) $(STRESS_SECONDS)

# The gate runs all tests. Here it is enough that the tarball lacks no file, and
# that tests of each kind work with a read-only source.
tarball_tests = tests/unit/test_storage tests/unit/test_help tests/fuzz/fuzz_peermsg \
	tests/check-docs tests/check-po \
	tests/docs/commands.py tests/system/compat/first_data.py tests/tui/first_minute.py
check-dist:
	$(MAKE) $(AM_MAKEFLAGS) $(jobs) distcheck DISTCHECK_CONFIGURE_FLAGS=CFLAGS=-O0 \
		TESTS='$(tarball_tests)'
	tar --quoting-style=literal -tf $(distdir).tar.xz | cut -d/ -f2- >check-dist-files.log
	! git -C $(srcdir) -c core.quotePath=off ls-files ':!.ci' ':!*.git*' | \
		grep -vxFf check-dist-files.log
	$(run_each) '' building

# The portable archive in an empty root, and ARM under qemu-user. A second build
# in another folder must give the same bytes.
EXTRA_DIST += build-aux/build-static build-aux/get-sysroot build-aux/portable.c \
	build-aux/install-portable build-aux/make-image build-aux/make-portable
check-portable: all
	for arch in amd64 arm64 armhf; do \
		$(SHELL) $(srcdir)/build-aux/make-portable $$arch . || exit 1; \
	done
	$(run_each) '' portable portable_arm
	rm -rf again
	CCACHE_DISABLE=1 $(SHELL) $(srcdir)/build-aux/make-portable amd64 again
	cmp again/packages/*.tar.gz packages/$(distdir)-linux-x86_64.tar.gz
	rm -rf again

# The manual's steps and recipes for an always-on member, the image under Podman.
check-box: $(long_needs)
	$(SHELL) $(srcdir)/build-aux/make-portable "$$(dpkg --print-architecture)" .
	$(SHELL) $(srcdir)/build-aux/make-image packages/$(distdir)-linux-$$(uname -m).tar.gz
	$(run_each) image box_page box_recipes

EXTRA_DIST += tests/bareroot.sh tests/check-quickstart
# Tests of each kind, and for the tools that quickstart installs.
BARE_TESTS = test_storage test_tlsctx test_profiledb fuzz_peermsg pty_colors check-docs \
	docs/commands story_invite cli/tab full_libtorrent local_names follow_new_disk \
	profile_fuse syncs link_commands link_upload_tuspy link_browser home_story home_confined \
	meet_direct cluster_clients test_loop test_quic test_quic_restart
check-quickstart: dist
	$(SHELL) $(srcdir)/tests/check-quickstart $(distdir).tar.xz $(BARE_TESTS)
# The last step of check-quickstart alone.
check-quickstart-test:
	$(SHELL) $(srcdir)/tests/check-quickstart test $(BARE_TESTS)

# The tests that "make check" runs in a short form.
full_parts = check-full-files check-full-crashes check-full-upgrades \
	check-full-network check-full-links
check-full-files: $(long_needs)
	$(run_each) full revert revert_sources healing real_input bad_days
	@$(new_seed); export P2P_TEST_SEED=$$seed; $(run_each) '' real_input
check-full-crashes: $(long_needs)
	$(run_each) full crash_kills crash_keep crash_cuts
	@$(new_seed); export P2P_TEST_SEED=$$seed; $(run_each) '' crash_kills crash_keep crash_cuts
check-full-upgrades: $(long_needs)
	$(run_each) full upgrade_faults upgrade_unfinished first_kill first_full
check-full-network: $(long_needs)
	$(run_each) full away_hung away_silent away_many home_return home_tunnels reach_matrix \
		rescue_admin rescue_founder rescue_release
	@$(new_seed); export P2P_TEST_SEED=$$seed; $(run_each) full link_month
check-full-links: $(long_needs)
	$(run_each) full link_phone link_browser link_waiting link_zip link_model
	@$(new_seed); export P2P_TEST_SEED=$$seed; $(run_each) '' link_model

# The times that the programs promise; the machine must be idle.
check-timing: $(long_needs)
	export P2P_TEST_TIMING=1; $(run_each) '' $$(cd $(srcdir)/tests && \
		grep -lE '^ .*check_time\(' docs/*.py system/*/*.py tui/*.py | sed 's/\.py$$//')

# Other people's programs at a link.
check-guests: $(long_needs)
	$(run_each) '' link_clients link_acme

# One story on each real file system, under Debian's kernel in QEMU.
EXTRA_DIST += tests/disks/check-disks tests/disks/disks.py tests/disks/init \
	tests/disks/make-guest tests/disks/story.py
DISKS = smb nfs fat exfat btrfs ntfs
check-disks: all
	builddir=. CC='$(CC)' $(SHELL) $(srcdir)/tests/disks/check-disks $(DISKS)

# Each of these plays its number of fixed seeds, and a quarter as many new ones.
SIM_SEEDS = 5000
check-sim: tests/sim/sim_copy
	tests/sim/sim_copy 500
	tests/sim/sim_copy --turns 200
	tests/sim/sim_copy --keep 500
	tests/sim/sim_copy --months --keep 300
	tests/sim/sim_copy --months --all 300
	tests/sim/sim_copy --lab 500
	tests/sim/sim_copy --all $(SIM_SEEDS)
	@$(new_seed) && tests/sim/sim_copy 125 $$seed && tests/sim/sim_copy --turns 50 $$seed && \
		tests/sim/sim_copy --months --keep 150 $$seed && tests/sim/sim_copy --lab 125 $$seed && \
		tests/sim/sim_copy --all $$((($(SIM_SEEDS) + 3) / 4)) $$seed

run_python = $(SHELL) $(srcdir)/tests/run-test $(SHELL) $(srcdir)/tests/run-python
folder_model = $(AM_TESTS_ENVIRONMENT) TMPDIR=/dev/shm $(run_python) \
	$(srcdir)/tests/system/follow/folder_model.py

# Two computers of one author, with the real programs.
TURN_SEEDS = 40
check-turns: $(long_needs)
	$(folder_model) --turns 1 $(TURN_SEEDS) 8
	@$(new_seed); $(folder_model) --turns $$seed $$((($(TURN_SEEDS) + 3) / 4)) 8

# Wherever a disk differs from what is published, status has an entry.
STATUS_SEEDS = 40
check-status: $(long_needs)
	$(folder_model) --status 1 $(STATUS_SEEDS) 8
	@$(new_seed); $(folder_model) --status $$seed $$((($(STATUS_SEEDS) + 3) / 4)) 8
	@$(new_seed); $(AM_TESTS_ENVIRONMENT) $(run_python) \
		$(srcdir)/tests/system/follow/sixty_days.py $$seed 3

# No private file reaches a member or a link, and every other file reaches a follower.
PRIVATE_SEEDS = 200
private_model = $(AM_TESTS_ENVIRONMENT) TMPDIR=/dev/shm $(run_python) \
	$(srcdir)/tests/system/sharing/private_model.py
check-private: $(long_needs)
	$(private_model) 1 $(PRIVATE_SEEDS) 5
	@$(new_seed); $(private_model) $$seed $$((($(PRIVATE_SEEDS) + 3) / 4)) 5

# The trash loses nothing irreplaceable, all else expires, and `wait` is true.
TRASH_SEEDS = 200
last_copies = $(AM_TESTS_ENVIRONMENT) TMPDIR=/dev/shm $(run_python) \
	$(srcdir)/tests/system/versions/last_copies.py
check-trash: $(long_needs)
	$(last_copies) 1 $(TRASH_SEEDS) 5
	@$(new_seed); $(last_copies) $$seed $$((($(TRASH_SEEDS) + 3) / 4)) 5

# Random scripts, on the last release and on this tree.
MEANING_SEEDS = 60
meanings = $(AM_TESTS_ENVIRONMENT) $(run_python) $(srcdir)/tests/meanings/meanings.py --jobs 6
check-meanings: $(long_needs)
	$(meanings) 1 $(MEANING_SEEDS)
	@$(new_seed); $(meanings) $$seed $$((($(MEANING_SEEDS) + 3) / 4))

CHAOS_SECONDS = 180
check-chaos: $(long_needs)
	$(run_each) $(CHAOS_SECONDS) chaos

distclean-local:
	rm -rf clang asan tsan sanitize releases cache portable again check-*.log

# Parts that mostly compile run beside parts that mostly wait. Those that hold
# the programs to a time or a rate have the machine alone.
compiling_parts = check-clang check-dist check-portable check-box check-debs \
	check-quickstart
waiting_parts = check-sim check-meanings check-turns check-status check-full-files \
	check-full-crashes check-full-upgrades check-full-links check-guests check-tasks \
	check-private check-trash check-asan check-stress check-tsan check-disks
timed_parts = check-full-network check-timing check-chaos
long_parts = $(compiling_parts) $(waiting_parts) $(timed_parts)
PARTS = $(long_parts)
check-long: $(long_needs)
	@MAKE='$(MAKE)' $(SHELL) $(srcdir)/tests/run-parts \
		'$(compiling_parts)' '$(waiting_parts)' $(PARTS)
check-tsan-1 check-tsan-2 check-tsan-3 check-tsan-4: check-tsan
check-chaos-1 check-chaos-2: check-chaos
# The parts for the files that differ from the commit SINCE, committed or not.
SINCE = $$(git rev-parse --verify -q '@{upstream}' 2>/dev/null || echo HEAD)
check-changed:
	@files=$$(cd $(srcdir) && git diff --name-only --no-renames --merge-base $(SINCE) -- && \
		git ls-files --others --exclude-standard) && \
	{ test -n "$$files" || { echo "no file differs; give SINCE=COMMIT" >&2; false; }; } && \
	parts=$$(echo "$$files" | $(SHELL) $(srcdir)/tests/select-checks | xargs) && \
	echo "long checks for these changes: $${parts:-none}" && \
	{ test -z "$$parts" || $(MAKE) $(AM_MAKEFLAGS) check-long PARTS="$$parts"; }
check-full:
	@$(MAKE) $(AM_MAKEFLAGS) check-long PARTS='$(full_parts)'

.PHONY: $(long_parts) check-changed check-long check-full check-quickstart-test \
	check-interruptions build-tests list-tests format bench lint fuzz
