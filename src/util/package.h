/* SPDX-License-Identifier: MIT */
/* package: facts about this release: its version, its abilities, where to
 * report bugs and where to get it. The packager sets the last two with
 * configure; the source names no address.
 */
#ifndef P2P_UTIL_PACKAGE_H
#define P2P_UTIL_PACKAGE_H

#include <stdint.h>

/* Additions since 0.1, which reports none. The members of a cluster exchange
 * the numbers as bits, so new ones go last and none is ever reused. */
enum ability {
    ABILITY_ROW_CHECKSUMS,
    ABILITY_SCRAPE_DOWNLOADED,
    ABILITY_STAND_IN_NAMES,
    ABILITY_FILE_DATES,
    ABILITY_IGNORE_FILE,
    ABILITY_HYBRID_IMPORT,
    ABILITY_ITEM_PAGES,
    ABILITY_MANY_MANIFESTS,
    ABILITY_RAISED_LIMITS,
    ABILITY_LARGE_FOLDERS,
    ABILITY_VERSIONS,
    ABILITY_COPIES,
    ABILITY_LINKS,
    ABILITY_RECOVERY,
    ABILITY_LINK_UPLOADS,
    ABILITY_PART_PATCHES,
    ABILITY_UDP_MEETINGS,
    ABILITY_COUNT
};

#define ABILITY_BIT(ability) (UINT64_C(1) << (ability))

enum package_program { PACKAGE_CLIENT, PACKAGE_TRACKER };

enum { PACKAGE_VERSION_SIZE = 24 };

uint64_t package_abilities(enum package_program program); /* ABILITY_BIT()s */
const char *package_ability_word(enum ability ability);

/* The last line of --version, on standard output. */
void package_print_abilities(enum package_program program);

/* "MAJOR.MINOR.PATCH", with any suffix, as a number that grows with the
 * version. 0 for NULL and for other text. */
uint64_t package_parse_version(const char *text);
const char *package_format_version(uint64_t version,
                                   char out[PACKAGE_VERSION_SIZE]);

/* Below 0: `text` is older than this release; above 0: newer. */
int package_compare_version(const char *text);

/* The address of --with-bug-report, or a phrase that fits in its place. */
const char *package_bug_report(void);

/* The address of --with-download-page, or "". */
const char *package_download_page(void);

/* Set the locale from the environment, and find the translations. */
void package_use_locale(void);

/* After the program has set LANGUAGE: make it count in the locale C.UTF-8. */
void package_apply_language(void);

/* The last lines of --help, on standard output. */
void package_print_links(void);

#endif /* P2P_UTIL_PACKAGE_H */
