CAUSE="the listener Catalog.memberChanged of $VICTIM throws a checked exception"
SENTENCE="A listener threw an exception .*Later events are still published"
ALERT=GossipListenersFail
RECOVERY_SECONDS=1000 # the alert looks back 15 minutes

cause_events() {
  set_status "$PARTNER" OUT_OF_SERVICE
  set_status "$PARTNER" UP
  sleep 10
}

cause() {
  hook_on "$VICTIM" exception
  repeat cause_events
}

remedy() {
  end_repetition
  hook_off "$VICTIM" exception
}
