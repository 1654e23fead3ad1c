/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdlib.h>
#include <string.h>

#include "crypto/cert.h"
#include "crypto/merkle.h"
#include "crypto/sha256.h"
#include "engine/front/version/versionjob.h"
#include "engine/front/version/versionpast.h"
#include "engine/front/version/versionrevert.h"
#include "engine/local/store/content.h"
#include "msgq/command.h"
#include "util/bitfield.h"
#include "util/hex.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum { CHAINED, FORGED, TAMPERED, EARLIER, NEWEST, COUNT };

static struct manifest *manifests[COUNT];
static struct version made[COUNT];
static struct versionjob job;

static void make(unsigned n, uint64_t serial, const char *signer)
{
    static const struct manifest_hasher hasher = {sha256_digest,
                                                  merkle_file_root};
    struct manifest_source_file file = {
        .path = "song", .size = n + 1, .root = {1}, .piece_count = 1};
    const struct manifest_source source = {
        .name = "song",
        .piece_length = 65536,
        .files = &file,
        .file_count = 1,
        .base = n == NEWEST ? manifests[CHAINED]->hash : NULL};
    struct listing l = {
        .name = "song", .size = n + 1, .serial = serial, .entries = 1};
    struct key *key = pubkey_derive(signer, strlen(signer), "test");

    assert_int_equal(manifest_build(&source, &hasher, &manifests[n], NULL), 0);
    memset(l.group, 'a', sizeof l.group - 1);
    memset(l.by, 'b', sizeof l.by - 1);
    hex_encode(manifests[n]->hash, MANIFEST_HASH, l.hash);
    listing_sign(&l, key);
    made[n] = versions_describe((struct signed_manifest){&l, manifests[n]});
    key_free(key);
}

/* Two holders tell a new computer the same. */
static int set_up(void **state)
{
    struct versionpast *p = mem_calloc(1, sizeof *p);
    json_t *rows = json_array(), *answer = json_pack("{s:o}", "versions", rows);

    (void)state;
    make(CHAINED, 1, "holder");
    make(FORGED, 2, "holder");
    make(TAMPERED, 3, "present");
    make(EARLIER, 5, "earlier");
    make(NEWEST, 6, "present");
    made[TAMPERED].listing.serial++;
    for (size_t i = 0; i < NEWEST; i++) {
        json_array_append_new(rows, oldversion_msg_write_version(&made[i]));
    }
    while (p->holder_count < 2) {
        char *text = json_dumps(answer, 0);

        p->lists[p->holder_count++] =
            (struct patch_bytes){(uint8_t *)text, strlen(text)};
    }
    json_decref(answer);
    memcpy(p->key, made[NEWEST].listing.signer, sizeof p->key);
    p->earlier_keys = map_new();
    (void)map_put_text(p->earlier_keys, made[EARLIER].listing.signer, p);
    job =
        (struct versionjob){.past = p,
                            .item = made[NEWEST].listing,
                            .newest = manifest_ref(manifests[NEWEST]),
                            .list = {mem_dup(&made[NEWEST], sizeof *made), 1}};
    return versionpast_merge(&job) ? 0 : -1;
}

static int tear_down(void **state)
{
    (void)state;
    command_free(job.command);
    versionjob_close(&job);
    for (size_t i = 0; i < COUNT; i++) {
        manifest_free(manifests[i]);
    }
    return 0;
}

static void merge_drops_a_forged_past(void **state)
{
    (void)state;
    assert_int_equal(job.list.count, 3);
    assert_memory_equal(job.list.all[1].hash, made[EARLIER].hash, 32);
    assert_memory_equal(job.list.all[2].hash, made[CHAINED].hash, 32);
    assert_true(versionpast_is_marked(job.past, made[EARLIER].hash));
    assert_false(versionpast_is_marked(job.past, made[CHAINED].hash));
}

static void answer_with(size_t holder, const struct manifest *m)
{
    struct patch_bytes *answer = &job.past->answer;

    versionpast_ask(&job, made[CHAINED].hash);
    assert_ptr_equal(job.past->asked, &job.past->holders[holder]);
    answer->size = manifest_size(m) + 1;
    answer->data = mem_alloc(answer->size);
    answer->data[0] = OLDVERSION_MSG_WHOLE;
    manifest_copy(m, 0, manifest_size(m), answer->data + 1);
    assert_true(versionpast_merge(&job));
}

static void ask_passes_over_another_manifest(void **state)
{
    (void)state;
    answer_with(0, manifests[FORGED]);
    assert_null(job.past->fetched);
    answer_with(1, manifests[CHAINED]);
    assert_non_null(job.past->fetched);
}

static void revert_of_a_marked_version_needs_its_hash(void **state)
{
    (void)state;
    job.command = command_copy(&(struct command){.kind = COMMAND_REVERT});
    job.command->version = mem_strndup(made[EARLIER].listing.hash, 8);
    job.version = &made[EARLIER];
    job.manifest = manifest_ref(manifests[EARLIER]);
    versionrevert_run(&job);
    assert_int_equal(job.err.code, P2P_EACCES);
    assert_non_null(strstr(job.err.text, made[EARLIER].listing.hash));
}

static void content_that_is_private_is_not_offered(void **state)
{
    struct content *c = content_new(
        &(struct content_setup){.manifest = manifest_ref(manifests[CHAINED]),
                                .verified = bitfield_new(1),
                                .is_private = true});

    (void)state;
    bitfield_set_all(content_verified(c));
    assert_false(content_was_offered(c, 0));
    assert_int_equal(bitfield_count(content_offered(c)), 0);
    content_unref(c);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(merge_drops_a_forged_past),
        cmocka_unit_test(content_that_is_private_is_not_offered),
        cmocka_unit_test(ask_passes_over_another_manifest),
        cmocka_unit_test(revert_of_a_marked_version_needs_its_hash),
    };

    return cmocka_run_group_tests(tests, set_up, tear_down);
}
