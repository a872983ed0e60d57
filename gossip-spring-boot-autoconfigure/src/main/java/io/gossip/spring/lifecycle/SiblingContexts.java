package io.gossip.spring.lifecycle;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

/** The nodes and web servers in the child contexts of one application. Thread-safe. */
public final class SiblingContexts {

  private static final String BEAN = "gossipSiblingContexts";

  private record Server(ApplicationContext context, String serviceId, int port) {}

  private final List<ApplicationContext> nodes = new ArrayList<>();
  private final List<Server> servers = new ArrayList<>();

  private SiblingContexts() {}

  /** Returns the siblings of a context. The outermost parent keeps them. */
  public static SiblingContexts of(ApplicationContext context) {
    ApplicationContext root = context;
    while (root.getParent() != null) {
      root = root.getParent();
    }
    if (context.equals(root)
        || !(root instanceof ConfigurableApplicationContext outer)
        || !outer.isActive()) {
      return new SiblingContexts();
    }
    ConfigurableListableBeanFactory beans = outer.getBeanFactory();
    synchronized (SiblingContexts.class) {
      if (beans.getSingleton(BEAN) instanceof SiblingContexts known) {
        return known;
      }
      SiblingContexts siblings = new SiblingContexts();
      beans.registerSingleton(BEAN, siblings);
      return siblings;
    }
  }

  /** Notes that a context creates a node, and returns whether another open one has a node. */
  public synchronized boolean addNode(ApplicationContext context) {
    nodes.removeIf(other -> context.equals(other) || !isOpen(other));
    nodes.add(context);
    return nodes.size() > 1;
  }

  /** Notes a web server, and returns the port of another one that serves the same service. */
  synchronized OptionalInt addServer(ApplicationContext context, String serviceId, int port) {
    servers.removeIf(other -> context.equals(other.context()) || !isOpen(other.context()));
    OptionalInt earlier =
        servers.stream()
            .filter(other -> other.serviceId().equalsIgnoreCase(serviceId))
            .mapToInt(Server::port)
            .findFirst();
    servers.add(new Server(context, serviceId, port));
    return earlier;
  }

  private static boolean isOpen(ApplicationContext context) {
    return context instanceof ConfigurableApplicationContext other && other.isActive();
  }
}
