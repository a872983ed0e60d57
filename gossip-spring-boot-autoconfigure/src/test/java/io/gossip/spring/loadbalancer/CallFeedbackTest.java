package io.gossip.spring.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.GossipNode;
import io.gossip.spring.calls.CallTable;
import io.gossip.spring.discovery.GossipServiceInstance;
import io.gossip.spring.quarantine.Quarantine;
import io.gossip.spring.quarantine.ResponseTimes;
import io.gossip.spring.service.GossipInstance;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.service.Members;
import java.io.IOException;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.CompletionContext.Status;
import org.springframework.cloud.client.loadbalancer.DefaultRequest;
import org.springframework.cloud.client.loadbalancer.DefaultResponse;
import org.springframework.cloud.client.loadbalancer.Response;

class CallFeedbackTest {

  private final Quarantine quarantine = new Quarantine(Duration.ofMinutes(1));
  private final CallTracker feedback =
      new CallTracker(
          new CallTable(System::nanoTime),
          new GossipServices(() -> Members.view(Members.member("self", Map.of())), true),
          new CallFeedback(
              GossipNode.builder().build(),
              quarantine,
              new ResponseTimes(Duration.ofNanos(1), 8, System::nanoTime),
              null));

  @Test
  void aCallThatItsCallerInterruptedDoesNotCount() {
    fail(new IOException("interrupted", new InterruptedException()));
    begin("b");
    assertThat(quarantine.current().isEmpty()).isTrue();
  }

  @Test
  void aCallThatTimedOutCountsAsWaiting() {
    fail(new HttpTimeoutException("too long"));
    begin("b");
    assertThat(quarantine.current().size()).isEqualTo(1);
  }

  private void fail(IOException cause) {
    feedback.onComplete(
        new CompletionContext<>(Status.FAILED, cause, new DefaultRequest<>(), begin("a")));
  }

  private Response<ServiceInstance> begin(String member) {
    GossipInstance instance =
        Objects.requireNonNull(GossipInstance.of(Members.serving(member, "stock", 81)));
    Response<ServiceInstance> choice = new DefaultResponse(new GossipServiceInstance(instance));
    feedback.onStartRequest(new DefaultRequest<>(), choice);
    return choice;
  }
}
