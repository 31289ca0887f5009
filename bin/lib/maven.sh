# shellcheck shell=sh
# Runs Maven for the scripts beside this directory: with one line for each module, and offline if the network does not answer.
# Expects $root (the checkout) and java_home (from find-java.sh).
# shellcheck disable=SC2154 # both are set by whoever sources this

# run_maven LOG ARGUMENT...   output goes to LOG; on failure its end is shown and 1 returned
run_maven() {
  rm_log=$1
  shift
  if ! command -v mvn >/dev/null; then
    echo "Maven (mvn, 3.10 or newer) is not in PATH; see https://maven.apache.org/install.html" >&2
    return 1
  fi
  mkdir -p "$(dirname -- "$rm_log")"
  : >"$rm_log"
  if rm_try "$@"; then
    return 0
  fi
  # What was downloaded once is enough: a machine without network can still build.
  if grep -qE 'Could not transfer|Unknown host|Connection (refused|timed out)|Network is unreachable' "$rm_log"; then
    echo "No answer from Maven's repository; trying with what was downloaded before" >&2
    if rm_try -o "$@"; then
      return 0
    fi
  fi
  grep -E '^\[ERROR\]' "$rm_log" | head -n 20 >&2
  echo "Maven failed; its output is in $rm_log" >&2
  return 1
}

# is_newest FILE SOURCE...   whether FILE is there, and nothing in the SOURCEs is newer
is_newest() {
  in_file=$1
  shift
  [ -f "$in_file" ] && [ -z "$(find "$@" -newer "$in_file" -print 2>/dev/null | head -n 1)" ]
}

rm_try() (
  export JAVA_HOME="$java_home"
  cd -- "$root" || exit
  # A pipeline has only the status of its last command, so Maven's status is passed on descriptor 3.
  rm_status=$({ { mvn -B -ntp "$@" 2>&1 3>&- && echo ok >&3; } | tee -a "$rm_log" |
    sed -un 's/^.*INFO.* Building \([^ ]*\) .*\(\[[0-9]*\/[0-9]*\]\).*/  \2 \1/p' >&2; } 3>&1)
  [ "$rm_status" = ok ]
)
