dnl configure.ac for p2ptui and p2p-tracker.
m4_define([P2P_VERSION], m4_esyscmd_s([if test -f .tarball-version; then cat .tarball-version; else echo 0.11.0; fi]))
AC_PREREQ([2.71])
AC_INIT([p2ptui], [P2P_VERSION])
AC_CONFIG_SRCDIR([src/layers])
AC_CONFIG_AUX_DIR([build-aux])
AC_CONFIG_MACRO_DIR([m4])
AC_CONFIG_HEADERS([config.h])
AM_INIT_AUTOMAKE([1.16 foreign subdir-objects tar-pax dist-xz no-dist-gzip -Wall -Werror std-options])
AM_SILENT_RULES([yes])

m4_ifndef([AX_APPEND_COMPILE_FLAGS],
  [m4_fatal([the autoconf archive is missing; install the package autoconf-archive])])
m4_ifndef([PKG_PROG_PKG_CONFIG],
  [m4_fatal([pkg.m4 is missing; install the package pkg-config])])

AC_USE_SYSTEM_EXTENSIONS
AC_PROG_CC
AM_PROG_AR
AC_PROG_RANLIB
AC_SUBST([ARFLAGS], [cr]) dnl "u" is noise with deterministic archives
AC_PROG_AWK
AC_PROG_SED
AC_PROG_MKDIR_P
AC_SYS_LARGEFILE
PKG_PROG_PKG_CONFIG

dnl ---- Switches ----------------------------------------------------------
AC_ARG_ENABLE([werror],
  [AS_HELP_STRING([--enable-werror], [treat compiler warnings as errors])],
  [], [enable_werror=no])
AC_ARG_ENABLE([hardening],
  [AS_HELP_STRING([--disable-hardening], [leave out the hardening flags])],
  [], [enable_hardening=yes])
AC_ARG_ENABLE([sanitizers],
  [AS_HELP_STRING([--enable-sanitizers=LIST],
    [build with sanitizers, e.g. address,undefined or thread])],
  [], [enable_sanitizers=no])
AC_ARG_ENABLE([coverage],
  [AS_HELP_STRING([--enable-coverage], [instrument for gcov])],
  [], [enable_coverage=no])
AC_ARG_ENABLE([fuzzing],
  [AS_HELP_STRING([--enable-fuzzing], [build the fuzz targets with libFuzzer (clang)])],
  [], [enable_fuzzing=no])

dnl ---- Addresses that only a packager knows -------------------------------
dnl P2P_ADDRESS(option, VARIABLE, help): the value goes into C strings and sed.
AC_DEFUN([P2P_ADDRESS], [
  AC_ARG_WITH([$1], [AS_HELP_STRING([--with-$1=ADDRESS], [$3])],
    [$2=$withval], [$2=])
  AS_CASE([$$2], [no], [$2=],
    [yes | *[[!A-Za-z0-9@:/._~+=?%\&-]]*],
    [AC_MSG_ERROR([--with-$1 needs a URL or a mail address, of letters, digits and @:/._~+=?%&-])])])
P2P_ADDRESS([bug-report], [PACKAGE_BUGREPORT], [where users report bugs])
P2P_ADDRESS([download-page], [PACKAGE_URL], [where users get the program])
AC_DEFINE_UNQUOTED([P2P_BUG_REPORT], ["$PACKAGE_BUGREPORT"], [Where to report bugs, or empty.])
AC_DEFINE_UNQUOTED([P2P_DOWNLOAD_PAGE], ["$PACKAGE_URL"], [Where to get the program, or empty.])

P2P_CFLAGS=
P2P_LDFLAGS=
AX_APPEND_COMPILE_FLAGS([-std=gnu11 -Wall -Wextra -Wshadow -Wstrict-prototypes dnl
-Wmissing-prototypes -Wold-style-definition -Wpointer-arith -Wcast-qual dnl
-Wwrite-strings -Wconversion -Wno-sign-conversion -Wformat=2 -Wundef dnl
-Wvla -Wimplicit-fallthrough -fno-common], [P2P_CFLAGS], [-Werror])
dnl Unlike gcc, clang also warns of the short rows in tables with designators.
AC_CHECK_DECL([__clang__], [P2P_CFLAGS="$P2P_CFLAGS -Wno-missing-field-initializers"])
AS_IF([test "x$enable_werror" = xyes], [P2P_CFLAGS="$P2P_CFLAGS -Werror"])

