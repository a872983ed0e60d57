package io.gossip.spring.fleet.eureka;

import io.gossip.spring.Cluster;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;

/** An application with both ports, which fills its heap for three seconds at each line of input. */
final class SmallHeapMain {

  private static volatile @Nullable Object rows;

  private SmallHeapMain() {}

  public static void main(String[] arguments) throws IOException {
    new SpringApplicationBuilder(Cluster.Application.class)
        .web(WebApplicationType.NONE)
        .run(arguments);
    BufferedReader input =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    while (input.readLine() != null) {
      fillHeap();
      System.out.println("The heap is free again");
    }
  }

  private static void fillHeap() {
    long full = TimeUnit.SECONDS.toNanos(3);
    LockSupport.parkNanos(System.nanoTime() & 1); // links the calls while there is memory
    long end = 0;
    for (int size = 1 << 14; end == 0 || System.nanoTime() - end < 0; ) {
      try {
        @Nullable Object[] row = new Object[size];
        row[0] = rows;
        rows = row;
      } catch (OutOfMemoryError e) {
        if (size > 1) {
          size /= 128;
        } else if (end == 0) {
          end = System.nanoTime() + full;
        } else {
          LockSupport.parkNanos(full / 10);
        }
      }
    }
    rows = null;
  }
}
