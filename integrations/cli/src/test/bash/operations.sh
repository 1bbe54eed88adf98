#!/usr/bin/env bash
# Carries out the procedures of operations.md and recovery.md in docs/operate on a copy of examples/bank outside the checkout,
# with the shipped jar alone, and fails at the first surprise. It needs Linux, for its loopback
# addresses, and Troupe in the local Maven repository:
#
#   mvn -B -ntp -DskipTests install && integrations/cli/src/test/bash/operations.sh
#
# MAVEN_OPTS=-Dmaven.repo.local=DIR names another repository. NODE_OPTS are further options of the
# nodes' JVMs, such as fewer shards and longer timeouts for a busy machine.
set -euo pipefail

checkout=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../../../.." && pwd)
work=$(mktemp -d)
# Each node has an address of its own, and so the usual ports.
net=127.$((RANDOM % 200 + 20)).$((RANDOM % 250))
jvm=(java -XX:+UseSerialGC -XX:TieredStopAtLevel=1)
read -ra node_options <<< "${NODE_OPTS:-}"
declare -A pids

finish() {
  local code=$?
  kill -9 "${pids[@]}" 2> /dev/null || true
  wait 2> /dev/null
  if [ $code = 0 ]; then rm -rf "$work"; else echo "FAILED; logs and data are in $work"; fi
}
trap finish EXIT

step() { printf '\n== %s (%d s)\n' "$*" $SECONDS; }

# troupe ARGUMENT..: shows the command, and keeps what it prints in last.txt.
troupe() {
  echo "\$ troupe $*"
  timeout 300 "${jvm[@]}" -jar troupe.jar "$@" 2>&1 | tee last.txt
}

printed() { grep -qE "$1" last.txt; }

# exits CODE ARGUMENT..
exits() {
  local code=0
  troupe "${@:2}" || code=$?
  [ $code = "$1" ]
}

# await COMMAND..: repeats it for up to three minutes.
await() {
  local end=$((SECONDS + 180))
  until "$@" > /dev/null 2>&1; do
    for pid in "${pids[@]}"; do
      kill -0 "$pid" 2> /dev/null || { echo "a node has ended by itself"; return 1; }
    done
    [ $SECONDS -lt $end ] || { echo "waited in vain for: $*"; cat last.txt; return 1; }
    sleep 3
  done
}

status_shows() { troupe status && printed "$1"; }

# start NUMBER [OPTION..] [bank.Node's arguments after --]
start() {
  local n=$1 options=("${node_options[@]}")
  shift
  while [ $# -gt 0 ] && [ "$1" != -- ]; do options+=("$1") && shift; done
  "${jvm[@]}" -Xmx192m -cp "bank/target/classes:$(cat bank/target/classpath)" \
    -Dconfig.file=node.conf -Dtroupe.node-id="node-$n" -Dtroupe.data-dir="$work/node-$n" \
    -Dhost="$net.$n" "${options[@]}" bank.Node "${@:2}" >> "node-$n.log" 2>&1 &
  pids[$n]=$!
}

# stop SIGNAL NUMBER
stop() {
  kill "-$1" "${pids[$2]}"
  wait "${pids[$2]}" 2> /dev/null || true
  unset "pids[$2]"
}

anna_is_whole() {
  troupe entity BankAccount anna
  printed '1 .*cents=10000'
  printed '2 .*cents=-3000'
}

step "Build a copy of the bank in $work"
cd "$work"
mkdir bank backups
cp -r "$checkout"/examples/bank/{pom.xml,src} bank
cp "$checkout/integrations/cli/target/troupe.jar" .
touch last.txt
mvn -B -ntp -q -f bank compile org.apache.maven.plugins:maven-dependency-plugin:3.8.1:build-classpath \
  -DincludeScope=runtime -Dmdep.outputFile=target/classpath
head -c 24 /dev/urandom | base64 > token
cat > node.conf << END
include classpath("application.conf")
pekko.remote.artery.canonical { hostname = \${host}, port = 25520 }
pekko.management.http.hostname = \${host}
pekko.cluster.seed-nodes = ["pekko://bank@$net.1:25520", "pekko://bank@$net.2:25520", "pekko://bank@$net.3:25520"]
troupe.sharding.founding-nodes = [node-1, node-2, node-3]
troupe.private-network = on
troupe.management { token-file = "$work/token", locations = ["$work/backups"] }
END
unset "${!TROUPE_@}"
export TROUPE_AT=$net.1,$net.2,$net.3 TROUPE_TOKEN_FILE=$work/token

step "Start a new cluster"
start 1 -- anna=10000 anna=-3000 ben=500
start 2
start 3
await grep -q 'balance of ben' node-1.log
await status_shows 'no problems'
troupe status
TROUPE_TOKEN_FILE='' exits 1 nodes drain node-3

step "Find an account's events"
anna_is_whole
exits 1 entity BankAccount nobody

step "Replace a lost disk"
stop KILL 3
rm -r node-3
start 3 -Dtroupe.sharding.bootstrap=command
await status_shows 'troupe nodes replace node-3'
troupe status
exits 1 nodes can-stop node-2
troupe nodes replace node-3
await status_shows 'no problems'

step "Restart a node"
troupe nodes can-stop node-2 --wait
stop TERM 2
start 2

step "Grow to five nodes"
start 4
start 5
await status_shows 'node-4'
await status_shows 'node-5'
troupe nodes admit node-5
troupe status

step "Drain two"
for n in 1 2; do
  troupe nodes drain "node-$n"
  troupe nodes can-stop "node-$n" --wait
  stop TERM "$n"
  TROUPE_AT=$net.3,$net.4,$net.5
done
await status_shows 'no problems'
troupe status
anna_is_whole

step "Recover from a lost majority"
stop KILL 4
stop KILL 5
rm -r node-4 node-5
await status_shows 'troupe recover'
troupe status
exits 2 recover
troupe recover --yes
start 4 -Dtroupe.sharding.bootstrap=command
start 5 -Dtroupe.sharding.bootstrap=command
await status_shows 'no problems'
troupe status
anna_is_whole

step "Back up, export and erase"
troupe backup create "$work/backups/bank"
troupe backup list backups/bank
troupe backup verify backups/bank
troupe export "$work/backups/anna.jsonl" --type BankAccount --entity anna
exits 2 erase BankAccount ben
troupe erase BankAccount ben --yes
exits 1 entity BankAccount ben
troupe jobs

step "All procedures have worked"
