package io.gossip.applications;

import io.gossip.lab.Host;
import io.gossip.lab.Lab;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Spring applications on hosts of their own, and the ledger of what happens to them. */
final class Fleet implements AutoCloseable {

  static final String CALLER = "shop";

  /** The service that is called. */
  static final String STOCK = "stock";

  /** A service that takes the address of an instance, and must get none of its calls. */
  static final String OTHER = "other";

  /** The ledger's name for the called service of another cluster, which must get none either. */
  static final String STAGING = "staging";

  /** The ledger's name for the instance of the called service that is in a lane. */
  static final String LANE = "lane";

  final Lab lab;
  final FleetSetup setup;
  final Ledger ledger = new Ledger();

  /** The first host of each member, and then those to which members move. */
  final List<Host> hosts;

  final Queue<Host> spareHosts;
  final FleetOutsider outsider;

  /** The applications, in the order of their first hosts. */
  final List<FleetMember> members = new ArrayList<>();

  private final int size;
  private final Path keyFile;
  private final @Nullable FleetDatabase database;

  /** Creates the hosts, whose names begin with this one. */
  Fleet(Lab lab, String name, FleetSetup setup, int size, int spares) {
    this.lab = lab;
    this.setup = setup;
    this.size = size;
    hosts = IntStream.range(0, size + spares).mapToObj(i -> lab.host(name + i)).toList();
    spareHosts = new ArrayDeque<>(hosts.subList(size, size + spares));
    outsider = new FleetOutsider(lab.host(name + "out"));
    try {
      keyFile = Build.newFolder("keys").resolve("keys.properties");
      writeKey(Lab.KEY);
      database = setup.seeding().hasTable() ? new FleetDatabase(lab.host(name + "db")) : null;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  FleetDatabase database() {
    return Objects.requireNonNull(database, "this fleet has no table of seeds");
  }

  /** Starts an application on the next host. */
  void start(String service, List<String> command) {
    start(hosts.get(members.size()), service, command);
  }

  /** Starts an application on a host of its own, after all others. */
  void start(Host host, String service, List<String> command) {
    int index = members.size();
    List<String> all = new ArrayList<>(command);
    all.add("--spring.main.banner-mode=off");
    all.add("--spring.config.import=" + keyFile.toUri());
    all.addAll(seedArguments());
    if (setup.hasFixedIds()) {
      all.add("--gossip.node-id=${spring.application.name}-" + index);
    }
    if (setup.drainSeconds() > 0 && service.equals(STOCK)) {
      all.add("--gossip.shutdown.drain-delay=" + setup.drainSeconds() + "s");
    }
    if (setup.answering().contains(index)) {
      all.addAll(FleetOutsider.PORTS);
    }
    members.add(new FleetMember(host, ledger, service, all));
  }

  /** Replaces the key that each application reads at its start and at a refresh. */
  void writeKey(String key) {
    try {
      Files.writeString(keyFile, "gossip.encryption.keys=" + key);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  List<FleetMember> running() {
    return members.stream().filter(FleetMember::isRunning).toList();
  }

  private List<String> seedArguments() {
    return switch (setup.seeding()) {
      case ONE -> seeds(List.of(hosts.get(setup.seed())));
      case ONE_AND_ABSENT -> seeds(List.of(hosts.get(setup.seed()), outsider.host()));
      case TWO -> seeds(List.of(hosts.get(0), hosts.get(size - 1)));
      case EVERY_HOST -> seeds(hosts);
      case TABLE, STALLED_TABLE -> database().arguments();
    };
  }

  private static List<String> seeds(List<Host> seeds) {
    return List.of(
        seeds.stream().map(Host::address).collect(Collectors.joining(",", "--gossip.seeds=", "")));
  }

  @Override
  public void close() {
    members.forEach(FleetMember::kill);
    if (database != null) {
      database.close();
    }
  }
}
