/* SPDX-License-Identifier: MIT */
/* oldtext: converts text to UTF-8 as release 0.9 read it: UTF-16 where it looks
 * like that, and any other stray byte as Windows-1252. */
#ifndef P2P_ENGINE_OLDTEXT_H
#define P2P_ENGINE_OLDTEXT_H

struct err;
struct profile;

/* Convert the user's settings file if the profile is of an older release. This
 * is no step of the chain, because settings are read before the profile is
 * opened. A file that stays unconverted is refused when it is read, so the
 * profile stays old and the next start tries again. Blocks. */
void oldtext_convert_settings(const char *state_dir, const char *path);

/* The upgrade step for the remembered patterns of .p2pignore files. */
int oldtext_convert_patterns(struct profile *p, struct err *e);

#endif /* P2P_ENGINE_OLDTEXT_H */
