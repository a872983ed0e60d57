package fleet.caller;

import fleet.Client;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.annotation.PostExchange;
import org.springframework.web.service.annotation.PutExchange;

/** Calls with an HTTP interface. */
record ThroughInterface(Stock stock) implements Client {

  interface Stock {
    @PostExchange
    String post(URI path, @RequestBody String body);

    @PutExchange
    String put(URI path, @RequestBody String body);

    @GetExchange
    InputStream get(URI path);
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
    try (InputStream body = stock.get(URI.create("http://stock" + path))) {
      return Client.countLines(body, millisPerLine);
    }
  }
}
