package io.gossip.spring.number;

/** A meter has no value at present. It is read again later. */
final class NoValueException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  NoValueException(String reasonAndRemedy) {
    super(reasonAndRemedy, null, false, false);
  }
}
