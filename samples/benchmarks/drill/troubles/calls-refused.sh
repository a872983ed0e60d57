CAUSE="the web port of $VICTIM refuses connections"
WITNESS=shop-1
SENTENCE="$VICTIM .*not called because a call to it failed: .*refused"
ALERT=GossipCallsFail

cause() {
  firewall "$VICTIM" "tcp dport 8080 reject with tcp reset"
}

remedy() {
  open_firewalls
}
