# shellcheck shell=sh
# Starts a Java program of ours; sourced by hactl and had. Works in a checkout (builds what is missing
# or older than its sources) and in an unpacked distribution.
#
# Expects $root (the directory above bin), java_home and java_release (from find-java.sh) and, for the
# cache, jvm_flags.
# shellcheck disable=SC2034,SC2154 # set for, and by, whoever sources this

# Sets home: where lib/*.jar lies.
prepare_home() {
  if [ ! -f "$root/pom.xml" ]; then
    home=$root
    return 0
  fi
  home=$root/packaging/target/ha
  if is_built; then
    return 0
  fi
  mkdir -p "$root/target"
  (
    # One builds, the others wait for it.
    if command -v flock >/dev/null; then
      flock 9
    fi
    is_built || build
  ) 9>"$root/target/build.lock"
}

# Whether no source is newer than the fingerprint, which the build writes after all jars.
is_built() {
  [ -f "$home/lib/fingerprint" ] || return 1
  ib_newer=$(find "$root/pom.xml" "$root/bin" "$root/config-examples" "$root"/packaging/[!t]* \
    "$root"/ha-*/pom.xml "$root"/ha-*/src/main -newer "$home/lib/fingerprint" -print 2>/dev/null)
  [ -z "$ib_newer" ]
}

# Builds only the programs: no tests, static analysis, man pages or packages.
build() {
  . "$root/bin/lib/maven.sh"
  find_java 25 jdk.compiler || return 1
  export JAVA_HOME="$java_home" # The compiler then runs inside Maven.
  echo "Building ha with Maven. The first build also downloads libraries. Log: $root/target/build.log" >&2
  rm -f "$home/lib/fingerprint"
  run_maven "$root/target/build.log" -Plauncher -Dmaven.test.skip=true -pl packaging -am package
}

# Sets class_path, in the same order each time: a start-up cache is bound to it.
set_class_path() {
  class_path=
  for cp_jar in "$home"/lib/*.jar; do
    class_path=$class_path${class_path:+:}$cp_jar
  done
  if [ ! -f "${class_path%%:*}" ]; then
    echo "No jars in $home/lib: the installation is incomplete; install it again" >&2
    return 1
  fi
}

# set_cache NAME MAIN ARGUMENT...   Sets cache_flag to what makes the JVM start from its start-up cache.
# The cache holds the classes that MAIN loads when run with ARGUMENT...; if there is none for just these
# jars, this JVM and this processor, one is made in the background for the next time, and this start does without.
# Halves the time of a short command (470 to 240 ms on the machine where it was written).
set_cache() {
  cache_flag=
  sc_name=$1
  sc_main=$2
  shift 2
  [ "${HA_CACHE:-on}" != off ] || return 0
  if [ -w /var/cache ]; then
    sc_directory=/var/cache/ha
  elif [ -n "${XDG_CACHE_HOME:-${HOME:-}}" ]; then
    sc_directory=${XDG_CACHE_HOME:-$HOME/.cache}/ha
  else
    return 0
  fi
  [ -d "$sc_directory" ] || (umask 077 && mkdir -p "$sc_directory") 2>/dev/null || return 0
  # Code is loaded from there: nobody else may have put it there.
  [ -O "$sc_directory" ] && [ -w "$sc_directory" ] || return 0
  # The JVM itself compares only the jars' sizes and times, and those of two builds can be the same.
  sc_fingerprint=
  [ ! -r "$home/lib/fingerprint" ] || read -r sc_fingerprint <"$home/lib/fingerprint" || :
  [ -n "$sc_fingerprint" ] || return 0
  read_processor
  # Written out, and not as a checksum: a process takes 3 ms.
  sc_for="$sc_fingerprint $class_path $java_home $java_release $jvm_flags $sc_main $* $processor"
  case $sc_for in
    *\'*) return 0 ;; # cannot be written as made_for below
  esac
  set_place
  sc_cache=$sc_directory/$sc_name$place.aot
  case $sc_cache in
    *[[:space:]]*) return 0 ;; # cache_flag is split into words
  esac
  made_for=
  if [ -f "$sc_cache.for" ]; then
    . "$sc_cache.for"
  fi
  if [ -f "$sc_cache" ] && [ "$made_for" = "$sc_for" ]; then
    # Never more than a hint: a cache that does not fit is passed over in silence.
    cache_flag="-XX:AOTCache=$sc_cache -Xlog:disable -Xlog:all=off"
    return 0
  fi
  # In braces, or dash keeps the output open meanwhile, and whoever reads it to its end waits.
  { make_cache "$@"; } </dev/null >/dev/null 2>&1 &
}

# Sets processor: what it can do. Compiled code is in the cache, and on a processor that lacks
# something it ends the JVM (JDK 25).
read_processor() {
  processor=
  [ -r /proc/cpuinfo ] || return 0
  while read -r processor; do
    case $processor in
      flags* | Features*) return 0 ;;
    esac
  done </proc/cpuinfo
}

# Sets place: home as a part of a file's name. No process is started for it: each costs 2 ms.
set_place() {
  place=
  sp_rest=$home
  while [ "$sp_rest" != "${sp_rest#*/}" ]; do
    place=$place${sp_rest%%/*}-
    sp_rest=${sp_rest#*/}
  done
  place=$place$sp_rest
}

make_cache() {
  # Whoever makes this directory makes the cache. It stays behind when that fails, so that a JVM which
  # cannot do it is asked only every ten minutes.
  if ! mkdir "$sc_cache.making"; then
    [ -n "$(find "$sc_cache.making" -prune -mmin +10)" ] || return 0
    rm -rf "$sc_cache.making"
    mkdir "$sc_cache.making" || return 0
  fi
  # Not a service of systemd's, even if whoever asks is one.
  # shellcheck disable=SC2086 # flags are meant to split
  # Without the notes on what was compiled: by them the JVM would compile much that a short life has no use for.
  env -u NOTIFY_SOCKET -u WATCHDOG_USEC nice timeout 300 "$java_home/bin/java" $jvm_flags \
    -XX:+IgnoreUnrecognizedVMOptions -XX:+UnlockDiagnosticVMOptions -XX:-AOTRecordTraining -XX:AOTCacheOutput="$sc_cache.making/cache" \
    -cp "$class_path" "$sc_main" "$@" || : # whatever the command thinks of it, the cache counts
  if [ -s "$sc_cache.making/cache" ]; then
    echo "made_for='$sc_for'" >"$sc_cache.making/for"
    sync "$sc_cache.making/for" || : # it is read as code, so half of it after a loss of power would be an error
    mv "$sc_cache.making/cache" "$sc_cache"
    mv "$sc_cache.making/for" "$sc_cache.for"
    rm -rf "$sc_cache.making"
  fi
}
