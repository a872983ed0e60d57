package io.gossip.spring.cache;

import io.gossip.GossipNode;
import io.gossip.Subscription;
import io.gossip.spring.lifecycle.GossipLifecycle;
import io.gossip.spring.support.beans.SendsMessages;
import io.gossip.swim.SwimReport.Phase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.context.SmartLifecycle;

/**
 * Connects the listed caches to the node. It starts right after the node and stops right before it,
 * so that the evictions of the last requests are told.
 */
public final class CacheLifecycle
    implements SendsMessages, SmartInitializingSingleton, SmartLifecycle, DisposableBean {

  /** How long a shutdown waits if the buffer for messages is full. */
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  private final SharedCaches caches;
  private final GossipNode node;
  private final ListableBeanFactory beans;
  private final EvictionReceiver receiver;
  private final LostMembers lostMembers;
  private final String service;
  private final boolean clearOnFailure;
  private final List<Subscription> subscriptions = new ArrayList<>();
  private volatile boolean running;

  /**
   * Creates the lifecycle.
   *
   * @param service name of the application
   * @param clearOnFailure whether to clear the caches that a failed member had
   */
  public CacheLifecycle(
      SharedCaches caches,
      GossipNode node,
      ListableBeanFactory beans,
      String service,
      boolean clearOnFailure) {
    this.service = service;
    this.caches = caches;
    this.node = node;
    this.beans = beans;
    CacheClears clears = new CacheClears(caches);
    this.receiver = new EvictionReceiver(caches, clears);
    this.lostMembers = new LostMembers(caches, clears, () -> isCutOff(node));
    this.clearOnFailure = clearOnFailure;
  }

  @Override
  public void afterSingletonsInstantiated() {
    if (caches.names().isEmpty()) {
      return;
    }
    CachedMethods methods = CachedMethods.in(beans);
    CacheNames.check(caches.names(), beans, methods);
    caches.keyVersions = new KeyVersions(service, cache -> methods.keyFormsOf(cache, caches));
    markResolvers(methods);
    node.put(CacheClears.STATE_KEY, CacheClears.announcement(caches.names()));
    subscriptions.add(node.messages().subscribe(receiver));
    if (clearOnFailure) {
      subscriptions.add(node.subscribe(lostMembers));
    }
  }

  @Override
  public void start() {
    CacheNames.checkManagerOfAnnotations(caches.names(), beans);
    // No eviction has reached the values that were stored until now.
    caches.inUse().forEach(name -> caches.apply(Eviction.clear(name)));
    caches.sender().start(node.messages());
    if (clearOnFailure && !caches.names().isEmpty()) {
      lostMembers.started();
    }
    running = true;
  }

  @Override
  public void stop() {
    running = false;
    caches.sender().stop(PATIENCE);
  }

  @Override
  public void destroy() {
    subscriptions.forEach(Subscription::close);
  }

  @Override
  public boolean isRunning() {
    return running;
  }

  @Override
  public int getPhase() {
    return GossipLifecycle.PHASE + 1;
  }

  /** A node whose members are all dead is isolated too, but it is known which of them may go on. */
  private static boolean isCutOff(GossipNode node) {
    Phase phase = node.phase();
    return phase == Phase.JOINING
        || (phase == Phase.ISOLATED && node.members().members().size() > 1);
  }

  private void markResolvers(CachedMethods methods) {
    CacheAnnotations annotations = beans.getBean(CacheAnnotations.class);
    List<String> unseen = methods.putByOwnResolver().stream().filter(caches::isListed).toList();
    for (CacheAspectSupport aspect : beans.getBeansOfType(CacheAspectSupport.class).values()) {
      if (annotations.markResolverOf(aspect)) {
        caches.withUnmarkedPuts.addAll(unseen);
      }
    }
  }
}
