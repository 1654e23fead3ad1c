# One non-recursive Makefile; every module adds a fragment and a static library.
ACLOCAL_AMFLAGS = -I m4
SUBDIRS = . po

AM_CPPFLAGS = -I$(top_srcdir)/src -DLOCALEDIR='"$(localedir)"' \
	-DSYSCONFDIR='"$(sysconfdir)"' -DEXAMPLESDIR='"$(examplesdir)"'
library_cflags = $(OPENSSL_CFLAGS) $(UV_CFLAGS) $(UPNP_CFLAGS) $(JANSSON_CFLAGS) \
	$(SQLITE_CFLAGS) $(ZSTD_CFLAGS) $(JPEG_CFLAGS) \
	$(ARGON2_CFLAGS) $(NCURSES_CFLAGS) $(QRENCODE_CFLAGS) $(CMOCKA_CFLAGS) \
	$(VTERM_CFLAGS) $(RAFT_CFLAGS) $(UTF8PROC_CFLAGS)
AM_CFLAGS = $(P2P_CFLAGS) $(library_cflags)
AM_LDFLAGS = $(P2P_LDFLAGS)

EXTRA_DIST = .clang-format .clang-tidy .flake8 autogen.sh quickstart HACKING SECURITY \
	build-aux/get-libraft \
	src/layers tests/check-layers tests/check-circles tests/check-source \
	tests/check-format tests/check-hardening tests/check-po tests/check-needs \
	tests/run-python tests/run-test tests/lint \
	tests/build-release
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
script_tests = tests/check-layers tests/check-circles tests/check-source \
	tests/check-format tests/check-hardening tests/check-po tests/check-needs
TEST_EXTENSIONS = .py
LOG_COMPILER = $(SHELL) $(srcdir)/tests/run-test
PY_LOG_COMPILER = $(LOG_COMPILER) $(SHELL) $(srcdir)/tests/run-python
TESTS = $(script_tests) $(unit_tests) $(fuzz_tests)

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
include src/router/module.am
include src/thumbnail/module.am
include src/engine/module.am
include src/tracker/module.am
include src/tui/module.am
include src/module.am
include man/module.am
include docs/module.am
include data/module.am
include tests/module.am

format:
	cd $(srcdir) && $(CLANG_FORMAT) -i $$(find src tests -name '*.[ch]')

# What the compilers do not see, in LINT_FILES or else in all new files.
lint: config.h
	srcdir='$(abs_top_srcdir)' builddir='$(abs_top_builddir)' CC='$(CC)' \
		LINT_FLAGS="-std=gnu11 $(DEFS) -I$(abs_top_builddir) -I$(abs_top_srcdir) \
		-I$(abs_top_srcdir)/src -I$(abs_top_srcdir)/tests \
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

# Programs and tests compile with clang, without a warning.
check-clang:
	$(MKDIR_P) clang
	cd clang && '$(abs_top_srcdir)/configure' --quiet --enable-werror CC=clang CFLAGS=-O0
	$(MAKE) $(AM_MAKEFLAGS) -C clang check-am TESTS=

# All tests under ThreadSanitizer.
check-tsan:
	$(MKDIR_P) tsan
	ln -sfn ../nginx tsan/nginx
	cd tsan && '$(abs_top_srcdir)/configure' --quiet --enable-sanitizers=thread CFLAGS='-O1 -g'
	$(MAKE) $(AM_MAKEFLAGS) -C tsan check

run_python = srcdir='$(abs_top_srcdir)' builddir='$(abs_top_builddir)' \
	$(SHELL) $(srcdir)/tests/run-python

# The portable archive in an empty root, and ARM under qemu-user. A second build
# in another folder must give the same bytes.
EXTRA_DIST += build-aux/build-static build-aux/get-sysroot build-aux/portable.c \
	build-aux/install-portable build-aux/make-portable
check-portable: all
	for arch in amd64 arm64 armhf; do \
		$(SHELL) $(srcdir)/build-aux/make-portable $$arch . || exit 1; \
	done
	for name in portable portable_arm; do \
		$(run_python) $(srcdir)/tests/system/*/$$name.py || test $$? = 77 || exit 1; \
	done
	rm -rf again
	CCACHE_DISABLE=1 $(SHELL) $(srcdir)/build-aux/make-portable amd64 again
	cmp again/packages/*.tar.gz packages/$(distdir)-linux-x86_64.tar.gz
	rm -rf again

EXTRA_DIST += tests/bareroot.sh tests/check-quickstart
check-quickstart: dist
	$(SHELL) $(srcdir)/tests/check-quickstart $(distdir).tar.xz || test $$? = 77

# The tests that "make check" runs in a short form.
full_tests = revert revert_sources away_silent home_return link_phone \
	rescue_admin rescue_founder rescue_release \
	link_browser reach_matrix healing crash_kills crash_cuts migration_kill \
	upgrade_unfinished away_many link_zip first_kill real_input
full_tests += home_tunnels
check-full: all tests/lib/netswitch
	for name in $(full_tests); do \
		$(run_python) $(srcdir)/tests/system/*/$$name.py full || test $$? = 77 || exit 1; \
	done

# Other people's programs at a link.
check-guests: all tests/lib/netswitch
	for name in link_clients link_acme; do \
		$(run_python) $(srcdir)/tests/system/*/$$name.py || test $$? = 77 || exit 1; \
	done

SIM_SEEDS = 10000
check-sim: tests/sim/sim_copy
	tests/sim/sim_copy $(SIM_SEEDS)

CHAOS_SECONDS = 3600
check-chaos: all tests/lib/netswitch
	$(run_python) $(srcdir)/tests/chaos/chaos.py $(CHAOS_SECONDS)

distclean-local:
	rm -rf clang tsan sanitize releases portable again

# One after the other: each part needs the whole machine.
long_checks = check-clang check-tsan distcheck check-debs check-portable \
	check-quickstart check-full check-guests check-sim check-chaos
check-long:
	for part in $(long_checks); do $(MAKE) $(AM_MAKEFLAGS) $$part || exit 1; done

.PHONY: check-clang check-tsan check-portable check-quickstart check-full check-chaos \
	check-guests check-sim check-long format bench lint fuzz
