package io.gossip.spring.settings;

import static io.gossip.spring.settings.Applications.local;
import static io.gossip.spring.settings.Applications.set;
import static org.assertj.core.api.Assertions.assertThat;

import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.Order;
import org.springframework.util.Assert;

class FailingListenerTest {
  static class Listeners {
    final List<String> heard = new CopyOnWriteArrayList<>();
    volatile boolean isMended;

    @Order(1)
    @EventListener(SettingsChangedEvent.class)
    void first() {
      Assert.state(isMended, "the database is down");
      heard.add("first");
    }

    @Order(2)
    @EventListener(SettingsChangedEvent.class)
    void second() {
      heard.add("second");
    }
  }

  static class Swap {
    @Value("${shop.url:here}")
    String url = "";

    @EventListener(SettingsChangedEvent.class)
    void connect() throws SQLException {
      DriverManager.getConnection(url).close();
    }
  }

  @Test
  void laterListenersAreStillTold() {
    local(Listeners.class)
        .run(context -> {
          assertThat(set(context, "shop.limit", "5").needRestart()).hasSize(1);
          assertThat(context.getBean(Listeners.class).heard).containsExactly("second");
        });
  }

  @Test
  void writeOfTheSameValueTriesAgainUntilItWorks() {
    local(Listeners.class)
        .run(context -> {
          Listeners listeners = context.getBean(Listeners.class);
          set(context, "shop.limit", "5");
          listeners.isMended = true;

          assertThat(set(context, "shop.limit", "5").needRestart()).isEmpty();
          set(context, "shop.limit", "5");
          assertThat(listeners.heard).containsOnlyOnce("first");
        });
  }

  @Test
  void adviceToRestartDoesNotHideTheFailure() {
    local(Swap.class)
        .run(context ->
            assertThat(set(context, "shop.url", "nowhere").needRestart().values())
                .singleElement()
                .asString()
                .contains("has thrown SQLException"));
  }
}
