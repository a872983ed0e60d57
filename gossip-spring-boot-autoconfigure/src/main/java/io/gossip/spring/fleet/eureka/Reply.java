package io.gossip.spring.fleet.eureka;

import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpChunkedInput;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The response to one request. */
final class Reply {

  /** It has no text, because Spring's clients would try to read that as an instance. */
  static final Reply NOT_FOUND = new Reply(Outcome.NOT_FOUND, Body.EMPTY, Map.of());

  static final Reply OK = new Reply(Outcome.OK, Body.EMPTY, Map.of());
  static final Reply REGISTERED = new Reply(Outcome.REGISTERED, Body.EMPTY, Map.of());
  static final Reply UNSUPPORTED =
      refusal(Outcome.UNSUPPORTED, "Eureka's protocol has no such request");
  static final Reply UNAUTHORIZED =
      new Reply(
          Outcome.UNAUTHORIZED,
          Body.EMPTY,
          Map.of("WWW-Authenticate", "Basic realm=\"gossip.eureka\""));

  final Outcome outcome;
  final Body body;
  private final Map<String, String> headers;

  private Reply(Outcome outcome, Body body, Map<String, String> headers) {
    this.outcome = outcome;
    this.body = body;
    this.headers = headers;
  }

  static Reply document(Format format, Body body) {
    Map<String, String> headers = new HashMap<>();
    headers.put("Content-Type", format.isJson() ? "application/json" : "application/xml");
    if (format.isCompressed()) {
      headers.put("Content-Encoding", "gzip");
    }
    return new Reply(Outcome.OK, body, headers);
  }

  static Reply refusal(Outcome outcome, String reason) {
    return new Reply(outcome, Body.of(reason), Map.of("Content-Type", "text/plain;charset=UTF-8"));
  }

  /** Returns a response with the reason, where clients allow one. */
  static Reply of(Outcome outcome, String reason) {
    return switch (outcome) {
      case OK -> OK;
      case NOT_FOUND -> NOT_FOUND;
      default -> refusal(outcome, reason);
    };
  }

  CompletionStage<Reply> now() {
    return CompletableFuture.completedStage(this);
  }

  HttpResponse head() {
    HttpResponse head =
        new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(outcome.status));
    headers.forEach(head.headers()::set);
    head.headers()
        .set("Connection", "close")
        .set("Cache-Control", "no-store")
        .setInt("Content-Length", body.length());
    return head;
  }

  HttpChunkedInput bodyInPieces() {
    return new HttpChunkedInput(new BodyInput(body));
  }
}
