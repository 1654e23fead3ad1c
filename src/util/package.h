/* SPDX-License-Identifier: MIT */
/* package: facts about this release: its version, its capability flags
 * (abilities), and the addresses for bug reports and downloads. The packager
 * sets the addresses with configure; the source contains none. */
#ifndef P2P_UTIL_PACKAGE_H
#define P2P_UTIL_PACKAGE_H

#include <stdbool.h>
#include <stdint.h>

/* A release works with the one before it, and refuses older programs. */
#define PACKAGE_OLDEST_SUPPORTED "0.10"

enum { PACKAGE_VERSION_SIZE = 24 };

/* The abilities (capability flags) that each program states; NULL ends a list.
 * No supported release reads them, but the manual shows them to scripts. */
extern const char *const package_client_abilities[];
extern const char *const package_tracker_abilities[];

/* Print the last line of --version, the abilities, to standard output. */
void package_print_abilities(const char *const *words);

/* Convert "MAJOR.MINOR.PATCH", with any suffix, to a number that sorts like the
 * version. Missing parts count as 0. Returns 0 for NULL, for text that does not
 * begin with a digit, and if a part exceeds 65535. */
uint64_t package_parse_version(const char *text);
const char *package_format_version(uint64_t version,
                                   char out[PACKAGE_VERSION_SIZE]);

/* Negative if the version `text` is older than this release, positive if it is
 * newer, else 0. */
int package_compare_version(const char *text);

/* Whether `version`, from package_parse_version(), is before the oldest
 * supported release. 0 is an unknown version, and is not. */
bool package_is_too_old(uint64_t version);

/* The address given to --with-bug-report, or a translated phrase to use in its
 * place. */
const char *package_bug_report(void);

/* The address of --with-download-page, or "". */
const char *package_download_page(void);

/* Set the locale from the environment, and find the translations. */
void package_use_locale(void);

/* Call after setting $LANGUAGE, so that it also takes effect in the locale
 * C.UTF-8, where newer glibc ignores it. */
void package_apply_language(void);

/* Print the last lines of --help, the addresses, to standard output. */
void package_print_links(void);

#endif /* P2P_UTIL_PACKAGE_H */
