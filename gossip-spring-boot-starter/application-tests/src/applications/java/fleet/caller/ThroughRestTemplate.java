package fleet.caller;

import fleet.Client;
import org.springframework.http.HttpMethod;
import org.springframework.web.client.RestTemplate;

/** Calls with a {@code RestTemplate}. */
@SuppressWarnings("removal")
record ThroughRestTemplate(RestTemplate template) implements Client {

  @Override
  public void post(String path) {
    template.postForObject("http://stock" + path, "apple", String.class);
  }

  @Override
  public void put(String path) {
    template.put("http://stock" + path, "2");
  }

  @Override
  public long get(String path, long millisPerLine) {
    return template.execute(
        "http://stock" + path,
        HttpMethod.GET,
        null,
        response -> Client.countLines(response.getBody(), millisPerLine));
  }
}
