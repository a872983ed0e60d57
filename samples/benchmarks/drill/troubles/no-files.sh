CAUSE="the process of $VICTIM has no free file descriptor from time to time"
SENTENCE="NO_SOCKETS .*ulimit"
ALERT=GossipNoSockets

run_out() {
  limit_files "$VICTIM" 3
  sleep 5
  limit_files "$VICTIM" "$(ulimit -Hn)"
  sleep 20
}

cause() {
  repeat run_out
}

remedy() {
  end_repetition
}