instrumented=no
AS_IF([test "x$enable_sanitizers" != xno], [
  AS_IF([test "x$enable_sanitizers" = xyes], [enable_sanitizers=address,undefined])
  instrumented=yes
  sanitize="-fsanitize=$enable_sanitizers -fno-omit-frame-pointer -g"
  AS_CASE([$enable_sanitizers], [*undefined*],
    [sanitize="$sanitize -fno-sanitize-recover=all"])
  P2P_CFLAGS="$P2P_CFLAGS $sanitize"
  P2P_LDFLAGS="$P2P_LDFLAGS $sanitize"
])
AS_IF([test "x$enable_coverage" = xyes], [
  instrumented=yes
  P2P_CFLAGS="$P2P_CFLAGS --coverage -O0 -g"
  P2P_LDFLAGS="$P2P_LDFLAGS --coverage"
])
FUZZ_LDFLAGS=
AS_IF([test "x$enable_fuzzing" = xyes], [
  instrumented=yes
  P2P_CFLAGS="$P2P_CFLAGS -fsanitize=fuzzer-no-link,address -g"
  P2P_LDFLAGS="$P2P_LDFLAGS -fsanitize=address"
  FUZZ_LDFLAGS="-fsanitize=fuzzer"
])
AC_SUBST([FUZZ_LDFLAGS])
AM_CONDITIONAL([FUZZING], [test "x$enable_fuzzing" = xyes])
hardened=no
AS_IF([test "x$enable_hardening" = xyes && test $instrumented = no], [
  hardened=yes
  AX_APPEND_COMPILE_FLAGS([-fstack-protector-strong -fstack-clash-protection dnl
-fcf-protection -fPIE -ftrivial-auto-var-init=zero], [P2P_CFLAGS], [-Werror])
  AC_MSG_CHECKING([whether _FORTIFY_SOURCE can be set])
  AC_COMPILE_IFELSE([AC_LANG_PROGRAM([[
#ifdef _FORTIFY_SOURCE
#error already set
#endif
#ifndef __OPTIMIZE__
#error needs optimisation
#endif
]], [[]])], [
    dnl An older compiler or C library warns of level 3.
    AC_COMPILE_IFELSE([AC_LANG_PROGRAM([[
#define _FORTIFY_SOURCE 3
#include <string.h>
#if __USE_FORTIFY_LEVEL < 3
#error not supported
#endif
]], [[]])], [fortify=3], [fortify=2])
    AC_MSG_RESULT([yes, to $fortify])
    P2P_CFLAGS="$P2P_CFLAGS -D_FORTIFY_SOURCE=$fortify"
  ], [AC_MSG_RESULT([no])])
  AX_APPEND_LINK_FLAGS([-pie -Wl,-z,relro -Wl,-z,now -Wl,-z,noexecstack], [P2P_LDFLAGS], [-Werror])
])
AC_SUBST([P2P_CFLAGS])
AC_SUBST([P2P_LDFLAGS])
AM_CONDITIONAL([HARDENED], [test $hardened = yes])
AM_CONDITIONAL([INSTRUMENTED], [test $instrumented = yes])
AS_IF([test $instrumented = yes],
  [AC_DEFINE([P2P_INSTRUMENTED], [1], [Built with sanitizers or for coverage.])])
AC_DEFINE([OPENSSL_API_COMPAT], [30000], [Only the OpenSSL 3.0 interface is used.])
AC_DEFINE([OPENSSL_NO_DEPRECATED], [1], [No deprecated OpenSSL functions.])

dnl ---- Libraries ---------------------------------------------------------
AC_DEFUN([P2P_NEED], [
  PKG_CHECK_MODULES([$1], [$2], [],
    [AC_MSG_ERROR([$2 is missing; on Debian install the package $3])])])
P2P_NEED([NCURSES], [ncursesw >= 6.1], [libncurses-dev])
P2P_NEED([OPENSSL], [openssl >= 3.0], [libssl-dev])
P2P_NEED([UV], [libuv >= 1.42], [libuv1-dev])
P2P_NEED([JANSSON], [jansson >= 2.13], [libjansson-dev])
P2P_NEED([SQLITE], [sqlite3 >= 3.37], [libsqlite3-dev]) dnl STRICT tables
P2P_NEED([ZSTD], [libzstd >= 1.4.5], [libzstd-dev])
P2P_NEED([QRENCODE], [libqrencode], [libqrencode-dev])
P2P_NEED([JPEG], [libjpeg], [libjpeg-dev]) dnl libjpeg-turbo
P2P_NEED([ARGON2], [libargon2], [libargon2-dev])
P2P_NEED([UPNP], [miniupnpc >= 2.1], [libminiupnpc-dev])
P2P_NEED([UTF8PROC], [libutf8proc >= 2.5], [libutf8proc-dev])
LIBS="$UTF8PROC_LIBS $OPENSSL_LIBS $LIBS" dnl util uses them, and every program links util
AC_ARG_WITH([raft],
  [AS_HELP_STRING([--without-raft], [no clusters: p2p-tracker can only stand alone])],
  [], [with_raft=check])
have_raft=no
unpacked_raft=no
AS_IF([test "x$with_raft" != xno], [
  PKG_CHECK_MODULES([RAFT], [raft >= 0.22.1], [have_raft=yes], [
    dnl That of build-aux/get-libraft. With relative paths, clones share a ccache.
    AS_IF([test -f "$srcdir/build/libraft/libraft.a" && test "x$cross_compiling" = xno], [
      AC_MSG_NOTICE([linking the libraft of build/libraft])
      have_raft=yes
      unpacked_raft=yes
      RAFT_CFLAGS='-I$(top_srcdir)/build/libraft'
      RAFT_LIBS='$(top_srcdir)/build/libraft/libraft.a'])])
  no_raft="libraft 0.22.1 is missing, so p2p-tracker cannot form clusters; install it, or on Debian or Ubuntu run $srcdir/build-aux/get-libraft, and configure again"
  AS_CASE([$have_raft,$with_raft],
    [no,yes], [AC_MSG_ERROR([$no_raft])],
    [no,*], [AC_MSG_WARN([$no_raft])])])
