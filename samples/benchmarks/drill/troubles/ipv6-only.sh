CAUSE="$VICTIM has only IPv6, and its seed announces an IPv4 address"
SENTENCE="NOT_JOINED .*gossip.advertise.family"
ALERT=GossipNotJoined

prepare() {
  on shop-1 ip address add fd77::1/64 dev data nodad
  unconfigure shop-1 gossip.bind.host
  configure shop-1 "gossip.advertise.host=${ADDRESS[shop-1]}"
  on "$VICTIM" ip address add fd77::2/64 dev data nodad
  on "$VICTIM" ip address delete "${ADDRESS[$VICTIM]}/24" dev data
  configure "$VICTIM" gossip.bind.host=fd77::2 "gossip.seeds=[fd77::1]:7946"
}

remedy() {
  on "$VICTIM" ip address add "${ADDRESS[$VICTIM]}/24" dev data
  restart "$VICTIM" "gossip.bind.host=${ADDRESS[$VICTIM]}" "gossip.seeds=${ADDRESS[shop-1]}"
}
