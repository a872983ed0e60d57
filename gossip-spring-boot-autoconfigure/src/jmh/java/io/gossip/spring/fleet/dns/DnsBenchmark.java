package io.gossip.spring.fleet.dns;

import io.netty.util.NetUtil;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/** A query for the SRV records of 500 instances and its whole answer, over TCP on loopback. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Fork(1)
@Warmup(iterations = 10, time = 1)
@Measurement(iterations = 10, time = 1)
public class DnsBenchmark {

  private ServedView served;
  private Socket socket;

  /** Starts the server, and connects. */
  @Setup
  public void start() throws IOException {
    served = new ServedView();
    served.join(ServedView.books(500, 8080));
    socket = new Socket(NetUtil.LOCALHOST4, served.server.port());
  }

  /** Stays below the rate of one client. */
  @Setup(Level.Invocation)
  public void pause() throws InterruptedException {
    Thread.sleep(11);
  }

  /** Asks, and reads the answer. */
  @Benchmark
  public byte[] answer() throws IOException {
    byte[] query = ServedView.query();
    socket
        .getOutputStream()
        .write(
            ByteBuffer.allocate(2 + query.length)
                .putShort((short) query.length)
                .put(query)
                .array());
    DataInputStream in = new DataInputStream(socket.getInputStream());
    byte[] answer = in.readNBytes(in.readUnsignedShort());
    if (ByteBuffer.wrap(answer).getShort(6) != 500) {
      throw new IllegalStateException("the answer must list all instances");
    }
    return answer;
  }

  /** Stops the server. */
  @TearDown
  public void stop() throws IOException {
    socket.close();
    served.close();
  }
}
