# shellcheck shell=bash
# common.sh - what the scripts here share: where things are, packages, and the build.

# share: this folder, which is PREFIX/share/endorse once installed.  bin: the programs.
share=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
root=${share%/*}
# shellcheck disable=SC2034 # for the scripts that read this one
if [[ $share == */share/endorse ]]; then
    is_installed=yes bin=${root%/*}/libexec/endorse run_command=endorse-run
else
    is_installed="" bin=${ENDORSE_BUILD:-$root/build}/bin run_command=deploy/run
fi
# shellcheck source=deploy/redis/programs.sh
. "$share/redis/programs.sh"

# Never fails: with a closed terminal or a full disk, the work must go on.
say() { printf '%s\n' "$*" >&2 || true; }
fail() { # fail CODE MESSAGE...
    local code=$1
    shift
    say "endorse: $*"
    exit "$code"
}

print_version() { # print_version NAME
    if [ -n "$is_installed" ]; then
        echo "$1 $(<"$share/release")"
    else # nothing may be built yet
        sed -n "s/^project(endorse VERSION \([^ ]*\).*/$1 \1/p" "$root/CMakeLists.txt"
    fi
}

os_release() { # os_release KEY
    sed -n "s/^$1=//p" "${ENDORSE_OS_RELEASE:-/etc/os-release}" 2>/dev/null | tr -d "\"'" || true
}
this_system() { echo "$(os_release ID)$(os_release VERSION_ID)"; }
is_tested_system() { [[ $(this_system) == debian1[23] ]]; }
is_known_system() { is_tested_system || [ "$(this_system)" = ubuntu24.04 ]; }

warn_of_other_system() {
    [ -z "${has_warned:-}" ] && ! is_known_system || return 0
    has_warned=yes
    local name
    name=$(os_release PRETTY_NAME)
    say "endorse: warning: ${name:-this system} is not supported. Debian 12 and 13 are, and Ubuntu 24.04 should work."
    say "  On other systems, use the container: deploy/container/README.md. Going on anyway."
}

packages_of() { # packages_of GROUP...
    awk -v groups=" $* " -v here="$(this_system)" '!/^#/ && NF >= 2 {
        split($1, group, "!")
        if (index(groups, " " group[1] " ") && $1 != group[1] "!" here) print $2
    }' "$root/deploy/packages" | sort -u
}

# Prints the packages of the given groups that are not installed.  Redis is not installed beside Valkey, because
# it would take Valkey's place and might not read its data.
missing_packages() {
    local wanted=() installed package
    mapfile -t wanted < <(packages_of "$@")
    # dpkg-query fails on a package it has never seen, which is expected here.
    installed=$({ dpkg-query -W -f '${Package} ${db:Status-Status}\n' "${wanted[@]}" 2>/dev/null || true; } |
        awk '$2 == "installed" { printf " %s", $1 } END { print " " }')
    for package in "${wanted[@]}"; do
        [[ $installed != *" $package "* ]] || continue
        case $package in
        redis-tools | redis-server) has_valkey && continue ;;
        esac
        echo "$package"
    done
}

# Another system may have all that is needed under other names, so there the build decides.
install_packages() { # install_packages GROUP...
    warn_of_other_system
    if is_known_system; then
        install_with_apt "$@"
    elif ! command -v apt-get >/dev/null || ! (install_with_apt "$@"); then
        say "  If something is missing, install this system's equivalents of these groups in deploy/packages: $*"
    fi
}

install_with_apt() { # install_with_apt GROUP...
    local missing=() as_root=() log package
    mapfile -t missing < <(missing_packages "$@")
    [ ${#missing[@]} -gt 0 ] || return 0
    command -v apt-get >/dev/null || fail 78 "apt-get was not found, so please install these packages yourself: ${missing[*]}"
    if [ "$(id -u)" != 0 ]; then
        command -v sudo >/dev/null || fail 78 "install these packages as root, then run this again:" \
            "apt-get install --no-install-recommends ${missing[*]}"
        as_root=(sudo)
    fi
    say "Installing ${#missing[@]} packages: ${missing[*]}"
    log=$(mktemp)
    if ! "${as_root[@]}" apt-get update >"$log" 2>&1 ||
        ! "${as_root[@]}" env LC_ALL=C DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \
            "${missing[@]}" 2>&1 | tee -a "$log" | show_installation; then
        tail -n 20 "$log" >&2
        fail 75 "the installation failed; the lines above are the end of $log"
    fi
    rm -f "$log"
    # Endorse and its tests start their own servers.  The stock services of these packages would only occupy ports.
    for package in redis-server nginx caddy haproxy; do
        if [[ " ${missing[*]} " == *" $package "* ]] && [ -d /run/systemd/system ]; then
            "${as_root[@]}" systemctl disable --quiet --now "$package" || true
        fi
    done
}

# A bare Debian's awk is mawk, which would wait for a full buffer before it reads a line.
awk_at_once() { if command -v mawk >/dev/null; then mawk -W interactive "$@"; else awk "$@"; fi; }

# Reduces apt's output to its progress.  apt also sets up what it upgrades, and what it finds half installed.
# shellcheck disable=SC2016 # an awk program
show_installation() {
    awk_at_once '/newly installed/ { total = $1 + $3 } /not fully installed/ { total += $1 }
         /^Need to get/ { print "  " $0 }
         /^Setting up/ && ++done % 25 == 0 { print "  " done " of " total " set up" } { fflush() }' >&2
}

# Prints one line for each tenth of the build, and nothing if there is nothing to build.
# shellcheck disable=SC2016 # an awk program
show_build() {
    awk_at_once '/^ *[0-9]+% / && !/ Re-(checking|running)/ && int($1 / 10) > told {
             told = int($1 / 10); print "  built " told * 10 " %"; fflush()
         }' >&2
}

# Configures when needed and builds; quiet when there is nothing to do.
build() { # build FOLDER PRESET [TARGET...]
    local folder=$1 preset=$2 log options=()
    shift 2
    warn_of_other_system
    # A compiler that we have not tried may warn of new things, which is no reason to stop.
    is_tested_system || options=(-DWF_WERROR=OFF)
    mkdir -p "$folder"
    log=$(mktemp "$folder/build-XXXX.log")
    # A plain `cmake -B` chooses Make, and CMake does not change a folder's generator.
    [ ! -f "$folder/Makefile" ] || [ ! -f "$folder/CMakeCache.txt" ] || rm -r "$folder"/{Makefile,CMakeCache.txt,CMakeFiles}
    # With $fresh set, configures again: a library that was missing last time may be installed now.
    if [ ! -f "$folder/build.ninja" ] || [ -n "${fresh:-}" ]; then
        cmake -S "$root" -B "$folder" -G Ninja -C "$root/deploy/cmake/preset-$preset.cmake" "${options[@]}" \
            >"$log" 2>&1 || {
            tail -n 30 "$log" >&2
            say "endorse: cmake failed; the whole log is $log"
            say "  The build needs GCC 16 and CMake 4.4. If yours are older, deploy/toolchain fetches them."
            return 78
        }
    fi
    NINJA_STATUS='%p ' ninja -C "$folder" "$@" 2>&1 | tee "$log" | show_build || {
        grep -vE '^ *[0-9]+% ' "$log" | tail -n 60 >&2
        say "endorse: the build failed; the whole log is $log"
        return 78
    }
    rm -f "$log"
}
