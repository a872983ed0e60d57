package io.gossip.spring.settings.binding;

/**
 * A setting would damage an entry of a map or list. The message goes on from the key of the
 * setting.
 */
final class DamagedEntry extends RuntimeException {
  private static final long serialVersionUID = 1L;

  DamagedEntry(String message) {
    super(message);
  }
}
