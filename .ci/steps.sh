# shellcheck shell=bash
# Runs the steps of .ci/run and records them in the directory $reports, for count.mjs. Steps may run at the same time, in
# background jobs. Two variables apply to a step: `minutes` is its deadline, and `niceness` lowers its priority.

# Clock ticks that all cores have spent on work.
busy_ticks() { awk '$1 == "cpu" { print $2 + $3 + $4 + $7 + $8 }' /proc/stat; }

# note NAME KIND START_SECONDS START_TICKS CPU_SECONDS STATUS: adds a step that ends now to steps.tsv.
note() {
  local machine=$((($(busy_ticks) - $4) / $(getconf CLK_TCK)))
  printf '%s\t%s\t%d\t%d\t%d\t%d\t%d\n' "$1" "$2" "$3" $((SECONDS - $3)) "$5" $machine "$6" >>"$reports/steps.tsv"
}

# Replaces the calling subshell with the command, in a new session that ends with the parent shell or at the deadline.
# Linux may share the CPU between sessions first (autogroups), so the session gets the niceness too.
exec_in_session() {
  exec setsid setpriv --pdeathsig TERM timeout --verbose --kill-after 10 "${minutes:-60}m" nice -n "${niceness:-0}" \
    sh -c '[ "$0" = 0 ] || { echo "$0" >/proc/self/autogroup; } 2>/dev/null; exec "$@"' "${niceness:-0}" "$@"
}

# record KIND NAME COMMAND...: runs the command, and returns its status. Its output goes to NAME.log, and is printed at the end
# unless it is that of a successful installation.
record() {
  local kind=$1 name=$2 start=$SECONDS ticks log=$reports/$2.log TIMEFORMAT='%0U %0S' pid status user system
  shift 2
  ticks=$(busy_ticks)
  echo "$name" >>"$reports/started.txt"
  printf '== minute %d: %s started\n' $((SECONDS / 60)) "$name"
  exec_in_session "$@" >"$log" 2>&1 </dev/null &
  pid=$!
  { time wait $pid; } 2>"$log.time"
  status=$?
  # Whatever the step has left in its process group.
  kill -KILL -- -$pid 2>/dev/null
  read -r user system < <(tail -n 1 "$log.time")
  rm "$log.time"
  note "$name" "$kind" $start "$ticks" $((user + system)) $status
  {
    flock 3
    [ "$kind" = installation ] && [ $status = 0 ] || cat "$log"
    printf '== minute %d: %s %s\n' $((SECONDS / 60)) "$name" "$([ $status = 0 ] && echo passed || echo failed)"
  } 3>>"$reports/output.lock"
  return $status
}

installation() { record installation "$@"; }
step() { record step "$@"; }
tests() { TEST_REPORT=$reports/$1.json record tests "$@"; }

# Ends the background jobs, and with them their steps.
stop_jobs() {
  local job
  for job in $(jobs -p); do kill "$job" 2>/dev/null; done
}

first_ticks=$(busy_ticks)

# Waits for all steps, and prints the summary. Returns 0 if nothing has failed. The arguments go to count.mjs.
finish() {
  wait
  note total total 0 "$first_ticks" "$(awk -F '\t' '{ sum += $5 } END { print sum }' "$reports/steps.tsv")" 0
  node "$(dirname "${BASH_SOURCE[0]}")/count.mjs" "$reports" "$@"
}
