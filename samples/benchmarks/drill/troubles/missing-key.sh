CAUSE="$VICTIM has no encryption key, and the others have one"
SENTENCE="NOT_JOINED .*This node has no key"
ALERT=GossipNotJoined
KEY=$(head -c 32 /dev/urandom | base64)

prepare() {
  configure_all "gossip.encryption.keys=$KEY"
  unconfigure "$VICTIM" gossip.encryption.keys
}

remedy() {
  restart "$VICTIM" "gossip.encryption.keys=$KEY"
}
