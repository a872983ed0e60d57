CAUSE="TCP is blocked between $VICTIM and $PARTNER"
WITNESS='books-*' # the one that opens the watch link
SENTENCE="No TCP connection to ($VICTIM|$PARTNER)"
ALERT=GossipTcpBlocked
NAMED="to( $VICTIM| $PARTNER)+$"

prepare() {
  firewall "$VICTIM" "ip saddr ${ADDRESS[$PARTNER]} ip protocol tcp drop"
  firewall "$PARTNER" "ip saddr ${ADDRESS[$VICTIM]} ip protocol tcp drop"
}

remedy() {
  open_firewalls
}
