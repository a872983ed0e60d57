CAUSE="the heap of $VICTIM was full for three seconds"
SENTENCE="OutOfMemoryError" # in the problem NODE_FAILED, if a thread of the node has needed memory
# The gossip node survives, but threads of the web server may not. Then calls fail, and Prometheus gets no meters.
MAY_FIRE='GossipNodeFailed|GossipCallsFail|GossipProcessPauses'

cause() {
  hook_on "$VICTIM" heap
}

remedy() {
  restart "$VICTIM"
}
