package io.gossip;

import io.gossip.addon.messages.MessageExchange;
import io.gossip.addon.numbers.NumberStore;
import io.gossip.addon.registry.LeaseStore;
import io.gossip.addon.registry.RegistryTrust;
import io.gossip.addon.registry.StatusExchange;
import io.gossip.addon.revocation.RevocationStore;
import io.gossip.addon.seeds.SourceCalls;
import io.gossip.addon.settings.SettingStore;
import io.gossip.addon.table.TableCopies;
import io.gossip.internal.delivery.EventDispatcher;
import io.gossip.internal.run.AddOn;
import io.gossip.internal.run.RunSettings;
import io.gossip.netty.Protection;
import io.gossip.netty.ShellStats;
import io.gossip.wire.TableName;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;

/** The add-ons of a node. No other class puts them together. */
final class AddOns {

  /** Their order is that in which the engine calls them. */
  final List<AddOn> all = new ArrayList<>();

  final MessageExchange messages;
  final SettingStore settings;
  final RevocationStore revocations;
  final NumberStore numbers;
  final LeaseStore leases;
  final StatusExchange statuses;

  AddOns(
      GossipNodeBuilder builder,
      RunSettings run,
      OwnState state,
      EventDispatcher dispatcher,
      Protection protection,
      ShellStats stats) {
    messages =
        add(
            new MessageExchange(
                dispatcher, protection, builder.messageBufferBytes, stats, state::change));
    TableCopies tables = add(new TableCopies());
    settings =
        add(
            new SettingStore(
                tables,
                run,
                dispatcher,
                protection,
                builder.authorities.get(TableName.SETTINGS),
                stats));
    revocations =
        add(
            new RevocationStore(
                tables,
                run.swim().cluster(),
                dispatcher,
                protection,
                builder.authorities.get(TableName.REVOCATIONS),
                Clock.systemUTC()));
    numbers = add(new NumberStore(dispatcher));
    RegistryTrust trust = new RegistryTrust(protection, builder.registryAuthority);
    leases = add(new LeaseStore(dispatcher, trust, state::change));
    statuses = add(new StatusExchange(dispatcher, trust));
    builder.seedSources.forEach(source -> add(new SourceCalls(source, false)));
    if (builder.laterSeeds != null) {
      add(new SourceCalls(builder.laterSeeds, true));
    }
  }

  /** Waits briefly for the last work of a run that has stopped. */
  void awaitEnd() {
    try {
      for (AddOn each : all) {
        each.awaitEnd();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private <A extends AddOn> A add(A addOn) {
    all.add(addOn);
    return addOn;
  }
}
