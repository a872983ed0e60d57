package io.gossip.spring.otherregistry.registration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EurekaServerViewTest {

  private final EurekaServerView view = new EurekaServerView();

  @AfterEach
  void stop() {
    view.stop();
  }

  @ParameterizedTest
  @CsvSource({"UP DOWN, DOWN", "DOWN UP DOWN, DOWN", "DOWN UP UP, DOWN UP", "UP UP DOWN, UP DOWN"})
  void anAnswerThatLetsCallsBeginCountsOnlyIfTheServerRepeatsIt(String answers, String expected) {
    List<String> statuses = List.of(answers.split(" "));
    List<String> shown = new CopyOnWriteArrayList<>();
    AtomicInteger requests = new AtomicInteger();
    EurekaInstance instance = mock();
    when(instance.fetchInterval()).thenReturn(Duration.ofMillis(400));
    when(instance.askServer())
        .thenAnswer(call -> {
          EurekaEntry known = view.entry();
          if (known != null) {
            shown.add(known.status());
          }
          String status = statuses.get(Math.min(requests.getAndIncrement(), statuses.size() - 1));
          return new EurekaEntry(status, status.equals("UP") ? "UNKNOWN" : status, 0, Map.of());
        });

    view.update(instance);

    await().until(() -> requests.get() > statuses.size());
    assertThat(shown.stream().distinct()).containsExactly(expected.split(" "));
    assertThat(view.awaitsFirstAnswer()).isFalse();
  }
}
