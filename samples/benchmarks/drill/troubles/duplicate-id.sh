CAUSE="the process on books-5 has the node id of $VICTIM"
SENTENCE="same node id $VICTIM, at ${ADDRESS[books-5]}.*is the silent one"
ALERT=GossipNameConflict
NAMED="$VICTIM is silent"

cause() {
  restart books-5 "gossip.node-id=$VICTIM"
}

remedy() {
  restart books-5 gossip.node-id=books-5
}
