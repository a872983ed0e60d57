package io.gossip.spring.owner;

import io.gossip.GossipNode;
import io.gossip.membership.OneLine;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.service.ViewWatch;
import io.gossip.spring.support.beans.FirstUse;
import io.gossip.spring.support.tasks.Background;
import io.gossip.spring.support.tasks.Debouncer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ApplicationContextEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.GenericApplicationListenerAdapter;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.core.ResolvableType;

/**
 * Publishes {@link OwnershipChangedEvent}s from the refresh of the context until it closes. It does
 * nothing unless the application has a listener for them, or has asked for {@link KeyOwners}.
 */
public final class OwnershipPublisher
    implements ApplicationListener<ApplicationContextEvent>, DisposableBean {

  private static final Logger log = LoggerFactory.getLogger(OwnershipPublisher.class);

  private final GossipNode node;
  private final OwnershipTable table;
  private final ApplicationContext context;
  private final FirstUse firstUse = new FirstUse();
  private final List<Runnable> cleanUp = new ArrayList<>();
  private Map<String, Ownership> published = Map.of();
  private volatile boolean isClosed;

  /** Creates a publisher that waits for the context. */
  public OwnershipPublisher(GossipNode node, GossipServices services, ApplicationContext context) {
    this.node = node;
    this.table = new OwnershipTable(services, node::id);
    this.context = context;
  }

  /** Returns the bean that the application uses, and publishes events from now on. */
  public KeyOwners use() {
    firstUse.note();
    return table.forApplication();
  }

  @Override
  public void onApplicationEvent(ApplicationContextEvent event) {
    if (!context.equals(event.getApplicationContext())) {
      return;
    }
    if (event instanceof ContextRefreshedEvent) {
      if (hasListener()) {
        firstUse.note();
      }
      firstUse.then(this::open);
    } else if (event instanceof ContextClosedEvent) {
      destroy();
    }
  }

  /** A listener of all events does not count. The type of a lambda is known only to its bean. */
  private boolean hasListener() {
    ResolvableType wanted = ResolvableType.forClass(OwnershipChangedEvent.class);
    for (String name : context.getBeanNamesForType(ApplicationListener.class, true, false)) {
      if (context.isTypeMatch(
          name, ResolvableType.forClassWithGenerics(ApplicationListener.class, wanted))) {
        return true;
      }
    }
    return context instanceof AbstractApplicationContext known
        && List.copyOf(known.getApplicationListeners()).stream()
            .map(GenericApplicationListenerAdapter::new)
            .anyMatch(each ->
                each.supportsEventType(wanted) && !each.supportsEventType(ApplicationEvent.class));
  }

  private synchronized void open() {
    if (isClosed || !cleanUp.isEmpty()) {
      return;
    }
    Debouncer changes =
        new Debouncer("gossip-owners", Duration.ZERO, Duration.ZERO, this::publishChanges);
    ViewWatch watch = new ViewWatch(node, changes::trigger);
    cleanUp.addAll(List.of(watch::close, changes::close));
    changes.trigger();
  }

  private void publishChanges() {
    Map<String, Ownership> former = published;
    published = table.all();
    Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    names.addAll(published.keySet());
    names.addAll(former.keySet());
    for (String name : names) {
      Ownership before = former.getOrDefault(name, Ownership.NONE);
      Ownership after = published.getOrDefault(name, Ownership.NONE);
      if (!isClosed && !before.dividesLike(after)) {
        publish(new OwnershipChangedEvent(node, name, before, after));
      }
    }
  }

  private void publish(OwnershipChangedEvent event) {
    try {
      context.publishEvent(event);
    } catch (Throwable e) { // the other services must still get their events
      Background.countFailure();
      log.error(
          "A listener threw an exception on {}. Later events are still published. Correct the listener in the stack trace",
          event,
          OneLine.trace(e));
    } finally {
      Thread.interrupted(); // by the listener: it must not reach the next one
    }
  }

  @Override
  public synchronized void destroy() {
    isClosed = true;
    cleanUp.forEach(Runnable::run);
    cleanUp.clear();
  }
}
