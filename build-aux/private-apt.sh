# SPDX-License-Identifier: MIT
# shellcheck shell=sh disable=SC2034 # its variables are for the scripts that read it
# Downloads from a Debian mirror that need no root and leave this computer's apt as it
# is. apt checks the index against Debian's installed keys, and each file against the index.

debian_mirror=${DEBIAN_MIRROR:-http://deb.debian.org/debian}
# Debian 13. Its static libraft and ngtcp2 also link on Debian 12 and Ubuntu 24.04.
library_suite=trixie
# For the first request to a mirror. apt's defaults would wait minutes for a silent one.
mirror_timeout=10
impatient="-o Acquire::Retries=0 -o Acquire::http::Timeout=$mirror_timeout"

debian_keyring() {
    for file in /usr/share/keyrings/debian-archive-keyring.gpg \
        /usr/share/keyrings/debian-archive-keyring.pgp; do
        [ ! -s $file ] || { echo $file && return; }
    done
    echo "Debian's keys are missing: install the package debian-archive-keyring." >&2
    return 1
}

# private_apt_setup DIRECTORY ARCH: in an absolute path. The sources come from standard
# input, as lines of sources.list(5) without options.
private_apt_setup() {
    apt_home=$1
    keyring=$(debian_keyring) || return
    rm -rf "$apt_home"
    mkdir -p "$apt_home/lists/partial" "$apt_home/archives/partial" "$apt_home/none"
    sed "s|^[^ ]*|& [signed-by=$keyring]|" >"$apt_home/sources.list"
    : >"$apt_home/status"
    # None of this computer's hooks and pins applies, but its way to the network does.
    {
        apt-config dump Acquire | grep -v '^Acquire::IndexTargets'
        cat <<END
Acquire::AllowInsecureRepositories "false";
Acquire::AllowWeakRepositories "false";
Acquire::Languages "none";
Dir::Etc::Main "$apt_home/none/apt.conf";
Dir::Etc::Parts "$apt_home/none";
Dir::Etc::SourceParts "$apt_home/none";
Dir::Etc::Preferences "$apt_home/none/preferences";
Dir::Etc::PreferencesParts "$apt_home/none";
Dir::State "$apt_home";
Dir::State::status "$apt_home/status";
Dir::Cache "$apt_home";
APT::Architecture "$2";
APT::Architectures { "$2"; };
END
    } >"$apt_home/apt.conf"
}

# private_apt ARGUMENT...: apt-get, with the sources of the last private_apt_setup.
private_apt() (
    export APT_CONFIG="$apt_home/apt.conf"
    apt-get -q -o Dir::Etc::SourceList="$apt_home/sources.list" "$@"
)

# private_apt_update: fetch the index. After a failure, the last line says why.
private_apt_update() {
    # shellcheck disable=SC2086 # a list of words
    private_apt $impatient update --error-on=any >"$apt_home/update.log" 2>&1 && return
    cat "$apt_home/update.log"
    mirror=$(awk '{ print $3; exit }' "$apt_home/sources.list")
    if grep -qiE 'signature|not signed|signed file|hash sum|unexpected size' \
        "$apt_home/update.log"; then
        echo "The index of $mirror does not verify with Debian's keys, so nothing of it was used."
    else
        echo "No index could be downloaded from $mirror (DEBIAN_MIRROR chooses another mirror)."
    fi
    return 1
} >&2
