CAUSE="the network is cut between shop-2, $VICTIM, $PARTNER and the rest"
WITNESS=shop-1
SENTENCE="NETWORK_CUT .*members went silent"
ALERT=GossipNetworkCut
NAMED="cluster drill"

cause() {
  cut_off shop-2 "$VICTIM" "$PARTNER"
}

remedy() {
  open_firewalls
}
