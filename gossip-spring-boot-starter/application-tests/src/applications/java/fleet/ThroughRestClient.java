package fleet;

import org.springframework.web.client.RestClient;

/** Calls with a {@code RestClient}. */
public record ThroughRestClient(RestClient client) implements Client {

  @Override
  public void post(String path) {
    client.post().uri("http://stock" + path).body("apple").retrieve().body(String.class);
  }

  @Override
  public void put(String path) {
    client.put().uri("http://stock" + path).body("2").retrieve().body(String.class);
  }

  @Override
  public long get(String path, long millisPerLine) {
    return client
        .get()
        .uri("http://stock" + path)
        .exchange((request, response) -> Client.countLines(response.getBody(), millisPerLine));
  }
}
