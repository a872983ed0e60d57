CAUSE="the process of $VICTIM was paused for 20 s"
SENTENCE="This process was paused for (19|2.) s"
ALERT=GossipFalseDeaths

cause() {
  pause "$VICTIM" 20
}

remedy() {
  : # "It runs again, and needs no restart"
}
