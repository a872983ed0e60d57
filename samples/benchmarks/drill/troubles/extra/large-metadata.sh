CAUSE="$VICTIM announces 7 KiB of metadata"
SENTENCE="gossip.instance.metadata"

prepare() {
  configure "$VICTIM" gossip.instance.metadata.text{1..7}="$(printf %01000d 0)"
}

remedy() {
  unconfigure "$VICTIM" "gossip.instance.metadata.text."
  restart "$VICTIM"
}
