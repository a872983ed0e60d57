package io.gossip.spring.addressee;

import io.gossip.spring.discovery.WebAddress;
import io.gossip.spring.lane.Lane;
import java.nio.charset.StandardCharsets;
import org.springframework.core.Ordered;
import org.springframework.http.MediaType;
import org.springframework.http.server.reactive.HttpHandler;
import org.springframework.http.server.reactive.HttpHandlerDecoratorFactory;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpResponse;
import reactor.core.publisher.Mono;

/**
 * Reads the addressee and the lane of each request of a WebFlux application, before all filters.
 */
public final class ReactiveReceiver implements HttpHandlerDecoratorFactory, Ordered {

  private final AddresseeCheck check;

  /** Creates the receiver. */
  public ReactiveReceiver(AddresseeCheck check) {
    this.check = check;
  }

  /** The decorator that is applied last gets a request first. */
  @Override
  public int getOrder() {
    return LOWEST_PRECEDENCE;
  }

  @Override
  public HttpHandler apply(HttpHandler application) {
    check.announce(Addressee.Server.WEB);
    return (request, response) -> {
      String header = request.getHeaders().getFirst(Addressee.HEADER);
      if (header == null) {
        return inLane(application, request, response);
      }
      Addressee addressee = new Addressee(header);
      return check.refuses(addressee, () -> WebAddress.ofSocket(request.getLocalAddress()))
          ? refuse(addressee, request, response)
          : inLane(application, withoutHeader(request), response)
              .doFirst(check.calls()::begin)
              .doFinally(_ -> check.calls().end());
    };
  }

  private Mono<Void> inLane(
      HttpHandler application, ServerHttpRequest request, ServerHttpResponse response) {
    String header = request.getHeaders().getFirst(Lane.HEADER);
    if (header == null) {
      return application.handle(request, response);
    }
    String lane = check.lanes().read(header);
    return lane == null
        ? application.handle(
            request.mutate().headers(all -> all.remove(Lane.HEADER)).build(), response)
        : application
            .handle(request, response)
            .contextWrite(context -> context.put(Lane.KEY, lane));
  }

  private static ServerHttpRequest withoutHeader(ServerHttpRequest request) {
    boolean isSigned =
        request.getHeaders().headerSet().stream()
            .flatMap(header -> header.getValue().stream())
            .anyMatch(Addressee::isNamedIn);
    return isSigned
        ? request
        : request.mutate().headers(all -> all.remove(Addressee.HEADER)).build();
  }

  private static Mono<Void> refuse(
      Addressee addressee, ServerHttpRequest request, ServerHttpResponse response) {
    String mark = addressee.mark(request.getMethod().name(), request.getURI().getRawPath());
    byte[] text = AddresseeCheck.REFUSAL.getBytes(StandardCharsets.US_ASCII);
    response.setRawStatusCode(Addressee.STATUS);
    response.getHeaders().set(Addressee.REFUSED, mark);
    response.getHeaders().setContentType(MediaType.TEXT_PLAIN);
    return response.writeWith(Mono.just(response.bufferFactory().wrap(text)));
  }
}
