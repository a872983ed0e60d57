package io.gossip.spring.loadbalancer.clients;

import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.util.AbstractList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.StreamingHttpOutputMessage;
import org.springframework.http.client.ClientHttpRequest;
import org.springframework.http.client.ClientHttpResponse;

/**
 * A request of a {@link WatchedRequestFactory}. It tells the attempts whether it was sent, and is
 * ended when its instance is lost.
 */
final class WatchedRequest implements ClientHttpRequest, StreamingHttpOutputMessage {

  /** A body that proves that its request was not sent, as long as no client has taken it. */
  private static final class WatchedBody implements Body {

    private final Body body;
    private int writes;
    private @Nullable IOException refusal;

    WatchedBody(Body body) {
      this.body = body;
    }

    @Override
    public void writeTo(OutputStream client) throws IOException {
      synchronized (this) {
        writes++;
      }
      try {
        body.writeTo(client);
        client.flush(); // Jetty's stream exists before the connection, and waits for it here
      } catch (IOException e) {
        synchronized (this) {
          refusal = e;
        }
        throw e;
      }
    }

    @Override
    public boolean repeatable() {
      return body.repeatable();
    }

    /** Returns whether a failure to connect is that of the first request, and not of a redirect. */
    synchronized boolean precedes(IOException failure) {
      return writes == 0 || (writes == 1 && failure.equals(refusal));
    }
  }

  private final ClientHttpRequest request;
  private final BlockingAttempts attempts;
  private final @Nullable Attempt toEnd;
  private final boolean sendsHeadersFirst;
  private @Nullable WatchedBody body;
  private volatile boolean wereHeadersRead;

  /**
   * Creates it.
   *
   * @param request is a {@link StreamingHttpOutputMessage}
   * @param toEnd {@code null} if the client cannot be ended
   * @param sendsHeadersFirst whether the client reads the headers when it has a connection, and may
   *     follow a redirect before another thread begins to read the body
   */
  WatchedRequest(
      ClientHttpRequest request,
      BlockingAttempts attempts,
      @Nullable Attempt toEnd,
      boolean sendsHeadersFirst) {
    this.sendsHeadersFirst = sendsHeadersFirst;
    this.request = request;
    this.attempts = attempts;
    this.toEnd = toEnd;
  }

  @Override
  public void setBody(Body content) {
    body = isSafe() ? null : new WatchedBody(content);
    ((StreamingHttpOutputMessage) request).setBody(body == null ? content : body);
  }

  @Override
  public ClientHttpResponse execute() throws IOException {
    boolean isUnsent = false;
    if (body != null && sendsHeadersFirst) {
      watchHeaders();
    }
    try {
      return toEnd == null || toEnd.rules().lost() == null
          ? request.execute()
          : new EndableResponse(attempts.interruptibly(request::execute), toEnd);
    } catch (IOException e) {
      isUnsent = body != null && body.precedes(e) && !wereHeadersRead;
      throw e;
    } finally {
      if (!isSafe()) {
        attempts.noteRequest(isUnsent);
      }
    }
  }

  @Override
  public OutputStream getBody() throws IOException {
    return request.getBody();
  }

  @Override
  public HttpMethod getMethod() {
    return request.getMethod();
  }

  @Override
  public URI getURI() {
    return request.getURI();
  }

  @Override
  public HttpHeaders getHeaders() {
    return request.getHeaders();
  }

  @Override
  public Map<String, Object> getAttributes() {
    return request.getAttributes();
  }

  private void watchHeaders() {
    for (String name : List.copyOf(getHeaders().headerNames())) {
      List<String> values = getHeaders().getOrEmpty(name);
      getHeaders()
          .put(
              name,
              new AbstractList<>() {
                @Override
                public String get(int index) {
                  wereHeadersRead = true;
                  return values.get(index);
                }

                @Override
                public int size() {
                  return values.size();
                }
              });
    }
  }

  private boolean isSafe() {
    return Requests.isSafe(getMethod().name());
  }
}
