/* SPDX-License-Identifier: MIT */
/* request_record: the stored form of a pending download. */
#ifndef P2P_ENGINE_REQUEST_RECORD_H
#define P2P_ENGINE_REQUEST_RECORD_H

struct index_row;
struct local_copies;
struct open_request;
struct profiledb_row;

void request_record_write(const struct open_request *o,
                          const struct index_row *row);

/* Creates the request that `r` has, and fills `row`, whose strings point into
 * `r`. Returns NULL if the record is damaged, or its transfer had begun. */
struct open_request *request_record_read(struct local_copies *all,
                                         const struct profiledb_row *r,
                                         struct index_row *row);

#endif /* P2P_ENGINE_REQUEST_RECORD_H */
