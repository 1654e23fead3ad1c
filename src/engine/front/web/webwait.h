/* SPDX-License-Identifier: MIT */
/* webwait: the notice by which a page says that transfers are paused, and the
 * script that continues the page afterwards. No I/O.
 *
 * The script requests one byte of a probe URL until that succeeds, and shows
 * the reason of each refusal. It then reloads the page, or restarts the page's
 * player where it had stopped.
 */
#ifndef P2P_ENGINE_WEBWAIT_H
#define P2P_ENGINE_WEBWAIT_H

#include <stdbool.h>

struct webhtml;

/* The query that gives 204 on a link's pages, or 503 during a pause. */
#define WEBWAIT_QUERY "ready"

/* Append the notice and the script. The probe is the entry `name` of the page's
 * folder, the page's own file for "", or the folder for NULL. Unless
 * `is_paused`, the notice is hidden until the page's player stalls. */
void webwait_write(const struct webhtml *w, const char *name, bool is_paused);

/* The page's Content-Security-Policy must allow this script; see
 * webhtml_script_policy(). */
extern const char webwait_script[];

#endif /* P2P_ENGINE_WEBWAIT_H */
