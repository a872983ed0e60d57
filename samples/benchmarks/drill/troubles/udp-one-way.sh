CAUSE="UDP from $PARTNER to $VICTIM is blocked"
WITNESS=$PARTNER
SENTENCE="UDP datagrams of this node do not reach $VICTIM"
ALERT=GossipUdpBlocked
NAMED="for( $VICTIM| $PARTNER)+$"

cause() {
  firewall "$VICTIM" "ip saddr ${ADDRESS[$PARTNER]} ip protocol udp drop"
}

remedy() {
  open_firewalls
}
