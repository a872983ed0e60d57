package io.gossip.spring.fleet.eureka;

import io.netty.handler.codec.http.HttpRequest;
import java.util.concurrent.CompletionStage;

/** Passes each request to the part that answers it. Not thread-safe. */
record Routes(ReadRoutes reads, WriteRoutes writes) {

  /** Returns whether the request would get a better answer a moment later. */
  boolean isEarly(HttpRequest head) {
    return !EurekaRequest.onlyReads(head) && writes.isEarly(head.method());
  }

  CompletionStage<Reply> answer(HttpRequest head, byte[] body, String client) {
    try {
      EurekaRequest request = EurekaRequest.of(head, body, client);
      if (request == null) {
        return Reply.refusal(
                Outcome.NOT_FOUND,
                "The URL of a client must end with /eureka. The list is at /eureka/apps. Write a slash in an id as %2F")
            .now();
      }
      return EurekaRequest.onlyReads(head) ? reads.answer(request).now() : writes.answer(request);
    } catch (IllegalArgumentException e) {
      return Reply.refusal(Outcome.MALFORMED, String.valueOf(e.getMessage())).now();
    }
  }
}
