/* SPDX-License-Identifier: MIT */
/* background: a process that stays when its terminal is closed. */
#ifndef P2P_ATTACH_BACKGROUND_H
#define P2P_ATTACH_BACKGROUND_H

/* Before the first thread. Returns a descriptor in the new process, which still
 * has the standard ones to say what fails; or a code. The old one exits: with 0
 * after background_ready(), else as the new one does. */
int background_enter(void);

/* From now on standard error is the file "log" of the profile. */
void background_ready(int fd, const char *state_dir);

/* Its last line, if the engine has just written there that memory ran out; else
 * NULL. free(). */
char *background_find_exhaustion(const char *state_dir);

/* Empty that file when it has become long. */
void background_trim_log(const char *state_dir);

#endif /* P2P_ATTACH_BACKGROUND_H */
