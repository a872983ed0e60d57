CAUSE="the listener Catalog.memberChanged of $VICTIM does not return"
SENTENCE="LISTENER_BLOCKED .*Catalog.memberChanged"
ALERT=GossipListenerBlocked

prepare() {
  hook_on "$VICTIM" listener
}

remedy() {
  hook_off "$VICTIM" listener
}
