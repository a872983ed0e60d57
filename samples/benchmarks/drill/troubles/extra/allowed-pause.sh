CAUSE="the process of $VICTIM was paused for 20 s, which all members allow"
SENTENCE="This process was paused for (19|2.) s"
ALERT=GossipProcessPauses

prepare() {
  configure_all gossip.swim.unresponsive-floor=40s # the advice against GossipFalseDeaths
}

cause() {
  pause "$VICTIM" 20
}

remedy() {
  : # "It runs again, and needs no restart"
}
