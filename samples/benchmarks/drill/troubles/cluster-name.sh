CAUSE="$VICTIM has another cluster name"
SENTENCE="NOT_JOINED .*another cluster"
ALERT=GossipNotJoined

prepare() {
  configure "$VICTIM" gossip.cluster-name=staging
}

remedy() {
  restart "$VICTIM" gossip.cluster-name=drill
}
