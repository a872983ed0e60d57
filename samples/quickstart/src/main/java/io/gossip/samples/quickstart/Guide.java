package io.gossip.samples.quickstart;

import java.nio.file.Path;
import java.util.List;

/** Explains what to try when the shop is open. */
final class Guide {

  private Guide() {}

  static String text(List<ChildProcess> children, String classPath, String order) {
    StringBuilder text = new StringBuilder("\nThe shop is open, and has sold: " + order + "\n\n");
    for (ChildProcess child : children) {
      Instance instance = child.instance();
      text.append(
          String.format(
              "  %-11s  pid %-7d  %s  gossip %d%n",
              instance.id(), child.pid(), instance.url(""), instance.gossipPort()));
    }
    ChildProcess target = find(children, Instance.INVENTORY_2);
    return text.append(
            """

            In another terminal, kill an inventory, order from the other one, and bring it back:

              kill -9 %d
              curl %s
              %s

            The same under load:

              %s

            Start version 2 of the inventory, give it 10 %%, see it fail in this log, and withdraw it:
              %s &
              %s
              %s

            In a browser, the services and their calls as the shop sees them:

              %s

            Look at the shop and its cluster:

              curl %s       an order; which inventory answered? ask again
              curl %s          what the DiscoveryClient of the shop knows
              curl %s   the cluster as an inventory sees it
              curl %s   health, with the part called gossip

            Change a price, and every shop knows:

              curl -X PUT %s
              curl %s

            Switch a flag for every shop (on, off or 25%%), and order again:
              curl -H 'Content-Type: application/json' -d '{"key":"feature.free-shipping","value":"on"}' %s

            Give a discount in every shop (0 to 100), and order again:
              curl -H 'Content-Type: application/json' -d '{"key":"shop.discount","value":"10"}' %s

            Make one inventory answer 500 (or 200 again), and order until the shop avoids it:
              curl -X PUT %s

            Make one inventory slow, and orders go to the least busy one:
              curl -X PUT %s
              curl %s

            Ctrl-C stops everything.
            """
                .formatted(
                    target.pid(),
                    Instance.SHOP.url("/order/apple"),
                    startCommand(target.instance(), classPath),
                    loadCommand(classPath),
                    startCommand(Instance.CANARY, classPath),
                    shareCommand(10),
                    shareCommand(0),
                    Instance.SHOP.url("/actuator/gossipdashboard"),
                    Instance.SHOP.url("/order/apple"),
                    Instance.SHOP.url("/services"),
                    Instance.INVENTORY_1.url("/actuator/gossip"),
                    Instance.SHOP.url("/actuator/health"),
                    Instance.PRICING.url("/price/apple/0.49"),
                    Instance.SHOP.url("/prices"),
                    Instance.SHOP.url("/actuator/gossipsettings"),
                    Instance.SHOP.url("/actuator/gossipsettings"),
                    Instance.INVENTORY_2.url("/status/500"),
                    Instance.INVENTORY_2.url("/delay/200"),
                    Instance.SHOP.url("/inventories")))
        .toString();
  }

  /** Returns the command line that runs an instance in the current terminal. */
  static String startCommand(Instance instance, String classPath) {
    return classPath.endsWith(".jar")
        ? "java -jar " + relativePath(classPath) + " " + instance.id()
        : "java -cp " + classPath + " " + Quickstart.class.getName() + " " + instance.id();
  }

  private static String shareCommand(int percent) {
    return "curl -H 'Content-Type: application/json' -d '{\"service\":\"inventory\",\"version\":\"2\",\"percent\":"
        + percent
        + "}' "
        + Instance.SHOP.url("/actuator/gossiptraffic");
  }

  private static String loadCommand(String classPath) {
    return "java -cp "
        + relativePath(classPath)
        + " "
        + Load.class.getName()
        + " --rate 50 --seconds 30";
  }

  private static String relativePath(String jar) {
    Path here = Path.of("").toAbsolutePath();
    return jar.startsWith(here.toString()) ? here.relativize(Path.of(jar)).toString() : jar;
  }

  private static ChildProcess find(List<ChildProcess> children, Instance instance) {
    return children.stream().filter(c -> c.instance() == instance).findFirst().orElseThrow();
  }
}
