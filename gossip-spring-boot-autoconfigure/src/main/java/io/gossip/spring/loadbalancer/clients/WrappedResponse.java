package io.gossip.spring.loadbalancer.clients;

import java.io.IOException;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.client.ClientHttpResponse;

/** An answer with the status and the headers of another one. */
abstract class WrappedResponse implements ClientHttpResponse {

  final ClientHttpResponse response;

  WrappedResponse(ClientHttpResponse response) {
    this.response = response;
  }

  @Override
  public final HttpStatusCode getStatusCode() throws IOException {
    return response.getStatusCode();
  }

  @Override
  public final String getStatusText() throws IOException {
    return response.getStatusText();
  }

  @Override
  public final HttpHeaders getHeaders() {
    return response.getHeaders();
  }
}
