package io.gossip.netty;

import io.gossip.crypto.Authority;
import io.gossip.swim.SwimConfig;
import io.gossip.wire.TableName;
import java.time.Clock;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The parts of a node that stay the same across its stops and starts. */
public record NodeParts(
    EventDispatcher dispatcher,
    Protection protection,
    ShellStats stats,
    SettingStore settings,
    RevocationStore revocations,
    NumberStore numbers) {

  /** Creates the stores, and connects them with the other parts. */
  public static NodeParts of(
      RunSettings run,
      EventDispatcher dispatcher,
      Protection protection,
      ShellStats stats,
      Map<TableName, Authority> authorities) {
    RevocationStore revocations =
        new RevocationStore(
            run.swim().cluster(),
            dispatcher,
            protection.refusals(),
            authorities.get(TableName.REVOCATIONS),
            Clock.systemUTC());
    protection.enforce(revocations::list);
    return new NodeParts(
        dispatcher,
        protection,
        stats,
        new SettingStore(run, dispatcher, protection, authorities.get(TableName.SETTINGS), stats),
        revocations,
        new NumberStore(dispatcher));
  }

  /** Begins a run of the node. */
  void begin(NodeDriver driver, SwimConfig config) {
    dispatcher.messages().begin(driver, config);
    for (TableName name : TableName.values()) {
      TableCopy table = table(name);
      if (table != null) {
        table.begin(driver);
      }
    }
    dispatcher.deliver();
  }

  /** Tells the listeners of the tables: an error may have come between a change and their call. */
  void afterFailure() {
    if (table(TableName.SETTINGS) != null) {
      settings.announceChange();
    }
    if (table(TableName.REVOCATIONS) != null) {
      revocations.changed();
    }
  }

  /** Drops what is too old. It has to be called every second. */
  void sweep() {
    revocations.checkEnds();
    numbers.sweep();
  }

  /** Refuses further messages and writes, before a leave or a stop. */
  void refuseFurther() {
    dispatcher.messages().refuseFurther();
    settings.copy.refuseFurther();
    revocations.copy.refuseFurther();
  }

  /** Ends a run of the node. */
  void end() {
    dispatcher.messages().end();
    settings.copy.end();
    revocations.copy.end();
  }

  /** Returns a table; {@code null} if the node does not hold it. */
  @Nullable TableCopy table(TableName name) {
    return switch (name) {
      case SETTINGS -> settings.whyClosed().isEmpty() ? settings.copy : null;
      case REVOCATIONS -> revocations.copy.hasAuthority() ? revocations.copy : null;
    };
  }
}
