CAUSE="$VICTIM announces no port, because its web server is off"
WITNESS=shop-1
SENTENCE="$VICTIM .*not called because it announces no port"

prepare() {
  configure "$VICTIM" server.port=-1 management.server.port=8080
}

remedy() {
  restart "$VICTIM" server.port=8080
}
