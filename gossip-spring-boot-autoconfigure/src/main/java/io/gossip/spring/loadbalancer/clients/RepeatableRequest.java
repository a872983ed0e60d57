package io.gossip.spring.loadbalancer.clients;

import io.gossip.spring.addressee.Addressee;
import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.util.Collection;
import java.util.Objects;
import org.springframework.aop.support.AopUtils;
import org.springframework.cloud.gateway.server.mvc.handler.ProxyExchange;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.web.servlet.function.ServerRequest;

/**
 * A request of the gateway for Web MVC that can go to another address while no client has read its
 * body. Some HTTP clients begin to read before they have a connection.
 */
final class RepeatableRequest implements ProxyExchange.Request {

  private final ProxyExchange.Request request;
  private final ServerRequest incoming;
  private final Attempts attempts;
  private URI uri;
  private volatile boolean wasRead;

  RepeatableRequest(ProxyExchange.Request request, Attempts attempts) {
    this.attempts = attempts;
    this.request = request;
    uri = Objects.requireNonNull(request.getUri());
    ServerRequest original = request.getServerRequest();
    HttpServletRequest watched =
        new HttpServletRequestWrapper(original.servletRequest()) {
          @Override
          public ServletInputStream getInputStream() throws IOException {
            return new Body(super.getInputStream());
          }
        };
    incoming =
        (ServerRequest)
            Proxy.newProxyInstance(
                ServerRequest.class.getClassLoader(),
                new Class<?>[] {ServerRequest.class},
                (proxy, method, arguments) ->
                    method.getName().equals("servletRequest")
                        ? watched
                        : AopUtils.invokeJoinpointUsingReflection(original, method, arguments));
  }

  /** Only a request with a body can be proved to be unsent. */
  Sent sent() {
    if (wasRead) {
      return Sent.FOR_GOOD;
    }
    try {
      return request.getServerRequest().servletRequest().getInputStream().isFinished()
          ? Sent.PERHAPS
          : Sent.NEVER;
    } catch (IOException | IllegalStateException e) { // a filter has taken the body as text
      return Requests.isSafe(getMethod().name()) ? Sent.PERHAPS : Sent.FOR_GOOD;
    }
  }

  /** Returns whether a client has begun to read the body, which cannot be read again. */
  boolean wasRead() {
    return wasRead;
  }

  void sendTo(URI other) {
    uri = other;
  }

  @Override
  public URI getUri() {
    return uri;
  }

  @Override
  public ServerRequest getServerRequest() {
    return incoming;
  }

  @Override
  public HttpMethod getMethod() {
    return request.getMethod();
  }

  @Override
  public HttpHeaders getHeaders() {
    String header = Objects.requireNonNull(attempts.last()).headerFor(uri);
    if (header == null) {
      return request.getHeaders();
    }
    HttpHeaders headers = HttpHeaders.copyOf(request.getHeaders());
    headers.set(Addressee.HEADER, header);
    return headers;
  }

  @Override
  public Collection<ProxyExchange.ResponseConsumer> getResponseConsumers() {
    return request.getResponseConsumers();
  }

  private final class Body extends ServletInputStream {
    private final ServletInputStream in;

    Body(ServletInputStream in) {
      this.in = in;
    }

    @Override
    public int read() throws IOException {
      return fromBrowser(in::read);
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
      return fromBrowser(() -> in.read(buffer, offset, length));
    }

    private int fromBrowser(BlockingAttempts.Sender<Integer, IOException> read) throws IOException {
      if (!in.isFinished()) {
        wasRead = true;
      }
      Attempt attempt = Objects.requireNonNull(attempts.last());
      attempt.call().setWaitsForCaller(true);
      try {
        return read.send();
      } catch (IOException e) {
        attempt.uploadFailed();
        throw e;
      } finally {
        attempt.call().setWaitsForCaller(false);
      }
    }

    @Override
    public boolean isFinished() {
      return in.isFinished();
    }

    @Override
    public boolean isReady() {
      return in.isReady();
    }

    @Override
    public void setReadListener(ReadListener listener) {
      in.setReadListener(listener);
    }
  }
}
