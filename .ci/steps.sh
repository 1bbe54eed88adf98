# Runs the steps of .ci/run and .ci/full. In target/ci/run or target/ci/full, a step leaves its output
# in NAME.log, the CPU time of its tests in NAME.tests, and its result in NAME.result.
# shellcheck shell=bash

logs=$PWD/target/ci/$(basename "$0")
# Names the commit on which this script has passed last. dev/release/stage reads it.
passed=$PWD/target/passed/$(basename "$0")

# Prints the commit. If files differ from the commit, a digest of the differences follows.
state_of_tree() {
  local changes
  changes=$(git diff --binary HEAD && git ls-files --others --exclude-standard -z | xargs -0 -r cksum)
  echo "$(git rev-parse HEAD)${changes:++$(git hash-object --stdin <<< "$changes")}"
}

begin() {
  mkdir -p "$logs" "$(dirname "$passed")"
  exec 9> target/ci.lock
  if command -v flock > /dev/null && ! flock -n 9; then
    echo ".ci/run or .ci/full is running in this clone: wait for its end." >&2
    exit 1
  fi
  rm -f "$passed"
  state_at_start=$(state_of_tree)
  # An interrupted run ends its lanes too.
  trap 'trap - INT TERM; kill 0' INT TERM
}

forget_logs_of_nodes() {
  find . \( -path '*/target/test.log' -o -path '*/surefire-reports/*-output.txt' \) -delete
}

# step NAME COMMAND...: notes the command's result and times. A failure ends neither lane nor run.
step() {
  local name=$1 result=passed TIMEFORMAT='%R %U %S' LC_NUMERIC=C
  shift
  rm -f "$logs/$name".*
  echo "$name begins"
  # Left of "||", a function would go on after a command that fails. In the background it does not.
  (
    export TROUPE_TEST_TIMES=$logs/$name.tests
    set +e
    time { (set -e; "$@") > "$logs/$name.log" 2>&1 < /dev/null 9>&-; }
  ) 2> "$logs/$name.time" &
  wait $! || result=FAILED
  awk -v name="$name" -v result="$result" \
    'END { printf "%-17s %s %5d s, %5d s of CPU\n", name, result, $1, $2 + $3 }' "$logs/$name.time" |
    tee "$logs/$name.result"
}

has_passed() {
  grep -qs "^$1 *passed " "$logs/$1.result"
}

# Prints the output of each step, that of failed steps last.
print_logs() {
  local name failed=()
  for name in "$@"; do
    if has_passed "$name"; then print_log "$name"; else failed+=("$name"); fi
  done
  for name in ${failed[@]+"${failed[@]}"}; do
    print_log "$name"
  done
}

print_log() {
  if [ -f "$logs/$1.log" ]; then
    printf '\n===== %s =====\n' "$1"
    cat "$logs/$1.log"
  fi
}

# Prints the failed tests, the times of these steps and the dearest classes. Fails unless each step has passed.
report() {
  local name status=0 times=()
  for name in "$@"; do
    if [ -f "$logs/$name.tests" ]; then times+=("$logs/$name.tests"); fi
    if ! has_passed "$name" && [ -f "$logs/$name.log" ]; then
      printf '\n===== what has failed in %s =====\n' "${logs#"$PWD"/}/$name.log"
      grep -aE -A 4 -e '-- Time elapsed: .* <<< (FAILURE|ERROR)!' "$logs/$name.log" | cut -c 1-400 ||
        tail -n 20 "$logs/$name.log"
    fi
  done
  if [ ${#times[@]} -gt 0 ]; then
    printf '\n===== the test classes that took the most CPU =====\n'
    .ci/costs 10 "${times[@]}"
  fi
  printf '\n===== the steps =====\n'
  for name in "$@"; do
    # A lane that dies notes nothing.
    cat "$logs/$name.result" 2> /dev/null || printf '%-17s FAILED to run to its end\n' "$name"
  done | awk '{ print } $NF == "CPU" { cpu += $5 } END { printf "These steps took %d s of CPU.\n", cpu }'
  printf 'This run took %d:%02d.\n' $((SECONDS / 60)) $((SECONDS % 60))
  for name in "$@"; do
    has_passed "$name" || status=1
  done
  return $status
}

note_pass_for_a_release() {
  if [ "$state_at_start" = "$(git rev-parse HEAD)" ] && [ "$state_at_start" = "$(state_of_tree)" ]; then
    echo "$state_at_start" > "$passed"
  else
    echo "This run does not count for a release: the files were not those of one commit from start to end."
  fi
}

# tests MODULES OPTION...: runs compiled tests against the installed jars. It builds nothing, so
# several of these may run side by side.
tests() {
  local modules=$1
  shift
  mvn -B -ntp -T 1 --fail-at-end -DfailIfNoTests -pl "$modules" "$@" surefire:test
}

# Lets a lane use only the CPU that the other lanes leave.
in_spare_time() {
  renice -n 19 -p "$BASHPID" > /dev/null
}
