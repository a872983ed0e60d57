package io.gossip.spring.bus;

import io.gossip.GossipNode;
import io.gossip.spring.settings.SettingCheck;
import java.net.InetAddress;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.cloud.bus.event.EnvironmentChangeRemoteApplicationEvent;
import org.springframework.cloud.bus.event.RemoteApplicationEvent;
import org.springframework.cloud.bus.event.ShutdownRemoteApplicationEvent;

/** Decides which events an application sends and accepts. Thread-safe. */
public final class BusRules {

  /** The environment keeps each property until the process ends. */
  private static final int MAX_KEYS = 1_000;

  private static final long REPORT_SECONDS = 10;

  private final @Nullable GossipNode node;
  private final SettingCheck check;
  private final boolean allowShutdown;
  private final Set<String> keysSet = ConcurrentHashMap.newKeySet();
  private volatile @Nullable InetAddress bound;

  /** Creates the rules of one application. */
  public BusRules(@Nullable GossipNode node, SettingCheck check, boolean allowShutdown) {
    this.node = node;
    this.check = check;
    this.allowShutdown = allowShutdown;
  }

  /**
   * Returns why no event at all is allowed, or {@code null}. The addresses that members announce do
   * not count: a node that listens on the network gets packets from there in any name.
   */
  @Nullable String whyClosed() {
    if (node == null || node.protection().refusesPlain()) {
      return null;
    }
    InetAddress address = bound(node);
    if (address == null) {
      return "the gossip node is not running: publish events after the start of the application and"
          + " before its stop";
    }
    return address.isLoopbackAddress()
        ? null
        : "this node accepts unencrypted packets from the network. Set gossip.encryption.keys and"
            + " keep gossip.encryption.verify-incoming=true; for a cluster on one machine, set"
            + " gossip.bind.host=127.0.0.1";
  }

  /** Returns why this event is not allowed, or {@code null}. */
  @Nullable String whyRefused(RemoteApplicationEvent event) {
    if (event instanceof ShutdownRemoteApplicationEvent && !allowShutdown) {
      return "gossip.bus.allow-shutdown is false: set it to true at the sender and where the bus"
          + " may stop the application";
    }
    return event instanceof EnvironmentChangeRemoteApplicationEvent change
        ? whyNotSet(change.getValues())
        : null;
  }

  /** Counts these properties against the limit. */
  void recordSet(Set<String> names) {
    keysSet.addAll(names);
  }

  private @Nullable String whyNotSet(@Nullable Map<String, String> values) {
    if (values == null) {
      return "it names no property";
    }
    for (Map.Entry<String, String> entry : values.entrySet()) {
      String reason = check.whyRefused(entry.getKey(), entry.getValue());
      if (reason == null) {
        reason = whyMisspelled(entry.getKey());
      }
      if (reason != null) {
        return reason;
      }
    }
    long added = values.keySet().stream().filter(key -> !keysSet.contains(key)).count();
    return added > 0 && keysSet.size() + added > MAX_KEYS
        ? "the bus sets at most "
            + MAX_KEYS
            + " properties in one process: move them to the configuration"
        : null;
  }

  /** Both spellings would stay in the environment, and the older value could win. */
  private @Nullable String whyMisspelled(String key) {
    ConfigurationPropertyName name = ConfigurationPropertyName.adapt(key, '.');
    for (String earlier : keysSet) {
      if (!earlier.equals(key) && ConfigurationPropertyName.adapt(earlier, '.').equals(name)) {
        return key + " was set before as " + earlier + ": use that spelling";
      }
    }
    return null;
  }

  /** Asks the node, because a customizer may have overruled {@code gossip.bind.host}. */
  private @Nullable InetAddress bound(GossipNode node) {
    if (bound == null) {
      try {
        bound =
            node.report()
                .toCompletableFuture()
                .get(REPORT_SECONDS, TimeUnit.SECONDS)
                .bound()
                .getAddress();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return null;
      } catch (ExecutionException | TimeoutException e) {
        return null;
      }
    }
    return bound;
  }
}
