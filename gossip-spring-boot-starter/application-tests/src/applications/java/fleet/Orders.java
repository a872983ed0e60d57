package fleet;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RestController;

/** What an instance does for its callers. */
@RestController
public class Orders {

  @GetMapping("/stock/price")
  String price(String id) {
    Ledger.note("RECEIVED", id, "");
    return "1";
  }

  /** Books nothing, because a PUT may reach two instances. */
  @PutMapping("/stock/price")
  String setPrice(String id, HttpServletRequest request) throws IOException {
    request.getInputStream().readAllBytes();
    return price(id);
  }

  /** Takes this long, and answers with the status: a redirect leads to the receipt. */
  @PostMapping("/stock/orders")
  void order(
      String id, long millis, int status, HttpServletRequest request, HttpServletResponse response)
      throws IOException, InterruptedException {
    request.getInputStream().readAllBytes();
    Ledger.note("RECEIVED", id, "");
    Ledger.note("BOOKED", id, "");
    Thread.sleep(millis);
    response.setStatus(status);
    response.setHeader("Location", "/stock/receipt");
    send(id, "booked", 1, 0, response);
  }

  @GetMapping("/stock/receipt")
  String receipt() {
    return "booked";
  }

  @GetMapping("/stock/items")
  void items(String id, int count, int width, long millis, HttpServletResponse response)
      throws IOException, InterruptedException {
    Ledger.note("RECEIVED", id, "");
    send(id, "x".repeat(width), count, millis, response);
  }

  private static void send(
      String id, String line, int count, long millisBetween, HttpServletResponse response)
      throws IOException, InterruptedException {
    byte[] bytes = (line + "\n").getBytes(StandardCharsets.US_ASCII);
    response.setContentType("text/plain");
    if (millisBetween == 0) {
      response.setContentLength(count * bytes.length);
    }
    for (int i = 0; i < count; i++) {
      response.getOutputStream().write(bytes);
      if (millisBetween > 0) {
        response.flushBuffer();
        Thread.sleep(millisBetween);
      }
    }
    response.flushBuffer();
    if (millisBetween == 0) { // the last chunk of a stream is still to come
      Ledger.note("SENT", id, "");
    }
  }
}
