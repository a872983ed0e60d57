package io.gossip.spring.loadbalancer.clients;

import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;
import org.reactivestreams.Publisher;
import org.springframework.core.ParameterizedTypeReference;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.http.ZeroCopyHttpOutputMessage;
import org.springframework.http.client.reactive.ClientHttpRequest;
import org.springframework.http.client.reactive.ClientHttpRequestDecorator;
import org.springframework.web.reactive.function.BodyInserter;
import org.springframework.web.reactive.function.BodyInserters;
import org.springframework.web.reactive.function.client.ClientRequest;
import reactor.core.publisher.Mono;

/**
 * What a connector has done with the request of one {@code WebClient} call, as its {@link
 * LastFilter} sees it. Reactor Netty writes a request only when it has a connection. The others do
 * that first, and most subscribe to its body only when they have one. Thread-safe.
 */
final class WebClientRequest {

  /** The classes of the bodies that are values. A publisher may give its data only once. */
  private static final Set<Class<?>> VALUES =
      Set.copyOf(
          Stream.of(
                  BodyInserters.empty(),
                  BodyInserters.fromValue(""),
                  BodyInserters.fromValue("", new ParameterizedTypeReference<String>() {}),
                  BodyInserters.fromFormData("", ""))
              .<Class<?>>map(Object::getClass)
              .toList());

  private final ClientRequest original;
  private final Attempts attempts;
  private final boolean isSafe;
  private final boolean isValue;
  private boolean wasSeen;

  /** Whether a filter has replaced the body, and so may have read the original one. */
  private boolean wasReplaced;

  /** How often a connector has begun to write it. A filter may send it several times. */
  private int writes;

  private int bodiesHandedOver;
  private boolean wasRead;

  WebClientRequest(ClientRequest request, Attempts attempts) {
    original = request;
    this.attempts = attempts;
    isSafe = Requests.isSafe(request.method().name());
    isValue = VALUES.contains(request.body().getClass());
  }

  /** Returns what the connector gets in place of this request. */
  synchronized ClientRequest watch(ClientRequest request) {
    if (isSafe && isValue) {
      return request;
    }
    Attempt attempt = attempts.last();
    if (attempt == null || !attempt.goesTo(request.url())) { // a filter has sent it elsewhere
      wasRead |= !Requests.isSafe(request.method().name());
      return request;
    }
    BodyInserter<?, ? super ClientHttpRequest> body = request.body();
    wasSeen = true;
    wasReplaced |= !body.equals(original.body());
    return ClientRequest.from(request)
        .body((message, context) -> insert(body, message, context, attempt))
        .build();
  }

  /** Returns whether the body can be written again after a connector has read it. */
  boolean isValue() {
    return isValue;
  }

  synchronized Sent sent() {
    boolean isUnsent = wasSeen && !wasRead && writes <= bodiesHandedOver;
    if (isValue) {
      return isUnsent ? Sent.NEVER : Sent.PERHAPS;
    }
    return isUnsent && writes == 0 && !wasReplaced ? Sent.NEVER : Sent.FOR_GOOD;
  }

  private Mono<Void> insert(
      BodyInserter<?, ? super ClientHttpRequest> body,
      ClientHttpRequest message,
      BodyInserter.Context context,
      Attempt attempt) {
    synchronized (this) {
      writes++;
    }
    Message watched =
        message instanceof ZeroCopyHttpOutputMessage
            ? new ZeroCopyMessage(message, attempt)
            : new Message(message, attempt);
    return body.insert(watched, context)
        .doOnError(failure -> {
          if (!watched.hasBody && !message.isCommitted()) {
            attempt.uploadFailed(); // a value could not be made, or encoded
          }
        });
  }

  private synchronized void noteRead() {
    wasRead = true;
  }

  private class Message extends ClientHttpRequestDecorator {

    private final Attempt attempt;
    volatile boolean hasBody;

    Message(ClientHttpRequest message, Attempt attempt) {
      super(message);
      this.attempt = attempt;
    }

    @Override
    public Mono<Void> writeWith(Publisher<? extends DataBuffer> body) {
      return super.writeWith(watched(body));
    }

    @Override
    public Mono<Void> writeAndFlushWith(Publisher<? extends Publisher<? extends DataBuffer>> body) {
      return super.writeAndFlushWith(watched(body));
    }

    private <T> Publisher<T> watched(Publisher<T> body) {
      hasBody = true;
      if (getHeaders().getContentLength() != 0) { // nobody reads an empty one
        synchronized (WebClientRequest.this) {
          bodiesHandedOver++;
        }
      }
      return AwaitedFlux.inFormOf(
          body, Uploads.watched(body, attempt).doOnSubscribe(any -> noteRead()));
    }
  }

  private final class ZeroCopyMessage extends Message implements ZeroCopyHttpOutputMessage {

    ZeroCopyMessage(ClientHttpRequest message, Attempt attempt) {
      super(message, attempt);
    }

    @Override
    public Mono<Void> writeWith(Path file, long position, long count) {
      noteRead();
      return ((ZeroCopyHttpOutputMessage) getDelegate()).writeWith(file, position, count);
    }
  }
}
