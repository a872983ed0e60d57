CAUSE="$VICTIM has weight 0"
WITNESS=shop-1
SENTENCE="$VICTIM .*not called because its weight is 0"

prepare() {
  configure "$VICTIM" gossip.instance.weight=0
}

remedy() {
  restart "$VICTIM" gossip.instance.weight=1
}
