CAUSE="$VICTIM crashes and restarts again and again"
WITNESS=shop-1
SENTENCE="$VICTIM .*not called because it fails again and again"
ALERT=GossipFlapping
RECOVERY_SECONDS=1200 # gossip.loadbalancer.flap-damping.max-suppress

crash() {
  stop "$VICTIM" KILL
  launch "$VICTIM"
  sleep 3
}

cause() {
  repeat crash
}

remedy() {
  end_repetition
}
