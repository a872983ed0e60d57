CAUSE="zone b (shop-2, $VICTIM, $PARTNER) is cut off"
WITNESS=shop-1
SENTENCE="[Zz]one b .*unreachable"
ALERT=GossipZoneUnreachable
NAMED="cluster drill"

prepare() {
  configure_all gossip.instance.zone=a
  configure shop-2 gossip.instance.zone=b
  configure "$VICTIM" gossip.instance.zone=b
  configure "$PARTNER" gossip.instance.zone=b
}

cause() {
  cut_off shop-2 "$VICTIM" "$PARTNER"
}

remedy() {
  open_firewalls
}
