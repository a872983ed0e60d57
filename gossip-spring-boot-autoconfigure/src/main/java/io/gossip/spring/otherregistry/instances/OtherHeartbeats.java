package io.gossip.spring.otherregistry.instances;

import io.gossip.spring.discovery.GossipDiscoveryClient;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.cloud.client.discovery.event.HeartbeatMonitor;
import org.springframework.context.ApplicationListener;

/**
 * Asks the other registries again when one of them publishes a heartbeat with a new value. Consul
 * repeats the old one every few seconds.
 */
final class OtherHeartbeats implements ApplicationListener<HeartbeatEvent> {

  private final Runnable askAgain;
  private final HeartbeatMonitor monitor = new HeartbeatMonitor();

  /** Creates a listener that ignores the cluster's own heartbeats. */
  OtherHeartbeats(Runnable askAgain) {
    this.askAgain = askAgain;
  }

  @Override
  public void onApplicationEvent(HeartbeatEvent event) {
    if (!(event.getSource() instanceof GossipDiscoveryClient) && monitor.update(event.getValue())) {
      askAgain.run();
    }
  }
}
