package io.gossip.spring.actuate.dashboard;

import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.http.server.ServerHttpResponse;
import org.springframework.util.MimeType;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

/** Responses with Spring MVC, which takes the return value of an operation as it is. */
final class ServletWeb implements Web {

  @Override
  public Object bytes(byte[] bytes, MimeType type) {
    HttpHeaders headers = new HttpHeaders();
    Headers.ALL.forEach(headers::set);
    headers.setContentType(MediaType.asMediaType(type));
    return new ResponseEntity<>(bytes, headers, 200);
  }

  @Override
  public @Nullable Object stream(ViewChanges signals) {
    Emitter emitter = new Emitter(signals);
    return signals.open(emitter) ? emitter : null;
  }

  private static final class Emitter extends SseEmitter implements OpenPage {

    Emitter(ViewChanges signals) {
      super(0L); // no timeout: ViewChanges ends the stream
      onCompletion(() -> signals.forget(this));
    }

    @Override
    protected void extendResponse(ServerHttpResponse response) {
      super.extendResponse(response);
      Headers.ALL.forEach(response.getHeaders()::set);
    }

    @Override
    public void signal(long version) throws IOException {
      send(event().reconnectTime(RETRY_MILLIS).name(EVENT).data(Long.toString(version)));
    }

    @Override
    public void beat() throws IOException {
      send(event().comment(""));
    }

    @Override
    public void end() {
      complete();
    }
  }
}
