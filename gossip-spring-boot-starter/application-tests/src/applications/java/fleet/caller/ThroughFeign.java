package fleet.caller;

import feign.Capability;
import feign.Response;
import fleet.Audit;
import fleet.Client;
import java.io.IOException;
import java.net.URI;
import org.springframework.cloud.openfeign.FeignClient;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;

/** Calls with Feign. */
record ThroughFeign(Stock stock) implements Client {

  @FeignClient("stock")
  interface Stock {
    @PostMapping
    String post(URI path, @RequestBody String body);

    @PutMapping
    String put(URI path, @RequestBody String body);

    @GetMapping
    Response get(URI path);
  }

  /** Feign's way to wrap its client. */
  public static final class Audited implements Capability {

    @Override
    public feign.Client enrich(feign.Client client) {
      return (request, options) -> {
        try {
          return client.execute(request, options);
        } finally {
          Audit.write();
        }
      };
    }
  }

  @Override
  public void post(String path) {
    stock.post(URI.create("http://stock" + path), "apple");
  }

  @Override
  public void put(String path) {
    stock.put(URI.create("http://stock" + path), "2");
  }

  @Override
  public long get(String path, long millisPerLine) throws IOException {
    try (Response response = stock.get(URI.create("http://stock" + path))) {
      if (response.status() != 200) {
        throw new IOException("status " + response.status());
      }
      return Client.countLines(response.body().asInputStream(), millisPerLine);
    }
  }
}
