CAUSE="the process of $VICTIM stood still for 5 s"
SENTENCE="This process stood still for [4-7] s"
ALERT=GossipProcessPauses

cause() {
  pause "$VICTIM" 5
}

remedy() {
  : # "It runs again, and needs no restart"
}
