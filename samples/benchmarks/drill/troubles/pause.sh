CAUSE="the process of $VICTIM stood still for 20 s"
SENTENCE="This process stood still for (19|2.) s"
ALERT=GossipFalseDeaths

cause() {
  pause "$VICTIM" 20
}

remedy() {
  : # "It runs again, and needs no restart"
}
