/* SPDX-License-Identifier: MIT */
/* webform: the section "Add files" of a folder's page, with its script: a tus
 * client that needs no secure context. No I/O.
 */
#ifndef P2P_ENGINE_WEBFORM_H
#define P2P_ENGINE_WEBFORM_H

/* `language` is one of webpage_languages. Both results are for free(). */
char *webform_html(const char *language);

/* What the page's Content-Security-Policy must go on with. */
char *webform_policy(void);

#endif /* P2P_ENGINE_WEBFORM_H */
