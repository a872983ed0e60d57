package fleet.gateway;

import fleet.Client;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;

/** Calls the gateway of its own process. */
final class Browser implements Client {

  private static final int PORT = 8080;

  private final HttpClient http =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .followRedirects(HttpClient.Redirect.NORMAL)
          .build();

  @Override
  public void post(String path) throws IOException, InterruptedException {
    read(request(path).POST(HttpRequest.BodyPublishers.ofString("apple")), 0);
  }

  @Override
  public void put(String path) throws IOException, InterruptedException {
    read(request(path).PUT(HttpRequest.BodyPublishers.ofString("2")), 0);
  }

  @Override
  public long get(String path, long millisPerLine) throws IOException, InterruptedException {
    HttpRequest.Builder request = request(path);
    return read(
        path.contains("lane=ada") ? request.header("Gossip-Lane", "ada") : request, millisPerLine);
  }

  @Override
  public void breakOffUpload(String path) throws IOException, InterruptedException {
    try (Socket gateway = new Socket(InetAddress.getLoopbackAddress(), PORT)) {
      String start = "POST " + path + " HTTP/1.1\r\nHost: shop\r\nContent-Length: 5\r\n\r\napp";
      gateway.getOutputStream().write(start.getBytes(StandardCharsets.US_ASCII));
      Thread.sleep(200);
    }
  }

  private static HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + PORT + path));
  }

  private long read(HttpRequest.Builder request, long millisPerLine)
      throws IOException, InterruptedException {
    HttpResponse<InputStream> response =
        http.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
    try (InputStream body = response.body()) {
      if (response.statusCode() != 200) {
        throw new IOException("status " + response.statusCode());
      }
      return Client.countLines(body, millisPerLine);
    }
  }
}
