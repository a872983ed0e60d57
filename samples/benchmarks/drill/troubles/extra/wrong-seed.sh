CAUSE="no member runs at the seed of $VICTIM"
SENTENCE="NOT_JOINED .*connection refused"
ALERT=GossipNotJoined

prepare() {
  configure "$VICTIM" "gossip.seeds=${ADDRESS[books-6]}"
}

remedy() {
  restart "$VICTIM" "gossip.seeds=${ADDRESS[shop-1]}"
}
