CAUSE="$VICTIM accepts calls and does not answer them"
WITNESS=shop-1
SENTENCE="$VICTIM .*not called because a call to it failed: no answer"
ALERT=GossipCallsFail

cause() {
  hook_on "$VICTIM" calls
}

remedy() {
  hook_off "$VICTIM" calls
}
