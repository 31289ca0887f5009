# shellcheck shell=bash
# Runs the parts of a stage in parallel, and keeps their output separate.

job_names=()
job_pids=()
job_logs=

# start_job NAME COMMAND...   The command can be a function of .ci/stage.
start_job() {
  local -a isolated=()
  [[ -n $job_logs ]] || job_logs=$(mktemp -d)
  if ((EUID == 0)); then
    # Each job gets its own mounts. A file system stays in use while any process has a copy of its mount, and ip(8) reports
    # errors for another job's network namespaces.
    mkdir -p /run/netns
    isolated=(unshare --mount --propagation private -- sh -c 'mount -t tmpfs job /run/netns && exec "$@"' job)
  fi
  echo "Started: $1"
  # A shell makes its background commands ignore these signals.
  env --default-signal=INT,QUIT "${isolated[@]}" bash -c 'TIMEFORMAT="took %0R s" && time .ci/stage --job "$@"' job "${@:2}" \
    >"$job_logs/${#job_names[@]}.log" 2>&1 &
  job_pids+=($!)
  job_names+=("$1")
}

# await_jobs [COUNT]   Waits for all jobs except the first COUNT, and prints their output. If one fails, it waits for the
# remaining jobs too, and fails.
await_jobs() {
  local keep=${1:-0} i failed=()
  for ((i = keep; i < ${#job_names[@]}; i++)); do
    wait "${job_pids[i]}" || failed+=("${job_names[i]}")
    step "${job_names[i]}"
    cat -- "$job_logs/$i.log"
  done
  job_names=("${job_names[@]:0:keep}")
  job_pids=("${job_pids[@]:0:keep}")
  if ((${#failed[@]} > 0)); then
    await_jobs 0 || true
    printf 'Failed: %s\n' "${failed[@]}" >&2
    return 1
  fi
}
