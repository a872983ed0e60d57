package io.gossip.spring.actuate.dashboard;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.http.MediaType;
import org.springframework.http.codec.ServerSentEvent;
import org.springframework.util.MimeType;
import reactor.core.publisher.Flux;
import reactor.core.publisher.FluxSink;

/**
 * Responses with WebFlux. {@link ReactiveHeaders} adds the headers, because operations cannot set
 * any.
 */
final class ReactiveWeb implements Web {

  @Override
  public Object bytes(byte[] bytes, MimeType type) {
    return new WebEndpointResponse<>(bytes, type);
  }

  @Override
  public @Nullable Object stream(ViewChanges signals) {
    return signals.hasRoom()
        ? new WebEndpointResponse<>(new Sink(signals).events(), MediaType.TEXT_EVENT_STREAM)
        : null; // only the body of a response is streamed; Boot collects a bare Flux first
  }

  private static final class Sink implements OpenPage {

    private final ViewChanges signals;
    private volatile @Nullable FluxSink<ServerSentEvent<String>> sink;

    Sink(ViewChanges signals) {
      this.signals = signals;
    }

    /**
     * Returns the events for one subscriber. If it is slow, a newer event replaces the one that
     * waits. A client that has gone before the response begins never subscribes, so it does not
     * count as an open stream.
     */
    Flux<ServerSentEvent<String>> events() {
      return Flux.create(this::subscribed, FluxSink.OverflowStrategy.LATEST);
    }

    private void subscribed(FluxSink<ServerSentEvent<String>> subscriber) {
      sink = subscriber;
      if (signals.open(this)) {
        subscriber.onDispose(() -> signals.forget(this)); // runs at once if it has gone
      } else {
        subscriber.complete();
      }
    }

    @Override
    public void signal(long version) {
      send(
          ServerSentEvent.builder(Long.toString(version))
              .event(EVENT)
              .retry(Duration.ofMillis(RETRY_MILLIS))
              .build());
    }

    @Override
    public void beat() {
      send(ServerSentEvent.<String>builder().comment("").build());
    }

    private void send(ServerSentEvent<String> event) {
      FluxSink<ServerSentEvent<String>> subscriber = sink;
      if (subscriber != null) {
        subscriber.next(event);
      }
    }

    @Override
    public void end() {
      FluxSink<ServerSentEvent<String>> subscriber = sink;
      if (subscriber != null) {
        subscriber.complete();
      }
    }
  }
}
