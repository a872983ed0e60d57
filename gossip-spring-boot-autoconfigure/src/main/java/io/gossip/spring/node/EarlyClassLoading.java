package io.gossip.spring.node;

import io.gossip.internal.run.ClassPreloading;
import io.gossip.netty.NettyVersion;
import io.gossip.netty.TransportType;
import java.util.concurrent.atomic.AtomicBoolean;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.NativeDetector;

/**
 * Loads the classes of the engine on a separate thread while Spring reads the application's
 * configuration, so that the application starts sooner. Happens once in a process, and only if the
 * properties known by then do not switch the node off.
 */
final class EarlyClassLoading implements ApplicationListener<ApplicationEnvironmentPreparedEvent> {

  private static final AtomicBoolean BEGUN = new AtomicBoolean();

  @Override
  public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
    EarlyProperties properties = new EarlyProperties(event.getEnvironment());
    if (NativeDetector.inNativeImage()
        || Runtime.getRuntime().availableProcessors() == 1
        || !properties.wantNode()
        || !BEGUN.compareAndSet(false, true)) {
      return;
    }
    String transport = properties.get("gossip.transport.type", "");
    Thread thread = new Thread(() -> load(transport(transport)), "gossip-preloading");
    thread.setDaemon(true);
    thread.start();
  }

  private static TransportType transport(String name) {
    for (TransportType type : TransportType.values()) {
      if (type.name().equalsIgnoreCase(name)) {
        return type;
      }
    }
    return TransportType.AUTO;
  }

  private static void load(TransportType transport) {
    if (NettyVersion.outdated() != null) {
      return; // creating the node reports it
    }
    ClassPreloading.load(transport);
  }
}
