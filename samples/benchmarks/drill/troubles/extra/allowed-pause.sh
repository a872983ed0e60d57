CAUSE="the process of $VICTIM stood still for 20 s, which all members allow"
SENTENCE="This process stood still for (19|2.) s"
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
