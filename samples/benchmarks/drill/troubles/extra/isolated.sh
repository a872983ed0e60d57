CAUSE="$VICTIM has lost its network"
SENTENCE="This node hears no other member"
ALERT=GossipIsolated

cause() {
  cut_off "$VICTIM"
}

remedy() {
  open_firewalls
}
