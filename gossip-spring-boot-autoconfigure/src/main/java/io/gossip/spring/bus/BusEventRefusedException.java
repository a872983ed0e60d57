package io.gossip.spring.bus;

/** An event of the bus is not allowed. It was neither sent nor handled in this application. */
public final class BusEventRefusedException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  BusEventRefusedException(String reason) {
    super(reason);
  }
}
