package io.gossip.sim;

import io.gossip.addon.revocation.protocol.ListConfirmation;
import io.gossip.addon.table.protocol.Table;
import io.gossip.addon.table.protocol.TableInput;
import io.gossip.addon.table.protocol.TableOutput;
import io.gossip.membership.Member;
import io.gossip.membership.NodeId;
import io.gossip.swim.SwimReport;
import io.gossip.wire.EntryUse;
import io.gossip.wire.SignedBytes;
import io.gossip.wire.TableEntry;
import io.gossip.wire.TableMessage.TableAnswer;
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
  private boolean isAnsweredByMember;
  private boolean wasLastHolder;
  private String refusal = "";
  private final List<Map<NodeId, TableAnswer>> surveys = new ArrayList<>();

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
    call((input, now) -> {
      entries.forEach(this::received);
      input.restore(entries);
    });
  }

  /** Asks a member for its table. */
  public void fetch() {
    call((input, now) -> input.fetch());
  }

  /** Asks members for two seconds what they do with its entry of a key. */
  public void survey(String key, List<SimNode> members) {
    List<NodeId> ids =
        members.stream().map(SimNode::id).filter(id -> !id.equals(node.id())).toList();
    call((input, now) -> {
      TableEntry entry = table.find(key);
      if (entry != null) {
        input.survey(now, tickets++, entry.hash(), ids, 2_000_000_000L);
      }
    });
  }

  /** Answers from now on that it refuses each value. */
  public void refuse(String reason) {
    refusal = reason;
  }

  /** Returns the results of its surveys. */
  public List<Map<NodeId, TableAnswer>> surveys() {
    return surveys;
  }

  /** Returns whether a member has answered a fetch. */
  public boolean isAnsweredByMember() {
    return isAnsweredByMember;
  }

  /** Returns whether it was told that its table ends with it. */
  public boolean wasLastHolder() {
    return wasLastHolder;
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
  public void fetched(boolean isFromMember) {
    isFetched = true;
    isAnsweredByMember |= isFromMember;
  }

  @Override
  public void asked(NodeId asker, long nonce, TableEntry entry) {
    TableAnswer answer =
        new TableAnswer(
            table.name(), nonce, refusal.isEmpty() ? EntryUse.APPLIED : EntryUse.REFUSED, refusal);
    call((input, now) -> input.answer(now, asker, answer));
  }

  @Override
  public void surveyed(long ticket, Map<NodeId, TableAnswer> answers) {
    surveys.add(answers);
  }

  @Override
  public void leavesAsLastHolder() {
    wasLastHolder = true;
  }

  private void write(
      String key, Function<Map<String, String>, @Nullable String> value, boolean isHonest) {
    call((input, now) -> {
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
    node.call(
        "table",
        (machine, now) ->
            machine.input(now, then -> input.accept(node.tables.input(table.name()), then)));
  }

  private static TableEntry signed(TableEntry entry) {
    return entry.table() == TableName.SETTINGS
        ? entry
        : entry.withSignature(AUTHORITY.sign(SignedBytes.tableEntry(0, entry)));
  }
}
