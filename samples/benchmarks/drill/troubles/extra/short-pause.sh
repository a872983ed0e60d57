CAUSE="the process of $VICTIM was paused for 5 s"
SENTENCE="This process was paused for [4-7] s"
ALERT=GossipProcessPauses

cause() {
  pause "$VICTIM" 5
}

remedy() {
  : # "It runs again, and needs no restart"
}
