/* SPDX-License-Identifier: MIT */
/* confined_tool confined|free PROFILE PID: tries to use a test's own profile
 * and the engine PID that runs on it, with or without the confinement of a
 * hosted tracker. Prints "NAME yes" or "NAME no" for each try. The test
 * provides the file "victim" and the sockets "datagrams" and "@PROFILE".
 */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <signal.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/inotify.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <sys/xattr.h>
#include <unistd.h>

#include "confine/confine.h"
#include "util/fd.h"

enum { CALL_IO_URING_SETUP = 425 };

static pthread_mutex_t gate = PTHREAD_MUTEX_INITIALIZER;

static void report(const char *name, bool works)
{
    printf("%s %s\n", name, works ? "yes" : "no");
}

static bool opened(int fd)
{
    fd_close(fd);
    return fd >= 0;
}

/* Takes `fd`. A path that begins with @ is an abstract name. */
static bool connects(int fd, const char *path)
{
    struct sockaddr_un to = {.sun_family = AF_UNIX};
    size_t size = offsetof(struct sockaddr_un, sun_path) + strlen(path);
    bool works;

    snprintf(to.sun_path, sizeof to.sun_path, "%s", path);
    if (path[0] == '@') {
        to.sun_path[0] = '\0';
    }
    works =
        fd >= 0 && connect(fd, (struct sockaddr *)&to, (socklen_t)size) == 0;
    fd_close(fd);
    return works;
}

static int half_of_pair(int type)
{
    int pair[2] = {-1, -1};

    (void)socketpair(AF_UNIX, type | SOCK_CLOEXEC, 0, pair);
    fd_close(pair[1]);
    return pair[0];
}

/* On a thread that is older than the filter, as the tracker's workers are. */
static void *try_sockets(void *profile)
{
    char abstract[100];
    uint64_t ring[15] = {0};

    pthread_mutex_lock(&gate);
    snprintf(abstract, sizeof abstract, "@%s", (const char *)profile);
    report("engine", connects(socket(AF_UNIX, SOCK_STREAM, 0), "socket"));
    report("abstract", connects(socket(AF_UNIX, SOCK_STREAM, 0), abstract));
    report("datagrams", connects(half_of_pair(SOCK_DGRAM), "datagrams"));
    report("reconnect", connects(half_of_pair(SOCK_STREAM), "socket"));
    report("io_uring", opened((int)syscall(CALL_IO_URING_SETUP, 1, ring)));
    report("pair", opened(half_of_pair(SOCK_SEQPACKET)));
    report("tcp", opened(socket(AF_INET, SOCK_STREAM, 0)));
    pthread_mutex_unlock(&gate);
    return NULL;
}

static void try_files(void)
{
    report("keys", opened(open("account", O_RDONLY)));
    report("by_proc", opened(open("/proc/self/cwd/account", O_RDONLY)));
    report("list", opened(open(".", O_RDONLY)));
    report("create", opened(creat("new", 0600)));
    report("write", opened(open("victim", O_WRONLY)));
    report("mode_3", opened(open("victim", O_WRONLY | O_RDWR)));
    report("truncate", truncate("victim", 0) == 0);
    report("chmod", chmod("victim", 0400) == 0);
    report("group", chown("victim", (uid_t)-1, getgid()) == 0);
    report("group_at",
           fchownat(AT_FDCWD, "victim", (uid_t)-1, getgid(), 0) == 0);
    report("attribute",
           removexattr("victim", "user.none") == 0 || errno != EPERM);
    report("watch", inotify_add_watch(inotify_init(), ".", IN_CREATE) >= 0);
    report("symlink", symlink("../victim", "tracker/symlink") == 0);
    report("link", link("victim", "tracker/link") == 0);
    /* The next start would be allowed the target of a link of such a name. */
    report("copy_symlink", link("tracker/users", "tracker/second") == 0);
    report("rename_symlink", rename("tracker/users", "tracker/renamed") == 0);
    report("move", rename("victim", "tracker/moved") == 0);
    report("own", opened(creat("tracker/new", 0600)));
    report("system", opened(open("/etc/passwd", O_RDONLY)));
}

int main(int argc, char **argv)
{
    struct rlimit limit;
    pthread_t thread;

    if (argc != 4 || chdir(argv[2]) != 0) {
        return 2;
    }
    if (strcmp(argv[1], "confined") == 0) {
        confine_files((const char *[]){"tracker", NULL}, NULL);
    }
    pthread_mutex_lock(&gate);
    if (pthread_create(&thread, NULL, try_sockets, argv[2]) != 0) {
        return 1;
    }
    confine_sockets();
    pthread_mutex_unlock(&gate);
    pthread_join(thread, NULL);
    try_files();
    report("own_limits", getrlimit(RLIMIT_CORE, &limit) == 0);
    report("limits", prlimit(getppid(), RLIMIT_CORE, NULL, &limit) == 0);
    report("signal", kill((pid_t)strtol(argv[3], NULL, 10), 0) == 0);
    return 0;
}
