package io.gossip.addon.table;

import io.gossip.addon.table.protocol.Tables;
import io.gossip.internal.run.AddOn;
import io.gossip.internal.run.NodeDriver;
import io.gossip.swim.SwimConfig;
import io.gossip.swim.engine.Swim;
import io.gossip.wire.TableName;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Connects the tables of the application with those of the engine. */
public final class TableCopies implements AddOn {

  private record Added(TableCopy copy, BooleanSupplier isHeld) {}

  private final Map<TableName, Added> tables = new EnumMap<>(TableName.class);
  private volatile @Nullable Tables protocol;

  /** Adds a table while the node is built. Each run asks whether the node holds it. */
  public void add(TableName name, TableCopy copy, BooleanSupplier isHeld) {
    tables.put(name, new Added(copy, isHeld));
  }

  @Override
  public void extend(Swim engine) {
    protocol = engine.extend(host -> new Tables(host, this::held));
  }

  @Override
  public void begin(NodeDriver driver, SwimConfig config) {
    for (TableName name : tables.keySet()) {
      TableCopy copy = held(name);
      if (copy != null) {
        copy.begin(driver, Objects.requireNonNull(protocol));
      }
    }
  }

  @Override
  public void refuseFurther() {
    for (Added each : tables.values()) {
      each.copy.refuseFurther();
    }
  }

  @Override
  public void end() {
    for (Added each : tables.values()) {
      each.copy.end();
    }
  }

  private @Nullable TableCopy held(TableName name) {
    Added added = tables.get(name);
    return added != null && added.isHeld.getAsBoolean() ? added.copy : null;
  }
}
