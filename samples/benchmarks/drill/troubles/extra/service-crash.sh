CAUSE="all instances of books have crashed"
WITNESS=shop-1
SENTENCE="$VICTIM failed"
ALERT=GossipServiceWithoutInstances
NAMED="books"

cause() {
  local host
  await 60 has_result 'count_over_time(gossip_members{instance="shop-1"}[1m]) > 1'
  for host in books-{1..4}; do signal "$host" KILL; done
}

remedy() {
  launch books-{1..4}
}
