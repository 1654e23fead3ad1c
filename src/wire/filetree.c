/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "wire/filetree.h"

#include <stdlib.h>
#include <string.h>

#include "util/map.h"
#include "util/mem.h"
#include "wire/bencode.h"
#include "wire/manifest_internal.h"

/* A path that grows and shrinks by components. */
struct filetree_path {
    size_t starts[MANIFEST_DEPTH_MAX + 1]; /* of the component at each depth */
    char text[MANIFEST_PATH_MAX + 1];
};

struct filetree {
    struct bencode info, tree;
    const char *name;
    struct bencode_cursor at;
    struct map *true_names; /* NULL: none, or not read yet */
    bool has_read_names;
    uint32_t piece_length, pieces;
    size_t files, depth;
    struct filetree_path path, true_path;
    struct filetree_entry entry;
};

/* Finding the end of a large tree takes long, and the walk needs only its
 * beginning. Our own manifests have no key before it. */
static bool find_tree(const struct bencode *info, struct bencode *tree)
{
    static const char head[] = "d9:file treed";
    const size_t skip = strlen(head) - 1;

    if (info->size > strlen(head) &&
        memcmp(info->start, head, strlen(head)) == 0) {
        *tree = (struct bencode){.type = BENCODE_DICT,
                                 .start = info->start + skip,
                                 .size = info->size - skip};
        return true;
    }
    return bencode_find(info, "file tree", tree) && tree->type == BENCODE_DICT;
}

struct filetree *filetree_new(const uint8_t *info, size_t size,
                              const char *name, uint32_t piece_length)
{
    struct bencode dict = {.type = BENCODE_DICT, .start = info, .size = size};
    struct bencode tree;
    struct filetree *t;

    if (size == 0 || piece_length == 0 || !find_tree(&dict, &tree)) {
        return NULL;
    }
    t = mem_calloc(1, sizeof *t);
    t->info = dict;
    t->tree = tree;
    t->name = name;
    t->piece_length = piece_length;
    return t;
}

void filetree_free(struct filetree *t)
{
    if (t != NULL) {
        map_free(t->true_names, free);
        free(t);
    }
}

/* False when the path would be too long. */
static bool put_component(struct filetree_path *p, size_t depth,
                          const void *name, size_t length)
{
    const size_t start = p->starts[depth];

    if (depth == MANIFEST_DEPTH_MAX || start + length > MANIFEST_PATH_MAX) {
        return false;
    }
    if (depth > 0) {
        p->text[start - 1] = '/';
    }
    memcpy(p->text + start, name, length);
    p->text[start + length] = '\0';
    p->starts[depth + 1] = start + length + 1;
    return true;
}

/* NULL unless the name that ends the path is a stand-in. The table lies behind
 * the tree, so it is read only for a name that may be one (name_escape.h). */
static const char *true_name(struct filetree *t)
{
    if (strpbrk(t->path.text + t->path.starts[t->depth], "%~") == NULL) {
        return NULL;
    }
    if (!t->has_read_names) {
        t->has_read_names = true;
        (void)manifest_names_read(&t->info, t->name, &t->true_names, NULL);
    }
    return t->true_names != NULL ? map_get_text(t->true_names, t->path.text)
                                 : NULL;
}

static bool put_name(struct filetree *t, const struct bencode *key)
{
    const char *name;

    if (!put_component(&t->path, t->depth, key->text, key->length)) {
        return false;
    }
    name = true_name(t);
    return name != NULL
               ? put_component(&t->true_path, t->depth, name, strlen(name))
               : put_component(&t->true_path, t->depth, key->text, key->length);
}

static const struct filetree_entry *finish_entry(struct filetree *t,
                                                 bool is_directory)
{
    t->path.text[t->path.starts[t->depth + 1] - 1] = '\0';
    t->true_path.text[t->true_path.starts[t->depth + 1] - 1] = '\0';
    t->entry.file.path = t->path.text;
    t->entry.file.true_path = t->true_path.text;
    t->entry.name = t->true_path.text + t->true_path.starts[t->depth];
    t->entry.depth = t->depth;
    t->entry.is_directory = is_directory;
    return &t->entry;
}

static bool is_key(const struct bencode *key, const char *word)
{
    return key->length == strlen(word) &&
           memcmp(key->text, word, key->length) == 0;
}

/* False for a link or an empty directory. */
static bool read_file(struct filetree *t, const struct bencode *node)
{
    struct manifest_file *f = &t->entry.file;
    struct bencode properties, key, value;
    struct bencode_cursor at = {0};

    if (!bencode_find(node, "", &properties) ||
        properties.type != BENCODE_DICT) {
        return false;
    }
    *f = (struct manifest_file){.first_piece = t->pieces};
    while (bencode_next(&properties, &at, &key, &value)) {
        if (is_key(&key, "length")) {
            f->size = (uint64_t)value.integer;
        } else if (is_key(&key, "mtime") && value.type == BENCODE_INTEGER) {
            f->mtime = value.integer;
            f->has_mtime = true;
        } else if (is_key(&key, "pieces root") && f->size > 0 &&
                   value.length == sizeof f->root) {
            memcpy(f->root, value.text, sizeof f->root);
        } else if (is_key(&key, "attr") && value.length > 0 &&
                   memchr(value.text, 'l', value.length) != NULL) {
            return false;
        }
    }
    f->piece_count =
        (uint32_t)((f->size + t->piece_length - 1) / t->piece_length);
    t->pieces += f->piece_count;
    t->entry.index = t->files++;
    return true;
}

const struct filetree_entry *filetree_next(struct filetree *t)
{
    struct bencode key, node;

    while (!bencode_ascend(&t->tree, &t->at)) {
        const bool is_directory = bencode_descend(&t->tree, &t->at, &key);

        if ((!is_directory && !bencode_next(&t->tree, &t->at, &key, &node)) ||
            !put_name(t, &key)) {
            return NULL;
        }
        if (is_directory) {
            t->depth++;
        } else if (read_file(t, &node)) {
            return finish_entry(t, false);
        }
    }
    if (t->depth == 0) {
        return NULL;
    }
    t->depth--;
    t->entry.file = (struct manifest_file){0};
    return finish_entry(t, true);
}
