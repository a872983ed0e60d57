package io.gossip.applications;

import io.gossip.lab.Host;
import io.gossip.lab.Lab;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Spring applications on hosts of their own, and the ledger of what happens to them. */
final class Fleet implements AutoCloseable {

  /** The service that is called. */
  static final String STOCK = "stock";

  final Lab lab;
  final Ledger ledger = new Ledger();
  final List<Host> hosts;

  /** The applications, in the order of their hosts. */
  final List<FleetMember> members = new ArrayList<>();

  /** Creates the hosts, whose names begin with this one. */
  Fleet(Lab lab, String name, int size) {
    this.lab = lab;
    hosts = IntStream.range(0, size).mapToObj(i -> lab.host(name + i)).toList();
  }

  /** Starts an application on the next host. The first and the last host are its seeds. */
  void start(String service, List<String> command) {
    Host host = hosts.get(members.size());
    List<String> all = new ArrayList<>(command);
    all.add("--host=" + host.name());
    all.add("--spring.main.banner-mode=off");
    all.add("--gossip.cluster-name=fleet");
    all.add("--gossip.encryption.keys=" + Lab.KEY);
    all.add(
        "--gossip.seeds=" + hosts.get(0).address() + "," + hosts.get(hosts.size() - 1).address());
    members.add(new FleetMember(host, ledger, service, all));
  }

  @Override
  public void close() {
    members.forEach(FleetMember::kill);
  }
}
