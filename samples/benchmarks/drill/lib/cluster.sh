# The cluster as a whole. Each trouble gets a new one, so no log line, flap score or alert of an earlier trouble remains.

SEEDS=(shop-1 books-1)
OTHERS=(shop-2 books-2 books-3 books-4)
CLUSTER=("${SEEDS[@]}" "${OTHERS[@]}")

# There are two slots, a and b, so that the next cluster can start while the player looks at the present one.
use_slot() { SLOT=$1 LIVE=$DIR/cluster-$1; }
other_slot() { tr ab ba <<<"$SLOT"; }
use_slot "$(cat "$DIR/slot" 2>/dev/null || echo a)"

install_cluster() {
  local host
  type java ip nft nsenter curl jq prometheus >/dev/null || fail "README.md lists the programs to install."
  [[ -e $JAR ]] || fail "Build first: ./mvnw -DskipTests -pl samples/benchmarks/drill -am package"
  stop_cluster
  rm -rf "$LIVE"
  for host in "${HOSTS[@]}"; do install_instance "$host"; done
  create_network
  archive_classes
}

# Seeds start first, so that no log begins with a failed attempt to join.
start_cluster() {
  launch "${SEEDS[@]}"
  start_prometheus
  launch "${OTHERS[@]}"
  sleep 3 # for the joins and the first calls
  await 120 has_result 'up{instance="shop-1"}' # a new cluster lists its targets after a minute
}

configure_all() { # NAME=VALUE...
  local host
  for host in "${HOSTS[@]}"; do configure "$host" "$@"; done
}

down() {
  await_staging
  rm -f "$GAME/remaining"
  stop_cluster
  (use_slot "$(other_slot)" && stop_cluster)
}

stop_cluster() {
  local host
  end_repetition
  for host in hub "${HOSTS[@]}"; do
    if exists "$host"; then signal "$host" KILL; fi
  done
  for host in hub "${HOSTS[@]}"; do
    exists "$host" || continue
    stop "$host" KILL
    ip netns delete "$(namespace "$host")"
  done
}
