CAUSE="$VICTIM stays STARTING, because a runner does not return"
SENTENCE="NOT_READY .*STARTING"
ALERT=GossipNotReady

prepare() {
  hook_on "$VICTIM" runner
}

remedy() {
  hook_off "$VICTIM" runner
}
