/* SPDX-License-Identifier: MIT */
/* stick: one place is another file system, which the user can unplug. */
#include "config.h"

#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "engine/local/disk/mounts.h"
#include "engine/local/store/place.h"
#include "sim/sim.h"
#include "util/mem.h"

enum { OWN_DISK = 1, STICK_DISK };

static void (*on_mount)(void *arg, const char *point);
static void *on_mount_arg;

/* An open directory stays on the stick when that is unplugged. */
static bool is_on_stick(const char *path)
{
    const char *name = strstr(path, "/stick");

    return world->has_stick && name != NULL &&
           (!world->is_unplugged || strncmp(name, "/stick.out", 10) == 0);
}

uint64_t mounts_id(int dir, const char *path)
{
    char link[32], directory[PATH_MAX] = "";
    struct stat status;

    if (fstatat(dir, path, &status, AT_EMPTY_PATH) < 0) {
        return 0;
    }
    if (world->has_stick && path[0] != '/') {
        (void)snprintf(link, sizeof link, "/proc/self/fd/%d", dir);
        (void)!readlink(link, directory, sizeof directory - 1);
    }
    return is_on_stick(path[0] == '/' ? path : directory) ? STICK_DISK
                                                          : OWN_DISK;
}

/* With --lab each new stick is another disk. 2 marks an identity by fsid. */
WRAP(mounts_identity);
uint64_t wrap_mounts_identity(int dir, uint64_t profile)
{
    if (world->plays_lab && mounts_id(dir, "") == STICK_DISK) {
        return (STICK_DISK + (uint64_t)world->dead_sticks) << 2 | 2;
    }
    return real_mounts_identity(dir, profile);
}

bool place_is_on_disk_of(const char *path, const char *other)
{
    return is_on_stick(path) == is_on_stick(other);
}

struct mounts_watch *mounts_watch_new(struct loop *l,
                                      void (*cb)(void *arg, const char *point),
                                      void *arg)
{
    (void)l;
    on_mount = cb;
    on_mount_arg = arg;
    return NULL;
}

void stick_plug(bool is_in)
{
    char *point = place_directory(SIM_STICK),
         *out = mem_printf("%s.out", point);

    if (is_in == world->is_unplugged) {
        sim_trace("the stick is %s", is_in ? "plugged in" : "unplugged");
        if (is_in ? rename(out, point) < 0
                  : rename(point, out) < 0 || mkdir(point, 0700) < 0) {
            sim_fail("something is written to %s while no disk is there",
                     point);
        }
        world->is_unplugged = !is_in;
        world->disturbances++;
        if (on_mount != NULL) {
            on_mount(on_mount_arg, point);
        }
    }
    free(out);
    free(point);
}

void stick_replace(bool has_lost_found)
{
    char *point = place_directory(SIM_STICK);
    char *out = mem_printf("%s.out", point);
    char *dead = mem_printf("%s%u", out, world->dead_sticks++);
    char *found = mem_join(out, "lost+found");

    sim_trace("the stick is replaced");
    if (rename(out, dead) < 0 || mkdir(out, 0700) < 0 ||
        (has_lost_found && mkdir(found, 0700) < 0)) {
        sim_fail("cannot replace %s", point);
    }
    stick_plug(true);
    free(found);
    free(dead);
    free(out);
    free(point);
}

bool stick_is_absent(unsigned place)
{
    return place == SIM_STICK && world->is_unplugged;
}
