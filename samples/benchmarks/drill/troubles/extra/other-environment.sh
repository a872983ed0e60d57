CAUSE="$VICTIM has started again without seeds, as the first node of another environment with the same cluster name"
SENTENCE="KEPT_APART .*gossip.seeds"
ALERT=GossipKeptApart
NAMED="stay apart"
ALERT_SECONDS=450

cause() {
  restart "$VICTIM" gossip.seeds=
}

remedy() {
  restart "$VICTIM" "gossip.seeds=${ADDRESS[shop-1]}"
}
