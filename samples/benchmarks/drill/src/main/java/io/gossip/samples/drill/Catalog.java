package io.gossip.samples.drill;

import io.gossip.GossipNode;
import io.gossip.spring.event.GossipMemberEvent;
import java.io.IOException;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.context.event.EventListener;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** The work of the application, with three places where it can hang or fail. */
@RestController
class Catalog implements ApplicationRunner {
  private final GossipNode node;
  private final Hooks hooks;

  Catalog(GossipNode node, Hooks hooks) {
    this.node = node;
    this.hooks = hooks;
  }

  @Override
  public void run(ApplicationArguments arguments) throws InterruptedException {
    hooks.waitWhileOn("runner");
  }

  @GetMapping("/book")
  String book() throws InterruptedException {
    hooks.waitWhileOn("calls");
    return node.id().value();
  }

  @EventListener(GossipMemberEvent.class)
  void memberChanged() throws InterruptedException, IOException {
    hooks.waitWhileOn("listener");
    if (hooks.isOn("exception")) {
      throw new IOException("the catalog cannot be written");
    }
  }
}
