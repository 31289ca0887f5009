# shellcheck shell=bash
# Prepares the machine for a stage.

step() {
  printf '\n== %s (%(%H:%M:%S)T)\n' "$*" -1
}

refuse() {
  echo ".ci/stage: $*" >&2
  exit 2
}

require_root() {
  ((EUID == 0)) || refuse "This stage needs root. Run it with sudo, on a machine that is meant for tests."
}

# retry COMMAND...   Makes three attempts, because downloads sometimes fail.
retry() {
  local attempt
  for attempt in 1 2 3; do
    "$@" && return
    echo "attempt $attempt failed: $*" >&2
    sleep $((attempt * 5))
  done
  return 1
}

use_jdk() {
  local java_home=
  # shellcheck source=/dev/null
  . bin/lib/find-java.sh
  find_java 25 jdk.compiler
  export JAVA_HOME=$java_home
}

# Most systems have these, so .ci/newcomer does not hide them.
common_packages=(bzip2 curl gpg gpg-agent xz-utils zstd)

install_packages() {
  ((EUID == 0)) && command -v apt-get >/dev/null || return 0
  local -a missing=()
  local package
  while read -r package; do
    # shellcheck disable=SC2016 # dpkg-query expands it
    [[ -z $package || $(dpkg-query -W -f '${Status}' "$package" 2>/dev/null) == *'ok installed'* ]] || missing+=("$package")
  done < <(sed 's/#.*//' .ci/packages lab/vm/host-packages && printf '%s\n' "${common_packages[@]}")
  ((${#missing[@]} > 0)) || return 0
  echo "Installing ${missing[*]}"
  retry apt-get -qq update
  DEBIAN_FRONTEND=noninteractive retry apt-get -qq -y --no-install-recommends install "${missing[@]}" >/dev/null
}
