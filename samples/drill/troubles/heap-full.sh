CAUSE="the heap of $VICTIM was full for three seconds"
SENTENCE="NODE_FAILED .*OutOfMemoryError"
# The gossip node survives, but threads of the web server may not. Then calls fail, and Prometheus gets no meters.
MAY_FIRE='GossipNodeFailed|GossipCallsFail'

cause() {
  hook_on "$VICTIM" heap
}

remedy() {
  restart "$VICTIM"
}
