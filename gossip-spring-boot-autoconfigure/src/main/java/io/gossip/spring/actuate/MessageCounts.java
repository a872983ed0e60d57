package io.gossip.spring.actuate;

/**
 * What an application has done with messages since its start, as endpoint, health and meters show
 * it. The messages of caches and of the bus are included.
 *
 * @param published messages that it has published
 * @param delivered messages that have arrived, its own included
 * @param missed how often messages did not arrive, or may not have
 * @param refused messages that it has refused to publish
 * @param unknown delivered messages for whose name it has no record
 * @param unreadable delivered messages that did not fit its record
 * @param listenerFailed exceptions that its listeners of messages threw
 * @param waiting messages that wait for the slowest listener now
 * @param lagMillis longest time that a message of the last one to two minutes has waited at members
 */
public record MessageCounts(
    long published,
    long delivered,
    long missed,
    long refused,
    long unknown,
    long unreadable,
    long listenerFailed,
    int waiting,
    long lagMillis) {

  /** The bean that gives the endpoint these counts. */
  public interface Source {

    /** Stands in if no such bean exists. */
    Source NONE = () -> new MessageCounts(0, 0, 0, 0, 0, 0, 0, 0, 0);

    /** Returns the present counts. */
    MessageCounts counts();
  }
}
