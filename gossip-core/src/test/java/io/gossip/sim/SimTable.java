package io.gossip.sim;

import io.gossip.membership.Member;
import io.gossip.swim.ListConfirmation;
import io.gossip.swim.SwimReport;
import io.gossip.swim.Table;
import io.gossip.swim.TableInput;
import io.gossip.swim.TableOutput;
import io.gossip.wire.SignedBytes;
import io.gossip.wire.TableEntry;
import io.gossip.wire.TableName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The application of a simulated process, as far as it uses one table. Revocations are signed,
 * settings are not.
 */
public final class SimTable implements TableOutput {
  private static final SimSigner AUTHORITY = SimSigner.of("authority");

  private final SimWorld world;
  private final SimNode node;
  private final Table table;
  private final List<TableEntry> lost = new ArrayList<>();
  private final List<Boolean> held = new ArrayList<>();
  private long tickets;
  private boolean isFetched;

  SimTable(SimWorld world, SimNode node, TableName name) {
    this.world = world;
    this.node = node;
    this.table = new Table(name, () -> {});
  }

  /** Writes a key; {@code null} deletes it. */
  public void write(String key, @Nullable String value) {
    write(key, table -> value, true);
  }

  /** Writes a key without the authority's signature. */
  public void forge(String key, @Nullable String value) {
    write(key, table -> value, false);
  }

  /** Confirms that its values are the whole list. */
  public void confirm() {
    write(
        ListConfirmation.KEY,
        values -> world.writes.confirmed(values, ListConfirmation.of(values, node.wallMillis())),
        true);
  }

  /** Adds stored entries. */
  public void restore(List<TableEntry> entries) {
    call(
        (input, now) -> {
          entries.forEach(this::received);
          input.restore(entries);
        });
  }

  /** Asks a member for its table. */
  public void fetch() {
    call((input, now) -> input.fetch());
  }

  /** Returns its entries, deletions included. */
  public List<TableEntry> entries() {
    return table.entries();
  }

  /** Returns its values by key. */
  public Map<String, String> values() {
    return table.values();
  }

  /** Returns the entries that it has reported as lost in a conflict. */
  public List<TableEntry> lost() {
    return lost;
  }

  /** Returns whether others hold its writes, as far as that is decided. */
  public List<Boolean> confirmations() {
    return held;
  }

  /** Returns whether a fetch has been answered. */
  public boolean isFetched() {
    return isFetched;
  }

  @Override
  public boolean trusts(Member sender) {
    return true;
  }

  @Override
  public boolean isGenuine(TableEntry entry) {
    return entry.equals(signed(entry));
  }

  @Override
  public void received(TableEntry entry) {
    TableEntry before = table.find(entry.key());
    if (table.merge(entry)) {
      boolean isConflict = before != null && entry.conflictsWith(before, node.id().value());
      world.writes.checkChange(node, before, entry, isConflict);
      if (before != null && isConflict) {
        lost.add(before);
      }
      if (table.name() == TableName.REVOCATIONS) {
        world.writes.checkList(node, values());
      }
    }
  }

  @Override
  public void held(long ticket, boolean isHeld) {
    held.add(isHeld);
  }

  @Override
  public void fetched() {
    isFetched = true;
  }

  private void write(
      String key, Function<Map<String, String>, @Nullable String> value, boolean isHonest) {
    call(
        (input, now) -> {
          if (node.isLeaving() || node.phase() == SwimReport.Phase.CONFLICT) {
            return;
          }
          TableEntry entry =
              table.next(key, value.apply(values()), node.wallMillis(), node.id().value());
          if (isHonest) {
            entry = signed(entry);
            world.writes.add(table.find(key), entry);
            received(entry);
          }
          input.write(now, tickets++, List.of(entry));
        });
  }

  private void call(ObjLongConsumer<TableInput> input) {
    node.call("table", (machine, now) -> machine.table(now, table.name(), input));
  }

  private static TableEntry signed(TableEntry entry) {
    return entry.table() == TableName.SETTINGS
        ? entry
        : entry.withSignature(AUTHORITY.sign(SignedBytes.tableEntry(0, entry)));
  }
}
