CAUSE="an operator has set $VICTIM OUT_OF_SERVICE"
WITNESS=shop-1
SENTENCE="$VICTIM .*not called because its status is OUT_OF_SERVICE.*operator"

cause() {
  set_status "$VICTIM" OUT_OF_SERVICE
}

remedy() {
  set_status "$VICTIM" CANCEL_OVERRIDE
}
