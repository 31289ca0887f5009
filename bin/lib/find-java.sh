# shellcheck shell=sh
# Finds a Java installation; sourced by the scripts beside this directory. Starts no process unless it
# must, because hactl pays for every millisecond.
#
#   find_java 25             a runtime of at least that feature release
#   find_java 25 jdk.compiler   ... that has this module (a JDK rather than a JRE)
#
# Sets java_home and java_release (its file "release", up to the line with the version) and returns 0, or explains on stderr
# what to install and returns 1.

find_java() {
  fj_least=$1
  fj_module=${2:-}
  fj_seen=
  if [ -n "${JAVA_HOME:-}" ] && fj_suits "$JAVA_HOME"; then
    return 0
  fi
  # What came with the archive or the package ha-runtime: unlike the system's Java it does not change under a running daemon.
  if [ -z "$fj_module" ] && { fj_suits "${root:-}/jre" || fj_suits /usr/lib/ha/jre; }; then
    return 0
  fi
  if fj_in_path; then
    return 0
  fi
  for fj_home in \
    /usr/lib/jvm/* /usr/java/* /usr/local/lib/jvm/* /usr/local/java* /usr/local/jdk* \
    /opt/* /opt/java/* /opt/jdk/* /opt/jvm/* \
    "${HOME:-/nonexistent}"/.sdkman/candidates/java/* "${HOME:-/nonexistent}"/.jdks/* \
    "${HOME:-/nonexistent}"/.local/share/mise/installs/java/* "${HOME:-/nonexistent}"/.asdf/installs/java/* \
    /Library/Java/JavaVirtualMachines/*/Contents/Home; do
    if fj_trusted "$fj_home" && fj_suits "$fj_home"; then
      return 0
    fi
  done
  fj_explain
  return 1
}

# Root runs a Java that was only found by searching if no other user can change it or a directory above it.
fj_trusted() {
  [ -x "$1/bin/java" ] || return 1
  case $1 in
    /usr/lib/jvm/*) return 0 ;; # belongs to the package manager, and the check costs several processes
  esac
  [ "$(id -u)" = 0 ] || return 0
  fj_open=$(
    fj_changeable "$1"
    for fj_above in "$1" "$(readlink -f "$1")"; do
      while fj_above=${fj_above%/*} && [ -n "$fj_above" ] && [ -z "${fj_above##/*}" ]; do
        fj_changeable "$fj_above" -maxdepth 0
      done
    done
  )
  [ -n "$fj_open" ] || return 0
  fj_seen="$fj_seen
  $1 is not run by root, because another user can change ${fj_open%%
*}"
  return 1
}

# Prints the first file that another user owns or can write. In a sticky directory, nobody can replace root's files.
fj_changeable() {
  find -L "$@" ! -type l \( ! -user 0 -o -perm /022 ! -perm -1000 \) -print -quit 2>/dev/null || echo "$1"
}

# The java that is in PATH. Mostly it is a link to one of /usr/lib/jvm, which is seen without starting a process.
fj_in_path() {
  fj_ifs=$IFS
  IFS=:
  for fj_path in $PATH; do
    [ ! -x "$fj_path/java" ] || break
  done
  IFS=$fj_ifs
  fj_path=$fj_path/java
  [ -x "$fj_path" ] || return 1
  for fj_home in /usr/lib/jvm/*; do
    if [ "$fj_path" -ef "$fj_home/bin/java" ]; then
      fj_suits "$fj_home"
      return
    fi
  done
  fj_path=$(readlink -f "$fj_path")
  fj_suits "${fj_path%/bin/java}"
}

# Takes the installation at $1 if it is new enough and has the module; remembers it for the message if not.
fj_suits() {
  [ -x "$1/bin/java" ] || return 1
  case $fj_seen in
    *"  $1 "*) return 1 ;; # looked at before
  esac
  fj_version=
  fj_modules=
  fj_release=
  if [ -r "$1/release" ]; then
    while IFS= read -r fj_line; do
      fj_release="$fj_release $fj_line"
      case $fj_line in
        JAVA_VERSION=*)
          fj_version=${fj_line#JAVA_VERSION=}
          [ -n "$fj_module" ] || break # a shell reads byte by byte, and the modules come next
          ;;
        MODULES=*) fj_modules=${fj_line#MODULES=} ;;
      esac
    done <"$1/release"
    fj_version=${fj_version#\"}
    fj_version=${fj_version%\"}
  fi
  if [ -z "$fj_version" ]; then
    fj_version=$("$1/bin/java" -version 2>&1 | sed -n 's/.* version "\([^"]*\)".*/\1/p')
  fi
  fj_feature=${fj_version#1.}
  fj_feature=${fj_feature%%[!0-9]*}
  if [ -z "$fj_feature" ] || [ "$fj_feature" -lt "$fj_least" ]; then
    fj_seen="$fj_seen
  $1 is Java ${fj_version:-of unknown version}"
    return 1
  fi
  if [ -n "$fj_module" ]; then
    if [ -z "$fj_modules" ]; then
      fj_modules=$("$1/bin/java" --list-modules 2>/dev/null | tr '\n' ' ')
    fi
    case " $(echo "$fj_modules" | tr '"@' '  ') " in
      *" $fj_module "*) ;;
      *)
        fj_seen="$fj_seen
  $1 has no $fj_module: a runtime only, not a JDK"
        return 1
        ;;
    esac
  fi
  # shellcheck disable=SC2034 # read by whoever sources this
  java_home=$1 java_release=$fj_release
}

fj_explain() {
  {
    echo "No Java $fj_least or newer found in JAVA_HOME, PATH, /usr/lib/jvm, /opt or your home directory."
    if [ -n "$fj_seen" ]; then
      echo "Found but not usable:$fj_seen"
    fi
    if [ -n "$fj_module" ]; then
      fj_kind=jdk
    else
      fj_kind=jre
    fi
    echo "Install one, for example:"
    [ -n "$fj_module" ] || echo "  Debian, Red Hat:       the package ha-runtime, which mvn verify makes"
    echo "  newer Debian, Ubuntu:  apt-get install openjdk-$fj_least-$fj_kind-headless"
    echo "  any Linux:             https://adoptium.net/temurin/releases/?version=$fj_least, unpacked below /opt"
    echo "or point JAVA_HOME at it."
  } >&2
}
