package io.gossip.spring.fleet.eureka;

import io.gossip.swim.TokenBucket;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpRequest;
import java.net.InetAddress;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ConcurrentLruCache;

/** Refuses the requests that come too fast or without the password. Not thread-safe. */
final class RequestGuard {

  /** Behind a proxy, all clients have one address. Each asks three times in half a minute. */
  private static final int PER_SECOND = 2_000;

  private static final int MAX_ADDRESSES = 1024;

  private record Limits(TokenBucket requests, PasswordGuesses guesses) {
    Limits(long now) {
      this(TokenBucket.perSecond(PER_SECOND, now), new PasswordGuesses(now));
    }
  }

  private final @Nullable Password password;
  private final boolean isReadingOpen;
  private final LongSupplier nanoTime;
  private final ConcurrentLruCache<InetAddress, Limits> limits;

  RequestGuard(@Nullable Password password, boolean isReadingOpen, LongSupplier nanoTime) {
    this.password = password;
    this.isReadingOpen = isReadingOpen;
    this.nanoTime = nanoTime;
    this.limits =
        new ConcurrentLruCache<>(MAX_ADDRESSES, client -> new Limits(nanoTime.getAsLong()));
  }

  /** Returns {@code null} if the request may be answered. */
  @Nullable Reply refusal(HttpRequest request, InetAddress client) {
    Limits ofClient = limits.get(client);
    long now = nanoTime.getAsLong();
    if (!ofClient.requests.take(now, 1)) {
      return Reply.refusal(
          Outcome.LIMITED, "One address may send " + PER_SECOND + " requests a second");
    }
    if (!EurekaRequest.onlyReads(request) && request.headers().contains(HttpHeaderNames.ORIGIN)) {
      // Any page in a developer's browser could otherwise register at a port on loopback.
      return Reply.refusal(Outcome.FORBIDDEN, "A web page may not write. Send no header Origin");
    }
    if (password == null || (isReadingOpen && EurekaRequest.onlyReads(request))) {
      return null;
    }
    String credential = request.headers().get(HttpHeaderNames.AUTHORIZATION);
    if (credential == null) {
      return Reply.UNAUTHORIZED;
    }
    if (ofClient.guesses.areUsedUp(now)) {
      return Reply.refusal(
          Outcome.LIMITED,
          "One address may send " + PasswordGuesses.PER_SECOND + " wrong passwords a second");
    }
    if (password.isIn(credential)) {
      return null;
    }
    ofClient.guesses.noteWrong(credential, now);
    return Reply.UNAUTHORIZED;
  }

  boolean hasPassword(HttpRequest request) {
    return password != null && password.isIn(request.headers().get(HttpHeaderNames.AUTHORIZATION));
  }
}
