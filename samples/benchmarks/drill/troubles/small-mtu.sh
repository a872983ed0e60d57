CAUSE="the path to $VICTIM has an MTU of 1280, and drops larger packets"
WITNESS='*'
SENTENCE="LARGE_DATAGRAMS_LOST .*Set the MTU"
ALERT=GossipLargeDatagramsLost

prepare() {
  on hub ip link set "data-$VICTIM" mtu 1280
}

remedy() {
  local host
  for host in "${CLUSTER[@]}"; do on "$host" ip link set data mtu 1280; done
}
