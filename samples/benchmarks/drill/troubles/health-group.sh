CAUSE="the health indicator database of $VICTIM is DOWN, and with it the health group"
WITNESS=shop-1
SENTENCE="$VICTIM .*not called because its status is DOWN.*health"
ALERT=GossipInstancesDown
NAMED="books"

cause() {
  hook_on "$VICTIM" database
}

remedy() {
  hook_off "$VICTIM" database
}
