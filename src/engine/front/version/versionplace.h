/* SPDX-License-Identifier: MIT */
/* versionplace: `download_file --version`: choose the place, have the version
 * built there (update/checkout.h), and say what it lacks. For workers. */
#ifndef P2P_ENGINE_VERSIONPLACE_H
#define P2P_ENGINE_VERSIONPLACE_H

struct bitfield;
struct versionjob;

void versionplace_build(struct versionjob *j);

/* As many as an error has room for; free(). Sets `missing` if there are more.
 */
char *versionplace_name_missing(struct versionjob *j,
                                const struct bitfield *files);

#endif /* P2P_ENGINE_VERSIONPLACE_H */