AM_CONDITIONAL([UNPACKED_RAFT], [test $unpacked_raft = yes])
AM_CONDITIONAL([HAVE_RAFT], [test $have_raft = yes])

AC_ARG_WITH([ngtcp2],
  [AS_HELP_STRING([--without-ngtcp2], [no NAT traversal through the DHT])],
  [], [with_ngtcp2=check])
have_ngtcp2=no
unpacked_ngtcp2=no
AS_IF([test "x$with_ngtcp2" != xno], [
  PKG_CHECK_MODULES([NGTCP2], [libngtcp2 >= 1.11.0], [have_ngtcp2=yes], [
    AS_IF([test -f "$srcdir/build/libngtcp2/libngtcp2.a" && test "x$cross_compiling" = xno], [
      AC_MSG_NOTICE([linking the libngtcp2 of build/libngtcp2])
      have_ngtcp2=yes
      unpacked_ngtcp2=yes
      NGTCP2_CFLAGS='-I$(top_srcdir)/build/libngtcp2'
      NGTCP2_LIBS='$(top_srcdir)/build/libngtcp2/libngtcp2.a'])])
  no_ngtcp2="libngtcp2 1.11.0 is missing, so there is no NAT traversal: p2ptui cannot join a group that is hosted behind NAT, and a tracker behind NAT needs port forwarding; install it, or on Debian or Ubuntu run $srcdir/build-aux/get-library libngtcp2, and configure again"
  AS_CASE([$have_ngtcp2,$with_ngtcp2],
    [no,yes], [AC_MSG_ERROR([$no_ngtcp2])],
    [no,*], [AC_MSG_WARN([$no_ngtcp2])])])
AM_CONDITIONAL([UNPACKED_NGTCP2], [test $unpacked_ngtcp2 = yes])
AM_CONDITIONAL([HAVE_NGTCP2], [test $have_ngtcp2 = yes])
dnl Without them files are opened component by component, and served directories
dnl are looked at once a minute.
AC_CHECK_HEADERS([linux/openat2.h sys/inotify.h])
AC_SEARCH_LIBS([pthread_create], [pthread], [],
  [AC_MSG_ERROR([POSIX threads are missing])])
PKG_CHECK_MODULES([CMOCKA], [cmocka >= 1.1.5], [have_cmocka=yes], [have_cmocka=no])
dnl cmocka 2 deprecates macros whose successors cmocka 1.1 lacks.
PKG_CHECK_EXISTS([cmocka >= 2], [CMOCKA_CFLAGS="$CMOCKA_CFLAGS -DCMOCKA_DISABLE_DEPRECATION_WARNINGS"])
AM_CONDITIONAL([HAVE_CMOCKA], [test $have_cmocka = yes])
PKG_CHECK_MODULES([VTERM], [vterm], [have_vterm=yes], [have_vterm=no])
AM_CONDITIONAL([HAVE_VTERM], [test $have_vterm = yes])

AC_MSG_CHECKING([whether atomic pointers are lock-free])
AC_COMPILE_IFELSE([AC_LANG_PROGRAM([[#include <stdatomic.h>
#if ATOMIC_POINTER_LOCK_FREE != 2
#error no
#endif
]], [[]])], [AC_MSG_RESULT([yes])],
  [AC_MSG_ERROR([the message queue needs lock-free atomic pointers])])

dnl Some 32-bit processors leave 64-bit atomics to a library.
AC_MSG_CHECKING([whether 64-bit atomics need libatomic])
AC_LINK_IFELSE([AC_LANG_PROGRAM([[#include <stdatomic.h>
_Atomic long long n;
]], [[return atomic_fetch_add(&n, 1) == atomic_load(&n);]])], [AC_MSG_RESULT([no])],
  [AC_MSG_RESULT([yes])
   LIBS="$LIBS -latomic"])

dnl ---- Translations ------------------------------------------------------
AM_GNU_GETTEXT_REQUIRE_VERSION([0.21])
AM_GNU_GETTEXT([external])
AS_IF([test "x$USE_NLS" = xyes && test "x$MSGFMT" = "x:"],
  [AC_MSG_ERROR([msgfmt is missing; on Debian install the package gettext, or use --disable-nls])])

AC_PATH_PROG([CLANG_FORMAT], [clang-format], [:])
AC_PATH_PROG([MANDOC], [mandoc], [:])

AC_CONFIG_FILES([Makefile po/Makefile.in])
AC_OUTPUT

AS_ECHO(["
  p2ptui $VERSION
    compiler flags   $P2P_CFLAGS $CFLAGS
    hardening        $hardened
    sanitizers       $enable_sanitizers
    clusters         $have_raft
    NAT traversal    $have_ngtcp2
    unit tests       $have_cmocka
    translations     $USE_NLS
"])
