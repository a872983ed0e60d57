CAUSE="both seeds were stopped, and shop-2 with them"
SENTENCE="books-1 left"
ALERT=GossipNoSeedReachable
NAMED=books
ALERT_SECONDS=450

cause() {
  local host
  for host in "${SEEDS[@]}" shop-2; do stop "$host"; done
}

remedy() {
  launch "${SEEDS[@]}" shop-2
}
