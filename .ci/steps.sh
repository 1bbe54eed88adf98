# Runs the steps of .ci/run and .ci/full. Each step has its output in target/ci/NAME.log.
# shellcheck shell=bash

script=.ci/$(basename "$0")
logs=$PWD/target/ci
# Names the commit on which this script has passed last. dev/release/stage reads it.
passed=$PWD/target/passed/$(basename "$0")

# Prints the commit, and each file that differs from it.
state_of_tree() {
  git rev-parse HEAD && git status --porcelain --untracked-files=normal
}

# Forgets the logs of earlier runs.
begin() {
  mkdir -p "$(dirname "$passed")"
  exec 9> target/ci.lock
  if command -v flock > /dev/null && ! flock -n 9; then
    echo ".ci/run or .ci/full is running in this clone: wait for its end." >&2
    exit 1
  fi
  rm -rf "$logs" "$passed"
  mkdir "$logs"
  touch "$logs/summary"
  state_at_start=$(state_of_tree)
  find . \( -path '*/target/test.log' -o -path '*/surefire-reports/*-output.txt' \) -delete
  # An interrupted run ends its lanes too.
  trap 'trap - INT TERM; kill 0' INT TERM
}

# step NAME COMMAND...: notes the command's result and times. A failure ends neither lane nor run.
step() {
  local name=$1 result=passed TIMEFORMAT='%R %U %S' LC_NUMERIC=C
  shift
  echo "$name begins: $*"
  (time "$@" > "$logs/$name.log" 2>&1 < /dev/null 9>&-) 2> "$logs/$name.time" || result=FAILED
  awk -v name="$name" -v result="$result" \
    'END { printf "%-16s %s %5d s, %5d s of CPU\n", name, result, $1, $2 + $3 }' "$logs/$name.time" |
    tee -a "$logs/summary"
}

has_failed() {
  grep -q ' FAILED ' "$logs/summary"
}

# A lane that dies notes nothing. So each step that the script names fails unless it has a result.
note_missing_steps() {
  local name
  for name in $(sed -nE 's/^([^#]*[ (])?step ([^ ]+) .*/\2/p' "$script"); do
    grep -q "^$name " "$logs/summary" || printf '%-16s FAILED to run to its end\n' "$name" >> "$logs/summary"
  done
}

# Prints the output of each step, that of failed steps last, the failed tests and the times. Exits with the result.
finish() {
  local name
  for name in $(awk '$2 == "passed" { print $1 }' "$logs/summary") $(awk '$2 == "FAILED" { print $1 }' "$logs/summary"); do
    printf '\n===== %s =====\n' "$name"
    cat "$logs/$name.log"
  done
  note_missing_steps
  if has_failed; then
    printf '\n===== the failed tests =====\n'
    grep -ahE -A 4 -e '-- Time elapsed: .* <<< (FAILURE|ERROR)!' "$logs"/*.log | cut -c 1-400 || true
  fi
  printf '\n===== the steps =====\n'
  cat "$logs/summary"
  printf 'All took %d:%02d.\n' $((SECONDS / 60)) $((SECONDS % 60))
  if has_failed; then exit 1; fi
  if [ "$state_at_start" = "$(git rev-parse HEAD)" ] && [ "$state_at_start" = "$(state_of_tree)" ]; then
    echo "$state_at_start" > "$passed"
  else
    echo "This run does not count for a release: the files were not those of one commit from start to end."
  fi
  exit 0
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
