CAUSE="$VICTIM announces an address that is not its own"
SENTENCE="NOT_JOINED .*10.77.$DRILL.99"
ALERT=GossipNotJoined

prepare() {
  configure "$VICTIM" "gossip.advertise.host=10.77.$DRILL.99"
}

remedy() {
  restart "$VICTIM" "gossip.advertise.host=${ADDRESS[$VICTIM]}"
}
