package fleet.soaked;

import com.sun.management.UnixOperatingSystemMXBean;
import io.gossip.GossipNode;
import io.gossip.membership.MemberStatus;
import io.gossip.spring.settings.ClusterSettings;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.stereotype.Component;

/** Reports what the application sees, and what it holds. */
@Component
record Figures(
    Soaked load,
    GossipNode node,
    DiscoveryClient discovery,
    ClusterSettings settings,
    MeterRegistry meters) {

  void printForEachLineOfInput() throws IOException {
    BufferedReader input =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    while (input.readLine() != null) {
      System.out.println("#figures " + read());
    }
  }

  private Map<String, Number> read() {
    Map<String, Number> figures = new LinkedHashMap<>();
    figures.put("view", node.members().hash());
    figures.put("alive", node.members().count(MemberStatus.ALIVE));
    figures.put("departed", node.members().departed().size());
    figures.put("instances", discovery.getInstances("stock").size());
    figures.put("settings", settings.values().hashCode());
    figures.put("threads", ManagementFactory.getThreadMXBean().getThreadCount());
    figures.put(
        "descriptors",
        ManagementFactory.getPlatformMXBean(UnixOperatingSystemMXBean.class)
            .getOpenFileDescriptorCount());
    figures.put("heap", liveHeap());
    figures.put("series", meters.getMeters().size());
    figures.put(
        "ownSeries",
        meters.getMeters().stream()
            .filter(meter -> meter.getId().getName().startsWith("gossip."))
            .count());
    figures.put("messages", load.messages);
    figures.put("messagesOutOfOrder", load.messagesOutOfOrder);
    figures.putAll(threadsByKind());
    return figures;
  }

  /** Shows whose threads have come or gone. Those of one pool differ only in their numbers. */
  private Map<String, Integer> threadsByKind() {
    Map<String, Integer> counts = new TreeMap<>();
    for (Thread thread : Thread.getAllStackTraces().keySet()) {
      String name = thread.getName().replace(node.id().value(), "node");
      counts.merge("threads:" + name.replaceAll("-?\\d+", "").replace(' ', '-'), 1, Integer::sum);
    }
    return counts;
  }

  private static long liveHeap() {
    System.gc();
    return ManagementFactory.getMemoryPoolMXBeans().stream()
        .filter(pool -> pool.getType() == MemoryType.HEAP)
        .mapToLong(pool -> pool.getCollectionUsage().getUsed())
        .sum();
  }
}
