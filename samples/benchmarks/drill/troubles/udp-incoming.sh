CAUSE="all UDP to $VICTIM is blocked"
SENTENCE="No UDP datagram arrives at this node"
ALERT=GossipUdpBlocked
NAMED="for $VICTIM$"

cause() {
  firewall "$VICTIM" "ip protocol udp drop"
}

remedy() {
  open_firewalls
}
