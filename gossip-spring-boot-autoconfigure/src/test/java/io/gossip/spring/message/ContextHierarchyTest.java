package io.gossip.spring.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.spring.autoconfigure.GossipMessagesAutoConfiguration;
import io.gossip.spring.message.Inbox.Price;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

/** Checks the delivery in parent and child contexts, which have no node here. */
class ContextHierarchyTest {

  private static final Class<?> AUTO = GossipMessagesAutoConfiguration.class;
  private static final Price EARLY = new Price("apple", 1);
  private static final Price LATE = new Price("apple", 2);

  private final Deque<ConfigurableApplicationContext> contexts = new ArrayDeque<>();

  @AfterEach
  void close() {
    contexts.forEach(ConfigurableApplicationContext::close);
  }

  @Test
  void eachContextGetsEachMessageOnce() {
    var parent = start(start(null, Inbox.class), Inbox.class, AUTO);
    var configured = start(parent, Inbox.class, AUTO);
    var plain = start(parent, Inbox.class);
    configured.getBean(ClusterMessages.class).publish(EARLY);
    plain.getBean(ClusterMessages.class).publish(LATE);
    contexts.forEach(each -> each.getBean(Inbox.class).expect(EARLY, LATE));
  }

  @Test
  void childGetsWhatArrivesWhileItStarts() {
    start(start(null, AUTO), Publisher.class, Inbox.class, AUTO).getBean(Inbox.class).expect(EARLY);
  }

  @Test
  void parentGoesOnAfterAChildHasFailedOrClosed() {
    var parent = start(null, Inbox.class, AUTO);
    var child = start(parent, Inbox.class, AUTO);
    Inbox closed = child.getBean(Inbox.class);
    child.close();
    assertThatThrownBy(() -> start(parent, Publisher.class, Broken.class, AUTO))
        .hasRootCauseMessage("broken");
    parent.getBean(ClusterMessages.class).publish(LATE);
    parent.getBean(Inbox.class).expect(EARLY, LATE);
    assertThat(closed.received).isEmpty();
  }

  private ConfigurableApplicationContext start(
      @Nullable ApplicationContext parent, Class<?>... beans) {
    var context = new AnnotationConfigApplicationContext();
    contexts.push(context);
    context.setParent(parent);
    context.register(beans);
    context.refresh();
    return context;
  }

  static class Publisher {
    Publisher(ClusterMessages messages) {
      messages.publish(EARLY);
    }
  }

  static class Broken {
    Broken() {
      throw new IllegalStateException("broken");
    }
  }
}
