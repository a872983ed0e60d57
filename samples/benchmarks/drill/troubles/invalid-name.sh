CAUSE="$VICTIM has a name that cannot be a host name, so it offers no service"
SENTENCE="'books_v2' .*cannot be the host of a URL.*gossip.instance.service-id"

prepare() {
  configure "$VICTIM" spring.application.name=books_v2
}

remedy() {
  restart "$VICTIM" gossip.instance.service-id=books
}
