package io.gossip.spring.loadbalancer.clients;

import io.gossip.spring.addressee.Addressee;
import java.io.IOException;
import java.net.SocketException;
import org.springframework.cloud.client.loadbalancer.ServiceRequestWrapper;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpRequest;
import org.springframework.http.client.ClientHttpRequestExecution;
import org.springframework.http.client.ClientHttpResponse;
import org.springframework.http.client.support.HttpRequestWrapper;

/**
 * What follows the load balancer's choice in a blocking client. It names the addressee of the
 * attempt, and notices a refusal.
 */
record AddressedExecution(ClientHttpRequestExecution next, Attempts attempts)
    implements ClientHttpRequestExecution {

  @Override
  public ClientHttpResponse execute(HttpRequest request, byte[] body) throws IOException {
    Attempt attempt = attempts.last();
    Addressee addressee = attempt == null ? null : attempt.addressee();
    // Spring Cloud's own request goes to the instance, and builds its URL anew for each question.
    if (attempt == null
        || addressee == null
        || !(request instanceof ServiceRequestWrapper || attempt.goesTo(request.getURI()))) {
      return send(request, body);
    }
    HttpHeaders headers = HttpHeaders.copyOf(request.getHeaders());
    headers.set(Addressee.HEADER, addressee.text());
    HttpRequest addressed =
        new HttpRequestWrapper(request) {
          @Override
          public HttpHeaders getHeaders() {
            return headers;
          }
        };
    ClientHttpResponse response = send(addressed, body);
    if (isMisdirected(response)) {
      String mark = response.getHeaders().getFirst(Addressee.REFUSED);
      attempt.checkRefusal(mark, request.getMethod().name(), request.getURI());
    }
    return response;
  }

  /** {@code HttpURLConnection} waits for the answer to an upload only when it is asked for it. */
  private ClientHttpResponse send(HttpRequest request, byte[] body) throws IOException {
    ClientHttpResponse response = next.execute(request, body);
    if (HttpMethod.PUT.equals(request.getMethod())
        || HttpMethod.DELETE.equals(request.getMethod())) {
      try {
        response.getStatusCode();
      } catch (SocketException e) {
        response.close();
        throw e;
      } catch (IOException e) {
        return response; // the application gets this failure when it asks for the status
      }
    }
    return response;
  }

  private static boolean isMisdirected(ClientHttpResponse response) {
    try {
      return response.getStatusCode().value() == Addressee.STATUS;
    } catch (IOException e) {
      return false; // the application gets this failure when it asks for the status
    }
  }
}
