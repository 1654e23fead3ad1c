# SPDX-License-Identifier: MIT
# shellcheck shell=sh
# A bare Debian in a temporary folder, for scripts that run as root. P2P_ROOTS may
# name a folder with roots to copy, called as their suites; DEBIAN_MIRROR a mirror.
# With P2P_KEEP_ROOTS set, the temporary folder stays.

need_tools() {
    for tool; do
        command -v "$tool" >/dev/null || { echo "skipped: $tool is not installed" && exit 77; }
    done
}

quietly() {
    "$@" >"$scratch/log" 2>&1 || { cat "$scratch/log" && exit 1; }
}

# make_root SUITE
make_root() {
    root=$scratch/$1
    if [ -n "${P2P_ROOTS-}" ]; then
        cp -a "$P2P_ROOTS/$1" "$root"
    else
        quietly debootstrap --force-check-gpg --variant=minbase "$1" "$root" \
            ${DEBIAN_MIRROR:+"$DEBIAN_MIRROR"}
    fi
    echo force-unsafe-io >"$root/etc/dpkg/dpkg.cfg.d/temporary-root"
    # The root reaches its mirror in the same way as this computer.
    apt-config dump Acquire | grep -v '^Acquire::IndexTargets' >"$root/etc/apt/apt.conf.d/host"
}

# inside [--net] COMMAND...: its mounts and processes end with it. Not chroot,
# below which the kernel refuses user namespaces.
inside() {
    net=
    [ "$1" != --net ] || { net=$1 && shift; }
    # shellcheck disable=SC2016 # for the inner shell
    env root="$root" net="$net" unshare --mount --pid --fork --kill-child ${net:+--net} sh -ec '
        [ -z "$net" ] || ip link set lo up
        mount --bind "$root" "$root"
        cd "$root"
        mount -t proc proc proc
        mount --rbind /dev dev
        mount --rbind /sys sys
        pivot_root . mnt
        export PATH=/usr/sbin:/usr/bin
        hash -r
        umount --lazy /mnt
        env -i PATH=$PATH HOME=/root DEBIAN_FRONTEND=noninteractive \
            P2PTUI_NET_ROUTER=off P2PTUI_LAN_DISCOVERY=off P2PTUI_NET_DHT=off "$@" || exit
        ' sh "$@" </dev/null
}

apt_get() {
    quietly inside apt-get -qq -y --no-install-recommends "$@"
}

need_tools debootstrap unshare ip pivot_root
[ "$(id -u)" -eq 0 ] || { echo "skipped: only root can make a root" && exit 77; }
scratch=$(mktemp -d)
[ -n "${P2P_KEEP_ROOTS-}" ] || trap 'rm -rf --one-file-system "$scratch"' EXIT
