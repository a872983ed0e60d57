package io.gossip.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A client of an HTTP port on loopback, which adds these headers to each request. */
record Http(int port, Map<String, String> headers) {

  static final String JSON = "application/json";
  static final String XML = "application/xml";

  private static final HttpClient CLIENT =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  Http(int port) {
    this(port, Map.of());
  }

  /** Returns the answer to a GET, which must have the status 200. */
  JsonNode get(String path) {
    return successful(send("GET " + path, JSON, ""));
  }

  /** Posts JSON that is written with single quotes; the answer must have the status 200. */
  String post(String path, String body) {
    HttpResponse<String> answer = send("POST " + path, JSON, body.replace('\'', '"'));
    assertThat(answer.statusCode()).as("%s: %s", answer, answer.body()).isEqualTo(200);
    return answer.body();
  }

  /** Returns the status of the answer to a request without a body. */
  int status(String request) {
    return send(request, JSON, "").statusCode();
  }

  /**
   * Returns the answer with any status.
   *
   * @param request the method and the path, as in {@code GET /eureka/apps}
   * @param type of the body and of the answer
   */
  HttpResponse<String> send(String request, String type, String body) {
    String[] parts = request.split(" ", 2);
    HttpRequest.Builder builder =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + parts[1]))
            .method(parts[0], HttpRequest.BodyPublishers.ofString(body))
            .headers("Accept", type + ", */*;q=0.1", "Content-Type", type)
            .timeout(Duration.ofMinutes(1));
    headers.forEach(builder::header);
    try {
      return CLIENT.send(builder.build(), HttpResponse.BodyHandlers.ofString());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  private static JsonNode successful(HttpResponse<String> answer) {
    assertThat(answer.statusCode()).as("%s: %s", answer, answer.body()).isEqualTo(200);
    return JsonMapper.shared().readTree(answer.body());
  }
}
