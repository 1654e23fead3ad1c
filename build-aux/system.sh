# SPDX-License-Identifier: MIT
# shellcheck shell=sh
# Which distribution this is, and what it calls the packages of the build.

# is_system ID...: whether os-release(5) names one of them, as ID or in ID_LIKE.
# Tests name another file in P2P_OS_RELEASE.
is_system() {
    for id; do
        sed -nE 's/^ID(_LIKE)?=//p' "${P2P_OS_RELEASE:-/etc/os-release}" 2>/dev/null |
            tr -s "\"' " '\n' | grep -qx "$id" && return 0
    done
    return 1
}

has_release_line() {
    tr -d "\"'" 2>/dev/null <"${P2P_OS_RELEASE:-/etc/os-release}" | grep -qxE "$1"
}

# RHEL 9 or older, or a rebuild. Oracle Linux names no ID of Red Hat's.
is_old_rhel() {
    has_release_line 'PLATFORM_ID=platform:el[89]' ||
        { is_system rhel && has_release_line 'VERSION_ID=[7-9](\..*)?'; }
}

# Ubuntu 22.04 or older, or a derivative. Its keyring cannot verify Debian 13's libraries.
is_old_ubuntu() {
    has_release_line 'UBUNTU_CODENAME=(focal|jammy)' ||
        { is_system ubuntu && has_release_line 'VERSION_ID=2[02]\.04'; }
}

advise_portable() {
    echo "Use the portable archive, which needs no libraries. './quickstart package' makes it"
    echo "on Debian 12, Ubuntu 24.04 or later; see docs/install.md."
}

# package_manager: apt, dnf, pacman, or nothing. A system may have another one's
# manager as an ordinary program, so os-release decides.
package_manager() {
    if is_system debian ubuntu; then
        echo apt
    elif is_system fedora rhel; then
        echo dnf
    elif is_system arch; then
        echo pacman
    elif ! is_system suse alpine && command -v dpkg-query >/dev/null; then
        echo apt # a derivative that does not name its origin
    fi
}

# install_command MANAGER: as a person would type it.
install_command() {
    case $1 in
    apt) echo apt-get install ;;
    dnf) echo dnf install ;;
    pacman) echo pacman -S --needed ;;
    esac
}

# package_names MANAGER PACKAGE...: that system's names for these Debian packages.
# Packages without a row serve only tests that are skipped without them.
package_names() {
    case $1 in dnf) column=2 ;; pacman) column=3 ;; *) column=1 ;; esac
    shift
    for package; do
        if [ $column = 1 ]; then
            echo "$package"
        else
            package_table | grep "^$package " | tr -s ' ' | cut -d ' ' -f $column
        fi
    done | tr , '\n' | LC_ALL=C sort -u
}

# Debian, Fedora, Arch Linux.
package_table() {
    cat <<'END'
build-essential       gcc,make,gawk,diffutils,findutils  base-devel,diffutils
autoconf              autoconf              autoconf
automake              automake              automake
autoconf-archive      autoconf-archive      autoconf-archive
autopoint             gettext-devel         gettext
gettext               gettext               gettext
pkg-config            pkgconf-pkg-config    pkgconf
xz-utils              xz                    xz
libncurses-dev        ncurses-devel         ncurses
libssl-dev            openssl-devel         openssl
libuv1-dev            libuv-devel           libuv
libjansson-dev        jansson-devel         jansson
libsqlite3-dev        sqlite-devel          sqlite
libargon2-dev         libargon2-devel       argon2
libqrencode-dev       qrencode-devel        qrencode
libminiupnpc-dev      miniupnpc-devel       miniupnpc
libutf8proc-dev       utf8proc-devel        libutf8proc
libzstd-dev           libzstd-devel         zstd
libjpeg-dev           libjpeg-turbo-devel   libjpeg-turbo
libraft-dev           raft-devel            raft
libngtcp2-dev         ngtcp2-devel          libngtcp2
libcmocka-dev         libcmocka-devel       cmocka
libvterm-dev          libvterm-devel        libvterm
tmux                  tmux                  tmux
openssl               openssl               openssl
procps                procps-ng             procps-ng
python3               python3               python
python3-cryptography  python3-cryptography  python-cryptography
curl                  curl                  curl
ncurses-term          ncurses-term          ncurses
tzdata                tzdata                tzdata
netbase               setup                 iana-etc
END
}
