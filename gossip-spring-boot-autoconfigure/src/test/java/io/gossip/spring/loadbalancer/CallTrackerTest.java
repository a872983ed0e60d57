package io.gossip.spring.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.Member;
import io.gossip.spring.addressee.Addressee;
import io.gossip.spring.loadbalancer.calls.Call;
import io.gossip.spring.loadbalancer.calls.CalledInstance;
import io.gossip.spring.loadbalancer.clients.AttemptRules;
import io.gossip.spring.service.Members;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.client.loadbalancer.RequestDataContext;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.http.HttpCookie;
import org.springframework.http.HttpMethod;
import org.springframework.mock.http.server.reactive.MockServerHttpRequest;
import org.springframework.web.servlet.function.ServerResponse;

class CallTrackerTest {

  private final Member member =
      Members.with(Members.serving("a", "stock", 81), "service.instance", "first"); // at 10.0.0.1
  private ServiceInstance instance = Stock.instance(member);
  private final Stock stock = new Stock(() -> Members.view(member), null, true);
  private Request<Object> request = new DefaultRequest<>();
  private boolean isPortClosed;
  private final CallTracker tracker =
      new CallTracker(
          "stock",
          new Addressee.Cluster("production"),
          stock.choices.of("stock"),
          new AttemptRules(true, true, null),
          callee -> isPortClosed,
          (attributes, failure) -> {});

  @Test
  void aWaitingCallIsShownUntilABlockingClientIsInterrupted() {
    tracker.onStartRequest(request, new DefaultResponse(instance));
    stock.now.set(1_000_000_000);
    assertThat(stock.table.called())
        .containsExactly(new CalledInstance("stock", "a", 1, 0, 0, 1, null, 4.0));
    end(new IOException(new InterruptedException()));
    assertThat(stock.table.called())
        .singleElement()
        .matches(each -> each.underWay() == 0 && each.failed() == 0);
  }

  @Test
  void aCallWhoseConnectionIsClosedNoLongerWaits() {
    fail(new SocketException("Connection reset"));
    stock.now.set(60_000_000_000L);
    assertThat(stock.table.called())
        .containsExactly(new CalledInstance("stock", "a", 1, 1, 0, 0, null, 0.0));
  }

  @ParameterizedTest
  @CsvSource({
    "'Connection refused: /10.0.0.1:81', false, 1",
    "'Connection refused: /10.0.0.1:8180', false, 0",
    "'Connection refused: /110.0.0.1:81', false, 0",
    "'Connect to http://login:81 failed', false, 0",
    "Connection refused, false, 0",
    "Connection refused, true, 1"
  })
  void aFailedConnectionIsTheInstancesIfItIsNamedOrItsPortIsClosed(
      String message, boolean isClosed, int avoided) {
    isPortClosed = isClosed;
    fail(new ConnectException(message));
    assertThat(stock.table.avoided()).isEqualTo(avoided);
  }

  @ParameterizedTest
  @CsvSource({"GET, 500, BROKEN", "GET, 5, REFUSED", "POST, 500, REFUSED"})
  void aRefusalAfterALaterCallWasAnsweredMayHideAFirstTryOfTheClient(
      String method, long millisLater, Call.End end) {
    isPortClosed = true;
    request =
        new DefaultRequest<>(
            new RequestDataContext(
                new RequestData(
                    MockServerHttpRequest.method(HttpMethod.valueOf(method), "/").build())));
    tracker.onStartRequest(request, new DefaultResponse(instance));
    Call call = Objects.requireNonNull(stock.table.of("stock").find(request));
    stock.now.addAndGet(millisLater * 1_000_000);
    stock.called(member, Call.End.ANSWERED);

    ConnectException refusal = new ConnectException();
    refusal.setStackTrace(
        new StackTraceElement[] {
          new StackTraceElement(
              "jdk.internal.net.http.PlainHttpConnection", "connectAsync", null, 1)
        });
    end(refusal);

    assertThat(call.end()).isEqualTo(end);
  }

  @Test
  void aGatewaysFailureAfterTheInstanceHasAnsweredIsNotItsOwn() {
    RequestData data =
        new RequestData(MockServerHttpRequest.get("/").build(), Map.of(CallTracker.ANSWER, "200"));
    request = new DefaultRequest<>(new RequestDataContext(data));
    fail(new IOException("Broken pipe"));
    assertThat(stock.table.called())
        .singleElement()
        .matches(each -> each.failed() == 0 && each.underWay() == 0);
  }

  @ParameterizedTest
  @CsvSource({"200, 0", "404, 0", "429, 1", "500, 1"})
  void aCallOfTheGatewayForWebMvcCountsOnceForItsMember(int status, long failed) {
    Response<ServiceInstance> wrapped =
        new DefaultResponse(
            new DefaultServiceInstance(null, "stock", instance.getHost(), 81, false));
    tracker.onStartRequest(request, wrapped);
    for (int i = 0; i < 2; i++) {
      tracker.onComplete(
          new CompletionContext<>(
              Status.SUCCESS, request, wrapped, ServerResponse.status(status).build()));
    }
    assertThat(stock.table.called())
        .singleElement()
        .matches(
            each -> each.instance().equals("a") && each.failed() == failed && each.underWay() == 0);
  }

  @ParameterizedTest
  @CsvSource({"first, true, 0", "b, true, 1", "first, false, 0", "b, false, 1"})
  void aCallIsThatOfASessionIfACookieNamesItsInstance(String cookie, boolean hasId, int avoided) {
    stock.listed();
    if (!hasId) { // as the gateway for Web MVC reports it
      instance = new DefaultServiceInstance(null, "stock", instance.getHost(), 81, false);
    }
    Member peer = Members.serving("b", "stock", 82);
    stock.table.of("stock").list(List.of(member.identity(), peer.identity()));
    Response<ServiceInstance> choice = new DefaultResponse(instance);
    tracker.onStartRequest(request, choice);
    tracker.onComplete(
        new CompletionContext<>(Status.SUCCESS, request, choice, ServerResponse.ok().build()));
    RequestData data =
        new RequestData(
            MockServerHttpRequest.get("/").cookie(new HttpCookie("instance", cookie)).build());

    for (int i = 0; i < 10; i++) {
      stock.now.addAndGet(50_000_000);
      request = new DefaultRequest<>(new RequestDataContext(data));
      fail(new SocketException("Connection reset"));
    }

    assertThat(stock.table.avoided()).isEqualTo(avoided);
  }

  private void fail(IOException cause) {
    tracker.onStartRequest(request, new DefaultResponse(instance));
    end(cause);
  }

  private void end(IOException cause) {
    tracker.onComplete(
        new CompletionContext<>(Status.FAILED, cause, request, new DefaultResponse(instance)));
  }
}
