package io.gossip.spring.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.GossipNode;
import io.gossip.membership.Member;
import io.gossip.spring.calls.CallTable;
import io.gossip.spring.calls.CalledInstance;
import io.gossip.spring.discovery.GossipServiceInstance;
import io.gossip.spring.quarantine.Quarantine;
import io.gossip.spring.quarantine.ResponseTimes;
import io.gossip.spring.service.GossipInstance;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.service.Members;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.CompletionContext.Status;
import org.springframework.cloud.client.loadbalancer.DefaultRequest;
import org.springframework.cloud.client.loadbalancer.DefaultResponse;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.web.servlet.function.ServerResponse;

class CallTrackerTest {

  private final Member member = Members.serving("a", "stock", 81);
  private final ServiceInstance instance =
      new GossipServiceInstance(Objects.requireNonNull(GossipInstance.of(member)));
  private final AtomicLong now = new AtomicLong();
  private final Request<Object> request = new DefaultRequest<>();
  private final CallTracker tracker =
      new CallTracker(
          new CallTable(now::get),
          new GossipServices(() -> Members.view(member), true),
          new CallFeedback(
              GossipNode.builder().build(),
              new Quarantine(Duration.ofSeconds(2)),
              new ResponseTimes(Duration.ofMillis(300), 8, now::get),
              null));

  @Test
  void aWaitingCallIsShownUntilABlockingClientIsInterrupted() {
    tracker.onStartRequest(request, new DefaultResponse(instance));
    now.set(600_000_000);
    assertThat(tracker.current())
        .containsExactly(new CalledInstance("stock", "a", 1, 0, 0, 1, null, 2.0));
    tracker.onComplete(
        new CompletionContext<>(
            Status.FAILED,
            new IOException(new InterruptedException()),
            request,
            new DefaultResponse(instance)));
    assertThat(tracker.current())
        .containsExactly(new CalledInstance("stock", "a", 1, 0, 0, 0, 600.0, 0.0));
  }

  @ParameterizedTest
  @CsvSource({"200, 0", "404, 0", "429, 1", "500, 1"})
  void aCallOfTheGatewayForWebMvcCountsOnceForItsMember(int status, long failed) {
    Response<ServiceInstance> wrapped =
        new DefaultResponse(
            new DefaultServiceInstance(null, "stock", instance.getHost(), 81, false));
    tracker.onStartRequest(request, wrapped);
    tracker.onComplete(
        new CompletionContext<>(
            Status.SUCCESS, request, wrapped, ServerResponse.status(status).build()));
    tracker.cancelled(wrapped);
    assertThat(tracker.current())
        .singleElement()
        .matches(
            each -> each.instance().equals("a") && each.failed() == failed && each.underWay() == 0);
  }
}
