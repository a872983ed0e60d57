package io.gossip.seed;

import java.util.List;

/**
 * A directory in which a node finds other members, such as a table or the API of a cloud.
 *
 * <pre>{@code
 * SeedSource file = () -> Files.readAllLines(path).stream().map(SeedEntry::parse).toList();
 * GossipNode node = GossipNode.builder().seedSources(List.of(file)).encryption(keys).build();
 * }</pre>
 *
 * <p>The node asks at its start, every few seconds while it is alone, and now and then afterwards.
 * The calls come one at a time, on a thread that serves only this source. They may block, and are
 * never interrupted, so they should have a timeout. One that takes more than 15 seconds is
 * reported, and the next may then begin beside it. What they throw is logged, and the node goes on.
 */
@FunctionalInterface
public interface SeedSource {

  /** The number of entries with a process that a node uses from one list. */
  int MAX_PROCESSES = 4_096;

  /** The number of entries without a process that a node uses from one list. */
  int MAX_SEEDS = 256;

  /** Returns the present entries, the most promising first. They may include the node's own. */
  List<SeedEntry> list() throws Exception;

  /**
   * Writes or renews the node's own entry. It is called before each {@link #list}, so that of two
   * nodes that start together, one sees the other. It is called at least once a minute, so entries
   * may expire after two.
   */
  default void register(SeedEntry self) throws Exception {}

  /**
   * Removes an entry of this node, which stops or has got another address. A crash leaves it
   * behind.
   */
  default void deregister(SeedEntry self) throws Exception {}

  /**
   * Returns whether each process is in {@link #list} as soon as its {@link #register} has returned.
   * The node then admits a process that has found it here only if it finds that process here too.
   * So a copy of the directory cannot lead another environment into this cluster.
   */
  default boolean isMutual() {
    return false;
  }

  /** Returns the name of this source in the log. */
  default String name() {
    return getClass().getName();
  }
}
