package io.gossip.spring.test;

import io.gossip.GossipNode;
import io.gossip.spring.service.ServiceRecord;
import io.gossip.spring.service.ServiceStatus;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.beans.factory.DisposableBean;

/**
 * The cluster of the application under test. It adds members that are real nodes in the process of
 * the test and offer a service at any address, such as that of a mock server. Each method returns
 * when the application and its event listeners have seen the change.
 *
 * <pre>{@code
 * TestInstance pricing = cluster.add("pricing", URI.create("http://localhost:8081"));
 * pricing.suspect(); // the load balancer now prefers other instances
 * pricing.fail();
 * }</pre>
 */
public final class TestCluster implements DisposableBean {

  private final GossipNode application;
  private final ReceivedEvents seen;
  private final ApplicationInputs inputs;
  private final List<TestInstance> instances = new CopyOnWriteArrayList<>();
  private final AtomicInteger count = new AtomicInteger();

  /**
   * Creates the cluster of this application.
   *
   * @param seen records what the application knows
   */
  TestCluster(GossipNode application, ReceivedEvents seen, ApplicationInputs inputs) {
    this.application = application;
    this.seen = seen;
    this.inputs = inputs;
  }

  /** Adds an instance of a service that is called at this address. */
  public TestInstance add(String service, URI uri) {
    return add(service, uri, Map.of());
  }

  /** Adds an instance of a service that is called at this address and has this metadata. */
  public TestInstance add(String service, URI uri, Map<String, String> metadata) {
    String id = service + "-" + count.incrementAndGet();
    ServiceRecord offered =
        new ServiceRecord(
            service,
            id,
            uri.getHost().replaceAll("[\\[\\]]", ""),
            port(uri),
            uri.getScheme(),
            ServiceStatus.UP,
            1,
            null,
            null,
            Map.of(),
            metadata);
    GossipNode node = LocalNodes.create(id, "", application);
    node.update(ServiceRecord.changes(Map.of(), offered));
    node.start();
    TestInstance instance = new TestInstance(node, application, seen, inputs);
    instances.add(instance);
    seen.awaitCalled(node.id());
    return instance;
  }

  /** Publishes a {@code @ClusterMessage} from the application, and waits for its listeners. */
  public void publish(Object message) {
    inputs.publish(application, message);
  }

  /**
   * Changes a setting. When this method returns, handles and flags have it, and its refresh has
   * ended.
   *
   * @throws io.gossip.setting.SettingRefusedException if the key is not in {@code
   *     gossip.settings.keys}, or the value cannot be bound
   * @throws IllegalStateException if a property with a higher priority hides the setting
   */
  public void set(String key, Object value) {
    inputs.set(key, value.toString());
  }

  /** Sets {@code feature.<name>} to a value such as {@code true} or "25%"; see {@link #set}. */
  public void flag(String name, Object value) {
    set("feature." + name, value);
  }

  /** Deletes all settings and flags, so that the next test finds the configured values. */
  public void resetSettings() {
    inputs.resetSettings();
  }

  private static int port(URI uri) {
    if (uri.getPort() > 0) {
      return uri.getPort();
    }
    return "https".equals(uri.getScheme()) ? 443 : 80;
  }

  /** Stops all instances. Does not wait until the application knows, because its context closes. */
  @Override
  public void destroy() {
    instances.forEach(TestInstance::end);
  }
}
