package io.gossip.spring.eureka;

import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpChunkedInput;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.stream.ChunkedStream;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The response to one request. */
final class Reply {

  /** It has no text, because Spring's clients would try to read that as an instance. */
  static final Reply NOT_FOUND = new Reply(Outcome.NOT_FOUND, new byte[0], Map.of());

  static final Reply OK = new Reply(Outcome.OK, new byte[0], Map.of());
  static final Reply REGISTERED = new Reply(Outcome.REGISTERED, new byte[0], Map.of());
  static final Reply UNSUPPORTED =
      refusal(Outcome.UNSUPPORTED, "Eureka's protocol has no such request");
  static final Reply UNAUTHORIZED =
      new Reply(
          Outcome.UNAUTHORIZED,
          new byte[0],
          Map.of("WWW-Authenticate", "Basic realm=\"gossip.eureka\""));

  private static final int PIECE_SIZE = 16 << 10;

  final Outcome outcome;
  final byte[] body;
  private final Map<String, String> headers;

  private Reply(Outcome outcome, byte[] body, Map<String, String> headers) {
    this.outcome = outcome;
    this.body = body;
    this.headers = headers;
  }

  static Reply document(Format format, byte[] body) {
    Map<String, String> headers = new HashMap<>();
    headers.put("Content-Type", format.isJson() ? "application/json" : "application/xml");
    if (format.isCompressed()) {
      headers.put("Content-Encoding", "gzip");
    }
    return new Reply(Outcome.OK, body, headers);
  }

  static Reply refusal(Outcome outcome, String reason) {
    return new Reply(
        outcome,
        reason.getBytes(StandardCharsets.UTF_8),
        Map.of("Content-Type", "text/plain;charset=UTF-8"));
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
        .setInt("Content-Length", body.length);
    return head;
  }

  /** Netty would otherwise copy a whole list for each client that reads it. */
  HttpChunkedInput bodyInPieces() {
    return new HttpChunkedInput(new ChunkedStream(new ByteArrayInputStream(body), PIECE_SIZE));
  }
}
