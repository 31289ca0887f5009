# shellcheck shell=bash
# Builds the checkout that the stages share, and runs tests in it. The functions *_checkout change to its directory.

original=$PWD

# Without this option, newer jars would cause a complete compilation.
no_rebuild=-Dmaven.compiler.useIncrementalCompilation=false

# as_user COMMAND...   Runs the command without root. With CI=true, a missing prerequisite fails a test.
as_user() {
  if ((EUID == 0)); then .ci/newcomer --with-packages env CI=true "$@"; else "$@"; fi
}

# as_newcomer COMMAND...   The same, with only the packages that the README names.
as_newcomer() {
  if ((EUID == 0)); then .ci/newcomer env CI=true "$@"; else "$@"; fi
}

warn_about_changes() {
  [[ -z $(git -C "$original" status --porcelain) ]] || echo "Warning: uncommitted changes are not tested." >&2
}

fresh_checkout() {
  cd -- "$original" || exit
  if ((EUID != 0)); then
    rm -rf {,testing/}ha-*/target/{jacoco.exec,surefire-reports}
    return
  fi
  local clone corpus=${HA_SCHEDULER_CORPUS:-$original/../shared/scheduler}
  # The clone would replace this directory.
  [[ ! $original -ef ~newcomer/ha ]] || refuse "This is the clone that the stages use. Run the stage in your own checkout."
  install_packages
  warn_about_changes
  clone=$(.ci/newcomer --clone)
  # The user may be unable to read the original.
  rm -rf -- "$clone/../shared/scheduler"
  if [[ -d $corpus ]]; then
    mkdir -p -- "$clone/../shared"
    cp -rL -- "$corpus" "$clone/../shared/scheduler"
    chown -R newcomer: "$clone/../shared"
  fi
  cd -- "$clone" || exit
}

# With the jars in the local Maven repository, each module can be tested without the modules that it depends on.
finish_build() {
  as_user mvn -B -ntp -q -DskipTests "$no_rebuild" -pl '!packaging,!:ha-checks,!:ha-e2e,!:ha-specs' install
  as_user sh -c 'mkdir -p target && touch target/built'
}

# Fails if no earlier stage has cloned the last commit.
reuse_clone() {
  [[ $(.ci/newcomer --with-packages git rev-parse HEAD 2>/dev/null) == "$(git rev-parse HEAD)" ]] || return
  warn_about_changes
  chown -R newcomer: ~newcomer # Tests that ran as root have left files.
  cd ~newcomer/ha || exit
}

built_checkout() {
  if ((EUID == 0)); then
    reuse_clone || fresh_checkout
    [[ ! -e target/built ]] || return 0
  fi
  step "Build"
  as_user mvn -B -ntp -q -DskipTests verify
  finish_build
}

# Fails if no test has recorded coverage.
tested_checkout() {
  { ((EUID != 0)) || reuse_clone; } && compgen -G 'ha-*/target/jacoco.exec' >/dev/null
}

join_by() {
  local IFS=$1
  echo "${*:2}"
}

# modules_except MODULE...   Prints the other modules that have tests, for Maven's option -pl.
modules_except() {
  local -a modules=()
  local tests
  for tests in {,testing/}ha-*/src/test/java; do
    [[ " $* " == *" ${tests%/src/*} "* ]] || modules+=("${tests%/src/*}")
  done
  join_by , "${modules[@]}"
}

# run_tests user|root TAGS MODULES [OPTION...]
run_tests() {
  # A class can have tests with different tags, so the first tag becomes a part of its report's name.
  local -a maven=(mvn -B -ntp --fail-at-end "$no_rebuild" "-Dgroups=$2" "-Dsurefire.reportNameSuffix=${2%% *}"
    -pl "$3" "${@:4}" test)
  # Most slow tests are limited by the CPU, so recording their coverage would prolong CI.
  [[ $2 == slow* ]] || maven+=(-Pcoverage)
  if [[ $1 == root ]]; then
    local repository=~newcomer/.m2/repository
    CI=true "${maven[@]}" "-Dmaven.repo.local=$repository"
  else
    as_user "${maven[@]}"
  fi
}
