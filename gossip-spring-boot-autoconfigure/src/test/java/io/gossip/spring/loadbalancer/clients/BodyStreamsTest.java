package io.gossip.spring.loadbalancer.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import com.sun.management.ThreadMXBean;
import feign.Request;
import feign.Response;
import io.gossip.spring.diagnostics.InstanceLostException;
import io.gossip.spring.loadbalancer.calls.CallTable;
import io.gossip.spring.loadbalancer.calls.Callee;
import io.gossip.spring.loadbalancer.calls.Rules;
import io.gossip.spring.loadbalancer.calls.ServiceCalls;
import io.gossip.spring.loadbalancer.portcheck.VanishedHost;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.apache.hc.core5.http.io.EofSensorInputStream;
import org.apache.hc.core5.http.io.EofSensorWatcher;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.http.HttpStatus;
import org.springframework.http.client.ClientHttpResponse;
import org.springframework.mock.http.client.MockClientHttpResponse;

/** What applications do with the stream of an answer. */
class BodyStreamsTest {

  private final VanishedHost host = new VanishedHost();
  private final List<Throwable> failures = new ArrayList<>();
  private final Attempt attempt = attempt();

  @Test
  void apachesStreamCanBeAbortedWithoutReadingItsRest() throws IOException {
    Connection connection = new Connection();
    InputStream body = apaches(new ByteArrayInputStream(new byte[] {7, 8}), connection);
    assertThat(body.read()).isEqualTo(7);

    assertThat(body).isInstanceOf(EofSensorInputStream.class);
    ((EofSensorInputStream) body).abort();

    assertThat(connection.events).containsExactly("aborted");
    assertThat(attempt.call().hasBodyEnded()).isTrue();
    assertThat(failures).isEmpty();
  }

  @Test
  void aBreakOfApachesStreamIsStillReported() throws IOException {
    InputStream broken = InputStream.nullInputStream();
    broken.close();
    InputStream body = apaches(broken, new Connection());

    assertThatIOException().isThrownBy(body::read);

    assertThat(failures).hasSize(1);
  }

  @Test
  void readingByteByByteAllocatesNothingForEachByte() throws IOException {
    int size = 1_000_000;
    InputStream body = watched(new ByteArrayInputStream(new byte[size]));
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();

    int count = 0;
    while (body.read() >= 0) {
      count++;
    }

    assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(size);
    assertThat(count).isEqualTo(size);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 3})
  void aSlowReaderGetsAllThatHasArrivedAndIsEndedWhenItWaits(int pauses) throws IOException {
    Stalling stalling = new Stalling(100);
    InputStream body = watched(stalling);
    for (int i = 0; i < 100; i++) {
      assertThat(body.read()).isEqualTo(7);
      for (int pause = 0; pause < pauses; pause++) {
        host.staySilent();
      }
    }
    assertThat(stalling.closed).isNotDone();

    FutureTask<Integer> next = new FutureTask<>(body::read);
    Thread.startVirtualThread(next);
    await().until(stalling.waits::isDone);
    host.staySilent();

    await().until(next::isDone);
    assertThat(next.exceptionNow()).isInstanceOf(InstanceLostException.class);
  }

  private InputStream apaches(InputStream content, Connection connection) throws IOException {
    Request request = Request.create(Request.HttpMethod.GET, "/", Map.of(), null, null, null);
    InputStream body = new EofSensorInputStream(content, connection);
    Response response = Response.builder().status(200).request(request).body(body, null).build();
    return ((Response) WatchedFeignBody.addTo(response, attempt)).body().asInputStream();
  }

  private InputStream watched(InputStream body) throws IOException {
    ClientHttpResponse response = new MockClientHttpResponse(body, HttpStatus.OK);
    return WatchedResponse.of(new EndableResponse(response, attempt), attempt).getBody();
  }

  private Attempt attempt() {
    ServiceCalls stock = new CallTable(Rules.DEFAULT, () -> 0).of("stock");
    Callee callee = VanishedHost.at(81);
    return new Attempt(
        stock,
        stock.begin(callee, callee),
        null,
        new AttemptRules(true, true, host.lost),
        failures::add);
  }

  /** Has some bytes, and then waits until it is closed. */
  private static final class Stalling extends ByteArrayInputStream {
    final CompletableFuture<Boolean> waits = new CompletableFuture<>();
    final CompletableFuture<Integer> closed = new CompletableFuture<>();

    Stalling(int size) {
      super(new byte[size]);
    }

    @Override
    public synchronized int read() {
      if (super.read() >= 0) {
        return 7;
      }
      waits.complete(true);
      return closed.join();
    }

    @Override
    public synchronized int read(byte[] buffer, int offset, int length) {
      int next = read();
      buffer[offset] = (byte) next;
      return next < 0 ? -1 : 1;
    }

    @Override
    public void close() {
      closed.complete(-1);
    }
  }

  /** Apache's client reads the rest of a body that is closed, and not of one that is aborted. */
  private static final class Connection implements EofSensorWatcher {
    final List<String> events = new ArrayList<>();

    @Override
    public boolean eofDetected(InputStream wrapped) {
      return events.add("read");
    }

    @Override
    public boolean streamClosed(InputStream wrapped) {
      return events.add("closed");
    }

    @Override
    public boolean streamAbort(InputStream wrapped) {
      return events.add("aborted");
    }
  }
}
